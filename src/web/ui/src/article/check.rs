//! The work on an article, in slices, and what is known of it so far.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::functional::UseForceUpdateHandle;

use crate::{browser, host::SLICE_MS};
use ::article::{Doctor, Summary, Verdict};
use units::Release;

/// Turns between two looks at the wall's clock.
const TURNS: u32 = 20;

/// What is found is drawn so often while the work goes on.
const DRAWN_MS: f64 = 400.0;

/// What is known of an article.
#[derive(Default)]
pub(super) struct Check {
    pub(super) doctor: Option<Doctor>,
    pub(super) verdicts: Vec<Verdict>,
    pub(super) summary: Summary,
}

impl Check {
    fn look(&mut self) {
        if let Some(doctor) = &self.doctor {
            let steps = doctor.article().steps.len();
            self.verdicts = (0..steps).map(|step| doctor.verdict(step)).collect();
            self.summary = Summary::of(&self.verdicts);
        }
    }
}

/// Checks a text until all is known, or until nobody wants to know any more.
pub(super) fn begin(
    text: String,
    release: Release,
    check: Rc<RefCell<Check>>,
    live: Rc<RefCell<bool>>,
    redraw: UseForceUpdateHandle,
) {
    spawn_local(async move {
        // The text's frame is drawn first.
        browser::pause(0).await;
        let doctor = Doctor::new(&text, release);
        *check.borrow_mut() = Check {
            doctor: Some(doctor),
            ..Check::default()
        };
        check.borrow_mut().look();
        redraw.force_update();
        let mut drawn = browser::wall_ms();
        loop {
            browser::pause(0).await;
            if !*live.borrow() {
                return;
            }
            let (began, mut goes_on) = (browser::wall_ms(), true);
            while goes_on && browser::wall_ms() - began < SLICE_MS {
                let mut check = check.borrow_mut();
                goes_on = check
                    .doctor
                    .as_mut()
                    .is_some_and(|doctor| doctor.work(TURNS));
            }
            if !goes_on || browser::wall_ms() - drawn > DRAWN_MS {
                check.borrow_mut().look();
                redraw.force_update();
                drawn = browser::wall_ms();
            }
            if !goes_on {
                return;
            }
        }
    });
}
