//! Follows one request through the Raft log: forwarding, the append, copies, the commit and the revision.

use etcd::{api::StreamResponse, record::request_id_of};
use raft::{Body, Decision, Entry, Role};
use sim::{
    Owner,
    facts::{ClientFact, Fact, Reply},
};
use units::{Index, Term};

use crate::{
    Lane, Step,
    builder::Builder,
    call::reply_arrow,
    recording::{At, Recording, Sent, messages},
};

/// The number of other clients' watches that a write shows.
const WATCHES_MAX: usize = 3;

#[derive(Clone, Copy)]
pub(crate) struct Commit {
    pub(crate) at: At,
    pub(crate) leader: usize,
    /// The number of voters that had confirmed the entry, and of all voters.
    pub(crate) confirmed: usize,
    pub(crate) voters: usize,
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
        for (at, fact) in recording.facts() {
            let (member, entry) = match fact {
                Fact::Logged { member, entries } => (*member, entry_of(entries, request)),
                // A leader can send an entry before it starts to write it.
                Fact::Sent(packet) => (
                    packet.from,
                    messages(packet).find_map(|message| appended(message, request)),
                ),
                Fact::Dropped(dropped) if first == Some(dropped.entry) => {
                    changes.push((at, dropped.member, false));
                    continue;
                }
                _ => continue,
            };
            if let Some(entry) = entry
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
    server: usize,
) -> (Option<Commit>, Option<u64>) {
    add_forwarding(builder, request);
    let Some(copies) = Copies::find(builder.recording, request) else {
        return (None, None);
    };
    let commit = add_commit(builder, &copies);
    let committed_at = commit.map_or((usize::MAX, 0), |commit| commit.at);
    add_appends(builder, request, &copies, committed_at);
    add_confirmations(builder, &copies, committed_at);
    if commit.is_none() {
        add_other_commit(builder, &copies);
    }
    add_drops(builder, request);
    let revision = commit.and_then(|commit| add_apply(builder, request, &copies, (commit, server)));
    (commit, revision)
}

fn add_forwarding(builder: &mut Builder<'_>, request: u64) {
    let recording = builder.recording;
    let forwarded = recording.sent(&|_, message| {
        matches!(&message.body, Body::Propose(all) if all.iter().any(|one| request_id_of(one.kind, &one.data) == request))
    });
    for sent in forwarded {
        let leader = recording.name(sent.packet.to);
        builder.message(sent, move |who| Step::Forwarded(who, leader.clone()));
        let decisions = recording
            .delivery(sent.packet.id)
            .into_iter()
            .flat_map(|at| recording.facts_in(at.0));
        for (at, fact) in decisions {
            if let Some((member, _, Decision::ProposalDropped { .. })) =
                crate::recording::raft_decision(fact)
            {
                builder.member(at, member, Step::DroppedProposal);
            }
        }
    }
}

fn add_appends(builder: &mut Builder<'_>, request: u64, copies: &Copies, committed_at: At) {
    let recording = builder.recording;
    let (first, leader, _) = copies.changes[0];
    let all = recording.sent(&|_, message| {
        appended(message, request).is_some_and(|entry| entry.index == copies.index)
    });
    let (at_once, later): (Vec<Sent<'_>>, Vec<_>) =
        all.iter().partition(|sent| sent.at.0 == first.0);
    let (index, term, has_copies) = (copies.index.0, copies.term.0, !at_once.is_empty());
    let arrows = builder.arrows(&at_once);
    builder
        .member(first, leader, move |who| {
            Step::Appended(who, index, term, has_copies)
        })
        .arrows(arrows);
    // Of the copies that a leader sends again, only those that arrive change anything.
    let mut shown: Vec<Sent<'_>> = at_once;
    for sent in later.into_iter().filter(|sent| sent.at < committed_at) {
        let ends = |other: &Sent<'_>| (other.packet.from, other.packet.to);
        let is_new = shown.iter().all(|other| ends(other) != ends(&sent));
        let is_needed = recording
            .delivery(sent.packet.id)
            .is_some_and(|at| !copies.has(sent.packet.to, at));
        if is_new || is_needed {
            let to = recording.name(sent.packet.to);
            builder.message(sent, move |who| Step::SentCopy(who, to.clone()));
            shown.push(sent);
        }
    }
}

fn add_confirmations(builder: &mut Builder<'_>, copies: &Copies, committed_at: At) {
    let recording = builder.recording;
    let mut shown = Vec::new();
    for sent in recording.sent(
        &|_, message| matches!(message.body, Body::Appended { index } if index >= copies.index),
    ) {
        let member = sent.packet.from;
        let key = (
            member,
            sent.message.term,
            recording.delivery(sent.packet.id).is_some(),
        );
        if copies.has(member, sent.at) && sent.message.term >= copies.term && !shown.contains(&key)
        {
            let is_synced = recording.moments[sent.at.0].synced[member] >= copies.index;
            let leader = recording.name(sent.packet.to);
            match recording
                .delivery(sent.packet.id)
                .filter(|arrival| *arrival > committed_at)
            {
                Some(arrival) => {
                    let (follower, arrow) = (recording.name(member), builder.arrows(&[sent]));
                    let step = move |who| Step::ConfirmedLate(who, follower.clone());
                    builder
                        .member(arrival, sent.packet.to, step)
                        .arrows(arrow)
                        .detail_if(true);
                }
                None if sent.at > committed_at => {}
                None if is_synced && sent.message.term > copies.term => {
                    builder.message(sent, move |who| {
                        Step::ConfirmedToNewLeader(who, leader.clone())
                    });
                }
                None => _ = builder.message(sent, move |who| Step::Confirmed(who, is_synced)),
            }
            shown.push(key);
        }
    }
    let leader = copies.changes[0].1;
    let synced = recording.facts().find(|(at, fact)| {
        matches!(fact, Fact::Synced { member, index } if *member == leader && *index >= copies.index) && copies.has(leader, *at)
    });
    if let Some((at, _)) = synced {
        builder
            .member(at, leader, Step::Synced)
            .detail_if(at > committed_at);
    }
}

fn add_commit(builder: &mut Builder<'_>, copies: &Copies) -> Option<Commit> {
    let recording = builder.recording;
    let (at, leader, ..) = recording.decisions().into_iter().find(|(at, member, _, decision)| {
        matches!(decision, Decision::Committed { from, to } if *from < copies.index && copies.index <= *to)
            && recording.moments[at.0].before.get(*member).is_some_and(|state| state.role == Some(Role::Leader))
            && recording.moments[at.0].before[*member].term == recording.moments[at.0].after[*member].term
            && copies.has(*member, *at)
    })?;
    let moment = &recording.moments[at.0];
    let confirmed = moment
        .confirmed
        .iter()
        .filter(|index| **index >= copies.index)
        .count();
    let (voters, own_term) = (moment.confirmed.len(), moment.before[leader].term);
    let (index, is_older) = (copies.index.0, own_term > copies.term);
    let has_own = moment.commit_term == own_term;
    let elected = recording.decisions().into_iter().find(|found| {
        is_older
            && matches!(found.3, Decision::Elected { term, .. } if term == own_term)
            && found.1 == leader
    });
    if let Some(((moment, _), ..)) = elected {
        let mut copies = recording.sent(&|packet, message| {
            packet.from == leader && matches!(message.body, Body::Append { .. })
        });
        copies.retain(|sent| sent.at.0 == moment);
        let arrows = builder.arrows(&copies);
        builder
            .member((moment, usize::MAX), leader, Step::AppendedOwnEntry)
            .arrows(arrows);
    }
    builder.member(at, leader, move |who| match is_older {
        true if has_own => Step::CommittedWithOwn(who, index, own_term.0),
        true => Step::CommittedOlder(who, index, own_term.0),
        false => Step::Committed(who, index, confirmed, voters),
    });
    Some(Commit {
        at,
        leader,
        confirmed,
        voters,
    })
}

/// Adds how a later leader committed another entry at the request's index.
fn add_other_commit(builder: &mut Builder<'_>, copies: &Copies) {
    let recording = builder.recording;
    let found = recording.decisions().into_iter().find(|(at, member, _, decision)| {
        matches!(decision, Decision::Committed { from, to } if *from < copies.index && copies.index <= *to)
            && recording.moments[at.0].commit_term > copies.term
            && recording.moments[at.0].after[*member].role == Some(Role::Leader)
            && *at > copies.changes[0].0
            && !copies.has(*member, *at)
    });
    if let Some((at, leader, ..)) = found.filter(|_| !recording.has_gaps) {
        let index = copies.index.0;
        builder.member(at, leader, move |who| Step::CommittedAnother(who, index));
    }
}

fn add_drops(builder: &mut Builder<'_>, request: u64) {
    let recording = builder.recording;
    for (at, fact) in recording.facts() {
        let Fact::Dropped(dropped) = fact else {
            continue;
        };
        match dropped.by.filter(|_| dropped.request == request) {
            Some(by) => {
                let (leader, index) = (recording.name(by.leader), by.from.0);
                let cause = recording.facts_in(at.0).find_map(|(_, fact)| match fact {
                    Fact::Packet(id, _) => recording.packet(*id),
                    _ => None,
                });
                let arrow = cause.and_then(|(_, packet)| {
                    let message = messages(packet).find(|message| {
                        matches!(message.body, Body::Append { .. } | Body::Snapshot(_))
                    })?;
                    Some(recording.arrow(packet, message.name()))
                });
                builder
                    .member(at, dropped.member, move |who| {
                        Step::Overwritten(who, leader.clone(), index, by.term.0)
                    })
                    .arrows(arrow);
            }
            None if dropped.request == request => {
                builder.other(
                    (at.0, usize::MAX),
                    None,
                    Step::LostFromLog(recording.name(dropped.member)),
                );
            }
            None => {}
        }
    }
}

/// Adds how `server`, or else the first member to do so, learns of the commit and applies the entry.
fn add_apply(
    builder: &mut Builder<'_>,
    request: u64,
    copies: &Copies,
    (commit, server): (Commit, usize),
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
        .find(|found| found.1 == server)
        .or(applied.first())?;
    let announcement = recording.decisions().into_iter().find_map(|(at, decider, packet, decision)| {
        let is_own = matches!(decision, Decision::Committed { from, to } if from < copies.index && copies.index <= to);
        recording.packet(packet.filter(|_| is_own && decider == member && at > commit.at)?)
    });
    if let Some((at, packet)) = announcement
        && let Some(message) = messages(packet).find(|message| {
            matches!(message.body, Body::Append { commit, .. } | Body::Heartbeat { commit, .. } if commit >= copies.index)
        })
    {
        let to = recording.name(member);
        builder.message(Sent { at, packet, message }, move |who| Step::AnnouncedCommit(who, to.clone()));
    }
    // A member reports that it has applied an entry after it has told its watches.
    builder.member((at.0, 0), member, move |who| match revision {
        Some(revision) => Step::MadeRevision(who, revision),
        None => Step::Applied(who),
    });
    revision
}

/// Returns the member, the client and its stream of each watch response with an event of `revision`.
pub(crate) fn watch_responses(
    recording: &Recording,
    revision: u64,
) -> Vec<(At, usize, (Owner, u32), &Reply)> {
    let found = recording.facts().filter_map(|(at, fact)| {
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
        has_revision.then_some((at, (*member)?, (*owner, *number), reply.as_ref()))
    });
    found.collect()
}

pub(crate) fn add_watches(builder: &mut Builder<'_>, revision: u64) {
    let recording = builder.recording;
    for (at, member, connection, reply) in watch_responses(recording, revision)
        .into_iter()
        .take(WATCHES_MAX)
    {
        let arrow = reply_arrow(recording, (at, member), connection, reply);
        builder
            .other(
                at,
                Some(Lane::Member(member)),
                Step::ToldWatch(recording.name(member), revision),
            )
            .arrows([arrow]);
    }
}
