//! What a text says that a command prints, against what it prints here. It must not know either.

mod align;
mod author;
mod cells;
mod json;

pub(super) use author::Author;
pub use cells::Own;
pub(crate) use cells::id;

use std::ops::Range;

use align::{Alignment, align};
use cells::{Pair, undated};

/// A place where the two part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// The text has another line, or another piece of it: the row, the text's, etcd's.
    Other(usize, String, String),
    /// The text has a line that etcd does not print.
    Extra(usize, String),
    /// Etcd prints a line that the text has not, before this row.
    Missing(usize, String),
}

impl Part {
    /// The row of the text.
    pub const fn row(&self) -> usize {
        match self {
            Self::Other(row, ..) | Self::Extra(row, _) | Self::Missing(row, _) => *row,
        }
    }
}

/// What came of it: where they part, and what is the author's own, each with its row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Compared {
    parts: Vec<Part>,
    pairs: Vec<(usize, Pair)>,
    /// Since when the text counts its revisions so.
    era: usize,
    /// Something of both is the same.
    pub(super) resembles: bool,
    /// How many rows of the text are, more or less.
    pub(super) same: usize,
}

/// How an output is looked at.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Sight {
    /// Bare numbers may be revisions.
    pub revisions: bool,
    /// Dates are those of the day.
    pub dates: bool,
    /// What comes behind the text's last line counts for nothing: the command went on.
    pub open: bool,
}

/// Compares the rows of a text with lines that etcd printed.
pub(super) fn compare(text: &[&str], here: &[&str], sight: Sight) -> Compared {
    // The client's own log, the key that ended a command, and what asks for a transaction.
    let asks = [
        "compares:",
        "success requests (get, put, del):",
        "failure requests (get, put, del):",
    ];
    let aside = |row: &&str| {
        row.starts_with(r#"{"level":""#) || row.trim() == "^C" || asks.contains(&row.trim())
    };
    let remark = |row: &&str| aside(row) || is_remark(row, here);
    let (mut text, kept) = trimmed(text, remark);
    let (here, _) = trimmed(here, aside);
    if let (Some(text), Some(here)) = (text.last_mut(), here.last())
        && !here.ends_with('%')
    {
        // So zsh shows that no line's end was printed.
        *text = text.strip_suffix('%').unwrap_or(text);
    }
    for row in text.iter_mut().filter(|_| sight.dates) {
        let day = here
            .iter()
            .find(|other| undated(other).is_some() && undated(other) == undated(row));
        *row = day.unwrap_or(row);
    }
    let begins = |row: &&str| row.trim_start().starts_with(['{', '[']);
    let mut compared = if text.first().is_some_and(begins) && is_json(&here) {
        of_json(&text, &here)
    } else {
        of_lines(&text, &here, sight)
    };
    let row = |row: usize| kept.get(row).or(kept.last()).copied().unwrap_or_default();
    for part in &mut compared.parts {
        let (Part::Other(count, ..) | Part::Extra(count, _) | Part::Missing(count, _)) = part;
        *count = row(*count);
    }
    for (count, _) in &mut compared.pairs {
        *count = row(*count);
    }
    compared
}

/// Whether a line of the text can only be the author's own word: in brackets, or in a language that
/// etcd does not speak, where nothing of the kind was printed.
fn is_remark(row: &str, here: &[&str]) -> bool {
    let framed = |row: &str| {
        let row = row.trim();
        row.starts_with(['(', '（']) && row.ends_with([')', '）'])
    };
    let foreign = |row: &str| {
        row.chars()
            .any(|letter| ('\u{2e80}'..'\u{e000}').contains(&letter))
    };
    // What bash's `time` adds.
    let timed = ["real\t", "user\t", "sys\t"]
        .iter()
        .any(|prefix| row.starts_with(prefix));
    timed
        || (framed(row) && !here.iter().any(|other| framed(other)))
        || (foreign(row) && !here.iter().any(|other| foreign(other)))
}

/// Whether lines are JSON, one text of it or several.
fn is_json(lines: &[&str]) -> bool {
    let first = lines
        .first()
        .is_some_and(|line| line.starts_with(['{', '[']));
    let opens = |row: &&str| row.trim_start().starts_with(['{', '[', '}', ']', '"']);
    first
        && lines
            .iter()
            .all(|line| opens(line) || line.starts_with([' ', '\t']))
}

/// The lines that count, without blank ones at the end, and where each stood.
fn trimmed<'a>(lines: &[&'a str], drops: impl Fn(&&str) -> bool) -> (Vec<&'a str>, Vec<usize>) {
    // How often a keep-alive answers is a matter of time.
    let again =
        |at: usize| at > 0 && lines[at].contains("keepalived") && lines[at] == lines[at - 1];
    let kept = lines.iter().enumerate();
    let kept = kept.filter(|(at, line)| !drops(line) && !again(*at));
    let (mut lines, mut places): (Vec<&str>, Vec<usize>) =
        kept.map(|(at, line)| (*line, at)).unzip();
    let end = lines.iter().rposition(|line| !line.trim().is_empty());
    lines.truncate(end.map_or(0, |end| end + 1));
    places.truncate(lines.len());
    (lines, places)
}

fn of_json(text: &[&str], here: &[&str]) -> Compared {
    let (whole, other) = (text.concat(), here.concat());
    let row = |at: usize| {
        let mut ends = text.iter().scan(0, |end, text| {
            *end += text.len();
            Some(*end)
        });
        ends.position(|end| at < end).unwrap_or(text.len() - 1)
    };
    let (pairs, parts) = json::pairs(&whole, &other);
    let same = text.len().saturating_sub(parts.len());
    let part = |(at, there): (Range<usize>, Range<usize>)| {
        Part::Other(row(at.start), piece(&whole[at]), piece(&other[there]))
    };
    Compared {
        parts: parts.into_iter().map(part).collect(),
        pairs: pairs
            .into_iter()
            .map(|(at, pair)| (row(at), pair))
            .collect(),
        resembles: true,
        same,
        era: 0,
    }
}

/// A long text up to so many letters.
fn piece(text: &str) -> String {
    const MOST: usize = 60;
    let words: Vec<&str> = text.split_whitespace().collect();
    let words = words.join(" ");
    let text = words.trim_start_matches([',', ' ']);
    match text.char_indices().nth(MOST) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn of_lines(text: &[&str], here: &[&str], sight: Sight) -> Compared {
    let first = |lines: &[&str]| {
        let word = lines
            .first()
            .and_then(|line| line.split_whitespace().next());
        word.map(str::to_owned)
    };
    let mut compared = Compared {
        resembles: first(text) == first(here),
        ..Compared::default()
    };
    // Where the last common line stands: among rows, and among parts.
    let (mut at, mut from) = (0, 0);
    let mut steps = align(text, here, sight.revisions);
    // The author's cluster has more members, or fewer.
    let rows = (align::member_rows(text), align::member_rows(here));
    let common = |step: &Alignment| matches!(step, Alignment::Same(row, ..) if rows.0[*row]);
    let count = |rows: &[bool]| rows.iter().filter(|row| **row).count();
    if count(&rows.0) != count(&rows.1) && steps.iter().any(common) {
        steps.retain(|step| match step {
            Alignment::Text(row) => !rows.0[*row],
            Alignment::Here(line) => !rows.1[*line],
            _ => true,
        });
    }
    while sight.open && matches!(steps.last(), Some(Alignment::Here(_))) {
        steps.pop();
    }
    for step in steps {
        match step {
            Alignment::Same(row, rows, _, pairs) => {
                let filled = !text[row].trim().is_empty();
                compared.resembles |= filled;
                compared.same += if filled { rows } else { 0 };
                compared
                    .pairs
                    .extend(pairs.into_iter().map(|pair| (row, pair)));
                (at, from) = (row + rows, compared.parts.len());
            }
            Alignment::Text(row) => {
                let line = text[row].to_owned();
                compared.add(Part::Extra(row, line), from);
                at = row + 1;
            }
            Alignment::Here(line) => compared.add(Part::Missing(at, here[line].to_owned()), from),
            Alignment::Cut => at += 1,
        }
    }
    compared
}

impl Compared {
    /// Whether nothing parts them but what may be the author's own.
    pub(super) const fn is_alike(&self) -> bool {
        self.parts.is_empty()
    }

    /// The revision of the text, if it shows nothing else.
    pub(super) fn lone_revision(&self, text: &[&str]) -> Option<&str> {
        let [(_, pair)] = self.pairs.as_slice() else {
            return None;
        };
        let mut rows = text
            .iter()
            .map(|row| row.trim())
            .filter(|row| !row.is_empty());
        let alone = rows.next() == Some(&pair.text) && rows.next().is_none();
        (pair.own == Own::Revision && alone).then_some(&pair.text)
    }

    /// Adds a part; a line too many beside one too few is one line in another's place. Parts
    /// before `from` lie on the other side of a common line.
    fn add(&mut self, part: Part, from: usize) {
        let beside = |each: &Part| match (each, &part) {
            (Part::Extra(row, _), Part::Missing(..)) => Some(*row),
            (Part::Missing(row, _), Part::Extra(at, _)) if row == at => Some(*at),
            _ => None,
        };
        // The first that has no partner yet.
        let mut after = self.parts[from..].iter();
        let after = after.rposition(|part| beside(part).is_none());
        let first = from + after.map_or(0, |last| last + 1);
        let Some(row) = self.parts.get(first).and_then(beside) else {
            self.parts.push(part);
            return;
        };
        let other = match (self.parts.remove(first), part) {
            (Part::Extra(_, text), Part::Missing(_, here))
            | (Part::Missing(_, here), Part::Extra(_, text)) => Part::Other(row, text, here),
            (_, part) => part,
        };
        self.parts.insert(first, other);
    }
}

#[cfg(test)]
mod tests;
