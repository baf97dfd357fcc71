//! Runs the steps of a test case on a `Player` and records their output. It must not depend on
//! which cluster the player controls.

use std::collections::BTreeMap;

use base64::{Engine, engine::general_purpose::STANDARD};
use regex_lite::Regex;

use super::{
    case::{Action, CaseError, CaseSetup, CaseStep, Stdin},
    case_run::CaseRun,
    cut_links::CutLinks,
    directive::{Directive, NodeAction},
    http,
    links::Links,
    one_of::PossibleResults,
    player::{Line, Outcome, Player},
    rules::Rules,
    transcript::{Block, CommandResult, PrintedText},
    variables::{self, Variables},
};
use ctl::job::{Output, Signal};
use session::{Refusal, UNNUMBERED_LINE};
use units::Micros;

/// The interval at which a waiting directive checks its condition.
const POLL_INTERVAL: Micros = Micros::from_ms(10);

/// The longest that `@lines` waits for output.
const LINES_TIMEOUT: Micros = Micros::from_secs(20);

/// The longest that `@int`, `@term`, `@kill` and `@wait` wait for the command to exit.
const EXIT_TIMEOUT: Micros = Micros::from_secs(40);

/// Runs a test case step by step, and holds its variables and background commands.
pub struct Runner<P> {
    player: P,
    rules: Rules,
    variables: Variables,
    /// The case variables that have already been set in the interactive shell.
    variables_in_shell: Variables,
    environment: BTreeMap<String, String>,
    /// The command line of each running background command, by name.
    background: BTreeMap<String, String>,
    /// The number of steps recorded in the transcript so far.
    step_count: usize,
    /// The raw standard output of the last step.
    last_stdout: Vec<u8>,
    sort_next: bool,
    possible_results: PossibleResults,
    /// The links that the case's directives have cut.
    cuts: CutLinks,
    /// Whether the case is a shell script, whose commands the shell parses itself.
    is_shell_script: bool,
}

/// The recorded result of one step of a test case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepOutcome {
    /// The step's transcript before values that depend on randomness or time are masked.
    pub raw: Block,
    /// The step's transcript after values that depend on randomness or time are masked.
    pub block: Block,
    /// The command's output and exit code, or `None` if the step only started a background command.
    pub outcome: Option<Outcome>,
}

impl<P: Player> Runner<P> {
    /// Creates a runner for a case with the given setup, and defines the built-in variables such as
    /// `$EP1` and `$M1`.
    pub fn new(player: P, setup: &CaseSetup) -> Self {
        let members = player.member_ids();
        let rules = Rules::new(player.cluster_id(), &members);
        let mut variables = Variables::from([("HOST".to_owned(), "127.0.0.1".to_owned())]);
        let endpoints: Vec<String> = ["2379", "22379", "32379", "42379", "52379"]
            .map(|port| format!("127.0.0.1:{port}"))
            .into();
        for (index, endpoint) in endpoints.iter().enumerate() {
            variables.insert(format!("EP{}", index + 1), endpoint.clone());
        }
        variables.insert("EPS".to_owned(), endpoints[..setup.members].join(","));
        for (index, id) in members.iter().enumerate() {
            variables.insert(format!("M{}", index + 1), format!("{id:x}"));
            variables.insert(format!("M{}DEC", index + 1), id.to_string());
        }
        Self {
            player,
            rules,
            variables,
            variables_in_shell: Variables::new(),
            environment: BTreeMap::from([("ETCDCTL_API".to_owned(), "3".to_owned())]),
            background: BTreeMap::new(),
            step_count: 0,
            last_stdout: Vec::new(),
            sort_next: false,
            possible_results: PossibleResults::default(),
            cuts: CutLinks::default(),
            is_shell_script: setup.typed,
        }
    }

    /// Returns the player, so that the caller can inspect the cluster.
    pub const fn player(&self) -> &P {
        &self.player
    }

    /// Runs one step and returns its result, or `None` for a directive that records nothing.
    ///
    /// # Errors
    /// Fails if the step cannot be run, for example because it names an unknown member or times out
    /// waiting.
    pub fn step(&mut self, step: &CaseStep) -> Result<Option<StepOutcome>, CaseError> {
        let result = match &step.action {
            Action::Run { text, stdin } => self.run_command(text, stdin).map(Some),
            Action::Start { name, text, stdin } => {
                self.start_background_command(name, text, stdin).map(Some)
            }
            Action::Direct(directive) => self.run_directive(directive),
        };
        result.map_err(|text| CaseError {
            line: step.line,
            text,
        })
    }

    /// Checks that the case has ended all of its background commands.
    ///
    /// # Errors
    /// Fails if a background command is still running.
    pub fn finish(&self) -> Result<(), String> {
        match self.background.keys().next() {
            Some(name) => Err(format!(
                "background command {name} is still running at the end of the case"
            )),
            None => Ok(()),
        }
    }

    fn prepare_command(&self, text: &str, stdin: &Stdin) -> Result<Line, String> {
        if self.is_shell_script {
            return Ok(Line {
                text: text.to_owned(),
                ..Line::default()
            });
        }
        let mut line = self.expand_command(text, stdin)?;
        if http::is_curl(text) {
            if let Some(file) =
                http::redirect_body_to_stdin(&mut line.words, |name| self.player.read_file(name))
            {
                line.stdin = file;
            }
            line.words = http::curl_args(&line.words);
        }
        Ok(line)
    }

    fn expand_command(&self, text: &str, stdin: &Stdin) -> Result<Line, String> {
        // Simulator commands do not support quoting.
        let args = if text.starts_with("sim ") || text.starts_with("goreman ") {
            text.split_whitespace()
                .map(|arg| arg.as_bytes().to_vec())
                .collect()
        } else {
            variables::split_args(text, &self.variables)?
        };
        let stdin = match stdin {
            Stdin::Empty => Vec::new(),
            Stdin::Text { text, expand: true } => {
                variables::expand(text, &self.variables).into_bytes()
            }
            Stdin::Text {
                text,
                expand: false,
            } => text.clone().into_bytes(),
            Stdin::File(name) => self
                .player
                .read_file(name)
                .ok_or_else(|| format!("there is no file {name}"))?,
        };
        let environment = self
            .environment
            .iter()
            .map(|(n, v)| (n.clone(), v.clone()))
            .collect();
        Ok(Line {
            text: text.to_owned(),
            words: args,
            stdin,
            environment,
        })
    }

    fn run_command(&mut self, text: &str, stdin: &Stdin) -> Result<StepOutcome, String> {
        let line = self.prepare_command(text, stdin)?;
        let outcome = self.player.run(&line);
        self.step_count += 1;
        let header = format!("{} $ {}", self.step_count, first_line(text));
        Ok(self.record_finished_step(header, text, format_stdin(stdin), outcome))
    }

    fn start_background_command(
        &mut self,
        name: &str,
        text: &str,
        stdin: &Stdin,
    ) -> Result<StepOutcome, String> {
        if self.background.contains_key(name) {
            return Err(format!("a background command {name} is already running"));
        }
        let line = self.prepare_command(text, stdin)?;
        self.player.start(name, &line);
        self.background.insert(name.to_owned(), text.to_owned());
        self.step_count += 1;
        let header = format!("{} & {name} {}", self.step_count, first_line(text));
        let block = Block {
            head: header,
            result: None,
            sorted: false,
        };
        Ok(StepOutcome {
            raw: block.clone(),
            block,
            outcome: None,
        })
    }

    fn record_finished_step(
        &mut self,
        header: String,
        text: &str,
        stdin: Vec<String>,
        mut outcome: Outcome,
    ) -> StepOutcome {
        let curl = !self.is_shell_script && http::is_curl(text);
        let http = curl.then(|| http::take_http_status(text, &mut outcome.output.stdout));
        let result = CommandResult {
            stdin,
            exit: outcome.exit,
            http,
            stdout: PrintedText::from_bytes(&outcome.output.stdout),
            stderr: PrintedText::from_bytes(&outcome.output.stderr),
        };
        let sorted = std::mem::take(&mut self.sort_next);
        let raw = Block {
            head: header,
            result: Some(result),
            sorted,
        };
        let mut block = self.rules.apply(&raw);
        self.possible_results.record(&mut block);
        outcome.output.stdout.clone_into(&mut self.last_stdout);
        StepOutcome {
            raw,
            block,
            outcome: Some(outcome),
        }
    }

    fn run_directive(&mut self, directive: &Directive) -> Result<Option<StepOutcome>, String> {
        match directive {
            // These directives were applied when the player was created.
            Directive::Cluster(_)
            | Directive::Server(_)
            | Directive::Tls
            | Directive::World(_)
            | Directive::Release(_) => {}
            Directive::Environment(name, value) if value.is_empty() => {
                self.environment.remove(name);
            }
            Directive::Environment(name, value) => {
                let value = variables::expand(value, &self.variables);
                self.environment.insert(name.clone(), value);
            }
            Directive::Set(name, value) => {
                let value = variables::expand(value, &self.variables);
                self.variables.insert(name.clone(), value);
            }
            Directive::Capture { name, pattern, hex } => {
                self.capture_variable(name, pattern, *hex)?;
            }
            Directive::Advance(span) => self.player.advance(*span),
            Directive::Lines {
                name,
                count,
                stream,
            } => self.await_lines(name, *count, *stream)?,
            Directive::Send(name, text) => {
                self.require_background_command(name)?;
                self.player
                    .send_line(name, &variables::expand(text, &self.variables));
            }
            Directive::EndInput(name) => {
                self.require_background_command(name)?;
                self.player.end_input(name);
            }
            Directive::End { name, signal, verb } => {
                return self.end_background_command(name, *signal, verb).map(Some);
            }
            Directive::Node(member, action) => self.act_on_member(*member, *action)?,
            Directive::Leader(member) => {
                self.require_member(*member)?;
                self.player.move_leader(*member)?;
            }
            Directive::AwaitLeader => self.player.await_leader()?,
            Directive::Cut(links) => self.set_links(*links, true)?,
            Directive::Heal(links) => self.set_links(*links, false)?,
            Directive::AwaitRejoin if self.cuts.is_empty() => self.player.await_rejoin()?,
            Directive::AwaitRejoin => return Err("heal all links before @await-rejoin".to_owned()),
            Directive::OneOf(count) => self.possible_results.expect_one_of(*count)?,
            Directive::Sort => self.sort_next = true,
            Directive::Keep(kinds) => self.rules.disable_masking_of(kinds),
            Directive::Mask(pattern) => self
                .rules
                .add_mask_pattern(compile_multiline_regex(pattern)?),
            Directive::MakeFile(name, bytes) => {
                self.player.write_file(name, vec![b'x'; *bytes]);
            }
            Directive::MakeOperations(name, count) => {
                self.player.write_file(name, puts_as_json(*count));
            }
        }
        Ok(None)
    }

    fn set_links(&mut self, links: Links, is_cut: bool) -> Result<(), String> {
        for member in links.named_members() {
            self.require_member(member)?;
        }
        let directions = links.directions(self.player.member_ids().len());
        self.player.set_links(&directions, is_cut)?;
        for (from, to) in directions {
            self.cuts.set(from - 1, to - 1, is_cut);
        }
        Ok(())
    }

    fn require_background_command(&self, name: &str) -> Result<(), String> {
        let known = self.background.contains_key(name);
        known
            .then_some(())
            .ok_or_else(|| format!("no background command is named {name}"))
    }

    fn require_member(&self, member: usize) -> Result<(), String> {
        let known = (1..=self.player.member_ids().len()).contains(&member);
        known
            .then_some(())
            .ok_or_else(|| format!("there is no member {member}"))
    }

    fn act_on_member(&mut self, member: usize, action: NodeAction) -> Result<(), String> {
        self.require_member(member)?;
        self.player.node(member, action);
        Ok(())
    }

    fn capture_variable(&mut self, name: &str, pattern: &str, hex: bool) -> Result<(), String> {
        let pattern = compile_multiline_regex(pattern)?;
        let text = String::from_utf8_lossy(&self.last_stdout);
        let found = pattern.captures(&text).and_then(|groups| groups.get(1));
        let found = found
            .ok_or_else(|| format!("pattern {pattern} not found in {text:?}"))?
            .as_str();
        let value = if hex {
            let number: u64 = found
                .parse()
                .map_err(|_| format!("{found} is not a valid number"))?;
            format!("{number:016x}")
        } else {
            found.to_owned()
        };
        self.variables.insert(name.to_owned(), value);
        Ok(())
    }

    fn await_lines(&mut self, name: &str, count: usize, stream: Output) -> Result<(), String> {
        self.require_background_command(name)?;
        let mut waited = Micros::ZERO;
        loop {
            let mut output = self.player.output(name);
            let curl = |line: &&String| !self.is_shell_script && http::is_curl(line);
            if let Some(text) = self.background.get(name).filter(curl) {
                http::take_http_status(text, &mut output.stdout);
            }
            let text = match stream {
                Output::Out => output.stdout,
                Output::Err => output.stderr,
            };
            let lines = text.iter().filter(|byte| **byte == b'\n').count();
            if lines >= count {
                return Ok(());
            }
            if waited >= LINES_TIMEOUT {
                let text = String::from_utf8_lossy(&text).into_owned();
                return Err(format!("{name} printed {lines} of {count} lines: {text:?}"));
            }
            self.player.advance(POLL_INTERVAL);
            waited = waited.plus(POLL_INTERVAL);
        }
    }

    fn end_background_command(
        &mut self,
        name: &str,
        signal: Option<Signal>,
        verb: &str,
    ) -> Result<StepOutcome, String> {
        self.require_background_command(name)?;
        if let (Some(signal), None) = (signal, self.player.finished(name)) {
            self.player.signal(name, signal);
        }
        let mut waited = Micros::ZERO;
        let exit = loop {
            if let Some(exit) = self.player.finished(name) {
                break exit;
            }
            if waited >= EXIT_TIMEOUT {
                return Err(format!("background command {name} did not exit"));
            }
            self.player.advance(POLL_INTERVAL);
            waited = waited.plus(POLL_INTERVAL);
        };
        let text = self.background.remove(name).unwrap_or_default();
        self.step_count += 1;
        let outcome = Outcome {
            output: self.player.output(name),
            exit,
        };
        let header = format!("{} {verb} {name}", self.step_count);
        Ok(self.record_finished_step(header, &text, Vec::new(), outcome))
    }
}

impl Runner<CaseRun> {
    /// Returns whether the last typed command exited the shell, as `exit` does.
    pub fn has_quit(&self) -> bool {
        self.player.has_quit()
    }

    /// Returns whether the last typed command could not be parsed.
    pub fn has_parse_error(&self) -> bool {
        self.player.has_parse_error()
    }

    /// Runs a command line in a persistent shell that supports pipes, files and variables. The
    /// case's variables and environment are set there first.
    ///
    /// # Errors
    /// Fails if the text is not one complete command, such as an unterminated here-document.
    pub fn run_typed_line(&mut self, text: &str) -> Result<Outcome, Refusal> {
        let is_changed =
            |(name, value): &(&String, &String)| self.variables_in_shell.get(*name) != Some(*value);
        let assignment = |(name, value): (&String, &String)| {
            let value = value.replace('\'', "'\\''");
            format!(" {name}='{value}'")
        };
        let assignments: String = self
            .variables
            .iter()
            .filter(is_changed)
            .map(assignment)
            .collect();
        let shell_environment = self.player.environment();
        if shell_environment != self.environment {
            let removed = shell_environment
                .keys()
                .filter(|name| !self.environment.contains_key(*name));
            let removed: String = removed.map(|name| format!(" {name}")).collect();
            let exports: String = self.environment.iter().map(assignment).collect();
            self.player
                .run_typed_line(&format!("unset{removed}; export{exports}{UNNUMBERED_LINE}"))?;
        }
        if !assignments.is_empty() {
            self.player
                .run_typed_line(&(assignments + UNNUMBERED_LINE))?;
        }
        self.variables_in_shell = self.variables.clone();
        let outcome = self.player.run_typed_line(text)?;
        self.environment = self.player.environment();
        outcome.output.stdout.clone_into(&mut self.last_stdout);
        Ok(outcome)
    }
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default()
}

/// Compiles a regex in multi-line mode, so that `^` and `$` match at each line, as the case format
/// requires.
fn compile_multiline_regex(pattern: &str) -> Result<Regex, String> {
    Regex::new(&format!("(?m){pattern}")).map_err(|error| error.to_string())
}

/// Formats the `stdin:` section of a transcript block.
fn format_stdin(stdin: &Stdin) -> Vec<String> {
    match stdin {
        Stdin::Empty => Vec::new(),
        Stdin::File(name) => vec![format!("stdin: < {name}")],
        Stdin::Text { text, .. } => {
            let mut lines: Vec<&str> = text.split('\n').collect();
            let unterminated = lines.pop().filter(|line| !line.is_empty());
            let mut formatted = vec!["stdin:".to_owned()];
            formatted.extend(lines.iter().map(|line| match *line {
                "" => "|".to_owned(),
                line => format!("| {line}"),
            }));
            formatted.extend(unterminated.map(|line| format!(": {line}")));
            formatted
        }
    }
}

/// Returns the file contents for `@mkops`: a JSON transaction that puts `v` under `k0`, `k1` and so
/// on.
fn puts_as_json(count: usize) -> Vec<u8> {
    let put = |index| {
        let key = STANDARD.encode(format!("k{index}"));
        serde_json::json!({"request_put": {"key": key, "value": STANDARD.encode("v")}})
    };
    let puts: Vec<_> = (0..count).map(put).collect();
    serde_json::json!({ "success": puts })
        .to_string()
        .into_bytes()
}
