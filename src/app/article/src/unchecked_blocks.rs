//! Finds the code blocks of which nothing was run or compared, and says why.

use std::ops::RangeInclusive;

use crate::{
    ArticleChecker, Block, BlockKind, BlockSpan, SpanKind, options::BlockOptions,
    plan::may_contain_commands, preconditions::parse_key_listing,
};
use units::sentences;

sentences! {
    /// Why a whole code block was not checked. Completes "not checked, because …".
    #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum UncheckedReason;

    TurnedOff "an option turns it off", "有选项关闭了它";
    Language(name: String) "it is labeled as {name}, and has no command or program that can run", "它被标记为 {name}，其中没有可以运行的命令或程序";
    Diagram "it looks like a diagram", "它看起来是一张示意图";
    Help "it is a program's help", "它是程序的帮助信息";
    NoCommand "it has no command that runs here, and is not the output of one", "其中没有能在这里运行的命令，它也不是命令的输出";
}

impl ArticleChecker {
    /// Returns the zero-based lines of each code block that was neither run nor taken as a command's
    /// output, input or source file.
    pub fn unchecked_blocks(&self) -> Vec<(RangeInclusive<usize>, UncheckedReason)> {
        let describe = |(index, (block, spans)): (usize, &(Block, Vec<BlockSpan>))| {
            let BlockKind::Code(language) = &block.kind else {
                return None;
            };
            let first = block.rows.iter().find(|(_, row)| !row.trim().is_empty())?;
            let lines = first.0..=block.rows.last()?.0;
            let mut files = self
                .article
                .steps
                .iter()
                .filter_map(|step| step.go_file.as_ref());
            if spans.iter().any(|span| span.what != SpanKind::Aside)
                || files.any(|file| file.block == index)
                || parse_key_listing(block).is_some()
            {
                return None;
            }
            let reason = match () {
                () if BlockOptions::parse(block).is_off => UncheckedReason::TurnedOff,
                () if !may_contain_commands(block) => UncheckedReason::Language(language.clone()),
                () if paste::is_diagram(&block.text()) => UncheckedReason::Diagram,
                () if !paste::find_help_lines(&block.text()).is_empty() => UncheckedReason::Help,
                () => UncheckedReason::NoCommand,
            };
            Some((lines, reason))
        };
        let blocks = self.article.blocks.iter().enumerate();
        blocks.filter_map(describe).collect()
    }
}
