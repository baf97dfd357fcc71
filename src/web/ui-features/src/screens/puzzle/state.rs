//! The state of a level's screen, and the actions that change it. This module draws nothing.

use super::{
    classroom::Purpose,
    links::{decode_moves, encode_moves},
    record::Record,
    trial::{Attacker, Fix, Phase, Trial},
};
use lesson::{LessonErrorKind, puzzle::Move};
use session::model::ParsedCommand;
use session::play::puzzle::{Difference, Game, MoveError, Variant};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum PuzzleAction {
    /// Makes the move with this text.
    Play(String),
    Undo,
    Reset,
    /// Keeps only this many moves.
    Rewind(usize),
    /// Loads the record again, after homework was discarded.
    Reopen(Purpose),
    Hint,
    HideHint,
    ShowSolution,
    Edit(Edit),
    Remove(usize),
    /// Cancels an edit.
    Cancel,
    ShowBoard,
    KeepPlaying,
    Share,
    ChooseFix,
    WriteFix,
    SetCode(String),
    Apply(Fix),
    AttackByHand,
    RunStoredAttacks,
    ShowRun(usize),
    WatchReplay,
    /// Shows the next move of a playback.
    Tick,
    SkipPlayback,
}

/// The place at which the next move goes into the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Edit {
    pub(super) index: usize,
    pub(super) replaces: bool,
}

pub(super) enum View {
    /// The learner's own game.
    Board,
    /// The solution or a shared replay, which earns nothing.
    Demo(Game),
    /// A won game that goes on without a goal.
    Free(Game),
    /// The card for a win, or for the learner's own fix.
    Share {
        is_fix: bool,
    },
    Patches {
        shows_hint: bool,
    },
    /// The editor, with the compiler's output for the last attempt.
    Editor(String),
    Trial(Box<Trial>),
}

/// A message that lasts until the next action.
pub(super) enum Notice {
    Rejected(MoveError),
    Help,
    /// The link has this replay.
    Replay(Game),
}

pub(super) struct LevelState {
    board: Game,
    /// The game before each change, so that a reset or an edit can be undone too.
    earlier: Vec<Game>,
    pub(super) record: Record,
    pub(super) view: View,
    pub(super) edit: Option<Edit>,
    pub(super) notice: Option<Notice>,
    /// During a playback, the number of moves shown so far.
    pub(super) playback: Option<usize>,
}

impl LevelState {
    pub(super) fn new(start: &Game, record: Record, replay: Option<&str>) -> Self {
        let with_moves = |text| {
            start
                .clone()
                .with_moves(&decode_moves(start.puzzle(), text))
        };
        Self {
            board: with_moves(&record.board),
            notice: replay.map(with_moves).map(Notice::Replay),
            earlier: Vec::new(),
            record,
            view: View::Board,
            edit: None,
            playback: None,
        }
    }

    /// Lets the learner attack the code from a link.
    pub(super) fn open_shared_fix(&mut self, code: String) {
        let game = Game::new(self.board.lesson().clone(), Variant::Code(code)).ok();
        match game.filter(|game| !game.puzzle().clients.is_empty()) {
            Some(game) => self.show(View::Trial(Box::new(Trial::shared(game)))),
            None => self.notice = Some(Notice::Replay(self.board.rewound(0))),
        }
    }

    /// Returns the name of the screen on which the learner is fixing the program, or an empty string.
    pub(super) fn fix_screen_name(&self) -> String {
        match (&self.view, self.trial().map(|trial| trial.fix)) {
            (View::Patches { .. }, _) => "patches".to_owned(),
            (View::Editor(_), _) => "editor".to_owned(),
            (_, Some(Fix::Patch(index))) => index.to_string(),
            (_, Some(Fix::Own)) => "own".to_owned(),
            (_, Some(Fix::Rule)) => "rule".to_owned(),
            (_, Some(Fix::Shared) | None) => String::new(),
        }
    }

    /// Returns to the screen that [`Self::fix_screen_name`] named. A trial shows its first result.
    pub(super) fn reopen_fix_screen(&mut self, name: &str) {
        let patch = name
            .parse()
            .ok()
            .filter(|index| *index < self.board.puzzle().patches.len());
        let action = match (name, patch) {
            _ if self.record.attack.is_empty() => return,
            ("patches", _) => PuzzleAction::ChooseFix,
            ("editor", _) => PuzzleAction::WriteFix,
            ("own", _) => PuzzleAction::Apply(Fix::Own),
            ("rule", _) => PuzzleAction::Apply(Fix::Rule),
            (_, Some(index)) => PuzzleAction::Apply(Fix::Patch(index)),
            _ => return,
        };
        self.update(action);
        self.update(PuzzleAction::SkipPlayback);
    }

    /// Returns the view's game with all its moves.
    pub(super) fn game(&self) -> &Game {
        match &self.view {
            View::Demo(game) | View::Free(game) => game,
            View::Trial(trial) => &trial.game,
            _ => &self.board,
        }
    }

    /// Returns the game at the moment that the pictures show.
    pub(super) fn shown_game(&self) -> Game {
        self.game().rewound(
            self.playback
                .or(self.edit.map(|edit| edit.index))
                .unwrap_or(usize::MAX),
        )
    }

    pub(super) fn trial(&self) -> Option<&Trial> {
        match &self.view {
            View::Trial(trial) => Some(trial),
            _ => None,
        }
    }

    /// Returns whether the moves are the learner's to change.
    pub(super) fn is_editable(&self) -> bool {
        matches!(self.view, View::Board | View::Free(_))
            || self
                .trial()
                .is_some_and(|trial| trial.phase == Phase::ByHand)
    }

    pub(super) fn can_undo(&self) -> bool {
        self.is_editable() && !(self.earlier.is_empty() && self.game().turns().is_empty())
    }

    pub(super) fn own_code(&self) -> &str {
        self.record.code.as_deref().unwrap_or(self.board.code())
    }

    pub(super) fn update(&mut self, action: PuzzleAction) {
        let notice = self.notice.take();
        match action {
            PuzzleAction::Play(text) => self.play(text.trim()),
            PuzzleAction::Undo => {
                let game = self.earlier.pop().unwrap_or_else(|| {
                    self.game()
                        .rewound(self.game().turns().len().saturating_sub(1))
                });
                self.set_game(game);
            }
            PuzzleAction::Reset => self.change_game(self.game().rewound(0)),
            PuzzleAction::Rewind(moves) => self.change_game(self.game().rewound(moves)),
            PuzzleAction::Reopen(purpose) => {
                let start = self.board.rewound(0);
                *self = Self::new(&start, purpose.open_record(&start), None);
            }
            PuzzleAction::HideHint => self.record.hints = self.record.hints.saturating_sub(1),
            PuzzleAction::Remove(index) => {
                self.change_game(self.with_later_moves(self.game().rewound(index), index + 1));
            }
            PuzzleAction::Edit(edit) => self.edit = Some(edit),
            PuzzleAction::Cancel => self.edit = None,
            PuzzleAction::Hint => match &mut self.view {
                View::Patches { shows_hint } => *shows_hint = true,
                _ => self.record.hints += 1,
            },
            PuzzleAction::ShowSolution => self.show(View::Demo(
                self.board.rewound(0).with_moves(&self.board.solution()),
            )),
            PuzzleAction::WatchReplay => {
                if let Some(Notice::Replay(game)) = notice {
                    self.show(View::Demo(game));
                }
            }
            PuzzleAction::ShowBoard => self.show(View::Board),
            PuzzleAction::KeepPlaying => self.show(View::Free(self.board.clone().without_end())),
            PuzzleAction::Share => self.show(View::Share {
                is_fix: self.trial().is_some_and(|trial| trial.fix == Fix::Own),
            }),
            PuzzleAction::ChooseFix => self.show(View::Patches { shows_hint: false }),
            PuzzleAction::WriteFix => self.show(View::Editor(String::new())),
            PuzzleAction::SetCode(code) => self.record.code = Some(code),
            PuzzleAction::Apply(fix) => self.apply(fix),
            PuzzleAction::AttackByHand => self.change_trial(Trial::begin_by_hand),
            PuzzleAction::RunStoredAttacks => self.change_trial(Trial::run_stored_attacks),
            PuzzleAction::ShowRun(index) => self.change_trial(|trial| trial.show_run(index)),
            PuzzleAction::Tick => self.advance_playback(),
            PuzzleAction::SkipPlayback => {
                while self.playback.is_some() {
                    self.advance_playback();
                }
            }
        }
        self.update_record();
    }

    fn advance_playback(&mut self) {
        let count = self.game().turns().len();
        self.playback = match (self.playback, &mut self.view) {
            (Some(shown), _) if shown < count => Some(shown + 1),
            (Some(_), View::Trial(trial)) => trial.show_next_run().then_some(0),
            _ => None,
        };
    }

    /// Returns the typed command that is being changed.
    pub(super) fn replaced_command(&self) -> Option<String> {
        match &self
            .game()
            .turns()
            .get(self.edit.filter(|edit| edit.replaces)?.index)?
            .played
        {
            Move::Command(text) => Some(text.clone()),
            _ => None,
        }
    }

    fn play(&mut self, text: &str) {
        if let View::Demo(_) = self.view {
            self.show(View::Board);
        }
        let mut game = self.shown_game();
        match ParsedCommand::new(text).short_name() {
            _ if opens_transaction(text) => return,
            "help" => return self.notice = Some(Notice::Help),
            "undo" => return self.update(PuzzleAction::Undo),
            "reset" => return self.update(PuzzleAction::Reset),
            _ => {}
        }
        let can_move = self.is_editable() && !game.is_won();
        let result = game
            .puzzle()
            .parse_move(text)
            .ok_or(MoveError::Impossible)
            .and_then(|played| game.play(&played));
        match result.and_then(|()| can_move.then_some(()).ok_or(MoveError::Impossible)) {
            Ok(()) => {
                let rest = self
                    .edit
                    .map_or(usize::MAX, |edit| edit.index + usize::from(edit.replaces));
                self.change_game(without_replaced_watch(self.with_later_moves(game, rest)));
            }
            Err(error) => self.notice = Some(Notice::Rejected(error)),
        }
    }

    fn with_later_moves(&self, game: Game, first: usize) -> Game {
        game.with_moves(self.game().moves().get(first..).unwrap_or_default())
    }

    fn change_game(&mut self, game: Game) {
        self.earlier.push(self.game().clone());
        self.set_game(game);
    }

    fn set_game(&mut self, game: Game) {
        self.edit = None;
        let trial = match &mut self.view {
            View::Trial(trial) => trial,
            View::Free(free) => return *free = game,
            _ => return self.board = game,
        };
        if game.is_won() {
            trial.phase = Phase::Broken(Attacker::ByHand);
        }
        trial.game = game;
    }

    fn show(&mut self, view: View) {
        (self.view, self.edit, self.earlier) = (view, None, Vec::new());
        self.playback = (matches!(self.view, View::Demo(_) | View::Trial(_))
            && !self.is_editable())
        .then_some(0);
    }

    fn change_trial(&mut self, change: impl FnOnce(&mut Trial)) {
        if let View::Trial(mut trial) = std::mem::replace(&mut self.view, View::Board) {
            change(&mut trial);
            self.show(View::Trial(trial));
        }
    }

    fn apply(&mut self, fix: Fix) {
        let variant = match fix {
            Fix::Patch(index) => {
                self.record.first_pick.get_or_insert(index);
                Variant::Code(self.board.puzzle().patches[index].code.text.clone())
            }
            Fix::Own | Fix::Shared => Variant::Code(self.own_code().to_owned()),
            Fix::Rule => Variant::RuleRestored,
        };
        let attack = decode_moves(self.board.puzzle(), &self.record.attack);
        self.show(
            match Game::new(self.board.lesson().clone(), variant).map_err(|error| error.wrong) {
                Ok(fixed) => View::Trial(Box::new(Trial::new(fix, &fixed, &attack))),
                Err(LessonErrorKind::Refused(output)) => View::Editor(output),
                Err(error) => View::Editor(error.to_string()),
            },
        );
    }

    /// Returns the stars that the won board earns. A puzzle with patches keeps one for them.
    pub(super) fn win_stars(&self) -> usize {
        match (
            self.board.move_count().saturating_sub(self.board.par()),
            self.board.puzzle().patches.is_empty(),
        ) {
            (0, true) => 3,
            (0, false) | (1..=2, true) => 2,
            _ => 1,
        }
    }

    fn update_record(&mut self) {
        self.record.board = encode_moves(&self.board.moves());
        if self.board.is_won() {
            let turns = self.board.turns().iter().filter(|turn| !turn.is_skipped());
            self.record.attack =
                encode_moves(&turns.map(|turn| turn.played.clone()).collect::<Vec<_>>());
            self.record.win_stars = self.record.win_stars.max(self.win_stars());
        }
        self.record.has_patch_star |= self.playback.is_none()
            && self
                .trial()
                .is_some_and(|trial| match (trial.fix, &trial.phase) {
                    (Fix::Patch(index), Phase::Holds) => self.record.first_pick == Some(index),
                    (Fix::Patch(_), Phase::Broken(Attacker::ByHand)) | (Fix::Own, Phase::Holds) => {
                        true
                    }
                    _ => false,
                });
    }
}

/// Whether the command would read a transaction from the keyboard. A move must be one input.
pub(super) fn opens_transaction(text: &str) -> bool {
    matches!(
        ParsedCommand::new(text).short_name(),
        "txn" | "txn -i" | "txn --interactive"
    )
}

/// A watch cannot be closed, so one too many replaces the first.
fn without_replaced_watch(game: Game) -> Game {
    let is_extra = game
        .comparison()
        .and_then(|comparison| comparison.first)
        .is_some_and(|(_, first)| first == Difference::ExtraWatch);
    let has_watch = |turn: &usize| {
        game.rewound(turn + 1)
            .session()
            .world()
            .client_watchers()
            .next()
            .is_some()
    };
    match (0..game.turns().len().saturating_sub(1))
        .filter(|_| is_extra)
        .find(has_watch)
    {
        Some(first) => game.rewound(first).with_moves(&game.moves()[first + 1..]),
        None => game,
    }
}
