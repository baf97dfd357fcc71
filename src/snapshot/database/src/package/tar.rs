//! tar: files behind headers of 512 bytes, with the long names of GNU and POSIX.

use super::{
    NoDatabase,
    input::Input,
    unpack::{Layer, Step},
};

const BLOCK: usize = 512;

/// The longest description of a file.
const ABOUT_MOST: u64 = 1 << 20;

#[derive(Default)]
pub(super) struct Tar {
    /// A file is open, and so much of it is to come.
    left: Option<u64>,
    /// What fills its last block.
    padding: usize,
    /// What is said of the next file.
    about: About,
}

/// What stands before a file whose header is too small for it.
#[derive(Default)]
struct About {
    /// The kind and length of a description that comes next.
    comes: Option<(u8, usize)>,
    path: Option<String>,
    size: Option<u64>,
}

impl Layer for Tar {
    fn next(&mut self, input: &mut Input) -> Result<Step, NoDatabase> {
        loop {
            if let Some(left) = self.left {
                if left == 0 {
                    self.left = None;
                    return Ok(Step::Ends);
                }
                let Some(bytes) = input.take_some(left)? else {
                    return Ok(Step::More);
                };
                self.left = Some(left - bytes.len() as u64);
                return Ok(Step::Bytes(bytes));
            }
            if input.take(self.padding)?.is_none() {
                return Ok(Step::More);
            }
            self.padding = 0;
            if let Some((kind, length)) = self.about.comes {
                let Some(text) = input.take(length)? else {
                    return Ok(Step::More);
                };
                self.about.comes = None;
                self.padding = padding(length as u64);
                self.about.read(kind, &text)?;
                continue;
            }
            if input.is_over() {
                return Ok(Step::Done);
            }
            let Some(header) = input.take(BLOCK)? else {
                return Ok(Step::More);
            };
            if header.iter().all(|byte| *byte == 0) {
                return Ok(Step::Done);
            }
            if let Some(path) = self.begin(&header)? {
                return Ok(Step::Begins(path));
            }
        }
    }
}

impl Tar {
    /// Reads a header; a file's path if one begins.
    fn begin(&mut self, header: &[u8]) -> Result<Option<String>, NoDatabase> {
        if !is_header(header) {
            return Err(NoDatabase::Damaged);
        }
        let size = number(&header[124..136]).ok_or(NoDatabase::Damaged)?;
        let kind = header[156];
        match kind {
            b'L' | b'x' if size > ABOUT_MOST => return Err(NoDatabase::Damaged),
            b'L' | b'x' => {
                self.about.comes = Some((kind, size as usize));
                return Ok(None);
            }
            // Its holes are left out.
            b'S' => return Err(NoDatabase::Packed("tar -xf FILE")),
            _ => {}
        }
        let About {
            path, size: long, ..
        } = std::mem::take(&mut self.about);
        let size = long.unwrap_or(size);
        self.left = Some(size);
        self.padding = padding(size);
        Ok(Some(path.unwrap_or_else(|| path_in(header))))
    }
}

impl About {
    fn read(&mut self, kind: u8, text: &[u8]) -> Result<(), NoDatabase> {
        if kind == b'L' {
            self.path = Some(until_zero(text));
            return Ok(());
        }
        // POSIX: lines of their length, a key, `=` and a value.
        let mut rest = text;
        while !rest.is_empty() {
            let digits = rest.split(|byte| *byte == b' ').next().unwrap_or_default();
            let length = str::from_utf8(digits)
                .ok()
                .and_then(|digits| digits.parse().ok());
            let line = length.and_then(|length: usize| rest.split_at_checked(length));
            let (line, after) = line
                .filter(|(line, _)| line.len() > digits.len())
                .ok_or(NoDatabase::Damaged)?;
            rest = after;
            let line = String::from_utf8_lossy(&line[digits.len() + 1..]);
            match line.trim_end_matches('\n').split_once('=') {
                Some(("path", path)) => self.path = Some(path.to_owned()),
                Some(("size", size)) => self.size = size.parse().ok(),
                Some((key, _)) if key.starts_with("GNU.sparse.") => {
                    return Err(NoDatabase::Packed("tar -xf FILE"));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// A header's sum tells a tar file, of whichever age.
pub(super) fn is_header(bytes: &[u8]) -> bool {
    let Some(header) = bytes.get(..BLOCK).filter(|header| header[0] != 0) else {
        return false;
    };
    let sum = header.iter().enumerate().map(|(place, byte)| match place {
        148..156 => u64::from(b' '),
        _ => u64::from(*byte),
    });
    number(&header[148..156]) == Some(sum.sum())
}

/// A number in octal digits, or of 256 where those don't suffice.
fn number(field: &[u8]) -> Option<u64> {
    if field[0] & 0x80 != 0 {
        let digits = field[1..].iter();
        return digits
            .into_iter()
            .try_fold(u64::from(field[0] & 0x7f), |number, digit| {
                Some(number.checked_mul(256)? | u64::from(*digit))
            });
    }
    let digits = until_zero(field);
    match digits.trim() {
        "" => Some(0),
        digits => u64::from_str_radix(digits, 8).ok(),
    }
}

fn path_in(header: &[u8]) -> String {
    let name = until_zero(&header[..100]);
    // Only POSIX has a place for the folder.
    match until_zero(&header[345..500]) {
        folder if header[257..263] == *b"ustar\0" && !folder.is_empty() => {
            format!("{folder}/{name}")
        }
        _ => name,
    }
}

fn until_zero(field: &[u8]) -> String {
    let text = field.split(|byte| *byte == 0).next().unwrap_or_default();
    String::from_utf8_lossy(text).into_owned()
}

/// What fills the last block of so many bytes.
const fn padding(size: u64) -> usize {
    (size.wrapping_neg() % BLOCK as u64) as usize
}
