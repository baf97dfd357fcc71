//! Job control for commands started with `&`: `wait`, `kill` and `jobs`, plus the signal and
//! duration parsers that `timeout` also uses.

use super::{
    MAX_EXIT_STATUSES,
    builtins::{BuiltinOutput, stderr_and_status},
    process::{Process, ProcessState, WaitTarget},
    shared::SharedState,
};
use ctl::job::Signal;
use units::Micros;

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

/// Parses a signal name or number. Returns `None` if it is unsupported, and `Some(None)` for `0`
/// and `CONT`, which deliver nothing.
pub(super) fn parse_signal(name: &str) -> Option<Option<Signal>> {
    let name = name.to_ascii_uppercase();
    Some(match name.strip_prefix("SIG").unwrap_or(&name) {
        "9" | "KILL" => Some(Signal::Kill),
        "2" | "INT" | "1" | "HUP" | "3" | "QUIT" => Some(Signal::Interrupt),
        "15" | "TERM" | "10" | "USR1" | "12" | "USR2" => Some(Signal::Terminate),
        "0" | "18" | "CONT" => None,
        _ => return None,
    })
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

    /// Runs `kill [-SIGNAL] PID…`. With `-0`, only checks that the job is running.
    pub(super) fn kill_builtin(&self, args: &[String], shared: &mut SharedState) -> BuiltinOutput {
        let (mut signal_to_send, mut rest) = (Some(Signal::Terminate), args.iter());
        while let Some(arg) = rest.next() {
            if let Some(name) = arg.strip_prefix('-').filter(|rest| !rest.is_empty()) {
                let next = (name == "s" || name == "n").then(|| rest.next());
                let name = next.flatten().map_or(name, String::as_str);
                let Some(found) = self::parse_signal(name) else {
                    return stderr_and_status(
                        format!("kill: {name}: invalid signal specification"),
                        1,
                    );
                };
                signal_to_send = found;
                continue;
            }
            let Some(pid) = self.parse_job_spec(arg) else {
                let err = format!("kill: {arg}: arguments must be process or job IDs");
                return stderr_and_status(err, 1);
            };
            let has_exited = match shared.process_id_of(pid) {
                Some(local_id) => shared.exit_statuses.contains_key(&local_id),
                None => self.memory.state.exit_statuses.contains_key(&pid),
            };
            if has_exited || !self.memory.state.jobs.contains(&pid) {
                return stderr_and_status(format!("kill: ({pid}) - No such process"), 1);
            }
            shared
                .pending_signals
                .extend(signal_to_send.map(|signal_to_send| (pid, signal_to_send)));
        }
        stderr_and_status(String::new(), 0)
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
