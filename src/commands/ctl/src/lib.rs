//! etcdctl and etcdutl: words to requests, responses to text.
//!
//! In come the words of a line and events ([`job`]); out come effects: calls, streams, text, an
//! exit code. What etcdctl 3.5.1 prints, to which stream and with which code, is the specification.
//! The commands stand in `table/*.txt`, with their flags and help, each family's work in `verbs`,
//! its text in `print`. `concurrency` and `client` are what etcd's Go client does for any
//! program. This room must not know a cluster, a clock, a screen, nor the shell that starts it.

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
pub mod manner;
mod note;
pub mod print;
pub mod table;
pub mod tree;
mod verbs;

pub use certificates::CERTIFICATES;
pub use context::TLS;
pub use flags::Live;
pub use note::Note;
use table::Program;
pub use verbs::{Machine, run_words};

use units::Release;

/// The words a command of etcdctl may begin with, in the order in which etcdctl registers them.
pub fn commands() -> impl Iterator<Item = &'static str> {
    tree::names()
}

/// The program that a line names, with a path or without, and the words for it. A line that names
/// none is etcdctl's.
pub fn program(release: Release, words: &[Vec<u8>]) -> (&'static Program, &[Vec<u8>]) {
    let (ctl, utl) = (Program::ctl(release), Program::utl(release));
    let named = |word: &[u8], program: &Program| {
        word.rsplit(|byte| *byte == b'/').next() == Some(program.name.as_bytes())
    };
    match words.split_first() {
        Some((word, rest)) if named(word, ctl) => (ctl, rest),
        Some((word, rest)) if named(word, utl) => (utl, rest),
        _ => (ctl, words),
    }
}
