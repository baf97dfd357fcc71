//! Replays attacks against a changed program.

use std::collections::VecDeque;

use super::Game;
use crate::{
    event_log::{Event, VoteReason},
    play::narration::Remark,
};
use lesson::puzzle::Move;
use units::Set;

/// The steps that a process gets to finish. A changed program may need more than the attack has.
pub(super) const FINISHING_STEPS: usize = 12;

#[derive(Clone, Debug)]
pub struct AttackRun {
    /// The attack has succeeded if this game is won.
    pub game: Game,
    /// The index of the turn that stopped the attack.
    pub stopped_at: Option<usize>,
}

impl Game {
    /// Returns the solution, and the different attacks on the wrong patches.
    pub fn stored_attacks(&self) -> Vec<Vec<Move>> {
        let mut attacks = vec![self.solution()];
        for patch in self
            .puzzle()
            .patches
            .iter()
            .filter(|patch| !patch.is_right())
        {
            let attack = self.puzzle().moves_of(&patch.attack);
            if !attacks.contains(&attack) {
                attacks.push(attack);
            }
        }
        attacks
    }

    /// Plays an attack from the start.
    pub fn replay_attack(&self, attack: &[Move]) -> AttackRun {
        let game = self.rewound(0).with_moves(attack);
        AttackRun {
            stopped_at: game.stopping_turn().filter(|_| !game.is_won()),
            game,
        }
    }

    /// Like [`Self::replay_attack`], but if the attack succeeds once the processes take turns to finish,
    /// those steps are included.
    pub fn run_attack(&self, attack: &[Move]) -> AttackRun {
        let run = self.replay_attack(attack);
        let mut game = run.game.clone();
        for client in (0..FINISHING_STEPS).flat_map(|_| 0..self.puzzle().clients.len()) {
            if !game.is_won() {
                drop(game.play(&Move::Step(client)));
            }
        }
        if game.is_won() {
            AttackRun {
                game,
                stopped_at: None,
            }
        } else {
            run
        }
    }

    /// Keeps an attack's faults in their order, and tries other ways to schedule the processes around
    /// them, shortest first. Returns a won game, unless `budget` moves find none.
    pub fn reschedule(&self, attack: &[Move], mut budget: usize) -> Option<Self> {
        let faults: Vec<_> = attack
            .iter()
            .filter(|played| !matches!(played, Move::Step(_)))
            .collect();
        let (mut queue, mut seen) = (VecDeque::from([(self.rewound(0), 0)]), Set::new());
        loop {
            let (game, injected) = queue.pop_front()?;
            let steps =
                (0..self.puzzle().clients.len()).map(|client| (Move::Step(client), injected));
            for (played, injected) in steps.chain(
                faults
                    .get(injected)
                    .map(|fault| ((*fault).clone(), injected + 1)),
            ) {
                let mut next = game.clone();
                if next.play(&played).is_err() {
                    continue;
                }
                if next.is_won() {
                    return Some(next);
                }
                budget = budget.checked_sub(1)?;
                let position = next
                    .client_fingerprint()
                    .len(injected)
                    .u64(next.session().commit_index().0)
                    .finish();
                if !seen.contains(&position) {
                    seen.insert(position);
                    queue.push_back((next, injected));
                }
            }
        }
    }

    /// Returns the last transaction that etcd refused, or else the last request of the process that the
    /// attack ends with. Without processes, it is where a Raft rule held something back.
    fn stopping_turn(&self) -> Option<usize> {
        let played = || (0..self.turns.len()).filter(|index| !self.turns[*index].is_skipped());
        let last_with = |is_wanted: fn(&Remark) -> bool| {
            played().rfind(|index| self.remarks(*index).iter().any(is_wanted))
        };
        let Some(last_step) = self
            .turns
            .iter()
            .rfind(|turn| matches!(turn.played, Move::Step(_)))
        else {
            let is_rule = |remark: &Remark| {
                matches!(
                    remark.event(),
                    Some(Event::OldEntryWaits(..) | Event::Refused(.., VoteReason::VotedFor(_)))
                )
            };
            return played()
                .find(|index| self.remarks(*index).iter().any(is_rule))
                .or_else(|| last_with(|event| matches!(event, Remark::Pending(..))));
        };
        last_with(|event| matches!(event, Remark::TxnRefused(..)))
            .or_else(|| played().rfind(|index| self.turns[*index].played == last_step.played))
    }
}
