//! Connects the editor's textarea to [`Vi`]: forwards keys and command lines to it, and displays
//! the result.
//!
//! Text is entered directly into the textarea, so keyboard, touch and clipboard input all work the
//! same way.

use std::{cell::RefCell, rc::Rc};

use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::vi::{Buffer, Effect, Status, Vi};
use crate::i18n::TerminalStrings as _;
use ui_base::{
    i18n::Strings,
    platform::{announce::Announcement, keys::key_name},
};

/// The vi state, together with the DOM elements and callbacks that it operates on.
#[derive(Clone)]
pub(super) struct ViBinding {
    pub(super) field: NodeRef,
    /// The input for commands that start with `:` or `/`.
    pub(super) command_line: NodeRef,
    pub(super) vi: Rc<RefCell<Vi>>,
    pub(super) status: UseStateHandle<Status>,
    /// Writes the file and returns whether that succeeded.
    pub(super) write: Callback<String, bool>,
    pub(super) close: Callback<()>,
}

/// Returns the length in UTF-16 code units, which browsers use for text offsets.
fn utf16_len(chars: &[char]) -> u32 {
    let units: usize = chars.iter().map(|ch| ch.len_utf16()).sum();
    u32::try_from(units).unwrap_or(u32::MAX)
}

fn read_buffer(field: &HtmlTextAreaElement) -> Buffer {
    let text: Vec<char> = field.value().chars().collect();
    let caret = field.selection_start().ok().flatten().unwrap_or(0);
    let mut before = 0;
    let chars = text.iter().take_while(|ch| {
        before += utf16_len(&[**ch]);
        before <= caret
    });
    let cursor = chars.count();
    Buffer { text, cursor }
}

/// Copies a buffer's text and cursor into the textarea. In normal mode, the character under the
/// cursor is selected to imitate a block cursor.
fn write_buffer(field: &HtmlTextAreaElement, buffer: &Buffer, is_inserting: bool) {
    let text: String = buffer.text.iter().collect();
    if field.value() != text {
        let top = field.scroll_top();
        field.set_value(&text);
        field.set_scroll_top(top);
    }
    let from = utf16_len(&buffer.text[..buffer.cursor]);
    let ch = buffer.text.get(buffer.cursor).filter(|ch| **ch != '\n');
    let cursor_width = ch
        .filter(|_| !is_inserting)
        .map_or(0, |one| utf16_len(&[*one]));
    field.set_selection_range(from, from + cursor_width).ok();
    // Browsers scroll to the caret only when the user types.
    let count_rows = |chars: &[char]| {
        let newlines = chars.iter().filter(|ch| **ch == '\n').count();
        i32::try_from(newlines).unwrap_or(i32::MAX - 1)
    };
    let row_height = field.scroll_height() / (count_rows(&buffer.text) + 1);
    let top = row_height.saturating_mul(count_rows(&buffer.text[..buffer.cursor]));
    let (scroll_top, view_height) = (field.scroll_top(), field.client_height());
    if top < scroll_top || top + 2 * row_height > scroll_top + view_height {
        field.set_scroll_top((top - view_height / 2).max(0));
    }
}

impl ViBinding {
    /// Runs a vi operation on the textarea's contents and displays the result, then saves or closes
    /// the file if the operation requests it.
    pub(super) fn apply_edit(&self, edit: impl FnOnce(&mut Vi, &mut Buffer) -> Effect) {
        let Some(field) = self.field.cast::<HtmlTextAreaElement>() else {
            return;
        };
        let mut buffer = read_buffer(&field);
        let mut vi = self.vi.borrow_mut();
        let mut effect = edit(&mut vi, &mut buffer);
        if matches!(effect, Effect::Write | Effect::WriteAndQuit) {
            // Like vi, end the last line with a newline.
            if buffer.text.last().is_some_and(|ch| *ch != '\n') {
                buffer.text.push('\n');
            }
            if self.write.emit(buffer.text.iter().collect()) {
                vi.saved.clone_from(&buffer.text);
            } else {
                effect = Effect::Continue;
            }
        }
        write_buffer(&field, &buffer, vi.is_inserting());
        self.status.set(vi.status.clone());
        drop(vi);
        if matches!(effect, Effect::Quit | Effect::WriteAndQuit) {
            self.close.emit(());
        }
    }

    /// Handles a key press in the textarea. Keys that vi does not use keep their default browser
    /// behavior.
    pub(super) fn on_keydown(&self, event: &KeyboardEvent) {
        let key = key_name(event);
        let control = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
        let is_inserting = self.vi.borrow().is_inserting();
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
            "r" if control && !is_inserting => self.apply_edit(|vi, buffer| {
                vi.redo(buffer);
                Effect::Continue
            }),
            _ if control => return,
            "Tab" if is_inserting && !event.shift_key() => self.apply_edit(|_, buffer| {
                buffer.text.splice(buffer.cursor..buffer.cursor, [' ', ' ']);
                buffer.cursor += 2;
                Effect::Continue
            }),
            _ if is_inserting => return,
            ":" | "/" => self.open_command_line(&key),
            _ if command.chars().count() == 1 => {
                self.apply_edit(|vi, buffer| vi.handle_key(command, buffer));
            }
            _ => return,
        }
        event.prevent_default();
    }

    fn escape(&self) {
        self.apply_edit(|vi, buffer| {
            vi.escape(buffer);
            Effect::Continue
        });
    }

    /// Switches to insert mode when text arrives in the textarea by any means.
    pub(super) fn on_input(&self) {
        let mut vi = self.vi.borrow_mut();
        vi.on_text_input();
        self.status.set(vi.status.clone());
    }

    /// Enters insert mode on a tap, because a touch user has no `i` key to press.
    pub(super) fn on_tap(&self, event: &PointerEvent) {
        if event.pointer_type() == "touch" {
            self.on_input();
        }
    }

    fn open_command_line(&self, prefix: &str) {
        if let Some(line) = self.command_line.cast::<HtmlInputElement>() {
            line.set_value(prefix);
            line.focus().ok();
        }
    }

    /// Handles a key press in the `:` or `/` command line.
    pub(super) fn on_command_line_keydown(&self, event: &KeyboardEvent) {
        event.stop_propagation();
        let Some(line) = self.command_line.cast::<HtmlInputElement>() else {
            return;
        };
        let text = line.value();
        let submitted = match key_name(event).as_str() {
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
        if let Some(text) = submitted {
            self.apply_edit(|vi, buffer| vi.run_command_line(&text, buffer));
        }
    }
}

/// Renders vi's bottom line: the command line input, and the current mode or message.
pub(super) fn render_vi_status_line(strings: &Strings, modal: &ViBinding) -> Html {
    let strings = strings.terminal();
    let status = match &*modal.status {
        Status::Normal => strings.editor_commands.to_owned(),
        Status::Insert => strings.editor_insert.to_owned(),
        Status::Unknown(binding) => (strings.editor_unknown)(binding),
        Status::Message(text) => text.clone(),
    };
    let binding = modal.clone();
    let onkeydown =
        Callback::from(move |event: KeyboardEvent| binding.on_command_line_keydown(&event));
    html! {
        <p class="vi">
            // The input is always rendered, because the next key press can arrive before a
            // re-render.
            <input ref={modal.command_line.clone()} type="text" tabindex="-1" aria-label={strings.editor_line}
                spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" {onkeydown} />
            <span>{ &status }</span><Announcement text={status} />
        </p>
    }
}
