//! The `trap` builtin, and the execution of traps on signals, on errors (`ERR`) and at exit
//! (`EXIT`).

use std::sync::Arc;

use super::{
    builtins::{BuiltinOutput, stderr_and_status},
    position::Callee,
    process::{Process, ProcessState},
    shared::SharedState,
};
use crate::{grammar::Op, variables::single_quote};
use ctl::job::Signal;
use units::Files;

/// The signals and conditions that can be trapped, as `(name, number)`. `ERR` has no number
/// and repeats its name.
const TRAP_CONDITIONS: [(&str, &str); 6] = [
    ("EXIT", "0"),
    ("HUP", "1"),
    ("INT", "2"),
    ("QUIT", "3"),
    ("TERM", "15"),
    ("ERR", "ERR"),
];

/// Returns the canonical name of a trap condition given by number or by name, in any case and with
/// or without `SIG`.
fn parse_trap_condition(word: &str) -> Option<&'static str> {
    let word = word.to_ascii_uppercase();
    let word = word.strip_prefix("SIG").unwrap_or(&word);
    let found = TRAP_CONDITIONS
        .iter()
        .find(|(name, number)| *name == word || *number == word);
    found.map(|(name, _)| *name)
}

impl Process {
    /// Runs `trap [-lp] [COMMAND SIGNAL…]`, which sets, removes or lists traps.
    pub(super) fn trap_builtin(&mut self, print_traps: bool, args: &[String]) -> BuiltinOutput {
        let traps = &mut self.memory.state.traps;
        if print_traps || args.is_empty() {
            let line = |(name, text): (&String, &String)| {
                let prefix = if matches!(name.as_str(), "EXIT" | "ERR") {
                    ""
                } else {
                    "SIG"
                };
                format!("trap -- {} {prefix}{name}\n", single_quote(text))
            };
            return (traps.iter().map(line).collect(), String::new(), 0);
        }
        let (text, signals) = match args {
            // `trap INT` is equivalent to `trap - INT`.
            [condition] => ("-", std::slice::from_ref(condition)),
            [text, signals @ ..] => (text.as_str(), signals),
            [] => return stderr_and_status(String::new(), 0),
        };
        for signal in signals {
            let Some(name) = parse_trap_condition(signal) else {
                let known: String = TRAP_CONDITIONS
                    .iter()
                    .map(|(name, _)| format!(" {name}"))
                    .collect();
                let text = format!("trap: {signal}: invalid signal specification; supported:");
                return stderr_and_status(text + &known, 1);
            };
            if text == "-" {
                traps.remove(name);
            } else {
                traps.insert(name.to_owned(), text.to_owned());
            }
        }
        stderr_and_status(String::new(), 0)
    }

    /// Returns the trap command for `signal`, or `None` if it isn't trapped. An empty command still
    /// counts as a trap.
    pub(super) fn trap_for_signal(&self, signal: Signal) -> Option<String> {
        let name = match signal {
            Signal::Interrupt => "INT",
            Signal::Terminate => "TERM",
            Signal::Kill => return None,
        };
        self.memory.state.traps.get(name).cloned()
    }

    /// Starts a trap command as a call before the next op. `$?` is restored when the trap returns.
    pub(super) fn run_trap(&mut self, command: &str, shared: &mut SharedState, files: &mut Files) {
        let lines_before = self.position.line.saturating_sub(1);
        let Ok(mut code) = self.memory.parse_script_after(command, lines_before) else {
            return self.print_error(&format!("trap: {command}: syntax error"), shared, files);
        };
        // Replace the final `Exit` so that control returns to the interrupted code.
        code.ops.pop();
        code.ops.extend([Op::Status(self.status), Op::Return]);
        let streams = self.streams;
        let arguments = Arc::clone(&self.memory.state.arguments);
        self.push_call(Callee::Trap(self.memory.state.shell.pipe_statuses.clone()));
        self.enter_call(Arc::new(code), 0, Some(arguments), streams, shared, files);
    }

    /// Restarts an exited process to run its `EXIT` trap. Returns `false` if the
    /// process hasn't exited or has no valid trap.
    pub(super) fn start_exit_trap(&mut self, shared: &mut SharedState, files: &mut Files) -> bool {
        let ProcessState::Exited(status) = self.state else {
            return false;
        };
        let Some(text) = self.memory.state.traps.remove("EXIT") else {
            return false;
        };
        let Ok(mut code) = self.memory.parse_script_after(&text, 0) else {
            self.print_error(&format!("trap: {text}: syntax error"), shared, files);
            return false;
        };
        code.ops.pop();
        code.ops.extend([Op::Status(status), Op::Exit]);
        (self.code, self.pc, self.state) = (Arc::new(code), 0, ProcessState::Runnable);
        self.status = status;
        self.frames.clear();
        self.push_call(Callee::Trap(Vec::new()));
        self.signal_exit_code = None;
        true
    }
}
