//! `etcdscope go run`: runs a Go program against a new simulated cluster.

use std::{
    io::{self, BufRead as _, IsTerminal as _},
    path::Path,
    process::ExitCode,
    sync::mpsc::{self, Receiver, RecvTimeoutError},
    thread,
    time::Duration,
};

use anyhow::{Context as _, Error, Result};

use super::{invalid_input, output, text};
use goprogram::require_utf8;
use session::{FIRST_SHELL, Input, Session, Status, view::Waiting};
use sim::Config;
use units::Micros;

/// The exit code that a shell reports for a program killed by SIGPIPE.
const BROKEN_PIPE: i32 = 141;

/// The simulated time between two polls of the program.
const STEP_MS: u64 = 10;

/// After this much simulated time without output, the CLI prints what the program is waiting for.
const SILENCE_LIMIT: Micros = Micros::from_secs(120);

/// Run a Go program that uses clientv3 against a simulated cluster
///
/// The program is interpreted, so Go does not have to be installed.
#[derive(clap::Subcommand)]
#[command(after_help = "\
Examples:
  # Run a program and pass it an argument
  etcdscope go run main.go --verbose")]
pub(super) enum Command {
    /// Run a single-file program on a new three-member cluster, and exit with 1 if it fails
    Run {
        /// The source file, followed by the program's own arguments
        #[arg(value_names = ["FILE", "ARG"], num_args = 1.., required = true)]
        #[arg(trailing_var_arg = true)]
        program: Vec<String>,
    },
}

pub(super) fn run(Command::Run { program }: &Command) -> ExitCode {
    let (file, arguments) = program.split_first().expect("clap requires a file");
    match run_program(file, arguments) {
        Ok(code) => ExitCode::from(u8::try_from(code).unwrap_or(u8::MAX)),
        Err(error) => invalid_input(error),
    }
}

fn run_program(file: &str, arguments: &[String]) -> Result<i32> {
    let text = text::read_file(file).with_context(|| file.to_owned())?;
    let bytes = text.into_bytes().into();
    let name = Path::new(file).file_name().unwrap_or_default();
    let path = name.to_string_lossy().into_owned();
    let quoted = |word: &str| format!(" '{}'", word.replace('\'', r"'\''"));
    let arguments: String = arguments.iter().map(|word| quoted(word)).collect();
    let line = format!("go run{}{arguments}", quoted(&path));
    let mut session = Session::with_ready_cluster(Config::tutorial());
    session.keep_running_past_limits();
    session.apply_input(Input::File { path, bytes })?;
    let ticket = session.exec(FIRST_SHELL, &line, None)?;
    let (mut out, mut err) = (0, 0);
    let (mut stdin, mut active_at, mut has_explained) = (None, session.now(), false);
    loop {
        let report = session.exec_poll(&ticket);
        output::stdout(report.stdout.get(out..).unwrap_or_default());
        output::stderr(report.stderr.get(err..).unwrap_or_default());
        if (out, err) != (report.stdout.len(), report.stderr.len())
            || report.status == Status::Reading
        {
            active_at = session.now();
        }
        (out, err) = (report.stdout.len(), report.stderr.len());
        if let Some(code) = report.exit {
            return Ok(code);
        }
        if output::is_closed() {
            return Ok(BROKEN_PIPE);
        }
        if !has_explained && session.now().since(active_at) > SILENCE_LIMIT {
            output::stderr(format!(
                "note: {} Press Ctrl-C to stop it.\n",
                explain_silence(&session, report.status)
            ));
            has_explained = true;
        }
        if report.status == Status::Reading
            && let Some(input) = stdin.get_or_insert_with(Stdin::open).next_input()?
        {
            session.apply_input(input)?;
        }
        session.advance(Micros::from_ms(STEP_MS));
    }
}

fn explain_silence(session: &Session, status: Status) -> String {
    let waiting = session.shells().into_iter().find_map(|shell| shell.waiting);
    match waiting.filter(Waiting::is_stuck) {
        Some(reason) => format!("the program is waiting. {reason}"),
        None if status == Status::Holding => {
            "the program is waiting for a watch event or a signal, and it is this cluster's only client.".to_owned()
        }
        None => format!(
            "the program has printed nothing for {} simulated seconds. It is still running, as this cluster's only client.",
            SILENCE_LIMIT.as_secs()
        ),
    }
}

/// Reads a line of standard input, or returns `None` at the end.
fn read_line() -> Result<Option<String>> {
    let mut line = Vec::new();
    if io::stdin().lock().read_until(b'\n', &mut line)? == 0 {
        return Ok(None);
    }
    Ok(Some(require_utf8(&line).map_err(Error::msg)?.to_owned()))
}

/// Standard input, read on a thread so that the program's other goroutines keep running.
struct Stdin {
    lines: Receiver<Result<String>>,
    is_interactive: bool,
}

impl Stdin {
    fn open() -> Self {
        let (sender, lines) = mpsc::sync_channel(0);
        thread::spawn(move || {
            let mut lines = std::iter::from_fn(|| read_line().transpose());
            lines.try_for_each(|line| sender.send(line))
        });
        Self {
            lines,
            is_interactive: io::stdin().is_terminal(),
        }
    }

    /// Returns the next line or the end of input, or `None` if it has not arrived yet.
    ///
    /// Simulated time stands still for a file or a fast pipe, which keeps the run repeatable. For any other
    /// input, it follows real time.
    fn next_input(&mut self) -> Result<Option<Input>> {
        let timeout = Duration::from_millis(if self.is_interactive { STEP_MS } else { 1_000 });
        let shell = FIRST_SHELL.to_owned();
        Ok(match self.lines.recv_timeout(timeout) {
            Ok(line) => Some(Input::Stdin {
                shell,
                text: line.context("standard input")?,
            }),
            Err(RecvTimeoutError::Disconnected) => Some(Input::EndOfInput { shell }),
            Err(RecvTimeoutError::Timeout) => {
                self.is_interactive = true;
                None
            }
        })
    }
}
