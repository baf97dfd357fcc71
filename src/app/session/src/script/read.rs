//! Parses the text of a script.

use std::str::FromStr;

use bytes::Bytes;

use super::{
    BranchPosition, Directive, Fork, INPUTS_MAX, InputKeyword, Playhead, RecordedHash, Script,
    ScriptBranch, ScriptError, ScriptErrorKind, ScriptInput, ScriptTime, TIME_MAX, TypedId,
    VERSION,
    config::{self},
    keyword::COPY_KEYWORD,
    keyword::{ExternalCallKeyword, SignalName},
    token::{ABSENT_TOKEN, is_reserved, next_token, starts_with_quote},
};
use crate::{
    Borrowed, Caption, Command, ExternalAction, ExternalCall, FIRST_SHELL, Input, Refusal,
    commands, stored,
    time::{BRANCHES_MAX, CAPTIONS_MAX, MAIN_BRANCH},
};
use units::Micros;

/// A parsed script and its source line numbers. For each branch, `line_numbers` holds the line
/// of the branch's declaration followed by the line of each input.
pub(super) struct ParsedScript {
    pub(super) script: Script,
    pub(super) line_numbers: Vec<Vec<usize>>,
    /// The number of the last line, unless the last branch has its `end` line.
    pub(super) unfinished_at: Option<usize>,
    /// Whether the text had an earlier version of the format.
    pub(super) is_upgraded: bool,
}

struct ScriptParser {
    script: Script,
    line_numbers: Vec<Vec<usize>>,
    member_names: Vec<String>,
    shell: String,
    previous_time: Micros,
    line_number: usize,
    /// Whether the previous line was a command that a line starting with `|` may continue.
    can_continue: bool,
    input_count: usize,
    /// Whether the current branch has an `end` line after its last input.
    has_ended: bool,
}

type ScriptResult<T> = Result<T, ScriptErrorKind>;

fn syntax_error<T>(message: &str) -> ScriptResult<T> {
    Err(ScriptErrorKind::Unread(message.to_owned()))
}

/// Parses a script up to its first invalid line. Returns the part that was parsed, and the error if
/// there was one.
pub(super) fn parse_script(text: &str) -> (ParsedScript, Option<ScriptError>) {
    let upgraded = stored::script::upgrade(text);
    let text = upgraded.as_deref().unwrap_or(text);
    let mut parser = ScriptParser {
        script: Script {
            config: sim::Config::tutorial(),
            branches: vec![empty_branch(MAIN_BRANCH.to_owned(), None)],
            playhead: None,
            selection: String::new(),
            hash: None,
        },
        line_numbers: vec![vec![1]],
        member_names: Vec::new(),
        shell: FIRST_SHELL.to_owned(),
        previous_time: Micros::ZERO,
        line_number: 0,
        can_continue: false,
        input_count: 0,
        has_ended: false,
    };
    parser.update_member_names();
    let result = text
        .split('\n')
        .try_for_each(|line| parser.parse_line(line));
    let line = parser.line_number;
    let parsed = ParsedScript {
        script: parser.script,
        line_numbers: parser.line_numbers,
        unfinished_at: (!parser.has_ended).then(|| text.trim_end().lines().count()),
        is_upgraded: upgraded.is_some(),
    };
    // A saved script starts with its header, and each of its lines ends with a newline.
    let is_cut_off = line > 1
        && text.starts_with(Directive::Head.word())
        && text.split('\n').nth(line).is_none();
    let error = result.err().map(|why| match why {
        ScriptErrorKind::Unread(message) if is_cut_off => ScriptErrorKind::CutOff(message),
        why @ ScriptErrorKind::Time(_) if is_cut_off => ScriptErrorKind::CutOff(why.to_string()),
        why => why,
    });
    (parsed, error.map(|why| ScriptError { line, why }))
}

fn empty_branch(name: String, fork: Option<Fork>) -> ScriptBranch {
    let end = fork.map_or_else(ScriptTime::default, |fork| fork.at.place);
    // Without an `end` line, no events happen between the fork and the end of the branch.
    let end = ScriptTime {
        events: None,
        ..end
    };
    ScriptBranch {
        name,
        fork,
        inputs: Vec::new(),
        end,
        result_checksums: String::new(),
        typed_ids: Vec::new(),
        captions: Vec::new(),
        comparison: None,
    }
}

impl ScriptParser {
    fn update_member_names(&mut self) {
        self.member_names = config::script_member_names(&self.script.config.members);
    }

    fn parse_line(&mut self, line: &str) -> ScriptResult<()> {
        self.line_number += 1;
        let line = line.strip_suffix('\r').unwrap_or(line);
        if let Some(more) = line.strip_prefix('|') {
            return self.append_continuation_line(more);
        }
        self.can_continue = false;
        let Some((token, rest)) = next_token(line) else {
            return match line.trim() {
                "" => Ok(()),
                _ => syntax_error("unterminated quote"),
            };
        };
        let bare = str::from_utf8(&token)
            .ok()
            .filter(|_| !starts_with_quote(line));
        if bare.is_some_and(|bare| bare.starts_with('#')) {
            return Ok(());
        }
        let Some(part) = bare.and_then(Directive::named) else {
            return self.parse_input(line);
        };
        match part {
            Directive::Head => self.parse_header(rest)?,
            Directive::Branch => self.parse_branch(rest)?,
            Directive::End => {
                let (place, _) = self.parse_time(rest)?;
                let end = place.ok_or(ScriptErrorKind::Unread(
                    "end needs a time: end 15.7s".to_owned(),
                ))?;
                self.current_branch().end = end;
                self.has_ended = true;
            }
            Directive::ResultChecksums => rest
                .trim()
                .clone_into(&mut self.current_branch().result_checksums),
            Directive::TypedIds => {
                let Some(ids) = rest.split_whitespace().map(TypedId::parse).collect() else {
                    return syntax_error("expected IDs such as 3.0:694d77aa9e38260f");
                };
                self.current_branch().typed_ids = ids;
            }
            Directive::Caption => self.parse_caption(rest)?,
            Directive::Comparison => {
                self.current_branch().comparison = Some(next_text_token(rest)?.0.into());
            }
            Directive::At => self.parse_playhead(rest)?,
            Directive::Select => self.script.selection = next_text_token(rest)?.0,
            Directive::Hash => self.parse_hash(rest)?,
        }
        Ok(())
    }

    fn parse_caption(&mut self, rest: &str) -> ScriptResult<()> {
        let Some((at, rest)) = self.parse_branch_position(rest)? else {
            return syntax_error(
                r#"expected a caption such as: caption-at 2 7.5s "What happens?""#,
            );
        };
        let text = match starts_with_quote(rest) {
            true => next_text_token(rest)?.0,
            false => rest.to_owned(),
        };
        let text = Caption::validate(&text).map_err(ScriptErrorKind::Refused)?;
        let captions = &mut self.current_branch().captions;
        if captions.len() >= CAPTIONS_MAX {
            return Err(ScriptErrorKind::Refused(Refusal::TooManyCaptions(
                CAPTIONS_MAX,
            )));
        }
        captions.push((at, text));
        Ok(())
    }

    /// Parses the arguments of a `hash` line: the state hash, and the release that computed it.
    fn parse_hash(&mut self, rest: &str) -> ScriptResult<()> {
        let (hash, rest) = next_text_token(rest)?;
        let state = u64::from_str_radix(&hash, 16);
        let why = |_| ScriptErrorKind::Unread("the hash must be 16 hex digits".to_owned());
        let state = state.map_err(why)?;
        let (release, _) = next_text_token(rest)?;
        self.script.hash = Some(RecordedHash { state, release });
        Ok(())
    }

    /// Appends a continuation line (one that starts with `|`) to the previous command.
    fn append_continuation_line(&mut self, more: &str) -> ScriptResult<()> {
        let open = self.can_continue;
        let last = self.current_branch().inputs.last_mut();
        match last.map(|last| &mut last.input) {
            Some(Input::Submit { line, .. }) if open => {
                line.push('\n');
                line.push_str(more);
                Ok(())
            }
            _ => {
                syntax_error("a line starting with | must follow a command, such as: $ put a <<EOF")
            }
        }
    }

    fn parse_header(&mut self, rest: &str) -> ScriptResult<()> {
        let (version, rest) = next_text_token(rest)?;
        if version != VERSION.to_string() {
            return Err(ScriptErrorKind::Version(version));
        }
        if let Some(problem) = config::usable_settings(rest).1.first() {
            return syntax_error(&problem.to_string());
        }
        self.script.config = config::parse_config(rest).map_err(ScriptErrorKind::Unread)?;
        self.update_member_names();
        Ok(())
    }

    fn current_branch(&mut self) -> &mut ScriptBranch {
        let branches = &mut self.script.branches;
        branches
            .last_mut()
            .expect("the parser starts with one branch")
    }

    fn parse_branch(&mut self, rest: &str) -> ScriptResult<()> {
        let (name, rest) = next_text_token(rest)?;
        if rest.trim().is_empty() && self.input_count == 0 && self.script.branches.len() == 1 {
            self.current_branch().name = name;
            return Ok(());
        }
        if self.script.branches.len() >= BRANCHES_MAX {
            return Err(ScriptErrorKind::Refused(Refusal::TooManyBranches(
                BRANCHES_MAX,
            )));
        }
        let (parent, rest) = self.parse_branch_reference(rest)?;
        let Some((at, _)) = self.parse_branch_position(rest)? else {
            return syntax_error(
                "branch needs an input count and a time, as in: branch B main 2 7.5s",
            );
        };
        if self
            .script
            .branches
            .iter()
            .any(|branch| branch.name == name)
        {
            return syntax_error("a branch with this name already exists");
        }
        self.previous_time = at.place.time;
        self.has_ended = false;
        let fork = Fork { branch: parent, at };
        self.script.branches.push(empty_branch(name, Some(fork)));
        self.line_numbers.push(vec![self.line_number]);
        Ok(())
    }

    /// Parses the name of a branch that was declared earlier. Returns the branch's index and the
    /// rest of the line.
    fn parse_branch_reference<'a>(&self, rest: &'a str) -> ScriptResult<(usize, &'a str)> {
        let (name, rest) = next_text_token(rest)?;
        let index = self
            .script
            .branches
            .iter()
            .position(|branch| branch.name == name);
        match index {
            Some(index) => Ok((index, rest)),
            None => syntax_error("unknown branch; define it on an earlier line"),
        }
    }

    fn parse_playhead(&mut self, rest: &str) -> ScriptResult<()> {
        let (branch, rest) = self.parse_branch_reference(rest)?;
        let at = self.parse_branch_position(rest)?.map(|(at, _)| at);
        self.script.playhead = Some(Playhead { branch, at });
        Ok(())
    }

    /// Parses an input count followed by a time, and returns them with the rest of the line. Returns `None` if there
    /// is no further token.
    fn parse_branch_position<'a>(
        &self,
        rest: &'a str,
    ) -> ScriptResult<Option<(BranchPosition, &'a str)>> {
        let Some((inputs, rest)) = next_token(rest) else {
            return Ok(None);
        };
        let inputs = parse_number(&inputs)?;
        let (place, rest) = self.parse_time(rest)?;
        let place = place.ok_or(ScriptErrorKind::Unread(
            "expected a time, as in: 2 7.5s".to_owned(),
        ))?;
        Ok(Some((BranchPosition { inputs, place }, rest)))
    }

    /// Parses the time at the start of a line, if there is one. Returns the time and the rest of
    /// the line.
    fn parse_time<'a>(&self, line: &'a str) -> ScriptResult<(Option<ScriptTime>, &'a str)> {
        let Some((token, rest)) = next_token(line).filter(|_| !starts_with_quote(line)) else {
            return Ok((None, line));
        };
        let token = String::from_utf8_lossy(&token);
        let (time, events) = match token.split_once('/') {
            Some((time, events)) => (time, Some(events)),
            None => (token.as_ref(), None),
        };
        let time = match (time.strip_prefix('+'), time.strip_suffix('s')) {
            (Some(span), _) => commands::parse_scaled_decimal(span, 1_000)
                .map(|number| self.previous_time + Micros(number)),
            (None, Some(time)) => commands::parse_scaled_decimal(time, 1_000_000).map(Micros),
            (None, None) => None,
        };
        let Some(time) = time else {
            return Ok((None, line));
        };
        if time > TIME_MAX {
            return Err(ScriptErrorKind::TooLong);
        }
        let events = events
            .map(|event| parse_number(event.as_bytes()))
            .transpose()?;
        Ok((Some(ScriptTime { time, events }), rest))
    }

    /// Fails if a line starts with a word that begins like a time, and that no earlier line gave to a shell.
    fn reject_mistyped_time(&self, line: &str) -> ScriptResult<()> {
        let word = line.split_whitespace().next().unwrap_or_default();
        let is_its_name = |input: &Input| {
            matches!(input, Input::OpenShell { name } | Input::OpenGoShell { name }
                | Input::CopyShell { name, .. } if name == word)
        };
        if word.starts_with(|ch: char| ch.is_ascii_digit() || "+-.".contains(ch))
            && word.contains(|ch: char| ch.is_ascii_digit())
            && word != self.shell
            && !self.script.inputs().any(is_its_name)
        {
            return Err(ScriptErrorKind::Time(units::excerpt(word)));
        }
        Ok(())
    }

    fn parse_input(&mut self, line: &str) -> ScriptResult<()> {
        let (place, mut rest) = self.parse_time(line)?;
        if place.is_none() {
            self.reject_mistyped_time(line)?;
        }
        let place = place.unwrap_or(ScriptTime {
            time: self.previous_time,
            events: None,
        });
        if place.time < self.previous_time {
            return syntax_error("this line's time is earlier than the previous line's");
        }
        let keyword = loop {
            let quoted = starts_with_quote(rest);
            let Some((token, after)) = next_token(rest) else {
                return syntax_error("expected an action, such as: $ put a 1");
            };
            let token = String::from_utf8(token).map_err(|_| invalid_utf8_error())?;
            let whole = std::mem::replace(&mut rest, after);
            match InputKeyword::named(&token).filter(|_| !quoted) {
                // The keyword `sim` is also the first word of the fault command, so put it back.
                Some(InputKeyword::Fault) => {
                    rest = whole;
                    break InputKeyword::Fault;
                }
                Some(keyword) => break keyword,
                None if !quoted && is_reserved(&token) => {
                    return syntax_error("expected an action, such as: $ put a 1");
                }
                None => self.shell = token,
            }
        };
        let inputs = self.parse_arguments(keyword, rest)?;
        self.previous_time = place.time;
        self.has_ended = false;
        let inputs = inputs.into_iter().enumerate().map(|(number, input)| {
            // All faults on one line happen at the same moment, with no events between them.
            let events = place.events.filter(|_| number == 0);
            let place = ScriptTime { events, ..place };
            ScriptInput { place, input }
        });
        let inputs: Vec<ScriptInput> = inputs.collect();
        self.input_count += inputs.len();
        if self.input_count > INPUTS_MAX {
            return Err(ScriptErrorKind::TooLong);
        }
        let (line, lines) = (self.line_number, self.line_numbers.last_mut());
        lines
            .expect("every branch has a list of line numbers")
            .extend(inputs.iter().map(|_| line));
        let here = self.current_branch();
        here.end = ScriptTime {
            events: None,
            ..place
        };
        here.inputs.extend(inputs);
        Ok(())
    }

    fn parse_arguments(&mut self, keyword: InputKeyword, rest: &str) -> ScriptResult<Vec<Input>> {
        let shell = self.shell.clone();
        let argument = || next_text_token(rest).map(|(token, _)| token);
        Ok(vec![match keyword {
            InputKeyword::Line => {
                self.can_continue = true;
                let line = rest.to_owned();
                Input::Submit { shell, line }
            }
            InputKeyword::Type => Input::Submit {
                shell,
                line: argument()?,
            },
            InputKeyword::Stdin => Input::Stdin {
                shell,
                text: argument()?,
            },
            InputKeyword::Interrupt => Input::Interrupt { shell },
            InputKeyword::EndOfInput => Input::EndOfInput { shell },
            InputKeyword::Signal => {
                let Some(name) = SignalName::named(&argument()?) else {
                    return syntax_error("the signal must be INT, TERM or KILL");
                };
                let signal = name.into();
                Input::Signal { shell, signal }
            }
            InputKeyword::Open => {
                let (name, rest) = next_text_token(rest)?;
                match next_text_token(rest) {
                    Ok((word, rest)) if word == COPY_KEYWORD => {
                        let (original, _) = next_text_token(rest)?;
                        Input::CopyShell { name, original }
                    }
                    _ => Input::OpenShell { name },
                }
            }
            InputKeyword::OpenGo => Input::OpenGoShell { name: argument()? },
            InputKeyword::Close => Input::CloseShell { name: argument()? },
            InputKeyword::Endpoint => {
                let endpoint = argument()?;
                Input::Endpoint { shell, endpoint }
            }
            InputKeyword::File => {
                let (path, rest) = next_text_token(rest)?;
                let Some((bytes, _)) = next_token(rest) else {
                    return syntax_error("expected the file's contents after its path");
                };
                let bytes = bytes.into();
                Input::File { path, bytes }
            }
            InputKeyword::CrashLeader => parse_leader_crash(rest)?,
            InputKeyword::Reseed => Input::Reseed(parse_number(argument()?.as_bytes())?),
            InputKeyword::Borrow => Input::Borrow(parse_borrowed_file(rest)?),
            InputKeyword::External => parse_external_action(rest)?,
            InputKeyword::Run => {
                let command = parse_run_command(rest)?;
                Input::Run { shell, command }
            }
            InputKeyword::Fault => {
                let faults = commands::parse_script_faults(rest, &self.member_names);
                let faults = faults.map_err(|fault| ScriptErrorKind::Unread(fault.to_string()))?;
                return Ok(faults.into_iter().map(Input::Fault).collect());
            }
        }])
    }
}

/// Parses the arguments of a `crash-leader-after` line: the step, the command and the call.
fn parse_leader_crash(rest: &str) -> ScriptResult<Input> {
    let (step, rest) = next_text_token(rest)?;
    let (command, rest) = next_text_token(rest)?;
    let (call, _) = next_text_token(rest)?;
    let Some(step) = sim::CrashStep::from_name(&step) else {
        return syntax_error(
            "expected a step of a write, such as: crash-leader-after appended 1 1",
        );
    };
    Ok(Input::CrashLeader {
        step,
        command: parse_number(command.as_bytes())?,
        call: parse_number(call.as_bytes())?,
    })
}

/// Parses the arguments of a `borrow` line: the path, the size in bytes and the SHA-256 digest.
fn parse_borrowed_file(rest: &str) -> ScriptResult<Borrowed> {
    let (path, rest) = next_text_token(rest)?;
    let (size, rest) = next_text_token(rest)?;
    let (digest, _) = next_text_token(rest)?;
    let Some(sha256) = Borrowed::parse_digest(&digest) else {
        return syntax_error("borrow needs the file's size and its SHA-256 (64 hex digits)");
    };
    Ok(Borrowed {
        path,
        size: parse_number(size.as_bytes())?,
        sha256,
        content: None,
    })
}

/// Parses the arguments of an `outside` line: the call number, the action's keyword and the
/// action's arguments.
fn parse_external_action(rest: &str) -> ScriptResult<Input> {
    let (call, rest) = next_text_token(rest)?;
    let (token, rest) = next_text_token(rest)?;
    let bytes = |rest| match next_token(rest) {
        Some((bytes, rest)) => Ok((Bytes::from(bytes), rest)),
        None => syntax_error("expected the bytes of the external client's message"),
    };
    let action = match ExternalCallKeyword::named(&token) {
        Some(ExternalCallKeyword::Call) => {
            let (endpoint, rest) = next_text_token(rest)?;
            let (method, rest) = next_text_token(rest)?;
            let (token, rest) = next_text_token(rest)?;
            let (wants_leader, rest) = next_text_token(rest)?;
            let quoted = starts_with_quote(rest);
            let (message, rest) = bytes(rest)?;
            let has_message = quoted || message != ABSENT_TOKEN.as_bytes();
            let program = next_token(rest).map_or_else(Vec::new, |(program, _)| program);
            ExternalAction::Call(ExternalCall {
                endpoint,
                method,
                program: String::from_utf8(program).map_err(|_| invalid_utf8_error())?,
                token,
                wants_leader: wants_leader == "true",
                message: has_message.then_some(message),
            })
        }
        Some(ExternalCallKeyword::Message) => ExternalAction::Message(bytes(rest)?.0),
        Some(ExternalCallKeyword::End) => ExternalAction::End,
        Some(ExternalCallKeyword::Gone) => ExternalAction::Gone,
        Some(ExternalCallKeyword::Timeout) => ExternalAction::Timeout,
        Some(ExternalCallKeyword::Block) => ExternalAction::Block,
        Some(ExternalCallKeyword::Resume) => ExternalAction::Resume,
        Some(ExternalCallKeyword::Identify) => {
            let (endpoint, rest) = next_text_token(rest)?;
            let (program, _) = next_text_token(rest)?;
            ExternalAction::Identify { endpoint, program }
        }
        None => {
            return syntax_error("expected an action such as call or gone after the call number");
        }
    };
    let call = parse_number(call.as_bytes())?;
    Ok(Input::External { call, action })
}

/// Parses the arguments of a `run` line: the display text, the number of environment variables,
/// their names and values, standard input, and the command's arguments.
fn parse_run_command(rest: &str) -> ScriptResult<Command> {
    let (shown, rest) = next_text_token(rest)?;
    let (count, mut rest) = next_text_token(rest)?;
    let mut environment = Vec::new();
    for _ in 0..parse_number::<usize>(count.as_bytes())? {
        let (name, after) = next_text_token(rest)?;
        let (value, after) = next_text_token(after)?;
        environment.push((name, value));
        rest = after;
    }
    let open = !starts_with_quote(rest);
    let Some((stdin, mut rest)) = next_token(rest) else {
        return syntax_error("run needs the command's standard input, or - to leave it open");
    };
    let stdin = (!open || stdin != ABSENT_TOKEN.as_bytes()).then_some(stdin);
    let mut args = Vec::new();
    while let Some((token, after)) = next_token(rest) {
        args.push(token);
        rest = after;
    }
    if !rest.is_empty() {
        return syntax_error("unterminated quote");
    }
    Ok(Command {
        text: shown,
        words: args,
        environment,
        stdin,
    })
}

/// Returns the argument of the script's last `select` line, or an empty string if there is none.
/// This works even if earlier lines are invalid.
pub(super) fn find_selection(script: &str) -> String {
    let lines = script.lines().rev().map(next_token);
    let selects = |(token, _): &(Vec<u8>, _)| token == Directive::Select.word().as_bytes();
    let rest = lines
        .flatten()
        .find(selects)
        .map(|(_, rest)| next_text_token(rest));
    rest.and_then(Result::ok)
        .map(|(selection, _)| selection)
        .unwrap_or_default()
}

fn invalid_utf8_error() -> ScriptErrorKind {
    ScriptErrorKind::Unread("invalid UTF-8".to_owned())
}

/// Parses the next token as UTF-8 text. Returns the token and the rest of the line.
fn next_text_token(rest: &str) -> ScriptResult<(String, &str)> {
    let Some((token, rest)) = next_token(rest) else {
        return syntax_error("missing argument or unterminated quote");
    };
    let token = String::from_utf8(token).map_err(|_| invalid_utf8_error())?;
    Ok((token, rest))
}

fn parse_number<T: FromStr>(token: &[u8]) -> ScriptResult<T> {
    let text = String::from_utf8_lossy(token);
    match text.parse() {
        Ok(number) => Ok(number),
        Err(_) => syntax_error("expected a number"),
    }
}
