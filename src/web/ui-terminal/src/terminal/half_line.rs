//! Hides the line that the top edge of a shell cuts through, so that the shell shows whole lines only.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use ui_base::platform::browser;

/// The share of a line's height that is blank space above its letters.
const BLANK_SHARE: f64 = 0.15;

/// The row whose cut line is hidden, if any.
#[derive(Default)]
pub(super) struct HalfLine(Option<HtmlElement>);

impl HalfLine {
    pub(super) fn show(&mut self) {
        if let Some(row) = self.0.take() {
            row.style().remove_property("clip-path").ok();
        }
    }

    /// Clipping the row moves nothing. The partial wasm modules do not contain this code.
    pub(super) fn hide(&mut self, scroller: &Element) {
        self.show();
        if !browser::is_partly_loaded() && scroller.scroll_top() > 0 {
            self.0 = clip_top_row(scroller);
        }
    }
}

fn clip_top_row(scroller: &Element) -> Option<HtmlElement> {
    let edge = scroller.get_bounding_client_rect().top();
    let rows = scroller.query_selector_all(".row").ok()?;
    let (row, area) = (0..rows.length())
        .rev()
        .filter_map(|index| rows.get(index)?.dyn_into::<HtmlElement>().ok())
        .map(|row| {
            let area = row.get_bounding_client_rect();
            (row, area)
        })
        .find(|(_, area)| area.height() > 0.0 && area.top() < edge)?;
    let style = browser::window()?.get_computed_style(&row).ok()??;
    let line_height = style.get_property_value("line-height").ok()?;
    let line_height: f64 = line_height.strip_suffix("px")?.parse().ok()?;
    // A row's padding is shared among its lines.
    let pitch = area.height() / (area.height() / line_height).round().max(1.0);
    let hidden = ((edge - area.top()) / pitch - BLANK_SHARE).ceil() * pitch;
    // The other edges are far outside, because a table can be wider than its row.
    let clip = format!("inset({}px -9999px 0)", hidden as i32);
    row.style().set_property("clip-path", &clip).ok()?;
    Some(row)
}
