//! Finds the `expect` lines that a student can pass without doing the work, and the cluster settings
//! that have no effect. Such a lesson still works, so these are warnings rather than errors.

use super::{STEP_COMPLETION_TIMEOUT, advance_by, run_command};
use lesson::{Expect, Lesson, LessonLine, Step, puzzle::Chapter};
use session::{
    Session, play,
    script::{SettingProblem, usable_settings},
};
use units::sentences;

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum WeakCheck;

    Idle(line: usize)
        "Line {line}: a student can pass this check by doing nothing but wait.",
        "第 {line} 行：学生什么都不做，只要等待就能通过这项检查。";
    Echo(line: usize)
        "Line {line}: a student can pass this check with `echo`. For homework, add a condition on the cluster to it, such as `and stopped infra1`.",
        "第 {line} 行：学生用 `echo` 就能通过这项检查。如果用作作业，请加上针对集群的条件，例如 `and stopped infra1`。";
    Setting(line: usize, problem: SettingProblem) [line, problem] "Line {line}: {problem}.", "第 {line} 行：{problem}。";
    Microseconds(line: usize, setting: String)
        "Line {line}: a duration has no unit, so it is read as `{setting}`. Add a unit such as `ms`.",
        "第 {line} 行：时长没有单位，所以按 `{setting}` 处理。请加上 `ms` 之类的单位。";
    Token(line: usize)
        "Line {line}: `token` has no effect, because the cluster token identifies the lesson. Use `seed` to vary the cluster.",
        "第 {line} 行：`token` 不起作用，因为集群 token 用来标识课程。要改变集群，请用 `seed`。";
    Timers(line: usize)
        "Line {line}: `election` and `campaigns` have no effect in this puzzle, because its moves decide when elections happen.",
        "第 {line} 行：`election` 和 `campaigns` 在这个谜题里不起作用，何时选举由玩家的操作决定。";
}

/// Returns a warning for each setting on the `world` line that does not take effect as written.
pub fn find_ineffective_settings(lesson: &Lesson) -> Vec<WeakCheck> {
    let line = lesson.world_at.0;
    let has = |name: &str| {
        lesson
            .world
            .split_whitespace()
            .any(|setting| setting.starts_with(name))
    };
    let controls_timers = lesson
        .puzzle()
        .is_some_and(|puzzle| puzzle.chapter() != Chapter::History);
    // The validator rejects invalid settings, apart from the old name of a whole configuration.
    let problems = usable_settings(&lesson.world).1.into_iter();
    let problems = problems.filter(|problem| !matches!(problem, SettingProblem::Invalid(_)));
    let mut found: Vec<_> = problems
        .map(|problem| WeakCheck::Setting(line, problem))
        .collect();
    let written = lesson.source.as_deref().unwrap_or_default();
    let settings = lesson.world.split_whitespace();
    let completed =
        settings.filter(|setting| setting.ends_with("us") && !written.contains(setting));
    found.extend(completed.map(|setting| WeakCheck::Microseconds(line, setting.to_owned())));
    found.extend(has("token=").then_some(WeakCheck::Token(line)));
    found.extend(
        (controls_timers && (has("election=") || has("campaigns=")))
            .then_some(WeakCheck::Timers(line)),
    );
    found
}

/// Returns a command for each line of output that the condition looks for.
fn echo_commands(expect: &Expect) -> Vec<String> {
    match expect {
        Expect::Printed(lines) => lines
            .iter()
            .map(|line| format!("echo '{}'", line.replace('\'', r"'\''")))
            .collect(),
        Expect::All(parts) | Expect::Any(parts) => parts.iter().flat_map(echo_commands).collect(),
        _ => Vec::new(),
    }
}

fn weak_checks_of_step(start: &Session, step: &Step) -> Vec<WeakCheck> {
    let mut idle = start.clone();
    advance_by(&mut idle, STEP_COMPLETION_TIMEOUT);
    let checks = step.expects.iter().zip(&step.expects_at);
    checks
        .filter_map(|(expect, at)| {
            if play::has_happened(&idle, expect) {
                // A task may ask for something to be true again at its end. Its goals count only together.
                return step.task.is_none().then_some(WeakCheck::Idle(at.0));
            }
            let (mut echoed, text) = (start.clone(), echo_commands(expect).join("; "));
            let has_run = !text.is_empty()
                && run_command(
                    &mut echoed,
                    &LessonLine {
                        text,
                        ..LessonLine::default()
                    },
                )
                .is_ok();
            (has_run && play::has_happened(&echoed, expect)).then_some(WeakCheck::Echo(at.0))
        })
        .collect()
}

/// Tries each check of a valid lesson from the start of its step. A puzzle accepts only its own moves.
pub fn find_weak_checks(lesson: &Lesson) -> Vec<WeakCheck> {
    let (mut found, mut previous) = (find_ineffective_settings(lesson), None);
    for (index, step) in lesson
        .steps
        .iter()
        .enumerate()
        .filter(|_| lesson.puzzle().is_none())
    {
        let start = previous.filter(|_| step.after.is_none());
        let Some(mut session) = start.or_else(|| play::open_at_step(lesson, index).ok()) else {
            break;
        };
        found.extend(weak_checks_of_step(&session, step));
        previous = play::play_step_with_programs(lesson, step, &mut session)
            .ok()
            .map(|()| session);
    }
    found
}
