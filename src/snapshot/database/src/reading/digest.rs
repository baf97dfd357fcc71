//! Whether a snapshot is what was saved: its SHA-256, for which all of it must be read in order.

use sha2::{Digest as _, Sha256};

use super::store::DIGEST;
use crate::{Absent, Digest, File, Span, file::all};

/// What a step reads: pieces of a mebibyte.
const PIECES: u64 = 8;
const PIECE: u64 = 1 << 20;

/// A check under way.
#[derive(Default)]
pub(super) struct Check {
    sha: Sha256,
    at: u64,
}

impl Check {
    /// Reads on; gives the result at the end.
    pub(super) fn step(&mut self, file: &File) -> Result<Option<Digest>, Absent> {
        let end = file.bytes().saturating_sub(DIGEST);
        let starts = (0..PIECES).map(|piece| self.at + piece * PIECE);
        let spans = starts.filter(|from| *from < end).map(|from| Span {
            from,
            bytes: PIECE.min(end - from),
        });
        for piece in all(spans, |span| file.read(span))? {
            self.sha.update(&piece);
            self.at += piece.len() as u64;
        }
        if self.at < end {
            return Ok(None);
        }
        let said = file.read(Span {
            from: end,
            bytes: DIGEST,
        })?;
        let is_right = self.sha.clone().finalize()[..] == said[..];
        Ok(Some(if is_right {
            Digest::Right
        } else {
            Digest::Wrong
        }))
    }

    /// Bytes that were read.
    pub(super) const fn bytes(&self) -> u64 {
        self.at
    }
}
