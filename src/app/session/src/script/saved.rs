//! A recording together with the format of each input and the later cluster settings, for which the
//! released [`Recording`] has no room.

use super::{Branch, Recording, ScriptError, Style, read, write};
use crate::{Session, inputs::format::initial_format};
use etcd::AutoCompaction;
use sim::Settings;
use units::InputFormat;

/// The format of each input of each branch of a recording.
pub(super) type Formats = Vec<Vec<InputFormat>>;

/// A session that is ready to be written as a script.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedSession {
    recording: Recording,
    /// Its configuration is the same as the recording's.
    settings: Settings,
    formats: Formats,
}

impl SavedSession {
    /// Combines a recording with the automatic compaction of its cluster.
    #[must_use]
    pub fn new(recording: Recording, auto_compaction: AutoCompaction) -> Self {
        let settings = recording.config.clone();
        Self::with_settings(recording, settings.with_auto_compaction(auto_compaction))
    }

    /// Combines a recording with the settings of its cluster, which replace its configuration.
    #[must_use]
    pub fn with_settings(mut recording: Recording, settings: Settings) -> Self {
        recording.config.clone_from(&settings.config);
        Self {
            formats: formats_from_legacy_flags(&recording),
            recording,
            settings,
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
            settings: parsed.settings,
            formats: parsed.formats,
        };
        error.map_or(Ok(saved), Err)
    }

    pub const fn auto_compaction(&self) -> AutoCompaction {
        self.settings.auto_compaction
    }

    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the newest script version among the inputs, or `None` if there are no inputs.
    pub fn newest_input_format(&self) -> Option<InputFormat> {
        self.formats.iter().flatten().copied().max()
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
        write::write_script(&self.recording, &self.settings, &self.formats, style)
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
            settings: self.world().settings(),
            formats: formats.collect(),
        })
    }
}

pub(super) fn formats_from_legacy_flags(recording: &Recording) -> Formats {
    let current = initial_format(&recording.config.clone().into());
    let format = |is_legacy| if is_legacy { InputFormat::V4 } else { current };
    let of_branch = |branch: &Branch| {
        let flags = branch.inputs.iter().map(|input| input.legacy);
        flags.map(format).collect()
    };
    recording.branches.iter().map(of_branch).collect()
}
