//! Tests for time travel: seeking to any earlier moment, branches with independent futures, and the
//! marks on the timeline.

use session::{
    Seek,
    view::{ElectionOutlook, Landmark, Power, Span},
};

use super::*;

/// Builds a session with commands in two shells, a killed and restarted leader, an expired lease
/// and an election.
fn sample_session() -> Session {
    let mut session = ready_session();
    submit(&mut session, SHELL, "put hello world\nlease grant 2");
    advance(&mut session, Micros::from_ms(700));
    open_shell(&mut session, "two");
    submit(&mut session, "two", "watch hello");
    advance(&mut session, Micros::from_ms(1_500));
    inject_fault(&mut session, Fault::Process(0, ProcessFault::Kill));
    advance(&mut session, Micros::from_secs(4));
    submit(
        &mut session,
        SHELL,
        "--endpoints=127.0.0.1:22379 put hello again",
    );
    advance(&mut session, Micros::from_secs(5));
    submit(&mut session, SHELL, "sim restart infra1");
    advance(&mut session, Micros(1_234_567));
    session
}

fn open_shell(session: &mut Session, name: &str) {
    let name = name.to_owned();
    session
        .apply_input(Input::OpenShell { name })
        .expect("the name is unused");
}

fn inject_fault(session: &mut Session, fault: Fault) {
    session
        .apply_input(Input::Fault(fault))
        .expect("the fault is valid");
}

pub(super) fn seek(session: &mut Session, seek: Seek) {
    session.seek(seek).expect("the seek target exists");
}

fn fork_branch(session: &mut Session, name: &str) {
    let name = Some(name.to_owned());
    session
        .navigate(Navigation::Fork { name })
        .expect("the name is unused");
}

fn switch_branch(session: &mut Session, name: &str) {
    let name = name.to_owned();
    session
        .navigate(Navigation::Switch { name })
        .expect("the branch exists");
}

const FULL_TIMELINE_SPAN: Span = Span {
    from: Micros(0),
    to: Micros::from_secs(60),
    columns: 50_000,
};

#[test]
fn seeking_in_any_order_restores_the_same_state() {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "put hello world\nlease grant 2\nwatch hello",
    );
    let mut history = Vec::new();
    for _ in 0..400 {
        advance(&mut session, Micros(17_003));
        history.push((session.now(), session.hash()));
    }
    let end = session.hash();
    let mut rng = Rng::new(1);
    for _ in 0..200 {
        let index = usize::try_from(rng.below(400)).expect("the index is small");
        let (time, hash) = history[index];
        seek(&mut session, Seek::To(time));
        assert_eq!(
            (session.now(), session.hash()),
            (time, hash),
            "moment {index}"
        );
        assert_eq!(session.is_in_past(), index != 399);
    }
    seek(&mut session, Seek::Now);
    assert_eq!(session.hash(), end);
    assert!(!session.is_in_past());
}

#[test]
fn stepping_back_and_forward_visits_the_same_states() {
    let mut session = sample_session();
    let mut seen = vec![(session.position(), session.hash())];
    for _ in 0..300 {
        seek(&mut session, Seek::Back);
        let here = session.position();
        assert!(
            here < seen
                .last()
                .expect("the list starts with the final position")
                .0,
            "back goes back"
        );
        seen.push((here, session.hash()));
    }
    for (position, hash) in seen.iter().rev().skip(1) {
        session.step().expect("there is a later event");
        assert_eq!((session.position(), session.hash()), (*position, *hash));
    }
    assert!(!session.is_in_past(), "the last step is the end");
}

#[test]
fn stepping_back_at_the_start_does_nothing() {
    let mut session = ready_session();
    seek(&mut session, Seek::To(Micros::ZERO));
    let first = session.position();
    seek(&mut session, Seek::Back);
    assert_eq!(session.position(), first);
}

#[test]
fn advancing_from_the_past_replays_history_up_to_the_present() {
    let mut session = sample_session();
    let (end, hash) = (session.now(), session.hash());
    seek(
        &mut session,
        Seek::To(ready_session().now() + Micros::from_ms(300)),
    );
    assert!(session.is_in_past());
    let shells = |session: &Session| session.shells().len();
    assert_eq!(shells(&session), 1, "the second shell is not open yet");
    let mut rng = Rng::new(3);
    while session.is_in_past() {
        advance(&mut session, Micros(1 + rng.below(40_000)));
    }
    let left = end.since(session.now());
    advance(&mut session, left);
    assert_eq!(shells(&session), 2);
    if session.now() == end {
        assert_eq!(session.hash(), hash);
    }
    submit(&mut session, SHELL, "put now possible");
    advance(&mut session, Micros::from_ms(100));
}

#[test]
fn actions_in_the_past_are_rejected_until_a_branch_is_forked() {
    let mut session = sample_session();
    let (end, hash) = (session.now(), session.hash());
    let at = Micros::from_ms(3_000);
    seek(&mut session, Seek::To(at));
    let error = session
        .apply_input(Input::Fault(Fault::Process(1, ProcessFault::Kill)))
        .expect_err("the session is in the past");
    assert_eq!(error, Refusal::Past(end.since(at)));
    assert!(error.to_string().contains("sim fork"));
    fork_branch(&mut session, "what if");
    assert!(!session.is_in_past());
    inject_fault(&mut session, Fault::Process(1, ProcessFault::Kill));
    advance(&mut session, Micros::from_secs(3));
    let (other_end, other) = (session.now(), session.hash());
    switch_branch(&mut session, "main");
    assert_eq!(
        (session.now(), session.hash()),
        (end, hash),
        "main stays as it was"
    );
    seek(&mut session, Seek::To(at));
    switch_branch(&mut session, "what if");
    assert_eq!((session.now(), session.hash()), (other_end, other));
    seek(&mut session, Seek::To(Micros::from_ms(1_500)));
    switch_branch(&mut session, "main");
    assert_eq!((session.now(), session.hash()), (end, hash));
}

#[test]
fn a_branch_replays_from_its_journal() {
    let mut session = sample_session();
    seek(&mut session, Seek::To(Micros::from_ms(3_500)));
    fork_branch(&mut session, "other");
    submit(&mut session, SHELL, "del hello");
    advance(&mut session, Micros::from_secs(2));
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
}

#[test]
fn branch_names_are_unique_and_can_be_changed() {
    let mut session = sample_session();
    session
        .navigate(Navigation::Fork { name: None })
        .expect("the branch limit is not reached");
    assert_eq!(session.branch_name(), "fork A");
    let taken = Navigation::Fork {
        name: Some("main".to_owned()),
    };
    assert_eq!(
        session.navigate(taken),
        Err(Refusal::BranchExists("main".to_owned()))
    );
    let (from, to) = ("fork A".to_owned(), "calm".to_owned());
    session
        .navigate(Navigation::RenameBranch { from, to })
        .expect("the name is unused");
    assert_eq!(session.branch_name(), "calm");
    let switch_to_unknown = Navigation::Switch {
        name: "nobody".to_owned(),
    };
    assert_eq!(
        session.navigate(switch_to_unknown),
        Err(Refusal::NoSuchBranch("nobody".to_owned()))
    );
    let text = session.format_branches();
    assert!(
        text.contains("  main") && text.contains("* calm, forked from main at"),
        "{text}"
    );
}

#[test]
fn seek_jumps_to_the_previous_or_next_fault_election_expiry_or_commit() {
    let mut session = sample_session();
    let seek_landmark =
        |session: &mut Session, which, forward| session.seek(Seek::Landmark { which, forward });
    seek_landmark(&mut session, Landmark::Fault, false).expect("the restart");
    let restart = session.now();
    seek_landmark(&mut session, Landmark::Election, false).expect("the second election");
    assert_eq!(session.cluster().leader, None, "before the vote");
    assert!(matches!(
        session.health().election,
        ElectionOutlook::Asks(_)
    ));
    seek_landmark(&mut session, Landmark::Election, true).expect("the end of the election");
    assert_eq!(session.cluster().term.0, 3);
    assert!(session.cluster().leader.is_some());
    assert!(session.now() < restart);
    seek_landmark(&mut session, Landmark::Election, false).expect("the second election again");
    seek_landmark(&mut session, Landmark::Fault, false).expect("the kill");
    assert_eq!(session.now().0 % 1_000_000, 200_000);
    seek_landmark(&mut session, Landmark::Expiry, true).expect("a lease expired");
    assert!(session.leases().leases.is_empty());
    seek(&mut session, Seek::Back);
    assert_eq!(
        seek_landmark(&mut session, Landmark::Command, true),
        Err(Refusal::NoSuchMoment(Landmark::Command, true))
    );
    seek(&mut session, Seek::To(Micros::ZERO));
    seek_landmark(&mut session, Landmark::Commit, true).expect("boot commits");
    assert!(session.now() > Micros::ZERO);
}

#[test]
fn seeking_back_and_forward_by_state_change_returns_to_the_present() {
    let mut session = sample_session();
    let now = session.position();
    let mut at = vec![session.now()];
    for _ in 0..5 {
        seek(&mut session, Seek::Change { forward: false });
        at.push(session.now());
    }
    assert!(at.is_sorted_by(|later, earlier| later > earlier), "{at:?}");
    assert_eq!(
        session.cluster().members[0].power,
        Power::Down,
        "before its restart"
    );
    seek(&mut session, Seek::Now);
    seek(&mut session, Seek::Change { forward: false });
    seek(&mut session, Seek::Change { forward: true });
    assert_eq!(
        session.position(),
        now,
        "after the last change all is as it is now"
    );
    for _ in 0..3 {
        seek(&mut session, Seek::Change { forward: false });
    }
    for _ in 0..3 {
        assert!(session.is_in_past());
        seek(&mut session, Seek::Change { forward: true });
    }
    assert!(!session.is_in_past(), "as many presses lead back");
}

#[test]
fn restart_ends_a_freeze_on_the_timeline() {
    let mut session = ready_session();
    inject_fault(&mut session, Fault::Process(0, ProcessFault::Freeze));
    inject_fault(&mut session, Fault::Process(0, ProcessFault::Restart));
    advance(&mut session, Micros::from_ms(100));
    let faults = session.timeline(FULL_TIMELINE_SPAN).faults;
    assert!(faults.iter().all(|fault| fault.to.is_some()), "{faults:?}");
}

#[test]
fn timeline_shows_terms_faults_leases_commands_and_commits() {
    let mut session = sample_session();
    let timeline = session.timeline(FULL_TIMELINE_SPAN);
    assert_eq!(timeline.terms.len(), 2);
    assert!(
        timeline.terms[0].to.is_some(),
        "the first leader was killed"
    );
    assert_eq!(timeline.faults.len(), 1);
    assert!(timeline.faults[0].to.is_some(), "it was restarted");
    assert_eq!(timeline.leases.len(), 1);
    assert!(timeline.leases[0].expired);
    let lines: Vec<&str> = timeline
        .commands
        .iter()
        .map(|command| command.text.as_str())
        .collect();
    assert_eq!(
        lines,
        [
            "put hello world",
            "lease grant 2",
            "watch hello",
            "--endpoints=127.0.0.1:22379 put hello again"
        ]
    );
    let revisions: Vec<u64> = timeline
        .commits
        .iter()
        .filter_map(|commit| commit.revision)
        .collect();
    assert_eq!(revisions, [2, 3]);
    seek(&mut session, Seek::To(Micros::from_secs(2)));
    let past = session.timeline(FULL_TIMELINE_SPAN);
    assert_eq!(
        past.commits, timeline.commits,
        "looking changes nothing that happened"
    );
    assert!(past.past && past.end == timeline.end);
    let narrow = session.timeline(Span {
        columns: 1,
        ..FULL_TIMELINE_SPAN
    });
    assert_eq!(narrow.commits.len(), 1);
    let all: u32 = timeline.commits.iter().map(|commit| commit.count).sum();
    assert_eq!(narrow.commits[0].count, all);
}

#[test]
fn timeline_shows_scheduled_expiries_and_timeouts() {
    use session::view::ScheduledKind;
    let mut session = ready_session();
    submit(&mut session, SHELL, "lease grant 60");
    advance(&mut session, Micros::from_ms(500));
    let plans = session.timeline(FULL_TIMELINE_SPAN).scheduled;
    let later = session.now();
    assert!(
        matches!(plans[..], [plan] if matches!(plan.what, ScheduledKind::Expiry(_)) && plan.time > later)
    );
    inject_fault(&mut session, Fault::Process(0, ProcessFault::Kill));
    advance(&mut session, Micros::from_ms(800));
    let plans = session.timeline(FULL_TIMELINE_SPAN).scheduled;
    assert!(
        plans
            .iter()
            .any(|plan| matches!(plan.what, ScheduledKind::Timeout(_))),
        "{plans:?}"
    );
}

#[test]
fn transcript_splits_into_past_and_future_lines_after_a_rewind() {
    let mut session = sample_session();
    let all = session.shell_lines_from(SHELL, 0);
    seek(
        &mut session,
        Seek::To(ready_session().now() + Micros::from_ms(900)),
    );
    let (past, future) = (
        session.shell_lines_from(SHELL, 0),
        session.shell_lines_after_playhead(SHELL),
    );
    assert!(!past.is_empty() && !future.is_empty());
    let texts = |lines: &[session::view::Line]| {
        lines
            .iter()
            .map(|line| line.text.clone())
            .collect::<Vec<_>>()
    };
    assert_eq!([texts(&past), texts(&future)].concat(), texts(&all));
}

/// A step forward must reach the present even if no events remain. The test kills the only member,
/// so only time passes.
#[test]
fn step_with_no_events_left_jumps_to_the_present() {
    let mut config = Config::tutorial();
    config.members.truncate(1);
    let mut session = Session::with_ready_cluster(config);
    stdout_of(&mut session, "sim kill infra1");
    advance(&mut session, Micros::from_secs(20));
    let before = Micros(session.now().0 - 1_000_000);
    let seek = Navigation::Seek(Seek::To(before));
    session.navigate(seek).expect("the time is in the history");
    assert!(session.is_in_past());
    session.step().expect("the step reaches the present");
    assert!(!session.is_in_past());
}
