//! Reads and writes the prompt's textarea. The browser owns the text, not Yew.

use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use ui_base::platform::{browser, focus};

/// The maximum height of the textarea, in rows.
const MAX_ROWS: u32 = 12;

/// Whether the focus is in a prompt that contains text. That stays true while the user reads another window.
/// The partial wasm modules do not contain the code that pauses the clock, so they always return `false`.
pub(super) fn is_typing_command() -> bool {
    browser::document()
        .filter(|_| !browser::is_partly_loaded())
        .and_then(|document| document.active_element())
        .and_then(|element| {
            focus::closest(&element, ".prompt-field")?
                .query_selector("textarea")
                .ok()?
        })
        .and_then(|element| element.dyn_into::<HtmlTextAreaElement>().ok())
        .is_some_and(|field| !field.value().trim().is_empty())
}

/// A handle to the prompt's textarea, which may not be mounted yet.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct PromptField(pub(super) NodeRef);

impl PromptField {
    fn element(&self) -> Option<HtmlTextAreaElement> {
        browser::window()?;
        self.0.cast()
    }

    /// Returns the textarea's text, or an empty string if it is not mounted.
    pub(super) fn text(&self) -> String {
        self.element()
            .map_or_else(String::new, |element| element.value())
    }

    /// Returns the text before the selection and the text after it.
    pub(super) fn text_around_selection(&self) -> (String, String) {
        let Some(field) = self.element() else {
            return (String::new(), String::new());
        };
        let units: Vec<u16> = field.value().encode_utf16().collect();
        let clamp_offset = |number: Option<u32>| {
            number
                .and_then(|number| usize::try_from(number).ok())
                .unwrap_or(units.len())
                .min(units.len())
        };
        let start = clamp_offset(field.selection_start().ok().flatten());
        let end = clamp_offset(field.selection_end().ok().flatten()).max(start);
        (
            String::from_utf16_lossy(&units[..start]),
            String::from_utf16_lossy(&units[end..]),
        )
    }

    /// Whether any text in the textarea is selected.
    pub(super) fn has_selection(&self) -> bool {
        self.element()
            .is_some_and(|element| element.selection_start() != element.selection_end())
    }

    /// Sets the textarea's text, placing the caret between `before` and `after`.
    pub(super) fn set_text(&self, before: &str, after: &str) {
        let Some(field) = self.element() else { return };
        let text = format!("{before}{after}");
        if field.value() != text {
            field.set_value(&text);
        }
        if !after.is_empty() {
            let caret = u32::try_from(before.encode_utf16().count()).unwrap_or(u32::MAX);
            drop(field.set_selection_range(caret, caret));
        }
        self.fit_to_content();
    }

    /// Resizes the textarea to fit its text, up to `MAX_ROWS` rows.
    pub(super) fn fit_to_content(&self) {
        if let Some(field) = self.element() {
            let lines = field.value().matches('\n').count() + 1;
            let rows = u32::try_from(lines).unwrap_or(MAX_ROWS);
            let rows = if browser::supports_css("field-sizing: content") {
                rows // The style sheet adds rows for wrapped lines.
            } else {
                field.set_rows(1);
                let (text, row) = (field.scroll_height(), field.client_height().max(1));
                rows.max((text / row).unsigned_abs())
            };
            field.set_rows(rows.min(MAX_ROWS));
        }
    }

    pub(super) fn select_all(&self) {
        if let Some(field) = self.element() {
            drop(field.set_selection_range(0, u32::MAX));
        }
    }

    pub(super) fn has_focus(&self) -> bool {
        self.element()
            .is_some_and(|field| field.matches(":focus").unwrap_or(false))
    }

    /// Focuses the field also on a touch screen, which opens its keyboard or keeps it open.
    pub(super) fn take_focus(&self) {
        drop(self.element().map(|field| field.focus()));
    }

    pub(super) fn focus(&self) {
        if let Some(field) = self.element() {
            focus::focus_unless_touch(&field);
        }
    }
}
