//! The console, with the parts of its transcript and its prompt.
//!
//! The session owns the shells and the log of what happened. This module handles drafts, command history
//! and scrolling.

mod assist;
mod awaited_input;
mod completion;
mod completion_notes;
mod composer;
mod console;
mod editor;
mod endpoint;
mod enlarge;
mod error_cause;
mod escapes;
mod events;
mod field;
mod find;
mod hint;
mod history;
mod lines;
mod listbox;
mod memory;
mod paste;
mod pasting;
mod prompt;
mod release_diff;
mod repair;
mod retry;
mod row;
mod rows;
mod scroll;
mod transaction;
mod usage;
mod waiting;
mod welcome;
mod wrap;
mod write_outcome;

pub use console::{Console, LessonClient, ShellItems, Usage};
pub use find::render_find_button;
