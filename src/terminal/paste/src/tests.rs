//! Tests the splitting and rewriting of pasted text, on a wide range of inputs.

use super::*;
use units::Rng;

/// Returns the rewritten commands in `text`, after asserting that the pieces cover every line
/// exactly once.
fn parsed_commands(text: &str) -> Vec<String> {
    let pieces = parse_paste(text);
    let piece_texts: Vec<&str> = pieces.iter().map(|piece| piece.text.as_str()).collect();
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!(
        piece_texts.join("\n"),
        lines.join("\n"),
        "each line stands once"
    );
    let mut index = 0;
    let mut found = Vec::new();
    for piece in pieces {
        assert_eq!(piece.line, index, "pieces follow each other");
        index += piece.lines;
        if let PieceKind::Command(command) = piece.part {
            found.push(command.line);
        }
    }
    assert_eq!(index, lines.len());
    found
}

fn first_command(text: &str) -> Command {
    let found = parse_paste(text)
        .into_iter()
        .find_map(|piece| match piece.part {
            PieceKind::Command(command) => Some(command),
            PieceKind::Output | PieceKind::Aside => None,
        });
    found.unwrap_or_else(|| panic!("{text} has a command"))
}

fn shuffle<T>(rng: &mut Rng, items: &mut [T]) {
    for end in (1..items.len()).rev() {
        items.swap(end, random_index(rng, end + 1));
    }
}

fn random_index(rng: &mut Rng, count: usize) -> usize {
    usize::try_from(rng.below(count as u64)).expect("the index is less than a usize count")
}

const CLEAN_COMMANDS: [&str; 16] = [
    "export ETCDCTL_API=3",
    "put a 1",
    "get a",
    "ID=$(etcdctl lease grant 30 | awk '{print $2}')",
    "etcdctl put k v --lease=$ID",
    "f() { etcdctl put \"$1\" x; }",
    "f one",
    "sim kill infra1",
    "[ \"$ID\" = 1 ] && echo yes",
    "for i in 1 2 3\ndo\n  etcdctl put key$i value$i\n\ndone",
    "cat > f <<'EOF'\netcdctl get a\n\n$ b\nEOF",
    "etcdctl put text \"line one\nline two\"",
    "etcdctl get a && \\\n  etcdctl get b",
    "etcdctl put 名字 '张三，“李四”　–'",
    "etcdctl put html '&amp; stays'",
    "curl -N http://localhost:2379/v3/watch -d '{\"create_request\": {}}' &",
];

#[test]
fn clean_script_is_left_unchanged() {
    let mut rng = Rng::new(7);
    for _ in 0..50 {
        let mut expected = CLEAN_COMMANDS.to_vec();
        shuffle(&mut rng, &mut expected);
        // The function must be defined before it is called.
        expected.insert(0, "f() { echo; }");
        for separator in ["\n", "\n\n", "\n# so it goes\n"] {
            assert_eq!(parsed_commands(&expected.join(separator)), expected);
        }
    }
    for line in CLEAN_COMMANDS.into_iter().filter(|text| *text != "f one") {
        let Command { changes, typed, .. } = first_command(line);
        assert!(
            changes.is_empty() && typed.is_empty(),
            "{line}: {changes:?}"
        );
    }
}

/// The commands of a sample terminal session, each with its output.
const SESSION: [(&str, &str); 7] = [
    ("etcdctl put foo bar", "OK"),
    ("etcdctl get foo", "foo\nbar"),
    ("etcdctl get --prefix f", "foo\nbar\nfort\nput me here"),
    (
        "etcdctl lease grant 60",
        "lease 32695410dcc0ca06 granted with TTL(60s)",
    ),
    ("etcdctl del foo", "1"),
    ("etcdctl get foo -w json", "{\n  \"count\": 1\n}"),
    (
        "etcdctl endpoint health",
        "127.0.0.1:2379 is healthy: successfully committed",
    ),
];

const PROMPTS: [&str; 20] = [
    "$ ",
    "# ",
    "% ",
    "❯ ",
    "➜  ~ ",
    "➜  etcd git:(main) ✗ ",
    "root@host:/# ",
    "/ # ",
    "~ $ ",
    "[user@host dir]$ ",
    "[root@node1 ~]# ",
    "user@host:~/x$ ",
    "(base) user@host:~$ ",
    "user@mac ~ % ",
    "C:\\>",
    "C:\\Users\\x> ",
    "PS> ",
    "PS C:\\x> ",
    "bash-5.1$ ",
    "node1$ ",
];

#[test]
fn lines_with_a_prompt_are_commands_and_the_rest_is_output() {
    let mut rng = Rng::new(11);
    for prompt in PROMPTS {
        for _ in 0..10 {
            let mut lines = SESSION.to_vec();
            shuffle(&mut rng, &mut lines);
            let text = lines
                .iter()
                .map(|(line, out)| format!("{prompt}{line}\n{out}\n"));
            let expected: Vec<&str> = lines.iter().map(|line| line.0).collect();
            let text: String = text.collect();
            assert_eq!(parsed_commands(&text), expected, "{text}");
            let outputs = parse_paste(&text)
                .into_iter()
                .filter(|piece| piece.part == PieceKind::Output);
            let outputs: Vec<String> = outputs.map(|output| output.text).collect();
            let expected_outputs: Vec<&str> = lines.iter().map(|line| line.1).collect();
            assert_eq!(outputs, expected_outputs, "{text}");
        }
    }
}

#[test]
fn output_is_recognized_in_text_without_prompts() {
    let text = SESSION.map(|(line, out)| format!("{line}\n{out}\n"));
    assert_eq!(
        parsed_commands(&text.concat()),
        SESSION.map(|(line, _)| line)
    );
}

#[test]
fn line_numbers_are_removed() {
    for separator in [" ", ": ", ". ", "| ", ") ", "\t", " | "] {
        let lines = [
            "etcdctl put a 1",
            "for i in 1 2; do",
            "  put k$i $i",
            "done",
        ];
        let text = lines
            .iter()
            .enumerate()
            .map(|(index, line)| format!("{:>2}{separator}{line}\n", index + 9));
        let expected = [lines[0].to_owned(), lines[1..].join("\n")];
        assert_eq!(
            parsed_commands(&text.collect::<String>()),
            expected,
            "{separator:?}"
        );
    }
    assert_eq!(
        first_command("  501  etcdctl put a 1").changes,
        [Change::Number]
    );
}

#[test]
fn wrappers_certificates_and_program_paths_are_removed() {
    let get = "etcdctl get / --prefix";
    let wrappers = [
        "docker exec etcd ",
        "docker exec -it -e ETCDCTL_API=3 etcd ",
        "docker compose exec -T etcd ",
        "docker-compose -f a.yml exec etcd ",
        "podman exec -ti etcd ",
        "nerdctl exec etcd ",
        "crictl exec -i -t 0af1 ",
        "kubectl exec etcd-0 -- ",
        "kubectl -n x exec -it etcd-0 -c etcd -- ",
        "kubectl exec -it etcd-0 -n kube-system -- ",
        "sudo ",
        "sudo -E ",
        "sudo -u etcd ",
        "ssh -p 22 root@host ",
        "sudo docker exec etcd ",
        "ETCDCTL_API=3 ",
    ];
    let certificates = " --cacert=/a --cert /b --key=/c --insecure-skip-tls-verify";
    for wrapper in wrappers {
        let Command { line, changes, .. } = first_command(&format!("{wrapper}{get}"));
        assert_eq!(line, get, "{wrapper}");
        assert!(!changes.is_empty());
        let inner = format!("ETCDCTL_API=3 ./etcdctl{certificates} get / --prefix");
        assert_eq!(
            first_command(&format!("{wrapper}{inner}")).line,
            get,
            "{wrapper}"
        );
        if wrapper.ends_with("-- ") || wrapper.starts_with("docker") {
            assert_eq!(
                first_command(&format!("{wrapper}/bin/sh -c \"{inner}\"")).line,
                get,
                "{wrapper}"
            );
            assert_eq!(
                first_command(&format!("{wrapper}sh -c '{inner}'")).line,
                get,
                "{wrapper}"
            );
        }
        // An argument that ends with a slash must not be mistaken for the path of a shell.
        let prefix_get = "etcdctl get --prefix /app/";
        assert_eq!(
            first_command(&format!("{wrapper}{prefix_get}")).line,
            prefix_get,
            "{wrapper}"
        );
        let within = format!("N=$({wrapper}{get} | wc -l); echo $N");
        // The shell sends this command to the member that the wrapper names.
        let kept = if wrapper.contains("etcd-0") {
            wrapper
        } else {
            ""
        };
        assert_eq!(
            first_command(&within).line,
            format!("N=$({kept}{get} | wc -l); echo $N"),
            "{wrapper}"
        );
    }
    for path in [
        "./etcdctl",
        "/usr/local/bin/etcdctl",
        "etcdctl.exe",
        ".\\etcdctl.exe",
    ] {
        assert_eq!(
            first_command(&format!("{path} get a")).line,
            "etcdctl get a"
        );
    }
}

#[test]
fn typographic_characters_and_html_entities_become_ascii() {
    let table = [
        (
            "etcdctl put a “hello world”",
            "etcdctl put a \"hello world\"",
        ),
        ("etcdctl put a ‘b c’", "etcdctl put a 'b c'"),
        (
            "etcdctl put a “say \"hi\"”",
            "etcdctl put a \"say \\\"hi\\\"\"",
        ),
        (
            "etcdctl get a –prefix —limit=1 –w json",
            "etcdctl get a --prefix --limit=1 -w json",
        ),
        ("etcdctl get a ––keys–only", "etcdctl get a --keys-only"),
        ("etcdctl\u{3000}get\u{a0}a\u{200b}", "etcdctl get a"),
        ("\u{feff}\u{1b}[32metcdctl\u{1b}[0m get a", "etcdctl get a"),
        (
            "etcdctl put a 1 &amp;&amp; get a &gt; f",
            "etcdctl put a 1 && get a > f",
        ),
        (
            "curl localhost:2379/v3/kv/put -d '{&quot;key&quot;: 1}'",
            "curl localhost:2379/v3/kv/put -d '{\"key\": 1}'",
        ),
        (
            "curl localhost:2379/v3/kv/put -d '{“key”: 1}'",
            "curl localhost:2379/v3/kv/put -d '{\"key\": 1}'",
        ),
        ("etcdctl put a don’t", "etcdctl put a don’t"),
    ];
    for (pasted, plain) in table {
        let command = first_command(pasted);
        assert_eq!(command.line, plain, "{pasted}");
        assert_eq!(command.changes.is_empty(), pasted == plain, "{pasted}");
    }
}

#[test]
fn interactive_txn_and_watch_lines_become_standard_input() {
    let expected = "value(\"a\") = \"b\"\n\ndel a\n\nput a c\n\nEOF";
    let lines = "value(\"a\") = \"b\"\n\ndel a\n\nput a c\n";
    let with_headings = "compares:\nvalue(\"a\") = \"b\"\n\n\
                  success requests (get, put, delete):\ndel a\n\n\
                  failure requests (get, put, delete):\nput a c\n";
    for lines in [lines, with_headings] {
        for before in [
            "$ etcdctl txn -i\n",
            "etcdctl txn --interactive\n",
            "etcdctl txn -i\n\n",
        ] {
            let text = format!("{before}{lines}\nSUCCESS\n\n1\n");
            let command = first_command(&text);
            assert!(
                command.line.ends_with(&format!("<<'EOF'\n{expected}")),
                "{text}{}",
                command.line
            );
            assert_eq!(parsed_commands(&text).len(), 1, "{text}");
        }
    }
    let watch = first_command("$ etcdctl watch -i\n$ watch foo\nwatch zoo\nPUT\nfoo\nbar\n");
    assert_eq!(watch.typed, ["watch foo", "watch zoo"]);
    let closed =
        first_command("etcdctl txn <<EOF\nvalue(\"n\") = \"0\"\n\nput n 1\n\nget n\nEOF\n");
    assert_eq!(closed.changes, [Change::ClosingLine]);
    assert!(closed.line.ends_with("get n\n\nEOF"));
}

#[test]
fn commands_that_run_until_interrupted_are_detected() {
    let endless = [
        "etcdctl watch a",
        "etcdctl --endpoints=$E watch --prefix a",
        "etcdctl lock l",
        "etcdctl elect e me",
        "etcdctl lease keep-alive 12ab",
        "curl -N http://localhost:2379/v3/watch -d '{}'",
        "while true; do etcdctl put a 1; done",
    ];
    let finite = [
        "etcdctl watch a &",
        "etcdctl lock l etcdctl put a 1",
        "etcdctl lease keep-alive --once 12ab",
        "etcdctl get watch",
        "while true; do etcdctl put a 1 || break; done",
        "etcdctl put watch 1",
        "curl -N http://localhost:2379/v3/watch -d '{}' >/dev/null 2>&1 &",
    ];
    assert!(endless.iter().all(|text| first_command(text).holds));
    let misdetected: Vec<_> = finite
        .iter()
        .filter(|text| first_command(text).holds)
        .collect();
    assert!(misdetected.is_empty(), "{misdetected:?}");
}

#[test]
fn prose_and_setup_commands_are_skipped() {
    let text = "etcd is a distributed key value store.\nWrite a key first:\n\n\
                \x20   etcdctl put a 1\n\n\
                1. 读出来：\netcdctl get a\na\n1\n\nwget https://example.org/etcd.tar.gz\ncd etcd\n\
                sudo systemctl start etcd\ndocker exec -it etcd sh\n```\n# etcdctl del a\n\
                etcdctl lease timetolive <ID>\nMEMBER=<id of the dead member>\n\
                etcd --name infra4 --initial-cluster-state existing &\n";
    let expected = [
        "etcdctl put a 1",
        "etcdctl get a",
        "etcdctl lease timetolive <ID>",
        "MEMBER=<id of the dead member>",
        "sim start infra4",
    ];
    assert_eq!(parsed_commands(text), expected);
}

#[test]
fn long_quoted_value_stays_one_command() {
    for (quote, line) in [("'", r#"{"a": {"b": 1}},"#), ("\"", r#"{\"a\": 1},"#)] {
        let value = format!("{line}\n").repeat(3_000);
        let put = format!("etcdctl put k {quote}[\n{value}]{quote}");
        assert!(parsed_commands(&format!("{put}\netcdctl get k")) == [&put, "etcdctl get k"]);
    }
}

#[test]
fn long_transaction_keeps_all_its_requests() {
    let requests = "put a 1\n".repeat(1_000);
    let commands = parsed_commands(&format!("etcdctl txn -i\n\n{requests}\n\netcdctl get a"));
    assert_eq!(commands.len(), 2);
    assert_eq!(commands[0].matches("put a 1").count(), 1_000);
}

/// Every line opens a construct that is never closed, which must not make parsing hang.
#[test]
fn parsing_thousands_of_unclosed_constructs_terminates() {
    for line in ["echo $( '", "if { ("] {
        let text = format!("{line}\n").repeat(2_000);
        assert_eq!(text.lines().count(), 2_000);
        parsed_commands(&text);
    }
}

#[test]
fn text_that_takes_too_long_to_split_never_runs_a_loop_body_alone() {
    let body = "  etcdctl put some/long/prefix/$i value\n".repeat(250);
    let commands = parsed_commands(&format!("for i in 1 2; do\n{body}done\n").repeat(6));
    let (last, loops) = commands.split_last().expect("there are commands");
    assert!(last.contains("at most 4 MB"), "{last}");
    assert!(!loops.is_empty() && loops.iter().all(|line| line.ends_with("done")));
}

#[test]
fn every_command_of_a_long_script_is_rewritten() {
    let script = |command: &str| vec![command; 400].join("; ");
    assert_eq!(
        parsed_commands(&script("./etcdctl --cacert=ca.pem put a b")),
        [script("etcdctl put a b")]
    );
}

const FUZZ_FRAGMENTS: [&str; 58] = [
    "$ ",
    "# ",
    "> ",
    "etcdctl ",
    "get a",
    "txn -i",
    "watch -i",
    "<<EOF",
    "EOF",
    "'",
    "\"",
    "“",
    "”",
    "\\",
    "\n",
    "\n",
    "\n\n",
    "`",
    "$(",
    ")",
    "{",
    "}",
    "do",
    "done",
    "for i in",
    "&amp;",
    "—",
    "\u{1b}[",
    "1. ",
    "2 ",
    "docker exec ",
    "sh -c ",
    "--",
    "=",
    "<",
    ">",
    "名字",
    "\u{3000}",
    "alias x='",
    "https://",
    "compares:",
    "success requests:",
    "etcd --name ",
    "➜ ",
    "└─$ ",
    "~/x\n",
    "heredoc> ",
    "<Enter>",
    "C:\\>",
    "PS",
    "@",
    "[",
    "]",
    ";",
    "&",
    "|",
    "curl ",
    "$((",
];

/// For any input, parsing must not panic and every line must belong to exactly one piece.
#[test]
fn random_text_is_parsed_without_panics_or_lost_lines() {
    let mut rng = Rng::new(3);
    for _ in 0..200 {
        let length = random_index(&mut rng, 40);
        let text: String = (0..length)
            .map(|_| FUZZ_FRAGMENTS[random_index(&mut rng, FUZZ_FRAGMENTS.len())])
            .collect();
        parsed_commands(&text);
        let lines = parse_code_block(&text, false)
            .iter()
            .map(|piece| piece.lines)
            .sum::<usize>();
        assert_eq!(lines, text.lines().count(), "{text}");
    }
}

#[test]
fn pasted_program_input_drops_prompts_and_rejects_shell_commands() {
    let given = [
        ("$ watch foo\nwatch zoo\n", "watch foo\nwatch zoo\n"),
        ("secret\nsecret\n", "secret\nsecret\n"),
        (
            "compares:\nmod(\"k\") > \"0\"\n\nsuccess requests (get, put, del):\nget k\n\n\
             failure requests (get, put, del):\n\n",
            "mod(\"k\") > \"0\"\n\nget k\n\n\n",
        ),
    ];
    for (pasted, expected) in given {
        assert_eq!(clean_program_input(pasted).as_deref(), Some(expected));
    }
    assert_eq!(
        clean_program_input("etcdctl user grant-role root root\n"),
        None
    );
}

#[test]
fn heredoc_with_continuation_prompts_is_one_command() {
    let text = "$ cat > f <<EOF\n> a\n> $ b\n> EOF\n$ cat f\na\n$ b\n";
    assert_eq!(
        parsed_commands(text)[..2],
        ["cat > f <<EOF\na\n$ b\nEOF", "cat f"]
    );
}

#[test]
fn command_with_an_or_exit_guard_is_never_skipped() {
    for guarded in [
        "tar czf b.tgz b.db || exit 1",
        "cd /backup || exit",
        "logger saved || { echo failed; exit 1; }",
    ] {
        let text = format!("etcdctl put a 1\n{guarded}\netcdctl del a");
        assert_eq!(parsed_commands(&text), text.lines().collect::<Vec<_>>());
    }
}

#[test]
fn every_command_after_set_errexit_is_kept() {
    let text =
        "set -euo pipefail\nmkdir backup\ngzip b.db\ntar cf b.tar b.db\nexit 1\netcdctl del a";
    assert_eq!(parsed_commands(text), text.lines().collect::<Vec<_>>());
}
