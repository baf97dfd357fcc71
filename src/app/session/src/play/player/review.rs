//! Keeps a lesson's text and commands correct after the reader runs their own commands.
//!
//! After each such detour, the player renumbers the lesson, and tries the rest of it on a copy of the
//! session. The result is a [`Standing`]. A reader who only follows the script pays for none of this.

use std::sync::Arc;

use super::{Player, progress::first_unfinished_step};
use crate::{
    Input, Position, Refusal, Seek, Session,
    play::{
        self, Difference,
        detour::{Caption, Detours, Reference},
    },
};
use units::Micros;

/// A press interrupts a command of the reader's that has run this long, such as a watch on a dead member.
const OWN_COMMAND_TIMEOUT: Micros = Micros::from_secs(10);

/// How the session relates to the lesson's script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// Only the script has run.
    #[default]
    Following,
    /// The reader has added commands, and the lesson works with them.
    Adapted,
    /// Like `Adapted`, but the caption describes a moment that has passed.
    MovedOn,
    /// The reader's commands reached the goal, so the script's are not needed.
    OwnWay,
    /// The reader changed nothing of the lesson's, but it depends on a moment that has passed, such as
    /// a lease that had not expired. The next press returns to that moment and continues. The reader's
    /// writes are repeated later.
    Drifted,
    /// The step with this index cannot work until [`Player::return_to_script`] is called.
    OffScript(usize, Difference),
}

impl Standing {
    pub const fn needs_return(&self) -> bool {
        matches!(self, Self::Drifted | Self::OffScript(..))
    }
}

/// What a standing was computed for: the session's input and navigation counts, the caption, and
/// whether it was playing.
pub(super) type ReviewKey = (usize, u64, usize, bool);

impl Player {
    /// Returns the result of the last [`Self::review`].
    pub fn standing(&self) -> &Standing {
        &self.standing
    }

    pub(super) fn detours<'a>(&self, session: &'a Session) -> Detours<'a> {
        let has_begun = self.is_playing() || !self.lesson.has_stages();
        Detours::find(session, &self.lesson, self.index + usize::from(has_begun))
    }

    pub(super) fn reference(&mut self, session: &Session) -> Arc<Reference> {
        let lesson = &self.lesson;
        self.reference
            .get_or_insert_with(|| Arc::new(Reference::play(lesson, session)))
            .clone()
    }

    /// Gives the lesson's placeholders the numbers that they have in `session`.
    pub(super) fn renumber(&mut self, session: &Session) {
        let Some(reference) = &self.reference else {
            return;
        };
        let numbering = reference.numbering(self.index, session);
        let mut numbers = Vec::new();
        for citation in self.lesson.steps.iter().flat_map(|step| &step.citations) {
            numbers.extend(
                citation
                    .number
                    .map(|number| numbering.convert(citation.counter, number)),
            );
        }
        if numbers != self.numbers {
            self.lesson = Arc::new(
                self.lesson
                    .renumbered(&|counter, number| numbering.convert(counter, number)),
            );
            self.numbers = numbers;
        }
    }

    /// Updates the lesson's numbers and the standing, unless nothing has changed or a command of the
    /// reader's is still running.
    pub fn review(&mut self, session: &Session) {
        // A task has no script to leave.
        if self.is_at_task() {
            (self.standing, self.returned_at) = (Standing::Following, None);
            return;
        }
        let key = (
            session.position().inputs,
            session.navigation_count,
            self.index,
            self.is_playing(),
        );
        self.returned_at.take_if(|at| *at != (self.index, key.0));
        if self.reviewed == Some(key) {
            return;
        }
        if !self.detours(session).is_running() {
            self.review_now(session);
            self.reviewed = Some(key);
        } else if self.standing == Standing::Following
            || self
                .reviewed
                .is_some_and(|(_, _, index, _)| index != self.index)
        {
            self.standing = Standing::Adapted;
        }
    }

    pub(super) fn review_now(&mut self, session: &Session) {
        self.has_reached_goal_early = false;
        let detours = self.detours(session);
        // A running clock lets time pass without any input.
        let has_waited = self.lesson.has_stages()
            && self.index > 0
            && !self.is_playing()
            && !self.stage().flows
            && session.now() > self.stage_start.stamp.time;
        if detours.inputs.is_empty() && !has_waited {
            self.renumber(session);
            self.standing = Standing::Following;
            return;
        }
        let reference = self.reference(session);
        self.renumber(session);
        let detours = self.detours(session);
        let has_explored = !detours.recent().is_empty();
        self.standing = Standing::Adapted;
        // The review before the press has tried this playback already.
        if session.is_in_past() || (self.is_playing() && !has_explored) {
            return;
        }
        let progress = self.progress_unreviewed(session);
        let may_skip = match self.lesson.has_stages() {
            true => {
                session.position().inputs > self.stage_start.inputs && self.stage().runs_commands()
            }
            false => progress.steps_done[self.index] && progress.next_command().is_some(),
        };
        let are_unrelated = detours.are_unrelated(&|key| reference.writes(key));
        if may_skip && has_explored && !self.is_playing() && self.try_rest(session, true).is_ok() {
            self.standing = Standing::OwnWay;
        } else if let Err((step, difference)) = self.try_rest(session, false) {
            self.standing = if are_unrelated {
                Standing::Drifted
            } else {
                Standing::OffScript(step, difference)
            };
            self.abort_playback();
        } else if !self.is_playing() {
            self.has_reached_goal_early = may_skip && has_explored && !are_unrelated;
            let is_result = !self.lesson.has_stages() && progress.is_finished();
            if (is_result || !progress.has_run_any_command())
                && !Caption::of(&self.lesson, self.index).holds(session, is_result)
            {
                self.standing = Standing::MovedOn;
            }
        }
    }

    /// Rewinds to a recent point from which the lesson works. What is undone is kept on a branch.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn return_to_script(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.abort_playback();
        let mut points: Vec<Position> = self
            .detours(session)
            .inputs
            .iter()
            .map(|(at, _)| *at)
            .collect();
        if self.lesson.has_stages() {
            points.insert(
                points.partition_point(|at| *at < self.stage_start),
                self.stage_start,
            );
        }
        let mut target = points.first().copied().unwrap_or(self.stage_start);
        // The last input is usually to blame. Otherwise, a binary search keeps the trials few.
        let mut candidate = points.len().saturating_sub(1);
        while candidate > 0 {
            let (mut player, mut copy) = (self.clone(), session.clone());
            copy.seek(Seek::At(player.rewind_target(points[candidate])))?;
            copy.discard_future_and_other_branches();
            player.follow_rewind(&copy);
            if !player.detours(&copy).is_running() && player.try_rest(&copy, false).is_ok() {
                target = points[candidate];
                points.drain(..candidate);
            } else {
                points.truncate(candidate);
            }
            candidate = points.len() / 2;
        }
        self.rewind_session(session, self.rewind_target(target))?;
        self.follow_rewind(session);
        self.returned_at = Some((self.index, session.position().inputs));
        self.review(session);
        Ok(())
    }

    /// Interrupts the reader's running commands.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn stop_own_commands(&mut self, session: &mut Session) -> Result<(), Refusal> {
        let shell = self.detours(session).running_shell().map(str::to_owned);
        shell.map_or(Ok(()), |shell| {
            session.apply_input(Input::Interrupt { shell })
        })
    }

    /// A stage cannot resume halfway, so a rewind into an earlier stage goes to its start.
    fn rewind_target(&self, wanted: Position) -> Position {
        let pressed_at = self.pressed_at.iter().rfind(|at| **at <= wanted);
        pressed_at
            .filter(|_| wanted < self.stage_start)
            .copied()
            .unwrap_or(wanted)
    }

    /// Shows the caption that belongs to the rewound `session`.
    pub(super) fn follow_rewind(&mut self, session: &Session) {
        if self.lesson.has_stages() {
            if session.position() < self.stage_start {
                self.pressed_at.retain(|at| *at < session.position());
                self.enter_stage(session);
            }
        } else {
            self.renumber(session);
            let is_half_done = |step: &usize| {
                (1..self.lesson.steps[*step].lines.len())
                    .contains(&play::step_command_positions(session, &self.lesson, *step).len())
            };
            if self.openings[self.index]
                .as_ref()
                .is_none_or(|opening| opening.at > session.now())
            {
                let last = self.index.min(first_unfinished_step(session, &self.lesson));
                self.reopen_step((0..last).rfind(is_half_done).unwrap_or(last));
            }
        }
    }

    /// Returns to the script if the lesson needs that. Returns whether the press that the reader
    /// intended can go ahead: their commands were unrelated, and no command of the script was undone.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn prepare_press(&mut self, session: &mut Session) -> Result<bool, Refusal> {
        let last_input = self
            .detours(session)
            .recent()
            .last()
            .map(|(at, _)| at.stamp.time);
        if last_input.is_some_and(|at| session.now().since(at) >= OWN_COMMAND_TIMEOUT) {
            self.stop_own_commands(session)?;
        }
        self.review(session);
        if !self.standing.needs_return() {
            self.returned_at = None;
            return Ok(true);
        }
        let place = |player: &mut Self, session: &Session| {
            let progress = player.progress(session);
            (
                player.index,
                progress.next_command(),
                progress.is_finished() && !player.lesson.has_stages(),
            )
        };
        let (before, was_unrelated) = (place(self, session), self.standing == Standing::Drifted);
        let (mut postponed, own) = (self.postponed.clone(), self.own_commands(session));
        self.return_to_script(session)?;
        let undone = own
            .into_iter()
            .filter(|(at, _)| was_unrelated && at.inputs >= session.position().inputs);
        postponed.extend(undone.map(|(_, line)| line));
        self.postponed = postponed;
        let can_continue = was_unrelated && place(self, session) == before;
        self.returned_at.take_if(|_| can_continue);
        Ok(can_continue)
    }
}
