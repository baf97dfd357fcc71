//! What a log entry belongs to: the input that caused it, and its requests or decision.

use crate::{Position, model::EntryRequest, scene::Scene, view::RequestKey};
use etcd::api::Rpc;
use forms::ClientRequest;
use sim::DecisionId;
use units::{List, Micros};

/// The number of requests that one entry records. A loop can send any number of them.
pub(super) const REQUESTS_MAX: usize = 256;

#[derive(Clone, Debug, Default)]
pub(crate) struct Origin {
    /// The index of the input that started the command or injected the fault. For an event that happened
    /// to a request, it is the input that started the request's command.
    pub(crate) input: Option<usize>,
    /// For an event of Raft, the decision that it reports, or that started its round of votes.
    pub(crate) decision: Option<DecisionId>,
    /// Each request, with the position at which it joined the entry.
    requests: List<(Position, EntryRequest)>,
}

impl Origin {
    pub(crate) fn of_input(input: Option<usize>) -> Self {
        Self {
            input,
            ..Self::default()
        }
    }

    pub(crate) fn of_decision(decision: Option<DecisionId>) -> Self {
        Self {
            decision,
            ..Self::default()
        }
    }

    pub(crate) fn of_request(at: Position, request: EntryRequest, input: Option<usize>) -> Self {
        let mut origin = Self::of_input(input);
        origin.add_request(at, request);
        origin
    }

    pub(super) fn add_request(&mut self, at: Position, request: EntryRequest) {
        let is_new = request.ends_stream
            || self
                .requests
                .iter()
                .rev()
                .all(|(_, known)| known.key != request.key);
        if self.requests.len() < REQUESTS_MAX && is_new {
            self.requests.push_back((at, request));
        }
    }

    /// Returns the requests that had joined the entry by `here`, oldest first.
    pub(crate) fn requests_up_to(&self, here: Position) -> impl Iterator<Item = EntryRequest> {
        let known = self.requests.iter().take_while(move |(at, _)| *at <= here);
        known.map(|(at, request)| EntryRequest {
            reported: at.stamp.time,
            ..*request
        })
    }

    pub(super) fn truncate(&mut self, here: Position) {
        self.requests.truncate(self.requests_up_to(here).count());
    }

    pub(super) fn bytes(&self) -> usize {
        self.requests.len() * size_of::<(Position, EntryRequest)>()
    }
}

impl Scene {
    /// Describes a command's call or stream, which is given by the command's run ID and its number.
    pub(crate) fn entry_request(&self, (run, number): (u64, u32), since: Micros) -> EntryRequest {
        let exchange = self.exchanges.get(&(run, number));
        EntryRequest {
            rpc: exchange.map(|exchange| match &exchange.request {
                ClientRequest::Call(request) => request.rpc(),
                ClientRequest::Watch(_) => Rpc::Watch,
                ClientRequest::KeepAlive(_) => Rpc::LeaseKeepAlive,
            }),
            ..EntryRequest::new(RequestKey::Call(run, number), since)
        }
    }
}
