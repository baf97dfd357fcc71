//! The catalog of common etcd errors, with the cause and fix of each and the source of its message.
//!
//! The catalog is one text file, [`TABLE`], which the web app fetches on demand.

mod find;
mod read;

pub use find::{ErrorMatch, find, is_unknown_error};
pub use read::read;

use crate::Text;
use std::fmt;

/// The text of the error catalog. The comment at the top of the file describes its format.
pub const TABLE: &str = include_str!("errors.txt");

/// A syntax error or missing field in the error catalog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CatalogParseError {
    /// The 1-based line number.
    pub line: usize,
    pub what: &'static str,
}

impl fmt::Display for CatalogParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "errors.txt:{}: {}", self.line, self.what)
    }
}

/// An entry in the error catalog: an error message with its explanation and fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownError {
    /// The name that identifies the error in URLs.
    pub name: String,
    /// The variants of the error message. The first is displayed, and a search matches any of them.
    pub texts: Vec<String>,
    /// The explanation of the cause and the fix.
    pub why: Text,
    pub lines: Vec<Mend>,
    /// The name of the lesson that explains the error.
    pub lesson: String,
    pub source: Source,
}

/// A command that diagnoses or fixes an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mend {
    /// A command that also runs in the web app.
    Here(String),
    /// A command to run on the machine that hosts etcd.
    There(String),
}

/// The origin of an error message's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// Output of real etcd, recorded in the named case in `tests/conformance`.
    Recorded(String),
    /// A source file in a specific release of a project.
    File {
        project: String,
        release: String,
        file: String,
    },
}

impl KnownError {
    /// Returns the message that is displayed for this error.
    pub fn title(&self) -> &str {
        self.texts.first().map_or("", String::as_str)
    }
}
