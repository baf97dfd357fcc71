//! The requests of one command in every form: of what is followed, else of the last command.

use super::{Entries, entries::request, fate::fate, leader, newest, shells};
use crate::{
    Session,
    exchange::{Exchange, SHOWN_MAX},
    scene::Scene,
    view::{Fate, LineKind, RequestDetail, RequestKey, Requests, Row, Thing},
};
use etcd::{
    api::Request,
    record::{Act, InternalRequest},
    store::in_range,
};
use forms::Asked;
use sim::Owner;
use units::{Index, Micros, Release, Term};

impl Session {
    /// The requests of what is followed in every form; of the last command if nothing is.
    pub fn requests(&self, thing: &Thing) -> Requests {
        let scene = &self.scene;
        let mut run = scene.exchanges.keys().last().map(|key| key.0);
        let mut entry = None;
        let told = told(scene, thing);
        if let Some((watched, _)) = told {
            run = Some(watched);
        } else if *thing != Thing::Nothing {
            let thread = self.thread(thing);
            let line = match (thread.command, thing) {
                (Some(asked), _) => Some((asked.shell, asked.line)),
                (None, Thing::Line { shell, line }) => Some((shell.clone(), *line)),
                (None, _) => None,
            };
            run = line.and_then(|(shell, line)| scene.run_of(&shell, line));
            entry = thread.entry.map(|entry| entry.0);
            run = run.or_else(|| asker(scene, thread.entry?));
        }
        let command = run.and_then(|run| scene.typed(run));
        let mut requests = Requests {
            command: command.map_or_else(String::new, |typed| typed.text.clone()),
            calls: Vec::new(),
        };
        if let Some(run) = run {
            let kept = scene.exchanges.from(&(run, 0));
            let own = kept.take_while(|(key, _)| key.0 == run);
            let own = own.filter_map(|(key, exchange)| {
                let of = match told {
                    Some((_, event)) if tells(scene, exchange, event) => {
                        RequestKey::Event(key.0, key.1, event)
                    }
                    Some(_) => return None,
                    None => RequestKey::Call(key.0, key.1),
                };
                Some(RequestDetail {
                    fate: fate_of(scene, *key),
                    stored: stored(scene, *key, &exchange.asked),
                    ..call(of, exchange, scene.release())
                })
            });
            requests.calls = own.take(SHOWN_MAX).collect();
        }
        if requests.calls.is_empty() {
            // What the log remembers when nobody else does.
            let asked = entry.and_then(|index| Some((index, request(act(scene, index)?)?)));
            requests.calls.extend(asked.map(|(index, asked)| {
                let (asked, endpoint) = (Asked::Call(asked), scene.default_endpoint());
                let exchange = Exchange {
                    at: Micros::ZERO,
                    said: Micros::ZERO,
                    endpoints: vec![endpoint],
                    asked,
                    up: None,
                    line: 0,
                    newest: 0,
                    tries: 0,
                    answer: None,
                    answered: None,
                };
                call(RequestKey::Entry(index), &exchange, scene.release())
            }));
        }
        requests
    }
}

/// The program outside whose request became an entry: no line tells of it.
fn asker(scene: &Scene, (index, term): (Index, Term)) -> Option<u64> {
    let mut asked = scene.exchanges.keys().copied();
    let asked = asked.find(|(run, number)| {
        let trail = scene.world().trail_of(Owner(*run), *number);
        trail.is_some_and(|trail| trail.entry == Some((term, index)))
    });
    asked.map(|(run, _)| run)
}

/// The run whose watch printed the event that is followed, and the event's revision.
fn told(scene: &Scene, thing: &Thing) -> Option<(u64, u64)> {
    let Thing::Line { shell, line } = thing else {
        return None;
    };
    let event = shells::line(scene, shell, *line)?;
    let revision = event.did.as_ref()?.revision;
    let revision = revision.filter(|_| event.kind != LineKind::Command)?;
    let mut typed = scene.typed.iter().rev();
    let watch = typed.find(|typed| typed.shell == *shell && typed.line <= *line)?;
    let asked = scene.exchanges.from(&(watch.run, 0));
    let mut own = asked.take_while(|(key, _)| key.0 == watch.run);
    let found = own.any(|(_, exchange)| tells(scene, exchange, revision));
    found.then_some((watch.run, revision))
}

/// Whether a request is a watch of something that a revision changed.
fn tells(scene: &Scene, exchange: &Exchange, revision: u64) -> bool {
    let (Asked::Watch(watch), Some(state)) = (&exchange.asked, newest(scene)) else {
        return false;
    };
    let mut changes = state.store.revisions(revision..=revision);
    changes.any(|change| in_range(&watch.key, &watch.range_end, change.key()))
}

/// What became of a write that no answer tells of.
fn fate_of(scene: &Scene, (run, number): (u64, u32)) -> Option<Fate> {
    let trail = scene.world().trail_of(Owner(run), number)?;
    trail.answered.is_none().then(|| fate(scene, trail))
}

/// The pair that a put left in the store, where it is still kept.
fn stored(scene: &Scene, (run, number): (u64, u32), asked: &Asked) -> Vec<Row> {
    let Asked::Call(Request::Put(put)) = asked else {
        return Vec::new();
    };
    let trail = scene.world().trail_of(Owner(run), number);
    let revision = trail.and_then(|trail| trail.revision).map(u64::cast_signed);
    let pair = revision.and_then(|revision| {
        let mut nodes = scene.world().nodes();
        nodes.find_map(|node| node.state().store.get_at(&put.key, revision).ok()?)
    });
    pair.as_ref().map_or_else(Vec::new, forms::pair_rows)
}

fn call(key: RequestKey, exchange: &Exchange, release: Release) -> RequestDetail {
    let (rows, refused) = match &exchange.answer {
        None => (Vec::new(), None),
        Some(Ok(answer)) => (forms::rows(&exchange.asked, answer), None),
        Some(Err(error)) => (Vec::new(), Some(error.to_string())),
    };
    let forms = forms::forms(&exchange.asked, exchange.endpoint(), release);
    RequestDetail {
        pieces: forms::pieces(&exchange.asked, &forms),
        op: forms::op(&exchange.asked),
        forms,
        rows,
        refused,
        key,
        fate: None,
        stored: Vec::new(),
    }
}

/// What an entry does.
fn act(scene: &Scene, index: Index) -> Option<Act> {
    let world = scene.world();
    let leading = leader(scene).and_then(|place| world.node(place));
    let mut nodes = leading.into_iter().chain(world.nodes());
    let entry = nodes.find_map(|node| Entries::of(node).get(index))?;
    InternalRequest::from_bytes(&entry.data)?.act
}
