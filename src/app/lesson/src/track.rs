//! The tracks that group the lessons in the catalog.

use super::Door;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Track {
    Keys,
    Leases,
    Faults,
    Go,
    Operations,
    Kubernetes,
    Outages,
    Redis,
    Paper,
}

impl Track {
    /// All tracks, in the catalog's order.
    pub const ALL: [Self; 9] = [
        Self::Keys,
        Self::Leases,
        Self::Faults,
        Self::Go,
        Self::Operations,
        Self::Paper,
        Self::Kubernetes,
        Self::Outages,
        Self::Redis,
    ];

    /// Returns the track's name as used in test IDs and in the style sheet.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Keys => "keys",
            Self::Leases => "leases",
            Self::Faults => "faults",
            Self::Go => "go",
            Self::Operations => "operations",
            Self::Kubernetes => "kubernetes",
            Self::Outages => "outages",
            Self::Redis => "redis",
            Self::Paper => "paper",
        }
    }

    /// Returns the track's English and Chinese titles.
    pub const fn titles(self) -> (&'static str, &'static str) {
        match self {
            Self::Keys => ("Keys and revisions", "key 与 revision"),
            Self::Leases => ("Leases and watches", "租约与监听"),
            Self::Faults => ("When servers fail", "服务器出故障时"),
            Self::Go => ("Programming in Go", "用 Go 编程"),
            Self::Operations => ("Running a cluster", "运维集群"),
            Self::Kubernetes => ("Kubernetes and the CKA exam", "Kubernetes 与 CKA 考试"),
            Self::Outages => ("Real outages, replayed", "重演真实故障"),
            Self::Redis => ("Coming from Redis", "与 Redis 对比"),
            Self::Paper => ("The Raft paper", "Raft 论文"),
        }
    }

    /// Returns the value of the URL parameter `door` that opens this track, if any.
    pub const fn door(self) -> Option<Door> {
        match self {
            Self::Keys => Some(Door::See),
            Self::Go => Some(Door::Go),
            Self::Operations => Some(Door::Broken),
            Self::Kubernetes => Some(Door::Exam),
            Self::Paper => Some(Door::Teach),
            Self::Leases | Self::Faults | Self::Outages | Self::Redis => None,
        }
    }
}
