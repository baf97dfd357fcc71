//! The grid of the Raft log diagram, with one column per log index and one row per member.

use super::{Size, canvas::CanvasSizes};

/// The minimum width of the column with the members' names and role symbols.
const MIN_NAMES_WIDTH: f64 = 84.0;
/// The maximum width of the names column. Longer names are shortened.
const MAX_NAMES_WIDTH: f64 = 132.0;
/// The x coordinate at which a member's name starts, to the right of its role symbol.
pub const NAME_X: f64 = 26.0;
/// The height of the header band that shows each term's leader.
const TERM_BAND_HEIGHT: f64 = 18.0;
const INDEX_HEADER_HEIGHT: f64 = 15.0;
const REVISION_HEADER_HEIGHT: f64 = 14.0;
/// The gap between the headers and the first row.
const HEADER_GAP: f64 = 5.0;
/// The margin below the last row.
const BOTTOM_MARGIN: f64 = 4.0;
/// The height of a member's row when it includes markers for the leader's `Match` and `Next`
/// indexes for that member.
pub const FULL_ROW_HEIGHT: f64 = 40.0;
/// The minimum height of a member's row, which leaves no space for progress markers.
const MIN_ROW_HEIGHT: f64 = 27.0;
/// The height of a log entry's cell.
pub const CELL_HEIGHT: f64 = 20.0;
/// The margin to the right of the last column when it must fit the label of the marker for Raft's
/// `Next` index.
const RIGHT_MARGIN_WITH_LABEL: f64 = 92.0;
/// The margin to the right of the last column when there are no progress marks.
const RIGHT_MARGIN: f64 = 8.0;
/// The canvas width that shows enough columns. In a larger panel, the diagram is scaled up.
const NATURAL_WIDTH: f64 = 600.0;
/// The maximum number of columns drawn. With seven members, this keeps the diagram under 2,000
/// drawn shapes.
pub const MAX_COLUMNS: u64 = 60;

/// Returns the three canvas heights for `count` rows, in ascending order: minimal, with a header
/// that shows each term's leader, and with the leader's replication progress markers as well.
#[must_use]
pub fn canvas_heights(count: usize) -> [f64; 3] {
    let rows = |row_height: f64, bands: bool| RowLayout {
        row_height,
        shows_term_bands: bands,
    };
    [
        rows(MIN_ROW_HEIGHT, false),
        rows(33.0, true),
        rows(FULL_ROW_HEIGHT, true),
    ]
    .map(|rows| rows.total_height(count))
}

/// Returns the canvas sizes available for the log diagram, given its possible heights.
#[must_use]
pub fn log_canvas_sizes(heights: &[f64; 3]) -> CanvasSizes<'_> {
    let natural_size = Size::new(NATURAL_WIDTH, heights[2]);
    CanvasSizes {
        natural_size,
        heights,
    }
}

/// The vertical layout of the log diagram: the row height and the optional headers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RowLayout {
    pub row_height: f64,
    /// Whether the header shows the leader of each term.
    pub shows_term_bands: bool,
}

impl Default for RowLayout {
    fn default() -> Self {
        Self {
            row_height: FULL_ROW_HEIGHT,
            shows_term_bands: true,
        }
    }
}

impl RowLayout {
    /// Fits `count` rows onto a canvas of this size.
    #[must_use]
    pub fn new(canvas: Size, count: usize) -> Self {
        let full = Self {
            shows_term_bands: canvas.h >= canvas_heights(count)[1],
            ..Self::default()
        };
        Self {
            row_height: full.fit_row_height(canvas, count, FULL_ROW_HEIGHT),
            ..full
        }
    }

    /// Returns the row height that fits `count` rows on the canvas, between the minimum and
    /// `max_height`.
    fn fit_row_height(self, canvas: Size, count: usize, max_height: f64) -> f64 {
        let row_height = (canvas.h - self.header_height() - BOTTOM_MARGIN) / count.max(1) as f64;
        row_height.clamp(MIN_ROW_HEIGHT, max_height)
    }

    /// Whether the marks for the leader's view of each member's progress are drawn below the rows.
    pub fn shows_progress_marks(self) -> bool {
        self.row_height >= FULL_ROW_HEIGHT
    }

    /// Returns the y coordinate of the index header's baseline.
    #[must_use]
    pub fn index_header_baseline(self) -> f64 {
        let bands = if self.shows_term_bands {
            TERM_BAND_HEIGHT
        } else {
            0.0
        };
        bands + INDEX_HEADER_HEIGHT - 3.0
    }

    /// Returns the y coordinate of the revision header's baseline.
    #[must_use]
    pub fn revisions(self) -> f64 {
        self.index_header_baseline() + REVISION_HEADER_HEIGHT
    }

    fn header_height(self) -> f64 {
        self.revisions() + 3.0 + HEADER_GAP
    }

    /// Returns the y coordinate of the top of a member's row.
    #[must_use]
    pub fn row_top(self, member_index: usize) -> f64 {
        self.header_height() + member_index as f64 * self.row_height
    }

    fn total_height(self, count: usize) -> f64 {
        self.row_top(count.max(1)) + BOTTOM_MARGIN
    }
}

/// Returns the width of the names column, given the width of the widest name.
#[must_use]
pub fn names_column_width(widest: f64) -> f64 {
    (NAME_X + widest + 6.0).clamp(MIN_NAMES_WIDTH, MAX_NAMES_WIDTH)
}

/// The horizontal layout of the log diagram: the visible range of log indexes and the column
/// positions.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ColumnLayout {
    /// The log index in the first column.
    pub first: u64,
    /// The log index in the last column.
    pub last: u64,
    /// The width of the column with the members' names.
    pub names_width: f64,
    /// The x coordinate of the first column's left edge, after the names and the collapsed entries.
    pub left: f64,
    pub width: f64,
    /// The width of the column that stands for collapsed earlier entries, or 0 if there are none.
    pub collapsed_width: f64,
}

/// Returns the column width needed for log indexes up to `last`.
pub fn column_width(last: u64) -> f64 {
    let digits = last.max(1).ilog10() + 1;
    // Allow 7 pixels per digit, and at least enough for a label such as "#28".
    (13.0 + 7.0 * f64::from(digits)).max(27.0)
}

/// Returns the number of columns that fit in `width` beside the names, the collapsed entries and
/// the right margin. The result is between 4 and `MAX_COLUMNS`.
pub fn column_capacity(width: f64, names_width: f64, last: u64, rows: RowLayout) -> u64 {
    let right_margin = if rows.shows_progress_marks() {
        RIGHT_MARGIN_WITH_LABEL
    } else {
        RIGHT_MARGIN
    };
    let available = width - names_width - right_margin - collapsed_column_width(last);
    // The value is small and at least 4, so the cast is safe.
    ((available / column_width(last)).floor().max(4.0) as u64).min(MAX_COLUMNS)
}

/// Returns the width of the column that stands for collapsed earlier entries, with a label such as
/// `#1–13`.
pub fn collapsed_column_width(last: u64) -> f64 {
    let digits = last.max(1).ilog10() + 1;
    34.0 + 7.0 * f64::from(digits)
}

impl ColumnLayout {
    /// Lays out the columns for the log indexes `first` to `last`, collapsing any earlier entries
    /// on the left. For an empty range, `last` is `first - 1`.
    #[must_use]
    pub fn new(names_width: f64, first: u64, last: u64) -> Self {
        let collapsed_width = if first > 1 {
            collapsed_column_width(last)
        } else {
            0.0
        };
        Self {
            first,
            last,
            names_width,
            left: names_width + collapsed_width,
            width: column_width(last),
            collapsed_width,
        }
    }

    /// Returns the x coordinate of the left edge of a log index's column. Indexes outside the
    /// visible range are clamped to its edges.
    pub fn left_edge(&self, index: u64) -> f64 {
        let clamped = index.clamp(self.first, self.last + 1);
        self.left + (clamped - self.first) as f64 * self.width
    }

    /// Returns the x coordinate of the right edge of a log index's column. Indexes outside the
    /// visible range are clamped to its edges.
    pub fn right_edge(&self, index: u64) -> f64 {
        if index < self.first {
            return self.left;
        }
        self.left_edge(index.min(self.last)) + self.width
    }
}
