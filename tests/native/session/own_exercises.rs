//! What a teacher's own exercise can do, and what its homework gives away.

use std::sync::Arc;

use super::homework::{self, entry_of, saved};
use gradebook::{AnswerKey, Entry, GradeBook, Status, Verdict};
use lesson::{
    CannotAssign, LessonErrorKind, extract_task, parse,
    puzzle::{Chapter, LEVELS},
    student_copy,
};
use proof::validator::validate;
use session::{
    homework::{AssignmentId, Homework, puzzle_session},
    play::{
        self,
        puzzle::{Game, Variant, puzzle_without_solution},
    },
    script::parse_config,
};

fn open(text: &str) -> Game {
    Game::new(
        Arc::new(parse("lesson", text).expect(text)),
        Variant::Original,
    )
    .expect(text)
}

fn assert_solvable_without_solution(text: &str) {
    let (original, stripped) = (open(text), puzzle_without_solution(text).expect(text));
    let assigned = open(&stripped);
    assert_eq!(assigned.par(), original.par(), "{stripped}");
    assert!(assigned.puzzle().patches.is_empty() && assigned.puzzle().jobs.is_empty());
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
        let homework = homework::hand_in(&[session]);
        assert_eq!(
            homework.grade("", None).expect("it replays").steps_done,
            [is_solved],
            "{stripped}"
        );
    }
}

#[test]
fn history_and_go_puzzles_are_assigned_without_their_solution() {
    let read = |name| {
        crate::articles::read_repo_file(&format!("src/app/lesson/src/puzzle/levels/{name}.story"))
    };
    let texts: Vec<String> = LEVELS.iter().map(|level| read(level.name)).collect();
    let is_wanted = |text: &&str| {
        parse("lesson", text)
            .expect(text)
            .puzzle()
            .expect(text)
            .chapter()
            != Chapter::Cluster
    };
    let texts: Vec<_> = texts.iter().map(String::as_str).filter(is_wanted).collect();
    assert!(texts.len() > 12);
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
fn validator_rejects_a_literal_revision() {
    let lesson = |number: &str| {
        let text = format!(
            "title T\nstep\ntitle A\n$ put a 1\nexpect put a\nthen That was revision {number}.\n"
        );
        parse("lesson", &text).expect("a valid lesson")
    };
    let error = validate(&lesson("2")).expect_err("a literal number");
    assert_eq!(
        (error.line, error.wrong),
        (6, LessonErrorKind::LiteralNumber("{r2}".to_owned()))
    );
    for number in ["{r2}", "{=2}"] {
        assert_eq!(validate(&lesson(number)).err(), None);
        assert_eq!(lesson(number).steps[0].then[0].en, "That was revision 2.");
    }
}

fn hand_in(text: &str, name: &str, id: &str) -> (String, Entry) {
    let lesson = parse("lesson", text).expect("a valid lesson");
    let session = play::open_custom(&lesson, text).expect("it opens");
    let homework = saved(&homework::hand_in(&[session]).signed(name, id));
    assert!(!homework.is_edited);
    (homework.to_string(), entry_of(&homework))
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
fn student_id_is_covered_by_the_checksum() {
    let (saved, entry) = hand_in(WITH_PROGRAM, "Ada", " 2027\n001 ");
    assert_eq!(entry.student_id, "2027 001");
    assert!(
        Homework::parse(&saved.replace("2027 001", "2027 002"))
            .expect("valid homework")
            .is_edited
    );
}

#[test]
fn student_copy_has_no_trace_of_a_solution() {
    let text = "format 7\ntitle T\n# SECRET\nstep\ntask\ntitle Put\nsetup\n$ put shown 1\nexpect put a\ngoal G\ngo cli.Put(SECRET)\n\
        solution\n  # SECRET\n$ etcdctl txn <<EOF\n|\n\n# SECRET\n| put a SECRET\n| EOF\nwithout put a SECRET\n\
        procedure reclaim-space/compact REVISION=4\nanother way\n$ put a SECRET\nwrong way\n$ put SECRET 1\n";
    let copy = student_copy(text, false).expect("it can be assigned");
    assert!(
        !copy.contains("SECRET") && !copy.contains("reclaim"),
        "{copy}"
    );
    assert!(
        copy.contains("$ put shown 1\nexpect put a\ngoal G\n"),
        "{copy}"
    );
}

#[test]
fn exercise_that_needs_its_solution_is_refused() {
    let go_task = "format 7\ntitle T\nstep\ntask\ntitle P\nprogram a.go\nexpect put a\nsolution\n$ sed -i s/x/y/ a.go; go run a.go\n";
    assert_eq!(
        student_copy(go_task, false),
        Err(CannotAssign::MixedRunCommand(9))
    );
}

fn quiz([right, wrong]: [&str; 2]) -> String {
    format!(
        "format 8\ntitle Quiz\nabout It is {right}.\nrecap {right}\nstep\ntitle Q\nask Which?\n\
         choice en {right}\nchoice zh {right}!\nholds printed {right}\nchoice en {wrong}\nchoice zh {wrong}!\nfeedback Not {wrong}.\n\
         $ put a 1\nexpect put a\nthen {right}, of course.\nhighlight value a\nlabel {right}\ndepends values {right}\n"
    )
}

#[test]
fn copy_with_hidden_answers_is_the_same_whichever_choice_is_right() {
    let copies =
        [["tea", "milk"], ["milk", "tea"]].map(|choices| student_copy(&quiz(choices), true));
    assert_eq!(
        copies[0].as_deref(),
        Ok(
            "answers hidden\nformat 8\ntitle Quiz\nstep\ntitle Q\nask Which?\nchoice en milk\nchoice zh milk!\n\
            choice en tea\nchoice zh tea!\n$ put a 1\nexpect put a"
        )
    );
    assert_eq!(copies[0], copies[1]);
    for (file, text) in lesson::FILES {
        let copy = parse(file, &student_copy(text, true).expect(file)).expect(file);
        assert!(
            copy.questions()
                .all(|(_, question)| question.is_conceptual() && copy.hides_answers),
            "{file}"
        );
    }
}

#[test]
fn hidden_answers_are_marked_with_the_teachers_copy() {
    let (text, id) = (quiz(["tea", "milk"]), AssignmentId::parse("aaaa00000001"));
    let copy = student_copy(&text, true).expect("it can be assigned");
    let session = play::open_custom(&parse("lesson", &copy).expect(&copy), &copy);
    let homework = saved(&Homework {
        assignment: id,
        answers: vec![(0, 1)],
        ..homework::hand_in(&[session.expect("it opens")])
    });
    let grade = homework.grade("", None).expect("it replays");
    let waiting = Verdict::of_homework(&homework, Ok(grade), &[]);
    assert_eq!(waiting.status, Status::NeedsAnswerKey);
    let key = |text: &str, id| AnswerKey::of(&parse("lesson", text).expect(text), id).expect(text);
    let points = |verdict: &Verdict, keys: &[AnswerKey]| {
        let marked = verdict.clone().with_keys(&homework, keys);
        marked.entry().map(|entry| entry.points)
    };
    let opposite = key(&quiz(["milk", "tea"]), None);
    assert_eq!(points(&waiting, &[key(&quiz(["tea", "water"]), id)]), None);
    assert_eq!(points(&waiting, &[key(&text, None)]), Some(1));
    assert_eq!(points(&waiting, std::slice::from_ref(&opposite)), Some(0));
    assert_eq!(
        points(&waiting, &[key(&text, id), opposite.clone()]),
        Some(1)
    );
    let marked = waiting.with_keys(&homework, &[key(&text, None)]);
    assert_eq!(points(&marked, &[opposite]), Some(1));
    assert_eq!(AnswerKey::from_lesson_text(&copy), None);

    let directory = tempfile::tempdir().expect("a temporary directory");
    let mut results = Vec::new();
    for (name, text) in [("a.homework", homework.to_string()), ("quiz.story", text)] {
        std::fs::write(directory.path().join(name), text).expect("the file is written");
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        let output = command
            .arg("sheet")
            .arg(directory.path())
            .output()
            .expect("it starts");
        results.push((
            output.status.code(),
            String::from_utf8_lossy(&output.stdout).into_owned(),
        ));
    }
    let line = "matches custom    Ada: steps 0/1 answers 1/1\n".to_owned();
    assert_eq!(results, [(Some(1), String::new()), (Some(0), line)]);
}

#[test]
fn settings_take_times_with_units() {
    let parsed = parse_config("election=2s heartbeat=50ms link=1ms+500us auth-token-ttl=5m")
        .expect("valid settings");
    assert_eq!(
        Ok(parsed),
        parse_config("election=2000ms heartbeat=50000us link=1000us+500us auth-token-ttl=300s")
    );
    for invalid in [
        "election=1.5s",
        "election=s",
        "election=2sec",
        "election=99999999999999h",
    ] {
        assert!(parse_config(invalid).is_err(), "{invalid}");
    }
}
