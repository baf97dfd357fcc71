//! Types, and what stands in them: fields, parameters, methods.

use super::{ROUND, Reader, SQUARE};
use crate::{
    format::tree::{At, Expr, Field, Kind, List, Signature},
    token::{Sign, Token, Word},
};

/// Whether a type can begin so.
const fn begins_type(token: &Token) -> bool {
    matches!(
        token,
        Token::Name(_)
            | Token::Sign(Sign::Multiply | Sign::OpenIndex | Sign::Arrow | Sign::Open)
            | Token::Word(Word::Func | Word::Struct | Word::Interface | Word::Map | Word::Chan)
    )
}

impl Reader<'_> {
    /// Whether the square bracket at a token holds a type's arguments, and not an array's length.
    fn has_arguments(&self, at: At) -> bool {
        let mut depth = 0;
        let rest = &self.pieces[at..];
        let is_empty = matches!(rest[1].token, Token::Sign(Sign::CloseIndex | Sign::Dots));
        let close = rest.iter().position(|piece| {
            match piece.token {
                Token::Sign(Sign::OpenIndex) => depth += 1,
                Token::Sign(Sign::CloseIndex) => depth -= 1,
                _ => {}
            }
            depth == 0
        });
        let next = close.and_then(|close| rest.get(close + 1));
        !is_empty && next.is_some_and(|next| !begins_type(&next.token) || next.token == OPEN)
    }

    pub(super) fn ty(&mut self) -> Option<Expr> {
        let first = self.at;
        let kind = match self.token() {
            Token::Name(_) => return self.type_name(),
            Token::Sign(Sign::Multiply | Sign::Tilde) => {
                self.take();
                Kind::Unary(Box::new(self.ty()?))
            }
            Token::Sign(Sign::Open) => {
                self.take();
                let inside = Box::new(self.ty()?);
                self.sign(Sign::Close)?;
                Kind::Paren(inside)
            }
            Token::Sign(Sign::OpenIndex) => self.array()?,
            Token::Word(Word::Struct) => {
                self.take();
                Kind::Struct(self.members(Self::field)?)
            }
            Token::Word(Word::Interface) => {
                self.take();
                Kind::Interface(self.members(Self::method)?)
            }
            Token::Word(Word::Func) => {
                self.take();
                Kind::Signature(Box::new(self.signature()?))
            }
            Token::Word(Word::Map) => {
                self.take();
                self.sign(Sign::OpenIndex)?;
                let key = self.ty()?;
                self.sign(Sign::CloseIndex)?;
                Kind::Map(Box::new([key, self.ty()?]))
            }
            Token::Word(Word::Chan) => {
                self.take();
                self.sign(Sign::Arrow);
                Kind::Chan(Box::new(self.ty()?))
            }
            Token::Sign(Sign::Arrow) => {
                self.take();
                self.word(Word::Chan)?;
                Kind::Chan(Box::new(self.ty()?))
            }
            _ => return None,
        };
        Some(self.expr(first, kind))
    }

    /// `pkg.Name[A, B]`.
    fn type_name(&mut self) -> Option<Expr> {
        let mut of = self.name()?;
        if self.sign(Sign::Dot).is_some() {
            self.name()?;
            of = self.expr(of.first, Kind::Selector(Box::new(of)));
        }
        if self.is(Sign::OpenIndex) && self.has_arguments(self.at) {
            let arguments = self.list(SQUARE, Self::ty)?;
            of = self.expr(of.first, Kind::Index(Box::new(of), arguments));
        }
        Some(of)
    }

    fn array(&mut self) -> Option<Kind> {
        self.take();
        let length = match self.token() {
            Token::Sign(Sign::CloseIndex) => None,
            Token::Sign(Sign::Dots) => {
                let first = self.take();
                Some(self.expr(first, Kind::Dots(None)))
            }
            _ => Some(self.inner(Self::expression)?),
        };
        self.sign(Sign::CloseIndex)?;
        Some(Kind::Array(length.map(Box::new), Box::new(self.ty()?)))
    }

    pub(super) fn signature(&mut self) -> Option<Signature> {
        let types = if self.is(Sign::OpenIndex) {
            Some(self.parameters(SQUARE)?)
        } else {
            None
        };
        let parameters = self.parameters(ROUND)?;
        let results = if self.is(Sign::Open) {
            Some(self.parameters(ROUND)?)
        } else if begins_type(self.token()) {
            let ty = self.ty()?;
            let (open, close) = (ty.first, ty.last);
            let all = vec![plain(ty)];
            Some(List { open, all, close })
        } else {
            None
        };
        Some(Signature {
            types,
            parameters,
            results,
        })
    }

    /// Whether a name stands here with its type behind it.
    fn names_type(&self) -> bool {
        let next = self.next_token();
        matches!(self.token(), Token::Name(_))
            && match next {
                Token::Sign(Sign::OpenIndex) => !self.has_arguments(self.at + 1),
                Token::Sign(Sign::Dots | Sign::Tilde) => true,
                next => begins_type(next),
            }
    }

    /// Parameters of a function, or types that a declaration takes.
    pub(super) fn parameters(&mut self, brackets: [Sign; 2]) -> Option<List<Field>> {
        let List { open, all, close } = self.list(brackets, |reader| {
            let name = reader.names_type().then(|| reader.one());
            Some((name, reader.parameter_type()?))
        })?;
        let has_names = all.iter().any(|one| one.0.is_some());
        let (mut fields, mut names) = (Vec::new(), Vec::new());
        for (name, ty) in all {
            match name {
                None if has_names => names.push(ty),
                None => fields.push(plain(ty)),
                Some(name) => {
                    names.push(name);
                    let (names, tag) = (std::mem::take(&mut names), None);
                    fields.push(Field { names, ty, tag });
                }
            }
        }
        let all = fields;
        Some(List { open, all, close })
    }

    fn parameter_type(&mut self) -> Option<Expr> {
        let first = self.at;
        if self.sign(Sign::Dots).is_none() {
            return self.union();
        }
        let ty = Some(Box::new(self.ty()?));
        Some(self.expr(first, Kind::Dots(ty)))
    }

    /// `~int | string`.
    fn union(&mut self) -> Option<Expr> {
        let mut left = self.ty()?;
        while let Some(sign) = self.sign(Sign::Or) {
            let right = self.ty()?;
            left = self.expr(left.first, Kind::Binary(Box::new([left, right]), sign));
        }
        Some(left)
    }

    /// What stands in a struct or an interface.
    fn members(&mut self, read: fn(&mut Self) -> Option<Field>) -> Option<List<Field>> {
        let open = self.sign(Sign::OpenBlock)?;
        let mut all = Vec::new();
        while !self.is(Sign::CloseBlock) {
            if !self.semicolon() {
                all.push(read(self)?);
            }
        }
        let close = self.sign(Sign::CloseBlock)?;
        Some(List { open, all, close })
    }

    fn field(&mut self) -> Option<Field> {
        let mut names = Vec::new();
        if *self.next_token() == Token::Sign(Sign::Comma) || self.names_type() {
            names.push(self.name()?);
            while self.sign(Sign::Comma).is_some() {
                names.push(self.name()?);
            }
        }
        let ty = self.ty()?;
        let tag = matches!(self.token(), Token::Text(_)).then(|| self.take());
        Some(Field { names, ty, tag })
    }

    fn method(&mut self) -> Option<Field> {
        if *self.next_token() != OPEN || !matches!(self.token(), Token::Name(_)) {
            return self.union().map(plain);
        }
        let names = vec![self.one()];
        let first = self.at;
        let signature = Box::new(self.signature()?);
        let ty = self.expr(first, Kind::Signature(signature));
        let tag = None;
        Some(Field { names, ty, tag })
    }
}

const OPEN: Token = Token::Sign(Sign::Open);

const fn plain(ty: Expr) -> Field {
    Field {
        names: Vec::new(),
        ty,
        tag: None,
    }
}
