//! The Go editor's buttons: running, stepping and faults, and the choice of a run and a goroutine.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    draft::{self, Draft},
    files::{self, FileControls},
    steps::{self, StepSize},
};
use crate::{i18n::TerminalStrings as _, keyboard};
use session::view::{GoRun, GoroutineSnapshot};
use ui_base::{
    command::UiCommand,
    components::{Button, Size, Variant},
    drawing::icon::Glyph,
    i18n::Strings,
};
use ui_host::host::{Host, PlaybackClock};

/// The program run and goroutine that the user has selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct RunSelection {
    pub run: u64,
    pub routine: u32,
}

/// The state and callbacks shared by the Go editor's buttons.
pub(super) struct EditorContext<'a> {
    pub host: &'a Host,
    pub words: &'static Strings,
    pub draft: &'a Draft,
    pub on_change: &'a Callback<Draft>,
    /// The run that the buttons act on. It may belong to a program other than the one being edited.
    pub run: Option<&'a GoRun>,
    /// The selected goroutine.
    pub routine: Option<&'a GoroutineSnapshot>,
    /// Selects another run or goroutine.
    pub on_select: &'a Callback<RunSelection>,
}

/// Returns a label that identifies one run of a Go program by its shell and its title.
pub(super) fn run_label(run: &GoRun, strings: &Strings) -> String {
    format!("{} · {}", strings.shell_name(&run.shell), run.title)
}

/// Returns a callback that compiles and runs the program that is in the editor.
pub(super) fn callback_to_run_draft(context: &EditorContext<'_>) -> Callback<()> {
    let (host, draft, change) = (
        context.host.clone(),
        context.draft.clone(),
        context.on_change.clone(),
    );
    let choose = context.on_select.clone();
    Callback::from(move |()| {
        choose.emit(RunSelection::default());
        compile_and_run(&host, &draft, &change, false);
    })
}

/// Checks the draft for compile errors and runs it. If
/// `start_paused` is set, the program starts paused.
fn compile_and_run(host: &Host, draft: &Draft, change: &Callback<Draft>, start_paused: bool) {
    let ready = draft.prepare_to_run(host);
    if keyboard::is_touch_screen() {
        // The keyboard would hide the output.
        keyboard::close();
    }

    change.emit(ready.clone());
    steps::run_program(host, &ready, start_paused);
}

pub(super) fn render_toolbar(context: &EditorContext<'_>) -> Html {
    let strings = context.words.program();
    let is_running = context.run.is_some_and(|run| run.runs);
    let is_paused = is_running && context.routine.is_some() && !context.host.clock().is_running();
    let run = if is_paused {
        let host = context.host.clone();
        Callback::from(move |_: MouseEvent| {
            host.set_clock(PlaybackClock::play);
            host.dispatch(UiCommand::ShowProgramResult(true));
        })
    } else {
        callback_to_run_draft(context).reform(|_: MouseEvent| ())
    };
    let (label, tooltip) = if is_paused {
        (strings.resume, strings.resume_help)
    } else {
        (strings.run, strings.run_help)
    };
    let stop = {
        let (host, run) = (context.host.clone(), context.run.cloned());
        let choose = context.on_select.clone();
        Callback::from(move |_: MouseEvent| {
            let Some(run) = &run else { return };
            choose.emit(RunSelection {
                run: run.run,
                routine: 0,
            });
            if run.beside {
                // Ctrl-C only reaches a foreground job.
                steps::inject_fault(&host, "kill", run);
            } else {
                host.interrupt(&run.shell);
            }
        })
    };
    let on_run = callback_to_run_draft(context);
    html! {
        <div class="program-head">
            { context.files(&on_run).render_program_picker() }
            { for draft::render_reset_sample_button(context.host, context.words, context.draft, context.on_change) }
            <span class="program-actions">
                <Button variant={Variant::Primary} icon={Glyph::Play} title={tooltip} onclick={run}>{ label }</Button>
                { render_step_button(context, StepSize::Over, strings.step_over, strings.step_over_help) }
                { render_step_button(context, StepSize::Into, strings.step_into, strings.step_into_help) }
                <Button disabled={!is_running} onclick={stop}>{ strings.stop }</Button>
            </span>
            { keyboard::render_done_button(context.words) }
        </div>
    }
}

/// In a lesson, the step's own button runs the program.
pub(super) fn render_lesson_toolbar(
    context: &EditorContext<'_>,
    on_edit: Callback<MouseEvent>,
) -> Html {
    html! {
        <div class="program-head">
            { for draft::render_reset_sample_button(context.host, context.words, context.draft, context.on_change) }
            <button type="button" class="button program-edit" onclick={on_edit}>{ ui_base::drawing::icon::icon(Glyph::Pen) }{ context.words.program().edit }</button>
            { keyboard::render_done_button(context.words) }
        </div>
    }
}

/// Renders the row below the code. `calls` has the button that lists the program's calls.
pub(super) fn render_foot(context: &EditorContext<'_>, calls: Option<Html>) -> Html {
    let on_run = callback_to_run_draft(context);
    html! {
        <div class="program-foot">
            { context.files(&on_run).render_command_fields() }
            { calls }
            { files::render_export_link(context.host, context.words, context.draft) }
        </div>
    }
}

impl EditorContext<'_> {
    fn files<'a>(&'a self, on_run: &'a Callback<()>) -> FileControls<'a> {
        FileControls {
            host: self.host,
            words: self.words,
            draft: self.draft,
            on_change: self.on_change,
            on_run,
        }
    }
}

/// Renders the buttons that freeze a program or cut its network, the faults that break leases and
/// locks in production.
pub(super) fn render_fault_buttons(context: &EditorContext<'_>) -> Html {
    let strings = context.words.program();
    let run = context.run.filter(|run| run.runs);
    let [frozen, cut] = [
        run.is_some_and(|run| run.frozen),
        run.is_some_and(|run| run.cut),
    ];
    let fault = |verb: &'static str, label: &'static str, tooltip: &'static str| {
        let (host, run) = (context.host.clone(), run.cloned());
        let disabled = run.is_none();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(run) = &run {
                steps::inject_fault(&host, verb, run);
            }
        });
        html! {
            <Button size={Size::Small} title={tooltip} {disabled} {onclick}>{ label }</Button>
        }
    };
    html! {
        <span class="group" role="group" aria-label={strings.faults}>
            { if frozen {
                fault("thaw", strings.thaw, strings.thaw_help)
            } else {
                fault("freeze", strings.freeze, strings.freeze_help)
            } }
            { if cut {
                fault("heal", strings.heal, strings.heal_help)
            } else {
                fault("cut", strings.cut, strings.cut_help)
            } }
        </span>
    }
}

fn render_step_button(
    context: &EditorContext<'_>,
    step: StepSize,
    label: &'static str,
    tooltip: &'static str,
) -> Html {
    let (host, draft, change) = (
        context.host.clone(),
        context.draft.clone(),
        context.on_change.clone(),
    );
    let run = context
        .run
        .filter(|run| run.runs && draft.is_source_of(run))
        .cloned();
    let at = context
        .routine
        .map(|routine| (routine.number, routine.depth));
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(run) = &run {
            return steps::step_program(&host, step, run, at);
        }
        compile_and_run(&host, &draft, &change, true);
    });
    html! {
        <Button title={tooltip} {onclick}>{ label }</Button>
    }
}

/// Renders a button for each running program. The pressed one is the target of the step, stop and
/// fault buttons.
pub(super) fn render_run_picker(
    context: &EditorContext<'_>,
    running_programs: &[Rc<GoRun>],
    target: Option<u64>,
) -> Html {
    let render_button = |run: &Rc<GoRun>| {
        let selection = RunSelection {
            run: run.run,
            routine: 0,
        };
        let pressed = target == Some(run.run);
        let (choose, change, host) = (
            context.on_select.clone(),
            context.on_change.clone(),
            context.host.clone(),
        );
        // Load the run's file only if it is a different one, so that edits made since the run
        // started are kept.
        let other = Some(run.file.0.clone()).filter(|name| **name != *context.draft.name);
        let show_shell = UiCommand::ShowShell(Some(run.shell.clone()));
        let onclick = Callback::from(move |_: MouseEvent| {
            choose.emit(selection);
            // Otherwise the active shell's own program would stay selected.
            host.dispatch(show_shell.clone());
            if let Some(name) = &other {
                change.emit(Draft::load(&host, name));
            }
        });
        html! {
            <button class="button button--small" type="button" {onclick} aria-pressed={pressed.to_string()}>{ run_label(run, context.words) }</button>
        }
    };
    html! {
        <div class="program-routines" role="group" aria-label={context.words.program().instances}
            data-testid="program-instances">
            { for running_programs.iter().map(render_button) }
        </div>
    }
}

/// Renders a button for each goroutine of a run, with its current line and what it is blocked on.
pub(super) fn render_goroutine_picker(
    run: &GoRun,
    looked: Option<&GoroutineSnapshot>,
    choose: &Callback<RunSelection>,
    strings: &'static Strings,
) -> Html {
    let run_id = run.run;
    let render_button = |goroutine: &GoroutineSnapshot| {
        let (number, pressed) = (
            goroutine.number,
            looked.is_some_and(|looked| looked.number == goroutine.number),
        );
        let line = goroutine.places.first().map_or(0, |(_, line)| *line);
        let looked = RunSelection {
            run: run_id,
            routine: number,
        };
        let onclick = choose.reform(move |_: MouseEvent| looked);
        html! {
            <button class="button button--small" type="button" {onclick} aria-pressed={pressed.to_string()}>
                { (strings.program().goroutine)(number, line) }
                if !goroutine.waits.is_empty() { <span class="muted">{ &goroutine.waits }</span> }
            </button>
        }
    };
    html! {
        <div class="program-routines" role="group" aria-label={strings.program().goroutines}>
            { for run.routines.iter().map(render_button) }
        </div>
    }
}
