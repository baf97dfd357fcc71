//! The record in each of the first two pages, of which the newer sound one says where all begins.

use std::fmt;

use super::{HEADER, number, word};

/// What bbolt calls its files.
pub const MAGIC: u32 = 0xED0C_DAED;
/// The only version of the format.
pub const VERSION: u32 = 2;
/// Bytes of a meta record that its checksum is over.
pub const META: usize = 56;
/// No free pages are written down.
pub const NO_FREELIST: u64 = u64::MAX;

/// Why a file is no database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImageError {
    /// It does not begin as one.
    Invalid,
    /// It is of another version.
    Version,
    /// Both meta pages are damaged.
    Checksum,
    /// It ends before its second page.
    TooSmall,
    /// There is nothing in it, and it cannot be written to.
    Empty,
}

impl fmt::Display for ImageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Invalid => "invalid database",
            Self::Version => "version mismatch",
            Self::Checksum => "checksum error",
            Self::TooSmall => "file size too small",
            Self::Empty => "bad file descriptor",
        })
    }
}

/// What a meta page says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meta {
    pub page_size: usize,
    pub root: u64,
    pub freelist: u64,
    /// One past the highest page in use.
    pub high_water: u64,
    /// The number of the transaction that wrote it.
    pub transaction: u64,
}

impl Meta {
    /// Reads the record of a meta page.
    ///
    /// # Errors
    /// [`ImageError`].
    pub fn read(page: &[u8]) -> Result<Self, ImageError> {
        let record = Self::validated(page)?;
        let page_size = word(record, 8).and_then(|size| usize::try_from(size).ok());
        let page_size = page_size.filter(|size| (512..=1 << 16).contains(size));
        let at = |at| number(record, at).ok_or(ImageError::Invalid);
        Ok(Self {
            page_size: page_size.ok_or(ImageError::Invalid)?,
            root: at(16)?,
            freelist: at(32)?,
            high_water: at(40)?,
            transaction: at(48)?,
        })
    }

    /// Returns the page size of a record that bbolt would accept, even if that size is unusable.
    pub fn declared_page_size(page: &[u8]) -> Option<usize> {
        usize::try_from(word(Self::validated(page).ok()?, 8)?).ok()
    }

    /// Returns the record if its magic number, version and checksum are valid.
    fn validated(page: &[u8]) -> Result<&[u8], ImageError> {
        let record = page.get(HEADER..HEADER + META + 8);
        let record = record.ok_or(ImageError::Invalid)?;
        if word(record, 0) != Some(MAGIC) {
            return Err(ImageError::Invalid);
        }
        if word(record, 4) != Some(VERSION) {
            return Err(ImageError::Version);
        }
        if number(record, META) != Some(fnv(&record[..META])) {
            return Err(ImageError::Checksum);
        }
        Ok(record)
    }

    /// Of both records the one that counts.
    ///
    /// # Errors
    /// What is wrong with the first one if both are damaged.
    pub fn newer(
        first: Result<Self, ImageError>,
        second: Result<Self, ImageError>,
    ) -> Result<Self, ImageError> {
        match (first, second) {
            (Ok(first), Ok(second)) if first.transaction < second.transaction => Ok(second),
            (Ok(meta), _) | (Err(_), Ok(meta)) => Ok(meta),
            (Err(error), Err(_)) => Err(error),
        }
    }
}

/// FNV-1a in 64 bits, bbolt's checksum of a meta record.
pub fn fnv(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3)
    })
}
