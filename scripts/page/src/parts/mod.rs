//! Splits a wasm module into a first part, which is needed at startup, and a deferred part ("the
//! rest"), which is downloaded afterward.
//!
//! The split follows a recording of what startup executes (`coverage`). Functions that did not run
//! are deferred, and so are the large unused branches of those that did (`outline`), and the static
//! data that only deferred code refers to (`data`).
//!
//! Both parts share the same memory, tables and globals, so the split is invisible to the program.
//! In the first part, each deferred function that is referenced is replaced by a stub that calls it
//! through a table. The deferred part fills that table when it is instantiated. A stub that runs
//! before then calls the program's own `LOADER_FUNCTION`, which blocks until the deferred part has
//! loaded. So an incomplete recording makes the program wait, but never changes what it does.

mod coverage;
mod data;
mod link_map;
mod order;
mod outline;
mod program;
mod write;

use std::collections::BTreeSet;

use crate::BuildResult;
use coverage::Coverage;
pub use coverage::instrument;
use data::DataPlan;
use program::WasmProgram;

/// The end of the name of the function that blocks until the deferred part has loaded
/// (`src/web/ui-base/src/platform/rest.rs`).
const LOADER_FUNCTION: &str = "::platform::rest::need";

/// The minimum size of unused code that is deferred. Deferring costs about 30 bytes. Smaller pieces
/// also tend to be rare cases of common work, such as growing a buffer, which should not have to
/// wait for a download.
const MIN_DEFERRED_BYTES: usize = 160;

/// The two wasm modules that result from a split.
pub struct SplitModule {
    /// The encoded module that is loaded at startup.
    pub first: Vec<u8>,
    /// The encoded deferred module. It imports the first part's exports under the module name
    /// `first`.
    pub rest: Vec<u8>,
    /// The size in bytes and the name of each function in the first part, largest first.
    pub first_functions: Vec<(usize, String)>,
}

/// The assignment of a wasm module's functions and data to the first part and the deferred part.
struct SplitPlan {
    /// The functions that each part defines, in order, without stubs.
    first: Vec<u32>,
    deferred: Vec<u32>,
    /// The deferred functions that need a stub in the first part, sorted by type. This is also
    /// their order in the stub table.
    stubs: Vec<u32>,
    /// The functions of the first part that the deferred part calls.
    shared: Vec<u32>,
    /// The index of the function that blocks until the deferred part has loaded.
    loader: u32,
    data: DataPlan,
}

/// Splits a wasm module in two. `coverage` is the memory that `instrument(wasm)` exported after
/// startup, and `link_map` is the linker's map of the module.
///
/// # Errors
///
/// Fails if the module cannot be parsed or re-encoded, has imports other than functions, has no
/// function named `LOADER_FUNCTION` in its name section, or does not match the other arguments.
pub fn split(wasm: &[u8], coverage: &[u8], link_map: &str) -> BuildResult<SplitModule> {
    let coverage = Coverage::new(wasm, coverage)?;
    let original = WasmProgram::parse(wasm)?;
    let mut names = original.names.iter();
    let (&loader, _) = (names.find(|(_, name)| name.ends_with(LOADER_FUNCTION))).ok_or(
        "cannot split the wasm module: the function that loads the second part is missing",
    )?;

    // Imports always belong to the first part, even if only the deferred part calls them.
    let mut in_first_part = vec![true; original.import_count];
    for body in &original.bodies {
        in_first_part.push(coverage.was_called(body)?);
    }
    // The loader cannot wait for the part that it loads.
    let loader_functions = original.reachable_from(loader);
    for function in &loader_functions {
        in_first_part[*function as usize] = true;
    }
    let outlined = outline::outline_unused_code(wasm, &original, coverage, |function| {
        in_first_part[function]
            && !loader_functions.contains(&(function as u32))
            && !is_runtime_function(&original, function)
    })?;
    let program = WasmProgram::parse(&outlined)?;
    keep_likely_callees(&original, &program, &mut in_first_part);

    let mut called: BTreeSet<u32> = program.callees_of(|function| in_first_part[function]);
    called.extend(program.roots());
    let called_later = program.callees_of(|function| !in_first_part[function]);
    let is_first = |function: &u32| in_first_part[*function as usize];
    let defined = program.import_count as u32..program.function_types.len() as u32;
    let (first, deferred): (Vec<u32>, Vec<u32>) = defined.partition(is_first);
    let first = order::by_similarity(&program, &first);
    let mut shared: Vec<u32> = called_later.into_iter().filter(is_first).collect();
    order::sort_imports(&program, &mut shared, &first);
    let mut stubs: Vec<u32> = called.into_iter().filter(|each| !is_first(each)).collect();
    stubs.sort_by_key(|function| program.function_types[*function as usize]);
    let plan = SplitPlan {
        stubs,
        shared,
        data: data::plan(&program, &in_first_part, coverage, link_map)?,
        first,
        deferred: order::by_similarity(&program, &deferred),
        loader,
    };
    Ok(SplitModule {
        first: write::encode_first_part(&program, &plan, &outlined)?,
        rest: write::encode_deferred_part(&program, &plan)?,
        first_functions: first_function_sizes(&original, &program, &in_first_part),
    })
}

/// Returns whether a function is part of the allocator or of `core`, and not generic. Its rare
/// paths, such as the slow way to print a float, depend on values that no recording can cover.
fn is_runtime_function(program: &WasmProgram<'_>, function: usize) -> bool {
    program.names.get(&(function as u32)).is_some_and(|name| {
        // The float formatter is generic, but only over `f32` and `f64`.
        name.contains("dlmalloc")
            || name.contains("::fmt::float::")
            || (name.starts_with("core[") && !name.contains('<'))
    })
}

/// Adds the small functions and runtime functions that the first part calls to it, and extends
/// `in_first_part` to the outlined functions, which are always deferred.
fn keep_likely_callees(
    original: &WasmProgram<'_>,
    outlined: &WasmProgram<'_>,
    in_first_part: &mut Vec<bool>,
) {
    in_first_part.resize(outlined.function_types.len(), false);
    let is_likely = |function: usize| {
        let body = original.bodies.get(function - original.import_count);
        body.is_some_and(|body| body.range().len() < MIN_DEFERRED_BYTES)
            || is_runtime_function(original, function)
    };
    // A hash table calls its key comparison through a pointer, and only when two hashes collide,
    // which a recording may never see.
    for (&function, name) in &original.names {
        if name.contains("hashbrown") && is_likely(function as usize) {
            in_first_part[function as usize] = true;
        }
    }
    loop {
        let callees = outlined.callees_of(|function| in_first_part[function]);
        let added: Vec<usize> = (callees.into_iter().map(|function| function as usize))
            .filter(|&function| !in_first_part[function] && is_likely(function))
            .collect();
        if added.is_empty() {
            return;
        }
        for function in added {
            in_first_part[function] = true;
        }
    }
}

fn first_function_sizes(
    original: &WasmProgram<'_>,
    outlined: &WasmProgram<'_>,
    in_first_part: &[bool],
) -> Vec<(usize, String)> {
    let mut sizes: Vec<_> = (outlined.import_count..)
        .zip(&outlined.bodies)
        .filter(|(index, _)| in_first_part[*index])
        .map(|(index, body)| {
            let name = original.names.get(&(index as u32)).unwrap_or(&"(unnamed)");
            (body.range().len(), (*name).to_owned())
        })
        .collect();
    sizes.sort_by(|left, right| right.cmp(left));
    sizes
}
