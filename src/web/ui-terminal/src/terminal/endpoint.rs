//! The drop-down that sets a shell's endpoint to one member's client address, or to all of them.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::view::Shell;
use ui_base::i18n::Strings;
use ui_host::host::{Action, Host, Session};

/// Resets the `<select>` to the shell's endpoint after every render. Otherwise the browser would
/// keep showing the user's last choice, even a rejected one.
#[hook]
pub(super) fn use_endpoint_picker(shell: Option<&Shell>) -> NodeRef {
    let picker = use_node_ref();
    let endpoint = shell.map_or_else(String::new, |shell| shell.endpoint.clone());
    let element = picker.clone();
    use_effect(move || {
        if let Some(cast) = element.cast::<HtmlSelectElement>() {
            cast.set_value(&endpoint);
        }
    });
    picker
}

/// Formats a member as its name and port, which is short enough to fit the picker. All members
/// listen on the same host.
fn endpoint_label(name: &str, client: &str) -> String {
    let port = client.rsplit(':').next().unwrap_or(client);
    format!("{name} :{port}")
}

/// Renders the endpoint drop-down. `picker` comes from `use_endpoint_picker`, which keeps the
/// selection in sync.
pub(super) fn render_endpoint_picker(
    host: &Host,
    shell: &Shell,
    picker: &NodeRef,
    strings: &'static Strings,
) -> Html {
    let members = host.read(Session::cluster).members;
    let choose = {
        let (host, shell) = (host.clone(), shell.name.clone());
        Callback::from(move |event: Event| {
            let picker: HtmlSelectElement = event.target_unchecked_into();
            let endpoint = picker.value();
            host.apply(Action::Endpoint {
                shell: shell.clone(),
                endpoint,
            });
        })
    };
    let mut options: Vec<_> = members
        .iter()
        .map(|member| {
            (
                member.client.clone(),
                endpoint_label(&member.name, &member.client),
            )
        })
        .collect();
    if members.len() > 1 {
        let all: Vec<_> = members
            .iter()
            .map(|member| member.client.as_str())
            .collect();
        options.push((all.join(","), strings.terminal().all_endpoints.to_owned()));
    }
    if options.iter().all(|(value, _)| *value != shell.endpoint) {
        options.insert(0, (shell.endpoint.clone(), shell.endpoint.clone()));
    }
    html! {
        <select key={shell.name.clone()} ref={picker.clone()} class="endpoint"
            aria-label={strings.terminal().endpoint} data-testid="endpoint" onchange={choose}>
            { for options.into_iter().map(|(value, label)| html! {
                <option key={value.clone()} selected={value == shell.endpoint} value={value.clone()}>{ label }</option>
            }) }
        </select>
    }
}
