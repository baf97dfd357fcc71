//! Draws what the `explanation` and `what-if` crates compute.
//!
//! [`Sequence`] draws one. [`ExplanationPanel`] frames the one that the user has opened, and
//! [`RequestExplanation`] follows a request while it runs.

mod arrows;
mod comparison;
mod crashes;
mod differences;
mod lanes;
mod panel;
mod request;
mod resolve;
mod sequence;
mod slices;
mod stores;
mod terms;
mod timings;

pub use panel::ExplanationPanel;
pub(crate) use panel::why_button_id;
pub use request::RequestExplanation;
pub(crate) use resolve::has_crash_column;
pub use sequence::Sequence;
