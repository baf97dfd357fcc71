//! `sentinel.conf`: what a sentinel was told to watch, and what it has learnt since and must not
//! forget. It must not know how any of it came about.

use bytes::Bytes;

use crate::{Address, Id};
use units::{Map, Micros, Set};

/// The file of one sentinel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Watch {
    /// The name under which clients ask for the primary.
    pub name: Bytes,
    pub primary: Address,
    /// So many sentinels have to see the primary down.
    pub quorum: u32,
    /// After this much silence it is down.
    pub down_after: Micros,
    /// How long each stage of a failover may take; the next one waits twice as long.
    pub failover_timeout: Micros,
    pub(super) id: Option<Id>,
    pub(super) epoch: u64,
    /// The epoch that made the primary what it is.
    pub(super) config_epoch: u64,
    /// Who got the last vote, and in which epoch.
    pub(super) vote: Option<(Id, u64)>,
    pub(super) replicas: Set<Address>,
    pub(super) sentinels: Map<Id, Address>,
}

impl Watch {
    /// As Redis has it where the file says no more.
    pub fn new(name: &str, primary: Address, quorum: u32) -> Self {
        Self {
            name: Bytes::copy_from_slice(name.as_bytes()),
            primary,
            quorum,
            down_after: Micros::from_secs(30),
            failover_timeout: Micros::from_secs(180),
            id: None,
            epoch: 0,
            config_epoch: 0,
            vote: None,
            replicas: Set::new(),
            sentinels: Map::new(),
        }
    }

    pub(super) fn ping_period(&self) -> Micros {
        self.down_after.min(Micros::from_secs(1))
    }
}
