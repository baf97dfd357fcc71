//! Tests for the playback clock during a rewind, and for actions in the past.

use ui_host::host::{PlaybackClock, Seek, Session};
use units::Micros;

use super::user::{SHELL, User};

/// Returns a user of the Workbench who has rewound a paused session to this time.
fn rewind_to(time: &str) -> User {
    let user = User::paused_with_all_options();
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
    let user = User::with_all_options();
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

fn app_messages(user: &User) -> String {
    user.local_lines()
        .into_iter()
        .map(|local| local.line.text)
        .collect()
}

#[test]
fn branch_past_the_limit_is_refused_until_one_is_deleted() {
    let user = User::paused_with_all_options();
    for _ in 0..256 {
        user.fork();
    }
    let names = || user.read(|session| Vec::from_iter(session.branch_names().map(str::to_owned)));
    assert_eq!((names().len(), names()[1].as_str()), (256, "fork A"));
    assert!(app_messages(&user).contains("sim branch delete NAME"));
    user.submit("sim branch delete fork B");
    user.submit("sim fork mine");
    assert_eq!(names()[1..3], ["fork A", "fork C"]);
    assert_eq!(
        user.read(|session| session.branch_name().to_owned()),
        "mine"
    );
}

#[test]
fn clock_stops_at_a_limit_of_the_session_and_says_so_once() {
    let user = User::paused_with_all_options();
    let script = "sim kill 1\nsim kill 2\nsim kill 3\nend 31535913599s\n";
    user.replace_session(Session::from_script(script).expect("the script replays"));
    for _ in 0..2 {
        user.set_clock(PlaybackClock::play);
        user.wait_for_clock_to_stop();
    }
    assert_eq!(user.now().as_secs(), 31_535_913_600);
    assert_eq!(
        app_messages(&user).matches("1,000 simulated years").count(),
        1
    );
    assert!(Session::from_script(&user.read(Session::script)).is_ok());
}
