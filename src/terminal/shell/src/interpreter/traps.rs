//! The `trap` builtin, and the execution of traps on signals, on errors (`ERR`) and at exit
//! (`EXIT`).

use std::sync::Arc;

use super::{
    builtins::{BuiltinOutput, stderr_and_status},
    position::Callee,
    process::{Process, ProcessState},
    shared::SharedState,
    signals::SignalNumber,
};
use crate::{grammar::Op, variables::single_quote};
use units::Files;

/// bash has these conditions, but they never occur here.
const UNSIMULATED_CONDITIONS: [&str; 4] = ["CHLD", "PIPE", "DEBUG", "RETURN"];

/// Returns the canonical name of a trap condition given by number or by name, in any case and with
/// or without `SIG`.
fn parse_trap_condition(word: &str) -> Option<&'static str> {
    let word = if word == "0" { "EXIT" } else { word };
    let mut names = ["EXIT", "ERR", "DEBUG", "RETURN"].into_iter();
    let name = names.find(|name| name.eq_ignore_ascii_case(word));
    name.or_else(|| SignalNumber::parse(word).map(SignalNumber::name))
}

impl Process {
    /// Runs `trap [-lp] [COMMAND SIGNAL…]`, which sets, removes or lists traps.
    pub(super) fn trap_builtin(&mut self, print_traps: bool, args: &[String]) -> BuiltinOutput {
        let traps = &mut self.memory.state.traps;
        if print_traps || args.is_empty() {
            let is_asked = |name: &&str| {
                args.is_empty()
                    || args
                        .iter()
                        .any(|arg| parse_trap_condition(arg) == Some(name))
            };
            let line = |name: &str| {
                let is_signal = SignalNumber::parse(name).is_some();
                let prefix = if is_signal { "SIG" } else { "" };
                let text = single_quote(traps.get(name)?);
                Some(format!("trap -- {text} {prefix}{name}\n"))
            };
            let signals = SignalNumber::all().map(SignalNumber::name);
            let names = ["EXIT"].into_iter().chain(signals).chain(["ERR"]);
            let lines = names.filter(is_asked).filter_map(line);
            return (lines.collect(), String::new(), 0);
        }
        let (text, signals) = match args {
            // `trap INT` is equivalent to `trap - INT`.
            [condition] => ("-", std::slice::from_ref(condition)),
            [text, signals @ ..] => (text.as_str(), signals),
            [] => return stderr_and_status(String::new(), 0),
        };
        let mut error = String::new();
        for signal in signals {
            match parse_trap_condition(signal) {
                None => error = format!("trap: {signal}: invalid signal specification"),
                Some(name) if text == "-" => drop(traps.remove(name)),
                Some(name) if UNSIMULATED_CONDITIONS.contains(&name) => {
                    error = format!("trap: {signal}: not simulated");
                }
                Some(name) => drop(traps.insert(name.to_owned(), text.to_owned())),
            }
        }
        let status = i32::from(!error.is_empty());
        stderr_and_status(error, status)
    }

    /// Between two commands, starts the next queued trap, or resumes the `read` that a trap has
    /// interrupted. Returns whether it did either.
    pub(super) fn start_pending_trap(
        &mut self,
        shared: &mut SharedState,
        files: &mut Files,
    ) -> bool {
        if self.pending_traps.is_empty() {
            let depth = self.frames.len();
            let Some((_, read)) = self.interrupted_reads.pop_if(|read| read.0 >= depth) else {
                return false;
            };
            self.state = ProcessState::Reading(read);
            return true;
        }
        let is_between_commands = self.word_stack.is_empty()
            && self.assignments.is_empty()
            && self.redirections.is_empty();
        if is_between_commands {
            let text = self.pending_traps.remove(0);
            self.run_trap(&text, shared, files);
        }
        is_between_commands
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
        self.interrupted_reads.clear();
        self.push_call(Callee::Trap(Vec::new()));
        self.signal_exit_code = None;
        true
    }
}
