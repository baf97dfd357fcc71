//! One message on its way: shape, label and a large invisible target.

use yew::prelude::*;

use super::{
    flight::{self, Label},
    message_glyph::{message_glyph, points},
    open::{Act, Open},
    scene::Scene,
};
use crate::{
    geometry::{labels::Spot, number},
    i18n::Words,
};
use session::view::{Message, MessageKind};

/// Two bars below a message that is held up.
pub const HELD: &str = "M-2.5 9.5v5.5M2.5 9.5v5.5";

/// What a message carries, in words.
fn carries(message: &Message, words: &'static Words) -> String {
    if let Some((first, last)) = message.entries {
        return (words.stage.with_entries)(first.0, last.0);
    }
    match message.kind {
        MessageKind::Vote
        | MessageKind::VoteResponse
        | MessageKind::PreVote
        | MessageKind::PreVoteResponse
        | MessageKind::TimeoutNow => (words.stage.with_term)(message.term.0),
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

/// The accessible name of a message.
pub fn name(message: &Message, (from, to): (&str, &str), words: &'static Words) -> String {
    (words.stage.message)(message.name, &carries(message, words), from, to)
}

/// What a label's element says of its place, for the drawing and for the mover.
pub fn placed(label: &Label) -> [(&'static str, String); 4] {
    let Spot { at, side } = label.spot.unwrap_or_default();
    let seen = if label.spot.is_some() {
        "visible"
    } else {
        "hidden"
    };
    [
        ("x", number(at.x)),
        ("y", number(at.y)),
        ("text-anchor", side.anchor().to_owned()),
        ("visibility", seen.to_owned()),
    ]
}

/// A message's label.
fn beside(label: &Label) -> Html {
    let [x, y, anchor, seen] = placed(label).map(|(_, value)| value);
    html! {
        <text class="message-label" {x} {y} text-anchor={anchor} visibility={seen}>
            { label.text.clone() }
        </text>
    }
}

/// One message, with its label if it has one.
pub fn flying(scene: &Scene, message: &Message, label: Option<&Label>) -> Html {
    let (view, layout) = (&scene.view, &scene.layout);
    let at = flight::place(layout, message, view.now, false);
    let angle = flight::angle(layout, message);
    let turn = points(message.kind).then(|| format!("rotate({})", number(angle)));
    let menu = Open::Message(message.id);
    let names = (view.name(message.from), view.name(message.to));
    let followed = scene.followed.is_some_and(|entry| message.carries(entry));
    let onclick = scene.on_act.reform(move |_: MouseEvent| Act::Open(menu));
    let onfocus = scene.on_focus.reform(move |_: FocusEvent| menu);
    html! {
        <g key={message.id} class="message" role="button" tabindex="-1"
            {onclick} {onfocus}
            aria-haspopup="menu" aria-expanded={(scene.open == menu).to_string()}
            aria-label={name(message, names, scene.words)}
            data-followed={followed.then_some("true")}
            data-testid={format!("msg-{}", message.id)}
            data-sent={message.sent.0.to_string()} data-arrives={message.arrives.0.to_string()}
            transform={format!("translate({})", at.words())}>
            <circle class="message-hit" r="14" />
            <g transform={turn}>
                { message_glyph(message.kind, message.lost.is_some()) }
            </g>
            if message.held.is_some() {
                <path class="held" d={HELD} />
            }
            if let Some(label) = label {
                { beside(label) }
            }
        </g>
    }
}
