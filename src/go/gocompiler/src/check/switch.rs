//! `switch` and `select`.

use super::{Checker, Mode, Operand, Role};
use crate::{
    show,
    syntax::{Case, Communication, Doing, Expr, ExprKind, Switch, TypeSwitch},
    token::{Pos, Sign},
    types::{Basic, Id},
};

impl Checker {
    fn cases(&mut self, cases: &[Case], mut value: impl FnMut(&mut Self, &Expr), typed: bool) {
        let last = cases.len();
        for (place, case) in cases.iter().enumerate() {
            for expr in case.values.iter().flatten() {
                value(self, expr);
            }
            let mut statements = case.body.statements.as_slice();
            if let Some((end, rest)) = statements.split_last()
                && matches!(end.kind, Doing::Fallthrough)
            {
                statements = rest;
                if typed {
                    self.fault(end.pos, "cannot fallthrough in type switch");
                } else if place + 1 == last {
                    self.fault(end.pos, "cannot fallthrough final case in switch");
                }
            }
            self.within_block(case.pos, |checker| checker.statements(statements));
        }
    }

    pub(super) fn switch(&mut self, switch: &Switch) {
        self.optional(switch.first.as_ref());
        let tag = switch.tag.as_ref().map(|tag| {
            let found = self.look(tag);
            let found = self.assignable(tag, found, None, "switch expression");
            (tag, found)
        });
        let mut seen: Vec<(super::Constant, Pos)> = Vec::new();
        self.within(false, |checker| {
            let value = |checker: &mut Self, value: &Expr| {
                let own = checker.value(value);
                let Some((tag, found)) = &tag else {
                    return checker.case_truth(value, own);
                };
                checker.case_value((tag, found), (value, own), &mut seen);
            };
            checker.cases(&switch.cases, value, false);
        });
    }

    /// A case of a switch without a value.
    fn case_truth(&mut self, expr: &Expr, found: Operand) {
        if !found.is_valid() {
            return;
        }
        if self.types.is(found.ty, Basic::is_bool) {
            self.settle(expr, found, Basic::Bool.id());
            return;
        }
        let (shown, name) = (show::expression(expr), self.name_of(found.ty));
        let why =
            format!("invalid case {shown} in switch on true (mismatched types {name} and bool)");
        self.fault(expr.pos, why);
    }

    fn case_value(
        &mut self,
        (tag, found): (&Expr, &Operand),
        (value, own): (&Expr, Operand),
        seen: &mut Vec<(super::Constant, Pos)>,
    ) {
        if !own.is_valid() || !found.is_valid() {
            return;
        }
        if own.value.is_some() && !self.types.is_interface(found.ty) {
            let untyped = self.types.is_untyped(own.ty);
            let fits = own
                .value
                .as_ref()
                .and_then(|value| self.fits(value, found.ty));
            if untyped && fits.is_none() {
                let shown = self.describe(value, &own);
                let name = self.name_of(self.types.under_id(found.ty));
                return self.fault(value.pos, format!("cannot convert {shown} to type {name}"));
            }
        }
        let constant = own.value.clone();
        let tag_only = Operand {
            value: None,
            ..found.clone()
        };
        let shown = format!("{} == {}", show::expression(value), show::expression(tag));
        let same = self.operate((value, &shown), Sign::Equal, (value, tag), (own, tag_only));
        let Some(constant) = constant.filter(|_| same.is_valid()) else {
            return;
        };
        if let Some((_, pos)) = seen.iter().find(|case| case.0 == constant) {
            let known = self.info(value).clone();
            let known = Operand::constant(known.ty, constant);
            let (shown, at) = (self.describe(value, &known), super::at(*pos));
            let why = format!("duplicate case {shown} in expression switch\n\t{at}: previous case");
            return self.fault(value.pos, why);
        }
        seen.push((constant, value.pos));
    }

    pub(super) fn type_switch(&mut self, switch: &TypeSwitch) {
        self.optional(switch.first.as_ref());
        let value = self.value(&switch.value);
        if value.is_valid() && !self.types.is_interface(value.ty) {
            let shown = self.describe(&switch.value, &value);
            if self.types.is_parameter(value.ty) {
                let why = format!("cannot use type switch on type parameter value {shown}");
                return self.fault(switch.value.pos, why);
            }
            return self.fault(switch.value.pos, format!("{shown} is not an interface"));
        }
        let mut used = switch.name.is_none();
        self.within(false, |checker| {
            for case in &switch.cases {
                let mut only = None;
                for ty in case.values.iter().flatten() {
                    only = Some(checker.case_type(ty, (&switch.value, &value)));
                }
                let one = case.values.as_ref().is_some_and(|values| values.len() == 1);
                let ty = only.flatten().filter(|_| one).unwrap_or(value.ty);
                checker.within_block(case.pos, |checker| {
                    let object = switch.name.as_ref().map(|name| {
                        let object = checker.variable(name, ty);
                        checker.locals.insert(case.pos, object);
                        object
                    });
                    checker.statements(&case.body.statements);
                    if let Some(object) = object {
                        used |= checker.objects[object].used;
                        checker.objects[object].used = true;
                    }
                });
            }
        });
        if let Some(name) = switch.name.as_ref().filter(|_| !used) {
            self.fault(name.pos, format!("{} declared and not used", name.text));
        }
    }

    /// The type of a case; none for nil.
    fn case_type(&mut self, expr: &Expr, (of, value): (&Expr, &Operand)) -> Option<Id> {
        if matches!(&expr.kind, ExprKind::Name(name) if name == "nil") {
            self.note(expr, &Operand::new(Mode::Nil, Basic::Nil.id()), Role::Value);
            return None;
        }
        let ty = self.ty(expr);
        if value.is_valid()
            && !self.types.is_interface(ty)
            && ty != Basic::Invalid.id()
            && let Err(why) = self.implements(ty, value.ty)
        {
            let shown = show::expression(expr);
            let of = self.describe(of, value);
            let why = why.split_once(" (").map_or("", |parts| parts.1);
            let why = format!("{of} cannot have dynamic type {shown} ({why}");
            let why = format!("impossible type switch case: {shown}\n\t{why}");
            self.fault(expr.pos, why);
        }
        Some(ty)
    }

    pub(super) fn select(&mut self, cases: &[Communication]) {
        self.within(false, |checker| {
            for case in cases {
                checker.within_block(case.body.start, |checker| {
                    if let Some(what) = &case.what {
                        let fits = match &what.kind {
                            Doing::Send(..) => true,
                            Doing::Expr(value) => receives(value),
                            Doing::Assign(_, right, _) | Doing::Define(_, right, _) => {
                                right.len() == 1 && receives(&right[0])
                            }
                            _ => false,
                        };
                        if !fits {
                            let why =
                                "select case must be send or receive (possibly with assignment)";
                            return checker.fault(what.pos, why);
                        }
                        checker.statement(what);
                    }
                    checker.statements(&case.body.statements);
                });
            }
        });
    }
}

fn receives(expr: &Expr) -> bool {
    matches!(
        super::expression::unwrapped(expr).kind,
        ExprKind::Unary(Sign::Arrow, _)
    )
}
