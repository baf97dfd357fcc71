//! POSIX's regular expressions, basic and extended, read as GNU's grep reads them. It must not know
//! how they are matched.

use super::{
    letters::{Set, class, letter},
    pattern::Style,
};

/// Brackets within brackets, and signs of repetition in a row, at most.
const DEPTH_MAX: usize = 100;

/// Repetitions that a pattern may ask for (`RE_DUP_MAX`).
const TIMES_MAX: usize = 32_767;

/// A place between two bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Edge {
    LineStart,
    LineEnd,
    WordStart,
    WordEnd,
    /// `\b`
    Word,
    /// `\B`
    NoWord,
    NotBehindWord,
    NotBeforeWord,
    /// Behind a newline too, and before one.
    EachStart,
    EachEnd,
    /// The end, or before the newline that is the last.
    LastEnd,
}

/// Letters beyond ASCII belong to words.
pub(super) const fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || byte >= 128
}

impl Edge {
    pub(super) fn is_at(self, text: &[u8], at: usize) -> bool {
        let before = at > 0 && is_word(text[at - 1]);
        let behind = text.get(at).is_some_and(|byte| is_word(*byte));
        match self {
            Self::LineStart => at == 0,
            Self::LineEnd => at == text.len(),
            Self::WordStart => !before && behind,
            Self::WordEnd => before && !behind,
            Self::Word => before != behind,
            Self::NoWord => before == behind,
            Self::NotBehindWord => !before,
            Self::NotBeforeWord => !behind,
            Self::EachStart => at == 0 || text[at - 1] == b'\n',
            Self::EachEnd => text.get(at).is_none_or(|byte| *byte == b'\n'),
            Self::LastEnd => at == text.len() || text[at..] == *b"\n",
        }
    }
}

/// A pattern, read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Node {
    Letter(Set),
    Edge(Edge),
    Concat(Vec<Self>),
    Alternation(Vec<Self>),
    /// What stands in the brackets of this number, from 0.
    Group(usize, Box<Self>),
    /// At least so often, and at most; rather seldom than often if so.
    Repeat(Box<Self>, usize, Option<usize>, bool),
    /// What the group of this number took, once more.
    Backreference(usize),
}

impl Node {
    /// The same where `^` and `$` stand at each newline too.
    pub(super) fn by_lines(self) -> Self {
        let all = |nodes: Vec<Self>| nodes.into_iter().map(Self::by_lines).collect();
        match self {
            Self::Edge(Edge::LineStart) => Self::Edge(Edge::EachStart),
            Self::Edge(Edge::LineEnd) => Self::Edge(Edge::EachEnd),
            Self::Concat(nodes) => Self::Concat(all(nodes)),
            Self::Alternation(nodes) => Self::Alternation(all(nodes)),
            Self::Group(group, inner) => Self::Group(group, Box::new(inner.by_lines())),
            Self::Repeat(inner, least, most, seldom) => {
                Self::Repeat(Box::new(inner.by_lines()), least, most, seldom)
            }
            other => other,
        }
    }
}

/// Reads a pattern; the error is grep's, and so are the signs that it warns of.
pub(super) fn parse(
    text: &[u8],
    style: Style,
    warned: &mut Vec<&'static str>,
) -> Result<Node, &'static str> {
    let mut parser = Parser {
        text,
        at: 0,
        style,
        depth: 0,
        groups: 0,
        warned,
    };
    if style.fixed {
        return Ok(Node::Concat(
            letters(text).map(|letter| parser.letter(letter)).collect(),
        ));
    }
    let node = parser.alternation()?;
    if parser.at < text.len() {
        return Err("Unmatched ) or \\)");
    }
    Ok(node)
}

fn letters(text: &[u8]) -> impl Iterator<Item = u32> {
    let mut at = 0;
    std::iter::from_fn(move || {
        let (letter, length) = letter(text, at)?;
        at += length;
        Some(letter)
    })
}

/// How often: at least, and at most.
type Repetition = Option<(usize, Option<usize>)>;

struct Parser<'a> {
    text: &'a [u8],
    at: usize,
    style: Style,
    depth: usize,
    /// Brackets opened so far.
    groups: usize,
    /// Signs of repetition with nothing before them.
    warned: &'a mut Vec<&'static str>,
}

impl Parser<'_> {
    fn letter(&self, letter: u32) -> Node {
        self.set(Set::range(letter, letter))
    }

    fn byte(&self, byte: u8) -> Node {
        self.letter(u32::from(byte))
    }

    fn set(&self, set: Set) -> Node {
        Node::Letter(if self.style.folds { set.folded() } else { set })
    }

    fn peek(&self, ahead: usize) -> Option<u8> {
        self.text.get(self.at + ahead).copied()
    }

    /// The sign that stands here, and its length: `(`, say, which a basic pattern writes `\(`.
    fn sign(&self) -> Option<(u8, usize)> {
        match (self.peek(0)?, self.peek(1)) {
            (b'*', _) => Some((b'*', 1)),
            (sign @ (b'(' | b')' | b'|' | b'{' | b'+' | b'?'), _) if self.style.extended => {
                Some((sign, 1))
            }
            (b'\\', Some(sign @ (b'(' | b')' | b'|' | b'{' | b'+' | b'?')))
                if !self.style.extended =>
            {
                Some((sign, 2))
            }
            _ => None,
        }
    }

    fn eat(&mut self, wanted: u8) -> bool {
        match self.sign() {
            Some((sign, length)) if sign == wanted => {
                self.at += length;
                true
            }
            _ => false,
        }
    }

    fn alternation(&mut self) -> Result<Node, &'static str> {
        let mut ways = vec![self.concatenation()?];
        while self.eat(b'|') {
            ways.push(self.concatenation()?);
        }
        Ok(Node::Alternation(ways))
    }

    /// Up to the next `|`, `)` or the end.
    fn concatenation(&mut self) -> Result<Node, &'static str> {
        let mut row = Vec::new();
        // Whether a sign of repetition has something before it.
        let mut begun = false;
        while self.at < self.text.len() {
            let node = match self.sign() {
                Some((b'|', _)) => break,
                // An extended pattern takes one that closes nothing for a letter.
                Some((b')', _)) if self.depth > 0 || !self.style.extended => break,
                Some((b'(', length)) => {
                    self.at += length;
                    self.group()?
                }
                Some((b'*' | b'+' | b'?' | b'{', _)) if self.style.extended => {
                    // It repeats nothing, or it is no sign at all.
                    match self.repetition(begun)? {
                        Some(_) => continue,
                        None => self.atom(begun)?,
                    }
                }
                _ => self.atom(begun)?,
            };
            // A place is nothing that could be repeated.
            begun = begun || !matches!(node, Node::Edge(_));
            row.push(self.repeated(node, begun)?);
        }
        Ok(Node::Concat(row))
    }

    fn group(&mut self) -> Result<Node, &'static str> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err("Regular expression too big");
        }
        let group = self.groups;
        self.groups += 1;
        let node = Node::Group(group, Box::new(self.alternation()?));
        self.depth -= 1;
        if !self.eat(b')') {
            return Err("Unmatched ( or \\(");
        }
        Ok(node)
    }

    /// What a node becomes by the signs behind it.
    fn repeated(&mut self, mut node: Node, begun: bool) -> Result<Node, &'static str> {
        if !begun && !self.style.extended {
            return Ok(node);
        }
        let mut signs = 0;
        while let Some((least, most)) = self.repetition(begun)? {
            let any = (0, None);
            let already = matches!(&node, Node::Repeat(_, l, m, _) if (*l, *m) == any);
            if !already || (least, most) != any {
                node = Node::Repeat(Box::new(node), least, most, false);
                signs += 1;
            }
            if signs > DEPTH_MAX {
                return Err("Regular expression too big");
            }
        }
        Ok(node)
    }

    /// A sign of repetition, if one stands here.
    fn repetition(&mut self, begun: bool) -> Result<Repetition, &'static str> {
        let Some((sign, length)) = self.sign() else {
            return Ok(None);
        };
        let (times, shown) = match sign {
            b'*' => (Some((0, None)), "*"),
            b'+' => (Some((1, None)), "+"),
            b'?' => (Some((0, Some(1))), "?"),
            b'{' => (self.braces(length)?, "{...}"),
            _ => return Ok(None),
        };
        if sign != b'{' {
            self.at += length;
        }
        if times.is_some() && !begun {
            self.warned.push(shown);
        }
        Ok(times)
    }

    /// `{2}`, `{2,}`, `{,3}` or `{2,3}`. Where it is none of these an extended pattern takes the
    /// brace for a letter.
    fn braces(&mut self, length: usize) -> Result<Repetition, &'static str> {
        let from = self.at + length;
        let end: &[u8] = if self.style.extended { b"}" } else { b"\\}" };
        let rest = &self.text[from..];
        let inside = rest.windows(end.len()).position(|bytes| bytes == end);
        let Some(inside) = inside else {
            return if self.style.extended {
                Ok(None)
            } else {
                Err("Unmatched \\{")
            };
        };
        let number = |digits: &[u8]| {
            let plain = !digits.is_empty() && digits.iter().all(u8::is_ascii_digit);
            let digits = std::str::from_utf8(digits).ok().filter(|_| plain)?;
            Some(digits.parse().unwrap_or(usize::MAX))
        };
        let mut parts = rest[..inside].splitn(2, |byte| *byte == b',');
        let first = parts.next().unwrap_or_default();
        let times = match parts.next() {
            None => number(first).map(|times| (times, Some(times))),
            Some(second) => {
                let least = if first.is_empty() {
                    Some(0)
                } else {
                    number(first)
                };
                let most = if second.is_empty() {
                    Some(None)
                } else {
                    number(second).map(Some)
                };
                least.zip(most)
            }
        };
        let Some(times) = times.filter(|(least, most)| most.is_none_or(|most| *least <= most))
        else {
            return if self.style.extended {
                Ok(None)
            } else {
                Err("Invalid content of \\{\\}")
            };
        };
        if times.1.unwrap_or(times.0) > TIMES_MAX {
            return Err("Regular expression too big");
        }
        self.at = from + inside + end.len();
        Ok(Some(times))
    }

    /// One letter, one set, or one place.
    fn atom(&mut self, begun: bool) -> Result<Node, &'static str> {
        let byte = self.text[self.at];
        self.at += 1;
        Ok(match byte {
            b'\\' => return self.escape(),
            b'[' => return self.bracket(),
            b'.' => Node::Letter(Set::of(|_| true, true)),
            b'^' if self.style.extended || !begun => Node::Edge(Edge::LineStart),
            b'$' if self.style.extended || self.ends() => Node::Edge(Edge::LineEnd),
            _ => {
                let (letter, length) = letter(self.text, self.at - 1).unwrap_or_default();
                self.at += length.saturating_sub(1);
                self.letter(letter)
            }
        })
    }

    /// Whether a basic pattern, or a part of it, ends here.
    fn ends(&self) -> bool {
        self.at == self.text.len() || matches!(self.sign(), Some((b')' | b'|', _)))
    }

    fn escape(&mut self) -> Result<Node, &'static str> {
        let byte = self.peek(0).ok_or("Trailing backslash")?;
        self.at += 1;
        let space = |byte: u8| byte.is_ascii_whitespace() || byte == 11;
        Ok(match byte {
            b'1'..=b'9' if usize::from(byte - b'0') > self.groups => {
                return Err("Invalid back reference");
            }
            b'1'..=b'9' => Node::Backreference(usize::from(byte - b'1')),
            b'<' => Node::Edge(Edge::WordStart),
            b'>' => Node::Edge(Edge::WordEnd),
            b'b' | b'y' => Node::Edge(Edge::Word),
            b'B' => Node::Edge(Edge::NoWord),
            b'`' => Node::Edge(Edge::LineStart),
            b'\'' => Node::Edge(Edge::LineEnd),
            b'w' => Node::Letter(Set::of(is_word, true)),
            b'W' => Node::Letter(Set::of(|byte| !is_word(byte), false)),
            b's' => Node::Letter(Set::of(space, false)),
            b'S' => Node::Letter(Set::of(|byte| !space(byte), true)),
            _ => self.byte(byte),
        })
    }

    /// What stands behind a `[`.
    fn bracket(&mut self) -> Result<Node, &'static str> {
        const OPEN: &str = "Unmatched [, [^, [:, [., or [=";
        let from = self.at;
        let not = self.peek(0) == Some(b'^');
        self.at += usize::from(not);
        if self.at == self.text.len() {
            return Err("Invalid regular expression");
        }
        let (first, mut set) = (self.at, Set::default());
        let mut add = |more: Set| set.add(more);
        loop {
            let byte = self.peek(0).ok_or(OPEN)?;
            if byte == b']' && self.at > first {
                self.at += 1;
                break;
            }
            if byte == b'[' && self.peek(1) == Some(b':') {
                add(self.class()?);
                continue;
            }
            let low = self.end_of_range()?;
            if self.peek(0) != Some(b'-') || self.peek(1) == Some(b']') {
                add(Set::range(low, low));
                continue;
            }
            self.at += 1;
            let high = self.end_of_range()?;
            if high < low {
                return Err("Invalid range end");
            }
            add(Set::range(low, high));
        }
        let inside = &self.text[from..self.at - 1];
        if inside.len() > 2 && inside.starts_with(b":") && inside.ends_with(b":") {
            return Err("character class syntax is [[:space:]], not [:space:]");
        }
        let Node::Letter(set) = self.set(set) else {
            return Err(OPEN);
        };
        Ok(Node::Letter(if not { set.inverted() } else { set }))
    }

    /// One letter, or `[.a.]` or `[=a=]`, which mean the same here.
    fn end_of_range(&mut self) -> Result<u32, &'static str> {
        const OPEN: &str = "Unmatched [, [^, [:, [., or [=";
        let byte = self.peek(0).ok_or(OPEN)?;
        let sign = self
            .peek(1)
            .filter(|sign| byte == b'[' && b".=".contains(sign));
        let Some(sign) = sign else {
            let (letter, length) = letter(self.text, self.at).ok_or(OPEN)?;
            self.at += length;
            return Ok(letter);
        };
        let inside = self.peek(2).ok_or(OPEN)?;
        if self.peek(3) != Some(sign) || self.peek(4) != Some(b']') {
            return Err("Invalid collation character");
        }
        self.at += 5;
        Ok(u32::from(inside))
    }

    /// `[:alpha:]`.
    fn class(&mut self) -> Result<Set, &'static str> {
        const OPEN: &str = "Unmatched [, [^, [:, [., or [=";
        let rest = &self.text[self.at + 2..];
        let length = rest
            .windows(2)
            .position(|bytes| bytes == b":]")
            .ok_or(OPEN)?;
        self.at += length + 4;
        class(&rest[..length]).ok_or("Invalid character class name")
    }
}
