//! Parses type parameters, type arguments and constraints.

use super::{ParseResult, Parser};
use crate::{
    scan::CompileError,
    syntax::{Declaration, Expr, ExprKind, Field, Name},
    token::{Keyword, Pos, Punct, Token},
};

/// Parses a function or type declaration again, giving it new expression IDs and positions starting
/// at `base`. `text` starts after the `func` or `type` keyword.
pub(in super::super) fn reparse_declaration(
    (text, base): (&str, Pos),
    next_id: &mut u32,
    is_function: bool,
) -> Result<Declaration, CompileError> {
    let mut parser = Parser::new(text, base, next_id);
    // Whatever only a fragment may contain has already been rejected in a program.
    parser.is_fragment = true;
    parser.advance()?;
    Ok(if is_function {
        Declaration::Func(parser.parse_function()?)
    } else {
        Declaration::Type(parser.parse_type_spec()?)
    })
}

const fn can_start_type(token: &Token) -> bool {
    matches!(
        token,
        Token::Name(_)
            | Token::Punct(Punct::Multiply | Punct::OpenIndex | Punct::Arrow)
            | Token::Keyword(
                Keyword::Func | Keyword::Struct | Keyword::Interface | Keyword::Map | Keyword::Chan
            )
    )
}

impl Parser<'_> {
    /// Whether the current token is a `[` that starts type arguments and not an array or slice
    /// type.
    pub(super) fn at_type_arguments(&self) -> bool {
        if !self.at_punct(Punct::OpenIndex) {
            return false;
        }
        let (mut ahead, mut depth, mut first) = (self.scanner.lookahead(), 1, true);
        while depth > 0 {
            match ahead.next_token() {
                Ok((_, Token::Punct(Punct::CloseIndex | Punct::Dots))) if first => return false,
                Ok((_, Token::Punct(Punct::OpenIndex))) => depth += 1,
                Ok((_, Token::Punct(Punct::CloseIndex))) => depth -= 1,
                Ok((_, Token::End)) | Err(_) => return false,
                Ok(_) => {}
            }
            first = false;
        }
        ahead
            .next_token()
            .is_ok_and(|next| !can_start_type(&next.1))
    }

    /// Parses the type arguments after the type name `ty`. Returns `ty` unchanged if there are
    /// none.
    pub(super) fn parse_optional_type_arguments(&mut self, ty: Expr) -> ParseResult<Expr> {
        if !self.at_type_arguments() {
            return Ok(ty);
        }
        self.advance()?;
        let mut arguments = Vec::new();
        self.parse_list("type argument list", Punct::CloseIndex, |parser| {
            arguments.push(parser.with_depth_limit(Self::parse_type)?);
            Ok(())
        })?;
        Ok(self.new_expr(ty.pos, ExprKind::Instance(Box::new(ty), arguments)))
    }

    /// Parses the remaining type arguments of `F[A, B]`, starting at the first comma. Returns
    /// `arguments` with the new ones appended.
    pub(super) fn parse_remaining_type_arguments(
        &mut self,
        mut arguments: Vec<Expr>,
    ) -> ParseResult<Vec<Expr>> {
        self.advance()?;
        self.parse_list("type argument list", Punct::CloseIndex, |parser| {
            arguments.push(parser.parse_expression()?);
            Ok(())
        })?;
        Ok(arguments)
    }

    /// Parses the type parameters of a type declaration. Returns an empty list if there are none,
    /// for example if the `[` starts an array length.
    pub(super) fn parse_optional_type_parameters(&mut self) -> ParseResult<Vec<Field>> {
        let mut ahead = self.scanner.lookahead();
        let has_parameters = self.at_punct(Punct::OpenIndex)
            && matches!(ahead.next_token(), Ok((_, Token::Name(_))))
            && ahead.next_token().is_ok_and(|(_, next)| {
                let is_comma_or_tilde = matches!(next, Token::Punct(Punct::Comma | Punct::Tilde));
                is_comma_or_tilde || can_start_type(&next) && next != Token::Punct(Punct::Multiply)
            });
        if has_parameters {
            self.parse_type_parameters()
        } else {
            Ok(Vec::new())
        }
    }

    /// Parses a type parameter list, such as `[K comparable, V any]`.
    pub(super) fn parse_type_parameters(&mut self) -> ParseResult<Vec<Field>> {
        self.advance()?;
        if self.at_punct(Punct::CloseIndex) {
            return Err((
                self.pos,
                "syntax error: empty type parameter list".to_owned(),
            ));
        }
        let mut parsed: Vec<(Name, Option<Expr>)> = Vec::new();
        self.parse_list("type parameter list", Punct::CloseIndex, |parser| {
            let name = parser.parse_name()?;
            let shares_constraint =
                parser.at_punct(Punct::Comma) || parser.at_punct(Punct::CloseIndex);
            let constraint = if shares_constraint {
                None
            } else {
                Some(parser.parse_union()?)
            };
            parsed.push((name, constraint));
            Ok(())
        })?;
        let mut fields = Vec::new();
        let mut constraint = None;
        for (name, explicit) in parsed.into_iter().rev() {
            constraint = explicit.or(constraint);
            let Some(ty) = &constraint else {
                let message = "syntax error: missing type constraint";
                return Err((name.pos, message.to_owned()));
            };
            fields.push(Field {
                name: Some(name),
                ..Self::unnamed_field(ty.clone())
            });
        }
        fields.reverse();
        Ok(fields)
    }

    /// Parses a single type or a union, such as `~int | ~string`.
    pub(super) fn parse_union(&mut self) -> ParseResult<Expr> {
        let pos = self.pos;
        let mut terms = Vec::new();
        loop {
            let has_tilde = self.eat_punct(Punct::Tilde)?;
            terms.push((has_tilde, self.with_depth_limit(Self::parse_type)?));
            if !self.eat_punct(Punct::Or)? {
                break;
            }
        }
        if let [(false, _)] = terms.as_slice() {
            return Ok(terms.remove(0).1);
        }
        Ok(self.new_expr(pos, ExprKind::Union(terms)))
    }

    /// Whether the parser is at a name followed by `(`, which starts a method in an interface type.
    pub(super) fn at_interface_method(&self) -> bool {
        let next = self.scanner.lookahead().next_token();
        matches!(self.token, Token::Name(_)) && matches!(next, Ok((_, Token::Punct(Punct::Open))))
    }
}
