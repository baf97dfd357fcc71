//! What lies beneath one call: interface, `Op`, endpoints, gRPC message, entry, revision, answer.

use yew::prelude::*;

use crate::{
    Pane,
    follow::Thing,
    i18n::{Words, program::Program},
    requests::op,
    thread,
};
use session::view::{Beneath, GoCall};

/// One of its layers.
fn layer(title: &'static str, content: Html) -> Html {
    html! { <><dt>{ title }</dt><dd lang="en">{ content }</dd></> }
}

/// All layers of a call, from the visitor's line to the answer.
pub(super) fn beneath(pane: &Pane, run: u64, call: &GoCall) -> Html {
    let Some(beneath) = pane.host.read(|host| host.beneath(run, call.number)) else {
        return Html::default();
    };
    let texts: &Program = &pane.words.program;
    let (interface, declared) = &beneath.interface;
    html! {
        <dl class="beneath" data-testid="beneath">
            if let Some((from, newest)) = call.stale {
                { layer(texts.old, html! {
                    <span class="stale">{ (texts.why_stale)(from, newest) }</span>
                }) }
            }
            if !interface.is_empty() {
                { layer(texts.interface, html! {
                    <><b>{ format!("clientv3.{interface}") }</b>{ " " }<code>{ declared }</code></>
                }) }
            }
            if !beneath.op.is_empty() { { layer(texts.op, op(&beneath.op, "")) } }
            { layer(texts.endpoint, endpoint(&beneath, pane.words)) }
            { layer(texts.message, html! {
                <><b>{ &beneath.message.0 }</b>{ " " }<code>{ &beneath.message.1 }</code></>
            }) }
            if let Some((index, term)) = call.entry {
                { layer(texts.entry, link(pane, Thing::Entry(index, term), index.to_string())) }
            }
            if let Some(revision) = call.revision {
                { layer(texts.revision, revision_link(pane, call, revision)) }
            }
            { layer(texts.answer, match &beneath.answer {
                None => html! { <span class="dim">{ texts.waits }</span> },
                Some(Ok(text)) => html! { <code>{ text }</code> },
                Some(Err(why)) => html! { <code class="refused">{ why }</code> },
            }) }
        </dl>
    }
}

/// Where the client could ask, who has or had the call, and how often it was asked.
fn endpoint(beneath: &Beneath, words: &'static Words) -> Html {
    let texts = &words.program;
    html! {
        <>
            <code>{ beneath.endpoints.join(", ") }</code>
            if let Some(member) = &beneath.member { { " → " }<b>{ member }</b> }
            if beneath.tries > 1 {
                { " " }<span class="refused">{ (texts.tries)(beneath.tries) }</span>
            }
        </>
    }
}

/// A way to another panel.
fn link(pane: &Pane, thing: Thing, name: String) -> Html {
    let choose = pane.follow.choose.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        choose.emit(thing.clone());
        thread::go(&thing);
    });
    html! { <button type="button" class="tag" {onclick}>{ name }</button> }
}

fn revision_link(pane: &Pane, call: &GoCall, revision: u64) -> Html {
    let thing = call.entry.map(|(index, term)| Thing::Entry(index, term));
    let thread = thing.map(|thing| pane.host.read(|host| host.thread(&thing)));
    let change = thread.and_then(|thread| thread.changes.into_iter().next());
    let name = format!("r{revision}");
    match change {
        Some((key, at)) => link(pane, Thing::Revision(key, at), name),
        None => html! { <span class="tag">{ name }</span> },
    }
}
