//! Builds a request trace, which links the selected item to its command, log entry, revision, lease
//! and watch events.

use super::shells;
use crate::{
    Session,
    analysis::{MemberLog, entries, waits, write_outcome},
    scene::Scene,
    view::{LineKind, RecordKind, RequestTrace, TraceTarget, TypedCommand, Waiting},
};
use etcd::{
    State,
    record::{Act, InternalRequest, request_id_of},
};
use units::{Index, LeaseId, Micros, Term};

/// The maximum number of key changes, and of watch event lines, in one trace.
const LINKS_MAX: usize = 100;

impl Session {
    /// Returns the command, log entry, revision, lease and watch events that are related to
    /// `selection`.
    pub fn request_trace(&self, selection: &TraceTarget) -> RequestTrace {
        let mut builder = TraceBuilder::new(&self.scene);
        match selection {
            TraceTarget::Nothing => {}
            TraceTarget::Line { shell, line } => builder.start_from_line(shell, *line),
            TraceTarget::Entry(index, term) => builder.start_from_entry((*index, *term)),
            TraceTarget::Revision(_, revision) => builder.start_from_revision(revision.main),
            TraceTarget::Lease(lease) => builder.start_from_lease(*lease),
        }
        builder.finish()
    }
}

/// A request trace under construction.
struct TraceBuilder<'a> {
    scene: &'a Scene,
    /// The state of the member with the highest applied index.
    state: Option<&'a State>,
    request: u64,
    trace: RequestTrace,
}

impl<'a> TraceBuilder<'a> {
    fn new(scene: &'a Scene) -> Self {
        let states = scene.world().nodes().map(|node| node.state());
        Self {
            scene,
            state: states.max_by_key(|state| state.consistent_index()),
            request: 0,
            trace: RequestTrace::default(),
        }
    }

    fn start_from_line(&mut self, shell: &str, id: u64) {
        let Some(line) = shells::transcript_line(self.scene, shell, id) else {
            return;
        };
        let did = line.did.as_deref().copied().unwrap_or_default();
        if line.kind == LineKind::Command {
            self.trace.command = Some(TypedCommand {
                shell: shell.to_owned(),
                line: id,
                text: line.text,
            });
        }
        self.trace.entry = did.index.zip(did.term);
        self.request = did.request.unwrap_or_default();
        if let Some(main) = did.revision {
            self.start_from_revision(main);
        }
    }

    fn start_from_entry(&mut self, entry_id: (Index, Term)) {
        let Some(entry) = self.find_entry(entry_id) else {
            let mut dropped = self.scene.world().dropped_entries();
            if let Some(shown) =
                dropped.find(|dropped| (dropped.entry.1, dropped.entry.0) == entry_id)
            {
                self.trace.entry = Some(entry_id);
                self.request = shown.request;
            }
            return;
        };
        self.trace.entry = Some(entry_id);
        self.request = request_id_of(entry.kind, &entry.data);
        let (index, applied) = (entry_id.0, self.state);
        let applied = applied.filter(|state| state.consistent_index() >= index);
        let revision = applied.and_then(|state| entries::revision_created_by_entry(state, index));
        let origin = applied
            .zip(revision)
            .and_then(|(state, main)| state.origin(main));
        // Another entry may have been committed at this index.
        self.trace.revision =
            revision.filter(|_| origin.is_some_and(|origin| origin.term == entry_id.1));
    }

    fn start_from_revision(&mut self, main: u64) {
        let Some(origin) = self.state.and_then(|state| state.origin(main)) else {
            return;
        };
        self.trace.revision = Some(main);
        self.trace.entry = Some((origin.index, origin.term));
        self.request = origin.request;
    }

    fn start_from_lease(&mut self, lease: LeaseId) {
        self.trace.lease = Some(lease);
        let mut trails = self.scene.world().trails();
        let grants = trails.find(|trail| {
            let entry = trail.entry.filter(|_| trail.revision.is_none());
            let act = entry.and_then(|(term, index)| self.logged_operation((index, term)));
            matches!(act, Some(Act::LeaseGrant(grant)) if grant.id == lease.0)
        });
        if let Some(trail) = grants {
            self.request = trail.request;
        }
    }

    /// Finds the entry with this index and term in any member's log.
    fn find_entry(&self, (index, term): (Index, Term)) -> Option<&'a raft::Entry> {
        let mut nodes = self.scene.world().nodes();
        nodes.find_map(|node| {
            MemberLog::new(node)
                .get(index)
                .filter(|entry| entry.term == term)
        })
    }

    fn logged_operation(&self, entry_id: (Index, Term)) -> Option<Act> {
        InternalRequest::from_bytes(&self.find_entry(entry_id)?.data)?.act
    }

    /// Completes and returns the trace, using the simulator's record of the request to add its
    /// command, log entry, revision and watch events.
    fn finish(mut self) -> RequestTrace {
        let Some(trail) = self.scene.world().trail(self.request) else {
            return self.finish_with_entry_details();
        };
        if let Some(typed) = self.scene.command_of_run(trail.owner.0)
            && self.trace.command.is_none()
        {
            self.trace.command = Some(TypedCommand {
                shell: typed.shell.clone(),
                line: typed.line,
                text: typed.text.clone(),
            });
        }
        self.trace.entry = self
            .trace
            .entry
            .or(trail.entry.map(|(term, index)| (index, term)));
        if trail.answered.is_none() {
            let fate = write_outcome::write_outcome(self.scene, trail);
            self.trace.entry = self.trace.entry.or(fate.entry);
            self.trace.fate = Some(fate);
        }
        self.trace.revision = self.trace.revision.or(trail.revision);
        self.trace.applied = trail.applied;
        self.trace.sent = trail.events;
        self.finish_with_entry_details()
    }

    /// Completes and returns the trace. Adds the log entry's kind and lease, the changed keys, the
    /// watch events, and the reason why the request is still waiting.
    fn finish_with_entry_details(mut self) -> RequestTrace {
        if let Some(entry_id) = self.trace.entry {
            self.trace.kind = self.find_entry(entry_id).map(RecordKind::of);
            let lease = match self.logged_operation(entry_id) {
                Some(Act::Put(put)) => put.lease,
                Some(Act::LeaseGrant(grant)) => grant.id,
                Some(Act::LeaseRevoke(revoke)) => revoke.id,
                Some(_) | None => 0,
            };
            let lease = Some(LeaseId(lease)).filter(|lease| *lease != LeaseId::NONE);
            self.trace.lease = self.trace.lease.or(lease);
        }
        if let (Some(main), Some(state)) = (self.trace.revision, self.state) {
            let changes = state
                .store
                .changes_in_revision_range(main..=main)
                .take(LINKS_MAX);
            self.trace.changes = changes
                .map(|change| (change.key().clone(), change.revision()))
                .collect();
            self.trace.events = self.watch_event_lines(main);
        }
        self.trace.waiting = self.wait_reason();
        self.trace
    }

    /// Returns the reason that the traced command is waiting, or else the reason that its entry is
    /// not committed.
    fn wait_reason(&self) -> Option<Waiting> {
        let command = self.trace.command.as_ref().and_then(|typed| {
            let shell = self.scene.shell(&typed.shell)?;
            let running = shell.running.as_ref();
            let is_running = running.is_some_and(|running| running.line == typed.line);
            waits::command_wait_reason(self.scene, shell).filter(|_| is_running)
        });
        command.or_else(|| {
            let (index, term) = self.trace.entry?;
            waits::commit_wait_reason(self.scene, index, term).map(Waiting::Commit)
        })
    }

    /// Returns the shell name and line ID of each transcript line that reports a watch event for
    /// revision `main`.
    fn watch_event_lines(&self, main: u64) -> Vec<(String, u64)> {
        let since = self.trace.applied.unwrap_or(Micros::ZERO);
        let lines = self.scene.shells().flat_map(|shell| {
            let newest = shell.transcript.lines_from(0).rev();
            let event_lines = newest
                .take_while(move |line| line.time >= since)
                .filter(|line| line.kind == LineKind::Out)
                .filter(move |line| {
                    line.did
                        .as_ref()
                        .is_some_and(|did| did.revision == Some(main))
                });
            event_lines.map(|line| (shell.name.clone(), line.id))
        });
        lines.take(LINKS_MAX).collect()
    }
}
