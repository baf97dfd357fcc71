//! The hasher for the simulation's state hash, a fingerprint that shows whether two runs reached
//! the same state. This module must not depend on the types that are hashed.

/// A 64-bit hasher that gives the same result in native and WebAssembly builds.
///
/// The standard `Hash` trait writes lengths as `usize`, so its results differ between 32-bit and
/// 64-bit targets. This hasher widens every length to `u64`. It uses a multiply-rotate step like
/// FxHash, followed by a finalizer. It detects accidental differences and is not cryptographically
/// secure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StateHash(u64);

impl Default for StateHash {
    fn default() -> Self {
        Self::new()
    }
}

impl StateHash {
    /// Creates a hasher with no input.
    #[must_use]
    pub const fn new() -> Self {
        Self(0x9e37_79b9_7f4a_7c15)
    }

    /// Adds an unsigned integer to the hash.
    pub fn u64(&mut self, value: u64) -> &mut Self {
        self.0 = (self.0.rotate_left(23) ^ value).wrapping_mul(0xff51_afd7_ed55_8ccd);
        self.0 ^= self.0 >> 32;
        self
    }

    /// Adds a signed integer to the hash.
    pub fn i64(&mut self, value: i64) -> &mut Self {
        self.u64(value.cast_unsigned())
    }

    /// Adds a length or index to the hash, widened to 64 bits.
    pub fn len(&mut self, value: usize) -> &mut Self {
        self.u64(value as u64)
    }

    /// Adds a Boolean to the hash.
    pub fn flag(&mut self, value: bool) -> &mut Self {
        self.u64(u64::from(value))
    }

    /// Adds a byte string to the hash, prefixed with its length.
    pub fn bytes(&mut self, bytes: &[u8]) -> &mut Self {
        self.len(bytes.len());
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.u64(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            let mut word = [0; 8];
            word[..rest.len()].copy_from_slice(rest);
            self.u64(u64::from_le_bytes(word));
        }
        self
    }

    /// Returns the hash of the input so far.
    pub const fn finish(self) -> u64 {
        self.0
    }
}
