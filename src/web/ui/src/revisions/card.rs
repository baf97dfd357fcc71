//! The KeyValue at one revision: each field with where it came from.

use std::rc::Rc;

use bytes::Bytes;
use yew::prelude::*;

use super::{changes::changes, history::history, restore, why};
use crate::{
    figures::{countdown, excerpt, key, moment},
    geometry::text::shorten,
    i18n::Words,
    icon::{Glyph, icon},
    terms::field_name,
    voice,
};
use session::view::KeyDetail;
use units::{LeaseId, Micros, Revision};

/// The card.
#[derive(Default)]
pub struct Card {
    /// The KeyValue.
    pub detail: Rc<KeyDetail>,
    pub words: &'static Words,
    pub followed: bool,
    /// The revision that is read at, where that is not the newest.
    pub read: Option<u64>,
    /// The newest revision at the moment looked at.
    pub head: u64,
    /// The moment looked at.
    pub now: Micros,
    /// The member whose data this is, where others have newer.
    pub stale: Option<AttrValue>,
    /// The branch's name.
    pub branch: AttrValue,
    /// The version that is compared with.
    pub base: Option<Revision>,
    /// Compares with another one.
    pub on_base: Callback<Option<Revision>>,
    /// Writes a line at the prompt.
    pub on_insert: Callback<String>,
    /// The line copied last.
    pub copied: Option<String>,
    /// Copies a line.
    pub on_copy: Callback<String>,
    /// Chooses another revision of the key.
    pub on_choose: Callback<(Bytes, Revision)>,
    /// Follows its lease.
    pub on_lease: Callback<LeaseId>,
}

/// Bytes of a value that are shown.
const VALUE_MAX: usize = 400;
/// Characters of the value before.
const WAS_MAX: usize = 28;

/// Who asked for it.
fn origin(card: &Card) -> Option<String> {
    let words = &card.words.revisions;
    let by = card.detail.by.as_ref()?;
    let time = moment(by.time);
    Some(match &by.shell {
        Some(name) => (words.by_name)(&card.words.shell_name(name), &time),
        None => (words.by_expiry)(&time),
    })
}

/// The entry that made it, and who asked for it.
fn made_by(card: &Card) -> String {
    let detail = &card.detail;
    let entry = detail.index.map(|index| {
        let term = detail
            .term
            .map_or_else(|| "t–".to_owned(), |term| term.to_string());
        (card.words.revisions.entry)(&index.to_string(), &term)
    });
    [entry, origin(card)]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" · ")
}

/// What the value was before.
fn was(card: &Card) -> String {
    let words = &card.words.revisions;
    let history = card.detail.history.iter();
    let before = history
        .rev()
        .find(|row| row.revision < card.detail.at && !row.compacted);
    match before {
        Some(before) if !before.tombstone && card.detail.version > 1 => {
            let revision = format!("r{}", before.revision.main);
            if before.value == card.detail.value {
                return (words.same_value)(&revision);
            }
            let (value, _) = excerpt(&before.value, WAS_MAX * 2);
            (words.was)(&shorten(&value, WAS_MAX), &revision)
        }
        Some(_) | None => String::new(),
    }
}

/// One field, and why its value is what it is.
fn field(name: &'static str, value: Html, note: String, why: Option<(String, String)>) -> Html {
    html! {
        <div class="field" data-field={name}>
            <dt><code>{ field_name(name) }</code></dt>
            <dd class="field-value">{ value }</dd>
            <dd class="field-note">{ note }
                if let Some((name, why)) = why {
                    <details><summary aria-label={name}>{ "?" }</summary><p>{ why }</p></details>
                }
            </dd>
        </div>
    }
}

/// The question and its answer.
fn why(
    card: &Card,
    name: &str,
    answer: fn(&KeyDetail, &Words) -> String,
) -> Option<(String, String)> {
    let words = card.words;
    Some(((words.keys.why)(name), answer(&card.detail, words)))
}

/// The lease, and how long it has.
fn lease(card: &Card) -> Html {
    let words = &card.words.revisions;
    let id = card.detail.lease;
    let why = why(card, "lease", why::lease);
    if id == LeaseId::NONE {
        let none = html! { <code class="dim">{ "0" }</code> };
        return field("lease", none, words.no_lease.to_owned(), why);
    }
    let onclick = card.on_lease.reform(move |_: MouseEvent| id);
    let left = card
        .detail
        .lease_left
        .map(|lease_left| (words.left)(&countdown(lease_left)));
    let link = html! {
        <button type="button" class="link" {onclick}><code>{ id.to_string() }</code></button>
    };
    field("lease", link, left.unwrap_or_default(), why)
}

/// The fields of a put.
fn put(card: &Card) -> Html {
    let detail = &card.detail;
    let words = &card.words.revisions;
    let create = if detail.create == detail.at.main {
        words.created_here.to_owned()
    } else {
        (words.created_at)(&format!("r{}", detail.create))
    };
    let (value, more) = excerpt(&detail.value, VALUE_MAX);
    let code = |text: String| html! { <code>{ text }</code> };
    let value = html! {
        <>
            <code class="value">{ format!("\"{value}\"") }</code>
            if more > 0 {
                <span class="dim">{ " " }{ (words.more_bytes)(more) }</span>
            }
        </>
    };
    html! {
        <>
            { field("value", value, was(card), None) }
            { field("create_revision", code(format!("r{}", detail.create)), create,
                why(card, "create_revision", why::create)) }
            { field("mod_revision", code(format!("r{}", detail.modified)), made_by(card),
                why(card, "mod_revision", why::modified)) }
            { field("version", code(format!("v{}", detail.version)),
                (words.nth_write)(detail.version), why(card, "version", why::version)) }
            { lease(card) }
        </>
    }
}

/// The way back to this value: a line at the prompt, which nothing runs.
fn restoring(card: &Card) -> Html {
    let detail = &card.detail;
    let words = &card.words.keys;
    let newest = detail.history.last();
    if newest.is_some_and(|newest| !newest.tombstone && newest.value == detail.value) {
        let now = card.stale.as_ref().map(|stale| (words.is_last)(stale));
        let now = now.unwrap_or_else(|| words.is_now.to_owned());
        return html! { <p class="hint">{ now }</p> };
    }
    let Some(line) = restore::put(&detail.key, &detail.value) else {
        let read = restore::get(&detail.key, detail.at.main);
        return html! { <p class="hint">{ (words.too_long)(&read) }</p> };
    };
    let onclick = card.on_insert.reform(move |_: MouseEvent| line.clone());
    html! {
        <>
            <button type="button" class="button" {onclick}>{ words.restore }</button>
            <p class="hint">{ words.restore_help }</p>
        </>
    }
}

/// The head: key, revision, version, and the command that reads just this.
fn head(card: &Card, key: String) -> Html {
    let detail = &card.detail;
    let tag = if detail.tombstone {
        card.words.revisions.deleted.to_owned()
    } else {
        format!("v{}", detail.version)
    };
    let line = restore::get(&detail.key, card.read.unwrap_or(detail.at.main));
    let name = (card.words.keys.copy)(&line);
    // A part of the name: who speaks it means this button.
    let short = format!("--rev={} -w json", card.read.unwrap_or(detail.at.main));
    let copied = card.copied.as_ref() == Some(&line);
    let onclick = card.on_copy.reform(move |_: MouseEvent| line.clone());
    html! {
        <header class="card-head">
            <h3><code title={key.clone()}>{ key }</code></h3>
            <span class="tag" data-followed={card.followed.to_string()}>
                { detail.at.to_string() }
            </span>
            <span class="tag">{ tag }</span>
            <span class="grow" />
            <button type="button" class="button" data-kind="quiet" aria-label={name.clone()}
                title={name} aria-description="" {onclick}>
                { icon(Glyph::Copy) }<code aria-hidden="true">{ short }</code>
            </button>
            <span class="dim" role="status" aria-live="off">
                { voice::heard(if copied { card.words.keys.copied } else { "" }) }
            </span>
        </header>
    }
}

pub fn card(card: &Card) -> Html {
    let (detail, words) = (&card.detail, &card.words.revisions);
    let key = key(&detail.key);
    let gone = detail
        .history
        .iter()
        .any(|row| row.revision == detail.at && row.compacted);
    html! {
        <section class="card" aria-label={(words.card)(&key, &detail.at.to_string())}
            data-followed={card.followed.to_string()}>
            { head(card, key.clone()) }
            if gone {
                <p class="card-gone">{ words.is_compacted }</p>
            }
            <dl class="fields">
                if detail.tombstone {
                    { field("mod_revision",
                        html! { <code>{ format!("r{}", detail.modified) }</code> },
                        made_by(card), why(card, "mod_revision", why::modified)) }
                } else if !gone {
                    { put(card) }
                }
            </dl>
            if !gone && !detail.tombstone {
                { changes(detail, card.base, card.words, &card.on_base) }
                <div class="restoring">{ restoring(card) }</div>
            }
            { history(card) }
        </section>
    }
}
