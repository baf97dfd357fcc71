//! The conditions on how something came about, and what they say when their evidence is gone.

use lesson::parse;
use session::{
    Session,
    play::{self, TaskStatus},
};

use super::run;

const MANY_REQUESTS: &str = "for i in $(seq 300); do etcdctl get a; done";

fn lesson_text(setup: &str, goal: &str) -> String {
    format!(
        "title T\nworld redis=true\nstep\ntask\ntitle T\nsetup\n$ {setup}\n{goal}\nsolution\n$ true\n"
    )
}

fn play_task(text: &str, commands: &[&str]) -> (Session, TaskStatus) {
    let lesson = parse("lesson", text).expect(text);
    let mut session = play::open_custom(&lesson, text).expect("the lesson opens");
    let step = &lesson.steps[0];
    play::set_up_task(&mut session, step.task.as_ref().expect("a task")).expect("the setup runs");
    for command in commands {
        run(&mut session, command);
    }
    let status = play::task_status(&session, step).expect("the task has begun");
    (session, status)
}

/// Returns whether `condition` holds after the commands.
fn holds(setup: &str, commands: &[&str], condition: &str) -> bool {
    let text = lesson_text(setup, &format!("expect {condition}"));
    play_task(&text, commands).1.is_solved()
}

fn txn(comparisons: &str, success: &str, failure: &str) -> String {
    let [comparisons, success, failure] = [comparisons, success, failure].map(|lines| {
        lines
            .lines()
            .flat_map(|line| [line, "\n"])
            .collect::<String>()
    });
    format!("etcdctl txn <<EOF\n{comparisons}\n{success}\n{failure}\nEOF")
}

#[test]
fn guard_must_also_fail_for_a_deleted_key() {
    for (comparisons, success, failure, expected) in [
        (r#"create("lock") = "2""#, "put a 1", "", true),
        (r#"create("lock") < "3""#, "put a 1", "", false),
        (
            "create(\"lock\") < \"3\"\nversion(\"lock\") > \"0\"",
            "put a 1",
            "",
            true,
        ),
        (r#"mod("lock") != "2""#, "", "put a 1", true),
        (r#"mod("lock") > "2""#, "", "put a 1", false),
        (r#"value("lock") != "me""#, "", "put a 1", false),
    ] {
        let write = txn(comparisons, success, failure);
        assert_eq!(
            holds(
                "put lock me",
                &[&write],
                "guarded a by lock create mod value"
            ),
            expected,
            "{comparisons}"
        );
    }
}

#[test]
fn puts_in_the_branch_that_ran_count() {
    let write = txn(r#"version("x") = "0""#, "put a 1", "put b 1");
    for (condition, expected) in [
        ("committed a", true),
        ("acknowledged a", true),
        ("reached answer a = 1", true),
        ("committed b", false),
        ("reached answer b = 1", false),
    ] {
        assert_eq!(holds("true", &[&write], condition), expected, "{condition}");
    }
    let late = [
        "sim freeze infra2; sim freeze infra3",
        &write,
        "sim thaw infra2; sleep 5",
    ];
    assert!(holds(
        "true",
        &late,
        "committed a and not committed b and not acknowledged a"
    ));
}

#[test]
fn forgotten_sees_what_a_forced_new_cluster_drops() {
    let force = "sim kill infra1; sim kill infra2; sim kill infra3; sim heal; sim restart infra3 --force-new-cluster; sleep 5";
    let commands = [
        "etcdctl put kept 1; sleep 1; sim isolate infra3; etcdctl put lost 1",
        force,
    ];
    assert!(holds(
        "true",
        &commands,
        "forgotten lost and not forgotten kept"
    ));
}

#[test]
fn history_conditions_ignore_the_setup() {
    let election = "sim kill infra3; put a 1; sim kill infra1; sim restart infra3; sleep 8";
    for (setup, condition) in [
        ("put a 1", "committed a"),
        ("put a 1", "acknowledged a"),
        ("put a 1", "not calm 5"),
        (election, "unrivaled infra2"),
    ] {
        assert!(!holds(setup, &[], condition), "{condition}");
    }
}

#[test]
fn failed_comparison_and_redis_write_outlast_the_lists_that_views_keep() {
    let failed = txn(r#"version("a") = "9""#, "", "");
    assert!(holds("true", &[&failed, MANY_REQUESTS], "unmet a"));
    let writes = "redis-cli SET a 1; for i in $(seq 20); do redis-cli SET k$i 1; done";
    assert!(holds("true", &[writes], "redis-accepted a = 1"));
}

#[test]
fn task_gives_a_verdict_after_many_requests() {
    let goal = "expect there a = 2\nkeep not blind a\nfeedback Blind.";
    let many_writes = "for i in $(seq 300); do etcdctl put b $i; done";
    let guarded = r#"etcdctl txn <<<$'value("a") = "1"\n\nput a 2\n\n'"#;
    for (write, feedback) in [("etcdctl put a 2", Some("Blind.")), (guarded, None)] {
        let (session, status) = play_task(
            &lesson_text("put a 1", goal),
            &[write, MANY_REQUESTS, many_writes],
        );
        assert_eq!(status.feedback.as_ref().map(|text| &text.en[..]), feedback);
        let homework = super::homework::hand_in(&[session]);
        assert_eq!(
            homework.grade("", None).map(|grade| grade.steps_done),
            Ok(vec![feedback.is_none()])
        );
    }
}

#[test]
fn task_gives_no_verdict_once_its_evidence_is_discarded() {
    let text = lesson_text("true", "expect not redis-lost a");
    let (_, status) = play_task(
        &text,
        &["for i in a $(seq 100); do redis-cli SET $i 1; done"],
    );
    assert!(
        !status.is_solved()
            && status
                .feedback
                .is_some_and(|text| text.en.contains("only 100 Redis keys"))
    );
}
