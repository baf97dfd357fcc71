//! The key browser, which shows keys as a tree of prefixes, or as a flat list when filtered.

use std::rc::Rc;

use database::{KeyRow, Query, QueryResult, Sort, figures, text};
use kubernetes::ObjectName;
use ui_base::{components::Field, i18n::Language};
use yew::prelude::*;

use super::{
    widgets::{PAGE_ROWS, input_value, render_filter_field, show_more_button, table_header},
    worker_client::{WorkerClient, use_query_answer},
};
use crate::strings::ViewerText;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    /// The initial sort order.
    pub(super) sort: Sort,
    /// Whether to show a flat list of all keys instead of a tree.
    #[prop_or_default]
    pub(super) flat: bool,
    /// The key prefix at which the tree initially opens.
    #[prop_or_default]
    pub(super) folder: String,
    /// The caption that says over which period the writes per hour were measured. If `None`, the
    /// write rate column is hidden.
    pub(super) rate_period: Option<String>,
    pub(super) chosen: Option<String>,
    pub(super) choose: Callback<String>,
}

/// The sort orders, each with its `<option>` value and its label.
const SORT_OPTIONS: [(&str, Sort, ViewerText); 5] = [
    ("bytes", Sort::Bytes, ViewerText::ByBytes),
    ("revisions", Sort::Revisions, ViewerText::ByRevisions),
    ("writes", Sort::Writes, ViewerText::ByWrites),
    ("pace", Sort::Pace, ViewerText::ByWriteRate),
    ("name", Sort::Name, ViewerText::ByName),
];

/// Formats a Kubernetes object's name, such as `pods shop/web-1`.
pub(super) fn format_object_name(named: &ObjectName) -> String {
    let ObjectName {
        resource,
        namespace,
        name,
    } = named;
    if namespace.is_empty() {
        format!("{resource} {name}")
    } else {
        format!("{resource} {namespace}/{name}")
    }
}

/// Renders a key, preceded by its Kubernetes object name if it has one.
pub(super) fn key_label(key: &str, named: Option<&ObjectName>) -> Html {
    match named {
        Some(named) => {
            html! { <><span>{ format_object_name(named) }</span><small>{ key.to_owned() }</small></> }
        }
        None => html! { <span class="etcd-key">{ key.to_owned() }</span> },
    }
}

/// Renders the current key prefix as breadcrumbs that link to each parent prefix.
fn path_breadcrumbs(path: &str, language: Language, on_navigate: &Callback<String>) -> Html {
    let ends = path.match_indices('/').map(|(at, _)| at + 1);
    let mut from = 0;
    let steps: Vec<(String, String)> = ends
        .filter_map(|end| {
            let step = path.get(from..end).filter(|step| *step != "/")?;
            from = end;
            Some((step.to_owned(), path[..end].to_owned()))
        })
        .collect();
    let step = |name: String, to: String| {
        let is_current = to == path;
        let onclick = on_navigate.reform(move |_: MouseEvent| to.clone());
        html! {
            <li>
                <button type="button" aria-current={is_current.then_some("true")} {onclick}>
                    { name }
                </button>
            </li>
        }
    };
    html! {
        <ol class="path">
            { step(language.localize(&ViewerText::Everything), String::new()) }
            { for steps.into_iter().map(|(name, to)| step(name, to)) }
        </ol>
    }
}

/// Renders one table row. Clicking a prefix opens it, and clicking a key shows its value.
fn key_row(props: &Props, on_open: &Callback<String>, max_bytes: u64, row: &KeyRow) -> Html {
    let key = row.key.clone();
    let current = props.chosen.as_ref() == Some(&key);
    let onclick = on_open.reform(move |_: MouseEvent| key.clone());
    let share = (u128::from(row.bytes) * 100 / u128::from(max_bytes.max(1))).to_string();
    html! {
        <tr key={row.key.clone()}>
            <th scope="row">
                <button type="button" aria-current={current.then_some("true")} {onclick}>
                    { key_label(&row.key, row.named.as_ref()) }
                    if row.keys == 0 && !row.key.ends_with('/') {
                        <em>{ props.language.localize(&ViewerText::Deleted) }</em>
                    }
                </button>
            </th>
            <td>
                <svg class="part" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                    <rect width={share} height="1" />
                </svg>
                { figures::format_size(row.bytes) }
            </td>
            <td>{ figures::format_count(row.revisions) }</td>
            <td>{ text::format_total_writes(row, props.language.speech()) }</td>
            if props.rate_period.is_some() {
                <td>{ row.writes_an_hour.map(figures::format_count) }</td>
            }
        </tr>
    }
}

/// Renders the table of keys and prefixes with their sizes and write counts.
fn key_table(props: &Props, on_open: &Callback<String>, rows: &[KeyRow]) -> Html {
    let max_bytes = rows.iter().map(|row| row.bytes).max().unwrap_or_default();
    let mut columns = vec![
        ViewerText::Name,
        ViewerText::SizeWithHistory,
        ViewerText::Revisions,
        ViewerText::TotalWrites,
    ];
    columns.extend(props.rate_period.as_ref().map(|_| ViewerText::WriteRate));
    html! {
        <table>
            if let Some(period) = &props.rate_period { <caption class="aside">{ period }</caption> }
            { table_header(props.language, &columns) }
            <tbody>{ for rows.iter().map(|each| key_row(props, on_open, max_bytes, each)) }</tbody>
        </table>
    }
}

/// Returns the rows of a `Tree` or `Keys` answer, and the total number of matching rows.
fn key_rows_from_answer(answer: Option<&Rc<QueryResult>>) -> Option<(&[KeyRow], u64)> {
    match answer.map(Rc::as_ref) {
        Some(QueryResult::Tree { rows, all } | QueryResult::Keys { rows, all }) => {
            Some((rows, *all))
        }
        _ => None,
    }
}

#[component]
pub(super) fn KeyBrowser(props: &Props) -> Html {
    let path = use_state(|| props.folder.clone());
    let filter = use_state(String::new);
    let sort = use_state(|| props.sort);
    let limit = use_state(|| PAGE_ROWS);
    let query = if props.flat || !filter.trim().is_empty() {
        let (filter, limit) = ((*filter).clone(), *limit as u64);
        Query::Keys {
            filter,
            sort: *sort,
            skip: 0,
            most: limit,
        }
    } else {
        Query::Tree {
            path: (*path).clone(),
            sort: *sort,
        }
    };
    let in_tree = matches!(query, Query::Tree { .. });
    let answer = use_query_answer(&props.desk, Some(query));
    let navigate = {
        let (path, limit) = (path.setter(), limit.setter());
        Callback::from(move |to: String| {
            path.set(to);
            limit.set(PAGE_ROWS);
        })
    };
    // The tree opens below the prefix that all keys share, such as `/registry/`.
    let has_opened = use_mut_ref(|| false);
    let rows = key_rows_from_answer(answer.as_ref()).map(|(rows, _)| rows);
    let shared_prefix = rows
        .filter(|rows| in_tree && !rows.is_empty())
        .map(|rows| match rows {
            [only] if only.key.ends_with('/') => Some(only.key.clone()),
            _ => None,
        });
    let descend = navigate.clone();
    use_effect_with(shared_prefix, move |prefix| match prefix {
        Some(Some(prefix)) if !*has_opened.borrow() => descend.emit(prefix.clone()),
        Some(_) => *has_opened.borrow_mut() = true,
        None => {}
    });
    let open = {
        let (navigate, choose) = (navigate.clone(), props.choose.clone());
        Callback::from(move |key: String| match key.ends_with('/') && in_tree {
            true => navigate.emit(key),
            false => choose.emit(key),
        })
    };
    let found = key_rows_from_answer(answer.as_ref()).map(|(rows, total)| {
        let visible = &rows[..rows.len().min(*limit)];
        let onclick = {
            let (limit, next) = (limit.setter(), *limit * 3);
            Callback::from(move |_: MouseEvent| limit.set(next))
        };
        html! {
            <>
                if visible.is_empty() {
                    <p class="aside">{ props.language.localize(&ViewerText::NoMatches) }</p>
                } else {
                    { key_table(props, &open, visible) }
                }
                { show_more_button(props.language, total - visible.len() as u64, onclick) }
            </>
        }
    });
    html! {
        <div class="names">
            { render_filter_and_sort_controls(props, &filter, &sort) }
            if in_tree { { path_breadcrumbs(&path, props.language, &navigate) } }
            { found }
        </div>
    }
}

/// Renders the filter input and the sort order drop-down.
fn render_filter_and_sort_controls(
    props: &Props,
    filter: &UseStateHandle<String>,
    sort: &UseStateHandle<Sort>,
) -> Html {
    let localize = |value: &ViewerText| props.language.localize(value);
    let onchange = {
        let sort = sort.setter();
        Callback::from(move |event: Event| {
            let value = input_value(&event);
            let chosen = SORT_OPTIONS
                .iter()
                .find(|(name, ..)| Some(*name) == value.as_deref());
            if let Some((_, order, _)) = chosen {
                sort.set(*order);
            }
        })
    };
    let option = |(value, order, name): &(&'static str, Sort, ViewerText)| {
        html! { <option value={*value} selected={*order == **sort}>{ localize(name) }</option> }
    };
    html! {
        <div class="controls">
            { render_filter_field(props.language, filter) }
            <Field>
                <select aria-label={localize(&ViewerText::Order)} {onchange}>
                    { for SORT_OPTIONS.iter().map(option) }
                </select>
            </Field>
        </div>
    }
}
