//! Hints that explain why a command failed or did something unintended, and suggest a command to
//! type instead.
//!
//! A hint is a pure function of a finished command: the arguments that the program received, its
//! requests and responses, and the history of the simulation. Each topic has a module that returns
//! a hint or `None`. Hints must not guess: if this evidence does not prove the mistake, there is no
//! hint.

mod auth;
mod history;
mod invocation;
mod leases;
mod legacy_syntax;
mod members;
mod question;
mod ranges;
mod redis;
mod tls;
mod txn;
mod typos;

use crate::{
    Session,
    view::{Hint, HintKind, LeaseLabelHint, Line, LineKind, TlsHint},
};
use ctl::Note;
use invocation::Invocation;
pub(crate) use tls::has_stray_brackets;

/// The maximum number of programs in one command line that are inspected, newest first.
const MAX_INSPECTED_PROGRAMS: usize = 8;

/// The hint function of each topic, most specific first. The first hint found is used.
const HINT_PROVIDERS: [fn(&Invocation<'_>) -> Option<Hint>; 9] = [
    tls::hint,
    typos::hint,
    legacy_syntax::hint,
    txn::hint,
    leases::hint,
    auth::hint,
    members::hint,
    history::hint,
    ranges::hint,
];

impl Session {
    /// Returns an explanation and a corrected command if the command on `line` failed because it
    /// used a [lease's label](Self::lease_letter) as its ID. Where labels are shown, prefer this to
    /// [`Self::hint`].
    pub fn lease_label_hint(
        &self,
        shell: &str,
        line: u64,
    ) -> Option<(LeaseLabelHint, Option<String>)> {
        let run = self.scene.run_started_by(shell, line)?;
        let shell = self.scene.shell(shell)?;
        let invocations = Invocation::all_started_by_command_line(self, shell, (run, line));
        let mut newest = invocations.iter().rev().take(MAX_INSPECTED_PROGRAMS);
        newest.find_map(leases::label_hint)
    }

    /// Returns why the command on `line` can't connect to a member that uses TLS, and a corrected
    /// command. A challenge gets no command. This is more precise than [`Self::hint`].
    pub fn tls_hint(&self, shell: &str, line: u64) -> Option<(TlsHint, Option<String>)> {
        let run = self.scene.run_started_by(shell, line)?;
        let shell = self.scene.shell(shell)?;
        let invocations = Invocation::all_started_by_command_line(self, shell, (run, line));
        let mut newest = invocations.iter().rev().take(MAX_INSPECTED_PROGRAMS);
        newest.find_map(|invocation| {
            let why = tls::handshake_hint(invocation)?;
            let corrected = tls::hint(invocation).filter(|_| self.task().is_none());
            Some((why, corrected.and_then(|hint| hint.line)))
        })
    }

    /// Explains why a command failed or did something unintended, and suggests what to type
    /// instead. Returns `None` if no problem is recognized.
    ///
    /// `line` is the ID of the transcript line that the command was typed on: a [`Line`] of kind
    /// `Command`. Call this once the command has exited, has settled into running indefinitely
    /// (like a watch), or is waiting for something that cannot happen. The session does not change.
    /// The hint's `HintKind` implements `Display` with the English text.
    pub fn hint(&self, shell: &str, line: u64) -> Option<Hint> {
        let scene = &self.scene;
        if let Some(hint) = scene.shell(shell).and_then(|shell| {
            question::hint(self, shell, line).or_else(|| redis::hint(self, shell, line))
        }) {
            return Some(hint);
        }
        let run = scene.run_started_by(shell, line)?;
        // Timeouts are explained elsewhere, unless no member is reachable at the endpoint.
        let timed_out = scene.timed_out.contains_key(&run);
        let shell = scene.shell(shell)?;
        let mut following_lines = shell.transcript.lines_from(line).skip(1);
        let mut output = following_lines
            .by_ref()
            .take_while(|line| line.kind != LineKind::Command);
        // Bugs in etcdctl and commands that the shell rejected already have an explanation.
        let is_explained = |line: &Line| line.note.is_some_and(|note| note != Note::Panic);
        if output.any(|line| is_explained(line) || line.objection.is_some()) {
            return None;
        }
        let invocations = Invocation::all_started_by_command_line(self, shell, (run, line));
        let mut newest = invocations.iter().rev().take(MAX_INSPECTED_PROGRAMS);
        if self.task().is_some() {
            // A challenge gives no hints, except where the simulation differs from the user's own
            // cluster. A course's outdated syntax is not part of the challenge either.
            return newest
                .find_map(|invocation| {
                    legacy_syntax::hint(invocation).or_else(|| tls::hint(invocation))
                })
                .filter(|hint| {
                    matches!(
                        hint.why,
                        HintKind::Tls | HintKind::Brackets | HintKind::Moved(_)
                    )
                });
        }
        if timed_out {
            return newest.find_map(|invocation| {
                tls::hint(invocation).or_else(|| members::foreign_endpoints_hint(invocation))
            });
        }
        newest.find_map(|invocation| {
            HINT_PROVIDERS
                .iter()
                .find_map(|provider| provider(invocation))
        })
    }
}
