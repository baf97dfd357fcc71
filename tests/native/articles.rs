//! Published texts held against etcd: what is wrong in one is found at its line, and nothing else.

use std::{fs, path::PathBuf};

use etcdscope::{
    article::{Article, Doctor, Verdict},
    units::{Release, Rng},
};

fn text(path: &str) -> String {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(path);
    fs::read_to_string(path).expect("the text is there")
}

fn checked(text: &str, release: Release) -> Doctor {
    let mut doctor = Doctor::new(text, release);
    while doctor.work(10_000) {}
    doctor
}

/// The lines, from 1, where a text and etcd part.
fn found(text: &str, release: Release) -> Vec<usize> {
    let doctor = checked(text, release);
    let mut lines = Vec::new();
    for (place, step) in doctor.article().steps.iter().enumerate() {
        match doctor.verdict(place) {
            Verdict::Different(parts) => lines.extend(parts.iter().map(|part| part.0 + 1)),
            Verdict::Impossible(..) | Verdict::Failed(..) => lines.push(step.line + 1),
            Verdict::Equal(_) | Verdict::Ran | Verdict::Elsewhere => {}
            Verdict::Waits => panic!("{} never ran", step.command.line),
        }
    }
    lines
}

/// Posts about kubeadm's clusters: their lines run on a control plane's node.
#[test]
fn a_nodes_lines_are_checked_on_a_node() {
    let text = "```bash\nkubectl get pods -n kube-system\nexport ETCDCTL_API=3\netcdctl \
        --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
        --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
        snapshot save /opt/backup.db\nsudo etcdutl snapshot restore /opt/backup.db --data-dir \
        /var/lib/new\nsudo sed -i 's#path: /var/lib/etcd$#path: /var/lib/new#' \
        /etc/kubernetes/manifests/etcd.yaml\nsudo systemctl restart kubelet\ncrictl ps\n```\n";
    for release in Release::ALL {
        let summary = checked(text, release).summary();
        assert_eq!((summary.commands, summary.ran), (7, 7), "{summary:?}");
    }
}

const TEXTS: [&str; 3] = ["tour.md", "leases.md", "cluster.html"];

#[test]
fn what_is_right_is_left_in_peace() {
    for name in TEXTS {
        let text = text(&format!("tests/articles/{name}"));
        for release in Release::ALL {
            assert_eq!(
                found(&text, release),
                [0; 0],
                "{name} at {}",
                release.name()
            );
        }
        let summary = checked(&text, Release::default()).summary();
        assert!(summary.equal >= 8, "{name} is hardly compared: {summary:?}");
    }
}

/// Edits that make a text wrong: the text, what stands there, what is put there, and the line that
/// must be named, by what is in it.
const WRONG: [(usize, &str, &str, &str); 30] = [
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
        "is unhealthy",
        "is unhealthy",
    ),
];

#[test]
fn what_is_wrong_is_found_at_its_line() {
    let texts = TEXTS.map(|name| text(&format!("tests/articles/{name}")));
    let mut missed = Vec::new();
    for (place, right, wrong, named) in WRONG {
        let text = &texts[place];
        assert_eq!(text.matches(right).count(), 1, "{right} stands once");
        let text = text.replacen(right, wrong, 1);
        let at = text.find(named).expect("it stands there now");
        let blank = named.len() - named.trim_start_matches('\n').len();
        let line = text[..at + blank].matches('\n').count() + 1;
        let found = found(&text, Release::default());
        if !found.contains(&line) {
            missed.push(format!("{wrong:?}: {found:?} instead of {line}"));
        }
    }
    assert_eq!(missed, [""; 0]);
}

/// Posts of many hands: exam notes, Chinese notes, a vendor's page, themes of shells, Windows; how
/// many outputs of each are compared, and how many commands need something that is not here.
const POSTS: [(&str, usize, usize); 6] = [
    ("exam.md", 3, 7),
    ("notes.md", 10, 2),
    ("vendor.md", 6, 1),
    ("themes.md", 8, 1),
    ("windows.md", 8, 1),
    ("counted.md", 9, 0),
];

/// Slips in them: what is right, what is put there, and what the found line has.
const SLIPS: [(usize, &str, &str, &str); 23] = [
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

/// Goal: each slip is found and nothing else. Method: one at a time, in posts that are right.
#[test]
fn a_slip_in_a_post_is_found_alone() {
    let texts = POSTS.map(|(name, ..)| text(&format!("tests/articles/{name}")));
    for (text, (name, equal, needs)) in texts.iter().zip(POSTS) {
        for release in Release::ALL {
            assert_eq!(found(text, release), [0; 0], "{name} at {}", release.name());
        }
        let summary = checked(text, Release::default()).summary();
        assert_eq!((summary.equal, summary.elsewhere), (equal, needs), "{name}");
    }
    let mut missed = Vec::new();
    for (place, right, wrong, named) in SLIPS {
        let text = &texts[place];
        assert_eq!(text.matches(right).count(), 1, "{right} stands once");
        let text = text.replacen(right, wrong, 1);
        let changed = text.find(wrong).expect("it stands there now");
        let at = changed + text[changed..].find(named).expect("it is in the new text");
        let line = text[..at].matches('\n').count() + 1;
        let found = found(&text, Release::default());
        if found != [line] {
            missed.push(format!(
                "{}: {wrong:?}: {found:?} instead of {line}",
                POSTS[place].0
            ));
        }
    }
    assert_eq!(missed, [""; 0]);
}

#[test]
fn a_mark_is_the_posts_own_where_most_outputs_have_it() {
    let text = |marks: [&str; 3]| {
        let [first, second, third] = marks;
        format!(
            "```\n$ etcdctl put a 1\n{first}OK\n$ etcdctl put b 2\n{second}OK\n\
             $ etcdctl get a --print-value-only\n{third}1\n```\n"
        )
    };
    for (marks, lines) in [
        (["> ", "> ", "> "], &[][..]),
        (["=> ", "=> ", "=> "], &[]),
        (["", "> ", ""], &[5]),
    ] {
        assert_eq!(found(&text(marks), Release::default()), lines, "{marks:?}");
    }
}

/// Prompts that no list has, and those of every second post.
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
fn a_shells_block_is_one_by_any_highlighters_name() {
    for language in ["shell-session", "shellsession", "sh_session", "bash", ""] {
        let text = format!("```{language}\n$ ETCDCTL_API=3 etcdctl put a 1\nNO\n```\n");
        assert_eq!(found(&text, Release::default()), [3], "{language}");
    }
}

/// Goal: what is checked does not hang on the author's shell. Method: one post under many prompts.
#[test]
fn a_post_is_read_under_any_prompt() {
    for prompt in PROMPTS {
        let text = format!(
            "Notes:\n\n```\n{prompt}etcdctl put a 1\nOK\n{prompt}etcdctl get a\na\n2\n\n\
             {prompt}kubectl get pods\nNAME   READY\n{prompt}etcdctl get a --keys-only\na\n```\n"
        );
        assert_eq!(found(&text, Release::default()), [8], "{text}");
        let summary = checked(&text, Release::default()).summary();
        assert_eq!((summary.equal, summary.elsewhere), (2, 1), "{text}");
    }
}

#[test]
fn what_a_post_needs_of_other_machines_is_named() {
    let doctor = checked(&text("tests/articles/exam.md"), Release::default());
    let needs = (0..doctor.article().steps.len()).filter_map(|step| doctor.needs(step));
    let wanted = [
        "kubectl",
        "kubectl",
        "ssh",
        "/etc/kubernetes/pki/etcd/",
        "systemctl",
        "ps",
        "scp",
    ];
    assert_eq!(needs.collect::<Vec<_>>(), wanted);
}

#[test]
fn no_command_is_overlooked_in_silence() {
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
        let article = Article::read(text);
        assert_eq!(article.steps, [], "{text}");
        assert_eq!(article.overlooked, lines, "{text}");
    }
}

/// Goal: whatever stands in a text, it is checked to its end. Method: lines of posts in any order.
#[test]
fn any_text_is_checked() {
    let texts = POSTS.map(|(name, ..)| text(&format!("tests/articles/{name}")));
    let lines: Vec<&str> = texts.iter().flat_map(|text| text.lines()).collect();
    let mut rng = Rng::new(5);
    for _ in 0..30 {
        let mut pick = || {
            let place = rng.below(lines.len() as u64);
            lines[usize::try_from(place).expect("smaller than a count")]
        };
        let text: Vec<&str> = (0..40).map(|_| pick()).collect();
        // It looks at each verdict.
        found(&text.join("\n"), Release::default());
    }
}

#[test]
fn another_release_says_otherwise() {
    let text = "    $ etcdctl version\n    etcdctl version: 3.5.9\n    API version: 3.5\n    \
                $ etcdctl put a 1\n    OK\n    $ etcdctl del a c\n    1\n";
    assert_eq!(found(text, Release::V3_5), [0; 0]);
    assert_eq!(found(text, Release::V3_7), [7]);
}

#[test]
fn our_own_pages_say_what_etcd_prints() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs");
    let pages = fs::read_dir(folder).expect("there are pages");
    let names = pages.map(|page| page.expect("a folder can be read").file_name());
    let names = names.map(|name| format!("docs/{}", name.to_string_lossy()));
    let mut names: Vec<String> = names.filter(|name| name.ends_with(".md")).collect();
    names.push("README.md".to_owned());
    names.sort();
    assert!(names.len() > 5);
    for name in names {
        assert_eq!(found(&text(&name), Release::default()), [0; 0], "{name}");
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
        let summary = checked(&bash_block(lines), Release::default()).summary();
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
            found(&bash_block(lines), Release::default()),
            [0; 0],
            "{lines}"
        );
    }
}

#[test]
fn a_missing_program_is_named_and_the_rest_of_its_line_runs() {
    let lines = "$ etcdctl put a 1; send-alert done 2> /dev/null\n$ etcdctl get a\na\n1";
    let doctor = checked(&bash_block(lines), Release::default());
    assert_eq!(doctor.needs(0), Some("send-alert"));
    assert!(matches!(doctor.verdict(1), Verdict::Equal(_)));
}
