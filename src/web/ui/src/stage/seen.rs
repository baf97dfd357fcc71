//! The cluster as the stage has drawn it, and as it is: it is drawn anew only where more has
//! changed than what moves with each frame.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::ring::calm;
use crate::host::Host;
use raft::Role;
use session::{
    PaneData,
    view::{Cluster, Member},
};
use units::Micros;

/// The cluster now, for what moves.
pub type Newest = Rc<RefCell<Rc<Cluster>>>;

/// What is drawn of the cluster.
#[derive(Clone, Debug)]
pub struct Seen {
    pub view: Rc<Cluster>,
    /// Whether time flows so fast that nobody could follow timers.
    pub fast: bool,
    /// Whether the whole page is drawn.
    whole: bool,
}

impl PartialEq for Seen {
    fn eq(&self, other: &Self) -> bool {
        let still = |seen: &Self| {
            let Cluster {
                term,
                revision,
                voters,
                ..
            } = *seen.view;
            (term, revision, voters, seen.fast, seen.whole)
        };
        let (one, two) = (&*self.view, &*other.view);
        let timer = |cluster: &Cluster, member: &Member| heartbeat(member, cluster.now, self.fast);
        still(self) == still(other)
            && one.messages == two.messages
            && one.links == two.links
            && one.clients == two.clients
            && one.members.len() == two.members.len()
            && one.members.iter().zip(&two.members).all(|(a, b)| {
                timer(one, a) == timer(two, b)
                    && still_member(a, self.fast) == still_member(b, self.fast)
            })
    }
}

/// A member without what only its timer's ring shows.
#[must_use]
pub fn still_member(member: &Member, fast: bool) -> Member {
    let ticks = member.election_elapsed;
    let ticks = match member.role {
        Role::Leader => 0,
        _ if fast => calm(ticks),
        _ => ticks,
    };
    Member {
        tick_at: Micros::ZERO,
        heartbeat_at: None,
        election_elapsed: ticks,
        ..member.clone()
    }
}

/// Milliseconds until a leader's next heartbeat, where somebody could read them.
#[must_use]
pub fn heartbeat(member: &Member, now: Micros, fast: bool) -> Option<u64> {
    let leads = member.role == Role::Leader && !fast;
    leads.then(|| member.heartbeat_at.unwrap_or(now).since(now).as_ms())
}

/// What is to be drawn, and the newest.
#[hook]
pub fn use_seen(host: &Host) -> (Seen, Newest) {
    let newest: Newest = use_mut_ref(|| host.cluster());
    let see = {
        let newest = newest.clone();
        move |host: &Host| {
            let view = host.cluster();
            newest.replace(view.clone());
            Seen {
                view,
                fast: host.frame().is_fast(),
                whole: host.whole(),
            }
        }
    };
    let seen = use_state_eq(|| see(host));
    let (host, fresh) = (host.clone(), seen.setter());
    use_effect_with((), move |()| {
        fresh.set(see(&host));
        let listener = Callback::from(move |host: Host| fresh.set(see(&host)));
        let id = host.listen(PaneData::Cluster, listener);
        move || host.forget(id)
    });
    ((*seen).clone(), newest)
}
