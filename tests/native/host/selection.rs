//! Tests for where the app shows the selection's details.

use playground_logic::Subject;
use ui_base::{
    command::{InspectorTab, LayoutCommand, UiCommand},
    platform::route::Mode,
};
use units::Micros;

use super::user::User;

fn details(user: &User) -> String {
    user.screen()
        .by_test_id("inspector")
        .by_test_id("selection")
        .text()
}

#[test]
fn revisions_tab_shows_the_latest_key_until_another_is_selected() {
    let user = User::open(Mode::Workbench);
    user.dispatch(LayoutCommand::SelectTab(InspectorTab::Revisions));
    user.enter("etcdctl put first 1; etcdctl put second 2");
    assert!(details(&user).contains("second"));

    user.dispatch(UiCommand::Select(Some(Subject::Key {
        key: "first".into(),
        revision: Some(2),
    })));
    assert!(details(&user).contains("first"));
    assert_eq!(user.text_of("health-revision"), "r3");
}

#[test]
fn a_members_log_counts_the_holders_of_an_entry_that_others_lack() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    user.submit("sim kill infra2; sim kill infra3; etcdctl put color blue");
    user.wait(Micros::from_secs(1));
    user.dispatch(UiCommand::Select(Some(Subject::Member(0))));
    let notes = user.screen().by_test_id("selection").texts("small");
    assert_eq!(notes[..2], ["uncommitted · on 1 of 3", "rev 2"]);
}
