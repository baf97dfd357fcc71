//! Operators between two values.

use super::{Checker, Constant, Mode, Operand};
use crate::{
    MISSING, show,
    syntax::{Expr, ExprKind},
    token::{Pos, Sign},
    types::{Basic, Id, Type},
};

impl Checker {
    pub(super) fn binary(&mut self, expr: &Expr, sign: Sign, left: &Expr, right: &Expr) -> Operand {
        let values = (self.value(left), self.value(right));
        let shown = show::expression(expr);
        self.operate((expr, &shown), sign, (left, right), values)
    }

    /// One operator between two values that were looked at; `shown` is how messages name it.
    pub(super) fn operate(
        &mut self,
        (expr, shown): (&Expr, &str),
        sign: Sign,
        (left, right): (&Expr, &Expr),
        (one, two): (Operand, Operand),
    ) -> Operand {
        if !one.is_valid() || !two.is_valid() {
            return Operand::invalid();
        }
        if matches!(sign, Sign::ShiftLeft | Sign::ShiftRight) {
            return self.shift(expr, sign, (left, right), (one, two));
        }
        let (mut one, mut two) = (one, two);
        if self.may_match(&one, &two) {
            let (from, to) = (one.ty, two.ty);
            (one, two) = self.matched((left, one), (right, two));
            if !one.is_valid() || !two.is_valid() {
                if let Some((pos, why)) = self.unfit(left, to).or_else(|| self.unfit(right, from)) {
                    return self.invalid(pos, why);
                }
                let names = [from, to].map(|ty| self.name_of(ty));
                let why = format!(
                    "invalid operation: {shown} (mismatched types {} and {})",
                    names[0], names[1]
                );
                return self.invalid(left.pos, why);
            }
        }
        if sign.compares() {
            return self.comparison(shown, sign, (left, right), (one, two));
        }
        if !self.types.identical(one.ty, two.ty) {
            let names = [one.ty, two.ty].map(|ty| self.name_of(ty));
            let why = format!(
                "invalid operation: {shown} (mismatched types {} and {})",
                names[0], names[1]
            );
            return self.invalid(left.pos, why);
        }
        let fits = |basic: Basic| match sign {
            Sign::Add => basic.is_numeric() || basic.is_text(),
            Sign::Subtract | Sign::Multiply | Sign::Divide => basic.is_numeric(),
            Sign::Both | Sign::Either => basic.is_bool(),
            _ => basic.is_integer(),
        };
        if !self.types.is(one.ty, fits) {
            let (shown, sign) = (self.describe(left, &one), sign.text());
            let why = format!("invalid operation: operator {sign} not defined on {shown}");
            return self.invalid(left.pos, why);
        }
        let divides = matches!(sign, Sign::Divide | Sign::Remainder);
        let zero = two.value.as_ref().and_then(Constant::whole) == Some(0);
        if divides && zero && (self.types.is(one.ty, Basic::is_integer) || one.value.is_some()) {
            return self.invalid(right.pos, "invalid operation: division by zero");
        }
        let (Some(first), Some(second)) = (&one.value, &two.value) else {
            return Operand::new(Mode::Value, one.ty);
        };
        let basic = self.types.basic(one.ty).unwrap_or(Basic::Invalid);
        match first.operate(sign, second, basic) {
            Some(value) => self.constant_result(expr, one.ty, value),
            None => self.too_large(left.pos),
        }
    }

    /// Go's constants have room for 512 bits.
    pub(super) fn too_large(&mut self, pos: Pos) -> Operand {
        self.invalid(pos, format!("a constant beyond 127 bits is {MISSING}"))
    }

    /// Whether one of two values may get its type from the other.
    pub(super) fn may_match(&self, one: &Operand, two: &Operand) -> bool {
        let untyped = |operand: &Operand| self.types.is_untyped(operand.ty);
        let both =
            |test: fn(Basic) -> bool| self.types.is(one.ty, test) == self.types.is(two.ty, test);
        let pointer = |operand: &Operand| matches!(self.types.under(operand.ty), Type::Pointer(_));
        if !untyped(one) && !untyped(two) {
            return false;
        }
        if self.types.is_interface(one.ty) || self.types.is_interface(two.ty) {
            return true;
        }
        if !both(Basic::is_bool) || !both(Basic::is_text) {
            return false;
        }
        if one.mode == Mode::Nil {
            return self.types.has_nil(two.ty);
        }
        if two.mode == Mode::Nil {
            return self.types.has_nil(one.ty);
        }
        !pointer(one) && !pointer(two)
    }

    /// Two values of one type, where one had none yet; of two without, the wider one counts.
    fn matched(
        &mut self,
        (left, one): (&Expr, Operand),
        (right, two): (&Expr, Operand),
    ) -> (Operand, Operand) {
        let nil = |ty| Operand::new(Mode::Value, ty);
        if one.mode == Mode::Nil || two.mode == Mode::Nil {
            let ty = if one.mode == Mode::Nil {
                two.ty
            } else {
                one.ty
            };
            let own = |operand: Operand| {
                if operand.mode == Mode::Nil {
                    nil(ty)
                } else {
                    operand
                }
            };
            if one.mode == two.mode {
                return (one, two);
            }
            return (own(one), own(two));
        }
        if self.types.is_untyped(one.ty) && self.types.is_untyped(two.ty) {
            let ty = one.ty.max(two.ty);
            let numbers = self.types.is(one.ty, Basic::is_numeric);
            if !numbers && one.ty != two.ty {
                return (Operand::invalid(), two);
            }
            return (Operand { ty, ..one }, Operand { ty, ..two });
        }
        if self.types.is_untyped(one.ty) {
            let ty = two.ty;
            return (self.settle(left, one, ty), two);
        }
        let ty = one.ty;
        let two = self.settle(right, two, ty);
        (one, two)
    }

    fn comparison(
        &mut self,
        shown: &str,
        sign: Sign,
        (left, right): (&Expr, &Expr),
        (one, two): (Operand, Operand),
    ) -> Operand {
        let goes = self.goes(one.ty, two.ty).is_ok() || self.goes(two.ty, one.ty).is_ok();
        let nils = one.mode == Mode::Nil && two.mode == Mode::Nil;
        if !goes && !nils {
            let names = [one.ty, two.ty].map(|ty| self.name_of(ty));
            let why = format!(
                "invalid operation: {shown} (mismatched types {} and {})",
                names[0], names[1]
            );
            return self.invalid(right.pos, why);
        }
        let is_nil = |expr: &Expr, checker: &Self| {
            let expr = &super::expression::unwrapped(expr).kind;
            matches!(expr, ExprKind::Name(name) if name == "nil") && checker.find_quietly("nil")
        };
        let with_nil = is_nil(left, self) || is_nil(right, self);
        if nils {
            let why = format!(
                "invalid operation: {shown} (operator {} not defined on nil)",
                sign.text()
            );
            return self.invalid(left.pos, why);
        }
        if !with_nil && let Err(why) = self.is_compared(one.ty, sign) {
            return self.invalid(left.pos, format!("invalid operation: {shown} ({why})"));
        }
        if let (Some(first), Some(second)) = (&one.value, &two.value) {
            let value = first.operate(sign, second, Basic::Bool);
            let value = value.unwrap_or(Constant::Bool(false));
            return Operand::constant(Basic::UntypedBool.id(), value);
        }
        // What has no type yet has its own now.
        for (expr, operand) in [(left, one), (right, two)] {
            if self.types.is_untyped(operand.ty) && operand.mode != Mode::Nil {
                let ty = self.own_type(operand.ty);
                self.settle(expr, operand, ty);
            }
        }
        Operand::new(Mode::Value, Basic::UntypedBool.id())
    }

    /// Whether values of a type can be compared so; else why not.
    fn is_compared(&self, ty: Id, sign: Sign) -> Result<(), String> {
        let (name, is_parameter) = (self.name_of(ty), self.types.is_parameter(ty));
        if !matches!(sign, Sign::Equal | Sign::Unequal) {
            let ordered = |basic: Basic| basic.is_numeric() || basic.is_text();
            if self.types.is(ty, ordered) {
                return Ok(());
            }
            let sign = sign.text();
            return Err(if is_parameter {
                format!("type parameter {name} cannot use operator {sign}")
            } else {
                format!("operator {sign} not defined on {}", self.kind_word(ty))
            });
        }
        self.types
            .compares(ty)
            .map_err(|kind| match self.types.under(ty) {
                _ if is_parameter => "incomparable types in type set".to_owned(),
                Type::Struct(_) | Type::Array(..) => format!("{name} cannot be compared"),
                _ => format!("{kind} can only be compared to nil"),
            })
    }

    /// Whether a name of the universe means what it says there.
    fn find_quietly(&self, name: &str) -> bool {
        !self.scopes.iter().any(|scope| scope.contains_key(name))
    }

    fn kind_word(&self, ty: Id) -> &'static str {
        match self.types.under(ty) {
            Type::Pointer(_) => "pointer",
            Type::Slice(_) => "slice",
            Type::Map(..) => "map",
            Type::Chan(..) => "chan",
            Type::Struct(_) => "struct",
            Type::Func(_) => "func",
            Type::Interface(_) => "interface",
            Type::Array(..) => "array",
            _ => "bool",
        }
    }

    fn shift(
        &mut self,
        expr: &Expr,
        sign: Sign,
        (left, right): (&Expr, &Expr),
        (one, two): (Operand, Operand),
    ) -> Operand {
        let one = match &one.value {
            // A number that is whole will do.
            Some(value) if self.types.is_untyped(one.ty) && value.whole().is_some() => Operand {
                ty: Basic::UntypedInt.id(),
                ..one
            },
            _ => one,
        };
        if !self.types.is(one.ty, Basic::is_integer) {
            let shown = self.describe(left, &one);
            let why = format!("invalid operation: shifted operand {shown} must be integer");
            return self.invalid(left.pos, why);
        }
        let by = two.value.as_ref().and_then(Constant::whole);
        if !self.types.is(two.ty, Basic::is_integer) && by.is_none() {
            if let Some((pos, why)) = self.unfit(right, Basic::Uint.id()) {
                return self.invalid(pos, why);
            }
            let shown = self.describe(right, &two);
            let why = format!("invalid operation: shift count {shown} must be integer");
            return self.invalid(right.pos, why);
        }
        if by.is_some_and(|by| by < 0) {
            let shown = self.describe(right, &two);
            let why = format!("invalid operation: negative shift count {shown}");
            return self.invalid(right.pos, why);
        }
        if self.types.is_untyped(two.ty) {
            self.settle(right, two.clone(), Basic::Uint.id());
        }
        if let (Some(first), Some(second)) = (&one.value, &two.value) {
            return match first.operate(sign, second, Basic::UntypedInt) {
                Some(value) => self.constant_result(expr, one.ty, value),
                None => self.too_large(left.pos),
            };
        }
        // Without a type it gets the one that is wanted where the whole stands.
        Operand::new(Mode::Value, one.ty)
    }
}
