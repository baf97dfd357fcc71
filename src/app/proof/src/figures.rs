//! Tests the lessons that reproduce the Raft paper's figures. For every seed, each lesson must
//! leave the logs that the paper shows and violate no invariant. When the Raft rule that a lesson
//! teaches is disabled, a client must observe data loss.

use crate::trial::{Ending, Trial};
use lesson::{Expect, FIGURES, FILES, Lesson, parse};
use session::{Navigation, Seek, Session, play, script, view::EntryState};
use units::{Arrange, NodeId, Term};

const SEEDS: u64 = 200;

fn load_lesson(name: &str) -> Lesson {
    let file = format!("{name}.story");
    let (_, text) = FILES
        .iter()
        .find(|(known, _)| *known == file)
        .expect("the figure has a lesson");
    parse(&file, text).unwrap_or_else(|error| panic!("{error}"))
}

/// Formats the terms of the entries in each member's log. For example, `12 1 -` means two entries
/// (terms 1 and 2), one entry, and an empty log.
fn log_terms(session: &Session) -> String {
    let rows = session.log(1_000).rows;
    let log = |row: &session::view::LogRow| -> String {
        let own = row.entries.iter();
        let own = own.filter(|entry| entry.state != EntryState::Missing);
        let terms: String = own.map(|entry| entry.term.0.to_string()).collect();
        if terms.is_empty() {
            "-".to_owned()
        } else {
            terms
        }
    };
    rows.iter().map(log).collect::<Vec<_>>().join(" ")
}

/// Replays the session's current branch under the invariant checker and returns the result.
fn check_invariants(session: &Session) -> Ending {
    let script = session
        .branch_script()
        .expect("the session is short enough to export");
    let mut trial = Trial::new(&script).expect("an exported script is valid");
    loop {
        if let Some(ending) = trial.step(10_000).expect("the script replays") {
            return ending;
        }
    }
}

/// Runs a lesson step's commands, asserting that the step is not complete before the last one.
fn play_step_to_completion(
    session: &mut Session,
    lesson: &Lesson,
    step_index: usize,
    context: &str,
) {
    let mut step = lesson.steps[step_index].clone();
    let last = step.lines.pop().expect("the step has a command");
    let expects = std::mem::take(&mut step.expects);
    play::play_step(session, &step).expect("the step's commands succeed");
    assert!(
        !play::progress(session, lesson)[step_index],
        "{context} completed too early"
    );
    (step.lines, step.expects) = (vec![last], expects);
    play::play_step(session, &step).expect("the last command succeeds");
}

/// Plays a lesson step by step, asserting that the logs after each step match `expected_logs`.
fn play_and_assert_logs(lesson: &Lesson, expected_logs: &[&str], seed: u64) -> Session {
    let mut session = play::open(lesson).expect("the lesson's setup succeeds");
    let mut positions = vec![session.position()];
    for (step_index, (step, end)) in lesson.steps.iter().zip(expected_logs).enumerate() {
        let context = format!("seed {seed}, {}", step.title.en);
        if let Some(after) = step.after {
            assert!(
                matches!(check_invariants(&session), Ending::Kept { .. }),
                "{context}"
            );
            for navigation in [
                Navigation::Seek(Seek::At(positions[after])),
                Navigation::Fork { name: None },
            ] {
                session
                    .navigate(navigation)
                    .expect("the navigation is valid");
            }
        }
        play_step_to_completion(&mut session, lesson, step_index, &context);
        positions.push(session.position());
        assert_eq!(log_terms(&session), *end, "{context}");
        assert!(
            play::progress(&session, lesson)[step_index],
            "{context} is not done"
        );
        if let Some(question) = &step.question {
            assert_eq!(
                play::correct_choice(&session, question),
                Some(0),
                "{context}"
            );
        }
    }
    assert_eq!(lesson.steps.len(), expected_logs.len());
    session
}

/// Runs lease, put, get, health and member commands with `raft=paper` and checks their output.
#[test]
fn etcdctl_works_with_raft_paper_settings() {
    let text = r#"title en A
world raft=paper
step
title en All
say en All
$ etcdctl lease grant 2
$ etcdctl put short 1 --lease=$LEASE
$ etcdctl put kept 1
$ sleep 5; etcdctl get "" --prefix --keys-only; etcdctl endpoint health; etcdctl member list
expect expired short
expect printed "kept"
expect printed "*is healthy*"
expect printed "*, started, infra*" "*, started, infra*" "*, started, infra*"
"#;
    let lesson = parse("a.story", text).expect("the lesson parses");
    let mut session = play::open(&lesson).expect("the lesson opens");
    assert_eq!(log_terms(&session), "- - -", "the log begins empty");
    let step = &lesson.steps[0];
    play::play_step(&mut session, step).expect("the step's commands succeed");
    let missing = step.expects.iter();
    let missing: Vec<_> = missing
        .filter(|expect| !play::has_happened(&session, expect))
        .collect();
    assert_eq!(missing, Vec::<&Expect>::new());
}

#[test]
fn raft_paper_settings_round_trip_and_invalid_ones_are_rejected() {
    let settings = "release=3.7 raft=paper campaigns=false logs=1,1,4/1,2/";
    let config = script::parse_config(settings).expect("the settings parse");
    assert_eq!(script::format_config(&config, false), settings);
    for wrong in [
        "raft=mine",
        "logs=1",
        "raft=paper logs=2,1",
        "raft=paper logs=1/1/1/1",
    ] {
        assert!(script::parse_config(wrong).is_err(), "{wrong}");
    }
}

/// Plays a lesson for every seed, with its Raft rule enabled and disabled. `with` and `without` are
/// the expected logs after each step.
fn assert_logs_with_and_without_rule(name: &str, with: &[&str], without: &[&str]) {
    let lesson = load_lesson(name);
    for (mut lesson, expected_logs) in [(lesson.with_rule_disabled(), without), (lesson, with)] {
        let world = lesson.world.clone();
        for seed in 0..SEEDS {
            lesson.world = format!("{world} seed={seed}");
            let session = play_and_assert_logs(&lesson, expected_logs, seed);
            // Checking invariants after every event doubles the run time, so check only every tenth
            // seed.
            if !lesson.is_rule_disabled() && seed.is_multiple_of(10) {
                let ending = check_invariants(&session);
                assert!(
                    matches!(ending, Ending::Kept { .. }),
                    "seed {seed}: {ending:?}"
                );
            }
        }
    }
}

#[test]
fn election_has_one_winner() {
    assert_logs_with_and_without_rule(
        "paper-election",
        &["- - -", "- - -", "1 1 -"],
        &["- - -", "- - -", "1 1 1"],
    );
}

#[test]
fn split_vote_is_resolved_in_the_next_term() {
    let expected_logs = ["- - - - -", "- 2 - 2 2", "- 2 - 2 2"];
    assert_logs_with_and_without_rule(
        "paper-split",
        &expected_logs,
        &[expected_logs[0], expected_logs[1], "2 2 2 2 2"],
    );
}

/// Returns the number of votes on disk for each candidate in `term`, including the candidate's own.
fn vote_counts(session: &Session, term: Term) -> Vec<usize> {
    let world = session.world();
    let nodes = world.nodes().map(|node| node.disk().hard_state());
    let mut cast: Vec<NodeId> = nodes
        .filter(|state| state.term == term && state.vote != NodeId(0))
        .map(|state| state.vote)
        .collect();
    cast.arrange();
    cast.chunk_by(|one, other| one == other)
        .map(<[_]>::len)
        .collect()
}

#[test]
fn split_vote_gives_no_candidate_a_majority() {
    for mut lesson in [
        load_lesson("paper-split"),
        load_lesson("paper-split").with_rule_disabled(),
    ] {
        let world = lesson.world.clone();
        for seed in 0..SEEDS {
            lesson.world = format!("{world} seed={seed}");
            let mut session = play::open_at_step(&lesson, 1).expect("the first step succeeds");
            assert_eq!(
                vote_counts(&session, Term(1)),
                [2, 2],
                "seed {seed}, of five"
            );
            play::play_step(&mut session, &lesson.steps[1]).expect("the step's commands succeed");
            assert_eq!(vote_counts(&session, Term(2)), [3], "seed {seed}, of five");
        }
    }
}

#[test]
fn raft_figure_7_leader_gets_votes_from_four_of_six_other_members() {
    let session =
        play::open_at_step(&load_lesson("paper-matching"), 1).expect("the step's commands succeed");
    assert_eq!(
        vote_counts(&session, Term(8)),
        [5],
        "including the candidate's own vote"
    );
}

/// When the Raft rule that a lesson teaches is disabled, data loss must be reported only after the
/// steps that cause the loss have run. The invariant checker must agree with that report.
#[test]
fn data_loss_is_reported_only_after_it_is_observed() {
    for name in FIGURES {
        let lesson = load_lesson(name).with_rule_disabled();
        let last = lesson.steps.len() - 1;
        let mut skips = play::open(&lesson).expect("the lesson's setup succeeds");
        play::play_step(&mut skips, &lesson.steps[last]).expect("the step's commands succeed");
        assert_eq!(
            play::violation_observed_at(&skips, &lesson),
            None,
            "{name}: only its last step ran"
        );
        assert!(!play::progress(&skips, &lesson)[last], "{name}");

        let seen = play::open_at_step(&lesson, last + 1).expect("the step's commands succeed");
        let lost = play::violation_observed_at(&seen, &lesson).expect("the data loss is observed");
        let off = !seen.cluster().rules_off.is_empty();
        match check_invariants(&seen) {
            Ending::Broken { time, .. } => assert!(off && time <= lost, "{name}"),
            Ending::Kept { .. } => assert!(!off, "{name}: data was lost without a violation"),
        }
    }
}

/// In Figure 8 (c) of the Raft paper, only infra5 has the entry from term 3. That entry can still
/// be committed, as happens in (d).
#[test]
fn entry_that_may_still_be_committed_is_shown_as_appended() {
    let session =
        play::open_at_step(&load_lesson("paper-commit"), 3).expect("the step's commands succeed");
    let row = session
        .log(10)
        .rows
        .pop()
        .expect("the cluster has five members");
    let own = row.entries.iter().find(|entry| entry.term == Term(3));
    assert_eq!(own.map(|entry| entry.state), Some(EntryState::Appended));
}

#[test]
fn figure_7_logs_converge() {
    let begins = "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333";
    let one = ["11144556668"; 7].join(" ");
    let without = format!("{} 11122233338", ["11144556668"; 6].join(" "));
    assert_logs_with_and_without_rule("paper-matching", &[begins, &one], &[begins, &without]);
}

#[test]
fn figure_8_logs_match_the_paper_from_a_to_e() {
    let (a, b, c) = ("12 12 1 1 1", "12 12 1 1 13", "124 12 12 1 13");
    let (d, e) = ("13 13 13 13 13", "124 124 124 1 13");
    assert_logs_with_and_without_rule(
        "paper-commit",
        &[a, b, c, d, e],
        &[a, b, c, "124 12 12 13 13"],
    );
}

#[test]
fn stale_read_lesson_leaves_expected_logs() {
    let expected_logs = ["1 12 12", "1 12 12", "12 12 12"];
    assert_logs_with_and_without_rule("paper-read", &expected_logs, &expected_logs[..2]);
}

#[test]
fn figure_10_membership_change_avoids_disjoint_majorities() {
    let expected_logs = [
        "111 1 1111 1111",
        "1112 1112 1111 1111",
        "1112 1112 11111 11111",
    ];
    let old = "1112 1112";
    let grown = [
        "111 1 11111 11111 11111",
        &format!("{old} 11111 11111 11111"),
    ];
    let last = format!("{old} 111111 111111 111111");
    assert_logs_with_and_without_rule(
        "paper-members",
        &expected_logs,
        &[grown[0], grown[1], &last],
    );
}

#[test]
fn compaction_lesson_replaces_compacted_entries_with_a_snapshot() {
    let expected_logs = ["1111 1111 -", "1111 1111 -"];
    let with = [expected_logs[0], expected_logs[1], "11111 2 12"];
    assert_logs_with_and_without_rule(
        "paper-compaction",
        &with,
        &[expected_logs[0], expected_logs[1], "11111 11112 2"],
    );
}

#[test]
fn duplicate_request_lesson_leaves_expected_logs() {
    let expected_logs = ["11 112 112", "11 1122 1122", "11 11222 11222"];
    assert_logs_with_and_without_rule("paper-client", &expected_logs, &expected_logs);
}

#[test]
fn persistence_lesson_leaves_expected_logs() {
    let expected_logs = ["11 1 1", "11 12 12"];
    assert_logs_with_and_without_rule("paper-disk", &expected_logs, &expected_logs);
}
