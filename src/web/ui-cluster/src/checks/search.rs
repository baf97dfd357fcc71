//! The state of the counterexample search, which keeps running while the user views other tabs.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::search_form::{self, SearchOptions, SearchState};
use ui_base::{
    i18n::Strings,
    platform::{
        browser,
        work::{Worker, WorkerMessage},
    },
};
use ui_host::host::Host;

/// A counterexample search: its options, its progress and its worker.
pub struct Search {
    options: UseStateHandle<SearchOptions>,
    state: UseReducerHandle<SearchState>,
    worker: Rc<RefCell<Option<Worker>>>,
}

/// Holds the state of the app's counterexample search.
#[hook]
pub fn use_search() -> Search {
    Search {
        options: use_state_eq(SearchOptions::default),
        state: use_reducer(SearchState::default),
        worker: use_mut_ref(|| None),
    }
}

impl Search {
    /// Renders the search's form, progress and result.
    pub fn render(&self, host: &Host, strings: &'static Strings) -> Html {
        let on_start = search_toggle_click_handler(&self.worker, &self.state, &self.options);
        search_form::render_search_panel(host, &self.options, &self.state, on_start, strings)
    }
}

/// Returns the click handler that starts a search, or stops the running one.
fn search_toggle_click_handler(
    worker: &Rc<RefCell<Option<Worker>>>,
    state: &UseReducerHandle<SearchState>,
    options: &SearchOptions,
) -> Callback<MouseEvent> {
    let (worker, state, options) = (worker.clone(), state.clone(), options.clone());
    Callback::from(move |_: MouseEvent| {
        if state.started_at_ms.is_some() {
            worker.replace(None);
            return state.dispatch(SearchAction::Stop);
        }
        state.dispatch(SearchAction::Start);
        let dispatcher = state.dispatcher();
        let on_message = Callback::from(move |on_message| {
            dispatcher.dispatch(SearchAction::Receive(on_message));
        });
        // Seed from the wall clock, so that each search explores different runs.
        let first_seed = seed_from_wall_clock();
        let started = Worker::start(&options.to_request(first_seed), on_message);
        if started.is_none() {
            let failure = WorkerMessage::Failed(String::new());
            state.dispatch(SearchAction::Receive(failure));
        }
        worker.replace(started);
    })
}

/// Returns a seed that differs from one search to the next.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "any integer is a valid seed"
)]
fn seed_from_wall_clock() -> u64 {
    (browser::wall_ms() * 1_000.0) as u64
}

/// An update to the state of a counterexample search.
pub(super) enum SearchAction {
    Start,
    Stop,
    Receive(WorkerMessage),
}

impl Reducible for SearchState {
    type Action = SearchAction;

    fn reduce(self: Rc<Self>, action: SearchAction) -> Rc<Self> {
        Rc::new(match action {
            SearchAction::Start => Self::started(),
            SearchAction::Stop => Self::default(),
            SearchAction::Receive(message) => self.updated_with_worker_message(message),
        })
    }
}
