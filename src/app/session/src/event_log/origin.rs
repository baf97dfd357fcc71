//! What a log entry belongs to: the input that caused it, and its requests.

use crate::{Position, view::RequestKey};
use units::List;

/// The number of requests that one entry records. A loop can send any number of them.
const REQUESTS_MAX: usize = 256;

#[derive(Clone, Debug, Default)]
pub(crate) struct Origin {
    /// The index of the input that started the command or injected the fault. For an event that happened
    /// to a request, it is the input that started the request's command.
    pub(crate) input: Option<usize>,
    /// Each request, with the position at which it joined the entry.
    requests: List<(Position, RequestKey)>,
}

impl Origin {
    pub(crate) fn of_input(input: Option<usize>) -> Self {
        let requests = List::new();
        Self { input, requests }
    }

    pub(crate) fn of_request(at: Position, request: RequestKey, input: Option<usize>) -> Self {
        let mut origin = Self::of_input(input);
        origin.add_request(at, request);
        origin
    }

    pub(super) fn add_request(&mut self, at: Position, request: RequestKey) {
        if self.requests.len() < REQUESTS_MAX
            && self
                .requests
                .iter()
                .rev()
                .all(|(_, known)| *known != request)
        {
            self.requests.push_back((at, request));
        }
    }

    /// Returns the requests that had joined the entry by `here`, oldest first.
    pub(crate) fn requests_up_to(&self, here: Position) -> impl Iterator<Item = RequestKey> {
        let known = self.requests.iter().take_while(move |(at, _)| *at <= here);
        known.map(|(_, request)| *request)
    }

    pub(super) fn truncate(&mut self, here: Position) {
        self.requests.truncate(self.requests_up_to(here).count());
    }

    pub(super) fn bytes(&self) -> usize {
        self.requests.len() * size_of::<(Position, RequestKey)>()
    }
}
