//! Plays a recorded session in a live one, one command or event at a time.
//!
//! The invariants are:
//!
//! 1. At each step, the live session's first branch is the recording up to that step, and nothing later. So no
//!    view can give the outcome away, and a step's state does not depend on how it was reached.
//! 2. If the next command was recorded before the cluster had settled, as in a paste, the step runs on for a moment
//!    without that command. The next step goes back to the recorded moment.
//! 3. What the viewer has typed is kept as another branch.

mod detours;
mod steps;

use super::{Branch, Caption, Position, Replay, ReplayTarget, Stop};
use crate::{Input, Refusal, Session, model::EntryContent, scene::Scene};
use sim::Happened;
use steps::{Cause, MAX_SETTLING_TIME, PartOfPaste, Step, find_steps};
use units::Micros;

/// The longest time for which a step runs on past the next command.
const MAX_OVERRUN: Micros = Micros::from_ms(200);

#[derive(Debug)]
pub struct Demonstration {
    recorded: Session,
    /// The first is the start, so there is at least one.
    steps: Vec<Step>,
}

/// What the player says about a step.
#[derive(Clone, Debug, PartialEq)]
pub enum StepText {
    /// The latest caption.
    Caption(Caption),
    /// Before the first caption, the command or event itself.
    Entry(EntryContent),
    Stop,
    None,
}

/// The way from one step to the next.
#[derive(Debug)]
pub struct Transition {
    /// The state at the end.
    target: Session,
    /// When the wait ends, and the step's command or event begins.
    pub action_time: Micros,
}

fn next_millisecond(session: &Session) -> Micros {
    let next = session.next_event_time().unwrap_or(session.now());
    Micros::from_ms(next.0.div_ceil(1_000).max(session.now().as_ms() + 1))
}

impl Demonstration {
    pub fn new(session: &Session) -> Self {
        let mut recorded = session.without_other_branches();
        recorded
            .earlier_release
            .clone_from(&session.earlier_release);
        recorded.seek_to_end();
        let steps = find_steps(&recorded);
        Self { recorded, steps }
    }

    pub const fn recorded(&self) -> &Session {
        &self.recorded
    }

    /// Returns the number of the last step. Step 0 is the start.
    pub const fn last_step(&self) -> usize {
        self.steps.len() - 1
    }

    /// Returns the text that the player shows for a step. Step 0 shows the caption of step 1. An event without a
    /// caption shows its own sentence if `has_happened` is set, and the previous caption otherwise.
    pub fn text(&self, index: usize, has_happened: bool) -> StepText {
        let (step, log) = (&self.steps[index], self.recorded.event_log());
        let entry = step.entry.and_then(|index| {
            self.recorded
                .console_entry_with_id(log.dropped + index as u64)
        });
        let is_event = matches!(step.cause, Cause::Entry);
        let caption = match step.cause {
            Cause::Start => self.steps.get(1).and_then(|first| first.caption),
            Cause::Entry if has_happened && self.steps[index - 1].caption == step.caption => {
                step.caption.filter(|_| {
                    entry
                        .as_ref()
                        .is_none_or(|entry| entry.content.event().is_none())
                })
            }
            _ => step.caption,
        };
        match (caption, entry) {
            (Some(caption), _) => StepText::Caption(self.recorded.captions()[caption].clone()),
            _ if self.input_of(step.cause).is_some_and(Input::is_stop) => StepText::Stop,
            (None, Some(entry)) if has_happened || !is_event => StepText::Entry(entry.content),
            (None, _) => StepText::None,
        }
    }

    /// Returns the recording up to the first question that is still open at this step. *What if…* compares that
    /// much, because a change may show its effect only in a later step.
    pub fn up_to_open_question(&self, index: usize) -> Session {
        let question = (index..=self.last_step()).find(|index| self.asks(*index));
        self.state(question.unwrap_or(self.last_step()))
    }

    /// Whether the step stops at a question.
    pub fn asks(&self, index: usize) -> bool {
        matches!(self.steps[index].cause, Cause::Caption(caption) if self.recorded.captions()[caption].is_question())
    }

    /// Whether the latest command or event is about the members, rather than about the store.
    pub fn is_about_members(&self, index: usize) -> bool {
        let latest = self.steps[..=index].iter().rfind(|step| !step.is_remark());
        latest.is_some_and(|step| step.disturbed_at.is_some())
    }

    fn input_of(&self, cause: Cause) -> Option<&Input> {
        let (Cause::Input(input) | Cause::PastedCommand(PartOfPaste { input, .. })) = cause else {
            return None;
        };
        Some(&self.recorded.branches[0].input_at(input)?.input)
    }

    /// Returns the recording as it would be without the rest of a paste, up to the time `end`.
    fn with_part_of_paste(&self, part: PartOfPaste, end: Micros) -> Option<Session> {
        let Input::Submit { shell, line } = self.input_of(Cause::Input(part.input))? else {
            return None;
        };
        let (commands, _) = shell::grammar::split_logical_lines(line);
        let line = line[..commands.get(part.commands.checked_sub(1)?)?.to].to_owned();
        let mut session = self
            .recorded
            .ending_at(self.recorded.position_before_input(part.input)?);
        let shell = shell.clone();
        session
            .apply_recorded_input(Input::Submit { shell, line })
            .ok()?;
        session.advance(end.since(session.now()));
        Some(session)
    }

    /// Returns the session at the end of a step. The player shows the captions, so it has none.
    fn state(&self, index: usize) -> Session {
        let step = &self.steps[index];
        let part = step
            .part
            .and_then(|part| self.with_part_of_paste(part, step.limit.stamp.time));
        let (limit, last, mut session) = match part {
            Some(session) => (
                session.position(),
                ReplayTarget::Time(step.last.stamp.time),
                session,
            ),
            None => (
                step.limit,
                ReplayTarget::At(step.last),
                self.recorded.clone(),
            ),
        };
        session.seek_to_target(last);
        let deadline = step.deadline.min(session.now() + MAX_SETTLING_TIME);
        let is_over = |session: &Session, deadline| {
            let is_settled = !session.has_work_in_progress() && session.is_cluster_at_rest();
            session.now() >= deadline || is_settled && session.now() >= step.not_before
        };
        while !step.is_remark() && session.position() < limit && !is_over(&session, deadline) {
            session.seek_to_target(match next_millisecond(&session).min(deadline) {
                time if time < limit.stamp.time => ReplayTarget::Time(time),
                _ => ReplayTarget::At(limit),
            });
        }
        session.truncate_to(session.position());
        let next_shell = step
            .interrupted_by
            .and_then(|next| self.input_of(next)?.target_shell());
        // A command in another shell races with the next one, so it must not get ahead.
        let has_race = (session.scene.shells())
            .any(|shell| shell.is_busy() && Some(shell.name.as_str()) != next_shell);
        let deadline = match step.interrupted_by {
            Some(_) if !has_race && session.now() == limit.stamp.time => {
                session.now() + MAX_OVERRUN
            }
            None if index == self.last_step() && !step.is_remark() => deadline,
            _ => Micros::ZERO,
        };
        while !is_over(&session, deadline) {
            session.advance(
                next_millisecond(&session)
                    .min(deadline)
                    .since(session.now()),
            );
        }
        session.replace_captions(Vec::new());
        session
    }

    /// Returns a new live session, which is at a step.
    pub fn open(&self, index: usize) -> Session {
        self.state(index)
    }

    /// Puts the live session at the end of a step.
    ///
    /// # Errors
    /// Fails if the session has no room to keep the viewer's own commands. It is then unchanged.
    pub fn show(&self, live: &mut Session, index: usize) -> Result<(), Refusal> {
        self.replace(live, self.state(index))
    }

    /// Puts the live session, which is at the end of the previous step, at the start of this one. That skips the
    /// wait if nothing counts down meanwhile.
    ///
    /// # Errors
    /// As [`Self::show`].
    pub fn begin(&self, live: &mut Session, index: usize) -> Result<Transition, Refusal> {
        let (target, start) = (self.state(index), self.steps[index].start);
        let counts_down = !live.leases().leases.is_empty() || !live.health().troubles.is_empty();
        let from = match counts_down {
            true => start.min(live.position()),
            false => start,
        };
        let mut first = target.clone();
        first.truncate_to(from);
        self.replace(live, first)?;
        Ok(Transition {
            target,
            action_time: start.stamp.time,
        })
    }

    /// Gives the live session the whole recording, with its captions. A viewer who is trying something stays there.
    ///
    /// # Errors
    /// As [`Self::show`].
    pub fn reveal(&self, live: &mut Session) -> Result<(), Refusal> {
        let has_detour = self.is_on_detour(live);
        self.replace(live, self.recorded.clone())?;
        match live.branches.last().filter(|_| has_detour) {
            Some(detour) => live.switch_branch(&detour.name.clone()),
            None => Ok(()),
        }
    }
}

impl Transition {
    pub fn end(&self) -> Position {
        self.target.position()
    }

    /// Plays up to `span` of the way in the live session, which must not have changed otherwise. Returns whether
    /// the step has ended.
    pub fn advance(&self, live: &mut Session, span: Micros) -> bool {
        let target = match live.now() + span {
            time if time < self.end().stamp.time => ReplayTarget::Time(time),
            _ => ReplayTarget::At(self.end()),
        };
        let mut replay = LiveReplay {
            session: live,
            recorded: &self.target.branches[0],
            target,
        };
        while replay.step().is_some() {}
        matches!(target, ReplayTarget::At(_))
    }
}

/// Applies recorded inputs to a session that records them in turn.
struct LiveReplay<'a> {
    session: &'a mut Session,
    recorded: &'a Branch,
    target: ReplayTarget,
}

impl Replay for LiveReplay<'_> {
    fn scene(&mut self) -> &mut Scene {
        &mut self.session.scene
    }

    fn next_stop(&self) -> Stop {
        self.target
            .next_stop(self.recorded, self.session.scene.inputs)
    }

    fn process_event(&mut self) -> Happened {
        self.session.step_and_record()
    }

    fn apply_next_input(&mut self) -> bool {
        let entry = self
            .target
            .next_entry(self.recorded, self.session.scene.inputs);
        entry.is_some_and(|entry| {
            self.session
                .apply_recorded_input(entry.input.clone())
                .is_ok()
        })
    }
}
