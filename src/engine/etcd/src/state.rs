//! What Raft agrees on: store, leases, members. All that a snapshot or a backend file holds.
//!
//! Equal at equal applied index on every member, but for the lessor's expiries.

use super::{
    Manner,
    api::{AlarmMember, Member},
    auth::Auth,
    lease::Lessor,
    pages::{Layout, PageKind, Pages, others_of},
    record::MemberAttributesSet,
    store::Store,
};
use raft::Configuration;
use units::{Index, Map, NodeId, Set, StateHash, Term, shared_list::SharedList};

/// The entry that made a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    pub index: Index,
    pub term: Term,
    /// The id of the request in it.
    pub request: u64,
}

/// One member's applied state.
#[derive(Clone, Debug)]
pub struct State {
    /// Keys.
    pub store: Store,
    /// Leases.
    pub lessor: Lessor,
    /// Users and roles.
    pub auth: Auth,
    pub members: Map<NodeId, Member>,
    /// Ids of members that were removed; none comes back.
    pub removed: Set<NodeId>,
    /// Members as the backend holds them: a member that publishes itself is not written there
    /// (`RaftCluster.UpdateAttributes` of 3.5.1).
    pub(super) stored: Map<NodeId, Member>,
    /// Alarms that are on, those of one kind together.
    pub(super) alarms: Vec<AlarmMember>,
    /// The cluster version once it is set, e.g. `3.5.0`.
    pub cluster_version: Option<String>,
    /// The version of the last downgrade that was asked for; empty once it is called off.
    pub(super) downgrade: Option<String>,
    pub(super) configuration: Configuration,
    pub(super) applied: Index,
    pub(super) term: Term,
    /// How the backend's file lies on this member's disk.
    pub(super) pages: Pages,
    /// The main revision of the first of the origins: 2, unless the state came from a file.
    pub(super) first_origin: u64,
    /// Origins of the revisions from there on.
    pub(super) origins: SharedList<Origin>,
}

impl State {
    /// Nothing applied yet.
    #[must_use]
    pub fn new(configuration: Configuration, minimum_ttl: i64) -> Self {
        Self {
            store: Store::new(),
            lessor: Lessor::new(minimum_ttl),
            auth: Auth::default(),
            members: Map::new(),
            removed: Set::new(),
            stored: Map::new(),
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

    /// The same with members that know each other and the cluster's version: nothing in the log
    /// will tell them.
    #[must_use]
    pub fn founded(mut self, members: impl Iterator<Item = Member>, version: &str) -> Self {
        for member in members {
            self.stored.insert(NodeId(member.id), member.clone());
            self.members.insert(NodeId(member.id), member);
        }
        self.cluster_version = Some(version.to_owned());
        self
    }

    /// Where the releases of etcd differ.
    pub(super) const fn manner(&self) -> &'static Manner {
        Manner::of(self.store.release)
    }

    /// The index of the last entry in this state.
    pub const fn consistent_index(&self) -> Index {
        self.applied
    }

    /// Whether a downgrade is under way.
    pub(super) fn is_downgrading(&self) -> bool {
        self.downgrade
            .as_ref()
            .is_some_and(|downgrade| !downgrade.is_empty())
    }

    /// The configuration in force.
    pub const fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// The entry that made `main`; `None` for revision 1, for those that came with a file, and for
    /// those not made yet.
    pub fn origin(&self, main: u64) -> Option<Origin> {
        let place = u32::try_from(main.checked_sub(self.first_origin)?).ok()?;
        self.origins.get(place.checked_add(1)?).copied()
    }

    /// A hash over what Raft agreed on, in constant time but for the few members.
    pub fn hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.applied.0)
            .u64(self.term.0)
            .u64(self.store.hash())
            .u64(self.lessor.hash());
        self.auth.fold(&mut hash);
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

    /// Bytes of the backend's file as of its last batch.
    pub const fn file_bytes(&self) -> u64 {
        self.pages.size()
    }

    /// What the pages of the backend's file are for, as pages in a row: first, how many, what.
    pub fn page_uses(&self) -> impl Iterator<Item = (u64, u64, PageKind)> {
        self.pages.uses()
    }

    /// Writes a batch of the backend: its file grows by what it needs.
    pub fn commit(&mut self) {
        let others = others_of(self);
        self.pages.write(&self.store, others);
    }

    /// Writes the backend's file anew, of at least so many pages.
    pub(super) fn pack(&mut self, pages: u64) {
        self.pages = Pages::packed(&self.store, others_of(self), pages);
    }

    /// Takes the backend's file as it was found; what doesn't fit is written anew.
    pub(super) fn found_in(&mut self, layout: Option<Layout>, pages: u64) {
        match layout.and_then(|layout| Pages::found(&self.store, layout)) {
            Some(found) => self.pages = found,
            None => self.pack(pages),
        }
    }

    pub(super) fn apply_attributes(&mut self, set: MemberAttributesSet) {
        let again = self.manner().stores_changed_members;
        if let Some(attributes) = set.attributes
            && let Some(member) = self.members.get_mut(&NodeId(set.member_id))
        {
            member.name = attributes.name;
            member.client_urls = attributes.client_urls;
            if again {
                self.stored.insert(NodeId(set.member_id), member.clone());
            }
        }
    }
}
