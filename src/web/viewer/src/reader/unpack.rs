//! An archive on its way to the database in it, piece by piece: it can be told how far that is, and
//! stopped.

use bytes::Bytes;
use database::{Archive, FILE_LIMIT, Part, Span, Unpack};
use js_sys::{Array, Uint8Array};
use wasm_bindgen::JsValue;
use web_sys::Blob;

use super::{
    open::{Files, Opened, PIECE, Why, both, pick},
    source::Source,
};
use crate::words::Word;

pub(super) struct Unpacking {
    source: Source,
    read: u64,
    unpack: Unpack,
    /// What came out, kept by the browser, which also forgets it.
    files: Files,
    /// The file that is coming out, in parts.
    now: (String, Array),
}

/// What came out of an archive, and what is wrong with that.
pub(super) struct Unpacked {
    pub(super) opened: Opened,
    pub(super) damage: Option<Why>,
}

impl Unpacking {
    pub(super) fn new(source: Source, archive: Archive, path: &str) -> Self {
        Self {
            source,
            read: 0,
            unpack: Unpack::new(archive, path, FILE_LIMIT),
            files: Files::new(),
            now: (String::new(), Array::new()),
        }
    }

    /// Bytes of the archive that were read, and all of them.
    pub(super) const fn place(&self) -> (u64, u64) {
        (self.read, self.source.file.bytes())
    }

    /// Takes the next part; whether that was the last one.
    ///
    /// # Errors
    /// There is no database in it.
    pub(super) fn step(&mut self) -> Result<bool, Why> {
        match self.unpack.next().map_err(|what| both(&what))? {
            Part::More if self.read == self.source.file.bytes() => self.unpack.end(),
            Part::More => {
                let bytes = PIECE.min(self.source.file.bytes() - self.read);
                let from = self.read;
                let piece = self.source.read(Span { from, bytes });
                self.unpack.add(&piece.map_err(|_| both(&Word::FileGone))?);
                self.read += bytes;
            }
            Part::Begins { path, is_database } => {
                if is_database {
                    self.files.retain(|(path, _)| path.ends_with(".wal"));
                }
                self.now = (path, Array::new());
            }
            Part::Bytes(bytes) => {
                self.now.1.push(&keep(&bytes));
            }
            Part::Ends => {
                let (path, parts) = std::mem::take(&mut self.now);
                let whole = Blob::new_with_blob_sequence(&parts);
                let whole = whole.map_err(|_| both(&Word::FileGone))?;
                self.files.push((path, whole));
            }
            Part::Done => return Ok(true),
        }
        Ok(false)
    }

    /// The best of all that came.
    ///
    /// # Errors
    /// The browser kept nothing of it.
    pub(super) fn end(self) -> Result<Unpacked, Why> {
        let (folder, damage) = self.unpack.found();
        let opened = pick(&self.files, &folder.unwrap_or_default())?;
        let damage = damage.map(|what| both(&what));
        Ok(Unpacked { opened, damage })
    }
}

/// Bytes that the browser keeps from now on.
pub(super) fn keep(bytes: &Bytes) -> JsValue {
    let array = Uint8Array::from(&bytes[..]);
    Blob::new_with_buffer_source_sequence(&Array::of1(&array)).map_or_else(Into::into, Into::into)
}
