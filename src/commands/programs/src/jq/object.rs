//! JSON's objects: pairs in the order in which they came, found by their keys.

use std::{collections::BTreeMap, sync::Arc};

use super::json::{Json, Pair};

/// So many pairs are looked through one by one.
const FEW: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Object {
    pairs: Vec<Pair>,
    /// Where each key is, once there are more than a few.
    places: BTreeMap<Arc<String>, usize>,
}

impl Object {
    fn place(&self, key: &str) -> Option<usize> {
        if self.pairs.len() > FEW {
            let key = key.to_owned();
            return self.places.get(&key).copied();
        }
        self.pairs.iter().position(|(name, _)| **name == key)
    }

    pub(super) fn get(&self, key: &str) -> Option<&Json> {
        Some(&self.pairs[self.place(key)?].1)
    }

    pub(super) fn get_mut(&mut self, key: &str) -> Option<&mut Json> {
        let place = self.place(key)?;
        Some(&mut self.pairs[place].1)
    }

    /// Puts a value in the place of the one that has its key.
    pub(super) fn put(&mut self, key: &Arc<String>, value: Json) {
        if let Some(old) = self.get_mut(key) {
            *old = value;
            return;
        }
        self.pairs.push((Arc::clone(key), value));
        match self.pairs.len() {
            0..=FEW => {}
            count if self.places.len() + 1 == count => {
                self.places.insert(Arc::clone(key), count - 1);
            }
            _ => self.index(),
        }
    }

    fn index(&mut self) {
        let all = self.pairs.iter().enumerate();
        self.places = all
            .map(|(place, pair)| (Arc::clone(&pair.0), place))
            .collect();
    }

    pub(super) fn remove(&mut self, key: &str) {
        if let Some(place) = self.place(key) {
            self.pairs.remove(place);
            self.places.clear();
            if self.pairs.len() > FEW {
                self.index();
            }
        }
    }
}

impl std::ops::Deref for Object {
    type Target = [Pair];

    fn deref(&self) -> &[Pair] {
        &self.pairs
    }
}

impl FromIterator<Pair> for Object {
    fn from_iter<T: IntoIterator<Item = Pair>>(pairs: T) -> Self {
        let mut object = Self::default();
        for (key, value) in pairs {
            object.put(&key, value);
        }
        object
    }
}
