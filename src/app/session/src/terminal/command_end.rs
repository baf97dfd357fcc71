//! Handles the end of a command: records its effects in the transcript and queues its report for
//! callers that wait for it.

use std::sync::Arc;

use crate::{
    Report, Status,
    event_log::Source,
    scene::{Scene, TimelineEvent},
    script::result_checksum,
    terminal::command_output::CommandOutput,
    view::{CommandOutcome, CommandSummary},
};
use ctl::job::Signal;
use sim::Owner;
use units::Micros;

/// The maximum number of a command's requests that are inspected to find its last effect. A loop
/// can make thousands.
const MAX_INSPECTED_REQUESTS: usize = 100;

/// A finished command with its output and exit code.
pub(crate) struct EndedCommand {
    pub(crate) source: Source,
    pub(crate) printed: CommandOutput,
    pub(crate) code: i32,
    /// What went wrong, if that is known. It counts only if the exit code is not 0.
    pub(crate) failure: Option<CommandOutcome>,
}

impl EndedCommand {
    fn outcome(&self) -> CommandOutcome {
        let signals = [Signal::Interrupt, Signal::Terminate, Signal::Kill];
        match self.code {
            0 => CommandOutcome::Succeeded,
            code if signals.map(Signal::exit_code).contains(&code) => CommandOutcome::Signaled,
            _ if let Some(failure) = self.failure => failure,
            // The shell cannot execute or find the program, or etcdctl got bad arguments.
            126..=128 => CommandOutcome::Rejected,
            _ => CommandOutcome::Failed,
        }
    }
}

impl Scene {
    /// Ends the foreground command of a shell with the given exit code, recording its effects and
    /// queuing its report. Does nothing if the shell is idle.
    pub(crate) fn finish_command(&mut self, shell_index: usize, exit_code: i32) {
        let Some(mut running) = self.shell_mut(shell_index).running.take() else {
            return;
        };
        let effects = self.summarize_command_effects(running.run, running.started_at);
        let ended = EndedCommand {
            source: Source {
                command: Arc::clone(&running.record),
                client: self.client_kind(&running).map(Arc::new),
            },
            printed: std::mem::take(&mut running.output),
            code: exit_code,
            failure: running.failure,
        };
        self.finish_foreground_command(shell_index, running, exit_code);
        self.record_command_end(shell_index, ended, effects);
    }

    /// Summarizes a run's effects so far from its request traces: the elapsed time, and the latest
    /// request, log entry and revision.
    pub(crate) fn summarize_command_effects(&self, run: u64, started_at: Micros) -> CommandSummary {
        let mut effects = CommandSummary {
            took: Some(self.world.now().since(started_at)),
            ..CommandSummary::default()
        };
        for trace in self
            .world
            .request_trails_of_job_newest_first(Owner(run))
            .take(MAX_INSPECTED_REQUESTS)
        {
            effects.request = effects.request.or(Some(trace.request));
            let Some((term, index)) = trace.entry else {
                continue;
            };
            effects.term = effects.term.or(Some(term));
            effects.index = effects.index.or(Some(index));
            effects.revision = effects.revision.or(trace.revision);
            if effects.revision.is_some() {
                break;
            }
        }
        effects
    }

    /// Records a finished command in the shell's transcript, and queues its report.
    pub(crate) fn record_command_end(
        &mut self,
        shell_index: usize,
        ended: EndedCommand,
        did: CommandSummary,
    ) {
        let outcome = Some(ended.outcome());
        let EndedCommand {
            source,
            printed,
            code: exit_code,
            ..
        } = ended;
        let (run, line) = (source.command.run, source.command.line);
        let did = CommandSummary {
            exit: Some(exit_code),
            outcome,
            ..did
        };
        self.timeline_events.push(TimelineEvent::Ended(source, did));
        let shell = self.shell_mut(shell_index);
        if did.request.is_some() && did.index.is_none() {
            shell.mark_proposal_in_flight(run, line);
        }
        shell.transcript.set_command_summary(line, did);
        shell.last_outcome = outcome;
        shell.last = Some((run, printed, exit_code));
        if let Some(report) = shell.report_of(run) {
            self.timeline_events
                .push(TimelineEvent::Result(run, result_checksum(&report)));
            self.finished_reports.push((run, report));
        }
    }

    /// Queues an empty report with the given exit code for a run that never started.
    pub(crate) fn cancel_queued_run(&mut self, run: u64, exit_code: i32) {
        let report = Report {
            exit: Some(exit_code),
            status: Status::Done,
            ..Report::default()
        };
        self.finished_reports.push((run, report));
    }

    /// Removes and returns the reports of the runs that ended since the last call, each with its
    /// run number.
    pub(crate) fn take_ended_reports(&mut self) -> Vec<(u64, Report)> {
        std::mem::take(&mut self.finished_reports)
    }
}
