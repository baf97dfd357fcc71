//! Tests for how the cluster diagram shows clock and disk faults: badges, status text and the
//! machine menu.

use session::view::{self, DiskState, Power};
use sim::{Delay, Exit};
use ui_base::i18n::Strings;
use ui_cluster::diagram::{
    machine_faults::render_machine_badges,
    machine_menu::machine_menu,
    node_menu::render_member_menu,
    overlay::{MenuContext, Overlay},
};
use units::{Index, Micros, NodeId};
use yew::{Callback, Html, NodeRef};

use super::{
    chinese_strings, cluster_diagram::sample_cluster, count_matches, english_strings, render_html,
};

fn render_badges(view: &view::Cluster, strings: &'static Strings) -> String {
    let members = view.members.iter();
    render_html(
        members
            .map(|member| render_machine_badges(member, 30.0, strings))
            .collect(),
    )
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

fn render_machine_menu(member: &view::Member) -> [String; 2] {
    render_menu_in_both_languages(Overlay::Machine(0), |menu| machine_menu(menu, (0, member)))
}

fn slow_disk_delay() -> Delay {
    Delay {
        base: Micros::from_ms(50),
        spread: Micros::ZERO,
    }
}

#[test]
fn clock_and_disk_faults_are_shown_as_badges_on_the_member() {
    let mut view = sample_cluster();
    let html = render_badges(&view, english_strings());
    assert_eq!(count_matches(&html, "badge-"), 0, "nothing is wrong yet");
    view.members[0].clock_offset = 2_000_000;
    view.members[1].drift_ppm = -100_000;
    view.members[2].disk.full = true;
    let html = render_badges(&view, english_strings());
    assert_eq!(count_matches(&html, "badge-clock"), 2);
    assert_eq!(count_matches(&html, "data-disk=\"full\""), 1);
    for fault in ["clock +2s", "drift -10%", "disk full"] {
        assert!(html.contains(&format!("<title>{fault}</title>")), "{html}");
    }
    let html = render_badges(&view, chinese_strings());
    assert!(html.contains("时钟 +2s") && html.contains("磁盘已满"));
    let states = [
        (true, true, false, "wiped"),
        (false, true, false, "torn"),
        (false, false, true, "full"),
        (false, false, false, "slow"),
        (false, true, true, "damaged"),
    ];
    for (wiped, torn, full, state) in states {
        view.members[2].disk = DiskState {
            slow: slow_disk_delay(),
            full,
            torn,
            damaged: torn && full,
            wiped,
        };
        let html = render_badges(&view, english_strings());
        assert_eq!(
            count_matches(&html, &format!("data-disk=\"{state}\"")),
            1,
            "{state}"
        );
    }
}

#[test]
fn member_menu_quotes_etcd_only_if_it_exited_by_itself() {
    let lost = Exit::LogLost {
        commit: Index(9),
        last: Index(8),
    };
    let exits = [
        Exit::Killed,
        Exit::PowerLost,
        Exit::WalFull,
        Exit::BackendFull,
        Exit::LogDamaged,
        Exit::LogShort {
            commit: Index(9),
            last: Index(8),
        },
        Exit::Bootstrapped(NodeId(7)),
        lost,
    ];
    for exit in exits {
        let mut view = sample_cluster();
        view.members[2].power = Power::Down;
        view.members[2].exit = Some(exit);
        let [menu, _] = render_menu_in_both_languages(Overlay::Member(2), |menu| {
            render_member_menu(menu, &view, (2, &view.members[2]), Html::default())
        });
        assert_eq!(
            menu.contains("menu-exit"),
            exit.is_self_initiated(),
            "{exit}"
        );
    }
}

#[test]
fn member_menu_lists_the_async_storage_queues() {
    let mut view = sample_cluster();
    view.members[0].queues = Some(view::Queues {
        append: 2,
        apply: 7,
    });
    let member = view.members[0].clone();
    let [html, _] = render_menu_in_both_languages(Overlay::Member(0), |menu| {
        render_member_menu(menu, &view, (0, &member), yew::Html::default())
    });
    assert!(html.contains("append queue") && html.contains("apply queue"));
}

#[test]
fn machine_menu_marks_active_faults_and_disables_inapplicable_ones() {
    let mut member = sample_cluster().members[0].clone();
    let [html, zh] = render_machine_menu(&member);
    assert!(html.contains("Clock and disk are healthy."), "{html}");
    assert!(zh.contains("时钟和磁盘正常。"));
    // The healthy option is checked for clock offset, clock drift, sync latency and free space.
    assert_eq!(count_matches(&html, "aria-checked=\"true\""), 4);
    // Tear, damage and wipe are disabled while the member runs, and there is nothing to heal.
    assert_eq!(count_matches(&html, "aria-disabled=\"true\""), 4);
    member.power = Power::Down;
    member.clock_offset = 2_000_000;
    member.disk.full = true;
    let [html, _] = render_machine_menu(&member);
    assert!(html.contains("clock +2s, disk full"));
    assert_eq!(count_matches(&html, "aria-disabled=\"true\""), 0);
    assert_eq!(count_matches(&html, "aria-checked=\"true\""), 4);
    member.disk.torn = true;
    let [html, _] = render_machine_menu(&member);
    assert_eq!(
        count_matches(&html, "aria-disabled=\"true\""),
        1,
        "torn already"
    );
    member.disk.wiped = true;
    let [html, _] = render_machine_menu(&member);
    assert_eq!(
        count_matches(&html, "aria-disabled=\"true\""),
        3,
        "nothing is left"
    );
}

#[test]
fn member_menu_offers_timeout_power_and_machine_actions() {
    let view = sample_cluster();
    let menu = |nth: usize| {
        let member = view.members[nth].clone();
        let [html, _] = render_menu_in_both_languages(Overlay::Member(nth), |menu| {
            render_member_menu(menu, &view, (nth, &member), yew::Html::default())
        });
        html
    };
    let follower = menu(0);
    for action in ["timeout", "power", "machine"] {
        assert!(
            follower.contains(&format!("data-deed=\"{action}\"")),
            "{action}"
        );
    }
    // Thaw, restart and heal are disabled for both members. For the leader, the election timeout is
    // disabled too.
    assert_eq!(count_matches(&follower, "aria-disabled=\"true\""), 3);
    assert_eq!(count_matches(&menu(1), "aria-disabled=\"true\""), 4);
}
