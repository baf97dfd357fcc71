//! Parameters for types, and the types that stand for them.

use super::{Parser, Read};
use crate::{
    scan::Fault,
    syntax::{Declaration, Expr, ExprKind, Field, Name},
    token::{Pos, Sign, Token, Word},
};

/// Reads a function or a type once more, with numbers and places of its own. Its text begins behind
/// the declaration's word.
pub(in super::super) fn again(
    (text, base): (&str, Pos),
    next_id: &mut u32,
    is_function: bool,
) -> Result<Declaration, Fault> {
    let mut parser = Parser::new(text, base, next_id);
    parser.next()?;
    Ok(if is_function {
        Declaration::Func(parser.function()?)
    } else {
        Declaration::Type(parser.type_declaration()?)
    })
}

const fn begins_type(token: &Token) -> bool {
    matches!(
        token,
        Token::Name(_)
            | Token::Sign(Sign::Multiply | Sign::OpenIndex | Sign::Arrow)
            | Token::Word(Word::Func | Word::Struct | Word::Interface | Word::Map | Word::Chan)
    )
}

impl Parser<'_> {
    /// Whether a type's own arguments follow its name here, and not the length of an array.
    pub(super) fn has_arguments(&self) -> bool {
        if !self.is(Sign::OpenIndex) {
            return false;
        }
        let (mut ahead, mut depth, mut first) = (self.scanner.ahead(), 1, true);
        while depth > 0 {
            match ahead.next() {
                Ok((_, Token::Sign(Sign::CloseIndex | Sign::Dots))) if first => return false,
                Ok((_, Token::Sign(Sign::OpenIndex))) => depth += 1,
                Ok((_, Token::Sign(Sign::CloseIndex))) => depth -= 1,
                Ok((_, Token::End)) | Err(_) => return false,
                Ok(_) => {}
            }
            first = false;
        }
        ahead.next().is_ok_and(|next| !begins_type(&next.1))
    }

    /// A type with its arguments, if it has some.
    pub(super) fn with_arguments(&mut self, ty: Expr) -> Read<Expr> {
        if !self.has_arguments() {
            return Ok(ty);
        }
        self.next()?;
        let mut arguments = Vec::new();
        self.list("type argument list", Sign::CloseIndex, |parser| {
            arguments.push(parser.deeper(Self::ty)?);
            Ok(())
        })?;
        Ok(self.expr(ty.pos, ExprKind::Instance(Box::new(ty), arguments)))
    }

    /// The rest of `F[A, B]` from the first comma on.
    pub(super) fn more_arguments(&mut self, mut arguments: Vec<Expr>) -> Read<Vec<Expr>> {
        self.next()?;
        self.list("type argument list", Sign::CloseIndex, |parser| {
            arguments.push(parser.expression()?);
            Ok(())
        })?;
        Ok(arguments)
    }

    /// Those of a type, whose name an array's length may follow instead.
    pub(super) fn type_parameters_if_any(&mut self) -> Read<Vec<Field>> {
        let mut ahead = self.scanner.ahead();
        let begins = self.is(Sign::OpenIndex)
            && matches!(ahead.next(), Ok((_, Token::Name(_))))
            && ahead.next().is_ok_and(|(_, next)| {
                let follows = matches!(next, Token::Sign(Sign::Comma | Sign::Tilde));
                follows || begins_type(&next) && next != Token::Sign(Sign::Multiply)
            });
        if begins {
            self.type_parameters()
        } else {
            Ok(Vec::new())
        }
    }

    /// `[K comparable, V any]`.
    pub(super) fn type_parameters(&mut self) -> Read<Vec<Field>> {
        self.next()?;
        if self.is(Sign::CloseIndex) {
            return Err((
                self.pos,
                "syntax error: empty type parameter list".to_owned(),
            ));
        }
        let mut all: Vec<(Name, Option<Expr>)> = Vec::new();
        self.list("type parameter list", Sign::CloseIndex, |parser| {
            let name = parser.name()?;
            let shares = parser.is(Sign::Comma) || parser.is(Sign::CloseIndex);
            let bound = if shares { None } else { Some(parser.union()?) };
            all.push((name, bound));
            Ok(())
        })?;
        let mut fields = Vec::new();
        let mut bound = None;
        for (name, own) in all.into_iter().rev() {
            bound = own.or(bound);
            let Some(ty) = &bound else {
                let why = "syntax error: missing type constraint";
                return Err((name.pos, why.to_owned()));
            };
            fields.push(Field {
                name: Some(name),
                ..Self::nameless(ty.clone())
            });
        }
        fields.reverse();
        Ok(fields)
    }

    /// A type, or several that one may be: `~int | ~string`.
    pub(super) fn union(&mut self) -> Read<Expr> {
        let pos = self.pos;
        let mut terms = Vec::new();
        loop {
            let all = self.got(Sign::Tilde)?;
            terms.push((all, self.deeper(Self::ty)?));
            if !self.got(Sign::Or)? {
                break;
            }
        }
        if let [(false, _)] = terms.as_slice() {
            return Ok(terms.remove(0).1);
        }
        Ok(self.expr(pos, ExprKind::Union(terms)))
    }

    /// Whether an interface's method begins here.
    pub(super) fn is_method(&self) -> bool {
        let next = self.scanner.ahead().next();
        matches!(self.token, Token::Name(_)) && matches!(next, Ok((_, Token::Sign(Sign::Open))))
    }
}
