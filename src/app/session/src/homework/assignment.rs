//! The ID that a homework link gives its assignment.

use std::fmt;

/// Tells one assignment from another of the same lesson. Each has its own answers, sessions and column.
///
/// The ID also says whether students are shown the right answers, so that a student who changes that in
/// the link works on another assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AssignmentId(u64);

impl AssignmentId {
    const DIGITS: usize = 12;

    /// `seed` is random, or a hash of what is assigned.
    pub const fn new(seed: u64, hides_answers: bool) -> Self {
        Self((seed >> 16) & !1 | hides_answers as u64)
    }

    /// Returns `None` unless the text is a whole ID.
    pub fn parse(text: &str) -> Option<Self> {
        let is_whole =
            text.len() == Self::DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        u64::from_str_radix(text, 16)
            .ok()
            .filter(|_| is_whole)
            .map(Self)
    }

    pub const fn hides_answers(self) -> bool {
        self.0 & 1 == 1
    }

    /// Returns the value of the first four digits.
    pub const fn prefix(self) -> u64 {
        self.0 >> 32
    }
}

impl fmt::Display for AssignmentId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:01$x}", self.0, Self::DIGITS)
    }
}
