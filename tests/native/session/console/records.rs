//! Tests for the typed facts in a command's record: its parsed form, its outcome, and the role of each
//! line that it printed.

use etcd::api::Code;
use session::{
    model::{JobKind, ParsedCommand, Program},
    view::{CommandOutcome, OutputRole},
};

use super::*;

/// Returns the entries of the latest command.
fn last_command(session: &Session) -> Vec<CommandOutput> {
    let all = entries(session);
    let outputs = all.iter().filter_map(output_of);
    let run = outputs.clone().map(|output| output.run).max();
    outputs
        .filter(|output| Some(output.run) == run)
        .cloned()
        .collect()
}

/// Returns the stream and the role of the last command's lines, without consecutive duplicates.
fn roles_after(lines: &[&str]) -> Vec<(LineKind, OutputRole)> {
    let rows = last_command(&session_after(lines))
        .into_iter()
        .flat_map(|output| output.rows);
    let role = |row| match row {
        OutputRow::Line(line) if line.kind != LineKind::Note => Some((line.kind, line.role)),
        _ => None,
    };
    let mut roles: Vec<_> = rows.filter_map(role).collect();
    roles.dedup();
    roles
}

#[test]
fn the_verb_and_operands_are_found_wherever_the_flags_are() {
    use Program::{Etcdctl, Etcdutl, NodeProgram, Other, Sim};
    let table: [(&str, Program, Option<&str>, &[&str]); 15] = [
        ("get k", Etcdctl, Some("get"), &["k"]),
        ("etcdctl --endpoints X get k", Etcdctl, Some("get"), &["k"]),
        (
            "etcdctl -w json get --prefix 键",
            Etcdctl,
            Some("get"),
            &["键"],
        ),
        (
            "A=1 sudo /usr/bin/etcdctl le gr 10",
            Etcdctl,
            Some("lease grant"),
            &["10"],
        ),
        (
            "etcdctl $FLAGS 'put' --lease $L k \"$V\"",
            Etcdctl,
            Some("put"),
            &["k", "\"$V\""],
        ),
        (
            "L=`etcdctl lease grant 10`",
            Etcdctl,
            Some("lease grant"),
            &["10"],
        ),
        (
            "put k `date +%s` --lease $L",
            Etcdctl,
            Some("put"),
            &["k", "`date +%s`"],
        ),
        ("put k -- --lease", Etcdctl, Some("put"), &["k", "--lease"]),
        ("echo get | etcdctl put k", Etcdctl, Some("put"), &["k"]),
        (
            "for n in {1..3}; do put k{a,b} $n; done",
            Etcdctl,
            Some("put"),
            &["k{a,b}", "$n"],
        ),
        ("etcdctl frobnicate", Etcdctl, None, &["frobnicate"]),
        (
            "etcdutl snapshot status a.db",
            Etcdutl,
            Some("snapshot status"),
            &["a.db"],
        ),
        ("sim kill infra1", Sim, Some("kill"), &["infra1"]),
        ("kubectl get pods", NodeProgram, None, &["get", "pods"]),
        ("echo etcdctl get", Other, None, &["etcdctl", "get"]),
    ];
    for (line, program, verb, operands) in table {
        let parsed = ParsedCommand::new(line);
        let ranges = parsed.main().expect(line).operands.iter();
        let found: Vec<&str> = ranges.map(|range| &line[range.clone()]).collect();
        assert_eq!(
            (parsed.program(), parsed.verb(), &found[..]),
            (Some(program), verb, operands),
            "{line}"
        );
    }
}

#[test]
fn the_short_name_leaves_out_only_a_leading_etcdctl() {
    for (line, name) in [
        (" etcdctl  put k 'etcdctl v'", "put k 'etcdctl v'"),
        ("etcdctl get $(etcdctl get k)", "get $(etcdctl get k)"),
        ("etcdctl put k 'unfinished", "put k 'unfinished"),
        ("echo v | etcdctl put k", "echo v | etcdctl put k"),
        ("A=1", "A=1"),
        ("etcdutl version", "etcdutl version"),
        ("etcdctl", "etcdctl"),
    ] {
        assert_eq!(ParsedCommand::new(line).short_name(), name);
    }
}

#[test]
fn an_entry_has_its_parsed_command_even_if_the_line_is_long() {
    let long = format!("etcdctl put k '{}'", "值".repeat(2_000));
    for (line, verb, is_simple) in [
        ("$ etcdctl --endpoints 127.0.0.1:2379 get k", "get", true),
        (&long, "put", false),
    ] {
        let parsed = &last_command(&session_after(&[line]))[0].parsed;
        assert_eq!(
            (parsed.verb(), parsed.simple().is_some()),
            (Some(verb), is_simple)
        );
    }
}

#[test]
fn every_ended_command_has_a_typed_outcome() {
    use CommandOutcome::{Failed, Rejected, RequestFailed, Succeeded, TimedOut};
    let table: [(&[&str], CommandOutcome); 9] = [
        (&["put k v"], Succeeded),
        (&["sim kill infra2"], Succeeded),
        (&["sim kill nobody"], Rejected),
        (&["get k --bogus"], Rejected),
        (&["frobnicate"], Rejected),
        (&["get k --rev=99"], RequestFailed(Code::OutOfRange)),
        (&["get k --rev=99; put k v | grep x"], Failed),
        (&["echo 'context deadline exceeded' >&2; false"], Failed),
        (
            &[
                "sim kill infra2",
                "sim kill infra3",
                "put k v --command-timeout=100ms 2>/dev/null",
            ],
            TimedOut,
        ),
    ];
    for (lines, expected) in table {
        let session = session_after(lines);
        let outcome = last_command(&session)
            .last()
            .and_then(CommandOutput::outcome);
        assert_eq!(outcome, Some(expected), "{lines:?}");
        assert_eq!(
            session.client_actors()[0].has_timed_out,
            expected == TimedOut
        );
    }
}

#[test]
fn a_line_has_the_role_that_its_program_gave_it() {
    use LineKind::{Err, Out};
    use OutputRole::{ClientLog, Help, Plain, Renewal, UsageError};
    let conflict = "ETCDCTL_ENDPOINTS=127.0.0.1:2379 etcdctl --endpoints=127.0.0.1:2379 get k";
    assert_eq!(roles_after(&[conflict]), [(Err, ClientLog)]);
    assert_eq!(
        roles_after(&["lease grant 60", "lease keep-alive $LEASE"]),
        [(Out, Renewal)]
    );
    assert_eq!(
        roles_after(&["get --bogus"]),
        [(Err, UsageError), (Err, Help)]
    );
    assert_eq!(roles_after(&["get --help | cat"]), [(Out, Help)]);
    assert_eq!(
        roles_after(&["echo a; get --help; echo b"]),
        [(Out, Plain), (Out, Help), (Out, Plain)]
    );
    assert_eq!(
        roles_after(&["echo Usage:; echo 'lease 1 keepalived with TTL(5)'"]),
        [(Out, Plain)]
    );
}

#[test]
fn a_job_is_named_after_the_verb_that_runs_and_not_after_a_word_in_its_line() {
    let jobs = session_after(&["lease grant 60", ": lock elect ; lease keep-alive $LEASE"]).jobs();
    assert!(matches!(jobs[0].kind, JobKind::Renewing { .. }), "{jobs:?}");
    let jobs = session_after(&["take() { etcdctl lock job; }", "take"]).jobs();
    assert!(matches!(jobs[0].kind, JobKind::Lock { .. }), "{jobs:?}");
}

#[test]
fn a_short_label_has_no_flag_values() {
    let label = ui_base::drawing::formatting::short_command_label;
    assert_eq!(label("etcdctl --endpoints X put k --lease $L v"), "put k v");
}
