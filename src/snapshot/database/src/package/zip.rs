//! A streaming zip decoder. It relies on each file's local header and ignores the central
//! directory.

use flate2::Crc;

use super::{
    NoDatabase,
    input::{InflateStep, Inflater, InputBuffer, MAX_CHUNK_BYTES},
    unpack::{ArchiveDecoder, DecoderStep},
};

const LOCAL_HEADER_SIGNATURE: &[u8] = b"PK\x03\x04";
const DESCRIPTOR_SIGNATURE: &[u8] = b"PK\x07\x08";
/// The maximum size of a data descriptor: a signature, a CRC-32 and two 64-bit sizes.
const MAX_DESCRIPTOR_BYTES: usize = 24;

#[derive(Default)]
pub(super) struct ZipDecoder {
    state: ZipState,
}

#[derive(Default)]
enum ZipState {
    #[default]
    Header,
    /// Expects the file name and extra field that follow a local header.
    NameAndExtra(Header),
    Stored(Stored),
    Deflated(Box<Inflater>, Header),
    Done,
}

#[derive(Clone, Copy)]
struct Header {
    /// Whether the CRC-32 and sizes are in a data descriptor after the file data.
    has_descriptor: bool,
    is_deflated: bool,
    crc: u32,
    size: u32,
    name_and_extra_lengths: (usize, usize),
}

/// The progress through a file that is stored without compression.
struct Stored {
    header: Header,
    crc: Crc,
    bytes_read: u64,
    /// The number of bytes left, or `None` if the size is only in the data descriptor.
    remaining: Option<u64>,
}

impl ArchiveDecoder for ZipDecoder {
    fn next(&mut self, input: &mut InputBuffer) -> Result<DecoderStep, NoDatabase> {
        loop {
            match &mut self.state {
                ZipState::Header => {
                    // The files end at the central directory or at the end of the input.
                    let signature = input.buffered().get(..4);
                    let is_central_directory = signature.is_some_and(|signature| {
                        signature != LOCAL_HEADER_SIGNATURE && signature.starts_with(b"PK")
                    });
                    if input.is_exhausted() || is_central_directory {
                        self.state = ZipState::Done;
                        continue;
                    }
                    let Some(header) = input.take_exact(30)? else {
                        return Ok(DecoderStep::NeedInput);
                    };
                    self.state = ZipState::NameAndExtra(read_header(&header)?);
                }
                ZipState::NameAndExtra(header) => {
                    let Some(names) = input.take_exact(
                        header.name_and_extra_lengths.0 + header.name_and_extra_lengths.1,
                    )?
                    else {
                        return Ok(DecoderStep::NeedInput);
                    };
                    let (path, extra) = names.split_at(header.name_and_extra_lengths.0);
                    let path = String::from_utf8_lossy(path).replace('\\', "/");
                    self.state = initial_state_for_file_data(*header, extra);
                    return Ok(DecoderStep::FileStart(path));
                }
                ZipState::Stored(stored) => match stored.next(input)? {
                    DecoderStep::FileEnd => {
                        self.state = ZipState::Header;
                        return Ok(DecoderStep::FileEnd);
                    }
                    step => return Ok(step),
                },
                ZipState::Deflated(inflate, header) => match inflate.next(input)? {
                    InflateStep::NeedInput => return Ok(DecoderStep::NeedInput),
                    InflateStep::Bytes(bytes) => return Ok(DecoderStep::Bytes(bytes)),
                    InflateStep::End => {
                        let crc = inflate.crc();
                        if header.has_descriptor {
                            let sizes = inflate.total_in_and_out();
                            if !skip_descriptor(input, crc, sizes)? {
                                return Ok(DecoderStep::NeedInput);
                            }
                        } else if header.crc != crc {
                            return Err(NoDatabase::Damaged);
                        }
                        self.state = ZipState::Header;
                        return Ok(DecoderStep::FileEnd);
                    }
                },
                ZipState::Done => return Ok(DecoderStep::Done),
            }
        }
    }
}

fn read_header(header: &[u8]) -> Result<Header, NoDatabase> {
    let u16_at = |at: usize| u16::from_le_bytes([header[at], header[at + 1]]);
    let u32_at = |at: usize| u32::from(u16_at(at)) | u32::from(u16_at(at + 2)) << 16;
    if !header.starts_with(LOCAL_HEADER_SIGNATURE) {
        return Err(NoDatabase::Damaged);
    }
    let (flags, method) = (u16_at(6), u16_at(8));
    if flags & 1 != 0 {
        return Err(NoDatabase::Encrypted("7z x FILE"));
    }
    if !matches!(method, 0 | 8) {
        return Err(NoDatabase::Packed("7z x FILE"));
    }
    Ok(Header {
        has_descriptor: flags & 8 != 0,
        is_deflated: method == 8,
        crc: u32_at(14),
        size: u32_at(18),
        name_and_extra_lengths: (usize::from(u16_at(26)), usize::from(u16_at(28))),
    })
}

fn initial_state_for_file_data(header: Header, extra: &[u8]) -> ZipState {
    if header.is_deflated {
        return ZipState::Deflated(Box::default(), header);
    }
    let is_zip64 = header.size == u32::MAX;
    let size = zip64_compressed_size(extra).filter(|_| is_zip64);
    let remaining = size.unwrap_or(u64::from(header.size));
    ZipState::Stored(Stored {
        header,
        crc: Crc::new(),
        bytes_read: 0,
        remaining: (!header.has_descriptor).then_some(remaining),
    })
}

/// Returns the compressed size from the Zip64 extra field (ID 1), where it is the second number.
/// Files over 4 GiB need this field.
fn zip64_compressed_size(mut extra: &[u8]) -> Option<u64> {
    loop {
        let (head, rest) = extra.split_at_checked(4)?;
        let length = usize::from(u16::from_le_bytes([head[2], head[3]]));
        let (data, rest) = rest.split_at_checked(length)?;
        if head[..2] == [1, 0] {
            let size = data.get(8..16)?.try_into().ok()?;
            return Some(u64::from_le_bytes(size));
        }
        extra = rest;
    }
}

impl Stored {
    fn next(&mut self, input: &mut InputBuffer) -> Result<DecoderStep, NoDatabase> {
        let count = match self.remaining {
            Some(0) if self.crc.sum() == self.header.crc => return Ok(DecoderStep::FileEnd),
            Some(0) => return Err(NoDatabase::Damaged),
            Some(remaining) => remaining,
            None => match self.bytes_before_descriptor(input)? {
                Some(0) => return Ok(DecoderStep::FileEnd),
                Some(count) => count,
                None => return Ok(DecoderStep::NeedInput),
            },
        };
        let Some(bytes) = input.take_up_to(count)? else {
            return Ok(DecoderStep::NeedInput);
        };
        self.crc.update(&bytes);
        self.bytes_read += bytes.len() as u64;
        self.remaining = self
            .remaining
            .map(|remaining| remaining - bytes.len() as u64);
        Ok(DecoderStep::Bytes(bytes))
    }

    /// For an uncompressed zip entry of unknown size, returns how many buffered bytes are certainly
    /// file data. Returns `Some(0)` after consuming the data descriptor that ends the entry, and
    /// `None` if more input is needed.
    fn bytes_before_descriptor(&self, input: &mut InputBuffer) -> Result<Option<u64>, NoDatabase> {
        let buffered = input.buffered();
        if buffered.len() < MAX_DESCRIPTOR_BYTES && !input.has_ended() {
            return Ok(None);
        }
        if buffered.starts_with(DESCRIPTOR_SIGNATURE) {
            // The signature can occur in file data, so the CRC and sizes must match too.
            if let Some(length) =
                descriptor_length(buffered, self.crc.sum(), (self.bytes_read, self.bytes_read))
            {
                let _descriptor = input.take_exact(length)?;
                return Ok(Some(0));
            }
            return Ok(Some(1));
        }
        let buffered = &buffered[..buffered.len().min(MAX_CHUNK_BYTES)];
        let next = buffered
            .windows(4)
            .position(|signature| signature == DESCRIPTOR_SIGNATURE);
        match next.unwrap_or(buffered.len().saturating_sub(3)) {
            0 => input.need_more_input_or_fail(),
            count => Ok(Some(count as u64)),
        }
    }
}

/// Verifies and consumes a file's data descriptor. Returns `false` if more input is needed.
fn skip_descriptor(
    input: &mut InputBuffer,
    crc: u32,
    sizes: (u64, u64),
) -> Result<bool, NoDatabase> {
    if input.buffered().len() < MAX_DESCRIPTOR_BYTES && !input.has_ended() {
        return Ok(false);
    }
    let length = descriptor_length(input.buffered(), crc, sizes).ok_or(NoDatabase::Damaged)?;
    input.take_exact(length).map(|taken| taken.is_some())
}

/// Returns the length of the data descriptor at the start of `bytes`, or `None` if it doesn't match
/// the given CRC and sizes. The signature is optional, and the sizes may take 4 or 8 bytes each, so
/// both layouts are tried.
fn descriptor_length(
    bytes: &[u8],
    crc: u32,
    (compressed, uncompressed): (u64, u64),
) -> Option<usize> {
    let signature = if bytes.starts_with(DESCRIPTOR_SIGNATURE) {
        4
    } else {
        0
    };
    let short = [crc, compressed as u32, uncompressed as u32].map(u32::to_le_bytes);
    let long = [compressed, uncompressed].map(u64::to_le_bytes);
    let rest = &bytes[signature..];
    if rest.starts_with(short.as_flattened()) {
        return Some(signature + 12);
    }
    let is_long = rest.starts_with(&short[0]) && rest[4..].starts_with(long.as_flattened());
    is_long.then_some(signature + 20)
}
