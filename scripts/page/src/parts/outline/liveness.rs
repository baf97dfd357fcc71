//! Finds the locals that each outlined region receives and returns, by backward liveness analysis.
//! A local is live at an instruction if its current value may still be read.

use std::collections::{BTreeMap, BTreeSet};

use wasmparser::Operator;

use super::regions::{AnalyzedFunction, Region, branch_depths};
use crate::BuildResult;

/// The locals that a region shares with the rest of its function.
pub(super) struct Interface {
    pub(super) inputs: Vec<u32>,
    pub(super) outputs: Vec<u32>,
}

/// A set of locals, with one bit for each.
#[derive(Clone, PartialEq)]
struct Locals(Vec<u64>);

impl Locals {
    fn contains(&self, local: u32) -> bool {
        self.0[local as usize / 64] >> (local % 64) & 1 == 1
    }

    fn insert(&mut self, local: u32) {
        self.0[local as usize / 64] |= 1 << (local % 64);
    }

    fn remove(&mut self, local: u32) {
        self.0[local as usize / 64] &= !(1 << (local % 64));
    }

    fn insert_all(&mut self, other: &Self) {
        for (word, other) in self.0.iter_mut().zip(&other.0) {
            *word |= other;
        }
    }
}

/// Returns the interface of each of a function's regions.
pub(super) fn region_interfaces(function: &AnalyzedFunction<'_>) -> BuildResult<Vec<Interface>> {
    let flow = ControlFlow::new(function)?;
    let live = flow.live_locals(function);
    let interface = |region: &Region| {
        let (mut read, mut written) = (BTreeSet::new(), BTreeSet::new());
        for operator in &function.operators[region.operators.clone()] {
            match operator {
                Operator::LocalGet { local_index } => read.insert(*local_index),
                Operator::LocalSet { local_index } | Operator::LocalTee { local_index } => {
                    written.insert(*local_index)
                }
                _ => false,
            };
        }
        let successors = flow.successors[region.operators.clone()].iter().flatten();
        let exits: BTreeSet<_> = successors
            .filter(|index| !region.operators.contains(index))
            .collect();
        written.retain(|local| exits.iter().any(|exit| live[**exit].contains(*local)));
        // An output is also an input if some path through the region leaves it unchanged.
        let inputs = read.union(&written).copied();
        let live_at_start = &live[region.operators.start];
        Interface {
            inputs: inputs
                .filter(|local| live_at_start.contains(*local))
                .collect(),
            outputs: written.into_iter().collect(),
        }
    };
    Ok(function.regions.iter().map(interface).collect())
}

struct ControlFlow {
    /// For each instruction, the indexes of the instructions that can run next.
    successors: Vec<Vec<usize>>,
}

impl ControlFlow {
    fn new(function: &AnalyzedFunction<'_>) -> BuildResult<Self> {
        let operators = &function.operators;
        let last = operators.len() - 1;
        let ends = block_ends(operators);
        let mut successors = Vec::with_capacity(operators.len());
        // The branch target of each enclosing block, starting with the function's own.
        let mut targets = vec![last];
        for (index, operator) in operators.iter().enumerate() {
            let mut next: Vec<usize> = (branch_depths(operator)?.into_iter())
                .map(|depth| targets[targets.len() - 1 - depth as usize])
                .collect();
            match operator {
                Operator::Block { .. } => targets.push(ends[&index]),
                Operator::Loop { .. } => targets.push(index),
                Operator::If { .. } => {
                    let end_or_else = ends[&index];
                    targets.push(*ends.get(&end_or_else).unwrap_or(&end_or_else));
                    next.push(end_or_else + 1);
                }
                Operator::Else => next.push(ends[&index]),
                Operator::End => drop(targets.pop()),
                _ => {}
            }
            if index < last && can_fall_through(operator) {
                next.push(index + 1);
            }
            successors.push(next);
        }
        Ok(Self { successors })
    }

    /// Returns the locals that are live before each instruction.
    fn live_locals(&self, function: &AnalyzedFunction<'_>) -> Vec<Locals> {
        let none = Locals(vec![0; function.locals.len().div_ceil(64)]);
        let mut live = vec![none.clone(); function.operators.len()];
        let mut needs_another_pass = true;
        while std::mem::take(&mut needs_another_pass) {
            for (index, operator) in function.operators.iter().enumerate().rev() {
                let mut locals = none.clone();
                for successor in &self.successors[index] {
                    locals.insert_all(&live[*successor]);
                }
                match operator {
                    Operator::LocalGet { local_index } => locals.insert(*local_index),
                    Operator::LocalSet { local_index } | Operator::LocalTee { local_index } => {
                        locals.remove(*local_index);
                    }
                    // Only a loop can be the successor of a later instruction.
                    Operator::Loop { .. } => needs_another_pass |= locals != live[index],
                    _ => {}
                }
                live[index] = locals;
            }
        }
        live
    }
}

/// Maps the index of each `block`, `loop`, `if` and `else` to that of its `end`, or of its `else`
/// if it has one.
fn block_ends(operators: &[Operator<'_>]) -> BTreeMap<usize, usize> {
    let (mut ends, mut open) = (BTreeMap::new(), Vec::new());
    for (index, operator) in operators.iter().enumerate() {
        if matches!(operator, Operator::End | Operator::Else) {
            ends.extend(open.pop().map(|start| (start, index)));
        }
        if matches!(
            operator,
            Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } | Operator::Else
        ) {
            open.push(index);
        }
    }
    ends
}

fn can_fall_through(operator: &Operator<'_>) -> bool {
    !matches!(
        operator,
        Operator::Br { .. }
            | Operator::BrTable { .. }
            | Operator::Else
            | Operator::Return
            | Operator::Unreachable
    )
}
