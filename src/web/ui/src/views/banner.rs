//! The message and buttons that the status area shows while the user is viewing the past.

use yew::prelude::*;

use session::{Seek, commands::format_fault};
use ui_base::{
    components::{Button, Variant},
    drawing::{
        formatting::format_precise_time,
        icon::{Glyph, icon},
    },
    i18n::Strings,
};
use ui_host::host::{DeferredAction, Host, Input, Session};
use units::Micros;

/// Returns the message that says how far in the past the view is, and what acting there does.
pub(crate) fn past_time_message(span: Micros, branch: &str, strings: &'static Strings) -> String {
    (strings.banner.before_now)(&format_precise_time(span), branch)
}

/// Returns the action that the user attempted in the past, as command text.
fn deferred_action_as_command_text(host: &Host, offer: &DeferredAction) -> String {
    match offer {
        DeferredAction::Lines { lines, .. } => lines.join("; "),
        DeferredAction::Input(Input::Fault(fault)) => {
            let members = host.read(Session::cluster).members;
            let names: Vec<String> = members.into_iter().map(|member| member.name).collect();
            format_fault(fault, &names)
        }
        DeferredAction::Input(Input::Submit { line, .. }) => line.clone(),
        DeferredAction::Input(_) => String::new(),
    }
}

/// Renders the button that starts a new timeline branch at the past moment being viewed. If the
/// user attempted an action at that moment, the button also runs the action.
fn render_fork_button(host: &Host, strings: &'static Strings) -> Html {
    let strings = &strings.banner;
    let fork_host = host.clone();
    if let Some(offer) = host.deferred_action() {
        let accept = Callback::from(move |_: MouseEvent| fork_host.fork_and_run_deferred());
        return html! {
            <button type="button" class="button button--primary" key="offer"
                id="offer" onclick={accept}>
                { icon(Glyph::Fork) }{ (strings.fork_and_run)(&deferred_action_as_command_text(host, &offer)) }
                <kbd aria-hidden="true">{ "Enter" }</kbd>
            </button>
        };
    }
    let fork = Callback::from(move |_: MouseEvent| fork_host.fork());
    html! {
        <Button variant={Variant::Primary} key="fork" onclick={fork}>
            { icon(Glyph::Fork) }{ strings.fork }
        </Button>
    }
}

/// Renders the buttons that fork from the past and return to the present.
pub(crate) fn render_fork_and_return_buttons(host: &Host, strings: &'static Strings) -> Html {
    let back = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.seek(Seek::Now))
    };
    html! {
        <>
            { render_fork_button(host, strings) }
            <Button key="back" onclick={back}>
                { strings.banner.back }<kbd aria-hidden="true">{ "Esc" }</kbd>
            </Button>
        </>
    }
}
