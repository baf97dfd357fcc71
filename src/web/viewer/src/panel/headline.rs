//! The first sentence: what it names leads to that among the lists below.

use database::{Report, text};
use ui::i18n::Language;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::pieces::unbroken;

/// The key, or the folder of keys, that the sentence calls so.
fn key_of<'a>(report: &'a Report, name: &str) -> Option<&'a str> {
    let mut groups = report.groups.iter();
    let group = groups.find(|group| text::name(&group.resource, &group.prefix) == name);
    let is_so = |row: &&database::KeyRow| text::key_name(&row.key, row.named.as_ref()) == name;
    group
        .map(|group| group.prefix.as_str())
        .or_else(|| Some(report.busiest.iter().find(is_so)?.key.as_str()))
}

/// Brings the lists in sight, below the sentence that was pressed in.
fn show_lists(event: &MouseEvent) -> Option<()> {
    let pressed: Element = event.target()?.dyn_into().ok()?;
    let around = pressed.closest(".viewer-body").ok()??;
    around.query_selector(".lists").ok()??.scroll_into_view();
    Some(())
}

pub(super) fn headline(report: &Report, language: Language, go: &Callback<String>) -> Html {
    let said = text::headline(report, language.speech());
    let part = |(place, part): (usize, &str)| match (place % 2, key_of(report, part)) {
        (0, _) => html! { { part } },
        (_, None) => html! { <code>{ unbroken(part) }</code> },
        (_, Some(key)) => {
            let (go, key) = (go.clone(), key.to_owned());
            let onclick = Callback::from(move |event: MouseEvent| {
                go.emit(key.clone());
                // Without lists there is nothing to lead to.
                let _ = show_lists(&event);
            });
            html! {
                <button type="button" class="leads" {onclick}>
                    <code>{ unbroken(part) }</code>
                </button>
            }
        }
    };
    html! {
        <p class="headline" data-testid="headline">
            { for said.split('`').enumerate().map(part) }
        </p>
    }
}
