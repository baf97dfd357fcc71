//! Shows etcd's in-memory key index (`treeIndex`): each key with its generations, and the revisions
//! in each generation.

use bytes::Bytes;
use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use session::view::{Storage, TreeKey};
use ui_base::drawing::{
    formatting::escape_key,
    geometry::text::elide_key,
    glossary::{FieldTerm, render_glossary_term},
};
use ui_host::{PanelProps, follow::Subject};
use units::Revision;

/// The maximum number of characters of a key that are shown.
const MAX_KEY_CHARS: usize = 24;

/// The maximum number of revisions shown for one generation of a key. The newest ones are shown.
const MAX_REVISIONS_PER_GENERATION: usize = 12;

pub(super) fn render_tree_index(
    view: &Storage,
    pane: &PanelProps,
    at: Option<&(Bytes, Revision)>,
) -> Html {
    let strings = pane.words.storage();
    let omitted = view.keys.saturating_sub(view.tree.len());
    html! {
        <section class="tree-index">
            <h3>{ render_glossary_term(FieldTerm::TreeIndex, "treeIndex") }{ strings.tree_index_note }</h3>
            if view.runs {
                <ul>
                    { for view.tree.iter().map(|key| render_key_generations(key, pane, at)) }
                </ul>
                if omitted > 0 {
                    <p class="muted">{ (strings.more)(omitted) }</p>
                }
            } else {
                <p>{ strings.no_memory }</p>
            }
        </section>
    }
}

fn render_key_generations(
    tree_key: &TreeKey,
    pane: &PanelProps,
    at: Option<&(Bytes, Revision)>,
) -> Html {
    let text = escape_key(&tree_key.key);
    let generation = |(index, revisions): (usize, &Vec<(Revision, bool)>)| {
        let hidden = revisions.len().saturating_sub(MAX_REVISIONS_PER_GENERATION);
        let revisions = revisions.iter().skip(hidden);
        html! {
            <li key={index}>
                if hidden > 0 { <span class="muted">{ format!("{hidden} …") }</span> }
                { for revisions.map(|change| render_revision_button(&tree_key.key, *change, pane, at)) }
            </li>
        }
    };
    html! {
        <li key={text.clone()}>
            <code title={text.clone()}>{ elide_key(&text, MAX_KEY_CHARS) }</code>
            <ol>{ for tree_key.generations.iter().enumerate().map(generation) }</ol>
        </li>
    }
}

fn render_revision_button(
    key: &Bytes,
    (revision, tombstone): (Revision, bool),
    pane: &PanelProps,
    at: Option<&(Bytes, Revision)>,
) -> Html {
    let followed = at.is_some_and(|(followed_key, at)| followed_key == key && *at == revision);
    let target = Subject::of_change((key.clone(), revision));
    let onclick = pane
        .follow
        .toggle_callback()
        .reform(move |_: MouseEvent| target.clone());
    html! {
        <button type="button" class="chip" data-gone={tombstone.to_string()}
            aria-pressed={followed.to_string()} {onclick}>
            { super::revision_label(revision) }
            if tombstone { { "†" } }
        </button>
    }
}
