//! The buttons that jump to the next commit, election or lease expiry. In the past they seek to the
//! recorded event. In the present they fast-forward the simulation to it.

use yew::prelude::*;

use session::view::{HeapNode, Landmark};
use ui_base::{
    command::UiCommand,
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::{Goal, Host, Session};

/// The state that the jump buttons need, read once for all of them.
struct JumpContext<'a> {
    host: &'a Host,
    is_past: bool,
    /// Whether the leader has a quorum.
    has_quorum: bool,
    /// The lease that expires first. `None` if there is none or the user is viewing the past.
    next_expiry: Option<HeapNode>,
}

/// Renders the button that jumps to the next event of one kind.
fn render_jump_button(
    context: &JumpContext<'_>,
    strings: &'static Strings,
    kind: Landmark,
) -> Html {
    let strings = &strings.bar;
    let (short, name, disabled_reason, glyph) = match kind {
        Landmark::Commit => (
            strings.commit,
            strings.next_commit,
            strings.no_commit,
            Glyph::Check,
        ),
        Landmark::Election => (
            strings.election,
            strings.next_election,
            if context.has_quorum {
                strings.no_election
            } else {
                strings.no_quorum
            },
            Glyph::Diamond,
        ),
        Landmark::Expiry | Landmark::Fault | Landmark::Command => (
            strings.expiry,
            strings.next_expiry,
            strings.no_expiry,
            Glyph::Clock,
        ),
    };
    let is_past = context.is_past;
    let goal = if is_past {
        None
    } else {
        context.host.jump_goal(kind, context.next_expiry)
    };
    let is_disabled = !is_past && goal.is_none();
    let title = match &goal {
        Some((Goal::Vote, _)) => strings.before_vote,
        Some((Goal::Leader, _)) => strings.after_vote,
        None if is_disabled => disabled_reason,
        _ => name,
    };
    let is_election_pending = matches!(goal, Some((Goal::Vote | Goal::Leader, _)));
    let command = UiCommand::JumpToNext(kind);
    html! {
        // The title serves as the accessible name, unless it holds a longer explanation.
        <button type="button" class="button button--quiet" aria-label={(title != name).then_some(name)}
            aria-keyshortcuts={command.shortcut()} {title} aria-disabled={is_disabled.to_string()}
            data-coming={is_election_pending.then_some("true")} onclick={context.host.on_click(command.clone())}>
            { icon(glyph) }<span aria-hidden="true">{ short }</span>
        </button>
    }
}

/// Renders the buttons that jump to the next commit, election and lease expiry.
pub(crate) fn render_jump_buttons(host: &Host, strings: &'static Strings) -> Html {
    let is_past = host.read(Session::is_in_past);
    let context = JumpContext {
        host,
        is_past,
        has_quorum: host.read(Session::health).quorum,
        next_expiry: if is_past { None } else { host.next_expiry() },
    };
    let kinds = [Landmark::Commit, Landmark::Election, Landmark::Expiry];
    html! {
        <div class="time-bar__jumps" role="group" aria-label={strings.bar.jump}>
            { for kinds.into_iter().map(|landmark| render_jump_button(&context, strings, landmark)) }
        </div>
    }
}
