//! The kinds of shell: how one is opened, and what a line of a Go shell starts.

use std::sync::Arc;

use super::{Refusal, commands, scene::Scene, view::ShellKind};
use ::shell::{GO_LINE, LEASE, grammar::Code};

/// Shells at once.
const SHELLS_MAX: usize = 64;

impl Scene {
    pub(super) fn open_shell(&mut self, name: &str, kind: ShellKind) -> Result<(), Refusal> {
        if name.trim().is_empty() {
            return Err(Refusal::EmptyName);
        }
        if self.place(name).is_some() {
            return Err(Refusal::ShellExists(name.to_owned()));
        }
        if self.shells.len() >= SHELLS_MAX {
            return Err(Refusal::TooManyShells(SHELLS_MAX));
        }
        let mut shell = self.new_shell(name);
        shell.kind = kind;
        self.shells.push(Arc::new(shell));
        Ok(())
    }

    /// A line of a Go shell: the world's words are the same there, all else is Go.
    pub(super) fn go_code(&self, place: usize, text: &str) -> Code {
        let words = |texts: &[&str]| texts.iter().map(|text| text.as_bytes().to_vec()).collect();
        if text.is_empty() || text.starts_with("//") {
            return Code::default();
        }
        if matches!(text, "?" | "help" | "help()") {
            return Code::of(
                words(&["printf", "%s", &forms::go_help()]),
                Vec::new(),
                None,
            );
        }
        if !matches!(commands::parse(text, &self.member_names()), Ok(None)) {
            let all: Vec<&str> = text.split_whitespace().collect();
            return Code::of(words(&all), Vec::new(), None);
        }
        let lease = self.shells[place].memory.get(LEASE);
        let lease = lease.map(|lease| (LEASE.to_owned(), lease.to_owned()));
        let line = vec![GO_LINE.to_vec(), text.as_bytes().to_vec()];
        Code::of(line, lease.into_iter().collect(), None)
    }
}
