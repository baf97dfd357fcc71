//! The errors that people meet: what is behind each, what helps, and where the text comes from.
//!
//! One table, [`TABLE`], which the page fetches when somebody asks. It must name no other module
//! than the lessons' texts: what writes the printed pages reads it by this one, too.

mod find;
mod read;

pub use find::{Found, find};
pub use read::read;

use crate::lesson::Text;
use std::fmt;

/// The table, in the language that its head explains.
pub const TABLE: &str = include_str!("errors.txt");

/// What is wrong with the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The line, from 1.
    pub line: usize,
    pub what: &'static str,
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "errors.txt:{}: {}", self.line, self.what)
    }
}

/// An error that is explained.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownError {
    /// Its name in addresses.
    pub name: String,
    /// As it is printed; the first one is shown, the others find it, too.
    pub texts: Vec<String>,
    /// What is behind it, and what helps.
    pub why: Text,
    pub lines: Vec<Mend>,
    /// The lesson about it.
    pub lesson: String,
    pub source: Source,
}

/// A line that shows what is wrong, or mends it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mend {
    /// It runs in the page, too.
    Here(String),
    /// It is typed on the machine where etcd runs.
    There(String),
}

/// Where the text of an error was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// Printed by real etcd, in a case of `tests/conformance`.
    Recorded(String),
    /// In a program's source.
    File {
        project: String,
        release: String,
        file: String,
    },
}

impl KnownError {
    /// The text that is shown.
    pub fn title(&self) -> &str {
        self.texts.first().map_or("", String::as_str)
    }
}
