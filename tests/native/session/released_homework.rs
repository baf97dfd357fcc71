//! Tests that the homework of each release keeps its result. `tests/data/homework` has a directory of
//! submissions for each release, and its files must never change.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use lesson::{
    lesson_file_name,
    stored::{GRADING_KEYS, current_name},
};
use session::{
    Session,
    homework::Homework,
    play::{self, LessonSource},
    stored::homework::retired_lesson_file,
};

use super::player::load_lesson;

const ROOT: &str = "tests/data/homework";
const DIFFERENCES: &str = "tests/data/homework-differences.txt";

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(path).expect("the file is readable")
}

fn releases() -> Vec<PathBuf> {
    let entries = fs::read_dir(ROOT).expect("the directory exists").flatten();
    let mut releases = Vec::from_iter(
        entries
            .map(|entry| entry.path())
            .filter(|path| path.is_dir()),
    );
    releases.sort();
    releases
}

fn released(file: &str) -> Homework {
    Homework::parse(&read(format!("{ROOT}/{file}.homework"))).expect("valid homework")
}

#[test]
fn released_homework_keeps_its_verdict_steps_and_score() {
    let mut differences = String::new();
    for release in releases() {
        let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        let output = command
            .arg("sheet")
            .arg(&release)
            .output()
            .expect("the binary starts");
        assert_eq!(String::from_utf8_lossy(&output.stderr), "");
        let (then, now) = (
            read(release.join("results.log")),
            String::from_utf8_lossy(&output.stdout),
        );
        assert_eq!(now.lines().count(), then.lines().count());
        for (then, now) in then
            .lines()
            .zip(now.lines())
            .filter(|(then, now)| then != now)
        {
            let answers = |line: &str| {
                Some(
                    line.split_once(" answers ")?
                        .1
                        .split(' ')
                        .next()?
                        .to_owned(),
                )
            };
            assert_eq!(answers(now), answers(then), "{now}");
            // The warning's wording is not part of the result.
            let result = now.split(" can't be confirmed").next().unwrap_or(now);
            let mark = if result == now { "" } else { " in doubt)" };
            let name = release.file_name().expect("a name").display();
            differences += &format!("{name} {result}{mark}\n");
        }
    }
    let reviewed = read(DIFFERENCES);
    let reviewed = reviewed
        .split_inclusive('\n')
        .filter(|line| !line.starts_with(['#', '\n']));
    assert!(
        differences == String::from_iter(reviewed),
        "{DIFFERENCES} must list these results, each below its reason:\n{differences}"
    );
}

/// A replay can't tell a wrong command from one that only the earlier release accepted.
#[test]
fn unsolved_task_of_an_earlier_release_is_in_doubt() {
    let solved = released("f0e717eb/core-keys");
    let result = |from: &str, to: &str| {
        assert!(solved.scripts[0].contains(from));
        let scripts = vec![solved.scripts[0].replace(from, to)];
        let file = retired_lesson_file(&Homework {
            scripts,
            ..solved.clone()
        })
        .expect("a file");
        let homework = Homework::parse(&file).expect("valid homework");
        let grade = homework.grade(GRADING_KEYS, None).expect("it replays");
        (grade.tasks_solved, grade.doubtful_points)
    };
    assert_eq!(result("del user/1/", "del user/1/"), (vec![true], 0));
    assert_eq!(result("del user/1/", "del user/3/"), (vec![false], 1));
}

#[test]
fn saved_session_of_an_edition_or_a_retired_lesson_opens_in_todays_lesson() {
    for (file, is_task_solved) in [("c4f3c87b/core-watches", true), ("f0e717eb/quorum", false)] {
        let homework = released(file);
        let name = current_name(homework.lesson.as_deref().expect("a built-in lesson"));
        let session = Session::from_script(&homework.scripts[0]).expect("the session replays");
        assert_eq!(
            session.lesson(),
            Some(LessonSource::Course(name.to_owned()))
        );
        let done = play::progress_with_own_numbers(&session, &load_lesson(&lesson_file_name(name)));
        assert_eq!(done.last(), Some(&is_task_solved), "{file}");
    }
}
