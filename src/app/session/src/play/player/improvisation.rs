//! Undoes a presenter's own commands and faults. A reader's are kept if the lesson works with them, but
//! a presenter always returns to the exact state that the lecture was rehearsed with.

use super::{Player, wait_until_met};
use crate::{Navigation, Position, Refusal, Seek, Session, play::undo::before_preparations};

/// What has happened since the session left the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Improvisation {
    pub(super) start: Position,
    /// Makes each further input a change, so that views are drawn again.
    inputs: usize,
    pub has_faults: bool,
}

impl Player {
    pub(super) fn improvisation(&self, session: &Session) -> Option<Improvisation> {
        let (first, _) = *self
            .detours(session)
            .inputs
            .first()
            .filter(|_| !self.is_at_task())?;
        let faults = &session.branches[session.current_branch].chronicle.faults;
        Some(Improvisation {
            start: before_preparations(session, first),
            inputs: session.position().inputs,
            has_faults: faults.iter().any(|fault| fault.at > first),
        })
    }

    /// Undoes everything since the session left the script. What is undone is kept on a branch.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn end_improvisation(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if let Some(improvisation) = self.improvisation(session) {
            let branch = session.branch_name().to_owned();
            self.undo_to(session, improvisation.start)?;
            self.ended_improvisation = Some((branch, self.index, session.position()));
        }
        Ok(())
    }

    /// Returns the branch of an improvisation that has only just been ended.
    pub(super) fn restorable_branch(&self, session: &Session) -> Option<String> {
        let (branch, index, position) = self.ended_improvisation.as_ref()?;
        ((*index, *position) == (self.index, session.position())).then(|| branch.clone())
    }

    /// Reverses [`Self::end_improvisation`], for a presenter who pressed the clicker out of habit.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn restore_improvisation(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if let Some(name) = self.restorable_branch(session) {
            session.navigate(Navigation::Switch { name })?;
            session.seek(Seek::Now)?;
            wait_until_met(session, &[]);
        }
        Ok(())
    }

    pub(super) fn undo_to(&mut self, session: &mut Session, to: Position) -> Result<(), Refusal> {
        self.stop();
        self.rewind_session(session, to)?;
        self.follow_rewind(session);
        self.reopen_step(self.index);
        Ok(())
    }
}
