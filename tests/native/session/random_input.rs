//! Tests that no typed input causes a panic, that every command ends, and that the journal replays.

use super::*;

/// Valid and invalid tokens from which random command lines are built.
const TOKENS: &[&str] = &[
    "etcdctl",
    "put",
    "get",
    "del",
    "watch",
    "lease",
    "grant",
    "revoke",
    "timetolive",
    "list",
    "keep-alive",
    "compaction",
    "endpoint",
    "status",
    "health",
    "member",
    "version",
    "help",
    "txn",
    "lock",
    "user",
    "sim",
    "kill",
    "restart",
    "freeze",
    "thaw",
    "isolate",
    "cut",
    "heal",
    ">",
    "partition",
    "skew",
    "drift",
    "disk",
    "wipe",
    "tear",
    "full",
    "slow",
    "timeout",
    "reorder",
    "--power",
    "+2s",
    "-50%",
    "/",
    "infra1",
    "infra2",
    "3",
    "infra9",
    "goreman",
    "run",
    "stop",
    "start",
    "a",
    "b",
    "",
    "''",
    "\"\"",
    "'",
    "\"",
    "$'\\x00'",
    "$'",
    "\\",
    "$",
    "$X",
    "${",
    "X=1",
    "export",
    "<<EOF",
    "EOF",
    "<<",
    "\n",
    "--",
    "-",
    "--prefix",
    "--prefix=maybe",
    "--rev=2",
    "--rev=-1",
    "--limit=9223372036854775807",
    "--lease=7",
    "--lease=zz",
    "--prev-kv",
    "-w",
    "json",
    "table",
    "fields",
    "-w=xml",
    "--hex",
    "--command-timeout=50ms",
    "--endpoints=127.0.0.1:22379",
    "\0",
    "--endpoints=nowhere:1",
    "--endpoints=,",
    "99999999999999999999",
    "-1",
    "0",
    "30",
    "👩‍🚀",
    "键",
    "“a”",
    "\u{3000}",
    "\u{202e}",
    "|",
    ";",
    "&&",
    "*",
    "#",
    "clear",
    "-i",
    "--once",
    "\r",
    "\t",
];

fn choose<'a>(rng: &mut Rng, options: &[&'a str]) -> &'a str {
    let index = rng.below(options.len() as u64);
    options[usize::try_from(index).expect("the index fits in usize")]
}

/// Valid command lines, mixed in so that the random ones run against a cluster with some activity.
const VALID_COMMANDS: &[&str] = &[
    "put a 1",
    "put b 2 --prev-kv",
    "get a -w json",
    "del a --prefix",
    "watch a --prefix",
    "watch b --rev=1",
    "lease grant 2",
    "lease keep-alive 7",
    "put text <<EOF\nline\nEOF",
    "sim restart infra1",
    "sim heal",
    "sim disk infra2 full",
    "sim disk infra2 free",
    "sim disk 3 slow 30ms +5ms",
    "sim disk 1 tear",
    "sim skew 2 -3s",
    "sim drift 3 +40%",
    "sim kill 3 --power",
    "sim timeout 2",
    "sim duplicate 1 2 30%",
    "sim reorder 1 > 3 30%",
    "put a 2\nput b 3",
    "put d 4\nput e 5",
    "sim restart 2",
    "sim restart 3",
    "compaction 3",
    "put c",
];

pub(super) fn random_command_line(rng: &mut Rng) -> String {
    if rng.chance(500_000) {
        return choose(rng, VALID_COMMANDS).to_owned();
    }
    let prefix = choose(rng, &["put ", "get ", "sim ", "watch ", "lease ", ""]);
    let count = 1 + rng.below(6);
    let tokens: Vec<&str> = (0..count).map(|_| choose(rng, TOKENS)).collect();
    format!("{prefix}{}", tokens.join(" "))
}

pub(super) fn apply_random_action(session: &mut Session, rng: &mut Rng) {
    let shell = choose(rng, &["shell 1", "two", "nobody"]);
    let shell = shell.to_owned();
    let action = match rng.below(12) {
        0 => Input::Interrupt { shell },
        1 => Input::EndOfInput { shell },
        2 => Input::Stdin {
            shell,
            text: random_command_line(rng),
        },
        3 => Input::Signal {
            shell,
            signal: Signal::Kill,
        },
        4 => Input::OpenShell { name: shell },
        5 if rng.chance(200_000) => Input::CloseShell { name: shell },
        6 if rng.chance(100_000) => Input::Endpoint {
            shell,
            endpoint: random_command_line(rng),
        },
        _ => Input::Submit {
            shell,
            line: random_command_line(rng),
        },
    };
    // A rejected action is acceptable if its error has a message.
    if let Err(error) = session.apply_input(action) {
        assert!(!error.to_string().is_empty());
    }
    advance(session, Micros(rng.below(200_000)));
}

fn check_all_views(session: &Session) {
    let cluster = session.cluster();
    for member_index in 0..cluster.members.len() {
        let revisions = session.revisions(member_index);
        for lane in &revisions.lanes {
            let at = Revision {
                main: revisions.current,
                sub: u32::MAX,
            };
            let detail = session.key_detail(member_index, &lane.key, at);
            assert!(detail.is_some(), "what has a lane has a history");
        }
    }
    let log = session.log(30);
    assert!(log.rows.iter().all(|row| row.applied <= row.commit));
    for shell in session.shells() {
        assert!(session.shell(&shell.name).is_some());
    }
    let _json = serde_json::to_string(&session.state()).expect("the state serializes to JSON");
}

#[test]
fn random_input_never_panics_or_hangs_and_replays_exactly() {
    let mut writes = 0;
    for seed in 0..200 {
        let mut rng = Rng::new(seed);
        let mut session = ready_session();
        for _ in 0..60 {
            apply_random_action(&mut session, &mut rng);
        }
        check_all_views(&session);
        writes += session.cluster().revision - 1;
        let replayed = replay_branch(&session);
        assert_eq!(replayed.hash(), session.hash(), "seed {seed}");

        submit_if_shell_is_open(&mut session, "sim heal");
        for member in 0..3 {
            let _maybe_up =
                session.apply_input(Input::Fault(Fault::Process(member, ProcessFault::Restart)));
        }
        for shell in session.shells() {
            let _done = session.apply_input(Input::Interrupt { shell: shell.name });
        }
        advance(&mut session, Micros::from_secs(10));
        assert!(!session.is_any_shell_busy(), "seed {seed}: everything ends");
    }
    assert!(writes > 300, "some of it even makes sense: {writes}");
}

fn submit_if_shell_is_open(session: &mut Session, line: &str) {
    if session.shell_state(SHELL).is_some() {
        submit(session, SHELL, line);
    }
}
