//! Chooses the width of each revision's column, so that short-lived values stay readable. A column
//! reaches from its revision to the next one, and the last column reaches to the *now* line.

use super::{layout::StoreLayout, watches};
use session::view::{Ending, StoreActivity, StoreView, WatchLane};
use ui_base::{
    drawing::{
        formatting,
        geometry::text::{mono_width, sans_width},
    },
    i18n::store::Store as Words,
};

/// The width of revision 1, which is the empty store and needs no space for a value.
const EMPTY_STORE_WIDTH: f64 = 36.0;
const MIN_WIDTH: f64 = 28.0;

impl StoreLayout {
    /// Returns the width that each column needs to show the start of its values, and its events.
    pub(super) fn needed_column_widths(
        &self,
        view: &StoreView,
        activity: &StoreActivity,
        strings: &Words,
    ) -> Vec<f64> {
        let (first, last) = view.window;
        let column = |revision: u64| (revision.clamp(first, last + 1) - first) as usize;
        let mut widths =
            vec![MIN_WIDTH.max(sans_width(&last.to_string(), 14.0) + 10.0); column(last) + 1];
        widths[column(last)] = if self.is_narrow {
            62.0
        } else {
            (self.font * 5.0).max(84.0)
        };
        for lane in &activity.watches {
            for event in &lane.events {
                let width = &mut widths[column(event.revision)];
                *width = width.max(watches::column_width(lane, *event, strings));
            }
        }
        // A connection that opened after the newest revision needs room for its band.
        let has_new_band = |lane: &WatchLane| lane.connections.last() == Some(&(last, None));
        if activity.watches.iter().any(has_new_band) && !self.is_narrow {
            widths[column(last)] += 30.0;
        }
        let longest = if self.is_narrow { 60.0 } else { 76.0 };
        let mut spans = Vec::new();
        for value in view.rows.iter().flat_map(|row| &row.values) {
            let text = formatting::truncate_and_escape_bytes(&value.value, 16).0;
            let text = if text.is_empty() {
                strings.empty_value
            } else {
                &text
            };
            let (end, padding) = match value.end {
                Some((end, Ending::Overwritten)) => (end, self.dot_inset() + 7.0),
                Some((end, _)) => (end, self.tombstone_radius() + 9.0),
                None => (u64::MAX, 4.0),
            };
            let needed = self.text_offset() + mono_width(text, 12.2).min(longest) + padding;
            spans.push((column(value.mod_revision), column(end), needed));
        }
        // Widen for the shortest-lived values first, because the others can share that space.
        for length in 1..=4 {
            for &(start, end, needed) in spans.iter().filter(|span| span.0 + length == span.1) {
                let missing = needed - widths[start..end].iter().sum::<f64>();
                widths[start] += missing.max(0.0);
            }
        }
        widths
    }

    /// Fits the columns into `available` pixels. Spare space goes to the narrowest ones. If there is
    /// too little, all but the last get the same width.
    pub(super) fn fit_columns(&self, mut widths: Vec<f64>, available: f64, first: u64) -> Vec<f64> {
        let newest = widths.pop().unwrap_or_default();
        let (count, available) = (widths.len(), available - newest);
        if widths.iter().sum::<f64>() > available {
            return vec![(available / count as f64).max(2.0); count];
        }
        // A store with few revisions reserves space for the next ones, so that the columns don't
        // jump.
        if first == 1 {
            widths.resize(count.max(if self.is_narrow { 2 } else { 4 }), 0.0);
        } else {
            widths.push(0.0);
        }
        let raised = |index: usize, level: f64| match index {
            0 if first == 1 => widths[0].max(level.min(EMPTY_STORE_WIDTH)),
            _ if first > 1 && index == count => (level - newest).max(0.0),
            _ => widths[index].max(level),
        };
        let (mut low, mut high) = (0.0, available);
        while high - low > 0.05 {
            let level = f64::midpoint(low, high);
            let total: f64 = (0..widths.len()).map(|index| raised(index, level)).sum();
            (low, high) = if total > available {
                (low, level)
            } else {
                (level, high)
            };
        }
        (0..count).map(|index| raised(index, low)).collect()
    }
}
