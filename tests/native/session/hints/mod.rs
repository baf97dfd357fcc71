//! What stands under a command that failed or did something other than meant. Each offered line
//! is run, and does what was meant; what is right keeps its peace.

mod cluster;
mod sweep;

use etcdscope::session::view::Hint;

use super::*;

/// Types a text and waits: what it printed, and the hint under its last command.
fn typed(session: &mut Session, text: &str) -> (String, Option<Hint>) {
    submit(session, SHELL, text);
    for _ in 0..60_000 {
        let rests = session.shell_state(SHELL) != Some(ShellState::Running);
        if rests && session.in_line(SHELL) == 0 {
            break;
        }
        advance(session, Micros::from_ms(1));
    }
    // A watch is answered after it stands.
    advance(session, Micros::from_ms(500));
    let lines = session.lines(SHELL, 0);
    let at = lines
        .iter()
        .rposition(|line| line.kind == LineKind::Command);
    let own = &lines[at.expect("it was typed")..];
    let printed =
        |line: &&etcdscope::session::view::Line| matches!(line.kind, LineKind::Out | LineKind::Err);
    let text: Vec<&str> = own
        .iter()
        .filter(printed)
        .map(|line| line.text.as_str())
        .collect();
    let text = text.join("\n");
    let hint = session.hint(SHELL, own[0].id);
    if session.shell_state(SHELL) != Some(ShellState::Idle) {
        let shell = SHELL.to_owned();
        session
            .apply(Action::Interrupt { shell })
            .expect("it is there");
    }
    (text, hint)
}

/// A slip, the line that is offered for it, what that prints; and a line like it that is right.
struct Case {
    before: &'static [&'static str],
    wrong: &'static str,
    offered: &'static str,
    prints: &'static str,
    right: &'static str,
}

const fn case(
    before: &'static [&'static str],
    wrong: &'static str,
    offered: &'static str,
    prints: &'static str,
    right: &'static str,
) -> Case {
    Case {
        before,
        wrong,
        offered,
        prints,
        right,
    }
}

fn hold(cases: &[Case]) {
    let mut failures = Vec::new();
    for case in cases {
        let mut session = ready();
        for line in case.before {
            typed(&mut session, line);
        }
        let (_, quiet) = typed(&mut session, case.right);
        if let Some(hint) = quiet {
            failures.push(format!("{}: {hint:?}", case.right));
        }
        let (said, hint) = typed(&mut session, case.wrong);
        let Some(hint) = hint else {
            failures.push(format!("{}: no hint for {said}", case.wrong));
            continue;
        };
        let line = hint.line.clone().unwrap_or_default();
        if line != case.offered {
            failures.push(format!(
                "{}: {hint:?}\n  not {:?}",
                case.wrong, case.offered
            ));
        }
        if line.is_empty() {
            continue;
        }
        let (said, _) = typed(&mut session, &line);
        if !said.contains(case.prints) || said.contains("Error") {
            failures.push(format!("{line}: printed {said:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

const WORDS_KEYS: &[&str] = &["put /a 1", "put /b 2"];
const WORDS: &[Case] = &[
    case(
        WORDS_KEYS,
        "etcdctl ls /",
        "etcdctl get / --prefix --keys-only",
        "/b",
        "get /a",
    ),
    case(
        WORDS_KEYS,
        "etcdctl ls",
        "etcdctl get '' --prefix --keys-only",
        "/b",
        "get /a",
    ),
    case(
        WORDS_KEYS,
        "etcdctl ls -r /",
        "etcdctl get / --prefix --keys-only",
        "/a",
        "get /b",
    ),
    case(
        &[],
        "etcdctl set x 'a b'",
        "etcdctl put x 'a b'",
        "OK",
        "put x 1",
    ),
    case(
        &[],
        "etcdctl set x 1 --ttl 30",
        "etcdctl put x 1 --lease=$(etcdctl lease grant 30 | awk '{print $2}')",
        "OK",
        "put x 1",
    ),
    case(
        WORDS_KEYS,
        "etcdctl rm -r /",
        "etcdctl del / --prefix",
        "2",
        "del /none",
    ),
    case(&[], "etcdctl mkdir /d", "", "", "put /d/x 1"),
    case(
        &[],
        "etcdctl cluster-health",
        "etcdctl endpoint health --cluster",
        "is healthy",
        "endpoint health",
    ),
    case(&[], "etcdctl PUT a 1", "etcdctl put a 1", "OK", "put a 1"),
    case(
        WORDS_KEYS,
        "etcdctl range /a",
        "etcdctl get /a",
        "1",
        "get /a",
    ),
    case(
        WORDS_KEYS,
        "etcdctl get --recursive /",
        "etcdctl get --prefix /",
        "2",
        "get --prefix /",
    ),
    case(
        WORDS_KEYS,
        "etcdctl get /a --quorum",
        "etcdctl get /a",
        "1",
        "get /a",
    ),
    case(
        WORDS_KEYS,
        "etcdctl --peers=127.0.0.1:2379 get /a",
        "etcdctl --endpoints=127.0.0.1:2379 get /a",
        "1",
        "get /a --no-such-flag",
    ),
    case(
        &["snapshot save a.db"],
        "etcdctl snapshot restore a.db --data-dir d",
        "etcdutl snapshot restore a.db --data-dir d",
        "",
        "snapshot --help",
    ),
    case(
        &["lease grant 60"],
        "etcdctl lease leases",
        "etcdctl lease list",
        "found 1 leases",
        "lease --help",
    ),
];

#[test]
fn words_of_other_releases_have_one_of_today() {
    hold(WORDS);
}

const READ_OTHERWISE: &[Case] = &[
    case(&[], "put temp -5", "put -- temp -5", "OK", "put temp 5"),
    case(
        &["put a1 1"],
        "get a \u{2013}prefix",
        "get a --prefix",
        "a1",
        "get a1 \u{2013}x",
    ),
    case(
        &[],
        "put motto Good Morning",
        "put motto 'Good Morning'",
        "OK",
        "put motto 'Good Day'",
    ),
    case(
        &["put a 1"],
        "etcdctl --% get a",
        "etcdctl get a",
        "1",
        "get a",
    ),
    case(
        &[],
        "etcdctl lease grant 5m",
        "etcdctl lease grant 300",
        "TTL(300s)",
        "lease grant five",
    ),
];

#[test]
fn a_word_that_was_read_otherwise_is_told() {
    hold(READ_OTHERWISE);
}

const FOUND_NOTHING_KEYS: &[&str] = &[
    "put /app/a 1",
    "put /app/b 2",
    "put menu soup",
    "put item20 x",
];
const FOUND_NOTHING: &[Case] = &[
    case(
        FOUND_NOTHING_KEYS,
        "get '/app/*'",
        "get /app/ --prefix",
        "/app/b",
        "get /app/a",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get /app/*",
        "get /app/ --prefix",
        "/app/b",
        "get /none",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get '*'",
        "get '' --prefix",
        "menu",
        "get ''",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get /app/",
        "get /app/ --prefix",
        "/app/b",
        "get /other/",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get /app",
        "get /app/ --prefix",
        "/app/b",
        "get /ap",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "del '/app/*'",
        "del /app/ --prefix",
        "2",
        "del /none",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "watch '/app/*' --rev=1",
        "watch /app/ --rev=1 --prefix",
        "/app/b",
        "watch /app/a",
    ),
    case(
        &["role add r"],
        "role grant-permission r read '/app/*'",
        "role grant-permission r read /app/ --prefix",
        "updated",
        "role grant-permission r read /app/a",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "etcdctl --endpoints=10.240.0.17:2379,10.240.0.18:2379 get menu",
        "etcdctl get menu",
        "soup",
        "etcdctl --endpoints=127.0.0.1:2379 get menu",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get app/a",
        "get /app/a",
        "1",
        "get app/c",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get Menu",
        "get menu",
        "soup",
        "get menus",
    ),
    case(
        &["put $'win\\r' 1"],
        "get win",
        "get $'win\\r'",
        "1",
        "get wine",
    ),
    case(
        &["put 'C:/Program Files/Git/app/k' 1"],
        "get /app/k",
        "get 'C:/Program Files/Git/app/k'",
        "1",
        "get /app/l",
    ),
    case(FOUND_NOTHING_KEYS, "get n a", "get a n", "menu", "get n z"),
    case(
        FOUND_NOTHING_KEYS,
        "get item1 item100",
        "get item --prefix",
        "item20",
        "get item1 item3",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get --prefix",
        "get '' --prefix",
        "menu",
        "get '' --prefix",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get menu item20 /app/a",
        "for key in menu item20 /app/a; do get \"$key\"; done",
        "soup",
        "get a b",
    ),
    case(
        FOUND_NOTHING_KEYS,
        "get menu --prefix --from-key",
        "get menu --prefix",
        "soup",
        "get menu --prefix",
    ),
];

#[test]
fn a_read_that_found_nothing_is_told_where_to_look() {
    hold(FOUND_NOTHING);
}

const REVISIONS_KEYS: &[&str] = &["put a 1", "put a 2", "put a 3", "del a", "put b 1"];
const REVISIONS_OLD: &[&str] = &["put a 1", "put a 2", "put a 3", "etcdctl compact 3"];
const REVISIONS: &[Case] = &[
    case(REVISIONS_KEYS, "get a", "get a --rev=4", "3", "get c"),
    case(
        REVISIONS_KEYS,
        "get b --rev=3",
        "get b --rev=6",
        "1",
        "get a --rev=3",
    ),
    case(
        REVISIONS_OLD,
        "get a --rev=2",
        "get a --rev=3",
        "2",
        "get a --rev=3",
    ),
    case(
        REVISIONS_OLD,
        "watch a --rev=2",
        "watch a --rev=3",
        "3",
        "watch a --rev=4",
    ),
    case(
        REVISIONS_OLD,
        "get a --rev=100",
        "get a --rev=4",
        "3",
        "get a --rev=4",
    ),
    case(
        REVISIONS_OLD,
        "etcdctl compact 100",
        "etcdctl compact 4",
        "compacted revision 4",
        "get a",
    ),
    case(
        &["put k 1", "del k"],
        "del k --prev-kv",
        "etcdctl compaction 3 --physical --command-timeout=10m",
        "compacted",
        "del x --prev-kv",
    ),
    case(
        &["put c 1", "put a 2", "put b 3"],
        "get '' --prefix --sort-by=MODIFY --limit=1",
        "get '' --prefix --sort-by=MODIFY --limit=1 --order=DESCEND",
        "b",
        "get '' --prefix --sort-by=MODIFY --limit=2",
    ),
    case(
        &["put tea green"],
        "etcdctl get tea -w json | jq -r '.kvs[0].value'",
        "etcdctl get tea --print-value-only",
        "green",
        "etcdctl get tea -w json | jq -r '.kvs[0].value' | base64 -d",
    ),
];

#[test]
fn a_revision_out_of_reach_is_told_which_there_are() {
    hold(REVISIONS);
}
