//! A parsed lesson file.

use super::{
    Citation, Dependencies, Expect, Figure, Highlight, Pace, Picture, SourceLine, Stage, Task,
};

/// The placeholder in a lesson's commands for the lease granted last.
pub const LEASE: &str = "$LEASE";

/// A text in English and Chinese. Spans between backticks are code.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// The English text.
    pub en: String,
    /// The Chinese text.
    pub zh: String,
}

/// A command that a lesson runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonLine {
    /// The name of the shell to run the command in. `None` means the first free shell.
    pub shell: Option<String>,
    /// The command text, including any here-document. `$LEASE` stands for the lease granted last.
    pub text: String,
    pub at: SourceLine,
    /// The command to run instead when the lesson's Raft rule is disabled.
    pub without: Option<String>,
}

/// A multiple-choice question that a step asks before its commands run. The simulation usually
/// determines the answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    pub text: Text,
    pub choices: Vec<Choice>,
    pub at: SourceLine,
}

impl Question {
    /// Returns whether no choice has a `holds` condition, so that the lesson file, not the
    /// simulation, determines the answer.
    pub fn is_conceptual(&self) -> bool {
        self.choices.iter().all(|choice| choice.holds.is_none())
    }

    /// Returns the choices with their indexes, in display order. Lesson files list the correct
    /// choice first, so the list is rotated by an amount that is fixed for each question.
    pub fn shuffled_choices(&self) -> impl Iterator<Item = (usize, &Choice)> {
        let first = self.text.en.len() % self.choices.len().max(1);
        let (end, begin) = self.choices.split_at(first);
        let indexed = (first..).zip(begin);
        indexed.chain(end.iter().enumerate())
    }
}

/// One possible answer to a question.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choice {
    pub text: Text,
    /// The condition under which this choice is correct. If the conditions of several choices are
    /// met, the first of those choices is correct. A choice without a condition is correct when no
    /// other choice's condition is met.
    pub holds: Option<Expect>,
    /// What the reader is told after picking this choice. May be empty.
    pub feedback: Text,
    /// The source line of the `holds` condition, or else of the choice.
    pub at: SourceLine,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub title: Text,
    /// The paragraphs that are shown before the step's commands run.
    pub says: Vec<Text>,
    pub question: Option<Question>,
    /// The Go client calls that are equivalent to the step's commands.
    pub go: Vec<String>,
    /// The name of the built-in Go editor program that the step shows.
    pub program: Option<String>,
    /// The source line of the `program` keyword.
    pub program_at: SourceLine,
    /// The hints that the reader reveals before seeing the commands. Without hints, the commands
    /// are shown immediately.
    pub hints: Vec<Text>,
    /// The commands to run.
    pub lines: Vec<LessonLine>,
    /// The conditions that must all be met to complete the step.
    pub expects: Vec<Expect>,
    /// The source line of each condition in `expects`.
    pub expects_at: Vec<SourceLine>,
    /// The paragraphs that are shown once the step is complete.
    pub then: Vec<Text>,
    /// The 1-based number of the step that this one continues from. `None` means the previous step,
    /// and 0, which every task has, means the start of the lesson.
    pub after: Option<usize>,
    /// The output lines that show what goes wrong when the lesson is played with its Raft safety
    /// rule disabled.
    pub damage: Vec<String>,
    pub lost: Vec<Text>,
    /// The captioned screens that the web app's Learn view shows for this step, in order. Each
    /// screen has its own commands, which are not included in `lines`.
    pub stages: Vec<Stage>,
    /// The diagrams named on the step's `show` line, the most important first. See
    /// [`Step::pictures`].
    pub shown: Vec<Picture>,
    /// The key prefix that the store diagram is limited to.
    pub filter: String,
    pub highlights: Vec<Highlight>,
    pub pace: Pace,
    pub conditions: Vec<CaptionCondition>,
    pub dependencies: Dependencies,
    pub citations: Vec<Citation>,
    pub task: Option<Task>,
}

/// A `while` line: a passing state that a caption describes, such as the lack of a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaptionCondition {
    pub expect: Expect,
    /// Whether the line follows a `then` paragraph, and so describes the end of the step.
    pub is_result: bool,
    pub at: SourceLine,
}

impl Step {
    /// Whether the step is a question that the lesson file answers, with nothing to run or to wait for.
    pub fn only_asks(&self) -> bool {
        self.question.as_ref().is_some_and(Question::is_conceptual)
            && self.lines.is_empty()
            && self.expects.is_empty()
    }

    /// Returns the conditions of the `expect` and `holds` lines.
    pub fn graded_conditions(&self) -> impl Iterator<Item = (&Expect, &SourceLine)> {
        let choices = self.question.iter().flat_map(|question| &question.choices);
        let holds = choices.filter_map(|choice| Some((choice.holds.as_ref()?, &choice.at)));
        self.expects.iter().zip(&self.expects_at).chain(holds)
    }

    /// Returns the diagrams that the step names, or else the default ones.
    pub fn pictures(&self) -> &[Picture] {
        match &self.shown[..] {
            [] if self.program.is_some() => &[Picture::Program, Picture::Store],
            [] => &[Picture::Store, Picture::Cluster],
            shown => shown,
        }
    }
}

/// A source that a lesson cites.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    /// An `http` or `https` URL.
    pub url: String,
    pub title: String,
}

impl Reference {
    /// Parses `URL Title`.
    pub fn parse(text: &str) -> Option<Self> {
        let (url, title) = text.split_once(' ')?;
        (url.starts_with("https://") || url.starts_with("http://")).then(|| Self {
            url: url.to_owned(),
            title: title.trim().to_owned(),
        })
    }
}

/// A snapshot file that a lesson's members start from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Database {
    /// The name of the file, which is in the same directory as the lesson.
    pub file: String,
    /// The contents of the file. Empty until the caller loads and supplies them.
    pub bytes: Vec<u8>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lesson {
    /// The name of the lesson's file, without the extension.
    pub name: String,
    /// The cluster settings, in the same syntax as the first line of a script.
    pub world: String,
    pub world_at: SourceLine,
    pub database: Option<Database>,
    pub database_at: SourceLine,
    /// Whether the simulation keeps running between steps, instead of pausing for the reader.
    pub flows: bool,
    /// Whether the text is a student's copy, in which the order of the choices tells nothing.
    pub hides_answers: bool,
    pub title: Text,
    pub about: Text,
    /// The points that are listed at the end of the lesson, instead of `about`.
    pub recap: Vec<Text>,
    /// The lesson's notes on the Raft paper, if it covers part of it.
    pub figure: Option<Figure>,
    /// The setup commands that run before the lesson opens.
    pub prelude: Vec<LessonLine>,
    pub steps: Vec<Step>,
    /// Alternative commands that must also complete every step.
    pub another_way: Vec<LessonLine>,
    /// Commands that follow a misconception, and so must leave at least one step incomplete.
    pub wrong_way: Vec<LessonLine>,
    /// The translated names of the lesson's shells, as the cluster diagram shows them.
    pub clients: Vec<Text>,
    /// The names and source texts of the Go programs that the lesson's commands run. The built-in ones
    /// are missing until [`Lesson::supply_programs`] is called.
    pub programs: Vec<(String, String)>,
    /// The names and source texts of the Go programs in the lesson's file.
    pub own_programs: Vec<(String, String)>,
    /// Comma-separated search terms in both languages.
    pub keywords: String,
    pub references: Vec<Reference>,
    /// Maps each step's position when the lesson was first published to its current one-based
    /// number. Empty if the steps were never rearranged.
    pub moved: Vec<usize>,
    /// The file's text as its author wrote it. See [`Lesson::renumbered`].
    pub source: Option<String>,
}

/// Returns whether `typed` is a lesson's `command`, with any value in place of a variable such as
/// `$LEASE`. As at the prompt, the word `etcdctl` is optional.
pub fn matches_command(command: &str, typed: &str) -> bool {
    let [command, typed] = [command, typed].map(|text| text.trim().trim_start_matches("etcdctl "));
    let mut variables = [LEASE, "$LEADER", "$CANDIDATE", "$DOWN", "$ISOLATED"].into_iter();
    match variables.find_map(|variable| command.split_once(variable)) {
        Some((prefix, suffix)) => typed
            .strip_prefix(prefix)
            .is_some_and(|rest| rest.ends_with(suffix)),
        None => typed == command,
    }
}

impl LessonLine {
    /// See [`matches_command`].
    pub fn matches_typed(&self, typed: &str) -> bool {
        matches_command(&self.text, typed)
    }

    /// Returns whether this command runs the Go program called `name`.
    pub fn runs_program(&self, name: &str) -> bool {
        self.text.contains(&format!("go run {name}"))
    }
}

impl Lesson {
    /// Returns the indexes of the steps that must be played to reach the given step, in order. An
    /// index past the last step means the end of the lesson.
    pub fn prerequisite_steps(&self, step_index: usize) -> Vec<usize> {
        let mut steps = Vec::new();
        let mut step_index = step_index.min(self.steps.len());
        loop {
            let after = self.steps.get(step_index).and_then(|step| step.after);
            let Some(previous) = after.unwrap_or(step_index).checked_sub(1) else {
                return steps;
            };
            steps.insert(0, previous);
            step_index = previous;
        }
    }

    /// Returns the steps before the first task. Only tasks can follow them.
    pub fn guided_steps(&self) -> &[Step] {
        &self.steps[..self.steps.partition_point(|step| step.task.is_none())]
    }

    /// Returns the points to show at the end of the lesson. They may contain its answers.
    pub fn closing_points(&self) -> &[Text] {
        match self.recap.is_empty() && !self.about.en.is_empty() {
            true => std::slice::from_ref(&self.about),
            false => &self.recap,
        }
    }

    /// Returns whether the steps are divided into stages, as in the tour.
    pub fn has_stages(&self) -> bool {
        self.stages().next().is_some()
    }

    /// Returns whether any step runs the Go program called `name`. An empty name matches any
    /// program.
    pub fn runs_program(&self, name: &str) -> bool {
        self.steps
            .iter()
            .flat_map(|step| &step.lines)
            .any(|line| line.runs_program(name))
    }

    /// Stores the Go programs that this lesson's steps run, selecting them from the `available`
    /// pairs of name and source text.
    pub fn supply_programs(&mut self, available: impl IntoIterator<Item = (String, String)>) {
        let is_own = |name: &str| self.own_programs.iter().any(|(own, _)| own == name);
        self.programs = available
            .into_iter()
            .filter(|(name, _)| !is_own(name))
            .chain(self.own_programs.iter().cloned())
            .filter(|(name, _)| self.runs_program(name))
            .collect();
    }

    /// Returns the questions, each with the index of its step.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &Question)> {
        let steps = self.steps.iter().enumerate();
        steps.filter_map(|(index, step)| Some((index, step.question.as_ref()?)))
    }

    /// Returns the stages of all steps, each with the index of its step.
    pub fn stages(&self) -> impl Iterator<Item = (usize, &Stage)> {
        let steps = self.steps.iter().enumerate();
        steps.flat_map(|(index, step)| step.stages.iter().map(move |stage| (index, stage)))
    }
}
