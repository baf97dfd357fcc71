//! zip, read from its beginning: each file's own header is enough, the list at the end isn't used.

use flate2::Crc;

use super::{
    NoDatabase,
    input::{Inflate, Inflated, Input, PIECE},
    unpack::{Layer, Step},
};

const FILE: &[u8] = b"PK\x03\x04";
const DESCRIPTOR: &[u8] = b"PK\x07\x08";
/// The longest descriptor: its sign, a checksum and two long sizes.
const DESCRIPTOR_MOST: usize = 24;

#[derive(Default)]
pub(super) struct Zip {
    at: At,
}

#[derive(Default)]
enum At {
    #[default]
    Header,
    /// Names and additions of this many bytes follow the header.
    Names(Header),
    Stored(Stored),
    Packed(Box<Inflate>, Header),
    Over,
}

#[derive(Clone, Copy)]
struct Header {
    /// Checksum and sizes stand behind the file.
    is_described: bool,
    is_packed: bool,
    sum: u32,
    size: u32,
    names: (usize, usize),
}

/// A file that isn't packed.
struct Stored {
    header: Header,
    sum: Crc,
    came: u64,
    /// What is to come, if that is known.
    left: Option<u64>,
}

impl Layer for Zip {
    fn next(&mut self, input: &mut Input) -> Result<Step, NoDatabase> {
        loop {
            match &mut self.at {
                At::Header => {
                    // The list of all files ends them, and so does the end.
                    let sign = input.seen().get(..4);
                    let is_list = sign.is_some_and(|sign| sign != FILE && sign.starts_with(b"PK"));
                    if input.is_over() || is_list {
                        self.at = At::Over;
                        continue;
                    }
                    let Some(header) = input.take(30)? else {
                        return Ok(Step::More);
                    };
                    self.at = At::Names(read_header(&header)?);
                }
                At::Names(header) => {
                    let Some(names) = input.take(header.names.0 + header.names.1)? else {
                        return Ok(Step::More);
                    };
                    let (path, added) = names.split_at(header.names.0);
                    let path = String::from_utf8_lossy(path).replace('\\', "/");
                    self.at = begin(*header, added);
                    return Ok(Step::Begins(path));
                }
                At::Stored(stored) => match stored.next(input)? {
                    Step::Ends => {
                        self.at = At::Header;
                        return Ok(Step::Ends);
                    }
                    step => return Ok(step),
                },
                At::Packed(inflate, header) => match inflate.next(input)? {
                    Inflated::More => return Ok(Step::More),
                    Inflated::Bytes(bytes) => return Ok(Step::Bytes(bytes)),
                    Inflated::End => {
                        let sum = inflate.sum();
                        if header.is_described {
                            let counts = inflate.counts();
                            if !skip_descriptor(input, sum, counts)? {
                                return Ok(Step::More);
                            }
                        } else if header.sum != sum {
                            return Err(NoDatabase::Damaged);
                        }
                        self.at = At::Header;
                        return Ok(Step::Ends);
                    }
                },
                At::Over => return Ok(Step::Done),
            }
        }
    }
}

fn read_header(header: &[u8]) -> Result<Header, NoDatabase> {
    let half = |at: usize| u16::from_le_bytes([header[at], header[at + 1]]);
    let word = |at: usize| u32::from(half(at)) | u32::from(half(at + 2)) << 16;
    if !header.starts_with(FILE) {
        return Err(NoDatabase::Damaged);
    }
    let (flags, method) = (half(6), half(8));
    if flags & 1 != 0 {
        return Err(NoDatabase::Encrypted("7z x FILE"));
    }
    if !matches!(method, 0 | 8) {
        return Err(NoDatabase::Packed("7z x FILE"));
    }
    Ok(Header {
        is_described: flags & 8 != 0,
        is_packed: method == 8,
        sum: word(14),
        size: word(18),
        names: (usize::from(half(26)), usize::from(half(28))),
    })
}

fn begin(header: Header, added: &[u8]) -> At {
    if header.is_packed {
        return At::Packed(Box::default(), header);
    }
    let is_long = header.size == u32::MAX;
    let size = long_size(added).filter(|_| is_long);
    let left = size.unwrap_or(u64::from(header.size));
    At::Stored(Stored {
        header,
        sum: Crc::new(),
        came: 0,
        left: Some(left).filter(|_| !header.is_described),
    })
}

/// The packed size of a file beyond 4 GiB: the second number of the addition 1.
fn long_size(mut added: &[u8]) -> Option<u64> {
    loop {
        let (head, rest) = added.split_at_checked(4)?;
        let length = usize::from(u16::from_le_bytes([head[2], head[3]]));
        let (data, rest) = rest.split_at_checked(length)?;
        if head[..2] == [1, 0] {
            let size = data.get(8..16)?.try_into().ok()?;
            return Some(u64::from_le_bytes(size));
        }
        added = rest;
    }
}

impl Stored {
    fn next(&mut self, input: &mut Input) -> Result<Step, NoDatabase> {
        let count = match self.left {
            Some(0) if self.sum.sum() == self.header.sum => return Ok(Step::Ends),
            Some(0) => return Err(NoDatabase::Damaged),
            Some(left) => left,
            None => match self.until_descriptor(input)? {
                Some(0) => return Ok(Step::Ends),
                Some(count) => count,
                None => return Ok(Step::More),
            },
        };
        let Some(bytes) = input.take_some(count)? else {
            return Ok(Step::More);
        };
        self.sum.update(&bytes);
        self.came += bytes.len() as u64;
        self.left = self.left.map(|left| left - bytes.len() as u64);
        Ok(Step::Bytes(bytes))
    }

    /// How many bytes surely belong to the file, whose descriptor alone tells where it ends. None
    /// of them if that was it.
    fn until_descriptor(&self, input: &mut Input) -> Result<Option<u64>, NoDatabase> {
        let seen = input.seen();
        if seen.len() < DESCRIPTOR_MOST && !input.has_ended() {
            return Ok(None);
        }
        if seen.starts_with(DESCRIPTOR) {
            // A file may hold the sign: only the right numbers make it a descriptor.
            if let Some(length) = descriptor(seen, self.sum.sum(), (self.came, self.came)) {
                let _descriptor = input.take(length)?;
                return Ok(Some(0));
            }
            return Ok(Some(1));
        }
        let seen = &seen[..seen.len().min(PIECE)];
        let next = seen.windows(4).position(|sign| sign == DESCRIPTOR);
        match next.unwrap_or(seen.len().saturating_sub(3)) {
            0 => input.wait(),
            count => Ok(Some(count as u64)),
        }
    }
}

/// Takes a file's descriptor, once it is there.
fn skip_descriptor(input: &mut Input, sum: u32, counts: (u64, u64)) -> Result<bool, NoDatabase> {
    if input.seen().len() < DESCRIPTOR_MOST && !input.has_ended() {
        return Ok(false);
    }
    let length = descriptor(input.seen(), sum, counts).ok_or(NoDatabase::Damaged)?;
    input.take(length).map(|taken| taken.is_some())
}

/// How long the descriptor of a file is that has this sum and these sizes, packed and unpacked. Its
/// sign may be missing; its sizes take 4 or 8 bytes, and nothing says which.
fn descriptor(bytes: &[u8], sum: u32, (packed, unpacked): (u64, u64)) -> Option<usize> {
    let sign = if bytes.starts_with(DESCRIPTOR) { 4 } else { 0 };
    let short = [sum, packed as u32, unpacked as u32].map(u32::to_le_bytes);
    let long = [packed, unpacked].map(u64::to_le_bytes);
    let rest = &bytes[sign..];
    if rest.starts_with(short.as_flattened()) {
        return Some(sign + 12);
    }
    let is_long = rest.starts_with(&short[0]) && rest[4..].starts_with(long.as_flattened());
    is_long.then_some(sign + 20)
}
