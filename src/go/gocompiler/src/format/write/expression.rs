//! Expressions. Blanks around operators tell what belongs together, less of them the deeper it is.

use super::{Printer, Space, lists::Around};
use crate::{
    format::tree::{At, Expr, Kind},
    token::{Sign, Token},
};

/// Which operators a row has, and the first precedence that gets no blanks for the signs in it.
#[derive(Default)]
struct Row {
    sums: bool,
    products: bool,
    clash: u8,
}

impl<'a> Printer<'a> {
    pub(super) fn expression(&mut self, expr: &'a Expr) {
        self.expr(expr, 1);
    }

    pub(super) fn token(&self, at: At) -> &'a Token {
        &self.source.pieces[at].token
    }

    fn precedence(&self, sign: At) -> u8 {
        match self.token(sign) {
            Token::Sign(sign) => sign.precedence(),
            _ => 0,
        }
    }

    /// Writes an expression so deep in others.
    pub(super) fn expr(&mut self, expr: &'a Expr, depth: usize) {
        self.place(expr.first);
        match &expr.kind {
            Kind::Word => self.word(expr.first),
            Kind::Binary(sides, sign) => self.binary(sides, *sign, depth),
            Kind::Unary(of) => {
                self.word(expr.first);
                let is_star = *self.token(expr.first) == Token::Sign(Sign::Multiply);
                self.expr(of, if is_star { 1 } else { depth });
            }
            Kind::Pair(sides, colon) => {
                self.expression(&sides[0]);
                self.word(*colon);
                self.blank();
                self.expression(&sides[1]);
            }
            Kind::Paren(inside) if matches!(inside.kind, Kind::Paren(_)) => {
                self.expr(inside, depth);
            }
            Kind::Paren(inside) => {
                self.sign("(");
                self.expr(inside, depth.max(2) - 1);
                self.word(expr.last);
            }
            Kind::Selector(of) => {
                self.selector(of, expr.last, depth, false);
            }
            Kind::Assert(of, open, ty) => {
                self.expr(of, depth);
                self.sign(".");
                self.word(*open);
                match ty {
                    Some(ty) => self.expression(ty),
                    None => self.sign("type"),
                }
                self.word(expr.last);
            }
            Kind::Index(of, list) => {
                self.expr(of, 1);
                self.word(list.open);
                if let [one] = &list.all[..] {
                    self.expr(one, depth + 1);
                } else {
                    self.between(list, depth + 1);
                }
                self.word(list.close);
            }
            Kind::Slice(of, open, parts) => {
                self.expr(of, 1);
                self.word(*open);
                self.bounds(parts, depth);
                self.word(expr.last);
            }
            Kind::Call(..) => self.call(expr, depth),
            Kind::Function(signature, body) => {
                self.sign("func");
                let start = self.out.column - "func".len();
                self.signature(signature);
                let head = self.since(expr.first, start);
                self.body(head, Space::Blank, body);
            }
            Kind::Composite(ty, elements) => {
                if let Some(ty) = ty {
                    self.expr(ty, depth);
                }
                self.literal(elements);
            }
            _ => self.ty(expr),
        }
    }

    fn ty(&mut self, expr: &'a Expr) {
        match &expr.kind {
            Kind::Dots(of) => {
                self.sign("...");
                if let Some(of) = of {
                    self.expression(of);
                }
            }
            Kind::Array(length, of) => {
                self.sign("[");
                if let Some(length) = length {
                    self.expression(length);
                }
                self.sign("]");
                self.expression(of);
            }
            Kind::Struct(fields) => {
                self.sign("struct");
                self.members(fields, true);
            }
            Kind::Interface(methods) => {
                self.sign("interface");
                self.members(methods, false);
            }
            Kind::Signature(signature) => {
                self.sign("func");
                self.signature(signature);
            }
            Kind::Map(sides) => {
                self.sign("map");
                self.sign("[");
                self.expression(&sides[0]);
                self.sign("]");
                self.expression(&sides[1]);
            }
            Kind::Chan(of) => {
                let is_arrow = |at: At| *self.token(at) == Token::Sign(Sign::Arrow);
                let (receives, sends) = (is_arrow(expr.first), is_arrow(expr.first + 1));
                if receives {
                    self.sign("<-");
                }
                self.sign("chan");
                if sends && !receives {
                    self.word(expr.first + 1);
                }
                self.blank();
                self.expression(of);
            }
            _ => {}
        }
    }

    /// A name behind a dot; whether it begins a line. What follows a method's name stands as far to
    /// the right.
    fn selector(&mut self, of: &'a Expr, name: At, depth: usize, is_method: bool) -> bool {
        self.expr(of, depth);
        self.sign(".");
        let breaks = self.pos.line < self.line(name);
        if breaks {
            self.spaces(&[Space::In, Space::Line]);
        }
        self.word(name);
        if breaks && !is_method {
            self.space(Space::Out);
        }
        breaks
    }

    fn call(&mut self, expr: &'a Expr, depth: usize) {
        let Kind::Call(function, arguments, dots) = &expr.kind else {
            return;
        };
        let depth = depth + usize::from(arguments.all.len() > 1);
        let is_indented = match &function.kind {
            Kind::Selector(of) => {
                self.place(function.first);
                self.selector(of, function.last, depth, true)
            }
            _ => {
                self.expr(function, depth);
                false
            }
        };
        self.word(arguments.open);
        match dots {
            None => self.between(arguments, depth),
            Some(dots) => {
                let around = Around {
                    before: Some(arguments.open),
                    behind: Some(*dots),
                    depth,
                    ..Around::default()
                };
                self.list(&arguments.all, &around);
                self.word(*dots);
                if self.line(*dots) < self.line(arguments.close) {
                    self.sign(",");
                    self.space(Space::Section);
                }
            }
        }
        self.word(arguments.close);
        if is_indented {
            self.space(Space::Out);
        }
    }

    /// The bounds of a slice: blanks around its colons where operators are near.
    fn bounds(&mut self, parts: &'a [Option<Expr>], depth: usize) {
        let there = || parts.iter().flatten();
        let has_operators = there().any(|part| matches!(part.kind, Kind::Binary(..)));
        let is_wide = depth <= 1 && there().count() > 1 && has_operators;
        for (nth, part) in parts.iter().enumerate() {
            if nth > 0 {
                if parts[nth - 1].is_some() && is_wide {
                    self.blank();
                }
                self.sign(":");
                if part.is_some() && is_wide {
                    self.blank();
                }
            }
            if let Some(part) = part {
                self.expr(part, depth + 1);
            }
        }
    }

    fn binary(&mut self, sides: &'a [Expr; 2], sign: At, depth: usize) {
        let precedence = self.precedence(sign);
        let mut is_wide = precedence < self.narrow_from(sides, sign, depth);
        let goes_on = match &sides[0].kind {
            Kind::Binary(_, other) => self.precedence(*other) == precedence,
            _ => false,
        };
        self.expr(&sides[0], depth + usize::from(!goes_on));
        if is_wide {
            self.blank();
        }
        let (left, right) = (self.pos.line, self.line(sides[1].first));
        self.word(sign);
        let breaks = left != right && self.go_to_line(right, 1, [true, true]) > 0;
        is_wide &= !breaks;
        if is_wide {
            self.blank();
        }
        self.expr(&sides[1], depth + 1);
        if breaks {
            self.space(Space::Out);
        }
    }

    /// The first precedence that has no blanks around its operators.
    fn narrow_from(&self, sides: &[Expr; 2], sign: At, depth: usize) -> u8 {
        let mut row = Row::default();
        self.look_at(sides, sign, &mut row);
        match (row.clash, row.sums && row.products, depth) {
            (1.., _, _) => row.clash + 1,
            (_, true, 1) => 5,
            (_, false, 1) => 6,
            _ => 4,
        }
    }

    fn look_at(&self, sides: &[Expr; 2], sign: At, row: &mut Row) {
        let precedence = self.precedence(sign);
        row.sums |= precedence == 4;
        row.products |= precedence == 5;
        for side in sides {
            if let Kind::Binary(sides, sign) = &side.kind {
                self.look_at(sides, *sign, row);
            }
        }
        if let Kind::Unary(_) = sides[1].kind {
            let text = |at: At| &*self.source.pieces[at].text;
            let clash = match (text(sign), text(sides[1].first)) {
                ("/", "*") | ("&", "&" | "^") => 5,
                ("+", "+") | ("-", "-") => 4,
                _ => 0,
            };
            row.clash = row.clash.max(clash);
        }
    }
}

impl Printer<'_> {
    /// How many columns were written since a token that began at `start`; all too many if that was
    /// on another line.
    pub(super) fn since(&self, token: At, start: usize) -> usize {
        if self.line(token) == self.pos.line {
            return self.out.column - start;
        }
        usize::MAX
    }
}

/// Brackets around a condition are left out, unless a literal in it needs them.
pub(super) fn condition(expr: &Expr) -> &Expr {
    match &expr.kind {
        Kind::Paren(inside) if !has_literal(inside) => condition(inside),
        _ => expr,
    }
}

/// Whether a literal of a type with a plain name stands in it, outside of brackets.
fn has_literal(expr: &Expr) -> bool {
    match &expr.kind {
        Kind::Composite(ty, _) => ty.as_deref().is_some_and(is_name),
        Kind::Binary(sides, _) | Kind::Pair(sides, _) => sides.iter().any(has_literal),
        Kind::Unary(of) | Kind::Selector(of) | Kind::Assert(of, ..) => has_literal(of),
        Kind::Slice(of, _, parts) => has_literal(of) || parts.iter().flatten().any(has_literal),
        Kind::Index(of, list) | Kind::Call(of, list, _) => {
            has_literal(of) || list.all.iter().any(has_literal)
        }
        _ => false,
    }
}

fn is_name(ty: &Expr) -> bool {
    match &ty.kind {
        Kind::Word => true,
        Kind::Selector(of) => is_name(of),
        _ => false,
    }
}
