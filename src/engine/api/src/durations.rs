//! How long something took, each time, as etcd counts it for `/metrics`.

use units::Micros;

/// Bounds of a histogram (`prometheus.ExponentialBuckets(0.001, 2, 14)`).
const BOUNDS: usize = 14;

/// A histogram of spans.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Durations {
    /// Those up to each bound and above the one before; the last are above all.
    counts: [u64; BOUNDS + 1],
    sum: Micros,
}

impl Durations {
    /// Counts one more.
    pub fn add(&mut self, took: Micros) {
        let mut bounds = Self::bounds();
        let place = bounds.position(|bound| took <= bound).unwrap_or(BOUNDS);
        self.counts[place] += 1;
        self.sum = self.sum + took;
    }

    fn bounds() -> impl Iterator<Item = Micros> {
        (0..BOUNDS).map(|power| Micros::from_ms(1 << power))
    }

    /// Each bound, and how many took no longer.
    pub fn up_to(&self) -> impl Iterator<Item = (Micros, u64)> {
        let sums = self.counts.iter().scan(0, |sum, count| {
            *sum += count;
            Some(*sum)
        });
        Self::bounds().zip(sums)
    }

    /// How many there were.
    pub fn count(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// All together.
    pub const fn sum(&self) -> Micros {
        self.sum
    }
}
