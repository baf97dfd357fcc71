//! Finds the watches, renewals, locks and programs that have ended without being stopped.

use crate::{
    Session,
    event_log::{Body, Output},
    model::{EndedJob, JobKind},
    view::{CommandOutcome, CommandSummary, LineKind},
};
use units::{Arrange as _, Micros};

/// The number of console entries that are searched, newest first.
const ENTRIES_SEARCHED: usize = 2_000;
/// A command that succeeds sooner, such as `lease keep-alive --once`, was never meant to keep running.
const LIFETIME_MIN: Micros = Micros::from_secs(1);

fn ended_by_itself(kind: &JobKind, end: &CommandSummary) -> bool {
    match end.outcome {
        None | Some(CommandOutcome::Signaled | CommandOutcome::Rejected) => false,
        // These succeed only once they have been released.
        Some(CommandOutcome::Succeeded) => {
            !matches!(kind, JobKind::Lock { .. } | JobKind::Election { .. })
                && end.took >= Some(LIFETIME_MIN)
        }
        Some(_) => true,
    }
}

fn was_interrupted(output: &Output) -> bool {
    let mut lines = output.chunks.iter().flat_map(|chunk| chunk.lines.iter());
    lines.any(|printed| printed.line.kind == LineKind::Interrupt)
}

/// A watch that has received no event has printed nothing while it was a client.
pub(super) fn silent_watch(output: &Output) -> Option<JobKind> {
    let parsed = &output.source.command.parsed;
    let watch = parsed.main().filter(|_| parsed.verb() == Some("watch"))?;
    let key = parsed.text().get(watch.operands.first()?.clone())?;
    Some(JobKind::Watching {
        key: key.trim_matches(['"', '\'']).to_owned().into(),
    })
}

impl Session {
    /// Returns the foreground jobs that have ended by themselves, oldest first. A job whose command has
    /// been run again is left out.
    pub fn ended_jobs(&self) -> Vec<EndedJob> {
        let (log, here) = (self.event_log(), self.position());
        let present = log.count_up_to(here);
        let recent = (present.saturating_sub(ENTRIES_SEARCHED)..present).rev();
        let outputs = recent.filter_map(|index| match &log.entries[index].body {
            Body::Output(output) => Some(output),
            Body::Fault(..) | Body::Event { .. } => None,
        });
        // The commands whose end has been passed, and whose start has not, with their kind if it is known.
        let mut open: Vec<(u64, &CommandSummary, Option<JobKind>)> = Vec::new();
        let (mut later_lines, mut jobs) = (Vec::new(), Vec::new());
        for output in outputs {
            let command = &output.source.command;
            if let Some((_, end)) = output.end.as_ref().filter(|(at, _)| *at <= here) {
                open.push((command.run, end, None));
            }
            let later_count = later_lines.len();
            later_lines.extend(output.typed.as_ref().map(|line| &line.text));
            let Some(index) = open.iter().position(|(run, ..)| *run == command.run) else {
                continue;
            };
            let (run, end, kind) = open.swap_remove(index);
            let kind = kind.or_else(|| Some(self.labeled_kind(output.last_client.as_ref()?)));
            let Some(line) = &output.typed else {
                open.extend((!was_interrupted(output)).then_some((run, end, kind)));
                continue;
            };
            if let Some(kind) = kind.or_else(|| silent_watch(output))
                && !command.is_go
                && ended_by_itself(&kind, end)
                && !later_lines[..later_count].contains(&&line.text)
                && !was_interrupted(output)
            {
                let line = line.text.clone();
                jobs.push(EndedJob { run, kind, line });
            }
        }
        jobs.arrange_by_key(|job| job.run);
        jobs
    }
}
