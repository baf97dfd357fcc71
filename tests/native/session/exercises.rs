//! Tests for tasks and puzzles as homework, and for the warnings about weak checks.

use super::homework::{entry_of, hand_in, saved};
use lesson::{FILES, extract_task, parse, without_solutions};
use proof::validator::{WeakCheck, find_weak_checks, validate};
use session::{
    homework::{AssignmentId, Homework, puzzle_session},
    play,
};
use ui_base::i18n::Language;
use ui_features::i18n::FeatureStrings as _;

#[test]
fn renamed_copy_is_flagged_but_identical_attempts_are_not() {
    let session = puzzle_session(Language::En.strings().editor().examples[1].1, "wait")
        .expect("a short text");
    let unmarked = |name| hand_in(std::slice::from_ref(&session)).signed(name, "");
    let save = |name, id| {
        saved(&Homework {
            attempt_id: Some(id),
            ..unmarked(name)
        })
    };
    let class = [
        save("Ada", 1),
        save("ada", 1),
        save("Bob", 1),
        save("Cy", 2),
        unmarked("Di"),
        unmarked("Ed"),
    ];
    let flags = class
        .each_ref()
        .map(|homework| homework.other_names(&class).join(","));
    assert_eq!(flags, ["Bob", "Bob", "Ada,ada", "", "", ""]);
    let changed = class[0].to_string().replace("attempt 0", "attempt 1");
    assert!(Homework::parse(&changed).expect("valid homework").is_edited);
}

#[test]
fn puzzle_is_graded_by_its_allowed_moves() {
    for (moves, is_solved) in [
        ("crash 1\twait", true),
        ("crash 1", false),
        ("", false),
        ("cut 1 2\tcut 1 3\twait", false),
    ] {
        let session = puzzle_session(Language::En.strings().editor().examples[1].1, moves)
            .expect("a short text");
        let homework = hand_in(&[session]);
        assert_eq!(
            homework.grade("", None).expect("it replays").steps_done,
            [is_solved],
            "{moves}"
        );
    }
}

#[test]
fn every_built_in_task_can_be_assigned_alone_without_its_solution() {
    let mut count = 0;
    for (file, text) in FILES.iter().filter(|(_, text)| text.contains("\ntask\n")) {
        let whole = parse(file, text).expect("a valid lesson");
        assert_eq!(extract_task(text, 0), None);
        for (step, task) in (whole.steps.iter().enumerate()).skip(whole.guided_steps().len()) {
            let text = without_solutions(&extract_task(text, step).expect("a task")).expect(file);
            let mut lesson = parse("lesson", &text).expect(file);
            lesson.supply_programs(
                goprogram::built_in_programs()
                    .map(|(name, text)| ((*name).to_owned(), (*text).to_owned())),
            );
            let mut session = play::open_custom_at_step(&lesson, &text, 0).expect(file);
            assert_eq!(play::progress(&session, &lesson), [false], "{file}");
            let assigned = &lesson.steps[0];
            assert!(
                assigned
                    .lines
                    .iter()
                    .all(|line| line.text == "true" || line.text.starts_with("go run")),
                "{file}"
            );
            assert_eq!(assigned.expects, task.expects);
            play::play_step(&mut session, task).expect(file);
            assert_eq!(play::progress(&session, &lesson), [true], "{file}");
            count += 1;
        }
    }
    assert!(count >= 10, "{count}");
}

#[test]
fn checks_that_echo_or_waiting_pass_are_weak() {
    let text = "format 4\ntitle T\nstep\ntitle A\n$ etcdctl lease grant 9\n$ etcdctl put a 1 --lease=$LEASE\nexpect put a\n\
        step\ntitle B\n$ etcdctl del a\nexpect not there a\n\
        step\ntitle C\n$ sim kill 2; sim kill 3; etcdctl get a\nexpect printed \"*deadline exceeded*\"\n\
        expect printed \"*deadline exceeded*\" and stopped infra2\n";
    let lesson = parse("lesson", text).expect("a valid lesson");
    assert_eq!(
        find_weak_checks(&lesson),
        [WeakCheck::Idle(11), WeakCheck::Echo(15)]
    );
}

#[test]
fn editor_examples_are_valid_and_have_no_weak_check() {
    for strings in [Language::En, Language::Zh].map(Language::strings) {
        for text in [
            strings.lesson().template,
            strings.editor().examples[0].1,
            strings.editor().examples[1].1,
        ] {
            let lesson = parse("lesson", text).expect(text);
            assert_eq!(
                (validate(&lesson).err(), find_weak_checks(&lesson)),
                (None, Vec::new()),
                "{text}"
            );
        }
    }
}

#[test]
fn reaching_a_task_earns_no_point_for_the_task_before_it() {
    let task = |key| {
        format!("step\ntask\ntitle T\nsay S\nexpect put {key}\ngoal G\nsolution\n$ put {key} 1\n")
    };
    let text = format!("format 6\ntitle Two\n{}{}", task("a"), task("b"));
    let lesson = parse("lesson", &text).expect("a valid lesson");
    let mut session = play::open_custom_at_step(&lesson, &text, 1).expect("it opens");
    play::play_step(&mut session, &lesson.steps[1]).expect("it plays");
    let homework = saved(&Homework {
        hints: Some(2),
        handed_in: Some(60),
        attempt_id: Some(7),
        ..hand_in(&[session])
    });
    let (grade, entry) = (
        homework.grade("", None).expect("it replays"),
        entry_of(&homework),
    );
    assert_eq!(
        (grade.tasks_solved, entry.points, entry.assignment.points),
        (vec![false, true], 1, 2)
    );
    assert_eq!(
        (entry.hints, entry.handed_in, entry.attempt_id),
        (Some(2), Some(60), Some(7))
    );
}

#[test]
fn without_an_id_a_corrected_exercise_keeps_its_column() {
    let column = |text: &str| {
        let lesson = parse("lesson", text).expect("a valid lesson");
        let session = play::open_custom(&lesson, text).expect("it opens");
        entry_of(&hand_in(&[session])).assignment
    };
    let text = Language::En.strings().editor().examples[0].1;
    assert_eq!(
        column(text),
        column(&text.replace("are down", "have crashed"))
    );
    assert_ne!(
        column(text).id,
        column(&text.replace("Bring back", "Restore")).id
    );
}

#[test]
fn each_assignment_id_has_its_own_column() {
    let text = Language::En.strings().editor().examples[0].1;
    let entry = |text: &str, id: &str| {
        let lesson = parse("lesson", text).expect("a valid lesson");
        let session = play::open_custom(&lesson, text).expect("it opens");
        entry_of(&saved(&Homework {
            assignment: AssignmentId::parse(id),
            ..hand_in(&[session])
        }))
    };
    let book = gradebook::GradeBook::new(vec![
        entry(text, ""),
        entry(text, "aaaa00000000"),
        entry(text, "bbbb00000000"),
        entry(text, "bbbb00000000"),
        // A student has changed the task in the link.
        entry(
            &text.replacen("\nexpect ", "\nexpect put x or ", 1),
            "aaaa00000000",
        ),
    ]);
    let titles = book
        .assignments
        .iter()
        .map(|column| book.title(column, false));
    let titles = Vec::from_iter(titles);
    let count = |suffix| {
        titles
            .iter()
            .filter(|title| title.ends_with(suffix))
            .count()
    };
    assert_eq!((titles.len(), count("#aaaa"), count("#bbbb")), (4, 2, 1));
}
