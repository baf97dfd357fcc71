//! Finds the commands that an article says, in a comment or in prose, to run in another terminal
//! while a blocking command such as `watch` runs.

use super::{
    access::{Access, Keys},
    plan::{Article, PlannedCommand},
    text::BlockKind,
};
use paste::{Command, PieceKind};

/// The number of blocks before and after a command whose prose is searched for concurrent commands.
const NEARBY_BLOCKS: usize = 2;

/// Extracts the etcdctl command from a comment such as `# in another terminal: etcdctl put a 1`.
pub(super) fn command_in_comment(row: &str) -> Option<Command> {
    let row = row.trim();
    let comment = row.strip_prefix('#').or_else(|| row.strip_prefix("//"))?;
    let command = &comment[comment.find("etcdctl ")?..];
    parse_first_command(command.trim_end_matches([')', '）', '`', '。']))
}

fn parse_first_command(text: &str) -> Option<Command> {
    let pieces = paste::parse_code_block(text, false);
    pieces.into_iter().find_map(|piece| match piece.part {
        PieceKind::Command(command) => Some(command),
        PieceKind::Output | PieceKind::Aside => None,
    })
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split([' ', '\n', '"', '\'', ':'])
        .filter(|word| !word.is_empty())
}

/// Whether a command in `steps` that may write mentions the key that `reader` gets, or a line of its
/// expected output.
fn any_command_mentions_output(steps: &[PlannedCommand], reader: &PlannedCommand) -> bool {
    let mut arguments = words(&reader.command.line)
        .skip_while(|word| !["get", "key"].contains(word))
        .skip(1);
    let key = arguments.find(|word| !word.starts_with('-') && !["json", "fields"].contains(word));
    let rows = reader.printed.iter().map(|(_, row)| row.trim());
    let rows: Vec<&str> = rows
        .filter(|row| !["", "PUT", "DELETE", "{", "}"].contains(row))
        .collect();
    let only_reads = |line: &str| {
        [" get ", " watch ", "/kv/range"]
            .iter()
            .any(|verb| line.contains(verb))
            && !line.contains("put")
    };
    let mut writes = steps
        .iter()
        .map(|step| &step.command.line)
        .filter(|line| !only_reads(line));
    writes.any(|line| {
        rows.iter().any(|row| line.contains(row))
            || key.is_some_and(|key| words(line).any(|word| word.starts_with(key)))
    })
}

impl Article {
    /// Whether the article appears to write the data that a command's expected output shows: before
    /// the command or, if the command blocks, while it runs.
    pub(super) fn creates_expected_data(&self, index: usize) -> bool {
        let step = &self.steps[index];
        let others = if step.command.holds {
            &self.steps[index + 1..]
        } else {
            &self.steps[..index]
        };
        !step.meanwhile.is_empty() || any_command_mentions_output(others, step)
    }

    /// Whether a blocking command shows data that the article wrote before it.
    pub(super) fn watches_earlier_keys(&self, index: usize) -> bool {
        let step = &self.steps[index];
        let is_watched = |keys: &Keys| {
            let watched = Access::of(step, &[]).read_keys;
            watched.iter().any(|watched| watched.overlaps(keys))
        };
        let mut earlier = self.steps[..index]
            .iter()
            .filter(|step| step.command.needs.is_none());
        step.command.holds
            && earlier.any(|step| Access::of(step, &[]).written_keys.iter().any(is_watched))
    }

    /// Returns the last command before a watch that causes one of the events that the watch shows.
    pub(super) fn find_write_before_watch(&self, index: usize) -> Option<&PlannedCommand> {
        let rows: Vec<&str> = self.steps[index]
            .printed
            .iter()
            .map(|(_, row)| row.trim())
            .collect();
        let causes_event = |step: &&PlannedCommand| {
            let (line, written) = (&step.command.line, Access::of(step, &[]).written_keys);
            let writes = |key: &str| written.iter().any(|keys| keys.overlaps(&Keys::one(key)));
            (0..rows.len()).any(|at| match rows[at..] {
                ["PUT", key, value, ..] => {
                    writes(key) && line.contains("put") && line.contains(value)
                }
                ["DELETE", key, ..] => writes(key) && line.contains("del"),
                _ => false,
            })
        };
        self.steps[..index].iter().rfind(causes_event)
    }

    /// Finds blocking commands, such as watches, whose expected output isn't caused by any command
    /// in a code block. For each, looks in the nearby prose for commands to run in another
    /// terminal, and stores them in `meanwhile`.
    pub(super) fn find_concurrent_commands(&mut self) {
        for index in 0..self.steps.len() {
            let step = &self.steps[index];
            let blocks_with_output = step.command.holds && !step.printed.is_empty();
            if blocks_with_output && !self.creates_expected_data(index) {
                self.steps[index].meanwhile = self.commands_in_nearby_prose(step);
            }
        }
    }

    /// Returns the inline-code etcdctl commands in the prose near `step` that contain a line of its
    /// expected output.
    fn commands_in_nearby_prose(&self, step: &PlannedCommand) -> Vec<String> {
        let from = step.block.saturating_sub(NEARBY_BLOCKS);
        let blocks = self.blocks.iter().skip(from).take(2 * NEARBY_BLOCKS + 1);
        let texts = blocks.filter(|blocks| blocks.0.kind == BlockKind::Text);
        let rows = texts.flat_map(|texts| &texts.0.rows);
        let code = rows.flat_map(|row| row.1.split('`').skip(1).step_by(2));
        let commands = code.filter(|code| code.starts_with("etcdctl "));
        let lines = commands.filter_map(|text| Some(parse_first_command(text)?.line));
        let mentions_output = |line: &String| {
            let mut rows = step.printed.iter().map(|(_, row)| row.trim());
            rows.any(|row| !row.is_empty() && line.contains(row))
        };
        lines.filter(mentions_output).collect()
    }
}
