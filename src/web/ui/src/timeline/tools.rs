//! The column before the axis: zoom buttons beside the ruler, then the lanes' names, each with the
//! ways to its mark before and after the playhead.

use yew::prelude::*;

use super::{events::AxisEvents, list};
use crate::{
    geometry::time::Lane,
    i18n::Words,
    icon::{Glyph, icon},
    terms::{FieldTerm, explained},
};
use session::{Seek, view::Landmark};

fn button(name: &'static str, glyph: Glyph, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="button" data-kind="quiet" aria-label={name} title={name}
            aria-description=""
            {onclick}>
            { icon(glyph) }
        </button>
    }
}

/// A way to a lane's mark before or after the playhead.
fn way(
    events: &AxisEvents,
    which: Landmark,
    name: &'static str,
    key: Option<&'static str>,
    forward: bool,
) -> Html {
    let at_end = forward && !events.look.borrow().view.past;
    let host = events.host.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if !at_end {
            host.seek(Seek::Landmark { which, forward });
        }
    });
    html! {
        <button type="button" class="way-to" aria-label={name} title={name} aria-description=""
            aria-keyshortcuts={key} aria-disabled={at_end.to_string()} {onclick}>
            <span aria-hidden="true">{ if forward { "›" } else { "‹" } }</span>
        </button>
    }
}

/// A lane's name and ways.
fn name(events: &AxisEvents, lane: Lane, words: &'static Words) -> Html {
    let words = &words.timeline;
    let (name, which, key) = match lane {
        Lane::Terms => (words.terms, Landmark::Election, Some("Shift+E")),
        Lane::Faults => (words.faults, Landmark::Fault, None),
        Lane::Commits => (words.commits, Landmark::Commit, Some("Shift+C")),
        Lane::Commands => (words.commands, Landmark::Command, None),
        Lane::Leases => (words.leases, Landmark::Expiry, Some("Shift+L")),
        Lane::Branches => {
            let title = words.branch_list;
            return html! {
                <button type="button" class="lane-name" {title} popovertarget={list::ID}>
                    { words.branches }
                </button>
            };
        }
    };
    let term = match lane {
        Lane::Terms => Some(FieldTerm::Term),
        Lane::Commits => Some(FieldTerm::Committed),
        Lane::Leases => Some(FieldTerm::Lease),
        Lane::Faults | Lane::Commands | Lane::Branches => None,
    };
    let [before, after] = (words.ways)(which);
    html! {
        <div class="lane-name">
            <span>{ term.map_or_else(|| html! { name }, |term| explained(term, name)) }</span>
            { way(events, which, before, key, false) }
            { way(events, which, after, None, true) }
        </div>
    }
}

pub fn column(events: &AxisEvents, lanes: &[Lane], words: &'static Words) -> Html {
    let zoom = |percent| {
        let events = events.clone();
        Callback::from(move |_: MouseEvent| events.zoom(percent))
    };
    let fit = {
        let events = events.clone();
        Callback::from(move |_: MouseEvent| events.fit())
    };
    let text = &words.timeline;
    html! {
        <div class="axis-names">
            <div class="axis-tools">
                { button(text.zoom_out, Glyph::Minus, zoom(200)) }
                { button(text.zoom_in, Glyph::Plus, zoom(50)) }
                { button(text.fit_all, Glyph::Fit, fit) }
            </div>
            { for lanes.iter().map(|lane| name(events, *lane, words)) }
        </div>
    }
}
