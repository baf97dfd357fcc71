//! An author has more than the article shows: earlier runs, idle time, an application, and containers.
//! The checker doesn't blame the article for those, and still finds its mistakes.

use article::Article;
use units::Release;

use crate::{article_conventions::results, articles::check_article, cli::workspace::Workspace};

const LEASE: &str = "694d81aa00bb0c07";
const OTHER_LEASE: &str = "694d7000aaaa0102";

fn grant(ttl: u32) -> String {
    format!("$ etcdctl lease grant {ttl}\nlease {LEASE} granted with TTL({ttl}s)")
}

/// Returns text that ends the current code block, and starts one in `language`.
fn next_block(language: &str) -> String {
    format!("\n```\n\nNext:\n\n```{language}\n")
}

#[test]
fn commands_that_select_the_v2_api_are_skipped() {
    for (block, expected) in [
        (
            "$ ETCDCTL_API=2 etcdctl set /bus 12\n12\n$ etcdctl put bus 12\nOK",
            "skipped matches",
        ),
        (
            "export ETCDCTL_API=2\netcdctl ls /\netcdctl get /bus\nETCDCTL_API=3 etcdctl get bus\n\
             etcdctl member list\nexport ETCDCTL_API=3\netcdctl member list",
            "skipped skipped skipped ran skipped ran ran",
        ),
        (
            "alias old='ETCDCTL_API=2 etcdctl'\nold mkdir /depot\netcdctl get bus",
            "skipped skipped ran",
        ),
        (
            "docker exec -e ETCDCTL_API=2 db etcdctl cluster-health\ncurl 127.0.0.1:2379/v2/keys/bus",
            "skipped skipped",
        ),
        // `put` shows that the author is in another shell.
        (
            "$ export ETCDCTL_API=2\n$ etcdctl put bus 12\n$ etcdctl get bus\nbus\n13",
            "skipped ran differs",
        ),
    ] {
        assert_eq!(results(block), expected, "{block}");
    }
    let unselected = results("export ETCDCTL_API=2\nunset ETCDCTL_API\netcdctl set bus 12");
    assert_eq!(unselected, "skipped ran use(etcdctl put bus 12)");
}

#[test]
fn lease_that_is_used_after_its_end_continues_as_a_new_one() {
    let revoked = format!("{}\n$ etcdctl lease revoke {LEASE}", grant(40));
    let renew =
        format!("$ etcdctl lease keep-alive --once {LEASE}\nlease {LEASE} keepalived with TTL(40)");
    let put = format!("$ etcdctl put bus 12 --lease={LEASE}\nOK\n$ etcdctl get bus\nbus\n12");
    assert_eq!(
        results(&format!("{revoked}\n{renew}\n{put}")),
        "matches ran skipped matches matches"
    );
    assert_eq!(
        results(&format!("{revoked}\n{put}")),
        "matches ran skipped matches"
    );
    let outlived = format!(
        "{}\n$ sleep 9\n$ etcdctl lease timetolive {LEASE}\nlease {LEASE} granted with TTL(5s), remaining(2s)",
        grant(5)
    );
    assert_eq!(results(&outlived), "matches ran differs");
}

#[test]
fn lease_id_from_another_run_stands_for_the_unused_grant() {
    let block = format!(
        "{}\n$ etcdctl put bus 12 --lease={OTHER_LEASE}\n$ sleep 9\n$ etcdctl lease list\nfound 0 leases",
        grant(5)
    );
    assert_eq!(results(&block), "matches ran ran matches");
    for verb in ["revoke", "timetolive", "keep-alive --once"] {
        let never_granted = format!("etcdctl lease {verb} {OTHER_LEASE}");
        assert_eq!(results(&never_granted), "skipped", "{verb}");
    }
}

#[test]
fn authors_revision_in_a_comparison_is_translated() {
    let put = "$ etcdctl put bus 12";
    let shown = format!("{put}\n$ etcdctl get bus -w fields | grep Mod\n\"ModRevision\" : 71");
    let txn = |revision: u32| {
        format!(
            "$ etcdctl txn -i\nmod(\"bus\") = \"{revision}\"\n\nput bus 13\n\nget bus\n\nSUCCESS\n\nOK\n\
             $ etcdctl get bus\nbus\n13"
        )
    };
    for (before, revision, expected) in [
        (shown.as_str(), 71, "ran matches matches matches"),
        (&shown, 70, "ran matches differs skipped"),
        (put, 71, "ran skipped matches"),
        // No earlier writes can make a revision smaller.
        (&format!("{put}\n{put}"), 2, "ran ran differs skipped"),
    ] {
        let block = format!("{before}\n{}", txn(revision));
        assert_eq!(results(&block), expected, "{block}");
    }
    let piped = r#"$ printf 'create("bus") = "71"\n\ndel bus\n\n\n' | etcdctl txn"#;
    assert_eq!(
        results(&format!("{shown}\n{piped}\nSUCCESS\n\n1")),
        "ran matches matches"
    );
}

#[test]
fn revision_that_only_the_authors_cluster_has_is_not_a_mistake() {
    let puts = "$ etcdctl put bus 12\n$ etcdctl put bus 13";
    let read = |revision| format!("$ etcdctl get bus --rev={revision} --print-value-only");
    let block = format!("{puts}\n{}\n12\n{}\n13", read(58), read(59));
    assert_eq!(results(&block), "ran ran skipped matches");
    assert_eq!(
        results(&format!("{puts}\n$ etcdctl compaction 58")),
        "ran ran skipped"
    );
    assert_eq!(
        results(&format!("{puts}\n{}\n12", read(3))),
        "ran ran differs"
    );
}

#[test]
fn repeated_interactive_watch_shows_the_first_terminal_again() {
    let watch = "$ etcdctl watch -i\nwatch bus\nwatch tram";
    let puts = "$ etcdctl put bus 12\n$ etcdctl put tram 4";
    for (again, expected) in [
        (format!("{watch}\nPUT\nbus\n12\nPUT\ntram\n4"), "matches"),
        (format!("{watch}\nPUT\nbus\n12\nPUT\ntram\n5"), "differs"),
        ("$ etcdctl watch -i\nPUT\nbus\n12".to_owned(), "matches"),
        (
            "$ etcdctl watch -i\nwatch bus\nPUT\nbus\n12\nwatch tram\nPUT\ntram\n4".to_owned(),
            "matches",
        ),
    ] {
        let block = format!("{watch}\n{puts}\n{again}");
        assert_eq!(
            results(&block),
            format!("ran ran ran {expected}"),
            "{again}"
        );
    }
    let other_key = "$ etcdctl watch -i\nwatch ferry\nPUT\nferry\n1\n$ etcdctl put ferry 1";
    assert_eq!(results(&format!("{watch}\n{other_key}")), "ran matches ran");
}

#[test]
fn output_that_matches_after_an_expiry_names_the_missing_sleep() {
    let put = format!("{}\n$ etcdctl put bus 12 --lease={LEASE}", grant(20));
    let expired = format!("$ etcdctl lease timetolive {LEASE}\nlease {LEASE} already expired");
    let block = format!("{put}\n{expired}\n$ etcdctl lease list\nfound 0 leases");
    assert_eq!(results(&block), "matches ran differs matches");
    assert_eq!(
        results(&format!("{put}\n$ sleep 21\n{expired}")),
        "matches ran ran matches"
    );
    assert_eq!(
        results(&format!("{put}\n$ sleep 5\n{expired}")),
        "matches ran ran differs"
    );
    assert_eq!(
        results(&format!("{put}\n$ etcdctl get bus\nbus\n13")),
        "matches ran differs"
    );
    let output = Workspace::new().run(&format!("echo '```\n{block}\n```' | etcdscope check -"));
    assert!(
        output.code == 1 && output.stdout.contains("add `sleep 21` before this command"),
        "{output:?}"
    );
}

#[test]
fn banners_and_logs_are_not_commands() {
    for printed in [
        "  .   __    _\n /\\ |  \\ || \\ \\\n( ( )|_/ |_| ) ) )\n :: Depot :: (v1.2.0)",
        "$$$$$\\  $$\\\n$$ |$$ | $$ |\n$$$$$ /  \\__|",
        "[ INFO ] depot started",
        "time=\"2024-03-01T10:00:00Z\" level=info msg=\"started\"",
        "2024/03/01 10:00:00 connected\nread bus 12\nsleep 5\nwait for changes",
        "10:00:00.120 [main] INFO  Depot - up\nsort order: ascending",
        "main.main()\n\t/src/main.go:9\nconnect() failed",
    ] {
        let put = "```sh\netcdctl put bus 12\n```";
        let text = format!("{put}\n\nStart the service.\n\n```\n{printed}\n```\n");
        assert_eq!(Article::parse(&text).steps.len(), 1, "{printed}");
    }
    let log = "2024/03/01 10:00:00 bus changed";
    let text =
        format!("```sh\netcdctl put bus 12\n```\n\nThe service prints:\n\n```\n{log}\n```\n");
    assert!(check_article(&text, Release::default()).summary().passed());
    assert_eq!(
        results(&format!(
            "{log}\netcdctl put bus 12\n\n( etcdctl del bus )\n[ -n a ] && echo a"
        )),
        "ran ran ran"
    );
}

#[test]
fn keys_of_the_articles_application_are_not_differences() {
    let put = "$ etcdctl put line/bus 12";
    let source = format!(
        "{}kv.put(prefix + name, \"night\");{}",
        next_block("java"),
        next_block("sh")
    );
    let list = "$ etcdctl get line/ --prefix";
    for (read, expected) in [
        (format!("{list}\nline/bus\n12\nline/tram\n4"), "skipped"),
        (
            format!("{list} --keys-only\nline/ant\n\nline/bus"),
            "skipped",
        ),
        (format!("{list}\nline/bus\nnight"), "skipped"),
        (
            format!("{list} -w fields | grep Count\n\"Count\" : 3"),
            "skipped",
        ),
        ("$ etcdctl del line/ --prefix\n3".to_owned(), "skipped"),
        (format!("{list}\nline/bus\n13\nline/tram\n4"), "differs"),
        (format!("{list}\nline/bus\n12\nzone/1\n4"), "differs"),
        (format!("{list}\nline/bus\n12"), "matches"),
    ] {
        let with_application = results(&format!("{put}{source}{read}"));
        assert_eq!(with_application, format!("ran {expected}"), "{read}");
        let alone = results(&format!("{put}\n{read}"));
        assert_eq!(
            alone,
            format!("ran {}", expected.replace("skipped", "differs")),
            "{read}"
        );
    }
    let watch = "$ etcdctl watch line/ --prefix\nPUT\nline/tram\n4\nPUT\nline/bus\n12";
    assert_eq!(
        results(&format!("{watch}\n$ java -jar depot.jar\n{put}")),
        "skipped skipped ran"
    );
}

#[test]
fn etcdctl_under_another_name_gets_its_input() {
    for (definition, name) in [
        ("alias e='docker exec -it db etcdctl'", "e"),
        ("ctl() { etcdctl \"$@\"; }", "ctl"),
        ("CTL=etcdctl", "$CTL"),
    ] {
        let block = format!(
            "$ {definition}\n$ {name} txn -i # atomically\ncompares:\nver(\"bus\") = \"0\"\n\n\
             success requests (get, put, del):\nput bus 12\n\nfailure requests (get, put, del):\n\n\
             SUCCESS\n\nOK\n$ {name} watch -i\nwatch bus\nDELETE\nbus\n$ {name} del bus\n1"
        );
        assert_eq!(results(&block), "ran matches matches matches", "{name}");
    }
}

#[test]
fn mistake_about_an_outage_is_found() {
    let stop = "$ docker exec etcd1 etcdctl put bus 11\n$ docker stop etcd3";
    let (fails, put) = ("Error: context deadline exceeded", "etcdctl put bus 12");
    let everywhere = "--endpoints=10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379";
    for (rest, expected) in [
        (format!("$ docker exec etcd1 {put}\n{fails}"), "differs"),
        (format!("$ {put} {everywhere}\n{fails}"), "differs"),
        (format!("$ docker stop etcd2\n$ {put}\nOK"), "ran differs"),
        (
            "$ docker stop etcd1\n$ docker exec etcd2 etcdctl member list\nnone".to_owned(),
            "ran differs",
        ),
        (
            format!("$ docker start etcd3\n$ {put}\n{fails}"),
            "ran differs",
        ),
        // This may be the stopped member's address.
        (
            format!("$ {put} --endpoints=10.0.0.7:2379\n{fails}"),
            "matches",
        ),
        (format!("$ {put}\n{fails}"), "skipped"),
    ] {
        assert_eq!(
            results(&format!("{stop}\n{rest}")),
            format!("ran ran {expected}"),
            "{rest}"
        );
    }
    for (before, expected) in [
        // The service may not have started.
        ("$ systemctl stop etcd\n$ systemctl start etcd", "skipped"),
        ("$ rm a.txt\n$ docker stop web", "differs"),
    ] {
        assert_eq!(
            results(&format!("{before}\n$ {put}\n{fails}")),
            format!("skipped skipped {expected}")
        );
    }
}

/// The author's command may have reached the surviving member, whereas the simulated one does not.
#[test]
fn only_local_requests_can_succeed_without_a_quorum() {
    for (command, expected) in [
        ("member list", "differs"),
        ("member list --consistency=s", "skipped"),
        ("get bus --consistency=l", "differs"),
        ("get bus --consistency s", "skipped"),
        ("get bus --consistency=\"s\"", "skipped"),
        ("endpoint status", "skipped"),
        ("endpoint hashkv", "skipped"),
        ("defrag", "skipped"),
    ] {
        let block = format!("$ docker stop etcd1 etcd2\n$ etcdctl {command}\nsome output");
        assert_eq!(results(&block), format!("ran {expected}"), "{command}");
    }
}

#[test]
fn containers_are_members_only_in_a_cluster_of_three() {
    let put = "$ etcdctl put bus 12";
    let lone = format!(
        "$ docker run -d --name etcd3 bitnami/etcd\n$ docker stop etcd3\n{put}\nError: context deadline exceeded"
    );
    assert_eq!(results(&lone), "skipped skipped skipped");
    let five = format!("$ docker start etcd4 etcd5\n$ docker stop etcd2 etcd3\n{put}\nOK");
    assert_eq!(results(&five), "skipped skipped matches");
}

#[test]
fn authors_server_and_unshown_input_are_not_mistakes() {
    for command in [
        "etcd --listen-client-urls http://0.0.0.0:4379",
        "nohup ./etcd --data-dir=/srv/depot &",
        "etcd --config-file depot.yml",
        "etcd --enable-pprof",
        "$ etcd grpc-proxy start --endpoints=127.0.0.1:2379",
        "etcdctl txn --interactive",
    ] {
        assert_eq!(results(command), "skipped", "{command}");
    }
}

#[test]
fn revision_in_a_variable_may_be_the_authors() {
    let block = "$ OLD_REV=$(etcdctl put bus 12 -w json | jq .header.revision)\n$ echo $OLD_REV\n40\n\
        $ etcdctl get bus --rev=40 --print-value-only\n12";
    assert_eq!(results(block), "ran matches matches");
}

#[test]
fn pasted_command_in_a_container_is_not_typed_without_its_member() {
    let session = session::Session::with_ready_cluster(sim::Config::tutorial());
    let adapter = article::Adapter::default();
    let article = adapter.parse("docker exec etcd2 etcdctl get bus", &session);
    let preview = adapter.preview(&article, &session, &session.shells()[0].name);
    assert!(!preview.is_plain);
    assert_eq!(preview.host_edits[0][0].1, " --endpoints=127.0.0.1:22379");
}
