//! Names as a tree, by what they take; or those that a filter lets through.

use std::rc::Rc;

use database::{Answer, Ask, KeyRow, Sort, figures, text};
use kubernetes::Named;
use ui::i18n::Language;
use yew::prelude::*;

use super::{
    desk::{Desk, use_answer},
    pieces::{ROWS, filter_field, heads, more, written},
};
use crate::words::Word;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    /// The order to begin with.
    pub(super) sort: Sort,
    /// All keys in a row instead of a tree.
    #[prop_or_default]
    pub(super) flat: bool,
    /// Where the tree opens.
    #[prop_or_default]
    pub(super) folder: String,
    /// The sentence that explains writes per hour. Without one, the file has no rates to show.
    pub(super) rate_period: Option<String>,
    pub(super) chosen: Option<String>,
    pub(super) choose: Callback<String>,
}

/// The orders, by the words of their list.
const SORTS: [(&str, Sort, Word); 5] = [
    ("bytes", Sort::Bytes, Word::ByBytes),
    ("revisions", Sort::Revisions, Word::ByRevisions),
    ("writes", Sort::Writes, Word::ByWrites),
    ("pace", Sort::Pace, Word::ByPace),
    ("name", Sort::Name, Word::ByName),
];

/// An object as `kubectl` says it: `pods -n shop web-1`.
pub(super) fn said(named: &Named) -> String {
    let Named {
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

/// A key with what `kubectl` calls it, where it does.
pub(super) fn name(key: &str, named: Option<&Named>) -> Html {
    match named {
        Some(named) => html! { <><span>{ said(named) }</span><small>{ key.to_owned() }</small></> },
        None => html! { <span class="etcd-key">{ key.to_owned() }</span> },
    }
}

/// Where the tree stands: each folder on the way leads back.
fn way(path: &str, language: Language, go: &Callback<String>) -> Html {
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
        let here = to == path;
        let onclick = go.reform(move |_: MouseEvent| to.clone());
        html! {
            <li>
                <button type="button" aria-current={here.then_some("true")} {onclick}>
                    { name }
                </button>
            </li>
        }
    };
    html! {
        <ol class="path">
            { step(language.say(&Word::Everything), String::new()) }
            { for steps.into_iter().map(|(name, to)| step(name, to)) }
        </ol>
    }
}

/// One row of the table: a folder leads on, a key shows what it says.
fn row(props: &Props, open: &Callback<String>, most: u64, row: &KeyRow) -> Html {
    let key = row.key.clone();
    let current = props.chosen.as_ref() == Some(&key);
    let onclick = open.reform(move |_: MouseEvent| key.clone());
    let share = (u128::from(row.bytes) * 100 / u128::from(most.max(1))).to_string();
    html! {
        <tr key={row.key.clone()}>
            <th scope="row">
                <button type="button" aria-current={current.then_some("true")} {onclick}>
                    { name(&row.key, row.named.as_ref()) }
                    if row.keys == 0 && !row.key.ends_with('/') {
                        <em>{ props.language.say(&Word::Deleted) }</em>
                    }
                </button>
            </th>
            <td>
                <svg class="part" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                    <rect width={share} height="1" />
                </svg>
                { figures::size(row.bytes) }
            </td>
            <td>{ figures::count(row.revisions) }</td>
            <td>{ text::total_writes(row, props.language.speech()) }</td>
            if props.rate_period.is_some() {
                <td>{ row.writes_an_hour.map(figures::count) }</td>
            }
        </tr>
    }
}

/// The table of all rows that are drawn.
fn table(props: &Props, open: &Callback<String>, rows: &[KeyRow]) -> Html {
    let most = rows.iter().map(|row| row.bytes).max().unwrap_or_default();
    let mut words = vec![Word::Name, Word::Size, Word::Revisions, Word::TotalWrites];
    words.extend(props.rate_period.as_ref().map(|_| Word::Pace));
    html! {
        <table>
            if let Some(period) = &props.rate_period { <caption class="aside">{ period }</caption> }
            { heads(props.language, &words) }
            <tbody>{ for rows.iter().map(|each| row(props, open, most, each)) }</tbody>
        </table>
    }
}

/// The rows of an answer, and how many there are in all.
fn rows_of(answer: Option<&Rc<Answer>>) -> Option<(&[KeyRow], u64)> {
    match answer.map(Rc::as_ref) {
        Some(Answer::Tree { rows, all } | Answer::Keys { rows, all }) => Some((rows, *all)),
        _ => None,
    }
}

#[component]
pub(super) fn Names(props: &Props) -> Html {
    let path = use_state(|| props.folder.clone());
    let filter = use_state(String::new);
    let sort = use_state(|| props.sort);
    let most = use_state(|| ROWS);
    let ask = if props.flat || !filter.trim().is_empty() {
        let (filter, most) = ((*filter).clone(), *most as u64);
        Ask::Keys {
            filter,
            sort: *sort,
            skip: 0,
            most,
        }
    } else {
        Ask::Tree {
            path: (*path).clone(),
            sort: *sort,
        }
    };
    let in_tree = matches!(ask, Ask::Tree { .. });
    let answer = use_answer(&props.desk, Some(ask));
    let go = {
        let (path, most) = (path.setter(), most.setter());
        Callback::from(move |to: String| {
            path.set(to);
            most.set(ROWS);
        })
    };
    let open = {
        let (go, choose) = (go.clone(), props.choose.clone());
        Callback::from(move |key: String| match key.ends_with('/') && in_tree {
            true => go.emit(key),
            false => choose.emit(key),
        })
    };
    let found = rows_of(answer.as_ref()).map(|(rows, all)| {
        let drawn = &rows[..rows.len().min(*most)];
        let onclick = {
            let (most, next) = (most.setter(), *most * 3);
            Callback::from(move |_: MouseEvent| most.set(next))
        };
        html! {
            <>
                if drawn.is_empty() {
                    <p class="aside">{ props.language.say(&Word::Nothing) }</p>
                } else {
                    { table(props, &open, drawn) }
                }
                { more(props.language, all - drawn.len() as u64, onclick) }
            </>
        }
    });
    html! {
        <div class="names">
            { tools(props, &filter, &sort) }
            if in_tree { { way(&path, props.language, &go) } }
            { found }
        </div>
    }
}

/// The filter and the order.
fn tools(props: &Props, filter: &UseStateHandle<String>, sort: &UseStateHandle<Sort>) -> Html {
    let say = |word: &Word| props.language.say(word);
    let onchange = {
        let sort = sort.setter();
        Callback::from(move |event: Event| {
            let word = written(&event);
            let chosen = SORTS
                .iter()
                .find(|(name, ..)| Some(*name) == word.as_deref());
            if let Some((_, order, _)) = chosen {
                sort.set(*order);
            }
        })
    };
    let option = |(word, order, name): &(&'static str, Sort, Word)| {
        html! { <option value={*word} selected={*order == **sort}>{ say(name) }</option> }
    };
    html! {
        <div class="controls">
            { filter_field(props.language, filter) }
            <select aria-label={say(&Word::Order)} {onchange}>
                { for SORTS.iter().map(option) }
            </select>
        </div>
    }
}
