//! Plays the wrong and the unusual solutions in `tests/data/attempts` against every task and challenge.
//! `tests/README.md` describes the files.

use std::{fs, path::Path};

use super::{
    challenges::{load_course_database, run_commands_and_evaluate},
    player::all_lessons,
};
use lesson::{LessonLine, Step};
use session::{
    Session, play,
    task::{Task, TaskKind},
};
use units::Micros;

const DIRECTORY: &str = "tests/data/attempts";
const KINDS: [&str; 4] = ["destroy", "fake", "repair", "right"];

#[derive(Debug, Default)]
struct Attempt {
    /// The kind, and a description.
    title: String,
    commands: Vec<String>,
    /// Text that the feedback must contain.
    reason: String,
}

/// Whether the attempt counted as solved, and what the user was told.
type Verdict = (bool, String);

fn read_attempts(path: &Path) -> Vec<Attempt> {
    let text = fs::read_to_string(path).unwrap_or_else(|_| panic!("{} is missing", path.display()));
    let mut attempts = vec![Attempt {
        title: "doing nothing".to_owned(),
        ..Attempt::default()
    }];
    for line in text.lines().filter(|line| !line.is_empty()) {
        let (marker, rest) = line.split_once(' ').unwrap_or((line, ""));
        let attempt = attempts.last_mut().expect("there is an attempt");
        match (marker, attempt.commands.last_mut()) {
            ("==", _) => attempts.push(Attempt {
                title: rest.to_owned(),
                ..Attempt::default()
            }),
            ("$", _) => attempt.commands.push(rest.to_owned()),
            ("|", Some(command)) => *command += &format!("\n{rest}"),
            (">", _) => rest.clone_into(&mut attempt.reason),
            _ => panic!("{}: {line}", path.display()),
        }
    }
    attempts
}

/// Plays each attempt, and returns the mistakes of the grader. A `$ SOLUTION` line stands for `solution`.
fn check(
    name: &str,
    attempts: &[Attempt],
    solution: &[String],
    mut play: impl FnMut(&Attempt, &[String]) -> Verdict,
) -> Vec<String> {
    let mut mistakes = Vec::new();
    for attempt in attempts {
        let expand = |command: &String| match command.as_str() {
            "SOLUTION" => solution.to_vec(),
            _ => vec![command.clone()],
        };
        let commands = Vec::from_iter(attempt.commands.iter().flat_map(expand));
        let (is_solved, feedback) = play(attempt, &commands);
        println!("{name}, {}: solved={is_solved} {feedback}", attempt.title);
        if is_solved != attempt.title.starts_with("right") || !feedback.contains(&attempt.reason) {
            mistakes.push(format!(
                "{name}, {}: solved={is_solved} {feedback}",
                attempt.title
            ));
        }
    }
    mistakes
}

fn missing_kinds(name: &str, attempts: &[Attempt]) -> Vec<String> {
    let is_missing = |kind: &&str| {
        !attempts
            .iter()
            .any(|attempt| attempt.title.starts_with(kind))
    };
    let missing = KINDS.into_iter().filter(is_missing);
    Vec::from_iter(missing.map(|kind| format!("{name} has no `{kind}` attempt")))
}

/// As in the app, a task counts as solved as soon as it is, even in the middle of a command.
fn play_task(mut session: Session, step: &Step, commands: &[String]) -> Verdict {
    let status = |session: &Session| play::task_status(session, step).expect("the task has begun");
    let is_solved_after_a_moment = |session: &mut Session| {
        session.advance(Micros::from_ms(200));
        status(session).is_solved()
    };
    for text in commands.iter().map(String::as_str).chain(["sleep 7"]) {
        let line = LessonLine {
            text: text.to_owned(),
            ..LessonLine::default()
        };
        let since = session.now();
        for input in play::inputs_for_command(&line, &session) {
            session.apply_input(input).expect(text);
        }
        while session.has_work_in_progress() && session.now() < since + Micros::from_secs(90) {
            if is_solved_after_a_moment(&mut session) {
                return (true, String::new());
            }
        }
        // A wrong solution that fails because of a typo would prove nothing.
        assert_eq!(play::find_rejected_command(&session, None, since), None);
    }
    let status = status(&session);
    (status.is_solved(), status.feedback.unwrap_or_default().en)
}

#[test]
fn tasks_refuse_wrong_solutions_and_accept_unusual_ones() {
    let mut mistakes = Vec::new();
    for lesson in all_lessons() {
        for (step, task) in
            (lesson.steps.iter()).filter_map(|step| Some((step, step.task.as_ref()?)))
        {
            let name = &lesson.name;
            let attempts = read_attempts(Path::new(&format!("{DIRECTORY}/{name}.txt")));
            let start = play::open_at_step(&lesson, task.step).expect("the lesson opens");
            let solution = Vec::from_iter(step.lines.iter().map(|line| line.text.clone()));
            let mut untested = Vec::from_iter(task.rules.iter().map(|rule| &rule.feedback.en));
            mistakes.extend(check(name, &attempts, &solution, |attempt, commands| {
                let verdict = play_task(start.clone(), step, commands);
                untested.retain(|rule| **rule != verdict.1 || !attempt.title.starts_with("repair"));
                verdict
            }));
            mistakes.extend(missing_kinds(name, &attempts));
            mistakes.extend(
                untested
                    .iter()
                    .map(|rule| format!("{name} has no `repair` attempt for: {rule}")),
            );
        }
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

fn play_challenge(mut session: Session, commands: &[String]) -> Verdict {
    let result = run_commands_and_evaluate(&mut session, commands);
    let open = result.open.into_iter().map(|goal| goal.en);
    let harm = result.harm.iter().map(ToString::to_string);
    (result.solved, Vec::from_iter(open.chain(harm)).join("; "))
}

#[test]
fn challenges_refuse_wrong_solutions_and_accept_unusual_ones() {
    let entries = fs::read_dir(DIRECTORY).expect("the directory exists");
    let paths = Vec::from_iter(entries.flatten().map(|entry| entry.path()));
    let mut mistakes = Vec::new();
    for kind in TaskKind::ALL {
        let mut all = Vec::new();
        for path in &paths {
            let task = path
                .file_stem()
                .and_then(|name| Task::from_name(name.to_str()?));
            let Some(task) = task.filter(|task| task.kind == kind) else {
                continue;
            };
            let start = task.open(task.database_file_name().map(load_course_database));
            let (start, attempts) = (start.expect("the challenge opens"), read_attempts(path));
            println!(
                "{task}: {}\n{}",
                task.statement().en,
                task.solution().join("\n")
            );
            mistakes.extend(check(
                &task.to_string(),
                &attempts,
                &task.solution(),
                |_, commands| play_challenge(start.clone(), commands),
            ));
            all.extend(attempts);
        }
        mistakes.extend(missing_kinds(kind.name(), &all));
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}
