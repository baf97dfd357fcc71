//! `od`, `hexdump` and `xxd`: bytes as numbers.

use super::{Work, copy::number, options, reason, shown};

/// How a line shows its bytes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DumpFormat {
    /// Numbers of so many bytes in a base; a sign, where there is one.
    Number { bytes: usize, base: u8 },
    /// Letters, with escapes for what is none.
    Letters,
}

impl DumpFormat {
    /// `x1`, `o2`, `d4`, `c`.
    fn read(text: &[u8]) -> Option<Self> {
        let (letter, rest) = text.split_first()?;
        let bytes = match rest {
            b"" => 4,
            [digit @ (b'1' | b'2' | b'4' | b'8')] => usize::from(digit - b'0'),
            _ => return None,
        };
        match letter {
            b'c' if rest.is_empty() => Some(Self::Letters),
            b'o' | b'x' | b'u' | b'd' => Some(Self::Number {
                bytes,
                base: *letter,
            }),
            _ => None,
        }
    }

    const fn bytes(self) -> usize {
        match self {
            Self::Number { bytes, .. } => bytes,
            Self::Letters => 1,
        }
    }

    /// Columns of the longest.
    const fn width(self) -> usize {
        match self {
            Self::Letters => 3,
            Self::Number { bytes, base } => match (base, bytes) {
                (b'x', _) => bytes * 2,
                (b'o', _) => (bytes * 8).div_ceil(3),
                (b'u', 1) => 3,
                (b'd', 1) => 4,
                (b'u', 2) => 5,
                (b'd', 2) => 6,
                (b'u', 4) => 10,
                (b'd', 4) => 11,
                _ => 20,
            },
        }
    }

    fn cell(self, part: &[u8]) -> String {
        let width = self.width();
        let mut eight = [0; 8];
        eight[..part.len()].copy_from_slice(part);
        let value = u64::from_le_bytes(eight);
        match self {
            Self::Letters => letter(part[0]),
            Self::Number { base: b'x', .. } => format!("{value:0width$x}"),
            Self::Number { base: b'o', .. } => format!("{value:0width$o}"),
            Self::Number { base: b'u', .. } => format!("{value:width$}"),
            Self::Number { bytes, .. } => {
                let rest = 64 - bytes * 8;
                format!("{:width$}", (value << rest).cast_signed() >> rest)
            }
        }
    }
}

fn letter(byte: u8) -> String {
    let text = match byte {
        0 => "\\0",
        7 => "\\a",
        8 => "\\b",
        b'\t' => "\\t",
        b'\n' => "\\n",
        11 => "\\v",
        12 => "\\f",
        b'\r' => "\\r",
        b' '..=b'~' => return format!("{:>3}", char::from(byte)),
        _ => return format!("{byte:03o}"),
    };
    format!("{text:>3}")
}

/// Bytes as they can be seen, a dot for the others.
fn seen(part: &[u8]) -> String {
    let seen = |byte: &u8| {
        if (b' '..=b'~').contains(byte) {
            char::from(*byte)
        } else {
            '.'
        }
    };
    part.iter().map(seen).collect()
}

/// The texts that a line names, one behind the other; nothing if none could be read.
fn joined(work: &mut Work<'_>, program: &str, paths: &[&[u8]]) -> (Option<Vec<u8>>, u8) {
    let input = [&b"-"[..]];
    let paths = if paths.is_empty() { &input } else { paths };
    let (mut text, mut status) = (None::<Vec<u8>>, 0);
    for path in paths {
        match work.text(path) {
            Ok(more) => text.get_or_insert_default().extend_from_slice(&more),
            Err(error) => {
                work.complain(program, &format!("{}: {}", shown(path), reason(error)));
                status = 1;
            }
        }
    }
    (text, status)
}

/// `od [-bcvx] [-A d|o|x|n] [-t FORMAT] [-j BYTES] [-N BYTES] [-w BYTES] [FILE…]`.
pub(super) fn od(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "b= c= x= v=output-duplicates A:address-radix t:format j:skip-bytes N:read-bytes \
                 w*width";
    let Some(options) = options::read(work, "od", table, args) else {
        return 1;
    };
    let (format, tail) = match options.value(b't') {
        Some([format @ .., b'z']) => (Some(format), true),
        format => (format, false),
    };
    let kind = match (format, options.last("bcx")) {
        (Some(format), _) => DumpFormat::read(format),
        (None, Some(b'b')) => DumpFormat::read(b"o1"),
        (None, Some(b'c')) => Some(DumpFormat::Letters),
        (None, Some(_)) => DumpFormat::read(b"x2"),
        (None, None) => DumpFormat::read(b"o2"),
    };
    let Some(kind) = kind else {
        let text = shown(format.unwrap_or_default());
        work.complain("od", &format!("invalid type string ‘{text}’"));
        return 1;
    };
    let amount = |letter: u8, usual: usize| options.value(letter).map_or(Some(usual), number);
    let (Some(skip), Some(most), Some(width @ 1..=4_096)) =
        (amount(b'j', 0), amount(b'N', usize::MAX), amount(b'w', 16))
    else {
        work.complain("od", "invalid number of bytes");
        return 1;
    };
    let (text, status) = joined(work, "od", &options.words);
    let Some(text) = text else {
        return status;
    };
    let base = options.value(b'A').unwrap_or(b"o");
    let address = |at: usize| match base {
        b"n" => String::new(),
        b"d" => format!("{at:07}"),
        b"x" => format!("{at:06x}"),
        _ => format!("{at:07o}"),
    };
    let skip = skip.min(text.len());
    let text = &text[skip..skip.saturating_add(most).min(text.len())];
    let full = (width / kind.bytes()) * (kind.width() + 1);
    let line = |at: usize, part: &[u8]| {
        let cells = part
            .chunks(kind.bytes())
            .map(|bytes| format!(" {}", kind.cell(bytes)));
        let cells: String = cells.collect();
        let end = if tail {
            format!("{cells:full$}  >{}<", seen(part))
        } else {
            cells
        };
        format!("{}{end}\n", address(skip + at))
    };
    lines(work, text, width, options.has("v"), line);
    if base != b"n" {
        let end = format!("{}\n", address(skip + text.len()));
        work.out.extend(end.into_bytes());
    }
    status
}

/// Prints each line, a star for those that repeat the one before.
fn lines(
    work: &mut Work<'_>,
    text: &[u8],
    width: usize,
    all: bool,
    line: impl Fn(usize, &[u8]) -> String,
) {
    let (mut last, mut starred) = (&b""[..], false);
    for (place, part) in text.chunks(width).enumerate() {
        if !all && part == last {
            if !std::mem::replace(&mut starred, true) {
                work.out.extend_from_slice(b"*\n");
            }
            continue;
        }
        (last, starred) = (part, false);
        work.out.extend(line(place * width, part).into_bytes());
    }
}

/// `hexdump [-Cv] [-n BYTES] [-s BYTES] [FILE…]`.
pub(super) fn hexdump(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "C=canonical v=no-squeezing n:length s:skip";
    let Some(options) = options::read(work, "hexdump", table, args) else {
        return 1;
    };
    let amount = |letter: u8| options.value(letter).and_then(number);
    let (text, status) = joined(work, "hexdump", &options.words);
    let Some(text) = text else {
        work.complain("hexdump", "all input file arguments failed");
        return status;
    };
    let skip = amount(b's').unwrap_or(0).min(text.len());
    let most = amount(b'n').unwrap_or(usize::MAX);
    let text = &text[skip..skip.saturating_add(most).min(text.len())];
    let canonical = options.has("C");
    let line = |at: usize, part: &[u8]| {
        let at = at + skip;
        if !canonical {
            let words = part.chunks(2).map(|bytes| {
                let high = bytes.get(1).copied().unwrap_or_default();
                format!(" {high:02x}{:02x}", bytes[0])
            });
            return format!("{at:07x}{:40}\n", words.collect::<String>());
        }
        let cell = |(place, byte): (usize, &u8)| {
            let gap = if place == 8 { " " } else { "" };
            format!("{gap}{byte:02x} ")
        };
        let cells: String = part.iter().enumerate().map(cell).collect();
        format!("{at:08x}  {cells:49} |{}|\n", seen(part))
    };
    lines(work, text, 16, options.has("v"), line);
    if !text.is_empty() {
        let end = skip + text.len();
        let end = if canonical {
            format!("{end:08x}\n")
        } else {
            format!("{end:07x}\n")
        };
        work.out.extend(end.into_bytes());
    }
    status
}

/// `xxd [-pru] [-c COLUMNS] [-g BYTES] [-l BYTES] [-s BYTES] [FILE]`.
pub(super) fn xxd(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "p=plain r=revert u=upper c:cols g:groupsize l:len s:seek";
    let Some(options) = options::read(work, "xxd", table, args) else {
        return 1;
    };
    let (text, status) = joined(work, "xxd", &options.words[..options.words.len().min(1)]);
    let Some(text) = text else {
        return 2;
    };
    if options.has("r") {
        let back = if options.has("p") {
            digits(&text)
        } else {
            reverted(&text)
        };
        work.out.extend(back);
        return status;
    }
    let amount = |letter: u8, usual: usize| {
        let given = options.value(letter).and_then(number);
        given.unwrap_or(usual)
    };
    let plain = options.has("p");
    let width = amount(b'c', if plain { 30 } else { 16 }).clamp(1, 4_096);
    let group = amount(b'g', 2).clamp(1, width.max(1));
    let skip = amount(b's', 0).min(text.len());
    let end = skip
        .saturating_add(amount(b'l', usize::MAX))
        .min(text.len());
    let hex = |byte: &u8| {
        if options.has("u") {
            format!("{byte:02X}")
        } else {
            format!("{byte:02x}")
        }
    };
    for (place, part) in text[skip..end].chunks(width).enumerate() {
        let line = if plain {
            part.iter().map(hex).collect::<String>()
        } else {
            let groups = part
                .chunks(group)
                .map(|bytes| bytes.iter().map(hex).collect::<String>());
            let cells = groups.collect::<Vec<_>>().join(" ");
            let full = width * 2 + width.div_ceil(group);
            format!("{:08x}: {cells:full$} {}", skip + place * width, seen(part))
        };
        work.out.extend(format!("{line}\n").into_bytes());
    }
    status
}

/// The bytes that pairs of digits stand for, up to what is none.
fn digits(text: &[u8]) -> Vec<u8> {
    let digits = text.iter().filter(|byte| !byte.is_ascii_whitespace());
    let digits = digits.map_while(|digit| char::from(*digit).to_digit(16));
    let digits: Vec<u32> = digits.collect();
    let pairs = digits.chunks_exact(2);
    pairs
        .map(|pairs| (pairs[0] * 16 + pairs[1]) as u8)
        .collect()
}

/// What a dump was made of.
fn reverted(text: &[u8]) -> Vec<u8> {
    let part = |line: &[u8]| {
        let line = shown(line);
        let cells = line.split_once(": ").map_or("", |(_, rest)| rest);
        let cells = cells.split("  ").next().unwrap_or_default();
        digits(cells.as_bytes())
    };
    text.split(|byte| *byte == b'\n').flat_map(part).collect()
}
