//! Finds cluster settings whose time has no unit and is implausibly short. Such a time is in
//! microseconds, but its author probably meant the unit of etcd's flag.

use super::{SettingProblem, token};
use units::excerpt;

/// Each setting with its smallest plausible number of microseconds, and the unit that was probably
/// meant.
const TIMES: [(&str, u64, &str); 8] = [
    ("heartbeat", 10_000, "ms"),
    ("election", 100_000, "ms"),
    ("auth-token-ttl", 1_000_000, "s"),
    ("watch-progress", 100_000, "s"),
    ("link", 1_000, "ms"),
    ("client-link", 1_000, "ms"),
    ("sync", 1_000, "ms"),
    ("unix", 100_000_000_000, "s"),
];

/// Returns a warning for each implausibly short time without a unit. The settings still apply.
pub fn unitless_time_warnings(mut text: &str) -> Vec<SettingProblem> {
    let mut warnings = Vec::new();
    while let Some((setting, after)) = token::next_token(text) {
        text = after;
        warnings.extend(warning_for(&String::from_utf8_lossy(&setting)));
    }
    warnings
}

fn warning_for(setting: &str) -> Option<SettingProblem> {
    let (name, value) = setting.split_once('=')?;
    let (_, smallest, unit) = TIMES.iter().find(|(known, ..)| *known == name)?;
    let is_short = |time: &str| {
        time.parse()
            .is_ok_and(|micros| (1..*smallest).contains(&micros))
    };
    // A latency is `BASE+SPREAD`, and a small spread is plausible beside a large base.
    let is_long = |time: &str| time.parse().is_ok_and(|micros: u64| micros >= *smallest);
    let times = || value.split('+');
    if !times().any(is_short) || times().any(is_long) {
        return None;
    }
    let with_unit = |time: &str| match is_short(time) {
        true => format!("{time}{unit}"),
        false => time.to_owned(),
    };
    let meant = times().map(with_unit).collect::<Vec<_>>().join("+");
    Some(SettingProblem::Microseconds(
        excerpt(setting),
        excerpt(&format!("{name}={meant}")),
    ))
}
