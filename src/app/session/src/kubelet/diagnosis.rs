//! Explains why etcd's Pod does not run, or does not serve the restored data.

use super::{Kubelet, MANIFESTS, member::data_dir};
use crate::task::Lack;

impl Kubelet {
    pub(crate) const fn started_empty(&self) -> bool {
        self.started_empty
    }

    /// Manifests that the kubelet cannot parse, or ignores in favor of a copy, and etcd's error if
    /// its container keeps exiting.
    pub(crate) fn problems(&self) -> Vec<Lack> {
        let path = |file: &String| format!("{MANIFESTS}/{file}");
        let mut problems = Vec::new();
        for (file, error) in &self.refused {
            problems.push(Lack::BadManifest(path(file), error.clone()));
        }
        for (ignored, used) in &self.shadowed {
            problems.push(Lack::Shadowed(path(ignored), used.clone()));
        }
        let pod = self.pods.iter().find(|pod| pod.has_etcd());
        let run = pod.and_then(|pod| pod.containers.first()?.runs.last());
        let error = run.filter(|run| run.ended.is_some());
        let error = error.and_then(|run| run.said.lines().last());
        problems.extend(error.map(|error| Lack::Crashed(error.to_owned())));
        problems
    }

    /// The setting that made etcd start on an empty data directory.
    pub(crate) fn why_empty(&self) -> Option<Lack> {
        let mut programs = self.pods.iter().flat_map(|pod| &pod.manifest.containers);
        let etcd = programs.find(|one| one.program() == "etcd")?;
        let inside = data_dir(&etcd.flags());
        Some(match etcd.outside(inside) {
            Some(on_node) => Lack::Empty(on_node),
            None => Lack::NotMounted(inside.to_owned()),
        })
    }
}
