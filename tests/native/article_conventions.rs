//! The checker blames an article only for its own mistakes, and passes no command that did nothing.

use article::Verdict;
use paste::{PieceKind, parse_paste};
use units::Release;

use crate::articles::check_article;

/// Returns one word for each command of a code block.
fn results_on(release: Release, block: &str) -> String {
    let checker = check_article(&format!("```sh\n{block}\n```\n"), release);
    let words = (0..checker.article().steps.len()).map(|index| match checker.verdict(index) {
        Verdict::Equal(_) => "matches".to_owned(),
        Verdict::Different(_) => "differs".to_owned(),
        Verdict::Impossible(_, Some(command)) => format!("use({command})"),
        Verdict::Impossible(..) | Verdict::Failed(..) | Verdict::Waits => "fails".to_owned(),
        Verdict::Ran => "ran".to_owned(),
        Verdict::Elsewhere => "skipped".to_owned(),
    });
    words.collect::<Vec<_>>().join(" ")
}

pub(crate) fn results(block: &str) -> String {
    results_on(Release::V3_7, block)
}

fn pasted(text: &str) -> String {
    let commands = parse_paste(text)
        .into_iter()
        .filter_map(|piece| match piece.part {
            PieceKind::Command(command) => Some(command.line),
            _ => None,
        });
    commands.collect::<Vec<_>>().join("\n")
}

#[test]
fn slash_comments_are_removed_and_arguments_stay() {
    for (command, comment) in [
        ("etcdctl put bus 12", "//写入“线路”。"),
        ("etcdctl get bus", "// don't guess"),
        ("etcdctl get /bus", "//read"),
        ("etcdctl get / --prefix", "//all"),
        ("etcdctl get '' --from-key", "//全部"),
        ("etcdctl put cdn //a.example/x", "// a URL"),
        ("etcdctl member list \\\n  -w table", "//成员"),
        ("echo 12 | etcdctl put bus", "//from a pipe"),
        ("export LINE=12", "//设置"),
    ] {
        assert_eq!(pasted(&format!("{command}  {comment}")), command);
    }
    for command in [
        "etcdctl put cdn //a.example/x",
        "etcdctl put 路径 //服务器/共享",
        "etcdctl put // value",
        "etcdctl put separator // --prev-kv",
        "etcdctl del //a //b",
        "etcdctl get // --prefix",
        "etcdctl put note 'a // b'",
        "etcdctl get a --password //secret",
        "etcdctl role grant-permission r read //a",
        "etcdctl role grant-permission r read //a //b",
        "etcdctl lock m cat //tmp/x",
        "etcdctl put code <<END\nx // y\nEND",
    ] {
        assert_eq!(pasted(command), command);
    }
}

#[test]
fn output_is_compared_without_a_chinese_comment() {
    for (shown, expected) in [
        ("1 # 删除了一个。", "matches"),
        ("1\t//key 的个数", "matches"),
        ("1（个数）", "matches"),
        ("2 # 删除了两个", "differs"),
    ] {
        assert_eq!(
            results(&format!("$ etcdctl put bus 12\n$ etcdctl del bus\n{shown}")),
            format!("ran {expected}"),
            "{shown}"
        );
    }
}

#[test]
fn command_that_does_nothing_is_one_finding() {
    let status = "$ etcdctl snapshot save a.db\n$ etcdctl snapshot status a.db";
    for shown in ["", "\nfe01cf57, 1, 7, 20 kB", " | cut -d, -f2"] {
        assert_eq!(
            results(&format!("{status}{shown}")),
            "ran use(etcdutl snapshot status a.db)"
        );
    }
    assert_eq!(results_on(Release::V3_5, status), "ran ran");
    assert_eq!(results("$ etcdctl member ls"), "use(etcdctl member list)");
    assert_eq!(
        results("$ etcdctl --endpoints 127.0.0.1:2379 user describe ann"),
        "fails"
    );
    assert_eq!(
        results("$ curl -s 127.0.0.1:2379/v2/keys/a -XPUT -d value=1"),
        "fails"
    );
    assert_eq!(
        results("$ etcdctl --endpoints 127.0.0.1:2379 lease\n$ etcdctl lease --help"),
        "ran ran"
    );
}

#[test]
fn authors_directories_are_not_a_mistake() {
    let block = "$ ls -l\ntotal 8\n$ pwd\n/srv/depot\n$ etcdctl snapshot save /mnt/nfs/a.db\n$ etcdutl snapshot status /mnt/nfs/a.db";
    assert_eq!(results(block), "skipped skipped skipped skipped");
}

#[test]
fn authors_home_and_password_are_not_a_mistake() {
    assert_eq!(results("$ cat ~/.profile\nLINE=12"), "skipped");
    let login = "etcdctl user add root:a\netcdctl auth enable\nexport ETCDCTL_USER=root:<password>\netcdctl get bus";
    assert_eq!(results(login), "ran ran skipped skipped");
}

#[test]
fn blank_line_that_ends_a_transaction_is_not_output() {
    let input = "compares:\n\nsuccess requests (get, put, del):\ndel bus\n\nfailure requests (get, put, del):\nget bus\n";
    assert_eq!(
        results(&format!("$ etcdctl txn -i\n{input}\nSUCCESS\n\n0")),
        "matches"
    );
}

#[test]
fn etcd_version_runs_and_is_not_compared() {
    assert_eq!(
        results("$ ./etcd --version\netcd Version: 3.4.9\nGit SHA: 54ba95891"),
        "ran"
    );
}

#[test]
fn lease_without_a_grant_gets_the_articles_ttl() {
    let id = "694d81aa00bb0c07";
    let renew = |ttl| {
        format!("$ etcdctl lease keep-alive --once {id}\nlease {id} keepalived with TTL({ttl})\n")
    };
    let query = format!(
        "$ etcdctl lease timetolive {id}\nlease {id} granted with TTL(80s), remaining(31s)\n"
    );
    assert_eq!(
        results(&format!(
            "$ etcdctl put bus 12 --lease {id}\n{query}{}",
            renew(80)
        )),
        "ran matches matches"
    );
    assert_eq!(results(&format!("{query}{}", renew(70))), "matches differs");
}

#[test]
fn other_names_of_kubectl_are_wrappers() {
    for program in ["k -n depot", "microk8s kubectl", "sudo k3s kubectl"] {
        assert_eq!(
            results(&format!("{program} exec db-0 -- etcdctl put bus 12\nOK")),
            "matches",
            "{program}"
        );
    }
    assert_eq!(
        results("etcdctl put k v\netcdctl get k\nk\nv"),
        "ran matches"
    );
}

#[test]
fn stopping_a_container_stops_its_member() {
    for (command, expected) in [
        (
            "sudo docker stop -t 5 etcd-2 etcd-3",
            "sim stop 2 && sim stop 3",
        ),
        ("docker compose -f a.yml pause app_etcd2_1", "sim freeze 2"),
        ("podman start etcd0", "goreman run start 3"),
        ("docker stop redis1", ""),
        ("docker stop etcd-gcr-v3.5.1", ""),
    ] {
        assert_eq!(pasted(command), expected);
    }
    let put = "$ docker exec etcd2 etcdctl put bus 12";
    let demo = format!(
        "$ docker stop etcd1\netcd1\n{put}\nOK\n$ docker kill etcd3\n{put}\nError: context deadline exceeded"
    );
    assert_eq!(results(&demo), "ran matches ran matches");
    let elsewhere = "$ systemctl stop etcd\n$ etcdctl put bus 12\nError: context deadline exceeded";
    assert_eq!(results(elsewhere), "skipped skipped");
}

#[test]
fn command_below_a_prompt_with_a_comment_runs() {
    let block = "$ # add a line\netcdctl put bus 12\nOK\n$ etcdctl del bus\n1";
    assert_eq!(results(block), "matches matches");
}

#[test]
fn go_statement_in_a_shell_block_is_not_a_command() {
    assert_eq!(results("head := queue.Peek()"), "");
}
