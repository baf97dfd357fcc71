//! What `sim elect` and the console say about elections.

use super::*;
use session::script::parse_config;

const LEADER_IN_TOUCH: &str = "\"infra2\" was not elected: voters ignore candidates for an election timeout after hearing from \
    the leader \"infra1\". To replace a healthy leader, use etcdctl move-leader\n";

/// Returns a cluster that infra1 leads, and in which no member campaigns by itself.
fn cluster_without_campaigns(settings: &str) -> Session {
    let config = parse_config(&format!("release=3.7 campaigns=false {settings}"));
    let mut session = Session::with_ready_cluster(config.expect("the settings are valid"));
    assert_eq!(stdout_of(&mut session, "sim elect infra1; sleep 1"), "");
    session
}

#[test]
fn failed_elect_says_why() {
    let mut reasons = Vec::new();
    for (settings, faults) in [
        ("", "true"),
        ("", "sim isolate infra2"),
        (
            "cuts=drop",
            "sim isolate infra2; etcdctl put a 1; sim kill infra1; sim heal; sleep 2",
        ),
        ("", "sim kill infra1; sim cut infra3 > infra2; sleep 2"),
        ("", "(sleep 0.3; sim kill infra2) &"),
        (
            "raft=paper",
            "sim disk infra1 slow 500ms; sim disk infra3 slow 500ms",
        ),
    ] {
        let mut session = cluster_without_campaigns(settings);
        stdout_of(&mut session, faults);
        let stderr = stderr_of(&mut session, "sim elect infra2");
        for line in stderr.lines() {
            assert!(is_notice(&session, line), "untranslated: {line}");
        }
        reasons.push(stderr);
    }
    assert_eq!(
        reasons,
        [
            LEADER_IN_TOUCH,
            "\"infra2\" was not elected: no vote arrived in time from \"infra1, infra3\"\n",
            "\"infra2\" was not elected: no vote arrived in time from \"infra1\"\n\
             \"infra2\" was not elected: its log is behind the log of \"infra3\"\n",
            "\"infra2\" was not elected: no vote arrived in time from \"infra1, infra3\"\n",
            "\"infra2\" was not elected: only a running voter that has applied every membership \
             change can campaign\n",
            "\"infra2\" was not elected: no vote arrived in time from \"infra1, infra3\"\n",
        ]
    );
}

#[test]
fn failed_elect_reports_through_stderr_and_its_exit_status() {
    let mut session = cluster_without_campaigns("");
    assert_eq!(
        stdout_of(
            &mut session,
            "sim elect infra2 2>reason; echo $?; cat reason"
        ),
        format!("1\n{LEADER_IN_TOUCH}")
    );
    let succeeds = "sim kill infra1; sleep 2; sim elect infra2 2>&1; echo $?";
    assert_eq!(stdout_of(&mut session, succeeds), "0\n");
}

fn step_downs_after(commands: &str) -> Vec<String> {
    let mut session = ready_session();
    stdout_of(&mut session, commands);
    typing::entries(&session)
        .iter()
        .map(typing::entry_text)
        .filter(|sentence| sentence.contains("stepped down"))
        .collect()
}

#[test]
fn leader_that_restarts_as_a_follower_does_not_step_down() {
    for commands in [
        "sim kill infra1; sleep 4; sim restart infra1; sleep 2",
        "sim restart infra1; sleep 4",
        "sim freeze infra1; sleep 4; sim restart infra1; sleep 2",
        "sim kill infra1; sleep 4; goreman run start infra1; sleep 2",
    ] {
        assert_eq!(step_downs_after(commands), [""; 0], "{commands}");
    }
}

#[test]
fn leader_that_wakes_up_in_a_newer_term_steps_down() {
    let found = step_downs_after("sim freeze infra1; sleep 4; sim thaw infra1; sleep 2");
    assert!(
        matches!(&found[..], [only] if only.starts_with("infra1 stepped down")),
        "{found:?}"
    );
}
