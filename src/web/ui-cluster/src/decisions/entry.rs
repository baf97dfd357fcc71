//! Formats one decision: its time, the decision with its reason, and the location in
//! etcd's source.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::{Seek, view::Cluster};
use sim::DecisionRecord;
use ui_base::{drawing::formatting::format_seconds, i18n::Strings, platform::browser};
use ui_host::host::Host;
use units::{Names, Say as _};

pub fn member_names(view: &Cluster) -> Names {
    let members = view.members.iter();
    Names {
        members: members
            .map(|member| (member.id, member.name.clone()))
            .collect(),
        leases: Vec::new(),
    }
}

/// Describes a decision that a member made, such as rejecting a vote, in one localized sentence.
pub fn decision_text(record: &DecisionRecord, view: &Cluster, strings: &Strings) -> String {
    let names = member_names(view);
    record.decision.say(names.speech(strings.language.speech()))
}

/// Returns the etcd file and function that make the decision, such as `raft.go · Step`.
pub fn etcd_source_location(record: &DecisionRecord) -> String {
    let (file, function) = record.decision.source();
    format!("{file} · {function}")
}

/// Renders a decision's sentence followed by its location in etcd's source.
pub fn render_decision_with_etcd_source(
    record: &DecisionRecord,
    view: &Cluster,
    strings: &Strings,
) -> Html {
    html! {
        <span class="why-said">
            { decision_text(record, view, strings) }{ " " }<code>{ etcd_source_location(record) }</code>
        </span>
    }
}

/// Returns a click handler that seeks to the time of a decision, unless the user has selected text.
pub(super) fn seek_to_decision_click_handler(
    record: &DecisionRecord,
    host: &Host,
) -> Callback<MouseEvent> {
    let (host, to) = (host.clone(), record.at);
    Callback::from(move |_: MouseEvent| {
        if !browser::has_text_selection() {
            host.seek(Seek::To(to));
        }
    })
}

/// Renders a row of the decision list. Clicking anywhere in it seeks to the decision, and its time
/// button does the same for keyboard users.
pub fn render_decision_row(
    record: &DecisionRecord,
    times: usize,
    view: &Cluster,
    host: &Host,
    strings: &'static Strings,
) -> Html {
    let at = format_seconds(record.at);
    html! {
        <li key={record.number} data-routine={record.decision.is_frequent_in_healthy_cluster().to_string()}
            onclick={seek_to_decision_click_handler(record, host)}>
            <button type="button" class="why-at"
                aria-label={(strings.decisions().jump_to)(&at)} title={(strings.decisions().jump_to)(&at)}
                aria-description="">
                <span aria-hidden="true">{ at.clone() }</span>
            </button>
            { render_decision_with_etcd_source(record, view, strings) }
            if times > 1 { <small>{ format!("×{times}") }</small> }
        </li>
    }
}
