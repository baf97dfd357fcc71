//! Go's tokens.

use std::fmt;

/// A place in a source: how many bytes all sources before it have, and those before it in its own.
pub(super) type Pos = u32;

/// The smallest piece of a program.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token {
    End,
    /// What made it: `semicolon`, `newline` or `EOF`.
    Semicolon(&'static str),
    Name(String),
    /// As written, without underscores.
    Int(String),
    Float(String),
    Character(u32),
    Text(Vec<u8>),
    Sign(Sign),
    /// `+=` and its like, by their operator.
    Assign(Sign),
    Word(Word),
}

macro_rules! table {
    ($(#[$about:meta])* $name:ident: $($word:ident $text:literal)*) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(super) enum $name { $($word),* }

        impl $name {
            const ALL: &[(Self, &'static str)] = &[$((Self::$word, $text)),*];

            pub(super) fn text(self) -> &'static str {
                let found = Self::ALL.iter().find(|row| row.0 == self);
                found.map_or("", |row| row.1)
            }

            fn read(text: &[u8]) -> Option<Self> {
                let begins = |row: &&(Self, &str)| row.1.as_bytes().first() == text.first();
                let mut rows = Self::ALL.iter().filter(begins);
                let found = rows.find(|row| row.1.as_bytes() == text);
                found.map(|row| row.0)
            }
        }
    };
}

table! {
    /// Operators and brackets.
    Sign:
    Add "+" Subtract "-" Multiply "*" Divide "/" Remainder "%"
    And "&" Or "|" Xor "^" ShiftLeft "<<" ShiftRight ">>" AndNot "&^"
    Both "&&" Either "||" Not "!" Tilde "~" Arrow "<-" Increment "++" Decrement "--"
    Equal "==" Unequal "!=" Less "<" LessEqual "<=" Greater ">" GreaterEqual ">="
    Assign "=" Define ":=" Dots "..." Comma "," Dot "." Colon ":"
    Open "(" Close ")" OpenIndex "[" CloseIndex "]" OpenBlock "{" CloseBlock "}"
}

table! {
    /// Words that name nothing.
    Word:
    Break "break" Case "case" Chan "chan" Const "const" Continue "continue" Default "default"
    Defer "defer" Else "else" Fallthrough "fallthrough" For "for" Func "func" Go "go" Goto "goto"
    If "if" Import "import" Interface "interface" Map "map" Package "package" Range "range"
    Return "return" Select "select" Struct "struct" Switch "switch" Type "type" Var "var"
}

impl Sign {
    /// How closely it binds its two sides; 0 if it has none.
    pub(super) const fn precedence(self) -> u8 {
        match self {
            Self::Either => 1,
            Self::Both => 2,
            Self::Equal
            | Self::Unequal
            | Self::Less
            | Self::LessEqual
            | Self::Greater
            | Self::GreaterEqual => 3,
            Self::Add | Self::Subtract | Self::Or | Self::Xor => 4,
            Self::Multiply
            | Self::Divide
            | Self::Remainder
            | Self::And
            | Self::AndNot
            | Self::ShiftLeft
            | Self::ShiftRight => 5,
            _ => 0,
        }
    }

    /// Whether it compares.
    pub(super) const fn compares(self) -> bool {
        self.precedence() == 3
    }
}

impl Token {
    pub(super) fn of_word(text: &str) -> Self {
        Word::read(text.as_bytes()).map_or_else(|| Self::Name(text.to_owned()), Self::Word)
    }

    pub(super) fn of_sign(text: &[u8]) -> Option<Self> {
        if text == b";" {
            return Some(Self::Semicolon("semicolon"));
        }
        if let Some(sign) = Sign::read(text) {
            return Some(Self::Sign(sign));
        }
        let (last, operator) = text.split_last()?;
        let operator = Sign::read(operator).filter(|sign| sign.precedence() > 3)?;
        (*last == b'=').then_some(Self::Assign(operator))
    }

    /// Whether a line that ends with it ends its statement.
    pub(super) const fn ends_line(&self) -> bool {
        matches!(
            self,
            Self::Name(_)
                | Self::Int(_)
                | Self::Float(_)
                | Self::Character(_)
                | Self::Text(_)
                | Self::Word(Word::Break | Word::Continue | Word::Fallthrough | Word::Return)
                | Self::Sign(
                    Sign::Increment
                        | Sign::Decrement
                        | Sign::Close
                        | Sign::CloseIndex
                        | Sign::CloseBlock
                )
        )
    }
}

impl fmt::Display for Token {
    /// As the compiler names what it didn't expect.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::End => f.write_str("EOF"),
            Self::Semicolon(what) => f.write_str(what),
            Self::Name(name) => write!(f, "name {name}"),
            Self::Int(text) | Self::Float(text) => write!(f, "literal {text}"),
            Self::Character(point) => {
                let character = char::from_u32(*point).unwrap_or_default();
                write!(f, "literal {character:?}")
            }
            Self::Text(text) => write!(f, "literal {}", units::golang::quote(text)),
            Self::Sign(Sign::Comma) => f.write_str("comma"),
            Self::Sign(sign) => f.write_str(sign.text()),
            Self::Assign(sign) => write!(f, "{}=", sign.text()),
            Self::Word(word) => write!(f, "keyword {}", word.text()),
        }
    }
}
