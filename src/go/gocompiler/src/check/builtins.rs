//! The functions that every program has.

use super::{Builtin, Checker, Constant, Mode, Operand};
use crate::{
    show,
    syntax::{Call, Expr},
    token::Sign,
    types::{Basic, Id, Type},
};

impl Checker {
    fn count_arguments(
        &mut self,
        expr: &Expr,
        call: &Call,
        builtin: Builtin,
    ) -> Result<(), Operand> {
        let (least, most) = match builtin {
            Builtin::Append | Builtin::Max | Builtin::Min => (1, usize::MAX),
            Builtin::Copy | Builtin::Delete => (2, 2),
            Builtin::Make => (1, 3),
            Builtin::Print | Builtin::Println => (0, usize::MAX),
            Builtin::Recover => (0, 0),
            _ => (1, 1),
        };
        let count = call.arguments.len();
        if count < least || count > most {
            let what = if count < least {
                "not enough"
            } else {
                "too many"
            };
            for argument in &call.arguments {
                self.look(argument);
            }
            let shown = show::expression(expr);
            let bound = if count < least { least } else { most };
            let why = format!("{what} arguments for {shown} (expected {bound}, found {count})");
            return Err(self.invalid(expr.pos, format!("invalid operation: {why}")));
        }
        Ok(())
    }

    pub(super) fn builtin(&mut self, expr: &Expr, call: &Call, builtin: Builtin) -> Operand {
        let name = builtin.name();
        if let Err(refused) = self.count_arguments(expr, call, builtin) {
            return refused;
        }
        let nothing = Operand::new(Mode::NoValue, Basic::Invalid.id());
        match builtin {
            Builtin::Make => return self.make(expr, call),
            Builtin::New => {
                let ty = self.ty(&call.arguments[0]);
                return Operand::new(Mode::Value, self.types.id(Type::Pointer(ty)));
            }
            Builtin::Append => return self.append(call),
            Builtin::Recover => return Operand::new(Mode::Value, self.types.any),
            Builtin::Max | Builtin::Min => return self.extreme(call, builtin),
            _ => {}
        }
        let found: Vec<Operand> = call
            .arguments
            .iter()
            .map(|argument| self.value(argument))
            .collect();
        if found.iter().any(|operand| !operand.is_valid()) {
            return Operand::invalid();
        }
        match builtin {
            Builtin::Len | Builtin::Cap => self.length(&call.arguments[0], &found[0], builtin),
            Builtin::Copy => self.copy(call, &found),
            Builtin::Delete => {
                let Type::Map(key, _) = *self.types.under(found[0].ty) else {
                    let shown = self.describe(&call.arguments[0], &found[0]);
                    let why = format!("invalid argument: {shown} is not a map");
                    return self.invalid(call.arguments[0].pos, why);
                };
                let key = Some(key);
                self.assignable(
                    &call.arguments[1],
                    found[1].clone(),
                    key,
                    "argument to delete",
                );
                nothing
            }
            Builtin::Clear | Builtin::Close => {
                let fits = match self.types.under(found[0].ty) {
                    Type::Map(..) | Type::Slice(_) => builtin == Builtin::Clear,
                    Type::Chan([_, sends], _) => *sends && builtin == Builtin::Close,
                    _ => false,
                };
                if !fits {
                    let why = self.unfit_to_end(&call.arguments[0], &found[0], builtin);
                    return self.invalid(call.arguments[0].pos, why);
                }
                nothing
            }
            _ => {
                let any = self.types.any;
                for (argument, value) in call.arguments.iter().zip(found) {
                    self.assignable(argument, value, Some(any), &format!("argument to {name}"));
                }
                nothing
            }
        }
    }

    /// Why something can't be closed or cleared.
    fn unfit_to_end(&self, argument: &Expr, found: &Operand, builtin: Builtin) -> String {
        let shown = self.describe(argument, found);
        match self.types.under(found.ty) {
            _ if builtin == Builtin::Clear => {
                let what = "argument must be (or constrained by) map or slice";
                format!("invalid argument: cannot clear {shown}: {what}")
            }
            Type::Chan(..) => {
                format!("invalid operation: cannot close receive-only channel {shown}")
            }
            _ => format!("invalid operation: cannot close non-channel {shown}"),
        }
    }

    fn length(&mut self, argument: &Expr, found: &Operand, builtin: Builtin) -> Operand {
        let int = Basic::Int;
        if let Some(Constant::Text(text)) = &found.value
            && builtin == Builtin::Len
        {
            return Self::number(int, text.len() as i128);
        }
        let under = self.types.under(self.types.pointed(found.ty).0).clone();
        let fits = match self.types.under(found.ty) {
            Type::Basic(basic) => basic.is_text() && builtin == Builtin::Len,
            Type::Map(..) => builtin == Builtin::Len,
            Type::Slice(_) | Type::Chan(..) => true,
            _ => match under {
                Type::Array(length, _) => return Self::number(int, length.into()),
                _ => false,
            },
        };
        if fits {
            return Operand::new(Mode::Value, int.id());
        }
        let (shown, name) = (self.describe(argument, found), builtin.name());
        let why = format!("invalid argument: {shown} for built-in {name}");
        self.invalid(argument.pos, why)
    }

    fn copy(&mut self, call: &Call, found: &[Operand]) -> Operand {
        let element = |checker: &Self, ty: Id| match checker.types.under(ty) {
            Type::Slice(of) => Some(*of),
            _ => None,
        };
        for (argument, value) in call.arguments.iter().zip(found) {
            let text = self.types.is(value.ty, Basic::is_text);
            if element(self, value.ty).is_none() && !text {
                let shown = self.describe(argument, value);
                let why = format!("invalid copy: argument must be a slice; have {shown}");
                return self.invalid(argument.pos, why);
            }
        }
        if self.types.is_untyped(found[1].ty) {
            self.settle(&call.arguments[1], found[1].clone(), Basic::Text.id());
        }
        Operand::new(Mode::Value, Basic::Int.id())
    }

    fn make(&mut self, expr: &Expr, call: &Call) -> Operand {
        let argument = &call.arguments[0];
        let ty = self.ty(argument);
        let least = match self.types.under(ty) {
            Type::Slice(_) => 2,
            Type::Map(..) | Type::Chan(..) => 1,
            Type::Basic(Basic::Invalid) => return Operand::invalid(),
            _ => {
                let name = self.name_of(ty);
                let why = format!("cannot make {name}: type must be slice, map, or channel");
                return self.invalid(argument.pos, format!("invalid argument: {why}"));
            }
        };
        let count = call.arguments.len();
        if count < least || count > least + 1 {
            let shown = show::expression(expr);
            let most = least + 1;
            let why = format!("{shown} expects {least} or {most} arguments; found {count}");
            return self.invalid(expr.pos, format!("invalid operation: {why}"));
        }
        for size in &call.arguments[1..] {
            self.check_index(size, None);
        }
        Operand::new(Mode::Value, ty)
    }

    fn append(&mut self, call: &Call) -> Operand {
        let first = self.value(&call.arguments[0]);
        if !first.is_valid() {
            return first;
        }
        let Type::Slice(element) = *self.types.under(first.ty) else {
            let shown = self.describe(&call.arguments[0], &first);
            let why = format!("invalid append: argument must be a slice; have {shown}");
            return self.invalid(call.arguments[0].pos, why);
        };
        for argument in &call.arguments[1..] {
            let found = self.value(argument);
            if !found.is_valid() {
                continue;
            }
            let letters = self.types.is(element, |basic| basic == Basic::Uint8);
            if call.spread && letters && self.types.is(found.ty, Basic::is_text) {
                self.settle(argument, found, Basic::Text.id());
                continue;
            }
            let wanted = if call.spread {
                self.types.id(Type::Slice(element))
            } else {
                element
            };
            self.assignable(argument, found, Some(wanted), "argument to append");
        }
        Operand::new(Mode::Value, first.ty)
    }

    fn extreme(&mut self, call: &Call, builtin: Builtin) -> Operand {
        let mut most: Option<(&Expr, Operand)> = None;
        for argument in &call.arguments {
            let found = self.value(argument);
            if !found.is_valid() {
                return found;
            }
            if !self
                .types
                .is(found.ty, |basic| basic.is_numeric() || basic.is_text())
            {
                let shown = self.describe(argument, &found);
                let why = format!("invalid argument: {shown} cannot be ordered");
                return self.invalid(argument.pos, why);
            }
            let Some((other, before)) = most else {
                most = Some((argument, found));
                continue;
            };
            let shown = show::expression(argument);
            if !self.types.identical(before.ty, found.ty) && !self.may_match(&before, &found) {
                let names = [before.ty, found.ty].map(|ty| self.name_of(ty));
                let why = format!(
                    "mismatched types {} (previous argument) and {} (type of {shown})",
                    names[0], names[1]
                );
                return self.invalid(argument.pos, format!("invalid argument: {why}"));
            }
            let sides = (before.clone(), found.clone());
            let less = self.operate((argument, &shown), Sign::Less, (other, argument), sides);
            if !less.is_valid() {
                return less;
            }
            let first = (less.value == Some(Constant::Bool(true))) == (builtin == Builtin::Min);
            let typed = if self.types.is_untyped(before.ty) && self.types.is_untyped(found.ty) {
                // Of constants without a type the widest kind counts.
                before.ty.max(found.ty)
            } else if self.types.is_untyped(before.ty) {
                found.ty
            } else {
                before.ty
            };
            let kept = if first { before } else { found };
            let value = less.value.is_some().then_some(kept.value).flatten();
            let mode = if value.is_some() {
                Mode::Constant
            } else {
                Mode::Value
            };
            let ty = typed;
            most = Some((argument, Operand { mode, ty, value }));
        }
        let Some((_, found)) = most else {
            return Operand::invalid();
        };
        for argument in &call.arguments {
            let known = self.info(argument).clone();
            if self.types.is_untyped(known.ty) && !self.types.is_untyped(found.ty) {
                let mode = Mode::Constant;
                let (ty, value) = (known.ty, known.value);
                self.settle(argument, Operand { mode, ty, value }, found.ty);
            }
        }
        found
    }
}
