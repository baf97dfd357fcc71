//! The foot of a guided step: the step's commands and their Go equivalents,
//! what it is waiting for, and the main button that advances the lesson.

use yew::prelude::*;

use super::{actions::LessonAction, view::Props};
use crate::{
    guide::{self, Foot, MainButton, Purpose, render_tool},
    i18n::FeatureStrings as _,
    screens::lecture::Place,
};
use lesson::{LEASE, Lesson, LessonLine, Step};
use ui_base::{
    command::UiCommand,
    components::{Button, IconButton, Variant},
    drawing::{
        command::render_command,
        icon::Glyph,
        prose::{self, strip_markup},
    },
    platform::{announce, browser, route::Screen},
};
use ui_host::host::{GuideControls, TimeState};
use ui_terminal::{i18n::TerminalStrings as _, program};

/// The CSS selector for the command that is running or comes next.
const CURRENT_COMMAND_SELECTOR: &str = ".command-card [data-current]";

pub(super) fn command_foot(props: &Props, lesson: &Lesson, step: &Step) -> (Foot, GuideControls) {
    let (strings, progress) = (props.words.player(), &props.seen);
    let is_finished = progress.is_finished();
    let is_hidden = props.hints <= step.hints.len()
        && !step.hints.is_empty()
        && !progress.has_run_any_command();
    let is_waiting = !is_finished
        && props.time == TimeState::Running
        && (progress.is_busy || progress.next_command().is_none());
    let remaining = progress
        .command_runs
        .iter()
        .filter(|ran| ran.is_none())
        .count();
    let (label, glyph, action) = match progress.next_command() {
        _ if is_finished => finished_step_button(props, lesson),
        _ if is_waiting => (
            strings.skip_ahead,
            Glyph::FastForward,
            LessonAction::SkipAhead,
        ),
        _ if is_hidden && props.hints < step.hints.len() => (
            props.words.lesson().hint,
            Glyph::Eye,
            LessonAction::ShowHint,
        ),
        _ if is_hidden => (
            props.words.lesson().show_lines,
            Glyph::Eye,
            LessonAction::ShowHint,
        ),
        Some(line) if !progress.is_busy => (
            props.words.learn().run,
            Glyph::Play,
            LessonAction::RunNextCommand(line),
        ),
        _ => (strings.resume, Glyph::Play, LessonAction::Continue),
    };
    let is_end = is_finished && progress.current_step == *props.step_range(lesson).end();
    let needs_answer = props.needs_answer();
    let proceed = if needs_answer {
        Callback::noop()
    } else {
        checked_callback(props, action)
    };
    let shows_go = props.shows_go && !step.go.is_empty();
    let status = match progress.awaited.filter(|_| is_waiting) {
        Some(awaited) => (strings.waiting)(awaited),
        None if needs_answer => props.words.teaching().answer_first,
        None => "",
    };
    let is_unanswered =
        step.question.is_some() && props.guess.is_none() && !progress.has_run_any_command();
    let controls = GuideControls {
        on_continue: Some(proceed.clone()),
        on_next_slide: (!is_end).then(|| proceed.clone()),
        ..GuideControls::default()
    };
    let main = MainButton {
        label,
        glyph,
        purpose: match () {
            () if is_waiting => Purpose::Skip,
            () if needs_answer => Purpose::Blocked,
            () if is_unanswered && (!is_finished || step.only_asks()) => Purpose::AdvanceEarly,
            () => Purpose::Advance,
        },
        test_id: "player-button",
        is_finished,
        // A press too many on the clicker must not leave the lesson.
        has_clicker: !is_end,
        on_press: proceed,
    };
    let lead = html! {
        <>
            if !is_finished && !is_hidden && !step.lines.is_empty() {
                if shows_go {
                    <figure class="go-comparison" tabindex="0">
                        <figcaption>{ props.words.program().comparison }</figcaption>
                        { for step.go.iter().map(|call| html! { <code lang="en">{ prose::render_go_call(call) }</code> }) }
                    </figure>
                }
                { render_command_list(props, step) }
            }
            if is_finished && (!is_end || props.place.is_none()) { { render_up_next(props, lesson) } }
            <p class="guide__status" role="status" aria-live="off">{ announce::render_text_and_read_aloud(status) }</p>
        </>
    };
    let tools = html! {
        <>
            if props.is_presenting {
                <IconButton icon={Glyph::Left} label={props.words.teaching().step_back} onclick={props.on_click(LessonAction::StepBack)} />
            }
            if !is_finished && !is_waiting && !needs_answer {
                if !step.go.is_empty() && !is_hidden { { render_comparison_toggle(props) } }
                if remaining > 1 && !is_hidden && !props.shows {
                    { render_tool(&(strings.run_all)(remaining), Some(checked_callback(props, LessonAction::RunAllCommands).reform(drop))) }
                } else if remaining == 0 && !step.lines.is_empty() {
                    { render_tool(props.words.lesson().repeat_step, Some(props.on_click(LessonAction::RestartStep))) }
                }
            }
            if is_finished || (remaining == 0 && !progress.is_busy) { { render_run_again_button(props, step) } }
        </>
    };
    let foot = Foot {
        lead,
        main: main.render(),
        tools,
        ..Foot::default()
    };
    (foot, controls)
}

/// Returns a callback for `action`. It runs no command while the user's edits do not compile, so
/// that a typo does not use up the step.
fn checked_callback(props: &Props, action: LessonAction) -> Callback<()> {
    let runs = matches!(
        action,
        LessonAction::RunCommand(_)
            | LessonAction::RunNextCommand(_)
            | LessonAction::RunAllCommands
    );
    let (host, proceed) = (props.host.0.clone(), props.callback(action));
    Callback::from(move |()| {
        if runs && program::has_compile_errors(&host) {
            host.dispatch(UiCommand::ShowCompileErrors);
        } else {
            proceed.emit(());
        }
    })
}

/// Returns the label, icon and action of the main button for a finished step. The button leads to
/// the next step, the next lesson or the catalog.
fn finished_step_button(props: &Props, lesson: &Lesson) -> (&'static str, Glyph, LessonAction) {
    let next = props.seen.current_step + 1;
    match props.next_lesson() {
        _ if next <= *props.step_range(lesson).end() => (
            props.words.learn().next,
            Glyph::Right,
            LessonAction::GoToStep(next),
        ),
        _ if props.place.as_ref().is_some_and(Place::is_last) => (
            props.words.lecture().end,
            Glyph::Check,
            LessonAction::NextPart,
        ),
        _ if props.place.is_some() => (
            props.words.lecture().next_part,
            Glyph::Right,
            LessonAction::NextPart,
        ),
        _ if props.homework.is_some() => (
            props.words.teaching().hand_in,
            Glyph::Share,
            LessonAction::HandIn,
        ),
        _ if props.is_presenting => (
            props.words.teaching().all_demos,
            Glyph::Book,
            LessonAction::Open(Screen::Catalog),
        ),
        Some(head) => (
            props.words.player().next_lesson,
            Glyph::Right,
            LessonAction::Open(Screen::lesson(&head.name, None)),
        ),
        None => (
            if props.is_course_complete {
                props.words.course().finish
            } else {
                props.words.lesson().all
            },
            Glyph::Book,
            LessonAction::Open(Screen::Catalog),
        ),
    }
}

fn render_up_next(props: &Props, lesson: &Lesson) -> Html {
    let (label, title) = match lesson.steps.get(props.seen.current_step + 1) {
        Some(step) => (props.words.learn().up_next, Some(&step.title)),
        None => (
            match props.steps_done.contains(&false) && !props.is_presenting {
                true => props.words.player().steps_left,
                false => props.words.player().lesson_done,
            },
            props
                .next_lesson()
                .filter(|_| props.homework.is_none() && !props.is_presenting)
                .map(|head| &head.title),
        ),
    };
    let title = title.map(|title| strip_markup((props.words.labels.text)(title)));
    let is_last = props.seen.current_step + 1 == lesson.steps.len();
    let prefix = (is_last && title.is_some()).then_some(props.words.player().next);
    guide::render_up_next(
        label,
        &[prefix.unwrap_or_default(), &title.unwrap_or_default()].concat(),
    )
}

pub(super) fn render_command_list(props: &Props, step: &Step) -> Html {
    browser::scroll_within_panel_before_paint(CURRENT_COMMAND_SELECTOR);
    html! {
        <ol key={props.seen.current_step} class="command-card" lang="en" tabindex="0" aria-label={props.words.player().commands}>
            { for (0..step.lines.len()).map(|index| render_command_row(props, &step.lines, index)) }
        </ol>
    }
}

/// Returns a command's text as it was run, or else as it will be run, with the lease ID filled in
/// if known.
fn command_text(props: &Props, line: &LessonLine, index: usize) -> String {
    match (props.seen.command_runs.get(index), props.seen.lease) {
        (Some(Some(ran)), _) => ran.text.clone(),
        (_, Some(lease)) => line.text.replace(LEASE, &lease.to_string()),
        (_, None) => line.text.clone(),
    }
}

fn render_command_row(props: &Props, lines: &[LessonLine], index: usize) -> Html {
    let line = &lines[index];
    let shell_before = index
        .checked_sub(1)
        .and_then(|before| lines[before].shell.as_ref());
    let shell = (line.shell.as_ref() != shell_before).then(|| match &line.shell {
        Some(shell) => {
            let named = props
                .lesson
                .clients
                .iter()
                .find(|client| client.en == *shell);
            named.map_or_else(
                || props.words.shell_name(shell),
                |client| (props.words.labels.text)(client).to_owned(),
            )
        }
        None => props.words.console().you.to_owned(),
    });
    let (ran, text) = (
        props.seen.command_runs.get(index).and_then(Option::as_ref),
        command_text(props, line, index),
    );
    let running = props
        .seen
        .command_runs
        .iter()
        .position(|ran| ran.as_ref().is_some_and(|ran| ran.runs));
    let is_current = running.or(props.seen.next_command()) == Some(index);
    let mut rows = text.lines();
    html! {
        <li data-ran={ran.is_some_and(|ran| !ran.runs).to_string()} data-current={is_current.then_some("true")}>
            if let Some(shell) = shell { <small>{ shell }</small> }
            { render_command(rows.next().unwrap_or_default()) }
            { for rows.map(|row| html! { <code class="continued">{ row }</code> }) }
        </li>
    }
}

fn render_comparison_toggle(props: &Props) -> Html {
    html! {
        <Button variant={Variant::Quiet} is_pressed={props.shows_go} onclick={props.on_click(LessonAction::ShowGo(!props.shows_go))}>
            { props.words.program().compare }
        </Button>
    }
}

/// Renders the button that runs the step's Go program again, with the user's edits.
fn render_run_again_button(props: &Props, step: &Step) -> Option<Html> {
    let name = step.program.as_ref().filter(|_| step.task.is_none())?;
    let index = step
        .lines
        .iter()
        .rposition(|line| line.runs_program(name))?;
    let onclick = checked_callback(props, LessonAction::RunCommand(index)).reform(drop);
    Some(render_tool(props.words.program().run_again, Some(onclick)))
}
