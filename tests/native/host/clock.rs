//! Tests for when virtual time passes, and how fast.

use playground_logic::scene::PlaygroundScene;
use ui_host::host::{Session, Speed, TimeState, initial_session};
use units::{Micros, Term};

use super::user::{SHELL, User};

const SECOND: Micros = Micros::from_secs(1);

#[test]
fn new_session_runs_in_real_time() {
    for user in [User::with_all_options(), User::in_playground()] {
        assert_eq!(user.wait(SECOND), SECOND);
        assert_eq!(user.time_state(), TimeState::Running);
    }
}

#[test]
fn command_on_a_paused_clock_starts_no_election() {
    let user = User::paused_with_all_options();
    user.enter("sim isolate infra1");
    user.submit("etcdctl put k v");
    user.assert_time_stands_still();
    let members = &user.cluster().members;
    assert!(members.iter().all(|member| member.term == Term(2)));
    assert!(user.is_command_running());
}

#[test]
fn run_until_response_gives_up_after_a_minute() {
    let user = User::paused_with_all_options();
    user.submit("etcdctl --endpoints=https://127.0.0.1:2379 watch a");
    let waiting = user.screen().first(".row.waiting");
    waiting.assert_contains("Stepping, so commands wait.");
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
        assert_eq!(user.clock().effective_speed(false), Speed::REAL_TIME);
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
    assert_eq!(user.text_of("time-label"), "Paused as you type");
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
    let user = User::with_all_options();
    user.set_typing(true);
    assert_eq!(user.wait(SECOND), SECOND);
}

#[test]
fn api_command_times_out_on_a_paused_clock_until_a_quorum_returns() {
    let user = User::paused_with_all_options();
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

fn in_paused_playground() -> User {
    let user = User::in_playground();
    user.play_or_pause();
    user.wait_for_clock_to_stop();
    user
}

/// Submits a line, and returns the virtual time for which the paused clock then runs.
#[track_caller]
fn play_out(user: &User, line: &str) -> Micros {
    let start = user.now();
    user.submit(line);
    user.wait_until(|| {
        assert_eq!(user.time_state(), TimeState::Paused);
        !user.clock().is_running()
    });
    user.now().since(start)
}

#[test]
fn paused_playground_plays_out_commands_but_no_idle_time() {
    let user = in_paused_playground();
    assert_eq!(play_out(&user, "echo hello"), Micros::ZERO);
    assert!(play_out(&user, "lease grant 2") < Micros::from_ms(100));
    assert!(user.last_output().contains("granted"));
    user.assert_time_stands_still();
    assert!(user.text_of("time-label").starts_with("Paused "));
    assert_eq!(play_out(&user, "sleep 30").as_secs(), 30);
}

#[test]
fn failover_in_a_scene_plays_out_in_about_three_seconds() {
    let user = User::in_playground();
    let scene = PlaygroundScene::from_name("discovery").expect("the scene exists");
    user.open_scene(scene, initial_session::tour_config());
    user.assert_time_stands_still();
    user.submit("sim kill infra1");
    let mut frames = 0;
    user.wait_until(|| {
        frames += 1;
        !user.clock().is_running()
    });
    assert!((75..=225).contains(&frames), "{frames} frames of 20 ms");
    assert!(matches!(user.read(Session::health).leader, Some(1 | 2)));
    user.assert_time_stands_still();
}

#[test]
fn repaired_member_catches_up_on_a_paused_clock() {
    for (fault, repair) in [
        ("sim kill infra1", "sim restart infra1"),
        ("sim isolate infra1", "sim heal"),
    ] {
        let user = in_paused_playground();
        play_out(&user, fault);
        play_out(&user, "etcdctl put s 1 --endpoints=127.0.0.1:22379");
        assert_eq!(user.last_output(), "OK\n");
        play_out(&user, repair);
        let members = &user.cluster().members;
        assert_eq!(members[0].commit, members[1].commit, "{repair}");
    }
}

#[test]
fn cluster_without_a_quorum_is_settled() {
    let user = in_paused_playground();
    assert!(play_out(&user, "sim kill infra1; sim kill infra2") < Micros::from_secs(2));
}

#[test]
fn endless_command_plays_out_for_ten_seconds() {
    let user = in_paused_playground();
    let elapsed = play_out(&user, "while true; do sleep 1; done");
    assert_eq!(elapsed.as_secs(), 10);
}

#[test]
fn pause_lets_a_request_finish_and_stops_a_sleep() {
    for (line, is_finished) in [("put a 1", true), ("sleep 60", false)] {
        let user = User::in_playground();
        user.submit(line);
        user.wait(Micros::from_ms(20));
        user.play_or_pause();
        user.wait_for_clock_to_stop();
        assert_eq!(!user.is_command_running(), is_finished, "{line}");
    }
}

#[test]
fn commands_wait_while_stepping_until_play() {
    let user = in_paused_playground();
    user.submit("sim pause");
    user.submit("put a 1");
    user.assert_time_stands_still();
    assert!(user.text_of("time-label").starts_with("Stepping "));
    user.play_or_pause();
    assert_eq!(user.time_state(), TimeState::Running);
}

#[test]
fn shared_session_opens_paused_and_answers_commands() {
    let user = User::with_all_options();
    user.open_foreign_session(initial_session::new_session());
    user.assert_time_stands_still();
    play_out(&user, "etcdctl put hello phone");
    assert_eq!(user.last_output(), "OK\n");
}

#[test]
fn undo_ends_the_settling_of_the_undone_fault() {
    let user = in_paused_playground();
    user.submit("sim kill infra1");
    user.wait(Micros::from_ms(200));
    assert!(user.undo());
    user.assert_time_stands_still();
}
