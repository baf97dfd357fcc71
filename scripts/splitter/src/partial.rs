//! Encodes a partial module, by copying the kept instructions of the complete module.

use std::{collections::BTreeSet, convert::Infallible};

use wasm_encoder::{
    CodeSection, ConstExpr, DataSection, ExportKind, ExportSection, FunctionSection, GlobalSection,
    GlobalType, InstructionSink, Module, TypeSection, ValType,
    reencode::{Error, Reencode, utils},
};
use wasmparser::{
    CodeSectionReader, DataSectionReader, ExportSectionReader, FunctionSectionReader,
    GlobalSectionReader, Parser, TypeSectionReader,
};

use super::{
    data::PartialData,
    guard::{CHECK_EXPORT, Guards},
    precompile,
    program::{WasmProgram, byte_range},
};
use crate::BuildResult;

/// A function body with no locals, `unreachable` and `end`.
const TRAP_BODY: [u8; 3] = [0x00, 0x00, 0x0b];

/// A module that knows where its bytes came from, so that `patch` need not search for them.
pub(super) struct TracedModule {
    pub(super) wasm: Vec<u8>,
    /// For a byte of code, its offset in the complete module. For a byte of data, its address plus
    /// the length of that module. `None` for other bytes.
    pub(super) origins: Vec<Option<usize>>,
}

impl TracedModule {
    pub(super) fn of_complete(wasm: &[u8]) -> BuildResult<Self> {
        let bodies = WasmProgram::parse(wasm)?.bodies;
        let origins: Vec<_> = bodies
            .iter()
            .map(|body| byte_range(body).map(Some).collect())
            .collect();
        Self::new(wasm.to_vec(), &origins, wasm.len())
    }

    fn new(
        wasm: Vec<u8>,
        body_origins: &[Vec<Option<usize>>],
        complete_len: usize,
    ) -> BuildResult<Self> {
        let program = WasmProgram::parse(&wasm)?;
        let mut origins = vec![None; wasm.len()];
        for (body, body_origins) in program.bodies.iter().zip(body_origins) {
            origins[byte_range(body).start..][..body_origins.len()].copy_from_slice(body_origins);
        }
        for segment in &program.data {
            for index in 0..segment.bytes.len() {
                origins[segment.offset + index] = Some(complete_len + segment.address + index);
            }
        }
        Ok(Self { wasm, origins })
    }
}

/// `kept` says which instructions to keep of each of the first functions that `complete` defines.
/// All later functions are omitted.
pub(super) fn encode(
    complete: &[u8],
    program: &WasmProgram<'_>,
    kept: &[Option<&[bool]>],
    guards: &Guards,
    data: &PartialData,
    is_starter: bool,
) -> BuildResult<TracedModule> {
    let (mut functions, mut body_origins) = (Vec::new(), Vec::new());
    let (mut used_guards, mut used_functions) = (BTreeSet::new(), Vec::new());
    for (function, kept) in program.defined_functions().zip(kept) {
        let Some(kept) = kept else {
            functions.push((0, TRAP_BODY.to_vec()));
            body_origins.push(Vec::new());
            continue;
        };
        let range = byte_range(program.body(function));
        let offsets: Vec<usize> = program
            .operators(function)?
            .iter()
            .map(|(_, offset)| *offset)
            .chain([range.end])
            .collect();
        let locals = range.start..offsets[0];
        let (mut body, mut origins) = (
            complete[locals.clone()].to_vec(),
            Vec::from_iter(locals.map(Some)),
        );
        if is_starter {
            precompile::add_prologue(&mut body, program, function)?;
            origins.resize(body.len(), None);
            used_functions.push(function);
        }
        for (index, is_kept) in kept.iter().enumerate() {
            let source = offsets[index]..offsets[index + 1];
            match (is_kept, guards.replacement(source.start)) {
                (true, None) => body.extend(&complete[source.clone()]),
                (true, Some(guard)) => {
                    InstructionSink::new(&mut body).call(guard);
                    used_guards.insert(guard);
                }
                (false, _) if index == 0 || kept[index - 1] => {
                    _ = InstructionSink::new(&mut body).unreachable()
                }
                (false, _) => {}
            }
            origins.extend(source.map(Some));
            origins.resize(body.len(), None);
        }
        functions.push((program.function_types[function as usize], body));
        body_origins.push(origins);
    }
    functions.push((0, TRAP_BODY.to_vec()));
    let added = guards.functions(data).into_iter();
    functions.extend(added.map(|(type_index, function)| (type_index, function.into_raw_body())));
    if is_starter {
        used_guards.retain(|guard| guards.accepts_zero(*guard));
        let entry_point =
            precompile::entry_point(program, used_guards.into_iter(), used_functions.into_iter())?;
        let type_index = program.types.len() + Guards::TYPE_COUNT;
        functions.push((type_index as u32, entry_point.into_raw_body()));
    }
    let mut encoder = Encoder {
        is_starter,
        import_count: program.import_count,
        kept,
        functions,
        guards,
        data,
    };
    let mut module = Module::new();
    encoder.parse_core_module(&mut module, Parser::new(0), complete)?;
    TracedModule::new(module.finish(), &body_origins, complete.len())
}

struct Encoder<'a> {
    /// A starter's last type, global and function are those of `precompile`.
    is_starter: bool,
    import_count: usize,
    kept: &'a [Option<&'a [bool]>],
    /// The type index and the body of each function.
    functions: Vec<(u32, Vec<u8>)>,
    guards: &'a Guards,
    data: &'a PartialData,
}

impl Reencode for Encoder<'_> {
    type Error = Infallible;

    /// Points the table entries of omitted functions to one that traps. A call with another
    /// signature traps as well.
    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        let defined = (function as usize).checked_sub(self.import_count);
        let exists = defined.is_none_or(|index| matches!(self.kept.get(index), Some(Some(_))));
        Ok(if exists {
            function
        } else {
            (self.import_count + self.kept.len()) as u32
        })
    }

    fn parse_type_section(
        &mut self,
        out: &mut TypeSection,
        types: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_type_section(self, out, types)?;
        Guards::add_types(out);
        if self.is_starter {
            out.ty().function([], []);
        }
        Ok(())
    }

    fn parse_global_section(
        &mut self,
        out: &mut GlobalSection,
        globals: GlobalSectionReader<'_>,
    ) -> Result<(), Error> {
        utils::parse_global_section(self, out, globals)?;
        if self.is_starter {
            let flag = GlobalType {
                val_type: ValType::I32,
                mutable: true,
                shared: false,
            };
            out.global(flag, &ConstExpr::i32_const(0));
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        _: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        for (type_index, _) in &self.functions {
            out.function(*type_index);
        }
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        out: &mut ExportSection,
        exports: ExportSectionReader<'_>,
    ) -> Result<(), Error> {
        out.export(CHECK_EXPORT, ExportKind::Func, self.guards.check_function);
        if self.is_starter {
            let last = self.import_count + self.functions.len() - 1;
            out.export(precompile::EXPORT, ExportKind::Func, last as u32);
        }
        utils::parse_export_section(self, out, exports)
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        _: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        for (_, body) in &self.functions {
            out.raw(body);
        }
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> Result<u32, Error> {
        Ok(1)
    }

    fn parse_data_section(
        &mut self,
        out: &mut DataSection,
        _: DataSectionReader<'_>,
    ) -> Result<(), Error> {
        let start = self.guards.read_only.start;
        out.active(
            0,
            &ConstExpr::i32_const(start as i32),
            self.data.memory[start..].to_vec(),
        );
        Ok(())
    }
}
