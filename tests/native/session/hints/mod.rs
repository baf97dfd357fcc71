//! Tests for the hints shown under a command that failed or probably did not do what the user
//! meant. Each suggested command must work, and correct commands must get no hint.

mod cluster;
mod redis;
mod sweep;

use session::view::Hint;

use super::*;

/// Submits `text` and waits for it. Returns the output of its last command and the hint for that
/// command, if any. A command that is still running is interrupted.
fn run_and_get_hint(session: &mut Session, text: &str) -> (String, Option<Hint>) {
    submit(session, SHELL, text);
    for _ in 0..60_000 {
        let is_waiting = session.shell_state(SHELL) != Some(ShellState::Running);
        if is_waiting && session.queued_command_count(SHELL) == 0 {
            break;
        }
        advance(session, Micros::from_ms(1));
    }
    // A watch receives its events only after it is established.
    advance(session, Micros::from_ms(500));
    let lines = session.shell_lines_from(SHELL, 0);
    let command_index = lines
        .iter()
        .rposition(|line| line.kind == LineKind::Command);
    let command_lines = &lines[command_index.expect("the command is in the terminal")..];
    let is_output =
        |line: &&session::view::Line| matches!(line.kind, LineKind::Out | LineKind::Err);
    let text: Vec<&str> = command_lines
        .iter()
        .filter(is_output)
        .map(|line| line.text.as_str())
        .collect();
    let text = text.join("\n");
    let hint = session.hint(SHELL, command_lines[0].id);
    if session.shell_state(SHELL) != Some(ShellState::Idle) {
        let shell = SHELL.to_owned();
        session
            .apply_input(Input::Interrupt { shell })
            .expect("the shell exists");
    }
    (text, hint)
}

/// A test case for a hint. It has a mistaken command, the correction that the hint must suggest,
/// the correction's expected output, and a similar command that must get no hint.
struct HintCase {
    setup: &'static [&'static str],
    wrong: &'static str,
    suggested: &'static str,
    expected_output: &'static str,
    no_hint: &'static str,
}

const fn hint_case(
    setup: &'static [&'static str],
    wrong: &'static str,
    suggested: &'static str,
    expected_output: &'static str,
    no_hint: &'static str,
) -> HintCase {
    HintCase {
        setup,
        wrong,
        suggested,
        expected_output,
        no_hint,
    }
}

fn assert_hints(cases: &[HintCase]) {
    let mut failures = Vec::new();
    for case in cases {
        let mut session = ready_session();
        for line in case.setup {
            run_and_get_hint(&mut session, line);
        }
        let (_, unexpected_hint) = run_and_get_hint(&mut session, case.no_hint);
        if let Some(hint) = unexpected_hint {
            failures.push(format!("{}: {hint:?}", case.no_hint));
        }
        let (output, hint) = run_and_get_hint(&mut session, case.wrong);
        let Some(hint) = hint else {
            failures.push(format!("{}: no hint for {output}", case.wrong));
            continue;
        };
        let line = hint.line.clone().unwrap_or_default();
        if line != case.suggested {
            failures.push(format!(
                "{}: {hint:?}\n  not {:?}",
                case.wrong, case.suggested
            ));
        }
        if line.is_empty() {
            continue;
        }
        let (output, _) = run_and_get_hint(&mut session, &line);
        if !output.contains(case.expected_output) || output.contains("Error") {
            failures.push(format!("{line}: printed {output:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

const RENAMED_COMMAND_SETUP: &[&str] = &["put /a 1", "put /b 2"];
const RENAMED_COMMAND_CASES: &[HintCase] = &[
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl ls /",
        "etcdctl get / --prefix --keys-only",
        "/b",
        "get /a",
    ),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl ls",
        "etcdctl get '' --prefix --keys-only",
        "/b",
        "get /a",
    ),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl ls -r /",
        "etcdctl get / --prefix --keys-only",
        "/a",
        "get /b",
    ),
    hint_case(
        &[],
        "etcdctl set x 'a b'",
        "etcdctl put x 'a b'",
        "OK",
        "put x 1",
    ),
    hint_case(
        &[],
        "etcdctl set x 1 --ttl 30",
        "etcdctl put x 1 --lease=$(etcdctl lease grant 30 | awk '{print $2}')",
        "OK",
        "put x 1",
    ),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl rm -r /",
        "etcdctl del --prefix /",
        "2",
        "del /none",
    ),
    hint_case(&[], "etcdctl mkdir /d", "", "", "put /d/x 1"),
    hint_case(
        &[],
        "etcdctl cluster-health",
        "etcdctl endpoint health --cluster",
        "is healthy",
        "endpoint health",
    ),
    hint_case(&[], "etcdctl PUT a 1", "etcdctl put a 1", "OK", "put a 1"),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl range /a",
        "etcdctl get /a",
        "1",
        "get /a",
    ),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl get --recursive /",
        "etcdctl get --prefix /",
        "2",
        "get --prefix /",
    ),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl get /a --quorum",
        "etcdctl get /a",
        "1",
        "get /a",
    ),
    hint_case(
        RENAMED_COMMAND_SETUP,
        "etcdctl --peers=127.0.0.1:2379 get /a",
        "etcdctl --endpoints=127.0.0.1:2379 get /a",
        "1",
        "get /a --no-such-flag",
    ),
    hint_case(
        &["snapshot save a.db"],
        "etcdctl snapshot restore a.db --data-dir d",
        "etcdutl snapshot restore a.db --data-dir d",
        "",
        "snapshot --help",
    ),
    hint_case(
        &["lease grant 60"],
        "etcdctl lease leases",
        "etcdctl lease list",
        "found 1 leases",
        "lease --help",
    ),
];

#[test]
fn commands_from_other_etcd_versions_suggest_the_current_equivalent() {
    assert_hints(RENAMED_COMMAND_CASES);
}

const MISPARSED_ARGUMENT_CASES: &[HintCase] = &[
    hint_case(&[], "put temp -5", "put -- temp -5", "OK", "put temp 5"),
    hint_case(
        &["put a1 1"],
        "get a \u{2013}prefix",
        "get a --prefix",
        "a1",
        "get a1 \u{2013}x",
    ),
    hint_case(
        &[],
        "put motto Good Morning",
        "put motto 'Good Morning'",
        "OK",
        "put motto 'Good Day'",
    ),
    hint_case(
        &["put a 1"],
        "etcdctl --% get a",
        "etcdctl get a",
        "1",
        "get a",
    ),
    hint_case(
        &[],
        "etcdctl lease grant 5m",
        "etcdctl lease grant 300",
        "TTL(300s)",
        "lease grant five",
    ),
];

#[test]
fn misparsed_argument_gets_a_corrected_command() {
    assert_hints(MISPARSED_ARGUMENT_CASES);
}

const EMPTY_RESULT_SETUP: &[&str] = &[
    "put /app/a 1",
    "put /app/b 2",
    "put menu soup",
    "put item20 x",
];
const EMPTY_RESULT_CASES: &[HintCase] = &[
    hint_case(
        EMPTY_RESULT_SETUP,
        "get '/app/*'",
        "get /app/ --prefix",
        "/app/b",
        "get /app/a",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get /app/*",
        "get /app/ --prefix",
        "/app/b",
        "get /none",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get '*'",
        "get '' --prefix",
        "menu",
        "get ''",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get /app/",
        "get /app/ --prefix",
        "/app/b",
        "get /other/",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get /app",
        "get /app/ --prefix",
        "/app/b",
        "get /ap",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "del '/app/*'",
        "del /app/ --prefix",
        "2",
        "del /none",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "watch '/app/*' --rev=1",
        "watch /app/ --rev=1 --prefix",
        "/app/b",
        "watch /app/a",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "watch /app/ --rev=1",
        "watch /app/ --rev=1 --prefix",
        "/app/b",
        "watch /later/",
    ),
    hint_case(
        &["role add r"],
        "role grant-permission r read '/app/*'",
        "role grant-permission r read /app/ --prefix",
        "updated",
        "role grant-permission r read /app/a",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "etcdctl --endpoints=10.240.0.17:2379,10.240.0.18:2379 get menu",
        "etcdctl get menu",
        "soup",
        "etcdctl --endpoints=127.0.0.1:2379 get menu",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get app/a",
        "get /app/a",
        "1",
        "get app/c",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get Menu",
        "get menu",
        "soup",
        "get menus",
    ),
    hint_case(
        &["put $'win\\r' 1"],
        "get win",
        "get $'win\\r'",
        "1",
        "get wine",
    ),
    hint_case(
        &["put 'C:/Program Files/Git/app/k' 1"],
        "get /app/k",
        "get 'C:/Program Files/Git/app/k'",
        "1",
        "get /app/l",
    ),
    hint_case(EMPTY_RESULT_SETUP, "get n a", "get a n", "menu", "get n z"),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get item1 item100",
        "get item --prefix",
        "item20",
        "get item1 item3",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get --prefix",
        "get '' --prefix",
        "menu",
        "get '' --prefix",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get menu item20 /app/a",
        "for key in menu item20 /app/a; do get \"$key\"; done",
        "soup",
        "get a b",
    ),
    hint_case(
        EMPTY_RESULT_SETUP,
        "get menu --prefix --from-key",
        "get menu --prefix",
        "soup",
        "get menu --prefix",
    ),
];

#[test]
fn empty_result_suggests_the_intended_key_or_range() {
    assert_hints(EMPTY_RESULT_CASES);
}

const DELETED_KEY_SETUP: &[&str] = &["put a 1", "put a 2", "put a 3", "del a", "put b 1"];
const COMPACTED_SETUP: &[&str] = &["put a 1", "put a 2", "put a 3", "etcdctl compact 3"];
const REVISION_CASES: &[HintCase] = &[
    hint_case(DELETED_KEY_SETUP, "get a", "get a --rev=4", "3", "get c"),
    hint_case(
        DELETED_KEY_SETUP,
        "get a --rev 5",
        "get a --rev 4",
        "3",
        "get c",
    ),
    hint_case(
        DELETED_KEY_SETUP,
        "get b --rev=3",
        "get b --rev=6",
        "1",
        "get a --rev=3",
    ),
    hint_case(
        COMPACTED_SETUP,
        "get a --rev=2",
        "get a --rev=3",
        "2",
        "get a --rev=3",
    ),
    hint_case(
        COMPACTED_SETUP,
        "watch a --rev=2",
        "get a --rev=4 && watch a --rev=5",
        "3",
        "watch a --rev=4",
    ),
    hint_case(
        COMPACTED_SETUP,
        "get a --rev=100",
        "get a --rev=4",
        "3",
        "get a --rev=4",
    ),
    hint_case(
        COMPACTED_SETUP,
        "etcdctl compact 100",
        "etcdctl compact 4",
        "compacted revision 4",
        "get a",
    ),
    hint_case(
        &["put k 1", "del k"],
        "del k --prev-kv",
        "etcdctl compaction 3 --physical --command-timeout=10m",
        "compacted",
        "del x --prev-kv",
    ),
    hint_case(
        &["put c 1", "put a 2", "put b 3"],
        "get '' --prefix --sort-by=MODIFY --limit=1",
        "get '' --prefix --sort-by=MODIFY --limit=1 --order=ASCEND",
        "c",
        "get '' --prefix --sort-by=MODIFY --limit=2",
    ),
    hint_case(
        &["put tea green"],
        "etcdctl get tea -w json | jq -r '.kvs[0].value'",
        "etcdctl get tea --print-value-only",
        "green",
        "etcdctl get tea -w json | jq -r '.kvs[0].value' | base64 -d",
    ),
];

#[test]
fn unavailable_revision_suggests_an_available_one() {
    assert_hints(REVISION_CASES);
}

#[test]
fn replacement_for_a_v2_command_has_the_same_effect() {
    const KEYS: &str = "etcdctl get '' --prefix | xargs";
    const BEFORE: &str = "/chef first /menu list /menu-old/soup old /menu/soup new\n";
    for (old, keys, output) in [
        (
            "rm --recursive /menu",
            "/chef first /menu-old/soup old\n",
            "",
        ),
        ("del /menu -r", "/chef first /menu-old/soup old\n", ""),
        (
            "rm -r /menu/",
            "/chef first /menu list /menu-old/soup old\n",
            "",
        ),
        ("ls /menu", BEFORE, "/menu/soup\n"),
        ("mk /chef second", BEFORE, "FAILURE"),
        ("update /cook second", BEFORE, "FAILURE"),
        (
            "update /chef 'the second' --ttl 60",
            &BEFORE.replace("first", "the second"),
            "SUCCESS",
        ),
        ("mk /a 1", &format!("/a 1 {BEFORE}"), "SUCCESS"),
        ("set /chef first --ttl 0", BEFORE, "OK"),
        ("-o extended get /chef", BEFORE, "\"ClusterID\""),
        (
            "backup --data-dir kitchen.etcd --backup-dir spare",
            BEFORE,
            "Snapshot saved at spare.db",
        ),
    ] {
        let mut session = ready_session();
        stdout_of(
            &mut session,
            &format!("echo {} | xargs -n 2 etcdctl put", BEFORE.trim()),
        );
        let (_, hint) = run_and_get_hint(&mut session, &format!("etcdctl {old}"));
        let line = hint.and_then(|hint| hint.line).expect(old);
        let printed = stdout_of(&mut session, &line);
        assert!(printed.starts_with(output), "{line}: {printed}");
        assert_eq!(
            stdout_of(&mut session, &format!("sleep 5; {KEYS}")),
            keys,
            "{line}"
        );
    }
    for old in [
        "-o yaml get /chef",
        "watch /chef --after-index 7",
        "mk /chef 'a\"b'",
        "set /chef b --swap-with-value a",
    ] {
        let (_, hint) = run_and_get_hint(&mut ready_session(), &format!("etcdctl {old}"));
        assert_eq!(hint.map(|hint| hint.line), Some(None), "{old}");
    }
}

#[test]
fn hint_after_a_compaction_shows_that_a_key_was_deleted() {
    let setup = &["put /c/a 1", "del /c/a", "put /c/b 1", "compaction 4"];
    assert_hints(&[hint_case(
        setup,
        "etcdctl watch /c/ --prefix --rev 3 --prev-kv",
        "etcdctl get /c/ --prefix --rev=4 && etcdctl watch /c/ --prefix --prev-kv --rev=5",
        "/c/b",
        "get /c/b",
    )]);
}

#[test]
fn no_hint_suggests_a_command_with_another_meaning() {
    for wrong in [
        "del k3 k1",
        "del /app",
        "txn <<< $'value(\"k1\") >= \"1\"\\n\\nput k1 2\\n\\n'",
        "txn <<EOF\nvalue(\"k1\")>=\"1\"\n\nput k1 2\n\n\nEOF",
        "txn <<EOF\nvalue(\"k1\")==\"1\"\n\n\nput k1 2\n\nEOF",
        "txn <<EOF\nexists(\"k1\") = \"1\"\n\nput k1 2\n\n\nEOF",
    ] {
        let mut session = ready_session();
        run_and_get_hint(&mut session, "put k1 1; put k2 1; put k3 1; put /app/a 1");
        let (_, hint) = run_and_get_hint(&mut session, wrong);
        assert_eq!(hint.and_then(|hint| hint.line), None, "{wrong}");
    }
}
