//! Statements and bodies of functions.

use super::{Printer, Space, expression::condition, lists::Around};
use crate::format::tree::{At, Case, Doing, Expr, Head, List, Statement};

/// A function of one line has so many letters at most, and so many statements.
const LINE_MAX: usize = 100;
const STATEMENTS_MAX: usize = 5;

impl<'a> Printer<'a> {
    /// Statements, each on a line of its own: further right than what is around them, or not.
    fn statements(&mut self, all: &'a [Statement], indents: bool, ends_block: bool) {
        if indents {
            self.space(Space::In);
        }
        self.each(all, |printer, nth, one, was_long| {
            let is_section = nth == 0 || !indents || was_long;
            printer.go_to_line(printer.line(one.first), 1, [false, is_section]);
            printer.begin_one();
            printer.statement(one, ends_block && nth + 1 == all.len());
            let mut own = one;
            while let Doing::Label(next) = &own.kind {
                printer.begin_later();
                own = next;
            }
        });
        if indents {
            self.space(Space::Out);
        }
    }

    pub(super) fn block(&mut self, block: &'a List<Statement>, indents: bool) {
        self.word(block.open);
        self.statements(&block.all, indents, true);
        self.go_to_line(self.line(block.close), 1, [false, true]);
        self.word(block.close);
    }

    /// Writes a statement; `ends_block` if a block's end follows.
    pub(super) fn statement(&mut self, statement: &'a Statement, ends_block: bool) {
        let first = statement.first;
        if !matches!(&statement.kind, Doing::Range(into, ..) if into.is_empty()) {
            self.place(first);
        }
        match &statement.kind {
            Doing::Empty => {}
            Doing::Declare(group) => self.group(group),
            Doing::Label(of) => self.label(first, of, ends_block),
            Doing::Expr(expr) => self.expression(expr),
            Doing::Send(channel, arrow, value) => {
                self.expression(channel);
                self.blank();
                self.word(*arrow);
                self.blank();
                self.expression(value);
            }
            Doing::Step(of) => {
                self.expr(of, 2);
                self.word(of.last + 1);
            }
            Doing::Assign(left, sign, right) => self.assign((first, left), *sign, right),
            Doing::Range(into, sign, over) => self.range(into, *sign, over),
            Doing::Call(call) => {
                self.word(first);
                self.blank();
                self.expression(call);
            }
            Doing::Return(values) => self.returns(first, values),
            Doing::Branch(label) => {
                self.word(first);
                if let Some(label) = label {
                    self.blank();
                    self.word(*label);
                }
            }
            _ => self.with_blocks(statement, ends_block),
        }
    }

    fn with_blocks(&mut self, statement: &'a Statement, ends_block: bool) {
        let first = statement.first;
        match &statement.kind {
            Doing::Block(block) => self.block(block, true),
            Doing::If(head, then, otherwise) => {
                self.word(first);
                self.head(head, false);
                self.block(then, true);
                if let Some(otherwise) = otherwise {
                    self.blank();
                    self.sign("else");
                    self.blank();
                    self.statement(otherwise, ends_block);
                }
            }
            Doing::For(head, body) => {
                self.word(first);
                self.head(head, true);
                self.block(body, true);
            }
            Doing::Switch(head, cases) => {
                self.word(first);
                self.head(head, false);
                self.block(cases, false);
            }
            Doing::Select(cases) => {
                self.word(first);
                self.blank();
                if cases.all.is_empty() && !self.comes_before(self.start(cases.close)) {
                    self.word(cases.open);
                    self.word(cases.close);
                } else {
                    self.block(cases, false);
                }
            }
            Doing::Case(case, colon, body) => {
                self.case(first, case.as_deref(), *colon);
                self.statements(body, true, ends_block);
            }
            _ => {}
        }
    }

    fn label(&mut self, first: At, of: &'a Statement, ends_block: bool) {
        self.space(Space::Out);
        self.word(first);
        self.word(first + 1);
        self.space(Space::In);
        if !matches!(of.kind, Doing::Empty) {
            self.go_to_line(self.line(of.first), 1, [false, true]);
        } else if !ends_block {
            self.space(Space::Line);
            self.place(of.first);
            return self.sign(";");
        }
        self.statement(of, ends_block);
    }

    fn assign(&mut self, (first, left): (At, &'a [Expr]), sign: At, right: &'a [Expr]) {
        let depth = 1 + usize::from(left.len() > 1 && right.len() > 1);
        let around = Around {
            before: Some(first),
            behind: Some(sign),
            depth,
            ..Around::default()
        };
        self.list(left, &around);
        self.blank();
        self.word(sign);
        self.blank();
        let around = Around {
            before: Some(sign),
            behind: None,
            ..around
        };
        self.list(right, &around);
    }

    fn range(&mut self, into: &'a [Expr], sign: At, over: &'a Expr) {
        for (nth, one) in into.iter().enumerate() {
            if nth > 0 {
                self.place(one.first);
                self.sign(",");
                self.blank();
            }
            self.expression(one);
        }
        if !into.is_empty() {
            self.blank();
            self.word(sign);
            self.blank();
        }
        self.sign("range");
        self.blank();
        self.expression(condition(over));
    }

    fn returns(&mut self, first: At, values: &'a [Expr]) {
        self.word(first);
        if values.is_empty() {
            return;
        }
        self.blank();
        let is_flat = self.is_better_indented(values);
        if is_flat {
            self.space(Space::In);
        }
        let around = Around {
            depth: 1,
            is_flat,
            ..Around::default()
        };
        self.list(values, &around);
        if is_flat {
            self.space(Space::Out);
        }
    }

    /// What stands between a word and its block.
    fn head(&mut self, parts: &'a Head, is_loop: bool) {
        let part = |nth: usize| parts.get(nth).and_then(Option::as_ref);
        self.blank();
        let (first, last) = (part(0), part(2));
        let middle = if parts.len() == 1 { first } else { part(1) };
        let has_parts = parts.len() > 1 && (first.is_some() || last.is_some());
        if has_parts {
            if let Some(first) = first {
                self.statement(first, false);
            }
            self.sign(";");
            self.blank();
        }
        let mut ends = middle.is_some();
        match middle.map(|middle| &middle.kind) {
            Some(Doing::Expr(expr)) => self.expression(condition(expr)),
            _ => middle
                .into_iter()
                .for_each(|middle| self.statement(middle, false)),
        }
        if has_parts && is_loop {
            self.sign(";");
            self.blank();
            ends = last.is_some();
            if let Some(last) = last {
                self.statement(last, false);
            }
        }
        if ends {
            self.blank();
        }
    }

    fn case(&mut self, first: At, case: Option<&'a Case>, colon: At) {
        self.word(first);
        if case.is_some() {
            self.blank();
        }
        match case {
            None => {}
            Some(Case::Communication(statement)) => self.statement(statement, false),
            Some(Case::Values(values)) => {
                let around = Around {
                    before: Some(first),
                    behind: Some(colon),
                    depth: 1,
                    ..Around::default()
                };
                self.list(values, &around);
            }
        }
        self.word(colon);
    }

    /// A function's body behind a head so long: on the same line if it was one and is short.
    pub(super) fn body(&mut self, head: usize, apart: Space, body: &'a List<Statement>) {
        let literals = std::mem::take(&mut self.literals);
        let length = self.body_length(body);
        if length.is_some_and(|length| head.saturating_add(length) <= LINE_MAX) {
            self.space(apart);
            self.word(body.open);
            if !body.all.is_empty() {
                self.blank();
            }
            for (nth, one) in body.all.iter().enumerate() {
                if nth > 0 {
                    self.sign(";");
                    self.blank();
                }
                self.statement(one, nth + 1 == body.all.len());
            }
            if !body.all.is_empty() {
                self.blank();
            }
            self.joins = true;
            self.word(body.close);
            self.joins = false;
        } else {
            self.blank();
            self.block(body, true);
        }
        self.literals = literals;
    }

    /// How long a body is on one line; none if it needs more.
    fn body_length(&mut self, body: &'a List<Statement>) -> Option<usize> {
        if self.line(body.open) != self.line(body.close) || body.all.len() > STATEMENTS_MAX {
            return None;
        }
        let mut length = self.comments_length(self.start(body.close));
        for (nth, one) in body.all.iter().enumerate() {
            let next = body.all.get(nth + 1).map_or(body.close, |next| next.first);
            let own = self.length((one.first, next - 1), |printer| {
                printer.indent = usize::from(matches!(one.kind, Doing::Label(_)));
                printer.statement(one, false);
            });
            length += own? + 2 * usize::from(nth > 0);
        }
        Some(length)
    }
}
