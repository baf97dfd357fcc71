//! The largest groups of keys, with their live data and their history apart.

use database::{Group, Report, figures, text};
use ui_base::i18n::Language;
use yew::prelude::*;

use super::{headline::scroll_to_lists, widgets::table_header};
use crate::strings::ViewerText;

const MAX_GROUPS: usize = 5;

fn render_row(group: &Group, largest_bytes: u64, on_select: &Callback<String>) -> Html {
    let history_bytes = group.bytes.saturating_sub(group.live_bytes);
    let percent =
        |bytes: u64| (u128::from(bytes) * 100 / u128::from(largest_bytes.max(1))).to_string();
    let prefix = group.prefix.clone();
    let onclick = on_select.reform(move |event: MouseEvent| {
        scroll_to_lists(&event);
        prefix.clone()
    });
    html! {
        <tr>
            <th scope="row">
                <button type="button" {onclick}><span class="etcd-key">{ text::group_name(&group.resource, &group.prefix) }</span></button>
                <svg class="part" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                    <rect data-part="history" width={percent(group.bytes)} height="1" />
                    <rect data-part="live" width={percent(group.live_bytes)} height="1" />
                </svg>
            </th>
            <td>{ figures::format_size(group.bytes) }</td>
            <td>{ figures::format_size(group.live_bytes) }</td>
            <td>{ figures::format_size(history_bytes) }</td>
            <td>{ figures::format_count(group.keys) }</td>
        </tr>
    }
}

/// `on_select` takes the prefix of a clicked group.
pub(super) fn largest_groups(
    report: &Report,
    language: Language,
    on_select: &Callback<String>,
) -> Option<Html> {
    let largest_bytes = report.groups.first()?.bytes;
    let columns = [
        ViewerText::LargestGroups,
        ViewerText::Size,
        ViewerText::Live,
        ViewerText::History,
        ViewerText::Keys,
    ];
    Some(html! {
        <table class="groups" data-testid="groups">
            { table_header(language, &columns) }
            <tbody>{ for report.groups.iter().take(MAX_GROUPS).map(|group| render_row(group, largest_bytes, on_select)) }</tbody>
        </table>
    })
}
