//! Notices what happens to the clients that keep running: that one moves to another member, or ends by itself.
//!
//! These events are kept beside the log's entries, because links refer to entries by their IDs.

use std::sync::Arc;

use etcd::api::StreamResponse;
use sim::{ClientWatcher, Notice, Owner};
use units::{LeaseId, MemberIndex, Micros, Named, sentences};

use super::{Keys, Observation};
use crate::{Position, analysis::newest_state, scene::Scene};

/// A line that says what happened to a command that keeps running.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientNote {
    pub at: Position,
    /// The ID of the entry that the line precedes.
    pub next_entry: u64,
    pub run: u64,
    pub event: Arc<Named<ClientEvent>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientEvent {
    /// A member confirmed a watch that had lost its connection.
    WatchResumed {
        key: Keys,
        member: MemberIndex,
        has_moved: bool,
        /// Whether the member has every change since the last one that the client received.
        is_complete: bool,
    },
    /// A watch's stream was closed. The client would have resumed from this revision.
    WatchEnded(Keys, i64),
    /// A renewal was answered by another member than the one before.
    RenewalMoved(LeaseId, MemberIndex),
    /// A client ended after it had no answer for a whole TTL, and its lease still exists.
    GaveUp(LeaseId),
}

sentences! { ClientEvent:
    Self::WatchResumed { key, member, has_moved, is_complete } =>
        [key, has_key = !key.0.is_empty(), member, has_moved, is_complete]
        "The watch{has_key|| on `{key}`} {has_moved|reconnected|moved} to {member}{is_complete||, and missed nothing}.",
        "{has_key||对 `{key}` 的}监听{has_moved|重新连上了|转到了} {member}{is_complete||，没有错过任何事件}。";
    Self::WatchEnded(key, next) => [key, has_key = !key.0.is_empty(), next]
        "The watch{has_key|| on `{key}`} has ended, and does not come back by itself. To miss nothing, start it again with `--rev={next}`.",
        "{has_key||对 `{key}` 的}监听已结束，不会自动恢复。用 `--rev={next}` 重新开始，就不会错过事件。";
    Self::RenewalMoved(lease, member) => [lease, member]
        "The client that renews lease {lease} moved to {member}.",
        "为租约 {lease} 续约的客户端转到了 {member}。";
    Self::GaveUp(lease) => [lease]
        "The client gave up. Lease {lease} still exists, but nobody renews it.",
        "客户端放弃了。租约 {lease} 还在，但已无人续约。";
}

impl ClientEvent {
    pub(crate) const fn lease(&self) -> Option<LeaseId> {
        match self {
            Self::RenewalMoved(lease, _) | Self::GaveUp(lease) => Some(*lease),
            Self::WatchResumed { .. } | Self::WatchEnded(..) => None,
        }
    }

    /// Whether the client is gone.
    pub const fn is_end(&self) -> bool {
        matches!(self, Self::WatchEnded(..) | Self::GaveUp(_))
    }
}

/// A watch of `etcdctl watch`, as a member last confirmed it.
#[derive(Clone, Debug)]
struct Watch {
    run: u64,
    stream: u32,
    key: Keys,
    member: usize,
    next: i64,
    is_connected: bool,
}

/// The latest answered renewal of a lease by a command.
#[derive(Clone, Debug)]
struct Renewal {
    run: u64,
    lease: LeaseId,
    member: usize,
    /// The time from which the client regards the lease as lost.
    deadline: Micros,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    watches: Vec<Watch>,
    renewals: Vec<Renewal>,
}

/// What a notice says about its command's streams.
#[derive(Clone, Copy)]
pub(crate) enum StreamNews {
    /// A lease was renewed on this stream, with this TTL in seconds.
    Renewed(u32, LeaseId, u64),
    Closed(u32),
}

impl StreamNews {
    pub(crate) fn of(notice: &Notice) -> Option<Self> {
        match notice {
            Notice::Message {
                stream,
                message: StreamResponse::LeaseKeepAlive(renewal),
                ..
            } if renewal.ttl > 0 => Some(Self::Renewed(
                *stream,
                LeaseId(renewal.id),
                renewal.ttl.unsigned_abs(),
            )),
            Notice::Closed { stream, .. } => Some(Self::Closed(*stream)),
            _ => None,
        }
    }
}

impl Scene {
    /// Reports what has become of the command with this run ID, after it has handled a notice.
    pub(crate) fn observe_client(&mut self, run: u64, news: Option<StreamNews>) {
        let event = match news {
            Some(StreamNews::Renewed(stream, lease, ttl)) => {
                self.note_renewal((run, stream), lease, ttl)
            }
            Some(StreamNews::Closed(stream)) => self.note_closed_watch(run, stream),
            None => None,
        };
        if let Some(event) = event.or_else(|| self.note_abandoned_lease(run)) {
            self.record_observation(Observation::Client(run, event));
        }
    }

    fn note_renewal(
        &mut self,
        (run, stream): (u64, u32),
        lease: LeaseId,
        ttl: u64,
    ) -> Option<ClientEvent> {
        let member = self
            .world
            .streams_of(Owner(run))
            .find(|open| open.number == stream)?
            .member?;
        let deadline = self.world.now() + Micros::from_secs(ttl);
        let renewals = &mut self.observer.clients.renewals;
        let Some(known) = renewals
            .iter_mut()
            .find(|known| (known.run, known.lease) == (run, lease))
        else {
            renewals.push(Renewal {
                run,
                lease,
                member,
                deadline,
            });
            return None;
        };
        known.deadline = deadline;
        (std::mem::replace(&mut known.member, member) != member)
            .then_some(ClientEvent::RenewalMoved(lease, MemberIndex(member)))
    }

    fn note_closed_watch(&mut self, run: u64, stream: u32) -> Option<ClientEvent> {
        let watches = &mut self.observer.clients.watches;
        let index = watches
            .iter()
            .position(|watch| (watch.run, watch.stream) == (run, stream))?;
        let watch = watches.remove(index);
        // A loop may start another watch.
        let has_ended =
            self.shell_index_of_run(run).is_none() && self.find_background_job(run).is_none();
        has_ended.then_some(ClientEvent::WatchEnded(watch.key, watch.next))
    }

    fn note_abandoned_lease(&mut self, run: u64) -> Option<ClientEvent> {
        let index = self.observer.clients.renewals.iter().position(|renewal| {
            renewal.run == run
                && self.world.now() >= renewal.deadline
                && !self.is_lease_kept_alive(renewal.lease)
        })?;
        let lease = self.observer.clients.renewals.remove(index).lease;
        newest_state(self)?
            .lessor
            .get(lease)
            .map(|_| ClientEvent::GaveUp(lease))
    }

    /// Reports the watches that have resumed, and forgets the clients that are gone.
    pub(super) fn observe_connections(&mut self) {
        // External clients can have thousands of streams, and have no place in the console.
        let has_external_clients = !self.external_calls.is_empty();
        let Clients {
            watches: known,
            mut renewals,
        } = std::mem::take(&mut self.observer.clients);
        if has_external_clients {
            return;
        }
        renewals.retain(|renewal| self.is_lease_kept_alive(renewal.lease));
        let (mut watches, mut events) = (Vec::new(), Vec::new());
        for watcher in self.world.client_watchers() {
            let run = watcher.owner.0;
            // A command with several watches is described by its first.
            if watches.iter().any(|watch: &Watch| watch.run == run) {
                continue;
            }
            let before = known.iter().find(|watch| watch.run == run);
            match (before, watcher.served.and(watcher.member)) {
                (Some(before), Some(member)) => {
                    if !before.is_connected || before.member != member {
                        events.extend(
                            self.describe_resumed_watch(before, member)
                                .map(|event| (run, event)),
                        );
                    }
                    watches.push(Watch {
                        member,
                        next: watcher.next,
                        is_connected: true,
                        ..before.clone()
                    });
                }
                (Some(before), None) => watches.push(Watch {
                    is_connected: false,
                    ..before.clone()
                }),
                (None, Some(member)) => watches.extend(self.new_watch(&watcher, member)),
                (None, None) => {}
            }
        }
        self.observer.clients = Clients { watches, renewals };
        for (run, event) in events {
            self.record_observation(Observation::Client(run, event));
        }
    }

    /// Returns `None` for the watch of a lock or an election, which the user did not ask for.
    fn new_watch(&self, watcher: &ClientWatcher<'_>, member: usize) -> Option<Watch> {
        let run = watcher.owner.0;
        let mut commands = self
            .shells()
            .flat_map(|shell| shell.running.iter().chain(&shell.background));
        commands.find(|command| command.run == run && command.stream_verbs.contains(&"watch"))?;
        let key = Some(watcher.asked.key.clone()).filter(|key| !matches!(key[..], [] | [0]));
        Some(Watch {
            run,
            stream: self
                .world
                .streams_of(watcher.owner)
                .find(|open| open.key == watcher.key)?
                .number,
            key: Keys(key.into_iter().collect()),
            member,
            next: watcher.next,
            is_connected: true,
        })
    }

    /// Returns `None` if the member has compacted what the watch needs, and is about to cancel it.
    fn describe_resumed_watch(&self, before: &Watch, member: usize) -> Option<ClientEvent> {
        let store = &self.world.node(member)?.state().store;
        (store.compacted() <= before.next).then(|| ClientEvent::WatchResumed {
            key: before.key.clone(),
            member: MemberIndex(member),
            has_moved: before.member != member,
            is_complete: before.next.unsigned_abs() <= store.revision() + 1,
        })
    }
}
