//! Finds the commands that renew leases or watch keys, and whether their connections work.

use super::go_run::distinguishing_args;
use crate::{
    Session,
    analysis::reachability::can_serve_requests,
    model::{Job, JobKind, Renewal},
    terminal::shell::{RunningCommand, Shell},
};
use bytes::Bytes;
use sim::{OpenStreamInfo, Owner, Power};
use units::{LeaseId, Map};

impl Session {
    /// Returns the jobs in the order of their shells.
    #[doc(hidden)]
    pub fn jobs(&self) -> Vec<Job> {
        let world = self.scene.world();
        let mut streams: Map<u64, (OpenStreamInfo, Option<Bytes>)> = Map::new();
        for stream in world.streams() {
            if !streams.contains_key(&stream.owner.0) {
                streams.insert(stream.owner.0, (stream, None));
            }
        }
        for watcher in world.client_watchers() {
            if let Some((_, key @ None)) = streams.get_mut(&watcher.owner.0) {
                *key = Some(watcher.asked.key.clone());
            }
        }
        let mut jobs = Vec::new();
        for shell in self.scene.shells() {
            let foreground = shell.running.iter().map(|command| (command, false));
            let commands = foreground.chain(shell.background.iter().map(|command| (command, true)));
            jobs.extend(commands.filter_map(|(command, is_background)| {
                self.job(shell, command, is_background, streams.get(&command.run)?)
            }));
        }
        jobs
    }

    /// Describes a command, given its first stream and the first key that it watches.
    fn job(
        &self,
        shell: &Shell,
        command: &RunningCommand,
        is_background: bool,
        (stream, watched): &(OpenStreamInfo, Option<Bytes>),
    ) -> Option<Job> {
        let (scene, world, run) = (&self.scene, self.scene.world(), command.run);
        let mut leases: Vec<LeaseId> = command.renewed_leases.iter().copied().collect();
        // A keep-alive that never reached its member has had no response.
        if leases.is_empty() && watched.is_none() {
            let requested = scene
                .renewals
                .iter()
                .filter(|(_, renewal)| renewal.run == run && !renewal.answered);
            leases.extend(requested.map(|(lease, _)| *lease));
        }
        let program = command
            .program
            .go_program()
            .map(goprogram::GoProgram::spec)
            .filter(|spec| !spec.is_shell_line());
        let is_waiting = watched.is_some();
        let kind = match (
            program,
            leases.first().map(|lease| self.lease_letter(*lease)),
        ) {
            (Some(spec), _) => JobKind::Program(distinguishing_args(scene, run, spec).join(" ")),
            (_, Some(_)) if scene.has_command_argument(run, "--once") => return None,
            (_, Some(letter)) if scene.has_command_argument(run, "lock") => {
                JobKind::Lock { letter, is_waiting }
            }
            (_, Some(letter)) if scene.has_command_argument(run, "elect") => {
                JobKind::Election { letter, is_waiting }
            }
            (_, Some(letter)) => JobKind::Renewing { letter },
            (None, None) => JobKind::Watching {
                key: watched.clone()?,
            },
        };
        // Any running member serves a watch, but only the leader renews a lease.
        let can_serve = |member: usize| match leases.is_empty() {
            true => world
                .node(member)
                .is_some_and(|node| node.power() == Power::Up),
            false => can_serve_requests(world, member),
        };
        let endpoints = world.stream_endpoints(stream.key);
        let mut members = endpoints
            .iter()
            .filter_map(|endpoint| world.member_at(endpoint));
        // A stream that is merely reconnecting is not stalled.
        let is_served = stream
            .member
            .map_or_else(|| members.clone().any(can_serve), can_serve);
        Some(Job {
            shell: shell.name.clone(),
            kind,
            member: stream.member.or_else(|| members.next()),
            is_stalled: !is_served
                || scene.frozen.contains_key(&run)
                || world.is_client_partitioned(Owner(run)),
            has_one_endpoint: endpoints.len() == 1,
            is_background,
            leases,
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
