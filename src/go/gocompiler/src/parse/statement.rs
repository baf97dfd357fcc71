//! Parses statements and blocks.

use super::{ParseResult, Parser};
use crate::{
    syntax::{Block, Case, Expr, ExprKind, SelectCase, Statement, StatementKind},
    token::{Keyword, Pos, Punct, Token},
};

impl Parser<'_> {
    /// Parses a block in braces. `clause` names the preceding clause, such as "if clause", for the
    /// error if `{` is missing.
    pub(super) fn parse_block(&mut self, clause: &str) -> ParseResult<Block> {
        if !self.at_punct(Punct::OpenBlock) {
            return self.syntax_error(&format!("expected {{ after {clause}"));
        }
        let start = self.pos;
        self.advance()?;
        let outer = std::mem::take(&mut self.in_control_clause);
        let statements = self.with_depth_limit(Self::parse_statements)?;
        self.in_control_clause = outer;
        let end = self.expect_punct(Punct::CloseBlock)?;
        Ok(Block {
            start,
            statements,
            end,
        })
    }

    /// Parses statements up to a closing brace, the next case clause or the end of the file.
    fn parse_statements(&mut self) -> ParseResult<Vec<Statement>> {
        let mut parsed = Vec::new();
        let at_end = |parser: &Self| {
            parser.token == Token::End
                || parser.at_punct(Punct::CloseBlock)
                || parser.at_keyword(Keyword::Case)
                || parser.at_keyword(Keyword::Default)
        };
        while !at_end(self) {
            let Some(statement) = self.parse_statement()? else {
                break;
            };
            parsed.push(statement);
            if !self.eat_semicolon()? && !self.at_punct(Punct::CloseBlock) {
                return self.syntax_error("at end of statement");
            }
        }
        Ok(parsed)
    }

    pub(super) fn parse_statement(&mut self) -> ParseResult<Option<Statement>> {
        let pos = self.pos;
        let kind = match &self.token {
            Token::Semicolon(_) => StatementKind::Empty,
            // Articles mark omitted code like this. No semicolon follows at the end of its line.
            Token::Punct(Punct::Dots) if self.is_fragment => {
                while self.eat_punct(Punct::Dots)? {}
                return self.parse_statement();
            }
            Token::Keyword(keyword) => match self.parse_keyword_statement(*keyword)? {
                Some(kind) => kind,
                None => return Ok(None),
            },
            Token::Punct(Punct::OpenBlock) => StatementKind::Block(self.parse_block("")?),
            Token::Punct(
                Punct::Multiply
                | Punct::Add
                | Punct::Subtract
                | Punct::And
                | Punct::Xor
                | Punct::Not
                | Punct::Arrow
                | Punct::Open
                | Punct::OpenIndex,
            )
            | Token::Name(_)
            | Token::Int(_)
            | Token::Float(_)
            | Token::Rune(_)
            | Token::Text(_) => return self.parse_simple_statement().map(Some),
            _ => return Ok(None),
        };
        Ok(Some(Statement { pos, kind }))
    }

    fn parse_keyword_statement(&mut self, keyword: Keyword) -> ParseResult<Option<StatementKind>> {
        let kind = match keyword {
            Keyword::Var | Keyword::Const | Keyword::Type => {
                StatementKind::Declare(self.parse_declarations()?)
            }
            Keyword::For => self.parse_for()?,
            Keyword::Switch => self.parse_switch()?,
            Keyword::Select => self.parse_select()?,
            Keyword::If => self.parse_if()?,
            Keyword::Fallthrough => {
                self.advance()?;
                StatementKind::Fallthrough
            }
            Keyword::Break | Keyword::Continue => {
                self.advance()?;
                let label = match self.token {
                    Token::Name(_) => Some(self.parse_name()?),
                    _ => None,
                };
                if keyword == Keyword::Break {
                    StatementKind::Break(label)
                } else {
                    StatementKind::Continue(label)
                }
            }
            Keyword::Go | Keyword::Defer => self.parse_go_or_defer(keyword)?,
            Keyword::Goto => {
                self.advance()?;
                StatementKind::Goto(self.parse_name()?)
            }
            Keyword::Return => {
                let pos = self.pos;
                self.advance()?;
                let has_no_values =
                    matches!(self.token, Token::Semicolon(_)) || self.at_punct(Punct::CloseBlock);
                let values = if has_no_values {
                    Vec::new()
                } else {
                    self.parse_expression_list()?
                };
                if self.is_outside_functions && !values.is_empty() {
                    return Ok(Some(self.return_from_fragment(pos, values)));
                }
                StatementKind::Return(values)
            }
            Keyword::Func | Keyword::Struct | Keyword::Map | Keyword::Chan | Keyword::Interface => {
                return Ok(Some(self.parse_simple_statement()?.kind));
            }
            _ => return Ok(None),
        };
        Ok(Some(kind))
    }

    fn parse_go_or_defer(&mut self, keyword: Keyword) -> ParseResult<StatementKind> {
        self.advance()?;
        let call = self.parse_expression()?;
        let name = keyword.text();
        match call.kind {
            ExprKind::Call(_) if keyword == Keyword::Go => Ok(StatementKind::Go(call)),
            ExprKind::Call(_) => Ok(StatementKind::Defer(call)),
            ExprKind::Paren(_) => {
                let message =
                    format!("syntax error: expression in {name} must not be parenthesized");
                Err((call.pos, message))
            }
            _ => {
                let message = format!("expression in {name} must be function call");
                Err((call.pos, message))
            }
        }
    }

    /// Parses a simple statement (an expression, assignment, send, increment or decrement) or a
    /// labeled statement.
    pub(super) fn parse_simple_statement(&mut self) -> ParseResult<Statement> {
        let pos = self.pos;
        let mut left = self.parse_expression_list()?;
        let is_single = left.len() == 1;
        let kind = match self.token {
            Token::Punct(Punct::Colon)
                if is_single && matches!(left[0].kind, ExprKind::Name(_)) =>
            {
                return self.parse_labeled_statement(pos, left.remove(0));
            }
            Token::Punct(op @ (Punct::Assign | Punct::Define)) => {
                let op_pos = self.pos;
                self.advance()?;
                let right = self.parse_expression_list()?;
                match op {
                    Punct::Assign => StatementKind::Assign(left, right, op_pos),
                    _ => StatementKind::Define(left, right, op_pos),
                }
            }
            Token::Assign(op) if is_single => {
                self.advance()?;
                StatementKind::CompoundAssign(left.remove(0), op, self.parse_expression()?)
            }
            Token::Punct(op @ (Punct::Increment | Punct::Decrement)) if is_single => {
                self.advance()?;
                // The implicit `1` gets the statement's own position, which distinguishes `x++`
                // from `x += 1`.
                let increment = self.new_expr(pos, ExprKind::Int("1".to_owned()));
                let op = match op {
                    Punct::Increment => Punct::Add,
                    _ => Punct::Subtract,
                };
                StatementKind::CompoundAssign(left.remove(0), op, increment)
            }
            Token::Punct(Punct::Arrow) if is_single => {
                self.advance()?;
                StatementKind::Send(left.remove(0), self.parse_expression()?)
            }
            _ if is_single => StatementKind::Expr(left.remove(0)),
            _ => return self.syntax_error("expected := or = or comma"),
        };
        Ok(Statement { pos, kind })
    }

    fn parse_labeled_statement(&mut self, pos: Pos, label: Expr) -> ParseResult<Statement> {
        self.advance()?;
        let ExprKind::Name(text) = label.kind else {
            unreachable!("a label is a name")
        };
        let name = super::Name { pos, text };
        let inner = if self.at_punct(Punct::CloseBlock) {
            None
        } else {
            self.with_depth_limit(Self::parse_statement)?
        };
        let inner = inner.unwrap_or(Statement {
            pos: self.pos,
            kind: StatementKind::Empty,
        });
        let kind = StatementKind::Label(name, Box::new(inner));
        Ok(Statement { pos, kind })
    }

    /// Parses the body of a switch statement, including its braces.
    pub(super) fn parse_case_clauses(&mut self) -> ParseResult<Vec<Case>> {
        if !self.eat_punct(Punct::OpenBlock)? {
            return self.syntax_error("missing { after switch clause");
        }
        let outer = std::mem::take(&mut self.in_control_clause);
        let mut cases = Vec::new();
        while !self.at_punct(Punct::CloseBlock) && self.token != Token::End {
            let pos = self.pos;
            let values = match self.token {
                Token::Keyword(Keyword::Case) => {
                    self.advance()?;
                    // These are values, or types in a type switch.
                    let mut values = vec![self.parse_expression()?];
                    while self.eat_punct(Punct::Comma)? {
                        values.push(self.parse_expression()?);
                    }
                    Some(values)
                }
                Token::Keyword(Keyword::Default) => {
                    self.advance()?;
                    None
                }
                _ => return self.syntax_error("expected case or default or }"),
            };
            self.expect_punct(Punct::Colon)?;
            let statements = self.with_depth_limit(Self::parse_statements)?;
            let end = self.pos;
            let body = Block {
                start: pos,
                statements,
                end,
            };
            cases.push(Case { pos, values, body });
        }
        self.in_control_clause = outer;
        self.expect_punct(Punct::CloseBlock)?;
        Ok(cases)
    }

    fn parse_select(&mut self) -> ParseResult<StatementKind> {
        self.advance()?;
        if !self.eat_punct(Punct::OpenBlock)? {
            return self.syntax_error("missing { after select clause");
        }
        let outer = std::mem::take(&mut self.in_control_clause);
        let mut cases = Vec::new();
        while !self.at_punct(Punct::CloseBlock) && self.token != Token::End {
            let start = self.pos;
            let communication = match self.token {
                Token::Keyword(Keyword::Case) => {
                    self.advance()?;
                    Some(self.parse_simple_statement()?)
                }
                Token::Keyword(Keyword::Default) => {
                    self.advance()?;
                    None
                }
                _ => return self.syntax_error("expected case or default or }"),
            };
            self.expect_punct(Punct::Colon)?;
            let statements = self.with_depth_limit(Self::parse_statements)?;
            let end = self.pos;
            let body = Block {
                start,
                statements,
                end,
            };
            cases.push(SelectCase {
                statement: communication,
                body,
            });
        }
        self.in_control_clause = outer;
        self.expect_punct(Punct::CloseBlock)?;
        Ok(StatementKind::Select(cases))
    }
}
