//! Tests for the wait reason that a shell reports at each stage of a request.

use super::*;
use units::Term;

fn wait_reason(session: &Session, shell: &str) -> Option<Waiting> {
    session.shell(shell).and_then(|shell| shell.waiting)
}

/// Advances time until the shell is idle, and returns its wait reasons in order, without
/// consecutive duplicates. Panics after 10 simulated seconds.
fn collect_wait_reasons(session: &mut Session, shell: &str) -> Vec<Waiting> {
    let mut reasons: Vec<Waiting> = Vec::new();
    for _ in 0..100_000 {
        let current = wait_reason(session, shell);
        if session.shell_state(shell) == Some(ShellState::Idle) {
            return reasons;
        }
        if current.is_some() && current.as_ref() != reasons.last() {
            reasons.extend(current);
        }
        advance(session, Micros(100));
    }
    panic!("ten seconds were not enough: {reasons:?}")
}

fn leader_index_and_endpoint(session: &Session) -> (usize, String) {
    let cluster = session.cluster();
    let leader_index = cluster.leader.expect("the cluster has a leader");
    (leader_index, cluster.members[leader_index].client.clone())
}

#[test]
fn a_put_waits_for_acks_one_by_one() {
    let mut session = ready_session();
    let (_, endpoint) = leader_index_and_endpoint(&session);
    submit(
        &mut session,
        SHELL,
        &format!("--endpoints={endpoint} put a 1"),
    );
    let reasons = collect_wait_reasons(&mut session, SHELL);
    let acks: Vec<_> = reasons
        .iter()
        .filter_map(|reason| match reason {
            Waiting::Commit(Wait::Quorum {
                acks,
                needed,
                missing,
                ..
            }) => Some((*acks, *needed, missing.len())),
            _ => None,
        })
        .collect();
    assert_eq!(acks, [(0, 2, 3), (1, 2, 2)], "{reasons:?}");
    let (first, last) = (reasons.first(), reasons.last());
    assert!(
        matches!(first, Some(Waiting::Arrival { .. })),
        "{reasons:?}"
    );
    assert_eq!(last, Some(&Waiting::Answer), "{reasons:?}");
}

#[test]
fn put_whose_entry_was_overwritten_is_reported_as_lost() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "sim isolate infra1\nput a 1");
    advance(&mut session, Micros::from_secs(3));
    session
        .apply_input(Input::Fault(Fault::HealAll))
        .expect("healing always succeeds");
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(wait_reason(&session, SHELL), Some(Waiting::Lost));
}

#[test]
fn follower_read_waits_for_read_index_and_leadership_confirmation() {
    let mut session = ready_session();
    let (leader_index, _) = leader_index_and_endpoint(&session);
    let name = session.cluster().members[leader_index].name.clone();
    let other = session.cluster().members[(leader_index + 1) % 3]
        .client
        .clone();
    submit(&mut session, SHELL, &format!("--endpoints={other} get a"));
    let reasons = collect_wait_reasons(&mut session, SHELL);
    let (read_index, leadership) = (
        Waiting::ReadIndex {
            leader: name.clone(),
        },
        Waiting::Leadership {
            leader: name,
            acks: 1,
            needed: 2,
        },
    );
    assert!(reasons.contains(&read_index), "{reasons:?}");
    assert!(reasons.contains(&leadership), "{reasons:?}");
}

#[test]
fn second_read_waits_for_the_next_read_index_round() {
    let mut session = ready_session();
    let (leader_index, endpoint) = leader_index_and_endpoint(&session);
    let member = session.cluster().members[leader_index].name.clone();
    for shell in [SHELL, "two"] {
        let name = shell.to_owned();
        // The first shell already exists, so the error is ignored.
        drop(session.apply_input(Input::OpenShell { name }));
        submit(
            &mut session,
            shell,
            &format!("--endpoints={endpoint} get a"),
        );
        advance(&mut session, Micros::from_ms(3));
    }
    assert_eq!(
        wait_reason(&session, "two"),
        Some(Waiting::NextRound { member }),
        "{:?}",
        wait_reason(&session, SHELL)
    );
}

#[test]
fn an_isolated_leaders_read_waits_for_acks_that_do_not_come() {
    let mut session = ready_session();
    let (leader_index, endpoint) = leader_index_and_endpoint(&session);
    let leader = session.cluster().members[leader_index].name.clone();
    submit(&mut session, SHELL, &format!("sim isolate {leader}"));
    submit(
        &mut session,
        SHELL,
        &format!("--endpoints={endpoint} get a"),
    );
    advance(&mut session, Micros::from_ms(700));
    let (acks, needed) = (1, 2);
    let expected = Waiting::Leadership {
        leader,
        acks,
        needed,
    };
    assert_eq!(wait_reason(&session, SHELL), Some(expected));
}

#[test]
fn read_waits_until_the_new_leader_commits_in_its_term() {
    let mut session = ready_session();
    let (old, _) = leader_index_and_endpoint(&session);
    let name = session.cluster().members[old].name.clone();
    submit(&mut session, SHELL, &format!("sim kill {name}"));
    let new = loop {
        advance(&mut session, Micros(100));
        match session.cluster().leader {
            Some(leader_index) if leader_index != old => break leader_index,
            _ => {}
        }
        assert!(session.now() < Micros::from_secs(60), "nobody leads");
    };
    let cluster = session.cluster();
    let member = &cluster.members[new];
    let (leader, term) = (member.name.clone(), member.term);
    submit(
        &mut session,
        SHELL,
        &format!("--endpoints={} get a", member.client),
    );
    let reasons = collect_wait_reasons(&mut session, SHELL);
    assert!(term > Term(2));
    let expected = Waiting::OwnTerm { leader, term };
    assert!(reasons.contains(&expected), "{reasons:?}");
}

#[test]
fn read_waits_until_its_member_applies_the_read_index() {
    let mut config = Config::tutorial();
    config.delays.apply_entry = Micros::from_ms(200);
    let mut session = Session::with_ready_cluster(config);
    let (leader_index, endpoint) = leader_index_and_endpoint(&session);
    let member = session.cluster().members[leader_index].name.clone();
    submit(
        &mut session,
        SHELL,
        &format!("--endpoints={endpoint} put a 1"),
    );
    advance(&mut session, Micros::from_ms(50));
    let name = "two".to_owned();
    session
        .apply_input(Input::OpenShell { name })
        .expect("the shell name is unused");
    submit(
        &mut session,
        "two",
        &format!("--endpoints={endpoint} get a"),
    );
    advance(&mut session, Micros::from_ms(30));
    let last = session.cluster().members[leader_index].last_index;
    let expected = Waiting::Apply {
        member,
        applied: last.prev(),
        index: last,
    };
    assert_eq!(wait_reason(&session, "two"), Some(expected));
}

#[test]
fn request_trace_includes_the_wait_reason() {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "sim kill infra2\nsim kill infra3\nput a 1",
    );
    advance(&mut session, Micros::from_ms(300));
    let expected = wait_reason(&session, SHELL);
    assert!(matches!(expected, Some(Waiting::Commit(_))), "{expected:?}");
    let mut lines = session.shell_lines_from(SHELL, 0).into_iter().rev();
    let line = lines.find(|line| line.kind == LineKind::Command);
    let target = session::view::TraceTarget::Line {
        shell: SHELL.to_owned(),
        line: line.expect("the transcript has the command").id,
    };
    assert_eq!(session.request_trace(&target).waiting, expected);
    let entry = session::view::TraceTarget::Entry(Index(9), Term(2));
    assert_eq!(session.request_trace(&entry).waiting, expected);
    let old = session::view::TraceTarget::Entry(Index(8), Term(2));
    assert_eq!(session.request_trace(&old).waiting, None);
}
