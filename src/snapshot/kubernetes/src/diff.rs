//! Which lines went and came between two texts.

use serde::{Deserialize, Serialize};
use similar::{Algorithm, DiffOp, DiffTag, capture_diff_slices, group_diff_ops};

/// Lines that are shown around a change.
const AROUND: usize = 3;

/// Comparing takes as many steps as this at most; beyond it, all that differs counts as changed.
const STEPS_MAX: usize = 400_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Change {
    Stays,
    Goes,
    Comes,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Line {
    pub change: Change,
    pub text: String,
}

/// Changes that lie close together, with the lines around them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Hunk {
    /// Its first line in the old text and in the new, from 1.
    pub old_line: usize,
    pub new_line: usize,
    pub lines: Vec<Line>,
}

/// What changed from one text to another; nothing if they are the same.
pub fn diff(old: &str, new: &str) -> Vec<Hunk> {
    let (olds, news): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    let groups = group_diff_ops(changes(&olds, &news), AROUND);
    let hunks = groups.iter().filter_map(|group| hunk(group, &olds, &news));
    hunks.collect()
}

fn changes(olds: &[&str], news: &[&str]) -> Vec<DiffOp> {
    let same = |(one, other): &(&&str, &&str)| one == other;
    let before = olds.iter().zip(news).take_while(same).count();
    let (old_rest, new_rest) = (&olds[before..], &news[before..]);
    let behind = old_rest.iter().rev().zip(new_rest.iter().rev());
    let behind = behind.take_while(same).count();
    let (old_len, new_len) = (old_rest.len() - behind, new_rest.len() - behind);
    if old_len.saturating_mul(new_len) <= STEPS_MAX {
        return capture_diff_slices(Algorithm::Myers, olds, news);
    }
    let equal = |old_index, new_index, len| DiffOp::Equal {
        old_index,
        new_index,
        len,
    };
    let replaced = DiffOp::Replace {
        old_index: before,
        old_len,
        new_index: before,
        new_len,
    };
    let end = equal(before + old_len, before + new_len, behind);
    vec![equal(0, 0, before), replaced, end]
}

fn hunk(group: &[DiffOp], olds: &[&str], news: &[&str]) -> Option<Hunk> {
    let mut lines = Vec::new();
    for part in group {
        let mut add = |change, texts: &[&str]| {
            let line = |text: &&str| Line {
                change,
                text: (*text).to_owned(),
            };
            lines.extend(texts.iter().map(line));
        };
        if part.tag() == DiffTag::Equal {
            add(Change::Stays, &olds[part.old_range()]);
        } else {
            add(Change::Goes, &olds[part.old_range()]);
            add(Change::Comes, &news[part.new_range()]);
        }
    }
    let first = group.first()?;
    Some(Hunk {
        old_line: first.old_range().start + 1,
        new_line: first.new_range().start + 1,
        lines,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(old: &str, new: &str) -> String {
        let mut text = String::new();
        for hunk in diff(old, new) {
            text.push_str(&format!("@{},{}\n", hunk.old_line, hunk.new_line));
            for line in hunk.lines {
                let sign = match line.change {
                    Change::Stays => ' ',
                    Change::Goes => '-',
                    Change::Comes => '+',
                };
                text.push_str(&format!("{sign}{}\n", line.text));
            }
        }
        text
    }

    #[test]
    fn a_change_stands_among_its_neighbours() {
        let old = "a\nb\nc\nd\ne\nf\ng\nh\ni\n";
        assert_eq!(shown(old, old), "");
        let new = old.replace("e\n", "E\n");
        assert_eq!(shown(old, &new), "@2,2\n b\n c\n d\n-e\n+E\n f\n g\n h\n");
        assert_eq!(shown("", "a\n"), "@1,1\n+a\n");
        assert_eq!(shown("a\n", ""), "@1,1\n-a\n");
    }

    #[test]
    fn texts_too_long_to_compare_change_as_a_whole() {
        let text = |letter: &str| {
            let lines = (0..25_000).map(|line| format!("{letter}{line}\n"));
            format!("first\n{}last\n", lines.collect::<String>())
        };
        let hunks = diff(&text("a"), &text("b"));
        assert_eq!(hunks.len(), 1);
        assert_eq!(hunks[0].lines.len(), 50_002);
    }
}
