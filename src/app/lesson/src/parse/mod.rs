//! Parses lesson files, and reports each error with its line number.

mod puzzle;
mod student_copy;
mod task;

use super::{
    CaptionCondition, Choice, Citation, Database, Dependencies, Expect, Highlight, Lesson,
    LessonError, LessonErrorKind, LessonLine, Pace, Picture, Reference, Renumber, SourceLine,
    Stage, StageAction, Step, Text, fill_numbers,
    numbers::{fill_fixed_numbers, find_literal_numbers},
    stage::split_shell_prefix,
    stored,
};
pub use student_copy::{CannotAssign, REMOVED_COMMAND, student_copy, without_solutions};
use task::{CommandList, FeedbackOwner, find_task_error};

/// The sections of a lesson file, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Section {
    Head,
    Prelude,
    Steps,
    AnotherWay,
    WrongWay,
}

/// The state of the parser for one lesson file.
struct LessonParser {
    lesson: Lesson,
    section: Section,
    commands: CommandList,
    feedback_owner: FeedbackOwner,
    code_block: Option<puzzle::CodeBlock>,
    /// The keyword of the previous line, if that line was English text. The next line may then give
    /// the Chinese translation.
    pending_translation: Option<String>,
    /// The line number that is being parsed, or that an error refers to.
    at: SourceLine,
    /// The line number where the current step or section began.
    section_start: SourceLine,
}

/// Parses a lesson. Each line is a keyword and its value; blank lines and `#` comments are ignored.
/// `docs/writing-lessons.md` and this crate's README list the keywords.
///
/// # Errors
/// Reports the first invalid line or incomplete section.
pub fn parse(file: &str, text: &str) -> Result<Lesson, LessonError> {
    parse_with_numbers(file, text, &|_, number| number)
}

pub(super) fn parse_with_numbers(
    file: &str,
    text: &str,
    renumber: Renumber<'_>,
) -> Result<Lesson, LessonError> {
    let mut parser = LessonParser::new(file);
    parser.parse_lines(&stored::upgrade(text)?, renumber)?;
    stored::add_missing_dependencies(&mut parser.lesson, text);
    parser.lesson.supply_programs([]);
    parser.lesson.source = Some(text.to_owned());
    parser.at = SourceLine(text.lines().count().max(1));
    let end = parser.check_end_of_file();
    end.map_err(|problem| parser.error_at_line(problem))?;
    Ok(parser.lesson)
}

/// Parses a lesson's header. Unlike `parse`, this does not require `text` to contain any steps.
///
/// # Errors
/// Reports the first invalid line.
pub fn parse_head(file: &str, text: &str) -> Result<Lesson, LessonError> {
    let mut parser = LessonParser::new(file);
    parser.parse_lines(&stored::upgrade(text)?, &|_, number| number)?;
    Ok(parser.lesson)
}

impl LessonParser {
    fn new(file: &str) -> Self {
        let name = file.rsplit(['/', '\\']).next().unwrap_or(file);
        let name = name.split('.').next().unwrap_or(name).to_owned();
        Self {
            lesson: Lesson {
                name,
                ..Lesson::default()
            },
            section: Section::Head,
            commands: CommandList::default(),
            feedback_owner: FeedbackOwner::default(),
            code_block: None,
            pending_translation: None,
            at: SourceLine::default(),
            section_start: SourceLine::default(),
        }
    }

    fn parse_lines(&mut self, text: &str, renumber: Renumber<'_>) -> Result<(), LessonError> {
        for (number, line) in (1..).zip(text.lines()) {
            let line = line.trim();
            if line.is_empty() || line.starts_with('#') || self.parse_code_line(line).is_some() {
                continue;
            }
            let mut citations = Vec::new();
            let line = &fill_fixed_numbers(line);
            find_literal_numbers(line, &mut citations);
            let line = fill_numbers(line, &mut |counter, number| {
                citations.push(Citation {
                    counter,
                    number: Some(number),
                });
                renumber(counter, number)
            });
            let (keyword, rest) = line.split_once(char::is_whitespace).unwrap_or((&line, ""));
            self.at = SourceLine(number);
            let result = self.parse_line(keyword, rest.trim());
            result.map_err(|problem| self.error_at_line(problem))?;
            if let Ok((step, _)) = self.current_step() {
                step.citations.append(&mut citations);
            }
        }
        Ok(())
    }

    const fn error_at_line(&self, problem: LessonErrorKind) -> LessonError {
        let SourceLine(line) = self.at;
        LessonError {
            line,
            wrong: problem,
        }
    }

    fn parse_line(&mut self, keyword: &str, rest: &str) -> Result<(), LessonErrorKind> {
        let pending_translation = self.pending_translation.take();
        let at = self.at;
        if let Some(stage) = self.current_stage()
            && stage.parse_line(keyword, rest, at)?
        {
            return Ok(());
        }
        if self.parse_puzzle_line(keyword, rest)?
            || self.parse_task_line(keyword, rest)?
            || self.parse_catalog_line(keyword, rest)?
            || self.parse_diagram_line(keyword, rest)?
        {
            return Ok(());
        }
        match keyword {
            "world" if self.section == Section::Head => {
                rest.clone_into(&mut self.lesson.world);
                self.lesson.world_at = self.at;
            }
            "database" if self.section == Section::Head => {
                self.lesson.database = Some(parse_database_name(rest)?);
                self.lesson.database_at = self.at;
            }
            "time" if self.section == Section::Head => {
                self.lesson.flows = rest == "flows";
                return self.lesson.flows.then_some(()).ok_or(LessonErrorKind::Time);
            }
            "answers" if self.section == Section::Head && rest == "hidden" => {
                self.lesson.hides_answers = true;
            }
            "stage" => {
                let (step, at) = self.current_step()?;
                step.stages.push(Stage {
                    at,
                    ..Stage::default()
                });
            }
            "until" | "connect" | "interrupt" | "close" => {
                return Err(LessonErrorKind::NoStage);
            }
            "title" | "about" | "say" | "ask" | "choice" | "hint" | "then" | "lost" | "client"
            | "button" | "label" | "recap" | "goal" | "feedback" | "patch" | "patch-hint" => {
                return self.parse_text(
                    keyword,
                    rest,
                    pending_translation.as_deref() == Some(keyword),
                );
            }
            "prelude" if self.section == Section::Head => self.section = Section::Prelude,
            "step" => {
                self.begin_section(Section::Steps)?;
                self.lesson.steps.push(Step::default());
            }
            "another" if rest == "way" => self.begin_section(Section::AnotherWay)?,
            "wrong" if rest == "way" => self.begin_section(Section::WrongWay)?,
            "$" => return self.parse_command(rest),
            "procedure" => {
                let usage = LessonErrorKind::Form("procedure reclaim-space/compact REVISION=4");
                let commands = runbook::expand_procedure_reference(rest).ok_or(usage)?;
                return commands
                    .iter()
                    .try_for_each(|command| self.parse_command(command));
            }
            "|" => self.append_continuation_line(rest)?,
            "go" => self.current_step()?.0.go.push(rest.to_owned()),
            "program" if self.section == Section::Head => self.begin_program(rest)?,
            "program" => {
                let (step, at) = self.current_step()?;
                (step.program, step.program_at) = (Some(rest.to_owned()), at);
            }
            "expect" => {
                let expect = Expect::parse(rest)?;
                let (step, at) = self.current_step()?;
                step.expects.push(expect);
                step.expects_at.push(at);
            }
            // `stored::upgrade` has read this line.
            "format" if self.section == Section::Head => {}
            "depends" => self.current_step()?.0.dependencies.parse_line(rest)?,
            "while" => {
                let (step, at) = self.current_step()?;
                let condition = CaptionCondition {
                    expect: Expect::parse(rest)?,
                    is_result: !step.then.is_empty(),
                    at,
                };
                match step.stages.last_mut() {
                    Some(stage) => stage.conditions.push(condition),
                    None => step.conditions.push(condition),
                }
            }
            "holds" => {
                let holds = Expect::parse(rest)?;
                let at = self.at;
                let choice = self.current_choice()?;
                (choice.holds, choice.at) = (Some(holds), at);
            }
            _ => {
                return self.parse_paper_line(
                    keyword,
                    rest,
                    pending_translation.as_deref() == Some(keyword),
                );
            }
        }
        Ok(())
    }

    /// Starts a Go program whose source is on the following `|` lines.
    fn begin_program(&mut self, name: &str) -> Result<(), LessonErrorKind> {
        let is_allowed = |ch: char| ch.is_ascii_alphanumeric() || "-_".contains(ch);
        let is_valid = name
            .strip_suffix(".go")
            .is_some_and(|stem| !stem.is_empty() && stem.chars().all(is_allowed));
        if !is_valid
            || self
                .lesson
                .own_programs
                .iter()
                .any(|(other, _)| other == name)
        {
            return Err(LessonErrorKind::Form(
                "program NAME.go, with another name for each program",
            ));
        }
        self.lesson
            .own_programs
            .push((name.to_owned(), String::new()));
        self.code_block = Some(puzzle::CodeBlock::Program);
        Ok(())
    }

    /// Parses a `keywords`, `reference` or `moved` line in the header. Returns `false` for other
    /// lines.
    fn parse_catalog_line(&mut self, keyword: &str, rest: &str) -> Result<bool, LessonErrorKind> {
        match (keyword, self.section) {
            ("keywords", Section::Head) => self.lesson.keywords += &format!("{rest},"),
            ("reference", Section::Head) => {
                let usage =
                    LessonErrorKind::Form("reference https://etcd.io/docs/ The etcd documentation");
                self.lesson
                    .references
                    .push(Reference::parse(rest).ok_or(usage)?);
            }
            ("moved", Section::Head) => {
                let numbers = rest
                    .split(' ')
                    .map(|word| word.parse().ok().filter(|number| *number > 0));
                self.lesson.moved = numbers
                    .collect::<Option<_>>()
                    .ok_or(LessonErrorKind::Form("moved 1 3 4"))?;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Parses a line that configures a step's diagrams. Returns `false` for other keywords.
    fn parse_diagram_line(&mut self, keyword: &str, rest: &str) -> Result<bool, LessonErrorKind> {
        let at = self.at;
        match (keyword, rest) {
            ("show", _) => self.current_step()?.0.shown = Picture::parse_list(rest)?,
            ("filter", _) => rest.clone_into(&mut self.current_step()?.0.filter),
            ("highlight", _) => {
                let (highlight, (step, _)) = (Highlight::parse(rest, at)?, self.current_step()?);
                let is_result = !step.then.is_empty();
                step.highlights.push(Highlight {
                    is_result,
                    ..highlight
                });
            }
            ("pace", "slow") => self.current_step()?.0.pace = Pace::Slow,
            ("pace", _) => return Err(LessonErrorKind::Form("pace slow")),
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Parses the remaining kinds of lesson line: notes on the Raft paper, lines for the variant
    /// with a safety rule disabled, and `after`. Any other keyword is an error.
    fn parse_paper_line(
        &mut self,
        keyword: &str,
        rest: &str,
        follows_english: bool,
    ) -> Result<(), LessonErrorKind> {
        match keyword {
            "paper" | "rule" | "differs" if self.section == Section::Head => {
                return self.parse_text(keyword, rest, follows_english);
            }
            "source" if self.section == Section::Head => {
                let figure = self.lesson.figure.get_or_insert_default();
                figure.sources.push(rest.to_owned());
            }
            "without" if self.section == Section::Head => {
                self.lesson.figure.get_or_insert_default().switch = Some(rest.to_owned());
            }
            "without" => {
                let line = self.current_commands()?.last_mut();
                line.ok_or(LessonErrorKind::NoLine)?.without = Some(rest.to_owned());
            }
            "after" => {
                let steps = self.lesson.steps.len();
                let number = rest.parse().ok().filter(|after| (1..steps).contains(after));
                let after = number.ok_or(LessonErrorKind::Form("after 3"))?;
                self.current_step()?.0.after = Some(after);
            }
            "damage" => match Expect::parse(&format!("printed {rest}"))? {
                Expect::Printed(lines) => self.current_step()?.0.damage = lines,
                _ => return Err(LessonErrorKind::Form("damage \"price\" \"10\"")),
            },
            _ => return Err(LessonErrorKind::Keyword(units::excerpt(keyword))),
        }
        Ok(())
    }

    /// Returns the step that is being parsed, and the current line number.
    fn current_step(&mut self) -> Result<(&mut Step, SourceLine), LessonErrorKind> {
        let (open, at) = (self.section == Section::Steps, self.at);
        let step = self.lesson.steps.last_mut().filter(|_| open);
        Ok((step.ok_or(LessonErrorKind::NoStep)?, at))
    }

    /// Returns the stage that is being parsed, if any.
    fn current_stage(&mut self) -> Option<&mut Stage> {
        self.current_step().ok()?.0.stages.last_mut()
    }

    /// Returns the answer choice that is being parsed.
    fn current_choice(&mut self) -> Result<&mut Choice, LessonErrorKind> {
        let question = self.current_step()?.0.question.as_mut();
        let choice = question
            .ok_or(LessonErrorKind::NoQuestion)?
            .choices
            .last_mut();
        choice.ok_or(LessonErrorKind::NoAnswer)
    }

    /// Starts a new section, after checking that the previous one is complete.
    fn begin_section(&mut self, section: Section) -> Result<(), LessonErrorKind> {
        self.check_section_complete()?;
        (self.section, self.section_start) = (section, self.at);
        (self.commands, self.feedback_owner) = Default::default();
        Ok(())
    }

    /// Checks that the last section is complete and that the lesson has at least one step.
    fn check_end_of_file(&mut self) -> Result<(), LessonErrorKind> {
        self.check_section_complete()?;
        if self.lesson.steps.is_empty() {
            return Err(LessonErrorKind::NoSteps);
        }
        if let Some((at, problem)) = puzzle::find_puzzle_error(&self.lesson) {
            self.at = at;
            return Err(problem);
        }
        Ok(())
    }

    /// Checks that the current section is complete. Except for a missing lesson title, an error
    /// points to the section's first line.
    fn check_section_complete(&mut self) -> Result<(), LessonErrorKind> {
        let lesson = &self.lesson;
        let problem = match (self.section, lesson.steps.last()) {
            (Section::Head | Section::Prelude, _) if lesson.title.en.is_empty() => {
                return Err(LessonErrorKind::Untitled);
            }
            (Section::AnotherWay, _) if lesson.another_way.is_empty() => {
                Some(LessonErrorKind::NoWay)
            }
            (Section::WrongWay, _) if lesson.wrong_way.is_empty() => Some(LessonErrorKind::NoWay),
            (Section::Steps, Some(step))
                if step.stages.is_empty() != lesson.steps[0].stages.is_empty() =>
            {
                Some(LessonErrorKind::MixedStages)
            }
            (Section::Steps, Some(step)) => {
                find_task_error(&lesson.steps).or_else(|| find_step_error(step))
            }
            _ => None,
        };
        let Some(problem) = problem else {
            return Ok(());
        };
        self.at = self.section_start;
        Err(problem)
    }

    /// Parses a line of lesson prose, optionally marked `en` or `zh`. A `zh` line directly after an
    /// `en` line supplies the Chinese translation. Any other line sets the text for both languages.
    fn parse_text(
        &mut self,
        keyword: &str,
        rest: &str,
        follows_english: bool,
    ) -> Result<(), LessonErrorKind> {
        let (language, text) = match rest.split_once(' ') {
            Some((language @ ("en" | "zh"), text)) => (Some(language), text.trim()),
            _ => (None, rest),
        };
        if text.is_empty() || text.matches('`').count() % 2 == 1 {
            return Err(LessonErrorKind::Text);
        }
        if follows_english && language == Some("zh") {
            text.clone_into(&mut self.text_field_for_keyword(keyword, false)?.zh);
            return Ok(());
        }
        if language == Some("en") {
            self.pending_translation = Some(keyword.to_owned());
        }
        *self.text_field_for_keyword(keyword, true)? = Text {
            en: text.to_owned(),
            zh: text.to_owned(),
        };
        Ok(())
    }

    /// Returns the text field that a line starting with `keyword` sets. For a repeatable keyword,
    /// this is a new entry if `append` is set, or else the last entry.
    fn text_field_for_keyword(
        &mut self,
        keyword: &str,
        append: bool,
    ) -> Result<&mut Text, LessonErrorKind> {
        match (keyword, self.section) {
            ("title", Section::Head) => return Ok(&mut self.lesson.title),
            ("about", Section::Head) => return Ok(&mut self.lesson.about),
            ("paper" | "rule" | "differs", Section::Head) => {
                let figure = self.lesson.figure.get_or_insert_default();
                return figure
                    .text_field_for_keyword(keyword, append)
                    .ok_or(LessonErrorKind::Text);
            }
            ("client", Section::Head) => {
                self.lesson.clients.extend(append.then(Text::default));
                return self.lesson.clients.last_mut().ok_or(LessonErrorKind::Text);
            }
            ("recap", Section::Head) => {
                self.lesson.recap.extend(append.then(Text::default));
                return self.lesson.recap.last_mut().ok_or(LessonErrorKind::Text);
            }
            ("patch", _) => return self.patch_title(append),
            ("patch-hint", _) => return Ok(&mut self.current_puzzle()?.patch_hint),
            ("goal", _) => return self.current_goal(),
            ("feedback", _) => return self.current_feedback(),
            ("about" | "client" | "recap", _) => {
                return Err(LessonErrorKind::Keyword(units::excerpt(keyword)));
            }
            _ => {}
        }
        let (step, at) = self.current_step()?;
        if let Some(stage) = step.stages.last_mut() {
            return stage.text_field_for_keyword(keyword, append);
        }
        let texts = match keyword {
            "button" => return Err(LessonErrorKind::NoStage),
            "label" => {
                return Ok(&mut step
                    .highlights
                    .last_mut()
                    .ok_or(LessonErrorKind::NoHighlight)?
                    .label);
            }
            "title" => return Ok(&mut step.title),
            "ask" => {
                let question = step.question.get_or_insert_default();
                question.at = at;
                return Ok(&mut question.text);
            }
            "choice" => {
                let question = step.question.as_mut();
                let choices = &mut question.ok_or(LessonErrorKind::NoQuestion)?.choices;
                if append {
                    choices.push(Choice {
                        at,
                        ..Choice::default()
                    });
                }
                let choice = choices.last_mut().ok_or(LessonErrorKind::NoQuestion)?;
                return Ok(&mut choice.text);
            }
            "say" => &mut step.says,
            "hint" => &mut step.hints,
            "lost" => &mut step.lost,
            _ => &mut step.then,
        };
        if append {
            texts.push(Text::default());
        }
        texts.last_mut().ok_or(LessonErrorKind::Text)
    }

    /// Parses a `$` line, and adds the command to the current stage or section.
    fn parse_command(&mut self, rest: &str) -> Result<(), LessonErrorKind> {
        let (shell, text) = split_shell_prefix(rest)?;
        if text.is_empty() {
            return Err(LessonErrorKind::Blank);
        }
        let (text, at, without) = (text.to_owned(), self.at, None);
        let line = LessonLine {
            shell,
            text,
            at,
            without,
        };
        match self.current_stage() {
            Some(stage) => stage.actions.push(StageAction::Run(line)),
            None => self.current_commands()?.push(line),
        }
        Ok(())
    }

    /// Appends a `|` continuation line, such as part of a here-document, to the previous command.
    fn append_continuation_line(&mut self, rest: &str) -> Result<(), LessonErrorKind> {
        let continued = format!("\n{rest}");
        match self.current_stage().map(|stage| stage.actions.last_mut()) {
            Some(Some(StageAction::Run(line))) => line.text += &continued,
            Some(_) => return Err(LessonErrorKind::NoLine),
            None => {
                self.current_commands()?
                    .last_mut()
                    .ok_or(LessonErrorKind::NoLine)?
                    .text += &continued;
            }
        }
        Ok(())
    }

    /// Returns the command list of the current section or step.
    fn current_commands(&mut self) -> Result<&mut Vec<LessonLine>, LessonErrorKind> {
        Ok(match self.section {
            Section::Prelude => &mut self.lesson.prelude,
            Section::AnotherWay => &mut self.lesson.another_way,
            Section::WrongWay => &mut self.lesson.wrong_way,
            Section::Head | Section::Steps => self.step_commands()?,
        })
    }
}

/// Parses the name of a snapshot, which must be a plain `.db` file name without a directory.
fn parse_database_name(name: &str) -> Result<Database, LessonErrorKind> {
    let is_allowed = |ch: char| ch.is_ascii_alphanumeric() || "-_.".contains(ch);
    if !name.ends_with(".db") || !name.chars().all(is_allowed) {
        return Err(LessonErrorKind::DatabaseName);
    }
    Ok(Database {
        file: name.to_owned(),
        bytes: Vec::new(),
    })
}

/// Returns the first problem with a parsed step, such as a missing title, command or expectation.
fn find_step_error(step: &Step) -> Option<LessonErrorKind> {
    let question = step.question.as_ref();
    let choices = question.map_or(&[][..], |question| &question.choices);
    let conditional = choices.iter().filter(|choice| choice.holds.is_some());
    let conditional = conditional.count();
    let has_own_content = !step.lines.is_empty()
        || !step.says.is_empty()
        || question.is_some()
        || !step.shown.is_empty()
        || !step.highlights.is_empty()
        || step.dependencies != Dependencies::default();
    // A step with `expect reached` needs no commands, because it follows an earlier step's put.
    let follows_put = step
        .expects
        .iter()
        .any(|expect| matches!(expect, Expect::Reached(..)));
    let checks = [
        (step.title.en.is_empty(), LessonErrorKind::StepUntitled),
        (
            question.is_some() && choices.len() < 2,
            LessonErrorKind::FewAnswers,
        ),
        (
            conditional > 0 && conditional + 1 < choices.len() && choices[0].holds.is_none(),
            LessonErrorKind::Unheld,
        ),
        (
            step.stages.iter().any(|stage| stage.title.en.is_empty()),
            LessonErrorKind::StageUntitled,
        ),
        (
            !step.stages.is_empty() && has_own_content,
            LessonErrorKind::MixedStages,
        ),
        (
            step.lines.is_empty()
                && !step.only_asks()
                && !follows_put
                && !step.stages.iter().any(Stage::has_playback),
            LessonErrorKind::RunsNothing,
        ),
        (
            step.expects.is_empty()
                && !step.only_asks()
                && step.task.as_ref().is_none_or(|task| task.puzzle.is_none()),
            LessonErrorKind::ExpectsNothing,
        ),
    ];
    let mut first = checks.into_iter().filter(|(checks, _)| *checks);
    first.next().map(|(_, problem)| problem)
}
