//! Replays one change to the end, and compares the result with the original.

use explanation::quote;
use session::{Rebase, RebaseError, Seek, Session};
use units::Micros;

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
fn removed_words(old: &str, new: &str) -> Option<String> {
    let (old, new): (Vec<&str>, Vec<&str>) = (
        old.split_whitespace().collect(),
        new.split_whitespace().collect(),
    );
    let head = old
        .iter()
        .zip(&new)
        .take_while(|(old, new)| old == new)
        .count();
    let removed = old.get(head..)?.strip_suffix(&new[head..])?;
    removed
        .first()?
        .starts_with("--")
        .then(|| removed.join(" "))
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
        let old = session.editable_text(entry).unwrap_or_default();
        let name = |text: &str| {
            quote(
                text.split_whitespace()
                    .collect::<Vec<_>>()
                    .join(" ")
                    .trim_start_matches("etcdctl ")
                    .as_bytes(),
            )
        };
        let change = match (text.trim(), old.as_str()) {
            ("", "") => Change::RemovedCrash,
            ("", old) => Change::Removed(name(old)),
            (new, old) => match removed_words(old, new) {
                Some(words) => Change::Removed(name(&words)),
                None => Change::Replaced(name(new)),
            },
        };
        Ok(Self::new(session, rebase, change, None))
    }

    pub const fn change(&self) -> &Change {
        &self.change
    }

    pub fn percent(&self) -> u64 {
        let (done, total) = self.rebase.progress();
        (done.0 * 100 / total.0.max(1)).min(100)
    }

    /// Returns the copy of the session that has the new branch.
    pub const fn session(&self) -> &Session {
        self.rebase.session()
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
