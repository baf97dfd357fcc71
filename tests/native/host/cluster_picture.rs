//! Tests for what the playground's cluster picture shows.

use playground_logic::Subject;
use ui_base::{command::UiCommand, i18n::Language};
use ui_cluster::cluster::{ClusterPicture, Props};
use ui_host::{PanelProps, follow::SharedSelection, host::Host};
use units::Micros;

use super::{element::Element, user::User};
use crate::ui_panels::render_component;

const ALL_MEMBERS: &str = "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

fn picture(user: &User) -> Element {
    user.screen().by_test_id("stage")
}

fn labels(user: &User) -> Vec<String> {
    picture(user).texts(".learn-entry-text")
}

fn rows(user: &User) -> Vec<String> {
    picture(user).texts(".learn-client__label")
}

fn select_key(user: &User, key: &'static str) {
    user.dispatch(UiCommand::Select(Some(Subject::latest(key.into()))));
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
fn a_member_shows_its_revision_and_is_marked_while_it_is_behind() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    assert_eq!(labels(&user), ["rev 2"; 3]);
    user.enter("sim isolate infra3");
    user.enter("etcdctl put color blue --endpoints=127.0.0.1:2379");
    user.wait(Micros::from_secs(1));
    assert_eq!(labels(&user), ["rev 3", "rev 3", "rev 2"]);
    let behind = picture(&user).all(r#"[data-behind="true"]"#);
    let names = Vec::from_iter(behind.iter().map(|label| label.attribute("data-read")));
    assert_eq!(names, [Some("infra3")]);
    user.enter("sim kill infra3");
    assert_eq!(labels(&user), ["rev 3", "rev 3"]);
}

#[test]
fn running_members_show_what_a_read_of_the_selected_key_returns() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    select_key(&user, "color");
    assert_eq!(labels(&user), ["color = red"; 3]);
    user.enter("sim kill infra3");
    user.enter(&format!("etcdctl del color {ALL_MEMBERS}"));
    user.wait(Micros::from_secs(1));
    select_key(&user, "color");
    assert_eq!(labels(&user), ["absent", "absent"]);
    user.enter(&format!(
        "etcdctl put color {} {ALL_MEMBERS}",
        "x".repeat(40)
    ));
    user.wait(Micros::from_secs(1));
    select_key(&user, "color");
    assert_eq!(labels(&user), ["from rev 4"; 2]);
}

#[test]
fn a_stuck_write_stands_apart_from_the_label() {
    let user = User::in_playground();
    user.enter("etcdctl put color red");
    user.wait(Micros::from_secs(1));
    user.submit("sim kill infra2; sim kill infra3; etcdctl put color blue");
    user.wait(Micros::from_secs(3));
    assert_eq!(user.cluster().leader, None);
    assert_eq!(labels(&user), ["rev 2", "color = blue"]);
}

#[test]
fn rows_keep_their_order_and_members_their_places_as_clients_come_and_fail_over() {
    let user = User::in_playground();
    let centers = || ["node-infra1", "node-infra2", "node-infra3"].map(|id| center_of(&user, id));
    let before = centers();
    let mut names = vec!["you".to_owned()];
    for index in 0..19 {
        user.enter(&format!("etcdctl watch /services/checkout/{index} &"));
        names.push(format!("Watching /services/checkout/{index}"));
    }
    user.wait(Micros::from_secs(1));
    assert_eq!((rows(&user), centers()), (names.clone(), before.clone()));
    picture(&user).assert_contains("Scroll for 13 more");
    user.enter("sim kill infra1");
    user.wait(Micros::from_secs(8));
    assert_eq!((rows(&user), centers()), (names, before));
}

#[test]
fn a_client_whose_only_member_is_down_is_reconnecting() {
    let user = User::in_playground();
    user.submit("ETCDCTL_ENDPOINTS=127.0.0.1:32379 etcdctl watch a");
    user.wait(Micros::from_secs(1));
    user.run_lines(vec!["sim kill infra3".to_owned()]);
    user.wait(Micros::from_secs(1));
    assert_eq!(rows(&user), ["you", "Watching a reconnecting"]);
}

#[test]
fn messages_adds_timers_and_moves_nothing() {
    let user = User::in_playground();
    user.enter("etcdctl watch a &");
    user.enter("sim kill infra3; sim skew infra2 +2s");
    let [plain, detailed] = [false, true].map(|shows_protocol| {
        Element::document(render_component::<ClusterPicture>(Props {
            is_log_shown: false,
            pane: PanelProps {
                host: Host::clone(&user),
                words: Language::En.strings(),
                follow: SharedSelection::default(),
            },
            staging: None,
            is_playground: true,
            shows_protocol,
        }))
    });
    let look = |picture: &Element| {
        let lines = [".client-thread", ".learn-wire"].map(|class| {
            let path = |line: &Element| line.attribute("d").map(str::to_owned);
            Vec::from_iter(picture.all(class).iter().map(path))
        });
        (
            lines,
            picture.texts(".learn-entry-text"),
            picture.texts(".learn-client"),
        )
    };
    assert_eq!(look(&detailed), look(&plain));
    assert_eq!(
        [&plain, &detailed].map(|picture| picture.all(".ring").len()),
        [0, 2]
    );
    let member = detailed.by_test_id("node-infra2");
    let label = member.attribute("aria-label");
    assert_eq!(label, Some("infra2, follower, term 2, clock +2s"));
}

#[test]
fn branch_of_a_transaction_is_left_to_the_console() {
    let user = User::in_playground();
    user.enter(r#"printf 'value("a") = "1"\n\nput a 2\n\nput a 3\n\n' | etcdctl txn"#);
    user.wait(Micros::from_secs(1));
    assert_eq!(user.revision(), 2);
    assert_eq!(labels(&user), ["rev 2"; 3]);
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
        "No quorum: requests need 2 of 3 members"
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
