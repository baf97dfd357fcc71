//! What programs do with the visit's files: the few things that the library's `os` is made of.

use units::{Entry, FileError, Files, Micros};

/// An answer, or Linux's number for an error and its words.
pub(super) type Answer = Result<Vec<u8>, (i64, String)>;

/// Linux's number for what went wrong.
const fn number(error: FileError) -> i64 {
    match error {
        FileError::NotFound => 2,
        FileError::Denied => 13,
        FileError::Busy => 16,
        FileError::Exists => 17,
        FileError::NotFolder => 20,
        FileError::IsFolder => 21,
        FileError::Within => 22,
        FileError::NoSpace => 28,
        FileError::NotEmpty => 39,
    }
}

/// Does one thing. `at` is a place in the file, or below zero: the whole file, or behind its end.
pub(super) fn serve(files: &mut Files, does: &str, path: &[u8], bytes: &[u8], at: i64) -> Answer {
    let done = match does {
        "read" => read(files, path, at),
        "write" => write(files, path, bytes, at),
        "look" => look(files, path),
        "list" => list(files, path),
        "folder" => files.make_folder(path).map(|()| Vec::new()),
        "folders" => files.make_folders(path).map(|()| Vec::new()),
        "remove" if files.is_folder(path) => files.remove_folder(path).map(|()| Vec::new()),
        "remove" => files.remove(path).map(|()| Vec::new()),
        "clear" if !files.exists(path) => Ok(Vec::new()),
        "clear" => files.remove_all(path).map(|()| Vec::new()),
        "rename" => files.rename(path, bytes).map(|()| Vec::new()),
        "rights" => files.set_rights(path, at as u16).map(|()| Vec::new()),
        "where" => files.absolute(path),
        _ => Err(FileError::Within),
    };
    done.map_err(|error| (number(error), error.to_string()))
}

fn read(files: &Files, path: &[u8], at: i64) -> Result<Vec<u8>, FileError> {
    let bytes = files.read(path)?;
    let from = usize::try_from(at).unwrap_or_default().min(bytes.len());
    Ok(bytes[from..].to_vec())
}

fn write(files: &mut Files, path: &[u8], bytes: &[u8], at: i64) -> Result<Vec<u8>, FileError> {
    if at == -1 {
        return files.write(path, bytes.to_vec()).map(|()| Vec::new());
    }
    let mut all = match files.read(path) {
        Err(FileError::NotFound) => Vec::new(),
        read => read?.to_vec(),
    };
    let from = usize::try_from(at).unwrap_or(all.len());
    if from > units::FILES_BYTES_MAX {
        return Err(FileError::NoSpace);
    }
    all.resize(all.len().max(from + bytes.len()), 0);
    all[from..from + bytes.len()].copy_from_slice(bytes);
    files.write(path, all).map(|()| Vec::new())
}

/// A folder or a file, its size, its rights, and when it was changed, in microseconds.
fn look(files: &Files, path: &[u8]) -> Result<Vec<u8>, FileError> {
    let (kind, size) = match files.entry(path)? {
        Entry::Folder => ("folder", 4096),
        Entry::File(bytes) => ("file", bytes.len()),
    };
    let (rights, Micros(changed)) = (files.rights(path)?, files.changed(path)?);
    Ok(format!("{kind} {size} {rights} {changed}").into_bytes())
}

/// The names in a folder, each behind a slash.
fn list(files: &Files, path: &[u8]) -> Result<Vec<u8>, FileError> {
    let names = files.list(path)?;
    Ok(names
        .iter()
        .flat_map(|name| [b"/", &name[..]].concat())
        .collect())
}
