//! Tests for the playground's *Skip* button, and for commands that only wait.

use ui::views::time_bar::{find_skip_target, skip_to};
use ui_host::host::{PlaybackClock, Session, Speed};
use units::Micros;

use super::user::User;

/// Checks the button's label, presses it on a paused clock, and returns the virtual time that passed.
#[track_caller]
fn skip(user: &User, label: &str) -> Micros {
    user.set_clock(PlaybackClock::pause);
    let button = user.screen().first(".time-bar__skip");
    assert_eq!(button.first("span").text(), label);
    let start = user.now();
    skip_to(user, find_skip_target(user));
    user.wait_for_clock_to_stop();
    user.now().since(start)
}

fn start_job(user: &User, line: &str) {
    user.call_api(&format!("{line} &"));
    user.wait(Micros::from_secs(1));
}

#[test]
fn skip_goes_past_the_expiry_of_the_first_lease_that_nobody_renews() {
    let user = User::in_playground();
    start_job(
        &user,
        "etcdctl lease keep-alive $(etcdctl lease grant 10 | cut -d' ' -f2)",
    );
    assert_eq!(skip(&user, "Skip 5 s"), Micros::from_secs(5));
    user.enter("etcdctl lease grant 100");
    user.enter("etcdctl put a 1 --lease=$LEASE");
    let skipped = skip(&user, "Skip until lease B expires");
    assert!((99..=101).contains(&skipped.as_secs()), "{skipped:?}");
    assert_eq!(user.revision(), 3);
    let members = &user.cluster().members;
    assert!(
        members
            .iter()
            .all(|member| member.commit == members[0].commit)
    );
    assert_eq!(find_skip_target(&user), None);
}

#[test]
fn skip_goes_past_an_election() {
    let user = User::in_playground();
    user.enter("sim kill infra1");
    skip(&user, "Skip to the new leader");
    assert!(user.cluster().leader.is_some_and(|leader| leader != 0));
}

#[test]
fn skip_goes_to_a_timeout_and_not_to_an_expiry_that_needs_a_quorum() {
    let user = User::in_playground();
    user.enter("etcdctl lease grant 3");
    user.enter("sim kill infra2; sim kill infra3");
    user.submit("etcdctl put a 1");
    user.wait(Micros::from_secs(1));
    skip(&user, "Skip to the timeout");
    assert!(user.transcript().contains("deadline exceeded"));
}

#[test]
fn command_that_only_waits_is_not_slowed_down() {
    for fault in ["sim kill infra2; sim kill infra3", "sim kill infra1"] {
        let user = User::in_playground();
        user.enter(fault);
        user.submit("etcdctl put a 1 --endpoints=127.0.0.1:2379");
        user.wait(Micros::from_ms(600));
        assert!(user.is_command_running(), "{fault}");
        assert_eq!(
            user.clock().effective_speed(false),
            Speed::REAL_TIME,
            "{fault}"
        );
    }
}

#[test]
fn healthy_command_is_slowed_down_from_start_to_end() {
    let user = User::in_playground();
    for line in ["put a 1", "get a", "lease grant 60", "del a"] {
        user.submit(line);
        user.wait_until(|| {
            let is_busy = user.read(Session::is_any_shell_busy);
            assert_eq!(user.clock().slowed_for.is_some(), is_busy, "{line}");
            !is_busy
        });
    }
}
