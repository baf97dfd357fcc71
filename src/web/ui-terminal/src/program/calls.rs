//! The list of a Go program's etcd calls, each with its source line and outcome.

use std::rc::Rc;

use yew::prelude::*;

use super::{call_details::render_call_details, code::CallClick};
use crate::i18n::TerminalStrings as _;
use session::view::{CallStatus, GoCall, GoRun};
use ui_host::PanelProps;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CallsProps {
    pub pane: PanelProps,
    pub run: Rc<GoRun>,
    /// The number of the call whose details are shown.
    pub chosen: u32,
    pub offers_why: bool,
    pub on_click: Callback<CallClick>,
}

/// Lists a run's etcd calls, newest first, with the details of the chosen one.
#[component]
pub(super) fn Calls(
    CallsProps {
        pane,
        run,
        chosen,
        offers_why,
        on_click,
    }: &CallsProps,
) -> Html {
    let (strings, number) = (pane.words.program(), *chosen);
    use_effect_with(number, |_| {
        ui_base::platform::browser::scroll_within_panel(".program-calls [aria-pressed=true]");
    });
    let render_call = |call: &GoCall| {
        let own = call.number;
        let onclick = on_click.reform(move |_: MouseEvent| CallClick::Details(own));
        let end = match &call.end {
            CallStatus::Waits => html! { <span class="muted">{ strings.no_response_yet }</span> },
            CallStatus::Refused(_) => html! { <span class="refused">{ strings.failed }</span> },
            CallStatus::Answered => Html::default(),
        };
        html! {
            <li key={call.number}>
                <button type="button" {onclick}
                    aria-pressed={(call.number == number).to_string()}>
                    <span class="program-line">{ call.line }</span>
                    <code lang="en" title={call.text.clone()}>{ &call.text }</code>
                    { end }
                    if let Some((from, _)) = call.stale {
                        <span class="stale">{ (strings.stale)(from) }</span>
                    }
                    if let Some((index, _)) = call.entry {
                        <span class="tag">{ index.to_string() }</span>
                    }
                    if let Some(revision) = call.revision {
                        <span class="tag">{ format!("rev {revision}") }</span>
                    }
                </button>
            </li>
        }
    };
    let call = run.calls.iter().find(|call| call.number == number);
    html! {
        <section class="program-calls" aria-label={strings.calls}>
            <ol>{ for run.calls.iter().rev().map(render_call) }</ol>
            if let Some(call) = call { { render_call_details(pane, run.run, call, offers_why.then(|| on_click.reform(move |_| CallClick::Why(number)))) } }
        </section>
    }
}
