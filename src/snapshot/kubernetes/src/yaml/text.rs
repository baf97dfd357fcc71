//! Which texts may stand in YAML as they are, and what a reader would take for something else.

use serde_json::Number;

/// What a text allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Forms {
    pub(super) plain: bool,
    pub(super) single_quoted: bool,
    pub(super) block: bool,
    pub(super) has_breaks: bool,
}

pub(super) const fn is_break(letter: char) -> bool {
    matches!(letter, '\r' | '\n' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

pub(super) const fn is_printable(letter: char) -> bool {
    matches!(letter, '\n' | ' '..='~' | '\u{a0}'..='\u{fefe}' | '\u{ff00}'..='\u{fffd}')
}

/// The forms in which a text can be written.
pub(super) fn forms(text: &str) -> Forms {
    let letters: Vec<char> = text.chars().collect();
    let follows =
        |at: usize, of: fn(char) -> bool| letters.get(at + 1).is_some_and(|next| of(*next));
    let (space, blank) = (
        |letter| letter == ' ',
        |letter| matches!(letter, ' ' | '\t'),
    );
    let mut indicates = text.starts_with("---") || text.starts_with("...");
    let (mut is_special, mut break_space, mut space_break) = (false, false, false);
    for (at, letter) in letters.iter().copied().enumerate() {
        let ends_word = at + 1 == letters.len() || follows(at, blank);
        let begins_word =
            at == 0 || matches!(letters[at - 1], ' ' | '\t' | '\0') || is_break(letters[at - 1]);
        indicates |= match letter {
            '#' => begins_word,
            ':' => ends_word,
            '?' | '-' => at == 0 && ends_word,
            _ => at == 0 && ",[]{}&*!|>'\"%@`".contains(letter),
        };
        is_special |= !is_printable(letter);
        break_space |= is_break(letter) && follows(at, space);
        space_break |= letter == ' ' && follows(at, is_break);
    }
    let has_breaks = letters.iter().copied().any(is_break);
    let edge = |letter: Option<&char>| letter.is_some_and(|letter| *letter == ' ');
    let has_edges = edge(letters.first()) || edge(letters.last());
    let is_odd = space_break || is_special;
    Forms {
        plain: !(indicates || has_breaks || has_edges || is_odd),
        single_quoted: !(break_space || is_odd),
        block: !(text.is_empty() || edge(letters.last()) || is_odd),
        has_breaks,
    }
}

/// Would a reader take it for a number, a date, a truth or nothing?
pub(super) fn is_no_text(text: &str) -> bool {
    const WORDS: &str = " y Y yes Yes YES true True TRUE on On ON n N no No NO false False FALSE \
        off Off OFF ~ null Null NULL .nan .NaN .NAN .inf .Inf .INF +.inf +.Inf +.INF \
        -.inf -.Inf -.INF ";
    let is_word = !text.contains(' ') && WORDS.contains(&format!(" {text} "));
    let plain = text.replace('_', "");
    let begins = |letters: &[char]| {
        text.starts_with(|first: char| letters.contains(&first) || first.is_ascii_digit())
    };
    text.is_empty()
        || is_word
        || (text.starts_with('.') && is_float(text))
        || (begins(&['+', '-']) && (is_integer(&plain) || is_float(&plain) || is_sixties(text)))
        || is_date(text).is_some()
}

/// An integer of 64 bits, as Go reads it with any prefix.
fn is_integer(text: &str) -> bool {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    let lower = digits.to_ascii_lowercase();
    let (radix, body) = match lower.get(..2) {
        Some("0x") => (16, &lower[2..]),
        Some("0b") => (2, &lower[2..]),
        Some("0o") => (8, &lower[2..]),
        Some(_) if lower.starts_with('0') => (8, &lower[1..]),
        _ => (10, &lower[..]),
    };
    let most = match text.as_bytes().first() {
        Some(b'+') => i64::MAX.unsigned_abs(),
        Some(b'-') => i64::MIN.unsigned_abs(),
        _ => u64::MAX,
    };
    !body.starts_with('+') && u64::from_str_radix(body, radix).is_ok_and(|number| number <= most)
}

/// `1`, `1.`, `.5`, `1e3`, if it isn't beyond what a float holds.
fn is_float(text: &str) -> bool {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (mantissa, exponent) = match unsigned.split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, Some(exponent)),
        None => (unsigned, None),
    };
    let (whole, part) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let exponent = exponent.map_or(Some("0"), |exponent| {
        let digits_of = exponent.strip_prefix(['+', '-']).unwrap_or(exponent);
        (!digits_of.is_empty() && digits(digits_of)).then_some(exponent)
    });
    let Some(exponent) = exponent else {
        return false;
    };
    // JSON wants digits on both sides, and none too many.
    let json = format!(
        "{}.{part}0e{exponent}",
        match whole.trim_start_matches('0') {
            "" => "0",
            whole => whole,
        }
    );
    digits(whole)
        && digits(part)
        && !(whole.is_empty() && part.is_empty())
        && json.parse::<Number>().is_ok()
}

/// `12:30`, which older readers take for a number in sixties.
fn is_sixties(text: &str) -> bool {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let mut parts = unsigned.split(':');
    let numeral = |text: &str| {
        text.bytes()
            .all(|byte| byte.is_ascii_digit() || byte == b'_')
    };
    let first = parts.next().unwrap_or_default();
    let mut rest: Vec<&str> = parts.collect();
    let Some(last) = rest.last_mut() else {
        return false;
    };
    if let Some((whole, part)) = last.split_once('.') {
        if !numeral(part) {
            return false;
        }
        *last = whole;
    }
    let sixty = |text: &&str| match text.as_bytes() {
        [digit] | [b'0'..=b'5', digit] => digit.is_ascii_digit(),
        _ => false,
    };
    first.starts_with(|digit: char| digit.is_ascii_digit())
        && numeral(first)
        && rest.iter().all(sixty)
}

/// `2026-1-2`, or with a time behind it.
fn is_date(text: &str) -> Option<()> {
    let number = |text: &mut &str, range: std::ops::RangeInclusive<i64>| {
        let digits = text.bytes().take(2).take_while(u8::is_ascii_digit).count();
        let number = text[..digits].parse::<i64>().ok()?;
        *text = &text[digits..];
        range.contains(&number).then_some(number)
    };
    let sign = |text: &mut &str, sign: &[char]| {
        *text = text.strip_prefix(sign)?;
        Some(())
    };
    let year = text
        .get(..4)
        .filter(|year| year.bytes().all(|byte| byte.is_ascii_digit()))?;
    let (year, mut rest) = (year.parse::<i64>().ok()?, &text[4..]);
    sign(&mut rest, &['-'])?;
    let month = number(&mut rest, 1..=12)?;
    sign(&mut rest, &['-'])?;
    let days =
        programs::calendar::days(year, month + 1, 1) - programs::calendar::days(year, month, 1);
    number(&mut rest, 1..=days)?;
    if rest.is_empty() {
        return Some(());
    }
    let has_zone = !rest.starts_with(' ');
    sign(&mut rest, &['T', 't', ' '])?;
    number(&mut rest, 0..=23)?;
    sign(&mut rest, &[':'])?;
    number(&mut rest, 0..=59)?;
    sign(&mut rest, &[':'])?;
    number(&mut rest, 0..=59)?;
    if let Some(part) = rest
        .strip_prefix(['.', ','])
        .filter(|part| part.starts_with(|digit: char| digit.is_ascii_digit()))
    {
        rest = part.trim_start_matches(|digit: char| digit.is_ascii_digit());
    }
    if !has_zone || rest == "Z" {
        return (rest.is_empty() != has_zone).then_some(());
    }
    sign(&mut rest, &['+', '-'])?;
    let (hour, minute) = rest
        .split_once(':')
        .filter(|parts| parts.0.len() == 2 && parts.1.len() == 2)?;
    (hour.parse::<u8>().ok()? <= 24 && minute.parse::<u8>().ok()? <= 60).then_some(())
}
