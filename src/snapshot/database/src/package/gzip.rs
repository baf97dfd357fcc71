//! gzip: one file, packed in one or more parts (RFC 1952).

use super::{
    NoDatabase,
    input::{Inflate, Inflated, Input},
    unpack::{Layer, Step},
};

/// The longest header that is taken for one: 64 KiB of additions, and names.
const HEADER_MOST: usize = 80 << 10;

#[derive(Default)]
pub(super) struct Gzip {
    at: At,
    inflate: Inflate,
    has_begun: bool,
}

#[derive(Clone, Copy, Default)]
enum At {
    #[default]
    Header,
    Data,
    /// Checksum and length.
    Sum,
    Next,
    Over,
}

impl Layer for Gzip {
    fn next(&mut self, input: &mut Input) -> Result<Step, NoDatabase> {
        loop {
            match self.at {
                At::Header => {
                    let Some(length) = header(input.seen()) else {
                        if input.seen().len() > HEADER_MOST {
                            return Err(NoDatabase::Damaged);
                        }
                        return input.wait().map(|_: Option<()>| Step::More);
                    };
                    let _header = input.take(length)?;
                    (self.at, self.inflate) = (At::Data, Inflate::default());
                    if !std::mem::replace(&mut self.has_begun, true) {
                        return Ok(Step::Begins(String::new()));
                    }
                }
                At::Data => match self.inflate.next(input)? {
                    Inflated::More => return Ok(Step::More),
                    Inflated::Bytes(bytes) => return Ok(Step::Bytes(bytes)),
                    Inflated::End => self.at = At::Sum,
                },
                At::Sum => {
                    let Some(sum) = input.take(8)? else {
                        return Ok(Step::More);
                    };
                    if sum[..4] != self.inflate.sum().to_le_bytes() {
                        return Err(NoDatabase::Damaged);
                    }
                    self.at = At::Next;
                }
                At::Next if input.seen().len() < 2 && !input.has_ended() => return Ok(Step::More),
                At::Next if input.seen().starts_with(b"\x1f\x8b") => self.at = At::Header,
                // Whatever else follows is none of it, as for gzip itself.
                At::Next => {
                    self.at = At::Over;
                    return Ok(Step::Ends);
                }
                At::Over => return Ok(Step::Done),
            }
        }
    }
}

/// How long a header is, once it is there.
fn header(bytes: &[u8]) -> Option<usize> {
    let flags = *bytes.get(3)?;
    let mut length = 10;
    if flags & 4 != 0 {
        let added = bytes.get(length..length + 2)?;
        length += 2 + usize::from(u16::from_le_bytes([added[0], added[1]]));
    }
    // The file's name, and a comment.
    for flag in [8, 16] {
        if flags & flag != 0 {
            length += 1 + bytes.get(length..)?.iter().position(|byte| *byte == 0)?;
        }
    }
    length += usize::from(flags & 2);
    (length <= bytes.len()).then_some(length)
}
