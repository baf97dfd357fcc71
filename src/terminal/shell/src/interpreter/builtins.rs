//! Dispatch of shell builtins, the commands that change the shell's own state or control flow.

use std::sync::Arc;

use super::{
    ShellNotice,
    options::{has_option, parse_options},
    position::Callee,
    process::{BufferedCommand, Process, ProcessState},
    shared::{SharedState, Streams},
    subprocess::ShellArgs,
    system_tools::LoggerArgs,
};
use crate::{
    grammar::{Op, is_assignment},
    variables::{single_quote, split_subscript},
};
use units::Files;

/// The result of a builtin: its stdout, its error message (without the `bash: ` prefix; empty for
/// none) and its exit status.
pub(super) type BuiltinOutput = (String, String, i32);

fn empty_success() -> BuiltinOutput {
    (String::new(), String::new(), 0)
}

/// Returns the output of `pwd`, `umask` or a `ulimit` query. For `ulimit`, `name` is the option,
/// such as `-n`.
fn setting_query_output(name: &str, files: &Files) -> BuiltinOutput {
    let text = match name {
        "pwd" => to_string_lossy(files.working_dir()),
        "umask" => "0022".to_owned(),
        // `ulimit -n`: the maximum number of open files.
        "-n" => "1024".to_owned(),
        _ => "unlimited".to_owned(),
    };
    (text + "\n", String::new(), 0)
}

pub(super) fn stderr_and_status(text: String, status: i32) -> BuiltinOutput {
    (String::new(), text, status)
}

impl Process {
    /// Runs the builtin `name`. `words` is the whole command, including the name.
    pub(super) fn run_builtin(
        &mut self,
        name: &str,
        words: &[Vec<u8>],
        assignments: Vec<(String, String)>,
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let args: Vec<String> = words[1..]
            .iter()
            .map(|word| to_string_lossy(word))
            .collect();
        let (flags, args) = match parse_options(name, &args) {
            Ok(flags) => flags,
            Err((_, text, status)) => {
                self.status = status;
                return self.print(streams.outputs[1], format!("bash: {text}\n"), shared, files);
            }
        };
        match name {
            // `exec` without a command makes its redirections permanent.
            "exec" => self.streams = streams,
            "timeout" => return self.timeout_builtin(args, assignments, streams, shared, files),
            "read" => {
                return self.start_read_builtin(
                    (flags, args),
                    &assignments,
                    streams,
                    shared,
                    files,
                );
            }
            "eval" | "." | "source" => {
                if name == "eval" && args.iter().any(|arg| !arg.is_empty()) {
                    self.unset_uses.pending = self.unset_uses.running.take();
                }
                return self.eval_or_source(name, args, streams, shared, files);
            }
            "sudo" => return self.run_bare_sudo(words, streams, shared, files),
            "xargs" | "sh" | "bash" | "mapfile" | "readarray" | "logger" => {
                let reads_stdin = match name {
                    "sh" | "bash" => ShellArgs::script_comes_from_stdin(&words[1..]),
                    "logger" => {
                        LoggerArgs::parse(&words[1..]).is_ok_and(|args| args.message.is_none())
                    }
                    _ => true,
                };
                self.state = ProcessState::BufferingStdin(BufferedCommand {
                    words: words.to_vec(),
                    assignments,
                    input: Vec::new(),
                    streams,
                });
                if !reads_stdin {
                    self.run_with_buffered_stdin(shared, files);
                }
                return;
            }
            _ => {}
        }
        let (out, err, status) = match name {
            "break" | "continue" => self.break_or_continue(name, args),
            "return" | "exit" | "logout" => self.exit_or_return(name, args),
            "wait" => self.wait_builtin(has_option(&flags, 'n'), args),
            "jobs" => self.jobs_builtin(has_option(&flags, 'p'), shared),
            "fg" => self.wait_builtin(false, args),
            "trap" => self.trap_builtin(!flags.is_empty(), args),
            "getopts" => self.getopts_builtin(args),
            "cd" | "pushd" | "popd" | "dirs" => self.run_directory_builtin(name, args, files),
            "shopt" => self.shopt_builtin(&flags, args),
            "kill" => self.kill_builtin(args, shared, files),
            "set" => self.set_builtin(args),
            "shift" => self.shift_builtin(args),
            "alias" | "unalias" => self.alias_builtin(name, !flags.is_empty(), args),
            "let" => self.let_builtin(args, shared),
            "command" | "type" | "hash" | "which" => {
                shared.flush_files(files);
                self.run_lookup_builtin(name, &flags, args, files)
            }
            "pwd" | "umask" if args.is_empty() => setting_query_output(name, files),
            "ulimit" if args.iter().all(|arg| arg.starts_with('-')) => {
                setting_query_output(&args.concat(), files)
            }
            "umask" if args.iter().any(|mask| mask.trim_start_matches('0') != "22") => {
                shared.notify(ShellNotice::IgnoredSetting(name.to_owned()));
                empty_success()
            }
            "unset" => self.unset_builtin(&flags, args, shared),
            "declare" | "export" | "local" | "readonly" | "typeset" => {
                self.declare_builtin(name, &flags, args, shared, files)
            }
            _ => empty_success(),
        };
        self.status = status;
        self.print_result(
            name,
            (streams.outputs[0], streams),
            (ctl::job::OutputRole::Plain, out),
            shared,
            files,
        );
        if !err.is_empty() {
            self.print(streams.outputs[1], format!("bash: {err}\n"), shared, files);
        }
    }

    fn break_or_continue(&mut self, name: &str, args: &[String]) -> BuiltinOutput {
        let count = args.first().map_or(Ok(1), |arg| arg.parse::<usize>());
        let Ok(count @ 1..) = count else {
            let operand = args.first().map_or("", String::as_str);
            return stderr_and_status(format!("{name}: {operand}: loop count out of range"), 1);
        };
        self.leave_loops(count, name == "continue");
        empty_success()
    }

    fn exit_or_return(&mut self, name: &str, args: &[String]) -> BuiltinOutput {
        let (status, err) = match args.first().map(|arg| arg.parse::<i64>()) {
            None => (self.status, String::new()),
            Some(Ok(status)) => ((status & 0xff) as i32, String::new()),
            Some(Err(_)) => {
                let text = format!("{name}: {}: numeric argument required", args[0]);
                (2, text)
            }
        };
        if name != "return" {
            self.quit(status);
        } else if !self.return_from_call() {
            let err = "return: can only `return' from a function or sourced script";
            return stderr_and_status(err.to_owned(), 2);
        }
        stderr_and_status(err, status)
    }

    fn shift_builtin(&mut self, args: &[String]) -> BuiltinOutput {
        let count = args.first().map_or(Ok(1), |arg| arg.parse::<usize>());
        let arguments = &mut self.memory.state.arguments;
        match count {
            Ok(count) if count <= arguments.len() => {
                *arguments = Arc::new(arguments[count..].to_vec());
                empty_success()
            }
            _ => stderr_and_status(String::new(), 1),
        }
    }

    fn alias_builtin(&mut self, name: &str, all: bool, args: &[String]) -> BuiltinOutput {
        let aliases = &mut self.memory.state.aliases;
        if all && name == "unalias" {
            *aliases = units::Map::new();
        }
        let (mut out, mut err, mut status) = (String::new(), String::new(), 0);
        let format_alias =
            |name: &str, text: &str| format!("alias {name}={}\n", single_quote(text));
        if args.is_empty() {
            let all = aliases.iter();
            out = all.map(|(name, text)| format_alias(name, text)).collect();
        }
        for arg in args {
            match (arg.split_once('='), aliases.get(arg.as_str())) {
                (Some((name, text)), _) if !name.is_empty() => {
                    aliases.insert(name.to_owned(), text.to_owned());
                }
                (_, Some(_)) if name == "unalias" => drop(aliases.remove(arg.as_str())),
                (_, Some(text)) => out.push_str(&format_alias(arg, text)),
                _ => {
                    err = format!("{name}: {arg}: not found");
                    status = 1;
                }
            }
        }
        (out, err, status)
    }

    fn let_builtin(&mut self, args: &[String], shared: &mut SharedState) -> BuiltinOutput {
        let mut status = 1;
        for arg in args {
            match self.evaluate_arithmetic(arg, shared) {
                Ok(value) => status = i32::from(value == 0),
                Err(text) => return stderr_and_status(format!("let: {text}"), 1),
            }
        }
        stderr_and_status(String::new(), status)
    }

    /// Runs `printf -v NAME FORMAT…`, which stores the formatted text in a variable.
    pub(super) fn printf_to_variable(
        &mut self,
        words: &[Vec<u8>],
        shared: &mut SharedState,
        files: &mut Files,
    ) -> BuiltinOutput {
        let name_is_attached = words[1].len() > 2;
        let name = if name_is_attached {
            Some(&words[1][2..])
        } else {
            words.get(2).map(Vec::as_slice)
        };
        let name = to_string_lossy(name.unwrap_or_default());
        if !is_assignment(format!("{}=", split_subscript(&name).0).as_bytes()) {
            return stderr_and_status(format!("printf: `{name}': not a valid identifier"), 2);
        }
        let rest = words.iter().skip(if name_is_attached { 2 } else { 3 });
        let words: Vec<Vec<u8>> = words[..1].iter().chain(rest).cloned().collect();
        let mut work = programs::Work::new(files, &[], &[]);
        let outcome = programs::run_in(&mut work, &words);
        if let Some(limit) = work.reached_limit {
            self.stop_at_limit(limit, shared, files);
            return stderr_and_status(String::new(), self.status);
        }
        self.set_variable(&name, to_string_lossy(&outcome.out), shared, files);
        stderr_and_status(
            to_string_lossy(outcome.err.trim_ascii_end()),
            outcome.status,
        )
    }

    /// Runs `eval TEXT` or `source FILE` in the current process.
    fn eval_or_source(
        &mut self,
        name: &str,
        args: &[String],
        streams: Streams,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let text = if name == "eval" {
            args.join(" ")
        } else {
            shared.flush_files(files);
            let path = args.first().map_or("", String::as_str);
            match files.read(path.as_bytes()) {
                Ok(bytes) => to_string_lossy(&bytes),
                Err(error) => {
                    self.print_error(&format!("{path}: {error}"), shared, files);
                    self.status = 1;
                    return;
                }
            }
        };
        let (callee, lines_before) = match args.first() {
            Some(path) if name != "eval" => (Callee::SourcedFile(path.as_str().into()), 0),
            _ => (Callee::Eval, self.position.line.saturating_sub(1)),
        };
        match self.memory.parse_script_after(&text, lines_before) {
            Ok(mut code) => {
                // Replace the final `Exit` so that control returns to the caller.
                code.ops.pop();
                code.ops.push(Op::Return);
                self.status = 0;
                self.push_call(callee);
                self.enter_call(Arc::new(code), 0, None, streams, shared, files);
            }
            Err(error) => {
                self.print_error(&format!("{name}: {error}"), shared, files);
                self.status = 2;
            }
        }
    }
}

pub(super) fn to_string_lossy(text: &[u8]) -> String {
    String::from_utf8_lossy(text).into_owned()
}
