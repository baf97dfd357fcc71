//! Runs test cases by typing their commands into a real interactive bash. Foreground commands share
//! one terminal, and each background command gets its own. The etcd binaries are on `PATH`, as they
//! are for a user.

use std::{collections::BTreeMap, env, ffi::OsString, fs, path::PathBuf};

use super::{
    process::{CapturedProcess, poll_until, sleep},
    real_cluster::{RealCluster, WATCH_REGISTRATION_TIMEOUT, to_duration},
};
use ctl::job::Signal;
use proof::harness::recorded::{
    BACKGROUND_OUTPUT_WAIT, Line, NodeAction, Outcome, Output, Player, STEP_TIMEOUT,
};
use units::Micros;

/// The name of the terminal that runs foreground commands.
const FOREGROUND_TERMINAL: &str = "front";

/// The start of the bashrc, which the caller completes with a file path. Instead of showing a
/// prompt, bash appends each command's exit code to that file.
const BASHRC_PREFIX: &str = "PS1= PS2= HISTFILE=\nset +H\nPROMPT_COMMAND='echo $? >> ";

/// The control characters that a terminal sends for Ctrl-C and Ctrl-D.
const CTRL_C: &[u8] = b"\x03";
const CTRL_D: &[u8] = b"\x04";

/// Plays test cases against a real cluster by typing their commands into bash terminals.
pub(super) struct BashPlayer {
    cluster: RealCluster,
    terminals: BTreeMap<String, Terminal>,
    /// The number of terminals opened so far. It gives each terminal unique file names.
    terminals_opened: usize,
}

/// A pseudoterminal that runs an interactive bash.
struct Terminal {
    /// The `script` process, which holds the master side of the pseudoterminal.
    program: CapturedProcess,
    /// The base path of the files that capture bash's output, errors and prompts.
    base_path: PathBuf,
    /// The number of prompts that preceded the current command.
    prompt_count: usize,
    /// The lengths of the stdout and stderr files before the current command.
    output_offsets: [usize; 2],
    /// The exit code of the current command, once it has finished.
    exit_code: Option<i32>,
    /// Whether the command was interrupted with Ctrl-C, after which bash prints an extra newline.
    interrupted: bool,
}

impl Terminal {
    fn open(cluster: &RealCluster, number: usize) -> Option<Self> {
        let base_path = cluster.io_base_path(&format!("bash{number}"));
        let file = |extension: &str| base_path.with_extension(extension);
        let bashrc = format!("{BASHRC_PREFIX}{}'\n", file("prompt").display());
        for (extension, text) in [("rc", bashrc.as_str()), ("prompt", "")] {
            fs::write(file(extension), text).ok()?;
        }
        let bash = format!(
            "exec bash --rcfile {} --noediting -i > {} 2> {}",
            file("rc").display(),
            file("printed").display(),
            file("errors").display()
        );
        let mut path = OsString::from(cluster.bin_directory());
        path.push(":");
        path.push(env::var_os("PATH").unwrap_or_default());
        let mut command = cluster.isolated_command("script");
        command
            .args(["-q", "-e", "-E", "never", "-c", &bash, "/dev/null"])
            .envs([("PATH", path), ("SHELL", "/bin/bash".into())])
            .envs([("ETCDCTL_API", "3"), ("TERM", "dumb")])
            .stdin(std::process::Stdio::piped());
        let mut terminal = Self {
            program: CapturedProcess::spawn(&mut command, &base_path).ok()?,
            base_path,
            prompt_count: 0,
            output_offsets: [0; 2],
            exit_code: None,
            interrupted: false,
        };
        poll_until(to_duration(STEP_TIMEOUT), || terminal.poll_exit_code());
        Some(terminal)
    }

    fn read_capture_file(&self, extension: &str) -> Vec<u8> {
        fs::read(self.base_path.with_extension(extension)).unwrap_or_default()
    }

    /// Returns the exit code of the last typed command once bash has prompted again, or bash's own
    /// if it has exited.
    fn poll_exit_code(&mut self) -> Option<i32> {
        let prompts = String::from_utf8_lossy(&self.read_capture_file("prompt")).into_owned();
        let last = prompts.lines().nth(self.prompt_count);
        let exit_code = last.and_then(|text| text.parse().ok());
        self.exit_code = exit_code.or_else(|| self.program.exit_code());
        self.exit_code
    }

    fn type_command(&mut self, text: &str) {
        let prompts = self.read_capture_file("prompt");
        self.prompt_count = prompts.iter().filter(|byte| **byte == b'\n').count();
        self.output_offsets = [
            self.read_capture_file("printed").len(),
            self.read_capture_file("errors").len(),
        ];
        (self.exit_code, self.interrupted) = (None, false);
        self.program.write_stdin(format!("{text}\n").as_bytes());
    }

    /// Returns the output since the last command was typed, without bash's job control messages.
    fn command_output(&self) -> Output {
        let read_from =
            |extension, offset: usize| self.read_capture_file(extension).split_off(offset);
        let errors = read_from("errors", self.output_offsets[1]);
        let lines = errors.split_inclusive(|byte| *byte == b'\n');
        let is_command_output =
            |line: &&[u8]| !(line.starts_with(b"[") && line.get(2) == Some(&b']'));
        let mut output = Output {
            stdout: read_from("printed", self.output_offsets[0]),
            stderr: lines.filter(is_command_output).collect::<Vec<_>>().concat(),
            ..Output::default()
        };
        if self.interrupted {
            let errors = &mut output.stderr;
            let newline_in_stderr = errors == b"\n" || errors.ends_with(b"\n\n");
            let stream = if newline_in_stderr {
                errors
            } else {
                &mut output.stdout
            };
            if stream.last() == Some(&b'\n') {
                stream.pop();
            }
        }
        output
    }
}

impl BashPlayer {
    pub(super) const fn new(cluster: RealCluster) -> Self {
        Self {
            cluster,
            terminals: BTreeMap::new(),
            terminals_opened: 0,
        }
    }

    /// Opens a named terminal. If that fails, there is no output, and the case fails at the step
    /// that expects it.
    fn open_terminal(&mut self, name: &str) {
        self.terminals_opened += 1;
        let opened = Terminal::open(&self.cluster, self.terminals_opened);
        self.terminals
            .extend(opened.map(|opened| (name.to_owned(), opened)));
    }

    fn wait_for_new_watcher(&mut self, name: &str, before: u64) {
        let Some(terminal) = self.terminals.get_mut(name) else {
            return;
        };
        poll_until(WATCH_REGISTRATION_TIMEOUT, || {
            let ended = terminal.poll_exit_code().is_some();
            (ended || self.cluster.watcher_count() > before).then_some(())
        });
    }

    fn type_into(&mut self, name: &str, text: &str, is_new_command: bool) {
        let starts_watch = text.contains("watch");
        let before = if starts_watch {
            self.cluster.watcher_count()
        } else {
            0
        };
        if let Some(terminal) = self.terminals.get_mut(name) {
            if is_new_command {
                terminal.type_command(text);
            } else {
                terminal.program.write_stdin(format!("{text}\n").as_bytes());
            }
        }
        if starts_watch {
            self.wait_for_new_watcher(name, before);
        }
    }
}

impl Player for BashPlayer {
    fn run(&mut self, line: &Line) -> Outcome {
        if !self.terminals.contains_key(FOREGROUND_TERMINAL) {
            self.open_terminal(FOREGROUND_TERMINAL);
        }
        let Some(terminal) = self.terminals.get_mut(FOREGROUND_TERMINAL) else {
            return Outcome::default();
        };
        terminal.type_command(&line.text);
        let exit = poll_until(to_duration(STEP_TIMEOUT), || terminal.poll_exit_code());
        sleep(to_duration(BACKGROUND_OUTPUT_WAIT));
        let mut output = terminal.command_output();
        if exit.is_none() {
            output.stderr.extend_from_slice(b"[step timed out]\n");
            self.terminals.remove(FOREGROUND_TERMINAL);
        }
        let exit = exit.unwrap_or(124);
        Outcome { output, exit }
    }

    fn start(&mut self, name: &str, line: &Line) {
        self.terminals.remove(name);
        self.open_terminal(name);
        self.type_into(name, &line.text, true);
    }

    fn output(&self, name: &str) -> Output {
        let terminal = self.terminals.get(name);
        terminal.map(Terminal::command_output).unwrap_or_default()
    }

    fn finished(&self, name: &str) -> Option<i32> {
        self.terminals.get(name)?.exit_code
    }

    fn send_line(&mut self, name: &str, line: &str) {
        self.type_into(name, line, false);
    }

    fn end_input(&mut self, name: &str) {
        if let Some(terminal) = self.terminals.get_mut(name) {
            terminal.program.write_stdin(CTRL_D);
        }
    }

    fn signal(&mut self, name: &str, signal: Signal) {
        if let Some(terminal) = self.terminals.get_mut(name) {
            match signal {
                Signal::Interrupt => {
                    terminal.interrupted = true;
                    terminal.program.write_stdin(CTRL_C);
                }
                Signal::Terminate | Signal::Kill => terminal.program.kill(),
            }
        }
    }

    fn write_file(&mut self, name: &str, bytes: Vec<u8>) {
        self.cluster.write_file(name, bytes);
    }

    fn read_file(&self, name: &str) -> Option<Vec<u8>> {
        self.cluster.read_file(name)
    }

    fn advance(&mut self, time: Micros) {
        sleep(to_duration(time));
        for terminal in self.terminals.values_mut() {
            terminal.poll_exit_code();
        }
    }

    fn node(&mut self, member: usize, action: NodeAction) {
        self.cluster.node(member, action);
    }

    fn move_leader(&mut self, member: usize) -> Result<(), String> {
        self.cluster.move_leader(member)
    }

    fn await_leader(&mut self) -> Result<(), String> {
        self.cluster.await_leader()
    }

    fn set_links(&mut self, directions: &[(usize, usize)], is_cut: bool) -> Result<(), String> {
        self.cluster.set_links(directions, is_cut)
    }

    fn await_rejoin(&mut self) -> Result<(), String> {
        self.cluster.await_rejoin()
    }

    fn member_ids(&self) -> Vec<u64> {
        self.cluster.member_ids()
    }

    fn cluster_id(&self) -> u64 {
        self.cluster.cluster_id()
    }
}

impl Drop for BashPlayer {
    fn drop(&mut self) {
        self.terminals
            .values_mut()
            .for_each(|terminal| terminal.program.kill());
    }
}
