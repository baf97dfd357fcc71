//! Labels, and who goes there.

use super::{Checker, at};
use crate::{
    show,
    syntax::{Declaration, Doing, Name, Statement},
    token::Pos,
};

/// The labels of a function.
#[derive(Debug, Default)]
pub(super) struct Labels {
    /// Each with the blocks around it.
    here: Vec<(Name, Vec<usize>)>,
    gotos: Vec<(Name, Vec<usize>)>,
    used: Vec<String>,
    /// The blocks around what is looked at.
    blocks: Vec<usize>,
    /// Where all of them begin.
    starts: Vec<Pos>,
    /// What is declared where, in which block.
    variables: Vec<(Pos, String, usize)>,
}

impl Labels {
    pub(super) fn used(&mut self, label: &str) {
        self.used.push(label.to_owned());
    }

    pub(super) fn begin_block(&mut self, start: Pos) {
        self.blocks.push(self.starts.len());
        self.starts.push(start);
    }

    pub(super) fn end_block(&mut self) {
        self.blocks.pop();
    }

    /// Notes the variables that a statement declares in its own block.
    pub(super) fn passes(&mut self, mut statement: &Statement) {
        while let Doing::Label(_, inside) = &statement.kind {
            statement = inside;
        }
        let (pos, names) = match &statement.kind {
            Doing::Define(left, _, pos) => (*pos, show::list(left)),
            Doing::Declare(all) => {
                let first = all.iter().find_map(|declaration| match declaration {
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
        let block = self.blocks.last().copied().unwrap_or_default();
        self.variables.push((pos, names, block));
    }

    /// Whether a label was seen that nobody can leave or go on with from here.
    pub(super) fn knows(&self, label: &str) -> bool {
        self.here.iter().any(|known| known.0.text == label)
    }
}

impl Checker {
    pub(super) fn label_here(&mut self, name: &Name) {
        let known = self
            .labels
            .here
            .iter()
            .find(|known| known.0.text == name.text);
        if let Some((other, _)) = known {
            let (text, other) = (&name.text, at(other.pos));
            let why = format!("label {text} already defined at {other}");
            return self.fault(name.pos, why);
        }
        let blocks = self.labels.blocks.clone();
        self.labels.here.push((name.clone(), blocks));
    }

    pub(super) fn go_to(&mut self, label: &Name) {
        self.labels.used(&label.text);
        let blocks = self.labels.blocks.clone();
        self.labels.gotos.push((label.clone(), blocks));
    }

    /// Says what is wrong with the labels of a function; goes on with those around it.
    pub(super) fn end_of_labels(&mut self, outer: Labels) {
        let own = std::mem::replace(&mut self.labels, outer);
        for (name, _) in &own.here {
            if !own.used.contains(&name.text) {
                let why = format!("label {} defined and not used", name.text);
                self.fault(name.pos, why);
            }
        }
        for (goto, from) in &own.gotos {
            let text = &goto.text;
            let Some((label, blocks)) = own.here.iter().find(|label| label.0.text == *text) else {
                self.fault(goto.pos, format!("label {text} not defined"));
                continue;
            };
            let block = blocks.last().copied().unwrap_or_default();
            if !from.starts_with(blocks) {
                let start = at(own.starts[block]);
                let why = format!("goto {text} jumps into block starting at {start}");
                self.fault(goto.pos, why);
                continue;
            }
            let jumped = goto.pos..label.pos;
            let over =
                |known: &&(Pos, String, usize)| known.2 == block && jumped.contains(&known.0);
            if let Some((variable, names, _)) = own.variables.iter().rfind(over) {
                let variable = at(*variable);
                let why = format!("goto {text} jumps over declaration of {names} at {variable}");
                self.fault(goto.pos, why);
            }
        }
    }
}
