//! Records which code of a wasm module runs, and which of its static data is read.
//!
//! `instrument` inserts a probe at the start of every straight-line run of instructions. A probe
//! sets one byte in an extra memory, at the address that equals its offset in the original module.
//! Each byte read from the initial memory also sets one, at the module's length plus the address. The
//! contents of the extra memory after a run are the `Coverage`.

use std::convert::Infallible;

use wasm_encoder::{
    BlockType, CodeSection, ExportKind, ExportSection, Function, FunctionSection, MemArg,
    MemArgTarget, MemorySection, MemoryType, Module, TypeSection, ValType,
    reencode::{Error, Reencode, utils},
};
use wasmparser::{
    CodeSectionReader, ExportSectionReader, FunctionBody, FunctionSectionReader,
    MemorySectionReader, Operator, Parser, TypeSectionReader,
};

use super::program::{Load, WASM_PAGE_BYTES, WasmProgram};
use crate::BuildResult;

/// The name under which the instrumented module exports the memory that its probes write to.
const EXPORT_NAME: &str = "coverage";

/// What one or more runs of an instrumented module executed and read.
#[derive(Clone, Copy)]
pub(super) struct Coverage<'a> {
    probes: &'a [u8],
    reads: &'a [u8],
}

impl<'a> Coverage<'a> {
    /// Interprets the memory that `instrument(wasm)` exported.
    pub(super) fn new(wasm: &[u8], memory: &'a [u8]) -> BuildResult<Self> {
        let (probes, reads) = (memory.split_at_checked(wasm.len()))
            .ok_or("the coverage was recorded for a different wasm module")?;
        Ok(Self { probes, reads })
    }

    pub(super) fn was_called(self, body: &FunctionBody<'_>) -> BuildResult<bool> {
        Ok(self.probe_ran(body.get_operators_reader()?.original_position() as usize))
    }

    pub(super) fn probe_ran(self, offset: usize) -> bool {
        self.probes[offset] != 0
    }

    pub(super) fn was_read(self, address: usize) -> bool {
        self.reads[address] != 0
    }
}

/// Returns whether a probe follows `operator`, because the next instruction can run without it or
/// be skipped by it. Every function also starts with a probe.
pub(super) fn is_followed_by_probe(operator: &Operator<'_>) -> bool {
    matches!(
        operator,
        Operator::If { .. } | Operator::Else | Operator::End | Operator::BrIf { .. }
    )
}

/// Returns a copy of a wasm module that records its coverage in the exported memory `coverage`.
pub fn instrument(wasm: &[u8]) -> BuildResult<Vec<u8>> {
    let program = WasmProgram::parse(wasm)?;
    let mut instrumenter = Instrumenter {
        program: &program,
        module_bytes: wasm.len() as u64,
        data_start: program
            .data
            .first()
            .map_or(0, |segment| segment.address as i32),
        memory_bytes: program.initial_memory_bytes() as u64,
    };
    let mut module = Module::new();
    instrumenter.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Instrumenter<'a> {
    program: &'a WasmProgram<'a>,
    module_bytes: u64,
    data_start: i32,
    memory_bytes: u64,
}

impl Instrumenter<'_> {
    fn coverage_memory_index(&self) -> u32 {
        self.program.memories.len() as u32
    }

    fn coverage_memory(&self) -> MemArg {
        MemArg {
            offset: 0,
            align: 0,
            target: MemArgTarget::Memory(self.coverage_memory_index()),
            ordering: None,
        }
    }

    /// Builds the function that is called before each load. It takes the load's address operand,
    /// offset and length, records those bytes, and returns the operand.
    fn build_read_recorder(&self) -> Function {
        let mut function = Function::new([]);
        let mut code = function.instructions();
        code.local_get(0)
            .local_get(1)
            .i32_add()
            .local_tee(1)
            .local_get(2)
            .i32_add()
            .i32_const(self.data_start)
            .i32_gt_u();
        code.local_get(1)
            .local_get(2)
            .i32_add()
            .i32_const(self.memory_bytes as i32)
            .i32_le_u();
        code.i32_and().if_(BlockType::Empty);
        code.local_get(1)
            .i32_const(self.module_bytes as i32)
            .i32_add();
        code.i32_const(1)
            .local_get(2)
            .memory_fill(self.coverage_memory_index());
        code.end().local_get(0).end();
        function
    }

    /// Builds the function that replaces `memory.copy`.
    fn build_recorded_copy(&self) -> Function {
        let mut function = Function::new([]);
        let mut code = function.instructions();
        code.local_get(0).local_get(1).i32_const(0).local_get(2);
        code.call(self.program.function_types.len() as u32);
        code.local_get(2).memory_copy(0, 0).end();
        function
    }
}

impl Reencode for Instrumenter<'_> {
    type Error = Infallible;

    fn parse_type_section(
        &mut self,
        out: &mut TypeSection,
        types: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_type_section(self, out, types)?;
        out.ty().function([ValType::I32; 3], [ValType::I32]);
        out.ty().function([ValType::I32; 3], []);
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        functions: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_function_section(self, out, functions)?;
        out.function(self.program.types.len() as u32)
            .function(self.program.types.len() as u32 + 1);
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        bodies: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_code_section(self, out, bodies)?;
        out.function(&self.build_read_recorder());
        out.function(&self.build_recorded_copy());
        Ok(())
    }

    fn parse_memory_section(
        &mut self,
        out: &mut MemorySection,
        memories: MemorySectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_memory_section(self, out, memories)?;
        out.memory(MemoryType {
            minimum: (self.module_bytes + self.memory_bytes).div_ceil(WASM_PAGE_BYTES),
            maximum: None,
            memory64: false,
            shared: false,
            page_size_log2: None,
        });
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        out: &mut ExportSection,
        exports: ExportSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_export_section(self, out, exports)?;
        out.export(
            EXPORT_NAME,
            ExportKind::Memory,
            self.coverage_memory_index(),
        );
        Ok(())
    }

    fn parse_function_body(
        &mut self,
        out: &mut CodeSection,
        body: FunctionBody<'_>,
    ) -> Result<(), Error> {
        let read_recorder = self.program.function_types.len() as u32;
        let mut function = self.new_function_with_parsed_locals(&body)?;
        let mut needs_probe = true;
        for item in body.get_operators_reader()?.into_iter_with_offsets() {
            let (operator, offset) = item?;
            let mut code = function.instructions();
            if needs_probe {
                code.i32_const(offset as i32).i32_const(1);
                code.i32_store8(self.coverage_memory());
            }
            if let Some(load) = Load::of(&operator) {
                code.i32_const(load.offset as i32)
                    .i32_const(load.bytes as i32)
                    .call(read_recorder);
            }
            needs_probe = is_followed_by_probe(&operator);
            match operator {
                Operator::MemoryCopy { .. } => _ = code.call(read_recorder + 1),
                _ => _ = function.instruction(&self.instruction(operator)?),
            }
        }
        out.function(&function);
        Ok(())
    }
}
