//! Makes the copy of a lesson that a homework link carries. Students can read that text, so it must hold no
//! solution and, if the teacher hides them, no right answer.
//!
//! The parser itself decides what each line belongs to, so no way of writing a solution is overlooked.

use super::{
    LessonParser, Section, parse,
    puzzle::CodeBlock,
    task::{CommandList, FeedbackOwner},
};
use crate::{
    Lesson, LessonLine, Step,
    puzzle::{Chapter, Puzzle},
    stored,
};
use units::{Arrange, sentences};

/// What a student's copy has in place of a command of the solution.
pub const REMOVED_COMMAND: &str = "true";

sentences! {
    /// The reason why a lesson has no copy for students.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum CannotAssign;

    NoTarget
        "This puzzle can't be assigned, because its goal can't be described without its solution. Use only commands that change keys, leases or watches.",
        "这道谜题无法布置：去掉解法后就无法描述它的目标。请只用会改变 key、租约或 watch 的命令。";
    MixedRunCommand(line: usize)
        "This task can't be assigned, because students need the go run command in line {line}. Move the other commands of that line to lines of their own.",
        "这个任务无法布置：学生需要第 {line} 行的 go run 命令。请把这一行的其他命令移到单独的行里。";
    Invalid
        "This lesson can't be assigned, because it is not valid without its solutions and answers.",
        "这一课无法布置：去掉解法和答案后，它不再是有效的课程。";
}

/// What a line of the text belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Public,
    /// A comment or a blank line.
    Comment,
    /// The first line of a command of a task's solution or test attempts.
    Command,
    /// The rest of such a command.
    Continuation,
    /// A Go puzzle's patches and jobs. Homework ends with the attack, which their moves would give away.
    Fix,
    /// A line that may tell which choice is right.
    Explanation,
    /// The text of the choice with these step and choice indexes.
    Choice(usize, usize),
}

impl LessonParser {
    /// Returns the role of the line that was just parsed.
    fn role_of(&self, line: &str) -> Role {
        let keyword = line.split_whitespace().next().unwrap_or("#");
        let step = (self.lesson.steps.last()).filter(|_| self.section == Section::Steps);
        let task = step.and_then(|step| step.task.as_ref());
        let puzzle = task.and_then(|task| task.puzzle.as_deref());
        let is_patch_code = self.code_block == Some(CodeBlock::Main)
            && puzzle.is_some_and(|puzzle| !puzzle.patches.is_empty());
        match (keyword, step) {
            _ if keyword.starts_with('#') => Role::Comment,
            _ if is_patch_code && (keyword == "code" || keyword.starts_with('|')) => Role::Fix,
            ("|", _) if self.code_block.is_some() => Role::Public,
            ("patch" | "patch-hint" | "attack" | "job" | "given" | "despite", _) => Role::Fix,
            ("$" | "procedure" | "|" | "without", Some(_)) => match self.commands {
                CommandList::Attack | CommandList::Job => Role::Fix,
                CommandList::Setup | CommandList::Opening => Role::Public,
                _ if matches!(keyword, "|" | "without") => Role::Continuation,
                _ => Role::Command,
            },
            ("go", Some(_)) => Role::Continuation,
            ("feedback", _) => match self.feedback_owner {
                FeedbackOwner::Patch | FeedbackOwner::Job => Role::Fix,
                FeedbackOwner::Rule | FeedbackOwner::Mistake => Role::Public,
                FeedbackOwner::Choice => Role::Explanation,
            },
            ("about" | "recap" | "holds" | "then" | "lost" | "damage" | "depends", _) => {
                Role::Explanation
            }
            ("highlight" | "label" | "while", Some(step)) if !step.then.is_empty() => {
                Role::Explanation
            }
            ("choice", Some(step)) => Role::Choice(
                self.lesson.steps.len() - 1,
                step.question
                    .as_ref()
                    .map_or(0, |question| question.choices.len() - 1),
            ),
            _ => Role::Public,
        }
    }
}

/// Returns each line with its role. `lesson` is the parsed `text`.
fn classify<'a>(text: &'a str, lesson: &Lesson) -> Result<Vec<(&'a str, Role)>, CannotAssign> {
    let (mut parser, mut lines) = (LessonParser::new("lesson"), Vec::new());
    let upgraded = stored::upgrade(text).map_err(|_| CannotAssign::Invalid)?;
    for (number, (line, current)) in (1..).zip(text.lines().zip(upgraded.lines())) {
        let parsed = parser.parse_lines(current, &|_, number| number);
        parsed.map_err(|_| CannotAssign::Invalid)?;
        let index = parser.lesson.steps.len().checked_sub(1);
        let role = match (
            parser.role_of(line),
            index.map(|index| &lesson.steps[index]),
        ) {
            (Role::Command | Role::Continuation, Some(step))
                if step.task.is_none()
                    || run_command(step).is_some_and(|run| run.at.0 == number) =>
            {
                Role::Public
            }
            (Role::Explanation, Some(step)) if step.question.is_none() => Role::Public,
            (role, _) => role,
        };
        lines.push((line, role));
    }
    Ok(lines)
}

/// Returns the command that runs a Go task's program. The task's button needs it.
fn run_command(step: &Step) -> Option<&LessonLine> {
    let name = step.program.as_ref().filter(|_| step.task.is_some())?;
    step.lines.iter().rfind(|line| line.runs_program(name))
}

/// Returns an allowed move to stand in for each move of a puzzle's solution, so that its par stays.
fn placeholder_move(puzzle: &Puzzle) -> Result<&'static str, CannotAssign> {
    let moves = [
        "wait",
        "cut 1 2",
        "isolate 1",
        "crash 1",
        "freeze 1",
        "write 1",
        "elect 1",
        "step A",
    ];
    match puzzle.chapter() {
        Chapter::History if puzzle.target.is_empty() => Err(CannotAssign::NoTarget),
        Chapter::History => Ok(REMOVED_COMMAND),
        Chapter::Cluster | Chapter::Client => moves
            .into_iter()
            .find(|text| puzzle.parse_move(text).is_some())
            .ok_or(CannotAssign::Invalid),
    }
}

fn parse_valid(text: &str) -> Result<Lesson, CannotAssign> {
    parse("lesson", text).map_err(|_| CannotAssign::Invalid)
}

/// Replaces the commands of each task's solution and test attempts. Comments stay, so this is only enough
/// for a built-in lesson.
///
/// # Errors
/// Fails if the lesson would not work without those commands.
pub fn without_solutions(text: &str) -> Result<String, CannotAssign> {
    let lesson = parse_valid(text)?;
    let is_mixed = |run: &&LessonLine| {
        let before = run.text.split("go run").next().unwrap_or_default();
        run.text.contains('\n') || before.contains([';', '&', '|'])
    };
    if let Some(run) = lesson.steps.iter().filter_map(run_command).find(is_mixed) {
        return Err(CannotAssign::MixedRunCommand(run.at.0));
    }
    let command = lesson
        .puzzle()
        .map_or(Ok(REMOVED_COMMAND), placeholder_move);
    let placeholder = format!("$ {}", command?);
    let lines = classify(text, &lesson)?.into_iter();
    let lines = lines.map(|(line, role)| match role {
        Role::Command => &placeholder,
        Role::Continuation | Role::Fix => "",
        _ => line,
    });
    let stripped = Vec::from_iter(lines).join("\n");
    parse_valid(&stripped).map(|_| stripped)
}

/// Returns a teacher's lesson without its solutions and comments. With `hides_answers`, the choices are also
/// sorted by their text, and nothing explains them, so the copy is the same whichever choice is right.
///
/// # Errors
/// Fails like [`without_solutions`].
pub fn student_copy(text: &str, hides_answers: bool) -> Result<String, CannotAssign> {
    let text = without_solutions(text)?;
    let lesson = parse_valid(&text)?;
    let hides_answers = hides_answers && lesson.questions().next().is_some();
    let lines = classify(&text, &lesson)?;
    let mut copy =
        Vec::from_iter((hides_answers && !lesson.hides_answers).then_some("answers hidden"));
    let mut sorted_step = None;
    for &(line, role) in &lines {
        match role {
            Role::Comment => {}
            Role::Explanation if hides_answers => {}
            Role::Choice(step, _) if hides_answers => {
                if sorted_step.replace(step) != Some(step) {
                    copy.extend(sorted_choices(&lines, step, &lesson));
                }
            }
            _ => copy.push(line),
        }
    }
    let copy = copy.join("\n");
    let choice_counts = |lesson: &Lesson| {
        Vec::from_iter(
            lesson
                .questions()
                .map(|(_, question)| question.choices.len()),
        )
    };
    let is_intact = choice_counts(&parse_valid(&copy)?) == choice_counts(&lesson);
    is_intact.then_some(copy).ok_or(CannotAssign::Invalid)
}

fn sorted_choices<'a>(lines: &[(&'a str, Role)], step: usize, lesson: &Lesson) -> Vec<&'a str> {
    let question = lesson.steps[step].question.iter();
    let mut choices = Vec::from_iter(question.flat_map(|question| &question.choices).enumerate());
    choices.arrange_by(|(_, a), (_, b)| (&a.text.en, &a.text.zh).cmp(&(&b.text.en, &b.text.zh)));
    let lines_of = |(index, _)| {
        lines
            .iter()
            .filter(move |line| line.1 == Role::Choice(step, index))
    };
    let sorted = choices.into_iter().flat_map(lines_of);
    sorted.map(|(line, _)| line.trim()).collect()
}
