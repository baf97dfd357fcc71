//! A text that someone copied from a page about etcd, taken apart: commands, what they printed, and
//! what stands around them.
//!
//! In comes text as it was copied: prompts, line numbers, printed output, `docker exec` in front,
//! quotes that a word processor made round. Out come pieces that cover every line of it, each
//! command as it runs here, with a name for each thing that was changed. It must not know a
//! cluster, nor run anything.

mod calls;
mod change;
mod figures;
mod lines;
mod look;
mod number;
mod peel;
mod pieces;
mod plain;
mod program;
mod prompt;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod tests_block;
mod typed;

pub use change::Change;
pub use figures::{Figure, Thing, figures, put};
pub use look::variables;
pub use program::go_program;
pub use typed::input;

/// Some lines of a copied text that belong together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// Its first line in the text, from 0.
    pub line: usize,
    /// How many lines it has.
    pub lines: usize,
    /// They as they stand there.
    pub text: String,
    pub part: Part,
}

/// What a piece is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    Command(Command),
    /// What the command before printed, by the look of it.
    Output,
    /// Comments, prose, a program's own headings, blanks, and what nobody needs to run here.
    Aside,
}

/// A command that was copied.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// What runs here; it may have several lines.
    pub line: String,
    /// What was peeled off it or put plainly.
    pub changes: Vec<Change>,
    /// It never ends by itself: a watch, a lock, a campaign.
    pub holds: bool,
    /// Lines for the program itself, once it reads: those of `watch -i`.
    pub typed: Vec<String>,
    /// The program or machine that it needs, where none of them is here.
    pub needs: Option<String>,
}

/// A text that someone copied, piece by piece, in order; every line of it belongs to one piece.
pub fn read(text: &str) -> Vec<Piece> {
    pieces::PasteReader::new(text, false).read()
}

/// The same for a control plane's `node`: certificates stay, and so do the node's own programs.
pub fn read_at(text: &str, node: bool) -> Vec<Piece> {
    let reader = pieces::PasteReader::new(text, false);
    if node { reader.at_node() } else { reader }.read()
}

/// A block of code of a page, in the same way. What needs another machine is a command, too: who
/// checks the page wants to know of it. The page may be about a control plane's `node`.
pub fn read_block(text: &str, node: bool) -> Vec<Piece> {
    let reader = pieces::PasteReader::new(text, true);
    if node { reader.at_node() } else { reader }.read()
}
