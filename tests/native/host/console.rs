//! How the playground chooses a shell and its endpoints for the user's commands.

use session::Session;
use units::Micros;

use super::user::{SHELL, User};

/// Enters a line at the console's prompt, and waits for a moment.
fn enter(user: &User, line: &str) {
    let shell = user.read(|session| session.prompt_shell().to_owned());
    user.run_or_defer(&shell, vec![line.to_owned()]);
    user.wait(Micros::from_secs(4));
}

fn uses_all_members(user: &User) -> bool {
    user.read(|session| session.uses_all_members(session.prompt_shell()))
}

#[test]
fn the_first_command_records_all_members_and_jobs_inherit_them() {
    let mut user = User::in_playground();
    assert!(user.will_use_all_members(SHELL) && !uses_all_members(&user));
    for line in ["etcdctl watch a", "sim kill infra1", "etcdctl put a 1"] {
        enter(&user, line);
    }
    user.wait_until(|| user.read(Session::console_text).contains("PUT\na\n1\n"));
    user.reload();
    assert!(uses_all_members(&user));
}

#[test]
fn a_fault_button_as_the_first_action_records_all_members_too() {
    let user = User::in_playground();
    user.run_line("sim kill infra1");
    assert!(uses_all_members(&user));
}

#[test]
fn the_default_returns_after_undoing_the_first_command() {
    let user = User::in_playground();
    enter(&user, "etcdctl put a 1");
    assert!(user.undo());
    enter(&user, "etcdctl put a 2");
    assert!(uses_all_members(&user));
}

#[test]
fn the_workbench_and_the_api_keep_one_member() {
    let user = User::with_all_options();
    enter(&user, "etcdctl put a 1");
    assert!(!uses_all_members(&user));

    let user = User::in_playground();
    enter(&user, "etcdctl put a 1");
    let status = user.call_api("etcdctl endpoint status").stdout;
    assert_eq!(String::from_utf8_lossy(&status).lines().count(), 1);
}

#[test]
fn jobs_have_rows_and_both_languages_name_them() {
    let user = User::in_playground();
    for line in [
        "etcdctl lease grant 60",
        "etcdctl lease keep-alive $LEASE",
        "etcdctl watch /svc --prefix",
    ] {
        enter(&user, line);
    }
    assert_eq!(
        user.screen().texts(".learn-client__name"),
        ["you", "Renewing lease A", "Watching /svc"]
    );
    let chinese = user.screen_in(ui_base::i18n::Language::Zh);
    assert_eq!(
        chinese.texts(".learn-client__name"),
        ["你", "为租约 A 续约", "监听 /svc"]
    );
}

#[test]
fn failed_pre_votes_are_shown_only_with_their_explanation() {
    let user = User::in_playground();
    enter(&user, "watch k");
    enter(&user, "sim kill infra1; sim kill infra2");
    let console = || user.screen().first(r#"[role="log"]"#).text();
    assert!(
        console().contains("moved to infra3, and missed nothing"),
        "{}",
        console()
    );
    assert!(!console().contains("pre-vote"), "{}", console());
    let query = session::model::ConsoleQuery::latest(usize::MAX);
    let entries = user.read(|session| session.console(&query)).entries;
    let is_loss = |entry: &&session::model::ConsoleEntry| {
        entry.content.event() == Some(&session::model::Event::MajorityLost)
    };
    let loss = entries.iter().find(is_loss).expect("the quorum is lost");
    user.dispatch(ui_base::command::UiCommand::Explain(Some(
        ui_base::command::ExplanationPath::of_entry(loss.id),
    )));
    assert!(console().contains("pre-vote"), "{}", console());
}

#[test]
fn a_canceled_watch_prints_its_error_under_its_own_name() {
    let user = User::in_playground();
    for line in ["etcdctl watch a", "sim kill infra1; sim kill infra2"] {
        enter(&user, line);
    }
    user.wait_until(|| user.read(Session::console_text).contains("canceled"));
    let entries = user.screen().all(".entry");
    let error = entries
        .iter()
        .find(|entry| entry.text().contains("canceled"));
    let label = error
        .expect("the error has an entry")
        .first(".entry__label");
    label.assert_contains("Watching a");
}
