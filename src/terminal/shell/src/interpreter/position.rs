//! Tracks which command a process is running and how it got there, for variables such as
//! `$BASH_SOURCE`, `$FUNCNAME` and `$PIPESTATUS`. None of this is hashed.

use std::sync::Arc;

use super::process::Process;
use crate::grammar::{CommandMarker, Op};

/// Where a process is in its script. A subshell starts with a copy.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Position {
    pub(super) line: u64,
    /// The source text of the latest command outside of a trap.
    pub(super) command: String,
    /// The active calls, innermost last.
    pub(super) calls: Vec<Call>,
    pub(super) subshell_depth: u32,
    /// The PID of a subshell, which differs from `$$`.
    pub(super) subshell_pid: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Call {
    pub(super) callee: Callee,
    /// The line from which the call was made.
    pub(super) line: u64,
    last_argument: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Callee {
    /// A function, with its name and the file that defined it.
    Function(String, Arc<str>),
    SourcedFile(Arc<str>),
    Eval,
    /// A trap, with the `$PIPESTATUS` that it interrupted.
    Trap(Vec<i32>),
}

/// One element of each of `$FUNCNAME`, `$BASH_SOURCE` and `$BASH_LINENO`.
pub(super) struct StackFrame<'a> {
    pub(super) name: &'a str,
    pub(super) file: &'a str,
    pub(super) line: u64,
}

impl Position {
    pub(super) fn is_in_function(&self) -> bool {
        self.calls
            .iter()
            .any(|call| matches!(call.callee, Callee::Function(..)))
    }

    fn is_in_trap(&self) -> bool {
        self.calls
            .iter()
            .any(|call| matches!(call.callee, Callee::Trap(_)))
    }
}

impl Process {
    pub(super) fn pass_marker(&mut self, marker: &CommandMarker) {
        match marker {
            CommandMarker::Start { line, text } => {
                self.position.line = *line;
                if !self.position.is_in_trap() {
                    text.as_ref().clone_into(&mut self.position.command);
                }
            }
            CommandMarker::End => {
                self.memory.state.shell.pipe_statuses = vec![self.status];
                // `read _` and `for _ in` assign this variable, but only until the next command ends.
                self.memory.variables.remove("_");
            }
        }
    }

    /// Returns the next op that is not a marker, and those after it.
    pub(super) fn next_ops(&self) -> impl Iterator<Item = &Op> {
        let ops = self.code.ops.get(self.pc..).unwrap_or_default();
        ops.iter().filter(|op| !matches!(op, Op::Marker(_)))
    }

    pub(super) fn push_call(&mut self, callee: Callee) {
        self.position.calls.push(Call {
            callee,
            line: self.position.line,
            last_argument: self.memory.state.shell.last_argument.clone(),
        });
    }

    pub(super) fn pop_call(&mut self) {
        let Some(call) = self.position.calls.pop() else {
            return;
        };
        let shell = &mut self.memory.state.shell;
        (self.position.line, shell.last_argument) = (call.line, call.last_argument);
        if let Callee::Trap(statuses) = call.callee {
            shell.pipe_statuses = statuses;
        }
    }

    /// Returns the functions and files that are running, innermost first.
    pub(super) fn stack_frames(&self) -> impl Iterator<Item = StackFrame<'_>> {
        let calls = self.position.calls.iter().rev().filter_map(|call| {
            let (name, file) = match &call.callee {
                Callee::Function(name, file) => (name.as_str(), &**file),
                Callee::SourcedFile(file) => ("source", &**file),
                Callee::Eval | Callee::Trap(_) => return None,
            };
            let line = call.line;
            Some(StackFrame { name, file, line })
        });
        let script = self.memory.state.shell.script_file.as_deref();
        calls.chain(script.map(|file| StackFrame {
            name: "main",
            file,
            line: 0,
        }))
    }

    /// Returns the file that bash reports for a function that is defined now.
    pub(super) fn current_file(&self) -> &str {
        match self.stack_frames().next() {
            Some(frame) => frame.file,
            None if self.memory.state.shell.inline_script.is_some() => "environment",
            None => "main",
        }
    }
}
