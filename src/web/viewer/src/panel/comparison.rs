//! The comparison of two databases: the keys that grew, were added or were removed.

use database::{Comparison, GroupChange, KeyChange, KeyChangeKind, figures, text};
use ui_base::i18n::Language;
use yew::prelude::*;

use super::{
    names::key_label,
    widgets::{PAGE_ROWS, table_header},
};
use crate::strings::ViewerText;

/// Formats the signed difference between two sizes in bytes.
fn format_size_delta(old: u64, new: u64) -> String {
    match new.checked_sub(old) {
        Some(0) => "0".to_owned(),
        Some(more) => format!("+{}", figures::format_size(more)),
        None => format!("−{}", figures::format_size(old - new)),
    }
}

/// Renders table cells for the old size, the new size and their difference.
fn render_size_change_cells(old: u64, new: u64) -> Html {
    html! {
        <>
            <td>{ figures::format_size(old) }</td>
            <td>{ figures::format_size(new) }</td>
            <td>{ format_size_delta(old, new) }</td>
        </>
    }
}

/// Renders a titled table with Name, Before, After and Difference columns.
fn render_size_change_table(language: Language, title: &ViewerText, rows: Html) -> Html {
    let localize = |message: &ViewerText| language.localize(message);
    html! {
        <section>
            <h3>{ localize(title) }</h3>
            <table>
                { table_header(language, &[ViewerText::Name, ViewerText::Before, ViewerText::After, ViewerText::Difference]) }
                <tbody>{ rows }</tbody>
            </table>
        </section>
    }
}

pub(super) fn render_database_comparison(
    comparison: &Comparison,
    names: [&str; 2],
    language: Language,
) -> Html {
    let localize = |message: &ViewerText| language.localize(message);
    let [old, new] = names.map(str::to_owned);
    let heading = match comparison.is_unchanged() {
        true => ViewerText::SameKeys(old, new),
        false => ViewerText::Changes(
            old,
            new,
            figures::format_count(comparison.appeared),
            figures::format_count(comparison.vanished),
            figures::format_count(comparison.written),
        ),
    };
    let group = |group: &GroupChange| {
        html! {
            <tr key={group.prefix.clone()}>
                <th scope="row">{ text::group_name(&group.resource, &group.prefix) }</th>
                { render_size_change_cells(group.old.bytes, group.new.bytes) }
            </tr>
        }
    };
    let fate = |fate: KeyChangeKind| match fate {
        KeyChangeKind::Appeared => ViewerText::Appeared,
        KeyChangeKind::Vanished => ViewerText::Vanished,
        KeyChangeKind::Written => ViewerText::Written,
    };
    let key = |change: &KeyChange| {
        html! {
            <tr key={change.key.clone()}>
                <th scope="row" class="fate">
                    { key_label(&change.key, change.named.as_ref()) }
                    <em data-fate={format!("{:?}", change.fate)}>{ localize(&fate(change.fate)) }</em>
                </th>
                { render_size_change_cells(change.old_bytes, change.new_bytes) }
            </tr>
        }
    };
    let groups = comparison
        .groups
        .iter()
        .take(PAGE_ROWS)
        .map(group)
        .collect();
    let keys = comparison
        .keys
        .iter()
        .take(3 * PAGE_ROWS)
        .map(key)
        .collect();
    html! {
        <div class="compared" data-testid="compared">
            <p class="headline">{ localize(&heading) }</p>
            if !comparison.is_unchanged() {
                { render_size_change_table(language, &ViewerText::ByResource, groups) }
                { render_size_change_table(language, &ViewerText::ByKey, keys) }
            }
        </div>
    }
}
