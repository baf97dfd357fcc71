//! Translates a session's journal into lesson commands.

use crate::{ALL_MEMBERS, FIRST_SHELL, Input, Session, commands::format_fault, time::LeaseEvent};
use lesson::{LEASE, LessonLine};
use units::Micros;

/// A lesson's command may run for a minute at most.
const MAX_SLEEP_SECONDS: u64 = 50;

pub(super) enum RecordedInput {
    Command(LessonLine),
    /// The description of an input that has no equivalent in a lesson.
    Unsupported(String),
    /// The member that led at this point. On the lesson's cluster, another one may have won.
    Leader(String),
}

fn command(shell: &str, text: String) -> RecordedInput {
    RecordedInput::Command(LessonLine {
        shell: (shell != FIRST_SHELL).then(|| shell.to_owned()),
        text,
        ..LessonLine::default()
    })
}

/// Returns the session's inputs up to the playhead. A lesson's clock stops between commands, so a
/// `sleep` is added where the user waited for an election or for a lease to expire.
pub(super) fn recorded_inputs(session: &Session) -> Vec<RecordedInput> {
    let branch = &session.branches[session.current_branch];
    let indexes = branch.discarded_inputs..session.position().inputs;
    let entries: Vec<_> = indexes.filter_map(|index| branch.input_at(index)).collect();
    let (mut inputs, mut endpoints) = (Vec::new(), Vec::<(&str, &str)>::new());
    let mut used_shells: Vec<&str> = Vec::new();
    let all_members = endpoints_for_all_members(session);
    for (index, entry) in entries.iter().enumerate() {
        if inputs.len() > super::MAX_INPUTS {
            break;
        }
        let time = entry.stamp.time;
        let mut typed = |shell: &str, text: &str| {
            let mut text = with_lease_placeholder(session, text.trim(), time);
            let endpoint = endpoints.iter().rfind(|(name, _)| *name == shell);
            let is_simple = text.starts_with("etcdctl ") && !text.contains("--endpoints");
            let endpoint = endpoint.and_then(|(_, endpoint)| match *endpoint {
                ALL_MEMBERS if text.starts_with("etcdctl snapshot ") => None,
                ALL_MEMBERS => all_members.as_deref(),
                one => Some(one),
            });
            if let Some(endpoint) = endpoint.filter(|_| is_simple) {
                text = text.replacen("etcdctl ", &format!("etcdctl --endpoints={endpoint} "), 1);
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
        let until = entries
            .get(index + 1)
            .map_or(session.now(), |next| next.stamp.time);
        let mut seconds = seconds_until_last_event(session, time, until);
        while seconds > 0 && inputs.len() <= super::MAX_INPUTS {
            let sleep = seconds.min(MAX_SLEEP_SECONDS);
            inputs.push(command(FIRST_SHELL, format!("sleep {sleep}")));
            seconds -= sleep;
        }
        inputs.extend(last_leader_elected(session, time, until).map(RecordedInput::Leader));
    }
    inputs
}

/// Returns the `--endpoints` of a shell that uses all members. Without a fault, a lesson's default
/// member gives the same results, and its commands are easier to read.
fn endpoints_for_all_members(session: &Session) -> Option<String> {
    let faults = &session.branches[session.current_branch].chronicle.faults;
    let has_fault = faults
        .get(0)
        .is_some_and(|fault| fault.at <= session.position());
    has_fault.then(|| session.scene.voter_endpoints())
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

/// Returns how long to wait from `from` for the elections and lease expiries that happened before
/// `until`, or 0 if there were none. The margin allows for the lesson's cluster being slower.
fn seconds_until_last_event(session: &Session, from: Micros, until: Micros) -> u64 {
    let chronicle = &session.branches[session.current_branch].chronicle;
    let elections = chronicle
        .elections
        .iter()
        .filter(|change| change.leader_term_and_index.is_some());
    let is_in_range = |time: &Micros| from < *time && *time <= until;
    let elected = elections
        .map(|change| change.at.stamp.time)
        .filter(is_in_range);
    let waits_for_election = elected.map(|time| time.since(from).as_secs() + 3);
    // Count from the grant, because the lesson skips the time that the user spent typing since then.
    let expiries = chronicle
        .leases
        .iter()
        .filter(|event| event.what == LeaseEvent::Expired && is_in_range(&event.at.stamp.time));
    let waits_for_expiry = expiries.filter_map(|expiry| {
        let grant = chronicle
            .leases
            .iter()
            .find(|event| event.lease == expiry.lease)?;
        Some(expiry.at.stamp.time.since(grant.at.stamp.time).as_secs() + 2)
    });
    waits_for_election
        .chain(waits_for_expiry)
        .max()
        .unwrap_or(0)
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
