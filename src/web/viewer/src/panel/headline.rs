//! The summary sentence at the top of a report. The names in it link to the lists below.

use database::{Report, text};
use ui_base::i18n::Language;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::widgets::render_command_line;

/// Returns the key or key prefix that a name in the summary sentence refers to.
fn key_for_headline_name<'a>(report: &'a Report, name: &str) -> Option<&'a str> {
    let mut groups = report.groups.iter();
    let group = groups.find(|group| text::group_name(&group.resource, &group.prefix) == name);
    let has_name = |row: &&database::KeyRow| text::key_name(&row.key, row.named.as_ref()) == name;
    group
        .map(|group| group.prefix.as_str())
        .or_else(|| Some(report.busiest.iter().find(has_name)?.key.as_str()))
}

/// Scrolls to the lists below the clicked element.
pub(super) fn scroll_to_lists(event: &MouseEvent) -> Option<()> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let body = target.closest(".viewer-body").ok()??;
    body.query_selector(".lists").ok()??.scroll_into_view();
    Some(())
}

pub(super) fn summary_headline(
    report: &Report,
    language: Language,
    on_select: &Callback<String>,
) -> Html {
    let summary = text::headline(report, language.speech());
    let part = |(index, part): (usize, &str)| match (index % 2, key_for_headline_name(report, part))
    {
        (0, _) => html! { { part } },
        (_, None) => html! { <code>{ render_command_line(part) }</code> },
        (_, Some(key)) => {
            let (on_select, key) = (on_select.clone(), key.to_owned());
            let onclick = Callback::from(move |event: MouseEvent| {
                on_select.emit(key.clone());
                // If the lists are missing, there is nothing to scroll to.
                let _ = scroll_to_lists(&event);
            });
            html! {
                <button type="button" class="leads" {onclick}>
                    <code>{ render_command_line(part) }</code>
                </button>
            }
        }
    };
    html! {
        <p class="headline" data-testid="headline">
            { for summary.split('`').enumerate().map(part) }
        </p>
    }
}
