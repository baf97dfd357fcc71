//! Starts, restarts and undoes the reader's attempts at a task. What is undone stays on a branch.

use super::{Player, Standing};
use crate::{
    Refusal, Seek, Session,
    play::{
        self, ExecutedCommand,
        autoplay::prepare_step,
        detour::reopen,
        task::{task_moves, task_start},
    },
    view::ShellState,
};
use lesson::Step;

impl Player {
    pub(super) fn is_at_task(&self) -> bool {
        self.lesson.steps[self.step()].task.is_some()
    }

    /// Rewinds to the start of the lesson, and sets up the task at `step`. Returns `false` if the
    /// session no longer contains that moment.
    pub(super) fn begin_task(
        &mut self,
        session: &mut Session,
        step: usize,
    ) -> Result<bool, Refusal> {
        if let Some(start) = task_start(session).filter(|start| start.step == step) {
            self.rewind_session(session, start.position)?;
        } else {
            let (opened, mut rewound) = (reopen(&self.lesson, session)?, session.clone());
            if self
                .rewind_session(&mut rewound, opened.position())
                .is_err()
                || rewound.hash() != opened.hash()
            {
                return Ok(false);
            }
            // The reader's earlier writes no longer shift any number.
            self.lesson = self.lesson.renumbered(&|_, number| number).into();
            (self.numbers, self.standing) = (Vec::new(), Standing::Following);
            prepare_step(&self.lesson, &self.lesson.steps[step], &mut rewound)?;
            *session = rewound;
        }
        self.reopen_step(step);
        Ok(true)
    }

    /// Undoes the reader's last command in a task, and any earlier ones until no rule is broken.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn undo_move(&mut self, session: &mut Session) -> Result<(), Refusal> {
        let (moves, mut copy) = (task_moves(session), session.clone());
        let unbroken = moves.partition_point(|(before, _)| {
            copy.seek(Seek::At(*before)).is_ok()
                && play::task_status(&copy, &self.lesson.steps[self.index])
                    .is_some_and(|status| !status.is_broken)
        });
        // Each line of a here-document is an input, but they are undone together.
        let starts_command = |(before, _): &&(_, _)| {
            copy.seek(Seek::At(*before)).is_ok()
                && copy
                    .shells()
                    .iter()
                    .all(|shell| shell.state != ShellState::Reading)
        };
        let Some(&(target, _)) = moves[..unbroken].iter().rfind(starts_command) else {
            return Ok(());
        };
        self.stop();
        self.rewind_session(session, play::undo::before_preparations(session, target))
    }
}

/// Returns which of the solution's commands have run. They count only if nothing else has, because the
/// solution is known to work only from the start of the task.
pub(super) fn solution_runs(session: &Session, step: &Step) -> Vec<Option<ExecutedCommand>> {
    let moves = task_moves(session);
    let mut runs = vec![None; step.lines.len()];
    if moves
        .iter()
        .zip(&step.lines)
        .all(|((_, typed), line)| line.matches_typed(typed))
    {
        for (index, (run, (_, typed))) in runs.iter_mut().zip(&moves).enumerate() {
            *run = Some(ExecutedCommand {
                text: (*typed).to_owned(),
                runs: index + 1 == moves.len() && session.is_any_shell_busy(),
                failed: false,
            });
        }
    }
    runs
}
