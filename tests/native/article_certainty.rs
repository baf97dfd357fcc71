//! `check` reports a command only if it understood the command and everything that it depends on. What it
//! does not check, it counts.

use crate::{article_conventions::results, cli::workspace::Workspace};

/// Returns the exit code and the output of `etcdscope check`.
pub(crate) fn report(flags: &str, article: &str) -> (i32, String) {
    let command =
        format!("cat > a.md <<'ARTICLE'\n{article}\nARTICLE\netcdscope check {flags} a.md");
    let output = Workspace::new().run(&command);
    (output.code, output.stdout)
}

#[test]
fn only_commands_that_depend_on_a_skipped_one_are_not_checked() {
    let wrong_reads = "$ etcdctl get bus\nbus\n13\n$ etcdctl get tram\ntram\n5";
    let puts = "$ etcdctl put bus 12\n$ etcdctl put tram 4";
    for (between, expected) in [
        ("$ etcdctl put bus <number>", "skipped skipped differs"),
        (
            "$ etcdctl put bus $(cat number.txt)",
            "skipped skipped differs",
        ),
        (
            "$ etcdctl put bus 13 --lease=$UNKNOWN",
            "skipped skipped differs",
        ),
        ("$ ./renumber.sh", "skipped skipped skipped"),
        ("$ systemctl restart etcd", "skipped skipped skipped"),
        (
            "$ wget https://example.com/a.tgz",
            "skipped differs differs",
        ),
        ("$ kubectl get pods", "skipped differs differs"),
    ] {
        let block = format!("{puts}\n{between}\n{wrong_reads}");
        assert_eq!(results(&block), format!("ran ran {expected}"), "{between}");
    }
}

#[test]
fn write_after_a_skipped_command_is_checked_again() {
    let start = "$ etcdctl put bus 11\n$ ./renumber.sh\n$ etcdctl put line/bus 12\n$ etcdctl put line/tram 4";
    for (shown, expected) in [
        ("line/bus\n13\nline/tram\n4", "differs"),
        ("line/tram\n4", "differs"),
        ("line/bus\n12\nline/ferry\n1\nline/tram\n4", "skipped"),
    ] {
        let block = format!("{start}\n$ etcdctl get line/ --prefix\n{shown}");
        assert_eq!(
            results(&block),
            format!("ran skipped ran ran {expected}"),
            "{shown}"
        );
    }
    let wrong_flag = format!("{start}\n$ etcdctl get line/ --prefx");
    assert!(!results(&wrong_flag).ends_with("skipped"));
}

#[test]
fn uncertain_variable_makes_what_is_written_with_it_uncertain() {
    let block = "$ etcdctl put bus 11\n$ N=$(depot-tool next)\n$ etcdctl put bus line-$N\nOK\n$ etcdctl get bus\nbus\nline-7";
    assert_eq!(results(block), "ran skipped matches skipped");
}

#[test]
fn one_cause_gives_one_finding() {
    let uses = "$ etcdctl user get ann\nUser: ann\nRoles:\n".repeat(5);
    let (code, text) = report(
        "",
        &format!("```\n$ etcdctl user add ann:a --no-such\n{uses}```"),
    );
    let lines: Vec<&str> = text
        .lines()
        .filter(|line| line.starts_with("a.md:"))
        .collect();
    assert_eq!((code, lines.len()), (1, 4), "{text}");
    assert!(
        lines[0].starts_with("a.md:2: ") && lines[0].contains("cannot run"),
        "{text}"
    );
    assert!(
        lines[1].ends_with("depends on line 2 (also lines 6, 9, 12, 15)"),
        "{text}"
    );
    assert_eq!(lines[2], "a.md: not checked: 5 of 6 commands");
}

#[test]
fn command_or_output_that_is_not_understood_is_not_reported() {
    for block in [
        "$ etcdctl compaction REVISION",
        "$ etcdctl watch",
        "$ etcdctl put bus 12 -w json\n{\"header\":{\"cluster_id\":xxx}}",
        "$ etcdctl member list\n8e9e05c52164694d, started, depot, http://10.0.0.1:2380, http://10.0.0.1:2379",
        "$ etcdctl member promote 8e9e05c52164694d",
        "$ etcdctl check perf --load=xl",
        "$ etcdctl get bus | diff -y - /dev/null\nbus <",
        "mkdir depot\ncd depot",
    ] {
        assert_eq!(results(block), "skipped", "{block}");
    }
    let compacted = "$ etcdctl put bus 11\n$ etcdctl put bus 12\n$ etcdctl get bus --rev=2\n\
        Error: etcdserver: mvcc: required revision has been compacted";
    assert_eq!(results(compacted), "ran ran differs");
    let setting = "# The server has --auto-compaction-retention=1s.";
    assert_eq!(
        results(&format!("{setting}\n{compacted}")),
        "ran ran skipped"
    );
}

#[test]
fn every_line_like_an_etcd_command_is_counted_and_fails_a_strict_check() {
    let put = "```sh\netcdctl put bus 12\n```\n\n";
    assert_eq!(report("--strict", put).0, 0);
    for other in [
        "```yaml\ncommand: etcdctl get bus\n```",
        "```python\nrun(\"etcdctl get bus\")\n```",
        "```sh\netcdctl get [options] KEY\n```",
        "```sh\netcdctl get <key>\n```",
        "$ etcdctl get bus\n\nThat was all.",
    ] {
        let (code, text) = report("", &format!("{put}{other}"));
        assert!(
            code == 0 && text.contains("not checked: 1 of 2 commands"),
            "{other}\n{text}"
        );
        assert_eq!(report("--strict", &format!("{put}{other}")).0, 1, "{other}");
    }
}

#[test]
fn go_program_fails_only_if_real_go_would_reject_it() {
    let program = |imports: &str, body: &str| {
        format!(
            "```sh\netcdctl put bus 12\n```\n\n```go\npackage main\n\nimport (\n\t{imports}\n\
             \tclientv3 \"go.etcd.io/etcd/client/v3\"\n)\n\nfunc main() {{\n\tclientv3.WithPrefix()\n\t{body}\n}}\n```\n"
        )
    };
    let helper = "\n```go\nfunc connect() {\n}\n```";
    for (article, code, phrase) in [
        (program("", "unused := 1"), 1, "declared and not used"),
        (program("", "connect()"), 1, "undefined: connect"),
        (program("", "connect()") + helper, 0, "not checked"),
        (program("", "unused := 1\n\t// ..."), 0, "not checked"),
        (program("\"net/http\"", "http.Get(\"\")"), 0, "not checked"),
    ] {
        let (actual, text) = report("", &article);
        assert!(actual == code && text.contains(phrase), "{article}\n{text}");
    }
}

#[test]
fn correct_articles_in_loose_styles_pass() {
    for article in [
        // A write in prose, through an alias.
        "```\n$ etcdctl put bus 1\n```\nThen run `e put bus 2`.\n```\n$ etcdctl get bus\nbus\n2\n```",
        // A watch's events after a write in another terminal.
        "```\n$ etcdctl watch bus\n# terminal 2\n$ etcdctl put bus 1\n# terminal 1\nPUT\nbus\n1\n```",
        // A file that the author already had.
        "```\n$ etcdctl put bus 1\n$ echo A=1 >> /etc/etcd.conf\n$ cat /etc/etcd.conf\nPORT=2379\nA=1\n```",
        "```\netcdctl del a\netcdctl put a 1\netcdctl get a -w json | jq .header.revision\netcdctl put a 2\netcdctl get a -w json | jq .header.revision\n```\nOutput:\n```\n2\n3\n```",
        // One block of output, without the writes' OK.
        "```\netcdctl put bus 1\netcdctl get bus\netcdctl put bus 2\netcdctl get bus\n```\nOutput:\n```\nbus\n1\nbus\n2\n```",
    ] {
        let (code, output) = report("", article);
        assert_eq!(code, 0, "{output}");
    }
}

#[test]
fn mistakes_in_loose_styles_are_found() {
    for (article, expected) in [
        (
            "# Put\n`etcdctl put bus 1`\n# Get\n`etcdctl get bus`\n\nOutput:\n`bus`\n`2`",
            "the article:  2",
        ),
        (
            "```\n$ etcdctl watch bus\n# terminal 2\n$ etcdctl put bus 1\n# terminal 1\nPUT\nbus\n2\n```",
            "the article:  2",
        ),
        ("```\n$ etcdctl member list --zzz\n...\n```", "--zzz"),
    ] {
        let (code, output) = report("", article);
        assert!(code == 1 && output.contains(expected), "{output}");
    }
}

#[test]
fn transcript_outside_a_code_block_is_counted() {
    let (_, output) = report(
        "",
        "```\netcdctl put a 1\n```\nme@box:~$ etcdctl get a\na\n1",
    );
    assert!(output.contains("not checked: 1 of 2 commands"), "{output}");
}
