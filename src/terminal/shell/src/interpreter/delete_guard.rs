//! Stops a range deletion whose arguments came from an unset variable, as in
//! `etcdctl del "${DIR%/}" --prefix`, which would delete every key.
//!
//! The guard follows expansions as they happen and inspects the request itself, so it depends
//! neither on the shape of the command line nor on how the flags are spelled. Its state is not hashed.

use super::{
    Interpreter,
    process::{Frame, Process, ProcessState},
    shared::SharedState,
};
use crate::grammar::{CommandWarning, Op, Redirect};
use ctl::job::Effect;
use etcd::api::{Request, TxnRequest, request_op};

/// The exit status of a stopped command line, the same as for a line that the prompt rejects.
const REJECTED_STATUS: i32 = 2;

/// The guard's state for a whole command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct DeleteGuard {
    /// The unset variable that was expanded last. An argument that expands to nothing is blamed on
    /// it, because its value may have passed through an assignment, a function call or `$(…)`.
    last_unset: Option<String>,
    /// Why a deletion was stopped, until the session has reported it.
    warning: Option<CommandWarning>,
}

/// Where one process has used unset variables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UnsetUses {
    word_has_expansion: bool,
    in_word: Option<String>,
    /// A use in the arguments of the next command.
    pub(super) pending: Option<CommandWarning>,
    /// A use in the arguments of the running command.
    pub(super) running: Option<CommandWarning>,
    /// A use in the arguments of the program, such as `timeout`, that started this process.
    pub(super) inherited: Option<CommandWarning>,
}

fn txn_deletes_range(txn: &TxnRequest) -> bool {
    txn.success
        .iter()
        .chain(&txn.failure)
        .any(|op| match &op.request {
            Some(request_op::Request::DeleteRange(delete)) => !delete.range_end.is_empty(),
            Some(request_op::Request::Txn(inner)) => txn_deletes_range(inner),
            _ => false,
        })
}

fn deletes_range(effect: &Effect) -> bool {
    match effect {
        Effect::Call {
            request: Request::DeleteRange(delete),
            ..
        } => !delete.range_end.is_empty(),
        Effect::Call {
            request: Request::Txn(txn),
            ..
        } => txn_deletes_range(txn),
        _ => false,
    }
}

impl Process {
    /// Records what `op`, which is about to be executed, does with unset variables.
    pub(super) fn track_unset_variables(&mut self, op: &Op, shared: &mut SharedState) {
        let Some(guard) = &shared.delete_guard else {
            return;
        };
        let uses = &mut self.unset_uses;
        match op {
            Op::Value(name, _)
            | Op::Trim(name, ..)
            | Op::Replace(name, ..)
            | Op::Slice(name, ..)
            | Op::ChangeCase(name, ..)
            | Op::Transform(name, ..) => {
                if let Some(name) = self.track_expansion(name, shared) {
                    self.unset_uses.in_word = Some(name);
                }
            }
            // `${X:-…}` and `${X:+…}` expect an unset variable, so only an empty result is suspect.
            Op::JumpIfSet(name, ..) | Op::JumpIfUnset(name, ..) => {
                drop(self.track_expansion(name, shared));
            }
            Op::CommandSubstitution(..) => uses.word_has_expansion = true,
            Op::NextWord => {
                let (name, has_expansion) = (
                    uses.in_word.take(),
                    std::mem::take(&mut uses.word_has_expansion),
                );
                let name = match self
                    .word_stack
                    .last()
                    .and_then(|words| words.current_text())
                {
                    // Neither a flag nor a word that vanishes, like `$OPTIONS`, is a key.
                    None | Some([b'-', ..]) => None,
                    Some([]) if has_expansion => name.or_else(|| guard.last_unset.clone()),
                    Some(_) => name,
                };
                if let Some(name) = name {
                    uses.pending = Some(CommandWarning::Unset(name, false));
                }
            }
            Op::Redirect(_) | Op::Set(..) | Op::Assign(..) => {
                uses.word_has_expansion = false;
                if let (Some(name), Op::Redirect(Redirect::Text(_))) = (uses.in_word.take(), op) {
                    uses.pending = Some(CommandWarning::Unset(name, true));
                }
            }
            // These ops consume the words that were expanded before them.
            Op::Run
            | Op::Test
            | Op::Let
            | Op::ForEach(_)
            | Op::CaseSubject
            | Op::JumpIfMatches(_)
            | Op::SaveStreams(_) => {
                (uses.in_word, uses.word_has_expansion) = (None, false);
                uses.running = uses.pending.take().or_else(|| uses.inherited.clone());
            }
            _ => {}
        }
    }

    /// Records the expansion of a parameter, and returns its name if it is unset.
    fn track_expansion(&mut self, name: &str, shared: &mut SharedState) -> Option<String> {
        self.unset_uses.word_has_expansion = true;
        let name = self.resolve_parameter_name(name);
        if self.has_value(&name, false, shared) {
            return None;
        }
        shared.delete_guard.as_mut()?.last_unset = Some(name.clone());
        Some(name)
    }

    /// Ends the process and returns `true` if its job is about to make a suspect deletion.
    pub(super) fn stop_suspect_deletion(
        &mut self,
        effects: &[Effect],
        shared: &mut SharedState,
    ) -> bool {
        let is_suspect = self.unset_uses.running.is_some() && effects.iter().any(deletes_range);
        let Some(guard) = shared.delete_guard.as_mut().filter(|_| is_suspect) else {
            return false;
        };
        guard.warning = self.unset_uses.running.take();
        shared.must_end_line |= !self.background;
        self.exit_as_rejected(shared);
        true
    }

    /// Exits without leaving local variables or temporary redirections to the next command line.
    pub(super) fn exit_as_rejected(&mut self, shared: &mut SharedState) {
        while self.return_from_call() {}
        while let Some(frame) = self.frames.pop() {
            if let Frame::Streams(streams) = frame {
                self.streams = streams;
            }
        }
        shared.remove_routes(self.id);
        self.state = ProcessState::Exited(REJECTED_STATUS);
    }
}

impl Interpreter {
    /// Ends all foreground processes if a deletion or a limit has just stopped one of them.
    pub(super) fn end_line_if_stopped(&mut self) {
        if std::mem::take(&mut self.shared.must_end_line) {
            self.processes.append(&mut self.shared.spawned);
            for process in self
                .processes
                .iter_mut()
                .filter(|process| !process.background)
            {
                process.exit_as_rejected(&mut self.shared);
            }
        }
    }

    /// Removes and returns the reason why a deletion was stopped. See [`Self::start_guarded`].
    pub fn take_warning(&mut self) -> Option<CommandWarning> {
        self.shared.delete_guard.as_mut()?.warning.take()
    }
}
