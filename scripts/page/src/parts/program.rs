//! Parses a wasm module's function names, call graph and other sections needed to split it.

use std::collections::{BTreeMap, BTreeSet};

use wasmparser::{
    DataKind, ElementItems, ExternalKind, FuncType, FunctionBody, GlobalType, KnownCustom,
    MemoryType, Name, Operator, Parser, Payload, TableType, TypeRef, TypeSectionReader,
};

use crate::BuildResult;

pub(super) const WASM_PAGE_BYTES: u64 = 65_536;

/// A parsed wasm module with its call graph. Imported functions have the lowest function indexes.
#[derive(Default)]
pub(super) struct WasmProgram<'a> {
    pub(super) types: Option<TypeSectionReader<'a>>,
    /// The function types, by type index.
    pub(super) signatures: Vec<FuncType>,
    /// The type index of each function, by function index.
    pub(super) function_types: Vec<u32>,
    /// The number of imported functions.
    pub(super) import_count: usize,
    pub(super) names: BTreeMap<u32, &'a str>,
    pub(super) bodies: Vec<FunctionBody<'a>>,
    pub(super) memories: Vec<MemoryType>,
    pub(super) tables: Vec<TableType>,
    pub(super) globals: Vec<GlobalType>,
    /// The address and contents of each data segment.
    pub(super) data: Vec<(u32, &'a [u8])>,
    /// The functions that each function calls or references directly, by function index.
    callees: Vec<BTreeSet<u32>>,
    /// The entry points: exported functions, the start function and functions in tables.
    roots: BTreeSet<u32>,
}

impl<'a> WasmProgram<'a> {
    pub(super) fn parse(wasm: &'a [u8]) -> BuildResult<Self> {
        let mut program = Self::default();
        for payload in Parser::new(0).parse_all(wasm) {
            program.add_payload(payload?)?;
        }
        Ok(program)
    }

    /// Returns how many functions refer to each function.
    pub(super) fn caller_counts(&self) -> Vec<usize> {
        let mut counts = vec![0; self.function_types.len()];
        self.callees
            .iter()
            .flatten()
            .for_each(|callee| counts[*callee as usize] += 1);
        counts
    }

    fn add_payload(&mut self, payload: Payload<'a>) -> BuildResult {
        match payload {
            Payload::TypeSection(types) => {
                for group in types.clone() {
                    let signatures = group?.into_types().map(|each| each.unwrap_func().clone());
                    self.signatures.extend(signatures);
                }
                self.types = Some(types);
            }
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    let TypeRef::Func(type_index) = import?.ty else {
                        return Err("cannot split a wasm module with non-function imports".into());
                    };
                    self.function_types.push(type_index);
                    self.callees.push(BTreeSet::new());
                }
                self.import_count = self.function_types.len();
            }
            Payload::FunctionSection(section) => {
                let types: Vec<u32> = section.into_iter().collect::<Result<_, _>>()?;
                self.function_types.extend(types);
            }
            Payload::MemorySection(section) => {
                self.memories = section.into_iter().collect::<Result<_, _>>()?
            }
            Payload::TableSection(section) => {
                for table in section {
                    self.tables.push(table?.ty);
                }
            }
            Payload::GlobalSection(section) => {
                for global in section {
                    self.globals.push(global?.ty);
                }
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    let export = export?;
                    if export.kind == ExternalKind::Func {
                        self.roots.insert(export.index);
                    }
                }
            }
            Payload::StartSection { func, .. } => {
                self.roots.insert(func);
            }
            Payload::ElementSection(elements) => {
                for element in elements {
                    if let ElementItems::Functions(functions) = element?.items {
                        for function in functions {
                            self.roots.insert(function?);
                        }
                    }
                }
            }
            Payload::CodeSectionEntry(body) => {
                self.callees.push(find_callees(&body)?);
                self.bodies.push(body);
            }
            Payload::DataSection(segments) => {
                for segment in segments {
                    let segment = segment?;
                    self.data
                        .push((segment_address(&segment.kind)?, segment.data));
                }
            }
            Payload::CustomSection(section) => {
                if let KnownCustom::Name(parts) = section.as_known() {
                    self.read_function_names(parts)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn read_function_names(
        &mut self,
        subsections: wasmparser::NameSectionReader<'a>,
    ) -> BuildResult {
        for subsection in subsections {
            if let Name::Function(names) = subsection? {
                for naming in names {
                    let naming = naming?;
                    self.names.insert(naming.index, naming.name);
                }
            }
        }
        Ok(())
    }

    pub(super) fn initial_memory_bytes(&self) -> usize {
        let pages = self.memories.first().map_or(0, |memory| memory.initial);
        (pages * WASM_PAGE_BYTES) as usize
    }

    /// Returns `function` and every function that it can reach through direct calls.
    pub(super) fn reachable_from(&self, function: u32) -> BTreeSet<u32> {
        let (mut reachable, mut worklist) = (BTreeSet::new(), vec![function]);
        while let Some(function) = worklist.pop() {
            if reachable.insert(function) {
                worklist.extend(&self.callees[function as usize]);
            }
        }
        reachable
    }

    /// Returns the functions that are called or referenced directly by any function whose index
    /// satisfies `is_caller`.
    pub(super) fn callees_of(&self, is_caller: impl Fn(usize) -> bool) -> BTreeSet<u32> {
        let callers = self.callees.iter().enumerate();
        callers
            .filter(|(index, _)| is_caller(*index))
            .flat_map(|(_, calls)| calls)
            .copied()
            .collect()
    }

    /// Returns the entry points: exported functions, the start function and functions in tables.
    pub(super) fn roots(&self) -> &BTreeSet<u32> {
        &self.roots
    }
}

fn find_callees(body: &FunctionBody<'_>) -> BuildResult<BTreeSet<u32>> {
    let mut calls = BTreeSet::new();
    for operator in body.get_operators_reader()? {
        if let Operator::Call {
            function_index: callee,
        }
        | Operator::ReturnCall {
            function_index: callee,
        }
        | Operator::RefFunc {
            function_index: callee,
        } = operator?
        {
            calls.insert(callee);
        }
    }
    Ok(calls)
}

fn segment_address(kind: &DataKind<'_>) -> BuildResult<u32> {
    if let DataKind::Active { offset_expr, .. } = kind
        && let Operator::I32Const { value } = offset_expr.get_operators_reader().read()?
    {
        return Ok(value as u32);
    }
    Err("cannot split a wasm module whose data has no fixed address".into())
}

/// Returns the constant offset of a load instruction, or `None` for other instructions.
pub(super) fn load_offset(operator: &Operator<'_>) -> Option<u32> {
    match operator {
        Operator::I32Load { memarg }
        | Operator::I64Load { memarg }
        | Operator::F32Load { memarg }
        | Operator::F64Load { memarg }
        | Operator::I32Load8S { memarg }
        | Operator::I32Load8U { memarg }
        | Operator::I32Load16S { memarg }
        | Operator::I32Load16U { memarg }
        | Operator::I64Load8S { memarg }
        | Operator::I64Load8U { memarg }
        | Operator::I64Load16S { memarg }
        | Operator::I64Load16U { memarg }
        | Operator::I64Load32S { memarg }
        | Operator::I64Load32U { memarg } => Some(memarg.offset as u32),
        _ => None,
    }
}
