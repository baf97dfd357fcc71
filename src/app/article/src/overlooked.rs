//! Finds lines that look like etcdctl commands but weren't parsed as commands, so that the user
//! isn't told that an article passed when parts of it never ran.

use std::collections::BTreeSet;

use super::{
    access::{find_calls, unquote},
    options::BlockOptions,
    plan::{Article, BlockSpan, SpanKind},
    text::{Block, BlockKind, Row, whole_line_of_inline_code},
};
use units::Release;

/// The languages of code blocks that may hold arbitrary text, where a single mention of a command
/// may just be prose.
const PLAIN_TEXT_LANGUAGES: &str = " text txt plain plaintext output none nohighlight ";

/// Returns the line number of the first line in a block that looks like a command. In a plain text
/// block, a sole command-like line counts only if it is the block's first line.
pub(super) fn first_command_like_line(block: &Block) -> Option<usize> {
    let help = help_lines(block);
    let found =
        (block.rows.iter()).filter(|(line, row)| looks_like_command(row) && !help.contains(line));
    let found: Vec<usize> = found.map(|(line, _)| *line).collect();
    let first = found.first().copied()?;
    let is_plain_text = matches!(&block.kind, BlockKind::Code(text) if PLAIN_TEXT_LANGUAGES.contains(&format!(" {text} ")));
    let starts_block = block.rows.first().is_some_and(|row| row.0 == first);
    (!is_plain_text || starts_block || found.len() > 1).then_some(first)
}

/// Returns the numbers of a code block's lines that belong to a program's help.
fn help_lines(block: &Block) -> BTreeSet<usize> {
    if !matches!(block.kind, BlockKind::Code(_)) {
        return BTreeSet::new();
    }
    let indexes = paste::find_help_lines(&block.text()).into_iter();
    indexes
        .filter_map(|index| Some(block.rows.get(index)?.0))
        .collect()
}

/// Returns the number of the first prose line that looks like a typed etcdctl command, as a list of
/// at most one element.
pub(super) fn find_command_in_prose(blocks: &[(Block, Vec<BlockSpan>)]) -> Vec<usize> {
    let texts = blocks
        .iter()
        .filter(|block| block.0.kind == BlockKind::Text);
    let rows = texts.flat_map(|texts| &texts.0.rows);
    let is_command = |row: &&Row| is_typed_command(&row.1);
    rows.into_iter()
        .find(is_command)
        .map(|row| row.0)
        .into_iter()
        .collect()
}

impl Article {
    /// Returns the rows that are not part of a command that runs, each with whether it is in a code block.
    fn rows_without_commands(&self) -> impl Iterator<Item = (&Row, bool)> {
        let blocks = self
            .blocks
            .iter()
            .filter(|(block, _)| !BlockOptions::parse(block).is_off);
        blocks.flat_map(|(block, spans)| {
            let spans = spans
                .iter()
                .filter(|span| !matches!(span.what, SpanKind::Command(_)));
            let rows = spans.flat_map(|span| block.rows.iter().skip(span.from).take(span.count));
            let help = help_lines(block);
            let rows = rows.filter(move |(line, _)| !help.contains(line));
            rows.map(|row| (row, matches!(block.kind, BlockKind::Code(_))))
        })
    }

    /// Returns the lines that look like etcd commands and are not among the steps, such as usage lines and
    /// commands in comments, YAML or inline code. A sentence that only names a command is not counted.
    pub fn unrun_etcd_lines(&self) -> Vec<&Row> {
        let is_unrun = |((_, row), is_code): &(&Row, bool)| {
            (looks_like_etcd_command(row)
                && !paste::is_diagram(row)
                && (*is_code || is_typed_command(row)))
                || (!is_code && self.find_inline_command(row, Release::default()).is_some())
        };
        self.rows_without_commands()
            .filter(is_unrun)
            .map(|(row, _)| row)
            .collect()
    }

    /// Returns the rows with an etcdctl command that the author may have run, but that no step repeats.
    pub(super) fn mentioned_commands(&self) -> Vec<Row> {
        let describe = |line: &str| {
            let call = find_calls(line).into_iter().next()?;
            let operands = call.operands.iter().map(|word| unquote(word).to_owned());
            Some((call.path, operands.collect::<Vec<_>>()))
        };
        let lines = self
            .steps
            .iter()
            .flat_map(|step| std::iter::once(&step.command.line).chain(&step.meanwhile));
        let run: BTreeSet<_> = lines.filter_map(|line| describe(line)).collect();
        // Prose may leave out the last arguments.
        let is_run = |command: &str| {
            describe(command).is_some_and(|call| {
                let next = run.range(&call..).next();
                next.is_some_and(|(path, operands)| {
                    *path == call.0 && operands.starts_with(&call.1)
                })
            })
        };
        let mut mentions = Vec::new();
        for ((line, row), is_code) in self.rows_without_commands() {
            let named = row.find("etcdctl ").map(|at| &row[at..]);
            let named = named.and_then(|command| command.split(['`', '，', '。']).next());
            let spans = row.split('`').skip(1).step_by(2).filter(|_| !is_code);
            let commands = named
                .map(str::to_owned)
                .into_iter()
                .chain(spans.filter_map(write_in_inline_code));
            let commands = commands.filter(|command| {
                !paste::is_usage_synopsis(command) && !command.contains('<') && !is_run(command)
            });
            mentions.extend(commands.map(|command| (*line, command)));
        }
        mentions
    }
}

/// Returns the etcdctl command for code such as `put a 1`, or `e put a 1` with the author's alias.
fn write_in_inline_code(code: &str) -> Option<String> {
    let words: Vec<&str> = code.split_whitespace().collect();
    let start = words
        .iter()
        .take(2)
        .position(|word| ["put", "del"].contains(word))?;
    Some(format!("etcdctl {}", words[start..].join(" ")))
}

/// Whether a line of prose is only a command.
fn is_typed_command(row: &str) -> bool {
    let row = whole_line_of_inline_code(row).unwrap_or(row);
    let after_prompt = row.split_once("$ ").or_else(|| row.split_once("# "));
    let after_prompt = after_prompt.filter(|(prompt, _)| prompt.contains('@'));
    let text = after_prompt.map_or(row, |(_, command)| command);
    let text = text.trim_start_matches(['$', '#', ' ', '.', '/']);
    let is_sentence = row.trim_end().ends_with(['.', ',', ':', '。', '，', '：']);
    text.starts_with("etcdctl ") && looks_like_command(row) && !is_sentence
}

/// Whether a line looks like an etcd command, and is neither YAML nor a usage synopsis.
fn looks_like_command(row: &str) -> bool {
    let words: Vec<&str> = row.split_whitespace().collect();
    // Commands in YAML list items and values are meant for other programs to run.
    let is_yaml = words
        .first()
        .is_some_and(|word| *word == "-" || word.ends_with(':'));
    let usage = row
        .find("etcdctl")
        .is_some_and(|offset| paste::is_usage_synopsis(&row[offset..]));
    !is_yaml && !usage && looks_like_etcd_command(row)
}

/// Whether a line contains `etcdctl` or `etcdutl`, followed by a subcommand or a flag.
pub(super) fn looks_like_etcd_command(row: &str) -> bool {
    let words: Vec<&str> = row.split_whitespace().collect();
    let is_etcd_tool = |word: &str| {
        let name = word
            .rsplit(['/', '$', '#', '%', '>', '"', '\'', '('])
            .next()
            .unwrap_or_default();
        ["etcdctl", "etcdutl"].contains(&name)
    };
    let is_subcommand_or_flag =
        |word: &str| word.starts_with("--") || ctl::command_names().any(|verb| verb == word);
    words
        .windows(2)
        .any(|word| is_etcd_tool(word[0]) && is_subcommand_or_flag(word[1]))
}
