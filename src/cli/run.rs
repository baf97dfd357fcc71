//! `etcdscope run`: runs commands on a simulated member whose files come from a real directory.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::ExitCode,
};

use anyhow::{Context as _, Result, bail};

use super::{
    exit_code, invalid_input,
    new_file::{self, Readers},
    output,
    repl::clean_line,
    text::{self, TextLines},
};
use session::{Input, LineBudget, Refusal, Report, SCRIPT_SHELL, Session};
use shell::grammar::is_incomplete_script;
use sim::Config;
use units::{DEFAULT_WORKING_DIR, Entry, FILES_BYTES_MAX, FileError, Micros, excerpt};

/// Run commands against a simulated member, using files in a local directory
///
/// Use this subcommand to exchange snapshots with a real etcd. It copies the files in DIR into the
/// simulator, runs standard input as a shell script, then copies the files back. If the script
/// deletes a file, etcdscope keeps it in DIR and prints its name. A snapshot or other binary file
/// is never overwritten: its new contents go to `NAME.1`, and the exit code is 1. Execution stops at `exit`, at a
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
    session.keep_running_past_limits();
    let mut loaded = Vec::new();
    load(&mut session, directory, directory, &mut loaded)?;
    let script = text::read_limited(io::stdin(), text::MAX_TEXT_BYTES).context("standard input")?;
    let mut input = TextLines::new(&script[..]);
    let lines: Result<Vec<String>> = input.by_ref().collect();
    input.warn_if_empty();
    let outcome = run_lines(&mut session, &lines?);
    // Save before returning an error, so that a timeout does not lose the files written so far.
    let has_conflict = save(&session, directory)?;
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
    outcome.map(|worst| worst.max(has_conflict.into()))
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

/// Copies the session's working directory into a real directory. Returns whether a file had to be
/// saved under another name.
fn save(session: &Session, directory: &Path) -> Result<bool> {
    let working = format!("{DEFAULT_WORKING_DIR}/");
    let mut has_conflict = false;
    for (at, entry) in session.files().iter() {
        let at = String::from_utf8_lossy(at);
        let Some(name) = at.strip_prefix(&working) else {
            continue;
        };
        let path = directory.join(name);
        let saved = match entry {
            Entry::Folder => fs::create_dir_all(&path).map(|()| None),
            // A copy of a snapshot is as private as the snapshot.
            Entry::File(bytes)
                if session.files().mode(at.as_bytes()) == Ok(0o600) || !is_text(bytes) =>
            {
                save_file(&path, bytes, Readers::Owner)
            }
            Entry::File(bytes) => save_file(&path, bytes, Readers::Default),
        };
        if let Some(other) = saved.with_context(|| path.display().to_string())? {
            has_conflict = true;
            output::error(format_args!(
                "{} was not overwritten. Its new contents are in {}",
                path.display(),
                other.display()
            ));
        }
    }
    Ok(has_conflict)
}

/// Snapshots, WAL files and archives are not text.
fn is_text(bytes: &[u8]) -> bool {
    !bytes.contains(&0) && str::from_utf8(bytes).is_ok()
}

/// Replaces only a text file. Returns the path that was used instead, if `path` is another file.
fn save_file(path: &Path, bytes: &[u8], readers: Readers) -> io::Result<Option<PathBuf>> {
    match fs::read(path) {
        Ok(old) if old == bytes => return Ok(None),
        Ok(old) if !is_text(&old) => {
            let mut numbered =
                (1..u32::MAX).map(|number| path.with_added_extension(number.to_string()));
            let other = numbered.find(|other| !other.exists());
            let other = other.ok_or(io::ErrorKind::AlreadyExists)?;
            return new_file::write(&other, bytes, readers).map(|()| Some(other));
        }
        Ok(_) => fs::write(path, "")?,
        Err(_) => {}
    }
    new_file::write(path, bytes, readers).map(|()| None)
}
