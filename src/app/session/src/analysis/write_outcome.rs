//! Works out what happened to writes whose client never got a definite response, using the members'
//! logs, the messages in flight and the entries that members dropped.

use super::{
    MemberLog,
    entries::{entry_command_line, request_command_line},
    entry_safety::is_in_every_electable_log,
    leader_index,
    log::leader_name_in_term,
    reachability,
    waits::command_wait_reason,
};
use crate::{
    Session,
    analysis::keep_newest_spans,
    commands::watch_with_start_revision,
    scene::{COMMAND_RECORD_CHARS_MAX, CommandRecord, Scene},
    view::{
        AlternativeMember, DroppedEntry, FailureDetails, RecordKind, RetrySuggestion, Span,
        Successor, WriteOutcome, WriteStatus,
    },
};
use etcd::record::request_id_of;
use raft::Body;
use sim::{DroppedLogEntry, Node, Overwrite, Owner, Power, Trail};
use units::{Arrange, Index, Term};

/// The maximum number of writes shown for one command.
const WRITES_MAX: usize = 20;

impl Session {
    /// Returns what happened to any writes that got no response, for the command on transcript line
    /// `line`. Also suggests another member to retry with, where that would help.
    pub fn command_failure_details(&self, shell: &str, line: u64) -> FailureDetails {
        command_failure_details(&self.scene, shell, line)
    }

    /// Returns what eventually happened to a command's unanswered writes, as of the end of the
    /// branch. Returns `None` unless the user has rewound to a moment when the outcome was still
    /// undecided, and it differs at the end.
    pub fn command_failure_details_at_branch_end(
        &self,
        shell: &str,
        line: u64,
    ) -> Option<FailureDetails> {
        let later = self
            .is_in_past()
            .then(|| command_failure_details(self.scene_at_branch_end(), shell, line))?;
        let now = self.command_failure_details(shell, line).writes;
        let open = now.is_empty() || now.iter().any(|fate| fate.outcome.is_undecided());
        (open && later.writes != now).then_some(later)
    }
}

/// Returns what happened to any writes that got no response, for the command on transcript line
/// `line`.
pub(crate) fn command_failure_details(scene: &Scene, shell: &str, line: u64) -> FailureDetails {
    let Some(run) = scene.run_started_by(shell, line) else {
        return FailureDetails::default();
    };
    let trails = scene.world().request_trails_of_job(Owner(run));
    let open = trails
        .filter(|trail| trail.answered.is_none())
        .take(WRITES_MAX);
    let writes: Vec<WriteOutcome> = open.map(|trail| write_outcome(scene, trail)).collect();
    let ask = if writes.iter().all(|fate| fate.outcome.is_lost()) {
        suggest_other_member(scene, shell, run)
    } else {
        None
    };
    FailureDetails {
        writes,
        gave_up: scene.timed_out.get(&run).cloned(),
        ask,
    }
}

impl Session {
    /// Returns the member at which the command on transcript line `line` failed, if the command had
    /// several endpoints and another member might have served it.
    pub fn member_of_failure(&self, shell: &str, line: u64) -> Option<String> {
        let scene = &self.scene;
        let run = scene.run_started_by(shell, line)?;
        let exchanges = scene.exchanges.iter_from(&(run, 0));
        let own = exchanges.take_while(|(key, _)| key.0 == run);
        let last = own
            .map(|(_, each)| each)
            .max_by_key(|each| each.responded_at)?;
        let has_failed = matches!(last.response, Some(Err(_)));
        let member = last
            .failed_at
            .filter(|_| has_failed && last.endpoints.len() > 1);
        Some(member_name(scene, member?))
    }

    /// Whether a write of the command on transcript line `line` is stalled on a link, and in no log.
    pub fn has_stalled_write(&self, shell: &str, line: u64) -> bool {
        let (scene, world) = (&self.scene, self.scene.world());
        let run = scene.run_started_by(shell, line);
        let trails = run.map(|run| scene.world().request_trails_of_job(Owner(run)));
        let mut open = trails
            .into_iter()
            .flatten()
            .filter(|trail| trail.entry.is_none());
        open.any(|trail| {
            let mut stalled = world.stalled_packets();
            stalled.any(|packet| {
                packet
                    .messages()
                    .any(|message| message_contains(message, trail.request))
            }) && unapplied_copies(scene, trail.request).is_empty()
        })
    }

    /// Suggests retrying a shell's last command on a different member. Returns `None` unless the
    /// shell's member can't serve requests and another member can.
    pub fn retry_suggestion(&self, shell: &str) -> Option<RetrySuggestion> {
        let scene = &self.scene;
        let last = scene
            .command_records
            .iter()
            .rev()
            .find(|typed| typed.shell == shell)?;
        let other = command_failure_details(scene, shell, last.line).ask?;
        // Longer command lines are stored truncated, so they can't be rerun.
        let is_complete = last.text.chars().count() < COMMAND_RECORD_CHARS_MAX;
        is_complete.then(|| RetrySuggestion {
            line: last.line,
            text: resumed_watch_command(scene, last).unwrap_or_else(|| last.text.clone()),
            other,
        })
    }
}

/// Returns the watch command with `--rev` set to continue after its last event, because a fresh
/// watch would miss events. Returns `None` if the command can't be resumed this way.
fn resumed_watch_command(scene: &Scene, last: &CommandRecord) -> Option<String> {
    let records = scene.updated_watch_log(scene.watch_log.clone());
    let record = records.iter().find(|record| record.run == last.run)?;
    watch_with_start_revision(&last.parsed, record.resume_revision()?)
}

/// Suggests another member for a command that timed out or is still waiting. This applies only if
/// the command used the shell's default endpoints and one of those members can't serve requests.
fn suggest_other_member(scene: &Scene, shell: &str, run: u64) -> Option<AlternativeMember> {
    let world = scene.world();
    let shell = scene.shell(shell)?;
    let is_waiting = shell
        .running
        .as_ref()
        .is_some_and(|running| running.run == run);
    let is_waiting = is_waiting && command_wait_reason(scene, shell).is_some();
    if !is_waiting && !scene.timed_out.contains_key(&run) {
        return None;
    }
    let is_own = |endpoint: &str| shell.endpoint.split(',').any(|own| own == endpoint);
    let exchanges = scene.exchanges.iter_from(&(run, 0));
    let mut exchanges = exchanges.take_while(|(key, _)| key.0 == run);
    if !exchanges
        .all(|(_, exchange)| is_own(exchange.endpoint()) && !exchange.sender.has_endpoints_flag)
    {
        return None;
    }
    let endpoints = shell.endpoint.split(',');
    if shell.uses_all_members {
        // The shell moves on by itself, but only once the request has failed.
        let is_up = |member: &usize| world.node(*member).map(Node::power) == Some(Power::Up);
        let next = scene.members_in_turn(endpoints).into_iter().find(is_up)?;
        return match reachability::can_serve_requests(world, next) {
            true => (!is_waiting).then(|| AlternativeMember {
                member: member_name(scene, next),
                endpoint: crate::ALL_MEMBERS.to_owned(),
            }),
            false => reachability::next_serving_member(world, next),
        };
    }
    let members = endpoints.filter_map(|endpoint| world.member_at(endpoint));
    // A client with several endpoints skips members that are down, but not those that are cut off.
    let may_be_used = |member: &usize| {
        !shell.endpoint.contains(',')
            || world
                .node(*member)
                .is_some_and(|node| node.power() != Power::Down)
    };
    let mut members = members.filter(may_be_used);
    if let Some(member) = members
        .clone()
        .find(|member| !reachability::can_serve_requests(world, *member))
    {
        return reachability::next_serving_member(world, member);
    }
    // Every member that it may use works again, so the command only needs to be repeated.
    let member = world.node(
        members
            .next()
            .filter(|_| shell.uses_all_members && !is_waiting)?,
    )?;
    Some(AlternativeMember {
        member: member.member().name.clone(),
        endpoint: crate::ALL_MEMBERS.to_owned(),
    })
}

/// Determines what happened to a write request. `trail` is the simulator's record of that request.
pub(crate) fn write_outcome(scene: &Scene, trail: &Trail) -> WriteOutcome {
    let asked = describe_request(scene, trail);
    if let Some((term, index)) = trail.entry {
        let revision = trail.revision;
        return WriteOutcome {
            asked,
            entry: Some((index, term)),
            held_by: Vec::new(),
            is_safe: false,
            outcome: WriteStatus::Committed { revision },
        };
    }
    let request = trail.request;
    let held = unapplied_copies(scene, request);
    let dropped: Vec<&DroppedLogEntry> =
        scene.world().dropped_entries_of_request(request).collect();
    let gone = dropped
        .iter()
        .map(|dropped| (dropped.entry.1, dropped.entry.0));
    // Take the newest entry, because a request that arrived twice has two.
    let entry = held.iter().map(|pair| pair.1).chain(gone).max();
    let mut member_indexes: Vec<usize> = held.iter().map(|pair| pair.0).collect();
    member_indexes.extend(dropped.iter().map(|dropped| dropped.member));
    member_indexes.arrange();
    member_indexes.dedup();
    let outcome = match entry {
        Some(entry) => outcome_of_entry(scene, (request, entry), !held.is_empty(), &dropped),
        None => outcome_without_entry(scene, trail),
    };
    let is_safe = |(member, (index, _)): &(usize, (Index, Term))| {
        let entry = scene
            .world()
            .node(*member)
            .and_then(|node| MemberLog::new(node).get(*index));
        entry.is_some_and(|entry| is_in_every_electable_log(scene.world(), entry))
    };
    WriteOutcome {
        asked,
        entry,
        is_safe: outcome == WriteStatus::Open && held.iter().any(is_safe),
        held_by: member_indexes
            .into_iter()
            .map(|member_index| member_name(scene, member_index))
            .collect(),
        outcome,
    }
}

/// Returns whether a request whose command text satisfies `matches` was appended to any member's
/// log.
pub(crate) fn was_matching_request_logged(scene: &Scene, matches: impl Fn(&str) -> bool) -> bool {
    let mut trails = scene.world().trails();
    trails.any(|trail| {
        let fate = write_outcome(scene, trail);
        fate.entry.is_some() && matches(&fate.asked)
    })
}

/// Returns the etcdctl command for a request, falling back to the command line that the user typed.
fn describe_request(scene: &Scene, trail: &Trail) -> String {
    let known = scene.world().request_trail_of_call(trail.owner, trail.call);
    let known = known.is_some_and(|candidate| candidate.request == trail.request);
    let exchange = scene.exchanges.get(&(trail.owner.0, trail.call));
    let exchange = exchange.filter(|_| known);
    let line =
        exchange.and_then(|exchange| request_command_line(&exchange.request, scene.release()));
    let typed = || {
        scene
            .command_of_run(trail.owner.0)
            .map(|typed| typed.text.clone())
    };
    line.or_else(typed).unwrap_or_default()
}

fn member_name(scene: &Scene, member_index: usize) -> String {
    let node = scene.world().node(member_index);
    node.map_or_else(String::new, |node| node.identity().name.clone())
}

/// Returns the index of each member whose log holds the request unapplied, with the entry's index
/// and term.
fn unapplied_copies(scene: &Scene, request: u64) -> Vec<(usize, (Index, Term))> {
    let find = |(member_index, node): (usize, &Node)| {
        let entry = MemberLog::new(node)
            .unapplied()
            .find(|entry| request_id_of(entry.kind, &entry.data) == request)?;
        Some((member_index, (entry.index, entry.term)))
    };
    scene.world().nodes().enumerate().filter_map(find).collect()
}

/// Returns whether a request is in a Raft message that a member may still read.
fn is_in_flight(scene: &Scene, request: u64) -> bool {
    let world = scene.world();
    let unread = world.moving_messages().chain(world.blocked_messages());
    let servers = world.nodes().filter_map(Node::server);
    let blocked = servers.flat_map(etcd::Server::blocked_peer_proposals);
    let mut messages = unread.map(|unread| unread.message).chain(blocked);
    messages.any(|message| message_contains(message, request))
}

fn message_contains(message: &raft::Message, request: u64) -> bool {
    match &message.body {
        Body::Append { entries, .. } => entries
            .iter()
            .any(|entry| request_id_of(entry.kind, &entry.data) == request),
        Body::Propose(all) => all
            .iter()
            .any(|proposal| request_id_of(proposal.kind, &proposal.data) == request),
        _ => false,
    }
}

/// Returns the member with the highest commit index.
fn most_committed_node(scene: &Scene) -> Option<&Node> {
    let nodes = scene.world().nodes();
    nodes.max_by_key(|node| MemberLog::new(node).commit_index())
}

/// Returns whether the log entry with this index and term can never be committed. This happens when
/// a different entry is committed at the same index, or when an entry from a later term is
/// committed at a lower index.
fn can_never_commit(scene: &Scene, (index, term): (Index, Term)) -> bool {
    let Some(node) = most_committed_node(scene) else {
        return false;
    };
    let known = MemberLog::new(node);
    if known.commit_index() >= index {
        return known.term_at(index) != Some(term);
    }
    known
        .term_at(known.commit_index())
        .is_some_and(|candidate| candidate > term)
}

/// Determines the outcome of a request whose entry is or was in some member's log.
fn outcome_of_entry(
    scene: &Scene,
    (request, entry): (u64, (Index, Term)),
    is_in_a_log: bool,
    dropped: &[&DroppedLogEntry],
) -> WriteStatus {
    // A log that has the last committed entry agrees with the committed log up to there.
    let committed = scene.observer.committed;
    let has_both = |log: MemberLog<'_>| {
        // A forced new cluster replaces uncommitted entries with others of the same term.
        log.term_at(entry.0) == Some(entry.1)
            && log
                .get(entry.0)
                .is_none_or(|own| request_id_of(own.kind, &own.data) == request)
            && (log.commit_index() >= entry.0
                || entry.0 <= committed.0
                    && log.term_at(committed.0) == Some(committed.1)
                    && log.get(committed.0) == scene.observer.committed_entry.as_ref())
    };
    if scene.world().nodes().map(MemberLog::new).any(has_both) {
        return WriteStatus::Committed { revision: None };
    }
    let last = dropped.iter().max_by_key(|dropped| dropped.at);
    let by = dropped
        .iter()
        .filter_map(|dropped| dropped.by)
        .max_by_key(|overwrite| overwrite.term);
    if can_never_commit(scene, entry) {
        let at = last.filter(|_| !is_in_a_log).map(|dropped| dropped.at);
        let by = replacement_entry(scene, entry, by);
        return WriteStatus::Replaced { at, by };
    }
    match (last, by) {
        _ if is_in_a_log || is_in_flight(scene, request) => WriteStatus::Open,
        (Some(last), Some(by)) => WriteStatus::Replaced {
            at: Some(last.at),
            by: replacement_entry(scene, entry, Some(by)),
        },
        (Some(last), None) => WriteStatus::Lost { at: last.at },
        (None, _) => WriteStatus::InNoLog,
    }
}

/// Describes the entry that replaced the given log entry. If no member has the replacement,
/// describes `by`, the append that overwrote the given entry.
fn replacement_entry(
    scene: &Scene,
    (index, term): (Index, Term),
    by: Option<Overwrite>,
) -> Successor {
    let world = scene.world();
    let leading = leader_index(scene).and_then(|member_index| world.node(member_index));
    let mut nodes = most_committed_node(scene)
        .into_iter()
        .chain(leading)
        .chain(world.nodes());
    let found = nodes.find_map(|node| {
        MemberLog::new(node)
            .get(index)
            .filter(|entry| entry.term > term)
    });
    let (index, term) = match (found, by) {
        (Some(entry), _) => (entry.index, entry.term),
        (None, Some(by)) => (by.from, by.term),
        (None, None) => (index, scene.observer.committed.1),
    };
    let sent = by.filter(|overwrite| overwrite.term == term);
    Successor {
        index,
        term,
        leader: sent
            .map(|sent| member_name(scene, sent.leader))
            .or_else(|| leader_name_in_term(scene, term)),
        kind: found.map(RecordKind::of),
        asked: found.and_then(|entry| entry_command_line(entry, scene.release())),
    }
}

/// Determines the outcome of a request that has never been in any log.
fn outcome_without_entry(scene: &Scene, trail: &Trail) -> WriteStatus {
    let node = scene.world().node(trail.member);
    let member = member_name(scene, trail.member);
    let server = node.and_then(Node::server);
    if server.is_some_and(|server| server.is_blocked(trail.request)) {
        WriteStatus::Waits { member }
    } else if trail.withdrawn {
        WriteStatus::NeverProposed { member }
    } else if is_in_flight(scene, trail.request) {
        WriteStatus::Open
    } else {
        WriteStatus::InNoLog
    }
}

/// Returns the uncommitted entries from index `first` on that `member` has dropped, sorted by
/// index.
pub(crate) fn entries_dropped_by(scene: &Scene, member: usize, first: Index) -> Vec<DroppedEntry> {
    let own = scene
        .world()
        .dropped_entries()
        .filter(|dropped| dropped.member == member);
    let own = own.filter(|dropped| dropped.entry.1 >= first);
    let mut all: Vec<DroppedEntry> = own
        .filter_map(|dropped| dropped_entry_view(scene, dropped))
        .collect();
    all.arrange_by_key(|entry| (entry.index, entry.term));
    all
}

/// Returns the uncommitted entries that any member dropped during `span`, one per request, sorted
/// by time.
pub(crate) fn entries_dropped_during(scene: &Scene, span: Span) -> Vec<DroppedEntry> {
    let world = scene.world();
    let last = |dropped: &&DroppedLogEntry| {
        let mut others = world.dropped_entries_of_request(dropped.request);
        others.all(|other| (other.at, other.member) <= (dropped.at, dropped.member))
    };
    let within = |dropped: &&DroppedLogEntry| dropped.at >= span.from && dropped.at <= span.to;
    let all = world.dropped_entries().filter(within).filter(last);
    let mut all: Vec<DroppedEntry> = all
        .filter_map(|dropped| dropped_entry_view(scene, dropped))
        .collect();
    all.arrange_by_key(|entry| entry.at);
    keep_newest_spans(all)
}

/// Builds the view model of a dropped entry. Returns `None` if its request was committed anyway or
/// is no longer tracked.
fn dropped_entry_view(scene: &Scene, dropped: &DroppedLogEntry) -> Option<DroppedEntry> {
    let trail = scene.world().trail(dropped.request)?;
    trail.entry.is_none().then(|| DroppedEntry {
        index: dropped.entry.1,
        term: dropped.entry.0,
        asked: describe_request(scene, trail),
        at: dropped.at,
        by: dropped
            .by
            .map(|by| (member_name(scene, by.leader), by.term)),
    })
}
