//! Tells the reader's own inputs from the script's. Only the journal is used, so the result is the
//! same after a reload.

use super::numbering::lease_grants;
use crate::{Input, JournalEntry, Position, Session, view::ShellState};
use etcd::api::{AuthRequest, Request};
use forms::ClientRequest;
use lesson::{Lesson, LessonLine, StageAction};
use units::LeaseId;

/// The inputs from the first one that the script did not call for, up to the playhead.
pub(crate) struct Detours<'a> {
    session: &'a Session,
    /// Each input, with the position just before it.
    pub(crate) inputs: Vec<(Position, &'a JournalEntry)>,
    /// The number of inputs at the end that came after the script's last one.
    recent: usize,
}

/// Returns the script's actions, in order, for the first `captions` stages or steps.
fn script(lesson: &Lesson, captions: usize) -> Vec<StageAction> {
    let mut actions = Vec::new();
    for (_, stage) in lesson.stages().take(captions) {
        actions.extend_from_slice(&stage.actions);
    }
    if let Some(last) = captions.checked_sub(1).filter(|_| !lesson.has_stages()) {
        for step in lesson.prerequisite_steps(last).into_iter().chain([last]) {
            actions.extend(
                lesson.steps[step]
                    .lines
                    .iter()
                    .cloned()
                    .map(StageAction::Run),
            );
        }
    }
    actions.retain(|action| !matches!(action, StageAction::Connect { .. }));
    actions
}

fn is_same(scripted: &StageAction, input: &Input) -> bool {
    match (scripted, input) {
        (StageAction::Run(command), Input::Submit { shell, line }) => {
            command.matches_typed(line) && command.shell.as_ref().is_none_or(|name| name == shell)
        }
        (StageAction::Interrupt(name), Input::Interrupt { shell })
        | (StageAction::Close(name), Input::CloseShell { name: shell }) => name == shell,
        _ => false,
    }
}

impl<'a> Detours<'a> {
    /// `captions` is the number of stages or steps whose commands may have run.
    pub(crate) fn find(session: &'a Session, lesson: &Lesson, captions: usize) -> Self {
        let (branch, script) = (
            &session.branches[session.current_branch],
            script(lesson, captions),
        );
        let mut detours = Self {
            session,
            inputs: Vec::new(),
            recent: 0,
        };
        let mut setup_commands = lesson.prelude.len() + usize::from(lesson.database.is_some());
        let mut remaining = &script[..];
        for index in branch.discarded_inputs..session.position().inputs {
            let Some(entry) = branch.input_at(index) else {
                break;
            };
            let is_incidental = match &entry.input {
                Input::Submit { .. } | Input::Run { .. } if setup_commands > 0 => {
                    setup_commands -= 1;
                    true
                }
                Input::OpenShell { .. }
                | Input::CopyShell { .. }
                | Input::Endpoint { .. }
                | Input::Borrow(_) => true,
                Input::CloseShell { .. } => remaining.len() == script.len(),
                Input::File { path, bytes } => !lesson
                    .programs
                    .iter()
                    .any(|(name, text)| path.ends_with(name) && *bytes != text.as_bytes()),
                // The script stops what runs in a shell before it uses that shell again.
                Input::Interrupt { shell } => branch.input_at(index + 1).is_some_and(|next| {
                    next.stamp == entry.stamp
                        && matches!(&next.input, Input::Submit { shell: used, .. } if used == shell)
                }),
                _ => false,
            };
            if is_incidental {
                continue;
            }
            let found = remaining
                .iter()
                .position(|scripted| is_same(scripted, &entry.input));
            if found != Some(0) || !detours.inputs.is_empty() {
                detours.inputs.push((
                    Position {
                        stamp: entry.stamp,
                        inputs: index,
                    },
                    entry,
                ));
            }
            // After a step that was done another way, the script's inputs no longer come first.
            // A command that runs the reader's version of a program is theirs.
            let runs_own_program = matches!(
                &detours.inputs[..],
                [
                    ..,
                    (
                        _,
                        JournalEntry {
                            input: Input::File { .. },
                            ..
                        }
                    ),
                    _
                ]
            );
            detours.recent = if found.is_some() && !runs_own_program {
                0
            } else {
                detours.recent + 1
            };
            remaining = &remaining[usize::from(found == Some(0))..];
        }
        detours
    }

    /// Returns the reader's inputs since the script's last one.
    pub(crate) fn recent(&self) -> &[(Position, &'a JournalEntry)] {
        &self.inputs[self.inputs.len() - self.recent..]
    }

    /// Returns whether a command of the reader's is still running.
    pub(crate) fn is_running(&self) -> bool {
        self.running_shell().is_some()
    }

    pub(crate) fn running_shell(&self) -> Option<&'a str> {
        self.recent()
            .iter()
            .find_map(|(_, entry)| match &entry.input {
                Input::Submit { shell, .. } | Input::Run { shell, .. }
                    if self.session.shell_state(shell) == Some(ShellState::Running) =>
                {
                    Some(shell.as_str())
                }
                _ => None,
            })
    }

    /// Returns whether the recent inputs only read, waited, or wrote keys that are not the lesson's.
    pub(crate) fn are_unrelated(&self, is_lesson_key: &dyn Fn(&[u8]) -> bool) -> bool {
        let Some((start, first)) = self.recent().first().or(self.inputs.last()) else {
            return true;
        };
        let faults = &self.session.branches[self.session.current_branch]
            .chronicle
            .faults;
        let is_unrelated = |request: &Request| match request {
            Request::Put(put) => !is_lesson_key(&put.key),
            Request::DeleteRange(delete) => {
                delete.range_end.is_empty() && !is_lesson_key(&delete.key)
            }
            Request::Range(_)
            | Request::LeaseGrant(_)
            | Request::LeaseTimeToLive(_)
            | Request::LeaseLeases(_)
            | Request::MemberList(_)
            | Request::Status(_)
            | Request::HashKv(_)
            | Request::Auth(AuthRequest::Authenticate(_)) => true,
            // Action 0 lists the alarms, as `endpoint health` does.
            Request::Alarm(alarm) => alarm.action == 0,
            other => other.is_monitoring(),
        };
        // A fault that happens later than its input was scheduled earlier, or is a consequence.
        let has_caused_fault = |(at, _): &(Position, _)| {
            faults
                .iter()
                .any(|fault| fault.at > *start && fault.at.stamp.time == at.stamp.time)
        };
        !self
            .recent()
            .iter()
            .any(|input| has_caused_fault(input) || matches!(input.1.input, Input::File { .. }))
            && self
                .session
                .scene
                .exchanges
                .iter()
                .all(|((run, _), exchange)| match &exchange.request {
                    ClientRequest::Call(request) => *run <= first.runs || is_unrelated(request),
                    _ => true,
                })
    }
}

/// Returns the newest live lease that one of the lesson's own commands granted.
pub(crate) fn script_lease(session: &Session, lesson: &Lesson) -> Option<LeaseId> {
    let live = session.leases().leases;
    let is_scripted = |command: &str| {
        let mut lines = lesson.steps.iter().flat_map(|step| &step.lines);
        lines.any(|line: &LessonLine| line.matches_typed(command))
    };
    let mut grants = lease_grants(session).into_iter();
    let found = grants
        .rfind(|(id, command)| is_scripted(command) && live.iter().any(|lease| lease.id == *id));
    found.map(|(id, _)| id)
}
