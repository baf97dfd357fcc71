//! Orders functions so that a module compresses well.
//!
//! gzip finds repetitions only within the last 32 KiB. This module therefore always continues with
//! the function that shares the most rare byte sequences with the code just before it.

use std::collections::VecDeque;

use super::{program::WasmProgram, select::Selection};

const SEQUENCE_BYTES: usize = 6;
/// A sequence that more functions contain says little about which ones belong together.
const MAX_SHARERS: usize = 600;
const WINDOW_BYTES: usize = 28_000;

/// Returns, for each rare byte sequence, the indexes of the bodies that contain it.
fn find_sharers(bodies: &[&[u8]]) -> Vec<Vec<usize>> {
    let mut occurrences = Vec::new();
    for (index, body) in bodies.iter().enumerate() {
        for sequence in body.windows(SEQUENCE_BYTES) {
            let mut bytes = [0; 8];
            bytes[..SEQUENCE_BYTES].copy_from_slice(sequence);
            occurrences.push((u64::from_le_bytes(bytes), index));
        }
    }
    occurrences.sort_unstable();
    occurrences.dedup();
    let groups = occurrences.chunk_by(|left, right| left.0 == right.0);
    let rare = groups.filter(|group| (2..=MAX_SHARERS).contains(&group.len()));
    rare.map(|group| group.iter().map(|(_, index)| *index).collect())
        .collect()
}

/// Returns `functions`, which must not be imports, with similar ones close together.
fn by_similarity(program: &WasmProgram<'_>, functions: &[u32]) -> Vec<u32> {
    let body = |function: &u32| program.body(*function).as_bytes();
    let bodies: Vec<&[u8]> = functions.iter().map(body).collect();
    let sharers = find_sharers(&bodies);
    let mut sequences_of = vec![Vec::new(); bodies.len()];
    for (sequence, group) in sharers.iter().enumerate() {
        group
            .iter()
            .for_each(|index| sequences_of[*index].push(sequence));
    }
    let mut copies_in_window = vec![0_i64; sharers.len()];
    // Updates the scores when a function enters the window (1) or leaves it (-1).
    let mut count = |scores: &mut [i64], index: usize, change: i64| {
        for &sequence in &sequences_of[index] {
            let (copies, group) = (&mut copies_in_window[sequence], &sharers[sequence]);
            if *copies == 0 || *copies + change == 0 {
                let weight = change * 1_000_000 / (group.len() as i64 + 10);
                group.iter().for_each(|sharer| {
                    scores[*sharer] += weight / (bodies[*sharer].len() as i64 + 16)
                });
            }
            *copies += change;
        }
    };
    let mut scores = vec![0; bodies.len()];
    // Reversed, because a tie goes to the last one.
    let mut remaining: Vec<usize> = (0..bodies.len()).rev().collect();
    let (mut order, mut window, mut window_bytes) = (Vec::new(), VecDeque::new(), 0);
    while let Some(best) = (0..remaining.len()).max_by_key(|at| scores[remaining[*at]]) {
        let index = remaining.remove(best);
        order.push(functions[index]);
        window_bytes += bodies[index].len();
        while let Some(oldest) = window.pop_front_if(|_| window_bytes > WINDOW_BYTES) {
            count(&mut scores, oldest, -1);
            window_bytes -= bodies[oldest].len();
        }
        count(&mut scores, index, 1);
        window.push_back(index);
    }
    order
}

/// Returns all defined functions, starting with those of the partial modules, and the number of
/// those.
pub(super) fn by_use(program: &WasmProgram<'_>, selections: &[Selection<'_>]) -> (Vec<u32>, usize) {
    let (used, others): (Vec<u32>, Vec<u32>) = program.defined_functions().partition(|function| {
        selections
            .iter()
            .any(|selection| selection.operators(*function).is_some())
    });
    (
        [&used, &others]
            .map(|group| by_similarity(program, group))
            .concat(),
        used.len(),
    )
}
