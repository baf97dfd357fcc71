//! Tests for playing a recorded session one command at a time.

use session::play::{Demonstration, DemonstrationStep};

use super::*;

const COMMANDS: [&str; 4] = [
    "lease grant 60",
    "put a 1 --lease=$LEASE",
    "sim kill infra1",
    "put a 2 --endpoints=127.0.0.1:22379",
];

fn record() -> Session {
    let mut session = ready_session();
    for command in COMMANDS {
        submit(&mut session, SHELL, command);
        advance(&mut session, Micros::from_secs(4));
    }
    session
}

/// Presses until the end, with `pause` after each press. Returns `c`, `w` or `r` for each press.
fn play_to_end(demonstration: &Demonstration, session: &mut Session, pause: Micros) -> String {
    let press = || {
        let step = demonstration.advance(session).expect("the inputs apply")?;
        session.advance(pause);
        Some(match step {
            DemonstrationStep::Command { .. } => 'c',
            DemonstrationStep::Waited => 'w',
            _ => 'r',
        })
    };
    std::iter::from_fn(press).take(20).collect()
}

#[test]
fn each_press_plays_one_command_or_the_election_and_ends_as_recorded() {
    let recorded = record();
    let demonstration = Demonstration::new(&recorded);
    // After the longer pause, each command is overdue, and the election has happened by itself.
    for (pause_ms, presses) in [(100, "cccwc"), (9_000, "cccc")] {
        let mut session = demonstration.start();
        assert_eq!(session.inputs().count(), 0);
        assert_eq!(
            play_to_end(&demonstration, &mut session, Micros::from_ms(pause_ms)),
            presses
        );
        let mut expected = recorded.clone();
        let end = expected.now().max(session.now());
        for copy in [&mut expected, &mut session] {
            copy.advance(end.since(copy.now()));
        }
        assert_eq!(session.hash(), expected.hash(), "{pause_ms}");
    }
}

#[test]
fn going_back_takes_as_many_presses_as_going_forward() {
    let demonstration = Demonstration::new(&record());
    let mut session = demonstration.start();
    let presses = play_to_end(&demonstration, &mut session, Micros::from_ms(100));
    let back = std::iter::from_fn(|| Demonstration::take_back(&mut session).then_some(()));
    assert_eq!(back.take(20).count(), presses.len());
    assert_eq!(
        play_to_end(&demonstration, &mut session, Micros::from_ms(100)),
        presses
    );
}

#[test]
fn commands_of_the_class_stay_on_their_branch() {
    let demonstration = Demonstration::new(&record());
    let mut session = demonstration.start();
    demonstration
        .advance(&mut session)
        .expect("the input applies");
    advance(&mut session, Micros::from_ms(100));
    submit(&mut session, SHELL, "put class 1");
    advance(&mut session, Micros::from_secs(9));
    assert_eq!(
        play_to_end(&demonstration, &mut session, Micros::from_ms(100)),
        "rccwc"
    );
    assert_eq!(session.inputs().count(), COMMANDS.len());
    let script = session.script();
    assert!(script.contains("put class 1"), "{script}");
    assert_eq!(
        Session::from_script(&script)
            .expect("the script replays")
            .hash(),
        session.hash()
    );
}
