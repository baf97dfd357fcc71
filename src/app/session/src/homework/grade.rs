//! The result of a student's sessions. The student's app and the grade book both get it from [`Grade::of`].
//!
//! A grade holds all that the grade book shows of the lesson, so that it can be read without the lesson.

use std::fmt;

use super::{puzzle::replay_puzzle, review::seek, single_line};
use crate::{
    Seek, Session,
    play::{self, LessonSource, TaskStatus},
};
use lesson::{Lesson, Step, Text};
use units::StateHash;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AskedQuestion {
    /// The index of the question's step.
    pub step: usize,
    pub text: Text,
    pub choices: Vec<Text>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grade {
    pub title: Text,
    /// Identifies a teacher's own exercise by what it asks and checks, so that it can get another title.
    pub content_id: Option<u64>,
    pub questions: Vec<AskedQuestion>,
    /// Whether the right choices are only in the teacher's copy. Otherwise, each question's first choice is right.
    pub needs_answer_key: bool,
    pub steps_done: Vec<bool>,
    pub tasks_solved: Vec<bool>,
    /// The goals of the tasks that were begun but not solved, and whether each is met.
    pub open_goals: Vec<(Text, bool)>,
    /// The points of an earlier release's homework that a replay can neither confirm nor rule out.
    pub doubtful_points: usize,
}

impl Grade {
    /// A step counts if any branch of any session ends with it done. Returns `None` if the lesson is a
    /// puzzle, but the session is not.
    pub fn of(sessions: &[Session], lesson: &Lesson) -> Option<Self> {
        // The result must not depend on which of a lesson's files the caller has loaded.
        let mut lesson = lesson.clone();
        lesson.supply_programs([]);
        if let Some(database) = &mut lesson.database {
            database.bytes.clear();
        }
        let ends: Vec<Session> = sessions.iter().flat_map(playhead_and_branch_ends).collect();
        let tasks = &lesson.steps[lesson.guided_steps().len()..];
        let tasks_solved: Vec<bool> = match lesson.puzzle() {
            Some(_) => vec![replay_puzzle(sessions.first()?, &lesson)?.is_won()],
            None => tasks.iter().map(|task| is_solved(&ends, task)).collect(),
        };
        let unsolved = tasks
            .iter()
            .zip(&tasks_solved)
            .filter(|(_, is_solved)| !**is_solved);
        let is_own = matches!(sessions.first()?.lesson()?, LessonSource::Own(_));
        let question = |(step, question): (usize, &lesson::Question)| AskedQuestion {
            step,
            text: plain(&question.text),
            choices: Vec::from_iter(question.choices.iter().map(|choice| plain(&choice.text))),
        };
        Some(Self {
            title: plain(&lesson.title),
            content_id: lesson.source.as_deref().filter(|_| is_own).map(content_id),
            questions: lesson.questions().map(question).collect(),
            needs_answer_key: lesson.hides_answers,
            open_goals: Vec::from_iter(unsolved.flat_map(|(task, _)| goals(sessions, task))),
            steps_done: [guided_steps_done(&ends, &lesson), tasks_solved.clone()].concat(),
            tasks_solved,
            doubtful_points: 0,
        })
    }

    /// Parses the text that `Display` writes.
    pub fn parse(text: &str) -> Option<Self> {
        let mut grade = Self::default();
        for line in text.lines() {
            let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
            grade.parse_line(keyword, rest)?;
        }
        Some(grade)
    }

    /// Returns `None` if the line is not a valid line of a grade.
    pub(super) fn parse_line(&mut self, keyword: &str, rest: &str) -> Option<()> {
        let text = |text: &str| Text {
            en: text.to_owned(),
            zh: text.to_owned(),
        };
        let flags = |text: &str| text.chars().map(parse_flag).collect::<Option<Vec<_>>>();
        let (first, others) = rest.split_once(' ').unwrap_or((rest, ""));
        match keyword {
            "title" => self.title = text(rest),
            "content" => self.content_id = Some(u64::from_str_radix(rest, 16).ok()?),
            "answers" if rest == "hidden" => self.needs_answer_key = true,
            "question" => self.questions.push(AskedQuestion {
                step: first.parse::<usize>().ok()?.checked_sub(1)?,
                text: text(others),
                choices: Vec::new(),
            }),
            "choice" => self.questions.last_mut()?.choices.push(text(rest)),
            "goal" => {
                let is_met = parse_flag(first.parse().ok()?)?;
                self.open_goals.push((text(others), is_met));
            }
            "zh" => rest.clone_into(&mut self.last_text().zh),
            "doubtful" => self.doubtful_points = rest.parse().ok()?,
            "steps" => self.steps_done = flags(rest)?,
            "tasks" => self.tasks_solved = flags(rest)?,
            _ => return None,
        }
        Some(())
    }

    /// Returns the text that a `zh` line translates.
    fn last_text(&mut self) -> &mut Text {
        match (self.open_goals.last_mut(), self.questions.last_mut()) {
            (Some((goal, _)), _) => goal,
            (None, Some(question)) => question.choices.last_mut().unwrap_or(&mut question.text),
            (None, None) => &mut self.title,
        }
    }
}

impl fmt::Display for Grade {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut write_text = |start: &str, text: &Text| match text.zh == text.en {
            true => writeln!(f, "{start} {}", text.en),
            false => writeln!(f, "{start} {}\nzh {}", text.en, text.zh),
        };
        write_text("title", &self.title)?;
        for question in &self.questions {
            write_text(&format!("question {}", question.step + 1), &question.text)?;
            for choice in &question.choices {
                write_text("choice", choice)?;
            }
        }
        for (goal, is_met) in &self.open_goals {
            write_text(&format!("goal {}", u8::from(*is_met)), goal)?;
        }
        if self.needs_answer_key {
            writeln!(f, "answers hidden")?;
        }
        if let Some(id) = self.content_id {
            writeln!(f, "content {id:016x}")?;
        }
        if self.doubtful_points > 0 {
            writeln!(f, "doubtful {}", self.doubtful_points)?;
        }
        for (keyword, flags) in [("steps", &self.steps_done), ("tasks", &self.tasks_solved)] {
            let digits = flags.iter().map(|flag| if *flag { '1' } else { '0' });
            if !flags.is_empty() {
                writeln!(f, "{keyword} {}", String::from_iter(digits))?;
            }
        }
        Ok(())
    }
}

fn parse_flag(digit: char) -> Option<bool> {
    digit.to_digit(2).map(|bit| bit == 1)
}

fn plain(text: &Text) -> Text {
    Text {
        en: single_line(&text.en),
        zh: single_line(&text.zh),
    }
}

pub(crate) fn playhead_and_branch_ends(session: &Session) -> impl Iterator<Item = Session> {
    let others = (0..session.branches.len())
        .filter(|branch| *branch != session.current_branch || session.is_in_past());
    std::iter::once(session.clone())
        .chain(others.filter_map(|branch| seek(session, branch, Seek::Now)))
}

fn is_solved(ends: &[Session], task: &Step) -> bool {
    let mut statuses = ends.iter().filter_map(|end| play::task_status(end, task));
    statuses.any(|status| status.is_solved())
}

fn guided_steps_done(ends: &[Session], lesson: &Lesson) -> Vec<bool> {
    let mut done = vec![false; lesson.guided_steps().len()];
    for end in ends {
        // A task's session says nothing about the steps before it.
        if done.contains(&false) && play::task_setup_inputs(end).is_none() {
            let here = play::progress_with_own_numbers(end, lesson);
            done.iter_mut()
                .zip(here)
                .for_each(|(done, is_done)| *done |= is_done);
        }
    }
    done
}

/// Returns the listed goals of a task in which no rule was broken, and whether each is met.
fn goals(sessions: &[Session], step: &Step) -> Vec<(Text, bool)> {
    let status = sessions
        .iter()
        .find_map(|session| play::task_status(session, step));
    let TaskStatus { goals, .. } = status
        .filter(|status| !status.is_broken)
        .unwrap_or_default();
    let texts = step.task.iter().flat_map(|task| &task.goals).map(plain);
    let listed = texts.zip(goals).filter(|(text, _)| !text.en.is_empty());
    listed.collect()
}

/// Hashes the lines of a lesson that decide what a student has to do.
fn content_id(text: &str) -> u64 {
    const PROSE: [&str; 11] = [
        "",
        "format",
        "title",
        "about",
        "recap",
        "reference",
        "say",
        "then",
        "hint",
        "goal",
        "feedback",
    ];
    let mut hash = StateHash::new();
    for line in text.lines().map(str::trim) {
        let keyword = line.split_whitespace().next().unwrap_or_default();
        if !line.starts_with('#') && !PROSE.contains(&keyword) {
            hash.bytes(line.as_bytes());
        }
    }
    hash.finish()
}
