//! Lets a worker compile a starter while the main thread runs it.
//!
//! V8 compiles a function on its first call, which takes most of the app's startup time. All
//! instances of a module share the compiled code. So a starter exports a function that calls every
//! other one, after setting a flag that makes them return at once. The flag stays set, so the export
//! is only for an instance that is then discarded.

use wasm_encoder::{BlockType, Function, InstructionSink};
use wasmparser::ValType;

use super::program::WasmProgram;
use crate::BuildResult;

pub(super) const EXPORT: &str = "precompile";

/// Appends the instructions that return from `function` if the flag is set. The flag is the global
/// after those of `program`.
pub(super) fn add_prologue(
    body: &mut Vec<u8>,
    program: &WasmProgram<'_>,
    function: u32,
) -> BuildResult {
    let mut code = InstructionSink::new(body);
    code.global_get(program.global_count).if_(BlockType::Empty);
    push_zeros(&mut code, program.signature(function).results())?;
    code.return_().end();
    Ok(())
}

/// Returns the exported function. `functions` have the prologue, and `guards` accept the address 0.
pub(super) fn entry_point(
    program: &WasmProgram<'_>,
    guards: impl Iterator<Item = u32>,
    functions: impl Iterator<Item = u32>,
) -> BuildResult<Function> {
    let mut entry_point = Function::new([]);
    let mut code = entry_point.instructions();
    code.i32_const(1).global_set(program.global_count);
    for guard in guards {
        code.i32_const(0).call(guard).drop();
    }
    for function in functions {
        let signature = program.signature(function);
        push_zeros(&mut code, signature.params())?;
        code.call(function);
        for _ in signature.results() {
            code.drop();
        }
    }
    code.end();
    Ok(entry_point)
}

fn push_zeros(code: &mut InstructionSink<'_>, types: &[ValType]) -> BuildResult {
    for value_type in types {
        match value_type {
            ValType::I32 => code.i32_const(0),
            ValType::I64 => code.i64_const(0),
            ValType::F32 => code.f32_const(0.0.into()),
            ValType::F64 => code.f64_const(0.0.into()),
            ValType::V128 => code.v128_const(0),
            ValType::Ref(reference) => code.ref_null(reference.heap_type().try_into()?),
        };
    }
    Ok(())
}
