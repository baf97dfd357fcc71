//! The state that a session's Go fragments share: their sources, and the one machine that runs them.
//!
//! It is attached to the session's `Files`, which every job is given and every rewind restores.

use std::sync::Arc;

use super::{Fragment, Program};
use units::Files;

/// The ID of the timer event with which the session wakes the jobs of fragments.
pub const WAKE_FRAGMENTS: u32 = u32::MAX;

#[derive(Clone, Debug)]
pub(super) struct SharedFragments {
    /// All that have compiled. A fragment's number is its position here, counting from 1.
    pub(super) sources: Arc<Vec<Fragment>>,
    pub(super) machine: Arc<dyn Program>,
    /// The numbers of the fragments that have a running job.
    pub(super) running: Vec<u32>,
    /// The numbers of the killed fragments that the machine has not been notified of yet.
    pub(super) stopped: Vec<u32>,
    /// The numbers of those that another fragment has given work.
    pub(super) woken: Vec<u32>,
    /// Whether the session has yet to send [`WAKE_FRAGMENTS`] for them.
    pub(super) needs_wake_event: bool,
}

impl SharedFragments {
    pub(super) fn new(machine: Arc<dyn Program>) -> Self {
        Self {
            sources: Arc::default(),
            machine,
            running: Vec::new(),
            stopped: Vec::new(),
            woken: Vec::new(),
            needs_wake_event: false,
        }
    }

    pub(super) fn of(files: &Files) -> Option<&Self> {
        files.attachment.as_ref()?.downcast_ref()
    }

    pub(super) fn store(self, files: &mut Files) {
        files.attachment = Some(Arc::new(self));
    }

    pub(super) fn update<T>(files: &mut Files, change: impl FnOnce(&mut Self) -> T) -> Option<T> {
        let mut shared = Self::of(files)?.clone();
        let result = change(&mut shared);
        shared.store(files);
        Some(result)
    }

    pub(super) fn wake(&mut self, fragment: u32) {
        if self.running.contains(&fragment) && !self.woken.contains(&fragment) {
            self.woken.push(fragment);
            self.needs_wake_event = true;
        }
    }
}

/// Whether Go source is a complete program, and not a fragment. This only looks at the text, because
/// the web app loads the compiler on demand.
pub fn is_complete_program(text: &str) -> bool {
    let lines = text
        .lines()
        .map(|line| line.split("//").next().unwrap_or_default());
    let words = lines.flat_map(|line| line.split(|ch: char| !ch.is_alphanumeric() && ch != '_'));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    ["package", "func"]
        .iter()
        .all(|keyword| words.windows(2).any(|pair| pair == [*keyword, "main"]))
}

/// Whether a text may have a statement that bash's prompt runs as Go.
pub fn may_have_go_statement(text: &str) -> bool {
    text.contains(" := ")
        || text.contains("err = ")
        || (text.contains("cli.") && text.contains('('))
}

/// Returns the fragments that the next one would continue.
pub fn earlier_fragments(files: &Files) -> &[Fragment] {
    SharedFragments::of(files).map_or(&[], |shared| &shared.sources)
}

/// Notes which fragments have lost their job. Returns whether the remaining jobs need [`WAKE_FRAGMENTS`].
pub fn sync_fragments(files: &mut Files, has_job: impl Fn(u32) -> bool) -> bool {
    let Some(shared) = SharedFragments::of(files) else {
        return false;
    };
    let (running, stopped): (Vec<u32>, Vec<u32>) = shared
        .running
        .iter()
        .partition(|fragment| has_job(**fragment));
    if stopped.is_empty() && !shared.needs_wake_event {
        return false;
    }
    SharedFragments::update(files, |shared| {
        if !stopped.is_empty() {
            // They may be waiting for a channel that is now being closed.
            shared.woken.clone_from(&running);
        }
        shared.stopped.extend(stopped);
        (shared.running, shared.needs_wake_event) = (running, false);
    });
    true
}
