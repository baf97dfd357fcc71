//! Tests for when virtual time passes, and how fast.

use ui_base::platform::route::Mode;
use ui_host::host::{Session, Speed, TimeState};
use units::{Micros, Term};

use super::user::{SHELL, User};

const SECOND: Micros = Micros::from_secs(1);

#[test]
fn new_session_runs_in_real_time() {
    for user in [User::open(Mode::Workbench), User::in_playground()] {
        assert_eq!(user.wait(SECOND), SECOND);
        assert_eq!(user.time_state(), TimeState::Running);
    }
}

#[test]
fn command_on_a_paused_clock_starts_no_election() {
    let user = User::in_paused_workbench();
    user.enter("sim isolate infra1");
    user.submit("etcdctl put k v");
    user.assert_time_stands_still();
    let members = &user.cluster().members;
    assert!(members.iter().all(|member| member.term == Term(2)));
    assert!(user.is_command_running());
}

#[test]
fn run_until_response_gives_up_after_a_minute() {
    let user = User::in_paused_workbench();
    user.submit("etcdctl --endpoints=https://127.0.0.1:2379 watch a");
    let waiting = user.screen().first(".row.waiting");
    waiting.assert_contains("Simulation paused.");
    user.set_clock(|clock| clock.speed = Speed(100_000));
    let start = user.now();
    user.run_until_response(SHELL);
    user.wait_for_clock_to_stop();
    assert_eq!(user.now(), start + Micros::from_secs(60));
    user.screen().assert_contains("No response after 60 s.");
}

#[test]
fn single_write_is_slowed_down_until_its_response() {
    let user = User::in_playground();
    user.submit("etcdctl put single v");
    assert_eq!(user.text_of("speed"), "1/50×");
    user.wait_until(|| !user.is_command_running());
    assert_eq!(user.text_of("speed"), "1×");
}

#[test]
fn loop_is_never_slowed_down() {
    let user = User::in_playground();
    user.submit("for i in {1..30}; do etcdctl put k$i v >/dev/null; done; echo finished");
    user.wait_until(|| {
        assert_eq!(user.clock().effective_speed(Mode::Learn), Speed::REAL_TIME);
        !user.is_command_running()
    });
    assert_eq!(user.last_output(), "finished\n");
    assert_eq!(user.revision(), 31);
}

#[test]
fn clock_waits_for_typing_only_after_an_election_has_ended() {
    let user = User::in_playground();
    user.enter("sim kill infra1");
    user.set_typing(true);
    user.wait_until(|| user.time_state() == TimeState::WaitingForTyping);
    assert!(matches!(user.read(Session::health).leader, Some(1 | 2)));
    assert_eq!(user.text_of("time-label"), "Waits while you type");
    user.assert_time_stands_still();
    user.set_typing(false);
    assert_eq!(user.wait(SECOND), SECOND);
}

#[test]
fn clock_runs_while_a_command_reads_the_typed_text() {
    let user = User::in_playground();
    user.enter("read name; echo got $name");
    user.set_typing(true);
    assert_eq!(user.wait(SECOND), SECOND);
    user.enter("Ann");
    assert!(user.transcript().ends_with("got Ann\n"));
}

#[test]
fn workbench_clock_runs_while_the_user_types() {
    let user = User::open(Mode::Workbench);
    user.set_typing(true);
    assert_eq!(user.wait(SECOND), SECOND);
}

#[test]
fn api_command_times_out_on_a_paused_clock_until_a_quorum_returns() {
    let user = User::in_paused_workbench();
    for member in ["infra2", "infra3"] {
        assert_eq!(user.call_api(&format!("sim kill {member}")).exit, Some(0));
    }
    let put = "etcdctl put k v --endpoints=127.0.0.1:2379";
    let failed = user.call_api(put);
    assert_eq!(failed.exit, Some(1));
    assert!(String::from_utf8_lossy(&failed.stderr).contains("context deadline exceeded"));

    user.call_api("sim restart infra2");
    user.advance(Micros::from_secs(5));
    let succeeded = user.call_api(put);
    assert_eq!((succeeded.stdout, succeeded.exit), ("OK\n".into(), Some(0)));
    user.assert_time_stands_still();
}
