//! Draws the explanations that the `explanation` crate computes.
//!
//! [`Sequence`] draws one. [`ExplanationPanel`] frames the one that the user has opened, and
//! [`RequestExplanation`] follows a request while it runs.

mod arrows;
mod lanes;
mod panel;
mod request;
mod sequence;
mod terms;

pub use panel::ExplanationPanel;
pub(crate) use panel::{render_protocol_switch, why_button_id};
pub use request::RequestExplanation;
pub use sequence::Sequence;
