//! Tests which writes a Redis server still has after its process is killed or its machine loses
//! power.

use bytes::Bytes;
use redis::{Address, ClientKey, Fsync, Reply, cli};
use units::Micros;

use super::network::{ClientEvent, Network};

const CLIENT: ClientKey = ClientKey(1);

/// Increments a counter for a few seconds, then kills the server, optionally with a power loss, and
/// restarts it. Returns the last value that was acknowledged to the client and the value after the
/// restart.
fn increment_then_crash(seed: u64, fsync: Fsync, lose_power: bool) -> (i64, i64) {
    let address = Address::new("10.0.0.1", 6379);
    let mut network = Network::new(seed, 1_000);
    let disk = network.disks.entry(address.clone()).or_default();
    disk.settings.append_only = true;
    disk.settings.fsync = fsync;
    network.start(&address);
    let incr = vec![Bytes::from_static(b"INCR"), Bytes::from_static(b"n")];
    let mut acknowledged = 0;
    for _ in 0..300 + seed * 7 {
        network.send_client_request(CLIENT, &address, incr.clone());
        // If the server syncs before each reply, the last reply may still be pending.
        network.run_until(Micros::from_ms(10), |network| {
            !network.client_events.is_empty()
        });
        if let Some((_, ClientEvent::Reply(Reply::Integer(number)))) = network.client_events.pop() {
            acknowledged = number;
        }
        network.run_until(Micros::from_ms(7), |_| false);
    }
    network.send_client_request(CLIENT, &address, incr);
    network.kill(&address);
    if lose_power {
        network
            .disks
            .entry(address.clone())
            .or_default()
            .lose_power();
    }
    network.start(&address);
    network.client_events.clear();
    let cli::ParsedLine::Command { words: args, .. } = cli::parse_line("GET n") else {
        return (acknowledged, -1);
    };
    network.send_client_request(CLIENT, &address, args);
    let recovered = match network.client_events.pop() {
        Some((_, ClientEvent::Reply(Reply::Bulk(number)))) => {
            String::from_utf8_lossy(&number).parse()
        }
        _ => Ok(0),
    };
    (acknowledged, recovered.expect("the counter is an integer"))
}

#[test]
fn power_loss_preserves_only_synced_writes() {
    let mut lost = 0;
    for seed in 0..20 {
        let (acknowledged, recovered) = increment_then_crash(seed, Fsync::Always, true);
        assert!(
            recovered >= acknowledged,
            "{seed}: acknowledged {acknowledged}, recovered {recovered}"
        );
        // Only the writes since the last sync may be lost, and a second holds fewer than 150 of
        // them.
        let (acknowledged, recovered) = increment_then_crash(seed, Fsync::EverySecond, true);
        assert!(
            (acknowledged - 150..=acknowledged + 1).contains(&recovered),
            "{seed}: acknowledged {acknowledged}, recovered {recovered}"
        );
        lost += acknowledged - recovered.min(acknowledged);
        assert_eq!(increment_then_crash(seed, Fsync::No, true).1, 0, "{seed}");
    }
    assert!(lost > 0, "nothing was ever lost between two syncs");
}

#[test]
fn killed_process_preserves_all_acknowledged_writes() {
    for fsync in [Fsync::Always, Fsync::EverySecond, Fsync::No] {
        let (acknowledged, recovered) = increment_then_crash(1, fsync, false);
        assert!(
            acknowledged >= 300 && recovered >= acknowledged,
            "{fsync:?}: acknowledged {acknowledged}, recovered {recovered}"
        );
    }
}

/// Commands that arrive during a snapshot are processed in one batch. The new append-only file must
/// be created first, and the later writes appended to it.
#[test]
fn append_only_file_enabled_during_a_snapshot_misses_no_writes() {
    let address = Address::new("10.0.0.1", 6379);
    let mut network = Network::new(1, 1_000);
    network.start(&address);
    for line in ["SAVE", "CONFIG SET appendonly yes", "SET a 1"] {
        let cli::ParsedLine::Command { words: args, .. } = cli::parse_line(line) else {
            panic!("{line} is no command");
        };
        network.send_client_request(CLIENT, &address, args);
    }
    assert!(
        network.run_until(Micros::from_secs(1), |network| network.client_events.len()
            == 3)
    );
    let data = network.data(&address).cloned();
    network.kill(&address);
    let disk = network.disks.entry(address.clone()).or_default();
    disk.settings.append_only = true;
    network.start(&address);
    assert_eq!(network.data(&address), data.as_ref());
    assert_eq!(data.map(|datum| datum.len()), Some(1));
}
