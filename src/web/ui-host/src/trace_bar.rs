//! The breadcrumb bar that shows the effects of the selected request, such as
//! `put hello › #28 › r14 › 1 watch event`. Each step links to its panel.

use yew::prelude::*;

use crate::{
    PanelProps,
    follow::{RequestTrace, SharedSelection, Subject},
    host::Host,
    i18n::HostStrings as _,
};
use session::view::RecordKind;
use ui_base::{
    command::{InspectorTab, LayoutCommand, SidePanel, UiCommand},
    components::IconButton,
    drawing::{
        formatting::{format_seconds, short_command_label},
        icon::Glyph,
        lookup,
    },
    i18n::Strings,
    platform::{announce::Announcement, browser},
};

/// Returns a short label for the selected command, log entry, revision or lease.
fn selected_item_label(target: &Subject, follow: &SharedSelection, strings: &Strings) -> String {
    if let Some(traced_command) = &follow.trace.command {
        return short_command_label(&traced_command.text);
    }
    match target {
        Subject::Entry(index, _) => index.to_string(),
        Subject::Key { .. } => follow
            .change
            .as_ref()
            .map(|(_, at)| at.to_string())
            .unwrap_or_default(),
        Subject::Lease(lease) => (strings.follow().lease)(&lookup::abbreviate_lease_id(*lease, 8)),
        _ => String::new(),
    }
}

/// Returns the breadcrumbs of a request trace as pairs of label and link target. A breadcrumb
/// without a target is plain text.
pub fn breadcrumbs(
    target: &Subject,
    trace: &RequestTrace,
    strings: &Strings,
) -> Vec<(String, Option<Subject>)> {
    let mut links = Vec::new();
    let revoked = trace.kind == Some(RecordKind::LeaseRevoke);
    if let Some(traced_command) = &trace.command {
        let (shell, line) = (traced_command.shell.clone(), traced_command.line);
        links.push((
            short_command_label(&traced_command.text),
            Some(Subject::Line { shell, line }),
        ));
    } else if revoked {
        links.push((strings.follow().lease_expired.to_owned(), None));
    }
    if let Some((index, term)) = trace.entry {
        links.push((
            (strings.follow().entry)(index.0),
            Some(Subject::Entry(index, term)),
        ));
    }
    if let Some(main) = trace.revision {
        let changes = || trace.changes.iter().cloned().map(Subject::of_change);
        let to = changes()
            .find(|change| change == target)
            .or(changes().next());
        links.push((format!("rev {main}"), to));
    }
    let granted = trace.kind == Some(RecordKind::LeaseGrant);
    if let Some(lease) = trace.lease
        && (granted || revoked || matches!(target, Subject::Lease(_)))
    {
        let name = (strings.follow().lease)(&lookup::abbreviate_lease_id(lease, 8));
        links.push((name, Some(Subject::Lease(lease))));
    }
    let sent = trace.events.len().max(trace.sent as usize);
    if sent > 0 {
        links.push((
            (strings.follow().events)(sent),
            next_watch_event(target, trace),
        ));
    }
    links
}

/// Returns the index of a transcript line among the trace's watch events, if it is one of them.
fn watch_event_index(target: &Subject, trace: &RequestTrace) -> Option<usize> {
    let Subject::Line { shell, line } = target else {
        return None;
    };
    let mut events = trace.events.iter();
    events.position(|(event_shell, event_line)| event_line == line && event_shell == shell)
}

/// Returns the request's next watch event after the selected one, wrapping around to the first.
fn next_watch_event(target: &Subject, trace: &RequestTrace) -> Option<Subject> {
    let next = watch_event_index(target, trace).map_or(0, |index| (index + 1) % trace.events.len());
    let (shell, line) = trace.events.get(next)?.clone();
    Some(Subject::Line { shell, line })
}

/// Switches to the tab that shows an item and scrolls the item into view.
pub fn reveal_in_panel(host: &Host, target: &Subject) {
    match target {
        Subject::Line { shell, line } => {
            host.dispatch(UiCommand::ShowShell(None));
            browser::reveal_when_rendered(browser::attribute_selector(
                "data-line",
                &format!("{shell}/{line}"),
            ));
        }
        Subject::Entry(index, term) => {
            let (index, term) = (index.0, term.0);
            let entry = format!("[data-index=\"{index}\"][data-of=\"{term}\"]");
            host.dispatch(LayoutCommand::ShowMessages(true));
            host.dispatch(LayoutCommand::ShowSide(SidePanel::Logs));
            browser::reveal_when_rendered(format!(".log {entry}"));
        }
        Subject::Key { .. } => {
            host.dispatch(LayoutCommand::SelectTab(InspectorTab::Revisions));
            browser::reveal_when_rendered(".inspector .store-body".to_owned());
        }
        Subject::Lease(id) => {
            host.dispatch(LayoutCommand::SelectTab(InspectorTab::Leases));
            browser::reveal_when_rendered(format!("[data-testid=\"lease-{id}\"]"));
        }
        Subject::Revision(_) | Subject::Prefix(_) | Subject::Watch { .. } | Subject::Member(_) => {}
    }
}

fn render_breadcrumb(
    pane: &PanelProps,
    target: &Subject,
    (name, to): (String, Option<Subject>),
) -> Html {
    let Some(to) = to else {
        return html! { <li><span>{ name }</span></li> };
    };
    let trace = &*pane.follow.trace;
    let both =
        watch_event_index(&to, trace).is_some() && watch_event_index(target, trace).is_some();
    let current = both || to == *target;
    let (host, choose) = (pane.host.clone(), pane.follow.select.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        choose.emit(Some(to.clone()));
        reveal_in_panel(&host, &to);
    });
    html! {
        <li>
            <button type="button" {onclick} aria-current={current.then_some("true")}>
                { name }
            </button>
        </li>
    }
}

/// Describes what the traced request is waiting for, or else its outcome.
pub(crate) fn trace_status(trace: &RequestTrace, strings: &Strings) -> String {
    if let Some(waiting) = &trace.waiting {
        return strings.language.localize(waiting);
    }
    if let Some(fate) = &trace.fate {
        let text = format!(
            "{} {}",
            (strings.write_outcome.summary)(&fate.outcome),
            (strings.write_outcome.explanation)(fate)
        );
        return text.replace('`', "");
    }
    let applied = trace
        .applied
        .map(|at| (strings.follow().applied)(&format_seconds(at)));
    applied.unwrap_or_default()
}

fn render_history_button(
    pane: &PanelProps,
    command: UiCommand,
    to: Option<&Subject>,
    title: &'static str,
    symbol: &'static str,
) -> Html {
    let (host, destination) = (pane.host.clone(), to.cloned());
    let onclick = Callback::from(move |_: MouseEvent| {
        host.dispatch(command.clone());
        if let Some(destination) = &destination {
            reveal_in_panel(&host, destination);
        }
    });
    html! {
        <button type="button" class="icon-button" aria-label={title} title={title} aria-description=""
            disabled={to.is_none_or(|to| pane.follow.is_traced(to))} {onclick}>
            <span aria-hidden="true">{ symbol }</span>
        </button>
    }
}

fn render_trace(pane: &PanelProps, target: &Subject, name: &str) -> Html {
    let (strings, follow) = (pane.words.follow(), &pane.follow);
    let links = breadcrumbs(target, &follow.trace, pane.words);
    html! {
        <div class="thread">
            { render_history_button(pane, UiCommand::SelectPrevious, follow.back.as_ref(), strings.back, "‹") }
            { render_history_button(pane, UiCommand::SelectNext, follow.forward.as_ref(), strings.forward, "›") }
            <nav aria-label={strings.following}>
                <span class="muted">{ strings.following }</span>
                <ol>
                    if links.is_empty() {
                        if !name.is_empty() {
                            <li><span>{ name }</span></li>
                        }
                        <li><span>{ strings.does_not_exist }</span></li>
                    }
                    { for links.into_iter().map(|part| render_breadcrumb(pane, target, part)) }
                </ol>
            </nav>
            <p data-waits={follow.trace.waiting.is_some().to_string()}
                data-testid="thread-why">{ trace_status(&follow.trace, pane.words) }</p>
            <IconButton icon={Glyph::Cross} label={strings.stop} onclick={follow.select.reform(|_| None)} />
        </div>
    }
}

/// Renders the breadcrumb bar and its screen reader announcement. The bar appears below the
/// console while the details are closed.
pub fn trace_bar(pane: &PanelProps) -> Html {
    let (follow, trace) = (&pane.follow, &pane.follow.trace);
    let parts = follow.traced.as_ref().map(|target| {
        let name = selected_item_label(target, follow, pane.words);
        let entry = trace.entry.map(|entry| entry.0.0);
        let status = (pane.words.follow().status)(&name, entry, trace.revision);
        (render_trace(pane, target, &name), status)
    });
    let (bar, status) = parts.unwrap_or_default();
    html! { <>{ bar }<Announcement text={status} /></> }
}
