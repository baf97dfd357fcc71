//! Nothing prepared is lost: the visit of a tab is kept in the browser and brought back.
//!
//! A visit is kept as the script that links hold ([`text`]), brought back by playing it ([`back`]),
//! and [`store`] knows whose it is. Nothing leaves the browser, and where that stores nothing, all
//! is as it would be without.

mod back;
mod notice;
mod store;
mod text;

pub(super) use notice::{bring, notice};

use std::{cell::Cell, rc::Rc};

use gloo::events::EventListener;
use wasm_bindgen_futures::spawn_local;

use super::{
    browser,
    host::{Host, Kept},
    share,
};
use back::VisitWanted;
use store::Found;

/// Between two looks whether inputs have come to rest.
const LOOK_MS: i32 = 1_500;

/// What keeps the visits of this page.
struct Keeper {
    host: Host,
    /// The name that this tab holds, once it keeps something.
    tab: String,
    seen: Cell<text::Seen>,
    holds: Cell<bool>,
}

/// Brings back what this tab showed last, opens what its address carries, and keeps what comes.
pub(super) fn begin(host: &Host) {
    let mut linked = false;
    match store::find() {
        Some(Found::Comes(text, is_link)) => {
            linked = is_link;
            back::begin(host, &text, VisitWanted::No);
        }
        Some(Found::Waits(trouble)) => host.set_kept(Kept::Waits { trouble }),
        None => {
            let host = host.clone();
            spawn_local(async move {
                if let Some(text) = store::find_crashed().await {
                    back::begin(&host, &text, VisitWanted::No);
                }
            });
        }
    }
    share::follow_address(host, !linked);
    keep(host);
}

/// Looks whether there is something to keep: now and then, and whenever the page is left.
fn keep(host: &Host) {
    let (Some(window), Some(document)) = (browser::window(), browser::document()) else {
        return;
    };
    let keeper = Rc::new(Keeper {
        host: host.clone(),
        tab: format!("etcdscope {}", js_sys::Math::random()),
        seen: Cell::default(),
        holds: Cell::new(false),
    });
    let own = keeper.clone();
    EventListener::new(&window, "pagehide", move |_| own.save(true, true)).forget();
    let own = keeper.clone();
    EventListener::new(&document, "visibilitychange", move |_| {
        own.save(true, false);
    })
    .forget();
    spawn_local(async move {
        loop {
            browser::pause(LOOK_MS).await;
            keeper.save(false, false);
        }
    });
}

impl Keeper {
    /// Keeps what is new once inputs have come to rest, or `now`; `closes` when the page goes.
    fn save(&self, now: bool, closes: bool) {
        if browser::has(".boot[role=alert]") {
            return store::begins(true);
        }
        if self.host.kept() == Kept::Left {
            return;
        }
        if let Some(text) = text::told(&self.host, &self.seen, now) {
            if !self.holds.replace(true) {
                store::hold(&self.tab);
            }
            store::keep(&text, &self.tab, closes);
            store::begins(false);
        } else if closes {
            store::begins(false);
        }
    }
}

/// Leaves the visit for a new one; it can be asked for there.
pub(super) fn leave(host: &Host) {
    let seen = Cell::default();
    if let Some(text) = text::told(host, &seen, true) {
        store::keep(&text, "", false);
    }
    store::part();
    host.set_kept(Kept::Left);
}
