//! Tests for injecting network faults in the cluster diagram: drawing a line across links, and the
//! menus of links and messages.

use session::view::{self, Power};
use sim::Delay;
use ui_base::drawing::geometry::{
    Point,
    cut::{connected_groups, crossed_links},
    links::message_path_between,
    members::Layout,
};
use ui_cluster::diagram::cut_gesture::{plan_link_cuts_for_dragged_line, render_cut_preview};
use ui_cluster::diagram::{
    link_menu::render_link_menu,
    message_menu::render_message_menu,
    node_menu::render_member_menu,
    overlay::{MenuContext, Overlay},
    partition_dialog::render_partition_dialog,
};
use units::Micros;
use yew::{Callback, Html, NodeRef};

use super::{
    chinese_strings, cluster_diagram::sample_cluster, count_matches, english_strings, render_html,
};

fn three_member_layout() -> Layout {
    Layout::new(3, ui_cluster::cluster::DEFAULT_SIZE, 0.0)
}

/// Returns the end points of a line that crosses both links of the third member.
fn line_isolating_third_member() -> (Point, Point) {
    let layout = three_member_layout();
    let (one, other) = (
        message_path_between(&layout, 0, 2).point_at(0.7),
        message_path_between(&layout, 1, 2).point_at(0.7),
    );
    let beyond = |from: Point, to: Point| from.lerp(to, 1.4);
    (beyond(other, one), beyond(one, other))
}

fn cut_links(view: &mut view::Cluster, pairs: &[(usize, usize)]) {
    for link in &mut view.links {
        if pairs.contains(&(link.from, link.to)) {
            link.cut_since = Some(Micros::from_ms(26_400));
        }
    }
}

/// Returns the HTML of a menu in English and in Chinese. `open` says which menu is open, and `draw`
/// renders it.
fn render_menu_in_both_languages(
    open: Overlay,
    draw: impl Fn(&MenuContext<'_>) -> Html,
) -> [String; 2] {
    [english_strings(), chinese_strings()].map(|strings| {
        let (stage, on_act) = (NodeRef::default(), Callback::noop());
        render_html(draw(&MenuContext {
            in_challenge: false,
            open,
            strings,
            stage: &stage,
            on_action: &on_act,
        }))
    })
}

#[test]
fn drawn_line_selects_only_the_links_it_crosses() {
    let layout = three_member_layout();
    let (a, b) = line_isolating_third_member();
    assert_eq!(crossed_links(&layout, a, b), [(0, 2), (1, 2)]);
    let (low, high) = (Point::new(0.0, 0.0), Point::new(1.0, 300.0));
    assert_eq!(
        crossed_links(&layout, low, high),
        [],
        "it stays beside all links"
    );
    let middle = message_path_between(&layout, 0, 1).point_at(0.5);
    let one = crossed_links(
        &layout,
        middle.translated(-15.0, -15.0),
        middle.translated(15.0, 15.0),
    );
    assert_eq!(one, [(0, 1)]);
}

#[test]
fn partition_groups_are_the_connected_components() {
    let is_cut = |pairs: &'static [(usize, usize)]| {
        move |a: usize, b: usize| pairs.contains(&(a.min(b), a.max(b)))
    };
    assert_eq!(connected_groups(3, is_cut(&[])), [vec![0, 1, 2]]);
    assert_eq!(connected_groups(3, is_cut(&[(0, 1)])), [vec![0, 1, 2]]);
    assert_eq!(
        connected_groups(3, is_cut(&[(0, 1), (0, 2)])),
        [vec![1, 2], vec![0]]
    );
    assert_eq!(connected_groups(2, is_cut(&[(0, 1)])), [vec![0], vec![1]]);
    let five = [(0, 2), (0, 3), (0, 4), (1, 2), (1, 3), (1, 4)];
    let two = connected_groups(5, |a, b| five.contains(&(a.min(b), a.max(b))));
    assert_eq!(two, [vec![2, 3, 4], vec![0, 1]]);
}

#[test]
fn drawn_line_becomes_a_partition_or_cut_command() {
    let (layout, mut view) = (three_member_layout(), sample_cluster());
    let (a, b) = line_isolating_third_member();
    let done = plan_link_cuts_for_dragged_line(&view, &layout, a, b);
    assert_eq!(done.commands, ["sim partition infra1 infra2 / infra3"]);
    let html = render_html(render_cut_preview(
        &view,
        &layout,
        (a, b),
        english_strings(),
    ));
    assert!(html.contains("infra1 infra2: keeps quorum"), "{html}");
    assert!(html.contains("infra3: no quorum"));
    let html = render_html(render_cut_preview(
        &view,
        &layout,
        (a, b),
        chinese_strings(),
    ));
    assert!(html.contains("infra3：不满足多数派"));
    let middle = message_path_between(&layout, 0, 1).point_at(0.5);
    let (c, d) = (
        middle.translated(-15.0, -15.0),
        middle.translated(15.0, 15.0),
    );
    assert_eq!(
        plan_link_cuts_for_dragged_line(&view, &layout, c, d).commands,
        ["sim cut infra1 infra2"]
    );
    let html = render_html(render_cut_preview(
        &view,
        &layout,
        (c, d),
        english_strings(),
    ));
    assert!(html.contains("cuts infra1 – infra2"), "{html}");
    cut_links(&mut view, &[(0, 2), (2, 0), (1, 2), (2, 1)]);
    assert!(
        plan_link_cuts_for_dragged_line(&view, &layout, a, b)
            .commands
            .is_empty(),
        "it is cut already"
    );
    let all = plan_link_cuts_for_dragged_line(&view, &layout, c, d);
    assert_eq!(all.commands, ["sim partition infra1 / infra2 / infra3"]);
    view.members[0].power = Power::Down;
    let html = render_html(render_cut_preview(
        &view,
        &layout,
        (a, b),
        english_strings(),
    ));
    assert!(!html.contains("keeps quorum"), "the dead do not count");
}

#[test]
fn message_menu_lists_fields_before_actions() {
    let mut view = sample_cluster();
    let message = view.messages[0].clone();
    let open = Overlay::Message(message.id);
    let [html, zh] = render_menu_in_both_languages(open, |menu| {
        render_message_menu(menu, &view, &message, yew::Html::default())
    });
    assert!(
        html.contains("role=\"menu\"") && html.contains("MsgApp, infra2 → infra1"),
        "{html}"
    );
    let fields = html.find("Index").expect("the menu lists the Index field");
    let actions = html
        .find("data-deed=\"drop\"")
        .expect("the menu has a drop action");
    assert!(fields < actions);
    assert!(html.contains("arrives in 2.0 ms, at 27.220"));
    assert_eq!(count_matches(&html, "data-deed=\"delay\""), 3);
    for action in ["duplicate", "deliver", "hold"] {
        assert_eq!(
            count_matches(&html, &format!("data-deed=\"{action}\"")),
            1,
            "{action}"
        );
    }
    assert_eq!(count_matches(&html, "aria-disabled=\"true\""), 0);
    assert!(zh.contains("丢弃") && zh.contains("立即送达"));
    cut_links(&mut view, &[(1, 0)]);
    let held = view::Message {
        held: Some(Micros::from_ms(27_217)),
        ..message.clone()
    };
    let [html, _] = render_menu_in_both_languages(open, |menu| {
        render_message_menu(menu, &view, &held, yew::Html::default())
    });
    assert!(html.contains("held since 27.217") && html.contains("data-deed=\"release\""));
    assert!(
        !html.contains("data-deed=\"delay\""),
        "what stands is not late"
    );
    assert_eq!(
        count_matches(&html, "aria-disabled=\"true\""),
        1,
        "nothing arrives over a cut link"
    );
    let lost = view::Message {
        lost: Some(Micros::from_ms(27_217)),
        ..message
    };
    let [html, _] = render_menu_in_both_languages(open, |menu| {
        render_message_menu(menu, &view, &lost, yew::Html::default())
    });
    assert_eq!(
        count_matches(&html, "aria-disabled=\"true\""),
        count_matches(&html, "data-deed=")
    );
}

#[test]
fn link_menu_marks_the_active_faults() {
    let mut view = sample_cluster();
    let [html, _] = render_menu_in_both_languages(Overlay::LinkFaults(0, 1), |menu| {
        render_link_menu(menu, &view, (0, 1))
    });
    assert!(
        html.contains("Link from infra1 to infra2") && html.contains("This link is healthy."),
        "{html}"
    );
    assert_eq!(
        count_matches(&html, "aria-checked=\"true\""),
        4,
        "no delay, no loss, nothing twice or overtaken"
    );
    view.links[0].delay = Delay {
        base: Micros::from_ms(200),
        spread: Micros::ZERO,
    };
    view.links[0].loss_ppm = 200_000;
    cut_links(&mut view, &[(0, 1)]);
    let [html, zh] = render_menu_in_both_languages(Overlay::LinkFaults(0, 1), |menu| {
        render_link_menu(menu, &view, (0, 1))
    });
    assert!(
        html.contains("cut since 26.400, +200ms, 20% loss"),
        "{html}"
    );
    assert!(html.contains("Heal this direction") && html.contains("Cut both directions"));
    assert_eq!(count_matches(&html, "aria-checked=\"true\""), 4);
    assert!(zh.contains("+200ms，丢失 20%"));
}

#[test]
fn member_menu_has_an_item_for_each_link() {
    let mut view = sample_cluster();
    cut_links(&mut view, &[(0, 1), (1, 0)]);
    let member = view.members[0].clone();
    let [html, _] = render_menu_in_both_languages(Overlay::Member(0), |menu| {
        render_member_menu(menu, &view, (0, &member), yew::Html::default())
    });
    assert!(
        html.contains("aria-label=\"Link to infra2: Heal\""),
        "{html}"
    );
    assert!(html.contains("aria-label=\"Link to infra3: Cut\""));
    assert_eq!(count_matches(&html, "data-deed=\"more\""), 2);
}

#[test]
fn partition_dialog_previews_the_selection_and_rejects_all_or_none() {
    let view = sample_cluster();
    let dialog = |chosen| {
        render_menu_in_both_languages(Overlay::PartitionDialog(chosen), |menu| {
            render_partition_dialog(menu, &view, chosen)
        })
    };
    let [html, _] = dialog(0b100);
    assert!(html.contains("infra1 infra2: keeps quorum"), "{html}");
    assert!(html.contains("infra3: no quorum"));
    assert_eq!(count_matches(&html, "aria-disabled=\"true\""), 0);
    for nothing in [0, 0b111] {
        let [html, zh] = dialog(nothing);
        assert!(html.contains("Select at least one member, but not all."));
        assert_eq!(count_matches(&html, "aria-disabled=\"true\""), 1);
        assert!(zh.contains("不能全选"));
    }
}
