//! Tokens to the tree that is written. The compiler has read the same text without a complaint:
//! what isn't understood here is no mistake, and the text stays as it is.

mod declaration;
mod expression;
mod statement;
mod types;

use super::{
    source::Piece,
    tree::{At, Expr, File, Kind, List},
};
use crate::token::{Sign, Token, Word};

/// Reads one file.
pub(super) struct Reader<'a> {
    pieces: &'a [Piece<'a>],
    at: At,
    /// Whether a `{` after a name begins a block, not a literal.
    heads: bool,
}

pub(super) fn file(pieces: &[Piece<'_>]) -> Option<File> {
    let mut reader = Reader {
        pieces,
        at: 0,
        heads: false,
    };
    reader.file()
}

impl Reader<'_> {
    fn token(&self) -> &Token {
        &self.pieces[self.at].token
    }

    /// The token behind this one.
    fn next_token(&self) -> &Token {
        &self.pieces[(self.at + 1).min(self.pieces.len() - 1)].token
    }

    fn is(&self, sign: Sign) -> bool {
        *self.token() == Token::Sign(sign)
    }

    fn is_word(&self, word: Word) -> bool {
        *self.token() == Token::Word(word)
    }

    fn is_semicolon(&self) -> bool {
        matches!(self.token(), Token::Semicolon(_))
    }

    /// Takes the token that stands here, which is never the text's end.
    fn take(&mut self) -> At {
        let at = self.at;
        self.at = (at + 1).min(self.pieces.len() - 1);
        at
    }

    /// Takes a sign if it stands here.
    fn sign(&mut self, sign: Sign) -> Option<At> {
        self.is(sign).then(|| self.take())
    }

    fn word(&mut self, word: Word) -> Option<At> {
        self.is_word(word).then(|| self.take())
    }

    fn semicolon(&mut self) -> bool {
        let is = self.is_semicolon();
        if is {
            self.take();
        }
        is
    }

    /// An expression that ends here.
    fn expr(&self, first: At, kind: Kind) -> Expr {
        Expr {
            first,
            last: self.at - 1,
            kind,
        }
    }

    /// The token that stands here, as an expression.
    fn one(&mut self) -> Expr {
        let first = self.take();
        self.expr(first, Kind::Word)
    }

    fn name(&mut self) -> Option<Expr> {
        matches!(self.token(), Token::Name(_)).then(|| self.one())
    }

    /// Reads what stands between brackets: a `{` begins a literal there.
    fn inner<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let outer = std::mem::take(&mut self.heads);
        let found = read(self);
        self.heads = outer;
        found
    }

    /// Things between brackets, with commas between them.
    fn list<T>(
        &mut self,
        [open, close]: [Sign; 2],
        mut read: impl FnMut(&mut Self) -> Option<T>,
    ) -> Option<List<T>> {
        let open = self.sign(open)?;
        self.inner(|reader| {
            let mut all = Vec::new();
            while !reader.is(close) {
                all.push(read(reader)?);
                if reader.sign(Sign::Comma).is_none() {
                    break;
                }
            }
            let close = reader.sign(close)?;
            Some(List { open, all, close })
        })
    }
}

const ROUND: [Sign; 2] = [Sign::Open, Sign::Close];
const SQUARE: [Sign; 2] = [Sign::OpenIndex, Sign::CloseIndex];
const CURLY: [Sign; 2] = [Sign::OpenBlock, Sign::CloseBlock];
