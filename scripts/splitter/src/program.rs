//! Parses a wasm module's functions, names and data.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use wasm_encoder::ValType;
use wasmparser::{
    DataKind, ExternalKind, FuncType, FunctionBody, KnownCustom, MemoryType, Name, Operator,
    Parser, Payload, TypeRef,
};

use crate::BuildResult;

pub(super) const WASM_PAGE_BYTES: u64 = 65_536;

pub(super) struct Segment<'a> {
    pub(super) address: usize,
    /// The offset of `bytes` in the module.
    pub(super) offset: usize,
    pub(super) bytes: &'a [u8],
}

/// A parsed wasm module. Imported functions have the lowest function indexes.
#[derive(Default)]
pub(super) struct WasmProgram<'a> {
    pub(super) types: Vec<FuncType>,
    /// The type index of each function, by function index.
    pub(super) function_types: Vec<u32>,
    /// The number of imported functions.
    pub(super) import_count: usize,
    names: BTreeMap<u32, &'a str>,
    pub(super) bodies: Vec<FunctionBody<'a>>,
    pub(super) memories: Vec<MemoryType>,
    pub(super) global_count: u32,
    pub(super) mutable_globals: Vec<u32>,
    pub(super) data: Vec<Segment<'a>>,
    /// The exported functions, by name.
    pub(super) exports: BTreeMap<&'a str, u32>,
}

impl<'a> WasmProgram<'a> {
    pub(super) fn parse(wasm: &'a [u8]) -> BuildResult<Self> {
        let mut program = Self::default();
        for payload in Parser::new(0).parse_all(wasm) {
            program.add_payload(payload?)?;
        }
        Ok(program)
    }

    pub(super) fn defined_functions(&self) -> Range<u32> {
        self.import_count as u32..self.function_types.len() as u32
    }

    pub(super) fn name(&self, function: u32) -> &'a str {
        self.names.get(&function).unwrap_or(&"(unnamed)")
    }

    pub(super) fn signature(&self, function: u32) -> &FuncType {
        &self.types[self.function_types[function as usize] as usize]
    }

    pub(super) fn body(&self, function: u32) -> &FunctionBody<'a> {
        &self.bodies[function as usize - self.import_count]
    }

    /// Returns each instruction of a function with its offset in the module.
    pub(super) fn operators(&self, function: u32) -> BuildResult<Vec<(Operator<'a>, usize)>> {
        let operators = self.body(function).get_operators_reader()?;
        Ok(operators
            .into_iter_with_offsets()
            .map(|item| item.map(|(operator, offset)| (operator, offset as usize)))
            .collect::<Result<_, _>>()?)
    }

    fn add_payload(&mut self, payload: Payload<'a>) -> BuildResult {
        match payload {
            Payload::TypeSection(types) => {
                self.types = types
                    .into_iter_err_on_gc_types()
                    .collect::<Result<_, _>>()?;
            }
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    let TypeRef::Func(type_index) = import?.ty else {
                        return Err("cannot split a wasm module with non-function imports".into());
                    };
                    self.function_types.push(type_index);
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
            Payload::GlobalSection(section) => {
                self.global_count = section.count();
                for (index, global) in (0..).zip(section) {
                    self.mutable_globals
                        .extend(global?.ty.mutable.then_some(index));
                }
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    let export = export?;
                    if export.kind == ExternalKind::Func {
                        self.exports.insert(export.name, export.index);
                    }
                }
            }
            // It would run again in each larger module.
            Payload::StartSection { .. } => {
                return Err("cannot split a wasm module with a start function".into());
            }
            Payload::CodeSectionEntry(body) => self.bodies.push(body),
            Payload::DataSection(segments) => {
                for segment in segments {
                    let segment = segment?;
                    self.data.push(Segment {
                        address: segment_address(&segment.kind)? as usize,
                        offset: segment.range.end as usize - segment.data.len(),
                        bytes: segment.data,
                    });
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
    pub(super) fn reachable_from(&self, function: u32) -> BuildResult<BTreeSet<u32>> {
        let (mut reachable, mut worklist) = (BTreeSet::new(), vec![function]);
        while let Some(function) = worklist.pop() {
            if reachable.insert(function) && self.defined_functions().contains(&function) {
                for (operator, _) in self.operators(function)? {
                    if let Operator::Call { function_index } = operator {
                        worklist.push(function_index);
                    }
                }
            }
        }
        Ok(reachable)
    }
}

fn segment_address(kind: &DataKind<'_>) -> BuildResult<u32> {
    if let DataKind::Active { offset_expr, .. } = kind
        && let Operator::I32Const { value } = offset_expr.get_operators_reader().read()?
    {
        return Ok(value as u32);
    }
    Err("cannot split a wasm module whose data has no fixed address".into())
}

/// A load instruction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Load {
    pub(super) opcode: u8,
    pub(super) align: u8,
    pub(super) offset: u32,
    pub(super) bytes: u32,
    pub(super) result: ValType,
}

impl Load {
    pub(super) fn of(operator: &Operator<'_>) -> Option<Self> {
        let (opcode, memarg, bytes, result) = match operator {
            Operator::I32Load { memarg } => (0x28, memarg, 4, ValType::I32),
            Operator::I64Load { memarg } => (0x29, memarg, 8, ValType::I64),
            Operator::F32Load { memarg } => (0x2a, memarg, 4, ValType::F32),
            Operator::F64Load { memarg } => (0x2b, memarg, 8, ValType::F64),
            Operator::I32Load8S { memarg } => (0x2c, memarg, 1, ValType::I32),
            Operator::I32Load8U { memarg } => (0x2d, memarg, 1, ValType::I32),
            Operator::I32Load16S { memarg } => (0x2e, memarg, 2, ValType::I32),
            Operator::I32Load16U { memarg } => (0x2f, memarg, 2, ValType::I32),
            Operator::I64Load8S { memarg } => (0x30, memarg, 1, ValType::I64),
            Operator::I64Load8U { memarg } => (0x31, memarg, 1, ValType::I64),
            Operator::I64Load16S { memarg } => (0x32, memarg, 2, ValType::I64),
            Operator::I64Load16U { memarg } => (0x33, memarg, 2, ValType::I64),
            Operator::I64Load32S { memarg } => (0x34, memarg, 4, ValType::I64),
            Operator::I64Load32U { memarg } => (0x35, memarg, 4, ValType::I64),
            _ => return None,
        };
        Some(Self {
            opcode,
            align: memarg.align,
            offset: memarg.offset as u32,
            bytes,
            result,
        })
    }
}

/// Returns where a function's body is in its module.
pub(super) fn byte_range(body: &FunctionBody<'_>) -> Range<usize> {
    let Range { start, end } = body.range();
    start as usize..end as usize
}
