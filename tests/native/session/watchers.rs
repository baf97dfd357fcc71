//! What is shown of watchers, held against what was written and what their clients printed.

use super::*;
use etcdscope::session::view::{Brought, Pace, Watcher};

/// What was written, by one client that waits for each answer: key, and whether it was deleted.
/// The first makes revision 2.
#[derive(Default)]
struct Written(Vec<(&'static str, bool)>);

impl Written {
    fn exists(&self, key: &str) -> bool {
        let last = self.0.iter().rfind(|(known, _)| *known == key);
        last.is_some_and(|(_, deleted)| !deleted)
    }

    /// Revisions of a prefix from one on, each with whether it is a deletion.
    fn below(&self, prefix: &str, first: u64) -> Vec<(u64, bool)> {
        let all = (2..).zip(&self.0);
        let its = all.filter(|(main, (key, _))| *main >= first && key.starts_with(prefix));
        its.map(|(main, (_, deleted))| (main, *deleted)).collect()
    }
}

/// How many events a watcher's shell printed.
fn printed(session: &Session, shell: &str) -> usize {
    let lines = session.lines(shell, 0).into_iter();
    let events = lines.filter(|line| line.kind == LineKind::Out);
    events
        .filter(|event| event.text == "PUT" || event.text == "DELETE")
        .count()
}

fn heard(watcher: &Watcher) -> Vec<usize> {
    let batches = watcher.heard.iter().filter_map(|heard| match heard.what {
        Brought::Events { count, .. } => Some(count),
        Brought::Watcher | Brought::Progress => None,
    });
    batches.collect()
}

/// Goal: every picture of the watchers is the world's. Method: seeded writes, watches of all kinds
/// and a member that is cut off; each picture is held against a list of what was written and
/// against the shells.
#[test]
fn watchers_are_shown_as_they_are() {
    const KEYS: [&str; 3] = ["a", "ab", "b"];
    for seed in 1..=12 {
        let (mut session, mut rng) = (ready(), Rng::new(seed));
        let mut written = Written::default();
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
                    session.exec(&shell, &line, None).expect("it is opened");
                    watched.push(key);
                }
                1 => drop(run(&mut session, "sim isolate infra3")),
                2 => drop(run(&mut session, "sim heal")),
                3 if written.exists(key) => {
                    stdout(&mut session, &format!("del {key}"));
                    written.0.push((key, true));
                }
                _ => {
                    stdout(&mut session, &format!("put {key} x"));
                    written.0.push((key, false));
                }
            }
            advance(&mut session, Micros::from_ms(rng.below(150)));
            let view = session.watchers();
            assert_eq!(view.head, 1 + written.0.len() as u64, "{seed}");
            for watcher in &view.all {
                let place: usize = watcher.shell[1..].parse().expect("it has a number");
                let marks: Vec<_> = watcher
                    .marks
                    .iter()
                    .map(|mark| (mark.main, mark.tombstone))
                    .collect();
                let from = watcher.first.max(watcher.axis.0);
                assert_eq!(
                    marks,
                    written.below(watched[place], from),
                    "{seed}: {watcher:?}"
                );
                let sum: usize = heard(watcher).iter().sum();
                assert_eq!(
                    sum,
                    printed(&session, &watcher.shell),
                    "{seed}: {watcher:?}"
                );
                let missing = watcher.marks.iter().filter(|mark| !mark.got).count();
                let all = written.below(watched[place], watcher.first).len();
                assert_eq!(missing, all - sum, "{seed}: {watcher:?}");
            }
        }
    }
}

#[test]
fn a_late_watcher_catches_up_in_rounds() {
    let mut session = ready();
    for _ in 0..25 {
        run(&mut session, &["put k 1"; 100].join("; "));
    }
    let line = "watch '' --prefix --rev=2";
    session.exec("late", line, None).expect("it is opened");
    let mut paces = Vec::new();
    for _ in 0..2_000 {
        advance(&mut session, Micros::from_ms(1));
        if let [watcher] = &session.watchers().all[..] {
            paces.push((watcher.pace == Pace::Unsynced, watcher.next));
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
    assert_eq!(heard(&view.all[0]), [1_000, 1_000, 500]);
    assert!(view.events.len() < 30, "the list stays short");
}

/// Goal: a long life changes nothing of what is told. Method: more batches than are remembered.
#[test]
fn a_busy_watcher_remembers_its_beginning() {
    let mut session = ready();
    stdout(&mut session, "put job 0");
    session
        .exec("busy", "watch job", None)
        .expect("it is opened");
    advance(&mut session, Micros::from_ms(50));
    let first = session.watchers().all[0].first;
    run(&mut session, &["put job 1"; 100].join("; "));
    advance(&mut session, Micros::from_ms(50));
    let watcher = &session.watchers().all[0];
    assert_eq!(
        (watcher.first, watcher.got.events, watcher.got.batches),
        (first, 100, 100)
    );
    assert_eq!(printed(&session, "busy"), 100);
}

#[test]
fn a_watch_from_a_future_revision_gets_nothing_from_before_its_start() {
    let mut config = Config::tutorial();
    config.flags.release = etcdscope::units::Release::V3_7;
    config.flags.watch_progress = Micros::from_ms(200);
    let mut session = Session::ready(config);
    let endpoints = "--endpoints=127.0.0.1:22379,127.0.0.1:32379";
    let watch = format!("etcdctl watch a --rev=4 --progress-notify {endpoints}");
    submit(&mut session, SHELL, &watch);
    stdout(
        &mut session,
        "sleep 1; sim kill infra2; put a early; put a early",
    );
    stdout(&mut session, "sleep 3; put a wanted; sleep 1");
    let screen = screen(&session);
    assert!(screen.contains("wanted"), "{screen}");
    assert!(!screen.contains("early"), "{screen}");
    assert!(!screen.contains("progress notify: 1"), "{screen}");
}
