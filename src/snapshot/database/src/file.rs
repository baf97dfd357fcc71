//! A file of which some pieces were read.

use std::collections::BTreeMap;

use bytes::Bytes;

/// A stretch of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    pub from: u64,
    pub bytes: u64,
}

/// Why bytes can't be given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Absent {
    /// They must be read first.
    Wanted(Vec<Span>),
    /// The file ends before them.
    Beyond,
}

/// A file of which some pieces were read.
#[derive(Clone, Debug, Default)]
pub struct File {
    bytes: u64,
    pieces: BTreeMap<u64, Bytes>,
}

impl File {
    /// A file of so many bytes, none of them read.
    pub const fn new(bytes: u64) -> Self {
        Self {
            bytes,
            pieces: BTreeMap::new(),
        }
    }

    /// A file that was read whole.
    pub fn whole(bytes: Bytes) -> Self {
        let mut file = Self::new(bytes.len() as u64);
        file.add(0, bytes);
        file
    }

    /// Its bytes, read or not.
    pub const fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Takes what was read from `from` on.
    pub fn add(&mut self, from: u64, piece: Bytes) {
        let known = self.pieces.get(&from).map_or(0, Bytes::len);
        if piece.len() > known {
            self.pieces.insert(from, piece);
        }
    }

    /// Forgets all that was read.
    pub fn forget(&mut self) {
        self.pieces.clear();
    }

    /// A stretch of the file.
    ///
    /// # Errors
    /// [`Absent`].
    pub fn read(&self, span: Span) -> Result<Bytes, Absent> {
        let end = span.from.checked_add(span.bytes).ok_or(Absent::Beyond)?;
        if end > self.bytes {
            return Err(Absent::Beyond);
        }
        let within = || {
            let (from, piece) = self.pieces.range(..=span.from).next_back()?;
            let start = usize::try_from(span.from - from).ok()?;
            let stop = start.checked_add(usize::try_from(span.bytes).ok()?)?;
            (stop <= piece.len()).then(|| piece.slice(start..stop))
        };
        within().ok_or_else(|| Absent::Wanted(vec![span]))
    }

    /// Asks until all that the question wants was read; then nothing of that is kept. No answer
    /// comes if the file is shorter than it was.
    ///
    /// # Errors
    /// What reading fails with.
    pub fn ask<T, E>(
        &mut self,
        mut read: impl FnMut(Span) -> Result<Bytes, E>,
        mut question: impl FnMut(&Self) -> Result<T, Absent>,
    ) -> Result<Option<T>, E> {
        loop {
            match question(self) {
                Ok(answer) => {
                    self.forget();
                    return Ok(Some(answer));
                }
                Err(Absent::Beyond) => return Ok(None),
                Err(Absent::Wanted(spans)) => {
                    for span in spans {
                        let piece = read(span)?;
                        if (piece.len() as u64) < span.bytes {
                            return Ok(None);
                        }
                        self.add(span.from, piece);
                    }
                }
            }
        }
    }
}

/// Asks for all at once: what isn't there is wanted together.
pub(crate) fn all<T, A>(
    items: impl IntoIterator<Item = T>,
    mut ask: impl FnMut(T) -> Result<A, Absent>,
) -> Result<Vec<A>, Absent> {
    let (mut wanted, mut found) = (Vec::new(), Vec::new());
    for item in items {
        match ask(item) {
            Ok(answer) => found.push(answer),
            Err(Absent::Wanted(spans)) => wanted.extend(spans),
            Err(Absent::Beyond) => return Err(Absent::Beyond),
        }
    }
    if wanted.is_empty() {
        return Ok(found);
    }
    Err(Absent::Wanted(wanted))
}
