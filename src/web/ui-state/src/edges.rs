//! The edges between panels that the user has dragged.

use std::collections::BTreeMap;

/// The size of each resized panel in thousandths of its container, by its CSS custom property.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EdgePositions(BTreeMap<String, u32>);

impl EdgePositions {
    pub fn get(&self, property: &str) -> Option<u32> {
        self.0.get(property).copied()
    }

    pub(crate) fn set(&mut self, property: String, size: Option<u32>) {
        match size {
            Some(size) => self.0.insert(property, size),
            None => self.0.remove(&property),
        };
    }

    /// Encodes the sizes for browser storage. `src/web/ui/src/choice.js` reads them too.
    pub fn to_storage_string(&self) -> String {
        let pairs = self.0.iter().map(|(name, size)| format!("{name}={size}"));
        pairs.collect::<Vec<_>>().join(" ")
    }

    /// Decodes the sizes from browser storage, and skips those that are malformed.
    pub fn from_storage_string(stored: &str) -> Self {
        let parse = |pair: &str| {
            let (name, size) = pair.split_once('=')?;
            Some((name.to_owned(), size.parse().ok()?))
        };
        Self(stored.split(' ').filter_map(parse).collect())
    }
}
