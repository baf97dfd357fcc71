//! A recording together with the format of each input and the automatic compaction, for which the
//! released [`Recording`] has no room.

use super::{Branch, Recording, ScriptError, Style, read, write};
use crate::Session;
use etcd::AutoCompaction;
use units::InputFormat;

/// The format of each input of each branch of a recording.
pub(super) type Formats = Vec<Vec<InputFormat>>;

/// A session that is ready to be written as a script.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedSession {
    recording: Recording,
    auto_compaction: AutoCompaction,
    formats: Formats,
}

impl SavedSession {
    /// Combines a recording with the automatic compaction of its cluster.
    #[must_use]
    pub fn new(recording: Recording, auto_compaction: AutoCompaction) -> Self {
        Self {
            formats: formats_from_legacy_flags(&recording),
            recording,
            auto_compaction,
        }
    }

    /// Parses a script.
    ///
    /// # Errors
    /// Returns an error for the first line that cannot be parsed.
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        let (parsed, error) = read::parse_script(text);
        let saved = Self {
            recording: parsed.recording,
            auto_compaction: parsed.auto_compaction,
            formats: parsed.formats,
        };
        error.map_or(Ok(saved), Err)
    }

    pub const fn auto_compaction(&self) -> AutoCompaction {
        self.auto_compaction
    }

    pub const fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Sets [`Recording::selection`].
    #[must_use]
    pub fn with_selection(mut self, selection: &str) -> Self {
        selection.clone_into(&mut self.recording.selection);
        self
    }

    /// See [`Recording::with_files_inlined`].
    #[must_use]
    pub fn with_files_inlined(mut self) -> Self {
        self.recording = self.recording.with_files_inlined();
        self
    }

    pub fn to_script(&self, style: Style) -> String {
        write::write_script(&self.recording, self.auto_compaction, &self.formats, style)
    }
}

impl Session {
    /// Returns the session in the form that scripts and links are written from. Returns `None` in the
    /// same cases as [`Self::to_recording`].
    pub fn save(&self) -> Option<SavedSession> {
        let recording = self.to_recording()?;
        let formats = self.branches.iter().map(|branch| {
            let shared = branch.parent.map_or(0, |parent| parent.at.inputs);
            branch.formats.iter().skip(shared).copied().collect()
        });
        Some(SavedSession {
            recording,
            auto_compaction: self.world().settings().auto_compaction,
            formats: formats.collect(),
        })
    }
}

pub(super) fn formats_from_legacy_flags(recording: &Recording) -> Formats {
    let of_branch = |branch: &Branch| {
        let flags = branch.inputs.iter().map(|input| input.legacy);
        flags.map(InputFormat::from_legacy_flag).collect()
    };
    recording.branches.iter().map(of_branch).collect()
}
