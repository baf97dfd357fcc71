//! Tokens onto lines. Blanks wait until the next token is there: comments that stand before it in
//! the source go between them.

use super::{
    sheet::Sheet,
    source::{Group, Place, Source},
    tree::At,
};

/// What may stand between two tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Space {
    Blank,
    /// As wide as the lines around need.
    Column,
    Line,
    /// A line's end that ends columns as well.
    Section,
    /// What follows stands further right, and left again.
    In,
    Out,
}

/// Writes a text anew.
#[derive(Debug)]
pub(super) struct Printer<'a> {
    pub(super) source: &'a Source<'a>,
    /// The next comments to write.
    pub(super) group: usize,
    pub(super) sheet: Sheet,
    /// Where in the source the next token stands, as far as known.
    pub(super) pos: Place,
    /// What was written last ended there.
    pub(super) last_end: Place,
    /// Where writing is.
    pub(super) out: Place,
    pub(super) indent: usize,
    pub(super) waiting: Vec<Space>,
    /// The last token; none if blanks wait behind it.
    pub(super) last: &'a str,
    /// The bracket that nothing has followed yet.
    pub(super) open: &'a str,
    /// Whether a line's end would end a statement here.
    pub(super) ends: bool,
    /// Whether columns are over until the line's end.
    columns_end: bool,
    /// Literals around this place.
    pub(super) literals: usize,
    /// Whether a comment before the next token gets no blank behind it, and no line of its own.
    pub(super) tight: bool,
    pub(super) joins: bool,
    /// The lines on which the things of each list began, and whether the next token begins one.
    began: Vec<usize>,
    begins: bool,
    /// Lengths of what fits on a line, by first token and last.
    pub(super) lengths: super::Lengths,
}

/// Most lines that a gap keeps: one of them is empty.
const LINES_MAX: usize = 2;

impl<'a> Printer<'a> {
    pub(super) fn new(source: &'a Source<'a>, lengths: super::Lengths) -> Self {
        Self {
            source,
            group: 0,
            sheet: Sheet::default(),
            pos: Place::START,
            last_end: Place::START,
            out: Place::START,
            indent: 0,
            waiting: Vec::new(),
            last: "",
            open: "",
            ends: false,
            columns_end: false,
            literals: 0,
            tight: false,
            joins: false,
            began: Vec::new(),
            begins: false,
            lengths,
        }
    }

    /// Where a token begins.
    pub(super) fn start(&self, at: At) -> Place {
        self.source.pieces[at].start
    }

    /// The line on which a token begins, and that on which it ends.
    pub(super) fn line(&self, at: At) -> usize {
        self.start(at).line
    }

    pub(super) fn end_line(&self, at: At) -> usize {
        self.source.pieces[at].end.line
    }

    /// Comments before a place are written before what comes next.
    pub(super) fn place(&mut self, at: At) {
        self.pos = self.start(at);
    }

    /// Writes a token of the source, at its place.
    pub(super) fn word(&mut self, at: At) {
        self.place(at);
        self.word_here(at);
    }

    /// Writes it with the comments before it still to come.
    pub(super) fn word_here(&mut self, at: At) {
        let piece = &self.source.pieces[at];
        self.put(&piece.text, piece.token.ends_line());
    }

    pub(super) fn sign(&mut self, text: &'static str) {
        self.put(text, matches!(text, ")" | "]" | "}"));
    }

    /// Remembers a bracket until a token follows.
    const fn note_bracket(&mut self) {
        match self.last.as_bytes() {
            b"" => {}
            b"(" | b"[" => self.open = self.last,
            _ => self.open = "",
        }
    }

    fn put(&mut self, text: &'a str, ends: bool) {
        self.note_bracket();
        if combine(self.last, text) {
            self.waiting = vec![Space::Blank];
        }
        self.last = text;
        let next = self.pos;
        let (breaks, ended_columns) = self.flush(next, text);
        let mut ends = ends;
        if !self.ends {
            // Behind comments, the source's own lines go on.
            let lines = next.line.saturating_sub(self.pos.line).min(LINES_MAX);
            let lines = lines.min(LINES_MAX - usize::from(breaks));
            if lines > 0 {
                self.break_lines(lines, ended_columns);
                ends = false;
            }
        }
        if std::mem::take(&mut self.begins)
            && let Some(began) = self.began.last_mut()
        {
            *began = self.out.line;
        }
        self.write(next, text);
        self.ends = ends;
    }

    /// Writes what waits before the next token, comments too; whether there was a line's end, and
    /// whether one was left out that ended columns.
    pub(super) fn flush(&mut self, next: Place, text: &str) -> (bool, bool) {
        if self.comes_before(next) {
            return self.comments(next, text);
        }
        self.write_spaces(self.waiting.len());
        (false, false)
    }

    /// Whether comments come before a place, and end no statement there.
    pub(super) fn comes_before(&self, next: Place) -> bool {
        let group: Option<&Group<'_>> = self.source.groups.get(self.group);
        group.is_some_and(|group| {
            group.start().offset < next.offset && (!self.ends || !group.breaks)
        })
    }

    pub(super) fn space(&mut self, space: Space) {
        self.note_bracket();
        self.waiting.push(space);
        if matches!(space, Space::Line | Space::Section) {
            self.ends = false;
        }
        self.last = "";
    }

    pub(super) fn spaces(&mut self, spaces: &[Space]) {
        for space in spaces {
            self.space(*space);
        }
    }

    /// Goes to a line of the source: at least so many lines on, at most one of them empty. What
    /// follows is further right from there on, and begins columns anew, if so. How much was
    /// broken: nothing, a line, or more.
    pub(super) fn go_to_line(&mut self, line: usize, least: usize, how: [bool; 2]) -> usize {
        let [indents, is_section] = how;
        let lines = line.saturating_sub(self.pos.line).min(LINES_MAX).max(least);
        if lines == 0 {
            return 0;
        }
        if indents {
            self.space(Space::In);
        }
        if is_section {
            self.space(Space::Section);
        }
        for _ in usize::from(is_section)..lines {
            self.space(Space::Line);
        }
        lines + usize::from(is_section)
    }

    /// Writes the first spaces that wait.
    pub(super) fn write_spaces(&mut self, count: usize) {
        let rest = self.waiting.split_off(count);
        let mut spaces = std::mem::replace(&mut self.waiting, rest);
        for at in 0..spaces.len() {
            let breaks = matches!(spaces[at], Space::Line | Space::Section);
            if breaks && spaces.get(at + 1) == Some(&Space::Out) {
                // A label stands further left, and its length is not that of a column.
                spaces[at] = Space::Out;
                spaces[at + 1] = Space::Section;
            }
            match spaces[at] {
                Space::Blank => self.write_blank(" "),
                Space::Column => self.write_column(false),
                Space::Line => self.break_lines(1, false),
                Space::Section => self.break_lines(1, true),
                Space::In => self.indent += 1,
                Space::Out => self.indent = self.indent.saturating_sub(1),
            }
        }
    }

    fn write_indent(&mut self) {
        if self.out.column == 1 {
            for _ in 0..self.indent {
                self.sheet.tab(true);
            }
            self.pos.column += self.indent;
            self.out.column += self.indent;
        }
    }

    pub(super) fn write_blank(&mut self, blank: &str) {
        self.write_indent();
        self.sheet.text(blank);
        self.pos = self.pos.behind(blank);
        self.out = self.out.behind(blank);
    }

    /// Ends a cell; `stays` if it is wide where all of its column is empty.
    pub(super) fn write_column(&mut self, stays: bool) {
        if self.columns_end {
            return self.write_blank(" ");
        }
        self.write_indent();
        self.sheet.tab(stays);
        self.pos = self.pos.behind("\t");
        self.out = self.out.behind("\t");
    }

    pub(super) fn break_lines(&mut self, lines: usize, ends_columns: bool) {
        let ends_columns = std::mem::take(&mut self.columns_end) || ends_columns;
        self.write_indent();
        for _ in 0..lines {
            self.sheet.end_line(ends_columns);
            self.pos = self.pos.behind("\n");
            self.out = self.out.behind("\n");
        }
    }

    /// Writes what stands at a place of the source as it is.
    pub(super) fn write(&mut self, pos: Place, text: &str) {
        self.write_indent();
        self.sheet.text(text);
        self.columns_end |= text.contains('\n');
        self.pos = pos.behind(text);
        self.out = self.out.behind(text);
        self.last_end = self.pos;
    }

    /// Writes the things of a list: `write` is told whether the one before took several lines.
    pub(super) fn each<T>(&mut self, all: &'a [T], write: impl Fn(&mut Self, usize, &'a T, bool)) {
        self.began.push(0);
        for (nth, one) in all.iter().enumerate() {
            let began = self.began.last().copied().unwrap_or_default();
            let was_long = nth > 0 && self.out.line > began;
            write(self, nth, one, was_long);
        }
        self.began.pop();
    }

    /// The next token begins a thing of the list.
    pub(super) const fn begin_one(&mut self) {
        self.begins = true;
    }

    /// The line on which the list's last thing began is one on: a label stood before it.
    pub(super) fn begin_later(&mut self) {
        if let Some(began) = self.began.last_mut() {
            *began += 1;
        }
    }
}

/// Whether two tokens would be another one without a blank between them.
fn combine(last: &str, next: &str) -> bool {
    let is_number = !last.is_empty() && last.bytes().all(|byte| byte.is_ascii_digit());
    let pair = (last, next.bytes().next().unwrap_or_default());
    match pair {
        ("+", b'+') | ("-", b'-') | ("/", b'*') | ("<", b'-' | b'<') | ("&", b'&' | b'^') => true,
        (_, b'.') => is_number,
        _ => false,
    }
}
