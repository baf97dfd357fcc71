//! The prompt's textarea, whose text is the browser's: reading it, and the few ways to write.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::{browser, focus};

/// The field grows to so many rows.
const ROWS_MAX: u32 = 8;

/// The field, which may not be there yet.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Field(pub(super) NodeRef);

impl Field {
    fn element(&self) -> Option<HtmlTextAreaElement> {
        browser::window()?;
        self.0.cast()
    }

    /// All of its text.
    pub(super) fn text(&self) -> String {
        self.element()
            .map_or_else(String::new, |element| element.value())
    }

    /// The text before and after the selection.
    pub(super) fn around_selection(&self) -> (String, String) {
        let Some(field) = self.element() else {
            return (String::new(), String::new());
        };
        let units: Vec<u16> = field.value().encode_utf16().collect();
        let place = |number: Option<u32>| {
            number
                .and_then(|number| usize::try_from(number).ok())
                .unwrap_or(units.len())
                .min(units.len())
        };
        let start = place(field.selection_start().ok().flatten());
        let end = place(field.selection_end().ok().flatten()).max(start);
        (
            String::from_utf16_lossy(&units[..start]),
            String::from_utf16_lossy(&units[end..]),
        )
    }

    /// Whether some of its text is selected.
    pub(super) fn has_selection(&self) -> bool {
        self.element()
            .is_some_and(|element| element.selection_start() != element.selection_end())
    }

    /// Writes a text with the caret between its parts.
    pub(super) fn write(&self, before: &str, after: &str) {
        let Some(field) = self.element() else { return };
        let text = format!("{before}{after}");
        if field.value() != text {
            field.set_value(&text);
        }
        if !after.is_empty() {
            let caret = u32::try_from(before.encode_utf16().count()).unwrap_or(u32::MAX);
            drop(field.set_selection_range(caret, caret));
        }
        self.grow();
    }

    /// As many rows as its text takes.
    pub(super) fn grow(&self) {
        if let Some(field) = self.element() {
            let lines = field.value().matches('\n').count() + 1;
            let rows = u32::try_from(lines).unwrap_or(ROWS_MAX);
            let rows = if browser::supports("field-sizing: content") {
                rows // The style sheet adds those of long lines.
            } else {
                field.set_rows(1);
                let (text, row) = (field.scroll_height(), field.client_height().max(1));
                rows.max((text / row).unsigned_abs())
            };
            field.set_rows(rows.min(ROWS_MAX));
        }
    }

    /// Gives it the focus.
    pub(super) fn focus(&self) {
        if let Some(field) = self.element() {
            focus::write_at(&field);
        }
    }
}
