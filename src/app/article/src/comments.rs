//! Decides whether a comment below a command shows the command's output or explains something.
//!
//! A comment that mostly matches the real output always counts as output. A comment that doesn't
//! match counts if it has the form of the command's output, or if the article shows output in
//! comments and this one doesn't read like an explanation.

use super::{
    checker::{ArticleChecker, CommandRun},
    output_forms::{has_form_of_output, is_lease_message, is_number},
    plan::{OutputPlacement, PlannedCommand},
    text::{Row, nonblank_rows},
};

/// Prefixes that declare a comment to be output, in lowercase.
const OUTPUT_MARKERS: [&str; 7] = ["=>", "->", "→", "output:", "prints:", "输出：", "输出:"];

/// Phrases that authors use to say that a command prints nothing.
const NO_OUTPUT: [&str; 4] = ["nothing", "empty", "none", "no output"];

/// The form of a comment that follows a command, used to decide whether the comment shows the
/// command's output.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CommentStyle {
    /// Whether the comment starts with an output marker such as `=>` or `Output:`.
    pub marked: bool,
    /// Whether another command follows directly, so that the comment may describe that command
    /// instead.
    pub above_command: bool,
}

/// Returns the text of a `#` or `//` comment line and whether it starts with an output marker, or
/// `None` if the line is not a comment.
pub(super) fn parse_comment(line: &str) -> Option<(&str, bool)> {
    let line = line.trim_start();
    let text = line.strip_prefix("//").or_else(|| line.strip_prefix('#'))?;
    let text = text.trim_start();
    let after_marker = OUTPUT_MARKERS.iter().find_map(|marker| {
        let (start, rest) = text.split_at_checked(marker.len())?;
        start.eq_ignore_ascii_case(marker).then_some(rest)
    });
    Some(match after_marker {
        Some(rest) => (rest.trim_start(), true),
        None => (text.trim_start_matches(['>', '=', ' ']), false),
    })
}

/// Returns the comment at the end of a command line, and whether it starts with an output marker.
fn trailing_comment(line: &str) -> Option<(&str, bool)> {
    parse_comment(&line[paste::strip_comment(line).len()..])
}

/// Returns the output in a comment at the end of a command line, as in `etcdctl del a # => 1`, and
/// whether it has an output marker. `earlier` holds the commands before this one.
pub(super) fn inline_output<'a>(
    line: &'a str,
    earlier: &[PlannedCommand],
) -> Option<(&'a str, bool)> {
    let (text, marked) = trailing_comment(line)?;
    // After other commands too, a number counts the steps or the revisions.
    let is_numbered = |step: &PlannedCommand| {
        !step.text.contains(" del ")
            && trailing_comment(&step.text).is_some_and(|(text, marked)| !marked && is_number(text))
    };
    let is_count = || {
        line.contains(" del ")
            && is_number(text)
            && !earlier.is_empty()
            && !earlier.iter().any(is_numbered)
    };
    (marked || is_lease_message(text) || is_count()).then_some((text, marked))
}

/// Removes the extra lines from output that an article shows as a comment, if those lines come
/// after the real output and seem to be remarks.
pub(super) fn drop_remarks_after_output(step: &mut PlannedCommand, output_lines: usize) {
    let extra = step.printed.get(output_lines..).unwrap_or_default();
    let is_caption = |(_, line): &Row| line.starts_with(char::is_alphabetic) && line.contains(' ');
    if step.shown == OutputPlacement::Remark
        && (step.comment.above_command || output_lines > 0)
        && extra.iter().all(is_caption)
    {
        step.printed.truncate(output_lines);
    }
}

fn is_sentence(line: &str) -> bool {
    let has_words = line.split_whitespace().count() > 2 && !line.starts_with(['E', '{', '|']);
    has_words || !line.is_ascii() || line.starts_with('(')
}

/// Whether two lines could be the same kind of output, such as two counts or two one-word values.
fn has_same_shape(comment: &str, output: &str) -> bool {
    let shape = |line: &str| {
        (
            line.split_whitespace().count(),
            line.is_ascii(),
            line.contains(char::is_lowercase),
            line.contains(char::is_alphabetic),
        )
    };
    shape(comment) == shape(output)
}

/// Whether a comment that differs from the real output was meant as output.
fn looks_like_output(step: &PlannedCommand, run: &CommandRun) -> bool {
    let comment: Vec<&str> = step.printed.iter().map(|(_, line)| line.trim()).collect();
    let Some(first) = comment.first() else {
        return false;
    };
    let explains = comment.iter().any(|line| is_sentence(line));
    if run.output.is_empty() {
        // `get` prints the key first.
        let is_key = run
            .command_line
            .split_whitespace()
            .skip(2)
            .any(|word| word == *first);
        let says_empty = NO_OUTPUT
            .iter()
            .any(|phrase| first.eq_ignore_ascii_case(phrase));
        return is_key || (step.comment.marked && !explains && !says_empty);
    }
    let mut pairs = comment.iter().zip(&run.output);
    let same_shape = comment.len() == run.output.len() && pairs.all(|(a, b)| has_same_shape(a, b));
    let stands_alone = step.comment.marked || !step.comment.above_command;
    run.comparison.matching_rows > 0 || same_shape || (stands_alone && !explains)
}

impl ArticleChecker {
    /// Whether the comment below a finished command should be treated as its expected output.
    pub(super) fn comment_is_output(&self, step: &PlannedCommand, run: &CommandRun) -> bool {
        let shown = nonblank_rows(step.printed.iter().map(|(_, row)| row));
        let actual = nonblank_rows(
            run.output
                .iter()
                .filter(|row| !row.starts_with(r#"{"level":"#)),
        );
        // `# 12` below `get bus` is a right remark, although etcd prints the key too.
        if !step.comment.marked
            && actual.len() == 2
            && shown == actual[1..]
            && step.command.line.contains("get ")
        {
            return false;
        }
        if run.comparison.has_no_differences()
            || run.comparison.matching_rows > step.printed.len() / 2
        {
            return true;
        }
        // A block that starts with `# 1` numbers its commands.
        let first_row = self.article.blocks[step.block].0.rows.first();
        let is_numbered = first_row
            .and_then(|(_, row)| parse_comment(row))
            .is_some_and(|(text, _)| is_number(text));
        if is_numbered && step.comment.above_command {
            return false;
        }
        if has_form_of_output(&step.command.line, &shown, &actual)
            || self.is_other_value(step, &shown, &actual)
        {
            return true;
        }
        let has_output_comment = |(other, run): &(&PlannedCommand, &CommandRun)| {
            let matches = run.comparison.has_no_differences() && run.comparison.matching_rows > 0;
            other.shown == OutputPlacement::Remark && (other.comment.marked || matches)
        };
        let mut examples = self
            .article
            .steps
            .iter()
            .zip(&self.runs)
            .filter(has_output_comment);
        // Another block says less about this comment than its own block does.
        let is_value =
            step.command.line.contains("--print-value-only") && !step.comment.above_command;
        let is_likely =
            shown.len() == actual.len() && (run.comparison.matching_rows > 0 || is_value);
        looks_like_output(step, run)
            && examples.any(|(other, _)| is_likely || other.block == step.block)
    }

    /// Whether a comment below `get --print-value-only` is one of the values that the article writes.
    fn is_other_value(&self, step: &PlannedCommand, shown: &[&str], actual: &[&str]) -> bool {
        let is_value = |shown: &&str| self.article.writes(shown);
        step.command.line.contains("--print-value-only")
            && shown.len() == actual.len()
            && shown.iter().all(is_value)
    }
}
