//! Stops a range deletion whose arguments came from an unset variable, as in
//! `etcdctl del "${DIR%/}" --prefix`, which would delete every key. It also stops the deletion of every
//! key if the prefix came from any other empty expansion.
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
use etcd::api::{DeleteRangeRequest, Request, TxnRequest, request_op};

/// The exit status of a stopped command line, the same as for a line that the prompt rejects.
const REJECTED_STATUS: i32 = 2;

/// The guard's state for a whole command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct DeleteGuard {
    /// The unset variable that was expanded last. An argument that expands to nothing is blamed on
    /// it, because its value may have passed through an assignment, a function call or `$(…)`.
    last_unset: Option<String>,
    /// The variable that was last expanded to nothing. A transaction that deletes every key is blamed
    /// on it, because the transaction's text may have passed through a pipe.
    last_empty: Option<String>,
    /// Why a deletion was stopped, until the session has reported it.
    warning: Option<Suspect>,
}

/// Why the arguments of a command may not be what the user meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Suspect {
    Unset(CommandWarning),
    /// This expansion, such as `$DIR`, was empty.
    Empty(String),
}

/// Where one process has used unset variables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UnsetUses {
    word_has_expansion: bool,
    in_word: Option<String>,
    /// The latest expansion in the current word, and whether it is a variable without text.
    expansion: Option<(String, bool)>,
    /// A use in the arguments of the next command.
    pub(super) pending: Option<Suspect>,
    /// A use in the arguments of the running command.
    pub(super) running: Option<Suspect>,
    /// A use in the arguments of the program, such as `timeout`, that started this process.
    pub(super) inherited: Option<Suspect>,
}

type RangeTest = fn(&DeleteRangeRequest) -> bool;

fn is_range(delete: &DeleteRangeRequest) -> bool {
    !delete.range_end.is_empty()
}

/// Whether a range starts at the first key, or at a prefix of nothing but slashes.
fn is_whole_keyspace(delete: &DeleteRangeRequest) -> bool {
    is_range(delete) && delete.key.iter().all(|byte| matches!(byte, 0 | b'/'))
}

fn txn_deletes(txn: &TxnRequest, test: RangeTest) -> bool {
    txn.success
        .iter()
        .chain(&txn.failure)
        .any(|op| match &op.request {
            Some(request_op::Request::DeleteRange(delete)) => test(delete),
            Some(request_op::Request::Txn(inner)) => txn_deletes(inner, test),
            _ => false,
        })
}

fn deletes(effect: &Effect, test: RangeTest) -> bool {
    match effect {
        Effect::Call {
            request: Request::DeleteRange(delete),
            ..
        } => test(delete),
        Effect::Call {
            request: Request::Txn(txn),
            ..
        } => txn_deletes(txn, test),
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
            Op::CommandSubstitution(..) => {
                uses.word_has_expansion = true;
                uses.expansion
                    .get_or_insert_with(|| ("$(…)".to_owned(), false));
            }
            Op::NextWord => {
                let (name, has_expansion) = (
                    uses.in_word.take(),
                    std::mem::take(&mut uses.word_has_expansion),
                );
                let text = self
                    .word_stack
                    .last()
                    .and_then(|words| words.current_text());
                if let (Some((expansion, is_empty)), Some(text)) = (uses.expansion.take(), text)
                    && (text.is_empty() || is_empty && text.iter().all(|byte| *byte == b'/'))
                {
                    uses.pending.get_or_insert(Suspect::Empty(expansion));
                }
                let name = match text {
                    // Neither a flag nor a word that vanishes, like `$OPTIONS`, is a key.
                    None | Some([b'-', ..]) => None,
                    Some([]) if has_expansion => name.or_else(|| guard.last_unset.clone()),
                    Some(_) => name,
                };
                if let Some(name) = name {
                    uses.pending = Some(Suspect::Unset(CommandWarning::Unset(name, false)));
                }
            }
            Op::Redirect(_) | Op::Set(..) | Op::Assign(..) => {
                (uses.word_has_expansion, uses.expansion) = (false, None);
                if let (Some(name), Op::Redirect(Redirect::Text(_))) = (uses.in_word.take(), op) {
                    uses.pending = Some(Suspect::Unset(CommandWarning::Unset(name, true)));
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
                (uses.in_word, uses.word_has_expansion, uses.expansion) = (None, false, None);
                uses.running = match (uses.pending.take(), uses.inherited.clone()) {
                    (None | Some(Suspect::Empty(_)), inherited @ Some(_)) => inherited,
                    (pending, _) => pending,
                };
            }
            _ => {}
        }
    }

    /// Records the expansion of a parameter, and returns its name if it is unset.
    fn track_expansion(&mut self, name: &str, shared: &mut SharedState) -> Option<String> {
        self.unset_uses.word_has_expansion = true;
        let name = self.resolve_parameter_name(name);
        let is_empty = !self.has_value(&name, true, shared);
        if is_empty || self.unset_uses.expansion.is_none() {
            self.unset_uses.expansion = Some((format!("${name}"), is_empty));
        }
        if is_empty {
            shared.delete_guard.as_mut()?.last_empty = Some(format!("${name}"));
        }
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
        let Some(guard) = &mut shared.delete_guard else {
            return false;
        };
        let any_deletes = |test| effects.iter().any(|effect| deletes(effect, test));
        let is_txn = |effect: &Effect| {
            matches!(
                effect,
                Effect::Call {
                    request: Request::Txn(_),
                    ..
                }
            )
        };
        let suspect = match &self.unset_uses.running {
            Some(unset @ Suspect::Unset(_)) => any_deletes(is_range).then(|| unset.clone()),
            _ if !any_deletes(is_whole_keyspace) => None,
            None if effects.iter().any(is_txn) => guard.last_empty.clone().map(Suspect::Empty),
            empty => empty.clone(),
        };
        if suspect.is_none() {
            return false;
        }
        (guard.warning, self.unset_uses.running) = (suspect, None);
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
        let warning = &mut self.shared.delete_guard.as_mut()?.warning;
        match warning.take_if(|suspect| matches!(suspect, Suspect::Unset(_)))? {
            Suspect::Unset(warning) => Some(warning),
            Suspect::Empty(_) => None,
        }
    }

    /// Removes and returns the empty expansion, such as `$DIR`, for which the deletion of every key was
    /// stopped. [`Self::take_warning`] does not return this reason.
    pub fn take_empty_prefix(&mut self) -> Option<String> {
        let warning = &mut self.shared.delete_guard.as_mut()?.warning;
        match warning.take_if(|suspect| matches!(suspect, Suspect::Empty(_)))? {
            Suspect::Empty(expansion) => Some(expansion),
            Suspect::Unset(_) => None,
        }
    }
}
