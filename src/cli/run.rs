//! `etcdscope run`: runs commands on a simulated member whose files come from a real directory.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::ExitCode,
};

use anyhow::{Context as _, Result, bail};

use super::{
    exit_code, invalid_input, output,
    repl::clean_line,
    text::{self, TextLines},
};
use crate::{
    session::{Input, LineBudget, Refusal, Report, SCRIPT_SHELL, Session},
    shell::grammar::is_incomplete_script,
    sim::Config,
    units::{DEFAULT_WORKING_DIR, Entry, FILES_BYTES_MAX, FileError, Micros, excerpt},
};

/// Run commands against a simulated member, using files in a local directory
///
/// Use this subcommand to exchange snapshots with a real etcd. It copies the files in DIR into the
/// simulator, runs standard input as a shell script, then copies the files back. If the script
/// deletes a file, etcdscope keeps it in DIR and prints its name. Execution stops at `exit`, at a
/// syntax error, or when a command fails under `set -e`. The exit code is 1 if any top-level line
/// ends with a nonzero status.
///
/// Each line may run for a simulated day or over a million commands, and a whole loop counts as
/// one line. A watch or keep-alive may run for 90 simulated seconds. If a line takes longer,
/// execution stops, the files are still copied back, and the exit code is 2.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Create a snapshot in the directory `data`
  echo 'etcdctl put a 1 && etcdctl snapshot save s.db' | etcdscope run data")]
pub(super) struct Args {
    /// The directory that becomes the shell's working directory
    dir: PathBuf,
}

pub(super) fn run(args: &Args) -> ExitCode {
    match run_commands(&args.dir) {
        Ok(worst) => exit_code(worst == 0),
        Err(error) => invalid_input(error),
    }
}

/// Runs standard input on a copy of the directory, and returns the highest exit code of any
/// command.
fn run_commands(directory: &Path) -> Result<i32> {
    let mut session = Session::with_ready_cluster(Config::default_node());
    let mut loaded = Vec::new();
    load(&mut session, directory, directory, &mut loaded)?;
    let script = text::read_limited(io::stdin(), text::MAX_TEXT_BYTES).context("standard input")?;
    let mut input = TextLines::new(&script[..]);
    let lines: Result<Vec<String>> = input.by_ref().collect();
    input.warn_if_empty();
    let outcome = run_lines(&mut session, &lines?);
    // Save before returning an error, so that a timeout does not lose the files written so far.
    save(&session, directory)?;
    for name in loaded {
        if session
            .files()
            .read(format!("{DEFAULT_WORKING_DIR}/{name}").as_bytes())
            == Err(FileError::NotFound)
        {
            let path = directory.join(name);
            output::errln!(
                "note: the script deleted or renamed {}, but it was kept",
                path.display()
            );
        }
    }
    outcome
}

/// Returns the highest exit code of any command.
fn run_lines(session: &mut Session, lines: &[String]) -> Result<i32> {
    let (mut worst, mut command) = (0, String::new());
    for line in lines {
        command.push_str(&clean_line(line, &command));
        if is_incomplete_script(&command) {
            command.push('\n');
            continue;
        }
        let command = std::mem::take(&mut command);
        worst = worst.max(print_report(&run_command(session, &command)?));
        if session.has_shell_exited(SCRIPT_SHELL)
            || session.last_rejected_command(SCRIPT_SHELL).is_some()
        {
            return Ok(worst);
        }
    }
    if !command.is_empty() {
        bail!(Refusal::OpenHereDocument);
    }
    // Exiting runs the EXIT trap and closes pipes. `set -x` must not show a line that nobody wrote.
    let mut report = run_command(session, "exit")?;
    if let Some(rest) = report.stderr.strip_prefix(b"+ exit\n") {
        report.stderr = rest.to_vec();
    }
    Ok(worst.max(print_report(&report)))
}

/// Prints the output of a finished command, and returns its exit code.
fn print_report(report: &Report) -> i32 {
    output::stdout(&report.stdout);
    output::stderr(&report.stderr);
    report.exit.unwrap_or_default()
}

fn run_command(session: &mut Session, line: &str) -> Result<Report> {
    let ticket = session.exec(SCRIPT_SHELL, line, None)?;
    let mut budget = LineBudget::new(session, &ticket);
    loop {
        match budget.check(session, &ticket) {
            Ok(true) => session.advance(time_to_next_event(session)),
            Ok(false) => return Ok(session.exec_poll(&ticket)),
            Err(limit) => bail!("`{}` {limit}", excerpt(line)),
        }
    }
}

/// Returns the time until the next event, rounded up to a multiple of 10 ms.
fn time_to_next_event(session: &Session) -> Micros {
    let next = session.next_event_time().unwrap_or_default();
    Micros(next.since(session.now()).0.max(1).next_multiple_of(10_000))
}

/// Copies a directory tree into the session, and adds each file's relative path to `loaded`.
fn load(
    session: &mut Session,
    root: &Path,
    directory: &Path,
    loaded: &mut Vec<String>,
) -> Result<()> {
    let directory_name = || directory.display().to_string();
    for entry in fs::read_dir(directory).with_context(directory_name)? {
        let path = entry.with_context(directory_name)?.path();
        if path.is_dir() {
            load(session, root, &path, loaded)?;
            continue;
        }
        let bytes = text::read_bytes(&path, FILES_BYTES_MAX as u64)
            .with_context(|| path.display().to_string())?
            .into();
        let name = path.strip_prefix(root).unwrap_or(&path);
        let path = name.to_string_lossy().into_owned();
        loaded.push(path.clone());
        session.apply_input(Input::File { path, bytes })?;
    }
    Ok(())
}

/// Copies the session's working directory into a real directory.
fn save(session: &Session, directory: &Path) -> Result<()> {
    let working = format!("{DEFAULT_WORKING_DIR}/");
    for (at, entry) in session.files().iter() {
        let at = String::from_utf8_lossy(at);
        let Some(name) = at.strip_prefix(&working) else {
            continue;
        };
        let path: PathBuf = directory.join(name);
        let done = match entry {
            Entry::Folder => fs::create_dir_all(&path),
            Entry::File(bytes) => fs::write(&path, bytes),
        };
        done.with_context(|| path.display().to_string())?;
        // A snapshot must not become readable by other users.
        #[cfg(unix)]
        if session.files().mode(at.as_bytes()) == Ok(0o600) {
            let private = std::os::unix::fs::PermissionsExt::from_mode(0o600);
            fs::set_permissions(&path, private).with_context(|| path.display().to_string())?;
        }
    }
    Ok(())
}
