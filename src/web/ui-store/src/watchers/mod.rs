//! The Watchers tab: each watcher on its own revision axis, and the events that clients received
//! most recently.
//!
//! It only renders the view that `session` provides.

mod axis;

use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use session::view::{self, WatchEvent, WatcherSyncState};
use ui_base::{
    drawing::{
        formatting::{escape_bytes, format_seconds},
        geometry::{Size, text::elide_middle},
        glossary::{FieldTerm, field_name_with_glossary, render_glossary_term},
        measure::use_size,
        pieces::render_empty_state,
    },
    i18n::Strings,
};
use ui_host::{PanelProps, follow::Subject, host::Session};

/// The size used before the panel has been measured.
const DEFAULT_SIZE: Size = Size::new(480.0, 600.0);

/// The margin on each side of an axis, in pixels.
const MARGIN: f64 = 12.0;

/// The maximum number of characters of a key or value shown in a table cell.
const MAX_CELL_CHARS: usize = 24;

/// The Watchers tab of the inspector.
#[component]
pub fn Watchers(pane: &PanelProps) -> Html {
    let view = pane.host.read(Session::watchers);
    let body = use_node_ref();
    let size = use_size(&body, DEFAULT_SIZE);
    let strings = pane.words;
    let inner = if view.all.is_empty() {
        let line = "etcdctl watch hello --rev=1";
        let labels = strings.watchers();
        render_empty_state(
            labels.empty_state,
            labels.run_this,
            line,
            &pane.host.make_run_line_callback(),
        )
    } else {
        let cluster = pane.host.cluster();
        let width = (size.w - 2.0 * MARGIN).max(160.0);
        let cards = view.all.iter().enumerate();
        html! {
            <>
                <p class="watchers-head">{ (strings.watchers().count)(view.all.len(), view.head) }</p>
                {
                    for cards.map(|(index, watcher)| {
                        render_watcher_card(watcher, index, &cluster, view.head, width, strings)
                    })
                }
                { render_watch_events_table(&view.events, pane) }
            </>
        }
    };
    html! { <div class="watchers" ref={body} data-testid="watchers">{ inner }</div> }
}

/// Renders one watcher: its command, sync state, revision axis, serving member and progress.
fn render_watcher_card(
    watcher: &view::Watcher,
    index: usize,
    cluster: &view::Cluster,
    head: u64,
    width: f64,
    strings: &'static Strings,
) -> Html {
    let labels = strings.watchers();
    let member = watcher
        .member
        .map_or("–", |index| cluster.member_name(index));
    let pace = match watcher.pace {
        WatcherSyncState::Synced { member_at } if member_at >= head => "synced",
        WatcherSyncState::Synced { .. } => "behind",
        WatcherSyncState::Unsynced => "unsynced",
        WatcherSyncState::Victim => "victim",
        WatcherSyncState::Unserved => "unserved",
    };
    let sync_state = (labels.state)(watcher.pace);
    let sync_state = match watcher.pace {
        WatcherSyncState::Synced { .. } => render_glossary_term(FieldTerm::Synced, sync_state),
        WatcherSyncState::Unsynced => render_glossary_term(FieldTerm::Unsynced, sync_state),
        WatcherSyncState::Victim => render_glossary_term(FieldTerm::Victim, sync_state),
        WatcherSyncState::Unserved => html! { sync_state },
    };
    let received = (labels.received)(watcher.got.events, watcher.got.batches);
    html! {
        <section key={index} class="watcher" data-pace={pace}>
            <h3>
                <code>{ &watcher.title }</code>
                <span class="watcher-pace">{ sync_state }</span>
            </h3>
            { axis::render_watcher_axis(watcher, width, strings) }
            <p>
                <span>{ (labels.route)(&strings.shell_name(&watcher.shell), member) }</span>
                <span>{ (labels.next)(watcher.next) }</span>
                <span>{ received }</span>
                <span class="watcher-how">{ (labels.progress)(watcher, head) }</span>
            </p>
        </section>
    }
}

/// Renders the table of recently delivered watch events. Clicking a revision highlights it in every
/// panel.
fn render_watch_events_table(all: &[WatchEvent], pane: &PanelProps) -> Html {
    if all.is_empty() {
        return Html::default();
    }
    let labels = pane.words.watchers();
    let columns = labels.columns.iter();
    html! {
        <table class="dense-table watch-events">
            <caption>{ labels.events }</caption>
            <thead>
                <tr>
                    { for columns.map(|name| html! { <th scope="col">{ field_name_with_glossary(name) }</th> }) }
                </tr>
            </thead>
            <tbody>
                { for all.iter().enumerate().map(|(index, sent)| render_watch_event_row(sent, index, pane)) }
            </tbody>
        </table>
    }
}

fn render_watch_event_row(event: &WatchEvent, index: usize, pane: &PanelProps) -> Html {
    let text = |value: &[u8]| {
        let full_text = escape_bytes(value);
        html! { <code title={full_text.clone()}>{ elide_middle(&full_text, MAX_CELL_CHARS) }</code> }
    };
    let (kind, version, value) = match &event.put {
        Some((version, value)) => ("PUT", version.to_string(), text(value)),
        None => ("DELETE", "–".to_owned(), html! { "–" }),
    };
    let target = Subject::of_change((event.key.clone(), event.revision));
    let followed = pane.follow.is_traced(&target);
    let follow = pane.follow.toggle_callback();
    let onclick = follow.reform(move |_: MouseEvent| target.clone());
    html! {
        <tr key={index} data-followed={followed.to_string()}>
            <td>{ format_seconds(event.at) }</td>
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
