//! Tests for the notes below the lease heap.

use bytes::Bytes;
use session::view;
use ui_base::i18n::Strings;
use ui_store::leases::notes;
use units::{LeaseId, Micros};

use super::{chinese_strings, english_strings};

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

fn describe(view: &view::Leases, words: &Strings) -> String {
    let letter = |id: LeaseId| char::from(b'A' + id.0.to_le_bytes()[0]).to_string();
    notes::describe(view, "infra2", &letter, words).join(" ")
}

#[test]
fn notes_name_the_next_lease_to_expire_by_its_letter() {
    let mut view = sample_leases(5);
    view.leases[0].keys = vec![Bytes::from("/tmp/job")];
    view.leases[0].keys_count = 1;
    let text = describe(&view, english_strings());
    let expected = "Lease A expires at 30.000. infra2 checks for expired leases every 500 ms";
    assert!(text.starts_with(expected), "{text}");
    assert!(text.contains("deletes /tmp/job in a single revision"));
    assert!(describe(&view, chinese_strings()).contains("/tmp/job 会在同一个 revision 中被删除"));
}

#[test]
fn without_a_leader_no_expiry_is_announced() {
    let mut view = sample_leases(3);
    view.primary = false;
    assert_eq!(describe(&view, english_strings()), "");
}
