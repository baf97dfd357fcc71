//! Interactive lessons for the web app. A lesson has text in English and Chinese, commands to run,
//! and conditions that complete each step.
//!
//! A lesson is a plain text file in `course/`, read by [`parse`]. Progress is a pure function of
//! the session at the current playhead. Each `expect` states that something *has happened* (a
//! revision was created, a member was stopped, a line was printed), never what was typed. A
//! completed step therefore stays completed unless the user rewinds to before it. The history that
//! is checked has the limits of the session state: 5,000 lines for each shell, including closed
//! ones, and 10,000 requests.

mod answers;
mod autoplay;
mod awaited;
mod course;
mod demos;
mod disabled_rule;
mod draft;
mod edition;
mod expectations;
mod guide;
mod highlights;
mod hops;
mod preview;
mod progress;
mod rejected;
mod search;
mod suggestions;
mod text;
mod typed;
mod wrong;

#[doc(hidden)]
pub use crate::compat::lesson::*;
pub use answers::{ANSWERS, Answer, parse_answers};
pub use awaited::Awaited;
pub use course::{FIGURES, FILES, LessonSummary, Part, lesson_for_rule, lesson_summaries};
pub use demos::{CLASSROOM_DEMOS, ClassroomDemo};
pub use disabled_rule::{DISABLED_RULE_SUFFIX, base_lesson_name, is_in_course};
pub(crate) use edition::earlier_edition_text;
pub use edition::{FIRST_EDITION, current_edition, edition_file_name};
pub use guide::{Guide, Outcome, TOUR, Variables};
pub use highlights::{LOG_ENTRIES_SHOWN, REVISIONS_SHOWN};
pub use progress::{CUSTOM_LESSON_FILE, ExecutedCommand, LEASE, LessonSource, POLL_INTERVAL};
pub use search::{Hit, search, search_index};
pub use suggestions::{Reason, SuggestedCommand};
pub use text::{
    Choice, Database, Door, Expect, Figure, Highlight, Hop, Lesson, LessonError, LessonErrorKind,
    LessonLine, Pace, Picture, Question, Reference, SourceLine, Stage, StageAction, Step,
    Structure, Target, Text, Track, Until, parse, parse_head,
};
