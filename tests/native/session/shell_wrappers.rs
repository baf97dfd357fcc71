//! `ssh`, `sudo`, `>(…)` and the options of Unix tools behave as on a real machine.

use super::*;

#[test]
fn ssh_parses_its_arguments_again() {
    let mut session = ready_session();
    assert_eq!(
        stdout_of(&mut session, "ssh depot 'echo \"a  b\"; echo c'"),
        "a  b\nc\n"
    );
    assert_eq!(
        stdout_of(&mut session, "ssh -p 22 depot echo 'a  b'"),
        "a b\n"
    );
}

#[test]
fn ssh_runs_its_command_in_another_shell() {
    let line = "cd /tmp; ssh h cd /; ssh h exit 3; echo $? $PWD; ssh h pwd";
    assert_eq!(stdout_of(&mut ready_session(), line), "3 /tmp\n/work\n");
}

#[test]
fn launchers_pass_on_only_the_variables_that_they_are_asked_to() {
    let mut session = ready_session();
    stdout_of(&mut session, "export A=1 B=2; echo C=3 > file");
    for (launcher, expected) in [
        ("sudo", ""),
        ("C=3 sudo", ""),
        ("sudo C=3", "3"),
        ("sudo env A=$A", "1"),
        ("C=3 sudo -HE", "123"),
        ("sudo --preserve-env=B,C", "2"),
        ("sudo timeout 5", ""),
        ("sudo -E sudo", ""),
        ("nohup", "12"),
        ("ssh h", ""),
        ("ssh -o SendEnv=A h C=3", "13"),
        ("docker exec c", ""),
        ("docker exec -e A --env=B=4 --env-file file c", "143"),
        ("kubectl exec p --", ""),
    ] {
        let line = format!("{launcher} env | grep '^[ABC]=' | cut -c3 | tr -d '\\n'");
        assert_eq!(stdout_of(&mut session, &line), expected, "{launcher}");
    }
    assert_eq!(
        stdout_of(&mut session, "sudo bash -c 'echo $EUID$A'"),
        "0\n"
    );
}

#[test]
fn grep_names_the_perl_syntax_that_it_lacks() {
    for pattern in [
        r"[\p{Han}]+",
        r"[\P{L}]",
        "a*+",
        "a{2}+",
        "(?m)a",
        "(*UTF)a",
        r"(a)\101",
    ] {
        let error = stderr_of(
            &mut ready_session(),
            &format!("echo a | grep -P '{pattern}'"),
        );
        assert!(error.contains("not supported by etcdscope"), "{error}");
    }
}

#[test]
fn snapshots_and_restored_data_are_private() {
    let line = "etcdctl snapshot save s.db >/dev/null; etcdutl snapshot restore s.db --data-dir a/b; \
        stat -c %a s.db a a/b/member/{wal,wal/*.wal,snap/db,snap/*.snap} | xargs";
    assert_eq!(
        stdout_of(&mut ready_session(), line),
        "600 700 700 600 600 644\n"
    );
}

#[test]
fn only_the_command_after_sudo_ignores_permissions() {
    let mut session = ready_session();
    stdout_of(&mut session, "echo a > f; chmod 000 f");
    let append = "echo b | sudo tee -a f >/dev/null; sudo sh -c 'echo c >> f'; sudo cat f; sudo whoami; whoami";
    assert_eq!(stdout_of(&mut session, append), "a\nb\nc\nroot\netcd\n");
    for line in [
        "sudo true; cat f",
        "sudo echo d > f",
        "sudo -u nobody cat f",
        "sudo -unobody cat f",
        "sudo -Eu nobody cat f",
        "sudo --user=nobody cat f",
    ] {
        assert!(
            stderr_of(&mut session, line).contains("Permission denied"),
            "{line}"
        );
    }
}

#[test]
fn output_substitution_runs_while_its_writer_does() {
    let mut session = ready_session();
    let line = "{ echo a; sleep 2; echo b; } | tee >(sed 's/^/copy /' > f) >/dev/null & sleep 1; cat f; wait; cat f";
    assert_eq!(stdout_of(&mut session, line), "copy a\ncopy a\ncopy b\n");
}

#[test]
fn option_that_only_the_simulator_lacks_is_not_called_invalid() {
    let mut session = ready_session();
    for line in [
        "diff -Z a b",
        "sort --parallel=2",
        "date -r f",
        "find . -amin 1",
        "echo | xargs -p echo",
        "curl --http3 a",
    ] {
        assert!(
            stderr_of(&mut session, line).contains("is not supported by etcdscope"),
            "{line}"
        );
    }
    assert!(stderr_of(&mut session, "diff -Q a b").contains("invalid option -- 'Q'"));
}

#[test]
fn repl_member_restarts_with_other_flags() {
    let restart = "sim stop node1\netcd --name node1 --auto-compaction-retention=5s &\nsleep 5\netcdctl put a 1";
    let output = crate::cli::workspace::Workspace::new()
        .run(&format!("etcdscope repl 1 <<'END'\n{restart}\nEND"));
    assert!(output.stdout.ends_with("OK\n"), "{output:?}");
}

#[test]
fn command_in_a_container_or_on_a_host_uses_that_member() {
    let mut session = ready_session();
    run(
        &mut session,
        "etcdctl put a old; sleep 1; sim isolate infra3; sleep 3; etcdctl put a new; sleep 1",
    );
    let get = "etcdctl get a --consistency=s --print-value-only";
    for (line, expected) in [
        (format!("docker exec etcd2 {get}"), "new\n"),
        (format!("docker compose exec -T infra3 {get}"), "old\n"),
        (
            format!("kubectl exec etcd-infra3 -- timeout 5 sh -c '{get}'"),
            "old\n",
        ),
        (
            format!("ssh root@node3.example.com docker exec etcd {get}"),
            "old\n",
        ),
        (
            format!("docker exec etcd3 {get} --endpoints http://localhost:2379"),
            "old\n",
        ),
        (
            format!("docker exec etcd3 {get} --endpoints=:22379"),
            "new\n",
        ),
    ] {
        assert_eq!(stdout_of(&mut session, &line), expected, "{line}");
    }
    let line = "sim stop infra2; sleep 5; docker exec etcd2 echo in 2>&1; echo $?";
    let expected = "Error response from daemon: container etcd2 is not running\n1\n";
    assert!(stdout_of(&mut session, line).ends_with(expected));
    let line = "sim freeze infra3; docker exec etcd3 true 2>&1; true";
    assert!(stdout_of(&mut session, line).contains("etcd3 is paused"));
    let report = run(&mut session, &format!("docker exec db {get}"));
    let output = String::from_utf8_lossy(&report.stderr);
    assert!(
        output.contains("is not the name of a member") && output.contains("infra1"),
        "{output}"
    );
}
