//! Tests for shell syntax around etcdctl: pipes, redirections, command lists and variables.

use super::*;
use session::Seek;

/// Runs a command line and returns its stdout, stderr and exit code. The code is -1 if the command
/// has not exited.
fn run_and_capture(session: &mut Session, line: &str) -> (String, String, i32) {
    let report = run(session, line);
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("the output is UTF-8");
    let exit = report.exit.unwrap_or(-1);
    (text(report.stdout), text(report.stderr), exit)
}

fn assert_outputs(session: &mut Session, cases: &[(&str, &str, &str, i32)]) {
    for (line, out, err, exit) in cases {
        let expected = ((*out).to_owned(), (*err).to_owned(), *exit);
        assert_eq!(run_and_capture(session, line), expected, "{line}");
    }
}

fn session_with_keys() -> Session {
    let mut session = ready_session();
    for line in ["put a1 x", "put a2 y", "put a3 x", "put b '|'"] {
        assert_eq!(stdout_of(&mut session, line), "OK\n");
    }
    session
}

#[test]
fn pipe_connects_stdout_to_the_next_commands_stdin() {
    assert_outputs(
        &mut session_with_keys(),
        &[
            ("etcdctl get --prefix a | grep x | wc -l", "2\n", "", 0),
            ("get a --prefix | grep -v x | grep -n a2", "2:a2\n", "", 0),
            ("get b | grep '|'", "|\n", "", 0),
            ("get a1 | grep z", "", "", 1),
            ("get a1 | grep z | wc -l", "0\n", "", 0),
            (
                "nosuch a | grep z",
                "",
                "nosuch: no such command. Run help to list the commands\n",
                1,
            ),
            (
                "put | cat",
                "",
                "Error: put command needs 1 argument and input from stdin or 2 arguments\n",
                0,
            ),
            (
                "echo v | etcdctl put k; get k | tail -n +2",
                "OK\nv\n\n",
                "",
                0,
            ),
            (
                "get a --prefix --print-value-only | sort | uniq -c",
                "      2 x\n      1 y\n",
                "",
                0,
            ),
            ("get a --prefix | head -n 1", "a1\n", "", 0),
            ("put |& wc -l", "1\n", "", 0),
            ("goreman run list | tail -n 1", "infra3\n", "", 0),
            ("help sim | grep -c timeout", "1\n", "", 0),
            (
                "etcdctl get a1 | etcdctl put copy; get copy",
                "OK\ncopy\na1\nx\n\n",
                "",
                0,
            ),
        ],
    );
}

#[test]
fn piped_watch_runs_until_it_writes_to_a_closed_pipe() {
    let mut session = ready_session();
    let exec = |session: &mut Session, shell: &str, line: &str| {
        let ticket = session.exec(shell, line, None).expect("a shell is opened");
        assert_eq!(wait_for_command(session, &ticket).status, Status::Holding);
        ticket
    };
    let all = exec(&mut session, "all", "watch a --prefix | grep -v PUT");
    let first = exec(
        &mut session,
        "first",
        "etcdctl watch a --prefix | head -n 1",
    );
    stdout_of(&mut session, "put a1 x");
    advance(&mut session, Micros::from_ms(50));
    let printed =
        |session: &Session, shell: &str| session.output(shell).map(|report| report.stdout);
    assert_eq!(printed(&session, "all").as_deref(), Some(&b"a1\nx\n"[..]));
    assert_eq!(printed(&session, "first").as_deref(), Some(&b"PUT\n"[..]));
    assert_eq!(
        session.exec_poll(&first).exit,
        None,
        "it has not written since"
    );
    stdout_of(&mut session, "put a2 y");
    advance(&mut session, Micros::from_ms(50));
    assert_eq!(session.exec_poll(&first).exit, Some(0));
    let shell = "all".to_owned();
    session
        .apply_input(Input::Interrupt { shell })
        .expect("the command is running");
    let report = session.exec_poll(&all);
    assert_eq!(
        (report.stdout.as_slice(), report.exit),
        (&b"a1\nx\na2\ny\n"[..], Some(130))
    );
}

#[test]
fn redirections_write_and_read_files() {
    let mut session = session_with_keys();
    assert_outputs(
        &mut session,
        &[
            ("get a1 > f", "", "", 0),
            ("cat f", "a1\nx\n", "", 0),
            ("get a2 >> f; wc -l < f", "4\n", "", 0),
            (
                "etcdctl put k < f && get k --print-value-only",
                "OK\na1\nx\na2\ny\n\n",
                "",
                0,
            ),
            ("nosuch 2> e", "", "", 127),
            ("get 2> e", "", "", 128),
            ("grep -o 'get command' e", "get command\n", "", 0),
            ("get > both 2>&1; grep -c Error both", "1\n", "", 0),
            ("get > /dev/null 2>&1", "", "", 128),
            ("echo x >&2 | wc -l", "0\n", "x\n", 0),
            ("cat <<< 'a b'", "a b\n", "", 0),
            ("cat <<EOF | grep b > g\na\nb\nEOF", "", "", 0),
            ("cat g /dev/null", "b\n", "", 0),
            (
                "cat < nope",
                "",
                "bash: nope: No such file or directory\n",
                1,
            ),
            (
                "echo x > nod/f; echo y",
                "y\n",
                "bash: nod/f: No such file or directory\n",
                0,
            ),
        ],
    );
    assert_eq!(session.files().read(b"g").expect("it is there"), "b\n");
}

#[test]
fn command_lists_follow_and_or_and_semicolon_operators() {
    let mut session = ready_session();
    assert_outputs(
        &mut session,
        &[
            ("put a 1 && get a; get b", "OK\na\n1\n", "", 0),
            ("false && put a 2 || echo no", "no\n", "", 0),
            ("true || put a 2; false", "", "", 1),
            ("echo $?; sh -c 'exit 7'; echo $?", "1\n7\n", "", 0),
            (
                "sim kill 3 && goreman run status | tail -n 1; sim restart 3",
                " infra3\n",
                "",
                0,
            ),
            (
                "lease grant 100 > /dev/null; put l v --lease=$LEASE",
                "OK\n",
                "",
                0,
            ),
        ],
    );
    let revision = session.cluster().revision;
    for line in ["put a 3 | done", "put a 3 && && get a"] {
        assert_eq!(run_and_capture(&mut session, line).0, "", "{line}");
    }
    assert_eq!(session.cluster().revision, revision, "nothing of them ran");
    // Ctrl-C cancels the whole command list, not only the running command.
    let ticket = session
        .exec("api", "watch a; put a 9", None)
        .expect("it is there");
    wait_for_command(&mut session, &ticket);
    let shell = "api".to_owned();
    session
        .apply_input(Input::Interrupt { shell })
        .expect("the command is running");
    assert_eq!(session.exec_poll(&ticket).exit, Some(130));
    assert_eq!(session.cluster().revision, revision);
}

#[test]
fn variables_can_be_set_exported_and_unset() {
    let mut session = ready_session();
    let conflict = "get a -w json";
    assert_outputs(
        &mut session,
        &[
            ("W=json; echo $W; printenv W", "json\n", "", 1),
            ("export W; printenv W", "json\n", "", 0),
            (
                "export ETCDCTL_HEX=true; put a 1; get a",
                "OK\n\\x61\n\\x31\n",
                "",
                0,
            ),
            ("unset ETCDCTL_HEX W; get a", "a\n1\n", "", 0),
            ("export", "declare -x ETCDCTL_API=\"3\"\n", "", 0),
            ("A=1 env | grep A=", "A=1\n", "", 0),
            ("env A=2 printenv A", "2\n", "", 0),
            (
                "export 1x=2",
                "",
                "bash: export: `1x=2': not a valid identifier\n",
                1,
            ),
            ("export ETCDCTL_WRITE_OUT=fields", "", "", 0),
        ],
    );
    assert!(stderr_of(&mut session, conflict).contains("conflicting environment variable"));
    assert_eq!(stdout_of(&mut session, "unset ETCDCTL_WRITE_OUT"), "");
    assert!(stdout_of(&mut session, conflict).starts_with('{'));
}

#[test]
fn compound_commands_survive_replay_and_time_travel() {
    let mut session = session_with_keys();
    submit(
        &mut session,
        SHELL,
        "export P=a; get $P --prefix | sort -r > f",
    );
    submit(
        &mut session,
        SHELL,
        "watch $P --prefix | grep x >> f; put b 2",
    );
    advance(&mut session, Micros::from_ms(500));
    stdout_of(&mut session, "put a9 x");
    advance(&mut session, Micros::from_ms(500));
    let end = session.now();
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
    let played = Session::from_script(&session.script()).expect("the session's own script replays");
    assert_eq!(played.hash(), session.hash());
    for to in [Micros::from_secs(2), end] {
        session.seek(Seek::To(to)).expect("it is there");
    }
    assert_eq!(session.hash(), replayed.hash());
    let file = session.files().read(b"f").expect("the file exists");
    assert_eq!(file, "y\nx\nx\na3\na2\na1\nx\n");
}
