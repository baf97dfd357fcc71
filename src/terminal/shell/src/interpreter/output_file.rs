//! Files that a script has open for writing, with output buffering, and the errors of writes.

use std::mem;

use units::{FileError, Files};

/// The file size up to which every write is flushed immediately.
const UNBUFFERED_FILE_BYTES: usize = 64 * 1024;

pub(super) const NO_SPACE: &str = "No space left on device";

/// A file that is open for writing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OutputFile {
    /// The absolute path, because a process in any directory may flush the file.
    pub(super) path: Vec<u8>,
    /// The offset of the next write, or `None` in append mode.
    offset: Option<usize>,
    /// Output that hasn't been flushed yet. Buffering avoids copying a large file for every line
    /// written.
    buffer: Vec<u8>,
}

impl OutputFile {
    /// Opens or creates a file, truncating it unless `append` is set.
    pub(super) fn new(path: &[u8], append: bool, files: &mut Files) -> Result<Self, FileError> {
        let old = files.read(path).unwrap_or_default();
        let contents = if append { old } else { bytes::Bytes::new() };
        files.write(path, contents)?;
        Ok(Self {
            path: files.absolute_path(path)?,
            offset: (!append).then_some(0),
            buffer: Vec::new(),
        })
    }

    pub(super) const fn buffered_len(&self) -> usize {
        self.buffer.len()
    }

    /// Writes `text`, and returns `false` if there is no space for it. To let a write fail at once,
    /// it is buffered only if there is ample space for it and the `buffered` bytes of all open files.
    pub(super) fn write(&mut self, text: &[u8], buffered: usize, files: &mut Files) -> bool {
        let size = files.read(&self.path).map_or(0, |bytes| bytes.len());
        let keep_buffering = size > UNBUFFERED_FILE_BYTES
            && self.buffer.len() + text.len() < size / 8
            && buffered + text.len() < files.free_bytes() / 2;
        if keep_buffering {
            self.buffer.extend_from_slice(text);
            return true;
        }
        self.flush(files) && self.write_through(text, files)
    }

    /// Writes the buffered output to the file. Returns `false` if there is no space for it.
    pub(super) fn flush(&mut self, files: &mut Files) -> bool {
        let buffered = mem::take(&mut self.buffer);
        buffered.is_empty() || self.write_through(&buffered, files)
    }

    fn write_through(&mut self, text: &[u8], files: &mut Files) -> bool {
        // Permissions matter only when a file is opened.
        let was_root = files.set_root(true);
        let old = files.read(&self.path).unwrap_or_default();
        let offset = self.offset.unwrap_or(old.len());
        let end = offset + text.len();
        let mut bytes = Vec::with_capacity(end.max(old.len()));
        bytes.extend_from_slice(&old[..offset.min(old.len())]);
        bytes.resize(offset, 0);
        bytes.extend_from_slice(text);
        bytes.extend_from_slice(old.get(end..).unwrap_or_default());
        // Any other error means that the directory was removed, and writing to a removed file succeeds.
        let has_space = files.write(&self.path, bytes) != Err(FileError::NoSpace);
        files.set_root(was_root);
        if has_space {
            self.offset = self.offset.map(|_| end);
        }
        has_space
    }
}

pub(super) fn format_file_error(path: &[u8], error: FileError) -> String {
    let mut error = error.to_string();
    error[..1].make_ascii_uppercase();
    format!("{}: {error}\n", String::from_utf8_lossy(path))
}

/// Returns the line that a program or builtin prints if it cannot write to stdout.
pub(super) fn write_error_message(name: &str, reason: &str) -> String {
    let is_builtin = super::is_builtin(name) || matches!(name, "echo" | "printf");
    let prefix = if is_builtin { "bash: " } else { "" };
    format!("{prefix}{name}: write error: {reason}\n")
}

/// Returns the exit status of a program that cannot write to stdout.
pub(super) fn write_error_status(name: &str) -> i32 {
    match name {
        "awk" | "cmp" | "diff" | "egrep" | "fgrep" | "grep" | "jq" | "ls" | "printenv" | "sort" => {
            2
        }
        "expr" => 3,
        "sed" => 4,
        "curl" => 23,
        "env" => 125,
        _ => 1,
    }
}
