//! Which explanation or comparison is open, in the form that the URL parameter `why` has.

use std::{fmt, str::FromStr};

/// The number of causes that can be followed from one entry.
const CAUSES_MAX: usize = 16;

/// What is asked about an entry, or about its explanation, beyond *Why?*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WhatIf {
    /// The entry's command is replaced. A URL leaves the text out, so that it reaches no server.
    Replaced(Option<String>),
    Removed,
    /// The crash column is shown.
    Crashes,
    /// The crash with this index is played.
    Crash(usize),
    /// The outcomes with other timings are counted.
    Timings,
    /// The replay with this seed is played.
    Timing(u64),
}

impl WhatIf {
    pub const fn is_edit(&self) -> bool {
        matches!(self, Self::Replaced(_) | Self::Removed)
    }

    /// Whether a comparison takes the explanation's place.
    pub const fn is_comparison(&self) -> bool {
        !matches!(self, Self::Crashes | Self::Timings)
    }

    fn parse(text: &str) -> Option<Self> {
        let number = |prefix| text.strip_prefix(prefix);
        Some(match text {
            "edit" => Self::Replaced(None),
            "without" => Self::Removed,
            "crashes" => Self::Crashes,
            "timings" => Self::Timings,
            _ if let Some(index) = number("crash") => Self::Crash(index.parse().ok()?),
            _ => Self::Timing(number("timing")?.parse().ok()?),
        })
    }
}

impl fmt::Display for WhatIf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Replaced(_) => f.write_str("edit"),
            Self::Removed => f.write_str("without"),
            Self::Crashes => f.write_str("crashes"),
            Self::Crash(index) => write!(f, "crash{index}"),
            Self::Timings => f.write_str("timings"),
            Self::Timing(seed) => write!(f, "timing{seed}"),
        }
    }
}

/// Names an explanation. As text, `12r3.5` is the cause of row 5 of request 3 of console entry 12, and
/// `12-without-14` explains entry 14 of the replay without entry 12.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExplanationPath {
    pub entry: u64,
    /// The index of one of the entry's requests. `None` stands for the one that accounts for its result.
    pub request: Option<usize>,
    /// The index of each row whose cause was followed.
    pub causes: Vec<usize>,
    pub what_if: Option<WhatIf>,
    /// The explanation that is open within a comparison.
    pub in_replay: Option<Box<Self>>,
}

impl ExplanationPath {
    pub const fn of_entry(entry: u64) -> Self {
        Self {
            entry,
            request: None,
            causes: Vec::new(),
            what_if: None,
            in_replay: None,
        }
    }

    #[must_use]
    pub fn with_cause(self, row: usize) -> Self {
        let mut path = self.with_what_if(None);
        path.causes.push(row);
        path
    }

    #[must_use]
    pub fn with_what_if(self, what_if: Option<WhatIf>) -> Self {
        Self {
            what_if,
            in_replay: None,
            ..self
        }
    }

    #[must_use]
    pub fn with_replay_explanation(self, path: Option<Self>) -> Self {
        Self {
            in_replay: path.map(Box::new),
            ..self
        }
    }

    pub fn is_edit(&self) -> bool {
        self.what_if.as_ref().is_some_and(WhatIf::is_edit)
    }

    /// Returns a value that is greater for whatever is opened from this path.
    pub fn depth(&self) -> (bool, usize, u8, Option<usize>) {
        let level = self
            .what_if
            .as_ref()
            .map_or(0, |what_if| 1 + u8::from(what_if.is_comparison()));
        (
            self.is_edit(),
            self.causes.len(),
            level,
            self.in_replay.as_ref().map(|path| path.causes.len()),
        )
    }

    /// Returns the explanation that led to this one.
    pub fn parent(mut self) -> Option<Self> {
        if let Some(inner) = self.in_replay.take() {
            return Some(self.with_replay_explanation(inner.parent()));
        }
        match self.what_if {
            Some(WhatIf::Replaced(_) | WhatIf::Removed) => None,
            Some(WhatIf::Crash(_)) => Some(self.with_what_if(Some(WhatIf::Crashes))),
            Some(WhatIf::Timing(_)) => Some(self.with_what_if(Some(WhatIf::Timings))),
            Some(WhatIf::Crashes | WhatIf::Timings) => Some(self.with_what_if(None)),
            None => self.causes.pop().map(|_| self),
        }
    }

    fn parse_explanation(text: &str) -> Option<Self> {
        let mut parts = text.splitn(CAUSES_MAX + 1, '.');
        let first = parts.next()?;
        let (entry, request) = first
            .split_once('r')
            .map_or((first, None), |(entry, request)| (entry, Some(request)));
        Some(Self {
            request: request.map(str::parse).transpose().ok()?,
            causes: parts.map(str::parse).collect::<Result<_, _>>().ok()?,
            ..Self::of_entry(entry.parse().ok()?)
        })
    }
}

impl fmt::Display for ExplanationPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.entry)?;
        self.request
            .iter()
            .try_for_each(|request| write!(f, "r{request}"))?;
        self.causes.iter().try_for_each(|row| write!(f, ".{row}"))?;
        self.what_if
            .iter()
            .try_for_each(|what_if| write!(f, "-{what_if}"))?;
        self.in_replay
            .iter()
            .try_for_each(|path| write!(f, "-{path}"))
    }
}

#[derive(Debug, PartialEq, Eq)]
pub struct InvalidPath;

impl FromStr for ExplanationPath {
    type Err = InvalidPath;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut parts = text.splitn(3, '-');
        let explanation = |text| Self::parse_explanation(text).ok_or(InvalidPath);
        let path = explanation(parts.next().unwrap_or_default())?;
        let what_if = parts
            .next()
            .map(|text| WhatIf::parse(text).ok_or(InvalidPath))
            .transpose()?;
        Ok(path
            .with_what_if(what_if)
            .with_replay_explanation(parts.next().map(explanation).transpose()?))
    }
}
