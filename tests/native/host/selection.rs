//! Tests for where the app shows the selection's details.

use playground_logic::Subject;
use ui_base::command::UiCommand;
use units::Micros;

use super::user::User;

#[test]
fn a_members_inspector_has_its_own_keys_and_its_decisions() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    user.enter("sim isolate infra3; etcdctl put color blue");
    user.wait(Micros::from_secs(3));
    user.dispatch(UiCommand::Select(Some(Subject::Member(2))));
    let text = user.screen().by_test_id("selection").text();
    assert!(text.contains("Its keys, at revision 2"), "{text}");
    assert!(text.contains("red") && !text.contains("blue"), "{text}");
    assert!(
        text.contains("Decisions") && text.contains("raft.go"),
        "{text}"
    );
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
    let notes: Vec<_> = notes.iter().filter(|note| !note.is_empty()).collect();
    assert_eq!(notes[..2], ["uncommitted · on 1 of 3", "rev 2"]);
}
