//! What a script records about its commands' results, so that a later release can tell the user which one
//! changed first, and can follow the IDs that the user typed.

use std::fmt::Write as _;

use crate::{
    Input, Report,
    time::{Branch, CommandStart, ids_in_inputs},
};
use units::{Arrange, Map, StateHash};

/// The number of hex digits in a checksum. More would lengthen every link. With two, one changed result in 256
/// keeps its checksum.
const DIGITS: usize = 2;

/// Written instead of a checksum for a command that has not finished.
const UNFINISHED: &str = "--";

/// A keyframe keeps only the end of a long output, so a checksum covers no more than this many bytes.
const CHECKED_BYTES_MAX: usize = 64 * 1024;

/// Returns the checksum of a command's exit code and standard output. Links store it, so it must never change.
pub(crate) fn result_checksum(Report { exit, stdout, .. }: &Report) -> u8 {
    let end = &stdout[stdout.len().saturating_sub(CHECKED_BYTES_MAX)..];
    let code = exit.unwrap_or_default().cast_unsigned();
    (StateHash::new().u64(code.into()).bytes(end).finish() >> (64 - 4 * DIGITS)) as u8
}

/// A lease or member ID that a command returned, and that the user typed later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypedId {
    /// The number of the command's run.
    pub run: u64,
    /// How many IDs that command had returned before.
    pub index: usize,
    pub id: u64,
}

impl TypedId {
    /// Parses `RUN.INDEX:ID`, where the ID is in hex.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (run, rest) = text.split_once('.')?;
        let (index, id) = rest.split_once(':')?;
        Some(Self {
            run: run.parse().ok()?,
            index: index.parse().ok()?,
            id: u64::from_str_radix(id, 16).ok()?,
        })
    }

    pub(super) fn to_text(self) -> String {
        format!("{}.{}:{:x}", self.run, self.index, self.id)
    }
}

impl Branch {
    /// Returns the commands that started after the fork, in the order in which they were typed.
    fn own_commands(&self) -> Vec<&CommandStart> {
        let fork = self.parent.map(|fork| fork.at);
        let commands = self.chronicle.commands.iter();
        let mut own = Vec::from_iter(commands.filter(|command| Some(command.at) > fork));
        own.arrange_by_key(|command| command.typed.run);
        own
    }

    /// Returns the checksum of each of the branch's own commands.
    pub(super) fn result_checksums(&self) -> String {
        let results = self.chronicle.results.iter();
        let by_run: Map<u64, u8> = results
            .map(|result| (result.run, result.checksum))
            .collect();
        let mut text = String::new();
        for command in self.own_commands() {
            match by_run.get(&command.typed.run) {
                Some(checksum) => _ = write!(text, "{checksum:0DIGITS$x}"),
                None => text.push_str(UNFINISHED),
            }
        }
        text
    }

    /// Returns the first of the branch's own commands whose checksum is not the one in `recorded`.
    pub(super) fn first_changed_command(&self, recorded: &str) -> Option<&str> {
        let checksums = self.result_checksums();
        let [now, then] = [&checksums, recorded].map(|text| text.as_bytes().chunks(DIGITS));
        let index = now.zip(then).position(|(now, then)| now != then)?;
        Some(&self.own_commands()[index].typed.text)
    }

    /// Returns the IDs that commands returned and that `inputs` contain.
    pub(super) fn typed_ids<'a>(&self, inputs: impl Iterator<Item = &'a Input>) -> Vec<TypedId> {
        let created = &self.chronicle.created_ids;
        if created.is_empty() {
            return Vec::new();
        }
        let typed = ids_in_inputs(inputs);
        let mut counts: Map<u64, usize> = Map::new();
        let ids = created.iter().map(|created| {
            let index = counts.get(&created.run).copied().unwrap_or_default();
            counts.insert(created.run, index + 1);
            TypedId {
                run: created.run,
                index,
                id: created.id,
            }
        });
        ids.filter(|id| typed.contains(&id.id)).collect()
    }

    /// Returns the ID that the same command has returned on this branch.
    pub(super) fn id_in_place_of(&self, typed: TypedId) -> Option<u64> {
        let created = self.chronicle.created_ids.iter();
        let same = created
            .filter(|created| created.run == typed.run)
            .nth(typed.index);
        same.map(|created| created.id)
    }
}
