//! Commands on sets.

use bytes::Bytes;

use super::Call;
use crate::{
    data::Value,
    reply::{Outcome, Reply, integer},
};
use units::{Arrange, Set};

fn new() -> Value {
    Value::Set(Set::new())
}

pub(super) fn sadd(call: &mut Call<'_>) -> Outcome {
    call.set()?;
    let added = call.data.change(&call.words[1], new, |value| {
        let Value::Set(members) = value else { return 0 };
        let before = members.len();
        call.words[2..]
            .iter()
            .for_each(|word| members.insert(word.clone()));
        members.len() - before
    });
    call.changed(added > 0);
    Ok(Reply::count(added))
}

pub(super) fn srem(call: &mut Call<'_>) -> Outcome {
    if call.set()?.is_none() {
        return Ok(Reply::Integer(0));
    }
    let gone = call.data.change(&call.words[1], new, |value| {
        let Value::Set(members) = value else { return 0 };
        call.words[2..]
            .iter()
            .filter(|word| members.remove(*word))
            .count()
    });
    call.changed(gone > 0);
    Ok(Reply::count(gone))
}

pub(super) fn sismember(call: &mut Call<'_>) -> Outcome {
    let member = call.set()?.is_some_and(|set| set.contains(&call.words[2]));
    Ok(Reply::Integer(i64::from(member)))
}

/// Numbers alone come by their size, as Redis keeps them; all else by its bytes.
pub(super) fn smembers(call: &mut Call<'_>) -> Outcome {
    let members = call.set()?.map(|set| set.iter().cloned().collect());
    let mut members: Vec<Bytes> = members.unwrap_or_default();
    if members.iter().all(|member| integer(member).is_ok()) {
        members.arrange_by_key(|bytes| integer(bytes).unwrap_or_default());
    }
    Ok(Reply::list(members))
}
