//! Shows the keys of a bbolt bucket as raw bytes, and decodes the selected key's value field by
//! field.

use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use session::view::{BucketRow, FieldValue, Storage, ValueField};
use ui_base::{
    drawing::{
        formatting::escape_bytes,
        geometry::text::elide_middle,
        glossary::{FieldTerm, field_name_with_glossary},
    },
    i18n::Strings,
};
use units::LeaseId;

/// The maximum number of characters of a decoded key that a row shows.
const MAX_KEY_CHARS: usize = 28;
const MAX_HEX_BYTES: usize = 48;

/// Renders a button for each bucket that is non-empty or selected, followed by the number of empty
/// buckets.
pub(super) fn render_bucket_buttons(
    view: &Storage,
    selected: &'static str,
    on_select: &Callback<&'static str>,
    strings: &'static Strings,
) -> Html {
    let empty_count = view.buckets.iter().filter(|bucket| bucket.1 == 0).count();
    let button = |(name, count): &(&'static str, usize)| {
        let name = *name;
        let onclick = on_select.reform(move |_: MouseEvent| name);
        html! {
            <button class="button button--small" type="button" {onclick} data-explains={FieldTerm::Bucket.name()}
                aria-pressed={(name == selected).to_string()}>
                { name }<span class="count">{ count }</span>
            </button>
        }
    };
    let visible = view
        .buckets
        .iter()
        .filter(|bucket| bucket.1 > 0 || bucket.0 == selected);
    html! {
        <div class="buckets" role="group" aria-label={strings.storage().buckets}>
            { for visible.map(button) }
            if empty_count > 0 {
                <span class="muted">{ (strings.storage().empty)(empty_count) }</span>
            }
        </div>
    }
}

/// Renders the visible keys of the bucket as a table, followed by the value of the selected key.
pub(super) fn render_bucket_rows(
    view: &Storage,
    selected: Option<usize>,
    on_select: &Callback<usize>,
    app_strings: &'static Strings,
) -> Html {
    let strings = app_strings.storage();
    let row = |(index, row): (usize, &BucketRow)| {
        let is_selected = selected == Some(index);
        let onclick = on_select.reform(move |_: MouseEvent| index);
        html! {
            <tr key={index} data-followed={is_selected.to_string()}>
                <td>{ render_key_bytes(row) }</td>
                <td>
                    <button type="button" aria-pressed={is_selected.to_string()} {onclick}>
                        { decoded_key_label(row) }
                    </button>
                </td>
            </tr>
        }
    };
    let columns = strings.columns.iter();
    html! {
        <>
            <div class="bucket-rows">
                <table class="dense-table">
                    <thead>
                        <tr>{
                            for columns.map(|column| html! { <th scope="col">{ *column }</th> })
                        }</tr>
                    </thead>
                    <tbody>
                        if view.before > 0 {
                            <tr><td colspan="2" class="muted">{ (strings.more_above)(view.before) }</td></tr>
                        }
                        { for view.rows.iter().enumerate().map(row) }
                    </tbody>
                </table>
            </div>
            if let Some(row) = selected.and_then(|index| view.rows.get(index)) {
                { render_value_fields(row, app_strings) }
            }
        </>
    }
}

/// Renders a bucket key in hex. A revision key is split into its main revision, separator, sub
/// revision and tombstone marker, with leading zeros dimmed.
fn render_key_bytes(row: &BucketRow) -> Html {
    let Some(key) = row.change.as_ref().map(|_| &row.key) else {
        return html! { <code title={escape_bytes(&row.key)}>{ elide_middle(&to_hex(&row.key), 60) }</code> };
    };
    let number = |part: &[u8]| {
        let zeros = part
            .iter()
            .take_while(|byte| **byte == 0)
            .count()
            .min(part.len() - 1);
        html! {
            <>
                <span class="zeros">{ to_hex(&part[..zeros]) }{ " " }</span>
                <b>{ to_hex(&part[zeros..]) }</b>
            </>
        }
    };
    html! {
        <code>
            { number(&key[..8]) }{ " 5f " }{ number(&key[9..17]) }
            if key.len() > 17 { <i>{ " 74" }</i> }
        </code>
    }
}

fn decoded_key_label(row: &BucketRow) -> String {
    match &row.change {
        Some((key, revision)) => {
            let tombstone_mark = if row.key.len() > 17 { "†" } else { "" };
            format!(
                "{}{tombstone_mark} {}",
                super::revision_label(*revision),
                elide_middle(&escape_bytes(key), MAX_KEY_CHARS)
            )
        }
        None => elide_middle(&format_bucket_key(&row.key), MAX_KEY_CHARS),
    }
}

/// Formats a bucket key as text, or as a big-endian hex number if it is exactly eight bytes long
/// and not all of them are visible ASCII characters.
fn format_bucket_key(key: &[u8]) -> String {
    match <[u8; 8]>::try_from(key) {
        Ok(number) if !key.iter().all(u8::is_ascii_graphic) => {
            format!("{:x}", u64::from_be_bytes(number))
        }
        _ => escape_bytes(key),
    }
}

fn render_value_fields(row: &BucketRow, strings: &'static Strings) -> Html {
    let name = row
        .change
        .as_ref()
        .map(|change| super::revision_label(change.1));
    let name = name.unwrap_or_else(|| format_bucket_key(&row.key));
    let field = |(index, field): (usize, &ValueField)| {
        html! {
            <tr key={index} data-field={field.name}>
                <td><code>{ to_truncated_hex(&row.value[field.span.clone()]) }</code></td>
                <td>{ field_name_with_glossary(field.name) }{ " " }<b>{ format_field_value(field) }</b></td>
            </tr>
        }
    };
    html! {
        <table class="dense-table bucket-value" data-testid="bucket-value">
            <caption>{ (strings.storage().value)(&name, row.value.len()) }</caption>
            <tbody>{ for row.fields.iter().enumerate().map(field) }</tbody>
        </table>
    }
}

fn format_field_value(field: &ValueField) -> String {
    match (&field.says, field.name) {
        (FieldValue::Number(id), "lease" | "ID") => LeaseId(id.cast_signed()).to_string(),
        (FieldValue::Number(number), _) => number.to_string(),
        (FieldValue::Text(text), "") => elide_middle(&escape_bytes(text), 400),
        (FieldValue::Text(text), _) => format!("\"{}\"", elide_middle(&escape_bytes(text), 200)),
    }
}

fn to_hex(part: &[u8]) -> String {
    let pairs: Vec<String> = part.iter().map(|byte| format!("{byte:02x}")).collect();
    pairs.join(" ")
}

fn to_truncated_hex(part: &[u8]) -> String {
    match part.get(..MAX_HEX_BYTES) {
        Some(first) if part.len() > MAX_HEX_BYTES => format!("{} …", to_hex(first)),
        _ => to_hex(part),
    }
}
