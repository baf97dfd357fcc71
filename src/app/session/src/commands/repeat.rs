//! Emulates the Unix `watch COMMAND`, which runs a command repeatedly. `watch KEY` is left to
//! etcdctl.

/// A space-separated list of programs. If `watch` is followed by one of them, it means the Unix
/// `watch` command rather than `etcdctl watch`.
const WATCHABLE_PROGRAMS: &str = " crictl curl etcdctl etcdutl goreman kubectl sudo systemctl ";

const DEFAULT_INTERVAL: &str = "2";

/// Returns a shell loop that emulates `watch COMMAND`, or `None` if `line` is not such a command.
/// The loop prints the output whenever it changes, ignoring ages such as "5 seconds ago".
pub(crate) fn watch_loop_script(line: &str) -> Option<String> {
    let (mut rest, mut interval) = (line.strip_prefix("watch ")?.trim(), DEFAULT_INTERVAL);
    while let Some(flag) = rest.strip_prefix('-') {
        let (flag, after_flag) = flag.split_once(' ')?;
        rest = after_flag.trim_start();
        if let "n" | "-interval" = flag {
            (interval, rest) = rest.split_once(' ')?;
            rest = rest.trim_start();
        } else if let Some(value) = flag.strip_prefix('n').or(flag.strip_prefix("-interval=")) {
            interval = value;
        }
    }
    let quoted = ['"', '\''].into_iter().find_map(|quote| {
        let inner = rest.strip_prefix(quote)?.strip_suffix(quote)?;
        (!inner.contains(quote)).then_some(inner)
    });
    let command = quoted.unwrap_or(rest).trim();
    let (program, _) = command.split_once(' ')?;
    let is_command = WATCHABLE_PROGRAMS
        .split_whitespace()
        .any(|known| known == program)
        || command.starts_with("k get ");
    is_command.then(|| {
let Some(seconds) = parse_interval(interval) else {
            let argument = interval.replace('\'', "");
            return format!("echo 'watch: failed to parse argument: {argument}' >&2; false");
        };
        format!(
            "(old=; while :; do now=$({command} 2>&1); \
             new=$(printf %s \"$now\" | sed -E 's/[0-9]+ seconds? ago|[0-9]+m?[0-9]*s//g'); \
             [ \"$new\" = \"$old\" ] || printf '%s\\n\\n' \"$now\"; old=$new; sleep {seconds}; done)"
        )
    })
}

/// Returns a number of seconds for `sleep`. As in the real `watch`, the least is 0.1.
fn parse_interval(text: &str) -> Option<&str> {
    let text = text.trim_matches(['"', '\'']);
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = [whole, fraction].concat();
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let is_tiny = whole
        .bytes()
        .chain(fraction.bytes().take(1))
        .all(|digit| digit == b'0');
    Some(if is_tiny { "0.1" } else { text })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unix_watch_becomes_a_loop_but_etcdctl_watch_does_not() {
        for line in [
            "watch crictl ps",
            "watch -n 1 kubectl get pods -A",
            "watch \"crictl ps | grep etcd\"",
            "watch 'etcdctl get a'",
        ] {
            assert!(watch_loop_script(line).is_some(), "{line}");
        }
        for line in [
            "watch a",
            "watch a b",
            "watch k -- printenv",
            "watch --prefix a",
            "watch crictl",
            "get a",
        ] {
            assert_eq!(watch_loop_script(line), None, "{line}");
        }
    }
}
