//! What a kubelet reads in a static Pod's manifest (`pkg/kubelet/config`, `validation.go`).

use super::yaml::{self, Yaml};

/// A Pod as its manifest wants it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Manifest {
    pub(crate) name: String,
    pub(crate) namespace: String,
    pub(crate) labels: Vec<(String, String)>,
    pub(crate) containers: Vec<Program>,
    /// The whole document. A change anywhere in it replaces the Pod, but a changed comment does not.
    document: Yaml,
}

/// A container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Program {
    pub(crate) name: String,
    pub(crate) image: String,
    /// What it runs, with its flags; nothing where the image says that.
    pub(crate) command: Vec<String>,
    mounts: Vec<Mount>,
}

/// A folder or file of the node's that a container sees.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Mount {
    inside: String,
    /// Where it lies on the node; none if it lasts no longer than the Pod.
    path: Option<String>,
    /// What has to be there, or is made then.
    kind: String,
}

/// What `type` of a `hostPath` can be.
const KINDS: [&str; 8] = [
    "",
    "DirectoryOrCreate",
    "Directory",
    "FileOrCreate",
    "File",
    "Socket",
    "CharDevice",
    "BlockDevice",
];

impl Manifest {
    /// # Errors
    /// What the kubelet says of it in its log.
    pub(super) fn read(text: &[u8]) -> Result<Self, String> {
        let text = std::str::from_utf8(text).map_err(|_| "yaml: invalid UTF-8")?;
        let pod = yaml::read(text)?;
        let kind = pod.get("kind").text();
        if kind != "Pod" || pod.get("apiVersion").text() != "v1" {
            return Err(format!(
                "couldn't parse as pod(no kind \"{kind}\" is known)"
            ));
        }
        let named = |name: &str, other: &str| {
            let text = pod.get("metadata").get(name).text();
            if text.is_empty() { other } else { text }.to_owned()
        };
        let spec = pod.get("spec");
        let containers = spec.get("containers").list().iter().enumerate();
        let containers = containers.map(|(nth, container)| {
            let field = format!("spec.containers[{nth}]");
            program(container, spec.get("volumes").list(), &field)
        });
        let manifest = Self {
            name: named("name", ""),
            namespace: named("namespace", "default"),
            labels: match pod.get("metadata").get("labels") {
                Yaml::Map(pairs) => {
                    let text = |(name, value): &(String, Yaml)| (name.clone(), value.text().into());
                    pairs.iter().map(text).collect()
                }
                Yaml::Text(_) | Yaml::List(_) => Vec::new(),
            },
            containers: containers.collect::<Result<_, _>>()?,
            document: pod.clone(),
        };
        if manifest.name.is_empty() {
            return Err("metadata.name: Required value: name or generateName is required".into());
        }
        if manifest.containers.is_empty() {
            return Err("spec.containers: Required value".into());
        }
        Ok(manifest)
    }
}

fn program(container: &Yaml, volumes: &[Yaml], field: &str) -> Result<Program, String> {
    let required = |name: &str| match container.get(name).text() {
        "" => Err(format!("{field}.{name}: Required value")),
        text => Ok(text.to_owned()),
    };
    let words = ["command", "args"].map(|name| container.get(name).list());
    let mounts = container.get("volumeMounts").list().iter().enumerate();
    let mounts = mounts.map(|(nth, mount)| {
        let name = mount.get("name").text();
        let volume = volumes.iter().find(|one| one.get("name").text() == name);
        let field = format!("{field}.volumeMounts[{nth}]");
        let volume = volume.ok_or_else(|| format!("{field}.name: Not found: \"{name}\""))?;
        let inside = mount.get("mountPath").text();
        if inside.is_empty() {
            return Err(format!("{field}.mountPath: Required value"));
        }
        let (path, kind) = source(volume)?;
        Ok(Mount {
            inside: inside.trim_end_matches('/').to_owned(),
            path,
            kind,
        })
    });
    Ok(Program {
        name: required("name")?,
        image: required("image")?,
        command: words
            .into_iter()
            .flatten()
            .map(|word| word.text().to_owned())
            .collect(),
        mounts: mounts.collect::<Result<_, _>>()?,
    })
}

/// Where a volume comes from, and what has to be there.
fn source(volume: &Yaml) -> Result<(Option<String>, String), String> {
    let name = volume.get("name").text();
    let Yaml::Map(fields) = volume else {
        return Err("spec.volumes: Invalid value".to_owned());
    };
    let source = fields.iter().find(|(known, _)| known != "name");
    let Some((source, about)) = source else {
        return Err(format!(
            "spec.volumes[{name}]: Required value: must specify a volume type"
        ));
    };
    if source != "hostPath" {
        return Ok((None, String::new()));
    }
    let (path, kind) = (about.get("path").text(), about.get("type").text());
    if path.is_empty() {
        return Err(format!(
            "spec.volumes[{name}].hostPath.path: Required value"
        ));
    }
    if !KINDS.contains(&kind) {
        return Err(format!(
            "spec.volumes[{name}].hostPath.type: Unsupported value: \"{kind}\""
        ));
    }
    Ok((Some(path.to_owned()), kind.to_owned()))
}

impl Program {
    /// Where on the node a path lies that the container uses; none if nobody else sees it.
    pub(super) fn outside(&self, path: &str) -> Option<String> {
        let below = |mount: &&Mount| {
            let rest = path.strip_prefix(mount.inside.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        // Of two within each other, the inner one is seen.
        let mounts = self.mounts.iter().filter(below);
        let mount = mounts.max_by_key(|mount| mount.inside.len())?;
        let rest = &path[mount.inside.len()..];
        mount
            .path
            .as_ref()
            .map(|outside| format!("{}{rest}", outside.trim_end_matches('/')))
    }

    /// Folders and files of the node's that it needs: path, and what has to be there.
    pub(super) fn needs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.mounts
            .iter()
            .filter_map(|mount| Some((mount.path.as_deref()?, mount.kind.as_str())))
    }

    /// The program, without its folder.
    pub(crate) fn program(&self) -> &str {
        let first = self.command.first().map_or("", String::as_str);
        first.rsplit('/').next().unwrap_or_default()
    }

    /// Its flags with their values, as `--name=value` or `--name value`.
    pub(crate) fn flags(&self) -> Vec<(&str, &str)> {
        let mut flags = Vec::new();
        let mut words = self.command.iter().skip(1).peekable();
        while let Some(word) = words.next() {
            let flag = word.trim_start_matches('-');
            let pair = flag.split_once('=').unwrap_or_else(|| {
                let next = words.next_if(|next| !next.starts_with('-'));
                (flag, next.map_or("true", String::as_str))
            });
            flags.push(pair);
        }
        flags
    }
}
