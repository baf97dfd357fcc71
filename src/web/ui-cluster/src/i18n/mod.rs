//! The strings of the cluster panels, in English and Chinese. See [`ui_base::i18n`].

pub mod checks;
pub mod decisions;
pub mod invariants;
pub mod log;
pub mod machine;
pub mod moves;
pub mod picture;
pub mod redis;
pub mod rules;
pub mod stage;
pub mod store_legend;
pub mod timeline;

ui_base::sections! {
    pub trait ClusterStrings;

    /// Strings for the invariant list and the client history.
    checks: Checks,
    /// Strings for the list of steps that members took in the Raft protocol, such as granting a
    /// vote.
    decisions: DecisionStrings,
    /// Strings for the replicated log panel.
    log: Log,
    /// Strings for a member's clock faults, disk faults and exit reason.
    machine: Machine,
    moves: Moves,
    picture: Picture,
    /// Strings for the comparison of etcd with Redis.
    redis: Redis,
    /// Strings for the rule switches, the invariant checker, cluster settings and the
    /// counterexample search.
    rules: Rules,
    /// Strings for the cluster diagram.
    stage: Stage,
    store_legend: StoreLegend,
    /// Strings for the timeline panel.
    timeline: Timeline,
}
