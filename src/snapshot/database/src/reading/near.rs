//! What somebody may have meant who typed a name that isn't there.

use kubernetes::{Filter, Named};

use super::{Reading, answer::shown};
use crate::to_text;

/// Letters that may be wrong.
const SLIPS: usize = 2;

/// Shorter parts of names are in too many of them.
const PART: usize = 3;

/// How far a word is from the one that was typed: 0 is the same. None if it is quite another.
fn distance(typed: &str, word: &str) -> Option<usize> {
    let same = |(one, other): &(char, char)| one == other;
    let longest = typed.chars().count().max(word.chars().count());
    let begins = typed.chars().zip(word.chars()).take_while(same).count();
    let ends = typed.chars().rev().zip(word.chars().rev());
    let ends = ends.take_while(same).count();
    let slips = longest.saturating_sub(begins + ends);
    let is_part = typed.len() >= PART && word.contains(typed);
    let begins_alike = begins > PART && begins * 4 >= word.chars().count() * 3;
    match slips {
        0 if typed == word => Some(0),
        slips if slips <= SLIPS && slips * 2 <= longest => Some(1 + slips),
        _ => (is_part || begins_alike).then_some(2 + SLIPS),
    }
}

impl Reading {
    /// Kinds and keys whose names are near to the words, the nearest first.
    pub fn near(&self, words: &str, most: usize) -> Vec<String> {
        let parts = Filter::read(words).parts();
        let Some(name) = parts.last() else {
            return Vec::new();
        };
        let mut near = Vec::new();
        if let [kind] = &parts[..] {
            let kinds = self.index.groups.iter().filter_map(|(prefix, ..)| {
                let Named { resource, .. } = shown(prefix).1?;
                Some((distance(kind, &resource)?, 0, resource))
            });
            near.extend(kinds);
        }
        let keys = self.index.keys.iter().filter_map(|key| {
            let text = to_text(self.index.name(key));
            let distance = distance(name, text.rsplit('/').next()?)?;
            // Of names alike, the one whose folders were typed too is nearer.
            let others = parts
                .iter()
                .filter(|part| !text.contains(part.as_str()))
                .count();
            Some((distance, others, text))
        });
        near.extend(keys);
        near.sort_unstable();
        near.dedup();
        near.truncate(most);
        near.into_iter().map(|(.., text)| text).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slips_are_near_and_other_words_are_not() {
        let far = |word| distance("payments", word);
        assert_eq!(far("payments"), Some(0));
        assert!(far("payment") < far("payments-64f947bf74"));
        for near in [
            "paymets",
            "paymnets",
            "payments-64f947bf74-b6rqz",
            "my-payments",
        ] {
            assert!(far(near).is_some(), "{near}");
        }
        for other in ["", "pay", "settings", "web", "s"] {
            assert_eq!(far(other), None, "{other}");
        }
    }
}
