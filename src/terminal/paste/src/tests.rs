//! Copied texts of many kinds, and what is made of them.

use super::*;
use units::Rng;

/// The commands of a text, as they run.
fn commands(text: &str) -> Vec<String> {
    let pieces = read(text);
    let whole: Vec<&str> = pieces.iter().map(|piece| piece.text.as_str()).collect();
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!(whole.join("\n"), lines.join("\n"), "each line stands once");
    let mut at = 0;
    let mut found = Vec::new();
    for piece in pieces {
        assert_eq!(piece.line, at, "pieces follow each other");
        at += piece.lines;
        if let Part::Command(command) = piece.part {
            found.push(command.line);
        }
    }
    assert_eq!(at, lines.len());
    found
}

fn one(text: &str) -> Command {
    let found = read(text).into_iter().find_map(|piece| match piece.part {
        Part::Command(command) => Some(command),
        Part::Output | Part::Aside => None,
    });
    found.unwrap_or_else(|| panic!("{text} has a command"))
}

fn shuffle<T>(rng: &mut Rng, all: &mut [T]) {
    for end in (1..all.len()).rev() {
        all.swap(end, place(rng, end + 1));
    }
}

fn place(rng: &mut Rng, count: usize) -> usize {
    usize::try_from(rng.below(count as u64)).expect("smaller than a count")
}

const CLEAN: [&str; 16] = [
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
fn a_clean_script_goes_through_unchanged() {
    let mut rng = Rng::new(7);
    for _ in 0..50 {
        let mut wanted = CLEAN.to_vec();
        shuffle(&mut rng, &mut wanted);
        // A function stands before its use.
        wanted.insert(0, "f() { echo; }");
        for blanks in ["\n", "\n\n", "\n# so it goes\n"] {
            assert_eq!(commands(&wanted.join(blanks)), wanted);
        }
    }
    for line in CLEAN.into_iter().filter(|text| *text != "f one") {
        let Command { changes, typed, .. } = one(line);
        assert!(
            changes.is_empty() && typed.is_empty(),
            "{line}: {changes:?}"
        );
    }
}

/// Lines of a session with what they print.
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
fn any_prompt_is_known_and_lines_without_one_are_output() {
    let mut rng = Rng::new(11);
    for prompt in PROMPTS {
        for _ in 0..10 {
            let mut lines = SESSION.to_vec();
            shuffle(&mut rng, &mut lines);
            let text = lines
                .iter()
                .map(|(line, out)| format!("{prompt}{line}\n{out}\n"));
            let wanted: Vec<&str> = lines.iter().map(|line| line.0).collect();
            let text: String = text.collect();
            assert_eq!(commands(&text), wanted, "{text}");
            let outputs = read(&text)
                .into_iter()
                .filter(|piece| piece.part == Part::Output);
            let outputs: Vec<String> = outputs.map(|output| output.text).collect();
            let printed: Vec<&str> = lines.iter().map(|line| line.1).collect();
            assert_eq!(outputs, printed, "{text}");
        }
    }
}

#[test]
fn output_is_known_without_a_prompt() {
    let text = SESSION.map(|(line, out)| format!("{line}\n{out}\n"));
    assert_eq!(commands(&text.concat()), SESSION.map(|(line, _)| line));
}

#[test]
fn numbers_in_front_are_no_part_of_a_line() {
    for sign in [" ", ": ", ". ", "| ", ") ", "\t", " | "] {
        let lines = [
            "etcdctl put a 1",
            "for i in 1 2; do",
            "  put k$i $i",
            "done",
        ];
        let text = lines
            .iter()
            .enumerate()
            .map(|(at, line)| format!("{:>2}{sign}{line}\n", at + 9));
        let wanted = [lines[0].to_owned(), lines[1..].join("\n")];
        assert_eq!(commands(&text.collect::<String>()), wanted, "{sign:?}");
    }
    assert_eq!(one("  501  etcdctl put a 1").changes, [Change::Number]);
}

#[test]
fn ways_to_another_machine_are_peeled_off() {
    let get = "etcdctl get / --prefix";
    let ways = [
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
    for way in ways {
        let Command { line, changes, .. } = one(&format!("{way}{get}"));
        assert_eq!(line, get, "{way}");
        assert!(!changes.is_empty());
        let inner = format!("ETCDCTL_API=3 ./etcdctl{certificates} get / --prefix");
        assert_eq!(one(&format!("{way}{inner}")).line, get, "{way}");
        if way.ends_with("-- ") || way.starts_with("docker") {
            assert_eq!(
                one(&format!("{way}/bin/sh -c \"{inner}\"")).line,
                get,
                "{way}"
            );
            assert_eq!(one(&format!("{way}sh -c '{inner}'")).line, get, "{way}");
        }
        // What ends with a stroke names no shell.
        let folder = "etcdctl get --prefix /app/";
        assert_eq!(one(&format!("{way}{folder}")).line, folder, "{way}");
        let within = format!("N=$({way}{get} | wc -l); echo $N");
        assert_eq!(
            one(&within).line,
            format!("N=$({get} | wc -l); echo $N"),
            "{way}"
        );
    }
    for path in [
        "./etcdctl",
        "/usr/local/bin/etcdctl",
        "etcdctl.exe",
        ".\\etcdctl.exe",
    ] {
        assert_eq!(one(&format!("{path} get a")).line, "etcdctl get a");
    }
}

#[test]
fn signs_are_put_plainly() {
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
    for (copied, plain) in table {
        let command = one(copied);
        assert_eq!(command.line, plain, "{copied}");
        assert_eq!(command.changes.is_empty(), copied == plain, "{copied}");
    }
}

#[test]
fn what_is_typed_into_a_program_goes_to_it() {
    let wanted = "value(\"a\") = \"b\"\n\ndel a\n\nput a c\n\nEOF";
    let lines = "value(\"a\") = \"b\"\n\ndel a\n\nput a c\n";
    let titled = "compares:\nvalue(\"a\") = \"b\"\n\n\
                  success requests (get, put, delete):\ndel a\n\n\
                  failure requests (get, put, delete):\nput a c\n";
    for lines in [lines, titled] {
        for before in [
            "$ etcdctl txn -i\n",
            "etcdctl txn --interactive\n",
            "etcdctl txn -i\n\n",
        ] {
            let text = format!("{before}{lines}\nSUCCESS\n\n1\n");
            let command = one(&text);
            assert!(
                command.line.ends_with(&format!("<<'EOF'\n{wanted}")),
                "{text}{}",
                command.line
            );
            assert_eq!(commands(&text).len(), 1, "{text}");
        }
    }
    let watch = one("$ etcdctl watch -i\n$ watch foo\nwatch zoo\nPUT\nfoo\nbar\n");
    assert_eq!(watch.typed, ["watch foo", "watch zoo"]);
    let closed = one("etcdctl txn <<EOF\nvalue(\"n\") = \"0\"\n\nput n 1\n\nget n\nEOF\n");
    assert_eq!(closed.changes, [Change::ClosingLine]);
    assert!(closed.line.ends_with("get n\n\nEOF"));
}

#[test]
fn what_never_ends_is_known() {
    let holding = [
        "etcdctl watch a",
        "etcdctl --endpoints=$E watch --prefix a",
        "etcdctl lock l",
        "etcdctl elect e me",
        "etcdctl lease keep-alive 12ab",
        "curl -N http://localhost:2379/v3/watch -d '{}'",
        "while true; do etcdctl put a 1; done",
    ];
    let ending = [
        "etcdctl watch a &",
        "etcdctl lock l etcdctl put a 1",
        "etcdctl lease keep-alive --once 12ab",
        "etcdctl get watch",
        "while true; do etcdctl put a 1 || break; done",
        "etcdctl put watch 1",
        "curl -N http://localhost:2379/v3/watch -d '{}' >/dev/null 2>&1 &",
    ];
    assert!(holding.iter().all(|text| one(text).holds));
    let still: Vec<_> = ending.iter().filter(|text| one(text).holds).collect();
    assert!(still.is_empty(), "{still:?}");
}

#[test]
fn what_surrounds_commands_is_left_out() {
    let text = "etcd is a distributed key value store.\nWrite a key first:\n\n\
                \x20   etcdctl put a 1\n\n\
                1. 读出来：\netcdctl get a\na\n1\n\nwget https://example.org/etcd.tar.gz\ncd etcd\n\
                sudo systemctl start etcd\ndocker exec -it etcd sh\n```\n# etcdctl del a\n\
                etcdctl lease timetolive <ID>\nMEMBER=<id of the dead member>\n\
                etcd --name infra4 --initial-cluster-state existing &\n";
    let wanted = [
        "etcdctl put a 1",
        "etcdctl get a",
        "etcdctl lease timetolive <ID>",
        "MEMBER=<id of the dead member>",
        "sim start infra4",
    ];
    assert_eq!(commands(text), wanted);
}

/// Each line may open something that none closes: that costs no more than a look.
#[test]
fn nothing_that_stays_open_takes_long() {
    for line in ["echo $( '", "if { ("] {
        let text = format!("{line}\n").repeat(2_000);
        assert_eq!(text.lines().count(), 2_000);
        commands(&text);
    }
}

const PARTS: [&str; 58] = [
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

/// Whatever is pasted, each line stands once and nothing breaks.
#[test]
fn any_text_is_read() {
    let mut rng = Rng::new(3);
    for _ in 0..200 {
        let length = place(&mut rng, 40);
        let text: String = (0..length)
            .map(|_| PARTS[place(&mut rng, PARTS.len())])
            .collect();
        commands(&text);
        let lines = read_block(&text, false)
            .iter()
            .map(|piece| piece.lines)
            .sum::<usize>();
        assert_eq!(lines, text.lines().count(), "{text}");
    }
}

#[test]
fn a_program_gets_its_own_lines_and_no_others() {
    let given = [
        ("$ watch foo\nwatch zoo\n", "watch foo\nwatch zoo\n"),
        ("secret\nsecret\n", "secret\nsecret\n"),
        (
            "compares:\nmod(\"k\") > \"0\"\n\nsuccess requests (get, put, del):\nget k\n\n\
             failure requests (get, put, del):\n\n",
            "mod(\"k\") > \"0\"\n\nget k\n\n\n",
        ),
    ];
    for (copied, wanted) in given {
        assert_eq!(input(copied).as_deref(), Some(wanted));
    }
    assert_eq!(input("etcdctl user grant-role root root\n"), None);
}

#[test]
fn a_here_document_with_its_prompts_is_whole() {
    let text = "$ cat > f <<EOF\n> a\n> $ b\n> EOF\n$ cat f\na\n$ b\n";
    assert_eq!(commands(text)[..2], ["cat > f <<EOF\na\n$ b\nEOF", "cat f"]);
}

#[test]
fn a_line_with_a_guard_is_never_left_out() {
    for guarded in [
        "tar czf b.tgz b.db || exit 1",
        "cd /backup || exit",
        "logger saved || { echo failed; exit 1; }",
    ] {
        let text = format!("etcdctl put a 1\n{guarded}\netcdctl del a");
        assert_eq!(commands(&text), text.lines().collect::<Vec<_>>());
    }
}

#[test]
fn no_command_after_set_e_is_left_out() {
    let text =
        "set -euo pipefail\nmkdir backup\ngzip b.db\ntar cf b.tar b.db\nexit 1\netcdctl del a";
    assert_eq!(commands(text), text.lines().collect::<Vec<_>>());
}
