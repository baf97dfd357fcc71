//! The last writes, the newest first, and the leases by their end.

use std::rc::Rc;

use database::{Answer, Ask, LeaseRow, Report, Source, Write, figures};
use ui::i18n::Language;
use yew::prelude::*;

use super::{
    desk::{Desk, use_answer},
    names::name,
    pieces::{ROWS, heads, more},
};
use crate::{wire::LISTED_LEASES, words::Word};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    /// Shows a key at a revision.
    pub(super) choose: Callback<(String, u64)>,
}

/// What is said of a write that the database itself lacks.
const fn source(source: Source) -> Option<Word> {
    match source {
        Source::Database => None,
        Source::Log => Some(Word::InLog),
        Source::Unconfirmed => Some(Word::Unconfirmed),
    }
}

#[component]
pub(super) fn Latest(props: &Props) -> Html {
    let most = use_state(|| ROWS);
    let answer = use_answer(&props.desk, Some(Ask::Latest { most: *most as u64 }));
    let Some(Answer::Latest { rows }) = answer.as_ref().map(Rc::as_ref) else {
        return Html::default();
    };
    let say = |word: &Word| props.language.say(word);
    let row = |write: &Write| {
        let (key, revision) = (write.key.clone(), write.revision);
        let onclick = props
            .choose
            .reform(move |_: MouseEvent| (key.clone(), revision));
        html! {
            <tr key={format!("{} {}", write.revision, write.key)}>
                <td>{ write.revision }</td>
                <td>{ write.at.map(figures::moment) }</td>
                <th scope="row">
                    <button type="button" {onclick}>
                        { name(&write.key, write.named.as_ref()) }
                        if let Some(word) = source(write.source) { <em>{ say(&word) }</em> }
                        if write.is_deletion { <em>{ say(&Word::Deleted) }</em> }
                    </button>
                </th>
                <td>{ figures::size(write.bytes) }</td>
            </tr>
        }
    };
    let onclick = {
        let (most, next) = (most.setter(), *most * 3);
        Callback::from(move |_: MouseEvent| most.set(next))
    };
    html! {
        <div class="latest">
            <table>
                { heads(props.language, &[Word::Version, Word::When, Word::Name, Word::Size]) }
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
            if rows.len() == *most { { more(props.language, ROWS as u64, onclick) } }
        </div>
    }
}

/// The leases that expire first. The worker has sorted them and dropped the others.
pub(super) fn leases(report: &Report, language: Language) -> Html {
    let (leases, all) = (&report.leases, report.records.leases.count);
    let say = |word: &Word| language.say(word);
    if leases.is_empty() {
        return html! { <p class="aside">{ say(&Word::NoLeases) }</p> };
    }
    let is_cut = leases.len() == LISTED_LEASES && all > LISTED_LEASES as u64;
    let cut = Word::FirstLeases(figures::count(leases.len() as u64), figures::count(all));
    let row = |lease: &LeaseRow| {
        html! {
            <tr key={lease.id.clone()}>
                <th scope="row" class="etcd-key">{ &lease.id }</th>
                <td>{ lease.ends_at.map(figures::moment) }</td>
                <td>{ say(&Word::Seconds(lease.ttl_seconds)) }</td>
                <td>{ figures::count(lease.keys) }</td>
            </tr>
        }
    };
    html! {
        <table class="leases-by-end">
            if is_cut { <caption class="aside">{ say(&cut) }</caption> }
            { heads(language, &[Word::Id, Word::Ends, Word::Ttl, Word::Keys]) }
            <tbody>{ for leases.iter().map(row) }</tbody>
        </table>
    }
}
