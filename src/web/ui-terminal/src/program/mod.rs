//! The Go editor next to the terminal: a program's source, the current line of each goroutine while
//! it runs, and the details of its etcd calls.
//!
//! The source is only a draft in the web app until it is run. Running it saves it as a file in the
//! session and types a `go run` command in a shell. The Go runtime is fetched when the editor is
//! first shown.

mod call_details;
mod calls;
mod code;
mod draft;
mod effects;
mod files;
mod output;
pub mod snippet;
mod steps;

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{i18n::TerminalStrings as _, keyboard};
pub use draft::select_program;
use draft::{Draft, use_draft};
use files::FileControls;
pub use files::{DEFAULT_FILE_NAME, NEW_PROGRAM_TEMPLATE, import_program};
use session::{
    PaneData,
    view::{GoRun, GoroutineSnapshot, VariableSnapshot},
};
use steps::StepSize;
use ui_base::{
    command::{InspectorTab, LayoutCommand, PanelId, UiCommand},
    components::{Button, Size, Variant},
    drawing::icon::{Glyph, icon},
    go,
    i18n::Strings,
    platform::{announce, browser},
};
use ui_host::{
    PanelProps, active_shell,
    effect::Owner,
    host::{Host, PlaybackClock, Session, use_effect_owner, use_host_updates},
};

/// Brings the Go editor into view for an imported program. If the program is long, moves the editor
/// to the center of the window.
pub fn reveal_editor_for_import(host: &Host, text: &str) {
    host.dispatch(LayoutCommand::ShowPanel(PanelId::Inspector));
    host.dispatch(LayoutCommand::SelectTab(InspectorTab::Program));
    if text.lines().count() > MAX_LINES_IN_SIDE_PANEL {
        host.dispatch(LayoutCommand::CenterInspector);
    }
}

/// The length in lines above which an imported program is too long for the panel below the
/// terminal.
const MAX_LINES_IN_SIDE_PANEL: usize = 20;

/// The Program tab. It shows a loading message until the Go runtime has been fetched, and then the
/// editor.
#[component]
pub fn Program(pane: &PanelProps) -> Html {
    let host = use_host_updates(&pane.host, PaneData::Program);
    let ready = use_go_runtime();
    let strings = pane.words;
    if !ready {
        return html! { <p class="text-caption" role="status" aria-live="off">{ strings.program().loading }</p> };
    }
    html! { <Editor ..PanelProps { host, ..pane.clone() } /> }
}

/// The program run and goroutine that the user has selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct RunSelection {
    run: u64,
    routine: u32,
}

/// Returns which program run to select while `shell` is active. This is `selection`, unless the
/// shell has running programs and none of them is selected, in which case it is the first of them.
fn selection_for_shell(
    selection: RunSelection,
    running_programs: &[Rc<GoRun>],
    shell: &str,
) -> RunSelection {
    let mut in_shell = running_programs.iter().filter(|run| run.shell == shell);
    if in_shell.clone().any(|run| run.run == selection.run) {
        return selection;
    }
    in_shell.next().map_or(selection, |run| RunSelection {
        run: run.run,
        routine: 0,
    })
}

/// The Go editor with its toolbar and debugger views. It requires the Go runtime to be loaded.
#[component]
fn Editor(pane: &PanelProps) -> Html {
    let (host, strings) = (&pane.host, pane.words);
    let (draft, on_change) = use_draft(host, strings.language);
    use_compile_check(host, &draft, &on_change);
    let chosen = use_state_eq(RunSelection::default);
    let runs = host.read(Session::go_runs).into_iter();
    let runs: Vec<Rc<GoRun>> = runs.map(Rc::new).collect();
    let newest = runs.iter().max_by_key(|run| run.run).cloned();
    let running = |run: &&Rc<GoRun>| run.runs;
    let running_programs: Vec<Rc<GoRun>> = runs.iter().filter(running).cloned().collect();
    let shell = active_shell::active_shell_name(host);
    // The prompt can't return to a shell that it has left to a program, so that program stays
    // selected, also after it has ended.
    let run_in_left_shell = use_mut_ref(|| None);
    if running_programs
        .iter()
        .any(|run| run.run == chosen.run && host.read(|session| session.was_shell_left(&run.shell)))
    {
        run_in_left_shell.replace(Some(chosen.run));
    }
    let selection = match *run_in_left_shell.borrow() == Some(chosen.run) {
        true => *chosen,
        false => selection_for_shell(*chosen, &running_programs, &shell),
    };
    let (draft_runs, others): (Vec<_>, Vec<_>) =
        runs.into_iter().partition(|run| draft.is_source_of(run));
    let shown = draft_runs.iter().find(|run| run.run == selection.run);
    let shown = shown.or_else(|| draft_runs.iter().max_by_key(|run| (run.runs, run.run)));
    let shown = shown.cloned();
    let routine = shown
        .as_ref()
        .and_then(|run| selected_goroutine(run, selection.routine))
        .cloned();
    let on_select = {
        let chosen = chosen.setter();
        Callback::from(move |selection: RunSelection| chosen.set(selection))
    };
    let other = others.iter().filter(running).max_by_key(|run| run.run);
    // If the selected run has ended, the buttons act on no run, so that a second click on Stop
    // doesn't stop another program.
    let target_run = running_programs.iter().find(|run| run.run == selection.run);
    let is_gone = selection.run > 0 && target_run.is_none();
    let target_run = target_run.or(shown.as_ref().filter(running));
    let target_run = target_run.or(other.filter(|_| running_programs.len() == 1));
    use_load_newly_started_program(host, &draft, newest.as_deref(), &on_change);
    let context = EditorContext {
        host,
        words: strings,
        draft: &draft,
        on_change: &on_change,
        run: target_run.filter(|_| !is_gone).map(Rc::as_ref),
        routine: routine.as_ref(),
        has_running_program: !running_programs.is_empty(),
        on_select: &on_select,
    };
    let target = context.run.map(|run| run.run);
    let effects = shown.as_ref().map(|run| {
        let shell = (run.shell != active_shell::active_shell_name(host)
            && host.read(|session| session.shells().len()) > 2)
            .then(|| strings.shell_name(&run.shell));
        host.read(|session| effects::annotate_lines(session, run, shell.as_deref(), strings))
    });
    html! {
        <div class="gopher" data-testid="program">
            { render_toolbar(&context) }
            { render_repair(&context).unwrap_or_default() }
            if let Some(run) = other.filter(|_| shown.as_ref().is_none_or(|run| !run.runs)) {
                { render_other_run_notice(&context, run) }
            }
            { for draft.compile_errors.first().map(|mistake| render_compile_error(mistake, strings)) }
            <div class="program-running">
                if running_programs.len() > 1 || (is_gone && !running_programs.is_empty()) {
                    { render_run_picker(&context, &running_programs, target) }
                }
                if let Some(run) = shown.as_ref().filter(running) {
                    { render_goroutine_picker(run, routine.as_ref(), &on_select, strings) }
                }
            </div>
            if let Some(routine) = routine.as_ref().filter(|_| !host.clock().is_advancing()) {
                { render_variables(routine, strings) }
            }
            <div class="program-body">
                <code::Code draft={draft.clone()} words={strings} effects={effects.unwrap_or_default()} change={on_change.clone()}
                    routines={shown.as_ref().map_or_else(Vec::new, |run| run.routines.clone())}
                    beside={goroutine_lines_of_other_runs(&draft_runs, shown.as_deref(), strings)}
                    follows={!host.clock().is_advancing()} looked={routine.clone()} run={callback_to_run_draft(&context)} />
                if let Some(run) = shown {
                    <output::Output pane={pane.clone()} run={run.clone()} />
                    <calls::Calls ..calls::Props { pane: pane.clone(), run } />
                }
            </div>
        </div>
    }
}

/// Whether the editor is on the screen, and the text in it does not compile.
pub fn has_compile_errors(host: &Host) -> bool {
    browser::field_text(draft::EDITOR_ID).is_some_and(|text| {
        let shown = Draft::new(&Draft::initial(host).name, &text);
        !shown.prepare_to_run(host).compile_errors.is_empty()
    })
}

/// Performs [`ui_host::effect::Effect::MarkCompileErrors`].
#[hook]
fn use_compile_check(host: &Host, draft: &Draft, on_change: &Callback<Draft>) {
    let (draft_host, draft) = (host.clone(), draft.clone());
    let perform = on_change.reform(move |_| draft.prepare_to_run(&draft_host));
    use_effect_owner(host, Some(Owner::GoEditor), perform);
}

/// Offers to repair the punctuation of a program that does not compile.
fn render_repair(context: &EditorContext<'_>) -> Option<Html> {
    context.draft.compile_errors.first()?;
    let (repair, name, strings) = (
        paste::repair_go(&context.draft.text)?,
        context.draft.name.clone(),
        context.words.composer(),
    );
    let onclick = context
        .on_change
        .reform(move |_| Draft::new(&name, &repair.text));
    Some(
        html! { <div class="repair"><p>{ strings.punctuation }</p><Button {onclick}>{ strings.repair }</Button></div> },
    )
}

/// Renders a compiler error with its line number.
fn render_compile_error((line, message): &(u32, String), strings: &Strings) -> Html {
    html! {
        <p class="program-note refused" role="alert" aria-live="off">
            { announce::render_error_and_read_aloud((strings.program().at_line)(*line, message)) }
        </p>
    }
}

/// Renders a notice that a program other than the edited one is running, with a button that shows
/// its source.
fn render_other_run_notice(context: &EditorContext<'_>, run: &GoRun) -> Html {
    let (name, text) = run.file.clone();
    let strings = context.words;
    let (host, draft) = (context.host.clone(), context.draft.clone());
    html! {
        <p class="program-note">
            { (strings.program().running_differs)(&name) }
            <Button size={Size::Small}
                onclick={context.on_change.reform(move |_: MouseEvent| {
                    if *name == *draft.name {
                        files::back_up_draft(&host, &draft);
                    }
                    Draft::new(&name, &text)
                })}>
                { strings.program().show }
            </Button>
        </p>
    }
}

/// Returns a label that identifies one run of a Go program by its shell and its title.
fn run_label(run: &GoRun, strings: &Strings) -> String {
    format!("{} · {}", strings.shell_name(&run.shell), run.title)
}

/// Renders a goroutine's variables in a separate row, since the inline values can be out of view
/// after a long line.
fn render_variables(routine: &GoroutineSnapshot, strings: &Strings) -> Html {
    let render_value = |value: &VariableSnapshot| html! { <code>{ format!("{} = {}", value.name, value.text) }</code> };
    if routine.values.is_empty() {
        return Html::default();
    }
    html! {
        <div class="program-values" role="group" aria-label={strings.program().variables}
            tabindex="0">{ for routine.values.iter().map(render_value) }</div>
    }
}

/// Returns a run label and a line number for each goroutine in the runs other than `shown`.
fn goroutine_lines_of_other_runs(
    draft_runs: &[Rc<GoRun>],
    shown: Option<&GoRun>,
    strings: &Strings,
) -> Vec<(String, u32)> {
    let others = draft_runs
        .iter()
        .filter(|run| shown.is_none_or(|shown| shown.run != run.run));
    let lines = others.flat_map(|run| {
        let frames = run.routines.iter().filter_map(|stand| stand.places.first());
        frames.map(|(_, line)| (run_label(run, strings), *line))
    });
    lines.collect()
}

/// Renders a button for each running program. The pressed one is the target of the step, stop and
/// fault buttons.
fn render_run_picker(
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

/// The state and callbacks shared by the Go editor's buttons.
struct EditorContext<'a> {
    host: &'a Host,
    words: &'static Strings,
    draft: &'a Draft,
    on_change: &'a Callback<Draft>,
    /// The run that the buttons act on. It may belong to a program other than the one being edited.
    run: Option<&'a GoRun>,
    /// The selected goroutine.
    routine: Option<&'a GoroutineSnapshot>,
    has_running_program: bool,
    /// Selects another run or goroutine.
    on_select: &'a Callback<RunSelection>,
}

/// Returns the goroutine numbered `chosen`, or else one that is not blocked, or else the first.
fn selected_goroutine(run: &GoRun, chosen: u32) -> Option<&GoroutineSnapshot> {
    let all = &run.routines;
    let found = all.iter().find(|stand| stand.number == chosen);
    let runs = || all.iter().find(|stand| stand.waits.is_empty());
    found.or_else(runs).or_else(|| all.first())
}

/// Returns a callback that compiles and runs the program that is in the editor.
fn callback_to_run_draft(context: &EditorContext<'_>) -> Callback<()> {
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

/// Adds a `main` function to the draft if needed, checks it for compile errors and runs it. If
/// `start_paused` is set, the program starts paused.
fn compile_and_run(host: &Host, draft: &Draft, change: &Callback<Draft>, start_paused: bool) {
    let ready = draft.prepare_to_run(host);
    if keyboard::is_touch_screen() {
        // The keyboard would hide the output.
        keyboard::close();
    } else if ready.text != draft.text {
        browser::replace_field_text(draft::EDITOR_ID, &ready.text);
    }
    change.emit(ready.clone());
    steps::run_program(host, &ready, start_paused);
}

fn render_toolbar(context: &EditorContext<'_>) -> Html {
    let strings = context.words.program();
    let is_running = context.run.is_some_and(|run| run.runs);
    let is_paused = is_running && context.routine.is_some() && !context.host.clock().is_running();
    let run = if is_paused {
        let host = context.host.clone();
        Callback::from(move |_: MouseEvent| host.set_clock(PlaybackClock::play))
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
    let files = FileControls {
        host: context.host,
        words: context.words,
        draft: context.draft,
        on_change: context.on_change,
        on_run: &callback_to_run_draft(context),
    };
    html! {
        <div class="program-head">
            { files.render_program_picker() }
            { files::render_export_link(context.host, context.words, context.draft) }
            { for draft::render_reset_sample_button(context.host, context.words, context.draft) }
            <button class="button larger" type="button" data-act="middle"
                onclick={context.host.on_click(LayoutCommand::ToggleInspectorCentered)} title={strings.larger_help}>{ strings.larger }</button>
            <button class="button smaller" type="button" data-act="middle"
                onclick={context.host.on_click(LayoutCommand::ToggleInspectorCentered)}
                title={context.words.app.restore_size_help}>{ context.words.app.restore_size }</button>
            { files.render_command_fields() }
            <Button variant={Variant::Primary} title={tooltip} onclick={run}>{ icon(Glyph::Play) }{ label }</Button>
            <button class="button program-stop" type="button" disabled={!is_running} onclick={stop}>
                { strings.stop }
            </button>
            // Keep these buttons while any program runs, so that no other button slides under the
            // pointer.
            if context.has_running_program { { render_fault_buttons(context) } }
            <span class="group" role="group" aria-label={strings.steps}>
                { render_step_button(context, StepSize::Over, strings.step_over, strings.step_over_help) }
                { render_step_button(context, StepSize::Into, strings.step_into, strings.step_into_help) }
                { render_step_button(context, StepSize::Event, strings.event, strings.event_help) }
            </span>
            <label class="button program-edit" for={draft::EDITOR_ID}>{ icon(Glyph::Pen) }{ strings.edit }</label>
            { keyboard::render_done_button(context.words) }
        </div>
    }
}

/// Renders the buttons that freeze a program or cut its network, the faults that break leases and
/// locks in production.
fn render_fault_buttons(context: &EditorContext<'_>) -> Html {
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
            <Button title={tooltip} {disabled} {onclick}>{ label }</Button>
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

/// Renders a button for each goroutine of a run, with its current line and what it is blocked on.
fn render_goroutine_picker(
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

/// Loads a newly started program's source into the editor, unless the user has edited the text that
/// is there.
#[hook]
fn use_load_newly_started_program(
    host: &Host,
    draft: &Draft,
    run: Option<&GoRun>,
    change: &Callback<Draft>,
) {
    let next = run.filter(|run| !draft.is_source_of(run) && draft.is_unmodified(host));
    let next = next.map(|run| Draft::new(&run.file.0, &run.file.1));
    let (change, number) = (change.clone(), run.map_or(0, |run| run.run));
    // Ignore runs that started before the editor was opened.
    let seen = use_mut_ref(|| number);
    use_effect_with(number, move |number| {
        if let (Some(next), true) = (next, seen.replace(*number) != *number) {
            change.emit(next);
        }
    });
}

/// Fetches the Go runtime if needed, and returns whether it is loaded.
#[hook]
fn use_go_runtime() -> bool {
    let ready = use_state_eq(go::is_loaded);
    let done = ready.setter();
    use_effect_with((), move |()| {
        if !go::is_loaded() {
            spawn_local(async move {
                go::load_runner().await;
                done.set(go::is_loaded());
            });
        }
    });
    *ready
}
