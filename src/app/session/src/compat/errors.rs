//! The released API of the error catalog. It converts to and from [`lesson::errors`].

use crate::lesson::{
    Text,
    convert::{Released, from_result, released},
};
use lesson::errors as model;
use std::{fmt, ptr};

pub const TABLE: &str = model::TABLE;

released! {
    /// See [`lesson::errors::CatalogParseError`].
    struct CatalogParseError {
        line: usize, what: &'static str,
    }
}

released! {
    /// See [`lesson::errors::KnownError`].
    struct KnownError {
        name: String, texts: Vec<String>, why: Text, lines: Vec<Mend>, lesson: String,
        source: Source,
    }
}

released! {
    /// See [`lesson::errors::Mend`].
    enum Mend {
        Here(a: String), There(a: String),
    }
}

released! {
    /// See [`lesson::errors::Source`].
    enum Source {
        Recorded(a: String), File { project: String, release: String, file: String },
    }
}

/// See [`lesson::errors::ErrorMatch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorMatch<'a> {
    pub error: &'a KnownError,
    pub whole: bool,
}

impl fmt::Display for CatalogParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_model().fmt(f)
    }
}

impl KnownError {
    /// Returns the message that is displayed for this error.
    pub fn title(&self) -> &str {
        self.texts.first().map_or("", String::as_str)
    }
}

/// See [`lesson::errors::read`].
pub fn read(catalog: &str) -> Result<Vec<KnownError>, CatalogParseError> {
    from_result(model::read(catalog))
}

/// See [`lesson::errors::find`].
pub fn find<'a>(errors: &'a [KnownError], text: &str) -> Vec<ErrorMatch<'a>> {
    let models = errors.to_vec().to_model();
    let convert = |found: model::ErrorMatch<'_>| {
        let index = models
            .iter()
            .position(|error| ptr::eq(error, found.error))?;
        Some(ErrorMatch {
            error: &errors[index],
            whole: found.whole,
        })
    };
    model::find(&models, text)
        .into_iter()
        .filter_map(convert)
        .collect()
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ErrorMatch`")]
pub type Found<'a> = crate::errors::ErrorMatch<'a>;

#[doc(hidden)]
#[deprecated(note = "renamed to `CatalogParseError`")]
pub type Mistake = crate::errors::CatalogParseError;
