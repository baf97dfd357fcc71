//! The puzzles: their levels, rules, narration and file format.

use std::{fs, sync::Arc};

use lesson::{
    CORE, Lesson, LessonErrorKind, parse,
    puzzle::{Chapter, LEVELS, Move},
};
use proof::validator;
use session::play::puzzle::{ClientState, Game, MoveError, Variant};

use crate::tier::{by_matrices, by_tier, sample};

const DIRECTORY: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/src/app/lesson/src/puzzle/levels"
);

fn source(name: &str) -> String {
    fs::read_to_string(format!("{DIRECTORY}/{name}.story")).expect("the level exists")
}

fn load(name: &str) -> Lesson {
    parse(name, &source(name)).unwrap_or_else(|error| panic!("{name}:{error}"))
}

pub(super) fn open(name: &str, variant: Variant) -> Game {
    Game::new(Arc::new(load(name)), variant).expect("the level opens")
}

fn play(name: &str, moves: &str) -> Game {
    let game = open(name, Variant::Original);
    let moves: Vec<_> = moves
        .split_terminator(", ")
        .map(|text| game.puzzle().parse_move(text).expect("the move is valid"))
        .collect();
    game.with_moves(&moves)
}

fn sentences(game: &Game, turn: usize) -> Vec<String> {
    game.events(turn).iter().map(ToString::to_string).collect()
}

#[test]
fn every_level_is_valid() {
    let errors = LEVELS.iter().filter_map(|level| {
        Some(format!(
            "{}:{}",
            level.name,
            validator::check_puzzle(&load(level.name), by_matrices(by_tier(1, 4), 20)).err()?
        ))
    });
    assert_eq!(errors.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn levels_are_listed_translated_and_linked_with_the_course() {
    assert_eq!(
        fs::read_dir(DIRECTORY)
            .expect("the directory exists")
            .count(),
        LEVELS.len()
    );
    assert!(
        CORE.iter()
            .all(|lesson| LEVELS.iter().any(|level| level.lesson == *lesson))
    );
    for level in LEVELS {
        let text = source(level.name);
        let count = |language| {
            text.lines()
                .filter(|line| line.split(' ').nth(1) == Some(language))
                .count()
        };
        assert_eq!(count("en"), count("zh"), "{}", level.name);
        assert!(
            CORE.contains(&level.lesson) && text.contains("\nwrong way") && text.contains("\nhint"),
            "{}",
            level.name
        );
    }
}

#[test]
fn shallow_search_finds_no_shortcut_except_in_a_padded_solution() {
    for lesson in sample(LEVELS).map(|level| load(level.name)) {
        if lesson
            .puzzle()
            .is_some_and(|puzzle| puzzle.chapter() != Chapter::History)
        {
            assert_eq!(
                validator::search_puzzle(&lesson, 400).err(),
                None,
                "{}",
                lesson.name
            );
        }
    }
    let padded = parse(
        "a",
        &source("dethrone").replace("solution\n", "solution\n$ wait\n"),
    )
    .expect("it parses");
    let error = validator::search_puzzle(&padded, 400).expect_err("there is a shortcut");
    assert_eq!(
        error.wrong,
        LessonErrorKind::UnexpectedWin("cut 1 2, cut 1 3, wait".to_owned())
    );
}

#[test]
fn commands_that_are_not_one_move_leave_the_game_unchanged() {
    let mut game = play("one-more-revision", "");
    for (command, error) in [
        ("get hi", MoveError::ChangesNothing),
        ("del missing", MoveError::ChangesNothing),
        ("set a 1", MoveError::ChangesNothing),
        ("echo OK", MoveError::ChangesNothing),
        ("put a 1; put b 2", MoveError::SeveralCommands),
        ("put a 1; sleep 1", MoveError::SeveralCommands),
        (
            "(sleep 1; etcdctl put a 1) & etcdctl put b 1",
            MoveError::SeveralCommands,
        ),
        (
            "while true; do etcdctl put a 1; done",
            MoveError::SeveralCommands,
        ),
        ("while true; do :; done", MoveError::TooLong(600)),
        (
            "(sleep 2; etcdctl put a 1) & sleep 1",
            MoveError::SeveralCommands,
        ),
        ("sleep 99999", MoveError::TooLong(600)),
        ("sim kill infra2", MoveError::NotAllowed),
        ("etcdctl role add r", MoveError::NotAllowed),
        ("put a", MoveError::NeedsInput),
        ("put a 1 --lease=$C", MoveError::NoLease("C".to_owned())),
    ] {
        assert_eq!(
            game.play(&Move::Command(command.to_owned())),
            Err(error),
            "{command}"
        );
    }
    assert_eq!(game.move_count(), 0);
}

#[test]
fn first_difference_names_the_key_or_the_extra_event() {
    for (name, moves, expected) in [
        (
            "two-crosses",
            "del job --prefix",
            "In the goal’s revision 3, `jobs` is left alone. In yours, it is deleted.",
        ),
        (
            "late-watcher",
            "watch a e --rev=3",
            "In revision 3, your watch received `a`, `b`, `d`. The goal’s watch received 2 events.",
        ),
        (
            "forget-the-password",
            "put pass safe, txn <<E\n\nput user bob\ndel copy\n\n\nE, compact 3",
            "Your revision 3 can still be read. In the goal, it is compacted away.",
        ),
    ] {
        let first = play(name, moves)
            .comparison()
            .and_then(|comparison| comparison.first);
        assert_eq!(
            first.expect("there is a difference").1.to_string(),
            expected
        );
    }
}

#[test]
fn typed_lease_id_is_stored_as_its_label() {
    let mut game = play("last-one-out", "lease grant 5");
    let id = game
        .session()
        .last_lease(units::Micros::ZERO)
        .expect("it was granted");
    game.play(&Move::Command(format!("put bob in --lease={id}")))
        .expect("it is a move");
    assert_eq!(game.moves()[1].to_string(), "put bob in --lease=$B");
}

#[test]
fn narration_gives_the_reasons_of_the_engine() {
    assert_eq!(
        sentences(&play("vote-twice", "elect 2, crash 1, restart 1"), 2),
        ["infra1 has forgotten that it voted for infra2."]
    );
    assert_eq!(
        sentences(&play("kingmaker", "cut 1 2, write 1, crash 1, wait"), 3),
        [
            "infra3 refused infra2’s pre-vote request: infra2’s log is behind.",
            "infra2 got 1 of the 2 pre-votes that it needs to start an election: no answer from infra1.",
            "infra3 is the leader of term 3, with the votes of infra2, infra3.",
            "The leader copied `put w1` to infra2.",
        ]
    );
    assert_eq!(
        sentences(&play("broken-promise", "cut 1 3, write 1, crash 2"), 2),
        ["infra2 lost `put w1`: it was not on disk."]
    );
}

#[test]
fn cuts_lose_messages_only_in_the_puzzles_about_the_raft_paper() {
    let has_lossy_cuts = |name: &&str| {
        let game = open(name, Variant::Original);
        !game.session().world().config().cuts_stall
    };
    let mut lossy: Vec<_> = LEVELS
        .iter()
        .map(|level| level.name)
        .filter(has_lossy_cuts)
        .collect();
    lossy.sort_unstable();
    assert_eq!(lossy, ["figure-8", "vote-twice"]);
    assert_eq!(
        sentences(&play("never-was", "cut 1 2, write 2, heal 1 2"), 2)
            .last()
            .map(String::as_str),
        Some("`put w1` is committed, although its client was never told.")
    );
}

#[test]
fn right_patch_marks_the_step_that_stops_the_attack() {
    for (name, expected) in [
        (
            "last-ticket",
            "B’s comparison failed, so etcd refused `tickets = 0, receipt/",
        ),
        ("mind-the-gap", "A received `PUT price 30`"),
        (
            "two-hands",
            "A’s comparison failed, so etcd refused `file = A`",
        ),
        ("the-receipt", "A read `cash = 30, paid/A/"),
    ] {
        let game = play(name, "");
        let patch = game
            .puzzle()
            .patches
            .iter()
            .find(|patch| patch.is_right())
            .expect("one is right");
        let run = open(name, Variant::Code(patch.code.text.clone())).run_attack(&game.solution());
        let found = sentences(&run.game, run.stopped_at.expect("the attack fails"));
        assert!(
            found.iter().any(|line| line.starts_with(expected)),
            "{found:?}"
        );
    }
}

#[test]
fn fix_that_does_not_sell_fails_its_job() {
    let only_a = play("last-ticket", "")
        .code()
        .replacen('{', "{ if me != \"A\" { return }", 1);
    for code in [
        "func sell() {}",
        "func sell() { panic(1) }",
        "func sell() { for {} }",
        "func sell() { for { fmt.Println(1) } }",
        &only_a,
    ] {
        let game = open("last-ticket", Variant::Code(code.to_owned()));
        assert!(game.failed_job().is_some(), "{code}");
        assert_eq!(game.clients()[1].state, ClientState::Finished, "{code}");
    }
}

#[test]
fn fix_that_stops_the_attack_must_also_survive_its_disturbances() {
    let records: serde_json::Value =
        serde_json::from_str(include_str!("../../data/puzzle-records/206b9e22.json"))
            .expect("JSON");
    // These were the right patches in that release.
    for (name, feedback) in [
        ("two-pizzas", "written once"),
        ("two-hands", "must try again"),
        ("the-receipt", "Run again"),
        ("the-auditor", "compacted"),
        ("last-ticket", "loses the race"),
        ("mind-the-gap", "must start over"),
    ] {
        let record = records[format!("etcdscope.puzzle.{name}")]
            .as_str()
            .expect(name);
        let record: serde_json::Value = serde_json::from_str(record).expect("JSON");
        let game = open(
            name,
            Variant::Code(record["code"].as_str().expect("a fix").to_owned()),
        );
        let (job, _) = game.failed_job().expect(name);
        assert!(
            job.check.feedback.en.contains(feedback),
            "{name}: {}",
            job.check.feedback.en
        );
    }
}

#[test]
fn malformed_level_is_reported_at_its_line() {
    // Each case has a level, an edit, and the start of the line that must be reported.
    for (name, from, to, reported) in [
        ("dethrone", "moves cut", "moves snip", "moves"),
        ("dethrone", "moves cut", "# cut", "puzzle"),
        ("dethrone", "$ cut 1 3", "$ freeze 1", "$ freeze"),
        ("dethrone", "$ cut 1 3", "$ cut 1 9", "$ cut 1 9"),
        ("dethrone", "$ cut 1 3", "$ cut 2 3", "expect"),
        ("kingmaker", "timers 2", "timers 0", "timers"),
        ("last-ticket", "B sell infra2", "C sell infra2", "process C"),
        ("last-ticket", "B sell infra2", "B sell infra8", "process B"),
        ("last-ticket", "number(r)", "numbr(r)", "code"),
        (
            "last-ticket",
            "expect reported A ticket =",
            "expect reported A ticket",
            "expect",
        ),
    ] {
        let text = source(name).replacen(from, to, 1);
        let error = parse(name, &text)
            .and_then(|lesson| validator::validate(&lesson))
            .expect_err(to);
        assert_eq!(
            text.lines().position(|line| line.starts_with(reported)),
            Some(error.line - 1),
            "{error}"
        );
    }
}

#[test]
fn rescheduling_finds_a_gap_that_the_stored_attacks_miss() {
    let code = play("mind-the-gap", "")
        .code()
        .replacen('{', "{ for range 4 { preempt() }", 1);
    let game = open("mind-the-gap", Variant::Code(code));
    assert!(
        game.stored_attacks()
            .iter()
            .all(|attack| !game.run_attack(attack).game.is_won())
    );
    assert_eq!(
        game.reschedule(&game.solution(), 300)
            .map(|won| won.move_count()),
        Some(8)
    );
}
