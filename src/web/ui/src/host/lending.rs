//! Files that visits borrow: what was handed in to this page, and what a kept visit waits for. It
//! must not know where files come from.

use std::cell::RefCell;

use bytes::Bytes;

use super::{Arrival, Host, Kept};
use session::{
    AnotherFile, Borrowed, Refusal,
    link::LinkError,
    script::{Playback, ScriptError, Why},
};

/// So many files are at hand; a visit that was played has its own.
const FILES_MAX: usize = 2;

#[derive(Default)]
pub(super) struct Lending {
    files: RefCell<Vec<Bytes>>,
    /// What the kept visit waits for.
    wanted: RefCell<Option<Borrowed>>,
    /// Why the last file was another one.
    another: RefCell<Option<AnotherFile>>,
}

/// The file that a visit could not be played without.
pub(crate) fn absent(error: &ScriptError) -> Option<&Borrowed> {
    match &error.why {
        Why::Refused(Refusal::Absent(file)) => Some(file),
        _ => None,
    }
}

impl Host {
    /// Gives a visit what it borrows, as far as that is at hand.
    pub(crate) fn lend_to(&self, playback: &mut Playback) {
        for file in self.inner.visits.lending.files.borrow().iter() {
            playback.lend(file);
        }
    }

    /// Remembers what the kept visit waits for.
    pub(crate) fn want(&self, file: &Borrowed) {
        let lending = &self.inner.visits.lending;
        lending.wanted.replace(Some(file.clone()));
        lending.another.take();
    }

    /// The file that a visit waits for: one of a link, or the kept one.
    pub(crate) fn wanted(&self) -> Option<Borrowed> {
        if let Arrival::Failed(LinkError::Script(error), _) = self.arrival()
            && let Some(file) = absent(&error)
        {
            return Some(file.clone());
        }
        let kept = self.inner.visits.lending.wanted.borrow().clone();
        kept.filter(|_| self.kept() == Kept::Wants)
    }

    /// Why the file that was handed in last was another one.
    pub(crate) fn another_file(&self) -> Option<AnotherFile> {
        self.inner.visits.lending.another.borrow().clone()
    }

    /// Takes a file that a visit waits for; false if none does, or for another one.
    pub(crate) fn lend(&self, file: &Bytes) -> bool {
        let Some(mut wanted) = self.wanted() else {
            return false;
        };
        let lending = &self.inner.visits.lending;
        let another = wanted.take(file).err();
        let fits = another.is_none();
        lending.another.replace(another);
        if fits {
            self.have(file.clone());
        }
        self.changed();
        fits
    }

    /// Has a file at hand for visits that borrow it.
    pub(crate) fn have(&self, file: Bytes) {
        let mut files = self.inner.visits.lending.files.borrow_mut();
        files.retain(|known| *known != file);
        files.insert(0, file);
        files.truncate(FILES_MAX);
    }
}
