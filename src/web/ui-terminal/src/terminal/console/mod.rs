//! The console: one transcript of commands, output and events, a chip for each job, and one prompt.
//!
//! It draws `session::model::Console`. Every screen uses it, and says how with a [`Usage`]. Its
//! rules are in [`Scope`] and [`PromptTarget`], which need no browser.

mod caption;
mod chips;
mod clients;
mod entry;
mod footer;
mod head;
mod input;
mod output;
mod prompt_target;
mod scope;
mod shell_items;
mod shells;
#[cfg(test)]
mod tests;
mod transcript;
mod view;
mod what_if_editor;
mod why_button;

pub use clients::LessonClient;
pub use shell_items::ShellItems;

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    find::{find_shortcut_handler, use_find},
    memory::PromptMemory,
    scroll::{Scroll, use_scroll},
    welcome::{render_named_shell_welcome, render_playground_welcome},
};
use crate::{i18n::TerminalStrings as _, keyboard};
use clients::Clients;
use entry::Shared;
use prompt_target::PromptTarget;
use scope::Scope;
use session::{PaneData, model, view::ShellState};
use transcript::{TranscriptView, find_matches};
use ui_base::platform::{browser, focus};
use ui_host::{
    PanelProps,
    host::{Session, use_host_value},
    use_panel_updates,
};
use units::Micros;
use view::{Change, View, use_is_newly_shown, use_view};

/// What a screen uses the console for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Usage {
    /// The user is one client, and can replay or undo each command.
    Playground,
    /// The user can also open shells, see one alone, and trace a command through the other panels.
    NamedShells,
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
            Self::NamedShells => "named-shells",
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
    /// The value of `data-guide`. `style/console.css` uses it to hide hints that the screen's guide already gives.
    #[prop_or_default]
    pub guide: Option<&'static str>,
    /// Whether a guided screen has a place for explanations, and they give nothing away.
    #[prop_or_default]
    pub offers_why: bool,
    /// An entry of the screen's own, such as a scene's task. It follows what happened before its time.
    #[prop_or_default]
    pub introduction: Option<(Micros, Html)>,
    /// A remark on the present, below the last entry.
    #[prop_or_default]
    pub notice: Html,
}

/// Focuses the prompt for the first session only, so that later sessions don't steal the focus.
/// Does nothing on touch devices, where the on-screen keyboard would cover the pictures.
fn focus_prompt_on_startup(session_id: &u32) {
    if *session_id == 0 && browser::matches_media("(pointer: fine)") {
        focus::focus_prompt();
    }
}

/// Returns a value that changes when the user moves to another session, time or branch.
fn moment(scope: &Scope<'_>) -> (u32, u32, String) {
    let branch = scope.host.read(|session| session.branch_name().to_owned());
    (
        scope.host.session_id(),
        scope.host.navigation_count(),
        branch,
    )
}

/// Returns the entries to show. They are queried again only if they may have changed.
#[hook]
fn use_entries(scope: &Scope<'_>, query: model::ConsoleQuery) -> Rc<model::Console> {
    let host = scope.host;
    let version = (
        moment(scope),
        host.read(Session::console_version),
        host.input_count(),
    );
    use_memo(
        (query, version, scope.is_busy().then(|| host.clone())),
        |(query, ..)| host.read(|session| session.console(query)),
    )
}

/// Returns a callback that goes to the latest entry, as the console also does by itself when the moment
/// or the filter changes.
#[hook]
fn use_show_latest(scope: &Scope<'_>, scroll: &Scroll, change: &Callback<Change>) -> Callback<()> {
    let (scroll, change) = (scroll.clone(), change.clone());
    let show_latest = Callback::from(move |()| {
        change.emit(Change::ShowLatest);
        scroll.scroll_to_end_and_follow();
    });
    let effect = show_latest.clone();
    use_effect_with(
        (moment(scope), scope.view.job, scope.alone.cloned()),
        move |_| effect.emit(()),
    );
    show_latest
}

/// Returns what all entries share. The view stops following the end when the user reveals more.
fn share(
    usage: Usage,
    memory: &Rc<RefCell<PromptMemory>>,
    scroll: &Scroll,
    change: &Callback<Change>,
) -> Shared {
    let (memory, scroll, change) = (memory.clone(), scroll.clone(), change.clone());
    let on_change = Callback::from(move |next| {
        if matches!(
            next,
            Change::ToggleExpanded(_)
                | Change::ShowEarlier
                | Change::Edit(Some(_))
                | Change::WriteCaption(Some(_))
        ) {
            scroll.stop_following();
        }
        change.emit(next);
    });
    Shared {
        memory,
        usage,
        on_change,
    }
}

/// What the console's head and its input area are rendered from.
#[derive(Clone, Copy)]
struct Parts<'a> {
    props: &'a Props,
    pane: &'a PanelProps,
    scope: &'a Scope<'a>,
    clients: &'a Clients<'a>,
    change: &'a Callback<Change>,
}

#[component]
pub fn Console(props: &Props) -> Html {
    let pane = &use_panel_updates(&props.pane, PaneData::Shells);
    let (host, words, usage) = (&pane.host, pane.words, props.usage);
    let memory: Rc<RefCell<PromptMemory>> = use_mut_ref(|| PromptMemory::new(host.drafts()));
    let (scroller, content) = (use_node_ref(), use_node_ref());
    let (view, change) = use_view(host);
    let on_find = change.reform(Change::Search);
    keyboard::use_keyboard_tracking(host);
    use_effect_with(host.session_id(), focus_prompt_on_startup);

    let scope = &Scope::new(host, words, usage, &view);
    let target = PromptTarget::new(scope);
    let clients = &Clients::new(pane, usage, &props.clients, &scope.shells);
    let ((term, found), find_bar) =
        use_find((view.is_searching, &on_find), words, &scroller, &|term| {
            find_matches(host, words, term)
        });
    let found_id = found.as_deref().and_then(entry::id_in_key);
    let query = scope.query(found_id, memory.borrow().cleared_before);
    let console = use_entries(scope, query);
    let scroll_input = scope.scroll_input(&console, found.is_some());
    let scroll = use_scroll(&scroller, &content, &scroll_input);
    let show_latest = use_show_latest(scope, &scroll, &change);
    let just_appeared = use_is_newly_shown(format!(
        "{:?} {} {:?} {:?} {}",
        moment(scope),
        scope.is_past,
        scope.alone,
        view.job,
        view.earlier_pages
    ));
    let shared = use_memo((host.session_id(), usage), |_| {
        share(usage, &memory, &scroll, &change)
    });
    use_host_value(host, |host| host.ui().explanation().map(|path| path.entry));
    let offers_why = (props.offers_why || !usage.is_guided()) && host.allows_explanations();
    let transcript = TranscriptView {
        pane,
        shared: &shared,
        console: &console,
        view: &view,
        shells: &scope.shells,
        jobs: &scope.jobs,
        clients,
        shows_later: !scope.is_guided,
        offers_why,
        offers_captions: host.allows_captions(),
        offers_what_if: !usage.is_guided() && host.allows_what_if(),
        find: (term, found),
        local_lines: scope.local_lines(),
        introduction: props
            .introduction
            .as_ref()
            .filter(|_| scope.job().is_none()),
        just_appeared,
    };
    let has_remarks =
        props.introduction.is_some() || host.read(|session| !session.captions().is_empty());
    let is_empty = scope.is_empty(&console) && !has_remarks && !host.has_demonstration();
    let shows_welcome = is_empty && !scope.is_guided;
    let parts = Parts {
        props,
        pane,
        scope,
        clients,
        change: &change,
    };
    let (is_enlarged, head) = head::use_head(parts);
    let input = input::use_input(
        parts,
        &target,
        memory,
        &show_latest,
        console.next_id,
        shows_welcome,
    );
    html! {
        <section class="panel terminal console" aria-label={words.console().region} data-testid="terminal" data-usage={usage.as_str()} data-guide={props.guide}
            data-enlarged={is_enlarged.then_some("true")} data-empty={is_empty.then_some("true")} onkeydown={find_shortcut_handler(&on_find)}>
            { head }
            { find_bar }
            <div class="shell" id="shell-panel" role="group" aria-label={words.console().transcript} tabindex="0" ref={scroller.clone()} onscroll={scroll.on_scroll()}
                data-running={(target.state == ShellState::Running).then_some("true")}>
                <div ref={content}>
                    { transcript.render() }
                    { footer::render_unfinished_command(pane, &target.shell) }
                    { props.notice.clone() }
                    if shows_welcome && usage == Usage::Playground { { render_playground_welcome(host, &target.shell, words) } }
                    else if shows_welcome { { render_named_shell_welcome(host, &target.shell, words) } }
                </div>
            </div>
            { scroll.render_scroll_to_end_button(scroll_input.next_id, words) }
            { input }
        </section>
    }
}
