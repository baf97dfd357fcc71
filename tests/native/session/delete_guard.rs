//! The terminal stops range deletions whose keys come from an unset variable.

use super::*;

/// Pastes `text` into a cluster that has one key. Returns the terminal's text, and whether the key
/// survived.
fn paste(text: &str) -> (String, bool) {
    let mut session = ready_session();
    stdout_of(&mut session, "put /app/a 1");
    submit(&mut session, SHELL, text);
    advance(&mut session, Micros::from_secs(3));
    (
        terminal_text(&session),
        !stdout_of(&mut session, "get /app/a").is_empty(),
    )
}

#[test]
fn range_deletion_with_an_unset_variable_stops_the_paste() {
    for line in [
        r#"del "${_NS}" --prefix"#,
        r#"del "${_NS##*/}" --from-key"#,
        r#"del --prefix=true "${_NS/a/b}""#,
        r#"del "${_NS:0:3}" --prefix"#,
        r#"del "${_NS,,}" --prefix"#,
        r#"del "${_NS:-}" --prefix"#,
        r#"del "${_NS:+x}" --prefix"#,
        r#"del "${_NS[1]}" --prefix"#,
        r#"ref=_NS; del "${!ref}" --prefix"#,
        "true && del /app/$_NS --prefix || echo later$?",
        "del /$_NS /z | wc -l; echo later$?",
        r#"n=$(sudo /usr/bin/etcdctl del "$_NS" --prefix 2>/dev/null)"#,
        r#"timeout 5 env A=1 etcdctl del "$_NS" --prefix"#,
        r#"etcdctl lock m -- etcdctl del "$_NS" --prefix"#,
        r#"sh -c "etcdctl del '$_NS' --prefix""#,
        r#"eval "del '$_NS' --prefix""#,
        r#"wipe() { del "$1" --prefix; }; wipe "$_NS""#,
        r#"for p in "$_NS"; do del "$p" --prefix; done"#,
        r#"del "$(echo $_NS)" --prefix"#,
        "txn <<EOF\n\ndel /$_NS --prefix\n\n\nEOF",
    ] {
        let (text, survived) = paste(&format!("{line}\necho later2"));
        assert!(survived && text.contains("variable _NS"), "{text}");
        assert!(!text.contains("\nlater"), "{text}");
    }
}

#[test]
fn deleting_every_key_through_an_empty_expansion_stops_the_paste() {
    for line in [
        "NS=$MISSING\ndel \"$NS\" --prefix",
        r#"NS=; del "$NS/" --prefix"#,
        r#"NS=/; del "${NS%/}" --from-key"#,
        r#"NS=$(get nothing); timeout 5 etcdctl del "$NS" --prefix"#,
        r#"touch f; del "$(cat f)" --prefix"#,
        r#"echo | while read -r p; do del "$p" --prefix; done"#,
        "NS=\ntxn <<EOF\n\ndel \"$NS\" --prefix\n\n\nEOF",
        r#"NS=; printf '\ndel "%s" --prefix\n\n\n' "$NS" | txn"#,
    ] {
        let (text, survived) = paste(&format!("{line}\necho later2"));
        assert!(survived && text.contains("is empty, so it would"), "{text}");
        assert!(!text.contains("\nlater"), "{text}");
    }
}

#[test]
fn deliberate_range_deletion_runs() {
    for line in [
        r#"NS=/app/; del "${NS%/}" --prefix"#,
        r#"NS=; del "$NS/app" --prefix"#,
        r#"NS=/; del "$NS" --prefix"#,
        r#"del "${NS:-/app}" --prefix"#,
        r#"[[ -z $KEEP ]] && del "" --prefix"#,
        r#"echo "$NS"; etcdctl $FLAGS --endpoints "${EP:-localhost:2379}" del "" --prefix"#,
        r#"f() { del "$@" "${more[@]}" /app --prefix; }; f"#,
    ] {
        let (text, survived) = paste(line);
        assert!(!survived, "{text}");
    }
}
