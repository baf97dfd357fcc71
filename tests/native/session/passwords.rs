//! Tests that a shared session has no password that its sender could not see, and the same results.

use super::*;
use etcd::api::{AuthUserAddRequest, AuthenticateRequest};
use prost::Message as _;
use session::{ExternalAction, ExternalCall, Seek, script::Playback};

fn session_after(lines: &[&str]) -> Session {
    let mut session = ready_session();
    for line in lines {
        submit(&mut session, SHELL, line);
        advance(&mut session, Micros::from_secs(1));
    }
    session
}

/// Returns the script that a recipient gets, and the session that it replays into.
fn share(session: &Session) -> (String, Session) {
    let script = session.without_passwords().script();
    let mut playback = Playback::new(&script).expect("the script parses");
    assert_eq!(playback.play_next_events(u64::MAX), Ok(true));
    assert!(!playback.has_hash_mismatch());
    (script, playback.into_session())
}

fn with_root(password: &str, later: &[&str]) -> Session {
    let setup = [
        "put k v",
        "user add root",
        password,
        password,
        "user grant-role root root",
        "auth enable",
    ];
    session_after(&[&setup, later].concat())
}

#[test]
fn right_password_still_logs_in_and_a_wrong_one_still_fails() {
    let login = "etcdctl --user root get k";
    let session = with_root(
        "hunter2",
        &[
            login,
            "hunter2",
            login,
            "hunter3",
            login,
            "password-1",
            login,
            "",
        ],
    );
    let (script, received) = share(&session);
    assert!(!script.contains("hunter"), "{script}");
    let text = terminal_text(&received);
    assert_eq!(text, terminal_text(&session));
    assert_eq!(text.matches("\nk\nv\n").count(), 1, "{text}");
    assert_eq!(
        text.matches("Error: etcdserver: authentication failed")
            .count(),
        2,
        "{text}"
    );
    assert_ne!(
        received.hash(),
        session.hash(),
        "the hash would confirm a guess"
    );
    assert!(
        session.script().contains("$ hunter2\n"),
        "the user's own copy is unchanged"
    );
}

#[test]
fn password_that_a_later_command_repeats_is_replaced_there_too() {
    let session = with_root(
        "root",
        &[
            "etcdctl --user root:root put a 1",
            "etcdctl --user=root --password='root' get a",
        ],
    );
    let (script, received) = share(&session);
    assert!(script.contains("--user root:password-1 put"), "{script}");
    assert!(script.contains("--password='password-1' get") && !script.contains("$ root\n"));
    assert!(
        terminal_text(&received).ends_with("\na\n1\n"),
        "{}",
        terminal_text(&received)
    );
}

#[test]
fn word_that_only_looks_like_the_password_stays() {
    let get = "etcdctl --endpoints=127.0.0.1:2379 --user root get k";
    let (script, received) = share(&with_root("2379", &[get, "2379"]));
    assert!(
        script.contains(get) && !script.contains("$ 2379\n"),
        "{script}"
    );
    assert!(terminal_text(&received).ends_with("\nk\nv\n"));
}

#[test]
fn password_stays_only_if_a_visible_command_depends_on_it() {
    let session = with_root(
        "hunter2",
        &[
            "P=hunter2",
            "etcdctl --user root:$P get k",
            "etcdctl --user root get k",
            "other",
        ],
    );
    let (_, received) = share(&session);
    assert_eq!(received.hidden_passwords(), ["hunter2", "password-2"]);
    assert_eq!(terminal_text(&received), terminal_text(&session));
}

#[test]
fn passwords_in_pieces_in_pastes_in_the_future_and_on_other_branches_are_replaced() {
    let mut session = session_after(&["user add ann"]);
    for text in ["hun", "ter2\nhunter2\r\n"] {
        let (shell, text) = (SHELL.to_owned(), text.to_owned());
        assert_eq!(session.apply_input(Input::Stdin { shell, text }), Ok(()));
    }
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(session.navigate(Navigation::Fork { name: None }), Ok(()));
    for line in ["user add bob", "swordfish\nswordfish"] {
        submit(&mut session, SHELL, line);
        advance(&mut session, Micros::from_secs(1));
    }
    assert_eq!(session.seek(Seek::To(Micros(1))), Ok(()));
    let (script, mut received) = share(&session);
    assert!(
        ["hun", "ter2", "swordfish"]
            .iter()
            .all(|part| !script.contains(part)),
        "{script}"
    );
    assert_eq!(received.seek(Seek::Now), Ok(()));
    assert_eq!(stdout_of(&mut received, "user list"), "ann\nbob\n");
}

#[test]
fn external_clients_passwords_are_replaced() {
    let mut session = ready_session();
    let (name, password) = ("root".to_owned(), "hunter2".to_owned());
    let add = AuthUserAddRequest {
        name: name.clone(),
        password: password.clone(),
        ..Default::default()
    };
    let login = AuthenticateRequest { name, password };
    let calls = [
        ("etcdserverpb.Auth/UserAdd", add.encode_to_vec()),
        ("etcdserverpb.Auth/Authenticate", login.encode_to_vec()),
        (
            "POST /v3/auth/authenticate",
            br#"{"name":"root","password":"hunter2"}"#.to_vec(),
        ),
    ];
    for (call, (method, message)) in (1..).zip(calls) {
        let action = ExternalAction::Call(ExternalCall {
            endpoint: "127.0.0.1:2379".to_owned(),
            method: method.to_owned(),
            message: Some(message.into()),
            ..ExternalCall::default()
        });
        assert_eq!(
            session.apply_input(Input::External { call, action }),
            Ok(())
        );
        advance(&mut session, Micros::from_secs(1));
    }
    run(&mut session, "user grant-role root root; auth enable");
    let (script, mut received) = share(&session);
    assert_eq!(
        (
            script.matches("password-1").count(),
            script.matches("hunter2").count()
        ),
        (3, 0)
    );
    assert_eq!(
        stdout_of(&mut received, "etcdctl --user root:password-1 put a 1"),
        "OK\n"
    );
}
