//! What somebody types in another terminal while a command goes on: pages tell it in a remark or in
//! a sentence.

use super::{
    plan::{Article, PlannedCommand},
    text::BlockKind,
};
use paste::{Command, Part};

/// Blocks around a command whose sentences may speak of it.
const AROUND: usize = 2;

/// The command in a remark such as `# in another terminal: etcdctl put a 1`.
pub(super) fn remarked(row: &str) -> Option<Command> {
    let row = row.trim();
    let remark = row.strip_prefix('#').or_else(|| row.strip_prefix("//"))?;
    let command = &remark[remark.find("etcdctl ")?..];
    command_of(command.trim_end_matches([')', '）', '`', '。']))
}

fn command_of(text: &str) -> Option<Command> {
    let pieces = paste::read_block(text, false);
    pieces.into_iter().find_map(|piece| match piece.part {
        Part::Command(command) => Some(command),
        Part::Output | Part::Aside => None,
    })
}

/// Whether any of these commands names what another one shows.
fn name(steps: &[PlannedCommand], shown: &PlannedCommand) -> bool {
    let rows = shown.printed.iter().map(|(_, row)| row.trim());
    let mut words = rows.filter(|row| !["", "PUT", "DELETE"].contains(row));
    words.any(|word| steps.iter().any(|step| step.command.line.contains(word)))
}

impl Article {
    /// Whether the text writes what a command shows: before it, or while it goes on.
    pub(super) fn writes_for(&self, place: usize) -> bool {
        let step = &self.steps[place];
        let others = if step.command.holds {
            &self.steps[place + 1..]
        } else {
            &self.steps[..place]
        };
        !step.meanwhile.is_empty() || name(others, step)
    }

    /// Finds what sentences type into another terminal, where no code does.
    pub(super) fn find_others(&mut self) {
        for place in 0..self.steps.len() {
            let step = &self.steps[place];
            let shows = step.command.holds && !step.printed.is_empty();
            if shows && !self.writes_for(place) {
                self.steps[place].meanwhile = self.told_around(step);
            }
        }
    }

    /// The commands in the sentences around a command that name something it shows.
    fn told_around(&self, step: &PlannedCommand) -> Vec<String> {
        let from = step.block.saturating_sub(AROUND);
        let blocks = self.blocks.iter().skip(from).take(2 * AROUND + 1);
        let texts = blocks.filter(|blocks| blocks.0.kind == BlockKind::Text);
        let rows = texts.flat_map(|texts| &texts.0.rows);
        let code = rows.flat_map(|row| row.1.split('`').skip(1).step_by(2));
        let typed = code.filter(|code| code.starts_with("etcdctl "));
        let lines = typed.filter_map(|text| Some(command_of(text)?.line));
        let shown = |line: &String| {
            let mut rows = step.printed.iter().map(|(_, row)| row.trim());
            rows.any(|row| !row.is_empty() && line.contains(row))
        };
        lines.filter(shown).collect()
    }
}
