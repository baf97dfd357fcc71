//! From what was brought to the database in it: a file, a folder, an archive to unpack.

use database::{Folder, Kind, folder, kind};
use js_sys::Array;
use units::{Say, Speech};
use wasm_bindgen::JsCast;
use web_sys::Blob;

use super::{source::Source, unpack::Unpacking};
use crate::words::Word;

/// Why a file isn't shown; in English and in Chinese.
pub(super) type Why = [String; 2];

pub(super) fn both(why: &dyn Say) -> Why {
    [why.say(Speech::ENGLISH), why.chinese()]
}

/// So much of an archive or a log is read at once.
pub(super) const PIECE: u64 = 4 << 20;

/// A database, with the files of its member's log.
pub(super) struct Opened {
    pub(super) source: Source,
    pub(super) folder: Folder,
    pub(super) logs: Files,
}

/// What was brought.
pub(super) enum Begun {
    Database(Opened),
    /// It may have one in it.
    Archive(Box<Unpacking>),
}

/// Files by their paths.
pub(super) type Files = Vec<(String, Blob)>;

/// Opens what was brought.
///
/// # Errors
/// What it is instead, and what to open.
pub(super) fn open(paths: &[String], files: &Array) -> Result<Begun, Why> {
    let files = files.iter().filter_map(|file| file.dyn_into().ok());
    let files: Files = paths.iter().cloned().zip(files).collect();
    let chosen = match &files[..] {
        [(path, _)] => Folder {
            database: path.clone(),
            ..Folder::default()
        },
        _ => folder(paths).map_err(|what| both(&what))?,
    };
    pick(&files, &chosen).and_then(|opened| look(opened, &chosen.database))
}

/// The files that a choice names.
pub(super) fn pick(files: &Files, chosen: &Folder) -> Result<Opened, Why> {
    let mut all = files.iter();
    let found = all.find(|(path, _)| *path == chosen.database);
    let (_, blob) = found.ok_or_else(|| both(&Word::FileGone))?;
    let mut logs = files.clone();
    logs.retain(|(path, _)| chosen.logs.contains(path));
    Ok(Opened {
        source: Source::new(blob.clone()),
        folder: chosen.clone(),
        logs,
    })
}

/// Looks what a file is.
fn look(mut opened: Opened, path: &str) -> Result<Begun, Why> {
    match opened.source.ask(kind) {
        Ok(Kind::Database { .. }) => Ok(Begun::Database(opened)),
        Ok(Kind::Archive(archive)) => {
            let unpacking = Unpacking::new(opened.source, archive, path);
            Ok(Begun::Archive(Box::new(unpacking)))
        }
        Ok(Kind::No(what)) => Err(both(&what)),
        Ok(Kind::Other) => Err(both(&Word::NotEtcd)),
        Err(_) => Err(both(&Word::FileGone)),
    }
}
