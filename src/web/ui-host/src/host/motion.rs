//! Animations that follow simulated time between renders. A single frame loop drives them all.
//!
//! An animation sets SVG attributes, or `transform` through the CSSOM. It must not read layout or
//! change the session.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use crate::host::Host;
use units::Micros;

/// The clock state passed to every animation on each frame.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AnimationFrame {
    /// The simulated time to draw.
    pub now: Micros,
    /// Whether the simulation clock is running.
    pub playing: bool,
    /// The current speed, in simulated milliseconds per real second.
    pub speed: u64,
    /// Whether the user prefers reduced motion. Messages then jump a quarter of their path at a
    /// time.
    pub reduced_motion: bool,
    /// Whether counters and countdowns should be updated in this frame. While the clock runs, that
    /// happens about fifteen times a second, because faster changes would be unreadable.
    pub update_texts: bool,
}

/// The playback speed, in simulated milliseconds per real second, at or above which the clock
/// counts as fast. At this speed, a heartbeat interval lasts a third of a real second.
const FAST_SPEED_THRESHOLD: u64 = 300;

impl AnimationFrame {
    /// Whether the clock runs too fast for the user to follow individual timers and messages.
    #[must_use]
    pub const fn is_fast(&self) -> bool {
        self.playing && self.speed >= FAST_SPEED_THRESHOLD
    }
}

/// A callback that updates the DOM for an animation frame.
type Animation = Rc<dyn Fn(&AnimationFrame)>;
/// Holds a component's latest animation callback, which is replaced on every render.
type AnimationSlot = Rc<RefCell<Option<Animation>>>;

/// The animations of all mounted components, in the order they were registered.
#[derive(Default)]
pub struct Animations {
    slots: RefCell<Vec<AnimationSlot>>,
}

impl Animations {
    /// Calls every registered animation with this frame.
    pub fn run_all(&self, frame: &AnimationFrame) {
        let slots = self.slots.borrow().clone();
        for slot in slots {
            let animation = slot.borrow().clone();
            if let Some(animation) = animation {
                animation(frame);
            }
        }
    }
}

/// Calls `animation` after each render of the component, and on each animation frame while the
/// clock runs.
#[hook]
pub fn use_animation<F: Fn(&AnimationFrame) + 'static>(host: &Host, animation: F) {
    let slot: AnimationSlot = (*use_memo((), |()| AnimationSlot::default())).clone();
    let animation: Animation = Rc::new(animation);
    slot.replace(Some(animation.clone()));
    {
        let host = host.clone();
        use_effect_with((), move |()| {
            host.animations().slots.borrow_mut().push(slot.clone());
            move || {
                let mut slots = host.animations().slots.borrow_mut();
                slots.retain(|other| !Rc::ptr_eq(other, &slot));
            }
        });
    }
    let host = host.clone();
    use_effect(move || animation(&host.animation_frame()));
}
