//! A sandbox process with its own network and PID namespaces, which records test cases one at a
//! time.
//!
//! The ports that every case expects are always free there, and no process started by a case
//! outlives the sandbox. Cases go in on standard input and transcripts come back on standard
//! output. Each message is a line with its length, followed by that many bytes.

use std::{
    env, fs,
    io::{self, BufRead, BufReader, Write},
    path::{Path, PathBuf},
    process::{Child, ChildStdin, ChildStdout, Command, ExitCode, Stdio},
};

use anyhow::{Context as _, Result, anyhow, bail};

use super::{bash_player::BashPlayer, real_cluster::RealCluster};
use proof::harness::recorded::{self, Action, Case};

/// The hidden subcommand with which this binary runs itself inside a sandbox.
pub(in crate::cli) const SANDBOX_SUBCOMMAND: &str = "record-inside";

/// The in-memory file system used for data directories, if it exists, because etcd would otherwise
/// wait for disk syncs.
const TMPFS_DIRECTORY: &str = "/dev/shm";

/// The parent process's handle to a sandbox.
pub(in crate::cli) struct Sandbox {
    process: Child,
    stdin: Option<ChildStdin>,
    stdout: BufReader<ChildStdout>,
    directory: PathBuf,
}

impl Sandbox {
    /// Starts a sandbox that uses the etcd binaries in `bin_directory`. `number` must be unique
    /// among the sandboxes of this process.
    ///
    /// # Errors
    /// Fails if the binaries are missing or the user may not create a network namespace.
    pub(in crate::cli) fn open(bin_directory: &str, number: usize) -> Result<Self> {
        let bin_directory =
            fs::canonicalize(bin_directory).with_context(|| bin_directory.to_owned())?;
        for name in ["etcd", "etcdctl"] {
            if !bin_directory.join(name).is_file() {
                bail!("{} does not contain {name}", bin_directory.display());
            }
        }
        let tmpfs = Path::new(TMPFS_DIRECTORY);
        let base = if tmpfs.is_dir() {
            tmpfs.to_owned()
        } else {
            env::temp_dir()
        };
        let directory = base.join(format!("etcdscope.{}.{number}", std::process::id()));
        let current_exe = env::current_exe()?;
        let mut process = Command::new("unshare")
            .args(["--net", "--pid", "--fork", "--kill-child", "--"])
            // A shell script's background jobs ignore `SIGINT`, and all children would inherit
            // that.
            .args(["env", "--default-signal=INT"])
            .arg(current_exe)
            .arg(SANDBOX_SUBCOMMAND)
            .args([&bin_directory, &directory])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .context("unshare")?;
        let (stdin, stdout) = (process.stdin.take(), process.stdout.take());
        let stdout = BufReader::new(stdout.expect("stdout is piped"));
        let mut sandbox = Self {
            process,
            stdin,
            stdout,
            directory,
        };
        match read_message(&mut sandbox.stdout) {
            Some(ready) if ready.is_empty() => Ok(sandbox),
            Some(message) => bail!(message),
            None => bail!("cannot create a network namespace. Run this as root"),
        }
    }

    /// Runs a test case and returns its transcript in the format of a golden file.
    ///
    /// # Errors
    /// Fails if the case is invalid or can't be run, or if the sandbox process has exited.
    pub(in crate::cli) fn record_case(&mut self, case: &str) -> Result<String> {
        let exited_error = || anyhow!("the sandbox process exited");
        let stdin = self.stdin.as_mut().ok_or_else(exited_error)?;
        write_message(stdin, case).map_err(|_| exited_error())?;
        let error_message = read_message(&mut self.stdout).ok_or_else(exited_error)?;
        let transcript = read_message(&mut self.stdout).ok_or_else(exited_error)?;
        if !error_message.is_empty() {
            bail!(error_message);
        }
        Ok(transcript)
    }
}

impl Drop for Sandbox {
    fn drop(&mut self) {
        // Closing its standard input makes the sandbox process exit.
        self.stdin = None;
        drop(self.process.wait());
        drop(fs::remove_dir_all(&self.directory));
    }
}

fn write_message(writer: &mut impl Write, text: &str) -> io::Result<()> {
    write!(writer, "{}\n{text}", text.len())?;
    writer.flush()
}

fn read_message(reader: &mut impl BufRead) -> Option<String> {
    let mut length = String::new();
    reader.read_line(&mut length).ok()?;
    let mut bytes = vec![0; length.trim().parse().ok()?];
    reader.read_exact(&mut bytes).ok()?;
    String::from_utf8(bytes).ok()
}

/// The entry point of the sandbox process. Records the cases that arrive on standard input until it
/// is closed.
pub(in crate::cli) fn run_inside_sandbox(bin_directory: &str, directory: &str) -> ExitCode {
    let (bin_directory, directory) = (Path::new(bin_directory), Path::new(directory));
    let (mut stdin, mut stdout) = (io::stdin().lock(), io::stdout().lock());
    let loopback = Command::new("ip")
        .args(["link", "set", "lo", "up"])
        .output();
    let error_message = match loopback {
        Ok(output) if output.status.success() => String::new(),
        Ok(output) => String::from_utf8_lossy(&output.stderr).into_owned(),
        Err(error) => format!("ip: {error}"),
    };
    let mut sent = write_message(&mut stdout, &error_message);
    while sent.is_ok() && error_message.is_empty() {
        let Some(case) = read_message(&mut stdin) else {
            break;
        };
        let (error_message, transcript) = match record_case(&case, bin_directory, directory) {
            Ok(transcript) => (String::new(), transcript),
            Err(error) => (format!("{error:#}"), String::new()),
        };
        sent = write_message(&mut stdout, &error_message)
            .and_then(|()| write_message(&mut stdout, &transcript));
    }
    drop(fs::remove_dir_all(directory));
    ExitCode::SUCCESS
}

fn record_case(text: &str, bin_directory: &Path, directory: &Path) -> Result<String> {
    let case = Case::parse(text).map_err(|problem| anyhow!("{problem}"))?;
    let shape = case.setup();
    if shape.world.is_some() {
        bail!("@world is not supported with a real cluster");
    }
    for step in &case.steps {
        if let Action::Run { text, .. } | Action::Start { text, .. } = &step.action
            && !shape.typed
            && let Some(program) = RealCluster::unsupported_command(text)
        {
            bail!(
                "line {}: {program} is not supported with a real shell",
                step.line
            );
        }
    }
    // The directory may not exist yet.
    drop(fs::remove_dir_all(directory));
    fs::create_dir_all(directory).with_context(|| directory.display().to_string())?;
    let real = RealCluster::new(bin_directory, directory, &shape, case.cuts_links())?;
    let blocks = if shape.typed {
        recorded::play(&case, BashPlayer::new(real)).map_err(anyhow::Error::msg)?
    } else {
        recorded::play(&case, real).map_err(anyhow::Error::msg)?
    };
    let mut transcript: String = blocks.iter().map(ToString::to_string).collect();
    // Blocks are separated by a blank line, but none follows the last block.
    transcript.pop();
    Ok(transcript)
}

#[cfg(test)]
mod tests {
    use super::{read_message, write_message};

    /// Messages arrive intact even if they are empty, contain newlines or look like a length
    /// prefix.
    #[test]
    fn length_prefixed_messages_round_trip() {
        let texts = ["", "a\nb\n", "12\n", "\u{952e}"];
        let mut wire = Vec::new();
        for text in texts {
            write_message(&mut wire, text).expect("writing to a Vec can't fail");
        }
        let mut wire = wire.as_slice();
        for text in texts {
            assert_eq!(read_message(&mut wire).as_deref(), Some(text));
        }
        assert_eq!(read_message(&mut wire), None);
    }
}
