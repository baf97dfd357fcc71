//! The Request tab. It explains the request that the selected command sent, and shows it as an etcdctl
//! command, Go code, a gRPC message and a curl command, followed by the response's fields. If no
//! command is selected, the tab shows the most recent request.
//!
//! The texts come from the session. This module only lays them out and copies them.

mod forms;
mod response;

use yew::prelude::*;

use crate::{
    explanations::{RequestExplanation, render_protocol_switch},
    i18n::TerminalStrings as _,
};
use forms::RequestForms;
pub use forms::render_clientv3_op;
use response::render_response;
use ui_base::drawing::pieces::IncrementalChildren;
use ui_host::{PanelProps, follow::Subject, host::use_host_value};

/// The inspector tab that shows a request, its path through the cluster and its response.
#[component]
pub fn Requests(pane: &PanelProps) -> Html {
    let chosen = use_state_eq(|| 0_usize);
    let shows_protocol = use_host_value(&pane.host, |host| host.ui().shows_protocol());
    let strings = pane.words;
    let target = Subject::trace_target(pane.follow.traced.as_ref());
    let requests = pane.host.read(|session| session.requests(&target));
    let has_selection = pane.follow.traced.is_some();
    let call_index = (*chosen).min(requests.calls.len().saturating_sub(1));
    let Some(call) = requests.calls.get(call_index) else {
        let hint = if has_selection {
            strings.requests().unknown
        } else {
            strings.requests().none
        };
        return html! { <p class="text-caption">{ hint }</p> };
    };
    let call_button = |number: usize| {
        let chosen = chosen.setter();
        let onclick = Callback::from(move |_: MouseEvent| chosen.set(number));
        html! {
            <button class="button button--quiet" type="button" aria-pressed={(number == call_index).to_string()} {onclick}>{ number + 1 }</button>
        }
    };
    html! {
        <div class="requests">
            <p class="requests-of">
                <code lang="en">{ &requests.command }</code>
                if !has_selection { <span class="muted">{ strings.requests().last }</span> }
                <span class="grow" />
                { render_protocol_switch(&pane.host, strings) }
            </p>
            if requests.calls.len() > 1 {
                <div class="why-whose" role="group" aria-label={strings.requests().calls}>
                    { for (0..requests.calls.len()).map(call_button) }
                </div>
            }
            <IncrementalChildren>
                <RequestExplanation host={pane.host.clone()} of={call.key} words={strings} {shows_protocol} />
                <RequestForms call={call.clone()} words={strings} />
                { render_response(call, strings) }
            </IncrementalChildren>
        </div>
    }
}
