//! The field's terms: each explains itself where it stands, in one sentence, with the way to the
//! lesson about it.
//!
//! What shows a term has its name in [`ATTRIBUTE`], in a text as in a drawing, and nothing else:
//! one popover serves the whole page. [`explained`] is a term that keys reach, too, by arrows and
//! not by Tab ([`super::focus::walk`]). What is hidden from who listens has the attribute alone;
//! the legend has those words again.

mod popover;

use yew::prelude::*;

pub(super) use popover::Explanation;

/// Which term an element shows.
pub const ATTRIBUTE: &str = "data-explains";

macro_rules! terms {
    ($($term:ident $name:literal)+) => {
        /// A term of the field.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum FieldTerm { $($term,)+ }

        impl FieldTerm {
            pub const ALL: &[Self] = &[$(Self::$term,)+];

            /// Its name in markup; of etcd's own fields, theirs.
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
    Slowing "slowing"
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
    Addresses "addresses"
    Watcher "watcher"
    Bucket "bucket"
    ConfChange "conf-change"
    EmptyEntry "empty-entry"
    Publish "publish"
    ClusterVersion "cluster-version"
}

impl FieldTerm {
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|term| term.name() == name)
    }

    /// The lesson about it.
    #[must_use]
    pub const fn lesson(self) -> Option<&'static str> {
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
                "quorum"
            }
            Self::Applied
            | Self::Endpoint
            | Self::MsgHeartbeatResp
            | Self::MsgReadIndex
            | Self::MsgReadIndexResp => "reads",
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
            | Self::Compaction => "revisions",
            Self::Lease | Self::Ttl | Self::LeaseOverHttp => "leases",
            Self::Database | Self::Page | Self::FreePage | Self::Defragmentation => "space",
            Self::Synced | Self::Unsynced | Self::Victim | Self::Progress | Self::Watcher => {
                "watch"
            }
            Self::Wal
            | Self::ConsistentIndex
            | Self::TreeIndex
            | Self::Slowing
            | Self::ClusterId
            | Self::Addresses
            | Self::Bucket
            | Self::Publish
            | Self::ClusterVersion => return None,
        })
    }
}

/// A term in a text.
pub fn explained(term: FieldTerm, text: impl Into<AttrValue>) -> Html {
    span(term, text.into(), "-1")
}

/// The first term of a dialog that has nothing else for Tab to come to.
pub fn explained_first(term: FieldTerm, text: &'static str) -> Html {
    span(term, text.into(), "0")
}

fn span(term: FieldTerm, text: AttrValue, tabindex: &'static str) -> Html {
    html! { <span data-explains={term.name()} role="button" {tabindex}>{ text }</span> }
}

/// A field's name, which is a term or needs no explanation.
pub fn field_name(name: &'static str) -> Html {
    match FieldTerm::named(name) {
        Some(term) => explained(term, name),
        None => html! { name },
    }
}
