//! The index of keys: each with its lives, and the revisions of each.

use bytes::Bytes;
use yew::prelude::*;

use crate::{
    Pane,
    figures::key,
    follow::Thing,
    geometry::text::shorten_key,
    terms::{FieldTerm, explained},
};
use session::view::{Storage, TreeKey};
use units::Revision;

/// Characters of a key.
const KEY_MAX: usize = 24;

/// Revisions of one life: the first and the newest.
const REVISIONS_MAX: usize = 12;

pub(super) fn tree(view: &Storage, pane: &Pane, at: Option<&(Bytes, Revision)>) -> Html {
    let said = &pane.words.storage;
    let more = view.keys.saturating_sub(view.tree.len());
    html! {
        <section class="tree-index">
            <h3>{ explained(FieldTerm::TreeIndex, "treeIndex") }{ said.tree }</h3>
            if view.runs {
                <ul>
                    { for view.tree.iter().map(|key| branch(key, pane, at)) }
                </ul>
                if more > 0 {
                    <p class="dim">{ (said.more)(more) }</p>
                }
            } else {
                <p>{ said.no_memory }</p>
            }
        </section>
    }
}

fn branch(tree_key: &TreeKey, pane: &Pane, at: Option<&(Bytes, Revision)>) -> Html {
    let text = key(&tree_key.key);
    let life = |(place, dots): (usize, &Vec<(Revision, bool)>)| {
        let hidden = dots.len().saturating_sub(REVISIONS_MAX);
        let dots = dots.iter().skip(hidden);
        html! {
            <li key={place}>
                if hidden > 0 { <span class="dim">{ format!("{hidden} …") }</span> }
                { for dots.map(|dot| revision(&tree_key.key, *dot, pane, at)) }
            </li>
        }
    };
    html! {
        <li key={text.clone()}>
            <code title={text.clone()}>{ shorten_key(&text, KEY_MAX) }</code>
            <ol>{ for tree_key.generations.iter().enumerate().map(life) }</ol>
        </li>
    }
}

fn revision(
    key: &Bytes,
    (revision, tombstone): (Revision, bool),
    pane: &Pane,
    at: Option<&(Bytes, Revision)>,
) -> Html {
    let followed = at.is_some_and(|(of, at)| of == key && *at == revision);
    let thing = Thing::Revision(key.clone(), revision);
    let onclick = pane
        .follow
        .toggle()
        .reform(move |_: MouseEvent| thing.clone());
    html! {
        <button type="button" data-gone={tombstone.to_string()}
            aria-pressed={followed.to_string()} {onclick}>
            { revision.to_string() }
            if tombstone { { "†" } }
        </button>
    }
}
