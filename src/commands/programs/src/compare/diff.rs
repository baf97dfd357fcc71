//! `diff`: what was changed between two files, or between all files of two folders.

use super::changes::{Change, changes};
use crate::{
    Work, glob, moments,
    options::{self, Options},
    paths::{join, last},
    reason, shown,
};
use bytes::Bytes;
use units::{Arrange, FileError, Micros};

/// A text with what is printed of it.
struct Side {
    /// What stands above its changes.
    title: String,
    lines: Vec<Vec<u8>>,
    keys: Vec<Vec<u8>>,
}

/// Two paths to compare, or a name that one of two folders has alone.
enum Task {
    Pair([Vec<u8>; 2]),
    Only(Vec<u8>, Vec<u8>),
}

struct Diff<'a> {
    options: Options<'a>,
    /// Lines shown around a change, if they are.
    context: Option<usize>,
    /// The options as they were typed.
    typed: String,
}

/// `diff [-abBiNqrsuw] [-U LINES] [-x PATTERN] FILE FILE`.
pub(crate) fn diff(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a=text b=ignore-space-change B=ignore-blank-lines i=ignore-case N=new-file \
                 q=brief r=recursive s=report-identical-files u= w=ignore-all-space U:unified \
                 x:exclude L:label | ~=normal .?color d=minimal";
    let Some(options) = options::read(work, "diff", table, args) else {
        return 2;
    };
    let (words, context) = (options.words.as_slice(), options.value(b'U').map(shown));
    let lines: Option<usize> = context.as_ref().and_then(|context| context.parse().ok());
    let wrong = match (words, &context) {
        ([], _) => "missing operand after 'diff'".to_owned(),
        ([one], _) => format!("missing operand after '{}'", shown(one)),
        ([_, _, extra, ..], _) => format!("extra operand '{}'", shown(extra)),
        (_, Some(context)) if lines.is_none() => format!("invalid context length '{context}'"),
        _ => String::new(),
    };
    if !wrong.is_empty() {
        work.misused("diff", &wrong);
        return 2;
    }
    let context = lines.or(options.has("u").then_some(3));
    let is_word = |arg: &&Vec<u8>| {
        let mut words = options.words.iter();
        words.any(|word| std::ptr::eq(word.as_ptr(), arg.as_ptr())) || *arg == b"--"
    };
    let typed = args
        .iter()
        .filter(|arg| !is_word(arg))
        .map(|arg| shown(arg));
    let typed = typed.collect::<Vec<_>>().join(" ");
    let mut pair = [0, 1].map(|at| words[at].to_vec());
    // A file beside a folder is compared with the one of its name there.
    let folders = [0, 1].map(|at| work.files.is_folder(&pair[at]));
    if let Some(at) = [0, 1]
        .into_iter()
        .find(|at| folders[*at] && !folders[1 - at])
    {
        pair[at] = join(&pair[at], last(&pair[1 - at]));
    }
    let diff = Diff {
        options,
        context,
        typed,
    };
    diff.all(work, pair)
}

impl Diff<'_> {
    fn all(&self, work: &mut Work<'_>, pair: [Vec<u8>; 2]) -> u8 {
        let within = work.files.is_folder(&pair[0]);
        let (mut tasks, mut status) = (vec![Task::Pair(pair)], 0);
        while let Some(task) = tasks.pop() {
            let pair = match task {
                Task::Only(folder, name) => {
                    let text = format!("Only in {}: {}\n", shown(&folder), shown(&name));
                    work.out.extend(text.into_bytes());
                    status = status.max(1);
                    continue;
                }
                Task::Pair(pair) => pair,
            };
            let folders = [0, 1].map(|at| work.files.is_folder(&pair[at]));
            let missing = [0, 1].map(|at| self.options.has("N") && !work.files.exists(&pair[at]));
            let names = [0, 1].map(|at| shown(&pair[at]));
            let first = tasks.is_empty() && status == 0 && work.out.is_empty();
            if (folders[0] || missing[0]) && (folders[1] || missing[1]) && folders != [false; 2] {
                if first || self.options.has("r") {
                    tasks.extend(self.inside(work, &pair).into_iter().rev());
                } else {
                    let text = format!("Common subdirectories: {} and {}\n", names[0], names[1]);
                    work.out.extend(text.into_bytes());
                }
            } else if folders != [false; 2] {
                let kind = |at: usize| {
                    if folders[at] {
                        "a directory"
                    } else {
                        "a regular file"
                    }
                };
                let text = format!(
                    "File {} is {} while file {} is {}\n",
                    names[0],
                    kind(0),
                    names[1],
                    kind(1)
                );
                work.out.extend(text.into_bytes());
                status = status.max(1);
            } else {
                status = status.max(self.pair(work, &pair, missing, within));
            }
            if work.waits() {
                return 0;
            }
        }
        status
    }

    /// What is to be compared of two folders, in order of its names.
    fn inside(&self, work: &Work<'_>, pair: &[Vec<u8>; 2]) -> Vec<Task> {
        let lists = [0, 1].map(|at| work.files.list(&pair[at]).unwrap_or_default());
        let mut names: Vec<Bytes> = lists.concat();
        names.arrange();
        names.dedup();
        let excluded: Vec<&[u8]> = self.options.values(b'x').collect();
        names.retain(|name| !excluded.iter().any(|bytes| glob::fits(bytes, name)));
        let task = |name: &Bytes| {
            let has = [0, 1].map(|at| lists[at].binary_search(name).is_ok());
            if has == [true; 2] || self.options.has("N") {
                return Task::Pair([join(&pair[0], name), join(&pair[1], name)]);
            }
            Task::Only(pair[usize::from(has[1])].clone(), name.to_vec())
        };
        names.iter().map(task).collect()
    }

    fn pair(
        &self,
        work: &mut Work<'_>,
        pair: &[Vec<u8>; 2],
        missing: [bool; 2],
        within: bool,
    ) -> u8 {
        let mut texts = Vec::new();
        for (path, missing) in pair.iter().zip(missing) {
            match work.text(path) {
                Err(FileError::NotFound) if missing => texts.push(Bytes::new()),
                Ok(text) => texts.push(text),
                Err(error) => {
                    work.complain("diff", &format!("{}: {}", shown(path), reason(error)));
                    return 2;
                }
            }
        }
        let names = [shown(&pair[0]), shown(&pair[1])];
        let binary = texts.iter().any(|text| text.contains(&0)) && !self.options.has("a");
        let sides = [0, 1].map(|at| self.side(work, at, &pair[at], &texts[at], missing[at]));
        let mut found = if binary {
            Vec::new()
        } else {
            between(&sides, self.context.unwrap_or_default())
        };
        if found.iter().all(|change| self.is_idle(&sides, *change)) {
            found.clear();
        }
        let same = if binary {
            texts[0] == texts[1]
        } else {
            found.is_empty()
        };
        let text = match (same, self.options.has("q")) {
            (true, _) if self.options.has("s") => {
                format!("Files {} and {} are identical\n", names[0], names[1])
            }
            (true, _) => return 0,
            (false, true) => format!("Files {} and {} differ\n", names[0], names[1]),
            (false, false) if binary => {
                format!("Binary files {} and {} differ\n", names[0], names[1])
            }
            (false, false) if within => {
                let typed = if self.typed.is_empty() { "" } else { " " };
                format!("diff{typed}{} {} {}\n", self.typed, names[0], names[1])
            }
            (false, false) => String::new(),
        };
        work.out.extend(text.into_bytes());
        if !binary && !self.options.has("q") {
            match self.context {
                Some(context) => self.unified(work, &sides, &found, context),
                None => self.plain(work, &sides, &found),
            }
        }
        u8::from(!same)
    }

    fn side(&self, work: &Work<'_>, at: usize, path: &[u8], text: &Bytes, missing: bool) -> Side {
        let lines = text.split_inclusive(|byte| *byte == b'\n');
        let lines: Vec<Vec<u8>> = lines.map(<[u8]>::to_vec).collect();
        let mut labels = self.options.values(b'L');
        let changed = match work.files.changed(path) {
            _ if missing => Micros::ZERO,
            changed => changed.unwrap_or_else(|_| work.files.clock()),
        };
        let date = moments::written("%F %T.%N %z", changed);
        Side {
            title: match labels.nth(at) {
                Some(label) => shown(label),
                None => format!("{}\t{date}", shown(path)),
            },
            keys: lines.iter().map(|line| self.key(line)).collect(),
            lines,
        }
    }

    /// What counts of a line.
    fn key(&self, line: &[u8]) -> Vec<u8> {
        let mut key = line.to_vec();
        if self.options.has("i") {
            key.make_ascii_lowercase();
        }
        if self.options.has("w") {
            key.retain(|byte| !byte.is_ascii_whitespace());
        } else if self.options.has("b") {
            let parts = key
                .trim_ascii_end()
                .chunk_by(|one, other| one.is_ascii_whitespace() == other.is_ascii_whitespace());
            let parts = parts.map(|part| {
                if part[0].is_ascii_whitespace() {
                    b" "
                } else {
                    part
                }
            });
            key = parts.collect::<Vec<_>>().concat();
        }
        key
    }

    /// Whether a change is one of empty lines alone, which `-B` passes over.
    fn is_idle(&self, sides: &[Side; 2], change: Change) -> bool {
        let blanks = self.options.has("wb");
        let idle = |line: &Vec<u8>| line == b"\n" || (blanks && line.trim_ascii().is_empty());
        let part = |at: usize| &sides[at].lines[change.at[at]..][..change.count[at]];
        self.options.has("B") && part(0).iter().chain(part(1)).all(idle)
    }

    fn plain(&self, work: &mut Work<'_>, sides: &[Side; 2], found: &[Change]) {
        for change in found.iter().filter(|change| !self.is_idle(sides, **change)) {
            let range = |at: usize| match change.count[at] {
                0 => change.at[at].to_string(),
                1 => (change.at[at] + 1).to_string(),
                count => format!("{},{}", change.at[at] + 1, change.at[at] + count),
            };
            let letter = match change.count {
                [0, _] => 'a',
                [_, 0] => 'd',
                _ => 'c',
            };
            let head = format!("{}{letter}{}\n", range(0), range(1));
            work.out.extend(head.into_bytes());
            for (at, sign) in [(0, "< "), (1, "> ")] {
                if at == 1 && letter == 'c' {
                    work.out.extend_from_slice(b"---\n");
                }
                let lines = &sides[at].lines[change.at[at]..][..change.count[at]];
                lines.iter().for_each(|line| print(work, sign, line));
            }
        }
    }

    fn unified(&self, work: &mut Work<'_>, sides: &[Side; 2], found: &[Change], context: usize) {
        let titles = format!("--- {}\n+++ {}\n", sides[0].title, sides[1].title);
        work.out.extend(titles.into_bytes());
        let mut rest = found;
        while !rest.is_empty() {
            let apart = |pair: &[Change]| {
                let idle = pair.iter().any(|change| self.is_idle(sides, *change));
                let most = if idle {
                    context
                } else {
                    context.saturating_mul(2).saturating_add(1)
                };
                pair[1].at[0] - pair[0].at[0] - pair[0].count[0] >= most
            };
            let end = rest
                .windows(2)
                .position(apart)
                .map_or(rest.len(), |at| at + 1);
            let (hunk, after) = rest.split_at(end);
            rest = after;
            if !hunk.iter().all(|change| self.is_idle(sides, *change)) {
                one_hunk(work, sides, hunk, context);
            }
        }
    }
}

/// The changes between two texts. Lines that both begin and end with are left out, but for so many
/// as are shown around a change: so far GNU's moves one that could stand elsewhere, and no farther.
fn between(sides: &[Side; 2], context: usize) -> Vec<Change> {
    let [one, other] = [0, 1].map(|at| &sides[at].lines);
    let same = |(one, other): &(&Vec<u8>, &Vec<u8>)| one == other;
    let first = one.iter().zip(other).take_while(same).count();
    let first = first.saturating_sub(context);
    let rest = one.len().min(other.len()) - first;
    let ends = one.iter().rev().zip(other.iter().rev());
    let last = ends.take(rest).take_while(same).count();
    let last = last.saturating_sub(context);
    let part = |at: usize| &sides[at].keys[first..sides[at].keys.len() - last];
    let mut found = changes(part(0), part(1));
    for change in &mut found {
        change.at = change.at.map(|at| at + first);
    }
    found
}

/// Changes that stand near each other, with the lines around them.
fn one_hunk(work: &mut Work<'_>, sides: &[Side; 2], hunk: &[Change], context: usize) {
    let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else {
        return;
    };
    let before = context.min(first.at[0]).min(first.at[1]);
    let ends = [0, 1].map(|at| last.at[at] + last.count[at]);
    let left = [0, 1].map(|at| sides[at].lines.len() - ends[at]);
    let behind = context.min(left[0]).min(left[1]);
    let range = |at: usize| {
        let (from, to) = (first.at[at] - before, ends[at] + behind);
        match to - from {
            0 => format!("{from},0"),
            1 => (from + 1).to_string(),
            count => format!("{},{count}", from + 1),
        }
    };
    let head = format!("@@ -{} +{} @@\n", range(0), range(1));
    work.out.extend(head.into_bytes());
    let mut at = first.at[0] - before;
    for change in hunk {
        let same = &sides[0].lines[at..change.at[0]];
        same.iter().for_each(|bytes| print(work, " ", bytes));
        for (side, sign) in [(0, "-"), (1, "+")] {
            let lines = &sides[side].lines[change.at[side]..][..change.count[side]];
            lines.iter().for_each(|line| print(work, sign, line));
        }
        at = change.at[0] + change.count[0];
    }
    let same = &sides[0].lines[at..at + behind];
    same.iter().for_each(|bytes| print(work, " ", bytes));
}

fn print(work: &mut Work<'_>, sign: &str, line: &[u8]) {
    work.out.extend_from_slice(sign.as_bytes());
    work.out.extend_from_slice(line);
    if !line.ends_with(b"\n") {
        work.out
            .extend_from_slice(b"\n\\ No newline at end of file\n");
    }
}
