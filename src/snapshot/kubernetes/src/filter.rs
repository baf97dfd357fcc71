//! What somebody types to find objects, as a test on keys.

use crate::{named, table::kinds};

/// Short names that `kubectl` knows, and kinds that have no fields in the table.
const SHORT: &[(&str, &str)] = &[
    ("apiservice", "apiservices"),
    ("apiservices", "apiservices"),
    ("cj", "cronjobs"),
    ("cm", "configmaps"),
    ("crd", "customresourcedefinitions"),
    ("crds", "customresourcedefinitions"),
    ("customresourcedefinition", "customresourcedefinitions"),
    ("customresourcedefinitions", "customresourcedefinitions"),
    ("csr", "certificatesigningrequests"),
    ("deploy", "deployments"),
    ("ds", "daemonsets"),
    ("ep", "endpoints"),
    ("ev", "events"),
    ("hpa", "horizontalpodautoscalers"),
    ("ing", "ingresses"),
    ("ip", "ipaddresses"),
    ("limits", "limitranges"),
    ("netpol", "networkpolicies"),
    ("no", "nodes"),
    ("ns", "namespaces"),
    ("pc", "priorityclasses"),
    ("pdb", "poddisruptionbudgets"),
    ("po", "pods"),
    ("psp", "podsecuritypolicies"),
    ("pv", "persistentvolumes"),
    ("pvc", "persistentvolumeclaims"),
    ("quota", "resourcequotas"),
    ("rc", "replicationcontrollers"),
    ("rs", "replicasets"),
    ("sa", "serviceaccounts"),
    ("sc", "storageclasses"),
    ("sts", "statefulsets"),
    ("svc", "services"),
    ("vac", "volumeattributesclasses"),
];

/// A test on keys: a path, words as for `kubectl get`, or a part of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Filter {
    /// Keys that begin so.
    Path(String),
    /// Keys that hold this text, in whatever case.
    Part(String),
    /// Objects of `kubectl`'s; what is empty lets all through.
    Objects {
        resources: Vec<String>,
        namespace: String,
        /// Names begin with one of them.
        names: Vec<String>,
    },
    /// A word before a slash may be a kind of the cluster's own, or a folder.
    Either(Box<[Self; 2]>),
}

impl Filter {
    pub fn read(text: &str) -> Self {
        let text = text.trim();
        if text.starts_with('/') {
            return Self::Path(text.to_owned());
        }
        let part = || Self::Part(text.to_lowercase());
        match objects(text) {
            Some((objects, true)) => objects,
            Some((objects, false)) => Self::Either(Box::new([part(), objects])),
            None => part(),
        }
    }

    /// Whether a key is what was typed, and doesn't only begin so or hold it.
    pub fn names(&self, key: &str) -> bool {
        match self {
            Self::Path(path) => key == path,
            Self::Part(part) => {
                let key = key.to_lowercase();
                let rest = key.strip_suffix(part.as_str());
                rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('/'))
            }
            Self::Objects { names, .. } => {
                let is_one = |object: crate::Named| names.contains(&object.name);
                self.lets(key) && named(key).is_some_and(is_one)
            }
            Self::Either(filters) => filters.iter().any(|filter| filter.names(key)),
        }
    }

    /// Whether it is about a kind or a folder, not about an object.
    pub fn is_general(&self) -> bool {
        match self {
            Self::Path(path) => path.ends_with('/'),
            Self::Part(part) => part.is_empty(),
            Self::Objects { names, .. } => names.is_empty(),
            Self::Either(_) => false,
        }
    }

    /// The words of a key that were typed, its name last.
    pub fn parts(&self) -> Vec<String> {
        match self {
            Self::Path(text) | Self::Part(text) => {
                let parts = text.split('/').filter(|part| !part.is_empty());
                parts.map(str::to_owned).collect()
            }
            Self::Objects {
                resources,
                namespace,
                names,
            } => {
                let folders = resources.iter().chain([namespace]);
                let parts = folders.chain(names).filter(|part| !part.is_empty());
                parts.cloned().collect()
            }
            Self::Either(filters) => filters[0].parts(),
        }
    }

    pub fn lets(&self, key: &str) -> bool {
        match self {
            Self::Path(path) => key.starts_with(path.as_str()),
            Self::Part(part) => part.is_empty() || key.to_lowercase().contains(part.as_str()),
            Self::Objects {
                resources,
                namespace,
                names,
            } => named(key).is_some_and(|object| {
                let is_one = |resource: &String| {
                    let rest = object.resource.strip_prefix(resource.as_str());
                    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
                };
                let begins = |name: &String| object.name.starts_with(name.as_str());
                (resources.is_empty() || resources.iter().any(is_one))
                    && (namespace.is_empty() || *namespace == object.namespace)
                    && (names.is_empty() || names.iter().any(begins))
            }),
            Self::Either(filters) => filters.iter().any(|filter| filter.lets(key)),
        }
    }
}

/// `pods -n shop`, `deploy/web`, `secrets/shop/login`, `kubectl get cm settings`, and whether it
/// surely is that; nothing if it reads otherwise.
fn objects(text: &str) -> Option<(Filter, bool)> {
    let (mut words, mut namespace, mut has_flag) = (Vec::new(), String::new(), false);
    let mut rest = text.split_whitespace();
    while let Some(word) = rest.next() {
        let value = word
            .strip_prefix("--namespace=")
            .or_else(|| word.strip_prefix("-n"));
        match (word, value) {
            ("-A" | "--all-namespaces", _) => {}
            ("-n" | "--namespace", _) => namespace = rest.next()?.to_owned(),
            (_, Some(value)) => namespace = value.trim_start_matches('=').to_owned(),
            _ if word.starts_with('-') => return None,
            _ => {
                words.push(word);
                continue;
            }
        }
        has_flag = true;
    }
    if let ["kubectl", _verb, objects @ ..] = &words[..] {
        words = objects.to_vec();
    }
    let Some((first, names)) = words.split_first() else {
        let all = Filter::Objects {
            resources: Vec::new(),
            namespace,
            names: Vec::new(),
        };
        return has_flag.then_some((all, true));
    };
    let path: Vec<&str> = first.split('/').collect();
    let (kinds, name) = match path[..] {
        [kinds] => (kinds, None),
        [kinds, name] => (kinds, Some(name)),
        // As the end of its key has it.
        [kinds, folder, name] if namespace.is_empty() || namespace == folder => {
            folder.clone_into(&mut namespace);
            (kinds, Some(name))
        }
        _ => return None,
    };
    // A word that is no built-in kind may be one of the cluster's own, if something follows it.
    let mut is_sure = true;
    let mut own = |kind: &str| {
        let kind = kind.to_lowercase();
        is_sure = has_flag || !names.is_empty();
        (is_sure || name.is_some()).then(|| vec![plural(&kind), kind])
    };
    let resources = kinds.split(',').map(|kind| match resource(kind) {
        Some(resource) => Some(vec![resource]),
        None => own(kind),
    });
    let names = name.into_iter().chain(names.iter().copied());
    let objects = Filter::Objects {
        resources: resources.collect::<Option<Vec<_>>>()?.concat(),
        namespace,
        names: names
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
            .collect(),
    };
    Some((objects, is_sure))
}

/// The resource that a word means: `cm`, `Pod`, `deployments.apps`.
pub fn resource(word: &str) -> Option<String> {
    let word = word.to_lowercase();
    if let Some((_, resource)) = SHORT.iter().find(|(short, _)| *short == word) {
        return Some((*resource).to_owned());
    }
    kinds().find_map(|(version, kind)| {
        let singular = kind.to_lowercase();
        let resource = plural(&singular);
        let group = version.split_once('/').map_or("", |(group, _)| group);
        let is_meant = |word: &str| word == singular || word == resource;
        let in_group = word.split_once('.').filter(|(_, rest)| *rest == group);
        (is_meant(&word) || in_group.is_some_and(|(word, _)| is_meant(word))).then_some(resource)
    })
}

/// As Kubernetes makes a resource's name of a kind's.
fn plural(kind: &str) -> String {
    match kind.strip_suffix('y') {
        _ if kind.ends_with("endpoints") || kind.contains('.') => kind.to_owned(),
        Some(stem) => format!("{stem}ies"),
        None if kind.ends_with('s') => format!("{kind}es"),
        None => format!("{kind}s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: [&str; 12] = [
        "/registry/pods/shop/web-1",
        "/registry/pods/ci/web-2",
        "/registry/deployments/shop/web",
        "/registry/configmaps/shop/settings",
        "/registry/secrets/shop/login",
        "/registry/clusterroles/system:secrets",
        "/registry/ingress/shop/web",
        "/registry/minions/worker-1",
        "/registry/shop.example/orders/shop/order-1",
        "/registry/services/endpoints/shop/web",
        "/registry/apiregistration.k8s.io/apiservices/v1.apps",
        "/config/greeting",
    ];

    fn found(text: &str) -> Vec<usize> {
        let filter = Filter::read(text);
        let keys = KEYS.iter().enumerate();
        keys.filter(|(_, key)| filter.lets(key))
            .map(|(at, _)| at)
            .collect()
    }

    #[test]
    fn people_find_what_they_mean() {
        for (text, expected) in [
            ("", &(0..12).collect::<Vec<_>>()[..]),
            ("pods", &[0, 1]),
            ("Pod", &[0, 1]),
            ("po -n shop", &[0]),
            ("-n ci", &[1]),
            ("--namespace=ci pods", &[1]),
            ("kubectl get pods web-2 -A", &[1]),
            ("deploy/web", &[2]),
            ("deployments.apps web", &[2]),
            ("cm", &[3]),
            ("cm,secrets", &[3, 4]),
            ("secrets", &[4]),
            ("ing", &[6]),
            ("node", &[7]),
            ("orders", &[8]),
            ("orders -n shop", &[8]),
            ("Order order-1", &[8]),
            ("orders.shop.example order-1", &[8]),
            ("endpoints", &[9]),
            ("secrets/shop/login", &[4]),
            ("secret/shop/", &[4]),
            ("services/endpoints/shop/web", &[9]),
            ("orders/order-1", &[8]),
            ("order/shop/order-1", &[8]),
            ("config/greeting", &[11]),
            ("apiservice", &[10]),
            ("/registry/pods/shop/", &[0]),
            ("/config", &[11]),
            ("SETTINGS", &[3]),
            ("pods -l app=web", &[]),
        ] {
            assert_eq!(found(text), expected, "{text}");
        }
    }

    #[test]
    fn what_was_typed_is_told_from_what_begins_so() {
        let names = |text: &str| {
            let filter = Filter::read(text);
            let named = KEYS.iter().filter(|key| filter.names(key)).count();
            (named, filter.is_general())
        };
        for (text, expected) in [
            ("deploy/web", (1, false)),
            ("pod/web", (0, false)),
            ("secrets/shop/login", (1, false)),
            ("shop/login", (1, false)),
            ("order/order-1", (1, false)),
            ("greeting", (1, false)),
            ("/registry/secrets/shop/login", (1, false)),
            ("/registry/secrets/", (0, true)),
            ("pods", (0, true)),
            ("-n shop", (0, true)),
        ] {
            assert_eq!(names(text), expected, "{text}");
        }
    }
}
