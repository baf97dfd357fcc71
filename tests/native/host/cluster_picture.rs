//! Tests for what the playground's cluster picture shows.

use units::Micros;

use super::{element::Element, user::User};

const ALL_MEMBERS: &str = "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

fn picture(user: &User) -> Element {
    user.screen().by_test_id("stage")
}

fn labels(user: &User) -> Vec<String> {
    picture(user).texts(".learn-entry-text")
}

/// Returns the point at which each client's line ends.
fn line_ends(user: &User) -> Vec<String> {
    let end = |line: &Element| Some(line.attribute("d")?.split_once('L')?.1.to_owned());
    picture(user)
        .all(".client-thread")
        .iter()
        .filter_map(end)
        .collect()
}

fn center_of(user: &User, member: &str) -> String {
    let shape = picture(user).by_test_id(member).first(".learn-shape");
    match shape.attribute("transform") {
        Some(transform) => transform.replace("translate(", "").replace(')', ""),
        None => ["cx", "cy"]
            .map(|name| shape.attribute(name).unwrap_or_default())
            .join(" "),
    }
}

#[test]
fn running_members_show_what_a_read_returns_through_an_election() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    assert_eq!(labels(&user), ["color = red"; 3]);
    user.enter("sim kill infra1");
    assert_eq!(labels(&user), ["color = red"; 2]);
    user.wait_until(|| user.cluster().leader.is_some());
    user.wait(Micros::from_secs(3));
    assert_eq!(labels(&user), ["color = red"; 2]);
    user.enter(&format!("etcdctl put color blue {ALL_MEMBERS}"));
    user.wait(Micros::from_secs(1));
    assert_eq!(labels(&user), ["color = blue"; 2]);
    user.enter(&format!("etcdctl del color {ALL_MEMBERS}"));
    user.wait(Micros::from_secs(1));
    assert_eq!(labels(&user), ["no color"; 2]);
}

#[test]
fn a_pending_write_stands_apart_from_the_value_that_a_read_returns() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    user.submit("sim kill infra2; sim kill infra3; etcdctl put color blue");
    user.wait(Micros::from_secs(3));
    assert_eq!(user.cluster().leader, None);
    assert_eq!(labels(&user), ["color = red", "color = blue"]);
}

#[test]
fn a_key_that_does_not_fit_keeps_its_last_segments() {
    let user = User::in_playground();
    user.enter("etcdctl put /services/checkout/web/1 10.0.0.3");
    user.wait(Micros::from_secs(1));
    assert_eq!(labels(&user), ["…/web/1 = 10.0.0.3"; 3]);
}

#[test]
fn branch_of_a_transaction_is_left_to_the_console() {
    let user = User::in_playground();
    user.enter(r#"printf 'value("a") = "1"\n\nput a 2\n\nput a 3\n\n' | etcdctl txn"#);
    user.wait(Micros::from_secs(1));
    assert_eq!(user.revision(), 2);
    assert_eq!(labels(&user), ["a = 3"; 3]);
    assert_eq!(
        user.text_of("cluster-summary"),
        "3 of 3 connected, 2 needed"
    );
}

#[test]
fn footer_names_a_lost_quorum_and_keeps_its_buttons() {
    let user = User::in_playground();
    assert_eq!(
        picture(&user).texts("button"),
        ["Messages", "Kill the leader"]
    );
    user.enter("sim kill infra1; sim kill infra2");
    assert_eq!(
        user.text_of("cluster-summary"),
        "No quorum: writes need 2 of 3 servers"
    );
    assert_eq!(
        picture(&user).texts("button"),
        ["Messages", "Repair everything", "Kill the leader"]
    );
}

#[test]
fn watch_moves_to_another_member_and_the_user_keeps_their_own_endpoint() {
    let user = User::in_playground();
    user.enter("export ETCDCTL_ENDPOINTS=127.0.0.1:2379");
    user.submit("ETCDCTL_ENDPOINTS=127.0.0.1:22379,127.0.0.1:32379 etcdctl watch a");
    user.wait(Micros::from_secs(2));
    let ends_at = |member: &str| ["node-infra1", member].map(|each| center_of(&user, each));
    let (first, other) = match line_ends(&user) == ends_at("node-infra2") {
        true => ("infra2", "infra3"),
        false => ("infra3", "infra2"),
    };
    assert_eq!(line_ends(&user), ends_at(&format!("node-{first}")));
    user.run_lines(vec![format!("sim kill {first}")]);
    user.wait(Micros::from_secs(8));
    assert_eq!(line_ends(&user), ends_at(&format!("node-{other}")));
}
