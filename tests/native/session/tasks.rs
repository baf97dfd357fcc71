//! The core course, and "Your turn" tasks in general.

use std::sync::Arc;

use super::{player::load_lesson, run};
use lesson::{CORE, Lesson, LessonErrorKind, parse};
use proof::validator;
use session::{
    Session,
    play::{self, Player, TaskStatus},
};

fn core_lessons() -> impl Iterator<Item = Lesson> {
    CORE.iter()
        .map(|name| load_lesson(&format!("{name}.story")))
}

fn open_task(name: &str) -> (Player, Session) {
    let lesson = load_lesson(&format!("{name}.story"));
    let session = play::open_at_step(&lesson, lesson.steps.len() - 1).expect("the lesson opens");
    (Player::new(Arc::new(lesson), &session), session)
}

fn status(player: &mut Player, session: &Session) -> TaskStatus {
    player.progress(session).task.expect("the task has begun")
}

#[test]
fn core_tasks_pass_only_with_their_solutions_on_several_seeds() {
    let results = core_lessons().filter_map(|lesson| {
        Some(format!(
            "{}:{}",
            lesson.name,
            validator::validate(&lesson).err()?
        ))
    });
    assert_eq!(results.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn core_lessons_have_a_task_a_recap_and_explained_choices_in_both_languages() {
    for lesson in core_lessons() {
        let step = lesson.steps.last().expect("a lesson has steps");
        let task = step.task.as_ref().expect("the last step is a task");
        let passing = task
            .attempts
            .iter()
            .filter(|attempt| attempt.should_pass)
            .count();
        assert!(
            passing >= 1 && task.attempts.len() - passing >= 2 && step.hints.len() >= 2,
            "{}",
            lesson.name
        );
        assert_eq!(
            (lesson.recap.len(), task.goals.len()),
            (3, step.expects.len()),
            "{}",
            lesson.name
        );
        let mut texts: Vec<_> = lesson
            .recap
            .iter()
            .chain(&task.goals)
            .chain(&step.hints)
            .collect();
        texts.extend(
            task.rules
                .iter()
                .chain(&task.mistakes)
                .map(|check| &check.feedback),
        );
        texts.extend(
            lesson
                .steps
                .iter()
                .flat_map(|step| step.says.iter().chain(&step.then)),
        );
        for (_, question) in lesson.questions() {
            assert!(
                (3..=4).contains(&question.choices.len()),
                "{}",
                question.text.en
            );
            texts.extend(question.choices[1..].iter().map(|choice| &choice.feedback));
        }
        for text in texts {
            assert!(text.en != text.zh, "{}: {text:?}", lesson.name);
        }
    }
}

#[test]
fn every_listed_wrong_attempt_gets_feedback() {
    let mut silent = Vec::new();
    for lesson in core_lessons() {
        let step = lesson.steps.last().expect("a lesson has steps");
        for attempt in step
            .task
            .iter()
            .flat_map(|task| &task.attempts)
            .filter(|attempt| !attempt.should_pass)
        {
            let (mut player, mut session) = open_task(&lesson.name);
            let wrong = lesson::Step {
                lines: attempt.lines.clone(),
                ..Default::default()
            };
            play::play_step(&mut session, &wrong).expect("the commands run");
            run(&mut session, "sleep 8");
            let feedback = status(&mut player, &session).feedback;
            silent.extend(feedback.is_none().then(|| attempt.lines[0].text.clone()));
        }
    }
    assert_eq!(silent, [""; 0]);
}

#[test]
fn repairing_a_broken_rule_does_not_help_but_undo_does() {
    let (mut player, mut session) = open_task("core-keys");
    for line in [
        "etcdctl put mine 1",
        "etcdctl del user/1 --prefix",
        "etcdctl put user/10/name Bob",
    ] {
        run(&mut session, line);
    }
    let repaired = status(&mut player, &session);
    assert!(repaired.goals == [true; 2] && !repaired.is_solved());
    player.undo_move(&mut session).expect("undo works");
    assert_eq!(
        super::stdout_of(&mut session, "etcdctl get mine"),
        "mine\n1\n"
    );
    run(&mut session, "etcdctl del user/1/ --prefix");
    let reopened = Session::from_script(&session.script()).expect("the script replays");
    assert_eq!(
        play::progress_with_own_numbers(&reopened, player.lesson()),
        [true; 4]
    );
}

#[test]
fn solution_runs_from_the_start_of_the_task_whatever_the_reader_did() {
    for name in CORE {
        let (mut player, mut session) = open_task(name);
        run(&mut session, "sim kill infra2; sim kill infra3");
        for _ in 0..player.lesson().steps[3].lines.len() {
            player.press(&mut session).expect("the command starts");
            player.skip(&mut session).expect("the command ends");
        }
        assert!(status(&mut player, &session).is_solved(), "{name}");
    }
}

#[test]
fn task_starts_on_a_new_branch_without_the_readers_earlier_writes() {
    let (_, expected) = open_task("core-watches");
    let lesson = Arc::new(load_lesson("core-watches.story"));
    let mut session = play::open_at_step(&lesson, 2).expect("the lesson opens");
    run(
        &mut session,
        "etcdctl put jobs/47 mail; printf '3 0' > .lesson-task",
    );
    assert_eq!(
        play::progress(&session, &lesson),
        [true, true, false, false, false]
    );
    assert_eq!(
        Player::new(lesson, &session).go_to_step(&mut session, 4),
        Ok(true)
    );
    assert_eq!(
        (session.hash(), session.branch_names().len()),
        (expected.hash(), 2)
    );
}

/// The cluster of `core-watches` compacts by itself, at times that depend on the reader's pace.
#[test]
fn server_compacts_the_watchers_revision_whenever_the_step_begins() {
    let lesson = load_lesson("core-watches.story");
    let start = play::open_at_step(&lesson, 2).expect("the lesson opens");
    for delay in [0, 11, 13, 26, 28] {
        let mut session = start.clone();
        run(&mut session, &format!("sleep {delay}"));
        for step in &lesson.steps[2..4] {
            play::play_step(&mut session, step).expect("the commands run");
        }
        assert_eq!(
            play::progress(&session, &lesson)[2..4],
            [true; 2],
            "{delay}"
        );
        // The last step says that the key's `ModRevision` is no place to resume from.
        let resume = "etcdctl watch conf/ --prefix --rev=7 2>error & sleep 1; cat error";
        assert!(super::stdout_of(&mut session, resume).contains("has been compacted"));
    }
}

#[test]
fn automatic_compaction_is_explained_in_a_task_and_does_not_undo_its_solution() {
    let (mut player, mut session) = open_task("core-watches");
    run(&mut session, "sleep 35");
    let feedback = status(&mut player, &session).feedback;
    assert!(feedback.is_some_and(|text| text.en.contains("has been compacted")));

    assert_eq!(player.go_to_step(&mut session, 4), Ok(true));
    let value = super::stdout_of(&mut session, "etcdctl get jobs/47 --rev=8");
    assert_eq!(value, "jobs/47\nmail\n");
    run(&mut session, "etcdctl put jobs/47 mail; sleep 35");
    assert!(status(&mut player, &session).is_solved());
}

#[test]
fn undo_removes_all_lines_of_a_transaction() {
    let (mut player, mut session) = open_task("core-transactions");
    for line in ["etcdctl txn <<EOF", "", "put ann 1", "", "", "EOF"] {
        super::submit(&mut session, super::SHELL, line);
    }
    play::wait_until_met(&mut session, &[]);
    assert!(status(&mut player, &session).is_broken);
    player.undo_move(&mut session).expect("undo works");
    assert!(!status(&mut player, &session).has_moves);
}

const TASK: &str = "format 4\ntitle T\nstep\ntask\ntitle A\nsetup\n$ put b 1\nsolution\n$ put a 1\nexpect there a\n";

fn first_error(text: &str) -> Option<(usize, LessonErrorKind)> {
    let error = parse("task", text)
        .and_then(|lesson| validator::validate(&lesson))
        .err()?;
    Some((error.line, error.wrong))
}

#[test]
fn invalid_tasks_are_reported_with_their_line() {
    use LessonErrorKind::*;
    assert_eq!(first_error(TASK), None);
    for (added, line, kind) in [
        ("expect there a and printed OK", 3, TaskReadsOutput),
        ("keep there b", 3, NoFeedback),
        ("feedback Oops", 11, MustFollow("choice, keep, when")),
        ("keep not changed a\nfeedback Oops", 11, RuleBroken),
        ("wrong way\n$ put a 2\n$ del a", 12, WrongWay),
        ("another way\n$ echo OK", 12, OpenStep("A".to_owned())),
        ("step\ntitle B\n$ put c 1\nexpect put c", 11, StepAfterTask),
        ("ask Why?", 3, MixedTask),
    ] {
        assert_eq!(
            first_error(&format!("{TASK}{added}")),
            Some((line, kind)),
            "{added}"
        );
    }
    assert_eq!(
        first_error(&TASK.replace("there a", "there b")),
        Some((10, Idle))
    );
    assert!(matches!(
        first_error(&format!("{TASK}keep role infra1 leader")),
        Some((11, Form(_)))
    ));
}

#[test]
fn task_that_needs_luck_is_rejected() {
    let errors = ["infra2", "infra3"].map(|winner| {
        first_error(
            &TASK
                .replace("put a 1", "sim kill infra1")
                .replace("there a", &format!("led {winner}")),
        )
    });
    assert!(
        errors
            .iter()
            .any(|error| matches!(error, Some((10, LessonErrorKind::OnSeed(..))))),
        "{errors:?}"
    );
}
