//! Tests the network partition that the web app demonstrates, with a primary, two replicas and
//! three sentinels. The primary and one client are isolated from the rest, and the writes that the
//! primary then acknowledges are lost.

use redis::Reply;
use units::Micros;

use super::{
    cluster::{
        SERVER_PORTS, address_of, bulk_reply, primary_port_according_to, run_command,
        start_cluster, wait_for_failover, wait_until,
    },
    network::Network,
};

const SEEDS: u64 = 100;

#[test]
fn write_acknowledged_by_a_partitioned_primary_is_lost() {
    for seed in 0..SEEDS {
        let mut network = start_cluster(seed, 3);
        let [old, ..] = SERVER_PORTS;
        assert_eq!(run_command(&mut network, old, "SET a before"), Reply::ok());
        let replica_count = run_command(&mut network, old, "WAIT 2 1000");
        assert_eq!(replica_count, Reply::Integer(2), "{seed}");

        network.partitioned.insert(address_of(old));
        assert_eq!(
            run_command(&mut network, old, "SET a lost"),
            Reply::ok(),
            "{seed}"
        );
        assert_eq!(
            run_command(&mut network, old, "SET b lost"),
            Reply::ok(),
            "{seed}"
        );
        let replica_count = run_command(&mut network, old, "WAIT 1 500");
        assert_eq!(
            replica_count,
            Reply::Integer(0),
            "{seed}: nobody else has it"
        );

        let new = wait_for_failover(&mut network, 3, 60);
        assert_eq!(
            run_command(&mut network, new, "GET a"),
            bulk_reply("before"),
            "{seed}"
        );
        assert_eq!(
            run_command(&mut network, new, "SET a kept"),
            Reply::ok(),
            "{seed}"
        );
        assert_eq!(
            run_command(&mut network, old, "GET a"),
            bulk_reply("lost"),
            "{seed}"
        );

        network.partitioned.clear();
        let healed = |network: &mut Network| {
            SERVER_PORTS
                .iter()
                .all(|port| run_command(network, *port, "GET a") == bulk_reply("kept"))
        };
        assert!(
            wait_until(&mut network, 60, healed),
            "{seed}: the old primary did not come back"
        );
        for port in SERVER_PORTS {
            assert_eq!(
                run_command(&mut network, port, "GET b"),
                Reply::Nil,
                "{seed}"
            );
            assert_eq!(
                primary_port_according_to(&mut network, 0),
                Some(new),
                "{seed}"
            );
        }
    }
}

#[test]
fn min_replicas_to_write_rejects_writes_once_replicas_lag() {
    for seed in 0..SEEDS / 10 {
        let mut network = start_cluster(seed, 3);
        let [old, ..] = SERVER_PORTS;
        for line in ["CONFIG SET min-replicas-to-write 1", "SET a before"] {
            assert_eq!(run_command(&mut network, old, line), Reply::ok(), "{seed}");
        }
        network.partitioned.insert(address_of(old));
        // The replicas still count as healthy for the first ten seconds.
        assert_eq!(
            run_command(&mut network, old, "SET a lost"),
            Reply::ok(),
            "{seed}"
        );
        network.run_until(Micros::from_secs(12), |_| false);
        let refused = Reply::Error("NOREPLICAS Not enough good replicas to write.".to_owned());
        assert_eq!(
            run_command(&mut network, old, "SET a refused"),
            refused,
            "{seed}"
        );
        assert_eq!(
            run_command(&mut network, old, "GET a"),
            bulk_reply("lost"),
            "{seed}"
        );
    }
}

/// A minute of silence closes the connection on both sides, but the primary's backlog still has the
/// missing writes.
#[test]
fn replica_resyncs_partially_after_a_long_partition() {
    let mut network = start_cluster(1, 0);
    let [primary, replica, _] = SERVER_PORTS;
    network.partitioned.insert(address_of(replica));
    assert_eq!(run_command(&mut network, primary, "SET a 1"), Reply::ok());
    network.run_until(Micros::from_secs(90), |_| false);
    assert_eq!(run_command(&mut network, replica, "GET a"), Reply::Nil);
    let disconnect_logs = [
        (
            address_of(primary),
            format!("Connection with replica {} lost.", address_of(replica)),
        ),
        (
            address_of(replica),
            "Connection with master lost.".to_owned(),
        ),
    ];
    for line in &disconnect_logs {
        assert!(network.events.contains(line), "{:?}", network.events);
    }
    network.events.clear();
    network.partitioned.clear();
    network.run_until(Micros::from_secs(5), |_| false);
    assert_eq!(run_command(&mut network, replica, "GET a"), bulk_reply("1"));
    let text = "Successful partial resynchronization with master.";
    assert_eq!(
        network.events.last(),
        Some(&(address_of(replica), text.to_owned()))
    );
}
