//! Files that a session refers to but doesn't embed: the files that the user has provided, and the
//! one that a saved session still needs. This module must not know where files come from.

use std::cell::RefCell;

use bytes::Bytes;

use super::{Host, OpenStatus, RestoreStatus};
use session::{
    AnotherFile, Borrowed, Refusal,
    link::LinkError,
    script::{Playback, ScriptError, ScriptErrorKind},
};

/// The number of provided files that stay cached. A session that was replayed keeps its own
/// reference to its files.
const MAX_CACHED_FILES: usize = 2;

#[derive(Default)]
pub(super) struct ExternalFiles {
    files: RefCell<Vec<Bytes>>,
    /// The file that the saved session needs before it can be restored.
    required: RefCell<Option<Borrowed>>,
    /// The reason that the last provided file did not match the required one.
    mismatch: RefCell<Option<AnotherFile>>,
}

/// Returns the file that a replay needs, if `error` was caused by a missing file.
pub fn missing_file(error: &ScriptError) -> Option<&Borrowed> {
    match &error.why {
        ScriptErrorKind::Refused(Refusal::Absent(file)) => Some(file),
        _ => None,
    }
}

impl Host {
    /// Offers every cached file to a replay, in case its session refers to one.
    pub fn supply_cached_files(&self, playback: &mut Playback) {
        for file in self.inner.sessions.external_files.files.borrow().iter() {
            playback.supply_file(file);
        }
    }

    /// Records the file that the saved session needs, and clears any earlier mismatch.
    pub fn set_file_needed_to_open_session(&self, file: &Borrowed) {
        let external_files = &self.inner.sessions.external_files;
        external_files.required.replace(Some(file.clone()));
        external_files.mismatch.take();
    }

    /// Returns the file that a shared link or the saved session needs before it can be opened, if
    /// any.
    pub fn file_needed_to_open_session(&self) -> Option<Borrowed> {
        if let OpenStatus::Failed(LinkError::Script(error), _) = self.open_status()
            && let Some(file) = missing_file(&error)
        {
            return Some(file.clone());
        }
        let required = self.inner.sessions.external_files.required.borrow().clone();
        required.filter(|_| self.restore_status() == RestoreStatus::NeedsFile)
    }

    /// Returns why the file that the user last provided is not the one that the session needs.
    /// Returns `None` if there was no mismatch.
    pub fn provided_file_mismatch(&self) -> Option<AnotherFile> {
        self.inner.sessions.external_files.mismatch.borrow().clone()
    }

    /// Caches `file` if it is the one that a session is waiting for. Returns `false` if no file is
    /// required or this one doesn't match.
    pub fn provide_required_file(&self, file: &Bytes) -> bool {
        let Some(mut required) = self.file_needed_to_open_session() else {
            return false;
        };
        let external_files = &self.inner.sessions.external_files;
        let mismatch = required.attach_content(file).err();
        let is_match = mismatch.is_none();
        external_files.mismatch.replace(mismatch);
        if is_match {
            self.cache_file(file.clone());
        }
        self.notify_changed();
        is_match
    }

    /// Caches a file for sessions that refer to it, evicting the oldest file if the cache is full.
    pub fn cache_file(&self, file: Bytes) {
        let mut files = self.inner.sessions.external_files.files.borrow_mut();
        files.retain(|known| *known != file);
        files.insert(0, file);
        files.truncate(MAX_CACHED_FILES);
    }
}
