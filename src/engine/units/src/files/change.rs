//! What changes files: writing, making, moving, removing; and the sums that this keeps right.

use bytes::Bytes;

use super::{
    ENTRY_BYTES, Entry, FILES_BYTES_MAX, FIRST, FileError, Files, NOWHERE, Node, is_within, parent,
};
use crate::{Micros, StateHash};

impl Files {
    /// Writes a file, over the one that is there.
    ///
    /// # Errors
    /// [`FileError::IsFolder`], [`FileError::NoSpace`], [`FileError::Denied`], and those of the way
    /// to it.
    pub fn write(&mut self, path: &[u8], bytes: impl Into<Bytes>) -> Result<(), FileError> {
        if path == NOWHERE {
            return Ok(());
        }
        let at = self.find(path)?;
        if path.ends_with(b"/") || at.is_empty() {
            return Err(FileError::IsFolder);
        }
        let (old, rights) = match self.entries.get(at.as_slice()) {
            Some(node) => match &node.entry {
                Entry::Folder => return Err(FileError::IsFolder),
                Entry::File(_) if node.rights & 0o200 == 0 => return Err(FileError::Denied),
                Entry::File(old) => (old.len(), Some(node.rights)),
            },
            None => (0, None),
        };
        let bytes = bytes.into();
        let size = self.bytes.saturating_sub(old) + bytes.len() + at.len() + ENTRY_BYTES;
        if size > FILES_BYTES_MAX {
            return Err(FileError::NoSpace);
        }
        if rights.is_none() {
            self.stir(&at)?;
        }
        self.place(at.into(), Entry::File(bytes), rights);
        Ok(())
    }

    /// Makes a folder, and those on the way to it that are missing.
    ///
    /// # Errors
    /// [`FileError::NotFolder`] where a file is in the way, [`FileError::NoSpace`],
    /// [`FileError::Denied`].
    pub fn make_folders(&mut self, path: &[u8]) -> Result<(), FileError> {
        let mut so_far = Vec::new();
        for part in path.split_inclusive(|byte| *byte == b'/') {
            so_far.extend_from_slice(part);
            match self.entry(&so_far) {
                Ok(Entry::Folder) => {}
                Ok(Entry::File(_)) => return Err(FileError::NotFolder),
                Err(FileError::NotFound) => self.make_folder(&so_far)?,
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Makes one folder.
    ///
    /// # Errors
    /// [`FileError::Exists`], [`FileError::NoSpace`], [`FileError::Denied`], and those of the way
    /// to it.
    pub fn make_folder(&mut self, path: &[u8]) -> Result<(), FileError> {
        let at = self.find(path)?;
        if at.is_empty() || self.entries.contains_key(at.as_slice()) {
            return Err(FileError::Exists);
        }
        if self.bytes + at.len() + ENTRY_BYTES > FILES_BYTES_MAX {
            return Err(FileError::NoSpace);
        }
        self.stir(&at)?;
        self.place(at.into(), Entry::Folder, None);
        Ok(())
    }

    /// Says when something was changed last.
    ///
    /// # Errors
    /// As [`Files::entry`].
    pub fn touch(&mut self, path: &[u8], unix: Micros) -> Result<(), FileError> {
        self.node(path)?;
        let at = self.find(path)?;
        if let Some(node) = self.entries.get_mut(at.as_slice()) {
            node.changed = Some(unix);
        }
        Ok(())
    }

    /// Sets the rights of what stands at a path, as `chmod` counts them.
    ///
    /// # Errors
    /// As [`Files::entry`]; [`FileError::Denied`] for the root.
    pub fn set_rights(&mut self, path: &[u8], rights: u16) -> Result<(), FileError> {
        self.node(path)?;
        let at = self.find(path)?;
        let mut node = self.drop(&at).ok_or(FileError::Denied)?;
        node.rights = rights & 0o7777;
        self.put(at.into(), node);
        Ok(())
    }

    /// Gives a file or a folder with all that is in it another path, over the file or the empty
    /// folder that is there.
    ///
    /// # Errors
    /// Those of both paths; for a file [`FileError::Exists`] where a folder is in the way; for a
    /// folder [`FileError::NotFolder`] where a file is, [`FileError::NotEmpty`], and
    /// [`FileError::Within`] for a place in itself.
    pub fn rename(&mut self, from: &[u8], to: &[u8]) -> Result<(), FileError> {
        let entry = self.entry(from)?;
        let (old, new) = (self.find(from)?, self.find(to)?);
        if old.is_empty() {
            return Err(FileError::Busy);
        }
        let there = self.entry(to).ok();
        match (&entry, there) {
            _ if old == new => return Ok(()),
            (Entry::File(_), None) if to.ends_with(b"/") => return Err(FileError::NotFolder),
            (Entry::File(_), Some(Entry::Folder)) => return Err(FileError::Exists),
            (Entry::Folder, _) if is_within(&new, &old) => return Err(FileError::Within),
            (Entry::Folder, Some(Entry::File(_))) => return Err(FileError::NotFolder),
            (Entry::Folder, Some(Entry::Folder)) if self.holds(&new) => {
                return Err(FileError::NotEmpty);
            }
            _ => {}
        }
        let inside = self.below(from);
        let longer = new.len().saturating_sub(old.len()) * (inside.len() + 1);
        if self.bytes + longer > FILES_BYTES_MAX {
            return Err(FileError::NoSpace);
        }
        self.stir(&old)?;
        self.stir(&new)?;
        self.drop(&new);
        for name in std::iter::once(Bytes::new()).chain(inside) {
            let end = if name.is_empty() { &b""[..] } else { b"/" };
            if let Some(node) = self.drop(&[&old, end, &name].concat()) {
                self.put([&new, end, &name].concat().into(), node);
            }
        }
        // Who stands in a folder moves with it.
        if is_within(&self.working, &old) {
            self.working = [&new, &self.working[old.len()..]].concat().into();
        }
        Ok(())
    }

    /// Removes a file.
    ///
    /// # Errors
    /// As [`Files::entry`]; [`FileError::IsFolder`], [`FileError::Denied`].
    pub fn remove(&mut self, path: &[u8]) -> Result<(), FileError> {
        if self.entry(path)? == Entry::Folder {
            return Err(FileError::IsFolder);
        }
        let at = self.find(path)?;
        self.stir(&at)?;
        self.drop(&at);
        Ok(())
    }

    /// Removes a folder that holds nothing.
    ///
    /// # Errors
    /// As [`Files::entry`]; [`FileError::NotFolder`], [`FileError::NotEmpty`],
    /// [`FileError::Denied`], and [`FileError::Busy`] for the root.
    pub fn remove_folder(&mut self, path: &[u8]) -> Result<(), FileError> {
        if self.entry(path)? != Entry::Folder {
            return Err(FileError::NotFolder);
        }
        let at = self.find(path)?;
        if at.is_empty() {
            return Err(FileError::Busy);
        }
        if self.holds(&at) {
            return Err(FileError::NotEmpty);
        }
        self.stir(&at)?;
        self.drop(&at);
        Ok(())
    }

    /// Removes a file, or a folder with all that is in it.
    ///
    /// # Errors
    /// As [`Files::entry`]; [`FileError::Denied`], and [`FileError::Busy`] for the root.
    pub fn remove_all(&mut self, path: &[u8]) -> Result<(), FileError> {
        self.node(path)?;
        let at = self.find(path)?;
        if at.is_empty() {
            return Err(FileError::Busy);
        }
        self.stir(&at)?;
        for name in self.below(path) {
            self.drop(&[&at, &b"/"[..], &name].concat());
        }
        self.drop(&at);
        Ok(())
    }

    /// Whether something lies in a folder.
    fn holds(&self, at: &[u8]) -> bool {
        let folder = [at, b"/"].concat();
        let first = self.entries.from(folder.as_slice()).next();
        first.is_some_and(|(at, _)| at.starts_with(&folder))
    }

    /// A name comes into a folder or goes out of it, which changes the folder.
    fn stir(&mut self, at: &[u8]) -> Result<(), FileError> {
        let clock = self.clock;
        match self.entries.get_mut(parent(at)) {
            Some(folder) if folder.rights & 0o200 == 0 => Err(FileError::Denied),
            Some(folder) => {
                folder.changed = Some(clock);
                Ok(())
            }
            None => Ok(()),
        }
    }

    fn place(&mut self, at: Bytes, entry: Entry, rights: Option<u16>) {
        let node = Node {
            rights: rights.unwrap_or(entry.usual_rights()),
            entry,
            changed: Some(self.clock),
        };
        self.put(at, node);
    }

    fn put(&mut self, at: Bytes, node: Node) {
        self.drop(&at);
        let (mark, size) = weigh(&at, &node);
        self.mark = self.mark.wrapping_add(mark);
        self.bytes += size;
        self.entries.insert(at, node);
    }

    fn drop(&mut self, at: &[u8]) -> Option<Node> {
        let node = self.entries.remove(at)?;
        let (mark, size) = weigh(at, &node);
        self.mark = self.mark.wrapping_sub(mark);
        self.bytes -= size;
        Some(node)
    }
}

/// The hash and the size of one entry. Rights count where they are not the usual ones, times never:
/// a visit that uses neither keeps the hash that it had before there were any.
fn weigh(at: &[u8], node: &Node) -> (u64, usize) {
    let mut hash = StateHash::new();
    hash.bytes(at);
    let mut size = at.len() + ENTRY_BYTES;
    match &node.entry {
        Entry::File(bytes) => {
            hash.flag(true).bytes(bytes);
            size += bytes.len();
        }
        Entry::Folder if FIRST.iter().any(|text| text.as_bytes() == at) => size = 0,
        Entry::Folder => {}
    }
    if node.rights != node.entry.usual_rights() {
        hash.u64(u64::from(node.rights));
    }
    (hash.finish(), size)
}
