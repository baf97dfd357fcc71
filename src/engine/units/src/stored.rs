//! The upgrade of cluster settings, which stored scripts and stored lessons share.

/// The settings whose durations could omit their unit up to script version 9 and lesson format 8.
const DURATIONS: [&str; 8] = [
    "heartbeat",
    "election",
    "auth-token-ttl",
    "watch-progress",
    "link",
    "client-link",
    "sync",
    "apply",
];

/// Replaces each `name=value` token of a line of settings. Spaces inside quotes do not end a token.
pub fn map_settings(settings: &str, mut replace: impl FnMut(&str) -> String) -> String {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let tokens = settings.split(|ch: char| {
        is_quoted ^= ch == '"' && !is_escaped;
        is_escaped = ch == '\\' && !is_escaped;
        ch.is_ascii_whitespace() && !is_quoted
    });
    let replaced = tokens.filter(|token| !token.is_empty()).map(&mut replace);
    Vec::from_iter(replaced.filter(|token| !token.is_empty())).join(" ")
}

/// Adds `us` to each duration without a unit, which earlier formats read as microseconds.
pub fn add_time_units(settings: &str) -> String {
    let with_unit = |time: &str| match time.parse::<u64>() {
        Ok(_) => format!("{time}us"),
        Err(_) => time.to_owned(),
    };
    map_settings(settings, |setting| match setting.split_once('=') {
        Some((name, value)) if DURATIONS.contains(&name) => {
            format!(
                "{name}={}",
                Vec::from_iter(value.split('+').map(with_unit)).join("+")
            )
        }
        _ => setting.to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_durations_without_a_unit_become_microseconds() {
        let stored = r#"election=1500 link=4ms+20 unix=5 seed=7 "token=a \" sync=1+2" apply=2us"#;
        let upgraded =
            r#"election=1500us link=4ms+20us unix=5 seed=7 "token=a \" sync=1+2" apply=2us"#;
        assert_eq!(add_time_units(stored), upgraded);
        assert_eq!(add_time_units(upgraded), upgraded);
    }
}
