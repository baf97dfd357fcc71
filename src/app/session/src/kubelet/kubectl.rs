//! `kubectl` on the node, as far as one looks at a cluster with it: `get`, `describe` and `logs`.

use kubernetes::{Stored, cells, headings, named, resource, stored, yaml};
use serde_json::{Value, json};

use super::{NodeRefusal, api, programs::columns};
use crate::{commands::Instead, scene::Scene};
use etcd::tls::NODE_ADDRESS;

/// What a line wants to see.
#[derive(Default)]
struct Wanted<'a> {
    words: Vec<&'a str>,
    namespace: Option<&'a str>,
    everywhere: bool,
    form: &'a str,
    labels: Vec<(&'a str, &'a str)>,
    bare: bool,
    /// The first option that is not simulated.
    unsupported: Option<&'a str>,
}

/// Options that change nothing here, and take a value.
const CONFIGS: [&str; 4] = ["--kubeconfig", "--context", "--cluster", "--user"];

impl<'a> Wanted<'a> {
    fn read(words: &'a [String]) -> Self {
        let mut wanted = Self::default();
        let mut words = words.iter().map(String::as_str);
        while let Some(word) = words.next() {
            let joined = word
                .split_at_checked(2)
                .filter(|(flag, value)| ["-n", "-o", "-l"].contains(flag) && !value.is_empty());
            let (name, value) = match (joined, word.split_once('=')) {
                (Some((name, value)), _) => (name, Some(value.trim_start_matches('='))),
                (_, Some((name, value))) if name.starts_with('-') => (name, Some(value)),
                _ => (word, None),
            };
            if wanted
                .take(name, || value.or_else(|| words.next()))
                .is_none()
            {
                wanted.unsupported.get_or_insert(name);
            }
        }
        wanted
    }

    /// Takes one argument or option. Returns `None` if that option or its value is not simulated.
    fn take(&mut self, name: &'a str, value: impl FnOnce() -> Option<&'a str>) -> Option<()> {
        match name {
            "-n" | "--namespace" => self.namespace = Some(value()?),
            "-o" | "--output" => self.form = value()?,
            "-l" | "--selector" => {
                let pairs = value()?.split(',').map(|pair| pair.split_once('='));
                self.labels = pairs.collect::<Option<_>>()?;
            }
            "-A" | "--all-namespaces" => self.everywhere = true,
            "--no-headers" => self.bare = true,
            _ if CONFIGS.contains(&name) => drop(value()),
            _ if name.starts_with('-') => return None,
            _ => self.words.push(name),
        }
        Some(())
    }

    /// A name says which object it is only within a namespace
    /// (`cli-runtime/pkg/resource/builder.go`).
    fn one_place(&self, resource: &str) -> Result<(), NodeRefusal> {
        if self.everywhere && !CLUSTERS.contains(&resource) {
            return Err(said(
                "error: a resource cannot be retrieved by name across all namespaces\n".to_owned(),
            ));
        }
        Ok(())
    }

    fn has_labels(&self, object: &Value) -> bool {
        let labels = &object["metadata"]["labels"];
        self.labels
            .iter()
            .all(|(name, value)| labels[*name] == *value)
    }
}

/// Several kinds at once, for `all`.
const ALL: &str = "pods,services,deployments,replicasets";

/// Kinds that lie in no namespace.
const CLUSTERS: [&str; 8] = [
    "nodes",
    "namespaces",
    "persistentvolumes",
    "clusterroles",
    "clusterrolebindings",
    "storageclasses",
    "priorityclasses",
    "customresourcedefinitions",
];

fn said(text: String) -> NodeRefusal {
    NodeRefusal::Said(text)
}

fn not_simulated(part: &str) -> NodeRefusal {
    NodeRefusal::not_simulated("kubectl", part, Instead::Kubectl)
}

impl Scene {
    pub(super) fn kubectl(&self, words: &[String]) -> Result<String, NodeRefusal> {
        let wanted = Wanted::read(words);
        let (verb, rest) = wanted
            .words
            .split_first()
            .unwrap_or((&"without a command", &[]));
        if !["get", "describe", "logs"].contains(verb) {
            return Err(not_simulated(verb));
        }
        if let Some(option) = wanted.unsupported {
            return Err(not_simulated(option));
        }
        if !self.api_answers() {
            return Err(said(format!(
                "The connection to the server {NODE_ADDRESS}:6443 was refused - did you specify \
                 the right host or port?\n"
            )));
        }
        match (*verb, rest) {
            ("get", [kinds, names @ ..]) => self.get(&wanted, kinds, names),
            ("get", []) => Err(said(
                "error: You must specify the type of resource to get.\n".to_owned(),
            )),
            ("logs", [name, ..]) => self.logs(&wanted, name.trim_start_matches("pod/")),
            ("describe", [kind, name]) if resource(kind).as_deref() == Some("pods") => {
                self.describe(&wanted, name)
            }
            ("describe", [name]) if name.starts_with("pod/") => self.describe(&wanted, &name[4..]),
            _ => Err(not_simulated(&wanted.words.join(" "))),
        }
    }

    fn get(&self, wanted: &Wanted, kinds: &str, names: &[&str]) -> Result<String, NodeRefusal> {
        let (kinds, names) = match kinds.split_once('/') {
            Some((kind, name)) => (kind, vec![name]),
            None => (kinds, names.to_vec()),
        };
        let kinds = if kinds == "all" { ALL } else { kinds };
        let several = kinds.contains(',');
        let (mut tables, mut found) = (Vec::new(), Vec::new());
        for kind in kinds.split(',') {
            let unknown = || format!("error: the server doesn't have a resource type \"{kind}\"\n");
            let resource = resource(kind).ok_or_else(|| said(unknown()))?;
            if !names.is_empty() {
                wanted.one_place(&resource)?;
            }
            let mut objects = self.objects(wanted, &resource);
            for name in &names {
                if !objects
                    .iter()
                    .any(|object| object["metadata"]["name"] == **name)
                {
                    return Err(said(format!(
                        "Error from server (NotFound): {resource} \"{name}\" not found\n"
                    )));
                }
            }
            let named = |object: &Value| {
                names.is_empty()
                    || names
                        .iter()
                        .any(|name| object["metadata"]["name"] == **name)
            };
            objects.retain(named);
            if !objects.is_empty() {
                tables.push(self.table(wanted, &resource, &objects, several));
            }
            found.extend(objects);
        }
        if let Some(form) = Some(wanted.form).filter(|form| ["yaml", "json"].contains(form)) {
            let whole = match &found[..] {
                [one] if !names.is_empty() => one.clone(),
                _ => json!({"apiVersion": "v1", "items": found, "kind": "List",
                    "metadata": {"resourceVersion": ""}}),
            };
            return Ok(match form {
                "yaml" => yaml(&whole),
                _ => format!("{whole:#}\n"),
            });
        }
        if !["", "wide", "name"].contains(&wanted.form) {
            let format = wanted.form.split('=').next().unwrap_or_default();
            return Err(not_simulated(&format!("-o {format}")));
        }
        if tables.is_empty() {
            let namespace = wanted.namespace.unwrap_or("default");
            let place = if wanted.everywhere || CLUSTERS.contains(&kinds) {
                String::new()
            } else {
                format!(" in {namespace} namespace.")
            };
            return Ok(format!("No resources found{place}\n"));
        }
        Ok(tables.join(if wanted.form == "name" { "" } else { "\n" }))
    }

    /// The objects of a resource that a line may see, by namespace and name.
    fn objects(&self, wanted: &Wanted, resource: &str) -> Vec<Value> {
        let Some(node) = self.world.node(0) else {
            return Vec::new();
        };
        let mut objects: Vec<Value> = Vec::new();
        for pair in node.state().store.pairs(b"/registry/", b"/registry0") {
            let key = String::from_utf8_lossy(&pair.key);
            if named(&key).is_some_and(|named| named.resource == resource)
                && let Stored::Object(object) =
                    stored(&pair.value, pair.mod_revision.cast_unsigned())
            {
                objects.push(object);
            }
        }
        match resource {
            "pods" => objects.extend(self.mirror_pods()),
            "nodes" => objects.push(self.own_node()),
            _ => {}
        }
        let has_none = CLUSTERS.contains(&resource);
        let namespace = wanted.namespace.unwrap_or("default");
        objects.retain(|object| {
            let here =
                has_none || wanted.everywhere || object["metadata"]["namespace"] == namespace;
            here && wanted.has_labels(object)
        });
        let place = |object: &Value| {
            let text = |name: &str| {
                object["metadata"][name]
                    .as_str()
                    .unwrap_or_default()
                    .to_owned()
            };
            (text("namespace"), text("name"))
        };
        objects.sort_by_cached_key(place);
        objects
    }

    fn table(&self, wanted: &Wanted, resource: &str, objects: &[Value], several: bool) -> String {
        let text = |object: &Value, name: &str| {
            object["metadata"][name]
                .as_str()
                .unwrap_or_default()
                .to_owned()
        };
        let full_name = |object: &Value| {
            let kind = object["kind"].as_str().unwrap_or_default().to_lowercase();
            let version = object["apiVersion"].as_str().unwrap_or_default();
            let group = version
                .split_once('/')
                .map(|(group, _)| format!(".{group}"));
            format!(
                "{kind}{}/{}",
                group.unwrap_or_default(),
                text(object, "name")
            )
        };
        if wanted.form == "name" {
            return objects
                .iter()
                .map(|object| full_name(object) + "\n")
                .collect();
        }
        let wide = wanted.form == "wide";
        let spaces = wanted.everywhere && !CLUSTERS.contains(&resource);
        let now = (self.world.config().unix + self.world.now()).as_secs();
        let mut rows = Vec::new();
        if !wanted.bare {
            let first = spaces.then(|| "NAMESPACE".to_owned());
            let first = first.into_iter().chain(["NAME".to_owned()]);
            rows.push(first.chain(headings(resource, wide)).collect());
        }
        for object in objects {
            let namespace = spaces.then(|| text(object, "namespace"));
            let name = if several {
                full_name(object)
            } else {
                text(object, "name")
            };
            let first = namespace.into_iter().chain([name]);
            rows.push(first.chain(cells(resource, object, now, wide)).collect());
        }
        columns(&rows, 6)
    }

    /// Whether a line speaks of one of the node's own Pods, and which.
    fn own_pod(&self, wanted: &Wanted, name: &str) -> Result<Value, NodeRefusal> {
        let pods = self.mirror_pods().into_iter();
        let mut pods = pods.filter(|pod| {
            let namespace = wanted.namespace.unwrap_or("default");
            pod["metadata"]["name"] == name && pod["metadata"]["namespace"] == namespace
        });
        let known = self.objects(wanted, "pods");
        pods.next().ok_or_else(|| {
            if known.iter().any(|pod| pod["metadata"]["name"] == name) {
                return not_simulated(&wanted.words.join(" "));
            }
            said(format!(
                "Error from server (NotFound): pods \"{name}\" not found\n"
            ))
        })
    }

    fn logs(&self, wanted: &Wanted, name: &str) -> Result<String, NodeRefusal> {
        self.own_pod(wanted, name)?;
        let program = name.trim_end_matches(&format!("-{}", etcd::tls::NODE));
        Ok(self.said_by(|known, _| known == program))
    }

    /// The main lines of `kubectl describe pod`.
    fn describe(&self, wanted: &Wanted, name: &str) -> Result<String, NodeRefusal> {
        wanted.one_place("pods")?;
        let pod = self.own_pod(wanted, name)?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let mut lines = vec![
            format!("Name:                 {name}"),
            format!(
                "Namespace:            {}",
                text(&pod["metadata"]["namespace"])
            ),
            "Priority Class Name:  system-node-critical".to_owned(),
            format!("Node:                 {}/{NODE_ADDRESS}", etcd::tls::NODE),
            format!("Status:               {}", text(&pod["status"]["phase"])),
            format!("IP:                   {NODE_ADDRESS}"),
            "Containers:".to_owned(),
        ];
        let states = pod["status"]["containerStatuses"]
            .as_array()
            .into_iter()
            .flatten();
        let containers = pod["spec"]["containers"].as_array().into_iter().flatten();
        for (container, state) in containers.zip(states) {
            lines.push(format!("  {}:", text(&container["name"])));
            lines.push(format!("    Image:         {}", text(&container["image"])));
            lines.push("    Command:".to_owned());
            let words = container["command"].as_array().into_iter().flatten();
            lines.extend(words.map(|word| format!("      {}", text(word))));
            let runs = state["state"].get("running").is_some();
            lines.push(format!(
                "    State:          {}",
                if runs { "Running" } else { "Waiting" }
            ));
            lines.push(format!(
                "    Ready:          {}",
                if runs { "True" } else { "False" }
            ));
            lines.push(format!("    Restart Count:  {}", state["restartCount"]));
        }
        Ok(lines.join("\n") + "\n")
    }

    pub(super) fn api_answers(&self) -> bool {
        let kubelet = self.kubelet.as_ref();
        kubelet.is_some_and(|kubelet| api::answers(&kubelet.pods, self))
    }
}
