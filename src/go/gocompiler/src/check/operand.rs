//! Operands (the results of checking expressions), implicit conversion of untyped values, and
//! assignability.

#![expect(
    clippy::disallowed_types,
    reason = "floats of the simulated Go program are stored as bits and follow IEEE 754"
)]

use super::{Checker, Constant, ExprRole};
use crate::{
    constant::Number,
    scan::CompileError,
    show,
    syntax::Expr,
    token::Punct,
    types::{Basic, Id, Type},
};

/// The kind of entity that an expression denotes, like `operandMode` in Go's `go/types`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OperandMode {
    /// The expression has an error that was already reported.
    Invalid,
    NoValue,
    Builtin,
    Type,
    Constant,
    /// An addressable value.
    Variable,
    MapElement,
    Value,
    /// A value that can also yield a second `ok` result, such as a channel receive or a type
    /// assertion.
    CommaOk,
    Nil,
    /// A generic function or type that is not instantiated yet.
    Generic,
}

#[derive(Clone, Debug)]
pub(crate) struct Operand {
    pub(crate) mode: OperandMode,
    pub(crate) ty: Id,
    pub(crate) value: Option<Constant>,
}

impl Operand {
    pub(super) const fn new(mode: OperandMode, ty: Id) -> Self {
        let value = None;
        Self { mode, ty, value }
    }

    pub(super) const fn invalid() -> Self {
        Self::new(OperandMode::Invalid, Basic::Invalid.id())
    }

    pub(super) const fn constant(ty: Id, value: Constant) -> Self {
        Self {
            mode: OperandMode::Constant,
            ty,
            value: Some(value),
        }
    }

    pub(super) fn is_valid(&self) -> bool {
        self.mode != OperandMode::Invalid
    }
}

/// The reason that an untyped value or constant can't be represented in a type.
enum RepresentationError {
    Incompatible,
    Truncated,
    Overflows,
}

impl Checker {
    /// Formats an operand for an error message, such as `x (variable of type int)`.
    pub(super) fn describe_operand(&self, expr: &Expr, operand: &Operand) -> String {
        let shown = show::format_expr(expr);
        let mode = match operand.mode {
            OperandMode::Invalid => "invalid operand",
            OperandMode::NoValue => "no value",
            OperandMode::Builtin => "built-in",
            OperandMode::Type => "type",
            OperandMode::Constant => "constant",
            OperandMode::Variable => "variable",
            OperandMode::MapElement => "map index expression",
            OperandMode::Value => "value",
            OperandMode::CommaOk => "comma, ok expression",
            OperandMode::Nil => return "nil".to_owned(),
            OperandMode::Generic => "generic function",
        };
        if matches!(
            operand.mode,
            OperandMode::Invalid
                | OperandMode::NoValue
                | OperandMode::Builtin
                | OperandMode::Type
                | OperandMode::Generic
        ) {
            return format!("{shown} ({mode})");
        }
        let value = operand.value.as_ref().map(ToString::to_string);
        let value = value
            .filter(|value| *value != shown)
            .map(|value| format!(" {value}"));
        let value = value.unwrap_or_default();
        let name = self.display_type(operand.ty);
        if self.types.is_untyped(operand.ty) {
            return format!("{shown} ({name} {mode}{value})");
        }
        if let Type::Named(index) = self.types.get(operand.ty)
            && let Some((_, bound)) = &self.types.named[*index].constraint
        {
            return format!("{shown} ({mode}{value} of type {name} constrained by {bound})");
        }
        let kind = self.underlying_kind_prefix(operand.ty);
        format!("{shown} ({mode}{value} of {kind}type {name})")
    }

    /// Returns the kind of a named type's underlying type followed by a space, such as `"struct "`.
    /// Returns an empty string for an unnamed type.
    fn underlying_kind_prefix(&self, ty: Id) -> String {
        let (Type::Named(_) | Type::Alias("any", _)) = self.types.get(ty) else {
            return String::new();
        };
        let kind = match self.types.underlying(ty) {
            Type::Basic(_) => {
                return format!("{} ", self.display_type(self.types.underlying_id(ty)));
            }
            Type::Pointer(_) => "pointer",
            Type::Slice(_) => "slice",
            Type::Array(..) => "array",
            Type::Map(..) => "map",
            Type::Chan(..) => "chan",
            Type::Struct(_) => "struct",
            Type::Func(_) => "func",
            Type::Interface(_) => "interface",
            Type::Constraint(_) | Type::Tuple(_) | Type::Named(_) | Type::Alias(..) => {
                return String::new();
            }
        };
        format!("{kind} ")
    }

    /// Converts a constant to the value that it has in type `ty`, or returns the reason that `ty`
    /// can't represent it.
    fn convert_constant_to_type(
        &self,
        value: &Constant,
        ty: Id,
    ) -> Result<Constant, RepresentationError> {
        let Some(basic) = self.types.basic(ty) else {
            return Err(RepresentationError::Incompatible);
        };
        match value {
            Constant::Bool(_) if basic.is_bool() => Ok(value.clone()),
            Constant::Text(_) if basic.is_string() => Ok(value.clone()),
            Constant::Number(number) if basic.is_float() => Ok(match basic {
                // Round to the precision of the target type.
                Basic::Float64 => Constant::Number(Number::from_f64(number.to_f64())),
                Basic::Float32 => {
                    let rounded = f64::from(number.to_f64() as f32);
                    if rounded.is_infinite() {
                        return Err(RepresentationError::Overflows);
                    }
                    Constant::Number(Number::from_f64(rounded))
                }
                _ => value.clone(),
            }),
            Constant::Number(number) if basic.is_integer() => {
                let integer = number.to_integer().ok_or(RepresentationError::Truncated)?;
                if let Some((bits, signed)) = basic.width_and_signedness() {
                    let (min, max) = if signed {
                        (-(1_i128 << (bits - 1)), (1_i128 << (bits - 1)) - 1)
                    } else {
                        (0, (1_i128 << bits) - 1)
                    };
                    if integer < min || integer > max {
                        return Err(RepresentationError::Overflows);
                    }
                }
                Ok(Constant::Number(Number::from_integer(integer)))
            }
            _ => Err(RepresentationError::Incompatible),
        }
    }

    /// Converts a constant to the value that it has in type `ty`. Returns `None` if `ty` can't
    /// represent it.
    pub(super) fn constant_as_type(&self, value: &Constant, ty: Id) -> Option<Constant> {
        self.convert_constant_to_type(value, ty).ok()
    }

    /// Returns the default type of an untyped value, such as `int` for an untyped integer. Other
    /// types are returned unchanged.
    pub(super) fn default_type(&self, ty: Id) -> Id {
        match self.types.get(ty) {
            Type::Basic(Basic::UntypedRune) => self.types.rune,
            Type::Basic(basic) => basic.default_type().id(),
            _ => ty,
        }
    }

    /// Returns an error if `expr` is an untyped numeric constant that overflows `ty` or would be
    /// truncated by it.
    pub(super) fn representation_error(&self, expr: &Expr, ty: Id) -> Option<CompileError> {
        let info = self.info(expr);
        let value = info
            .value
            .clone()
            .filter(|_| self.types.is_untyped(info.ty))?;
        let problem = match (&value, self.convert_constant_to_type(&value, ty)) {
            (Constant::Number(_), Err(RepresentationError::Truncated)) => "truncated to",
            (Constant::Number(_), Err(RepresentationError::Overflows)) => "overflows",
            _ => return None,
        };
        let shown = self.describe_operand(expr, &Operand::constant(info.ty, value));
        let name = self.display_type(self.types.underlying_id(ty));
        Some((expr.pos, format!("{shown} {problem} {name}")))
    }

    /// Implicitly converts an untyped operand to `ty`. If that fails, returns an invalid operand
    /// without reporting an error.
    pub(super) fn convert_untyped(&mut self, expr: &Expr, operand: Operand, ty: Id) -> Operand {
        self.try_convert_untyped(expr, operand, ty)
            .unwrap_or_else(|_| Operand::invalid())
    }

    fn try_convert_untyped(
        &mut self,
        expr: &Expr,
        mut operand: Operand,
        ty: Id,
    ) -> Result<Operand, RepresentationError> {
        if !self.types.is_untyped(operand.ty) || operand.mode == OperandMode::Nil {
            return Ok(operand);
        }
        let target = if self.types.is_interface(ty) {
            self.default_type(operand.ty)
        } else {
            ty
        };
        if let Some(value) = &operand.value {
            operand.value = Some(self.convert_constant_to_type(value, target)?);
        } else {
            let both_are = |test: fn(Basic) -> bool| {
                self.types.is_basic_type_matching(operand.ty, test)
                    && self.types.is_basic_type_matching(target, test)
            };
            if !both_are(Basic::is_bool)
                && !both_are(Basic::is_numeric)
                && !both_are(Basic::is_string)
            {
                return Err(RepresentationError::Incompatible);
            }
        }
        operand.ty = target;
        self.update_expr_type(expr, &operand);
        Ok(operand)
    }

    /// Records the type that an untyped expression receives from its context.
    fn update_expr_type(&mut self, expr: &Expr, operand: &Operand) {
        use crate::syntax::ExprKind;
        let mut next = Some(expr);
        while let Some(expr) = next {
            let info = &mut self.infos[expr.id as usize];
            info.ty = operand.ty;
            info.value.clone_from(&operand.value);
            // A non-constant expression passes the type on to its untyped operands.
            next = match &expr.kind {
                _ if operand.value.is_some() => None,
                ExprKind::Paren(inside) => Some(&**inside),
                ExprKind::Unary(_, inner) => {
                    Some(&**inner).filter(|inner| self.is_untyped_value(inner))
                }
                ExprKind::Binary(Punct::ShiftLeft | Punct::ShiftRight, sides) => {
                    self.update_shifted_constant_type(&sides.0, operand);
                    Some(&sides.0).filter(|left| self.is_untyped_value(left))
                }
                ExprKind::Binary(op, sides) if !op.is_comparison() => {
                    if self.is_untyped_value(&sides.1) {
                        self.update_expr_type(&sides.1, operand);
                    }
                    Some(&sides.0).filter(|left| self.is_untyped_value(left))
                }
                _ => None,
            };
        }
    }

    /// Whether an expression is untyped, but not constant.
    fn is_untyped_value(&self, expr: &Expr) -> bool {
        let info = self.info(expr);
        self.types.is_untyped(info.ty) && info.value.is_none()
    }

    /// Gives the untyped constant in a non-constant shift, such as `1 << n`, the type of the
    /// whole expression. Reports an error if that type is not an
    /// integer type.
    fn update_shifted_constant_type(&mut self, expr: &Expr, operand: &Operand) {
        let info = self.info(expr);
        if !self.types.is_untyped(info.ty) || info.value.is_none() {
            return;
        }
        if !self
            .types
            .is_basic_type_matching(operand.ty, Basic::is_integer)
        {
            let (shown, name) = (show::format_expr(expr), self.display_type(operand.ty));
            let message = format!("shifted operand {shown} (type {name}) must be integer");
            return self.report_error(expr.pos, format!("invalid operation: {message}"));
        }
        self.infos[expr.id as usize].ty = operand.ty;
    }

    /// Checks that an operand can be assigned to `ty`, or to its default type if `ty` is `None`,
    /// and returns the converted operand. `context` names the kind of assignment in errors.
    pub(super) fn check_assignable(
        &mut self,
        expr: &Expr,
        operand: Operand,
        ty: Option<Id>,
        context: &str,
    ) -> Operand {
        let operand = match ty {
            Some(ty) if operand.mode == OperandMode::Generic => {
                self.instantiate_for_target_type(expr, ty)
            }
            _ => self.require_single_value(expr, operand),
        };
        if !operand.is_valid() || ty == Some(Basic::Invalid.id()) {
            return Operand::invalid();
        }
        let Some(ty) = ty else {
            if operand.mode == OperandMode::Nil {
                return self
                    .report_invalid_operand(expr.pos, format!("use of untyped nil in {context}"));
            }
            let defaulted = self.default_type(operand.ty);
            return self.check_assignable(expr, operand, Some(defaulted), context);
        };
        let original = operand.clone();
        if operand.mode == OperandMode::Nil {
            if self.types.is_nilable(ty) {
                let nil = Operand::new(OperandMode::Value, ty);
                self.record_expr_info(expr, &nil, ExprRole::Value);
                return nil;
            }
            let name = self.display_type(ty);
            let message = format!("cannot use nil as {name} value in {context}");
            return self.report_invalid_operand(expr.pos, message);
        }
        let operand = match self.try_convert_untyped(expr, operand, ty) {
            Ok(operand) => operand,
            Err(error) => {
                let message = match error {
                    RepresentationError::Incompatible => "",
                    RepresentationError::Truncated => " (truncated)",
                    RepresentationError::Overflows => " (overflows)",
                };
                let (shown, default) = (
                    self.describe_operand(expr, &original),
                    self.default_type(original.ty),
                );
                let name = self.display_type(if self.types.is_interface(ty) {
                    default
                } else {
                    ty
                });
                let message = format!("cannot use {shown} as {name} value in {context}{message}");
                return self.report_invalid_operand(expr.pos, message);
            }
        };
        match self.check_type_assignable(operand.ty, ty) {
            Ok(()) => operand,
            Err(message) => {
                let described = self.describe_operand(expr, &operand);
                let name = self.display_type(ty);
                let described =
                    format!("cannot use {described} as {name} value in {context}{message}");
                self.report_invalid_operand(expr.pos, described)
            }
        }
    }

    /// Checks that a value of type `from` is assignable to type `to`. The error is a suffix for the
    /// caller's message and may be empty.
    pub(super) fn check_type_assignable(&mut self, from: Id, to: Id) -> Result<(), String> {
        if self.types.are_identical(from, to) {
            return Ok(());
        }
        let is_named = |ty: Id| matches!(self.types.get(ty), Type::Named(_) | Type::Basic(_));
        let (under_from, under_to) = (self.types.underlying_id(from), self.types.underlying_id(to));
        if self.types.is_interface(to) {
            return self
                .check_implements(from, to)
                .map_err(|reason| format!(": {reason}"));
        }
        if self.types.are_identical(under_from, under_to) && !(is_named(from) && is_named(to)) {
            return Ok(());
        }
        if let (Type::Chan([true, true], from_element), Type::Chan(_, to_element)) =
            (self.types.get(under_from), self.types.get(under_to))
            && self.types.are_identical(*from_element, *to_element)
        {
            return Ok(());
        }
        if self.types.is_interface(from) && self.check_implements(to, from).is_ok() {
            return Err(": need type assertion".to_owned());
        }
        Err(String::new())
    }

    /// Returns the operand if it is exactly one value. Otherwise, reports an error and returns an
    /// invalid operand.
    pub(super) fn require_single_value(&mut self, expr: &Expr, operand: Operand) -> Operand {
        match operand.mode {
            OperandMode::NoValue => {
                let shown = show::format_expr(expr);
                self.report_invalid_operand(expr.pos, format!("{shown} (no value) used as value"))
            }
            OperandMode::Type => {
                let shown = show::format_expr(expr);
                self.report_invalid_operand(
                    expr.pos,
                    format!("{shown} (type) is not an expression"),
                )
            }
            OperandMode::Builtin => {
                let shown = show::format_expr(expr);
                self.report_invalid_operand(expr.pos, format!("{shown} (built-in) must be called"))
            }
            OperandMode::Generic => match self.split_generic_and_type_arguments(expr) {
                Some((generic, explicit)) => {
                    self.report_uninstantiated_generic_function(expr, generic, explicit.len())
                }
                None => Operand::invalid(),
            },
            _ => {
                if let Type::Tuple(result_types) = self.types.get(operand.ty) {
                    let result_types = self
                        .types
                        .format_type_list(&result_types.clone(), self.current_file.package);
                    let shown = show::format_expr(expr);
                    let message = format!(
                        "multiple-value {shown} (value of type {result_types}) in single-value context"
                    );
                    return self.report_invalid_operand(expr.pos, message);
                }
                operand
            }
        }
    }
}
