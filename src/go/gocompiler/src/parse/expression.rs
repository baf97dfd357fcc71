//! Expressions.

use super::{Parser, Read};
use crate::{
    syntax::{Call, Expr, ExprKind},
    token::{Pos, Sign, Token, Word},
};

/// An element of a literal, with its key if it has one.
type Element = (Option<Expr>, Expr);

impl Parser<'_> {
    /// Reads what stands between brackets: a `{` begins a literal there.
    pub(super) fn inner<T>(&mut self, read: impl FnOnce(&mut Self) -> Read<T>) -> Read<T> {
        let outer = std::mem::take(&mut self.heads);
        let found = self.deeper(read);
        self.heads = outer;
        found
    }

    pub(super) fn expressions(&mut self) -> Read<Vec<Expr>> {
        let mut all = vec![self.expression()?];
        while self.got(Sign::Comma)? {
            all.push(self.expression()?);
        }
        Ok(all)
    }

    pub(super) fn expression(&mut self) -> Read<Expr> {
        self.deeper(|parser| parser.binary(0))
    }

    fn binary(&mut self, outer: u8) -> Read<Expr> {
        let mut left = self.unary()?;
        while let Token::Sign(sign) = self.token
            && sign.precedence() > outer
        {
            self.next()?;
            let right = self.binary(sign.precedence())?;
            let sides = Box::new((left, right));
            left = self.expr(sides.0.pos, ExprKind::Binary(sign, sides));
        }
        Ok(left)
    }

    fn unary(&mut self) -> Read<Expr> {
        let pos = self.pos;
        let Token::Sign(sign) = self.token else {
            return self.primary();
        };
        match sign {
            Sign::Multiply => {
                self.next()?;
                let value = self.deeper(Self::unary)?;
                Ok(self.expr(pos, ExprKind::Star(Box::new(value))))
            }
            Sign::Arrow => {
                self.next()?;
                if self.is_word(Word::Chan) {
                    self.next()?;
                    let element = self.deeper(Self::ty)?;
                    return Ok(self.expr(pos, ExprKind::ChanType([true, false], Box::new(element))));
                }
                let value = self.deeper(Self::unary)?;
                Ok(self.expr(pos, ExprKind::Unary(sign, Box::new(value))))
            }
            Sign::Add | Sign::Subtract | Sign::Not | Sign::Xor | Sign::And => {
                self.next()?;
                let value = self.deeper(Self::unary)?;
                Ok(self.expr(pos, ExprKind::Unary(sign, Box::new(value))))
            }
            _ => self.primary(),
        }
    }

    fn operand(&mut self) -> Read<Expr> {
        let pos = self.pos;
        let kind = match &self.token {
            Token::Int(text) => ExprKind::Int(text.clone()),
            Token::Float(text) => ExprKind::Float(text.clone()),
            Token::Character(point) => ExprKind::Character(*point),
            Token::Text(text) => ExprKind::Text(text.clone()),
            Token::Name(name) => ExprKind::Name(name.clone()),
            Token::Sign(Sign::Open) => {
                self.next()?;
                let inside = self.inner(Self::expression)?;
                self.want(Sign::Close)?;
                return Ok(self.expr(pos, ExprKind::Paren(Box::new(inside))));
            }
            Token::Word(Word::Func) => {
                self.next()?;
                let signature = Box::new(self.signature()?);
                if !self.is(Sign::OpenBlock) {
                    return Ok(self.expr(pos, ExprKind::FuncType(signature)));
                }
                let body = Box::new(self.inner(|parser| parser.block(""))?);
                return Ok(self.expr(pos, ExprKind::Function(signature, body)));
            }
            _ => {
                return match self.literal_type()? {
                    Some(ty) => Ok(ty),
                    None => self.fault("expected expression"),
                };
            }
        };
        self.next()?;
        Ok(self.expr(pos, kind))
    }

    /// A type that begins an expression and is no name.
    fn literal_type(&mut self) -> Read<Option<Expr>> {
        let begins = matches!(
            self.token,
            Token::Sign(Sign::OpenIndex)
                | Token::Word(Word::Struct | Word::Interface | Word::Map | Word::Chan)
        );
        if begins {
            return self.type_or_none();
        }
        Ok(None)
    }

    fn primary(&mut self) -> Read<Expr> {
        let operand = self.operand()?;
        self.rest(operand)
    }

    /// What follows an operand: its members, elements, arguments.
    fn rest(&mut self, mut expr: Expr) -> Read<Expr> {
        loop {
            let pos = expr.pos;
            let kind = match self.token {
                Token::Sign(Sign::Dot) => self.member(expr)?,
                Token::Sign(Sign::OpenIndex) => {
                    let bracket = self.pos;
                    self.next()?;
                    self.inner(|parser| parser.index(expr, bracket))?
                }
                Token::Sign(Sign::Open) => {
                    let start = self.pos;
                    self.next()?;
                    self.inner(|parser| parser.call(expr, start))?
                }
                Token::Sign(Sign::OpenBlock) if self.begins_literal(&expr) => {
                    let (elements, end) = self.inner(Self::elements)?;
                    ExprKind::Composite(Some(Box::new(expr)), elements, end)
                }
                _ => return Ok(expr),
            };
            expr = self.expr(pos, kind);
        }
    }

    /// Whether a `{` after this begins a literal of that type.
    fn begins_literal(&self, ty: &Expr) -> bool {
        match &ty.kind {
            ExprKind::Name(_) => !self.heads,
            ExprKind::Selector(of, _) => !self.heads && matches!(of.kind, ExprKind::Name(_)),
            ExprKind::Index(of, ..) | ExprKind::Instance(of, _) => self.begins_literal(of),
            ExprKind::ArrayType(..) | ExprKind::StructType(_) | ExprKind::MapType(_) => true,
            _ => false,
        }
    }

    fn member(&mut self, of: Expr) -> Read<ExprKind> {
        self.next()?;
        if let Token::Name(_) = self.token {
            return Ok(ExprKind::Selector(Box::new(of), self.name()?));
        }
        if !self.got(Sign::Open)? {
            return self.fault("expected name or (");
        }
        let ty = if self.is_word(Word::Type) {
            self.next()?;
            None
        } else {
            Some(Box::new(self.deeper(Self::ty)?))
        };
        self.want(Sign::Close)?;
        Ok(ExprKind::Assert(Box::new(of), ty))
    }

    fn index(&mut self, of: Expr, pos: Pos) -> Read<ExprKind> {
        let of = Box::new(of);
        let mut parts = [None, None, None];
        if self.is(Sign::CloseIndex) {
            return self.fault("expected operand");
        }
        for place in 0..3 {
            if !matches!(self.token, Token::Sign(Sign::Colon | Sign::CloseIndex)) {
                parts[place] = Some(self.expression()?);
            }
            let closes = self.is(Sign::CloseIndex);
            if place == 0 && self.is(Sign::Comma) {
                let first = parts[0].take().into_iter().collect();
                return Ok(ExprKind::Instance(of, self.more_arguments(first)?));
            }
            if closes && place == 0 {
                self.next()?;
                let [Some(index), ..] = parts else {
                    return self.fault("expected operand");
                };
                return Ok(ExprKind::Index(of, Box::new(index), pos));
            }
            if closes {
                break;
            }
            if place == 2 || !self.got(Sign::Colon)? {
                return self.fault("expected comma, : or ]");
            }
        }
        self.want(Sign::CloseIndex)?;
        Ok(ExprKind::Slice(of, Box::new(parts)))
    }

    fn call(&mut self, function: Expr, start: Pos) -> Read<ExprKind> {
        let (mut arguments, mut spread) = (Vec::new(), false);
        let end = self.list("argument list", Sign::Close, |parser| {
            arguments.push(parser.expression()?);
            spread = parser.got(Sign::Dots)?;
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

    /// The elements of a literal, each with its key if it has one.
    fn elements(&mut self) -> Read<(Vec<Element>, Pos)> {
        self.want(Sign::OpenBlock)?;
        let mut elements = Vec::new();
        let end = self.list("composite literal", Sign::CloseBlock, |parser| {
            let first = parser.element()?;
            elements.push(if parser.got(Sign::Colon)? {
                (Some(first), parser.element()?)
            } else {
                (None, first)
            });
            Ok(())
        })?;
        Ok((elements, end))
    }

    /// An element; its type may be left out.
    fn element(&mut self) -> Read<Expr> {
        if !self.is(Sign::OpenBlock) {
            return self.expression();
        }
        let pos = self.pos;
        let (elements, end) = self.deeper(Self::elements)?;
        Ok(self.expr(pos, ExprKind::Composite(None, elements, end)))
    }
}
