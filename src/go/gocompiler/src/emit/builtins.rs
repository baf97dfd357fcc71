//! Code generation for calls to Go's built-in functions.

use super::{Emitter, layout::layout_of};
use crate::{
    check::Builtin,
    syntax::{Call, Expr},
    token::Punct,
    types::{Basic, Id, Type},
};
use gomachine::{code::Opcode, value::Value};

impl Emitter {
    pub(super) fn emit_builtin_call(&mut self, expr: &Expr, call: &Call, builtin: Builtin) {
        match builtin {
            Builtin::Make => return self.emit_make(call),
            Builtin::New => {
                let ty = self.checker.info(&call.arguments[0]).ty;
                self.emit_push_zero_value(ty);
                self.emit_op(Opcode::New, 0, 0);
                return;
            }
            Builtin::Max | Builtin::Min => return self.emit_min_or_max(expr, call, builtin),
            _ => {}
        }
        let types: Vec<Id> = call
            .arguments
            .iter()
            .map(|argument| self.checker.info(argument).ty)
            .collect();
        self.emit_builtin_arguments(call, builtin);
        self.emit_builtin_op(expr, call, builtin, &types);
    }

    /// Emits code that pushes a built-in's arguments, converted to the types that its instruction
    /// expects.
    pub(super) fn emit_builtin_arguments(&mut self, call: &Call, builtin: Builtin) {
        let any = self.checker.types.any;
        let first = call
            .arguments
            .first()
            .map(|argument| self.checker.info(argument).ty);
        for (index, argument) in call.arguments.iter().enumerate() {
            let ty = match (builtin, first) {
                (Builtin::Panic | Builtin::Print | Builtin::Println, _) => any,
                (Builtin::Append, Some(slice)) if index > 0 && !call.spread => {
                    match self.checker.types.underlying(slice) {
                        Type::Slice(element) => *element,
                        _ => any,
                    }
                }
                (Builtin::Delete, Some(map)) if index == 1 => {
                    match self.checker.types.underlying(map) {
                        Type::Map(key, _) => *key,
                        _ => any,
                    }
                }
                _ => {
                    self.emit_expr(argument);
                    continue;
                }
            };
            self.emit_expr_as(argument, ty);
        }
    }

    /// Emits the instructions for a built-in whose arguments are already on the stack.
    pub(super) fn emit_builtin_op(
        &mut self,
        _expr: &Expr,
        call: &Call,
        builtin: Builtin,
        types: &[Id],
    ) {
        let count = call.arguments.len() as u32;
        let zero_element =
            types
                .first()
                .map_or(0, |ty| match *self.checker.types.underlying(*ty) {
                    Type::Slice(element_type) => self.intern_zero_value(element_type),
                    _ => 0,
                });
        // The length of an array comes from its type, even behind a nil pointer.
        if let (Builtin::Len | Builtin::Cap, [ty]) = (builtin, types)
            && let Type::Array(length, _) = *self
                .checker
                .types
                .underlying(self.checker.types.strip_pointer(*ty).0)
        {
            self.emit_op(Opcode::Drop, 0, 0);
            return self.emit_push_value(Value::Int(length.cast_signed()));
        }
        match builtin {
            Builtin::Append => {
                let element = match *self.checker.types.underlying(types[0]) {
                    Type::Slice(element) => element,
                    _ => self.checker.types.any,
                };
                let (layout, _) = layout_of(&self.checker.types, element);
                let zero = self.code.constants[zero_element as usize].clone();
                let element = self.intern_constant(layout.to_constant(zero));
                match call.spread {
                    true => self.emit_op(Opcode::AppendAll, 0, element),
                    false => self.emit_op(Opcode::Append, count - 1, element),
                }
            }
            Builtin::Cap => self.emit_op(Opcode::Capacity, 0, 0),
            Builtin::Clear => self.emit_op(Opcode::Clear, zero_element, 0),
            Builtin::Close => self.emit_op(Opcode::Close, 0, 0),
            Builtin::Copy => self.emit_op(Opcode::CopyInto, 0, 0),
            Builtin::Delete => self.emit_op(Opcode::Delete, 0, 0),
            Builtin::Len => self.emit_op(Opcode::Length, 0, 0),
            Builtin::Panic => self.emit_op(Opcode::Panic, 0, 0),
            Builtin::Recover => self.emit_op(Opcode::Recover, 0, 0),
            Builtin::Print | Builtin::Println => {
                self.emit_op(Opcode::List, count, 0);
                let form = |ty: &Id| {
                    if self.checker.types.is_interface(*ty) {
                        'i'
                    } else {
                        'v'
                    }
                };
                let forms: String = types.iter().map(form).collect();
                self.emit_push_value(Value::text(&forms));
                self.emit_push_value(Value::Bool(builtin == Builtin::Println));
                let function = self.runtime_package_function_index("printed");
                self.emit_op(Opcode::CallKnown, function, 0)
            }
            Builtin::Make | Builtin::New | Builtin::Max | Builtin::Min => 0,
        };
    }

    fn emit_make(&mut self, call: &Call) {
        let ty = self.checker.info(&call.arguments[0]).ty;
        let sizes = &call.arguments[1..];
        match *self.checker.types.underlying(ty) {
            Type::Slice(element) => {
                for size in sizes {
                    self.emit_expr(size);
                }
                let zero = self.intern_zero_value(element);
                self.emit_op(Opcode::MakeSlice, zero, (sizes.len() == 2).into());
            }
            Type::Chan(_, element) => {
                match sizes.first() {
                    Some(size) => self.emit_expr(size),
                    None => self.emit_push_value(Value::Int(0)),
                }
                let zero = self.intern_zero_value(element);
                self.emit_op(Opcode::MakeChan, zero, 0);
            }
            _ => {
                // The size is only a hint, but evaluating it may have effects.
                for size in sizes {
                    self.emit_expr(size);
                    self.emit_op(Opcode::Drop, 0, 0);
                }
                self.emit_op(Opcode::MakeMap, 0, 0);
            }
        }
    }

    fn emit_min_or_max(&mut self, expr: &Expr, call: &Call, builtin: Builtin) {
        let ty = self.checker.info(expr).ty;
        let (best, next) = (self.new_slot(), self.new_slot());
        for (index, argument) in call.arguments.iter().enumerate() {
            self.emit_expr(argument);
            if index == 0 {
                self.emit_op(Opcode::Set, best, 0);
                continue;
            }
            self.emit_op(Opcode::Set, next, 0);
            let mut keep_best_jumps = Vec::new();
            if self
                .checker
                .types
                .is_basic_type_matching(ty, Basic::is_float)
            {
                // NaN is the only value for which `best <= best` is false, and it must remain the
                // result.
                self.emit_op(Opcode::Local, best, 0);
                self.emit_op(Opcode::Local, best, 0);
                self.emit_binary_operator(Punct::LessEqual, ty);
                keep_best_jumps.push(self.emit_op(Opcode::JumpUnless, 0, 0));
            }
            self.emit_op(Opcode::Local, next, 0);
            self.emit_op(Opcode::Local, best, 0);
            let comparison = if builtin == Builtin::Min {
                Punct::GreaterEqual
            } else {
                Punct::LessEqual
            };
            self.emit_binary_operator(comparison, ty);
            keep_best_jumps.push(self.emit_op(Opcode::JumpIf, 0, 0));
            self.emit_op(Opcode::Local, next, 0);
            self.emit_op(Opcode::Set, best, 0);
            self.patch_jumps(&keep_best_jumps);
        }
        self.emit_op(Opcode::Local, best, 0);
        debug_assert_ne!(ty, Basic::Invalid.id(), "what is ordered has a type");
    }
}
