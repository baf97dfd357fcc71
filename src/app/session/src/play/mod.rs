//! Plays the lessons of the `lesson` crate in a session, and checks their conditions.
//!
//! Progress is a pure function of
//! the session at the current playhead. Each `expect` states that something *has happened* (a
//! revision was created, a member was stopped, a line was printed), never what was typed. A
//! completed step therefore stays completed unless the user rewinds to before it. The history that
//! is checked has the limits of the session state: 5,000 lines for each shell, including closed
//! ones, and 10,000 requests.

mod autoplay;
mod awaited;
mod demos;
mod detour;
mod draft;
mod expectations;
mod highlights;
mod hindsight;
mod history;
mod hops;
pub mod narration;
mod player;
mod preview;
mod progress;
pub mod puzzle;
mod rejected;
mod state;
mod suggestions;
mod task;
mod typed;
mod undo;

pub use crate::time::{Demonstration, StepText, Transition};
pub use autoplay::{
    is_at_step, open_at_step, open_custom_at_step, play_step, play_step_with_programs,
    step_start_position, violation_observed_at,
};
pub use awaited::{Awaited, awaited};
pub use demos::{CLASSROOM_DEMOS, ClassroomDemo};
pub use detour::{Difference, progress_with_own_numbers};
pub use expectations::{are_met, correct_choice, has_happened};
pub use highlights::{
    LOG_ENTRIES_SHOWN, REVISIONS_SHOWN, highlighted_key, is_target_visible, matches_entry,
};
pub use player::{
    Improvisation, Outcome, Player, Progress, Standing, Variables, is_delivering_events,
    play_stage, time_to_next_poll, wait_until_met,
};
pub use preview::step_transcripts;
pub use progress::{
    CUSTOM_LESSON_FILE, ExecutedCommand, LessonSource, POLL_INTERVAL, config, executed_commands,
    executed_commands_after, inputs_for_command, lease_for_step, open, open_custom, progress,
    text_with_lease, times_typed,
};
pub use rejected::find_rejected_command;
pub use suggestions::{Reason, SuggestedCommand};
pub(crate) use task::task_setup_inputs;
pub use task::{TaskStatus, has_been_kept, set_up_task, task_status};
pub use typed::step_command_positions;
pub(crate) use undo::before_preparations;
pub use undo::{
    can_redo, can_undo, ends_with_caption, position_before_entry, redo, undid_several_commands,
    undo, undo_from_entry, undo_position, undone_command,
};
