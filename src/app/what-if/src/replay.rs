//! Replays one change to the end, and compares the result with the original.

use explanation::Quoted;
use session::{Pairing, Rebase, RebaseError, Seek, Session, model::ParsedCommand};
use units::{Micros, Named};

use crate::{Change, Comparison, Task, comparison::compare, probe::Probe};

/// How far the original is advanced in one step, when the replay has run for longer.
const CATCH_UP_STEP: Micros = Micros::from_ms(200);

pub struct Replay {
    change: Change,
    rebase: Rebase,
    /// A copy that runs until the replay's last moment, so that both are compared at the same time.
    original: Session,
    /// What the replay waits for, even past the end of the original.
    probe: Option<Probe>,
    has_outcome: bool,
    comparison: Option<Comparison>,
}

/// Returns the flag that `new` lacks, with its value, if that is the only difference.
fn removed_flag<'a>(old: &'a ParsedCommand, new: &str) -> Option<&'a str> {
    let (text, mut flags) = (
        old.text(),
        old.invocations()
            .iter()
            .flat_map(|invocation| &invocation.flags),
    );
    let flag = flags.find(|flag| {
        let rest = [&text[..flag.range.start], &text[flag.range.end..]];
        rest.into_iter()
            .flat_map(str::split_whitespace)
            .eq(new.split_whitespace())
    })?;
    Some(&text[flag.range.clone()])
}

impl Replay {
    pub(crate) fn new(
        session: &Session,
        rebase: Rebase,
        change: Change,
        probe: Option<Probe>,
    ) -> Self {
        let mut original = session.without_other_branches();
        // Seeking to the end cannot fail.
        drop(original.seek(Seek::Now));
        Self {
            change,
            rebase,
            original,
            has_outcome: probe.is_none(),
            probe,
            comparison: None,
        }
    }

    /// Replaces the command of a console entry with `text`. Empty text removes it.
    ///
    /// # Errors
    /// As [`Rebase::editing`].
    pub fn of_edit(session: &Session, entry: u64, text: &str) -> Result<Self, RebaseError> {
        let rebase = Rebase::editing(session, entry, text)?;
        let (old, new) = (
            ParsedCommand::new(&session.editable_text(entry).unwrap_or_default()),
            ParsedCommand::new(text),
        );
        let on_one_line =
            |text: &str| Quoted(Vec::from_iter(text.split_whitespace()).join(" ").into());
        let change = match (new.short_name().is_empty(), old.short_name().is_empty()) {
            (true, true) => Change::RemovedCrash,
            (true, false) => Change::Removed(on_one_line(old.short_name())),
            _ if let Some(flag) = removed_flag(&old, text) => Change::Removed(on_one_line(flag)),
            _ => Change::Replaced(on_one_line(new.short_name())),
        };
        Ok(Self::new(session, rebase, change, None))
    }

    pub fn change(&self) -> Named<Change> {
        self.original.names().name(self.change.clone())
    }

    pub fn percent(&self) -> u64 {
        let (done, total) = self.rebase.progress();
        (done.0 * 100 / total.0.max(1)).min(100)
    }

    /// Returns the unchanged session. Once the replay has finished, both are at the same time.
    pub const fn original(&self) -> &Session {
        &self.original
    }

    /// Returns the copy of the session that has the new branch.
    pub const fn session(&self) -> &Session {
        self.rebase.session()
    }

    pub const fn pairing(&self) -> &Pairing {
        self.rebase.pairing()
    }

    /// Returns `None` until the replay has finished.
    pub const fn comparison(&self) -> Option<&Comparison> {
        self.comparison.as_ref()
    }

    /// Returns the new branch's entry with the write or the election that a crash or other timings are about,
    /// and the index of its subject.
    pub fn focus(&self) -> Option<(u64, usize)> {
        self.probe.as_ref()?.find_entry(&self.rebase)
    }
}

impl Task for Replay {
    fn advance(&mut self) -> bool {
        let behind = self.rebase.session().now().since(self.original.now());
        if !self.rebase.is_finished() || !self.has_outcome {
            let is_over = !self.rebase.advance();
            if let Some(probe) = self.probe.as_mut().filter(|_| !self.has_outcome) {
                self.has_outcome = probe.observe(&self.rebase, is_over).is_some();
            }
        } else if behind > Micros::ZERO {
            self.original.advance(behind.min(CATCH_UP_STEP));
        } else if self.comparison.is_none() {
            self.comparison = Some(compare(&self.original, &self.rebase, &self.change));
        }
        self.comparison.is_none()
    }
}
