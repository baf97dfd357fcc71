//! Tests for the `KeyValue` card in the Revisions tab.

use std::rc::Rc;

use bytes::Bytes;
use etcdscope::{
    session::view,
    units::{Index, LeaseId, Micros, Revision, Term},
};
use ui_host::follow::{SharedSelection, TraceTarget};
use ui_store::revisions::card::{self, KeyValueCard};

use super::{chinese_strings, count_matches, english_strings, render_html};

#[test]
fn selecting_a_log_entry_selects_the_first_key_that_it_changed() {
    let at = |key: &'static str, main| (Bytes::from(key), Revision { main, sub: 0 });
    let follow = SharedSelection {
        selected: TraceTarget::Entry(Index(11), Term(2)),
        trace: Rc::new(view::RequestTrace {
            changes: vec![at("hello", 4)],
            ..view::RequestTrace::default()
        }),
        ..SharedSelection::default()
    };
    assert_eq!(
        ui_host::follow::selected_revision(&follow),
        Some(at("hello", 4))
    );
}

#[test]
fn key_value_card_explains_the_origin_of_each_field() {
    let at = Revision { main: 14, sub: 0 };
    let old = Revision { main: 6, sub: 0 };
    let row = |revision, version, value: &'static str| view::HistoryRow {
        revision,
        version,
        create: 6,
        value: Bytes::from(value),
        time: Some(Micros::from_ms(8_730)),
        ..view::HistoryRow::default()
    };
    let detail = view::KeyDetail {
        key: Bytes::from("/svc/web-1"),
        at,
        create: 6,
        modified: 14,
        version: 2,
        value: Bytes::from("10.0.0.11:9090"),
        lease: LeaseId(0x3269_78ba_c638_650a),
        lease_left: Some(Micros::from_secs(189)),
        lessor: "infra2".to_owned(),
        complete: true,
        index: Some(Index(28)),
        term: Some(Term(3)),
        by: Some(view::RevisionOrigin {
            shell: Some("shell 1".to_owned()),
            line: String::new(),
            time: Micros::from_ms(26_902),
        }),
        history: vec![row(old, 1, "10.0.0.11:8080"), row(at, 2, "10.0.0.11:9090")],
        ..view::KeyDetail::default()
    };
    let render = |strings| {
        render_html(card::render_key_value_card(&KeyValueCard {
            detail: Rc::new(detail.clone()),
            words: strings,
            ..KeyValueCard::default()
        }))
    };
    let html = render(english_strings());
    for text in [
        "key created at r6",
        "log entry #28, term t3 · shell 1 at 26.902",
        "2 writes since key creation",
        "was \"10.0.0.11:8080\" at r6",
        "326978bac638650a",
        "189 s left",
        "Explain create_revision",
        "r6: the revision at which this key was created (generation 1).",
        "infra2 reports 189 s left",
        "generation 1 · created at r6 · 2 versions",
        "<del>8080</del><ins>9090</ins>",
        "current value",
        "Copy etcdctl get /svc/web-1 --rev=14 -w json",
    ] {
        assert!(html.contains(text), "{text}: {html}");
    }
    assert_eq!(
        count_matches(&html, "<tr"),
        4,
        "a header, a generation and two revisions"
    );
    assert!(render(chinese_strings()).contains("日志条目 #28，任期 t3 · 终端 1，26.902"));
}
