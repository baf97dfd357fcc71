//! Tests for pasted bash scripts: running them against the cluster, interrupting them with Ctrl-C,
//! and replaying them.

use super::*;
use session::Seek;

/// Scripts in the style of etcd tutorials, each with its expected output. Each runs in a new
/// session.
const RECIPES: &[(&str, &str)] = &[
    (
        "for v in 1 2 3; do etcdctl put k v$v; done; etcdctl get k -w json | jq .kvs[0].version",
        "OK\nOK\nOK\n3\n",
    ),
    (
        "ID=$(etcdctl lease grant 300 | awk '{print $2}')\netcdctl put a 1 --lease=$ID\n\
         etcdctl lease timetolive --keys $ID | grep -o 'attached keys.*'",
        "OK\nattached keys([a])\n",
    ),
    (
        "for i in 1 2 3; do put /r/old-$i x; done > /dev/null\nput /r/new x\n\
         get /r --prefix --keys-only | grep old | xargs -I{} etcdctl del {}\nget /r --prefix",
        "OK\n1\n1\n1\n/r/new\nx\n",
    ),
    (
        "put a 1; put b 2\n\
         get \"\" --prefix -w json | jq -r '.kvs[] | \"\\(.key|@base64d)=\\(.value|@base64d)\"'",
        "OK\nOK\na=1\nb=2\n",
    ),
    (
        "if ! etcdctl get lock | grep -q held; then etcdctl put lock held; fi\nget lock",
        "OK\nlock\nheld\n",
    ),
    (
        "rev=$(etcdctl put a 1 -w json | grep -o '\"revision\":[0-9]*' | cut -d: -f2)\n\
         put a 2\nget a --rev=$rev",
        "OK\na\n1\n",
    ),
    (
        "alias etcdctl='etcdctl --endpoints=127.0.0.1:22379'\netcdctl put a 1\n\
         etcdctl endpoint health | cut -d' ' -f1",
        "OK\n127.0.0.1:22379\n",
    ),
    (
        "OPTS='--prefix --keys-only'\nput a1 x; put a2 x\nget a $OPTS | grep .",
        "OK\nOK\na1\na2\n",
    ),
    (
        "watch w > seen &\nsleep 0.5; put w 1; sleep 0.5; kill $!\nwait; cat seen",
        "OK\nPUT\nw\n1\n",
    ),
    (
        "for m in 2 3; do sim kill $m; done\nget x --consistency=s\n\
         for m in 2 3; do sim restart $m; done; sleep 5; put x 1",
        "OK\n",
    ),
    (
        "cat > txn.sh <<'EOF'\netcdctl txn <<END\nvalue(\"n\") = \"0\"\n\nput n 1\n\n\
         put n 0\n\nEND\nEOF\n\
         bash txn.sh; bash txn.sh | head -1\nget n --print-value-only",
        "FAILURE\n\nOK\nSUCCESS\n1\n",
    ),
    (
        "watch w -- sh -c 'etcdctl put log \"$ETCD_WATCH_REVISION\"; sleep 0.1' > /dev/null &\n\
         sleep 0.5; put w 1; sleep 0.5; kill $!; get log",
        "OK\nlog\n2\n",
    ),
    (
        "lock m etcdctl put a 1; echo $?; lock m -- sh -c 'exit 3' 2> /dev/null; echo $?",
        "OK\n0\n3\n",
    ),
    (
        "nosuch\necho $?",
        "nosuch: no such command. Run help to list the commands\n127\n",
    ),
];

/// Returns the stdout and stderr lines of the first shell.
fn shell_output(session: &Session) -> String {
    let shell = session.shell(SHELL).expect("the shell exists");
    let lines = shell.lines.iter();
    let out = lines.filter(|line| line.kind == LineKind::Out || line.kind == LineKind::Err);
    out.map(|line| format!("{}\n", line.text)).collect()
}

fn run_script(text: &str) -> Session {
    let mut session = ready_session();
    submit(&mut session, SHELL, text);
    for _ in 0..1_000 {
        advance(&mut session, Micros::from_ms(20));
    }
    session
}

#[test]
fn tutorial_scripts_print_the_expected_output() {
    for (text, expected) in RECIPES {
        assert_eq!(shell_output(&run_script(text)), *expected, "{text}");
    }
}

#[test]
fn sessions_that_ran_bash_scripts_replay_to_the_same_hash() {
    for (text, _) in RECIPES {
        let mut session = run_script(text);
        let (hash, end) = (session.hash(), session.now());
        let replayed =
            Session::from_script(&session.script()).expect("the session's own script replays");
        assert_eq!(replayed.hash(), hash, "{text}");
        let middle = Micros(end.0 - 19_700_000);
        for moment in [middle, end] {
            let seek = Navigation::Seek(Seek::To(moment));
            session
                .navigate(seek)
                .expect("the time is within the session's history");
        }
        assert_eq!(session.hash(), hash, "{text}");
    }
}

#[test]
fn ctrl_c_stops_an_infinite_loop() {
    for text in [
        "while :; do :; done",
        "while true; do X=$((X+1)); done",
        "f() { f; }; while true; do f; done",
        "while :; do echo x; done | sort",
        "while :; do X=$X$X; X=${X:-x}; done",
        "yes() { while :; do echo y; done; }; yes > /dev/null",
        "while :; do sleep 0.1 & done",
        "until false; do put a 1; done",
    ] {
        let mut session = ready_session();
        submit(&mut session, SHELL, text);
        for _ in 0..20 {
            advance(&mut session, Micros::from_ms(1));
        }
        let shell = SHELL.to_owned();
        session
            .apply_input(Input::Interrupt { shell })
            .expect("the shell accepts an interrupt");
        advance(&mut session, Micros::from_secs(1));
        assert_eq!(session.shell_state(SHELL), Some(ShellState::Idle), "{text}");
        assert_eq!(stdout_of(&mut session, "put after 1"), "OK\n");
    }
}

/// The view keeps showing a loop's first requests, even when the loop makes more requests than the
/// session retains.
#[test]
fn first_requests_of_a_long_loop_stay_listed() {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "for i in $(seq 400); do put k$i v; done",
    );
    advance(&mut session, Micros::from_secs(1));
    let shown = Session::latest_requests;
    let first = shown(&session);
    assert_eq!(first.len(), 20);
    advance(&mut session, Micros::from_secs(20));
    assert_eq!(session.cluster().revision, 401);
    assert_eq!(shown(&session), first);
}

#[test]
fn line_with_a_syntax_error_runs_no_commands() {
    for (text, expected) in [
        ("put a 1; done", "syntax error near done:"),
        ("put a 1; f() { put b 1; )", "syntax error near ):"),
    ] {
        let mut session = ready_session();
        let message = stderr_of(&mut session, text);
        assert!(message.contains(expected), "{text}: {message}");
        assert_eq!(session.cluster().revision, 1, "{text}");
    }
}

/// `exit` discards the remaining pasted lines, like a terminal that closes, but commands typed
/// later still run. Without `set -e`, an error affects only the line on which it occurs.
#[test]
fn pasted_lines_after_exit_do_not_run() {
    for (text, revision) in [
        ("put a 1\nexit\nput a 2\nput a 3", 2),
        ("set -e\nput a 1\nfalse\nput a 2", 2),
        ("put a 1\necho ${X:?none}\nput a 2", 3),
    ] {
        let mut session = run_script(text);
        assert_eq!(session.cluster().revision, revision, "{text}");
        let shell = session.shell(SHELL).expect("the shell stays open");
        let notes = shell
            .lines
            .iter()
            .filter(|line| line.kind == LineKind::Note);
        assert_eq!(notes.count(), usize::from(revision == 2), "{text}");
        assert_eq!(stdout_of(&mut session, "put after 1"), "OK\n");
    }
}

#[test]
fn prompt_reads_more_lines_until_the_loop_is_complete() {
    let mut session = ready_session();
    for line in ["for i in 1 2", "do", "put a $i"] {
        submit(&mut session, SHELL, line);
        assert_eq!(session.shell_state(SHELL), Some(ShellState::Reading));
    }
    submit(&mut session, SHELL, "done");
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(shell_output(&session), "OK\nOK\n");
}
