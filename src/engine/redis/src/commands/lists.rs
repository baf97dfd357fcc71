//! Commands on lists.

use super::{Call, range};
use crate::{
    data::{Items, Value},
    reply::{NOT_POSITIVE, Outcome, Reply, integer, wrong_arity},
};

fn new() -> Value {
    Value::List(Items::default())
}

pub(super) fn lpush(call: &mut Call<'_>) -> Outcome {
    push(call, true)
}

pub(super) fn rpush(call: &mut Call<'_>) -> Outcome {
    push(call, false)
}

fn push(call: &mut Call<'_>, left: bool) -> Outcome {
    call.items()?;
    let len = call.data.change(&call.words[1], new, |value| {
        let Value::List(items) = value else { return 0 };
        call.words[2..]
            .iter()
            .for_each(|word| items.push(word.clone(), left));
        items.len()
    });
    call.changed(true);
    Ok(Reply::count(len))
}

pub(super) fn lpop(call: &mut Call<'_>) -> Outcome {
    pop(call, "lpop", true)
}

pub(super) fn rpop(call: &mut Call<'_>) -> Outcome {
    pop(call, "rpop", false)
}

fn pop(call: &mut Call<'_>, name: &str, left: bool) -> Outcome {
    if call.words.len() > 3 {
        return Err(wrong_arity(name));
    }
    let wanted = match call.words.get(2) {
        None => None,
        Some(word) => {
            let count = integer(word)
                .ok()
                .and_then(|number| usize::try_from(number).ok());
            Some(count.ok_or(NOT_POSITIVE)?)
        }
    };
    let Some(len) = call.items()?.map(Items::len) else {
        return Ok(Reply::Nil);
    };
    let count = wanted.unwrap_or(1).min(len);
    if count == 0 {
        return Ok(Reply::Array(Vec::new()));
    }
    let mut taken = call.data.change(&call.words[1], new, |value| {
        let Value::List(items) = value else {
            return Vec::new();
        };
        (0..count).filter_map(|_| items.pop(left)).collect()
    });
    call.changed(true);
    Ok(match wanted {
        Some(_) => Reply::list(taken),
        None => Reply::maybe(taken.pop()),
    })
}

pub(super) fn llen(call: &mut Call<'_>) -> Outcome {
    Ok(Reply::count(call.items()?.map_or(0, Items::len)))
}

pub(super) fn lrange(call: &mut Call<'_>) -> Outcome {
    let (start, stop) = (integer(&call.words[2])?, integer(&call.words[3])?);
    let Some(items) = call.items()? else {
        return Ok(Reply::Array(Vec::new()));
    };
    let places = range(start, stop, items.len());
    let found = items.from(places.start).take(places.len());
    Ok(Reply::list(found.cloned()))
}
