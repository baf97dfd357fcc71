//! When a key expires: `EXPIRE` and its like.

use super::{Call, Effect, words};
use crate::{
    data::UnixMs,
    reply::{Outcome, Refusal, Reply, integer},
};

pub(super) fn expire(call: &mut Call<'_>) -> Outcome {
    end_at(call, "expire", 1_000, true)
}

pub(super) fn pexpire(call: &mut Call<'_>) -> Outcome {
    end_at(call, "pexpire", 1, true)
}

pub(super) fn pexpireat(call: &mut Call<'_>) -> Outcome {
    end_at(call, "pexpireat", 1, false)
}

fn end_at(call: &mut Call<'_>, name: &str, scale: i64, from_now: bool) -> Outcome {
    let wanted = Condition::read(call)?;
    let number = integer(&call.word(2))?;
    let base = if from_now { call.now.cast_signed() } else { 0 };
    let until = number
        .checked_mul(scale)
        .and_then(|product| product.checked_add(base));
    let until = until.ok_or_else(|| {
        let text = format!("ERR invalid expire time in '{name}' command");
        Refusal(text)
    })?;
    let key = call.key();
    let Some(entry) = call.data.live(&key, call.now) else {
        return Ok(Reply::Integer(0));
    };
    if !wanted.holds(entry.until, until) {
        return Ok(Reply::Integer(0));
    }
    // Who follows a stream waits for its `DEL`.
    if until <= call.now.cast_signed() && call.now > 0 {
        call.data.remove(&key);
        call.effect = Effect::Other(words([b"DEL", &key]));
        return Ok(Reply::Integer(1));
    }
    let until: UnixMs = until.max(0).cast_unsigned();
    call.data.set_end(&key, Some(until));
    let text = until.to_string();
    call.effect = Effect::Other(words([b"PEXPIREAT", &key, text.as_bytes()]));
    Ok(Reply::Integer(1))
}

/// Which keys get the new end.
#[derive(Default)]
struct Condition {
    without: bool,
    with: bool,
    later: bool,
    sooner: bool,
}

impl Condition {
    fn read(call: &Call<'_>) -> Result<Self, Refusal> {
        let mut all = Self::default();
        for at in 3..call.words.len() {
            match call.option(at).as_str() {
                "nx" => all.without = true,
                "xx" => all.with = true,
                "gt" => all.later = true,
                "lt" => all.sooner = true,
                _ => {
                    let word = call.word(at);
                    let word = String::from_utf8_lossy(&word);
                    return Err(Refusal(format!("ERR Unsupported option {word}")));
                }
            }
        }
        if all.without && (all.with || all.later || all.sooner) {
            let text = "ERR NX and XX, GT or LT options at the same time are not compatible";
            return Err(text.into());
        }
        if all.later && all.sooner {
            return Err("ERR GT and LT options at the same time are not compatible".into());
        }
        Ok(all)
    }

    /// A key without an end has the latest of all.
    fn holds(&self, old: Option<UnixMs>, new: i64) -> bool {
        let old = old.map(u64::cast_signed);
        !(self.without && old.is_some()
            || self.with && old.is_none()
            || self.later && old.is_none_or(|old| new <= old)
            || self.sooner && old.is_some_and(|old| new >= old))
    }
}

pub(super) fn persist(call: &mut Call<'_>) -> Outcome {
    let key = call.key();
    let entry = call.data.live(&key, call.now);
    let ends = entry.is_some_and(|entry| entry.until.is_some());
    if ends {
        call.data.set_end(&key, None);
    }
    call.changed(ends);
    Ok(Reply::Integer(i64::from(ends)))
}

pub(super) fn ttl(call: &mut Call<'_>) -> Outcome {
    Ok(Reply::Integer(rest(call, |ms| (ms + 500) / 1_000)))
}

pub(super) fn pttl(call: &mut Call<'_>) -> Outcome {
    Ok(Reply::Integer(rest(call, |ms| ms)))
}

fn rest(call: &Call<'_>, unit: fn(i64) -> i64) -> i64 {
    match call.data.live(&call.key(), call.now) {
        None => -2,
        Some(entry) => entry.until.map_or(-1, |until| {
            let left = until.saturating_sub(call.now).min(i64::MAX as u64 - 500);
            unit(left.cast_signed())
        }),
    }
}
