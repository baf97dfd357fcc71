//! Plays every probe (a small client program) against every fault. The probes of one group share a
//! cluster: they all prepare, then the fault is injected, and then they all continue.

use std::{cell::RefCell, path::Path, time::Duration};

use futures_util::future::{LocalBoxFuture, join_all};
use tokio::{net::TcpStream, sync::watch, time::timeout};

use super::{
    Outcome,
    cluster::{Cluster, Signal, poll_until},
    grpc::Connection,
    probes,
};

/// How long probes are observed after a fault. It exceeds etcd's request timeout of 7 s.
const OBSERVATION_TIME: Duration = Duration::from_secs(11);

/// How long a probed member stays frozen.
const FREEZE_TIME: Duration = Duration::from_millis(600);

const LEADER: usize = 0;
const FOLLOWER: usize = 1;
const OTHER_FOLLOWER: usize = 2;

pub(super) struct Fault {
    name: &'static str,
    /// The role of the member that the probes connect to.
    probed: usize,
    signal: Signal,
    /// The roles of the members that get the signal.
    targets: &'static [usize],
}

const fn fault(
    name: &'static str,
    probed: usize,
    signal: Signal,
    targets: &'static [usize],
) -> Fault {
    Fault {
        name,
        probed,
        signal,
        targets,
    }
}

#[rustfmt::skip]
pub(super) const FAULTS: &[Fault] = &[
    fault("own member killed", FOLLOWER, Signal::Kill, &[FOLLOWER]),
    fault("other follower killed", FOLLOWER, Signal::Kill, &[OTHER_FOLLOWER]),
    fault("leader killed", FOLLOWER, Signal::Kill, &[LEADER]),
    fault("own member stopped", FOLLOWER, Signal::Stop, &[FOLLOWER]),
    fault("own member stopped as leader", LEADER, Signal::Stop, &[LEADER]),
    fault("leader stopped", FOLLOWER, Signal::Stop, &[LEADER]),
    fault("own member frozen and thawed", FOLLOWER, Signal::Freeze, &[FOLLOWER]),
    fault("leader frozen", FOLLOWER, Signal::Freeze, &[LEADER]),
    fault("quorum killed", FOLLOWER, Signal::Kill, &[OTHER_FOLLOWER, LEADER]),
    fault("quorum killed around the leader", LEADER, Signal::Kill, &[FOLLOWER, OTHER_FOLLOWER]),
    fault("quorum frozen", FOLLOWER, Signal::Freeze, &[OTHER_FOLLOWER, LEADER]),
];

/// A client program. It returns the last thing that it observed, as either variant.
pub(super) type Probe = for<'a> fn(&'a Client) -> LocalBoxFuture<'a, Result<String, String>>;

/// What a probe works with.
pub(super) struct Client {
    /// A connection to the probed member.
    pub(super) member: Connection,
    pub(super) port: u16,
    /// A connection to a member that can still write after the fault, if a quorum remains.
    pub(super) healthy: Option<Connection>,
    /// A key that no other probe uses. It needs no padding or escaping as base64.
    pub(super) key: String,
    pub(super) requires_leader: bool,
    observations: RefCell<Vec<String>>,
    prepared: watch::Sender<usize>,
    injected: watch::Receiver<bool>,
}

impl Client {
    /// Reports that the probe is prepared, and waits until the fault has taken effect.
    pub(super) async fn fault(&self) {
        self.prepared.send_modify(|count| *count += 1);
        self.wait_for_fault().await;
    }

    async fn wait_for_fault(&self) {
        let mut injected = self.injected.clone();
        let injected = injected.wait_for(|injected| *injected).await;
        injected.expect("the sender outlives the probes");
    }

    pub(super) fn observe(&self, observation: impl Into<String>) {
        self.observations.borrow_mut().push(observation.into());
    }

    async fn run(&self, probe: Probe) -> String {
        let deadline = async {
            self.wait_for_fault().await;
            tokio::time::sleep(OBSERVATION_TIME).await;
        };
        tokio::select! {
            last = probe(self) => self.observe(last.unwrap_or_else(|error| error)),
            () = deadline => self.observe("still waiting"),
        }
        self.observations.take().join(", ")
    }
}

impl Fault {
    /// Runs each group of probes on a cluster of its own.
    pub(super) async fn run(&self, etcd: Option<&Path>) -> Vec<Outcome> {
        let runs = probes::GROUPS.map(|probes| self.run_probes(etcd, probes));
        join_all(runs).await.concat()
    }

    async fn run_probes(&self, etcd: Option<&Path>, probes: &[(&str, Probe)]) -> Vec<Outcome> {
        let cluster = Cluster::start(etcd, &[]).await;
        let members = cluster.leader_and_followers().await;
        let port = cluster.ports[members[self.probed]];
        let healthy = (0..3).rfind(|role| self.targets.len() < 2 && !self.targets.contains(role));
        let connect = async |port| Connection::open(port).await.expect("the member is running");
        let (prepared, injected) = (watch::Sender::new(0), watch::Sender::new(false));

        let mut runs = Vec::new();
        for (name, probe) in probes {
            for requires_leader in [false, true] {
                let mut client = Client {
                    member: connect(port).await,
                    port,
                    healthy: None,
                    key: format!("k{:03}", runs.len()),
                    requires_leader,
                    observations: RefCell::default(),
                    prepared: prepared.clone(),
                    injected: injected.subscribe(),
                };
                if let Some(role) = healthy {
                    client.healthy = Some(connect(cluster.ports[members[role]]).await);
                }
                let mut scenario = format!("{}: {name}", self.name);
                if requires_leader {
                    client.member = client.member.with("hasleader", "true");
                    scenario.push_str(", leader required");
                }
                runs.push(async move { (scenario, client.run(*probe).await) });
            }
        }
        let probe_count = runs.len();
        let inject = async {
            let mut prepared = prepared.subscribe();
            let all_prepared = prepared.wait_for(|count| *count == probe_count);
            let waited = timeout(Duration::from_secs(60), all_prepared).await.is_ok();
            assert!(waited, "{}: a probe failed before the fault", self.name);
            self.inject(&cluster, members).await;
            injected.send_replace(true);
            if self.signal == Signal::Freeze && self.targets == [self.probed] {
                tokio::time::sleep(FREEZE_TIME).await;
                cluster.signal(members[self.probed], Signal::Thaw).await;
            }
        };
        tokio::join!(join_all(runs), inject).0
    }

    /// Injects the fault, and waits until the probed member shows its effect.
    async fn inject(&self, cluster: &Cluster, members: [usize; 3]) {
        let probed = members[self.probed];
        let leader = async || cluster.status(probed).await.map(|status| status.leader);
        let old_leader = leader().await;
        for role in self.targets {
            cluster.signal(members[*role], self.signal).await;
        }
        // A request can fail while the listener is still closing, and a probe would then connect.
        let refuses = async || {
            TcpStream::connect(("127.0.0.1", cluster.ports[probed]))
                .await
                .is_err()
        };
        let has_taken_effect = async || match self.targets {
            [role] if *role == self.probed => {
                self.signal == Signal::Freeze || (leader().await.is_none() && refuses().await)
            }
            [LEADER] => ![Some(0), old_leader].contains(&leader().await),
            [_] => true,
            _ => leader().await == Some(0),
        };
        poll_until(async || has_taken_effect().await.then_some(())).await;
    }
}
