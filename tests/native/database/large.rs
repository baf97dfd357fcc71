//! A large database is judged by some of its leaves, and then read whole.

use bytes::Bytes;
use database::{Advice, Answer, Ask, Group, Reading, Report, Sort, Stage};
use etcd::{
    api::KeyValue,
    backend::{Bucket, Buckets, image_of},
};
use prost::Message as _;
use units::Rng;

use super::{Disk, assert_adds_up};

/// Writes of a busy cluster: some keys again and again, others once, a few large ones.
fn busy(writes: u64) -> Bytes {
    let (mut rng, mut versions) = (Rng::new(1), vec![0; 4000]);
    let pairs = (1..=writes).map(|revision| {
        let (group, keys, bytes) = match rng.below(100) {
            0..60 => ("leases/kube-node-lease", 1500, 300),
            60..95 => ("events/shop", 0, 450),
            95..99 => ("pods/shop", 2000, 2500),
            _ => ("configmaps/shop", 1, 12_000),
        };
        let place = rng.below(keys) as usize;
        let (name, version) = match keys {
            0 => (revision as usize, 1),
            keys => {
                let version = &mut versions[place + keys as usize];
                *version += 1;
                (place, *version)
            }
        };
        let pair = KeyValue {
            key: format!("/registry/{group}/{name}").into(),
            create_revision: revision as i64 - version + 1,
            mod_revision: revision as i64,
            version,
            value: vec![b'v'; bytes].into(),
            lease: 0,
        };
        let revision = [&revision.to_be_bytes()[..], b"_", &[0; 8]].concat();
        (revision.into(), pair.encode_to_vec().into())
    });
    let name = Bytes::from_static(b"key");
    let pairs = pairs.collect();
    let meta = Bucket {
        name: Bytes::from_static(b"meta"),
        pairs: Vec::new(),
    };
    image_of(&Buckets(vec![Bucket { name, pairs }, meta]), 2, 0).into()
}

fn shares(report: &Report) -> Vec<(String, u64)> {
    assert_adds_up(report);
    let thousandth = |bytes: u64| bytes * 1000 / report.file_bytes;
    let group = |group: &Group| (group.prefix.clone(), thousandth(group.bytes));
    let mut shares: Vec<(String, u64)> = report.groups.iter().map(group).collect();
    shares.sort();
    let space = report.space;
    for (name, bytes) in [
        ("live", space.live),
        ("history", space.history),
        ("waste", space.waste),
    ] {
        shares.push((name.to_owned(), thousandth(bytes)));
    }
    shares
}

/// The same lines, with sizes that are near.
fn assert_alike(early: &[Advice], exact: &[Advice]) {
    assert!(!exact.is_empty());
    assert_eq!(early.len(), exact.len(), "{early:?} for {exact:?}");
    for (early, exact) in early.iter().zip(exact) {
        assert_eq!(early.line, exact.line);
        for (early, exact) in [
            (early.leaves_bytes, exact.leaves_bytes),
            (early.leaves_in_use_bytes, exact.leaves_in_use_bytes),
        ] {
            assert!(early.abs_diff(exact) * 4 < exact, "{early} for {exact}");
        }
    }
}

#[test]
fn some_leaves_tell_nearly_what_fills_a_large_database() {
    let bytes = busy(80_000);
    let (half, mut disk) = (bytes.len() as u64 / 2, Disk::new(bytes));
    let (mut reading, mut estimate) = (Reading::default(), None);
    while reading.stage() < Stage::Complete {
        let stage = disk.ask(|file| reading.step(file));
        if stage == Stage::Estimated && estimate.is_none() {
            assert!(disk.read < half, "{} bytes", disk.read);
            let report = reading.report();
            estimate = Some((shares(&report), report.advice));
        }
    }
    let exact = shares(&reading.report());
    let (estimate, early) = estimate.expect("it is large enough");
    assert_alike(&early, &reading.report().advice);
    for ((name, share), (same, nearly)) in exact.iter().zip(&estimate) {
        assert_eq!(name, same);
        assert!(
            share.abs_diff(*nearly) < 30,
            "{name}: {nearly} ‰ for {share} ‰"
        );
    }
    let ask = Ask::Keys {
        filter: "configmap".to_owned(),
        sort: Sort::Bytes,
        skip: 0,
        most: 1,
    };
    let Answer::Keys { rows, all: 1 } = disk.ask(|file| reading.answer(file, &ask)) else {
        panic!("one key has that name");
    };
    assert_eq!(rows[0].revisions, rows[0].writes);
}
