//! Homework of formats 1 to 3. It has one session and no result, and comments at the end of its script hold
//! the facts about the attempt. It names an edition of its lesson, and is graded with that edition's key.

use crate::{
    Input, Session,
    homework::{
        Grade, Homework, HomeworkError,
        format::{
            CUSTOM_LESSON, HEADER, is_valid_lesson_name, is_valid_name, parse_answer, set_once,
        },
        grade::playhead_and_branch_ends,
        puzzle::{puzzle_moves, replay_puzzle},
    },
    play,
    provenance::checksum_of,
};
use lesson::{Lesson, Step};

/// The version that the app writes.
pub(crate) const VERSION: u32 = 4;

/// Whether the input recorded the edition of a session's lesson. It has no effect, but it stays in the journal,
/// because forks are placed by the number of inputs before them.
pub(crate) fn is_edition_marker(input: &Input) -> bool {
    matches!(input, Input::File { path, .. } if path == ".lesson-edition")
}

/// The lines that have been read so far.
#[derive(Default)]
struct Parser<'a> {
    name: Option<&'a str>,
    lesson: Option<&'a str>,
    edition: Option<u32>,
    answers: Vec<(usize, usize)>,
    script: String,
    checksum: Option<&'a str>,
}

impl<'a> Parser<'a> {
    fn parse_line(&mut self, version: u32, line: &'a str) -> Option<()> {
        match line.split_once(' ').unwrap_or((line, "")) {
            ("|", rest) => self.script.extend([rest, "\n"]),
            ("name", rest) if is_valid_name(rest) => set_once(&mut self.name, rest)?,
            ("lesson", rest) if is_valid_lesson_name(rest) => set_once(&mut self.lesson, rest)?,
            ("edition", rest) if version > 1 => set_once(&mut self.edition, rest.parse().ok()?)?,
            ("answer", rest) => self.answers.push(parse_answer(rest)?),
            ("checksum", rest) => set_once(&mut self.checksum, rest)?,
            _ => return None,
        }
        Some(())
    }

    fn finish(self, version: u32) -> Result<Homework, HomeworkError> {
        let name = self.name.ok_or(HomeworkError::Missing("name"))?;
        let lesson = self.lesson.ok_or(HomeworkError::Missing("lesson"))?;
        let checksum = self.checksum.ok_or(HomeworkError::Missing("checksum"))?;
        if version > 1 && self.edition.is_none() {
            return Err(HomeworkError::Missing("edition"));
        }
        let comment = |prefix: &str| {
            let mut comments = self
                .script
                .lines()
                .rev()
                .take_while(|line| line.starts_with('#'));
            comments.find_map(|line| line.strip_prefix(prefix))
        };
        // The same work is a copy, even if it was handed in again later.
        let lines = self.script.split_inclusive('\n');
        let script = String::from_iter(lines.filter(|line| !line.starts_with("# handed-in ")));
        let mut homework = Homework {
            lesson: (lesson != CUSTOM_LESSON).then(|| lesson.to_owned()),
            edition: Some(self.edition.unwrap_or(1)),
            student: name.to_owned(),
            student_id: comment("# student-id ").unwrap_or_default().to_owned(),
            hints: comment("# hints ").and_then(|count| count.parse().ok()),
            handed_in: comment("# handed-in ").and_then(|time| time.parse().ok()),
            attempt_id: comment("# attempt ").and_then(|id| u64::from_str_radix(id, 16).ok()),
            answers: self.answers,
            scripts: vec![script],
            ..Homework::default()
        };
        homework.is_edited = checksum != checksum_of(&body(&homework, self.edition, &self.script));
        Ok(homework)
    }
}

/// Reads the numbered lines after the header, unless the header's `version` is today's.
pub(crate) fn parse_earlier(
    version: &str,
    lines: &mut dyn Iterator<Item = (usize, &str)>,
) -> Result<Option<Homework>, HomeworkError> {
    let version = match version.parse() {
        Ok(VERSION) => return Ok(None),
        Ok(earlier @ 1..VERSION) => earlier,
        _ => return Err(HomeworkError::UnsupportedVersion),
    };
    let mut parser = Parser::default();
    for (number, line) in lines {
        parser
            .parse_line(version, line)
            .ok_or(HomeworkError::InvalidLine(number))?;
    }
    parser.finish(version).map(Some)
}

/// Returns the text that the checksum covers. `edition` is `None` in format 1.
fn body(homework: &Homework, edition: Option<u32>, script: &str) -> String {
    let version = match edition {
        None => 1,
        Some(_) if homework.student_id.is_empty() => 2,
        Some(_) => 3,
    };
    let mut text = format!(
        "{HEADER} {version}\nname {}\nlesson {}\n",
        homework.student,
        homework.lesson.as_deref().unwrap_or(CUSTOM_LESSON)
    );
    text.extend(edition.map(|edition| format!("edition {edition}\n")));
    for (step, choice) in &homework.answers {
        text += &format!("answer {} {}\n", step + 1, choice + 1);
    }
    for line in script.lines() {
        text.extend([format!("| {line}").trim_end(), "\n"]);
    }
    text
}

/// Returns the file for homework that a student began on a lesson that has since been retired. Only a grading
/// key has its questions, so the file has an earlier format. Without a script, only the answers count.
pub fn retired_lesson_file(homework: &Homework) -> Option<String> {
    let mut script = match homework.scripts.first() {
        Some(script) => script.clone(),
        None => {
            let name = homework.lesson.clone()?;
            play::open(&Lesson {
                name,
                ..Lesson::default()
            })
            .ok()?
            .script()
        }
    };
    if !homework.student_id.is_empty() {
        script = format!(
            "{}\n# student-id {}\n",
            script.trim_end(),
            homework.student_id
        );
    }
    let body = body(homework, homework.edition, &script);
    Some(format!("{body}checksum {}\n", checksum_of(&body)))
}

/// Completes the grade of the replayed `session`. `is_whole` says whether all its inputs still apply.
///
/// An earlier release simulated and graded differently, so a task that the student worked on may have been
/// solved there. Such a point is doubtful, and the teacher decides.
pub(crate) fn complete_grade(
    grade: Grade,
    session: &Session,
    lesson: &Lesson,
    is_whole: bool,
) -> Grade {
    if let Some(game) = replay_puzzle(session, lesson) {
        let is_doubtful = !game.is_won() && !puzzle_moves(session).is_empty();
        return Grade {
            doubtful_points: is_doubtful.into(),
            ..grade
        };
    }
    // The steps were done in order and in one session, so its playhead tells which are done.
    let steps_done = play::progress_with_own_numbers(session, lesson);
    let ends = Vec::from_iter(playhead_and_branch_ends(session));
    let is_doubtful = |(task, is_solved): &(&Step, &bool)| {
        let mut statuses = ends.iter().filter_map(|end| play::task_status(end, task));
        statuses.any(|status| !is_whole || status.has_moves && !**is_solved)
    };
    let tasks = lesson.steps[lesson.guided_steps().len()..].iter();
    let doubtful_points = match grade.questions.is_empty() && grade.tasks_solved.is_empty() {
        // Such a lesson earns a point for being finished.
        true => steps_done.contains(&false).into(),
        false => tasks.zip(&grade.tasks_solved).filter(is_doubtful).count(),
    };
    Grade {
        steps_done,
        doubtful_points,
        ..grade
    }
}
