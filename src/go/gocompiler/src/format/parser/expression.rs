//! Parses expressions for the formatter.

use super::{BRACES, FormatParser, PARENS};
use crate::{
    format::tree::{DelimitedList, Expr, ExprKind},
    token::{Keyword, Punct, Token},
};

/// The limit on the length of a chain of binary operators. Each operator adds a level to the tree,
/// which the printer walks recursively.
const MAX_OPERATOR_CHAIN: usize = 300;

impl FormatParser<'_> {
    pub(super) fn parse_expression_list(&mut self) -> Option<Vec<Expr>> {
        let mut items = vec![self.parse_expression()?];
        while self.eat_punct(Punct::Comma).is_some() {
            items.push(self.parse_expression()?);
        }
        Some(items)
    }

    pub(super) fn parse_expression(&mut self) -> Option<Expr> {
        self.parse_binary(0)
    }

    fn parse_binary(&mut self, min_precedence: u8) -> Option<Expr> {
        let outer_depth = std::mem::take(&mut self.operator_depth);
        let mut left = self.parse_unary()?;
        while self.operator_depth < MAX_OPERATOR_CHAIN {
            let precedence = match self.current_token() {
                Token::Punct(op) => op.precedence(),
                _ => 0,
            };
            if precedence <= min_precedence {
                self.operator_depth = self.operator_depth.max(outer_depth);
                return Some(left);
            }
            let op = self.advance();
            let right = self.parse_binary(precedence)?;
            self.operator_depth += 1;
            left = self.finish_expr(left.first, ExprKind::Binary(Box::new([left, right]), op));
        }
        None
    }

    fn parse_unary(&mut self) -> Option<Expr> {
        let has_operator = match self.current_token() {
            Token::Punct(Punct::Arrow) => *self.peek_token() != Token::Keyword(Keyword::Chan),
            Token::Punct(op) => matches!(
                op,
                Punct::Add
                    | Punct::Subtract
                    | Punct::Not
                    | Punct::Xor
                    | Punct::And
                    | Punct::Multiply
            ),
            _ => false,
        };
        if !has_operator {
            return self.parse_primary();
        }
        let first = self.advance();
        let inner_expr = Box::new(self.parse_unary()?);
        Some(self.finish_expr(first, ExprKind::Unary(inner_expr)))
    }

    fn parse_operand(&mut self) -> Option<Expr> {
        match self.current_token() {
            Token::Punct(Punct::Open) => {
                let first = self.advance();
                let inside = Box::new(self.parse_inside_brackets(Self::parse_expression)?);
                self.eat_punct(Punct::Close)?;
                Some(self.finish_expr(first, ExprKind::Paren(inside)))
            }
            Token::Keyword(Keyword::Func) => {
                let first = self.advance();
                let signature = Box::new(self.parse_signature()?);
                if !self.at_punct(Punct::OpenBlock) {
                    return Some(self.finish_expr(first, ExprKind::Signature(signature)));
                }
                let body = self.parse_block()?;
                Some(self.finish_expr(first, ExprKind::Function(signature, body)))
            }
            Token::Punct(Punct::OpenIndex | Punct::Arrow) | Token::Keyword(_) => self.parse_type(),
            Token::Name(_) | Token::Int(_) | Token::Float(_) | Token::Rune(_) | Token::Text(_) => {
                Some(self.parse_single_token())
            }
            _ => None,
        }
    }

    fn parse_primary(&mut self) -> Option<Expr> {
        let mut base = self.parse_operand()?;
        loop {
            let first = base.first;
            let kind = match self.current_token() {
                Token::Punct(Punct::Dot) => self.parse_selector_or_assertion(base)?,
                Token::Punct(Punct::OpenIndex) => self.parse_index_or_slice(base)?,
                Token::Punct(Punct::Open) => self.parse_call(base)?,
                Token::Punct(Punct::OpenBlock) if self.starts_composite_literal(&base) => {
                    let elements = self.parse_list(BRACES, Self::parse_literal_element)?;
                    ExprKind::Composite(Some(Box::new(base)), elements)
                }
                _ => return Some(base),
            };
            base = self.finish_expr(first, kind);
        }
    }

    /// Whether a `{` after the expression `base` starts a composite literal.
    const fn starts_composite_literal(&self, base: &Expr) -> bool {
        match base.kind {
            ExprKind::Array(..) | ExprKind::Map(_) | ExprKind::Struct(_) => true,
            ExprKind::Atom | ExprKind::Selector(_) | ExprKind::Index(..) => !self.in_control_clause,
            _ => false,
        }
    }

    fn parse_selector_or_assertion(&mut self, base: Expr) -> Option<ExprKind> {
        self.advance();
        if self.parse_name().is_some() {
            return Some(ExprKind::Selector(Box::new(base)));
        }
        let open = self.eat_punct(Punct::Open)?;
        let ty = if self.eat_keyword(Keyword::Type).is_some() {
            None
        } else {
            Some(Box::new(self.parse_type()?))
        };
        self.eat_punct(Punct::Close)?;
        Some(ExprKind::Assert(Box::new(base), open, ty))
    }

    fn parse_index_or_slice(&mut self, base: Expr) -> Option<ExprKind> {
        let open = self.advance();
        let first = self.parse_slice_bound()?;
        let base = Box::new(base);
        if self.at_punct(Punct::Colon) {
            let mut parts = vec![first];
            while self.eat_punct(Punct::Colon).is_some() {
                parts.push(self.parse_slice_bound()?);
            }
            self.eat_punct(Punct::CloseIndex)?;
            return Some(ExprKind::Slice(base, open, parts));
        }
        let mut items = vec![first?];
        while self.eat_punct(Punct::Comma).is_some() && !self.at_punct(Punct::CloseIndex) {
            items.push(self.parse_inside_brackets(Self::parse_expression)?);
        }
        let close = self.eat_punct(Punct::CloseIndex)?;
        Some(ExprKind::Index(base, DelimitedList { open, items, close }))
    }

    /// Parses one bound of a slice expression. Returns `Some(None)` if the bound is omitted, and
    /// `None` on failure.
    fn parse_slice_bound(&mut self) -> Option<Option<Expr>> {
        if self.at_punct(Punct::Colon) || self.at_punct(Punct::CloseIndex) {
            return Some(None);
        }
        self.parse_inside_brackets(Self::parse_expression).map(Some)
    }

    fn parse_call(&mut self, function: Expr) -> Option<ExprKind> {
        let mut dots = None;
        let arguments: DelimitedList<Expr> = self.parse_list(PARENS, |parser| {
            let argument = parser.parse_expression()?;
            dots = parser.eat_punct(Punct::Dots);
            Some(argument)
        })?;
        Some(ExprKind::Call(Box::new(function), arguments, dots))
    }

    /// Parses an element of a composite literal, with its key if it has one.
    fn parse_literal_element(&mut self) -> Option<Expr> {
        let key = self.parse_element_value()?;
        let Some(colon) = self.eat_punct(Punct::Colon) else {
            return Some(key);
        };
        let value = self.parse_element_value()?;
        Some(self.finish_expr(key.first, ExprKind::KeyValue(Box::new([key, value]), colon)))
    }

    fn parse_element_value(&mut self) -> Option<Expr> {
        if !self.at_punct(Punct::OpenBlock) {
            return self.parse_expression();
        }
        let first = self.cursor;
        let elements = self.parse_list(BRACES, Self::parse_literal_element)?;
        Some(self.finish_expr(first, ExprKind::Composite(None, elements)))
    }
}
