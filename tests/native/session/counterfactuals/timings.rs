//! Replays with other timings.

use what_if::{Outcome, REPLAYS, Timings};

use super::*;

fn timings_of(session: &Session, text: &str) -> Timings {
    let subject = subject_with(session, text);
    assert!(Timings::applies_to(session, &subject));
    Timings::new(session, &subject)
        .expect("it can be replayed")
        .finish()
}

fn counts(timings: &Timings) -> Vec<(String, u64)> {
    timings
        .tallies()
        .iter()
        .map(|tally| {
            (
                timings.names().name(&tally.outcome).to_string(),
                tally.count,
            )
        })
        .collect()
}

fn findings(timings: &Timings) -> [Vec<String>; 2] {
    <[_; 2]>::from(timings.findings()).map(|all| {
        all.iter()
            .map(|finding| timings.names().name(finding).to_string())
            .collect()
    })
}

#[test]
fn both_followers_win_some_replays() {
    let session = played("", &[("put a 1", 500), ("sim kill infra1", 4_000)]);
    let timings = timings_of(&session, "is the leader of");
    let found = counts(&timings);
    assert_eq!(
        found
            .iter()
            .map(|(name, _)| name.as_str())
            .collect::<Vec<_>>(),
        ["infra2 wins", "infra3 wins"]
    );
    assert!(
        found.iter().all(|(_, count)| *count > 25) && found[0].1 + found[1].1 == REPLAYS,
        "{found:?}"
    );
    let [held, varied] = findings(&timings);
    assert_eq!(
        held,
        [
            "A new leader was elected.",
            "The winner had every committed entry."
        ]
    );
    assert_eq!(varied[0], "Who won.");
    for tally in timings.tallies() {
        let replay = timings
            .replay(&session, tally.example.expect("it has won"))
            .finish();
        let leader = replay
            .session()
            .world()
            .leader()
            .map(|leader| Outcome::Winner(units::MemberIndex(leader)));
        assert_eq!(leader, Some(tally.outcome));
        assert_eq!(
            Session::from_script(&replay.session().script()).map(|copy| copy.hash()),
            Ok(replay.session().hash())
        );
    }
}

#[test]
fn a_follower_whose_log_is_behind_wins_none() {
    let session = played(
        "",
        &[
            ("sim kill infra2", 100),
            ("put a 1", 500),
            ("sim kill infra1", 0),
            ("sim restart infra2", 6_000),
        ],
    );
    let timings = timings_of(&session, "is the leader of");
    assert_eq!(
        counts(&timings),
        [
            ("infra2 wins".to_owned(), 0),
            ("infra3 wins".to_owned(), REPLAYS)
        ]
    );
    assert!(
        findings(&timings)[0]
            .contains(&"infra2 did not win. Its log was behind the winner’s.".to_owned())
    );
}

#[test]
fn reseeding_changes_no_role() {
    let mut session = played("members=5", &[("put a 1", 500)]);
    let terms = |session: &Session| {
        (
            session.world().leader(),
            session
                .world()
                .nodes()
                .map(|node| node.disk().hard_state().term)
                .collect::<Vec<_>>(),
        )
    };
    let before = terms(&session);
    for seed in 0..50 {
        assert_eq!(session.apply_input(Input::Reseed(seed)), Ok(()));
        session.advance(Micros::from_ms(370));
    }
    assert_eq!(terms(&session), before);
}

#[test]
fn a_write_to_an_isolated_leader_is_always_lost() {
    let session = played(
        "",
        &[
            ("sim isolate infra1", 100),
            ("put a 1 --endpoints=127.0.0.1:2379", 8_000),
        ],
    );
    let [held, varied] = findings(&timings_of(&session, "put a 1"));
    assert!(
        held.contains(&"The write was lost.".to_owned()) && varied.is_empty(),
        "{held:?} {varied:?}"
    );
}

#[test]
fn either_of_two_racing_puts_can_remain() {
    let session = played(
        "",
        &[
            (
                "put a 1 --endpoints=127.0.0.1:22379 & put a 2 --endpoints=127.0.0.1:32379",
                500,
            ),
            ("put b 1", 100),
        ],
    );
    let found = counts(&timings_of(&session, "put a 1"));
    assert_eq!(
        found
            .iter()
            .map(|(name, _)| name.as_str())
            .collect::<Vec<_>>(),
        ["OK, and `a` ends as `1`", "OK, and `a` ends as `2`"]
    );
    assert!(!Timings::applies_to(
        &session,
        &subject_with(&session, "put b")
    ));
}
