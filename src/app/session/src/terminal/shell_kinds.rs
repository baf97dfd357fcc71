//! Opens shells of each kind, and turns the input of a Go shell into runnable code.

use std::sync::Arc;

use crate::{Refusal, commands, scene::Scene, view::ShellKind};
use ::shell::{GO_LINE, LEASE, grammar::Code};

/// The maximum number of shells that can be open at the same time.
const MAX_OPEN_SHELLS: usize = 64;

pub(super) fn is_go_help_command(text: &str) -> bool {
    matches!(text, "?" | "help" | "help()")
}

impl Scene {
    pub(crate) fn open_shell(&mut self, name: &str, kind: ShellKind) -> Result<(), Refusal> {
        if name.trim().is_empty() {
            return Err(Refusal::EmptyName);
        }
        if self.shell_index(name).is_some() {
            return Err(Refusal::ShellExists(name.to_owned()));
        }
        if self.shells.len() >= MAX_OPEN_SHELLS {
            return Err(Refusal::TooManyShells(MAX_OPEN_SHELLS));
        }
        let mut shell = self.new_shell(name);
        shell.kind = kind;
        self.shells.push(Arc::new(shell));
        Ok(())
    }

    /// Converts a line typed into a Go shell into runnable code. Help and `sim` commands work as in
    /// any shell, and everything else is treated as Go.
    pub(crate) fn parse_go_shell_line(&self, shell_index: usize, text: &str) -> Code {
        let to_argv = |texts: &[&str]| texts.iter().map(|text| text.as_bytes().to_vec()).collect();
        if text.is_empty() || text.starts_with("//") {
            return Code::default();
        }
        if is_go_help_command(text) {
            return Code::from_command(
                to_argv(&["printf", "%s", &forms::go_help()]),
                Vec::new(),
                None,
            );
        }
        if !matches!(commands::parse(text, &self.member_names()), Ok(None)) {
            let args: Vec<&str> = text.split_whitespace().collect();
            return Code::from_command(to_argv(&args), Vec::new(), None);
        }
        self.parse_go_line(shell_index, text)
    }

    /// Returns the code that runs `text` as the next Go fragment.
    pub(crate) fn parse_go_line(&self, shell_index: usize, text: &str) -> Code {
        let lease = self.shells[shell_index].memory.get(LEASE);
        let lease = lease.map(|lease| (LEASE.to_owned(), lease.to_owned()));
        let line = vec![GO_LINE.to_vec(), text.as_bytes().to_vec()];
        Code::from_command(line, lease.into_iter().collect(), None)
    }
}
