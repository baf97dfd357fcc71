//! Code generation for expressions. The code for each expression leaves its value on the stack.

use super::Emitter;
use crate::{
    check::{ExprRole, MemberKind, ObjectKind},
    syntax::{Expr, ExprKind, Operation},
    token::Punct,
    types::{Basic, Id, Type},
};
use gomachine::{
    code::{Math, Opcode, Order, TypeKind},
    value::Value,
};

impl Emitter {
    /// Emits an expression that is assigned to type `ty`, wrapping the value in an interface if
    /// necessary.
    pub(super) fn emit_expr_as(&mut self, expr: &Expr, ty: Id) {
        self.emit_expr(expr);
        let from = self.checker.info(expr).ty;
        self.emit_implicit_conversion(from, ty);
    }

    /// Emits code that wraps the value on top of the stack in an interface, if a concrete type
    /// `from` is assigned to an interface type `to`.
    pub(super) fn emit_implicit_conversion(&mut self, from: Id, to: Id) {
        let types = &self.checker.types;
        let is_nil = matches!(types.get(from), Type::Basic(Basic::Nil));
        if types.is_interface(to) && !types.is_interface(from) && !is_nil {
            let ty = self.runtime_type_index(from);
            self.emit_op(Opcode::Wrap, ty, 0);
        }
    }

    pub(super) fn emit_expr(&mut self, expr: &Expr) {
        let info = self.checker.info(expr).clone();
        if let Some(constant) = &info.value {
            return self.push_constant(constant, info.ty);
        }
        match &expr.kind {
            ExprKind::Paren(inner) => self.emit_expr(inner),
            ExprKind::Name(_) | ExprKind::Instance(..) => self.emit_identifier(&info.role),
            ExprKind::Index(..) if matches!(info.role, ExprRole::Object(_)) => {
                self.emit_identifier(&info.role);
            }
            ExprKind::Function(signature, block) => self.emit_closure(expr.id, signature, block),
            ExprKind::Composite(_, elements, _) => self.emit_composite_literal(info.ty, elements),
            ExprKind::Selector(base, _) => match &info.role {
                ExprRole::Member(member) if member.kind == MemberKind::Field => {
                    self.emit_expr(base);
                    if self.emit_field_reads(&member.steps) {
                        self.emit_op(Opcode::Load, 0, 0);
                    }
                }
                ExprRole::Member(_) => self.emit_method_value(expr, base),
                role => self.emit_identifier(role),
            },
            ExprKind::Index(base, index, _) => self.emit_index_expr(expr, base, index),
            ExprKind::Slice(base, parts) => {
                let ty = self.checker.info(base).ty;
                if matches!(self.checker.types.underlying(ty), Type::Array(..)) {
                    self.emit_address(base);
                } else {
                    self.emit_expr(base);
                }
                let mut bounds_mask = 0;
                for (position, part) in parts.iter().enumerate() {
                    if let Some(part) = part {
                        self.emit_expr(part);
                        bounds_mask |= 1 << position;
                    }
                }
                self.emit_op(Opcode::Part, bounds_mask, 0);
            }
            ExprKind::Assert(base, Some(ty)) => {
                self.emit_expr(base);
                let target = self.checker.info(ty).ty;
                let comma_ok = matches!(info.role, ExprRole::CommaOk);
                self.emit_type_assertion(self.checker.info(base).ty, target, comma_ok);
            }
            ExprKind::Call(call) => self.emit_call(expr, call),
            ExprKind::Star(target) => {
                self.emit_expr(target);
                self.emit_op(Opcode::Load, 0, 0);
            }
            ExprKind::Unary(operator_token, base) => self.emit_unary(expr, *operator_token, base),
            ExprKind::Binary(..) => self.emit_binary(expr),
            _ => self.emit_push_value(Value::Nil),
        }
    }

    /// Emits code that reads a chain of nested fields, such as `a.b.c`, from the value on top of
    /// the stack. A struct behind a pointer is loaded whole, which is cheap. Always returns
    /// `false`, meaning that the stack holds the last field's value rather than its address.
    fn emit_field_reads(&mut self, steps: &[crate::check::FieldStep]) -> bool {
        for step in steps {
            if step.via_pointer {
                self.emit_op(Opcode::Load, 0, 0);
            }
            self.emit_op(Opcode::Field, step.field as u32, 0);
        }
        false
    }

    fn emit_identifier(&mut self, role: &ExprRole) {
        let ExprRole::Object(object) = *role else {
            return self.emit_push_value(Value::Nil);
        };
        match self.checker.objects[object].kind {
            ObjectKind::Global => {
                let global = self.global_index(object);
                self.emit_op(Opcode::Global, global, 0);
                self.emit_op(Opcode::Load, 0, 0);
            }
            ObjectKind::Function { .. } => {
                let function = self.function_value_index(object);
                self.emit_op(Opcode::Function, function, 0);
            }
            _ => {
                let slot = self.body.slots[&object];
                self.emit_op(Opcode::Local, slot, 0);
                if self.variable_escapes_to_heap(object) {
                    self.emit_op(Opcode::Load, 0, 0);
                }
            }
        }
    }

    /// Emits the type assertion `x.(T)` for the value on top of the stack. With `comma_ok`, it also
    /// pushes whether the assertion succeeded.
    pub(super) fn emit_type_assertion(&mut self, from: Id, to: Id, comma_ok: bool) {
        let to_interface = self.checker.types.is_interface(to);
        if to_interface && let Type::Interface(methods) = self.checker.types.underlying(to).clone()
        {
            for (name, signature) in methods {
                self.intern_method_name(&name, signature);
            }
        }
        let (from, to) = (self.runtime_type_index(from), self.runtime_type_index(to));
        let opcode = if to_interface {
            Opcode::Fits
        } else {
            Opcode::Unwrap
        };
        self.emit_op(opcode, to, from << 1 | u32::from(comma_ok));
    }

    fn emit_index_expr(&mut self, expr: &Expr, base: &Expr, index: &Expr) {
        let ty = self.checker.info(base).ty;
        self.emit_expr(base);
        if let Type::Map(key, element) = *self.checker.types.underlying(ty) {
            self.emit_expr_as(index, key);
            let comma_ok = matches!(self.checker.info(expr).role, ExprRole::CommaOk);
            let zero = self.intern_zero_value(element);
            self.emit_op(Opcode::Lookup, zero, comma_ok.into());
            return;
        }
        self.emit_expr(index);
        self.emit_op(Opcode::Element, 0, 0);
    }

    fn emit_unary(&mut self, expr: &Expr, operator_token: Punct, operand: &Expr) {
        let ty = self.checker.info(expr).ty;
        match operator_token {
            Punct::And => {
                let mut inner = operand;
                while let ExprKind::Paren(next) = &inner.kind {
                    inner = next;
                }
                if let ExprKind::Composite(..) = &inner.kind {
                    self.emit_expr(inner);
                    self.emit_op(Opcode::New, 0, 0);
                } else {
                    self.emit_address(inner);
                }
            }
            Punct::Arrow => {
                self.emit_expr(operand);
                let comma_ok = matches!(self.checker.info(expr).role, ExprRole::CommaOk);
                self.emit_op(Opcode::Receive, comma_ok.into(), 0);
            }
            Punct::Not => {
                self.emit_expr(operand);
                self.emit_op(Opcode::Not, 0, 0);
            }
            Punct::Add => self.emit_expr(operand),
            _ => {
                let float = self
                    .checker
                    .types
                    .is_basic_type_matching(ty, Basic::is_float);
                let left_operand = match operator_token {
                    Punct::Xor => Value::Int(-1),
                    // Subtract from negative zero, so that negating zero also flips its sign.
                    _ if float => Value::Float((-0.0_f64).to_bits()),
                    _ => Value::Int(0),
                };
                self.emit_push_value(left_operand);
                self.emit_expr(operand);
                let math = if operator_token == Punct::Xor {
                    Math::Xor
                } else {
                    Math::Subtract
                };
                let shape = self.runtime_type_kind_of(ty);
                self.emit_op(Opcode::Math, math as u32, shape as u32);
            }
        }
    }

    /// Emits a chain of binary operations, whose start may be constant.
    fn emit_binary(&mut self, expr: &Expr) {
        let is_computed =
            |operation: &Operation<'_>| self.checker.info(operation.expr).value.is_none();
        let chain: Vec<_> = expr.operations().take_while(is_computed).collect();
        if let Some(first) = chain.last() {
            self.emit_expr(first.left);
        }
        for operation in chain.into_iter().rev() {
            self.emit_operation(operation);
        }
    }

    /// Emits a binary operation whose left operand is on the stack.
    fn emit_operation(&mut self, operation: Operation<'_>) {
        let Operation {
            expr,
            op: operator_token,
            left,
            right,
        } = operation;
        if matches!(operator_token, Punct::Both | Punct::Either) {
            self.emit_op(Opcode::Twice, 0, 0);
            let jump = if operator_token == Punct::Both {
                Opcode::JumpUnless
            } else {
                Opcode::JumpIf
            };
            let end = self.emit_op(jump, 0, 0);
            self.emit_op(Opcode::Drop, 0, 0);
            self.emit_expr(right);
            return self.patch_jumps(&[end]);
        }
        let [left_type, right_type] = [left, right].map(|side| self.checker.info(side).ty);
        if matches!(operator_token, Punct::Equal | Punct::Unequal) {
            // If one side is an interface, the other must be wrapped too, so that dynamic types are
            // compared.
            self.emit_implicit_conversion(left_type, right_type);
            self.emit_expr_as(right, left_type);
            self.emit_op(Opcode::Same, 0, 0);
            if operator_token == Punct::Unequal {
                self.emit_op(Opcode::Not, 0, 0);
            }
            return;
        }
        self.emit_expr(right);
        let ty = if operator_token.is_comparison() {
            left_type
        } else {
            self.checker.info(expr).ty
        };
        self.emit_binary_operator(operator_token, ty);
    }

    /// Emits an arithmetic, bitwise or ordering operator for the top two stack values.
    pub(super) fn emit_binary_operator(&mut self, operator_token: Punct, ty: Id) {
        let shape = self.runtime_type_kind_of(ty) as u32;
        let order = match operator_token {
            Punct::Less => Some(Order::Less),
            Punct::LessEqual => Some(Order::LessEqual),
            Punct::Greater => Some(Order::Greater),
            Punct::GreaterEqual => Some(Order::GreaterEqual),
            _ => None,
        };
        if let Some(order) = order {
            self.emit_op(Opcode::Compare, order as u32, shape);
            return;
        }
        let math = match operator_token {
            Punct::Add => Math::Add,
            Punct::Subtract => Math::Subtract,
            Punct::Multiply => Math::Multiply,
            Punct::Divide => Math::Divide,
            Punct::Remainder => Math::Remainder,
            Punct::And => Math::And,
            Punct::Or => Math::Or,
            Punct::Xor => Math::Xor,
            Punct::AndNot => Math::AndNot,
            Punct::ShiftLeft => Math::ShiftLeft,
            _ => Math::ShiftRight,
        };
        self.emit_op(Opcode::Math, math as u32, shape);
    }

    /// Emits an explicit conversion of the value on top of the stack.
    pub(super) fn emit_conversion(&mut self, from: Id, to: Id) {
        let [from_shape, to_shape] = [from, to].map(|ty| self.runtime_type_kind_of(ty));
        let is_number = |shape: TypeKind| {
            shape as u8 >= TypeKind::Int as u8 && shape as u8 <= TypeKind::Float64 as u8
        };
        if is_number(from_shape) && is_number(to_shape) {
            if from_shape != to_shape {
                self.emit_op(Opcode::Number, from_shape as u32, to_shape as u32);
            }
        } else if to_shape == TypeKind::Text && from_shape != TypeKind::Text {
            let uses_runes = self.is_rune_slice(from);
            self.emit_op(Opcode::ToText, uses_runes.into(), 0);
        } else if from_shape == TypeKind::Text && to_shape == TypeKind::Slice {
            let uses_runes = self.is_rune_slice(to);
            let last = self.body.instructions.last();
            let is_constant = last.is_some_and(|last| last.what == Opcode::Constant);
            self.emit_op(Opcode::FromText, uses_runes.into(), is_constant.into());
        } else if let (TypeKind::Slice, Type::Array(length, _)) =
            (from_shape, self.checker.types.underlying(to))
        {
            self.emit_op(Opcode::ToArray, *length as u32, 0);
        } else {
            self.emit_implicit_conversion(from, to);
        }
    }

    /// Whether `ty` is a slice of runes, as opposed to bytes.
    fn is_rune_slice(&self, ty: Id) -> bool {
        match self.checker.types.underlying(ty) {
            Type::Slice(element_type) => self
                .checker
                .types
                .is_basic_type_matching(*element_type, |basic| basic == Basic::Int32),
            _ => false,
        }
    }
}
