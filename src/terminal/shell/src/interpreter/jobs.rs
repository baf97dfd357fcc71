//! Job control for commands started with `&`: `wait`, `kill` and `jobs`, plus the duration
//! parser that `timeout` also uses.

use super::{
    MAIN_PROCESS_ID, MAX_EXIT_STATUSES,
    builtins::{BuiltinOutput, stderr_and_status},
    process::{Process, ProcessState, WaitTarget},
    shared::SharedState,
    signals::{PendingSignal, SignalNumber},
    special_variables::FIRST_SHELL_PID,
};
use programs::Limit;
use units::{Files, Micros};

/// Forgets the oldest finished jobs beyond `MAX_EXIT_STATUSES`, as bash does beyond `CHILD_MAX`.
pub(super) fn forget_old_jobs(processes: &mut [Process], shared: &mut SharedState) {
    while shared.exit_statuses.len() > MAX_EXIT_STATUSES {
        let is_awaited = |id: &u32| {
            processes.iter().any(|process| match &process.state {
                ProcessState::WaitingForChildren(children) => children.contains(id),
                ProcessState::CapturingOutput { child, .. } => child == id,
                ProcessState::Timeout(timed) => timed.child == *id,
                _ => false,
            })
        };
        let mut finished = shared.exit_statuses.keys().copied();
        let Some(id) = finished.find(|id| !is_awaited(id)) else {
            return;
        };
        shared.exit_statuses.remove(&id);
        for process in &mut *processes {
            process.children.retain(|child| *child != id);
            process.memory.state.forget_job(shared.pid_of(id));
        }
    }
}

/// Parses a duration such as `5`, `0.5s`, `2m` or `1h`. The default unit is seconds.
pub(super) fn parse_duration(text: &str) -> Option<Micros> {
    let (number, unit_seconds) = match text.char_indices().last()? {
        (at, 's') => (&text[..at], 1),
        (at, 'm') => (&text[..at], 60),
        (at, 'h') => (&text[..at], 3_600),
        (at, 'd') => (&text[..at], 86_400),
        _ => (text, 1),
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let whole: u64 = if whole.is_empty() {
        0
    } else {
        whole.parse().ok()?
    };
    let digits: String = fraction.chars().chain("000000".chars()).take(6).collect();
    let fraction: u64 = digits.parse().ok()?;
    let micros = whole.checked_mul(1_000_000)?.checked_add(fraction)?;
    (!number.is_empty()).then_some(Micros(micros.checked_mul(unit_seconds)?))
}

impl Process {
    /// Resolves a PID or job specification, such as `1234`, `%1` or `%%`, to a PID.
    fn parse_job_spec(&self, spec: &str) -> Option<u64> {
        let jobs = self.memory.state.listed_jobs();
        match spec.strip_prefix('%') {
            Some("" | "%" | "+") => jobs.last().copied(),
            Some(job_number) => jobs
                .get(job_number.parse::<usize>().ok()?.checked_sub(1)?)
                .copied(),
            None => spec.parse().ok(),
        }
    }

    pub(super) fn wait_builtin(&mut self, wait_for_any: bool, args: &[String]) -> BuiltinOutput {
        let jobs = args
            .iter()
            .filter_map(|arg| self.parse_job_spec(arg))
            .collect();
        self.state = ProcessState::WaitingForJobs(match wait_for_any {
            true => WaitTarget::Any,
            false if args.is_empty() => WaitTarget::All,
            false => WaitTarget::Pids(jobs),
        });
        stderr_and_status(String::new(), 0)
    }

    /// Runs `kill [-SIGNAL] PID…`. With `-0`, only checks that the processes are running.
    pub(super) fn kill_builtin(
        &mut self,
        args: &[String],
        shared: &mut SharedState,
        files: &mut Files,
    ) -> BuiltinOutput {
        let (name, targets) = match args {
            [option, name, rest @ ..] if option == "-s" || option == "-n" => (name.as_str(), rest),
            [option, rest @ ..] if option.starts_with('-') && option != "--" => {
                (&option[1..], rest)
            }
            _ => ("TERM", args),
        };
        let signal = SignalNumber::parse(name);
        if signal.is_none() && name != "0" {
            let reason = match name {
                "l" | "L" => "listing signals is not simulated",
                _ => "invalid signal specification",
            };
            return stderr_and_status(format!("kill: {name}: {reason}"), 1);
        }
        if signal.is_some_and(SignalNumber::pauses) {
            self.stop_at_limit(Limit::PauseSignal, shared, files);
            return stderr_and_status(String::new(), 1);
        }
        if targets.is_empty() {
            let usage = "kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ...";
            return stderr_and_status(usage.to_owned(), 2);
        }
        let (mut errors, mut status) = (Vec::new(), 1);
        for target in targets.iter().filter(|target| *target != "--") {
            match self.find_signal_targets(target, shared) {
                Ok(found) => {
                    status = 0;
                    let pending = found.into_iter().filter_map(|(pid, is_for_group)| {
                        Some(PendingSignal {
                            pid,
                            signal: signal?,
                            is_for_group,
                        })
                    });
                    shared.pending_signals.extend(pending);
                }
                Err(error) => errors.push(format!("kill: {error}")),
            }
        }
        stderr_and_status(errors.join("\nbash: "), status)
    }

    /// Returns the PIDs that an operand of `kill` stands for, each with whether its whole process
    /// group is meant.
    fn find_signal_targets(
        &self,
        target: &str,
        shared: &SharedState,
    ) -> Result<Vec<(u64, bool)>, String> {
        let state = &self.memory.state;
        let spec = target.strip_prefix('-').unwrap_or(target);
        let is_for_group = target.starts_with(['-', '%']);
        match self.parse_job_spec(spec) {
            None if spec.starts_with('%') => Err(format!("{target}: no such job")),
            None => Err(format!("{target}: arguments must be process or job IDs")),
            Some(0) if self.id != MAIN_PROCESS_ID => Ok(vec![(self.group, true)]),
            // A script that is piped into the shell shares its group with its jobs.
            Some(pid) if pid == 0 || (pid == FIRST_SHELL_PID && is_for_group) => {
                let jobs = state.listed_jobs().into_iter().map(|job| (job, true));
                Ok(jobs.chain([(FIRST_SHELL_PID, false)]).collect())
            }
            Some(pid) => {
                let is_running = match shared.process_id_of(pid) {
                    Some(id) => {
                        shared.running_ids.contains(&id)
                            || shared.spawned.iter().any(|process| process.id == id)
                    }
                    None => pid == FIRST_SHELL_PID || shared.other_pids.contains(&pid),
                };
                is_running
                    .then(|| vec![(pid, is_for_group)])
                    .ok_or_else(|| format!("({pid}) - No such process"))
            }
        }
    }

    /// Runs `jobs`, which lists the running and finished background jobs that haven't been waited
    /// for.
    pub(super) fn jobs_builtin(&self, pids_only: bool, shared: &SharedState) -> BuiltinOutput {
        let state = &self.memory.state;
        let mut out = String::new();
        let jobs = state.listed_jobs();
        for (index, job) in jobs.iter().enumerate() {
            if pids_only {
                out.push_str(&format!("{job}\n"));
                continue;
            }
            let status = match shared.process_id_of(*job) {
                Some(local_id) => shared.exit_statuses.get(&local_id),
                None => state.exit_statuses.get(job),
            };
            let (label, suffix) = match status {
                None => ("Running".to_owned(), " &"),
                Some(0) => ("Done".to_owned(), ""),
                Some(143) => ("Terminated".to_owned(), ""),
                Some(137) => ("Killed".to_owned(), ""),
                Some(status) => (format!("Exit {status}"), ""),
            };
            let from_end = jobs.len() - index;
            let mark = ["+", "-"].get(from_end - 1).unwrap_or(&" ");
            let title = state.job_titles.get(job).map_or("", String::as_str);
            out.push_str(&format!(
                "[{}]{mark}  {label:<24}{title}{suffix}\n",
                index + 1
            ));
        }
        (out, String::new(), 0)
    }
}
