//! Types, and the parameters of functions.

use super::{Parser, Read};
use crate::{
    syntax::{Expr, ExprKind, Field, Length, Name, Signature},
    token::{Sign, Token, Word},
};

impl Parser<'_> {
    pub(super) fn ty(&mut self) -> Read<Expr> {
        match self.type_or_none()? {
            Some(ty) => Ok(ty),
            None => self.fault("expected type"),
        }
    }

    /// The type that begins here, if one does.
    pub(super) fn type_or_none(&mut self) -> Read<Option<Expr>> {
        let pos = self.pos;
        let kind = match &self.token {
            Token::Sign(Sign::Multiply) => {
                self.next()?;
                ExprKind::Star(Box::new(self.deeper(Self::ty)?))
            }
            Token::Sign(Sign::Arrow) => {
                self.next()?;
                if !self.is_word(Word::Chan) {
                    return self.fault("expected chan");
                }
                self.next()?;
                ExprKind::ChanType([true, false], Box::new(self.chan_element()?))
            }
            Token::Sign(Sign::OpenIndex) => {
                self.next()?;
                let length = if self.got(Sign::CloseIndex)? {
                    Length::Slice
                } else if self.got(Sign::Dots)? {
                    self.want(Sign::CloseIndex)?;
                    Length::Counted
                } else {
                    let length = self.inner(Self::expression)?;
                    self.want(Sign::CloseIndex)?;
                    Length::Array(Box::new(length))
                };
                ExprKind::ArrayType(length, Box::new(self.deeper(Self::ty)?))
            }
            Token::Sign(Sign::Open) => {
                self.next()?;
                let ty = self.deeper(Self::ty)?;
                self.want(Sign::Close)?;
                return Ok(Some(ty));
            }
            Token::Name(_) => return self.type_name().map(Some),
            Token::Word(Word::Func) => {
                self.next()?;
                ExprKind::FuncType(Box::new(self.signature()?))
            }
            Token::Word(Word::Struct) => self.struct_type()?,
            Token::Word(Word::Interface) => self.interface_type()?,
            Token::Word(Word::Map) => {
                self.next()?;
                self.want(Sign::OpenIndex)?;
                let key = self.deeper(Self::ty)?;
                self.want(Sign::CloseIndex)?;
                let element = self.deeper(Self::ty)?;
                ExprKind::MapType(Box::new((key, element)))
            }
            Token::Word(Word::Chan) => {
                self.next()?;
                let receives = !self.got(Sign::Arrow)?;
                ExprKind::ChanType([receives, true], Box::new(self.chan_element()?))
            }
            _ => return Ok(None),
        };
        Ok(Some(self.expr(pos, kind)))
    }

    fn chan_element(&mut self) -> Read<Expr> {
        match self.deeper(Self::type_or_none)? {
            Some(ty) => Ok(ty),
            None => self.fault("missing channel element type"),
        }
    }

    /// `T` or `package.T`.
    fn type_name(&mut self) -> Read<Expr> {
        let Name { pos, text } = self.name()?;
        let mut name = self.expr(pos, ExprKind::Name(text));
        if self.got(Sign::Dot)? {
            let member = self.name()?;
            name = self.expr(pos, ExprKind::Selector(Box::new(name), member));
        }
        self.with_arguments(name)
    }

    fn struct_type(&mut self) -> Read<ExprKind> {
        self.next()?;
        self.want(Sign::OpenBlock)?;
        let mut fields = Vec::new();
        while !self.is(Sign::CloseBlock) && self.token != Token::End {
            self.deeper(|parser| parser.fields(&mut fields))?;
            if !self.got_semicolon()? && !self.is(Sign::CloseBlock) {
                return self.fault("expected semicolon, newline, or } after field declaration");
            }
        }
        self.want(Sign::CloseBlock)?;
        Ok(ExprKind::StructType(fields))
    }

    fn fields(&mut self, fields: &mut Vec<Field>) -> Read<()> {
        let from = fields.len();
        if self.is(Sign::Multiply) {
            let ty = self.ty()?;
            fields.push(Self::nameless(ty));
        } else {
            let first = self.name()?;
            let embeds = self.has_arguments()
                || matches!(
                    self.token,
                    Token::Sign(Sign::Dot | Sign::CloseBlock)
                        | Token::Semicolon(_)
                        | Token::Text(_)
                );
            if embeds {
                let mut ty = self.expr(first.pos, ExprKind::Name(first.text));
                if self.got(Sign::Dot)? {
                    let member = self.name()?;
                    ty = self.expr(ty.pos, ExprKind::Selector(Box::new(ty), member));
                }
                let ty = self.with_arguments(ty)?;
                fields.push(Self::nameless(ty));
            } else {
                let mut names = vec![first];
                while self.got(Sign::Comma)? {
                    names.push(self.name()?);
                }
                let ty = self.ty()?;
                fields.extend(names.into_iter().map(|name| Field {
                    name: Some(name),
                    ..Self::nameless(ty.clone())
                }));
            }
        }
        if let Token::Text(tag) = &self.token {
            let tag = String::from_utf8_lossy(tag).into_owned();
            self.next()?;
            for field in &mut fields[from..] {
                field.tag.clone_from(&tag);
            }
        }
        Ok(())
    }

    fn interface_type(&mut self) -> Read<ExprKind> {
        self.next()?;
        self.want(Sign::OpenBlock)?;
        let mut methods = Vec::new();
        while !self.is(Sign::CloseBlock) && self.token != Token::End {
            if self.is_method() {
                let name = self.name()?;
                let pos = name.pos;
                let signature = self.deeper(Self::signature)?;
                let ty = self.expr(pos, ExprKind::FuncType(Box::new(signature)));
                methods.push(Field {
                    name: Some(name),
                    ..Self::nameless(ty)
                });
            } else {
                let ty = self.union()?;
                methods.push(Self::nameless(ty));
            }
            if !self.got_semicolon()? && !self.is(Sign::CloseBlock) {
                return self.fault("expected semicolon, newline, or } after interface element");
            }
        }
        self.want(Sign::CloseBlock)?;
        Ok(ExprKind::InterfaceType(methods))
    }

    /// Parameters and results.
    pub(super) fn signature(&mut self) -> Read<Signature> {
        self.want(Sign::Open)?;
        let (parameters, variadic) = self.parameters()?;
        let results = if self.got(Sign::Open)? {
            self.parameters()?.0
        } else {
            let one = self.type_or_none()?;
            one.map(Self::nameless).into_iter().collect()
        };
        Ok(Signature {
            parameters,
            results,
            variadic,
        })
    }

    /// Parameters up to their last bracket, and whether the last one takes any number.
    pub(super) fn parameters(&mut self) -> Read<(Vec<Field>, bool)> {
        // Each is a type, or a name with a type, until one shows which.
        let mut all: Vec<(Expr, Option<Expr>)> = Vec::new();
        let mut variadic = false;
        self.list("parameter list", Sign::Close, |parser| {
            if variadic {
                return parser.fault("can only use ... with final parameter in list");
            }
            let first = if parser.is(Sign::Dots) {
                None
            } else {
                Some(parser.deeper(Self::ty)?)
            };
            let dots = parser.got(Sign::Dots)?;
            let second = if dots || !matches!(parser.token, Token::Sign(Sign::Comma | Sign::Close))
            {
                Some(parser.deeper(Self::ty)?)
            } else {
                None
            };
            variadic = dots;
            all.push(match (first, second) {
                (Some(first), second) => (first, second),
                (None, Some(ty)) => (ty, None),
                (None, None) => return parser.fault("expected type"),
            });
            Ok(())
        })?;
        if all.iter().all(|part| part.1.is_none()) {
            let fields = all.into_iter().map(|part| Self::nameless(part.0));
            return Ok((fields.collect(), variadic));
        }
        let mut fields: Vec<Field> = Vec::new();
        let mut ty: Option<Expr> = None;
        for (name, own) in all.into_iter().rev() {
            ty = own.or(ty);
            let (ExprKind::Name(text), Some(ty)) = (name.kind, &ty) else {
                let why = "syntax error: mixed named and unnamed parameters";
                return Err((name.pos, why.to_owned()));
            };
            let pos = name.pos;
            fields.push(Field {
                name: Some(Name { pos, text }),
                ..Self::nameless(ty.clone())
            });
        }
        fields.reverse();
        Ok((fields, variadic))
    }
}
