//! Tests for the suggested next command. Each suggestion works and leads to the next until all
//! topics are covered.

use lesson::LessonLine;
use session::{
    Session,
    play::{self, Reason, SuggestedCommand},
    view::LineKind,
};
use units::Micros;

use super::{SHELL, advance, ready_session, submit};

/// Submits a command line and waits for it to finish.
fn run_to_completion(session: &mut Session, line: &str) {
    submit(session, SHELL, line);
    wait_until_idle(session);
}

fn wait_until_idle(session: &mut Session) {
    for _ in 0..20_000 {
        if !session.is_any_shell_busy() {
            return;
        }
        advance(session, Micros::from_ms(1));
    }
    panic!("it does not end")
}

/// Runs a suggested command the way the web app does.
fn run_suggestion(session: &mut Session, next: &SuggestedCommand) {
    let line = LessonLine {
        shell: Some(next.beside.as_deref().unwrap_or(SHELL).to_owned()),
        text: next.line.clone(),
        ..LessonLine::default()
    };
    for input in play::inputs_for_command(&line, session) {
        session.apply_input(input).expect(&next.line);
    }
    wait_until_idle(session);
}

fn follow_all_suggestions(session: &mut Session) -> Vec<Reason> {
    let mut reasons = Vec::new();
    while let Some(next) = session.suggest_next_command(SHELL) {
        assert!(!reasons.contains(&next.reason), "{next:?} comes again");
        run_suggestion(session, &next);
        reasons.push(next.reason);
    }
    reasons
}

#[test]
fn suggestions_cover_every_topic_once_in_order() {
    let mut session = ready_session();
    assert_eq!(
        session.suggest_next_command(SHELL),
        None,
        "nothing is written yet"
    );
    run_to_completion(&mut session, "etcdctl put hello world");
    let all = [
        Reason::Read,
        Reason::Grant,
        Reason::Attach,
        Reason::Watch,
        Reason::Again,
        Reason::Old,
        Reason::Kill,
        Reason::Survived,
        Reason::Restart,
    ];
    assert_eq!(follow_all_suggestions(&mut session), all);
    advance(&mut session, Micros::from_secs(45));
    assert_eq!(session.suggest_next_command(SHELL), None);
    let ended = session.leases().ended.expect("the lease has expired");
    assert_eq!(ended.keys, ["session"]);
}

#[test]
fn suggestions_avoid_a_member_that_is_down() {
    for setup in ["true", "export ETCDCTL_ENDPOINTS=127.0.0.1:2379"] {
        let mut session = ready_session();
        for line in [setup, "etcdctl put hello world", "sim kill infra1"] {
            run_to_completion(&mut session, line);
        }
        advance(&mut session, Micros::from_secs(4));
        let reasons = follow_all_suggestions(&mut session);
        assert!(reasons.contains(&Reason::Read), "{setup}: {reasons:?}");
        let lines = session.shell_lines_from(SHELL, 0);
        let error = lines.iter().find(|line| line.kind == LineKind::Err);
        assert_eq!(error.map(|line| &line.text), None, "{setup}");
    }
}

#[test]
fn suggestions_skip_what_the_user_already_did() {
    let mut session = ready_session();
    for line in [
        "put own 1",
        "put own 2",
        "get --prefix own",
        "get own --rev=2",
        "lease grant 60 && put tmp 1 --lease=$LEASE",
        "sim kill infra2",
        "sim restart infra2",
    ] {
        run_to_completion(&mut session, line);
    }
    assert_eq!(follow_all_suggestions(&mut session), [Reason::Watch]);
}
