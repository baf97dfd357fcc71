//! Executes the outputs of a member's server: sending packets, writing to disk, applying entries
//! and responding to clients.

use std::sync::Arc;

use super::{
    Delay, Exit, Packet, Payload, World,
    disk::{BATCH_INTERVAL, BATCH_LIMIT},
    event_queue::{Event, Process},
    facts::{Fact, PacketFact},
};
use etcd::{
    Output, PeerMessage, Server,
    api::{Response, StreamResponse},
};
use units::{Micros, NodeId};

/// The time a member takes to fetch the versions of all its peers over HTTP.
const VERSION_POLL_DURATION: Micros = Micros::from_ms(15);

/// A receiver's ID and the Raft messages queued for it.
pub(super) type OutgoingMessages = (NodeId, Vec<(raft::Message, Option<Arc<etcd::State>>)>);

impl World {
    pub(super) fn execute_output(&mut self, process: Process, output: Output) {
        let (member, now) = (process.member, self.now);
        match output {
            Output::Peer(message, state) => {
                let to = message.to;
                match self.outbox.iter_mut().find(|(other, _)| *other == to) {
                    Some((_, messages)) => messages.push((message, state)),
                    None => self.outbox.push((to, vec![(message, state)])),
                }
            }
            Output::Lease(message) => {
                let (_, to) = message.sender_and_receiver();
                self.send_packet(member, to, Payload::Lease(Box::new(message)));
            }
            Output::Write(write) => self.write_wal(process, write),
            Output::Apply(entries) => {
                let apply_time = Micros(self.config.delays.apply_entry.0 * entries as u64);
                let node = self.node_mut(member);
                node.applies_until = node.applies_until.max(now) + apply_time;
                let at = node.applies_until;
                self.event_queue.schedule(at, Event::Applied(process));
            }
            Output::Commit => self.commit_and_compact_log(member, None),
            Output::Snapshot(snapshot) => {
                self.commit_and_compact_log(member, Some(snapshot));
            }
            Output::Installed => {
                let node = self.node_mut(member);
                let state = node.server.as_ref().map(Server::state);
                node.installing = state.map(|state| Arc::new(state.clone()));
            }
            Output::Answer(call, result) => {
                if let Ok(Response::LeaseKeepAlive(response)) = &result {
                    self.record_lease_renewal(member, response);
                }
                self.respond_to_call(process, call, result);
            }
            Output::Message(stream, response) => {
                if let StreamResponse::LeaseKeepAlive(response) = &response {
                    self.record_lease_renewal(member, response);
                }
                self.send_stream_response(member, stream, response);
            }
            Output::Close(stream, error) => self.close_stream_from_server(member, stream, error),
            Output::Progress(stream) => {
                let at = self.time_after_local_delay(member, self.config.flags.watch_progress);
                self.event_queue.schedule(
                    at,
                    Event::Progress {
                        stream,
                        at: process,
                    },
                );
            }
            Output::WatchLoop => {
                let at = self.time_after_local_delay(member, etcd::watch::SYNC_INTERVAL);
                self.event_queue.schedule(at, Event::WatchLoop(process));
            }
            Output::AskVersions(pause) => {
                self.event_queue.schedule(
                    now + pause + VERSION_POLL_DURATION,
                    Event::Versions(process),
                );
            }
            Output::Added(id) => self.on_member_added(member, id),
            Output::Removed(id) => self.on_member_removed(process, id),
            Output::Trace(event) => self.record_trace_event(member, event),
        }
    }

    /// Sends the queued Raft messages, in one packet per receiver, because in etcd they share a
    /// stream (`rafthttp`).
    pub(super) fn flush_outbox(&mut self, member: usize) {
        let mut outbox = std::mem::take(&mut self.outbox);
        for (to, messages) in outbox.drain(..) {
            self.send_packet(member, to, Payload::Raft(messages));
        }
        self.outbox = outbox;
    }

    fn send_packet(&mut self, from: usize, to: NodeId, payload: Payload) {
        self.record_sent_payload(from, &payload);
        let Some(to) = self.member_index(to) else {
            return;
        };
        let delay = self.config.delays.peer_link;
        let is_blocked = self.check_blocked_by_cut(from, to);
        if is_blocked || self.network.is_cut(from, to) || self.network.is_cut(to, from) {
            self.report_blocked_request(from, &payload);
        }
        let is_stalled =
            is_blocked || payload.uses_stream() && self.check_blocked_by_loss(from, to);
        let latency = (delay, &mut self.rng);
        if is_stalled {
            let packet = self
                .network
                .new_packet((from, to), self.now, payload, latency);
            self.note_sent(&packet);
            return self.stall_packet(*packet);
        }
        let is_tcp = self.config.cuts_stall;
        let sent = self
            .network
            .send((from, to), self.now, payload, latency, is_tcp);
        self.note_sent(sent.as_ref().unwrap_or_else(|lost| lost));
        match sent {
            Ok(packet) => {
                let latency = (delay, &mut self.rng);
                let duplicate = self.network.maybe_duplicate(&packet, self.now, latency);
                self.event_queue
                    .schedule(packet.arrives, Event::Deliver(packet));
                if let Some(duplicate) = duplicate {
                    self.note_sent(&duplicate);
                    self.event_queue
                        .schedule(duplicate.arrives, Event::Deliver(duplicate));
                }
            }
            Err(packet) => {
                // Record the loss halfway along the link, so that the diagram shows the packet
                // vanish there.
                let halfway = Micros(self.now.0 + (packet.arrives.0 - self.now.0) / 2);
                self.lose_packet(*packet, halfway);
            }
        }
    }

    /// Notifies a member if `payload` is a forwarded request, which cannot open a new connection.
    fn report_blocked_request(&mut self, from: usize, payload: &Payload) {
        if let Payload::Lease(message) = payload
            && let PeerMessage::Ask { number, .. } = **message
            && let Some(server) = &mut self.node_mut(from).server
        {
            server.report_request_blocked(number);
        }
    }

    /// Records that a packet was lost at time `at`. If it carried a snapshot, the sender is
    /// notified.
    pub(super) fn lose_packet(&mut self, packet: Packet, at: Micros) {
        self.report_snapshot_status(&packet, false);
        self.record_loss(packet, at);
    }

    pub(super) fn record_loss(&mut self, packet: Packet, at: Micros) {
        self.note_packet(packet.id, PacketFact::Lost);
        self.network.record_loss(packet, at);
    }

    /// Notifies the sender whether `packet` arrived, if it carries a snapshot. etcd sends snapshots
    /// over separate connections, so it learns their outcome.
    pub(super) fn report_snapshot_status(&mut self, packet: &Packet, arrived: bool) {
        let Payload::Raft(messages) = &packet.payload else {
            return;
        };
        if messages.iter().any(|(_, state)| state.is_some()) {
            let at = self.nodes[packet.from].process(packet.from);
            let report_at = self.now + self.config.delays.peer_link.base;
            let peer = packet.to;
            self.event_queue
                .schedule(report_at, Event::SnapshotSent { at, peer, arrived });
        }
    }

    /// Returns the simulated time at which `span` will have elapsed on the member's own clock,
    /// which may drift.
    pub(super) fn time_after_local_delay(&self, member: usize, span: Micros) -> Micros {
        self.now + self.nodes[member].clock.true_duration(span)
    }

    fn write_wal(&mut self, process: Process, write: raft::Write) {
        let member = process.member;
        let must_sync = write.must_sync;
        if !write.entries.is_empty() {
            self.note(|| Fact::Logged {
                member,
                entries: write.entries.clone(),
            });
        }
        if must_sync && self.lacks_space_for_wal_write(member, &write) {
            // Only writes that need a sync fail. The others stay in etcd's own buffer and never
            // touch the disk.
            self.node_mut(member).exiting = Some(Exit::WalFull);
            return;
        }
        if self.count_crash_point_and_check_exit(member) {
            return;
        }
        self.node_mut(member).disk.write(write);
        if must_sync {
            let slow = self.nodes[member].disk.extra_delay();
            let base_latency = self.config.delays.wal_sync.sample(&mut self.rng);
            // Syncs run one after another, because asynchronous storage writes can submit several
            // at once.
            let starts_at = self.nodes[member].syncs_until.max(self.now);
            let at = starts_at + base_latency + self.sample_extra_delay(slow);
            self.node_mut(member).syncs_until = at;
            self.event_queue.schedule(at, Event::Synced(process));
            self.count_crash_point_and_check_exit(member);
        }
    }

    pub(super) fn sample_extra_delay(&mut self, slow: Delay) -> Micros {
        if slow == Delay::default() {
            Micros::ZERO
        } else {
            slow.sample(&mut self.rng)
        }
    }

    pub(super) fn on_wal_synced(&mut self, process: Process) {
        let member = process.member;
        if self.count_crash_point_and_check_exit(member) {
            return self.end_process_if_exiting(member);
        }
        let node = self.node_mut(member);
        node.syncs += 1;
        let snapshot_persisted = node.disk.sync();
        if snapshot_persisted
            && node.installing.take().is_some()
            && let Some(server) = &node.server
        {
            let state = Arc::new(server.state().clone());
            node.store_backend_state(state);
        }
        let index = node.disk.synced_index();
        self.note(|| Fact::Synced { member, index });
        if self.count_crash_point_and_check_exit(member) {
            return self.end_process_if_exiting(member);
        }
        self.step_server(process, etcd::Input::Synced);
    }

    /// Applies the next batch of committed entries once its simulated apply time has elapsed.
    pub(super) fn apply_next_batch(&mut self, process: Process) {
        let member = process.member;
        if let Some((until, _)) = self.nodes[member].committing {
            // The backend is locked while its batch is being committed, so retry afterward. If the
            // process was frozen meanwhile, `until` may have passed while the end of the commit is
            // still queued after this event.
            let at = until.max(self.now);
            return self.event_queue.schedule(at, Event::Applied(process));
        }
        self.step_server(process, etcd::Input::ApplyNext);
        if !self.nodes[member].has_live_process(process) {
            return;
        }
        self.schedule_lease_loop(member);
        let node = self.node_mut(member);
        node.unbatched_entries += node
            .server
            .as_mut()
            .map_or(0, Server::take_backend_write_count);
        if self.nodes[member].unbatched_entries >= BATCH_LIMIT {
            self.commit_backend(process);
        }
        self.schedule_backend_commit(process);
    }

    /// Schedules a backend commit if applied entries are waiting to be committed to the backend and
    /// no commit is scheduled yet. The batch interval therefore starts with the first such entry.
    fn schedule_backend_commit(&mut self, process: Process) {
        let at = self.time_after_local_delay(process.member, BATCH_INTERVAL);
        let node = self.node_mut(process.member);
        if node.unbatched_entries > 0 && !node.commit_scheduled && node.has_live_process(process) {
            node.commit_scheduled = true;
            self.event_queue.schedule(at, Event::BackendCommit(process));
        }
    }

    /// Commits the backend's batch at the end of the batch interval.
    pub(super) fn on_batch_interval_elapsed(&mut self, process: Process) {
        let node = self.node_mut(process.member);
        node.commit_scheduled = false;
        self.commit_backend(process);
    }

    /// Commits the backend's batch. On a slow disk this takes time, during which no entries are
    /// applied.
    fn commit_backend(&mut self, process: Process) {
        let member = process.member;
        if self.nodes[member].committing.is_some() {
            // A commit is already in progress. Entries applied since then belong to the next batch.
            return;
        }
        if self.lacks_space_for_commit(member) {
            self.node_mut(member).exiting = Some(Exit::BackendFull);
        }
        if self.count_crash_point_and_check_exit(member) || self.nodes[member].exiting.is_some() {
            return self.end_process_if_exiting(member);
        }
        let extra_delay = self.sample_commit_delay(member);
        let until = self.now + extra_delay;
        let node = self.node_mut(member);
        if extra_delay > Micros::ZERO
            && let Some(batch) = node.seal_backend_batch()
        {
            node.unbatched_entries = 0;
            node.committing = Some((until, batch));
            node.applies_until = node.applies_until.max(until);
            return self
                .event_queue
                .schedule(until, Event::BackendSaved(process));
        }
        node.commit_backend();
        self.count_crash_point_and_check_exit(member);
        self.end_process_if_exiting(member);
    }

    /// Completes a backend commit that was delayed by a slow disk.
    pub(super) fn on_slow_commit_done(&mut self, process: Process) {
        let now = self.now;
        let node = self.node_mut(process.member);
        // The batch that this event was scheduled for may have been abandoned in favor of a newer
        // state.
        if let Some((_, batch)) = node.committing.take_if(|(until, _)| *until <= now) {
            node.store_backend_state(batch);
        }
        self.schedule_backend_commit(process);
        self.count_crash_point_and_check_exit(process.member);
        self.end_process_if_exiting(process.member);
    }

    /// Commits the backend immediately and, if a snapshot is given, compacts the log up to it. etcd
    /// does both in the apply loop, so a slow disk delays the entries applied next.
    fn commit_and_compact_log(&mut self, member: usize, snapshot: Option<raft::Snapshot>) {
        // A snapshot is saved in a new file.
        let needs_new_file = snapshot.is_some() && self.nodes[member].disk.is_full();
        if needs_new_file || self.lacks_space_for_commit(member) {
            self.node_mut(member).exiting = Some(Exit::BackendFull);
            return;
        }
        if self.count_crash_point_and_check_exit(member) {
            return;
        }
        let extra_delay = self.sample_commit_delay(member);
        let until = self.now + extra_delay;
        let node = self.node_mut(member);
        node.commit_backend();
        if extra_delay > Micros::ZERO {
            node.applies_until = node.applies_until.max(until);
        }
        if self.count_crash_point_and_check_exit(member) {
            return;
        }
        if let Some(snapshot) = snapshot {
            self.node_mut(member).disk.compact(snapshot);
            self.count_crash_point_and_check_exit(member);
        }
    }
}
