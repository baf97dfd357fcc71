//! Real databases say what etcd's own packages say of them; damaged ones say what is left.

use etcdscope::{
    database::{
        Answer, Ask, Damage, Digest, Group, KeyRow, LeaseRow, Reading, Report, Sort, Space, Write,
        figures::moment,
    },
    units::Rng,
};
use serde_json::Value;

use super::{Disk, assert_adds_up};
use crate::snapshots::{sound, unpacked};

/// What the report says, as etcd's packages put it.
fn assert_report(name: &str, report: &Report, said: &Value) {
    let store = &said["store"];
    assert_adds_up(report);
    assert_eq!(said["bytes"], report.file_bytes, "{name}");
    let page = store["pageSize"].as_u64().expect("a size");
    for (ours, theirs) in [
        (report.revision, "revision"),
        (report.revisions, "revisions"),
        (report.tombstones, "tombstones"),
        (report.keys, "keysLive"),
        (report.space.free / page, "freePages"),
        (report.alarms.len() as u64, "alarms"),
    ] {
        assert_eq!(store[theirs], ours, "{name}: {theirs}");
    }
    assert!(report.exact && report.damage.is_empty(), "{name}");
    let compacted = store["meta"]["finishedCompactRev"].as_u64();
    assert_eq!(report.compacted, compacted.unwrap_or(0), "{name}");
    let groups = report.groups.iter().map(|group| {
        let Group {
            prefix,
            bytes,
            revisions,
            keys,
            live_bytes,
            ..
        } = group;
        format!("{prefix} {bytes} {revisions} {keys} {live_bytes}")
    });
    let fields = ["name", "bytes", "revisions", "keys", "liveBytes"];
    let theirs = rows(&store["prefixesByBytes"], &fields);
    assert_eq!(groups.take(10).collect::<Vec<_>>(), theirs, "{name}");
    let theirs = rows(&store["keysByRevisions"], &KEY);
    let busiest = report.busiest.iter().take(10).map(key);
    assert_eq!(busiest.collect::<Vec<_>>(), theirs, "{name}");
    let leases = report.leases.iter();
    let leases = leases.map(|lease| {
        let LeaseRow {
            id,
            ttl_seconds,
            keys,
            ..
        } = lease;
        format!("{id} ttl={ttl_seconds} remaining=0 keys={keys}")
    });
    let leases: Vec<String> = leases.collect();
    assert_eq!(store["leases"], Value::from(leases), "{name}");
}

const KEY: [&str; 5] = ["name", "revisions", "version", "bytes", "keys"];

fn key(row: &KeyRow) -> String {
    let KeyRow {
        key,
        revisions,
        writes,
        bytes,
        keys,
        ..
    } = row;
    format!("{key} {revisions} {writes} {bytes} {keys}")
}

fn rows(list: &Value, fields: &[&str]) -> Vec<String> {
    let row = |row: &Value| {
        let fields = fields.iter().map(|field| match &row[*field] {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        });
        fields.collect::<Vec<_>>().join(" ")
    };
    list.as_array().into_iter().flatten().map(row).collect()
}

#[test]
fn real_databases_say_what_etcd_says_of_them() {
    for (name, said) in &sound() {
        let mut disk = Disk::new(unpacked(name));
        let mut reading = disk.walk();
        assert_report(name, &reading.report(), said);
        let ask = Ask::Keys {
            filter: String::new(),
            sort: Sort::Bytes,
            skip: 0,
            most: 10,
        };
        let Answer::Keys { rows: keys, all } = disk.ask(|file| reading.answer(file, &ask)) else {
            panic!("another answer");
        };
        assert_eq!(said["store"]["keysEver"], all, "{name}");
        let theirs = rows(&said["store"]["keysByBytes"], &KEY);
        assert_eq!(keys.iter().map(key).collect::<Vec<_>>(), theirs, "{name}");
        let ask = Ask::Latest { most: 10 };
        let Answer::Latest { rows: writes } = disk.ask(|file| reading.answer(file, &ask)) else {
            panic!("another answer");
        };
        let write = |write: &Write| {
            let verb = if write.is_deletion { "DELETE" } else { "PUT" };
            format!("{} {verb} {}", write.revision, write.key)
        };
        let writes: Vec<String> = writes.iter().rev().map(write).collect();
        assert_eq!(said["store"]["lastWrites"], Value::from(writes), "{name}");
        let digest = (0..10).find_map(|_| {
            let (digest, _) = disk.ask(|file| reading.check(file));
            Some(digest).filter(|digest| *digest != Digest::Unchecked)
        });
        let wanted = match said["sha256Appended"] == true {
            true => Digest::Right,
            false => Digest::None,
        };
        assert_eq!(digest, Some(wanted), "{name}");
    }
}

#[test]
fn a_full_database_adds_up() {
    let report = Disk::new(unpacked("kubernetes-full-3.7.db"))
        .walk()
        .report();
    let space = Space {
        live: 406_909,
        history: 2_714_253,
        waste: 1_220_598,
        free: 122_880,
        rest: 20_480 + 12_288 + 32,
    };
    assert_eq!(report.space, space);
    assert_eq!(report.release, "3.7");
    assert_eq!(report.groups[0].resource, "orders.shop.example");
    // 20:02:04, some seconds before it was saved.
    let saved = moment(report.saved_at.expect("a clock"));
    assert!(saved.starts_with("2026-12-22 20:02:0"), "{saved}");
}

#[test]
fn a_value_and_its_history_are_found() {
    let mut disk = Disk::new(unpacked("plain-3.7.db"));
    let reading = disk.walk();
    let key = "/counters/visits";
    let ask = Ask::History {
        key: key.to_owned(),
    };
    let Answer::History { rows } = disk.ask(|file| reading.answer(file, &ask)) else {
        panic!("another answer");
    };
    assert_eq!((rows.len(), rows[0].revision), (16, 87));
    let mut open = Reading::default();
    disk.ask(|file| open.step(file));
    for reading in [&open, &reading] {
        let value = disk.ask(|file| reading.value(file, key.as_bytes(), 87));
        assert_eq!(value.as_deref(), Some(&b"75"[..]));
        let value = disk.ask(|file| reading.value(file, key.as_bytes(), 86));
        assert_eq!(value.as_deref(), Some(&b"74"[..]));
        assert_eq!(disk.ask(|file| reading.value(file, b"/none", 87)), None);
    }
}

#[test]
fn names_are_a_tree() {
    let mut disk = Disk::new(unpacked("kubernetes-new-3.5.db"));
    let reading = disk.walk();
    let mut tree = |path: &str| {
        let ask = Ask::Tree {
            path: path.to_owned(),
            sort: Sort::Bytes,
        };
        match disk.ask(|file| reading.answer(file, &ask)) {
            Answer::Tree { rows, .. } => rows,
            _ => panic!("another answer"),
        }
    };
    let top = tree("");
    assert!(top.iter().any(|row| row.key == "/registry/"));
    let below = tree("/registry/");
    assert_eq!(below[0].key, "/registry/clusterroles/");
    assert_eq!((below[0].bytes, below[0].keys), (56_747, 68));
    assert_eq!(below.iter().map(|row| row.keys).sum::<u64>(), 193);
}

#[test]
fn of_damaged_files_the_rest_is_there() {
    let report = |name| Disk::new(unpacked(name)).walk().report();
    let torn = report("torn.db");
    assert_eq!(torn.damage[0], Damage::Missing(303_104 - 151_568));
    assert!(
        torn.damage.contains(&Damage::Searched) && torn.keys > 50,
        "{torn:?}"
    );
    assert!(
        torn.saved_at.is_some() && torn.advice.is_empty(),
        "{torn:?}"
    );
    assert_eq!(report("foreign-bbolt.db").damage, [Damage::NoKeys]);
    for name in ["foreign-sqlite.db", "raft.snap"] {
        assert_eq!(report(name).damage, [Damage::NoDatabase], "{name}");
    }
}

/// A copy with one to six cuts, changed bytes, or pages that point elsewhere.
fn damage(bytes: &[u8], rng: &mut Rng) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    let page = 4096;
    for _ in 0..=rng.below(5) {
        let at = rng.below(bytes.len() as u64) as usize;
        // Headers are few among the bytes, and decide most.
        let head = at / page * page + 8 * rng.below(20) as usize;
        let head = head.min(bytes.len() - 8);
        match rng.below(5) {
            0 => bytes[at] ^= 1 << rng.below(8),
            1 => bytes[head..head + 8].fill(rng.below(256) as u8),
            2 => bytes[head..head + 8].copy_from_slice(&(at / page).to_le_bytes()),
            3 if at > 3 * page => bytes.copy_within(at - page..at, 2 * page),
            _ if rng.below(4) == 0 => bytes.truncate(at.max(2 * page)),
            _ => bytes[head + rng.below(8) as usize] = rng.below(256) as u8,
        }
    }
    bytes
}

#[test]
fn damaged_copies_end_in_an_answer() {
    let copies = std::env::var("DAMAGED_COPIES").ok();
    let copies = copies.map(|copies| copies.parse().expect("DAMAGED_COPIES is a number"));
    let names = [
        "kubernetes-full-3.7.db",
        "plain-3.7.db",
        "kubernetes-new-3.5.db",
        "kubernetes-before-3.5.db",
    ];
    let databases = names.map(unpacked);
    let mut rng = Rng::new(39);
    for copy in 0..copies.unwrap_or(300) {
        let whole = &databases[copy % databases.len()];
        let mut disk = Disk::new(damage(whole, &mut rng).into());
        let reading = disk.walk();
        let report = reading.report();
        assert_adds_up(&report);
        assert!(disk.read < 20 * whole.len() as u64, "{copy}: {}", disk.read);
        for row in report.busiest.iter().take(3) {
            let ask = Ask::Value {
                key: row.key.clone(),
                revision: report.revision,
                open: true,
            };
            disk.ask(|file| reading.answer(file, &ask));
        }
        disk.ask(|file| reading.answer(file, &Ask::Latest { most: 10 }));
    }
}

#[test]
fn a_part_is_named_by_its_path_or_kind() {
    let mut disk = Disk::new(unpacked("kubernetes-full-3.7.db"));
    let reading = disk.walk();
    for (of, expected, keys, bytes) in [
        ("orders", "/registry/shop.example/orders/", 11, 17_083),
        ("deployments", "/registry/deployments/", 3, 9_059),
        ("deploy -n shop", "/registry/deployments/shop/", 2, 5_637),
        ("no/worker-1", "/registry/minions/worker-1", 1, 3_177),
        (" /registry/pods/ ", "/registry/pods/", 13, 40_927),
        ("", "", 359, 406_909),
        ("/nothing/", "/nothing/", 0, 0),
        ("tea", "tea", 0, 0),
    ] {
        let ask = Ask::Part { of: of.to_owned() };
        let prefix = expected.to_owned();
        let answer = Answer::Part {
            prefix,
            keys,
            bytes,
        };
        assert_eq!(disk.ask(|file| reading.answer(file, &ask)), answer, "{of}");
    }
}
