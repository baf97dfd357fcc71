//! Defines which flags in a manifest take effect in the simulation. A change to any other flag is
//! reported to the user.

use super::{
    furnish,
    manifest::{ContainerSpec, Manifest},
};
use crate::{scene::Scene, view::FaultEvent};
use etcd::AutoCompaction;
use sim::Limits;

/// The etcd flags that [`super::member`] and [`apply_size_flags`] read.
const SIMULATED_FLAGS: [&str; 10] = [
    "cert-file",
    "client-cert-auth",
    "data-dir",
    "initial-cluster",
    "initial-cluster-token",
    "key-file",
    "max-request-bytes",
    "name",
    "quota-backend-bytes",
    "trusted-ca-file",
];

fn is_simulated_etcd_flag(name: &str) -> bool {
    SIMULATED_FLAGS.contains(&name) || AutoCompaction::FLAGS.contains(&name)
}

/// Returns the value of the flag `name`. If the flag is repeated, the last value wins.
pub(super) fn flag_value<'a>(flags: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    let mut named = flags.iter().rev();
    named.find(|(known, _)| *known == name).map(|pair| pair.1)
}

/// Returns `defaults` overridden by the `--quota-backend-bytes` and `--max-request-bytes` flags.
/// Fails with etcd's error message if a value is not a number.
pub(super) fn apply_size_flags(flags: &[(&str, &str)], defaults: Limits) -> Result<Limits, String> {
    let invalid =
        |name, value| format!("invalid value \"{value}\" for flag -{name}: parse error\n");
    let mut limits = defaults;
    for &(name, value) in flags {
        if name == "quota-backend-bytes" {
            let bytes: i64 = value.parse().map_err(|_| invalid(name, value))?;
            // A negative quota turns the quota off.
            limits.quota_bytes = u64::try_from(bytes).unwrap_or(u64::MAX);
        } else if name == "max-request-bytes" {
            let bytes: u64 = value.parse().map_err(|_| invalid(name, value))?;
            limits.request_bytes = u32::try_from(bytes).unwrap_or(u32::MAX) as usize;
        }
    }
    Ok(limits)
}

/// Returns the flags that differ between `program` and kubeadm's `original` container but have no
/// effect in the simulation.
fn ignored_flag_changes(program: &ContainerSpec, original: &ContainerSpec) -> Vec<String> {
    let (now, before) = (program.flags(), original.flags());
    let value = |flags: &[(&str, &str)], name: &str| {
        let value = flag_value(flags, name)?;
        // Only the scheme of this flag takes effect.
        let has_scheme = name == "listen-client-urls";
        Some(value.replace("https:", if has_scheme { "http:" } else { "https:" }))
    };
    let mut changed = Vec::new();
    for (name, _) in now.iter().chain(&before) {
        let is_simulated = program.executable_name() == "etcd" && is_simulated_etcd_flag(name);
        let flag = format!("--{name}");
        if !is_simulated && value(&now, name) != value(&before, name) && !changed.contains(&flag) {
            changed.push(flag);
        }
    }
    changed
}

impl Scene {
    /// Tells the user which edits to a new Pod's flags have no effect in the simulation.
    pub(super) fn report_ignored_flags(&mut self, file: &str, manifest: &Manifest) {
        for program in &manifest.containers {
            let mut pods = furnish::POD_TEMPLATES.iter();
            let text = pods.find(|(name, _)| *name == program.executable_name());
            let text = text.map(|(_, text)| furnish::render_template(self.release(), text));
            let original = text.and_then(|text| Manifest::parse(text.as_bytes()).ok());
            let original = original.as_ref().and_then(|pod| pod.containers.first());
            let flags =
                original.map_or_else(Vec::new, |original| ignored_flag_changes(program, original));
            if !flags.is_empty() {
                let file = file.to_owned();
                self.announce_fault_event(FaultEvent::FlagsIgnored { file, flags });
            }
        }
    }
}
