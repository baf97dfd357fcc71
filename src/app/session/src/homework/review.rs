//! Lists what a student did, for the teacher: the commands on every branch of every session,
//! without the lesson's setup.

use super::puzzle::replay_puzzle;
use crate::{
    Input, Navigation, Position, Seek, Session,
    commands::format_fault,
    play::{self, puzzle::Game},
    view::LineKind,
};
use lesson::Lesson;

#[derive(Debug)]
pub struct ReviewedCommand {
    pub text: String,
    /// The step of the task that the command belongs to.
    pub task: Option<usize>,
    /// Whether the student undid something just before this command.
    pub follows_undo: bool,
    /// The index of the command's session.
    pub session: usize,
    /// The command's branch, the position before it, and that of the next command.
    place: Option<(usize, Position, Seek)>,
}

#[derive(Debug)]
pub struct Review {
    pub commands: Vec<ReviewedCommand>,
    sessions: Vec<Session>,
    game: Option<Game>,
}

pub(super) fn seek(session: &Session, branch: usize, to: Seek) -> Option<Session> {
    let mut copy = session.clone();
    copy.navigate(Navigation::Switch {
        name: session.branches[branch].name.clone(),
    })
    .ok()?;
    copy.seek(to).ok()?;
    Some(copy)
}

fn commands_on_branch(
    sessions: &[Session],
    number: usize,
    lesson: &Lesson,
    index: usize,
) -> Vec<ReviewedCommand> {
    let session = &sessions[number];
    let branch = &session.branches[index];
    let (task, setup) = seek(session, index, Seek::Now)
        .and_then(|end| play::task_setup_inputs(&end))
        .unzip();
    let first = setup
        .max(branch.parent.map(|fork| fork.at.inputs))
        .unwrap_or(0);
    let all = (branch.discarded_inputs..)
        .zip(branch.entries.iter())
        .filter_map(|(inputs, entry)| {
            let text = match &entry.input {
                Input::Submit { line, .. } => line.clone(),
                Input::Run { command, .. } => command.text.clone(),
                Input::Fault(fault) => format_fault(fault, &session.scene.member_names()),
                _ => return None,
            };
            Some((
                Position {
                    stamp: entry.stamp,
                    inputs,
                },
                text,
            ))
        });
    let prelude = lesson.prelude.len() + usize::from(lesson.database.is_some());
    let mut own = all
        .skip(prelude)
        .filter(|(at, text)| at.inputs >= first && !text.trim().is_empty())
        .peekable();
    let mut commands = Vec::new();
    while let Some((at, text)) = own.next() {
        let end = own.peek().map_or(Seek::Now, |(next, _)| Seek::At(*next));
        commands.push(ReviewedCommand {
            text,
            task,
            follows_undo: false,
            session: number,
            place: Some((index, at, end)),
        });
    }
    commands
}

impl Review {
    /// `sessions` are the replayed scripts of a submission.
    pub fn new(sessions: Vec<Session>, lesson: &Lesson) -> Self {
        let game = sessions
            .first()
            .and_then(|session| replay_puzzle(session, lesson));
        let moves = game.iter().flat_map(Game::moves);
        let mut commands: Vec<_> = moves
            .map(|played| ReviewedCommand {
                text: played.to_string(),
                task: None,
                follows_undo: false,
                session: 0,
                place: None,
            })
            .collect();
        for (number, session) in sessions.iter().enumerate() {
            for index in 0..session.branches.len() {
                let mut more = commands_on_branch(&sessions, number, lesson, index);
                if let Some((last, next)) = commands.last().zip(more.first_mut()) {
                    next.follows_undo = last.task == next.task;
                }
                commands.append(&mut more);
            }
        }
        Self {
            commands,
            sessions,
            game,
        }
    }

    /// Returns the session after the command with this index, and what the shells printed meanwhile.
    pub fn result(&self, index: usize) -> Option<(Session, Vec<String>)> {
        let command = self.commands.get(index)?;
        let session = &self.sessions[command.session];
        let [before, mut after] = match (command.place, &self.game) {
            (Some((branch, start, end)), _) => [
                seek(session, branch, Seek::At(start))?,
                seek(session, branch, end)?,
            ],
            (None, game) => game.as_ref().map(|game| {
                [index, index + 1].map(|turns| game.rewound(turns).session().clone())
            })?,
        };
        after.discard_future_and_other_branches();
        let lines = after.shells().into_iter().flat_map(|shell| {
            let from = before
                .scene
                .shell(&shell.name)
                .map_or(0, |shell| shell.transcript.next_id());
            after.shell_lines_from(&shell.name, from)
        });
        let output = lines
            .filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err | LineKind::World))
            .map(|line| line.text)
            .collect();
        Some((after, output))
    }
}
