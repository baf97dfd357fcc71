//! Suggests the next command to a new user who is not in a lesson. Suggestions follow what has
//! happened in the simulation, not what was typed.
//!
//! A suggestion is skipped if its effect is already there, however that came about.

use super::expectations::was_printed;
use crate::model::ParsedCommand;
use crate::{
    Session,
    analysis::{self, newest_state},
    scene::Scene,
    terminal::shell::Shell,
    view::{LineKind, ShellKind, ShellState},
};
use etcd::State;
use sim::{Node, Owner, Power, Trail};
use units::{LeaseId, Micros, sentences};

sentences! {
    /// The explanation shown after a suggested command.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Reason;

    Read
        "Read the key back. A committed write is stored on a majority of members.",
        "读取刚才的 key。已提交的写入保存在多数成员上。";
    Grant
        "Grant a lease. Keys attached to it are deleted when it expires.",
        "创建一个租约。租约到期时，关联的 key 会被删除。";
    Attach
        "Attach a key to the lease. The key is deleted when the lease expires.",
        "把 key 关联到租约。租约到期时，这个 key 会被删除。";
    Watch
        "Watch the key in a second shell to see each change as it happens.",
        "在第二个终端里监听这个 key，实时查看每次变化。";
    Again
        "Overwrite the key. You can still read the old value.",
        "覆盖这个 key，旧值仍然可以读取。";
    Old "Read the key's value at an earlier revision.", "读取这个 key 在较早 revision 的值。";
    Kill
        "Kill the leader. The other members elect a new one.",
        "杀掉 Leader，其他成员会选出新的 Leader。";
    Survived
        "Read from a running member. No data was lost.",
        "从仍在运行的成员读取，数据没有丢失。";
    Restart
        "Restart the member. It catches up with the leader.",
        "重启这个成员，它会追上 Leader 的日志。";
    Pods
        "List the Pods on this node. etcd is one of them.",
        "列出这个节点上的 Pod，etcd 是其中之一。";
    Save
        "Save a snapshot. This etcd requires a client certificate.",
        "保存快照。这个 etcd 要求客户端提供证书。";
    Fill
        "Restore the snapshot into a new data directory. Then set hostPath in etcd.yaml to that \
         directory. Restoring a multi-member cluster requires more flags.",
        "把快照恢复到新的数据目录。然后把 etcd.yaml 中的 hostPath 指向该目录。\
         恢复多成员集群需要更多参数。";
}

/// A command that is suggested for the user to try next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedCommand {
    /// The explanation that is shown with the command.
    pub reason: Reason,
    /// The command line. `$LEASE` stands for the lease granted last.
    pub line: String,
    /// The name of another shell to run the command in, if it would block the current one.
    pub beside: Option<String>,
}

/// The TTL of the suggested lease. It gives the user time to read the next hint and attach a key,
/// but is short enough to watch the lease expire.
const TTL_SECONDS: u64 = 40;

/// The maximum length of a key or value that is reused in a suggested command.
const MAX_SUGGESTED_CHARS: usize = 24;

/// An existing key that the user wrote, used as the example in suggested commands.
struct ExampleKey {
    name: String,
    value: String,
    /// The key's previous value and its revision, if there is a usable one.
    previous: Option<(String, u64)>,
    /// The time when the key was last written.
    written_at: Micros,
}

/// Returns the next suggestion on a control plane node: list the Pods, save a snapshot, then
/// restore it.
fn control_plane_suggestion(scene: &Scene) -> Option<(Reason, &'static str)> {
    let exists = |path: &str| scene.files.exists(path.as_bytes());
    if !was_printed(scene, Micros::ZERO, &["*etcd-controlplane*"]) {
        Some((Reason::Pods, "kubectl get pods -A"))
    } else if !was_printed(scene, Micros::ZERO, &["Snapshot saved at*"]) {
        let line = "etcdctl --endpoints=https://127.0.0.1:2379 \
             --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
             --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/backup.db";
        Some((Reason::Save, line))
    } else if exists("/opt/backup.db") && !exists("/var/lib/from-backup") {
        let line = "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/from-backup";
        Some((Reason::Fill, line))
    } else {
        None
    }
}

impl Session {
    /// Returns whether this session is running a lesson, which supplies its own commands.
    pub fn is_lesson(&self) -> bool {
        self.lesson().is_some()
    }

    /// Returns whether a lesson or a challenge tells the user what to do in this session.
    pub fn is_guided(&self) -> bool {
        self.is_lesson() || self.task().is_some()
    }

    /// Suggests a command to try next in `shell`. Returns `None` while viewing the past, before the
    /// first key is written, and once all suggestions are done.
    pub fn suggest_next_command(&self, shell: &str) -> Option<SuggestedCommand> {
        if self.is_in_past() {
            return None;
        }
        let next = |(reason, line)| SuggestedCommand {
            reason,
            line: self.with_reachable_endpoint(shell, line),
            beside: None,
        };
        let scene = &self.scene;
        if self.is_guided() {
            return None;
        }
        if scene.kubelet.is_some() {
            return control_plane_suggestion(scene).map(|(reason, line)| SuggestedCommand {
                reason,
                line: line.to_owned(),
                beside: None,
            });
        }
        let key = pick_example_key(scene)?;
        if !was_printed(scene, Micros::ZERO, &[&key.name])
            && !was_printed(scene, Micros::ZERO, &[&key.value])
        {
            return Some(next((Reason::Read, format!("etcdctl get {}", key.name))));
        }
        if let Some(lease) = lease_suggestion(scene, self.last_lease(Micros::ZERO)) {
            return Some(next(lease));
        }
        if !has_used_watch(scene) {
            let leased = newest_state(scene)?
                .store
                .pairs(b"\0", b"\0")
                .find(|pair| pair.lease != 0);
            let leased = leased.and_then(|leased| as_unquoted_arg(&leased.key));
            let beside = self.other_idle_shell(shell);
            let line = format!("etcdctl watch {}", leased.unwrap_or(key.name));
            return Some(SuggestedCommand {
                reason: Reason::Watch,
                line: self.with_reachable_endpoint(&beside, line),
                beside: Some(beside),
            });
        }
        old_revision_suggestion(scene, &key)
            .or_else(|| failover_suggestion(scene, &key))
            .map(next)
    }

    /// Returns `line`, directed at another member if the shell's own member cannot respond.
    fn with_reachable_endpoint(&self, shell: &str, line: String) -> String {
        let endpoint = self.scene.shell(shell).map(|shell| shell.endpoint.as_str());
        // A new shell connects to the first member.
        let alternative = match endpoint {
            Some(endpoint) => analysis::fallback_for_endpoint(self.scene.world(), endpoint),
            None => self.fallback_for_new_shell(),
        };
        match alternative.filter(|_| ParsedCommand::new(&line).leading_etcdctl().is_some()) {
            Some(alternative) => self.command_with_endpoints(shell, &line, &alternative.endpoint),
            None => line,
        }
    }

    /// Returns the name of another idle etcdctl shell, or else an unused name for a new shell.
    fn other_idle_shell(&self, shell: &str) -> String {
        let mut others = self
            .scene
            .shells()
            .filter(|candidate| candidate.name != shell);
        let is_idle =
            |shell: &&Shell| shell.state() == ShellState::Idle && shell.kind == ShellKind::Etcdctl;
        others
            .find(is_idle)
            .map_or_else(|| self.free_shell_name(), |shell| shell.name.clone())
    }
}

/// Returns `text` as a string if it is short and can be typed as an argument without quotes.
fn as_unquoted_arg(text: &[u8]) -> Option<String> {
    let text = str::from_utf8(text).ok()?;
    let is_safe = |is_safe: char| is_safe.is_alphanumeric() || "/-_.:".contains(is_safe);
    let is_plain = text.chars().count() <= MAX_SUGGESTED_CHARS && text.chars().all(is_safe);
    (is_plain && !text.is_empty() && !text.starts_with('-')).then(|| text.to_owned())
}

/// Picks the oldest key that has no lease, and whose name and value can be typed without quotes.
fn pick_example_key(scene: &Scene) -> Option<ExampleKey> {
    let state = newest_state(scene)?;
    let pairs = state
        .store
        .pairs(b"\0", b"\0")
        .filter(|pair| pair.lease == 0);
    let candidates = pairs.filter_map(|pair| {
        Some((
            pair.create_revision,
            as_unquoted_arg(&pair.key)?,
            as_unquoted_arg(&pair.value)?,
        ))
    });
    let (_, name, value) = candidates.min()?;
    let mut changes = state.store.changes_newest_first(name.as_bytes(), u64::MAX);
    let last = changes.next()?;
    let before = changes
        .next()
        .filter(|change| !change.is_tombstone() && !change.is_compacted());
    let before = before.and_then(|change| {
        Some((
            as_unquoted_arg(&change.to_key_version().value)?,
            change.revision().main,
        ))
    });
    let written = request_record_for_revision(scene, state, last.revision().main)
        .and_then(|trace| trace.applied);
    Some(ExampleKey {
        name,
        value,
        previous: before,
        written_at: written.unwrap_or_default(),
    })
}

fn request_record_for_revision<'a>(
    scene: &'a Scene,
    state: &State,
    revision: u64,
) -> Option<&'a Trail> {
    scene.world().trail(state.origin(revision)?.request)
}

/// Suggests granting a lease, and then attaching a key to it. Returns `None` once a key has a lease
/// or has expired.
fn lease_suggestion(scene: &Scene, last_granted: Option<LeaseId>) -> Option<(Reason, String)> {
    let is_expiry = |trace: &Trail| trace.owner == Owner::UNTRACED && trace.revision.is_some();
    let mut pairs = newest_state(scene)?.store.pairs(b"\0", b"\0");
    if pairs.any(|pair| pair.lease != 0) || scene.world().trails().any(is_expiry) {
        return None;
    }
    Some(match last_granted {
        Some(_) => (
            Reason::Attach,
            "etcdctl put session alive --lease=$LEASE".to_owned(),
        ),
        None => (Reason::Grant, format!("etcdctl lease grant {TTL_SECONDS}")),
    })
}

/// Returns whether the user has tried a watch: either a shell is occupied by a command that waits
/// for events, or a watcher has received an event.
fn has_used_watch(scene: &Scene) -> bool {
    scene
        .shells()
        .any(|shell| shell.state() == ShellState::Holding)
        || scene.world().trails().any(|trace| trace.events > 0)
}

/// Suggests overwriting `key`, and then reading it at its previous revision. Returns `None` once
/// the old value has been printed.
fn old_revision_suggestion(scene: &Scene, key: &ExampleKey) -> Option<(Reason, String)> {
    let name = &key.name;
    let Some((value, revision)) = &key.previous else {
        return Some((Reason::Again, format!("etcdctl put {name} again")));
    };
    let seen = was_printed(scene, key.written_at, &[name, value]);
    (!seen).then(|| (Reason::Old, format!("etcdctl get {name} --rev={revision}")))
}

/// Suggests killing the leader, then reading `key` from the remaining members, and then restarting
/// the member.
fn failover_suggestion(scene: &Scene, key: &ExampleKey) -> Option<(Reason, String)> {
    let world = scene.world();
    let is_down = |node: &&Node| node.power() == Power::Down;
    let Some(dead) = world.nodes().find(is_down) else {
        let skips_kill = world.nodes().any(|node| node.epoch() > 1) || world.nodes().len() < 3;
        let leader = analysis::leader_index(scene).filter(|_| !skips_kill)?;
        let name = &world.node(leader)?.member().name;
        return Some((Reason::Kill, format!("sim kill {name}")));
    };
    let faults = scene
        .transcripts()
        .flat_map(|(_, transcript)| transcript.lines_from(0));
    let faults = faults.filter(|line| line.kind == LineKind::World);
    let since = faults.map(|line| line.time).max().unwrap_or_default();
    if was_printed(scene, since, &[&key.name]) {
        return Some((
            Reason::Restart,
            format!("sim restart {}", dead.member().name),
        ));
    }
    Some((Reason::Survived, format!("etcdctl get {}", key.name)))
}
