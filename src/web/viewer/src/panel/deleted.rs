//! The "Deleted" tab: deleted keys by namespace and kind, and a button that copies them as YAML.

use database::{DeletedRow, Note, Query, QueryResult, figures};
use ui_base::{drawing::prose::render_prose, i18n::Language};
use yew::prelude::*;

use super::{
    names::key_label,
    object::use_reveal_secrets,
    widgets::{CopyButton, PAGE_ROWS, render_filter_field, show_more_button, table_header},
    worker_client::{WorkerClient, use_current_answer, use_query_answer},
};
use crate::strings::ViewerText;

/// The maximum number of deleted objects that can be copied at once. Browsers allow copying only
/// during a click, so the YAML for all of them has to be prepared in advance.
const MAX_COPY_OBJECTS: u64 = 2_000;
const MAX_COPY_BYTES: u64 = 16 << 20;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    pub(super) chosen: Option<String>,
    /// Selects a key to show its value.
    pub(super) choose: Callback<String>,
}

#[component]
pub(super) fn DeletedKeys(props: &Props) -> Html {
    let language = props.language;
    let filter = use_state(String::new);
    let limit = use_state(|| PAGE_ROWS);
    let query = Query::Deleted {
        filter: (*filter).clone(),
        most: MAX_COPY_OBJECTS.max(*limit as u64),
    };
    let answer = use_query_answer(&props.desk, Some(query));
    let show_more = {
        let (limit, next) = (limit.setter(), *limit * 3);
        Callback::from(move |_: MouseEvent| limit.set(next))
    };
    let list = match answer.as_deref() {
        Some(QueryResult::Deleted { all: 0, .. }) => {
            html! { <p class="aside">{ language.localize(&ViewerText::NoneDeleted) }</p> }
        }
        Some(QueryResult::Deleted { rows, all: total }) => {
            let bytes: u64 = rows.iter().map(|row| row.bytes).sum();
            let shown = &rows[..rows.len().min(*limit)];
            html! {
                <>
                    if *total > MAX_COPY_OBJECTS || bytes > MAX_COPY_BYTES {
                        <p class="aside">{ render_prose(&language.localize(&ViewerText::TooManyToCopy)) }</p>
                    } else {
                        <CopyAll {language} desk={props.desk.clone()} rows={rows.clone()} />
                    }
                    <table>
                        { table_header(language, &[ViewerText::Name, ViewerText::DeletedAt, ViewerText::Version]) }
                        <tbody>{ for shown.iter().map(|each| render_deleted_key_row(props, each)) }</tbody>
                    </table>
                    { show_more_button(language, total - shown.len() as u64, show_more) }
                </>
            }
        }
        _ => Html::default(),
    };
    html! {
        <div data-testid="deleted">
            <div class="controls">{ render_filter_field(language, &filter) }</div>
            { list }
        </div>
    }
}

fn render_deleted_key_row(props: &Props, row: &DeletedRow) -> Html {
    let key = row.key.clone();
    let current = props.chosen.as_ref() == Some(&key);
    let onclick = props.choose.reform(move |_: MouseEvent| key.clone());
    html! {
        <tr key={row.key.clone()}>
            <th scope="row">
                <button type="button" aria-current={current.then_some("true")} {onclick}>
                    { key_label(&row.key, row.named.as_ref()) }
                    if row.last_revision.is_none() {
                        <em>{ props.language.localize(&ViewerText::ValueCompacted) }</em>
                    }
                </button>
            </th>
            <td class="date">{ row.at.map(figures::moment) }</td>
            <td>{ row.revision }</td>
        </tr>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyAllProps {
    language: Language,
    desk: WorkerClient,
    rows: Vec<DeletedRow>,
}

/// The button that copies all listed objects as YAML, and the list of objects that the copy skips
/// or leaves incomplete.
#[component]
fn CopyAll(props: &CopyAllProps) -> Html {
    let language = props.language;
    let container = use_node_ref();
    let reveal_secrets = use_reveal_secrets(&container);
    let query = Query::Manifests {
        rows: props.rows.clone(),
        open: *reveal_secrets,
    };
    // A stale answer could contain other objects, or secrets that the user has hidden again.
    let answer = use_current_answer(&props.desk, query);
    let (text, objects, warnings) = match answer.as_deref() {
        Some(QueryResult::Manifests {
            text,
            objects,
            warnings,
        }) => (text.as_str(), Some(*objects), warnings.as_slice()),
        _ => ("", None, &[][..]),
    };
    // YAML that contains only comments is not worth copying.
    let text = if objects == Some(0) { "" } else { text };
    let label = ViewerText::CopyAll(objects.map_or_else(|| "…".to_owned(), figures::format_count));
    let onchange = {
        let (set, next) = (reveal_secrets.setter(), !*reveal_secrets);
        Callback::from(move |_: Event| set.set(next))
    };
    let warning = |(key, note): &(String, Note)| {
        html! { <li><span class="etcd-key">{ key }</span>{ " " }{ render_prose(&language.localize(note)) }</li> }
    };
    let summary = ViewerText::Warnings(figures::format_count(warnings.len() as u64));
    html! {
        <div class="copy-all" ref={container}>
            <div class="openers">
                <CopyButton {language} label={language.localize(&label)} text={text.to_owned()} />
                <label>
                    <input type="checkbox" checked={*reveal_secrets} {onchange} />
                    { language.localize(&ViewerText::IncludeSecrets) }
                </label>
            </div>
            <p class="aside">{ language.localize(&ViewerText::ReviewFirst) }</p>
            if !warnings.is_empty() {
                <details>
                    <summary>{ language.localize(&summary) }</summary>
                    <ul class="aside">{ for warnings.iter().map(warning) }</ul>
                </details>
            }
        </div>
    }
}
