//! Records which code of a wasm module runs, and which of its static data is read.
//!
//! `instrument` inserts a probe at the start of every straight-line run of instructions. A probe
//! sets one byte in an extra memory, at the address that equals its offset in the original module.
//! Each load from the initial memory also sets a byte, at the module's length plus the address. The
//! contents of the extra memory after a run are the `Coverage`.

use std::convert::Infallible;

use wasm_encoder::{
    BlockType, CodeSection, ExportKind, ExportSection, Function, FunctionSection, MemArg,
    MemorySection, MemoryType, Module, TypeSection, ValType,
    reencode::{Error, Reencode, utils},
};
use wasmparser::{
    CodeSectionReader, ExportSectionReader, FunctionBody, FunctionSectionReader,
    MemorySectionReader, Operator, Parser, TypeSectionReader,
};

use super::program::{WASM_PAGE_BYTES, WasmProgram, load_offset};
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
        Ok(self.probe_ran(body.get_operators_reader()?.original_position()))
    }

    pub(super) fn probe_ran(self, offset: usize) -> bool {
        self.probes[offset] != 0
    }

    pub(super) fn read_addresses(self) -> impl Iterator<Item = u32> {
        let bytes = (0..).zip(self.reads);
        bytes.filter_map(|(address, byte)| (*byte != 0).then_some(address))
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
        memory_bytes: program.initial_memory_bytes() as u64,
    };
    let mut module = Module::new();
    instrumenter.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Instrumenter<'a> {
    program: &'a WasmProgram<'a>,
    module_bytes: u64,
    memory_bytes: u64,
}

impl Instrumenter<'_> {
    fn coverage_memory(&self, offset: u64) -> MemArg {
        MemArg {
            offset,
            align: 0,
            memory_index: self.program.memories.len() as u32,
        }
    }

    /// Builds the function that is called before each load. It takes the load's address operand and
    /// offset, records their sum, and returns the operand.
    fn build_read_recorder(&self) -> Function {
        let mut function = Function::new([]);
        let mut code = function.instructions();
        code.local_get(0).local_get(1).i32_add().local_tee(1);
        code.i32_const(self.memory_bytes as i32).i32_lt_u();
        code.if_(BlockType::Empty).local_get(1).i32_const(1);
        code.i32_store8(self.coverage_memory(self.module_bytes));
        code.end().local_get(0).end();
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
        out.ty().function([ValType::I32; 2], [ValType::I32]);
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        functions: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_function_section(self, out, functions)?;
        out.function(self.program.signatures.len() as u32);
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        bodies: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_code_section(self, out, bodies)?;
        out.function(&self.build_read_recorder());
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
            self.coverage_memory(0).memory_index,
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
                code.i32_store8(self.coverage_memory(0));
            }
            if let Some(offset) = load_offset(&operator) {
                code.i32_const(offset as i32).call(read_recorder);
            }
            needs_probe = is_followed_by_probe(&operator);
            function.instruction(&self.instruction(operator)?);
        }
        out.function(&function);
        Ok(())
    }
}
