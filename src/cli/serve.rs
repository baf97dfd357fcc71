//! `etcdscope serve`: starts `etcdscope-serve`. The server is a separate binary, so that the rest
//! of the tool builds without its network dependencies.

// Both binaries compile the same definition, so help and completions work without the server.
#[path = "../serve/src/args.rs"]
mod server_args;

use std::{env, io::ErrorKind, process::Command, process::ExitCode};

pub(super) use server_args::Args;

use super::failure;

const PROGRAM: &str = "etcdscope-serve";

/// Passes this process's arguments to the server. It is looked up next to this binary first, and
/// then in `PATH`.
pub(super) fn run() -> ExitCode {
    let sibling = env::current_exe().map(|own| own.with_file_name(PROGRAM));
    let sibling = sibling.ok().filter(|program| program.exists());
    let mut command = Command::new(sibling.unwrap_or_else(|| PROGRAM.into()));
    match exec(command.args(env::args_os().skip(2))) {
        Ok(code) => code,
        Err(error) if error.kind() == ErrorKind::NotFound => failure(format_args!(
            "`serve` needs the {PROGRAM} binary, which is not installed. In a clone of the \
             repository, run:\n  scripts/install"
        )),
        Err(error) => failure(format_args!("{PROGRAM}: {error}")),
    }
}

/// Replaces this process, so that signals reach the server.
#[cfg(unix)]
fn exec(command: &mut Command) -> std::io::Result<ExitCode> {
    use std::os::unix::process::CommandExt as _;
    Err(command.exec())
}

#[cfg(not(unix))]
fn exec(command: &mut Command) -> std::io::Result<ExitCode> {
    let status = command.status()?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.unwrap_or(1)))
}
