//! From a visit to its text.

use super::{
    AxisPlace, BASH_VERSION, BORROW_VERSION, Branch, Dialect, Fork, Hash, Input, Keyword,
    OUTSIDE_VERSION, Part, Point, VERSION, Visit,
    config::{BASH, names},
    keyword::{OutsideWord, SignalName},
    token::{NOTHING, escaped, quoted},
    world,
};
use crate::{Action, Command, Outside, OutsideCall, commands::spelled};
use units::Micros;

/// For whom a text is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// For people: moments on the clock, the world in any case.
    Readable,
    /// For links: spans in milliseconds, nothing that goes without saying.
    Short,
}

struct Writer<'a> {
    visit: &'a Visit,
    style: Style,
    names: Vec<String>,
    /// The shell that lines go to.
    shell: &'a str,
    /// The place before.
    last: Micros,
    /// Whether a reader would take the next input as legacy.
    legacy: bool,
    text: String,
}

pub(super) fn visit(visit: &Visit, style: Style) -> String {
    let Visit {
        config,
        dialect: _,
        branches,
        looks,
        selection,
        hash,
    } = visit;
    let mut writer = Writer {
        visit,
        style,
        names: names(&config.members),
        shell: crate::FIRST_SHELL,
        last: Micros::ZERO,
        legacy: !visit.has_current_inputs(),
        text: String::new(),
    };
    writer.head();
    for branch in branches {
        writer.branch(branch);
    }
    if let Some(look) = looks {
        let name = quoted(branches[look.branch].name.as_bytes());
        let point = look.at.map(point).unwrap_or_default();
        writer.line(Part::At, &[&name, &point]);
    }
    if !selection.is_empty() {
        writer.line(Part::Select, &[&quoted(selection.as_bytes())]);
    }
    if let Some(Hash { state, edition }) = hash {
        let edition = edition.map_or_else(String::new, |edition| format!("{edition:04x}"));
        writer.line(Part::Hash, &[&format!("{state:016x}"), &edition]);
    }
    writer.text
}

impl<'a> Writer<'a> {
    /// A line that is no input; words that are nothing are left out.
    fn line(&mut self, part: Part, words: &[&str]) {
        self.text.push_str(part.word());
        for word in words.iter().filter(|word| !word.is_empty()) {
            self.text.push(' ');
            self.text.push_str(word);
        }
        self.text.push('\n');
    }

    fn head(&mut self) {
        let full = self.style == Style::Readable;
        let mut words = world(&self.visit.config, full);
        let scripts = self.visit.has_scripts();
        if self.visit.dialect == Dialect::Scripts && scripts {
            let gap = if words.is_empty() { "" } else { " " };
            words = format!("{BASH}{gap}{words}");
        }
        let version = match self.visit.dialect {
            _ if !self.legacy => VERSION,
            _ if self.visit.is_asked_from_outside() => OUTSIDE_VERSION,
            _ if self.visit.borrowed().next().is_some() => BORROW_VERSION,
            Dialect::Today if scripts => BASH_VERSION,
            _ => 1,
        };
        if full || version > 1 || !words.is_empty() {
            self.line(Part::Head, &[&version.to_string(), &words]);
        }
    }

    fn branch(&mut self, branch: &'a Branch) {
        let name = quoted(branch.name.as_bytes());
        match branch.fork {
            Some(Fork { branch, at }) => {
                let parent = quoted(self.visit.branches[branch].name.as_bytes());
                self.line(Part::Branch, &[&name, &parent, &point(at)]);
                self.last = at.place.time;
            }
            None if branch.name != super::read::MAIN => self.line(Part::Branch, &[&name]),
            None => {}
        }
        for input in &branch.inputs {
            self.input(input);
        }
        let end = self.time(branch.end);
        self.line(Part::End, &[&end]);
    }

    fn time(&mut self, place: AxisPlace) -> String {
        let text = match self.style {
            Style::Readable => on_clock(place.time),
            Style::Short => {
                let span = place.time.since(self.last);
                let (ms, rest) = (span.as_ms(), span.0 % 1_000);
                match rest {
                    0 => format!("+{ms}"),
                    rest => format!("+{ms}.{rest:03}"),
                }
            }
        };
        self.last = place.time;
        counted(text, place.events)
    }

    fn input(&mut self, input: &'a Input) {
        if input.legacy != self.legacy {
            self.legacy = input.legacy;
            let version = if input.legacy {
                OUTSIDE_VERSION
            } else {
                VERSION
            };
            self.line(Part::InputFormat, &[&version.to_string()]);
        }
        let time = self.time(input.place);
        self.text.push_str(&time);
        if let Some(shell) = shell(&input.action)
            && shell != self.shell
        {
            self.shell = shell;
            self.text.push(' ');
            self.text.push_str(&quoted(shell.as_bytes()));
        }
        let words = self.words(&input.action);
        self.text.push(' ');
        self.text.push_str(&words);
        self.text.push('\n');
    }

    fn words(&self, action: &Action) -> String {
        let Some(keyword) = Keyword::of(action) else {
            return "# no input".to_owned();
        };
        let rest = match action {
            Action::Submit { line, .. } if keyword == Keyword::Type => escaped(line.as_bytes()),
            // Lines after the first follow a stroke.
            Action::Submit { line, .. } => line.replace('\n', "\n|"),
            Action::Run { command, .. } => run(command),
            Action::Signal { signal, .. } => SignalName::from(*signal).word().to_owned(),
            Action::Input { text, .. } => escaped(text.as_bytes()),
            Action::OpenShell { name }
            | Action::OpenGoShell { name }
            | Action::CloseShell { name } => quoted(name.as_bytes()),
            Action::Endpoint { endpoint, .. } => quoted(endpoint.as_bytes()),
            Action::File { path, bytes } => {
                format!("{} {}", quoted(path.as_bytes()), quoted(bytes))
            }
            Action::Borrow(file) => {
                let path = quoted(file.path.as_bytes());
                format!("{path} {} {}", file.size, file.digest())
            }
            Action::Outside { call, does } => format!("{call} {}", outside(does)),
            // Its first word is the keyword.
            Action::Fault(fault) => return spelled(fault, &self.names),
            Action::Interrupt { .. }
            | Action::EndOfInput { .. }
            | Action::Advance(_)
            | Action::Step
            | Action::Seek(_)
            | Action::Fork { .. }
            | Action::Switch { .. }
            | Action::RenameBranch { .. } => return keyword.word().to_owned(),
        };
        format!("{} {rest}", keyword.word())
    }
}

/// The shell that an input is for, if its line has to say so.
fn shell(action: &Action) -> Option<&str> {
    match action {
        Action::Submit { shell, .. }
        | Action::Run { shell, .. }
        | Action::Interrupt { shell }
        | Action::Signal { shell, .. }
        | Action::Input { shell, .. }
        | Action::EndOfInput { shell }
        | Action::Endpoint { shell, .. } => Some(shell),
        Action::OpenShell { .. }
        | Action::OpenGoShell { .. }
        | Action::CloseShell { .. }
        | Action::File { .. }
        | Action::Borrow(_)
        | Action::Outside { .. }
        | Action::Fault(_)
        | Action::Advance(_)
        | Action::Step
        | Action::Seek(_)
        | Action::Fork { .. }
        | Action::Switch { .. }
        | Action::RenameBranch { .. } => None,
    }
}

/// Text, variables by number, input, words.
fn run(command: &Command) -> String {
    let Command {
        text,
        words,
        environment,
        stdin,
    } = command;
    let mut all = vec![quoted(text.as_bytes()), environment.len().to_string()];
    for (name, value) in environment {
        all.extend([quoted(name.as_bytes()), quoted(value.as_bytes())]);
    }
    all.push(
        stdin
            .as_ref()
            .map_or_else(|| NOTHING.to_owned(), |stdin| quoted(stdin)),
    );
    all.extend(words.iter().map(|word| quoted(word)));
    all.join(" ")
}

/// What a program outside does with a call: its word, and what that needs.
fn outside(does: &Outside) -> String {
    let (word, rest) = match does {
        Outside::Call(OutsideCall {
            endpoint,
            method,
            program,
            token,
            wants_leader,
            message,
        }) => {
            let [endpoint, method, token] =
                [endpoint, method, token].map(|text| quoted(text.as_bytes()));
            let message = message.as_ref().map(|wire| quoted(wire));
            let message = message.unwrap_or_else(|| NOTHING.to_owned());
            let program = match program.as_str() {
                "" => String::new(),
                program => quoted(program.as_bytes()),
            };
            let words = [
                endpoint,
                method,
                token,
                wants_leader.to_string(),
                message,
                program,
            ];
            (OutsideWord::Call, words.join(" "))
        }
        Outside::Message(wire) => (OutsideWord::Message, quoted(wire)),
        Outside::End => (OutsideWord::End, String::new()),
        Outside::Gone => (OutsideWord::Gone, String::new()),
    };
    format!("{} {rest}", word.word()).trim_end().to_owned()
}

fn point(at: Point) -> String {
    let place = counted(on_clock(at.place.time), at.place.events);
    format!("{} {place}", at.inputs)
}

fn counted(time: String, events: Option<u64>) -> String {
    match events {
        Some(events) => format!("{time}/{events}"),
        None => time,
    }
}

/// `15.699s`, or `15.699500s` where milliseconds are not enough.
fn on_clock(time: Micros) -> String {
    let (seconds, rest) = (time.as_secs(), time.0 % 1_000_000);
    if rest % 1_000 == 0 {
        format!("{seconds}.{:03}s", rest / 1_000)
    } else {
        format!("{seconds}.{rest:06}s")
    }
}
