//! Scripts piped into `etcdscope repl` and `etcdscope run` never continue past a line that did not
//! run.

use std::{
    env, fs,
    io::Write,
    process::{self, Command, Output, Stdio},
};

/// Runs the `etcdscope` binary with `args`, writes `script` to its stdin, and returns its output.
pub(super) fn run_binary_with_stdin(args: &[&str], script: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_etcdscope"))
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary starts");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    stdin
        .write_all(script.as_bytes())
        .expect("the script fits into the pipe");
    drop(stdin);
    child.wait_with_output().expect("the binary exits")
}

#[track_caller]
fn assert_repl_stdout_and_exit_code(script: &str, stdout: &str, code: i32) {
    let output = run_binary_with_stdin(&["repl"], script);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(
        (
            &*String::from_utf8_lossy(&output.stdout),
            output.status.code()
        ),
        (stdout, Some(code)),
        "{script}\n{stderr}"
    );
}

#[test]
fn script_still_stops_when_its_error_handler_calls_a_missing_program() {
    let script = r#"set -e
etcdctl put keep me
trap 'etcdctl get keep' EXIT
etcdctl snapshot save no-such-dir/b.db || { logger "no backup"; exit 1; }
etcdctl del "" --prefix
"#;
    assert_repl_stdout_and_exit_code(script, "OK\nkeep\nme\n", 1);
    // As in bash, `set -e` ends the script at a missing program, before it reaches `exit 1`.
    let script = script.replace("logger", "send-alert");
    assert_repl_stdout_and_exit_code(&script, "OK\nkeep\nme\n", 127);
    assert_repl_stdout_and_exit_code(&script.replace("set -e\n", ""), "OK\nkeep\nme\n", 1);
}

#[test]
fn a_syntax_error_stops_the_script() {
    for invalid in [
        "if false; then\nx=(a b))\netcdctl del '' --prefix\nfi",
        "keys=(a b) c)",
    ] {
        let script = format!("etcdctl put a 1\nnosuch\n{invalid}\netcdctl del '' --prefix\n");
        assert_repl_stdout_and_exit_code(&script, "OK\n", 2);
    }
}

#[test]
fn a_failed_directive_or_a_timeout_stops_the_script() {
    assert_repl_stdout_and_exit_code("@node-kil 1\netcdctl put a 1\n", "", 2);
    assert_repl_stdout_and_exit_code("@int nobody\netcdctl put a 1\n", "", 2);
    for endless in [
        "etcdctl watch a || exit 1",
        "etcdctl watch a | grep b",
        "etcdctl lock a >/dev/null",
        "etcdctl lease grant 9 >f; etcdctl lease keep-alive $LEASE >f",
    ] {
        // The background job would print if the line got more than 90 seconds.
        let script = format!("(sleep 95; echo late) &\n{endless}\netcdctl put a 1\n");
        assert_repl_stdout_and_exit_code(&script, "", 124);
    }
    assert_repl_stdout_and_exit_code("etcdctl watch a & wait\n", "", 124);
}

#[test]
fn a_line_can_wait_for_a_lease() {
    let script = "etcdctl lease grant 200 >f\nsleep 201\netcdctl lease list\n";
    assert_repl_stdout_and_exit_code(script, "found 0 leases\n", 0);
    assert_repl_stdout_and_exit_code("etcdctl lock a -- sleep 100 && echo held\n", "held\n", 0);
}

#[test]
fn a_line_gets_a_day_and_a_budget_of_steps() {
    // Slow heartbeats make a day cheap to simulate.
    let world = "@world members=1 heartbeat=1m election=10m\n";
    let script = format!("{world}sleep 1d; echo day\nsleep 2d; echo days\n");
    assert_repl_stdout_and_exit_code(&script, "day\n", 124);
    let output =
        run_binary_with_stdin(&["repl"], &format!("{world}while sleep 0.01; do :; done\n"));
    assert!(String::from_utf8_lossy(&output.stderr).contains("budget of shell steps"));
    assert_eq!(output.status.code(), Some(124));
}

#[test]
fn line_numbers_are_those_of_the_script() {
    assert_repl_stdout_and_exit_code("echo $LINENO\n\n# note\necho $LINENO\n", "1\n4\n", 0);
}

#[test]
fn likely_mistakes_get_a_notice() {
    for (script, notice) in [
        (
            "etcdctl --endpoints=192.0.2.21:2379 put a 1",
            "no member listens at \"192.0.2.21:2379\"",
        ),
        (
            "ETCDCTL_ENDPOINTS=db:2379 etcdctl get a",
            "no member listens at \"db:2379\"",
        ),
        (
            "etcdctl --endpoints=https://127.0.0.1:2379 get a",
            "does not use TLS",
        ),
        ("@world election=1500 heartbeat=100", "needs a unit"),
    ] {
        let output = run_binary_with_stdin(&["repl"], &format!("{script}\n"));
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_eq!(stderr.matches(notice).count(), 1, "{script}: {stderr}");
    }
}

#[test]
fn unset_variables_and_set_behave_as_in_bash() {
    assert_repl_stdout_and_exit_code("etcdctl $OPTIONS put a 1\n", "OK\n", 0);
    assert_repl_stdout_and_exit_code("set a b\necho $2\n", "b\n", 0);
    assert_repl_stdout_and_exit_code("set -u\netcdctl del $KEY --prefix\necho after\n", "", 1);
}

#[test]
fn programs_can_be_run_by_path_and_through_wrappers_such_as_env() {
    let script = r#"kubectl exec etcd-0 -- /bin/bash -c "etcdctl put a 1"
/bin/bash -c "etcdctl put a 1"
/usr/bin/env etcdctl put a 1
etcdctl lock gate -- /bin/sh -c "echo held"
timeout 5 /bin/echo in time
etcdctl lock gate -- env A=1 /usr/local/bin/etcdctl put a 1
echo a | /usr/bin/xargs /usr/bin/sudo timeout 5 etcdctl del
cd /tmp; echo 'echo "in $(pwd)"' > job.sh; chmod +x job.sh
etcdctl lock gate -- ./job.sh
etcdctl lock gate -- /bin/nosuch || echo "failed $?"
"#;
    let stdout = "OK\nOK\nOK\nheld\nin time\nOK\n1\nin /tmp\nfailed 1\n";
    assert_repl_stdout_and_exit_code(script, stdout, 0);
}

#[test]
fn a_new_cluster_accepts_member_add() {
    let add =
        "etcdctl member add spare --learner --peer-urls=http://127.0.0.1:42380 | grep STATE\n";
    let stdout = "ETCD_INITIAL_CLUSTER_STATE=\"existing\"\n";
    assert_repl_stdout_and_exit_code(add, stdout, 0);
    assert_repl_stdout_and_exit_code(&format!("@cluster 3\n{add}"), stdout, 0);
}

#[test]
fn run_subcommand_executes_no_lines_after_the_script_exits() {
    let directory = env::temp_dir().join(format!("etcdscope-run-{}", process::id()));
    fs::create_dir_all(&directory).expect("the directory can be created");
    let path = directory.to_str().expect("the path is UTF-8");
    for stop in ["nosuch || exit 1", "set -e\nnosuch", "echo )"] {
        let output = run_binary_with_stdin(&["run", path], &format!("{stop}\netcdctl put a 1\n"));
        assert_eq!(output.stdout, b"", "{stop}");
        assert_eq!(output.status.code(), Some(1), "{stop}");
    }
    fs::remove_dir_all(directory).expect("the directory was created above");
}

#[test]
fn run_accepts_commands_that_span_lines() {
    let directory = tempfile::tempdir().expect("the directory can be created");
    let path = directory.path().to_str().expect("the path is UTF-8");
    for (script, stdout, code) in [
        (
            "etcdctl txn <<EOF\n\nput a 1\n\n\nEOF\n",
            "SUCCESS\n\nOK\n",
            0,
        ),
        (
            "f() {\n echo 'a\n\nb' \\\n c |\n cat\n}\n\ntrap f EXIT\n",
            "a\n\nb c\n",
            0,
        ),
        ("echo a\nif true; then\n echo b\n", "a\n", 2),
    ] {
        let output = run_binary_with_stdin(&["run", path], script);
        assert_eq!(String::from_utf8_lossy(&output.stdout), stdout, "{script}");
        assert_eq!(output.status.code(), Some(code), "{script}");
    }
}

#[test]
fn a_full_disk_fails_the_command_that_writes() {
    let script = "truncate -s 66000000 big; head -c 700000 /dev/zero > f
cat f > g && mv g f; echo $?; wc -c < f
{ head -c 300000 f; for i in {1..99}; do head -c 9000 f || { echo failed >&3; break; }; done; } 3>&1 > g
";
    assert_repl_stdout_and_exit_code(script, "1\n700000\nfailed\n", 0);
}

#[test]
fn a_stopped_script_runs_its_trap() {
    let script = "echo \"etcdctl put oven hot; trap 'etcdctl del oven; exit' TERM; while :; do sleep 1; done\" > s
bash s &
sleep 2.5; kill $!
wait; etcdctl get oven
";
    assert_repl_stdout_and_exit_code(script, "OK\n1\n", 0);
}

#[test]
fn scripts_that_signal_each_other_let_time_pass() {
    let job = |own: &str, other: &str| {
        format!(
            "(trap 'kill -USR1 $(cat {other})' USR1; sleep 1 & while :; do wait && break; done) &\necho $! > {own}\n"
        )
    };
    let script = format!(
        "@world members=1 heartbeat=1m election=10m\n{}{}sleep 0.9; kill -USR1 $!; wait; echo end\n",
        job("a", "b"),
        job("b", "a")
    );
    assert_repl_stdout_and_exit_code(&script, "end\n", 0);
}

#[test]
fn features_that_are_not_simulated_stop_the_line_even_if_errors_are_hidden() {
    for (line, message) in [
        (
            "(: > /dev/tcp/127.0.0.1/2379)",
            "/dev/tcp and /dev/udp are not",
        ),
        (
            "exec 3<> /dev/udp/localhost/53",
            "/dev/tcp and /dev/udp are not",
        ),
        ("sleep 3 & kill -STOP $!", "SIGSTOP"),
        (
            "v=$(printf %09999999d 1); while :; do a+=($v); done",
            "an array holds at most",
        ),
    ] {
        let output =
            run_binary_with_stdin(&["repl"], &format!("{{ {line}; }} 2>/dev/null; echo on\n"));
        assert!(
            String::from_utf8_lossy(&output.stderr).contains(message),
            "{line}"
        );
        assert!(
            output.stdout.is_empty() && !output.status.success(),
            "{line}"
        );
    }
}
