//! Computes the positions in the store diagram. Left of the *now* line, the x axis shows revisions.
//! Right of it, the x axis shows the time until a lease expires.

use crate::i18n::store::Store as Words;
use session::{
    model::{Renewal, StoreModel},
    view::EntryAction,
};
use ui_base::{
    drawing::{
        formatting,
        geometry::{Size, text},
    },
    labels::{self, ValueLabel},
};
use units::Micros;

/// Below this width in pixels, the margins shrink and only a few revisions are visible.
const NARROW_WIDTH_THRESHOLD: f64 = 520.0;
const MAX_VISIBLE_REVISIONS: u64 = 50;
/// The width of the hatched band that represents compacted history.
pub const COMPACTED_WIDTH: f64 = 24.0;
pub const MARGIN: f64 = 20.0;
/// The minimum distance between rows, in pixels. If the rows need more height than is available,
/// the diagram scrolls.
const MIN_ROW_PITCH: f64 = 24.0;
/// The same for elastic rows.
const MIN_SQUEEZED_PITCH: f64 = 21.0;
/// Elastic rows get closer as they multiply, to share this height.
const SHARED_ROWS_HEIGHT: f64 = 176.0;
/// The distance between the rows while there are few.
const ROOMY_PITCH: f64 = 34.0;
/// The space above the first row and below the last, together.
const ROWS_PADDING: f64 = 8.0;
/// The minimum distance between rows at which a narrow diagram puts each key's name above its
/// values.
const MIN_PITCH_FOR_NAMES_ABOVE: f64 = 46.0;
/// The minimum and maximum height of a watch row, whose label has two lines.
const WATCH_PITCH: (f64, f64) = (32.0, 64.0);
/// The width of the eye icon before a watch's label, including its gap.
pub const EYE_WIDTH: f64 = 22.0;
/// The possible ranges of the lease axis, in seconds. A bar that exceeds the range ends in an arrow.
const LEASE_SCALES_SECS: [u64; 10] = [5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 4 * 3_600];
/// The axis ignores leases that are this many times longer than the shortest, whose bar would be a sliver.
const MAX_TTL_RATIO: u64 = 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RowSize {
    /// Rows start at the top and stay low, so that a new key does not move or resize those above it.
    Compact,
    /// Rows start near the top, with room between them for a lesson's callouts.
    Medium,
    /// Rows fill the picture and are centered in it, for a projector or a post.
    #[default]
    Large,
}

/// The distance between the rows of [`RowSize::Medium`], in pixels. A lease's label fits above its bar.
pub(super) const MEDIUM_PITCH: f64 = 68.0;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LayoutOptions {
    /// Whether a long value gets the room to name the field that changed. A lesson keeps more
    /// revisions instead, because its text refers to them.
    pub names_changed_fields: bool,
    pub row_size: RowSize,
    /// Whether compact rows spread out or squeeze together to fit the height that the frame gives them.
    pub has_elastic_rows: bool,
    /// Whether the diagram is as high as its rows, whatever height is available.
    pub sets_own_height: bool,
    /// The row whose values get the spare width.
    pub selected_row: Option<usize>,
    /// Whether all rows share the spare width, instead of keeping it for later revisions.
    pub widens_all_rows: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct StoreLayout {
    pub size: Size,
    pub is_narrow: bool,
    pub has_names_above: bool,
    pub(super) row_size: RowSize,
    /// The margin at the left and right edges.
    pub margin: f64,
    /// The x coordinate at which the name column ends and the revision history begins.
    pub history_left: f64,
    pub now_x: f64,
    /// The smallest horizontal distance between consecutive revisions.
    pub step: f64,
    /// The number of oldest revisions to leave out so that the others have readable values.
    pub excess_revisions: u64,
    /// The height of the band that represents a connected watch.
    pub watch_height: f64,
    /// Whether the visible range starts at the compacted revision.
    pub shows_compaction: bool,
    /// The revision of each column.
    revisions: Vec<u64>,
    first_x: f64,
    /// The labels of each row's values.
    pub(super) value_labels: Vec<Vec<ValueLabel>>,
    /// The name of each row, before it is shortened.
    pub(super) names: Vec<String>,
    /// The font size at which the longest name fills the name column.
    fitting_name_font: f64,
    /// The distance from each visible revision to the next one.
    columns: Vec<f64>,
    /// The y coordinate of the center of each key or prefix row.
    pub rows: Vec<f64>,
    pub watches: Vec<f64>,
    pub leases: Vec<f64>,
    /// The y coordinate of the center of everything that scrolls and takes a row.
    scrolled_rows: Vec<f64>,
    /// The y coordinate at which the watches begin, if they stay in view below rows that scroll.
    pub pinned_top: Option<f64>,
    /// The vertical distance between rows.
    pub pitch: f64,
    pub lane_height: f64,
    pub font: f64,
    /// The scale of the lease axis, or `None` if the diagram has no lease area.
    pub scale: Option<LeaseScale>,
}

/// The linear mapping from remaining time to x coordinates, which all lease bars
/// share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LeaseScale {
    pub span: Micros,
    pub left: f64,
    pub width: f64,
}

impl LeaseScale {
    /// Converts a duration to a bar length in pixels, capped at the width of the scale.
    pub fn bar_length(&self, time: Micros) -> f64 {
        self.width * (time.0 as f64 / self.span.0 as f64).min(1.0)
    }

    /// Returns the number of seconds by which the handle moves through the future.
    pub const fn step_secs(&self) -> u64 {
        match self.span.as_secs() {
            ..=120 => 1,
            121..=600 => 5,
            _ => 60,
        }
    }

    /// Returns the time at the coordinate `x` in seconds, rounded up to a step of the handle.
    pub fn seconds_at(&self, x: f64) -> u64 {
        let seconds = (x - self.left) / self.width * self.span.as_secs() as f64;
        (seconds / self.step_secs() as f64).ceil() as u64 * self.step_secs()
    }

    /// Returns the times that get a grid line and a label: zero, the end of the scale, and the
    /// midpoint if it is a round number and there is space.
    pub fn ticks(&self) -> Vec<Micros> {
        let seconds = self.span.as_secs();
        let unit = if seconds > 120 { 60 } else { 1 };
        let has_middle = self.width >= 130.0 && seconds.is_multiple_of(2 * unit);
        let middle = has_middle.then_some(Micros(self.span.0 / 2));
        [Some(Micros::ZERO), middle, Some(self.span)]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// Returns the number of revisions to show in a diagram of this width, at most
/// `MAX_VISIBLE_REVISIONS`.
pub fn visible_revision_count(width: f64) -> u64 {
    match width {
        ..400.0 => 4,
        ..NARROW_WIDTH_THRESHOLD => 5,
        _ => (((width - 260.0) / 22.0) as u64).min(MAX_VISIBLE_REVISIONS),
    }
}

/// Returns the number of rows for keys, prefixes and leases without keys, and the number of watches.
fn count_rows(view: &StoreModel) -> (f64, f64) {
    let keyless = view.leases.iter().filter(|lease| lease.key_count == 0);
    (
        (view.rows.len() + keyless.count()) as f64,
        view.activity.watches.len() as f64,
    )
}

fn preferred_pitch(view: &StoreModel, roomy_pitch: f64) -> f64 {
    let (rows, lanes) = count_rows(view);
    (SHARED_ROWS_HEIGHT / (rows + lanes).max(1.0))
        .floor()
        .clamp(MIN_ROW_PITCH, roomy_pitch)
}

/// Returns the revision and the lease's letter if the latest change was a lease expiry. Returns
/// `None` otherwise, or if the expiry created no revision, or if its revision is after the visible
/// range.
pub fn latest_expiry(view: &StoreModel) -> Option<(u64, &str)> {
    let latest = view.latest.as_ref()?;
    let revision = latest
        .revision
        .filter(|revision| *revision <= view.window.1)?;
    match &latest.action {
        EntryAction::Expire { letter } => Some((revision, letter)),
        _ => None,
    }
}

impl StoreLayout {
    /// Lays out a store view in the `available` size. The resulting layout is taller if the rows do
    /// not fit.
    pub fn new(
        view: &StoreModel,
        strings: &Words,
        available: Size,
        options: LayoutOptions,
    ) -> Self {
        let is_narrow = available.w < NARROW_WIDTH_THRESHOLD;
        let value_labels = |row: &session::model::Row| {
            let earlier = row
                .earlier_values
                .iter()
                .map(|(at, value)| (*at, &value[..]));
            let shown = row
                .values
                .iter()
                .map(|value| (value.mod_revision, &value.value[..]));
            let values: Vec<_> = earlier.chain(shown).collect();
            ValueLabel::for_values(&values, row.earlier_values.len(), strings.labels)
        };
        // Where the user's own keys scroll, the row of their group is often out of view.
        let name = |row: &session::model::Row| match options.row_size {
            RowSize::Compact => formatting::escape_key(&row.key),
            RowSize::Medium | RowSize::Large => labels::row_name(row),
        };
        let mut layout = Self {
            names: view.rows.iter().map(name).collect(),
            size: available,
            is_narrow,
            margin: if is_narrow { 12.0 } else { MARGIN },
            shows_compaction: view.oldest > 1 && view.window.0 == view.oldest,
            revisions: view.columns.clone(),
            value_labels: view.rows.iter().map(value_labels).collect(),
            ..Self::default()
        };
        // Taller rows have larger names, which would take the width that structured values need.
        let has_fields = options.names_changed_fields
            && layout
                .value_labels
                .iter()
                .flatten()
                .any(|label| label.field_width().is_some());
        let max_pitch = match (options.row_size == RowSize::Compact, is_narrow) {
            (true, true) => MIN_PITCH_FOR_NAMES_ABOVE + 4.0,
            (true, false) if options.has_elastic_rows => preferred_pitch(view, ROOMY_PITCH),
            // The name of the job that renews a lease goes above its bar.
            (true, false)
                if view
                    .leases
                    .iter()
                    .any(|lease| lease.renewal == Renewal::Active) =>
            {
                68.0
            }
            (true, false) => 38.0,
            (false, false) if has_fields => 48.0,
            (false, _) if options.row_size == RowSize::Medium => MEDIUM_PITCH,
            (false, true) => 84.0,
            (false, false) => 128.0,
        };
        if options.sets_own_height {
            let (rows, lanes) = count_rows(view);
            let pitch = if is_narrow {
                MIN_PITCH_FOR_NAMES_ABOVE
            } else {
                ROOMY_PITCH
            };
            // An empty store has a placeholder of two rows' height.
            let count = if rows + lanes > 0.0 {
                rows + lanes
            } else {
                2.0
            };
            layout.size.h = count * pitch + ROWS_PADDING;
        }
        layout.place_rows(view, max_pitch, options);
        layout.place_areas(view, strings);
        layout.place_columns(view, strings, options);
        layout
    }

    /// Returns the height of the watches that stay in view, or 0 if they scroll with the rows.
    pub fn pinned_height(&self) -> f64 {
        self.pinned_top.map_or(0.0, |top| self.size.h - top)
    }

    /// Returns the numbers of rows above and below a view of this `height` that is scrolled to `top`.
    pub fn count_hidden_rows(&self, top: f64, height: f64) -> (usize, usize) {
        let bottom = top + height - self.pinned_height();
        let rows = || self.scrolled_rows.iter();
        (
            rows().filter(|y| **y < top).count(),
            rows().filter(|y| **y > bottom).count(),
        )
    }

    /// Returns the x coordinate of the column that shows the changes of `revision`.
    pub fn revision_x(&self, revision: u64) -> f64 {
        let steps = self.revisions.partition_point(|column| *column < revision);
        let beyond = steps.saturating_sub(self.columns.len()) as f64 * self.step;
        self.first_x + self.columns.iter().take(steps).sum::<f64>() + beyond
    }

    /// Returns how far a value's bar extends to the left of its dot.
    pub(super) fn dot_inset(&self) -> f64 {
        (self.lane_height * 0.26).clamp(8.0, 14.0)
    }

    /// Returns the distance from the center of a value's dot to its text.
    pub(super) fn text_offset(&self) -> f64 {
        (self.font * 0.52).max(7.0)
    }

    pub(super) fn tombstone_radius(&self) -> f64 {
        (self.lane_height * 0.3).clamp(7.0, 13.0)
    }

    /// Returns the visible revision that is nearest to the coordinate `x`.
    pub fn revision_at(&self, x: f64) -> u64 {
        let distance = |revision: &u64| (self.revision_x(*revision) - x).abs();
        let revisions = self.revisions.iter().copied();
        revisions
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
            .unwrap_or_default()
    }

    /// Returns the x coordinate of the left end of each key's row of values. Values older than the
    /// visible range begin there.
    pub fn key_row_left_x(&self) -> f64 {
        self.first_x - 16.0
    }

    pub fn name_font(&self) -> f64 {
        if self.is_narrow {
            12.0
        } else {
            self.font.min(self.fitting_name_font.clamp(12.5, 20.0))
        }
    }

    pub(super) fn watch_font(&self) -> f64 {
        self.name_font().min(15.0)
    }

    /// Returns the gap between the name column and the revision history.
    pub fn name_gap(&self) -> f64 {
        if self.is_narrow { 6.0 } else { 14.0 }
    }

    fn max_names_width(&self) -> f64 {
        self.size.w * if self.is_narrow { 0.35 } else { 0.28 }
    }

    fn place_rows(&mut self, view: &StoreModel, max_pitch: f64, options: LayoutOptions) {
        let row_size = options.row_size;
        let is_compact = row_size == RowSize::Compact;
        self.row_size = row_size;
        let (watches, (rows, lanes)) = (&view.activity.watches, count_rows(view));
        let even = (self.size.h - ROWS_PADDING) / (rows + lanes).max(1.0);
        let names = self.names.iter().map(|name| text::mono_width(name, 1.0));
        self.fitting_name_font = self.max_names_width() / names.fold(1.0, f64::max);
        // Lower bars are better than shortened names.
        let squeeze = if self.fitting_name_font < 12.0 {
            6.0
        } else {
            0.0
        };
        self.has_names_above = self.is_narrow && even + squeeze >= MIN_PITCH_FOR_NAMES_ABOVE;
        let watch_pitch = even.clamp(
            WATCH_PITCH.0,
            if is_compact {
                max_pitch.clamp(WATCH_PITCH.0, 50.0)
            } else {
                WATCH_PITCH.1
            },
        );
        let available = (self.size.h - ROWS_PADDING - lanes * watch_pitch) / rows.max(1.0);
        let name_above = if self.has_names_above { 16.0 } else { 0.0 };
        let min_pitch = match options.has_elastic_rows && !self.is_narrow {
            true => MIN_SQUEEZED_PITCH,
            false => MIN_ROW_PITCH,
        };
        let pitch = available.clamp(min_pitch, max_pitch);
        let row_height = pitch - name_above;
        self.pitch = pitch;
        self.lane_height = (row_height * 0.8).min(12.0 + row_height * 0.54);
        self.lane_height = self.lane_height.min(if is_compact {
            30.0
        } else if row_size == RowSize::Medium {
            40.0
        } else if self.is_narrow {
            44.0
        } else {
            72.0
        });
        self.font = (self.lane_height * if is_compact { 0.46 } else { 0.4 }).clamp(12.5, 26.0);
        self.watch_height =
            ((watch_pitch - name_above) * 0.8).min(if is_compact { 30.0 } else { 42.0 });
        let total = rows * pitch + lanes * watch_pitch;
        let pins_watches = is_compact
            && lanes > 0.0
            && available < min_pitch
            && lanes * watch_pitch <= self.size.h / 2.0;
        self.size.h = self.size.h.max((total + ROWS_PADDING).floor());

        let centered = (self.size.h - total) / 2.0;
        let mut top = match row_size {
            RowSize::Compact => 4.0,
            RowSize::Medium => centered.min(16.0),
            RowSize::Large => centered,
        };
        let mut next = |pitch: f64| {
            top += pitch;
            let y = top - pitch / 2.0 + name_above / 2.0;
            self.scrolled_rows.push(y);
            y
        };
        // In a lesson, each watch is below the last key that it covers, or below all keys if it covers none.
        let under = |watch: &session::view::WatchRow| {
            let mut rows = view.rows.iter();
            rows.rposition(|row| super::watches::covers_row(watch, row))
                .map_or(view.rows.len(), |index| index + 1)
        };
        self.watches = vec![0.0; watches.len()];
        for placed in 0..=view.rows.len() {
            for (index, lane) in watches.iter().enumerate() {
                if !is_compact && under(&lane.watch) == placed {
                    self.watches[index] = next(watch_pitch);
                }
            }
            if placed < view.rows.len() {
                self.rows.push(next(pitch));
            }
        }
        for lease in &view.leases {
            let is_attached = |index: &usize| view.rows[*index].lease == Some(lease.id);
            let y = match (0..view.rows.len()).find(is_attached) {
                Some(first) => {
                    let last = (first..view.rows.len()).take_while(is_attached).last();
                    self.rows[first].midpoint(self.rows[last.unwrap_or(first)])
                }
                None => next(pitch),
            };
            self.leases.push(y);
        }
        if pins_watches {
            let first = self.size.h - lanes * watch_pitch - 2.0;
            self.pinned_top = Some(first - 2.0);
            for (index, y) in self.watches.iter_mut().enumerate() {
                *y = first + (index as f64 + 0.5) * watch_pitch;
            }
        } else if is_compact {
            // The playground's rows keep their order whether or not the watches are pinned.
            self.watches.fill_with(|| next(watch_pitch));
        }
    }

    /// Divides the width between the names, the history and the leases.
    fn place_areas(&mut self, view: &StoreModel, strings: &Words) {
        let (width, activity) = (self.size.w, &view.activity);
        let names = view.rows.iter().zip(&self.names).map(|(row, name)| {
            text::mono_width(name, self.name_font())
                + labels::name_indent(row)
                + labels::key_count_width(row)
        });
        let watches = activity.watches.iter().map(|lane| {
            super::watches::label_width(lane, &activity.watches, self.watch_font(), strings)
        });
        let names = names
            .chain(watches)
            .fold(60.0, f64::max)
            .min(self.max_names_width());
        self.history_left = match self.has_names_above {
            true => self.margin,
            false => self.margin + names + self.name_gap(),
        };

        let has_leases = !view.leases.is_empty()
            || (activity.has_recent_expiry && latest_expiry(view).is_some());
        let lease_area = match (has_leases, self.is_narrow) {
            (false, _) => 30.0,
            (true, true) => (width * 0.29).max(104.0),
            (true, false) => (width * 0.22).clamp(170.0, 270.0),
        };
        self.now_x = width - lease_area;
        self.scale = has_leases.then(|| {
            let ttls = || view.leases.iter().map(|lease| lease.ttl.as_secs());
            let limit = ttls().min().unwrap_or(0).saturating_mul(MAX_TTL_RATIO);
            let longest = ttls().filter(|ttl| *ttl <= limit).max();
            let fits = LEASE_SCALES_SECS
                .into_iter()
                .find(|scale| *scale >= longest.unwrap_or(10));
            let tie = if self.is_narrow { 16.0 } else { 32.0 };
            LeaseScale {
                span: Micros::from_secs(
                    fits.unwrap_or(LEASE_SCALES_SECS[LEASE_SCALES_SECS.len() - 1]),
                ),
                left: self.now_x + tie,
                width: lease_area - tie - self.margin,
            }
        });

        let compacted = if self.shows_compaction {
            COMPACTED_WIDTH
        } else {
            0.0
        };
        self.first_x = self.history_left + compacted + 16.0;
    }

    fn place_columns(&mut self, view: &StoreModel, strings: &Words, options: LayoutOptions) {
        let mut needed = self.needed_column_widths(view, strings, options);
        let available = self.now_x - self.first_x;
        let overflows = |skipped: &usize| needed[*skipped..].iter().sum::<f64>() > available;
        self.excess_revisions = (0..needed.len()).take_while(overflows).count() as u64;
        if let Some(row) = options.selected_row {
            self.widen_for_row(&mut needed, view, row, available);
        }
        if options.widens_all_rows {
            for row in (0..view.rows.len()).rev() {
                self.widen_for_row(&mut needed, view, row, available);
            }
        }
        self.columns = self.fit_columns(needed, available, view.window.0);
        self.step = self
            .columns
            .iter()
            .copied()
            .reduce(f64::min)
            .unwrap_or(36.0);
    }
}
