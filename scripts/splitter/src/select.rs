//! Chooses the instructions of a partial module: those that a recording executed, and a margin of
//! small branches and callees around them, which similar input is likely to need.

use std::collections::BTreeMap;

use wasmparser::Operator;

use super::{
    coverage::{Coverage, is_followed_by_probe},
    program::{Load, WasmProgram},
};
use crate::BuildResult;

/// The crates whose rare branches depend on sizes and hashes, which no recording can cover.
const LIBRARIES: [&str; 8] = [
    "core",
    "alloc",
    "std",
    "hashbrown",
    "indexmap",
    "imbl",
    "imbl_sized_chunks",
    "yew",
];

/// How much code and data a partial module has beyond what was recorded.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Margin {
    Narrow,
    Wide,
}

pub(super) struct Selection<'a> {
    pub(super) coverage: Coverage<'a>,
    pub(super) margin: Margin,
    /// For each selected function, whether each of its instructions is kept. A run of omitted
    /// instructions always extends to the end of its block.
    functions: BTreeMap<u32, Vec<bool>>,
    /// The constants of the kept instructions that could be addresses.
    pub(super) constants: Vec<u32>,
}

impl<'a> Selection<'a> {
    pub(super) fn new(
        program: &WasmProgram<'_>,
        coverage: Coverage<'a>,
        margin: Margin,
    ) -> BuildResult<Self> {
        let rules = Rules::new(program, coverage, margin)?;
        let mut worklist: Vec<u32> = program.exports.values().copied().collect();
        for function in program.defined_functions() {
            // A hash table calls its key comparison through a pointer, and only on a collision.
            let is_comparison = program.name(function).contains("hashbrown")
                && program.body(function).as_bytes().len() < 160;
            if is_comparison || coverage.was_called(program.body(function))? {
                worklist.push(function);
            }
        }
        let (mut functions, mut constants) = (BTreeMap::new(), Vec::new());
        while let Some(function) = worklist.pop() {
            if (function as usize) < program.import_count || functions.contains_key(&function) {
                continue;
            }
            let operators = program.operators(function)?;
            let kept = rules.kept_operators(function, &operators);
            for ((operator, _), _) in operators.iter().zip(&kept).filter(|(_, is_kept)| **is_kept) {
                match *operator {
                    Operator::Call { function_index } | Operator::RefFunc { function_index } => {
                        worklist.push(function_index)
                    }
                    Operator::I32Const { value } => constants.push(value as u32),
                    // The optimizer can pack a pointer and its neighbor into one 64-bit store.
                    Operator::I64Const { value } => {
                        constants.extend([value as u32, (value >> 32) as u32])
                    }
                    _ => constants.extend(Load::of(operator).map(|load| load.offset)),
                }
            }
            functions.insert(function, kept);
        }
        Ok(Self {
            coverage,
            margin,
            functions,
            constants,
        })
    }

    /// Returns which instructions of a function are kept, or `None` if the function is omitted.
    pub(super) fn operators(&self, function: u32) -> Option<&[bool]> {
        self.functions.get(&function).map(Vec::as_slice)
    }
}

struct Rules<'a> {
    coverage: Coverage<'a>,
    /// For each function, the size from which unexecuted code is omitted.
    limits: Vec<usize>,
    /// Whether each function is kept if kept code calls it.
    is_available: Vec<bool>,
}

impl<'a> Rules<'a> {
    fn new(program: &WasmProgram<'_>, coverage: Coverage<'a>, margin: Margin) -> BuildResult<Self> {
        let count = program.function_types.len();
        let mut limits: Vec<usize> = (0..count as u32)
            .map(|function| size_limit(program.name(function), margin))
            .collect();
        // The JavaScript glue calls these in the middle of an import, where the app cannot pause.
        for (name, export) in &program.exports {
            if name.starts_with("__") && !name.ends_with("_start") && !name.ends_with("_closure") {
                for function in program.reachable_from(*export)? {
                    limits[function as usize] = usize::MAX;
                }
            }
        }
        let mut rules = Self {
            coverage,
            limits,
            is_available: vec![true; count],
        };
        let mut candidates = Vec::new();
        for function in program.defined_functions() {
            let body = program.body(function);
            if coverage.was_called(body)? {
                continue;
            }
            match body.as_bytes().len() < rules.limits[function as usize] {
                true => candidates.push((function, program.operators(function)?)),
                false => rules.is_available[function as usize] = false,
            }
        }
        loop {
            let count = candidates.len();
            candidates.retain(|(function, operators)| {
                rules.is_available[*function as usize] = !rules.always_traps(operators);
                rules.is_available[*function as usize]
            });
            if candidates.len() == count {
                return Ok(rules);
            }
        }
    }

    /// Returns whether code panics or calls an omitted function before its first branch.
    fn always_traps(&self, operators: &[(Operator<'_>, usize)]) -> bool {
        let outcome = operators.iter().find_map(|(operator, _)| match operator {
            Operator::Unreachable => Some(true),
            Operator::Call { function_index } => {
                (!self.is_available[*function_index as usize]).then_some(true)
            }
            Operator::Br { .. } | Operator::BrTable { .. } | Operator::Return => Some(false),
            _ => is_followed_by_probe(operator).then_some(false),
        });
        outcome == Some(true)
    }

    fn kept_operators(&self, function: u32, operators: &[(Operator<'_>, usize)]) -> Vec<bool> {
        let mut kept = vec![true; operators.len()];
        let mut index = 0;
        while let Some((_, offset)) = operators.get(index) {
            let has_probe = index == 0 || is_followed_by_probe(&operators[index - 1].0);
            if has_probe && !self.coverage.probe_ran(*offset) {
                // Nothing can jump into the middle of a block, so the rest of it did not run either.
                let end = index + distance_to_block_end(&operators[index..]);
                if operators[end].1 - offset >= self.limits[function as usize]
                    || self.always_traps(&operators[index..])
                {
                    kept[index..end].fill(false);
                    index = end;
                }
            }
            index += 1;
        }
        kept
    }
}

/// Returns the size in bytes from which unexecuted code in a function with this name is omitted.
fn size_limit(name: &str, margin: Margin) -> usize {
    let crate_name = name
        .trim_start_matches(['<', '&', '[', '('])
        .split('[')
        .next()
        .unwrap_or_default();
    // Rare paths here, such as the slow way to print a float, depend on arbitrary values.
    if name.contains("::fmt::float::") || (crate_name == "core" && !name.contains('<')) {
        return usize::MAX;
    }
    // How far Yew compares a component's properties depends on the timing of frames.
    if name.contains("Props as ") && name.ends_with("PartialEq>::eq") {
        return usize::MAX;
    }
    let is_derived = name.ends_with("PartialEq>::eq") || name.ends_with("Clone>::clone");
    match (margin, is_derived || LIBRARIES.contains(&crate_name)) {
        (Margin::Narrow, false) => 160,
        (Margin::Narrow, true) => 600,
        (Margin::Wide, false) => 400,
        (Margin::Wide, true) => 2000,
    }
}

/// Returns the index of the `end` or `else` that closes the block of the first instruction.
fn distance_to_block_end(operators: &[(Operator<'_>, usize)]) -> usize {
    let mut depth = 0;
    let is_inside = |(operator, _): &&(Operator<'_>, usize)| {
        match operator {
            Operator::End | Operator::Else if depth == 0 => return false,
            Operator::End => depth -= 1,
            Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } => depth += 1,
            _ => {}
        }
        true
    };
    operators.iter().take_while(is_inside).count()
}
