//! The fuzz targets: parsers that receive text or bytes from outside the program.

use std::sync::OnceLock;

use session::{Session, Status, link, script, script::Playback};
use sim::Config;
use units::{Micros, Release};

/// The maximum number of events to replay from a fuzzed session script.
const EVENTS_MAX: u64 = 2_000;

/// A parser to fuzz, with the tokens and examples that its inputs are built from.
pub(super) struct FuzzTarget {
    /// The target's name, which is also the name of its directory in `tests/data/fuzz-corpus`.
    pub(super) name: &'static str,
    pub(super) tokens: &'static [&'static str],
    pub(super) examples: &'static [&'static str],
    /// Runs the parser on one input. It must neither panic nor hang.
    pub(super) run: fn(&[u8]),
}

/// Returns a session with a running cluster, some keys and a lease.
pub(super) fn populated_session() -> Session {
    static READY: OnceLock<Session> = OnceLock::new();
    let ready = READY.get_or_init(|| {
        let mut session = Session::with_ready_cluster(Config::tutorial());
        for line in ["put a 1", "put b 2", "put a 3", "lease grant 60"] {
            run_command(&mut session, line);
        }
        session
    });
    ready.clone()
}

/// Runs a command line for at most one second of virtual time, which is enough to see how it
/// starts.
pub(super) fn run_command(session: &mut Session, line: &str) {
    run_command_in_shell(session, "api", line);
}

/// Runs a command line in the named shell for at most one second of virtual time.
pub(super) fn run_command_in_shell(session: &mut Session, shell: &str, line: &str) {
    let Ok(ticket) = session.exec(shell, line, None) else {
        return;
    };
    for _ in 0..50 {
        if session.exec_poll(&ticket).status != Status::Running {
            return;
        }
        let slice = Micros::from_ms(20);
        session.advance(slice);
    }
}

/// Runs `command` in a fresh session, with `input` as a here-document on its standard input.
fn run_with_stdin(command: &str, input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    run_command(
        &mut populated_session(),
        &format!("{command} <<'THE END'\n{text}\nTHE END"),
    );
}

pub(super) const TARGETS: &[FuzzTarget] = &[
    super::go_and_snapshot_targets::GO_SHELL_TARGET,
    super::go_and_snapshot_targets::SNAPSHOT_FILE_TARGET,
    FuzzTarget {
        name: "line",
        tokens: &[
            "etcdctl",
            "put",
            "get",
            "del",
            "watch",
            "lease",
            "grant",
            "keep-alive",
            "txn",
            "member",
            "endpoint",
            "status",
            "user",
            "role",
            "auth",
            "enable",
            "lock",
            "elect",
            "snapshot",
            "save",
            "help",
            "--prefix",
            "--rev=",
            "--limit",
            "-w",
            "json",
            "fields",
            "table",
            "protobuf",
            "--hex",
            "--endpoints=",
            "--user",
            "--command-timeout=",
            "1s",
            "--",
            "--interactive",
            "a",
            "b",
            "ETCDCTL_WRITE_OUT=",
            "export",
            "unset",
            "env",
            "grep",
            "wc",
            "-l",
            "sort",
            "uniq",
            "head",
            "tail",
            "cat",
            "ls",
            "truncate",
            "-s",
            "test",
            "-f",
            "curl",
            "-d",
            "/v3/kv/put",
            "sim",
            "kill",
            "goreman",
            "|",
            "|&",
            ";",
            "&&",
            "||",
            "&",
            ">",
            ">>",
            "2>",
            "2>&1",
            "<<<",
            "/dev/null",
            "$?",
            "$(",
            "-E",
            "'a\\|b*\\{2,3\\}'",
            "'(a|b)+[^[:digit:]-]'",
            "-k2,3nr",
            "+2",
        ],
        examples: &[
            "etcdctl put hello 'wor ld' --prev-kv -w json",
            "etcdctl get a b --order=DESCEND --sort-by=MODIFY --limit 2 -w fields",
            "etcdctl watch a --prefix --rev=1 -- echo x",
            "ETCDCTL_API=3 etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 endpoint status",
            "etcdctl lease grant 30 -w json",
            "etcdctl get --prefix '' | grep -v -n a | sort -r | uniq -c | head -n 1 | wc -l",
            "get a --prefix > f 2>&1; cat < f | grep -E '(a|1)+$' >> g && cat g || echo $?",
            "export A=1; env | sort -t= -k2nr | tail -n +1; unset A; false || head -c -2 <<< x",
            "watch a --prefix --rev=1 | head -n 1; grep -w -o -i '[a-c]*\\>' f | etcdctl put k",
            "etcdctl member add x --peer-urls=http://127.0.0.1:32380 --learner",
            "etcdctl lock name -- echo a",
            "sim partition infra1 / infra2 infra3",
        ],
        run: |input| run_command(&mut populated_session(), &String::from_utf8_lossy(input)),
    },
    FuzzTarget {
        name: "txn",
        tokens: &[
            "value(\"a\")",
            "ver(\"a\")",
            "mod(",
            "create(\"k\")",
            "c(\"",
            "lease(\"a\")",
            "=",
            "!=",
            ">",
            "<",
            "\"1\"",
            "put",
            "get",
            "del",
            "a",
            "\"b c\"",
            "'x y'",
            "--prefix",
            "--lease=7",
            "--rev=1",
            "\n\n",
        ],
        examples: &[
            "value(\"a\") = \"3\"\n\nput a \"x y\"\nget a\n\ndel b --prefix\n",
            "mod(\"a\") > \"1\"\nversion(\"b\") < \"9\"\n\nget a b --rev=2\n\n\n",
            "create(\"n\") = \"0\"\n\nput n 'q' --prev-kv\n\nput n 2 --ignore-lease\n\n",
        ],
        run: |input| run_with_stdin("etcdctl txn", input),
    },
    FuzzTarget {
        name: "watch",
        tokens: &[
            "watch",
            "progress",
            "a",
            "b",
            "--prefix",
            "--rev=1",
            "--prev-kv",
            "--",
            "echo",
            "printenv",
            "ETCD_WATCH_KEY",
            "\"\"",
            "-i",
        ],
        examples: &[
            "watch a --prefix --rev=1\nprogress\nwatch b c\n",
            "watch 'a b' --prev-kv -- sh -c 'exit 3'\n",
        ],
        run: |input| run_with_stdin("etcdctl watch -i", input),
    },
    FuzzTarget {
        name: "link",
        tokens: &["#v1,", "v2,", "AAAA", "-_", "https://example.org/?lang=zh"],
        examples: &["https://example.org/a/#v1,K0nMVQjJyCxWAKLiktLk5NTiYgA"],
        run: |input| {
            // Any error is acceptable. Only a panic is a failure.
            let _read = link::packed(&String::from_utf8_lossy(input));
            let _text = link::validate_script(input.to_vec());
        },
    },
    FuzzTarget {
        name: "script",
        tokens: &[
            "etcdscope 1",
            "members=3",
            "seed=1",
            "\n+1 $",
            "\n+10/3",
            "\n5s",
            "^C",
            "^D",
            "signal KILL",
            "hash 0123456789abcdef",
            "\nbranch \"b\" main 1 5s",
            "\nat main 1 5s",
            "\nend 6s",
            "\"shell 2\"",
            "open",
            "open-go",
            "close",
            "type \"a\\n\"",
            "file f \"x\"",
            "put a 1",
            "sim kill infra1",
            "endpoint 127.0.0.1:22379",
        ],
        examples: &[
            "etcdscope 1 seed=7 members=3\n5s $ put a 1\n+100 sim kill infra1\nend 6s\n",
            "# a visit\netcdscope 1 members=1\nopen two\n5s two $ watch a\n+2 ^C\nend 6s\n\
             branch \"b\" main 2 5.5s\n+1 $ get a\nend 7s\nat main 1 5s\n",
        ],
        run: |input| {
            let text = String::from_utf8_lossy(input);
            let _world = script::parse_config(&text);
            // A session can span a month, so replay only its beginning.
            if let Ok(mut playback) = Playback::new(&text) {
                let _all = playback.play_next_events(EVENTS_MAX);
                assert!(!playback.current_session().script().is_empty());
            }
        },
    },
    FuzzTarget {
        name: "gateway",
        tokens: &[
            "{",
            "}",
            "[",
            "]",
            ":",
            ",",
            "\"",
            "null",
            "true",
            "1",
            "-",
            "1e9",
            ".5",
            "\\u12",
            "\"key\"",
            "\"YQ==\"",
            "\"range_end\"",
            "\"rangeEnd\"",
            "\"sort_order\"",
            "\"NONE\"",
            "\"compare\"",
            "\"success\"",
            "\"request_put\"",
            "\"request_txn\"",
            "\"requestRange\"",
            "\"create_request\"",
            "\"filters\"",
            "\"ID\"",
            "\"TTL\"",
            "\"leader\"",
            "\"perm\"",
            "\"peerURLs\"",
            "\"9223372036854775807\"",
            "Y=",
            "==",
            " ",
            "\n",
            "\u{fffd}",
        ],
        examples: &[
            r#"{"key":"YQ==","range_end":[98,1],"limit":"5","sort_order":2,"keys_only":true}"#,
            r#"{"compare":[{"key":"YQ==","version":0}],"success":[{"request_txn":{}},null]}"#,
            r#"{"create_request":{"key":"","filters":["NOPUT"]}}{"cancel_request":{}}"#,
            r#"{"ID":1}{"ID":"-5"} {"ID":null}"#,
            r#"{"leader":{"name":"ZQ==","key":"ZS80ZA==","rev":"99"},"value":"\ud83e\udd80"}"#,
        ],
        run: |input| {
            let path = String::from_utf8_lossy(input);
            for release in Release::ALL {
                for path in [
                    "kv/range",
                    "kv/txn",
                    "watch",
                    "lease/keepalive",
                    "auth/role/grant",
                ] {
                    drop(gateway::route_request(
                        release,
                        "POST",
                        &format!("/v3/{path}"),
                        input,
                    ));
                }
                let below = format!("/v3/{path}");
                drop(gateway::route_request(release, "POST", &below, b"{}"));
                drop(gateway::route_request(release, "GET", &path, input));
            }
            let body = path.replace('\'', "");
            let line = format!("curl localhost:2379/v3/election/proclaim -d '{body}'");
            run_command(&mut populated_session(), &line);
        },
    },
];
