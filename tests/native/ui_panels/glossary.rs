//! Tests for the UI's glossary terms: their English and Chinese definitions, and the lessons that
//! they link to.

use lesson::lesson_summaries;
use ui_base::drawing::glossary::FieldTerm;
use ui_features::i18n::FeatureStrings as _;

use super::{chinese_strings, english_strings};

#[test]
fn every_term_is_defined_in_both_languages_and_links_only_to_existing_lessons() {
    let is_chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    let lessons = lesson_summaries();
    for term in FieldTerm::ALL {
        let [en, zh] = [english_strings(), chinese_strings()]
            .map(|strings| (strings.terms().definition)(*term));
        assert!(
            en.ends_with('.') && !en.contains(is_chinese),
            "{term:?}: {en}"
        );
        assert!(
            zh.ends_with('。') && zh.contains(is_chinese),
            "{term:?}: {zh}"
        );
        assert_eq!(
            FieldTerm::from_name(term.name()),
            Some(*term),
            "two have one name"
        );
        if let Some(lesson) = term.lesson_name() {
            assert!(
                lessons.iter().any(|head| head.name == lesson),
                "{term:?}: {lesson}"
            );
        }
    }
}
