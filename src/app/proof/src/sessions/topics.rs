//! What a session is about: some topics more than others, so that its lines meet.

use super::{
    auth, bulk, cluster, dice::Dice, environment, gateway, kv, lease, locks, text::SessionText,
    txn, watch, wrong,
};

type Topic = fn(&mut SessionText);

/// All topics: the step, how heavy it always is, and how heavy once the session is about it.
const TOPICS: [(Topic, usize, usize); 11] = [
    (kv::step, 10, 20),
    (txn::step, 1, 10),
    (lease::step, 1, 12),
    (watch::step, 1, 12),
    (auth::step, 0, 16),
    (gateway::step, 1, 16),
    (cluster::step, 1, 8),
    (locks::step, 0, 3),
    (wrong::step, 2, 12),
    (environment::step, 0, 3),
    (bulk::step, 0, 3),
];

/// How heavy each topic is in one session.
pub(super) struct Topics([usize; TOPICS.len()]);

impl Topics {
    /// Each topic is one of the session's with a chance of a third.
    pub(super) fn new(dice: &mut Dice) -> Self {
        Self(TOPICS.map(|(_, always, about)| if dice.percent(33) { about } else { always }))
    }

    /// The next line or few.
    pub(super) fn step(&self, tale: &mut SessionText) {
        let mut at = tale.dice.below(self.0.iter().sum());
        for ((step, ..), weight) in TOPICS.iter().zip(self.0) {
            if at < weight {
                return step(tale);
            }
            at -= weight;
        }
    }
}
