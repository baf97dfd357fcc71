//! Tests for the error catalog: each error appears in its cited source, its lesson exists, and its
//! suggested commands run.

use lesson::{
    FILES,
    errors::{KnownError, Mend, Source, TABLE, find, read},
    parse,
};
use std::{collections::BTreeSet, fs};

use super::{ready_session, run};

fn known_errors() -> Vec<KnownError> {
    read(TABLE).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns the output that real etcd printed for a conformance case, concatenated over all recorded
/// releases.
fn recorded_output(case: &str) -> String {
    let dir = format!("{}/tests/conformance", env!("CARGO_MANIFEST_DIR"));
    let paths = ["", "3.7/", "raw/"].map(|release| format!("{dir}/{release}{case}.golden"));
    let texts = paths
        .iter()
        .filter_map(|path| fs::read_to_string(path).ok());
    texts.collect()
}

#[test]
fn every_catalog_error_cites_a_recording_or_a_go_source_file() {
    let table = known_errors();
    for error in &table {
        match &error.source {
            Source::Recorded(case) => {
                let text = recorded_output(case);
                // The search is slow, so it starts with the lines that are likely to match.
                let mut lines: Vec<&str> = text.lines().collect();
                lines.sort_by_key(|line| !line.to_lowercase().contains("error"));
                let is_recorded = lines.iter().any(|line| {
                    let found = find(&table, line).into_iter();
                    found
                        .filter(|found| found.whole)
                        .any(|found| found.error == error)
                });
                assert!(is_recorded, "{}: {case} has no line with it", error.name);
            }
            Source::File { release, file, .. } => {
                let is_release = release.split('.').all(|part| part.parse::<u32>().is_ok());
                assert!(is_release && file.ends_with(".go"), "{}", error.name);
            }
        }
    }
}

#[test]
fn every_error_has_a_url_safe_name_a_lesson_and_both_languages() {
    let table = known_errors();
    let names: BTreeSet<&str> = table.iter().map(|error| error.name.as_str()).collect();
    assert_eq!(names.len(), table.len(), "two have the same name");
    let is_chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    for error in &table {
        let name = &error.name;
        let is_url_safe = |c: char| c.is_ascii_lowercase() || c == '-';
        assert!(name.chars().all(is_url_safe), "{name}");
        let lesson = format!("{}.story", error.lesson);
        assert!(
            FILES.iter().any(|(file, _)| *file == lesson),
            "{name}: no {lesson}"
        );
        assert!(!error.why.en.contains(is_chinese), "{name}");
        assert!(error.why.zh.contains(is_chinese), "{name}");
    }
}

/// Runs the commands that the error catalog suggests as fixes. They may fail, because the test
/// cluster is healthy, but every command and flag must be recognized.
#[test]
fn suggested_fixes_use_only_known_commands_and_flags() {
    for error in known_errors() {
        for line in &error.lines {
            let Mend::Here(line) = line else { continue };
            let report = run(&mut ready_session(), line);
            let output = [report.stdout, report.stderr].concat();
            let output = String::from_utf8_lossy(&output);
            for unknown in [
                "unknown flag",
                "unknown command",
                "no such command",
                "syntax error",
            ] {
                assert!(
                    !output.contains(unknown),
                    "{}: {line}\n{output}",
                    error.name
                );
            }
            assert_ne!(report.exit, Some(127), "{}: {line}\n{output}", error.name);
        }
    }
}

#[test]
fn log_line_matches_exactly_one_catalog_entry() {
    let table = known_errors();
    let rejected = |error: &str| {
        format!(
            r#"{{"level":"warn","msg":"rejected connection on client endpoint","remote-addr":"127.0.0.1:44042","server-name":"","error":"{error}"}}"#
        )
    };
    for (line, name) in [
        (
            r#"E0316 23:05:24.718660       1 controllermanager.go:368] "leaderelection lost""#,
            "leader-election-lost",
        ),
        ("Error: unknown flag: --name", "restore-moved"),
        (
            r#"{"level":"warn","caller":"rafthttp/probing_status.go:82","msg":"prober found high clock drift","clock-drift":"1.12s"}"#,
            "clock-drift",
        ),
        (
            r#"{"level":"fatal","msg":"discovery failed","error":"membership: too many learner members in cluster"}"#,
            "too-many-learners",
        ),
        (
            "2021-06-01 03:12:44.123456 W | etcdserver: failed to send out heartbeat on time \
             (exceeded the 100ms timeout for 312.4ms, to 8211f1d0f64f3269)",
            "late-heartbeat",
        ),
        (
            "Jun 01 03:12:44 node-7 etcd[812]: W | rafthttp: peer 8211f1d0f64f3269 dropped \
             internal raft message since sending buffer overflowed twice during the last minute",
            "overloaded-network",
        ),
        (
            r#"{"log":"first line\nwalpb: crc mismatch\n","stream":"stderr"}"#,
            "log-damaged",
        ),
        (
            "etcdserver: request timed out, possibly due to previous leader failure",
            "timed-out-leader",
        ),
        (
            "panic: freepages: failed to get all reachable pages (page 12: multiple references)",
            "database-damaged",
        ),
        (
            "panic: assertion failed: Page expected to be: 4, but self identifies as 0",
            "database-damaged",
        ),
        (
            r#"{"level":"panic","msg":"failed to open database","error":"invalid database"}"#,
            "database-damaged",
        ),
        (
            r#"{"level":"warn","msg":"lease keepalive response queue is full; dropping response send"}"#,
            "keep-alive-queue-full",
        ),
        (
            "balancer/resolver/endpoint/endpoint.go:114:78: undefined: resolver.BuildOption",
            "old-go-client",
        ),
        (
            "module declares its path as: go.etcd.io/bbolt\n\tbut was required as: github.com/coreos/bbolt",
            "old-go-client",
        ),
        (
            "rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5242927 vs. 4194304)",
            "message-too-large",
        ),
        ("too old resource version: 12 (345)", "version-too-old"),
        (
            "The resourceVersion for the provided watch is too old.",
            "watch-compacted",
        ),
        (
            "tls: first record does not look like a TLS handshake",
            "not-tls",
        ),
        (
            &rejected("tls: first record does not look like a TLS handshake"),
            "client-without-tls",
        ),
        (
            &rejected("remote error: tls: bad certificate"),
            "client-distrusts-server",
        ),
        (
            &rejected(
                "tls: failed to verify certificate: x509: certificate signed by unknown authority",
            ),
            "client-certificate-rejected",
        ),
        (
            r#"connection error: desc = \"error reading server preface: EOF\""#,
            "not-http",
        ),
        (
            "error reading server preface: remote error: tls: certificate required",
            "certificate-missing",
        ),
    ] {
        let found = find(&table, line).into_iter();
        let names: Vec<&str> = found.map(|found| found.error.name.as_str()).collect();
        assert_eq!(names, [name], "{line}");
    }
}

/// Every suggested `compact` command must use `--physical`, and every `compact` or `defrag` must
/// set `--command-timeout`. With the defaults, these commands leave a large database full or stall
/// several members at once.
#[test]
fn suggested_compact_and_defrag_commands_never_rely_on_default_flags() {
    let errors = known_errors().into_iter().flat_map(|error| error.lines);
    let errors = errors.map(|(Mend::Here(line) | Mend::There(line))| line);
    let challenge = session::task::Task::from_name("full-1").expect("the challenge exists");
    let lessons = FILES.iter().filter(|(_, text)| text.contains("disarm"));
    let lessons =
        lessons.flat_map(|(file, text)| parse(file, text).expect("the lesson parses").steps);
    let lessons = lessons.flat_map(|step| step.lines).map(|line| line.text);
    for line in errors.chain(challenge.solution()).chain(lessons) {
        let compacts = line.contains("etcdctl compact");
        assert!(!compacts || line.contains("--physical"), "{line}");
        let is_slow = compacts || line.contains("etcdctl defrag");
        assert!(!is_slow || line.contains("--command-timeout"), "{line}");
    }
}

#[test]
fn commands_for_a_lost_quorum_work_without_one() {
    let names = [
        "timed-out",
        "deadline",
        "unhealthy-endpoint",
        "no-leader",
        "refused",
    ];
    let mut session = super::ready_session();
    super::run(&mut session, "sim kill infra2; sim kill infra3; sleep 5");
    for error in known_errors()
        .iter()
        .filter(|error| names.contains(&error.name.as_str()))
    {
        for line in &error.lines {
            let Mend::Here(line) = line else { continue };
            let urls = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";
            let report = super::run(&mut session, &line.replace("ALL_CLIENT_URLS", urls));
            let output =
                String::from_utf8_lossy(&[report.stdout, report.stderr].concat()).into_owned();
            assert!(output.contains("127.0.0.1:32379"), "{line}: {output}");
        }
    }
}

/// Without these warnings, the advice fails on real etcd in ways that the simulator cannot show.
#[test]
fn advice_names_the_releases_and_permissions_that_it_needs() {
    let errors = known_errors();
    for (name, terms) in [
        ("no-space", &["3.5.5", "CORRUPT", "etcdutl defrag"][..]),
        ("future-revision", &["3.5.10"]),
        ("move-leader", &["3.4.21", "3.5.5"]),
        ("timed-out-leader", &["slow fdatasync"]),
        ("database-damaged", &["--experimental-corrupt-check-time"]),
    ] {
        let error = errors.iter().find(|error| error.name == name);
        let why = &error.expect("the error is listed").why;
        for term in terms {
            assert!(
                why.en.contains(term) && why.zh.contains(term),
                "{name}: {term}"
            );
        }
    }
}
