//! Checks a request's waterfall, which shows its path through the cluster, against other records of
//! the same request.

use super::*;
use session::view::{SpanKind, TraceTarget, Waterfall, WaterfallOutcome, WaterfallSubject};

/// Returns the waterfall of the most recent command's first request.
fn latest_waterfall(session: &Session) -> Waterfall {
    let requests = session.requests(&TraceTarget::Nothing);
    let key = requests.calls[0].key;
    session.waterfall(key).expect("the request has a waterfall")
}

/// Returns the waterfall (timing diagram) of one request made by the last command in `shell`.
/// `number` is the request's zero-based index. Returns `None` if there is no such request.
fn waterfall_in_shell(session: &Session, shell: &str, number: usize) -> Option<Waterfall> {
    let lines = session.shell_lines_from(shell, 0);
    let command = lines.iter().rfind(|line| line.kind == LineKind::Command)?;
    let target = TraceTarget::Line {
        shell: shell.to_owned(),
        line: command.id,
    };
    session.waterfall(session.requests(&target).calls.get(number)?.key)
}

/// Returns the time of the last stdout line in `shell`, or `None` if it has printed nothing.
fn last_output_time(session: &Session, shell: &str) -> Option<Micros> {
    let lines = session.shell_lines_from(shell, 0).into_iter();
    let mut out = lines.filter(|line| line.kind == LineKind::Out);
    out.next_back().map(|line| line.time)
}

fn critical_path_kinds(waterfall: &Waterfall) -> Vec<SpanKind> {
    critical_path_hops(waterfall)
        .iter()
        .map(|(kind, ..)| *kind)
        .collect()
}

/// Returns whether the critical path covers the request from start to end, with no gap and no
/// unexplained wait.
fn is_critical_path_contiguous(waterfall: &Waterfall) -> bool {
    let parts: Vec<_> = waterfall
        .critical
        .iter()
        .map(|part_index| waterfall.parts[*part_index])
        .collect();
    let ends = (
        parts.first().map(|part| part.begins),
        parts.last().map(|part| part.ends),
    );
    let joined = parts.windows(2).all(|part| part[0].ends == part[1].begins);
    let explained = parts.iter().all(|part| part.what != SpanKind::Wait);
    joined && explained && ends == (Some(waterfall.begins), Some(waterfall.ends))
}

fn critical_path_hops(waterfall: &Waterfall) -> Vec<(SpanKind, Option<usize>, Option<usize>)> {
    let parts = waterfall
        .critical
        .iter()
        .map(|part_index| &waterfall.parts[*part_index]);
    parts.map(|part| (part.what, part.from, part.to)).collect()
}

#[test]
fn writes_and_reads_through_a_follower_have_distinct_critical_paths() {
    use SpanKind::*;
    let mut session = ready_session();
    stdout_of(&mut session, "put a 1 --endpoints=127.0.0.1:22379");
    let waterfall = latest_waterfall(&session);
    let parts = critical_path_hops(&waterfall);
    let (follower, leader) = (Some(1), Some(0));
    assert_eq!(
        parts[..2],
        [(Call, None, follower), (Forward, follower, leader)]
    );
    let quorum = [Append, Sync, Acknowledge, Commit, Apply, Answer];
    assert_eq!(
        critical_path_kinds(&waterfall)[2..],
        quorum,
        "{waterfall:?}"
    );
    assert_eq!(waterfall.commit.map(|commit| commit.0), leader);
    stdout_of(&mut session, "get a --endpoints=127.0.0.1:22379");
    let waterfall = latest_waterfall(&session);
    assert_eq!(
        critical_path_kinds(&waterfall),
        [Call, AskIndex, Beat, Confirm, TellIndex, Answer]
    );
    assert!(waterfall.entry.is_none(), "a read makes no entry");
    stdout_of(
        &mut session,
        "get a --consistency=s --endpoints=127.0.0.1:22379",
    );
    let local = critical_path_kinds(&latest_waterfall(&session));
    assert_eq!(local, [Call, Answer], "its member answers alone");
}

#[test]
fn keep_alive_is_forwarded_to_the_leader_without_a_log_entry() {
    use SpanKind::*;
    let mut session = ready_session();
    let granted = stdout_of(&mut session, "lease grant 10");
    let lease = granted
        .split(' ')
        .nth(1)
        .expect("the output has a lease ID");
    let keep_alive = format!("lease keep-alive {lease} --endpoints=127.0.0.1:");
    session
        .exec("follower", &(keep_alive.clone() + "22379"), None)
        .expect("a shell is opened");
    session
        .exec("leader", &(keep_alive + "2379"), None)
        .expect("a shell is opened");
    let mut before: Option<Waterfall> = None;
    for renewal in 1..=3 {
        advance(
            &mut session,
            Micros::from_ms(if renewal == 1 { 100 } else { 3_500 }),
        );
        let waterfall =
            waterfall_in_shell(&session, "follower", 0).expect("the keep-alive has a waterfall");
        let parts = [Call, AskLeader("/leases"), Renew, TellLeader, Answer];
        assert_eq!(
            critical_path_kinds(&waterfall),
            parts,
            "{renewal}: {waterfall:?}"
        );
        assert_eq!(
            (waterfall.about, waterfall.entry),
            (WaterfallSubject::Renewal, None)
        );
        assert_eq!(
            last_output_time(&session, "follower"),
            Some(waterfall.ends),
            "{renewal}"
        );
        if let Some(before) = before {
            let pause = waterfall.begins.since(before.ends);
            assert_eq!(
                pause,
                Micros::from_ms(3_500),
                "a client renews after a third of 10 s"
            );
        }
        before = Some(waterfall);
        let waterfall =
            waterfall_in_shell(&session, "leader", 0).expect("the keep-alive has a waterfall");
        assert_eq!(
            critical_path_kinds(&waterfall),
            [Call, Renew, Answer],
            "{renewal}: {waterfall:?}"
        );
    }
}

#[test]
fn watch_waterfall_shows_its_creation_and_then_its_latest_event() {
    use SpanKind::*;
    let mut session = ready_session();
    const WATCH: &str = "watch a --endpoints=127.0.0.1:22379";
    session.exec("w", WATCH, None).expect("a shell is opened");
    advance(&mut session, Micros::from_ms(500));
    let waterfall = waterfall_in_shell(&session, "w", 0).expect("the watch was created");
    assert_eq!(critical_path_kinds(&waterfall), [Call, Created]);
    let awaited = waterfall
        .awaited
        .expect("the watch is waiting for an event");
    assert_eq!((awaited.member, awaited.next), (1, 2));
    for revision in 2..=3 {
        stdout_of(&mut session, "put a 1");
        advance(&mut session, Micros::from_ms(500));
        let waterfall = waterfall_in_shell(&session, "w", 0).expect("an event came");
        assert_eq!(waterfall.about, WaterfallSubject::Event(revision));
        let kinds = critical_path_kinds(&waterfall);
        assert_eq!(kinds[0], Take, "{waterfall:?}");
        assert!(kinds.ends_with(&[Commit, Apply, Events]), "{waterfall:?}");
        assert_eq!(last_output_time(&session, "w"), Some(waterfall.ends));
        assert!(is_critical_path_contiguous(&waterfall), "{waterfall:?}");
    }
    let lines = session.shell_lines_from("w", 0).into_iter();
    let older = lines.filter(|line| line.did.is_some() && line.kind == LineKind::Out);
    let older = older
        .map(|older| (older.id, older.time))
        .next()
        .expect("the event for revision 2 was printed");
    let (shell, line) = ("w".to_owned(), older.0);
    let requests = session.requests(&TraceTarget::Line { shell, line });
    assert_eq!(requests.command, WATCH, "its watch, not the write");
    let waterfall = session.waterfall(requests.calls[0].key);
    let waterfall = waterfall.map(|waterfall| (waterfall.about, waterfall.ends));
    assert_eq!(waterfall, Some((WaterfallSubject::Event(2), older.1)));
    session
        .exec("api", "put a 1", None)
        .expect("a shell is opened");
    let waterfall = loop {
        session.step().expect("an event is scheduled");
        let waterfall = waterfall_in_shell(&session, "w", 0).expect("an event came before");
        if waterfall.about == WaterfallSubject::Event(4) {
            break waterfall;
        }
    };
    assert_eq!(
        waterfall.outcome,
        WaterfallOutcome::UnderWay,
        "the event is on its way"
    );
    assert_eq!(
        (critical_path_kinds(&waterfall).last(), waterfall.ends),
        (Some(&Events), session.now())
    );
    session
        .exec("old", &format!("{WATCH} --rev=2"), None)
        .expect("a shell is opened");
    advance(&mut session, Micros::from_ms(500));
    let waterfall = waterfall_in_shell(&session, "old", 0).expect("events came");
    assert_eq!(
        critical_path_kinds(&waterfall),
        [Call, History, Events],
        "{waterfall:?}"
    );
}

#[test]
fn lease_expiry_waterfall_starts_with_the_leaders_proposal() {
    use SpanKind::*;
    let mut session = ready_session();
    let granted = stdout_of(&mut session, "lease grant 5");
    let lease = granted
        .split(' ')
        .nth(1)
        .expect("the output has a lease ID");
    stdout_of(&mut session, &format!("put a 1 --lease={lease}"));
    advance(&mut session, Micros::from_secs(8));
    let deletion = TraceTarget::Revision("a".into(), Revision { main: 3, sub: 0 });
    let requests = session.requests(&deletion);
    let waterfall = session
        .waterfall(requests.calls[0].key)
        .expect("the expiry is in the log");
    assert_eq!(
        (waterfall.about, waterfall.outcome),
        (WaterfallSubject::Expiry, WaterfallOutcome::Applied)
    );
    assert_eq!(
        critical_path_hops(&waterfall)[0],
        (Expire, Some(0), Some(0)),
        "no client asked"
    );
    assert_eq!(critical_path_kinds(&waterfall).last(), Some(&Apply));
    assert!(is_critical_path_contiguous(&waterfall), "{waterfall:?}");
}

#[test]
fn waterfall_shows_each_client_retry() {
    use SpanKind::*;
    let mut session = ready_session();
    let endpoints = "--endpoints=127.0.0.1:22379,127.0.0.1:32379";
    let line = format!("get a {endpoints}");
    session.exec("get", &line, None).expect("a shell is opened");
    while waterfall_in_shell(&session, "get", 0).is_none_or(|waterfall| waterfall.parts.len() < 2) {
        session.step().expect("an event is scheduled");
    }
    let waterfall = waterfall_in_shell(&session, "get", 0).expect("the request has a waterfall");
    let asked = waterfall.parts[0].to.expect("the call goes to a member");
    run(&mut session, &format!("sim kill {}", asked + 1));
    advance(&mut session, Micros::from_secs(1));
    let waterfall = waterfall_in_shell(&session, "get", 0).expect("the request has a waterfall");
    let kinds = critical_path_kinds(&waterfall);
    assert!(
        kinds.starts_with(&[Call, Break, Call, AskIndex, Beat]),
        "{waterfall:?}"
    );
    assert!(
        is_critical_path_contiguous(&waterfall)
            && waterfall.endpoints.iter().all(|endpoint| endpoint.asked),
        "{waterfall:?}"
    );
    stdout_of(&mut session, &line);
    let waterfall = latest_waterfall(&session);
    let endpoints = waterfall
        .endpoints
        .iter()
        .map(|endpoint| (endpoint.asked, endpoint.silent));
    let mut endpoints: Vec<_> = endpoints.collect();
    endpoints.sort_unstable();
    assert_eq!(endpoints, [(false, true), (true, false)]);
}

#[test]
fn a_write_without_a_quorum_waits_for_the_other_members() {
    let mut session = ready_session();
    for member in ["infra2", "infra3"] {
        run(&mut session, &format!("sim kill {member}"));
    }
    session
        .exec("put", "put a 1", None)
        .expect("a shell is opened");
    let begins = session.now();
    advance(&mut session, Micros::from_ms(707));
    let waterfall = waterfall_in_shell(&session, "put", 0).expect("the put is in flight");
    assert_eq!(
        (waterfall.outcome, waterfall.ends),
        (WaterfallOutcome::UnderWay, session.now())
    );
    let longest = waterfall
        .longest_critical_span()
        .map(|part_index| waterfall.parts[part_index].what);
    assert_eq!(longest, Some(SpanKind::Others), "{waterfall:?}");
    advance(&mut session, Micros::from_secs(5));
    let waterfall = waterfall_in_shell(&session, "put", 0).expect("the request has a waterfall");
    assert_eq!(waterfall.outcome, WaterfallOutcome::TimedOut);
    assert_eq!(waterfall.ends.since(begins), Micros::from_secs(5));
    assert!(is_critical_path_contiguous(&waterfall), "{waterfall:?}");
}

/// Runs random commands alongside a watch and a lease keep-alive, with a slow disk and an isolated
/// member. Each waterfall must last as long as its client waited, have no gaps, and commit only
/// after a quorum has synced.
#[test]
fn waterfall_duration_equals_the_client_latency() {
    const LINES: [&str; 7] = [
        "put a 1",
        "get a",
        "del a",
        "lease grant 60",
        "get b --keys-only",
        "lease list",
        "member list",
    ];
    const PORTS: [&str; 2] = ["2379", "22379"];
    for seed in 1..=10 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        let granted = stdout_of(&mut session, "lease grant 2");
        let lease = granted
            .split(' ')
            .nth(1)
            .expect("the output has a lease ID");
        let mut port = || PORTS[rng.below(2) as usize];
        let keep_alive = format!("lease keep-alive {lease} --endpoints=127.0.0.1:{}", port());
        let watch = format!("watch a --endpoints=127.0.0.1:{}", port());
        session
            .exec("keep", &keep_alive, None)
            .expect("a shell is opened");
        session
            .exec("watch", &watch, None)
            .expect("a shell is opened");
        for _ in 0..12 {
            match rng.below(8) {
                0 => drop(run(&mut session, "sim disk infra2 slow 20ms")),
                1 => drop(run(&mut session, "sim isolate infra3")),
                2 => drop(run(&mut session, "sim heal")),
                _ => {}
            }
            let line = LINES[rng.below(7) as usize];
            let port = PORTS[rng.below(2) as usize];
            let line = format!("{line} --endpoints=127.0.0.1:{port}");
            run(&mut session, &line);
            let waterfall = latest_waterfall_in_shell(&session, "api");
            let context = format!("{seed}: {line}: {waterfall:?}");
            assert_eq!(waterfall.outcome, WaterfallOutcome::Answered, "{context}");
            // The wait for a commit on infra2's slow disk has no kind of its own.
            let mut explained = waterfall.clone();
            for part in &mut explained.parts {
                if (part.what, part.to) == (SpanKind::Wait, Some(1)) {
                    part.what = SpanKind::Sync;
                }
            }
            assert!(is_critical_path_contiguous(&explained), "{context}");
            let trail = session.world().trails().next().copied();
            let trail = trail.filter(|trail| {
                trail
                    .entry
                    .is_some_and(|entry| Some(entry.1) == waterfall.entry)
            });
            if let Some(trail) = trail {
                assert_eq!(
                    trail.answered,
                    Some(waterfall.ends.since(waterfall.begins)),
                    "{context}"
                );
            }
            if let Some((_, at)) = waterfall.commit {
                let synced = waterfall
                    .parts
                    .iter()
                    .filter(|part| part.what == SpanKind::Sync);
                assert!(
                    synced.filter(|part| part.ends <= at).count() >= 2,
                    "{context}"
                );
            }
            advance(&mut session, Micros::from_ms(rng.below(300)));
            for shell in ["keep", "watch"] {
                let waterfall = latest_waterfall_in_shell(&session, shell);
                let context = format!("{seed}: {line}: {shell}: {waterfall:?}");
                assert!(is_critical_path_contiguous(&waterfall), "{context}");
                if waterfall.outcome != WaterfallOutcome::UnderWay
                    && waterfall.about != WaterfallSubject::Watcher
                {
                    assert_eq!(
                        last_output_time(&session, shell),
                        Some(waterfall.ends),
                        "{context}"
                    );
                }
            }
        }
    }
}

fn latest_waterfall_in_shell(session: &Session, shell: &str) -> Waterfall {
    waterfall_in_shell(session, shell, 0).expect("the request has a waterfall")
}
