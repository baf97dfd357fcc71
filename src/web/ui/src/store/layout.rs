//! Where the parts of the store picture go. Left of the *now* line, x is a revision. Right of it, x
//! is the time until a lease expires.

use super::labels;
use crate::geometry::{Size, text};
use session::view::{EntryAction, StoreView};
use units::Micros;

/// Below this width, margins shrink and the window holds only a few revisions.
const NARROW_BELOW: f64 = 520.0;
const WINDOW_MAX: u64 = 50;
/// The width of the hatched band that stands for compacted history.
pub const COMPACTED_WIDTH: f64 = 24.0;
pub const MARGIN: f64 = 20.0;
/// Rows scroll rather than get closer than this.
const PITCH_MIN: f64 = 24.0;
/// From this distance between rows on, a narrow picture puts names above the lanes.
const NAMES_ABOVE_FROM: f64 = 46.0;
/// A watch row's height, relative to a key's.
const WATCH_WEIGHT: f64 = 0.8;
/// The room that the eye takes before a watch's label.
pub const EYE_WIDTH: f64 = 22.0;
/// The lease scales in seconds. Longer bars end in an arrow.
const SCALES: [u64; 10] = [5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 4 * 3_600];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    pub size: Size,
    pub is_narrow: bool,
    pub has_names_above: bool,
    /// The space at the left and right edges.
    pub margin: f64,
    /// Where the names end and the history begins.
    pub history_left: f64,
    pub now_x: f64,
    /// The distance between two revisions.
    pub step: f64,
    /// Whether the window begins at the compacted revision.
    pub shows_compaction: bool,
    window: (u64, u64),
    first_x: f64,
    /// The distance from the window's first revision to its second.
    first_step: f64,
    /// The center of each of the view's rows, watches and leases.
    pub rows: Vec<f64>,
    pub watches: Vec<f64>,
    pub leases: Vec<f64>,
    /// The distance between two rows.
    pub pitch: f64,
    pub lane_height: f64,
    pub font: f64,
    /// `None` if the picture has no lease area.
    pub scale: Option<LeaseScale>,
}

/// The one linear scale that all lease bars and heap nodes share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LeaseScale {
    pub span: Micros,
    pub left: f64,
    pub width: f64,
}

impl LeaseScale {
    /// The length of a bar, cut off at the end of the scale.
    pub fn length(&self, time: Micros) -> f64 {
        self.width * (time.0 as f64 / self.span.0 as f64).min(1.0)
    }

    /// The times that get a grid line and a label. The middle one needs room and a round number.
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

/// How many revisions fit into a picture of this width.
pub fn window_span(width: f64) -> u64 {
    match width {
        ..400.0 => 4,
        ..NARROW_BELOW => 5,
        _ => (((width - 260.0) / 22.0) as u64).min(WINDOW_MAX),
    }
}

/// The revision of the expiry that the picture still points out, if that was the latest change.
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

impl Layout {
    /// Lays a view out in `available`. The result is taller if the rows do not fit.
    pub fn new(view: &StoreView, available: Size, has_heap: bool) -> Self {
        let is_narrow = available.w < NARROW_BELOW;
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

    pub fn x(&self, revision: u64) -> f64 {
        match revision.saturating_sub(self.window.0) {
            0 => self.first_x,
            steps => self.first_x + self.first_step + (steps - 1) as f64 * self.step,
        }
    }

    /// The revision of the window that is nearest to `x`.
    pub fn revision_at(&self, x: f64) -> u64 {
        let distance = |revision: &u64| (self.x(*revision) - x).abs();
        let revisions = self.window.0..=self.window.1;
        revisions
            .min_by(|one, other| distance(one).total_cmp(&distance(other)))
            .unwrap_or(self.window.1)
    }

    /// Where a value that is older than the window begins.
    pub fn lane_left(&self) -> f64 {
        self.first_x - 16.0
    }

    pub fn name_font(&self) -> f64 {
        if self.is_narrow {
            12.0
        } else {
            self.font.min(20.0)
        }
    }

    /// The space between the names and the history.
    pub fn name_gap(&self) -> f64 {
        if self.is_narrow { 6.0 } else { 14.0 }
    }

    fn place_rows(&mut self, view: &StoreView) {
        let keyless = view.leases.iter().filter(|lease| lease.key_count == 0);
        let weight =
            (view.rows.len() + keyless.count()) as f64 + view.watches.len() as f64 * WATCH_WEIGHT;
        let available = (self.size.h - 8.0) / weight.max(1.0);
        self.has_names_above = self.is_narrow && available >= NAMES_ABOVE_FROM;
        let name_above = if self.has_names_above { 16.0 } else { 0.0 };
        let pitch = available.clamp(PITCH_MIN, if self.is_narrow { 84.0 } else { 128.0 });
        let room = pitch - name_above;
        self.pitch = pitch;
        self.lane_height = (room * 0.8).min(12.0 + room * 0.54);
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
        // A watch stands under the last key that it covers, or else under all keys.
        let under = |watch: &session::view::WatchRow| {
            let mut rows = view.rows.iter();
            rows.rposition(|row| watch.covers(&row.key))
                .map_or(view.rows.len(), |index| index + 1)
        };
        self.watches = vec![0.0; view.watches.len()];
        for placed in 0..=view.rows.len() {
            for (index, watch) in view.watches.iter().enumerate() {
                if under(watch) == placed {
                    self.watches[index] = next(WATCH_WEIGHT);
                }
            }
            if placed < view.rows.len() {
                self.rows.push(next(1.0));
            }
        }
        for lease in &view.leases {
            let holds = |index: &usize| view.rows[*index].lease == Some(lease.id);
            let y = match (0..view.rows.len()).find(holds) {
                Some(first) => {
                    let last = (first..view.rows.len()).take_while(holds).last();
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
            text::mono(&labels::row_name(row), self.name_font())
                + labels::indent(row)
                + labels::count_width(row)
        });
        let watches = view.watches.iter();
        let watches = watches.map(|watch| EYE_WIDTH + text::mono(&labels::watched(watch), 12.0));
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
            let fits = SCALES
                .into_iter()
                .find(|scale| *scale >= longest.unwrap_or(10));
            let tie = if self.is_narrow { 16.0 } else { 32.0 };
            LeaseScale {
                span: Micros::from_secs(fits.unwrap_or(SCALES[SCALES.len() - 1])),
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
        let newest = if self.is_narrow {
            62.0
        } else {
            (self.font * 5.0).max(84.0)
        };
        // A young store leaves room for the next few revisions, so that lanes do not jump.
        let steps = (view.window.1 - view.window.0).max(if self.is_narrow { 2 } else { 4 });
        let room = self.now_x - newest - self.first_x;
        let even = (room / steps as f64).max(2.0);
        // Revision 1 is the empty store, so it needs no room for a value.
        self.first_step = if view.window.0 == 1 {
            even.min(36.0)
        } else {
            even
        };
        self.step = ((room - self.first_step) / (steps - 1) as f64).max(2.0);
    }
}
