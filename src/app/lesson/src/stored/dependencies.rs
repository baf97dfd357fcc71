//! Derives the `depends` lines of a lesson that was written before they existed, from its English text.
//!
//! This crate cannot run the lesson, so it cannot tell a key or a value from any other word. It lists
//! every word and code span, which is harmless, because the player ignores those that never occur.

use std::collections::BTreeSet;

use crate::{Dependencies, Lesson, LessonLine, Text};

pub(super) fn derive_from_prose(lesson: &mut Lesson) {
    for step in lesson.steps.iter_mut().filter(|step| step.task.is_none()) {
        step.dependencies = derive(&[&step.says, &step.then, &step.lost], &step.lines);
        for stage in &mut step.stages {
            stage.dependencies = derive(&[&stage.says], &[]);
        }
    }
}

fn derive(paragraphs: &[&[Text]], commands: &[LessonLine]) -> Dependencies {
    let prose = || {
        paragraphs
            .iter()
            .copied()
            .flatten()
            .map(|text| text.en.as_str())
    };
    let contains = |part: &str| prose().any(|text| text.contains(part));
    let code_spans = || prose().flat_map(|text| text.split('`').skip(1).step_by(2));
    let names: BTreeSet<&str> = prose().flat_map(words).chain(code_spans()).collect();
    let names_member = contains("infra");
    let targets_member = commands.iter().any(|line| line.text.contains("infra"));
    let listed = Vec::from_iter(
        names
            .iter()
            .filter(|name| !name.is_empty())
            .map(|name| (*name).to_owned()),
    );
    Dependencies {
        members: names_member,
        leader: contains("leader") && (names_member || targets_member),
        term: names.contains("term"),
        keys: listed.clone(),
        values: listed,
        output: code_spans().map(str::to_owned).collect(),
    }
}

/// Returns the words of `text`. A word such as `app/port` is returned both whole and in its parts.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let whole = text
        .split(|ch: char| !ch.is_alphanumeric() && !"/-_.:".contains(ch))
        .map(|word| word.trim_end_matches(['.', ':']));
    whole.chain(text.split(|ch: char| !ch.is_ascii_alphanumeric()))
}
