//! The words that a shell does itself, for they change it or steer what comes next.

use std::sync::Arc;

use super::{
    gather::Start,
    hub::{Hub, Streams},
    options::{has, options},
    process::{Doing, Gathering, Process},
    system_tools::LoggerArgs,
};
use crate::{
    grammar::{Op, is_assignment},
    variables::{enclosed, parted},
};
use units::Files;

/// A line on each stream, and the status.
pub(super) type BuiltinOutput = (String, String, i32);

fn ok() -> BuiltinOutput {
    (String::new(), String::new(), 0)
}

/// What a word without others tells.
fn told(name: &str, files: &Files) -> BuiltinOutput {
    let text = match name {
        "pwd" => lossy(files.working()),
        "umask" => "0022".to_owned(),
        // Files that may be open.
        "-n" => "1024".to_owned(),
        _ => "unlimited".to_owned(),
    };
    (text + "\n", String::new(), 0)
}

pub(super) fn wrong(text: String, status: i32) -> BuiltinOutput {
    (String::new(), text, status)
}

impl Process {
    /// Does a word of the shell's own.
    pub(super) fn run_builtin(
        &mut self,
        name: &str,
        words: &[Vec<u8>],
        assigned: Vec<(String, String)>,
        streams: Streams,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let args: Vec<String> = words[1..].iter().map(|word| lossy(word)).collect();
        let (given, args) = match options(name, &args) {
            Ok(given) => given,
            Err((_, text, status)) => {
                self.status = status;
                return self.print(streams.to[1], format!("bash: {text}\n"), hub, files);
            }
        };
        match name {
            // What it turns stays so.
            "exec" => self.streams = streams,
            "timeout" => return self.time_out(args, assigned, streams, hub, files),
            "read" => return self.begin_read((given, args), &assigned, streams, hub, files),
            "eval" | "." | "source" => return self.eval(name, args, streams, hub, files),
            "sudo" => return self.sudo(words, streams, hub, files),
            "xargs" | "sh" | "bash" | "mapfile" | "readarray" | "logger" => {
                let reads = match name {
                    "sh" | "bash" => Start::reads_input(&words[1..]),
                    "logger" => {
                        LoggerArgs::parse(&words[1..]).is_ok_and(|args| args.message.is_none())
                    }
                    _ => true,
                };
                self.doing = Doing::Gather(Gathering {
                    words: words.to_vec(),
                    assigned,
                    text: Vec::new(),
                    streams,
                });
                if !reads {
                    self.gathered(hub, files);
                }
                return;
            }
            _ => {}
        }
        let (out, err, status) = match name {
            "break" | "continue" => self.leave(name, args),
            "return" | "exit" | "logout" => self.end(name, args),
            "wait" => self.wait(has(&given, 'n'), args),
            "jobs" => self.jobs_builtin(has(&given, 'p'), hub),
            "fg" => self.wait(false, args),
            "trap" => self.trap(!given.is_empty(), args),
            "getopts" => self.getopts(args),
            "cd" | "pushd" | "popd" | "dirs" => self.change_folder(name, args, files),
            "shopt" => self.shopt(&given, args),
            "kill" => self.kill(args, hub),
            "set" => self.set_builtin(args),
            "shift" => self.shift(args),
            "alias" | "unalias" => self.alias(name, !given.is_empty(), args),
            "let" => self.let_builtin(args, hub),
            "command" | "type" | "hash" if hub.launch.legacy => {
                self.legacy_look_up(name, &given, args)
            }
            "command" | "type" | "hash" | "which" => {
                hub.flush(files);
                self.look_up(name, &given, args, files)
            }
            "pwd" | "umask" if args.is_empty() => told(name, files),
            "ulimit" if args.iter().all(|arg| arg.starts_with('-')) => told(&args.concat(), files),
            "unset" => self.unset(&given, args, hub),
            "declare" | "export" | "local" | "readonly" | "typeset" => {
                self.declare(name, &given, args, hub, files)
            }
            _ => ok(),
        };
        self.status = status;
        self.print(streams.to[0], out, hub, files);
        if !err.is_empty() {
            self.print(streams.to[1], format!("bash: {err}\n"), hub, files);
        }
    }

    fn leave(&mut self, name: &str, args: &[String]) -> BuiltinOutput {
        let count = args.first().map_or(Ok(1), |arg| arg.parse::<usize>());
        let Ok(count @ 1..) = count else {
            let what = args.first().map_or("", String::as_str);
            return wrong(format!("{name}: {what}: loop count out of range"), 1);
        };
        self.leave_loops(count, name == "continue");
        ok()
    }

    fn end(&mut self, name: &str, args: &[String]) -> BuiltinOutput {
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
        } else if !self.leave_call() {
            let err = "return: can only `return' from a function or sourced script";
            return wrong(err.to_owned(), 2);
        }
        wrong(err, status)
    }

    fn shift(&mut self, args: &[String]) -> BuiltinOutput {
        let count = args.first().map_or(Ok(1), |arg| arg.parse::<usize>());
        let arguments = &mut self.memory.state.arguments;
        match count {
            Ok(count) if count <= arguments.len() => {
                *arguments = Arc::new(arguments[count..].to_vec());
                ok()
            }
            _ => wrong(String::new(), 1),
        }
    }

    fn alias(&mut self, name: &str, all: bool, args: &[String]) -> BuiltinOutput {
        let aliases = &mut self.memory.state.aliases;
        if all && name == "unalias" {
            *aliases = units::Map::new();
        }
        let (mut out, mut err, mut status) = (String::new(), String::new(), 0);
        let shown = |name: &str, text: &str| format!("alias {name}={}\n", enclosed(text));
        if args.is_empty() {
            let all = aliases.iter();
            out = all.map(|(name, text)| shown(name, text)).collect();
        }
        for arg in args {
            match (arg.split_once('='), aliases.get(arg.as_str())) {
                (Some((name, text)), _) if !name.is_empty() => {
                    aliases.insert(name.to_owned(), text.to_owned());
                }
                (_, Some(_)) if name == "unalias" => drop(aliases.remove(arg.as_str())),
                (_, Some(text)) => out.push_str(&shown(arg, text)),
                _ => {
                    err = format!("{name}: {arg}: not found");
                    status = 1;
                }
            }
        }
        (out, err, status)
    }

    fn let_builtin(&mut self, args: &[String], hub: &mut Hub) -> BuiltinOutput {
        let mut status = 1;
        for arg in args {
            match self.sum(arg, hub) {
                Ok(value) => status = i32::from(value == 0),
                Err(text) => return wrong(format!("let: {text}"), 1),
            }
        }
        wrong(String::new(), status)
    }

    /// `printf -v NAME FORMAT…`
    pub(super) fn printf_into(
        &mut self,
        words: &[Vec<u8>],
        hub: &mut Hub,
        files: &mut Files,
    ) -> BuiltinOutput {
        let joined = words[1].len() > 2;
        let name = if joined {
            Some(&words[1][2..])
        } else {
            words.get(2).map(Vec::as_slice)
        };
        let name = lossy(name.unwrap_or_default());
        if !is_assignment(format!("{}=", parted(&name).0).as_bytes()) {
            return wrong(format!("printf: `{name}': not a valid identifier"), 2);
        }
        let rest = words.iter().skip(if joined { 2 } else { 3 });
        let words: Vec<Vec<u8>> = words[..1].iter().chain(rest).cloned().collect();
        let done = programs::run_with(files, &words, &[], &[]);
        self.set(&name, lossy(&done.out), hub, files);
        wrong(lossy(done.err.trim_ascii_end()), done.status)
    }

    /// `eval TEXT` and `source FILE`.
    fn eval(
        &mut self,
        name: &str,
        args: &[String],
        streams: Streams,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let text = if name == "eval" {
            args.join(" ")
        } else {
            hub.flush(files);
            let path = args.first().map_or("", String::as_str);
            match files.read(path.as_bytes()) {
                Ok(bytes) => lossy(&bytes),
                Err(why) => {
                    self.complain(&format!("{path}: {why}"), hub, files);
                    self.status = 1;
                    return;
                }
            }
        };
        match self.memory.read(&text) {
            Ok(mut code) => {
                // It comes back here.
                code.ops.pop();
                code.ops.push(Op::Return);
                self.status = 0;
                self.call(Arc::new(code), 0, None, streams, hub, files);
            }
            Err(snag) => {
                self.complain(&format!("{name}: {snag}"), hub, files);
                self.status = 2;
            }
        }
    }
}

pub(super) fn lossy(text: &[u8]) -> String {
    String::from_utf8_lossy(text).into_owned()
}
