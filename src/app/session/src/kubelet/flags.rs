//! Which flags in a manifest take effect in the simulation. A change to any other flag is reported.

use super::{
    furnish,
    manifest::{Manifest, Program},
};
use crate::{scene::Scene, view::Happening};
use sim::Limits;

/// The etcd flags that [`super::member`] and [`limits`] read.
const SIMULATED: [&str; 10] = [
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

/// The last value that a flag is given.
pub(super) fn flag<'a>(flags: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    let mut named = flags.iter().rev();
    named.find(|(known, _)| *known == name).map(|pair| pair.1)
}

/// Applies the size flags to `defaults`. The error is what etcd prints for a value that is no number.
pub(super) fn limits(flags: &[(&str, &str)], defaults: Limits) -> Result<Limits, String> {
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

/// The flags without effect that `program` adds, changes or drops, compared with kubeadm's own.
fn ignored(program: &Program, original: &Program) -> Vec<String> {
    let (now, before) = (program.flags(), original.flags());
    let value = |flags: &[(&str, &str)], name: &str| {
        let value = flag(flags, name)?;
        // Only the scheme of this flag takes effect.
        let has_scheme = name == "listen-client-urls";
        Some(value.replace("https:", if has_scheme { "http:" } else { "https:" }))
    };
    let mut changed = Vec::new();
    for (name, _) in now.iter().chain(&before) {
        let is_simulated = program.program() == "etcd" && SIMULATED.contains(name);
        let flag = format!("--{name}");
        if !is_simulated && value(&now, name) != value(&before, name) && !changed.contains(&flag) {
            changed.push(flag);
        }
    }
    changed
}

impl Scene {
    /// Tells the user which edits to a new Pod's flags change nothing here.
    pub(super) fn report_ignored_flags(&mut self, file: &str, manifest: &Manifest) {
        for program in &manifest.containers {
            let mut pods = furnish::PODS.iter();
            let text = pods.find(|(name, _)| *name == program.program());
            let text = text.map(|(_, text)| furnish::of(self.release(), text));
            let original = text.and_then(|text| Manifest::read(text.as_bytes()).ok());
            let original = original.as_ref().and_then(|pod| pod.containers.first());
            let flags = original.map_or_else(Vec::new, |original| ignored(program, original));
            if !flags.is_empty() {
                let file = file.to_owned();
                self.rule(Happening::FlagsIgnored { file, flags });
            }
        }
    }
}
