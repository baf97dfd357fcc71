//! Chooses the width of each revision's column, so that short-lived values stay readable. A column
//! reaches from its revision to the next one, and the last column reaches to the *now* line.

use super::{
    layout::{LayoutOptions, StoreLayout},
    watches,
};
use crate::i18n::store::Store as Words;
use session::{
    model::StoreModel,
    view::{Ending, KeyVersion, WatchLane},
};
use ui_base::drawing::geometry::text::{mono_width, sans_width};

/// The width of revision 1, which is the empty store and needs no space for a value.
const EMPTY_STORE_WIDTH: f64 = 36.0;
const MIN_WIDTH: f64 = 28.0;
/// The width of a column that the axis has a gap after.
const GAP_WIDTH: f64 = 48.0;
/// The font size that labels are measured at.
const FONT: f64 = 12.2;
/// The widest label of a changed field, and of a selected key's value, that columns are widened for.
const FIELD_WIDTH_MAX: f64 = 124.0;
const SELECTED_WIDTH_MAX: f64 = 420.0;

impl StoreLayout {
    /// Returns the width that each column needs to show the start of its values, and its events.
    pub(super) fn needed_column_widths(
        &self,
        view: &StoreModel,
        strings: &Words,
        options: LayoutOptions,
    ) -> Vec<f64> {
        let (activity, last) = (&view.activity, view.window.1);
        let column = |revision: u64| view.column_of(revision);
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
        for (index, pair) in view.columns.windows(2).enumerate() {
            if pair[0] + 1 < pair[1] {
                widths[index] = widths[index].max(GAP_WIDTH);
            }
        }

        let longest = if self.is_narrow { 60.0 } else { 76.0 };
        let mut spans = Vec::new();
        for (row, labels) in view.rows.iter().zip(&self.value_labels) {
            for (value, label) in row.values.iter().zip(labels) {
                let whole = if value.value.is_empty() {
                    mono_width(strings.empty_value, FONT)
                } else {
                    label.whole_width() * FONT
                };
                let field = label.field_width().filter(|_| options.names_changed_fields);
                let limit = field.map_or(longest, |width| {
                    (width * FONT).clamp(longest, FIELD_WIDTH_MAX)
                });
                spans.push(self.span_of(view, value, whole.min(limit)));
            }
            let steps = row.group.iter().flat_map(|group| &group.steps);
            let ends = steps
                .clone()
                .skip(1)
                .map(|step| step.revision)
                .chain([u64::MAX]);
            spans.extend(
                steps
                    .zip(ends)
                    .map(|(step, end)| (column(step.revision), column(end), longest + 8.0)),
            );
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

    /// Returns the columns that a value's bar covers, and the width that it needs for a label of `width`.
    fn span_of(&self, view: &StoreModel, value: &KeyVersion, width: f64) -> (usize, usize, f64) {
        let (end, padding) = match value.end {
            Some((end, Ending::Overwritten)) => (end, self.dot_inset() + 7.0),
            Some((end, _)) => (end, self.tombstone_radius() + 9.0),
            None => (u64::MAX, 4.0),
        };
        (
            view.column_of(value.mod_revision),
            view.column_of(end),
            self.text_offset() + width + padding,
        )
    }

    /// Gives the spare width to the values of one row. The current value comes first, if it can be
    /// shown whole, and the others share the rest.
    pub(super) fn widen_for_row(
        &self,
        widths: &mut [f64],
        view: &StoreModel,
        row: usize,
        available: f64,
    ) {
        let mut spare = available - widths.iter().sum::<f64>() - 1.0;
        let values = view.rows[row].values.iter().zip(&self.value_labels[row]);
        for (index, (value, label)) in values.enumerate().rev() {
            let (start, end, needed) = self.span_of(
                view,
                value,
                (label.whole_width() * FONT).min(SELECTED_WIDTH_MAX),
            );
            let missing = needed - widths[start..end].iter().sum::<f64>();
            let extra = if value.end.is_none() && missing <= spare {
                missing
            } else {
                missing.min(spare / (index + 1) as f64)
            };
            if start < end && extra > 0.0 {
                widths[start] += extra;
                spare -= extra;
            }
        }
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
