//! The notice about external clients, which are real programs connected through `etcdscope-serve`.
//! It reports calls blocked by a paused clock, connections ended by a rewind, a session that has
//! grown too large, and a lost connection to the local server.

use yew::prelude::*;

use ui_base::{
    components::Button,
    drawing::lookup::abbreviate_lease_id,
    i18n::Strings,
    platform::{announce::Announcement, browser},
};
use ui_host::{
    host::{ExternalClientStatus, Host, ServerStatus},
    i18n::{
        HostStrings as _,
        external_clients::{ExternalClientStrings, SizeWarning},
    },
};

fn status_message(
    programs: &ExternalClientStatus,
    strings: &ExternalClientStrings,
) -> Option<String> {
    if programs.size_warning == SizeWarning::RecordingFull {
        return Some(strings.recording_full.to_owned());
    }
    if programs.size_warning != SizeWarning::Nothing {
        return Some(strings.link_nearly_full.to_owned());
    }
    match (programs.server_status, &programs.pause_impact) {
        (ServerStatus::Stopped, _) => Some(strings.server_stopped.to_owned()),
        (ServerStatus::ConnectedElsewhere, _) => Some(strings.connected_elsewhere.to_owned()),
        (ServerStatus::ConnectedHere, Some(blocked)) => {
            let mut text = (strings.paused)(blocked.pending_calls);
            if let Some((lease, seconds)) = blocked.next_lease_timeout {
                text.push_str(&(strings.lease_timeout)(
                    &abbreviate_lease_id(lease, 8),
                    seconds,
                ));
            }
            Some(text)
        }
        (ServerStatus::ConnectedHere, None) => programs
            .disconnected_by_rewind
            .then(|| strings.disconnected_by_rewind.to_owned()),
        (ServerStatus::None, _) => None,
    }
}

/// Renders the status notice about real programs connected through `etcdscope-serve`. One-time
/// messages have a dismiss button.
pub fn render_external_clients_notice(host: &Host, strings: &'static Strings) -> Html {
    let programs = host.external_client_status();
    let Some(text) = status_message(&programs, strings.external_clients()) else {
        return Html::default();
    };
    let is_too_large = programs.size_warning != SizeWarning::Nothing;
    let dismiss_host = host.clone();
    let onclick =
        Callback::from(move |_: MouseEvent| dismiss_host.dismiss_external_client_notice());
    let save_host = host.clone();
    let save = Callback::from(move |event: MouseEvent| {
        browser::download_text_on_click(
            &event,
            &save_host.read(|session| session.without_passwords().script()),
        );
    });
    // The seconds are only displayed, so that screen readers don't announce every change.
    let announcement = match &programs.pause_impact {
        Some(blocked) if !is_too_large => {
            (strings.external_clients().paused)(blocked.pending_calls)
        }
        _ => text.clone(),
    };
    html! {
        <div class="notice-bar" data-testid="outside" data-shown="true">
            <p role="status" aria-live="off">{ text }<Announcement text={announcement} /></p>
            if is_too_large {
                <a class="button" href="#" download="etcdscope.txt" onclick={save}>
                    { strings.external_clients().save }
                </a>
            }
            if is_too_large || (programs.disconnected_by_rewind && programs.pause_impact.is_none()) {
                <Button {onclick}>{ strings.external_clients().dismiss }</Button>
            }
        </div>
    }
}
