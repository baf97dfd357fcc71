//! What a web page with runnable blocks needs from an [`Article`]. The page sends all of its blocks,
//! so that they mean the same as they do to the checker.

use std::ops::Range;

use crate::{
    Adapter, Advice, Article, Block, BlockKind, OutputPlacement, SpanKind, options::BlockOptions,
};

/// The parts of an article that belong to one block.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BlockOutline {
    /// The indexes of the block's commands in [`Article::steps`].
    pub steps: Range<usize>,
    /// The rows of sample output, each range with the index of its command.
    pub samples: Vec<(usize, Range<usize>)>,
    /// The next code block, if it holds only this block's sample output.
    pub output_block: Option<usize>,
    /// For a Go program, the later block whose `go run` starts it.
    pub started_by: Option<usize>,
    pub needs_go: bool,
    /// The lines that could be commands, but do not run.
    pub skipped: Vec<String>,
    pub problems: Vec<Advice>,
}

/// The names and values of a runnable block's attributes.
pub type Attributes = Vec<(String, String)>;

impl Article {
    /// Parses the blocks of a page. Those without attributes do not run, but can be sample output.
    /// Row numbers must increase throughout the page.
    pub fn from_page(page: Vec<(Block, Option<Attributes>)>, on_control_plane: bool) -> Self {
        let (mut blocks, mut all_options) = (Vec::new(), Vec::new());
        for (block, attributes) in page {
            let mut options = BlockOptions::parse(&block);
            options.is_chosen = true;
            options.is_off |= attributes.is_none();
            if options.row.is_none() {
                for (name, value) in attributes.iter().flatten() {
                    options.set(name, value);
                }
            }
            blocks.push(block);
            all_options.push(options);
        }
        Self::from_blocks(&blocks, &all_options, on_control_plane)
    }

    /// Describes the block with this index. The outline is empty if there is no such block.
    pub fn outline(&self, index: usize) -> BlockOutline {
        let Some((block, spans)) = self.blocks.get(index) else {
            return BlockOutline::default();
        };
        let count_before = |end: usize| self.steps.iter().filter(|step| step.block < end).count();
        let steps = count_before(index)..count_before(index + 1);
        let samples = spans.iter().filter_map(|span| match span.what {
            SpanKind::Output(step) if self.steps[step].shown == OutputPlacement::Beneath => {
                Some((step, span.from..span.from + span.count))
            }
            _ => None,
        });
        let mut later = self.blocks.iter().enumerate().skip(index + 1);
        let next_code = later.find(|(_, (block, _))| matches!(block.kind, BlockKind::Code(_)));
        let output_block = next_code.filter(|(_, (_, spans))| {
            matches!(spans[..], [span] if matches!(span.what, SpanKind::Output(step)
                if steps.contains(&step) && self.labeled_outputs.contains(&step)))
        });
        let go_files = || {
            let steps = self.steps.iter().enumerate();
            steps.filter_map(|(index, step)| Some((index, step.go_file.as_ref()?)))
        };
        let is_inside = |line: usize| block.rows.iter().any(|row| row.0 == line);
        let skipped = self.skipped_lines().iter().filter(|row| is_inside(row.0));
        let problems = self.advice.iter().filter(|(line, _)| is_inside(*line));
        BlockOutline {
            samples: samples.collect(),
            output_block: output_block.map(|(at, _)| at),
            started_by: go_files()
                .find(|(step, file)| file.block == index && !steps.contains(step))
                .map(|(step, _)| self.steps[step].block),
            needs_go: go_files().any(|(step, _)| steps.contains(&step)),
            skipped: skipped.map(|row| row.1.trim().to_owned()).collect(),
            problems: problems.map(|(_, advice)| advice.clone()).collect(),
            steps,
        }
    }

    /// Whether the command with this index comes from a block's `run` option.
    pub fn is_hidden(&self, step: usize) -> bool {
        self.steps.get(step).is_some_and(|step| step.is_hidden)
    }

    /// If the command with this index is a watch that the author stopped with `^C`, returns the number of events
    /// that it had printed.
    pub fn events_before_interrupt(&self, step: usize) -> Option<usize> {
        let step = self.steps.get(step).filter(|step| step.is_stopped_watch)?;
        let rows = step.printed.iter().map(|(_, row)| row.trim());
        Some(
            rows.filter(|row| ["PUT", "DELETE"].contains(row) || row.starts_with("{\"Header\""))
                .count(),
        )
    }

    /// Returns the Go source that the command with this index runs, as the article shows it.
    pub fn go_source(&self, step: usize) -> Option<&str> {
        Some(&self.steps.get(step)?.go_file.as_ref()?.source)
    }
}

impl Adapter {
    /// Returns the ID of each simulated lease that stands for one of the author's, and the author's ID.
    pub fn lease_aliases(&self) -> Vec<(u64, u64)> {
        let pairs = self
            .author
            .id_pairs()
            .filter(|(_, ours)| self.knows_lease(*ours));
        pairs.map(|(theirs, ours)| (ours, theirs)).collect()
    }
}

/// Sends the output of the first background job in `line` to the file `path`, so that it does not mix
/// with the output of later commands. Returns `None` if there is no job, or if it has a redirection.
pub fn redirect_job(line: &str, path: &str) -> Option<String> {
    let bytes = paste::strip_comment(line).as_bytes();
    let (mut quote, mut depth, mut is_escaped) = (None, 0_i32, false);
    for (at, byte) in bytes.iter().enumerate() {
        match (quote, byte) {
            _ if std::mem::take(&mut is_escaped) => {}
            (None | Some(b'"'), b'\\') => is_escaped = true,
            (None, b'"' | b'\'') => quote = Some(*byte),
            (Some(open), _) if open == *byte => quote = None,
            (None, b'(') => depth += 1,
            (None, b')') => depth -= 1,
            (None, b'>' | b'<') if depth == 0 => return None,
            (None, b'&') if depth == 0 => {
                let is_operator = |byte: Option<&u8>| matches!(byte, Some(b'&' | b'>' | b'|'));
                if !is_operator(bytes.get(at + 1)) && !is_operator(bytes[..at].last()) {
                    return Some(format!("{} >>{path} 2>&1 {}", &line[..at], &line[at..]));
                }
            }
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests;
