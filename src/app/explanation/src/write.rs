//! Follows one request through the Raft log: forwarding, the append, copies, the commit and the revision.

use etcd::{api::StreamResponse, record::request_id_of};
use raft::{Body, Decision, Entry};
use sim::facts::{ClientFact, Fact, Reply};
use units::{Index, MemberIndex, MemberSet, Term};

use crate::{
    Step,
    builder::Builder,
    call::reply_arrow,
    recording::{At, Connection, END, MessageAt, Recording, raft_decision},
};

/// The number of other clients' watches that a write shows.
const WATCHES_MAX: usize = 3;

#[derive(Clone, Copy)]
pub(crate) struct Commit {
    pub(crate) at: At,
    pub(crate) leader: MemberIndex,
    pub(crate) term: Term,
    /// Whether the entry is from an earlier term than the leader's.
    pub(crate) is_in_later_term: bool,
    /// The voters that had confirmed the entry, and the number of all voters.
    pub(crate) confirmed: MemberSet,
    pub(crate) voters: usize,
    /// The later leader, and its term, that had to commit the entry again before the client's member learned of it.
    pub(crate) repeated_by: Option<(MemberIndex, Term)>,
}

/// A request's entry, and when each member had it in its log.
struct Copies {
    term: Term,
    index: Index,
    /// Each place at which a member added (`true`) or dropped the entry.
    changes: Vec<(At, usize, bool)>,
}

impl Copies {
    fn find(recording: &Recording, request: u64) -> Option<Self> {
        let (mut first, mut changes) = (None::<(Term, Index)>, Vec::new());
        // A member with a slow disk can drop an entry before it starts to write it.
        let mut have_dropped = MemberSet::EMPTY;
        for (at, fact) in recording.facts() {
            let (member, entry) = match fact {
                Fact::Logged { member, entries } => (*member, entry_of(entries, request)),
                // A leader can send an entry before it starts to write it.
                Fact::Sent(packet) => (
                    packet.from,
                    packet
                        .messages()
                        .find_map(|message| appended(message, request)),
                ),
                Fact::Dropped(dropped)
                    if dropped.request == request
                        && *first.get_or_insert(dropped.entry) == dropped.entry =>
                {
                    // A member that is overwritten responds in the same step, before the drop is noted.
                    changes.push((dropped.by.map_or(at, |_| (at.0, 0)), dropped.member, false));
                    have_dropped.insert(dropped.member);
                    continue;
                }
                Fact::Delivered(packet)
                    if packet
                        .messages()
                        .any(|message| appended(message, request).is_some()) =>
                {
                    have_dropped = have_dropped - MemberSet::of(packet.to);
                    continue;
                }
                _ => continue,
            };
            if let Some(entry) = entry.filter(|_| !have_dropped.contains(member))
                && *first.get_or_insert((entry.term, entry.index)) == (entry.term, entry.index)
            {
                changes.push((at, member, true));
            }
        }
        let (term, index) = first?;
        Some(Self {
            term,
            index,
            changes,
        })
    }

    fn has(&self, member: usize, at: At) -> bool {
        let latest = self
            .changes
            .iter()
            .rfind(|change| change.1 == member && change.0 <= at);
        latest.is_some_and(|change| change.2)
    }

    /// Returns the members that have the entry on disk at the end of a moment.
    fn stored_on(&self, recording: &Recording, moment: usize) -> MemberSet {
        let synced = recording.moments[moment].synced.iter().enumerate();
        let stored = synced.filter(|(member, synced)| {
            **synced >= self.index && self.has(*member, (moment, usize::MAX))
        });
        stored.map(|(member, _)| member).collect()
    }

    fn is_covered_by(&self, commit: &sim::facts::Commit) -> bool {
        commit.from < self.index && self.index <= commit.to
    }
}

fn entry_of(entries: &[Entry], request: u64) -> Option<&Entry> {
    entries
        .iter()
        .find(|entry| request_id_of(entry.kind, &entry.data) == request)
}

fn appended(message: &raft::Message, request: u64) -> Option<&Entry> {
    match &message.body {
        Body::Append { entries, .. } => entry_of(entries, request),
        _ => None,
    }
}

/// Adds the rows of a request up to its commit, and those in which the member `server` applies it.
/// Returns the commit and the revision, as far as they were recorded.
pub(crate) fn add_write(
    builder: &mut Builder<'_>,
    request: u64,
    server: Option<usize>,
) -> (Option<Commit>, Option<u64>) {
    add_forwarding(builder, request);
    let Some(copies) = Copies::find(builder.recording, request) else {
        return (None, None);
    };
    let commits = add_commits(builder, request, &copies, server);
    let commit = commits.first().map(|first| Commit {
        repeated_by: commits
            .iter()
            .rfind(|later| later.term > first.term)
            .map(|last| (last.leader, last.term)),
        ..*first
    });
    let committed_at = commit.map_or(END, |commit| commit.at);
    add_appends(builder, request, &copies, committed_at);
    add_confirmations(builder, &copies, &commits);
    if commit.is_none() {
        add_other_commit(builder, &copies);
    }
    add_drops(builder, request);
    let revision = add_apply(builder, request, &copies, server);
    (commit, revision)
}

fn add_forwarding(builder: &mut Builder<'_>, request: u64) {
    let recording = builder.recording;
    let forwarded = recording.sent(&|_, message| {
        matches!(&message.body, Body::Propose(all) if all.iter().any(|one| request_id_of(one.kind, &one.data) == request))
    });
    for sent in forwarded {
        builder.message(
            sent,
            Step::Forwarded(MemberIndex(sent.packet.from), MemberIndex(sent.packet.to)),
        );
        let delivery = recording.delivery(sent.packet.id);
        for (at, fact) in delivery.into_iter().flat_map(|at| recording.facts_in(at.0)) {
            if let Some((member, _, Decision::ProposalDropped { .. })) = raft_decision(fact) {
                builder.member(at, member, Step::DroppedProposal(MemberIndex(member)));
            }
        }
    }
}

fn add_appends(builder: &mut Builder<'_>, request: u64, copies: &Copies, committed_at: At) {
    let recording = builder.recording;
    let (first, leader, is_added) = copies.changes[0];
    let all = recording.sent(&|_, message| {
        appended(message, request).is_some_and(|entry| entry.index == copies.index)
    });
    let (at_once, later): (Vec<MessageAt<'_>>, Vec<_>) =
        all.iter().partition(|sent| sent.at.0 == first.0);
    // A recording can begin after the append, and a leader that waits for its disk can step down before it writes.
    let state = recording.moments[first.0].before.get(leader);
    if is_added
        && state.is_some_and(|state| {
            (state.role, state.term) == (Some(raft::Role::Leader), copies.term)
        })
    {
        builder
            .member(
                first,
                leader,
                Step::Appended(
                    MemberIndex(leader),
                    copies.index,
                    copies.term,
                    !at_once.is_empty(),
                ),
            )
            .arrows(recording.arrows(&at_once));
    }
    // Of the copies that a leader sends again, only those that arrive change anything.
    let mut shown = at_once;
    for sent in later.into_iter().filter(|sent| sent.at < committed_at) {
        let ends = |other: &MessageAt<'_>| (other.packet.from, other.packet.to);
        let is_new = shown.iter().all(|other| ends(other) != ends(&sent));
        let is_needed = recording
            .delivery(sent.packet.id)
            .is_some_and(|at| !copies.has(sent.packet.to, at));
        if is_new || is_needed {
            builder.message(
                sent,
                Step::SentCopy(MemberIndex(sent.packet.from), MemberIndex(sent.packet.to)),
            );
            shown.push(sent);
        }
    }
}

fn add_confirmations(builder: &mut Builder<'_>, copies: &Copies, commits: &[Commit]) {
    let commit_in = |term: Term| {
        commits
            .iter()
            .rfind(|commit| commit.term <= term)
            .or(commits.first())
            .map_or(END, |commit| commit.at)
    };
    let recording = builder.recording;
    // The member and the term of each confirmation so far, and whether it arrived.
    let mut shown: Vec<(usize, Term, bool)> = Vec::new();
    for sent in recording.sent(
        &|_, message| matches!(message.body, Body::Appended { index } if index >= copies.index),
    ) {
        let (member, term, arrival) = (
            sent.packet.from,
            sent.message.term,
            recording.delivery(sent.packet.id),
        );
        let earlier = shown
            .iter()
            .rfind(|other| (other.0, other.1) == (member, term));
        // A second confirmation matters only if it got through where the first did not.
        if !copies.has(member, sent.at)
            || term < copies.term
            || earlier.is_some_and(|other| other.2 || arrival.is_none())
        {
            continue;
        }
        let (who, leader, is_repeat) = (
            MemberSet::of(member),
            MemberIndex(sent.packet.to),
            earlier.is_some(),
        );
        shown.push((member, term, arrival.is_some()));
        let (stored_on, committed_at) = (copies.stored_on(recording, sent.at.0), commit_in(term));
        let step = match arrival.filter(|arrival| *arrival > committed_at) {
            Some(arrival) => {
                builder
                    .member(
                        arrival,
                        leader.0,
                        Step::ConfirmedLate(leader, MemberIndex(member)),
                    )
                    .arrows(recording.arrows(&[sent]))
                    .detail_if(true);
                continue;
            }
            None if sent.at > committed_at => continue,
            None if is_repeat => Step::ConfirmedAgain(who),
            None if stored_on.contains(member) && term > copies.term => {
                Step::ConfirmedToNewLeader(who, leader)
            }
            None => Step::Confirmed(who, stored_on.contains(member)),
        };
        builder.message(sent, step).row.stored_on = stored_on;
    }
    let leader = copies.changes[0].1;
    let synced = recording.facts().find(|(at, fact)| {
        matches!(fact, Fact::Synced { member, index } if *member == leader && *index >= copies.index) && copies.has(leader, *at)
    });
    // A process that starts finds on its disk what the previous one has written.
    let is_same_process = |at: At| {
        let mut moments = recording.moments[copies.changes[0].0.0..at.0].iter();
        !moments.any(|moment| moment.has_stopped(leader))
    };
    if let Some((at, _)) = synced.filter(|(at, _)| is_same_process(*at)) {
        builder
            .member(at, leader, Step::Synced(MemberIndex(leader)))
            .detail_if(at > commit_in(copies.term));
    }
}

/// Adds the first commit, and those of later leaders that had not heard of it, until `server` applied the entry.
fn add_commits(
    builder: &mut Builder<'_>,
    request: u64,
    copies: &Copies,
    server: Option<usize>,
) -> Vec<Commit> {
    let recording = builder.recording;
    let is_applied = |fact: &Fact| matches!(fact, Fact::Applied { member, request: own, .. } if *own == request && Some(*member) == server);
    let applied = recording
        .facts()
        .find(|(_, fact)| is_applied(fact))
        .map(|(at, _)| at);
    let own = recording
        .commits()
        .filter(|(at, commit)| copies.is_covered_by(commit) && copies.has(commit.leader, *at));
    let needed = own
        .enumerate()
        .filter(|(number, (at, _))| *number == 0 || Some(*at) < applied);
    needed
        .map(|(_, (at, commit))| add_commit(builder, copies, at, commit))
        .collect()
}

fn add_commit(
    builder: &mut Builder<'_>,
    copies: &Copies,
    at: At,
    commit: &sim::facts::Commit,
) -> Commit {
    let recording = builder.recording;
    let confirmed = commit
        .confirmed
        .iter()
        .filter(|(_, index)| *index >= copies.index);
    let (confirmed, voters) = (
        confirmed.map(|(voter, _)| *voter).collect(),
        commit.confirmed.len(),
    );
    let (leader, is_in_later_term) = (MemberIndex(commit.leader), commit.term > copies.term);
    let elected = recording.decisions().find(|(_, member, _, decision)| {
        is_in_later_term
            && *member == commit.leader
            && matches!(decision, Decision::Elected { term, .. } if *term == commit.term)
    });
    if let Some(((moment, _), ..)) = elected {
        let mut appends = recording.sent(&|packet, message| {
            packet.from == commit.leader && matches!(message.body, Body::Append { .. })
        });
        appends.retain(|sent| sent.at.0 == moment);
        builder
            .member(
                (moment, usize::MAX),
                commit.leader,
                Step::AppendedOwnEntry(leader),
            )
            .arrows(recording.arrows(&appends));
    }
    let step = match is_in_later_term {
        true if commit.entry_term == commit.term => {
            Step::CommittedWithOwn(leader, copies.index, commit.term)
        }
        true => Step::CommittedOlder(leader, copies.index, commit.term),
        false => Step::Committed(leader, copies.index, confirmed, voters),
    };
    builder.member(at, commit.leader, step);
    Commit {
        at,
        leader,
        term: commit.term,
        is_in_later_term,
        confirmed,
        voters,
        repeated_by: None,
    }
}

/// Adds how a later leader committed another entry at the request's index.
fn add_other_commit(builder: &mut Builder<'_>, copies: &Copies) {
    let recording = builder.recording;
    let found = recording.commits().find(|(at, commit)| {
        copies.is_covered_by(commit)
            && commit.entry_term > copies.term
            && *at > copies.changes[0].0
            && !copies.has(commit.leader, *at)
    });
    if let Some((at, commit)) = found.filter(|_| !recording.has_gaps) {
        builder.member(
            at,
            commit.leader,
            Step::CommittedAnother(MemberIndex(commit.leader), copies.index),
        );
    }
}

fn add_drops(builder: &mut Builder<'_>, request: u64) {
    let recording = builder.recording;
    for (at, fact) in recording.facts() {
        let Fact::Dropped(dropped) = fact else {
            continue;
        };
        match dropped.by {
            _ if dropped.request != request => {}
            Some(by) => {
                let mut appends = recording.read(&|_, message| {
                    matches!(message.body, Body::Append { .. } | Body::Snapshot(_))
                });
                appends.retain(|read| read.at.0 == at.0);
                let step = Step::Overwritten(
                    MemberSet::of(dropped.member),
                    MemberIndex(by.leader),
                    by.from,
                    by.term,
                );
                builder
                    .member(at, dropped.member, step)
                    .arrows(recording.arrows(&appends));
            }
            None => {
                let was_synced = recording.moments[at.0.saturating_sub(1)]
                    .synced
                    .get(dropped.member)
                    >= Some(&dropped.entry.1);
                builder.add(
                    (at.0, usize::MAX),
                    None,
                    Step::LostFromLog(MemberIndex(dropped.member), dropped.entry.1, !was_synced),
                );
            }
        }
    }
}

/// Adds how `server`, or else the first member to do so, learns of the commit and applies the entry.
fn add_apply(
    builder: &mut Builder<'_>,
    request: u64,
    copies: &Copies,
    server: Option<usize>,
) -> Option<u64> {
    let recording = builder.recording;
    let applied = recording.facts().filter_map(|(at, fact)| match fact {
        Fact::Applied {
            member,
            request: own,
            revision,
            ..
        } if *own == request => Some((at, *member, *revision)),
        _ => None,
    });
    let applied: Vec<_> = applied.collect();
    let (at, member, revision) = *applied
        .iter()
        .find(|found| Some(found.1) == server)
        .or(applied.first())?;
    let announcement = recording.decisions().find_map(|(_, decider, packet, decision)| {
        let is_own = matches!(decision, Decision::Committed { from, to } if from < copies.index && copies.index <= to);
        packet.filter(|_| is_own && decider == member)
    });
    let announcements = recording.sent(&|packet, message| {
        Some(packet.id) == announcement
            && matches!(message.body, Body::Append { commit, .. } | Body::Heartbeat { commit, .. } if commit >= copies.index)
    });
    for sent in announcements {
        builder.message(
            sent,
            Step::AnnouncedCommit(MemberIndex(sent.packet.from), MemberIndex(member)),
        );
    }
    let who = MemberIndex(member);
    // A member reports that it has applied an entry after it has told its watches.
    builder.member(
        (at.0, 0),
        member,
        revision.map_or(Step::Applied(who), |revision| {
            Step::MadeRevision(who, revision)
        }),
    );
    revision
}

/// Returns the member, the stream and the reply, if the fact is a watch response with an event of `revision`.
pub(crate) fn watch_response(fact: &Fact, revision: u64) -> Option<(usize, Connection, &Reply)> {
    let Fact::Client {
        owner,
        number,
        member,
        what: ClientFact::Replied(reply),
    } = fact
    else {
        return None;
    };
    let Reply::Stream(StreamResponse::Watch(watch)) = reply.as_ref() else {
        return None;
    };
    let mut pairs = watch.events.iter().filter_map(|event| event.kv.as_ref());
    let has_revision = pairs.any(|pair| pair.mod_revision.unsigned_abs() == revision);
    has_revision.then_some(((*member)?, (*owner, *number), reply.as_ref()))
}

pub(crate) fn add_watches(builder: &mut Builder<'_>, revision: u64) {
    let recording = builder.recording;
    let responses = recording
        .facts()
        .filter_map(|(at, fact)| Some((at, watch_response(fact, revision)?)));
    for (at, (member, connection, reply)) in responses.take(WATCHES_MAX) {
        builder
            .member(at, member, Step::ToldWatch(MemberIndex(member), revision))
            .arrows([reply_arrow(recording, (at, member), connection, reply)]);
    }
}
