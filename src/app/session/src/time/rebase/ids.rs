//! Finds the lease and member IDs in text. They differ between clusters, and between branches.

use std::ops::Range;

use crate::Input;
use units::Set;

/// A shorter ID was chosen by a client, and is the same everywhere.
const GENERATED_DIGITS_MIN: usize = 12;

/// The width to which etcdctl pads a lease ID.
const PADDED_DIGITS: usize = 16;

/// Finds the IDs in `text`, in hex or decimal, for which `look_up` has a result. Returns each one's byte
/// range, whether it is in hex, and that result.
pub fn find_generated_ids<T>(
    text: &str,
    look_up: &mut dyn FnMut(u64) -> Option<T>,
) -> Vec<(Range<usize>, bool, T)> {
    let (mut found, mut at) = (Vec::new(), 0);
    while at < text.len() {
        let end = at
            + text.as_bytes()[at..]
                .iter()
                .take_while(|byte| byte.is_ascii_hexdigit())
                .count();
        if end - at >= GENERATED_DIGITS_MIN {
            let mut read = |radix| {
                Some((
                    at..end,
                    radix == 16,
                    look_up(u64::from_str_radix(&text[at..end], radix).ok()?)?,
                ))
            };
            found.extend(read(16).or_else(|| read(10)));
        }
        at = end + 1;
    }
    found
}

/// Replaces each ID for which `replacement` has another, in the notation that it had.
pub(super) fn replace_ids(text: &str, replacement: &mut dyn FnMut(u64) -> Option<u64>) -> String {
    let (mut replaced, mut from) = (String::new(), 0);
    for (range, is_hex, id) in find_generated_ids(text, replacement) {
        replaced.push_str(&text[from..range.start]);
        replaced.push_str(&match is_hex {
            true if range.len() == PADDED_DIGITS => format!("{id:016x}"),
            true => format!("{id:x}"),
            false => id.to_string(),
        });
        from = range.end;
    }
    replaced + &text[from..]
}

/// Returns every number in `inputs` that may be an ID.
pub(crate) fn ids_in_inputs<'a>(inputs: impl Iterator<Item = &'a Input>) -> Set<u64> {
    let mut found = Set::new();
    for input in inputs {
        replace_ids_in_input(&mut input.clone(), &mut |number| {
            found.insert(number);
            None
        });
    }
    found
}

/// Like [`replace_ids`], for all the text of an input.
pub(crate) fn replace_ids_in_input(
    input: &mut Input,
    replacement: &mut dyn FnMut(u64) -> Option<u64>,
) {
    let mut follow = |text: &str| replace_ids(text, replacement);
    match input {
        Input::Submit { line: text, .. } | Input::Stdin { text, .. } => *text = follow(text),
        Input::Run { command, .. } => {
            command.text = follow(&command.text);
            for word in command.words.iter_mut().chain(&mut command.stdin) {
                if let Ok(text) = str::from_utf8(word) {
                    *word = follow(text).into_bytes();
                }
            }
        }
        Input::File { bytes, .. } => {
            if let Ok(text) = str::from_utf8(bytes) {
                *bytes = follow(text).into();
            }
        }
        _ => {}
    }
}
