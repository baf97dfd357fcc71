//! Lists and makes the moves that act on members, links and clients.

use super::{ClientState, Game, clients, opening::ELECTION_TIMEOUT};
use crate::{
    FIRST_SHELL, Input, Refusal, Session,
    analysis::{self, reachability::Connectivity},
};
use lesson::puzzle::{Move, MoveKind, client_name};
use raft::Role;
use sim::{Fault, LinkFault, Power, ProcessFault};
use units::{Micros, NodeId};

/// The time that a move takes: enough for a heartbeat and all that follows from it, and for a request
/// to time out.
pub(super) const SETTLE: Micros = Micros::from_ms(300);

/// A leader notices the loss of its quorum within two election timeouts, and its remaining followers miss
/// it after one more.
const WAIT: Micros = Micros(3 * ELECTION_TIMEOUT.0 + 1_000_000);

impl Game {
    /// Returns the puzzle's moves, possible or not. A fault that is in effect is replaced by its repair.
    pub fn offered_moves(&self) -> Vec<Move> {
        let (members, clients) = (
            self.session().world().nodes().len(),
            self.puzzle().clients.len(),
        );
        let either = |usual: Move, other: Move| {
            if !self.is_possible(&usual) && self.is_possible(&other) {
                other
            } else {
                usual
            }
        };
        let toggles = |count, fault: fn(usize) -> Move, repair: fn(usize) -> Move| {
            (0..count)
                .map(|index| either(fault(index), repair(index)))
                .collect()
        };
        let of_kind = |kind: &MoveKind| -> Vec<Move> {
            match kind {
                MoveKind::Commands => Vec::new(),
                MoveKind::Step => (0..clients).map(Move::Step).collect(),
                MoveKind::Pause => toggles(clients, Move::Pause, Move::Resume),
                MoveKind::Cut => (0..members)
                    .flat_map(|one| {
                        (one + 1..members)
                            .map(move |other| either(Move::Cut(one, other), Move::Heal(one, other)))
                    })
                    .collect(),
                MoveKind::Isolate => toggles(members, Move::Isolate, Move::Rejoin),
                MoveKind::Crash => toggles(members, Move::Crash, Move::Restart),
                MoveKind::Freeze => toggles(members, Move::Freeze, Move::Thaw),
                MoveKind::Write => (0..members).map(Move::Write).collect(),
                MoveKind::Elect => (0..members).map(Move::Elect).collect(),
                MoveKind::Wait => vec![Move::Wait],
            }
        };
        self.puzzle().moves.iter().flat_map(of_kind).collect()
    }

    pub fn is_possible(&self, played: &Move) -> bool {
        let (session, world) = (self.session(), self.session().world());
        if played
            .members()
            .iter()
            .any(|member| world.node(*member).is_none())
        {
            return false;
        }
        let power = |member| world.node(member).map_or(Power::Down, sim::Node::power);
        let is_open = |one, other| Connectivity::new(world).is_link_open(one, other);
        let is_isolated = |member| peers(session, member).all(|peer| !is_open(member, peer));
        let state = |client| clients::state(session, client_name(client));
        match *played {
            Move::Command(_) | Move::Wait => true,
            Move::Step(client) => state(client) == ClientState::Ready,
            Move::Pause(client) => {
                matches!(state(client), ClientState::Ready | ClientState::Listening)
            }
            Move::Resume(client) => state(client) == ClientState::Paused,
            Move::Cut(one, other) => one != other && is_open(one, other),
            Move::Heal(one, other) => one != other && !is_open(one, other),
            Move::Isolate(member) => !is_isolated(member),
            Move::Rejoin(member) => is_isolated(member),
            Move::Crash(member) | Move::Freeze(member) | Move::Write(member) => {
                power(member) == Power::Up
            }
            Move::Restart(member) => power(member) == Power::Down,
            Move::Thaw(member) => power(member) == Power::Frozen,
            Move::Elect(member) => {
                running_raft(session, member).is_some_and(|raft| raft.role() != Role::Leader)
            }
        }
    }

    /// Returns the members in the order in which their election timers fire during a wait.
    pub fn timer_order(&self) -> Vec<usize> {
        let first = &self.puzzle().timers;
        first
            .iter()
            .copied()
            .chain((0..self.start.world().nodes().len()).filter(|member| !first.contains(member)))
            .collect()
    }

    /// Returns the frames of a possible move.
    pub(super) fn run_move(&self, played: &Move) -> Result<Vec<Session>, Refusal> {
        let mut session = self.session().clone();
        for input in self.inputs(played) {
            session.apply_input(input)?;
        }
        let mut frames = vec![session.clone()];
        match *played {
            Move::Cut(..)
            | Move::Isolate(_)
            | Move::Crash(_)
            | Move::Freeze(_)
            | Move::Pause(_) => return Ok(frames),
            Move::Wait => self.wait(&mut session, &mut frames)?,
            Move::Step(client) => clients::finish_step(&mut session, client_name(client)),
            _ => session.advance(SETTLE),
        }
        frames.push(session);
        Ok(frames)
    }

    fn inputs(&self, played: &Move) -> Vec<Input> {
        let process = |member, fault| vec![Input::Fault(Fault::Process(member, fault))];
        let link = |one, other, what| {
            [(one, other), (other, one)]
                .map(|(from, to)| Input::Fault(Fault::Link { from, to, what }))
        };
        match *played {
            Move::Command(_) | Move::Wait => Vec::new(),
            Move::Step(client) => vec![Input::Stdin {
                shell: client_name(client).to_owned(),
                text: "\n".to_owned(),
            }],
            Move::Pause(client) => clients::fault_inputs("freeze", client),
            Move::Resume(client) => clients::fault_inputs("thaw", client),
            Move::Cut(one, other) => link(one, other, LinkFault::Cut).into(),
            Move::Heal(one, other) => link(one, other, LinkFault::Heal).into(),
            Move::Isolate(member) => vec![Input::Fault(Fault::Isolate(member))],
            Move::Rejoin(member) => peers(self.session(), member)
                .flat_map(|peer| link(member, peer, LinkFault::Heal))
                .collect(),
            Move::Crash(member) => process(member, ProcessFault::LoseTail),
            Move::Restart(member) => process(member, ProcessFault::Restart),
            Move::Freeze(member) => process(member, ProcessFault::Freeze),
            Move::Thaw(member) => process(member, ProcessFault::Thaw),
            Move::Elect(member) => process(member, ProcessFault::TimeoutNow),
            Move::Write(member) => {
                let (shell, session) = (FIRST_SHELL.to_owned(), self.session());
                let earlier = session
                    .scene
                    .command_records
                    .iter()
                    .filter(|record| {
                        // The writes of earlier moves have the keys `w1`, `w2` and so on.
                        let put = record
                            .parsed
                            .leading_etcdctl()
                            .filter(|each| each.is_etcdctl("put"));
                        let key = put.and_then(|put| put.operands.first());
                        key.is_some_and(|key| record.parsed.text()[key.clone()].starts_with('w'))
                    })
                    .count();
                let open = session
                    .shell_state(&shell)
                    .is_none()
                    .then(|| Input::OpenShell {
                        name: shell.clone(),
                    });
                open.into_iter()
                    .chain([
                        Input::Endpoint {
                            shell: shell.clone(),
                            endpoint: endpoint(session, member),
                        },
                        Input::Submit {
                            shell,
                            line: format!(
                                "etcdctl put w{0} {0} --command-timeout=200ms",
                                earlier + 1
                            ),
                        },
                    ])
                    .collect()
            }
        }
    }

    fn wait(&self, session: &mut Session, frames: &mut Vec<Session>) -> Result<(), Refusal> {
        session.advance(WAIT);
        // A member may learn of a newer term in the first round, and win in the second.
        for _ in 0..2 {
            for member in self.timer_order() {
                let misses_leader = running_raft(session, member).is_some_and(|raft| {
                    raft.role() != Role::Leader
                        && (raft.leader() == NodeId::NONE
                            || raft.election_elapsed() >= raft.config().election_ticks)
                });
                if misses_leader {
                    session.apply_input(Input::Fault(Fault::Process(
                        member,
                        ProcessFault::TimeoutNow,
                    )))?;
                    frames.push(session.clone());
                    // A slow disk delays the votes.
                    let deadline = session.now() + WAIT;
                    session.advance(SETTLE);
                    while session.now() < deadline
                        && session.traffic() == crate::view::Traffic::Members
                    {
                        session.advance(SETTLE);
                    }
                }
            }
            if analysis::leader_index(&session.scene).is_some() {
                break;
            }
        }
        Ok(())
    }
}

pub(super) fn endpoint(session: &Session, member: usize) -> String {
    sim::normalized_host_port(&session.world().config().members[member].client_url)
}

fn peers(session: &Session, member: usize) -> impl Iterator<Item = usize> {
    (0..session.world().nodes().len()).filter(move |peer| *peer != member)
}

fn running_raft(session: &Session, member: usize) -> Option<&raft::Raft> {
    analysis::raft(
        session
            .world()
            .node(member)
            .filter(|node| node.power() == Power::Up)?,
    )
}
