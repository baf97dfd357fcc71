//! The visit's own files as inputs: one is written, and a cluster starts from data directories.

use bytes::Bytes;

use super::{
    Refusal,
    scene::Scene,
    view::{BadFolder, Happening, Objection},
};
use etcd::backend::{BadBackend, Boot};

impl Scene {
    /// Writes a file, with the folders on the way to it; none of them if it is refused.
    pub(super) fn write_file(&mut self, path: &str, bytes: &Bytes) -> Result<(), Refusal> {
        let folder = path.rfind('/').map_or("", |at| &path[..=at]);
        let mut files = self.files.clone();
        let made = files.make_folders(folder.as_bytes());
        let written = made.and_then(|()| files.write(path.as_bytes(), bytes.clone()));
        written.map_err(|why| Refusal::File(path.to_owned(), why))?;
        self.files = files;
        Ok(())
    }

    /// Stops the cluster and starts the members whose data directories these are.
    pub(super) fn boot(&mut self, folders: &[String]) -> Result<(), Objection> {
        let mut boots = Vec::new();
        for folder in folders {
            let boot = self.read_member(folder);
            boots.push(boot.map_err(|why| Objection::Folder(folder.clone(), why))?);
        }
        let names: Vec<String> = boots.iter().map(|boot| boot.member.name.clone()).collect();
        self.world.boot_from(boots).map_err(Objection::Boot)?;
        // A member that serves no client any more is no shell's endpoint.
        self.rule(Happening::Booted(names));
        Ok(())
    }

    fn read_member(&self, folder: &str) -> Result<Boot, BadFolder> {
        let read = |path: &str| {
            let path = format!("{folder}/{path}");
            let bytes = self.files.read(path.as_bytes());
            bytes.map_err(|why| BadFolder::File(path, why))
        };
        let logs = self.files.list(format!("{folder}/member/wal").as_bytes());
        let logs = logs.unwrap_or_default();
        let mut logs = logs.iter().filter(|name| name.ends_with(b".wal"));
        let log = logs.next().ok_or(BadFolder::Contents(BadBackend::Log))?;
        let log = read(&format!("member/wal/{}", String::from_utf8_lossy(log)))?;
        let database = read("member/snap/db")?;
        let least = self.world.config().flags.minimum_ttl();
        Boot::read(database, &log, least).map_err(BadFolder::Contents)
    }
}
