//! The replicated state: keys, leases, auth and members. This is everything that a snapshot or a
//! backend file holds.
//!
//! Members with the same applied index have the same state, except for lease expiry times and the
//! layout of the backend file.

use super::{
    Quirks,
    api::{AlarmMember, Member},
    auth::Auth,
    lease::Lessor,
    pages::{Layout, PAGE_BYTES, PageKind, Pages, estimate_other_pages},
    record::MemberAttributesSet,
    store::Store,
};
use raft::Configuration;
use units::{Index, Map, NodeId, Set, StateHash, Term, shared_list::SharedList};

/// The log entry that created a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    pub index: Index,
    pub term: Term,
    /// The ID of the request in the entry.
    pub request: u64,
}

/// One member's applied state.
#[derive(Clone, Debug)]
pub struct State {
    /// The multi-version key-value store.
    pub store: Store,
    /// The leases and their attached keys.
    pub lessor: Lessor,
    /// Users and roles.
    pub auth: Auth,
    pub members: Map<NodeId, Member>,
    /// The IDs of removed members, which can never be used again.
    pub removed: Set<NodeId>,
    /// The members as stored in the backend. In 3.5.1, published attributes are not written there
    /// (`RaftCluster.UpdateAttributes`).
    pub(super) stored_members: Map<NodeId, Member>,
    /// The active alarms, grouped by type.
    pub(super) alarms: Vec<AlarmMember>,
    /// The cluster version once it is set, e.g. `3.5.0`.
    pub cluster_version: Option<String>,
    /// The target version of the latest downgrade. It is empty after a cancellation, and `None` if
    /// there never was a downgrade.
    pub(super) downgrade: Option<String>,
    pub(super) configuration: Configuration,
    pub(super) applied: Index,
    pub(super) term: Term,
    /// The page layout of this member's backend file.
    pub(super) pages: Pages,
    /// The main revision that the first item of `origins` describes. It is 2, the first revision
    /// that a write creates, unless the state was loaded from a file.
    pub(super) first_origin: u64,
    /// The log entry that created each revision, starting at `first_origin`.
    pub(super) origins: SharedList<Origin>,
}

impl State {
    /// Creates a state to which no entries have been applied.
    #[must_use]
    pub fn new(configuration: Configuration, minimum_ttl: i64) -> Self {
        Self {
            store: Store::new(),
            lessor: Lessor::new(minimum_ttl),
            auth: Auth::default(),
            members: Map::new(),
            removed: Set::new(),
            stored_members: Map::new(),
            alarms: Vec::new(),
            cluster_version: None,
            downgrade: None,
            configuration,
            applied: Index(0),
            term: Term(0),
            pages: Pages::default(),
            first_origin: 2,
            origins: SharedList::new(),
        }
    }

    /// Sets the members and the cluster version directly, for a cluster whose log has no bootstrap
    /// entries.
    #[must_use]
    pub fn with_initial_members(
        mut self,
        members: impl Iterator<Item = Member>,
        version: &str,
    ) -> Self {
        for member in members {
            self.stored_members
                .insert(NodeId(member.id), member.clone());
            self.members.insert(NodeId(member.id), member);
        }
        self.cluster_version = Some(version.to_owned());
        self
    }

    /// Returns the version-specific behavior of the store's release.
    pub(super) const fn quirks(&self) -> &'static Quirks {
        Quirks::for_release(self.store.release)
    }

    /// Returns the index of the last applied entry.
    pub const fn consistent_index(&self) -> Index {
        self.applied
    }

    /// Whether a downgrade is in progress.
    pub(super) fn is_downgrading(&self) -> bool {
        self.downgrade
            .as_ref()
            .is_some_and(|downgrade| !downgrade.is_empty())
    }

    /// Returns the Raft configuration as of the last applied entry.
    pub const fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// Returns the log entry that created revision `main`. Returns `None` for revision 1, for
    /// revisions loaded from a file and for future revisions.
    pub fn origin(&self, main: u64) -> Option<Origin> {
        let offset = u32::try_from(main.checked_sub(self.first_origin)?).ok()?;
        self.origins.get(offset.checked_add(1)?).copied()
    }

    /// Returns a hash of the replicated state. Its cost does not depend on the number of keys or
    /// leases.
    pub fn hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.applied.0)
            .u64(self.term.0)
            .u64(self.store.hash())
            .u64(self.lessor.hash());
        self.auth.hash_into(&mut hash);
        for (id, member) in self.members.iter() {
            hash.u64(id.0)
                .bytes(member.name.as_bytes())
                .flag(member.is_learner);
        }
        for id in self.removed.iter() {
            hash.u64(id.0);
        }
        for alarm in &self.alarms {
            hash.u64(alarm.member_id).i64(i64::from(alarm.alarm));
        }
        hash.flag(self.cluster_version.is_some());
        hash.flag(self.is_downgrading());
        hash.finish()
    }

    /// Returns the size of the backend file in bytes, as of the last committed batch.
    pub const fn file_bytes(&self) -> u64 {
        self.pages.size()
    }

    /// Iterates over the runs of consecutive pages in the backend file. Each item is the first page
    /// ID, the number of pages, and what those pages are used for.
    pub fn page_uses(&self) -> impl Iterator<Item = (u64, u64, PageKind)> {
        self.pages.page_runs()
    }

    /// Commits a backend batch, growing the file if needed.
    pub fn commit(&mut self) {
        let others = estimate_other_pages(self);
        self.pages.write_batch(&self.store, others);
    }

    /// Rewrites the backend file compactly and pads it to at least `pages` pages.
    pub(super) fn rewrite_backend(&mut self, pages: u64) {
        self.pages = Pages::packed(&self.store, estimate_other_pages(self), pages);
    }

    /// Frees the changes that compaction has dropped, and the origins of all revisions so far. Only
    /// diagrams need them. The backend file keeps its size, but its pages are laid out anew.
    pub(super) fn free_compacted_history(&mut self) {
        if let Some(store) = self.store.without_compacted_changes() {
            self.store = store;
            self.rewrite_backend(self.file_bytes() / PAGE_BYTES);
            (self.first_origin, self.origins) = (self.store.revision() + 1, SharedList::new());
        }
    }

    /// Uses the page layout of an existing backend file. If the layout is missing or does not match
    /// the store, rewrites the file with at least `pages` pages.
    pub(super) fn adopt_page_layout(&mut self, layout: Option<Layout>, pages: u64) {
        match layout.and_then(|layout| Pages::from_layout(&self.store, layout)) {
            Some(found) => self.pages = found,
            None => self.rewrite_backend(pages),
        }
    }

    pub(super) fn apply_attributes(&mut self, set: MemberAttributesSet) {
        let stores_updates = self.quirks().stores_changed_members;
        if let Some(attributes) = set.attributes
            && let Some(member) = self.members.get_mut(&NodeId(set.member_id))
        {
            member.name = attributes.name;
            member.client_urls = attributes.client_urls;
            if stores_updates {
                self.stored_members
                    .insert(NodeId(set.member_id), member.clone());
            }
        }
    }
}
