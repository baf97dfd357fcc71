//! Type-checks assignments and variable declarations.

use super::{Checker, ExprRole, ObjectKind, Operand, OperandMode};
use crate::{
    show,
    syntax::{Expr, ExprKind, Name, VarSpec},
    token::{Pos, Punct},
    types::{Basic, Id, Type},
};

/// Returns each variable's declared type, or the invalid type if it has none. This is the fallback
/// when the assigned values are in error.
fn declared_types_or_invalid(expected: &[Option<Id>]) -> Vec<Id> {
    let types = expected.iter().map(|ty| ty.unwrap_or(Basic::Invalid.id()));
    types.collect()
}

impl Checker {
    /// Checks the initializers of a `var` declaration, and returns the type of each variable.
    pub(super) fn check_var_initializers(&mut self, variables: &VarSpec) -> Vec<Id> {
        let ty = variables.ty.as_ref().map(|ty| self.check_type(ty));
        let count = variables.names.len();
        if variables.values.is_empty() {
            return vec![ty.unwrap_or(Basic::Invalid.id()); count];
        }
        let expected = vec![ty; count];
        self.check_assigned_values(&expected, &variables.values, "variable declaration", false)
    }

    /// Checks `values` against the types of the assignment targets, and returns the type that each
    /// target gets. A target of `None` takes the type of its value.
    pub(super) fn check_assigned_values(
        &mut self,
        expected: &[Option<Id>],
        values: &[Expr],
        context: &str,
        untyped_ok: bool,
    ) -> Vec<Id> {
        let count = expected.len();
        if let [only] = values
            && count > 1
        {
            return self.check_multi_value_assignment(only, expected, untyped_ok);
        }
        if values.len() != count {
            for value in values {
                self.check_expr(value);
            }
            let is_call = matches!(
                values,
                [Expr {
                    kind: ExprKind::Call(_),
                    ..
                }]
            );
            debug_assert!(
                !is_call || count == 0,
                "one call for several places was looked at"
            );
            let noun = if values.len() == 1 { "value" } else { "values" };
            self.report_assignment_mismatch(
                values[0].pos,
                count,
                &format!("{} {noun}", values.len()),
            );
            return declared_types_or_invalid(expected);
        }
        let each = values.iter().zip(expected);
        each.map(|(value, expected)| {
            let found = self.check_expr(value);
            if count == 1
                && let Type::Tuple(all) = self.types.get(found.ty)
            {
                let many = all.len();
                let name = match &value.kind {
                    ExprKind::Call(call) => show::format_expr(&call.function),
                    _ => show::format_expr(value),
                };
                self.report_assignment_mismatch(
                    value.pos,
                    1,
                    &format!("{name} returns {many} values"),
                );
                return expected.unwrap_or(Basic::Invalid.id());
            }
            let found = self.check_assignable(value, found, *expected, context);
            expected.unwrap_or(found.ty)
        })
        .collect()
    }

    /// Checks the assignment of one multi-valued expression, such as a call or a `v, ok` form, to
    /// several targets. Returns the type that each target gets.
    fn check_multi_value_assignment(
        &mut self,
        value_expr: &Expr,
        expected: &[Option<Id>],
        untyped_ok: bool,
    ) -> Vec<Id> {
        let count = expected.len();
        let found = self.check_expr(value_expr);
        if !found.is_valid() {
            return declared_types_or_invalid(expected);
        }
        let types = match self.types.get(found.ty).clone() {
            Type::Tuple(all) => all,
            _ if count == 2
                && matches!(found.mode, OperandMode::CommaOk | OperandMode::MapElement) =>
            {
                self.mark_comma_ok(value_expr);
                vec![
                    found.ty,
                    if untyped_ok {
                        Basic::UntypedBool.id()
                    } else {
                        Basic::Bool.id()
                    },
                ]
            }
            _ => vec![found.ty],
        };
        if types.len() == count {
            let mode = OperandMode::Value;
            let each = types.iter().zip(expected);
            return each
                .map(|(ty, expected)| {
                    let operand = Operand::new(mode, *ty);
                    self.check_tuple_element_assignment(value_expr, operand, *expected)
                })
                .collect();
        }
        let what = match &value_expr.kind {
            ExprKind::Call(call) => {
                let name = show::format_expr(&call.function);
                let values = if types.len() == 1 { "value" } else { "values" };
                format!("{name} returns {} {values}", types.len())
            }
            _ => "1 value".to_owned(),
        };
        let what = if found.mode == OperandMode::NoValue {
            format!("{} returns no value", show::format_expr(value_expr))
        } else {
            what
        };
        self.report_assignment_mismatch(value_expr.pos, count, &what);
        declared_types_or_invalid(expected)
    }

    fn check_tuple_element_assignment(
        &mut self,
        expr: &Expr,
        value: Operand,
        expected: Option<Id>,
    ) -> Id {
        let Some(expected) = expected else {
            return value.ty;
        };
        if self.types.is_untyped(value.ty) {
            return expected;
        }
        if let Err(message) = self.check_type_assignable(value.ty, expected) {
            let shown = self.describe_operand(expr, &value);
            let name = self.display_type(expected);
            self.report_error(
                expr.pos,
                format!("cannot use {shown} as {name} value in assignment{message}"),
            );
            return Basic::Invalid.id();
        }
        expected
    }

    fn report_assignment_mismatch(&mut self, pos: Pos, count: usize, what: &str) {
        let noun = if count == 1 { "variable" } else { "variables" };
        self.report_error(
            pos,
            format!("assignment mismatch: {count} {noun} but {what}"),
        );
    }

    /// Records that an expression is used in the `v, ok` form.
    pub(super) fn mark_comma_ok(&mut self, expr: &Expr) {
        let expr = super::expression::strip_parens(expr);
        self.infos[expr.id as usize].role = ExprRole::CommaOk;
    }

    /// Checks an assignment such as `x, y = a, b`.
    pub(super) fn check_assignment(&mut self, left: &[Expr], right: &[Expr]) {
        if self.fragment.is_some() && self.is_in_user_code() {
            return self.check_fragment_assignment(left, right);
        }
        let expected: Vec<Option<Id>> = left
            .iter()
            .map(|expr| self.check_assignment_target(expr))
            .collect();
        self.check_assigned_values(&expected, right, "assignment", true);
    }

    /// Checks that `expr` can be assigned to, and returns its type. Returns `None` for `_`.
    pub(super) fn check_assignment_target(&mut self, expr: &Expr) -> Option<Id> {
        let target_expr = super::expression::strip_parens(expr);
        let mut previous_use = None;
        if let ExprKind::Name(name) = &target_expr.kind {
            if name == "_" {
                return None;
            }
            // Assigning to a variable does not count as using it.
            let object = self.lookup_name(name);
            previous_use = object.map(|object| (object, self.objects[object].used));
        }
        let found = self.check_expr(expr);
        if let Some((object, used)) = previous_use
            && matches!(self.objects[object].kind, ObjectKind::Variable { .. })
        {
            self.objects[object].used = used;
        }
        let found = self.require_single_value(expr, found);
        if !found.is_valid() {
            return Some(Basic::Invalid.id());
        }
        if matches!(found.mode, OperandMode::Variable | OperandMode::MapElement) {
            // Assigning to a field or an array element goes through the variable's address.
            if !matches!(target_expr.kind, ExprKind::Name(_)) {
                self.mark_address_taken(expr);
            }
            return Some(found.ty);
        }
        let shown = show::format_expr(expr);
        let in_map = match &target_expr.kind {
            ExprKind::Selector(base, _) => {
                let base = super::expression::strip_parens(base);
                let is_map = |expr: &Expr| {
                    matches!(self.types.underlying(self.info(expr).ty), Type::Map(..))
                };
                matches!(&base.kind, ExprKind::Index(map, ..) if is_map(map))
            }
            _ => false,
        };
        let message = if in_map {
            format!("cannot assign to struct field {shown} in map")
        } else {
            format!("cannot assign to {shown} (neither addressable nor a map index expression)")
        };
        self.report_error(expr.pos, message);
        Some(Basic::Invalid.id())
    }

    /// Checks a short variable declaration such as `x, y := a, b`.
    pub(super) fn check_short_var_declaration(&mut self, pos: Pos, left: &[Expr], right: &[Expr]) {
        let mut new_names: Vec<Option<Name>> = Vec::new();
        let mut expected = Vec::new();
        // Articles list alternatives one after another, each with `:=`.
        let redeclares = self.is_at_fragment_level()
            && left.iter().all(|expr| {
                matches!(&expr.kind, ExprKind::Name(name) if name == "_" || self.scopes[0].contains_key(name))
            });
        for expr in left {
            let ExprKind::Name(text) = &expr.kind else {
                let shown = show::format_expr(expr);
                self.report_error(expr.pos, format!("non-name {shown} on left side of :="));
                self.check_assignment_target(expr);
                new_names.push(None);
                expected.push(None);
                continue;
            };
            let scope = self
                .scopes
                .last()
                .expect("statements are always inside a block");
            let is_declared = text != "_" && !redeclares && scope.contains_key(text);
            let name = Name {
                pos: expr.pos,
                text: text.clone(),
            };
            expected.push(if is_declared {
                self.check_assignment_target(expr)
            } else {
                None
            });
            new_names.push((!is_declared).then_some(name));
        }
        let types = self.check_assigned_values(&expected, right, "assignment", false);
        if !redeclares && !new_names.iter().flatten().any(|name| name.text != "_") {
            self.report_error(pos, "no new variables on left side of :=");
        }
        for ((expr, name), ty) in left.iter().zip(new_names).zip(types) {
            if let Some(name) = name {
                self.declare_variable_for_identifier(expr, &name, ty);
            }
        }
    }

    /// Declares a local variable, records that the identifier `expr` refers to it, and returns the
    /// variable's index in `objects`.
    pub(super) fn declare_variable_for_identifier(
        &mut self,
        expr: &Expr,
        name: &Name,
        ty: Id,
    ) -> usize {
        let object = self.declare_local_variable(name, ty);
        self.record_expr_info(
            expr,
            &Operand::new(OperandMode::Variable, ty),
            ExprRole::Object(object),
        );
        object
    }

    /// Checks a compound assignment such as `x += y`, or an `x++` or `x--` statement.
    pub(super) fn check_compound_assignment(&mut self, left: &Expr, operator: Punct, right: &Expr) {
        let value = self.check_value(left);
        if !value.is_valid() {
            return;
        }
        let is_inc_dec =
            matches!(&right.kind, ExprKind::Int(text) if text == "1") && right.pos == left.pos;
        let shown = if is_inc_dec {
            let twice = format!("{0}{0}", operator.text());
            let shown = format!("{}{twice}", show::format_expr(left));
            if !self
                .types
                .is_basic_type_matching(value.ty, Basic::is_numeric)
            {
                let name = self.display_type(value.ty);
                let message = format!("invalid operation: {shown} (non-numeric type {name})");
                return self.report_error(left.pos, message);
            }
            shown
        } else {
            let sides = [left, right].map(show::format_expr);
            format!("{} {}= {}", sides[0], operator.text(), sides[1])
        };
        let right_operand = self.check_value(right);
        let target = self.check_assignment_target(left);
        if target == Some(Basic::Invalid.id()) {
            return;
        }
        let ty = value.ty;
        let value = Operand {
            value: None,
            ..value
        };
        let found = self.check_binary_operands(
            (left, &shown),
            operator,
            (left, right),
            (value, right_operand),
        );
        debug_assert!(
            !found.is_valid() || found.ty == ty || self.types.are_identical(found.ty, ty)
        );
    }
}
