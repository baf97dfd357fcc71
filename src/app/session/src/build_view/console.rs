//! Builds a window of the console from the branch's event log.

use std::sync::Arc;

use super::console_rows::{exact_rows, folded_rows};
use crate::{
    Position, Session,
    event_log::{Body, ClientNote, EventLog, LogEntry, Output},
    model::{
        CommandOutput, Console, ConsoleEntry, ConsoleQuery, EntryContent, EntryRequest, OutputRow,
    },
    task,
    terminal::shell::RunningCommand,
    view::{Line, LineKind, OutputRole, RequestKey},
};

/// Longer output is always folded.
const UNFOLDED_LINES_MAX: u64 = 300;

fn is_selected(entry: &LogEntry, query: &ConsoleQuery) -> bool {
    let Body::Output(output) = &entry.body else {
        return query.run.is_none() && query.shell.is_none();
    };
    let command = &output.source.command;
    query.run.is_none_or(|run| command.run == run)
        && (query.shell.as_ref()).is_none_or(|shell| command.shell == *shell)
}

/// In a challenge, a refused vote would tell whose log is behind, and an event before the start is not the user's.
fn is_hidden_in_challenge(entry: &LogEntry) -> bool {
    matches!(&entry.body, Body::Event { event, .. } if event.claim.may_repeat() || entry.at.stamp.time < task::START_TIME)
}

fn is_short(output: &Output) -> bool {
    let last = output.chunks.last();
    last.is_some_and(|last| last.lines_so_far <= UNFOLDED_LINES_MAX)
}

/// Help and usage messages are printed in order to be read, so they are not folded.
fn is_help(output: &Output) -> bool {
    let mut lines = output.chunks.iter().flat_map(|chunk| chunk.lines.iter());
    is_short(output) && lines.any(|printed| printed.line.role == OutputRole::Help)
}

impl Session {
    /// Returns a number that changes whenever an entry is added or grows.
    pub fn console_version(&self) -> u64 {
        let notes = &self.branches[self.current_branch].chronicle.client_notes;
        self.event_log().version() + notes.len() as u64
    }

    pub(crate) fn event_log(&self) -> &EventLog {
        &self.branches[self.current_branch].chronicle.log
    }

    /// Returns the entries around the playhead. Unless the query selects one command or shell, the cost depends
    /// on the size of the result, and not on the length of the session.
    pub fn console(&self, query: &ConsoleQuery) -> Console {
        let (log, here) = (self.event_log(), self.position());
        let present = log.count_up_to(here);
        // The first election is part of starting the cluster, and a task's setup would give its answer away.
        let after_boot = match self.scene.setup_end {
            Some(end) => log.count_up_to(end),
            None => log.entries.partition_point(|entry| entry.at.inputs == 0),
        };
        let index_of =
            |id: u64| usize::try_from(id.saturating_sub(log.dropped)).unwrap_or(usize::MAX);
        let (first, end) = (
            index_of(query.first_id),
            index_of(query.end_id).min(log.entries.len()),
        );
        let is_challenge = self.task().is_some();
        let is_wanted = |index: &usize| {
            let entry = &log.entries[*index];
            is_selected(entry, query) && !(is_challenge && is_hidden_in_challenge(entry))
        };
        let mut earlier = (first.max(after_boot)..present.min(end))
            .rev()
            .filter(is_wanted);
        let mut seen_runs = Vec::new();
        let mut entry = |index| self.console_entry(index, query, &mut seen_runs);
        let mut entries: Vec<ConsoleEntry> =
            earlier.by_ref().take(query.count).map(&mut entry).collect();
        entries.reverse();
        let later = (present.max(after_boot)..end).filter(is_wanted);
        entries.extend(later.take(query.count).map(entry));
        let has_earlier = earlier.next().is_some() || first > after_boot;
        Console {
            client_notes: self.client_notes(query, entries.first()),
            entries,
            has_earlier,
            has_dropped: log.dropped > 0 && !has_earlier,
            next_id: self.next_entry_id(),
        }
    }

    /// Returns the latest notes after the entry `first`, up to the playhead.
    fn client_notes(&self, query: &ConsoleQuery, first: Option<&ConsoleEntry>) -> Vec<ClientNote> {
        let (all, here) = (
            &self.branches[self.current_branch].chronicle.client_notes,
            self.position(),
        );
        let end = all.partition_point(|note| note.at <= here && note.next_entry <= query.end_id);
        let mut notes: Vec<ClientNote> = (0..end)
            .rev()
            .map(|index| &all[index])
            .take_while(|note| first.is_some_and(|first| note.next_entry > first.id))
            .filter(|note| query.shell.is_none() && query.run.is_none_or(|run| run == note.run))
            .take(query.count)
            .cloned()
            .collect();
        notes.reverse();
        notes
    }

    pub fn console_entry_with_id(&self, id: u64) -> Option<ConsoleEntry> {
        let mut query = ConsoleQuery::latest(1);
        (query.first_id, query.end_id) = (id, id.saturating_add(1));
        self.console(&query)
            .entries
            .into_iter()
            .find(|entry| entry.id == id)
    }

    /// Returns the ID of the first console entry after the playhead.
    pub fn next_entry_id(&self) -> u64 {
        let log = self.event_log();
        log.dropped + log.count_up_to(self.position()) as u64
    }

    /// Returns the requests that a console entry has sent, or whose responses it shows, up to the playhead.
    /// For an event, it is the request that the event happened to.
    pub fn requests_of_entry(&self, id: u64) -> Vec<EntryRequest> {
        let entry = self.event_log().entry_with_id(id);
        entry.map_or_else(Vec::new, |entry| {
            entry.origin.requests_up_to(self.position()).collect()
        })
    }

    /// Returns the ID of the latest console entry with a command's call or stream, and its index among that
    /// entry's requests.
    pub fn entry_of_call(&self, (run, call): (u64, u32)) -> Option<(u64, usize)> {
        let (log, here) = (self.event_log(), self.position());
        (0..log.count_up_to(here)).rev().find_map(|index| {
            let mut requests = log.entries[index].origin.requests_up_to(here);
            let is_own = |key| matches!(key, RequestKey::Call(own_run, own) | RequestKey::Event(own_run, own, _) if (own_run, own) == (run, call));
            Some((log.dropped + index as u64, requests.position(|request| is_own(request.key))?))
        })
    }

    /// Returns the commands, input and output of the whole console, exactly as they were printed.
    pub fn console_text(&self) -> String {
        let mut text = String::new();
        let query = ConsoleQuery {
            is_exact: true,
            ..ConsoleQuery::latest(usize::MAX)
        };
        for entry in self
            .console(&query)
            .entries
            .into_iter()
            .filter(|entry| !entry.is_later)
        {
            let EntryContent::Output(output) = entry.content else {
                continue;
            };
            if output.is_start {
                text.push_str(&format!("$ {}\n", output.command.text));
            }
            for row in output.rows {
                if let OutputRow::Line(line) = row
                    && line.kind != LineKind::Note
                {
                    text.push_str(&line.text);
                    text.push('\n');
                }
            }
        }
        text
    }

    /// `seen_runs` has the running commands whose newest entry has been built.
    fn console_entry(
        &self,
        index: usize,
        query: &ConsoleQuery,
        seen_runs: &mut Vec<u64>,
    ) -> ConsoleEntry {
        let log = self.event_log();
        let (entry, id) = (&log.entries[index], log.dropped + index as u64);
        let is_later = entry.at > self.position();
        // A later entry is shown as it will be at the end of the branch.
        let here = if is_later {
            self.scene_at_branch_end().position()
        } else {
            self.position()
        };
        let (content, revision) = match &entry.body {
            Body::Fault(fault, _) => (EntryContent::Fault(Arc::clone(fault)), None),
            Body::Event {
                event,
                revision,
                repeats,
            } => (
                EntryContent::Event(
                    Arc::clone(event),
                    1 + repeats.partition_point(|at| *at <= here),
                ),
                *revision,
            ),
            Body::Output(output) => {
                let run = output.source.command.run;
                let running = self
                    .scene
                    .shell_of_run(run)
                    .and_then(|shell| shell.running.as_ref());
                let running = running.filter(|_| !is_later && !seen_runs.contains(&run));
                seen_runs.extend(running.map(|_| run));
                let is_exact = query.is_exact
                    || query.expanded.contains(&id)
                    || is_help(output)
                    || (query.folds_less && is_short(output) && !output.has_only_renewals());
                let is_summarized = output.has_only_renewals() && !is_exact && query.run.is_none();
                let output = CommandOutput {
                    renewals: output.count_up_to(here) * usize::from(is_summarized),
                    ..self.command_output(output, here, running, is_exact)
                };
                // A lock's own transaction is not a write that the user asked for.
                let is_client = output.client.is_some()
                    || running.is_some_and(|running| !running.renewed_leases.is_empty());
                let revision = output
                    .command
                    .did
                    .as_ref()
                    .and_then(|did| did.revision)
                    .filter(|_| !is_client);
                (EntryContent::Output(Box::new(output)), revision)
            }
        };
        ConsoleEntry {
            id,
            at: entry.at,
            is_later,
            revision,
            has_requests: entry
                .origin
                .requests_up_to(self.position())
                .next()
                .is_some(),
            content,
        }
    }

    fn command_output(
        &self,
        output: &Output,
        here: Position,
        running: Option<&RunningCommand>,
        is_exact: bool,
    ) -> CommandOutput {
        let record = &output.source.command;
        let ended = output
            .end
            .filter(|(at, _)| *at <= here)
            .map(|(_, summary)| summary);
        let so_far = || {
            running.map(|running| {
                self.scene
                    .summarize_command_effects(running.run, running.started_at)
            })
        };
        let abridged = || Line {
            id: record.line,
            kind: LineKind::Command,
            text: crate::replace_control_chars(record.text.lines().next().unwrap_or_default()),
            ..Line::default()
        };
        let (count, rows) = (
            output.count_up_to(here),
            if is_exact { exact_rows } else { folded_rows },
        );
        let comparisons = output
            .failed_comparisons
            .as_ref()
            .filter(|(at, _)| *at <= here);
        // A canceled watch is no longer a client when it prints its error. Without the watch's name, the
        // error would seem to be that of the command above it.
        let canceled_watch = || {
            let has_failed =
                output.end.is_some_and(|(_, end)| end.exit != Some(0)) && !output.chunks.is_empty();
            super::ended_jobs::silent_watch(output).filter(|_| has_failed && output.typed.is_none())
        };
        CommandOutput {
            run: record.run,
            shell: record.shell.clone(),
            command: Line {
                did: ended.or_else(so_far).map(Box::new),
                ..output.typed.as_deref().cloned().unwrap_or_else(abridged)
            },
            parsed: Arc::clone(&record.parsed),
            is_go: record.is_go,
            is_start: output.typed.is_some(),
            is_pasted: record.submission.has_other_commands,
            client: output
                .source
                .client
                .as_deref()
                .map(|client| self.labeled_kind(client))
                .or_else(canceled_watch),
            rows: rows(&output.chunks, 0..count),
            renewals: 0,
            last_printed_at: count
                .checked_sub(1)
                .map(|last| output.chunks[last].at.stamp.time),
            later_rows: rows(&output.chunks, count..output.chunks.len()),
            failed_comparisons: comparisons.map(|(_, all)| all.to_vec()).unwrap_or_default(),
        }
    }
}
