//! The console: one transcript of commands, output and events, a chip for each job, and one prompt.
//!
//! It draws `session::model::Console`. Every screen uses it, and says how with a [`Usage`].

mod chips;
mod clients;
mod entry;
mod footer;
mod output;
mod shells;
mod transcript;
mod view;

pub use clients::LessonClient;

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    editor::Editor,
    endpoint::{render_endpoint_picker, use_endpoint_picker},
    enlarge::use_enlarge_button,
    find::{find_shortcut_handler, use_find},
    memory::PromptMemory,
    menu::{ConsoleMenu, render_menu},
    prompt::Prompt,
    scroll::{ScrollInput, use_scroll},
    welcome::{render_playground_welcome, render_workbench_welcome},
};
use crate::{i18n::TerminalStrings as _, keyboard};
use chips::Chips;
use clients::Clients;
use entry::Shared;
use session::{
    PaneData,
    model::{ConsoleQuery, EntryContent},
    play::Reason,
    view::{ShellKind, ShellState},
};
use transcript::{TranscriptView, find_matches};
use ui_base::{
    command::UiCommand,
    components::IconButton,
    drawing::icon::Glyph,
    platform::{browser, focus},
};
use ui_host::{
    PanelProps, active_shell::active_shell_name, host::Session, jobs::named_jobs, use_panel_updates,
};
use units::Micros;
use view::{Change, View, use_is_newly_shown, use_view};

/// The number of entries that are rendered at first, and that *Show earlier entries* adds.
const WINDOW_ENTRIES: usize = 80;

/// The number of entries on each side of the playhead in the past, where every seek replaces them all.
const PAST_WINDOW_ENTRIES: usize = 16;

/// What a screen uses the console for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Usage {
    /// The user is one client, and can replay or undo each command.
    Playground,
    /// The user can also open shells, see one alone, and trace a command through the other panels.
    Workbench,
    /// The tour or a lesson's step runs the commands, so an empty prompt offers no choices.
    Following,
    /// The user types the commands of a task, a challenge or a puzzle.
    Solving,
}

impl Usage {
    /// Returns the value of `data-usage`.
    const fn as_str(self) -> &'static str {
        match self {
            Self::Playground => "playground",
            Self::Workbench => "workbench",
            Self::Following => "following",
            Self::Solving => "solving",
        }
    }

    /// Whether the screen has its own way to go back, and chooses the members to use.
    const fn is_guided(self) -> bool {
        matches!(self, Self::Following | Self::Solving)
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    pub usage: Usage,
    #[prop_or_default]
    pub clients: Vec<LessonClient>,
    /// The controls in the header.
    #[prop_or_default]
    pub tools: Html,
    /// Further items of the console's menu.
    #[prop_or_default]
    pub menu_items: Html,
    /// An entry of the screen's own, such as a scene's task. It follows what happened before its time.
    #[prop_or_default]
    pub introduction: Option<(Micros, Html)>,
    /// A remark on the present, below the last entry.
    #[prop_or_default]
    pub notice: Html,
    /// The last choice below an empty prompt.
    #[prop_or_default]
    pub last_choice: Html,
}

/// Focuses the prompt for the first session only, so that later sessions don't steal the focus.
/// Does nothing on touch devices, where the on-screen keyboard would cover the pictures.
fn focus_prompt_on_startup(session_id: &u32) {
    if *session_id == 0 && browser::matches_media("(pointer: fine)") {
        focus::focus_prompt();
    }
}

#[component]
pub fn Console(props: &Props) -> Html {
    let pane = &use_panel_updates(&props.pane, PaneData::Shells);
    let (host, words, usage) = (&pane.host, pane.words, props.usage);
    let memory: Rc<RefCell<PromptMemory>> = use_mut_ref(|| PromptMemory::new(host.drafts()));
    let (scroller, content, field) = (use_node_ref(), use_node_ref(), use_node_ref());
    let (copy_status, redraw) = (use_state_eq(|| ""), use_force_update());
    let (view, change) = use_view(host);
    let on_find = change.reform(Change::Search);
    keyboard::use_keyboard_tracking();
    let (is_enlarged, enlarge_button) = use_enlarge_button(host, words);
    use_effect_with(host.session_id(), focus_prompt_on_startup);

    let (shells, jobs) = (host.read(Session::shells), named_jobs(host, words));
    let selected = jobs.iter().find(|(job, _)| Some(job.run) == view.job);
    // A job that reads input gets the prompt while it is selected.
    let own_shell = active_shell_name(host);
    let alone = view
        .alone
        .as_ref()
        .filter(|shell| **shell == own_shell || host.read(|session| session.was_shell_left(shell)));
    let clients = Clients::new(pane, usage, &props.clients, &shells);
    let name = selected
        .filter(|(job, _)| job.is_reading)
        .map_or(&own_shell, |(job, _)| &job.shell);
    let shell = shells
        .iter()
        .find(|shell| shell.name == *name)
        .cloned()
        .unwrap_or_default();
    let picker = use_endpoint_picker(host, Some(&shell));

    let (is_past, version) = host.read(|session| (session.is_in_past(), session.console_version()));
    let moment = (
        host.session_id(),
        host.navigation_count(),
        host.read(|session| session.branch_name().to_owned()),
    );
    let ((term, found), find_bar) =
        use_find((view.is_searching, &on_find), words, &scroller, &|term| {
            find_matches(host, words, term)
        });
    let first_page = match is_past && found.is_none() {
        true => PAST_WINDOW_ENTRIES,
        false => WINDOW_ENTRIES,
    };
    let mut query = ConsoleQuery::latest(first_page + WINDOW_ENTRIES * view.earlier_pages);
    (query.run, query.expanded) = (selected.map(|(job, _)| job.run), view.expanded.clone());
    // A lesson asks what happens next, and its text may refer to any line of the output.
    let is_guided =
        usage.is_guided() || (usage == Usage::Workbench && host.read(Session::is_guided));
    (query.shell, query.folds_less) = (alone.cloned(), is_guided);
    let cleared = memory.borrow().cleared_before;
    if let Some(id) = found.as_deref().and_then(entry::id_in_key) {
        (query.run, query.shell, query.end_id) = (None, None, id + WINDOW_ENTRIES as u64 / 2);
        query.expanded.push(id);
    } else if view.earlier_pages == 0 && cleared <= host.read(Session::next_entry_id) {
        query.first_id = cleared;
    }
    // A command's summary changes without a new entry only while it runs, or during a replay.
    let is_busy = is_past
        || shells
            .iter()
            .any(|shell| shell.state == ShellState::Running);
    let console = use_memo(
        (
            query,
            (moment.clone(), version, host.input_count()),
            is_busy.then(|| host.clone()),
        ),
        |(query, ..)| host.read(|session| session.console(query)),
    );

    let present = || console.entries.iter().filter(|entry| !entry.is_later);
    let last_command = present().rfind(|entry| matches!(&entry.content, EntryContent::Output(output) if output.is_start && (is_guided || output.shell == own_shell)));
    let progress = if is_past { console.next_id } else { version };
    let scroll = use_scroll(&ScrollInput {
        scroller: &scroller,
        content: &content,
        command: last_command.map(|entry| (entry.id.to_string(), entry.id)),
        first_key: console.entries.first().map(|entry| entry.id.to_string()),
        next_id: progress,
        // Elsewhere a long output is folded, so the console always follows the end.
        is_idle: is_guided && !is_busy,
        is_past,
        is_held: found.is_some()
            || console.entries.is_empty()
                && usage == Usage::Workbench
                && host.local_lines().is_empty(),
    });
    let show_latest = {
        let (scroll, change) = (scroll.clone(), change.clone());
        Callback::from(move |()| {
            change.emit(Change::ShowLatest);
            scroll.scroll_to_end_and_follow();
        })
    };
    use_effect_with((moment.clone(), view.job, alone.cloned()), {
        let show_latest = show_latest.clone();
        move |_| show_latest.emit(())
    });
    let just_appeared = use_is_newly_shown(format!(
        "{moment:?} {is_past} {alone:?} {:?} {}",
        view.job, view.earlier_pages
    ));
    let shared = use_memo((host.session_id(), usage), |_| {
        let (scroll, change) = (scroll.clone(), change.clone());
        let on_change = Callback::from(move |next| {
            if matches!(next, Change::ToggleExpanded(_) | Change::ShowEarlier) {
                scroll.stop_following();
            }
            change.emit(next);
        });
        Shared {
            memory: memory.clone(),
            usage,
            on_change,
        }
    });

    let mut local_lines = host.local_lines();
    local_lines
        .retain(|local| selected.is_none() && alone.is_none_or(|shell| *shell == local.shell));
    let is_empty = console.entries.is_empty()
        && !console.has_earlier
        && local_lines.is_empty()
        && selected.is_none();
    let shows_welcome = is_empty && !is_guided;
    let transcript = TranscriptView {
        pane,
        shared: &shared,
        console: &console,
        view: &view,
        shells: &shells,
        jobs: &jobs,
        clients: &clients,
        shows_later: !is_guided,
        find: (term, found),
        local_lines,
        introduction: props.introduction.as_ref().filter(|_| selected.is_none()),
        just_appeared,
    };
    let on_enter = {
        // A command typed into an occupied shell runs in a copy, which the filter would hide.
        let stays_in_shell = alone == Some(&own_shell)
            && !host.read(|session| session.is_shell_occupied(&own_shell));
        let (change, keeps_filter) = (change.clone(), *name != own_shell || stays_in_shell);
        let host = host.clone();
        show_latest.reform(move |()| {
            if !keeps_filter {
                change.emit(Change::Filter(None));
            }
            host.dispatch(UiCommand::StayInTour);
        })
    };
    let has_own_chip = jobs
        .iter()
        .any(|(job, _)| job.shell == shell.name && !job.is_background);
    // A job leaves the prompt free, although it stays in this shell until the next command.
    let state = if has_own_chip && shell.state != ShellState::Reading {
        ShellState::Idle
    } else {
        shell.state
    };
    let endpoint_picker = html! { if !usage.is_guided() { { render_endpoint_picker(host, &shell, &picker, words) } } };
    let interrupted_shell = selected
        .filter(|(job, _)| !job.is_background)
        .map_or(&shell.name, |(job, _)| &job.shell)
        .clone();
    let instead_of_redis = (state == ShellState::Idle && shell.kind == ShellKind::Etcdctl)
        .then(|| host.read(|session| session.suggest_next_command(&shell.name)))
        .flatten()
        .filter(|next| matches!(next.reason, Reason::Redis(_)))
        .map(|next| next.line);
    let has_choice = !clients.choices.is_empty();
    let closable = has_choice.then(|| (own_shell.as_str(), clients.name(&own_shell)));
    let chips = Chips {
        pane,
        usage,
        clients: &clients,
        jobs: &jobs,
        active: &own_shell,
        selected: selected.map(|(job, _)| job.run),
        change: &change,
    };
    let filter = selected.map(|(_, name)| name.clone()).or(alone
        .filter(|shell| has_choice || **shell != own_shell)
        .map(|shell| clients.name(shell)));
    let menu = ConsoleMenu {
        host,
        strings: words,
        items: html! { <>{ props.menu_items.clone() }{ shells::render_shell_items(pane, usage, closable) }</> },
        on_find: &on_find,
        copy_status: &copy_status,
    };
    let editing = host.edited_file(&shell.name);
    let is_playground = usage == Usage::Playground;
    html! {
        <section class="panel terminal console" aria-label={words.console().region} data-testid="terminal" data-usage={usage.as_str()}
            data-enlarged={is_enlarged.then_some("true")} data-empty={is_empty.then_some("true")} onkeydown={find_shortcut_handler(&on_find)}>
            <div class="panel__head">
                <h2 class={if is_playground || !chips.is_empty() { "unseen" } else { "panel__title" }}>{ words.console().region }</h2>
                if is_playground {
                    { props.tools.clone() }
                } else {
                    { chips.render() }
                    if usage == Usage::Workbench {
                        <IconButton icon={Glyph::Plus} label={words.terminal().new_shell} onclick={shells::new_shell_handler(pane, false)} />
                    }
                    <span class="grow" />
                    { enlarge_button }
                }
                { render_menu(&menu) }
                { keyboard::render_done_button(words) }
            </div>
            if is_playground { { chips.render() } }
            if let Some(name) = filter { { chips.render_filter(&name) } }
            { find_bar }
            <div class="shell" id="shell-panel" role="group" aria-label={words.console().transcript} tabindex="0" ref={scroller.clone()} onscroll={scroll.on_scroll()}
                data-running={(state == ShellState::Running).then_some("true")}>
                <div ref={content}>
                    { transcript.render() }
                    { footer::render_unfinished_command(pane, &shell) }
                    { props.notice.clone() }
                    if shows_welcome && is_playground { { render_playground_welcome(host, &shell, words) } }
                    else if shows_welcome { { render_workbench_welcome(host, &shell, words) } }
                </div>
            </div>
            { scroll.render_scroll_to_end_button(progress, words) }
            <div class="composer" data-shell={shell.name.clone()} data-testid={(!has_own_chip && !has_choice).then(|| format!("shell-{}", shell.name))}>
                if usage != Usage::Workbench { { footer::render_past_question(pane) } }
                { footer::render_reading_label(pane, &shell) }
                if let Some(editing) = editing {
                    <Editor host={host.clone()} {words} shell={shell.name.clone()} {editing} />
                } else {
                    <Prompt host={host.clone()} {words} shell={shell.name.clone()} kind={shell.kind} {state} lease={shell.lease.clone()}
                        next_entry={console.next_id} {memory} {field} past={is_past && !is_playground} offers_verbs={usage != Usage::Following}
                        last_choice={props.last_choice.clone()} {instead_of_redis} {endpoint_picker} {interrupted_shell}
                        client={has_choice.then(|| AttrValue::from(clients.name(&shell.name)))}
                        first_visit={shows_welcome} {on_enter} on_clear={move |()| redraw.force_update()} />
                }
            </div>
        </section>
    }
}
