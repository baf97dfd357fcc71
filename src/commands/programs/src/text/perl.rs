//! Parses the Perl-style regexes of jq and `grep -P`.

use super::{
    char_set::{self, CharSet, decode_char},
    syntax::{Assertion, Node, is_word_byte},
};

/// The maximum nesting depth of groups, and the maximum number of consecutive quantifiers.
const DEPTH_MAX: usize = 100;

/// The maximum count in a quantifier such as `{n,m}`.
const REPEAT_COUNT_MAX: usize = 32_767;

const LOOKAROUND_STARTS: [&[u8]; 4] = [b"?=", b"?!", b"?<=", b"?<!"];

const UNSUPPORTED_ESCAPE: &str = "this escape sequence is not supported by etcdscope";
const UNSUPPORTED_GROUP: &str = "this kind of group is not supported by etcdscope";
const NOT_REPEATABLE: &str = "quantifier does not follow a repeatable item";
const INVALID_RANGE: &str = "invalid range in character class";

type ParseResult<T> = Result<T, &'static str>;

/// The library whose syntax a regex has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    /// jq's, in which `\h` is a hexadecimal digit. Its lookaround and `\K` are not supported.
    Oniguruma,
    /// grep's, in which `\h` is a space or a tab. It rejects what it cannot match as PCRE does.
    Pcre,
}

/// The regex flags that are currently in effect.
#[derive(Clone, Copy)]
struct Flags {
    /// Whether case is ignored (flag `i`).
    ignore_case: bool,
    /// Whether whitespace and `#` comments in the pattern are ignored (flag `x`).
    ignore_whitespace: bool,
    /// Whether `.` also matches a newline (flag `s`).
    dot_matches_newline: bool,
}

/// A parsed regex and the name of each capture group, or `None` for an unnamed group.
pub(super) type ParsedRegex = (Node, Vec<Option<String>>);

/// Parses a Perl-style regex. `flags` holds flag characters such as `ix`.
pub(super) fn parse(text: &[u8], flags: &str, dialect: Dialect) -> ParseResult<ParsedRegex> {
    let flags = Flags {
        ignore_case: flags.contains('i'),
        ignore_whitespace: flags.contains('x'),
        dot_matches_newline: flags.contains(['s', 'p']),
    };
    let mut parser = Parser {
        text,
        dialect,
        in_lookaround: false,
        offset: 0,
        flags,
        depth: 0,
        group_names: Vec::new(),
    };
    let node = parser.parse_alternation()?;
    if parser.offset < text.len() {
        return Err("unmatched close parenthesis");
    }
    Ok((node, parser.group_names))
}

struct Parser<'a> {
    text: &'a [u8],
    dialect: Dialect,
    in_lookaround: bool,
    offset: usize,
    flags: Flags,
    depth: usize,
    group_names: Vec<Option<String>>,
}

/// Returns the character set for `\d`, `\w`, `\s` or `\h`, or its complement for the uppercase
/// form.
fn shorthand_class(byte: u8, dialect: Dialect) -> Option<CharSet> {
    let set = match byte.to_ascii_lowercase() {
        b'd' => CharSet::from_ascii_predicate(|byte| byte.is_ascii_digit(), false),
        b'w' => CharSet::from_ascii_predicate(is_word_byte, dialect == Dialect::Oniguruma),
        b's' => {
            CharSet::from_ascii_predicate(|byte| byte.is_ascii_whitespace() || byte == 11, false)
        }
        b'h' if dialect != Dialect::Oniguruma => {
            CharSet::from_ascii_predicate(|byte| matches!(byte, b' ' | b'\t'), false)
        }
        b'h' => CharSet::from_ascii_predicate(|byte| byte.is_ascii_hexdigit(), false),
        _ => return None,
    };
    Some(if byte.is_ascii_uppercase() {
        set.inverted()
    } else {
        set
    })
}

impl Parser<'_> {
    fn is_strict(&self) -> bool {
        self.dialect == Dialect::Pcre
    }

    fn peek(&self) -> Option<u8> {
        self.text.get(self.offset).copied()
    }

    fn eat(&mut self, token: &[u8]) -> bool {
        let found = self.text[self.offset..].starts_with(token);
        self.offset += if found { token.len() } else { 0 };
        found
    }

    fn char_set_node(&self, set: CharSet) -> Node {
        Node::Char(if self.flags.ignore_case {
            set.case_folded()
        } else {
            set
        })
    }

    fn parse_alternation(&mut self) -> ParseResult<Node> {
        let mut alternatives = vec![self.parse_concatenation()?];
        while self.eat(b"|") {
            alternatives.push(self.parse_concatenation()?);
        }
        Ok(Node::Alternation(alternatives))
    }

    fn parse_concatenation(&mut self) -> ParseResult<Node> {
        let mut sequence = Vec::new();
        while let Some(byte) = self.peek() {
            if matches!(byte, b'|' | b')') {
                break;
            }
            if self.flags.ignore_whitespace && byte.is_ascii_whitespace() {
                self.offset += 1;
                continue;
            }
            if self.flags.ignore_whitespace && byte == b'#' {
                let rest = self.text[self.offset..].iter();
                self.offset += rest.take_while(|byte| **byte != b'\n').count();
                continue;
            }
            let is_quoted = self.is_strict() && self.text[self.offset..].starts_with(b"\\Q");
            let mut node = self.parse_atom()?;
            // A quantifier after `\Q…\E` repeats only the last character.
            if is_quoted
                && let Node::Concat(characters) = &mut node
                && let Some(last) = characters.pop()
            {
                sequence.append(characters);
                node = last;
            }
            let mut quantifier_count = 0;
            while let Some((min, max)) = self.parse_quantifier() {
                if self.is_strict() {
                    self.check_quantifier(&node, quantifier_count, (min, max))?;
                }
                // A trailing `?` makes the quantifier lazy. Unless the dialect is strict, a possessive
                // `+` is parsed as one more quantifier.
                let lazy = self.eat(b"?");
                node = Node::Repeat(Box::new(node), min, max, lazy);
                quantifier_count += 1;
                if max.unwrap_or(min) > REPEAT_COUNT_MAX || quantifier_count > DEPTH_MAX {
                    return Err("too big number for repeat range");
                }
            }
            sequence.push(node);
        }
        Ok(Node::Concat(sequence))
    }

    /// Checks a quantifier that follows `node` and a number of `earlier` quantifiers.
    fn check_quantifier(
        &self,
        node: &Node,
        earlier: usize,
        (min, max): (usize, Option<usize>),
    ) -> ParseResult<()> {
        if earlier > 0 || matches!(node, Node::Assertion(_) | Node::ResetStart) {
            Err(NOT_REPEATABLE)
        } else if max.is_some_and(|max| max < min) {
            Err("numbers out of order in {} quantifier")
        } else if self.peek() == Some(b'+') {
            Err("possessive quantifiers are not supported by etcdscope")
        } else {
            Ok(())
        }
    }

    fn parse_quantifier(&mut self) -> Option<(usize, Option<usize>)> {
        let from = self.offset;
        match self.peek()? {
            b'*' => self.offset += 1,
            b'+' => {
                self.offset += 1;
                return Some((1, None));
            }
            b'?' => {
                self.offset += 1;
                return Some((0, Some(1)));
            }
            b'{' => {
                self.offset += 1;
                let min = self.parse_number();
                let max = if self.eat(b",") {
                    self.parse_number()
                } else {
                    min
                };
                let has_comma = self.text[from..self.offset].contains(&b',');
                if !self.eat(b"}") || min.or(max.filter(|_| !self.is_strict())).is_none() {
                    self.offset = from;
                    return None;
                }
                let max = if has_comma { max } else { min };
                return Some((min.unwrap_or(0), max));
            }
            _ => return None,
        }
        Some((0, None))
    }

    fn parse_number(&mut self) -> Option<usize> {
        let digits = self.text[self.offset..].iter();
        let length = digits.take_while(|digit| digit.is_ascii_digit()).count();
        let digits = std::str::from_utf8(&self.text[self.offset..self.offset + length]).ok()?;
        self.offset += length;
        (length > 0).then(|| digits.parse().unwrap_or(usize::MAX))
    }

    fn parse_atom(&mut self) -> ParseResult<Node> {
        let (code, length) = decode_char(self.text, self.offset).unwrap_or_default();
        self.offset += length;
        let dot_matches_newline = self.flags.dot_matches_newline;
        Ok(match char::from_u32(code).unwrap_or_default() {
            '.' => Node::Char(CharSet::from_ascii_predicate(
                |byte| dot_matches_newline || byte != b'\n',
                true,
            )),
            '^' => Node::Assertion(Assertion::TextStart),
            '$' => Node::Assertion(Assertion::EndOrFinalNewline),
            '(' => self.parse_group()?,
            '[' => self.parse_bracket_expression()?,
            '*' | '+' | '?' if self.is_strict() => return Err(NOT_REPEATABLE),
            '*' | '+' | '?' => return Err("target of repeat operator is not specified"),
            '\\' => self.parse_escape()?,
            _ => self.char_set_node(CharSet::from_range(code, code)),
        })
    }

    fn parse_group(&mut self) -> ParseResult<Node> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err("too deep nest level over");
        }
        if self.dialect != Dialect::Oniguruma
            && let Some(start) = LOOKAROUND_STARTS.into_iter().find(|start| self.eat(start))
        {
            return self.parse_lookaround(start.contains(&b'<'), start.contains(&b'!'));
        }
        if self.is_strict() && self.peek() == Some(b'*') {
            return Err(UNSUPPORTED_GROUP);
        }
        let flags = self.flags;
        let named = self.eat(b"?<") || self.eat(b"?P<");
        let group = if named {
            let rest = &self.text[self.offset..];
            if matches!(rest.first(), Some(b'=' | b'!')) {
                return Err("lookahead and lookbehind are not supported");
            }
            let length = rest.iter().position(|byte| *byte == b'>');
            let length = length
                .filter(|length| *length > 0)
                .ok_or("group name is empty")?;
            let name = String::from_utf8_lossy(&rest[..length]).into_owned();
            self.offset += length + 1;
            self.group_names.push(Some(name));
            Some(self.group_names.len() - 1)
        } else if self.eat(b"?") {
            while let Some(byte) = self.peek().filter(u8::is_ascii_alphabetic) {
                match byte {
                    b'i' => self.flags.ignore_case = true,
                    b'x' => self.flags.ignore_whitespace = true,
                    b's' => self.flags.dot_matches_newline = true,
                    _ if self.is_strict() => return Err(UNSUPPORTED_GROUP),
                    _ => return Err("undefined group option"),
                }
                self.offset += 1;
            }
            if self.eat(b")") {
                self.depth -= 1;
                return Ok(Node::Concat(Vec::new()));
            }
            if !self.eat(b":") {
                return Err(match self.dialect {
                    Dialect::Oniguruma => "lookahead and lookbehind are not supported",
                    Dialect::Pcre => UNSUPPORTED_GROUP,
                });
            }
            None
        } else {
            self.group_names.push(None);
            Some(self.group_names.len() - 1)
        };
        let inner = self.parse_alternation()?;
        if !self.eat(b")") {
            return Err("end pattern with unmatched parenthesis");
        }
        (self.depth, self.flags) = (self.depth - 1, flags);
        Ok(match group {
            Some(group) => Node::Group(group, Box::new(inner)),
            None => inner,
        })
    }

    /// Parses the rest of a group that starts with one of `LOOKAROUND_STARTS`.
    fn parse_lookaround(&mut self, is_behind: bool, is_negated: bool) -> ParseResult<Node> {
        let (flags, was_inside) = (self.flags, std::mem::replace(&mut self.in_lookaround, true));
        let mut inner = self.parse_alternation()?;
        if !self.eat(b")") {
            return Err("end pattern with unmatched parenthesis");
        }
        (self.depth, self.flags, self.in_lookaround) = (self.depth - 1, flags, was_inside);
        if is_behind && let Node::Alternation(alternatives) = &mut inner {
            for alternative in alternatives {
                let width = alternative
                    .fixed_width()
                    .ok_or("lookbehind assertion is not fixed length")?;
                *alternative = Node::Concat(vec![Node::StepBack(width), alternative.clone()]);
            }
        }
        Ok(Node::Lookaround(Box::new(inner), is_negated))
    }

    /// Parses an escape that only PCRE has, or returns `None` for any other.
    fn parse_pcre_escape(&mut self) -> Option<ParseResult<Node>> {
        if self.eat(b"K") {
            return Some(match self.in_lookaround {
                true => Err(
                    "\\K is not allowed in lookarounds (but see PCRE2_EXTRA_ALLOW_LOOKAROUND_BSK)",
                ),
                false => Ok(Node::ResetStart),
            });
        }
        if self.eat(b"Q") {
            let mut literal = Vec::new();
            while !self.eat(b"\\E")
                && let Some((code, length)) = decode_char(self.text, self.offset)
            {
                self.offset += length;
                literal.push(self.char_set_node(CharSet::from_range(code, code)));
            }
            return Some(Ok(Node::Concat(literal)));
        }
        if self.is_strict() && self.eat(b"E") {
            return Some(Ok(Node::Concat(Vec::new())));
        }
        // `\12` is a backreference or an octal code, depending on the number of groups.
        if self.is_strict() && matches!(self.text[self.offset..], [b'1'..=b'9', b'0'..=b'9', ..]) {
            return Some(Err(UNSUPPORTED_ESCAPE));
        }
        let is_unsupported = self
            .peek()
            .is_some_and(|byte| b"CGNPRVXcgkopv".contains(&byte));
        is_unsupported.then_some(Err(UNSUPPORTED_ESCAPE))
    }

    fn parse_escape(&mut self) -> ParseResult<Node> {
        let byte = self.peek().ok_or("end pattern at escape")?;
        if self.dialect != Dialect::Oniguruma
            && let Some(node) = self.parse_pcre_escape()
        {
            return node;
        }
        if let Some(set) = shorthand_class(byte, self.dialect) {
            self.offset += 1;
            return Ok(Node::Char(set));
        }
        let assertion = match byte {
            b'b' => Assertion::WordBoundary,
            b'B' => Assertion::NotWordBoundary,
            b'A' => Assertion::TextStart,
            b'z' => Assertion::TextEnd,
            b'Z' => Assertion::EndOrFinalNewline,
            b'1'..=b'9' => {
                self.offset += 1;
                let group = usize::from(byte - b'1');
                if group >= self.group_names.len() {
                    return Err("invalid backref number/name");
                }
                return Ok(Node::Backreference(group));
            }
            _ => {
                let code = self.parse_escaped_char()?;
                return Ok(self.char_set_node(CharSet::from_range(code, code)));
            }
        };
        self.offset += 1;
        Ok(Node::Assertion(assertion))
    }

    /// Parses the character escape after a backslash, and returns its code point.
    fn parse_escaped_char(&mut self) -> ParseResult<u32> {
        let (code, length) = decode_char(self.text, self.offset).ok_or("end pattern at escape")?;
        self.offset += length;
        let escaped = char::from_u32(code).unwrap_or_default();
        if self.is_strict()
            && let Some(code) = self.parse_pcre_char(escaped)
        {
            return code;
        }
        Ok(match escaped {
            'n' => 10,
            't' => 9,
            'r' => 13,
            'f' => 12,
            'v' => 11,
            'a' => 7,
            'e' => 27,
            'x' => {
                let digits = self.text[self.offset..].iter().take(2);
                let length = digits.take_while(|digit| digit.is_ascii_hexdigit()).count();
                let digits = &self.text[self.offset..self.offset + length];
                self.offset += length;
                let digits = String::from_utf8_lossy(digits);
                u32::from_str_radix(&digits, 16).unwrap_or_default()
            }
            _ => code,
        })
    }

    /// Parses the rest of a character escape that starts with `escaped`, or returns `None` if it means
    /// the same in every dialect.
    fn parse_pcre_char(&mut self, escaped: char) -> Option<ParseResult<u32>> {
        Some(match escaped {
            'x' if self.eat(b"{") => match (self.parse_digits(16, usize::MAX), self.eat(b"}")) {
                (Some(0xd800..=0xdfff), true) => {
                    Err("disallowed Unicode code point (>= 0xd800 && <= 0xdfff)")
                }
                (Some(0x11_0000..), true) => {
                    Err("character code point value in \\x{} or \\o{} is too large")
                }
                (Some(code), true) => Ok(code),
                _ => Err("non-hex character in \\x{} (closing brace missing?)"),
            },
            '0'..='7' => {
                self.offset -= 1;
                Ok(self.parse_digits(8, 3)?)
            }
            // Outside of brackets, this is a word boundary.
            'b' => Ok(8),
            'A' | 'B' | 'C' | 'G' | 'K' | 'R' | 'X' | 'Z' | 'z' => {
                Err("escape sequence is invalid in character class")
            }
            'E' | 'N' | 'P' | 'Q' | 'V' | 'c' | 'g' | 'k' | 'o' | 'p' | 'v' => {
                Err(UNSUPPORTED_ESCAPE)
            }
            'F' | 'L' | 'U' | 'l' | 'u' => {
                Err("PCRE2 does not support \\F, \\L, \\l, \\N{name}, \\U, or \\u")
            }
            'a' | 'e' | 'f' | 'n' | 'r' | 't' | 'x' => return None,
            _ if escaped.is_ascii_alphabetic() => Err("unrecognized character follows \\"),
            _ => return None,
        })
    }

    /// Parses a number of at most `max_digits` digits. One that is too large becomes `u32::MAX`.
    fn parse_digits(&mut self, radix: u32, max_digits: usize) -> Option<u32> {
        let rest = self.text[self.offset..].iter().take(max_digits);
        let mut number = None;
        for digit in rest.map_while(|byte| char::from(*byte).to_digit(radix)) {
            number = Some(
                radix
                    .saturating_mul(number.unwrap_or(0))
                    .saturating_add(digit),
            );
            self.offset += 1;
        }
        number
    }

    /// Whether a `-` that makes a range is at the cursor.
    fn is_at_range(&self) -> bool {
        self.peek() == Some(b'-') && self.text.get(self.offset + 1) != Some(&b']')
    }

    /// Fails if a class such as `\w`, which has just been parsed, starts a range.
    fn reject_range_from_class(&self) -> ParseResult<()> {
        match self.is_strict() && self.is_at_range() {
            true => Err(INVALID_RANGE),
            false => Ok(()),
        }
    }

    /// Parses a bracket expression after its opening `[`.
    fn parse_bracket_expression(&mut self) -> ParseResult<Node> {
        const UNTERMINATED: &str = "premature end of char-class";
        let members = self.text[self.offset..].split(|byte| *byte == b']').next();
        if self.is_strict() && matches!(members, Some([b':', .., b':'])) {
            return Err("POSIX named classes are supported only within a class");
        }
        let negated = self.eat(b"^");
        let (first, mut set) = (self.offset, CharSet::default());
        while !(self.offset > first && self.eat(b"]")) {
            if self.eat(b"[:") {
                let rest = &self.text[self.offset..];
                let length = rest
                    .windows(2)
                    .position(|bytes| bytes == b":]")
                    .ok_or(UNTERMINATED)?;
                let name = &rest[..length];
                if self.is_strict() && name.starts_with(b"^") {
                    return Err("negated POSIX classes are not supported by etcdscope");
                }
                set.add_all(char_set::posix_class(name).ok_or("invalid POSIX bracket type")?);
                self.offset += length + 2;
                self.reject_range_from_class()?;
                continue;
            }
            let low = self.parse_bracket_char()?;
            let Some(low) = low else {
                let byte = self.text[self.offset - 1];
                set.add_all(shorthand_class(byte, self.dialect).ok_or(UNTERMINATED)?);
                self.reject_range_from_class()?;
                continue;
            };
            if !self.is_at_range() {
                set.add_all(CharSet::from_range(low, low));
                continue;
            }
            self.offset += 1;
            let high = self.parse_bracket_char()?.ok_or(if self.is_strict() {
                INVALID_RANGE
            } else {
                "char-class value at end of range"
            })?;
            if high < low {
                return Err("empty range in char class");
            }
            set.add_all(CharSet::from_range(low, high));
        }
        let set = if self.flags.ignore_case {
            set.case_folded()
        } else {
            set
        };
        Ok(Node::Char(if negated { set.inverted() } else { set }))
    }

    /// Parses one character in a bracket expression. Returns `None` after consuming a class such as
    /// `\d`.
    fn parse_bracket_char(&mut self) -> ParseResult<Option<u32>> {
        const UNTERMINATED: &str = "premature end of char-class";
        let (code, length) = decode_char(self.text, self.offset).ok_or(UNTERMINATED)?;
        self.offset += length;
        if code != u32::from(b'\\') {
            return Ok(Some(code));
        }
        if self
            .peek()
            .and_then(|byte| shorthand_class(byte, self.dialect))
            .is_some()
        {
            self.offset += 1;
            return Ok(None);
        }
        self.parse_escaped_char().map(Some)
    }
}
