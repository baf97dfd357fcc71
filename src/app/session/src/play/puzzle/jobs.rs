//! Checks that a changed program still does its job, also when requests time out, other processes get
//! in between, history is compacted, or it runs again.

use crate::terminal::shell::SETUP_SHELL;
use std::sync::Arc;

use super::{Game, Turn, attacks::FINISHING_STEPS, clients, moves::SETTLE};
use crate::{Input, Session, analysis::leader_index, play::has_happened};
use lesson::puzzle::{Disturbance, Job, Move, client_name};

impl Game {
    /// Returns the first job that the program fails, with the run in which it does.
    pub fn failed_job(&self) -> Option<(&Job, Self)> {
        self.puzzle()
            .jobs
            .iter()
            .find_map(|job| Some((job, self.failed_run(job)?)))
    }

    /// Returns a run of the job that does not achieve it, if there is one.
    pub fn failed_run(&self, job: &Job) -> Option<Self> {
        self.job_runs(job).find(|run| !run.has_achieved(job))
    }

    /// Plays a job from the start: once, or else once for each place of each of its disturbances.
    pub fn job_runs<'a>(&self, job: &'a Job) -> impl Iterator<Item = Self> + use<'a> {
        let mut game = self.rewound(0).without_end();
        for command in &job.given {
            run_as_author(Arc::make_mut(&mut game.start), command);
        }
        // In a job, a step lets its process run as far as it can.
        let moves = self
            .puzzle()
            .moves_of(&job.lines)
            .into_iter()
            .flat_map(|played| {
                let count = if matches!(played, Move::Step(_)) {
                    FINISHING_STEPS
                } else {
                    1
                };
                std::iter::repeat_n(played, count)
            });
        let moves: Vec<Move> = moves.collect();
        let mut disturbed = Vec::new();
        for (index, played) in moves.iter().enumerate() {
            if let Move::Step(client) = *played
                && game.is_possible(played)
            {
                let games = job
                    .despite
                    .iter()
                    .flat_map(|kind| game.disturbed(*kind, client));
                disturbed.extend(games.map(|game| (game, index)));
            }
            drop(game.play(played));
        }
        if job.despite.contains(&Disturbance::Rerun) {
            disturbed.push((game.clone().with_clients_restarted(), 0));
        }
        let finished = disturbed
            .into_iter()
            .map(move |(game, index)| game.finish_job(job, &moves[index..]));
        // A program that sends no request cannot be disturbed, but must achieve the job all the same.
        let undisturbed = (job.despite != [Disturbance::Rerun]).then_some(game);
        undisturbed.into_iter().chain(finished)
    }

    fn has_achieved(&self, job: &Job) -> bool {
        has_happened(self.session(), &job.check.condition)
    }

    /// Makes those of the moves that are possible.
    fn with_possible_moves(mut self, moves: impl IntoIterator<Item = Move>) -> Self {
        for played in moves {
            drop(self.play(&played));
        }
        self
    }

    /// Returns each way in which a disturbance can hit the client's next request.
    fn disturbed(&self, kind: Disturbance, client: usize) -> Vec<Self> {
        let after_others = || {
            let others = (0..self.puzzle().clients.len()).filter(|other| *other != client);
            let steps =
                others.flat_map(|other| std::iter::repeat_n(Move::Step(other), FINISHING_STEPS));
            self.clone().with_possible_moves(steps)
        };
        match kind {
            Disturbance::Timeout => {
                // An isolated leader commits the write later. An isolated follower loses it, so that
                // client also gets a frozen leader, which reads the write once it has thawed.
                let member = self.puzzle().clients[client].member;
                let leader = leader_index(&self.session().scene).filter(|leader| *leader != member);
                let outages = [(Move::Isolate(member), Move::Rejoin(member))].into_iter();
                let outages =
                    outages.chain(leader.map(|leader| (Move::Freeze(leader), Move::Thaw(leader))));
                let during = |(fault, repair)| {
                    self.clone()
                        .with_possible_moves([fault, Move::Step(client), repair])
                };
                outages.map(during).collect()
            }
            Disturbance::Race => vec![after_others()],
            Disturbance::Compaction => {
                let game = after_others();
                let command = format!(
                    "compaction {}",
                    game.session().scene.highest_applied_revision()
                );
                vec![game.with_turn(&command, |session| run_as_author(session, &command))]
            }
            Disturbance::Rerun => Vec::new(),
        }
    }

    fn with_clients_restarted(mut self) -> Self {
        for (index, client) in self.puzzle().clients.clone().iter().enumerate() {
            // If the process does not start, the job fails.
            let restart = |session: &mut Session| drop(clients::launch(session, index, client));
            self = self.with_turn(&format!("rerun {}", client_name(index)), restart);
        }
        self
    }

    /// Adds a turn that no learner can play, shown as `command`.
    fn with_turn(mut self, command: &str, change: impl FnOnce(&mut Session)) -> Self {
        let mut frames = vec![self.session().clone(); 2];
        change(&mut frames[1]);
        let played = Move::Command(command.to_owned());
        self.turns.push(Arc::new(Turn { played, frames }));
        self
    }

    /// Makes the rest of a job's moves. If that is not enough, the processes get time to recover, as from
    /// a request that is still waiting for its answer.
    fn finish_job(self, job: &Job, rest: &[Move]) -> Self {
        let game = self.with_possible_moves(rest.iter().cloned());
        if game.has_achieved(job) {
            return game;
        }
        let steps = game.puzzle().moves_of(&job.lines).into_iter();
        let steps = steps.filter(|played| matches!(played, Move::Step(_)));
        let steps = steps.flat_map(|step| std::iter::repeat_n(step, FINISHING_STEPS));
        game.with_possible_moves([Move::Wait].into_iter().chain(steps))
    }
}

/// Runs a command in a shell of its own. If it fails, so does the job, which the validator reports.
fn run_as_author(session: &mut Session, command: &str) {
    let name = SETUP_SHELL.to_owned();
    drop(session.exec(&name, command, None));
    session.advance(SETTLE);
    drop(session.apply_input(Input::CloseShell { name }));
}
