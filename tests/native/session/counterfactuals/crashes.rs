//! The crash column of a write.

use explanation::{Answer, Step, explain};
use session::Rebase;
use sim::CrashStep;
use what_if::{Crashes, Heard, Survival};

use super::*;
use crate::tier::by_tier;

fn crashes_of(session: &Session, command: &str) -> Crashes {
    let subject = subject_with(session, command);
    Crashes::new(session, &subject, &explain(session, &subject))
        .expect("a leader appended the write")
        .finish()
}

fn column(crashes: &Crashes) -> Vec<String> {
    let cell = |crash: &what_if::Crash| {
        let result = crash
            .result
            .as_ref()
            .unwrap_or_else(|| panic!("{crash:?} was not reached"));
        format!(
            "{} {} {}",
            crash.step.name(),
            if result.heard == Heard::Ok {
                "OK"
            } else {
                "error"
            },
            result.survival
        )
    };
    crashes.crashes().iter().map(cell).collect()
}

#[test]
fn a_write_is_lost_then_uncertain_then_certain() {
    let cells = column(&crashes_of(&played("", &[("put a 1", 100)]), "put a"));
    assert_eq!(
        cells,
        [
            "sent error lost",
            "appended error lost",
            "copied error may survive",
            "synced error may survive",
            "confirmed-1 error certain to survive",
            "committed error certain to survive",
            "applied error certain to survive",
            "replied OK certain to survive"
        ]
    );
}

#[test]
fn a_followers_client_can_still_get_its_reply() {
    let cells = column(&crashes_of(
        &played("", &[("put a 1 --endpoints=127.0.0.1:22379", 100)]),
        "put a",
    ));
    assert_eq!(
        cells[1..6],
        [
            "forwarded error lost",
            "appended error lost",
            "copied OK only after the next leader commits it",
            "synced OK only after the next leader commits it",
            "confirmed-1 OK certain to survive"
        ]
    );
}

#[test]
fn a_crash_before_sending_keeps_the_wal_write_and_cuts_no_link() {
    let session = played("", &[("put a 1", 100), ("sim kill infra1", 4_000)]);
    let crashes = crashes_of(&session, "put a");
    let index = crashes
        .crashes()
        .iter()
        .position(|crash| crash.step == CrashStep::Appended);
    let replay = index
        .and_then(|index| crashes.replay(&session, index))
        .expect("the step exists")
        .finish();
    let (entry, request) = replay.focus().expect("the write has an entry");
    let explanation = explain(
        replay.session(),
        &subjects(replay.session(), entry)[request],
    );
    let appended = explanation
        .rows
        .iter()
        .find(|row| matches!(row.step, Step::Appended(..)))
        .expect("it was appended");
    assert!(
        appended.arrows.is_empty()
            && explanation
                .rows
                .iter()
                .flat_map(|row| row.members.iter())
                .all(|state| state.cut_links.is_empty())
    );
    assert_ne!(explanation.answer, Answer::Unknown);
    let written = |session: &Session| {
        session
            .world()
            .node(0)
            .map(|node| node.disk().written_index())
    };
    assert_eq!(written(replay.session()), written(&session));
    assert!(
        summary(&replay)
            .iter()
            .any(|line| line.starts_with("sim kill infra1 => - (skipped")),
        "{:#?}",
        summary(&replay)
    );
    assert_eq!(
        Session::from_script(&replay.session().script()).map(|copy| copy.hash()),
        Ok(replay.session().hash())
    );
}

/// Replays a crash, lets every member lose power and whatever it has not synced, and restarts them all. The
/// members that may lack the write get the first chance to win.
fn survives(session: &Session, crashes: &Crashes, index: usize, seed: u64) -> bool {
    let crashed = crashes
        .replay(session, index)
        .expect("the crash exists")
        .finish();
    let kill = entries(crashed.session())
        .into_iter()
        .rfind(|entry| entry_text(entry).starts_with("Fault"))
        .expect("the leader crashed");
    let mut rebase = Rebase::at(crashed.session(), kill.at)
        .expect("it is stored")
        .with_input(Input::Reseed(seed));
    rebase.advance();
    let mut session = rebase.session().clone();
    let members = session.world().nodes().len();
    for verb in ["kill # --power", "restart #"] {
        for member in 1..=members {
            for fault in session
                .parse_faults(&format!(
                    "sim {}",
                    verb.replace('#', &format!("infra{member}"))
                ))
                .expect("it is a fault")
            {
                drop(session.apply_input(Input::Fault(fault)));
            }
        }
    }
    session.advance(Micros::from_secs(20));
    let leader = session
        .world()
        .leader()
        .and_then(|leader| session.world().node(leader))
        .expect("a leader is elected");
    leader
        .state()
        .store
        .get(b"key")
        .is_some_and(|pair| pair.value == "new")
}

#[test]
fn no_write_that_is_called_certain_is_ever_lost() {
    let (mut certain, mut lost_otherwise) = (0, 0);
    for seed in 0..by_tier(12, 300) {
        let mut rng = Rng::new(seed);
        let members = [1, 2, 3, 3, 4, 5, 5, 7][rng.below(8) as usize];
        let mut session = played(
            &format!("seed={seed} members={members}"),
            &[("put key old", 100)],
        );
        if members > 2 {
            enter(
                &mut session,
                &format!("sim disk infra{} slow 30ms", 1 + rng.below(members)),
                0,
            );
        }
        let writes = [
            "put key new",
            "lease grant 600 && put key new --lease=$LEASE",
            "printf '\\nput key new\\n\\n\\n' | etcdctl txn",
        ];
        let endpoint = session.world().config().members[rng.below(members) as usize]
            .client_url
            .clone();
        enter(
            &mut session,
            &format!("export ETCDCTL_ENDPOINTS={endpoint}"),
            0,
        );
        enter(&mut session, writes[rng.below(3) as usize], 500);
        let crashes = crashes_of(&session, "put key new");
        for (index, crash) in crashes.crashes().iter().enumerate() {
            let result = crash
                .result
                .as_ref()
                .unwrap_or_else(|| panic!("seed {seed}: {crash:?} was not reached"));
            let is_certain_at_crash = result.survival == Survival::Certain;
            let is_acknowledged = !matches!(result.heard, Heard::Error(_));
            assert!(
                !is_acknowledged
                    || is_certain_at_crash
                    || result.survival == Survival::CommittedLater,
                "seed {seed}: {crash:?}"
            );
            let has_survived = (0..3).all(|timing| survives(&session, &crashes, index, timing));
            assert!(
                has_survived || !is_certain_at_crash,
                "seed {seed}: {crash:?}"
            );
            assert!(
                !(is_certain_at_crash || is_acknowledged)
                    || result.fate != what_if::WriteFate::Lost,
                "seed {seed}: {crash:?}"
            );
            certain += usize::from(is_certain_at_crash);
            lost_otherwise += usize::from(!has_survived);
        }
    }
    assert!(
        certain > 20 && lost_otherwise > 20,
        "{certain} certain, {lost_otherwise} lost"
    );
}

#[test]
fn a_commit_that_nobody_heard_of_is_made_again() {
    let session = played("", &[("put a 1 --endpoints=127.0.0.1:22379", 100)]);
    let crashes = crashes_of(&session, "put a");
    let index = crashes
        .crashes()
        .iter()
        .position(|crash| crash.step == CrashStep::Committed);
    let replay = index
        .and_then(|index| crashes.replay(&session, index))
        .expect("the leader commits")
        .finish();
    let explanation = explain(replay.session(), &subject_with(replay.session(), "put a"));
    assert!(
        matches!(explanation.answer, Answer::CommittedAgain(..)),
        "{:?}",
        explanation.answer
    );
    assert!(
        explanation
            .rows
            .iter()
            .any(|row| matches!(row.step, Step::CommittedWithOwn(..)))
    );
}

#[test]
fn a_leader_with_a_slow_disk_crashes_only_once_it_has_announced_the_commit() {
    let session = played(
        "",
        &[
            ("sim disk infra1 slow 100ms", 0),
            ("put a 1 --endpoints=127.0.0.1:22379", 1_000),
        ],
    );
    let crashes = crashes_of(&session, "put a");
    let index = crashes
        .crashes()
        .iter()
        .position(|crash| crash.step == CrashStep::Announced);
    let replay = index
        .and_then(|index| crashes.replay(&session, index))
        .expect("the leader announces it")
        .finish();
    let answer = explain(replay.session(), &subject_with(replay.session(), "put a")).answer;
    assert!(matches!(answer, Answer::Committed(..)), "{answer:?}");
}

#[test]
fn a_write_has_no_crash_after_its_client_gave_up() {
    let session = played(
        "",
        &[
            ("sim cut infra2 > infra1", 0),
            (
                "put a 1 --endpoints=127.0.0.1:22379 --command-timeout=200ms",
                400,
            ),
            ("sim heal", 2_000),
        ],
    );
    let subject = subject_with(&session, "put a");
    let explanation = explain(&session, &subject);
    assert_eq!(explanation.answer, Answer::CommittedUnheard(true));
    let crashes = Crashes::new(&session, &subject, &explanation).map(Crashes::finish);
    assert!(
        crashes.is_ok_and(|crashes| crashes.crashes().iter().all(|crash| crash.result.is_some()))
    );
}
