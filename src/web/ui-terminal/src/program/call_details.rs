//! The details of one etcd call in a Go program: its clientv3 interface, `Op`, endpoints, gRPC
//! message, log entry, revision and response.

use yew::prelude::*;

use crate::{
    i18n::{TerminalStrings as _, program::Program},
    requests::render_clientv3_op,
};
use session::view::{GoCall, GoCallDetail};
use ui_base::i18n::Strings;
use ui_host::{
    PanelProps,
    follow::{Subject, reveal_in_panel},
};

/// Renders one titled row of a call's details.
fn render_detail_row(title: &'static str, content: Html) -> Html {
    html! { <><dt>{ title }</dt><dd lang="en">{ content }</dd></> }
}

/// Renders a call's details layer by layer, from the clientv3 interface to the response.
pub(super) fn render_call_details(
    pane: &PanelProps,
    run: u64,
    call: &GoCall,
    on_why: Option<Callback<MouseEvent>>,
) -> Html {
    let Some(details) = pane
        .host
        .read(|host| host.go_call_details(run, call.number))
    else {
        return Html::default();
    };
    let strings: &Program = pane.words.program();
    let (interface, declared) = &details.interface;
    html! {
        <dl class="beneath" data-testid="beneath">
            if let Some((from, newest)) = call.stale {
                { render_detail_row(strings.stale_label, html! {
                    <span class="stale">{ (strings.why_stale)(from, newest) }</span>
                }) }
            }
            if !interface.is_empty() {
                { render_detail_row(strings.interface, html! {
                    <><b>{ format!("clientv3.{interface}") }</b>{ " " }<code>{ declared }</code></>
                }) }
            }
            if !details.op.is_empty() { { render_detail_row(strings.op, render_clientv3_op(&details.op, "")) } }
            { render_detail_row(strings.endpoint, render_endpoints(&details, pane.words)) }
            { render_detail_row(strings.message, html! {
                <><b>{ &details.message.0 }</b>{ " " }<code>{ &details.message.1 }</code></>
            }) }
            if let Some((index, term)) = call.entry {
                { render_detail_row(strings.entry, render_trace_target_button(pane, Subject::Entry(index, term), index.to_string())) }
            }
            if let Some(revision) = call.revision {
                { render_detail_row(strings.revision, render_revision_link(pane, call, revision)) }
            }
            { render_detail_row(strings.response, match &details.answer {
                None => html! { <span class="muted">{ strings.no_response_yet }</span> },
                Some(Ok(text)) => html! { <code>{ text }</code> },
                Some(Err(error)) => html! { <code class="refused">{ error }</code> },
            }) }
            if let Some(onclick) = on_why {
                <dt>{ pane.words.explanations().region }</dt><dd><button type="button" class="sequence__cause" {onclick}>{ pane.words.explanations().why }</button></dd>
            }
        </dl>
    }
}

/// Renders the client's endpoints, the member that received the call, and the number of attempts if
/// it was retried.
fn render_endpoints(details: &GoCallDetail, strings: &'static Strings) -> Html {
    let texts = strings.program();
    html! {
        <>
            <code>{ details.endpoints.join(", ") }</code>
            if let Some(member) = &details.member { { " → " }<b>{ member }</b> }
            if details.tries > 1 {
                { " " }<span class="refused">{ (texts.attempts)(details.tries) }</span>
            }
        </>
    }
}

/// Renders a button that selects `target` and shows the panel for it.
fn render_trace_target_button(pane: &PanelProps, target: Subject, name: String) -> Html {
    let (host, choose) = (pane.host.clone(), pane.follow.select.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        choose.emit(Some(target.clone()));
        reveal_in_panel(&host, &target);
    });
    html! { <button type="button" class="tag" {onclick}>{ name }</button> }
}

fn render_revision_link(pane: &PanelProps, call: &GoCall, revision: u64) -> Html {
    let entry = call.entry.map(|(index, term)| Subject::Entry(index, term));
    let target = Subject::trace_target(entry.as_ref());
    let trace = pane.host.read(|session| session.request_trace(&target));
    let name = format!("rev {revision}");
    match trace.changes.into_iter().next() {
        Some(change) => render_trace_target_button(pane, Subject::of_change(change), name),
        None => html! { <span class="tag">{ name }</span> },
    }
}
