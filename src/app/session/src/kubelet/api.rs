//! Whether the API server of this node answers, and what the kubelet tells it of the node.

use programs::calendar::written;
use serde_json::{Value, json};

use super::{Pod, furnish::kubernetes};
use crate::scene::Scene;
use etcd::tls::{NODE, NODE_ADDRESS};
use units::Micros;

/// How long it takes until it answers.
const STARTS: Micros = Micros::from_secs(5);

/// Whether the API server answers now.
pub(super) fn answers(pods: &[Pod], scene: &Scene) -> bool {
    let now = scene.world.now();
    let mut containers = pods
        .iter()
        .flat_map(|pod| pod.manifest.containers.iter().zip(&pod.containers));
    let runs = containers.any(|(program, container)| {
        let ready = |began: Micros| began == Micros::ZERO || now.since(began) >= STARTS;
        program.program() == "kube-apiserver"
            && container.running().is_some_and(|run| ready(run.began))
    });
    runs && scene.etcd_serves()
}

impl Scene {
    /// A moment as objects have it.
    fn stamped(&self, at: Micros) -> String {
        let seconds = (self.world.config().unix + at).as_secs();
        written("%4Y-%m-%dT%H:%M:%SZ", seconds.cast_signed(), 0)
    }

    /// What the API server shows of the node's own Pods.
    pub(super) fn mirror_pods(&self) -> Vec<Value> {
        let pods = self.kubelet.iter().flat_map(|kubelet| &kubelet.pods);
        let mirror = |pod: &Pod| {
            let programs = pod.manifest.containers.iter();
            let specs = programs.clone().map(|program| {
                json!({"command": program.command, "image": program.image, "name": program.name})
            });
            let specs: Vec<Value> = specs.collect();
            let states = programs.zip(&pod.containers).map(|(program, container)| {
                let last = container.runs.last();
                let state = if container.running().is_some() {
                    json!({"running": {"startedAt": last.map(|run| self.stamped(run.began))}})
                } else {
                    json!({"waiting": {"reason": "CrashLoopBackOff"}})
                };
                json!({
                    "image": program.image, "name": program.name,
                    "ready": container.running().is_some(),
                    "restartCount": last.map_or(0, |run| run.attempt), "state": state,
                })
            });
            let states: Vec<Value> = states.collect();
            let labels = pod.manifest.labels.iter();
            let labels = labels.map(|(name, value)| (name.clone(), Value::from(value.as_str())));
            json!({
                "apiVersion": "v1", "kind": "Pod",
                "metadata": {
                    "annotations": {"kubernetes.io/config.source": "file"},
                    "creationTimestamp": self.stamped(pod.began),
                    "labels": Value::Object(labels.collect()),
                    "name": format!("{}-{NODE}", pod.manifest.name),
                    "namespace": pod.manifest.namespace,
                },
                "spec": {"containers": specs, "hostNetwork": true, "nodeName": NODE},
                "status": {
                    "containerStatuses": states, "hostIP": NODE_ADDRESS, "phase": "Running",
                    "podIP": NODE_ADDRESS,
                },
            })
        };
        pods.map(mirror).collect()
    }

    /// What it shows of the node.
    pub(super) fn own_node(&self) -> Value {
        json!({
            "apiVersion": "v1", "kind": "Node",
            "metadata": {
                "creationTimestamp": self.stamped(Micros::ZERO),
                "labels": {"node-role.kubernetes.io/control-plane": ""}, "name": NODE,
            },
            "status": {
                "addresses": [{"address": NODE_ADDRESS, "type": "InternalIP"}],
                "conditions": [{"status": "True", "type": "Ready"}],
                "nodeInfo": {"kubeletVersion": kubernetes(self.release())},
            },
        })
    }
}
