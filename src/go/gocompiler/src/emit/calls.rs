//! Calls of functions and methods.

use super::{Body, Emitter, Wanted, finished};
use crate::{
    check::{Builtin, Member, MemberKind, Role, What},
    syntax::{Call, Expr, ExprKind},
    types::{Id, Signature, Type},
};
use gomachine::{NATIVES, code::Do, value::Value};

impl Emitter {
    /// Whether a function is the machine's own, and its number there.
    fn native(&mut self, object: usize) -> Option<u32> {
        let ((tree, nth), (package, _)) = self.declaration(object)?;
        let crate::syntax::Declaration::Func(function) = &tree.declarations[nth] else {
            return None;
        };
        if function.body.is_some() {
            return None;
        }
        let name = &function.name.text;
        self.points |= name == "pointerAt";
        let number = NATIVES.iter().position(|native| native == name);
        let package = &self.checker.packages[package].path;
        Some(number.unwrap_or_else(|| panic!("{package} names {name}")) as u32)
    }

    /// A function that can be handed around; a native one gets one around it.
    pub(super) fn function_value(&mut self, object: usize) -> u32 {
        let Some(native) = self.native(object) else {
            return self.wanted(Wanted::Declared(object));
        };
        let signature = self.signature(self.checker.objects[object].ty);
        let count = signature.parameters.len() as u32;
        self.around(count, signature.results.len() as u32, |emitter| {
            emitter.op(Do::Native, native, count);
        })
    }

    /// A function around one step: its arguments are on the stack there.
    pub(super) fn around(&mut self, count: u32, results: u32, step: impl FnOnce(&mut Self)) -> u32 {
        let outer = std::mem::take(&mut self.body);
        let arguments: Vec<u32> = (0..count).map(|_| self.variable()).collect();
        let results: Vec<u32> = (0..results).map(|_| self.variable()).collect();
        for slot in arguments {
            self.op(Do::Local, slot, 0);
        }
        step(self);
        for slot in results.iter().rev() {
            self.op(Do::Set, *slot, 0);
        }
        self.op(Do::Return, 0, 0);
        self.body.results = results.iter().map(|result| (*result, false)).collect();
        let body: Body = std::mem::replace(&mut self.body, outer);
        let place = self.code.functions.len() as u32;
        self.code
            .functions
            .push(finished("main.func".to_owned(), count, body));
        place
    }

    fn signature(&self, ty: Id) -> Signature {
        match self.checker.types.under(ty) {
            Type::Func(signature) => signature.clone(),
            _ => Signature::default(),
        }
    }

    pub(super) fn call(&mut self, expr: &Expr, call: &Call) {
        let mut function = &call.function;
        while let ExprKind::Paren(inside) = &function.kind {
            function = inside;
        }
        let info = self.checker.info(function).clone();
        match &info.role {
            Role::Type => {
                let [argument] = call.arguments.as_slice() else {
                    return;
                };
                self.value(argument);
                let from = self.checker.info(argument).ty;
                return self.convert(from, info.ty);
            }
            Role::Builtin(builtin) => return self.builtin(expr, call, *builtin),
            _ => {}
        }
        let signature = self.signature(info.ty);
        match &info.role {
            Role::Object(object)
                if matches!(self.checker.objects[*object].what, What::Function { .. }) =>
            {
                let native = self.native(*object);
                let count = self.arguments(call, &signature);
                match native {
                    Some(native) => self.op(Do::Native, native, count),
                    None => {
                        let function = self.wanted(Wanted::Declared(*object));
                        self.op(Do::CallKnown, function, 0)
                    }
                };
            }
            Role::Member(member)
                if member.kind != MemberKind::Field && !self.is_expression_of_type(function) =>
            {
                self.method_receiver(function, member);
                let count = self.arguments(call, &signature);
                self.call_member(member, count);
            }
            _ => {
                self.value(function);
                let count = self.arguments(call, &signature);
                self.op(Do::Call, count, 0);
            }
        }
    }

    /// Whether this is `T.Method`.
    fn is_expression_of_type(&self, expr: &Expr) -> bool {
        let ExprKind::Selector(of, _) = &expr.kind else {
            return false;
        };
        matches!(self.checker.info(of).role, Role::Type)
    }

    /// Leaves the receiver of `x.Method` on the stack.
    fn method_receiver(&mut self, expr: &Expr, member: &Member) {
        let ExprKind::Selector(of, _) = &expr.kind else {
            return;
        };
        let by_pointer = match &member.kind {
            MemberKind::Method { method, pointer } => method.by_pointer && !pointer,
            _ => false,
        };
        let through = member.steps.iter().any(|step| step.through);
        if by_pointer && !through {
            self.address(of);
            self.receiver(member, true);
        } else {
            self.value(of);
            self.receiver(member, false);
        }
    }

    /// Calls a method whose receiver and arguments are on the stack.
    pub(super) fn call_member(&mut self, member: &Member, count: u32) {
        match &member.kind {
            MemberKind::Method { method, .. } => {
                let function = self.wanted(Wanted::Declared(method.object));
                self.op(Do::CallKnown, function, 0);
            }
            MemberKind::Dynamic(name) => {
                let name = self.name(name, member.ty);
                self.op(Do::CallMethod, name, count);
            }
            MemberKind::Field => {}
        }
    }

    /// `x.Method` as a function, or `T.Method`.
    pub(super) fn method_value(&mut self, expr: &Expr, of: &Expr) {
        let Role::Member(member) = self.checker.info(expr).role.clone() else {
            return;
        };
        if self.is_expression_of_type(expr) {
            let ty = self.checker.info(of).ty;
            let MemberKind::Dynamic(name) = &member.kind else {
                let name = self.member_name(&member);
                let function = self.wanted(Wanted::Method(ty, name));
                self.op(Do::Function, function, 0);
                return;
            };
            let signature = self.signature(member.ty);
            let (count, results) = (
                signature.parameters.len() as u32,
                signature.results.len() as u32,
            );
            let name = self.name(name, member.ty);
            let function = self.around(count + 1, results, |emitter| {
                emitter.op(Do::CallMethod, name, count);
            });
            self.op(Do::Function, function, 0);
            return;
        }
        self.method_receiver(expr, &member);
        match &member.kind {
            MemberKind::Dynamic(name) => {
                let name = self.name(name, member.ty);
                self.op(Do::Method, name, 0);
            }
            MemberKind::Method { method, .. } => {
                let function = self.wanted(Wanted::Declared(method.object));
                self.op(Do::Closure, function, 1);
            }
            MemberKind::Field => {}
        }
    }

    fn member_name(&self, member: &Member) -> String {
        match &member.kind {
            MemberKind::Method { method, .. } => method.name.clone(),
            MemberKind::Dynamic(name) => name.clone(),
            MemberKind::Field => String::new(),
        }
    }

    /// The arguments of a call as its parameters want them; says how many there are.
    fn arguments(&mut self, call: &Call, signature: &Signature) -> u32 {
        let wanted = &signature.parameters;
        if let [only] = call.arguments.as_slice()
            && let Type::Tuple(all) = self.checker.types.get(self.checker.info(only).ty).clone()
        {
            self.value(only);
            let slots: Vec<u32> = all.iter().map(|_| self.variable()).collect();
            for slot in slots.iter().rev() {
                self.op(Do::Set, *slot, 0);
            }
            let given: Vec<_> = slots.into_iter().zip(all).collect();
            self.pass(given.len(), signature, |emitter, place, ty| {
                let (slot, from) = given[place];
                emitter.op(Do::Local, slot, 0);
                emitter.turn(from, ty);
            });
            return wanted.len() as u32;
        }
        if call.spread {
            for (argument, ty) in call.arguments.iter().zip(wanted) {
                self.value_as(argument, *ty);
            }
            return wanted.len() as u32;
        }
        self.pass(call.arguments.len(), signature, |emitter, place, ty| {
            emitter.value_as(&call.arguments[place], ty);
        });
        wanted.len() as u32
    }

    /// Passes `count` values; the last parameter may take the rest as a slice.
    fn pass(
        &mut self,
        count: usize,
        signature: &Signature,
        mut value: impl FnMut(&mut Self, usize, Id),
    ) {
        let wanted = &signature.parameters;
        let single = wanted.len() - usize::from(signature.variadic);
        for (place, ty) in wanted.iter().take(single).enumerate() {
            value(self, place, *ty);
        }
        if !signature.variadic {
            return;
        }
        if count <= single {
            return self.push(Value::Nil);
        }
        let Type::Slice(of) = *self.checker.types.under(wanted[single]) else {
            return;
        };
        for place in single..count {
            value(self, place, of);
        }
        self.op(Do::List, (count - single) as u32, 0);
    }

    /// `go f(x)` and `defer f(x)`: the function and its arguments are known now.
    pub(super) fn later(&mut self, expr: &Expr, what: Do) {
        let ExprKind::Call(call) = &expr.kind else {
            return;
        };
        let mut function = &call.function;
        while let ExprKind::Paren(inside) = &function.kind {
            function = inside;
        }
        let info = self.checker.info(function).clone();
        if let Role::Builtin(builtin) = info.role {
            return self.builtin_later(expr, call, builtin, what);
        }
        if let Role::Type = info.role {
            self.value(expr);
            self.op(Do::Drop, 0, 0);
            return;
        }
        let signature = self.signature(info.ty);
        match &info.role {
            Role::Member(member)
                if matches!(member.kind, MemberKind::Method { .. })
                    && !self.is_expression_of_type(function) =>
            {
                let MemberKind::Method { method, .. } = &member.kind else {
                    return;
                };
                let known = self.wanted(Wanted::Declared(method.object));
                self.op(Do::Function, known, 0);
                self.method_receiver(function, member);
                let count = self.arguments(call, &signature);
                self.op(what, count + 1, 0);
            }
            _ => {
                self.value(function);
                let count = self.arguments(call, &signature);
                self.op(what, count, 0);
            }
        }
    }

    /// A builtin that is called later: a function of its own does it.
    fn builtin_later(&mut self, expr: &Expr, call: &Call, builtin: Builtin, what: Do) {
        let values: Vec<&Expr> = call.arguments.iter().collect();
        let types: Vec<Id> = values
            .iter()
            .map(|value| self.checker.info(value).ty)
            .collect();
        let function = self.around(values.len() as u32, 0, |emitter| {
            emitter.builtin_step(expr, call, builtin, &types);
        });
        self.op(Do::Function, function, 0);
        self.builtin_arguments(call, builtin);
        self.op(what, values.len() as u32, 0);
    }
}
