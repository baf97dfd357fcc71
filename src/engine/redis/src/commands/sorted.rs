//! Commands on sorted sets.

use bytes::Bytes;

use super::{Call, range};
use crate::{
    data::{Score, Value},
    reply::{Outcome, Refusal, Reply, SYNTAX, integer},
};
use units::{Arrange, Map};

fn new() -> Value {
    Value::Sorted(Map::new())
}

/// What stands before the scores of a `ZADD`.
#[derive(Default)]
struct Options {
    if_new: bool,
    if_there: bool,
    if_greater: bool,
    if_less: bool,
    count_changed: bool,
    add: bool,
}

impl Options {
    /// The options, and where the scores begin.
    fn read(call: &Call<'_>) -> Result<(Self, usize), Refusal> {
        let mut all = Self::default();
        let mut at = 2;
        loop {
            match call.option(at).as_str() {
                "nx" => all.if_new = true,
                "xx" => all.if_there = true,
                "gt" => all.if_greater = true,
                "lt" => all.if_less = true,
                "ch" => all.count_changed = true,
                "incr" => all.add = true,
                _ => break,
            }
            at += 1;
        }
        let pairs = call.words.len() - at.min(call.words.len());
        if pairs == 0 || !pairs.is_multiple_of(2) {
            return Err(SYNTAX.into());
        }
        if all.if_new && all.if_there {
            return Err("ERR XX and NX options at the same time are not compatible".into());
        }
        let bounds = usize::from(all.if_greater) + usize::from(all.if_less);
        if bounds + usize::from(all.if_new) > 1 {
            let text = "ERR GT, LT, and/or NX options at the same time are not compatible";
            return Err(text.into());
        }
        if all.add && pairs > 2 {
            return Err("ERR INCR option supports a single increment-element pair".into());
        }
        Ok((all, at))
    }

    /// The score that a member gets, if it gets one.
    fn new_score(&self, old: Option<Score>, given: Score) -> Result<Option<Score>, Refusal> {
        let Some(old) = old else {
            return Ok((!self.if_there).then_some(given));
        };
        if self.if_new {
            return Ok(None);
        }
        let new = if self.add { old.plus(given)? } else { given };
        let held_back = (self.if_greater && new <= old) || (self.if_less && new >= old);
        Ok((!held_back).then_some(new))
    }
}

pub(super) fn zadd(call: &mut Call<'_>) -> Outcome {
    let (options, first) = Options::read(call)?;
    let mut pairs = Vec::new();
    for pair in call.words[first..].chunks(2) {
        pairs.push((Score::read(&pair[0])?, pair[1].clone()));
    }
    let mut members = call.sorted()?.cloned().unwrap_or_default();
    let (mut added, mut changed, mut last) = (0, 0, None);
    for (given, member) in pairs {
        let old = members.get(&member).copied();
        last = options.new_score(old, given)?;
        if let Some(new) = last {
            members.insert(member, new);
            added += usize::from(old.is_none());
            changed += usize::from(old.is_some_and(|old| old != new));
        }
    }
    let touched = added + changed > 0;
    if touched {
        call.data.change(&call.words[1], new, |value| {
            *value = Value::Sorted(members);
        });
    }
    call.changed(touched);
    Ok(if options.add {
        last.map_or(Reply::Nil, |score| Reply::text(score.to_string()))
    } else if options.count_changed {
        Reply::count(added + changed)
    } else {
        Reply::count(added)
    })
}

pub(super) fn zscore(call: &mut Call<'_>) -> Outcome {
    let score = call.sorted()?.and_then(|map| map.get(&call.words[2]));
    Ok(score.map_or(Reply::Nil, |score| Reply::text(score.to_string())))
}

pub(super) fn zrange(call: &mut Call<'_>) -> Outcome {
    let (mut scores, mut reverse) = (false, false);
    for at in 4..call.words.len() {
        match call.option(at).as_str() {
            "withscores" => scores = true,
            "rev" => reverse = true,
            _ => return Err(SYNTAX.into()),
        }
    }
    let (start, stop) = (integer(&call.words[2])?, integer(&call.words[3])?);
    let members = call.sorted()?;
    let mut all: Vec<(Score, Bytes)> = members.map_or_else(Vec::new, |members| {
        let pairs = members.iter();
        pairs
            .map(|(member, score)| (*score, member.clone()))
            .collect()
    });
    all.arrange();
    if reverse {
        all.reverse();
    }
    let found = &all[range(start, stop, all.len())];
    Ok(Reply::list(found.iter().flat_map(|(score, member)| {
        let score = scores.then(|| Bytes::from(score.to_string()));
        [Some(member.clone()), score].into_iter().flatten()
    })))
}
