//! The first minutes without a lesson: the next line to try, read from what has happened in the
//! world, never from what was typed.
//!
//! A step whose effect is there is passed over, in whatever way it came there.

use super::holds::printed;
use crate::{
    Session,
    build_view::{self, newest},
    commands::{Known, bare, to_etcd},
    scene::Scene,
    shell::Shell,
    view::{LineKind, ShellKind, ShellState},
};
use etcd::State;
use sim::{Node, Owner, Power, Trail};
use units::{LeaseId, Micros, sentences};

sentences! {
    /// What a line is good for.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Reason;

    Read
        "Read it back: what is committed is on most members.",
        "读出来：已提交的值，多数成员上都有。";
    Grant
        "A lease: what hangs on it is deleted when it runs out.",
        "租约：到期时，关联的 key 会自动删除。";
    Attach "This key goes when the lease runs out.", "租约一到期，这个 key 就会删除。";
    Watch
        "A second shell shows each change as it happens.",
        "第二个终端会实时显示每次变化。";
    Again "Write it again: the old value stays readable.", "再写一次：旧值仍然可以读取。";
    Old "Read it as it was at that revision.", "读取那个 revision 时的值。";
    Kill "Kill the leader: the others elect a new one.", "kill Leader：其他成员会选出新的。";
    Survived
        "Ask a member that lives: nothing was lost.",
        "问一个还在运行的成员：数据都在。";
    Restart "Bring it back: it catches up.", "重新启动它：它会补上缺少的日志。";
    Pods
        "What runs here. etcd is one of these Pods.",
        "看看这里运行着什么。etcd 也是其中一个 Pod。";
    Save
        "A backup: etcd answers who shows these certificates.",
        "做一次备份：etcd 只回答出示这些证书的客户端。";
    Fill
        "Restore it, in the short form that suits a single node only. That fills a directory: the \
         hint below says how etcd comes to use it.",
        "恢复它（这种简写只适用于单节点）。这只会生成一个目录；etcd 怎样用上它，见下面的提示。";
    /// Does what a line of Redis asked: that line.
    Redis(redis: String)
        "is etcd's way to do Redis' {redis}. → writes it at the prompt.",
        "相当于 Redis 的 {redis}。按 → 填入命令行。";
}

/// A line to try.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Next {
    /// Why.
    pub reason: Reason,
    /// The line; `$LEASE` stands for the lease granted last.
    pub line: String,
    /// The other shell that it runs in, if it holds one.
    pub beside: Option<String>,
}

/// Long enough to read on and hang a key on the lease, short enough to wait for its end.
const TTL_SECONDS: u64 = 40;

/// Characters of a key or a value that one would type again.
const PLAIN_MAX: usize = 24;

/// A key that is there, written by hand.
struct Key {
    name: String,
    value: String,
    /// The value before, and its revision.
    before: Option<(String, u64)>,
    /// When it was written last.
    written: Micros,
}

/// What one does first on a control plane's node: look, save, restore.
fn on_node(scene: &Scene) -> Option<(Reason, &'static str)> {
    let there = |path: &str| scene.files.exists(path.as_bytes());
    if !printed(scene, Micros::ZERO, &["*etcd-controlplane*"]) {
        Some((Reason::Pods, "kubectl get pods -A"))
    } else if !printed(scene, Micros::ZERO, &["Snapshot saved at*"]) {
        let line = "etcdctl --endpoints=https://127.0.0.1:2379 \
             --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
             --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/backup.db";
        Some((Reason::Save, line))
    } else if there("/opt/backup.db") && !there("/var/lib/from-backup") {
        let line = "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/from-backup";
        Some((Reason::Fill, line))
    } else {
        None
    }
}

impl Session {
    /// Whether this is the cluster of a lesson, which has its own lines.
    pub fn is_lesson(&self) -> bool {
        self.lesson().is_some()
    }

    /// Whether a lesson or a task says what to do here.
    pub fn is_guided(&self) -> bool {
        self.is_lesson() || self.task().is_some()
    }

    /// What one could try next in a shell; nothing in the past, before the first key is written,
    /// and once all was seen.
    pub fn next_line(&self, shell: &str) -> Option<Next> {
        if self.past() {
            return None;
        }
        let next = |(reason, line)| Next {
            reason,
            line: self.answerable(shell, line),
            beside: None,
        };
        if let Some((reason, line)) = self.redis(shell) {
            // One reads it before it runs: it stays as short as it is.
            return Some(Next {
                reason,
                line,
                beside: None,
            });
        }
        let scene = &self.scene;
        if self.is_guided() {
            return None;
        }
        if scene.kubelet.is_some() {
            return on_node(scene).map(|(reason, line)| Next {
                reason,
                line: line.to_owned(),
                beside: None,
            });
        }
        let key = key(scene)?;
        if !printed(scene, Micros::ZERO, &[&key.name])
            && !printed(scene, Micros::ZERO, &[&key.value])
        {
            return Some(next((Reason::Read, format!("etcdctl get {}", key.name))));
        }
        if let Some(lease) = lease(scene, self.last_lease(Micros::ZERO)) {
            return Some(next(lease));
        }
        if !watched(scene) {
            let leased = newest(scene)?
                .store
                .pairs(b"\0", b"\0")
                .find(|pair| pair.lease != 0);
            let leased = leased.and_then(|leased| plain(&leased.key));
            let beside = self.beside(shell);
            let line = format!("etcdctl watch {}", leased.unwrap_or(key.name));
            return Some(Next {
                reason: Reason::Watch,
                line: self.answerable(&beside, line),
                beside: Some(beside),
            });
        }
        old(scene, &key).or_else(|| fallen(scene, &key)).map(next)
    }

    /// The line, asked elsewhere if the shell's own member cannot answer.
    fn answerable(&self, shell: &str, line: String) -> String {
        let asked = self.scene.shell(shell).map(|shell| shell.endpoint.as_str());
        // A new shell asks the first member.
        let other = match asked {
            Some(asked) => build_view::instead_of(self.scene.world(), asked),
            None => self.elsewhere(),
        };
        match other.filter(|_| line.starts_with("etcdctl ")) {
            Some(other) => format!("{line} --endpoints={}", other.endpoint),
            None => line,
        }
    }

    /// Another shell that is at its prompt, else a new one.
    fn beside(&self, shell: &str) -> String {
        let mut others = self
            .scene
            .shells()
            .filter(|candidate| candidate.name != shell);
        let free =
            |shell: &&Shell| shell.state() == ShellState::Idle && shell.kind == ShellKind::Etcdctl;
        others
            .find(free)
            .map_or_else(|| self.free_shell_name(), |shell| shell.name.clone())
    }

    /// What the last line of a shell would be here, if it is Redis' and none runs that answers it.
    fn redis(&self, shell: &str) -> Option<(Reason, String)> {
        let none_runs = !self.scene.world().has_redis();
        let shell = self.scene.shell(shell).filter(|_| none_runs)?;
        let mut lines = shell.transcript.from(0).rev();
        let last = lines.find(|line| line.kind == LineKind::Command)?;
        let typed = bare(&last.text);
        Some((Reason::Redis(typed.to_owned()), self.from_redis(typed)?))
    }

    /// A line of Redis as one of etcdctl; none for any other line.
    pub fn from_redis(&self, line: &str) -> Option<String> {
        let known = |key: &str| {
            let pair = newest(&self.scene).and_then(|state| state.store.get(key.as_bytes()));
            pair.map_or_else(Known::default, |pair| Known {
                value: String::from_utf8(pair.value.to_vec()).ok(),
                lease: (pair.lease != 0).then(|| LeaseId(pair.lease).to_string()),
            })
        };
        to_etcd(line, &known)
    }
}

/// A text that can be typed without quotes.
fn plain(text: &[u8]) -> Option<String> {
    let text = str::from_utf8(text).ok()?;
    let letter = |letter: char| letter.is_alphanumeric() || "/-_.:".contains(letter);
    let plain = text.chars().count() <= PLAIN_MAX && text.chars().all(letter);
    (plain && !text.is_empty() && !text.starts_with('-')).then(|| text.to_owned())
}

/// The oldest key that lives by itself and can be typed.
fn key(scene: &Scene) -> Option<Key> {
    let state = newest(scene)?;
    let pairs = state
        .store
        .pairs(b"\0", b"\0")
        .filter(|pair| pair.lease == 0);
    let typed = pairs
        .filter_map(|pair| Some((pair.create_revision, plain(&pair.key)?, plain(&pair.value)?)));
    let (_, name, value) = typed.min()?;
    let mut changes = state.store.changes_back(name.as_bytes(), u64::MAX);
    let last = changes.next()?;
    let before = changes
        .next()
        .filter(|change| !change.tombstone() && !change.compacted());
    let before =
        before.and_then(|change| Some((plain(&change.dot().value)?, change.revision().main)));
    let written = trail(scene, state, last.revision().main).and_then(|trail| trail.applied);
    Some(Key {
        name,
        value,
        before,
        written: written.unwrap_or_default(),
    })
}

fn trail<'a>(scene: &'a Scene, state: &State, revision: u64) -> Option<&'a Trail> {
    scene.world().trail(state.origin(revision)?.request)
}

/// A lease that ends: it is granted, then a key hangs on it; both wait until it is over.
fn lease(scene: &Scene, last: Option<LeaseId>) -> Option<(Reason, String)> {
    let ended = |trail: &Trail| trail.owner == Owner::UNTRACED && trail.revision.is_some();
    let mut pairs = newest(scene)?.store.pairs(b"\0", b"\0");
    if pairs.any(|pair| pair.lease != 0) || scene.world().trails().any(ended) {
        return None;
    }
    Some(match last {
        Some(_) => (
            Reason::Attach,
            "etcdctl put session alive --lease=$LEASE".to_owned(),
        ),
        None => (Reason::Grant, format!("etcdctl lease grant {TTL_SECONDS}")),
    })
}

/// Whether a watch stands, or told of something.
fn watched(scene: &Scene) -> bool {
    scene
        .shells()
        .any(|shell| shell.state() == ShellState::Holding)
        || scene.world().trails().any(|trail| trail.events > 0)
}

/// An old revision: the key is written again, then read as it was.
fn old(scene: &Scene, key: &Key) -> Option<(Reason, String)> {
    let name = &key.name;
    let Some((value, revision)) = &key.before else {
        return Some((Reason::Again, format!("etcdctl put {name} again")));
    };
    let seen = printed(scene, key.written, &[name, value]);
    (!seen).then(|| (Reason::Old, format!("etcdctl get {name} --rev={revision}")))
}

/// The leader dies, the others go on, and it comes back.
fn fallen(scene: &Scene, key: &Key) -> Option<(Reason, String)> {
    let world = scene.world();
    let down = |node: &&Node| node.power() == Power::Down;
    let Some(dead) = world.nodes().find(down) else {
        let fell = world.nodes().any(|node| node.epoch() > 1) || world.nodes().len() < 3;
        let leader = build_view::leader(scene).filter(|_| !fell)?;
        let name = &world.node(leader)?.member().name;
        return Some((Reason::Kill, format!("sim kill {name}")));
    };
    let faults = scene
        .transcripts()
        .flat_map(|(_, transcript)| transcript.from(0));
    let faults = faults.filter(|line| line.kind == LineKind::World);
    let since = faults.map(|line| line.time).max().unwrap_or_default();
    if printed(scene, since, &[&key.name]) {
        return Some((
            Reason::Restart,
            format!("sim restart {}", dead.member().name),
        ));
    }
    Some((Reason::Survived, format!("etcdctl get {}", key.name)))
}
