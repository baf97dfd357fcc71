//! Tests for classroom use: stepping through an election vote by vote, the lecture demos, and
//! opening a lesson at a later step.

use crate::tier::sample;
use etcdscope::cli::lesson::load;
use lesson::{DISABLED_RULE_SUFFIX, FILES, Lesson, base_lesson_name};
use raft::Role;
use session::{
    Navigation, Seek, Session,
    play::{self, CLASSROOM_DEMOS},
    view::Member,
};

fn load_lesson(file: &str) -> Lesson {
    let root = env!("CARGO_MANIFEST_DIR");
    let path = format!("{root}/src/app/lesson/src/course/{file}");
    load(&path).unwrap_or_else(|error| panic!("{error}"))
}

fn seek_to_adjacent_change(session: &mut Session, forward: bool) {
    let seek = Navigation::Seek(Seek::Change { forward });
    session.navigate(seek).expect("the seek succeeds");
}

/// Summarizes the election. `1=2` means that member 1 is a candidate with two votes, and `2>1`
/// means that member 2 voted for member 1.
fn describe_votes(session: &Session) -> String {
    let members = session.cluster().members;
    let describe = |(nth, member): (usize, &Member)| match (member.role, member.vote) {
        (Role::Candidate, _) => Some(format!("{}={}", nth + 1, member.votes.len())),
        (_, Some(vote)) => Some(format!("{}>{}", nth + 1, vote + 1)),
        _ => None,
    };
    let all: Vec<String> = members.iter().enumerate().filter_map(describe).collect();
    all.join(" ")
}

#[test]
fn split_vote_can_be_stepped_through_backward_and_forward() {
    let split = load_lesson("paper-split.story");
    let mut session = play::open(&split).expect("the lesson's prelude runs");
    play::play_step(&mut session, &split.steps[0]).expect("the lesson's commands run");
    let mut backward = vec![describe_votes(&session)];
    while backward.last().is_some_and(|seen| !seen.is_empty()) {
        seek_to_adjacent_change(&mut session, false);
        backward.push(describe_votes(&session));
    }
    let mut forward = vec![describe_votes(&session)];
    while session.is_in_past() {
        seek_to_adjacent_change(&mut session, true);
        forward.push(describe_votes(&session));
    }
    forward.reverse();
    assert_eq!(backward, forward, "a step on shows what a step back did");
    backward.dedup();
    let seen = [
        "1=1 2>1 4>5 5=2",
        "1=1 2>1 4>5 5=1",
        "1=1 2>1 5=1",
        "1=1 5=1",
        "1=1",
        "",
    ];
    assert_eq!(backward, seen);
}

#[test]
fn each_classroom_demo_starts_before_its_events_and_plays_to_the_end() {
    for demo in CLASSROOM_DEMOS {
        let (name, step_index) = (demo.lesson, demo.step);
        let lesson = load_lesson(&format!("{}.story", base_lesson_name(name)));
        let lesson = if name == lesson.name {
            lesson
        } else {
            lesson.with_rule_disabled()
        };
        assert_eq!(lesson.name, name);
        let mut session =
            play::open_at_step(&lesson, step_index).expect("the lesson's commands run");
        assert!(
            play::is_at_step(&lesson, &session, step_index),
            "{name}: not at its beginning"
        );
        assert!(
            play::step_command_positions(&session, &lesson, step_index).is_empty(),
            "{name}"
        );
        let last = lesson.steps.len() - 1;
        assert!(!play::progress(&session, &lesson).contains(&true), "{name}");
        session = play::open_at_step(&lesson, last).expect("the lesson's commands run");
        play::play_step(&mut session, &lesson.steps[last]).expect("the lesson's commands run");
        assert!(
            play::progress(&session, &lesson)[last],
            "{name} does not finish"
        );
        let commands = play::step_command_positions(&session, &lesson, last);
        assert_eq!(commands.len(), lesson.steps[last].lines.len(), "{name}");
        assert_eq!(
            play::violation_observed_at(&session, &lesson).is_some(),
            name.ends_with(DISABLED_RULE_SUFFIX)
        );
    }
}

/// Opening a lesson at its last step must actually run the earlier steps, because the last step's
/// text refers to their results.
#[test]
fn each_lesson_opens_at_its_last_step_with_earlier_steps_completed() {
    for (file, text) in sample(FILES) {
        let lesson = load_lesson(file);
        let last = lesson.steps.len() - 1;
        let mut sessions = vec![play::open_at_step(&lesson, last)];
        if lesson.database.is_none() {
            sessions.push(play::open_custom_at_step(&lesson, text, last));
        }
        for session in sessions {
            let session = session.expect("the lesson's commands run");
            let done = play::progress(&session, &lesson);
            let before = lesson.prerequisite_steps(last);
            assert!(before.iter().all(|step| done[*step]), "{file}: {done:?}");
        }
    }
}
