//! Which explanation is open, in the form that the URL parameter `why` has.

use std::{fmt, str::FromStr};

/// The number of causes that can be followed from one entry.
const CAUSES_MAX: usize = 16;

/// Names an explanation. As text, `12r3.5` is the cause of row 5 of request 3 of console entry 12.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExplanationPath {
    pub entry: u64,
    /// The index of one of the entry's requests. `None` stands for the one that accounts for its result.
    pub request: Option<usize>,
    /// The index of each row whose cause was followed.
    pub causes: Vec<usize>,
}

impl ExplanationPath {
    pub const fn of_entry(entry: u64) -> Self {
        Self {
            entry,
            request: None,
            causes: Vec::new(),
        }
    }

    #[must_use]
    pub fn with_cause(mut self, row: usize) -> Self {
        self.causes.push(row);
        self
    }

    /// Returns the explanation that led to this one.
    pub fn parent(mut self) -> Option<Self> {
        self.causes.pop().map(|_| self)
    }
}

impl fmt::Display for ExplanationPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.entry)?;
        self.request
            .iter()
            .try_for_each(|request| write!(f, "r{request}"))?;
        self.causes.iter().try_for_each(|row| write!(f, ".{row}"))
    }
}

impl FromStr for ExplanationPath {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut parts = text.splitn(CAUSES_MAX + 1, '.');
        let first = parts.next().unwrap_or_default();
        let (entry, request) = first
            .split_once('r')
            .map_or((first, None), |(entry, request)| (entry, Some(request)));
        Ok(Self {
            entry: entry.parse()?,
            request: request.map(str::parse).transpose()?,
            causes: parts.map(str::parse).collect::<Result<_, _>>()?,
        })
    }
}
