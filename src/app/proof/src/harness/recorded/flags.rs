//! Parses the etcd server flags that conformance test cases use.

use etcd::AutoCompaction;
use sim::Config;
use units::Micros;

/// Applies server flags of the form `--NAME=VALUE`.
pub(super) fn apply_flags(mut config: Config, flags: &[String]) -> Result<Config, String> {
    for flag in flags {
        set_flag(&mut config, flag)?;
    }
    let compaction = AutoCompaction::FLAGS.map(|name| {
        let prefix = format!("--{name}=");
        flags
            .iter()
            .rev()
            .find_map(|flag| flag.strip_prefix(&prefix))
    });
    config.auto_compaction = AutoCompaction::from_flags(compaction)?.unwrap_or_default();
    Ok(config)
}

/// Applies a server flag of the form `--name=value` to `config`.
fn set_flag(config: &mut Config, flag: &str) -> Result<(), String> {
    let unknown = || format!("unsupported server flag {flag}");
    let (name, value) = flag.split_once('=').ok_or_else(unknown)?;
    let number = || {
        value
            .parse::<u64>()
            .map_err(|_| format!("{flag} needs a number"))
    };
    let flags = &mut config.flags;
    match name {
        "--heartbeat-interval" => flags.heartbeat = Micros::from_ms(number()?),
        "--election-timeout" => flags.election = Micros::from_ms(number()?),
        "--snapshot-count" => flags.snapshot_count = number()?,
        // A negative value disables the quota.
        "--quota-backend-bytes" if value.starts_with('-') => flags.quota_bytes = u64::MAX,
        "--quota-backend-bytes" => flags.quota_bytes = number()?,
        "--max-request-bytes" => {
            flags.request_bytes_max = usize::try_from(number()?).map_err(|_| unknown())?;
        }
        "--pre-vote" => flags.pre_vote = value == "true",
        "--auto-compaction-mode" | "--auto-compaction-retention" => {}
        _ => return Err(unknown()),
    }
    Ok(())
}
