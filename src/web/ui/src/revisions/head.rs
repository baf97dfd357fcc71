//! The rows above the lanes: what is read at, which keys, and whose store is looked at.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::{
    i18n::Words,
    icon::{Glyph, icon},
};

/// The rows.
pub struct LanesHead {
    /// The members' names.
    pub members: Vec<AttrValue>,
    /// The member looked at.
    pub member: usize,
    /// Keys alive.
    pub alive: usize,
    /// Keys without a lane.
    pub hidden: usize,
    /// The revision that is read at.
    pub read: u64,
    /// The newest.
    pub newest: u64,
    /// Whether keys are grouped by prefix.
    pub tree: bool,
    /// Whether the newest revisions are out of sight.
    pub scrolled: bool,
    /// Whether earlier revisions can be shown.
    pub earlier: bool,
    /// Whether revisions are drawn smaller than they could be.
    pub zoomed: bool,
    pub words: &'static Words,
    /// Changes what is looked at.
    pub on_look: Callback<Look>,
}

/// A way to look at the keys.
#[derive(Clone, Debug, PartialEq)]
pub enum Look {
    /// At another member's store.
    Member(usize),
    /// At keys like this.
    Filter(String),
    /// At the first key of those.
    First,
    /// As a tree, or flat.
    Tree(bool),
    Earlier,
    Newest,
    /// At more or fewer of them at once.
    Zoom(bool),
    /// As of a revision; none for the newest.
    Read(Option<u64>),
}

/// Chooses the member whose store is looked at.
pub fn picker(
    words: &'static Words,
    names: &[AttrValue],
    chosen: usize,
    choose: &Callback<usize>,
) -> Html {
    let onchange = choose.reform(|event: Event| {
        let select = event.target_unchecked_into::<HtmlSelectElement>();
        usize::try_from(select.selected_index()).unwrap_or(0)
    });
    let option = |(nth, name): (usize, &AttrValue)| {
        html! { <option selected={nth == chosen}>{ name.clone() }</option> }
    };
    html! {
        <label class="store-of">
            <span>{ words.revisions.store_of }</span>
            <select {onchange}>{ for names.iter().enumerate().map(option) }</select>
        </label>
    }
}

/// The filter's field.
fn filter(head: &LanesHead) -> Html {
    let words = &head.words.keys;
    let oninput = head.on_look.reform(|event: InputEvent| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        Look::Filter(field.value())
    });
    let on_look = head.on_look.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        match event.key().as_str() {
            "Enter" => on_look.emit(Look::First),
            "Escape" if !field.value().is_empty() => {
                event.prevent_default();
                field.set_value("");
                on_look.emit(Look::Filter(String::new()));
            }
            _ => {}
        }
    });
    html! {
        <input class="filter" type="text" aria-label={words.filter} title={words.filter_help}
            placeholder="filter --prefix \"\"" spellcheck="false" autocomplete="off"
            autocapitalize="off" {oninput} {onkeydown} />
    }
}

/// A small button.
fn button(head: &LanesHead, text: &'static str, name: &'static str, look: Look) -> Html {
    let onclick = head.on_look.reform(move |_: MouseEvent| look.clone());
    html! {
        <button type="button" class="button" data-kind="quiet" aria-label={name}
            title={name} aria-description="" {onclick}>
            <span aria-hidden="true">{ text }</span>
        </button>
    }
}

/// The rows.
pub fn head(head: &LanesHead) -> Html {
    let (words, keys) = (&head.words.revisions, &head.words.keys);
    let read = head.read;
    let look_at = head.on_look.reform(Look::Member);
    let tree = {
        let look = Look::Tree(!head.tree);
        head.on_look.reform(move |_: MouseEvent| look.clone())
    };
    html! {
        <>
        <div class="lanes-head">
            <span class="read-at">
                { icon(Glyph::Eye) }{ keys.read_at }{ " " }<b>{ format!("r{read}") }</b>
                if read == head.newest {
                    <span class="dim">{ keys.head }</span>
                }
            </span>
            if read != head.newest {
                { button(head, keys.to_head, keys.to_head, Look::Read(None)) }
            }
            { filter(head) }
            <span class="dim">{ (words.alive)(head.alive) }</span>
            if head.hidden > 0 {
                <span class="dim">{ (words.hidden)(head.hidden) }</span>
            }
        </div>
        <div class="lanes-head">
            if head.members.len() > 1 {
                { picker(head.words, &head.members, head.member, &look_at) }
            }
            <button type="button" class="button" data-kind="quiet" onclick={tree}
                aria-pressed={head.tree.to_string()}>{ keys.tree }</button>
            if head.earlier {
                { button(head, "‹", words.earlier, Look::Earlier) }
                { button(head, "−", keys.wider, Look::Zoom(true)) }
            }
            if head.zoomed {
                { button(head, "+", keys.closer, Look::Zoom(false)) }
            }
            if head.scrolled {
                { button(head, words.newest, words.newest, Look::Newest) }
            }
        </div>
        </>
    }
}
