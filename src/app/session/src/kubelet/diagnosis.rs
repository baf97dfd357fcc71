//! Explains why etcd's Pod does not run, or does not serve the restored data.

use super::{Kubelet, MANIFEST_DIR, member::data_dir_from_flags};
use crate::task::UnmetGoal;
use units::{Entry, Files};

impl Kubelet {
    pub(crate) const fn started_empty(&self) -> bool {
        self.started_empty
    }

    /// Returns whether a Pod runs `program`, and is not about to be stopped because its manifest has changed.
    pub(crate) fn is_running(&self, program: &str, files: &Files) -> bool {
        self.pods.iter().any(|pod| {
            let manifest = files.entry(format!("{MANIFEST_DIR}/{}", pod.file).as_bytes());
            let mut containers = pod.manifest.containers.iter().zip(&pod.containers);
            matches!(manifest, Ok(Entry::File(text)) if text == pod.text)
                && containers.any(|(spec, container)| {
                    spec.executable_name() == program && container.current_run().is_some()
                })
        })
    }

    /// Returns the problems that can keep etcd's Pod from running: manifests that can't be parsed,
    /// manifests overridden by another file, and etcd's last error if its container has exited.
    pub(crate) fn problems(&self) -> Vec<UnmetGoal> {
        let path = |file: &String| format!("{MANIFEST_DIR}/{file}");
        let mut problems = Vec::new();
        for (file, error) in &self.invalid_manifests {
            problems.push(UnmetGoal::BadManifest(path(file), error.clone()));
        }
        for (ignored, used) in &self.shadowed {
            problems.push(UnmetGoal::Shadowed(path(ignored), used.clone()));
        }
        let pod = self.pods.iter().find(|pod| pod.has_etcd());
        let run = pod.and_then(|pod| pod.containers.first()?.runs.last());
        let error = run.filter(|run| run.exit.is_some());
        let error = error.and_then(|run| run.log.lines().last());
        problems.extend(error.map(|error| UnmetGoal::Crashed(error.to_owned())));
        problems
    }

    /// Returns the problems that don't stop a simulated Pod, but that would break a real node: a stopped
    /// kubelet, one of `programs` in another program's image, and a lost data directory.
    pub(crate) fn hidden_problems(&self, programs: &[&str], files: &Files) -> Vec<UnmetGoal> {
        let mut problems = Vec::from_iter(self.stopped.then_some(UnmetGoal::KubeletStopped));
        for spec in self.pods.iter().flat_map(|pod| &pod.manifest.containers) {
            let name = spec.executable_name();
            if programs.contains(&name) && !spec.image.contains(name) {
                problems.push(UnmetGoal::WrongImage(name.to_owned(), spec.image.clone()));
            }
        }
        let is_etcd_running = self.is_running("etcd", files);
        let lost = (self.data_dir_export.iter())
            .filter(|export| is_etcd_running && !export.is_intact(files));
        problems.extend(lost.map(|export| UnmetGoal::LostDataDir(export.directory().to_owned())));
        problems
    }

    /// Returns the setting that made etcd start on an empty data directory, or `None` if there is
    /// no etcd Pod.
    pub(crate) fn empty_data_dir_cause(&self) -> Option<UnmetGoal> {
        let mut specs = self.pods.iter().flat_map(|pod| &pod.manifest.containers);
        let etcd = specs.find(|spec| spec.executable_name() == "etcd")?;
        let container_path = data_dir_from_flags(&etcd.flags());
        Some(match etcd.to_host_path(container_path) {
            Some(on_node) => UnmetGoal::Empty(on_node),
            None => UnmetGoal::NotMounted(container_path.to_owned()),
        })
    }
}
