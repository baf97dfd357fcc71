//! Members that begin with what a snapshot holds: what a restore of each and a start leave, without
//! the data directories between.

use bytes::Bytes;

use super::{BadBackend, Boot, Buckets, Image, Restore};
use crate::{
    State,
    api::{AlarmMember, AlarmType, KeyValue},
    cluster_id,
};
use prost::Message as _;
use raft::{Configuration, HardState};
use units::{Index, NodeId, Release, Term};

/// A database that was read whole, with the SHA-256 at its end or without.
#[derive(Clone, Debug)]
pub struct Snapshot {
    image: Image,
    buckets: Buckets,
    /// Its members write their databases anew instead of taking the file as it is.
    tidied: bool,
}

impl Snapshot {
    /// Reads a file.
    ///
    /// # Errors
    /// [`BadBackend::Snapshot`].
    pub fn read(file: Bytes) -> Result<Self, BadBackend> {
        let image = Image::open(file).map_err(|_| BadBackend::Snapshot)?;
        let buckets = image.read().map_err(|_| BadBackend::Snapshot)?;
        Ok(Self {
            image,
            buckets,
            tidied: false,
        })
    }

    /// Bytes of the database, as etcd counts them against its quota.
    pub const fn bytes(&self) -> u64 {
        self.image.size()
    }

    /// The values of all changes.
    pub fn values(&self) -> impl Iterator<Item = Bytes> {
        let pairs = self.buckets.pairs("key").iter();
        let pairs = pairs.filter_map(|(_, pair)| KeyValue::decode(pair.clone()).ok());
        pairs.map(|pair| pair.value)
    }

    /// [`Buckets::release`].
    pub fn release(&self) -> Release {
        self.buckets.release()
    }

    /// Whether its cluster stood still for want of room.
    pub fn is_full(&self) -> bool {
        let mut alarms = self.buckets.pairs("alarm").iter();
        alarms.any(|(alarm, _)| {
            let alarm = AlarmMember::decode(alarm.clone());
            alarm.is_ok_and(|alarm| alarm.alarm() == AlarmType::Nospace)
        })
    }

    /// The same keys without what is their cluster's own: alarms, its version, all history.
    #[must_use]
    pub fn tidied(mut self) -> Self {
        self.buckets.set("alarm", Vec::new());
        let mut meta = self.buckets.pairs("meta").to_vec();
        meta.retain(|(key, _)| !key.ends_with(b"CompactRev") && key != "storageVersion");
        let last = self.buckets.pairs("key").last();
        let last = last.and_then(|(key, _)| key.get(..17));
        meta.extend(last.map(|revision| {
            let done = Bytes::from_static(b"finishedCompactRev");
            (done, Bytes::copy_from_slice(revision))
        }));
        self.buckets.set("meta", meta);
        // They agree on a version of their own.
        self.buckets.set("cluster", Vec::new());
        self.tidied = true;
        self
    }

    /// What each member starts from, in the order of the plan, whose name says nothing here.
    ///
    /// # Errors
    /// [`BadBackend`].
    pub fn boots(self, plan: &Restore, minimum_ttl: i64) -> Result<Vec<Boot>, BadBackend> {
        let image = self.image;
        boots(self.buckets, plan, minimum_ttl, |state| {
            if self.tidied {
                state.pack(0);
            } else {
                state.found_in(image.layout(), image.size() / crate::pages::PAGE);
            }
        })
    }
}

/// What the members of a cluster start from that nobody has written to.
///
/// # Errors
/// [`BadBackend`].
pub fn founding(plan: &Restore, minimum_ttl: i64) -> Result<Vec<Boot>, BadBackend> {
    boots(Buckets::default(), plan, minimum_ttl, |state| state.pack(0))
}

fn boots(
    mut buckets: Buckets,
    plan: &Restore,
    minimum_ttl: i64,
    lay_out: impl FnOnce(&mut State),
) -> Result<Vec<Boot>, BadBackend> {
    let founders = plan.founders();
    let ids: Vec<NodeId> = founders.iter().map(|member| NodeId(member.id)).collect();
    let start = (Index(founders.len() as u64), Term(1));
    buckets.set_members(&founders);
    let configuration = Configuration::of(ids.iter().copied());
    let state = buckets.state(configuration, start, minimum_ttl);
    let mut state = state.ok_or(BadBackend::Contents)?;
    lay_out(&mut state);
    let boots = plan.members.iter().filter_map(|(name, _)| {
        let member = founders.iter().find(|member| member.name == *name)?;
        Some(Boot {
            id: NodeId(member.id),
            cluster: cluster_id(&ids),
            member: member.clone(),
            hard_state: HardState {
                term: start.1,
                vote: ids.first().copied().unwrap_or_default(),
                commit: start.0,
            },
            start,
            state: state.clone(),
        })
    });
    Ok(boots.collect())
}
