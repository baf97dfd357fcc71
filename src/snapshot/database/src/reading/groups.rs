//! Keys that belong together, and what they sum up to.

use std::collections::BTreeMap;

use super::change::Change;

/// What changes sum up to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Sum {
    pub(super) bytes: u64,
    pub(super) revisions: u64,
    pub(super) tombstones: u64,
    /// Keys that are there, and the bytes of their last changes; exact once all changes are in.
    pub(super) keys: u64,
    pub(super) live_bytes: u64,
    /// By these keys are estimated: each one that is there was there at the last compaction or
    /// created since, and not deleted.
    firsts: u64,
    first_bytes: u64,
    deletions: u64,
}

impl Sum {
    pub(super) fn count(&mut self, change: &Change, compacted: u64) {
        self.bytes += change.bytes;
        self.revisions += 1;
        self.tombstones += u64::from(change.is_deletion);
        let since = change.revision.main > compacted;
        if change.is_deletion {
            self.deletions += u64::from(since);
        } else if !since || change.version == 1 {
            self.firsts += 1;
            self.first_bytes += change.bytes;
        }
    }

    fn each(&mut self, other: &Self, with: impl Fn(&mut u64, u64)) {
        with(&mut self.bytes, other.bytes);
        with(&mut self.revisions, other.revisions);
        with(&mut self.tombstones, other.tombstones);
        with(&mut self.keys, other.keys);
        with(&mut self.live_bytes, other.live_bytes);
        with(&mut self.firsts, other.firsts);
        with(&mut self.first_bytes, other.first_bytes);
        with(&mut self.deletions, other.deletions);
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.each(other, |sum, more| *sum += more);
    }

    /// Adds a part of another sum.
    pub(super) fn add_scaled(&mut self, other: &Self, (part, whole): (u64, u64)) {
        self.each(other, |sum, more| *sum += scaled(more, (part, whole)));
    }

    /// With the keys that a part of all changes lets expect.
    pub(super) fn estimated(mut self) -> Self {
        self.keys = self.firsts.saturating_sub(self.deletions);
        let live = scaled(self.first_bytes, (self.keys, self.firsts));
        self.live_bytes = live.min(self.bytes);
        self
    }
}

/// A number, times a part of a whole.
pub(super) fn scaled(number: u64, (part, whole): (u64, u64)) -> u64 {
    let product = u128::from(number) * u128::from(part);
    u64::try_from(product / u128::from(whole.max(1))).unwrap_or(u64::MAX)
}

/// Sums by prefix.
#[derive(Default)]
pub(super) struct Groups {
    places: BTreeMap<Vec<u8>, u32>,
    sums: Vec<Sum>,
}

impl Groups {
    /// The place of a key's group.
    pub(super) fn of(&mut self, key: &[u8]) -> u32 {
        let prefix = prefix(key);
        if let Some(place) = self.places.get(prefix) {
            return *place;
        }
        let place = self.sums.len() as u32;
        self.places.insert(prefix.to_vec(), place);
        self.sums.push(Sum::default());
        place
    }

    pub(super) fn sum(&mut self, place: u32) -> &mut Sum {
        &mut self.sums[place as usize]
    }

    /// Each group's prefix, place and sum.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&[u8], u32, &Sum)> {
        let sums = self.places.iter();
        sums.map(|(prefix, place)| (prefix.as_slice(), *place, &self.sums[*place as usize]))
    }
}

/// What a key's neighbours begin with too: in Kubernetes' registry the resource, with its group if
/// that has a dot; else all up to the second slash, without slashes up to the first colon.
pub(super) fn prefix(key: &[u8]) -> &[u8] {
    let mut ends = key.iter().zip(1..).filter(|(byte, _)| **byte == b'/');
    let mut end = || ends.next().map(|(_, end)| end);
    let (Some(first), second) = (end(), end()) else {
        let colon = key.iter().position(|byte| *byte == b':');
        return colon.map_or(key, |colon| &key[..=colon]);
    };
    let Some(second) = second else {
        return key;
    };
    let is_registry = first == 1 && matches!(&key[1..second], b"registry/" | b"kubernetes.io/");
    let Some(third) = end().filter(|_| is_registry) else {
        return &key[..second];
    };
    match end() {
        Some(fourth) if key[second..third].contains(&b'.') => &key[..fourth],
        _ => &key[..third],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_begin_alike() {
        for (key, expected) in [
            ("/registry/pods/shop/web", "/registry/pods/"),
            ("/registry/minions/worker", "/registry/minions/"),
            ("/registry/health", "/registry/"),
            (
                "/registry/shop.example/orders/shop/one",
                "/registry/shop.example/orders/",
            ),
            ("/registry/shop.example/one", "/registry/shop.example/"),
            ("/kubernetes.io/pods/a/b", "/kubernetes.io/pods/"),
            ("/openshift.io/oauth/clients/a", "/openshift.io/"),
            ("registry/pods/a/b", "registry/pods/"),
            ("/orders/1", "/orders/"),
            ("/orders", "/orders"),
            ("a/b", "a/b"),
            ("user:1:name", "user:"),
            ("compact_rev_key", "compact_rev_key"),
            ("", ""),
        ] {
            assert_eq!(prefix(key.as_bytes()), expected.as_bytes(), "{key}");
        }
    }
}
