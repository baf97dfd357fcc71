//! Tests for the article checker, which compares published command output with etcd's. Each error
//! must be reported at its line, with no false positives.

use std::{fs, path::PathBuf};

use article::{Article, ArticleChecker, Verdict};
use units::{Release, Rng};

pub(crate) fn read_repo_file(path: &str) -> String {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(path);
    fs::read_to_string(path).expect("the file exists")
}

pub(crate) fn check_article(text: &str, release: Release) -> ArticleChecker {
    let mut checker = ArticleChecker::new(text, release);
    while checker.run_steps(10_000) {}
    checker
}

/// Returns the 1-based numbers of the lines where an article disagrees with etcd.
fn mismatched_lines(text: &str, release: Release) -> Vec<usize> {
    let checker = check_article(text, release);
    let mut lines = Vec::new();
    for (index, step) in checker.article().steps.iter().enumerate() {
        match checker.verdict(index) {
            Verdict::Different(parts) => lines.extend(parts.iter().map(|part| part.0 + 1)),
            Verdict::Impossible(..) | Verdict::Failed(..) => lines.push(step.line + 1),
            Verdict::Equal(_) | Verdict::Ran | Verdict::Elsewhere => {}
            Verdict::Waits => panic!("{} never ran", step.command.line),
        }
    }
    lines
}

/// Checks that every command in a blog post about a kubeadm cluster can run, because the checker
/// simulates a control plane node for such posts.
#[test]
fn kubeadm_commands_run_on_a_simulated_control_plane_node() {
    let text = "```bash\nkubectl get pods -n kube-system\nexport ETCDCTL_API=3\netcdctl \
        --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
        snapshot save /opt/backup.db\nsudo etcdutl snapshot restore /opt/backup.db --data-dir \
        /var/lib/new\nsudo sed -i 's#path: /var/lib/etcd$#path: /var/lib/new#' \
        /etc/kubernetes/manifests/etcd.yaml\nsudo systemctl restart kubelet\ncrictl ps\n```\n";
    for release in Release::ALL {
        let summary = check_article(text, release).summary();
        assert_eq!((summary.commands, summary.ran), (7, 7), "{summary:?}");
    }
}

const ARTICLES: [&str; 3] = ["tour.md", "leases.md", "cluster.html"];

#[test]
fn correct_articles_have_no_findings() {
    for name in ARTICLES {
        let text = read_repo_file(&format!("tests/data/articles/{name}"));
        for release in Release::ALL {
            assert_eq!(
                mismatched_lines(&text, release),
                [0; 0],
                "{name} at {}",
                release.name()
            );
        }
        let summary = check_article(&text, Release::default()).summary();
        assert!(summary.equal >= 8, "{name} is hardly compared: {summary:?}");
    }
}

/// Edits that introduce an error into an article. Each has an index into `ARTICLES`, the original
/// text, its replacement, and text that identifies the line to be reported.
const ARTICLE_MUTATIONS: [(usize, &str, &str, &str); 30] = [
    (
        0,
        "\ngood morning\n$ etcdctl get",
        "\ngood evening\n$ etcdctl get",
        "good evening",
    ),
    (0, "    3\n\nA del", "    4\n\nA del", "    4"),
    (0, "    black\n    tea3\n", "    tea3\n", "    tea3"),
    (
        0,
        "    white\n    $",
        "    white\n    tea4\n    $",
        "    tea4",
    ),
    (
        0,
        "    tea1\n\n    tea2\n",
        "    tea2\n\n    tea1\n",
        "    tea2\n\n    tea1",
    ),
    (
        0,
        "mvcc: required revision has",
        "storage: required revision has",
        "storage:",
    ),
    (0, "$ echo $?\n   1", "$ echo $?\n   0", "   0"),
    (0, "\"version\":1", "\"version\":2", "\"version\":2"),
    (
        0,
        "\"mod_revision\":2",
        "\"mod_revision\":3",
        "\"mod_revision\":3",
    ),
    (0, "get tea2\n", "ls /\n", "ls /"),
    (0, "get tea2\n", "get tea --prefx\n", "--prefx"),
    (
        0,
        "> put greeting sorry\n>\n> EOF",
        "> put greeting sorry\n> EOF",
        "etcdctl txn",
    ),
    (0, "> SUCCESS", "> FAILURE", "> FAILURE"),
    (0, "\nPUT\nstock1\n1000", "\nPUT\nstock1\n100", "\n100\n"),
    (
        0,
        "\nDELETE\nstock1\n",
        "\nPUT\nstock1\n",
        "\nPUT\nstock1\n\n",
    ),
    (
        0,
        "compacted revision 7",
        "compacted revision 6",
        "revision 6",
    ),
    (
        0,
        "put greeting \"good night\"",
        "put greeting “good night”",
        "“good night”",
    ),
    (0, "| started |", "| stopped |", "| stopped |"),
    (
        1,
        "\"mod_revision\": 18",
        "\"mod_revision\": 17",
        "\"mod_revision\": 17",
    ),
    (
        1,
        "\"Revision\" : 20",
        "\"Revision\" : 21",
        "\"Revision\" : 21",
    ),
    (1, "sleep 40", "sleep 4", "already expired"),
    (1, "TTL(500s)", "TTL(300s)", "TTL(300s)"),
    (1, "da240 revoked", "da241 revoked", "da241 revoked"),
    (
        1,
        "attached keys([session])",
        "attached keys([sessions])",
        "sessions",
    ),
    (1, "found 1 leases", "found 2 leases", "found 2"),
    (1, "put session alone\nOK", "put session alone\nok", "ok"),
    (2, "(prefix /app/)", "(prefix /apps/)", "/apps/"),
    (2, "User kim created", "User kim added", "kim added"),
    (
        2,
        "&quot;Count&quot; : 0",
        "&quot;Count&quot; : 1",
        "&quot; : 1",
    ),
    (
        2,
        "is healthy: successfully committed proposal: took = 2.41ms",
        "is healty: successfully committed proposal: took = 2.41ms",
        "is healty",
    ),
];

#[test]
fn injected_error_is_reported_at_its_line() {
    let texts = ARTICLES.map(|name| read_repo_file(&format!("tests/data/articles/{name}")));
    let mut missed = Vec::new();
    for (index, original, replacement, marker) in ARTICLE_MUTATIONS {
        let text = &texts[index];
        assert_eq!(text.matches(original).count(), 1, "{original} stands once");
        let text = text.replacen(original, replacement, 1);
        let at = text.find(marker).expect("the edit inserted this text");
        let leading_newlines = marker.len() - marker.trim_start_matches('\n').len();
        let line = text[..at + leading_newlines].matches('\n').count() + 1;
        let found = mismatched_lines(&text, Release::default());
        if !found.contains(&line) {
            missed.push(format!("{replacement:?}: {found:?} instead of {line}"));
        }
    }
    assert_eq!(missed, [""; 0]);
}

/// Posts in varied styles, such as exam notes, Chinese notes, vendor docs, shell themes and
/// Windows. Each has its file name, the number of matching outputs, and the number of commands that
/// need something the simulator lacks.
const POSTS: [(&str, usize, usize); 6] = [
    ("exam.md", 3, 7),
    ("notes.md", 10, 2),
    ("vendor.md", 6, 1),
    ("themes.md", 8, 1),
    ("windows.md", 8, 1),
    ("counted.md", 9, 0),
];

/// Edits that introduce an error into a post. Each has an index into `POSTS`, the original text,
/// its replacement, and text that identifies the line to be reported.
const POST_MUTATIONS: [(usize, &str, &str, &str); 23] = [
    (0, "drill/one\ntea", "drill/one\ncoffee", "coffee"),
    (0, "put drill/one tea\nOK", "put drill/one tea\nok", "ok\n"),
    (0, "is healthy", "is well", "is well"),
    (1, "\"Count\" : 2", "\"Count\" : 3", "\"Count\" : 3"),
    (
        1,
        "/cfg/cache\nredis",
        "/cfg/cache\nmysql",
        "mysql\n/cfg/db",
    ),
    (
        1,
        "print-value-only\ntidb",
        "print-value-only\nmysql",
        "mysql\n```",
    ),
    (1, "\nSUCCESS\n", "\nFAILURE\n", "FAILURE"),
    (1, "PUT\n/cfg/db\noracle", "PUT\n/cfg/db\nmaria", "maria"),
    (2, "> region\n", "> Region\n", "> Region"),
    (2, "   > 1\n", "   > 2\n", "> 2"),
    (2, "> stock\n   > 4", "> stock\n   > 3", "> 3"),
    (3, "-d '\\n'\nblue%", "-d '\\n'\nbleu%", "bleu"),
    (3, "color\ngreen\n", "color\nred\n", "red\n```"),
    (3, "TTL(100s), remaining", "TTL(60s), remaining", "TTL(60s)"),
    (3, "keys([tmp])", "keys([temp])", "temp"),
    (4, "\nhello windows", "\nhello window", "hello window\n"),
    (
        4,
        "PS C:\\etcd> .\\etcdctl.exe del size\n1",
        "PS C:\\etcd> .\\etcdctl.exe del size\n2",
        "2\nPS",
    ),
    (4, "\na\n1\n", "\na\n2\n", "2\n\nme@"),
    (5, "revision\n5", "revision\n6", "6\n```"),
    (5, "revision\n5", "revision\n4", "4\n```"),
    (5, "PUT\nplant\noak", "PUT\nplant\nelm", "elm"),
    (5, "value-only\nyew", "value-only\noak", "oak\n\u{279c}"),
    (
        5,
        "\"health\": \"true\"",
        "\"health\": true",
        "\"health\": true",
    ),
];

/// Injects one error at a time into correct posts, and checks that exactly that line is reported.
#[test]
fn injected_error_in_a_post_is_the_only_finding() {
    let texts = POSTS.map(|(name, ..)| read_repo_file(&format!("tests/data/articles/{name}")));
    for (text, (name, equal, needs)) in texts.iter().zip(POSTS) {
        for release in Release::ALL {
            assert_eq!(
                mismatched_lines(text, release),
                [0; 0],
                "{name} at {}",
                release.name()
            );
        }
        let summary = check_article(text, Release::default()).summary();
        assert_eq!((summary.equal, summary.elsewhere), (equal, needs), "{name}");
    }
    let mut missed = Vec::new();
    for (index, original, replacement, marker) in POST_MUTATIONS {
        let text = &texts[index];
        assert_eq!(text.matches(original).count(), 1, "{original} stands once");
        let text = text.replacen(original, replacement, 1);
        let changed = text.find(replacement).expect("the edit inserted this text");
        let at = changed
            + text[changed..]
                .find(marker)
                .expect("the marker follows the edit");
        let line = text[..at].matches('\n').count() + 1;
        let found = mismatched_lines(&text, Release::default());
        if found != [line] {
            missed.push(format!(
                "{}: {replacement:?}: {found:?} instead of {line}",
                POSTS[index].0
            ));
        }
    }
    assert_eq!(missed, [""; 0]);
}

#[test]
fn marker_before_article_output_is_not_a_difference() {
    let text = |prefixes: [&str; 3]| {
        let [first, second, third] = prefixes;
        format!(
            "```\n$ etcdctl put a 1\n{first}OK\n$ etcdctl put b 2\n{second}OK\n\
             $ etcdctl get a --print-value-only\n{third}1\n```\n"
        )
    };
    for (prefixes, lines) in [
        (["> ", "> ", "> "], &[][..]),
        (["=> ", "=> ", "=> "], &[]),
        (["", "> ", ""], &[]),
        (["", "=> ", ""], &[5]),
    ] {
        assert_eq!(
            mismatched_lines(&text(prefixes), Release::default()),
            lines,
            "{prefixes:?}"
        );
    }
}

/// Shell prompts, both common ones and unusual ones that no built-in list contains.
const PROMPTS: [&str; 24] = [
    "controlplane ~ ➜  ",
    "controlplane $ ",
    "± ",
    "I have no name!@etcd-0:/opt/bitnami/etcd$ ",
    "(venv) $ ",
    "mac:~ me$ ",
    "node:~ me$ ",
    "master1:~ # ",
    "$> ",
    "➜  ~ ",
    "[root@master ~]# ",
    "user@host:~/dir$ ",
    "❯ ",
    "λ ",
    "PS C:\\> ",
    "bash-5.1# ",
    "~ % ",
    "(base) ubuntu@ip-10-0-0-1:~$ ",
    "/ # ",
    "➜  etcd git:(main) ✗ ",
    "12:01:33 root@n1 ~ # ",
    "# ",
    "lab ▸ ",
    "",
];

#[test]
fn shell_blocks_are_recognized_by_any_common_language_tag() {
    for language in ["shell-session", "shellsession", "sh_session", "bash", ""] {
        let text = format!("```{language}\n$ ETCDCTL_API=3 etcdctl put a 1\nNO\n```\n");
        assert_eq!(
            mismatched_lines(&text, Release::default()),
            [3],
            "{language}"
        );
    }
}

/// Checks one post with many different prompts, because the findings must not depend on the
/// author's shell.
#[test]
fn commands_are_recognized_after_any_shell_prompt() {
    for prompt in PROMPTS {
        let text = format!(
            "Notes:\n\n```\n{prompt}etcdctl put a 1\nOK\n{prompt}etcdctl get a\na\n2\n\n\
             {prompt}kubectl get pods\nNAME   READY\n{prompt}etcdctl get a --keys-only\na\n```\n"
        );
        assert_eq!(mismatched_lines(&text, Release::default()), [8], "{text}");
        let summary = check_article(&text, Release::default()).summary();
        assert_eq!((summary.equal, summary.elsewhere), (2, 1), "{text}");
    }
}

#[test]
fn checker_lists_programs_and_paths_that_the_simulator_lacks() {
    let checker = check_article(
        &read_repo_file("tests/data/articles/exam.md"),
        Release::default(),
    );
    let needs =
        (0..checker.article().steps.len()).filter_map(|step| checker.missing_requirement(step));
    let expected = [
        "kubectl",
        "kubectl",
        "ssh",
        "/etc/kubernetes/pki/etcd/",
        "systemctl",
        "ps",
        "scp",
    ];
    assert_eq!(needs.collect::<Vec<_>>(), expected);
}

#[test]
fn unrecognized_etcdctl_commands_are_reported_as_overlooked() {
    for (text, lines) in [
        ("```\nlab | 12:03 = etcdctl put a 1\nOK\n```\n", &[1][..]),
        ("```sh\n#etcdctl get a\n```\n", &[1]),
        ("Type this:\n\n$ etcdctl get a\n\n## Next\n", &[2]),
        ("```yaml\ncommand: etcdctl get a\n```\n", &[]),
        ("```\ncommand:\n- etcdctl get a\n```\n", &[]),
        ("```go\nexec.Command(\"etcdctl\", \"get\")\n```\n", &[]),
        ("```\netcdctl get [options] <key> [range_end]\n```\n", &[]),
        (
            "# Notes\n\n`etcdctl get a` reads a key.\n\netcdctl get is a command.\n",
            &[],
        ),
    ] {
        let article = Article::parse(text);
        assert_eq!(article.steps, [], "{text}");
        assert_eq!(article.overlooked, lines, "{text}");
    }
}

/// Checks texts made of random lines from the posts, because the checker must finish on any input.
#[test]
fn checker_finishes_on_randomly_mixed_lines() {
    let texts = POSTS.map(|(name, ..)| read_repo_file(&format!("tests/data/articles/{name}")));
    let lines: Vec<&str> = texts.iter().flat_map(|text| text.lines()).collect();
    let mut rng = Rng::new(5);
    for _ in 0..30 {
        let mut pick = || {
            let index = rng.below(lines.len() as u64);
            lines[usize::try_from(index).expect("the index fits in usize")]
        };
        let text: Vec<&str> = (0..40).map(|_| pick()).collect();
        // This panics if any command never ran.
        mismatched_lines(&text.join("\n"), Release::default());
    }
}

#[test]
fn findings_depend_on_the_etcd_release() {
    let text = "    $ etcdctl version\n    etcdctl version: 3.5.9\n    API version: 3.5\n    \
                $ etcdctl put a 1\n    OK\n    $ etcdctl del a c\n    1\n";
    assert_eq!(mismatched_lines(text, Release::V3_5), [0; 0]);
    assert_eq!(mismatched_lines(text, Release::V3_7), [7]);
}

#[test]
fn project_docs_match_etcd_output() {
    let docs_dir = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs");
    let pages = fs::read_dir(docs_dir).expect("the docs directory exists");
    let names = pages.map(|page| page.expect("the directory entry is readable").file_name());
    let names = names.map(|name| format!("docs/{}", name.to_string_lossy()));
    let mut names: Vec<String> = names.filter(|name| name.ends_with(".md")).collect();
    names.push("README.md".to_owned());
    names.sort();
    assert!(names.len() > 5);
    for name in names {
        assert_eq!(
            mismatched_lines(&read_repo_file(&name), Release::default()),
            [0; 0],
            "{name}"
        );
    }
}

fn bash_block(lines: &str) -> String {
    format!("```bash\n{lines}\n```\n")
}

#[test]
fn wrong_output_in_a_comment_is_reported_if_the_block_uses_comments_for_output() {
    for lines in [
        "etcdctl put tea green\n# OK\netcdctl get tea\n# tea\n# black",
        "etcdctl put tea green\netcdctl get tea\n# tea\n# black\netcdctl del tea\n# 1",
        "etcdctl put tea green\n// OK\netcdctl del tea\n// 0\netcdctl get tea",
        "etcdctl put tea green\n# OK\netcdctl del tea\netcdctl get tea\n# tea\n# green",
        "etcdctl put tea green\n# OK\n\netcdctl del tea\n# deleted\n\netcdctl get tea",
        "etcdctl put tea green\netcdctl get tea --print-value-only\n# => black",
        "etcdctl put tea green\netcdctl get tea --print-value-only # => black",
        "etcdctl put tea green\netcdctl get tea --print-value-only\n# Output: black",
        "etcdctl put tea green\netcdctl get tea\n# Output:\n# tea\n# black",
    ] {
        let summary = check_article(&bash_block(lines), Release::default()).summary();
        assert_eq!(summary.different, 1, "{lines}\n{summary:?}");
    }
}

#[test]
fn explanatory_comments_are_not_compared_with_output() {
    for lines in [
        "etcdctl put tea green\netcdctl get tea --print-value-only\n# black",
        "etcdctl put tea green\n# OK\n# now read it\netcdctl get tea\n# tea\n# green",
        "etcdctl put tea green\n# OK\netcdctl put milk oat\n# cleanup\netcdctl del tea",
        "etcdctl put tea green\n# OK\netcdctl get tea\n# 删除它\netcdctl del tea",
        "etcdctl put tea green\n# OK\netcdctl del tea\n# the key is gone now",
        "etcdctl put tea green\n# OK\netcdctl get coffee\n# nothing",
        "etcdctl put tea green\n# Output: OK\netcdctl get tea\n# Output:\n# tea\n# green",
        "etcdctl put tea green # => OK\netcdctl put note 'a # => b'",
        "etcdctl put tea green\n# OK\n```\n\n```bash\netcdctl del tea\n# done",
    ] {
        assert_eq!(
            mismatched_lines(&bash_block(lines), Release::default()),
            [0; 0],
            "{lines}"
        );
    }
}

#[test]
fn a_missing_program_is_named_and_the_rest_of_its_line_runs() {
    let lines = "$ etcdctl put a 1; send-alert done 2> /dev/null\n$ etcdctl get a\na\n1";
    let checker = check_article(&bash_block(lines), Release::default());
    assert_eq!(checker.missing_requirement(0), Some("send-alert"));
    assert!(matches!(checker.verdict(1), Verdict::Equal(_)));
}

#[test]
fn commands_after_a_wait_of_over_an_hour_are_not_checked() {
    for wait in ["Wait 2 hours.", "Wait for the lease to expire."] {
        let text = format!(
            "```\n$ etcdctl lease grant 7000\nlease 694d5765fc71500b granted with TTL(7000s)\n\
             $ etcdctl put k v --lease=694d5765fc71500b\nOK\n```\n\n{wait}\n\n```\n\
             $ etcdctl del k\n0\n$ etcdctl lease list\nfound 0 leases\n```\n"
        );
        let checker = check_article(&text, Release::ALL[0]);
        let needs = Some("a longer wait than the limit of 1 hour");
        assert_eq!(
            [0, 1, 2, 3].map(|index| checker.missing_requirement(index)),
            [None, None, needs, needs],
            "{wait}"
        );
    }
}
