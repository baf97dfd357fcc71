//! Tests that run commands as jobs through the public API: start a command, feed it events, and
//! check its effects.

mod curl;
mod forms;
mod login;
mod streams;

use super::{Job, grammar::split_simple_command, start_job};
use ctl::job::{Effect, Event, Launch, Output};
use etcd::api;
use units::{Files, Micros};

/// A job under test, with the output and effects that it has produced.
struct TestJob {
    job: Job,
    files: Files,
    out: String,
    err: String,
    exit: Option<i32>,
    /// The effects other than output, notes and exit, for the test to inspect or respond to.
    pending_effects: Vec<Effect>,
}

impl TestJob {
    fn with_environment(line: &str, environment: &[(&str, &str)]) -> Self {
        let words =
            split_simple_command(line, |_| None).expect("the command line splits into words");
        let to_owned_pair =
            |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        let environment = environment.iter().map(to_owned_pair).collect();
        let default_endpoint = "127.0.0.1:2379".to_owned();
        let launch = Launch {
            words,
            environment,
            default_endpoint,
            single_endpoint: None,
            terminal: true,
            piped: false,
            unix: Micros::ZERO,
            began: Micros::ZERO,
            input_size: None,
            chance: 0,
            shell: false,
            release: units::Release::V3_5,
        };
        let mut files = Files::default();
        let (job, effects) = start_job(launch, &mut files);
        let (out, err) = (String::new(), String::new());
        let mut run = Self {
            job,
            files,
            out,
            err,
            exit: None,
            pending_effects: Vec::new(),
        };
        run.record_effects(effects);
        run
    }

    fn new(line: &str) -> Self {
        Self::with_environment(line, &[])
    }

    fn record_effects(&mut self, effects: Vec<Effect>) {
        assert!(
            self.exit.is_none() || effects.is_empty(),
            "nothing follows an exit"
        );
        for effect in effects {
            match effect {
                Effect::Print {
                    to: Output::Out,
                    text,
                    ..
                } => {
                    self.out.push_str(&String::from_utf8_lossy(&text));
                }
                Effect::Print {
                    to: Output::Err,
                    text,
                    ..
                } => {
                    self.err.push_str(&String::from_utf8_lossy(&text));
                }
                Effect::Note(_) => {}
                Effect::Exit { code } => self.exit = Some(code),
                other => self.pending_effects.push(other),
            }
        }
    }

    fn step(&mut self, event: Event) -> &mut Self {
        let effects = self.job.step(event, &mut self.files);
        self.record_effects(effects);
        self
    }

    /// Pops the last pending effect, which must be a call, and returns its ID, endpoints, request
    /// and timeout.
    fn pop_call(&mut self) -> (u32, Vec<String>, api::Request, Micros) {
        match self.pending_effects.pop() {
            Some(Effect::Call {
                call,
                endpoints,
                request,
                timeout,
                ..
            }) => (call, endpoints, request, timeout),
            other => panic!("no call: {other:?}"),
        }
    }

    fn respond_to_last_call(&mut self, result: Result<api::Response, api::Error>) -> &mut Self {
        let (call, ..) = self.pop_call();
        self.step(Event::Response {
            call,
            result,
            took: Micros::from_ms(3),
        })
    }

    fn exit_and_output(&self) -> (Option<i32>, &str, &str) {
        (self.exit, &self.out, &self.err)
    }
}

#[test]
fn get_arguments_map_to_key_ranges() {
    let table: [(&str, &[u8], &[u8]); 9] = [
        ("get a", b"a", b""),
        ("get a c", b"a", b"c"),
        ("get a --prefix", b"a", b"b"),
        ("get a --from-key", b"a", b"\0"),
        ("get '' --prefix", b"\0", b"\0"),
        ("get '' --from-key", b"\0", b"\0"),
        ("get $'a\\xff' --prefix", b"a\xff", b"b"),
        ("get $'\\xff\\xff' --prefix", b"\xff\xff", b"\0"),
        ("etcdctl get --hex a ''", b"a", b""),
    ];
    for (line, key, end) in table {
        let (_, endpoints, request, timeout) = TestJob::new(line).pop_call();
        let api::Request::Range(range) = request else {
            panic!("{line}: no range")
        };
        assert_eq!((&range.key[..], &range.range_end[..]), (key, end), "{line}");
        assert_eq!(endpoints, ["127.0.0.1:2379"], "{line}");
        assert_eq!(timeout, Micros::from_secs(5), "{line}");
    }
}

#[test]
fn put_without_value_reads_it_from_stdin() {
    let mut put = TestJob::new("put k");
    assert_eq!(put.pending_effects, [Effect::Read]);
    assert!(put.job.is_reading_stdin() && !put.job.runs_until_interrupted());
    put.pending_effects.clear();
    put.step(Event::Line(b"one".to_vec()))
        .step(Event::Line(b"two".to_vec()));
    put.step(Event::EndOfInput {
        rest: b"rest".to_vec(),
    });
    let (call, _, request, _) = put.pop_call();
    let api::Request::Put(request) = request else {
        panic!("no put")
    };
    assert_eq!(&request.value[..], b"one\ntwo\nrest");
    assert!(!put.job.is_reading_stdin());
    let result = Ok(api::Response::Put(api::PutResponse::default()));
    put.step(Event::Response {
        call,
        result,
        took: Micros::ZERO,
    });
    assert_eq!(put.exit_and_output(), (Some(0), "OK\n", ""));

    let mut empty = TestJob::new("put k");
    empty.step(Event::EndOfInput { rest: Vec::new() });
    let error = "Error: put command needs 1 argument and input from stdin or 2 arguments\n";
    assert_eq!(empty.exit_and_output(), (Some(128), "", error));
}

#[test]
fn server_error_gives_each_command_its_own_message_and_exit_code() {
    let table = [
        ("get a", 1, "Error: etcdserver: requested lease not found\n"),
        (
            "lease grant 5",
            1,
            "Error: failed to grant lease (etcdserver: requested lease not found)\n",
        ),
        (
            "lease revoke 5",
            1,
            "Error: failed to revoke lease (etcdserver: requested lease not found)\n",
        ),
        (
            "lease timetolive 5",
            2,
            "Error: etcdserver: requested lease not found\n",
        ),
        (
            "lease list",
            2,
            "Error: etcdserver: requested lease not found\n",
        ),
        (
            "lease keep-alive --once 5",
            2,
            "Error: etcdserver: requested lease not found\n",
        ),
        (
            "member list",
            1,
            "Error: etcdserver: requested lease not found\n",
        ),
        (
            "endpoint status",
            1,
            "Failed to get the status of endpoint 127.0.0.1:2379 (etcdserver: requested lease \
             not found)\n",
        ),
        (
            "endpoint health",
            1,
            "127.0.0.1:2379 is unhealthy: failed to commit proposal: etcdserver: requested lease \
             not found\nError: unhealthy cluster\n",
        ),
        (
            "endpoint status --cluster",
            1,
            "Error: failed to fetch endpoints from etcd cluster member list: etcdserver: \
             requested lease not found\n",
        ),
    ];
    for (line, code, text) in table {
        let mut run = TestJob::new(line);
        run.respond_to_last_call(Err(api::Error::LeaseNotFound));
        assert_eq!(run.exit_and_output(), (Some(code), "", text), "{line}");
    }
}

#[test]
fn oversized_request_fails_without_being_sent() {
    let words = vec![b"put".to_vec(), b"k".to_vec(), vec![b'x'; 3_000_000]];
    let launch = Launch {
        words,
        ..Launch::default()
    };
    let (_, effects) = start_job(launch, &mut Files::default());
    let text = "Error: rpc error: code = ResourceExhausted desc = trying to send message larger \
                than max (3000008 vs. 2097152)\n";
    let text = text.as_bytes().to_vec();
    let expected = [
        Effect::Print {
            to: Output::Err,
            text,
            roles: Vec::new(),
        },
        Effect::Exit { code: 1 },
    ];
    assert_eq!(effects, expected);
}

#[test]
fn environment_variables_act_as_flags() {
    let mut run = TestJob::with_environment(
        "get a",
        &[("ETCDCTL_ENDPOINTS", "x:1, y:2"), ("ETCDCTL_API", "3")],
    );
    let endpoints = run.pop_call().1.join(",");
    assert!(
        ["x:1,y:2", "y:2,x:1"].contains(&endpoints.as_str()),
        "{endpoints}"
    );
    // `get` takes its timeout before the variables are read, `compaction` after.
    let short_timeout = [("ETCDCTL_COMMAND_TIMEOUT", "1s")];
    assert_eq!(
        TestJob::with_environment("get a", &short_timeout)
            .pop_call()
            .3,
        Micros::from_secs(5)
    );
    assert_eq!(
        TestJob::with_environment("compaction 5", &short_timeout)
            .pop_call()
            .3,
        Micros::from_secs(1)
    );
    assert_eq!(
        TestJob::with_environment("lease list", &short_timeout)
            .pop_call()
            .3,
        Micros::MAX
    );

    let conflicting = TestJob::with_environment("get a --hex", &[("ETCDCTL_HEX", "true")]);
    assert_eq!(conflicting.exit, Some(1));
    assert!(
        conflicting
            .err
            .starts_with("{\"level\":\"fatal\",\"msg\":\"conflicting environment")
    );
    let bad_version = TestJob::with_environment("get a", &[("ETCDCTL_API", "4")]);
    assert_eq!(
        bad_version.exit_and_output(),
        (Some(1), "", "unsupported API version: 4\n")
    );
}

#[test]
fn endpoint_health_checks_all_endpoints_concurrently() {
    let mut run = TestJob::new("endpoint health --endpoints=a:1,b:2 --command-timeout=1s");
    let calls: Vec<u32> = run
        .pending_effects
        .drain(..)
        .map(|effect| match effect {
            Effect::Call { call, .. } => call,
            other => panic!("{other:?}"),
        })
        .collect();
    let took = Micros::from_ms(250);
    let result = Ok(api::Response::Range(api::RangeResponse::default()));
    // The second endpoint answers first and is printed first.
    run.step(Event::Response {
        call: calls[1],
        result,
        took,
    });
    let (call, endpoints, request, remaining) = run.pop_call();
    assert_eq!(
        (endpoints, remaining),
        (vec!["b:2".to_owned()], Micros::from_ms(750))
    );
    assert!(matches!(request, api::Request::Alarm(_)));
    let result = Ok(api::Response::Alarm(api::AlarmResponse::default()));
    run.step(Event::Response { call, result, took });
    let result = Err(api::Error::DeadlineExceeded);
    run.step(Event::Response {
        call: calls[0],
        result,
        took: Micros::from_secs(1),
    });
    assert_eq!(
        run.exit_and_output(),
        (
            Some(1),
            "b:2 is healthy: successfully committed proposal: took = 250ms\n",
            "a:1 is unhealthy: failed to commit proposal: context deadline exceeded\n\
             Error: unhealthy cluster\n"
        )
    );
}

#[test]
fn usage_errors_help_and_version_exit_immediately() {
    let table = [
        (
            "lock",
            128,
            "",
            "Error: lock takes a lock name argument and an optional command to execute\n",
        ),
        (
            "put a b -w yaml",
            4,
            "",
            "Error: unsupported output format\n",
        ),
        (
            "get a --endpoints=",
            2,
            "",
            "Error: etcdclient: no available endpoints\n",
        ),
        (
            "version",
            0,
            "etcdctl version: 3.5.1\nAPI version: 3.5\n",
            "",
        ),
        (
            "watch a --",
            128,
            "",
            "Error: bad number of arguments (found separator --, but no commands)\n",
        ),
        (
            "putt",
            1,
            "",
            "Error: unknown command \"putt\" for \"etcdctl\"\n\nDid you mean this?\n\tput\n\
             \tauth\n\nRun 'etcdctl --help' for usage.\n\
             Error: unknown command \"putt\" for \"etcdctl\"\n\nDid you mean this?\n\tput\n\
             \tauth\n\n",
        ),
    ];
    for (line, code, out, err) in table {
        assert_eq!(
            TestJob::new(line).exit_and_output(),
            (Some(code), out, err),
            "{line}"
        );
    }
    for line in [
        "",
        "etcdctl",
        "--help",
        "lease frob",
        "help lease grant",
        "get -h",
        "txn --help",
    ] {
        let run = TestJob::new(line);
        assert_eq!((run.exit, run.err.as_str()), (Some(0), ""), "{line}");
        assert!(run.out.starts_with("NAME:\n\t"), "{line}");
    }
    let invalid = TestJob::new("get a --limit=many");
    assert_eq!(invalid.exit, Some(1));
    assert!(invalid.out.starts_with("NAME:\n\tget - "));
    let error = "Error: invalid argument \"many\" for \"--limit\" flag: strconv.ParseInt: \
                     parsing \"many\": invalid syntax\n";
    assert_eq!(invalid.err, format!("{error}\n{error}"));
}
