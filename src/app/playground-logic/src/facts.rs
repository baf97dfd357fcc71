//! Reads what the inspector shows about a subject from one member's store.

use bytes::Bytes;

use crate::Subject;
use etcd::store::Store;
use session::{
    Session,
    model::Job,
    view::{KeyDetail, WatchLane},
};
use units::{LeaseId, Revision};

/// The maximum number of keys in a [`Listing`].
const LISTED_MAX: usize = 50;
/// The number of revisions in which a watch's events are looked for.
const WATCHED_REVISIONS_MAX: u64 = 200;

/// The first of a set of keys, each with its value. A deleted key has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Listing {
    pub count: usize,
    pub first: Vec<(Bytes, Option<Bytes>)>,
}

impl Listing {
    fn add(&mut self, key: &Bytes, value: Option<Bytes>) {
        self.count += 1;
        if self.first.len() < LISTED_MAX {
            self.first.push((key.clone(), value));
        }
    }
}

pub(crate) fn store_of(session: &Session, member: usize) -> Option<&Store> {
    Some(&session.world().node(member)?.state().store)
}

/// Returns the oldest revision that can be read, and the newest.
pub fn readable_revisions(session: &Session, member: usize) -> (u64, u64) {
    store_of(session, member).map_or((0, 0), |store| {
        (store.compacted().max(1).cast_unsigned(), store.revision())
    })
}

/// Returns a key's last change up to `revision`, or its latest one.
pub fn key_at(
    session: &Session,
    member: usize,
    key: &[u8],
    revision: Option<u64>,
) -> Option<KeyDetail> {
    session.key_detail(
        member,
        key,
        Revision {
            main: revision.unwrap_or(u64::MAX),
            sub: u32::MAX,
        },
    )
}

/// Returns the keys that a revision changed.
pub fn changes_in(session: &Session, member: usize, revision: u64) -> Listing {
    let mut listing = Listing::default();
    for change in store_of(session, member)
        .into_iter()
        .flat_map(|store| store.changes_in_revision_range(revision..=revision))
    {
        listing.add(
            change.key(),
            (!change.is_tombstone()).then(|| change.to_key_version().value),
        );
    }
    listing
}

/// Returns the keys that have a prefix now, and their leases.
pub fn keys_with_prefix(
    session: &Session,
    member: usize,
    prefix: &[u8],
) -> (Listing, Vec<LeaseId>) {
    let (mut listing, mut leases) = (Listing::default(), Vec::new());
    let pairs = store_of(session, member)
        .into_iter()
        .flat_map(|store| store.pairs(prefix, b"\0"));
    for pair in pairs.take_while(|pair| pair.key.starts_with(prefix)) {
        if let Err(index) = leases.binary_search(&LeaseId(pair.lease))
            && pair.lease != 0
        {
            leases.insert(index, LeaseId(pair.lease));
        }
        listing.add(&pair.key, Some(pair.value));
    }
    (listing, leases)
}

/// Returns the keys that are attached to a lease.
pub fn keys_of_lease(session: &Session, id: LeaseId) -> Listing {
    let Some(state) = session
        .world()
        .node(session.best_informed_member())
        .map(sim::Node::state)
    else {
        return Listing::default();
    };
    let keys = || {
        state
            .lessor
            .get(id)
            .into_iter()
            .flat_map(|lease| lease.keys.iter())
    };
    let value_of = |key: &Bytes| {
        Some(
            state
                .store
                .changes_newest_first(key, u64::MAX)
                .next()?
                .to_key_version()
                .value,
        )
    };
    Listing {
        count: keys().count(),
        first: keys()
            .take(LISTED_MAX)
            .map(|key| (key.clone(), value_of(key)))
            .collect(),
    }
}

/// Returns a watch with its recent events.
pub fn watch_lane(session: &Session, member: usize, watch: &Subject) -> Option<WatchLane> {
    let (oldest, newest) = readable_revisions(session, member);
    let columns: Vec<u64> = ((newest + 1)
        .saturating_sub(WATCHED_REVISIONS_MAX)
        .max(oldest)..=newest)
        .collect();
    let mut lanes = session
        .activity_at_columns(member, &columns)
        .watches
        .into_iter();
    lanes.find(|lane| Subject::of_watch(lane) == *watch)
}

pub fn jobs_renewing(session: &Session, lease: LeaseId) -> Vec<Job> {
    let mut jobs = session.jobs();
    jobs.retain(|job| job.leases.contains(&lease));
    jobs
}
