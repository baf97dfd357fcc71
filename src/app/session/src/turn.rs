//! The way of a line: it is typed, waits for its turn, is read, and its programs start.

use std::sync::Arc;

use super::{
    Command, Refusal,
    commands::{self, Awaited, Gathered, Mistake, Word},
    ends::EndedCommand,
    kubelet::NodeRefusal,
    printed::Printed,
    scene::{News, Scene, TYPED_CHARS_MAX, TYPED_MAX, Typed},
    shell::{self, PENDING_MAX, Pending, Running, Work},
    view::{Did, LineKind, Objection, ShellKind, ShellState},
};
use ::shell::{
    Begin, Granted, Interpreter,
    grammar::{Code, Doubt},
};
use ctl::job::{Effect, Launch};
use raft::Role;
use sim::{Fault, Node, Owner, Power, ProcessFault, Standing, World};
use units::{Release, Rng, Set};

/// Where a line stands: the shell's place, the run's number, the transcript line's.
#[derive(Clone, Copy)]
pub(super) struct TypedLine {
    pub(super) place: usize,
    pub(super) run: u64,
    pub(super) line: u64,
}

impl Scene {
    /// Which etcd runs here.
    pub(super) fn release(&self) -> Release {
        self.world().config().flags.release
    }

    /// Text typed: input of what reads, else commands for the prompt.
    pub(super) fn take_text(&mut self, place: usize, text: &str) {
        let shell = &self.shells[place];
        if shell.running.is_some() && shell.state() == ShellState::Reading {
            let typed = format!("{text}\n");
            return self.give(place, &typed);
        }
        if shell.kind == ShellKind::Go {
            let lines = commands::gather_go(text);
            return self.enqueue_all(place, lines);
        }
        let gathering = self.shell_mut(place).gathering.take();
        let (commands, gathering) = commands::gather(gathering, text);
        self.shell_mut(place).gathering = gathering;
        self.enqueue_all(place, commands);
    }

    pub(super) fn enqueue_all(
        &mut self,
        place: usize,
        commands: impl IntoIterator<Item = Gathered>,
    ) {
        for command in commands {
            self.enqueue(place, Work::Line(command));
        }
        self.next_turn(place);
    }

    pub(super) fn enqueue_command(&mut self, place: usize, command: &Command) {
        self.enqueue(place, Work::Command(command.clone()));
        self.next_turn(place);
    }

    fn enqueue(&mut self, place: usize, work: Work) {
        self.runs += 1;
        let (run, input) = (self.runs, self.inputs);
        let now = self.world.now();
        let shell = self.shell_mut(place);
        if shell.pending.len() < PENDING_MAX {
            let work = Arc::new(work);
            return shell.pending.push_back(Pending { run, input, work });
        }
        let text = match &work {
            Work::Line(line) => &line.text,
            Work::Command(command) => &command.text,
        };
        shell.transcript.push(now, LineKind::Command, text);
        let refusal = Refusal::TooManyLines(PENDING_MAX);
        let objection = Objection::Refused(Some("session"), refusal);
        shell.transcript.object(now, &objection);
        self.drop_run(run, 1);
    }

    /// Starts what waits until something stays.
    pub(super) fn next_turn(&mut self, place: usize) {
        while self.shells[place].running.is_none() {
            let Some(next) = self.shell_mut(place).pending.pop_front() else {
                return;
            };
            self.shell_mut(place).input = next.input;
            match Arc::unwrap_or_clone(next.work) {
                Work::Line(line) => self.start_line(place, next.run, &line),
                Work::Command(command) => self.start_command(place, next.run, command),
            }
        }
    }

    /// A line's turn has come.
    pub(super) fn start_line(&mut self, place: usize, run: u64, typed: &Gathered) {
        let line = self.show_line(place, typed);
        let text = commands::bare(&typed.text);
        let at = TypedLine { place, run, line };
        let code = match self.shells[place].kind {
            ShellKind::Go => Ok(self.go_code(place, text)),
            ShellKind::Etcdctl => self.read(place, text),
        };
        match code {
            Ok(code) => self.start_code(&at, text, code),
            Err(objection) => self.mistaken(&at, &objection),
        }
    }

    /// A command's turn has come.
    pub(super) fn start_command(&mut self, place: usize, run: u64, command: Command) {
        let line = self.show_line(place, &Gathered::whole(command.text.clone()));
        let at = TypedLine { place, run, line };
        let code = Code::of(command.words, command.environment, command.stdin);
        self.start_code(&at, &command.text, code);
    }

    /// Shows a line as typed, its here-documents below it.
    fn show_line(&mut self, place: usize, typed: &Gathered) -> u64 {
        let now = self.world.now();
        let shell = self.shell_mut(place);
        shell.memory.line += shell.length;
        (shell.refused, shell.missing, shell.quit) = (None, None, false);
        shell.length = typed.text.lines().count() as u64;
        shell.typed = typed.text.as_str().into();
        let (commands, documents) = typed.text.split_at(typed.head);
        let transcript = &mut shell.transcript;
        let line = transcript.push(now, LineKind::Command, commands);
        for input in documents.lines().skip(1) {
            transcript.push(now, LineKind::Input, input);
        }
        line
    }

    /// Parses and checks a line. If this fails, none of the line runs.
    fn read(&self, place: usize, text: &str) -> Result<Code, Objection> {
        let memory = &self.shells[place].memory;
        let text = if text == "?" { "help" } else { text };
        let repeated = commands::repeated(text);
        let text = repeated.as_deref().unwrap_or(text);
        if text.contains('\0') {
            return Err(Objection::Doubt(Doubt::Nul));
        }
        let code = memory.read(text).map_err(Mistake::Script)?;
        self.precheck(place, &code, text)?;
        Ok(code)
    }

    /// Records that the running line named a missing program, and prints the error with a hint.
    pub(super) fn report_missing(&mut self, place: usize, name: &str, print: bool) {
        let line = commands::bare(&self.shells[place].typed);
        let member_down = commands::sought(line, &self.names_down());
        let mistake = member_down.unwrap_or_else(|| commands::missing(name));
        if print {
            self.object(place, &mistake.clone().into());
        }
        self.shell_mut(place).missing.get_or_insert(mistake);
    }

    /// Members that are down; on a control plane's node the kubelet looks after its own.
    pub(super) fn names_down(&self) -> Vec<String> {
        let nodes = self.world.nodes().filter(|node| {
            let is_down = node.power() == Power::Down && node.standing() == Standing::Member;
            is_down && self.kubelet.is_none()
        });
        nodes.map(|node| node.member().name.clone()).collect()
    }

    /// Starts what was read.
    fn start_code(&mut self, at: &TypedLine, text: &str, code: Code) {
        self.show_data(text);
        let shell = &self.shells[at.place];
        // Each ends with its `Exit`: without another step there is nothing to run.
        if code.ops.len() <= 1 {
            let status = shell.code();
            return self.end_line(at, Printed::default(), status);
        }
        let program = code.programs.first();
        let told = program.is_none_or(|program| !commands::is_word(program, text));
        let begin = Begin {
            code,
            memory: shell.memory.clone(),
            status: shell.code(),
            launch: self.launch(at.place),
            run: at.run,
            others: !shell.background.is_empty(),
        };
        let (program, effects) = Interpreter::start(begin, &mut self.files);
        if told {
            self.remember(at, text);
        }
        self.run_program(at, text, program, effects);
    }

    /// Lets a line run that has been started.
    fn run_program(
        &mut self,
        at: &TypedLine,
        text: &str,
        program: Interpreter,
        effects: Vec<Effect>,
    ) {
        let TypedLine { place, run, line } = *at;
        let now = self.world.now();
        let shell = Arc::make_mut(&mut self.shells[place]);
        let running = Running {
            run,
            line,
            title: shell::title_of(text),
            program,
            keeps: Set::new(),
            began: now,
            printed: std::mem::take(&mut shell.loose),
        };
        let started = running.program.go_program();
        let started = started.filter(|program| !program.start().is_line());
        let started = started.map(|started| (run, started.start().clone()));
        shell.running = Some(running);
        self.ran = started.or(self.ran.take());
        self.serve_line(place, effects);
    }

    /// Notes for the time axis, and for whoever asks later, which line started programs.
    fn remember(&mut self, at: &TypedLine, text: &str) {
        let TypedLine { place, run, line } = *at;
        if self.typed.len() == TYPED_MAX {
            self.typed.pop_front();
        }
        let shell = self.shells[place].name.clone();
        let text = text.chars().take(TYPED_CHARS_MAX).collect();
        let typed = Arc::new(Typed {
            run,
            shell,
            line,
            text,
        });
        self.typed.push_back(Arc::clone(&typed));
        self.news.push(News::Command(typed));
    }

    /// What programs of a shell are started with, but for their words and variables.
    fn launch(&self, place: usize) -> Launch {
        Launch {
            default_endpoint: self.shells[place].endpoint.clone(),
            unix: self.world.config().unix + self.world.now(),
            began: self.world.config().unix,
            chance: self.chance(),
            release: self.release(),
            legacy: self.legacy_input,
            ..Launch::default()
        }
    }

    /// A number of the world's own chance, another one for each line and moment.
    fn chance(&self) -> u64 {
        let seed = self.world.config().seed ^ self.world.now().0.rotate_left(32);
        Rng::new(seed.wrapping_add(self.runs)).next_u64()
    }

    /// Does to the world what a line wants; `shown` is whether the screen shows its errors.
    pub(super) fn grant(&mut self, place: usize, wish: &str, shown: bool) -> Vec<Effect> {
        let word = commands::parse(wish, &self.member_names());
        let word = word.map(|word| word.unwrap_or(Word::Nothing));
        let awaited = word.as_ref().ok().and_then(Word::awaits);
        let said = word.map_err(Objection::from).and_then(|word| {
            if !self.legacy_input {
                commands::check_join(wish, &word, &self.world).map_err(Objection::Join)?;
            }
            Ok(word)
        });
        let said = match said {
            Ok(Word::Node(words)) => match self.node_program(&words) {
                Err(NodeRefusal::Said(text)) => {
                    return self.granted(place, Granted::Refused(Some(text)));
                }
                Err(NodeRefusal::Absent(mistake)) => Err(mistake.into()),
                Ok(text) => Ok(text),
            },
            said => said.and_then(|word| self.world_word(word)),
        };
        let awaited = awaited.filter(|awaited| {
            said.is_ok()
                && match awaited {
                    Awaited::End(member) => self.world.is_stopping(*member),
                    Awaited::Lead(member) => !self.leads(*member),
                }
        });
        let granted = match said {
            Ok(text) => Granted::Said(text),
            Err(objection) if shown => {
                self.object(place, &objection);
                Granted::Refused(None)
            }
            Err(objection) => Granted::Refused(Some(format!("{objection}\n"))),
        };
        let Some(mut running) = self.shell_mut(place).running.take() else {
            return Vec::new();
        };
        let timer = awaited.and_then(|_| running.program.await_wish());
        let effects = match awaited.zip(timer) {
            Some((awaited, timer)) => {
                let timer = (Owner(running.run), timer);
                match awaited {
                    Awaited::End(member) => self.world.await_stop(member, timer),
                    Awaited::Lead(member) => self.world.await_lead(member, timer),
                }
                Vec::new()
            }
            None => running.program.grant(granted, &mut self.files),
        };
        self.shell_mut(place).running = Some(running);
        effects
    }

    fn leads(&self, member: usize) -> bool {
        let server = self.world.node(member).and_then(Node::server);
        server.is_some_and(|server| server.raft().role() == Role::Leader)
    }

    /// Tells a line what became of its wish.
    fn granted(&mut self, place: usize, granted: Granted) -> Vec<Effect> {
        let running = self.shell_mut(place).running.take();
        running.map_or_else(Vec::new, |mut running| {
            let effects = running.program.grant(granted, &mut self.files);
            self.shell_mut(place).running = Some(running);
            effects
        })
    }

    /// Says in what runs why something was not done.
    fn object(&mut self, place: usize, objection: &Objection) {
        let now = self.world.now();
        let shell = self.shell_mut(place);
        shell.transcript.object(now, objection);
        if let Some(running) = &mut shell.running {
            let text = format!("{objection}\n").into_bytes();
            running.printed.add(LineKind::Err, text);
        }
    }

    /// Does a word that no program runs for.
    fn world_word(&mut self, word: Word) -> Result<String, Objection> {
        let told = |told: fn(&World) -> String| Ok(told(&self.world));
        let runs = |member: usize| {
            let node = self.world.node(member);
            node.is_some_and(|node| node.server().is_some())
        };
        match word {
            Word::Faults(faults) => self.power("sim", &faults),
            Word::Elect(member) if self.leads(member) => Ok(String::new()),
            Word::Elect(member) => {
                self.power("sim", &[Fault::Process(member, ProcessFault::TimeoutNow)])
            }
            // goreman starts what is down and stops what is up, and leaves the rest alone.
            Word::Start(member) if !runs(member) => {
                self.power("goreman", &[Fault::Process(member, ProcessFault::Restart)])
            }
            // One that is about to end is only waited for.
            Word::Stop(member) | Word::Restart(member) if self.world.is_stopping(member) => {
                Ok(String::new())
            }
            Word::Stop(member) if runs(member) => {
                self.power("goreman", &[Fault::Process(member, ProcessFault::Stop)])
            }
            Word::Restart(member) => {
                let fault = Fault::Process(member, ProcessFault::StopAndStart);
                self.power("goreman", &[fault])
            }
            // The node's own programs have done what they do already.
            Word::Nothing | Word::Start(_) | Word::Stop(_) | Word::Node(_) => Ok(String::new()),
            Word::Status => told(commands::status),
            Word::Messages => told(commands::messages),
            Word::Processes => told(commands::processes),
            Word::Rules => told(commands::rules),
            Word::Boot(folders) => self.boot(&folders).map(|()| String::new()),
            Word::Restore(file) => self.restore(&file).map(|()| String::new()),
            Word::Program(what, words) => self.program_fault(what, &words),
            Word::Text(text) => Ok(text),
        }
    }

    /// Does faults; a process that did not survive its start says why.
    fn power(&mut self, word: &'static str, faults: &[Fault]) -> Result<String, Objection> {
        self.faults(faults)
            .map_err(|refusal| Objection::Refused(Some(word), refusal))?;
        commands::did_not_start(faults, &self.world).map_or(Ok(String::new()), Err)
    }

    /// Ends a line that is not done.
    fn mistaken(&mut self, at: &TypedLine, objection: &Objection) {
        let (now, mut printed) = (self.world.now(), Printed::default());
        let shell = self.shell_mut(at.place);
        shell.transcript.object(now, objection);
        shell.refused = Some(at.line);
        printed.add(LineKind::Err, format!("{objection}\n").into_bytes());
        self.cancel_queued_lines(at.place, status(objection));
        self.end_line(at, printed, status(objection));
    }

    fn end_line(&mut self, at: &TypedLine, printed: Printed, code: i32) {
        let done = EndedCommand {
            run: at.run,
            line: at.line,
            printed,
            code,
        };
        self.end(at.place, done, Did::default());
    }
}

/// How bash ends a line that it cannot run.
const fn status(objection: &Objection) -> i32 {
    match objection {
        Objection::Mistake(
            Mistake::Program(..)
            | Mistake::Absent(..)
            | Mistake::Down(..)
            | Mistake::NeedsSim(_)
            | Mistake::WideSpace,
        ) => 127,
        Objection::Doubt(_) | Objection::Mistake(Mistake::Script(_)) => 2,
        _ => 1,
    }
}
