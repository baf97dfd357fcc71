//! Determines what a lesson step is waiting for while the simulation runs.

use super::ExecutedCommand;
use crate::model::ParsedCommand;
use crate::{Session, play};
use lesson::{Expect, Step};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    Expiry,
    Election,
    /// The step is waiting for a `sleep` command.
    Sleep,
    /// The step is waiting for a command other than `sleep`.
    Command,
    /// The step is waiting for the kubelet to act on a changed manifest.
    Kubelet,
    /// The step is waiting for a put to reach the next point on its way through the cluster.
    Hop,
    Output,
    Cluster,
}

/// Returns what `step` is waiting for, or `None` if it is not waiting. `ran` is the result of
/// [`crate::play::executed_commands`] for this step.
pub fn awaited(session: &Session, step: &Step, ran: &[Option<ExecutedCommand>]) -> Option<Awaited> {
    let sleeps = |ran: &ExecutedCommand| {
        ran.runs && {
            let command = ParsedCommand::new(&ran.text);
            command
                .invocations()
                .iter()
                .any(|each| command.program_name(each) == Some("sleep"))
        }
    };
    if session.is_any_shell_busy() {
        let is_sleeping = ran.iter().flatten().any(sleeps);
        return Some(if is_sleeping {
            Awaited::Sleep
        } else {
            Awaited::Command
        });
    }
    if session.has_work_in_progress() {
        return Some(Awaited::Kubelet);
    }
    Some(
        match step
            .expects
            .iter()
            .find(|expect| !play::has_happened(session, expect))?
        {
            Expect::Expired { .. } => Awaited::Expiry,
            Expect::Led { .. } => Awaited::Election,
            Expect::Reached(..) => Awaited::Hop,
            Expect::Printed(_) => Awaited::Output,
            _ => Awaited::Cluster,
        },
    )
}
