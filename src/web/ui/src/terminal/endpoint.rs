//! The endpoint of a shell: one of the members' client addresses.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::{
    host::{Action, Host, Session},
    i18n::Words,
};
use session::view::Shell;

/// Lets the list say what the shell has: a browser keeps the last choice made there, also one that
/// was refused.
#[hook]
pub(super) fn use_picker(shell: Option<&Shell>) -> NodeRef {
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

/// A member's name and port, so that the picker shows both whole; all listen on one address.
fn label(name: &str, client: &str) -> String {
    let port = client.rsplit(':').next().unwrap_or(client);
    format!("{name} :{port}")
}

/// The picker; its element keeps what was chosen in it.
pub(super) fn endpoint(
    host: &Host,
    shell: &Shell,
    picker: &NodeRef,
    words: &'static Words,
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
    let known = members.iter().any(|member| member.client == shell.endpoint);
    html! {
        <select key={shell.name.clone()} ref={picker.clone()} class="endpoint"
            aria-label={words.terminal.endpoint} data-testid="endpoint" onchange={choose}>
            if !known {
                <option value={shell.endpoint.clone()} selected=true>{ &shell.endpoint }</option>
            }
            { for members.iter().map(|member| html! {
                <option key={member.client.clone()} value={member.client.clone()}
                    selected={member.client == shell.endpoint}>
                    { label(&member.name, &member.client) }
                </option>
            }) }
        </select>
    }
}
