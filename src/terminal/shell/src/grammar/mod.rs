//! The language of shell scripts, as Debian's bash has it: a text becomes flat [`Op`]s, which
//! whoever runs them can leave and take up again at any one. All of a text is read before any of it
//! runs. It must not know what a program does, nor any file.
//!
//! [`lines`] tells whoever takes text apart which of its lines belong together.

mod arithmetic;
mod assign;
mod commands;
mod compound;
mod dollar;
mod doubt;
mod extent;
mod fields;
mod glob;
mod lines;
mod marks;
mod parameter;
mod parser;
mod plain;
mod redirect;
mod snag;
#[cfg(test)]
mod tests;

pub use arithmetic::{Names, evaluate};
pub use assign::is_assignment;
pub use doubt::Doubt;
pub use fields::{Field, Words};
pub use glob::Glob;
pub use lines::{Extent, Rest, is_open, lines};
pub use marks::{Last, commands, last, places, words};
pub use parameter::FOUND;
pub use plain::split;
pub use redirect::{NAMED, STREAMS};
pub use snag::Snag;

use commands::End;
use parser::Parser;
use units::Map;

/// What is made of the value of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quoting {
    /// It is split into words, and its `*` and `?` match.
    Split,
    /// It stays one word; its `*` and `?` match where a pattern is wanted.
    Whole,
    /// It stands for itself.
    Quoted,
}

/// How a stream is turned; streams go by their numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Redirect {
    /// `< FILE`
    Read(u8),
    /// `<> FILE`
    Update(u8),
    /// `<<EOF`, `<<< WORD`
    Text(u8),
    /// `> FILE`, `2>> FILE`: whether behind what is there.
    Write(u8, bool),
    /// `2>&1`: the first goes where the second goes now.
    Same(u8, u8),
    /// `>&$fd`: where the stream goes whose number that is.
    Named(u8),
    /// `>&-`
    Close(u8),
}

/// Which part of a value `${X/…/…}` replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Where {
    First,
    All,
    Start,
    End,
}

/// One step of a script. Texts are put together on a pile; places are those in [`Code::ops`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    Jump(usize),
    /// Goes there if the last status is not 0.
    JumpIfFailed(usize),
    JumpIfOk(usize),
    Status(i32),
    /// `!`
    Not,
    /// Where `set -e` ends a script.
    CheckErrexit,
    /// From here on, or no longer, a failure is an answer.
    IgnoreErrexit(bool),

    /// Begins words on the pile.
    BeginWords,
    /// Text, and whether it is quoted.
    Text(Vec<u8>, bool),
    /// Text that is split as a value is.
    SplitText(Vec<u8>),
    /// The value of a parameter.
    Value(String, Quoting),
    /// `${#X}`
    Length(String),
    /// The word is complete.
    NextWord,
    /// Adds the value and goes there if there is one; with `true` an empty one is none.
    JumpIfSet(String, bool, Quoting, usize),
    /// Goes there if there is no value.
    JumpIfUnset(String, bool, usize),
    /// `${X:=…}`: sets it to the text on the pile.
    AssignDefault(String, Quoting),
    /// `${X:?…}`
    FailUnset(String),
    /// `${X#…}`, `${X%%…}`: at the end or not, the longest match or not.
    Trim(String, [bool; 2], Quoting),
    Replace(String, Where, Quoting),
    /// `${X:1:2}`; whether there is a length.
    Slice(String, bool, Quoting),
    /// The key on the pile is one of this variable: its element is [`FOUND`] until
    /// [`Op::EndSubscript`].
    Subscript(String),
    /// `${!X}`: so is what the value names.
    Indirect(String),
    EndSubscript,
    /// `${!X[@]}`, `${!X[*]}`: the keys of a list.
    Keys(String, bool, Quoting),
    /// `${!X@}`, `${!X*}`: the names that begin so.
    Names(String, bool, Quoting),
    /// `${X@Q}`
    Transform(String, u8, Quoting),
    /// `${X^^}`, `${X,}`: great letters or not, all of them or not.
    ChangeCase(String, [bool; 2], Quoting),
    /// `$((…))`
    Arithmetic(Quoting),
    /// `((…))`
    Let,
    /// What the steps up to there print.
    CommandSubstitution(usize, Quoting),

    /// `NAME=…` for the program that follows; whether behind what is there.
    Set(String, bool),
    /// `NAME=…` for the shell itself.
    Assign(String, bool),
    /// Begins a list.
    BeginArray,
    /// The words on the pile are the next of the list.
    ArrayWords,
    /// `[KEY]=VALUE`, both on the pile.
    ArrayElement,
    /// `NAME=(…)`: whether behind what is there, and whether it waits until that is declared.
    SetArray(String, [bool; 2]),
    /// `{NAME}>`: the shell picks a stream's number.
    NameStream(String),
    /// `<(…)` or `>(…)`, whose steps end there: whether they write it, and whether a program gets
    /// its name.
    ProcessSubstitution(usize, [bool; 2]),
    /// What a program wrote into `>(…)` is read.
    Drain,
    /// The word that begins is a pattern of `=~`.
    Pattern,
    /// `time`
    StartTimer,
    /// What `set -x` shows of a loop, a branch or a sum.
    Show(String),
    /// What `time` says; with `-p` in few words.
    PrintTimes(bool),
    Redirect(Redirect),
    /// Runs the words on the pile.
    Run,
    /// `[[ … ]]` asks one question.
    Test,
    /// The streams turned so far stay so until `RestoreStreams`; goes there if that fails.
    SaveStreams(usize),
    RestoreStreams,

    /// A loop over the words on the pile: each turn begins at the next step; the end is there.
    ForEach(usize),
    /// Any other loop: where each turn but the first begins, and the end.
    Loop(usize, usize),
    /// The next word of the loop becomes the value.
    Next(String),
    NextTurn,
    EndLoop,
    /// `select` shows its words and reads an answer.
    SelectMenu,
    /// The answer's word becomes the value.
    SelectChoice(String),
    /// What `case` compares.
    CaseSubject,
    /// Goes there if the pattern on the pile fits.
    JumpIfMatches(usize),
    EndCase,

    /// A function begins at the next step; the script goes on there.
    DefineFunction(String, usize),
    Return,
    /// `( … )`, from the next step; the script goes on there.
    Subshell(usize),
    /// Programs side by side, each from its step; whether errors go along.
    Pipeline(Vec<(usize, bool)>),
    /// It runs beside the script, from there; its text.
    Background(usize, String),
    /// `coproc`, from the next step; the script goes on there.
    Coproc(String, usize),
    /// The end of what runs in a shell of its own.
    Exit,
}

/// A script that was read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Code {
    pub ops: Vec<Op>,
    /// The programs that it names, but for its own functions.
    pub programs: Vec<String>,
    /// The steps that lines begin with which lie in nothing else.
    pub lines: Vec<usize>,
    /// It has what shells could not read when format 1 of scripts was written.
    pub is_newer: bool,
}

impl Code {
    /// One program with its words, with variables of its own and all of its standard input.
    pub fn of(
        words: Vec<Vec<u8>>,
        environment: Vec<(String, String)>,
        stdin: Option<Vec<u8>>,
    ) -> Self {
        let mut ops = Vec::new();
        for (name, value) in environment {
            let text = Op::Text(value.into_bytes(), true);
            ops.extend([Op::BeginWords, text, Op::Set(name, false)]);
        }
        if let Some(text) = stdin {
            ops.extend([
                Op::BeginWords,
                Op::Text(text, true),
                Op::Redirect(Redirect::Text(0)),
            ]);
        }
        ops.push(Op::BeginWords);
        for word in words {
            ops.extend([Op::Text(word, true), Op::NextWord]);
        }
        ops.extend([Op::Run, Op::Exit]);
        Self {
            ops,
            ..Self::default()
        }
    }

    /// Whether it is programs with pipes between them, and nothing more.
    pub fn is_pipeline(&self) -> bool {
        let plain = |op: &Op| {
            let word = matches!(
                op,
                Op::BeginWords | Op::Text(..) | Op::Value(..) | Op::NextWord
            );
            let sets = matches!(op, Op::Set(..) | Op::Assign(..) | Op::Redirect(_));
            let ends = matches!(op, Op::Jump(_) | Op::CheckErrexit | Op::Exit);
            word || sets || ends || matches!(op, Op::Run | Op::Pipeline(_))
        };
        let runs = self.ops.iter().filter(|op| **op == Op::Run).count();
        let pipes = self.ops.iter().find_map(|op| match op {
            Op::Pipeline(parts) => Some(parts.len()),
            _ => None,
        });
        runs == pipes.unwrap_or(1) && self.ops.iter().all(plain)
    }
}

/// Bytes of a script that are read.
pub const BYTES_MAX: usize = 4 << 20;

/// Reads a script.
///
/// # Errors
///
/// What is wrong with it, or not here; [`Snag::More`] if it may go on.
pub fn read(text: &str, aliases: &Map<String, String>) -> Result<Code, Snag> {
    read_with(text, aliases, false)
}

/// The same where a line before may have asked for patterns such as `@(a|b)`.
///
/// # Errors
///
/// As [`read`].
pub fn read_with(text: &str, aliases: &Map<String, String>, extended: bool) -> Result<Code, Snag> {
    if text.len() > BYTES_MAX {
        return Err(Snag::TooLong);
    }
    let mut parser = Parser::new(text, aliases);
    parser.extended |= extended;
    parser.script().map_err(|snag| parser.placed(text, snag))
}

/// Whether a word belongs to the language itself.
pub fn is_keyword(word: &str) -> bool {
    commands::OPENERS.contains(&word)
        || commands::CLOSERS.contains(&word)
        || ["{", "[[", "!", "time"].contains(&word)
}
