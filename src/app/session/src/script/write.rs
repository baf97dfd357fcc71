//! Formats a script as text.

use super::{
    BranchPosition, Directive, Fork, InputKeyword, RecordedHash, Script, ScriptBranch, ScriptInput,
    ScriptTime, VERSION,
    config::script_member_names,
    format_config,
    keyword::{COPY_KEYWORD, ExternalCallKeyword, SignalName},
    token::{ABSENT_TOKEN, quote_and_escape, quote_if_needed},
};
use crate::{
    Command, ExternalAction, ExternalCall, Input, commands::format_fault, time::MAIN_BRANCH,
};
use units::Micros;

/// The output style of a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// For people to read: times are absolute, and the header always has the seed and the member
    /// count.
    Readable,
    /// For links: times are milliseconds since the previous line, and default values are omitted.
    Short,
}

struct Writer<'a> {
    script: &'a Script,
    style: Style,
    member_names: Vec<String>,
    /// The shell that inputs go to until a line names another shell.
    current_shell: &'a str,
    /// The time of the previous line, which relative times are measured from.
    previous_time: Micros,
    text: String,
}

impl Script {
    pub fn to_text(&self, style: Style) -> String {
        let Self {
            config,
            branches,
            playhead,
            selection,
            hash,
        } = self;
        let mut writer = Writer {
            script: self,
            style,
            member_names: script_member_names(&config.members),
            current_shell: crate::FIRST_SHELL,
            previous_time: Micros::ZERO,
            text: String::new(),
        };
        let settings = format_config(config, style == Style::Readable);
        writer.write_directive(Directive::Head, &[&VERSION.to_string(), &settings]);
        for branch in branches {
            writer.write_branch(branch);
        }
        if let Some(playhead) = playhead {
            let name = quote_if_needed(branches[playhead.branch].name.as_bytes());
            let point = playhead.at.map(format_branch_position).unwrap_or_default();
            writer.write_directive(Directive::At, &[&name, &point]);
        }
        if !selection.is_empty() {
            writer.write_directive(Directive::Select, &[&quote_if_needed(selection.as_bytes())]);
        }
        if let Some(RecordedHash { state, release }) = hash {
            writer.write_directive(
                Directive::Hash,
                &[
                    &format!("{state:016x}"),
                    &quote_if_needed(release.as_bytes()),
                ],
            );
        }
        writer.text
    }
}

impl<'a> Writer<'a> {
    /// Writes a line that consists of a directive and its arguments. Empty arguments are omitted.
    fn write_directive(&mut self, directive: Directive, args: &[&str]) {
        self.text.push_str(directive.word());
        for arg in args.iter().filter(|arg| !arg.is_empty()) {
            self.text.push(' ');
            self.text.push_str(arg);
        }
        self.text.push('\n');
    }

    fn write_branch(&mut self, branch: &'a ScriptBranch) {
        let name = quote_if_needed(branch.name.as_bytes());
        match branch.fork {
            Some(Fork { branch, at }) => {
                let parent = quote_if_needed(self.script.branches[branch].name.as_bytes());
                self.write_directive(
                    Directive::Branch,
                    &[&name, &parent, &format_branch_position(at)],
                );
                self.previous_time = at.place.time;
            }
            None if branch.name != MAIN_BRANCH => {
                self.write_directive(Directive::Branch, &[&name]);
            }
            None => {}
        }
        for input in &branch.inputs {
            self.write_input(input);
        }
        let end = self.format_next_time(branch.end);
        self.write_directive(Directive::End, &[&end]);
        if !branch.result_checksums.is_empty() {
            self.write_directive(Directive::ResultChecksums, &[&branch.result_checksums]);
        }
        if !branch.typed_ids.is_empty() {
            let ids = Vec::from_iter(branch.typed_ids.iter().map(|id| id.to_text()));
            self.write_directive(Directive::TypedIds, &[&ids.join(" ")]);
        }
        for (at, text) in &branch.captions {
            let text = quote_and_escape(text.as_bytes());
            self.write_directive(Directive::Caption, &[&format_branch_position(*at), &text]);
        }
        if let Some(heading) = &branch.comparison {
            self.write_directive(
                Directive::Comparison,
                &[&quote_and_escape(heading.as_bytes())],
            );
        }
    }

    fn format_next_time(&mut self, place: ScriptTime) -> String {
        let text = match self.style {
            Style::Readable => format_absolute_time(place.time),
            Style::Short => {
                let span = place.time.since(self.previous_time);
                let (ms, rest) = (span.as_ms(), span.0 % 1_000);
                match rest {
                    0 => format!("+{ms}"),
                    rest => format!("+{ms}.{rest:03}"),
                }
            }
        };
        self.previous_time = place.time;
        with_event_count(text, place.events)
    }

    fn write_input(&mut self, ScriptInput { place, input }: &'a ScriptInput) {
        let time = self.format_next_time(*place);
        self.text.push_str(&time);
        if let Some(shell) = input.target_shell()
            && shell != self.current_shell
        {
            self.current_shell = shell;
            self.text.push(' ');
            self.text.push_str(&quote_if_needed(shell.as_bytes()));
        }
        let words = self.format_input(input);
        self.text.push(' ');
        self.text.push_str(&words);
        self.text.push('\n');
    }

    fn format_input(&self, input: &Input) -> String {
        let keyword = InputKeyword::for_input(input);
        let rest = match input {
            Input::Submit { line, .. } if keyword == InputKeyword::Type => {
                quote_and_escape(line.as_bytes())
            }
            // Continuation lines start with `|`.
            Input::Submit { line, .. } => line.replace('\n', "\n|"),
            Input::Run { command, .. } => format_run_command(command),
            Input::Signal { signal, .. } => SignalName::from(*signal).word().to_owned(),
            Input::Stdin { text, .. } => quote_and_escape(text.as_bytes()),
            Input::CopyShell { name, original } => {
                let names = [name, original].map(|name| quote_if_needed(name.as_bytes()));
                names.join(&format!(" {COPY_KEYWORD} "))
            }
            Input::OpenShell { name }
            | Input::OpenGoShell { name }
            | Input::CloseShell { name } => quote_if_needed(name.as_bytes()),
            Input::Endpoint { endpoint, .. } => quote_if_needed(endpoint.as_bytes()),
            Input::File { path, bytes } => {
                format!(
                    "{} {}",
                    quote_if_needed(path.as_bytes()),
                    quote_if_needed(bytes)
                )
            }
            Input::Borrow(file) => {
                let path = quote_if_needed(file.path.as_bytes());
                format!("{path} {} {}", file.size, file.sha256_hex())
            }
            Input::External { call, action } => {
                format!("{call} {}", format_external_action(action))
            }
            Input::CrashLeader {
                step,
                command,
                call,
            } => format!("{} {command} {call}", step.name()),
            Input::Reseed(seed) => seed.to_string(),
            // The formatted fault already starts with the `sim` keyword.
            Input::Fault(fault) => return format_fault(fault, &self.member_names),
            Input::Interrupt { .. } | Input::EndOfInput { .. } => return keyword.word().to_owned(),
        };
        format!("{} {rest}", keyword.word())
    }
}

/// Formats the arguments of a `run` line: the display text, the number of environment variables,
/// their names and values, standard input, and the command's arguments.
fn format_run_command(command: &Command) -> String {
    let Command {
        text,
        words: args,
        environment,
        stdin,
    } = command;
    let mut tokens = vec![
        quote_if_needed(text.as_bytes()),
        environment.len().to_string(),
    ];
    for (name, value) in environment {
        tokens.extend([
            quote_if_needed(name.as_bytes()),
            quote_if_needed(value.as_bytes()),
        ]);
    }
    tokens.push(
        stdin
            .as_ref()
            .map_or_else(|| ABSENT_TOKEN.to_owned(), |stdin| quote_if_needed(stdin)),
    );
    tokens.extend(args.iter().map(|arg| quote_if_needed(arg)));
    tokens.join(" ")
}

/// Formats an external client's action as its keyword followed by its arguments.
fn format_external_action(action: &ExternalAction) -> String {
    let (keyword, rest) = match action {
        ExternalAction::Call(ExternalCall {
            endpoint,
            method,
            program,
            token,
            wants_leader,
            message,
        }) => {
            let [endpoint, method, token] =
                [endpoint, method, token].map(|text| quote_if_needed(text.as_bytes()));
            let message = message.as_ref().map(|wire| quote_if_needed(wire));
            let message = message.unwrap_or_else(|| ABSENT_TOKEN.to_owned());
            let program = match program.as_str() {
                "" => String::new(),
                program => quote_if_needed(program.as_bytes()),
            };
            let args = [
                endpoint,
                method,
                token,
                wants_leader.to_string(),
                message,
                program,
            ];
            (ExternalCallKeyword::Call, args.join(" "))
        }
        ExternalAction::Message(wire) => (ExternalCallKeyword::Message, quote_if_needed(wire)),
        ExternalAction::End => (ExternalCallKeyword::End, String::new()),
        ExternalAction::Gone => (ExternalCallKeyword::Gone, String::new()),
        ExternalAction::Timeout => (ExternalCallKeyword::Timeout, String::new()),
        ExternalAction::Block => (ExternalCallKeyword::Block, String::new()),
        ExternalAction::Resume => (ExternalCallKeyword::Resume, String::new()),
        ExternalAction::Identify { endpoint, program } => {
            let args = [endpoint, program].map(|text| quote_if_needed(text.as_bytes()));
            (ExternalCallKeyword::Identify, args.join(" "))
        }
    };
    format!("{} {rest}", keyword.word()).trim_end().to_owned()
}

fn format_branch_position(at: BranchPosition) -> String {
    let place = with_event_count(format_absolute_time(at.place.time), at.place.events);
    format!("{} {place}", at.inputs)
}

fn with_event_count(time: String, events: Option<u64>) -> String {
    match events {
        Some(events) => format!("{time}/{events}"),
        None => time,
    }
}

/// Formats a time as `15.699s`, or as `15.699500s` if it is not a whole number of milliseconds.
fn format_absolute_time(time: Micros) -> String {
    let (seconds, rest) = (time.as_secs(), time.0 % 1_000_000);
    if rest % 1_000 == 0 {
        format!("{seconds}.{:03}s", rest / 1_000)
    } else {
        format!("{seconds}.{rest:06}s")
    }
}
