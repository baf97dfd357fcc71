//! Declarations, and the whole file.

use super::{Printer, Space, lists::Around};
use crate::{
    format::tree::{At, Declaration, Expr, File, Function, Group, Spec},
    token::{Token, Word},
};

impl<'a> Printer<'a> {
    pub(in crate::format) fn file(&mut self, file: &'a File) {
        self.word(file.package);
        self.blank();
        self.word(file.package + 1);
        let mut word = None;
        for one in &file.declarations {
            let (first, is_long) = match one {
                Declaration::Group(group) => (group.first, false),
                Declaration::Function(Function { first, last, .. }) => {
                    (*first, self.line(*first) < self.end_line(*last))
                }
            };
            // Others than the one before stand apart, and so does what is explained.
            let is_other = word.replace(self.token(first)) != Some(self.token(first));
            let is_apart = is_other || self.source.pieces[first].has_doc;
            let least = 1 + usize::from(is_apart);
            self.go_to_line(self.line(first), least, [false, is_long]);
            match one {
                Declaration::Group(group) => self.group(group),
                Declaration::Function(function) => self.function(function),
            }
        }
        self.space(Space::Line);
    }

    fn function(&mut self, function: &'a Function) {
        self.word(function.first);
        self.blank();
        // The blank counts for the head, though it isn't written yet.
        let start = self.out.column - "func ".len();
        if let Some(receiver) = &function.receiver {
            self.parameters(receiver, false);
            self.blank();
        }
        self.word(function.name);
        self.signature(&function.signature);
        if let Some(body) = &function.body {
            let head = self.since(function.first, start);
            self.body(head, Space::Column, body);
        }
    }

    /// Whether comments are the last thing on a token's line.
    pub(super) fn is_explained(&self, at: At) -> bool {
        let pieces = &self.source.pieces;
        match pieces[at + 1].token {
            Token::Semicolon("semicolon") => pieces[at + 1].is_explained,
            Token::Semicolon(_) => pieces[at].is_explained,
            _ => false,
        }
    }

    pub(super) fn group(&mut self, group: &'a Group) {
        self.word(group.first);
        self.blank();
        let Some((open, close)) = group.brackets else {
            return group
                .specs
                .iter()
                .for_each(|spec| self.spec(spec, 1, false));
        };
        self.word(open);
        if !group.specs.is_empty() {
            self.spaces(&[Space::In, Space::Section]);
            let word = self.token(group.first);
            let has_columns =
                group.specs.len() > 1 && matches!(word, Token::Word(Word::Const | Word::Var));
            let typed = typed(&group.specs);
            self.each(&group.specs, |printer, nth, spec, was_long| {
                if nth > 0 {
                    printer.go_to_line(printer.line(spec.first), 1, [false, was_long]);
                }
                printer.begin_one();
                if has_columns {
                    printer.values(spec, typed[nth]);
                } else {
                    printer.spec(spec, group.specs.len(), true);
                }
            });
            self.spaces(&[Space::Out, Space::Section]);
        }
        self.word(close);
    }

    /// One of so many things that are declared together.
    fn spec(&mut self, spec: &'a Spec, count: usize, is_flat: bool) {
        if spec.what == Word::Import {
            for name in &spec.names {
                self.expression(name);
                self.blank();
            }
            return spec.values.iter().for_each(|path| self.expression(path));
        }
        self.names(&spec.names, is_flat);
        if let Some(types) = &spec.types {
            self.parameters(types, true);
        }
        if let Some(ty) = &spec.ty {
            let is_column = spec.what == Word::Type && count > 1;
            self.space(if is_column {
                Space::Column
            } else {
                Space::Blank
            });
            if spec.is_alias {
                self.sign("=");
                self.blank();
            }
            self.expression(ty);
        }
        if !spec.values.is_empty() {
            self.blank();
            self.sign("=");
            self.blank();
            self.plain_list(&spec.values);
        }
    }

    fn plain_list(&mut self, all: &'a [Expr]) {
        let around = Around {
            depth: 1,
            ..Around::default()
        };
        self.list(all, &around);
    }

    /// Constants or variables in columns: names, types where the lines around have some, values and
    /// comments.
    fn values(&mut self, spec: &'a Spec, has_type: bool) {
        self.names(&spec.names, true);
        let mut columns = 3;
        if spec.ty.is_some() || has_type {
            self.space(Space::Column);
            columns -= 1;
        }
        if let Some(ty) = &spec.ty {
            self.expression(ty);
        }
        if !spec.values.is_empty() {
            self.space(Space::Column);
            self.sign("=");
            self.blank();
            self.plain_list(&spec.values);
            columns -= 1;
        }
        if self.is_explained(spec.last) {
            for _ in 0..columns {
                self.space(Space::Column);
            }
        }
    }
}

/// Which lines keep a column for types: those with values whose neighbours with values have a type.
fn typed(specs: &[Spec]) -> Vec<bool> {
    let has_values = |spec: &Spec| !spec.values.is_empty();
    let runs = specs.chunk_by(|one, next| has_values(one) == has_values(next));
    let runs = runs.flat_map(|run| {
        let keeps = has_values(&run[0]) && run.iter().any(|spec| spec.ty.is_some());
        run.iter().map(move |_| keeps)
    });
    runs.collect()
}
