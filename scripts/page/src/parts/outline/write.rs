//! Encodes an outlined region as a function, and the call that replaces it.
//!
//! The new function takes the region's inputs as parameters. It returns, in this order:
//!
//! 1. the value that the exit passes, or zero, if any of the region's exits passes one;
//! 2. the number of the exit that was taken, if there are several;
//! 3. the region's outputs.
//!
//! The caller stores the outputs in its locals, and then takes the same exit.

use wasm_encoder::{
    BlockType, Function, Ieee32, Ieee64, Instruction, InstructionSink, ValType,
    reencode::{Reencode, RoundtripReencoder},
};
use wasmparser::Operator;

use super::{
    Signature,
    liveness::Interface,
    regions::{AnalyzedFunction, Region, branch_depths},
};
use crate::BuildResult;

pub(super) fn signature(
    function: &AnalyzedFunction<'_>,
    region: &Region,
    interface: &Interface,
) -> Signature {
    let type_of = |local: &u32| function.locals[*local as usize];
    let results = (region.value_type.into_iter())
        .chain((region.exits.len() > 1).then_some(ValType::I32))
        .chain(interface.outputs.iter().map(type_of));
    (
        interface.inputs.iter().map(type_of).collect(),
        results.collect(),
    )
}

/// Encodes a region as a function. Its instructions are wrapped in one block per exit, with the
/// last exit innermost, and the code after each block returns that exit's results.
pub(super) fn outlined_body(
    function: &AnalyzedFunction<'_>,
    region: &Region,
    interface: &Interface,
) -> BuildResult<Function> {
    let operators = &function.operators[region.operators.clone()];
    // The original index of each local of the new function.
    let mut locals = interface.inputs.clone();
    for local in operators.iter().filter_map(accessed_local) {
        if !locals.contains(&local) {
            locals.push(local);
        }
    }
    let local_index = |local: u32| locals.iter().take_while(|each| **each != local).count() as u32;
    let own_locals = locals[interface.inputs.len()..].iter();
    let mut body =
        Function::new_with_locals_types(own_locals.map(|local| function.locals[*local as usize]));

    for exit in &region.exits {
        let value_type = region.value_type.filter(|_| exit.has_value);
        body.instructions()
            .block(value_type.map_or(BlockType::Empty, BlockType::Result));
    }
    copy_region(&mut body, operators, region, local_index)?;
    if region.exits.last().is_none_or(|exit| exit.label.is_some()) {
        body.instructions().unreachable();
    }
    for (number, exit) in region.exits.iter().enumerate().rev() {
        let mut code = body.instructions();
        code.end();
        if let Some(value_type) = region.value_type.filter(|_| !exit.has_value) {
            push_zero(&mut code, value_type);
        }
        if region.exits.len() > 1 {
            code.i32_const(number as i32);
        }
        for output in &interface.outputs {
            code.local_get(local_index(*output));
        }
        code.return_();
    }
    body.instructions().end();
    Ok(body)
}

/// Appends a region's instructions to `body`, renumbering its locals and redirecting the branches
/// that leave it to the exit blocks.
fn copy_region(
    body: &mut Function,
    operators: &[Operator<'_>],
    region: &Region,
    local_index: impl Fn(u32) -> u32,
) -> BuildResult {
    let exit_depth = |label: u32| {
        let inner_exits = region.exits.iter().rev();
        inner_exits
            .take_while(|exit| exit.label != Some(label))
            .count() as u32
    };
    let mut nesting = 0;
    for operator in operators {
        match operator {
            Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } => nesting += 1,
            Operator::End => nesting -= 1,
            _ => {}
        }
        let redirect = |depth: u32| {
            let label = depth.checked_sub(nesting);
            label.map_or(depth, |label| nesting + exit_depth(label))
        };
        body.instruction(&match *operator {
            Operator::LocalGet { local_index: old } => Instruction::LocalGet(local_index(old)),
            Operator::LocalSet { local_index: old } => Instruction::LocalSet(local_index(old)),
            Operator::LocalTee { local_index: old } => Instruction::LocalTee(local_index(old)),
            Operator::Br { relative_depth } => Instruction::Br(redirect(relative_depth)),
            Operator::BrIf { relative_depth } => Instruction::BrIf(redirect(relative_depth)),
            Operator::BrTable { ref targets } => {
                let depths = branch_depths(operator)?.into_iter();
                let depths = depths.take(targets.len() as usize).map(redirect);
                Instruction::BrTable(depths.collect(), redirect(targets.default()))
            }
            Operator::Return => Instruction::Br(nesting + exit_depth(region.return_label)),
            _ => RoundtripReencoder.instruction(operator.clone())?,
        });
    }
    Ok(())
}

/// Encodes a function with each of its regions replaced by a call. The regions' functions have
/// consecutive indexes, starting at `first_callee`.
pub(super) fn remaining_body(
    function: &AnalyzedFunction<'_>,
    interfaces: &[Interface],
    first_callee: u32,
) -> BuildResult<Function> {
    let exit_local = function.locals.len() as u32;
    let locals = function.locals[function.parameter_count..].iter().copied();
    let mut body = Function::new_with_locals_types(locals.chain([ValType::I32]));
    let mut copied = 0;
    for ((region, interface), callee) in function.regions.iter().zip(interfaces).zip(first_callee..)
    {
        copy(
            &mut body,
            &function.operators[copied..region.operators.start],
        )?;
        copied = region.operators.end;
        let mut code = body.instructions();
        for input in &interface.inputs {
            code.local_get(*input);
        }
        code.call(callee);
        for output in interface.outputs.iter().rev() {
            code.local_set(*output);
        }
        take_exit(&mut code, region, exit_local);
    }
    copy(&mut body, &function.operators[copied..])?;
    Ok(body)
}

/// Takes the exit that an outlined function has returned. A branch to a label without a value
/// discards the value on the stack.
fn take_exit(code: &mut InstructionSink<'_>, region: &Region, exit_local: u32) {
    let Some((last, others)) = region.exits.split_last() else {
        code.unreachable();
        return;
    };
    if !others.is_empty() {
        code.local_set(exit_local);
    }
    for (number, label) in others.iter().filter_map(|exit| exit.label).enumerate() {
        code.local_get(exit_local)
            .i32_const(number as i32)
            .i32_eq()
            .br_if(label);
    }
    if let Some(label) = last.label {
        code.br(label);
    } else if region.value_type.is_some() && !last.has_value {
        code.drop();
    }
}

fn copy(body: &mut Function, operators: &[Operator<'_>]) -> BuildResult {
    for operator in operators {
        body.instruction(&RoundtripReencoder.instruction(operator.clone())?);
    }
    Ok(())
}

fn accessed_local(operator: &Operator<'_>) -> Option<u32> {
    match *operator {
        Operator::LocalGet { local_index }
        | Operator::LocalSet { local_index }
        | Operator::LocalTee { local_index } => Some(local_index),
        _ => None,
    }
}

fn push_zero(code: &mut InstructionSink<'_>, value_type: ValType) {
    match value_type {
        ValType::I32 => code.i32_const(0),
        ValType::I64 => code.i64_const(0),
        ValType::F32 => code.f32_const(Ieee32::from(0.0)),
        ValType::F64 => code.f64_const(Ieee64::from(0.0)),
        ValType::V128 => code.v128_const(0),
        ValType::Ref(reference) => code.ref_null(reference.heap_type),
    };
}
