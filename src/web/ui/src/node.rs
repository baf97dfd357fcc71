//! A control plane's node that the page's address asks for (`?world=kubeadm=true`): its cluster
//! begins with a small Kubernetes, which is fetched then.

use std::cell::RefCell;

use bytes::Bytes;
use wasm_bindgen_futures::spawn_local;

use crate::{
    fetched,
    host::{Host, Session},
    new_world, world,
};

/// What its cluster begins with, as lessons about Kubernetes do.
const CONTENT: &str = "shop.db";

thread_local! {
    /// It, once it has come.
    static COME: RefCell<Bytes> = RefCell::default();
}

/// A new visit to the world that the page's address asks for.
pub(crate) fn fresh() -> Session {
    let config = world();
    let content = COME.with_borrow(Bytes::clone);
    let played = (config.kubeadm && !content.is_empty())
        .then(|| Session::play(config.clone(), CONTENT, content).ok());
    played.flatten().unwrap_or_else(|| Session::ready(config))
}

/// The cluster of the bare URL, in which the tour runs.
pub(crate) fn tour_config() -> sim::Config {
    new_world("").unwrap_or_else(|_| sim::Config::tutorial())
}

/// Fetches what such a node's cluster begins with. Who has typed something by then goes on with an
/// empty one.
pub(crate) fn furnish(host: &Host) {
    if !world().kubeadm {
        return;
    }
    let host = host.clone();
    spawn_local(async move {
        let Some(file) = fetched::database(CONTENT).await else {
            return;
        };
        let file = Bytes::from(file);
        COME.set(file.clone());
        host.have(file);
        let is_bare = host.read(|session| session.world().config().kubeadm);
        if is_bare && host.inputs() == 0 && !host.is_foreign() {
            host.replace(fresh());
        }
    });
}
