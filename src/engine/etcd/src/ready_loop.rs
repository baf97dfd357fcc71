//! The loop that handles each Raft `Ready` (`server/etcdserver/raft.go`). Normally one write is in
//! progress at a time. With asynchronous storage, which no etcd release enables, writes and applies
//! run in two independent queues.

use std::sync::Arc;

use super::{Output, Server, TraceEvent, alarm::Applier};
use raft::{AppendDone, Entry};
use units::StateHash;

/// An asynchronous log write, with the messages and the acknowledgment to deliver once it is on
/// disk.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct WriteJob {
    must_sync: bool,
    messages: Vec<raft::Message>,
    done: Option<AppendDone>,
}

impl Server {
    /// Releases the messages that were waiting for the oldest pending WAL write. Also called right
    /// away for a write that needs no sync.
    pub(super) fn on_wal_synced(&mut self, out: &mut Vec<Output>) {
        if self.raft.config().async_storage {
            return self.on_async_write_synced(out);
        }
        self.raft_step(raft::Input::Persisted);
        if let Some(entries) = self.apply_after_sync.take() {
            self.queue_apply(entries, out);
        }
        for message in std::mem::take(&mut self.after_sync) {
            self.send_raft_message(message, out);
        }
    }

    /// Handles each `Ready` until there are no more, or until Raft has to wait for the disk.
    pub(super) fn drain_ready(&mut self, out: &mut Vec<Output>) {
        loop {
            self.handle_leader_change(out);
            self.retry_blocked_proposals(out);
            let Some(ready) = self.raft.ready() else {
                break;
            };
            self.handle_ready(ready, out);
        }
        trace_raft_decisions(self.raft.take_decisions(), out);
    }

    fn handle_ready(&mut self, ready: raft::Ready, out: &mut Vec<Output>) {
        if self.raft.config().async_storage {
            return self.handle_ready_async(ready, out);
        }
        let overlaps = applies_unwritten_entries(&ready);
        trace_raft_decisions(ready.decisions, out);
        self.handle_read_states(&ready.reads, out);
        let must_sync = ready.write.as_ref().is_some_and(|write| write.must_sync);
        // A leader may send messages before its own write is synced. Other members must wait for
        // the sync.
        let send_immediately =
            ready.leader || !must_sync || !self.flags.rules.acknowledge_after_sync;
        if send_immediately {
            ready
                .messages
                .into_iter()
                .for_each(|message| self.send_raft_message(message, out));
        } else {
            self.after_sync.extend(ready.messages);
        }
        let responses = self.drop_redundant_append_responses(ready.after_write);
        self.after_sync.extend(responses);
        if ready
            .write
            .as_ref()
            .is_some_and(|write| write.snapshot.is_some())
        {
            self.install_snapshot(out);
        }
        if must_sync && overlaps {
            self.apply_after_sync = Some(ready.committed);
        } else {
            self.queue_apply(ready.committed, out);
        }
        if must_sync {
            self.sync_start_times.push_back(self.now);
        }
        if let Some(write) = ready.write {
            out.push(Output::Write(write));
        }
        if !must_sync {
            self.on_wal_synced(out);
        }
    }

    /// Removes all append responses but the last, which supersedes the others (`processMessages`).
    fn drop_redundant_append_responses(
        &self,
        mut messages: Vec<raft::Message>,
    ) -> Vec<raft::Message> {
        let last = messages.iter().rposition(raft::Message::is_append_response);
        if let Some(last) = last {
            let mut index = 0..;
            messages.retain(|message| index.next() == Some(last) || !message.is_append_response());
        }
        messages
    }

    /// Handles a `Ready` with asynchronous storage. Only messages that depend on the write wait for
    /// the disk, and Raft continues while the writes are processed in order.
    fn handle_ready_async(&mut self, ready: raft::Ready, out: &mut Vec<Output>) {
        let has_append = ready.has_storage_work();
        trace_raft_decisions(ready.decisions, out);
        self.handle_read_states(&ready.reads, out);
        for message in ready.messages {
            self.send_raft_message(message, out);
        }
        let write = ready.write.as_ref();
        let must_sync = write.is_some_and(|write| write.must_sync);
        if write.is_some_and(|write| write.snapshot.is_some()) {
            self.install_snapshot(out);
        }
        self.queue_apply(ready.committed, out);
        if has_append {
            self.writing.push_back(WriteJob {
                must_sync,
                messages: ready.after_write,
                done: ready.done,
            });
        }
        if must_sync {
            self.sync_start_times.push_back(self.now);
        }
        if let Some(write) = ready.write {
            out.push(Output::Write(write));
        }
        self.finish_writes_that_need_no_sync(out);
    }

    /// Completes the oldest write, which has just been synced, and the following writes that need
    /// no sync.
    fn on_async_write_synced(&mut self, out: &mut Vec<Output>) {
        self.finish_oldest_async_write(out);
        self.finish_writes_that_need_no_sync(out);
    }

    fn finish_writes_that_need_no_sync(&mut self, out: &mut Vec<Output>) {
        while self.writing.front().is_some_and(|job| !job.must_sync) {
            self.finish_oldest_async_write(out);
        }
    }

    fn finish_oldest_async_write(&mut self, out: &mut Vec<Output>) {
        let Some(job) = self.writing.pop_front() else {
            return;
        };
        for message in job.messages {
            if message.to == self.identity.id {
                self.raft_step(raft::Input::Message(message));
            } else {
                self.send_raft_message(message, out);
            }
        }
        if let Some(done) = job.done {
            self.raft_step(raft::Input::AppendDone(done));
        }
    }

    fn queue_apply(&mut self, entries: Vec<Entry>, out: &mut Vec<Output>) {
        if !entries.is_empty() {
            out.push(Output::Apply(entries.len()));
            self.applying.push_back(entries);
        }
    }

    fn send_raft_message(&self, mut message: raft::Message, out: &mut Vec<Output>) {
        let mut state = None;
        if let raft::Body::Snapshot(snapshot) = &mut message.body {
            // More entries may have been applied since Raft requested the snapshot, so take the
            // metadata from the current state (`createMergedSnapshotMessage`).
            snapshot.index = self.state.applied;
            snapshot.term = self.state.term;
            snapshot.configuration = self.state.configuration.clone();
            state = Some(Arc::new(self.state.clone()));
        }
        out.push(Output::Peer(message, state));
    }

    /// Replaces this member's applied state with the snapshot received from the leader.
    fn install_snapshot(&mut self, out: &mut Vec<Output>) {
        let Some(state) = self.installing.take() else {
            return;
        };
        let previous_revision = self.state.store.revision();
        self.state = (*state).clone();
        self.state.lessor.demote();
        self.applier = Applier::from_state(&self.state);
        self.applying.clear();
        self.apply_after_sync = None;
        (self.snapshot_index, self.last_log_compaction) = (self.state.applied, self.state.applied);
        self.hub.restore(previous_revision);
        self.schedule_watch_loop(out);
        out.push(Output::Installed);
    }

    /// Returns the Raft messages that are waiting for a disk write before they can be sent.
    pub fn unsent_messages(&self) -> impl Iterator<Item = &raft::Message> {
        let after_write = self.writing.iter().flat_map(|job| &job.messages);
        let waiting = self.after_sync.iter().chain(after_write);
        waiting.chain(self.raft.unsent_messages())
    }

    /// Returns the number of log writes in progress. It is at most 1 unless storage is
    /// asynchronous.
    pub fn pending_write_count(&self) -> usize {
        self.writing.len() + usize::from(self.raft.awaits_disk())
    }

    /// Returns the number of entries in each batch that waits to be applied, oldest first.
    pub fn pending_apply_batch_sizes(&self) -> impl Iterator<Item = usize> {
        self.applying.iter().map(Vec::len)
    }

    pub(super) fn hash_write_queue_into(&self, hash: &mut StateHash) {
        hash.len(self.writing.len());
        for job in &self.writing {
            hash.flag(job.must_sync).len(job.messages.len());
            job.messages
                .iter()
                .for_each(|message| message.hash_into(hash));
            if let Some(done) = &job.done {
                done.hash_into(hash);
            }
        }
    }
}

fn trace_raft_decisions(decisions: Vec<raft::Decision>, out: &mut Vec<Output>) {
    let told = decisions.into_iter();
    out.extend(told.map(|decision| Output::Trace(TraceEvent::Raft(decision))));
}

/// Whether this `Ready` commits entries that it also has yet to write to disk
/// (`shouldWaitWALSync`).
fn applies_unwritten_entries(ready: &raft::Ready) -> bool {
    let written = ready.write.as_ref().and_then(|write| write.entries.first());
    let applied = ready.committed.last();
    matches!((written, applied), (Some(first), Some(last)) if last.index >= first.index)
}
