//! The time axis: the marks of the branch looked at within one span, and what is scheduled.

use super::{entries::last_revision, fate::dropped, faults, leader, raft};
use crate::{
    Session,
    time::{Branch, Chronicle, LeaseEvent, count},
    view::{
        BranchLine, CommandMark, CommitMark, LeaseSpan, Plan, Scheduled, Span, TermSpan, Timeline,
    },
};
use raft::Role;
use sim::Power;
use units::{Arrange, List, Micros};

/// Spans of one lane in one picture; the newest are kept.
const SPANS_MAX: usize = 300;

/// Plans of one kind in one picture.
const PLANS_MAX: usize = 20;

/// Heartbeats that a follower must have missed before its time-out is worth a mark.
const MISSED_TICKS: u32 = 3;

/// Characters of a command in one mark.
const CHARS_MAX: usize = 80;

impl Session {
    /// The time axis of the branch looked at.
    pub fn timeline(&self, span: Span) -> Timeline {
        let session = self;
        let branch = &session.branches[session.looked];
        let chronicle = &branch.chronicle;
        let columns = Columns::of(span);
        Timeline {
            at: session.now(),
            end: session.end(),
            past: session.past(),
            kept_from: branch.kept_from(),
            terms: terms(chronicle),
            faults: faults::faults(chronicle),
            commits: commits(session, chronicle, &columns),
            dropped: dropped(session.tip(), span),
            commands: commands(session, chronicle, &columns),
            leases: leases(chronicle, span),
            scheduled: scheduled(session),
            branches: session
                .branches
                .iter()
                .map(|branch| line(session, branch))
                .collect(),
            branch: session.looked,
        }
    }
}

fn line(session: &Session, branch: &Branch) -> BranchLine {
    let shared = branch.parent.map_or(0, |fork| fork.at.inputs);
    let end = branch.tip.as_ref().unwrap_or(&session.scene);
    BranchLine {
        name: branch.name.clone(),
        parent: branch.parent.map(|fork| (fork.branch, fork.at.stamp.time)),
        end: end.world.now(),
        inputs: end.inputs - shared,
    }
}

/// The columns of a span: marks of one column are drawn as one.
struct Columns {
    span: Span,
    width: u64,
}

impl Columns {
    fn of(span: Span) -> Self {
        let length = span.to.since(span.from).0;
        let width = length.div_ceil(u64::from(span.columns.max(1))).max(1);
        Self { span, width }
    }

    fn column(&self, time: Micros) -> u64 {
        time.since(self.span.from).0 / self.width
    }

    /// The marks of the span, by their first and last place.
    fn places<T: Clone>(
        &self,
        marks: &List<T>,
        time: impl Fn(&T) -> Micros,
    ) -> std::ops::Range<usize> {
        let first = count(marks, |value| time(value) < self.span.from);
        first..count(marks, |value| time(value) <= self.span.to)
    }
}

fn terms(chronicle: &Chronicle) -> Vec<TermSpan> {
    let mut spans: Vec<TermSpan> = Vec::new();
    for led in &chronicle.elections {
        let now = led.at.stamp.time;
        if let Some(last) = spans.last_mut() {
            last.to.get_or_insert(now);
        }
        if let Some((term, _)) = led.leader {
            spans.push(TermSpan {
                term,
                leader: led.name.to_string(),
                from: now,
                to: None,
            });
        }
    }
    newest(spans)
}

pub(super) fn newest<T>(mut spans: Vec<T>) -> Vec<T> {
    spans.drain(..spans.len().saturating_sub(SPANS_MAX));
    spans
}

fn commits(session: &Session, chronicle: &Chronicle, columns: &Columns) -> Vec<CommitMark> {
    let time = |committed: &crate::time::Committed| committed.at.stamp.time;
    let places = columns.places(&chronicle.commits, time);
    let states = session.tip().world.nodes().map(sim::Node::state);
    let state = states.max_by_key(|state| state.store.revision());
    let commits = &chronicle.commits;
    let mut marks: Vec<CommitMark> = Vec::new();
    let mut place = places.start;
    while let Some(first) = commits.get(place).filter(|_| place < places.end) {
        let column = columns.column(time(first));
        let end = end_of(place..places.end, |place| {
            let commit = commits.get(place);
            commit.is_some_and(|commit| columns.column(time(commit)) == column)
        });
        let last = commits.get(end - 1).unwrap_or(first);
        marks.push(CommitMark {
            time: time(first),
            index: last.index,
            term: last.term,
            kind: last.kind,
            revision: state.and_then(|state| last_revision(state, (first.index, last.index))),
            count: u32::try_from(end - place).unwrap_or(u32::MAX),
        });
        place = end;
    }
    marks
}

/// Where a run of places ends that begins with the first. Few marks are few steps, and of many not
/// each is looked at.
fn end_of(places: std::ops::Range<usize>, belongs: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut step) = (places.start + 1, 1);
    while low < places.end && belongs((low + step - 1).min(places.end - 1)) {
        low = (low + step).min(places.end);
        step *= 2;
    }
    let mut high = (low + step - 1).min(places.end);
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

fn commands(session: &Session, chronicle: &Chronicle, columns: &Columns) -> Vec<CommandMark> {
    let places = columns.places(&chronicle.commands, |started| started.at.stamp.time);
    let mut marks: Vec<CommandMark> = Vec::new();
    for started in chronicle
        .commands
        .iter()
        .skip(places.start)
        .take(places.len())
    {
        let time = started.at.stamp.time;
        match marks.last_mut() {
            Some(last) if columns.column(last.time) == columns.column(time) => {
                last.count += 1;
                last.run = started.typed.run;
            }
            _ => marks.push(CommandMark {
                time,
                shell: started.typed.shell.clone(),
                text: started.typed.text.chars().take(CHARS_MAX).collect(),
                run: started.typed.run,
                entry: None,
                count: 1,
            }),
        }
    }
    let world = &session.tip().world;
    for mark in &mut marks {
        let entry = world.last_entry_of(sim::Owner(mark.run));
        mark.entry = entry.map(|(term, index)| (index, term));
    }
    marks
}

fn leases(chronicle: &Chronicle, span: Span) -> Vec<LeaseSpan> {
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
    newest(spans)
}

fn scheduled(session: &Session) -> Vec<Scheduled> {
    let scene = &session.scene;
    let world = &scene.world;
    let leader = leader(scene);
    let mut plans: Vec<Scheduled> = Vec::new();
    if let Some(node) = leader.and_then(|place| world.node(place)) {
        let lessor = &node.state().lessor;
        let expiry = |lease| {
            let time = node.clock().when(lessor.expiry(lease)?);
            Some(Scheduled {
                time,
                what: Plan::Expiry(lease),
            })
        };
        let soonest = lessor.by_expiry().into_iter().take(PLANS_MAX);
        plans.extend(soonest.filter_map(expiry));
    }
    for (place, planned) in world.planned().into_iter().enumerate() {
        let Some(node) = world.node(place).filter(|node| node.power() == Power::Up) else {
            continue;
        };
        let Some((raft, tick)) = raft(node).zip(planned.tick) else {
            continue;
        };
        let flags = &world.config().flags;
        let waits = flags.campaigns
            && raft.role() != Role::Leader
            && raft.election_elapsed() >= MISSED_TICKS;
        let left = raft
            .election_timeout()
            .saturating_sub(raft.election_elapsed() + 1);
        if waits {
            let ticks = Micros(flags.heartbeat.0 * u64::from(left));
            let time = tick + node.clock().span(ticks);
            plans.push(Scheduled {
                time,
                what: Plan::Timeout(place),
            });
        }
    }
    plans.arrange_by_key(|scheduled| scheduled.time);
    plans
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_ends_where_its_last_place_is() {
        for count in 1..40 {
            for run in 1..=count {
                let looks = std::cell::Cell::new(0);
                let end = end_of(7..7 + count, |place| {
                    looks.set(looks.get() + 1);
                    assert!((7..7 + count).contains(&place));
                    place < 7 + run
                });
                assert_eq!(end, 7 + run, "{run} of {count}");
                assert!(looks.get() <= 12, "{} looks", looks.get());
            }
        }
    }
}
