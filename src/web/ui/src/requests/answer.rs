//! An answer field by field: its name, its value, and what it means.

use yew::prelude::*;

use crate::{
    i18n::Words,
    lesson::prose::prose,
    terms::{FieldTerm, explained},
};
use session::view::{RequestDetail, Row};

/// What became of a write that no answer tells of.
pub(super) fn fate(call: &RequestDetail, words: &Words) -> Html {
    let Some(fate) = &call.fate else {
        return Html::default();
    };
    html! {
        <p class="requests-fate" data-testid="request-fate">
            <b>{ (words.fate.verdict)(&fate.outcome) }</b>{ " " }
            { prose(&(words.fate.told)(fate)) }
        </p>
    }
}

/// The answer, or why there is none.
pub(super) fn answer(call: &RequestDetail, words: &Words) -> Html {
    let texts = &words.requests;
    html! {
        <section class="tongue" data-testid="tongue-answer" aria-label={texts.answer}>
            <h3>{ texts.answer }</h3>
            if let Some(error) = &call.refused {
                <p class="refused" lang="en">{ error }</p>
            } else if call.rows.is_empty() {
                <p class="dim">{ texts.no_answer }</p>
            } else {
                <table class="fields">
                    <tbody>{ for call.rows.iter().map(|field| row(field, words)) }</tbody>
                </table>
            }
        </section>
    }
}

/// A field's name, which is a term or needs no more than its words beside it.
pub(super) fn name(row: &Row) -> Html {
    let term = match (row.within, row.name) {
        // The server's, not a key's.
        ("", "version") => None,
        (_, "raft_term" | "raftTerm") => Some(FieldTerm::Term),
        (_, "memberID") => Some(FieldTerm::MemberId),
        (_, "raftIndex") => Some(FieldTerm::Committed),
        (_, "raftAppliedIndex") => Some(FieldTerm::Applied),
        (_, "isLearner") => Some(FieldTerm::Learner),
        (_, "compact_revision") => Some(FieldTerm::Compaction),
        (_, "dbSize") => Some(FieldTerm::Database),
        (_, "grantedTTL") => Some(FieldTerm::Ttl),
        (_, name) => FieldTerm::named(name),
    };
    term.map_or_else(|| html! { row.name }, |term| explained(term, row.name))
}

/// One field; what nobody set is dim.
fn row(row: &Row, words: &Words) -> Html {
    html! {
        <tr data-unset={row.unset.then_some("true")} data-depth={row.depth.min(6).to_string()}>
            <th scope="row" lang="en">{ name(row) }</th>
            <td lang="en">{ &row.value }</td>
            <td>{ (words.requests.field)(row.within, row.name) }</td>
        </tr>
    }
}
