//! Lists the steps of a session for export: its inputs, faults and effective writes, merged in
//! chronological order.

use crate::{
    Borrowed, Input, Position, Session,
    analysis::{MemberLog, entries},
    commands::{self, CompleteCommand, PartialCommand},
    time::{BranchReplay, Replay, ReplayTarget},
    view::{ExportCursor, ExportError, ExportStep, ExportedCommand, FaultEvent, Write},
};
use etcd::{
    State,
    api::{AuthRequest, Request},
    record::{Act, InternalRequest, request_id_of},
};
use forms::ClientRequest;
use raft::EntryKind;
use sim::Owner;
use units::{Arrange, Index, Map};

impl Session {
    /// Returns the commands, files, faults and writes on the current branch up to the playhead, in
    /// order.
    ///
    /// # Errors
    /// Fails if the start of the history was discarded or the cluster was restored from a backup.
    pub fn export_steps(&self) -> Result<Vec<ExportStep>, ExportError> {
        let branch = &self.branches[self.current_branch];
        if branch.discarded_inputs > 0 {
            return Err(ExportError::Forgotten);
        }
        let playhead = self.position();
        let mut all = self.input_steps();
        let faults = branch.chronicle.faults.iter();
        let faults = faults.filter(|fault| fault.at <= playhead);
        // A restored cluster has a new log, whose indexes say nothing about the earlier writes.
        if faults
            .clone()
            .any(|fault| matches!(*fault.what, FaultEvent::Booted(_)))
        {
            return Err(ExportError::Restored);
        }
        all.extend(faults.map(|fault| (fault.at, ExportStep::Fault((*fault.what).clone()))));
        let commits = branch.chronicle.commits.iter();
        let commits: Map<Index, Position> =
            commits.map(|commit| (commit.index, commit.at)).collect();
        for (index, write) in self.all_writes()? {
            let at = commits.get(&index).copied().unwrap_or_default();
            all.push((at, ExportStep::Write(write)));
        }
        all.arrange_by_key(|pair| pair.0);
        Ok(all.into_iter().map(|pair| pair.1).collect())
    }

    /// Returns every write up to the playhead. If the members have compacted their logs, this
    /// replays the session to recover the writes.
    fn all_writes(&self) -> Result<Vec<(Index, Write)>, ExportError> {
        let writes = self.writes_since(&mut ExportCursor::default());
        if writes != Err(ExportError::Forgotten) {
            return writes;
        }
        let mut copy = Self::new(self.world().config().clone());
        let (mut all, mut cursor) = (Vec::new(), ExportCursor::default());
        let (branch, target) = (
            &self.branches[self.current_branch],
            ReplayTarget::At(self.position()),
        );
        while BranchReplay::new(&mut copy.scene, branch, target)
            .step()
            .is_some()
        {
            all.extend(copy.writes_since(&mut cursor)?);
        }
        Ok(all)
    }

    /// Returns the export steps for the typed input and added files, each with its position.
    fn input_steps(&self) -> Vec<(Position, ExportStep)> {
        let branch = &self.branches[self.current_branch];
        let started = branch.chronicle.commands.iter();
        let started: Map<u64, Position> = started
            .map(|started| (started.typed.run, started.at))
            .collect();
        let playhead = self.position();
        let mut splitter = CommandSplitter::default();
        let mut all = Vec::new();
        for (index, entry) in branch.entries.iter().take(playhead.inputs).enumerate() {
            let next = branch
                .entries
                .get(index + 1)
                .filter(|_| index + 1 < playhead.inputs);
            let runs = entry.runs..next.map_or(self.scene.runs, |entry| entry.runs);
            let at = Position {
                stamp: entry.stamp,
                inputs: index + 1,
            };
            for step in splitter.steps_for_input(&entry.input, runs) {
                let run = match &step {
                    ExportStep::Line(line) => started.get(&line.run),
                    _ => None,
                };
                let at = run.copied().unwrap_or(at);
                // Skip the commands that are still queued at the playhead.
                if at <= playhead {
                    all.push((at, step));
                }
            }
        }
        all
    }

    /// Returns the writes that were applied after `cursor`, each with its log index, and advances
    /// `cursor` past them. A write is a compaction or a change to keys, leases, auth or membership.
    ///
    /// # Errors
    /// Fails if no member still has those entries, or if the cluster was restored from a backup.
    pub fn writes_since(
        &self,
        cursor: &mut ExportCursor,
    ) -> Result<Vec<(Index, Write)>, ExportError> {
        let from = cursor.index.next();
        let nodes = self.world().nodes();
        let candidates = nodes.filter(|node| MemberLog::new(node).first_index() <= from);
        let node =
            candidates.max_by_key(|node| (node.is_member(), node.state().consistent_index()));
        let node = node.ok_or(ExportError::Forgotten)?;
        let state = node.state();
        if state.store.revision() > 1 && state.origin(2).is_none() {
            return Err(ExportError::Restored);
        }
        let mut writes = Vec::new();
        while cursor.index < state.consistent_index() {
            cursor.index = cursor.index.next();
            let Some(entry) = MemberLog::new(node).get(cursor.index) else {
                continue;
            };
            let request = if entry.kind == EntryKind::Normal {
                let act = InternalRequest::from_bytes(&entry.data).and_then(|request| request.act);
                let Some(request) =
                    act.and_then(|act| request_if_state_changed(act, cursor, state))
                else {
                    continue;
                };
                Some(request)
            } else {
                None
            };
            let trail = self.world().trail(request_id_of(entry.kind, &entry.data));
            let call = trail.map(|trail| (trail.owner.0, trail.call));
            if matches!(request, Some(Request::Auth(_))) && self.did_call_fail(call) {
                continue;
            }
            let write = Write {
                run: call
                    .map(|pair| pair.0)
                    .filter(|number| *number != Owner::UNTRACED.0),
                request: request.map(|request| self.restore_original_auth_request(call, request)),
            };
            writes.push((cursor.index, write));
        }
        Ok(writes)
    }

    fn did_call_fail(&self, call: Option<(u64, u32)>) -> bool {
        let exchange = call.and_then(|call| self.scene.exchanges.get(&call));
        exchange.is_some_and(|exchange| matches!(exchange.response, Some(Err(_))))
    }

    /// Returns an auth request as the client sent it, because the log entry lacks the password.
    /// Other requests are returned unchanged.
    fn restore_original_auth_request(&self, call: Option<(u64, u32)>, request: Request) -> Request {
        let exchange = call.and_then(|call| self.scene.exchanges.get(&call));
        match (&request, exchange.map(|exchange| &exchange.request)) {
            (Request::Auth(_), Some(ClientRequest::Call(original @ Request::Auth(_)))) => {
                original.clone()
            }
            _ => request,
        }
    }
}

/// Returns a logged operation as a client request, or `None` if the operation changed nothing that
/// clients can see. Also updates the revision, leases and compaction point tracked in `cursor`.
fn request_if_state_changed(act: Act, cursor: &mut ExportCursor, state: &State) -> Option<Request> {
    let new_revision = entries::revision_created_by_entry(state, cursor.index);
    cursor.revision = new_revision.unwrap_or(cursor.revision);
    let changed = match &act {
        Act::Put(_) | Act::DeleteRange(_) | Act::Txn(_) => new_revision.is_some(),
        Act::LeaseGrant(grant) => {
            let new = !cursor.leases.contains(&grant.id);
            cursor.leases.insert(grant.id);
            new
        }
        Act::LeaseRevoke(revoke) => cursor.leases.remove(&revoke.id),
        Act::Compaction(compact) => {
            // etcd rejects the compaction of an already compacted or future revision.
            let advances = compact.revision > cursor.compacted
                && compact.revision.cast_unsigned() <= cursor.revision.max(1);
            if advances {
                cursor.compacted = compact.revision;
            }
            advances
        }
        Act::Auth(request) => {
            return (!matches!(
                request,
                AuthRequest::Status
                    | AuthRequest::Authenticate(_)
                    | AuthRequest::UserGet(_)
                    | AuthRequest::UserList
                    | AuthRequest::RoleGet(_)
                    | AuthRequest::RoleList
            ))
            .then(|| Request::Auth(request.clone()));
        }
        Act::Alarm(_)
        | Act::Login(_)
        | Act::ClusterVersion(_)
        | Act::MemberAttributes(_)
        | Act::Downgrade(_) => false,
    };
    changed.then(|| entries::to_request(act)).flatten()
}

/// Splits typed text into commands in the same way as the shells do.
#[derive(Default)]
struct CommandSplitter {
    incomplete_commands: Map<String, PartialCommand>,
    go_shells: Vec<String>,
}

impl CommandSplitter {
    /// Returns the export steps for one user input. Each command execution has a sequential run
    /// number, and `runs` spans the values of that counter before and after the input.
    fn steps_for_input(&mut self, input: &Input, runs: std::ops::Range<u64>) -> Vec<ExportStep> {
        match input {
            Input::Submit { shell, line } => {
                let go = self.go_shells.contains(shell);
                let open = self.incomplete_commands.remove(shell);
                let known = open.is_some();
                let (commands, open) = if go {
                    (commands::split_go_calls(line), None)
                } else {
                    commands::split_commands(open, line)
                };
                if runs.is_empty() && !known && !commands.is_empty() {
                    let (shell, text) = (shell.clone(), format!("{line}\n"));
                    return vec![ExportStep::Input { shell, text }];
                }
                if let Some(open) = open {
                    self.incomplete_commands.insert(shell.clone(), open);
                }
                command_steps(commands, shell, runs, go)
            }
            Input::EndOfInput { shell } => {
                let open = self
                    .incomplete_commands
                    .remove(shell)
                    .map(PartialCommand::finish);
                command_steps(open, shell, runs, false)
            }
            Input::Run { shell, command } => {
                let words = command.words.iter();
                let words = words.map(|word| forms::quoting::shell_quote(word).unwrap_or_default());
                let mut text = words.collect::<Vec<_>>().join(" ");
                let set = command.environment.iter();
                for (name, value) in set.filter(|pair| pair.0 != "ETCDCTL_API") {
                    let value = forms::quoting::shell_quote(value.as_bytes()).unwrap_or_default();
                    text = format!("{name}={value} {text}");
                }
                text.push_str(&stdin_redirection(command.stdin.as_deref()));
                command_steps([CompleteCommand::without_heredoc(text)], shell, runs, false)
            }
            Input::Stdin { shell, text } => {
                let (shell, text) = (shell.clone(), text.clone());
                vec![ExportStep::Input { shell, text }]
            }
            Input::Interrupt { shell }
            | Input::Signal { shell, .. }
            | Input::CloseShell { name: shell } => {
                self.incomplete_commands.remove(shell);
                let shell = shell.clone();
                vec![ExportStep::End { shell }]
            }
            Input::OpenGoShell { name } => {
                self.go_shells.push(name.clone());
                Vec::new()
            }
            input if crate::stored::homework::is_edition_marker(input) => Vec::new(),
            Input::File { path, bytes }
            | Input::Borrow(Borrowed {
                path,
                content: Some(bytes),
                ..
            }) => {
                let (path, bytes) = (path.clone(), bytes.clone());
                vec![ExportStep::File { path, bytes }]
            }
            _ => Vec::new(),
        }
    }
}

/// Returns the shell redirection that supplies `stdin` to a command, or an empty string for `None`.
fn stdin_redirection(stdin: Option<&[u8]>) -> String {
    match stdin {
        None => String::new(),
        Some([]) => " </dev/null".to_owned(),
        Some(stdin) => {
            let stdin = String::from_utf8_lossy(stdin);
            let stdin = stdin.strip_suffix('\n').unwrap_or(&stdin);
            format!(" <<'EOF'\n{stdin}\nEOF")
        }
    }
}

/// Converts commands into export steps. Each step gets the next run number from `runs`, which
/// identifies that execution of the command.
fn command_steps(
    commands: impl IntoIterator<Item = CompleteCommand>,
    shell: &str,
    runs: std::ops::Range<u64>,
    go: bool,
) -> Vec<ExportStep> {
    let lines = commands.into_iter().zip(runs).map(|(command, before)| {
        ExportStep::Line(ExportedCommand {
            run: before + 1,
            shell: shell.to_owned(),
            text: commands::strip_prompt(&command.text).to_owned(),
            go,
        })
    });
    lines.collect()
}
