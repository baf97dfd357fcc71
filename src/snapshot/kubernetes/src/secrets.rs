//! Which objects hold credentials, and where.

use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::Value;

use crate::{named, object::protobuf_type};

/// A kind of object that holds credentials.
struct Sensitive {
    group: &'static str,
    kind: &'static str,
    resource: &'static str,
    /// JSON pointers to the secret fields. Those of a Secret are covered entry by entry instead.
    fields: &'static [&'static str],
}

const SENSITIVE: [Sensitive; 5] = [
    Sensitive {
        group: "",
        kind: "Secret",
        resource: "secrets",
        fields: &[],
    },
    Sensitive {
        group: "route.openshift.io",
        kind: "Route",
        resource: "routes",
        fields: &["/spec/tls/key"],
    },
    Sensitive {
        group: "oauth.openshift.io",
        kind: "OAuthAccessToken",
        resource: "oauthaccesstokens",
        fields: &["/authorizeToken", "/refreshToken"],
    },
    Sensitive {
        group: "oauth.openshift.io",
        kind: "OAuthAuthorizeToken",
        resource: "oauthauthorizetokens",
        fields: &["/codeChallenge", "/state"],
    },
    Sensitive {
        group: "oauth.openshift.io",
        kind: "OAuthClient",
        resource: "oauthclients",
        fields: &["/secret", "/additionalSecrets"],
    },
];

fn find(api_version: &str, kind: &str) -> Option<&'static Sensitive> {
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    // OpenShift 3 stored its kinds without a group.
    let matches =
        |known: &&Sensitive| known.kind == kind && (group == known.group || group.is_empty());
    SENSITIVE.iter().find(matches)
}

/// Returns JSON pointers to the secret fields of an object other than a Secret.
pub(crate) fn secret_fields(object: &Value) -> &'static [&'static str] {
    let [api_version, kind] = ["apiVersion", "kind"].map(|name| object[name].as_str());
    let sensitive = find(api_version.unwrap_or_default(), kind.unwrap_or_default());
    sensitive.map_or(&[], |sensitive| sensitive.fields)
}

/// Returns whether a value that can't be decoded may hold credentials, judging by its key and by
/// the kind in its protobuf envelope.
pub fn may_hold_secrets(key: &str, value: &[u8]) -> bool {
    let by_key = named(key).is_some_and(|named| {
        let resource = named.resource.as_str();
        let (resource, group) = resource.split_once('.').unwrap_or((resource, ""));
        let matches =
            |known: &Sensitive| known.resource == resource && [known.group, ""].contains(&group);
        SENSITIVE.iter().any(matches)
    });
    by_key || protobuf_type(value).is_some_and(|(version, kind)| find(&version, &kind).is_some())
}

/// Returns the entries of a Secret's `data`, decoded from base64. Other objects have none.
pub fn secret_data(object: &Value) -> Vec<(String, Vec<u8>)> {
    let entries = object["data"].as_object();
    let entries = entries.filter(|_| object["kind"] == "Secret").into_iter();
    let decode = |(name, value): (&String, &Value)| {
        Some((name.clone(), STANDARD.decode(value.as_str()?).ok()?))
    };
    entries.flatten().filter_map(decode).collect()
}
