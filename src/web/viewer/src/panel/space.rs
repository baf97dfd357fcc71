//! The space usage bar, whose segments add up to the file's size, and its legend.

use database::{Report, figures};
use ui_base::i18n::Language;
use yew::prelude::*;

use crate::strings::ViewerText;

/// Returns the bar's segments as tuples of CSS name, size in bytes, label and description.
fn usage_segments(report: &Report) -> Vec<(&'static str, u64, ViewerText, ViewerText)> {
    let (space, records) = (report.space, report.records);
    let mut parts = vec![
        ("live", space.live, ViewerText::Live, ViewerText::LiveAbout),
        (
            "history",
            space.history,
            ViewerText::History,
            ViewerText::HistoryAbout,
        ),
        (
            "waste",
            space.waste,
            ViewerText::Waste,
            ViewerText::WasteAbout,
        ),
        ("free", space.free, ViewerText::Free, ViewerText::FreeAbout),
    ];
    for (part, usage, name) in [
        ("leases", records.leases, ViewerText::LeasesPart),
        ("roles", records.roles, ViewerText::RolesPart),
        ("users", records.users, ViewerText::UsersPart),
    ] {
        if usage.bytes > 0 {
            let about = ViewerText::InTotal(figures::format_count(usage.count));
            parts.push((part, usage.bytes, name, about));
        }
    }
    parts.push((
        "rest",
        report.other_bytes(),
        ViewerText::Rest,
        ViewerText::RestAbout,
    ));
    parts
}

/// Renders the space usage bar and its legend. Screen readers read only the legend.
pub(super) fn space_usage_bar(report: &Report, language: Language) -> Html {
    let parts = usage_segments(report);
    let total_bytes = report.file_bytes;
    // Positions are thousandths of the file in SVG units, so no inline styles are needed.
    let mut from = 0;
    let segment = |(part, bytes, ..): &(&'static str, u64, ViewerText, ViewerText)| {
        let at = from;
        from += bytes;
        let to_permille =
            |bytes: u64| (u128::from(bytes) * 1000 / u128::from(total_bytes.max(1))).to_string();
        html! {
            <rect data-part={*part} x={to_permille(at)} width={to_permille(*bytes)} y="0" height="1" />
        }
    };
    let segments: Html = parts.iter().map(segment).collect();
    let row = |(part, bytes, name, description): &(&'static str, u64, ViewerText, ViewerText)| {
        html! {
            <li data-part={*part} data-bytes={bytes.to_string()}>
                <i class="swatch" />
                <b>{ language.localize(name) }</b>
                <span class="percent">{ figures::format_percent(*bytes, total_bytes) }</span>
                <span>{ figures::format_size(*bytes) }</span>
                <small>{ language.localize(description) }</small>
            </li>
        }
    };
    html! {
        <section class="space" data-testid="space" data-bytes={total_bytes.to_string()}
            data-exact={report.exact.to_string()}>
            <h3>{ language.localize(&ViewerText::SpaceUsage(figures::format_size(total_bytes))) }</h3>
            <svg class="adds-up" viewBox="0 0 1000 1" preserveAspectRatio="none" aria-hidden="true">
                { segments }
            </svg>
            <ul class="spans">{ for parts.iter().map(row) }</ul>
        </section>
    }
}
