//! Tests for the playback clock during a rewind, and for actions in the past.

use ui_base::platform::route::Mode;
use ui_host::host::{PlaybackClock, Seek, Session};
use units::Micros;

use super::user::{SHELL, User};

/// Returns a user of the Workbench who has rewound a paused session to this time.
fn rewind_to(time: &str) -> User {
    let user = User::in_paused_workbench();
    user.advance(Micros::from_secs(3));
    user.submit(&format!("sim seek {time}"));
    assert!(user.is_in_past());
    user
}

#[test]
fn fault_typed_in_the_past_forks_at_that_moment_and_starts_no_clock() {
    let user = rewind_to("2.1s");
    user.submit("sim cut infra2 '>' infra3");
    assert!(!user.is_in_past());
    user.assert_time_stands_still();
    assert_eq!(user.now(), Micros::from_ms(2_100));

    user.submit("etcdctl put k v");
    assert!(user.is_blocked_by_pause(SHELL));
    user.assert_time_stands_still();
    user.submit("sim seek 1.9s");
    assert!(
        user.is_in_past(),
        "a clock command does not wait behind the put"
    );
}

#[test]
fn fault_from_a_menu_forks_only_once_the_user_agrees() {
    let user = rewind_to("1.9s");
    user.run_line("sim kill infra3");
    assert!(user.is_in_past());
    user.screen()
        .first(".console__question")
        .assert_contains("sim kill infra3");

    user.fork_and_run_deferred();
    assert!(!user.is_in_past());
    assert!(user.text_of("health-quorum").ends_with("2/3"));
    user.assert_time_stands_still();
}

#[test]
fn returning_to_the_present_discards_the_offer_to_fork() {
    let user = rewind_to("1.9s");
    user.run_line("sim kill infra3");
    user.seek(Seek::Now);
    user.fork_and_run_deferred();
    assert_eq!(user.read(|session| session.branch_names().len()), 1);
    assert_eq!(user.read(Session::health).reachable_voter_count(), 3);
}

#[test]
fn returning_to_the_present_resumes_only_a_clock_that_was_playing() {
    let user = User::open(Mode::Workbench);
    for was_playing in [true, false] {
        user.step_through_history(false);
        assert!(user.is_in_past());
        user.assert_time_stands_still();
        user.seek(Seek::Now);
        assert!(!user.is_in_past());
        assert_eq!(user.wait(Micros::from_secs(1)) > Micros::ZERO, was_playing);

        assert_eq!(user.output_of("etcdctl put k v"), "OK\n");
        user.set_clock(PlaybackClock::pause);
    }
}
