//! Turns new text for a console entry's command into an edit of the inputs that it came from.
//!
//! A paste is one input with several commands, and a here-document can be one command in several inputs.

use super::{Rebase, RebaseError};
use crate::{
    Input, Position, Session,
    commands::{format_fault, parse_clock_command, split_commands, split_go_calls},
    event_log::Body,
};

/// The inputs of a console entry.
struct Source {
    /// The indexes of the inputs, in order.
    inputs: Vec<usize>,
    /// Their shell, unless the input is a fault.
    shell: Option<String>,
    is_go: bool,
    commands: Vec<String>,
    /// The index of the entry's own command.
    own: usize,
}

/// Returns the commands in `text`, or `None` if the last one is incomplete.
fn split(text: &str, is_go: bool) -> Option<Vec<String>> {
    let (commands, partial) = match is_go {
        true => (split_go_calls(text), None),
        false => split_commands(None, text),
    };
    partial
        .is_none()
        .then(|| commands.into_iter().map(|command| command.text).collect())
}

impl Session {
    /// Returns the ID of the entry that has the command or the clicked fault behind the entry `id`.
    pub fn editable_entry(&self, id: u64) -> Option<u64> {
        let log = self.event_log();
        let input = log.entry_with_id(id)?.origin.input?;
        let recorded = self.branches[self.current_branch].input_at(input)?;
        let is_command = |id: &u64| {
            log.entry_with_id(*id).is_some_and(|entry| {
                entry.origin.input == Some(input)
                    && matches!(&entry.body, Body::Output(output) if output.typed.is_some())
            })
        };
        match (&log.entry_with_id(id)?.body, &recorded.input) {
            _ if recorded.activity.recipient.is_some() => None,
            (Body::Fault(..), Input::Fault(_) | Input::CrashLeader { .. }) => Some(id),
            (Body::Fault(..), _) => (log.dropped..id).rev().find(is_command),
            _ => Some(id).filter(is_command),
        }
    }

    fn source_of_entry(&self, id: u64) -> Option<Source> {
        let (branch, entry) = (
            &self.branches[self.current_branch],
            self.event_log().entry_with_id(self.editable_entry(id)?)?,
        );
        let first = entry.origin.input?;
        let (recorded, mut inputs) = (branch.input_at(first)?, vec![first]);
        let record = match &entry.body {
            Body::Output(output) => Some(&output.source.command),
            _ => None,
        };
        let is_go = record.is_some_and(|record| record.is_go);
        let commands = match &recorded.input {
            Input::Submit { line, .. } => {
                let (mut text, mut later) = (
                    line.clone(),
                    (first + 1..).map_while(|index| Some((index, branch.input_at(index)?))),
                );
                loop {
                    if let Some(commands) = split(&text, is_go) {
                        break commands;
                    }
                    let (index, Input::Submit { line, .. }) = later
                        .find(|(_, next)| next.activity.recipient == Some(first))
                        .map(|(index, next)| (index, &next.input))?
                    else {
                        return None;
                    };
                    inputs.push(index);
                    text = format!("{text}\n{line}");
                }
            }
            Input::Run { command, .. } => vec![command.text.clone()],
            Input::Fault(fault) => vec![format_fault(fault, &self.scene.member_names())],
            _ => vec![String::new()],
        };
        // Other shells may have started commands between the lines of a here-document.
        let runs_before = |index| {
            branch
                .input_at(index)
                .map_or(self.scene_at_branch_end().runs, |entry| entry.runs)
        };
        let mut runs = inputs
            .iter()
            .flat_map(|index| runs_before(*index) + 1..=runs_before(index + 1));
        let own = record
            .map_or(Some(0), |record| runs.position(|run| run == record.run))
            .filter(|own| *own < commands.len())?;
        let shell = recorded.input.target_shell().map(str::to_owned);
        Some(Source {
            inputs,
            shell,
            is_go,
            commands,
            own,
        })
    }

    /// Returns the command of a console entry, for editing. It is empty for a crash at a step of a write.
    pub fn editable_text(&self, id: u64) -> Option<String> {
        let mut source = self.source_of_entry(id)?;
        Some(source.commands.swap_remove(source.own))
    }

    /// Returns the inputs that submit `text` in place of those of `source`.
    fn replacement_inputs(&self, source: &Source, text: String) -> Vec<Input> {
        match (&source.shell, self.parse_faults(&text)) {
            _ if text.is_empty() => Vec::new(),
            (None, Some(faults)) => faults.into_iter().map(Input::Fault).collect(),
            (shell, _) => {
                let shell = shell
                    .clone()
                    .unwrap_or_else(|| self.prompt_shell().to_owned());
                vec![Input::Submit { shell, line: text }]
            }
        }
    }
}

impl Rebase {
    /// Replaces the command of a console entry with those in `text`. Empty text removes it.
    ///
    /// # Errors
    /// Fails if the entry or the text is no command, or the later inputs cannot be replayed.
    pub fn editing(session: &Session, entry: u64, text: &str) -> Result<Self, RebaseError> {
        let mut source = session
            .source_of_entry(entry)
            .ok_or(RebaseError::NotEditable)?;
        let new = split(text.trim(), source.is_go).ok_or(RebaseError::Incomplete)?;
        if new
            .iter()
            .any(|command| parse_clock_command(command).is_some())
        {
            return Err(RebaseError::ClockCommand);
        }
        let mut commands = source.commands.clone();
        commands.splice(
            source.own..=source.own,
            new.into_iter().filter(|_| !text.trim().is_empty()),
        );
        let branch = &session.branches[session.current_branch];
        let is_crash = |index: &usize| {
            branch
                .input_at(*index)
                .is_some_and(|entry| matches!(entry.input, Input::CrashLeader { command: 1, .. }))
        };
        if let Some(crash) = source.inputs[0]
            .checked_sub(1)
            .filter(|index| commands.is_empty() && is_crash(index))
        {
            source.inputs.insert(0, crash);
        }
        let first = branch
            .input_at(source.inputs[0])
            .ok_or(RebaseError::HistoryDiscarded)?;
        let mut rebase = Self::at(
            session,
            Position {
                stamp: first.stamp,
                inputs: source.inputs[0],
            },
        )?;
        let pairs = commands.iter().rev().zip(source.commands.iter().rev());
        rebase.unchanged_tail = pairs.take_while(|(new, old)| new == old).count();
        rebase.is_changed = commands != source.commands;
        (rebase.inserted, rebase.replaced) = match rebase.is_changed {
            true => (
                rebase
                    .session
                    .replacement_inputs(&source, commands.join("\n"))
                    .into(),
                source.inputs,
            ),
            false => ([first.input.clone()].into(), vec![source.inputs[0]]),
        };
        Ok(rebase)
    }
}
