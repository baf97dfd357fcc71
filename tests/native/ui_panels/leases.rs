//! Tests for the table and the notes in the Leases tab.

use std::rc::Rc;

use bytes::Bytes;
use session::view;
use ui_base::i18n::Strings;
use ui_store::leases::panel::{LeasePanel, use_lease_panel};
use units::{LeaseId, Micros};

use yew::prelude::*;

use super::{chinese_strings, count_matches, english_strings, render_component};

/// Returns a view of `count` leases. They are sorted by expiry time, so they form a valid min-heap.
fn sample_leases(count: u64) -> view::Leases {
    let expires = |nth: u64| Micros::from_secs(30 + 10 * nth);
    let node = |nth: u64| view::HeapNode {
        lease: LeaseId(0x3269_0000 + i64::try_from(nth).expect("the number is small")),
        expires: expires(nth),
    };
    let heap: Vec<_> = (0..count).map(node).collect();
    let lease = |(nth, node): (u64, &view::HeapNode)| view::Lease {
        id: node.lease,
        ttl_seconds: 60 + 10 * nth,
        expires: Some(node.expires),
        ..view::Lease::default()
    };
    view::Leases {
        member: 1,
        primary: true,
        leases: (0..count).zip(&heap).map(lease).collect(),
        heap,
        count: usize::try_from(count).expect("the number is small"),
        next_check: None,
        promoted_at: None,
        ended: None,
    }
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    view: Rc<view::Leases>,
    words: &'static Strings,
}

/// Wraps the lease panel's hook in a component, so that it can be rendered.
#[component]
fn Panel(props: &Props) -> Html {
    use_lease_panel(&LeasePanel {
        view: props.view.clone(),
        member: "infra2".into(),
        now: Micros::from_secs(20),
        words: props.words,
        ..LeasePanel::default()
    })
}

fn render_lease_panel(view: &view::Leases, strings: &'static Strings) -> String {
    render_component::<Panel>(Props {
        view: Rc::new(view.clone()),
        words: strings,
    })
}

#[test]
fn lease_table_and_notes_show_the_next_expiry() {
    let mut view = sample_leases(5);
    view.leases[0].keys = vec![Bytes::from("/tmp/job")];
    view.leases[0].keys_count = 1;
    let html = render_lease_panel(&view, english_strings());
    assert!(html.contains("0000000032690004"), "{html}");
    assert!(html.contains("[3]"));
    assert!(html.contains("10.0 s") && html.contains("60 s"));
    assert!(html.contains(
        "Lease …32690000 expires at 30.000. infra2 checks for expired leases every 500 ms"
    ));
    assert!(html.contains("deletes /tmp/job in a single revision"));
    assert!(
        html.contains("5 leases in infra2's expiry queue (a min-heap)"),
        "{html}"
    );
    assert!(
        render_lease_panel(&view, chinese_strings())
            .contains("infra2 的到期队列（最小堆）中有 5 个租约")
    );
}

#[test]
fn table_shows_only_the_first_50_of_1000_leases() {
    let html = render_lease_panel(&sample_leases(1_000), english_strings());
    assert_eq!(count_matches(&html, "<tr"), 51, "a header and fifty rows");
    assert!(html.contains("Show 50 more"));
}

#[test]
fn empty_lease_panel_suggests_a_grant_command() {
    let html = render_lease_panel(&sample_leases(0), english_strings());
    assert!(html.contains("etcdctl lease grant 60"));
    assert_eq!(count_matches(&html, "<table"), 0);
}

#[test]
fn lease_panel_reports_that_there_is_no_leader() {
    let mut view = sample_leases(3);
    view.primary = false;
    view.heap.clear();
    view.leases
        .iter_mut()
        .for_each(|lease| lease.expires = None);
    let html = render_lease_panel(&view, english_strings());
    assert!(html.contains("There is no leader"));
    assert_eq!(count_matches(&html, "<tr"), 4);
}
