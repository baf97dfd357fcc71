//! Parses tokens into the formatter's syntax tree. The compiler's parser has already accepted the
//! same source, so a failure here is not a syntax error: the source is just left unformatted.

mod declaration;
mod expression;
mod statement;
mod types;

use super::{
    source::SourceToken,
    tree::{DelimitedList, Expr, ExprKind, File, TokenIndex},
};
use crate::token::{Keyword, Punct, Token};

/// Parses the tokens of one file into the formatter's syntax tree.
pub(super) struct FormatParser<'a> {
    tokens: &'a [SourceToken<'a>],
    cursor: TokenIndex,
    /// Whether the parser is in the header of an if, for or switch statement, where a `{` after a
    /// name starts a block and not a composite literal.
    in_control_clause: bool,
    /// The number of binary operators on the longest path into the current expression.
    operator_depth: usize,
}

pub(super) fn parse_file(tokens: &[SourceToken<'_>]) -> Option<File> {
    let mut parser = FormatParser {
        tokens,
        cursor: 0,
        in_control_clause: false,
        operator_depth: 0,
    };
    parser.parse_file()
}

impl FormatParser<'_> {
    fn current_token(&self) -> &Token {
        &self.tokens[self.cursor].token
    }

    /// Returns the token after the current one.
    fn peek_token(&self) -> &Token {
        &self.tokens[(self.cursor + 1).min(self.tokens.len() - 1)].token
    }

    fn at_punct(&self, punct: Punct) -> bool {
        *self.current_token() == Token::Punct(punct)
    }

    fn at_keyword(&self, keyword: Keyword) -> bool {
        *self.current_token() == Token::Keyword(keyword)
    }

    fn at_semicolon(&self) -> bool {
        matches!(self.current_token(), Token::Semicolon(_))
    }

    /// Consumes the current token and returns its index. Never moves past the end-of-file token.
    fn advance(&mut self) -> TokenIndex {
        let index = self.cursor;
        self.cursor = (index + 1).min(self.tokens.len() - 1);
        index
    }

    /// Consumes the given operator or punctuation and returns its index, or returns `None` if the
    /// current token is something else.
    fn eat_punct(&mut self, punct: Punct) -> Option<TokenIndex> {
        self.at_punct(punct).then(|| self.advance())
    }

    fn eat_keyword(&mut self, keyword: Keyword) -> Option<TokenIndex> {
        self.at_keyword(keyword).then(|| self.advance())
    }

    fn eat_semicolon(&mut self) -> bool {
        let found = self.at_semicolon();
        if found {
            self.advance();
        }
        found
    }

    /// Builds an expression that spans from the token `first` to the last consumed token.
    fn finish_expr(&self, first: TokenIndex, kind: ExprKind) -> Expr {
        Expr {
            first,
            last: self.cursor - 1,
            kind,
        }
    }

    /// Consumes the current token as a name or literal expression.
    fn parse_single_token(&mut self) -> Expr {
        let first = self.advance();
        self.finish_expr(first, ExprKind::Atom)
    }

    fn parse_name(&mut self) -> Option<Expr> {
        matches!(self.current_token(), Token::Name(_)).then(|| self.parse_single_token())
    }

    /// Runs `parse` on the contents of brackets, where a `{` after a name always starts a composite
    /// literal.
    fn parse_inside_brackets<T>(
        &mut self,
        parse: impl FnOnce(&mut Self) -> Option<T>,
    ) -> Option<T> {
        let outer = std::mem::take(&mut self.in_control_clause);
        let result = parse(self);
        self.in_control_clause = outer;
        result
    }

    /// Parses a comma-separated list between the given pair of brackets.
    fn parse_list<T>(
        &mut self,
        [open, close]: [Punct; 2],
        mut parse: impl FnMut(&mut Self) -> Option<T>,
    ) -> Option<DelimitedList<T>> {
        let open = self.eat_punct(open)?;
        self.parse_inside_brackets(|parser| {
            let mut items = Vec::new();
            while !parser.at_punct(close) {
                items.push(parse(parser)?);
                if parser.eat_punct(Punct::Comma).is_none() {
                    break;
                }
            }
            let close = parser.eat_punct(close)?;
            Some(DelimitedList { open, items, close })
        })
    }
}

const PARENS: [Punct; 2] = [Punct::Open, Punct::Close];
const BRACKETS: [Punct; 2] = [Punct::OpenIndex, Punct::CloseIndex];
const BRACES: [Punct; 2] = [Punct::OpenBlock, Punct::CloseBlock];
