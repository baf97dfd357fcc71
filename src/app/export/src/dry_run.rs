//! Tries out an exported script on a healthy single-member cluster while the script is generated. A
//! command is exported as typed only if this dry run makes the same writes as the original session.

use super::{bash::TARGET_ENDPOINT, leases::LeaseNumbers};
use session::{
    FIRST_SHELL, Input, Session,
    view::{ExportCursor, ShellState},
};
use sim::Config;
use units::{LeaseId, Micros, Release};

/// The longest that the commands of one `run` call may take, in virtual time.
const RUN_TIMEOUT: Micros = Micros::from_secs(300);

/// The time after which etcdctl gives up on a request.
const ETCDCTL_TIMEOUT: Micros = Micros::from_secs(5);

/// The time without writes after which the cluster counts as quiet. If a write is due sooner than
/// this, the rest of the exported script could race with it.
const QUIET_PERIOD: Micros = Micros::from_secs(3);

/// The time allowed for a terminated command to send its last requests. Bash waits for them too.
const SHUTDOWN_WAIT: Micros = Micros::from_ms(300);

#[derive(Clone)]
pub(super) struct DryRun {
    session: Session,
    write_cursor: ExportCursor,
    leases: LeaseNumbers,
}

/// The result of running commands in a dry run.
pub(super) struct DryRunOutcome {
    /// Whether the commands finished on their own.
    pub(super) finished: bool,
    /// The virtual time that the commands took.
    pub(super) elapsed: Micros,
    /// Whether the commands failed after so long that the request must have timed out.
    pub(super) timed_out: bool,
    /// Whether the exit code was 2 or 127, which the shell uses for a syntax error and an unknown
    /// command.
    pub(super) invalid_command: bool,
    /// The signature of each write that the commands made: a description that is the same on every
    /// cluster, used to compare writes.
    pub(super) signatures: Vec<String>,
}

impl DryRun {
    pub(super) fn new(release: Release) -> Self {
        let mut config = Config::single();
        config.flags.release = release;
        // Use a different seed and clock, so that IDs and tokens from the original session are not
        // valid here.
        config.seed = 11;
        config.unix = config.unix + Micros::from_secs(1_000_000);
        let mut dry_run = Self {
            session: Session::with_ready_cluster(config),
            write_cursor: ExportCursor::default(),
            leases: LeaseNumbers::default(),
        };
        dry_run.run(&format!("export ETCDCTL_ENDPOINTS={TARGET_ENDPOINT}"));
        dry_run
    }

    /// Returns a cluster-independent description (signature) of each write committed since the
    /// previous call.
    fn take_new_writes(&mut self) -> Vec<String> {
        let writes = self
            .session
            .writes_since(&mut self.write_cursor)
            .unwrap_or_default();
        let signatures = writes.iter().map(|(_, write)| {
            self.leases.record_grant(write);
            self.leases.write_signature(write)
        });
        signatures.collect()
    }

    /// Submits commands to the shell and advances time until they finish, block or time out.
    pub(super) fn run(&mut self, text: &str) -> DryRunOutcome {
        let from = self.session.now();
        let (shell, line) = (FIRST_SHELL.to_owned(), text.to_owned());
        let submitted = self.session.apply_input(Input::Submit { shell, line });
        let mut finished = submitted.is_ok();
        while finished && !self.is_idle() {
            let elapsed = self.session.now().since(from);
            let is_blocked = self.session.shell_state(FIRST_SHELL) != Some(ShellState::Running);
            if elapsed > RUN_TIMEOUT
                || is_blocked && self.session.queued_command_count(FIRST_SHELL) == 0
            {
                finished = false;
            }
            // Take larger steps after the first second, because a long sleep needs no close
            // polling.
            let step = [Micros::from_ms(2), Micros::from_ms(100)];
            self.session
                .advance(step[usize::from(elapsed > Micros::from_secs(1))]);
        }
        let code = self
            .session
            .output(FIRST_SHELL)
            .and_then(|report| report.exit);
        let elapsed = self.session.now().since(from);
        DryRunOutcome {
            finished,
            elapsed,
            timed_out: code != Some(0) && elapsed >= ETCDCTL_TIMEOUT,
            invalid_command: matches!(code, Some(2 | 127)),
            signatures: self.take_new_writes(),
        }
    }

    fn is_idle(&self) -> bool {
        self.session.shell_state(FIRST_SHELL) == Some(ShellState::Idle)
            && self.session.queued_command_count(FIRST_SHELL) == 0
    }

    /// Waits for a command that was just terminated to shut down, and returns a cluster-independent
    /// description (signature) of each of its last writes.
    pub(super) fn wait_for_final_writes(&mut self) -> Vec<String> {
        self.session.advance(SHUTDOWN_WAIT);
        self.take_new_writes()
    }

    /// Returns whether the cluster would make no write in the next `QUIET_PERIOD` if left alone.
    pub(super) fn is_quiet(&self) -> bool {
        let mut later = self.clone();
        later.session.advance(QUIET_PERIOD);
        later.take_new_writes().is_empty()
    }

    /// Returns whether the shell variable `variable` holds the ID of the lease with grant number
    /// `lease`.
    pub(super) fn variable_holds_lease(&mut self, variable: &str, lease: usize) -> bool {
        let id = self.leases.id_of(lease).map(|id| LeaseId(id).to_string());
        self.run(&format!("echo \"${variable}\""));
        let stdout = self.session.output(FIRST_SHELL).map(|report| report.stdout);
        let stdout = String::from_utf8(stdout.unwrap_or_default()).unwrap_or_default();
        id.is_some_and(|id| id == stdout.trim_end())
    }
}
