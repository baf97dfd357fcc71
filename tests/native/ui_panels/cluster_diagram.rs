//! Tests for the cluster diagram: members, messages in flight and partitions.

use std::rc::Rc;

use raft::Role;
use session::view::{self, MessageKind, Power};
use ui_base::{
    drawing::geometry::{links::message_path_between, members::Layout},
    i18n::Strings,
};
use ui_cluster::diagram::flight::FlightPath;
use ui_cluster::stage::{
    layer::{ProtocolLayer, render_layer},
    ring,
};
use units::{Index, Micros, NodeId, Term};

use super::{chinese_strings, count_matches, english_strings, render_html};

/// Returns a member as it appears at 27.218 s.
fn sample_member(name: &str, role: Role) -> view::Member {
    view::Member {
        name: name.to_owned(),
        id: NodeId(0x8211_f1d0_f64f_3269),
        client: "127.0.0.1:2379".to_owned(),
        peer: "127.0.0.1:12380".to_owned(),
        role,
        term: Term(3),
        last_index: Index(28),
        election_elapsed: 9,
        election_timeout: 14,
        tick: Micros::from_ms(100),
        tick_at: Micros::from_ms(27_268),
        heartbeat_at: (role == Role::Leader).then_some(Micros::from_ms(27_310)),
        ..view::Member::default()
    }
}

fn healthy_links(members: usize) -> Vec<view::Link> {
    let pairs = (0..members).flat_map(|from| (0..members).map(move |to| (from, to)));
    let links = pairs.filter(|(from, to)| from != to);
    links
        .map(|(from, to)| view::Link {
            from,
            to,
            ..view::Link::default()
        })
        .collect()
}

/// Returns a three-member cluster led by the second member, with an append message halfway to the
/// first.
pub(super) fn sample_cluster() -> view::Cluster {
    view::Cluster {
        now: Micros::from_ms(27_218),
        leader: Some(1),
        term: Term(3),
        revision: 14,
        voters_up: 3,
        voters: 3,
        members: vec![
            sample_member("infra1", Role::Follower),
            sample_member("infra2", Role::Leader),
            sample_member("infra3", Role::Follower),
        ],
        links: healthy_links(3),
        messages: vec![append_message(4_127, 1, 0)],
        clients: vec![view::Client {
            shell: Some("shell 1".to_owned()),
            title: "shell 1".to_owned(),
            member: Some(0),
            busy: false,
        }],
        rules_off: Vec::new(),
    }
}

fn append_message(id: u64, from: usize, to: usize) -> view::Message {
    view::Message {
        id,
        kind: MessageKind::Append,
        name: "MsgApp",
        from,
        to,
        sent: Micros::from_ms(27_216),
        arrives: Micros::from_ms(27_220),
        lost: None,
        held: None,
        leg: (Micros::from_ms(27_216), 0),
        entries: Some((Index(29), Index(29))),
        terms: vec![(Index(29), Term(2))],
        term: Term(3),
        refuses_vote: false,
        parts: vec![view::MessagePart {
            name: "MsgApp",
            fields: vec![("Index", "28".to_owned())],
        }],
    }
}

fn render_cluster_diagram(view: &view::Cluster, strings: &'static Strings) -> String {
    let layout = Layout::new(view.members.len(), ui_cluster::cluster::DEFAULT_SIZE, 0.0);
    render_html(render_layer(&ProtocolLayer {
        view: Rc::new(view.clone()),
        layout: Rc::new(layout),
        strings,
        ..ProtocolLayer::default()
    }))
}

#[test]
fn members_are_labeled_with_role_and_term_in_both_languages() {
    let html = render_cluster_diagram(&sample_cluster(), english_strings());
    assert!(
        html.contains("aria-label=\"infra1, follower, term 3\""),
        "{html}"
    );
    assert!(html.contains("aria-label=\"infra2, leader, term 3\""));
    assert_eq!(count_matches(&html, "data-testid=\"node-infra"), 3);
    assert!(html.contains("timeout in 500 ms"));
    assert!(html.contains("heartbeat in 92 ms"));
    let html = render_cluster_diagram(&sample_cluster(), chinese_strings());
    assert!(html.contains("aria-label=\"infra2，Leader，任期 3\""));
    assert!(html.contains("500 ms 后超时"));
}

#[test]
fn down_member_is_labeled_down_and_has_no_timer() {
    let mut view = sample_cluster();
    view.members[2].power = Power::Down;
    let html = render_cluster_diagram(&view, english_strings());
    assert!(html.contains("aria-label=\"infra3, down, term 3\""));
    assert_eq!(
        count_matches(&html, "data-timer="),
        2,
        "a ring for each living member"
    );
    assert_eq!(ring::timer_progress(&view.members[2], view.now), None);
}

#[test]
fn message_position_follows_its_time_in_flight() {
    let view = sample_cluster();
    let layout = Layout::new(3, ui_cluster::cluster::DEFAULT_SIZE, 0.0);
    let html = render_cluster_diagram(&view, english_strings());
    assert!(html.contains("aria-label=\"MsgApp entry 29, infra2 to infra1\""));
    assert!(html.contains("data-testid=\"msg-4127\""));
    let half = message_path_between(&layout, 1, 0).point_at(0.5);
    assert!(
        html.contains(&format!("translate({})", half.to_svg_coords())),
        "halfway along its lane"
    );

    let mut lost = append_message(1, 1, 2);
    lost.lost = Some(Micros::from_ms(27_217));
    let at = FlightPath::of_message(&layout, &lost).position(Micros::from_ms(27_500), false);
    assert_eq!(
        at,
        message_path_between(&layout, 1, 2).point_at(0.25),
        "a lost message stays where it was lost"
    );
}

#[test]
fn many_messages_on_one_link_are_drawn_as_one_icon_with_a_count() {
    let mut view = sample_cluster();
    view.messages = (0..40)
        .map(|id| append_message(id, 1, 0))
        .chain([append_message(99, 1, 2)])
        .collect();
    let html = render_cluster_diagram(&view, english_strings());
    assert_eq!(count_matches(&html, "data-testid=\"msg-"), 1);
    assert!(html.contains("40 messages, infra2 to infra1"));
}

#[test]
fn isolated_member_has_one_heal_button_for_all_its_links() {
    let mut view = sample_cluster();
    for link in view
        .links
        .iter_mut()
        .filter(|link| link.from == 2 || link.to == 2)
    {
        link.cut_since = Some(Micros::from_ms(26_400));
        link.lost = 3;
    }
    let html = render_cluster_diagram(&view, english_strings());
    assert_eq!(count_matches(&html, "class=\"wall\""), 1);
    assert!(html.contains("Partition: infra1 infra2 / infra3"), "{html}");
    assert!(html.contains("12 messages lost since 26.400"));
    assert_eq!(count_matches(&html, "data-quorum=\"true\""), 1);
    assert_eq!(count_matches(&html, "data-quorum=\"false\""), 1);
    assert_eq!(count_matches(&html, "data-cut=\"true\""), 4);
    assert_eq!(
        count_matches(&html, "data-link="),
        6,
        "each direction has its menu"
    );
    assert!(render_cluster_diagram(&view, chinese_strings()).contains("自 26.400 起丢失 12 条"));
}

/// Returns a five-member cluster in which the first two members are partitioned from the rest.
fn partitioned_five_member_cluster() -> view::Cluster {
    let mut links = healthy_links(5);
    for link in links
        .iter_mut()
        .filter(|link| (link.from < 2) != (link.to < 2))
    {
        link.cut_since = Some(Micros::from_ms(26_400));
        link.lost = 3;
    }
    let role = |nth| {
        if nth == 3 {
            Role::Leader
        } else {
            Role::Follower
        }
    };
    let names = ["infra1", "infra2", "infra3", "infra4", "infra5"];
    let members = names.iter().enumerate();
    view::Cluster {
        members: members
            .map(|(nth, name)| sample_member(name, role(nth)))
            .collect(),
        links,
        voters: 5,
        ..sample_cluster()
    }
}

#[test]
fn five_member_partition_has_one_heal_button_and_one_caption() {
    let html = render_cluster_diagram(&partitioned_five_member_cluster(), english_strings());
    assert_eq!(count_matches(&html, "class=\"wall\""), 1, "{html}");
    assert_eq!(
        count_matches(&html, ">36 messages lost since 26.400</text>"),
        1
    );
    // The groups need not be neighbors in the diagram.
    let mut view = partitioned_five_member_cluster();
    for link in &mut view.links {
        let sides = [link.from, link.to].map(|member| member % 2);
        link.cut_since = (sides[0] != sides[1]).then_some(Micros::from_ms(26_400));
    }
    let html = render_cluster_diagram(&view, english_strings());
    assert_eq!(count_matches(&html, "class=\"wall-hit\""), 6);
    assert_eq!(count_matches(&html, " lost since 26.400</text>"), 1);
}

#[test]
fn one_way_cut_is_drawn_without_quorum_labels() {
    let mut view = sample_cluster();
    view.links[0].cut_since = Some(Micros::from_ms(26_400));
    let html = render_cluster_diagram(&view, english_strings());
    assert_eq!(count_matches(&html, "class=\"wall\""), 1);
    assert!(html.contains("Cut: infra1 to infra2. cut since 26.400"));
    assert_eq!(
        count_matches(&html, "data-quorum"),
        0,
        "everyone still reaches everyone"
    );
}

#[test]
fn timer_rings_advance_smoothly_between_ticks() {
    let view = sample_cluster();
    // The timer is at 9 of 14 ticks, plus half of the tenth.
    let fraction = ring::timer_progress(&view.members[0], view.now).expect("the timer is running");
    assert!((fraction - 9.5 / 14.0).abs() < 1e-9, "{fraction}");
    let fraction = ring::timer_progress(&view.members[1], view.now).expect("the timer is running");
    assert!(
        (fraction - 0.08).abs() < 1e-9,
        "8 of 100 ms since the last heartbeat: {fraction}"
    );
}
