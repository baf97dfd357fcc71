//! What clients asked and were told lately.

use super::entries::line_of;
use crate::{
    Session,
    exchange::{Exchange, KEPT_MAX, KEYS_MAX},
    scene::Scene,
    view::{Operation, Operations},
};
use etcd::api::Response;
use forms::{Answer, Asked};
use units::Arrange;

impl Session {
    /// What clients asked and were told lately.
    pub fn operations(&self) -> Operations {
        let scene = &self.scene;
        // What was over before the newest forgotten one was asked has gaps.
        let forgotten = scene.forgotten;
        let known = |exchange: &Exchange| exchange.answered.is_none_or(|at| at > forgotten);
        let kept = scene
            .exchanges
            .iter()
            .filter(|(_, exchange)| known(exchange));
        let mut all: Vec<Operation> = kept
            .filter_map(|((run, _), exchange)| operation(scene, *run, exchange))
            .collect();
        all.arrange_by_key(|operation| operation.asked);
        Operations {
            all,
            whole: scene.exchanges.len() < KEPT_MAX,
        }
    }
}

fn operation(scene: &Scene, run: u64, exchange: &Exchange) -> Option<Operation> {
    let Asked::Call(request) = &exchange.asked else {
        return None;
    };
    let answer = match &exchange.answer {
        Some(Ok(Answer::Response(response))) => Some(Ok(response.clone())),
        Some(Ok(Answer::Message(_))) | None => None,
        Some(Err(error)) => Some(Err(error.clone())),
    };
    let shortened = |response: &Response| match response {
        Response::Range(range) => range.kvs.len() >= KEYS_MAX,
        _ => false,
    };
    let typed = scene.typed(run);
    let text = line_of(&exchange.asked, scene.release());
    Some(Operation {
        text: text.unwrap_or_else(|| forms::method(&exchange.asked).to_owned()),
        shell: typed.map_or_else(String::new, |typed| typed.shell.clone()),
        line: typed.map_or(0, |typed| typed.line),
        request: request.clone(),
        entire: !matches!(&answer, Some(Ok(response)) if shortened(response)),
        answered: exchange.answered.filter(|_| answer.is_some()),
        answer,
        asked: exchange.at,
    })
}
