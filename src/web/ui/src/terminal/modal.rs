//! The editor's field as vi has it: keys and lines go to [`Vi`], and what comes of them shows.
//!
//! Text is typed into the field itself, by keys, by touch or from the clipboard alike.

use std::{cell::RefCell, rc::Rc};

use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::vi::{Foot, Page, Then, Vi};
use crate::{i18n::Words, voice::Aloud};

/// What the keys of the field work on.
#[derive(Clone)]
pub(super) struct Modal {
    pub(super) field: NodeRef,
    /// Where a line that begins with `:` or `/` is typed.
    pub(super) line: NodeRef,
    pub(super) vi: Rc<RefCell<Vi>>,
    pub(super) foot: UseStateHandle<Foot>,
    /// Writes the file; whether it did.
    pub(super) write: Callback<String, bool>,
    pub(super) close: Callback<()>,
}

/// The units of UTF-16 that the browser counts letters by.
fn units(letters: &[char]) -> u32 {
    let units: usize = letters.iter().map(|letter| letter.len_utf16()).sum();
    u32::try_from(units).unwrap_or(u32::MAX)
}

fn page(field: &HtmlTextAreaElement) -> Page {
    let text: Vec<char> = field.value().chars().collect();
    let place = field.selection_start().ok().flatten().unwrap_or(0);
    let mut before = 0;
    let letters = text.iter().take_while(|letter| {
        before += units(&[**letter]);
        before <= place
    });
    let at = letters.count();
    Page { text, at }
}

/// Shows a page; where keys are commands, the cursor is the letter that it stands on.
fn show(field: &HtmlTextAreaElement, page: &Page, inserts: bool) {
    let text: String = page.text.iter().collect();
    if field.value() != text {
        let top = field.scroll_top();
        field.set_value(&text);
        field.set_scroll_top(top);
    }
    let from = units(&page.text[..page.at]);
    let letter = page.text.get(page.at).filter(|letter| **letter != '\n');
    let wide = letter.filter(|_| !inserts).map_or(0, |one| units(&[*one]));
    field.set_selection_range(from, from + wide).ok();
    // Browsers follow only what is typed.
    let rows = |letters: &[char]| {
        let ends = letters.iter().filter(|letter| **letter == '\n').count();
        i32::try_from(ends).unwrap_or(i32::MAX - 1)
    };
    let row = field.scroll_height() / (rows(&page.text) + 1);
    let top = row.saturating_mul(rows(&page.text[..page.at]));
    let (seen, high) = (field.scroll_top(), field.client_height());
    if top < seen || top + 2 * row > seen + high {
        field.set_scroll_top((top - high / 2).max(0));
    }
}

impl Modal {
    /// Lets vi do something with the page, and shows what came of it.
    pub(super) fn change(&self, act: impl FnOnce(&mut Vi, &mut Page) -> Then) {
        let Some(field) = self.field.cast::<HtmlTextAreaElement>() else {
            return;
        };
        let mut page = page(&field);
        let mut vi = self.vi.borrow_mut();
        let mut then = act(&mut vi, &mut page);
        if matches!(then, Then::Writes | Then::WritesAndLeaves) {
            // The last line has an end, too.
            if page.text.last().is_some_and(|letter| *letter != '\n') {
                page.text.push('\n');
            }
            if self.write.emit(page.text.iter().collect()) {
                vi.saved.clone_from(&page.text);
            } else {
                then = Then::Stays;
            }
        }
        show(&field, &page, vi.inserts());
        self.foot.set(vi.foot.clone());
        drop(vi);
        if matches!(then, Then::Leaves | Then::WritesAndLeaves) {
            self.close.emit(());
        }
    }

    /// A key in the field; what is none of vi's is the browser's.
    pub(super) fn key(&self, event: &KeyboardEvent) {
        let key = event.key();
        let control = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
        let inserts = self.vi.borrow().inserts();
        let command = match key.as_str() {
            "ArrowLeft" | "Backspace" => "h",
            "ArrowRight" => "l",
            "ArrowDown" | "Enter" => "j",
            "ArrowUp" => "k",
            "Home" => "0",
            "End" => "$",
            "Delete" => "x",
            key => key,
        };
        match key.as_str() {
            "Escape" => self.escape(),
            "[" if control => self.escape(),
            "r" if control && !inserts => self.change(|vi, page| {
                vi.redo(page);
                Then::Stays
            }),
            _ if control => return,
            "Tab" if inserts && !event.shift_key() => self.change(|_, page| {
                page.text.splice(page.at..page.at, [' ', ' ']);
                page.at += 2;
                Then::Stays
            }),
            _ if inserts => return,
            ":" | "/" => self.begin_line(&key),
            _ if command.chars().count() == 1 => self.change(|vi, page| vi.key(command, page)),
            _ => return,
        }
        event.prevent_default();
    }

    fn escape(&self) {
        self.change(|vi, page| {
            vi.escape(page);
            Then::Stays
        });
    }

    /// Text came into the field, by whatever way.
    pub(super) fn input(&self) {
        let mut vi = self.vi.borrow_mut();
        vi.takes_text();
        self.foot.set(vi.foot.clone());
    }

    /// A finger has no key `i`: it begins to type where it taps.
    pub(super) fn tap(&self, event: &PointerEvent) {
        if event.pointer_type() == "touch" {
            self.input();
        }
    }

    fn begin_line(&self, sign: &str) {
        if let Some(line) = self.line.cast::<HtmlInputElement>() {
            line.set_value(sign);
            line.focus().ok();
        }
    }

    /// A key in the line at the foot.
    pub(super) fn line_key(&self, event: &KeyboardEvent) {
        event.stop_propagation();
        let Some(line) = self.line.cast::<HtmlInputElement>() else {
            return;
        };
        let text = line.value();
        let done = match event.key().as_str() {
            "Enter" => Some(text),
            "Escape" => None,
            "Backspace" if text.chars().count() <= 1 => None,
            _ => return,
        };
        event.prevent_default();
        line.set_value("");
        if let Some(field) = self.field.cast::<HtmlTextAreaElement>() {
            field.focus().ok();
        }
        if let Some(text) = done {
            self.change(|vi, page| vi.line(&text, page));
        }
    }
}

/// The line at the foot: how it stands, or what is typed there.
pub(super) fn foot(words: &Words, modal: &Modal) -> Html {
    let words = &words.terminal;
    let told = match &*modal.foot {
        Foot::Commands => words.editor_commands.to_owned(),
        Foot::Insert => words.editor_insert.to_owned(),
        Foot::Unknown(keys) => (words.editor_unknown)(keys),
        Foot::Says(text) => text.clone(),
    };
    let keys = modal.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| keys.line_key(&event));
    html! {
        <p class="vi">
            // It is always there: the next letter comes before the page is drawn anew.
            <input ref={modal.line.clone()} type="text" tabindex="-1" aria-label={words.editor_line}
                spellcheck="false" autocapitalize="off" autocomplete="off" {onkeydown} />
            <span>{ &told }</span><Aloud text={told} />
        </p>
    }
}
