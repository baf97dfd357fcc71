//! Type checking of switch, type switch and select statements.

use super::{Checker, ExprRole, Operand, OperandMode};
use crate::{
    show,
    syntax::{Case, Expr, ExprKind, SelectCase, StatementKind, Switch, TypeSwitch},
    token::{Pos, Punct},
    types::{Basic, Id},
};

impl Checker {
    fn check_case_clauses(
        &mut self,
        cases: &[Case],
        mut value: impl FnMut(&mut Self, &Expr),
        is_type_switch: bool,
    ) {
        let count = cases.len();
        for (index, case) in cases.iter().enumerate() {
            for expr in case.values.iter().flatten() {
                value(self, expr);
            }
            let mut statements = case.body.statements.as_slice();
            if let Some((end, rest)) = statements.split_last()
                && matches!(end.kind, StatementKind::Fallthrough)
            {
                statements = rest;
                if is_type_switch {
                    self.report_error(end.pos, "cannot fallthrough in type switch");
                } else if index + 1 == count {
                    self.report_error(end.pos, "cannot fallthrough final case in switch");
                }
            }
            self.with_block_scope(case.pos, |checker| checker.check_statements(statements));
        }
    }

    pub(super) fn check_switch(&mut self, switch: &Switch) {
        self.check_optional_statement(switch.init.as_ref());
        let tag = switch.tag.as_ref().map(|tag| {
            let tag_operand = self.check_expr(tag);
            let tag_operand = self.check_assignable(tag, tag_operand, None, "switch expression");
            (tag, tag_operand)
        });
        let mut seen: Vec<(super::Constant, Pos)> = Vec::new();
        self.with_break_target(false, |checker| {
            let value = |checker: &mut Self, value: &Expr| {
                let case_operand = checker.check_value(value);
                let Some((tag, tag_operand)) = &tag else {
                    return checker.check_boolean_case(value, case_operand);
                };
                checker.check_case_value((tag, tag_operand), (value, case_operand), &mut seen);
            };
            checker.check_case_clauses(&switch.cases, value, false);
        });
    }

    /// Checks that a case expression is boolean, as required in a switch without a tag
    /// (`switch { … }`).
    fn check_boolean_case(&mut self, expr: &Expr, operand: Operand) {
        if !operand.is_valid() {
            return;
        }
        if self
            .types
            .is_basic_type_matching(operand.ty, Basic::is_bool)
        {
            self.convert_untyped(expr, operand, Basic::Bool.id());
            return;
        }
        let (shown, name) = (show::format_expr(expr), self.display_type(operand.ty));
        let message =
            format!("invalid case {shown} in switch on true (mismatched types {name} and bool)");
        self.report_error(expr.pos, message);
    }

    fn check_case_value(
        &mut self,
        (tag, tag_operand): (&Expr, &Operand),
        (value, case_operand): (&Expr, Operand),
        seen: &mut Vec<(super::Constant, Pos)>,
    ) {
        if !case_operand.is_valid() || !tag_operand.is_valid() {
            return;
        }
        if case_operand.value.is_some() && !self.types.is_interface(tag_operand.ty) {
            let untyped = self.types.is_untyped(case_operand.ty);
            let converted = case_operand
                .value
                .as_ref()
                .and_then(|value| self.constant_as_type(value, tag_operand.ty));
            if untyped && converted.is_none() {
                let shown = self.describe_operand(value, &case_operand);
                let name = self.display_type(self.types.underlying_id(tag_operand.ty));
                return self
                    .report_error(value.pos, format!("cannot convert {shown} to type {name}"));
            }
        }
        let constant = case_operand.value.clone();
        let tag_only = Operand {
            value: None,
            ..tag_operand.clone()
        };
        let shown = format!("{} == {}", show::format_expr(value), show::format_expr(tag));
        let comparison = self.check_binary_operands(
            (value, &shown),
            Punct::Equal,
            (value, tag),
            (case_operand, tag_only),
        );
        let Some(constant) = constant.filter(|_| comparison.is_valid()) else {
            return;
        };
        if let Some((_, pos)) = seen.iter().find(|case| case.0 == constant) {
            let duplicate = self.info(value).clone();
            let duplicate = Operand::constant(duplicate.ty, constant);
            let (shown, at) = (
                self.describe_operand(value, &duplicate),
                super::position_marker(*pos),
            );
            let message =
                format!("duplicate case {shown} in expression switch\n\t{at}: previous case");
            return self.report_error(value.pos, message);
        }
        seen.push((constant, value.pos));
    }

    pub(super) fn check_type_switch(&mut self, switch: &TypeSwitch) {
        self.check_optional_statement(switch.init.as_ref());
        let value = self.check_value(&switch.value);
        if value.is_valid() && !self.types.is_interface(value.ty) {
            let shown = self.describe_operand(&switch.value, &value);
            if self.types.is_type_parameter(value.ty) {
                let message = format!("cannot use type switch on type parameter value {shown}");
                return self.report_error(switch.value.pos, message);
            }
            return self.report_error(switch.value.pos, format!("{shown} is not an interface"));
        }
        let mut used = switch.name.is_none();
        self.with_break_target(false, |checker| {
            for case in &switch.cases {
                let mut last_type = None;
                for ty in case.values.iter().flatten() {
                    last_type = Some(checker.check_case_type(ty, (&switch.value, &value)));
                }
                let has_single_type = case.values.as_ref().is_some_and(|values| values.len() == 1);
                let ty = last_type
                    .flatten()
                    .filter(|_| has_single_type)
                    .unwrap_or(value.ty);
                checker.with_block_scope(case.pos, |checker| {
                    let object = switch.name.as_ref().map(|name| {
                        let object = checker.declare_local_variable(name, ty);
                        checker.variables.insert(case.pos, object);
                        object
                    });
                    checker.check_statements(&case.body.statements);
                    if let Some(object) = object {
                        used |= checker.objects[object].used;
                        checker.objects[object].used = true;
                    }
                });
            }
        });
        if let Some(name) = switch.name.as_ref().filter(|_| !used) {
            self.report_error(name.pos, format!("{} declared and not used", name.text));
        }
    }

    /// Checks a type listed in a type switch case and returns it. Returns `None` for `case nil`.
    fn check_case_type(&mut self, expr: &Expr, (subject, value): (&Expr, &Operand)) -> Option<Id> {
        if matches!(&expr.kind, ExprKind::Name(name) if name == "nil") {
            self.record_expr_info(
                expr,
                &Operand::new(OperandMode::Nil, Basic::Nil.id()),
                ExprRole::Value,
            );
            return None;
        }
        let ty = self.check_type(expr);
        if value.is_valid()
            && !self.types.is_interface(ty)
            && ty != Basic::Invalid.id()
            && let Err(message) = self.check_implements(ty, value.ty)
        {
            let shown = show::format_expr(expr);
            let subject = self.describe_operand(subject, value);
            let message = message.split_once(" (").map_or("", |parts| parts.1);
            let message = format!("{subject} cannot have dynamic type {shown} ({message}");
            let message = format!("impossible type switch case: {shown}\n\t{message}");
            self.report_error(expr.pos, message);
        }
        Some(ty)
    }

    pub(super) fn check_select(&mut self, cases: &[SelectCase]) {
        self.with_break_target(false, |checker| {
            for case in cases {
                checker.with_block_scope(case.body.start, |checker| {
                    if let Some(communication) = &case.statement {
                        let is_valid_case = match &communication.kind {
                            StatementKind::Send(..) => true,
                            StatementKind::Expr(value) => is_receive_expr(value),
                            StatementKind::Assign(_, right, _)
                            | StatementKind::Define(_, right, _) => {
                                right.len() == 1 && is_receive_expr(&right[0])
                            }
                            _ => false,
                        };
                        if !is_valid_case {
                            let message =
                                "select case must be send or receive (possibly with assignment)";
                            return checker.report_error(communication.pos, message);
                        }
                        checker.check_statement(communication);
                    }
                    checker.check_statements(&case.body.statements);
                });
            }
        });
    }
}

fn is_receive_expr(expr: &Expr) -> bool {
    matches!(
        super::expression::strip_parens(expr).kind,
        ExprKind::Unary(Punct::Arrow, _)
    )
}
