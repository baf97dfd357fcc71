//! Tests for the reported outcome of writes whose client never got a response: specific cases, and
//! random faults checked against the final store.

use super::*;
use crate::tier::by_tier;
use session::view::{FailureDetails, RecordKind, WriteOutcome, WriteStatus};

/// Finds the last command in `shell` that contains `text`, and returns its failure details,
/// including the outcome of each write that got no response.
fn failure_details_of_command(session: &Session, shell: &str, text: &str) -> FailureDetails {
    let lines = session.shell_lines_from(shell, 0);
    let is_match =
        |line: &&session::view::Line| line.kind == LineKind::Command && line.text.contains(text);
    let line = lines
        .iter()
        .rev()
        .find(is_match)
        .expect("the command is in the terminal")
        .id;
    session.command_failure_details(shell, line)
}

fn expect_single_unanswered_write(session: &Session, shell: &str, text: &str) -> WriteOutcome {
    let mut writes = failure_details_of_command(session, shell, text).writes;
    assert_eq!(writes.len(), 1, "{text}: {writes:?}");
    writes.remove(0)
}

fn advance_secs(session: &mut Session, count: u64) {
    advance(session, Micros::from_secs(count));
}

#[test]
fn isolated_leaders_write_is_pending_and_then_replaced_by_another_entry() {
    let mut session = ready_session();
    assert_eq!(session.cluster().leader, Some(0));
    submit(
        &mut session,
        SHELL,
        "put size small\nsim isolate infra1\nput size big",
    );
    advance(&mut session, Micros::from_ms(500));
    let open = expect_single_unanswered_write(&session, SHELL, "size big");
    assert_eq!(open.outcome, WriteStatus::Open);
    assert_eq!(open.held_by, ["infra1"]);
    assert_eq!(open.asked, "etcdctl put size big");
    let entry = open.entry.expect("the entry is in infra1's log");
    assert_eq!((entry.0.0, entry.1.0), (10, 2));
    advance_secs(&mut session, 8);
    let term = session.cluster().term;
    // The other members have committed a different entry at this index, but infra1 does not know
    // yet.
    let WriteStatus::Replaced { at: None, by } =
        expect_single_unanswered_write(&session, SHELL, "size big").outcome
    else {
        panic!(
            "{:?}",
            expect_single_unanswered_write(&session, SHELL, "size big")
        )
    };
    assert_eq!(
        (by.index, by.term, by.kind),
        (entry.0, term, Some(RecordKind::Empty))
    );
    let leader = session.cluster().leader.expect("a leader was elected");
    assert_eq!(
        by.leader,
        Some(session.cluster().members[leader].name.clone())
    );
    submit(&mut session, SHELL, "sim heal");
    advance_secs(&mut session, 3);
    let lost = expect_single_unanswered_write(&session, SHELL, "size big");
    let WriteStatus::Replaced { at: Some(at), by } = lost.outcome else {
        panic!("{lost:?}")
    };
    assert!(at < session.now());
    assert_eq!(
        (lost.entry, lost.held_by.len(), by.term),
        (Some(entry), 1, term)
    );
    let row = &session.log(100).rows[0];
    assert_eq!((row.dropped.len(), row.dropped[0].index), (1, entry.0));
    let (leader, led) = row.dropped[0]
        .by
        .as_ref()
        .expect("a leader's entry replaced the dropped one");
    assert_eq!((Some(leader), *led), (by.leader.as_ref(), term));
    let thing = session::view::TraceTarget::Entry(entry.0, entry.1);
    let trace = session.request_trace(&thing);
    assert_eq!(
        trace.command.expect("the trace has a command").text,
        "put size big"
    );
    assert_eq!(trace.revision, None, "the new entry's is not its own");
}

#[test]
fn a_write_is_committed_although_its_member_died() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "put size big");
    // Run until the write has its first acknowledgment. Shortly after that, both followers have the
    // entry.
    for _ in 0..10_000 {
        let waits = session.shell(SHELL).and_then(|shell| shell.waiting);
        if matches!(waits, Some(Waiting::Commit(Wait::Quorum { acks: 1, .. }))) {
            break;
        }
        advance(&mut session, Micros(50));
    }
    advance(&mut session, Micros::from_ms(7));
    session
        .apply_input(Input::Fault(Fault::Process(0, ProcessFault::Kill)))
        .expect("the member is running");
    advance_secs(&mut session, 8);
    let fate = expect_single_unanswered_write(&session, SHELL, "size big");
    assert_eq!(
        fate.outcome,
        WriteStatus::Committed { revision: Some(2) },
        "{fate:?}"
    );
    assert!(
        failure_details_of_command(&session, SHELL, "size big")
            .ask
            .is_none(),
        "it is done"
    );
}

#[test]
fn write_without_a_leader_is_reported_as_never_proposed() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "sim kill infra2\nsim kill infra3");
    // Wait for the leader to step down.
    advance_secs(&mut session, 5);
    submit(&mut session, SHELL, "put a 1");
    advance_secs(&mut session, 2);
    let member = "infra1".to_owned();
    let waits = expect_single_unanswered_write(&session, SHELL, "put a 1").outcome;
    assert_eq!(
        waits,
        WriteStatus::Waits {
            member: member.clone()
        }
    );
    advance_secs(&mut session, 8);
    let fate = expect_single_unanswered_write(&session, SHELL, "put a 1");
    assert_eq!(
        (fate.outcome, fate.entry),
        (WriteStatus::NeverProposed { member }, None)
    );
}

#[test]
fn unanswered_put_delete_lease_grant_and_compaction_each_report_an_outcome() {
    for (line, kind) in [
        ("put k v", "put"),
        ("del k", "del"),
        ("lease grant 60", "lease grant"),
        ("compaction 1", "compaction"),
    ] {
        let mut session = ready_session();
        submit(&mut session, SHELL, &format!("sim isolate infra1\n{line}"));
        advance_secs(&mut session, 9);
        let fate = expect_single_unanswered_write(&session, SHELL, line);
        assert!(fate.asked.contains(kind), "{fate:?}");
        assert!(
            matches!(fate.outcome, WriteStatus::Replaced { .. }),
            "{line}: {fate:?}"
        );
    }
}

#[test]
fn each_write_in_a_command_line_has_its_own_outcome() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "sim isolate infra1\nput a 1; put b 2");
    advance_secs(&mut session, 12);
    let writes = failure_details_of_command(&session, SHELL, "put a 1").writes;
    // By the time of the second write, infra1 had stepped down.
    let entries = writes.iter().map(|fate| fate.entry.map(|entry| entry.0.0));
    assert_eq!(entries.collect::<Vec<_>>(), [Some(9), None], "{writes:?}");
    let member = "infra1".to_owned();
    assert_eq!(writes[1].outcome, WriteStatus::NeverProposed { member });
}

#[test]
fn command_that_got_a_response_has_no_unresolved_writes() {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "put a 1\nput --lease=7 b 1\nget a\nget",
    );
    advance_secs(&mut session, 1);
    for text in ["put a 1", "put --lease=7", "get a"] {
        assert_eq!(
            failure_details_of_command(&session, SHELL, text),
            FailureDetails::default(),
            "{text}"
        );
    }
}

#[test]
fn timeout_at_a_down_member_is_explained_and_another_member_is_suggested() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "put a 1\nsim kill infra1\nget a");
    advance_secs(&mut session, 1);
    assert_eq!(
        session
            .retry_suggestion(SHELL)
            .map(|again| again.other.member),
        Some("infra2".to_owned())
    );
    advance_secs(&mut session, 9);
    let after = failure_details_of_command(&session, SHELL, "get a");
    assert!(
        matches!(after.gave_up, Some(Waiting::Connection { .. })),
        "{after:?}"
    );
    let again = session.retry_suggestion(SHELL).expect("infra2 can respond");
    assert_eq!(
        (again.text.as_str(), again.other.endpoint.as_str()),
        ("get a", "127.0.0.1:22379")
    );
    assert_eq!(session.fallback_for_new_shell(), Some(again.other));
    assert_ne!(session.best_informed_member(), 0);
    // Without a quorum, no member can respond.
    submit(&mut session, SHELL, "sim kill infra2");
    assert_eq!(
        (
            session.retry_suggestion(SHELL),
            session.fallback_for_new_shell()
        ),
        (None, None)
    );
}

#[test]
fn watch_reports_that_its_member_is_down() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "sim kill infra1\nwatch a");
    advance_secs(&mut session, 1);
    let waits = session.shell(SHELL).and_then(|shell| shell.waiting);
    let Some(Waiting::Connection { down, .. }) = waits else {
        panic!("{waits:?}")
    };
    assert_eq!(down, ["infra1"]);
    assert!(session.retry_suggestion(SHELL).is_some());
}

#[test]
fn watch_retried_on_another_member_resumes_at_the_next_revision() {
    let session_with_two_shells = || {
        let mut session = ready_session();
        let name = "shell 2".to_owned();
        session
            .apply_input(Input::OpenShell { name })
            .expect("the shell name is unused");
        session
    };
    let mut session = session_with_two_shells();
    submit(&mut session, SHELL, "put a 1\nwatch a");
    advance_secs(&mut session, 1);
    submit(&mut session, "shell 2", "put b 1\nsim kill infra1");
    advance_secs(&mut session, 3);
    // The watch resumes after the last revision on the dead member's disk.
    let text = |session: &Session| {
        session
            .retry_suggestion(SHELL)
            .expect("infra2 can respond")
            .text
    };
    assert_eq!(text(&session), "watch a --rev=3");
    let mut second_session = session_with_two_shells();
    submit(&mut second_session, SHELL, "watch a");
    advance_secs(&mut second_session, 1);
    submit(
        &mut second_session,
        "shell 2",
        "put a 1\nput b 1\nsim kill infra1",
    );
    advance_secs(&mut second_session, 3);
    assert_eq!(text(&second_session), "watch a --rev=3");
}

#[test]
fn rewound_session_shows_both_the_pending_and_the_eventual_outcome() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "sim isolate infra1\nput a 1");
    advance_secs(&mut session, 1);
    let then = session.now();
    advance_secs(&mut session, 8);
    let settled = session.now();
    submit(&mut session, SHELL, "sim heal");
    advance_secs(&mut session, 2);
    let seek = |to| Navigation::Seek(session::Seek::To(to));
    session
        .navigate(seek(then))
        .expect("the time is within the session's history");
    let lines = session.shell_lines_from(SHELL, 0);
    let line = lines
        .iter()
        .rfind(|line| line.text == "put a 1")
        .expect("the command is in the terminal")
        .id;
    let now = session.command_failure_details(SHELL, line);
    assert_eq!(now.writes[0].outcome, WriteStatus::Open);
    let later = session.command_failure_details_at_branch_end(SHELL, line);
    let later = later.expect("the write has a later outcome");
    assert!(matches!(
        later.writes[0].outcome,
        WriteStatus::Replaced { at: Some(_), .. }
    ));
    // Once the write is permanently lost, there is no later outcome to report.
    session
        .navigate(seek(settled))
        .expect("the time is within the session's history");
    assert!(
        session.command_failure_details(SHELL, line).writes[0]
            .outcome
            .is_lost()
    );
    assert_eq!(
        session.command_failure_details_at_branch_end(SHELL, line),
        None
    );
}

/// A write in progress must not be reported as lost, even on a member that has just rejoined and
/// whose disk is busy.
#[test]
fn in_flight_write_is_never_reported_as_lost() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "sim isolate infra1\nput k lost");
    advance_secs(&mut session, 8);
    submit(&mut session, SHELL, "sim heal");
    for nth in 0..by_tier(15, 60) {
        submit(&mut session, SHELL, &format!("put k {nth}"));
        while session.is_any_shell_busy() {
            let writes =
                failure_details_of_command(&session, SHELL, &format!("put k {nth}")).writes;
            let lost = writes.iter().find(|fate| fate.outcome.is_lost());
            assert_eq!(lost, None, "{nth} at {:?}", session.now());
            let shell = session.shell(SHELL).expect("the shell is open");
            assert_ne!(shell.waiting, Some(Waiting::Lost), "{nth}");
            advance(&mut session, Micros(100));
        }
    }
}

/// Returns a random `sim` command that injects or heals a fault. All of these faults can be healed.
fn random_fault_command(rng: &mut Rng) -> String {
    let member = 1 + rng.below(3);
    match rng.below(6) {
        0 => format!("sim kill infra{member}"),
        1 | 2 => format!("sim restart infra{member}"),
        3 => format!("sim isolate infra{member}"),
        4 => "sim heal".to_owned(),
        _ => format!("sim cut {member} {}", 1 + member % 3),
    }
}

/// Asserts that no write that was reported as lost or committed has since changed its outcome. Then
/// stores the current final outcomes in `outcomes` for the next call.
fn assert_final_outcomes_unchanged(session: &Session, outcomes: &mut [Option<WriteStatus>]) {
    let is_committed = |outcome: &WriteStatus| matches!(outcome, WriteStatus::Committed { .. });
    for (nth, before) in outcomes.iter_mut().enumerate() {
        let shell = format!("s{nth}");
        let writes = failure_details_of_command(session, &shell, "put").writes;
        let now = writes.first().map(|fate| fate.outcome.clone());
        if let Some(before) = before {
            let now = now.as_ref().expect("the write never got a response");
            let verdicts = [before as &WriteStatus, now]
                .map(|outcome| (outcome.is_lost(), is_committed(outcome)));
            assert_eq!(verdicts[0], verdicts[1], "{nth}: {before:?}, then {now:?}");
        }
        // The outcome is not final while the command runs, because a response may still arrive.
        let ended = session.shell_state(&shell) == Some(ShellState::Idle);
        *before = now.filter(|outcome| ended && (outcome.is_lost() || is_committed(outcome)));
    }
}

/// Under random faults, each write's outcome must match the final store, and must not change once
/// it is final.
#[test]
fn final_write_outcomes_never_change_and_match_the_store() {
    let mut seen = [0; 3];
    for seed in 0..24 {
        let mut rng = Rng::new(seed);
        let mut session = ready_session();
        let mut outcomes: Vec<Option<WriteStatus>> = vec![None; 12];
        for nth in 0..outcomes.len() {
            let name = format!("s{nth}");
            session
                .apply_input(Input::OpenShell { name: name.clone() })
                .expect("the shell name is unused");
            let endpoint = format!("127.0.0.1:{}2379", ["", "2", "3"][rng.below(3) as usize]);
            submit(
                &mut session,
                &name,
                &format!("--endpoints={endpoint} put k{nth} {nth}"),
            );
            advance(&mut session, Micros(rng.below(12_000)));
            submit(&mut session, SHELL, &random_fault_command(&mut rng));
            advance(&mut session, Micros::from_ms(rng.below(1_500)));
            assert_final_outcomes_unchanged(&session, &mut outcomes[..=nth]);
        }
        submit(
            &mut session,
            SHELL,
            "sim heal\nsim restart infra1\nsim restart infra2\nsim restart infra3",
        );
        for _ in 0..20 {
            advance_secs(&mut session, 1);
            assert_final_outcomes_unchanged(&session, &mut outcomes);
        }
        for (nth, outcome) in outcomes.iter().enumerate() {
            let key = format!("k{nth}");
            let is_stored = session
                .keys(key.as_bytes(), 9)
                .iter()
                .any(|(known, ..)| known == key.as_bytes());
            match outcome {
                None => {
                    let after = failure_details_of_command(&session, &format!("s{nth}"), "put");
                    assert!(
                        after.writes.is_empty(),
                        "{seed}/{nth} is settled: {after:?}"
                    );
                    seen[0] += 1;
                }
                Some(outcome) => {
                    assert_eq!(outcome.is_lost(), !is_stored, "{seed}/{nth}: {outcome:?}");
                    seen[1 + usize::from(is_stored)] += 1;
                }
            }
        }
    }
    assert!(
        seen.iter().all(|times| *times > 3),
        "answered, lost, committed: {seen:?}"
    );
}
