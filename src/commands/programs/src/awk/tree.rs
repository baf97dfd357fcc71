//! What an awk program is read as.

use std::sync::Arc;

use bytes::Bytes;

use crate::{numbers::Double, text::Regex};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Expr {
    Number(Double),
    Text(Bytes),
    Regex(Arc<Regex>),
    Name(String),
    /// `$N`
    Field(Box<Self>),
    /// `NAME[KEY, KEY]`
    Element(String, Vec<Self>),
    /// `=`, or with a sign `+=` and the like.
    Assign(Box<Self>, Option<&'static str>, Box<Self>),
    /// `++` and `--`: whether it is up, and before.
    Increment(Box<Self>, bool, bool),
    Binary(&'static str, Box<Self>, Box<Self>),
    /// `!`, `-` and `+`.
    Unary(char, Box<Self>),
    Conditional(Box<[Self; 3]>),
    /// `KEY in NAME`
    In(Vec<Self>, String),
    /// A function of awk's own.
    Builtin(&'static str, Vec<Self>),
    Call(String, Vec<Self>),
    /// `getline`: what is read, and into what.
    Getline(Source, Option<Box<Self>>),
}

/// What `getline` reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Input,
    File(Box<Expr>),
    Command(Box<Expr>),
}

/// Where `print` writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum To {
    Output,
    File,
    /// `>>`
    Further,
    Command,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Statement {
    /// What follows stands in this line.
    Line(usize),
    Expr(Expr),
    /// `print`, or `printf` if so; the name of the place is last.
    Print(bool, Vec<Expr>, To),
    If(Expr, Box<Self>, Option<Box<Self>>),
    /// What comes before, and behind each turn; the question, the turn, and whether that comes
    /// before the question.
    Loop(Box<[Self; 2]>, Option<Expr>, Box<Self>, bool),
    ForIn(Expr, String, Box<Self>),
    Block(Vec<Self>),
    Switch(Expr, Vec<(Option<Expr>, Vec<Self>)>),
    Delete(String, Vec<Expr>),
    Next,
    NextFile,
    Break,
    Continue,
    Exit(Option<Expr>),
    Return(Option<Expr>),
}

/// When a rule has its turn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum When {
    Begin,
    End,
    Always,
    If(Expr),
    /// From one line to another.
    Range(Expr, Expr),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Rule {
    pub(super) when: When,
    pub(super) action: Statement,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Function {
    pub(super) name: String,
    pub(super) parameters: Vec<String>,
    pub(super) body: Statement,
}

/// A program, read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Script {
    pub(super) rules: Vec<Rule>,
    pub(super) functions: Vec<Function>,
}

/// awk's own functions, each with how few and how many values it takes.
pub(super) const BUILTINS: [(&str, usize, usize); 34] = [
    ("and", 2, 9),
    ("asort", 1, 3),
    ("asorti", 1, 3),
    ("close", 1, 2),
    ("compl", 1, 1),
    ("fflush", 0, 1),
    ("gensub", 3, 4),
    ("gsub", 2, 3),
    ("index", 2, 2),
    ("int", 1, 1),
    ("length", 0, 1),
    ("lshift", 2, 2),
    ("match", 2, 3),
    ("mktime", 1, 2),
    ("or", 2, 9),
    ("rand", 0, 0),
    ("rshift", 2, 2),
    ("split", 2, 4),
    ("sprintf", 1, 99),
    ("sqrt", 1, 1),
    ("srand", 0, 1),
    ("strftime", 0, 3),
    ("strtonum", 1, 1),
    ("sub", 2, 3),
    ("substr", 2, 3),
    ("system", 1, 1),
    ("systime", 0, 0),
    ("tolower", 1, 1),
    ("toupper", 1, 1),
    ("typeof", 1, 1),
    ("xor", 2, 9),
    ("isarray", 1, 1),
    ("exp", 1, 1),
    ("log", 1, 1),
];
