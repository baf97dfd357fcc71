//! Checks the storage view of a member's memory and disk against its actual state, WAL and database
//! file.

use super::*;
use etcd::{api::KeyValue, backend::Buckets};
use prost::Message as _;
use session::view::{FieldValue, Storage, StorageQuery};

fn storage_view_of(session: &Session, member: usize, bucket: &'static str) -> Storage {
    let at = None;
    session.storage(&StorageQuery { member, bucket, at })
}

/// Every byte and count in the storage view must be real. After each random write, delete,
/// compaction or kill, the view is compared with the member's buckets, as `snapshot save` would
/// write them.
#[test]
fn storage_view_matches_the_backend_under_random_operations() {
    for seed in 1..=12 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        for step in 0..40 {
            let key = ["a", "ab", "b", "c"][rng.below(4) as usize];
            match rng.below(10) {
                0 => drop(run(&mut session, "sim kill infra3")),
                1 => drop(run(&mut session, "sim restart infra3")),
                2 => {
                    let revision = session.watchers().head.saturating_sub(rng.below(4)).max(1);
                    drop(run(&mut session, &format!("compaction {revision}")));
                }
                3 => drop(run(&mut session, "defrag")),
                4 | 5 => drop(run(&mut session, &format!("del {key}"))),
                _ => drop(run(&mut session, &format!("put {key} {step}"))),
            }
            advance(&mut session, Micros::from_ms(rng.below(120)));
            for member in [0, 2] {
                assert_view_matches_storage(&session, member, &format!("{seed}/{step}/{member}"));
            }
        }
    }
}

fn assert_view_matches_storage(session: &Session, member: usize, context: &str) {
    let node = session.world().node(member).expect("the member exists");
    let file = node.disk().backend();
    let buckets = Buckets::from_state(file);
    let view = storage_view_of(session, member, "key");
    for (name, count) in &view.buckets {
        assert_eq!(*count, buckets.pairs(name).len(), "{context}: {name}");
    }
    let all = buckets.pairs("key");
    assert_eq!(view.before + view.rows.len(), all.len(), "{context}");
    for (row, (key, value)) in view.rows.iter().zip(&all[view.before..]) {
        assert_eq!((&row.key, &row.value), (key, value), "{context}");
        let ends = row.fields.last().map_or(0, |field| field.span.end);
        assert_eq!(
            ends,
            value.len(),
            "{context}: its fields are the whole value"
        );
        let pair = KeyValue::decode(&value[..]).expect("the value is a KeyValue");
        let shown = row.fields.iter().find(|field| field.name == "value");
        let shown = shown.map(|field| field.says.clone());
        let expected = (!pair.value.is_empty()).then_some(FieldValue::Text(pair.value));
        assert_eq!(shown, expected, "{context}");
    }
    let reach = view.reach;
    assert!(reach.file <= reach.memory, "{context}: {reach:?}");
    assert!(reach.synced <= reach.written, "{context}: {reach:?}");
    let used_pages: u64 = view.file.uses.iter().map(|(_, pages)| pages).sum();
    assert_eq!(
        used_pages * 4096,
        file.file_bytes(),
        "{context}: every page is for something"
    );
    assert_eq!(
        view.file.cells.len() as u64,
        view.file.pages.div_ceil(view.file.each)
    );
    assert_eq!(
        view.keys,
        view.tree.len(),
        "{context}: four keys are all in sight"
    );
    let indexed_revisions = view
        .tree
        .iter()
        .flat_map(|key| key.generations.iter().flatten());
    let stored_revisions = node.state().store.retained_changes_before(u64::MAX);
    assert_eq!(
        indexed_revisions.count(),
        stored_revisions,
        "{context}: the index has what is kept"
    );
}

/// Kills a member after a put that is in its WAL but not yet in a committed backend batch, and
/// checks that the storage view shows the loss and the recovery.
#[test]
fn killed_member_restarts_from_its_backend_and_replays_its_wal() {
    let mut session = ready_session();
    stdout_of(&mut session, "put a 1");
    advance(&mut session, Micros::from_ms(10));
    let before = storage_view_of(&session, 1, "key").reach;
    assert!(before.written > before.file, "{before:?}");
    drop(run(&mut session, "sim kill infra2"));
    let killed = storage_view_of(&session, 1, "key");
    assert!(
        !killed.runs && killed.reach.memory == before.file,
        "{killed:?}"
    );
    drop(run(&mut session, "sim restart infra2"));
    advance(&mut session, Micros::from_secs(1));
    let after = storage_view_of(&session, 1, "key").reach;
    assert!(after.memory >= before.written, "{after:?}");
}
