//! Says what a move caused: the cluster's narration, the clients' results, and where writes stand.

use super::{Game, client_output};
use crate::{
    Session,
    analysis::{MemberLog, leader_index},
    event_log::Event,
    play::narration::{Remark, narrate},
};
use lesson::puzzle::{Chapter, Move, client_name};
use sim::{Owner, Trail};
use units::{Arrange as _, MemberIndex, MemberSet, Named};

/// A program that prints in a loop must not flood the log.
const MAX_LINES_PER_CLIENT: usize = 12;

impl Game {
    /// Returns what happened in the turn with this index, in order.
    pub fn events(&self, turn: usize) -> Vec<Named<Remark>> {
        let names = self.session_after(turn + 1).scene.names();
        self.remarks(turn)
            .into_iter()
            .map(|remark| names.name(remark))
            .collect()
    }

    pub(super) fn remarks(&self, turn: usize) -> Vec<Remark> {
        let (before, after, chapter) = (
            self.session_after(turn),
            self.session_after(turn + 1),
            self.puzzle().chapter(),
        );
        if let (Chapter::History, [_, second, _]) = (chapter, &self.turns[turn].frames[..]) {
            let [first, last] =
                [second, after].map(|session| session.scene.highest_applied_revision());
            return vec![if last > first {
                Remark::EchoWrote(last)
            } else {
                Remark::EchoIgnored
            }];
        }
        if chapter == Chapter::History || after.now() == before.now() {
            return lost_in_crash(before, after);
        }
        let mut timed = narrate(after, before.now());
        // A client says itself that its write succeeded, and a crash belongs to its own turn.
        timed.retain(|(_, event)| match event {
            Remark::Committed(_) => chapter == Chapter::Cluster,
            _ => !matches!(event.event(), Some(Event::LostInCrash(..))),
        });
        for name in (0..self.puzzle().clients.len()).map(client_name) {
            let lines = client_output(after, name)
                .filter(|line| line.time > before.now())
                .take(MAX_LINES_PER_CLIENT);
            timed.extend(
                lines.map(|line| (line.time, parse_client_line(name.to_owned(), &line.text))),
            );
        }
        timed.arrange_by_key(|(at, _)| *at);
        let mut events: Vec<_> = timed.into_iter().map(|(_, event)| event).collect();
        for trail in after
            .world()
            .trails()
            .take_while(|trail| trail.named > before.now())
            .filter(|trail| trail.owner != Owner::UNTRACED)
        {
            events.extend(locate_write(after, trail, chapter));
        }
        // An earlier write is copied before it can be committed.
        let place = events
            .iter()
            .position(|event| {
                matches!(
                    event.event(),
                    Some(Event::CommittedLate(_) | Event::OldEntryWaits(..))
                )
            })
            .unwrap_or(events.len());
        events.splice(place..place, catch_ups(before, after));
        if let Move::Restart(member) = self.turns[turn].played {
            events.extend(self.forgotten_vote(turn, member));
        }
        if events.is_empty() {
            events.extend(
                match (&self.turns[turn].played, leader_index(&after.scene)) {
                    (Move::Wait, Some(leader)) => Some(Remark::StillLeads(MemberIndex(leader))),
                    (Move::Heal(..) | Move::Rejoin(_) | Move::Restart(_), None) => {
                        Some(Remark::NoLeader)
                    }
                    (Move::Thaw(member), _)
                        if after.cluster().members[*member].role == raft::Role::Leader =>
                    {
                        Some(Remark::NoticedNothing(MemberIndex(*member)))
                    }
                    _ => None,
                },
            );
        }
        events
    }

    /// Compares the vote of a member that has just restarted with the one that it had before.
    fn forgotten_vote(&self, turn: usize, member: usize) -> Option<Remark> {
        let raft_after =
            |turns| crate::analysis::raft(self.session_after(turns).world().node(member)?);
        let (old, new, session) = (
            (0..=turn).rev().find_map(raft_after)?,
            raft_after(turn + 1)?,
            self.session(),
        );
        let candidate = session.world().member_index(old.vote())?;
        (old.term() == new.term() && old.vote() != new.vote())
            .then(|| Remark::ForgotVote(MemberIndex(member), MemberIndex(candidate)))
    }
}

fn lost_in_crash(before: &Session, after: &Session) -> Vec<Remark> {
    let lost = |trail: &Trail| {
        let member = (holders(before, trail) - holders(after, trail))
            .iter()
            .next()?;
        let event = Event::LostInCrash(MemberIndex(member), after.scene.logged_write(trail)?);
        Some(Remark::Cluster(after.scene.names().name(event)))
    };
    before.world().trails().filter_map(lost).collect()
}

fn has_entry(node: &sim::Node, trail: &Trail) -> bool {
    let log = MemberLog::new(node);
    match trail.entry {
        Some((term, index)) => log.term_at(index) == Some(term),
        None => log.uncommitted().any(|entry| {
            etcd::record::InternalRequest::from_bytes(&entry.data)
                .and_then(|request| request.header)
                .is_some_and(|header| header.id == trail.request)
        }),
    }
}

fn holders(session: &Session, trail: &Trail) -> MemberSet {
    session
        .world()
        .nodes()
        .enumerate()
        .filter(|(_, node)| has_entry(node, trail))
        .map(|(index, _)| index)
        .collect()
}

/// Says where a new write is, unless it is safely on every member.
fn locate_write(session: &Session, trail: &Trail, chapter: Chapter) -> Vec<Remark> {
    let Some(write) = session.scene.logged_write(trail) else {
        return Vec::new();
    };
    let (holders, world) = (holders(session, trail), session.world());
    let Some((_, index)) = trail.entry else {
        return vec![match holders.is_empty() {
            true => Remark::ReachedNoLog(write, MemberIndex(trail.member)),
            false => Remark::Pending(write, holders),
        }];
    };
    let others = MemberSet::from_iter(0..world.nodes().len()) - holders;
    let is_unsynced = |member: &usize| {
        world
            .node(*member)
            .is_some_and(|node| node.disk().synced_index() < index)
    };
    let unsynced: MemberSet = holders.iter().filter(is_unsynced).collect();
    [
        (!others.is_empty()).then_some(Remark::NotReached(write, others)),
        (!unsynced.is_empty() && chapter == Chapter::Cluster)
            .then_some(Remark::OnlyInMemory(unsynced)),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Lists the members that have received an earlier write.
fn catch_ups(before: &Session, after: &Session) -> Vec<Remark> {
    let copied = |trail: &Trail| {
        let new = holders(after, after.world().trail(trail.request)?) - holders(before, trail);
        let write = after
            .scene
            .logged_write(trail)
            .filter(|_| !new.is_empty())?;
        Some(Remark::Copied(write, new))
    };
    before.world().trails().filter_map(copied).collect()
}

fn parse_client_line(client: String, line: &str) -> Remark {
    let (kind, rest) = line.split_once(' ').unwrap_or_default();
    let text = rest.replace('`', "'");
    match (kind, text.split_once(' ')) {
        ("watch", Some(("0", key))) => Remark::WatchesFromNow(client, key.to_owned()),
        ("watch", Some((revision, key))) => {
            Remark::Watches(client, key.to_owned(), revision.to_owned())
        }
        ("get", _) => Remark::Read(client, text.replace("(mod ", "(mod revision ")),
        ("missing", _) => Remark::Missing(client, text),
        ("put", _) => Remark::Wrote(client, text),
        ("delete", _) => Remark::Deleted(client, text),
        ("compact", _) => Remark::Compacted(client, text),
        ("txn", _) => Remark::TxnSucceeded(client, text),
        ("refused", _) => Remark::TxnRefused(client, text),
        ("event", _) => Remark::Received(client, text),
        ("timeout", _) => Remark::TimedOut(client, text),
        ("error", _) => Remark::Failed(client, text),
        ("report", _) => Remark::Reported(client, text),
        _ => Remark::Reported(client, line.replace('`', "'")),
    }
}
