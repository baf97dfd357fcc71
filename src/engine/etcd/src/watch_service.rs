//! Serves the watch and lease keep-alive streams of clients (`v3rpc/watch.go`, `v3rpc/lease.go`).

use super::{
    Decision, Output, Server, StreamKey, TraceEvent,
    api::{Error, StreamRequest, StreamResponse, WatchCreateRequest, WatchResponse},
    waiter::{DeferredRequest, Requester},
    watch::{Delivery, StreamId},
};
use units::Micros;

/// The number of election timeouts without a leader after which streams that require one are
/// closed (`maxNoLeaderCnt`).
const MAX_LEADERLESS_ELECTION_TIMEOUTS: u64 = 3;

impl Server {
    /// Handles a client message on a stream. Creating a watch is deferred until this member is
    /// ready and has applied the login that issued the token.
    pub(super) fn receive_stream_request(
        &mut self,
        stream: StreamKey,
        request: StreamRequest,
        token: String,
        out: &mut Vec<Output>,
    ) {
        let creates = matches!(request, StreamRequest::WatchCreate(_));
        if creates && (self.is_login_for_token_unapplied(&token) || !self.is_serving()) {
            self.deferred
                .push(DeferredRequest::Stream(stream, request, token));
            return;
        }
        self.handle_stream_request(stream, request, &token, out);
    }

    pub(super) fn handle_stream_request(
        &mut self,
        stream: StreamKey,
        request: StreamRequest,
        token: &str,
        out: &mut Vec<Output>,
    ) {
        let id = StreamId(stream.0);
        if self.is_learner() {
            self.hub.close(id);
            let error = Error::NotSupportedForLearner(self.quirks().learner_refusal_code);
            return out.push(Output::Close(stream, error));
        }
        match request {
            // etcdctl's watches require a leader (`WithRequireLeader`).
            StreamRequest::WatchCreate(_)
                if self.leader().is_none() && !self.leader_optional_streams.contains(&stream) =>
            {
                self.close_stream_without_leader(stream, out);
            }
            StreamRequest::WatchCreate(create) => self.create_watch(stream, &create, token, out),
            StreamRequest::WatchCancel(cancel) => {
                if let Some(response) = self.hub.cancel(id, cancel.watch_id, &self.state.store) {
                    self.send_watch_response(stream, response, out);
                }
            }
            StreamRequest::WatchProgress => {
                let requires_synced = self.quirks().waits_to_tell_progress;
                if !requires_synced || self.hub.is_stream_synced(id, &self.state.store) {
                    let response = self.hub.progress_response(&self.state.store);
                    self.send_watch_response(stream, response, out);
                }
            }
            StreamRequest::LeaseKeepAlive(keep_alive) => {
                self.handle_keep_alive_message(stream, keep_alive.id, out);
            }
        }
    }

    fn create_watch(
        &mut self,
        stream: StreamKey,
        create: &WatchCreateRequest,
        token: &str,
        out: &mut Vec<Output>,
    ) {
        if let Some((watch_id, cancel_reason)) = self.reason_to_reject_watch(create, token) {
            let response = WatchResponse {
                watch_id,
                created: true,
                canceled: true,
                cancel_reason,
                header: Some(self.current_header()),
                ..WatchResponse::default()
            };
            return self.send_watch_response(stream, response, out);
        }
        // All watchers on a stream share one progress timer.
        if create.progress_notify && !self.progress_streams.contains(&stream) {
            self.progress_streams.insert(stream);
            out.push(Output::Progress(stream));
        }
        let id = StreamId(stream.0);
        let response = self.hub.create(id, create, &self.state.store);
        self.send_watch_response(stream, response, out);
        self.schedule_watch_loop(out);
    }

    /// Returns the watch ID and the cancel reason to send for a rejected watch, or `None` if the
    /// watch is allowed. etcd 3.5.1 echoes the ID from the request, even if another watch has that
    /// ID, and always gives "permission denied" as the reason.
    fn reason_to_reject_watch(
        &mut self,
        create: &WatchCreateRequest,
        token: &str,
    ) -> Option<(i64, String)> {
        if create.start_revision < 0 && self.quirks().refuses_negative_starts {
            return Some((-1, Error::Compacted.to_string()));
        }
        let auth_error = self.check_watch_permission(create, token).err()?;
        let explains = self.quirks().explains_refused_watches;
        let (code, error) = match auth_error {
            Error::InvalidAuthToken if explains => ("Unauthenticated", auth_error),
            Error::UserEmpty if explains => ("InvalidArgument", auth_error),
            _ => ("PermissionDenied", Error::PermissionDenied),
        };
        let watch_id = if explains { -1 } else { create.watch_id };
        Some((watch_id, format!("rpc error: code = {code} desc = {error}")))
    }

    /// Checks that the token's user may read the watched range. 3.5.1 drops an open range end
    /// before the check, so only the start key is checked.
    fn check_watch_permission(
        &mut self,
        create: &WatchCreateRequest,
        token: &str,
    ) -> Result<(), Error> {
        let key: &[u8] = if create.key.is_empty() {
            b"\0"
        } else {
            &create.key
        };
        let ignores_open_end = !self.quirks().explains_refused_watches;
        let end: &[u8] = if ignores_open_end && create.range_end[..] == *b"\0" {
            b""
        } else {
            &create.range_end
        };
        let auth_info = self.auth_info_from_token(token)?;
        self.state.auth.check_read(&auth_info, key, end)
    }

    /// Removes the watchers and unanswered requests of a stream whose client has gone away.
    pub(super) fn remove_stream(&mut self, stream: StreamKey) {
        self.leader_optional_streams.remove(&stream);
        self.streams_ending_on_error.remove(&stream);
        self.hub.close(StreamId(stream.0));
        self.deferred
            .retain(|early| !matches!(early, DeferredRequest::Stream(key, ..) if *key == stream));
        let requester = Requester::Stream(stream);
        self.forwarded
            .retain(|_, forwarded| forwarded.requester != requester);
    }

    fn close_stream_without_leader(&mut self, stream: StreamKey, out: &mut Vec<Output>) {
        self.hub.close(StreamId(stream.0));
        out.push(Output::Close(stream, Error::NoLeader));
    }

    /// Pauses or resumes delivery on a stream. While it is paused, its watchers fall behind, and a
    /// compaction can cancel them (`watchable_store.go`).
    pub(super) fn set_stream_blocked(
        &mut self,
        stream: StreamKey,
        is_blocked: bool,
        out: &mut Vec<Output>,
    ) {
        if is_blocked {
            return self.hub.block(StreamId(stream.0));
        }
        self.hub.unblock(StreamId(stream.0));
        let deliveries = self.hub.retry(&self.state.store);
        self.send_watch_responses(deliveries, out);
        self.schedule_watch_loop(out);
    }

    /// Whether this member has had no leader for so long that it closes the streams that require
    /// one. etcd checks once per election timeout, and closes them at the third failed check
    /// (`v3rpc/interceptor.go`, `monitorLeader`).
    pub fn has_lost_leader_for_long(&self) -> bool {
        let checks_until = |time: Micros| time.0 / self.flags.election.0.max(1);
        self.leaderless_since.is_some_and(|since| {
            checks_until(self.now) >= checks_until(since) + MAX_LEADERLESS_ELECTION_TIMEOUTS
        })
    }

    /// Closes the watch streams of simulated clients that require a leader. This uses the latest
    /// time at which etcd's check can do so, which saved sessions depend on.
    pub(super) fn close_watches_if_leaderless(&mut self, out: &mut Vec<Output>) {
        let limit = Micros(MAX_LEADERLESS_ELECTION_TIMEOUTS * self.flags.election.0);
        let is_overdue = |since| self.now.since(since) >= limit;
        if self.hub.is_empty() || !self.leaderless_since.is_some_and(is_overdue) {
            return;
        }
        let mut streams = self.hub.streams();
        streams.retain(|stream| !self.leader_optional_streams.contains(&StreamKey(stream.0)));
        if streams.is_empty() {
            return;
        }
        out.push(Output::Trace(TraceEvent::Server(Decision::WatchesEnd {
            streams: u32::try_from(streams.len()).unwrap_or(u32::MAX),
            leaderless: self.now.since(self.leaderless_since.unwrap_or(self.now)),
            patience: limit,
        })));
        for stream in streams {
            self.close_stream_without_leader(StreamKey(stream.0), out);
        }
    }

    /// Sends progress notifications to a stream's idle watchers, and restarts the timer if the
    /// stream still has watchers.
    pub(super) fn send_progress_notifications(&mut self, stream: StreamKey, out: &mut Vec<Output>) {
        let store = &self.state.store;
        let mut deliveries = self.hub.progress_notifications(StreamId(stream.0), store);
        // A client resumes after the notified revision, so a watcher that starts in the future must
        // get none (`progressIfSync`). etcd 3.5.1 lacks this check.
        if self.flags.quirks().waits_to_tell_progress {
            deliveries.retain(|delivery| {
                self.hub
                    .has_started((delivery.stream, delivery.response.watch_id), store)
            });
        }
        self.send_watch_responses(deliveries, out);
        if self.hub.streams().contains(&StreamId(stream.0)) {
            out.push(Output::Progress(stream));
        } else {
            self.progress_streams.remove(&stream);
        }
    }

    /// Sends past events to unsynced watchers, and repeats while each round reduces their number.
    pub(super) fn sync_watchers(&mut self, out: &mut Vec<Output>) {
        self.watch_loop_scheduled = false;
        loop {
            let before = self.hub.unsynced();
            let deliveries = self.hub.sync(&self.state.store);
            self.send_watch_responses(deliveries, out);
            if self.hub.unsynced() == 0 || self.hub.unsynced() >= before {
                break;
            }
        }
        self.schedule_watch_loop(out);
    }

    pub(super) fn schedule_watch_loop(&mut self, out: &mut Vec<Output>) {
        if self.hub.unsynced() > 0 && !self.watch_loop_scheduled {
            self.watch_loop_scheduled = true;
            out.push(Output::WatchLoop);
        }
    }

    /// Sends the events of the new revision `main` to synced watchers. Returns the number of events
    /// sent.
    pub(super) fn notify_watchers(&mut self, main: u64, out: &mut Vec<Output>) -> u32 {
        let deliveries = self.hub.notify(&self.state.store, main);
        let events: usize = deliveries
            .iter()
            .map(|delivery| delivery.response.events.len())
            .sum();
        self.send_watch_responses(deliveries, out);
        u32::try_from(events).unwrap_or(u32::MAX)
    }

    fn send_watch_responses(&self, deliveries: Vec<Delivery>, out: &mut Vec<Output>) {
        for Delivery { stream, response } in deliveries {
            self.send_watch_response(StreamKey(stream.0), response, out);
        }
    }

    fn send_watch_response(
        &self,
        stream: StreamKey,
        mut response: WatchResponse,
        out: &mut Vec<Output>,
    ) {
        let revision = response.header.map_or(0, |header| header.revision);
        response.header = Some(self.response_header_at_revision(revision.max(0).cast_unsigned()));
        out.push(Output::Message(stream, StreamResponse::Watch(response)));
    }
}
