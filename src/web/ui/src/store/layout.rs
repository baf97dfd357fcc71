//! Where the parts of the store picture go. Left of the *now* line, x is a revision. Right of it, x
//! is the time until a lease expires.

use super::labels;
use crate::geometry::{Size, text};
use session::view::{EntryAction, StoreView};
use units::Micros;

/// Below this width, a key's name stands above its lane.
const NARROW_BELOW: f64 = 520.0;
const WINDOW_MAX: u64 = 50;
/// The width of the hatched band that stands for compacted history.
pub const COMPACTED_WIDTH: f64 = 26.0;
pub const MARGIN: f64 = 20.0;
/// A watch row's height, relative to a key's.
const WATCH_WEIGHT: f64 = 0.7;
/// The lease scales in seconds. Longer bars end in an arrow.
const SCALES: [u64; 10] = [5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 4 * 3_600];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    pub size: Size,
    pub is_narrow: bool,
    /// Where the names end and the history begins.
    pub history_left: f64,
    pub now_x: f64,
    /// The distance between two revisions.
    pub step: f64,
    window: (u64, u64),
    first_x: f64,
    /// The center of each of the view's rows, watches and leases.
    pub rows: Vec<f64>,
    pub watches: Vec<f64>,
    pub leases: Vec<f64>,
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
}

/// How many revisions fit into a picture of this width.
pub fn window_span(width: f64) -> u64 {
    if width < NARROW_BELOW { 5 } else { WINDOW_MAX }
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
    pub fn new(view: &StoreView, available: Size) -> Self {
        let mut layout = Self {
            size: available,
            is_narrow: available.w < NARROW_BELOW,
            window: view.window,
            ..Self::default()
        };
        layout.place_rows(view);
        layout.place_columns(view);
        layout
    }

    pub fn x(&self, revision: u64) -> f64 {
        self.first_x + revision.saturating_sub(self.window.0) as f64 * self.step
    }

    /// The revision of the window that is nearest to `x`.
    pub fn revision_at(&self, x: f64) -> u64 {
        let steps = ((x - self.first_x) / self.step).round().max(0.0) as u64;
        self.window.0.saturating_add(steps).min(self.window.1)
    }

    pub fn name_font(&self) -> f64 {
        if self.is_narrow {
            12.0
        } else {
            self.font.min(20.0)
        }
    }

    fn place_rows(&mut self, view: &StoreView) {
        let keyless = view.leases.iter().filter(|lease| lease.key_count == 0);
        let weight =
            (view.rows.len() + keyless.count()) as f64 + view.watches.len() as f64 * WATCH_WEIGHT;
        let (least, name_above) = if self.is_narrow {
            (44.0, 16.0)
        } else {
            (26.0, 0.0)
        };
        let pitch = ((self.size.h - 16.0) / weight.max(1.0)).clamp(least, 128.0);
        self.lane_height =
            ((pitch - name_above) * 0.74).min(if self.is_narrow { 44.0 } else { 72.0 });
        self.font = (self.lane_height * 0.4).clamp(12.5, 26.0);
        self.size.h = self.size.h.max(weight * pitch + 16.0);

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

    fn place_columns(&mut self, view: &StoreView) {
        let width = self.size.w;
        let names = view.rows.iter().map(|row| {
            text::mono(&labels::row_name(row), self.name_font())
                + labels::indent(row)
                + labels::count_width(row)
        });
        let names = names.fold(64.0, f64::max).min(width * 0.26);
        self.history_left = if self.is_narrow {
            12.0
        } else {
            MARGIN + names + 14.0
        };

        let has_leases = !view.leases.is_empty() || latest_expiry(view).is_some();
        let lease_area = if has_leases {
            (width * 0.23).clamp(104.0, 250.0)
        } else {
            30.0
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
                width: lease_area - tie - MARGIN,
            }
        });

        let is_compacted = view.oldest > 1 && view.window.0 == view.oldest;
        self.first_x = self.history_left + 16.0 + if is_compacted { COMPACTED_WIDTH } else { 0.0 };
        let newest = if self.is_narrow {
            62.0
        } else {
            (self.font * 5.0).max(84.0)
        };
        // A young store leaves room for the next few revisions, so that lanes do not jump.
        let steps = (view.window.1 - view.window.0).max(if self.is_narrow { 2 } else { 4 });
        self.step = ((self.now_x - newest - self.first_x) / steps as f64).max(2.0);
    }
}
