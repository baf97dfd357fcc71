//! Handles what outlives a command line: the shell variables it set and the jobs it started in the
//! background.

use std::sync::Arc;

use crate::{
    scene::Scene,
    terminal::{script_context::update_script, shell::RunningCommand},
};
use ::shell::PendingSignal;
use ctl::{
    Note,
    job::{Effect, Event, Output},
};
use sim::Owner;
use units::Files;

impl Scene {
    /// Finishes a foreground command. The shell keeps the script's variables, and jobs started with
    /// `&` continue in the background.
    pub(crate) fn finish_foreground_command(
        &mut self,
        shell_index: usize,
        mut running: RunningCommand,
        code: i32,
    ) {
        let script = &mut running.program;
        let (mut keeps_running, mut kills) = (script.is_detached(), Vec::new());
        if keeps_running
            && let Some(memory) = script.current_memory(&self.shells[shell_index].memory)
        {
            self.shell_mut(shell_index).memory = memory;
        }
        if let Some(memory) = script.final_memory().cloned() {
            keeps_running = !script.have_all_processes_exited();
            let (quits, exits) = (script.terminated_early(), script.exits_shell());
            kills = script.take_pending_signals();
            let ended: Vec<(u64, i32)> = script.exit_statuses().collect();
            let shell = self.shell_mut(shell_index);
            shell.memory = memory;
            for (number, status) in ended {
                shell.memory.state.record_job_exit(number, status);
            }
            shell.quit = quits;
            if exits {
                shell.memory.state.errexit = false;
                shell.cancellations += 1;
                self.write_transcript(shell_index, |transcript, now| {
                    transcript.push_note(now, Note::ShellExit);
                });
                self.cancel_pending_runs(shell_index, code);
            } else if quits && shell.memory.state.nounset {
                self.cancel_queued_lines(shell_index, code);
            }
        }
        if keeps_running {
            let shell = self.shell_mut(shell_index);
            shell.background.push(running);
            shell.share_background_pids();
        } else {
            self.frozen.remove(&running.run);
            self.world.remove_job(Owner(running.run));
        }
        self.deliver_signals(shell_index, kills);
    }

    /// Returns the shell index and job index of the background job with run number `run`, if there
    /// is one.
    pub(crate) fn find_background_job(&self, run: u64) -> Option<(usize, usize)> {
        let mut shells = self.shells.iter().enumerate();
        shells.find_map(|(shell_index, shell)| {
            let job_index = shell
                .background
                .iter()
                .position(|running| running.run == run)?;
            Some((shell_index, job_index))
        })
    }

    /// Delivers an event to a background job and applies the resulting effects.
    pub(crate) fn notify_background_job(
        &mut self,
        shell_index: usize,
        job_index: usize,
        event: Event,
    ) {
        self.resume_background_job((shell_index, job_index), |job, files| {
            job.track_leases(&event);
            job.program.step(event, files)
        });
        self.deliver_pipe_writes(shell_index);
        self.deliver_deferred_events();
    }

    fn resume_background_job(
        &mut self,
        (shell_index, job_index): (usize, usize),
        resume: impl FnOnce(&mut RunningCommand, &mut Files) -> Vec<Effect>,
    ) {
        let mut running = self.shell_mut(shell_index).background.remove(job_index);
        update_script(&mut running.program, &self.world);
        let effects = resume(&mut running, &mut self.files);
        self.apply_background_effects((shell_index, job_index), running, effects);
    }

    /// Queues what the running command wrote to the `>(…)` of an earlier `exec`.
    pub(crate) fn collect_pipe_writes(&mut self, shell_index: usize) {
        let shell = self.shell_mut(shell_index);
        if let Some(running) = &mut shell.running {
            shell.pipe_writes.extend(running.program.take_pipe_writes());
        }
    }

    /// Passes the queued output to the background jobs that read it.
    pub(crate) fn deliver_pipe_writes(&mut self, shell_index: usize) {
        while !self.shells[shell_index].pipe_writes.is_empty() {
            let shell = self.shell_mut(shell_index);
            let write = shell.pipe_writes.remove(0);
            let reader = shell
                .background
                .iter()
                .position(|job| job.program.reads_pipe_of(&write));
            if let Some(job_index) = reader {
                self.resume_background_job((shell_index, job_index), |job, files| {
                    job.program.receive_pipe_write(&write, files)
                });
            } else {
                let text = b"bash: write error: Broken pipe\n".to_vec();
                self.apply_effect(
                    shell_index,
                    Effect::print(Output::Err, crate::view::OutputRole::Plain, text),
                );
            }
        }
    }

    /// Ends the input of each `>(…)` that the foreground command, which has just exited, closed.
    pub(crate) fn release_closed_pipes(&mut self, shell_index: usize) {
        while let Some((job_index, pipe)) = self.find_closed_pipe(shell_index) {
            self.resume_background_job((shell_index, job_index), |job, files| {
                job.program.release_pipe(pipe, files)
            });
            self.deliver_pipe_writes(shell_index);
        }
    }

    /// Returns the index of a background job and the ID of its pipe that has lost its last writer.
    fn find_closed_pipe(&self, shell_index: usize) -> Option<(usize, u32)> {
        let shell = &self.shells[shell_index];
        let foreground = &shell.running.as_ref()?.program;
        let memory = foreground.final_memory()?;
        let jobs = || shell.background.iter().map(|job| &job.program);
        jobs().enumerate().find_map(|(index, job)| {
            Some((
                index,
                job.find_closed_pipe(memory, jobs().chain([foreground]))?,
            ))
        })
    }

    fn apply_background_effects(
        &mut self,
        (shell_index, job_index): (usize, usize),
        running: RunningCommand,
        effects: Vec<Effect>,
    ) {
        let foreground = self.shell_mut(shell_index).running.replace(running);
        self.apply_effects(shell_index, effects);
        let shell = self.shell_mut(shell_index);
        let Some(mut running) = std::mem::replace(&mut shell.running, foreground) else {
            return;
        };
        let printed = std::mem::take(&mut running.output);
        match &mut shell.running {
            Some(foreground) => foreground.output.merge(printed),
            None => shell.background_output.merge(printed),
        }
        let finished = running.program.have_all_processes_exited();
        let signals = running.program.take_pending_signals();
        let mut ended: Vec<(u64, i32)> = running.program.exit_statuses().collect();
        ended.retain(|(number, status)| shell.memory.state.record_job_exit(*number, *status));
        if finished {
            self.frozen.remove(&running.run);
            self.world.remove_job(Owner(running.run));
        } else {
            shell.background.insert(job_index, running);
        }
        if finished || !ended.is_empty() {
            self.announce_ended_jobs(shell_index, &ended);
        }
        self.deliver_signals(shell_index, signals);
    }

    /// Tells a shell's other command lines that background jobs have ended.
    fn announce_ended_jobs(&mut self, shell_index: usize, ended: &[(u64, i32)]) {
        let shell = Arc::make_mut(&mut self.shells[shell_index]);
        let has_background_jobs = shell.has_background_jobs();
        shell.share_background_pids();
        // The foreground command may be waiting for them.
        if let Some(running) = &mut shell.running {
            update_script(&mut running.program, &self.world);
            let effects = (running.program).sync_with_other_scripts(
                has_background_jobs,
                ended,
                &mut self.files,
            );
            self.drive_command(shell_index, effects);
            self.start_queued_commands(shell_index);
        }
    }

    /// Forwards the signals that the foreground command sent with `kill` to the shell's background
    /// jobs.
    pub(crate) fn forward_kill_signals(&mut self, shell_index: usize) {
        let running = self.shell_mut(shell_index).running.as_mut();
        let kills = running.map_or_else(Vec::new, |running| running.program.take_pending_signals());
        self.deliver_signals(shell_index, kills);
    }

    /// Delivers each signal to the command line of this shell that runs its target.
    fn deliver_signals(&mut self, shell_index: usize, signals: Vec<PendingSignal>) {
        for signal in signals {
            let shell = Arc::make_mut(&mut self.shells[shell_index]);
            let is_target = |job: &RunningCommand| job.program.is_target_of(&signal);
            if let Some(job_index) = shell.background.iter().position(is_target) {
                self.resume_background_job((shell_index, job_index), |job, files| {
                    job.program.receive_signal(signal, files)
                });
            } else if let Some(running) = shell.running.as_mut().filter(|job| is_target(job)) {
                update_script(&mut running.program, &self.world);
                let effects = running.program.receive_signal(signal, &mut self.files);
                self.drive_command(shell_index, effects);
                self.start_queued_commands(shell_index);
            }
        }
    }
}
