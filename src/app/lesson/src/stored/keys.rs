//! The grading keys of homework formats 1 to 3, which name an edition of a built-in lesson but hold neither
//! its questions nor a result. A key has what grading needs of that edition, and cannot be played.
//!
//! In `grading-keys.txt`, a tab separates a text from its translation, and the lines are:
//!
//! ```text
//! lesson NAME 1 2     begins the key of these editions
//! title TEXT
//! setup 5             the number of commands that ran before the lesson opened
//! step                begins a step
//! same 2 3            repeats these steps of the previous key
//! task TITLE
//! lost                without the lesson's Raft rule, the step checks only its damage
//! ask, choice, expect, goal, keep, after and damage are as in a lesson
//! ```

use super::current_task_step;
use crate::{
    Check, Choice, Expect, Lesson, LessonLine, Question, SourceLine, Step, Task, Text,
    base_lesson_name, expect::split_tokens,
};

/// The web app fetches this text instead of embedding it.
pub const GRADING_KEYS: &str = include_str!("grading-keys.txt");

/// The name under which [`GRADING_KEYS`] is published beside the lessons.
pub const GRADING_KEYS_FILE: &str = "grading-keys.txt";

/// Finds an edition's key in the text of [`GRADING_KEYS`]. `name` can be a variant with a disabled rule.
pub fn grading_key(keys: &str, name: &str, edition: u32) -> Option<Lesson> {
    let (base, mut previous) = (base_lesson_name(name), Vec::new());
    for section in keys.split("\nlesson ").skip(1) {
        let (heading, body) = section.split_once('\n')?;
        let mut words = heading.split(' ');
        if words.next() != Some(base) {
            continue;
        }
        let mut key = Lesson {
            name: base.to_owned(),
            ..Lesson::default()
        };
        for line in body.lines().filter(|line| !line.is_empty()) {
            parse_line(&mut key, &previous, line)?;
        }
        if words.any(|word| word.parse() == Ok(edition)) {
            for (index, step) in key.steps.iter_mut().enumerate() {
                if let Some(task) = &mut step.task {
                    task.step = current_task_step(base, index);
                }
            }
            return Some(if base == name {
                key
            } else {
                key.with_rule_disabled()
            });
        }
        previous = key.steps;
    }
    None
}

fn parse_text(text: &str) -> Text {
    let (en, zh) = text.split_once('\t').unwrap_or((text, text));
    Text {
        en: en.to_owned(),
        zh: zh.to_owned(),
    }
}

fn parse_line(key: &mut Lesson, previous: &[Step], line: &str) -> Option<()> {
    let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
    match keyword {
        "title" => key.title = parse_text(rest),
        "setup" => key.prelude = vec![LessonLine::default(); rest.parse::<u8>().ok()?.into()],
        "step" => key.steps.push(Step::default()),
        "same" => {
            for number in rest.split(' ') {
                let index = number.parse::<usize>().ok()?.checked_sub(1)?;
                key.steps.push(previous.get(index)?.clone());
            }
        }
        _ => parse_step_line(key.steps.last_mut()?, keyword, rest)?,
    }
    Some(())
}

fn parse_step_line(step: &mut Step, keyword: &str, rest: &str) -> Option<()> {
    match keyword {
        "task" => {
            (step.title, step.task, step.after) =
                (parse_text(rest), Some(Task::default()), Some(0));
        }
        "ask" => {
            step.question = Some(Question {
                text: parse_text(rest),
                ..Question::default()
            });
        }
        "choice" => step.question.as_mut()?.choices.push(Choice {
            text: parse_text(rest),
            ..Choice::default()
        }),
        "expect" => step.expects.push(Expect::parse(rest).ok()?),
        "goal" => {
            let goals = &mut step.task.as_mut()?.goals;
            goals.resize(step.expects.len(), Text::default());
            *goals.last_mut()? = parse_text(rest);
        }
        "keep" => step.task.as_mut()?.rules.push(Check {
            condition: Expect::parse(rest).ok()?,
            feedback: Text::default(),
            at: SourceLine::default(),
        }),
        "after" => step.after = Some(rest.parse().ok()?),
        "damage" => {
            step.damage = Vec::from_iter(split_tokens(rest).ok()?.into_iter().map(str::to_owned));
        }
        "lost" => step.lost.push(Text::default()),
        _ => return None,
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        FILES, parse,
        stored::{current_name, current_step},
    };

    fn all_keys() -> Vec<(&'static str, u32, Lesson)> {
        let mut keys = Vec::new();
        for heading in GRADING_KEYS
            .lines()
            .filter_map(|line| line.strip_prefix("lesson "))
        {
            let (name, editions) = heading.split_once(' ').expect(heading);
            for edition in editions.split(' ').map(|word| word.parse().expect(heading)) {
                keys.push((
                    name,
                    edition,
                    grading_key(GRADING_KEYS, name, edition).expect(heading),
                ));
            }
        }
        keys
    }

    /// Links, lectures, progress and a student's unfinished homework refer to steps by their index.
    #[test]
    fn released_tasks_and_questions_keep_their_steps() {
        for (name, edition, key) in all_keys() {
            let file = format!("{}.story", current_name(name));
            let (_, text) = FILES.iter().find(|(other, _)| *other == file).expect(&file);
            let today = parse(&file, text).expect(&file);
            for (index, old) in key.steps.iter().enumerate().filter(|_| today.name == name) {
                let new = today.steps.get(current_step(name, edition, index));
                let is_kept = |new: &Step| {
                    old.task.is_some() == new.task.is_some()
                        && (old.question.is_none() || new.question.is_some())
                };
                assert!(
                    new.is_some_and(is_kept),
                    "{name}.{edition}, step {}",
                    index + 1
                );
            }
        }
    }
}
