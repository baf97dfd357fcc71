//! Starts a session whose members are restored from a user's snapshot file ("Play on a copy" in the
//! web app).

use crate::terminal::shell::KUBEADM_SETUP_SHELL;
use bytes::Bytes;

use crate::view::{Diagnostic, FaultEvent, SnapshotFileError};
use crate::{FIRST_SHELL, Input, Refusal, Session, files::borrowed::Borrowed, scene::Scene};
use etcd::backend::{Restore, Snapshot};
use kubernetes::created_at;
use sim::Config;
use units::Micros;

/// The size of the largest snapshot that a session can start from, limited by the session's file
/// system and the browser's memory.
pub const MAX_SNAPSHOT_BYTES: u64 = 60 << 20;

impl Session {
    /// Creates a session whose cluster is restored from a snapshot, and waits for the cluster to
    /// start. The session references the file instead of recording its contents.
    ///
    /// Except on a kubeadm node, the members run the etcd release that matches the file. If the
    /// snapshot has a NOSPACE alarm, the quota is set to the file's size, so that the restored
    /// cluster is out of space too.
    ///
    /// # Errors
    /// Fails if the file is not a valid snapshot, or is too large.
    pub fn from_snapshot(mut config: Config, name: &str, file: Bytes) -> Result<Self, Refusal> {
        let size = file.len() as u64;
        if size > MAX_SNAPSHOT_BYTES {
            return Err(Refusal::Large(name.to_owned(), size));
        }
        let borrowed = Borrowed::new(name, file.clone());
        let path = borrowed.path.clone();
        let snapshot_error = |error| Refusal::Snapshot(path.clone(), error);
        let snapshot = Snapshot::read(file).map_err(snapshot_error)?;
        if config.kubeadm {
            // The node's manifests determine the release. Unless a date was configured, use that of
            // the newest Kubernetes object.
            let created = snapshot
                .values()
                .filter_map(|value| created_at(&value))
                .max();
            if let Some(created) = created.filter(|_| config.unix == Config::tutorial().unix) {
                config.unix = Micros::from_secs(created + 60);
            }
        } else {
            config.flags.release = snapshot.release();
            if snapshot.has_nospace_alarm() {
                config.flags.quota_bytes = snapshot.bytes();
            }
        }
        let is_kubeadm = config.kubeadm;
        let mut session = Self::new(config);
        session.apply_input(Input::Borrow(borrowed))?;
        let line = format!("sim restore {path}");
        if is_kubeadm {
            // The restore is only setup, so keep it out of the first shell's transcript.
            let name = KUBEADM_SETUP_SHELL.to_owned();
            session.apply_input(Input::OpenShell { name: name.clone() })?;
            let shell = name.clone();
            session.apply_input(Input::Submit { shell, line })?;
            session.apply_input(Input::CloseShell { name })?;
        } else {
            let shell = FIRST_SHELL.to_owned();
            session.apply_input(Input::Submit { shell, line })?;
        }
        session.wait_for_cluster();
        Ok(session)
    }
}

impl Scene {
    /// Stops the cluster and restarts its members from the snapshot at `path`.
    pub(crate) fn restore_snapshot(&mut self, path: &str) -> Result<(), Diagnostic> {
        let snapshot_error = |error| Diagnostic::Snapshot(path.to_owned(), error);
        let file = self.files.read(path.as_bytes());
        let file = file.map_err(|error| snapshot_error(SnapshotFileError::File(error)))?;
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
        let min_ttl = config.flags.minimum_ttl();
        let is_initial_restore = config.kubeadm && self.world.now() == Micros::ZERO;
        let clean_up = |snapshot: Snapshot| {
            if is_initial_restore {
                snapshot.tidied()
            } else {
                snapshot
            }
        };
        let boots = Snapshot::read(file).map(clean_up);
        let boots = boots.and_then(|snapshot| snapshot.into_member_boot_states(&plan, min_ttl));
        let boots = boots.map_err(|error| snapshot_error(SnapshotFileError::Contents(error)))?;
        self.world
            .restart_cluster_from_data_dirs(boots)
            .map_err(Diagnostic::Boot)?;
        let names = plan.members.into_iter().map(|(name, _)| name);
        if !is_initial_restore {
            self.announce_fault_event(FaultEvent::Booted(names.collect()));
        }
        self.adopt_restored_member();
        Ok(())
    }
}
