//! etcdctl and etcdutl: turns command-line arguments into requests, and responses into text.
//!
//! A command receives its arguments and events ([`job`]) and produces effects: calls, streams,
//! output and an exit code. The specification is the real etcdctl of the simulated release (3.5.1
//! or 3.7.4): its output, the stream it prints to and its exit code.
//!
//! `table/*.txt` defines the commands with their flags and help, `verbs` implements them, and
//! `print` formats their output. `concurrency` and `client` model the parts of etcd's Go client
//! library that any program gets.
//!
//! This crate must not depend on a cluster, a clock, a user interface or the shell that starts it.

mod balancer;
mod certificates;
pub mod client;
pub mod concurrency;
pub mod context;
pub mod flags;
pub mod globals;
mod help;
pub(crate) mod input;
pub mod job;
pub mod login;
mod note;
pub mod print;
pub mod quirks;
pub mod table;
pub mod tree;
mod verbs;

pub use balancer::shuffle_endpoints;
pub use certificates::TLS_FILE_FLAGS;
pub use context::TLS_SCHEME;
pub use flags::CompletionKind;
pub use note::Note;
use table::Program;
pub use verbs::{CommandState, start_command};

use units::Release;

/// Returns the names of etcdctl's top-level commands, in the order in which etcdctl registers them.
pub fn command_names() -> impl Iterator<Item = &'static str> {
    tree::top_level_command_names()
}

/// Whether a word runs as a subcommand without `etcdctl` in front. etcdctl accepts any unambiguous prefix of
/// a name, but only `compact` is common enough not to be taken for another program.
pub fn is_bare_command(word: &str) -> bool {
    word == "compact" || command_names().any(|command| command == word)
}

/// Returns the program (etcdctl or etcdutl) that the first argument names, with or without a path,
/// and the remaining arguments. If the first argument names neither program, returns etcdctl and
/// all of `args`.
pub fn resolve_program(release: Release, args: &[Vec<u8>]) -> (&'static Program, &[Vec<u8>]) {
    let (ctl, utl) = (Program::ctl(release), Program::utl(release));
    let names_program = |arg: &[u8], program: &Program| {
        arg.rsplit(|byte| *byte == b'/').next() == Some(program.name.as_bytes())
    };
    match args.split_first() {
        Some((arg, rest)) if names_program(arg, ctl) => (ctl, rest),
        Some((arg, rest)) if names_program(arg, utl) => (utl, rest),
        _ => (ctl, args),
    }
}
