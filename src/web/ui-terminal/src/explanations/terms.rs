//! Renders an explanation's sentences, with a definition behind the first use of each technical term.

use yew::prelude::*;

use crate::i18n::explanations::Explanations;
use ui_base::drawing::glossary::{FieldTerm, render_tabbable_glossary_term};

pub(super) struct Terms {
    unused: Vec<(&'static str, FieldTerm)>,
    list_separator: &'static str,
}

/// Returns where `word` or its plural is a word of `text`. Chinese has no spaces between words.
fn find_word(text: &str, word: &str) -> Option<usize> {
    let is_inside = |character: char| character.is_ascii_alphanumeric() || character == '-';
    let is_whole = |start: &usize| {
        let rest = &text[start + word.len()..];
        !word.is_ascii()
            || !(text[..*start].ends_with(is_inside)
                || rest.trim_start_matches('s').starts_with(is_inside))
    };
    text.match_indices(word)
        .map(|(start, _)| start)
        .find(is_whole)
}

impl Terms {
    pub(super) fn new(strings: &Explanations) -> Self {
        Self {
            unused: strings.terms.to_vec(),
            list_separator: strings.list_separator,
        }
    }

    /// Text in backticks is code.
    pub(super) fn render(&mut self, sentence: &str) -> Html {
        let mut nodes = Vec::new();
        for (index, part) in sentence.split('`').enumerate() {
            if index % 2 == 1 {
                nodes.push(html! { <code>{ part }</code> });
                continue;
            }
            let text = part.replace(", ", self.list_separator);
            let mut part = text.as_str();
            while let Some((start, word, term)) = self.first_in(part) {
                nodes.extend([
                    html! { { &part[..start] } },
                    render_tabbable_glossary_term(term, word),
                ]);
                self.unused.retain(|unused| unused.1 != term);
                part = &part[start + word.len()..];
            }
            nodes.push(html! { { part } });
        }
        nodes.into_iter().collect()
    }

    fn first_in(&self, text: &str) -> Option<(usize, &'static str, FieldTerm)> {
        let found = self
            .unused
            .iter()
            .filter_map(|(word, term)| Some((find_word(text, word)?, *word, *term)));
        found.min_by_key(|found| found.0)
    }
}
