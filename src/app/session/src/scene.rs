//! World and shells together: the value that time travel rewinds.
//!
//! After each event of the world its notices go to the jobs they are for, and what the jobs want
//! goes back into the world, before the next event: so no cut through time can be seen.

use std::{collections::VecDeque, sync::Arc};

use super::{
    Report, Stamp,
    exchange::{Begun, Exchanges},
    kubelet::Kubelet,
    outside::{Asker, OutsideJob},
    renewal::Renewal,
    shell::{self, FIRST_SHELL, Running, Shell},
    transcript::Transcript,
    view::{Happening, LineKind, Waiting},
};
use ctl::job::{BREATH, Effect, Event, Output};
use etcd::tls::NODE;
use gateway::grpc::Down;
use sim::{Caller, Config, Happened, Notice, Owner, World, address};
use units::{Files, LeaseId, List, Map, Micros, NodeId, StateHash};

/// World and shells. A clone is cheap and shares everything with its original.
#[derive(Clone, Debug)]
pub(super) struct Scene {
    pub(super) world: World,
    pub(super) shells: Vec<Arc<Shell>>,
    /// The visit's own files.
    pub(super) files: Files,
    /// The number of the last run given away.
    pub(super) runs: u64,
    /// The reports of runs that ended and that nobody has taken.
    pub(super) ended: Vec<(u64, Report)>,
    /// What programs were started by, oldest first.
    pub(super) typed: List<Arc<Typed>>,
    /// Inputs taken so far.
    pub(super) inputs: usize,
    /// Whether the latest input was recorded in script format 4 or earlier. Code whose behavior has
    /// changed since then checks this. It is not hashed, so old sessions keep their hashes.
    pub(super) legacy_input: bool,
    /// Turns that programs used up by computing alone.
    pub(super) turns: u64,
    pub(super) news: Vec<News>,
    /// What commands asked lately.
    pub(super) exchanges: Exchanges,
    /// The programs that were started last.
    pub(super) begun: List<Arc<Begun>>,
    /// When the newest of those was asked that are forgotten.
    pub(super) forgotten: Micros,
    /// What commands waited for when their time ran out, by run.
    pub(super) gave_up: Map<u64, Waiting>,
    /// The Go program that was started last, by its run.
    pub(super) ran: Option<(u64, Arc<goprogram::Start>)>,
    /// What was printed in shells that are closed, with their names, oldest first.
    pub(super) closed: Vec<(String, Transcript)>,
    /// What runs the member, on a control plane's node.
    pub(super) kubelet: Option<Arc<Kubelet>>,
    /// Programs that are stopped, by their runs, and what they will hear when they go on.
    pub(super) frozen: Map<u64, Vec<Notice>>,
    /// What programs hear once the line that runs has done what it wants.
    pub(super) due: Vec<(u64, Event)>,
    /// The calls of programs outside, by their owners.
    pub(super) calls_outside: Map<u64, Arc<OutsideJob>>,
    /// When programs outside began their last calls.
    pub(super) askers: Map<Asker, Micros>,
    /// What came down their calls, by their numbers, and nobody has taken.
    pub(super) told: Vec<(u64, Down)>,
    /// How leases were renewed last.
    pub(super) renewals: Map<LeaseId, Renewal>,
}

/// What happened beside the world, for the time axis.
#[derive(Clone, Debug)]
pub(super) enum News {
    /// A program was started.
    Command(Arc<Typed>),
    /// Something was broken or repaired.
    Fault(Happening),
}

/// The line that started a program, for whoever asks where a revision came from.
#[derive(Clone, Debug)]
pub(super) struct Typed {
    pub(super) run: u64,
    /// The shell's name.
    pub(super) shell: String,
    /// Its id in the shell's transcript.
    pub(super) line: u64,
    /// The line.
    pub(super) text: String,
}

/// Lines remembered: as many as the world keeps trails of requests.
pub(super) const TYPED_MAX: usize = 10_000;

/// Closed shells whose transcripts are kept: what happened in them stays true.
pub(super) const CLOSED_MAX: usize = 16;

/// Characters remembered of a line.
pub(super) const TYPED_CHARS_MAX: usize = 200;

impl Scene {
    pub(super) fn new(config: Config) -> Self {
        let world = World::new(config);
        let mut scene = Self {
            world,
            shells: Vec::new(),
            files: Files::default(),
            runs: 0,
            ended: Vec::new(),
            typed: List::new(),
            inputs: 0,
            legacy_input: false,
            turns: 0,
            news: Vec::new(),
            exchanges: Map::new(),
            begun: List::new(),
            forgotten: Micros::ZERO,
            gave_up: Map::new(),
            ran: None,
            closed: Vec::new(),
            kubelet: None,
            frozen: Map::new(),
            due: Vec::new(),
            calls_outside: Map::new(),
            askers: Map::new(),
            renewals: Map::new(),
            told: Vec::new(),
        };
        let first = scene.new_shell(FIRST_SHELL);
        scene.shells.push(Arc::new(first));
        scene.begin_kubelet();
        scene
    }

    /// Whether all members know the cluster's version and one leader, and have applied the same.
    pub(super) fn at_rest(&self) -> bool {
        let members = self.world.nodes().filter(|node| node.is_member());
        let mut servers = members.map(|node| node.server());
        let Some(Some(first)) = servers.next() else {
            return false;
        };
        let index = first.raft().log().last_index();
        let leader = first.raft().leader();
        let same = |server: &etcd::Server| {
            let state = server.state();
            state.cluster_version.is_some()
                && state.consistent_index() == index
                && server.raft().leader() == leader
        };
        leader != NodeId::NONE && same(first) && servers.all(|server| server.is_some_and(same))
    }

    /// A shell that nothing was typed into.
    pub(super) fn new_shell(&self, name: &str) -> Shell {
        let mut shell = Shell::new(name.to_owned(), self.default_endpoint());
        if self.world.config().kubeadm {
            shell.memory.set("HOSTNAME", NODE.to_owned());
        }
        shell
    }

    pub(super) fn default_endpoint(&self) -> String {
        if self.world.config().kubeadm {
            return "127.0.0.1:2379".to_owned();
        }
        let members = &self.world.config().members;
        // As etcdctl's own default has it: an address, not a name.
        let first = members.first();
        first.map_or_else(String::new, |member| address(&member.client_url))
    }

    pub(super) fn world(&self) -> &World {
        &self.world
    }

    pub(super) fn shells(&self) -> impl Iterator<Item = &Shell> {
        self.shells.iter().map(AsRef::as_ref)
    }

    /// Everything printed, by the shells' names, closed ones included.
    pub(super) fn transcripts(&self) -> impl Iterator<Item = (&str, &Transcript)> {
        let open = self
            .shells()
            .map(|shell| (shell.name.as_str(), &shell.transcript));
        let closed = self
            .closed
            .iter()
            .map(|(name, transcript)| (name.as_str(), transcript));
        closed.chain(open)
    }

    pub(super) fn place(&self, name: &str) -> Option<usize> {
        self.shells.iter().position(|shell| shell.name == name)
    }

    pub(super) fn shell(&self, name: &str) -> Option<&Shell> {
        self.shells().find(|shell| shell.name == name)
    }

    pub(super) fn shell_mut(&mut self, place: usize) -> &mut Shell {
        Arc::make_mut(&mut self.shells[place])
    }

    pub(super) fn stamp(&self) -> Stamp {
        Stamp {
            time: self.world.now(),
            events: self.world.events(),
        }
    }

    /// Whether everything due by now has happened.
    pub(super) fn settled(&self) -> bool {
        self.world.next().is_none_or(|at| at > self.world.now())
    }

    /// The same moment of a replay.
    pub(super) fn go_to(&mut self, stamp: Stamp) {
        while self.world.events() < stamp.events && self.world.next().is_some() {
            self.step();
        }
        self.world.pass_to(stamp.time);
    }

    pub(super) fn replay_for(&mut self, span: Micros) {
        let to = self.world.now() + span;
        while self.world.next().is_some_and(|at| at <= to) {
            self.step();
        }
        self.world.pass_to(to);
    }

    /// The earliest event, and everything the jobs make of it.
    pub(super) fn step(&mut self) -> Happened {
        let waits = self.note_patience();
        let happened = self.world.step();
        for notice in self.world.take_notices() {
            if self.wakes_kubelet(&notice) || self.sleeps_through(&notice) {
                continue;
            }
            let run = notice.owner().0;
            self.note_tries(&notice);
            if let Some(place) = self.place_of_run(run) {
                let event = super::event_of(notice);
                self.note_answer(run, &event);
                self.tell(place, event);
            } else if let Some((place, nth)) = self.background(run) {
                let event = super::event_of(notice);
                self.note_answer(run, &event);
                self.tell_background(place, nth, event);
            } else {
                let event = super::event_of(notice);
                self.note_answer(run, &event);
                self.tell_outside(run, event);
            }
        }
        self.rule_ends();
        self.note_gave_up(waits);
        happened
    }

    pub(super) fn place_of_run(&self, run: u64) -> Option<usize> {
        let runs = |shell: &Arc<Shell>| {
            shell
                .running
                .as_ref()
                .is_some_and(|running| running.run == run)
        };
        self.shells.iter().position(runs)
    }

    /// The shell that a run is under way in.
    pub(super) fn shell_of_run(&self, run: u64) -> Option<&Shell> {
        self.place_of_run(run)
            .map(|place| self.shells[place].as_ref())
    }

    /// Gives an event to what runs in a shell, then lets the next line have its turn.
    pub(super) fn tell(&mut self, place: usize, event: Event) {
        let shell = Arc::make_mut(&mut self.shells[place]);
        shell.note(&event);
        let Some(running) = &mut shell.running else {
            return;
        };
        let events = shell::told(&event);
        let unix = self.world.config().unix + self.world.now();
        running.program.set_clock(unix);
        let effects = running.program.step(event, &mut self.files);
        let from = self.shells[place].transcript.next();
        self.serve_line(place, effects);
        if !events.is_empty() {
            self.shell_mut(place).transcript.tells(from, &events);
        }
        self.next_turn(place);
    }

    /// Notes for the time axis that something was broken or repaired.
    pub(super) fn tell_fault(&mut self, happening: Happening) {
        self.news.push(News::Fault(happening));
    }

    /// What happened beside the world since this was asked last.
    pub(super) fn take_news(&mut self) -> Vec<News> {
        std::mem::take(&mut self.news)
    }

    /// Whether some shell or a program outside keeps a lease alive.
    pub(super) fn keeps(&self, lease: LeaseId) -> bool {
        let keeps = |running: &Running| running.keeps.contains(&lease);
        self.shells()
            .any(|shell| shell.running.iter().chain(&shell.background).any(keeps))
            || self.is_kept_outside(lease)
    }

    /// Does what a line wants until it waits or ends.
    pub(super) fn serve_line(&mut self, place: usize, effects: Vec<Effect>) {
        match self.do_effects(place, effects) {
            Some(code) => self.finish(place, code),
            None => self.pass_kills(place),
        }
        self.hand_over_due();
    }

    /// The same; the code that it ends with.
    pub(super) fn do_effects(&mut self, place: usize, effects: Vec<Effect>) -> Option<i32> {
        let (mut effects, mut exit) = (VecDeque::from(effects), None);
        loop {
            while let Some(effect) = effects.pop_front() {
                match effect {
                    Effect::Exit { code } => exit = Some(code),
                    effect => self.do_effect(place, effect),
                }
            }
            let running = self.shells[place].running.as_ref();
            let wish = running.and_then(|running| running.program.wish());
            let Some((wish, shown)) = wish else {
                return exit;
            };
            effects.extend(self.grant(place, &wish, shown));
        }
    }

    /// Makes a call, or opens a stream.
    pub(super) fn ask(&mut self, owner: Owner, asked: Effect) {
        match asked {
            Effect::Call {
                call,
                endpoints,
                request,
                timeout,
                token,
                plain,
                tls,
                client,
            } => {
                let caller = Caller {
                    token,
                    plain,
                    lone: plain,
                    tls,
                    client,
                };
                let key = (owner, call);
                self.world.call_as(key, endpoints, request, timeout, caller);
            }
            Effect::Open {
                stream,
                endpoints,
                request,
                token,
                plain,
                tls,
                client,
                lone,
            } => {
                let caller = Caller {
                    token,
                    plain,
                    lone,
                    tls,
                    client,
                };
                let key = (owner, stream);
                self.world.open_as(key, endpoints, request, caller);
            }
            _ => {}
        }
    }

    pub(super) fn do_effect(&mut self, place: usize, effect: Effect) {
        let now = self.world.now();
        if let Some(running) = &self.shells[place].running {
            self.note_asked(running.run, &effect);
        }
        let Some(running) = &mut Arc::make_mut(&mut self.shells[place]).running else {
            return;
        };
        let owner = Owner(running.run);
        match effect {
            asked @ (Effect::Call { .. } | Effect::Open { .. }) => self.ask(owner, asked),
            Effect::Send { stream, request } => self.world.send(owner, stream, request),
            Effect::Close { stream } => self.world.close(owner, stream),
            Effect::Timer { timer, after } => {
                self.turns += u64::from(after <= BREATH);
                self.world.timer(owner, timer, after);
            }
            Effect::Asked { number, line } => self.note_line(owner, number, line),
            Effect::Redis {
                number,
                address,
                words,
            } => self.world.ask_redis((owner, number), &address, words),
            Effect::Print { to, text } => {
                let kind = match to {
                    Output::Out => LineKind::Out,
                    Output::Err => LineKind::Err,
                };
                let shell = self.shell_mut(place);
                shell.transcript.print(now, kind, &text);
                if let Some(running) = &mut shell.running {
                    running.printed.add(kind, text);
                }
            }
            Effect::Note(note) => self.shell_mut(place).transcript.note(now, note),
            Effect::NotFound { name, print } => self.report_missing(place, &name, print),
            Effect::Begins(words) => self.note_begun(place, words),
            // Its line hands it what is typed, and starts what it wants started.
            Effect::Read | Effect::Command { .. } => {}
            Effect::Exit { .. } => unreachable!("the caller ends a program"),
        }
    }

    pub(super) fn hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.world.hash()).u64(self.runs);
        self.files.fold(&mut hash);
        if let Some(kubelet) = &self.kubelet {
            kubelet.fold(&mut hash);
        }
        self.fold_programs(&mut hash);
        self.fold_outside(&mut hash);
        for shell in &self.shells {
            shell.fold(&mut hash);
        }
        hash.finish()
    }
}
