//! Expressions: each leaves its value on the stack.

use super::Emitter;
use crate::{
    check::{MemberKind, Role, What},
    syntax::{Expr, ExprKind},
    token::Sign,
    types::{Basic, Id, Type},
};
use gomachine::{
    code::{Do, Math, Order, Shape},
    value::Value,
};

impl Emitter {
    /// The value of an expression as one of a type: an interface holds it with its own.
    pub(super) fn value_as(&mut self, expr: &Expr, ty: Id) {
        self.value(expr);
        let from = self.checker.info(expr).ty;
        self.turn(from, ty);
    }

    /// Turns the value on the stack into one of another type that it can be assigned to.
    pub(super) fn turn(&mut self, from: Id, to: Id) {
        let types = &self.checker.types;
        let is_nil = matches!(types.get(from), Type::Basic(Basic::Nil));
        if types.is_interface(to) && !types.is_interface(from) && !is_nil {
            let ty = self.ty(from);
            self.op(Do::Wrap, ty, 0);
        }
    }

    pub(super) fn value(&mut self, expr: &Expr) {
        let info = self.checker.info(expr).clone();
        if let Some(constant) = &info.value {
            return self.push_constant(constant, info.ty);
        }
        match &expr.kind {
            ExprKind::Paren(inside) => self.value(inside),
            ExprKind::Name(_) | ExprKind::Instance(..) => self.named(&info.role),
            ExprKind::Index(..) if matches!(info.role, Role::Object(_)) => self.named(&info.role),
            ExprKind::Function(signature, block) => self.closure(expr.id, signature, block),
            ExprKind::Composite(_, elements, _) => self.literal(info.ty, elements),
            ExprKind::Selector(of, _) => match &info.role {
                Role::Member(member) if member.kind == MemberKind::Field => {
                    self.value(of);
                    if self.walk_values(&member.steps) {
                        self.op(Do::Load, 0, 0);
                    }
                }
                Role::Member(_) => self.method_value(expr, of),
                role => self.named(role),
            },
            ExprKind::Index(of, index, _) => self.element(expr, of, index),
            ExprKind::Slice(of, parts) => {
                let ty = self.checker.info(of).ty;
                if matches!(self.checker.types.under(ty), Type::Array(..)) {
                    self.address(of);
                } else {
                    self.value(of);
                }
                let mut given = 0;
                for (place, part) in parts.iter().enumerate() {
                    if let Some(part) = part {
                        self.value(part);
                        given |= 1 << place;
                    }
                }
                self.op(Do::Part, given, 0);
            }
            ExprKind::Assert(of, Some(ty)) => {
                self.value(of);
                let to = self.checker.info(ty).ty;
                let both = matches!(info.role, Role::Both);
                self.assertion(self.checker.info(of).ty, to, both);
            }
            ExprKind::Call(call) => self.call(expr, call),
            ExprKind::Star(to) => {
                self.value(to);
                self.op(Do::Load, 0, 0);
            }
            ExprKind::Unary(sign, of) => self.unary(expr, *sign, of),
            ExprKind::Binary(sign, sides) => self.binary(expr, *sign, &sides.0, &sides.1),
            _ => self.push(Value::Nil),
        }
    }

    /// Reads fields one after the other; what is behind a pointer is read whole, which costs
    /// nothing.
    fn walk_values(&mut self, steps: &[crate::check::FieldStep]) -> bool {
        for step in steps {
            if step.through {
                self.op(Do::Load, 0, 0);
            }
            self.op(Do::Field, step.field as u32, 0);
        }
        false
    }

    fn named(&mut self, role: &Role) {
        let Role::Object(object) = *role else {
            return self.push(Value::Nil);
        };
        match self.checker.objects[object].what {
            What::Global => {
                let global = self.global(object);
                self.op(Do::Global, global, 0);
                self.op(Do::Load, 0, 0);
            }
            What::Function { .. } => {
                let function = self.function_value(object);
                self.op(Do::Function, function, 0);
            }
            _ => {
                let slot = self.body.slots[&object];
                self.op(Do::Local, slot, 0);
                if self.is_apart(object) {
                    self.op(Do::Load, 0, 0);
                }
            }
        }
    }

    /// `x.(T)`.
    pub(super) fn assertion(&mut self, from: Id, to: Id, both: bool) {
        let interface = self.checker.types.is_interface(to);
        if interface && let Type::Interface(methods) = self.checker.types.under(to).clone() {
            for (name, signature) in methods {
                self.name(&name, signature);
            }
        }
        let (from, to) = (self.ty(from), self.ty(to));
        let what = if interface { Do::Fits } else { Do::Unwrap };
        self.op(what, to, from << 1 | u32::from(both));
    }

    fn element(&mut self, expr: &Expr, of: &Expr, index: &Expr) {
        let ty = self.checker.info(of).ty;
        self.value(of);
        if let Type::Map(key, element) = *self.checker.types.under(ty) {
            self.value_as(index, key);
            let both = matches!(self.checker.info(expr).role, Role::Both);
            let zero = self.zero(element);
            self.op(Do::Lookup, zero, both.into());
            return;
        }
        self.value(index);
        self.op(Do::Element, 0, 0);
    }

    fn unary(&mut self, expr: &Expr, sign: Sign, of: &Expr) {
        let ty = self.checker.info(expr).ty;
        match sign {
            Sign::And => {
                let mut inside = of;
                while let ExprKind::Paren(next) = &inside.kind {
                    inside = next;
                }
                if let ExprKind::Composite(..) = &inside.kind {
                    self.value(inside);
                    self.op(Do::New, 0, 0);
                } else {
                    self.address(inside);
                }
            }
            Sign::Arrow => {
                self.value(of);
                let both = matches!(self.checker.info(expr).role, Role::Both);
                self.op(Do::Receive, both.into(), 0);
            }
            Sign::Not => {
                self.value(of);
                self.op(Do::Not, 0, 0);
            }
            Sign::Add => self.value(of),
            _ => {
                let float = self.checker.types.is(ty, Basic::is_float);
                let first = match sign {
                    Sign::Xor => Value::Int(-1),
                    // Below zero, so that its own sign turns too.
                    _ if float => Value::Float((-0.0_f64).to_bits()),
                    _ => Value::Int(0),
                };
                self.push(first);
                self.value(of);
                let math = if sign == Sign::Xor {
                    Math::Xor
                } else {
                    Math::Subtract
                };
                let shape = self.shape(ty);
                self.op(Do::Math, math as u32, shape as u32);
            }
        }
    }

    fn binary(&mut self, expr: &Expr, sign: Sign, left: &Expr, right: &Expr) {
        if matches!(sign, Sign::Both | Sign::Either) {
            self.value(left);
            self.op(Do::Twice, 0, 0);
            let jump = if sign == Sign::Both {
                Do::JumpUnless
            } else {
                Do::JumpIf
            };
            let end = self.op(jump, 0, 0);
            self.op(Do::Drop, 0, 0);
            self.value(right);
            return self.land(&[end]);
        }
        let [one, two] = [left, right].map(|side| self.checker.info(side).ty);
        if matches!(sign, Sign::Equal | Sign::Unequal) {
            // One side may be an interface: both have their types then.
            self.value_as(left, two);
            self.value_as(right, one);
            self.op(Do::Same, 0, 0);
            if sign == Sign::Unequal {
                self.op(Do::Not, 0, 0);
            }
            return;
        }
        self.value(left);
        self.value(right);
        let ty = if sign.compares() {
            one
        } else {
            self.checker.info(expr).ty
        };
        self.operator(sign, ty);
    }

    /// One operator between the two values on the stack.
    pub(super) fn operator(&mut self, sign: Sign, ty: Id) {
        let shape = self.shape(ty) as u32;
        let order = match sign {
            Sign::Less => Some(Order::Less),
            Sign::LessEqual => Some(Order::LessEqual),
            Sign::Greater => Some(Order::Greater),
            Sign::GreaterEqual => Some(Order::GreaterEqual),
            _ => None,
        };
        if let Some(order) = order {
            self.op(Do::Compare, order as u32, shape);
            return;
        }
        let math = match sign {
            Sign::Add => Math::Add,
            Sign::Subtract => Math::Subtract,
            Sign::Multiply => Math::Multiply,
            Sign::Divide => Math::Divide,
            Sign::Remainder => Math::Remainder,
            Sign::And => Math::And,
            Sign::Or => Math::Or,
            Sign::Xor => Math::Xor,
            Sign::AndNot => Math::AndNot,
            Sign::ShiftLeft => Math::ShiftLeft,
            _ => Math::ShiftRight,
        };
        self.op(Do::Math, math as u32, shape);
    }

    /// Turns the value on the stack into one of another type, as a conversion does.
    pub(super) fn convert(&mut self, from: Id, to: Id) {
        let [one, two] = [from, to].map(|ty| self.shape(ty));
        let is_number =
            |shape: Shape| shape as u8 >= Shape::Int as u8 && shape as u8 <= Shape::Float64 as u8;
        if is_number(one) && is_number(two) {
            if one != two {
                self.op(Do::Number, one as u32, two as u32);
            }
        } else if two == Shape::Text && one != Shape::Text {
            let letters = self.are_letters(from);
            self.op(Do::ToText, letters.into(), 0);
        } else if one == Shape::Text && two == Shape::Slice {
            let letters = self.are_letters(to);
            self.op(Do::FromText, letters.into(), 0);
        } else if let (Shape::Slice, Type::Array(length, _)) = (one, self.checker.types.under(to)) {
            self.op(Do::ToArray, *length as u32, 0);
        } else {
            self.turn(from, to);
        }
    }

    /// Whether a slice is one of characters, not bytes.
    fn are_letters(&self, ty: Id) -> bool {
        match self.checker.types.under(ty) {
            Type::Slice(of) => self.checker.types.is(*of, |basic| basic == Basic::Int32),
            _ => false,
        }
    }
}
