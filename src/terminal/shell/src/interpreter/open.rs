//! Files that a line writes to.

use std::mem;

use ctl::job::{Effect, Output};
use units::{FileError, Files};

/// Up to this size a file has all that was written to it at once.
const SMALL: usize = 64 * 1024;

/// A file that is written to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Open {
    pub(super) path: Vec<u8>,
    /// Where the next byte goes; behind all that is there for `None`.
    at: Option<usize>,
    /// What is not in the file yet: a large one is not copied for each line.
    waits: Vec<u8>,
    failed: bool,
}

impl Open {
    /// Opens a file, and empties it unless text is to come behind what is there.
    pub(super) fn new(path: &[u8], append: bool, files: &mut Files) -> Result<Self, FileError> {
        let old = files.read(path).unwrap_or_default();
        let begun = if append { old } else { bytes::Bytes::new() };
        files.write(path, begun)?;
        Ok(Self {
            path: path.to_vec(),
            at: (!append).then_some(0),
            waits: Vec::new(),
            failed: false,
        })
    }

    /// Writes, now or soon; the first failure is said.
    pub(super) fn write(&mut self, text: &[u8], files: &mut Files) -> Option<Effect> {
        self.waits.extend_from_slice(text);
        let size = files.read(&self.path).map_or(0, |bytes| bytes.len());
        let large = size > SMALL && self.waits.len() < size / 8;
        if large { None } else { self.flush(files) }
    }

    /// Writes what waits.
    pub(super) fn flush(&mut self, files: &mut Files) -> Option<Effect> {
        let waits = mem::take(&mut self.waits);
        if waits.is_empty() || self.failed {
            return None;
        }
        let old = files.read(&self.path).unwrap_or_default();
        let at = self.at.unwrap_or(old.len());
        let end = at + waits.len();
        let mut bytes = Vec::with_capacity(end.max(old.len()));
        bytes.extend_from_slice(&old[..at.min(old.len())]);
        bytes.resize(at, 0);
        bytes.extend_from_slice(&waits);
        bytes.extend_from_slice(old.get(end..).unwrap_or_default());
        self.at = self.at.map(|_| end);
        let failure = files.write(&self.path, bytes).err()?;
        self.failed = true;
        let text = complaint(&self.path, failure).into_bytes();
        let to = Output::Err;
        Some(Effect::Print { to, text })
    }
}

pub(super) fn complaint(path: &[u8], why: FileError) -> String {
    let mut why = why.to_string();
    why[..1].make_ascii_uppercase();
    format!("{}: {why}\n", String::from_utf8_lossy(path))
}
