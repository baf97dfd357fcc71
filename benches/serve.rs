//! Benchmarks `etcdscope-serve --headless --fast` with a gRPC client.
//!
//! ```text
//! cargo run --release -p serve --example load -- SERVER ETCD
//! cargo run --release -p serve --example load -- SERVER
//! ```
//!
//! `SERVER` and `ETCD` are the paths of the two binaries. The first command measures speed,
//! alternating with real etcd. The second measures memory over ten minutes, on Linux.

#[allow(dead_code, reason = "shared with the differential tests")]
#[path = "../tests/serve/differential/grpc.rs"]
mod grpc;
#[path = "../tests/serve/differential/real_cluster.rs"]
mod real_cluster;
#[allow(dead_code, reason = "shared with the differential tests")]
#[path = "../tests/serve/differential/requests.rs"]
mod requests;

use std::{
    env, fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use etcd::api::{CompactionRequest, WatchCreateRequest, WatchResponse};
use futures_util::future::try_join_all;

use grpc::{Connection, method};
use real_cluster::RealCluster;
use requests::{put, watch, watch_of};

const ROUNDS: usize = 3;
const ROUND_TIME: Duration = Duration::from_secs(3);
const VALUE_BYTES: usize = 100;

/// A server process, which is killed on drop, and its members' ports.
struct Server(Child, Vec<u16>);

impl Server {
    fn start(binary: &str) -> Self {
        let mut child = Command::new(binary)
            .args(["--headless", "--fast", "--ports=0,0,0", "--control-port=0"])
            .stdout(Stdio::piped())
            .spawn()
            .expect("SERVER names a binary");
        let lines = BufReader::new(child.stdout.take().expect("stdout is piped")).lines();
        let ports = lines
            .take(3)
            .filter_map(|line| line.ok()?.rsplit(':').next()?.parse().ok());
        let ports = ports.collect();
        Self(child, ports)
    }

    fn resident_memory(&self) -> String {
        let status =
            fs::read_to_string(format!("/proc/{}/status", self.0.id())).unwrap_or_default();
        let lines = status
            .lines()
            .filter(|line| line.starts_with("VmRSS") || line.starts_with("VmHWM"));
        lines
            .flat_map(str::split_whitespace)
            .collect::<Vec<_>>()
            .join(" ")
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _killed = self.0.kill().and_then(|()| self.0.wait());
    }
}

async fn connect(ports: &[u16]) -> Result<Vec<Connection>, String> {
    try_join_all(ports.iter().map(|port| Connection::open(*port))).await
}

async fn put_key(member: &Connection, number: usize) -> Result<(), String> {
    member
        .unary(
            method::PUT,
            &put(&format!("k{}", number % 1_000), VALUE_BYTES),
        )
        .await
}

/// Returns the puts per second of `clients` loops, each of which uses the members in turn.
async fn puts_per_second(ports: &[u16], clients: usize) -> Result<f64, String> {
    let (members, start) = (connect(ports).await?, Instant::now());
    let client = async |first: usize| {
        let mut count = 0;
        while start.elapsed() < ROUND_TIME {
            put_key(&members[(first + count) % members.len()], first + count).await?;
            count += 1;
        }
        Ok::<_, String>(count)
    };
    let count: usize = try_join_all((0..clients).map(client)).await?.iter().sum();
    Ok(count as f64 / start.elapsed().as_secs_f64())
}

/// Returns how many status requests per second succeed if each opens a new connection.
async fn connections_per_second(port: u16) -> Result<f64, String> {
    let start = Instant::now();
    for _ in 0..500 {
        Connection::open(port)
            .await?
            .unary::<()>(method::STATUS, &())
            .await?;
    }
    Ok(500.0 / start.elapsed().as_secs_f64())
}

async fn compare(server: &Server, etcd: &str) -> Result<(), String> {
    let real = RealCluster::start(Path::new(etcd), &[]);
    let mut retry = tokio::time::interval(Duration::from_millis(100));
    while puts_per_second(&real.ports, 1).await.is_err() {
        retry.tick().await;
    }
    for (name, clients) in [
        ("puts, 1 client", Some(1)),
        ("puts, 100 clients", Some(100)),
        ("new connections", None),
    ] {
        let mut rates = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            for (ports, rates) in [&server.1, &real.ports].into_iter().zip(&mut rates) {
                rates.push(match clients {
                    Some(clients) => puts_per_second(ports, clients).await?,
                    None => connections_per_second(ports[0]).await?,
                });
            }
        }
        let [ours, etcd] = rates.map(|mut rates| {
            rates.sort_by(f64::total_cmp);
            rates[ROUNDS / 2]
        });
        println!(
            "{:5.1}x  ours {ours:6.0}/s  etcd {etcd:6.0}/s  {name}",
            ours / etcd
        );
    }
    Ok(())
}

/// Makes 1,000 puts per second for ten minutes, and compacts every 30 s. A watcher checks that every
/// revision arrives, in order.
async fn soak(server: &Server) -> Result<(), String> {
    const PUTS: usize = 600_000;
    let members = connect(&server.1).await?;
    let all_keys = WatchCreateRequest {
        range_end: "l".into(),
        ..watch_of("k")
    };
    let mut watcher = watch(&members[0], all_keys).await?;
    let start = Instant::now();
    let write = async {
        let mut interval = tokio::time::interval(Duration::from_millis(10));
        for first in (0..PUTS).step_by(10) {
            interval.tick().await;
            try_join_all((first..first + 10).map(|number| put_key(&members[number % 3], number)))
                .await?;
            if (first + 10) % 30_000 == 0 {
                let compaction = CompactionRequest {
                    revision: first as i64 - 10_000,
                    physical: false,
                };
                members[0].unary::<()>(method::COMPACT, &compaction).await?;
                println!(
                    "{:3} s  {}",
                    start.elapsed().as_secs(),
                    server.resident_memory()
                );
            }
        }
        Ok::<_, String>(())
    };
    let check = async {
        let mut seen = 0;
        while seen < PUTS as i64 {
            let response: WatchResponse = watcher.receive().await?;
            assert!(!response.canceled, "the watcher fell behind a compaction");
            for event in response.events {
                assert_eq!(event.kv.map(|kv| kv.mod_revision), Some(seen + 2));
                seen += 1;
            }
        }
        Ok(())
    };
    tokio::try_join!(write, check)?;
    println!("the watcher received all {PUTS} puts in order");
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), String> {
    match &env::args().skip(1).collect::<Vec<_>>()[..] {
        [server, etcd] => compare(&Server::start(server), etcd).await,
        [server] => soak(&Server::start(server)).await,
        _ => Err("usage: load SERVER [ETCD]".to_owned()),
    }
}
