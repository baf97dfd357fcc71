//! Plays one stage: starts its actions one after the other, and lets time pass until its condition
//! holds. It decides only right after events, so the result does not depend on the frame rate.

use std::collections::VecDeque;

use raft::Role;

use super::{Variables, variables::lesson_lease};
use crate::{
    Action, FIRST_SHELL, Refusal, Session,
    lesson::{Stage, StageAction, Until},
    view::{Member, MessageKind, Power, ShellState, Traffic},
};
use units::{LeaseId, Micros};

/// A stage that takes longer has failed.
const DURATION_MAX: Micros = Micros::from_secs(30);
/// Stops a little early, so that the time left, which is rounded down, reads as the stage says.
const LEASE_MARGIN: Micros = Micros::from_ms(200);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Finished,
    /// An action was refused, or the condition never held.
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Playback {
    actions: VecDeque<StageAction>,
    until: Until,
    /// The shell of the last command.
    shell: Option<String>,
    /// What `$LEASE` stood for at the start.
    lease: Option<LeaseId>,
    deadline: Micros,
    /// Set once the condition holds.
    end: Option<Micros>,
    is_check_due: bool,
}

impl Playback {
    pub(super) fn new(stage: &Stage, session: &Session) -> Self {
        Self {
            actions: stage.actions.iter().cloned().collect(),
            until: stage.until,
            shell: None,
            lease: lesson_lease(session),
            deadline: session.now() + DURATION_MAX,
            end: None,
            is_check_due: true,
        }
    }

    /// Lets time pass until the next event, but for `limit` at most.
    pub(super) fn advance(&mut self, session: &mut Session, limit: Micros) -> Option<Outcome> {
        if !self.is_check_due {
            let next = session.next().unwrap_or(self.deadline);
            let span = next
                .min(self.end.unwrap_or(self.deadline))
                .since(session.now());
            session.advance(span.min(limit));
            self.is_check_due = span <= limit;
        }
        if !std::mem::take(&mut self.is_check_due) {
            return None;
        }
        if self.start_actions(session).is_err() || session.now() >= self.deadline {
            return Some(Outcome::Failed);
        }
        if self.end.is_none() && self.actions.is_empty() {
            self.end = end_of(self.until, self.lease, session);
        }
        self.end
            .filter(|end| session.now() >= *end)
            .map(|_| Outcome::Finished)
    }

    pub(super) fn finish(&mut self, session: &mut Session) -> Outcome {
        loop {
            if let Some(outcome) = self.advance(session, DURATION_MAX) {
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
            self.start(session, action)?;
        }
        Ok(())
    }

    fn start(&mut self, session: &mut Session, action: StageAction) -> Result<(), Refusal> {
        let variables = Variables::of(session);
        let exists = |session: &Session, shell: &str| session.shell_state(shell).is_some();
        match action {
            StageAction::Run(mut line) => {
                line.text = variables.fill(&line.text);
                self.shell = Some(
                    line.shell
                        .get_or_insert_with(|| FIRST_SHELL.to_owned())
                        .clone(),
                );
                line.actions(session)
                    .into_iter()
                    .try_for_each(|action| session.apply(action))
            }
            StageAction::Connect { shell, member } => {
                let shell = shell.unwrap_or_else(|| FIRST_SHELL.to_owned());
                if !exists(session, &shell) {
                    session.apply(Action::OpenShell {
                        name: shell.clone(),
                    })?;
                }
                let (name, members) = (variables.fill(&member), session.cluster().members);
                let member = members.into_iter().find(|member| member.name == name);
                let endpoint = member.map_or(name, |member| member.client);
                session.apply(Action::Endpoint { shell, endpoint })
            }
            StageAction::Interrupt(shell) => session.apply(Action::Interrupt { shell }),
            StageAction::Close(name) if exists(session, &name) => {
                session.apply(Action::CloseShell { name })
            }
            StageAction::Close(_) => Ok(()),
        }
    }
}

/// When to stop, if the condition holds now.
fn end_of(until: Until, lease: Option<LeaseId>, session: &Session) -> Option<Micros> {
    let now = session.now();
    let is_quiet = || session.traffic() == Traffic::Quiet;
    let find_lease = || {
        session
            .leases()
            .leases
            .into_iter()
            .find(|other| Some(other.id) == lease)
    };
    let holds = match until {
        Until::Settled => !session.is_under_way() && is_quiet(),
        Until::Quiet => is_quiet(),
        Until::LeaseLeft(seconds) => {
            let left = find_lease()?.expires?.since(now);
            left <= Micros::from_secs(seconds) + LEASE_MARGIN
                && !session.is_under_way()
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
                let is_heard =
                    message.lost.is_none() && cluster.members[message.to].power == Power::Up;
                message.kind == MessageKind::Vote && is_heard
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
    holds.then_some(now)
}
