//! Reads what earlier releases stored. No other module of this crate knows a format's version.

mod dependencies;
mod keys;
mod lecture;
mod names;
mod text;

pub use keys::{GRADING_KEYS, GRADING_KEYS_FILE, grading_key};
pub use lecture::{EMPTY_LECTURE, is_lecture_reference, lecture_reference, referenced_lecture};
pub(crate) use lecture::{LECTURE_VERSION, upgrade_lecture};
pub use names::{
    RETIRED_LESSONS, current_assignment, current_name, current_step, current_task_step,
};
pub use text::FORMAT_LINE;
pub(crate) use text::{add_missing_dependencies, upgrade};
