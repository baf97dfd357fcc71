//! The functions that every program has.

use super::Emitter;
use crate::{
    check::Builtin,
    syntax::{Call, Expr},
    token::Sign,
    types::{Basic, Id, Type},
};
use gomachine::{code::Do, value::Value};

impl Emitter {
    pub(super) fn builtin(&mut self, expr: &Expr, call: &Call, builtin: Builtin) {
        match builtin {
            Builtin::Make => return self.make(call),
            Builtin::New => {
                let ty = self.checker.info(&call.arguments[0]).ty;
                self.push_zero(ty);
                self.op(Do::New, 0, 0);
                return;
            }
            Builtin::Max | Builtin::Min => return self.extreme(expr, call, builtin),
            _ => {}
        }
        let types: Vec<Id> = call
            .arguments
            .iter()
            .map(|argument| self.checker.info(argument).ty)
            .collect();
        self.builtin_arguments(call, builtin);
        self.builtin_step(expr, call, builtin, &types);
    }

    /// Leaves the arguments on the stack as the step wants them.
    pub(super) fn builtin_arguments(&mut self, call: &Call, builtin: Builtin) {
        let any = self.checker.types.any;
        let first = call
            .arguments
            .first()
            .map(|argument| self.checker.info(argument).ty);
        for (place, argument) in call.arguments.iter().enumerate() {
            let ty = match (builtin, first) {
                (Builtin::Panic | Builtin::Print | Builtin::Println, _) => any,
                (Builtin::Append, Some(slice)) if place > 0 && !call.spread => {
                    match self.checker.types.under(slice) {
                        Type::Slice(of) => *of,
                        _ => any,
                    }
                }
                (Builtin::Delete, Some(map)) if place == 1 => match self.checker.types.under(map) {
                    Type::Map(key, _) => *key,
                    _ => any,
                },
                _ => {
                    self.value(argument);
                    continue;
                }
            };
            self.value_as(argument, ty);
        }
    }

    /// Does what a builtin does with the values on the stack.
    pub(super) fn builtin_step(&mut self, _it: &Expr, call: &Call, builtin: Builtin, types: &[Id]) {
        let count = call.arguments.len() as u32;
        let element = types
            .first()
            .map_or(0, |ty| match *self.checker.types.under(*ty) {
                Type::Slice(of) => self.zero(of),
                _ => 0,
            });
        match builtin {
            Builtin::Append if call.spread => self.op(Do::AppendAll, 0, 0),
            Builtin::Append => self.op(Do::Append, count - 1, 0),
            Builtin::Cap => self.op(Do::Capacity, 0, 0),
            Builtin::Clear => self.op(Do::Clear, element, 0),
            Builtin::Close => self.op(Do::Close, 0, 0),
            Builtin::Copy => self.op(Do::CopyInto, 0, 0),
            Builtin::Delete => self.op(Do::Delete, 0, 0),
            Builtin::Len => self.op(Do::Length, 0, 0),
            Builtin::Panic => self.op(Do::Panic, 0, 0),
            Builtin::Recover => self.op(Do::Recover, 0, 0),
            Builtin::Print | Builtin::Println => {
                self.op(Do::List, count, 0);
                self.push(Value::Bool(builtin == Builtin::Println));
                let function = self.of_runtime("printed");
                self.op(Do::CallKnown, function, 0)
            }
            Builtin::Make | Builtin::New | Builtin::Max | Builtin::Min => 0,
        };
    }

    fn make(&mut self, call: &Call) {
        let ty = self.checker.info(&call.arguments[0]).ty;
        let sizes = &call.arguments[1..];
        match *self.checker.types.under(ty) {
            Type::Slice(of) => {
                for size in sizes {
                    self.value(size);
                }
                let zero = self.zero(of);
                self.op(Do::MakeSlice, zero, (sizes.len() == 2).into());
            }
            Type::Chan(_, of) => {
                match sizes.first() {
                    Some(size) => self.value(size),
                    None => self.push(Value::Int(0)),
                }
                let zero = self.zero(of);
                self.op(Do::MakeChan, zero, 0);
            }
            _ => {
                self.op(Do::MakeMap, 0, 0);
            }
        }
    }

    fn extreme(&mut self, expr: &Expr, call: &Call, builtin: Builtin) {
        let ty = self.checker.info(expr).ty;
        let (best, next) = (self.variable(), self.variable());
        for (place, argument) in call.arguments.iter().enumerate() {
            self.value(argument);
            if place == 0 {
                self.op(Do::Set, best, 0);
                continue;
            }
            self.op(Do::Set, next, 0);
            let mut keeps = Vec::new();
            if self.checker.types.is(ty, Basic::is_float) {
                // What is no number is less than nothing, itself neither, and stays.
                self.op(Do::Local, best, 0);
                self.op(Do::Local, best, 0);
                self.operator(Sign::LessEqual, ty);
                keeps.push(self.op(Do::JumpUnless, 0, 0));
            }
            self.op(Do::Local, next, 0);
            self.op(Do::Local, best, 0);
            let sign = if builtin == Builtin::Min {
                Sign::GreaterEqual
            } else {
                Sign::LessEqual
            };
            self.operator(sign, ty);
            keeps.push(self.op(Do::JumpIf, 0, 0));
            self.op(Do::Local, next, 0);
            self.op(Do::Set, best, 0);
            self.land(&keeps);
        }
        self.op(Do::Local, best, 0);
        debug_assert_ne!(ty, Basic::Invalid.id(), "what is ordered has a type");
    }
}
