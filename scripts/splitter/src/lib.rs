//! Derives small partial modules from the app's complete wasm module (`scripts/README.md`).
//!
//! A partial module has the code that a recording executed (`coverage`, `select`), and the static
//! data that this code is likely to read (`data`). It has the memory layout and the table indexes of
//! the complete module, so the app can continue in a larger module at any time.
//!
//! The invariant is that **a partial module does what the complete module does, or traps**. Omitted
//! code is replaced by `unreachable` (`partial`), and reads of omitted data trap too (`guard`). So
//! the heuristics in `select` and `data` affect only how soon the app has to wait.

mod complete;
mod coverage;
mod data;
mod guard;
mod link_map;
mod order;
mod partial;
mod patch;
mod precompile;
mod program;
mod select;

use std::{collections::BTreeMap, error::Error};

use wasmparser::{Validator, WasmFeatures};

use coverage::Coverage;
pub use coverage::instrument;
use data::StaticData;
use guard::Guards;
use partial::TracedModule;
use program::WasmProgram;
use select::{Margin, Selection};

/// The result of a step that reads or writes a module.
pub type BuildResult<T = ()> = Result<T, Box<dyn Error>>;

/// A partial module, and the patch that turns it into the next larger module.
pub struct Part {
    pub wasm: Vec<u8>,
    pub patch: Vec<u8>,
    /// The size, the index and the name of each function, one per line and largest first.
    pub report: String,
}

pub struct Split {
    /// The original module, with its functions reordered and without their names.
    pub complete: Vec<u8>,
    /// The common module, whose patch gives `complete`, and then the starters, whose patches give
    /// the common module.
    pub parts: Vec<Part>,
    /// The address at which the read-only data ends. Only the stack precedes that data.
    pub mutable_start: usize,
}

/// Derives one partial module from each recording, which is the memory that `instrument(wasm)`
/// exported. The first recording is for the common module. `link_map` is the linker's map of `wasm`.
///
/// # Errors
///
/// Fails if the module uses a feature that the guards don't cover, or does not match the other
/// arguments.
pub fn split(wasm: &[u8], recordings: &[Vec<u8>], link_map: &str) -> BuildResult<Split> {
    // SIMD and later proposals have more instructions that read memory or transfer control.
    let features = WasmFeatures::WASM2.difference(WasmFeatures::SIMD);
    Validator::new_with_features(features).validate_all(wasm)?;
    let original = WasmProgram::parse(wasm)?;
    let data = StaticData::new(&original, link_map)?;
    let mut selections = Vec::new();
    for (index, recording) in recordings.iter().enumerate() {
        let margin = if index == 0 {
            Margin::Wide
        } else {
            Margin::Narrow
        };
        selections.push(Selection::new(
            &original,
            Coverage::new(wasm, recording)?,
            margin,
        )?);
    }

    let (order, used_count) = order::by_use(&original, &selections);
    let complete = complete::encode(wasm, &original, &order)?;
    let program = WasmProgram::parse(&complete)?;
    let used = &order[..used_count];
    let guards = Guards::new(&program, used_count, data.read_only_range())?;
    let mut modules = vec![TracedModule::of_complete(&complete)?];
    let mut parts = Vec::new();
    for (index, selection) in selections.iter().enumerate() {
        let kept: Vec<_> = used
            .iter()
            .map(|function| selection.operators(*function))
            .collect();
        let module = partial::encode(
            &complete,
            &program,
            &kept,
            &guards,
            &data.select(selection),
            index > 0,
        )?;
        Validator::new_with_features(features).validate_all(&module.wasm)?;
        parts.push(Part {
            wasm: module.wasm.clone(),
            patch: match index {
                0 => patch::diff(&module, &modules[0], &guards.replaced_instructions()),
                _ => patch::diff(&module, &modules[1], &BTreeMap::new()),
            },
            report: report(&original, used, &module.wasm)?,
        });
        modules.push(module);
    }
    let mutable_start = data.read_only_range().end;
    Ok(Split {
        complete,
        parts,
        mutable_start,
    })
}

fn report(original: &WasmProgram<'_>, functions: &[u32], partial: &[u8]) -> BuildResult<String> {
    let bodies = WasmProgram::parse(partial)?.bodies;
    let sizes = bodies.iter().map(|body| body.as_bytes().len());
    let mut rows: Vec<_> = sizes
        .zip((original.import_count..).zip(functions))
        .collect();
    rows.sort_by(|left, right| right.cmp(left));
    let lines = rows
        .into_iter()
        .map(|(size, (index, function))| format!("{size} {index} {}\n", original.name(*function)));
    Ok(lines.collect())
}
