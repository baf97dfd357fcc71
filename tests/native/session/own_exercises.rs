//! What a teacher's own exercise can do, and what its homework gives away.

use std::sync::Arc;

use etcdscope::proof::validator::{WeakCheck, find_weak_checks, validate};
use gradebook::{Entry, GradeBook};
use lesson::{
    LessonErrorKind, extract_task, parse,
    puzzle::{Chapter, LEVELS},
};
use session::{
    homework::{Homework, puzzle_session},
    play::{
        self,
        puzzle::{Game, Variant, puzzle_without_solution},
    },
    script::parse_settings,
};

fn open(text: &str) -> Game {
    Game::new(
        Arc::new(parse("lesson", text).expect(text)),
        Variant::Original,
    )
    .expect(text)
}

fn assert_solvable_without_solution(text: &str) {
    let (original, stripped) = (open(text), puzzle_without_solution(text));
    let assigned = open(&stripped);
    assert_eq!(assigned.par(), original.par(), "{stripped}");
    assert!(
        !assigned.clone().with_moves(&assigned.solution()).is_won(),
        "{stripped}"
    );
    let moves: Vec<_> = original
        .solution()
        .iter()
        .map(ToString::to_string)
        .collect();
    for (moves, is_solved) in [(&moves[..], true), (&moves[..moves.len() - 1], false)] {
        let session = puzzle_session(&stripped, &moves.join("\t")).expect("a short text");
        let homework = Homework::new(&session, "Ada", Vec::new()).expect("a short session");
        assert_eq!(
            homework.grade("", None).expect("it replays").steps_done,
            [is_solved],
            "{stripped}"
        );
    }
}

#[test]
fn history_puzzles_are_assigned_without_their_solution() {
    let read = |name| {
        crate::articles::read_repo_file(&format!("src/app/lesson/src/puzzle/levels/{name}.story"))
    };
    let texts: Vec<String> = LEVELS.iter().map(|level| read(level.name)).collect();
    let is_history = |text: &&str| {
        parse("lesson", text)
            .expect(text)
            .puzzle()
            .expect(text)
            .chapter()
            == Chapter::History
    };
    let texts: Vec<_> = texts
        .iter()
        .map(String::as_str)
        .filter(is_history)
        .collect();
    assert!(texts.len() > 5);
    texts.into_iter().for_each(assert_solvable_without_solution);
    assert_solvable_without_solution(
        "format 6\ntitle T\nstep\npuzzle\nmoves commands\nsolution\n$ put \"键 1\" \"it's 100% {r3}\"\n$ put -- -k ''\n$ del '' --prefix\n",
    );
}

#[test]
fn history_puzzle_compares_every_key_however_many_there_are() {
    for count in [17, 120] {
        let txn = |last: &str| {
            let puts = (1..count).map(|number| format!("put /k/{number:03} v\\n"));
            let puts = puts.collect::<String>();
            format!("printf '\\n{puts}put /k/999 {last}\\n\\n\\n' | etcdctl txn")
        };
        let text = format!(
            "format 7\ntitle T\nstep\npuzzle\nmoves commands\nsolution\n$ {}\n",
            txn("right")
        );
        let game = open(&text);
        for (value, wins) in [("right", true), ("wrong", false)] {
            let played = game.puzzle().parse_move(&txn(value)).expect("a move");
            let game = game.clone().with_moves(&[played]);
            assert_eq!(game.is_won(), wins, "{count} keys, {value}");
        }
        assert_solvable_without_solution(&text);
    }
}

#[test]
fn cluster_puzzle_without_waiting_is_assigned_without_its_solution() {
    assert_solvable_without_solution(
        "format 6\ntitle T\nworld raft=paper\nstep\npuzzle\nmoves elect\nexpect role infra3 leader\ngoal G\nsolution\n$ elect 3\n",
    );
}

const WITH_PROGRAM: &str = "format 7\ntitle T\nprogram hello.go\n| package main\n| import \"fmt\"\n| func main() {\n|     fmt.Println(6 * 7)\n| }\n\
    step\ntitle Run\nprogram hello.go\n$ go run hello.go\nexpect printed 42\n  step\ntask\ntitle Put\nexpect put a\ngoal G\nsolution\n$ put a 1\n";

#[test]
fn lesson_runs_its_own_program() {
    let lesson = parse("lesson", WITH_PROGRAM).expect("a valid lesson");
    assert_eq!(validate(&lesson).err(), None);
    let error =
        parse("lesson", &WITH_PROGRAM.replace("format 7", "format 6")).expect_err("an old format");
    assert_eq!(error.wrong, LessonErrorKind::NeedsFormat(7));
}

#[test]
fn own_task_can_be_assigned_alone() {
    let task =
        parse("lesson", &extract_task(WITH_PROGRAM, 1).expect("a task")).expect("a valid lesson");
    assert_eq!(
        (
            &task.title.en[..],
            task.steps.len(),
            task.own_programs.len()
        ),
        ("Put", 1, 1)
    );
}

#[test]
fn validator_suggests_a_placeholder_for_a_literal_revision() {
    let text = "format 6\ntitle T\nstep\ntitle A\n$ put a 1\nexpect put a\nthen That was revision 2, or revision {r2}.\n";
    let lesson = parse("lesson", text).expect("a valid lesson");
    assert_eq!(
        find_weak_checks(&lesson),
        [WeakCheck::LiteralNumber(7, "{r2}".to_owned())]
    );
}

fn hand_in(text: &str, name: &str, id: &str) -> (String, Entry) {
    let lesson = parse("lesson", text).expect("a valid lesson");
    let session = play::open_custom(&lesson, text).expect("it opens");
    let saved = Homework::new(&session, name, Vec::new())
        .expect("a short session")
        .with_student_id(id)
        .with_attempt_id(7)
        .to_string();
    let homework = Homework::parse(&saved).expect("valid homework");
    assert!(!homework.is_edited);
    (
        saved,
        Entry::of_homework(&homework, &lesson, &[false], &[false]),
    )
}

#[test]
fn corrected_title_keeps_its_column() {
    let columns = |other: &str| {
        GradeBook::new(vec![
            hand_in(WITH_PROGRAM, "Ada", "").1,
            hand_in(other, "Bob", "").1,
        ])
        .assignments
        .len()
    };
    let retitled = WITH_PROGRAM.replace("title T", "title Tea");
    assert_eq!(columns(&retitled), 1);
    assert_eq!(
        columns(&retitled.replace("expect put a", "expect put b")),
        2
    );
}

#[test]
fn student_id_needs_version_3_and_is_covered_by_the_checksum() {
    assert!(
        hand_in(WITH_PROGRAM, "Ada", " ")
            .0
            .starts_with("etcdscope homework 2\n")
    );
    let (saved, entry) = hand_in(WITH_PROGRAM, "Ada", " 2027\n001 ");
    assert!(saved.starts_with("etcdscope homework 3\n"));
    assert_eq!(
        (&entry.student_id[..], entry.attempt_id),
        ("2027 001", Some(7))
    );
    assert!(
        Homework::parse(&saved.replace("2027 001", "2027 002"))
            .expect("valid homework")
            .is_edited
    );
}

#[test]
fn settings_take_times_with_units() {
    let parsed = parse_settings("election=2s heartbeat=50ms link=1ms+500us auth-token-ttl=5m")
        .expect("valid settings");
    assert_eq!(
        Ok(parsed),
        parse_settings("election=2000000 heartbeat=50000 link=1000+500 auth-token-ttl=300000000")
    );
    for invalid in [
        "election=1.5s",
        "election=s",
        "election=2sec",
        "election=99999999999999h",
    ] {
        assert!(parse_settings(invalid).is_err(), "{invalid}");
    }
}
