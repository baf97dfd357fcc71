//! Watchers: each on its own axis of revisions, and the events that clients got last.
//!
//! It draws what `session` says and decides nothing.

mod axis;

use yew::prelude::*;

use super::{
    Pane,
    figures::{bytes, moment},
    follow::Thing,
    geometry::{Size, text::shorten},
    host::Session,
    i18n::Words,
    measure::use_size,
    pieces::empty,
    terms::{FieldTerm, explained, field_name},
};
use session::view::{self, Pace, WatchEvent};

/// What is drawn before the panel is measured.
const SIZE: Size = Size::new(480.0, 600.0);

/// Left and right of an axis.
const MARGIN: f64 = 12.0;

/// Characters of a key or value in a cell.
const TEXT_MAX: usize = 24;

/// The panel.
#[component]
pub fn Watchers(pane: &Pane) -> Html {
    let view = pane.host.read(Session::watchers);
    let body = use_node_ref();
    let size = use_size(&body, SIZE);
    let words = pane.words;
    let inner = if view.all.is_empty() {
        let line = "etcdctl watch hello --rev=1";
        let said = &words.watchers;
        empty(said.nothing, said.run_this, line, &pane.host.runner())
    } else {
        let cluster = pane.host.cluster();
        let width = (size.w - 2.0 * MARGIN).max(160.0);
        let cards = view.all.iter().enumerate();
        html! {
            <>
                <p class="watchers-head">{ (words.watchers.count)(view.all.len(), view.head) }</p>
                {
                    for cards.map(|(place, watcher)| {
                        card(watcher, place, &cluster, view.head, width, words)
                    })
                }
                { events(&view.events, pane) }
            </>
        }
    };
    html! { <div class="watchers" ref={body} data-testid="watchers">{ inner }</div> }
}

/// One watcher: its command and pace, its axis, who serves it and how far it is.
fn card(
    watcher: &view::Watcher,
    place: usize,
    cluster: &view::Cluster,
    head: u64,
    width: f64,
    words: &'static Words,
) -> Html {
    let said = &words.watchers;
    let member = watcher.member.map_or("–", |place| cluster.name(place));
    let pace = match watcher.pace {
        Pace::Synced { member_at } if member_at >= head => "synced",
        Pace::Synced { .. } => "behind",
        Pace::Unsynced => "unsynced",
        Pace::Victim => "victim",
        Pace::Unserved => "unserved",
    };
    let served = (said.pace)(watcher.pace);
    let served = match watcher.pace {
        Pace::Synced { .. } => explained(FieldTerm::Synced, served),
        Pace::Unsynced => explained(FieldTerm::Unsynced, served),
        Pace::Victim => explained(FieldTerm::Victim, served),
        Pace::Unserved => html! { served },
    };
    let got = (said.got)(watcher.got.events, watcher.got.batches);
    html! {
        <section key={place} class="watcher" data-pace={pace}>
            <h3>
                <code>{ &watcher.title }</code>
                <span class="watcher-pace">{ served }</span>
            </h3>
            { axis::axis(watcher, width, words) }
            <p>
                <span>{ (said.way)(&words.shell_name(&watcher.shell), member) }</span>
                <span>{ (said.next)(watcher.next) }</span>
                <span>{ got }</span>
                <span class="watcher-how">{ (said.how)(watcher, head) }</span>
            </p>
        </section>
    }
}

/// What clients got last; a press follows the revision through all panels.
fn events(all: &[WatchEvent], pane: &Pane) -> Html {
    if all.is_empty() {
        return Html::default();
    }
    let said = &pane.words.watchers;
    let columns = said.columns.iter();
    html! {
        <table class="watch-events">
            <caption>{ said.events }</caption>
            <thead>
                <tr>
                    { for columns.map(|name| html! { <th scope="col">{ field_name(name) }</th> }) }
                </tr>
            </thead>
            <tbody>
                { for all.iter().enumerate().map(|(place, sent)| event(sent, place, pane)) }
            </tbody>
        </table>
    }
}

fn event(event: &WatchEvent, place: usize, pane: &Pane) -> Html {
    let text = |value: &[u8]| {
        let whole = bytes(value);
        html! { <code title={whole.clone()}>{ shorten(&whole, TEXT_MAX) }</code> }
    };
    let (kind, version, value) = match &event.put {
        Some((version, value)) => ("PUT", version.to_string(), text(value)),
        None => ("DELETE", "–".to_owned(), html! { "–" }),
    };
    let thing = Thing::Revision(event.key.clone(), event.revision);
    let followed = pane.follow.thing == thing;
    let follow = pane.follow.toggle();
    let onclick = follow.reform(move |_: MouseEvent| thing.clone());
    html! {
        <tr key={place} data-followed={followed.to_string()}>
            <td>{ moment(event.at) }</td>
            <td>{ kind }</td>
            <td>{ text(&event.key) }</td>
            <td>
                <button type="button" aria-pressed={followed.to_string()} {onclick}>
                    { format!("r{}", event.revision.main) }
                </button>
            </td>
            <td>{ version }</td>
            <td>{ value }</td>
        </tr>
    }
}
