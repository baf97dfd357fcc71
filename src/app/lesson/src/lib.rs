//! The lesson format and its only parser, the built-in lessons, and the error catalog.
//!
//! This crate knows nothing about the simulator, so that the static site's generator can use it too.
//! `session::play` runs lessons. The crate is internal, and its types may gain fields and variants.

mod answers;
mod client;
mod course;
mod dependencies;
mod disabled_rule;
mod door;
mod error;
pub mod errors;
mod expect;
mod figure;
mod history;
pub mod lecture;
mod messages;
mod model;
mod numbers;
mod parse;
mod picture;
pub mod puzzle;
mod search;
mod stage;
mod state;
pub mod stored;
mod task;
mod track;

pub use answers::{ANSWERS, Answer, parse_answers};
pub use client::{ClientCondition, Report};
pub use course::{
    CORE, FIGURES, FILES, LessonSummary, Part, TOUR, lesson_for_rule, lesson_summaries,
};
pub use dependencies::Dependencies;
pub use disabled_rule::{DISABLED_RULE_SUFFIX, base_lesson_name, is_in_course, lesson_file_name};
pub use door::Door;
pub use error::{LessonError, LessonErrorKind, SourceLine};
pub use expect::{Expect, Hop};
pub use figure::Figure;
pub use history::{Field, Guard, HistoryCondition};
pub use model::{
    CaptionCondition, Choice, Database, LEASE, Lesson, LessonLine, Question, Reference, Step, Text,
    matches_command,
};
pub use numbers::{
    Citation, Counter, Renumber, escape_placeholders, fill_numbers, lease_label, literal_numbers,
    placeholder, with_placeholders,
};
pub use parse::{
    CannotAssign, REMOVED_COMMAND, parse, parse_head, student_copy, without_solutions,
};
pub use picture::{Highlight, Picture, Structure, Target};
pub use search::{Hit, search, search_index};
pub use stage::{Pace, Stage, StageAction, Until};
pub use state::{MemberRole, StateCondition};
pub use task::{Attempt, Check, Task, extract_task};
pub use track::Track;
