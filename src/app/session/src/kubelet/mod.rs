//! A simulated kubelet for a control plane node. It keeps the running containers in line with the
//! static Pod manifests.
//!
//! Only virtual time drives it. Every few seconds it scans the manifest directory, stops Pods whose
//! manifest was removed or changed, and starts those that are missing
//! (`pkg/kubelet/config/file.go`). The etcd container is the simulation's own member. For the other
//! containers, only whether they are running is modeled. This module must not depend on what the
//! user typed.

mod api;
mod diagnosis;
mod flags;
mod furnish;
mod kubectl;
mod manifest;
mod member;
mod programs;
mod selector;
mod yaml;

pub(crate) use member::is_known_etcd_flag;
use std::sync::Arc;

use bytes::Bytes;

use crate::{
    commands::{CommandError, Instead},
    scene::Scene,
    task::Task,
    view::FaultEvent,
};
use furnish::MANIFEST_DIR;
use manifest::Manifest;
use member::DataDirExport;
use sim::{Notice, Owner};
use units::{Micros, StateHash};

/// The owner ID of the kubelet's timer. Run numbers never get this high.
const KUBELET_OWNER: Owner = Owner(u64::MAX);

/// The interval between scans of the manifest directory.
const SYNC_INTERVAL: Micros = Micros::from_secs(2);

/// How long a container keeps running after the service that it depends on becomes unavailable.
const DEPENDENCY_TIMEOUT: Micros = Micros::from_secs(20);

/// The delay before a container's second restart. The first restart has no delay, and each later
/// one waits twice as long as the one before.
const INITIAL_BACKOFF: Micros = Micros::from_secs(10);
const MAX_BACKOFF: Micros = Micros::from_secs(300);

/// A container that ran for at least this long has its restart backoff reset.
const BACKOFF_RESET_AFTER: Micros = Micros::from_secs(600);

/// The number of exited runs that are retained for each container.
const MAX_EXITED_RUNS: usize = 1;

/// An error from one of the node's commands, such as `kubectl` or `systemctl`.
#[derive(Clone, Debug)]
pub(super) enum NodeCommandError {
    /// The error text that the real program would print.
    Message(String),
    /// The real program supports this subcommand or option, but the simulation does not.
    Unsupported(CommandError),
}

impl NodeCommandError {
    /// Creates a "not simulated" error. `part` is the subcommand or option that the program lacks.
    fn not_simulated(program: &str, part: &str, instead: Instead) -> Self {
        let part = format!("{program} {part}").trim_end().to_owned();
        Self::Unsupported(CommandError::NotSimulated(part, instead))
    }
}

/// The state of the kubelet and its static Pods.
#[derive(Clone, Debug, Default)]
pub(super) struct Kubelet {
    /// The time when the kubelet was last started or stopped.
    state_changed_at: Micros,
    /// Whether the kubelet is stopped. Its containers keep running, but nothing manages them.
    stopped: bool,
    pods: Vec<Pod>,
    /// The number of container runs created so far.
    containers_created: u64,
    /// The member's data directory as it was last exported to the node's file system.
    data_dir_export: Option<DataDirExport>,
    /// The file name and error of each manifest that cannot be parsed.
    invalid_manifests: Vec<(String, String)>,
    /// Pairs of manifest file names that define the same Pod: first the file that is ignored, then
    /// the file that overrides it.
    shadowed: Vec<(String, String)>,
    /// Whether etcd ever started on an empty data directory.
    started_empty: bool,
}

/// A static Pod that the kubelet has created.
#[derive(Clone, Debug)]
struct Pod {
    /// The file name of the Pod's manifest.
    file: String,
    text: Bytes,
    manifest: Arc<Manifest>,
    created_at: Micros,
    containers: Vec<Container>,
}

/// The state of one container of a Pod, across restarts.
#[derive(Clone, Debug, Default)]
struct Container {
    runs: Vec<ContainerRun>,
    /// The number of consecutive exits, which determines the restart backoff.
    consecutive_exits: u32,
    /// The earliest time at which the container is restarted.
    restart_at: Micros,
    /// The time since which the service that the container depends on has been unavailable.
    dependency_lost_at: Option<Micros>,
}

/// One run of a container, from start to exit.
#[derive(Clone, Debug)]
struct ContainerRun {
    number: u64,
    attempt: u32,
    started_at: Micros,
    /// The exit time and exit code, or `None` while the container is running.
    exit: Option<(Micros, i32)>,
    /// The container's log output.
    log: String,
    /// The epoch of the etcd member's process, which identifies one start of that process. `None`
    /// for containers other than etcd.
    epoch: Option<u32>,
}

impl ContainerRun {
    const fn new(number: u64, attempt: u32, began: Micros) -> Self {
        Self {
            number,
            attempt,
            started_at: began,
            exit: None,
            log: String::new(),
            epoch: None,
        }
    }
}

impl Pod {
    fn has_etcd(&self) -> bool {
        let mut programs = self.manifest.containers.iter();
        programs.any(|program| program.executable_name() == "etcd")
    }
}

impl Container {
    /// Returns the current run, or `None` if the container is not running.
    fn current_run(&self) -> Option<&ContainerRun> {
        self.runs.last().filter(|run| run.exit.is_none())
    }

    /// Marks the latest run as exited, appends its final output to the log, and schedules the
    /// restart with backoff.
    fn record_exit(&mut self, now: Micros, code: i32, output: &str) {
        let Some(run) = self.runs.last_mut() else {
            return;
        };
        run.exit = Some((now, code));
        run.log.push_str(output);
        if now.since(run.started_at) >= BACKOFF_RESET_AFTER {
            self.consecutive_exits = 0;
        }
        let doubled = INITIAL_BACKOFF.0 << self.consecutive_exits.saturating_sub(1).min(8);
        let wait = if self.consecutive_exits == 0 {
            0
        } else {
            doubled
        };
        self.restart_at = now + Micros(wait.min(MAX_BACKOFF.0));
        self.consecutive_exits += 1;
        self.dependency_lost_at = None;
        let excess = self.runs.len().saturating_sub(MAX_EXITED_RUNS);
        self.runs.drain(..excess);
    }
}

impl Scene {
    /// If the simulation is a kubeadm node, creates the node's files and starts its static Pods.
    pub(super) fn init_kubelet(&mut self) {
        if !self.world.config().kubeadm {
            return;
        }
        let (unix, release) = (self.world.config().unix, self.release());
        furnish::create_node_files(&mut self.files, release, unix);
        self.kubelet = Some(Arc::default());
        self.sync_pods();
    }

    /// Syncs the Pods if `notice` is the kubelet's timer. Returns whether it was.
    pub(super) fn handle_kubelet_timer(&mut self, notice: &Notice) -> bool {
        let woken = notice.owner() == KUBELET_OWNER;
        if woken {
            self.sync_pods();
        }
        woken
    }

    /// Starts or stops the kubelet. A started kubelet syncs immediately. Stopping it leaves its
    /// containers running.
    fn set_kubelet_running(&mut self, running: bool) {
        let now = self.world.now();
        if let Some(kubelet) = &mut self.kubelet {
            let kubelet = Arc::make_mut(kubelet);
            (kubelet.state_changed_at, kubelet.stopped) = (now, !running);
            self.sync_pods();
        }
    }

    fn sync_pods(&mut self) {
        self.world.schedule_timer(KUBELET_OWNER, 1, SYNC_INTERVAL);
        let Some(kubelet) = self.kubelet.take_if(|kubelet| !kubelet.stopped) else {
            return;
        };
        let mut kubelet = Arc::unwrap_or_clone(kubelet);
        let already_shadowed = kubelet.shadowed.clone();
        let desired = kubelet.read_manifests(self);
        for (ignored, used) in kubelet
            .shadowed
            .iter()
            .filter(|pair| !already_shadowed.contains(pair))
        {
            // A real kubelet says nothing, so a challenge names the copy only in its result.
            if Task::from_config(self.world.config()).is_none() {
                let (ignored, used) = (ignored.clone(), used.clone());
                self.announce_fault_event(FaultEvent::ManifestShadowed { ignored, used });
            }
        }
        self.stop_outdated_pods(&mut kubelet, &desired);
        for (file, text, manifest) in desired {
            let has_same_name = |pod: &Pod| pod.manifest.name == manifest.name;
            if !kubelet.pods.iter().any(has_same_name) {
                self.report_ignored_flags(&file, &manifest);
                let containers = vec![Container::default(); manifest.containers.len()];
                kubelet.pods.push(Pod {
                    file,
                    text,
                    manifest,
                    created_at: self.world.now(),
                    containers,
                });
            }
        }
        self.sync_containers(&mut kubelet);
        self.kubelet = Some(Arc::new(kubelet));
    }

    /// Removes the Pods whose manifest was deleted or changed. A Pod whose etcd member is shutting
    /// down gracefully stays until the member has exited.
    fn stop_outdated_pods(&mut self, kubelet: &mut Kubelet, desired: &[ManifestFile]) {
        let pods = std::mem::take(&mut kubelet.pods);
        for mut pod in pods {
            // A Pod's UID is a hash of its file's name and its parsed manifest (`applyDefaults`).
            let same = |(file, _, manifest): &&ManifestFile| {
                *file == pod.file && *manifest == pod.manifest
            };
            if let Some((_, text, _)) = desired.iter().find(same) {
                pod.text = text.clone();
                kubelet.pods.push(pod);
            } else if self.poll_member_shutdown(kubelet, &pod) {
                kubelet.pods.push(pod);
            }
        }
    }

    /// Starts the containers that are due to run, and records the exits of running ones.
    fn sync_containers(&mut self, kubelet: &mut Kubelet) {
        let now = self.world.now();
        let mut pods = std::mem::take(&mut kubelet.pods);
        for index in 0..pods.len() {
            let is_api_ready = api::is_api_server_ready(&pods, self);
            let Pod {
                manifest,
                containers,
                ..
            } = &mut pods[index];
            for (spec, container) in manifest.containers.iter().zip(containers) {
                if container.current_run().is_some() {
                    let has_dependency = match spec.executable_name() {
                        "etcd" => {
                            self.sync_member_container(kubelet, container);
                            true
                        }
                        "kube-apiserver" => self.is_etcd_serving(),
                        "kube-controller-manager" | "kube-scheduler" => is_api_ready,
                        _ => true,
                    };
                    container.exit_if_dependency_timed_out(now, has_dependency);
                } else if container.restart_at <= now {
                    let attempt = container.runs.last().map_or(0, |run| run.attempt + 1);
                    kubelet.containers_created += 1;
                    container.runs.push(ContainerRun::new(
                        kubelet.containers_created,
                        attempt,
                        now,
                    ));
                    if spec.executable_name() == "etcd" {
                        self.start_member(kubelet, spec, container);
                    }
                }
            }
        }
        kubelet.pods = pods;
    }

    /// Writes the simulated member's current state to the files in its data directory, so that the
    /// command `line` can read them. Skips this for commands that are known not to read those
    /// files.
    pub(super) fn export_data_dir_for_command(&mut self, line: &str) {
        let programs_without_file_access =
            ["etcdctl", "kubectl", "crictl", "systemctl", "sim", "help"];
        let first = line.split_whitespace().next().unwrap_or_default();
        let skips_export = programs_without_file_access.contains(&first)
            && !line.contains([';', '&', '|', '\n', '$', '`']);
        let Some(kubelet) = self.kubelet.take_if(|_| !skips_export) else {
            return;
        };
        let mut kubelet = Arc::unwrap_or_clone(kubelet);
        self.refresh_data_dir(&mut kubelet);
        self.kubelet = Some(Arc::new(kubelet));
    }

    /// Associates the running etcd container with the member's new process after a restore, so that
    /// the kubelet does not treat the restore as a restart.
    pub(super) fn adopt_restored_member(&mut self) {
        let epoch = self.world.node(0).map(sim::Node::epoch);
        let Some(kubelet) = &mut self.kubelet else {
            return;
        };
        let pods = Arc::make_mut(kubelet).pods.iter_mut();
        let runs = pods
            .flat_map(|pod| &mut pod.containers)
            .flat_map(|container| &mut container.runs);
        for run in runs.filter(|run| run.epoch.is_some() && run.exit.is_none()) {
            run.epoch = epoch;
        }
    }

    /// Returns whether the kubelet has yet to act on etcd's manifest, or etcd has started but is
    /// not serving yet.
    pub(super) fn is_node_converging(&self) -> bool {
        let Some(kubelet) = self.kubelet.as_ref().filter(|kubelet| !kubelet.stopped) else {
            return false;
        };
        let is_unchanged = |file: &str, text: &Bytes| {
            let path = format!("{MANIFEST_DIR}/{file}");
            let entry = self.files.entry(path.as_bytes());
            matches!(entry, Ok(units::Entry::File(contents)) if contents == *text)
        };
        let Some(pod) = kubelet.pods.iter().find(|pod| pod.has_etcd()) else {
            // A manifest that was moved back is one that the kubelet has not seen yet.
            let names = self.files.list(MANIFEST_DIR.as_bytes()).unwrap_or_default();
            let pods = kubelet.pods.iter().map(|pod| &pod.file);
            let known: Vec<&String> = pods
                .chain(kubelet.invalid_manifests.iter().map(|(file, _)| file))
                .collect();
            let is_new = |name: &[u8]| {
                !name.starts_with(b".") && !known.iter().any(|file| file.as_bytes() == name)
            };
            return names.iter().any(|name| is_new(name));
        };
        let is_running = pod
            .containers
            .iter()
            .any(|container| container.current_run().is_some());
        !is_unchanged(&pod.file, &pod.text) || is_running && !self.is_etcd_serving()
    }

    /// Returns whether the etcd member is up, serves clients and knows a leader.
    fn is_etcd_serving(&self) -> bool {
        let node = self.world.node(0);
        let server = node.filter(|node| node.power() == sim::Power::Up);
        server.and_then(sim::Node::server).is_some_and(|server| {
            server.is_serving() && server.raft().leader() != units::NodeId::NONE
        })
    }
}

impl Container {
    /// Records whether the service that this container depends on is available. Makes the container
    /// exit once the service has been unavailable for `DEPENDENCY_TIMEOUT`.
    fn exit_if_dependency_timed_out(&mut self, now: Micros, has_dependency: bool) {
        if has_dependency {
            self.dependency_lost_at = None;
            return;
        }
        let since = *self.dependency_lost_at.get_or_insert(now);
        if now.since(since) >= DEPENDENCY_TIMEOUT {
            self.record_exit(now, 1, "context deadline exceeded\n");
        }
    }
}

/// A manifest's file name, raw text and parsed contents.
type ManifestFile = (String, Bytes, Arc<Manifest>);

impl Kubelet {
    /// Reads the current manifests. Files are read in name order, whatever their extension, so the
    /// last one for a Pod wins (`extractFromDir`). A file that cannot be parsed is skipped.
    fn read_manifests(&mut self, scene: &Scene) -> Vec<ManifestFile> {
        let names = scene
            .files
            .list(MANIFEST_DIR.as_bytes())
            .unwrap_or_default();
        let (mut parsed, mut invalid): (Vec<ManifestFile>, _) = (Vec::new(), Vec::new());
        for name in names.iter().filter(|name| !name.starts_with(b".")) {
            let file = String::from_utf8_lossy(name).into_owned();
            let path = format!("{MANIFEST_DIR}/{file}");
            let Ok(units::Entry::File(text)) = scene.files.entry(path.as_bytes()) else {
                continue;
            };
            let known = |pod: &&Pod| pod.file == file && pod.text == text;
            let known = self.pods.iter().find(known);
            let manifest = known.map_or_else(
                || Manifest::parse(&text).map(Arc::new),
                |pod| Ok(Arc::clone(&pod.manifest)),
            );
            match manifest {
                Ok(manifest) => parsed.push((file, text, manifest)),
                Err(error) => invalid.push((file, error)),
            }
        }
        self.invalid_manifests = invalid;
        self.shadowed.clear();
        let mut chosen: Vec<ManifestFile> = Vec::new();
        for later in parsed {
            let same = |entry: &&mut ManifestFile| entry.2.name == later.2.name;
            if let Some(earlier) = chosen.iter_mut().find(same) {
                self.shadowed.push((earlier.0.clone(), later.0.clone()));
                *earlier = later;
            } else {
                chosen.push(later);
            }
        }
        chosen
    }

    /// Returns the path of etcd's data directory on the node, and the path of etcd's manifest.
    pub(super) fn etcd_data_dir_and_manifest(&self) -> Option<(&str, String)> {
        let pod = self.pods.iter().find(|pod| pod.has_etcd())?;
        let directory = self.data_dir_export.as_ref()?.directory();
        Some((directory, format!("{MANIFEST_DIR}/{}", pod.file)))
    }

    /// Hashes the state that determines the kubelet's future behavior.
    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        hash.u64(self.containers_created)
            .len(self.pods.len())
            .flag(self.stopped);
        for pod in &self.pods {
            hash.bytes(pod.file.as_bytes()).bytes(&pod.text);
            for container in &pod.containers {
                hash.u64(container.restart_at.0);
                hash.u64(container.current_run().map_or(0, |run| run.number));
            }
        }
    }
}
