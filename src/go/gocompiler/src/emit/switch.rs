//! Code generation for switch, type switch and select statements.

use super::{Emitter, place::AssignTarget};
use crate::{
    syntax::{Case, Expr, ExprKind, SelectCase, Statement, StatementKind, Switch, TypeSwitch},
    token::Punct,
    types::{Basic, Type},
};
use gomachine::{code::Opcode, value::Value};

impl Emitter {
    pub(super) fn emit_switch(&mut self, switch: &Switch) {
        let label = self.pending_label.take();
        self.emit_header_statement(switch.init.as_ref());
        let tag = switch.tag.as_ref().map(|tag| {
            self.emit_expr(tag);
            let slot = self.new_slot();
            self.emit_op(Opcode::Set, slot, 0);
            (slot, self.checker.info(tag).ty)
        });
        self.pending_label = label;
        self.push_break_target(false);
        let mut case_jumps: Vec<Vec<usize>> = vec![Vec::new(); switch.cases.len()];
        for (case, jumps) in switch.cases.iter().zip(&mut case_jumps) {
            for value in case.values.iter().flatten() {
                if let Some((slot, ty)) = tag {
                    let case_type = self.checker.info(value).ty;
                    self.emit_op(Opcode::Local, slot, 0);
                    self.emit_implicit_conversion(ty, case_type);
                    self.emit_expr_as(value, ty);
                    self.emit_op(Opcode::Same, 0, 0);
                } else {
                    self.emit_expr(value);
                }
                jumps.push(self.emit_op(Opcode::JumpIf, 0, 0));
            }
        }
        self.emit_case_bodies(&switch.cases, case_jumps, |_, _| {});
        self.pop_break_target();
    }

    /// Emits the body of each case, and patches the case's entries in `jumps` to target that body.
    /// If no case matches, control goes to the default case or to the end. `emit_prologue` emits
    /// code before each body; `fallthrough` skips that code.
    fn emit_case_bodies(
        &mut self,
        cases: &[Case],
        jumps: Vec<Vec<usize>>,
        mut emit_prologue: impl FnMut(&mut Self, usize),
    ) {
        let no_match_jump = self.emit_op(Opcode::Jump, 0, 0);
        let default = cases.iter().position(|case| case.values.is_none());
        let mut fallthrough_jump = None;
        let mut end_jumps = Vec::new();
        for (index, (case, jumps)) in cases.iter().zip(jumps).enumerate() {
            self.patch_jumps(&jumps);
            if default == Some(index) {
                self.patch_jumps(&[no_match_jump]);
            }
            emit_prologue(self, index);
            if let Some(jump) = std::mem::take(&mut fallthrough_jump) {
                self.patch_jumps(&[jump]);
            }
            self.emit_block(&case.body);
            let jump = self.emit_op(Opcode::Jump, 0, 0);
            if matches!(
                case.body.statements.last(),
                Some(Statement {
                    kind: StatementKind::Fallthrough,
                    ..
                })
            ) {
                fallthrough_jump = Some(jump);
            } else {
                end_jumps.push(jump);
            }
        }
        if default.is_none() {
            self.patch_jumps(&[no_match_jump]);
        }
        self.patch_jumps(&end_jumps);
    }

    pub(super) fn emit_type_switch(&mut self, switch: &TypeSwitch) {
        let label = self.pending_label.take();
        self.emit_header_statement(switch.init.as_ref());
        self.emit_expr(&switch.value);
        let from = self.checker.info(&switch.value).ty;
        let slot = self.new_slot();
        self.emit_op(Opcode::Set, slot, 0);
        self.pending_label = label;
        self.push_break_target(false);
        let asserted = self.new_slot();
        let mut case_jumps: Vec<Vec<usize>> = vec![Vec::new(); switch.cases.len()];
        for (case, jumps) in switch.cases.iter().zip(&mut case_jumps) {
            for ty in case.values.iter().flatten() {
                self.emit_op(Opcode::Local, slot, 0);
                let to = self.checker.info(ty).ty;
                if to == Basic::Nil.id() {
                    self.emit_push_value(Value::Nil);
                    self.emit_op(Opcode::Same, 0, 0);
                } else {
                    self.emit_type_assertion(from, to, true);
                    let ok = self.new_slot();
                    self.emit_op(Opcode::Set, ok, 0);
                    self.emit_op(Opcode::Set, asserted, 0);
                    self.emit_op(Opcode::Local, ok, 0);
                }
                jumps.push(self.emit_op(Opcode::JumpIf, 0, 0));
            }
        }
        self.emit_case_bodies(&switch.cases, case_jumps, |emitter, index| {
            let case = &switch.cases[index];
            let Some(object) = switch
                .name
                .as_ref()
                .map(|_| emitter.checker.variables[&case.pos])
            else {
                return;
            };
            let has_single_type = case.values.as_ref().is_some_and(|values| values.len() == 1);
            let keeps_interface_type = emitter.checker.objects[object].ty == from;
            let value = if has_single_type && !keeps_interface_type {
                asserted
            } else {
                slot
            };
            emitter.emit_op(Opcode::Local, value, 0);
            emitter.declare_variable_from_stack_top(object);
        });
        self.pop_break_target();
    }

    pub(super) fn emit_select(&mut self, cases: &[SelectCase]) {
        self.push_break_target(false);
        let mut count = 0;
        let mut order = Vec::new();
        for (index, case) in cases.iter().enumerate() {
            let Some(communication) = &case.statement else {
                continue;
            };
            order.push(index);
            count += 1;
            match &communication.kind {
                StatementKind::Send(chan, value) => {
                    self.emit_expr(chan);
                    let ty = self.checker.info(chan).ty;
                    if let Type::Chan(_, element) = *self.checker.types.underlying(ty) {
                        self.emit_expr_as(value, element);
                    }
                    self.emit_push_value(Value::Bool(true));
                }
                StatementKind::Expr(expr) => self.emit_receive_case(expr),
                StatementKind::Assign(_, right, _) | StatementKind::Define(_, right, _) => {
                    self.emit_receive_case(&right[0]);
                }
                _ => {}
            }
        }
        let default = cases.iter().position(|case| case.statement.is_none());
        order.extend(default);
        self.emit_op(Opcode::Select, count, default.is_some().into());
        let (chosen, ok, value) = (self.new_slot(), self.new_slot(), self.new_slot());
        for slot in [chosen, ok, value] {
            self.emit_op(Opcode::Set, slot, 0);
        }
        let mut end_jumps = Vec::new();
        for (number, index) in order.into_iter().enumerate() {
            self.emit_op(Opcode::Local, chosen, 0);
            self.emit_push_value(Value::Int(number as i64));
            self.emit_op(Opcode::Same, 0, 0);
            let next = self.emit_op(Opcode::JumpUnless, 0, 0);
            let case = &cases[index];
            if let Some(Statement {
                kind: StatementKind::Assign(left, right, _) | StatementKind::Define(left, right, _),
                ..
            }) = &case.statement
            {
                self.emit_received_value_assignment(left, &right[0], [value, ok]);
            }
            self.emit_block(&case.body);
            end_jumps.push(self.emit_op(Opcode::Jump, 0, 0));
            self.patch_jumps(&[next]);
        }
        self.patch_jumps(&end_jumps);
        self.pop_break_target();
    }

    fn emit_receive_case(&mut self, expr: &Expr) {
        let mut inner = expr;
        while let ExprKind::Paren(next) = &inner.kind {
            inner = next;
        }
        if let ExprKind::Unary(Punct::Arrow, chan) = &inner.kind {
            self.emit_expr(chan);
            self.emit_push_value(Value::Nil);
            self.emit_push_value(Value::Bool(false));
        }
    }

    /// Emits code that assigns a select case's received value and `ok` flag from `slots` to the
    /// variables in `left`.
    fn emit_received_value_assignment(&mut self, left: &[Expr], right: &Expr, slots: [u32; 2]) {
        let types = [self.checker.info(right).ty, Basic::Bool.id()];
        for ((expr, slot), from) in left.iter().zip(slots).zip(types) {
            if let Some(object) = self.newly_declared_variable(expr) {
                self.emit_op(Opcode::Local, slot, 0);
                self.declare_variable_from_stack_top(object);
                continue;
            }
            let target = self.emit_assign_target(expr);
            self.emit_op(Opcode::Local, slot, 0);
            if !matches!(target, AssignTarget::Blank) {
                self.emit_implicit_conversion(from, self.checker.info(expr).ty);
            }
            self.emit_store(&target);
        }
    }
}
