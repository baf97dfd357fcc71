//! Seeds the generator of `math/rand`, so that a seed gives the same numbers as in real Go.
//!
//! The generator is additive: each number is the sum of those 607 and 273 steps earlier. Go mixes a
//! seed with the state that the generator has after 7.8 trillion steps. That state is computed here
//! by raising `x` to that power, modulo the recurrence's polynomial.

use std::{num::Wrapping, sync::LazyLock};

use super::{Machine, StopReason, value::Value};

type Word = Wrapping<u64>;

const LONG_LAG: usize = 607;
const SHORT_LAG: usize = 273;
const WARM_UP_STEPS: u64 = 7_800_000_000_000;

/// The modulus of the Park-Miller generator, which expands a seed.
const MODULUS: i64 = (1 << 31) - 1;

/// Returns a state in which each word combines three Park-Miller numbers, `shift` bits apart.
fn expand_seed(seed: i64, shift: u32) -> Vec<Word> {
    let mut number = match seed.rem_euclid(MODULUS) {
        0 => 89_482_311,
        seed => seed,
    };
    let mut next = || {
        number = number * 48_271 % MODULUS;
        number.cast_unsigned()
    };
    for _ in 0..20 {
        next();
    }
    let word = |_| Wrapping((next() << (2 * shift)) ^ (next() << shift) ^ next());
    (0..LONG_LAG).map(word).collect()
}

/// Returns where the state holds the number at this position of the sequence.
const fn slot(position: u64) -> usize {
    (2 * LONG_LAG - SHORT_LAG - 1 - (position % LONG_LAG as u64) as usize) % LONG_LAG
}

/// Returns the weights with which the first `LONG_LAG` numbers add up to the one at `position`.
fn weights(position: u64) -> Vec<Word> {
    let mut power = vec![Wrapping(1)];
    for bit in (0..=position.ilog2()).rev() {
        let shift = (position >> bit & 1) as usize;
        let mut product = vec![Wrapping(0); 2 * LONG_LAG];
        for (degree, factor) in power.iter().enumerate() {
            for (sum, other) in product[degree + shift..].iter_mut().zip(&power) {
                *sum += factor * other;
            }
        }
        for degree in (LONG_LAG..product.len()).rev() {
            let excess = product[degree];
            product[degree - LONG_LAG] += excess;
            product[degree - SHORT_LAG] += excess;
        }
        product.truncate(LONG_LAG);
        power = product;
    }
    power
}

static WARM_STATE: LazyLock<Vec<Word>> = LazyLock::new(|| {
    let mut state = expand_seed(1, 10);
    let mut numbers: Vec<Word> = (0..LONG_LAG as u64).map(|at| state[slot(at)]).collect();
    for at in LONG_LAG..2 * LONG_LAG {
        numbers.push(numbers[at - LONG_LAG] + numbers[at - SHORT_LAG]);
    }
    let weights = weights(WARM_UP_STEPS);
    for at in 0..LONG_LAG {
        let terms = weights
            .iter()
            .zip(&numbers[at..])
            .map(|(weight, number)| weight * number);
        state[slot(WARM_UP_STEPS + at as u64)] = terms.sum();
    }
    state
});

impl Machine {
    /// Implements `func seededState(seed) []uint64`: returns the 607 numbers that precede a source's
    /// first one, oldest first.
    pub(super) fn native_seeded_state(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        self.collect_garbage_if_needed()?;
        let state = expand_seed(arguments[0].as_int(), 20);
        let slots = (0..LONG_LAG as u64).map(slot);
        let numbers =
            slots.map(|slot| Value::Int((state[slot] ^ WARM_STATE[slot]).0.cast_signed()));
        let numbers = self.memory.alloc_slice(numbers.collect());
        self.push(numbers);
        Ok(())
    }
}
