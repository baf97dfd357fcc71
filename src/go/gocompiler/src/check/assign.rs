//! Assignments and declarations of variables.

use super::{Checker, Mode, Operand, Role, What};
use crate::{
    show,
    syntax::{Expr, ExprKind, Name, Variables},
    token::{Pos, Sign},
    types::{Basic, Id, Type},
};

/// The types that variables have whatever they are given.
fn declared(wanted: &[Option<Id>]) -> Vec<Id> {
    let types = wanted.iter().map(|ty| ty.unwrap_or(Basic::Invalid.id()));
    types.collect()
}

impl Checker {
    /// The types of variables from what they begin with.
    pub(super) fn initial(&mut self, variables: &Variables) -> Vec<Id> {
        let ty = variables.ty.as_ref().map(|ty| self.ty(ty));
        let count = variables.names.len();
        if variables.values.is_empty() {
            return vec![ty.unwrap_or(Basic::Invalid.id()); count];
        }
        let wanted = vec![ty; count];
        self.matched_values(&wanted, &variables.values, "variable declaration", false)
    }

    /// Looks at values for places of wanted types; says what type each gets.
    fn matched_values(
        &mut self,
        wanted: &[Option<Id>],
        values: &[Expr],
        context: &str,
        both: bool,
    ) -> Vec<Id> {
        let count = wanted.len();
        if let [only] = values
            && count > 1
        {
            return self.spread(only, wanted, both);
        }
        if values.len() != count {
            for value in values {
                self.look(value);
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
            let word = if values.len() == 1 { "value" } else { "values" };
            self.mismatch(values[0].pos, count, &format!("{} {word}", values.len()));
            return declared(wanted);
        }
        let each = values.iter().zip(wanted);
        each.map(|(value, wanted)| {
            let found = self.look(value);
            if count == 1
                && let Type::Tuple(all) = self.types.get(found.ty)
            {
                let many = all.len();
                let name = match &value.kind {
                    ExprKind::Call(call) => show::expression(&call.function),
                    _ => show::expression(value),
                };
                self.mismatch(value.pos, 1, &format!("{name} returns {many} values"));
                return wanted.unwrap_or(Basic::Invalid.id());
            }
            let found = self.assignable(value, found, *wanted, context);
            wanted.unwrap_or(found.ty)
        })
        .collect()
    }

    /// One expression for several places.
    fn spread(&mut self, only: &Expr, wanted: &[Option<Id>], both: bool) -> Vec<Id> {
        let count = wanted.len();
        let found = self.look(only);
        if !found.is_valid() {
            return declared(wanted);
        }
        let types = match self.types.get(found.ty).clone() {
            Type::Tuple(all) => all,
            _ if count == 2 && matches!(found.mode, Mode::Both | Mode::MapElement) => {
                self.gives_both(only);
                vec![
                    found.ty,
                    if both {
                        Basic::UntypedBool.id()
                    } else {
                        Basic::Bool.id()
                    },
                ]
            }
            _ => vec![found.ty],
        };
        if types.len() == count {
            let mode = Mode::Value;
            let each = types.iter().zip(wanted);
            return each
                .map(|(ty, wanted)| {
                    let operand = Operand::new(mode, *ty);
                    self.place_of_tuple(only, operand, *wanted)
                })
                .collect();
        }
        let what = match &only.kind {
            ExprKind::Call(call) => {
                let name = show::expression(&call.function);
                let values = if types.len() == 1 { "value" } else { "values" };
                format!("{name} returns {} {values}", types.len())
            }
            _ => "1 value".to_owned(),
        };
        let what = if found.mode == Mode::NoValue {
            format!("{} returns no value", show::expression(only))
        } else {
            what
        };
        self.mismatch(only.pos, count, &what);
        declared(wanted)
    }

    fn place_of_tuple(&mut self, expr: &Expr, value: Operand, wanted: Option<Id>) -> Id {
        let Some(wanted) = wanted else {
            return value.ty;
        };
        if self.types.is_untyped(value.ty) {
            return wanted;
        }
        if let Err(why) = self.goes(value.ty, wanted) {
            let shown = self.describe(expr, &value);
            let name = self.name_of(wanted);
            self.fault(
                expr.pos,
                format!("cannot use {shown} as {name} value in assignment{why}"),
            );
            return Basic::Invalid.id();
        }
        wanted
    }

    fn mismatch(&mut self, pos: Pos, count: usize, what: &str) {
        let word = if count == 1 { "variable" } else { "variables" };
        self.fault(
            pos,
            format!("assignment mismatch: {count} {word} but {what}"),
        );
    }

    /// Notes that an expression is asked whether there was a value.
    pub(super) fn gives_both(&mut self, expr: &Expr) {
        let expr = super::expression::unwrapped(expr);
        self.infos[expr.id as usize].role = Role::Both;
    }

    /// `x, y = …`.
    pub(super) fn assign(&mut self, left: &[Expr], right: &[Expr]) {
        let wanted: Vec<Option<Id>> = left.iter().map(|expr| self.target(expr)).collect();
        self.matched_values(&wanted, right, "assignment", true);
    }

    /// The type of a place that is written to; none for `_`.
    pub(super) fn target(&mut self, expr: &Expr) -> Option<Id> {
        let place = super::expression::unwrapped(expr);
        let mut kept = None;
        if let ExprKind::Name(name) = &place.kind {
            if name == "_" {
                return None;
            }
            // To be written to is no use.
            let object = self.find(name);
            kept = object.map(|object| (object, self.objects[object].used));
        }
        let found = self.look(expr);
        if let Some((object, used)) = kept
            && matches!(self.objects[object].what, What::Variable { .. })
        {
            self.objects[object].used = used;
        }
        let found = self.single(expr, found);
        if !found.is_valid() {
            return Some(Basic::Invalid.id());
        }
        if matches!(found.mode, Mode::Variable | Mode::MapElement) {
            // A part of a variable is written by pointing at it.
            if !matches!(place.kind, ExprKind::Name(_)) {
                self.point_at(expr);
            }
            return Some(found.ty);
        }
        let shown = show::expression(expr);
        let in_map = match &place.kind {
            ExprKind::Selector(of, _) => {
                let of = super::expression::unwrapped(of);
                let is_map =
                    |expr: &Expr| matches!(self.types.under(self.info(expr).ty), Type::Map(..));
                matches!(&of.kind, ExprKind::Index(map, ..) if is_map(map))
            }
            _ => false,
        };
        let why = if in_map {
            format!("cannot assign to struct field {shown} in map")
        } else {
            format!("cannot assign to {shown} (neither addressable nor a map index expression)")
        };
        self.fault(expr.pos, why);
        Some(Basic::Invalid.id())
    }

    /// `x, y := …`.
    pub(super) fn define(&mut self, pos: Pos, left: &[Expr], right: &[Expr]) {
        let mut fresh: Vec<Option<Name>> = Vec::new();
        let mut wanted = Vec::new();
        for expr in left {
            let ExprKind::Name(text) = &expr.kind else {
                let shown = show::expression(expr);
                self.fault(expr.pos, format!("non-name {shown} on left side of :="));
                self.target(expr);
                fresh.push(None);
                wanted.push(None);
                continue;
            };
            let scope = self.scopes.last().expect("statements stand in a block");
            let known = text != "_" && scope.contains_key(text);
            let name = Name {
                pos: expr.pos,
                text: text.clone(),
            };
            wanted.push(if known { self.target(expr) } else { None });
            fresh.push((!known).then_some(name));
        }
        let types = self.matched_values(&wanted, right, "assignment", false);
        if !fresh.iter().flatten().any(|name| name.text != "_") {
            self.fault(pos, "no new variables on left side of :=");
        }
        for ((expr, name), ty) in left.iter().zip(fresh).zip(types) {
            if let Some(name) = name {
                self.declared(expr, &name, ty);
            }
        }
    }

    /// A new variable, noted at the expression that names it first.
    pub(super) fn declared(&mut self, expr: &Expr, name: &Name, ty: Id) -> usize {
        let object = self.variable(name, ty);
        self.note(
            expr,
            &Operand::new(Mode::Variable, ty),
            Role::Object(object),
        );
        object
    }

    /// `x += y`.
    pub(super) fn change(&mut self, left: &Expr, sign: Sign, right: &Expr) {
        let value = self.value(left);
        if !value.is_valid() {
            return;
        }
        let step =
            matches!(&right.kind, ExprKind::Int(text) if text == "1") && right.pos == left.pos;
        let shown = if step {
            let twice = format!("{0}{0}", sign.text());
            let shown = format!("{}{twice}", show::expression(left));
            if !self.types.is(value.ty, Basic::is_numeric) {
                let name = self.name_of(value.ty);
                let why = format!("invalid operation: {shown} (non-numeric type {name})");
                return self.fault(left.pos, why);
            }
            shown
        } else {
            let sides = [left, right].map(show::expression);
            format!("{} {}= {}", sides[0], sign.text(), sides[1])
        };
        let by = self.value(right);
        let target = self.target(left);
        if target == Some(Basic::Invalid.id()) {
            return;
        }
        let ty = value.ty;
        let value = Operand {
            value: None,
            ..value
        };
        let found = self.operate((left, &shown), sign, (left, right), (value, by));
        debug_assert!(!found.is_valid() || found.ty == ty || self.types.identical(found.ty, ty));
    }
}
