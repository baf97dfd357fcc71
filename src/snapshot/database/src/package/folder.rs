//! What of a folder is opened, by the paths of its files: a member's database with its log, or a
//! folder of backups. It must not know what stands in the files.

use super::NoDatabase;

/// What of a folder is opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Folder {
    /// The path of the database, or of the archive around it.
    pub database: String,
    /// Those of its member's log, the oldest first.
    pub logs: Vec<String>,
    /// The database is a member's own, whose last writes are in a log that isn't here.
    pub lacks_log: bool,
    /// Databases that stay closed.
    pub others: usize,
}

/// Returns the Unix time at the end of a name, before any extensions. k3s and RKE2 name their
/// snapshots `PREFIX-NODE-TIME`, where the prefix is `on-demand`, `etcd-snapshot` or the user's own.
fn time_in_name(name: &str) -> Option<u64> {
    let stem = [".gz", ".zip", ".db"]
        .iter()
        .fold(name, |name, end| name.strip_suffix(end).unwrap_or(name));
    let (_, digits) = stem.rsplit_once('-')?;
    digits.parse().ok().filter(|_| digits.len() == 10)
}

/// Ranks a path as a database: by how well its name fits, then by the time in its name, then by the
/// path itself, because other names carry dates that sort as text.
pub(super) fn choice(path: &str) -> (u8, Option<u64>, &str) {
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    let name_has = |part| name.to_ascii_lowercase().contains(part);
    let time = time_in_name(name);
    let fits = match name {
        // k3s describes each snapshot in a file of the same name.
        _ if folder.rsplit('/').next() == Some(".metadata") => 0,
        "db" if folder.ends_with("snap") => 5,
        "db" => 4,
        // What a leader sent and a member may not have taken, and what k3s has in place of etcd.
        _ if name.ends_with(".snap.db") || name == "state.db" => 1,
        _ if name.ends_with(".db") => 3,
        _ if [".wal", ".snap", ".tmp"]
            .iter()
            .any(|end| name.ends_with(end)) =>
        {
            0
        }
        _ if name_has("kuberesources") => 0,
        _ if time.is_some()
            || ["snapshot", ".db.", "etcd", "on-demand"]
                .into_iter()
                .any(name_has) =>
        {
            // A save that was interrupted leaves a `.part` file.
            if name.ends_with(".part") { 1 } else { 2 }
        }
        _ => 0,
    };
    (fits, time, path)
}

/// What of a folder with these files is opened.
///
/// # Errors
/// No name in it is a database's.
pub fn folder(paths: &[String]) -> Result<Folder, NoDatabase> {
    let candidates = || paths.iter().filter(|path| choice(path).0 > 0);
    let ends = |end| paths.iter().any(|path| path.ends_with(end));
    match candidates().max_by_key(|path| choice(path)) {
        Some(database) => Ok(Folder::of(
            database.clone(),
            paths.to_vec(),
            candidates().count() - 1,
        )),
        None if ends(".wal") => Err(NoDatabase::Log),
        None if ends(".snap") => Err(NoDatabase::RaftSnapshot),
        None => Err(NoDatabase::Without),
    }
}

impl Folder {
    /// The files of the log that may have entries behind this one.
    pub fn logs_behind(&self, index: u64) -> &[String] {
        // Each is named by its number and by the first entry in it, in hex.
        let first = |path: &String| {
            let digits = path.strip_suffix(".wal")?.rsplit('-').next()?;
            u64::from_str_radix(digits, 16).ok()
        };
        let has_older =
            |path: &String| first(path).is_none_or(|first| first <= index.saturating_add(1));
        let later = self.logs.partition_point(has_older);
        &self.logs[later.saturating_sub(1)..]
    }

    /// A database with what belongs to it of these files.
    pub(super) fn of(database: String, mut files: Vec<String>, others: usize) -> Self {
        let member = database.strip_suffix("snap/db").map(str::to_owned);
        files.retain(|path| {
            let rest = member
                .as_deref()
                .and_then(|member| path.strip_prefix(member));
            rest.is_some_and(|rest| rest.starts_with("wal/") && rest.ends_with(".wal"))
        });
        // Their names are numbers of the same length.
        files.sort();
        Self {
            lacks_log: files.is_empty() && database.rsplit('/').next() == Some("db"),
            database,
            logs: files,
            others,
        }
    }
}
