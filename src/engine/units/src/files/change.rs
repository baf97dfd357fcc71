//! Operations that modify the file system: writing, creating, renaming and removing. They keep the
//! total size and the hash sum of `Files` up to date.

use bytes::Bytes;

use super::{
    DEV_NULL, ENTRY_OVERHEAD_BYTES, Entry, FILES_BYTES_MAX, FileError, Files, INITIAL_DIRS, Node,
    is_within, parent,
};
use crate::{Micros, StateHash};

/// The device on which every write fails.
const DEV_FULL: &[u8] = b"/dev/full";

impl Files {
    /// Writes a file, replacing its contents if it exists.
    ///
    /// # Errors
    /// [`FileError::IsFolder`], [`FileError::NoSpace`], [`FileError::Denied`], and any error from
    /// resolving the parent directory.
    pub fn write(&mut self, path: &[u8], bytes: impl Into<Bytes>) -> Result<(), FileError> {
        if path == DEV_NULL {
            return Ok(());
        }
        let bytes = bytes.into();
        if path == DEV_FULL {
            return bytes.is_empty().then_some(()).ok_or(FileError::NoSpace);
        }
        let abs_path = self.resolve(path)?;
        if path.ends_with(b"/") || abs_path.is_empty() {
            return Err(FileError::IsFolder);
        }
        let (old, mode) = match self.entries.get(abs_path.as_slice()) {
            Some(node) => match &node.entry {
                Entry::Folder => return Err(FileError::IsFolder),
                Entry::File(_) if node.mode & 0o200 == 0 && !self.is_root => {
                    return Err(FileError::Denied);
                }
                Entry::File(old) => (old.len(), Some(node.mode)),
            },
            None => (0, None),
        };
        let size = self.total_bytes.saturating_sub(old)
            + bytes.len()
            + abs_path.len()
            + ENTRY_OVERHEAD_BYTES;
        if size > FILES_BYTES_MAX {
            return Err(FileError::NoSpace);
        }
        if mode.is_none() {
            self.touch_parent(&abs_path)?;
        }
        self.insert_entry(abs_path.into(), Entry::File(bytes), mode);
        Ok(())
    }

    /// Creates a directory and any missing parent directories, like `mkdir -p`.
    ///
    /// # Errors
    /// [`FileError::NotFolder`] if a path component is a file, [`FileError::NoSpace`],
    /// [`FileError::Denied`].
    pub fn create_dir_all(&mut self, path: &[u8]) -> Result<(), FileError> {
        let mut prefix = Vec::new();
        for part in path.split_inclusive(|byte| *byte == b'/') {
            prefix.extend_from_slice(part);
            match self.entry(&prefix) {
                Ok(Entry::Folder) => {}
                Ok(Entry::File(_)) => return Err(FileError::NotFolder),
                Err(FileError::NotFound) => self.create_dir(&prefix)?,
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Creates a directory whose parent already exists.
    ///
    /// # Errors
    /// [`FileError::Exists`], [`FileError::NoSpace`], [`FileError::Denied`], and any error from
    /// resolving the parent directory.
    pub fn create_dir(&mut self, path: &[u8]) -> Result<(), FileError> {
        let abs_path = self.resolve(path)?;
        if abs_path.is_empty() || self.entries.contains_key(abs_path.as_slice()) {
            return Err(FileError::Exists);
        }
        if self.total_bytes + abs_path.len() + ENTRY_OVERHEAD_BYTES > FILES_BYTES_MAX {
            return Err(FileError::NoSpace);
        }
        self.touch_parent(&abs_path)?;
        self.insert_entry(abs_path.into(), Entry::Folder, None);
        Ok(())
    }

    /// Sets the modification time of an existing file or directory.
    ///
    /// # Errors
    /// The errors of [`Files::entry`].
    pub fn touch(&mut self, path: &[u8], unix: Micros) -> Result<(), FileError> {
        self.node(path)?;
        let abs_path = self.resolve(path)?;
        if let Some(node) = self.entries.get_mut(abs_path.as_slice()) {
            node.modified = Some(unix);
        }
        Ok(())
    }

    /// Sets the Unix permission bits of a file or directory, like `chmod`.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], and [`FileError::Denied`] for the root.
    pub fn set_mode(&mut self, path: &[u8], mode: u16) -> Result<(), FileError> {
        self.node(path)?;
        let abs_path = self.resolve(path)?;
        let mut node = self.remove_node(&abs_path).ok_or(FileError::Denied)?;
        node.mode = mode & 0o7777;
        self.insert_node(abs_path.into(), node);
        Ok(())
    }

    /// Moves a file, or a directory with its contents. An existing file or empty directory at `to`
    /// is replaced.
    ///
    /// # Errors
    /// Any error from resolving either path. Moving a file onto a directory fails with
    /// [`FileError::Exists`]. Moving a directory fails with [`FileError::NotFolder`] if `to` is a
    /// file, with [`FileError::NotEmpty`] if `to` has entries, and with [`FileError::Within`] if
    /// `to` is inside `from`.
    pub fn rename(&mut self, from: &[u8], to: &[u8]) -> Result<(), FileError> {
        let entry = self.entry(from)?;
        let (old, new) = (self.resolve(from)?, self.resolve(to)?);
        if old.is_empty() {
            return Err(FileError::Busy);
        }
        let existing = self.entry(to).ok();
        match (&entry, existing) {
            _ if old == new => return Ok(()),
            (Entry::File(_), None) if to.ends_with(b"/") => return Err(FileError::NotFolder),
            (Entry::File(_), Some(Entry::Folder)) => return Err(FileError::Exists),
            (Entry::Folder, _) if is_within(&new, &old) => return Err(FileError::Within),
            (Entry::Folder, Some(Entry::File(_))) => return Err(FileError::NotFolder),
            (Entry::Folder, Some(Entry::Folder)) if self.has_children(&new) => {
                return Err(FileError::NotEmpty);
            }
            _ => {}
        }
        let inside = self.list_recursive(from);
        let extra_bytes = new.len().saturating_sub(old.len()) * (inside.len() + 1);
        if self.total_bytes + extra_bytes > FILES_BYTES_MAX {
            return Err(FileError::NoSpace);
        }
        self.touch_parent(&old)?;
        self.touch_parent(&new)?;
        self.remove_node(&new);
        for name in std::iter::once(Bytes::new()).chain(inside) {
            let end = if name.is_empty() { &b""[..] } else { b"/" };
            if let Some(node) = self.remove_node(&[&old, end, &name].concat()) {
                self.insert_node([&new, end, &name].concat().into(), node);
            }
        }
        // If the working directory is inside the moved directory, it moves too.
        if is_within(&self.working_dir, &old) {
            self.working_dir = [&new, &self.working_dir[old.len()..]].concat().into();
        }
        Ok(())
    }

    /// Removes a file.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], [`FileError::IsFolder`] and [`FileError::Denied`].
    pub fn remove(&mut self, path: &[u8]) -> Result<(), FileError> {
        if self.entry(path)? == Entry::Folder {
            return Err(FileError::IsFolder);
        }
        let abs_path = self.resolve(path)?;
        self.touch_parent(&abs_path)?;
        self.remove_node(&abs_path);
        Ok(())
    }

    /// Removes an empty directory.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], [`FileError::NotFolder`], [`FileError::NotEmpty`],
    /// [`FileError::Denied`], and [`FileError::Busy`] for the root.
    pub fn remove_dir(&mut self, path: &[u8]) -> Result<(), FileError> {
        if self.entry(path)? != Entry::Folder {
            return Err(FileError::NotFolder);
        }
        let abs_path = self.resolve(path)?;
        if abs_path.is_empty() {
            return Err(FileError::Busy);
        }
        if self.has_children(&abs_path) {
            return Err(FileError::NotEmpty);
        }
        self.touch_parent(&abs_path)?;
        self.remove_node(&abs_path);
        Ok(())
    }

    /// Removes a file, or a directory with all its contents.
    ///
    /// # Errors
    /// The errors of [`Files::entry`], [`FileError::Denied`], and [`FileError::Busy`] for the root.
    pub fn remove_all(&mut self, path: &[u8]) -> Result<(), FileError> {
        self.node(path)?;
        let abs_path = self.resolve(path)?;
        if abs_path.is_empty() {
            return Err(FileError::Busy);
        }
        self.touch_parent(&abs_path)?;
        for name in self.list_recursive(path) {
            self.remove_node(&[&abs_path, &b"/"[..], &name].concat());
        }
        self.remove_node(&abs_path);
        Ok(())
    }

    /// Returns whether the directory at the given absolute path contains any entries.
    fn has_children(&self, abs_path: &[u8]) -> bool {
        let dir = [abs_path, b"/"].concat();
        let first = self.entries.iter_from(dir.as_slice()).next();
        first.is_some_and(|(abs_path, _)| abs_path.starts_with(&dir))
    }

    /// Updates the parent directory's modification time before an entry is added or removed. Fails
    /// if the parent is not writable.
    fn touch_parent(&mut self, abs_path: &[u8]) -> Result<(), FileError> {
        let clock = self.clock;
        match self.entries.get_mut(parent(abs_path)) {
            Some(dir) if dir.mode & 0o200 == 0 && !self.is_root => Err(FileError::Denied),
            Some(dir) => {
                dir.modified = Some(clock);
                Ok(())
            }
            None => Ok(()),
        }
    }

    fn insert_entry(&mut self, abs_path: Bytes, entry: Entry, mode: Option<u16>) {
        let node = Node {
            mode: mode.unwrap_or(entry.default_mode()),
            entry,
            modified: Some(self.clock),
        };
        self.insert_node(abs_path, node);
    }

    fn insert_node(&mut self, abs_path: Bytes, node: Node) {
        self.remove_node(&abs_path);
        let (entry_hash, size) = hash_and_size(&abs_path, &node);
        self.hash_sum = self.hash_sum.wrapping_add(entry_hash);
        self.total_bytes += size;
        self.entries.insert(abs_path, node);
    }

    fn remove_node(&mut self, abs_path: &[u8]) -> Option<Node> {
        let node = self.entries.remove(abs_path)?;
        let (entry_hash, size) = hash_and_size(abs_path, &node);
        self.hash_sum = self.hash_sum.wrapping_sub(entry_hash);
        self.total_bytes -= size;
        Some(node)
    }
}

/// Returns the hash of an entry and the number of bytes charged for it. The hash includes the
/// permission bits only if they differ from the default, and never the modification time. This
/// preserves the hashes of sessions recorded before files had either.
fn hash_and_size(abs_path: &[u8], node: &Node) -> (u64, usize) {
    let mut hash = StateHash::new();
    hash.bytes(abs_path);
    let mut size = abs_path.len() + ENTRY_OVERHEAD_BYTES;
    match &node.entry {
        Entry::File(bytes) => {
            hash.flag(true).bytes(bytes);
            size += bytes.len();
        }
        Entry::Folder if INITIAL_DIRS.iter().any(|text| text.as_bytes() == abs_path) => size = 0,
        Entry::Folder => {}
    }
    if node.mode != node.entry.default_mode() {
        hash.u64(u64::from(node.mode));
    }
    (hash.finish(), size)
}
