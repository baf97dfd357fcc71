//! `check` excuses a difference only if something explains it, and finds commands and output in unusual places.

use crate::{article_certainty::report, article_conventions::results};

/// Asserts the result of the last command of each block.
#[track_caller]
fn assert_last_results(start: &str, cases: &[(&str, &str)]) {
    let wrong = cases.iter().filter_map(|(block, expected)| {
        let actual = results(&format!("{start}{block}"));
        (!actual.ends_with(expected)).then(|| format!("{block}\n{actual}, not {expected}"))
    });
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn earlier_read_excuses_only_what_its_keys_explain() {
    assert_last_results(
        "$ etcdctl put bus 12\n$ etcdctl get bus --prefix\nbus\n12\nbus-night\n3\n",
        &[
            ("$ etcdctl del bus\n5", "differs"),
            ("$ etcdctl del bus\n0", "differs"),
            ("$ etcdctl del bus --prefix\n3", "differs"),
            ("$ etcdctl del bus --prefix\n2", "skipped"),
            ("$ etcdctl get bus\nbus\n13", "differs"),
            ("$ etcdctl get bus --print-value-only\n13", "differs"),
            ("$ etcdctl get b --prefix\nbus\n13\nbus-night\n3", "differs"),
            ("$ etcdctl get b --prefix\nbus\n12\nbus-night\n3", "skipped"),
            (
                "$ etcdctl get b --prefix --keys-only\nbus\n\nbus-night",
                "skipped",
            ),
            (
                "$ etcdctl get b --prefix --keys-only\nbus\n\nbus-day",
                "differs",
            ),
            (
                "$ etcdctl put bus-night 4\n$ etcdctl get bus-night\nbus-night\n3",
                "differs",
            ),
            (
                "$ etcdctl put bus-night 4 --prev-kv\nOK\nbus-night\n3",
                "skipped",
            ),
            (
                "$ etcdctl del b --prefix\n$ etcdctl del bus-night\n1",
                "differs",
            ),
            (
                "$ etcdctl txn <<EOF\nvalue(\"bus\") = \"12\"\n\nput bus 1\n\n\nEOF\nFAILURE",
                "differs",
            ),
            (
                "$ etcdctl txn <<EOF\nvalue(\"bus-night\") = \"3\"\n\nput bus 1\n\n\nEOF\nSUCCESS\n\nOK",
                "skipped",
            ),
        ],
    );
}

#[test]
fn key_from_before_the_article_may_appear_in_later_listings() {
    assert_last_results(
        "$ etcdctl get tram\ntram\n4\n$ etcdctl put bus 12\n$ etcdctl get '' --prefix\n",
        &[
            ("bus\n12\ntram\n4", "skipped"),
            ("bus\n13\ntram\n4", "differs"),
        ],
    );
}

#[test]
fn usage_line_excuses_nothing() {
    for usage in [
        "etcdctl put <key> <value>",
        "etcdctl put KEY VALUE",
        "etcdctl put $KEY $VALUE",
        "etcdctl put 键 值",
        "etcdctl put <key> <value> --lease=<lease-id>",
        "etcdctl del <key>",
        "etcdctl del --prefix <prefix>",
        "etcdctl del",
        "etcdctl lease revoke <lease-id>",
        "# Syntax:\n$ etcdctl del <what to delete>",
        "# etcdctl put key value",
    ] {
        assert_last_results(
            &format!("$ etcdctl put a 1\n$ etcdctl put b 2\n$ {usage}\n"),
            &[
                ("$ etcdctl get '' --prefix\na\n1\nb\n2", "matches"),
                ("$ etcdctl get '' --prefix\na\n1", "differs"),
                ("$ etcdctl get '' --prefix\nb\n2\na\n1", "differs"),
                ("$ etcdctl get a --rev=2\na\n2", "differs"),
                ("$ etcdctl del a\n0", "differs"),
            ],
        );
    }
}

#[test]
fn step_that_the_reader_completes_excuses_what_it_can_change() {
    assert_last_results(
        "$ etcdctl put a 1\n$ etcdctl put b 2\n",
        &[
            (
                "$ etcdctl del <the stale key>\n$ etcdctl get '' --prefix\na\n1",
                "skipped",
            ),
            (
                "$ etcdctl del <the stale key>\n$ etcdctl get a\na\n2",
                "differs",
            ),
            ("$ etcdctl put a <value>\n$ etcdctl get a\na\n2", "skipped"),
            (
                "$ etcdctl compaction <revision>\n$ etcdctl get a --rev=2\nError: etcdserver: mvcc: required revision has been compacted",
                "skipped",
            ),
            (
                "$ etcdctl put KEY VALUE\n$ etcdctl get KEY\nKEY\nVALUE",
                "ran matches",
            ),
            (
                "$ for KEY in c d; do etcdctl put $KEY 1; done\n$ etcdctl del $KEY\n$ etcdctl get c e\nc\n1",
                "ran matches",
            ),
        ],
    );
}

#[test]
fn comment_with_the_form_of_the_output_is_compared() {
    let txn = "etcdctl txn -i\ncompares:\nvalue(\"bus\") = \"7\"\n\nsuccess requests (get, put, del):\nput bus 8\n\nfailure requests (get, put, del):\n\n";
    assert_last_results(
        "etcdctl put bus 12\netcdctl put tree oak\n",
        &[
            (
                "etcdctl lease grant 45\n# lease 1111222233334401 granted with TTL(450s)",
                "differs",
            ),
            (
                "etcdctl lease grant 45 # lease 1111222233334401 granted with TTL(450s)",
                "differs",
            ),
            ("etcdctl del bus\n# 3", "differs"),
            ("etcdctl del bus # 3", "differs"),
            ("etcdctl del bus\n// 3\n// 删除的个数", "differs"),
            (
                "etcdctl del bus\n# 3\n# now read it\netcdctl get bus",
                "differs ran",
            ),
            ("etcdctl get bus\n# bus\n# 13", "differs"),
            ("etcdctl get bus --print-value-only\n# 13", "differs"),
            (
                "etcdctl put tree elm\netcdctl get tree --print-value-only\n# oak",
                "differs",
            ),
            ("etcdctl get b\n# bus\n# 12", "differs"),
            ("etcdctl role add driver\n# Role rider created", "differs"),
            (&format!("{txn}# SUCCESS"), "differs"),
            (&format!("{txn}# FAILURE"), "matches"),
        ],
    );
}

#[test]
fn remark_below_a_command_is_not_compared() {
    for block in [
        "etcdctl lease grant 45\n# lease expires in 45 seconds",
        "etcdctl lease grant 45\n# 租约 45 秒后过期",
        "etcdctl del bus\n# 2. read it again\netcdctl get bus",
        "etcdctl del bus\n# 1\n# the number of deleted keys",
        "etcdctl put bus 13 # 3\netcdctl del bus # 4",
        "etcdctl get bus\n# 12",
        "etcdctl get bus\n# bus is now 12",
        "etcdctl get '' --prefix\n# or\n# equivalently",
        "etcdctl get tree --print-value-only\n# cleanup\netcdctl del tree",
        "etcdctl get tree --print-value-only\n# done",
        "etcdctl role add driver\n# Role names matter",
    ] {
        let actual = results(&format!(
            "etcdctl put bus 12\netcdctl put tree oak\n{block}"
        ));
        assert!(!actual.contains("differs"), "{block}\n{actual}");
    }
    assert_eq!(
        results("# 1\netcdctl del bus\n# 2\netcdctl put bus 1"),
        "ran ran"
    );
}

#[test]
fn hash_is_a_prompt_if_output_follows() {
    assert_last_results(
        "$ etcdctl put bus 12\nOK\n",
        &[
            (
                "# etcdctl put bus 13\nOK\n$ etcdctl get bus\nbus\n13",
                "matches matches matches",
            ),
            ("# etcdctl get \\\n  bus\nbus\n13", "matches differs"),
            (
                "$ sudo -i\n# etcdctl put bus 13\n# etcdctl get bus\nbus\n13",
                "matches ran matches",
            ),
            (
                "# etcdctl del bus\n$ etcdctl get bus\nbus\n12",
                "matches matches",
            ),
            (
                "$ etcdctl get bus\n# etcdctl get bus -w json\nbus\n12",
                "matches matches",
            ),
            (
                "$ etcdctl watch bus\n# etcdctl put bus 13\nPUT\nbus\n13",
                "matches matches ran",
            ),
        ],
    );
}

#[test]
fn report_gives_the_true_reason() {
    let txn = |compare: &str, request: &str, output: &str| {
        format!(
            "$ etcdctl txn -i\ncompares:\n{compare}\n\nsuccess requests (get, put, del):\n{request}\n\nfailure requests (get, put, del):\n\n{output}"
        )
    };
    let compare = "value(\"bus\") = \"12\"";
    let after_write = "the watch starts after the write on line 2";
    for (block, code, phrase) in [
        (txn("value(bus) = 12", "put bus 1", ""), 1, "malformed comparison"),
        (txn("value(\"线路\") == \"12\"", "put bus 1", "SUCCESS"), 1, "Unknown result op"),
        (txn("mod(\"bus\") = REVISION", "put bus 1", ""), 0, "not checked"),
        (txn(compare, "delete bus", "SUCCESS\n\n1"), 1, "invalid txn request"),
        (txn(compare, "set BUS 十二", ""), 1, "invalid txn request"),
        (txn(compare, "PUT bus 1", "SUCCESS\n\nOK"), 1, "invalid txn request"),
        (txn(compare, "etcdctl put bus 1", "SUCCESS\n\nOK"), 1, "invalid txn request"),
        (txn(compare, "put bus", "SUCCESS\n\nOK"), 1, "Error"),
        ("$ etcdctl get 线路 --prefix=bus".to_owned(), 1, "invalid argument"),
        ("$ etcdctl watch bus\nPUT\nbus\n12".to_owned(), 0, after_write),
        ("$ etcdctl watch b --prefix\nPUT\nbus\n12\nPUT\nbus\n13\n$ etcdctl put bus 13".to_owned(), 0, after_write),
        ("$ etcdctl put bus 13\n$ etcdctl get tram -w json\n{\"header\":{\"cluster_id\":1,\"member_id\":2,\"revision\":3,\"raft_term\":2}}\n$ etcdctl watch bus --rev=3\nPUT\nbus\n12\nPUT\nbus\n13".to_owned(), 1, "watch bus --rev=3"),
        ("$ etcdctl watch bus\nPUT\nbus\n99".to_owned(), 1, "nothing in the article writes it"),
        ("$ etcdctl watch bus\nPUT\nbus\n13\nPUT\nbus\n99\n$ etcdctl put bus 13".to_owned(), 1, "the value \"99\""),
        ("$ etcdctl watch bus\nPUT\nbus\n99\n```\n\nSet it to 99 elsewhere.\n\n```".to_owned(), 0, "another terminal"),
        ("$ etcdctl memebr list".to_owned(), 1, "memebr"),
        ("$ etcdctl gett bus\nbus\n12".to_owned(), 1, "gett"),
        ("$ etcdctl --help\nNAME:\n\tetcdctl - old".to_owned(), 0, "it prints help"),
        ("$ etcdctl defrag\nFinished defragmenting etcd member[127.0.0.1:2379]".to_owned(), 0, "is that of etcd 3.5"),
        ("$ etcdctl get bus # “--prefix” --prefix可以 —keys-only\nbus\n12".to_owned(), 0, "1 match"),
        ("$ etcdctl watch tram\nPUT\ntram\n4".to_owned(), 1, "nothing in the article writes it"),
        ("$ etcdctl get tram\ntram\n4".to_owned(), 0, "never creates"),
    ] {
        let (actual, text) = report("", &format!("```\n$ etcdctl put bus 12\n{block}\n```"));
        assert!(actual == code && text.contains(phrase), "{block}\n{text}");
    }
}

#[test]
fn complete_command_in_a_sentence_is_listed() {
    let start = "```\n$ etcdctl put bus 12\n```\n\n";
    for (sentence, phrase) in [
        ("Run `etcdctl get bus --prefix=bus`.", "invalid argument"),
        (
            "执行`etcdctl member list --table`即可。",
            "unknown flag: --table",
        ),
        (
            "Use `etcdctl get` as in `$ etcdctl get bus`.",
            "a.md:5: etcdctl get bus: not checked",
        ),
        (
            "Then `etcdctl delete bus`.",
            "a.md:5: etcdctl delete bus: not checked",
        ),
        (
            "| List | `etcdctl get b --prefx` |",
            "unknown flag: --prefx",
        ),
    ] {
        let (code, text) = report("", &format!("{start}{sentence}"));
        assert!(code == 0 && text.contains(phrase), "{text}");
    }
    let html = "<pre>etcdctl put bus 12</pre><p>Run <code>etcdctl get bus --prefx</code>.</p>";
    assert!(report("", html).1.contains("unknown flag: --prefx"));
    let mentions =
        "See `etcdctl get`, `etcdctl get --rev`, `etcdctl del <key>` and `etcdctl put bus 12`.";
    assert_eq!(report("--strict", &format!("{start}{mentions}")).0, 0);
}

#[test]
fn diagram_is_not_taken_for_commands() {
    for diagram in [
        "if the bus is late → etcd stores the delay",
        "if 租约过期 → 删除 key",
        "while the lease is alive\n    sleep a little\nreturn",
        "for each key in the range\n    read the value",
        "client ──► leader\n   │\nwait for a quorum",
        "etcdctl --> gRPC --> etcd",
        "etcd -> watcher",
    ] {
        let article =
            format!("```\netcdctl put bus 12\n```\n\nThe picture shows:\n\n```\n{diagram}\n```");
        let (code, text) = report("--strict", &article);
        assert!(
            code == 0 && text.lines().count() <= 2 && text.contains("a.md: 1 commands checked"),
            "{diagram}\n{text}"
        );
    }
    assert_eq!(
        results("if true\nthen\n  etcdctl put bus '→'\nfi\necho a → b"),
        "ran ran"
    );
}

#[test]
fn summary_counts_only_what_was_checked() {
    let (_, text) = report(
        "",
        "```\n$ etcdctl put bus 12\n$ etcdctl get bus | depot\n$ wget example.com\n$ etcdctl get [options] KEY\n```",
    );
    let summary = "a.md: not checked: 3 of 4 commands\na.md: 1 commands checked";
    assert!(
        text.contains(summary) && text.ends_with(" 3 skipped\n"),
        "{text}"
    );
}

#[test]
fn help_changes_nothing_and_its_lines_are_output() {
    let help = "NAME:\n\tetcdctl - the client\n\nUSAGE:\n\tetcdctl [flags]\n\nCOMMANDS:\n\tmember list\tshows the members";
    for shown in [
        format!("$ etcdctl --help\n{help}"),
        format!("$ etcdctl\n{help}"),
        format!("etcdctl -h\n```\n\n```\n{help}"),
    ] {
        let article = format!(
            "```\n$ etcdctl put bus 12\n```\n\n```\n{shown}\n```\n\n```\n$ etcdctl get bus\nbus\n13\n```"
        );
        let (code, text) = report("", &article);
        assert!(code == 1 && text.contains("etcd prints:  12"), "{text}");
        assert!(!text.contains("neither run"), "{text}");
    }
}

#[test]
fn a_term_has_one_leader() {
    let row = |member: u32, is_leader: bool, term: u32| {
        format!(
            "http://10.0.0.{member}:2379, 111122223333440{member}, 3.7.4, 3.7.0, 20 kB, 16 kB, 20%, 2.1 GB, {is_leader}, false, {term}, 9, 9, , , false"
        )
    };
    let status =
        |rows: [String; 3]| format!("$ etcdctl endpoint status --cluster\n{}", rows.join("\n"));
    let json =
        |leader: u32| format!(r#"{{"Status":{{"leader":{leader},"raftIndex":9,"raftTerm":2}}}}"#);
    assert_last_results(
        "",
        &[
            (
                &status([row(1, false, 2), row(2, true, 2), row(3, false, 2)]),
                "matches",
            ),
            (
                &status([row(1, true, 2), row(2, true, 3), row(3, false, 3)]),
                "matches",
            ),
            (
                &status([row(1, true, 2), row(2, false, 2), row(3, true, 2)]),
                "differs",
            ),
            (
                &format!(
                    "$ etcdctl endpoint status --cluster -w json\n[{},{}]",
                    json(7),
                    json(8)
                ),
                "differs",
            ),
        ],
    );
}

#[test]
fn command_in_a_container_reaches_its_member() {
    let stale = "$ etcdctl put bus 1\n$ sim isolate 2\n$ etcdctl put bus 2\n";
    let get = "etcdctl get bus --consistency=s --print-value-only";
    assert_last_results(
        stale,
        &[
            (&format!("$ docker exec etcd2 {get}\n1"), "matches"),
            (&format!("$ docker exec etcd2 {get}\n2"), "differs"),
            (&format!("$ ssh root@node2 '{get}'\n1"), "matches"),
            (
                &format!("$ kubectl exec etcd-2 -- {get} --endpoints=localhost:2379\n1"),
                "matches",
            ),
            (
                &format!("$ docker exec etcd2 {get} --endpoints=etcd3:2379\n2"),
                "matches",
            ),
            (
                &format!("$ for i in 1 2; do docker exec etcd$i {get}; done\n2\n1"),
                "matches",
            ),
            (
                &format!("$ alias e='docker exec etcd2 etcdctl'\n$ e{}\n1", &get[7..]),
                "matches",
            ),
        ],
    );
    let put = "$ docker exec etcd2 etcdctl put bus 1";
    assert_last_results(
        "$ docker stop etcd2\n",
        &[
            (&format!("{put}\nOK"), "differs"),
            (put, "fails"),
            (
                &format!("{put}\nError response from daemon: container 0af1 is not running"),
                "skipped",
            ),
        ],
    );
}

#[test]
fn every_unchecked_block_is_listed_and_checking_nothing_fails() {
    let blocks = "```yaml\nname: a\n```\n\n```\nsome text\n```\n\n```sh\n$ export A=1\n```";
    let (code, text) = report("", blocks);
    for line in [
        "a.md:2: this block was not checked, because it is labeled as yaml",
        "a.md:6: this block was not checked, because it has no command",
        "nothing was checked, because no command that ran uses etcd",
    ] {
        assert!(code == 1 && text.contains(line), "{text}");
    }
}
