//! From a key below `/registry/` to the name that `kubectl` takes.

use serde::{Deserialize, Serialize};

/// An object as `kubectl` names it, or all below a folder of keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Named {
    /// As `kubectl get` takes it: `pods`, `deployments`, `orders.shop.example`.
    pub resource: String,
    /// Empty where there is none.
    pub namespace: String,
    /// Empty for a folder.
    pub name: String,
}

/// Where API servers keep their objects: Kubernetes', and OpenShift's two.
const ROOTS: [&str; 3] = ["/registry/", "/kubernetes.io/", "/openshift.io/"];

/// Paths that say something else than `kubectl`. Without a name: no resource of the API.
const PATHS: &[(&str, &str)] = &[
    (
        "apiextensions.k8s.io/customresourcedefinitions",
        "customresourcedefinitions",
    ),
    ("apiregistration.k8s.io/apiservices", "apiservices"),
    ("controllers", "replicationcontrollers"),
    ("health", ""),
    ("ingress", "ingresses"),
    ("masterleases", ""),
    ("minions", "nodes"),
    ("oauth/accesstokens", "oauthaccesstokens"),
    ("oauth/authorizetokens", "oauthauthorizetokens"),
    ("oauth/clientauthorizations", "oauthclientauthorizations"),
    ("oauth/clients", "oauthclients"),
    ("peerserverleases", ""),
    ("podsecuritypolicy", "podsecuritypolicies"),
    ("ranges", ""),
    ("services/endpoints", "endpoints"),
    ("services/specs", "services"),
    ("useridentities", "identities"),
];

/// The object that a key of the API server's holds, or what lies below a key that ends with `/`.
pub fn named(key: &str) -> Option<Named> {
    let path = ROOTS.iter().find_map(|root| key.strip_prefix(root))?;
    let (resource, rest) = resource(path)?;
    let (namespace, name) = match rest.split_once('/') {
        Some((namespace, name)) if !namespace.is_empty() => (namespace, name),
        Some(_) => return None,
        None => ("", rest),
    };
    (!name.contains('/')).then(|| Named {
        resource,
        namespace: namespace.to_owned(),
        name: name.to_owned(),
    })
}

/// The resource of a path, and what follows it.
fn resource(path: &str) -> Option<(String, &str)> {
    let within = |folder: &str| path.strip_prefix(folder)?.strip_prefix('/');
    for (folder, resource) in PATHS {
        if let Some(rest) = within(folder) {
            return (!resource.is_empty()).then(|| ((*resource).to_owned(), rest));
        }
    }
    let (first, rest) = path.split_once('/')?;
    if !first.contains('.') {
        return (!first.is_empty() && first != "services").then(|| (first.to_owned(), rest));
    }
    let (resource, rest) = rest.split_once('/')?;
    (!resource.is_empty()).then(|| (format!("{resource}.{first}"), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As `kubectl get RESOURCE -n NAMESPACE NAME` would have it.
    fn words(key: &str) -> String {
        named(key).map_or_else(String::new, |named| {
            format!("{} {} {}", named.resource, named.namespace, named.name)
        })
    }

    #[test]
    fn keys_are_named_as_kubectl_names_their_objects() {
        for (key, expected) in [
            ("/registry/pods/shop/web-1", "pods shop web-1"),
            ("/registry/minions/worker-1", "nodes  worker-1"),
            ("/registry/services/specs/shop/web", "services shop web"),
            (
                "/registry/services/endpoints/shop/web",
                "endpoints shop web",
            ),
            ("/registry/ingress/shop/web", "ingresses shop web"),
            (
                "/registry/clusterroles/system:node",
                "clusterroles  system:node",
            ),
            (
                "/registry/shop.example/orders/shop/one",
                "orders.shop.example shop one",
            ),
            (
                "/registry/shop.example/shops/one",
                "shops.shop.example  one",
            ),
            (
                "/registry/apiregistration.k8s.io/apiservices/v1.",
                "apiservices  v1.",
            ),
            ("/kubernetes.io/pods/shop/web-1", "pods shop web-1"),
            (
                "/openshift.io/oauth/clients/console",
                "oauthclients  console",
            ),
        ] {
            assert_eq!(words(key), expected, "{key}");
        }
    }

    #[test]
    fn folders_are_named_by_what_lies_in_them() {
        assert_eq!(words("/registry/pods/"), "pods  ");
        assert_eq!(words("/registry/pods/shop/"), "pods shop ");
        assert_eq!(
            words("/registry/shop.example/orders/"),
            "orders.shop.example  "
        );
        for several in [
            "/",
            "/registry/",
            "/registry/services/",
            "/registry/shop.example/",
        ] {
            assert_eq!(words(several), "", "{several}");
        }
    }

    #[test]
    fn what_kubectl_cannot_get_has_no_name() {
        for key in [
            "",
            "compact_rev_key",
            "/registry/health",
            "/registry/masterleases/203.0.113.10",
            "/registry/ranges/serviceips",
            "/registry/pods//web",
            "/registry/pods/shop/web/more",
            "/config/greeting",
        ] {
            assert_eq!(named(key), None, "{key}");
        }
    }
}
