//! Parses expressions.

use super::{NESTING_HEIGHT, ParseResult, Parser};
use crate::{
    syntax::{Call, Expr, ExprKind},
    token::{Keyword, Pos, Punct, Token},
};

/// An element of a composite literal: its optional key and its value.
type Element = (Option<Expr>, Expr);

impl Parser<'_> {
    /// Runs `parse` on the contents of brackets, where a `{` after a name always starts a composite
    /// literal.
    pub(super) fn parse_inside_brackets<T>(
        &mut self,
        parse: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> ParseResult<T> {
        let outer = std::mem::take(&mut self.in_control_clause);
        let result = self.with_depth_limit(parse);
        self.in_control_clause = outer;
        result
    }

    pub(super) fn parse_expression_list(&mut self) -> ParseResult<Vec<Expr>> {
        let mut exprs = vec![self.parse_expression()?];
        while self.eat_punct(Punct::Comma)? {
            exprs.push(self.parse_expression()?);
        }
        Ok(exprs)
    }

    pub(super) fn parse_expression(&mut self) -> ParseResult<Expr> {
        self.with_depth_limit(|parser| parser.parse_binary(0))
    }

    fn parse_binary(&mut self, min_precedence: u8) -> ParseResult<Expr> {
        self.parse_chain(|parser| {
            let mut left = parser.parse_unary()?;
            while let Token::Punct(op) = parser.token
                && op.precedence() > min_precedence
            {
                parser.advance()?;
                let right =
                    parser.with_depth_limit(|parser| parser.parse_binary(op.precedence()))?;
                parser.lengthen_chain(1)?;
                let operands = Box::new((left, right));
                left = parser.new_expr(operands.0.pos, ExprKind::Binary(op, operands));
            }
            Ok(left)
        })
    }

    fn parse_unary(&mut self) -> ParseResult<Expr> {
        let pos = self.pos;
        let Token::Punct(op) = self.token else {
            return self.parse_primary();
        };
        match op {
            Punct::Multiply => {
                self.advance()?;
                let value = self.with_depth_limit(Self::parse_unary)?;
                Ok(self.new_expr(pos, ExprKind::Star(Box::new(value))))
            }
            Punct::Arrow => {
                self.advance()?;
                if self.at_keyword(Keyword::Chan) {
                    self.advance()?;
                    let element = self.with_depth_limit(Self::parse_type)?;
                    return Ok(
                        self.new_expr(pos, ExprKind::ChanType([true, false], Box::new(element)))
                    );
                }
                let value = self.with_depth_limit(Self::parse_unary)?;
                Ok(self.new_expr(pos, ExprKind::Unary(op, Box::new(value))))
            }
            Punct::Add | Punct::Subtract | Punct::Not | Punct::Xor | Punct::And => {
                self.advance()?;
                let value = self.with_depth_limit(Self::parse_unary)?;
                Ok(self.new_expr(pos, ExprKind::Unary(op, Box::new(value))))
            }
            _ => self.parse_primary(),
        }
    }

    fn parse_operand(&mut self) -> ParseResult<Expr> {
        let pos = self.pos;
        let kind = match &self.token {
            Token::Int(text) => ExprKind::Int(text.clone()),
            Token::Float(text) => ExprKind::Float(text.clone()),
            Token::Rune(code_point) => ExprKind::Rune(*code_point),
            Token::Text(text) => ExprKind::Text(text.clone()),
            Token::Name(name) => ExprKind::Name(name.clone()),
            Token::Punct(Punct::Open) => {
                self.advance()?;
                let inside = self.parse_inside_brackets(Self::parse_expression)?;
                self.expect_punct(Punct::Close)?;
                return Ok(self.new_expr(pos, ExprKind::Paren(Box::new(inside))));
            }
            Token::Keyword(Keyword::Func) => {
                self.advance()?;
                let signature = Box::new(self.parse_signature()?);
                if !self.at_punct(Punct::OpenBlock) {
                    return Ok(self.new_expr(pos, ExprKind::FuncType(signature)));
                }
                let was_outside = std::mem::take(&mut self.is_outside_functions);
                let body = Box::new(self.parse_inside_brackets(|parser| parser.parse_block(""))?);
                self.is_outside_functions = was_outside;
                return Ok(self.new_expr(pos, ExprKind::Function(signature, body)));
            }
            _ => {
                return match self.try_parse_type_literal()? {
                    Some(ty) => Ok(ty),
                    None => self.syntax_error("expected expression"),
                };
            }
        };
        self.advance()?;
        Ok(self.new_expr(pos, kind))
    }

    /// Parses an array, slice, struct, interface, map or channel type at the start of an
    /// expression. Returns `None` if none starts here.
    fn try_parse_type_literal(&mut self) -> ParseResult<Option<Expr>> {
        let starts_type = matches!(
            self.token,
            Token::Punct(Punct::OpenIndex)
                | Token::Keyword(
                    Keyword::Struct | Keyword::Interface | Keyword::Map | Keyword::Chan
                )
        );
        if starts_type {
            return self.try_parse_type();
        }
        Ok(None)
    }

    fn parse_primary(&mut self) -> ParseResult<Expr> {
        self.parse_chain(|parser| {
            let operand = parser.parse_operand()?;
            parser.parse_postfix(operand)
        })
    }

    /// Parses the selectors, type assertions, indexes, calls and composite literal bodies that
    /// follow an operand.
    fn parse_postfix(&mut self, mut expr: Expr) -> ParseResult<Expr> {
        loop {
            let pos = expr.pos;
            let kind = match self.token {
                Token::Punct(Punct::Dot) => self.parse_selector_or_assertion(expr)?,
                Token::Punct(Punct::OpenIndex) => {
                    let bracket = self.pos;
                    self.advance()?;
                    self.parse_inside_brackets(|parser| parser.parse_index_or_slice(expr, bracket))?
                }
                Token::Punct(Punct::Open) => {
                    let start = self.pos;
                    self.advance()?;
                    self.parse_inside_brackets(|parser| parser.parse_call(expr, start))?
                }
                Token::Punct(Punct::OpenBlock) if self.starts_composite_literal(&expr) => {
                    let (elements, end) =
                        self.parse_inside_brackets(Self::parse_literal_elements)?;
                    ExprKind::Composite(Some(Box::new(expr)), elements, end)
                }
                _ => return Ok(expr),
            };
            self.lengthen_chain(NESTING_HEIGHT)?;
            expr = self.new_expr(pos, kind);
        }
    }

    /// Whether a `{` after `ty` starts a composite literal of that type.
    fn starts_composite_literal(&self, ty: &Expr) -> bool {
        match &ty.kind {
            ExprKind::Name(_) => !self.in_control_clause,
            ExprKind::Selector(base, _) => {
                !self.in_control_clause && matches!(base.kind, ExprKind::Name(_))
            }
            ExprKind::Index(base, ..) | ExprKind::Instance(base, _) => {
                self.starts_composite_literal(base)
            }
            ExprKind::ArrayType(..) | ExprKind::StructType(_) | ExprKind::MapType(_) => true,
            _ => false,
        }
    }

    fn parse_selector_or_assertion(&mut self, base: Expr) -> ParseResult<ExprKind> {
        self.advance()?;
        if let Token::Name(_) = self.token {
            return Ok(ExprKind::Selector(Box::new(base), self.parse_name()?));
        }
        if !self.eat_punct(Punct::Open)? {
            return self.syntax_error("expected name or (");
        }
        let ty = if self.at_keyword(Keyword::Type) {
            self.advance()?;
            None
        } else {
            Some(Box::new(self.with_depth_limit(Self::parse_type)?))
        };
        self.expect_punct(Punct::Close)?;
        Ok(ExprKind::Assert(Box::new(base), ty))
    }

    fn parse_index_or_slice(&mut self, base: Expr, pos: Pos) -> ParseResult<ExprKind> {
        let base = Box::new(base);
        let mut parts = [None, None, None];
        if self.at_punct(Punct::CloseIndex) {
            return self.syntax_error("expected operand");
        }
        for part_index in 0..3 {
            if !matches!(self.token, Token::Punct(Punct::Colon | Punct::CloseIndex)) {
                parts[part_index] = Some(self.parse_expression()?);
            }
            let closes = self.at_punct(Punct::CloseIndex);
            if part_index == 0 && self.at_punct(Punct::Comma) {
                let first = parts[0].take().into_iter().collect();
                return Ok(ExprKind::Instance(
                    base,
                    self.parse_remaining_type_arguments(first)?,
                ));
            }
            if closes && part_index == 0 {
                self.advance()?;
                let [Some(index), ..] = parts else {
                    return self.syntax_error("expected operand");
                };
                return Ok(ExprKind::Index(base, Box::new(index), pos));
            }
            if closes {
                break;
            }
            if part_index == 2 || !self.eat_punct(Punct::Colon)? {
                return self.syntax_error("expected comma, : or ]");
            }
        }
        self.expect_punct(Punct::CloseIndex)?;
        Ok(ExprKind::Slice(base, Box::new(parts)))
    }

    fn parse_call(&mut self, function: Expr, start: Pos) -> ParseResult<ExprKind> {
        let (mut arguments, mut spread) = (Vec::new(), false);
        let end = self.parse_list("argument list", Punct::Close, |parser| {
            arguments.push(parser.parse_expression()?);
            spread = parser.eat_punct(Punct::Dots)?;
            Ok(())
        })?;
        Ok(ExprKind::Call(Box::new(Call {
            function,
            arguments,
            start,
            spread,
            end,
        })))
    }

    /// Parses the braces of a composite literal. Returns the elements and the position of the
    /// closing brace.
    fn parse_literal_elements(&mut self) -> ParseResult<(Vec<Element>, Pos)> {
        self.expect_punct(Punct::OpenBlock)?;
        let mut elements = Vec::new();
        let end = self.parse_list("composite literal", Punct::CloseBlock, |parser| {
            let first = parser.parse_element_value()?;
            elements.push(if parser.eat_punct(Punct::Colon)? {
                (Some(first), parser.parse_element_value()?)
            } else {
                (None, first)
            });
            Ok(())
        })?;
        Ok((elements, end))
    }

    /// Parses a key or value in a composite literal. It may be a nested literal whose type is
    /// elided.
    fn parse_element_value(&mut self) -> ParseResult<Expr> {
        if !self.at_punct(Punct::OpenBlock) {
            return self.parse_expression();
        }
        let pos = self.pos;
        let (elements, end) = self.with_depth_limit(Self::parse_literal_elements)?;
        Ok(self.new_expr(pos, ExprKind::Composite(None, elements, end)))
    }
}
