//! The Storage tab, which shows a member's memory and disk: the progress of its WAL, in-memory
//! state and database file, the file's pages, the raw bytes of a bucket, and the key index.
//!
//! The tab only displays the view that `session` provides.

mod bucket;
mod file;
mod picker;
mod tree;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use picker::render_member_picker;
use session::view::StorageQuery;
use ui_base::{
    drawing::{geometry::Size, measure::use_size},
    platform::browser,
};
use ui_host::{PanelProps, follow::Subject, host::Session};
use units::Revision;

/// The panel size to use until the panel has been measured.
const DEFAULT_SIZE: Size = Size::new(480.0, 600.0);

/// The margin on the left and right of each diagram, in pixels.
const MARGIN: f64 = 12.0;

/// Names a change as the other panels do. Later changes of one transaction add their sub-revision.
fn revision_label(Revision { main, sub }: Revision) -> String {
    match sub {
        0 => format!("rev {main}"),
        _ => format!("rev {main}.{sub}"),
    }
}

/// Returns `false` on the first render, then re-renders in the next browser task and returns
/// `true`. Callers defer expensive content until then, so that the panel opens immediately. Outside
/// a browser, always returns `true`.
#[hook]
fn use_deferred_render() -> bool {
    let is_ready = use_state_eq(|| browser::window().is_none());
    let setter = is_ready.setter();
    use_effect_with((), move |()| {
        spawn_local(async move {
            browser::sleep_ms(0).await;
            setter.set(true);
        });
    });
    *is_ready
}

/// The tab that shows the storage internals of one member.
#[component]
pub fn Storage(pane: &PanelProps) -> Html {
    let body = use_node_ref();
    let size = use_size(&body, DEFAULT_SIZE);
    let renders_all = use_deferred_render();
    let bucket = use_state_eq(|| "key");
    // The selected row, for buckets whose rows are not revisions.
    let row = use_state_eq(|| None::<usize>);
    let member = use_state_eq(|| None);
    let query = StorageQuery {
        member: member.unwrap_or_else(|| pane.host.read(Session::best_informed_member)),
        bucket: *bucket,
        at: pane.follow.change.clone(),
    };
    let view = pane.host.read(|session| session.storage(&query));
    let cluster = pane.host.cluster();
    let members = cluster.members.iter();
    let names: Vec<AttrValue> = members.map(|member| member.name.clone().into()).collect();
    let name = names.get(query.member).cloned().unwrap_or_default();
    let strings = pane.words;
    let width = (size.w - 2.0 * MARGIN).max(160.0);
    let on_select_bucket = {
        let row = row.clone();
        Callback::from(move |text: &'static str| {
            bucket.set(text);
            row.set(None);
        })
    };
    let follow = pane.follow.select.clone();
    let on_select_row = {
        let (rows, row) = (view.rows.clone(), row.clone());
        Callback::from(move |index: usize| {
            row.set(Some(index));
            if let Some(change) = rows.get(index).and_then(|row| row.change.clone()) {
                follow.emit(Some(Subject::of_change(change)));
            }
        })
    };
    let selected = match &query.at {
        Some(at) if query.bucket == "key" => view
            .rows
            .iter()
            .position(|row| row.change.as_ref() == Some(at)),
        _ => *row,
    };
    let on_select_member = Callback::from(move |index| member.set(Some(index)));
    html! {
        <div class="storage" ref={body} data-testid="storage">
            <div class="storage-head">
                { render_member_picker(strings, &names, query.member, &on_select_member) }
                <p>{ (strings.storage().recovery)(&name, view.runs, &view.reach) }</p>
            </div>
            { file::render_progress_bars(&view, &name, width, strings) }
            { bucket::render_bucket_buttons(&view, query.bucket, &on_select_bucket, strings) }
            { bucket::render_bucket_rows(&view, selected, &on_select_row, strings) }
            if renders_all {
                { tree::render_tree_index(&view, pane, query.at.as_ref()) }
                { file::render_page_map(&view.file, width, strings) }
            }
        </div>
    }
}
