//! `GET`, `SET` and `INCR`.

use bytes::Bytes;

use super::{Call, Effect, words};
use crate::{
    data::{UnixMs, Value},
    reply::{OVERFLOW, Outcome, Refusal, Reply, SYNTAX, integer},
};

pub(super) fn get(call: &mut Call<'_>) -> Outcome {
    call.text().map(Reply::maybe)
}

/// What the words after the value of a `SET` ask for.
#[derive(Default)]
struct Options {
    if_new: bool,
    if_there: bool,
    keep_end: bool,
    get: bool,
    /// The unit and the number, as written.
    end: Option<(&'static str, Bytes)>,
}

impl Options {
    fn read(call: &Call<'_>) -> Result<Self, Refusal> {
        let mut all = Self::default();
        let mut at = 3;
        while at < call.words.len() {
            let free = !all.keep_end && all.end.is_none();
            let timed = free && at + 1 < call.words.len();
            match call.option(at).as_str() {
                "nx" if !all.if_there => all.if_new = true,
                "xx" if !all.if_new => all.if_there = true,
                "get" => all.get = true,
                "keepttl" if all.end.is_none() => all.keep_end = true,
                unit if timed => {
                    let known = ["ex", "px", "exat", "pxat"]
                        .iter()
                        .find(|known| **known == unit);
                    let unit = *known.ok_or(SYNTAX)?;
                    at += 1;
                    all.end = Some((unit, call.word(at)));
                }
                _ => return Err(SYNTAX.into()),
            }
            at += 1;
        }
        Ok(all)
    }

    fn until(&self, now: UnixMs) -> Result<Option<UnixMs>, Refusal> {
        let Some((unit, number)) = &self.end else {
            return Ok(None);
        };
        let number = integer(number)?;
        let scale = if unit.starts_with('e') { 1_000 } else { 1 };
        let base = if unit.ends_with("at") {
            0
        } else {
            now.cast_signed()
        };
        let until = number
            .checked_mul(scale)
            .and_then(|product| product.checked_add(base));
        let until = until.filter(|_| number > 0);
        let until = until.ok_or("ERR invalid expire time in 'set' command")?;
        Ok(Some(until.cast_unsigned()))
    }
}

pub(super) fn set(call: &mut Call<'_>) -> Outcome {
    let options = Options::read(call)?;
    let until = options.until(call.now)?;
    let old = if options.get { call.text()? } else { None };
    let (key, value) = (call.key(), call.word(2));
    let there = call.data.live(&key, call.now);
    let answer = |plain: Reply| {
        if options.get {
            Reply::maybe(old)
        } else {
            plain
        }
    };
    if (options.if_new && there.is_some()) || (options.if_there && there.is_none()) {
        return Ok(answer(Reply::Nil));
    }
    let kept = there
        .and_then(|entry| entry.until)
        .filter(|_| options.keep_end);
    call.data
        .put(&key, Value::Text(value.clone()), until.or(kept));
    let is_span = options.end.is_some_and(|(unit, _)| unit != "pxat");
    call.effect = match until {
        // A span would begin anew wherever it is read.
        Some(until) if is_span => {
            let until = until.to_string();
            Effect::Other(words([b"SET", &key, &value, b"PXAT", until.as_bytes()]))
        }
        None if options.get => {
            let plain = call.words.iter().enumerate();
            let plain = plain.filter(|(at, bytes)| *at < 3 || !bytes.eq_ignore_ascii_case(b"get"));
            Effect::Other(plain.map(|(_, bytes)| bytes.clone()).collect())
        }
        _ => Effect::Same,
    };
    Ok(answer(Reply::ok()))
}

pub(super) fn incr(call: &mut Call<'_>) -> Outcome {
    let old = match call.text()? {
        Some(text) => integer(&text)?,
        None => 0,
    };
    let new = old.checked_add(1).ok_or(OVERFLOW)?;
    let key = call.key();
    let until = call.data.live(&key, call.now).and_then(|entry| entry.until);
    let value = Value::Text(new.to_string().into());
    call.data.put(&key, value, until);
    call.changed(true);
    Ok(Reply::Integer(new))
}
