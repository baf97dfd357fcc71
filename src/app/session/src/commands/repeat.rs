//! `watch COMMAND`, which starts a command again and again. `watch KEY` is etcdctl's.

/// What people watch that way.
const WATCHED: &str = " crictl curl etcdctl etcdutl goreman kubectl sudo systemctl ";

/// The script that does it, where a line is meant so: it prints when something has changed, ages
/// left aside.
pub(crate) fn repeated(line: &str) -> Option<String> {
    let mut rest = line.strip_prefix("watch ")?.trim();
    while let Some(flag) = rest.strip_prefix('-') {
        let (flag, behind) = flag.split_once(' ')?;
        let behind = behind.trim_start();
        rest = match flag {
            "n" | "-interval" => behind.split_once(' ')?.1.trim_start(),
            _ => behind,
        };
    }
    let quoted = ['"', '\''].into_iter().find_map(|quote| {
        let inner = rest.strip_prefix(quote)?.strip_suffix(quote)?;
        (!inner.contains(quote)).then_some(inner)
    });
    let command = quoted.unwrap_or(rest).trim();
    let (program, _) = command.split_once(' ')?;
    let is_meant =
        WATCHED.split_whitespace().any(|known| known == program) || command.starts_with("k get ");
    is_meant.then(|| {
        format!(
            "(old=; while :; do now=$({command} 2>&1); \
             new=$(printf %s \"$now\" | sed -E 's/[0-9]+ seconds? ago|[0-9]+m?[0-9]*s//g'); \
             [ \"$new\" = \"$old\" ] || printf '%s\\n\\n' \"$now\"; old=$new; sleep 2; done)"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_no_command() {
        for line in [
            "watch crictl ps",
            "watch -n 1 kubectl get pods -A",
            "watch \"crictl ps | grep etcd\"",
            "watch 'etcdctl get a'",
        ] {
            assert!(repeated(line).is_some(), "{line}");
        }
        for line in [
            "watch a",
            "watch a b",
            "watch k -- printenv",
            "watch --prefix a",
            "watch crictl",
            "get a",
        ] {
            assert_eq!(repeated(line), None, "{line}");
        }
    }
}
