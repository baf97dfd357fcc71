//! Expressions.

use super::{CURLY, ROUND, Reader};
use crate::{
    format::tree::{Expr, Kind, List},
    token::{Sign, Token, Word},
};

/// Operators in a row: each goes one deeper.
const ROW_MAX: usize = 300;

impl Reader<'_> {
    pub(super) fn expressions(&mut self) -> Option<Vec<Expr>> {
        let mut all = vec![self.expression()?];
        while self.sign(Sign::Comma).is_some() {
            all.push(self.expression()?);
        }
        Some(all)
    }

    pub(super) fn expression(&mut self) -> Option<Expr> {
        self.binary(0)
    }

    fn binary(&mut self, outer: u8) -> Option<Expr> {
        let mut left = self.unary()?;
        for _ in 0..ROW_MAX {
            let precedence = match self.token() {
                Token::Sign(sign) => sign.precedence(),
                _ => 0,
            };
            if precedence <= outer {
                return Some(left);
            }
            let sign = self.take();
            let right = self.binary(precedence)?;
            left = self.expr(left.first, Kind::Binary(Box::new([left, right]), sign));
        }
        None
    }

    fn unary(&mut self) -> Option<Expr> {
        let has_sign = match self.token() {
            Token::Sign(Sign::Arrow) => *self.next_token() != Token::Word(Word::Chan),
            Token::Sign(sign) => matches!(
                sign,
                Sign::Add | Sign::Subtract | Sign::Not | Sign::Xor | Sign::And | Sign::Multiply
            ),
            _ => false,
        };
        if !has_sign {
            return self.primary();
        }
        let first = self.take();
        let of = Box::new(self.unary()?);
        Some(self.expr(first, Kind::Unary(of)))
    }

    fn operand(&mut self) -> Option<Expr> {
        match self.token() {
            Token::Sign(Sign::Open) => {
                let first = self.take();
                let inside = Box::new(self.inner(Self::expression)?);
                self.sign(Sign::Close)?;
                Some(self.expr(first, Kind::Paren(inside)))
            }
            Token::Word(Word::Func) => {
                let first = self.take();
                let signature = Box::new(self.signature()?);
                if !self.is(Sign::OpenBlock) {
                    return Some(self.expr(first, Kind::Signature(signature)));
                }
                let body = self.block()?;
                Some(self.expr(first, Kind::Function(signature, body)))
            }
            Token::Sign(Sign::OpenIndex | Sign::Arrow) | Token::Word(_) => self.ty(),
            Token::Name(_)
            | Token::Int(_)
            | Token::Float(_)
            | Token::Character(_)
            | Token::Text(_) => Some(self.one()),
            _ => None,
        }
    }

    fn primary(&mut self) -> Option<Expr> {
        let mut of = self.operand()?;
        loop {
            let first = of.first;
            let kind = match self.token() {
                Token::Sign(Sign::Dot) => self.selector(of)?,
                Token::Sign(Sign::OpenIndex) => self.index(of)?,
                Token::Sign(Sign::Open) => self.call(of)?,
                Token::Sign(Sign::OpenBlock) if self.has_literal(&of) => {
                    let elements = self.list(CURLY, Self::element)?;
                    Kind::Composite(Some(Box::new(of)), elements)
                }
                _ => return Some(of),
            };
            of = self.expr(first, kind);
        }
    }

    /// Whether a `{` behind this begins a literal.
    const fn has_literal(&self, of: &Expr) -> bool {
        match of.kind {
            Kind::Array(..) | Kind::Map(_) | Kind::Struct(_) => true,
            Kind::Word | Kind::Selector(_) | Kind::Index(..) => !self.heads,
            _ => false,
        }
    }

    fn selector(&mut self, of: Expr) -> Option<Kind> {
        self.take();
        if self.name().is_some() {
            return Some(Kind::Selector(Box::new(of)));
        }
        let open = self.sign(Sign::Open)?;
        let ty = if self.word(Word::Type).is_some() {
            None
        } else {
            Some(Box::new(self.ty()?))
        };
        self.sign(Sign::Close)?;
        Some(Kind::Assert(Box::new(of), open, ty))
    }

    fn index(&mut self, of: Expr) -> Option<Kind> {
        let open = self.take();
        let first = self.part()?;
        let of = Box::new(of);
        if self.is(Sign::Colon) {
            let mut parts = vec![first];
            while self.sign(Sign::Colon).is_some() {
                parts.push(self.part()?);
            }
            self.sign(Sign::CloseIndex)?;
            return Some(Kind::Slice(of, open, parts));
        }
        let mut all = vec![first?];
        while self.sign(Sign::Comma).is_some() && !self.is(Sign::CloseIndex) {
            all.push(self.inner(Self::expression)?);
        }
        let close = self.sign(Sign::CloseIndex)?;
        Some(Kind::Index(of, List { open, all, close }))
    }

    /// A bound of a slice; none if it is left out.
    fn part(&mut self) -> Option<Option<Expr>> {
        if self.is(Sign::Colon) || self.is(Sign::CloseIndex) {
            return Some(None);
        }
        self.inner(Self::expression).map(Some)
    }

    fn call(&mut self, function: Expr) -> Option<Kind> {
        let mut dots = None;
        let arguments: List<Expr> = self.list(ROUND, |reader| {
            let argument = reader.expression()?;
            dots = reader.sign(Sign::Dots);
            Some(argument)
        })?;
        Some(Kind::Call(Box::new(function), arguments, dots))
    }

    /// An element of a literal, with its key if it has one.
    fn element(&mut self) -> Option<Expr> {
        let key = self.element_value()?;
        let Some(colon) = self.sign(Sign::Colon) else {
            return Some(key);
        };
        let value = self.element_value()?;
        Some(self.expr(key.first, Kind::Pair(Box::new([key, value]), colon)))
    }

    fn element_value(&mut self) -> Option<Expr> {
        if !self.is(Sign::OpenBlock) {
            return self.expression();
        }
        let first = self.at;
        let elements = self.list(CURLY, Self::element)?;
        Some(self.expr(first, Kind::Composite(None, elements)))
    }
}
