//! Revisions that are gone or not there yet, orders that come too late, what the quota stops.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use bytes::Bytes;

use super::case::{Case, told};
use crate::view::{Hint, Slip};
use etcd::api::{Error, KeyValue, RangeRequest, Request, Response, SortOrder, SortTarget};

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    match case.refusal() {
        Some(Error::NoSpace) => return no_space(case),
        Some(Error::FutureRevision) => return future(case),
        Some(Error::Compacted) => return compacted(case),
        Some(_) => return None,
        None => {}
    }
    let error = Error::Compacted.to_string();
    if case.path() == "watch" && case.complaint.contains(&error) {
        return compacted(case);
    }
    limit(case)
        .or_else(|| base64(case))
        .or_else(|| prev_kv(case))
}

/// Its line with another revision.
fn at(case: &Case<'_>, revision: i64) -> Option<String> {
    let words = case.words;
    if let Some(place) = words.iter().position(|word| word.starts_with(b"--rev=")) {
        return case.with(place, format!("--rev={revision}"));
    }
    let place = words.iter().position(|word| word == b"--rev")?;
    case.with(place + 1, revision.to_string())
}

fn compacted(case: &Case<'_>) -> Option<Hint> {
    let oldest = case.state.store.compacted();
    if !matches!(case.path(), "get" | "watch") {
        return None;
    }
    told(
        Slip::Compacted(u64::try_from(oldest).ok()?),
        at(case, oldest),
    )
}

fn future(case: &Case<'_>) -> Option<Hint> {
    let newest = case.asked.last()?.newest;
    let revision = i64::try_from(newest).ok()?;
    let line = match case.path() {
        "get" => at(case, revision),
        "compaction" => case.line(&case.with_arg(0, Some(newest.to_string().as_bytes()))?),
        _ => return None,
    };
    told(Slip::Future(newest), line)
}

fn no_space(case: &Case<'_>) -> Option<Hint> {
    // A lesson has steps for each part of it, which could never be done after all at once.
    if case.session.is_lesson() {
        return None;
    }
    let revision = case.state.store.revision();
    let older = i64::try_from(revision).ok()? > case.state.store.compacted();
    let commands = runbook::commands("reclaim-space", &[("REVISION", &revision.to_string())]);
    // Compacting at the same revision twice is an error.
    let line = commands.get(usize::from(!older)..)?.join(" && ");
    // With users each of them would need one.
    told(Slip::NoSpace, (!case.state.auth.enabled).then_some(line))
}

/// A limit and something to sort by, without an order.
fn limit(case: &Case<'_>) -> Option<Hint> {
    let (Request::Range(asked), Response::Range(answer)) = (case.request()?, case.response()?)
    else {
        return None;
    };
    let unsorted = asked.sort_order() == SortOrder::None;
    if asked.limit <= 0 || asked.sort_target() == SortTarget::Key || !unsorted {
        return None;
    }
    let sorted = |order: SortOrder| {
        let request = RangeRequest {
            revision: answer.header?.revision,
            sort_order: order.into(),
            keys_only: false,
            ..asked.clone()
        };
        let found = case.state.store.range(&request).ok()?.kvs.into_iter();
        // Equal ones may stand in any order.
        let by = |value: KeyValue| match asked.sort_target() {
            SortTarget::Key => (0, value.key),
            SortTarget::Version => (value.version, Bytes::new()),
            SortTarget::Create => (value.create_revision, Bytes::new()),
            SortTarget::Mod => (value.mod_revision, Bytes::new()),
            SortTarget::Value => (0, value.value),
        };
        Some(found.map(by).collect::<Vec<_>>())
    };
    if sorted(SortOrder::None)? == sorted(SortOrder::Ascend)? {
        return None;
    }
    // The newest is what one looks for among revisions.
    let values = asked.sort_target() == SortTarget::Value;
    let order = if values { "ASCEND" } else { "DESCEND" };
    told(Slip::LimitFirst, case.and(&format!("--order={order}")))
}

/// A value of the JSON went on to a reader, as base64.
fn base64(case: &Case<'_>) -> Option<Hint> {
    let piped = case.typed.contains("jq") && !case.typed.contains("base64");
    let Response::Range(answer) = case.response()? else {
        return None;
    };
    if !piped || case.path() != "get" {
        return None;
    }
    let values = answer.kvs.iter().filter(|kv| kv.value.len() > 1);
    let mut coded = values.map(|value| STANDARD.encode(&value.value));
    let printed = |text: &String| case.out.iter().any(|line| line.trim_matches('"') == text);
    coded.find(printed)?;
    let mut words = case.words.to_vec();
    let format = |bytes: &[u8]| bytes.starts_with(b"-w") || bytes.starts_with(b"--write-out");
    let at = words.iter().position(|word| format(word))?;
    // The format stands in the same word or in the next.
    let alone = words[at] == b"-w" || words[at] == b"--write-out";
    words.drain(at..=at + usize::from(alone));
    words.push(b"--print-value-only".to_vec());
    told(Slip::Base64, case.line(&words))
}

/// `del --prev-kv` of a key that is gone but has a history.
fn prev_kv(case: &Case<'_>) -> Option<Hint> {
    let (Request::DeleteRange(asked), Response::DeleteRange(answer)) =
        (case.request()?, case.response()?)
    else {
        return None;
    };
    if !asked.prev_kv || answer.deleted > 0 || !asked.range_end.is_empty() {
        return None;
    }
    let revision = answer.header?.revision;
    let mut old = case.state.store.changes_back(&asked.key, u64::MAX);
    let kept = old.any(|change| !change.tombstone() && !change.compacted());
    let line = runbook::command(
        "reclaim-space/compact",
        &[("REVISION", &revision.to_string())],
    );
    kept.then_some(Hint {
        why: Slip::PrevKv,
        line: Some(line),
    })
}
