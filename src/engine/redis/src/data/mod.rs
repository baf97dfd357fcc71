//! The keys of one server, with their values and their ends. It must not know replicas, files or
//! clients; what time it is, each call says.

mod glob;
mod score;
mod value;

use bytes::Bytes;

pub(super) use glob::matches;
pub use score::Score;
pub use value::{Fields, Items, Value};

use units::{Map, Set, StateHash};

/// Milliseconds since 1970, by the machine's own clock.
pub type UnixMs = u64;

/// What stands at a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub value: Value,
    /// When it expires.
    pub until: Option<UnixMs>,
}

/// All keys. Copies share what did not change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Data {
    keys: Map<Bytes, Entry>,
    ends: Set<(UnixMs, Bytes)>,
}

impl Data {
    /// What stands at a key, expired or not.
    pub fn entry(&self, key: &[u8]) -> Option<&Entry> {
        self.keys.get(key)
    }

    /// What stands at a key at this moment.
    pub fn live(&self, key: &[u8], now: UnixMs) -> Option<&Entry> {
        let entry = self.keys.get(key)?;
        entry
            .until
            .is_none_or(|until| until >= now)
            .then_some(entry)
    }

    /// Every key with what stands there, in order of their bytes.
    pub fn iter(&self) -> impl Iterator<Item = (&Bytes, &Entry)> {
        self.keys.iter()
    }

    /// How many keys there are, the expired ones too until they are removed.
    pub fn len(&self) -> usize {
        self.keys.len()
    }

    /// Whether there is no key.
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// How many keys will expire.
    pub fn ending(&self) -> usize {
        self.ends.len()
    }

    /// When the first key expires.
    pub fn next_end(&self) -> Option<UnixMs> {
        self.ends.iter().next().map(|(until, _)| *until)
    }

    /// The first key that is expired by now.
    pub(super) fn expired(&self, now: UnixMs) -> Option<Bytes> {
        let (until, key) = self.ends.iter().next()?;
        (*until < now).then(|| key.clone())
    }

    /// Puts a value at a key. An empty collection is no value: its key goes.
    pub(super) fn put(&mut self, key: &Bytes, value: Value, until: Option<UnixMs>) {
        self.remove(key);
        if value.is_gone() {
            return;
        }
        if let Some(until) = until {
            self.ends.insert((until, key.clone()));
        }
        self.keys.insert(key.clone(), Entry { value, until });
    }

    /// Changes a value where it stands; `change` gets a new one of its kind if there is none.
    pub(super) fn change<T>(
        &mut self,
        key: &Bytes,
        new: fn() -> Value,
        change: impl FnOnce(&mut Value) -> T,
    ) -> T {
        if !self.keys.contains_key(key) {
            let (value, until) = (new(), None);
            self.keys.insert(key.clone(), Entry { value, until });
        }
        let mut spare = new();
        let place = self.keys.get_mut(key).map(|entry| &mut entry.value);
        let value = place.unwrap_or(&mut spare);
        let result = change(value);
        if value.is_gone() {
            self.remove(key);
        }
        result
    }

    /// Sets or takes the end of a key that is there.
    pub(super) fn set_end(&mut self, key: &Bytes, until: Option<UnixMs>) {
        let Some(entry) = self.keys.get_mut(key) else {
            return;
        };
        let old = std::mem::replace(&mut entry.until, until);
        if let Some(old) = old {
            self.ends.remove(&(old, key.clone()));
        }
        if let Some(until) = until {
            self.ends.insert((until, key.clone()));
        }
    }

    /// Removes a key and says whether it was there.
    pub(super) fn remove(&mut self, key: &Bytes) -> bool {
        self.set_end(key, None);
        self.keys.remove(key).is_some()
    }

    /// Folds in every key and value.
    pub fn fold(&self, hash: &mut StateHash) {
        hash.len(self.len());
        for (key, entry) in &self.keys {
            hash.bytes(key)
                .u64(entry.until.map_or(0, |until| until + 1));
            entry.value.fold(hash);
        }
    }
}
