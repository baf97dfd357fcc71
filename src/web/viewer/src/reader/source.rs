//! Reads a browser `Blob` on demand, one byte range at a time.

use bytes::Bytes;
use database::{ByteRange, MissingBytes, PartialFile};
use js_sys::Uint8Array;
use web_sys::{Blob, FileReaderSync};

use super::stream;

/// The size from which a range is read through a stream. Smaller reads leave little garbage.
const MIN_STREAMED_BYTES: u64 = 256 << 10;

/// A file held by the browser, and the ranges that have been read from it.
pub(super) struct BlobSource {
    blob: Blob,
    pub(super) file: PartialFile,
}

/// The error for a file that was removed or modified after the user opened it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FileUnreadable;

impl BlobSource {
    pub(super) fn new(blob: Blob) -> Self {
        // An `f64` represents sizes exactly, far beyond the largest supported file.
        let file = PartialFile::new(blob.size() as u64);
        Self { blob, file }
    }

    pub(super) const fn blob(&self) -> &Blob {
        &self.blob
    }

    /// Reads a byte range from the file.
    pub(super) fn read(&self, span: ByteRange) -> Result<Bytes, FileUnreadable> {
        read(&self.blob, span)
    }

    /// Runs an operation on the file, loading any missing ranges and retrying until it completes.
    pub(super) fn run_with_on_demand_reads<T>(
        &mut self,
        operation: impl FnMut(&PartialFile) -> Result<T, MissingBytes>,
    ) -> Result<T, FileUnreadable> {
        let Self { blob, file } = self;
        file.run_with_reader(|span| read(blob, span), operation)?
            .ok_or(FileUnreadable)
    }
}

/// Reads byte ranges, and returns each with its offset. Uses less memory than `BlobSource::read`.
pub(super) async fn read_ranges(
    blob: &Blob,
    spans: &[ByteRange],
) -> Result<Vec<(u64, Bytes)>, FileUnreadable> {
    let mut chunks = Vec::new();
    for span in spans {
        let streamed = match span.bytes >= MIN_STREAMED_BYTES {
            true => stream::read_to_end(&slice(blob, *span)?).await.ok(),
            false => None,
        };
        let chunk = streamed.map_or_else(|| read(blob, *span), Ok)?;
        if (chunk.len() as u64) < span.bytes {
            return Err(FileUnreadable);
        }
        chunks.push((span.from, chunk));
    }
    Ok(chunks)
}

fn slice(blob: &Blob, span: ByteRange) -> Result<Blob, FileUnreadable> {
    let (from, to) = (span.from as f64, (span.from + span.bytes) as f64);
    blob.slice_with_f64_and_f64(from, to)
        .map_err(|_| FileUnreadable)
}

fn read(blob: &Blob, span: ByteRange) -> Result<Bytes, FileUnreadable> {
    let piece = slice(blob, span)?;
    let reader = FileReaderSync::new().map_err(|_| FileUnreadable)?;
    let read = reader
        .read_as_array_buffer(&piece)
        .map_err(|_| FileUnreadable)?;
    Ok(Bytes::from(Uint8Array::new(&read).to_vec()))
}
