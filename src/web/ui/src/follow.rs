//! What several panes look at together: one thing is followed, everywhere in the same yellow.
//!
//! It is the page's own state, not the visit's: it must not enter the journal.

use std::rc::Rc;

use yew::prelude::*;

pub use session::view::{Thing, Thread};

/// The followed thing and the way to change it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Follow {
    pub thing: Thing,
    /// All that hangs together with it: each pane lights its own part.
    pub thread: Rc<Thread>,
    /// The member whose store is looked at: place in the members; the informed one unless another
    /// was chosen.
    pub member: usize,
    /// Follows another thing.
    pub choose: Callback<Thing>,
    /// What was followed before, and what was left by going back; nothing for none.
    pub back: Thing,
    pub forward: Thing,
    /// Goes to one of them.
    pub walk: Callback<FollowStep>,
    /// Looks at another member.
    pub look_at: Callback<Option<usize>>,
}

/// Things kept on the way back.
const TRAIL_MAX: usize = 100;

/// Everything that was followed, in its order, and where one stands.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Trail {
    things: Vec<Thing>,
    /// How many of them lie behind, the followed one with them.
    behind: usize,
    /// Nothing is followed now; the way stays.
    rests: bool,
}

/// What changes it.
#[derive(Clone, Debug, PartialEq)]
pub enum FollowStep {
    To(Thing),
    Back,
    Forward,
}

impl Trail {
    /// What is followed.
    #[must_use]
    pub fn thing(&self) -> Thing {
        if self.rests {
            return Thing::Nothing;
        }
        self.at(self.behind)
    }

    /// The thing with so many up to it; none is nothing.
    fn at(&self, count: usize) -> Thing {
        let place = count.checked_sub(1);
        place
            .and_then(|place| self.things.get(place))
            .cloned()
            .unwrap_or_default()
    }

    /// What a step leads to.
    #[must_use]
    pub fn beside(&self, step: &FollowStep) -> Thing {
        match step {
            FollowStep::To(thing) => thing.clone(),
            FollowStep::Back => self.at(self.behind.saturating_sub(1)),
            FollowStep::Forward => self.at(self.behind + 1),
        }
    }
}

impl Reducible for Trail {
    type Action = FollowStep;

    fn reduce(self: Rc<Self>, step: FollowStep) -> Rc<Self> {
        let mut next = (*self).clone();
        next.rests = false;
        match step {
            FollowStep::To(Thing::Nothing) => next.rests = true,
            FollowStep::To(thing) if self.at(self.behind) == thing => {}
            FollowStep::To(thing) => {
                next.things.truncate(self.behind);
                next.things.push(thing);
                let over = next.things.len().saturating_sub(TRAIL_MAX);
                next.things.drain(..over);
                next.behind = next.things.len();
            }
            FollowStep::Back if self.behind > 1 => next.behind -= 1,
            FollowStep::Forward if self.behind < self.things.len() => next.behind += 1,
            FollowStep::Back | FollowStep::Forward => {}
        }
        Rc::new(next)
    }
}

impl Follow {
    /// A callback that follows a thing, or nothing more if that is followed already.
    pub fn toggle(&self) -> Callback<Thing> {
        let now = self.thing.clone();
        self.choose.reform(
            move |next: Thing| {
                if next == now { Thing::Nothing } else { next }
            },
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::{Index, Term};

    #[test]
    fn back_and_forward_walk_through_what_was_followed() {
        let entry = |index| Thing::Entry(Index(index), Term(1));
        let mut trail = Rc::new(Trail::default());
        let mut go = |step| {
            trail = trail.clone().reduce(step);
            trail.thing()
        };
        assert_eq!(go(FollowStep::Back), Thing::Nothing);
        for index in 1..=3 {
            assert_eq!(go(FollowStep::To(entry(index))), entry(index));
        }
        assert_eq!(
            [
                go(FollowStep::Back),
                go(FollowStep::Back),
                go(FollowStep::Back)
            ],
            [2, 1, 1].map(entry)
        );
        assert_eq!(go(FollowStep::Forward), entry(2));
        assert_eq!(go(FollowStep::To(Thing::Nothing)), Thing::Nothing);
        assert_eq!(go(FollowStep::To(entry(2))), entry(2), "the way stays");
        assert_eq!(go(FollowStep::To(entry(9))), entry(9));
        assert_eq!(
            go(FollowStep::Forward),
            entry(9),
            "what was left is forgotten"
        );
        assert_eq!(go(FollowStep::Back), entry(2));
    }
}
