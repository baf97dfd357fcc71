//! Code generation for statements.

use super::{Emitter, place::AssignTarget};
use crate::{
    check::{ExprRole, ObjectKind},
    syntax::{Block, Declaration, Expr, ExprKind, If, Name, Statement, StatementKind, VarSpec},
    token::{Pos, Punct},
    types::{Basic, Type},
};
use gomachine::{code::Opcode, value::Value};

impl Emitter {
    pub(super) fn emit_block(&mut self, block: &Block) {
        let outer_variable_count = self.body.debug_variables.len();
        for mut statement in &block.statements {
            while let StatementKind::Label(name, inner) = &statement.kind {
                let depth = self.body.break_targets.len();
                self.body.label_depths.insert(name.text.clone(), depth);
                statement = inner;
            }
        }
        for statement in &block.statements {
            self.emit_statement(statement);
        }
        self.end_debug_scope(outer_variable_count);
    }

    /// Emits the init or post statement in the header of an if, for or switch statement, if there
    /// is one. It doesn't start a new line for the debugger.
    pub(super) fn emit_header_statement(&mut self, statement: Option<&Statement>) {
        if let Some(statement) = statement {
            self.record_source_line(statement.pos);
            self.emit_statement_body(statement);
        }
    }

    /// If `pos` is in the user's file, records its source line for the instructions that follow and
    /// returns `true`. Returns `false` for library code.
    fn record_source_line(&mut self, pos: Pos) -> bool {
        let entry = self.line_of(pos).map(|line| (self.next_address(), line));
        self.body.lines.extend(entry);
        entry.is_some()
    }

    /// Records the source line at `pos` and emits the instruction that marks its start for the
    /// debugger. Does nothing for library code.
    pub(super) fn emit_line_start(&mut self, pos: Pos) {
        if self.record_source_line(pos) {
            self.emit_op(Opcode::Line, 0, 0);
        }
    }

    fn emit_statement(&mut self, statement: &Statement) {
        let outer_variable_count = self.body.debug_variables.len();
        match &statement.kind {
            // Loops emit their own line start, once per iteration.
            StatementKind::For(_) | StatementKind::Range(_) => {
                self.record_source_line(statement.pos);
            }
            StatementKind::Block(_) | StatementKind::Label(..) | StatementKind::Empty => {}
            _ => self.emit_line_start(statement.pos),
        }
        self.emit_statement_body(statement);
        let keeps_variables = matches!(
            statement.kind,
            StatementKind::Declare(_) | StatementKind::Define(..) | StatementKind::Label(..)
        );
        if !keeps_variables {
            self.end_debug_scope(outer_variable_count);
        }
        self.show_fragment_variables(statement);
    }

    fn emit_statement_body(&mut self, statement: &Statement) {
        match &statement.kind {
            StatementKind::Empty | StatementKind::Fallthrough => {}
            StatementKind::Expr(value) => self.emit_expression_statement(value),
            StatementKind::Declare(declarations) => declarations
                .iter()
                .for_each(|declaration| self.emit_local_declaration(declaration)),
            StatementKind::Assign(left, right, _) | StatementKind::Define(left, right, _) => {
                self.emit_assignment(left, right);
            }
            StatementKind::CompoundAssign(left, operator_token, right) => {
                self.emit_compound_assignment(left, *operator_token, right);
            }
            StatementKind::Send(chan, value) => {
                self.emit_expr(chan);
                let ty = self.checker.info(chan).ty;
                if let Type::Chan(_, element) = *self.checker.types.underlying(ty) {
                    self.emit_expr_as(value, element);
                }
                self.emit_op(Opcode::Send, 0, 0);
            }
            StatementKind::Go(call) => self.emit_go_or_defer(call, Opcode::Go),
            StatementKind::Defer(call) => self.emit_go_or_defer(call, Opcode::Defer),
            StatementKind::Return(values) => self.emit_return(values),
            StatementKind::Break(label) => self.emit_break_or_continue(label.as_ref(), false),
            StatementKind::Continue(label) => self.emit_break_or_continue(label.as_ref(), true),
            StatementKind::Goto(label) => {
                self.emit_iterator_stops(self.body.label_depths[&label.text]);
                let jump = self.emit_op(Opcode::Jump, 0, 0);
                self.body.gotos.push((jump, label.text.clone()));
            }
            StatementKind::Block(block) => self.emit_block(block),
            StatementKind::If(branch) => self.emit_if(branch),
            StatementKind::For(loop_statement) => self.emit_for_loop(loop_statement, statement.pos),
            StatementKind::Range(loop_statement) => {
                self.emit_range_loop(loop_statement, statement.pos);
            }
            StatementKind::Switch(switch) => self.emit_switch(switch),
            StatementKind::TypeSwitch(switch) => self.emit_type_switch(switch),
            StatementKind::Select(cases) => self.emit_select(cases),
            StatementKind::Label(name, inner) => {
                let here = self.next_address();
                self.body.labels.insert(name.text.clone(), here);
                self.pending_label = Some(name.text.clone());
                self.emit_statement(inner);
                self.pending_label = None;
            }
        }
    }

    /// Emits an expression and discards its results.
    fn emit_expression_statement(&mut self, expr: &Expr) {
        let mut inner = expr;
        while let ExprKind::Paren(next) = &inner.kind {
            inner = next;
        }
        self.emit_expr(inner);
        let values = match &inner.kind {
            ExprKind::Call(call) => self.call_result_count(call, inner),
            _ => 1,
        };
        for _ in 0..values {
            self.emit_op(Opcode::Drop, 0, 0);
        }
    }

    fn call_result_count(&self, call: &crate::syntax::Call, expr: &Expr) -> usize {
        let info = self.checker.info(expr);
        if let ExprRole::Builtin(_) = self.checker.info(&call.function).role {
            return usize::from(info.ty != Basic::Invalid.id());
        }
        match self.checker.types.get(info.ty) {
            Type::Tuple(result_types) => result_types.len(),
            Type::Basic(Basic::Invalid) => 0,
            _ => 1,
        }
    }

    fn emit_local_declaration(&mut self, declaration: &Declaration) {
        let Declaration::Var(VarSpec { names, values, .. }) = declaration else {
            return;
        };
        let objects: Vec<usize> = names
            .iter()
            .map(|name| self.checker.variables[&name.pos])
            .collect();
        if values.is_empty() {
            for object in objects {
                self.emit_push_zero_value(self.checker.objects[object].ty);
                self.declare_variable_from_stack_top(object);
            }
            return;
        }
        if values.len() == names.len() {
            for (object, value) in objects.iter().zip(values) {
                self.emit_expr_as(value, self.checker.objects[*object].ty);
            }
        } else {
            self.emit_multi_value(
                &values[0],
                &objects
                    .iter()
                    .map(|object| self.checker.objects[*object].ty)
                    .collect::<Vec<_>>(),
            );
        }
        for object in objects.into_iter().rev() {
            self.declare_variable_from_stack_top(object);
        }
    }

    /// Emits a multi-value call or comma-ok expression, leaving each value on the stack converted
    /// to its type in `target_types`.
    fn emit_multi_value(&mut self, expr: &Expr, target_types: &[u32]) {
        self.emit_expr(expr);
        let ty = self.checker.info(expr).ty;
        let types = match self.checker.types.get(ty).clone() {
            Type::Tuple(result_types) => result_types,
            _ => vec![ty, Basic::Bool.id()],
        };
        let needs_wrapping = types.iter().zip(target_types).any(|(from, to)| {
            self.checker.types.is_interface(*to) && !self.checker.types.is_interface(*from)
        });
        if !needs_wrapping {
            return;
        }
        let slots: Vec<u32> = types.iter().map(|_| self.new_slot()).collect();
        for slot in slots.iter().rev() {
            self.emit_op(Opcode::Set, *slot, 0);
        }
        for ((slot, from), to) in slots.into_iter().zip(types).zip(target_types) {
            self.emit_op(Opcode::Local, slot, 0);
            self.emit_implicit_conversion(from, *to);
        }
    }

    /// Returns the object of the variable that this identifier declares, or `None` if it doesn't
    /// declare one.
    pub(super) fn newly_declared_variable(&self, expr: &Expr) -> Option<usize> {
        let ExprRole::Object(object) = self.checker.info(expr).role else {
            return None;
        };
        let entry = &self.checker.objects[object];
        let is_new = entry.pos == expr.pos && matches!(entry.kind, ObjectKind::Variable { .. });
        is_new.then_some(object)
    }

    fn assignment_target_type(&self, expr: &Expr) -> u32 {
        match &expr.kind {
            ExprKind::Name(name) if name == "_" => Basic::Invalid.id(),
            _ => self.checker.info(expr).ty,
        }
    }

    fn emit_assignment(&mut self, left: &[Expr], right: &[Expr]) {
        if let ([left], [right]) = (left, right) {
            if let Some(object) = self.newly_declared_variable(left) {
                self.emit_expr_as(right, self.checker.objects[object].ty);
                return self.declare_variable_from_stack_top(object);
            }
            let target = self.emit_assign_target(left);
            match target {
                AssignTarget::Blank => self.emit_expr(right),
                _ => self.emit_expr_as(right, self.assignment_target_type(left)),
            }
            return self.emit_store(&target);
        }
        let declared_here: Vec<Option<usize>> = left
            .iter()
            .map(|expr| self.newly_declared_variable(expr))
            .collect();
        let mut slots = Vec::new();
        for (expr, declared_here) in left.iter().zip(&declared_here) {
            if declared_here.is_none() {
                self.emit_target_as_value(expr);
            } else {
                let slot = self.new_slot();
                self.emit_push_value(Value::Int(slot.into()));
                slots.push(slot);
            }
        }
        let count = left.len() as u32;
        let types: Vec<u32> = left
            .iter()
            .map(|expr| self.assignment_target_type(expr))
            .collect();
        if right.len() == left.len() {
            for (value, ty) in right.iter().zip(&types) {
                if *ty == Basic::Invalid.id() {
                    self.emit_expr(value);
                } else {
                    self.emit_expr_as(value, *ty);
                }
            }
        } else {
            self.emit_multi_value(&right[0], &types);
        }
        self.emit_op(Opcode::Assign, count, 0);
        // New variables were assigned directly to their slots. Move those that escape to the heap.
        for (object, slot) in declared_here.into_iter().flatten().zip(slots) {
            self.bind_slot(object, slot);
            if self.variable_escapes_to_heap(object) {
                self.emit_op(Opcode::Local, slot, 0);
                self.initialize_slot(object, slot);
            }
        }
    }

    fn emit_compound_assignment(&mut self, left: &Expr, operator_token: Punct, right: &Expr) {
        let ty = self.checker.info(left).ty;
        let target = self.emit_assign_target(left);
        match &target {
            AssignTarget::Pointer => {
                self.emit_op(Opcode::Twice, 0, 0);
                self.emit_op(Opcode::Load, 0, 0);
            }
            AssignTarget::MapEntry => {
                let (key, map) = (self.new_slot(), self.new_slot());
                self.emit_op(Opcode::Set, key, 0);
                self.emit_op(Opcode::Set, map, 0);
                for slot in [map, key, map, key] {
                    self.emit_op(Opcode::Local, slot, 0);
                }
                let zero = self.intern_zero_value(ty);
                self.emit_op(Opcode::Lookup, zero, 0);
            }
            _ => self.emit_expr(left),
        }
        self.emit_expr(right);
        self.emit_binary_operator(operator_token, ty);
        self.emit_store(&target);
    }

    fn emit_return(&mut self, values: &[Expr]) {
        let types = self.body.result_types.clone();
        if !values.is_empty() {
            if values.len() == types.len() {
                for (value, ty) in values.iter().zip(&types) {
                    self.emit_expr_as(value, *ty);
                }
            } else {
                self.emit_multi_value(&values[0], &types);
            }
            for (slot, escapes) in self.body.results.clone().into_iter().rev() {
                if escapes {
                    let value = self.new_slot();
                    self.emit_op(Opcode::Set, value, 0);
                    self.emit_op(Opcode::Local, slot, 0);
                    self.emit_op(Opcode::Local, value, 0);
                    self.emit_op(Opcode::Store, 0, 0);
                } else {
                    self.emit_op(Opcode::Set, slot, 0);
                }
            }
        }
        self.emit_iterator_stops(0);
        self.emit_op(Opcode::Return, 0, 0);
    }

    fn emit_break_or_continue(&mut self, label: Option<&Name>, is_continue: bool) {
        let depth = self
            .body
            .break_targets
            .iter()
            .rposition(|candidate| match label {
                Some(label) => candidate.label.as_ref() == Some(&label.text),
                None => candidate.is_loop || !is_continue,
            });
        if let Some(depth) = depth {
            self.emit_iterator_stops(depth + 1);
            let jump = self.emit_op(Opcode::Jump, 0, 0);
            let break_target = &mut self.body.break_targets[depth];
            if is_continue {
                break_target.continues.push(jump);
            } else {
                break_target.breaks.push(jump);
            }
        }
    }

    /// Emits code that stops the iterators of the `range`-over-function loops that a jump or return
    /// leaves, innermost first. `depth` is the number of enclosing loops, switches and selects that
    /// control stays inside.
    fn emit_iterator_stops(&mut self, depth: usize) {
        let inner = self.body.break_targets[depth..].iter().rev();
        let stops: Vec<u32> = inner
            .filter_map(|break_target| break_target.iterator_stop_slot)
            .collect();
        for stop in stops {
            self.emit_iterator_stop(stop);
        }
    }

    fn emit_if(&mut self, branch: &If) {
        self.emit_header_statement(branch.init.as_ref());
        self.emit_expr(&branch.condition);
        let else_jump = self.emit_op(Opcode::JumpUnless, 0, 0);
        self.emit_block(&branch.then);
        if let Some(otherwise) = &branch.else_branch {
            let end = self.emit_op(Opcode::Jump, 0, 0);
            self.patch_jumps(&[else_jump]);
            self.emit_statement(otherwise);
            self.patch_jumps(&[end]);
        } else {
            self.patch_jumps(&[else_jump]);
        }
    }
}
