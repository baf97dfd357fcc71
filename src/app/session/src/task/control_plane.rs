//! The task on a control plane's node: an object was deleted since the last backup. What is there
//! now is to be saved, and then what was there before is to run again.

use super::{DATABASE, Lack, Task, plan::below};
use crate::{
    kubelet::Kubelet,
    lesson::{Database, Lesson, LessonLine},
};
use bytes::Bytes;
use etcd::{
    State,
    backend::{Restore, Snapshot},
};
use units::{Files, Rng};

/// Objects of the database that can be deleted: what people call them, and their keys.
const OBJECTS: [(&str, &str); 4] = [
    ("Deployment `web`", "/registry/deployments/shop/web"),
    ("ConfigMap `settings`", "/registry/configmaps/shop/settings"),
    ("Secret `login`", "/registry/secrets/shop/login"),
    ("Service `web`", "/registry/services/specs/shop/web"),
];

const OLD: [&str; 4] = [
    "/opt/etcd-previous.db",
    "/opt/monday.db",
    "/root/etcd-old.db",
    "/home/last-good.db",
];

const NEW: [&str; 4] = [
    "/opt/etcd-backup.db",
    "/opt/before-restore.db",
    "/root/etcd-now.db",
    "/tmp/etcd-snapshot.db",
];

/// Where kubeadm leaves the manifests of static Pods, and whose there are.
const MANIFESTS: &str = "/etc/kubernetes/manifests";
const PODS: [&str; 4] = [
    "etcd",
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
];

/// Lets etcdctl in.
const CERTIFICATES: &str = "export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt \
    ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt \
    ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key";

/// What is to be saved where, and what is to come back from where.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Saved {
    pub(super) old: &'static str,
    pub(super) new: &'static str,
    /// What people call it, and its key.
    pub(super) object: (&'static str, &'static str),
}

impl Saved {
    pub(super) fn draw(rng: &mut Rng) -> Self {
        Self {
            old: OLD[below(rng, OLD.len())],
            new: NEW[below(rng, NEW.len())],
            object: OBJECTS[below(rng, OBJECTS.len())],
        }
    }

    pub(super) fn story(self, task: Task) -> Lesson {
        let (_, key) = self.object;
        let line = |text: String| LessonLine {
            text,
            ..LessonLine::default()
        };
        let lines = [
            CERTIFICATES.to_owned(),
            format!("etcdctl snapshot save {}", self.old),
            format!("etcdctl del {key}"),
        ];
        Lesson {
            name: task.to_string(),
            world: format!("kubeadm=true release=3.7 seed={}", task.seed),
            database: Some(Database {
                file: DATABASE.to_owned(),
                bytes: Vec::new(),
            }),
            prelude: lines.map(line).into(),
            ..Lesson::default()
        }
    }

    pub(super) fn way(self) -> Vec<String> {
        let sim::MemberConfig { name, peer_url, .. } = sim::Config::control_plane();
        let values = [
            ("SNAPSHOT", self.old),
            ("DATA_DIR", "/var/lib/etcd"),
            ("NAME", &name),
            ("PEER_URL", &peer_url),
            ("INITIAL_CLUSTER", &format!("{name}={peer_url}")),
        ];
        let mut lines = vec![
            CERTIFICATES.to_owned(),
            format!("etcdctl snapshot save {}", self.new),
        ];
        for procedure in ["stop-control-plane", "restore", "start-control-plane"] {
            lines.extend(runbook::commands(procedure, &values));
        }
        lines.push("sleep 20".to_owned());
        lines
    }

    /// What is missing, on the node and in what its etcd holds.
    pub(super) fn lacks(
        self,
        files: &Files,
        state: &State,
        kubelet: Option<&Kubelet>,
    ) -> Vec<Lack> {
        let (name, key) = self.object;
        let mut lacks = Vec::new();
        if state.store.revision() < EMPTY_BELOW {
            let cause = kubelet.and_then(Kubelet::why_empty);
            lacks.push(cause.unwrap_or_else(|| Lack::Gone(name.to_owned())));
        } else if state.store.get(key.as_bytes()).is_none() {
            lacks.push(Lack::Gone(name.to_owned()));
        }
        if !lacks.is_empty() {
            lacks.extend(kubelet.map(Kubelet::problems).unwrap_or_default());
        }
        let new = files.read(self.new.as_bytes()).ok();
        match new.and_then(|file| holds(file, key)) {
            None => lacks.push(Lack::NoBackup(self.new.to_owned())),
            Some(true) => lacks.push(Lack::LateBackup(self.new.to_owned())),
            Some(false) => {}
        }
        let manifests = PODS.map(|pod| format!("{MANIFESTS}/{pod}.yaml"));
        let missing = manifests
            .into_iter()
            .filter(|path| files.read(path.as_bytes()).is_err());
        lacks.extend(missing.map(Lack::Manifest));
        lacks
    }
}

/// The node's Kubernetes has written more than that before a task begins.
const EMPTY_BELOW: u64 = 500;

/// Whether a snapshot has a key; none if it is no snapshot.
fn holds(file: Bytes, key: &str) -> Option<bool> {
    let plan = Restore {
        name: String::new(),
        members: vec![("any".to_owned(), vec!["http://localhost:2380".to_owned()])],
        token: String::new(),
        bump: 0,
    };
    let boots = Snapshot::read(file).and_then(|snapshot| snapshot.boots(&plan, 0));
    let boot = boots.ok()?.pop()?;
    Some(boot.state.store.get(key.as_bytes()).is_some())
}
