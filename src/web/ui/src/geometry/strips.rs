//! The log strips: one column per index, one row per member, on one axis.

use super::{Size, sheet::Sheets};

/// Least width of the members' names, with their roles.
const NAMES: f64 = 84.0;
/// The most: longer names are shortened.
const NAMES_MAX: f64 = 132.0;
/// Before a name: its member's role.
pub const NAME_X: f64 = 26.0;
/// Height of what stands above the rows: who led in which term, the indexes, the revisions.
const BANDS: f64 = 18.0;
const INDEXES: f64 = 15.0;
const REVISIONS: f64 = 14.0;
/// Between that and the first row.
const GAP: f64 = 5.0;
/// Below the last row.
const FOOT: f64 = 4.0;
/// Height of a row with what the leader believes below it.
pub const ROW: f64 = 40.0;
/// Height of a row without.
const ROW_LEAST: f64 = 27.0;
/// Height of an entry.
pub const CELL: f64 = 20.0;
/// Right of the last column: room for the Next mark's words.
const TAIL: f64 = 92.0;
/// The same where no words stand.
const TAIL_BARE: f64 = 8.0;
/// The width that shows enough; where all is wider and higher it is drawn larger.
const OWN: f64 = 600.0;
/// Most columns drawn: with seven members still under 2,000 marks.
pub const COLUMNS_MAX: u64 = 60;
/// A room sees so many columns, or the next so many: they get smaller in few steps.
const ROOM_COLUMNS: [u64; 4] = [3, 6, 9, 12];

/// The heights of sheets for so many rows: in a low panel they lose their marks, then who led.
#[must_use]
pub fn heights(count: usize) -> [f64; 3] {
    let rows = |tall: f64, bands: bool| Rows {
        tall,
        bands,
        revisions: true,
    };
    [rows(ROW_LEAST, false), rows(33.0, true), rows(ROW, true)].map(|rows| rows.height(count))
}

/// The sheets for so many rows.
#[must_use]
pub fn sheets(heights: &[f64; 3]) -> Sheets<'_> {
    let own = Size::new(OWN, heights[2]);
    Sheets { own, heights }
}

/// How high the rows are, and what stands above them besides the indexes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rows {
    pub tall: f64,
    /// Who led in which term.
    pub bands: bool,
    /// The revisions that the entries made.
    pub revisions: bool,
}

impl Default for Rows {
    fn default() -> Self {
        Self {
            tall: ROW,
            bands: true,
            revisions: true,
        }
    }
}

impl Rows {
    /// All of `count` rows on this sheet.
    #[must_use]
    pub fn new(sheet: Size, count: usize) -> Self {
        let full = Self {
            bands: sheet.h >= heights(count)[1],
            ..Self::default()
        };
        Self {
            tall: full.share(sheet, count, ROW),
            ..full
        }
    }

    /// What a room sees: large rows, and of what stands beside them the least. With the sheet for
    /// `entries` columns behind names of a width.
    #[must_use]
    pub fn for_room(panel: Size, count: usize, names: f64, entries: u64) -> (Size, Self) {
        let rows = Self {
            tall: ROW_LEAST,
            bands: true,
            revisions: false,
        };
        let steps = ROOM_COLUMNS.into_iter();
        let columns = steps.clone().find(|step| *step >= entries);
        let columns = columns.or(steps.last()).unwrap_or_default();
        let wide = names + fold(columns) + column(columns) * columns as f64 + TAIL_BARE;
        let scale = (panel.w / wide).min(panel.h / rows.height(count));
        let sheet = Size::new(panel.w / scale, panel.h / scale);
        let tall = rows.share(sheet, count, 1.4 * ROW_LEAST);
        (sheet, Self { tall, ..rows })
    }

    /// What each of `count` rows gets of a sheet.
    fn share(self, sheet: Size, count: usize, most: f64) -> f64 {
        let tall = (sheet.h - self.head() - FOOT) / count.max(1) as f64;
        tall.clamp(ROW_LEAST, most)
    }

    /// Whether the leader's view has room below a row.
    pub fn marked(self) -> bool {
        self.revisions && self.tall >= ROW
    }

    /// Where the indexes stand.
    #[must_use]
    pub fn indexes(self) -> f64 {
        let bands = if self.bands { BANDS } else { 0.0 };
        bands + INDEXES - 3.0
    }

    /// Where the revisions stand.
    #[must_use]
    pub fn revisions(self) -> f64 {
        self.indexes() + REVISIONS
    }

    fn head(self) -> f64 {
        let revisions = if self.revisions { REVISIONS } else { 0.0 };
        self.indexes() + 3.0 + revisions + GAP
    }

    /// Top of a member's row.
    #[must_use]
    pub fn top(self, place: usize) -> f64 {
        self.head() + place as f64 * self.tall
    }

    fn height(self, count: usize) -> f64 {
        self.top(count.max(1)) + FOOT
    }
}

/// What members' names take that are as wide as this.
#[must_use]
pub fn names(widest: f64) -> f64 {
    (NAME_X + widest + 6.0).clamp(NAMES, NAMES_MAX)
}

/// The strips' columns.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Columns {
    /// Index of the first column.
    pub first: u64,
    /// Index of the last column.
    pub last: u64,
    /// Width of the members' names.
    pub names: f64,
    /// Left of the first column; the fold before it takes `fold`.
    pub left: f64,
    pub width: f64,
    /// Width of the fold, 0 without one.
    pub fold: f64,
}

/// Width of a column for indexes up to `last`.
pub fn column(last: u64) -> f64 {
    let digits = last.max(1).ilog10() + 1;
    // "#28" needs 24; each further digit 7 more.
    (13.0 + 7.0 * f64::from(digits)).max(27.0)
}

/// How many columns fit into `width`, besides names, fold and tail.
pub fn capacity(width: f64, names: f64, last: u64, rows: Rows) -> u64 {
    let tail = if rows.marked() { TAIL } else { TAIL_BARE };
    let room = width - names - tail - fold(last);
    // The room is finite and small; a negative one saturates to 0.
    ((room / column(last)).floor().max(4.0) as u64).min(COLUMNS_MAX)
}

/// Width of a fold that reads `#1–13`.
pub fn fold(last: u64) -> f64 {
    let digits = last.max(1).ilog10() + 1;
    34.0 + 7.0 * f64::from(digits)
}

impl Columns {
    /// Columns from `first` to `last` behind the names, folded on the left if anything lies before.
    /// There may be none: then `last` is the one before `first`.
    #[must_use]
    pub fn new(names: f64, first: u64, last: u64) -> Self {
        let fold = if first > 1 { fold(last) } else { 0.0 };
        Self {
            first,
            last,
            names,
            left: names + fold,
            width: column(last),
            fold,
        }
    }

    /// The left edge of an index's column; indexes outside the window are held at its edges.
    pub fn x(&self, index: u64) -> f64 {
        let held = index.clamp(self.first, self.last + 1);
        self.left + (held - self.first) as f64 * self.width
    }

    /// The right edge of an index's column; before the window, its left edge.
    pub fn end(&self, index: u64) -> f64 {
        if index < self.first {
            return self.left;
        }
        self.x(index.min(self.last)) + self.width
    }
}
