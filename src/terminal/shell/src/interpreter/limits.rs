//! Ends a command line when a limit of the simulator would change its result.
//!
//! Output that only ends early, such as that of `yes`, is harmless until a reader needs more of it. The
//! limit therefore travels with each pipe, and stops the line when a reader reaches the pipe's end.

use super::{
    process::{Process, ProcessState},
    shared::{InputSource, OutputTarget, SharedState},
};
use ctl::job::{Event, Output};
use programs::Limit;
use units::Files;

impl SharedState {
    /// Returns the limit at which `source` was cut off, if `event` is its end.
    pub(super) fn limit_at_end_of(&self, source: InputSource, event: &Event) -> Option<Limit> {
        match (source, event) {
            (InputSource::Pipe(pipe), Event::EndOfInput { .. }) => self.limit_of_pipe(pipe),
            _ => None,
        }
    }

    pub(super) fn limit_of_pipe(&self, pipe: u32) -> Option<Limit> {
        self.pipes.get(&pipe)?.limit
    }
}

impl Process {
    /// Deals with a limit that the running job has just reached. Returns `true` if the process was ended.
    pub(super) fn enforce_job_limit(
        &mut self,
        shared: &mut SharedState,
        files: &mut Files,
    ) -> bool {
        let ProcessState::RunningJob(work) = &mut self.state else {
            return false;
        };
        let reached = work.job.context.reached_limit.take();
        let Some(limit) = reached else {
            return false;
        };
        if let OutputTarget::Pipe(pipe) = work.streams.outputs[0]
            && let Some(pipe) = shared.pipes.get_mut(&pipe)
        {
            pipe.limit = Some(limit);
            if limit.only_shortens_output() {
                return false;
            }
        }
        self.stop_at_limit(limit, shared, files);
        true
    }

    /// Prints the limit, even if standard error is redirected, and ends the command line.
    pub(super) fn stop_at_limit(
        &mut self,
        limit: Limit,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let message = format!("{limit}\n").into_bytes();
        shared.write(OutputTarget::Terminal(Output::Err), message, files);
        shared.must_end_line |= !self.background;
        self.exit_as_rejected(shared);
    }
}
