//! A file that the browser has, read piece by piece as it is asked for.

use bytes::Bytes;
use database::{Absent, File, Span};
use js_sys::Uint8Array;
use web_sys::{Blob, FileReaderSync};

/// A file, and what is read of it.
pub(super) struct Source {
    blob: Blob,
    pub(super) file: File,
}

/// The file is gone, or was changed since it was brought.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Gone;

impl Source {
    pub(super) fn new(blob: Blob) -> Self {
        // Sizes are exact far beyond the largest file that is read.
        let file = File::new(blob.size() as u64);
        Self { blob, file }
    }

    pub(super) const fn blob(&self) -> &Blob {
        &self.blob
    }

    /// Reads a stretch.
    pub(super) fn read(&self, span: Span) -> Result<Bytes, Gone> {
        read(&self.blob, span)
    }

    /// Asks until all that is wanted was read.
    pub(super) fn ask<T>(
        &mut self,
        question: impl FnMut(&File) -> Result<T, Absent>,
    ) -> Result<T, Gone> {
        let Self { blob, file } = self;
        file.ask(|span| read(blob, span), question)?.ok_or(Gone)
    }
}

fn read(blob: &Blob, span: Span) -> Result<Bytes, Gone> {
    let (from, to) = (span.from as f64, (span.from + span.bytes) as f64);
    let piece = blob.slice_with_f64_and_f64(from, to).map_err(|_| Gone)?;
    let reader = FileReaderSync::new().map_err(|_| Gone)?;
    let read = reader.read_as_array_buffer(&piece).map_err(|_| Gone)?;
    Ok(Bytes::from(Uint8Array::new(&read).to_vec()))
}
