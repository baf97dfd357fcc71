//! `od`, `hexdump` and `xxd`, which print the bytes of a file as numbers.

use super::{Work, copy::parse_size, lossy_text, options, strerror};

/// The output format of `od`, as selected by `-t`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DumpFormat {
    /// Integers that are `bytes` wide. `base` is the type letter: `o` (octal), `x` (hex), `u`
    /// (unsigned decimal) or `d` (signed decimal).
    Number { bytes: usize, base: u8 },
    /// Characters, with escapes or octal codes for unprintable bytes.
    Chars,
}

impl DumpFormat {
    /// Parses an `od -t` type string such as `x1`, `o2`, `d4` or `c`.
    fn parse(text: &[u8]) -> Option<Self> {
        let (type_char, rest) = text.split_first()?;
        let bytes = match rest {
            b"" => 4,
            [digit @ (b'1' | b'2' | b'4' | b'8')] => usize::from(digit - b'0'),
            _ => return None,
        };
        match type_char {
            b'c' if rest.is_empty() => Some(Self::Chars),
            b'o' | b'x' | b'u' | b'd' => Some(Self::Number {
                bytes,
                base: *type_char,
            }),
            _ => None,
        }
    }

    const fn bytes(self) -> usize {
        match self {
            Self::Number { bytes, .. } => bytes,
            Self::Chars => 1,
        }
    }

    /// Returns the number of columns that the widest value needs.
    const fn width(self) -> usize {
        match self {
            Self::Chars => 3,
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

    fn format_cell(self, part: &[u8]) -> String {
        let width = self.width();
        let mut eight = [0; 8];
        eight[..part.len()].copy_from_slice(part);
        let value = u64::from_le_bytes(eight);
        match self {
            Self::Chars => format_char(part[0]),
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

fn format_char(byte: u8) -> String {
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

/// Converts bytes to text, replacing everything except printable ASCII with a dot.
fn printable_text(part: &[u8]) -> String {
    let printable = |byte: &u8| {
        if (b' '..=b'~').contains(byte) {
            char::from(*byte)
        } else {
            '.'
        }
    };
    part.iter().map(printable).collect()
}

/// Concatenates the given files, or reads standard input if there are none. Returns the data, or
/// `None` if no file could be read, and the exit status.
fn read_inputs(work: &mut Work<'_>, program: &str, paths: &[&[u8]]) -> (Option<Vec<u8>>, u8) {
    let input = [&b"-"[..]];
    let paths = if paths.is_empty() { &input } else { paths };
    let (mut text, mut status) = (None::<Vec<u8>>, 0);
    for path in paths {
        match work.read_file_or_device(path) {
            Ok(more) => text.get_or_insert_default().extend_from_slice(&more),
            Err(error) => {
                work.print_error(
                    program,
                    &format!("{}: {}", lossy_text(path), strerror(error)),
                );
                status = 1;
            }
        }
    }
    (text, status)
}

/// Implements `od [-bcvx] [-A d|o|x|n] [-t FORMAT] [-j BYTES] [-N BYTES] [-w BYTES] [FILE…]`.
pub(super) fn od(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "b= c= x= v=output-duplicates A:address-radix t:format j:skip-bytes N:read-bytes \
                 w*width";
    let Some(options) = options::parse_options(work, "od", table, args) else {
        return 1;
    };
    let (format, shows_text) = match options.value(b't') {
        Some([format @ .., b'z']) => (Some(format), true),
        format => (format, false),
    };
    let kind = match (format, options.last_of("bcx")) {
        (Some(format), _) => DumpFormat::parse(format),
        (None, Some(b'b')) => DumpFormat::parse(b"o1"),
        (None, Some(b'c')) => Some(DumpFormat::Chars),
        (None, Some(_)) => DumpFormat::parse(b"x2"),
        (None, None) => DumpFormat::parse(b"o2"),
    };
    let Some(kind) = kind else {
        let text = lossy_text(format.unwrap_or_default());
        work.print_error("od", &format!("invalid type string ‘{text}’"));
        return 1;
    };
    let amount = |flag: u8, default_value: usize| {
        options.value(flag).map_or(Some(default_value), parse_size)
    };
    let (Some(skip), Some(limit), Some(width @ 1..=4_096)) =
        (amount(b'j', 0), amount(b'N', usize::MAX), amount(b'w', 16))
    else {
        work.print_error("od", "invalid number of bytes");
        return 1;
    };
    let (text, status) = read_inputs(work, "od", &options.operands);
    let Some(text) = text else {
        return status;
    };
    let base = options.value(b'A').unwrap_or(b"o");
    let address = |offset: usize| match base {
        b"n" => String::new(),
        b"d" => format!("{offset:07}"),
        b"x" => format!("{offset:06x}"),
        _ => format!("{offset:07o}"),
    };
    let skip = skip.min(text.len());
    let text = work.take_bytes(&text, skip, limit);
    let full = (width / kind.bytes()) * (kind.width() + 1);
    let line = |offset: usize, part: &[u8]| {
        let cells = part
            .chunks(kind.bytes())
            .map(|bytes| format!(" {}", kind.format_cell(bytes)));
        let cells: String = cells.collect();
        let end = if shows_text {
            format!("{cells:full$}  >{}<", printable_text(part))
        } else {
            cells
        };
        format!("{}{end}\n", address(skip + offset))
    };
    print_dump_lines(work, text, width, options.has_any("v"), line);
    if base != b"n" {
        let end = format!("{}\n", address(skip + text.len()));
        work.out.extend(end.into_bytes());
    }
    status
}

/// Prints `text` in lines of `width` bytes. Unless `show_duplicates` is set, consecutive repeats of
/// a line are replaced by a single `*`.
fn print_dump_lines(
    work: &mut Work<'_>,
    text: &[u8],
    width: usize,
    show_duplicates: bool,
    format_line: impl Fn(usize, &[u8]) -> String,
) {
    let (mut last, mut starred) = (&b""[..], false);
    for (index, part) in text.chunks(width).enumerate() {
        if !show_duplicates && part == last {
            if !std::mem::replace(&mut starred, true) {
                work.out.extend_from_slice(b"*\n");
            }
            continue;
        }
        (last, starred) = (part, false);
        work.out
            .extend(format_line(index * width, part).into_bytes());
    }
}

/// Implements `hexdump [-Cv] [-n BYTES] [-s BYTES] [FILE…]`.
pub(super) fn hexdump(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "C=canonical v=no-squeezing n:length s:skip";
    let Some(options) = options::parse_options(work, "hexdump", table, args) else {
        return 1;
    };
    let amount = |flag: u8| options.value(flag).and_then(parse_size);
    let (text, status) = read_inputs(work, "hexdump", &options.operands);
    let Some(text) = text else {
        work.print_error("hexdump", "all input file arguments failed");
        return status;
    };
    let skip = amount(b's').unwrap_or(0).min(text.len());
    let limit = amount(b'n').unwrap_or(usize::MAX);
    let text = work.take_bytes(&text, skip, limit);
    let canonical = options.has_any("C");
    let line = |offset: usize, part: &[u8]| {
        let offset = offset + skip;
        if !canonical {
            let words = part.chunks(2).map(|bytes| {
                let high = bytes.get(1).copied().unwrap_or_default();
                format!(" {high:02x}{:02x}", bytes[0])
            });
            return format!("{offset:07x}{:40}\n", words.collect::<String>());
        }
        let cell = |(index, byte): (usize, &u8)| {
            let gap = if index == 8 { " " } else { "" };
            format!("{gap}{byte:02x} ")
        };
        let cells: String = part.iter().enumerate().map(cell).collect();
        format!("{offset:08x}  {cells:49} |{}|\n", printable_text(part))
    };
    print_dump_lines(work, text, 16, options.has_any("v"), line);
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

/// Implements `xxd [-pru] [-c COLUMNS] [-g BYTES] [-l BYTES] [-s BYTES] [FILE]`.
pub(super) fn xxd(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "p=plain r=revert u=upper c:cols g:groupsize l:len s:seek";
    let Some(options) = options::parse_options(work, "xxd", table, args) else {
        return 1;
    };
    let (text, status) = read_inputs(
        work,
        "xxd",
        &options.operands[..options.operands.len().min(1)],
    );
    let Some(text) = text else {
        return 2;
    };
    if options.has_any("r") {
        let decoded = if options.has_any("p") {
            decode_hex(&text)
        } else {
            decode_xxd_dump(&text)
        };
        work.out.extend(decoded);
        return status;
    }
    let amount = |flag: u8, default_value: usize| {
        let given = options.value(flag).and_then(parse_size);
        given.unwrap_or(default_value)
    };
    let plain = options.has_any("p");
    let columns = amount(b'c', if plain { 30 } else { 16 });
    let width = columns.clamp(1, 4_096);
    let group = amount(b'g', 2).clamp(1, width.max(1));
    let skip = amount(b's', 0).min(text.len());
    let text_to_dump = work.take_bytes(&text, skip, amount(b'l', usize::MAX));
    if columns.min(text_to_dump.len()) > width {
        work.reached_limit = Some(crate::Limit::Columns);
    }
    let hex = |byte: &u8| {
        if options.has_any("u") {
            format!("{byte:02X}")
        } else {
            format!("{byte:02x}")
        }
    };
    for (index, part) in text_to_dump.chunks(width).enumerate() {
        let line = if plain {
            part.iter().map(hex).collect::<String>()
        } else {
            let groups = part
                .chunks(group)
                .map(|bytes| bytes.iter().map(hex).collect::<String>());
            let cells = groups.collect::<Vec<_>>().join(" ");
            let full = width * 2 + width.div_ceil(group);
            format!(
                "{:08x}: {cells:full$} {}",
                skip + index * width,
                printable_text(part)
            )
        };
        work.out.extend(format!("{line}\n").into_bytes());
    }
    status
}

/// Decodes pairs of hex digits, skipping whitespace and stopping at any other character.
fn decode_hex(text: &[u8]) -> Vec<u8> {
    let digits = text.iter().filter(|byte| !byte.is_ascii_whitespace());
    let digits = digits.map_while(|digit| char::from(*digit).to_digit(16));
    let digits: Vec<u32> = digits.collect();
    let pairs = digits.as_chunks().0.iter();
    pairs.map(|[high, low]| (high * 16 + low) as u8).collect()
}

/// Converts an `xxd` dump back to the original bytes, for `xxd -r`.
fn decode_xxd_dump(text: &[u8]) -> Vec<u8> {
    let part = |line: &[u8]| {
        let line = lossy_text(line);
        let cells = line.split_once(": ").map_or("", |(_, rest)| rest);
        let cells = cells.split("  ").next().unwrap_or_default();
        decode_hex(cells.as_bytes())
    };
    text.split(|byte| *byte == b'\n').flat_map(part).collect()
}
