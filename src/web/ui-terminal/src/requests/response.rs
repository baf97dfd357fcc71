//! Renders a response as a table with each field's name, value and meaning.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::view::{FieldRow, RequestDetail};
use ui_base::{
    drawing::glossary::{FieldTerm, render_glossary_term},
    i18n::Strings,
};

/// Renders the fields of the response, or the error, or a note that there is no response.
pub(super) fn render_response(call: &RequestDetail, strings: &Strings) -> Html {
    let texts = strings.requests();
    html! {
        <section class="tongue" data-testid="tongue-answer" aria-label={texts.response_fields}>
            <h3>{ texts.response_fields }</h3>
            if let Some(error) = &call.refused {
                <p class="refused" lang="en">{ error }</p>
            } else if call.rows.is_empty() {
                <p class="muted">{ texts.no_response }</p>
            } else {
                <table class="dense-table fields">
                    <tbody>{ for call.rows.iter().map(|field| render_field_row(field, strings)) }</tbody>
                </table>
            }
        </section>
    }
}

/// Renders a field's name, linked to its glossary entry if it has one.
pub(super) fn render_field_name(row: &FieldRow) -> Html {
    let term = match (row.within, row.name) {
        // This is the server's version, not a key's.
        ("", "version") => None,
        (_, "raft_term" | "raftTerm") => Some(FieldTerm::Term),
        (_, "memberID") => Some(FieldTerm::MemberId),
        (_, "raftIndex") => Some(FieldTerm::Committed),
        (_, "raftAppliedIndex") => Some(FieldTerm::Applied),
        (_, "isLearner") => Some(FieldTerm::Learner),
        (_, "compact_revision") => Some(FieldTerm::Compaction),
        (_, "dbSize") => Some(FieldTerm::Database),
        (_, "grantedTTL") => Some(FieldTerm::Ttl),
        (_, name) => FieldTerm::from_name(name),
    };
    term.map_or_else(
        || html! { row.name },
        |term| render_glossary_term(term, row.name),
    )
}

/// Renders the table row for a response field. Unset fields are dimmed.
fn render_field_row(row: &FieldRow, strings: &Strings) -> Html {
    html! {
        <tr data-unset={row.unset.then_some("true")} data-depth={row.depth.min(6).to_string()}>
            <th scope="row" lang="en">{ render_field_name(row) }</th>
            <td lang="en">{ &row.value }</td>
            <td>{ (strings.requests().field)(row.within, row.name) }</td>
        </tr>
    }
}
