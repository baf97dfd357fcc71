//! Computes the positions in the store diagram. Left of the *now* line, the x axis shows revisions.
//! Right of it, the x axis shows the time until a lease expires.

use session::view::{EntryAction, StoreView};
use ui_base::{
    drawing::geometry::{Size, text},
    labels,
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
/// The minimum distance between rows at which a narrow diagram puts each key's name above its
/// values.
const MIN_PITCH_FOR_NAMES_ABOVE: f64 = 46.0;
/// The height of a watch row, relative to the height of a key row.
const WATCH_ROW_WEIGHT: f64 = 0.8;
/// The width of the eye icon before a watch's label, including its gap.
pub const EYE_WIDTH: f64 = 22.0;
/// The possible ranges of the lease axis, in seconds. A bar that exceeds the largest one ends in an
/// arrow.
const LEASE_SCALES_SECS: [u64; 10] = [5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 4 * 3_600];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct StoreLayout {
    pub size: Size,
    pub is_narrow: bool,
    pub has_names_above: bool,
    /// The margin at the left and right edges.
    pub margin: f64,
    /// The x coordinate at which the name column ends and the revision history begins.
    pub history_left: f64,
    pub now_x: f64,
    /// The horizontal distance between consecutive revisions.
    pub step: f64,
    /// Whether the visible range starts at the compacted revision.
    pub shows_compaction: bool,
    window: (u64, u64),
    first_x: f64,
    /// The horizontal distance between the first two visible revisions.
    first_step: f64,
    /// The y coordinate of the center of each key or prefix row.
    pub rows: Vec<f64>,
    pub watches: Vec<f64>,
    pub leases: Vec<f64>,
    /// The vertical distance between rows.
    pub pitch: f64,
    pub lane_height: f64,
    pub font: f64,
    /// The scale of the lease axis, or `None` if the diagram has no lease area.
    pub scale: Option<LeaseScale>,
}

/// The linear mapping from remaining time to x coordinates, which all lease bars and heap nodes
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

/// Returns the revision and the lease's letter if the latest change was a lease expiry. Returns
/// `None` otherwise, or if the expiry created no revision, or if its revision is after the visible
/// range.
pub fn latest_expiry(view: &StoreView) -> Option<(u64, &str)> {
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
    pub fn new(view: &StoreView, available: Size, has_heap: bool) -> Self {
        let is_narrow = available.w < NARROW_WIDTH_THRESHOLD;
        let mut layout = Self {
            size: available,
            is_narrow,
            margin: if is_narrow { 12.0 } else { MARGIN },
            shows_compaction: view.oldest > 1 && view.window.0 == view.oldest,
            window: view.window,
            ..Self::default()
        };
        layout.place_rows(view);
        layout.place_columns(view, has_heap);
        layout
    }

    pub fn revision_x(&self, revision: u64) -> f64 {
        match revision.saturating_sub(self.window.0) {
            0 => self.first_x,
            steps => self.first_x + self.first_step + (steps - 1) as f64 * self.step,
        }
    }

    /// Returns the visible revision that is nearest to the coordinate `x`.
    pub fn revision_at(&self, x: f64) -> u64 {
        let distance = |revision: &u64| (self.revision_x(*revision) - x).abs();
        let revisions = self.window.0..=self.window.1;
        revisions
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
            .unwrap_or(self.window.1)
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
            self.font.min(20.0)
        }
    }

    /// Returns the gap between the name column and the revision history.
    pub fn name_gap(&self) -> f64 {
        if self.is_narrow { 6.0 } else { 14.0 }
    }

    fn place_rows(&mut self, view: &StoreView) {
        let keyless = view.leases.iter().filter(|lease| lease.key_count == 0);
        let weight = (view.rows.len() + keyless.count()) as f64
            + view.watches.len() as f64 * WATCH_ROW_WEIGHT;
        let available = (self.size.h - 8.0) / weight.max(1.0);
        self.has_names_above = self.is_narrow && available >= MIN_PITCH_FOR_NAMES_ABOVE;
        let name_above = if self.has_names_above { 16.0 } else { 0.0 };
        let pitch = available.clamp(MIN_ROW_PITCH, if self.is_narrow { 84.0 } else { 128.0 });
        let row_height = pitch - name_above;
        self.pitch = pitch;
        self.lane_height = (row_height * 0.8).min(12.0 + row_height * 0.54);
        self.lane_height = self
            .lane_height
            .min(if self.is_narrow { 44.0 } else { 72.0 });
        self.font = (self.lane_height * 0.4).clamp(12.5, 26.0);
        self.size.h = self.size.h.max((weight * pitch + 8.0).floor());

        let mut top = (self.size.h - weight * pitch) / 2.0;
        let mut next = |weight: f64| {
            top += weight * pitch;
            top - weight * pitch / 2.0 + name_above / 2.0
        };
        // Place each watch below the last key that it covers, or below all keys if it covers none.
        let under = |watch: &session::view::WatchRow| {
            let mut rows = view.rows.iter();
            rows.rposition(|row| watch.covers(&row.key))
                .map_or(view.rows.len(), |index| index + 1)
        };
        self.watches = vec![0.0; view.watches.len()];
        for placed in 0..=view.rows.len() {
            for (index, watch) in view.watches.iter().enumerate() {
                if under(watch) == placed {
                    self.watches[index] = next(WATCH_ROW_WEIGHT);
                }
            }
            if placed < view.rows.len() {
                self.rows.push(next(1.0));
            }
        }
        for lease in &view.leases {
            let is_attached = |index: &usize| view.rows[*index].lease == Some(lease.id);
            let y = match (0..view.rows.len()).find(is_attached) {
                Some(first) => {
                    let last = (first..view.rows.len()).take_while(is_attached).last();
                    self.rows[first].midpoint(self.rows[last.unwrap_or(first)])
                }
                None => next(1.0),
            };
            self.leases.push(y);
        }
    }

    fn place_columns(&mut self, view: &StoreView, has_heap: bool) {
        let width = self.size.w;
        let names = view.rows.iter().map(|row| {
            text::mono_width(&labels::row_name(row), self.name_font())
                + labels::name_indent(row)
                + labels::key_count_width(row)
        });
        let watches = view.watches.iter();
        let watches = watches
            .map(|watch| EYE_WIDTH + text::mono_width(&labels::watch_key_label(watch), 12.0));
        let names = names.chain(watches).fold(60.0, f64::max).min(width * 0.26);
        self.history_left = match self.has_names_above {
            true => self.margin,
            false => self.margin + names + self.name_gap(),
        };

        let has_leases = !view.leases.is_empty() || latest_expiry(view).is_some();
        let lease_area = match (has_leases, self.is_narrow) {
            (false, _) => 30.0,
            _ if has_heap => (width * 0.36).min(300.0),
            (true, true) => (width * 0.29).max(104.0),
            (true, false) => (width * 0.22).clamp(170.0, 270.0),
        };
        self.now_x = width - lease_area;
        self.scale = has_leases.then(|| {
            let longest = view.leases.iter().map(|lease| lease.ttl.as_secs()).max();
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
        let newest_width = if self.is_narrow {
            62.0
        } else {
            (self.font * 5.0).max(84.0)
        };
        // A store with few revisions reserves space for the next ones, so that the columns don't
        // jump.
        let steps = (view.window.1 - view.window.0).max(if self.is_narrow { 2 } else { 4 });
        let available_width = self.now_x - newest_width - self.first_x;
        let even_step = (available_width / steps as f64).max(2.0);
        // Revision 1 is the empty store, so it needs no space for a value.
        self.first_step = if view.window.0 == 1 {
            even_step.min(36.0)
        } else {
            even_step
        };
        self.step = ((available_width - self.first_step) / (steps - 1) as f64).max(2.0);
    }
}
