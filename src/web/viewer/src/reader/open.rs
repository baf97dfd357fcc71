//! Finds the database in the user's input, which can be a file, a directory or an archive.

use database::{FileKind, SelectedFiles, kind, select_files};
use js_sys::Array;
use units::{Say, Speech};
use wasm_bindgen::JsCast;
use web_sys::Blob;

use super::{source::BlobSource, unpack::Extraction};
use crate::strings::ViewerText;

/// An error message in English and in Chinese.
pub(super) type BilingualMessage = [String; 2];

pub(super) fn in_both_languages(message: &dyn Say) -> BilingualMessage {
    [message.say(Speech::ENGLISH), message.chinese()]
}

/// The number of bytes read at a time from an archive or a WAL file.
pub(super) const READ_CHUNK_BYTES: u64 = 4 << 20;

/// The maximum number of selected files. `view.js` stops listing a directory beyond it.
const MAX_FILES: usize = 20_000;

/// A database file together with its member's WAL files.
pub(super) struct OpenedDatabase {
    pub(super) source: BlobSource,
    pub(super) folder: SelectedFiles,
    pub(super) wal_files: Files,
}

/// The result of opening the user's input: a database, or an archive to extract.
pub(super) enum OpenedInput {
    Database(OpenedDatabase),
    /// An archive that may contain a database.
    Archive(Box<Extraction>),
}

/// A list of files with their paths.
pub(super) type Files = Vec<(String, Blob)>;

/// Opens the files that the user selected.
///
/// # Errors
/// Returns a message for the user if the files cannot be read, or contain neither a database nor an
/// archive.
pub(super) fn open_input(paths: &[String], files: &Array) -> Result<OpenedInput, BilingualMessage> {
    if paths.len() > MAX_FILES {
        return Err(in_both_languages(&ViewerText::TooManyFiles));
    }
    let files = files.iter().filter_map(|file| file.dyn_into().ok());
    let files: Files = paths.iter().cloned().zip(files).collect();
    let layout = match &files[..] {
        [(path, _)] => SelectedFiles {
            database: path.clone(),
            ..SelectedFiles::default()
        },
        _ => select_files(paths).map_err(|error| in_both_languages(&error))?,
    };
    select_database_files(&files, &layout)
        .and_then(|opened| detect_file_kind(opened, &layout.database))
}

/// Picks the database and WAL files that `layout` names from a list of files.
pub(super) fn select_database_files(
    files: &Files,
    layout: &SelectedFiles,
) -> Result<OpenedDatabase, BilingualMessage> {
    let mut all = files.iter();
    let found = all.find(|(path, _)| *path == layout.database);
    let (_, blob) = found.ok_or_else(|| in_both_languages(&ViewerText::FileGone))?;
    let mut logs = files.clone();
    logs.retain(|(path, _)| layout.logs.contains(path));
    Ok(OpenedDatabase {
        source: BlobSource::new(blob.clone()),
        folder: layout.clone(),
        wal_files: logs,
    })
}

/// Determines from its contents whether a file is a database or an archive. Anything else is an
/// error.
fn detect_file_kind(
    mut opened: OpenedDatabase,
    path: &str,
) -> Result<OpenedInput, BilingualMessage> {
    match opened.source.run_with_on_demand_reads(kind) {
        Ok(FileKind::Database { .. }) => Ok(OpenedInput::Database(opened)),
        Ok(FileKind::Archive(archive)) => {
            let unpacking = Extraction::new(opened.source, archive, path);
            Ok(OpenedInput::Archive(Box::new(unpacking)))
        }
        Ok(FileKind::No(error)) => Err(in_both_languages(&error)),
        Ok(FileKind::Other) => Err(in_both_languages(&ViewerText::NotEtcd)),
        Err(_) => Err(in_both_languages(&ViewerText::FileGone)),
    }
}
