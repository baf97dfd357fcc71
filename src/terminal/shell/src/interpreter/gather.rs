//! What waits for others: a pipeline, `$(…)`, `wait`; and what reads all of its input first:
//! `xargs`, and `sh` with a script.

use std::sync::Arc;

use super::{
    InterpreterState,
    builtins::lossy,
    hub::{Hub, Pipe, Source, Streams},
    process::{Doing, Gathering, Process, Wait},
    resolve::check_launch,
};
use crate::grammar::{Code, Op, Quoting, read};
use ctl::job::Event;
use units::{Files, Map};

impl Process {
    /// Looks whether the processes are over that it waits for.
    pub(super) fn look_after(&mut self, hub: &mut Hub, others: bool, files: &mut Files) -> bool {
        match &mut self.doing {
            Doing::Children(children) => {
                if !children.iter().all(|child| hub.ended.contains_key(child)) {
                    return false;
                }
                let ended = children.iter().filter_map(|child| hub.ended.remove(child));
                let all: Vec<i32> = ended.collect();
                let failed = all.iter().rev().find(|status| **status != 0).copied();
                self.status = if self.memory.state.pipefail {
                    failed.unwrap_or_default()
                } else {
                    all.last().copied().unwrap_or_default()
                };
            }
            Doing::Capture {
                child,
                pipe,
                quoting,
            } => {
                let Some(status) = hub.ended.remove(child) else {
                    return false;
                };
                let text = hub.pipes.get_mut(pipe).map(Pipe::rest);
                let (text, quoting) = (text.unwrap_or_default(), *quoting);
                (self.status, self.captured) = (status, Some(status));
                match quoting {
                    Some(quoting) => self.captured_value(text, quoting),
                    None => self.lent_file(text, files),
                }
            }
            Doing::Timed(timed) => {
                let Some(status) = hub.ended.remove(&timed.child) else {
                    return false;
                };
                self.status = timed.status(status);
                hub.forget(self.id);
            }
            Doing::Wait(wanted) => {
                let wanted = wanted.clone();
                let Some(status) = self.waited(&wanted, hub, others) else {
                    return false;
                };
                self.status = status;
            }
            _ => return false,
        }
        self.doing = Doing::Steps;
        true
    }

    /// What `$(…)` stands for.
    fn captured_value(&mut self, mut text: Vec<u8>, quoting: Quoting) {
        // A variable holds no NUL.
        text.retain(|byte| *byte != 0);
        while text.last() == Some(&b'\n') {
            text.pop();
        }
        let ifs = self.ifs();
        self.top().value(&text, quoting, &ifs);
    }

    /// The status of `wait`, once all is over that it waits for.
    fn waited(&mut self, wanted: &Wait, hub: &Hub, others: bool) -> Option<i32> {
        let state = &mut self.memory.state;
        let status = |job: &u64| match hub.own(*job) {
            Some(own) => hub.ended.get(&own).copied(),
            None => state.ended.get(job).copied(),
        };
        let runs = |job: &u64| state.jobs.contains(job) && status(job).is_none();
        let (over, reported) = match wanted {
            Wait::All => {
                let over = self
                    .children
                    .iter()
                    .all(|child| hub.ended.contains_key(child));
                ((over && !others).then_some(0), state.jobs.clone())
            }
            Wait::Each(all) => {
                let last = all.last().and_then(status).unwrap_or(127);
                ((!all.iter().any(runs)).then_some(last), all.clone())
            }
            Wait::Next => match state.jobs.iter().find(|job| status(job).is_some()) {
                Some(job) => (status(job), vec![*job]),
                None => (state.jobs.is_empty().then_some(127), Vec::new()),
            },
        };
        let over = over?;
        state.jobs.retain(|job| !reported.contains(job));
        Some(over)
    }

    /// More of the input has come.
    pub(super) fn gather(&mut self, event: Event, hub: &mut Hub, files: &mut Files) {
        let Doing::Gather(gathering) = &mut self.doing else {
            return;
        };
        match event {
            Event::Line(line) => {
                gathering.text.extend_from_slice(&line);
                gathering.text.push(b'\n');
            }
            Event::EndOfInput { rest } => {
                gathering.text.extend_from_slice(&rest);
                self.gathered(hub, files);
            }
            _ => {}
        }
    }

    /// All input is there.
    pub(super) fn gathered(&mut self, hub: &mut Hub, files: &mut Files) {
        let doing = std::mem::replace(&mut self.doing, Doing::Steps);
        let Doing::Gather(Gathering {
            words,
            assigned,
            text,
            streams,
        }) = doing
        else {
            return;
        };
        let (name, words) = match words.split_first() {
            Some((name, words)) => (&name[..], words),
            None => (&b""[..], &[][..]),
        };
        let mut inside = Streams {
            input: Source::Nothing,
            ..streams
        };
        let mut memory = self.memory.clone();
        for (name, value) in assigned {
            memory.export(&name, value);
        }
        if matches!(name, b"mapfile" | b"readarray") {
            return self.map_lines(words, &text, hub, files);
        }
        if name == b"logger" {
            return self.logger(words, &text, streams, hub, files);
        }
        if !hub.launch.legacy {
            hub.flush(files);
            memory.state = memory.state.for_new_process();
        } else if name != b"xargs" {
            memory.state = InterpreterState::default();
        }
        let read = if name == b"xargs" {
            let commands = xargs_commands(words, &text);
            if let Ok([first, ..]) = commands.as_deref()
                && !hub.launch.legacy
                && let Err(failure) = check_launch("xargs", first, files)
            {
                return self.report_start_failure(failure, streams, hub, files);
            }
            commands.map(|commands| xargs_code(commands, hub.launch.legacy))
        } else {
            memory.line = 0;
            memory.variables.retain(|_, variable| variable.exported);
            Start::read(words).and_then(|start| {
                if !start.reads() {
                    inside.input = streams.input;
                }
                let text = start.text(&text, files)?;
                memory.set("0", lossy(&start.name));
                memory.state.arguments = Arc::new(start.arguments);
                for (name, on) in start.settings {
                    memory.state.set(&name, on);
                }
                let code = read(&text, &Map::new());
                code.map_err(|snag| (format!("{snag}"), 2))
            })
        };
        match read {
            Ok(code) => {
                let id = hub.number();
                let mut child = Self::new(id, Arc::new(code), 0, memory);
                (child.streams, child.background) = (inside, self.background);
                hub.born.push(child);
                self.doing = Doing::Children(vec![id]);
            }
            Err((text, status)) => {
                let line = format!("{}: {text}\n", lossy(name));
                self.status = status;
                self.print(streams.to[1], line, hub, files);
            }
        }
    }
}

type Refused = (String, i32);

/// What `sh` is asked for.
#[derive(Default)]
pub(super) struct Start {
    /// Settings such as `e` and `pipefail`, each on or off.
    settings: Vec<(String, bool)>,
    /// `-c TEXT`
    text: Option<Vec<u8>>,
    file: Option<Vec<u8>>,
    /// `$0`, and what follows it.
    name: Vec<u8>,
    arguments: Vec<Vec<u8>>,
}

impl Start {
    fn read(words: &[Vec<u8>]) -> Result<Self, Refused> {
        let (mut start, mut words) = (Self::default(), words.iter());
        let (mut is_text, mut reads) = (false, false);
        while let Some(letters) = words.as_slice().first().filter(|word| word.len() > 1) {
            let on = letters[0] == b'-';
            if !on && letters[0] != b'+' {
                break;
            }
            words.next();
            match letters.as_slice() {
                b"--" => break,
                // There is no file that these would read.
                b"--login" | b"--norc" | b"--noprofile" => continue,
                _ => {}
            }
            for letter in &letters[1..] {
                match letter {
                    b'c' => is_text = true,
                    b's' => reads = true,
                    b'i' | b'l' => {}
                    b'o' => {
                        let name = words.next().map(|word| lossy(word));
                        start.settings.push((name.unwrap_or_default(), on));
                    }
                    letter => start.settings.push((char::from(*letter).to_string(), on)),
                }
            }
        }
        let mut known = InterpreterState::default();
        if let Some((name, _)) = start
            .settings
            .iter()
            .find(|setting| !known.set(&setting.0, setting.1))
        {
            return Err((format!("{name}: invalid option"), 2));
        }
        start.name = b"bash".to_vec();
        if is_text {
            let text = words.next().cloned();
            start.text = Some(text.ok_or(("-c: option requires an argument".to_owned(), 2))?);
            start.name = words.next().cloned().unwrap_or(start.name);
        } else if !reads && let Some(file) = words.next() {
            (start.file, start.name) = (Some(file.clone()), file.clone());
        }
        start.arguments = words.cloned().collect();
        Ok(start)
    }

    /// Whether the script is its input; one that is given by word or name leaves that alone.
    pub(super) fn reads_input(words: &[Vec<u8>]) -> bool {
        Self::read(words).is_ok_and(|start| start.reads())
    }

    const fn reads(&self) -> bool {
        self.text.is_none() && self.file.is_none()
    }

    fn text(&self, input: &[u8], files: &Files) -> Result<String, Refused> {
        match (&self.text, &self.file) {
            (Some(text), _) => Ok(lossy(text)),
            (_, Some(path)) => {
                let bytes = files.read(path);
                let bytes = bytes.map_err(|why| (format!("{}: {why}", lossy(path)), 127))?;
                Ok(lossy(&bytes))
            }
            _ => Ok(lossy(input)),
        }
    }
}

/// The commands that `xargs` runs.
fn xargs_commands(words: &[Vec<u8>], input: &[u8]) -> Result<Vec<Vec<Vec<u8>>>, Refused> {
    let (mut place, mut most, mut null, mut lines) = (None, usize::MAX, false, false);
    let (mut at, mut skips, mut sign) = (0, false, None);
    while let Some(option) = words.get(at).filter(|word| word.starts_with(b"-")) {
        let letter = option.get(1).copied().unwrap_or_default();
        let takes = b"InLPd".contains(&letter);
        let value = if takes && option.len() == 2 {
            at += 1;
            words.get(at).cloned().unwrap_or_default()
        } else {
            option[2.min(option.len())..].to_vec()
        };
        at += 1;
        match letter {
            b'I' => place = Some(value),
            b'n' | b'L' => {
                lines |= letter == b'L';
                let count = lossy(&value).parse().ok().filter(|number| *number > 0);
                most = count.ok_or_else(|| (format!("invalid number \"{}\"", lossy(&value)), 1))?;
            }
            b'0' => null = true,
            b'd' => sign = Some(delimiter(&value)?),
            b'r' => skips = true,
            // One after the other is as good: nobody can tell.
            b'P' => {}
            _ => return Err((format!("invalid option -- '{}'", char::from(letter)), 1)),
        }
    }
    let echo = [b"echo".to_vec()];
    let command = if at < words.len() {
        &words[at..]
    } else {
        &echo
    };
    let items: Vec<Vec<u8>> = if let Some(sign) = sign.or(null.then_some(0)) {
        let input = input.strip_suffix(&[sign]).unwrap_or(input);
        input
            .split(|byte| *byte == sign)
            .map(<[u8]>::to_vec)
            .collect()
    } else if place.is_some() || lines {
        let lines = input.split(|byte| *byte == b'\n');
        lines.map(|line| line.trim_ascii_start().to_vec()).collect()
    } else {
        split(input)?
    };
    let items: Vec<Vec<u8>> = items
        .into_iter()
        .filter(|bytes| !bytes.is_empty())
        .collect();
    Ok(if let Some(place) = place {
        let fill = |item: &Vec<u8>| {
            command
                .iter()
                .map(|word| filled(word, &place, item))
                .collect()
        };
        items.iter().map(fill).collect()
    } else if items.is_empty() && !skips {
        vec![command.to_vec()]
    } else {
        let batches = items.chunks(most.min(5_000));
        batches.map(|batch| [command, batch].concat()).collect()
    })
}

/// A script that runs these commands, and exits with the status of `xargs`.
fn xargs_code(commands: Vec<Vec<Vec<u8>>>, legacy: bool) -> Code {
    let mut code = Code::default();
    for words in commands {
        code.ops.push(Op::BeginWords);
        for word in words {
            code.ops.extend([Op::Text(word, true), Op::NextWord]);
        }
        code.ops.push(Op::Run);
        if !legacy {
            stop_on_255(&mut code.ops);
        }
        record_failure(&mut code.ops);
    }
    let exit = Op::Text(b"exit".to_vec(), true);
    let status = Op::Value(FAILED.to_owned(), Quoting::Split);
    code.ops
        .extend([Op::BeginWords, exit, Op::NextWord, status, Op::NextWord]);
    code.ops.push(Op::Run);
    code
}

/// What `-d` parts words at.
fn delimiter(value: &[u8]) -> Result<u8, Refused> {
    Ok(match value {
        b"\\n" => b'\n',
        b"\\t" => b'\t',
        b"\\0" => 0,
        [one] => *one,
        _ => return Err(("Invalid input delimiter specification".to_owned(), 1)),
    })
}

/// Holds the status of `xargs` once a command has failed.
const FAILED: &str = "?xargs";

/// Appends `case $? in 255) exit 124; esac`: a command stops `xargs` by exiting with 255.
fn stop_on_255(ops: &mut Vec<Op>) {
    let status = Op::Value("?".to_owned(), Quoting::Quoted);
    ops.extend([Op::BeginWords, status, Op::CaseSubject]);
    ops.extend([Op::BeginWords, Op::Text(b"255".to_vec(), true)]);
    let at = ops.len();
    ops.extend([Op::JumpIfMatches(at + 2), Op::Jump(at + 4)]);
    ops.extend([Op::Status(124), Op::Exit, Op::EndCase]);
}

/// Appends steps that set [`FAILED`] if the last command failed.
fn record_failure(ops: &mut Vec<Op>) {
    ops.push(Op::JumpIfOk(ops.len() + 7));
    let failed = Op::Text(b"123".to_vec(), true);
    ops.extend([
        Op::BeginWords,
        failed,
        Op::Assign(FAILED.to_owned(), false),
        Op::BeginWords,
    ]);
    ops.push(Op::Run);
    // `exit` alone repeats the last status.
    ops.push(Op::Status(0));
}

/// A word with the item in the place that was named.
fn filled(word: &[u8], place: &[u8], item: &[u8]) -> Vec<u8> {
    let (mut text, mut rest) = (Vec::new(), word);
    while let Some((first, after)) = rest.split_first() {
        if !place.is_empty() && rest.starts_with(place) {
            text.extend_from_slice(item);
            rest = &rest[place.len()..];
        } else {
            text.push(*first);
            rest = after;
        }
    }
    text
}

/// Words as `xargs` parts them: at blanks, but for what is quoted.
fn split(input: &[u8]) -> Result<Vec<Vec<u8>>, Refused> {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<Vec<u8>>, None);
    let mut bytes = input.iter().copied();
    while let Some(byte) = bytes.next() {
        match (quote, byte) {
            (Some(sign), byte) if sign == byte => quote = None,
            (None, b'\'' | b'"') => {
                quote = Some(byte);
                word.get_or_insert_default();
            }
            (None, b'\\') => word.get_or_insert_default().extend(bytes.next()),
            (None, byte) if byte.is_ascii_whitespace() => words.extend(word.take()),
            (_, byte) => word.get_or_insert_default().push(byte),
        }
    }
    if let Some(sign) = quote {
        let kind = if sign == b'"' { "double" } else { "single" };
        let text = format!(
            "unmatched {kind} quote; by default quotes are special to xargs unless you use the -0 \
             option"
        );
        return Err((text, 1));
    }
    words.extend(word);
    Ok(words)
}
