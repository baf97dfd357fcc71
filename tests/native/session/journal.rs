//! Tests that journals replay exactly, that the size of time steps does not matter, and that
//! rejected actions change nothing.

use super::*;

/// Runs a session with many kinds of input. Time advances in steps whose length in microseconds
/// comes from `next_step_micros`.
fn run_sample_session(mut next_step_micros: impl FnMut() -> u64) -> Session {
    let mut session = ready_session();
    let mut advance_ms = |session: &mut Session, ms: u64| {
        let mut remaining = ms * 1_000;
        while remaining > 0 {
            let step = next_step_micros().clamp(1, remaining);
            advance(session, Micros(step));
            remaining -= step;
        }
    };
    submit(
        &mut session,
        SHELL,
        "etcdctl put hello world\nput hello again",
    );
    advance_ms(&mut session, 3);
    session
        .apply_input(Input::OpenShell {
            name: "two".to_owned(),
        })
        .expect("the shell name is unused");
    let endpoint = "127.0.0.1:22379".to_owned();
    session
        .apply_input(Input::Endpoint {
            shell: "two".to_owned(),
            endpoint,
        })
        .expect("the shell exists");
    submit(&mut session, "two", "watch hello");
    advance_ms(&mut session, 500);
    submit(&mut session, SHELL, "put hello third");
    session
        .apply_input(Input::Fault(Fault::Process(0, ProcessFault::Kill)))
        .expect("the member is running");
    advance_ms(&mut session, 4_000);
    session
        .apply_input(Input::Interrupt {
            shell: "two".to_owned(),
        })
        .expect("the shell exists");
    submit(&mut session, SHELL, "sim restart infra1\nget hello");
    advance_ms(&mut session, 2_345);
    session
        .apply_input(Input::CloseShell {
            name: "two".to_owned(),
        })
        .expect("the shell exists");
    session
}

#[test]
fn replayed_journal_gives_the_same_state() {
    let session = run_sample_session(|| u64::MAX);
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
    assert_eq!(replayed.now(), session.now());
    assert_eq!(replayed.shell(SHELL), session.shell(SHELL));
    assert_eq!(replayed.branch_script(), session.branch_script());
    assert!(replayed.shell("two").is_none());
}

#[test]
fn time_step_size_does_not_affect_the_final_state() {
    let unsliced = run_sample_session(|| u64::MAX);
    for seed in 0..20 {
        let mut rng = Rng::new(seed);
        let sliced = run_sample_session(|| 1 + rng.below(20_000));
        assert_eq!(sliced.hash(), unsliced.hash(), "seed {seed}");
        assert_eq!(sliced.shell(SHELL), unsliced.shell(SHELL), "seed {seed}");
    }
}

#[test]
fn different_states_have_different_hashes() {
    let (one, mut other) = (ready_session(), ready_session());
    assert_eq!(one.hash(), other.hash());
    submit(&mut other, SHELL, "# a comment");
    assert_ne!(one.hash(), other.hash());
}

#[test]
fn rejected_actions_change_nothing() {
    let mut session = ready_session();
    let before = (session.hash(), session.branch_script());
    let shell = "nobody".to_owned();
    for (action, error) in [
        (
            Input::Interrupt {
                shell: shell.clone(),
            },
            Refusal::NoSuchShell(shell.clone()),
        ),
        (
            Input::OpenShell {
                name: SHELL.to_owned(),
            },
            Refusal::ShellExists(SHELL.to_owned()),
        ),
        (
            Input::Signal {
                shell: SHELL.to_owned(),
                signal: Signal::Kill,
            },
            Refusal::NothingRuns(SHELL.to_owned()),
        ),
        (
            Input::Endpoint {
                shell: SHELL.to_owned(),
                endpoint: " ".to_owned(),
            },
            Refusal::EmptyEndpoint,
        ),
    ] {
        assert_eq!(session.apply_input(action), Err(error));
    }
    let error = session
        .apply_input(Input::Fault(Fault::Process(1, ProcessFault::Thaw)))
        .expect_err("the member is not frozen");
    assert_eq!(
        error.to_string(),
        "infra2 is not frozen. To freeze it, run sim freeze infra2"
    );
    assert!(
        session
            .apply_input(Input::Fault(Fault::Process(7, ProcessFault::Kill)))
            .is_err()
    );
    assert_eq!((session.hash(), session.branch_script()), before);
}

#[test]
fn put_completes_in_fewer_than_100_simulation_events() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "put a 1");
    let mut steps = 0;
    while session.is_any_shell_busy() {
        session.step().expect("an event is scheduled");
        steps += 1;
        assert!(steps < 100, "a put is a handful of events");
    }
    assert!(steps > 5, "request, sync, appends, answers: {steps}");
}

#[test]
fn no_events_remain_when_all_members_are_down() {
    let mut session = ready_session();
    for member in 0..3 {
        session
            .apply_input(Input::Fault(Fault::Process(member, ProcessFault::Kill)))
            .expect("the member is running");
    }
    let last = (0..1_000).find_map(|_| session.step().err());
    assert_eq!(last, Some(Refusal::NothingPlanned));
    let now = session.now();
    advance(&mut session, Micros::from_secs(5));
    assert_eq!(session.now(), now + Micros::from_secs(5));
}

#[test]
fn session_version_changes_with_events_but_not_with_time_alone() {
    let mut session = ready_session();
    let version = session.version();
    let next = session.next_event_time().expect("members tick");
    let before = Micros(next.0 - 1).since(session.now());
    advance(&mut session, before);
    assert_eq!(session.version(), version, "nothing happened");
    advance(&mut session, Micros(1));
    assert_ne!(session.version(), version, "a tick");
    let version = session.version();
    submit(&mut session, SHELL, "# a comment");
    assert_ne!(session.version(), version, "a line");
}
