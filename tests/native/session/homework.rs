//! Tests for homework: its text survives the ways in which people save it, damage is detected, and
//! grading replays the session.

use gradebook::{Entry, Verdict};
use lesson::{FILES, Lesson, parse};
use session::{
    Session,
    homework::{
        Homework, HomeworkError, ReplayError, is_within_size_limit, script_to_hand_in,
        without_last_command,
    },
    play,
};
use units::Micros;

/// Returns Ada's homework for a custom lesson, as the grade book reads it.
pub(super) fn hand_in(sessions: &[Session]) -> Homework {
    let homework = Homework::new(sessions, &Lesson::default()).expect("short sessions");
    saved(&homework.signed("Ada", ""))
}

pub(super) fn saved(homework: &Homework) -> Homework {
    Homework::parse(&homework.to_string()).expect("valid homework")
}

/// Replays and scores homework for a custom lesson.
pub(super) fn entry_of(homework: &Homework) -> Entry {
    let grade = homework.grade("", None).expect("it replays");
    let verdict = Verdict::of_homework(homework, Ok(grade), &[]);
    verdict.entry().expect("it counts").clone()
}

fn lesson_text(name: &str) -> &'static str {
    let found = FILES
        .iter()
        .find(|(file, _)| *file == format!("{name}.story"));
    found.expect("a built-in lesson").1
}

/// Homework for the partition lesson, with two of seven steps done, one right answer and one wrong one.
fn half_done() -> Homework {
    let lesson = parse("partition", lesson_text("partition")).expect("a valid lesson");
    let session = play::open_at_step(&lesson, 2).expect("the steps play");
    let homework = Homework::new(&[session], &lesson).expect("a short session");
    Homework {
        answers: vec![(0, 0), (2, 1)],
        ..homework.signed(" 王 小明 ", "")
    }
}

#[test]
fn grading_finds_the_completed_steps_and_correct_answers() {
    let homework = Homework::parse(&half_done().to_string()).expect("valid homework");
    let grade = homework
        .grade(lesson_text("partition"), None)
        .expect("the session replays");
    assert_eq!(
        grade.steps_done,
        [true, true, false, false, false, false, false]
    );
    let verdict = Verdict::of_homework(&homework, Ok(grade), &[]);
    let answers = verdict.entry().expect("it counts").answers;
    assert_eq!((answers.done, answers.total), (1, 6));
    assert_eq!((&*homework.student, homework.is_edited), ("王 小明", false));
}

#[test]
fn line_endings_and_indentation_are_not_edits() {
    let (homework, text) = (half_done(), half_done().to_string());
    for saved in [text.replace('\n', "\r\n"), text.replace('\n', "  \n\n    ")] {
        assert_eq!(Homework::parse(&saved).as_ref(), Ok(&homework));
    }
}

#[test]
fn every_truncation_and_edit_is_detected() {
    let text = half_done().to_string();
    let is_accepted = |text: &str| Homework::parse(text).is_ok_and(|homework| !homework.is_edited);
    for (end, _) in text.trim_end().char_indices() {
        assert!(!is_accepted(&text[..end]), "cut at byte {end}");
    }
    for (from, to) in [
        ("王", "李"),
        ("answer 3 2", "answer 3 1"),
        ("answer 3 2\n", ""),
        ("price 20", "price 21"),
        ("lesson partition", "lesson watch"),
        ("\nrelease ", "\nrelease 1"),
        ("steps 110", "steps 111"),
    ] {
        assert!(
            text.contains(from) && !is_accepted(&text.replace(from, to)),
            "{from}"
        );
    }
    let newer = text.replace("homework 4", "homework 5");
    assert_eq!(
        Homework::parse(&newer),
        Err(HomeworkError::UnsupportedVersion)
    );
    let path = text.replace("lesson partition", "lesson ../x");
    assert_eq!(Homework::parse(&path), Err(HomeworkError::InvalidLine(4)));
}

#[test]
fn changed_session_is_rejected_even_with_a_new_checksum() {
    let original = half_done();
    let changed = Homework {
        scripts: vec![original.scripts[0].replace("price 20", "price 21")],
        ..original.clone()
    };
    assert_eq!(
        changed.grade(lesson_text("partition"), None),
        Err(ReplayError::Diverged)
    );
    let renamed = Homework {
        lesson: Some("watch".to_owned()),
        ..original
    };
    assert_eq!(
        renamed.grade(lesson_text("watch"), None),
        Err(ReplayError::WrongLesson)
    );
}

#[test]
fn recorded_result_is_verified_by_its_own_release_and_taken_by_any_other() {
    let mut homework = half_done();
    let recorded = homework.recorded.as_mut().expect("a result");
    recorded.grade.steps_done.fill(true);
    assert_eq!(
        saved(&homework).grade(lesson_text("partition"), None),
        Err(ReplayError::Diverged)
    );

    // The other release has a lesson and a script that this one knows nothing about.
    "0.0.9".clone_into(&mut homework.recorded.as_mut().expect("a result").release);
    homework.lesson = Some("gone".to_owned());
    homework.scripts = vec!["etcdscope 99\n".to_owned()];
    let entry = entry_of(&saved(&homework));
    assert_eq!(
        (entry.points, entry.assignment.points, entry.steps.done),
        (1, 6, 7)
    );
    assert_eq!(entry.recorded_by.as_deref(), Some("0.0.9"));
}

fn three_tasks() -> (String, Lesson) {
    let task = |key| {
        format!("step\ntask\ntitle T\nexpect put {key}\ngoal Put {key}\nsolution\n$ put {key} 1\n")
    };
    let guided = format!(
        "step\ntitle G\nsay {}\n$ put g 1\nexpect put g\n",
        "word ".repeat(60)
    );
    let text = format!(
        "format 6\ntitle Three\n{guided}{}",
        ["a", "b", "c"].map(task).concat()
    );
    let lesson = parse("lesson", &text).expect("a valid lesson");
    (text, lesson)
}

#[test]
fn each_task_counts_only_if_its_own_session_solves_it() {
    let (text, lesson) = three_tasks();
    let session = |step: usize, is_played: bool| {
        let mut session = play::open_custom_at_step(&lesson, &text, step).expect("it opens");
        if is_played {
            play::play_step(&mut session, &lesson.steps[step]).expect("it plays");
        }
        session
    };
    let homework = hand_in(&[
        session(0, false),
        session(1, true),
        session(2, false),
        session(3, true),
    ]);
    let grade = homework.grade("", None).expect("it replays");
    assert_eq!(grade.steps_done, [false, true, false, true]);
    let goals = grade
        .open_goals
        .iter()
        .map(|(goal, is_met)| (&goal.en[..], *is_met));
    assert_eq!(Vec::from_iter(goals), [("Put b", false)]);
    assert_eq!(entry_of(&homework).points, 2);
    assert!(!homework.is_edited);
    assert_eq!(
        homework.to_string().matches("title Three").count(),
        2,
        "the result and one lesson"
    );
}

#[test]
fn command_that_crosses_a_limit_can_be_taken_back() {
    let (text, lesson) = three_tasks();
    let mut session = play::open_custom_at_step(&lesson, &text, 1).expect("it opens");
    play::play_step(&mut session, &lesson.steps[1]).expect("it plays");
    super::run(&mut session, "sim kill 1; sim kill 2; sim kill 3");
    session.advance(Micros::from_secs(12 * 3_600));
    assert_eq!(script_to_hand_in(&session), None);
    let earlier = without_last_command(&session).expect("there is a command");
    assert_eq!(entry_of(&hand_in(&[earlier])).points, 1);
    assert!(!is_within_size_limit(
        &["a", "b"].map(|letter| letter.repeat(600_000))
    ));
}

/// The file was saved by the first version of the format, and must stay readable.
#[test]
fn format_1_homework_for_a_custom_lesson_verifies() {
    let homework = Homework::parse(include_str!("format-1.homework")).expect("valid homework");
    let grade = homework.grade("", None).expect("the session replays");
    assert!(!homework.is_edited);
    assert_eq!(
        (grade.steps_done, homework.answers),
        (vec![true, true], vec![(1, 1)])
    );
}
