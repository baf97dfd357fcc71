//! A three-member cluster that scenarios run against: real etcd processes, or `etcdscope-serve`.
//! Both take the same flags and the same faults.

use std::{path::Path, process::Command, time::Duration};

use etcd::api::{StatusRequest, StatusResponse};

use super::{
    grpc::{Connection, method},
    http,
    real_cluster::RealCluster,
};
use crate::TestServer;

/// A fault, as a `sim` command and as the signal that does the same to a real process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Signal {
    Kill,
    Stop,
    Freeze,
    Thaw,
}

impl Signal {
    const fn command_and_signal(self) -> (&'static str, &'static str) {
        match self {
            Self::Kill => ("kill", "-KILL"),
            Self::Stop => ("stop", "-TERM"),
            Self::Freeze => ("freeze", "-STOP"),
            Self::Thaw => ("thaw", "-CONT"),
        }
    }
}

pub(super) struct Cluster {
    backend: Backend,
    /// The members' client ports.
    pub(super) ports: Vec<u16>,
}

enum Backend {
    Simulated(TestServer),
    Real(RealCluster),
}

impl Cluster {
    /// Starts a cluster from the binary `etcd`, or a simulated one if that is `None`.
    pub(super) async fn start(etcd: Option<&Path>, flags: &'static [&'static str]) -> Self {
        let (ports, backend) = if let Some(etcd) = etcd {
            let cluster = RealCluster::start(etcd, flags);
            (cluster.ports.clone(), Backend::Real(cluster))
        } else {
            let start = move || TestServer::start_with_flags(&[&["--headless"], flags].concat());
            let server = tokio::task::spawn_blocking(start).await;
            let server = server.expect("the server starts");
            assert!(!server.ports.is_empty(), "the server rejected {flags:?}");
            (server.ports[..3].to_vec(), Backend::Simulated(server))
        };
        let cluster = Self { backend, ports };
        for member in 0..3 {
            poll_until(async || {
                cluster
                    .status(member)
                    .await
                    .filter(|status| status.leader != 0)
            })
            .await;
        }
        cluster
    }

    /// Returns a member's status, or `None` if the member does not respond.
    pub(super) async fn status(&self, member: usize) -> Option<StatusResponse> {
        let connection = Connection::open(self.ports[member]).await.ok()?;
        let response = connection.unary(method::STATUS, &StatusRequest {}).await;
        response.ok()
    }

    /// Returns the indexes of the leader and of the two followers, in that order.
    pub(super) async fn leader_and_followers(&self) -> [usize; 3] {
        for member in 0..3 {
            let status = self.status(member).await.expect("the member is running");
            if status.header.map(|header| header.member_id) == Some(status.leader) {
                return [member, (member + 1) % 3, (member + 2) % 3];
            }
        }
        panic!("the cluster has no leader");
    }

    /// Injects a fault. A graceful stop is only started, so that scenarios can observe it.
    pub(super) async fn signal(&self, member: usize, signal: Signal) {
        let (command, signal_name) = signal.command_and_signal();
        match &self.backend {
            Backend::Simulated(server) => {
                let (port, line) = (
                    server.ports[3],
                    format!("sim {command} infra{}", member + 1),
                );
                let path = server.control_path().to_owned();
                let request =
                    tokio::spawn(async move { http::post(port, &path, &[], &line).await });
                if signal != Signal::Stop {
                    let response = request.await.expect("the task does not panic");
                    assert_eq!(response.map(|response| response.status), Ok(200));
                }
            }
            Backend::Real(cluster) => {
                let pid = cluster.processes[member].id().to_string();
                let status = Command::new("kill").args([signal_name, &pid]).status();
                assert!(status.expect("kill can be started").success());
            }
        }
    }
}

/// Repeats `attempt` until it returns a value.
pub(super) async fn poll_until<T>(mut attempt: impl AsyncFnMut() -> Option<T>) -> T {
    let mut interval = tokio::time::interval(Duration::from_millis(50));
    let attempts = async {
        loop {
            interval.tick().await;
            if let Some(value) = attempt().await {
                return value;
            }
        }
    };
    let value = tokio::time::timeout(Duration::from_secs(60), attempts).await;
    value.expect("the condition holds within a minute")
}
