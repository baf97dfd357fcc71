//! The "Writers" tab: the writes in the file, grouped by `managedFields` manager.

use database::{Query, QueryResult, WriterRow, figures, text};
use ui_base::{drawing::prose::render_prose, i18n::Language};
use yew::prelude::*;

use super::{
    widgets::{PAGE_ROWS, show_more_button, table_header},
    worker_client::{WorkerClient, use_query_answer},
};
use crate::strings::ViewerText;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    /// Selects a key to show its value.
    pub(super) choose: Callback<String>,
}

#[component]
pub(super) fn Writers(props: &Props) -> Html {
    let language = props.language;
    let limit = use_state(|| PAGE_ROWS);
    let answer = use_query_answer(&props.desk, Some(Query::Writers));
    let Some(QueryResult::Writers { rows, unattributed }) = answer.as_deref() else {
        return html! { <p class="aside" role="status">{ language.localize(&ViewerText::WritersLoading) }</p> };
    };
    let row = |row: &WriterRow| {
        let key = row.top_key.clone();
        let onclick = props.choose.reform(move |_: MouseEvent| key.clone());
        let name = text::key_name(&row.top_key, row.named.as_ref());
        let top = ViewerText::MostWritten(name, figures::format_count(row.top_key_writes));
        html! {
            <tr>
                <th scope="row">
                    <button type="button" {onclick}>
                        <span>{ &row.manager }</span>
                        <small>{ language.localize(&top) }</small>
                    </button>
                </th>
                <td>{ figures::format_count(row.writes) }</td>
                <td>{ figures::format_size(row.bytes) }</td>
                <td>{ figures::format_count(row.objects) }</td>
            </tr>
        }
    };
    let show_more = {
        let (limit, next) = (limit.setter(), *limit * 3);
        Callback::from(move |_: MouseEvent| limit.set(next))
    };
    let about = language.localize(&ViewerText::WritersAbout(figures::format_count(
        *unattributed,
    )));
    html! {
        <div data-testid="writers">
            <p class="aside">{ render_prose(&about) }</p>
            if !rows.is_empty() {
                <table>
                    { table_header(language, &[ViewerText::Manager, ViewerText::WritesKept, ViewerText::Size, ViewerText::Objects]) }
                    <tbody>{ for rows.iter().take(*limit).map(row) }</tbody>
                </table>
            }
            { show_more_button(language, rows.len().saturating_sub(*limit) as u64, show_more) }
        </div>
    }
}
