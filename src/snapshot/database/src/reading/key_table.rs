//! A hash table that finds a key's position in the index's key list by the key's name.
//!
//! The table stores part of each name's hash next to the position. Probing past other keys, and
//! growing the table, therefore don't read the key list, which is too large for the CPU's cache.

/// The position that marks an empty slot.
const EMPTY: u32 = u32::MAX;

const MIN_SLOTS: usize = 64;

#[derive(Clone, Copy)]
struct Slot {
    hash: u32,
    position: u32,
}

/// An open-addressing hash table with linear probing. It is kept at most three quarters full.
#[derive(Default)]
pub(super) struct KeyTable {
    /// The number of slots is zero or a power of two.
    slots: Vec<Slot>,
    len: usize,
}

/// Hashes a key name eight bytes at a time. The result is the same on native and WebAssembly
/// targets.
pub(super) fn hash_name(name: &[u8]) -> u32 {
    const FACTOR: u64 = 0x9e37_79b9_7f4a_7c15;
    let mix = |hash: u64, word: u64| {
        let hash = (hash ^ word).wrapping_mul(FACTOR);
        hash ^ hash >> 32
    };
    let (words, rest) = name.as_chunks();
    let words = words.iter().map(|word| u64::from_le_bytes(*word));
    let rest = rest
        .iter()
        .fold(0, |word, byte| word << 8 | u64::from(*byte));
    mix(words.fold(name.len() as u64, mix), rest) as u32
}

/// Compares two names eight bytes at a time. `==` calls `memcmp`, which compares single bytes in
/// WebAssembly.
pub(super) fn are_names_equal(left: &[u8], right: &[u8]) -> bool {
    let ((left_words, left_rest), (right_words, right_rest)) =
        (left.as_chunks::<8>(), right.as_chunks::<8>());
    left.len() == right.len()
        && left_words.iter().zip(right_words).all(|(a, b)| a == b)
        && left_rest.iter().zip(right_rest).all(|(a, b)| a == b)
}

impl KeyTable {
    /// Returns the position of the key that has this hash and that `is_match` accepts.
    pub(super) fn find(&self, hash: u32, is_match: impl Fn(u32) -> bool) -> Option<u32> {
        let mask = self.slots.len().checked_sub(1)?;
        let mut at = hash as usize & mask;
        loop {
            let slot = self.slots[at];
            if slot.position == EMPTY {
                return None;
            }
            if slot.hash == hash && is_match(slot.position) {
                return Some(slot.position);
            }
            at = (at + 1) & mask;
        }
    }

    /// Adds a key that is not in the table yet.
    pub(super) fn insert(&mut self, hash: u32, position: u32) {
        self.len += 1;
        if self.len > self.slots.len() / 4 * 3 {
            self.grow();
        }
        self.fill_free_slot(Slot { hash, position });
    }

    fn grow(&mut self) {
        let empty = Slot {
            hash: 0,
            position: EMPTY,
        };
        let slots = vec![empty; (self.slots.len() * 2).max(MIN_SLOTS)];
        for slot in std::mem::replace(&mut self.slots, slots) {
            if slot.position != EMPTY {
                self.fill_free_slot(slot);
            }
        }
    }

    fn fill_free_slot(&mut self, slot: Slot) {
        let mask = self.slots.len() - 1;
        let mut at = slot.hash as usize & mask;
        while self.slots[at].position != EMPTY {
            at = (at + 1) & mask;
        }
        self.slots[at] = slot;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_with_equal_hashes_are_told_apart_after_the_table_grows() {
        let hash = |position: u32| u32::MAX - position % 7;
        let mut table = KeyTable::default();
        for position in 0..500 {
            assert_eq!(table.find(hash(position), |at| at == position), None);
            table.insert(hash(position), position);
        }
        for position in 0..500 {
            let found = table.find(hash(position), |at| at == position);
            assert_eq!(found, Some(position));
        }
    }

    #[test]
    fn every_byte_and_the_length_of_a_name_matter() {
        let name = b"/registry/pods/shop/web";
        assert!(are_names_equal(name, name));
        for at in 0..name.len() {
            let mut changed = *name;
            changed[at] ^= 1;
            for other in [&changed[..], &name[..at]] {
                assert!(!are_names_equal(name, other), "{other:?}");
                assert_ne!(hash_name(name), hash_name(other), "{other:?}");
            }
        }
    }
}
