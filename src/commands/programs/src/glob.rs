//! Patterns of names, as `find -name` reads them: `*`, `?` and `[a-z]`.

/// Whether a pattern fits a whole text; its time grows with the one times the other.
pub(super) fn fits(pattern: &[u8], text: &[u8]) -> bool {
    let (mut at, mut from) = (0, 0);
    // Where the last star stands, and the text that it has not taken yet.
    let mut star: Option<(usize, usize)> = None;
    loop {
        if pattern.get(at) == Some(&b'*') {
            star = Some((at, from));
            at += 1;
            continue;
        }
        if from == text.len() && at == pattern.len() {
            return true;
        }
        let taken = text.get(from).and_then(|byte| one(&pattern[at..], *byte));
        if let Some(length) = taken {
            (at, from) = (at + length, from + 1);
            continue;
        }
        // The star takes one byte more.
        match &mut star {
            Some((place, begun)) if *begun < text.len() => {
                *begun += 1;
                (at, from) = (*place + 1, *begun);
            }
            _ => return false,
        }
    }
}

/// The length of what a pattern begins with, if that is this byte.
fn one(pattern: &[u8], byte: u8) -> Option<usize> {
    match pattern {
        [b'?', ..] => Some(1),
        [b'\\', escaped, ..] => (*escaped == byte).then_some(2),
        [b'[', set @ ..] => {
            let not = matches!(set.first(), Some(b'!' | b'^'));
            let begin = usize::from(not);
            // A bracket right at the beginning is one of the set.
            let end = set.iter().skip(begin + 1).position(|byte| *byte == b']');
            let Some(end) = end.map(|end| end + begin + 1) else {
                return (byte == b'[').then_some(1);
            };
            let (mut rest, mut within) = (&set[begin..end], false);
            while let Some((low, after)) = rest.split_first() {
                rest = after;
                let mut high = low;
                if let [b'-', other, after @ ..] = rest {
                    (high, rest) = (other, after);
                }
                within |= (*low..=*high).contains(&byte);
            }
            (within != not).then_some(end + 2)
        }
        [letter, ..] => (*letter == byte).then_some(1),
        [] => None,
    }
}

#[test]
fn names_fit_or_do_not() {
    for (pattern, yes, no) in [
        ("*.db", "a.db .db b.db.db", "a.dbx db"),
        ("a*b*c", "abc aXbYc abbcbc", "ab acb"),
        ("?", "a ?", "ab"),
        ("[ef]*", "f exit", "a"),
        ("[!a-c]x", "dx", "ax dxx"),
        ("[]a]", "] a", "b"),
        ("[a", "[a", "a"),
        ("\\*", "*", "a"),
        ("*", "a b", ""),
        ("", "", "a"),
    ] {
        for text in yes.split_whitespace() {
            assert!(
                fits(pattern.as_bytes(), text.as_bytes()),
                "{pattern} {text}"
            );
        }
        for text in no.split_whitespace() {
            assert!(
                !fits(pattern.as_bytes(), text.as_bytes()),
                "{pattern} {text}"
            );
        }
    }
    // Long ones take no longer than the one times the other.
    let (pattern, text) = ("*a".repeat(500), "a".repeat(100_000) + "b");
    assert!(!fits(pattern.as_bytes(), text.as_bytes()));
}
