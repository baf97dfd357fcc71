//! A puzzle as homework. Its session only carries two files, the puzzle's text and the student's moves.
//! Grading plays those moves under the puzzle's rules.

use crate::{
    Input, Session,
    play::{
        self,
        puzzle::{Game, Variant},
    },
};
use lesson::Lesson;

/// Holds the moves, separated by tabs.
const MOVES_FILE: &str = ".puzzle-moves";

/// Returns the session to submit for these tab-separated moves.
pub fn puzzle_session(text: &str, moves: &str) -> Option<Session> {
    let mut session = play::open_custom(&Lesson::default(), text).ok()?;
    session
        .apply_input(Input::File {
            path: MOVES_FILE.to_owned(),
            bytes: moves.to_owned().into(),
        })
        .ok()?;
    Some(session)
}

/// Returns the tab-separated moves in a [`puzzle_session`].
pub(crate) fn puzzle_moves(session: &Session) -> bytes::Bytes {
    session
        .files()
        .read(MOVES_FILE.as_bytes())
        .unwrap_or_default()
}

/// Returns `None` if the lesson is not a puzzle.
pub(crate) fn replay_puzzle(session: &Session, lesson: &Lesson) -> Option<Game> {
    let (puzzle, file) = (
        lesson.puzzle()?,
        session.files().read(MOVES_FILE.as_bytes()).ok()?,
    );
    let moves: Vec<_> = str::from_utf8(&file)
        .ok()?
        .split_terminator('\t')
        .filter_map(|text| puzzle.parse_move(text))
        .collect();
    Some(
        Game::new(lesson.clone().into(), Variant::Original)
            .ok()?
            .with_moves(&moves),
    )
}
