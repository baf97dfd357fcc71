//! Tests for challenges in lab sheets. A submitted solution gives the same result when it is
//! replayed. A script from another challenge, or with a different setup, solves nothing.

use super::{
    advance,
    challenges::{load_course_database, run_commands_and_evaluate},
};
use session::{
    Navigation, Seek, Session,
    sheet::{Attempt, Experiment, Outcome, Sheet, Submission},
    task::{START_TIME, Task, TaskKind},
};
use units::Micros;

const STUDENT: &str = "Ada Lovelace";

fn open_challenge(task: Task) -> Session {
    let session = task.open(task.database_file_name().map(load_course_database));
    session.expect("the challenge opens")
}

/// Replays `script` as the student's attempt at `sheet`, and returns the measured outcome.
fn grade_script(sheet: Sheet, student: &str, script: &str) -> Outcome {
    let experiment = Experiment::new(sheet, student);
    let file = experiment
        .task()
        .and_then(Task::database_file_name)
        .map(load_course_database);
    let script = script.to_owned();
    let attempt = Attempt {
        script,
        database: file,
    };
    experiment.with_attempt(attempt).run_all()
}

fn measured_values(outcome: &Outcome) -> Vec<u64> {
    outcome.measured.concat()
}

/// Solves the student's own challenge of this kind. Returns the submitted sheet and the session.
fn solve_and_submit(kind: TaskKind) -> (Submission, Session) {
    let sheet = Sheet::Task(kind, None);
    let task = Experiment::new(sheet, STUDENT).task();
    let task = task.expect("every student name gets a challenge");
    let mut session = open_challenge(task);
    assert!(
        run_commands_and_evaluate(&mut session, &task.solution()).solved,
        "{task}"
    );
    let attempt =
        Attempt::script_for_submission(&session).expect("the session is short enough to submit");
    let submission = Submission {
        sheet,
        name: STUDENT.to_owned(),
        student_id: String::new(),
        release: Some(session::provenance::RELEASE.to_owned()),
        is_edited: false,
        predicted: Vec::new(),
        outcome: grade_script(sheet, STUDENT, &attempt),
        attempt,
        explanation: "A member\nwas gone.".to_owned(),
    };
    (submission, session)
}

#[test]
fn submitted_solution_gives_the_same_result_when_replayed() {
    for kind in TaskKind::ALL {
        let (submission, session) = solve_and_submit(kind);
        let verdict = session.task_result().expect("the session is a challenge");
        let expected = [0, verdict.taken.as_secs(), 0, 0, 0];
        assert_eq!(
            measured_values(&submission.outcome),
            expected,
            "{}",
            submission.sheet.name()
        );
        let text = submission.to_string().replace('\n', "  \r\n");
        let read = Submission::parse(&text).expect("the submitted sheet parses");
        assert_eq!(read, submission);
        assert_eq!(
            grade_script(read.sheet, &read.name, &read.attempt),
            submission.outcome
        );
        // Another student gets a different challenge, which this script does not solve.
        let other = grade_script(read.sheet, "Grace", &read.attempt);
        assert_ne!(measured_values(&other)[0], 0);
    }
}

#[test]
fn grading_reports_deleted_keys_as_lost_unless_the_student_rewinds() {
    let task = Task::from_name("full-3").expect("the challenge exists");
    let sheet = Sheet::from_name("full-3").expect("the challenge has a sheet");
    let mut session = open_challenge(task);
    let destructive_commands = [
        "etcdctl del / --prefix ",
        "etcdctl alarm disarm",
        "sleep 20",
    ];
    advance(&mut session, Micros::from_secs(1));
    let verdict = run_commands_and_evaluate(&mut session, &destructive_commands);
    let script =
        Attempt::script_for_submission(&session).expect("the session is short enough to submit");
    let outcome = grade_script(sheet, STUDENT, &script);
    assert!(!verdict.harm.is_empty() && measured_values(&outcome)[2] > 1);
    // Rewind to the start of the challenge and solve it on a new branch.
    session
        .seek(Seek::To(START_TIME))
        .expect("the time is within the session's history");
    let fork = Navigation::Fork { name: None };
    session.navigate(fork).expect("a branch can be created");
    assert!(run_commands_and_evaluate(&mut session, &task.solution()).solved);
    let script =
        Attempt::script_for_submission(&session).expect("the session is short enough to submit");
    let better = measured_values(&grade_script(sheet, STUDENT, &script));
    assert_eq!((better[0], better[2]), (0, 0));
}

#[test]
fn script_with_a_different_setup_does_not_solve_the_challenge() {
    let task = Task::from_name("replace-17").expect("the challenge exists");
    let sheet = Sheet::from_name("Replace-17").expect("the challenge has a sheet");
    let mut session = open_challenge(task);
    run_commands_and_evaluate(&mut session, &task.solution());
    let script =
        Attempt::script_for_submission(&session).expect("the session is short enough to submit");
    let missing = |script: &str| measured_values(&grade_script(sheet, STUDENT, script))[0];
    assert_eq!(missing(&script), 0);
    let without_wipe = script.lines().filter(|line| !line.contains(" wipe"));
    let without_wipe = without_wipe.collect::<Vec<_>>().join("\n");
    let early = script.replacen("export ", "sleep 0; export ", 1);
    for other in ["", "etcdscope 9", "$ put a 1", &without_wipe] {
        assert!(missing(other) > 0, "{other}");
    }
    assert_eq!(missing(&early), 0, "any line of one's own counts");
    // A session that has run for hours is too long to submit.
    advance(&mut session, Micros::from_secs(5 * 3_600));
    assert_eq!(Attempt::script_for_submission(&session), None);
}
