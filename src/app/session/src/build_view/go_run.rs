//! The Go program that runs: where it stands, what it asked, what lies beneath that.

use crate::{
    Session,
    exchange::Exchange,
    scene::Scene,
    shell::Shell,
    view::{Beneath, CallEnd, GoCall, GoRun, NextLine},
};
use etcd::api::Response;
use forms::{Answer, Asked};
use goprogram::{GoProgram, Start};
use sim::Owner;
use units::{Arrange, Micros};

/// Calls that are shown.
const CALLS_MAX: usize = 40;

/// A program that runs so long goes on until somebody ends it; a call that takes so long is stuck.
const LONG: Micros = Micros::from_ms(400);

/// The programs that run, by their runs' numbers. A line of a Go shell is none.
fn running(scene: &Scene) -> impl Iterator<Item = (u64, &GoProgram)> {
    let lines = scene
        .shells()
        .flat_map(|shell| shell.running.iter().chain(&shell.background));
    let all = lines.filter_map(|running| Some((running.run, running.program.go_program()?)));
    all.filter(|(_, program)| !program.start().is_line())
}

/// Whether a Go program runs in a shell for as long as nobody ends it, and is well: it does what it
/// shall, and nothing that it asked stays without an answer.
pub(super) fn serves(scene: &Scene, shell: &Shell) -> bool {
    let Some(running) = &shell.running else {
        return false;
    };
    let (run, world) = (running.run, scene.world());
    let is_program = |program: &GoProgram| !program.start().is_line();
    let lasts = |since: Micros| world.now().since(since) >= LONG;
    let asked = scene.exchanges.from(&(run, 0));
    let mut asked = asked.take_while(|(key, _)| key.0 == run);
    let stuck = |exchange: &Exchange| {
        let is_call = matches!(exchange.asked, Asked::Call(_));
        is_call && exchange.answered.is_none() && lasts(exchange.at)
    };
    running.program.go_program().is_some_and(is_program)
        && lasts(running.began)
        && !scene.frozen.contains_key(&run)
        && !world.is_cut_off(Owner(run))
        && world
            .streams_of(Owner(run))
            .all(|place| place.member.is_some())
        && !asked.any(|(_, exchange)| stuck(exchange))
}

/// What tells a program from the others of its file that run: the words from the first one on that
/// none of them has, of a flag only its value. Alone it has its file and all words behind that.
fn told_apart(scene: &Scene, run: u64, start: &Start) -> Vec<String> {
    let others = running(scene).filter(|(other, _)| *other != run);
    let same = |other: &GoProgram| {
        let pairs = start.words.iter().zip(&other.start().words);
        pairs.take_while(|(own, other)| own == other).count()
    };
    let same = others.map(|(_, other)| same(other)).max();
    let rest = &start.words[same.unwrap_or_default()..];
    let words = if rest.is_empty() { &start.words } else { rest };
    let value = |word: &String| match word.split_once('=') {
        Some((flag, value)) if flag.starts_with('-') => value.to_owned(),
        _ => word.clone(),
    };
    words.iter().map(value).collect()
}

/// What a shell is called, in words: after the program that serves there or holds it, else by what
/// else holds it, or its own name.
pub(super) fn title(scene: &Scene, shell: &Shell) -> Vec<String> {
    let own = shell.title();
    let named = shell
        .running
        .as_ref()
        .filter(|_| own != shell.name || serves(scene, shell));
    let program = named.and_then(|running| {
        let program = running.program.go_program()?;
        Some((running.run, program.start()))
    });
    let program = program.filter(|(_, start)| !start.is_line());
    program.map_or_else(
        || vec![own.to_owned()],
        |(run, start)| told_apart(scene, run, start),
    )
}

/// What the wall clocks show.
fn unix(scene: &Scene) -> Micros {
    scene.world().config().unix + scene.world().now()
}

impl Session {
    /// The files of the Go programs that run.
    pub fn go_files(&self) -> Vec<String> {
        let programs = self.scene.go_programs();
        programs
            .filter_map(|(_, words)| words.first().cloned())
            .collect()
    }

    /// The Go programs that run, and the one that was started last.
    pub fn go_runs(&self) -> Vec<GoRun> {
        let scene = &self.scene;
        let all = running(scene);
        let mut runs: Vec<GoRun> = all
            .map(|(run, program)| go_run(scene, run, program.start(), Some(program)))
            .collect();
        let ran = scene.ran.as_ref();
        let ended = ran.filter(|(run, _)| runs.iter().all(|known| known.run != *run));
        runs.extend(ended.map(|(run, start)| go_run(scene, *run, start, None)));
        runs
    }
}

fn go_run(scene: &Scene, run: u64, start: &Start, program: Option<&GoProgram>) -> GoRun {
    let typed = scene.typed(run);
    GoRun {
        run,
        shell: typed.map_or_else(String::new, |typed| typed.shell.clone()),
        line: typed.map_or_else(String::new, |typed| typed.text.clone()),
        title: told_apart(scene, run, start).join(" "),
        file: (start.name.clone(), start.text.clone()),
        words: start.words.clone(),
        runs: program.is_some(),
        beside: scene.background(run).is_some(),
        frozen: scene.frozen.contains_key(&run),
        cut: scene.world().is_cut_off(Owner(run)),
        routines: program.map_or_else(Vec::new, |program| program.look(unix(scene)).routines),
        calls: calls(scene, run),
    }
}

fn calls(scene: &Scene, run: u64) -> Vec<GoCall> {
    let kept = scene.exchanges.from(&(run, 0));
    let own = kept.take_while(|(key, _)| key.0 == run);
    let mut own: Vec<_> = own.collect();
    own.arrange_by_key(|(_, exchange)| exchange.at);
    own.drain(..own.len().saturating_sub(CALLS_MAX));
    let calls = own.into_iter();
    calls
        .map(|((_, number), exchange)| call(scene, (run, *number), exchange))
        .collect()
}

fn call(scene: &Scene, (run, number): (u64, u32), exchange: &Exchange) -> GoCall {
    let trail = scene.world().trail_of(Owner(run), number);
    let asked = &exchange.asked;
    let text = forms::go_call(asked, exchange.endpoint());
    GoCall {
        number,
        line: exchange.line,
        text: text.unwrap_or_else(|_| forms::method(asked).to_owned()),
        entry: trail
            .and_then(|trail| trail.entry)
            .map(|(term, index)| (index, term)),
        revision: trail.and_then(|trail| trail.revision),
        stale: stale(exchange),
        end: match &exchange.answer {
            None => CallEnd::Waits,
            Some(Ok(_)) => CallEnd::Answered,
            Some(Err(error)) => CallEnd::Refused(error.to_string()),
        },
    }
}

/// Whether a read was answered from before it was asked.
fn stale(exchange: &Exchange) -> Option<(u64, u64)> {
    let Some(Ok(Answer::Response(Response::Range(range)))) = &exchange.answer else {
        return None;
    };
    let from = range.header?.revision.cast_unsigned();
    (from < exchange.newest).then_some((from, exchange.newest))
}

impl Session {
    /// What lies beneath one of its calls.
    pub fn beneath(&self, run: u64, call: u32) -> Option<Beneath> {
        let scene = &self.scene;
        let exchange = scene.exchanges.get(&(run, call))?;
        let asked = &exchange.asked;
        let all = forms::forms(asked, exchange.endpoint(), scene.release());
        let name = all.go.unwrap_or_default();
        let answer = exchange.answer.as_ref().map(|result| match result {
            Ok(answer) => Ok(forms::printed(asked, answer)),
            Err(error) => Err(error.to_string()),
        });
        Some(Beneath {
            interface: forms::interface(&name),
            op: forms::op(asked),
            endpoints: exchange.endpoints.clone(),
            member: member(scene, (run, call), exchange),
            tries: exchange.tries,
            message: (all.method, forms::message_text(asked)),
            answer,
        })
    }
}

/// The member that answered, or has the call now.
fn member(scene: &Scene, (run, number): (u64, u32), exchange: &Exchange) -> Option<String> {
    let (world, number) = (scene.world(), exchange.up.unwrap_or(number));
    let name = |place: usize| Some(world.node(place)?.identity().name.clone());
    let header = match &exchange.answer {
        Some(Ok(Answer::Response(response))) => response.header(),
        Some(Ok(Answer::Message(etcd::api::StreamResponse::Watch(response)))) => response.header,
        _ => None,
    };
    if let Some(header) = header {
        let mut nodes = world.nodes().map(|node| node.identity());
        let found = nodes.find(|node| node.id.0 == header.member_id);
        return found.map(|identity| identity.name.clone());
    }
    let owner = Owner(run);
    let call = world.calls_of(owner).find(|place| place.number == number);
    let trail = world.trail_of(owner, number).map(|trail| trail.member);
    call.and_then(|call| call.member).or(trail).and_then(name)
}

impl Session {
    /// When a program that runs comes to its next line after a moment: of a goroutine, and in
    /// functions that called each other no deeper than this.
    pub fn comes_to_line(&self, run: u64, at: (u32, u32), since: Micros) -> NextLine {
        let scene = &self.scene;
        let Some((_, program)) = running(scene).find(|(number, _)| *number == run) else {
            return NextLine::Over;
        };
        let (now, unix) = (scene.world().now(), unix(scene));
        let since = scene.world().config().unix + since;
        match program.next_line(unix, at, since) {
            Ok(at) => NextLine::At(now + at.since(unix)),
            Err(end) if end > unix => NextLine::After(now + end.since(unix)),
            Err(_) => NextLine::Waits,
        }
    }
}
