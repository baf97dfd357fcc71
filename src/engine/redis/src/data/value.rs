//! The five kinds of values. They must not know the key that they stand at.

use bytes::Bytes;

use super::Score;
use units::{Arrange, Map, Set, StateHash};

/// What a key can hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Text(Bytes),
    List(Items),
    Hash(Fields),
    Set(Set<Bytes>),
    /// Members with their scores.
    Sorted(Map<Bytes, Score>),
}

impl Value {
    /// As `TYPE` names it.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Text(_) => "string",
            Self::List(_) => "list",
            Self::Hash(_) => "hash",
            Self::Set(_) => "set",
            Self::Sorted(_) => "zset",
        }
    }

    /// Whether nothing is left of a collection.
    pub(crate) const fn is_gone(&self) -> bool {
        match self {
            Self::Text(_) => false,
            Self::List(items) => items.is_empty(),
            Self::Hash(fields) => fields.is_empty(),
            Self::Set(members) => members.is_empty(),
            Self::Sorted(members) => members.is_empty(),
        }
    }

    /// What it holds, in the order of its reads; members of a sorted set after their scores.
    pub fn contents(&self) -> Vec<Bytes> {
        match self {
            Self::Text(text) => vec![text.clone()],
            Self::List(items) => items.iter().cloned().collect(),
            Self::Hash(fields) => {
                let pairs = fields.in_order().into_iter();
                pairs.flat_map(|(field, value)| [field, value]).collect()
            }
            Self::Set(members) => members.iter().cloned().collect(),
            Self::Sorted(members) => {
                let pairs = members.iter();
                let pair = |(member, score): (&Bytes, &Score)| {
                    [Bytes::from(score.to_string()), member.clone()]
                };
                pairs.flat_map(pair).collect()
            }
        }
    }

    pub(super) fn fold(&self, hash: &mut StateHash) {
        hash.bytes(self.kind().as_bytes());
        match self {
            Self::Text(text) => {
                hash.bytes(text);
            }
            Self::List(items) => {
                for item in items.iter() {
                    hash.bytes(item);
                }
            }
            Self::Hash(fields) => {
                for (field, value) in fields.in_order() {
                    hash.bytes(&field).bytes(&value);
                }
            }
            Self::Set(members) => {
                for member in members.iter() {
                    hash.bytes(member);
                }
            }
            Self::Sorted(members) => {
                for (member, score) in members {
                    hash.bytes(member).bytes(score.to_string().as_bytes());
                }
            }
        }
    }
}

/// A list that grows at both ends: items under successive numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Items {
    items: Map<i64, Bytes>,
    /// The number of the first item.
    first: i64,
}

impl Items {
    /// How many there are.
    pub const fn len(&self) -> usize {
        self.items.len()
    }

    /// Whether there is none.
    pub const fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// All of them, from the left.
    pub fn iter(&self) -> impl Iterator<Item = &Bytes> {
        self.items.values()
    }

    /// Those from one place on.
    pub fn from(&self, start: usize) -> impl Iterator<Item = &Bytes> {
        let number = self.first.saturating_add_unsigned(start as u64);
        self.items.from(&number).map(|(_, item)| item)
    }

    pub(crate) fn push(&mut self, item: Bytes, left: bool) {
        if left {
            self.first -= 1;
            self.items.insert(self.first, item);
        } else {
            let after = self.first.saturating_add_unsigned(self.len() as u64);
            self.items.insert(after, item);
        }
    }

    pub(crate) fn pop(&mut self, left: bool) -> Option<Bytes> {
        if left {
            let (number, item) = self.items.pop_first()?;
            self.first = number + 1;
            return Some(item);
        }
        let last = self.first.saturating_add_unsigned(self.len() as u64) - 1;
        self.items.remove(&last)
    }
}

/// A hash, which keeps the order in which its fields came.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fields {
    fields: Map<Bytes, (u64, Bytes)>,
    next: u64,
}

impl Fields {
    /// How many there are.
    pub const fn len(&self) -> usize {
        self.fields.len()
    }

    /// Whether there is none.
    pub const fn is_empty(&self) -> bool {
        self.fields.is_empty()
    }

    /// The value of a field.
    pub fn get(&self, field: &[u8]) -> Option<&Bytes> {
        self.fields.get(field).map(|(_, value)| value)
    }

    /// All fields with their values, the oldest first.
    pub fn in_order(&self) -> Vec<(Bytes, Bytes)> {
        let mut all: Vec<_> = self.fields.iter().collect();
        all.arrange_by_key(|(_, (place, _))| *place);
        let pairs = all.into_iter();
        pairs
            .map(|(field, (_, value))| (field.clone(), value.clone()))
            .collect()
    }

    /// Sets a field and says whether it is new.
    pub(crate) fn set(&mut self, field: &Bytes, value: &Bytes) -> bool {
        if let Some(known) = self.fields.get_mut(field) {
            known.1 = value.clone();
            return false;
        }
        self.next += 1;
        self.fields
            .insert(field.clone(), (self.next, value.clone()));
        true
    }

    pub(crate) fn remove(&mut self, field: &[u8]) -> bool {
        self.fields.remove(field).is_some()
    }
}
