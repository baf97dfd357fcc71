//! Parameters, and the members of structs and interfaces.

use super::{Printer, Space, bare, lists::Around};
use crate::{
    format::tree::{Expr, Field, Kind, List, Signature},
    token::{Sign, Token},
};

/// A struct or an interface of one field may be one line up to this length.
const LINE_MAX: usize = 30;

impl<'a> Printer<'a> {
    pub(super) fn signature(&mut self, signature: &'a Signature) {
        if let Some(types) = &signature.types {
            self.parameters(types, false);
        }
        self.parameters(&signature.parameters, false);
        let Some(results) = &signature.results else {
            return;
        };
        match &results.all[..] {
            [] => {}
            [one] if one.names.is_empty() => {
                self.blank();
                self.expression(bare(&one.ty));
            }
            _ => {
                self.blank();
                self.parameters(results, false);
            }
        }
    }

    /// Names that share a type.
    pub(super) fn names(&mut self, names: &'a [Expr], is_flat: bool) {
        let around = Around {
            depth: 1,
            is_flat,
            ..Around::default()
        };
        self.list(names, &around);
    }

    /// Parameters with their brackets; `declares` if they are those of a type.
    pub(super) fn parameters(&mut self, list: &'a List<Field>, declares: bool) {
        self.word(list.open);
        let (mut line_before, mut is_indented) = (self.line(list.open), false);
        for (nth, one) in list.all.iter().enumerate() {
            let line = self.line(one.first());
            let is_below = line_before < line;
            if nth > 0 {
                if !is_below {
                    self.place(one.first());
                }
                self.sign(",");
            }
            if is_below && self.go_to_line(line, 0, [!is_indented, true]) > 0 {
                is_indented = true;
            } else if nth > 0 {
                self.blank();
            }
            if !one.names.is_empty() {
                self.names(&one.names, is_indented);
                self.blank();
            }
            self.expression(bare(&one.ty));
            line_before = self.end_line(one.last());
        }
        let close = self.line(list.close);
        if !list.all.is_empty() && line_before < close {
            self.sign(",");
            self.go_to_line(close, 0, [false, true]);
        } else if declares && self.is_ambiguous(&list.all) {
            self.sign(",");
        }
        if is_indented {
            self.space(Space::Out);
        }
        self.word(list.close);
    }

    /// Whether `[P *T]` could be an array's length.
    fn is_ambiguous(&self, all: &[Field]) -> bool {
        match all {
            [one] if one.names.len() == 1 => match &bare(&one.ty).kind {
                Kind::Unary(of) => {
                    let is_star = *self.token(bare(&one.ty).first) == Token::Sign(Sign::Multiply);
                    is_star && matches!(of.kind, Kind::Word | Kind::Selector(_) | Kind::Index(..))
                }
                _ => false,
            },
            _ => false,
        }
    }

    /// The members of a struct or an interface, with their brackets.
    pub(super) fn members(&mut self, list: &'a List<Field>, is_struct: bool) {
        let (open, close) = (list.open, list.close);
        let has_comments = self.comes_before(self.start(close));
        if !has_comments && self.line(open) == self.line(close) {
            if list.all.is_empty() {
                self.word(open);
                return self.word(close);
            }
            if self.is_short(&list.all) {
                self.word(open);
                self.blank();
                self.short(&list.all[0], is_struct);
                self.blank();
                return self.word(close);
            }
        }
        self.blank();
        self.word(open);
        self.space(Space::In);
        if has_comments || !list.all.is_empty() {
            self.space(Space::Section);
        }
        let is_column = list.all.len() > 1;
        self.each(&list.all, |printer, nth, one, was_long| {
            if nth > 0 {
                printer.go_to_line(printer.line(one.first()), 1, [false, was_long]);
            }
            printer.begin_one();
            if is_struct {
                printer.field(one, is_column);
            } else {
                printer.method(one);
            }
        });
        self.spaces(&[Space::Out, Space::Section]);
        self.word(close);
    }

    fn is_short(&mut self, all: &'a [Field]) -> bool {
        let [one] = all else {
            return false;
        };
        let names = usize::from(!one.names.is_empty());
        let ty = self.length_of(&one.ty);
        one.tag.is_none() && ty.is_some_and(|ty| names + ty <= LINE_MAX)
    }

    fn short(&mut self, one: &'a Field, is_struct: bool) {
        if !is_struct {
            return self.method(one);
        }
        for (nth, name) in one.names.iter().enumerate() {
            if nth > 0 {
                self.sign(",");
                self.blank();
            }
            self.expression(name);
        }
        if !one.names.is_empty() {
            self.blank();
        }
        self.expression(&one.ty);
    }

    /// A field with its tag and its comment, each in a column if there are others.
    fn field(&mut self, one: &'a Field, is_column: bool) {
        let space = if is_column {
            Space::Column
        } else {
            Space::Blank
        };
        let has_names = !one.names.is_empty();
        if has_names {
            self.names(&one.names, true);
            self.space(space);
        }
        self.expression(&one.ty);
        let mut columns = if has_names { 1 } else { 2 };
        if let Some(tag) = one.tag {
            if has_names && is_column {
                self.space(space);
            }
            self.space(space);
            self.word(tag);
            columns = 0;
        }
        if self.is_explained(one.last()) {
            for _ in 0..columns {
                self.space(space);
            }
        }
    }

    fn method(&mut self, one: &'a Field) {
        match (&one.names[..], &one.ty.kind) {
            ([name], Kind::Signature(signature)) => {
                self.expression(name);
                self.signature(signature);
            }
            _ => self.expression(&one.ty),
        }
    }
}
