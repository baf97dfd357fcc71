//! Randomized Redis tests with nonsensical commands, partitions and restarts. No server may panic,
//! and the replicas and files must eventually match the primary.

use bytes::Bytes;
use redis::{Address, ClientKey, cli};
use units::{Micros, Rng};

use super::{
    cluster::{SERVER_PORTS, sentinel_port, start_cluster},
    network::{ClientEvent, Network},
};

const SEEDS: u64 = 60;
const COMMANDS: &[&str] = &[
    "append",
    "bgsave",
    "config",
    "dbsize",
    "del",
    "echo",
    "exists",
    "expire",
    "flushall",
    "get",
    "hdel",
    "hget",
    "hgetall",
    "hset",
    "incr",
    "info",
    "keys",
    "lastsave",
    "llen",
    "lpop",
    "lpush",
    "lrange",
    "persist",
    "pexpire",
    "pexpireat",
    "ping",
    "pttl",
    "publish",
    "role",
    "rpop",
    "rpush",
    "sadd",
    "save",
    "set",
    "set",
    "sismember",
    "smembers",
    "srem",
    "subscribe",
    "ttl",
    "type",
    "unsubscribe",
    "wait",
    "zadd",
    "zadd",
    "zrange",
    "zscore",
];
const ARGUMENTS: &[&str] = &[
    "",
    "a",
    "b",
    "c",
    "a",
    "b",
    "0",
    "1",
    "2",
    "-1",
    "7.5",
    "1e20",
    "inf",
    "-inf",
    "300",
    "2000",
    "9223372036854775807",
    "-9223372036854775808",
    "1e999",
    "nx",
    "xx",
    "ex",
    "px",
    "pxat",
    "exat",
    "get",
    "set",
    "keepttl",
    "gt",
    "lt",
    "ch",
    "incr",
    "rev",
    "withscores",
    "async",
    "*",
    "[a-",
    "?",
    "repl-backlog-size",
    "16kb",
    "appendfsync",
    "always",
    "everysec",
    "no",
    "replication",
    "\u{0}é",
];

fn address(port: u16) -> Address {
    Address::new("10.0.0.1", port)
}

fn random_command(rng: &mut Rng) -> Vec<Bytes> {
    let mut choose = |from: &[&'static str]| {
        let index = rng.below(from.len() as u64) as usize;
        Bytes::from_static(from[index].as_bytes())
    };
    let mut args = vec![choose(COMMANDS)];
    let count = choose(&["0", "1", "1", "2", "2", "2", "3", "3", "4", "5", "6"])[0] - b'0';
    args.extend((0..count).map(|_| choose(ARGUMENTS)));
    args
}

/// Runs about 30 seconds of random commands, partitions and replica restarts.
fn run_random_commands_and_faults(network: &mut Network, rng: &mut Rng) {
    for _ in 0..600 {
        let server = address(if rng.chance(800_000) { 1 } else { 2 });
        match rng.below(60) {
            0 => drop(network.partitioned.insert(address(2))),
            1..=4 => network.partitioned.clear(),
            5 => {
                network.kill(&address(2));
                network.start(&address(2));
            }
            _ => {
                let client = ClientKey(rng.below(6));
                let args = random_command(rng);
                for (_, event) in network.client_events.drain(..) {
                    if let ClientEvent::Reply(reply) = event {
                        assert!(cli::format_reply(&args, &reply).len() < 1 << 20);
                    }
                }
                network.send_client_request(client, &server, args);
            }
        }
        network.run_until(Micros::from_ms(rng.below(100)), |_| false);
    }
}

#[test]
fn replicas_and_append_only_file_match_the_primary_after_random_faults() {
    let mut keys = 0;
    for seed in 0..SEEDS {
        let (mut network, mut rng) = (Network::new(seed, 5_000), Rng::new(seed));
        for port in [1, 2, 3] {
            let disk = network.disks.entry(address(port)).or_default();
            // With odd seeds, the servers restart from snapshots instead.
            disk.settings.append_only = seed % 2 == 0;
            disk.settings.replica_of = (port > 1).then(|| address(port - 1));
            network.start(&address(port));
        }
        run_random_commands_and_faults(&mut network, &mut rng);
        network.partitioned.clear();
        network.run_until(Micros::from_secs(10), |_| false);
        let data = network
            .data(&address(1))
            .expect("the primary is running")
            .clone();
        keys += data.len();
        for port in [2, 3] {
            assert_eq!(
                network.data(&address(port)),
                Some(&data),
                "{seed}: server {port}"
            );
        }
        if seed % 2 > 0 {
            continue;
        }
        network.kill(&address(1));
        network.start(&address(1));
        assert_eq!(network.data(&address(1)), Some(&data), "{seed}: its file");
    }
    assert!(keys > 50, "nothing was written");
}

/// Builds command lines from fragments that are special to `redis-cli`, and sends each to a server
/// and to a sentinel.
#[test]
fn every_parsed_random_command_gets_one_reply() {
    const PIECES: &[&str] = &[
        " ",
        " ",
        "\"",
        "'",
        "\\",
        "\\x4",
        "\\xff",
        "\\n",
        "\t",
        "\0",
        "a",
        "é",
        "3",
        "-1",
        "info ",
        "get ",
        "sentinel ",
        "get-master-addr-by-name ",
        "mymaster",
        "ping ",
        "quit",
        "clear",
        "role",
    ];
    let mut network = start_cluster(1, 1);
    let (mut rng, mut sent) = (Rng::new(1), 0);
    for _ in 0..5_000 {
        let pieces = (0..1 + rng.below(6)).map(|_| PIECES[rng.below(PIECES.len() as u64) as usize]);
        let line: String = pieces.collect();
        let cli::ParsedLine::Command { words: args, .. } = cli::parse_line(&line) else {
            continue;
        };
        for port in [SERVER_PORTS[0], sentinel_port(0)] {
            network.client_events.clear();
            network.send_client_request(ClientKey(1), &address(port), args.clone());
            let [(_, ClientEvent::Reply(reply))] = network.client_events.as_slice() else {
                panic!("{line:?}: {:?}", network.client_events);
            };
            let text = cli::format_reply(&args, reply);
            // `INFO` with an unknown section prints nothing.
            assert!(text.is_empty() || text.ends_with('\n'), "{line:?}");
            sent += 1;
        }
    }
    assert!(sent > 1_000, "most lines were refused");
}
