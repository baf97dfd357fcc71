//! Statements and blocks.

use super::{Parser, Read};
use crate::{
    syntax::{Block, Case, Communication, Doing, Expr, ExprKind, Statement},
    token::{Pos, Sign, Token, Word},
};

impl Parser<'_> {
    /// A block, after the clause that needs it; `""` where it may stand alone.
    pub(super) fn block(&mut self, clause: &str) -> Read<Block> {
        if !self.is(Sign::OpenBlock) {
            return self.fault(&format!("expected {{ after {clause}"));
        }
        let start = self.pos;
        self.next()?;
        let outer = std::mem::take(&mut self.heads);
        let statements = self.deeper(Self::statements)?;
        self.heads = outer;
        let end = self.want(Sign::CloseBlock)?;
        Ok(Block {
            start,
            statements,
            end,
        })
    }

    /// Statements up to a `}` or the next case.
    fn statements(&mut self) -> Read<Vec<Statement>> {
        let mut all = Vec::new();
        let ends = |parser: &Self| {
            parser.token == Token::End
                || parser.is(Sign::CloseBlock)
                || parser.is_word(Word::Case)
                || parser.is_word(Word::Default)
        };
        while !ends(self) {
            let Some(statement) = self.statement()? else {
                break;
            };
            all.push(statement);
            if !self.got_semicolon()? && !self.is(Sign::CloseBlock) {
                return self.fault("at end of statement");
            }
        }
        Ok(all)
    }

    fn statement(&mut self) -> Read<Option<Statement>> {
        let pos = self.pos;
        let kind = match &self.token {
            Token::Semicolon(_) => Doing::Empty,
            Token::Word(word) => match self.of_word(*word)? {
                Some(kind) => kind,
                None => return Ok(None),
            },
            Token::Sign(Sign::OpenBlock) => Doing::Block(self.block("")?),
            Token::Sign(
                Sign::Multiply
                | Sign::Add
                | Sign::Subtract
                | Sign::And
                | Sign::Xor
                | Sign::Not
                | Sign::Arrow
                | Sign::Open
                | Sign::OpenIndex,
            )
            | Token::Name(_)
            | Token::Int(_)
            | Token::Float(_)
            | Token::Character(_)
            | Token::Text(_) => return self.simple().map(Some),
            _ => return Ok(None),
        };
        Ok(Some(Statement { pos, kind }))
    }

    fn of_word(&mut self, word: Word) -> Read<Option<Doing>> {
        let kind = match word {
            Word::Var | Word::Const | Word::Type => Doing::Declare(self.declarations()?),
            Word::For => self.for_statement()?,
            Word::Switch => self.switch()?,
            Word::Select => self.select()?,
            Word::If => self.if_statement()?,
            Word::Fallthrough => {
                self.next()?;
                Doing::Fallthrough
            }
            Word::Break | Word::Continue => {
                self.next()?;
                let label = match self.token {
                    Token::Name(_) => Some(self.name()?),
                    _ => None,
                };
                if word == Word::Break {
                    Doing::Break(label)
                } else {
                    Doing::Continue(label)
                }
            }
            Word::Go | Word::Defer => self.later(word)?,
            Word::Goto => {
                self.next()?;
                Doing::Goto(self.name()?)
            }
            Word::Return => {
                self.next()?;
                let ends = matches!(self.token, Token::Semicolon(_)) || self.is(Sign::CloseBlock);
                let values = if ends {
                    Vec::new()
                } else {
                    self.expressions()?
                };
                Doing::Return(values)
            }
            Word::Func | Word::Struct | Word::Map | Word::Chan | Word::Interface => {
                return Ok(Some(self.simple()?.kind));
            }
            _ => return Ok(None),
        };
        Ok(Some(kind))
    }

    fn later(&mut self, word: Word) -> Read<Doing> {
        self.next()?;
        let call = self.expression()?;
        let name = word.text();
        match call.kind {
            ExprKind::Call(_) if word == Word::Go => Ok(Doing::Go(call)),
            ExprKind::Call(_) => Ok(Doing::Defer(call)),
            ExprKind::Paren(_) => {
                let why = format!("syntax error: expression in {name} must not be parenthesized");
                Err((call.pos, why))
            }
            _ => {
                let why = format!("expression in {name} must be function call");
                Err((call.pos, why))
            }
        }
    }

    /// A statement that may stand in a head: an assignment, a call.
    pub(super) fn simple(&mut self) -> Read<Statement> {
        let pos = self.pos;
        let mut left = self.expressions()?;
        let one = left.len() == 1;
        let kind = match self.token {
            Token::Sign(Sign::Colon) if one && matches!(left[0].kind, ExprKind::Name(_)) => {
                return self.labeled(pos, left.remove(0));
            }
            Token::Sign(sign @ (Sign::Assign | Sign::Define)) => {
                let at = self.pos;
                self.next()?;
                let right = self.expressions()?;
                match sign {
                    Sign::Assign => Doing::Assign(left, right, at),
                    _ => Doing::Define(left, right, at),
                }
            }
            Token::Assign(sign) if one => {
                self.next()?;
                Doing::Change(left.remove(0), sign, self.expression()?)
            }
            Token::Sign(sign @ (Sign::Increment | Sign::Decrement)) if one => {
                self.next()?;
                // It stands where its variable does: that tells it from `+= 1`.
                let by = self.expr(pos, ExprKind::Int("1".to_owned()));
                let sign = match sign {
                    Sign::Increment => Sign::Add,
                    _ => Sign::Subtract,
                };
                Doing::Change(left.remove(0), sign, by)
            }
            Token::Sign(Sign::Arrow) if one => {
                self.next()?;
                Doing::Send(left.remove(0), self.expression()?)
            }
            _ if one => Doing::Expr(left.remove(0)),
            _ => return self.fault("expected := or = or comma"),
        };
        Ok(Statement { pos, kind })
    }

    fn labeled(&mut self, pos: Pos, label: Expr) -> Read<Statement> {
        self.next()?;
        let ExprKind::Name(text) = label.kind else {
            unreachable!("a label is a name")
        };
        let name = super::Name { pos, text };
        let follows = if self.is(Sign::CloseBlock) {
            None
        } else {
            self.deeper(Self::statement)?
        };
        let follows = follows.unwrap_or(Statement {
            pos: self.pos,
            kind: Doing::Empty,
        });
        let kind = Doing::Label(name, Box::new(follows));
        Ok(Statement { pos, kind })
    }

    /// The cases of a switch, up to its end.
    pub(super) fn cases(&mut self) -> Read<Vec<Case>> {
        if !self.got(Sign::OpenBlock)? {
            return self.fault("missing { after switch clause");
        }
        let outer = std::mem::take(&mut self.heads);
        let mut cases = Vec::new();
        while !self.is(Sign::CloseBlock) && self.token != Token::End {
            let pos = self.pos;
            let values = match self.token {
                Token::Word(Word::Case) => {
                    self.next()?;
                    // Values, or the types of a switch over types.
                    let mut values = vec![self.expression()?];
                    while self.got(Sign::Comma)? {
                        values.push(self.expression()?);
                    }
                    Some(values)
                }
                Token::Word(Word::Default) => {
                    self.next()?;
                    None
                }
                _ => return self.fault("expected case or default or }"),
            };
            self.want(Sign::Colon)?;
            let statements = self.deeper(Self::statements)?;
            let end = self.pos;
            let body = Block {
                start: pos,
                statements,
                end,
            };
            cases.push(Case { pos, values, body });
        }
        self.heads = outer;
        self.want(Sign::CloseBlock)?;
        Ok(cases)
    }

    fn select(&mut self) -> Read<Doing> {
        self.next()?;
        if !self.got(Sign::OpenBlock)? {
            return self.fault("missing { after select clause");
        }
        let outer = std::mem::take(&mut self.heads);
        let mut cases = Vec::new();
        while !self.is(Sign::CloseBlock) && self.token != Token::End {
            let start = self.pos;
            let what = match self.token {
                Token::Word(Word::Case) => {
                    self.next()?;
                    Some(self.simple()?)
                }
                Token::Word(Word::Default) => {
                    self.next()?;
                    None
                }
                _ => return self.fault("expected case or default or }"),
            };
            self.want(Sign::Colon)?;
            let statements = self.deeper(Self::statements)?;
            let end = self.pos;
            let body = Block {
                start,
                statements,
                end,
            };
            cases.push(Communication { what, body });
        }
        self.heads = outer;
        self.want(Sign::CloseBlock)?;
        Ok(Doing::Select(cases))
    }
}
