//! Tests for *What if…* and *Would it always?*: where they are offered, and where they lead.

use ui_base::{
    command::{ExplanationPath, UiCommand, WhatIf},
    i18n::Language,
};
use ui_host::host::Session;

use super::user::{User, lesson_text};

/// Runs a command, and returns the path of its entry.
fn run(user: &User, line: &str) -> ExplanationPath {
    let entry = user.read(Session::next_entry_id);
    user.enter(line);
    ExplanationPath::of_entry(entry)
}

fn ask(user: &User, path: &ExplanationPath, what_if: WhatIf) -> bool {
    user.try_dispatch(UiCommand::Explain(Some(
        path.clone().with_what_if(Some(what_if)),
    )))
}

#[test]
fn a_comparison_leaves_the_session_alone_and_back_returns_to_the_open_explanation() {
    let user = User::in_playground();
    let (put, get) = (run(&user, "put a '<b>'"), run(&user, "get a"));
    user.dispatch(UiCommand::Explain(Some(get.clone())));
    let hash = user.read(Session::hash);
    assert!(
        ask(&user, &put, WhatIf::Removed)
            && ask(&user, &put, WhatIf::Replaced(Some("put a 2".to_owned())))
    );
    let panel = user.screen().by_test_id("comparison");
    panel.first("h2").assert_contains("What if: with put a 2");
    panel
        .first("h3")
        .assert_contains("get a prints 2 instead of <b>.");
    user.screen_in(Language::Zh)
        .by_test_id("comparison")
        .assert_contains("而不是");
    assert!(user.try_dispatch(UiCommand::LeaveExplanation));
    assert_eq!(
        (user.ui().explanation(), user.read(Session::hash)),
        (Some(&get), hash)
    );
    assert_eq!(user.read(|session| session.branch_names().len()), 1);
}

#[test]
fn a_url_has_no_command_text_and_reopens_the_stored_edit() {
    let user = User::in_playground();
    let put = run(&user, "put a 1");
    assert!(!ask(&user, &put, WhatIf::Replaced(None)));
    ask(
        &user,
        &put,
        WhatIf::Replaced(Some("put a secret".to_owned())),
    );
    let open = user.ui().explanation().cloned().expect("it is open");
    assert_eq!(open.to_string(), format!("{}-edit", put.entry));
    user.dispatch(UiCommand::Explain(None));
    assert_eq!(user.edit_for_script(), "");
    user.dispatch(UiCommand::Explain(open.to_string().parse().ok()));
    assert_eq!(user.ui().explanation(), Some(&open));
}

#[test]
fn a_write_has_a_crash_column_whose_rows_can_be_played() {
    let user = User::in_playground();
    let put = run(&user, "put a 1");
    ask(&user, &put, WhatIf::Crashes);
    let cells = user.screen().by_test_id("why").texts(".crash");
    assert!(
        cells[1].contains("before sending") && cells[1].ends_with("Error · lost"),
        "{cells:?}"
    );
    ask(&user, &put, WhatIf::Crash(1));
    let panel = user.screen().by_test_id("comparison");
    panel
        .first("h2")
        .assert_contains("infra1 crashes after appending, before sending copies");
    panel.assert_contains("At this point, a does not exist.");
    user.dispatch(UiCommand::LeaveExplanation);
    assert_eq!(
        user.ui()
            .explanation()
            .and_then(|path| path.what_if.clone()),
        Some(WhatIf::Crashes)
    );
}

#[test]
fn a_lesson_offers_no_what_if() {
    for step in [2, 3] {
        let user = User::on_tour();
        user.open_lesson(&lesson_text("core-leases"), step);
        let put = run(&user, "put a 1");
        assert!(!ask(&user, &put, WhatIf::Removed));
        ask(&user, &put, WhatIf::Crashes);
        let screen = user.screen();
        assert!(
            [".entry__what-if", ".crash", ".why__questions"]
                .iter()
                .all(|part| screen.all(part).is_empty())
        );
    }
}

#[test]
fn a_comparison_draws_both_stores_with_the_keys_that_differ() {
    let user = User::in_playground();
    let put = run(&user, "put a 1");
    user.enter("for i in $(seq 40); do etcdctl put k$i x; done");
    ask(&user, &put, WhatIf::Replaced(Some("put a 2".to_owned())));
    let panel = user.screen().by_test_id("comparison");
    assert_eq!(panel.texts(".store-key"), ["a", "a"]);
    assert_eq!(panel.texts(".store-text"), ["1", "2"]);
    panel.assert_contains("Showing only the keys that differ.");
}
