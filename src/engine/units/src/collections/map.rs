//! A generic ordered map and set whose clones share unchanged data.
//!
//! The entries form a sorted array that is split into copy-on-write chunks, so cloning copies one
//! pointer per chunk of up to `CHUNK_CAPACITY` entries. Each instantiation generates about a tenth
//! as much code as a B-tree, which matters because users wait for the WebAssembly bundle to
//! download.

use std::{borrow::Borrow, sync::Arc};

use crate::collections::list::reserve_for_push;

/// The maximum number of entries in a chunk.
const CHUNK_CAPACITY: usize = 64;

/// A map that is sorted by key and cheap to clone.
#[derive(Clone, Debug)]
pub struct Map<K, V> {
    /// The entries in key order. No chunk is empty.
    chunks: Vec<Arc<Vec<(K, V)>>>,
    len: usize,
}

impl<K, V> Default for Map<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K, V> Map<K, V> {
    /// Creates an empty map.
    #[must_use]
    pub const fn new() -> Self {
        let chunks = Vec::new();
        Self { chunks, len: 0 }
    }

    /// Returns the number of entries.
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the map has no entries.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> Iter<'_, K, V> {
        self.iter_at((0, 0))
    }

    /// Iterates over the keys in ascending order.
    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// Iterates over the values in key order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    fn iter_at(&self, (chunk, slot): (usize, usize)) -> Iter<'_, K, V> {
        let mut chunks = self.chunks[chunk.min(self.chunks.len())..].iter();
        let entries = chunks
            .next()
            .map_or_else(Default::default, |chunk| chunk[slot..].iter());
        Iter { entries, chunks }
    }
}

impl<K: Ord, V> Map<K, V> {
    /// Returns the index of the chunk for `key`, and the slot in that chunk: `Ok` if the key is
    /// present, or `Err` with the insertion point.
    fn chunk_and_slot_of<Q: Ord + ?Sized>(&self, key: &Q) -> (usize, Result<usize, usize>)
    where
        K: Borrow<Q>,
    {
        let after = self
            .chunks
            .partition_point(|pairs| pairs[0].0.borrow() <= key);
        let chunk = after.saturating_sub(1);
        let slot = self.chunks.get(chunk).map_or(Err(0), |chunk| {
            chunk.binary_search_by(|(stored_key, _)| stored_key.borrow().cmp(key))
        });
        (chunk, slot)
    }

    /// Returns the value stored for `key`.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let (chunk, slot) = self.chunk_and_slot_of(key);
        let slot = slot.ok()?;
        Some(&self.chunks[chunk][slot].1)
    }

    /// Returns whether the map contains `key`.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.chunk_and_slot_of(key).1.is_ok()
    }

    /// Returns the entry with the greatest key that is less than or equal to `key`.
    pub fn last_at_or_before<Q: Ord + ?Sized>(&self, key: &Q) -> Option<(&K, &V)>
    where
        K: Borrow<Q>,
    {
        let (chunk, slot) = self.chunk_and_slot_of(key);
        let slot = slot.or_else(|slot| slot.checked_sub(1).ok_or(())).ok()?;
        self.chunks
            .get(chunk)?
            .get(slot)
            .map(|chunk| (&chunk.0, &chunk.1))
    }

    /// Iterates in order over the entries whose keys are greater than or equal to `key`.
    pub fn iter_from<Q: Ord + ?Sized>(&self, key: &Q) -> Iter<'_, K, V>
    where
        K: Borrow<Q>,
    {
        let (chunk, slot) = self.chunk_and_slot_of(key);
        self.iter_at((chunk, slot.unwrap_or_else(|slot| slot)))
    }
}

impl<K: Ord + Clone, V: Clone> Map<K, V> {
    /// Returns a mutable reference to the value stored for `key`.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let (chunk, slot) = self.chunk_and_slot_of(key);
        let slot = slot.ok()?;
        Some(&mut Arc::make_mut(&mut self.chunks[chunk])[slot].1)
    }

    /// Sets the value for `key` and returns the previous value, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (chunk, slot) = self.chunk_and_slot_of(&key);
        match slot {
            Ok(slot) => {
                let entry = &mut Arc::make_mut(&mut self.chunks[chunk])[slot];
                Some(std::mem::replace(&mut entry.1, value))
            }
            Err(slot) => {
                self.insert_at(chunk, slot, (key, value));
                None
            }
        }
    }

    /// Returns a mutable reference to the value for `key`, inserting the default value if the key
    /// is missing.
    pub fn get_or_insert_default(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        let (mut chunk, slot) = self.chunk_and_slot_of(&key);
        let slot = match slot {
            Ok(slot) => slot,
            Err(slot) => {
                let at = self.insert_at(chunk, slot, (key, V::default()));
                chunk = at.0;
                at.1
            }
        };
        &mut Arc::make_mut(&mut self.chunks[chunk])[slot].1
    }

    /// Inserts a new entry and returns its final chunk and slot. A full chunk is split in half
    /// first, except when appending to it, so that inserting keys in ascending order produces full
    /// chunks.
    fn insert_at(&mut self, mut chunk: usize, mut slot: usize, entry: (K, V)) -> (usize, usize) {
        if self.chunks.is_empty() {
            self.chunks.push(Arc::default());
        }
        let entries = &mut self.chunks[chunk];
        if entries.len() == CHUNK_CAPACITY {
            let cut = if slot == CHUNK_CAPACITY {
                CHUNK_CAPACITY
            } else {
                CHUNK_CAPACITY / 2
            };
            let rest = Arc::make_mut(entries).split_off(cut);
            self.chunks.insert(chunk + 1, Arc::new(rest));
            if slot >= cut {
                chunk += 1;
                slot -= cut;
            }
        }
        let entries = Arc::make_mut(&mut self.chunks[chunk]);
        reserve_for_push(entries, CHUNK_CAPACITY);
        entries.insert(slot, entry);
        self.len += 1;
        (chunk, slot)
    }

    /// Removes `key` and returns its value, if it was present.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let (chunk, slot) = self.chunk_and_slot_of(key);
        Some(self.remove_at(chunk, slot.ok()?).1)
    }

    /// Removes and returns the entry with the smallest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        (self.len > 0).then(|| self.remove_at(0, 0))
    }

    /// Removes the entries for which `keep` returns `false`.
    pub fn retain(&mut self, keep: impl Fn(&K, &V) -> bool) {
        let gone = self.iter().filter(|(key, value)| !keep(key, value));
        for key in gone.map(|(key, _)| key.clone()).collect::<Vec<_>>() {
            self.remove(&key);
        }
    }

    fn remove_at(&mut self, chunk: usize, slot: usize) -> (K, V) {
        let entries = Arc::make_mut(&mut self.chunks[chunk]);
        let entry = entries.remove(slot);
        if entries.is_empty() {
            self.chunks.remove(chunk);
        }
        self.len -= 1;
        entry
    }
}

impl<K, V> PartialEq for Map<K, V>
where
    K: PartialEq,
    V: PartialEq,
{
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for Map<K, V> {}

/// An iterator over the entries of a [`Map`] in key order.
#[derive(Debug)]
pub struct Iter<'a, K, V> {
    entries: std::slice::Iter<'a, (K, V)>,
    chunks: std::slice::Iter<'a, Arc<Vec<(K, V)>>>,
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((key, value)) = self.entries.next() {
                return Some((key, value));
            }
            self.entries = self.chunks.next()?.iter();
        }
    }
}

impl<'a, K, V> IntoIterator for &'a Map<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<K: Ord + Clone, V: Clone> Extend<(K, V)> for Map<K, V> {
    fn extend<T: IntoIterator<Item = (K, V)>>(&mut self, entries: T) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Ord + Clone, V: Clone> FromIterator<(K, V)> for Map<K, V> {
    fn from_iter<T: IntoIterator<Item = (K, V)>>(entries: T) -> Self {
        let mut all = Self::new();
        all.extend(entries);
        all
    }
}

/// A sorted set that is cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Set<K>(Map<K, ()>);

impl<K> Default for Set<K> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K> Set<K> {
    /// Creates an empty set.
    #[must_use]
    pub const fn new() -> Self {
        Self(Map::new())
    }

    /// Returns the number of elements.
    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether the set has no elements.
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates over the elements in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = &K> {
        self.0.keys()
    }
}

impl<K: Ord + Clone> Set<K> {
    pub fn contains<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.0.contains_key(key)
    }

    /// Adds `key` to the set.
    pub fn insert(&mut self, key: K) {
        self.0.insert(key, ());
    }

    /// Removes `key` and returns whether it was in the set.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.0.remove(key).is_some()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::Rng;

    #[test]
    fn map_behaves_like_btree_map() {
        for (seed, keys) in [(1, 20), (2, 500), (3, 100_000)] {
            let mut rng = Rng::new(seed);
            let (mut map, mut model) = (Map::new(), BTreeMap::new());
            for step in 0..5_000 {
                let key = rng.below(keys);
                if rng.below(3) == 0 {
                    assert_eq!(map.remove(&key), model.remove(&key));
                } else {
                    assert_eq!(map.insert(key, step), model.insert(key, step));
                }
                let other = rng.below(keys);
                assert_eq!(map.get(&other), model.get(&other));
                assert_eq!(map.iter_from(&other).next(), model.range(other..).next());
                assert_eq!(
                    map.last_at_or_before(&other),
                    model.range(..=other).next_back()
                );
                assert_eq!(map.len(), model.len());
            }
            assert!(map.iter().eq(model.iter()));
        }
    }

    #[test]
    fn clone_is_unaffected_by_changes_and_shares_unchanged_chunks() {
        let mut map: Map<u64, u64> = (0..1_000).map(|number| (number, number)).collect();
        assert_eq!(
            map.chunks.len(),
            1_000_usize.div_ceil(CHUNK_CAPACITY),
            "in order, none is parted"
        );
        let copy = map.clone();
        *map.get_or_insert_default(7) = 0;
        map.remove(&500);
        map.insert(1_000, 0);
        assert!(copy.iter().all(|(key, value)| key == value) && copy.len() == 1_000);
        let shared = map.chunks.iter().zip(&copy.chunks);
        let shared = shared.filter(|(a, b)| Arc::ptr_eq(a, b)).count();
        assert_eq!(shared, copy.chunks.len() - 3);
    }
}
