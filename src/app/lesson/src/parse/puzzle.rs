//! Parses the lines that only a puzzle has, and checks that they fit together.

use super::{
    LessonParser,
    task::{CommandList, FeedbackOwner},
};
use crate::{
    Check, Expect, Lesson, LessonErrorKind, SourceLine, Text,
    puzzle::{
        Chapter, Client, Code, Disturbance, Job, Move, MoveKind, Patch, Puzzle, TargetEvent,
        client_name,
    },
};

const MOVES_USAGE: &str = "moves commands, or moves cut wait (any of: step, pause, cut, isolate, crash, freeze, write, elect, wait)";

/// The Go code that the next `|` line belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CodeBlock {
    /// The code of the last patch or, before any patch, the code with the bug.
    Main,
    Other,
    Hidden,
    /// The last `program` above the first step.
    Program,
}

impl LessonParser {
    /// Returns `false` for a line that is not specific to puzzles.
    pub(super) fn parse_puzzle_line(
        &mut self,
        keyword: &str,
        rest: &str,
    ) -> Result<bool, LessonErrorKind> {
        let (at, words) = (self.at, rest.split_whitespace());
        self.code_block = None;
        match (keyword, rest) {
            ("puzzle", "") if self.current_puzzle().is_err() => self.begin_puzzle()?,
            ("moves", _) => {
                let kinds: Option<Vec<_>> = words.map(MoveKind::from_name).collect();
                self.current_puzzle()?.moves = kinds
                    .filter(|kinds| kinds.len() == 1 || !kinds.contains(&MoveKind::Commands))
                    .ok_or(LessonErrorKind::Form(MOVES_USAGE))?;
            }
            ("timers", _) => {
                let members: Option<_> = words.map(Move::parse_member).collect();
                self.current_puzzle()?.timers =
                    members.ok_or(LessonErrorKind::Form("timers 2 1 3"))?;
            }
            ("target", _) => {
                let usage = LessonErrorKind::Form("target revision KEY=VALUE KEY");
                let event = TargetEvent::parse(rest).ok_or(usage)?;
                self.current_puzzle()?.target.push(event);
            }
            ("repeat", "writes") => self.current_puzzle()?.repeats_writes = true,
            ("process", _) => {
                let clients = &mut self.current_puzzle()?.clients;
                let usage = LessonErrorKind::Form("process A FUNCTION infra1 (then B, C and D)");
                clients.push(parse_client(clients.len(), rest, at).ok_or(usage)?);
            }
            ("code", "") => self.begin_code(CodeBlock::Main)?,
            ("other", "code") => self.begin_code(CodeBlock::Other)?,
            ("hidden", "code") => self.begin_code(CodeBlock::Hidden)?,
            ("opening", "") => {
                self.commands = self.current_puzzle().map(|_| CommandList::Opening)?;
            }
            ("attack", "") => self.commands = self.current_patch().map(|_| CommandList::Attack)?,
            ("given", _) => self.current_job()?.given.push(rest.to_owned()),
            ("despite", _) => {
                let kinds: Option<Vec<_>> = words.map(Disturbance::from_name).collect();
                let usage = LessonErrorKind::Form(
                    "despite timeout (any of: timeout, race, compaction, rerun)",
                );
                self.current_job()?.despite =
                    kinds.filter(|kinds| !kinds.is_empty()).ok_or(usage)?;
            }
            ("job", _) => {
                let check = Check {
                    condition: Expect::parse(rest)?,
                    feedback: Text::default(),
                    at,
                };
                self.current_puzzle()?.jobs.push(Job {
                    check,
                    given: Vec::new(),
                    lines: Vec::new(),
                    despite: Vec::new(),
                });
                (self.commands, self.feedback_owner) = (CommandList::Job, FeedbackOwner::Job);
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn begin_puzzle(&mut self) -> Result<(), LessonErrorKind> {
        self.parse_task_line("task", "")?;
        self.current_step()?.0.title = self.lesson.title.clone();
        self.current_task()?.puzzle = Some(Box::new(Puzzle {
            at: self.at,
            ..Puzzle::default()
        }));
        Ok(())
    }

    pub(super) fn current_puzzle(&mut self) -> Result<&mut Puzzle, LessonErrorKind> {
        self.current_task()
            .ok()
            .and_then(|task| task.puzzle.as_deref_mut())
            .ok_or(LessonErrorKind::MustFollow("puzzle"))
    }

    pub(super) fn current_patch(&mut self) -> Result<&mut Patch, LessonErrorKind> {
        self.current_puzzle()?
            .patches
            .last_mut()
            .ok_or(LessonErrorKind::MustFollow("patch"))
    }

    pub(super) fn current_job(&mut self) -> Result<&mut Job, LessonErrorKind> {
        self.current_puzzle()?
            .jobs
            .last_mut()
            .ok_or(LessonErrorKind::MustFollow("job"))
    }

    pub(super) fn patch_title(&mut self, is_new: bool) -> Result<&mut Text, LessonErrorKind> {
        if is_new {
            self.current_puzzle()?.patches.push(Patch::default());
            self.current_patch()?.code.at = self.at;
            (self.commands, self.feedback_owner) = (CommandList::Attack, FeedbackOwner::Patch);
        }
        Ok(&mut self.current_patch()?.title)
    }

    fn begin_code(&mut self, block: CodeBlock) -> Result<(), LessonErrorKind> {
        self.code(block)?.at = self.at;
        self.code_block = Some(block);
        Ok(())
    }

    fn code(&mut self, block: CodeBlock) -> Result<&mut Code, LessonErrorKind> {
        let puzzle = self.current_puzzle()?;
        Ok(match block {
            CodeBlock::Main => puzzle
                .patches
                .last_mut()
                .map_or(&mut puzzle.code, |patch| &mut patch.code),
            CodeBlock::Other => &mut puzzle.other_code,
            CodeBlock::Hidden | CodeBlock::Program => &mut puzzle.hidden_code,
        })
    }

    /// Adds a `|` line to the open block of Go code, with its indentation. Returns `None` for other lines.
    pub(super) fn parse_code_line(&mut self, line: &str) -> Option<()> {
        let (block, text) = (self.code_block?, line.strip_prefix('|')?);
        let source = match block {
            CodeBlock::Program => &mut self.lesson.own_programs.last_mut()?.1,
            _ => &mut self.code(block).ok()?.text,
        };
        source.extend([text.strip_prefix(' ').unwrap_or(text), "\n"]);
        Some(())
    }
}

fn parse_client(index: usize, text: &str, at: SourceLine) -> Option<Client> {
    match text.split_whitespace().collect::<Vec<_>>()[..] {
        [name, function, member] if name == client_name(index) => Some(Client {
            function: function.to_owned(),
            member: Move::parse_member(member)?,
            at,
        }),
        _ => None,
    }
}

/// Returns the first problem of a completely parsed file that contains a puzzle.
pub(super) fn find_puzzle_error(lesson: &Lesson) -> Option<(SourceLine, LessonErrorKind)> {
    let (step, task, puzzle) = lesson.steps.iter().find_map(|step| {
        let task = step.task.as_ref()?;
        Some((step, task, task.puzzle.as_deref()?))
    })?;
    if lesson.steps.len() > 1 || lesson.flows || lesson.database.is_some() {
        return Some((puzzle.at, LessonErrorKind::MixedPuzzle));
    }
    let (has_clients, has_patches) = (!puzzle.clients.is_empty(), !puzzle.patches.is_empty());
    let (has_steps, has_code) = (
        puzzle.moves.contains(&MoveKind::Step),
        !puzzle.code.text.is_empty(),
    );
    let is_typed = puzzle.chapter() == Chapter::History;
    let mut requirements = vec![
        (puzzle.moves.is_empty(), "moves", puzzle.at),
        (step.expects.is_empty() && !is_typed, "expect", puzzle.at),
        (
            (puzzle.repeats_writes || !puzzle.target.is_empty()) && !is_typed,
            "moves commands",
            puzzle.at,
        ),
        (
            (has_steps || has_code || has_patches) && !has_clients,
            "process",
            puzzle.at,
        ),
        (has_clients && !has_steps, "moves step", puzzle.at),
        (has_clients && !has_code, "code", puzzle.at),
        (has_patches && puzzle.jobs.is_empty(), "job", puzzle.at),
    ];
    for Patch { code, feedback, .. } in &puzzle.patches {
        requirements.extend([
            (code.text.is_empty(), "code", code.at),
            (feedback.en.is_empty(), "feedback", code.at),
        ]);
    }
    requirements.extend(
        puzzle
            .jobs
            .iter()
            .map(|job| (job.check.feedback.en.is_empty(), "feedback", job.check.at)),
    );
    if let Some((_, line, at)) = requirements
        .into_iter()
        .find(|(is_missing, ..)| *is_missing)
    {
        return Some((at, LessonErrorKind::PuzzleNeeds(line)));
    }
    if has_patches
        && puzzle
            .patches
            .iter()
            .filter(|patch| patch.is_right())
            .count()
            != 1
    {
        return Some((puzzle.patches[0].code.at, LessonErrorKind::RightPatches));
    }
    let mut lines = [&step.lines, &puzzle.opening]
        .into_iter()
        .chain(task.attempts.iter().map(|attempt| &attempt.lines))
        .chain(puzzle.patches.iter().map(|patch| &patch.attack))
        .chain(puzzle.jobs.iter().map(|job| &job.lines))
        .flatten();
    let invalid =
        lines.find(|line| line.shell.is_some() || puzzle.parse_move(&line.text).is_none())?;
    Some((invalid.at, LessonErrorKind::NotAMove))
}
