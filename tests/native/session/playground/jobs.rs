//! Tests that jobs are recognized, and drawn with their real connections.

use super::*;
use session::model::{JobKind, Renewal};

#[test]
fn jobs_are_named_after_what_they_do() {
    let mut session = ready_session();
    let lease = grant(&mut session, 60);
    for line in [
        &format!("etcdctl lease keep-alive {lease}"),
        "etcdctl watch /a/ --prefix &",
        "etcdctl lock l",
        "etcdctl lock l",
        "etcdctl elect e me",
        "sleep 9",
    ] {
        enter(&mut session, line);
    }
    let jobs: Vec<_> = session
        .jobs()
        .into_iter()
        .map(|job| (job.kind, job.is_background))
        .collect();
    let expected = [
        (JobKind::Renewing { letter: "A".into() }, false),
        (JobKind::Watching { key: "/a/".into() }, true),
        (
            JobKind::Lock {
                letter: "B".into(),
                is_waiting: false,
            },
            false,
        ),
        (
            JobKind::Lock {
                letter: "C".into(),
                is_waiting: true,
            },
            false,
        ),
        (
            JobKind::Election {
                letter: "D".into(),
                is_waiting: false,
            },
            false,
        ),
    ];
    assert_eq!(jobs, expected);
}

#[test]
fn a_keep_alive_whose_only_member_dies_is_stalled_until_it_gets_all_endpoints() {
    let mut session = ready_session();
    let lease = grant(&mut session, 30);
    let renewal = |session: &Session| model(session, 5).leases[0].renewal;
    assert_eq!(renewal(&session), Renewal::None);
    enter(&mut session, &format!("etcdctl lease keep-alive {lease}"));
    assert_eq!(renewal(&session), Renewal::Active);

    stdout_of(&mut session, "sim kill infra1; sleep 5");
    let shell = session.jobs().remove(0).shell;
    session
        .apply_input(Input::Endpoint {
            shell: shell.clone(),
            endpoint: "127.0.0.1:22379".to_owned(),
        })
        .expect("the shell exists");
    let actor = session
        .client_actors()
        .into_iter()
        .find(|actor| actor.shell == shell)
        .expect("the shell is drawn");
    assert_eq!(
        (renewal(&session), actor.member),
        (Renewal::Stalled, Some(0))
    );

    act(
        &mut session,
        &Subject::Lease(lease),
        &ActionKind::RenewOnAllEndpoints,
    );
    advance(&mut session, Micros::from_secs(90));
    assert_eq!(renewal(&session), Renewal::Active);
}

#[test]
fn a_watch_resumes_with_exactly_the_events_that_it_missed() {
    let mut session = ready_session();
    enter(&mut session, "etcdctl watch /news/ --prefix");
    stdout_of(&mut session, "put /news/1 seen; sleep 0.1");
    let watch = Subject::of_watch(&model(&session, 5).activity.watches[0]);
    act(
        &mut session,
        &watch,
        &ActionKind::Stop(JobKind::Watching {
            key: "/news/".into(),
        }),
    );
    stdout_of(&mut session, "put /news/2 missed; put other 1");
    assert_eq!(
        act(&mut session, &watch, &ActionKind::WatchFrom(3)),
        "PUT\n/news/2\nmissed\n"
    );
}

#[test]
fn a_stream_overrides_the_endpoints_that_its_shell_exports() {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "export ETCDCTL_ENDPOINTS=127.0.0.1:32379; etcdctl put k v",
    );
    advance(&mut session, Micros::from_ms(300));
    let watch = find_action(&session, &Subject::latest("k".into()), &ActionKind::Watch);
    let Ok(Step::Type(command)) = watch.step else {
        panic!("{watch:?}")
    };
    assert_eq!(session.client_actors()[0].member, Some(2));
    submit(&mut session, SHELL, &command.text);
    advance(&mut session, Micros::from_ms(300));
    assert!(!session.jobs()[0].has_one_endpoint, "{command:?}");
}

#[test]
fn watch_whose_only_member_died_resumes_on_all_endpoints() {
    let mut session = ready_session();
    enter(&mut session, "etcdctl watch a");
    run(
        &mut session,
        "etcdctl put a seen; sleep 1; sim kill infra1; sleep 4",
    );
    stdout_of(
        &mut session,
        "etcdctl put a missed --endpoints=127.0.0.1:22379",
    );
    let watch = Subject::of_watch(&model(&session, 9).activity.watches[0]);
    assert_eq!(
        act(&mut session, &watch, &ActionKind::WatchOnAllEndpoints),
        "PUT\na\nmissed\n"
    );
}

#[test]
fn watch_at_a_member_that_was_cut_off_resumes_after_its_last_event() {
    let mut session = ready_session();
    enter(&mut session, "etcdctl watch a --endpoints=127.0.0.1:32379");
    stdout_of(
        &mut session,
        "put a seen; sleep 0.1; sim isolate infra3; put a missed; sleep 10; sim heal",
    );
    let watch = Subject::of_watch(&model(&session, 9).activity.watches[0]);
    assert_eq!(
        act(&mut session, &watch, &ActionKind::WatchFrom(3)),
        "PUT\na\nmissed\n"
    );
}
