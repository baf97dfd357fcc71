//! Upgrades scripts of versions 1 to 9, and so the links and saved sessions that hold them.

use sim::MEMBERS_MAX;
use units::stored::{add_time_units, map_settings};

/// Returns a script of an earlier version in the current one, or `None` for any other text. Each line
/// keeps its number, except in a script that had no header.
pub fn upgrade(text: &str) -> Option<String> {
    let lines = || text.split('\n');
    let added_header = match lines().find_map(parse_header) {
        Some((1..=9, _)) => None,
        // Version 1 left out a header that had only defaults, but always wrote a hash.
        None if lines().any(is_obsolete) => Some(upgrade_header(1, "")),
        _ => return None,
    };
    let upgraded = lines().map(|line| match parse_header(line) {
        Some((version @ 1..=9, settings)) => upgrade_header(version, settings),
        _ if is_obsolete(line) => String::new(),
        _ => line.to_owned(),
    });
    Some(Vec::from_iter(added_header.into_iter().chain(upgraded)).join("\n"))
}

/// Whether a line selects an old behavior, or has a hash without the release that could check it.
fn is_obsolete(line: &str) -> bool {
    match line.split_whitespace().next() {
        Some("hash") => !line.contains('.'),
        keyword => keyword == Some("input-format"),
    }
}

/// Returns the version and the settings of a header.
fn parse_header(line: &str) -> Option<(u64, &str)> {
    let rest = line
        .trim()
        .strip_prefix("etcdscope")?
        .strip_prefix([' ', '\t'])?
        .trim_start();
    let (version, settings) = rest.split_once([' ', '\t']).unwrap_or((rest, ""));
    Some((version.parse().ok()?, settings))
}

/// Spells out the defaults that have changed: these versions ran etcd 3.5, and cuts lost their messages.
fn upgrade_header(version: u64, settings: &str) -> String {
    let (mut release, mut cuts) = (" release=3.5", " cuts=drop");
    let settings = map_settings(&add_time_units(settings), |setting| {
        match setting.split_once('=') {
            Some(("release", "legacy") | ("shell", "bash")) => return String::new(),
            Some(("release", _)) => release = "",
            Some(("cuts", _)) => cuts = "",
            // A count out of range was not yet an error.
            Some(("members", count))
                if version < 6
                    && let Ok(count) = count.parse::<u64>() =>
            {
                return format!("members={}", count.clamp(1, MEMBERS_MAX.into()));
            }
            _ => {}
        }
        setting.to_owned()
    });
    format!("etcdscope 10{release}{cuts} {settings}")
        .trim_end()
        .to_owned()
}
