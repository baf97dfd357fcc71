//! The link that opens a lesson as homework.
//!
//! The link is `?homework=NAME_ID` for a built-in lesson. For a custom lesson it is `?homework=custom_ID`,
//! with the student's copy of the lesson in the fragment. `NAME.STEP` assigns one task of a built-in
//! lesson, as a custom lesson with only that step. All links to a lesson without an ID are one assignment, and
//! `answers=hidden` keeps them from marking right answers.

use std::rc::Rc;

use super::{Answers, answers::ID_SEPARATOR};
use crate::{
    class,
    puzzle_url::{custom_name, url_with_text},
    share, share_url,
};
use gradebook::AnswerKey;
use lesson::{
    CannotAssign, Lesson, extract_task, is_in_course, lesson_file_name, stored::current_assignment,
    student_copy, without_solutions,
};
use session::{
    homework::AssignmentId,
    play::{LessonSource, puzzle::puzzle_without_solution},
};
use ui_base::{
    assets,
    platform::route::{LESSON_PREFIX, Param, Route, Screen},
};
use ui_host::host::{Host, Session};
use units::StateHash;

const CUSTOM_LESSON: &str = "custom";
const HIDDEN_ANSWERS: &str = "hidden";

/// What a teacher can assign.
#[derive(Clone, PartialEq)]
pub(crate) enum Assignment {
    Lesson(LessonSource, Rc<Lesson>),
    Puzzle(LessonSource),
}

/// What the teacher can choose about an assignment.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct LinkOptions {
    /// The index of the only step to assign.
    pub(super) task: Option<usize>,
    pub(super) marks_answers: bool,
    /// Makes the assignment a new one. Without it, the same exercise always gets the same link, as a lecture's
    /// slide needs.
    pub(super) seed: Option<u64>,
}

/// Why an assignment has no link.
#[derive(Clone, PartialEq)]
pub(crate) enum LinkError {
    /// The lesson is too long, or the app has no public URL.
    Unavailable,
    Secret(CannotAssign),
    /// The browser can't store the right answers, which the link would not hold.
    KeyNotSaved,
}

/// Returns the value of the `homework` parameter for an assignment of the lesson with this name.
pub(crate) fn with_assignment_id(name: &str, id: Option<AssignmentId>) -> String {
    id.map_or_else(|| name.to_owned(), |id| format!("{name}{ID_SEPARATOR}{id}"))
}

/// Returns the URL, without a fragment, that assigns the lesson with this name.
pub(crate) fn homework_url(name: &str, marks_answers: bool) -> Option<String> {
    let url = share_url::screen_url(&Screen::Homework(name.to_owned()))?;
    Some(if marks_answers {
        url
    } else {
        format!("{url}&answers={HIDDEN_ANSWERS}")
    })
}

pub(crate) fn url_hides_answers() -> bool {
    Route::current()
        .get(Param::Answers)
        .is_some_and(|value| value == HIDDEN_ANSWERS)
}

async fn with_lesson_text(url: String, text: &str) -> Option<String> {
    let fragment = share::encode_fragment(text.as_bytes()).await?;
    Some(format!("{url}{LESSON_PREFIX}{fragment}"))
}

/// Returns the URL that opens the active session's homework again. A custom lesson's own URL has lost its text by now.
pub(crate) async fn route_of_assignment(host: &Host) -> Option<Route> {
    let answers = Answers::of_session(host)?;
    let (name, fragment) = match host.read(Session::lesson)? {
        LessonSource::Course(name) => (name, String::new()),
        LessonSource::Own(text) => (
            CUSTOM_LESSON.to_owned(),
            with_lesson_text(String::new(), &text).await?,
        ),
    };
    let screen = Screen::Homework(with_assignment_id(&name, answers.assignment()));
    let mut route = Route::current().with_screen(&screen);
    if answers.hides_right_answers() {
        route = route.with(Param::Answers, HIDDEN_ANSWERS);
    }
    Some(Route::parse(&format!("{route}{fragment}")))
}

/// Returns the link that opens a teacher's lesson for practice.
pub(crate) async fn own_lesson_link(text: &str) -> Option<String> {
    let url = share_url::public_url(&Route::default().with_screen(&Screen::Custom))?;
    with_lesson_text(url, text).await
}

/// Returns `None` if the URL carries no lesson, and an error if its text is truncated.
pub(crate) async fn lesson_in_fragment() -> Option<Result<String, ()>> {
    let fragment = Route::current().fragment()?;
    Some(
        share::decode_fragment(fragment.strip_prefix(LESSON_PREFIX)?)
            .await
            .ok_or(()),
    )
}

/// Returns an assignment's link. If that lacks the right answers, the grade book gets them.
pub(crate) async fn assignment_link(
    assignment: &Assignment,
    options: LinkOptions,
) -> Result<String, LinkError> {
    let (Assignment::Lesson(source, _) | Assignment::Puzzle(source)) = assignment;
    let (LessonSource::Course(text) | LessonSource::Own(text)) = source;
    let seed = (options.seed).unwrap_or_else(|| StateHash::new().bytes(text.as_bytes()).finish());
    let Assignment::Lesson(_, lesson) = assignment else {
        let source = match source {
            LessonSource::Own(_) => {
                LessonSource::Own(puzzle_without_solution(text).map_err(LinkError::Secret)?)
            }
            LessonSource::Course(_) => source.clone(),
        };
        return Ok(puzzle_link(&source, AssignmentId::new(seed, false)));
    };
    let has_questions = options.task.is_none() && lesson.questions().next().is_some();
    let id = AssignmentId::new(seed, has_questions && !options.marks_answers);
    let url = |name: &str| {
        let screen = Screen::Homework(with_assignment_id(name, Some(id)));
        share_url::screen_url(&screen).ok_or(LinkError::Unavailable)
    };
    match (source, options.task) {
        (LessonSource::Course(name), None) => url(name),
        (LessonSource::Course(name), Some(step)) => url(&format!("{name}.{}", step + 1)),
        (LessonSource::Own(text), task) => {
            let link = with_lesson_text(url(CUSTOM_LESSON)?, &copy_for(id, text, task)?).await;
            link.ok_or(LinkError::Unavailable)
        }
    }
}

/// Returns the link that assigns a built-in puzzle, or the students' copy of a teacher's.
fn puzzle_link(source: &LessonSource, id: AssignmentId) -> String {
    let (name, text) = match source {
        LessonSource::Course(name) => (name.clone(), None),
        LessonSource::Own(text) => (custom_name(text), Some(text.as_str())),
    };
    let route = Route::default()
        .with(Param::Puzzle, &name)
        .with(Param::Assigned, &id.to_string());
    url_with_text(&route, text)
}

/// Returns the students' copy of a teacher's lesson or of one of its tasks, and stores its answer key.
fn copy_for(id: AssignmentId, text: &str, task: Option<usize>) -> Result<String, LinkError> {
    let text = task.map_or_else(|| Some(text.to_owned()), |step| extract_task(text, step));
    let text = text.ok_or(LinkError::Unavailable)?;
    let copy = student_copy(&text, id.hides_answers()).map_err(LinkError::Secret)?;
    let lesson = lesson::parse("lesson", &text)
        .ok()
        .filter(|_| id.hides_answers());
    let key = lesson.and_then(|lesson| AnswerKey::of(&lesson, Some(id)));
    match key.is_none_or(class::store_answer_key) {
        true => Ok(copy),
        false => Err(LinkError::KeyNotSaved),
    }
}

/// Returns the lesson that the URL assigns, or `None` if the link is truncated or names no lesson.
pub(crate) async fn assignment_in_url() -> Option<(LessonSource, Option<AssignmentId>)> {
    let value = Route::current().get(Param::Homework)?;
    let (name, id) = match value.split_once(ID_SEPARATOR) {
        Some((name, id)) => (name, Some(AssignmentId::parse(id)?)),
        None => (value.as_str(), None),
    };
    let name = current_assignment(name);
    let source = match name.split('.').collect::<Vec<_>>()[..] {
        [CUSTOM_LESSON] => LessonSource::Own(lesson_in_fragment().await?.ok()?),
        [lesson, step] => LessonSource::Own(built_in_task(lesson, step).await?),
        _ => is_in_course(&name).then(|| LessonSource::Course(name.clone()))?,
    };
    Some((source, id))
}

/// A student's record belongs to the exact text that this returns.
async fn built_in_task(lesson: &str, step: &str) -> Option<String> {
    is_in_course(lesson).then_some(())?;
    let text = assets::fetch_lesson_file(&lesson_file_name(lesson)).await?;
    let task = extract_task(&text, step.parse::<usize>().ok()?.checked_sub(1)?)?;
    // The link holds no text, and a built-in solution is public. The player does not offer it in homework.
    match task.contains("\nprogram ") {
        true => Some(task),
        false => without_solutions(&task).ok(),
    }
}
