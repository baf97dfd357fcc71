//! The glyphs of the message kinds. In general, requests are filled, responses are hollow, and
//! pre-vote messages are dashed.

use yew::prelude::*;

use session::view::MessageKind;

/// The SVG path of a tag that points in the direction of travel.
const TAG: &str = "M-8-5.5H2L8.5 0 2 5.5H-8Z";
const DOT: &str = "M-4.2 0a4.2 4.2 0 1 0 8.4 0a4.2 4.2 0 1 0-8.4 0Z";
const DIAMOND: &str = "M0-7 7 0 0 7-7 0Z";
const DIAMOND_DOT: &str = "M0-7 7 0 0 7-7 0ZM-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0Z";
/// The SVG path of two overlapping squares.
const STACK: &str = "M-7-3.5H3.5V7H-7ZM-3.5-3.5V-7H7V3.5H3.5";
/// The SVG path of a triangle that points in the direction of travel.
const TRIANGLE: &str = "M-5-5.5 7 0-5 5.5Z";
/// The SVG path of an eye: a dot under an arc.
const EYE: &str = "M-3 1.5a3 3 0 1 0 6 0a3 3 0 1 0-6 0ZM-7 1A8 8 0 0 1 7 1";
const HOURGLASS: &str = "M-5-7H5L-5 7H5Z";
const CLOCK: &str = "M-5.5 0a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0-11 0ZM0-3V0L2.2 1.6";

/// Returns the SVG path of a message kind's glyph.
fn glyph_path(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Append | MessageKind::AppendResponse => TAG,
        MessageKind::Heartbeat | MessageKind::HeartbeatResponse => DOT,
        MessageKind::Vote | MessageKind::VoteResponse | MessageKind::PreVote => DIAMOND,
        MessageKind::PreVoteResponse => DIAMOND_DOT,
        MessageKind::Snapshot => STACK,
        MessageKind::Proposal => TRIANGLE,
        MessageKind::ReadIndex | MessageKind::ReadIndexResponse => EYE,
        MessageKind::TransferLeader | MessageKind::TimeoutNow => HOURGLASS,
        MessageKind::Lease => CLOCK,
    }
}

/// Returns the CSS classes that set a glyph's color and make it filled, hollow or dashed.
fn glyph_class(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Append | MessageKind::Snapshot => "glyph append filled",
        MessageKind::AppendResponse | MessageKind::Proposal => "glyph append hollow",
        MessageKind::Heartbeat | MessageKind::ReadIndex => "glyph beat filled",
        MessageKind::HeartbeatResponse | MessageKind::ReadIndexResponse => "glyph beat hollow",
        MessageKind::Vote | MessageKind::TimeoutNow => "glyph vote filled",
        MessageKind::VoteResponse | MessageKind::TransferLeader => "glyph vote hollow",
        MessageKind::PreVote | MessageKind::PreVoteResponse => "glyph vote dashed",
        MessageKind::Lease => "glyph lease hollow",
    }
}

/// Returns whether the glyph must be rotated to point in the direction of travel.
pub fn is_directional(kind: MessageKind) -> bool {
    matches!(glyph_path(kind), TAG | TRIANGLE)
}

/// Renders a message's glyph, centered on the origin and pointing right. A lost message is struck
/// through.
pub fn render_message_glyph(kind: MessageKind, lost: bool) -> Html {
    html! {
        <>
            <path class={glyph_class(kind)} data-lost={lost.then_some("true")} d={glyph_path(kind)} />
            if lost {
                <path class="struck" d="M-7 7 7-7" />
            }
        </>
    }
}
