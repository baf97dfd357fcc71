//! Splits text copied from a page about etcd into commands, their output and the surrounding prose.
//!
//! The input may contain prompts, line numbers, program output, wrappers such as `docker exec`, and
//! smart quotes. The result is a list of `Piece`s that covers every line. Each `Command` is
//! rewritten to run in the simulator and lists the `Change`s made to it. This crate must not depend
//! on a cluster or run any command.

mod addresses;
mod calls;
mod change;
mod classify;
mod cluster_values;
mod comparisons;
mod containers;
mod diagrams;
mod interactive_input;
mod line_numbers;
mod lines;
mod logs;
mod normalize;
mod pieces;
mod program;
mod prompt;
mod punctuation;
mod repair;
mod rewrite;
mod slash_comments;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod tests_block;
mod words;

use std::collections::BTreeSet;

pub use addresses::{find_addresses, member_for_address};
pub use calls::{
    EtcdctlCall, find_etcdctl_calls, find_unknown_subcommand, only_prints_help,
    runs_until_interrupted, starts_etcd_tool,
};
pub use change::Change;
pub use classify::{may_be_command, referenced_variables};
pub use cluster_values::{ClusterValue, ClusterValueKind, find_cluster_values, replace_ranges};
pub use containers::sim_command_for_containers;
pub use diagrams::is_diagram;
pub use interactive_input::clean_program_input;
pub use logs::is_log_line;
pub use pieces::defined_names;
pub use program::{extract_go_program, extract_go_source, is_go_statement};
pub use repair::{Repair, RepairKind, repair_command, repair_go, repair_transaction_line};
pub use words::{find_placeholders, is_usage_synopsis, strip_comment};

/// A run of consecutive pasted lines that form one command, its output or other text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// The 0-based index of the piece's first line in the pasted text.
    pub line: usize,
    /// The number of lines in the piece.
    pub lines: usize,
    /// The piece's lines, as they were pasted.
    pub text: String,
    pub part: PieceKind,
}

/// The classification of a piece of pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PieceKind {
    Command(Command),
    /// Lines that look like the output of the preceding command.
    Output,
    /// Text to ignore: comments, prose, a program's own headings, blank lines, and commands that
    /// have no purpose in the simulator.
    Aside,
}

/// A pasted command, rewritten to run in the simulator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// The command line to run. It may span several lines.
    pub line: String,
    /// The changes that were made to the pasted text.
    pub changes: Vec<Change>,
    /// Whether the command runs until interrupted, like `watch`, `lock` or `elect`.
    pub holds: bool,
    /// The lines to send to the program's standard input once it runs, for `watch -i`.
    pub typed: Vec<String>,
    /// The name of a program or host that the command needs but the simulator lacks, or `None` if
    /// nothing is missing.
    pub needs: Option<String>,
}

/// Splits the texts of one article into pieces.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parser {
    on_node: bool,
    /// The aliases and functions that earlier texts defined.
    defined_names: BTreeSet<String>,
}

/// The result of splitting a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ParsedText {
    /// The pieces, in order. Every line belongs to exactly one.
    pub pieces: Vec<Piece>,
    /// The 0-based indexes of the lines that could be commands, but were not taken as commands.
    pub skipped: Vec<usize>,
}

impl Parser {
    /// If `on_node` is true, the shell is on a Kubernetes control-plane node, so certificate
    /// options and programs such as `kubectl` are kept.
    pub const fn new(on_node: bool) -> Self {
        Self {
            on_node,
            defined_names: BTreeSet::new(),
        }
    }

    /// Recognizes calls of the aliases and functions that `command` defines in all later texts.
    pub fn add_definitions(&mut self, command: &str) {
        self.defined_names
            .extend(defined_names(command).map(str::to_owned));
    }

    /// Splits text that may contain prose, and etcdctl commands without the program's name.
    pub fn parse_paste(&self, text: &str) -> ParsedText {
        pieces::PasteReader::new(text, false, self).split_into_pieces()
    }

    /// Splits a code block. Commands that need another machine are returned too, with
    /// [`Command::needs`] set.
    pub fn parse_code_block(&self, text: &str) -> ParsedText {
        pieces::PasteReader::new(text, true, self).split_into_pieces()
    }
}

/// Returns the 0-based indexes of the lines that belong to a program's help.
pub fn find_help_lines(text: &str) -> Vec<usize> {
    let (lines, _) = lines::split_lines(text);
    (0..lines.len())
        .filter(|at| lines[*at].is_in_help)
        .collect()
}

/// Returns the pieces of [`Parser::parse_paste`] for an ordinary cluster.
pub fn parse_paste(text: &str) -> Vec<Piece> {
    parse_paste_for_node(text, false)
}

/// Returns the pieces of [`Parser::parse_paste`].
pub fn parse_paste_for_node(text: &str, node: bool) -> Vec<Piece> {
    Parser::new(node).parse_paste(text).pieces
}

/// Returns the pieces of [`Parser::parse_code_block`].
pub fn parse_code_block(text: &str, node: bool) -> Vec<Piece> {
    Parser::new(node).parse_code_block(text).pieces
}
