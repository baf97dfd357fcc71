//! Lines in columns: what ends with a tab stands below what ended with one on the line before.

/// A piece of a line that ends with a tab, or with the line.
#[derive(Debug, Default)]
struct Cell {
    text: String,
    /// Whether its column stays where all of it is empty.
    stays: bool,
    width: usize,
}

#[derive(Debug, Default)]
pub(super) struct Sheet {
    done: String,
    /// The lines since columns began anew.
    lines: Vec<Vec<Cell>>,
    line: Vec<Cell>,
    cell: String,
}

/// How wide a tab is.
const TAB: usize = 8;

impl Sheet {
    pub(super) const fn is_empty(&self) -> bool {
        self.done.is_empty()
            && self.lines.is_empty()
            && self.line.is_empty()
            && self.cell.is_empty()
    }

    pub(super) fn text(&mut self, text: &str) {
        self.cell.push_str(text);
    }

    /// Ends a cell.
    pub(super) fn tab(&mut self, stays: bool) {
        let text = std::mem::take(&mut self.cell);
        let width = 0;
        self.line.push(Cell { text, stays, width });
    }

    /// Ends a line, and all columns if so.
    pub(super) fn end_line(&mut self, ends_columns: bool) {
        self.tab(false);
        self.lines.push(std::mem::take(&mut self.line));
        if ends_columns {
            self.settle();
        }
    }

    /// The length of what is one line; none if it is more.
    pub(super) fn length(mut self) -> Option<usize> {
        self.tab(false);
        let is_line = self.done.is_empty() && self.lines.is_empty();
        let cells: Vec<String> = self.line.into_iter().map(|cell| cell.text).collect();
        let text = cells.join("\t");
        let text = text.trim_end_matches([' ', '\t']);
        (is_line && !text.contains('\n')).then_some(text.len())
    }

    pub(super) fn finish(mut self) -> String {
        self.end_line(true);
        self.done.truncate(self.done.trim_end_matches('\n').len());
        self.done.push('\n');
        self.done
    }

    /// Writes the lines, whose columns are known by now.
    fn settle(&mut self) {
        let mut lines = std::mem::take(&mut self.lines);
        measure(&mut lines, 0);
        for line in lines {
            let last = line.len() - 1;
            let mut indents = true;
            for (nth, cell) in line.into_iter().enumerate() {
                indents &= cell.text.is_empty();
                self.done.push_str(&cell.text);
                let rest = if nth == last {
                    0
                } else {
                    cell.width.saturating_sub(cell.text.chars().count())
                };
                if indents {
                    self.done.push_str(&"\t".repeat(rest.div_ceil(TAB)));
                } else {
                    self.done.push_str(&" ".repeat(rest));
                }
            }
            let end = self.done.trim_end_matches([' ', '\t']).len();
            self.done.truncate(end);
            self.done.push('\n');
        }
    }
}

/// Finds how wide a column is, and those to its right, in each run of lines that have it.
fn measure(lines: &mut [Vec<Cell>], column: usize) {
    let has = |line: &Vec<Cell>| column + 1 < line.len();
    for run in lines.chunk_by_mut(|one, next| has(one) == has(next)) {
        if !has(&run[0]) {
            continue;
        }
        let cells = || run.iter().map(|line| &line[column]);
        let is_there = cells().any(|cell| cell.stays || !cell.text.is_empty());
        let widest = cells().map(|cell| cell.text.chars().count()).max();
        let width = if is_there {
            widest.unwrap_or_default() + 1
        } else {
            0
        };
        for line in run.iter_mut() {
            line[column].width = width;
        }
        measure(run, column + 1);
    }
}
