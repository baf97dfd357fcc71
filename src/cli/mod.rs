//! The `etcdscope` command-line tool. Arguments, files and printing are handled here, so that the
//! crates below stay pure.
//!
//! Each subcommand has a module with its clap arguments and a `run` function. The doc comments on
//! the arguments are the `--help` text, and `docs/cli.md` is generated from them.

mod args;
mod bench;
mod check;
pub mod db;
mod export;
pub mod faithful;
mod fuzz;
mod go;
pub mod goldens;
mod hash;
pub mod lesson;
mod linear;
mod new_file;
mod output;
mod play;
mod record;
mod repl;
mod replay;
mod run;
mod scenarios;
mod serve;
mod sessions;
mod sheet;
mod text;
mod visits;

use std::process::ExitCode;

pub use args::command;
use args::{Command, MaintainerCommand, UserCommand};
use clap::{FromArgMatches as _, error::ErrorKind};

/// The exit code for invalid arguments and for input that cannot be read.
const USAGE_ERROR: u8 = 2;

/// Runs the command line of this process and returns its exit code.
pub fn main() -> ExitCode {
    let parsed = command().try_get_matches();
    let code = match parsed.and_then(|matches| Command::from_arg_matches(&matches)) {
        Ok(Command::User(command)) => run_user_command(command),
        Ok(Command::Maintainer(command)) => run_maintainer_command(command),
        Err(error) => report_usage_error(&error),
    };
    output::finish(code)
}

fn run_user_command(command: UserCommand) -> ExitCode {
    match command {
        UserCommand::Repl(args) => repl::run(&args),
        UserCommand::Serve(_) => serve::run(),
        UserCommand::Db(args) => db::run(&args),
        UserCommand::Check(args) => check::run(&args),
        UserCommand::Go(command) => go::run(&command),
        UserCommand::Export(args) => export::run(&args),
        UserCommand::Lesson(args) => lesson::run(&args),
        UserCommand::Sheet(args) => sheet::run(&args),
        UserCommand::Run(args) => run::run(&args),
        UserCommand::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut self::command(), "etcdscope", &mut script);
            output::stdout(&script);
            ExitCode::SUCCESS
        }
    }
}

fn run_maintainer_command(command: MaintainerCommand) -> ExitCode {
    match command {
        MaintainerCommand::Replay(args) => replay::run(&args),
        MaintainerCommand::Record(args) => record::run(&args),
        MaintainerCommand::RecordInside {
            programs,
            directory,
        } => record::run_inside_sandbox(&programs, &directory),
        MaintainerCommand::Sessions(args) => sessions::run(args),
        MaintainerCommand::Compatibility(args) => faithful::run(&args),
        MaintainerCommand::RaftScenarios(args) => scenarios::run(&args),
        MaintainerCommand::Fuzz(args) => fuzz::run(&args),
        MaintainerCommand::Play(args) => play::run(&args),
        MaintainerCommand::Hash(args) => hash::run(&args),
        MaintainerCommand::TimeTravel(args) => visits::run(&args),
        MaintainerCommand::Linearizability(args) => linear::run(&args),
        MaintainerCommand::Bench(args) => bench::run(&args),
    }
}

/// Prints a usage error, or the output of `--help` or `--version`, which clap reports as errors.
fn report_usage_error(error: &clap::Error) -> ExitCode {
    // Printing fails only if nobody is reading.
    drop(error.print());
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => ExitCode::SUCCESS,
        _ => ExitCode::from(USAGE_ERROR),
    }
}

fn exit_code(succeeded: bool) -> ExitCode {
    match succeeded {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    }
}

/// Prints `error` and returns exit code 1.
fn failure(error: impl std::fmt::Display) -> ExitCode {
    output::error(error);
    ExitCode::FAILURE
}

/// Prints `error` and returns exit code 2.
fn invalid_input(error: impl std::fmt::Display) -> ExitCode {
    output::error(error);
    ExitCode::from(USAGE_ERROR)
}
