//! The "Recent writes" tab, newest first, and the "Leases" tab, sorted by expiry time.

use std::rc::Rc;

use database::{LeaseRow, Query, QueryResult, Report, Source, Write, figures};
use ui_base::i18n::Language;
use yew::prelude::*;

use super::{
    names::key_label,
    widgets::{PAGE_ROWS, show_more_button, table_header},
    worker_client::{WorkerClient, use_query_answer},
};
use crate::{strings::ViewerText, wire::LISTED_LEASES};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    /// Selects a key to show its value at the given revision.
    pub(super) choose: Callback<(String, u64)>,
}

/// Returns the label for a write that was found only in the WAL, or `None` if it is in the
/// database.
const fn source_label(source: Source) -> Option<ViewerText> {
    match source {
        Source::Database => None,
        Source::Log => Some(ViewerText::FromWal),
        Source::Unconfirmed => Some(ViewerText::Unconfirmed),
    }
}

#[component]
pub(super) fn RecentWrites(props: &Props) -> Html {
    let limit = use_state(|| PAGE_ROWS);
    let answer = use_query_answer(
        &props.desk,
        Some(Query::Latest {
            most: *limit as u64,
        }),
    );
    let Some(QueryResult::Latest { rows }) = answer.as_ref().map(Rc::as_ref) else {
        return Html::default();
    };
    let localize = |message: &ViewerText| props.language.localize(message);
    let row = |write: &Write| {
        let (key, revision) = (write.key.clone(), write.revision);
        let onclick = props
            .choose
            .reform(move |_: MouseEvent| (key.clone(), revision));
        html! {
            <tr key={format!("{} {}", write.revision, write.key)}>
                <td>{ write.revision }</td>
                <td>{ write.at.map(figures::moment) }</td>
                <th scope="row">
                    <button type="button" {onclick}>
                        { key_label(&write.key, write.named.as_ref()) }
                        if let Some(message) = source_label(write.source) { <em>{ localize(&message) }</em> }
                        if write.is_deletion { <em>{ localize(&ViewerText::Deleted) }</em> }
                    </button>
                </th>
                <td>{ figures::format_size(write.bytes) }</td>
            </tr>
        }
    };
    let onclick = {
        let (limit, next) = (limit.setter(), *limit * 3);
        Callback::from(move |_: MouseEvent| limit.set(next))
    };
    html! {
        <div class="latest">
            <table>
                { table_header(props.language, &[ViewerText::Version, ViewerText::When, ViewerText::Name, ViewerText::Size]) }
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
            if rows.len() == *limit { { show_more_button(props.language, PAGE_ROWS as u64, onclick) } }
        </div>
    }
}

/// Renders the leases that expire first. The worker has sorted them and dropped the others.
pub(super) fn leases_table(report: &Report, language: Language) -> Html {
    let (leases, total) = (&report.leases, report.records.leases.count);
    let localize = |message: &ViewerText| language.localize(message);
    if leases.is_empty() {
        return html! { <p class="aside">{ localize(&ViewerText::NoLeases) }</p> };
    }
    let is_truncated = leases.len() == LISTED_LEASES && total > LISTED_LEASES as u64;
    let caption = ViewerText::FirstLeases(
        figures::format_count(leases.len() as u64),
        figures::format_count(total),
    );
    let row = |lease: &LeaseRow| {
        html! {
            <tr key={lease.id.clone()}>
                <th scope="row" class="etcd-key">{ &lease.id }</th>
                <td>{ lease.ends_at.map(figures::moment) }</td>
                <td>{ localize(&ViewerText::Seconds(lease.ttl_seconds)) }</td>
                <td>{ figures::format_count(lease.keys) }</td>
            </tr>
        }
    };
    html! {
        <table class="leases-by-end">
            if is_truncated { <caption class="aside">{ localize(&caption) }</caption> }
            { table_header(language, &[ViewerText::Id, ViewerText::Expires, ViewerText::Ttl, ViewerText::Keys]) }
            <tbody>{ for leases.iter().map(row) }</tbody>
        </table>
    }
}
