//! One decision in words: when, who, what and why, and where etcd decides it.

use yew::prelude::*;

use crate::{browser, figures::moment, host::Host, i18n::Words};
use session::{Seek, view::Cluster};
use sim::DecisionRecord;
use units::{NodeId, Say as _, Speech};

/// Names of members by their ids.
pub fn names(view: &Cluster) -> impl Fn(NodeId) -> String {
    let known: Vec<(NodeId, String)> = view
        .members
        .iter()
        .map(|member| (member.id, member.name.clone()))
        .collect();
    move |id| {
        let found = known.iter().find(|(known, _)| *known == id);
        found.map_or_else(|| id.to_string(), |(_, name)| name.clone())
    }
}

/// The decision in a sentence.
pub fn sentence(record: &DecisionRecord, view: &Cluster, words: &Words) -> String {
    record.decision.say(Speech {
        member: &names(view),
        ..words.language.speech()
    })
}

/// etcd's file and function, as `raft.go · Step`.
pub fn source(record: &DecisionRecord) -> String {
    let (file, function) = record.decision.source();
    format!("{file} · {function}")
}

/// Sentence and place in etcd.
pub fn said(record: &DecisionRecord, view: &Cluster, words: &Words) -> Html {
    html! {
        <span class="why-said">
            { sentence(record, view, words) }{ " " }<code>{ source(record) }</code>
        </span>
    }
}

/// A press leads to the moment of a decision; one that selected text doesn't.
pub(super) fn seek_on_press(record: &DecisionRecord, host: &Host) -> Callback<MouseEvent> {
    let (host, to) = (host.clone(), record.at);
    Callback::from(move |_: MouseEvent| {
        if !browser::something_selected() {
            host.seek(Seek::To(to));
        }
    })
}

/// A row: a press anywhere leads to its moment, by keyboard the button does.
pub fn row(record: &DecisionRecord, view: &Cluster, host: &Host, words: &'static Words) -> Html {
    let at = moment(record.at);
    html! {
        <li key={record.number} data-routine={record.decision.is_routine().to_string()}
            onclick={seek_on_press(record, host)}>
            <button type="button" class="why-at"
                aria-label={(words.why.look)(&at)} title={(words.why.look)(&at)}
                aria-description="">
                <span aria-hidden="true">{ at.clone() }</span>
            </button>
            <b>{ view.name(record.member) }</b>
            { said(record, view, words) }
        </li>
    }
}
