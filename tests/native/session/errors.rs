//! The table of errors: each stands where it says, its lesson is there, and its lines run.

use etcdscope::session::{
    errors::{KnownError, Mend, Source, TABLE, find, read},
    lesson::{FILES, parse},
};
use std::{collections::BTreeSet, fs};

use super::{ready, run};

fn all() -> Vec<KnownError> {
    read(TABLE).unwrap_or_else(|mistake| panic!("{mistake}"))
}

/// What real etcd printed in a case, in any release.
fn recorded(case: &str) -> String {
    let folder = format!("{}/tests/conformance", env!("CARGO_MANIFEST_DIR"));
    let paths = ["", "3.7/", "raw/"].map(|release| format!("{folder}/{release}{case}.golden"));
    let texts = paths
        .iter()
        .filter_map(|path| fs::read_to_string(path).ok());
    texts.collect()
}

#[test]
fn each_stands_where_it_says() {
    let table = all();
    for error in &table {
        match &error.source {
            Source::Recorded(case) => {
                let text = recorded(case);
                let mut lines = text.lines();
                let here = lines.any(|line| {
                    let found = find(&table, line).into_iter();
                    found
                        .filter(|found| found.whole)
                        .any(|found| found.error == error)
                });
                assert!(here, "{}: {case} has no line with it", error.name);
            }
            Source::File { release, file, .. } => {
                let is_release = release.split('.').all(|part| part.parse::<u32>().is_ok());
                assert!(is_release && file.ends_with(".go"), "{}", error.name);
            }
        }
    }
}

#[test]
fn each_has_a_name_for_addresses_a_lesson_and_both_languages() {
    let table = all();
    let names: BTreeSet<&str> = table.iter().map(|error| error.name.as_str()).collect();
    assert_eq!(names.len(), table.len(), "two have the same name");
    let chinese = |letter: char| ('\u{4e00}'..='\u{9fff}').contains(&letter);
    for error in &table {
        let name = &error.name;
        let plain = |letter: char| letter.is_ascii_lowercase() || letter == '-';
        assert!(name.chars().all(plain), "{name}");
        let lesson = format!("{}.story", error.lesson);
        assert!(
            FILES.iter().any(|(file, _)| *file == lesson),
            "{name}: no {lesson}"
        );
        assert!(!error.why.en.contains(chinese), "{name}");
        assert!(error.why.zh.contains(chinese), "{name}");
    }
}

/// They may fail, as the cluster here is well; but each word and flag is known.
#[test]
fn what_helps_can_be_typed() {
    for error in all() {
        for line in &error.lines {
            let Mend::Here(line) = line else { continue };
            let report = run(&mut ready(), line);
            let said = [report.stdout, report.stderr].concat();
            let said = String::from_utf8_lossy(&said);
            for unknown in [
                "unknown flag",
                "unknown command",
                "no such command",
                "syntax error",
            ] {
                assert!(!said.contains(unknown), "{}: {line}\n{said}", error.name);
            }
            assert_ne!(report.exit, Some(127), "{}: {line}\n{said}", error.name);
        }
    }
}

#[test]
fn a_log_line_finds_exactly_its_error() {
    let table = all();
    let rejected = |error: &str| {
        format!(
            r#"{{"level":"warn","msg":"rejected connection on client endpoint","remote-addr":"127.0.0.1:44042","server-name":"","error":"{error}"}}"#
        )
    };
    for (line, name) in [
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

/// Without these flags, the commands leave a large database full or stall several members at once.
#[test]
fn no_advice_compacts_or_defragments_with_the_defaults() {
    let errors = all().into_iter().flat_map(|error| error.lines);
    let errors = errors.map(|(Mend::Here(line) | Mend::There(line))| line);
    let challenge = etcdscope::session::task::Task::named("full-1").expect("it exists");
    let lessons = FILES.iter().filter(|(_, text)| text.contains("disarm"));
    let lessons = lessons.flat_map(|(file, text)| parse(file, text).expect("it parses").steps);
    let lessons = lessons.flat_map(|step| step.lines).map(|line| line.text);
    for line in errors.chain(challenge.way()).chain(lessons) {
        let compacts = line.contains("etcdctl compact");
        assert!(!compacts || line.contains("--physical"), "{line}");
        let is_slow = compacts || line.contains("etcdctl defrag");
        assert!(!is_slow || line.contains("--command-timeout"), "{line}");
    }
}
