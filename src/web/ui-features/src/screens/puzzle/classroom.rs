//! A puzzle on a projector or as homework. Each has its own saved board, so that neither shows a solution
//! from earlier practice.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    level::LevelScreen,
    links::encode_moves,
    record::Record,
    state::{PuzzleAction, View},
};
use crate::{
    homework::{Answers, HomeworkBar, with_assignment_id},
    presentation::{self, Direction},
    screens::lecture,
};
use session::{
    homework::AssignmentId,
    play::{LessonSource, puzzle::Game},
};
use ui_base::platform::route::{Param, Route, Screen};
use ui_host::host::{GuideControls, StableHost};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    Practice,
    Presentation,
    Homework(Option<AssignmentId>),
}

fn source_of(game: &Game) -> LessonSource {
    LessonSource::Own(game.lesson().source.clone().unwrap_or_default())
}

impl Purpose {
    pub(super) fn current(name: &str) -> Self {
        let route = Route::current();
        if route.has(Param::Assigned) && route.screen() == Screen::Puzzle(name.to_owned()) {
            Self::Homework(
                route
                    .get(Param::Assigned)
                    .and_then(|id| AssignmentId::parse(&id)),
            )
        } else if presentation::is_on() {
            Self::Presentation
        } else {
            Self::Practice
        }
    }

    pub(super) fn record_name(self, game: &Game) -> String {
        let name = &game.lesson().name;
        match self {
            Self::Practice => name.clone(),
            Self::Presentation => format!("presented.{name}"),
            Self::Homework(id) => format!("homework.{}", with_assignment_id(name, id)),
        }
    }

    /// Returns the record to start with. A lecture and a new attempt at homework start afresh.
    pub(super) fn open_record(self, game: &Game) -> Record {
        let (name, arrival) = (
            self.record_name(game),
            lecture::take_arrival().filter(|_| self == Self::Presentation),
        );
        if let Self::Homework(id) = self
            && Answers::load(&source_of(game), id).is_none()
        {
            Answers::begin(&source_of(game), id);
            Record::clear(&name);
        }
        if arrival.is_some() {
            Record::clear(&name);
        }
        if arrival == Some(Direction::Backward) {
            Record {
                hints: game.step().hints.len(),
                board: encode_moves(&game.solution()),
                ..Record::default()
            }
            .save(&name);
        }
        Record::load(&name)
    }
}

impl LevelScreen<'_> {
    /// Returns the clicker's next action: each hint, and then each move of the solution.
    fn forward_action(&self) -> Option<PuzzleAction> {
        let (moves, solution) = (self.game.moves(), self.game.solution());
        match self.state.view {
            View::Board if self.game.is_won() => None,
            View::Board if self.state.record.hints < self.game.step().hints.len() => {
                Some(PuzzleAction::Hint)
            }
            View::Board if solution.starts_with(&moves) && self.state.edit.is_none() => {
                Some(PuzzleAction::Play(solution.get(moves.len())?.to_string()))
            }
            View::Board => Some(PuzzleAction::Rewind(
                moves
                    .iter()
                    .zip(&solution)
                    .take_while(|(own, other)| own == other)
                    .count(),
            )),
            _ => Some(PuzzleAction::ShowBoard),
        }
    }

    fn backward_action(&self) -> Option<PuzzleAction> {
        match self.state.view {
            View::Board => self
                .game
                .turns()
                .len()
                .checked_sub(1)
                .map(PuzzleAction::Rewind)
                .or((self.state.record.hints > 0).then_some(PuzzleAction::HideHint)),
            _ => Some(PuzzleAction::ShowBoard),
        }
    }

    /// Renders the clicker's controls or the student's bar.
    pub(super) fn render_classroom_controls(&self) -> Html {
        let callback = |action: PuzzleAction| self.act.reform(move |()| action.clone());
        let record = &self.state.record;
        match self.purpose {
            Purpose::Practice => Html::default(),
            Purpose::Presentation => GuideControls {
                on_next_slide: self.forward_action().map(callback),
                on_previous_slide: self.backward_action().map(callback),
                ..GuideControls::default()
            }
            .render(self.app),
            Purpose::Homework(id) => {
                let Some(answers) = Answers::load(&source_of(&self.game), id) else {
                    return Html::default();
                };
                let moves = if record.attack.is_empty() {
                    &record.board
                } else {
                    &record.attack
                };
                html! {
                    <HomeworkBar next_student={crate::screens::NEXT_STUDENT} words={self.words} host={StableHost(self.app.clone())} lesson={Rc::new((**self.game.lesson()).clone())}
                        {answers} puzzle_moves={moves.clone()} puzzle_hints={record.hints}
                        on_discard={self.on_click(PuzzleAction::Reopen(self.purpose))} />
                }
            }
        }
    }
}
