//! Declarations.

use super::{ROUND, Reader, SQUARE};
use crate::{
    format::tree::{Declaration, File, Function, Group, Spec},
    token::{Sign, Token, Word},
};

impl Reader<'_> {
    pub(super) fn file(&mut self) -> Option<File> {
        let package = self.word(Word::Package)?;
        self.name()?;
        let mut declarations = Vec::new();
        while *self.token() != Token::End {
            if !self.semicolon() {
                declarations.push(if self.is_word(Word::Func) {
                    Declaration::Function(self.function()?)
                } else {
                    Declaration::Group(self.group()?)
                });
            }
        }
        Some(File {
            package,
            declarations,
        })
    }

    fn function(&mut self) -> Option<Function> {
        let first = self.take();
        let receiver = if self.is(Sign::Open) {
            Some(self.parameters(ROUND)?)
        } else {
            None
        };
        let name = self.name()?.first;
        let signature = self.signature()?;
        let body = if self.is(Sign::OpenBlock) {
            Some(self.block()?)
        } else {
            None
        };
        Some(Function {
            first,
            last: self.at - 1,
            receiver,
            name,
            signature,
            body,
        })
    }

    pub(super) fn group(&mut self) -> Option<Group> {
        let first = self.at;
        let Token::Word(word @ (Word::Import | Word::Const | Word::Var | Word::Type)) =
            *self.token()
        else {
            return None;
        };
        self.take();
        let Some(open) = self.sign(Sign::Open) else {
            let specs = vec![self.spec(word)?];
            return Some(Group {
                first,
                brackets: None,
                specs,
            });
        };
        let mut specs = Vec::new();
        while !self.is(Sign::Close) {
            if !self.semicolon() {
                specs.push(self.spec(word)?);
            }
        }
        let close = self.take();
        Some(Group {
            first,
            brackets: Some((open, close)),
            specs,
        })
    }

    fn spec(&mut self, word: Word) -> Option<Spec> {
        let first = self.at;
        let mut spec = Spec {
            first,
            last: first,
            what: word,
            names: Vec::new(),
            types: None,
            is_alias: false,
            ty: None,
            values: Vec::new(),
        };
        match word {
            Word::Import => {
                if !matches!(self.token(), Token::Text(_)) {
                    spec.names.push(self.one());
                }
                spec.values.push(self.one());
            }
            Word::Type => {
                spec.names.push(self.name()?);
                if self.takes_types() {
                    spec.types = Some(self.parameters(SQUARE)?);
                }
                spec.is_alias = self.sign(Sign::Assign).is_some();
                spec.ty = Some(self.ty()?);
            }
            _ => {
                spec.names.push(self.name()?);
                while self.sign(Sign::Comma).is_some() {
                    spec.names.push(self.name()?);
                }
                let ends = self.is(Sign::Assign) || self.is(Sign::Close) || self.is_semicolon();
                if !ends {
                    spec.ty = Some(self.ty()?);
                }
                if self.sign(Sign::Assign).is_some() {
                    spec.values = self.expressions()?;
                }
            }
        }
        spec.last = self.at - 1;
        Some(spec)
    }

    /// Whether the bracket behind a type's name holds parameters, and not an array's length.
    fn takes_types(&self) -> bool {
        if !self.is(Sign::OpenIndex) || !matches!(self.next_token(), Token::Name(_)) {
            return false;
        }
        let rest = self.pieces[self.at + 2..].iter().map(|piece| &piece.token);
        let mut inside = rest.take_while(|token| **token != Token::Sign(Sign::CloseIndex));
        match inside.next() {
            Some(Token::Sign(Sign::Comma | Sign::OpenIndex | Sign::Tilde | Sign::Arrow)) => true,
            // `[P *T,]`, which needs its comma.
            Some(Token::Sign(_)) => inside.any(|token| *token == Token::Sign(Sign::Comma)),
            Some(_) => true,
            None => false,
        }
    }
}
