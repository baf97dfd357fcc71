//! A bucket's keys as bytes, and the value of the chosen one, field by field.

use yew::prelude::*;

use crate::{
    figures::bytes,
    geometry::text::shorten,
    i18n::Words,
    terms::{FieldTerm, field_name},
};
use session::view::{BucketRow, FieldValue, Storage, ValueField};
use units::LeaseId;

/// Characters of a key in a row, and bytes of a field in hex.
const TEXT_MAX: usize = 28;
const HEX_MAX: usize = 48;

/// The buckets that have something in them.
pub(super) fn buckets(
    view: &Storage,
    chosen: &'static str,
    choose: &Callback<&'static str>,
    words: &'static Words,
) -> Html {
    let empty = view.buckets.iter().filter(|bucket| bucket.1 == 0).count();
    let button = |(name, count): &(&'static str, usize)| {
        let name = *name;
        let onclick = choose.reform(move |_: MouseEvent| name);
        html! {
            <button type="button" class="button" data-kind="small" {onclick}
                data-explains={FieldTerm::Bucket.name()}
                aria-pressed={(name == chosen).to_string()}>
                { name }<span class="count">{ count }</span>
            </button>
        }
    };
    let full = view
        .buckets
        .iter()
        .filter(|bucket| bucket.1 > 0 || bucket.0 == chosen);
    html! {
        <div class="buckets" role="group" aria-label={words.storage.buckets}>
            { for full.map(button) }
            if empty > 0 {
                <span class="dim">{ (words.storage.empty)(empty) }</span>
            }
        </div>
    }
}

/// The keys in sight, and what the chosen one has.
pub(super) fn rows(
    view: &Storage,
    chosen: Option<usize>,
    choose: &Callback<usize>,
    words: &'static Words,
) -> Html {
    let said = &words.storage;
    let row = |(place, row): (usize, &BucketRow)| {
        let pressed = chosen == Some(place);
        let onclick = choose.reform(move |_: MouseEvent| place);
        html! {
            <tr key={place} data-followed={pressed.to_string()}>
                <td>{ key_bytes(row) }</td>
                <td>
                    <button type="button" aria-pressed={pressed.to_string()} {onclick}>
                        { reads_as(row) }
                    </button>
                </td>
            </tr>
        }
    };
    let columns = said.columns.iter();
    html! {
        <>
            <div class="bucket-rows">
                <table>
                    <thead>
                        <tr>{
                            for columns.map(|column| html! { <th scope="col">{ *column }</th> })
                        }</tr>
                    </thead>
                    <tbody>
                        if view.before > 0 {
                            <tr><td colspan="2" class="dim">{ (said.before)(view.before) }</td></tr>
                        }
                        { for view.rows.iter().enumerate().map(row) }
                    </tbody>
                </table>
            </div>
            if let Some(row) = chosen.and_then(|place| view.rows.get(place)) {
                { value(row, words) }
            }
        </>
    }
}

/// The bytes of a key; a revision's in their parts, zeros in front of a number pale.
fn key_bytes(row: &BucketRow) -> Html {
    let Some(key) = row.change.as_ref().map(|_| &row.key) else {
        return html! { <code title={bytes(&row.key)}>{ shorten(&hex(&row.key), 60) }</code> };
    };
    let number = |part: &[u8]| {
        let zeros = part
            .iter()
            .take_while(|byte| **byte == 0)
            .count()
            .min(part.len() - 1);
        html! {
            <>
                <span class="zeros">{ hex(&part[..zeros]) }{ " " }</span>
                <b>{ hex(&part[zeros..]) }</b>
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

fn reads_as(row: &BucketRow) -> String {
    match &row.change {
        Some((key, revision)) => {
            let gone = if row.key.len() > 17 { "†" } else { "" };
            format!("{}{gone} {}", revision, shorten(&bytes(key), TEXT_MAX))
        }
        None => shorten(&readable(&row.key), TEXT_MAX),
    }
}

/// A key that is a text, or else a number, as that.
fn readable(key: &[u8]) -> String {
    match <[u8; 8]>::try_from(key) {
        Ok(number) if !key.iter().all(u8::is_ascii_graphic) => {
            format!("{:x}", u64::from_be_bytes(number))
        }
        _ => bytes(key),
    }
}

fn value(row: &BucketRow, words: &'static Words) -> Html {
    let name = row.change.as_ref().map(|change| change.1.to_string());
    let name = name.unwrap_or_else(|| readable(&row.key));
    let field = |(place, field): (usize, &ValueField)| {
        html! {
            <tr key={place} data-field={field.name}>
                <td><code>{ long_hex(&row.value[field.span.clone()]) }</code></td>
                <td>{ field_name(field.name) }{ " " }<b>{ says(field) }</b></td>
            </tr>
        }
    };
    html! {
        <table class="bucket-value" data-testid="bucket-value">
            <caption>{ (words.storage.value)(&name, row.value.len()) }</caption>
            <tbody>{ for row.fields.iter().enumerate().map(field) }</tbody>
        </table>
    }
}

fn says(field: &ValueField) -> String {
    match (&field.says, field.name) {
        (FieldValue::Number(id), "lease" | "ID") => LeaseId(id.cast_signed()).to_string(),
        (FieldValue::Number(main), "create_revision" | "mod_revision") => format!("r{main}"),
        (FieldValue::Number(count), "version") => format!("v{count}"),
        (FieldValue::Number(number), _) => number.to_string(),
        (FieldValue::Text(text), "") => shorten(&bytes(text), 400),
        (FieldValue::Text(text), _) => format!("\"{}\"", shorten(&bytes(text), 200)),
    }
}

fn hex(part: &[u8]) -> String {
    let pairs: Vec<String> = part.iter().map(|byte| format!("{byte:02x}")).collect();
    pairs.join(" ")
}

fn long_hex(part: &[u8]) -> String {
    match part.get(..HEX_MAX) {
        Some(first) if part.len() > HEX_MAX => format!("{} …", hex(first)),
        _ => hex(part),
    }
}
