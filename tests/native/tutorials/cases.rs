//! One test for each way in which published tutorials are written.

use super::{Reader, assert_runs_everywhere, check, state};
use article::Mode;
use sim::Config;

fn post(blocks: &[&str]) -> String {
    let fenced: Vec<_> = blocks
        .iter()
        .map(|block| format!("```sh\n{block}\n```\n"))
        .collect();
    fenced.join("\nNext:\n\n")
}

#[test]
fn every_form_of_assignment_runs() {
    for assignment in [
        "DIR=/tmp/ # Only temporary keys, from now on.",
        "DIR=/tmp/\t# 临时目录。",
        "DIR=/tmp/; other=1",
        "DIR=/tmp/ other=1",
        "DIR=/tmp/ && true",
        "export DIR=/tmp/ # it's exported",
        "LIST=(a b)\nDIR=/tmp/",
        "OTHER=1 \\\n  DIR=/tmp/",
    ] {
        let text = format!(
            "DIR=/db/\netcdctl put /db/a 1\netcdctl put /tmp/a 2\n{assignment}\netcdctl del $DIR --prefix"
        );
        assert_runs_everywhere(&post(&[&text]), "/db/a 1");
    }
}

#[test]
fn definitions_carry_over_to_later_blocks_and_other_shells() {
    let blocks = [
        "alias e=etcdctl\n\nroom=hall",
        "etcdctl watch hall",
        "e put $room lit",
        "CTL=etcdctl\n$CTL put porch dark",
    ];
    assert_runs_everywhere(&post(&blocks), "hall lit porch dark");
}

#[test]
fn leases_are_told_apart_without_their_output() {
    let text = "etcdctl lease grant 100\netcdctl lease grant 200\n\
        etcdctl put b 2 --lease=1f2e3d4c5b6a7009\netcdctl put a 1 --lease=1f2e3d4c5b6a7004";
    assert_runs_everywhere(&post(&[text]), "100s[a] 200s[b] a 1 b 2");
    let never_granted = "etcdctl put a 1 --lease=abcd1234\netcdctl put b 2 --lease=abcd9999\netcdctl lease revoke abcd1234";
    assert_runs_everywhere(&post(&[never_granted]), "3600s[b] b 2");
}

#[test]
fn a_decimal_lease_id_is_the_same_lease_as_its_hexadecimal_form() {
    let id = 0x694d_71dd_acfd_a227_u64;
    let grant = "curl http://10.0.0.4:2379/v3/lease/grant -d '{\"TTL\": 70}'";
    let put = format!(
        "curl $ETCD/v3/kv/put -d '{{\"key\": \"YQ==\", \"value\": \"MQ==\", \"lease\": {id}}}'"
    );
    assert_runs_everywhere(
        &post(&[grant, &put, &format!("etcdctl put b 2 --lease={id:x}")]),
        "70s[a,b] a 1 b 2",
    );
}

#[test]
fn an_id_that_is_shown_as_missing_stays_missing() {
    let text = "$ etcdctl lease grant 90\n$ etcdctl put a 1 --lease=123456abcdef\nError: etcdserver: requested lease not found";
    assert_eq!(check(&post(&[text])).summary().equal, 1);
    assert_eq!(
        state(&Reader::follow(&post(&[text]), Mode::Embed).session),
        "90s[]"
    );
}

#[test]
fn addresses_are_supplied_whatever_their_form() {
    for text in [
        "etcdctl --endpoints $PEERS put a 1\netcdctl --endpoints $PEERS snapshot save a.db",
        "etcdctl --endpoints=http://${NODE_A}:$PORT,http://${NODE_B}:2379 put a 1",
        "export ETCDCTL_ENDPOINTS=$MY_CLUSTER\netcdctl put a 1",
        "IP=192.168.7.1\nEP=https://$IP:2379\netcdctl --endpoints=\"$EP\" put a 1",
        "alias e='etcdctl --endpoints=etcd-0.etcd:2379'\ne put a 1",
        "for ip in 10.1.0.1 10.1.0.2; do etcdctl --endpoints=$ip:2379 put a 1; done",
    ] {
        assert_runs_everywhere(&post(&[text]), "a 1");
    }
}

#[test]
fn data_that_resembles_an_address_or_a_synopsis_is_kept() {
    let text = "DB_HOST=db.example.com\netcdctl put a $DB_HOST\netcdctl put b '<b>x [y]'\netcdctl put c [red]";
    assert_runs_everywhere(&post(&[text]), "a db.example.com b <b>x [y] c [red]");
}

#[test]
fn certificate_variables_are_kept_on_a_control_plane_node() {
    for separator in [" ", " \\\n  "] {
        let mut config = Config::tutorial();
        (config.kubeadm, config.members) = (true, vec![Config::control_plane_member()]);
        let files = [
            ("KEY", "server.key"),
            ("CERT", "server.crt"),
            ("CACERT", "ca.crt"),
        ];
        let variables =
            files.map(|(name, file)| format!("ETCDCTL_{name}=/etc/kubernetes/pki/etcd/{file}"));
        let mut reader = Reader::new(Mode::Paste, config);
        reader.run(&format!(
            "{}{separator}etcdctl put exam passed",
            variables.join(separator)
        ));
        assert_eq!(
            reader.session.keys(b"exam", 9).len(),
            1,
            "{:?}",
            reader.errors
        );
    }
}

#[test]
fn lines_that_do_not_run_are_reported() {
    let lines = [
        "mytool --reset",
        "etcdctl get [options] <key>",
        "etcdctl lock <name of the lock>",
    ];
    let text = post(&[&format!(
        "etcdctl put a 1\n\n{}\netcdctl put b 2",
        lines.join("\n")
    )]);
    let checker = assert_runs_everywhere(&text, "a 1 b 2");
    let ignored: Vec<_> = checker
        .ignored_lines()
        .iter()
        .map(|(_, line)| line.as_str())
        .collect();
    assert_eq!(ignored, lines[..2]);
    assert_eq!(
        checker.missing_requirement(1),
        Some("a value for <name of the lock>")
    );
    assert_eq!(Reader::follow(&text, Mode::Paste).skipped, lines);
}

#[test]
fn a_paste_stops_at_an_assignment_with_a_placeholder() {
    let text = post(&["DIR=a\netcdctl put a 1\nDIR=<your directory>\netcdctl del $DIR --prefix"]);
    assert_eq!(state(&Reader::follow(&text, Mode::Paste).session), "a 1");
}

#[test]
fn a_separate_block_of_output_is_compared() {
    let commands = post(&["etcdctl put tree oak\netcdctl get tree --print-value-only"]);
    for label in [
        "",
        "It prints:",
        "You should see",
        "### Result",
        "输出如下：",
    ] {
        for (output, wrong) in [("oak", 0), ("OK\noak", 0), ("elm", 1), ("OK\nelm", 1)] {
            let summary = check(&format!("{commands}\n{label}\n\n```\n{output}\n```\n")).summary();
            assert_eq!(
                (summary.different, summary.equal),
                (wrong, 1 - wrong),
                "{label} {output}"
            );
        }
    }
    let unrelated = check(&format!(
        "{commands}\nThe server's log shows:\n\n```\nready\n```\n"
    ));
    assert!(unrelated.summary().passed());
    assert_eq!(unrelated.ignored_lines()[0].1, "ready");
}

#[test]
fn time_passes_where_the_text_says_so() {
    let before = "$ etcdctl put s/a 1\n$ etcdctl lease grant 20\n$ etcdctl put s/b 2 --lease=5a5a5a5a5a5a5a01";
    let (gone, present) = (
        "$ etcdctl get s/ --prefix\ns/a\n1",
        "$ etcdctl get s/ --prefix\ns/a\n1\ns/b\n2",
    );
    let passes = |prose: &str, after| {
        check(&format!(
            "{}\n{prose}\n\n{}",
            post(&[before]),
            post(&[after])
        ))
        .summary()
        .passed()
    };
    for remark in [
        "Now wait for 20s.",
        "After thirty seconds:",
        "A minute later",
        "Once the lease has expired",
        "等待 25 秒",
        "租约过期后",
    ] {
        assert!(passes(remark, gone), "{remark}");
        assert_runs_everywhere(&post(&[before, &format!("# {remark}\n{gone}")]), "s/a 1");
    }
    assert!(passes(
        "The key expires after 20 seconds, but it is still here:",
        present
    ));
    assert!(!passes("Wait 5 seconds.", gone));
    assert!(!passes("Wait 30 seconds.", present));
}

#[test]
fn a_repeated_watch_shows_the_first_terminal_again() {
    let blocks = |last| {
        [
            "$ etcdctl watch n",
            "$ etcdctl put n 1",
            "$ etcdctl watch n\nPUT\nn\n1",
            "$ etcdctl put n 2",
            last,
        ]
    };
    for last in [
        "$ etcdctl watch n\nPUT\nn\n1\nPUT\nn\n2",
        "$ etcdctl watch n # again\nPUT\nn\n2",
    ] {
        let text = post(&blocks(last));
        assert_eq!(assert_runs_everywhere(&text, "n 2").summary().equal, 2);
        assert_eq!(Reader::follow(&text, Mode::Embed).session.shells().len(), 2);
    }
    assert_eq!(
        check(&post(&blocks("$ etcdctl watch n\nPUT\nn\n3")))
            .summary()
            .different,
        1
    );
}

#[test]
fn a_waiting_lock_does_not_hold_up_the_rest() {
    let text = post(&["etcdctl lock m\netcdctl lock m\netcdctl put done yes"]);
    assert!(state(&Reader::follow(&text, Mode::Embed).session).contains("done yes"));
}

#[test]
fn a_key_from_another_article_is_not_checked_in_any_format() {
    let reads = [
        "$ etcdctl get city\ncity\nOslo",
        "$ etcdctl get city -w fields\n\"Key\" : \"city\"\n\"Count\" : 1",
        "$ etcdctl get -w json city\n{\"header\":{\"revision\":2},\"kvs\":[{\"key\":\"Y2l0eQ==\"}],\"count\":1}",
    ];
    assert_eq!(check(&post(&reads)).summary().elsewhere, 3);
    for read in reads {
        let deleted = post(&["etcdctl put city Oslo\netcdctl del city", read]);
        assert_eq!(check(&deleted).summary().different, 1, "{read}");
    }
}

#[test]
fn a_member_can_be_replaced_at_once() {
    let text = "etcdctl member remove 7a7a7a7a7a7a7a7a\netcdctl member add spare --peer-urls=http://10.0.0.9:2380\netcdctl put a 1";
    assert_runs_everywhere(&post(&[text]), "a 1");
}

#[test]
fn output_after_a_blank_line_is_compared_and_a_caption_is_not() {
    let text = "etcdctl put sky blue\nOK\n\nread it:\netcdctl get sky\n\nsky\ngreen";
    let summary = check(&post(&[text])).summary();
    assert_eq!((summary.equal, summary.different), (1, 1));
}

#[test]
fn check_fails_if_no_file_has_a_command_that_can_be_checked() {
    let workspace = crate::cli::workspace::Workspace::new();
    workspace.run("echo 'Ask the team.' > empty.md; echo 'etcdctl put a 1' > put.md");
    let alone = workspace.run("etcdscope check empty.md");
    assert!(
        alone.stdout.contains("no commands were found") && alone.code == 1,
        "{alone:?}"
    );
    assert_eq!(workspace.run("etcdscope check empty.md put.md").code, 0);
}
