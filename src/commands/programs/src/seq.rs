//! `seq` and `hostname`.

use super::{
    Work,
    format::{Form, WIDTH_MAX},
    numbers::Number,
    options, shown,
};

/// Lines of one `seq`.
const LINES_MAX: usize = 5_000_000;

/// `seq [-w] [-s TEXT] [-f FORMAT] [FIRST [STEP]] LAST`.
pub(super) fn seq(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    // A number below zero is no option.
    let is_number =
        |bytes: &Vec<u8>| bytes.len() > 1 && (bytes[1].is_ascii_digit() || bytes[1] == b'.');
    let mut first = 0;
    while let Some(option) = args
        .get(first)
        .filter(|arg| arg.starts_with(b"-") && !is_number(arg))
    {
        first += 1 + usize::from(option == b"-s" || option == b"-f");
    }
    let mut ordered = args.to_vec();
    ordered.insert(first.min(args.len()), b"--".to_vec());
    let table = "s:separator w=equal-width f:format";
    let Some(options) = options::read(work, "seq", table, &ordered) else {
        return 1;
    };
    let [first, step, last] = match range(&options.words) {
        Ok(range) => range,
        Err(text) => {
            work.misused("seq", &text);
            return 1;
        }
    };
    let places = |word: &&[u8]| {
        let point = word.iter().position(|byte| *byte == b'.');
        point.map_or(0, |at| (word.len() - at - 1).min(WIDTH_MAX))
    };
    let places = options.words.iter().map(places).max().unwrap_or_default();
    let width = [first, last].map(|number| number.fixed(places).len());
    let width = if options.has("w") {
        width[0].max(width[1])
    } else {
        0
    };
    let (before, form, behind) = match options.value(b'f').map(format).transpose() {
        Ok(Some(_)) if width > 0 => {
            let text = "format string may not be specified when printing equal width strings";
            work.misused("seq", text);
            return 1;
        }
        Ok(format) => format.unwrap_or_default(),
        Err(text) => {
            work.complain("seq", &text);
            return 1;
        }
    };
    let separator = options.value(b's').unwrap_or(b"\n");
    let up = step > Number::ZERO;
    let (mut at, mut count) = (first, 0);
    while count < LINES_MAX && if up { at <= last } else { at >= last } {
        if count > 0 {
            work.out.extend_from_slice(separator);
        }
        let text = match form {
            Some(form) => form.number(at),
            None => format!("{:0>width$}", at.fixed(places)).into_bytes(),
        };
        work.out.extend([&before[..], &text, &behind].concat());
        at = at.plus(step);
        count += 1;
    }
    if count > 0 {
        work.out.push(b'\n');
    }
    0
}

/// What `-f` asks for: a text with one number in it.
type Format = (Vec<u8>, Option<Form>, Vec<u8>);

fn format(text: &[u8]) -> Result<Format, String> {
    let (mut parts, mut form, mut at) = ([Vec::new(), Vec::new()], None, 0);
    let wrong = |why: &str| Err(format!("format ‘{}’ has {why}", shown(text)));
    while let Some(byte) = text.get(at) {
        at += 1;
        if *byte != b'%' || text.get(at) == Some(&b'%') {
            at += usize::from(*byte == b'%');
            parts[usize::from(form.is_some())].push(*byte);
            continue;
        }
        match Form::read(&text[at..], &mut || 0) {
            _ if form.is_some() => return wrong("too many % directives"),
            Some((read, length)) if b"eEfFgG".contains(&read.kind) => {
                (form, at) = (Some(read), at + length);
            }
            Some((read, _)) => {
                return wrong(&format!("unknown %{} directive", char::from(read.kind)));
            }
            None => return Err(format!("format ‘{}’ ends in %", shown(text))),
        }
    }
    let [before, behind] = parts;
    match form {
        Some(_) => Ok((before, form, behind)),
        None => wrong("no % directive"),
    }
}

/// The first number, the step and the last one.
fn range(words: &[&[u8]]) -> Result<[Number; 3], String> {
    let mut numbers = Vec::new();
    for word in words {
        let text = shown(word);
        let read = Number::read(&text).filter(|(_, length)| *length == text.len());
        let (number, _) =
            read.ok_or_else(|| format!("invalid floating point argument: ‘{text}’"))?;
        numbers.push(number);
    }
    let one = Number::whole(1);
    match numbers.as_slice() {
        [] => Err("missing operand".to_owned()),
        [_, step, _] if step.is_zero() => Err("invalid Zero increment value: ‘0’".to_owned()),
        [last] => Ok([one, one, *last]),
        [first, last] => Ok([*first, one, *last]),
        [first, step, last] => Ok([*first, *step, *last]),
        _ => Err(format!("extra operand ‘{}’", shown(words[3]))),
    }
}

/// The machine that the terminal stands on.
pub const HOST: &str = "etcdscope";

/// `hostname`: its name, or its address.
pub(super) fn hostname(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "i=ip-address I=all-ip-addresses | s=short f=fqdn";
    let Some(options) = options::read(work, "hostname", table, args) else {
        return 4;
    };
    if !options.words.is_empty() {
        work.complain("hostname", "you must be root to change the host name");
        return 1;
    }
    let address = options.has("iI") && !options.has("sf");
    let named = work.files.read(b"/etc/hostname");
    let named = named.unwrap_or_else(|_| format!("{HOST}\n").into());
    work.out
        .extend_from_slice(if address { b"127.0.0.1\n" } else { &named });
    0
}
