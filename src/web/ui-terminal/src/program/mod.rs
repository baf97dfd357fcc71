//! The Go editor next to the terminal: a program's source, the current line of each goroutine while
//! it runs, and the details of its etcd calls.
//!
//! The source is only a draft in the web app until it is run. Running it saves it as a file in the
//! session and types a `go run` command in a shell. The Go runtime is fetched when the editor is
//! first shown.

mod call_details;
mod calls;
mod code;
mod controls;
mod draft;
mod effects;
mod files;
mod highlight;
mod output;
pub mod snippet;
mod steps;
mod variables;

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use code::{CallClick, Debugging};
use controls::{EditorContext, RunSelection, run_label};
pub use draft::select_program;
use draft::{Draft, use_draft};
pub use files::{DEFAULT_FILE_NAME, NEW_PROGRAM_TEMPLATE, import_program};
use session::{
    PaneData,
    view::{GoRun, GoroutineSnapshot},
};
use ui_base::{
    command::{ExplanationPath, UiCommand},
    components::{Button, Size},
    go,
    i18n::Strings,
};
use ui_host::{
    PanelProps, active_shell,
    effect::Owner,
    host::{Host, Session, use_effect_owner, use_host_updates},
};

/// Opens the playground's Go editor.
pub fn reveal_editor(host: &Host) {
    host.dispatch(UiCommand::ShowEditor(true));
    host.notify_changed();
}

/// Shows a loading message until the Go runtime has been fetched, and then the
/// editor.
#[component]
pub fn Program(pane: &PanelProps) -> Html {
    let host = use_host_updates(&pane.host, PaneData::Program);
    let (strings, (is_ready, retry)) = (pane.words.program(), use_go_runtime());
    match retry {
        _ if is_ready => html! { <Editor ..PanelProps { host, ..pane.clone() } /> },
        Some(onclick) => {
            html! { <p class="program-status">{ ui_base::platform::announce::render_error_and_read_aloud(strings.load_failed.to_owned()) }{ " " }<Button size={Size::Small} {onclick}>{ strings.retry }</Button></p> }
        }
        None => {
            html! { <p class="program-status" role="status" aria-live="off">{ strings.loading }</p> }
        }
    }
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
        on_select: &on_select,
    };
    let target = context.run.map(|run| run.run);
    let effects = shown.as_ref().map(|run| {
        let shell = (run.shell != active_shell::active_shell_name(host)
            && host.read(|session| session.shells().len()) > 2)
            .then(|| strings.shell_name(&run.shell));
        host.read(|session| effects::annotate_lines(session, run, shell.as_deref(), strings))
    });
    let (is_lesson, edit_requests) = (!host.is_playground_shown(), use_state(|| 0));
    let expanded = use_mut_ref(units::Set::new);
    let (chosen_call, on_call, calls_button) = use_chosen_call(pane, shown.as_deref());
    let debugging = Debugging {
        routines: shown
            .as_ref()
            .map_or_else(Vec::new, |run| run.routines.clone()),
        beside: goroutine_lines_of_other_runs(&draft_runs, shown.as_deref(), strings),
        effects: effects.unwrap_or_default(),
        selected: routine.clone(),
        is_paused: !host.clock().is_advancing(),
        breakpoints: (!is_lesson).then(|| host.breakpoints(&draft.name)),
        offers_why: host.allows_explanations(),
        on_breakpoints: {
            let (host, name) = (host.clone(), draft.name.clone());
            Callback::from(move |lines: Vec<u32>| host.set_breakpoints(&name, &lines))
        },
        on_call: on_call.clone(),
    };
    let (is_paused, offers_why) = (debugging.is_paused, debugging.offers_why);
    let on_edit = {
        let requests = edit_requests.clone();
        Callback::from(move |_| requests.set(*requests + 1))
    };
    html! {
        <div class="gopher" data-testid="program">
            { if is_lesson { controls::render_lesson_toolbar(&context, on_edit) } else { controls::render_toolbar(&context) } }
            <code::Code draft={draft.clone()} words={strings} release={host.read(|session| session.world().config().flags.release)} change={on_change.clone()}
                run={controls::callback_to_run_draft(&context)} {debugging} is_on_demand={is_lesson} edit_requests={*edit_requests} />
            { render_repair(&context).unwrap_or_default() }
            if !is_lesson {
                if let Some(run) = other.filter(|_| shown.as_ref().is_none_or(|run| !run.runs)) { { render_other_run_notice(&context, run) } }
                if let Some(routine) = routine.as_ref().filter(|_| is_paused && chosen_call.is_none()) { { variables::render_variables(routine, strings, &expanded) } }
                <div class="program-running">
                    // Keep these buttons while any program runs, so that no other button slides under the pointer.
                    if !running_programs.is_empty() { { controls::render_fault_buttons(&context) } }
                    if running_programs.len() > 1 || (is_gone && !running_programs.is_empty()) { { controls::render_run_picker(&context, &running_programs, target) } }
                    if let Some(run) = shown.as_ref().filter(running) { { controls::render_goroutine_picker(run, routine.as_ref(), &on_select, strings) } }
                </div>
                if let Some(run) = shown.clone() {
                    if is_paused && chosen_call.is_none() { <output::Output pane={pane.clone()} run={run.clone()} /> }
                    if let Some(chosen) = chosen_call { <calls::Calls pane={pane.clone()} {run} {chosen} {offers_why} on_click={on_call} /> }
                }
                { controls::render_foot(&context, calls_button) }
            }
        </div>
    }
}

/// Returns the call of `run` whose details are open, the handler of clicks on calls, and the button that opens
/// and closes the details.
#[hook]
fn use_chosen_call(
    pane: &PanelProps,
    run: Option<&GoRun>,
) -> (Option<u32>, Callback<CallClick>, Option<Html>) {
    let (state, host, run_id) = (
        use_state_eq(|| None::<(u64, u32)>),
        pane.host.clone(),
        run.map_or(0, |run| run.run),
    );
    let (chosen, setter) = (
        state
            .filter(|chosen| chosen.0 == run_id)
            .map(|chosen| chosen.1),
        state.setter(),
    );
    let on_click = Callback::from(move |click| match click {
        CallClick::Details(call) => setter.set(Some((run_id, call))),
        CallClick::Why(call) => match host.read(|session| session.entry_of_call((run_id, call))) {
            Some((entry, request)) => host.dispatch(UiCommand::Explain(Some(ExplanationPath {
                request: Some(request),
                ..ExplanationPath::of_entry(entry)
            }))),
            // The console keeps only the first requests of a long loop.
            None => setter.set(Some((run_id, call))),
        },
    });
    let button = run.and_then(|run| run.calls.last()).map(|last| {
        let next = chosen.is_none().then_some((run_id, last.number));
        html! { <Button size={Size::Small} is_expanded={chosen.is_some()} onclick={move |_| state.set(next)}>{ pane.words.program().calls }</Button> }
    });
    (chosen, on_click, button)
}

/// Whether the editor is on the screen, and the text in it does not compile.
pub fn has_compile_errors(host: &Host) -> bool {
    ui_base::platform::browser::element_exists(&format!("#{}", draft::EDITOR_ID))
        && !Draft::initial(host)
            .prepare_to_run(host)
            .compile_errors
            .is_empty()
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

/// Returns the goroutine numbered `chosen`, or else one that is not blocked, or else the first.
fn selected_goroutine(run: &GoRun, chosen: u32) -> Option<&GoroutineSnapshot> {
    let all = &run.routines;
    let found = all.iter().find(|stand| stand.number == chosen);
    let runs = || all.iter().find(|stand| stand.waits.is_empty());
    found.or_else(runs).or_else(|| all.first())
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

/// Fetches the Go runtime if needed. Returns whether it is loaded, and a way to try again if that has failed.
#[hook]
fn use_go_runtime() -> (bool, Option<Callback<MouseEvent>>) {
    let (attempt, finished) = (use_state(|| 1), use_state(|| 0));
    let on_finished = finished.setter();
    use_effect_with(*attempt, move |attempt| {
        let attempt = *attempt;
        if !go::is_loaded() {
            spawn_local(async move {
                go::load_runner().await;
                on_finished.set(attempt);
            });
        }
    });
    (
        go::is_loaded(),
        (*finished == *attempt).then(|| Callback::from(move |_| attempt.set(*attempt + 1))),
    )
}
