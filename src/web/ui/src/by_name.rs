//! Something for each name, in the order of the names: shells, lessons.
//!
//! A page has a handful of them: one sorted list serves where a map for every type would bring
//! kilobytes of code. It must not know what it keeps.

/// Something for each name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ByName<T>(Vec<(String, T)>);

impl<T> Default for ByName<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> ByName<T> {
    /// Where a name's part stands, or would stand.
    fn place(&self, name: &str) -> Result<usize, usize> {
        self.0
            .binary_search_by(|(other, _)| other.as_str().cmp(name))
    }

    /// A name's part.
    pub(super) fn get(&self, name: &str) -> Option<&T> {
        self.place(name).ok().map(|at| &self.0[at].1)
    }

    /// A name's part, to change it.
    pub(super) fn get_mut(&mut self, name: &str) -> Option<&mut T> {
        let at = self.place(name).ok()?;
        Some(&mut self.0[at].1)
    }

    /// Forgets a name's part.
    pub(super) fn remove(&mut self, name: &str) {
        if let Ok(at) = self.place(name) {
            drop(self.0.remove(at));
        }
    }

    /// Every name with its part.
    pub(super) fn iter(&self) -> impl Iterator<Item = &(String, T)> {
        self.0.iter()
    }

    /// The names that have a part.
    pub(super) fn names(&self) -> Vec<String> {
        self.0.iter().map(|(name, _)| name.clone()).collect()
    }
}

impl<T: Default> ByName<T> {
    /// A name's part, which begins empty.
    pub(super) fn entry(&mut self, name: &str) -> &mut T {
        let at = match self.place(name) {
            Ok(at) => at,
            Err(at) => {
                self.0.insert(at, (name.to_owned(), T::default()));
                at
            }
        };
        &mut self.0[at].1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_found_in_the_order_of_names_and_forgotten() {
        let mut lines: ByName<Vec<u8>> = ByName::default();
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
