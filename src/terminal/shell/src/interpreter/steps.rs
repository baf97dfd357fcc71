//! The steps of a script that start no program: where it goes on, and what words it puts together.

use std::sync::Arc;

use super::{
    hub::{End, Hub, Pipe, Source, Streams, Target},
    memory::Function,
    process::{Doing, Frame, Process},
};
use crate::grammar::{NAMED, Op, Redirect, Words};
use units::Files;

/// Processes of one script at once.
const PROCESSES_MAX: usize = 300;

impl Process {
    /// Where the script goes on.
    pub(super) fn flow(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        match op {
            Op::Jump(to) => self.at = *to,
            Op::JumpIfFailed(to) if self.status != 0 => self.at = *to,
            Op::JumpIfOk(to) if self.status == 0 => self.at = *to,
            Op::JumpIfFailed(_) | Op::JumpIfOk(_) => {}
            Op::Status(status) => self.status = *status,
            Op::Not => self.status = i32::from(self.status == 0),
            Op::CheckErrexit => self.check(hub, files),
            Op::IgnoreErrexit(true) => self.calm += 1,
            Op::IgnoreErrexit(false) => self.calm = self.calm.saturating_sub(1),
            Op::SaveStreams(to) => match self.redirected(hub, files) {
                Ok(streams) => {
                    let before = std::mem::replace(&mut self.streams, streams);
                    self.push(Frame::Streams(before), hub, files);
                }
                Err(text) => {
                    self.complain(text.trim_end(), hub, files);
                    let checked = !hub.launch.legacy && self.skips_errexit_check(*to);
                    (self.status, self.at) = (1, *to);
                    if checked {
                        self.check(hub, files);
                    }
                }
            },
            Op::RestoreStreams => {
                if let Some(Frame::Streams(before)) = self.frames.pop() {
                    self.streams = before;
                }
            }
            Op::DefineFunction(name, end) => {
                let code = Arc::clone(&self.code);
                let function = Function { code, at: self.at };
                let functions = &mut self.memory.state.functions;
                functions.insert(name.clone(), function);
                (self.status, self.at) = (0, *end);
            }
            Op::Return => drop(self.leave_call()),
            Op::Exit => self.doing = Doing::Over(self.status),
            Op::ForEach(_) | Op::Loop(..) | Op::Next(_) | Op::NextTurn | Op::EndLoop => {
                self.turn_loop(op, hub, files);
            }
            Op::SelectMenu | Op::SelectChoice(_) => self.select(op, hub, files),
            Op::Show(text) => self.trace(|| text.clone(), hub, files),
            Op::StartTimer => self.clocks.push(hub.launch.unix),
            Op::PrintTimes(brief) => self.print_times(*brief, hub, files),
            Op::Drain => self.drain(hub, files),
            Op::ProcessSubstitution(end, kind) => self.lend(*end, *kind, hub, files),
            Op::Subshell(_)
            | Op::Pipeline(_)
            | Op::Background(..)
            | Op::CommandSubstitution(..)
            | Op::Coproc(..) => {
                self.start_shells(op, hub, files);
            }
            _ => self.text(op, hub, files),
        }
    }

    fn turn_loop(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        let (items, next, end) = match op {
            Op::ForEach(end) => (self.words(files), self.at, *end),
            Op::Loop(next, end) => (Vec::new(), *next, *end),
            _ => return self.within_loop(op),
        };
        let frame = Frame::Loop {
            items: Arc::new(items),
            taken: 0,
            next,
            end,
            last: 0,
            kept: self.kept(),
        };
        self.push(frame, hub, files);
    }

    fn within_loop(&mut self, op: &Op) {
        let Some(Frame::Loop {
            items,
            taken,
            next,
            end,
            last,
            ..
        }) = self.frames.last_mut()
        else {
            return;
        };
        match op {
            Op::Next(name) => match items.get(*taken) {
                Some(item) => {
                    *taken += 1;
                    let value = String::from_utf8_lossy(item).into_owned();
                    self.memory.set(name, value);
                }
                None => self.at = *end,
            },
            Op::NextTurn => {
                *last = self.status;
                self.at = *next;
            }
            _ => {
                self.status = *last;
                self.frames.pop();
            }
        }
    }

    /// Whether jumping to `end` after a failed redirection skips the `set -e` check of a compound
    /// command. Such a command has the check inside its body, unless `||` or `&&` handles failure.
    fn skips_errexit_check(&self, end: usize) -> bool {
        let ops = &self.code.ops;
        let Some(Op::Jump(body)) = ops.get(self.at) else {
            return false;
        };
        let body = ops.get(*body..self.at).unwrap_or_default();
        body.contains(&Op::CheckErrexit) && ops.get(end) != Some(&Op::CheckErrexit)
    }

    /// Looks how a command ended that nobody asks.
    fn check(&mut self, hub: &mut Hub, files: &mut Files) {
        let failed = self.status != 0 && self.calm == 0;
        let state = &self.memory.state;
        let function = |frame: &Frame| {
            matches!(
                frame,
                Frame::Call {
                    arguments: Some(_),
                    ..
                }
            )
        };
        let trapped = state.errtrace || !self.frames.iter().any(function);
        let trap = state.traps.get("ERR").filter(|_| failed && trapped);
        let mut trap = trap.cloned();
        if failed && state.errexit {
            match &mut trap {
                // The trap runs once, and then the shell exits.
                Some(text) if !hub.launch.legacy && self.memory.read(text).is_ok() => {
                    self.memory.state.traps.remove("ERR");
                    *text = format!("{text}\nexit {}", self.status);
                }
                _ => self.quit(self.status),
            }
        }
        if let Some(text) = trap {
            self.step_aside(&text, hub, files);
        }
    }

    /// Steps that run others in shells of their own.
    fn start_shells(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        if hub.count + hub.born.len() > PROCESSES_MAX {
            return self.fail("fork: Resource temporarily unavailable", 254, hub, files);
        }
        match op {
            Op::Subshell(end) => {
                let child = self.fork(hub, self.at, self.streams);
                self.at = *end;
                self.doing = Doing::Children(vec![child]);
            }
            Op::CommandSubstitution(end, quoting) => {
                let (pipe, quoting) = (hub.pipe(Pipe::default()), *quoting);
                let mut streams = self.streams;
                streams.to[0] = Target::Pipe(pipe);
                let child = self.fork(hub, self.at, streams);
                if let Some(child) = hub.born.last_mut() {
                    child.depth = self.depth();
                    // bash looks at failures there only if it is asked to.
                    let state = &mut child.memory.state;
                    state.errexit &= state.options.contains("inherit_errexit");
                }
                self.at = *end;
                let quoting = Some(quoting);
                self.doing = Doing::Capture {
                    child,
                    pipe,
                    quoting,
                };
            }
            Op::Coproc(name, end) => self.start_coproc(name, *end, hub, files),
            Op::Background(begin, text) => {
                let mut streams = self.streams;
                streams.input = Source::Nothing;
                let child = self.fork(hub, *begin, streams);
                if let Some(child) = hub.born.last_mut() {
                    child.background = true;
                }
                self.children.push(child);
                let shown = hub.shown(child);
                self.memory.state.begin_job(shown, text);
                self.status = 0;
            }
            Op::Pipeline(parts) => self.start_pipeline(parts, hub),
            _ => {}
        }
    }

    /// `coproc`
    fn start_coproc(&mut self, name: &str, end: usize, hub: &mut Hub, files: &mut Files) {
        let (to, from) = (hub.pipe(Pipe::default()), hub.pipe(Pipe::default()));
        let mut streams = self.streams;
        (streams.input, streams.to[0]) = (Source::Pipe(to), Target::Pipe(from));
        let child = self.fork(hub, self.at, streams);
        self.at = end;
        self.children.push(child);
        let mut numbers = Vec::new();
        for end in [End::Read(Source::Pipe(from)), End::Write(Target::Pipe(to))] {
            let free = self.streams.free().unwrap_or_default();
            self.streams.set_end(free, end);
            numbers.push((None, free.to_string()));
        }
        let shown = hub.shown(child);
        self.memory.state.begin_job(shown, name);
        self.memory.set(&format!("{name}_PID"), shown.to_string());
        self.set_array(name, false, numbers, hub, files);
    }

    fn start_pipeline(&mut self, parts: &[(usize, bool)], hub: &mut Hub) {
        let (mut input, mut children) = (self.streams.input, Vec::new());
        for (place, (begin, both)) in parts.iter().enumerate() {
            let mut streams = Streams {
                input,
                ..self.streams
            };
            if place + 1 < parts.len() {
                let pipe = hub.pipe(Pipe::default());
                streams.to[0] = Target::Pipe(pipe);
                input = Source::Pipe(pipe);
            }
            if *both {
                streams.to[1] = streams.to[0];
            }
            children.push(self.fork(hub, *begin, streams));
        }
        self.doing = Doing::Children(children);
    }

    /// Steps about single texts.
    fn text(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        match op {
            Op::BeginWords => self.pile.push(Words::default()),
            Op::Text(text, quoted) => self.top().add(text, *quoted),
            Op::NextWord => self.top().next(),
            Op::CaseSubject => {
                let subject = self.popped().text;
                self.subjects.push(subject);
            }
            Op::JumpIfMatches(to) => {
                let pattern = self.popped();
                let fits = |bytes: &Vec<u8>| self.memory.fits(&pattern, bytes);
                if self.subjects.last().is_some_and(fits) {
                    self.at = *to;
                }
            }
            Op::EndCase => drop(self.subjects.pop()),
            Op::Arithmetic(quoting) => {
                let text = self.popped_text();
                match self.sum(&text, hub) {
                    Ok(value) => self
                        .top()
                        .value(value.to_string().as_bytes(), *quoting, b""),
                    Err(text) => self.fail(&text, 1, hub, files),
                }
            }
            Op::Let => {
                let text = self.popped_text();
                match self.sum(&text, hub) {
                    Ok(value) => self.status = i32::from(value == 0),
                    Err(text) => {
                        self.complain(&format!("((: {text}"), hub, files);
                        self.status = 1;
                    }
                }
            }
            Op::Set(name, append) => {
                let (mut value, name) = (self.popped_text(), self.named(name));
                if *append {
                    let mut before = self
                        .assigned
                        .iter()
                        .rev()
                        .filter(|(known, _)| *known == name);
                    let before = before.next().map(|(_, value)| value.as_str());
                    let before = before.or(self.memory.get(&name));
                    value = before.unwrap_or_default().to_owned() + &value;
                }
                self.assigned.push((name, value));
            }
            Op::Assign(name, append) => self.assign(name, *append, hub, files),
            Op::BeginArray | Op::ArrayWords | Op::ArrayElement | Op::SetArray(..) => {
                self.build_array(op, hub, files);
            }
            Op::Pattern => self.top().begin_pattern(),
            Op::NameStream(name) => {
                let name = name.clone().into_bytes();
                self.turns.push((Redirect::Named(NAMED), name));
            }
            Op::Redirect(turn) => {
                let aims = !matches!(turn, Redirect::Same(..) | Redirect::Close(_));
                let text = if aims { self.popped().text } else { Vec::new() };
                self.turns.push((*turn, text));
            }
            Op::Test => self.ask(hub, files),
            _ => self.value(op, hub, files),
        }
    }
}
