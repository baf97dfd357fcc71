//! Runs child processes for a recording. Their output goes to files, so no thread has to drain
//! pipes, and waiting is done by polling. This module must not depend on anything specific to etcd.

use std::{
    fs::{self, File},
    io::{self, Write},
    os::unix::process::ExitStatusExt,
    path::{Path, PathBuf},
    process::{Child, ChildStdin, Command, ExitStatus, Stdio},
    thread,
    time::{Duration, Instant},
};

use ctl::job::Signal;
use proof::harness::recorded::Output;

/// The delay between attempts in `poll_until`.
pub(super) const POLL_INTERVAL: Duration = Duration::from_micros(500);

/// Calls `poll` until it returns `Some`. Returns `None` if the timeout expires first.
pub(super) fn poll_until<T>(timeout: Duration, mut poll: impl FnMut() -> Option<T>) -> Option<T> {
    let deadline = Instant::now() + timeout;
    loop {
        let result = poll();
        if result.is_some() || Instant::now() >= deadline {
            return result;
        }
        thread::sleep(POLL_INTERVAL);
    }
}

pub(super) fn sleep(duration: Duration) {
    thread::sleep(duration);
}

/// Sends a signal to a process. `signal` is the name without the `SIG` prefix.
pub(super) fn send_signal(process: &Child, signal: &str) {
    let script = format!("kill -s {signal} {}", process.id());
    // Signaling fails if the process has just exited, which is fine.
    drop(Command::new("sh").args(["-c", &script]).output());
}

/// A child process whose standard output and standard error are captured in files.
pub(super) struct CapturedProcess {
    child: Child,
    stdin: Option<ChildStdin>,
    stdout: PathBuf,
    stderr: PathBuf,
    exit_code: Option<i32>,
}

impl CapturedProcess {
    /// Spawns a process that writes its output to `base_path` with the extensions `out` and `err`.
    pub(super) fn spawn(command: &mut Command, base_path: &Path) -> io::Result<Self> {
        let (stdout, stderr) = (
            base_path.with_extension("out"),
            base_path.with_extension("err"),
        );
        command
            .stdout(File::create(&stdout)?)
            .stderr(File::create(&stderr)?);
        let mut child = command.spawn()?;
        Ok(Self {
            stdin: child.stdin.take(),
            child,
            stdout,
            stderr,
            exit_code: None,
        })
    }

    /// Spawns a process whose standard input is `bytes`, followed by end of file.
    pub(super) fn spawn_with_input(
        command: &mut Command,
        base_path: &Path,
        bytes: &[u8],
    ) -> io::Result<Self> {
        let input = if bytes.is_empty() {
            Stdio::null()
        } else {
            let path = base_path.with_extension("in");
            fs::write(&path, bytes)?;
            File::open(&path)?.into()
        };
        Self::spawn(command.stdin(input), base_path)
    }

    /// Returns the exit code if the process has exited, without blocking. As in a shell, death by a
    /// signal gives 128 plus the signal number.
    pub(super) fn exit_code(&mut self) -> Option<i32> {
        if self.exit_code.is_none() {
            self.exit_code = self.child.try_wait().ok().flatten().map(shell_exit_code);
        }
        self.exit_code
    }

    /// Returns the exit code if an earlier check found one, without polling the process.
    pub(super) const fn cached_exit_code(&self) -> Option<i32> {
        self.exit_code
    }

    /// Returns the output that the process has written so far.
    pub(super) fn output(&self) -> Output {
        Output {
            stdout: fs::read(&self.stdout).unwrap_or_default(),
            stderr: fs::read(&self.stderr).unwrap_or_default(),
            ..Output::default()
        }
    }

    /// Writes to the process's standard input. The bytes are lost if the process has closed it.
    pub(super) fn write_stdin(&mut self, bytes: &[u8]) {
        if let Some(stdin) = &mut self.stdin {
            drop(stdin.write_all(bytes));
        }
    }

    pub(super) fn close_stdin(&mut self) {
        self.stdin = None;
    }

    pub(super) fn signal(&mut self, signal: Signal) {
        match signal {
            Signal::Interrupt => send_signal(&self.child, "INT"),
            Signal::Terminate => send_signal(&self.child, "TERM"),
            Signal::Kill => self.kill(),
        }
    }

    /// Kills the process and waits for it to exit.
    pub(super) fn kill(&mut self) {
        // Killing may fail if the process has already exited. It still has to be reaped.
        drop(self.child.kill());
        let status = self.child.wait();
        self.exit_code = self.exit_code.or_else(|| status.ok().map(shell_exit_code));
    }
}

fn shell_exit_code(status: ExitStatus) -> i32 {
    let signal = || status.signal().map_or(1, |signal| 128 + signal);
    status.code().unwrap_or_else(signal)
}
