//! Tries the rest of a lesson on a copy of the session, as a reader would who only presses the main
//! button from now on, and checks each caption on the way.

use super::{Outcome, Player};
use crate::{
    Input, Session,
    analysis::newest_state,
    play::{
        self, Difference,
        detour::{Caption, Reference},
    },
};
use units::Micros;

/// A trial gives up on a step that takes this much longer than in the reference run.
const EXTRA_TIME: Micros = Micros::from_secs(5);

fn require(condition: bool) -> Result<(), Difference> {
    condition.then_some(()).ok_or(Difference::Result)
}

impl Player {
    /// Returns the first step that does not work, and why. With `skips_commands`, the current caption's
    /// remaining commands are left out.
    pub(super) fn try_rest(
        &mut self,
        session: &Session,
        skips_commands: bool,
    ) -> Result<(), (usize, Difference)> {
        let reference = self.reference(session);
        let (mut player, mut copy) = (self.clone(), session.clone());
        copy.discard_future_and_other_branches();
        for index in self.index..reference.captions.len() {
            let is_current = index == self.index;
            if !is_current {
                player.index = index;
                let step = player.step();
                player.openings[step] = None;
                // A step with `after` begins in a new session.
                if self.lesson.steps[step].after.is_some() {
                    break;
                }
            }
            if let Err(difference) = player.try_caption(
                &mut copy,
                &reference,
                is_current,
                is_current && skips_commands,
            ) {
                return Err((
                    player.step(),
                    player
                        .find_cause(session, &reference.captions[self.index])
                        .unwrap_or(difference),
                ));
            }
        }
        Ok(())
    }

    /// Looks for the cause of a failed trial in the session as it is now.
    fn find_cause(&self, session: &Session, expected: &[Session; 2]) -> Option<Difference> {
        let is_compacted = |state: &Session| {
            newest_state(&state.scene).is_some_and(|state| state.store.compacted() > 0)
        };
        let has_compacted = is_compacted(session) && !is_compacted(&expected[1]);
        let difference = Caption::of(&self.lesson, self.index)
            .with_members()
            .compare(session, expected)
            .err();
        difference.or(has_compacted.then_some(Difference::Compaction))
    }

    fn try_caption(
        &mut self,
        session: &mut Session,
        reference: &Reference,
        is_current: bool,
        skips_commands: bool,
    ) -> Result<(), Difference> {
        self.renumber(session);
        let (lesson, states) = (self.lesson.clone(), &reference.captions[self.index]);
        let (caption, step) = (Caption::of(&lesson, self.index), &lesson.steps[self.step()]);
        let progress = self.progress_unreviewed(session);
        // What the reader does after a result, or after the last stage, does not make its text false.
        let is_over = if lesson.has_stages() {
            self.is_at_end()
        } else {
            progress.is_finished()
        };
        if is_current && is_over && !self.is_playing() && !self.detours(session).recent().is_empty()
        {
            return Ok(());
        }
        if !progress.has_run_any_command() && !self.is_playing() {
            caption.compare(session, states)?;
            require(
                is_current || caption.holds(session, false) || !caption.holds(&states[0], false),
            )?;
        }
        let announced = reference.numbering(self.index, session);
        if lesson.has_stages() {
            if !self.is_playing() {
                self.playback = self.stage_playback(session, skips_commands);
            }
            require(
                self.playback
                    .take()
                    .is_none_or(|mut playback| playback.run_to_end(session) == Outcome::Finished),
            )?;
            let ends_step = lesson
                .stages()
                .nth(self.index + 1)
                .is_none_or(|(next, _)| next != self.step());
            require(!ends_step || play::are_met(session, &step.expects))?;
        } else if !skips_commands {
            self.try_commands(session, states)?;
            let since = self.openings[self.index]
                .as_ref()
                .map_or(Micros::ZERO, |opening| opening.at);
            require(caption.has_quoted_output(session, since, states))?;
        }
        caption.compare(session, &states[1..])?;
        require(caption.holds(session, true) || !caption.holds(&states[1], true))?;
        if let (Some(question), Some(answer)) = (&step.question, reference.answers.get(self.index))
        {
            require(play::correct_choice(session, question) == *answer)?;
        }
        let actual = reference.numbering(self.index, session);
        require(step.citations.iter().all(|citation| {
            let is_as_announced = |number| {
                announced.convert(citation.counter, number)
                    == actual.convert(citation.counter, number)
            };
            actual.confirms(*citation) && citation.number.is_none_or(is_as_announced)
        }))
    }

    /// Runs the step's remaining commands. They must complete it, and fail only where the script's do.
    fn try_commands(
        &mut self,
        session: &mut Session,
        [before, after]: &[Session; 2],
    ) -> Result<(), Difference> {
        let lesson = self.lesson.clone();
        let (step, deadline) = (
            &lesson.steps[self.index],
            session.now() + after.now().since(before.now()) + EXTRA_TIME,
        );
        for (name, text) in &lesson.programs {
            if session.files().read(name.as_bytes()).is_err() {
                require(
                    session
                        .apply_input(Input::File {
                            path: name.clone(),
                            bytes: text.clone().into(),
                        })
                        .is_ok(),
                )?;
            }
        }
        // One press per command, and one for what was running already.
        for _ in 0..=step.lines.len() {
            require(self.press_step(session).is_ok())?;
            require(self.playback.take().is_none_or(|playback| {
                playback.ending_by(deadline).run_to_end(session) == Outcome::Finished
            }))?;
        }
        let (progress, expected) = (
            self.progress_unreviewed(session),
            play::executed_commands(after, step, before.now()),
        );
        let ends_alike = progress
            .command_runs
            .iter()
            .zip(&expected)
            .all(|runs| match runs {
                (Some(run), Some(expected)) => run.failed == expected.failed,
                (run, _) => run.is_some(),
            });
        require(progress.steps_done[self.index] && ends_alike)
    }
}
