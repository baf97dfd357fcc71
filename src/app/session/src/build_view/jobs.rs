//! Finds the commands that keep running, what kind of client each is, and whether its connection works.

use super::go_run::distinguishing_args;
use crate::{
    Input, Session,
    analysis::reachability::can_serve_requests,
    model::{Job, JobKind, Renewal},
    scene::Scene,
    terminal::shell::{RunningCommand, Shell},
    view::LineKind,
};
use ctl::job::Signal;
use sim::{Owner, Power};
use units::{Arrange as _, LeaseId, Micros};

impl Scene {
    /// Returns the kind and the leases of a command that has a stream open or is a Go program. The
    /// kind has no lease label yet.
    pub(crate) fn client_kind(&self, command: &RunningCommand) -> Option<(JobKind, Vec<LeaseId>)> {
        let run = command.run;
        let program = command.program.go_program().map(goprogram::GoProgram::spec);
        let program = program.filter(|spec| !spec.is_shell_line());
        if program.is_none() && self.world.streams_of(Owner(run)).next().is_none() {
            return None;
        }
        let watched = self
            .world
            .client_watchers()
            .find(|watcher| watcher.owner.0 == run);
        let watched = watched.map(|watcher| watcher.asked.key.clone());
        let mut leases: Vec<LeaseId> = command.renewed_leases.iter().copied().collect();
        // A keep-alive that never reached its member has had no response.
        if leases.is_empty() && watched.is_none() {
            let requested = self
                .renewals
                .iter()
                .filter(|(_, renewal)| renewal.run == run && !renewal.answered);
            leases.extend(requested.map(|(lease, _)| *lease));
        }
        // A contender has no watch until it has put its key, and has found an older one.
        let (letter, is_watching) = (String::new(), watched.is_some());
        let is_waiting = || is_watching || !leases.iter().any(|lease| self.has_turn(*lease));
        let kind = match program {
            Some(spec) => JobKind::Program(distinguishing_args(self, run, spec).join(" ")),
            None if leases.is_empty() => JobKind::Watching { key: watched? },
            None if command.stream_verbs.is_empty() => return None,
            None if command.stream_verbs.contains(&"lock") => JobKind::Lock {
                letter,
                is_waiting: is_waiting(),
            },
            None if command.stream_verbs.contains(&"elect") => JobKind::Election {
                letter,
                is_waiting: is_waiting(),
            },
            None => JobKind::Renewing { letter },
        };
        Some((kind, leases))
    }
}

fn stop_action(shell: &Shell, command: &RunningCommand, is_background: bool) -> Input {
    let name = shell.name.clone();
    if is_background {
        let pids: Vec<String> = command.program.pids().map(|pid| pid.to_string()).collect();
        return Input::Submit {
            shell: name,
            line: format!("kill {}", pids.join(" ")),
        };
    }
    // A lock needs the first signal to release its key, but a script can trap every one.
    let recent = shell.transcript.lines_from(
        command
            .line
            .max(shell.transcript.next_id().saturating_sub(RECENT_LINES)),
    );
    match recent
        .filter(|line| line.kind == LineKind::Interrupt)
        .count()
    {
        0 => Input::Interrupt { shell: name },
        _ => Input::Signal {
            shell: name,
            signal: Signal::Kill,
        },
    }
}

/// The number of transcript lines that are searched for an earlier Ctrl-C.
const RECENT_LINES: u64 = 100;

/// The time that a new job may take to connect before it counts as reconnecting.
const FIRST_CONNECTION_TIME: Micros = Micros::from_ms(100);

impl Session {
    /// Returns the jobs, oldest first.
    pub fn jobs(&self) -> Vec<Job> {
        let mut jobs: Vec<Job> = Vec::new();
        for shell in self.scene.shells() {
            let foreground = shell.running.iter().map(|command| (command, false));
            let commands = foreground.chain(shell.background.iter().map(|command| (command, true)));
            jobs.extend(
                commands
                    .filter_map(|(command, is_background)| self.job(shell, command, is_background)),
            );
        }
        jobs.arrange_by_key(|job| job.run);
        for index in 0..jobs.len() {
            jobs[index].number += jobs[..index]
                .iter()
                .filter(|earlier| earlier.kind == jobs[index].kind)
                .count();
        }
        jobs
    }

    /// Completes a result of [`Scene::client_kind`].
    pub(super) fn labeled_kind(&self, (kind, leases): &(JobKind, Vec<LeaseId>)) -> JobKind {
        kind.clone()
            .with_letter(|| Some(self.lease_letter(*leases.first()?)))
    }

    fn job(&self, shell: &Shell, command: &RunningCommand, is_background: bool) -> Option<Job> {
        let (scene, world, run) = (&self.scene, self.scene.world(), command.run);
        let (stream, client) = (
            world.streams_of(Owner(run)).next(),
            scene.client_kind(command),
        );
        let keeps_running = || match is_background {
            true => !command.program.only_reads_shell_output(),
            false => shell.was_left || scene.keeps_running(shell),
        };
        if (stream.is_none() || client.is_none()) && !keeps_running() {
            return None;
        }
        let client =
            client.unwrap_or_else(|| (JobKind::Command(command.title.clone()), Vec::new()));
        // Only the leader renews a lease. A watch needs one only if the others commit without it.
        let has_quorum =
            || (0..world.nodes().len()).any(|member| can_serve_requests(world, member));
        let can_serve = |member: usize| {
            let is_up = world
                .node(member)
                .is_some_and(|node| node.power() == Power::Up);
            can_serve_requests(world, member) || (is_up && client.1.is_empty() && !has_quorum())
        };
        let endpoints = stream
            .as_ref()
            .map_or(&[][..], |stream| world.stream_endpoints(stream.key));
        let mut members = endpoints
            .iter()
            .filter_map(|endpoint| world.member_at(endpoint));
        // A stream that is merely reconnecting is not stalled.
        let is_served = stream.as_ref().is_none_or(|stream| {
            stream
                .member
                .map_or_else(|| members.clone().any(can_serve), can_serve)
        });
        let call_member = || {
            world
                .pending_calls_of(Owner(run))
                .find_map(|call| call.member)
        };
        let is_reconnecting = stream
            .as_ref()
            .is_some_and(|stream| stream.member.is_none())
            && world.now().since(command.started_at) > FIRST_CONNECTION_TIME;
        Some(Job {
            run,
            shell: shell.name.clone(),
            kind: self.labeled_kind(&client),
            number: 1,
            member: stream
                .and_then(|stream| stream.member)
                .or_else(|| members.next())
                .or_else(call_member),
            is_stalled: !is_served
                || scene.frozen.contains_key(&run)
                || world.is_client_partitioned(Owner(run)),
            is_reconnecting,
            has_one_endpoint: endpoints.len() == 1,
            is_background,
            is_reading: !is_background && command.program.is_reading_terminal(),
            stop: stop_action(shell, command, is_background),
            leases: client.1,
        })
    }

    pub(super) fn renewal_of(&self, lease: LeaseId, jobs: &[Job]) -> Renewal {
        let renewing = || jobs.iter().filter(|job| job.leases.contains(&lease));
        if self.scene.is_renewed_externally(lease) || renewing().any(|job| !job.is_stalled) {
            Renewal::Active
        } else {
            renewing()
                .next()
                .map_or(Renewal::None, |_| Renewal::Stalled)
        }
    }
}
