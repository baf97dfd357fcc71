//! Shows a request as an etcdctl command, Go code, a gRPC message and a curl command, followed by the
//! response's fields.
//!
//! The texts come from the session. This module only lays them out and copies them.

mod forms;
mod response;

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use forms::RequestForms;
pub use forms::render_clientv3_op;
use response::render_response;
use session::view::RequestKey;
use ui_host::PanelProps;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub pane: PanelProps,
    pub of: RequestKey,
}

/// The end of a request's explanation. It is folded until the user asks for it.
#[component]
pub(crate) fn Notations(Props { pane, of }: &Props) -> Html {
    let (is_open, words) = (use_state_eq(|| false), pane.words);
    let call = is_open.then(|| pane.host.read(|session| session.request_detail(*of)));
    html! {
        <details class="requests">
            <summary onclick={move |_| is_open.set(true)}>{ words.requests().notations }</summary>
            // Without a placeholder, Yew would replace the summary during its click.
            { call.map(|call| match call {
                Some(call) => html! { <><RequestForms call={call.clone()} {words} />{ render_response(&call, words) }</> },
                None => html! { <p class="text-caption">{ words.requests().unknown }</p> },
            }).unwrap_or_default() }
        </details>
    }
}
