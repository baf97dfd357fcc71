//! Finds the regions of a function that did not run and can be outlined.
//!
//! In wasm's structured control flow, nothing can jump into the middle of a block. So if an
//! instruction did not run, neither did the rest of its block. A region is such a remainder. It has
//! one entry, and it exits by branching to an enclosing block or by reaching its end.

use std::ops::Range;

use wasm_encoder::ValType;
use wasmparser::{BlockType, FrameKind, FuncValidator, FunctionBody, Operator, ValidatorResources};

use crate::{
    BuildResult,
    parts::{
        MIN_DEFERRED_BYTES,
        coverage::{Coverage, is_followed_by_probe},
        program::WasmProgram,
    },
};

/// One way to leave a region.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Exit {
    /// The branch target, as a depth relative to the region's start, or `None` for reaching the end
    /// of the region.
    pub(super) label: Option<u32>,
    /// Whether this exit passes a value on the operand stack.
    pub(super) has_value: bool,
}

pub(super) struct Region {
    /// The region's indexes in `AnalyzedFunction::operators`. The enclosing block's `end` or `else`
    /// comes next.
    pub(super) operators: Range<usize>,
    /// The label of the function's outermost block, which `return` branches to.
    pub(super) return_label: u32,
    /// Each distinct exit. Reaching the end, if that is possible, comes last.
    pub(super) exits: Vec<Exit>,
    /// The type of the value that some of the exits pass.
    pub(super) value_type: Option<ValType>,
}

pub(super) struct AnalyzedFunction<'a> {
    pub(super) operators: Vec<Operator<'a>>,
    /// The types of the parameters, followed by those of the other locals.
    pub(super) locals: Vec<ValType>,
    pub(super) parameter_count: usize,
    /// The regions to outline, in order. They don't overlap.
    pub(super) regions: Vec<Region>,
}

/// The start of a region whose end has not been read yet.
struct RegionStart {
    index: usize,
    offset: usize,
    /// The number of enclosing blocks.
    depth: u32,
}

impl<'a> AnalyzedFunction<'a> {
    pub(super) fn new(
        program: &WasmProgram<'_>,
        mut validator: FuncValidator<ValidatorResources>,
        body: &FunctionBody<'a>,
        coverage: Coverage<'_>,
    ) -> BuildResult<Self> {
        let parameter_count = validator.len_locals() as usize;
        validator.read_locals(&mut body.get_binary_reader())?;
        let locals = (0..validator.len_locals())
            .filter_map(|local| validator.get_local_type(local))
            .map(ValType::try_from)
            .collect::<Result<_, _>>()?;
        let (mut operators, mut regions) = (Vec::new(), Vec::new());
        let (mut has_probe, mut ran) = (true, true);
        let mut open: Option<RegionStart> = None;
        for item in body.get_operators_reader()?.into_iter_with_offsets() {
            let (operator, offset) = item?;
            let (index, depth) = (operators.len(), validator.control_stack_height());
            if has_probe {
                ran = coverage.probe_ran(offset);
            }
            if !ran && open.is_none() && can_start_region(&validator) {
                open = Some(RegionStart {
                    index,
                    offset,
                    depth,
                });
            }
            if matches!(operator, Operator::End | Operator::Else)
                && let Some(start) = open.take_if(|start| start.depth == depth)
                && offset - start.offset >= MIN_DEFERRED_BYTES
            {
                regions.extend(Region::new(program, &validator, &operators, start.index)?);
            }
            validator.op(offset, &operator)?;
            has_probe = is_followed_by_probe(&operator);
            operators.push(operator);
        }
        Ok(Self {
            operators,
            locals,
            parameter_count,
            regions,
        })
    }
}

/// Returns whether the next instruction is reachable and its block has no pending operands.
fn can_start_region(validator: &FuncValidator<ValidatorResources>) -> bool {
    validator.get_control_frame(0).is_some_and(|frame| {
        !frame.unreachable && frame.height == validator.operand_stack_height() as usize
    })
}

impl Region {
    /// Describes the region from `start` to the end of `operators`. Returns `None` if it has a tail
    /// call, or if its exits pass anything but one value of one type.
    fn new(
        program: &WasmProgram<'_>,
        validator: &FuncValidator<ValidatorResources>,
        operators: &[Operator<'_>],
        start: usize,
    ) -> BuildResult<Option<Self>> {
        let return_label = validator.control_stack_height() - 1;
        let Some(labels) = outer_labels(&operators[start..], return_label)? else {
            return Ok(None);
        };
        let mut region = Self {
            operators: start..operators.len(),
            return_label,
            exits: Vec::new(),
            value_type: None,
        };
        for label in labels.into_iter().map(Some).chain([None]) {
            let frame = validator.get_control_frame(label.unwrap_or(0) as usize);
            let frame = frame.ok_or("a branch has no target")?;
            if label.is_none() && frame.unreachable {
                continue;
            }
            let repeats_loop = label.is_some() && frame.kind == FrameKind::Loop;
            let has_value = match block_values(program, frame.block_type, repeats_loop)?[..] {
                [] => false,
                [value] if *region.value_type.get_or_insert(value) == value => true,
                _ => return Ok(None),
            };
            region.exits.push(Exit { label, has_value });
        }
        Ok(Some(region))
    }
}

/// Returns the types of a block's parameters if `at_start`, or else of its results.
fn block_values(
    program: &WasmProgram<'_>,
    block_type: BlockType,
    at_start: bool,
) -> BuildResult<Vec<ValType>> {
    let types = match &block_type {
        BlockType::FuncType(index) if at_start => program.signatures[*index as usize].params(),
        BlockType::FuncType(index) => program.signatures[*index as usize].results(),
        BlockType::Type(result) if !at_start => std::slice::from_ref(result),
        BlockType::Type(_) | BlockType::Empty => &[],
    };
    let types = types.iter().copied().map(ValType::try_from);
    Ok(types.collect::<Result<_, _>>()?)
}

/// Returns the labels outside `operators` that they branch to, or `None` if they have a tail call.
fn outer_labels(operators: &[Operator<'_>], return_label: u32) -> BuildResult<Option<Vec<u32>>> {
    let (mut labels, mut nesting) = (Vec::new(), 0);
    for operator in operators {
        match operator {
            Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } => nesting += 1,
            Operator::End => nesting -= 1,
            Operator::Return => labels.push(return_label),
            Operator::ReturnCall { .. } | Operator::ReturnCallIndirect { .. } => return Ok(None),
            _ => {
                let depths = branch_depths(operator)?.into_iter();
                labels.extend(depths.filter_map(|depth| depth.checked_sub(nesting)));
            }
        }
    }
    labels.sort_unstable();
    labels.dedup();
    Ok(Some(labels))
}

/// Returns the relative depths that an instruction can branch to. A table's default comes last.
pub(super) fn branch_depths(operator: &Operator<'_>) -> BuildResult<Vec<u32>> {
    Ok(match operator {
        Operator::Br { relative_depth } | Operator::BrIf { relative_depth } => {
            vec![*relative_depth]
        }
        Operator::BrTable { targets } => (targets.targets())
            .chain([Ok(targets.default())])
            .collect::<Result<_, _>>()?,
        _ => Vec::new(),
    })
}
