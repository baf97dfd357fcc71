//! Which types a call's arguments are: those that it doesn't write are found from its values.

use super::{Checker, Mode, Operand, Role, at, expression::unwrapped};
use crate::{
    show,
    syntax::{Call, Expr, ExprKind},
    token::Pos,
    types::{Basic, Constraint, Field, Id, Signature, Type},
};

/// Parameters for types, each with what was found for it.
struct Found {
    own: Vec<Id>,
    types: Vec<Option<Id>>,
    /// So many of the first ones are written in the program.
    written: usize,
}

impl Found {
    fn new(own: Vec<Id>, written: &[Id]) -> Self {
        let types = (0..own.len()).map(|place| written.get(place).copied());
        Self {
            types: types.collect(),
            written: written.len(),
            own,
        }
    }

    fn place(&self, ty: Id) -> Option<usize> {
        self.own.iter().position(|own| *own == ty)
    }

    fn missing(&self) -> Option<usize> {
        self.types.iter().position(Option::is_none)
    }
}

/// `A, B, and C`.
fn listed(names: &[String]) -> String {
    match names {
        [] => String::new(),
        [one] => one.clone(),
        [one, two] => format!("{one} and {two}"),
        [first @ .., last] => format!("{}, and {last}", first.join(", ")),
    }
}

impl Checker {
    /// The function that a call with these values means, where it names one that has parameters
    /// for types.
    pub(super) fn inferred(
        &mut self,
        expr: &Expr,
        call: &Call,
        given: &[(usize, Operand)],
    ) -> Option<Signature> {
        let (generic, written) = self.generic_of(&call.function)?;
        let (own, types) = self.own(generic);
        let signature = self.signature_of(self.objects[own].ty)?;
        if !self.counts(expr, call, &signature, given) {
            return None;
        }
        let function = unwrapped(&call.function);
        let arguments: Vec<Id> = written.iter().map(|argument| self.ty(argument)).collect();
        let mut found = Found::new(types, &arguments);
        let valid = given.iter().all(|argument| argument.1.is_valid());
        let name = show::expression(&call.function);
        if !valid || !self.find_types((call, &name), &signature, given, &mut found) {
            return None;
        }
        if let Some(place) = found.missing() {
            let why = self.cannot_infer(generic, place);
            self.fault(call.start, format!("in call to {name}, {why}"));
            return None;
        }
        let arguments: Vec<Id> = found.types.iter().flatten().copied().collect();
        let places = written.iter().map(|argument| argument.pos);
        let places: Vec<Pos> = places.chain([call.start]).collect();
        let object = self.instance(generic, &arguments, &places)?;
        self.object_value(function, object);
        self.signature_of(self.objects[object].ty)
    }

    /// Says that a parameter for types has none; where it stands, if that is the visitor's text.
    fn cannot_infer(&self, generic: usize, place: usize) -> String {
        let (parameters, ..) = self.parameters_of(generic);
        let name = parameters.get(place).and_then(|field| field.name.as_ref());
        let text = name.map_or("", |name| &name.text);
        let own = self.packages[self.objects[generic].package].path == "main";
        match name.filter(|_| own) {
            Some(name) => format!("cannot infer {text} (declared at {})", at(name.pos)),
            None => format!("cannot infer {text}"),
        }
    }

    /// A function where its types are neither written nor found.
    pub(super) fn not_inferred(&mut self, expr: &Expr, generic: usize, written: usize) -> Operand {
        if let ExprKind::Index(_, _, bracket) = unwrapped(expr).kind {
            let why = self.cannot_infer(generic, written);
            return self.invalid(bracket, why);
        }
        let name = show::expression(expr);
        let why = format!("cannot use generic function {name} without instantiation");
        self.invalid(expr.pos, why)
    }

    /// The parameter that a call's value goes to.
    fn wanted(&self, signature: &Signature, spread: bool, nth: usize) -> Option<Id> {
        let last = signature.parameters.len().checked_sub(1)?;
        if !signature.variadic || spread || nth < last {
            return signature.parameters.get(nth).copied();
        }
        match self.types.get(signature.parameters[last]) {
            Type::Slice(of) => Some(*of),
            _ => None,
        }
    }

    /// Finds what can be found; false if two values disagree.
    fn find_types(
        &mut self,
        (call, name): (&Call, &str),
        signature: &Signature,
        given: &[(usize, Operand)],
        found: &mut Found,
    ) -> bool {
        let mut untyped: Vec<(usize, Id, Pos)> = Vec::new();
        for (nth, (place, operand)) in given.iter().enumerate() {
            let Some(wanted) = self.wanted(signature, call.spread, nth) else {
                continue;
            };
            let argument = &call.arguments[*place];
            if matches!(operand.mode, Mode::Generic | Mode::Nil) {
                continue;
            }
            if self.types.is_untyped(operand.ty) {
                let place = found.place(wanted);
                untyped.extend(place.map(|place| (place, operand.ty, argument.pos)));
            } else if !self.unify(wanted, operand.ty, false, found) {
                let why = self.disagrees(argument, operand.ty, wanted, found);
                self.fault(argument.pos, format!("in call to {name}, {why}"));
                return false;
            }
        }
        if let Err(why) = self.use_bounds(found) {
            self.fault(call.function.pos, format!("in call to {name}, {why}"));
            return false;
        }
        for (place, ty, pos) in untyped {
            let widest = found.types[place].unwrap_or(ty);
            if !self.types.is_untyped(widest) {
                continue;
            }
            let numbers = [widest, ty].map(|ty| self.types.is(ty, Basic::is_numeric));
            if widest != ty && numbers != [true, true] {
                let names = [widest, ty, found.own[place]].map(|ty| self.name_of(ty));
                let [one, two, own] = names;
                let why = format!("mismatched types {one} and {two} (cannot infer {own})");
                self.fault(pos, format!("in call to {name}, {why}"));
                return false;
            }
            found.types[place] = Some(widest.max(ty));
        }
        for ty in found.types.iter_mut().flatten() {
            *ty = self.own_type(*ty);
        }
        // What doesn't fit is seen once all are known.
        drop(self.use_bounds(found));
        true
    }

    /// Why a value doesn't go with those before it.
    fn disagrees(&mut self, argument: &Expr, ty: Id, wanted: Id, found: &Found) -> String {
        let value = show::expression(argument);
        let (is, name) = (self.name_of(ty), self.name_of(wanted));
        if found.types.iter().all(Option::is_none) {
            let all: Vec<String> = found.own.iter().map(|own| self.name_of(*own)).collect();
            let all = listed(&all);
            return format!("type {is} of {value} does not match {name} (cannot infer {all})");
        }
        // What isn't known stands for itself.
        let types = found.own.iter().zip(&found.types);
        let known = Found {
            types: types.map(|(own, ty)| ty.or(Some(*own))).collect(),
            own: found.own.clone(),
            written: 0,
        };
        match self.filled(wanted, &known) {
            Some(filled) if filled != wanted => {
                let filled = self.name_of(filled);
                format!("type {is} of {value} does not match inferred type {filled} for {name}")
            }
            _ => format!("type {is} of {value} does not match {name}"),
        }
    }

    /// Parameters that are made of others, as in `S ~[]E`, tell of them, and the other way round.
    fn use_bounds(&mut self, found: &mut Found) -> Result<(), String> {
        loop {
            let known = found.types.iter().flatten().count();
            for place in 0..found.own.len() {
                let Type::Named(own) = *self.types.get(found.own[place]) else {
                    continue;
                };
                let Some((bound, written)) = self.types.named[own].bound.clone() else {
                    continue;
                };
                let (methods, core) = match self.types.under(bound).clone() {
                    Type::Constraint(Constraint { methods, terms, .. }) => {
                        let only = terms.filter(|terms| terms.len() == 1);
                        (methods, only.map(|terms| terms[0]))
                    }
                    Type::Interface(methods) => (methods, None),
                    _ => continue,
                };
                let Some(ty) = found.types[place] else {
                    if let Some((false, core)) = core {
                        found.types[place] = self.filled(core, found);
                    }
                    continue;
                };
                if let Some((_, core)) = core
                    && !self.unify(core, self.types.under_id(ty), false, found)
                {
                    let (own, ty) = (self.name_of(found.own[place]), self.name_of(ty));
                    return Err(format!("{own} (type {ty}) does not satisfy {written}"));
                }
                for (name, signature) in methods {
                    if let Some(member) = self.member(ty, &name) {
                        self.unify(signature, member.ty, true, found);
                    }
                }
            }
            if known == found.types.iter().flatten().count() {
                return Ok(());
            }
        }
    }

    /// A type with what was found in the place of its parameters; none if one is missing.
    fn filled(&mut self, ty: Id, found: &Found) -> Option<Id> {
        if let Some(place) = found.place(ty) {
            return found.types[place];
        }
        let filled = match self.types.get(ty).clone() {
            Type::Pointer(of) => Type::Pointer(self.filled(of, found)?),
            Type::Slice(of) => Type::Slice(self.filled(of, found)?),
            Type::Array(length, of) => Type::Array(length, self.filled(of, found)?),
            Type::Map(key, of) => Type::Map(self.filled(key, found)?, self.filled(of, found)?),
            Type::Chan(ways, of) => Type::Chan(ways, self.filled(of, found)?),
            Type::Func(mut signature) => {
                for ty in signature
                    .parameters
                    .iter_mut()
                    .chain(&mut signature.results)
                {
                    *ty = self.filled(*ty, found)?;
                }
                Type::Func(signature)
            }
            Type::Named(place) => {
                let Some((generic, arguments)) = self.types.named[place].made.clone() else {
                    return Some(ty);
                };
                let all = arguments.iter().map(|ty| self.filled(*ty, found));
                let all: Vec<Id> = all.collect::<Option<_>>()?;
                let object = self.instance(generic, &all, &[0])?;
                return Some(self.objects[object].ty);
            }
            _ => return Some(ty),
        };
        Some(self.types.id(filled))
    }

    /// Makes a pattern fit a type; false if it can't. Unless it must do so exactly, a type with a
    /// name fits what it is made of.
    fn unify(&mut self, pattern: Id, ty: Id, exact: bool, found: &mut Found) -> bool {
        if let Some(place) = found.place(pattern) {
            return self.agrees(place, ty, exact, found);
        }
        let has_name = |ty: Id| matches!(self.types.get(ty), Type::Named(_));
        let (mut one, mut two) = (pattern, ty);
        if !exact && has_name(one) != has_name(two) && !self.types.is_interface(one) {
            (one, two) = (self.types.under_id(one), self.types.under_id(two));
        }
        match (self.types.get(one).clone(), self.types.get(two).clone()) {
            (Type::Named(one), Type::Named(two)) if self.is_same_generic(one, two) => {
                let made = [one, two].map(|place| self.types.named[place].made.clone());
                let [one, two] = made.map(|made| made.map_or_else(Vec::new, |made| made.1));
                self.unify_all(&one, &two, found)
            }
            (Type::Pointer(one), Type::Pointer(two)) | (Type::Slice(one), Type::Slice(two)) => {
                self.unify(one, two, true, found)
            }
            (Type::Array(long, one), Type::Array(length, two)) if long == length => {
                self.unify(one, two, true, found)
            }
            (Type::Chan(ways, one), Type::Chan(others, two)) => {
                (!exact || ways == others) && self.unify(one, two, true, found)
            }
            (Type::Map(key, one), Type::Map(other, two)) => {
                self.unify_all(&[key, one], &[other, two], found)
            }
            (Type::Struct(one), Type::Struct(two)) => {
                let types = |fields: &[Field]| fields.iter().map(|field| field.ty).collect();
                let [ones, twos]: [Vec<Id>; 2] = [types(&one), types(&two)];
                one.iter()
                    .map(|field| &field.name)
                    .eq(two.iter().map(|field| &field.name))
                    && self.unify_all(&ones, &twos, found)
            }
            (Type::Func(one), Type::Func(two)) if one.variadic == two.variadic => {
                self.unify_all(&one.parameters, &two.parameters, found)
                    && self.unify_all(&one.results, &two.results, found)
            }
            _ => {
                self.types.identical(pattern, ty)
                    || !exact && self.unify_methods(pattern, ty, found)
            }
        }
    }

    fn is_same_generic(&self, one: usize, two: usize) -> bool {
        let [one, two] = [one, two].map(|place| self.types.named[place].made.as_ref());
        one.zip(two).is_some_and(|(one, two)| one.0 == two.0)
    }

    fn unify_all(&mut self, patterns: &[Id], types: &[Id], found: &mut Found) -> bool {
        let mut pairs = patterns.iter().zip(types);
        patterns.len() == types.len() && pairs.all(|(one, two)| self.unify(*one, *two, true, found))
    }

    /// What fits an interface has its methods.
    fn unify_methods(&mut self, pattern: Id, ty: Id, found: &mut Found) -> bool {
        let Type::Interface(methods) = self.types.under(pattern).clone() else {
            return self.types.is_interface(ty);
        };
        methods.into_iter().all(|(name, signature)| {
            let member = self.member(ty, &name);
            member.is_some_and(|member| self.unify(signature, member.ty, true, found))
        })
    }

    /// Whether a type goes with what is known of a parameter; a name is kept.
    fn agrees(&mut self, place: usize, ty: Id, exact: bool, found: &mut Found) -> bool {
        if place < found.written {
            // Whether the value can be given is seen once the function is known.
            return true;
        }
        let Some(known) = found.types[place] else {
            found.types[place] = Some(ty);
            return true;
        };
        if exact || self.types.identical(known, ty) {
            return self.types.identical(known, ty);
        }
        let interfaces = [known, ty].map(|ty| self.types.is_interface(ty));
        let names = [known, ty].map(|ty| matches!(self.types.get(ty), Type::Named(_)));
        let unders = [known, ty].map(|ty| self.types.under_id(ty));
        if interfaces[0] != interfaces[1] || names == [true, true] {
            return false;
        }
        let same = match [self.types.get(unders[0]), self.types.get(unders[1])] {
            [Type::Chan(_, one), Type::Chan(_, two)] => self.types.identical(*one, *two),
            _ => self.types.identical(unders[0], unders[1]),
        };
        let directed = matches!(self.types.get(ty), Type::Chan(ways, _) if *ways != [true, true]);
        if same && !names[0] && (names[1] || directed) {
            found.types[place] = Some(ty);
        }
        same
    }

    /// A function with parameters for types where one of a known type is wanted.
    pub(super) fn fitted(&mut self, expr: &Expr, ty: Id) -> Operand {
        let Some((generic, written)) = self.generic_of(expr) else {
            return Operand::invalid();
        };
        let (own, types) = self.own(generic);
        let written: Vec<Id> = written.iter().map(|argument| self.ty(argument)).collect();
        let mut found = Found::new(types, &written);
        let pattern = self.objects[own].ty;
        let fits = matches!(self.types.under(ty), Type::Func(_))
            && self.unify(pattern, ty, false, &mut found)
            && self.use_bounds(&mut found).is_ok();
        if !fits || found.missing().is_some() {
            return self.not_inferred(expr, generic, written.len());
        }
        let arguments: Vec<Id> = found.types.iter().flatten().copied().collect();
        let Some(object) = self.instance(generic, &arguments, &[expr.pos]) else {
            return Operand::invalid();
        };
        let value = self.object_value(unwrapped(expr), object);
        if !std::ptr::eq(unwrapped(expr), expr) {
            self.note(expr, &value, Role::Value);
        }
        value
    }
}
