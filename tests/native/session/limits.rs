//! A command that reaches a limit of the simulator says so, and writes nothing wrong.

use super::*;

fn replay(lines: &str) -> Session {
    Session::from_script(&format!("5s $ {lines}\nend 20s\n")).expect("the script replays")
}

/// Returns each key with the length of its value.
fn keys_and_lengths(session: &Session) -> Vec<(String, usize)> {
    let store = &session
        .world()
        .node(0)
        .expect("infra1 exists")
        .state()
        .store;
    let pairs = store.keys(b"").filter_map(|key| store.get(key));
    pairs
        .map(|pair| {
            (
                String::from_utf8_lossy(&pair.key).into_owned(),
                pair.value.len(),
            )
        })
        .collect()
}

#[test]
fn line_that_reaches_a_limit_stops_before_a_wrong_write() {
    let long_line = format!("{}XYZ-XYZ", "abcdefghi".repeat(200));
    for (line, limit) in [
        (
            "for i in {1..200000}; do etcdctl put k$i v; done",
            "100,000 words",
        ),
        ("etcdctl put k{1..400}{1..400} v", "100,000 words"),
        ("bash -c 'etcdctl put k{1..200000} v'", "100,000 words"),
        ("yes a | head -c 200000 | etcdctl put k", "64 KiB"),
        (
            "cat /dev/zero 2>/dev/null | head -c 200000 | etcdctl put k",
            "64 KiB",
        ),
        (
            "etcdctl put k $(tr -dc a-z </dev/urandom | head -c 100000)",
            "64 KiB",
        ),
        ("etcdctl put k </dev/urandom", "64 KiB"),
        ("etcdctl put k </dev/zero", "64 KiB"),
        ("etcdctl put k $(printf %.70000f 1)", "60,000"),
        ("printf -v x %.70000f 1; etcdctl put k $x", "60,000"),
        (
            "awk 'BEGIN {printf \"%70000d\", 1}' | etcdctl put k",
            "60,000",
        ),
        ("printf %99999999d 1 | etcdctl put k", "16,777,216"),
        (
            "etcdctl put k $(printf %.12f 0.123456789012)",
            "nine decimal places",
        ),
        ("etcdctl put k $(printf %g 1e35)", "1e29"),
        ("etcdctl put k $(date +%2000Y)", "at most 1,000"),
        ("stat -c %02000s . | etcdctl put k", "at most 1,000"),
        ("find . -printf %-2000p | etcdctl put k", "at most 1,000"),
        (
            "awk 'BEGIN {print strftime(\"%2000Y\")}' | etcdctl put k",
            "at most 1,000",
        ),
        (
            "jq -n '0 | strftime(\"%2000Y\")' | etcdctl put k",
            "at most 1,000",
        ),
        (
            "echo a | awk '{NF = 200000; print NF}' | etcdctl put k",
            "100,000 fields",
        ),
        (
            "head -c 9000 /dev/zero | xxd -p -c 9000 | etcdctl put k",
            "4,096",
        ),
        (
            &format!(r"echo {long_line} | grep -cE '(...+)-\1' | etcdctl put k"),
            "1,000,000 steps",
        ),
        (
            &format!(r"echo {long_line} | sed -E 's/(...+)-\1//' | etcdctl put k"),
            "1,000,000 steps",
        ),
    ] {
        let session = replay(line);
        assert!(
            terminal_text(&session).contains(limit),
            "{line}: {}",
            terminal_text(&session)
        );
        assert_eq!(keys_and_lengths(&session), [], "{line}");
    }
}

#[test]
fn reader_that_needs_only_the_start_of_an_endless_input_is_not_stopped() {
    let mut session = ready_session();
    for (line, bytes) in [
        ("yes | head -3", 6),
        ("cat /dev/urandom | tr -dc a-z | fold -w 8 | head -1", 9),
        ("echo $(tr -dc a-z </dev/urandom | head -c 12)", 13),
        ("od -An -N4 -tx1 </dev/urandom", 13),
        ("od -An -N4 -tx1 /dev/urandom", 13),
        ("xxd -p -l 4 /dev/urandom", 9),
        ("date +%%2000%1000Y", 1_006),
        ("xxd -p -l 4 </dev/urandom", 9),
        ("head -c 1000 </dev/zero", 1_000),
        ("yes | dd bs=1 count=4 status=none", 4),
        ("read -n 2 x </dev/urandom; echo", 1),
        ("printf '%.3f %g' 0.1234567890123 0.1234567890123", 14),
    ] {
        let report = run(&mut session, line);
        assert_eq!(
            (report.exit, report.stdout.len(), report.stderr),
            (Some(0), bytes, Vec::new()),
            "{line}"
        );
    }
}

#[test]
fn wait_works_after_more_than_1000_background_jobs() {
    for line in [
        "for i in {1..1100}; do true & (( i % 100 )) || wait; done; etcdctl put k v",
        "seq 1100 | while read i; do true & wait $!; done; etcdctl put k v",
        "(sleep 9; exit 3) & slow=$!; for i in {1..1100}; do true & sleep 0.001; done; \
         wait $slow; [ $? = 3 ] && etcdctl put k v",
    ] {
        assert_eq!(keys_and_lengths(&replay(line)).len(), 1, "{line}");
    }
}

#[test]
fn long_bracket_expressions_and_reference_chains_work() {
    for line in [
        "p=[$(printf %03000d 0)x]; [[ x == $p ]] && etcdctl put k v",
        "v0=end; for i in {1..20}; do declare -n v$i=v$((i - 1)); done; \
         [ $v20 = end ] && etcdctl put k v",
    ] {
        assert_eq!(keys_and_lengths(&replay(line)).len(), 1, "{line}");
    }
    let cycle = "declare -n a=b b='a[0]'; echo $a; etcdctl put k v";
    assert_eq!(keys_and_lengths(&replay(cycle)).len(), 1);
}

#[test]
fn refusal_states_the_limit() {
    for (line, limit) in [
        ("exec 200>lock", "up to 15"),
        ("echo a >&200", "up to 15"),
        ("sim fill 300000 keys", "200000"),
    ] {
        assert!(terminal_text(&replay(line)).contains(limit), "{line}");
    }
}

#[test]
fn printf_xargs_and_watch_do_what_their_arguments_say() {
    let watch = "watch -n 5 etcdctl put k v";
    assert_eq!(replay(watch).state().revision, 4);
    for (line, length) in [
        ("printf %0100000d 0 | etcdctl put k", 100_000),
        (
            "seq 6000 | xargs -n 6000 echo | head -1 | etcdctl put k",
            28_893,
        ),
    ] {
        assert_eq!(keys_and_lengths(&replay(line))[0].1, length, "{line}");
    }
    assert!(
        stderr_of(&mut ready_session(), "watch -n soon etcdctl get k")
            .contains("'watch: failed to parse argument: soon'".trim_matches('\''))
    );
}

#[test]
fn etcd_flags_without_effect_get_a_note() {
    let own = "--data-dir infra2.etcd --listen-client-urls http://127.0.0.1:22379";
    for (flags, notes) in [
        (own, 0),
        ("--data-dir /other", 1),
        ("--data-dir /other --listen-peer-urls http://0.0.0.0:9", 2),
    ] {
        let line = format!("sim kill infra2; etcd --name infra2 {flags}");
        assert_eq!(
            terminal_text(&replay(&line))
                .matches("no effect here")
                .count(),
            notes,
            "{flags}"
        );
    }
}
