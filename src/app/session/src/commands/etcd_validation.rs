//! Applies the `ETCD_*` variables of an `etcd` command and checks its flags, as etcd does before it
//! starts (`verifyEnv` in `pkg/flags/flag.go`, `Validate` in `server/embed/config.go`).

use std::net::IpAddr;

use super::EtcdFlags;
use crate::kubelet::is_known_etcd_flag;
use etcd::api::check_urls;
use units::Release;

const URL_FLAGS: [&str; 4] = [
    "listen-client-urls",
    "listen-peer-urls",
    "advertise-client-urls",
    "initial-advertise-peer-urls",
];

/// The flags that `ETCD_*` variables stand for.
#[derive(Default)]
pub(crate) struct EnvironmentFlags {
    /// Pairs of a flag's name and its value.
    pub(crate) pairs: Vec<(String, String)>,
    /// The variables that match no flag, about which etcd only warns.
    pub(crate) unrecognized: Vec<String>,
}

impl EnvironmentFlags {
    /// Fails with etcd's message if a variable repeats one of `flags`.
    pub(crate) fn new(
        environment: &[(String, String)],
        flags: &EtcdFlags<'_>,
        release: Release,
    ) -> Result<Self, String> {
        let mut result = Self::default();
        for (name, value) in environment {
            let flag = name.strip_prefix("ETCD_").unwrap_or(name);
            let is_upper_case = !flag.contains(char::is_lowercase);
            let flag = flag.to_lowercase().replace('_', "-");
            if !is_upper_case || !(flag == "config-file" || is_known_etcd_flag(release, &flag)) {
                result.unrecognized.push(name.clone());
            } else if flags.value(&flag).is_some() {
                return Err(format!(
                    "conflicting environment variable is shadowed by corresponding command-line \
                     flag (either unset environment variable or disable flag): {name}"
                ));
            } else if !value.is_empty() {
                result.pairs.push((flag, value.clone()));
            }
        }
        Ok(result)
    }
}

/// Returns etcd's message if it would reject the values of these flags.
pub(crate) fn validate_flags(flags: &EtcdFlags<'_>) -> Result<(), String> {
    let invalid =
        |flag, value, reason: &str| format!("invalid value \"{value}\" for flag -{flag}: {reason}");
    for flag in URL_FLAGS {
        let Some(value) = flags.value(flag).filter(|value| !value.is_empty()) else {
            continue;
        };
        let urls: Vec<String> = value.split(',').map(str::to_owned).collect();
        check_urls(&urls).map_err(|error| invalid(flag, value, &error.to_string()))?;
        if let Some(url) = urls.iter().find(|url| !can_bind(url))
            && flag.starts_with("listen")
        {
            return Err(format!("expected IP in URL for binding ({url})"));
        }
    }
    if let Some(state) = flags.value("initial-cluster-state")
        && !matches!(state, "new" | "existing")
    {
        return Err(invalid("initial-cluster-state", state, "invalid value"));
    }
    flags.forces_new_cluster()?;
    if flags.value("listen-client-urls").is_some() && flags.value("advertise-client-urls").is_none()
    {
        let error =
            "--advertise-client-urls is required when --listen-client-urls is set explicitly";
        return Err(error.to_owned());
    }
    Ok(())
}

/// Whether the host of a listen URL is an IP address or `localhost`.
fn can_bind(url: &str) -> bool {
    let address = url.split_once("://").map_or(url, |(_, address)| address);
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
    url.starts_with("unix")
        || matches!(host, "" | "localhost")
        || host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok()
}
