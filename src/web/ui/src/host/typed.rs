//! What is typed: lines go to the session, clock words to the page's own clock, in their order.
//!
//! Session keeps lines that wait for their shell; only what follows a clock word waits here, until
//! the shell is at its prompt. Clock words aren't inputs of the visit: they never enter its
//! journal, and what they print stands beside the session's transcript.

use std::{
    cell::{Cell, RefCell},
    collections::VecDeque,
    rc::Rc,
};

use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use super::{Action, Editing, Errand, Goal, Host, Offer, PageClock, Seek, Session, Speed};
use crate::{by_name::ByName, go};
use session::{
    commands::{ClockCommand, edited, parse_clock},
    lesson::LessonLine,
    view::{Line, LineKind, ShellKind, ShellState},
};
use units::Micros;

/// Time that a visitor lets run to an answer stops after so long.
const ANSWER_MAX: Micros = Micros::from_secs(60);
/// From so many waiting lines on, nobody watches the single answer.
const RUSH: usize = 2;
/// A command that runs longer than this may never end: time doesn't rush on with it.
const RUSH_MAX: Micros = Micros::from_secs(60);

/// What waits for a shell to be at its prompt.
#[derive(Clone, Debug)]
enum Work {
    Lines(String),
    /// A clock word, with its line.
    Word(ClockCommand, String),
    /// An editor with its file, and the line.
    Edit((String, String), String),
    /// What comes is on its way until this is true.
    Fetched(Rc<Cell<bool>>),
    /// What comes behind waits.
    Until(Gate),
}

/// What pasted lines wait for.
#[derive(Clone, Debug)]
pub(super) enum Gate {
    /// Their shell is at its prompt.
    Free,
    /// A program reads in their shell.
    Reads,
    /// The command of another shell holds it, or has ended; these variables are wanted from there.
    Stands(String, Vec<String>),
}

/// A line of the page's own: it stands after all lines of the session before this id.
pub(crate) type OwnLine = (u64, Line);

/// What stands at the prompts, by shell.
pub(crate) type Drafts = Rc<RefCell<ByName<String>>>;

/// What waits, what the page itself printed and what is half written, by shell.
#[derive(Debug, Default)]
pub(super) struct Typed {
    pub(super) drafts: Drafts,
    waiting: ByName<VecDeque<Work>>,
    /// [`Session::cancellations`] when the queue was last checked.
    cancellations: ByName<u64>,
    pub(super) own: ByName<VecDeque<OwnLine>>,
    pub(super) own_count: u64,
    /// Files that are edited.
    pub(super) editing: ByName<Editing>,
}

impl Typed {
    /// Nothing but half-written lines.
    pub(super) fn new(drafts: Drafts) -> Self {
        Self {
            drafts,
            ..Self::default()
        }
    }
}

impl Host {
    /// Runs a line in its shell, which is opened if it is missing, and returns that shell.
    pub fn run_lesson_line(&self, line: &LessonLine) -> Option<String> {
        for action in self.read(|session| line.actions(session)) {
            match action {
                Action::Submit { shell, line } => {
                    self.type_lines(&shell, [line]);
                    return Some(shell);
                }
                other => self.apply(other),
            }
        }
        None
    }

    /// Types lines into a shell: each runs when the one before has ended. In the past a branch
    /// begins first, unless the lines only move the playhead; time goes on standing.
    pub fn type_lines(&self, shell: &str, lines: impl IntoIterator<Item = String>) {
        let lines: Vec<String> = lines.into_iter().collect();
        self.drop_canceled_work(shell);
        if self.read(Session::past) && !lines.iter().all(|line| parse_clock(line).is_some()) {
            self.fork();
        }
        let fetched = self.wants_go(shell, &lines.join("\n"));
        let fetched = fetched.then(|| self.fetch_go());
        let works = cut_at_clock_words(lines);
        {
            let waiting = &mut self.inner.typed.borrow_mut().waiting;
            let waiting = waiting.entry(shell);
            waiting.extend(fetched);
            waiting.extend(works);
        }
        self.hand_in_typed();
        self.changed();
        self.wake();
    }

    /// Types lines into a shell behind what waits there already, once the gate opens.
    pub(super) fn type_behind(&self, shell: &str, gate: Option<Gate>, lines: Vec<String>) {
        self.drop_canceled_work(shell);
        if let Some(gate) = gate {
            let waiting = &mut self.inner.typed.borrow_mut().waiting;
            waiting.entry(shell).push_back(Work::Until(gate));
        }
        self.type_lines(shell, lines);
    }

    /// Clears a shell's queue here if the session has cleared its own since the last check.
    fn drop_canceled_work(&self, shell: &str) {
        let count = self.read(|session| session.cancellations(shell));
        let mut typed = self.inner.typed.borrow_mut();
        let seen = std::mem::replace(typed.cancellations.entry(shell), count);
        if count > seen
            && typed
                .waiting
                .get(shell)
                .is_some_and(|queue| !queue.is_empty())
        {
            typed.waiting.remove(shell);
            drop(typed);
            self.say_rest_skipped(shell);
        }
    }

    /// Whether pasted lines can go on.
    fn is_open(&self, shell: &str, gate: &Gate) -> bool {
        let state = |name: &str| self.read(|session| session.shell_state(name));
        match gate {
            Gate::Free => state(shell) == Some(ShellState::Idle) && self.in_line(shell) == 0,
            Gate::Reads => matches!(state(shell), Some(ShellState::Reading | ShellState::Idle)),
            Gate::Stands(other, _) => {
                state(other) != Some(ShellState::Running) && self.typed(other) == 0
            }
        }
    }

    fn first_gate(&self, shell: &str) -> Option<Gate> {
        match self.inner.typed.borrow().waiting.get(shell)?.front()? {
            Work::Until(gate) => Some(gate.clone()),
            _ => None,
        }
    }

    fn in_line(&self, shell: &str) -> usize {
        self.read(|session| session.in_line(shell))
    }

    /// Whether what runs programs has to be fetched before a shell does these lines.
    pub(crate) fn wants_go(&self, shell: &str, lines: &str) -> bool {
        let shells = self.read(Session::shells);
        let mut named = shells.iter().filter(|candidate| candidate.name == shell);
        let is_go = named.any(|shell| shell.kind == ShellKind::Go);
        go::is_wanted(lines) || (is_go && go::is_missing())
    }

    /// What waits until programs can run.
    fn fetch_go(&self) -> Work {
        let (host, done) = (self.clone(), Rc::new(Cell::new(false)));
        let fetched = done.clone();
        spawn_local(async move {
            go::fetched().await;
            done.set(true);
            host.hand_in_typed();
            host.changed();
            host.wake();
        });
        Work::Fetched(fetched)
    }

    /// Runs a line as a menu does, in the first shell that is at its prompt. Where none is, a
    /// fault happens all the same: menus don't wait.
    pub fn run_line(&self, line: &str) {
        self.run_lines(vec![line.to_owned()]);
    }

    /// What runs a line in this way.
    pub fn runner(&self) -> Callback<&'static str> {
        let host = self.clone();
        Callback::from(move |line: &'static str| host.run_line(line))
    }

    /// Runs lines in this way.
    pub fn run_lines(&self, lines: Vec<String>) {
        let shells = self.read(Session::shells);
        let idle = shells.iter().find(|shell| shell.state == ShellState::Idle);
        let clock_words = lines.iter().all(|line| parse_clock(line).is_some());
        if self.read(Session::past) && !clock_words {
            // Menus don't fork unasked.
            let shell = idle
                .or(shells.first())
                .map_or_else(String::new, |idle| idle.name.clone());
            return self.offer_to(Offer::Lines { shell, lines });
        }
        if let Some(shell) = idle {
            return self.type_lines(&shell.name, lines);
        }
        for line in lines {
            for fault in self
                .read(|session| session.faults_of(&line))
                .unwrap_or_default()
            {
                self.apply(Action::Fault(fault));
            }
        }
    }

    /// What stands at the prompts of the visit that shows.
    pub(crate) fn drafts(&self) -> Drafts {
        self.inner.typed.borrow().drafts.clone()
    }

    /// How many commands wait in a shell.
    pub fn typed(&self, shell: &str) -> usize {
        let here = self
            .inner
            .typed
            .borrow()
            .waiting
            .get(shell)
            .map_or(0, |deques| deques.iter().map(Work::lines).sum());
        here + self.read(|session| session.in_line(shell))
    }

    /// Ctrl-C: what waits is dropped, as a terminal drops it.
    pub fn interrupt(&self, shell: &str) {
        self.inner.typed.borrow_mut().waiting.remove(shell);
        self.apply(Action::Interrupt {
            shell: shell.to_owned(),
        });
    }

    /// Whether so many lines wait for a shell that time runs as fast as it can.
    pub(super) fn rushes(&self) -> bool {
        if !self.inner.clock.borrow().flows() {
            return false;
        }
        let shells = self.read(Session::shells);
        let mut running = shells
            .iter()
            .filter(|shell| shell.state == ShellState::Running);
        running.any(|shell| {
            let ran = shell
                .since
                .map_or(RUSH_MAX, |since| self.now().since(since));
            shell.queued >= RUSH && ran < RUSH_MAX
        })
    }

    /// Hands in what waits, for each shell that is at its prompt.
    pub(super) fn hand_in_typed(&self) {
        let names = self.inner.typed.borrow().waiting.names();
        for shell in names {
            while let Some(work) = self.next_work(&shell) {
                match work {
                    Work::Fetched(_) => {}
                    Work::Until(gate) => self.pass(&shell, &gate),
                    Work::Lines(lines) => self.hand_to_session(&shell, lines),
                    Work::Word(word, line) => self.clock_word(&shell, word, &line),
                    Work::Edit(file, line) => self.edit(&shell, &line, file),
                }
            }
        }
    }

    /// What a shell that is free does next. Lines need no free shell: the session keeps them. Nor
    /// do clock words while time stands still: nothing but they would ever free it.
    fn next_work(&self, shell: &str) -> Option<Work> {
        self.drop_canceled_work(shell);
        let state = self.read(|session| session.shell_state(shell));
        let free =
            state == Some(ShellState::Idle) && self.read(|session| session.in_line(shell)) == 0;
        let runs_ahead = matches!(
            self.inner.clock.borrow().errand,
            Some(Errand {
                goal: Goal::Time,
                ..
            })
        );
        let stopped = self.is_stopped(shell);
        let gate = self.first_gate(shell);
        let opens = gate.is_none_or(|gate| self.is_open(shell, &gate));
        let mut typed = self.inner.typed.borrow_mut();
        if state.is_none() {
            typed.waiting.remove(shell);
            return None;
        }
        if typed.editing.get(shell).is_some() {
            return None;
        }
        let waiting = typed.waiting.get_mut(shell)?;
        let ready = match waiting.front()? {
            Work::Until(_) => opens,
            Work::Lines(_) => true,
            Work::Fetched(done) => done.get(),
            Work::Word(..) => free || stopped,
            Work::Edit(..) => free,
        };
        if runs_ahead || !ready {
            return None;
        }
        let work = waiting.pop_front();
        if waiting.is_empty() {
            typed.waiting.remove(shell);
        }
        work
    }

    /// Submits lines. The clock slows for a single one's answer; if it stands, it goes on standing.
    pub(super) fn hand_to_session(&self, shell: &str, lines: String) {
        if lines.contains(".go") {
            self.save_programs(&lines);
        }
        self.round_up();
        let action = Action::Submit {
            shell: shell.to_owned(),
            line: lines,
        };
        let done = self.inner.session.borrow_mut().apply(action);
        if let Err(refusal) = done {
            return self.say_refused(shell, refusal);
        }
        if !self.runs(shell) {
            return;
        }
        self.flow_for_more();
        if self.clock().flows() {
            self.slow_for(shell);
        }
    }

    /// Whether no line waits here for its shell.
    pub(super) fn has_handed_in(&self) -> bool {
        self.inner.typed.borrow().waiting.iter().next().is_none()
    }

    /// Slows the clock until a single command has its answer; a task's time is an exam's.
    fn slow_for(&self, shell: &str) {
        let now = self.now();
        let alone = |session: &Session| session.in_line(shell) == 0 && session.task().is_none();
        let looked_at = self.read(alone);
        let mut clock = self.inner.clock.borrow_mut();
        if clock.slows && looked_at {
            clock.slowed = Some((shell.to_owned(), now));
        }
    }

    /// Whether a command waits in a shell because time stands still.
    pub fn is_stopped(&self, shell: &str) -> bool {
        !self.clock().flows() && self.runs(shell)
    }

    /// Lets time flow until the command in a shell is answered; then it stands again.
    pub fn run_to_answer(&self, shell: &str) {
        self.slow_for(shell);
        let goal = Goal::Answer(shell.to_owned());
        let errand = Errand::new(goal, self.now(), ANSWER_MAX);
        self.set_clock(|clock| clock.send(errand));
    }

    /// Does a clock word.
    fn clock_word(&self, shell: &str, word: ClockCommand, line: &str) {
        self.say(shell, LineKind::Command, line);
        self.do_clock_word(shell, word);
    }

    /// What a clock word does, without its line in the transcript.
    pub(crate) fn do_clock_word(&self, shell: &str, word: ClockCommand) {
        let now = self.now();
        match word {
            ClockCommand::Play => self.set_clock(PageClock::play),
            ClockCommand::Pause => self.set_clock(PageClock::stand),
            ClockCommand::Step => self.step(),
            ClockCommand::Speed(thousandths) => {
                self.set_clock(|clock| clock.speed = Speed(thousandths));
            }
            ClockCommand::Run(span) => self.set_clock(|clock| {
                clock.stand();
                clock.send(Errand::new(Goal::Time, now, span).fast());
            }),
            ClockCommand::Bench { puts, in_flight } => self.bench(shell, puts, in_flight),
            ClockCommand::Seek(time) => self.seek(Seek::To(time)),
            ClockCommand::Back => self.seek(Seek::Back),
            ClockCommand::Now => self.seek(Seek::Now),
            ClockCommand::Fork(name) => self.travel(Action::Fork { name }),
            ClockCommand::Branch(name) => self.travel(Action::Switch { name }),
            ClockCommand::Rename(from, to) => self.travel(Action::RenameBranch { from, to }),
            ClockCommand::Branches => {
                for line in self.read(Session::branches_text).lines() {
                    self.say(shell, LineKind::Out, line);
                }
                self.changed();
            }
        }
    }
}

impl Work {
    /// How many lines it stands for.
    const fn lines(&self) -> usize {
        match self {
            Self::Lines(_) | Self::Word(..) | Self::Edit(..) | Self::Fetched(_) => 1,
            Self::Until(_) => 0,
        }
    }
}

/// Lines between clock words, and the clock words.
fn cut_at_clock_words(lines: impl IntoIterator<Item = String>) -> Vec<Work> {
    let mut works: Vec<Work> = Vec::new();
    for line in lines {
        if let Some(word) = parse_clock(&line) {
            works.push(Work::Word(word, line));
        } else if let Some(file) = edited(&line) {
            works.push(Work::Edit(file, line));
        } else if let Some(Work::Lines(text)) = works.last_mut() {
            text.push('\n');
            text.push_str(&line);
        } else {
            works.push(Work::Lines(line));
        }
    }
    works
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_stay_together_between_clock_words() {
        let lines = ["put a 1", "put b 2", "sim pause", "put c 3"];
        let works = cut_at_clock_words(lines.map(str::to_owned));
        let shape: Vec<String> = works
            .into_iter()
            .map(|work| match work {
                Work::Lines(text) => text,
                Work::Word(_, line) => format!("clock: {line}"),
                Work::Edit(_, line) => format!("editor: {line}"),
                Work::Fetched(_) | Work::Until(_) => "a gate".to_owned(),
            })
            .collect();
        assert_eq!(shape, ["put a 1\nput b 2", "clock: sim pause", "put c 3"]);
    }
}
