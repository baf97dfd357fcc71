//! Type checking of expressions. Determines each expression's mode, type and constant value.

use super::{Checker, Constant, ExprRole, ObjectKind, Operand, OperandMode};
use crate::{
    COMPLEX_NUMBERS_ARE, MISSING,
    constant::Number,
    show,
    syntax::{Expr, ExprKind},
    token::{Pos, Punct},
    types::{Basic, Id, Type},
};

impl Checker {
    /// Checks an expression that must produce exactly one value.
    pub(super) fn check_value(&mut self, expr: &Expr) -> Operand {
        let operand = self.check_expr(expr);
        self.require_single_value(expr, operand)
    }

    /// Checks an expression of any kind: it may denote a value, a type, a built-in function, or a
    /// call with any number of results.
    pub(super) fn check_expr(&mut self, expr: &Expr) -> Operand {
        let operand = self.with_depth_limit(expr.pos, |checker| checker.check_expr_kind(expr));
        operand
            .filter(|operand| self.check_type_extent(expr.pos, operand.ty))
            .unwrap_or_else(Operand::invalid)
    }

    fn check_expr_kind(&mut self, expr: &Expr) -> Operand {
        let number = |basic: Basic, number| Operand::constant(basic.id(), Constant::Number(number));
        let operand = match &expr.kind {
            ExprKind::Name(name) => return self.check_identifier(expr, name),
            ExprKind::Int(text) => match Number::parse_integer(text) {
                Some(value) => number(Basic::UntypedInt, value),
                None => self.report_invalid_int_literal(expr.pos, text),
            },
            ExprKind::Float(text) => number(Basic::UntypedFloat, Number::parse_float(text)),
            ExprKind::Rune(code_point) => number(
                Basic::UntypedRune,
                Number::from_integer(i128::from(*code_point)),
            ),
            ExprKind::Text(text) => {
                Operand::constant(Basic::UntypedText.id(), Constant::Text(text.clone()))
            }
            ExprKind::Function(signature, body) => {
                let ty = self.resolve_signature(signature);
                let ty = self.types.intern(Type::Func(ty));
                let (outer, results) = (self.current_function, std::mem::take(&mut self.results));
                let (named, loops) = (self.named_results, std::mem::take(&mut self.break_targets));
                self.function_count += 1;
                self.current_function = self.function_count;
                self.enclosing_functions
                    .insert(self.current_function, outer);
                self.literal_functions
                    .insert(expr.id, self.current_function);
                self.check_parameters_and_body(&signature.parameters, signature, body);
                self.current_function = outer;
                (self.results, self.named_results, self.break_targets) = (results, named, loops);
                Operand::new(OperandMode::Value, ty)
            }
            ExprKind::Composite(ty, elements, end) => {
                let Some(ty) = ty else {
                    return self.report_invalid_operand(
                        expr.pos,
                        "invalid composite literal type: missing type",
                    );
                };
                let ty = self.check_literal_type(ty);
                self.check_composite_literal(expr, ty, elements, *end)
            }
            ExprKind::Paren(inner) => self.check_expr(inner),
            ExprKind::Selector(base, name) => return self.check_selector(expr, base, name),
            ExprKind::Index(..) | ExprKind::Instance(..) => {
                return self.check_index_or_generic_instantiation(expr);
            }
            ExprKind::Slice(base, parts) => self.check_slice_expr(base, parts),
            ExprKind::Assert(base, ty) => self.check_type_assertion(expr, base, ty.as_deref()),
            ExprKind::Call(call) => return self.check_call(expr, call),
            ExprKind::Star(to) => self.check_deref_or_pointer_type(to),
            ExprKind::Unary(op, base) => self.check_unary(expr, *op, base),
            ExprKind::Binary(..) => self.check_binary(expr),
            _ => {
                let ty = self.check_type(expr);
                Operand::new(OperandMode::Type, ty)
            }
        };
        let role = match operand.mode {
            OperandMode::Type => ExprRole::Type,
            _ => ExprRole::Value,
        };
        self.record_expr_info(expr, &operand, role);
        operand
    }

    /// Checks `x[...]`, which is either an index expression or an instantiation of a generic type
    /// or function.
    fn check_index_or_generic_instantiation(&mut self, expr: &Expr) -> Operand {
        if let Some(ty) = self.instantiate_type_expr(expr) {
            let operand = Operand::new(OperandMode::Type, ty);
            self.record_expr_info(expr, &operand, ExprRole::Type);
            return operand;
        }
        if self.needs_type_inference(expr) {
            return Operand::new(OperandMode::Generic, Basic::Invalid.id());
        }
        if let Some(function) = self.instantiate_function_expr(expr) {
            return function;
        }
        let operand = match &expr.kind {
            ExprKind::Index(base, index, pos) => self.check_index_expr(*pos, base, index),
            ExprKind::Instance(base, arguments) => {
                let pos = arguments.get(1).map_or(expr.pos, |argument| argument.pos);
                let shown = show::format_expr(base);
                self.report_invalid_operand(pos, format!("more than one index for {shown}"))
            }
            _ => Operand::invalid(),
        };
        self.record_expr_info(expr, &operand, ExprRole::Value);
        operand
    }

    fn report_invalid_int_literal(&mut self, pos: Pos, text: &str) -> Operand {
        let octal = text.starts_with('0');
        let invalid_digit = text.find(['8', '9']).filter(|_| octal);
        let Some(offset) = invalid_digit else {
            return self.report_invalid_operand(pos, format!("excessively long constant: {text}"));
        };
        let digit = &text[offset..=offset];
        let message = format!("invalid digit '{digit}' in octal literal");
        self.report_invalid_operand(pos + offset as Pos, message)
    }

    fn check_identifier(&mut self, expr: &Expr, name: &str) -> Operand {
        if name == "_" {
            return self.report_invalid_operand(expr.pos, "cannot use _ as value");
        }
        if let (Some(iota), "iota") = (self.iota, name) {
            let value = Constant::Number(Number::from_integer(iota));
            let operand = Operand::constant(Basic::UntypedInt.id(), value);
            self.record_expr_info(expr, &operand, ExprRole::Value);
            return operand;
        }
        let Some(object) = self.lookup_name(name) else {
            return self.report_invalid_operand(expr.pos, format!("undefined: {name}"));
        };
        self.operand_for_object(expr, object)
    }

    /// Returns the operand for an expression that refers to `object`. Also marks the object as used
    /// and records closure captures and package-level dependencies.
    pub(super) fn operand_for_object(&mut self, expr: &Expr, object: usize) -> Operand {
        self.objects[object].used = true;
        let (ty, kind) = (self.objects[object].ty, self.objects[object].kind.clone());
        let operand = match kind {
            ObjectKind::Package(_) | ObjectKind::Import(_) => {
                let name = show::format_expr(expr);
                return self.report_invalid_operand(
                    expr.pos,
                    format!("use of package {name} not in selector"),
                );
            }
            ObjectKind::Unsupported => {
                return self
                    .report_invalid_operand(expr.pos, format!("{COMPLEX_NUMBERS_ARE} {MISSING}"));
            }
            ObjectKind::Constant(_) if ty == Basic::Invalid.id() => return Operand::invalid(),
            ObjectKind::Constant(value) => Operand::constant(ty, value),
            ObjectKind::Type => Operand::new(OperandMode::Type, ty),
            ObjectKind::Generic { .. } => return Operand::new(OperandMode::Generic, ty),
            ObjectKind::Variable { function, .. } => {
                let mut enclosing = self.current_function;
                while enclosing != function {
                    self.mark_escaping(object);
                    self.captures.entry(enclosing).or_default().insert(object);
                    enclosing = self
                        .enclosing_functions
                        .get(&enclosing)
                        .copied()
                        .unwrap_or(function);
                }
                Operand::new(OperandMode::Variable, ty)
            }
            ObjectKind::Global => {
                self.current_dependencies.insert(object);
                Operand::new(OperandMode::Variable, ty)
            }
            ObjectKind::Function { .. } => {
                self.current_dependencies.insert(object);
                Operand::new(OperandMode::Value, ty)
            }
            ObjectKind::Builtin(builtin) => {
                let operand = Operand::new(OperandMode::Builtin, ty);
                self.record_expr_info(expr, &operand, ExprRole::Builtin(builtin));
                return operand;
            }
            ObjectKind::Nil => Operand::new(OperandMode::Nil, Basic::Nil.id()),
            ObjectKind::Unresolved { .. } | ObjectKind::Resolving => return Operand::invalid(),
        };
        if ty == Basic::Invalid.id() {
            return Operand::invalid();
        }
        let role = match operand.mode {
            OperandMode::Type => ExprRole::Type,
            OperandMode::Constant | OperandMode::Nil => ExprRole::Value,
            _ => ExprRole::Object(object),
        };
        self.record_expr_info(expr, &operand, role);
        operand
    }

    /// Records that the address of `expr` is taken, so the variable that contains it must be
    /// allocated on the heap.
    pub(super) fn mark_address_taken(&mut self, expr: &Expr) {
        match &expr.kind {
            ExprKind::Name(_) => {
                if let ExprRole::Object(object) = self.info(expr).role {
                    self.mark_escaping(object);
                }
            }
            ExprKind::Paren(inner) => self.mark_address_taken(inner),
            ExprKind::Selector(base, _) => {
                let via_pointer = match &self.info(expr).role {
                    ExprRole::Member(member) => member.steps.iter().any(|step| step.via_pointer),
                    _ => true,
                };
                if !via_pointer {
                    self.mark_address_taken(base);
                }
            }
            ExprKind::Index(base, ..)
                if matches!(self.types.underlying(self.info(base).ty), Type::Array(..)) =>
            {
                self.mark_address_taken(base);
            }
            _ => {}
        }
    }

    fn check_deref_or_pointer_type(&mut self, pointee: &Expr) -> Operand {
        if let Some(ty) = self.try_resolve_type(pointee) {
            self.record_expr_info(
                pointee,
                &Operand::new(OperandMode::Type, ty),
                ExprRole::Type,
            );
            return Operand::new(OperandMode::Type, self.types.intern(Type::Pointer(ty)));
        }
        let pointer = self.check_value(pointee);
        if !pointer.is_valid() {
            return pointer;
        }
        if pointer.mode == OperandMode::Nil {
            return self
                .report_invalid_operand(pointee.pos, "invalid operation: cannot indirect nil");
        }
        match self.types.underlying(pointer.ty) {
            Type::Pointer(ty) => Operand::new(OperandMode::Variable, *ty),
            _ => {
                let shown = self.describe_operand(pointee, &pointer);
                self.report_invalid_operand(
                    pointee.pos,
                    format!("invalid operation: cannot indirect {shown}"),
                )
            }
        }
    }

    fn check_type_assertion(&mut self, expr: &Expr, base: &Expr, ty: Option<&Expr>) -> Operand {
        let value = self.check_value(base);
        if !value.is_valid() {
            return value;
        }
        let Some(ty) = ty else {
            let message = "invalid syntax tree: use of .(type) outside type switch";
            return self.report_invalid_operand(expr.pos, message);
        };
        if !self.types.is_interface(value.ty) {
            let shown = self.describe_operand(base, &value);
            let message = if self.types.is_type_parameter(value.ty) {
                format!("cannot use type assertion on type parameter value {shown}")
            } else {
                format!("{shown} is not an interface")
            };
            return self.report_invalid_operand(base.pos, format!("invalid operation: {message}"));
        }
        let ty = self.check_type(ty);
        if !self.types.is_interface(ty)
            && let Err(message) = self.check_implements(ty, value.ty)
        {
            let shown = show::format_expr(expr);
            return self.report_invalid_operand(
                base.pos,
                format!("impossible type assertion: {shown}\n\t{message}"),
            );
        }
        Operand::new(OperandMode::CommaOk, ty)
    }

    /// Checks that an index is an integer. A constant index must also be non-negative, and less
    /// than `length` if that is known.
    pub(super) fn check_index(&mut self, index: &Expr, length: Option<u64>) {
        let operand = self.check_value(index);
        if !operand.is_valid() {
            return;
        }
        let untyped = self.types.is_untyped(operand.ty);
        if untyped {
            let fits = operand
                .value
                .as_ref()
                .and_then(|value| self.constant_as_type(value, Basic::Int.id()));
            if fits.is_none() && operand.value.is_some() {
                let shown = self.describe_operand(index, &operand);
                let is_number = matches!(operand.value, Some(Constant::Number(_)));
                let message = if is_number {
                    format!("{shown} truncated to int")
                } else {
                    format!("cannot convert {shown} to type int")
                };
                return self.report_error(index.pos, message);
            }
        } else if !self
            .types
            .is_basic_type_matching(operand.ty, Basic::is_integer)
        {
            let shown = self.describe_operand(index, &operand);
            let message = format!("invalid argument: index {shown} must be integer");
            return self.report_error(index.pos, message);
        }
        let value = operand.value.as_ref().and_then(Constant::to_integer);
        if untyped {
            self.convert_untyped(index, operand, Basic::Int.id());
        }
        let Some(value) = value else {
            return;
        };
        let shown = show::format_expr(index);
        if value < 0 {
            let message = format!(
                "invalid argument: index {shown} (constant of type int) must not be negative"
            );
            self.report_error(index.pos, message);
        } else if let Some(length) = length
            && value >= i128::from(length)
        {
            let message = format!("invalid argument: index {value} out of bounds [0:{length}]");
            self.report_error(index.pos, message);
        }
    }

    fn check_index_expr(&mut self, pos: Pos, base: &Expr, index: &Expr) -> Operand {
        let value = self.check_value(base);
        if !value.is_valid() {
            return value;
        }
        let (under, via_pointer) = match self.types.underlying(value.ty).clone() {
            Type::Pointer(to) => match self.types.underlying(to).clone() {
                array @ Type::Array(..) => (array, true),
                _ => (Type::Pointer(to), false),
            },
            under => (under, false),
        };
        match under {
            Type::Basic(basic) if basic.is_string() => {
                let length = match &value.value {
                    Some(Constant::Text(text)) => Some(text.len() as u64),
                    _ => None,
                };
                self.check_index(index, length);
                if value.value.is_some() {
                    self.convert_untyped(base, value, Basic::Text.id());
                }
                Operand::new(OperandMode::Value, self.types.byte)
            }
            Type::Slice(element) => {
                self.check_index(index, None);
                Operand::new(OperandMode::Variable, element)
            }
            Type::Array(length, element) => {
                self.check_index(index, Some(length));
                let variable = via_pointer || value.mode == OperandMode::Variable;
                let mode = if variable {
                    OperandMode::Variable
                } else {
                    OperandMode::Value
                };
                Operand::new(mode, element)
            }
            Type::Map(key, element) => {
                let operand = self.check_expr(index);
                self.check_assignable(index, operand, Some(key), "map index");
                Operand::new(OperandMode::MapElement, element)
            }
            _ => {
                let shown = self.describe_operand(base, &value);
                self.report_invalid_operand(pos, format!("cannot index {shown}"))
            }
        }
    }

    fn check_slice_expr(&mut self, base: &Expr, parts: &[Option<Expr>; 3]) -> Operand {
        let value = self.check_value(base);
        for part in parts.iter().flatten() {
            self.check_index(part, None);
        }
        if !value.is_valid() {
            return value;
        }
        let shown = self.describe_operand(base, &value);
        let slice_of = |checker: &mut Self, element: Id| checker.types.intern(Type::Slice(element));
        let ty = match self.types.underlying(value.ty).clone() {
            Type::Basic(basic) if basic.is_string() => {
                let text = Basic::Text.id();
                let untyped = basic == Basic::UntypedText;
                let ty = if untyped { text } else { value.ty };
                self.convert_untyped(base, value, text);
                ty
            }
            Type::Slice(_) => value.ty,
            Type::Array(_, element) if value.mode == OperandMode::Variable => {
                self.mark_address_taken(base);
                slice_of(self, element)
            }
            Type::Pointer(to) => match self.types.underlying(to).clone() {
                Type::Array(_, element) => slice_of(self, element),
                _ => Basic::Invalid.id(),
            },
            _ => Basic::Invalid.id(),
        };
        if ty == Basic::Invalid.id() {
            return self.report_invalid_operand(base.pos, format!("cannot slice {shown}"));
        }
        Operand::new(OperandMode::Value, ty)
    }

    fn check_unary(&mut self, expr: &Expr, op: Punct, base: &Expr) -> Operand {
        if op == Punct::And {
            let inner = strip_parens(base);
            let value = self.check_value(base);
            if !value.is_valid() {
                return value;
            }
            if value.mode != OperandMode::Variable && !matches!(inner.kind, ExprKind::Composite(..))
            {
                let shown = self.describe_operand(base, &value);
                let message = format!("invalid operation: cannot take address of {shown}");
                return self.report_invalid_operand(base.pos, message);
            }
            self.mark_address_taken(base);
            return Operand::new(
                OperandMode::Value,
                self.types.intern(Type::Pointer(value.ty)),
            );
        }
        let value = self.check_value(base);
        if !value.is_valid() {
            return value;
        }
        if op == Punct::Arrow {
            return self.check_channel_receive(base, &value);
        }
        let is_allowed = match op {
            Punct::Not => Basic::is_bool,
            Punct::Xor => Basic::is_integer,
            _ => Basic::is_numeric,
        };
        if !self.types.is_basic_type_matching(value.ty, is_allowed) {
            let (shown, op) = (self.describe_operand(base, &value), op.text());
            let message = format!("invalid operation: operator {op} not defined on {shown}");
            return self.report_invalid_operand(base.pos, message);
        }
        let Some(constant) = &value.value else {
            return Operand::new(OperandMode::Value, value.ty);
        };
        let basic = self.types.basic(value.ty).unwrap_or(Basic::Invalid);
        let Some(result) = constant.apply_unary(op, basic) else {
            return self.report_constant_too_large(expr.pos);
        };
        self.check_constant_overflow(expr, value.ty, result)
    }

    /// Returns the operand for a folded constant, or reports an error if the value overflows `ty`.
    pub(super) fn check_constant_overflow(
        &mut self,
        expr: &Expr,
        ty: Id,
        value: Constant,
    ) -> Operand {
        if self.types.is_untyped(ty) {
            return Operand::constant(ty, value);
        }
        if let Some(value) = self.constant_as_type(&value, ty) {
            return Operand::constant(ty, value);
        }
        let (shown, name) = (show::format_expr(expr), self.display_type(ty));
        let message = format!("{shown} (constant {value} of type {name}) overflows {name}");
        self.report_invalid_operand(expr.pos, message)
    }

    fn check_channel_receive(&mut self, base: &Expr, value: &Operand) -> Operand {
        let name = self.display_type(value.ty);
        let shown = self.describe_operand(base, value);
        let message = match self.types.underlying(value.ty) {
            Type::Chan([true, _], element) => return Operand::new(OperandMode::CommaOk, *element),
            Type::Chan(..) => format!("cannot receive from send-only channel {name} {shown}"),
            _ => format!("cannot receive from non-channel {name} {shown}"),
        };
        self.report_invalid_operand(base.pos, format!("invalid operation: {message}"))
    }
}

/// Returns the expression without its enclosing parentheses.
pub(super) fn strip_parens(expr: &Expr) -> &Expr {
    match &expr.kind {
        ExprKind::Paren(inner) => strip_parens(inner),
        _ => expr,
    }
}
