//! Type checking and constant folding of binary operators.

use std::fmt::Display;

use super::{Checker, Constant, ExprRole, Operand, OperandMode};
use crate::{
    MISSING,
    syntax::{Expr, ExprKind, Operation},
    token::{Pos, Punct},
    types::{Basic, Id, Type},
};

/// The maximum length of a string constant. Each declaration in a row can double it.
const MAX_CONSTANT_BYTES: usize = 1 << 20;

impl Checker {
    /// Checks a chain of binary operations.
    pub(super) fn check_binary(&mut self, expr: &Expr) -> Operand {
        let chain: Vec<_> = expr.operations().collect();
        let mut result = None;
        for Operation {
            expr,
            op,
            left,
            right,
        } in chain.into_iter().rev()
        {
            let lhs = result.unwrap_or_else(|| self.check_value(left));
            let values = (lhs, self.check_value(right));
            let mut operand = self.check_binary_operands((expr, expr), op, (left, right), values);
            if let Some(Constant::Text(text)) = &operand.value {
                // Only the whole string is emitted, and all its prefixes would take quadratic space.
                self.infos[left.id as usize].value = None;
                if text.len() > MAX_CONSTANT_BYTES {
                    let message = format!("a string constant beyond 1 MiB is {MISSING}");
                    operand = self.report_invalid_operand(expr.pos, message);
                }
            }
            self.record_expr_info(expr, &operand, ExprRole::Value);
            result = Some(operand);
        }
        result.unwrap_or_else(Operand::invalid)
    }

    /// Checks a binary operation on two operands that are already checked. `shown` is the
    /// operation's text in error messages.
    pub(super) fn check_binary_operands(
        &mut self,
        (expr, shown): (&Expr, &dyn Display),
        op: Punct,
        (left, right): (&Expr, &Expr),
        (lhs, rhs): (Operand, Operand),
    ) -> Operand {
        if !lhs.is_valid() || !rhs.is_valid() {
            return Operand::invalid();
        }
        if matches!(op, Punct::ShiftLeft | Punct::ShiftRight) {
            return self.check_shift(expr, op, (left, right), (lhs, rhs));
        }
        let (mut lhs, mut rhs) = (lhs, rhs);
        if self.can_convert_untyped_operand_to_match(&lhs, &rhs) {
            let (lhs_type, rhs_type) = (lhs.ty, rhs.ty);
            (lhs, rhs) = self.unify_operand_types((left, lhs), (right, rhs));
            if !lhs.is_valid() || !rhs.is_valid() {
                if let Some((pos, message)) = self
                    .representation_error(left, rhs_type)
                    .or_else(|| self.representation_error(right, lhs_type))
                {
                    return self.report_invalid_operand(pos, message);
                }
                let names = [lhs_type, rhs_type].map(|ty| self.display_type(ty));
                let message = format!(
                    "invalid operation: {shown} (mismatched types {} and {})",
                    names[0], names[1]
                );
                return self.report_invalid_operand(left.pos, message);
            }
        }
        if op.is_comparison() {
            return self.check_comparison(shown, op, (left, right), (lhs, rhs));
        }
        if !self.types.are_identical(lhs.ty, rhs.ty) {
            let names = [lhs.ty, rhs.ty].map(|ty| self.display_type(ty));
            let message = format!(
                "invalid operation: {shown} (mismatched types {} and {})",
                names[0], names[1]
            );
            return self.report_invalid_operand(left.pos, message);
        }
        let is_allowed = |basic: Basic| match op {
            Punct::Add => basic.is_numeric() || basic.is_string(),
            Punct::Subtract | Punct::Multiply | Punct::Divide => basic.is_numeric(),
            Punct::Both | Punct::Either => basic.is_bool(),
            _ => basic.is_integer(),
        };
        if !self.types.is_basic_type_matching(lhs.ty, is_allowed) {
            let (shown, op) = (self.describe_operand(left, &lhs), op.text());
            let message = format!("invalid operation: operator {op} not defined on {shown}");
            return self.report_invalid_operand(left.pos, message);
        }
        let is_division = matches!(op, Punct::Divide | Punct::Remainder);
        let divisor_is_zero = rhs.value.as_ref().and_then(Constant::to_integer) == Some(0);
        if is_division
            && divisor_is_zero
            && (self.types.is_basic_type_matching(lhs.ty, Basic::is_integer) || lhs.value.is_some())
        {
            return self.report_invalid_operand(right.pos, "invalid operation: division by zero");
        }
        let (Some(first), Some(second)) = (&lhs.value, &rhs.value) else {
            return Operand::new(OperandMode::Value, lhs.ty);
        };
        let basic = self.types.basic(lhs.ty).unwrap_or(Basic::Invalid);
        match first.apply_binary(op, second, basic) {
            Some(value) => self.check_constant_overflow(expr, lhs.ty, value),
            None => self.report_constant_too_large(left.pos),
        }
    }

    /// Reports an integer constant that exceeds this compiler's 127 bits. Go itself supports 512
    /// bits.
    pub(super) fn report_constant_too_large(&mut self, pos: Pos) -> Operand {
        self.report_invalid_operand(pos, format!("a constant beyond 127 bits is {MISSING}"))
    }

    /// Whether one of the operands is untyped and could be implicitly converted to the other's
    /// type.
    pub(super) fn can_convert_untyped_operand_to_match(
        &self,
        lhs: &Operand,
        rhs: &Operand,
    ) -> bool {
        let untyped = |operand: &Operand| self.types.is_untyped(operand.ty);
        let agree_on = |test: fn(Basic) -> bool| {
            self.types.is_basic_type_matching(lhs.ty, test)
                == self.types.is_basic_type_matching(rhs.ty, test)
        };
        let is_pointer =
            |operand: &Operand| matches!(self.types.underlying(operand.ty), Type::Pointer(_));
        if !untyped(lhs) && !untyped(rhs) {
            return false;
        }
        if self.types.is_interface(lhs.ty) || self.types.is_interface(rhs.ty) {
            return true;
        }
        if !agree_on(Basic::is_bool) || !agree_on(Basic::is_string) {
            return false;
        }
        if lhs.mode == OperandMode::Nil {
            return self.types.is_nilable(rhs.ty);
        }
        if rhs.mode == OperandMode::Nil {
            return self.types.is_nilable(lhs.ty);
        }
        !is_pointer(lhs) && !is_pointer(rhs)
    }

    /// Converts an untyped operand to the other operand's type. If both are untyped numbers, both
    /// get the wider kind. An operand that can't be converted is returned as invalid.
    fn unify_operand_types(
        &mut self,
        (left, lhs): (&Expr, Operand),
        (right, rhs): (&Expr, Operand),
    ) -> (Operand, Operand) {
        let nil = |ty| Operand::new(OperandMode::Value, ty);
        if lhs.mode == OperandMode::Nil || rhs.mode == OperandMode::Nil {
            let ty = if lhs.mode == OperandMode::Nil {
                rhs.ty
            } else {
                lhs.ty
            };
            let give_nil_type = |operand: Operand| {
                if operand.mode == OperandMode::Nil {
                    nil(ty)
                } else {
                    operand
                }
            };
            if lhs.mode == rhs.mode {
                return (lhs, rhs);
            }
            return (give_nil_type(lhs), give_nil_type(rhs));
        }
        if self.types.is_untyped(lhs.ty) && self.types.is_untyped(rhs.ty) {
            let ty = lhs.ty.max(rhs.ty);
            let is_number = self.types.is_basic_type_matching(lhs.ty, Basic::is_numeric);
            if !is_number && lhs.ty != rhs.ty {
                return (Operand::invalid(), rhs);
            }
            return (Operand { ty, ..lhs }, Operand { ty, ..rhs });
        }
        if self.types.is_untyped(lhs.ty) {
            let ty = rhs.ty;
            return (self.convert_untyped(left, lhs, ty), rhs);
        }
        let ty = lhs.ty;
        let rhs = self.convert_untyped(right, rhs, ty);
        (lhs, rhs)
    }

    fn check_comparison(
        &mut self,
        shown: &dyn Display,
        op: Punct,
        (left, right): (&Expr, &Expr),
        (lhs, rhs): (Operand, Operand),
    ) -> Operand {
        let is_assignable = self.check_type_assignable(lhs.ty, rhs.ty).is_ok()
            || self.check_type_assignable(rhs.ty, lhs.ty).is_ok();
        let both_nil = lhs.mode == OperandMode::Nil && rhs.mode == OperandMode::Nil;
        if !is_assignable && !both_nil {
            let names = [lhs.ty, rhs.ty].map(|ty| self.display_type(ty));
            let message = format!(
                "invalid operation: {shown} (mismatched types {} and {})",
                names[0], names[1]
            );
            return self.report_invalid_operand(right.pos, message);
        }
        let is_nil = |expr: &Expr, checker: &Self| {
            let expr = &super::expression::strip_parens(expr).kind;
            matches!(expr, ExprKind::Name(name) if name == "nil") && checker.is_unshadowed("nil")
        };
        let with_nil = is_nil(left, self) || is_nil(right, self);
        if both_nil {
            let message = format!(
                "invalid operation: {shown} (operator {} not defined on nil)",
                op.text()
            );
            return self.report_invalid_operand(left.pos, message);
        }
        if !with_nil && let Err(message) = self.check_comparable(lhs.ty, op) {
            return self.report_invalid_operand(
                left.pos,
                format!("invalid operation: {shown} ({message})"),
            );
        }
        if let (Some(first), Some(second)) = (&lhs.value, &rhs.value) {
            let value = first.apply_binary(op, second, Basic::Bool);
            let value = value.unwrap_or(Constant::Bool(false));
            return Operand::constant(Basic::UntypedBool.id(), value);
        }
        // Operands that are still untyped get their default types.
        for (expr, operand) in [(left, lhs), (right, rhs)] {
            if self.types.is_untyped(operand.ty) && operand.mode != OperandMode::Nil {
                let ty = self.default_type(operand.ty);
                self.convert_untyped(expr, operand, ty);
            }
        }
        Operand::new(OperandMode::Value, Basic::UntypedBool.id())
    }

    /// Checks that values of type `ty` support the comparison operator. The error explains why they
    /// don't.
    fn check_comparable(&self, ty: Id, op: Punct) -> Result<(), String> {
        let (name, is_parameter) = (self.display_type(ty), self.types.is_type_parameter(ty));
        if !matches!(op, Punct::Equal | Punct::Unequal) {
            let ordered = |basic: Basic| basic.is_numeric() || basic.is_string();
            if self.types.is_basic_type_matching(ty, ordered) {
                return Ok(());
            }
            let op = op.text();
            return Err(if is_parameter {
                format!("type parameter {name} cannot use operator {op}")
            } else {
                format!("operator {op} not defined on {}", self.type_kind_name(ty))
            });
        }
        self.types
            .check_comparable(ty)
            .map_err(|kind| match self.types.underlying(ty) {
                _ if is_parameter => "incomparable types in type set".to_owned(),
                Type::Struct(_) | Type::Array(..) => format!("{name} cannot be compared"),
                _ => format!("{kind} can only be compared to nil"),
            })
    }

    /// Whether no local scope shadows the predeclared identifier `name`.
    fn is_unshadowed(&self, name: &str) -> bool {
        !self.scopes.iter().any(|scope| scope.contains_key(name))
    }

    fn type_kind_name(&self, ty: Id) -> &'static str {
        match self.types.underlying(ty) {
            Type::Pointer(_) => "pointer",
            Type::Slice(_) => "slice",
            Type::Map(..) => "map",
            Type::Chan(..) => "chan",
            Type::Struct(_) => "struct",
            Type::Func(_) => "func",
            Type::Interface(_) => "interface",
            Type::Array(..) => "array",
            _ => "bool",
        }
    }

    fn check_shift(
        &mut self,
        expr: &Expr,
        op: Punct,
        (left, right): (&Expr, &Expr),
        (lhs, rhs): (Operand, Operand),
    ) -> Operand {
        let lhs = match &lhs.value {
            // An untyped constant with an integer value, such as `2.0`, counts as an integer.
            Some(value) if self.types.is_untyped(lhs.ty) && value.to_integer().is_some() => {
                Operand {
                    ty: Basic::UntypedInt.id(),
                    ..lhs
                }
            }
            _ => lhs,
        };
        if !self.types.is_basic_type_matching(lhs.ty, Basic::is_integer) {
            let shown = self.describe_operand(left, &lhs);
            let message = format!("invalid operation: shifted operand {shown} must be integer");
            return self.report_invalid_operand(left.pos, message);
        }
        let count = rhs.value.as_ref().and_then(Constant::to_integer);
        if !self.types.is_basic_type_matching(rhs.ty, Basic::is_integer) && count.is_none() {
            if let Some((pos, message)) = self.representation_error(right, Basic::Uint.id()) {
                return self.report_invalid_operand(pos, message);
            }
            let shown = self.describe_operand(right, &rhs);
            let message = format!("invalid operation: shift count {shown} must be integer");
            return self.report_invalid_operand(right.pos, message);
        }
        if count.is_some_and(|count| count < 0) {
            let shown = self.describe_operand(right, &rhs);
            let message = format!("invalid operation: negative shift count {shown}");
            return self.report_invalid_operand(right.pos, message);
        }
        if self.types.is_untyped(rhs.ty) {
            self.convert_untyped(right, rhs.clone(), Basic::Uint.id());
        }
        if let (Some(first), Some(second)) = (&lhs.value, &rhs.value) {
            return match first.apply_binary(op, second, Basic::UntypedInt) {
                Some(value) => self.check_constant_overflow(expr, lhs.ty, value),
                None => self.report_constant_too_large(left.pos),
            };
        }
        // An untyped result gets its type from the context of the whole expression.
        Operand::new(OperandMode::Value, lhs.ty)
    }
}
