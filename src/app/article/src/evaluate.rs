//! Collects a command's output from the session, and compares it with the article's.

use crate::{
    ArticleChecker, Outcome, OutputPlacement, PlannedCommand, SkipReason,
    access::Access,
    comments,
    compare::{CompareOptions, Comparison, compare_output},
    go_blocks::{compile_error, missing_setup_panic, real_go_rejects},
    requirements::{NEEDS_EXISTING_KEYS, requirement_from_diagnostic, requirement_from_notice},
};
use session::{Session, Status, view::LineKind};
use units::Micros;

/// The threshold for suspecting that the author counted revisions by hand. It applies when an
/// article's output is just a revision number: a difference from the simulated revision below this
/// limit is suspect.
pub(crate) const REVISION_MISCOUNT_LIMIT: i64 = 3;

/// The number of earlier commands whose output may be missing from a block that shows the output of several.
const MAX_COMMANDS_PER_OUTPUT: usize = 20;

/// The simulated time that a command gets in a trial.
const TRIAL_TIME: Micros = Micros::from_ms(200);

/// Returns the output in a shell's transcript, starting at the line `first_line`.
pub(crate) fn read_output(session: &Session, shell: &str, first_line: u64) -> Vec<String> {
    let lines = session.shell_lines_from(shell, first_line).into_iter();
    let output = lines.filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err));
    output
        .map(|line| line.text)
        .filter(|text| !goprogram::is_fragment_note(text))
        .collect()
}

/// Runs `step` as `line`, and compares its output with the article's. Returns `None` if it doesn't
/// exit at once.
pub(crate) fn try_command(
    mut session: Session,
    shell: &str,
    step: &PlannedCommand,
    line: &str,
) -> Option<Comparison> {
    let first_line = session.next_line_number(shell);
    let ticket = session.exec(shell, line, None).ok()?;
    session.advance(TRIAL_TIME);
    (session.exec_poll(&ticket).status == Status::Done)
        .then(|| step.compare(&read_output(&session, shell, first_line), false))
}

impl PlannedCommand {
    /// Whether the article shows text that may be the command's output.
    pub(crate) fn shows_output(&self) -> bool {
        self.printed.iter().any(|(_, row)| !row.trim().is_empty())
    }

    fn expected_rows(&self) -> Vec<&str> {
        self.printed.iter().map(|(_, row)| row.as_str()).collect()
    }

    /// Compares `output` with the article's. A command that is still running may have printed more.
    pub(crate) fn compare(&self, output: &[String], is_running: bool) -> Comparison {
        let actual: Vec<&str> = output.iter().map(String::as_str).collect();
        let variables = paste::referenced_variables(&self.command.line);
        let holds_revision = |name: &String| {
            name.to_lowercase()
                .split('_')
                .any(|part| part.starts_with("rev"))
        };
        let options = CompareOptions {
            bare_revisions: self.command.line.contains("revision")
                || variables.iter().any(holds_revision),
            ignore_dates: self.command.line.contains("date"),
            ignore_trailing_output: is_running,
            ignore_blank_lines: false,
        };
        let exact = compare_output(&self.expected_rows(), &actual, options);
        if exact.has_no_differences() {
            return exact;
        }
        // Authors and site generators drop and add blank lines.
        let options = CompareOptions {
            ignore_blank_lines: true,
            ..options
        };
        // A bare `>` stands for pressing Enter.
        let mut expected = self.expected_rows();
        expected
            .iter_mut()
            .filter(|row| row.trim() == ">")
            .for_each(|row| *row = "");
        let loose = compare_output(&expected, &actual, options);
        if loose.difference_count() < exact.difference_count() {
            loose
        } else {
            exact
        }
    }
}

impl ArticleChecker {
    /// Compares a command's output with the article's, and learns from it about the author's
    /// cluster.
    pub(super) fn evaluate_output(&mut self, outcome: &Outcome) {
        let (index, shell) = (outcome.step, &outcome.shell);
        let output = read_output(&self.session, shell, outcome.first_line);
        comments::drop_remarks_after_output(&mut self.article.steps[index], output.len());
        let mut comparison = self.best_comparison(outcome, &output);
        self.flag_miscounted_revision(index, &comparison);
        self.adapter.learn(&outcome.line, &mut comparison);

        let lines = self.session.shell_lines_from(shell, outcome.first_line);
        let mut diagnostics = lines
            .iter()
            .filter_map(|line| line.objection.as_ref())
            .peekable();
        let run = &mut self.runs[index];
        (run.output, run.comparison, run.done) = (output, comparison, true);
        run.rejected = diagnostics.peek().is_some();
        run.hint = self.session.hint(shell, outcome.first_line);
        let missing = self.session.missing_program(shell);
        self.runs[index].missing_requirement = diagnostics
            .find_map(|diagnostic| requirement_from_diagnostic(&diagnostic.0))
            .or_else(|| requirement_from_diagnostic(&missing?.clone().into()))
            .or_else(|| {
                lines
                    .iter()
                    .find_map(|line| requirement_from_notice(line.notice.as_deref()?))
            })
            .or_else(|| self.find_missing_requirement(index));
        if self.runs[index].missing_requirement.as_deref() == Some(NEEDS_EXISTING_KEYS)
            && self.article.watches_earlier_keys(index)
        {
            self.runs[index].missing_requirement = None;
            self.runs[index].skip_reason = Some(self.explain_unseen_events(index));
        }
        let go_file = self.article.steps[index].go_file.as_ref();
        let error = go_file.and_then(|file| compile_error(&file.name, &self.runs[index].output));
        match error.map(str::to_owned) {
            Some(error) if self.is_broken_go_program(index) => {
                self.runs[index].go_error = Some(error);
            }
            Some(error) => self.runs[index].skip_reason = Some(SkipReason::GoDoesNotCompile(error)),
            None => {
                let panic =
                    go_file.and_then(|file| missing_setup_panic(file, &self.runs[index].output));
                if let Some(panic) = panic.cloned() {
                    self.runs[index].skip_reason = Some(SkipReason::GoLacksSetup(panic));
                }
            }
        }
    }

    /// Whether a command runs a whole Go program that real Go would reject too.
    pub(super) fn is_broken_go_program(&self, index: usize) -> bool {
        self.article.steps[index]
            .go_file
            .as_ref()
            .is_some_and(|file| {
                let output = &self.runs[index].output;
                let blocks = self.article.blocks.iter().map(|(block, _)| block);
                compile_error(&file.name, output).is_some() && real_go_rejects(file, output, blocks)
            })
    }

    /// Compares each stretch of output that the article may mean, and returns the closest match.
    pub(super) fn best_comparison(&self, outcome: &Outcome, output: &[String]) -> Comparison {
        let step = &self.article.steps[outcome.step];
        let mut best = step.compare(output, outcome.is_running);
        let mut consider = |output: &[String]| {
            if !best.has_no_differences() {
                let other = step.compare(output, outcome.is_running);
                if other.matching_rows > 0 && other.difference_count() < best.difference_count() {
                    best = other;
                }
            }
        };
        // A repeated watch may show only the events since it was last shown, or since now.
        for shown in &self.runs[outcome.step].watch_offsets {
            consider(output.get(*shown..).unwrap_or_default());
        }
        // One block of output may belong to several commands.
        if step.shown == OutputPlacement::Apart {
            let earlier = self.article.steps[..outcome.step].iter().rev();
            let count = earlier
                .take_while(|other| {
                    other.block == step.block && other.shown != OutputPlacement::Apart
                })
                .count();
            let runs = self.runs[outcome.step - count..outcome.step].iter();
            let all: Vec<String> = runs
                .flat_map(|run| &run.output)
                .chain(output)
                .cloned()
                .collect();
            consider(&all);
            consider(
                &all[all
                    .len()
                    .saturating_sub(step.printed.len().max(output.len()))..],
            );
            consider(&self.output_without_omitted_writes(outcome.step, count, output));
        }
        best
    }

    /// Joins the output of a command and the `count` before it. Leaves out the output of each write that the
    /// article does not show, as authors often do with `OK`.
    fn output_without_omitted_writes(
        &self,
        index: usize,
        count: usize,
        output: &[String],
    ) -> Vec<String> {
        let first = index - count.min(MAX_COMMANDS_PER_OUTPUT);
        let mut parts: Vec<&[String]> = self.runs[first..index]
            .iter()
            .map(|run| &run.output[..])
            .collect();
        parts.push(output);
        let differences = |parts: &[&[String]]| {
            self.article.steps[index]
                .compare(&parts.concat(), false)
                .difference_count()
        };
        let steps = &self.article.steps[first..index];
        let is_write = |at: &usize| {
            Access::of(&steps[*at], &[])
                .writes
                .iter()
                .any(|resource| !resource.is_input())
        };
        let writes: Vec<usize> = (0..steps.len()).filter(is_write).collect();
        writes.iter().for_each(|at| parts[*at] = &[]);
        let mut fewest = differences(&parts);
        for at in writes {
            parts[at] = &self.runs[first + at].output;
            match differences(&parts) {
                count if count < fewest => fewest = count,
                _ => parts[at] = &[],
            }
        }
        parts.concat()
    }

    /// A large revision offset means that the author's cluster had earlier writes. A small one
    /// suggests that the author counted by hand.
    fn flag_miscounted_revision(&mut self, index: usize, comparison: &Comparison) {
        let expected = self.article.steps[index].expected_rows();
        if let Some(revision) = comparison.revision_if_sole_output(&expected) {
            let mut limit = self.session.cluster().revision.cast_signed() - 1;
            if !self.article.prose_mentions_revision(revision) {
                limit = limit.min(REVISION_MISCOUNT_LIMIT);
            }
            self.adapter.author.flag_suspect_offset(comparison, limit);
        }
    }
}
