//! Commands that keep running, and the user's shell beside them.

use session::model::{Job, JobKind};

use super::*;

fn stop_first_job(session: &mut Session) {
    match session.jobs().remove(0).stop {
        Input::Submit { line, .. } => enter(session, &line),
        other => session.apply_input(other).expect("the job can be stopped"),
    }
    advance(session, Micros::from_secs(1));
}

#[test]
fn every_running_command_can_be_stopped() {
    for command in [
        "watch a",
        "lock m",
        "sleep 100",
        "while true; do put a 1; sleep 1; done",
        "watch a &",
        "while true; do put a 1; sleep 1; done &",
    ] {
        let mut session = session_after(&[command]);
        advance(&mut session, Micros::from_secs(1));
        enter(&mut session, "get a");
        assert_eq!(session.jobs().len(), 1, "{command}");
        stop_first_job(&mut session);
        assert_eq!(session.jobs(), [], "{command}");
    }
}

#[test]
fn a_script_that_traps_ctrl_c_is_killed_by_the_second_stop() {
    let mut session = session_after(&["trap 'echo no' INT; while true; do sleep 1; done"]);
    advance(&mut session, Micros::from_secs(1));
    for _ in 0..2 {
        if !session.jobs().is_empty() {
            stop_first_job(&mut session);
        }
    }
    assert_eq!(session.jobs(), []);
}

#[test]
fn variables_functions_and_the_directory_stay_with_the_user() {
    let session = session_after(&[
        "mkdir work; cd work; hello() { echo \"$A $B $(basename $PWD)\"; }; A=1",
        "watch a",
        "B=2; watch b",
        "hello",
    ]);
    assert_eq!(
        (session.jobs().len(), last_rows(&session)),
        (2, vec!["1 2 work".to_owned()])
    );
}

#[test]
fn a_lock_says_who_holds_it_and_who_waits() {
    let mut session = session_after(&["lock job", "lock job"]);
    let kinds =
        |session: &Session| -> Vec<_> { session.jobs().into_iter().map(|job| job.kind).collect() };
    let lock = |letter: &str, is_waiting| JobKind::Lock {
        letter: letter.to_owned(),
        is_waiting,
    };
    assert_eq!(kinds(&session), [lock("A", false), lock("B", true)]);
    stop_first_job(&mut session);
    assert_eq!(kinds(&session), [lock("B", false)]);
    assert_in_order(
        &session,
        &["$ lock job|job/", "$ lock job", "^C", "> lock job|job/"],
    );
}

#[test]
fn a_query_can_select_one_job() {
    let session = session_after(&["watch a", "put a 1", "put b 1"]);
    let mut query = ConsoleQuery::latest(10);
    query.run = Some(session.jobs()[0].run);
    let shown: Vec<_> = session
        .console(&query)
        .entries
        .iter()
        .map(describe)
        .collect();
    assert_eq!(shown, ["$ watch a", "> watch a|PUT|a|1"]);
}

#[test]
fn a_watch_on_an_isolated_member_is_stalled() {
    let mut session = session_after(&["watch a --endpoints=127.0.0.1:32379"]);
    assert!(!session.jobs()[0].is_stalled);
    enter(&mut session, "sim isolate infra3");
    assert!(session.jobs()[0].is_stalled);
}

#[test]
fn a_second_contender_is_never_called_the_holder() {
    let mut session = session_after(&["lock job"]);
    let (copy, shell) = session.shell_copy(SHELL);
    session.apply_input(copy).expect("the shell can be copied");
    submit(&mut session, &shell, "lock job");
    for _ in 0..200 {
        advance(&mut session, Micros(250));
        let is_holder = |job: &&Job| {
            matches!(
                job.kind,
                JobKind::Lock {
                    is_waiting: false,
                    ..
                }
            )
        };
        assert_eq!(
            session.jobs().iter().filter(is_holder).count(),
            1,
            "{:?}",
            session.now()
        );
    }
    assert!(matches!(
        session.jobs()[1].kind,
        JobKind::Lock {
            is_waiting: true,
            ..
        }
    ));
}

#[test]
fn only_a_job_that_ends_by_itself_is_listed_as_ended() {
    for command in ["watch a", "lock m", "lease keep-alive $LEASE"] {
        let mut session = session_after(&["lease grant 60", command]);
        advance(&mut session, Micros::from_secs(2));
        stop_first_job(&mut session);
        assert_eq!(session.ended_jobs(), [], "{command} was stopped");
    }
    let session = session_after(&["lease grant 60", "lease keep-alive --once $LEASE"]);
    assert_eq!(session.ended_jobs(), []);

    let mut session = session_after(&["lease grant 5", "lease keep-alive $LEASE"]);
    enter(&mut session, "lease revoke $LEASE");
    advance(&mut session, Micros::from_secs(5));
    let ended = session.ended_jobs();
    let letter = "A".to_owned();
    assert_eq!(ended.len(), 1);
    assert_eq!(ended[0].kind, JobKind::Renewing { letter });
    assert!(ended[0].line.ends_with("lease keep-alive $LEASE"));
}

#[test]
fn an_ended_watch_is_listed_until_it_is_started_again() {
    let watch = "watch a --endpoints=127.0.0.1:32379";
    let mut session = session_after(&[watch]);
    enter(&mut session, "sim isolate infra3");
    advance(&mut session, Micros::from_secs(10));
    let kinds = Vec::from_iter(session.ended_jobs().into_iter().map(|job| job.kind));
    assert_eq!(kinds, [JobKind::Watching { key: "a".into() }]);
    enter(&mut session, "sim heal");
    advance(&mut session, Micros::from_secs(10));
    enter(&mut session, watch);
    assert_eq!(session.ended_jobs(), []);
}
