//! A read-only `kubectl` for the control plane node, with `get`, `describe` and `logs`.

use kubernetes::{
    Stored, column_headings, decode_stored_value, parse_object_key, resolve_resource, row_cells,
    to_yaml,
};
use serde_json::{Value, json};

use super::{
    NodeCommandError, api,
    programs::format_columns,
    selector::{Requirement, parse_selector},
};
use crate::{commands::Instead, scene::Scene};
use etcd::tls::NODE_ADDRESS;

/// The parsed arguments of a `kubectl` command.
#[derive(Default)]
struct KubectlArgs<'a> {
    positional: Vec<&'a str>,
    namespace: Option<&'a str>,
    all_namespaces: bool,
    output_format: &'a str,
    selector: Vec<Requirement<'a>>,
    unsupported_selector: Option<&'a str>,
    no_headers: bool,
    /// The first option that is not simulated.
    unsupported: Option<&'a str>,
}

/// Options that take a value and have no effect in the simulation.
const IGNORED_OPTIONS: [&str; 4] = ["--kubeconfig", "--context", "--cluster", "--user"];

impl<'a> KubectlArgs<'a> {
    fn parse(argv: &'a [String]) -> Self {
        let mut args = Self::default();
        let mut argv = argv.iter().map(String::as_str);
        while let Some(arg) = argv.next() {
            let joined = arg
                .split_at_checked(2)
                .filter(|(flag, value)| ["-n", "-o", "-l"].contains(flag) && !value.is_empty());
            let (name, value) = match (joined, arg.split_once('=')) {
                (Some((name, value)), _) => (name, Some(value.trim_start_matches('='))),
                (_, Some((name, value))) if name.starts_with('-') => (name, Some(value)),
                _ => (arg, None),
            };
            if args
                .parse_arg(name, || value.or_else(|| argv.next()))
                .is_none()
            {
                args.unsupported.get_or_insert(name);
            }
        }
        args
    }

    /// Parses one argument or option. Returns `None` if that option or its value is not simulated.
    fn parse_arg(&mut self, name: &'a str, value: impl FnOnce() -> Option<&'a str>) -> Option<()> {
        match name {
            "-n" | "--namespace" => self.namespace = Some(value()?),
            "-o" | "--output" => self.output_format = value()?,
            "-l" | "--selector" => {
                let text = value()?;
                match parse_selector(text) {
                    Some(selector) => self.selector = selector,
                    None => self.unsupported_selector = Some(text),
                }
            }
            "-A" | "--all-namespaces" => self.all_namespaces = true,
            "--no-headers" => self.no_headers = true,
            _ if IGNORED_OPTIONS.contains(&name) => drop(value()),
            _ if name.starts_with('-') => return None,
            _ => self.positional.push(name),
        }
        Some(())
    }

    /// Rejects a lookup by name across all namespaces, because a name is only unique within a
    /// namespace (`cli-runtime/pkg/resource/builder.go`).
    fn check_single_namespace(&self, resource: &str) -> Result<(), NodeCommandError> {
        if self.all_namespaces && !CLUSTER_SCOPED_RESOURCES.contains(&resource) {
            return Err(kubectl_error(
                "error: a resource cannot be retrieved by name across all namespaces\n".to_owned(),
            ));
        }
        Ok(())
    }

    fn matches_selector(&self, object: &Value) -> bool {
        let labels = &object["metadata"]["labels"];
        self.selector
            .iter()
            .all(|requirement| requirement.matches(labels))
    }
}

/// The resources that `kubectl get all` lists.
const ALL_RESOURCES: &str = "pods,services,deployments,replicasets";

/// The resources that do not belong to a namespace.
const CLUSTER_SCOPED_RESOURCES: [&str; 8] = [
    "nodes",
    "namespaces",
    "persistentvolumes",
    "clusterroles",
    "clusterrolebindings",
    "storageclasses",
    "priorityclasses",
    "customresourcedefinitions",
];

fn kubectl_error(text: String) -> NodeCommandError {
    NodeCommandError::Message(text)
}

fn not_simulated_error(part: &str) -> NodeCommandError {
    NodeCommandError::not_simulated("kubectl", part, Instead::Kubectl)
}

impl Scene {
    pub(super) fn kubectl(&self, argv: &[String]) -> Result<String, NodeCommandError> {
        let args = KubectlArgs::parse(argv);
        let (verb, rest) = args
            .positional
            .split_first()
            .unwrap_or((&"without a command", &[]));
        if !["get", "describe", "logs"].contains(verb) {
            return Err(not_simulated_error(verb));
        }
        if let Some(option) = args.unsupported {
            return Err(not_simulated_error(option));
        }
        if let Some(selector) = args.unsupported_selector {
            return Err(not_simulated_error(&format!("-l '{selector}'")));
        }
        if !args.selector.is_empty() && *verb != "get" {
            return Err(not_simulated_error(&format!("{verb} -l")));
        }
        if !self.is_api_server_ready() {
            return Err(kubectl_error(format!(
                "The connection to the server {NODE_ADDRESS}:6443 was refused - did you specify \
                 the right host or port?\n"
            )));
        }
        match (*verb, rest) {
            ("get", [kinds, names @ ..]) => self.kubectl_get(&args, kinds, names),
            ("get", []) => Err(kubectl_error(
                "error: You must specify the type of resource to get.\n".to_owned(),
            )),
            ("logs", [name, ..]) => self.kubectl_logs(&args, name.trim_start_matches("pod/")),
            ("describe", [kind, name]) if resolve_resource(kind).as_deref() == Some("pods") => {
                self.describe_pod(&args, name)
            }
            ("describe", [name]) if name.starts_with("pod/") => {
                self.describe_pod(&args, &name[4..])
            }
            _ => Err(not_simulated_error(&args.positional.join(" "))),
        }
    }

    fn kubectl_get(
        &self,
        args: &KubectlArgs,
        kinds: &str,
        names: &[&str],
    ) -> Result<String, NodeCommandError> {
        let (kinds, names) = match kinds.split_once('/') {
            Some((kind, name)) => (kind, vec![name]),
            None => (kinds, names.to_vec()),
        };
        if !names.is_empty() && !args.selector.is_empty() {
            return Err(kubectl_error(
                "error: name cannot be provided when a selector is specified\n".to_owned(),
            ));
        }
        let kinds = if kinds == "all" { ALL_RESOURCES } else { kinds };
        let has_multiple_kinds = kinds.contains(',');
        let (mut tables, mut found) = (Vec::new(), Vec::new());
        for kind in kinds.split(',') {
            let unknown = || format!("error: the server doesn't have a resource type \"{kind}\"\n");
            let resource = resolve_resource(kind).ok_or_else(|| kubectl_error(unknown()))?;
            if !names.is_empty() {
                args.check_single_namespace(&resource)?;
            }
            let mut objects = self.list_objects(args, &resource);
            for name in &names {
                if !objects
                    .iter()
                    .any(|object| object["metadata"]["name"] == **name)
                {
                    return Err(kubectl_error(format!(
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
                tables.push(self.format_object_table(
                    args,
                    &resource,
                    &objects,
                    has_multiple_kinds,
                ));
            }
            found.extend(objects);
        }
        if let Some(output_format) = Some(args.output_format)
            .filter(|output_format| ["yaml", "json"].contains(output_format))
        {
            let document = match &found[..] {
                [one] if !names.is_empty() => one.clone(),
                _ => json!({"apiVersion": "v1", "items": found, "kind": "List",
                    "metadata": {"resourceVersion": ""}}),
            };
            return Ok(match output_format {
                "yaml" => to_yaml(&document),
                _ => format!("{document:#}\n"),
            });
        }
        if !["", "wide", "name"].contains(&args.output_format) {
            let format = args.output_format.split('=').next().unwrap_or_default();
            return Err(not_simulated_error(&format!("-o {format}")));
        }
        if tables.is_empty() {
            let namespace = args.namespace.unwrap_or("default");
            let scope = if args.all_namespaces || CLUSTER_SCOPED_RESOURCES.contains(&kinds) {
                String::new()
            } else {
                format!(" in {namespace} namespace.")
            };
            return Ok(format!("No resources found{scope}\n"));
        }
        Ok(tables.join(if args.output_format == "name" {
            ""
        } else {
            "\n"
        }))
    }

    /// Returns the objects of `resource` that match the command's namespace and label selector,
    /// sorted by namespace and name.
    fn list_objects(&self, args: &KubectlArgs, resource: &str) -> Vec<Value> {
        let Some(node) = self.world.node(0) else {
            return Vec::new();
        };
        let mut objects: Vec<Value> = Vec::new();
        for pair in node.state().store.pairs(b"/registry/", b"/registry0") {
            let key = String::from_utf8_lossy(&pair.key);
            if parse_object_key(&key).is_some_and(|named| named.resource == resource)
                && let Stored::Object(object) =
                    decode_stored_value(&pair.value, pair.mod_revision.cast_unsigned())
            {
                objects.push(object);
            }
        }
        match resource {
            "pods" => objects.extend(self.mirror_pods()),
            "nodes" => objects.push(self.node_object()),
            _ => {}
        }
        let is_cluster_scoped = CLUSTER_SCOPED_RESOURCES.contains(&resource);
        let namespace = args.namespace.unwrap_or("default");
        objects.retain(|object| {
            let in_namespace = is_cluster_scoped
                || args.all_namespaces
                || object["metadata"]["namespace"] == namespace;
            in_namespace && args.matches_selector(object)
        });
        let sort_key = |object: &Value| {
            let text = |name: &str| {
                object["metadata"][name]
                    .as_str()
                    .unwrap_or_default()
                    .to_owned()
            };
            (text("namespace"), text("name"))
        };
        objects.sort_by_cached_key(sort_key);
        objects
    }

    fn format_object_table(
        &self,
        args: &KubectlArgs,
        resource: &str,
        objects: &[Value],
        has_multiple_kinds: bool,
    ) -> String {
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
        if args.output_format == "name" {
            return objects
                .iter()
                .map(|object| full_name(object) + "\n")
                .collect();
        }
        let wide = args.output_format == "wide";
        let shows_namespace = args.all_namespaces && !CLUSTER_SCOPED_RESOURCES.contains(&resource);
        let now = (self.world.config().unix + self.world.now()).as_secs();
        let mut rows = Vec::new();
        if !args.no_headers {
            let first = shows_namespace.then(|| "NAMESPACE".to_owned());
            let first = first.into_iter().chain(["NAME".to_owned()]);
            rows.push(first.chain(column_headings(resource, wide)).collect());
        }
        for object in objects {
            let namespace = shows_namespace.then(|| text(object, "namespace"));
            let name = if has_multiple_kinds {
                full_name(object)
            } else {
                text(object, "name")
            };
            let first = namespace.into_iter().chain([name]);
            rows.push(
                first
                    .chain(row_cells(resource, object, now, wide))
                    .collect(),
            );
        }
        format_columns(&rows, 6)
    }

    /// Returns the mirror Pod called `name`. Fails if no such Pod exists, or if it is not one of
    /// this node's static Pods.
    fn find_static_pod(&self, args: &KubectlArgs, name: &str) -> Result<Value, NodeCommandError> {
        let pods = self.mirror_pods().into_iter();
        let mut pods = pods.filter(|pod| {
            let namespace = args.namespace.unwrap_or("default");
            pod["metadata"]["name"] == name && pod["metadata"]["namespace"] == namespace
        });
        let known = self.list_objects(args, "pods");
        pods.next().ok_or_else(|| {
            if known.iter().any(|pod| pod["metadata"]["name"] == name) {
                return not_simulated_error(&args.positional.join(" "));
            }
            kubectl_error(format!(
                "Error from server (NotFound): pods \"{name}\" not found\n"
            ))
        })
    }

    fn kubectl_logs(&self, args: &KubectlArgs, name: &str) -> Result<String, NodeCommandError> {
        self.find_static_pod(args, name)?;
        let program = name.trim_end_matches(&format!("-{}", etcd::tls::NODE));
        Ok(self.container_log(|known, _| known == program))
    }

    /// Returns the most important lines of the output of `kubectl describe pod`.
    fn describe_pod(&self, args: &KubectlArgs, name: &str) -> Result<String, NodeCommandError> {
        args.check_single_namespace("pods")?;
        let pod = self.find_static_pod(args, name)?;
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
            let argv = container["command"].as_array().into_iter().flatten();
            lines.extend(argv.map(|arg| format!("      {}", text(arg))));
            let is_running = state["state"].get("running").is_some();
            lines.push(format!(
                "    State:          {}",
                if is_running { "Running" } else { "Waiting" }
            ));
            lines.push(format!(
                "    Ready:          {}",
                if is_running { "True" } else { "False" }
            ));
            lines.push(format!("    Restart Count:  {}", state["restartCount"]));
        }
        Ok(lines.join("\n") + "\n")
    }

    pub(super) fn is_api_server_ready(&self) -> bool {
        let kubelet = self.kubelet.as_ref();
        kubelet.is_some_and(|kubelet| api::is_api_server_ready(&kubelet.pods, self))
    }
}
