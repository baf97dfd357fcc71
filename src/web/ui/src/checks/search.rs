//! The search for a counterexample as it goes on, whatever else is looked at.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::find::{self, Choice, Hunt};
use crate::{
    browser,
    host::Host,
    i18n::Words,
    work::{Worker, WorkerMessage},
};

/// What was chosen, and how far the search is.
pub struct Search {
    choice: UseStateHandle<Choice>,
    hunt: UseReducerHandle<Hunt>,
    worker: Rc<RefCell<Option<Worker>>>,
}

/// The search of this page.
#[hook]
pub fn use_search() -> Search {
    Search {
        choice: use_state_eq(Choice::default),
        hunt: use_reducer(Hunt::default),
        worker: use_mut_ref(|| None),
    }
}

impl Search {
    /// Its panel.
    pub fn panel(&self, host: &Host, words: &'static Words) -> Html {
        let on_start = start(&self.worker, &self.hunt, &self.choice);
        find::find(host, &self.choice, &self.hunt, on_start, words)
    }
}

/// Starts a search, or stops the one that is under way.
fn start(
    worker: &Rc<RefCell<Option<Worker>>>,
    hunt: &UseReducerHandle<Hunt>,
    choice: &Choice,
) -> Callback<MouseEvent> {
    let (worker, hunt, choice) = (worker.clone(), hunt.clone(), choice.clone());
    Callback::from(move |_: MouseEvent| {
        if hunt.since.is_some() {
            worker.replace(None);
            return hunt.dispatch(Act::Stop);
        }
        hunt.dispatch(Act::Begin);
        let hears = hunt.dispatcher();
        let told = Callback::from(move |told| hears.dispatch(Act::Hear(told)));
        // Another wall time, other worlds.
        let first = first_seed();
        let started = Worker::start(&choice.order(first), told);
        if started.is_none() {
            let none = WorkerMessage::Failed(String::new());
            hunt.dispatch(Act::Hear(none));
        }
        worker.replace(started);
    })
}

/// A seed that differs from search to search.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "any whole number will do"
)]
fn first_seed() -> u64 {
    (browser::wall_ms() * 1_000.0) as u64
}

/// What changes a search.
pub(super) enum Act {
    Begin,
    Stop,
    Hear(WorkerMessage),
}

impl Reducible for Hunt {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        Rc::new(match act {
            Act::Begin => Self::begun(),
            Act::Stop => Self::default(),
            Act::Hear(told) => self.heard(told),
        })
    }
}
