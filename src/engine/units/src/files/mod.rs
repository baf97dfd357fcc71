//! A small in-memory file system whose clones share their data. It must not depend on what the
//! files contain or on the programs that use them.
//!
//! Paths are byte strings. A path without a leading slash is relative to the working directory,
//! which is stored in `Files`. `.` and `..` are resolved as on Linux. There are no links, and a
//! single user owns everything.

mod change;
#[cfg(test)]
mod tests;

use std::{any::Any, sync::Arc};

use bytes::Bytes;

use crate::{Arrange, Map, Micros, StateHash, sentences};

/// The initial working directory.
pub const DEFAULT_WORKING_DIR: &str = "/work";

/// The capacity of the file system in bytes, counting contents, paths and per-entry overhead.
pub const FILES_BYTES_MAX: usize = 64 << 20;

/// The bytes charged for each entry in addition to its path and contents.
const ENTRY_OVERHEAD_BYTES: usize = 64;

/// The directories that every new file system has. They don't count toward the size limit, and they
/// don't affect the state hash while they are unchanged.
const INITIAL_DIRS: [&str; 17] = [
    "/dev",
    "/dev/fd",
    "/etc",
    "/home",
    "/opt",
    "/root",
    "/tmp",
    "/usr",
    "/usr/bin",
    "/usr/local",
    "/usr/local/bin",
    "/var",
    "/var/lib",
    "/var/lib/etcd",
    "/var/log",
    "/var/tmp",
    DEFAULT_WORKING_DIR,
];

/// The path of the null device, which discards writes and reads as empty.
const DEV_NULL: &[u8] = b"/dev/null";

sentences! {
    /// A file system error. The English messages are the Linux error strings as Go prints them. The
    /// C library's versions start with a capital letter.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum FileError;

    NotFound "no such file or directory", "没有这个文件或目录";
    IsFolder "is a directory", "这是一个目录";
    /// A path component that must be a directory is a file.
    NotFolder "not a directory", "路径中有一段不是目录";
    Exists "file exists", "文件已存在";
    /// The operation would exceed the capacity of the file system.
    NoSpace "no space left on device", "磁盘空间不足";
    /// The root directory can't be moved or removed.
    Busy "device or resource busy", "正在使用，不能移动或删除";
    NotEmpty "directory not empty", "目录不为空";
    /// The permission bits don't allow the operation.
    Denied "permission denied", "没有权限";
    /// A directory would be moved into itself.
    Within "invalid argument", "不能把目录移到它自己的子目录中";
}

/// A directory, or a file with its contents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    Folder,
    File(Bytes),
}

impl Entry {
    /// Returns the permission bits for a newly created entry of this kind.
    const fn default_mode(&self) -> u16 {
        match self {
            Self::Folder => 0o755,
            Self::File(_) => 0o644,
        }
    }
}

/// A file or directory together with its modification time and permission bits.
#[derive(Clone, Debug)]
struct Node {
    entry: Entry,
    /// The modification time, or `None` for an initial directory that was never modified.
    modified: Option<Micros>,
    mode: u16,
}

/// An in-memory file system with a working directory.
#[derive(Clone, Debug)]
pub struct Files {
    /// All entries except the root, keyed by absolute path without a trailing slash.
    entries: Map<Bytes, Node>,
    total_bytes: usize,
    /// The wrapping sum of the hashes of all entries, offset so that a new file system has a sum of
    /// zero.
    hash_sum: u64,
    /// The absolute path of the working directory, without a trailing slash. Empty for the root.
    working_dir: Bytes,
    clock: Micros,
    /// Whether the process that uses the files runs as root, and so ignores permissions.
    is_root: bool,
    /// The first time passed to `set_clock`, reported as the modification time of the initial
    /// directories.
    start_time: Micros,
    /// State that programs share in memory, like a shared memory segment. It is part of no hash.
    pub attachment: Option<Arc<dyn Any + Send + Sync>>,
}

impl Default for Files {
    fn default() -> Self {
        let mut entries = Map::new();
        for dir in INITIAL_DIRS {
            let node = Node {
                entry: Entry::Folder,
                modified: None,
                mode: 0o755,
            };
            entries.insert(Bytes::from_static(dir.as_bytes()), node);
        }
        Self {
            entries,
            total_bytes: 0,
            hash_sum: 0,
            working_dir: Bytes::from_static(DEFAULT_WORKING_DIR.as_bytes()),
            clock: Micros::ZERO,
            is_root: false,
            start_time: Micros::ZERO,
            attachment: None,
        }
    }
}

/// Compares paths, contents and permissions by their hash. Modification times are ignored, and so
/// are the working directory, the user and the clock, which belong to the process that uses the files.
impl PartialEq for Files {
    fn eq(&self, other: &Self) -> bool {
        (self.hash_sum, self.total_bytes) == (other.hash_sum, other.total_bytes)
    }
}

impl Files {
    /// Returns the absolute path of the working directory.
    pub fn working_dir(&self) -> &[u8] {
        if self.working_dir.is_empty() {
            b"/"
        } else {
            &self.working_dir
        }
    }

    /// Changes the working directory.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], and [`FileError::NotFolder`] if `path` is a file.
    pub fn set_working_dir(&mut self, path: &[u8]) -> Result<(), FileError> {
        match self.entry(path)? {
            Entry::Folder => self.working_dir = self.resolve(path)?.into(),
            Entry::File(_) => return Err(FileError::NotFolder),
        }
        Ok(())
    }

    /// Sets whether later operations ignore permissions, and returns the previous setting.
    pub const fn set_root(&mut self, is_root: bool) -> bool {
        std::mem::replace(&mut self.is_root, is_root)
    }

    /// Returns whether operations ignore permissions.
    pub const fn is_root(&self) -> bool {
        self.is_root
    }

    /// Sets the current Unix time, which later changes record as their modification time.
    pub const fn set_clock(&mut self, unix: Micros) {
        self.clock = unix;
        if self.start_time.0 == 0 {
            self.start_time = unix;
        }
    }

    /// Returns the Unix time last passed to `set_clock`.
    pub const fn clock(&self) -> Micros {
        self.clock
    }

    /// Returns `path` as an absolute path without `.`, `..` or repeated slashes. The last component
    /// doesn't have to exist, but all others must be directories.
    ///
    /// # Errors
    /// [`FileError::NotFound`], [`FileError::NotFolder`].
    pub fn absolute_path(&self, path: &[u8]) -> Result<Vec<u8>, FileError> {
        let abs_path = self.resolve(path)?;
        Ok(if abs_path.is_empty() {
            b"/".to_vec()
        } else {
            abs_path
        })
    }

    /// Returns the number of bytes that can still be stored.
    pub const fn free_bytes(&self) -> usize {
        FILES_BYTES_MAX.saturating_sub(self.total_bytes)
    }

    /// Returns the file or directory at `path`.
    ///
    /// # Errors
    /// [`FileError::NotFound`], [`FileError::NotFolder`].
    pub fn entry(&self, path: &[u8]) -> Result<Entry, FileError> {
        self.node(path)
            .map(|node| node.map_or(Entry::Folder, |node| node.entry.clone()))
    }

    /// Returns the node at `path`, or `None` for the root, which has no node.
    fn node(&self, path: &[u8]) -> Result<Option<&Node>, FileError> {
        let abs_path = self.resolve(path)?;
        if abs_path.is_empty() {
            return Ok(None);
        }
        let node = self
            .entries
            .get(abs_path.as_slice())
            .ok_or(FileError::NotFound)?;
        match node.entry {
            Entry::File(_) if path.ends_with(b"/") => Err(FileError::NotFolder),
            _ => Ok(Some(node)),
        }
    }

    /// Returns the modification time of the file or directory at `path`.
    ///
    /// # Errors
    /// The errors of [`Files::entry`].
    pub fn modified(&self, path: &[u8]) -> Result<Micros, FileError> {
        let node = self.node(path)?;
        Ok(node
            .and_then(|node| node.modified)
            .unwrap_or(self.start_time))
    }

    /// Returns the Unix permission bits of the file or directory at `path`.
    ///
    /// # Errors
    /// The errors of [`Files::entry`].
    pub fn mode(&self, path: &[u8]) -> Result<u16, FileError> {
        Ok(self.node(path)?.map_or(0o755, |node| node.mode))
    }

    /// Returns whether a file or directory exists at `path`.
    pub fn exists(&self, path: &[u8]) -> bool {
        self.node(path).is_ok()
    }

    /// Returns whether `path` is an existing directory.
    pub fn is_dir(&self, path: &[u8]) -> bool {
        self.entry(path) == Ok(Entry::Folder)
    }

    /// Returns the contents of the file at `path`.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], [`FileError::IsFolder`] and [`FileError::Denied`].
    pub fn read(&self, path: &[u8]) -> Result<Bytes, FileError> {
        if path == DEV_NULL {
            return Ok(Bytes::new());
        }
        match self.node(path)? {
            Some(node)
                if matches!(node.entry, Entry::File(_))
                    && node.mode & 0o400 == 0
                    && !self.is_root =>
            {
                Err(FileError::Denied)
            }
            Some(Node {
                entry: Entry::File(bytes),
                ..
            }) => Ok(bytes.clone()),
            _ => Err(FileError::IsFolder),
        }
    }

    /// Returns whether both paths resolve to the same absolute path.
    pub fn is_same_path(&self, one: &[u8], other: &[u8]) -> bool {
        self.resolve(one)
            .is_ok_and(|abs_path| self.resolve(other) == Ok(abs_path))
    }

    /// Returns whether `path` is the given directory or lies anywhere under it.
    pub fn is_inside(&self, path: &[u8], dir: &[u8]) -> bool {
        let (Ok(abs_path), Ok(dir)) = (self.resolve(path), self.resolve(dir)) else {
            return false;
        };
        is_within(&abs_path, &dir)
    }

    /// Returns the names in the directory at `path`, sorted bytewise.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], [`FileError::NotFolder`] if `path` is a file, and
    /// [`FileError::Denied`].
    pub fn list(&self, path: &[u8]) -> Result<Vec<Bytes>, FileError> {
        match self.node(path)? {
            Some(node) if node.entry != Entry::Folder => return Err(FileError::NotFolder),
            Some(node) if node.mode & 0o400 == 0 && !self.is_root => return Err(FileError::Denied),
            _ => {}
        }
        let mut dir = self.resolve(path)?;
        dir.push(b'/');
        let (mut names, mut inside) = (Vec::new(), self.entries.iter_from(dir.as_slice()));
        while let Some((abs_path, _)) = inside
            .next()
            .filter(|(abs_path, _)| abs_path.starts_with(&dir))
        {
            let name = abs_path.slice(dir.len()..);
            let Some(end) = name.iter().position(|byte| *byte == b'/') else {
                names.push(name);
                continue;
            };
            // Skip the subdirectory's contents: `0` is the byte that follows `/`.
            let next_key = [&dir[..], &name[..end], b"0"].concat();
            inside = self.entries.iter_from(next_key.as_slice());
        }
        Ok(names)
    }

    /// Returns the relative paths of all entries under the directory at `path`. Each directory
    /// comes before its contents, and siblings are sorted by name. The result is empty if `path` is
    /// not a directory.
    pub fn list_recursive(&self, path: &[u8]) -> Vec<Bytes> {
        let Ok(mut dir) = self.resolve(path) else {
            return Vec::new();
        };
        dir.push(b'/');
        let inside = self.entries.iter_from(dir.as_slice());
        let inside = inside.take_while(|(abs_path, _)| abs_path.starts_with(&dir));
        // Sort `/` before any byte of a name, so that a directory's contents directly follow it.
        let sort_byte = |byte: &u8| if *byte == b'/' { 0 } else { *byte };
        let keyed = |abs_path: &Bytes| {
            let path = abs_path.slice(dir.len()..);
            (path.iter().map(sort_byte).collect(), path)
        };
        let mut paths: Vec<(Vec<u8>, Bytes)> =
            inside.map(|(abs_path, _)| keyed(abs_path)).collect();
        paths.arrange_by(|one, other| one.0.cmp(&other.0));
        paths.into_iter().map(|(_, path)| path).collect()
    }

    /// Iterates over all entries except the root, with their absolute paths, sorted by path.
    pub fn iter(&self) -> impl Iterator<Item = (&Bytes, &Entry)> {
        self.entries
            .iter()
            .map(|(abs_path, node)| (abs_path, &node.entry))
    }

    /// Adds the file system's contents to `hash`. A file system in its initial state adds nothing.
    pub fn hash_into(&self, hash: &mut StateHash) {
        if self.hash_sum != 0 {
            hash.u64(self.hash_sum);
        }
    }

    /// Resolves `path` to an absolute path without `.` or `..`, which is empty for the root. Every
    /// component except the last must be an existing directory.
    fn resolve(&self, path: &[u8]) -> Result<Vec<u8>, FileError> {
        if path.is_empty() {
            return Err(FileError::NotFound);
        }
        let mut abs_path = if path.starts_with(b"/") {
            Vec::new()
        } else {
            self.working_dir.to_vec()
        };
        for part in path.split(|byte| *byte == b'/') {
            if part.is_empty() {
                continue;
            }
            // The path resolved so far must be a directory.
            match self
                .entries
                .get(abs_path.as_slice())
                .map(|entry| &entry.entry)
            {
                _ if abs_path.is_empty() => {}
                Some(Entry::Folder) => {}
                Some(Entry::File(_)) => return Err(FileError::NotFolder),
                None => return Err(FileError::NotFound),
            }
            match part {
                b"." => {}
                b".." => abs_path.truncate(parent(&abs_path).len()),
                _ => {
                    abs_path.push(b'/');
                    abs_path.extend_from_slice(part);
                }
            }
        }
        Ok(abs_path)
    }
}

/// Returns the parent directory of a resolved absolute path.
fn parent(abs_path: &[u8]) -> &[u8] {
    &abs_path[..abs_path.iter().rposition(|byte| *byte == b'/').unwrap_or(0)]
}

fn is_within(abs_path: &[u8], dir: &[u8]) -> bool {
    let rest = abs_path.strip_prefix(dir);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(b"/"))
}
