//! A paste that waits for a yes: what runs of it, where, and what is put in for the author's own.

use crate::host::Batch;
use paste::{Command, Figure, Part, Piece, figures};

use super::{
    super::{completing::Here, events::commands},
    ties::{self, Tie},
};

/// A longer text is taken as it is.
const READ_MAX: usize = 1_000_000;

/// Pasted lines.
#[derive(Debug, Default)]
pub(in super::super) struct Pasted {
    /// As they were copied.
    pub(super) text: String,
    /// Empty where the text is taken as it is.
    pub(super) pieces: Vec<Piece>,
    /// What belongs to another world.
    pub(super) ties: Vec<Tie>,
    /// Where each command names something of a world.
    figures: Vec<Vec<Figure>>,
    /// A revision of the author's, and the newest one here.
    pub(super) revision: Option<(u64, u64)>,
    /// Whether lines behind a command that holds go to another shell.
    pub(super) apart: bool,
    /// Whether a program reads here, and the lines wait.
    pub(super) waits: bool,
}

impl Pasted {
    /// Reads a text that was copied; `here` tells what there is.
    pub(in super::super) fn read(text: String, here: &Here<'_>) -> Self {
        let pieces = if text.len() > READ_MAX {
            Vec::new()
        } else {
            let node = here.host.read(|session| session.world().config().kubeadm);
            paste::read_at(&text, node)
        };
        let mut pasted = Self {
            text,
            pieces,
            apart: true,
            ..Self::default()
        };
        if pasted.commands().next().is_none() {
            pasted.pieces.clear();
        }
        pasted.figures = pasted
            .commands()
            .map(|command| figures(&command.line))
            .collect();
        let (ties, revision) = ties::find(&pasted, here);
        (pasted.ties, pasted.revision) = (ties, revision);
        pasted
    }

    /// Text that is nobody's command.
    pub(in super::super) fn raw(text: String) -> Self {
        Self {
            text,
            ..Self::default()
        }
    }

    /// The same lines, which wait until what reads here has ended.
    pub(in super::super) fn waiting(self) -> Self {
        Self {
            waits: true,
            ..self
        }
    }

    pub(super) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.pieces.iter().filter_map(|piece| match &piece.part {
            Part::Command(command) => Some(command),
            Part::Output | Part::Aside => None,
        })
    }

    /// Whether anything but its own lines would run, or somewhere else.
    pub(in super::super) fn is_changed(&self) -> bool {
        let changed = |command: &Command| !command.changes.is_empty() || !command.typed.is_empty();
        let left = |piece: &Piece| {
            let comment = piece
                .text
                .lines()
                .all(|line| line.trim().is_empty() || line.trim().starts_with('#'));
            piece.part == Part::Output || (piece.part == Part::Aside && !comment)
        };
        self.commands().any(changed) || self.pieces.iter().any(left) || !self.ties.is_empty()
    }

    /// A command as it runs, with what was chosen for the author's own.
    pub(super) fn line(&self, place: usize, command: &Command) -> String {
        ties::tied(&command.line, self.figures_of(place), &self.ties)
    }

    /// What the command at this place names of a world.
    pub(super) fn figures_of(&self, place: usize) -> &[Figure] {
        self.figures.get(place).map_or(&[], Vec::as_slice)
    }

    /// What runs, shell by shell: behind a command that never ends another one goes on.
    pub(in super::super) fn batches(&self) -> Vec<Batch> {
        if self.pieces.is_empty() {
            let lines = commands(&self.text)
                .into_iter()
                .map(str::to_owned)
                .collect();
            return vec![Batch {
                lines,
                ..Batch::default()
            }];
        }
        let mut batches = vec![Batch::default()];
        batches[0]
            .lines
            .extend(self.first_line().map(str::to_owned));
        let (mut held, mut defined) = (false, Vec::new());
        for (place, command) in self.commands().enumerate() {
            if std::mem::take(&mut held) {
                let defined = if self.apart {
                    defined.clone()
                } else {
                    Vec::new()
                };
                let beside = self.apart;
                batches.push(Batch {
                    beside,
                    defined,
                    ..Batch::default()
                });
            }
            let lines = self.line(place, command);
            if defines(&lines) {
                defined.extend(lines.split('\n').map(str::to_owned));
            }
            if let Some(batch) = batches.last_mut() {
                batch.lines.extend(lines.split('\n').map(str::to_owned));
                batch.typed.clone_from(&command.typed);
            }
            held = (command.holds && self.apart) || !command.typed.is_empty();
        }
        batches
    }

    /// What runs before all of them: the lease that they take for granted.
    pub(super) fn first_line(&self) -> Option<&'static str> {
        let grants = |tie: &Tie| tie.grants && tie.chosen == Some(0);
        self.ties.iter().any(grants).then_some(ties::GRANT)
    }

    /// The lines that run, without where.
    pub(in super::super) fn lines(&self) -> Vec<String> {
        let batches = self.batches().into_iter();
        batches
            .flat_map(|batch| batch.lines.into_iter().chain(batch.typed))
            .collect()
    }

    /// The text as it was copied.
    pub(in super::super) fn text(&self) -> &str {
        &self.text
    }

    /// Whether they wait until what reads here has ended.
    pub(in super::super) const fn waits(&self) -> bool {
        self.waits
    }

    /// The lines behind the first command that never ends.
    pub(super) fn behind_holding(&self) -> usize {
        let commands = self.commands().skip_while(|command| !command.holds).skip(1);
        commands.map(|command| command.line.lines().count()).sum()
    }

    /// Something else was chosen for one of the author's own.
    pub(in super::super) fn choose(&mut self, tie: usize, choice: Option<usize>) {
        if let Some(tie) = self.ties.get_mut(tie) {
            tie.chosen = choice;
        }
    }

    pub(in super::super) fn set_apart(&mut self, apart: bool) {
        self.apart = apart;
    }
}

/// Whether a command names others: another shell doesn't know them.
fn defines(line: &str) -> bool {
    let names = line.starts_with("alias ") || line.starts_with("function ");
    names
        || line
            .split_once("()")
            .is_some_and(|pair| !pair.0.contains(' '))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn batches(text: &str, apart: bool) -> Vec<(bool, usize, usize, usize)> {
        let (text, pieces) = (text.to_owned(), paste::read(text));
        let pasted = Pasted {
            text,
            pieces,
            apart,
            ..Pasted::default()
        };
        let of = |batch: &Batch| {
            (
                batch.beside,
                batch.lines.len(),
                batch.typed.len(),
                batch.defined.len(),
            )
        };
        pasted.batches().iter().map(of).collect()
    }

    #[test]
    fn what_a_watch_would_hold_up_runs_beside_it() {
        let text =
            "alias e=etcdctl\ne get a\netcdctl watch a\ne put a 1\netcdctl watch b\ne put b 1\n";
        let apart = [(false, 3, 0, 0), (true, 2, 0, 1), (true, 1, 0, 1)];
        assert_eq!(batches(text, true), apart);
        assert_eq!(batches(text, false), [(false, 6, 0, 0)]);
        let typed = "etcdctl watch -i\nwatch a\nwatch b\n\netcdctl put a 1\n";
        assert_eq!(batches(typed, true), [(false, 1, 2, 0), (true, 1, 0, 0)]);
        assert_eq!(batches(typed, false), [(false, 1, 2, 0), (false, 1, 0, 0)]);
    }
}
