//! Oversized input is refused with its limit, and what a command leaves undone is reported.

use super::workspace::Workspace;

#[test]
fn oversized_input_is_refused_briefly_with_the_limit() {
    let workspace = Workspace::new();
    workspace.run("truncate -s 2G big big.story data/big");
    for (command, limit) in [
        ("etcdscope check big", 16),
        ("etcdscope check - <big", 16),
        ("etcdscope lesson big.story", 16),
        ("etcdscope go run big", 16),
        ("etcdscope export sh big.story", 16),
        ("etcdscope export sh big", 1024),
        ("etcdscope play big", 1024),
        ("etcdscope hash big", 1024),
        ("etcdscope repl <big", 16),
        ("echo true | etcdscope run data", 64),
    ] {
        let output = workspace.run(command);
        let is_refused = output.code != 0
            && output
                .stderr
                .contains(&format!("{limit} MiB, which is the limit"));
        assert!(
            is_refused && output.stderr.len() < 200,
            "{command}: {output:?}"
        );
    }
}

#[test]
fn error_repeats_only_the_start_of_a_long_line() {
    let workspace = Workspace::new();
    for start in [
        "",
        "format ",
        "title T\nstep\nexpect ",
        "title T\nstep\ntitle T\n$ true\nexpect quorum\n",
    ] {
        let write =
            format!("{{ printf '{start}'; head -c 100000 /dev/zero | tr '\\0' x; }} >a.story");
        let output = workspace.run(&format!("{write}; etcdscope lesson a.story"));
        assert!(
            output.code == 1 && output.stderr.len() < 300,
            "{start}: {}",
            output.stderr.len()
        );
    }
}

#[test]
fn run_names_the_files_that_it_did_not_delete() {
    let output = Workspace::new()
        .run("echo old >data/a.txt; echo 'rm a.txt' | etcdscope run data; cat data/a.txt");
    assert_eq!(
        output.stderr,
        "note: the script deleted or renamed data/a.txt, but it was kept\n"
    );
    assert_eq!((output.code, &*output.stdout), (0, "old\n"));
}

#[test]
fn script_of_an_earlier_release_gets_a_note() {
    for (version, has_note) in [(6, true), (10, false)] {
        let script = format!(
            "printf 'etcdscope {version}\n5s $ put a 1\nend 6s\n' >a.txt; etcdscope export sh a.txt"
        );
        let output = Workspace::new().run(&script);
        assert_eq!(
            (
                output.code,
                output.stderr.contains("from an earlier release")
            ),
            (0, has_note),
            "{output:?}"
        );
    }
}

#[test]
fn check_handles_long_loops_and_listings_and_reports_a_command_that_it_stops() {
    let check = |block: &str| {
        Workspace::new().run(&format!(
            "{{ echo '```console'; {block}; echo '```'; }} | etcdscope check -"
        ))
    };
    let long_loop = check(
        r"echo '$ for i in 1; do'; yes '> n=$((n + 1))' | head -400; echo '> done; etcdctl put n $n'; printf 'OK\n$ etcdctl get n\nn\n400\n'",
    );
    assert!(long_loop.stdout.contains("2 match"), "{long_loop:?}");
    let listing = check(
        r"printf '$ sim fill 600 keys 600 revisions\n$ etcdctl put zz 1\nOK\n$ etcdctl get a --from-key\n...\nzz\n1\n'",
    );
    assert!(listing.stdout.contains("0 differ"), "{listing:?}");
    let stopped = check("echo '$ sleep 500; etcdctl put a 2'");
    assert!(
        stopped.stdout.contains("more than 400 simulated seconds"),
        "{stopped:?}"
    );
}
