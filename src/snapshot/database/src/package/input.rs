//! Bytes on their way through an archive. It must not know what they are.

use bytes::{Bytes, BytesMut};
use flate2::{Crc, Decompress, FlushDecompress, Status};

use super::NoDatabase;

/// The most that comes out at once.
pub(super) const PIECE: usize = 64 << 10;

/// What came and wasn't taken yet.
#[derive(Default)]
pub(super) struct Input {
    bytes: BytesMut,
    ended: bool,
}

impl Input {
    pub(super) fn add(&mut self, piece: &[u8]) {
        self.bytes.extend_from_slice(piece);
    }

    /// Nothing comes any more.
    pub(super) fn end(&mut self) {
        self.ended = true;
    }

    pub(super) const fn has_ended(&self) -> bool {
        self.ended
    }

    /// All was taken, and nothing comes any more.
    pub(super) fn is_over(&self) -> bool {
        self.ended && self.bytes.is_empty()
    }

    /// What is there, to look at.
    pub(super) fn seen(&self) -> &[u8] {
        &self.bytes
    }

    /// The next `count` bytes, once all of them came.
    ///
    /// # Errors
    /// They never come.
    pub(super) fn take(&mut self, count: usize) -> Result<Option<Bytes>, NoDatabase> {
        if self.bytes.len() >= count {
            return Ok(Some(self.bytes.split_to(count).freeze()));
        }
        self.wait()
    }

    /// Some of the next `most` bytes.
    ///
    /// # Errors
    /// None of them comes.
    pub(super) fn take_some(&mut self, most: u64) -> Result<Option<Bytes>, NoDatabase> {
        let most = usize::try_from(most).unwrap_or(usize::MAX);
        match self.bytes.len().min(most).min(PIECE) {
            0 => self.wait(),
            count => self.take(count),
        }
    }

    /// Nothing yet.
    ///
    /// # Errors
    /// Nothing any more.
    pub(super) fn wait<T>(&self) -> Result<Option<T>, NoDatabase> {
        if self.ended {
            return Err(NoDatabase::EndsEarly);
        }
        Ok(None)
    }
}

/// What a packed stream gives next.
pub(super) enum Inflated {
    More,
    Bytes(Bytes),
    End,
}

/// A packed stream, and the checksum of what came out of it.
pub(super) struct Inflate {
    stream: Decompress,
    sum: Crc,
    ended: bool,
}

impl Default for Inflate {
    fn default() -> Self {
        Self {
            stream: Decompress::new(false),
            sum: Crc::new(),
            ended: false,
        }
    }
}

impl Inflate {
    /// Unpacks on.
    ///
    /// # Errors
    /// It is damaged, or ends too early.
    pub(super) fn next(&mut self, input: &mut Input) -> Result<Inflated, NoDatabase> {
        while !self.ended {
            let mut out = Vec::with_capacity(PIECE);
            let before = self.stream.total_in();
            let status = self
                .stream
                .decompress_vec(&input.bytes, &mut out, FlushDecompress::None)
                .map_err(|_| NoDatabase::Damaged)?;
            let taken = (self.stream.total_in() - before) as usize;
            let _taken = input.bytes.split_to(taken);
            self.ended = status == Status::StreamEnd;
            if !out.is_empty() {
                self.sum.update(&out);
                return Ok(Inflated::Bytes(out.into()));
            }
            if input.bytes.is_empty() && !self.ended {
                return input.wait().map(|_: Option<()>| Inflated::More);
            }
            if taken == 0 && !self.ended {
                return Err(NoDatabase::Damaged);
            }
        }
        Ok(Inflated::End)
    }

    /// The checksum of all that came out.
    pub(super) fn sum(&self) -> u32 {
        self.sum.sum()
    }

    /// How many bytes went in and came out.
    pub(super) fn counts(&self) -> (u64, u64) {
        (self.stream.total_in(), self.stream.total_out())
    }
}
