//! Makes a partial module trap when it reads omitted data.
//!
//! Each instruction that can read the read-only data is replaced by a call to a guard, which checks
//! the bytes and then does the read. There is one guard for each kind of load and each offset, so
//! the call is no larger than the instruction. JavaScript checks its own reads with `CHECK_EXPORT`.

use std::{collections::BTreeMap, ops::Range};

use wasm_encoder::{
    BlockType, Encode, Function, InstructionSink, MemArg, MemArgTarget, TypeSection, ValType,
};
use wasmparser::Operator;

use super::{
    data::PartialData,
    program::{Load, WasmProgram},
};
use crate::BuildResult;

/// The exported function that takes an address and a length, and traps if a byte is omitted.
pub(super) const CHECK_EXPORT: &str = "check_data";

const LOAD_RESULTS: [ValType; 4] = [ValType::I32, ValType::I64, ValType::F32, ValType::F64];
const MAX_LOAD_BYTES: usize = 8;
const NO_OFFSET: MemArg = MemArg {
    offset: 0,
    align: 0,
    target: MemArgTarget::Memory(0),
    ordering: None,
};

/// The functions that follow a partial module's own: the check, the guard of `memory.copy`, and the
/// guards of the loads. They have the same indexes in all partial modules, which keeps patches small.
pub(super) struct Guards {
    pub(super) check_function: u32,
    first_type: u32,
    pub(super) read_only: Range<usize>,
    loads: Vec<Load>,
    /// The guard for the instruction at each offset of the complete module.
    replacements: BTreeMap<usize, u32>,
}

impl Guards {
    /// How many types `add_types` appends.
    pub(super) const TYPE_COUNT: usize = 2 + LOAD_RESULTS.len();

    /// Finds the reads in the first `function_count` functions that a module defines.
    pub(super) fn new(
        program: &WasmProgram<'_>,
        function_count: usize,
        read_only: Range<usize>,
    ) -> BuildResult<Self> {
        // One more function stands for all omitted ones in the table.
        let check_function = (program.import_count + function_count) as u32 + 1;
        let mut replacements = BTreeMap::new();
        let mut sites: BTreeMap<Load, Vec<usize>> = BTreeMap::new();
        for function in program.defined_functions().take(function_count) {
            let operators = program.operators(function)?;
            let frame = stack_frame(&operators);
            for ((previous, _), (operator, offset)) in operators.iter().zip(&operators[1..]) {
                if matches!(operator, Operator::MemoryCopy { .. }) {
                    replacements.insert(*offset, check_function + 1);
                } else if let Some(load) = Load::of(operator)
                    && !frame.is_some_and(|(local_index, size)| {
                        *previous == Operator::LocalGet { local_index }
                            && load.offset <= size - load.bytes
                    })
                {
                    sites.entry(load).or_default().push(*offset);
                }
            }
        }
        for (guard, offsets) in (check_function + 2..).zip(sites.values()) {
            replacements.extend(offsets.iter().map(|offset| (*offset, guard)));
        }
        let (first_type, loads) = (program.types.len() as u32, sites.into_keys().collect());
        Ok(Self {
            check_function,
            first_type,
            read_only,
            loads,
            replacements,
        })
    }

    /// Returns the guard that replaces the instruction at an offset of the complete module.
    pub(super) fn replacement(&self, offset: usize) -> Option<u32> {
        self.replacements.get(&offset).copied()
    }

    /// Returns the encoded instruction that each guard replaces, by the guard's function index.
    pub(super) fn replaced_instructions(&self) -> BTreeMap<u32, Vec<u8>> {
        let mut instructions = vec![Vec::new()];
        InstructionSink::new(&mut instructions[0]).memory_copy(0, 0);
        for load in &self.loads {
            let mut instruction = vec![load.opcode, load.align];
            load.offset.encode(&mut instruction);
            instructions.push(instruction);
        }
        (self.check_function + 1..).zip(instructions).collect()
    }

    /// Returns whether this is the guard of a load that, given the address 0, reads only the stack.
    pub(super) fn accepts_zero(&self, guard: u32) -> bool {
        guard
            .checked_sub(self.check_function + 2)
            .is_some_and(|index| {
                self.loads[index as usize].offset as usize + MAX_LOAD_BYTES <= self.read_only.start
            })
    }

    /// Appends the types that `functions` refers to.
    pub(super) fn add_types(types: &mut TypeSection) {
        types.ty().function([ValType::I32; 2], []);
        types.ty().function([ValType::I32; 3], []);
        for result in LOAD_RESULTS {
            types.ty().function([ValType::I32], [result]);
        }
    }

    /// Returns the type index and the body of each function, starting with the check.
    pub(super) fn functions(&self, data: &PartialData) -> Vec<(u32, Function)> {
        let mut copy = Function::new([]);
        let mut code = copy.instructions();
        code.local_get(1).local_get(2).call(self.check_function);
        code.local_get(0)
            .local_get(1)
            .local_get(2)
            .memory_copy(0, 0)
            .end();
        let mut functions = vec![
            (self.first_type, self.check(data)),
            (self.first_type + 1, copy),
        ];
        for load in &self.loads {
            let result = LOAD_RESULTS
                .iter()
                .take_while(|result| **result != load.result)
                .count();
            functions.push((self.first_type + 2 + result as u32, self.guard(*load)));
        }
        functions
    }

    fn guard(&self, load: Load) -> Function {
        let mut function = Function::new([]);
        let mut code = function.instructions();
        code.local_get(0)
            .i32_const(load.offset as i32)
            .i32_add()
            .local_tee(0);
        code.i32_const((self.read_only.start - MAX_LOAD_BYTES) as i32)
            .i32_sub();
        code.i32_const((self.read_only.len() + MAX_LOAD_BYTES) as i32)
            .i32_lt_u();
        code.if_(BlockType::Empty)
            .local_get(0)
            .i32_const(load.bytes as i32);
        code.call(self.check_function).end().local_get(0);
        // The two zeros are the alignment and the offset.
        function.raw([load.opcode, 0, 0]).instructions().end();
        function
    }

    fn check(&self, data: &PartialData) -> Function {
        let (address, end) = (0, 1);
        let (low, high) = (self.read_only.start as i32, self.read_only.end as i32);
        let mut function = Function::new([]);
        let mut code = function.instructions();
        // Clamp the range to the read-only data.
        code.local_get(address)
            .local_get(end)
            .i32_add()
            .local_tee(end)
            .i32_const(high);
        code.local_get(end)
            .i32_const(high)
            .i32_lt_u()
            .select()
            .local_set(end);
        code.local_get(address).i32_const(low);
        code.local_get(address)
            .i32_const(low)
            .i32_gt_u()
            .select()
            .local_set(address);

        code.loop_(BlockType::Empty);
        code.local_get(address).local_get(end).i32_ge_u().br_if(1);
        code.local_get(address)
            .i32_load8_u(NO_OFFSET)
            .i32_const(data.poison.into())
            .i32_eq();
        code.if_(BlockType::Empty);
        for lookalike in &data.lookalikes {
            code.local_get(address)
                .i32_const(*lookalike as i32)
                .i32_eq()
                .br_if(0);
        }
        code.unreachable().end();
        code.local_get(address)
            .i32_const(1)
            .i32_add()
            .local_set(address);
        code.br(0).end().end();
        function
    }
}

/// Returns the local that points to a function's stack frame, and the frame's size. Reads within
/// the frame need no guard. The local must be set by the first instructions, and nowhere else.
fn stack_frame(operators: &[(Operator<'_>, usize)]) -> Option<(u32, u32)> {
    let [
        (Operator::GlobalGet { global_index: 0 }, _),
        (Operator::I32Const { value: size @ 16.. }, _),
        (Operator::I32Sub, _),
        (Operator::LocalTee { local_index: frame }, _),
        (Operator::GlobalSet { global_index: 0 }, _),
        rest @ ..,
    ] = operators
    else {
        return None;
    };
    let is_reassigned = rest.iter().any(|(operator, _)| {
        matches!(operator, Operator::LocalSet { local_index } | Operator::LocalTee { local_index } if local_index == frame)
    });
    (!is_reassigned).then_some((*frame, *size as u32))
}
