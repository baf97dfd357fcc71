//! Translates a session's journal into lesson commands.

use super::waits::Wait;
use crate::model::ParsedCommand;
use crate::{
    ALL_MEMBERS, Caption, FIRST_SHELL, Input, Session, commands::format_fault, time::LeaseEvent,
};
use lesson::{LEASE, LessonLine};
use units::Micros;

pub(super) enum RecordedInput {
    Command(LessonLine),
    /// The description of an input that has no equivalent in a lesson.
    Unsupported(String),
    /// The member that led at this point. On the lesson's cluster, another one may have won.
    Leader(String),
    Wait(Wait),
    Caption(Caption),
}

fn command(shell: &str, text: String) -> RecordedInput {
    RecordedInput::Command(LessonLine {
        shell: (shell != FIRST_SHELL).then(|| shell.to_owned()),
        text,
        ..LessonLine::default()
    })
}

/// Returns the session's inputs up to the playhead. Each is followed by the wait until the next one.
pub(super) fn recorded_inputs(session: &Session) -> Vec<RecordedInput> {
    let branch = &session.branches[session.current_branch];
    let indexes = branch.discarded_inputs..session.position().inputs;
    let entries: Vec<_> = indexes.filter_map(|index| branch.input_at(index)).collect();
    let (mut inputs, mut endpoints) = (Vec::new(), Vec::<(&str, &str)>::new());
    let mut used_shells: Vec<&str> = Vec::new();
    let captions = session.captions().iter();
    let mut captions = captions
        .take_while(|caption| caption.at <= session.position())
        .cloned()
        .peekable();
    for (index, entry) in entries.iter().enumerate() {
        let is_due = |caption: &Caption| caption.at.inputs <= branch.discarded_inputs + index;
        inputs.extend(std::iter::from_fn(|| captions.next_if(is_due)).map(RecordedInput::Caption));
        if index == super::MAX_INPUTS {
            let rest = format!("everything after the first {index} inputs");
            inputs.push(RecordedInput::Unsupported(rest));
            break;
        }
        let all_members = endpoints_for_all_members(session, branch.discarded_inputs + index);
        let time = entry.stamp.time;
        let mut typed = |shell: &str, text: &str| {
            let mut text = with_lease_placeholder(session, text.trim(), time);
            let endpoint = endpoints.iter().rfind(|(name, _)| *name == shell);
            let parsed = ParsedCommand::new(&text);
            let has_endpoints = parsed
                .invocations()
                .iter()
                .any(|each| each.has_flag("endpoints"));
            let etcdctl = parsed.leading_etcdctl().filter(|_| !has_endpoints);
            let endpoint = endpoint.and_then(|(_, endpoint)| match *endpoint {
                ALL_MEMBERS if etcdctl?.is_etcdctl("snapshot save") => None,
                ALL_MEMBERS => all_members.as_deref(),
                one => Some(one),
            });
            if let Some((name, endpoint)) =
                etcdctl.and_then(|each| each.name.as_ref()).zip(endpoint)
            {
                text.insert_str(name.end, &format!(" --endpoints={endpoint}"));
            }
            inputs.push(command(shell, text));
        };
        match &entry.input {
            Input::Submit { shell, line } => {
                used_shells.push(shell);
                typed(shell, line);
            }
            Input::Run { shell, command } => typed(shell, &command.text),
            Input::Fault(fault) => typed(
                FIRST_SHELL,
                &format_fault(fault, &session.scene.member_names()),
            ),
            // A lesson interrupts a shell by running another command in it.
            Input::Interrupt { shell } | Input::CloseShell { name: shell }
                if used_shells.contains(&shell.as_str()) =>
            {
                let shell = if shell == FIRST_SHELL {
                    super::BACKGROUND_SHELL
                } else {
                    shell
                };
                typed(shell, "true");
            }
            Input::Endpoint { shell, endpoint } => endpoints.push((shell, endpoint)),
            Input::CopyShell {
                name: copy,
                original,
            } => {
                let original = endpoints.iter().rfind(|(name, _)| name == original);
                let inherited = original.map(|(_, endpoint)| (copy.as_str(), *endpoint));
                endpoints.retain(|(name, _)| name != copy);
                endpoints.extend(inherited);
            }
            Input::OpenShell { .. } | Input::CloseShell { .. } | Input::Interrupt { .. } => {}
            input if crate::stored::homework::is_edition_marker(input) => {}
            Input::File { path, .. } => {
                inputs.push(RecordedInput::Unsupported(format!("the file {path}")));
            }
            Input::Borrow(_) => {
                inputs.push(RecordedInput::Unsupported("a database file".to_owned()));
            }
            _ => inputs.push(RecordedInput::Unsupported(
                "an input that is not a shell command".to_owned(),
            )),
        }
        let next = entries.get(index + 1).map(|next| next.stamp.time);
        let until = next.unwrap_or(session.now());
        inputs.push(RecordedInput::Wait(Wait::new(session, time, next)));
        inputs.extend(last_leader_elected(session, time, until).map(RecordedInput::Leader));
    }
    inputs.extend(captions.map(RecordedInput::Caption));
    inputs
}

/// Returns the `--endpoints` for the input at `index`, if its shell uses all members. A command that ended before
/// the first fault needs none, because a lesson's default member gives the same result.
fn endpoints_for_all_members(session: &Session, index: usize) -> Option<String> {
    let faults = &session.branches[session.current_branch].chronicle.faults;
    let fault = faults
        .get(0)
        .filter(|fault| fault.at <= session.position())?;
    let record = session
        .scene
        .command_records
        .iter()
        .find(|record| record.submission.input == index);
    let line = record.and_then(|record| {
        session
            .scene
            .shell(&record.shell)?
            .transcript
            .lines_from(record.line)
            .next()
    });
    let end = line.and_then(|line| {
        line.did
            .as_ref()
            .filter(|did| did.exit.is_some())
            .and_then(|did| Some(line.time + did.took?))
    });
    end.is_none_or(|end| end > fault.at.stamp.time)
        .then(|| session.scene.voter_endpoints())
}

/// Returns the member that led at the session's first input.
pub(super) fn first_leader(session: &Session) -> Option<String> {
    let branch = &session.branches[session.current_branch];
    last_leader_elected(session, Micros::ZERO, branch.entries.get(0)?.stamp.time)
}

/// Returns the winner of the last election after `from`, up to `until`.
fn last_leader_elected(session: &Session, from: Micros, until: Micros) -> Option<String> {
    let elections = &session.branches[session.current_branch].chronicle.elections;
    let last = elections.iter().rfind(|change| {
        let time = change.at.stamp.time;
        change.leader_term_and_index.is_some() && from < time && time <= until
    });
    last.map(|change| change.name.to_string())
}

/// Replaces the ID of the lease granted last before `time` with `$LEASE`, because the lesson's
/// cluster assigns other IDs.
fn with_lease_placeholder(session: &Session, text: &str, time: Micros) -> String {
    let events = session.branches[session.current_branch]
        .chronicle
        .leases
        .iter();
    let mut grants =
        events.filter(|event| event.what == LeaseEvent::Granted && event.at.stamp.time <= time);
    match grants.next_back() {
        Some(grant) => text.replace(&grant.lease.to_string(), LEASE),
        None => text.to_owned(),
    }
}
