//! Tests that the diagrams draw a request with the outcome that its client printed.

use std::collections::BTreeSet;

use super::*;
use crate::ui_panels::{english_strings, store::render_store_diagram};
use session::{
    model::{ModelQuery, StoreModel},
    script,
    view::{EntryAction, EventDelivery, RequestOutcome},
};
use ui_cluster::cluster::status_line::status_line;
use ui_store::store::state::DiagramState;

fn whole_store(session: &Session) -> StoreModel {
    session.store_model(&ModelQuery::new(session.best_informed_member(), 50))
}

fn random_write(rng: &mut Rng, flags: &str) -> String {
    let (key, value) = (["a", "b", "z"][rng.below(3) as usize], rng.below(2));
    let endpoint = ["2379", "22379", "32379"][rng.below(3) as usize];
    let etcdctl = format!("etcdctl {flags} --endpoints=127.0.0.1:{endpoint}");
    let otherwise = ["", "put b 1\\n"][rng.below(2) as usize];
    match rng.below(11) {
        0 | 1 => format!("{etcdctl} del {key}"),
        2 => format!("{etcdctl} put {key} {value} --lease=a"),
        3 => format!("{etcdctl} put {key} --ignore-value"),
        4 => format!("{etcdctl} lease revoke a"),
        5 => format!("{etcdctl} put '' {value}"),
        6 | 7 => format!(
            "printf 'value(\"{key}\") = \"{value}\"\\n\\nput a 0\\n\\n{otherwise}\\n' | {etcdctl} txn"
        ),
        _ => format!("{etcdctl} put {key} {value}"),
    }
}

/// Runs a write and compares the diagrams with its output. Returns the error or the output.
fn check_write(session: &mut Session, line: &str) -> String {
    let (revision, index) = (session.cluster().revision, session.commit_index());
    let report = run(session, line);
    advance(session, Micros::from_ms(150));
    let [stdout, stderr] =
        [&report.stdout, &report.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    let error = stderr
        .rsplit_once("etcdserver: ")
        .map(|(_, error)| error.trim_end_matches([')', '\n']));
    let printed = error
        .or(stdout.lines().next())
        .unwrap_or_else(|| panic!("{line}: {stderr}"));
    let (in_cluster, in_store) = match printed {
        _ if error.is_some() && session.cluster().revision > revision => ("warning", "warning"),
        _ if error.is_some() => ("rejected", "rejected"),
        "OK" => ("committed", "write"),
        "SUCCESS" => ("then", "then"),
        "FAILURE" => ("else", "else"),
        "0" => ("unchanged", "unchanged"),
        _ => ("idle", "delete"),
    };
    let (logs, view) = (session.log_tails(10), whole_store(session));
    let (kind, ..) = status_line(session, &session.cluster(), &logs, english_strings(), false);
    assert_eq!(kind, in_cluster, "{line} printed {printed}");

    let html = render_store_diagram(&view, &DiagramState::default(), english_strings());
    assert!(
        html.contains(&format!("data-kind=\"{in_store}\"")),
        "{line} printed {printed}: {html}"
    );
    assert!(html.contains(error.unwrap_or_default()), "{line}: {html}");

    for entry in logs.iter().flat_map(|log| &log.entries) {
        if entry.index > index && entry.action != EntryAction::Other {
            let outcome = session
                .entry_outcome(entry)
                .or(Some(RequestOutcome::Applied));
            assert_eq!(outcome, view.activity.outcome, "{line}");
        }
    }
    printed.to_owned()
}

#[test]
fn outcome_drawn_for_a_write_is_the_one_that_its_client_got() {
    let mut seen = BTreeSet::new();
    for seed in 0..6 {
        let config = script::parse_config("quota-bytes=60000").expect("the settings parse");
        let (mut session, mut rng) = (Session::with_ready_cluster(config), Rng::new(seed));
        let mut flags = "";
        for step in 0..30 {
            if (step, seed % 3) == (15, 1) {
                for line in [
                    "role add r",
                    "role grant-permission r readwrite a c",
                    "user add ann:x",
                    "user grant-role ann r",
                    "user add root:x",
                    "auth enable",
                ] {
                    stdout_of(&mut session, line);
                }
                flags = "--user=ann:x";
            }
            let line = match (step, seed % 3) {
                (15..20, 2) => format!("put large {}", "x".repeat(15_000)),
                _ => random_write(&mut rng, flags),
            };
            seen.insert(check_write(&mut session, &line));
        }
    }
    for printed in [
        "OK",
        "0",
        "1",
        "SUCCESS",
        "FAILURE",
        "requested lease not found",
        "permission denied",
        "mvcc: database space exceeded",
        "key is not provided",
    ] {
        assert!(
            seen.contains(printed),
            "no client printed {printed}: {seen:?}"
        );
    }
}

#[test]
fn write_that_reached_no_member_is_not_drawn_as_saved() {
    let mut session = ready_session();
    stderr_of(
        &mut session,
        "etcdctl put a 1; etcdctl put a 2 --endpoints=127.0.0.1:1",
    );
    let (kind, ..) = status_line(
        &session,
        &session.cluster(),
        &session.log_tails(10),
        english_strings(),
        false,
    );
    assert_eq!(kind, "idle");
}

#[test]
fn events_drawn_as_delivered_are_the_ones_that_the_watcher_printed() {
    for seed in 0..8 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        let watch = "etcdctl watch k --endpoints=127.0.0.1:32379";
        submit(&mut session, SHELL, watch);
        for _ in 0..25 {
            advance(&mut session, Micros::from_ms(400));
            let revision = session.cluster().revision;
            match rng.below(9) {
                0 => drop(run(&mut session, "sim kill infra3")),
                1 | 2 => drop(run(&mut session, "sim restart infra3")),
                3 | 4 if session.watcher_count() > 0 => {
                    let interrupt = Input::Signal {
                        shell: SHELL.to_owned(),
                        signal: Signal::Interrupt,
                    };
                    session.apply_input(interrupt).expect("the shell exists");
                }
                3 => submit(&mut session, SHELL, watch),
                4 => submit(
                    &mut session,
                    SHELL,
                    &format!("{watch} --rev={}", 1 + rng.below(revision)),
                ),
                _ => drop(run(&mut session, &format!("put k v{}.", revision + 1))),
            }
            let (view, printed) = (whole_store(&session), terminal_text(&session));
            let lanes = &view.activity.watches;
            assert_eq!(lanes.len(), 1, "seed {seed}");
            assert_eq!(
                lanes[0].events.len() as u64,
                view.revision - 1,
                "seed {seed}"
            );
            for event in &lanes[0].events {
                let is_delivered = matches!(
                    event.delivery,
                    EventDelivery::Live | EventDelivery::Replayed
                );
                assert_eq!(
                    is_delivered,
                    printed.contains(&format!("v{}.", event.revision)),
                    "seed {seed}: {event:?}\n{printed}"
                );
            }
        }
    }
}

#[test]
fn closing_an_expired_session_does_not_hide_the_failed_comparison() {
    let lesson = super::player::load_lesson("lock.story");
    let session = session::play::open_at_step(&lesson, 6).expect("the lesson opens");
    let failed = RequestOutcome::Branch {
        succeeded: false,
        has_changes: false,
    };
    assert_eq!(session.latest_outcome(), Some(failed));
}
