//! `sim cut`, `heal`, `loss`, `delay`, `duplicate` and `reorder`: what happens to a link.

use super::{Mistake, clock, member, sim_mistake};
use sim::{DELAY_MAX, Delay, Fault, LinkFault};
use units::Micros;

/// A word about a link: `A > B` is one direction, `A B` both.
pub(super) fn parse(word: &str, words: &[&str], names: &[String]) -> Result<Vec<Fault>, Mistake> {
    let usage = || sim_mistake(word, words);
    let (ends, both, value) = match words {
        [from, ">", to, value @ ..] => ([*from, *to], false, value),
        [one, other, value @ ..] => ([*one, *other], true, value),
        _ => return Err(usage()),
    };
    let (from, to) = (member(ends[0], names)?, member(ends[1], names)?);
    let ppm = |rate: &str| clock::ppm(rate).ok_or_else(usage);
    let what = match (word, value) {
        ("cut", []) => LinkFault::Cut,
        ("heal", []) => LinkFault::Heal,
        ("loss", [rate]) => LinkFault::Loss(ppm(rate)?),
        ("duplicate", [rate]) => LinkFault::Duplication(ppm(rate)?),
        ("reorder", [rate]) => LinkFault::Reordering(ppm(rate)?),
        ("delay", [base]) => {
            let (base, spread) = (delay(base).ok_or_else(usage)?, Micros::ZERO);
            LinkFault::Delay(Delay { base, spread })
        }
        ("delay", [base, spread]) => {
            let spread = spread.strip_prefix('+').and_then(delay);
            let (base, spread) = (delay(base).ok_or_else(usage)?, spread.ok_or_else(usage)?);
            LinkFault::Delay(Delay { base, spread })
        }
        _ => return Err(usage()),
    };
    let mut faults = vec![Fault::Link { from, to, what }];
    if both {
        let (from, to) = (to, from);
        faults.push(Fault::Link { from, to, what });
    }
    Ok(faults)
}

pub(super) fn delay(text: &str) -> Option<Micros> {
    clock::moment(text).filter(|span| *span <= DELAY_MAX)
}
