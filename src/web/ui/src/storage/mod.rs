//! A member's memory and disk: how far log, memory and file are, the file's pages, a bucket's bytes
//! and the index of keys.
//!
//! It draws what `session` says and decides nothing.

mod bucket;
mod file;
mod tree;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    Pane, browser,
    follow::Thing,
    geometry::Size,
    measure::use_size,
    revisions::{followed, picker::picker},
};
use session::view::StorageSight;

/// What is drawn before the panel is measured.
const SIZE: Size = Size::new(480.0, 600.0);

/// Left and right of a drawing.
const MARGIN: f64 = 12.0;

/// Whether the first part has been drawn: the rest comes with the next task, so that the panel
/// opens at once.
#[hook]
fn use_rest_of_it() -> bool {
    let drawn = use_state_eq(|| browser::window().is_none());
    let next = drawn.setter();
    use_effect_with((), move |()| {
        spawn_local(async move {
            browser::pause(0).await;
            next.set(true);
        });
    });
    *drawn
}

/// The panel.
#[component]
pub fn Storage(pane: &Pane) -> Html {
    let body = use_node_ref();
    let size = use_size(&body, SIZE);
    let whole = use_rest_of_it();
    let bucket = use_state_eq(|| "key");
    // A row of a bucket without revisions.
    let row = use_state_eq(|| None::<usize>);
    let sight = StorageSight {
        member: pane.follow.member,
        bucket: *bucket,
        at: followed(&pane.follow),
    };
    let view = pane.host.read(|session| session.storage(&sight));
    let cluster = pane.host.cluster();
    let members = cluster.members.iter();
    let names: Vec<AttrValue> = members.map(|member| member.name.clone().into()).collect();
    let name = names.get(sight.member).cloned().unwrap_or_default();
    let words = pane.words;
    let width = (size.w - 2.0 * MARGIN).max(160.0);
    let choose_bucket = {
        let row = row.clone();
        Callback::from(move |text: &'static str| {
            bucket.set(text);
            row.set(None);
        })
    };
    let follow = pane.follow.choose.clone();
    let choose_row = {
        let (rows, row) = (view.rows.clone(), row.clone());
        Callback::from(move |place: usize| {
            row.set(Some(place));
            if let Some((key, revision)) = rows.get(place).and_then(|row| row.change.clone()) {
                follow.emit(Thing::Revision(key, revision));
            }
        })
    };
    let chosen = match &sight.at {
        Some(at) if sight.bucket == "key" => view
            .rows
            .iter()
            .position(|row| row.change.as_ref() == Some(at)),
        _ => *row,
    };
    let look_at = pane.follow.look_at.reform(Some);
    html! {
        <div class="storage" ref={body} data-testid="storage">
            <div class="storage-head">
                { picker(words, &names, sight.member, &look_at) }
                <p>{ (words.storage.left)(&name, view.runs, &view.reach) }</p>
            </div>
            { file::reach(&view, &name, width, words) }
            { bucket::buckets(&view, sight.bucket, &choose_bucket, words) }
            { bucket::rows(&view, chosen, &choose_row, words) }
            if whole {
                { tree::tree(&view, pane, sight.at.as_ref()) }
                { file::pages(&view.file, width, words) }
            }
        </div>
    }
}
