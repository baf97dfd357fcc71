//! Expressions: what each is, of which type, with which value.

use super::{Checker, Constant, Mode, Operand, Role, What};
use crate::{
    COMPLEX, MISSING,
    constant::Number,
    show,
    syntax::{Expr, ExprKind},
    token::{Pos, Sign},
    types::{Basic, Id, Type},
};

impl Checker {
    /// One value of an expression.
    pub(super) fn value(&mut self, expr: &Expr) -> Operand {
        let found = self.look(expr);
        self.single(expr, found)
    }

    /// What an expression is, as it stands.
    pub(super) fn look(&mut self, expr: &Expr) -> Operand {
        let number = |basic: Basic, number| Operand::constant(basic.id(), Constant::Number(number));
        let found = match &expr.kind {
            ExprKind::Name(name) => return self.name(expr, name),
            ExprKind::Int(text) => match Number::integer(text) {
                Some(value) => number(Basic::UntypedInt, value),
                None => self.not_a_number(expr.pos, text),
            },
            ExprKind::Float(text) => number(Basic::UntypedFloat, Number::decimal(text)),
            ExprKind::Character(point) => {
                number(Basic::UntypedRune, Number::of(i128::from(*point)))
            }
            ExprKind::Text(text) => {
                Operand::constant(Basic::UntypedText.id(), Constant::Text(text.clone()))
            }
            ExprKind::Function(signature, body) => {
                let ty = self.signature(signature);
                let ty = self.types.id(Type::Func(ty));
                let (outer, results) = (self.function, std::mem::take(&mut self.results));
                let (named, loops) = (self.named_results, std::mem::take(&mut self.loops));
                self.functions += 1;
                self.function = self.functions;
                self.around.insert(self.function, outer);
                self.literals.insert(expr.id, self.function);
                self.parameters_and_body(&signature.parameters, signature, body);
                self.function = outer;
                (self.results, self.named_results, self.loops) = (results, named, loops);
                Operand::new(Mode::Value, ty)
            }
            ExprKind::Composite(ty, elements, end) => {
                let Some(ty) = ty else {
                    return self.invalid(expr.pos, "invalid composite literal type: missing type");
                };
                let ty = self.literal_type(ty);
                self.literal(expr, ty, elements, *end)
            }
            ExprKind::Paren(inside) => self.look(inside),
            ExprKind::Selector(of, name) => return self.selector(expr, of, name),
            ExprKind::Index(..) | ExprKind::Instance(..) => return self.indexed(expr),
            ExprKind::Slice(of, parts) => self.slice(of, parts),
            ExprKind::Assert(of, ty) => self.assertion(expr, of, ty.as_deref()),
            ExprKind::Call(call) => return self.call(expr, call),
            ExprKind::Star(to) => self.star(to),
            ExprKind::Unary(sign, of) => self.unary(expr, *sign, of),
            ExprKind::Binary(sign, sides) => self.binary(expr, *sign, &sides.0, &sides.1),
            _ => {
                let ty = self.ty(expr);
                Operand::new(Mode::Type, ty)
            }
        };
        let role = match found.mode {
            Mode::Type => Role::Type,
            _ => Role::Value,
        };
        self.note(expr, &found, role);
        found
    }

    /// An element, or what has parameters for types with some of them.
    fn indexed(&mut self, expr: &Expr) -> Operand {
        if let Some(ty) = self.type_instance(expr) {
            let found = Operand::new(Mode::Type, ty);
            self.note(expr, &found, Role::Type);
            return found;
        }
        if self.is_open_generic(expr) {
            return Operand::new(Mode::Generic, Basic::Invalid.id());
        }
        if let Some(function) = self.function_instance(expr) {
            return function;
        }
        let found = match &expr.kind {
            ExprKind::Index(of, index, pos) => self.index(*pos, of, index),
            ExprKind::Instance(of, arguments) => {
                let pos = arguments.get(1).map_or(expr.pos, |argument| argument.pos);
                let shown = show::expression(of);
                self.invalid(pos, format!("more than one index for {shown}"))
            }
            _ => Operand::invalid(),
        };
        self.note(expr, &found, Role::Value);
        found
    }

    fn not_a_number(&mut self, pos: Pos, text: &str) -> Operand {
        let octal = text.starts_with('0');
        let wrong = text.find(['8', '9']).filter(|_| octal);
        let Some(place) = wrong else {
            return self.invalid(pos, format!("excessively long constant: {text}"));
        };
        let digit = &text[place..=place];
        let why = format!("invalid digit '{digit}' in octal literal");
        self.invalid(pos + place as Pos, why)
    }

    fn name(&mut self, expr: &Expr, name: &str) -> Operand {
        if name == "_" {
            return self.invalid(expr.pos, "cannot use _ as value");
        }
        if let (Some(iota), "iota") = (self.iota, name) {
            let value = Constant::Number(Number::of(iota));
            let found = Operand::constant(Basic::UntypedInt.id(), value);
            self.note(expr, &found, Role::Value);
            return found;
        }
        let Some(object) = self.find(name) else {
            return self.invalid(expr.pos, format!("undefined: {name}"));
        };
        self.object_value(expr, object)
    }

    /// What an object is where a value is wanted.
    pub(super) fn object_value(&mut self, expr: &Expr, object: usize) -> Operand {
        self.objects[object].used = true;
        let (ty, what) = (self.objects[object].ty, self.objects[object].what.clone());
        let found = match what {
            What::Package(_) | What::Import(_) => {
                let name = show::expression(expr);
                return self.invalid(expr.pos, format!("use of package {name} not in selector"));
            }
            What::Missing => return self.invalid(expr.pos, format!("{COMPLEX} {MISSING}")),
            What::Constant(_) if ty == Basic::Invalid.id() => return Operand::invalid(),
            What::Constant(value) => Operand::constant(ty, value),
            What::Type => Operand::new(Mode::Type, ty),
            What::Generic { .. } => return Operand::new(Mode::Generic, ty),
            What::Variable { function, .. } => {
                let mut within = self.function;
                while within != function {
                    self.set_apart(object);
                    self.captures.entry(within).or_default().insert(object);
                    within = self.around.get(&within).copied().unwrap_or(function);
                }
                Operand::new(Mode::Variable, ty)
            }
            What::Global => {
                self.needs.insert(object);
                Operand::new(Mode::Variable, ty)
            }
            What::Function { .. } => {
                self.needs.insert(object);
                Operand::new(Mode::Value, ty)
            }
            What::Builtin(builtin) => {
                let found = Operand::new(Mode::Builtin, ty);
                self.note(expr, &found, Role::Builtin(builtin));
                return found;
            }
            What::Nil => Operand::new(Mode::Nil, Basic::Nil.id()),
            What::Unread { .. } | What::Reading => return Operand::invalid(),
        };
        if ty == Basic::Invalid.id() {
            return Operand::invalid();
        }
        let role = match found.mode {
            Mode::Type => Role::Type,
            Mode::Constant | Mode::Nil => Role::Value,
            _ => Role::Object(object),
        };
        self.note(expr, &found, role);
        found
    }

    /// The variable that an expression is a part of is pointed at: it lives apart.
    pub(super) fn point_at(&mut self, expr: &Expr) {
        match &expr.kind {
            ExprKind::Name(_) => {
                if let Role::Object(object) = self.info(expr).role {
                    self.set_apart(object);
                }
            }
            ExprKind::Paren(inside) => self.point_at(inside),
            ExprKind::Selector(of, _) => {
                let through = match &self.info(expr).role {
                    Role::Member(member) => member.steps.iter().any(|step| step.through),
                    _ => true,
                };
                if !through {
                    self.point_at(of);
                }
            }
            ExprKind::Index(of, ..)
                if matches!(self.types.under(self.info(of).ty), Type::Array(..)) =>
            {
                self.point_at(of);
            }
            _ => {}
        }
    }

    fn star(&mut self, to: &Expr) -> Operand {
        if let Some(ty) = self.type_or_none(to) {
            self.note(to, &Operand::new(Mode::Type, ty), Role::Type);
            return Operand::new(Mode::Type, self.types.id(Type::Pointer(ty)));
        }
        let pointer = self.value(to);
        if !pointer.is_valid() {
            return pointer;
        }
        if pointer.mode == Mode::Nil {
            return self.invalid(to.pos, "invalid operation: cannot indirect nil");
        }
        match self.types.under(pointer.ty) {
            Type::Pointer(ty) => Operand::new(Mode::Variable, *ty),
            _ => {
                let shown = self.describe(to, &pointer);
                self.invalid(
                    to.pos,
                    format!("invalid operation: cannot indirect {shown}"),
                )
            }
        }
    }

    fn assertion(&mut self, expr: &Expr, of: &Expr, ty: Option<&Expr>) -> Operand {
        let value = self.value(of);
        if !value.is_valid() {
            return value;
        }
        let Some(ty) = ty else {
            let why = "invalid syntax tree: use of .(type) outside type switch";
            return self.invalid(expr.pos, why);
        };
        if !self.types.is_interface(value.ty) {
            let shown = self.describe(of, &value);
            let why = if self.types.is_parameter(value.ty) {
                format!("cannot use type assertion on type parameter value {shown}")
            } else {
                format!("{shown} is not an interface")
            };
            return self.invalid(of.pos, format!("invalid operation: {why}"));
        }
        let ty = self.ty(ty);
        if !self.types.is_interface(ty)
            && let Err(why) = self.implements(ty, value.ty)
        {
            let shown = show::expression(expr);
            return self.invalid(
                of.pos,
                format!("impossible type assertion: {shown}\n\t{why}"),
            );
        }
        Operand::new(Mode::Both, ty)
    }

    /// An index: a whole number, below the length where both are known.
    pub(super) fn check_index(&mut self, index: &Expr, length: Option<u64>) {
        let found = self.value(index);
        if !found.is_valid() {
            return;
        }
        let untyped = self.types.is_untyped(found.ty);
        if untyped {
            let fits = found
                .value
                .as_ref()
                .and_then(|value| self.fits(value, Basic::Int.id()));
            if fits.is_none() && found.value.is_some() {
                let shown = self.describe(index, &found);
                let is_number = matches!(found.value, Some(Constant::Number(_)));
                let why = if is_number {
                    format!("{shown} truncated to int")
                } else {
                    format!("cannot convert {shown} to type int")
                };
                return self.fault(index.pos, why);
            }
        } else if !self.types.is(found.ty, Basic::is_integer) {
            let shown = self.describe(index, &found);
            let why = format!("invalid argument: index {shown} must be integer");
            return self.fault(index.pos, why);
        }
        let value = found.value.as_ref().and_then(Constant::whole);
        if untyped {
            self.settle(index, found, Basic::Int.id());
        }
        let Some(value) = value else {
            return;
        };
        let shown = show::expression(index);
        if value < 0 {
            let why = format!(
                "invalid argument: index {shown} (constant of type int) must not be negative"
            );
            self.fault(index.pos, why);
        } else if let Some(length) = length
            && value >= i128::from(length)
        {
            let why = format!("invalid argument: index {value} out of bounds [0:{length}]");
            self.fault(index.pos, why);
        }
    }

    fn index(&mut self, pos: Pos, of: &Expr, index: &Expr) -> Operand {
        let value = self.value(of);
        if !value.is_valid() {
            return value;
        }
        let (under, through) = match self.types.under(value.ty).clone() {
            Type::Pointer(to) => match self.types.under(to).clone() {
                array @ Type::Array(..) => (array, true),
                _ => (Type::Pointer(to), false),
            },
            under => (under, false),
        };
        match under {
            Type::Basic(basic) if basic.is_text() => {
                let length = match &value.value {
                    Some(Constant::Text(text)) => Some(text.len() as u64),
                    _ => None,
                };
                self.check_index(index, length);
                if value.value.is_some() {
                    self.settle(of, value, Basic::Text.id());
                }
                Operand::new(Mode::Value, self.types.byte)
            }
            Type::Slice(element) => {
                self.check_index(index, None);
                Operand::new(Mode::Variable, element)
            }
            Type::Array(length, element) => {
                self.check_index(index, Some(length));
                let variable = through || value.mode == Mode::Variable;
                let mode = if variable {
                    Mode::Variable
                } else {
                    Mode::Value
                };
                Operand::new(mode, element)
            }
            Type::Map(key, element) => {
                let found = self.look(index);
                self.assignable(index, found, Some(key), "map index");
                Operand::new(Mode::MapElement, element)
            }
            _ => {
                let shown = self.describe(of, &value);
                self.invalid(pos, format!("cannot index {shown}"))
            }
        }
    }

    fn slice(&mut self, of: &Expr, parts: &[Option<Expr>; 3]) -> Operand {
        let value = self.value(of);
        for part in parts.iter().flatten() {
            self.check_index(part, None);
        }
        if !value.is_valid() {
            return value;
        }
        let shown = self.describe(of, &value);
        let slice_of = |checker: &mut Self, element: Id| checker.types.id(Type::Slice(element));
        let ty = match self.types.under(value.ty).clone() {
            Type::Basic(basic) if basic.is_text() => {
                let text = Basic::Text.id();
                let untyped = basic == Basic::UntypedText;
                let ty = if untyped { text } else { value.ty };
                self.settle(of, value, text);
                ty
            }
            Type::Slice(_) => value.ty,
            Type::Array(_, element) if value.mode == Mode::Variable => {
                self.point_at(of);
                slice_of(self, element)
            }
            Type::Pointer(to) => match self.types.under(to).clone() {
                Type::Array(_, element) => slice_of(self, element),
                _ => Basic::Invalid.id(),
            },
            _ => Basic::Invalid.id(),
        };
        if ty == Basic::Invalid.id() {
            return self.invalid(of.pos, format!("cannot slice {shown}"));
        }
        Operand::new(Mode::Value, ty)
    }

    fn unary(&mut self, expr: &Expr, sign: Sign, of: &Expr) -> Operand {
        if sign == Sign::And {
            let inside = unwrapped(of);
            let value = self.value(of);
            if !value.is_valid() {
                return value;
            }
            if value.mode != Mode::Variable && !matches!(inside.kind, ExprKind::Composite(..)) {
                let shown = self.describe(of, &value);
                let why = format!("invalid operation: cannot take address of {shown}");
                return self.invalid(of.pos, why);
            }
            self.point_at(of);
            return Operand::new(Mode::Value, self.types.id(Type::Pointer(value.ty)));
        }
        let value = self.value(of);
        if !value.is_valid() {
            return value;
        }
        if sign == Sign::Arrow {
            return self.receive(of, &value);
        }
        let fits = match sign {
            Sign::Not => Basic::is_bool,
            Sign::Xor => Basic::is_integer,
            _ => Basic::is_numeric,
        };
        if !self.types.is(value.ty, fits) {
            let (shown, sign) = (self.describe(of, &value), sign.text());
            let why = format!("invalid operation: operator {sign} not defined on {shown}");
            return self.invalid(of.pos, why);
        }
        let Some(constant) = &value.value else {
            return Operand::new(Mode::Value, value.ty);
        };
        let basic = self.types.basic(value.ty).unwrap_or(Basic::Invalid);
        let Some(turned) = constant.negate(sign, basic) else {
            return self.too_large(expr.pos);
        };
        self.constant_result(expr, value.ty, turned)
    }

    /// A computed constant, which its type must be able to hold.
    pub(super) fn constant_result(&mut self, expr: &Expr, ty: Id, value: Constant) -> Operand {
        if self.types.is_untyped(ty) {
            return Operand::constant(ty, value);
        }
        if let Some(value) = self.fits(&value, ty) {
            return Operand::constant(ty, value);
        }
        let (shown, name) = (show::expression(expr), self.name_of(ty));
        let why = format!("{shown} (constant {value} of type {name}) overflows {name}");
        self.invalid(expr.pos, why)
    }

    fn receive(&mut self, of: &Expr, value: &Operand) -> Operand {
        let name = self.name_of(value.ty);
        let shown = self.describe(of, value);
        let why = match self.types.under(value.ty) {
            Type::Chan([true, _], element) => return Operand::new(Mode::Both, *element),
            Type::Chan(..) => format!("cannot receive from send-only channel {name} {shown}"),
            _ => format!("cannot receive from non-channel {name} {shown}"),
        };
        self.invalid(of.pos, format!("invalid operation: {why}"))
    }
}

/// An expression without the brackets around it.
pub(super) fn unwrapped(expr: &Expr) -> &Expr {
    match &expr.kind {
        ExprKind::Paren(inside) => unwrapped(inside),
        _ => expr,
    }
}
