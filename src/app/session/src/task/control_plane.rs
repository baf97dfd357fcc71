//! The backup challenge on a control plane node. A Kubernetes object was deleted after the last
//! backup. The user must save a snapshot of the current data and then restore the earlier snapshot.

use super::{
    DATABASE_FILE, START_TIME, Task, UnmetGoal,
    lost_keys::{has_value, permanent_pairs},
    plan::random_index,
};
use crate::{Seek, Session, kubelet::Kubelet, view::FaultEvent};
use bytes::Bytes;
use etcd::{
    State,
    backend::{Restore, SHA256_BYTES, Snapshot, sha256},
};
use lesson::{Database, Lesson, LessonLine};
use units::{Entry, Rng};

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

    /// Returns whether `state` has the object as it was before its deletion. A put would give it another
    /// create revision. `initial` is the state at the start of the challenge.
    pub(super) fn is_restored(self, initial: &State, state: &State) -> bool {
        let key = self.object.1.as_bytes();
        let mut changes = initial.store.changes_newest_first(key, u64::MAX);
        let original = changes.find(|change| !change.is_tombstone());
        let original = original.map(|change| change.to_key_version());
        original
            .zip(state.store.get(key))
            .is_some_and(|(original, pair)| {
                pair.value == original.value
                    && pair.create_revision.cast_unsigned() == original.create
                    && pair.lease == original.lease.0
            })
    }

    /// Returns the goals that are not met yet, based on the node's files and on etcd's data.
    pub(super) fn unmet_goals(
        self,
        session: &Session,
        initial: &State,
        state: &State,
    ) -> Vec<UnmetGoal> {
        let (kubelet, files) = (session.scene.kubelet.as_deref(), session.files());
        let mut unmet = Vec::new();
        if !self.is_restored(initial, state) {
            let is_empty = state.store.revision() < MIN_POPULATED_REVISION;
            let cause = kubelet
                .filter(|_| is_empty)
                .and_then(Kubelet::empty_data_dir_cause);
            unmet.push(cause.unwrap_or_else(|| UnmetGoal::Gone(self.object.0.to_owned())));
        }
        for pod in STATIC_PODS {
            if !kubelet.is_some_and(|kubelet| kubelet.is_running(pod, files)) {
                let path = format!("{MANIFEST_DIRECTORY}/{pod}.yaml");
                unmet.push(match files.exists(path.as_bytes()) {
                    true => UnmetGoal::PodDown(pod),
                    false => UnmetGoal::Manifest(path),
                });
            }
        }
        if !unmet.is_empty() {
            unmet.extend(kubelet.map(Kubelet::problems).unwrap_or_default());
        }
        if let Some(kubelet) = kubelet {
            unmet.extend(kubelet.hidden_problems(&STATIC_PODS, files));
        }
        unmet.extend(self.unmet_backup_goal(session, initial));
        unmet
    }

    fn unmet_backup_goal(self, session: &Session, initial: &State) -> Option<UnmetGoal> {
        let path = self.new_snapshot.to_owned();
        let file = session.files().read(path.as_bytes()).ok();
        let Some((saved, file)) = file.clone().and_then(read_snapshot).zip(file) else {
            return Some(UnmetGoal::NoBackup(path));
        };
        if !has_valid_checksum(&file) {
            Some(UnmetGoal::BadChecksum(path))
        } else if self.is_restored(initial, &saved) {
            Some(match existed_before_restore(session, &file) {
                true => UnmetGoal::OldBackup(path),
                false => UnmetGoal::LateBackup(path),
            })
        } else if !permanent_pairs(initial).all(|pair| has_value(&saved, &pair)) {
            Some(UnmetGoal::IncompleteBackup(path))
        } else {
            (!existed_before_restore(session, &file)).then_some(UnmetGoal::LateBackup(path))
        }
    }
}

fn has_valid_checksum(file: &[u8]) -> bool {
    file.split_last_chunk::<SHA256_BYTES>()
        .is_some_and(|(database, checksum)| sha256(database) == *checksum)
}

/// Returns whether some file had these contents before etcd first started on other data. The user may have
/// moved the file since.
fn existed_before_restore(session: &Session, contents: &Bytes) -> bool {
    let mut faults = session.faults_since(START_TIME);
    let Some((at, _)) = faults.find(|(_, fault)| matches!(fault, FaultEvent::Booted(_))) else {
        return true;
    };
    // A command line can save and restore at one instant, so look at the files just after the restore.
    let mut then = session.clone();
    then.seek(Seek::At(at)).is_ok()
        && then.files().list_recursive(b"/").iter().any(|path| {
            let entry = then.files().entry(&[b"/", &path[..]].concat());
            matches!(entry, Ok(Entry::File(file)) if file == *contents)
        })
}

/// A store whose revision is below this value is considered empty. Kubernetes has written more
/// revisions than this before the challenge starts.
const MIN_POPULATED_REVISION: u64 = 500;

/// Returns `None` if the file is not a valid snapshot.
fn read_snapshot(file: Bytes) -> Option<State> {
    let plan = Restore {
        name: String::new(),
        members: vec![("any".to_owned(), vec!["http://localhost:2380".to_owned()])],
        token: String::new(),
        bump: 0,
    };
    let boots =
        Snapshot::read(file).and_then(|snapshot| snapshot.into_member_boot_states(&plan, 0));
    Some(boots.ok()?.pop()?.state)
}
