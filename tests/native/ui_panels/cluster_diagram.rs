//! Tests for what *Messages* adds to the cluster picture: messages in flight and timers.

use raft::Role;
use session::view::{self, MessageKind, Power};
use ui_base::drawing::geometry::{links::message_path_between, members::Layout};
use ui_cluster::{
    cluster::DEFAULT_SIZE,
    diagram::{flight::FlightPath, overlay::Overlay},
    protocol::{
        message::{MessageLayer, render_messages},
        ring,
    },
};
use units::{Index, Micros, NodeId, Term};
use yew::{Callback, NodeRef};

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

fn draw_messages(view: &view::Cluster) -> String {
    let layer = MessageLayer {
        view,
        layout: &Layout::new(view.members.len(), DEFAULT_SIZE, 0.0),
        taken: &[],
        strings: english_strings(),
        followed: None,
        is_running: false,
        open: Overlay::Nothing,
        on_action: &Callback::noop(),
    };
    render_html(render_messages(&layer, &NodeRef::default()))
}

#[test]
fn only_a_running_follower_counts_down_to_its_timeout() {
    let mut view = sample_cluster();
    view.members[2].power = Power::Down;
    let timers = [0, 1, 2].map(|member| ring::describe_timer(&view, member, english_strings()));
    assert_eq!(timers, [Some("timeout in 500 ms".to_owned()), None, None]);
    let chinese = ring::describe_timer(&view, 0, chinese_strings());
    assert_eq!(chinese.as_deref(), Some("500 ms 后超时"));
    assert_eq!(ring::timer_progress(&view.members[2], view.now), None);
}

#[test]
fn message_position_follows_its_time_in_flight() {
    let view = sample_cluster();
    let layout = Layout::new(3, DEFAULT_SIZE, 0.0);
    let html = draw_messages(&view);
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
    let html = draw_messages(&view);
    assert_eq!(count_matches(&html, "data-testid=\"msg-"), 1);
    assert!(html.contains("40 messages, infra2 to infra1"));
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
