//! Tests for what the store and cluster diagrams show in a running app.

use session::task::Task;
use ui_host::host::Input;
use units::Micros;

use super::user::{SHELL, User};

fn open_challenge(name: &str) -> User {
    let user = User::on_tour();
    let task = Task::from_name(name).expect("the challenge exists");
    user.switch_session(|_| false, || task.open(None).ok());
    user
}

#[test]
fn challenge_shows_a_lost_disk() {
    let screen = open_challenge("replace-17").screen();
    assert_eq!(screen.texts(".member-condition"), ["no data"]);
}

#[test]
fn challenge_shows_each_database_against_its_quota() {
    let user = open_challenge("full-1");
    assert_eq!(user.text_of("cluster-summary"), "NOSPACE, no puts");
    let sizes = user.output_of(
        r#"etcdctl endpoint status -w json | jq -r '.[0].Status | "\(.dbSize / 1000 | round) / \(.dbSizeQuota / 1000) kB"'"#,
    );
    let screen = user.screen();
    assert_eq!(screen.first(".member-condition").text(), sizes.trim_end());
    assert_eq!(screen.all(".member-condition--bad").len(), 3);
}

#[test]
fn read_marks_the_folded_row_that_holds_its_keys() {
    let user = User::in_playground();
    user.enter("for i in $(seq 20); do etcdctl put /orders/$i x; etcdctl put /users/$i x; done");
    let keys = user.output_of("get /orders/1 --prefix --keys-only");
    assert!(keys.contains("/orders/19"));
    let store = user.screen().by_test_id("store");
    let row = store.first(r#"[data-key="/orders/"]"#);
    assert_eq!(row.attribute("data-open"), Some("false"));
    assert_eq!(row.all(".store-target.read").len(), 1);
    assert_eq!(store.all(".store-target.read").len(), 1);
}

#[test]
fn two_keep_alives_have_different_labels() {
    let user = User::with_all_options();
    let keep_alive = "etcdctl lease keep-alive $(etcdctl lease grant 60 | cut -d' ' -f2)";
    let name = "shell 2".to_owned();
    user.apply(Input::OpenShell { name });
    for shell in [SHELL, "shell 2"] {
        user.type_lines(shell, [keep_alive.to_owned()]);
        user.wait(Micros::from_secs(4));
    }
    let labels = user
        .screen()
        .by_test_id("stage")
        .texts(".learn-client__name");
    let renewals = labels.iter().filter(|label| label.starts_with("Renewing"));
    let letters = Vec::from_iter(renewals.filter_map(|label| label.chars().last()));
    assert_eq!(letters, ['A', 'B'], "{labels:?}");
}

#[test]
fn the_store_says_why_it_is_behind_when_every_member_is_down() {
    let user = User::in_playground();
    user.enter("etcdctl put a 1; sim kill infra1; sim kill infra2; sim kill infra3");
    let caption = user.screen().by_test_id("store-sentence");
    caption.assert_contains("database file. Later writes are in its log");
}
