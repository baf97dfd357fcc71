//! The backup challenge on a control plane node. A Kubernetes object was deleted after the last
//! backup. The user must save a snapshot of the current data and then restore the earlier snapshot.

use super::{DATABASE_FILE, Task, UnmetGoal, plan::random_index};
use crate::kubelet::Kubelet;
use bytes::Bytes;
use etcd::{
    State,
    backend::{Restore, Snapshot},
};
use lesson::{Database, Lesson, LessonLine};
use units::{Files, Rng};

/// The Kubernetes objects that the challenge may delete, as (display name, etcd key) pairs.
const OBJECTS: [(&str, &str); 4] = [
    ("Deployment `web`", "/registry/deployments/shop/web"),
    ("ConfigMap `settings`", "/registry/configmaps/shop/settings"),
    ("Secret `login`", "/registry/secrets/shop/login"),
    ("Service `web`", "/registry/services/specs/shop/web"),
];

const OLD_SNAPSHOT_PATHS: [&str; 4] = [
    "/opt/etcd-previous.db",
    "/opt/monday.db",
    "/root/etcd-old.db",
    "/home/last-good.db",
];

const NEW_SNAPSHOT_PATHS: [&str; 4] = [
    "/opt/etcd-backup.db",
    "/opt/before-restore.db",
    "/root/etcd-now.db",
    "/tmp/etcd-snapshot.db",
];

/// The directory in which kubeadm stores the static Pod manifests.
const MANIFEST_DIRECTORY: &str = "/etc/kubernetes/manifests";
const RESTORED_DATA_DIR: &str = "/var/lib/etcd-from-backup";
const STATIC_PODS: [&str; 4] = [
    "etcd",
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
];

/// The shell command that exports the TLS certificate paths that etcdctl needs to connect.
const EXPORT_CERTIFICATES: &str = "export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt \
    ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt \
    ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key";

/// The parameters of a backup challenge: the snapshot to restore, the snapshot to save, and the
/// deleted object.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct BackupPlan {
    pub(super) old_snapshot: &'static str,
    pub(super) new_snapshot: &'static str,
    /// The display name and the etcd key of the deleted object.
    pub(super) object: (&'static str, &'static str),
}

impl BackupPlan {
    pub(super) fn random(rng: &mut Rng) -> Self {
        Self {
            old_snapshot: OLD_SNAPSHOT_PATHS[random_index(rng, OLD_SNAPSHOT_PATHS.len())],
            new_snapshot: NEW_SNAPSHOT_PATHS[random_index(rng, NEW_SNAPSHOT_PATHS.len())],
            object: OBJECTS[random_index(rng, OBJECTS.len())],
        }
    }

    pub(super) fn build_setup_lesson(self, task: Task) -> Lesson {
        let (_, key) = self.object;
        let line = |text: String| LessonLine {
            text,
            ..LessonLine::default()
        };
        let lines = [
            EXPORT_CERTIFICATES.to_owned(),
            format!("etcdctl snapshot save {}", self.old_snapshot),
            format!("etcdctl del {key}"),
        ];
        Lesson {
            name: task.to_string(),
            world: format!("kubeadm=true release=3.7 seed={}", task.seed),
            database: Some(Database {
                file: DATABASE_FILE.to_owned(),
                bytes: Vec::new(),
            }),
            prelude: lines.map(line).into(),
            ..Lesson::default()
        }
    }

    /// Returns the exam's short route, which suits a single control plane node.
    pub(super) fn solution(self) -> Vec<String> {
        let values = [
            ("SNAPSHOT", self.old_snapshot),
            ("NEW_DATA_DIR", RESTORED_DATA_DIR),
        ];
        let kind = self
            .object
            .0
            .split(' ')
            .next()
            .unwrap_or_default()
            .to_lowercase();
        vec![
            EXPORT_CERTIFICATES.to_owned(),
            format!("etcdctl snapshot save {}", self.new_snapshot),
            runbook::command("restore-single-node", &values),
            format!(
                "sed -i 's#path: /var/lib/etcd$#path: {RESTORED_DATA_DIR}#' {MANIFEST_DIRECTORY}/etcd.yaml"
            ),
            "sleep 30".to_owned(),
            format!("kubectl get {kind}s -A"),
        ]
    }

    /// Returns the goals that are not met yet, based on the node's files and on etcd's data.
    pub(super) fn unmet_goals(
        self,
        files: &Files,
        state: &State,
        kubelet: Option<&Kubelet>,
    ) -> Vec<UnmetGoal> {
        let (name, key) = self.object;
        let mut unmet = Vec::new();
        if state.store.revision() < MIN_POPULATED_REVISION {
            let cause = kubelet.and_then(Kubelet::empty_data_dir_cause);
            unmet.push(cause.unwrap_or_else(|| UnmetGoal::Gone(name.to_owned())));
        } else if state.store.get(key.as_bytes()).is_none() {
            unmet.push(UnmetGoal::Gone(name.to_owned()));
        }
        if !unmet.is_empty() {
            unmet.extend(kubelet.map(Kubelet::problems).unwrap_or_default());
        }
        let new_snapshot = files.read(self.new_snapshot.as_bytes()).ok();
        match new_snapshot.and_then(|file| snapshot_has_key(file, key)) {
            None => unmet.push(UnmetGoal::NoBackup(self.new_snapshot.to_owned())),
            Some(true) => unmet.push(UnmetGoal::LateBackup(self.new_snapshot.to_owned())),
            Some(false) => {}
        }
        let manifests = STATIC_PODS.map(|pod| format!("{MANIFEST_DIRECTORY}/{pod}.yaml"));
        let missing = manifests
            .into_iter()
            .filter(|path| files.read(path.as_bytes()).is_err());
        unmet.extend(missing.map(UnmetGoal::Manifest));
        unmet
    }
}

/// A store whose revision is below this value is considered empty. Kubernetes has written more
/// revisions than this before the challenge starts.
const MIN_POPULATED_REVISION: u64 = 500;

/// Returns whether a snapshot file contains the key, or `None` if the file is not a valid snapshot.
fn snapshot_has_key(file: Bytes, key: &str) -> Option<bool> {
    let plan = Restore {
        name: String::new(),
        members: vec![("any".to_owned(), vec!["http://localhost:2380".to_owned()])],
        token: String::new(),
        bump: 0,
    };
    let boots =
        Snapshot::read(file).and_then(|snapshot| snapshot.into_member_boot_states(&plan, 0));
    let boot = boots.ok()?.pop()?;
    Some(boot.state.store.get(key.as_bytes()).is_some())
}
