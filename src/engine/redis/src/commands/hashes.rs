//! Commands on hashes.

use super::Call;
use crate::{
    data::{Fields, Value},
    reply::{Outcome, Reply, wrong_arity},
};

fn new() -> Value {
    Value::Hash(Fields::default())
}

pub(super) fn hset(call: &mut Call<'_>) -> Outcome {
    let pairs = &call.words[2..];
    if !pairs.len().is_multiple_of(2) {
        return Err(wrong_arity("hset"));
    }
    call.fields()?;
    let added = call.data.change(&call.words[1], new, |value| {
        let Value::Hash(fields) = value else { return 0 };
        let pairs = pairs.chunks(2);
        let new = pairs.filter(|pair| fields.set(&pair[0], &pair[1]));
        new.count()
    });
    call.changed(true);
    Ok(Reply::count(added))
}

pub(super) fn hget(call: &mut Call<'_>) -> Outcome {
    let fields = call.fields()?;
    let value = fields.and_then(|field| field.get(&call.words[2]));
    Ok(Reply::maybe(value.cloned()))
}

pub(super) fn hgetall(call: &mut Call<'_>) -> Outcome {
    let pairs = call.fields()?.map(Fields::in_order).unwrap_or_default();
    Ok(Reply::list(
        pairs.into_iter().flat_map(|(field, value)| [field, value]),
    ))
}

pub(super) fn hdel(call: &mut Call<'_>) -> Outcome {
    if call.fields()?.is_none() {
        return Ok(Reply::Integer(0));
    }
    let gone = call.data.change(&call.words[1], new, |value| {
        let Value::Hash(fields) = value else { return 0 };
        call.words[2..]
            .iter()
            .filter(|word| fields.remove(word))
            .count()
    });
    call.changed(gone > 0);
    Ok(Reply::count(gone))
}
