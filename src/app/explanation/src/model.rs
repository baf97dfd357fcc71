//! The view model of an explanation. Members are identified by their indexes.

use std::sync::Arc;

use raft::Role;
use sim::{Node, Power, World};
use units::{MemberSet, Micros, Names, Term};

use crate::{Advice, Answer, Span, Step, Subject};

/// A longer time between two rows is drawn as a gap.
pub const WAIT_MIN: Micros = Micros::from_ms(200);

#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub answer: Answer,
    pub advice: Option<Advice>,
    /// The names with which the sentences are drawn.
    pub names: Names,
    pub rows: Vec<Row>,
    /// How long the client waited for a result that it got from a member.
    pub took: Option<Span>,
    /// Whether the replay ended before the outcome, because that came much later.
    pub is_cut_short: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    Member(usize),
    /// The command with this run ID.
    Client(u64),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub at: Micros,
    /// The number of rows that are left out before this one.
    pub skipped: usize,
    pub step: Step,
    /// Who takes the step. A fault has no actor.
    pub actors: Vec<Lane>,
    /// How often they took it in a row.
    pub times: usize,
    pub arrows: Vec<Arrow>,
    pub members: Arc<[MemberState]>,
    /// What explains this step in turn.
    pub cause: Option<Subject>,
    /// For a confirmation, the members that have the entry on disk by then.
    pub stored_on: MemberSet,
    /// Whether the outcome can be understood without this row.
    pub is_detail: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberState {
    pub power: Power,
    /// `None` while the member is down.
    pub role: Option<Role>,
    pub term: Term,
    pub is_voter: bool,
    /// The voters as this member knows them.
    pub voters: MemberSet,
    /// The members to or from which nothing gets through.
    pub cut_links: MemberSet,
    /// Those of the links that are cut in the direction away from this member.
    pub outgoing_cuts: MemberSet,
    /// Changes whenever the member's process starts again.
    pub epoch: u32,
}

impl MemberState {
    pub const fn is_cut_from(&self, member: usize) -> bool {
        self.cut_links.contains(member)
    }

    pub(crate) fn all_in(world: &World) -> Vec<Self> {
        let informed = world.nodes().filter(|node| node.is_member());
        let informed = informed.max_by_key(|node| node.state().consistent_index());
        let is_learner =
            |id| informed.is_some_and(|node| node.state().configuration().is_learner(id));
        let state_of = |node: &Node| {
            let (raft, voters) = (
                node.server().map(etcd::Server::raft),
                node.state().configuration().voters(),
            );
            Self {
                power: node.power(),
                role: raft.map(raft::Raft::role),
                term: raft.map_or(node.disk().hard_state().term, raft::Raft::term),
                is_voter: node.is_member() && !is_learner(node.identity().id),
                voters: voters
                    .into_iter()
                    .filter_map(|id| world.member_index(id))
                    .collect(),
                cut_links: MemberSet::EMPTY,
                outgoing_cuts: MemberSet::EMPTY,
                epoch: node.epoch(),
            }
        };
        let mut states: Vec<Self> = world.nodes().map(state_of).collect();
        for (from, to, _) in world.links().filter(|(.., link)| link.is_blocked()) {
            states[from].cut_links.insert(to);
            states[from].outgoing_cuts.insert(to);
            states[to].cut_links.insert(from);
        }
        states
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub from: Lane,
    pub to: Lane,
    /// etcd's name for the message, such as `MsgApp` or `Put`. Empty for a reply to a client.
    pub name: &'static str,
    /// The ID of the packet between members that had the message.
    pub packet: Option<u64>,
    pub sent: Micros,
    pub fate: Fate,
    /// How long it took until it was read, if that was long and no cut is the reason.
    pub took: Option<Span>,
}

/// What had become of a message by the end of an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Delivered,
    /// It was stalled, and delivered after a heal or a retransmission.
    Late,
    /// It was delivered, but its receiver was in a newer term by then.
    Outdated,
    /// It was delivered, and its receiver answered no.
    Refused,
    /// It was delivered, and its receiver did not answer.
    Ignored,
    Lost,
    /// It waits for a cut link to be healed.
    Stalled,
    /// It is on its way, on hold, or unread by a frozen process.
    Pending,
}
