//! The tree onto lines: which blanks and lines' ends stand between two tokens.

mod declaration;
mod expression;
mod fields;
mod lists;
mod statement;

use super::{
    layout::{Printer, Space},
    tree::{Expr, Kind},
};

impl<'a> Printer<'a> {
    fn blank(&mut self) {
        self.space(Space::Blank);
    }

    /// How long something is on one line, without comments; none if it needs more than one.
    fn length(&mut self, ends: (usize, usize), write: impl FnOnce(&mut Self)) -> Option<usize> {
        if let Some(known) = self.lengths.get(&ends) {
            return *known;
        }
        let mut other = Self::new(self.source, std::mem::take(&mut self.lengths));
        other.group = usize::MAX;
        write(&mut other);
        other.write_spaces(other.waiting.len());
        self.lengths = other.lengths;
        let length = other.sheet.length();
        self.lengths.insert(ends, length);
        length
    }

    fn length_of(&mut self, expr: &'a Expr) -> Option<usize> {
        self.length((expr.first, expr.last), |printer| printer.expression(expr))
    }
}

/// An expression without brackets around the whole of it.
fn bare(expr: &Expr) -> &Expr {
    match &expr.kind {
        Kind::Paren(inside) => bare(inside),
        _ => expr,
    }
}
