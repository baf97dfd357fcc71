//! A small map from names to values, for things such as shells and lessons.
//!
//! These maps are small, so a sorted `Vec` is enough. A standard map would add kilobytes of code
//! for each value type. This module must not depend on the types that it stores.

/// A map from names to values, stored as a `Vec` sorted by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NameMap<T>(Vec<(String, T)>);

impl<T> Default for NameMap<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> NameMap<T> {
    /// Returns `Ok` with the index of `name`, or `Err` with the index at which to insert it.
    fn search(&self, name: &str) -> Result<usize, usize> {
        self.0
            .binary_search_by(|(other, _)| other.as_str().cmp(name))
    }

    /// Returns the value for `name`.
    pub fn get(&self, name: &str) -> Option<&T> {
        self.search(name).ok().map(|index| &self.0[index].1)
    }

    /// Returns a mutable reference to the value for `name`.
    pub fn get_mut(&mut self, name: &str) -> Option<&mut T> {
        let index = self.search(name).ok()?;
        Some(&mut self.0[index].1)
    }

    /// Removes the value for `name`, if there is one.
    pub fn remove(&mut self, name: &str) {
        if let Ok(index) = self.search(name) {
            drop(self.0.remove(index));
        }
    }

    /// Iterates over the entries, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = &(String, T)> {
        self.0.iter()
    }

    /// Returns all names, sorted.
    pub fn names(&self) -> Vec<String> {
        self.0.iter().map(|(name, _)| name.clone()).collect()
    }
}

impl<T: Default> NameMap<T> {
    /// Returns the value for `name`, inserting the default if there is none.
    pub fn entry(&mut self, name: &str) -> &mut T {
        let index = match self.search(name) {
            Ok(index) => index,
            Err(index) => {
                self.0.insert(index, (name.to_owned(), T::default()));
                index
            }
        };
        &mut self.0[index].1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_sorted_by_name_and_can_be_removed() {
        let mut lines: NameMap<Vec<u8>> = NameMap::default();
        for shell in ["shell 2", "api", "shell 1", "api"] {
            lines.entry(shell).push(1);
        }
        assert_eq!(lines.names(), ["api", "shell 1", "shell 2"]);
        assert_eq!(lines.get("api").map(Vec::len), Some(2));
        assert_eq!(lines.get_mut("shell 3"), None);
        lines.remove("shell 1");
        lines.remove("shell 3");
        assert_eq!(lines.names(), ["api", "shell 2"]);
    }
}
