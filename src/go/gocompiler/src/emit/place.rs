//! Places: variables, and the parts of things that are reached through pointers.

use super::Emitter;
use crate::{
    check::{FieldStep, Member, MemberKind, Role, What},
    syntax::{Expr, ExprKind},
    types::Type,
};
use gomachine::{code::Do, value::Value};

/// A place that is written to.
pub(super) enum Target {
    Nothing,
    Variable(u32),
    /// A pointer to it is on the stack.
    Pointer,
    /// A map and a key are on the stack.
    Key,
}

impl Emitter {
    /// Goes from what is on the stack to one of its parts; `at` says whether that is a pointer to
    /// it, and so does the answer.
    pub(super) fn walk(&mut self, steps: &[FieldStep], mut at: bool) -> bool {
        for step in steps {
            if step.through {
                if at {
                    self.op(Do::Load, 0, 0);
                }
                at = true;
            }
            let field = step.field as u32;
            self.op(if at { Do::FieldAt } else { Do::Field }, field, 0);
        }
        at
    }

    /// Turns what is on the stack into the receiver that a method wants.
    pub(super) fn receiver(&mut self, member: &Member, at: bool) {
        let at = self.walk(&member.steps, at);
        let loads = match &member.kind {
            MemberKind::Method { method, pointer } => match (method.by_pointer, *pointer) {
                (true, false) => 0,
                (false, true) => u32::from(at) + 1,
                (true, true) | (false, false) => u32::from(at),
            },
            _ => u32::from(at),
        };
        for _ in 0..loads {
            self.op(Do::Load, 0, 0);
        }
    }

    /// The global's number, which it gets when it is needed first.
    pub(super) fn global(&mut self, object: usize) -> u32 {
        if let Some(place) = self.globals.get(&object) {
            return *place;
        }
        let place = self.globals.len() as u32;
        self.globals.insert(object, place);
        let zero = self.zero(self.checker.objects[object].ty);
        self.code.globals.push(zero);
        place
    }

    /// Leaves a pointer to something on the stack.
    pub(super) fn address(&mut self, expr: &Expr) {
        match &expr.kind {
            ExprKind::Paren(inside) => self.address(inside),
            ExprKind::Star(to) => self.value(to),
            ExprKind::Selector(of, _) => match self.checker.info(expr).role.clone() {
                Role::Member(member) => {
                    let through = member.steps.iter().any(|step| step.through);
                    if through {
                        self.value(of);
                    } else {
                        self.address(of);
                    }
                    self.walk(&member.steps, !through);
                }
                Role::Object(object) => self.address_of(object),
                _ => self.value(expr),
            },
            ExprKind::Index(of, index, _) => {
                let ty = self.checker.info(of).ty;
                if matches!(self.checker.types.under(ty), Type::Array(..)) {
                    self.address(of);
                } else {
                    self.value(of);
                }
                self.value(index);
                self.op(Do::ElementAt, 0, 0);
            }
            _ => match self.checker.info(expr).role.clone() {
                Role::Object(object) => self.address_of(object),
                _ => {
                    self.value(expr);
                    self.op(Do::New, 0, 0);
                }
            },
        }
    }

    fn address_of(&mut self, object: usize) {
        if self.checker.objects[object].what == What::Global {
            let global = self.global(object);
            self.op(Do::Global, global, 0);
        } else {
            let slot = self.body.slots[&object];
            self.op(Do::Local, slot, 0);
        }
    }

    /// Prepares a place to be written to.
    pub(super) fn target(&mut self, expr: &Expr) -> Target {
        match &expr.kind {
            ExprKind::Paren(inside) => return self.target(inside),
            ExprKind::Name(name) if name == "_" => return Target::Nothing,
            ExprKind::Index(of, index, _) => {
                let ty = self.checker.info(of).ty;
                if let Type::Map(key, _) = *self.checker.types.under(ty) {
                    self.value(of);
                    self.value_as(index, key);
                    return Target::Key;
                }
            }
            ExprKind::Name(_) => {
                if let Role::Object(object) = self.checker.info(expr).role
                    && self.checker.objects[object].what != What::Global
                    && !self.is_apart(object)
                {
                    return Target::Variable(self.body.slots[&object]);
                }
            }
            _ => {}
        }
        self.address(expr);
        Target::Pointer
    }

    /// Writes the value on the stack to a place.
    pub(super) fn store(&mut self, target: &Target) {
        match target {
            Target::Nothing => self.op(Do::Drop, 0, 0),
            Target::Variable(slot) => self.op(Do::Set, *slot, 0),
            Target::Pointer => self.op(Do::Store, 0, 0),
            Target::Key => self.op(Do::SetKey, 0, 0),
        };
    }

    /// Leaves a place on the stack as one value, for several that are written at once.
    pub(super) fn place(&mut self, expr: &Expr) {
        match self.target(expr) {
            Target::Nothing => self.push(Value::Bool(false)),
            Target::Variable(slot) => self.push(Value::Int(slot.into())),
            Target::Pointer => {}
            Target::Key => {
                self.op(Do::Group, 2, 0);
            }
        }
    }
}
