//! Encodes the complete module: the original one with its functions in a new order, and with its
//! globals exported, so that the loader can carry them over from a partial module.

use std::convert::Infallible;

use wasm_encoder::{
    CodeSection, ExportKind, ExportSection, FunctionSection, Module,
    reencode::{Error, Reencode, utils},
};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, ExportSectionReader, FunctionSectionReader, Parser,
};

use super::program::WasmProgram;
use crate::BuildResult;

/// `order` has the original index of every defined function.
pub(super) fn encode(
    wasm: &[u8],
    program: &WasmProgram<'_>,
    order: &[u32],
) -> BuildResult<Vec<u8>> {
    let mut indexes: Vec<u32> = (0..program.function_types.len() as u32).collect();
    for (index, function) in program.defined_functions().zip(order) {
        indexes[*function as usize] = index;
    }
    let mut module = Module::new();
    Encoder {
        program,
        order,
        indexes,
    }
    .parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Encoder<'a> {
    program: &'a WasmProgram<'a>,
    order: &'a [u32],
    /// The new index of each function.
    indexes: Vec<u32>,
}

impl Reencode for Encoder<'_> {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.indexes[function as usize])
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        _: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        for function in self.order {
            out.function(self.program.function_types[*function as usize]);
        }
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        out: &mut ExportSection,
        exports: ExportSectionReader<'_>,
    ) -> Result<(), Error> {
        for global in &self.program.mutable_globals {
            out.export(
                &format!("mutable_global_{global}"),
                ExportKind::Global,
                *global,
            );
        }
        utils::parse_export_section(self, out, exports)
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        _: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        for function in self.order {
            self.parse_function_body(out, self.program.body(*function).clone())?;
        }
        Ok(())
    }

    /// Drops the function names and the producer's metadata.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: CustomSectionReader<'_>,
    ) -> Result<(), Error> {
        Ok(())
    }
}
