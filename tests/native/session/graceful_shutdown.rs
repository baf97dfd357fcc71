//! Tests for graceful shutdown of a member with `goreman run stop` and `sim stop`.

use super::*;
use raft::Role;
use sim::{Exit, Power};
use units::Release;

fn session_with_release(release: Release) -> Session {
    let mut config = Config::tutorial();
    config.flags.release = release;
    Session::with_ready_cluster(config)
}

fn leader_index(session: &Session) -> Option<usize> {
    let is_leader = |node: &sim::Node| {
        node.server()
            .is_some_and(|server| server.raft().role() == Role::Leader)
    };
    session.world().nodes().position(is_leader)
}

/// Returns the term that each member has persisted on disk.
fn persisted_terms(session: &Session) -> Vec<u64> {
    let nodes = session.world().nodes();
    nodes.map(|node| node.disk().hard_state().term.0).collect()
}

/// Runs a command and returns its report and the simulated time that it took.
fn run_timed(session: &mut Session, line: &str) -> (Report, Micros) {
    let began = session.now();
    let report = run(session, line);
    (report, session.now().since(began))
}

#[test]
fn leader_transfers_leadership_before_it_exits() {
    for release in Release::ALL {
        let mut session = session_with_release(release);
        let old = leader_index(&session).expect("the cluster has a leader");
        let before = persisted_terms(&session);
        submit(
            &mut session,
            SHELL,
            &format!("goreman run stop {}", old + 1),
        );
        advance(&mut session, Micros::from_ms(100));
        let new = leader_index(&session);
        assert!(new.is_some_and(|new| new != old), "{release:?}: {new:?}");
        advance(&mut session, Micros::from_secs(5));
        assert_eq!(leader_index(&session), new, "{release:?}");
        let node = session
            .world()
            .node(old)
            .expect("the member or shell exists");
        assert_eq!(node.exit(), Some(Exit::Stopped));
        for (before, after) in before.iter().zip(persisted_terms(&session)) {
            assert!(after <= before + 1, "{release:?}: {before} > {after}");
        }
    }
}

#[test]
fn open_watch_delays_shutdown_in_3_7_but_not_in_3_5() {
    for (release, min_ms, max_ms) in [(Release::V3_5, 0, 200), (Release::V3_7, 6_900, 7_300)] {
        let mut session = session_with_release(release);
        let member_index = leader_index(&session).expect("the cluster has a leader");
        let endpoint = session
            .world()
            .node(member_index)
            .expect("the member or shell exists")
            .member();
        let watch = format!("etcdctl watch a --endpoints={}", endpoint.client_url);
        submit(&mut session, SHELL, &watch);
        advance(&mut session, Micros::from_ms(500));
        let (report, elapsed) = run_timed(
            &mut session,
            &format!("goreman run stop {}", member_index + 1),
        );
        assert_eq!(report.exit, Some(0));
        assert!(
            (min_ms..=max_ms).contains(&elapsed.as_ms()),
            "{release:?}: {elapsed:?}"
        );
        assert_eq!(
            session.world().node(member_index).map(|node| node.power()),
            Some(Power::Down)
        );
        // The watch resumes where it left off once its member is back.
        let other = (member_index + 1) % 3 + 1;
        let url =
            Config::tutorial_member(u32::try_from(other).expect("the member number is small"))
                .client_url;
        stdout_of(&mut session, &format!("etcdctl put a 1 --endpoints={url}"));
        stdout_of(
            &mut session,
            &format!("goreman run start {}", member_index + 1),
        );
        advance(&mut session, Micros::from_secs(10));
        let lines = session
            .shell(SHELL)
            .expect("the member or shell exists")
            .lines;
        assert!(lines.iter().any(|line| line.text == "PUT"), "{release:?}");
    }
}

#[test]
fn watch_receives_events_while_it_delays_shutdown() {
    let mut session = session_with_release(Release::V3_7);
    let member_index = leader_index(&session).expect("the cluster has a leader");
    let member = session
        .world()
        .node(member_index)
        .expect("the member or shell exists")
        .member();
    let watch = format!("etcdctl watch a --endpoints={}", member.client_url);
    submit(&mut session, SHELL, &watch);
    advance(&mut session, Micros::from_ms(500));
    stdout_of(&mut session, &format!("sim stop {}", member_index + 1));
    let text = stderr_of(&mut session, &format!("sim stop {}", member_index + 1));
    assert!(text.contains("is shutting down"), "{text}");
    advance(&mut session, Micros::from_secs(2));
    assert_eq!(leader_index(&session), Some(member_index));
    let other = (member_index + 1) % 3 + 1;
    let url = Config::tutorial_member(u32::try_from(other).expect("the member number is small"))
        .client_url;
    stdout_of(&mut session, &format!("etcdctl put a 1 --endpoints={url}"));
    advance(&mut session, Micros::from_ms(50));
    let lines = session
        .shell(SHELL)
        .expect("the member or shell exists")
        .lines;
    assert!(lines.iter().any(|line| line.text == "PUT"));
    // The member accepts no new connections while it shuts down.
    let curl = format!("curl {}/version", client_url(&session, member_index));
    assert!(stderr_of(&mut session, &curl).contains("Failed to connect"));
    // Once the watch is canceled, nothing delays the shutdown.
    let shell = SHELL.to_owned();
    session
        .apply_input(Input::Interrupt { shell })
        .expect("the watch is running");
    advance(&mut session, Micros::from_ms(200));
    assert_eq!(
        session.world().node(member_index).map(|node| node.power()),
        Some(Power::Down)
    );
}

fn client_url(session: &Session, member_index: usize) -> String {
    let node = session
        .world()
        .node(member_index)
        .expect("the member or shell exists");
    node.member().client_url.clone()
}

#[test]
fn goreman_restart_waits_until_the_member_is_running() {
    let mut session = session_with_release(Release::V3_7);
    let member_index = leader_index(&session).expect("the cluster has a leader");
    let (report, elapsed) = run_timed(
        &mut session,
        &format!("goreman run restart {}", member_index + 1),
    );
    assert_eq!(report.exit, Some(0));
    assert!((100..200).contains(&elapsed.as_ms()), "{elapsed:?}");
    let node = session
        .world()
        .node(member_index)
        .expect("the member or shell exists");
    assert_eq!((node.power(), node.epoch()), (Power::Up, 2));
    // Interrupting goreman does not cancel the stop, and a frozen member is eventually killed.
    stdout_of(&mut session, "sim freeze infra1");
    submit(&mut session, SHELL, "goreman run stop infra1");
    advance(&mut session, Micros::from_secs(1));
    let shell = SHELL.to_owned();
    session
        .apply_input(Input::Interrupt { shell })
        .expect("goreman is waiting");
    assert_eq!(session.shell_state(SHELL), Some(ShellState::Idle));
    advance(&mut session, Micros::from_secs(10));
    let node = session.world().node(0).expect("the member or shell exists");
    assert_eq!(node.exit(), Some(Exit::Killed));
}
