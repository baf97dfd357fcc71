//! The column to the left of the timeline: the zoom buttons, then each row's name with buttons that
//! seek to the row's previous and next event.

use yew::prelude::*;

use super::{branch_list, events::TimelineEvents};
use crate::i18n::ClusterStrings as _;
use session::{Seek, view::Landmark};
use ui_base::{
    command::UiCommand,
    drawing::{
        geometry::time::Lane,
        glossary::{FieldTerm, render_glossary_term},
        icon::{Glyph, icon},
    },
    i18n::Strings,
};

fn render_zoom_button(name: &'static str, glyph: Glyph, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="icon-button" aria-label={name} title={name}
            aria-description=""
            {onclick}>
            { icon(glyph) }
        </button>
    }
}

/// Renders the button that seeks to the previous or next event of one kind, such as an election.
fn render_seek_to_mark_button(
    events: &TimelineEvents,
    which: Landmark,
    name: &'static str,
    forward: bool,
) -> Html {
    let at_end = forward && !events.state.borrow().view.past;
    let host = events.host.clone();
    let command = (!forward).then_some(UiCommand::JumpToPrevious(which));
    let key = command.as_ref().and_then(UiCommand::shortcut);
    let seek = Callback::from(move |_| {
        if !at_end {
            host.seek(Seek::Landmark { which, forward });
        }
    });
    html! {
        <button type="button" class="icon-button way-to" aria-label={name} title={name} aria-description=""
            aria-keyshortcuts={key} aria-disabled={at_end.to_string()} onclick={seek}>
            <span aria-hidden="true">{ if forward { "›" } else { "‹" } }</span>
        </button>
    }
}

/// Renders a timeline row's name and its seek buttons. For the Branches row, renders the button
/// that opens the branch list.
fn render_row_header(events: &TimelineEvents, lane: Lane, strings: &'static Strings) -> Html {
    let strings = strings.timeline();
    let (name, which) = match lane {
        Lane::Terms => (strings.terms, Landmark::Election),
        Lane::Faults => (strings.faults, Landmark::Fault),
        Lane::Commits => (strings.commits, Landmark::Commit),
        Lane::Commands => (strings.commands, Landmark::Command),
        Lane::Leases => (strings.leases, Landmark::Expiry),
        Lane::Branches => {
            let title = strings.branch_list;
            return html! {
                <button type="button" class="lane-name" {title} popovertarget={branch_list::BRANCH_LIST_ID}>
                    { strings.branches }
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
    let [before, after] = (strings.previous_and_next)(which);
    html! {
        <div class="lane-name">
            <span>{ term.map_or_else(|| html! { name }, |term| render_glossary_term(term, name)) }</span>
            { render_seek_to_mark_button(events, which, before, false) }
            { render_seek_to_mark_button(events, which, after, true) }
        </div>
    }
}

pub fn render_timeline_sidebar(
    events: &TimelineEvents,
    lanes: &[Lane],
    strings: &'static Strings,
) -> Html {
    let zoom = |percent| {
        let events = events.clone();
        Callback::from(move |_: MouseEvent| events.zoom(percent))
    };
    let fit = {
        let events = events.clone();
        Callback::from(move |_: MouseEvent| events.zoom_to_fit())
    };
    let text = strings.timeline();
    html! {
        <div class="axis-names">
            <div class="axis-tools">
                { render_zoom_button(text.zoom_out, Glyph::Minus, zoom(200)) }
                { render_zoom_button(text.zoom_in, Glyph::Plus, zoom(50)) }
                { render_zoom_button(text.fit_all, Glyph::Fit, fit) }
            </div>
            { for lanes.iter().map(|lane| render_row_header(events, *lane, strings)) }
        </div>
    }
}
