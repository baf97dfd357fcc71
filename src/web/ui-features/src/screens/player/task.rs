//! A "Your turn" step: its goals and hints, the feedback on an attempt, and its buttons.

use yew::prelude::*;

use super::{actions::LessonAction, commands, view::Props};
use crate::{
    guide::{self, Foot, MainButton, Purpose, render_goal, render_hints, render_tool},
    i18n::FeatureStrings as _,
};
use lesson::{Lesson, LessonLine, Step, Text};
use session::{
    play::{Awaited, Progress, TaskStatus},
    view::ElectionOutlook,
};
use ui_base::{
    command::UiCommand,
    components::{Button, Size},
    drawing::{
        icon::Glyph,
        prose::{render_prose, strip_markup},
    },
    platform::announce::Announcement,
};
use ui_host::host::{GuideControls, Host, Session, TimeState};
use units::Micros;

pub(super) const NEWEST_HINT_SELECTOR: &str = ".task-hints li:last-child";
/// The time that *Skip* lets pass while no lease is about to expire.
pub(super) const SKIP_SECONDS: u64 = 5;
/// A lease with more time left is better replaced than waited for.
const MAX_WAIT: Micros = Micros::from_secs(30);

/// Whether an attempt is waiting for an election that is about to happen, or for a lease to expire.
pub(super) fn needs_time(host: &Host, progress: &Progress) -> bool {
    let is_open = |status: &TaskStatus| status.has_moves && !status.is_broken;
    if progress.is_busy || !progress.task.as_ref().is_some_and(is_open) {
        return false;
    }
    let health = host.read(Session::health);
    let is_soon = |expiry| expiry <= host.now() + MAX_WAIT;
    matches!(
        health.election,
        ElectionOutlook::Coming | ElectionOutlook::Asks(_)
    ) || (progress.awaited == Some(Awaited::Expiry) && health.expires.is_some_and(is_soon))
}

/// Returns the seconds until the next lease has expired and its keys are gone, if *Skip* should go there.
pub(super) fn seconds_past_expiry(host: &Host, progress: &Progress) -> Option<u64> {
    let limit = match progress.awaited {
        Some(Awaited::Expiry) => MAX_WAIT,
        _ => Micros::from_secs(SKIP_SECONDS),
    };
    progress.task.as_ref()?;
    let left = host.read(Session::health).expires?.since(host.now());
    // The leader looks for expired leases twice a second, and then has to commit the revocation.
    (left <= limit).then(|| (left + Micros::from_ms(600)).as_secs() + 1)
}

/// Returns the label and the action of the button that lets time pass.
fn skip_button(props: &Props) -> (&'static str, LessonAction) {
    let strings = props.words.course();
    match props.seconds_past_expiry {
        Some(seconds) => (strings.skip_to_expiry, LessonAction::SkipSeconds(seconds)),
        None => (strings.skip, LessonAction::SkipSeconds(SKIP_SECONDS)),
    }
}

/// Renders the checklist of goals and, until the task is solved, the help that the user can get.
pub(super) fn render_goals_and_hints(props: &Props, lesson: &Lesson, step: &Step) -> Option<Html> {
    let (task, text) = (step.task.as_ref()?, props.words.labels.text);
    let goal = |(index, goal): (usize, &Text)| {
        let is_met = props
            .seen
            .task
            .as_ref()
            // A list that is all ticked would contradict the feedback on a spoiled attempt.
            .is_some_and(|status| {
                status.goals[index]
                    && !(status.is_broken && status.goals.iter().all(|is_met| *is_met))
            });
        render_goal(text(goal), is_met, props.words)
    };
    let hints = step.hints.iter().take(props.hints);
    Some(html! {
        <>
            <ul class="task-goals stack" data-testid="task-goals" aria-label={props.words.course().goals}>
                { for task.goals.iter().enumerate().filter(|(_, goal)| !goal.en.is_empty()).map(goal) }
            </ul>
            if !props.seen.is_finished() {
                { render_hints(hints.map(text)) }
                if step.program.is_none() { { render_examples(props, lesson) } }
            }
        </>
    })
}

/// Lists the commands of the earlier steps, since the task's console no longer shows them.
fn render_examples(props: &Props, lesson: &Lesson) -> Option<Html> {
    let mut examples: Vec<&str> = Vec::new();
    for LessonLine { text, .. } in lesson.guided_steps().iter().flat_map(|step| &step.lines) {
        if !examples.contains(&text.as_str()) {
            // A transaction is the hardest to type from memory, so it comes first.
            let place = if text.contains('\n') {
                examples.partition_point(|other| other.contains('\n'))
            } else {
                examples.len()
            };
            examples.insert(place, text);
        }
    }
    let example = |text: &&str| {
        let fill = UiCommand::FillPrompt((*text).to_owned());
        html! { <button type="button" lang="en" onclick={props.host.0.on_click(fill)}>{ *text }</button> }
    };
    (!examples.is_empty()).then(|| html! {
        <details class="task-examples"><summary>{ props.words.course().examples }</summary>{ for examples.iter().map(example) }
            if examples.iter().any(|text| text.contains("<<")) { <small>{ render_prose(props.words.course().editing_lines) }</small> }
        </details>
    })
}

/// Renders the first line of a solved task's explanation.
pub(super) fn render_success(props: &Props, step: &Step) -> Option<Html> {
    let (strings, task) = (props.words.course(), step.task.as_ref()?);
    Some(html! {
        <p class="task-solved" data-testid="task-solved">
            if props.hints > step.hints.len() && props.seen.has_run_any_command() {
                { strings.solution_ran }
                <Button size={Size::Small} onclick={props.on_click(LessonAction::GoToStep(task.step))}>{ strings.try_yourself }</Button>
            } else {
                { strings.solved }
            }
        </p>
    })
}

/// Returns the feedback and the buttons of an unsolved task.
pub(super) fn task_foot(props: &Props, step: &Step) -> Option<(Foot, GuideControls)> {
    step.task.as_ref().filter(|_| !props.seen.is_finished())?;
    let (strings, status) = (
        props.words.course(),
        props.seen.task.clone().unwrap_or_default(),
    );
    let shows_solution = props.hints > step.hints.len();
    let is_running_solution = shows_solution && props.seen.has_run_any_command();
    let feedback = status
        .feedback
        .as_ref()
        .filter(|_| !is_running_solution)
        .map(props.words.labels.text);
    let button = |label: &str, is_enabled: bool, action| {
        render_tool(label, is_enabled.then(|| props.on_click(action)))
    };
    let run_program = step
        .program
        .as_ref()
        .and_then(|name| step.lines.iter().rfind(|line| line.runs_program(name)));
    let (label, action) = run_program.map_or_else(
        || skip_button(props),
        |line| {
            (
                strings.run_program,
                LessonAction::RunOwnCommand(line.text.clone()),
            )
        },
    );
    let lead = html! {
        <>
            if let Some(text) = feedback {
                { guide::render_note(if status.is_broken { "off" } else { "feedback" }, "task-feedback", html! {
                    <>{ render_prose(text) }if status.is_broken { { strings.must_undo } }<Announcement text={strip_markup(text)} /></>
                }) }
            } else if !status.has_moves && !shows_solution && run_program.is_none() {
                <p class="text-caption">{ strings.type_here }</p>
            }
            if shows_solution {
                if !is_running_solution { <p class="text-caption">{ strings.solution_restarts }</p> }
                { commands::render_command_list(props, step) }
            }
        </>
    };
    // Each button keeps its place. Skipping only stands out while the task needs time.
    let is_urged = props.needs_time && !shows_solution && run_program.is_none();
    let tools = html! {
        <span class="task-buttons">
            { button(strings.undo, status.has_moves, LessonAction::UndoMove) }
            { button(strings.start_over, status.has_moves, LessonAction::RetryStep) }
            <span class="task-skip" data-urged={is_urged.then_some("true")}>{ button(label, !props.seen.is_busy && !status.is_broken, action.clone()) }</span>
        </span>
    };
    let (main, mut controls) = render_main_button(props, step, &status).unwrap_or_default();
    if is_urged {
        controls.on_next_slide = Some(props.callback(action));
    }
    let foot = Foot {
        lead,
        main,
        tools,
        ..Foot::default()
    };
    Some((foot, controls))
}

/// Returns the label of the button that shows the next hint or the solution, if there is either.
fn help_label(props: &Props, step: &Step) -> Option<String> {
    let strings = props.words.course();
    if props.hints < step.hints.len() {
        return Some((strings.hint)(props.hints + 1, step.hints.len()));
    }
    // An assignment has no solution to show, even after its answers were discarded.
    let has_solution = props.homework.is_none()
        && step
            .lines
            .iter()
            .any(|line| line.text != lesson::REMOVED_COMMAND);
    has_solution.then(|| strings.show_solution.to_owned())
}

fn render_main_button(
    props: &Props,
    step: &Step,
    status: &TaskStatus,
) -> Option<(Html, GuideControls)> {
    let (words, progress) = (props.words, &props.seen);
    let shows_solution = props.hints > step.hints.len();
    let is_waiting = props.time == TimeState::Running
        && (progress.is_busy || (shows_solution && progress.next_command().is_none()));
    let help = help_label(props, step);
    let (label, glyph, action) = match progress.next_command() {
        _ if progress.task.is_none() => (
            words.course().start_task,
            Glyph::Play,
            LessonAction::GoToStep(progress.current_step),
        ),
        _ if is_waiting => (
            words.player().skip_ahead,
            Glyph::FastForward,
            LessonAction::SkipAhead,
        ),
        _ if progress.is_busy => (words.player().resume, Glyph::Play, LessonAction::Continue),
        Some(line) if shows_solution => (
            words.learn().run,
            Glyph::Play,
            LessonAction::RunNextCommand(line),
        ),
        // A presenter may have spoiled the finished solution, and waiting would not repair that.
        _ if status.is_broken || (shows_solution && props.is_presenting) => {
            (words.course().undo, Glyph::Replay, LessonAction::UndoMove)
        }
        _ if shows_solution => (words.player().resume, Glyph::Play, LessonAction::Continue),
        _ if help.is_none()
            && props.homework.is_some()
            && progress.current_step + 1 < props.lesson.steps.len() =>
        {
            (
                words.teaching().skip_task,
                Glyph::Right,
                LessonAction::GoToStep(progress.current_step + 1),
            )
        }
        _ => (help.as_deref()?, Glyph::Hint, LessonAction::ShowHint),
    };
    let purpose = match action {
        LessonAction::SkipAhead => Purpose::Skip,
        LessonAction::ShowHint => Purpose::Help,
        LessonAction::GoToStep(step) if step != progress.current_step => Purpose::AdvanceEarly,
        _ => Purpose::Advance,
    };
    let press = props.callback(action);
    // Enter at an empty prompt must not give a hint away.
    let has_enter = shows_solution && (!status.has_moves || progress.has_run_any_command());
    let controls = GuideControls {
        on_continue: has_enter.then(|| press.clone()),
        ..GuideControls::next_slide_only(press.clone())
    };
    let main = MainButton {
        label,
        glyph,
        purpose,
        test_id: "player-button",
        is_finished: false,
        has_clicker: true,
        on_press: press,
    };
    // A new element drops the focus of the previous step's button, so that one more Enter shows no hint.
    Some((
        html! { <div class="stack">{ main.render() }</div> },
        controls,
    ))
}
