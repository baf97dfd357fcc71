//! Why a command failed or did something other than meant, and the line to type instead.
//!
//! A pure look at a finished command: its words as its program got them, what it asked and was
//! answered, and the world's own history. Each family is a file that gives a hint or `None`. It
//! must not guess: where words, answer and world together do not prove the slip, it is silent.

mod auth;
mod case;
mod history;
mod leases;
mod members;
mod older;
mod ranges;
mod slips;
mod tls;
mod txn;

use super::{
    Session,
    view::{Hint, Line, LineKind, Slip},
};
use case::Case;
use ctl::Note;
pub(crate) use tls::has_stray_brackets;

/// Programs of one line that are looked at, the newest first.
const PROGRAMS_MAX: usize = 8;

/// The families, those that know most of the line first.
const FAMILIES: [fn(&Case<'_>) -> Option<Hint>; 9] = [
    tls::hint,
    slips::hint,
    older::hint,
    txn::hint,
    leases::hint,
    auth::hint,
    members::hint,
    history::hint,
    ranges::hint,
];

impl Session {
    /// Why the command on a line of a shell failed or did something other than meant, and what to
    /// type instead; `None` where nothing is known to be wrong.
    ///
    /// `line` is the id of the line that the command was typed on: a [`Line`] of kind `Command`.
    /// Ask once it has ended, holds its shell or waits for what cannot come. Nothing of the visit
    /// changes, and the hint's [`Slip`](super::view::Slip) says it in English by its `Display`.
    pub fn hint(&self, shell: &str, line: u64) -> Option<Hint> {
        let scene = &self.scene;
        let run = scene.run_of(shell, line)?;
        // What nobody answered has rows of its own, unless nobody is there.
        let silent = scene.gave_up.contains_key(&run);
        let shell = scene.shell(shell)?;
        let mut below = shell.transcript.from(line).skip(1);
        let mut own = below
            .by_ref()
            .take_while(|line| line.kind != LineKind::Command);
        // A defect of etcdctl is explained already, and so is what the shell refused.
        let explained = |line: &Line| line.note.is_some_and(|note| note != Note::Panic);
        if own.any(|line| explained(line) || line.objection.is_some()) {
            return None;
        }
        let cases = Case::all(self, shell, (run, line));
        let mut newest = cases.iter().rev().take(PROGRAMS_MAX);
        if self.task().is_some() {
            // Without help: but for what this simulation differs in from the writer's own cluster.
            // A course's outdated syntax is not part of the challenge either.
            return newest
                .find_map(|case| older::hint(case).or_else(|| tls::hint(case)))
                .filter(|hint| matches!(hint.why, Slip::Tls | Slip::Brackets | Slip::Moved(_)));
        }
        if silent {
            return newest.find_map(|case| tls::hint(case).or_else(|| members::foreign(case)));
        }
        newest.find_map(|case| FAMILIES.iter().find_map(|family| family(case)))
    }
}
