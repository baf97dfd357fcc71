//! Letters of a text, and sets of them: what one step of a pattern takes.

/// Some of all letters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Set {
    /// Those of ASCII, one bit each.
    ascii: u128,
    /// Others, from one to another; or all but these.
    wide: Vec<(u32, u32)>,
    not: bool,
}

/// The letter that stands there, and its bytes. What is no letter in UTF-8 is one of its own.
pub(super) fn letter(text: &[u8], at: usize) -> Option<(u32, usize)> {
    let first = *text.get(at)?;
    let length = match first {
        0..0x80 => return Some((u32::from(first), 1)),
        0xc2..=0xdf => 2,
        0xe0..=0xef => 3,
        0xf0..=0xf4 => 4,
        _ => 1,
    };
    let read = text.get(at..at + length).map(std::str::from_utf8);
    let read = read.and_then(|result| result.ok()?.chars().next());
    Some(read.map_or((0x11_0000 + u32::from(first), 1), |letter| {
        (u32::from(letter), length)
    }))
}

impl Set {
    /// Those of ASCII that are meant, and all others if so.
    pub(super) fn of(holds: impl Fn(u8) -> bool, others: bool) -> Self {
        let ascii = (0..128).filter(|byte| holds(*byte));
        Self {
            ascii: ascii.fold(0, |all, byte| all | 1 << byte),
            wide: Vec::new(),
            not: others,
        }
    }

    pub(super) fn range(low: u32, high: u32) -> Self {
        let mut set = Self::of(|byte| (low..=high).contains(&u32::from(byte)), false);
        if high >= 128 {
            set.wide.push((low.max(128), high));
        }
        set
    }

    pub(super) const fn ascii(&self) -> u128 {
        self.ascii
    }

    pub(super) fn has(&self, letter: u32) -> bool {
        if letter < 128 {
            return self.ascii >> letter & 1 == 1;
        }
        let named = |pair: &(u32, u32)| (pair.0..=pair.1).contains(&letter);
        self.wide.iter().any(named) != self.not
    }

    pub(super) fn add(&mut self, more: Self) {
        self.ascii |= more.ascii;
        self.wide.extend(more.wide);
        self.not |= more.not;
    }

    pub(super) fn inverted(mut self) -> Self {
        self.ascii = !self.ascii;
        self.not = !self.not;
        self
    }

    /// With the other case of each letter.
    pub(super) fn folded(&self) -> Self {
        let has = |byte: u8| self.has(u32::from(byte));
        let ascii = |byte: u8| has(byte.to_ascii_lowercase()) || has(byte.to_ascii_uppercase());
        let mut set = Self::of(ascii, self.not);
        for (low, high) in &self.wide {
            set.wide.push((*low, *high));
            if let Some(letter) = char::from_u32(*low).filter(|_| low == high) {
                let cases = letter.to_lowercase().chain(letter.to_uppercase());
                set.wide
                    .extend(cases.map(|letter| (u32::from(letter), u32::from(letter))));
            }
        }
        set
    }
}

/// The letters of `alpha` and its like.
pub(super) fn class(name: &[u8]) -> Option<Set> {
    let holds: fn(u8) -> bool = match name {
        b"alpha" => |byte| byte.is_ascii_alphabetic(),
        b"digit" => |byte| byte.is_ascii_digit(),
        b"alnum" => |byte| byte.is_ascii_alphanumeric(),
        b"upper" => |byte| byte.is_ascii_uppercase(),
        b"lower" => |byte| byte.is_ascii_lowercase(),
        b"space" => |byte| byte.is_ascii_whitespace() || byte == 11,
        b"blank" => |byte| byte == b' ' || byte == b'\t',
        b"punct" => |byte| byte.is_ascii_punctuation(),
        b"print" => |byte| (b' '..=b'~').contains(&byte),
        b"graph" => |byte| byte.is_ascii_graphic(),
        b"cntrl" => |byte| byte.is_ascii_control(),
        b"xdigit" => |byte| byte.is_ascii_hexdigit(),
        _ => return None,
    };
    let others = matches!(name, b"alpha" | b"alnum" | b"print" | b"graph");
    Some(Set::of(holds, others))
}
