//! Runs the simulation from one caption to the next: starts the actions one after another, then lets
//! time pass until the goal is reached. The goal is checked at fixed moments of simulated time, so
//! the result does not depend on the frame rate.

use std::collections::VecDeque;

use raft::Role;

use super::{Variables, variables::lesson_lease};
use crate::{
    FIRST_SHELL, Input, Refusal, Session,
    play::{self, POLL_INTERVAL},
    view::{Member, MessageKind, Power, ShellState, Traffic, WatcherSyncState},
};
use lesson::{Expect, Stage, StageAction, Until};
use units::{LeaseId, Micros};

/// The virtual time after which an unfinished stage counts as failed.
const MAX_STAGE_DURATION: Micros = Micros::from_secs(30);
/// A stage that waits for a lease to have a given time left stops this much early. The remaining
/// TTL is rounded down for display, and would otherwise not match the caption.
const LEASE_MARGIN: Micros = Micros::from_ms(200);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Finished,
    /// An action was rejected, or the stage's condition was not met in time.
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Goal {
    /// A stage's end condition. It is checked after every event.
    Stage(Until),
    /// No command is running, and the expectations are met. They can be costly to evaluate, so they
    /// are checked once per `POLL_INTERVAL`.
    Met(Vec<Expect>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Playback {
    actions: VecDeque<StageAction>,
    goal: Goal,
    pub(super) started_at: Micros,
    /// The name of the shell that ran the stage's last command.
    shell: Option<String>,
    /// The lease that `$LEASE` referred to when the stage started.
    lease: Option<LeaseId>,
    deadline: Micros,
    /// The time at which the stage ends. `None` until its condition is met.
    stop_at: Option<Micros>,
    is_check_due: bool,
}

impl Playback {
    pub(super) fn new(stage: &Stage, session: &Session) -> Self {
        Self {
            actions: stage.actions.iter().cloned().collect(),
            goal: Goal::Stage(stage.until),
            started_at: session.now(),
            shell: None,
            lease: lesson_lease(session),
            deadline: session.now() + MAX_STAGE_DURATION,
            stop_at: None,
            is_check_due: true,
        }
    }

    pub(super) fn until_met(expects: &[Expect], started_at: Micros, deadline: Micros) -> Self {
        Self {
            actions: VecDeque::new(),
            goal: Goal::Met(expects.to_vec()),
            started_at,
            shell: None,
            lease: None,
            deadline,
            stop_at: None,
            is_check_due: true,
        }
    }

    /// Advances the session to the next check, but by no more than `limit`. Returns the outcome
    /// once the playback has ended.
    pub(super) fn advance(&mut self, session: &mut Session, limit: Micros) -> Option<Outcome> {
        if !self.is_check_due {
            let next = match self.goal {
                Goal::Stage(_) => session.next_event_time().unwrap_or(self.deadline),
                Goal::Met(_) => session.now() + time_to_next_poll(self.started_at, session.now()),
            };
            let span = next
                .min(self.stop_at.unwrap_or(self.deadline))
                .since(session.now());
            session.advance(span.min(limit));
            self.is_check_due = span <= limit;
        }
        if !std::mem::take(&mut self.is_check_due) {
            return None;
        }
        self.check(session)
    }

    /// Starts the actions that are due, and returns the outcome if the playback has ended.
    pub(super) fn check(&mut self, session: &mut Session) -> Option<Outcome> {
        if self.start_actions(session).is_err() || session.now() >= self.deadline {
            return Some(Outcome::Failed);
        }
        if self.stop_at.is_none() && self.actions.is_empty() {
            self.stop_at = match &self.goal {
                Goal::Stage(until) => stop_time(*until, self.lease, session),
                Goal::Met(expects) => (!session.has_work_in_progress()
                    && play::are_met(session, expects)
                    && !is_delivering_events(session))
                .then(|| session.now()),
            };
        }
        self.stop_at
            .filter(|end| session.now() >= *end)
            .map(|_| Outcome::Finished)
    }

    /// Returns the number of actions that have yet to start.
    pub(super) fn pending_action_count(&self) -> usize {
        self.actions.len()
    }

    /// Drops all but the last `pending` actions, because the session has seen them start.
    pub(super) fn resumed(mut self, pending: usize) -> Self {
        let started = self.actions.len().saturating_sub(pending);
        for action in self.actions.drain(..started) {
            if let StageAction::Run(line) = action {
                self.shell = Some(line.shell.unwrap_or_else(|| FIRST_SHELL.to_owned()));
            }
        }
        self
    }

    pub(super) fn ending_by(self, deadline: Micros) -> Self {
        Self { deadline, ..self }
    }

    pub(super) fn run_to_end(&mut self, session: &mut Session) -> Outcome {
        loop {
            if let Some(outcome) = self.advance(session, MAX_STAGE_DURATION) {
                return outcome;
            }
        }
    }

    fn start_actions(&mut self, session: &mut Session) -> Result<(), Refusal> {
        while !self.actions.is_empty() && session.traffic() == Traffic::Quiet {
            let state = self
                .shell
                .as_ref()
                .and_then(|shell| session.shell_state(shell));
            let Some(action) = self
                .actions
                .pop_front_if(|_| state != Some(ShellState::Running))
            else {
                break;
            };
            self.start_action(session, action)?;
        }
        Ok(())
    }

    fn start_action(&mut self, session: &mut Session, action: StageAction) -> Result<(), Refusal> {
        let variables = Variables::from_session(session);
        let exists = |session: &Session, shell: &str| session.shell_state(shell).is_some();
        match action {
            StageAction::Run(mut line) => {
                line.text = variables.substitute(&line.text);
                if line.shell.is_none() {
                    line.shell = Some(reader_shell(session)?);
                }
                self.shell.clone_from(&line.shell);
                play::inputs_for_command(&line, session)
                    .into_iter()
                    .try_for_each(|input| session.apply_input(input))
            }
            StageAction::Connect { shell, member } => {
                let shell = shell.unwrap_or_else(|| FIRST_SHELL.to_owned());
                if !exists(session, &shell) {
                    session.apply_input(Input::OpenShell {
                        name: shell.clone(),
                    })?;
                }
                let (name, members) = (variables.substitute(&member), session.cluster().members);
                let member = members.into_iter().find(|member| member.name == name);
                let endpoint = member.map_or(name, |member| member.client);
                session.apply_input(Input::Endpoint { shell, endpoint })
            }
            StageAction::Interrupt(shell) => session.apply_input(Input::Interrupt { shell }),
            StageAction::Close(name) if exists(session, &name) => {
                session.apply_input(Input::CloseShell { name })
            }
            StageAction::Close(_) => Ok(()),
        }
    }
}

/// Returns the shell for a command of the reader's. While their own watch or lock occupies the first
/// shell, this is another one with the same endpoint.
fn reader_shell(session: &mut Session) -> Result<String, Refusal> {
    let shells = session.shells();
    let Some(first) = shells
        .iter()
        .find(|shell| shell.name == FIRST_SHELL && shell.state == ShellState::Holding)
    else {
        return Ok(FIRST_SHELL.to_owned());
    };
    let idle = shells
        .iter()
        .find(|shell| crate::is_numbered_shell(&shell.name) && shell.state == ShellState::Idle);
    let name = idle.map_or_else(|| session.free_shell_name(), |shell| shell.name.clone());
    if idle.is_none() {
        session.apply_input(Input::OpenShell { name: name.clone() })?;
    }
    session.apply_input(Input::Endpoint {
        shell: name.clone(),
        endpoint: first.endpoint.clone(),
    })?;
    Ok(name)
}

/// Returns whether a watch is about to receive events. etcd replays history only every 100 ms, so a
/// clock that stopped as soon as `watch --rev` was established would leave it silent.
pub fn is_delivering_events(session: &Session) -> bool {
    let world = session.world();
    let is_arriving = world.client_packets().any(|packet| {
        matches!(packet.payload, sim::ClientPayload::StreamResponse(_))
            && packet.arrives <= session.now() + POLL_INTERVAL
    });
    is_arriving
        || session.watchers().all.iter().any(|watcher| {
            let member = watcher.member.and_then(|member| world.node(member));
            watcher.pace == WatcherSyncState::Unsynced
                && member.is_some_and(|node| {
                    node.power() == Power::Up && watcher.next <= node.state().store.revision()
                })
        })
}

/// Returns the time until the next check of a playback that began at `started_at`.
pub fn time_to_next_poll(started_at: Micros, now: Micros) -> Micros {
    Micros(POLL_INTERVAL.0 - now.since(started_at).0 % POLL_INTERVAL.0)
}

/// Lets time pass until no command is running and `expects` are met, for at most a minute.
pub fn wait_until_met(session: &mut Session, expects: &[Expect]) -> Outcome {
    Playback::until_met(
        expects,
        session.now(),
        session.now() + Micros::from_secs(60),
    )
    .run_to_end(session)
}

/// Plays a stage (one scripted part of a guided lesson) to its end immediately, and returns
/// whether it finished or failed.
pub fn play_stage(session: &mut Session, stage: &Stage) -> Outcome {
    match stage.has_playback() {
        true => Playback::new(stage, session).run_to_end(session),
        false => Outcome::Finished,
    }
}

/// Returns the time at which the stage should stop, or `None` if the condition `until` is not met
/// yet.
fn stop_time(until: Until, lease: Option<LeaseId>, session: &Session) -> Option<Micros> {
    let now = session.now();
    let is_quiet = || session.traffic() == Traffic::Quiet;
    let find_lease = || {
        session
            .leases()
            .leases
            .into_iter()
            .find(|other| Some(other.id) == lease)
    };
    let is_met = match until {
        Until::Settled => !session.has_work_in_progress() && is_quiet(),
        Until::Quiet => is_quiet(),
        Until::LeaseLeft(seconds) => {
            let remaining = find_lease()?.expires?.since(now);
            remaining <= Micros::from_secs(seconds) + LEASE_MARGIN
                && !session.has_work_in_progress()
                && is_quiet()
        }
        Until::Expired => find_lease().is_none() && is_quiet(),
        Until::Silence => session.cluster().members.iter().any(|member| {
            let has_waited = member.election_elapsed * 4 >= member.election_timeout * 3;
            member.power == Power::Up && member.role == Role::Follower && has_waited
        }),
        Until::VoteRequest => {
            let cluster = session.cluster();
            let request = cluster.messages.iter().find(|message| {
                let will_arrive =
                    message.lost.is_none() && cluster.members[message.to].power == Power::Up;
                message.kind == MessageKind::Vote && will_arrive
            })?;
            return Some(Micros(request.sent.0.midpoint(request.arrives.0)));
        }
        Until::Elected => {
            let leads = |member: &&Member| member.power == Power::Up && member.role == Role::Leader;
            let leaders = session.cluster().members.iter().filter(leads).count();
            leaders == 1 && session.health().quorum && is_quiet()
        }
        Until::CaughtUp => {
            let commit = session.commit_index();
            let has_all = |member: &Member| member.power == Power::Up && member.applied == commit;
            session.cluster().members.iter().all(has_all) && is_quiet()
        }
    };
    is_met.then_some(now)
}
