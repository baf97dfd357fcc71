//! Encodes the two parts of a split wasm module.

use std::convert::Infallible;

use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, DataSection, ElementSection, Elements, EntityType,
    ExportKind, ExportSection, Function, FunctionSection, ImportSection, Module, RefType,
    TableSection, TableType, TypeSection,
    reencode::{Error, Reencode, utils},
};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, DataSectionReader, ExportSectionReader,
    FunctionSectionReader, Parser, TableSectionReader,
};

use super::{SplitPlan, data::Segment, program::WasmProgram};
use crate::BuildResult;

type ReencodeResult<T = ()> = Result<T, Error<Infallible>>;

/// The module name under which the deferred part imports the first part's exports.
const IMPORT_MODULE_NAME: &str = "first";

/// Maps each original function index to its index in one part of the split module, or to `None` if
/// that part never references the function.
struct FunctionIndexMap(Vec<Option<u32>>);

impl FunctionIndexMap {
    /// Assigns consecutive new indexes to `functions`, in order. `count` is the number of functions
    /// in the original module.
    fn from_order(count: usize, functions: impl Iterator<Item = u32>) -> Self {
        let mut indexes = vec![None; count];
        for (new_index, function) in (0..).zip(functions) {
            indexes[function as usize] = Some(new_index);
        }
        Self(indexes)
    }
}

impl Reencode for FunctionIndexMap {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> ReencodeResult<u32> {
        Ok(self.0[function as usize]
            .expect("every referenced function is defined or imported in this part"))
    }
}

/// Returns the kind and original index of each item that the first part exports to the deferred
/// part. An item's position in this list is its export name.
fn shared_items(program: &WasmProgram<'_>, plan: &SplitPlan) -> Vec<(ExportKind, u32)> {
    let all_of_kind = |kind, count: usize| (0..count as u32).map(move |index| (kind, index));
    all_of_kind(ExportKind::Memory, program.memories.len())
        // The extra table is the stub table.
        .chain(all_of_kind(ExportKind::Table, program.tables.len() + 1))
        .chain(all_of_kind(ExportKind::Global, program.globals.len()))
        .chain(plan.shared.iter().map(|index| (ExportKind::Func, *index)))
        .collect()
}

/// Returns the type of the table through which stubs call deferred functions.
fn stub_table_type(plan: &SplitPlan) -> TableType {
    let count = plan.stubs.len() as u64;
    TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum: count,
        maximum: Some(count),
        shared: false,
    }
}

/// Encodes the first part: the original module without the deferred functions, with stubs and extra
/// exports added.
pub(super) fn encode_first_part(
    program: &WasmProgram<'_>,
    plan: &SplitPlan,
    wasm: &[u8],
) -> BuildResult<Vec<u8>> {
    let imported = 0..program.import_count as u32;
    // The stubs are similar, so they compress best when they are adjacent.
    let included: Vec<u32> = [&plan.first[..], &plan.stubs].concat();
    let index_map = FunctionIndexMap::from_order(
        program.function_types.len(),
        imported.chain(included.iter().copied()),
    );
    let mut encoder = FirstPartEncoder {
        program,
        plan,
        functions: included,
        index_map,
    };
    let mut module = Module::new();
    encoder.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct FirstPartEncoder<'a> {
    program: &'a WasmProgram<'a>,
    plan: &'a SplitPlan,
    /// The original indexes of the functions defined in the first part, including stubs but not
    /// imports.
    functions: Vec<u32>,
    index_map: FunctionIndexMap,
}

impl FirstPartEncoder<'_> {
    fn stub_table_index(&self) -> u32 {
        self.program.tables.len() as u32
    }

    /// Returns the index of the generated function that ensures the deferred part is loaded. It
    /// comes after all other functions.
    fn ensure_loaded_function_index(&self) -> u32 {
        (self.program.import_count + self.functions.len()) as u32
    }

    fn build_stub(&self, slot: usize, function: u32) -> Function {
        let type_index = self.program.function_types[function as usize];
        let mut stub = Function::new([]);
        let mut code = stub.instructions();
        code.call(self.ensure_loaded_function_index());
        for parameter in 0..self.program.signatures[type_index as usize].params().len() {
            code.local_get(parameter as u32);
        }
        code.i32_const(slot as i32)
            .call_indirect(self.stub_table_index(), type_index)
            .end();
        stub
    }

    /// Builds the wasm function that every stub calls first. That function blocks until the
    /// deferred part has loaded, and returns immediately if the stub table is already filled.
    fn build_ensure_loaded_function(&mut self) -> ReencodeResult<Function> {
        let loader = self.function_index(self.plan.loader)?;
        let mut function = Function::new([]);
        let mut code = function.instructions();
        code.i32_const(0)
            .table_get(self.stub_table_index())
            .ref_is_null();
        code.if_(BlockType::Empty).call(loader).end().end();
        Ok(function)
    }
}

impl Reencode for FirstPartEncoder<'_> {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> ReencodeResult<u32> {
        self.index_map.function_index(function)
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        _: FunctionSectionReader<'_>,
    ) -> ReencodeResult {
        for function in &self.functions {
            out.function(self.program.function_types[*function as usize]);
        }
        // The generated function reuses the loader's type, which has no parameters or results.
        out.function(self.program.function_types[self.plan.loader as usize]);
        Ok(())
    }

    fn parse_table_section(
        &mut self,
        out: &mut TableSection,
        tables: TableSectionReader<'_>,
    ) -> ReencodeResult {
        utils::parse_table_section(self, out, tables)?;
        out.table(stub_table_type(self.plan));
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        out: &mut ExportSection,
        exports: ExportSectionReader<'_>,
    ) -> ReencodeResult {
        utils::parse_export_section(self, out, exports)?;
        for (name, (kind, mut index)) in shared_items(self.program, self.plan)
            .into_iter()
            .enumerate()
        {
            if kind == ExportKind::Func {
                index = self.function_index(index)?;
            }
            out.export(&name.to_string(), kind, index);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        _: CodeSectionReader<'_>,
    ) -> ReencodeResult {
        for function in &self.plan.first {
            let body = &self.program.bodies[*function as usize - self.program.import_count];
            self.parse_function_body(out, body.clone())?;
        }
        for (slot, function) in self.plan.stubs.iter().enumerate() {
            out.function(&self.build_stub(slot, *function));
        }
        out.function(&self.build_ensure_loaded_function()?);
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> ReencodeResult<u32> {
        Ok(self.plan.data.first.len() as u32)
    }

    fn parse_data_section(
        &mut self,
        out: &mut DataSection,
        _: DataSectionReader<'_>,
    ) -> ReencodeResult {
        *out = encode_data(&self.plan.data.first);
        Ok(())
    }

    /// Drops all custom sections, such as function names and producer metadata.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: CustomSectionReader<'_>,
    ) -> ReencodeResult {
        Ok(())
    }
}

/// Encodes the deferred part, which imports shared items from the first part and fills the stub
/// table and the deferred data when it is instantiated.
pub(super) fn encode_deferred_part(
    program: &WasmProgram<'_>,
    plan: &SplitPlan,
) -> BuildResult<Vec<u8>> {
    let order = plan.shared.iter().chain(&plan.deferred).copied();
    let mut index_map = FunctionIndexMap::from_order(program.function_types.len(), order);
    let mut types = TypeSection::new();
    let type_reader = program
        .types
        .clone()
        .ok_or("cannot split a wasm module that has no functions")?;
    index_map.parse_type_section(&mut types, type_reader)?;

    let mut imports = ImportSection::new();
    for (name, (kind, index)) in shared_items(program, plan).into_iter().enumerate() {
        let position = index as usize;
        let kind = match kind {
            ExportKind::Memory => {
                EntityType::Memory(index_map.memory_type(program.memories[position])?)
            }
            ExportKind::Table => EntityType::Table(match program.tables.get(position) {
                Some(table) => index_map.table_type(*table)?,
                None => stub_table_type(plan),
            }),
            ExportKind::Global => {
                EntityType::Global(index_map.global_type(program.globals[position])?)
            }
            _ => EntityType::Function(program.function_types[position]),
        };
        imports.import(IMPORT_MODULE_NAME, &name.to_string(), kind);
    }

    let mut functions = FunctionSection::new();
    let mut code = CodeSection::new();
    for &function in &plan.deferred {
        functions.function(program.function_types[function as usize]);
        index_map.parse_function_body(
            &mut code,
            program.bodies[function as usize - program.import_count].clone(),
        )?;
    }
    let stubs: Vec<u32> = (plan.stubs.iter())
        .map(|function| index_map.function_index(*function))
        .collect::<ReencodeResult<_>>()?;
    let mut elements = ElementSection::new();
    let table = Some(program.tables.len() as u32);
    elements.active(
        table,
        &ConstExpr::i32_const(0),
        Elements::Functions(stubs.into()),
    );

    let mut module = Module::new();
    module
        .section(&types)
        .section(&imports)
        .section(&functions)
        .section(&elements)
        .section(&code)
        .section(&encode_data(&plan.data.deferred));
    Ok(module.finish())
}

fn encode_data(segments: &[Segment]) -> DataSection {
    let mut section = DataSection::new();
    for Segment { address, bytes } in segments {
        section.active(0, &ConstExpr::i32_const(*address as i32), bytes.clone());
    }
    section
}
