//! Plays a recorded session again in a live one, one command at a time, as a teacher presents it.
//!
//! Each input is applied at its recorded moment, so IDs and elections come out as they were prepared.
//! How far the demonstration has got is the number of inputs that the two sessions share.

use super::{Branch, Position, Replay, ReplayTarget, Stop};
use crate::{Input, Navigation, Refusal, Seek, Session, event_log::Body, play, scene::Scene};
use sim::Happened;
use units::Micros;

/// The time in which the effects of an event reach the followers and the clients.
const SETTLING_TIME: Micros = Micros::from_ms(50);
/// The time that a command is assumed to take. Going back treats a later cluster event as a separate step.
const COMMAND_TIME: Micros = Micros::from_ms(200);

#[derive(Clone, Debug)]
pub struct Demonstration {
    recorded: Session,
}

/// What [`Demonstration::advance`] did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DemonstrationStep {
    /// Began a command. The clock should now run for it, but not past `until`.
    Command {
        shell: Option<String>,
        until: Option<Micros>,
    },
    /// Passed the time up to a cluster event that precedes the next command.
    Waited,
    /// Left the user's own commands on their branch, and forked from before them.
    Returned,
}

/// Returns the position just before an input.
fn position_before(branch: &Branch, inputs: usize) -> Option<Position> {
    let stamp = branch.input_at(inputs)?.stamp;
    Some(Position { stamp, inputs })
}

impl Demonstration {
    pub fn new(recorded: &Session) -> Self {
        let mut recorded = recorded.without_other_branches();
        recorded.seek_to_end();
        Self { recorded }
    }

    fn branch(&self) -> &Branch {
        &self.recorded.branches[0]
    }

    /// Returns the session just before the first command.
    pub fn start(&self) -> Session {
        let mut session = self.end();
        if let Some(first) = self.next_command(self.branch().discarded_inputs) {
            session.truncate_to(first);
        }
        session
    }

    pub fn end(&self) -> Session {
        self.recorded.clone()
    }

    /// Returns the position before the first command from input `first` on. Stopping a client counts too.
    fn next_command(&self, first: usize) -> Option<Position> {
        let branch = self.branch();
        let mut entries = (first..).map_while(|index| Some((index, branch.input_at(index)?)));
        let (index, _) = entries.find(|(index, entry)| match entry.input {
            Input::Interrupt { .. }
            | Input::Signal { .. }
            | Input::EndOfInput { .. }
            | Input::CloseShell { .. } => branch
                .input_at(index + 1)
                .is_none_or(|next| next.stamp != entry.stamp),
            _ => entry.input.is_command(),
        })?;
        position_before(branch, index)
    }

    fn count_shared_inputs(&self, live: &Branch) -> usize {
        let mut count = live.discarded_inputs.max(self.branch().discarded_inputs);
        while let (Some(own), Some(other)) = (self.branch().input_at(count), live.input_at(count))
            && (own.stamp, &own.input) == (other.stamp, &other.input)
        {
            count += 1;
        }
        count
    }

    /// Returns the time by which the cluster events between two positions have happened, if there are any.
    fn end_of_events(&self, from: Position, to: Position) -> Option<Micros> {
        let log = self.recorded.event_log();
        let mut between =
            (log.count_up_to(from)..log.count_up_to(to)).map(|index| &log.entries[index]);
        let last = between.rfind(|entry| matches!(entry.body, Body::Event { .. }))?;
        Some((last.at.stamp.time + SETTLING_TIME).min(to.stamp.time))
    }

    /// Reverses one [`Self::advance`]: the wait for a cluster event, or else the last command. Returns `false` at
    /// the start.
    pub fn take_back(session: &mut Session) -> bool {
        let Some(before) = play::undo_position(session) else {
            return false;
        };
        let settled = before.stamp.time + COMMAND_TIME;
        let mut later = session
            .event_log()
            .entries
            .iter()
            .rev()
            .take_while(|entry| entry.at.stamp.time > settled);
        let end = if later.any(|entry| matches!(entry.body, Body::Event { .. })) {
            session.seek_to_target(ReplayTarget::Time(settled));
            session.position()
        } else {
            before
        };
        session.truncate_to(end);
        true
    }

    /// Takes `session`, which must come from [`Self::start`] or [`Self::end`], one step further. Returns `None`
    /// at the end.
    ///
    /// # Errors
    /// Fails if the session has no branch left, or rejects a recorded input.
    pub fn advance(&self, session: &mut Session) -> Result<Option<DemonstrationStep>, Refusal> {
        session.seek_to_end();
        let live = &session.branches[session.current_branch];
        let shared = self.count_shared_inputs(live);
        let next = self.next_command(shared);
        let mut own_inputs = (shared..).map_while(|index| live.input_at(index));
        let has_own_commands = own_inputs.any(|entry| entry.input.is_command());
        // The two histories are the same up to the next input of either.
        let ends = [
            position_before(live, shared),
            position_before(self.branch(), shared),
        ];
        let parting = ends
            .into_iter()
            .flatten()
            .min()
            .filter(|at| *at < session.position());
        match parting {
            _ if has_own_commands && next.is_none() => return Ok(None),
            Some(at) if has_own_commands => {
                session.seek(Seek::At(at))?;
                let mut names = (1..=session.branches.len() + 1)
                    .map(|number| format!("demonstration {number}"));
                let name = names.find(|name| session.branch_names().all(|other| other != name));
                let forked = session.navigate(Navigation::Fork { name });
                session.seek_to_end();
                return forked.map(|()| Some(DemonstrationStep::Returned));
            }
            Some(at) if next.is_some() => session.truncate_to(at),
            _ => {}
        }
        let limit =
            position_before(self.branch(), shared).unwrap_or_else(|| self.recorded.position());
        if let Some(time) = self
            .end_of_events(session.position(), limit)
            .filter(|time| *time > session.now())
        {
            session.advance(time.since(session.now()));
            return Ok(Some(DemonstrationStep::Waited));
        }
        let Some(Position { inputs, .. }) = next else {
            return Ok(None);
        };
        let mut replay = LiveReplay {
            session,
            recorded: self.branch(),
            result: Ok(()),
        };
        while replay.session.position().inputs <= inputs && replay.step().is_some() {}
        replay.result?;
        Ok(Some(DemonstrationStep::Command {
            shell: self
                .branch()
                .input_at(inputs)
                .and_then(|entry| entry.input.target_shell())
                .map(str::to_owned),
            // The next input may have come before this command had taken effect, as in a paste. The next
            // call goes back to that moment.
            until: position_before(self.branch(), inputs + 1)
                .map(|at| at.stamp.time + COMMAND_TIME),
        }))
    }
}

/// Applies recorded inputs to a session that records them in turn.
struct LiveReplay<'a> {
    session: &'a mut Session,
    recorded: &'a Branch,
    result: Result<(), Refusal>,
}

impl Replay for LiveReplay<'_> {
    fn scene(&mut self) -> &mut Scene {
        &mut self.session.scene
    }

    fn next_stop(&self) -> Stop {
        let here = self.session.position();
        Stop::At(
            position_before(self.recorded, here.inputs)
                .unwrap_or(here)
                .stamp,
        )
    }

    fn process_event(&mut self) -> Happened {
        self.session.step_and_record()
    }

    fn apply_next_input(&mut self) -> bool {
        let Some(entry) = self.recorded.input_at(self.session.position().inputs) else {
            return false;
        };
        self.result = self.session.apply_input(entry.input.clone());
        self.result.is_ok()
    }
}
