//! What a command does to the keys, and in which words replicas and files are told of it. It must
//! not know who sent it, nor whether it may write.

mod ends;
mod hashes;
mod keys;
mod lists;
mod sets;
mod sorted;
mod strings;
mod table;

use std::sync::Arc;

use bytes::Bytes;

pub(super) use table::{Run, Service, find};

use super::{
    data::{Data, Fields, Items, Score, UnixMs, Value},
    reply::{Refusal, WRONG_TYPE},
};
use units::{Map, Set};

/// The words of one command.
pub type Words = Arc<[Bytes]>;

/// Words of our own.
pub(super) fn words<const N: usize>(words: [&[u8]; N]) -> Words {
    words
        .iter()
        .map(|word| Bytes::copy_from_slice(word))
        .collect()
}

/// Which keys a command writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Touched<'a> {
    Nothing,
    Keys(&'a [Bytes]),
    All,
}

/// Which keys the command of these words writes, if it is obeyed.
pub fn touched(words: &[Bytes]) -> Touched<'_> {
    let command = words.first().and_then(|name| find(name));
    let Some(command) = command.filter(|command| command.writes && command.takes(words.len()))
    else {
        return Touched::Nothing;
    };
    match command.name {
        "flushall" => Touched::All,
        "del" => Touched::Keys(&words[1..]),
        _ => Touched::Keys(&words[1..2]),
    }
}

/// How replicas and files hear of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// It changed nothing.
    None,
    /// In its own words.
    Same,
    /// In others, which mean the same at any time.
    Other(Words),
}

/// One command at work.
pub(super) struct Call<'a> {
    pub(super) data: &'a mut Data,
    /// Zero while a stream or a file is followed: its author says what is expired.
    pub(super) now: UnixMs,
    pub(super) words: &'a [Bytes],
    pub(super) effect: Effect,
}

impl Call<'_> {
    /// A word by its place; the table has counted them.
    fn word(&self, at: usize) -> Bytes {
        self.words.get(at).cloned().unwrap_or_default()
    }

    fn key(&self) -> Bytes {
        self.word(1)
    }

    /// A word in small letters, to compare it with an option.
    fn option(&self, at: usize) -> String {
        let word = self
            .words
            .get(at)
            .map(|word| word.as_ref())
            .unwrap_or_default();
        String::from_utf8_lossy(word).to_ascii_lowercase()
    }

    fn value(&self) -> Option<&Value> {
        let key = self.words.get(1)?;
        self.data.live(key, self.now).map(|entry| &entry.value)
    }

    fn changed(&mut self, changed: bool) {
        if changed {
            self.effect = Effect::Same;
        }
    }

    fn text(&self) -> Result<Option<Bytes>, Refusal> {
        match self.value() {
            None => Ok(None),
            Some(Value::Text(text)) => Ok(Some(text.clone())),
            Some(_) => Err(WRONG_TYPE.into()),
        }
    }

    fn items(&self) -> Result<Option<&Items>, Refusal> {
        match self.value() {
            None => Ok(None),
            Some(Value::List(items)) => Ok(Some(items)),
            Some(_) => Err(WRONG_TYPE.into()),
        }
    }

    fn fields(&self) -> Result<Option<&Fields>, Refusal> {
        match self.value() {
            None => Ok(None),
            Some(Value::Hash(fields)) => Ok(Some(fields)),
            Some(_) => Err(WRONG_TYPE.into()),
        }
    }

    fn set(&self) -> Result<Option<&Set<Bytes>>, Refusal> {
        match self.value() {
            None => Ok(None),
            Some(Value::Set(members)) => Ok(Some(members)),
            Some(_) => Err(WRONG_TYPE.into()),
        }
    }

    fn sorted(&self) -> Result<Option<&Map<Bytes, Score>>, Refusal> {
        match self.value() {
            None => Ok(None),
            Some(Value::Sorted(members)) => Ok(Some(members)),
            Some(_) => Err(WRONG_TYPE.into()),
        }
    }
}

/// The places that `start` and `stop` name in a list of so many: negative ones count from its end.
fn range(start: i64, stop: i64, len: usize) -> std::ops::Range<usize> {
    let count = i64::try_from(len).unwrap_or(i64::MAX);
    let place = |at: i64| if at < 0 { at.saturating_add(count) } else { at };
    let start = place(start).max(0);
    let end = place(stop).saturating_add(1).clamp(0, count);
    if start >= end {
        return 0..0;
    }
    start as usize..end as usize
}
