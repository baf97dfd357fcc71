//! A visit before the judge: played again from its script, and looked at after every event.

use super::{
    clients,
    judges::{Judge, Property, Untruth, Violation},
};
use session::script::{Playback, ScriptError};
use units::Micros;

/// A visit on trial.
#[derive(Debug)]
pub struct Trial {
    playback: Playback,
    judge: Judge,
    events: u64,
}

/// How a trial ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// Every property was kept until then.
    Kept {
        /// Where the visit ends.
        time: Micros,
    },
    /// A property did not hold.
    Broken {
        /// When that was first seen.
        time: Micros,
        /// Which, and what is wrong.
        violation: Violation,
    },
}

impl Trial {
    /// Begins with the first moment of a visit that has one branch.
    ///
    /// # Errors
    /// The line that cannot be read.
    pub fn new(script: &str) -> Result<Self, ScriptError> {
        Ok(Self {
            playback: Playback::new(script)?,
            judge: Judge::default(),
            events: 0,
        })
    }

    /// Goes on for so many events; none if there is more to come.
    ///
    /// # Errors
    /// The line that the cluster refuses.
    pub fn step(&mut self, events: u64) -> Result<Option<Ending>, ScriptError> {
        for _ in 0..events {
            let over = self.playback.go_on(1)?;
            let world = self.playback.shown().world();
            let time = world.now();
            self.events = world.events();
            if let Err(violation) = self.judge.check(world) {
                return Ok(Some(Ending::Broken { time, violation }));
            }
            if over {
                return Ok(Some(self.told().unwrap_or(Ending::Kept { time })));
            }
        }
        Ok(None)
    }

    /// Whether clients were told what can't be true together. With all rules on only a visitor who
    /// throws data away brings that about, and breaks no property.
    fn told(&self) -> Option<Ending> {
        let shown = self.playback.shown();
        let off = !shown.cluster().rules_off.is_empty();
        let (time, why) = off.then(|| clients::misfit(&shown.operations()))??;
        let says = Box::new(Untruth::NoOrder(why).into());
        let property = Property::Linearizability;
        let violation = Violation { property, says };
        Some(Ending::Broken { time, violation })
    }

    /// Events judged so far.
    pub const fn events(&self) -> u64 {
        self.events
    }
}
