//! The editor's keyword reference.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use ui_base::{drawing::prose::render_prose, i18n::Strings};

/// Splits the reference's text into sections of `(example, meaning)` rows, each with its heading.
fn sections(text: &str) -> impl Iterator<Item = (&str, impl Iterator<Item = (&str, &str)>)> {
    text.split("\n\n").filter_map(|section| {
        let (heading, rows) = section.split_once('\n')?;
        Some((
            heading,
            rows.lines().filter_map(|row| row.split_once(" -- ")),
        ))
    })
}

pub(super) fn render_reference(strings: &Strings) -> Html {
    let sections = sections(strings.editor().keywords).map(|(heading, rows)| {
        let rows = rows.map(|(example, meaning)| html! { <><dt><code>{ example }</code></dt><dd>{ render_prose(meaning) }</dd></> });
        html! { <><h3>{ render_prose(heading) }</h3><dl>{ for rows }</dl></> }
    });
    html! { <div class="own-reference" data-testid="lesson-reference">{ for sections }<p class="aside">{ strings.editor().more_keywords }{ ui_base::manual::link("writing-lessons.md", strings.menu.manual, strings) }</p></div> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::parse_head;
    use ui_base::i18n::Language;

    /// The sections are in the order of a lesson file, so their examples form one.
    #[test]
    fn every_example_is_valid_lesson_syntax_in_both_languages() {
        let row_counts = [Language::En, Language::Zh].map(|language| {
            let rows = sections(language.strings().editor().keywords).flat_map(|(_, rows)| rows);
            let examples: Vec<&str> = rows.map(|(example, _)| example).collect();
            assert_eq!(parse_head("lesson", &examples.join("\n")).err(), None);
            examples.len()
        });
        assert!(
            row_counts[0] > 30 && row_counts[0] == row_counts[1],
            "{row_counts:?}"
        );
    }
}
