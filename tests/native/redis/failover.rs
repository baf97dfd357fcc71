//! Tests for Redis Sentinel failover: which sentinel leads it, and which replica is promoted.

use std::collections::BTreeMap;

use redis::Reply;
use units::Micros;

use super::{
    cluster::{
        SERVER_PORTS, address_of, primary_port_according_to, run_command, sentinel_port,
        start_cluster, wait_for_failover,
    },
    network::Network,
};

/// Returns the number of log events that start with `kind`.
fn count_log_events(network: &Network, kind: &str) -> usize {
    let events = network.events.iter();
    events.filter(|(_, text)| text.starts_with(kind)).count()
}

#[test]
fn exactly_one_sentinel_leads_the_failover() {
    for sentinels in 1..=5 {
        for seed in 0..12 {
            let mut network = start_cluster(seed, sentinels);
            network.kill(&address_of(SERVER_PORTS[0]));
            // Allow a long time, because two simultaneous candidates split the vote and retry after
            // twice the timeout.
            let new = wait_for_failover(&mut network, sentinels, 1_200);
            assert!(SERVER_PORTS[1..].contains(&new));
            assert_eq!(
                count_log_events(&network, "+elected-leader"),
                1,
                "{sentinels} {seed}"
            );
            assert_eq!(
                count_log_events(&network, "+promoted-slave"),
                1,
                "{sentinels} {seed}"
            );
            // Each sentinel votes at most once per epoch.
            let mut votes = BTreeMap::new();
            for (address, text) in &network.events {
                if let Some(vote) = text.strip_prefix("+vote-for-leader ") {
                    let epoch = vote.split(' ').next_back();
                    let key = (address.clone(), epoch.map(str::to_owned));
                    assert_eq!(votes.insert(key, vote), None, "{sentinels} {seed}");
                }
            }
        }
    }
}

/// Two of five sentinels are enough to declare the primary down, but not to elect a leader.
#[test]
fn minority_of_sentinels_cannot_promote_a_replica() {
    for seed in 0..10 {
        let mut network = start_cluster(seed, 5);
        network.partitioned.extend([
            address_of(sentinel_port(0)),
            address_of(sentinel_port(1)),
            address_of(SERVER_PORTS[1]),
        ]);
        network.run_until(Micros::from_secs(60), |_| false);
        assert!(count_log_events(&network, "+odown") > 0, "{seed}");
        assert!(
            count_log_events(&network, "-failover-abort-not-elected") > 0,
            "{seed}"
        );
        assert_eq!(count_log_events(&network, "+elected-leader"), 0, "{seed}");
        for number in 0..5 {
            assert_eq!(
                primary_port_according_to(&mut network, number),
                Some(SERVER_PORTS[0]),
                "{seed}"
            );
        }
    }
}

/// The replica with the lower priority number is promoted, but never one with priority 0.
#[test]
fn replica_priority_decides_which_replica_is_promoted() {
    let [old, first, second] = SERVER_PORTS;
    for (priorities, expected) in [([100, 10], second), ([10, 100], first), ([0, 100], second)] {
        let mut network = start_cluster(1, 3);
        for (port, priority) in [first, second].into_iter().zip(priorities) {
            let line = format!("CONFIG SET replica-priority {priority}");
            assert_eq!(run_command(&mut network, port, &line), Reply::ok());
        }
        network.run_until(Micros::from_secs(12), |_| false);
        network.kill(&address_of(old));
        assert_eq!(
            wait_for_failover(&mut network, 3, 60),
            expected,
            "{priorities:?}"
        );
    }
}

#[test]
fn replica_with_more_data_is_promoted() {
    let [old, first, second] = SERVER_PORTS;
    for (lagging, expected) in [(first, second), (second, first)] {
        let mut network = start_cluster(1, 3);
        // This replica misses the write, and cannot get it once the primary is dead.
        network.partitioned.insert(address_of(lagging));
        assert_eq!(run_command(&mut network, old, "SET a 1"), Reply::ok());
        assert_eq!(
            run_command(&mut network, old, "WAIT 1 1000"),
            Reply::Integer(1)
        );
        network.kill(&address_of(old));
        network.partitioned.clear();
        assert_eq!(wait_for_failover(&mut network, 3, 60), expected);
    }
}

#[test]
fn restarted_sentinel_remembers_the_new_primary() {
    let mut network = start_cluster(1, 3);
    network.kill(&address_of(SERVER_PORTS[0]));
    let new = wait_for_failover(&mut network, 3, 60);
    for number in 0..3 {
        network.kill(&address_of(sentinel_port(number)));
        network.start(&address_of(sentinel_port(number)));
        assert_eq!(primary_port_according_to(&mut network, number), Some(new));
    }
    // The sentinels still know each other, so the next failover has a majority.
    network.run_until(Micros::from_secs(3), |_| false);
    network.events.clear();
    network.start(&address_of(SERVER_PORTS[0]));
    network.run_until(Micros::from_secs(40), |_| false);
    network.kill(&address_of(new));
    network.run_until(Micros::from_secs(30), |_| false);
    assert_eq!(count_log_events(&network, "+switch-master"), 3);
    assert_eq!(count_log_events(&network, "+sentinel"), 0);
}
