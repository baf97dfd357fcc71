//! Tests that homework and sessions keep the edition of their lesson. `tests/data/homework` has a
//! directory of submissions for each release, and its files must never change.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use etcdscope::cli::lesson::load;
use lesson::{FILES, FIRST_EDITION, base_lesson_name, current_edition, edition_file_name};
use proof::validator;
use session::{Seek, Session, homework::Homework};
use sha2::{Digest, Sha256};
use units::Micros;

use super::{player::all_lessons, run};

fn list(directory: &Path, is_wanted: impl Fn(&PathBuf) -> bool) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).expect("the directory exists");
    let paths: Vec<_> = entries
        .flatten()
        .map(|entry| entry.path())
        .filter(is_wanted)
        .collect();
    assert!(!paths.is_empty(), "{} is empty", directory.display());
    paths
}

fn releases() -> Vec<PathBuf> {
    list(Path::new("tests/data/homework"), |path| path.is_dir())
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).expect("the file is readable")
}

fn submissions(release: &Path) -> Vec<Homework> {
    let paths = list(release, |path| {
        path.extension() == Some("homework".as_ref())
    });
    paths
        .iter()
        .map(|path| Homework::parse(&read(path)).expect("valid homework"))
        .collect()
}

/// Fills in the number placeholders, and removes the lines that a student never sees and that play no part in grading.
fn as_students_see_it(text: &str) -> String {
    let text = lesson::fill_numbers(text, &mut |_, number| number);
    let lines = text.split_inclusive('\n');
    lines
        .filter(|line| !line.starts_with("while ") && !line.starts_with("format "))
        .collect()
}

#[test]
fn released_homework_keeps_its_verdict_steps_and_score() {
    for release in releases() {
        let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        let output = command
            .arg("sheet")
            .arg(&release)
            .output()
            .expect("the binary starts");
        assert_eq!(String::from_utf8_lossy(&output.stderr), "");
        assert_eq!(
            String::from_utf8_lossy(&output.stdout),
            read(&release.join("results.log"))
        );
    }
}

#[test]
fn released_homework_is_graded_with_the_released_text() {
    let mut changed = Vec::new();
    for release in releases() {
        let digests = read(&release.join("lessons.sha256"));
        for homework in submissions(&release) {
            let name = base_lesson_name(homework.lesson.as_ref().expect("a built-in lesson"));
            let file = format!("{name}.story");
            let (_, current) = FILES.iter().find(|(name, _)| *name == file).expect(&file);
            let text = lesson::earlier_edition_text(name, homework.edition).unwrap_or(current);
            // A release's files may themselves have the lines that students never see.
            let texts = [as_students_see_it(text), text.to_owned()];
            let is_released = |text| {
                let digest = Sha256::digest(text);
                let hex = String::from_iter(digest.iter().map(|byte| format!("{byte:02x}")));
                digests.contains(&format!("{hex}  {file}\n"))
            };
            if !texts.iter().any(is_released) {
                changed.push(file);
            }
        }
    }
    assert!(
        changed.is_empty(),
        "These lessons changed, but their released edition was not kept: {changed:?}. See \"Change \
         a lesson\" in docs/contributing.md."
    );
}

#[test]
fn session_and_homework_keep_their_edition() {
    let mut revised = all_lessons();
    revised.retain(|lesson| lesson.edition() > FIRST_EDITION);
    assert!(!revised.is_empty());
    for lesson in revised {
        let current = current_edition(&lesson.name);
        assert_eq!(
            edition_file_name(&lesson.name, current),
            format!("{}.story", lesson.name)
        );
        for edition in [FIRST_EDITION, current] {
            let mut session = session::play::open(&lesson.clone().with_edition(edition))
                .expect("the lesson opens");
            run(&mut session, "rm -f .lesson-edition");
            session
                .seek(Seek::To(Micros::ZERO))
                .expect("the session rewinds");
            assert_eq!(session.lesson_edition(), edition, "{}", lesson.name);

            let homework = Homework::new(&[session], &lesson)
                .expect("a short session")
                .signed("Ada", "");
            let text = homework.to_string();
            assert!(text.contains(&format!("\nedition {edition}\n")), "{text}");
            if lesson.database.is_none() {
                let restored =
                    Session::from_script(&homework.scripts[0]).expect("the session replays");
                assert_eq!(restored.lesson_edition(), edition, "{}", lesson.name);
            }
            assert_eq!(Homework::parse(&text), Ok(homework));
        }
    }
}

/// An earlier edition uses today's procedures and Go programs.
#[test]
fn earlier_editions_can_still_be_finished() {
    let source = Path::new("src/app/lesson/src");
    let directory = tempfile::tempdir().expect("a temporary directory");
    let copy = |from: &Path, name: &str| {
        let to = directory.path().join(name);
        fs::copy(from, &to).expect("the file can be copied");
        to
    };
    copy(&source.join("course/shop.db.gz"), "shop.db.gz");
    for path in list(&source.join("editions"), |_| true) {
        let stem = path.file_stem().expect("a file").to_string_lossy();
        let (name, edition) = stem.split_once('.').expect("NAME.NUMBER.story");
        let edition = edition.parse().expect("an edition number");
        assert!(
            edition < current_edition(name),
            "{stem} is missing from edition.rs"
        );
        let file = copy(&path, &format!("{name}.story"));
        let lesson = load(&file.to_string_lossy())
            .expect(&stem)
            .with_edition(edition);
        validator::check_main_solution(&lesson).expect(&stem);
    }
}
