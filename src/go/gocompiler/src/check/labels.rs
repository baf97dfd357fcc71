//! Checks labels and `goto` statements.

use super::{Checker, position_marker};
use crate::{
    show,
    syntax::{Declaration, Name, Statement, StatementKind},
    token::Pos,
};

/// The labels and `goto` statements of the function that is being checked.
#[derive(Clone, Debug, Default)]
pub(super) struct Labels {
    /// The labels declared so far, each with its enclosing blocks.
    declared: Vec<(Name, Vec<usize>)>,
    gotos: Vec<(Name, Vec<usize>)>,
    used: Vec<String>,
    /// The IDs of the blocks that enclose the current statement, outermost first.
    open_blocks: Vec<usize>,
    /// The start position of every block, indexed by block ID.
    block_starts: Vec<Pos>,
    /// The position, names and block ID of each variable declaration, used to detect a `goto` that
    /// jumps over one.
    variables: Vec<(Pos, String, usize)>,
}

impl Labels {
    pub(super) fn used(&mut self, label: &str) {
        self.used.push(label.to_owned());
    }

    pub(super) fn begin_block(&mut self, start: Pos) {
        self.open_blocks.push(self.block_starts.len());
        self.block_starts.push(start);
    }

    pub(super) fn end_block(&mut self) {
        self.open_blocks.pop();
    }

    /// Records the statement if it declares variables in the current block.
    pub(super) fn record_declaration(&mut self, mut statement: &Statement) {
        while let StatementKind::Label(_, inner) = &statement.kind {
            statement = inner;
        }
        let (pos, names) = match &statement.kind {
            StatementKind::Define(left, _, pos) => (*pos, show::format_expr_list(left)),
            StatementKind::Declare(declarations) => {
                let first = declarations
                    .iter()
                    .find_map(|declaration| match declaration {
                        Declaration::Var(variables) => variables.names.first(),
                        _ => None,
                    });
                let Some(first) = first else {
                    return;
                };
                (first.pos, first.text.clone())
            }
            _ => return,
        };
        let block = self.open_blocks.last().copied().unwrap_or_default();
        self.variables.push((pos, names, block));
    }

    /// Whether the function has declared this label so far.
    pub(super) fn is_declared(&self, label: &str) -> bool {
        self.declared.iter().any(|entry| entry.0.text == label)
    }
}

impl Checker {
    pub(super) fn declare_label(&mut self, name: &Name) {
        let entry = self
            .labels
            .declared
            .iter()
            .find(|entry| entry.0.text == name.text);
        if let Some((other, _)) = entry {
            let (text, other) = (&name.text, position_marker(other.pos));
            let message = format!("label {text} already defined at {other}");
            return self.report_error(name.pos, message);
        }
        let blocks = self.labels.open_blocks.clone();
        self.labels.declared.push((name.clone(), blocks));
    }

    pub(super) fn record_goto(&mut self, label: &Name) {
        self.labels.used(&label.text);
        let blocks = self.labels.open_blocks.clone();
        self.labels.gotos.push((label.clone(), blocks));
    }

    /// Reports the current function's unused labels and invalid `goto` statements, then restores
    /// the enclosing function's labels from `outer`.
    pub(super) fn report_label_errors_and_restore_outer(&mut self, outer: Labels) {
        let finished = std::mem::replace(&mut self.labels, outer);
        for (name, _) in &finished.declared {
            if !finished.used.contains(&name.text) {
                let message = format!("label {} defined and not used", name.text);
                self.report_error(name.pos, message);
            }
        }
        for (goto, goto_blocks) in &finished.gotos {
            let text = &goto.text;
            let Some((label, blocks)) =
                finished.declared.iter().find(|label| label.0.text == *text)
            else {
                self.report_error(goto.pos, format!("label {text} not defined"));
                continue;
            };
            let block = blocks.last().copied().unwrap_or_default();
            if !goto_blocks.starts_with(blocks) {
                let start = position_marker(finished.block_starts[block]);
                let message = format!("goto {text} jumps into block starting at {start}");
                self.report_error(goto.pos, message);
                continue;
            }
            let skipped_range = goto.pos..label.pos;
            let is_skipped = |entry: &&(Pos, String, usize)| {
                entry.2 == block && skipped_range.contains(&entry.0)
            };
            if let Some((variable, names, _)) = finished.variables.iter().rfind(is_skipped) {
                let variable = position_marker(*variable);
                let message =
                    format!("goto {text} jumps over declaration of {names} at {variable}");
                self.report_error(goto.pos, message);
            }
        }
    }
}
