//! Type-checks calls to Go's built-in functions, such as `len`, `make` and `append`.

use super::{Builtin, Checker, Constant, ExprRole, Operand, OperandMode};
use crate::{
    show,
    syntax::{Call, Expr, ExprKind},
    token::Punct,
    types::{Basic, Id, Type},
};

impl Checker {
    fn check_builtin_argument_count(
        &mut self,
        expr: &Expr,
        call: &Call,
        builtin: Builtin,
    ) -> Result<(), Operand> {
        let (min, max) = match builtin {
            Builtin::Append | Builtin::Max | Builtin::Min => (1, usize::MAX),
            Builtin::Copy | Builtin::Delete => (2, 2),
            Builtin::Make => (1, 3),
            Builtin::Print | Builtin::Println => (0, usize::MAX),
            Builtin::Recover => (0, 0),
            _ => (1, 1),
        };
        let count = call.arguments.len();
        if count < min || count > max {
            let what = if count < min {
                "not enough"
            } else {
                "too many"
            };
            for argument in &call.arguments {
                self.check_expr(argument);
            }
            let shown = show::format_expr(expr);
            let bound = if count < min { min } else { max };
            let message = format!("{what} arguments for {shown} (expected {bound}, found {count})");
            return Err(
                self.report_invalid_operand(expr.pos, format!("invalid operation: {message}"))
            );
        }
        Ok(())
    }

    pub(super) fn check_builtin_call(
        &mut self,
        expr: &Expr,
        call: &Call,
        builtin: Builtin,
    ) -> Operand {
        let name = builtin.name();
        if let Err(invalid) = self.check_builtin_argument_count(expr, call, builtin) {
            return invalid;
        }
        let no_value = Operand::new(OperandMode::NoValue, Basic::Invalid.id());
        match builtin {
            Builtin::Make => return self.check_make(expr, call),
            Builtin::New => {
                let ty = self.check_type(&call.arguments[0]);
                return Operand::new(OperandMode::Value, self.types.intern(Type::Pointer(ty)));
            }
            Builtin::Append => return self.check_append(call),
            Builtin::Recover => return Operand::new(OperandMode::Value, self.types.any),
            Builtin::Max | Builtin::Min => return self.check_min_or_max(call, builtin),
            _ => {}
        }
        let found: Vec<Operand> = call
            .arguments
            .iter()
            .map(|argument| self.check_value(argument))
            .collect();
        if found.iter().any(|operand| !operand.is_valid()) {
            return Operand::invalid();
        }
        match builtin {
            Builtin::Len | Builtin::Cap => {
                self.check_len_or_cap(&call.arguments[0], &found[0], builtin)
            }
            Builtin::Copy => self.check_copy(call, &found),
            Builtin::Delete => {
                let Type::Map(key, _) = *self.types.underlying(found[0].ty) else {
                    let shown = self.describe_operand(&call.arguments[0], &found[0]);
                    let message = format!("invalid argument: {shown} is not a map");
                    return self.report_invalid_operand(call.arguments[0].pos, message);
                };
                let key = Some(key);
                self.check_assignable(
                    &call.arguments[1],
                    found[1].clone(),
                    key,
                    "argument to delete",
                );
                no_value
            }
            Builtin::Clear | Builtin::Close => {
                let is_valid_argument = match self.types.underlying(found[0].ty) {
                    Type::Map(..) | Type::Slice(_) => builtin == Builtin::Clear,
                    Type::Chan([_, sends], _) => *sends && builtin == Builtin::Close,
                    _ => false,
                };
                if !is_valid_argument {
                    let message = self.close_or_clear_error(&call.arguments[0], &found[0], builtin);
                    return self.report_invalid_operand(call.arguments[0].pos, message);
                }
                no_value
            }
            _ => {
                let any = self.types.any;
                for (argument, value) in call.arguments.iter().zip(found) {
                    self.check_assignable(
                        argument,
                        value,
                        Some(any),
                        &format!("argument to {name}"),
                    );
                }
                no_value
            }
        }
    }

    /// Returns the error message for an invalid argument to `close` or `clear`.
    fn close_or_clear_error(&self, argument: &Expr, found: &Operand, builtin: Builtin) -> String {
        let shown = self.describe_operand(argument, found);
        match self.types.underlying(found.ty) {
            _ if builtin == Builtin::Clear => {
                let what = "argument must be (or constrained by) map or slice";
                format!("invalid argument: cannot clear {shown}: {what}")
            }
            Type::Chan(..) => {
                format!("invalid operation: cannot close receive-only channel {shown}")
            }
            _ => format!("invalid operation: cannot close non-channel {shown}"),
        }
    }

    fn check_len_or_cap(&mut self, argument: &Expr, found: &Operand, builtin: Builtin) -> Operand {
        let int = Basic::Int;
        if let Some(Constant::Text(text)) = &found.value
            && builtin == Builtin::Len
        {
            return Self::number_constant(int, text.len() as i128);
        }
        let under = self
            .types
            .underlying(self.types.strip_pointer(found.ty).0)
            .clone();
        let is_valid_argument = match self.types.underlying(found.ty) {
            Type::Basic(basic) => basic.is_string() && builtin == Builtin::Len,
            Type::Map(..) => builtin == Builtin::Len,
            Type::Slice(_) | Type::Chan(..) => true,
            _ => match under {
                Type::Array(..) if self.has_call_or_receive(argument) => true,
                Type::Array(length, _) => return Self::number_constant(int, length.into()),
                _ => false,
            },
        };
        if is_valid_argument {
            return Operand::new(OperandMode::Value, int.id());
        }
        let (shown, name) = (self.describe_operand(argument, found), builtin.name());
        let message = format!("invalid argument: {shown} for built-in {name}");
        self.report_invalid_operand(argument.pos, message)
    }

    /// Whether a checked expression calls a function or receives from a channel. The length of such
    /// an array expression is not a constant, and the expression is evaluated.
    fn has_call_or_receive(&self, expr: &Expr) -> bool {
        let has_effect = |inner: &Expr| self.has_call_or_receive(inner);
        match &expr.kind {
            ExprKind::Call(call) => {
                let is_conversion = matches!(self.info(&call.function).role, ExprRole::Type);
                self.info(expr).value.is_none()
                    && (!is_conversion || call.arguments.iter().any(has_effect))
            }
            ExprKind::Unary(Punct::Arrow, _) => true,
            ExprKind::Unary(_, inner)
            | ExprKind::Paren(inner)
            | ExprKind::Star(inner)
            | ExprKind::Selector(inner, _)
            | ExprKind::Assert(inner, _) => has_effect(inner),
            ExprKind::Index(inner, index, _) => has_effect(inner) || has_effect(index),
            ExprKind::Slice(inner, bounds) => {
                has_effect(inner) || bounds.iter().flatten().any(has_effect)
            }
            ExprKind::Binary(_, sides) => has_effect(&sides.0) || has_effect(&sides.1),
            ExprKind::Composite(_, items, _) => items.iter().any(|(_, item)| has_effect(item)),
            _ => false,
        }
    }

    fn check_copy(&mut self, call: &Call, found: &[Operand]) -> Operand {
        let element = |checker: &Self, ty: Id| match checker.types.underlying(ty) {
            Type::Slice(of) => Some(*of),
            _ => None,
        };
        for (argument, value) in call.arguments.iter().zip(found) {
            let text = self
                .types
                .is_basic_type_matching(value.ty, Basic::is_string);
            if element(self, value.ty).is_none() && !text {
                let shown = self.describe_operand(argument, value);
                let message = format!("invalid copy: argument must be a slice; have {shown}");
                return self.report_invalid_operand(argument.pos, message);
            }
        }
        if self.types.is_untyped(found[1].ty) {
            self.convert_untyped(&call.arguments[1], found[1].clone(), Basic::Text.id());
        }
        Operand::new(OperandMode::Value, Basic::Int.id())
    }

    fn check_make(&mut self, expr: &Expr, call: &Call) -> Operand {
        let argument = &call.arguments[0];
        let ty = self.check_type(argument);
        let min = match self.types.underlying(ty) {
            Type::Slice(_) => 2,
            Type::Map(..) | Type::Chan(..) => 1,
            Type::Basic(Basic::Invalid) => return Operand::invalid(),
            _ => {
                let name = self.display_type(ty);
                let message = format!("cannot make {name}: type must be slice, map, or channel");
                return self
                    .report_invalid_operand(argument.pos, format!("invalid argument: {message}"));
            }
        };
        let count = call.arguments.len();
        if count < min || count > min + 1 {
            let shown = show::format_expr(expr);
            let max = min + 1;
            let message = format!("{shown} expects {min} or {max} arguments; found {count}");
            return self.report_invalid_operand(expr.pos, format!("invalid operation: {message}"));
        }
        for size in &call.arguments[1..] {
            self.check_index(size, None);
        }
        Operand::new(OperandMode::Value, ty)
    }

    fn check_append(&mut self, call: &Call) -> Operand {
        let first = self.check_value(&call.arguments[0]);
        if !first.is_valid() {
            return first;
        }
        let Type::Slice(element) = *self.types.underlying(first.ty) else {
            let shown = self.describe_operand(&call.arguments[0], &first);
            let message = format!("invalid append: argument must be a slice; have {shown}");
            return self.report_invalid_operand(call.arguments[0].pos, message);
        };
        for argument in &call.arguments[1..] {
            let found = self.check_value(argument);
            if !found.is_valid() {
                continue;
            }
            let is_byte_slice = self
                .types
                .is_basic_type_matching(element, |basic| basic == Basic::Uint8);
            if call.spread
                && is_byte_slice
                && self
                    .types
                    .is_basic_type_matching(found.ty, Basic::is_string)
            {
                self.convert_untyped(argument, found, Basic::Text.id());
                continue;
            }
            let expected = if call.spread {
                self.types.intern(Type::Slice(element))
            } else {
                element
            };
            self.check_assignable(argument, found, Some(expected), "argument to append");
        }
        Operand::new(OperandMode::Value, first.ty)
    }

    fn check_min_or_max(&mut self, call: &Call, builtin: Builtin) -> Operand {
        let mut best: Option<(&Expr, Operand)> = None;
        for argument in &call.arguments {
            let found = self.check_value(argument);
            if !found.is_valid() {
                return found;
            }
            if !self
                .types
                .is_basic_type_matching(found.ty, |basic| basic.is_numeric() || basic.is_string())
            {
                let shown = self.describe_operand(argument, &found);
                let message = format!("invalid argument: {shown} cannot be ordered");
                return self.report_invalid_operand(argument.pos, message);
            }
            let Some((other, previous)) = best else {
                best = Some((argument, found));
                continue;
            };
            let shown = show::format_expr(argument);
            if !self.types.are_identical(previous.ty, found.ty)
                && !self.can_convert_untyped_operand_to_match(&previous, &found)
            {
                let names = [previous.ty, found.ty].map(|ty| self.display_type(ty));
                let message = format!(
                    "mismatched types {} (previous argument) and {} (type of {shown})",
                    names[0], names[1]
                );
                return self
                    .report_invalid_operand(argument.pos, format!("invalid argument: {message}"));
            }
            let sides = (previous.clone(), found.clone());
            let less = self.check_binary_operands(
                (argument, &shown),
                Punct::Less,
                (other, argument),
                sides,
            );
            if !less.is_valid() {
                return less;
            }
            let first = (less.value == Some(Constant::Bool(true))) == (builtin == Builtin::Min);
            let typed = if self.types.is_untyped(previous.ty) && self.types.is_untyped(found.ty) {
                // If both are untyped constants, the result has the wider kind.
                previous.ty.max(found.ty)
            } else if self.types.is_untyped(previous.ty) {
                found.ty
            } else {
                previous.ty
            };
            let chosen = if first { previous } else { found };
            let value = less.value.is_some().then_some(chosen.value).flatten();
            let mode = if value.is_some() {
                OperandMode::Constant
            } else {
                OperandMode::Value
            };
            let ty = typed;
            best = Some((argument, Operand { mode, ty, value }));
        }
        let Some((_, found)) = best else {
            return Operand::invalid();
        };
        for argument in &call.arguments {
            let known = self.info(argument).clone();
            if self.types.is_untyped(known.ty) && !self.types.is_untyped(found.ty) {
                let mode = OperandMode::Constant;
                let (ty, value) = (known.ty, known.value);
                self.convert_untyped(argument, Operand { mode, ty, value }, found.ty);
            }
        }
        found
    }
}
