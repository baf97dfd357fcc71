//! Undoes one command, clicked fault or stop at a time.

use crate::{Caption, Input, Position, Seek, Session, view::ShellState};

/// Returns the position before the input at `at`, and before those of the same moment that `is_skipped`.
fn before_inputs(session: &Session, mut at: Position, is_skipped: fn(&Input) -> bool) -> Position {
    let branch = &session.branches[session.current_branch];
    while let Some(entry) = at
        .inputs
        .checked_sub(1)
        .and_then(|index| branch.input_at(index))
        && entry.stamp == at.stamp
        && is_skipped(&entry.input)
    {
        at.inputs -= 1;
    }
    at
}

const fn sets_up_shell(input: &Input) -> bool {
    matches!(
        input,
        Input::OpenShell { .. } | Input::CopyShell { .. } | Input::Endpoint { .. }
    )
}

/// Returns the position before the input at `at`, and before those that only prepared a shell for it. A
/// lesson or demonstration also interrupts a shell to make room for a command.
pub(crate) fn before_preparations(session: &Session, at: Position) -> Position {
    before_inputs(session, at, |input| {
        sets_up_shell(input) || matches!(input, Input::Interrupt { .. })
    })
}

/// Returns the position before the last command, fault or stop, and before its preparations.
pub fn undo_position(session: &Session) -> Option<Position> {
    last_step(session).map(|at| before_preparations(session, at))
}

/// Returns the position before the last command, fault or stop. The lines of a here-document are one command.
fn last_step(session: &Session) -> Option<Position> {
    let (branch, mut copy) = (&session.branches[session.current_branch], session.clone());
    (branch.discarded_inputs..session.position().inputs)
        .rev()
        .find_map(|inputs| {
            let entry = branch.input_at(inputs)?;
            let at = Position {
                stamp: entry.stamp,
                inputs,
            };
            let is_start = match &entry.input {
                Input::Submit { shell, .. } => {
                    copy.seek(Seek::At(at)).is_ok()
                        && copy.shell_state(shell) != Some(ShellState::Reading)
                }
                other => other.is_undo_step(),
            };
            is_start.then_some(at)
        })
}

/// Whether the playhead is in the present, and a caption follows the last command, fault or stop.
pub fn ends_with_caption(session: &Session) -> bool {
    let is_last = |caption: &Caption| {
        let later = session.position().inputs.saturating_sub(caption.at.inputs);
        !session.inputs().rev().take(later).any(Input::is_undo_step)
    };
    !session.is_in_past() && session.captions().last().is_some_and(is_last)
}

/// Whether the playhead is in the present, and there is a step to undo.
pub fn can_undo(session: &Session) -> bool {
    ends_with_caption(session)
        || !session.is_in_past() && session.inputs().rev().any(Input::is_undo_step)
}

/// Returns to the moment before the last command, fault or stop, and removes everything after it from the
/// branch. A caption after that moment goes first, by itself. Returns `false` if there is nothing to undo.
pub fn undo(session: &mut Session) -> bool {
    if ends_with_caption(session) {
        session.undo_last_caption();
        return true;
    }
    let step = can_undo(session).then(|| last_step(session)).flatten();
    let position = step.map(|at| before_inputs(session, at, sets_up_shell));
    position.map(|at| session.undo_to(at)).is_some()
}

/// Whether the playhead is in the present, and no input or change of branch has followed an undo.
pub fn can_redo(session: &Session) -> bool {
    !session.is_in_past() && !session.undone.is_empty()
}

/// Returns to the state before the latest undo. Returns `false` if there is nothing to redo.
pub fn redo(session: &mut Session) -> bool {
    can_redo(session) && session.redo()
}

/// Returns the text of the command that [`redo`] would put back, if it was typed.
pub fn undone_command(session: &Session) -> Option<String> {
    match session.undone_inputs().find(|input| input.is_undo_step())? {
        Input::Submit { line, .. } => Some(line.clone()),
        _ => None,
    }
}

/// Whether [`redo`] would put back more than one line or fault.
pub fn undid_several_commands(session: &Session) -> bool {
    let mut commands = session.undone_inputs().filter(|input| input.is_undo_step());
    commands.nth(1).is_some()
}

/// Returns the position before the input that caused a console entry, and before the inputs that only
/// prepared its shell. Returns `None` if no input caused it, or if that position has been discarded.
pub fn position_before_entry(session: &Session, id: u64) -> Option<Position> {
    let inputs = session.event_log().entry_with_id(id)?.origin.input?;
    let stamp = session.branches[session.current_branch]
        .input_at(inputs)?
        .stamp;
    Some(before_inputs(
        session,
        Position { stamp, inputs },
        sets_up_shell,
    ))
}

/// Undoes the command of a console entry and everything after it. Returns `false` if
/// [`position_before_entry`] has no position for it.
pub fn undo_from_entry(session: &mut Session, id: u64) -> bool {
    let Some(position) = position_before_entry(session, id) else {
        return false;
    };
    session.seek_to_end();
    session.undo_to(position);
    true
}
