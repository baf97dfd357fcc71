//! Carries an original input over to the new branch, where its shell, its command or its IDs may differ.

use super::{Rebase, ids::replace_ids_in_input};
use crate::{
    Input, JournalEntry, Refusal,
    event_log::{Body, FaultEffect},
    view::{ShellKind, ShellState},
};
use sim::Fault;
use units::{Micros, sentences};

sentences! {
    /// Why an input no longer applies.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SkipReason;

    Rejected(why: Refusal) "{why}";
    FaultDoesNotApply "its fault does not apply to the cluster as it is now", "这个故障对此刻的集群不适用";
    MemberIsRunning "its member is still running here, so it would be killed", "它要启动的成员在这里仍在运行，重启会把它杀掉";
    NamesMessage "it names a message of the original run", "它指定的是原来那次运行中的一条消息";
    CommandHasEnded "its command is no longer waiting for it", "它所属的命令已经不再等待它";
    IdWasNotCreated "no command has returned the ID that it uses", "没有命令返回它要用的 ID";
}

#[derive(Clone, Debug, PartialEq)]
pub struct SkippedInput {
    /// Its index and its time in the original.
    pub index: usize,
    pub time: Micros,
    pub input: Input,
    pub reason: SkipReason,
}

const fn shell_of(input: &mut Input) -> Option<&mut String> {
    match input {
        Input::Submit { shell, .. }
        | Input::Run { shell, .. }
        | Input::Interrupt { shell }
        | Input::Signal { shell, .. }
        | Input::Stdin { shell, .. }
        | Input::EndOfInput { shell }
        | Input::Endpoint { shell, .. } => Some(shell),
        _ => None,
    }
}

impl Rebase {
    pub(super) fn adapt(&mut self, entry: &JournalEntry) -> Result<Input, SkipReason> {
        let mut input = entry.input.clone();
        if !self.is_changed {
            return Ok(input);
        }
        self.follow_ids(&mut input)?;
        self.check_faults(&input)?;
        let is_line = matches!(input, Input::Submit { .. });
        if let Some(shell) = shell_of(&mut input) {
            *shell = match entry.activity.recipient {
                Some(command) => self
                    .shell_of_command(command, is_line)
                    .ok_or(SkipReason::CommandHasEnded)?,
                None => self.available_shell(shell)?,
            };
        }
        match &mut input {
            Input::CopyShell { name, original } => {
                *original = self.new_shell_name(original);
                let target = self.new_shell_name(name);
                let is_usable = target != *original
                    && self
                        .session
                        .scene
                        .shell(&target)
                        .is_none_or(|shell| shell.is_vacant());
                *name = if is_usable {
                    target
                } else {
                    self.move_shell(name)
                };
            }
            Input::OpenShell { name } | Input::OpenGoShell { name } => {
                self.shell_names.remove(name);
                if self.session.scene.shell(name).is_some() {
                    *name = self.move_shell(name);
                }
            }
            Input::CloseShell { name } => *name = self.new_shell_name(name),
            _ => {}
        }
        Ok(input)
    }

    fn new_shell_name(&self, original: &str) -> String {
        self.shell_names
            .get(original)
            .map_or(original, String::as_str)
            .to_owned()
    }

    /// Returns an unused name, which the original shell has from now on.
    fn move_shell(&mut self, original: &str) -> String {
        let name = self.session.free_shell_name();
        self.shell_names.insert(original.to_owned(), name.clone());
        name
    }

    /// Returns the shell in which the command of an original input now runs.
    fn shell_of_command(&self, original: usize, must_read: bool) -> Option<String> {
        let new = self.pairing.new_input(original)?;
        let shell = self
            .session
            .scene
            .shells()
            .find(|shell| shell.foreground_input() == Some(new))?;
        (!must_read || shell.state() == ShellState::Reading).then(|| shell.name.clone())
    }

    /// Returns the shell for an original shell's next command. If a command there no longer ends, this is a
    /// copy, as it would be in the playground.
    fn available_shell(&mut self, original: &str) -> Result<String, SkipReason> {
        let name = self.new_shell_name(original);
        let shell = self
            .session
            .scene
            .shell(&name)
            .filter(|shell| shell.kind == ShellKind::Etcdctl);
        if !shell
            .and_then(|shell| shell.foreground_input())
            .is_some_and(|input| self.had_finished(input))
        {
            return Ok(name);
        }
        let copy = self.session.free_shell_name();
        let input = Input::CopyShell {
            name: copy.clone(),
            original: name,
        };
        self.apply(input, None).map_err(SkipReason::Rejected)?;
        self.shell_names.insert(original.to_owned(), copy.clone());
        Ok(copy)
    }

    fn follow_ids(&self, input: &mut Input) -> Result<(), SkipReason> {
        let mut is_missing = false;
        replace_ids_in_input(input, &mut |id| {
            let new = self.pairing.new_id(id, self.next)?;
            is_missing |= new.is_none();
            new
        });
        // Other parts of a file may still be needed.
        if is_missing && !matches!(input, Input::File { .. }) {
            Err(SkipReason::IdWasNotCreated)
        } else {
            Ok(())
        }
    }

    /// Rejects an input that is only a fault, if it would now fail, hit another message, or stop the member that
    /// it started. A comparison shows what else a fault does differently.
    fn check_faults(&self, input: &Input) -> Result<(), SkipReason> {
        let Some(original) = self.effect_of_next_input() else {
            return Ok(());
        };
        let faults = match input {
            Input::Fault(fault) => vec![fault.clone()],
            Input::Submit { line, .. } if let Some(faults) = self.session.parse_faults(line) => {
                faults
            }
            _ => return Ok(()),
        };
        if faults
            .iter()
            .any(|fault| matches!(fault, Fault::Message { .. }))
        {
            return Err(SkipReason::NamesMessage);
        }
        let (before, mut after) = (self.session.world(), self.session.world().clone());
        if faults.iter().any(|fault| after.fault(fault).is_err()) {
            return Err(SkipReason::FaultDoesNotApply);
        }
        match original.stopped.is_empty()
            && !FaultEffect::of(&faults, before, &after).stopped.is_empty()
        {
            true => Err(SkipReason::MemberIsRunning),
            false => Ok(()),
        }
    }

    /// Returns what the next original input did, if it injected a fault at once.
    fn effect_of_next_input(&self) -> Option<FaultEffect> {
        let entries = &self.original.chronicle.log.entries;
        let first = entries.partition_point(|entry| entry.at.inputs <= self.next);
        (first..entries.len())
            .map(|index| &entries[index])
            .take_while(|entry| entry.at.inputs == self.next + 1)
            .find_map(|entry| match entry.body {
                Body::Fault(_, effect) if entry.origin.input == Some(self.next) => Some(effect),
                _ => None,
            })
    }
}
