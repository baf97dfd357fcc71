//! What changed from one database to another, as text.

use units::{Say as _, Speech};

use super::{key_name, listed, name, words::Word};
use crate::{Comparison, Fate, GroupChange, KeyChange, figures::count};

/// Rows of each list.
const ROWS: usize = 20;

/// What grew, appeared and vanished.
pub fn comparison(comparison: &Comparison, speech: Speech<'_>) -> String {
    let say = |word: Word| word.say(speech);
    if comparison.is_same() {
        return say(Word::Same) + "\n";
    }
    let counts = [comparison.appeared, comparison.vanished, comparison.written];
    let [appeared, vanished, written] = counts.map(count);
    let mut text = say(Word::Changed(appeared, vanished, written)) + "\n";
    let heads = [
        Word::Grown,
        Word::BytesBefore,
        Word::BytesAfter,
        Word::KeysBefore,
        Word::KeysAfter,
    ];
    let groups = comparison.groups.iter().take(ROWS).map(group);
    text += &format!("\n{}", listed(heads.map(say), groups));
    let heads = [Word::Objects, Word::BytesBefore, Word::BytesAfter];
    let keys = comparison.keys.iter().take(ROWS);
    text += &listed(heads.map(say), keys.map(|change| key(change, speech)));
    text.truncate(text.trim_end().len());
    text + "\n"
}

fn group(group: &GroupChange) -> Vec<String> {
    let name = name(&group.resource, &group.prefix);
    let (old, new) = (group.old, group.new);
    let figures = [old.bytes, new.bytes, old.keys, new.keys].map(count);
    [name.to_owned()].into_iter().chain(figures).collect()
}

fn key(change: &KeyChange, speech: Speech<'_>) -> Vec<String> {
    let fate = match change.fate {
        Fate::Appeared => Word::Appeared,
        Fate::Vanished => Word::Vanished,
        Fate::Written => Word::Rewritten,
    };
    let name = key_name(&change.key, change.named.as_ref());
    let figures = [change.old_bytes, change.new_bytes].map(count);
    let fate = fate.say(speech);
    [name].into_iter().chain(figures).chain([fate]).collect()
}
