//! Property tests: the log depends only on a branch's inputs, and an effect follows its cause.

use std::collections::BTreeSet;

use proof::harness::visits::Inputs;
use session::{
    Position, Seek, link,
    model::Event,
    play,
    script::{InputKeyword, Style},
};

use super::*;
use crate::tier::by_tier;

/// Commands with effects that the general generator makes too rarely.
const COMMANDS: [&str; 6] = [
    "etcdctl lease grant 2; put a leased --lease=$LEASE",
    "watch a",
    "put a 1\nput a 2",
    "sim restart infra1; sim restart infra2; sim restart infra3; sim heal",
    "lease keep-alive $LEASE",
    "put a 3",
];

/// A random session, and its position and exact log before each input.
struct Sample {
    session: Session,
    moments: Vec<(Position, Vec<ConsoleEntry>)>,
}

/// Returns the log up to the playhead.
fn log(session: &Session) -> Vec<ConsoleEntry> {
    let mut query = ConsoleQuery::latest(usize::MAX);
    query.is_exact = true;
    let mut entries = session.console(&query).entries;
    entries.retain(|entry| !entry.is_later);
    for entry in &mut entries {
        if let EntryContent::Output(output) = &mut entry.content {
            output.later_rows.clear();
        }
    }
    entries
}

fn samples() -> impl Iterator<Item = (u64, Sample)> {
    (0..by_tier(12, 200)).map(|seed| (seed, random_sample(seed)))
}

fn random_sample(seed: u64) -> Sample {
    let mut inputs = Inputs {
        rng: Rng::new(seed),
        of_traps: false,
    };
    let (mut session, mut moments) = (session_after(&[]), Vec::new());
    // Undo treats an endpoint choice at the same instant as part of the first command.
    advance(&mut session, Micros(1));
    for _ in 0..30 {
        moments.push((session.position(), log(&session)));
        let shell = session.prompt_shell().to_owned();
        let action = match inputs.rng.below(10) {
            _ if session.keeps_running(&shell) => session.shell_copy(&shell).0,
            0..=3 => {
                let index =
                    usize::try_from(inputs.rng.below(COMMANDS.len() as u64)).expect("it is small");
                Input::Submit {
                    shell,
                    line: COMMANDS[index].to_owned(),
                }
            }
            4..=6 => inputs.generate_input(InputKeyword::Line, &session),
            7 => inputs.generate_input(InputKeyword::Fault, &session),
            _ => {
                let others = [
                    InputKeyword::Open,
                    InputKeyword::Close,
                    InputKeyword::Interrupt,
                    InputKeyword::Endpoint,
                ];
                let index = usize::try_from(inputs.rng.below(4)).expect("it is small");
                inputs.generate_input(others[index], &session)
            }
        };
        // A rejected input must leave no trace, which the comparisons check too.
        let _result = session.apply_input(action);
        let span = [1, 3_000, 400_000, 3_000_000]
            [usize::try_from(inputs.rng.below(4)).expect("it is small")];
        let span = Micros(1 + inputs.rng.below(span));
        advance(&mut session, span);
    }
    Sample { session, moments }
}

#[track_caller]
fn assert_same_log(session: &Session, expected: &[ConsoleEntry], context: &str) {
    let actual = log(session);
    for (actual, expected) in actual.iter().zip(expected) {
        assert_eq!(actual, expected, "{context}");
    }
    assert_eq!(actual.len(), expected.len(), "{context}");
}

#[test]
fn the_log_is_the_same_after_a_reload_and_a_link() {
    for (seed, Sample { session, .. }) in samples() {
        let payload = session
            .to_script()
            .expect("the history is whole")
            .to_text(Style::Short);
        let link = link::validate_script(payload.into_bytes()).expect("the link is a script");
        for script in [session.script(), link] {
            let reopened = Session::from_script(&script).expect("the script replays");
            assert_same_log(&reopened, &log(&session), &format!("seed {seed}"));
        }
    }
}

#[test]
fn the_log_is_the_same_after_a_rewind_and_on_a_fork() {
    for (
        seed,
        Sample {
            mut session,
            moments,
        },
    ) in samples()
    {
        let end = log(&session);
        for (at, expected) in moments.iter().rev().step_by(3) {
            let context = format!("seed {seed} at {at:?}");
            session.seek(Seek::At(*at)).expect("the history is whole");
            assert_same_log(&session, expected, &context);
            let mut fork = session.clone();
            fork.navigate(Navigation::Fork { name: None })
                .expect("the past can be forked");
            assert_same_log(&fork, expected, &context);
            advance(&mut fork, Micros::from_secs(3));
            let reopened = Session::from_script(&fork.script()).expect("the script replays");
            assert_same_log(&reopened, &log(&fork), &context);
        }
        session.seek(Seek::Now).expect("the branch has an end");
        assert_same_log(&session, &end, &format!("seed {seed}"));
    }
}

#[test]
fn a_fork_inside_an_entry_drops_the_rest_of_its_output() {
    let mut session = session_after(&["for i in 1 2 3 4; do echo $i; sleep 1; done"]);
    let middle = session.now();
    advance(&mut session, Micros::from_secs(5));
    for navigation in [
        Navigation::Seek(Seek::To(middle)),
        Navigation::Fork { name: None },
    ] {
        session
            .navigate(navigation)
            .expect("the past can be forked");
    }
    assert_eq!(entries(&session), log(&session));
    advance(&mut session, Micros::from_secs(5));
    assert_eq!(last_rows(&session), ["1", "2", "3", "4"]);
}

#[test]
fn undo_from_an_entry_lands_before_the_input_of_its_command_and_redo_returns() {
    let mut overlaps = 0;
    for (
        seed,
        Sample {
            mut session,
            moments,
        },
    ) in samples()
    {
        let end = log(&session);
        let commands = end
            .iter()
            .filter(|entry| output_of(entry).is_some_and(|output| output.is_start));
        for entry in commands.step_by(2) {
            let (context, output) = (
                format!("seed {seed}, {}", describe(entry)),
                output_of(entry),
            );
            assert!(play::undo_from_entry(&mut session, entry.id), "{context}");
            let here = session.position();
            let (_, expected) = moments
                .iter()
                .find(|(at, _)| *at == here)
                .expect("an input began here");
            assert_same_log(&session, expected, &context);
            // The first undone input is the one that has the command's text.
            let undone = play::undone_command(&session).expect("a command was undone");
            let first_line =
                output.and_then(|output| output.command.text.split(['\n', '␊']).next());
            assert!(
                first_line.is_some_and(|line| undone.contains(line)),
                "{context}: {undone}"
            );
            assert!(session.next_entry_id() <= entry.id, "{context}");
            overlaps += usize::from(entry.at.inputs > here.inputs + 1);
            assert!(play::redo(&mut session), "{context}");
            assert_same_log(&session, &end, &context);
        }
    }
    assert!(overlaps > 0, "no command started after a later input");
}

#[test]
fn an_effect_never_precedes_its_cause() {
    let mut watched_expiries = 0;
    for (seed, Sample { session, .. }) in samples() {
        let all = log(&session);
        let (mut started, mut has_quorum) = (BTreeSet::new(), true);
        assert!(all.is_sorted_by_key(|entry| entry.at), "seed {seed}");
        for (index, entry) in all.iter().enumerate() {
            let context = format!("seed {seed}, {}", describe(entry));
            let Some(output) = output_of(entry) else {
                let EntryContent::Event(event, _) = &entry.content else {
                    continue;
                };
                if let Event::MajorityLost | Event::MajorityRegained = event.claim {
                    has_quorum = !has_quorum;
                    assert_eq!(
                        has_quorum,
                        event.claim == Event::MajorityRegained,
                        "{context}"
                    );
                }
                continue;
            };
            assert_eq!(started.insert(output.run), output.is_start, "{context}");
            // No line of an entry was printed after a later fault or event, except a repeated one.
            let is_cause = |later: &&ConsoleEntry| match &later.content {
                EntryContent::Event(event, _) => !event.claim.may_repeat(),
                content => matches!(content, EntryContent::Fault(_)),
            };
            if let Some(cause) = all[index..].iter().find(is_cause) {
                let mut then = session.clone();
                then.seek(Seek::At(cause.at)).expect("the history is whole");
                let rows = output_of(&log(&then)[index]).map(|output| row_texts(&output.rows));
                assert_eq!(rows, Some(row_texts(&output.rows)), "{context}");
            }
            let follows_expiry = index
                .checked_sub(1)
                .is_some_and(|last| describe(&all[last]).contains("expired, so"));
            watched_expiries += usize::from(follows_expiry && describe(entry).contains("|DELETE|"));
        }
    }
    assert!(watched_expiries > 0, "no watch saw an expiry");
}
