//! Keeps flags in one piece when a line wraps.
//!
//! Browsers also break a line after a hyphen, which turns `--rev=2` into `-` and `-rev=2`, and no
//! CSS property turns that off. In the transcript, such a word is therefore an inline block, which
//! moves to the next line whole and breaks only if it is wider than a line. A textarea cannot hold
//! elements, so this does not work for the text at the prompt.

use std::ops::Range;

use yew::prelude::*;

/// Selects the words that must not be broken across lines.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Keep {
    /// Every word of a command.
    Words,
    /// Only flags. Output and prose can be long, and Chinese has no spaces to wrap at.
    Flags,
}

impl Keep {
    fn applies_to(self, word: &str) -> bool {
        match self {
            Self::Words => !word.chars().all(|ch| ch.is_ascii_alphanumeric()),
            Self::Flags => {
                let flag = word.trim_start_matches(['[', '(', '"', '\'']);
                flag.starts_with('-') && flag.is_ascii() && flag.contains(char::is_alphabetic)
            }
        }
    }
}

/// Splits a text into ranges: the words that must not break (`true`) and the runs between them
/// (`false`).
fn split_unbreakable(text: &str, keep: Keep) -> Vec<(Range<usize>, bool)> {
    let (mut parts, mut run_start, mut start) = (Vec::new(), 0, 0);
    for word in text.split([' ', '\t', '\n']) {
        let end = start + word.len();
        if keep.applies_to(word) {
            parts.extend([(run_start..start, false), (start..end, true)]);
            run_start = end;
        }
        start = end + 1;
    }
    parts.push((run_start..text.len(), false));
    parts.retain(|(range, _)| !range.is_empty());
    parts
}

/// Renders `text` so that the words that `keep` selects don't break across lines. `render` draws
/// each byte range of the text.
pub(super) fn render_parts_keeping_words_whole(
    text: &str,
    keep: Keep,
    render: &dyn Fn(Range<usize>) -> Html,
) -> Html {
    let part = |(range, is_kept)| match is_kept {
        true => html! { <span class="unbroken">{ render(range) }</span> },
        false => render(range),
    };
    split_unbreakable(text, keep)
        .into_iter()
        .map(part)
        .collect()
}

/// Renders plain text so that the words that `keep` selects don't break across lines.
pub(super) fn render_text_keeping_words_whole(text: &str, keep: Keep) -> Html {
    render_parts_keeping_words_whole(text, keep, &|range| html! { &text[range] })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unbreakable_words(text: &str, keep: Keep) -> Vec<&str> {
        let parts = split_unbreakable(text, keep);
        let joined: String = parts.iter().map(|part| &text[part.0.clone()]).collect();
        assert_eq!(joined, text);
        let kept = parts.into_iter().filter(|part| part.1);
        kept.map(|part| &text[part.0]).collect()
    }

    #[test]
    fn commands_protect_every_breakable_word_from_wrapping() {
        let line = " get  /a-b --rev=2\n你好 k ";
        assert_eq!(
            unbreakable_words(line, Keep::Words),
            ["/a-b", "--rev=2", "你好"]
        );
        assert!(unbreakable_words("", Keep::Words).is_empty());
    }

    #[test]
    fn output_protects_only_flags_from_wrapping() {
        let line = "- read-only -w, [--hex] ---- --rev，然后";
        assert_eq!(unbreakable_words(line, Keep::Flags), ["-w,", "[--hex]"]);
    }
}
