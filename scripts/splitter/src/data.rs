//! Chooses the read-only data of a partial module.
//!
//! The data is traced as a conservative garbage collector would trace it, starting from the recorded
//! reads and from the constants in the kept code. This is only a guess: `guard` detects a wrong one.

use std::ops::Range;

use super::{
    link_map,
    program::WasmProgram,
    select::{Margin, Selection},
};
use crate::BuildResult;

/// With a narrow margin, the pointers in a larger object count only if the recording read them.
/// This leaves out most of the UI's strings.
const SMALL_TABLE_BYTES: usize = 96;

/// Numbers often fall within a larger object by chance, so only a pointer to its start keeps it.
const LARGE_OBJECT_BYTES: usize = 2048;

pub(super) struct StaticData {
    /// The module's memory after instantiation.
    memory: Vec<u8>,
    /// The read-only objects, in order. There is at least one.
    objects: Vec<Range<usize>>,
}

/// The initial memory of a partial module.
pub(super) struct PartialData {
    pub(super) memory: Vec<u8>,
    /// The value of every omitted byte.
    pub(super) poison: u8,
    /// The addresses of the kept read-only bytes that have that value too.
    pub(super) lookalikes: Vec<usize>,
}

impl StaticData {
    pub(super) fn new(program: &WasmProgram<'_>, link_map: &str) -> BuildResult<Self> {
        let mut memory = vec![0; program.initial_memory_bytes()];
        for segment in &program.data {
            memory[segment.address..][..segment.bytes.len()].copy_from_slice(segment.bytes);
        }
        let objects = link_map::read_only_objects(link_map, &memory)?;
        if program
            .data
            .iter()
            .any(|segment| segment.address < objects[0].start)
        {
            return Err("mutable data precedes the read-only data".into());
        }
        Ok(Self { memory, objects })
    }

    pub(super) fn read_only_range(&self) -> Range<usize> {
        self.objects[0].start..self.objects[self.objects.len() - 1].end
    }

    pub(super) fn select(&self, selection: &Selection<'_>) -> PartialData {
        let objects = self.objects.iter().zip(self.trace(selection));
        let kept: Vec<usize> = objects
            .filter(|(_, is_kept)| *is_kept)
            .flat_map(|(object, _)| object.clone())
            .collect();
        let mut counts = [0; 256];
        for address in &kept {
            counts[usize::from(self.memory[*address])] += 1;
        }
        let poison = (1..=u8::MAX)
            .min_by_key(|value| counts[usize::from(*value)])
            .unwrap_or(u8::MAX);
        let mut memory = self.memory.clone();
        memory[self.read_only_range()].fill(poison);
        for address in &kept {
            memory[*address] = self.memory[*address];
        }
        let lookalikes = kept
            .into_iter()
            .filter(|address| memory[*address] == poison)
            .collect();
        PartialData {
            memory,
            poison,
            lookalikes,
        }
    }

    /// Returns whether each object is kept.
    fn trace(&self, selection: &Selection<'_>) -> Vec<bool> {
        let was_read = |address| selection.coverage.was_read(address);
        let read = self
            .objects
            .iter()
            .filter(|object| (*object).clone().any(was_read));
        let mut pointers: Vec<usize> = read.map(|object| object.start).collect();
        pointers.extend(
            selection
                .constants
                .iter()
                .map(|constant| *constant as usize),
        );
        pointers.extend(
            self.words(&(self.read_only_range().end..self.memory.len()))
                .map(|(_, word)| word),
        );
        let mut is_kept = vec![false; self.objects.len()];
        while let Some(pointer) = pointers.pop() {
            let index = self.objects.partition_point(|object| object.end <= pointer);
            if let Some(object) = self.objects.get(index)
                && (pointer == object.start
                    || (pointer > object.start && object.len() < LARGE_OBJECT_BYTES))
                && !std::mem::replace(&mut is_kept[index], true)
            {
                let follows_all =
                    selection.margin == Margin::Wide || object.len() <= SMALL_TABLE_BYTES;
                let words = self
                    .words(object)
                    .filter(|(address, _)| follows_all || was_read(*address));
                pointers.extend(words.map(|(_, word)| word));
            }
        }
        is_kept
    }

    /// Returns the address and value of each aligned 32-bit word in a range of memory.
    fn words(&self, range: &Range<usize>) -> impl Iterator<Item = (usize, usize)> + use<'_> {
        let start = range.start.next_multiple_of(4).min(range.end);
        let (words, _) = self.memory[start..range.end].as_chunks();
        (start..)
            .step_by(4)
            .zip(words.iter().map(|word| u32::from_le_bytes(*word) as usize))
    }
}
