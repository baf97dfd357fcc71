//! Chooses the script version of a session's new inputs.
//!
//! Free play gets the latest version. Lessons, puzzles, challenges and lab sheets were written and are
//! graded against the behavior of version 8, so they keep it. A lesson opts in to the latest version
//! with lesson format 8. Once a session has an input of some version, later inputs are never older.

use crate::{Session, play::is_lesson_cluster, task::Task};
use sim::Settings;
use units::InputFormat;

/// The script version of teaching material that has not opted in to a later one.
pub(crate) const TEACHING_FORMAT: InputFormat = InputFormat::V8;

/// Returns the version for a session of which only the settings are known, such as a restored one.
pub(crate) fn initial_format(settings: &Settings) -> InputFormat {
    let is_teaching = is_lesson_cluster(settings) || Task::from_config(settings).is_some();
    match is_teaching && !settings.cuts_stall {
        true => TEACHING_FORMAT,
        false => InputFormat::default(),
    }
}

impl Session {
    /// Returns the session with another version for its new inputs.
    pub(crate) const fn with_format_of_new_inputs(mut self, format: InputFormat) -> Self {
        self.format_of_new_inputs = format;
        self
    }
}
