//! The kubelet of a control plane's node: what runs follows the manifests of its static Pods.
//!
//! Moved by virtual time alone: every few seconds it looks at the folder, ends what is not wanted
//! any more or otherwise, and starts what is missing (`pkg/kubelet/config/file.go`). etcd is the
//! world's own member; of the other programs only whether they run is known. It must not know what
//! somebody typed.

mod api;
mod diagnosis;
mod flags;
mod furnish;
mod kubectl;
mod manifest;
mod member;
mod programs;
mod yaml;

use std::sync::Arc;

use bytes::Bytes;

use super::{
    commands::{Instead, Mistake},
    scene::Scene,
    task::Task,
    view::Happening,
};
use furnish::MANIFESTS;
use manifest::Manifest;
use member::Written;
use sim::{Notice, Owner};
use units::{Micros, StateHash};

/// The number under which the world wakes it: no run gets that far.
const KUBELET: Owner = Owner(u64::MAX);

/// Between two looks.
const LOOK: Micros = Micros::from_secs(2);

/// How long a program goes on without the one that it needs.
const PATIENCE: Micros = Micros::from_secs(20);

/// Before a container that ended begins again: at first nothing, then twice as long each time.
const BACK_OFF: Micros = Micros::from_secs(10);
const BACK_OFF_MAX: Micros = Micros::from_secs(300);

/// After a run of this length the next end counts as the first.
const SOUND: Micros = Micros::from_secs(600);

/// Ended containers that are kept of each.
const ENDED_MAX: usize = 1;

/// Why one of the node's programs does nothing.
#[derive(Clone, Debug)]
pub(super) enum NodeRefusal {
    /// In its own words.
    Said(String),
    /// It does more elsewhere.
    Absent(Mistake),
}

impl NodeRefusal {
    /// `part` is the subcommand or option that the program lacks.
    fn not_simulated(program: &str, part: &str, instead: Instead) -> Self {
        let part = format!("{program} {part}").trim_end().to_owned();
        Self::Absent(Mistake::NotSimulated(part, instead))
    }
}

/// The kubelet and what it runs.
#[derive(Clone, Debug, Default)]
pub(super) struct Kubelet {
    /// When it was started itself, or stopped.
    began: Micros,
    /// Somebody stopped it: what runs goes on, and nothing is looked after.
    stopped: bool,
    pods: Vec<Pod>,
    /// Containers made so far.
    made: u64,
    /// What the member wrote out last.
    written: Option<Written>,
    /// Manifests that it can't take: file and reason.
    refused: Vec<(String, String)>,
    /// Manifests that lose to a later file for the same Pod: the loser and the winner.
    shadowed: Vec<(String, String)>,
    /// Whether etcd ever started on an empty data directory.
    started_empty: bool,
}

/// A Pod that is there.
#[derive(Clone, Debug)]
struct Pod {
    /// The manifest's name and text.
    file: String,
    text: Bytes,
    manifest: Arc<Manifest>,
    began: Micros,
    containers: Vec<Container>,
}

/// A container of a Pod's, over all its runs.
#[derive(Clone, Debug, Default)]
struct Container {
    runs: Vec<Run>,
    /// Ends one after the other.
    ends: u32,
    /// Not before then it begins again.
    next: Micros,
    /// Since when it is without what it needs.
    without: Option<Micros>,
}

/// One run of a container.
#[derive(Clone, Debug)]
struct Run {
    number: u64,
    attempt: u32,
    began: Micros,
    /// When it ended and with which code.
    ended: Option<(Micros, i32)>,
    /// What its program said last.
    said: String,
    /// The member's process; none of other programs.
    epoch: Option<u32>,
}

impl Run {
    const fn new(number: u64, attempt: u32, began: Micros) -> Self {
        Self {
            number,
            attempt,
            began,
            ended: None,
            said: String::new(),
            epoch: None,
        }
    }
}

impl Pod {
    fn has_etcd(&self) -> bool {
        let mut programs = self.manifest.containers.iter();
        programs.any(|program| program.program() == "etcd")
    }
}

impl Container {
    /// The run that goes on.
    fn running(&self) -> Option<&Run> {
        self.runs.last().filter(|run| run.ended.is_none())
    }

    /// Notes that it ended.
    fn end(&mut self, now: Micros, code: i32, said: &str) {
        let Some(run) = self.runs.last_mut() else {
            return;
        };
        run.ended = Some((now, code));
        run.said.push_str(said);
        if now.since(run.began) >= SOUND {
            self.ends = 0;
        }
        let doubled = BACK_OFF.0 << self.ends.saturating_sub(1).min(8);
        let wait = if self.ends == 0 { 0 } else { doubled };
        self.next = now + Micros(wait.min(BACK_OFF_MAX.0));
        self.ends += 1;
        self.without = None;
        let kept = self.runs.len().saturating_sub(ENDED_MAX);
        self.runs.drain(..kept);
    }
}

impl Scene {
    /// Furnishes the node, with everything running as it did before anybody came.
    pub(super) fn begin_kubelet(&mut self) {
        if !self.world.config().kubeadm {
            return;
        }
        let (unix, release) = (self.world.config().unix, self.release());
        furnish::furnish(&mut self.files, release, unix);
        self.kubelet = Some(Arc::default());
        self.look();
    }

    /// Whether a notice was the kubelet's alarm clock.
    pub(super) fn wakes_kubelet(&mut self, notice: &Notice) -> bool {
        let woken = notice.owner() == KUBELET;
        if woken {
            self.look();
        }
        woken
    }

    /// It is started anew, and looks at once, or stopped; containers go on.
    fn restart_kubelet(&mut self, runs: bool) {
        let now = self.world.now();
        if let Some(kubelet) = &mut self.kubelet {
            let kubelet = Arc::make_mut(kubelet);
            (kubelet.began, kubelet.stopped) = (now, !runs);
            self.look();
        }
    }

    fn look(&mut self) {
        self.world.timer(KUBELET, 1, LOOK);
        let Some(kubelet) = self.kubelet.take_if(|kubelet| !kubelet.stopped) else {
            return;
        };
        let mut kubelet = Arc::unwrap_or_clone(kubelet);
        let known = kubelet.shadowed.clone();
        let wanted = kubelet.read_manifests(self);
        for (ignored, used) in kubelet.shadowed.iter().filter(|pair| !known.contains(pair)) {
            // A real kubelet says nothing, so a challenge names the copy only in its result.
            if Task::of(&self.world).is_none() {
                let (ignored, used) = (ignored.clone(), used.clone());
                self.rule(Happening::ManifestShadowed { ignored, used });
            }
        }
        self.end_unwanted(&mut kubelet, &wanted);
        for (file, text, manifest) in wanted {
            let is_it = |pod: &Pod| pod.manifest.name == manifest.name;
            if !kubelet.pods.iter().any(is_it) {
                self.report_ignored_flags(&file, &manifest);
                let containers = vec![Container::default(); manifest.containers.len()];
                kubelet.pods.push(Pod {
                    file,
                    text,
                    manifest,
                    began: self.world.now(),
                    containers,
                });
            }
        }
        self.tend(&mut kubelet);
        self.kubelet = Some(Arc::new(kubelet));
    }

    /// Ends Pods whose manifest is gone or reads otherwise. One whose member takes leave of its
    /// clients goes when that is done.
    fn end_unwanted(&mut self, kubelet: &mut Kubelet, wanted: &[Wanted]) {
        let pods = std::mem::take(&mut kubelet.pods);
        for mut pod in pods {
            // A Pod's UID is a hash of its file's name and its parsed manifest (`applyDefaults`).
            // Until script format 4, a changed comment replaced the Pod too.
            let same = |(file, text, manifest): &&Wanted| {
                let is_edited = self.legacy_input && *text != pod.text;
                *file == pod.file && *manifest == pod.manifest && !is_edited
            };
            if let Some((_, text, _)) = wanted.iter().find(same) {
                pod.text = text.clone();
                kubelet.pods.push(pod);
            } else if self.is_ending(kubelet, &pod) {
                kubelet.pods.push(pod);
            }
        }
    }

    /// Starts what doesn't run, and notes what has ended.
    fn tend(&mut self, kubelet: &mut Kubelet) {
        let now = self.world.now();
        let mut pods = std::mem::take(&mut kubelet.pods);
        for nth in 0..pods.len() {
            let answers = api::answers(&pods, self);
            let Pod {
                manifest,
                containers,
                ..
            } = &mut pods[nth];
            for (program, container) in manifest.containers.iter().zip(containers) {
                if container.running().is_some() {
                    let has_what_it_needs = match program.program() {
                        "etcd" => {
                            self.tend_member(kubelet, container);
                            true
                        }
                        "kube-apiserver" => self.etcd_serves(),
                        "kube-controller-manager" | "kube-scheduler" => answers,
                        _ => true,
                    };
                    container.miss(now, has_what_it_needs);
                } else if container.next <= now {
                    let attempt = container.runs.last().map_or(0, |run| run.attempt + 1);
                    kubelet.made += 1;
                    container.runs.push(Run::new(kubelet.made, attempt, now));
                    if program.program() == "etcd" {
                        self.start_member(kubelet, program, container);
                    }
                }
            }
        }
        kubelet.pods = pods;
    }

    /// Writes out what a running member holds where a line may look at its files.
    pub(super) fn show_data(&mut self, line: &str) {
        let blind = ["etcdctl", "kubectl", "crictl", "systemctl", "sim", "help"];
        let first = line.split_whitespace().next().unwrap_or_default();
        let alone = blind.contains(&first) && !line.contains([';', '&', '|', '\n', '$', '`']);
        let Some(kubelet) = self.kubelet.take_if(|_| !alone) else {
            return;
        };
        let mut kubelet = Arc::unwrap_or_clone(kubelet);
        self.flush(&mut kubelet);
        self.kubelet = Some(Arc::new(kubelet));
    }

    /// Other data were laid beneath the member: its container goes on with them.
    pub(super) fn adopt_member(&mut self) {
        let epoch = self.world.node(0).map(sim::Node::epoch);
        let Some(kubelet) = &mut self.kubelet else {
            return;
        };
        let pods = Arc::make_mut(kubelet).pods.iter_mut();
        let runs = pods
            .flat_map(|pod| &mut pod.containers)
            .flat_map(|container| &mut container.runs);
        for run in runs.filter(|run| run.epoch.is_some() && run.ended.is_none()) {
            run.epoch = epoch;
        }
    }

    /// Whether the kubelet has yet to do what etcd's manifest says, or etcd to begin.
    pub(super) fn awaits_node(&self) -> bool {
        let Some(kubelet) = self.kubelet.as_ref().filter(|kubelet| !kubelet.stopped) else {
            return false;
        };
        let is_there = |file: &str, text: &Bytes| {
            let path = format!("{MANIFESTS}/{file}");
            let entry = self.files.entry(path.as_bytes());
            matches!(entry, Ok(units::Entry::File(there)) if there == *text)
        };
        let Some(pod) = kubelet.pods.iter().find(|pod| pod.has_etcd()) else {
            // One that was put back is new to it.
            let names = self.files.list(MANIFESTS.as_bytes()).unwrap_or_default();
            let pods = kubelet.pods.iter().map(|pod| &pod.file);
            let known: Vec<&String> = pods
                .chain(kubelet.refused.iter().map(|(file, _)| file))
                .collect();
            let is_new = |name: &[u8]| {
                !name.starts_with(b".") && !known.iter().any(|file| file.as_bytes() == name)
            };
            return names.iter().any(|name| is_new(name));
        };
        let runs = pod.containers.iter().any(|one| one.running().is_some());
        !is_there(&pod.file, &pod.text) || runs && !self.etcd_serves()
    }

    /// Whether the member answers.
    fn etcd_serves(&self) -> bool {
        let node = self.world.node(0);
        let server = node.filter(|node| node.power() == sim::Power::Up);
        server
            .and_then(sim::Node::server)
            .is_some_and(|server| server.serves() && server.raft().leader() != units::NodeId::NONE)
    }
}

impl Container {
    /// Without what it needs a program ends after a while.
    fn miss(&mut self, now: Micros, has_it: bool) {
        if has_it {
            self.without = None;
            return;
        }
        let since = *self.without.get_or_insert(now);
        if now.since(since) >= PATIENCE {
            self.end(now, 1, "context deadline exceeded\n");
        }
    }
}

/// A manifest: its file's name, its text, and what it says.
type Wanted = (String, Bytes, Arc<Manifest>);

impl Kubelet {
    /// The manifests as they stand. Files are read in name order, whatever their extension, so the
    /// last one for a Pod wins (`extractFromDir`). A file that cannot be parsed is skipped.
    fn read_manifests(&mut self, scene: &Scene) -> Vec<Wanted> {
        let names = scene.files.list(MANIFESTS.as_bytes()).unwrap_or_default();
        let (mut wanted, mut refused): (Vec<Wanted>, _) = (Vec::new(), Vec::new());
        for name in names.iter().filter(|name| !name.starts_with(b".")) {
            let file = String::from_utf8_lossy(name).into_owned();
            let path = format!("{MANIFESTS}/{file}");
            let Ok(units::Entry::File(text)) = scene.files.entry(path.as_bytes()) else {
                continue;
            };
            let known = |pod: &&Pod| pod.file == file && pod.text == text;
            let known = self.pods.iter().find(known);
            let manifest = known.map_or_else(
                || Manifest::read(&text).map(Arc::new),
                |pod| Ok(Arc::clone(&pod.manifest)),
            );
            match manifest {
                Ok(manifest) => wanted.push((file, text, manifest)),
                Err(why) => refused.push((file, why)),
            }
        }
        self.refused = refused;
        if scene.legacy_input {
            // Until script format 4, the running manifest won, or else the first.
            let runs = |(file, text, _): &Wanted| {
                self.pods
                    .iter()
                    .any(|pod| pod.file == *file && pod.text == *text)
            };
            let (running, others): (Vec<Wanted>, Vec<Wanted>) = wanted.into_iter().partition(runs);
            wanted = Vec::new();
            for one in running.into_iter().chain(others) {
                if !wanted.iter().any(|earlier| earlier.2.name == one.2.name) {
                    wanted.push(one);
                }
            }
        }
        self.shadowed.clear();
        let mut chosen: Vec<Wanted> = Vec::new();
        for later in wanted {
            let same = |one: &&mut Wanted| one.2.name == later.2.name;
            if let Some(earlier) = chosen.iter_mut().find(same) {
                self.shadowed.push((earlier.0.clone(), later.0.clone()));
                *earlier = later;
            } else {
                chosen.push(later);
            }
        }
        chosen
    }

    /// Where the member keeps its data, and the manifest that says so.
    pub(super) fn etcd_at(&self) -> Option<(&str, String)> {
        let pod = self.pods.iter().find(|pod| pod.has_etcd())?;
        let folder = self.written.as_ref()?.folder();
        Some((folder, format!("{MANIFESTS}/{}", pod.file)))
    }

    /// Folds in what decides what comes next.
    pub(super) fn fold(&self, hash: &mut StateHash) {
        hash.u64(self.made).len(self.pods.len()).flag(self.stopped);
        for pod in &self.pods {
            hash.bytes(pod.file.as_bytes()).bytes(&pod.text);
            for container in &pod.containers {
                hash.u64(container.next.0);
                hash.u64(container.running().map_or(0, |run| run.number));
            }
        }
    }
}
