//! Statements with a head: if, for, switch.

use super::{Parser, Read};
use crate::{
    show,
    syntax::{Doing, Expr, ExprKind, For, If, Range, Statement, Switch, TypeSwitch},
    token::{Pos, Sign, Token, Word},
};

/// What stands between a word and its block.
#[derive(Default)]
struct Head {
    first: Option<Statement>,
    condition: Option<Statement>,
    next: Option<Statement>,
    /// The semicolon before the condition, and what made it.
    semicolon: Option<(Pos, &'static str)>,
}

impl Parser<'_> {
    fn head(&mut self, word: Word) -> Read<Head> {
        self.next()?;
        let mut head = Head::default();
        if self.is(Sign::OpenBlock) {
            if word == Word::If {
                return self.fault("missing condition in if statement");
            }
            return Ok(head);
        }
        let outer = std::mem::replace(&mut self.heads, true);
        if !matches!(self.token, Token::Semicolon(_)) {
            if self.is_word(Word::Var) {
                let why = "var declaration not allowed in";
                return self.fault(&format!("{why} {} initializer", word.text()));
            }
            head.first = Some(self.simple()?);
        }
        if self.is(Sign::OpenBlock) {
            head.condition = head.first.take();
        } else {
            let Token::Semicolon(what) = self.token else {
                return self.fault("expected {");
            };
            head.semicolon = Some((self.pos, what));
            self.next()?;
            self.rest_of_head(word, &mut head)?;
        }
        self.heads = outer;
        Ok(head)
    }

    fn rest_of_head(&mut self, word: Word, head: &mut Head) -> Read<()> {
        if word != Word::For {
            if !self.is(Sign::OpenBlock) {
                head.condition = Some(self.simple()?);
            }
            return Ok(());
        }
        if !matches!(self.token, Token::Semicolon(_)) {
            if self.is(Sign::OpenBlock) {
                return self.fault("expected for loop condition");
            }
            head.condition = Some(self.simple()?);
        }
        if !self.got_semicolon()? {
            return self.fault("expected { after for clause");
        }
        if !self.is(Sign::OpenBlock) {
            let next = self.simple()?;
            if let Doing::Define(..) = next.kind {
                let why = "syntax error: cannot declare in post statement of for loop";
                return Err((next.pos, why.to_owned()));
            }
            head.next = Some(next);
        }
        Ok(())
    }

    /// The value that a head asks for.
    fn value(&self, statement: Statement) -> Read<Expr> {
        match statement.kind {
            Doing::Expr(value) => Ok(value),
            Doing::Assign(left, right, pos) => {
                let [left, right] = [left, right].map(|side| show::list(&side));
                let why = format!("cannot use assignment {left} = {right} as value");
                Err((pos, format!("syntax error: {why}")))
            }
            Doing::Define(left, right, pos) => {
                let [left, right] = [left, right].map(|side| show::list(&side));
                Err((
                    pos,
                    format!("syntax error: cannot use {left} := {right} as value"),
                ))
            }
            _ => self.fault("expected expression"),
        }
    }

    pub(super) fn if_statement(&mut self) -> Read<Doing> {
        let head = self.head(Word::If)?;
        let Some(condition) = head.condition else {
            let (pos, what) = head.semicolon.unwrap_or((self.pos, "semicolon"));
            let why = if what == "semicolon" {
                "syntax error: missing condition in if statement".to_owned()
            } else {
                format!("syntax error: unexpected {what}, expected {{ after if clause")
            };
            return Err((pos, why));
        };
        let condition = self.value(condition)?;
        let then = self.block("if clause")?;
        let mut otherwise = None;
        if self.is_word(Word::Else) {
            self.next()?;
            let pos = self.pos;
            let kind = if self.is_word(Word::If) {
                self.deeper(Self::if_statement)?
            } else if self.is(Sign::OpenBlock) {
                Doing::Block(self.block("")?)
            } else {
                return self.fault("else must be followed by if or statement block");
            };
            otherwise = Some(Statement { pos, kind });
        }
        Ok(Doing::If(Box::new(If {
            first: head.first,
            condition,
            then,
            otherwise,
        })))
    }

    pub(super) fn for_statement(&mut self) -> Read<Doing> {
        if let Some(range) = self.range()? {
            return Ok(range);
        }
        let head = self.head(Word::For)?;
        let condition = head
            .condition
            .map(|condition| self.value(condition))
            .transpose()?;
        let body = self.block("for clause")?;
        Ok(Doing::For(Box::new(For {
            first: head.first,
            condition,
            next: head.next,
            body,
        })))
    }

    /// A loop over the elements of something, if this is one.
    fn range(&mut self) -> Read<Option<Doing>> {
        // `range` stands in the head's first statement or nowhere.
        if !self.scanner.heads_range() {
            return Ok(None);
        }
        self.next()?;
        let outer = std::mem::replace(&mut self.heads, true);
        let (mut into, mut defines) = (Vec::new(), false);
        if !self.is_word(Word::Range) {
            into = self.expressions()?;
            defines = self.is(Sign::Define);
            if !defines && !self.is(Sign::Assign) {
                return self.fault("expected for loop condition");
            }
            self.next()?;
        }
        if !self.is_word(Word::Range) {
            return self.fault("expected range");
        }
        self.next()?;
        let over = self.expression()?;
        self.heads = outer;
        let body = self.block("for clause")?;
        Ok(Some(Doing::Range(Box::new(Range {
            into,
            defines,
            over,
            body,
        }))))
    }

    pub(super) fn switch(&mut self) -> Read<Doing> {
        let head = self.head(Word::Switch)?;
        let (mut name, mut tag) = (None, None);
        if let Some(condition) = head.condition {
            tag = Some(match condition.kind {
                Doing::Define(mut left, mut right, _) if guards(&left, &right) => {
                    let left = left.remove(0);
                    if let ExprKind::Name(text) = left.kind {
                        let pos = left.pos;
                        name = Some(super::Name { pos, text });
                    }
                    right.remove(0)
                }
                kind => self.value(Statement { kind, ..condition })?,
            });
        }
        let cases = self.cases()?;
        let first = head.first;
        if let Some(Expr {
            kind: ExprKind::Assert(value, None),
            ..
        }) = tag
        {
            let value = *value;
            return Ok(Doing::TypeSwitch(Box::new(TypeSwitch {
                first,
                name,
                value,
                cases,
            })));
        }
        Ok(Doing::Switch(Box::new(Switch { first, tag, cases })))
    }
}

/// Whether this is `x := y.(type)`.
fn guards(left: &[Expr], right: &[Expr]) -> bool {
    left.len() == 1
        && matches!(
            right,
            [Expr {
                kind: ExprKind::Assert(_, None),
                ..
            }]
        )
}
