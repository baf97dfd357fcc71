//! One bar that adds up to the file's size, and what its parts are.

use database::{Report, figures};
use ui::i18n::Language;
use yew::prelude::*;

use crate::words::Word;

/// The parts: the word for the style sheet, bytes, name, what it means.
fn parts(report: &Report) -> Vec<(&'static str, u64, Word, Word)> {
    let (space, records) = (report.space, report.records);
    let mut parts = vec![
        ("live", space.live, Word::Live, Word::LiveAbout),
        ("history", space.history, Word::History, Word::HistoryAbout),
        ("waste", space.waste, Word::Waste, Word::WasteAbout),
        ("free", space.free, Word::Free, Word::FreeAbout),
    ];
    for (part, usage, name) in [
        ("leases", records.leases, Word::LeasesPart),
        ("roles", records.roles, Word::RolesPart),
        ("users", records.users, Word::UsersPart),
    ] {
        if usage.bytes > 0 {
            let about = Word::InTotal(figures::count(usage.count));
            parts.push((part, usage.bytes, name, about));
        }
    }
    parts.push(("rest", report.other_bytes(), Word::Rest, Word::RestAbout));
    parts
}

/// The bar and its legend, which is what a screen reader reads.
pub(super) fn space(report: &Report, language: Language) -> Html {
    let parts = parts(report);
    let whole = report.file_bytes;
    // Steps of a thousandth, as a drawing's own units: no style stands in the page.
    let mut from = 0;
    let piece = |(part, bytes, ..): &(&'static str, u64, Word, Word)| {
        let at = from;
        from += bytes;
        let of = |bytes: u64| (u128::from(bytes) * 1000 / u128::from(whole.max(1))).to_string();
        html! {
            <rect data-part={*part} x={of(at)} width={of(*bytes)} y="0" height="1" />
        }
    };
    let pieces: Html = parts.iter().map(piece).collect();
    let row = |(part, bytes, name, about): &(&'static str, u64, Word, Word)| {
        html! {
            <li data-part={*part} data-bytes={bytes.to_string()}>
                <i class="swatch" />
                <b>{ language.say(name) }</b>
                <span class="percent">{ figures::percent(*bytes, whole) }</span>
                <span>{ figures::size(*bytes) }</span>
                <small>{ language.say(about) }</small>
            </li>
        }
    };
    html! {
        <section class="space" data-testid="space" data-bytes={whole.to_string()}
            data-exact={report.exact.to_string()}>
            <h3>{ language.say(&Word::Adds(figures::size(whole))) }</h3>
            <svg class="adds-up" viewBox="0 0 1000 1" preserveAspectRatio="none" aria-hidden="true">
                { pieces }
            </svg>
            <ul class="spans">{ for parts.iter().map(row) }</ul>
        </section>
    }
}
