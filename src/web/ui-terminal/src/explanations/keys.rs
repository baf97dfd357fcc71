//! Draws each key that differs twice, as it was and as it is in the replay, on one axis of time.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{drawing::formatting::format_minutes_seconds, i18n::Strings};
use what_if::{KeyTable, Stretch};

fn render_stretch(stretch: &Stretch, words: &Strings) -> Html {
    let strings = words.what_if();
    let content = match &stretch.value {
        Some(value) => html! {
            <span data-kind={if stretch.lease.is_some() { "leased" } else { "value" }} title={value.clone()}>
                <code>{ if value.is_empty() { "\"\"" } else { value } }</code>
                if let Some(letter) = &stretch.lease { { " " }<small>{ (strings.lease)(letter) }</small> }
            </span>
        },
        None => {
            html! { <span data-kind="absent">{ if stretch.is_deleted { strings.deleted } else { strings.absent } }</span> }
        }
    };
    html! { <td colspan={stretch.columns.to_string()}>{ content }</td> }
}

pub(super) fn render_keys(table: &KeyTable, words: &Strings) -> Html {
    let strings = words.what_if();
    let track = |name: &'static str, stretches: &[Stretch]| {
        html! { <tr><th scope="row">{ name }</th>{ for stretches.iter().map(|stretch| render_stretch(stretch, words)) }</tr> }
    };
    html! {
        <table class="key-comparison">
            <caption>{ strings.keys }</caption>
            <thead>
                <tr><td />for time in &table.columns { <th scope="col">{ time.map_or_else(|| strings.before.to_owned(), format_minutes_seconds) }</th> }</tr>
            </thead>
            for key in &table.keys {
                <tbody>
                    <tr><th scope="rowgroup" colspan={(table.columns.len() + 1).to_string()}><code>{ &key.key }</code></th></tr>
                    { track(strings.original, &key.old) }
                    { track(strings.replay, &key.new) }
                </tbody>
            }
            if table.omitted > 0 { <tfoot><tr><td colspan={(table.columns.len() + 1).to_string()}>{ (strings.more_keys)(table.omitted) }</td></tr></tfoot> }
        </table>
    }
}
