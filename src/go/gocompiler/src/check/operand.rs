//! What an expression gave, and where it may go.

#![expect(
    clippy::disallowed_types,
    reason = "a Go program's own values: kept as bits, and changed as IEEE 754 defines"
)]

use super::{Checker, Constant, Role};
use crate::{
    constant::Number,
    scan::Fault,
    show,
    syntax::Expr,
    token::Sign,
    types::{Basic, Id, Type},
};

/// What an expression is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// It was complained of.
    Invalid,
    NoValue,
    Builtin,
    Type,
    Constant,
    /// It has a place that can be pointed at.
    Variable,
    MapElement,
    Value,
    /// A value that says whether there was one, if asked.
    Both,
    Nil,
    /// A function that has no types yet for its parameters.
    Generic,
}

#[derive(Clone, Debug)]
pub(crate) struct Operand {
    pub(crate) mode: Mode,
    pub(crate) ty: Id,
    pub(crate) value: Option<Constant>,
}

impl Operand {
    pub(super) const fn new(mode: Mode, ty: Id) -> Self {
        let value = None;
        Self { mode, ty, value }
    }

    pub(super) const fn invalid() -> Self {
        Self::new(Mode::Invalid, Basic::Invalid.id())
    }

    pub(super) const fn constant(ty: Id, value: Constant) -> Self {
        Self {
            mode: Mode::Constant,
            ty,
            value: Some(value),
        }
    }

    pub(super) fn is_valid(&self) -> bool {
        self.mode != Mode::Invalid
    }
}

/// Why a constant isn't of a type.
enum Unfit {
    No,
    Truncated,
    Overflows,
}

impl Checker {
    /// An operand as messages describe it: `x (variable of type int)`.
    pub(super) fn describe(&self, expr: &Expr, operand: &Operand) -> String {
        let shown = show::expression(expr);
        let mode = match operand.mode {
            Mode::Invalid => "invalid operand",
            Mode::NoValue => "no value",
            Mode::Builtin => "built-in",
            Mode::Type => "type",
            Mode::Constant => "constant",
            Mode::Variable => "variable",
            Mode::MapElement => "map index expression",
            Mode::Value => "value",
            Mode::Both => "comma, ok expression",
            Mode::Nil => return "nil".to_owned(),
            Mode::Generic => "generic function",
        };
        if matches!(
            operand.mode,
            Mode::Invalid | Mode::NoValue | Mode::Builtin | Mode::Type | Mode::Generic
        ) {
            return format!("{shown} ({mode})");
        }
        let value = operand.value.as_ref().map(ToString::to_string);
        let value = value
            .filter(|value| *value != shown)
            .map(|value| format!(" {value}"));
        let value = value.unwrap_or_default();
        let name = self.name_of(operand.ty);
        if self.types.is_untyped(operand.ty) {
            return format!("{shown} ({name} {mode}{value})");
        }
        if let Type::Named(place) = self.types.get(operand.ty)
            && let Some((_, bound)) = &self.types.named[*place].bound
        {
            return format!("{shown} ({mode}{value} of type {name} constrained by {bound})");
        }
        let kind = self.kind_of_name(operand.ty);
        format!("{shown} ({mode}{value} of {kind}type {name})")
    }

    /// What a type with a name is made of, in a word.
    fn kind_of_name(&self, ty: Id) -> String {
        let (Type::Named(_) | Type::Alias("any", _)) = self.types.get(ty) else {
            return String::new();
        };
        let kind = match self.types.under(ty) {
            Type::Basic(_) => return format!("{} ", self.name_of(self.types.under_id(ty))),
            Type::Pointer(_) => "pointer",
            Type::Slice(_) => "slice",
            Type::Array(..) => "array",
            Type::Map(..) => "map",
            Type::Chan(..) => "chan",
            Type::Struct(_) => "struct",
            Type::Func(_) => "func",
            Type::Interface(_) => "interface",
            Type::Constraint(_) | Type::Tuple(_) | Type::Named(_) | Type::Alias(..) => {
                return String::new();
            }
        };
        format!("{kind} ")
    }

    /// Gives a constant a type: its value there.
    fn fit(&self, value: &Constant, ty: Id) -> Result<Constant, Unfit> {
        let Some(basic) = self.types.basic(ty) else {
            return Err(Unfit::No);
        };
        match value {
            Constant::Bool(_) if basic.is_bool() => Ok(value.clone()),
            Constant::Text(_) if basic.is_text() => Ok(value.clone()),
            Constant::Number(number) if basic.is_float() => Ok(match basic {
                // It is rounded to what it can hold.
                Basic::Float64 => Constant::Number(Number::float(number.to_f64())),
                Basic::Float32 => {
                    let rounded = f64::from(number.to_f64() as f32);
                    if rounded.is_infinite() {
                        return Err(Unfit::Overflows);
                    }
                    Constant::Number(Number::float(rounded))
                }
                _ => value.clone(),
            }),
            Constant::Number(number) if basic.is_integer() => {
                let whole = number.whole().ok_or(Unfit::Truncated)?;
                if let Some((bits, signed)) = basic.integer() {
                    let (least, most) = if signed {
                        (-(1_i128 << (bits - 1)), (1_i128 << (bits - 1)) - 1)
                    } else {
                        (0, (1_i128 << bits) - 1)
                    };
                    if whole < least || whole > most {
                        return Err(Unfit::Overflows);
                    }
                }
                Ok(Constant::Number(Number::of(whole)))
            }
            _ => Err(Unfit::No),
        }
    }

    /// Whether a constant's value is one of a type, which it then has.
    pub(super) fn fits(&self, value: &Constant, ty: Id) -> Option<Constant> {
        self.fit(value, ty).ok()
    }

    /// The type of a value where nothing else says which.
    pub(super) fn own_type(&self, ty: Id) -> Id {
        match self.types.get(ty) {
            Type::Basic(Basic::UntypedRune) => self.types.rune,
            Type::Basic(basic) => basic.settled().id(),
            _ => ty,
        }
    }

    /// Why a constant without a type is no number of another one's.
    pub(super) fn unfit(&self, expr: &Expr, ty: Id) -> Option<Fault> {
        let info = self.info(expr);
        let value = info
            .value
            .clone()
            .filter(|_| self.types.is_untyped(info.ty))?;
        let why = match (&value, self.fit(&value, ty)) {
            (Constant::Number(_), Err(Unfit::Truncated)) => "truncated to",
            (Constant::Number(_), Err(Unfit::Overflows)) => "overflows",
            _ => return None,
        };
        let shown = self.describe(expr, &Operand::constant(info.ty, value));
        let name = self.name_of(self.types.under_id(ty));
        Some((expr.pos, format!("{shown} {why} {name}")))
    }

    /// Gives an operand without a type the one that it needs here.
    pub(super) fn settle(&mut self, expr: &Expr, operand: Operand, ty: Id) -> Operand {
        self.settled(expr, operand, ty)
            .unwrap_or_else(|_| Operand::invalid())
    }

    fn settled(&mut self, expr: &Expr, mut operand: Operand, ty: Id) -> Result<Operand, Unfit> {
        if !self.types.is_untyped(operand.ty) || operand.mode == Mode::Nil {
            return Ok(operand);
        }
        let target = if self.types.is_interface(ty) {
            self.own_type(operand.ty)
        } else {
            ty
        };
        if let Some(value) = &operand.value {
            operand.value = Some(self.fit(value, target)?);
        } else {
            let is = |test: fn(Basic) -> bool| {
                self.types.is(operand.ty, test) && self.types.is(target, test)
            };
            if !is(Basic::is_bool) && !is(Basic::is_numeric) && !is(Basic::is_text) {
                return Err(Unfit::No);
            }
        }
        operand.ty = target;
        self.retype(expr, &operand);
        Ok(operand)
    }

    /// Notes the type that an expression got from where it stands.
    fn retype(&mut self, expr: &Expr, operand: &Operand) {
        let info = &mut self.infos[expr.id as usize];
        info.ty = operand.ty;
        info.value.clone_from(&operand.value);
        use crate::syntax::ExprKind;
        // What isn't constant gets it down to where its values come from.
        if operand.value.is_none() {
            match &expr.kind {
                ExprKind::Paren(inside) => self.retype(inside, operand),
                ExprKind::Unary(_, of) => self.retype_untyped(of, operand),
                ExprKind::Binary(Sign::ShiftLeft | Sign::ShiftRight, sides) => {
                    self.retype_shifted(&sides.0, operand);
                }
                ExprKind::Binary(sign, sides) if !sign.compares() => {
                    self.retype_untyped(&sides.0, operand);
                    self.retype_untyped(&sides.1, operand);
                }
                _ => {}
            }
        }
    }

    fn retype_untyped(&mut self, expr: &Expr, operand: &Operand) {
        let info = self.info(expr);
        if self.types.is_untyped(info.ty) && info.value.is_none() {
            self.retype(expr, operand);
        }
    }

    /// What is shifted by no constant has the type of the whole, which has to be an integer.
    fn retype_shifted(&mut self, expr: &Expr, operand: &Operand) {
        let info = self.info(expr);
        if !self.types.is_untyped(info.ty) {
            return;
        }
        if info.value.is_none() {
            return self.retype(expr, operand);
        }
        if !self.types.is(operand.ty, Basic::is_integer) {
            let (shown, name) = (show::expression(expr), self.name_of(operand.ty));
            let why = format!("shifted operand {shown} (type {name}) must be integer");
            return self.fault(expr.pos, format!("invalid operation: {why}"));
        }
        self.infos[expr.id as usize].ty = operand.ty;
    }

    /// Takes a value to where a type is wanted; without one, as it is.
    pub(super) fn assignable(
        &mut self,
        expr: &Expr,
        operand: Operand,
        ty: Option<Id>,
        context: &str,
    ) -> Operand {
        let operand = match ty {
            Some(ty) if operand.mode == Mode::Generic => self.fitted(expr, ty),
            _ => self.single(expr, operand),
        };
        if !operand.is_valid() || ty == Some(Basic::Invalid.id()) {
            return Operand::invalid();
        }
        let Some(ty) = ty else {
            if operand.mode == Mode::Nil {
                return self.invalid(expr.pos, format!("use of untyped nil in {context}"));
            }
            let settled = self.own_type(operand.ty);
            return self.assignable(expr, operand, Some(settled), context);
        };
        let before = operand.clone();
        if operand.mode == Mode::Nil {
            if self.types.has_nil(ty) {
                let nil = Operand::new(Mode::Value, ty);
                self.note(expr, &nil, Role::Value);
                return nil;
            }
            let name = self.name_of(ty);
            let why = format!("cannot use nil as {name} value in {context}");
            return self.invalid(expr.pos, why);
        }
        let operand = match self.settled(expr, operand, ty) {
            Ok(operand) => operand,
            Err(unfit) => {
                let why = match unfit {
                    Unfit::No => "",
                    Unfit::Truncated => " (truncated)",
                    Unfit::Overflows => " (overflows)",
                };
                let (shown, own) = (self.describe(expr, &before), self.own_type(before.ty));
                let name = self.name_of(if self.types.is_interface(ty) { own } else { ty });
                let why = format!("cannot use {shown} as {name} value in {context}{why}");
                return self.invalid(expr.pos, why);
            }
        };
        match self.goes(operand.ty, ty) {
            Ok(()) => operand,
            Err(why) => {
                let told = self.describe(expr, &operand);
                let name = self.name_of(ty);
                let told = format!("cannot use {told} as {name} value in {context}{why}");
                self.invalid(expr.pos, told)
            }
        }
    }

    /// Whether a value of one type can be put where another is wanted; else why not.
    pub(super) fn goes(&mut self, from: Id, to: Id) -> Result<(), String> {
        if self.types.identical(from, to) {
            return Ok(());
        }
        let has_name = |ty: Id| matches!(self.types.get(ty), Type::Named(_) | Type::Basic(_));
        let (under_from, under_to) = (self.types.under_id(from), self.types.under_id(to));
        if self.types.is_interface(to) {
            return self.implements(from, to).map_err(|why| format!(": {why}"));
        }
        if self.types.identical(under_from, under_to) && !(has_name(from) && has_name(to)) {
            return Ok(());
        }
        if let (Type::Chan([true, true], one), Type::Chan(_, two)) =
            (self.types.get(under_from), self.types.get(under_to))
            && self.types.identical(*one, *two)
        {
            return Ok(());
        }
        if self.types.is_interface(from) && self.implements(to, from).is_ok() {
            return Err(": need type assertion".to_owned());
        }
        Err(String::new())
    }

    /// One value: several, or none, are complained of.
    pub(super) fn single(&mut self, expr: &Expr, operand: Operand) -> Operand {
        match operand.mode {
            Mode::NoValue => {
                let shown = show::expression(expr);
                self.invalid(expr.pos, format!("{shown} (no value) used as value"))
            }
            Mode::Type => {
                let shown = show::expression(expr);
                self.invalid(expr.pos, format!("{shown} (type) is not an expression"))
            }
            Mode::Builtin => {
                let shown = show::expression(expr);
                self.invalid(expr.pos, format!("{shown} (built-in) must be called"))
            }
            Mode::Generic => match self.generic_of(expr) {
                Some((generic, written)) => self.not_inferred(expr, generic, written.len()),
                None => Operand::invalid(),
            },
            _ => {
                if let Type::Tuple(all) = self.types.get(operand.ty) {
                    let all = self.types.show_list(&all.clone(), self.place.package);
                    let shown = show::expression(expr);
                    let why = format!(
                        "multiple-value {shown} (value of type {all}) in single-value context"
                    );
                    return self.invalid(expr.pos, why);
                }
                operand
            }
        }
    }
}
