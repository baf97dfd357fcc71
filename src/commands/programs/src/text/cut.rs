//! The byte-oriented utilities `cut`, `tr`, `base64` and `tee`.

use base64::{Engine as _, engine::general_purpose::STANDARD};

use super::{InputEvent, ProgramState, StartedProgram, cat_head_tail::owned_operands};
use crate::{Work, lossy_text, options, strerror};

/// The settings of a running `cut -d SEP -f LIST` or `cut -c LIST`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cut {
    /// The field delimiter, or `None` if bytes are selected instead of fields.
    delimiter: Option<u8>,
    /// The selected ranges, inclusive and counted from 1.
    ranges: Vec<(usize, usize)>,
    complement: bool,
    /// Whether lines without a delimiter are skipped (`-s`).
    only_delimited: bool,
    output_delimiter: Vec<u8>,
}

pub(crate) fn cut(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let table = "d:delimiter f:fields c:characters b:bytes s=only-delimited ^=complement \
                 ~:output-delimiter | n=";
    let options = options::parse_options(work, "cut", table, args)?;
    let fields = options.value(b'f');
    let list = fields.or(options.value(b'c')).or(options.value(b'b'));
    let lists = options
        .given
        .iter()
        .filter(|(letter, _)| b"fcb".contains(letter));
    if lists.count() > 1 {
        work.print_usage_error("cut", "only one list may be specified");
        return None;
    }
    let Some(list) = list else {
        let text = "you must specify a list of bytes, characters, or fields";
        work.print_usage_error("cut", text);
        return None;
    };
    let delimiter = options.value(b'd').unwrap_or(b"\t");
    if delimiter.len() > 1 {
        work.print_usage_error("cut", "the delimiter must be a single character");
        return None;
    }
    let delimiter = delimiter.first().copied().unwrap_or_default();
    let ranges: Option<Vec<(usize, usize)>> =
        list.split(|byte| *byte == b',').map(parse_range).collect();
    let Some(ranges) = ranges else {
        let text = format!("invalid field value ‘{}’", lossy_text(list));
        work.print_usage_error("cut", &text);
        return None;
    };
    let output_delimiter = options.value(b'~').map(<[u8]>::to_vec);
    let cut = Cut {
        delimiter: fields.map(|_| delimiter),
        ranges,
        complement: options.has_any("^"),
        only_delimited: options.has_any("s"),
        output_delimiter: output_delimiter
            .unwrap_or_else(|| fields.map_or(Vec::new(), |_| vec![delimiter])),
    };
    Some((ProgramState::Cut(cut), owned_operands(&options)))
}

/// Parses `2`, `2-`, `-3` or `2-3` into an inclusive range.
fn parse_range(text: &[u8]) -> Option<(usize, usize)> {
    let text = std::str::from_utf8(text).ok()?;
    let number = |text: &str| text.parse::<usize>().ok().filter(|number| *number > 0);
    match text.split_once('-') {
        None => number(text).map(|position| (position, position)),
        Some(("", "")) => None,
        Some((low, high)) => {
            let low = if low.is_empty() { 1 } else { number(low)? };
            let high = if high.is_empty() {
                usize::MAX
            } else {
                number(high)?
            };
            (low <= high).then_some((low, high))
        }
    }
}

impl Cut {
    pub(super) fn feed(&self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        let InputEvent::Text(text) = event else {
            return true;
        };
        for line in text.split_inclusive(|byte| *byte == b'\n') {
            self.cut_line(work, line.strip_suffix(b"\n").unwrap_or(line));
        }
        true
    }

    fn cut_line(&self, work: &mut Work<'_>, line: &[u8]) {
        let is_selected = |index: usize| {
            let index = index + 1;
            let inside = |(low, high): &(usize, usize)| (*low..=*high).contains(&index);
            self.ranges.iter().any(inside) != self.complement
        };
        let parts: Vec<&[u8]> = match self.delimiter {
            Some(delimiter) if !line.contains(&delimiter) => {
                if !self.only_delimited {
                    work.out.extend_from_slice(line);
                    work.out.push(b'\n');
                }
                return;
            }
            Some(delimiter) => line.split(|byte| *byte == delimiter).collect(),
            None => line.chunks(1).collect(),
        };
        let selected = parts
            .iter()
            .enumerate()
            .filter(|(index, _)| is_selected(*index));
        let selected: Vec<&[u8]> = selected.map(|(_, bytes)| *bytes).collect();
        work.out
            .extend_from_slice(&selected.join(&self.output_delimiter[..]));
        work.out.push(b'\n');
    }
}

/// The state of a running `tr [-cds] SET [SET]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tr {
    /// The replacement for each byte value. `None` deletes the byte.
    translation: Vec<Option<u8>>,
    /// For each byte value, whether a run of it is squeezed into one byte (`-s`).
    squeezed: Vec<bool>,
    previous_byte: Option<u8>,
}

pub(crate) fn tr(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let table = "c=complement C= d=delete s=squeeze-repeats t=truncate-set1";
    let options = options::parse_options(work, "tr", table, args)?;
    let (deletes, squeezes) = (options.has_any("d"), options.has_any("s"));
    let min_operands = if deletes != squeezes { 1 } else { 2 };
    if options.operands.len() < min_operands {
        let text = match options.operands.first() {
            None => "missing operand".to_owned(),
            Some(one) => format!("missing operand after ‘{}’", lossy_text(one)),
        };
        work.print_usage_error("tr", &text);
        return None;
    }
    let mut first = expand_tr_set(options.operands[0], 0);
    if options.has_any("cC") {
        first = (0..=u8::MAX).filter(|byte| !first.contains(byte)).collect();
    }
    let second = options
        .operands
        .get(1)
        .map(|operand| expand_tr_set(operand, first.len()));
    if options.has_any("t") && !deletes {
        first.truncate(second.as_ref().map_or(first.len(), Vec::len));
    }
    let mut tr = Tr {
        translation: (0..=u8::MAX).map(Some).collect(),
        squeezed: vec![false; 256],
        previous_byte: None,
    };
    match &second {
        _ if deletes => first
            .iter()
            .for_each(|byte| tr.translation[usize::from(*byte)] = None),
        Some(second) => {
            let Some(last) = second.last() else {
                work.print_error("tr", "when not truncating set1, string2 must be non-empty");
                return None;
            };
            for (index, byte) in first.iter().enumerate() {
                let to = second.get(index).unwrap_or(last);
                tr.translation[usize::from(*byte)] = Some(*to);
            }
        }
        None => {}
    }
    if squeezes {
        for byte in second.as_ref().unwrap_or(&first) {
            tr.squeezed[usize::from(*byte)] = true;
        }
    }
    Some((ProgramState::Tr(Box::new(tr)), Vec::new()))
}

/// Expands a `tr` set such as `a-z`, `[:upper:]` or `\n` into its bytes. `[x*]` repeats `x` until
/// the set has `count` bytes.
fn expand_tr_set(text: &[u8], count: usize) -> Vec<u8> {
    let (mut bytes, mut rest) = (Vec::new(), text);
    while !rest.is_empty() {
        if rest.starts_with(b"[:")
            && let Some(length) = rest.windows(2).position(|bytes| bytes == b":]")
        {
            let class = |byte: &u8| match &rest[2..length] {
                b"lower" => byte.is_ascii_lowercase(),
                b"upper" => byte.is_ascii_uppercase(),
                b"alpha" => byte.is_ascii_alphabetic(),
                b"digit" => byte.is_ascii_digit(),
                b"alnum" => byte.is_ascii_alphanumeric(),
                b"space" => byte.is_ascii_whitespace() || *byte == 11,
                b"blank" => b" \t".contains(byte),
                b"punct" => byte.is_ascii_punctuation(),
                b"cntrl" => byte.is_ascii_control(),
                b"print" => (b' '..=b'~').contains(byte),
                b"graph" => byte.is_ascii_graphic(),
                b"xdigit" => byte.is_ascii_hexdigit(),
                _ => false,
            };
            bytes.extend((0..=u8::MAX).filter(class));
            rest = &rest[length + 2..];
            continue;
        }
        if let [b'[', byte, b'*', b']', ..] = rest {
            let missing = count.saturating_sub(bytes.len());
            bytes.extend(std::iter::repeat_n(*byte, missing));
            rest = &rest[4..];
            continue;
        }
        let low = consume_byte_from_tr_set(&mut rest);
        if rest.len() > 1 && rest[0] == b'-' {
            rest = &rest[1..];
            let high = consume_byte_from_tr_set(&mut rest);
            bytes.extend(low..=high);
        } else {
            bytes.push(low);
        }
    }
    bytes
}

/// Consumes one byte or backslash escape from a `tr` set, and returns its value.
fn consume_byte_from_tr_set(rest: &mut &[u8]) -> u8 {
    let first = rest[0];
    *rest = &rest[1..];
    let (b'\\', Some(escape)) = (first, rest.first()) else {
        return first;
    };
    if escape.is_ascii_digit() {
        let octal = |byte: &&u8| (b'0'..=b'7').contains(*byte);
        let length = rest.iter().take(3).take_while(octal).count();
        let digits = rest[..length].iter();
        let value = digits.fold(0u32, |value, byte| value * 8 + u32::from(byte - b'0'));
        *rest = &rest[length.max(1)..];
        return value as u8;
    }
    *rest = &rest[1..];
    match escape {
        b'n' => b'\n',
        b't' => b'\t',
        b'r' => b'\r',
        b'a' => 7,
        b'b' => 8,
        b'f' => 12,
        b'v' => 11,
        _ => *escape,
    }
}

impl Tr {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        let InputEvent::Text(text) = event else {
            return true;
        };
        for byte in text {
            let Some(byte) = self.translation[usize::from(*byte)] else {
                continue;
            };
            if self.previous_byte == Some(byte) && self.squeezed[usize::from(byte)] {
                continue;
            }
            self.previous_byte = Some(byte);
            work.out.push(byte);
        }
        true
    }
}

/// The state of a running `base64 [-d] [-w COLUMNS]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Base64 {
    decodes: bool,
    /// Whether characters outside the base64 alphabet are skipped when decoding (`-i`).
    ignore_garbage: bool,
    wrap_width: usize,
    input: Vec<u8>,
    pub(super) failed: bool,
}

pub(crate) fn base64(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let table = "d=decode D=decode w:wrap i=ignore-garbage";
    let options = options::parse_options(work, "base64", table, args)?;
    let columns = options.value(b'w').map(lossy_text);
    let columns = columns.map_or(Some(76), |column| column.parse().ok());
    let Some(columns) = columns else {
        work.print_error("base64", "invalid wrap size");
        return None;
    };
    let base64 = Base64 {
        decodes: options.has_any("dD"),
        ignore_garbage: options.has_any("i"),
        wrap_width: columns,
        ..Base64::default()
    };
    Some((ProgramState::Base64(base64), owned_operands(&options)))
}

impl Base64 {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        match event {
            InputEvent::Begin(_) => {}
            InputEvent::Text(text) => self.input.extend_from_slice(text),
            InputEvent::End => {
                let text = std::mem::take(&mut self.input);
                if self.decodes {
                    self.decode(work, &text);
                } else {
                    self.encode(work, &text);
                }
            }
        }
        true
    }

    fn encode(&self, work: &mut Work<'_>, text: &[u8]) {
        let encoded = STANDARD.encode(text).into_bytes();
        if self.wrap_width == 0 {
            return work.out.extend(encoded);
        }
        for line in encoded.chunks(self.wrap_width) {
            work.out.extend_from_slice(line);
            work.out.push(b'\n');
        }
    }

    /// Decodes the base64 in `text` to standard output. If `text` is invalid, prints the part that
    /// could be decoded, followed by an error.
    fn decode(&mut self, work: &mut Work<'_>, text: &[u8]) {
        let is_base64 = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/=".contains(byte);
        let should_keep = |byte: &u8| *byte != b'\n' && (!self.ignore_garbage || is_base64(byte));
        let text: Vec<u8> = text.iter().copied().filter(should_keep).collect();
        for group in text.chunks(4) {
            match STANDARD.decode(group) {
                Ok(bytes) => work.out.extend(bytes),
                Err(_) => {
                    let unpadded = group.split(|byte| *byte == b'=').next().unwrap_or_default();
                    let decoded = base64::engine::general_purpose::STANDARD_NO_PAD.decode(unpadded);
                    work.out.extend(decoded.unwrap_or_default());
                    work.print_error("base64", "invalid input");
                    self.failed = true;
                    return;
                }
            }
        }
    }
}

/// The output files of a running `tee [-a] FILE…`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tee {
    paths: Vec<Vec<u8>>,
    /// Whether a file could not be opened or written.
    pub(super) failed: bool,
}

pub(crate) fn tee(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let options = options::parse_options(work, "tee", "a=append | i=ignore-interrupts", args)?;
    let mut paths = owned_operands(&options);
    let count = paths.len();
    paths.retain(|path| {
        let old = work.files.read(path).unwrap_or_default();
        let initial = if options.has_any("a") {
            old
        } else {
            bytes::Bytes::new()
        };
        let opened = work.files.write(path, initial);
        if let Err(error) = opened {
            work.print_error("tee", &format!("{}: {}", lossy_text(path), strerror(error)));
        }
        opened.is_ok()
    });
    let failed = paths.len() < count;
    Some((ProgramState::Tee(Tee { paths, failed }), Vec::new()))
}

impl Tee {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        if let InputEvent::Text(text) = event {
            work.out.extend_from_slice(text);
            self.paths.retain(|path| {
                let old = work.files.read(path).unwrap_or_default();
                let written = work.files.write(path, [&old, text].concat());
                if let Err(error) = written {
                    work.print_error("tee", &format!("{}: {}", lossy_text(path), strerror(error)));
                    self.failed = true;
                }
                written.is_ok()
            });
        }
        true
    }
}
