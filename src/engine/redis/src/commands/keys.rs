//! Commands on keys of any kind.

use super::Call;
use crate::{
    data::{Data, matches},
    reply::{Outcome, Reply, SYNTAX},
};

pub(super) fn dbsize(call: &mut Call<'_>) -> Outcome {
    Ok(Reply::count(call.data.len()))
}

pub(super) fn del(call: &mut Call<'_>) -> Outcome {
    let mut gone = 0;
    for key in &call.words[1..] {
        let live = call.data.live(key, call.now).is_some();
        gone += usize::from(call.data.remove(key) && live);
    }
    call.changed(gone > 0);
    Ok(Reply::count(gone))
}

pub(super) fn exists(call: &mut Call<'_>) -> Outcome {
    let keys = call.words[1..].iter();
    let there = keys.filter(|key| call.data.live(key, call.now).is_some());
    Ok(Reply::count(there.count()))
}

pub(super) fn flushall(call: &mut Call<'_>) -> Outcome {
    let known = match call.words.len() {
        1 => true,
        2 => matches!(call.option(1).as_str(), "async" | "sync"),
        _ => false,
    };
    if !known {
        return Err(SYNTAX.into());
    }
    *call.data = Data::default();
    // Replicas are told even if there was nothing.
    call.changed(true);
    Ok(Reply::ok())
}

pub(super) fn keys(call: &mut Call<'_>) -> Outcome {
    let pattern = call.key();
    let keys = call.data.iter().map(|(key, _)| key);
    let found = keys.filter(|key| matches(&pattern, key));
    let live = found.filter(|key| call.data.live(key, call.now).is_some());
    Ok(Reply::list(live.cloned()))
}

pub(super) fn kind(call: &mut Call<'_>) -> Outcome {
    let kind = call.value().map_or("none", |value| value.kind());
    Ok(Reply::Status(kind.to_owned()))
}
