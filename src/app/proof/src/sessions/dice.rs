//! Chance for a session, from its seed alone.

use units::Rng;

/// What a session draws from.
pub(super) struct Dice(Rng);

impl Dice {
    pub(super) const fn new(seed: u64) -> Self {
        Self(Rng::new(seed))
    }

    /// A number in `0..bound`.
    pub(super) fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.0.below(bound as u64)).unwrap_or_default()
    }

    /// True in so many of a hundred draws.
    pub(super) const fn percent(&mut self, share: u32) -> bool {
        self.0.chance(share * 10_000)
    }

    /// One of several things.
    pub(super) fn one<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.below(of.len())]
    }
}
