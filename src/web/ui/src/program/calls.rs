//! The calls of a program, each with the line that made it and what came of it.

use std::rc::Rc;

use yew::prelude::*;

use super::beneath::beneath;
use crate::Pane;
use session::view::{CallEnd, GoCall, GoRun};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub pane: Pane,
    pub run: Rc<GoRun>,
}

/// The calls, and what lies beneath the chosen one; where there is room, beneath the last one until
/// one is chosen.
#[component]
pub(super) fn Calls(props: &Props) -> Html {
    let chosen = use_state_eq(|| None::<(u64, u32)>);
    let Props { pane, run } = props;
    let words = &pane.words.program;
    let picked = chosen.filter(|(of, _)| *of == run.run);
    let picked = picked.map(|(_, number)| number);
    let last = run.calls.last().map(|call| call.number);
    let Some(number) = picked.or(last) else {
        return html! { <p class="hint program-none">{ words.no_calls }</p> };
    };
    let one = |call: &GoCall| {
        let place = (run.run, call.number);
        let chosen = chosen.setter();
        let next = (picked != Some(call.number)).then_some(place);
        let onclick = Callback::from(move |_: MouseEvent| chosen.set(next));
        let end = match &call.end {
            CallEnd::Waits => html! { <span class="dim">{ words.waits }</span> },
            CallEnd::Refused(_) => html! { <span class="refused">{ words.failed }</span> },
            CallEnd::Answered => Html::default(),
        };
        html! {
            <li key={call.number}>
                <button type="button" {onclick}
                    aria-pressed={(call.number == number).to_string()}>
                    <span class="program-line">{ call.line }</span>
                    <code lang="en">{ &call.text }</code>
                    { end }
                    if let Some((from, _)) = call.stale {
                        <span class="stale">{ (words.stale)(from) }</span>
                    }
                    if let Some((index, _)) = call.entry {
                        <span class="tag">{ index.to_string() }</span>
                    }
                    if let Some(revision) = call.revision {
                        <span class="tag">{ format!("r{revision}") }</span>
                    }
                </button>
            </li>
        }
    };
    let call = run.calls.iter().find(|call| call.number == number);
    html! {
        <section class="program-calls" aria-label={words.calls}
            data-chosen={picked.is_some().to_string()}>
            <ol>{ for run.calls.iter().rev().map(one) }</ol>
            if let Some(call) = call { { beneath(pane, run.run, call) } }
        </section>
    }
}
