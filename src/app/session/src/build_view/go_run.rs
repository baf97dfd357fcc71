//! Builds the view models of running Go programs: their goroutines, their clientv3 calls and the
//! details of each call.

use crate::{
    Session,
    analysis::is_running_healthy_go_program,
    requests::exchange::Exchange,
    scene::Scene,
    terminal::shell::Shell,
    view::{CallStatus, GoCall, GoCallDetail, GoRun, NextLine},
};
use etcd::api::Response;
use forms::ClientResponse;
use goprogram::{GoProgram, ProgramSpec};
use sim::Owner;
use units::{Arrange, Micros};

/// The maximum number of calls shown for one program.
const CALLS_MAX: usize = 40;

/// Returns the running Go programs with their run numbers. Statements typed into a Go shell are
/// excluded.
fn running_programs(scene: &Scene) -> impl Iterator<Item = (u64, &GoProgram)> {
    let lines = scene
        .shells()
        .flat_map(|shell| shell.running.iter().chain(&shell.background));
    let all = lines.filter_map(|running| Some((running.run, running.program.go_program()?)));
    all.filter(|(_, program)| !program.spec().is_shell_line())
}

/// Returns the arguments that distinguish a program from the other running programs, starting at
/// the first one that differs. `--flag=value` is shortened to its value. If nothing differs, the
/// file name and all arguments are returned.
pub(super) fn distinguishing_args(scene: &Scene, run: u64, start: &ProgramSpec) -> Vec<String> {
    let others = running_programs(scene).filter(|(other, _)| *other != run);
    let same = |other: &GoProgram| {
        let pairs = start.words.iter().zip(&other.spec().words);
        pairs.take_while(|(own, other)| own == other).count()
    };
    let same = others.map(|(_, other)| same(other)).max();
    let rest = &start.words[same.unwrap_or_default()..];
    let args = if rest.is_empty() { &start.words } else { rest };
    let value = |arg: &String| match arg.split_once('=') {
        Some((flag, value)) if flag.starts_with('-') => value.to_owned(),
        _ => arg.clone(),
    };
    args.iter().map(value).collect()
}

/// Returns a shell's title as a list of words. If a long-running Go program or another blocking
/// command is running in the shell, the title describes that command. Otherwise it is the shell's
/// name.
pub(super) fn shell_title(scene: &Scene, shell: &Shell) -> Vec<String> {
    let own = shell.title();
    let named = shell
        .running
        .as_ref()
        .filter(|_| own != shell.name || is_running_healthy_go_program(scene, shell));
    let program = named.and_then(|running| {
        let program = running.program.go_program()?;
        Some((running.run, program.spec()))
    });
    let program = program.filter(|(_, start)| !start.is_shell_line());
    program.map_or_else(
        || vec![own.to_owned()],
        |(run, start)| distinguishing_args(scene, run, start),
    )
}

/// Returns the simulated wall-clock time since the Unix epoch.
fn unix_time(scene: &Scene) -> Micros {
    scene.world().config().unix + scene.world().now()
}

impl Session {
    /// Returns the file names of the running Go programs.
    pub fn running_go_file_names(&self) -> Vec<String> {
        let programs = self.scene.go_programs();
        programs
            .filter_map(|(_, words)| words.first().cloned())
            .collect()
    }

    /// Returns the running Go programs, plus the most recently started one if it has ended.
    pub fn go_runs(&self) -> Vec<GoRun> {
        let scene = &self.scene;
        let all = running_programs(scene);
        let mut runs: Vec<GoRun> = all
            .map(|(run, program)| go_run_view(scene, run, program.spec(), Some(program)))
            .collect();
        let ran = scene.last_go_program.as_ref();
        let ended = ran.filter(|(run, _)| runs.iter().all(|known| known.run != *run));
        runs.extend(ended.map(|(run, start)| go_run_view(scene, *run, start, None)));
        runs
    }
}

fn go_run_view(scene: &Scene, run: u64, start: &ProgramSpec, program: Option<&GoProgram>) -> GoRun {
    let typed = scene.command_of_run(run);
    GoRun {
        run,
        shell: typed.map_or_else(String::new, |typed| typed.shell.clone()),
        line: typed.map_or_else(String::new, |typed| typed.text.clone()),
        title: distinguishing_args(scene, run, start).join(" "),
        file: (start.name.clone(), start.text.clone()),
        words: start.words.clone(),
        runs: program.is_some(),
        beside: scene.find_background_job(run).is_some(),
        frozen: scene.frozen.contains_key(&run),
        cut: scene.world().is_client_partitioned(Owner(run)),
        routines: program.map_or_else(Vec::new, |program| {
            program.inspect(unix_time(scene)).routines
        }),
        calls: recent_calls(scene, run),
    }
}

fn recent_calls(scene: &Scene, run: u64) -> Vec<GoCall> {
    let exchanges = scene.exchanges.iter_from(&(run, 0));
    let own = exchanges.take_while(|(key, _)| key.0 == run);
    let mut own: Vec<_> = own.collect();
    own.arrange_by_key(|(_, exchange)| exchange.sent_at);
    own.drain(..own.len().saturating_sub(CALLS_MAX));
    let calls = own.into_iter();
    calls
        .map(|((_, number), exchange)| call_view(scene, (run, *number), exchange))
        .collect()
}

fn call_view(scene: &Scene, (run, number): (u64, u32), exchange: &Exchange) -> GoCall {
    let trail = scene.world().request_trail_of_call(Owner(run), number);
    let request = &exchange.request;
    let text = forms::go_call(request, exchange.endpoint());
    GoCall {
        number,
        line: exchange.source_line,
        text: text.unwrap_or_else(|_| forms::method_name(request).to_owned()),
        entry: trail
            .and_then(|trail| trail.entry)
            .map(|(term, index)| (index, term)),
        revision: trail.and_then(|trail| trail.revision),
        stale: stale_read_revisions(exchange),
        end: match &exchange.response {
            None => CallStatus::Waits,
            Some(Ok(_)) => CallStatus::Answered,
            Some(Err(error)) => CallStatus::Refused(error.to_string()),
        },
    }
}

/// If a read returned stale data, returns the revision it was served at and the newer revision that
/// the cluster had already reached when the read was sent. Returns `None` otherwise.
fn stale_read_revisions(exchange: &Exchange) -> Option<(u64, u64)> {
    let Some(Ok(ClientResponse::Response(Response::Range(range)))) = &exchange.response else {
        return None;
    };
    let from = range.header?.revision.cast_unsigned();
    (from < exchange.revision_at_send).then_some((from, exchange.revision_at_send))
}

impl Session {
    /// Returns the details of one clientv3 call, from its Go interface down to the gRPC message and
    /// the response.
    pub fn go_call_details(&self, run: u64, call: u32) -> Option<GoCallDetail> {
        let scene = &self.scene;
        let exchange = scene.exchanges.get(&(run, call))?;
        let request = &exchange.request;
        let all =
            forms::render_request_in_all_syntaxes(request, exchange.endpoint(), scene.release());
        let name = all.go.unwrap_or_default();
        let answer = exchange.response.as_ref().map(|result| match result {
            Ok(answer) => Ok(forms::format_as_go(request, answer)),
            Err(error) => Err(error.to_string()),
        });
        Some(GoCallDetail {
            interface: forms::method_declaration(&name),
            op: forms::describe_op_fields(request),
            endpoints: exchange.endpoints.clone(),
            member: serving_member_name(scene, (run, call), exchange),
            tries: exchange.attempts,
            message: (all.method, forms::message_text(request)),
            answer,
        })
    }
}

/// Returns the name of the member that responded to a call or is currently handling it.
fn serving_member_name(
    scene: &Scene,
    (run, number): (u64, u32),
    exchange: &Exchange,
) -> Option<String> {
    let (world, number) = (scene.world(), exchange.parent_stream.unwrap_or(number));
    let name = |place: usize| Some(world.node(place)?.identity().name.clone());
    let header = match &exchange.response {
        Some(Ok(ClientResponse::Response(response))) => response.header(),
        Some(Ok(ClientResponse::Message(etcd::api::StreamResponse::Watch(response)))) => {
            response.header
        }
        _ => None,
    };
    if let Some(header) = header {
        let mut nodes = world.nodes().map(|node| node.identity());
        let found = nodes.find(|node| node.id.0 == header.member_id);
        return found.map(|identity| identity.name.clone());
    }
    let owner = Owner(run);
    let call = world
        .pending_calls_of(owner)
        .find(|place| place.number == number);
    let trail = world
        .request_trail_of_call(owner, number)
        .map(|trail| trail.member);
    call.and_then(|call| call.member).or(trail).and_then(name)
}

impl Session {
    /// Predicts the first time from `from` on at which a running program reaches a breakpoint, as far as its
    /// next response allows. `lines_of` gets a program's file name and source.
    pub fn predict_breakpoint(
        &self,
        from: Micros,
        lines_of: &dyn Fn(&str, &str) -> Vec<u32>,
    ) -> Option<Micros> {
        let (scene, epoch) = (&self.scene, self.world().config().unix);
        let programs = running_programs(scene).filter(|(run, _)| !scene.frozen.contains_key(run));
        let times = programs.filter_map(|(_, program)| {
            program.next_breakpoint_time(
                epoch + from,
                &lines_of(&program.spec().name, &program.spec().text),
            )
        });
        Some(times.min()?.since(epoch))
    }

    /// Predicts when a running program next reaches a new source line after `since`. `at` is the
    /// goroutine and the maximum call depth to consider.
    pub fn predict_next_line(&self, run: u64, at: (u32, u32), since: Micros) -> NextLine {
        let scene = &self.scene;
        let Some((_, program)) = running_programs(scene).find(|(number, _)| *number == run) else {
            return NextLine::Over;
        };
        let (now, unix) = (scene.world().now(), unix_time(scene));
        let since = scene.world().config().unix + since;
        match program.next_line_time(unix, at, since) {
            Ok(at) => NextLine::At(now + at.since(unix)),
            Err(end) if end > unix => NextLine::After(now + end.since(unix)),
            Err(_) => NextLine::Waits,
        }
    }
}
