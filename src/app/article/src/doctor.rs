//! Runs the commands of a text, in order, in a world made for it.

use std::collections::BTreeSet;

use bytes::Bytes;

use super::{
    carry::{Carried, Here, carried},
    comments,
    compare::{Author, Compared, Sight, compare},
    foreign,
    plan::{Article, PlannedCommand},
};
use session::{
    Action, Refusal, Report, Session, Status, Ticket,
    view::{Hint, Line, LineKind},
};
use sim::Config;
use units::{Micros, Release};

/// The visit's file that holds the text.
pub const FILE: &str = "article.md";

/// Between two commands: who types is slower.
const PAUSE: Micros = Micros::from_ms(200);

/// How long a command may take.
const PATIENCE: Micros = Micros::from_secs(400);

/// How long one may that loops without an end: it has done what it does.
const LOOP: Micros = Micros::from_secs(2);

/// How many turns a command may take.
const TURNS_MAX: u32 = 60_000;

/// After so many turns a command is a busy one, such as `check perf`: then a turn is longer than an
/// event.
const BUSY: u32 = 2_000;
const STRIDE: Micros = Micros::from_ms(20);

/// What goes on beside the others is looked at so long after the last.
const REST: Micros = Micros::from_secs(3);

/// Shells that may be held at once.
const HELD_MAX: usize = 40;

/// By how much a lone revision may be off that was counted, not printed.
const MISCOUNT_MAX: i64 = 3;

/// The password where the text tells none.
const PASSWORD: &str = "123";

/// A text, its world, and how far its commands are.
#[derive(Clone, Debug)]
pub struct Doctor {
    pub(super) article: Article,
    pub(super) session: Session,
    pub(super) author: Author,
    pub(super) runs: Vec<Run>,
    now: Option<Now>,
    held: Vec<Now>,
    pub(super) front: String,
    /// Lines that a new shell needs first: short names and functions.
    setup: Vec<String>,
    ended: bool,
}

/// What came of a command.
#[derive(Clone, Debug, Default)]
pub(super) struct Run {
    /// As it was typed.
    pub(super) typed: String,
    pub(super) carried: Vec<Carried>,
    /// It has a shell of its own.
    pub(super) beside: bool,
    /// What was typed into it.
    pub(super) answers: Vec<String>,
    pub(super) rows: Vec<String>,
    pub(super) exit: Option<i32>,
    /// The shell itself refused it.
    pub(super) refused: bool,
    /// Why it did not do what it was meant to, and the line that does.
    pub(super) hint: Option<Hint>,
    /// What it needs of the author's machines.
    pub(super) needs: Option<String>,
    pub(super) compared: Compared,
    pub(super) done: bool,
}

/// A command under way.
#[derive(Clone, Debug)]
struct Now {
    step: usize,
    ticket: Ticket,
    /// The first line of the transcript that can be its.
    from: u64,
    since: Micros,
    /// Whether it was told all that the text has for it.
    told: bool,
    turns: u32,
}

/// Three fresh members of a release, or the node that a text is about; their token says what they
/// are for.
fn world(article: &Article, release: Release) -> Session {
    let mut config = Config::tutorial();
    if article.node {
        (config.kubeadm, config.members) = (true, vec![Config::control_plane()]);
    }
    config.flags.release = release;
    FILE.clone_into(&mut config.token);
    Session::ready(config)
}

/// Gives a visit its text.
fn hold(session: &mut Session, text: &str) -> Result<(), Refusal> {
    session.apply(Action::File {
        path: FILE.to_owned(),
        bytes: text.as_bytes().to_vec().into(),
    })
}

impl Doctor {
    /// A visit in which a text can be read and tried.
    ///
    /// # Errors
    /// It is too long for a visit's file.
    pub fn open(text: &str, release: Release) -> Result<Session, Refusal> {
        let mut session = world(&Article::read(text), release);
        hold(&mut session, text)?;
        Ok(session)
    }

    /// Reads a text and makes its world, of this release.
    #[must_use]
    pub fn new(text: &str, release: Release) -> Self {
        let article = Article::read(text);
        let mut session = world(&article, release);
        // Where it is too long for a file, it is checked all the same.
        drop(hold(&mut session, text));
        let front = session.shells().first().map(|shell| shell.name.clone());
        Self {
            article,
            session,
            author: Author::default(),
            runs: Vec::new(),
            now: None,
            held: Vec::new(),
            front: front.unwrap_or_default(),
            setup: Vec::new(),
            ended: false,
        }
    }

    /// The text whose world a visit is in.
    pub fn text_of(session: &Session) -> Option<Bytes> {
        let named = session.world().config().token == FILE;
        named.then(|| session.files().read(FILE.as_bytes()).ok())?
    }

    /// The text, taken apart.
    pub const fn article(&self) -> &Article {
        &self.article
    }

    /// Its world as it is now.
    pub const fn session(&self) -> &Session {
        &self.session
    }

    /// How many commands have run.
    pub fn done(&self) -> usize {
        self.runs.len() - usize::from(self.now.is_some())
    }

    /// Whether all is known.
    pub const fn is_over(&self) -> bool {
        self.ended
    }

    /// Does so much of the work; whether some is left.
    pub fn work(&mut self, turns: u32) -> bool {
        for _ in 0..turns {
            if self.ended {
                return false;
            }
            self.turn();
        }
        !self.ended
    }

    fn turn(&mut self) {
        if let Some(now) = self.now.take() {
            self.wait(now);
        } else if self.runs.len() < self.article.steps.len() {
            self.start();
        } else {
            self.pass(REST);
            for held in std::mem::take(&mut self.held) {
                self.finish(&held, true);
            }
            self.ended = true;
        }
    }

    fn act(&mut self, action: Action) {
        // Where one makes no sense any more, there is nothing to do.
        drop(self.session.apply(action));
    }

    /// Lets time pass, event by event: what holds long must not stop a page.
    fn pass(&mut self, span: Micros) {
        self.act(Action::Advance(span));
    }

    /// Starts the next command.
    fn start(&mut self) {
        let step = self.runs.len();
        if let Some(needs) = self.article.steps[step].command.needs.clone() {
            self.runs.push(Run {
                needs: Some(needs),
                done: true,
                ..Run::default()
            });
            return;
        }
        let before = self.runs.last().map_or("", |run| run.typed.as_str());
        // Who breaks something looks at what comes of it: an election, mostly.
        let looks = before.starts_with("sim ") || before.starts_with("goreman ");
        self.pass(if looks { REST } else { PAUSE });
        self.prepare(step);
        let command = self.article.steps[step].command.clone();
        let here = self.here();
        let (mut typed, carried) = carried(&command.line, &mut self.author, here);
        let waited = |step: &PlannedCommand| {
            let words = ["$!", "kill ", "wait", "jobs", "fg"];
            words.iter().any(|word| step.command.line.contains(word))
        };
        let beside = command.holds && !self.article.steps[step..].iter().any(waited);
        if beside && let Some(alone) = typed.trim_end().strip_suffix('&') {
            typed = alone.trim_end().to_owned();
        }
        if typed.starts_with("alias ") || typed.contains("() {") || typed.contains("(){") {
            self.setup.push(typed.clone());
        }
        let shell = if beside {
            self.another_shell()
        } else {
            self.front.clone()
        };
        let from = self.next_line(&shell);
        let begun = self.session.exec(&shell, &typed, None);
        self.runs.push(Run {
            typed,
            carried,
            beside,
            ..Run::default()
        });
        match begun {
            Ok(ticket) => {
                self.now = Some(Now {
                    step,
                    ticket,
                    from,
                    since: self.session.now(),
                    told: false,
                    turns: 0,
                });
            }
            Err(refusal) => self.refuse(step, &refusal),
        }
    }

    /// What the text can mean without naming it.
    fn here(&self) -> Here {
        let cluster = self.session.cluster();
        let mut members = cluster.members.iter().enumerate().rev();
        let member = members.find(|(place, _)| Some(*place) != cluster.leader);
        Here {
            lease: self.session.last_lease(Micros::ZERO),
            member: member.map_or(0, |(_, member)| member.id.0),
        }
    }

    fn refuse(&mut self, step: usize, refusal: &Refusal) {
        let run = &mut self.runs[step];
        (run.rows, run.refused, run.done) = (vec![refusal.to_string()], true, true);
    }

    /// A new shell that knows what the first one knows.
    fn another_shell(&mut self) -> String {
        if self.held.len() >= HELD_MAX {
            let held = self.held.remove(0);
            self.finish(&held, true);
            let name = held.ticket.shell;
            self.act(Action::CloseShell { name });
        }
        let name = self.session.free_shell_name();
        self.act(Action::OpenShell { name: name.clone() });
        let variables = self.session.variables(&self.front);
        let quoted = |value: &str| value.replace('\'', r"'\''");
        let lines = variables.iter().map(|(name, value, exported)| {
            let export = if *exported { "export " } else { "" };
            format!("{export}{name}='{}'", quoted(value))
        });
        let lines: Vec<String> = lines.chain(self.setup.iter().cloned()).collect();
        for line in lines {
            let shell = name.clone();
            self.act(Action::Submit { shell, line });
        }
        name
    }

    /// The number of the next line in a shell's transcript.
    fn next_line(&self, shell: &str) -> u64 {
        self.session.next_line_number(shell)
    }

    /// Looks after the command that runs.
    fn wait(&mut self, mut now: Now) {
        let report = self.session.exec_poll(&now.ticket);
        now.turns += 1;
        let loops = ["while true", "while :", "while sleep", "for ((;;))"];
        let loops = loops
            .iter()
            .any(|head| self.runs[now.step].typed.contains(head));
        let patience = if loops { LOOP } else { PATIENCE };
        let late = self.session.now() >= now.since + patience || now.turns > TURNS_MAX;
        match report.status {
            Status::Done => return self.close(&now, &report),
            Status::Holding => return self.hold(now),
            Status::Reading if !now.told => {
                self.tell(&now);
                now.told = true;
            }
            // It waits for what the text types there next.
            Status::Reading if self.reads_on(now.step) => return self.hold(now),
            Status::Reading => {
                let shell = now.ticket.shell.clone();
                self.act(Action::EndOfInput { shell });
            }
            Status::Running if late => return self.stop(&now),
            Status::Running => {}
        }
        if now.turns < BUSY {
            self.pass_event();
        } else {
            self.pass(STRIDE);
        }
        self.now = Some(now);
    }

    /// Whether the text types lines into a command, and no end.
    fn reads_on(&self, step: usize) -> bool {
        !self.article.steps[step].command.typed.is_empty()
    }

    /// Lets time pass up to the next event.
    pub(super) fn pass_event(&mut self) {
        let next = self.session.next().unwrap_or_default();
        let span = next.since(self.session.now()).max(Micros(1));
        self.pass(span.min(PAUSE));
    }

    /// Ends a command that would go on for ever, and looks at what it did so far.
    fn stop(&mut self, now: &Now) {
        let shell = now.ticket.shell.clone();
        self.act(Action::Interrupt { shell });
        self.finish(now, true);
    }

    /// Leaves a command that goes on to itself; the others get another shell.
    fn hold(&mut self, now: Now) {
        if now.ticket.shell == self.front {
            self.front = self.another_shell();
        }
        for line in self.article.steps[now.step].meanwhile.clone() {
            self.chore(&line);
        }
        self.held.push(now);
    }

    /// Types what a command reads: the lines that the text has for it, else a password.
    fn tell(&mut self, now: &Now) {
        let step = &self.article.steps[now.step];
        let mut text = step.command.typed.join("\n");
        if text.is_empty() {
            let password = self.password(now.step);
            text = format!("{password}\n{password}");
        }
        let shell = now.ticket.shell.clone();
        self.runs[now.step].answers = text.lines().map(str::to_owned).collect();
        text.push('\n');
        self.act(Action::Input { shell, text });
    }

    /// The password that the text uses later for the user of a command.
    fn password(&self, step: usize) -> String {
        let steps = &self.article.steps;
        let words = steps[step].command.line.split([' ', '=']);
        let words: BTreeSet<&str> = words.filter(|word| !word.is_empty()).collect();
        let later = steps[step..]
            .iter()
            .flat_map(|step| step.command.line.split([' ', '=']));
        let login = |word: &str| {
            let (name, password) = word.split_once(':')?;
            words.contains(name).then(|| password.to_owned())
        };
        let found = later.into_iter().find_map(login);
        found.unwrap_or_else(|| PASSWORD.to_owned())
    }

    fn close(&mut self, now: &Now, report: &Report) {
        self.runs[now.step].exit = report.exit;
        self.finish(now, false);
    }

    /// Reads what a command printed, and learns from what is alike.
    fn finish(&mut self, now: &Now, open: bool) {
        let lines = self.session.lines(&now.ticket.shell, now.from);
        let hint = self.session.hint(&now.ticket.shell, now.from);
        let printed = |line: &&Line| matches!(line.kind, LineKind::Out | LineKind::Err);
        let step = &mut self.article.steps[now.step];
        let run = &mut self.runs[now.step];
        let objections: Vec<_> = lines
            .iter()
            .filter_map(|line| line.objection.as_ref())
            .collect();
        run.refused = !objections.is_empty();
        run.rows = lines
            .iter()
            .filter(printed)
            .map(|line| line.text.clone())
            .collect();
        comments::drop_caption(step, run.rows.len());
        let step = &self.article.steps[now.step];
        let text: Vec<&str> = step.printed.iter().map(|(_, row)| row.as_str()).collect();
        let here: Vec<&str> = run.rows.iter().map(String::as_str).collect();
        let sight = Sight {
            revisions: run.typed.contains("revision"),
            dates: run.typed.contains("date"),
            open,
        };
        run.hint = hint;
        run.compared = compare(&text, &here, sight);
        run.done = true;
        let writes = self.session.cluster().revision.cast_signed() - 1;
        if let Some(revision) = run.compared.lone_revision(&text) {
            // Who ran the commands before is ahead by many; who counts by hand errs by few.
            let most = if self.article.tells_revision(revision) {
                writes
            } else {
                writes.min(MISCOUNT_MAX)
            };
            self.author.doubt(&run.compared, most);
        }
        self.author
            .learn(&mut run.compared, run.typed.contains("lease grant"));
        let missing = self.session.missing_program(&now.ticket.shell);
        let needs = objections
            .iter()
            .find_map(|objection| foreign::program(&objection.0))
            .or_else(|| foreign::program(&missing?.clone().into()));
        self.runs[now.step].needs = needs.or_else(|| self.foreign(now.step));
    }
}
