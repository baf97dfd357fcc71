//! The steps that an awk program is made of.

use std::collections::BTreeMap;

use super::{tree::To, value::Value};

/// An array: one that all see, or what a function was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ArrayPlace {
    Global(usize),
    Parameter(usize),
}

/// Where a value is kept. The number of a field and the key of an element lie on the stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Variable {
    Global(usize),
    Local(usize),
    Field,
    Element(ArrayPlace),
    /// Nowhere: the value lies on the stack.
    None,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Instruction {
    Push(Value),
    Pop,
    /// The last value once more.
    Duplicate,
    Get(Variable),
    Set(Variable),
    /// `+=` and the like.
    AssignWith(Variable, &'static str),
    /// `++` and `--`: whether it is up, and gives the new value.
    Increment(Variable, bool, bool),
    /// Joins so many keys.
    Keys(usize),
    Binary(&'static str),
    Unary(char),
    Truth,
    /// Whether a text fits a pattern; or does not.
    Matches(bool),
    /// Whether a value is the one of a `case`.
    Same,
    In(ArrayPlace),
    Delete(ArrayPlace),
    Clear(ArrayPlace),
    /// An array to be handed to a function.
    PushArray(ArrayPlace),
    Jump(usize),
    JumpUnless(usize),
    JumpIf(usize),
    /// Begins to go through an array.
    ForIn(ArrayPlace),
    /// The next key; goes there after the last.
    ForInNext(Variable, usize),
    ForInEnd,
    /// Goes there within the range of this number.
    InRange(usize, usize),
    SetInRange(usize, bool),
    Call(usize, usize),
    Return,
    Builtin(&'static str, usize),
    Substitute(bool, Variable),
    Split(ArrayPlace, bool, Option<ArrayPlace>),
    Match(Option<ArrayPlace>),
    Sort(ArrayPlace, ArrayPlace, bool),
    Length(ArrayPlace, &'static str),
    Print(bool, usize, To),
    Getline(To, Option<Variable>),
    Next,
    NextFile,
    Exit(bool),
    Done,
}

/// All steps, and where each part begins.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Program {
    pub(super) steps: Vec<Instruction>,
    /// The line of each.
    pub(super) lines: Vec<u32>,
    /// Where each function begins, and which of its values are arrays.
    pub(super) functions: Vec<(usize, Vec<bool>)>,
    pub(super) begin: usize,
    pub(super) main: usize,
    pub(super) end: usize,
    /// Whether there is anything to be done with lines.
    pub(super) reads: bool,
    pub(super) ranges: usize,
    pub(super) arrays: Vec<String>,
    pub(super) values: BTreeMap<String, usize>,
}
