//! The inspector's details of a key: one version with what changed in it, its metadata, and the history.

use bytes::Bytes;
use yew::prelude::*;

use super::{Context, Details, explanations, render_list, render_sentence};
use crate::i18n::StoreStrings as _;
use playground_logic::{Subject, facts};
use session::view::{DiffKind, HistoryRow, KeyDetail, diff};
use ui_base::{
    drawing::{
        formatting::{escape_bytes, escape_key, format_clock_time, truncate_and_escape_bytes},
        geometry::text::{elide_middle, mono_width},
        glossary::field_name_with_glossary,
    },
    labels::{ValueLabel, changed_fields, fit_value_labels, indent_json},
};
use units::LeaseId;

/// The maximum number of bytes shown of a value. `etcdctl get` prints the whole value.
const VALUE_BYTES_MAX: usize = 64 * 1024;

/// Each comma of a value up to this size adds an element, where the line can wrap.
const WRAPPED_VALUE_BYTES_MAX: usize = 2 * 1024;
const HISTORY_ROWS_MAX: usize = 50;
/// The room for a value in the history, in characters.
const HISTORY_COLUMNS: f64 = 20.0;

pub fn details(context: &Context<'_>, key: &Bytes, revision: Option<u64>) -> Details {
    let name = escape_key(key);
    let Some(detail) = facts::key_at(context.session, context.member, key, revision) else {
        let text = revision.map_or_else(
            || context.words.inspector().unknown_key.to_owned(),
            |at| (context.words.store().read_not_yet)(at, &name),
        );
        return Details {
            name,
            label: None,
            body: render_sentence(None, text),
        };
    };
    let shown = detail.history.iter().find(|row| row.revision == detail.at);
    let is_compacted = shown.is_some_and(|row| row.compacted);
    let is_latest = detail
        .history
        .last()
        .is_some_and(|row| row.revision == detail.at);
    let strings = context.words.inspector();
    let state = if detail.tombstone {
        Some((strings.deleted_in)(
            detail.modified,
            shown.is_some_and(|row| row.ran_out),
        ))
    } else if is_compacted {
        Some(context.words.revisions().is_compacted.to_owned())
    } else {
        (!is_latest).then(|| (strings.old_value)(detail.modified))
    };
    let has_value = !detail.tombstone && !is_compacted;
    // The key of a lock has no value to show.
    let until = detail.history.iter().find(|row| row.revision > detail.at);
    let holds_lock = context.session.holds_lock(
        context.member,
        key,
        until.map_or(u64::MAX, |row| row.revision.main - 1),
    );
    let value = || {
        holds_lock.map_or_else(
            || render_value(context, &detail),
            |holds| render_sentence(None, (strings.lock_key)(holds, !is_latest).to_owned()),
        )
    };
    let body = html! {
        <div class="subject__columns">
            <div>
                { state.map(|text| render_sentence(Some("caution"), text)) }
                if has_value { { value() }{ render_fields(context, &detail) }{ render_explanations(context, &detail) } }
            </div>
            <div>{ render_history(context, &detail) }</div>
        </div>
    };
    Details {
        label: Some((context.words.revisions().card)(
            &name,
            &detail.at.to_string(),
        )),
        name,
        body,
    }
}

/// Renders the value with its new parts marked, and what the previous value had in their place.
fn render_value(context: &Context<'_>, detail: &KeyDetail) -> Html {
    let previous = detail
        .history
        .iter()
        .rfind(|row| row.revision < detail.at)
        .filter(|row| !row.tombstone && !row.compacted);
    let (text, omitted) = truncate_and_escape_bytes(&detail.value, VALUE_BYTES_MAX);
    // A line break is easier to read than its escape.
    let with_lines = |bytes: &[u8]| {
        bytes
            .split(|byte| *byte == b'\n')
            .map(escape_bytes)
            .collect::<Vec<_>>()
            .join("\n")
    };
    // Compact JSON has no spaces, and would otherwise wrap in the middle of a word.
    let with_breaks = |bytes: &[u8]| -> Html {
        let text = with_lines(bytes);
        if detail.value.len() > WRAPPED_VALUE_BYTES_MAX {
            return html! { text };
        }
        text.split_inclusive(',')
            .map(|field| html! { <>{ field }if field.ends_with(',') { <wbr /> }</> })
            .collect()
    };
    let value = if omitted > 0 {
        html! { <>{ text }<span class="muted">{ " " }{ (context.words.revisions().more_bytes)(omitted) }</span></> }
    } else if detail.value.is_empty() {
        html! { <span class="muted">{ context.words.store().empty_value }</span> }
    } else {
        let readable =
            |bytes: &[u8]| indent_json(bytes).map_or_else(|| bytes.to_vec(), String::into_bytes);
        let (old, new) = (
            readable(previous.map_or(&detail.value, |row| &row.value)),
            readable(&detail.value),
        );
        let segments = diff(&old, &new).into_iter();
        segments
            .map(|(kind, bytes)| match kind {
                DiffKind::Same => with_breaks(bytes),
                DiffKind::New => html! { <ins>{ with_breaks(bytes) }</ins> },
                DiffKind::Gone => Html::default(),
            })
            .collect()
    };
    let change = previous.and_then(|row| {
        if row.value == detail.value {
            return Some(render_sentence(None, (context.words.revisions().same_value)(&format!("rev {}", row.revision.main))));
        }
        let fields = changed_fields(&row.value, &detail.value);
        // If fields were only added, their marks above say it all.
        if fields.is_empty() && !changed_fields(&detail.value, &row.value).is_empty() && !changed_fields(&row.value, b"").is_empty() {
            return None;
        }
        let old = if fields.is_empty() { shorten(&row.value) } else { elide_middle(&fields.join(", "), 160) };
        Some(html! { <p data-field="previous">{ (context.words.inspector().had)(row.revision.main) }{ " " }<del>{ old }</del></p> })
    });
    html! { <><pre data-field="value" tabindex="0">{ value }</pre>{ change }</> }
}

pub(super) fn shorten(value: &[u8]) -> String {
    let (text, omitted) = truncate_and_escape_bytes(value, 120);
    if omitted > 0 { text + "…" } else { text }
}

fn render_fields(context: &Context<'_>, detail: &KeyDetail) -> Html {
    let [created, written, number] = context.words.inspector().fields;
    let link = |subject, text: String| html! { <button type="button" class="subject__link" onclick={context.select(subject)}>{ text }</button> };
    let revision = |revision: u64| match context.links_revisions {
        true => link(Subject::Revision(revision), revision.to_string()),
        false => html! { revision },
    };
    let field = |label: &'static str, name: &'static str, value: Html| {
        html! { <div data-field={name}><dt>{ label }<code>{ field_name_with_glossary(name) }</code></dt><dd>{ value }</dd></div> }
    };
    let lease = (detail.lease != LeaseId::NONE).then(|| {
        let name = (context.words.labels.lease)(&context.session.lease_letter(detail.lease));
        html! { <p data-field="lease">{ link(Subject::Lease(detail.lease), name) }{ " " }<code>{ detail.lease.to_string() }</code></p> }
    });
    html! {
        <>
            <dl class="subject__fields">
                { field(created, "create_revision", revision(detail.create)) }
                { field(written, "mod_revision", revision(detail.modified)) }
                { field(number, "version", html! { detail.version }) }
            </dl>
            { lease }
        </>
    }
}

/// Describes the log entry that created a key's change, and the command or expiry behind it.
pub(super) fn describe_origin(context: &Context<'_>, detail: &KeyDetail) -> String {
    let strings = context.words.revisions();
    let entry = detail
        .index
        .zip(detail.term)
        .map(|(index, term)| (strings.entry)(&index.0.to_string(), &term.0.to_string()));
    let by = detail.by.as_ref().map(|by| match &by.shell {
        Some(shell) => (strings.by_name)(
            &context.words.shell_name(shell),
            &format_clock_time(by.time),
        ),
        None => (strings.by_expiry)(&format_clock_time(by.time)),
    });
    entry.into_iter().chain(by).collect::<Vec<_>>().join(" · ")
}

fn render_explanations(context: &Context<'_>, detail: &KeyDetail) -> Html {
    let all = [
        explanations::explain_create_revision,
        explanations::explain_mod_revision,
        explanations::explain_version,
        explanations::explain_lease,
    ];
    let sentences = all
        .into_iter()
        .map(|explain| explain(detail, context.words))
        .chain([describe_origin(context, detail)]);
    html! {
        <details>
            <summary>{ context.words.inspector().explain_fields }</summary>
            { for sentences.map(|text| render_sentence(None, text)) }
        </details>
    }
}

/// Returns a label for each change, oldest first.
fn label_changes(context: &Context<'_>, rows: &[HistoryRow]) -> Vec<String> {
    let has_value = |row: &&HistoryRow| !row.tombstone && !row.compacted;
    let values: Vec<_> = rows
        .iter()
        .filter(has_value)
        .map(|row| (row.revision.main, &row.value[..]))
        .collect();
    let labels = ValueLabel::for_values(&values, 0, &context.words.labels);
    let room = vec![(mono_width("0", HISTORY_COLUMNS), 1.0); labels.len()];
    let mut texts = fit_value_labels(&labels, &room).into_iter();
    rows.iter()
        .map(|row| {
            if has_value(&row) {
                texts.next().flatten().unwrap_or_else(|| "…".to_owned())
            } else {
                String::new()
            }
        })
        .collect()
}

fn render_history(context: &Context<'_>, detail: &KeyDetail) -> Html {
    let (words, rows) = (
        context.words,
        &detail.history[detail.history.len().saturating_sub(HISTORY_ROWS_MAX)..],
    );
    // A member that is cut off may not know the latest value.
    let is_behind = facts::readable_revisions(context.session, context.member).1
        < context.session.cluster().revision
        && !context.session.can_serve_requests(context.member);
    let item = |(index, (row, value)): (usize, (&HistoryRow, String))| {
        let is_latest = index + 1 == rows.len();
        let note = match row {
            HistoryRow { ran_out: true, .. } => words.keys().lease_expired,
            HistoryRow {
                tombstone: true, ..
            } => words.revisions().deleted,
            HistoryRow {
                compacted: true, ..
            } => words.revisions().compacted,
            _ if is_latest && !is_behind => words.inspector().now,
            _ => "",
        };
        let subject = Subject::Key {
            key: detail.key.clone(),
            revision: (!is_latest).then_some(row.revision.main),
        };
        context.render_row(
            subject,
            [format!("rev {}", row.revision.main), value, note.to_owned()],
            row.revision == detail.at,
        )
    };
    let items = rows
        .iter()
        .zip(label_changes(context, rows))
        .enumerate()
        .rev()
        .map(item)
        .collect();
    let is_cut = !detail.complete || rows.len() < detail.history.len();
    let later = detail.later.iter().zip(label_changes(context, &detail.later)).map(|(row, value)| {
        let note = if row.tombstone { words.revisions().deleted } else { "" };
        html! { <li class="subject__row"><span>{ format!("rev {}", row.revision.main) }</span><code>{ value }</code><small>{ note }</small></li> }
    });
    html! {
        <>
            { render_list(words.inspector().history, items, is_cut.then(|| words.inspector().older_changes.to_owned())) }
            if !detail.later.is_empty() { { render_list(&(words.keys().later_changes)(context.session.branch_name()), later.collect(), None) } }
        </>
    }
}
