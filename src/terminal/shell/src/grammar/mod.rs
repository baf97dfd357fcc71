//! Parses shell scripts as Debian's bash does, and compiles them to a flat list of [`Op`]s so that
//! the interpreter can pause and resume at any instruction. A script is parsed completely before
//! any of it runs. This module must not depend on what programs do or on the file system.
//!
//! `split_logical_lines` splits a text into complete commands without running it.

mod arithmetic;
mod assign;
mod command_marker;
mod commands;
mod compound;
mod error;
mod extent;
mod fields;
mod glob;
mod lines;
mod marks;
mod parameter;
mod parser;
mod plain;
mod redirect;
#[cfg(test)]
mod tests;
mod warning;
mod word;

pub use arithmetic::{Names, evaluate};
pub use assign::is_assignment;
pub use command_marker::CommandMarker;
pub use error::ParseError;
pub use fields::{Field, FieldBuilder};
pub use glob::Glob;
pub use lines::{IncompleteLine, LogicalLine, is_incomplete_script, split_logical_lines};
pub(crate) use marks::locate_simple_commands;
pub use marks::{
    LastCommand, last_command, simple_command_ranges, simple_command_words, word_ranges,
};
pub use parameter::RESOLVED_PARAMETER;
pub use plain::split_simple_command;
pub use redirect::{MAX_FILE_DESCRIPTORS, NAMED_DESCRIPTOR};
pub use warning::CommandWarning;

use commands::ListEnd;
use parser::Parser;
use units::Map;

/// The treatment of an expanded value: whether it undergoes word splitting and pattern matching.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quoting {
    /// The value is split into words, and its `*` and `?` are wildcards.
    Split,
    /// The value stays one word. Its `*` and `?` are wildcards where a pattern is expected.
    Whole,
    /// The value is literal text, as inside double quotes.
    Quoted,
}

/// A redirection. The first field of each variant is the file descriptor being redirected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Redirect {
    /// `< FILE`: opens a file for reading.
    Read(u8),
    /// `<> FILE`: opens a file for reading and writing.
    Update(u8),
    /// `<<EOF` or `<<< WORD`: reads from a here-document or here-string.
    Text(u8),
    /// `> FILE` or `2>> FILE`: writes to a file. The bool is true for appending.
    Write(u8, bool),
    /// `2>&1`: makes the first file descriptor a copy of the second.
    Same(u8, u8),
    /// `>&$fd`: duplicates the file descriptor whose number the word expands to.
    Named(u8),
    /// `>&-`: closes the file descriptor.
    Close(u8),
}

/// Selects which matches of the pattern `${X/…/…}` replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplaceMode {
    First,
    All,
    Start,
    End,
}

/// One instruction of a compiled script. Words are assembled on a stack, and jump targets are
/// indexes into [`Code::ops`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    Jump(usize),
    /// Jumps to the target if the last exit status is not 0.
    JumpIfFailed(usize),
    JumpIfOk(usize),
    Status(i32),
    /// `!`: negates the last exit status.
    Not,
    /// Ends the script if `set -e` is on and the last command failed.
    CheckErrexit,
    /// Starts (`true`) or ends (`false`) a condition, in which failures don't trigger `set -e`.
    IgnoreErrexit(bool),

    /// Pushes a new, empty list of words onto the stack.
    BeginWords,
    /// Appends literal text to the current word. The bool is true if the text was quoted.
    Text(Vec<u8>, bool),
    /// Appends literal text that undergoes word splitting, as in an unquoted `${X:-a b}`.
    SplitText(Vec<u8>),
    /// Appends the value of the named parameter.
    Value(String, Quoting),
    /// `${#X}`: appends the length of the parameter.
    Length(String),
    /// Finishes the current word.
    NextWord,
    /// If the parameter is set, appends its value and jumps to the target. If the bool is true, an
    /// empty value counts as unset.
    JumpIfSet(String, bool, Quoting, usize),
    /// Jumps to the target if the parameter is unset. If the bool is true, an empty value counts as
    /// unset.
    JumpIfUnset(String, bool, usize),
    /// `${X:=…}`: assigns the text on the stack to the variable, and appends that text.
    AssignDefault(String, Quoting),
    /// `${X:?…}`: fails, using the text on the stack as the error message.
    FailUnset(String),
    /// `${X#…}` or `${X%%…}`: removes a matching prefix or suffix. The flags are
    /// `[is_suffix, longest_match]`.
    Trim(String, [bool; 2], Quoting),
    Replace(String, ReplaceMode, Quoting),
    /// `${X:1:2}`: takes a substring, or a slice of an array. The bool is true if a length is
    /// given.
    Slice(String, bool, Quoting),
    /// Pops a subscript of the named array. [`RESOLVED_PARAMETER`] refers to that element until
    /// [`Op::EndSubscript`].
    Subscript(String),
    /// `${!X}`: makes `RESOLVED_PARAMETER` refer to the variable that the value of `X` names, until
    /// `EndSubscript`.
    Indirect(String),
    EndSubscript,
    /// `${!X[@]}` or `${!X[*]}`: appends the keys of an array. The bool is true for `@`.
    Keys(String, bool, Quoting),
    /// `${!X@}` or `${!X*}`: appends the names of the variables with this prefix. The bool is true
    /// for `@`.
    Names(String, bool, Quoting),
    /// `${X@Q}`: applies the transformation that the letter after `@` selects.
    Transform(String, u8, Quoting),
    /// `${X^^}` or `${X,}`: changes case. The flags are `[to_uppercase, all_characters]`.
    ChangeCase(String, [bool; 2], Quoting),
    /// `$((…))`: evaluates the expression on the stack and appends the result.
    Arithmetic(Quoting),
    /// `((…))`: evaluates the expression on the stack and sets the exit status.
    Let,
    /// `$(…)`: runs the instructions up to the given index in a subshell and appends their output.
    CommandSubstitution(usize, Quoting),

    /// `NAME=…` before a program: sets the variable for that program only. The bool is true for
    /// `+=`.
    Set(String, bool),
    /// `NAME=…` without a program: sets a shell variable. The bool is true for `+=`.
    Assign(String, bool),
    /// Starts an array literal.
    BeginArray,
    /// Appends the words on the stack to the array being built.
    ArrayWords,
    /// `[KEY]=VALUE`: adds an element to the array being built. The key and value are on the stack.
    ArrayElement,
    /// `NAME=(…)`: assigns the array that was built. The flags are `[append, deferred]`, where a
    /// deferred assignment waits until a builtin such as `declare` has declared the variable.
    SetArray(String, [bool; 2]),
    /// `{NAME}>`: makes the shell allocate a file descriptor and store its number in the variable.
    NameStream(String),
    /// A process substitution, `<(…)` or `>(…)`, whose instructions end at the given index. The
    /// flags are `[is_input, passes_path]`. `is_input` is true for `<(…)`. `passes_path` is true if
    /// the substitution is a program's argument, and false if it is the target of a redirection.
    ProcessSubstitution(usize, [bool; 2]),
    /// Passes the data that the last program wrote to `>(…)` on to the substituted command.
    Drain,
    /// Marks the next word as the regular expression of a `=~` test.
    Pattern,
    /// `time`: starts measuring the pipeline that follows.
    StartTimer,
    /// Prints the `set -x` trace line for a loop, `case` or arithmetic command.
    Show(String),
    /// Marks the start or the end of a command. It takes no step.
    Marker(CommandMarker),
    /// Prints the report of `time`. The bool is true for the short format of `time -p`.
    PrintTimes(bool),
    Redirect(Redirect),
    /// Runs the words on the stack as a command.
    Run,
    /// Evaluates one test inside `[[ … ]]`.
    Test,
    /// Applies the pending redirections until `RestoreStreams`. Jumps to the target if a
    /// redirection fails.
    SaveStreams(usize),
    RestoreStreams,

    /// Starts a loop over the words on the stack. Each iteration starts at the next instruction,
    /// and the field is the index of the loop's end.
    ForEach(usize),
    /// Starts a `while`, `until` or arithmetic `for` loop. The first field is the instruction index
    /// at which each later iteration starts, and the second is the index of the loop's end.
    Loop(usize, usize),
    /// Assigns the loop's next word to the variable, or leaves the loop if there are no more words.
    Next(String),
    NextTurn,
    EndLoop,
    /// Prints the menu of a `select` loop and reads the user's reply.
    SelectMenu,
    /// Assigns the menu item that the user chose to the `select` variable.
    SelectChoice(String),
    /// Pops the word that the patterns of a `case` are matched against.
    CaseSubject,
    /// Jumps to the target if the pattern on the stack matches the `case` word.
    JumpIfMatches(usize),
    EndCase,

    /// Defines a function whose body starts at the next instruction, then jumps to the target.
    DefineFunction(String, usize),
    Return,
    /// `( … )`: runs a subshell from the next instruction. The parent continues at the target.
    Subshell(usize),
    /// Runs the commands of a pipeline concurrently. Each entry has the index of a command's first
    /// instruction, and whether its stderr is piped too (`|&`).
    Pipeline(Vec<(usize, bool)>),
    /// `… &`: starts a background job. The fields are the index of its first instruction and its
    /// source text.
    Background(usize, String),
    /// `coproc`: starts the named coprocess from the next instruction. The parent continues at the
    /// target.
    Coproc(String, usize),
    /// Ends the script, or a part of it that runs in a subshell.
    Exit,
}

/// A compiled script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Code {
    pub ops: Vec<Op>,
    /// The names of the programs that the script calls, excluding the functions that it defines.
    pub programs: Vec<String>,
    /// The indexes of the instructions that start a top-level line.
    pub lines: Vec<usize>,
    /// Whether the script uses newer syntax, such as arrays or `time`, which the shell didn't
    /// support when saved sessions used format version 1.
    pub is_newer: bool,
}

impl Code {
    /// Returns code that runs one program with the given arguments, environment variables and
    /// standard input.
    pub fn from_command(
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

    /// Returns whether the script is a single pipeline of simple commands, or just one simple
    /// command.
    pub fn is_pipeline(&self) -> bool {
        let is_simple_op = |op: &Op| {
            let word = matches!(
                op,
                Op::BeginWords | Op::Text(..) | Op::Value(..) | Op::NextWord
            );
            let sets = matches!(op, Op::Set(..) | Op::Assign(..) | Op::Redirect(_));
            let ends = matches!(op, Op::Jump(_) | Op::CheckErrexit | Op::Exit);
            let is_marker = matches!(op, Op::Marker(_));
            word || sets || ends || is_marker || matches!(op, Op::Run | Op::Pipeline(_))
        };
        let runs = self.ops.iter().filter(|op| **op == Op::Run).count();
        let pipes = self.ops.iter().find_map(|op| match op {
            Op::Pipeline(parts) => Some(parts.len()),
            _ => None,
        });
        runs == pipes.unwrap_or(1) && self.ops.iter().all(is_simple_op)
    }
}

/// The maximum size of a script, in bytes.
pub const MAX_SCRIPT_BYTES: usize = 4 << 20;

/// Parses and compiles a script.
///
/// # Errors
///
/// Returns an error if the script is invalid or exceeds a limit. [`ParseError::More`] means that it
/// is incomplete and more input could finish it.
pub fn parse_script(text: &str, aliases: &Map<String, String>) -> Result<Code, ParseError> {
    parse(text, aliases, false, None)
}

/// Like [`parse_script`], but the code is to be run, so it marks each command with its line number, which
/// starts after `lines_before`. `extglob` enables patterns such as `@(a|b)`.
pub(crate) fn parse_for_running(
    text: &str,
    aliases: &Map<String, String>,
    extglob: bool,
    lines_before: u64,
) -> Result<Code, ParseError> {
    parse(text, aliases, extglob, Some(lines_before))
}

fn parse(
    text: &str,
    aliases: &Map<String, String>,
    extglob: bool,
    lines_before: Option<u64>,
) -> Result<Code, ParseError> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(ParseError::TooLong);
    }
    let mut parser = Parser::new(text, aliases);
    parser.extglob |= extglob;
    parser.lines_before = lines_before;
    parser
        .parse_all()
        .map_err(|error| parser.add_line_to_error(text, error))
}

/// Returns whether `word` is a shell keyword, such as `if` or `done`.
pub fn is_keyword(word: &str) -> bool {
    commands::OPENING_KEYWORDS.contains(&word)
        || commands::CLOSING_KEYWORDS.contains(&word)
        || ["{", "[[", "!", "time"].contains(&word)
}
