//! The patterns of `KEYS` and `CONFIG GET`. They must not know what they are matched with.

/// Whether a text is of a pattern: `*`, `?`, `[a-c]`, `[^a]`, and `\` before a plain sign.
pub(crate) fn matches(pattern: &[u8], text: &[u8]) -> bool {
    let (mut at, mut place) = (0, 0);
    // Where the last star stands, and how much of the text it takes.
    let mut star: Option<(usize, usize)> = None;
    loop {
        if pattern.get(at) == Some(&b'*') {
            star = Some((at + 1, place));
            at += 1;
            continue;
        }
        match text.get(place) {
            None if at == pattern.len() => return true,
            None => return false,
            Some(sign) => {
                if let Some(length) = one(&pattern[at..], *sign) {
                    at += length;
                    place += 1;
                    continue;
                }
            }
        }
        // Only the last star can still take more.
        let Some((after, taken)) = star else {
            return false;
        };
        star = Some((after, taken + 1));
        (at, place) = (after, taken + 1);
    }
}

/// How much of the pattern stands for this sign, if it does.
fn one(pattern: &[u8], sign: u8) -> Option<usize> {
    match pattern {
        [] => None,
        [b'?', ..] => Some(1),
        [b'[', rest @ ..] => class(rest, sign).map(|length| 1 + length),
        [b'\\', plain, ..] => (*plain == sign).then_some(2),
        [plain, ..] => (*plain == sign).then_some(1),
    }
}

/// The length of a class after its bracket, if the sign is of it. An open class ends the pattern.
fn class(rest: &[u8], sign: u8) -> Option<usize> {
    let not = rest.first() == Some(&b'^');
    let mut at = usize::from(not);
    let mut found = false;
    loop {
        match &rest[at..] {
            [] => break,
            [b']', ..] => {
                at += 1;
                break;
            }
            [b'\\', plain, ..] => {
                found |= *plain == sign;
                at += 2;
            }
            [from, b'-', to, ..] => {
                found |= (*from.min(to)..=*from.max(to)).contains(&sign);
                at += 3;
            }
            [plain, ..] => {
                found |= *plain == sign;
                at += 1;
            }
        }
    }
    (found != not).then_some(at)
}

#[test]
fn patterns_match_as_in_redis() {
    for (pattern, text, wanted) in [
        ("*", "", true),
        ("a*c", "abcbc", true),
        ("a*c", "abcb", false),
        ("a?c", "abc", true),
        ("a?c", "ac", false),
        ("h[ae]llo", "hello", true),
        ("h[^e]llo", "hello", false),
        ("[a-c]x", "bx", true),
        ("[c-a]x", "bx", true),
        (r"\*", "*", true),
        (r"\*", "a", false),
        ("[ab", "a", true),
        ("[", "a", false),
        ("", "", true),
        ("", "a", false),
        ("**a*b**", "xaxb", true),
    ] {
        let found = matches(pattern.as_bytes(), text.as_bytes());
        assert_eq!(found, wanted, "{pattern} {text}");
    }
}
