//! "Play on a copy": a visit whose members begin with what somebody's snapshot holds.

use bytes::Bytes;

use super::{Action, FIRST_SHELL, Refusal, Session, borrowed::Borrowed, scene::Scene};
use crate::view::{BadSnapshot, Happening, Objection};
use etcd::backend::{Restore, Snapshot};
use kubernetes::created_at;
use sim::Config;
use units::Micros;

/// Bytes of the largest snapshot that members begin with: a visit's files have their limit, and a
/// page its memory.
pub const PLAY_BYTES_MAX: u64 = 60 << 20;

impl Session {
    /// A new cluster with what a snapshot holds, settled. The visit borrows the file.
    ///
    /// Its members run the release that suits the file. If its cluster stood still for want of
    /// room, so does this one: the quota stands nowhere, but it was reached.
    ///
    /// # Errors
    /// The file is no snapshot, or too large for a visit's files.
    pub fn play(mut config: Config, name: &str, file: Bytes) -> Result<Self, Refusal> {
        let size = file.len() as u64;
        if size > PLAY_BYTES_MAX {
            return Err(Refusal::Large(name.to_owned(), size));
        }
        let borrowed = Borrowed::new(name, file.clone());
        let path = borrowed.path.clone();
        let unread = |why| Refusal::Snapshot(path.clone(), why);
        let snapshot = Snapshot::read(file).map_err(unread)?;
        if config.kubeadm {
            // Its manifests say which release runs; without a day of its own it has its objects'.
            let made = snapshot
                .values()
                .filter_map(|value| created_at(&value))
                .max();
            if let Some(made) = made.filter(|_| config.unix == Config::tutorial().unix) {
                config.unix = Micros::from_secs(made + 60);
            }
        } else {
            config.flags.release = snapshot.release();
            if snapshot.is_full() {
                config.flags.quota_bytes = snapshot.bytes();
            }
        }
        let node = config.kubeadm;
        let mut session = Self::new(config);
        session.apply(Action::Borrow(borrowed))?;
        let line = format!("sim restore {path}");
        if node {
            // Nobody did that there: the first shell stays as it is.
            let name = "kubeadm".to_owned();
            session.apply(Action::OpenShell { name: name.clone() })?;
            let shell = name.clone();
            session.apply(Action::Submit { shell, line })?;
            session.apply(Action::CloseShell { name })?;
        } else {
            let shell = FIRST_SHELL.to_owned();
            session.apply(Action::Submit { shell, line })?;
        }
        session.settle();
        Ok(session)
    }
}

impl Scene {
    /// Stops the cluster and starts its members anew with what a snapshot holds.
    pub(super) fn restore(&mut self, path: &str) -> Result<(), Objection> {
        let bad = |why| Objection::Snapshot(path.to_owned(), why);
        let file = self.files.read(path.as_bytes());
        let file = file.map_err(|why| bad(BadSnapshot::File(why)))?;
        let config = self.world.config();
        let members = self.world.nodes().filter(|node| node.is_member());
        let members = members.map(|node| {
            let member = node.member();
            (member.name.clone(), vec![member.peer_url.clone()])
        });
        let plan = Restore {
            name: String::new(),
            members: members.collect(),
            token: config.token.clone(),
            bump: 0,
        };
        let least = config.flags.minimum_ttl();
        let begins = config.kubeadm && self.world.now() == Micros::ZERO;
        let tidied = |snapshot: Snapshot| if begins { snapshot.tidied() } else { snapshot };
        let boots = Snapshot::read(file).map(tidied);
        let boots = boots.and_then(|snapshot| snapshot.boots(&plan, least));
        let boots = boots.map_err(|why| bad(BadSnapshot::Contents(why)))?;
        self.world.boot_from(boots).map_err(Objection::Boot)?;
        let names = plan.members.into_iter().map(|(name, _)| name);
        if !begins {
            self.rule(Happening::Booted(names.collect()));
        }
        self.adopt_member();
        Ok(())
    }
}
