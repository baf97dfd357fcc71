//! Shared primitives: virtual time, IDs, Raft terms and indexes, and MVCC revisions.
//!
//! Every number with a unit has its own type (`Micros`, `NodeId`, `Term`, `Index`, `Revision`,
//! `LeaseId`), so an index can't be added to a revision by accident. The crate also has general
//! utilities: collections that are cheap to clone (`List`, `Map`, `Set`), an in-memory file system
//! (`Files`), a seeded RNG (`Rng`), the state hasher (`StateHash`) and the `sentences!` macro for
//! translated messages.
//!
//! This crate must not depend on any other crate in the workspace.

mod collections;
mod crc;
pub mod date;
mod determinism;
mod files;
pub mod golang;
mod names;
pub mod sentences;
mod settings;
pub mod shared_list;
pub mod stored;
mod text_file;
pub mod wire;

pub use collections::arrange::Arrange;
pub use collections::list::List;
pub use collections::map::{Map, Set};
pub use crc::Crc32c;
pub use determinism::hash::StateHash;
pub use determinism::rng::Rng;
pub use files::{DEFAULT_WORKING_DIR, Entry, FILES_BYTES_MAX, FileError, Files};
pub use names::{MemberIndex, MemberSet, Named, Names};
pub use sentences::{Between, Say, Speech};
pub use settings::keepalive::{ClientConn, Pings};
pub use settings::release::Release;
pub use text_file::{NoText, decode_text_file, excerpt, normalize_text, strip_ansi_escapes};

use std::fmt;

/// A point in virtual time, or a duration, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Micros(pub u64);

impl Micros {
    /// The zero duration, which is also the time at which a simulation starts.
    pub const ZERO: Self = Self(0);
    /// The largest representable time, which stands for "never".
    pub const MAX: Self = Self(u64::MAX);

    /// Converts milliseconds to `Micros`.
    #[must_use]
    pub const fn from_ms(ms: u64) -> Self {
        Self(ms * 1_000)
    }

    /// Converts seconds to `Micros`.
    #[must_use]
    pub const fn from_secs(seconds: u64) -> Self {
        Self(seconds * 1_000_000)
    }

    /// Returns the number of whole milliseconds, rounded down.
    pub const fn as_ms(self) -> u64 {
        self.0 / 1_000
    }

    /// Returns the number of whole seconds, rounded down.
    pub const fn as_secs(self) -> u64 {
        self.0 / 1_000_000
    }

    /// Returns the duration from `earlier` to `self`, or zero if `earlier` is after `self`.
    #[must_use]
    pub const fn since(self, earlier: Self) -> Self {
        Self(self.0.saturating_sub(earlier.0))
    }

    /// Returns `self + span`, saturating at `Micros::MAX`.
    #[must_use]
    pub const fn plus(self, span: Self) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl std::ops::Add for Micros {
    type Output = Self;
    fn add(self, span: Self) -> Self {
        self.plus(span)
    }
}

/// An etcd member ID: the first 8 bytes of the SHA-1 of the member's peer URLs and the cluster
/// token. Raft uses the same number as its node ID. Zero means "no member".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u64);

impl NodeId {
    /// The placeholder ID that means "no member".
    pub const NONE: Self = Self(0);
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}", self.0)
    }
}

/// A Raft term, displayed as `t3`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term(pub u64);

impl Term {
    /// Returns the next term.
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "t{}", self.0)
    }
}

/// A position in the Raft log, displayed as `#28`. The first entry has index 1, and 0 means "before
/// the first entry".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Index(pub u64);

impl Index {
    /// Returns the next index.
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// Returns the previous index, saturating at zero.
    pub const fn prev(self) -> Self {
        Self(self.0.saturating_sub(1))
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.0)
    }
}

/// An MVCC revision. `main` counts write transactions from 1, and `sub` counts the changes within a
/// transaction from 0. Displayed as `r14`, or as `r13.1` if the sub-revision is not zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revision {
    /// The store revision of the transaction.
    pub main: u64,
    /// The zero-based position of the change within its transaction.
    pub sub: u32,
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.sub == 0 {
            write!(f, "r{}", self.main)
        } else {
            write!(f, "r{}.{}", self.main, self.sub)
        }
    }
}

/// A lease ID: any nonzero 64-bit number, displayed as 16 hex digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LeaseId(pub i64);

impl LeaseId {
    /// The placeholder ID that means "no lease".
    pub const NONE: Self = Self(0);
}

impl fmt::Display for LeaseId {
    /// Formats the ID like Go's `%016x` for an `int64`: a minus sign counts toward the width of 16.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 < 0 {
            write!(f, "-{:015x}", self.0.unsigned_abs())
        } else {
            write!(f, "{:016x}", self.0)
        }
    }
}
