//! Checks the watchers view against the writes that were made and the events that the watch clients
//! printed.

use super::*;
use session::view::{WatchMessageKind, Watcher, WatcherSyncState};

/// The writes of one sequential client, in order, as `(key, is_delete)`. The first write creates
/// revision 2.
#[derive(Default)]
struct WriteHistory(Vec<(&'static str, bool)>);

impl WriteHistory {
    fn exists(&self, key: &str) -> bool {
        let last = self.0.iter().rfind(|(known, _)| *known == key);
        last.is_some_and(|(_, deleted)| !deleted)
    }

    /// Returns `(revision, is_delete)` for each write at or after `first_revision` whose key starts
    /// with `prefix`.
    fn changes_with_prefix(&self, prefix: &str, first_revision: u64) -> Vec<(u64, bool)> {
        let all = (2..).zip(&self.0);
        let matching = all
            .filter(|(revision, (key, _))| *revision >= first_revision && key.starts_with(prefix));
        matching
            .map(|(revision, (_, deleted))| (revision, *deleted))
            .collect()
    }
}

/// Returns the number of `PUT` and `DELETE` events that the watch in `shell` has printed.
fn printed_event_count(session: &Session, shell: &str) -> usize {
    let lines = session.shell_lines_from(shell, 0).into_iter();
    let events = lines.filter(|line| line.kind == LineKind::Out);
    events
        .filter(|event| event.text == "PUT" || event.text == "DELETE")
        .count()
}

fn received_batch_sizes(watcher: &Watcher) -> Vec<usize> {
    let batches = watcher
        .heard
        .iter()
        .filter_map(|response| match response.what {
            WatchMessageKind::Events { count, .. } => Some(count),
            WatchMessageKind::Watcher | WatchMessageKind::Progress => None,
        });
    batches.collect()
}

/// Runs random writes and watches while a member is isolated and healed. After each step, the
/// watchers view must agree with the list of writes and with the shells' output.
#[test]
fn watchers_view_matches_the_writes_and_client_output() {
    const KEYS: [&str; 3] = ["a", "ab", "b"];
    for seed in 1..=12 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        let mut written = WriteHistory::default();
        let mut watched: Vec<&str> = Vec::new();
        for _ in 0..30 {
            let key = KEYS[rng.below(3) as usize];
            match rng.below(8) {
                0 if watched.len() < 5 => {
                    let shell = format!("w{}", watched.len());
                    let member = ["127.0.0.1:2379", "127.0.0.1:32379"][rng.below(2) as usize];
                    let line = match rng.below(4) {
                        0 => format!("watch {key} --prefix --endpoints={member}"),
                        from => format!("watch {key} --prefix --rev={from} --endpoints={member}"),
                    };
                    session
                        .exec(&shell, &line, None)
                        .expect("a shell is opened");
                    watched.push(key);
                }
                1 => drop(run(&mut session, "sim isolate infra3")),
                2 => drop(run(&mut session, "sim heal")),
                3 if written.exists(key) => {
                    stdout_of(&mut session, &format!("del {key}"));
                    written.0.push((key, true));
                }
                _ => {
                    stdout_of(&mut session, &format!("put {key} x"));
                    written.0.push((key, false));
                }
            }
            advance(&mut session, Micros::from_ms(rng.below(150)));
            let view = session.watchers();
            assert_eq!(view.head, 1 + written.0.len() as u64, "{seed}");
            for watcher in &view.all {
                let watcher_index: usize = watcher.shell[1..]
                    .parse()
                    .expect("the shell name ends in a number");
                let marks: Vec<_> = watcher
                    .marks
                    .iter()
                    .map(|mark| (mark.main, mark.tombstone))
                    .collect();
                let from = watcher.first.max(watcher.axis.0);
                assert_eq!(
                    marks,
                    written.changes_with_prefix(watched[watcher_index], from),
                    "{seed}: {watcher:?}"
                );
                let sum: usize = received_batch_sizes(watcher).iter().sum();
                assert_eq!(
                    sum,
                    printed_event_count(&session, &watcher.shell),
                    "{seed}: {watcher:?}"
                );
                let missing = watcher.marks.iter().filter(|mark| !mark.got).count();
                let all = written
                    .changes_with_prefix(watched[watcher_index], watcher.first)
                    .len();
                assert_eq!(missing, all - sum, "{seed}: {watcher:?}");
            }
        }
    }
}

#[test]
fn unsynced_watcher_catches_up_in_batches_of_1000() {
    let mut session = ready_session();
    for _ in 0..25 {
        run(&mut session, &["put k 1"; 100].join("; "));
    }
    let line = "watch '' --prefix --rev=2";
    session.exec("late", line, None).expect("a shell is opened");
    let mut paces = Vec::new();
    for _ in 0..2_000 {
        advance(&mut session, Micros::from_ms(1));
        if let [watcher] = &session.watchers().all[..] {
            paces.push((watcher.pace == WatcherSyncState::Unsynced, watcher.next));
        }
    }
    paces.dedup();
    let unsynced: Vec<u64> = paces
        .iter()
        .filter(|pace| pace.0)
        .map(|pace| pace.1)
        .collect();
    assert_eq!(unsynced, [2, 1_002, 2_002], "{paces:?}");
    let view = session.watchers();
    assert_eq!(received_batch_sizes(&view.all[0]), [1_000, 1_000, 500]);
    assert!(view.events.len() < 30, "the list stays short");
}

/// A watcher's start revision and totals must stay correct after it has received more batches than
/// the view retains.
#[test]
fn busy_watcher_keeps_its_start_revision_and_totals() {
    let mut session = ready_session();
    stdout_of(&mut session, "put job 0");
    session
        .exec("busy", "watch job", None)
        .expect("a shell is opened");
    advance(&mut session, Micros::from_ms(50));
    let first = session.watchers().all[0].first;
    run(&mut session, &["put job 1"; 100].join("; "));
    advance(&mut session, Micros::from_ms(50));
    let watcher = &session.watchers().all[0];
    assert_eq!(
        (watcher.first, watcher.got.events, watcher.got.batches),
        (first, 100, 100)
    );
    assert_eq!(printed_event_count(&session, "busy"), 100);
}

#[test]
fn a_watch_from_a_future_revision_gets_nothing_from_before_its_start() {
    let mut config = Config::tutorial();
    config.flags.release = units::Release::V3_7;
    config.flags.watch_progress = Micros::from_ms(200);
    let mut session = Session::with_ready_cluster(config);
    let endpoints = "--endpoints=127.0.0.1:22379,127.0.0.1:32379";
    let watch = format!("etcdctl watch a --rev=4 --progress-notify {endpoints}");
    submit(&mut session, SHELL, &watch);
    stdout_of(
        &mut session,
        "sleep 1; sim kill infra2; put a early; put a early",
    );
    stdout_of(&mut session, "sleep 3; put a wanted; sleep 1");
    let screen = terminal_text(&session);
    assert!(screen.contains("wanted"), "{screen}");
    assert!(!screen.contains("early"), "{screen}");
    assert!(!screen.contains("progress notify: 1"), "{screen}");
}
