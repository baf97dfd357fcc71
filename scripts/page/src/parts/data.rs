//! Divides a wasm module's static data between the first part and the deferred part.
//!
//! Reading missing data does not trap, so coverage alone cannot decide what to defer. Instead, the
//! data is traced as a conservative garbage collector would trace it. Every constant in the first
//! part's code counts as a pointer, and so does every aligned word of an object that is kept.
//!
//! Compilers also produce pointers outside of their object, such as `table - 4` for an index that
//! starts at 1. Three rules cover those: a constant also keeps the object just before it if that
//! has no pointers, objects that nothing appears to point to are kept, and so is everything that the
//! recorded runs read.

use std::ops::Range;

use wasmparser::{FunctionBody, Operator};

use super::{
    coverage::Coverage,
    link_map,
    program::{WasmProgram, load_offset},
};
use crate::BuildResult;

/// Gaps shorter than this are included in a data segment, because starting a new one costs more.
const MIN_SEGMENT_GAP: usize = 24;

/// The size from which a text is worth protecting against numbers that only look like pointers.
const LARGE_TEXT_BYTES: usize = 4096;

pub(super) struct Segment {
    pub(super) address: usize,
    pub(super) bytes: Vec<u8>,
}

pub(super) struct DataPlan {
    pub(super) first: Vec<Segment>,
    pub(super) deferred: Vec<Segment>,
}

/// Returns the data segments of both parts, given which functions are in the first part.
pub(super) fn plan(
    program: &WasmProgram<'_>,
    in_first_part: &[bool],
    coverage: Coverage<'_>,
    link_map: &str,
) -> BuildResult<DataPlan> {
    let memory = initial_memory(program);
    let objects = link_map::read_only_objects(link_map, &memory)?;
    let read_only_end = objects.last().map_or(0, |object| object.end);
    let data = StaticData {
        memory: &memory,
        objects: &objects,
    };
    let mut roots: Vec<u32> = coverage.read_addresses().collect();
    roots.extend(data.pointers_in(read_only_end..memory.len()));
    let mut deferred_roots = Vec::new();
    for (body, is_first) in program
        .bodies
        .iter()
        .zip(&in_first_part[program.import_count..])
    {
        let constants = constants(body)?;
        if *is_first {
            let before = constants.iter().map(|constant| constant.wrapping_sub(1));
            roots.extend(before.filter(|address| data.is_in_leaf_object(*address)));
            roots.extend(constants);
        } else {
            deferred_roots.extend(constants);
        }
    }
    let reachable_later = objects.iter().zip(data.trace(deferred_roots));
    let others = reachable_later.filter(|(_, is_reachable)| !is_reachable);
    roots.extend(others.map(|(object, _)| object.start as u32));

    let mut first_memory = memory.clone();
    for (object, is_kept) in objects.iter().zip(data.trace(roots)) {
        if !is_kept {
            first_memory[object.clone()].fill(0);
        }
    }
    Ok(DataPlan {
        first: segments(&first_memory, |address| first_memory[address] != 0),
        // A gap inside one of these segments is read-only too, so writing it again is harmless.
        deferred: segments(&memory, |address| first_memory[address] != memory[address]),
    })
}

/// Returns the module's memory as it is after instantiation.
fn initial_memory(program: &WasmProgram<'_>) -> Vec<u8> {
    let mut memory = vec![0; program.initial_memory_bytes()];
    for (address, bytes) in &program.data {
        memory[*address as usize..][..bytes.len()].copy_from_slice(bytes);
    }
    memory
}

struct StaticData<'a> {
    memory: &'a [u8],
    objects: &'a [Range<usize>],
}

impl StaticData<'_> {
    fn object_index(&self, address: u32) -> Option<usize> {
        let address = address as usize;
        let index = self.objects.partition_point(|object| object.end <= address);
        self.objects.get(index)?.contains(&address).then_some(index)
    }

    /// Returns whether `address` is in an object that has no pointers.
    fn is_in_leaf_object(&self, address: u32) -> bool {
        let index = self.object_index(address);
        index.is_some_and(|index| self.pointers_in(self.objects[index].clone()).is_empty())
    }

    /// Returns, for each object, whether it is reachable from the given addresses.
    fn trace(&self, mut addresses: Vec<u32>) -> Vec<bool> {
        let mut reachable = vec![false; self.objects.len()];
        while let Some(address) = addresses.pop() {
            if let Some(index) = self.object_index(address)
                && !std::mem::replace(&mut reachable[index], true)
            {
                addresses.extend(self.pointers_in(self.objects[index].clone()));
            }
        }
        reachable
    }

    /// Returns the aligned 32-bit words in a range of memory that could point into an object.
    fn pointers_in(&self, range: Range<usize>) -> Vec<u32> {
        let aligned = range.start.next_multiple_of(4).min(range.end)..range.end;
        let (words, _) = self.memory[aligned].as_chunks();
        let words: Vec<u32> = words.iter().copied().map(u32::from_le_bytes).collect();
        let next_words = words.iter().skip(1).chain([&0]);
        let pairs = words.iter().zip(next_words);
        let pointers = pairs.filter(|(word, next)| self.could_be_pointer(**word, **next));
        pointers.map(|(word, _)| *word).collect()
    }

    /// Numbers in tables often fall within a large text by chance. A real pointer into the middle
    /// of a text is a slice, so the next word is a length that fits.
    fn could_be_pointer(&self, word: u32, next_word: u32) -> bool {
        self.object_index(word).is_some_and(|index| {
            let (object, address) = (&self.objects[index], word as usize);
            address == object.start
                || object.len() < LARGE_TEXT_BYTES
                || (1..=object.end - address).contains(&(next_word as usize))
                || self.memory[object.clone()].contains(&0)
        })
    }
}

/// Returns the constants in a function that could be addresses.
fn constants(body: &FunctionBody<'_>) -> BuildResult<Vec<u32>> {
    let mut constants = Vec::new();
    for operator in body.get_operators_reader()? {
        match operator? {
            Operator::I32Const { value } => constants.push(value as u32),
            // The optimizer can pack a pointer and its neighbor into one 64-bit store.
            Operator::I64Const { value } => constants.extend([value as u32, (value >> 32) as u32]),
            other => constants.extend(load_offset(&other)),
        }
    }
    Ok(constants)
}

/// Returns segments of `memory` that cover every address for which `is_needed` returns true.
fn segments(memory: &[u8], is_needed: impl Fn(usize) -> bool) -> Vec<Segment> {
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for address in (0..memory.len()).filter(|address| is_needed(*address)) {
        match ranges.last_mut() {
            Some(last) if address - last.end < MIN_SEGMENT_GAP => last.end = address + 1,
            _ => ranges.push(address..address + 1),
        }
    }
    let segment = |range: Range<usize>| Segment {
        address: range.start,
        bytes: memory[range].to_vec(),
    };
    ranges.into_iter().map(segment).collect()
}
