//! The card that shows a `KeyValue` at one revision, with a note on where each field's value came
//! from.

use std::rc::Rc;

use bytes::Bytes;
use yew::prelude::*;

use super::{diff::render_value_diff, explanations, history::render_history, shell_commands};
use session::view::KeyDetail;
use ui_base::{
    drawing::{
        formatting::{escape_key, format_countdown, format_seconds, truncate_and_escape_bytes},
        geometry::text::elide_middle,
        glossary::field_name_with_glossary,
        icon::{Glyph, icon},
    },
    i18n::Strings,
    platform::announce,
};
use units::{LeaseId, Micros, Revision};

/// The data and callbacks needed to render the `KeyValue` card.
#[derive(Default)]
pub struct KeyValueCard {
    /// The `KeyValue` to show, with its key's history.
    pub detail: Rc<KeyDetail>,
    pub words: &'static Strings,
    pub followed: bool,
    /// The past revision that the user is reading at, or `None` for the latest.
    pub read_revision: Option<u64>,
    /// The member's latest revision at the simulated time being viewed.
    pub head_revision: u64,
    /// The simulated time being viewed.
    pub now: Micros,
    /// The name of the member whose data is shown, if that member is behind the cluster.
    pub stale_member: Option<AttrValue>,
    /// The name of the session's current timeline branch.
    pub branch: AttrValue,
    /// The revision that the user chose to compare the value with.
    pub diff_base: Option<Revision>,
    /// Called to compare the value with another revision.
    pub on_select_diff_base: Callback<Option<Revision>>,
    /// Types a command at the prompt without running it.
    pub on_insert: Callback<String>,
    /// The command that was last copied to the clipboard.
    pub copied_command: Option<String>,
    /// Copies a command to the clipboard.
    pub on_copy: Callback<String>,
    /// Called to select another revision of the key.
    pub on_select_revision: Callback<(Bytes, Revision)>,
    /// Called to select the key's lease and highlight it in every panel.
    pub on_select_lease: Callback<LeaseId>,
}

/// The maximum number of bytes shown of a value.
const MAX_VALUE_BYTES: usize = 400;
/// The maximum number of characters shown of the previous value.
const MAX_PREVIOUS_VALUE_CHARS: usize = 28;

/// Describes when the change was requested and by which shell, or that a lease expiry caused it.
fn describe_change_origin(card: &KeyValueCard) -> Option<String> {
    let strings = &card.words.revisions;
    let by = card.detail.by.as_ref()?;
    let time = format_seconds(by.time);
    Some(match &by.shell {
        Some(name) => (strings.by_name)(&card.words.shell_name(name), &time),
        None => (strings.by_expiry)(&time),
    })
}

/// Describes the log entry that created this revision, and what caused it.
fn describe_entry_and_origin(card: &KeyValueCard) -> String {
    let detail = &card.detail;
    let entry = detail.index.map(|index| {
        let term = detail
            .term
            .map_or_else(|| "t–".to_owned(), |term| term.to_string());
        (card.words.revisions.entry)(&index.to_string(), &term)
    });
    [entry, describe_change_origin(card)]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" · ")
}

/// Describes the key's previous value. Returns an empty string if the key was created at this
/// revision, or if the previous value was compacted.
fn describe_previous_value(card: &KeyValueCard) -> String {
    let strings = &card.words.revisions;
    let history = card.detail.history.iter();
    let before = history
        .rev()
        .find(|row| row.revision < card.detail.at && !row.compacted);
    match before {
        Some(before) if !before.tombstone && card.detail.version > 1 => {
            let revision = format!("r{}", before.revision.main);
            if before.value == card.detail.value {
                return (strings.same_value)(&revision);
            }
            let (value, _) = truncate_and_escape_bytes(&before.value, MAX_PREVIOUS_VALUE_CHARS * 2);
            (strings.previous_value)(&elide_middle(&value, MAX_PREVIOUS_VALUE_CHARS), &revision)
        }
        Some(_) | None => String::new(),
    }
}

/// Renders one field of the card with its value and a note. `explanation` is an optional expandable
/// explanation, as a label and a text.
fn render_field(
    name: &'static str,
    value: Html,
    note: String,
    explanation: Option<(String, String)>,
) -> Html {
    html! {
        <div class="legacy-field" data-field={name}>
            <dt><code>{ field_name_with_glossary(name) }</code></dt>
            <dd class="field-value">{ value }</dd>
            <dd class="field-note">{ note }
                if let Some((name, explanation)) = explanation {
                    <details><summary aria-label={name}>{ "?" }</summary><p>{ explanation }</p></details>
                }
            </dd>
        </div>
    }
}

/// Returns the label and the text of the expandable explanation for the named field.
fn field_explanation(
    card: &KeyValueCard,
    name: &str,
    explain: fn(&KeyDetail, &Strings) -> String,
) -> Option<(String, String)> {
    let strings = card.words;
    Some(((strings.keys.explain)(name), explain(&card.detail, strings)))
}

/// Renders the `lease` field: a link to the lease and its remaining time, or 0 if the key has no
/// lease.
fn render_lease_field(card: &KeyValueCard) -> Html {
    let strings = &card.words.revisions;
    let id = card.detail.lease;
    let explanation = field_explanation(card, "lease", explanations::explain_lease);
    if id == LeaseId::NONE {
        let none = html! { <code class="dim">{ "0" }</code> };
        return render_field("lease", none, strings.no_lease.to_owned(), explanation);
    }
    let onclick = card.on_select_lease.reform(move |_: MouseEvent| id);
    let left = card
        .detail
        .lease_left
        .map(|lease_left| (strings.time_left)(&format_countdown(lease_left)));
    let link = html! {
        <button type="button" class="link" {onclick}><code>{ id.to_string() }</code></button>
    };
    render_field("lease", link, left.unwrap_or_default(), explanation)
}

/// Renders the fields of a revision that was created by a put.
fn render_put_fields(card: &KeyValueCard) -> Html {
    let detail = &card.detail;
    let strings = &card.words.revisions;
    let create = if detail.create == detail.at.main {
        strings.created_here.to_owned()
    } else {
        (strings.created_at)(&format!("r{}", detail.create))
    };
    let (value, more) = truncate_and_escape_bytes(&detail.value, MAX_VALUE_BYTES);
    let code = |text: String| html! { <code>{ text }</code> };
    let value = html! {
        <>
            <code class="value">{ format!("\"{value}\"") }</code>
            if more > 0 {
                <span class="dim">{ " " }{ (strings.more_bytes)(more) }</span>
            }
        </>
    };
    html! {
        <>
            { render_field("value", value, describe_previous_value(card), None) }
            { render_field("create_revision", code(format!("r{}", detail.create)), create,
                field_explanation(card, "create_revision", explanations::explain_create_revision)) }
            { render_field("mod_revision", code(format!("r{}", detail.modified)), describe_entry_and_origin(card),
                field_explanation(card, "mod_revision", explanations::explain_mod_revision)) }
            { render_field("version", code(format!("v{}", detail.version)),
                (strings.nth_write)(detail.version), field_explanation(card, "version", explanations::explain_version)) }
            { render_lease_field(card) }
        </>
    }
}

/// Renders a button that types, but doesn't run, the `put` that restores this value. Shows a hint
/// instead if the value is current or too long.
fn render_restore_button(card: &KeyValueCard) -> Html {
    let detail = &card.detail;
    let strings = &card.words.keys;
    let newest = detail.history.last();
    if newest.is_some_and(|newest| !newest.tombstone && newest.value == detail.value) {
        let note = card
            .stale_member
            .as_ref()
            .map(|stale| (strings.latest_on_member)(stale));
        let note = note.unwrap_or_else(|| strings.current_value.to_owned());
        return html! { <p class="hint">{ note }</p> };
    }
    let Some(command) = shell_commands::put_command(&detail.key, &detail.value) else {
        let read = shell_commands::get_command(&detail.key, detail.at.main);
        return html! { <p class="hint">{ (strings.too_long)(&read) }</p> };
    };
    let onclick = card.on_insert.reform(move |_: MouseEvent| command.clone());
    html! {
        <>
            <button type="button" class="legacy-button" {onclick}>{ strings.restore }</button>
            <p class="hint">{ strings.restore_help }</p>
        </>
    }
}

/// Renders the card's header: the key, revision and version, and a button that copies the command
/// to read this revision.
fn render_card_header(card: &KeyValueCard, key: String) -> Html {
    let detail = &card.detail;
    let tag = if detail.tombstone {
        card.words.revisions.deleted.to_owned()
    } else {
        format!("v{}", detail.version)
    };
    let command =
        shell_commands::get_command(&detail.key, card.read_revision.unwrap_or(detail.at.main));
    let name = (card.words.keys.copy)(&command);
    // The visible text is part of the accessible name, so voice control users can say what they
    // see.
    let short = format!(
        "--rev={} -w json",
        card.read_revision.unwrap_or(detail.at.main)
    );
    let copied = card.copied_command.as_ref() == Some(&command);
    let onclick = card.on_copy.reform(move |_: MouseEvent| command.clone());
    html! {
        <header class="card-head">
            <h3><code title={key.clone()}>{ key }</code></h3>
            <span class="tag" data-followed={card.followed.to_string()}>
                { detail.at.to_string() }
            </span>
            <span class="tag">{ tag }</span>
            <span class="grow" />
            <button type="button" class="legacy-button" data-kind="quiet" aria-label={name.clone()}
                title={name} aria-description="" {onclick}>
                { icon(Glyph::Copy) }<code aria-hidden="true">{ short }</code>
            </button>
            <span class="dim" role="status" aria-live="off">
                { announce::render_text_and_read_aloud(if copied { card.words.keys.copied } else { "" }) }
            </span>
        </header>
    }
}

pub fn render_key_value_card(card: &KeyValueCard) -> Html {
    let (detail, strings) = (&card.detail, &card.words.revisions);
    let key = escape_key(&detail.key);
    let is_compacted = detail
        .history
        .iter()
        .any(|row| row.revision == detail.at && row.compacted);
    html! {
        <section class="legacy-card" aria-label={(strings.card)(&key, &detail.at.to_string())}
            data-followed={card.followed.to_string()}>
            { render_card_header(card, key.clone()) }
            if is_compacted {
                <p class="card-gone">{ strings.is_compacted }</p>
            }
            <dl class="fields">
                if detail.tombstone {
                    { render_field("mod_revision",
                        html! { <code>{ format!("r{}", detail.modified) }</code> },
                        describe_entry_and_origin(card), field_explanation(card, "mod_revision", explanations::explain_mod_revision)) }
                } else if !is_compacted {
                    { render_put_fields(card) }
                }
            </dl>
            if !is_compacted && !detail.tombstone {
                { render_value_diff(detail, card.diff_base, card.words, &card.on_select_diff_base) }
                <div class="restoring">{ render_restore_button(card) }</div>
            }
            { render_history(card) }
        </section>
    }
}
