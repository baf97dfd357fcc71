//! Inputs: what a visitor types, signals and breaks, and what becomes of it in the scene.

use super::{
    Refusal, commands,
    scene::{CLOSED_MAX, Scene},
    shell::Pending,
    view::{Happening, LineKind, ShellKind, ShellState},
};
use ctl::{
    Note,
    job::{Event, Signal},
};
use sim::{Fault, FaultRefusal, Owner};

impl Scene {
    /// The place of a shell.
    pub(super) fn known(&self, name: &str) -> Result<usize, Refusal> {
        self.place(name)
            .ok_or_else(|| Refusal::NoSuchShell(name.to_owned()))
    }

    /// Whether a text is exactly one command, typed into this shell.
    pub(super) fn one_command(&self, shell: &str, text: &str) -> Result<(), Refusal> {
        let shell = self.shell(shell);
        if shell.is_some_and(|shell| shell.kind == ShellKind::Go) {
            let one = commands::gather_go(text).len() == 1;
            return one.then_some(()).ok_or(Refusal::ManyCommands);
        }
        let gathers = shell.is_some_and(|shell| shell.gathering.is_some());
        let (commands, open) = commands::gather(None, text);
        if open.is_some() || gathers {
            return Err(Refusal::OpenHereDocument);
        }
        if commands.len() > 1 {
            return Err(Refusal::ManyCommands);
        }
        Ok(())
    }

    /// The number of the run that the next line typed into a shell belongs to.
    pub(super) fn run_of_next(&self, shell: &str) -> u64 {
        let shell = self.shell(shell);
        let reader = shell.filter(|shell| shell.state() == ShellState::Reading);
        let running = reader.and_then(|reader| reader.running.as_ref());
        running.map_or(self.runs + 1, |running| running.run)
    }

    pub(super) fn interrupt(&mut self, place: usize) {
        let now = self.world.now();
        let shell = self.shell_mut(place);
        shell.gathering = None;
        shell.transcript.push(now, LineKind::Interrupt, "^C");
        self.drop_pending(place, Signal::Interrupt.exit_code());
        self.tell(place, Event::Signal(Signal::Interrupt));
    }

    /// Drops the rest of a paste after a line that was rejected or aborted. That line may have been
    /// the guard that makes the rest safe to run. Lines that were typed separately still run,
    /// unless `set -e` is on.
    pub(super) fn cancel_queued_lines(&mut self, place: usize, code: i32) {
        if self.legacy_input {
            return;
        }
        let now = self.world.now();
        let shell = self.shell_mut(place);
        shell.cancellations += 1;
        let canceled = |next: &&Pending| shell.memory.state.errexit || next.input == shell.input;
        let runs = shell.pending.iter().take_while(canceled);
        let runs: Vec<u64> = runs.map(|pending| pending.run).collect();
        if !runs.is_empty() {
            shell.transcript.note(now, Note::RestSkipped);
        }
        for run in runs {
            self.shell_mut(place).pending.pop_front();
            self.drop_run(run, code);
        }
    }

    /// Ends what waits for its turn.
    pub(super) fn drop_pending(&mut self, place: usize, code: i32) {
        let shell = self.shell_mut(place);
        for pending in &std::mem::take(&mut shell.pending) {
            self.drop_run(pending.run, code);
        }
    }

    pub(super) fn signal(&mut self, place: usize, signal: Signal) -> Result<(), Refusal> {
        let shell = &self.shells[place];
        if shell.running.is_none() {
            return Err(Refusal::NothingRuns(shell.name.clone()));
        }
        match signal {
            Signal::Interrupt | Signal::Terminate => self.tell(place, Event::Signal(signal)),
            Signal::Kill => {
                self.finish(place, signal.exit_code());
                self.next_turn(place);
            }
        }
        Ok(())
    }

    pub(super) fn type_in(&mut self, place: usize, text: &str) -> Result<(), Refusal> {
        let shell = &self.shells[place];
        if shell.running.is_none() {
            return Err(Refusal::NothingRuns(shell.name.clone()));
        }
        self.give(place, text);
        Ok(())
    }

    /// Hands input to what runs, and shows it as a terminal does.
    pub(super) fn give(&mut self, place: usize, text: &str) {
        let now = self.world.now();
        let shell = self.shell_mut(place);
        let shown = shell.shows_input();
        for line in text.lines().filter(|_| shown) {
            shell.transcript.push(now, LineKind::Input, line);
        }
        self.feed(place, Some(text.as_bytes()));
    }

    /// The end of input; of a here-document, where one is being typed.
    pub(super) fn end_input(&mut self, place: usize) -> Result<(), Refusal> {
        let shell = self.shell_mut(place);
        if shell.running.is_some() {
            self.feed(place, None);
            return Ok(());
        }
        let Some(gathering) = shell.gathering.take() else {
            return Err(Refusal::NothingRuns(shell.name.clone()));
        };
        self.enqueue_all(place, Some(gathering.close()));
        Ok(())
    }

    fn feed(&mut self, place: usize, text: Option<&[u8]>) {
        let running = self.shell_mut(place).running.take();
        if let Some(mut running) = running {
            let effects = running.program.type_in(text, &mut self.files);
            self.shell_mut(place).running = Some(running);
            self.serve_line(place, effects);
        }
        self.next_turn(place);
    }

    pub(super) fn close_shell(&mut self, place: usize) {
        let code = Signal::Kill.exit_code();
        self.drop_pending(place, code);
        self.finish(place, code);
        let shell = self.shells.remove(place);
        for running in &shell.background {
            self.world.forget(Owner(running.run));
        }
        if self.closed.len() == CLOSED_MAX {
            self.closed.remove(0);
        }
        let (name, transcript) = (shell.name.clone(), shell.transcript.clone());
        self.closed.push((name, transcript));
    }

    /// Does faults, and rules a line through every transcript.
    pub(super) fn faults(&mut self, faults: &[Fault]) -> Result<(), Refusal> {
        if self.legacy_input {
            self.wipe_stale_data();
        }
        let amiss = self
            .world
            .nodes()
            .any(|node| node.is_amiss(self.world.now()));
        for fault in faults {
            self.world.fault(fault).map_err(|why| self.refusal(why))?;
        }
        let happening = commands::told(faults, &self.world, amiss);
        let ends = self.ends();
        let others = ends.into_iter().filter(|candidate| *candidate != happening);
        for happening in Some(happening.clone()).into_iter().chain(others) {
            self.rule(happening);
        }
        Ok(())
    }

    /// Until script format 4, an added member always started on an empty data directory.
    fn wipe_stale_data(&mut self) {
        let count = self.world.nodes().len();
        for place in 0..count {
            if self
                .world
                .node(place)
                .is_some_and(sim::Node::has_stale_data)
            {
                let wiped = self
                    .world
                    .fault(&Fault::Machine(place, sim::MachineFault::WipeDisk));
                debug_assert_eq!(wiped, Ok(()));
            }
        }
    }

    /// Processes that ended by themselves.
    fn ends(&mut self) -> Vec<Happening> {
        let ends = self.world.take_ends().into_iter();
        ends.map(|(member, exit)| commands::exited(&self.world, member, exit))
            .collect()
    }

    /// Rules a line for each process that ended by itself.
    pub(super) fn rule_ends(&mut self) {
        for happening in self.ends() {
            self.rule(happening);
        }
    }

    /// Rules a line through every transcript, and marks the time axis.
    pub(super) fn rule(&mut self, happening: Happening) {
        let now = self.world.now();
        // The disk faults that set up a challenge are for the user to find.
        let is_setup = now < crate::task::OPENS && crate::task::Task::of(&self.world).is_some();
        if is_setup && matches!(happening, Happening::Machine(..)) {
            return;
        }
        for place in 0..self.shells.len() {
            self.shell_mut(place).transcript.happened(now, &happening);
        }
        self.tell_fault(happening);
    }

    fn refusal(&self, why: FaultRefusal) -> Refusal {
        let name = |member: usize| {
            let name = self.member_names().into_iter().nth(member);
            name.unwrap_or_else(|| format!("member {}", member + 1))
        };
        let what = match why {
            FaultRefusal::NoSuchMember(member)
            | FaultRefusal::NeverStarted(member)
            | FaultRefusal::NameTaken(member)
            | FaultRefusal::Down(member)
            | FaultRefusal::Stopping(member)
            | FaultRefusal::Frozen(member)
            | FaultRefusal::NotFrozen(member)
            | FaultRefusal::Running(member)
            | FaultRefusal::NoRecord(member)
            | FaultRefusal::Torn(member)
            | FaultRefusal::Wiped(member)
            | FaultRefusal::Leads(member)
            | FaultRefusal::NoVoter(member)
            | FaultRefusal::Unchanged(member)
            | FaultRefusal::SameMember(member) => name(member),
            FaultRefusal::NoSuchMessage(id)
            | FaultRefusal::Held(id)
            | FaultRefusal::NotHeld(id) => format!("m{id}"),
            FaultRefusal::CutLink { from, to } => format!("{} > {}", name(from), name(to)),
            _ => String::new(),
        };
        Refusal::Fault(why, what)
    }

    pub(super) fn member_names(&self) -> Vec<String> {
        commands::names(&self.world)
    }
}
