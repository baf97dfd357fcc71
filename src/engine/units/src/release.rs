//! Which etcd a cluster runs. What follows from it stands where it shows: beside a command in
//! `src/commands/ctl/src/table`, and as a named rule in [`etcd::Manner`] and
//! `src/commands/ctl/src/manner.rs`.

/// A release line of etcd, held to recordings of one release of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Release {
    V3_5,
    #[default]
    V3_7,
    /// What a link or script means that names none: 3.5, but that what such links may hold goes on
    /// as it did when they were made.
    Unnamed,
}

impl Release {
    pub const ALL: [Self; 2] = [Self::V3_5, Self::V3_7];

    /// Its place among all.
    pub const fn place(self) -> usize {
        match self {
            Self::V3_5 | Self::Unnamed => 0,
            Self::V3_7 => 1,
        }
    }

    /// Its name, which is also the version of its API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::V3_5 | Self::Unnamed => "3.5",
            Self::V3_7 => "3.7",
        }
    }

    /// The release whose recordings decide.
    pub const fn version(self) -> &'static str {
        match self {
            Self::V3_5 | Self::Unnamed => "3.5.1",
            Self::V3_7 => "3.7.4",
        }
    }

    /// The month it came out, as `2021-10`.
    pub const fn month(self) -> &'static str {
        match self {
            Self::V3_5 | Self::Unnamed => "2021-10",
            Self::V3_7 => "2026-11",
        }
    }

    /// The version that a cluster of such members agrees on.
    pub const fn cluster_version(self) -> &'static str {
        match self {
            Self::V3_5 | Self::Unnamed => "3.5.0",
            Self::V3_7 => "3.7.0",
        }
    }

    /// The release of that name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|release| release.name() == name)
    }
}
