//! The drop-down that sets a shell's endpoint to one member's client address, or to all of them.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::{ALL_MEMBERS, view::Shell};
use ui_base::i18n::Strings;
use ui_host::host::{Host, Input};

fn chosen_value(host: &Host, shell: &Shell) -> String {
    match host.will_use_all_members(&shell.name) {
        true => ALL_MEMBERS.to_owned(),
        false => shell.endpoint.clone(),
    }
}

/// Resets the `<select>` to the shell's endpoint after every render. Otherwise the browser would
/// keep showing the user's last choice, even a rejected one.
#[hook]
pub(super) fn use_endpoint_picker(host: &Host, shell: Option<&Shell>) -> NodeRef {
    let picker = use_node_ref();
    let endpoint = shell.map_or_else(String::new, |shell| chosen_value(host, shell));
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
    let (members, chosen) = (&host.cluster().members, chosen_value(host, shell));
    let choose = {
        let (host, shell) = (host.clone(), shell.name.clone());
        Callback::from(move |event: Event| {
            let picker: HtmlSelectElement = event.target_unchecked_into();
            let endpoint = picker.value();
            host.apply(Input::Endpoint {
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
    if members.len() > 1 || chosen == ALL_MEMBERS {
        options.push((
            ALL_MEMBERS.to_owned(),
            strings.terminal().all_endpoints.to_owned(),
        ));
    }
    if options.iter().all(|(value, _)| *value != chosen) {
        options.insert(0, (chosen.clone(), chosen.clone()));
    }
    html! {
        <select key={shell.name.clone()} ref={picker.clone()} class="endpoint"
            aria-label={strings.terminal().endpoint} title={strings.terminal().endpoint_help} data-testid="endpoint" onchange={choose}>
            { for options.into_iter().map(|(value, label)| html! {
                <option key={value.clone()} selected={value == chosen} value={value.clone()}>{ label }</option>
            }) }
        </select>
    }
}
