//! Statements.

use super::Reader;
use crate::{
    format::tree::{At, Case, Doing, Expr, Head, List, Statement},
    token::{Sign, Token, Word},
};

impl Reader<'_> {
    pub(super) fn block(&mut self) -> Option<List<Statement>> {
        let open = self.sign(Sign::OpenBlock)?;
        let all = self.inner(Self::statements)?;
        let close = self.sign(Sign::CloseBlock)?;
        Some(List { open, all, close })
    }

    fn statements(&mut self) -> Option<Vec<Statement>> {
        let mut all = Vec::new();
        loop {
            match self.token() {
                Token::Sign(Sign::CloseBlock)
                | Token::End
                | Token::Word(Word::Case | Word::Default) => return Some(all),
                Token::Semicolon(_) => {
                    self.take();
                }
                _ => all.push(self.statement()?),
            }
        }
    }

    fn statement(&mut self) -> Option<Statement> {
        let first = self.at;
        let kind = match self.token() {
            Token::Word(Word::Const | Word::Type | Word::Var) => Doing::Declare(self.group()?),
            Token::Word(Word::Go | Word::Defer) => {
                self.take();
                Doing::Call(self.expression()?)
            }
            Token::Word(Word::Return) => {
                self.take();
                let ends = self.is_semicolon() || self.is(Sign::CloseBlock);
                Doing::Return(if ends {
                    Vec::new()
                } else {
                    self.expressions()?
                })
            }
            Token::Word(Word::Break | Word::Continue | Word::Goto | Word::Fallthrough) => {
                self.take();
                Doing::Branch(self.name().map(|name| name.first))
            }
            Token::Word(Word::If) => return self.condition(),
            Token::Word(Word::For) => Doing::For(self.head()?, self.block()?),
            Token::Word(Word::Switch) => Doing::Switch(self.head()?, self.cases()?),
            Token::Word(Word::Select) => {
                self.take();
                Doing::Select(self.cases()?)
            }
            Token::Sign(Sign::OpenBlock) => Doing::Block(self.block()?),
            Token::Name(_) if *self.next_token() == Token::Sign(Sign::Colon) => {
                self.take();
                self.take();
                Doing::Label(Box::new(self.labelled()?))
            }
            _ => return self.simple(),
        };
        Some(Statement { first, kind })
    }

    fn labelled(&mut self) -> Option<Statement> {
        let first = self.at;
        if self.is_semicolon() || self.is(Sign::CloseBlock) {
            let kind = Doing::Empty;
            return Some(Statement { first, kind });
        }
        self.statement()
    }

    fn condition(&mut self) -> Option<Statement> {
        let first = self.at;
        let (head, then) = (self.head()?, self.block()?);
        let otherwise = if self.word(Word::Else).is_some() {
            Some(Box::new(self.statement()?))
        } else {
            None
        };
        let kind = Doing::If(head, then, otherwise);
        Some(Statement { first, kind })
    }

    /// A word and what stands between it and its block.
    fn head(&mut self) -> Option<Head> {
        self.take();
        let outer = std::mem::replace(&mut self.heads, true);
        let mut parts = Vec::new();
        loop {
            let is_empty = self.is(Sign::OpenBlock) || self.is_semicolon();
            parts.push(if is_empty { None } else { Some(self.simple()?) });
            if !self.semicolon() {
                break;
            }
        }
        self.heads = outer;
        Some(parts)
    }

    /// A statement that may stand in a head.
    fn simple(&mut self) -> Option<Statement> {
        let first = self.at;
        let left = if self.is_word(Word::Range) {
            Vec::new()
        } else {
            self.expressions()?
        };
        self.behind(first, left)
    }

    /// The statement that begins with these expressions.
    fn behind(&mut self, first: At, mut left: Vec<Expr>) -> Option<Statement> {
        let kind = match self.token() {
            Token::Word(Word::Range) => self.range(left)?,
            Token::Sign(Sign::Assign | Sign::Define) | Token::Assign(_) => {
                if *self.next_token() == Token::Word(Word::Range) {
                    self.range(left)?
                } else {
                    let sign = self.take();
                    Doing::Assign(left, sign, self.expressions()?)
                }
            }
            Token::Sign(Sign::Arrow) => {
                let arrow = self.take();
                Doing::Send(left.pop()?, arrow, self.expression()?)
            }
            Token::Sign(Sign::Increment | Sign::Decrement) => {
                self.take();
                Doing::Step(left.pop()?)
            }
            _ => Doing::Expr(left.pop()?),
        };
        Some(Statement { first, kind })
    }

    fn range(&mut self, into: Vec<Expr>) -> Option<Doing> {
        let sign = self.at;
        if !into.is_empty() {
            self.take();
        }
        self.word(Word::Range)?;
        Some(Doing::Range(into, sign, self.expression()?))
    }

    fn cases(&mut self) -> Option<List<Statement>> {
        let open = self.sign(Sign::OpenBlock)?;
        let mut all = Vec::new();
        while !self.is(Sign::CloseBlock) {
            all.push(self.inner(Self::case)?);
        }
        let close = self.sign(Sign::CloseBlock)?;
        Some(List { open, all, close })
    }

    fn case(&mut self) -> Option<Statement> {
        let first = self.at;
        let case = if self.word(Word::Default).is_some() {
            None
        } else {
            self.word(Word::Case)?;
            Some(Box::new(self.awaited()?))
        };
        let colon = self.sign(Sign::Colon)?;
        let kind = Doing::Case(case, colon, self.statements()?);
        Some(Statement { first, kind })
    }

    /// What a case waits for: values and types, or what is sent or received.
    fn awaited(&mut self) -> Option<Case> {
        let first = self.at;
        let values = self.expressions()?;
        if self.is(Sign::Colon) {
            return Some(Case::Values(values));
        }
        self.behind(first, values).map(Case::Communication)
    }
}
