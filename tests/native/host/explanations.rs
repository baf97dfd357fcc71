//! Tests for *Why?*: where it is offered, what it opens, and what closes it.

use session::Seek;
use ui_base::{
    command::{ExplanationPath, UiCommand},
    i18n::Language,
};
use ui_host::{effect::Owner, host::Session};
use units::Micros;

use super::{
    lessons::finish_step,
    user::{User, lesson_text},
};

fn latest_entry(user: &User) -> ExplanationPath {
    ExplanationPath::of_entry(user.read(Session::next_entry_id) - 1)
}

fn explain_latest(user: &User) {
    assert!(user.try_dispatch(UiCommand::Explain(Some(latest_entry(user)))));
}

#[test]
fn explanation_is_an_ordered_list_under_its_answer() {
    let user = User::in_playground();
    user.enter("put '<b>' 1");
    explain_latest(&user);
    let panel = user.screen().by_test_id("why");
    panel.first("h2").assert_contains("put '<b>' 1");
    panel
        .first("h3")
        .assert_contains("committed it once 2 of 3 voting members had confirmed it");
    let steps = panel.first("ol").texts("li");
    assert_eq!(steps.len(), 7, "{steps:?}");
    assert!(steps[0].contains("infra1: leader"), "{steps:?}");
    assert!(!panel.text().contains("MsgApp"));

    user.dispatch(UiCommand::ToggleProtocol);
    let panel = user.screen_in(Language::Zh).by_test_id("why");
    for text in ["MsgApp", "fsync", "把请求追加到日志"] {
        panel.assert_contains(text);
    }
}

#[test]
fn only_entries_with_a_request_or_a_cluster_event_have_the_button() {
    let user = User::in_playground();
    for (line, buttons) in [
        ("echo a", 0),
        ("get a", 1),
        ("sim kill infra2", 1),
        ("sim kill infra3", 2),
    ] {
        user.enter(line);
        assert_eq!(user.screen().all(".entry__why").len(), buttons, "{line}");
    }
    user.enter("echo b");
    assert!(!user.try_dispatch(UiCommand::Explain(Some(latest_entry(&user)))));
}

#[test]
fn time_waits_until_a_command_or_a_seek_closes_the_explanation() {
    let user = User::in_playground();
    user.enter("put a 1");
    explain_latest(&user);
    let panel = user.claim(Owner::Explanation);
    user.assert_time_stands_still();
    drop(panel);

    user.enter("put a 2");
    assert_eq!(user.ui().explanation(), None);
    explain_latest(&user);
    user.seek(Seek::To(Micros::from_secs(1)));
    assert_eq!(user.ui().explanation(), None);
}

#[test]
fn leaving_a_cause_returns_to_the_explanation_that_linked_to_it() {
    let user = User::in_playground();
    user.enter("put a 1");
    let path = latest_entry(&user);
    user.dispatch(UiCommand::Explain(Some(path.clone().with_cause(3))));
    for expected in [Some(&path), None] {
        assert!(user.try_dispatch(UiCommand::LeaveExplanation));
        assert_eq!(user.ui().explanation(), expected);
    }
    assert!(!user.try_dispatch(UiCommand::LeaveExplanation));
}

#[test]
fn path_round_trips_through_its_text() {
    let path = ExplanationPath {
        entry: 12,
        request: Some(3),
        causes: vec![5, 0],
        ..ExplanationPath::of_entry(0)
    };
    assert_eq!(
        (path.to_string().as_str(), "12r3.5.0".parse()),
        ("12r3.5.0", Ok(path))
    );
    for text in [
        "",
        "r1",
        "1r",
        "1.",
        "-1",
        "1.x",
        "1-",
        "1-crash",
        "1-edit-2-edit",
        &format!("1{}", ".0".repeat(17)),
    ] {
        assert!(text.parse::<ExplanationPath>().is_err(), "{text}");
    }
}

#[test]
fn lesson_shows_its_explanation_once_the_step_has_finished() {
    for (name, step, texts) in [
        (
            "core-elections",
            1,
            &[
                "infra3 asked before it, but was refused",
                "infra2 refused infra3’s pre-vote request: the candidate’s log",
            ][..],
        ),
        (
            "core-partitions",
            1,
            &["no majority without infra2, infra3", "gave up after 5 s"],
        ),
        (
            "core-partitions",
            2,
            &["The request had no effect", "infra1 discarded the entry"],
        ),
        ("core-leases", 2, &["TTL of 20 s", "last renewal"]),
    ] {
        let user = User::on_tour();
        user.open_lesson(&lesson_text(name), step);
        assert!(user.screen().all(".sequence").is_empty(), "{name}");
        finish_step(&user);
        let explanation = user.screen().by_test_id("explanation");
        for text in texts {
            explanation.assert_contains(text);
        }
    }
}

#[test]
fn task_offers_no_explanation() {
    for (step, is_offered) in [(2, true), (3, false)] {
        let user = User::on_tour();
        user.open_lesson(&lesson_text("core-leases"), step);
        user.enter("put a 1");
        user.dispatch(UiCommand::Explain(Some(latest_entry(&user))));
        let screen = user.screen();
        assert_eq!(
            [".entry__why", ".why"].map(|part| !screen.all(part).is_empty()),
            [is_offered; 2]
        );
        user.report_playground(true);
        assert!(!user.allows_explanations());
    }
}
