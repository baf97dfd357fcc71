//! The trial of a fix: first the learner's attack, then further attacks by hand or the stored ones.

use lesson::{Text, puzzle::Move};
use session::play::puzzle::{AttackRun, Game};

/// Keeps the search of schedules to about a second.
const SEARCHED_MOVES: usize = 300;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fix {
    Patch(usize),
    Own,
    /// The fix in a friend's link.
    Shared,
    Rule,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attacker {
    Learner,
    Stored,
    ByHand,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// The fix fails the job that has this feedback.
    FailsJob(Text),
    /// The fix has stopped the learner's attack, and has faced no other.
    Survived,
    ByHand,
    Broken(Attacker),
    Holds,
}

pub(super) struct Trial {
    pub(super) fix: Fix,
    pub(super) phase: Phase,
    /// The game that is shown.
    pub(super) game: Game,
    /// The attacks that have been run, the learner's first.
    pub(super) runs: Vec<AttackRun>,
    /// The index in `runs` of the game that is shown.
    pub(super) shown_run: Option<usize>,
    /// The runs to play after that one, last first.
    upcoming: Vec<usize>,
}

impl Trial {
    pub(super) fn new(fix: Fix, fixed: &Game, attack: &[Move]) -> Self {
        if fix == Fix::Own
            && let Some((job, game)) = fixed.failed_job()
        {
            return Self {
                fix,
                phase: Phase::FailsJob(job.check.feedback.clone()),
                game,
                runs: Vec::new(),
                shown_run: None,
                upcoming: Vec::new(),
            };
        }
        // Adapting the attack to a patch is left to the learner.
        let run = if fix == Fix::Own {
            fixed.run_attack(attack)
        } else {
            fixed.replay_attack(attack)
        };
        let phase = if run.game.is_won() {
            Phase::Broken(Attacker::Learner)
        } else {
            Phase::Survived
        };
        let mut trial = Self {
            fix,
            phase,
            game: run.game.clone(),
            runs: vec![run],
            shown_run: Some(0),
            upcoming: Vec::new(),
        };
        if trial.phase == Phase::Survived && !matches!(fix, Fix::Patch(_)) {
            trial.run_stored_attacks();
        }
        trial
    }

    pub(super) const fn shared(game: Game) -> Self {
        Self {
            fix: Fix::Shared,
            phase: Phase::ByHand,
            game,
            runs: Vec::new(),
            shown_run: None,
            upcoming: Vec::new(),
        }
    }

    /// Shows the first stored attack that succeeds, or else all of them, and then the learner's own again.
    pub(super) fn run_stored_attacks(&mut self) {
        self.runs.truncate(1);
        for attack in self.game.stored_attacks() {
            self.runs.push(self.game.run_attack(&attack));
        }
        // A changed program has other steps, so the stored schedules may simply miss its gap.
        if self.fix == Fix::Own && !self.runs.iter().any(|run| run.game.is_won()) {
            let found = self.game.reschedule(&self.game.solution(), SEARCHED_MOVES);
            self.runs
                .extend(found.map(|won| won.replay_attack(&won.moves())));
        }
        let winner = self.runs.iter().position(|run| run.game.is_won());
        self.phase = winner.map_or(Phase::Holds, |_| Phase::Broken(Attacker::Stored));
        let is_new =
            |run: &usize| *run == 0 || self.runs[*run].game.moves() != self.runs[0].game.moves();
        self.upcoming = winner.map_or_else(
            || (0..self.runs.len()).filter(is_new).collect(),
            |winner| vec![winner],
        );
        self.show_next_run();
    }

    /// Returns `false` if no run is left to play.
    pub(super) fn show_next_run(&mut self) -> bool {
        self.upcoming
            .pop()
            .inspect(|run| self.show_run(*run))
            .is_some()
    }

    pub(super) fn show_run(&mut self, index: usize) {
        if let Some(run) = self.runs.get(index) {
            (self.game, self.shown_run) = (run.game.clone(), Some(index));
        }
    }

    pub(super) fn begin_by_hand(&mut self) {
        (self.phase, self.game, self.shown_run) = (Phase::ByHand, self.game.rewound(0), None);
    }

    pub(super) fn stopped_at(&self) -> Option<usize> {
        self.runs[self.shown_run?]
            .stopped_at
            .filter(|_| self.phase == Phase::Holds)
    }
}
