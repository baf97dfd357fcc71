//! Builds the history of recent client requests and their responses.

use crate::{
    Session,
    analysis::entries::request_command_line,
    requests::exchange::{Exchange, MAX_STORED_EXCHANGES, MAX_STORED_KEYS},
    scene::Scene,
    view::{Operation, Operations},
};
use etcd::api::Response;
use forms::{ClientRequest, ClientResponse};
use units::Arrange;

impl Session {
    /// Returns the recent client requests and their responses, in the order in which they were
    /// sent.
    pub fn operations(&self) -> Operations {
        let scene = &self.scene;
        // Omit calls that ended before the newest discarded call was sent, because that part of the
        // history has gaps.
        let forgotten = scene.newest_evicted_at;
        let is_recent = |exchange: &Exchange| exchange.responded_at.is_none_or(|at| at > forgotten);
        let recent = scene
            .exchanges
            .iter()
            .filter(|(_, exchange)| is_recent(exchange));
        let mut all: Vec<Operation> = recent
            .filter_map(|((run, _), exchange)| operation_view(scene, *run, exchange))
            .collect();
        all.arrange_by_key(|operation| operation.asked);
        Operations {
            all,
            whole: scene.exchanges.len() < MAX_STORED_EXCHANGES,
        }
    }
}

fn operation_view(scene: &Scene, run: u64, exchange: &Exchange) -> Option<Operation> {
    let ClientRequest::Call(request) = &exchange.request else {
        return None;
    };
    let answer = match &exchange.response {
        Some(Ok(ClientResponse::Response(response))) => Some(Ok(response.clone())),
        Some(Ok(ClientResponse::Message(_))) | None => None,
        Some(Err(error)) => Some(Err(error.clone())),
    };
    let is_truncated = |response: &Response| match response {
        Response::Range(range) => range.kvs.len() >= MAX_STORED_KEYS,
        _ => false,
    };
    let typed = scene.command_of_run(run);
    let text = request_command_line(&exchange.request, scene.release());
    Some(Operation {
        text: text.unwrap_or_else(|| forms::method_name(&exchange.request).to_owned()),
        shell: typed.map_or_else(String::new, |typed| typed.shell.clone()),
        line: typed.map_or(0, |typed| typed.line),
        request: request.clone(),
        entire: !matches!(&answer, Some(Ok(response)) if is_truncated(response)),
        answered: exchange.responded_at.filter(|_| answer.is_some()),
        answer,
        asked: exchange.sent_at,
    })
}
