//! Recognizes lines that show a command's syntax, such as `etcdctl del <key>`.
//!
//! The author never ran such a line, so it can't explain a later difference. A step that the reader has to
//! complete, such as `etcdctl put color <your color>`, can.

use crate::{
    Article, BlockKind, OutputPlacement, PlannedCommand,
    access::{find_calls, unquote},
    adapter::assigned_variables,
};
use paste::EtcdctlCall;

/// The words that make up the names of etcdctl's arguments.
const ARGUMENT_WORDS: &str = "key keys value val prefix range start end name id lease leaseid ttl seconds rev \
    revision user username password role rolename member memberid keyname \
    键 值 键名 键值 前缀 秒数 版本号 用户名 角色名 租约id";

/// The words by which prose announces a command's syntax.
const SYNTAX_WORDS: [&str; 9] = [
    "syntax",
    "usage",
    "synopsis",
    "general form",
    "the form",
    "语法",
    "用法",
    "格式",
    "形式",
];

/// The maximum number of steps from a usage line to its example.
const MAX_STEPS_TO_EXAMPLE: usize = 3;

/// Whether a word only names an argument, as `key`, `<lease-id>` and `RANGE_END` do.
pub(crate) fn is_argument_name(word: &str) -> bool {
    let name = word
        .trim_matches(|ch: char| "<>[]{}$\"'".contains(ch))
        .to_lowercase();
    let is_listed = |part: &str| {
        ARGUMENT_WORDS
            .split_whitespace()
            .any(|listed| listed == part)
    };
    name.split(['_', '-', ' ']).all(is_listed)
}

fn is_bracketed(word: &str) -> bool {
    let word = unquote(word);
    word.starts_with('<') && word.ends_with('>') && word.matches('<').count() == 1
}

fn sole_call(step: &PlannedCommand) -> Option<EtcdctlCall> {
    let mut calls = find_calls(paste::strip_comment(&step.command.line));
    calls.pop().filter(|_| calls.is_empty())
}

impl Article {
    /// Returns the indexes of the usage lines among the steps, each with its first placeholder.
    pub(super) fn find_usage_lines(&self) -> Vec<(usize, String)> {
        let steps = 0..self.steps.len();
        steps
            .filter_map(|index| Some((index, self.usage_placeholder(index)?)))
            .collect()
    }

    fn usage_placeholder(&self, index: usize) -> Option<String> {
        let step = &self.steps[index];
        let has_output = self.labeled_outputs.contains(&index)
            || (step.shows_output() && step.shown == OutputPlacement::Beneath);
        let call =
            sole_call(step).filter(|call| !has_output && self.has_only_placeholders(call))?;
        let first = call.operands.first()?;
        let is_any_key = ["put", "del"].contains(&call.path) && is_argument_name(first);
        let grants_lease = |step: &PlannedCommand| step.command.line.contains("grant");
        let has_no_lease = call.path.starts_with("lease ")
            && call.path != "lease grant"
            && !self.steps[..index].iter().any(grants_lease);
        (is_any_key
            || has_no_lease
            || self.has_example(index, &call)
            || self.announces_syntax(step))
        .then(|| first.clone())
    }

    fn has_only_placeholders(&self, call: &EtcdctlCall) -> bool {
        // `KEY` and `$KEY` are real if an output shows the one, or a command sets the other.
        let is_used = |word: &str| {
            let name = word.trim_matches(|ch: char| "{}$\"'".contains(ch));
            self.steps.iter().any(|step| {
                let line = &step.command.line;
                step.printed.iter().any(|(_, row)| row.trim() == name)
                    || assigned_variables(line).any(|assigned| assigned == name)
                    || (word.contains('$') && line.split([' ', ';']).any(|part| part == name))
            })
        };
        let is_placeholder = |word: &String| {
            let stands_out = word.contains(['$', '{', '[']) || !word.contains(char::is_lowercase);
            is_bracketed(word) || (stands_out && is_argument_name(word) && !is_used(word))
        };
        call.operands
            .first()
            .is_some_and(|first| is_bracketed(first))
            || (!call.operands.is_empty() && call.operands.iter().all(is_placeholder))
    }

    /// Whether the same command soon follows with real arguments.
    fn has_example(&self, index: usize, usage: &EtcdctlCall) -> bool {
        let later = self.steps[index + 1..].iter().filter_map(sole_call);
        let later = later.take(MAX_STEPS_TO_EXAMPLE * 4);
        let mut concrete = later
            .filter(|call| !self.has_only_placeholders(call))
            .take(MAX_STEPS_TO_EXAMPLE);
        // A command after another grant is about another lease.
        let example = concrete.find(|call| call.path == usage.path || call.path == "lease grant");
        example.is_some_and(|call| call.path == usage.path)
    }

    /// Whether the text before a command's block, or a comment above the command, calls it syntax.
    fn announces_syntax(&self, step: &PlannedCommand) -> bool {
        let before = self.blocks[..step.block].last().map(|(block, _)| block);
        let lead_in = before
            .filter(|block| !matches!(block.kind, BlockKind::Code(_)))
            .and_then(|block| block.rows.last());
        let above = self.blocks[step.block]
            .0
            .rows
            .iter()
            .find(|(line, row)| line + 1 == step.line && !row.contains("etcdctl"));
        lead_in.into_iter().chain(above).any(|(_, row)| {
            let row = row.to_lowercase();
            SYNTAX_WORDS.iter().any(|word| row.contains(word))
        })
    }
}
