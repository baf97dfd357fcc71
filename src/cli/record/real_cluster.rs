//! Runs test cases against real etcd binaries, in a temporary directory that lasts for one case.

use std::{
    collections::BTreeMap,
    ffi::OsStr,
    fs,
    os::unix::ffi::OsStrExt,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use anyhow::Context as _;

use super::{
    members::MemberProcesses,
    process::{CapturedProcess, poll_until, sleep},
};
use ctl::job::Signal;
use proof::harness::recorded::{
    CaseSetup, Line, NodeAction, Outcome, Output, Player, ROOT_USER_FLAG, STEP_TIMEOUT,
};
use units::Micros;

/// The time allowed for a new watch to be registered on a member.
pub(super) const WATCH_REGISTRATION_TIMEOUT: Duration = Duration::from_secs(3);

/// The time to wait for a process to exit after a signal. Later steps notice a slower exit.
const EXIT_WAIT_AFTER_SIGNAL: Duration = Duration::from_millis(10);

/// The commands that are looked up in `PATH`. All others are run from the directory of etcd
/// binaries.
const SYSTEM_COMMANDS: [&str; 8] = ["curl", "cp", "truncate", "cat", "ls", "test", "echo", "dd"];

/// A real etcd cluster and the client processes that a test case runs against it.
pub(super) struct RealCluster {
    /// The directory that contains the etcd binaries.
    bin_directory: PathBuf,
    /// The working directory of the commands.
    directory: PathBuf,
    members: MemberProcesses,
    background: BTreeMap<String, CapturedProcess>,
    cluster_id: u64,
    member_ids: Vec<u64>,
}

impl RealCluster {
    /// Starts a cluster of this shape in an empty directory, waits until it is healthy, and makes
    /// the first member the leader. Links can be cut only if `cuts_links` is set.
    pub(super) fn new(
        bin_directory: &Path,
        directory: &Path,
        shape: &CaseSetup,
        cuts_links: bool,
    ) -> anyhow::Result<Self> {
        let members =
            MemberProcesses::start(bin_directory.join("etcd"), directory, shape, cuts_links)?;
        let (cluster_id, member_ids) = members
            .fetch_ids()
            .context("cannot read the members' IDs")?;
        let mut real = Self {
            bin_directory: bin_directory.to_owned(),
            directory: directory.to_owned(),
            members,
            background: BTreeMap::new(),
            cluster_id,
            member_ids,
        };
        real.move_leader(1).map_err(anyhow::Error::msg)?;
        Ok(real)
    }

    /// Returns the program name of a command line if the recorder can't run that program.
    pub(super) fn unsupported_command(text: &str) -> Option<&str> {
        let program = text.split_whitespace().next().unwrap_or_default();
        let is_supported =
            ["etcdctl", "etcdutl"].contains(&program) || SYSTEM_COMMANDS.contains(&program);
        (!is_supported).then_some(program)
    }

    fn build_command(&self, line: &Line) -> Command {
        let argv: Vec<&OsStr> = line
            .words
            .iter()
            .map(|arg| OsStr::from_bytes(arg))
            .collect();
        let (program, arguments) = argv
            .split_first()
            .expect("a command line has a program name");
        let is_system = SYSTEM_COMMANDS.iter().any(|is_system| program == is_system);
        let program = if is_system {
            PathBuf::from(program)
        } else {
            self.bin_directory.join(program)
        };
        let mut command = self.isolated_command(program);
        let variables = line.environment.iter();
        command
            .args(arguments)
            .envs(variables.map(|(name, value)| (name, value)));
        command
    }

    /// Creates a `Command` that runs in the case's directory and inherits only `PATH` from this
    /// process's environment.
    pub(super) fn isolated_command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command
            .current_dir(&self.directory)
            .env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap_or_default())
            .env("HOME", &self.directory)
            .env("LC_ALL", "C.UTF-8")
            // This saves starting and stopping a thread in each of thousands of commands.
            .env("GOMAXPROCS", "1");
        command
    }

    /// Returns the directory that contains the etcd binaries.
    pub(super) fn bin_directory(&self) -> &Path {
        &self.bin_directory
    }

    /// Returns the total number of watchers on all live members.
    pub(super) fn watcher_count(&self) -> u64 {
        self.members.watcher_count()
    }

    /// Returns the base path of the files that hold a process's input and output. They are
    /// dotfiles, so that `ls` in a case doesn't list them.
    pub(super) fn io_base_path(&self, name: &str) -> PathBuf {
        self.directory.join(format!(".{name}"))
    }

    /// Waits until there are more than `before` watchers, the named background process exits, or
    /// the wait times out.
    fn wait_for_new_watcher(&mut self, name: &str, before: u64) {
        poll_until(WATCH_REGISTRATION_TIMEOUT, || {
            let ended = self.background.get_mut(name)?.exit_code().is_some();
            (ended || self.members.watcher_count() > before).then_some(())
        });
    }
}

fn spawn_failure_outcome(program: &Path, error: &std::io::Error) -> Outcome {
    let stderr = format!("{}: {error}\n", program.display()).into_bytes();
    Outcome {
        output: Output {
            stderr,
            ..Output::default()
        },
        exit: 127,
    }
}

pub(super) const fn to_duration(time: Micros) -> Duration {
    Duration::from_micros(time.0)
}

impl Player for RealCluster {
    fn run(&mut self, line: &Line) -> Outcome {
        let mut command = self.build_command(line);
        let mut program = match CapturedProcess::spawn_with_input(
            &mut command,
            &self.io_base_path("run"),
            &line.stdin,
        ) {
            Ok(program) => program,
            Err(error) => return spawn_failure_outcome(Path::new(command.get_program()), &error),
        };
        let exit = poll_until(to_duration(STEP_TIMEOUT), || program.exit_code());
        if exit.is_none() {
            program.kill();
        }
        let mut output = program.output();
        if exit.is_none() {
            output.stderr.extend_from_slice(b"[step timed out]\n");
        }
        let exit = exit.unwrap_or(124);
        Outcome { output, exit }
    }

    fn start(&mut self, name: &str, line: &Line) {
        let is_watch = |arg: &Vec<u8>| arg == b"watch" || arg.ends_with(b"/v3/watch");
        let watch = line.words.iter().any(is_watch);
        let before = if watch {
            self.members.watcher_count()
        } else {
            0
        };
        let mut command = self.build_command(line);
        let started =
            CapturedProcess::spawn(command.stdin(Stdio::piped()), &self.io_base_path(name));
        // If the process can't start, the case fails at the step that waits for its exit.
        let Ok(mut program) = started else { return };
        program.write_stdin(&line.stdin);
        self.background.insert(name.to_owned(), program);
        if watch {
            self.wait_for_new_watcher(name, before);
        }
    }

    fn output(&self, name: &str) -> Output {
        let program = self.background.get(name);
        program.map(CapturedProcess::output).unwrap_or_default()
    }

    fn finished(&self, name: &str) -> Option<i32> {
        self.background.get(name)?.cached_exit_code()
    }

    fn send_line(&mut self, name: &str, line: &str) {
        let watch = line.starts_with("watch");
        let before = if watch {
            self.members.watcher_count()
        } else {
            0
        };
        if let Some(program) = self.background.get_mut(name) {
            program.write_stdin(format!("{line}\n").as_bytes());
        }
        if watch {
            self.wait_for_new_watcher(name, before);
        }
    }

    fn end_input(&mut self, name: &str) {
        if let Some(program) = self.background.get_mut(name) {
            program.close_stdin();
        }
    }

    fn signal(&mut self, name: &str, signal: Signal) {
        if let Some(program) = self.background.get_mut(name) {
            program.signal(signal);
            poll_until(EXIT_WAIT_AFTER_SIGNAL, || program.exit_code());
        }
    }

    fn write_file(&mut self, name: &str, bytes: Vec<u8>) {
        // If this fails, the step that needs the file reports it as missing.
        drop(fs::write(self.directory.join(name), bytes));
    }

    fn read_file(&self, name: &str) -> Option<Vec<u8>> {
        fs::read(self.directory.join(name)).ok()
    }

    fn advance(&mut self, time: Micros) {
        sleep(to_duration(time));
        for program in self.background.values_mut() {
            program.exit_code();
        }
    }

    fn node(&mut self, member: usize, action: NodeAction) {
        self.members.apply_action(member - 1, action);
    }

    /// Runs `etcdctl move-leader` unless the member is already the leader.
    fn move_leader(&mut self, member: usize) -> Result<(), String> {
        let target = member - 1;
        let no_member = || format!("there is no member {member}");
        let id = format!("{:x}", self.member_ids.get(target).ok_or_else(no_member)?);
        let mut requested_from = None;
        let moved = self.members.wait_for_leader(|leader| {
            if leader != target && requested_from != Some(leader) {
                let endpoint = format!("--endpoints={}", MemberProcesses::client_endpoint(leader));
                let try_move = |user: &[&str]| {
                    let mut command = Command::new(self.bin_directory.join("etcdctl"));
                    command.args([&endpoint, "move-leader", &id]).args(user);
                    let result = command.env("ETCDCTL_API", "3").output();
                    result.is_ok_and(|output| output.status.success())
                };
                // If the command is rejected, the leader stays the same and the next poll retries.
                requested_from = (try_move(&[]) || try_move(&[ROOT_USER_FLAG])).then_some(leader);
            }
            leader == target
        });
        moved
            .then_some(())
            .ok_or_else(|| format!("member {member} did not become the leader"))
    }

    fn await_leader(&mut self) -> Result<(), String> {
        let agreed = self.members.wait_for_leader(|_| true);
        agreed
            .then_some(())
            .ok_or_else(|| "the live members do not agree on a leader".to_owned())
    }

    fn set_links(&mut self, directions: &[(usize, usize)], is_cut: bool) -> Result<(), String> {
        let indexes = directions.iter().map(|(from, to)| (from - 1, to - 1));
        self.members
            .set_links(indexes, is_cut)
            .map_err(|error| format!("{error:#}"))
    }

    fn await_rejoin(&mut self) -> Result<(), String> {
        let rejoined = self.members.wait_until_rejoined();
        rejoined
            .then_some(())
            .ok_or_else(|| "the live members did not catch up with a leader".to_owned())
    }

    fn member_ids(&self) -> Vec<u64> {
        self.member_ids.clone()
    }

    fn cluster_id(&self) -> u64 {
        self.cluster_id
    }
}

impl Drop for RealCluster {
    fn drop(&mut self) {
        self.background.values_mut().for_each(CapturedProcess::kill);
    }
}
