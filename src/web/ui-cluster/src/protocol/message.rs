//! Draws the messages in flight, each as a glyph with a label and a larger invisible click target.

use yew::prelude::*;

use super::in_flight::{self, MessageLabel};
use crate::{
    diagram::{
        flight::FlightPath,
        menu::press_with_keys,
        message_glyph::{is_directional, render_message_glyph},
        overlay::{Overlay, StageAction},
    },
    i18n::ClusterStrings as _,
};
use session::view::{Cluster, Message, MessageKind};
use ui_base::{
    drawing::geometry::{
        Rect, labels::LabelPosition, links::message_path_between, members::Layout, svg_number,
    },
    i18n::Strings,
};
use units::{Index, Term};

/// All inputs for drawing the messages.
pub struct MessageLayer<'a> {
    pub view: &'a Cluster,
    pub layout: &'a Layout,
    /// The areas of the links' own labels.
    pub taken: &'a [Rect],
    pub strings: &'static Strings,
    /// The log entry that the user is following. Messages that carry it are highlighted.
    pub followed: Option<(Index, Term)>,
    /// While the clock runs, messages are hidden from the keyboard and from screen readers. Every added
    /// or removed message would notify them, and too many notifications make them drop command output.
    pub is_running: bool,
    pub open: Overlay,
    pub on_action: &'a Callback<StageAction>,
}

/// The SVG path of the pause symbol below a held message.
pub const PAUSE_MARK_PATH: &str = "M-2.5 9.5v5.5M2.5 9.5v5.5";

/// Describes a message's entries, or the term of an election message. Returns an empty string for
/// other messages.
fn describe_payload(message: &Message, strings: &'static Strings) -> String {
    if let Some((first, last)) = message.entries {
        return (strings.stage().with_entries)(first.0, last.0);
    }
    match message.kind {
        MessageKind::Vote
        | MessageKind::VoteResponse
        | MessageKind::PreVote
        | MessageKind::PreVoteResponse
        | MessageKind::TimeoutNow => (strings.stage().with_term)(message.term.0),
        MessageKind::Append
        | MessageKind::AppendResponse
        | MessageKind::Heartbeat
        | MessageKind::HeartbeatResponse
        | MessageKind::Snapshot
        | MessageKind::Proposal
        | MessageKind::ReadIndex
        | MessageKind::ReadIndexResponse
        | MessageKind::TransferLeader
        | MessageKind::Lease => String::new(),
    }
}

/// Returns the accessible name of a message.
pub fn message_aria_label(
    message: &Message,
    (from, to): (&str, &str),
    strings: &'static Strings,
) -> String {
    (strings.stage().message)(message.name, &describe_payload(message, strings), from, to)
}

/// Returns the SVG attributes that position or hide a message's label. Rendering and animation both
/// use them.
pub fn label_attributes(label: &MessageLabel) -> [(&'static str, String); 4] {
    let LabelPosition { offset: at, side } = label.placement.unwrap_or_default();
    let visibility = if label.placement.is_some() {
        "visible"
    } else {
        "hidden"
    };
    [
        ("x", svg_number(at.x)),
        ("y", svg_number(at.y)),
        ("text-anchor", side.text_anchor().to_owned()),
        ("visibility", visibility.to_owned()),
    ]
}

/// Renders the text label beside a message.
fn render_message_label(label: &MessageLabel) -> Html {
    let [x, y, anchor, visibility] = label_attributes(label).map(|(_, value)| value);
    html! {
        <text class="message-label" {x} {y} text-anchor={anchor} visibility={visibility}>
            { label.text.clone() }
        </text>
    }
}

/// Renders an in-flight message as a button that opens its menu, with its label if it has one.
fn render_message(
    layer: &MessageLayer<'_>,
    message: &Message,
    label: Option<&MessageLabel>,
) -> Html {
    let (view, layout) = (layer.view, layer.layout);
    let at = FlightPath::of_message(layout, message).position(view.now, false);
    let angle = message_path_between(layout, message.from, message.to).angle();
    let rotation = is_directional(message.kind).then(|| format!("rotate({})", svg_number(angle)));
    let menu = Overlay::Message(message.id);
    let names = (view.member_name(message.from), view.member_name(message.to));
    let followed = layer
        .followed
        .is_some_and(|entry| message.carries_entry(entry));
    let onclick = layer
        .on_action
        .reform(move |_: MouseEvent| StageAction::Open(menu));
    let onkeydown = press_with_keys(layer.on_action.reform(move |()| StageAction::Open(menu)));
    html! {
        <g key={message.id} class="message" role="button" tabindex={(!layer.is_running).then_some("0")}
            {onclick} {onkeydown}
            aria-haspopup="menu" aria-expanded={(layer.open == menu).to_string()}
            aria-label={message_aria_label(message, names, layer.strings)}
            data-followed={followed.then_some("true")}
            data-testid={format!("msg-{}", message.id)}
            data-sent={message.sent.0.to_string()} data-arrives={message.arrives.0.to_string()}
            transform={format!("translate({})", at.to_svg_coords())}>
            <circle class="message-hit" r="16" />
            <g transform={rotation}>
                { render_message_glyph(message.kind, message.lost.is_some()) }
            </g>
            if message.held.is_some() {
                <path class="held" d={PAUSE_MARK_PATH} />
            }
            if let Some(label) = label {
                { render_message_label(label) }
            }
        </g>
    }
}

/// Renders one symbol with a count, for a direction of a link that has too many messages to draw.
fn render_crowd(layer: &MessageLayer<'_>, (from, to, count): (usize, usize, usize)) -> Html {
    let at = message_path_between(layer.layout, from, to).point_at(0.5);
    let name = |index: usize| layer.view.member_name(index);
    let label = (layer.strings.stage().grouped)(count, name(from), name(to));
    html! {
        <g class="crowd" role="img" aria-label={label} transform={format!("translate({})", at.to_svg_coords())}>
            <circle r="10" />
            <text y="4" text-anchor="middle">{ count }</text>
        </g>
    }
}

/// `group` gets the element whose children the animation moves between renders.
pub fn render_messages(layer: &MessageLayer<'_>, group: &NodeRef) -> Html {
    let (single, crowded) = in_flight::separate_messages_from_crowded_links(layer.view);
    let labels =
        in_flight::place_message_labels(layer.layout, &single, layer.taken, layer.view.now, false);
    html! {
        <g aria-hidden={layer.is_running.then_some("true")}>
            <g class="messages" ref={group}>
                { for single.iter().zip(&labels).map(|(message, label)| render_message(layer, message, label.as_ref())) }
            </g>
            { for crowded.into_iter().map(|lane| render_crowd(layer, lane)) }
        </g>
    }
}
