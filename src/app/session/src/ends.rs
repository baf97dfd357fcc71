//! Commands end: what they did goes to their lines, their reports to whoever waits for them.

use super::{Report, Status, printed::Printed, scene::Scene, view::Did};
use sim::Owner;
use units::Micros;

/// Requests of one command that are looked at for what it did last: a loop makes thousands.
const LOOKS_MAX: usize = 100;

/// A command that ended.
pub(super) struct EndedCommand {
    pub(super) run: u64,
    pub(super) line: u64,
    pub(super) printed: Printed,
    pub(super) code: i32,
}

impl Scene {
    /// A program ended: its traces go to its line, its report to whoever waits for it.
    pub(super) fn finish(&mut self, place: usize, code: i32) {
        let Some(mut running) = self.shell_mut(place).running.take() else {
            return;
        };
        let did = self.did(running.run, running.began);
        let done = EndedCommand {
            run: running.run,
            line: running.line,
            printed: std::mem::take(&mut running.printed),
            code,
        };
        self.leave(place, running, code);
        self.end(place, done, did);
    }

    /// What a run did so far, from its trails.
    pub(super) fn did(&self, run: u64, began: Micros) -> Did {
        let mut did = Did {
            took: Some(self.world.now().since(began)),
            ..Did::default()
        };
        for trail in self.world.last_trails_of(Owner(run)).take(LOOKS_MAX) {
            did.request = did.request.or(Some(trail.request));
            let Some((term, index)) = trail.entry else {
                continue;
            };
            did.term = did.term.or(Some(term));
            did.index = did.index.or(Some(index));
            did.revision = did.revision.or(trail.revision);
            if did.revision.is_some() {
                break;
            }
        }
        did
    }

    /// Writes down that a command ended.
    pub(super) fn end(&mut self, place: usize, done: EndedCommand, did: Did) {
        let EndedCommand {
            run,
            line,
            printed,
            code,
        } = done;
        let shell = self.shell_mut(place);
        if did.request.is_some() && did.index.is_none() {
            shell.leave_unsettled(run, line);
        }
        shell.transcript.did(
            line,
            Did {
                exit: Some(code),
                ..did
            },
        );
        shell.last = Some((run, printed, code));
        if let Some(report) = shell.report_of(run) {
            self.ended.push((run, report));
        }
    }

    /// A run that never began ended all the same.
    pub(super) fn drop_run(&mut self, run: u64, code: i32) {
        let report = Report {
            exit: Some(code),
            status: Status::Done,
            ..Report::default()
        };
        self.ended.push((run, report));
    }

    /// The reports of runs that ended since this was asked last.
    pub(super) fn take_ended(&mut self) -> Vec<(u64, Report)> {
        std::mem::take(&mut self.ended)
    }
}
