//! Builds the timeline: the current branch's events within a time span, and the events scheduled
//! for the future.

use super::faults;
use crate::{
    Session,
    analysis::{
        entries::last_revision_created_by_entries, keep_newest_spans, leader_index, raft,
        write_outcome::entries_dropped_during,
    },
    time::{Branch, Chronicle, LeaseEvent, partition_point},
    view::{
        BranchSummary, CommandMark, CommitMark, LeaseSpan, Scheduled, ScheduledKind, Span,
        TermSpan, Timeline,
    },
};
use raft::Role;
use sim::Power;
use units::{Arrange, List, Micros};

/// The maximum number of upcoming lease expiries shown.
const SCHEDULED_EXPIRIES_MAX: usize = 20;

/// The number of ticks that a follower must go without a heartbeat before its election timeout is
/// shown.
const MISSED_TICKS: u32 = 3;

/// The maximum number of characters of a command that a mark shows.
const COMMAND_CHARS_MAX: usize = 80;

impl Session {
    /// Returns the timeline of the current branch for the time range `span`.
    pub fn timeline(&self, span: Span) -> Timeline {
        let session = self;
        let branch = &session.branches[session.current_branch];
        let chronicle = &branch.chronicle;
        let columns = Columns::new(span);
        Timeline {
            at: session.now(),
            end: session.end_time(),
            past: session.is_in_past(),
            kept_from: branch.oldest_reachable_time(),
            terms: term_spans(chronicle),
            faults: faults::fault_spans(chronicle),
            commits: commit_marks(session, chronicle, &columns),
            dropped: entries_dropped_during(session.scene_at_branch_end(), span),
            commands: command_marks(session, chronicle, &columns),
            leases: lease_spans(chronicle, span),
            scheduled: scheduled_events(session),
            branches: session
                .branches
                .iter()
                .map(|branch| branch_summary(session, branch))
                .collect(),
            branch: session.current_branch,
        }
    }
}

fn branch_summary(session: &Session, branch: &Branch) -> BranchSummary {
    let shared = branch.parent.map_or(0, |fork| fork.at.inputs);
    let end = branch.tip.as_ref().unwrap_or(&session.scene);
    BranchSummary {
        name: branch.name.clone(),
        parent: branch.parent.map(|fork| (fork.branch, fork.at.stamp.time)),
        end: end.world.now(),
        inputs: end.inputs - shared,
    }
}

/// A division of a time span into columns. Marks that fall in the same column are merged.
struct Columns {
    span: Span,
    width: u64,
}

impl Columns {
    fn new(span: Span) -> Self {
        let length = span.to.since(span.from).0;
        let width = length.div_ceil(u64::from(span.columns.max(1))).max(1);
        Self { span, width }
    }

    fn column_at(&self, time: Micros) -> u64 {
        time.since(self.span.from).0 / self.width
    }

    /// Returns the index range of the sorted `marks` that fall within the time span.
    fn visible_range<T: Clone>(
        &self,
        marks: &List<T>,
        time: impl Fn(&T) -> Micros,
    ) -> std::ops::Range<usize> {
        let first = partition_point(marks, |value| time(value) < self.span.from);
        first..partition_point(marks, |value| time(value) <= self.span.to)
    }
}

fn term_spans(chronicle: &Chronicle) -> Vec<TermSpan> {
    let mut spans: Vec<TermSpan> = Vec::new();
    for election in &chronicle.elections {
        let now = election.at.stamp.time;
        if let Some(last) = spans.last_mut() {
            last.to.get_or_insert(now);
        }
        if let Some((term, _)) = election.leader_term_and_index {
            spans.push(TermSpan {
                term,
                leader: election.name.to_string(),
                from: now,
                to: None,
            });
        }
    }
    keep_newest_spans(spans)
}

fn commit_marks(session: &Session, chronicle: &Chronicle, columns: &Columns) -> Vec<CommitMark> {
    let time = |committed: &crate::time::CommitRecord| committed.at.stamp.time;
    let range = columns.visible_range(&chronicle.commits, time);
    let states = session
        .scene_at_branch_end()
        .world
        .nodes()
        .map(sim::Node::state);
    let state = states.max_by_key(|state| state.store.revision());
    let commits = &chronicle.commits;
    let mut marks: Vec<CommitMark> = Vec::new();
    let mut index = range.start;
    while let Some(first) = commits.get(index).filter(|_| index < range.end) {
        let column = columns.column_at(time(first));
        let end = end_of_matching_prefix(index..range.end, |index| {
            let commit = commits.get(index);
            commit.is_some_and(|commit| columns.column_at(time(commit)) == column)
        });
        let last = commits.get(end - 1).unwrap_or(first);
        marks.push(CommitMark {
            time: time(first),
            index: last.index,
            term: last.term,
            kind: last.kind,
            revision: state.and_then(|state| {
                last_revision_created_by_entries(state, (first.index, last.index))
            }),
            count: u32::try_from(end - index).unwrap_or(u32::MAX),
        });
        index = end;
    }
    marks
}

/// Returns the first index in `range` for which `belongs` is false, or the end of the range. The
/// first index must satisfy `belongs`, and all matching indexes must come before the others. Uses
/// galloping search to keep the number of calls low.
fn end_of_matching_prefix(range: std::ops::Range<usize>, belongs: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut step) = (range.start + 1, 1);
    while low < range.end && belongs((low + step - 1).min(range.end - 1)) {
        low = (low + step).min(range.end);
        step *= 2;
    }
    let mut high = (low + step - 1).min(range.end);
    while low < high {
        let middle = low + (high - low) / 2;
        if belongs(middle) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

fn command_marks(session: &Session, chronicle: &Chronicle, columns: &Columns) -> Vec<CommandMark> {
    let range = columns.visible_range(&chronicle.commands, |started| started.at.stamp.time);
    let mut marks: Vec<CommandMark> = Vec::new();
    for started in chronicle
        .commands
        .iter()
        .skip(range.start)
        .take(range.len())
    {
        let time = started.at.stamp.time;
        match marks.last_mut() {
            Some(last) if columns.column_at(last.time) == columns.column_at(time) => {
                last.count += 1;
                last.run = started.typed.run;
            }
            _ => marks.push(CommandMark {
                time,
                shell: started.typed.shell.clone(),
                text: started.typed.text.chars().take(COMMAND_CHARS_MAX).collect(),
                run: started.typed.run,
                entry: None,
                count: 1,
            }),
        }
    }
    let world = &session.scene_at_branch_end().world;
    for mark in &mut marks {
        let entry = world.last_applied_entry_of_job(sim::Owner(mark.run));
        mark.entry = entry.map(|(term, index)| (index, term));
    }
    marks
}

fn lease_spans(chronicle: &Chronicle, span: Span) -> Vec<LeaseSpan> {
    let mut spans: Vec<LeaseSpan> = Vec::new();
    for event in &chronicle.leases {
        let (lease, now) = (event.lease, event.at.stamp.time);
        if event.what == LeaseEvent::Granted {
            spans.push(LeaseSpan {
                lease,
                from: now,
                to: None,
                expired: false,
            });
            continue;
        }
        let open = |span: &&mut LeaseSpan| span.lease == lease && span.to.is_none();
        if let Some(ended) = spans.iter_mut().rev().find(open) {
            ended.to = Some(now);
            ended.expired = event.what == LeaseEvent::Expired;
        }
    }
    spans.retain(|lease_span| {
        lease_span.from <= span.to && lease_span.to.is_none_or(|to| to >= span.from)
    });
    keep_newest_spans(spans)
}

fn scheduled_events(session: &Session) -> Vec<Scheduled> {
    let scene = &session.scene;
    let world = &scene.world;
    let leader = leader_index(scene);
    let mut events: Vec<Scheduled> = Vec::new();
    if let Some(node) = leader.and_then(|index| world.node(index)) {
        let lessor = &node.state().lessor;
        let expiry = |lease| {
            let time = node.clock().true_time_of(lessor.expiry(lease)?);
            Some(Scheduled {
                time,
                what: ScheduledKind::Expiry(lease),
            })
        };
        let soonest = lessor
            .ids_by_expiry()
            .into_iter()
            .take(SCHEDULED_EXPIRIES_MAX);
        events.extend(soonest.filter_map(expiry));
    }
    for (index, planned) in world.member_schedules().into_iter().enumerate() {
        let Some(node) = world.node(index).filter(|node| node.power() == Power::Up) else {
            continue;
        };
        let Some((raft, tick)) = raft(node).zip(planned.tick) else {
            continue;
        };
        let flags = &world.config().flags;
        let near_timeout = flags.campaigns
            && raft.role() != Role::Leader
            && raft.election_elapsed() >= MISSED_TICKS;
        let ticks_left = raft
            .election_timeout()
            .saturating_sub(raft.election_elapsed() + 1);
        if near_timeout {
            let ticks = Micros(flags.heartbeat.0 * u64::from(ticks_left));
            let time = tick + node.clock().true_duration(ticks);
            events.push(Scheduled {
                time,
                what: ScheduledKind::Timeout(index),
            });
        }
    }
    events.arrange_by_key(|scheduled| scheduled.time);
    events
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn end_of_run_finds_the_boundary_in_few_probes() {
        for count in 1..40 {
            for run in 1..=count {
                let probes = std::cell::Cell::new(0);
                let end = end_of_matching_prefix(7..7 + count, |index| {
                    probes.set(probes.get() + 1);
                    assert!((7..7 + count).contains(&index));
                    index < 7 + run
                });
                assert_eq!(end, 7 + run, "{run} of {count}");
                assert!(probes.get() <= 12, "{} looks", probes.get());
            }
        }
    }
}
