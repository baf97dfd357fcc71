//! The errors from parsing and validating a lesson. Their texts are in `messages`.

/// The 1-based line number of an item in a lesson file, or 0 if the item is not from a file.
///
/// All values compare equal, so that an item's location does not affect the item's equality.
#[derive(Clone, Copy, Debug, Default)]
pub struct SourceLine(pub usize);

impl PartialEq for SourceLine {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for SourceLine {}

/// An error in a lesson, with its line number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonError {
    /// The 1-based line number.
    pub line: usize,
    pub wrong: LessonErrorKind,
}

/// The kind of error that parsing or validating a lesson found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonErrorKind {
    /// The keyword is unknown, or is not allowed in this section.
    Keyword(String),
    /// The line must be inside a step.
    NoStep,
    /// The line must follow an `ask` line.
    NoQuestion,
    /// The line must follow a `choice` line.
    NoAnswer,
    /// The line must follow a `$` command.
    NoLine,
    /// A text is empty or has an unmatched backtick.
    Text,
    /// The `[shell]` prefix lacks its closing bracket.
    ShellName,
    /// A `$` line has no command.
    Blank,
    /// A closing quote is missing.
    Quote,
    /// The expectation starts with this unknown keyword.
    Expectation(String),
    /// The line has invalid syntax. Holds an example of the valid syntax.
    Form(&'static str),
    /// The database name is not a plain `.db` file name.
    DatabaseName,
    /// A `time` line has a value other than `flows`.
    Time,
    /// The lesson has no steps.
    NoSteps,
    /// The lesson has no title.
    Untitled,
    /// A step has no title.
    StepUntitled,
    /// A question has fewer than two choices.
    FewAnswers,
    /// A question decides its answer with `holds` conditions, but more than one of its choices has
    /// no condition.
    Unheld,
    /// A step has no commands.
    RunsNothing,
    /// A step has no `expect` line.
    ExpectsNothing,
    /// An `another way` or `wrong way` section has no commands.
    NoWay,
    /// The `world` line contains this invalid cluster setting.
    World(String),
    /// The snapshot file with this name was not found.
    Database(String),
    /// The Go editor has no built-in program with this name.
    Program(String),
    /// No member has this name. Also holds the names of the existing members.
    Member(String, Vec<String>),
    /// The expectation is not met after the step's commands have run.
    Never,
    /// The expected fault or repair did not occur. Holds the events that did.
    NoEvent(Vec<String>),
    /// The expectation is already met before the step's commands run.
    Early,
    /// The expectation is met even if no commands are run.
    Idle,
    /// The expectation stops being met after a later step.
    Undone,
    /// The first choice is not the correct answer. Holds the correct choice, if there is one.
    Answer(Option<String>),
    /// A later step changes the correct answer to a question.
    AnswerChanges,
    /// A command uses `$LEASE`, but there is no lease.
    Lease,
    /// A command did not finish within the time limit.
    Endless,
    /// A command was rejected before it did anything. Holds the error message.
    Refused(String),
    /// The `another way` commands do not complete the step with this title.
    OpenStep(String),
    /// The `wrong way` commands complete every step, although they should not.
    WrongWay,
    /// The keyword is only allowed after a `stage` line.
    NoStage,
    /// A `label` line has no `highlight` line above it.
    NoHighlight,
    StageUntitled,
    /// The lesson uses `stage` blocks, but some steps or step contents are outside them.
    MixedStages,
    /// A `stage` block can't be played to its end: one of its actions is rejected, or its end
    /// condition is never met.
    StageFails,
    /// A highlight needs this diagram, which the step does not show.
    NotPictured(&'static str),
    /// The highlighted item exists neither before nor after the step.
    NothingToHighlight,
    /// The step shows a diagram that would be empty. Holds the line that must be added to the
    /// lesson file to fill it.
    PictureNeeds(&'static str),
    /// The `format` line has this number, which this version does not know.
    UnknownFormat(String),
    /// A guided step has a literal revision or log index. Holds the placeholder for it.
    LiteralNumber(String),
    /// A `while` condition does not hold at some time when its caption is shown.
    CaptionIsFalse,
    /// The keyword is only allowed after a `task` line.
    NoTask,
    /// The line must follow a line with one of these keywords.
    MustFollow(&'static str),
    /// An ordinary step follows a task.
    StepAfterTask,
    /// A task has a question, stages or an `after` line.
    MixedTask,
    /// A task has an `expect printed` line.
    TaskReadsOutput,
    /// A `keep` or `when` line has no `feedback`.
    NoFeedback,
    /// A task's setup or solution breaks a `keep` line.
    RuleBroken,
    /// A file with a puzzle has another step, a database or a running clock.
    MixedPuzzle,
    /// A puzzle, patch or job lacks this line.
    PuzzleNeeds(&'static str),
    /// Not exactly one patch lacks an attack.
    RightPatches,
    /// A `$` line is not one of the puzzle's moves.
    NotAMove,
    /// The puzzle is won before this move.
    WonEarlier,
    /// A wrong patch survives its attack.
    AttackFails,
    /// These moves win, although they are fewer than the solution's, or face the right patch.
    UnexpectedWin(String),
    /// The program fails the `job` on this line.
    JobFails(usize),
    /// The puzzle's moves are typed commands, which a search cannot list.
    Unsearchable,
    /// The error occurs only with this random seed.
    OnSeed(u64, Box<Self>),
}
