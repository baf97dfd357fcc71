//! `cmp` and `comm`, and with [`diff`] what two files have in common.

mod changes;
pub(super) mod diff;

use std::cmp::Ordering;

use super::{Work, options, reason, shown};
use bytes::Bytes;

/// What two files hold; nothing if one cannot be read, or is still to come.
fn texts(work: &mut Work<'_>, program: &str, paths: [&[u8]; 2], quiet: bool) -> Option<[Bytes; 2]> {
    let mut texts = [Bytes::new(), Bytes::new()];
    for (path, text) in paths.into_iter().zip(&mut texts) {
        match work.text(path) {
            Ok(read) => *text = read,
            Err(error) => {
                if !quiet {
                    work.complain(program, &format!("{}: {}", shown(path), reason(error)));
                }
                return None;
            }
        }
    }
    (!work.waits()).then_some(texts)
}

/// `cmp [-ls] [-n BYTES] FILE [FILE]`.
pub(super) fn cmp(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "cmp", "l=verbose s=quiet s=silent n:bytes", args)
    else {
        return 2;
    };
    let paths = match options.words.as_slice() {
        [] => {
            work.misused("cmp", "missing operand after 'cmp'");
            return 2;
        }
        [one] => [*one, b"-"],
        [one, other] => [*one, *other],
        [_, _, extra, ..] => {
            work.misused("cmp", &format!("extra operand '{}'", shown(extra)));
            return 2;
        }
    };
    let (quiet, all) = (options.has("s"), options.has("l"));
    let Some([one, other]) = texts(work, "cmp", paths, quiet) else {
        return 2;
    };
    let most = options.value(b'n').and_then(super::copy::number);
    let most = most.unwrap_or(usize::MAX);
    let (one, other) = (
        one.slice(..one.len().min(most)),
        other.slice(..other.len().min(most)),
    );
    let pairs = one.iter().zip(&other).enumerate();
    let mut differing = pairs.filter(|(_, (one, other))| one != other).peekable();
    let status = u8::from(differing.peek().is_some());
    if all {
        let width = one.len().max(other.len()).to_string().len();
        for (at, (one, other)) in differing {
            let line = format!("{:>width$} {one:3o} {other:3o}\n", at + 1);
            work.out.extend(line.into_bytes());
        }
    } else if let Some((at, _)) = differing.next() {
        if !quiet {
            let line = one[..at].iter().filter(|byte| **byte == b'\n').count() + 1;
            let names = paths.map(shown).join(" ");
            let text = format!("{names} differ: byte {}, line {line}\n", at + 1);
            work.out.extend(text.into_bytes());
        }
        return 1;
    }
    if one.len() == other.len() {
        return status;
    }
    if !quiet {
        let (name, shorter) = if one.len() < other.len() {
            (paths[0], one)
        } else {
            (paths[1], other)
        };
        let text = format!("EOF on {} {}", shown(name), ended(&shorter, all));
        work.complain("cmp", &text);
    }
    1
}

/// Where a text was over too early.
fn ended(text: &[u8], all: bool) -> String {
    let (bytes, lines) = (
        text.len(),
        text.iter().filter(|byte| **byte == b'\n').count(),
    );
    match text.last() {
        None => "which is empty".to_owned(),
        Some(_) if all => format!("after byte {bytes}"),
        Some(b'\n') => format!("after byte {bytes}, line {lines}"),
        Some(_) => format!("after byte {bytes}, in line {}", lines + 1),
    }
}

/// One of the two files of `comm`, and what was said of its order.
struct Side<'a> {
    lines: Vec<&'a [u8]>,
    at: usize,
    accused: bool,
}

impl<'a> Side<'a> {
    fn of(text: &'a [u8]) -> Self {
        let lines = text.split_inclusive(|byte| *byte == b'\n');
        let lines = lines.map(|line| line.strip_suffix(b"\n").unwrap_or(line));
        Self {
            lines: lines.collect(),
            at: 0,
            accused: false,
        }
    }

    fn line(&self) -> Option<&'a [u8]> {
        self.lines.get(self.at).copied()
    }

    /// Whether the lines around a place are in the wrong order.
    fn is_wrong(&self, at: usize) -> bool {
        at > 0 && at < self.lines.len() && self.lines[at - 1] > self.lines[at]
    }
}

/// `comm [-123] FILE FILE`.
pub(super) fn comm(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "1= 2= 3= ^=check-order ~=nocheck-order %:output-delimiter";
    let Some(options) = options::read(work, "comm", table, args) else {
        return 1;
    };
    let wrong = match options.words.as_slice() {
        [] => "missing operand".to_owned(),
        [one] => format!("missing operand after ‘{}’", shown(one)),
        [_, _] => String::new(),
        [_, _, extra, ..] => format!("extra operand ‘{}’", shown(extra)),
    };
    if !wrong.is_empty() {
        work.misused("comm", &wrong);
        return 1;
    }
    let paths = [0, 1].map(|at| options.words[at]);
    let Some(texts) = texts(work, "comm", paths, false) else {
        return 1;
    };
    let mut sides = [0, 1].map(|at| Side::of(&texts[at]));
    let hidden = ["1", "2", "3"].map(|column| options.has(column));
    let between = options.value(b'%').unwrap_or(b"\t");
    let mut apart = false;
    loop {
        let order = match (sides[0].line(), sides[1].line()) {
            (None, None) => break,
            (None, Some(_)) => Ordering::Greater,
            (Some(_), None) => Ordering::Less,
            (Some(one), Some(other)) => one.cmp(other),
        };
        let column = match order {
            Ordering::Less => 0,
            Ordering::Greater => 1,
            Ordering::Equal => 2,
        };
        apart |= column < 2;
        if !hidden[column] {
            for _ in hidden[..column].iter().filter(|hidden| !**hidden) {
                work.out.extend_from_slice(between);
            }
            let line = sides[usize::from(column == 1)].line();
            work.out.extend_from_slice(line.unwrap_or_default());
            work.out.push(b'\n');
        }
        for (place, side) in sides.iter_mut().enumerate() {
            if column == 1 - place {
                continue;
            }
            side.at += 1;
            // At the end, a line that was passed over counts after all.
            let at = side.at.min(side.lines.len().saturating_sub(1));
            let looks = (apart || options.has("^")) && !options.has("~");
            if looks && !side.accused && side.is_wrong(at) {
                side.accused = true;
                let text = format!("file {} is not in sorted order", place + 1);
                work.complain("comm", &text);
                if options.has("^") {
                    return 1;
                }
            }
        }
    }
    if sides.iter().any(|side| side.accused) {
        work.complain("comm", "input is not in sorted order");
        return 1;
    }
    0
}
