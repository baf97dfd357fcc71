//! Streams of clients: watchers and keep-alives (`v3rpc/watch.go`, `v3rpc/lease.go`).

use super::{
    Decision, Output, Server, StreamKey, TraceEvent,
    api::{Error, StreamRequest, StreamResponse, WatchCreateRequest, WatchResponse},
    waiter::{Early, LeaseAsker},
    watch::{Delivery, StreamId},
};
use units::Micros;

/// Election timeouts without a leader after which watches end (`maxNoLeaderCnt`).
const LEADERLESS_TIMEOUTS: u64 = 3;

impl Server {
    /// Takes a stream's message once the login that it comes with is applied here.
    pub(super) fn take_stream(
        &mut self,
        stream: StreamKey,
        request: StreamRequest,
        token: String,
        out: &mut Vec<Output>,
    ) {
        let creates = matches!(request, StreamRequest::WatchCreate(_));
        if creates && (self.is_early(&token) || !self.has_published()) {
            self.early.push(Early::Stream(stream, request, token));
            return;
        }
        self.stream(stream, request, &token, out);
    }

    pub(super) fn stream(
        &mut self,
        stream: StreamKey,
        request: StreamRequest,
        token: &str,
        out: &mut Vec<Output>,
    ) {
        let id = StreamId(stream.0);
        if self.is_learner() {
            self.hub.close(id);
            return out.push(Output::Close(stream, Error::NotSupportedForLearner));
        }
        match request {
            // etcdctl's watches want a leader (`WithRequireLeader`).
            StreamRequest::WatchCreate(_)
                if self.leader().is_none() && !self.lone.contains(&stream) =>
            {
                self.close_stream(stream, out);
            }
            StreamRequest::WatchCreate(create) => self.create_watch(stream, &create, token, out),
            StreamRequest::WatchCancel(cancel) => {
                if let Some(response) = self.hub.cancel(id, cancel.watch_id, &self.state.store) {
                    self.deliver(stream, response, out);
                }
            }
            StreamRequest::WatchProgress => {
                let waits = self.manner().waits_to_tell_progress;
                if !waits || self.hub.is_in_step(id, &self.state.store) {
                    let response = self.hub.progress(&self.state.store);
                    self.deliver(stream, response, out);
                }
            }
            StreamRequest::LeaseKeepAlive(ask) => self.keep_alive(stream, ask.id, out),
        }
    }

    fn create_watch(
        &mut self,
        stream: StreamKey,
        create: &WatchCreateRequest,
        token: &str,
        out: &mut Vec<Output>,
    ) {
        if let Some((watch_id, cancel_reason)) = self.refusal(create, token) {
            let response = WatchResponse {
                watch_id,
                created: true,
                canceled: true,
                cancel_reason,
                header: Some(self.header_now()),
                ..WatchResponse::default()
            };
            return self.deliver(stream, response, out);
        }
        // A stream has one clock for all its watchers.
        if create.progress_notify && !self.ticking.contains(&stream) {
            self.ticking.insert(stream);
            out.push(Output::Progress(stream));
        }
        let id = StreamId(stream.0);
        let response = self.hub.create(id, create, &self.state.store);
        self.deliver(stream, response, out);
        self.plan_watch_loop(out);
    }

    /// The number and the reason that a refused watch gets; `None` if it may begin. 3.5.1 gives it
    /// the number that was asked for, which may be another watch's, and always the same reason.
    fn refusal(&mut self, create: &WatchCreateRequest, token: &str) -> Option<(i64, String)> {
        if create.start_revision < 0 && self.manner().refuses_negative_starts {
            return Some((-1, Error::Compacted.to_string()));
        }
        let refusal = self.may_watch(create, token).err()?;
        let explains = self.manner().explains_refused_watches;
        let (code, error) = match refusal {
            Error::InvalidAuthToken if explains => ("Unauthenticated", refusal),
            Error::UserEmpty if explains => ("InvalidArgument", refusal),
            _ => ("PermissionDenied", Error::PermissionDenied),
        };
        let number = if explains { -1 } else { create.watch_id };
        Some((number, format!("rpc error: code = {code} desc = {error}")))
    }

    /// Whether keys may be watched. In 3.5.1 an open end is gone by the time it asks, so that the
    /// first key decides.
    fn may_watch(&mut self, create: &WatchCreateRequest, token: &str) -> Result<(), Error> {
        let key: &[u8] = if create.key.is_empty() {
            b"\0"
        } else {
            &create.key
        };
        let forgets_end = !self.manner().explains_refused_watches;
        let end: &[u8] = if forgets_end && create.range_end[..] == *b"\0" {
            b""
        } else {
            &create.range_end
        };
        let who = self.holder(token)?;
        self.state.auth.may_read(&who, key, end)
    }

    /// A client that leaves takes with it its watchers, and all that was not answered yet.
    pub(super) fn forget_stream(&mut self, stream: StreamKey) {
        self.lone.remove(&stream);
        self.hub.close(StreamId(stream.0));
        self.early
            .retain(|early| !matches!(early, Early::Stream(key, ..) if *key == stream));
        let own = LeaseAsker::Stream(stream);
        self.forwarded.retain(|_, forwarded| forwarded.asker != own);
    }

    fn close_stream(&mut self, stream: StreamKey, out: &mut Vec<Output>) {
        self.hub.close(StreamId(stream.0));
        out.push(Output::Close(stream, Error::NoLeader));
    }

    /// Ends all watches of a member that knows no leader for three election timeouts
    /// (`v3rpc/interceptor.go`, `monitorLeader`).
    pub(super) fn close_leaderless(&mut self, out: &mut Vec<Output>) {
        let limit = Micros(LEADERLESS_TIMEOUTS * self.flags.election.0);
        let alone = |since| self.now.since(since) >= limit;
        if self.hub.is_empty() || !self.leaderless_since.is_some_and(alone) {
            return;
        }
        let mut streams = self.hub.streams();
        streams.retain(|stream| !self.lone.contains(&StreamKey(stream.0)));
        if streams.is_empty() {
            return;
        }
        out.push(Output::Trace(TraceEvent::Server(Decision::WatchesEnd {
            streams: u32::try_from(streams.len()).unwrap_or(u32::MAX),
            leaderless: self.now.since(self.leaderless_since.unwrap_or(self.now)),
            patience: limit,
        })));
        for stream in streams {
            self.close_stream(StreamKey(stream.0), out);
        }
    }

    /// Tells idle watchers how far they are, and goes on doing so while there are any.
    pub(super) fn progress_due(&mut self, stream: StreamKey, out: &mut Vec<Output>) {
        let store = &self.state.store;
        let mut deliveries = self.hub.progress_due(StreamId(stream.0), store);
        // A client resumes after the notified revision, so a watcher that starts in the future must
        // get none (`progressIfSync`). etcd 3.5.1 lacks this check.
        if self.flags.manner().waits_to_tell_progress {
            deliveries.retain(|one| {
                self.hub
                    .has_started((one.stream, one.response.watch_id), store)
            });
        }
        self.deliver_all(deliveries, out);
        if self.hub.streams().contains(&StreamId(stream.0)) {
            out.push(Output::Progress(stream));
        } else {
            self.ticking.remove(&stream);
        }
    }

    /// Feeds unsynced watchers from history, as long as that makes fewer of them.
    pub(super) fn watch_loop(&mut self, out: &mut Vec<Output>) {
        self.watch_loop_planned = false;
        loop {
            let before = self.hub.unsynced();
            let deliveries = self.hub.sync(&self.state.store);
            self.deliver_all(deliveries, out);
            if self.hub.unsynced() == 0 || self.hub.unsynced() >= before {
                break;
            }
        }
        self.plan_watch_loop(out);
    }

    pub(super) fn plan_watch_loop(&mut self, out: &mut Vec<Output>) {
        if self.hub.unsynced() > 0 && !self.watch_loop_planned {
            self.watch_loop_planned = true;
            out.push(Output::WatchLoop);
        }
    }

    /// Sends the events of a revision just made; returns how many.
    pub(super) fn notify(&mut self, main: u64, out: &mut Vec<Output>) -> u32 {
        let deliveries = self.hub.notify(&self.state.store, main);
        let events: usize = deliveries
            .iter()
            .map(|delivery| delivery.response.events.len())
            .sum();
        self.deliver_all(deliveries, out);
        u32::try_from(events).unwrap_or(u32::MAX)
    }

    fn deliver_all(&self, deliveries: Vec<Delivery>, out: &mut Vec<Output>) {
        for Delivery { stream, response } in deliveries {
            self.deliver(StreamKey(stream.0), response, out);
        }
    }

    fn deliver(&self, stream: StreamKey, mut response: WatchResponse, out: &mut Vec<Output>) {
        let revision = response.header.map_or(0, |header| header.revision);
        response.header = Some(self.header(revision.max(0).cast_unsigned()));
        out.push(Output::Message(stream, StreamResponse::Watch(response)));
    }
}
