//! Decides whether a comment below a command shows the command's output or explains something.
//!
//! A comment that mostly matches the real output always counts as output. A wrong one counts only
//! if its block uses comments for output, and it does not look like an explanation.

use super::{
    doctor::{Doctor, Run},
    plan::{PlannedCommand, Shown},
    text::Row,
};

/// Prefixes that declare a comment to be output, in lowercase.
const OUTPUT_MARKERS: [&str; 7] = ["=>", "->", "→", "output:", "prints:", "输出：", "输出:"];

/// What authors write to say that a command prints nothing.
const NO_OUTPUT: [&str; 4] = ["nothing", "empty", "none", "no output"];

/// How a comment below a command is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CommentStyle {
    /// It starts with a marker such as `=>` or `Output:`.
    pub marked: bool,
    /// A command follows directly, so the comment may describe that command instead.
    pub above_command: bool,
}

/// Returns the text of a comment line, and whether it starts with an output marker.
pub(super) fn parse(line: &str) -> Option<(&str, bool)> {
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

/// Returns the output in a marked comment at the end of a command: `etcdctl del a # => 1`.
pub(super) fn inline_output(line: &str) -> Option<&str> {
    let is_unquoted = |at: usize| {
        let is_closed = |quote| line[..at].matches(quote).count().is_multiple_of(2);
        is_closed('\'') && is_closed('"')
    };
    let mut starts = line.match_indices(" #").map(|(at, _)| at);
    let (text, marked) = parse(&line[starts.find(|at| is_unquoted(*at))?..])?;
    marked.then_some(text)
}

/// Drops the last lines of a comment if they follow the output and describe the next command.
pub(super) fn drop_caption(step: &mut PlannedCommand, output_lines: usize) {
    let extra = step.printed.get(output_lines..).unwrap_or_default();
    let is_caption = |(_, line): &Row| line.starts_with(char::is_alphabetic) && line.contains(' ');
    if step.shown == Shown::Remark && step.comment.above_command && extra.iter().all(is_caption) {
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
fn looks_like_output(step: &PlannedCommand, run: &Run) -> bool {
    let comment: Vec<&str> = step.printed.iter().map(|(_, line)| line.trim()).collect();
    let Some(first) = comment.first() else {
        return false;
    };
    let explains = comment.iter().any(|line| is_sentence(line));
    if run.rows.is_empty() {
        // `get` prints the key first.
        let is_key = run
            .typed
            .split_whitespace()
            .skip(2)
            .any(|word| word == *first);
        let says_empty = NO_OUTPUT
            .iter()
            .any(|phrase| first.eq_ignore_ascii_case(phrase));
        return is_key || (step.comment.marked && !explains && !says_empty);
    }
    let mut pairs = comment.iter().zip(&run.rows);
    let same_shape = comment.len() == run.rows.len() && pairs.all(|(a, b)| has_same_shape(a, b));
    let stands_alone = step.comment.marked || !step.comment.above_command;
    run.compared.same > 0 || same_shape || (stands_alone && !explains)
}

impl Doctor {
    /// Whether the comment below a command that has run is compared with its output.
    pub(super) fn comment_is_output(&self, step: &PlannedCommand, run: &Run) -> bool {
        if run.compared.is_alike() || run.compared.same > step.printed.len() / 2 {
            return true;
        }
        let has_output_comment = |(other, run): (&PlannedCommand, &Run)| {
            let matches = run.compared.is_alike() && run.compared.same > 0;
            other.block == step.block
                && other.shown == Shown::Remark
                && (other.comment.marked || matches)
        };
        let mut steps = self.article.steps.iter().zip(&self.runs);
        looks_like_output(step, run) && steps.any(has_output_comment)
    }
}
