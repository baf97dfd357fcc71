//! The author's cluster, as far as the text shows it: its ids beside ours, and how far its
//! revisions are ahead.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Compared, Own, Part,
    cells::{Pair, id, release},
};

/// What is known of it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Author {
    /// Its ids with ours.
    ids: BTreeMap<u64, u64>,
    /// Ours that stand for one of its.
    taken: BTreeSet<u64>,
    /// How often its revisions were ahead, anew whenever the text starts over.
    eras: Vec<BTreeMap<i64, usize>>,
    /// By how much revisions were off that somebody may have counted wrongly.
    doubts: BTreeSet<(usize, i64)>,
    /// The machines that its members are on, as they were named.
    hosts: Vec<String>,
}

impl Author {
    /// Learns from what is alike.
    pub(crate) fn learn(&mut self, compared: &mut Compared, grants: bool) {
        if self.eras.is_empty() {
            self.eras.push(BTreeMap::new());
        }
        compared.era = self.eras.len() - 1;
        compared.parts.extend(odd_release(&compared.pairs));
        for (row, pair) in &compared.pairs {
            match pair.own {
                Own::Id | Own::Member => {
                    let (Some(text), Some(here)) = (id(&pair.text), id(&pair.here)) else {
                        continue;
                    };
                    if grants {
                        // Texts show the same lease for another one.
                        self.ids.remove(&text);
                    }
                    self.meet(text, here);
                    if pair.own == Own::Id && self.here(text) != Some(here) {
                        let (text, here) = (pair.text.clone(), self.theirs(pair, 0));
                        compared.parts.push(Part::Other(*row, text, here));
                    }
                }
                Own::Revision => {
                    let shifts = self.eras.last_mut().expect("there is one");
                    *shifts.entry(shift(pair)).or_default() += 1;
                }
                _ => {}
            }
        }
    }

    /// Doubts a revision that stands alone and is off by less than this.
    pub(crate) fn doubt(&mut self, compared: &Compared, most: i64) {
        let era = self.eras.len().saturating_sub(1);
        let shifts = compared.pairs.iter().map(|(_, pair)| shift(pair));
        let few = shifts.filter(|shift| *shift != 0 && shift.abs() < most);
        self.doubts.extend(few.map(|few| (era, few)));
    }

    /// One of its ids is this one here, unless either is known already.
    pub(crate) fn meet(&mut self, text: u64, here: u64) {
        if !self.ids.contains_key(&text) && self.taken.insert(here) {
            self.ids.insert(text, here);
        }
    }

    /// What one of its ids is here.
    pub(crate) fn here(&self, text: u64) -> Option<u64> {
        self.ids.get(&text).copied()
    }

    /// The place of a machine among those that were named.
    pub(crate) fn host(&mut self, name: &str) -> usize {
        let known = self.hosts.iter().position(|host| host == name);
        known.unwrap_or_else(|| {
            self.hosts.push(name.to_owned());
            self.hosts.len() - 1
        })
    }

    /// Whether one of our ids stands for one of its.
    pub(crate) fn has(&self, here: u64) -> bool {
        self.taken.contains(&here)
    }

    /// The text starts over, so far ahead.
    pub(crate) fn begin_era(&mut self, ahead: i64) {
        // What it says itself outweighs what is seen later.
        self.eras.push(BTreeMap::from([(ahead, 1_000)]));
    }

    /// How far its revisions are ahead now.
    pub(crate) fn ahead(&self) -> i64 {
        self.ahead_in(self.eras.len().saturating_sub(1))
    }

    /// How far they were ahead: what most of them said.
    fn ahead_in(&self, era: usize) -> i64 {
        // What a second revision confirms is no slip.
        let sure =
            |(by, count): &(&i64, &usize)| **count > 1 || !self.doubts.contains(&(era, **by));
        let most = self.eras.get(era).into_iter().flatten().filter(sure);
        let most = most.max_by_key(|(by, count)| (**count, std::cmp::Reverse(by.unsigned_abs())));
        most.map_or(0, |(by, _)| *by)
    }

    /// What is the author's own in an output, unless it does not hang together: then where.
    pub(crate) fn judge(&self, compared: &Compared) -> Result<BTreeSet<Own>, Vec<Part>> {
        let mut parts = compared.parts.clone();
        for (row, pair) in &compared.pairs {
            if pair.own == Own::Revision && shift(pair) != self.ahead_in(compared.era) {
                let told = |text: &str| format!("{} {text}", pair.label).trim().to_owned();
                parts.push(Part::Other(
                    *row,
                    told(&pair.text),
                    told(&self.theirs(pair, compared.era)),
                ));
            }
        }
        if parts.is_empty() {
            let other = compared
                .pairs
                .iter()
                .filter(|(_, pair)| pair.text != pair.here);
            return Ok(other.map(|(_, pair)| pair.own).collect());
        }
        parts.sort_by_key(Part::row);
        Err(parts)
    }

    /// What would have to stand in the text.
    fn theirs(&self, pair: &Pair, era: usize) -> String {
        let here = pair.here.clone();
        if pair.own == Own::Revision {
            let number = here.parse::<i64>().unwrap_or_default();
            return number.saturating_add(self.ahead_in(era)).to_string();
        }
        let ours = id(&here);
        let known = self.ids.iter().find(|(_, number)| Some(**number) == ours);
        known.map_or(here, |(text, _)| format!("{text:x}"))
    }
}

/// Where the API has another version than the program that tells it.
fn odd_release(pairs: &[(usize, Pair)]) -> Option<Part> {
    let of = |pair: &Pair, short: bool| {
        release(&pair.text)
            .filter(|(_, is_short)| *is_short == short)
            .map(|(number, _)| number.to_owned())
    };
    let program = pairs.iter().find_map(|(_, pair)| of(pair, false))?;
    pairs.iter().find_map(|(row, pair)| {
        let odd = of(pair, true).filter(|version| *version != program)?;
        Some(Part::Other(*row, odd, program.clone()))
    })
}

fn shift(pair: &Pair) -> i64 {
    let number = |text: &str| text.parse::<i64>().unwrap_or_default();
    number(&pair.text).saturating_sub(number(&pair.here))
}
