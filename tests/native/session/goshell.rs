//! Tests that the Go shell's output matches that of real Go programs, as recorded by
//! `tests/data/goshell/record`.

use super::*;
use session::view::ShellKind;
use units::Release;

const GO_SHELL: &str = "Go 1";

/// Returns a session on this etcd release with a Go shell open.
fn session_with_go_shell(release: Release) -> Session {
    let mut config = Config::tutorial();
    config.flags.release = release;
    let mut session = Session::with_ready_cluster(config);
    open_go_shell(&mut session, GO_SHELL);
    session
}

fn open_go_shell(session: &mut Session, name: &str) {
    let name = name.to_owned();
    session
        .apply_input(Input::OpenGoShell { name })
        .expect("the session is within its limits");
}

/// Formats a command's stdout, stderr and exit code as the golden files do. `code` overrides the
/// exit code in `report`.
fn format_as_golden(session: &Session, shell: &str, code: Option<i32>, report: &Report) -> String {
    let mut text = String::from_utf8_lossy(&report.stdout).into_owned();
    if !text.is_empty() && !text.ends_with('\n') {
        text.push_str("\n~\n");
    }
    for line in String::from_utf8_lossy(&report.stderr).lines() {
        text.push_str(&format!("! {line}\n"));
    }
    let code = code.or(report.exit).unwrap_or_default();
    if code != 0 {
        text.push_str(&format!("= {code}\n"));
    }
    assert!(session.shells().iter().any(|open| open.name == shell));
    text
}

/// Runs a case and returns each call with its output. Calls that were left running come last.
fn run_case(case: &str) -> String {
    let mut session = session_with_go_shell(Release::V3_5);
    let mut background = Vec::new();
    let mut text = String::new();
    for line in case.lines() {
        if let Some(call) = line.strip_prefix("> ") {
            let ticket = session.exec(GO_SHELL, call, None).expect("the call starts");
            let mut report = session.exec_poll(&ticket);
            for _ in 0..30_000 {
                if report.status == Status::Done {
                    break;
                }
                advance(&mut session, Micros::from_ms(1));
                report = session.exec_poll(&ticket);
            }
            text.push_str(&format!(
                "{line}\n{}",
                format_as_golden(&session, GO_SHELL, None, &report)
            ));
            // A recorded program took about this long, which is enough for every member to apply
            // the request.
            advance(&mut session, Micros::from_ms(20));
        } else if let Some(call) = line.strip_prefix("& ") {
            let name = format!("Go {}", background.len() + 2);
            open_go_shell(&mut session, &name);
            let shells = session.shells();
            let lease = shells.iter().find(|shell| shell.name == GO_SHELL);
            let lease = lease
                .and_then(|lease| lease.lease.clone())
                .unwrap_or_default();
            let call = call.replace("leaseResp.ID", &format!("0x{lease}"));
            let ticket = session.exec(&name, &call, None).expect("the call starts");
            background.push((line, name, ticket));
            advance(&mut session, Micros::from_ms(500));
        } else if let Some(seconds) = line.strip_prefix("wait ") {
            let seconds = seconds.parse().expect("whole seconds");
            advance(&mut session, Micros::from_secs(seconds));
        }
    }
    advance(&mut session, Micros::from_ms(300));
    for (line, name, ticket) in background {
        let shells = session.shells();
        let shell = shells
            .iter()
            .find(|shell| shell.name == name)
            .expect("the shell is open");
        let code = (shell.state != ShellState::Idle).then_some(130);
        assert_eq!(shell.kind, ShellKind::Go);
        let report = session.exec_poll(&ticket);
        text.push_str(&format!(
            "{line}\n{}",
            format_as_golden(&session, &name, code, &report)
        ));
    }
    text
}

/// Masks the values that differ between runs: memory addresses, database sizes, and the IDs of
/// leases and new members, which are numbered in order of appearance.
fn normalize_output(text: &str) -> String {
    let mut leases: Vec<String> = Vec::new();
    let mut out = String::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let is_word = |c: char| c.is_ascii_alphanumeric();
        let length = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
        let (token, after) = rest.split_at(length.max(first.len_utf8()));
        rest = after;
        let before = out.rsplit(' ').next().unwrap_or_default().to_owned();
        let known = [
            "9372538179322589801",
            "10501334649042878790",
            "18249187646912138824",
        ];
        let is_id = before.ends_with("lease:") || before.ends_with("ID:");
        if is_id && token.len() > 15 && !known.contains(&token) {
            let index = leases.iter().position(|lease| lease == token);
            let index = index.unwrap_or_else(|| {
                leases.push(token.to_owned());
                leases.len() - 1
            });
            out.push_str(&format!("ID{index}"));
        } else if token.starts_with("0xc0") {
            out.push_str("POINTER");
        } else if before.ends_with("pc=") || before.ends_with("addr=") {
            out.push_str("PLACE");
        } else if before.ends_with("DbSize:") || before.ends_with("DbSizeInUse:") {
            out.push_str("SIZE");
        } else {
            out.push_str(token);
        }
    }
    out
}

fn assert_case_matches_golden(name: &str) {
    let read = |extension: &str| {
        let path = format!(
            "{}/tests/data/goshell/{name}.{extension}",
            env!("CARGO_MANIFEST_DIR")
        );
        std::fs::read_to_string(&path).expect(&path)
    };
    let (actual, golden) = (
        normalize_output(&run_case(&read("case"))),
        normalize_output(&read("golden")),
    );
    for (ours, theirs) in actual.lines().zip(golden.lines()) {
        assert_eq!(ours, theirs, "{name}:\n{actual}");
    }
    assert_eq!(actual, golden, "{name}");
}

#[test]
fn kv_output_matches_real_go() {
    assert_case_matches_golden("kv");
}

#[test]
fn lease_output_matches_real_go() {
    assert_case_matches_golden("lease");
}

#[test]
fn txn_output_matches_real_go() {
    assert_case_matches_golden("txn");
}

#[test]
fn watch_output_matches_real_go() {
    assert_case_matches_golden("watch");
}

#[test]
fn cluster_output_matches_real_go() {
    assert_case_matches_golden("cluster");
}

#[test]
fn tutorial_function_output_matches_real_go() {
    assert_case_matches_golden("article");
}

#[test]
fn member_output_matches_real_go() {
    assert_case_matches_golden("members");
}

#[test]
fn user_output_matches_real_go() {
    assert_case_matches_golden("users");
}

#[test]
fn maintenance_output_matches_real_go() {
    assert_case_matches_golden("maintenance");
}
