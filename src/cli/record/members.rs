//! Runs the real etcd servers for one test case, on the ports that every case expects.

use std::{
    fs::File,
    io,
    os::unix::process::CommandExt as _,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    time::Duration,
};

use anyhow::{Result, bail};
use serde_json::Value;

use super::{
    firewall::Firewall,
    http::{send_request, send_request_as_root},
    process::{poll_until, send_signal, sleep},
};
use proof::harness::recorded::{
    CaseSetup, CutLinks, GRACEFUL_STOP_TIMEOUT, NodeAction, STALLED_MESSAGE_WAIT,
    START_WAIT_DURING_CUT,
};

/// The client ports of the members, in order of member name.
const CLIENT_PORTS: [u16; 5] = [2379, 22379, 32379, 42379, 52379];

/// The additional plain HTTP port on which the recorder queries a member that uses TLS.
const PLAIN_HTTP_PORT: u16 = 12379;

/// The time allowed for members to become healthy or to agree on a leader.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(40);

/// The delay between polls of a member that is not ready.
const POLL_INTERVAL: Duration = Duration::from_millis(4);

/// The time allowed for TCP to recover after a heal. Linux backs off for at most 120 s.
const RETRANSMISSION_TIMEOUT: Duration = Duration::from_secs(130);

/// The delay between reads of the kernel's socket table, which are slow.
const SOCKET_POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The start of the `/metrics` line that reports a member's number of watchers.
const WATCHER_COUNT_METRIC: &str = "etcd_debugging_mvcc_watcher_total ";

/// The etcd server processes of one test case. Their data directories share one parent directory.
pub(super) struct MemberProcesses {
    etcd_binary: PathBuf,
    directory: PathBuf,
    flags: Vec<String>,
    tls: bool,
    members: Vec<Member>,
    /// `None` unless the case cuts links, so that other cases don't need nftables.
    firewall: Option<Firewall>,
    cuts: CutLinks,
}

#[derive(Default)]
struct Member {
    process: Option<Child>,
    paused: bool,
}

/// A member's ID, and the leader and applied index that it reports.
struct MemberStatus {
    id: u64,
    leader_id: u64,
    applied_index: u64,
}

impl MemberProcesses {
    /// Starts as many servers as the case requires, and waits until they are healthy.
    pub(super) fn start(
        etcd_binary: PathBuf,
        directory: &Path,
        shape: &CaseSetup,
        cuts_links: bool,
    ) -> Result<Self> {
        let install_firewall = || Firewall::install((0..shape.members).map(peer_port).collect());
        let mut members = Self {
            etcd_binary,
            directory: directory.to_owned(),
            flags: shape.flags.clone(),
            tls: shape.tls,
            members: Vec::new(),
            firewall: cuts_links.then(install_firewall).transpose()?,
            cuts: CutLinks::default(),
        };
        members.members.resize_with(shape.members, Member::default);
        if shape.tls {
            let created = Command::new("sh")
                .args(["-c", include_str!("certificates.sh")])
                .current_dir(directory)
                .output();
            if !created.is_ok_and(|output| output.status.success()) {
                bail!("openssl failed to create the certificates");
            }
        }
        for index in 0..shape.members {
            members.spawn_member(index, &[])?;
        }
        if !members.wait_until_healthy() {
            bail!(members.startup_failure_message());
        }
        Ok(members)
    }

    /// Returns the etcd flags specific to one member. A single member without TLS only gets
    /// `--data-dir`.
    fn member_flags(&self, index: usize) -> Vec<String> {
        if self.tls {
            let listen_urls = format!(
                "--listen-client-urls=https://127.0.0.1:2379,http://127.0.0.1:{PLAIN_HTTP_PORT}"
            );
            let flags = [
                "--data-dir=default.etcd",
                &listen_urls,
                "--advertise-client-urls=https://127.0.0.1:2379",
                "--cert-file=pki/server.crt",
                "--key-file=pki/server.key",
                "--trusted-ca-file=pki/ca.crt",
                "--client-cert-auth",
            ];
            return flags.map(str::to_owned).to_vec();
        }
        if self.members.len() == 1 {
            return vec!["--data-dir=default.etcd".to_owned()];
        }
        let peer_url = |index: usize| format!("http://127.0.0.1:{}", peer_port(index));
        let client_url = format!("http://127.0.0.1:{}", CLIENT_PORTS[index]);
        let initial_cluster: Vec<String> = (0..self.members.len())
            .map(|index| format!("node{}={}", index + 1, peer_url(index)))
            .collect();
        vec![
            format!("--name=node{}", index + 1),
            format!("--data-dir=node{}.etcd", index + 1),
            format!("--listen-client-urls={client_url}"),
            format!("--advertise-client-urls={client_url}"),
            format!("--listen-peer-urls={}", peer_url(index)),
            format!("--initial-advertise-peer-urls={}", peer_url(index)),
            format!("--initial-cluster={}", initial_cluster.join(",")),
        ]
    }

    /// Returns the port on which the recorder sends plain HTTP requests to a member.
    const fn http_port(&self, index: usize) -> u16 {
        if self.tls {
            PLAIN_HTTP_PORT
        } else {
            CLIENT_PORTS[index]
        }
    }

    fn spawn_member(&mut self, index: usize, flags: &[&str]) -> io::Result<()> {
        let log = self.directory.join(format!("etcd{}.log", index + 1));
        let log = File::options().create(true).append(true).open(log)?;
        let mut command = Command::new(&self.etcd_binary);
        if self.firewall.is_some() {
            command.gid(Firewall::group_id(index));
        }
        let process = command
            .args(self.member_flags(index))
            .args(&self.flags)
            .args(flags)
            .current_dir(&self.directory)
            .env_clear()
            .env("HOME", &self.directory)
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()?;
        self.members[index] = Member {
            process: Some(process),
            paused: false,
        };
        Ok(())
    }

    /// Returns the error message for a cluster that didn't become healthy. It quotes the last line
    /// of the first member's log.
    fn startup_failure_message(&self) -> String {
        let log = std::fs::read_to_string(self.directory.join("etcd1.log")).unwrap_or_default();
        format!(
            "the cluster did not become healthy: {}",
            log.lines().last().unwrap_or("no log")
        )
    }

    /// Returns the indexes of the members that are running and not paused.
    fn live_members(&self) -> impl Iterator<Item = usize> {
        let members = self.members.iter().enumerate();
        members
            .filter(|(_, member)| member.process.is_some() && !member.paused)
            .map(|(index, _)| index)
    }

    /// Waits until all live members without a cut link are healthy. Returns `false` if one exits or
    /// times out.
    fn wait_until_healthy(&mut self) -> bool {
        let connected = self
            .live_members()
            .filter(|index| !self.cuts.affects(*index));
        let waiting: Vec<usize> = connected.collect();
        waiting.into_iter().all(|index| {
            let healthy = poll_until(HEALTH_TIMEOUT, || {
                let health = send_request(self.http_port(index), "/health", None);
                if health.is_some_and(|health| health.contains(r#""health":"true""#)) {
                    return Some(true);
                }
                let process = self.members[index].process.as_mut();
                let has_exited = process.is_none_or(|child| !matches!(child.try_wait(), Ok(None)));
                sleep(POLL_INTERVAL);
                has_exited.then_some(false)
            });
            healthy == Some(true)
        })
    }

    /// Kills, stops, starts, pauses or resumes a member.
    pub(super) fn apply_action(&mut self, index: usize, action: NodeAction) {
        match action {
            NodeAction::Kill => self.kill(index),
            NodeAction::Stop => self.stop_gracefully(index),
            NodeAction::Pause | NodeAction::Resume => {
                let member = &mut self.members[index];
                member.paused = action == NodeAction::Pause;
                let signal = if member.paused { "STOP" } else { "CONT" };
                if let Some(process) = &member.process {
                    send_signal(process, signal);
                }
            }
            NodeAction::Alone => {
                self.kill(index);
                drop(self.spawn_member(index, &["--force-new-cluster"]));
                self.wait_until_healthy();
            }
            NodeAction::Start => {
                // Leave a running member alone. If a member fails to start, the reason is in its
                // log.
                if self.members[index].process.is_none() {
                    drop(self.spawn_member(index, &[]));
                }
                if self.cuts.affects(index) {
                    sleep(Duration::from_micros(START_WAIT_DURING_CUT.0));
                } else {
                    self.wait_until_healthy();
                }
            }
        }
    }

    fn stop_gracefully(&mut self, index: usize) {
        if let Some(process) = &mut self.members[index].process {
            send_signal(process, "INT");
            let timeout = Duration::from_micros(GRACEFUL_STOP_TIMEOUT.0);
            poll_until(timeout, || process.try_wait().ok().flatten());
        }
        self.kill(index);
    }

    fn kill(&mut self, index: usize) {
        if let Some(mut process) = self.members[index].process.take() {
            drop(process.kill());
            drop(process.wait());
        }
    }

    /// Returns the total number of watchers on all live members.
    pub(super) fn watcher_count(&self) -> u64 {
        let count = |index: usize| -> Option<u64> {
            let metrics = send_request(self.http_port(index), "/metrics", None)?;
            let line = metrics
                .lines()
                .find_map(|line| line.strip_prefix(WATCHER_COUNT_METRIC))?;
            line.trim().parse().ok()
        };
        self.live_members().filter_map(count).sum()
    }

    fn fetch_status(&self, member: usize) -> Option<MemberStatus> {
        let path = "/v3/maintenance/status";
        let text = send_request(self.http_port(member), path, Some("{}"))
            .filter(|text| text.contains("header"));
        let text = text.or_else(|| send_request_as_root(self.http_port(member), path, "{}"))?;
        let status: Value = serde_json::from_str(&text).ok()?;
        Some(MemberStatus {
            id: parse_u64_string(&status["header"]["member_id"]),
            leader_id: parse_u64_string(&status["leader"]),
            applied_index: parse_u64_string(&status["raftAppliedIndex"]),
        })
    }

    /// Returns the index of the leader, if it is live and the live members agree on it. Members
    /// that are cut off from it don't count.
    pub(super) fn agreed_leader(&self) -> Option<usize> {
        let live: Vec<usize> = self.live_members().collect();
        let agreed_on = |leader: usize| {
            let supporters = self.cuts.supporters(leader, &live, self.members.len())?;
            let status = self.fetch_status(leader)?;
            let id = (status.id != 0 && status.leader_id == status.id).then_some(status.id)?;
            let agrees = |member| {
                self.fetch_status(member)
                    .is_some_and(|status| status.leader_id == id)
            };
            supporters.into_iter().all(agrees).then_some(leader)
        };
        live.iter().copied().find_map(agreed_on)
    }

    /// Cuts or heals directions, given as the indexes of the sender and the receiver.
    pub(super) fn set_links(
        &mut self,
        directions: impl Iterator<Item = (usize, usize)>,
        is_cut: bool,
    ) -> Result<()> {
        for (from, to) in directions {
            self.cuts.set(from, to, is_cut);
        }
        // A case without a firewall never cuts a link, so there is nothing to heal.
        self.firewall
            .as_ref()
            .map_or(Ok(()), |firewall| firewall.apply(&self.cuts))
    }

    /// Waits until TCP has delivered what the cuts stalled, and the live members have caught up
    /// with one leader. Returns `false` on timeout.
    pub(super) fn wait_until_rejoined(&self) -> bool {
        let delivered = poll_until(RETRANSMISSION_TIMEOUT, || {
            sleep(SOCKET_POLL_INTERVAL);
            let is_waiting = self
                .firewall
                .as_ref()
                .is_some_and(Firewall::is_retransmitting);
            (!is_waiting).then_some(())
        });
        sleep(Duration::from_micros(STALLED_MESSAGE_WAIT.0));
        // With auth enabled, each status request logs in, which itself adds an entry.
        let applied = |member| Some(self.fetch_status(member)?.applied_index);
        delivered.is_some()
            && self.wait_for_leader(|leader| {
                applied(leader).is_some_and(|index| {
                    self.live_members()
                        .all(|member| applied(member) >= Some(index))
                })
            })
    }

    /// Polls until the members agree on a leader for which `accept`, given the leader's index,
    /// returns `true`. Returns `false` on timeout.
    pub(super) fn wait_for_leader(&self, mut accept: impl FnMut(usize) -> bool) -> bool {
        let found = poll_until(HEALTH_TIMEOUT, || {
            let leader = self.agreed_leader().filter(|member| accept(*member));
            if leader.is_none() {
                sleep(POLL_INTERVAL);
            }
            leader
        });
        found.is_some()
    }

    /// Returns the cluster ID and the member IDs, in order of member name.
    pub(super) fn fetch_ids(&self) -> Option<(u64, Vec<u64>)> {
        let text = send_request(self.http_port(0), "/v3/cluster/member/list", Some("{}"))?;
        let list: Value = serde_json::from_str(&text).ok()?;
        let members = list["members"].as_array()?.iter();
        let mut members: Vec<(&str, u64)> = members
            .map(|member| {
                (
                    member["name"].as_str().unwrap_or_default(),
                    parse_u64_string(&member["ID"]),
                )
            })
            .collect();
        members.sort_unstable();
        let ids = members.into_iter().map(|(_, id)| id).collect();
        Some((parse_u64_string(&list["header"]["cluster_id"]), ids))
    }

    /// Returns a member's client address as `host:port`.
    pub(super) fn client_endpoint(index: usize) -> String {
        format!("127.0.0.1:{}", CLIENT_PORTS[index])
    }
}

impl Drop for MemberProcesses {
    fn drop(&mut self) {
        (0..self.members.len()).for_each(|index| self.kill(index));
    }
}

const fn peer_port(index: usize) -> u16 {
    CLIENT_PORTS[index] + 1
}

/// Parses a 64-bit number, which etcd's JSON gateway encodes as a string. Returns 0 if it is
/// missing or invalid.
fn parse_u64_string(value: &Value) -> u64 {
    let text = value.as_str().unwrap_or_default();
    text.parse().unwrap_or_default()
}
