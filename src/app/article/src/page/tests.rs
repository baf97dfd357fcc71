//! Checks what options, waits and blocks of Go mean, by running small posts.

use super::*;
use crate::{ArticleChecker, SkipReason, Verdict};
use units::Release;

const GRANT: &str = "```console
$ etcdctl lease grant 30
lease 694d77aa9e38260f granted with TTL(30s)
$ etcdctl put --lease=694d77aa9e38260f a 1
OK
```\n";
const EXPIRED: &str = "$ etcdctl get a
$ etcdctl lease timetolive 694d77aa9e38260f
lease 694d77aa9e38260f already expired
```\n";
const PROGRAM: &str = r#"```go
package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:2379"}})
	ctx := context.Background()
	events := cli.Watch(ctx, "go")
	lease, _ := cli.Grant(ctx, 5)
	cli.Put(ctx, "go", "up", clientv3.WithLease(lease.ID))
	fmt.Println((<-events).Events[0].Type)
	fmt.Println((<-events).Events[0].Type)
}
```
"#;

fn check(text: &str) -> ArticleChecker {
    let mut checker = ArticleChecker::new(text, Release::default());
    while checker.run_steps(10_000) {}
    checker
}

fn output(checker: &ArticleChecker, step: usize) -> String {
    checker.runs[step].output.join("\n")
}

fn assert_matches(checker: &ArticleChecker, step: usize) {
    let verdict = checker.verdict(step);
    assert!(
        matches!(verdict, Verdict::Equal(_)),
        "{verdict:?}: {}",
        output(checker, step)
    );
}

#[test]
fn wait_option_passes_time_before_its_block() {
    let checker = check(&format!(
        "{GRANT}```console\n# etcdscope: wait=31\n{EXPIRED}"
    ));
    assert_eq!(checker.article.steps[2].title(), "sleep 31");
    assert_eq!(output(&checker, 3), "");
    assert_matches(&checker, 4);
}

#[test]
fn invalid_options_are_reported_with_their_line() {
    let checker = check(
        "```sh\n# etcdscope: wait=soon veiw=store clock=on clock=running\netcdctl get a\n```",
    );
    let expected = [
        Advice::InvalidWait("soon".into()),
        Advice::UnknownOption("veiw".into()),
        Advice::UnknownOption("clock=on".into()),
    ];
    assert_eq!(checker.advice(), expected.map(|advice| (1, advice)));
}

#[test]
fn mentioned_expiry_comes_before_a_get_without_output() {
    let checker = check(&format!(
        "{GRANT}After 30 seconds, it is gone:\n```console\n{EXPIRED}"
    ));
    assert_eq!(output(&checker, 2), "");
    assert_matches(&checker, 3);
}

#[test]
fn waiting_sentence_describes_the_sleep_in_its_block() {
    let run = |commands: &str| {
        check(&format!(
            "{GRANT}Wait for the lease to expire.\n```sh\n{commands}\n```"
        ))
    };
    for sleep in ["sleep 31", "etcdctl watch b & sleep 31"] {
        let attach = format!("etcdctl put --lease=694d77aa9e38260f b 1\n{sleep}");
        assert_eq!(output(&run(&attach), 2), "OK", "{sleep}");
    }
    assert_eq!(output(&run("etcdctl get a\nsleep 1"), 2), "");
}

#[test]
fn missing_wait_is_reported_before_a_get_without_output() {
    let checker = check(&format!("{GRANT}```console\n{EXPIRED}"));
    let line = checker.article().steps[2].line;
    assert_eq!(checker.advice(), [(line, Advice::MissingWait(31))]);
    assert!(matches!(checker.verdict(3), Verdict::Different(_)));
}

#[test]
fn watch_that_needs_a_final_wait_gets_advice() {
    let checker = check(&format!(
        "{GRANT}```console\n$ etcdctl watch a\nDELETE\na\n```"
    ));
    assert!(matches!(
        checker.advice(),
        [(7, Advice::MissingFinalWait(30..=33))]
    ));
}

#[test]
fn advised_wait_comes_before_the_watch_s_separate_output() {
    let post = |wait: &str| {
        check(&format!(
            "{GRANT}```sh\netcdctl watch a\n```\n```sh\nsleep 5\n{wait}```\n\
             The watch prints:\n```\nDELETE\na\n```\n```sh\netcdctl put b 1\n```"
        ))
    };
    let checker = post("");
    let [(10, Advice::MissingFinalWait(seconds))] = checker.advice() else {
        panic!("{:?}", checker.advice());
    };
    let corrected = post(&format!("sleep {seconds}\n"));
    assert_eq!(corrected.advice(), []);
    assert_matches(&corrected, 2);
}

#[test]
fn go_statements_run_without_a_language_label() {
    let checker = check(
        "```\n_, err := cli.Put(ctx, \"a\", \"1\", clientv3.WithPrevKV())\nif err != nil {\n\tpanic(err)\n}\n```\n\
         ```\ncli.Put(ctx, \"b\", \"2\")\n```\n```\nclient.put(\"c\", \"3\")\n```\n\
         ```\n$ etcdctl get a d\na\n1\nb\n2\n```",
    );
    assert_eq!(checker.runs.len(), 3);
    assert_matches(&checker, 2);
}

#[test]
fn separate_watch_output_may_show_only_the_last_block_s_events() {
    let checker = check(
        "```sh\netcdctl watch a\n```\n```sh\netcdctl put a 1\n```\n```sh\netcdctl del a\n```\n\
         The watch shows:\n```\nDELETE\na\n```",
    );
    assert_matches(&checker, 0);
}

#[test]
fn keep_alive_renews_as_often_as_shown_and_then_stops() {
    let renewals = "lease 694d77aa9e38260f keepalived with TTL(30)\n".repeat(3);
    let checker = check(&format!(
        "{GRANT}```console\n$ etcdctl lease keep-alive 694d77aa9e38260f\n{renewals}^C\n$ sleep 31\n{EXPIRED}"
    ));
    assert_eq!(output(&checker, 2).matches("keepalived").count(), 3);
    assert_matches(&checker, 2);
    assert_matches(&checker, 5);
}

#[test]
fn run_option_replaces_a_docker_command() {
    let checker = check(
        "```console\n# etcdscope: members=5 run=\"etcdctl put a 1\"\n$ etcdctl get a\n\
         $ docker stop etcd1\netcd1\n$ etcdctl get a\na\n1\n```\n\
         ```sh\n# etcdscope: off\netcdctl del a\n```",
    );
    assert_eq!(checker.session().cluster().members.len(), 5);
    assert_eq!(output(&checker, 0), "");
    assert_matches(&checker, checker.runs.len() - 1);
}

#[test]
fn go_run_starts_the_program_above_and_waits_for_its_lease() {
    let checker = check(&format!(
        "{GRANT}{PROGRAM}```console\n$ go run .\nPUT\nDELETE\n$ etcdctl get a\na\n1\n```"
    ));
    assert_eq!(checker.article.outline(1).started_by, Some(2));
    assert!(!checker.runs[2].has_own_shell, "the program has exited");
    assert_matches(&checker, 2);
    assert_matches(&checker, 3);
}

#[test]
fn endless_go_program_does_not_use_up_a_lease() {
    let ticker = "```go\nfunc Tick() {\n\tvar _ clientv3.KV\n\tfor {\n\t\ttime.Sleep(time.Second)\n\t}\n}\n```\n";
    let checker = check(&format!(
        "{GRANT}{ticker}```console\n$ etcdctl get a\na\n1\n```"
    ));
    assert_eq!(checker.verdict(2), Verdict::Ran);
    assert_matches(&checker, 3);
}

#[test]
fn go_statements_call_a_function_from_an_earlier_block() {
    let checker = check(
        "```go\nfunc Save(key string) {\n\tcli.Put(ctx, key, \"1\", clientv3.WithPrevKV())\n```\n\
         ```go\nstore.Save(\"b\")\n```\n```go\nmissing.Call()\n```\n```console\n$ etcdctl get b\nb\n1\n```",
    );
    assert!(matches!(
        checker.skip_reason(2),
        Some(SkipReason::GoDoesNotCompile(_))
    ));
    assert_matches(&checker, 3);
}

#[test]
fn go_blocks_continue_each_other_and_none_is_left_out() {
    let blocks = [
        "conn, err := clientv3.New(clientv3.Config{Endpoints: []string{\"localhost:2379\"}})\ndefer conn.Close()",
        "store := clientv3.NewKV(conn)",
        "func Count() {\n\t_, err = store.Put(ctx, \"bus\", \"1\")\n}",
        "Count()",
        "go func() {\n\tstore.Put(ctx, \"tram\", \"2\")\n}()",
    ];
    let fenced = |code: &str| format!("```go\n{code}\n```\n");
    let checker = check(&format!(
        "{}```console\n$ etcdctl get --from-key a\nbus\n1\ntram\n2\n```\n{}{}",
        blocks.map(fenced).concat(),
        fenced("for _, stop := range stops {\n}"),
        fenced("var depot *clientv3.Client\ndepot.Get(ctx, \"bus\")"),
    ));
    assert_matches(&checker, 5);
    assert_eq!(checker.session().cluster().revision, 3);
    assert!(matches!(
        checker.skip_reason(6),
        Some(SkipReason::GoDoesNotCompile(_))
    ));
    assert!(matches!(
        checker.skip_reason(7),
        Some(SkipReason::GoLacksSetup(_))
    ));
}

#[test]
fn go_block_may_use_helpers_that_later_blocks_declare() {
    let checker = check(
        "```go\ntype Depot struct{ kv clientv3.KV }\nfunc Open() { (&Depot{cli}).park() }\n```\n\
         ```go\nfunc (d *Depot) park() { d.kv.Put(ctx, name(), \"1\") }\n```\n\
         ```go\nfunc name() string { return \"bus\" }\n```\n```go\nOpen()\n```\n\
         ```go\nfunc (kv *kv) Put(key string) { kv.remote.Do(key) }\n```\n\
         ```console\n$ etcdctl get bus\nbus\n1\n```",
    );
    assert_matches(&checker, 5);
    assert_eq!(checker.session().cluster().revision, 2);
}

#[test]
fn outline_has_the_rows_and_the_block_of_sample_output() {
    let article = Article::parse(&format!(
        "{GRANT}```sh\netcdctl get a\n```\nIt prints:\n```\na\n1\n```"
    ));
    assert_eq!(article.outline(0).samples, [(0, 1..2), (1, 3..4)]);
    assert_eq!(article.outline(1).output_block, Some(3));
}

#[test]
fn embedded_lesson_or_figure_is_not_sample_output() {
    for option in ["lesson=partition goto=2", "figure=lease"] {
        let article = Article::parse(&format!(
            "```sh\netcdctl get a\n```\n```\n# etcdscope: {option}\n```"
        ));
        assert_eq!(article.outline(0).output_block, None, "{option}");
        assert!(article.steps[0].printed.is_empty(), "{option}");
    }
}

#[test]
fn only_background_jobs_are_redirected() {
    for (line, expected) in [
        (
            "etcdctl watch a & PID=$!",
            Some("etcdctl watch a  >>f 2>&1 & PID=$!"),
        ),
        ("(a >x & b) &", Some("(a >x & b)  >>f 2>&1 &")),
        ("a && b", None),
        ("a 'x & y' \\& # &", None),
        ("a >log &", None),
        ("a &>log", None),
    ] {
        assert_eq!(redirect_job(line, "f").as_deref(), expected, "{line}");
    }
}
