//! The tracks that group the lessons in the catalog.

use super::Door;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Track {
    /// The recommended course. All other tracks are electives.
    Core,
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
    pub const ALL: [Self; 10] = [
        Self::Core,
        Self::Leases,
        Self::Go,
        Self::Redis,
        Self::Keys,
        Self::Faults,
        Self::Operations,
        Self::Paper,
        Self::Kubernetes,
        Self::Outages,
    ];

    /// Returns the track's name as used in test IDs and in the style sheet.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Core => "core",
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
            Self::Core => ("Core course", "核心课程"),
            Self::Keys => ("Look under the hood", "深入内部原理"),
            Self::Leases => ("Build on etcd", "用 etcd 解决实际问题"),
            Self::Faults => ("Understand failures", "看懂故障"),
            Self::Go => ("Write Go clients", "编写 Go 客户端"),
            Self::Operations => ("Run a cluster", "运维集群"),
            Self::Kubernetes => ("Run Kubernetes, pass the CKA", "运维 Kubernetes，备考 CKA"),
            Self::Outages => ("Learn from real outages", "复盘真实事故"),
            Self::Redis => ("Move from Redis", "从 Redis 迁移"),
            Self::Paper => ("Read the Raft paper", "读懂 Raft 论文"),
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
            Self::Core | Self::Leases | Self::Faults | Self::Outages | Self::Redis => None,
        }
    }
}
