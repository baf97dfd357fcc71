//! The glossary. Each etcd or Raft term in the UI has a popover with a one-sentence definition and
//! a link to the relevant lesson.
//!
//! An element, in text or in a diagram, only needs the term's name in [`TERM_ATTRIBUTE`]: a single
//! popover serves the whole app. `render_glossary_term` also makes the term reachable with the
//! arrow keys, but not with Tab (see `platform::focus::navigation`). Elements hidden from screen
//! readers have only the attribute, and the legend repeats their terms.

use yew::prelude::*;

/// The HTML attribute that names the glossary term an element shows.
pub const TERM_ATTRIBUTE: &str = "data-explains";

macro_rules! terms {
    ($($term:ident $name:literal)+) => {
        /// An etcd or Raft term that has a glossary entry.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum FieldTerm { $($term,)+ }

        impl FieldTerm {
            pub const ALL: &[Self] = &[$(Self::$term,)+];

            /// Returns the term's identifier in markup. For an etcd API field, this is the field's
            /// name.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$term => $name,)+ }
            }
        }
    };
}

terms! {
    Leader "leader"
    Follower "follower"
    PreCandidate "pre-candidate"
    Candidate "candidate"
    Learner "learner"
    Term "term"
    ElectionTimer "election-timer"
    Heartbeat "heartbeat"
    Quorum "quorum"
    Log "log"
    Index "index"
    Committed "committed"
    Applied "applied"
    Match "match"
    Next "next"
    Probe "probe"
    Replicate "replicate"
    SendsSnapshot "sends-snapshot"
    Snapshot "snapshot"
    Revision "revision"
    SubRevision "sub-revision"
    CreateRevision "create_revision"
    ModRevision "mod_revision"
    Version "version"
    Tombstone "tombstone"
    Generation "generation"
    Compaction "compaction"
    Lease "lease"
    Ttl "TTL"
    Wal "wal"
    Database "database"
    ConsistentIndex "consistent-index"
    Page "page"
    FreePage "free-page"
    Defragmentation "defragmentation"
    TreeIndex "tree-index"
    Synced "synced"
    Unsynced "unsynced"
    Victim "victim"
    Progress "progress"
    MsgApp "MsgApp"
    MsgAppResp "MsgAppResp"
    MsgHeartbeat "MsgHeartbeat"
    MsgHeartbeatResp "MsgHeartbeatResp"
    MsgPreVote "MsgPreVote"
    MsgPreVoteResp "MsgPreVoteResp"
    MsgVote "MsgVote"
    MsgVoteResp "MsgVoteResp"
    MsgSnap "MsgSnap"
    MsgProp "MsgProp"
    MsgReadIndex "MsgReadIndex"
    MsgReadIndexResp "MsgReadIndexResp"
    MsgTransferLeader "MsgTransferLeader"
    MsgTimeoutNow "MsgTimeoutNow"
    LeaseOverHttp "lease-over-http"
    ClusterId "cluster_id"
    MemberId "member_id"
    Endpoint "endpoint"
    Watcher "watcher"
    Bucket "bucket"
    ConfChange "conf-change"
    EmptyEntry "empty-entry"
    Publish "publish"
    ClusterVersion "cluster-version"
}

impl FieldTerm {
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|term| term.name() == name)
    }

    /// Returns the name of the lesson that covers the term, if there is one.
    #[must_use]
    pub const fn lesson_name(self) -> Option<&'static str> {
        Some(match self {
            Self::Leader
            | Self::Follower
            | Self::PreCandidate
            | Self::Candidate
            | Self::Term
            | Self::ElectionTimer
            | Self::Heartbeat
            | Self::MsgHeartbeat
            | Self::MsgPreVote
            | Self::MsgPreVoteResp
            | Self::MsgVote
            | Self::MsgVoteResp
            | Self::MsgTransferLeader
            | Self::MsgTimeoutNow
            | Self::EmptyEntry => "election",
            Self::Learner | Self::MemberId | Self::ConfChange => "members",
            Self::Quorum | Self::Committed | Self::MsgApp | Self::MsgAppResp | Self::MsgProp => {
                "core-elections"
            }
            Self::Applied
            | Self::Endpoint
            | Self::MsgHeartbeatResp
            | Self::MsgReadIndex
            | Self::MsgReadIndexResp => "partition",
            Self::Log
            | Self::Index
            | Self::Match
            | Self::Next
            | Self::Probe
            | Self::Replicate
            | Self::SendsSnapshot
            | Self::Snapshot
            | Self::MsgSnap => "catchup",
            Self::Revision
            | Self::SubRevision
            | Self::CreateRevision
            | Self::ModRevision
            | Self::Version
            | Self::Tombstone
            | Self::Generation
            | Self::Compaction => "core-revisions",
            Self::Lease | Self::Ttl | Self::LeaseOverHttp => "leases",
            Self::Database | Self::Page | Self::FreePage | Self::Defragmentation => "space",
            Self::Synced | Self::Unsynced | Self::Victim | Self::Progress | Self::Watcher => {
                "watch"
            }
            Self::Wal
            | Self::ConsistentIndex
            | Self::TreeIndex
            | Self::ClusterId
            | Self::Bucket
            | Self::Publish
            | Self::ClusterVersion => return None,
        })
    }
}

/// Renders text as a glossary term that opens the definition popover.
pub fn render_glossary_term(term: FieldTerm, text: impl Into<AttrValue>) -> Html {
    render_term_span(term, text.into(), "-1")
}

/// Renders a glossary term that is in the Tab order. Use it for the first term of a dialog that has
/// no other Tab stop.
pub fn render_tabbable_glossary_term(term: FieldTerm, text: &'static str) -> Html {
    render_term_span(term, text.into(), "0")
}

fn render_term_span(term: FieldTerm, text: AttrValue, tabindex: &'static str) -> Html {
    html! { <span data-explains={term.name()} role="button" {tabindex}>{ text }</span> }
}

/// Renders an etcd field name, as a glossary term if it has an entry and otherwise as plain text.
pub fn field_name_with_glossary(name: &'static str) -> Html {
    match FieldTerm::from_name(name) {
        Some(term) => render_glossary_term(term, name),
        None => html! { name },
    }
}
