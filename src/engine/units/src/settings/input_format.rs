//! The version of the script format in which an input was recorded.

/// Selects the behavior of the shell, its programs and the cluster. An input from a saved session keeps
/// the behavior that it had, so that the session makes the same writes when it is replayed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum InputFormat {
    /// Versions 1 to 4.
    V4 = 4,
    V5 = 5,
    V6 = 6,
    V7 = 7,
    V8 = 8,
    #[default]
    V9 = 9,
}

impl InputFormat {
    /// Returns the format with this number on an `input-format` line.
    pub const fn from_number(number: u64) -> Option<Self> {
        match number {
            4 => Some(Self::V4),
            5 => Some(Self::V5),
            6 => Some(Self::V6),
            7 => Some(Self::V7),
            8 => Some(Self::V8),
            9 => Some(Self::V9),
            _ => None,
        }
    }

    pub const fn number(self) -> u64 {
        self as u64
    }

    /// Converts the `legacy` flag of a released type, which cannot tell version 5 from later ones.
    pub fn from_legacy_flag(legacy: bool) -> Self {
        if legacy { Self::V4 } else { Self::default() }
    }

    /// Returns the value of the `legacy` flag in released types.
    pub fn is_legacy(self) -> bool {
        self == Self::V4
    }
}
