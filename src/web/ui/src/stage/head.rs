//! The stage's title row: a small key, the legend's button, and the ways to cut and heal links.

use yew::prelude::*;

use super::{
    in_force::in_force,
    legend,
    machine::amiss,
    message_glyph::message_glyph,
    open::{Act, Open},
};
use crate::{
    browser, checks,
    i18n::Words,
    icon::{Glyph, icon},
    places::Place,
};
use session::view::{Cluster, MessageKind};

/// One kind of message in the key.
fn kind(kind: MessageKind, name: &'static str, lost: bool) -> Html {
    html! {
        <li>
            <svg class="glyph-box" viewBox="-9 -9 18 18" aria-hidden="true">
                { message_glyph(kind, lost) }
            </svg>
            { name }
        </li>
    }
}

/// The title row.
pub fn head(
    view: &Cluster,
    open: Open,
    page_words: &'static Words,
    on_act: &Callback<Act>,
) -> Html {
    let words = &page_words.stage;
    let [what_if, rules] = page_words.rules.title;
    let held = view.messages.iter().any(|message| message.held.is_some());
    let links = held || view.links.iter().any(in_force);
    let faulty = links || view.members.iter().any(amiss);
    let open = matches!(open, Open::Split(_));
    let split = on_act.reform(|_: MouseEvent| Act::Open(Open::Split(0)));
    let heal = on_act.reform(|_: MouseEvent| Act::Lines(vec!["sim heal".to_owned()]));
    // What its place in the row at the bottom does.
    let place = browser::selector("data-place", Place::Cluster.word());
    let large = on_act.reform(move |_: MouseEvent| Act::Press(vec![place.clone()]));
    html! {
        <header class="panel-head">
            <h2>{ page_words.app.cluster }</h2>
            <ul class="key" aria-hidden="true">
                { kind(MessageKind::Append, "MsgApp", false) }
                { kind(MessageKind::AppendResponse, "MsgAppResp", false) }
                { kind(MessageKind::Heartbeat, "MsgHeartbeat", false) }
                { kind(MessageKind::Vote, "MsgVote", false) }
            </ul>
            <span class="grow" />
            if view.members.len() > 1 {
                <button type="button" class="button" data-kind="quiet" data-act="split"
                    aria-haspopup="dialog" aria-expanded={open.to_string()}
                    aria-keyshortcuts="X" onclick={split}>
                    { words.cut_links }
                </button>
            }
            if faulty {
                <button type="button" class="button" data-kind="quiet" data-act="heal"
                    aria-keyshortcuts="H" onclick={heal}>
                    { words.heal_all }
                </button>
            }
            <button type="button" class="button" data-kind="quiet" data-act="rules"
                aria-label={rules} title={rules} aria-description=""
                onclick={|_: MouseEvent| checks::show_rules()}>
                { what_if }
            </button>
            <button type="button" class="button" data-kind="quiet" popovertarget={legend::ID}>
                { words.legend }
            </button>
            <button type="button" class="button enlarge" data-kind="quiet" data-shape="square"
                aria-label={words.large} title={words.large} aria-description="" onclick={large}>
                { icon(Glyph::Fit) }
            </button>
        </header>
    }
}
