//! Extracts the unexecuted branches of executed functions into new functions.
//!
//! Inlining makes the functions that run at startup large. The shell's main loop, for example,
//! contains most of the shell. Outlining turns their unused branches into functions of their own,
//! which can then be deferred like any other function that did not run.

mod liveness;
mod regions;
mod write;

use std::{collections::BTreeMap, convert::Infallible};

use wasm_encoder::{
    CodeSection, Function, FunctionSection, Module, TypeSection, ValType,
    reencode::{Error, Reencode, utils},
};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, FuncValidatorAllocations, FunctionSectionReader,
    Parser, TypeSectionReader, ValidPayload, Validator,
};

use super::{coverage::Coverage, program::WasmProgram};
use crate::BuildResult;
use regions::AnalyzedFunction;

/// The parameter types and result types of a function.
type Signature = (Vec<ValType>, Vec<ValType>);

/// Outlines the unused regions of each function for which `should_outline` returns true, given its
/// index. Existing functions keep their indexes, and the new ones follow them. Custom sections are
/// dropped.
pub(super) fn outline_unused_code(
    wasm: &[u8],
    program: &WasmProgram<'_>,
    coverage: Coverage<'_>,
    should_outline: impl Fn(usize) -> bool,
) -> BuildResult<Vec<u8>> {
    let mut outliner = Outliner {
        program,
        rewritten: BTreeMap::new(),
        added: Vec::new(),
        signatures: Vec::new(),
    };
    let mut validator = Validator::new();
    for payload in Parser::new(0).parse_all(wasm) {
        if let ValidPayload::Func(function, body) = validator.payload(&payload?)?
            && should_outline(function.index as usize)
        {
            let index = function.index as usize;
            let validator = function.into_validator(FuncValidatorAllocations::default());
            let analyzed = AnalyzedFunction::new(program, validator, &body, coverage)?;
            outliner.rewrite(index, &analyzed)?;
        }
    }
    let mut module = Module::new();
    outliner.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Outliner<'a> {
    program: &'a WasmProgram<'a>,
    /// The new bodies of the functions that had regions outlined, by function index.
    rewritten: BTreeMap<usize, Function>,
    /// The type index and body of each new function.
    added: Vec<(u32, Function)>,
    /// The new function types, which follow the module's own.
    signatures: Vec<Signature>,
}

impl Outliner<'_> {
    fn rewrite(&mut self, index: usize, function: &AnalyzedFunction<'_>) -> BuildResult {
        if function.regions.is_empty() {
            return Ok(());
        }
        let interfaces = liveness::region_interfaces(function)?;
        let first_callee = (self.program.function_types.len() + self.added.len()) as u32;
        for (region, interface) in function.regions.iter().zip(&interfaces) {
            let type_index = self.type_index(write::signature(function, region, interface));
            let body = write::outlined_body(function, region, interface)?;
            self.added.push((type_index, body));
        }
        let body = write::remaining_body(function, &interfaces, first_callee)?;
        self.rewritten.insert(index, body);
        Ok(())
    }

    fn type_index(&mut self, signature: Signature) -> u32 {
        let known = self.signatures.iter().position(|each| *each == signature);
        let position = known.unwrap_or_else(|| {
            self.signatures.push(signature);
            self.signatures.len() - 1
        });
        (self.program.signatures.len() + position) as u32
    }
}

impl Reencode for Outliner<'_> {
    type Error = Infallible;

    fn parse_type_section(
        &mut self,
        out: &mut TypeSection,
        types: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_type_section(self, out, types)?;
        for (parameters, results) in &self.signatures {
            out.ty().function(parameters.clone(), results.clone());
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        functions: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_function_section(self, out, functions)?;
        for (type_index, _) in &self.added {
            out.function(*type_index);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        bodies: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        for (index, body) in (self.program.import_count..).zip(bodies) {
            match self.rewritten.get(&index) {
                Some(rewritten) => out.function(rewritten),
                None => out.raw(body?.as_bytes()),
            };
        }
        for (_, body) in &self.added {
            out.function(body);
        }
        Ok(())
    }

    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: CustomSectionReader<'_>,
    ) -> Result<(), Error> {
        Ok(())
    }
}
