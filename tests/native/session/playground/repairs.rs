//! A repaired command stores what the user typed.

use super::*;
use paste::{repair_command, repair_go, repair_transaction_line};

const PIECES: [&str; 16] = [
    "你好",
    "，",
    "。",
    "：",
    "（注）",
    " ",
    "\u{3000}",
    "——",
    "－－prefix",
    "a",
    "$5",
    "it's",
    "*",
    ";",
    "{1,2}",
    "`",
];

#[test]
fn repairs_preserve_values() {
    let (mut session, mut rng) = (ready_session(), Rng::new(1));
    for _ in 0..300 {
        let text: String = (0..=rng.below(5))
            .map(|_| pick(&mut rng, &PIECES))
            .collect();
        let json = format!(r#"{{"a": "{text}","b":[1, 2]}}"#);
        let (typed, value) = match rng.below(6) {
            5 => (format!("txn <<'EOF'\n\nput 键 {json}\n\n\nEOF"), json),
            0 => (format!("Etcdctl put 键 “{text}” ——prev－kv"), text),
            1 => (format!("Put 键 ‘{text}’"), text),
            2 => (format!("put 键 {json}"), json),
            3 => (format!("put 键 ｛“a”： “{text}”，“b”：[1， 2]｝"), json),
            _ => (
                format!("txn <<'EOF'\nmod（“无”）＝ 0\n\nput 键 “{text}”\n\n\nEOF"),
                text,
            ),
        };
        let repair = repair_command(&typed).unwrap_or_else(|| panic!("{typed} needs a repair"));
        stdout_of(&mut session, &repair.text);
        assert_eq!(
            keys_at(&session, 0)["键".as_bytes()].value,
            value,
            "{typed}"
        );
        assert_eq!(repair_command(&repair.text), None, "{typed}");
    }
}

#[test]
fn syntax_is_repaired() {
    for (typed, meant) in [
        ("etcdctl del hello －－prefix", "etcdctl del hello --prefix"),
        (
            "get hello ——rev＝２ －w json | cat",
            "get hello --rev=2 -w json | cat",
        ),
        ("put 、a、b 、c／d", "put /a/b 、c／d"),
        ("put\u{3000}城市\u{3000}北京", "put 城市 北京"),
        ("put a '{“b”：“甲，乙”}'", r#"put a '{"b":"甲，乙"}'"#),
        ("put a “他说“好” 了”", "put a '他说“好” 了'"),
    ] {
        assert_eq!(
            repair_command(typed).map(|repair| repair.text).as_deref(),
            Some(meant)
        );
    }
    let repair =
        repair_transaction_line("value（“甲（乙）”）==“丙，丁”").expect("etcdctl cannot read it");
    assert_eq!(repair.text, r#"value("甲（乙）") = "丙，丁""#);
}

#[test]
fn text_and_valid_commands_are_left_alone() {
    for typed in [
        "put a 你好，世界！",
        "put a ——鲁迅",
        "put a ——hello",
        "put a 他说“好”",
        "put a “好”，他说",
        "put a 甲\u{3000}乙",
        "put a '－－prefix “b”'",
        "put -- a －－prefix",
        r#"put a '{"b":"“c”"}'"#,
        r#"put a {\"b\":1}"#,
        r#"get {"a","b"}"#,
        "put a 1 # “b”",
        "GET a",
        r#"put a {"$ref":1}"#,
        "put a “$(date)”",
        "put a '[“重要”]'",
        "put a \u{3000}正文",
        "put a –i",
        "txn <<EOF\nmod(\"a\")  >  \"0\"\nvalue(\"a\") = $V\n\nput a {\"b\": \"\\n\"}\n\n\nEOF",
        "echo “a”",
        "put a <<EOF\n“b”\nEOF",
        "txn <<EOF\nvalue(\"a）=b\") = \"（c）\"\n\nput a {\"b\":1}\n\n\nEOF",
    ] {
        assert_eq!(repair_command(typed), None, "{typed}");
    }
}

#[test]
fn hints_after_the_command_preserve_json_and_comparisons() {
    for (typed, expected) in [
        (
            r#"put cfg {"db": "pg1", "pool": 10}"#,
            r#"put cfg '{"db": "pg1", "pool": 10}'"#,
        ),
        (
            "etcdctl txn <<EOF\nmod（“bob”） = “3”\n\nput bob 50\n\n\nEOF",
            "\nmod(\"bob\") = \"3\"\n",
        ),
    ] {
        let mut session = ready_session();
        let line = session.next_line_number(SHELL);
        submit(&mut session, SHELL, typed);
        advance(&mut session, Micros::from_secs(1));
        let suggested = session
            .hint(SHELL, line)
            .and_then(|hint| hint.line)
            .unwrap_or_default();
        assert!(suggested.contains(expected), "{typed}: {suggested}");
    }
}

#[test]
fn go_is_repaired_outside_strings_and_comments() {
    let kept = "\"（甲\\\"）\", `，`, '；') /* ： */ // “乙”\n";
    let repair = repair_go(&format!("姓名 ：＝ f（“张，三”，{kept}")).expect("Go rejects it");
    assert_eq!(repair.text, format!("姓名 := f(\"张，三\",{kept}"));
    assert_eq!(repair_go(&repair.text), None);
}

#[test]
fn quoted_value_that_starts_with_a_dash_is_not_taken_for_a_flag() {
    let mut session = ready_session();
    for (typed, value) in [
        ("put 键 “-5”", "-5"),
        ("etcdctl put 键 ‘- a’ --prev-kv -w json | cat", "- a"),
        ("txn <<'EOF'\n\nput 键 “-7”\n\n\nEOF", "-7"),
    ] {
        let repair = repair_command(typed).expect("the quotes need a repair");
        stdout_of(&mut session, &repair.text);
        assert_eq!(keys_at(&session, 0)["键".as_bytes()].value, value);
        assert_eq!(repair_command(&repair.text), None, "{typed}");
    }
    for (typed, meant) in [
        ("put -- a “-5”", "put -- a '-5'"),
        ("get a “--prefix”", "get a '--prefix'"),
        ("get a --password “-5”", "get a --password '-5'"),
    ] {
        let repair = repair_command(typed).map(|repair| repair.text);
        assert_eq!(repair.as_deref(), Some(meant));
    }
}
