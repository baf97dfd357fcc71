//! `switch` and `select`.

use super::{Emitter, place::Target};
use crate::{
    syntax::{Case, Communication, Doing, Expr, ExprKind, Statement, Switch, TypeSwitch},
    token::Sign,
    types::{Basic, Type},
};
use gomachine::{code::Do, value::Value};

impl Emitter {
    pub(super) fn switch(&mut self, switch: &Switch) {
        let label = self.label.take();
        self.optional(switch.first.as_ref());
        let tag = switch.tag.as_ref().map(|tag| {
            self.value(tag);
            let slot = self.variable();
            self.op(Do::Set, slot, 0);
            (slot, self.checker.info(tag).ty)
        });
        self.label = label;
        self.enter(false);
        let mut bodies: Vec<Vec<usize>> = vec![Vec::new(); switch.cases.len()];
        for (case, jumps) in switch.cases.iter().zip(&mut bodies) {
            for value in case.values.iter().flatten() {
                if let Some((slot, ty)) = tag {
                    let own = self.checker.info(value).ty;
                    self.op(Do::Local, slot, 0);
                    self.turn(ty, own);
                    self.value_as(value, ty);
                    self.op(Do::Same, 0, 0);
                } else {
                    self.value(value);
                }
                jumps.push(self.op(Do::JumpIf, 0, 0));
            }
        }
        self.bodies(&switch.cases, bodies, |_, _| {});
        self.exit();
    }

    /// The bodies of cases, each reached by its jumps; the default by the last one.
    fn bodies(
        &mut self,
        cases: &[Case],
        jumps: Vec<Vec<usize>>,
        mut first: impl FnMut(&mut Self, usize),
    ) {
        let none = self.op(Do::Jump, 0, 0);
        let default = cases.iter().position(|case| case.values.is_none());
        let mut falls = None;
        let mut ends = Vec::new();
        for (place, (case, jumps)) in cases.iter().zip(jumps).enumerate() {
            self.land(&jumps);
            if default == Some(place) {
                self.land(&[none]);
            }
            first(self, place);
            if let Some(jump) = std::mem::take(&mut falls) {
                self.land(&[jump]);
            }
            self.block(&case.body);
            let jump = self.op(Do::Jump, 0, 0);
            if matches!(
                case.body.statements.last(),
                Some(Statement {
                    kind: Doing::Fallthrough,
                    ..
                })
            ) {
                falls = Some(jump);
            } else {
                ends.push(jump);
            }
        }
        if default.is_none() {
            self.land(&[none]);
        }
        self.land(&ends);
    }

    pub(super) fn type_switch(&mut self, switch: &TypeSwitch) {
        let label = self.label.take();
        self.optional(switch.first.as_ref());
        self.value(&switch.value);
        let from = self.checker.info(&switch.value).ty;
        let slot = self.variable();
        self.op(Do::Set, slot, 0);
        self.label = label;
        self.enter(false);
        let found = self.variable();
        let mut bodies: Vec<Vec<usize>> = vec![Vec::new(); switch.cases.len()];
        for (case, jumps) in switch.cases.iter().zip(&mut bodies) {
            for ty in case.values.iter().flatten() {
                self.op(Do::Local, slot, 0);
                let to = self.checker.info(ty).ty;
                if to == Basic::Nil.id() {
                    self.push(Value::Nil);
                    self.op(Do::Same, 0, 0);
                } else {
                    self.assertion(from, to, true);
                    let there = self.variable();
                    self.op(Do::Set, there, 0);
                    self.op(Do::Set, found, 0);
                    self.op(Do::Local, there, 0);
                }
                jumps.push(self.op(Do::JumpIf, 0, 0));
            }
        }
        self.bodies(&switch.cases, bodies, |emitter, place| {
            let case = &switch.cases[place];
            let Some(object) = switch
                .name
                .as_ref()
                .map(|_| emitter.checker.locals[&case.pos])
            else {
                return;
            };
            let one = case.values.as_ref().is_some_and(|values| values.len() == 1);
            let nil = emitter.checker.objects[object].ty == from;
            let value = if one && !nil { found } else { slot };
            emitter.op(Do::Local, value, 0);
            emitter.declare(object);
        });
        self.exit();
    }

    pub(super) fn select(&mut self, cases: &[Communication]) {
        self.enter(false);
        let mut count = 0;
        let mut order = Vec::new();
        for (place, case) in cases.iter().enumerate() {
            let Some(what) = &case.what else {
                continue;
            };
            order.push(place);
            count += 1;
            match &what.kind {
                Doing::Send(chan, value) => {
                    self.value(chan);
                    let ty = self.checker.info(chan).ty;
                    if let Type::Chan(_, of) = *self.checker.types.under(ty) {
                        self.value_as(value, of);
                    }
                    self.push(Value::Bool(true));
                }
                Doing::Expr(expr) => self.receiving(expr),
                Doing::Assign(_, right, _) | Doing::Define(_, right, _) => {
                    self.receiving(&right[0]);
                }
                _ => {}
            }
        }
        let default = cases.iter().position(|case| case.what.is_none());
        order.extend(default);
        self.op(Do::Select, count, default.is_some().into());
        let (which, there, value) = (self.variable(), self.variable(), self.variable());
        for slot in [which, there, value] {
            self.op(Do::Set, slot, 0);
        }
        let mut ends = Vec::new();
        for (number, place) in order.into_iter().enumerate() {
            self.op(Do::Local, which, 0);
            self.push(Value::Int(number as i64));
            self.op(Do::Same, 0, 0);
            let next = self.op(Do::JumpUnless, 0, 0);
            let case = &cases[place];
            if let Some(Statement {
                kind: Doing::Assign(left, right, _) | Doing::Define(left, right, _),
                ..
            }) = &case.what
            {
                self.received(left, &right[0], [value, there]);
            }
            self.block(&case.body);
            ends.push(self.op(Do::Jump, 0, 0));
            self.land(&[next]);
        }
        self.land(&ends);
        self.exit();
    }

    fn receiving(&mut self, expr: &Expr) {
        let mut inside = expr;
        while let ExprKind::Paren(next) = &inside.kind {
            inside = next;
        }
        if let ExprKind::Unary(Sign::Arrow, chan) = &inside.kind {
            self.value(chan);
            self.push(Value::Nil);
            self.push(Value::Bool(false));
        }
    }

    /// Puts what a case received where its statement says.
    fn received(&mut self, left: &[Expr], right: &Expr, slots: [u32; 2]) {
        let types = [self.checker.info(right).ty, Basic::Bool.id()];
        for ((expr, slot), from) in left.iter().zip(slots).zip(types) {
            if let Some(object) = self.fresh(expr) {
                self.op(Do::Local, slot, 0);
                self.declare(object);
                continue;
            }
            let target = self.target(expr);
            self.op(Do::Local, slot, 0);
            if !matches!(target, Target::Nothing) {
                self.turn(from, self.checker.info(expr).ty);
            }
            self.store(&target);
        }
    }
}
