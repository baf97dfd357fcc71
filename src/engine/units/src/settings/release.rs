//! The etcd release that a cluster simulates. Differences between releases are defined where they
//! take effect: next to each command in `src/commands/ctl/src/table`, and as named flags in
//! `etcd::Quirks` and in the version quirks of the `ctl` crate.

/// An etcd minor version, such as 3.5. The simulation of each one is tested against output recorded
/// from one real patch release.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Release {
    V3_5,
    #[default]
    V3_7,
}

impl Release {
    pub const ALL: [Self; 2] = [Self::V3_5, Self::V3_7];

    /// Returns the index of this release in `Release::ALL`.
    pub const fn index(self) -> usize {
        match self {
            Self::V3_5 => 0,
            Self::V3_7 => 1,
        }
    }

    /// Returns the major and minor version, such as `3.5`. This is also the API version.
    pub const fn name(self) -> &'static str {
        match self {
            Self::V3_5 => "3.5",
            Self::V3_7 => "3.7",
        }
    }

    /// Returns the full version of the patch release that the simulation is tested against, such as
    /// `3.5.1`.
    pub const fn version(self) -> &'static str {
        match self {
            Self::V3_5 => "3.5.1",
            Self::V3_7 => "3.7.4",
        }
    }

    /// Returns the year and month of the release date, such as `2021-10`.
    pub const fn release_month(self) -> &'static str {
        match self {
            Self::V3_5 => "2021-10",
            Self::V3_7 => "2026-11",
        }
    }

    /// Returns the cluster version that members of this release agree on, such as `3.5.0`.
    pub const fn cluster_version(self) -> &'static str {
        match self {
            Self::V3_5 => "3.5.0",
            Self::V3_7 => "3.7.0",
        }
    }

    /// Returns the release with the given name, such as `3.5`, or `None` if it is not simulated.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|release| release.name() == name)
    }
}
