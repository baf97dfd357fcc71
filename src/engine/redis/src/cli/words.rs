//! A typed line as `redis-cli` reads it: words, quotes, escapes, and the few lines that it keeps
//! for itself.

use bytes::Bytes;

/// What a typed line asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Typed {
    /// Nothing.
    Empty,
    /// The prompt prints this and sends nothing.
    Refused(&'static str),
    /// `quit` or `exit`.
    Quit,
    /// An empty screen.
    Clear,
    /// Send these words so many times, each time after the last answer.
    Command { times: u64, words: Vec<Bytes> },
}

const UNBALANCED: Typed = Typed::Refused("Invalid argument(s)\n");
const BAD_COUNT: Typed = Typed::Refused("Invalid redis-cli repeat command option value.\n");

/// Reads a line.
#[must_use]
pub fn read(line: &str) -> Typed {
    let Some(mut words) = split(line.as_bytes()) else {
        return UNBALANCED;
    };
    let Some(first) = words.first() else {
        return Typed::Empty;
    };
    let alone = words.len() == 1;
    let mut times = 1;
    if !alone && let Some(count) = count(first) {
        let Ok(count @ 1..) = count else {
            return BAD_COUNT;
        };
        times = count;
        words.remove(0);
    }
    let named = |name: &[u8]| {
        words
            .first()
            .is_some_and(|word| word.eq_ignore_ascii_case(name))
    };
    if named(b"quit") || named(b"exit") {
        Typed::Quit
    } else if named(b"clear") && words.len() == 1 {
        Typed::Clear
    } else {
        Typed::Command { times, words }
    }
}

/// The number that the first word is, or zero for one that is too large or below one.
fn count(word: &[u8]) -> Option<Result<u64, ()>> {
    let text = std::str::from_utf8(word).ok()?.trim_start();
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let number = digits.bytes().all(|byte| byte.is_ascii_digit());
    // An empty word counts as zero.
    let number = number && (word.is_empty() || !digits.is_empty());
    number.then(|| {
        text.parse::<i64>()
            .map_or(Err(()), |number| number.try_into().map_err(drop))
    })
}

/// The words of a line; none where a quote is open, or closes within a word.
fn split(line: &[u8]) -> Option<Vec<Bytes>> {
    // A zero ends a line of C.
    let end = line.iter().position(|byte| *byte == 0);
    let (mut words, mut rest) = (Vec::new(), &line[..end.unwrap_or(line.len())]);
    loop {
        let spaces = rest.iter().take_while(|byte| is_space(**byte)).count();
        rest = &rest[spaces..];
        if rest.is_empty() {
            return Some(words);
        }
        let (word, after) = one(rest)?;
        words.push(word.into());
        rest = after;
    }
}

const fn is_space(sign: u8) -> bool {
    matches!(sign, b' ' | 9..=13)
}

/// The first word, and what follows it.
fn one(mut rest: &[u8]) -> Option<(Vec<u8>, &[u8])> {
    let mut word = Vec::new();
    loop {
        match rest {
            [] | [b' ' | b'\n' | b'\r' | b'\t', ..] => return Some((word, rest)),
            [quote @ (b'"' | b'\''), inside @ ..] => {
                let after = quoted(*quote, inside, &mut word)?;
                // A word ends with its quote.
                let ends = after.first().is_none_or(|byte| is_space(*byte));
                return ends.then_some((word, after));
            }
            [plain, after @ ..] => {
                word.push(*plain);
                rest = after;
            }
        }
    }
}

/// Adds what stands before the closing quote, and returns what follows it.
fn quoted<'a>(quote: u8, mut rest: &'a [u8], word: &mut Vec<u8>) -> Option<&'a [u8]> {
    let hex = |digit: u8| char::from(digit).to_digit(16);
    loop {
        let (sign, length) = match rest {
            [] => return None,
            [sign, after @ ..] if *sign == quote => return Some(after),
            [b'\\', b'\'', ..] if quote == b'\'' => (b'\'', 2),
            [b'\\', b'x', high, low, ..]
                if quote == b'"' && hex(*high).is_some() && hex(*low).is_some() =>
            {
                let value = hex(*high)? * 16 + hex(*low)?;
                (value as u8, 4)
            }
            [b'\\', sign, ..] if quote == b'"' => {
                let sign = match sign {
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    b'b' => 8,
                    b'a' => 7,
                    plain => *plain,
                };
                (sign, 2)
            }
            [plain, ..] => (*plain, 1),
        };
        word.push(sign);
        rest = &rest[length..];
    }
}

#[test]
fn the_prompt_keeps_some_lines() {
    assert_eq!(read("  "), Typed::Empty);
    assert_eq!(read(" \u{b}\0 a"), Typed::Empty);
    assert_eq!(read("QUIT now"), Typed::Quit);
    assert_eq!(read("clear"), Typed::Clear);
    assert_eq!(read("\"\" x"), BAD_COUNT);
    assert_eq!(read("99999999999999999999 x"), BAD_COUNT);
    let words = vec![Bytes::from_static(b"3")];
    assert_eq!(read("3"), Typed::Command { times: 1, words });
    assert_eq!(read("a \"b\\"), UNBALANCED);
}
