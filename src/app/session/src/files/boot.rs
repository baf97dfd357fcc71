//! Writes files into the session's file system, and boots a cluster from data directories stored
//! there.

use bytes::Bytes;

use crate::{
    Refusal,
    scene::Scene,
    view::{DataDirError, Diagnostic, FaultEvent},
};
use etcd::backend::{BadBackend, Boot};

/// Returns the path of the file that etcd preallocates for its next WAL segment. A member writes to
/// its simulated disk and not to its data directory, so this file shows that the directory is no
/// longer freshly restored. It holds the number of the restore.
fn started_marker(directory: &str) -> Vec<u8> {
    format!("{directory}/member/wal/0.tmp").into_bytes()
}

impl Scene {
    /// Writes a file, creating its parent directories. On error, the file system is unchanged.
    pub(crate) fn write_file(&mut self, path: &str, bytes: &Bytes) -> Result<(), Refusal> {
        let directory = path.rfind('/').map_or("", |at| &path[..=at]);
        let mut files = self.files.clone();
        let made = files.create_dir_all(directory.as_bytes());
        let written = made.and_then(|()| files.write(path.as_bytes(), bytes.clone()));
        written.map_err(|error| Refusal::File(path.to_owned(), error))?;
        self.files = files;
        Ok(())
    }

    /// Stops the cluster and starts one member from each of the given data directories.
    pub(crate) fn boot_from_data_dirs(&mut self, directories: &[String]) -> Result<(), Diagnostic> {
        let mut boots = Vec::new();
        for directory in directories {
            let boot = self.read_data_dir(directory);
            boots.push(boot.map_err(|error| Diagnostic::Folder(directory.clone(), error))?);
        }
        let names: Vec<String> = boots.iter().map(|boot| boot.member.name.clone()).collect();
        self.world
            .restart_cluster_from_data_dirs(boots)
            .map_err(Diagnostic::Boot)?;

        for directory in directories {
            self.mark_data_dir_as_started(directory);
        }
        // Report the boot in the shells' transcripts and on the timeline.
        self.announce_fault_event(FaultEvent::Booted(names));
        Ok(())
    }

    pub(crate) fn mark_data_dir_as_started(&mut self, directory: &str) {
        let number = self.world.restore_count().to_string();
        // If this fails, `etcd` treats the directory as freshly restored, like `sim boot`.
        let _result = self.files.write(&started_marker(directory), number);
    }

    /// Returns the current member that was started from `directory`, which holds `boot`.
    pub(crate) fn member_started_from(&self, directory: &str, boot: &Boot) -> Option<usize> {
        let number = self.files.read(&started_marker(directory)).ok()?;
        let is_current = number == self.world.restore_count().to_string().as_bytes();
        self.world.member_index(boot.id).filter(|_| is_current)
    }

    pub(crate) fn read_data_dir(&self, directory: &str) -> Result<Boot, DataDirError> {
        let read = |path: &str| {
            let path = format!("{directory}/{path}");
            let bytes = self.files.read(path.as_bytes());
            bytes.map_err(|error| DataDirError::File(path, error))
        };
        let wal_files = self
            .files
            .list(format!("{directory}/member/wal").as_bytes());
        let wal_files = wal_files.unwrap_or_default();
        let mut wal_files = wal_files.iter().filter(|name| name.ends_with(b".wal"));
        let wal = wal_files
            .next()
            .ok_or(DataDirError::Contents(BadBackend::Log))?;
        let wal = read(&format!("member/wal/{}", String::from_utf8_lossy(wal)))?;
        let database = read("member/snap/db")?;
        let min_ttl = self.world.config().flags.minimum_ttl();
        Boot::read(database, &wal, min_ttl).map_err(DataDirError::Contents)
    }
}
