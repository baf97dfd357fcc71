//! `cut`, `tr`, `base64` and `tee`: text changed byte by byte.

use base64::{Engine as _, engine::general_purpose::STANDARD};

use super::{Begun, Piece, Tool, ends::owned};
use crate::{Work, options, quoted, reason, shown};

/// `cut -d C -f LIST`, `cut -c LIST`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cut {
    /// Fields, with what parts them; else bytes.
    between: Option<u8>,
    /// From and to, counted from 1.
    ranges: Vec<(usize, usize)>,
    others: bool,
    /// Lines without a field are left out.
    strict: bool,
    joint: Vec<u8>,
}

pub(crate) fn cut(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "d:delimiter f:fields c:characters b:bytes s=only-delimited ^=complement \
                 ~:output-delimiter | n=";
    let options = options::read(work, "cut", table, args)?;
    let fields = options.value(b'f');
    let list = fields.or(options.value(b'c')).or(options.value(b'b'));
    let lists = options
        .given
        .iter()
        .filter(|(letter, _)| b"fcb".contains(letter));
    if lists.count() > 1 {
        work.misused("cut", "only one list may be specified");
        return None;
    }
    let Some(list) = list else {
        let text = "you must specify a list of bytes, characters, or fields";
        work.misused("cut", text);
        return None;
    };
    let between = options.value(b'd').unwrap_or(b"\t");
    if between.len() > 1 {
        work.misused("cut", "the delimiter must be a single character");
        return None;
    }
    let between = between.first().copied().unwrap_or_default();
    let ranges: Option<Vec<(usize, usize)>> = list.split(|byte| *byte == b',').map(range).collect();
    let Some(ranges) = ranges else {
        let text = format!("invalid field value ‘{}’", shown(list));
        work.misused("cut", &text);
        return None;
    };
    let joint = options.value(b'~').map(<[u8]>::to_vec);
    let cut = Cut {
        between: fields.map(|_| between),
        ranges,
        others: options.has("^"),
        strict: options.has("s"),
        joint: joint.unwrap_or_else(|| fields.map_or(Vec::new(), |_| vec![between])),
    };
    Some((Tool::Cut(cut), owned(&options)))
}

/// `2`, `2-`, `-3` or `2-3`.
fn range(text: &[u8]) -> Option<(usize, usize)> {
    let text = std::str::from_utf8(text).ok()?;
    let number = |text: &str| text.parse::<usize>().ok().filter(|number| *number > 0);
    match text.split_once('-') {
        None => number(text).map(|place| (place, place)),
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
    pub(super) fn take(&self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        let Piece::Text(text) = piece else {
            return true;
        };
        for line in text.split_inclusive(|byte| *byte == b'\n') {
            self.line(work, line.strip_suffix(b"\n").unwrap_or(line));
        }
        true
    }

    fn line(&self, work: &mut Work<'_>, line: &[u8]) {
        let wanted = |place: usize| {
            let place = place + 1;
            let inside = |(low, high): &(usize, usize)| (*low..=*high).contains(&place);
            self.ranges.iter().any(inside) != self.others
        };
        let parts: Vec<&[u8]> = match self.between {
            Some(sign) if !line.contains(&sign) => {
                if !self.strict {
                    work.out.extend_from_slice(line);
                    work.out.push(b'\n');
                }
                return;
            }
            Some(sign) => line.split(|byte| *byte == sign).collect(),
            None => line.chunks(1).collect(),
        };
        let kept = parts.iter().enumerate().filter(|(place, _)| wanted(*place));
        let kept: Vec<&[u8]> = kept.map(|(_, bytes)| *bytes).collect();
        work.out.extend_from_slice(&kept.join(&self.joint[..]));
        work.out.push(b'\n');
    }
}

/// `tr [-cds] SET [SET]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tr {
    /// What each byte becomes; `None` is left out.
    becomes: Vec<Option<u8>>,
    /// Bytes that follow each other once.
    once: Vec<bool>,
    last: Option<u8>,
}

pub(crate) fn tr(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "c=complement C= d=delete s=squeeze-repeats t=truncate-set1";
    let options = options::read(work, "tr", table, args)?;
    let (deletes, squeezes) = (options.has("d"), options.has("s"));
    let least = if deletes != squeezes { 1 } else { 2 };
    if options.words.len() < least {
        let text = match options.words.first() {
            None => "missing operand".to_owned(),
            Some(one) => format!("missing operand after ‘{}’", shown(one)),
        };
        work.misused("tr", &text);
        return None;
    }
    let mut first = set(options.words[0], 0);
    if options.has("cC") {
        first = (0..=u8::MAX).filter(|byte| !first.contains(byte)).collect();
    }
    let second = options.words.get(1).map(|word| set(word, first.len()));
    if options.has("t") && !deletes {
        first.truncate(second.as_ref().map_or(first.len(), Vec::len));
    }
    let mut tr = Tr {
        becomes: (0..=u8::MAX).map(Some).collect(),
        once: vec![false; 256],
        last: None,
    };
    match &second {
        _ if deletes => first
            .iter()
            .for_each(|byte| tr.becomes[usize::from(*byte)] = None),
        Some(second) => {
            let Some(last) = second.last() else {
                work.complain("tr", "when not truncating set1, string2 must be non-empty");
                return None;
            };
            for (place, byte) in first.iter().enumerate() {
                let to = second.get(place).unwrap_or(last);
                tr.becomes[usize::from(*byte)] = Some(*to);
            }
        }
        None => {}
    }
    if squeezes {
        for byte in second.as_ref().unwrap_or(&first) {
            tr.once[usize::from(*byte)] = true;
        }
    }
    Some((Tool::Tr(Box::new(tr)), Vec::new()))
}

/// The bytes of a set such as `a-z`, `[:upper:]` or `\n`; `[x*]` fills up to a count.
fn set(text: &[u8], count: usize) -> Vec<u8> {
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
        let low = one(&mut rest);
        if rest.len() > 1 && rest[0] == b'-' {
            rest = &rest[1..];
            let high = one(&mut rest);
            bytes.extend(low..=high);
        } else {
            bytes.push(low);
        }
    }
    bytes
}

/// One byte of a set, which may be written with a backslash.
fn one(rest: &mut &[u8]) -> u8 {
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
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        let Piece::Text(text) = piece else {
            return true;
        };
        for byte in text {
            let Some(byte) = self.becomes[usize::from(*byte)] else {
                continue;
            };
            if self.last == Some(byte) && self.once[usize::from(byte)] {
                continue;
            }
            self.last = Some(byte);
            work.out.push(byte);
        }
        true
    }
}

/// `base64 [-d] [-w COLUMNS]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Base64 {
    decodes: bool,
    /// `-i`: what is no letter of it is passed over.
    tolerant: bool,
    columns: usize,
    text: Vec<u8>,
    pub(super) failed: bool,
}

pub(crate) fn base64(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let table = "d=decode D=decode w:wrap i=ignore-garbage";
    let options = options::read(work, "base64", table, args)?;
    let columns = options.value(b'w').map(shown);
    let columns = columns.map_or(Some(76), |column| column.parse().ok());
    let Some(columns) = columns else {
        work.complain("base64", "invalid wrap size");
        return None;
    };
    let base64 = Base64 {
        decodes: options.has("dD"),
        tolerant: options.has("i"),
        columns,
        ..Base64::default()
    };
    Some((Tool::Base64(base64), owned(&options)))
}

impl Base64 {
    pub(super) fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        match piece {
            Piece::Begin(_) => {}
            Piece::Text(text) => self.text.extend_from_slice(text),
            Piece::End => {
                let text = std::mem::take(&mut self.text);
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
        let coded = STANDARD.encode(text).into_bytes();
        if self.columns == 0 {
            return work.out.extend(coded);
        }
        for line in coded.chunks(self.columns) {
            work.out.extend_from_slice(line);
            work.out.push(b'\n');
        }
    }

    /// What is whole comes out, even where the rest is none.
    fn decode(&mut self, work: &mut Work<'_>, text: &[u8]) {
        let known = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/=".contains(byte);
        let kept = |byte: &u8| *byte != b'\n' && (!self.tolerant || known(byte));
        let text: Vec<u8> = text.iter().copied().filter(kept).collect();
        for group in text.chunks(4) {
            match STANDARD.decode(group) {
                Ok(bytes) => work.out.extend(bytes),
                Err(_) => {
                    let short = group.split(|byte| *byte == b'=').next().unwrap_or_default();
                    let whole = base64::engine::general_purpose::STANDARD_NO_PAD.decode(short);
                    work.out.extend(whole.unwrap_or_default());
                    work.complain("base64", "invalid input");
                    self.failed = true;
                    return;
                }
            }
        }
    }
}

/// `tee [-a] FILE…`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tee {
    paths: Vec<Vec<u8>>,
}

pub(crate) fn tee(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let options = options::read(work, "tee", "a=append | i=ignore-interrupts", args)?;
    let mut paths = owned(&options);
    paths.retain(|path| {
        let old = work.files.read(path).unwrap_or_default();
        let begun = if options.has("a") {
            old
        } else {
            bytes::Bytes::new()
        };
        let opened = work.files.write(path, begun);
        if let Err(error) = opened {
            work.complain("tee", &format!("{}: {}", shown(path), reason(error)));
        }
        opened.is_ok()
    });
    Some((Tool::Tee(Tee { paths }), Vec::new()))
}

impl Tee {
    pub(super) fn take(&self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        if let Piece::Text(text) = piece {
            work.out.extend_from_slice(text);
            for path in &self.paths {
                let old = work.files.read(path).unwrap_or_default();
                if let Err(error) = work.files.write(path, [&old, text].concat()) {
                    let text = format!("{}: {}", quoted(path), reason(error));
                    work.complain("tee", &text);
                }
            }
        }
        true
    }
}
