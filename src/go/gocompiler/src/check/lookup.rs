//! Members: fields and methods, also of what is embedded.

use super::{Checker, Role, What};
use crate::{
    MISSING,
    library::is_in_go,
    show,
    syntax::{Expr, ExprKind, Name},
    types::{Basic, Id, Method, Signature, Type},
};

/// One field on the way to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FieldStep {
    pub(crate) field: usize,
    /// Whether its struct is behind a pointer.
    pub(crate) through: bool,
}

/// A member of a value, or of a type.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Member {
    /// The fields on the way; the last one is the member itself where that is a field.
    pub(crate) steps: Vec<FieldStep>,
    pub(crate) ty: Id,
    pub(crate) kind: MemberKind,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum MemberKind {
    Field,
    /// A method that was declared: its object, whether it wants a pointer, and whether the last
    /// step leaves one.
    Method {
        method: Method,
        pointer: bool,
    },
    /// A method of an interface, by its name.
    Dynamic(String),
}

/// A name that others may use as one that they may not, or the other way round.
fn turned(name: &str) -> String {
    let mut letters = name.chars();
    let first = letters.next().unwrap_or_default();
    let rest = letters.as_str();
    if first.is_uppercase() {
        first.to_lowercase().chain(rest.chars()).collect()
    } else {
        first.to_uppercase().chain(rest.chars()).collect()
    }
}

impl Checker {
    /// Finds a field or method of a type.
    pub(crate) fn member(&mut self, ty: Id, name: &str) -> Option<Member> {
        let mut level = vec![(ty, Vec::new())];
        let mut seen: Vec<Id> = Vec::new();
        while !level.is_empty() {
            let mut found: Option<Member> = None;
            let mut next = Vec::new();
            for (ty, steps) in level {
                let (of, pointer) = match self.types.get(ty) {
                    Type::Pointer(to) => (*to, true),
                    _ => (ty, false),
                };
                if seen.contains(&of) {
                    continue;
                }
                seen.push(of);
                if let Some(member) = self.own_member((of, pointer), name, &steps) {
                    if found.is_some() {
                        return None;
                    }
                    found = Some(member);
                }
                let (of, through) = if pointer {
                    (of, true)
                } else {
                    self.types.pointed(of)
                };
                if let Type::Struct(fields) = self.types.under(of) {
                    let all = fields.iter().enumerate();
                    for (place, field) in all.filter(|(_, field)| field.embedded) {
                        let mut steps = steps.clone();
                        steps.push(FieldStep {
                            field: place,
                            through,
                        });
                        next.push((field.ty, steps));
                    }
                }
            }
            if found.is_some() {
                return found;
            }
            level = next;
        }
        None
    }

    /// A member that no embedded field brings.
    fn own_member(
        &mut self,
        (ty, pointer): (Id, bool),
        name: &str,
        steps: &[FieldStep],
    ) -> Option<Member> {
        let steps = steps.to_vec();
        if let Some(found) = self.method_of_bound(ty, name) {
            let kind = MemberKind::Dynamic(name.to_owned());
            return Some(Member {
                steps,
                ty: found,
                kind,
            });
        }
        if let Type::Named(place) = self.types.get(ty) {
            let methods = &self.types.named[*place].methods;
            if let Some(method) = methods.iter().find(|method| method.name == name).cloned() {
                self.resolve(method.object);
                let ty = self.objects[method.object].ty;
                let kind = MemberKind::Method { method, pointer };
                return Some(Member { steps, ty, kind });
            }
        }
        let (of, through) = if pointer {
            (ty, true)
        } else {
            self.types.pointed(ty)
        };
        match self.types.under(of) {
            Type::Struct(fields) => {
                let field = fields.iter().position(|field| field.name == name)?;
                let ty = fields[field].ty;
                let mut steps = steps;
                steps.push(FieldStep { field, through });
                let kind = MemberKind::Field;
                Some(Member { steps, ty, kind })
            }
            Type::Interface(methods) if !through => {
                let (name, ty) = methods.iter().find(|method| method.0 == name)?.clone();
                let kind = MemberKind::Dynamic(name);
                Some(Member { steps, ty, kind })
            }
            _ => None,
        }
    }

    /// Whether a member may be named here: its first letter tells, outside its package.
    fn is_open(&self, ty: Id, name: &str) -> bool {
        let own = match self.types.get(self.types.pointed(ty).0) {
            Type::Named(place) => self.types.named[*place].package == self.place.package,
            _ => true,
        };
        own || name.chars().next().is_some_and(char::is_uppercase)
    }

    /// `x.name`, of a value or a type.
    pub(super) fn selected(&mut self, ty: Id, name: &str) -> Option<Member> {
        self.member(ty, name).filter(|_| self.is_open(ty, name))
    }

    /// Says that a member isn't there, and which one is.
    pub(super) fn no_member(&mut self, of: &Expr, ty: Id, name: &Name) {
        let text = &name.text;
        if let Some(why) = self.missing_member(ty, text) {
            return self.fault(name.pos, why);
        }
        let turned = turned(text);
        let other = self.selected(ty, &turned).map(|found| match found.kind {
            MemberKind::Field => format!(", but does have field {turned}"),
            _ => format!(", but does have method {turned}"),
        });
        let (shown, ty) = (show::expression(of), self.name_of(ty));
        let other = other.unwrap_or_default();
        let why =
            format!("{shown}.{text} undefined (type {ty} has no field or method {text}{other})");
        self.fault(name.pos, why);
    }

    /// Whether a type has all methods of an interface; else what is missing.
    pub(super) fn implements(&mut self, ty: Id, interface: Id) -> Result<(), String> {
        let Type::Interface(wanted) = self.types.under(interface).clone() else {
            return Ok(());
        };
        let says = |checker: &Self, why: String| {
            let names = [ty, interface].map(|ty| checker.name_of(ty));
            format!("{} does not implement {} {why}", names[0], names[1])
        };
        for (name, signature) in &wanted {
            let Some(member) = self.member(ty, name) else {
                let like = turned(name);
                let found = self.member(ty, &like);
                let found = found.filter(|member| member.kind != MemberKind::Field);
                let both = found.map_or_else(String::new, |member| {
                    self.have_and_want(ty, (&like, member.ty), (name, *signature))
                });
                return Err(says(self, format!("(missing method {name}){both}")));
            };
            let reaches = match &member.kind {
                MemberKind::Field => return Err(says(self, format!("(missing method {name})"))),
                MemberKind::Dynamic(_) => true,
                MemberKind::Method { method, pointer } => {
                    let through = member.steps.iter().any(|step| step.through);
                    !method.by_pointer || *pointer || through
                }
            };
            if !self.types.identical(member.ty, *signature) {
                let both = self.have_and_want(ty, (name, member.ty), (name, *signature));
                return Err(says(self, format!("(wrong type for method {name}){both}")));
            }
            if !reaches {
                return Err(says(self, format!("(method {name} has pointer receiver)")));
            }
        }
        Ok(())
    }

    /// A method that a type has beside the one that is wanted.
    fn have_and_want(&mut self, ty: Id, have: (&str, Id), want: (&str, Id)) -> String {
        let types = [self.nameless(ty, have.1), want.1].map(|ty| self.name_of(ty));
        let [one, two] = types
            .each_ref()
            .map(|shown| shown.trim_start_matches("func"));
        format!("\n\t\thave {}{one}\n\t\twant {}{two}", have.0, want.0)
    }

    /// A method's signature as messages show it: without names where its type has arguments.
    fn nameless(&mut self, of: Id, method: Id) -> Id {
        let of = self.types.pointed(of).0;
        match (self.types.get(of), self.types.get(method).clone()) {
            (Type::Named(place), Type::Func(signature))
                if self.types.named[*place].made.is_some() =>
            {
                let names = Vec::new();
                self.types.id(Type::Func(Signature { names, ..signature }))
            }
            _ => method,
        }
    }

    /// The package that a name stands for, if it does.
    pub(super) fn package_of(&mut self, expr: &Expr) -> Option<usize> {
        let ExprKind::Name(name) = &expr.kind else {
            return None;
        };
        let object = self.find(name)?;
        let of = match self.objects[object].what.clone() {
            What::Package(of) => of,
            What::Import(path) => {
                let of = self.import(&path)?;
                self.objects[object].what = What::Package(of);
                of
            }
            _ => return None,
        };
        self.objects[object].used = true;
        Some(of)
    }

    /// What a package declares under a name that others may use.
    pub(super) fn member_of_package(&mut self, package: usize, name: &str) -> Option<usize> {
        let open = name.chars().next().is_some_and(char::is_uppercase);
        let object = *self.packages[package].names.get(name).filter(|_| open)?;
        self.resolve(object);
        Some(object)
    }

    /// Says that a package has no such name, or that it isn't here.
    pub(super) fn missing(&mut self, package: usize, of: &Expr, name: &Name) -> String {
        let text = &name.text;
        let shown = show::expression(of);
        let mut letters = text.chars();
        let first = letters.next().unwrap_or_default();
        let turned: String = first.to_uppercase().chain(letters).collect();
        if first.is_lowercase() && self.packages[package].names.contains_key(&turned) {
            return format!("undefined: {shown}.{text} (but have {turned})");
        }
        if is_in_go(&self.packages[package].path, None, text) {
            return format!("{shown}.{text} is {MISSING}");
        }
        format!("undefined: {shown}.{text}")
    }

    /// What is said of a member that Go's own type has, and the page's has not yet.
    pub(super) fn missing_member(&self, ty: Id, name: &str) -> Option<String> {
        let ty = self.types.pointed(ty).0;
        let Type::Named(place) = self.types.get(ty) else {
            return None;
        };
        let named = &self.types.named[*place];
        let own = named.name.split('[').next();
        let path = &self.packages.get(named.package)?.path;
        let known = is_in_go(path, own, name);
        known.then(|| format!("{}.{name} is {MISSING}", self.name_of(ty)))
    }

    /// The signature of a function's type.
    pub(super) fn signature_of(&self, ty: Id) -> Option<Signature> {
        match self.types.under(ty) {
            Type::Func(signature) => Some(signature.clone()),
            _ => None,
        }
    }

    /// What a selector gives: of a package, a type or a value.
    pub(super) fn selector(&mut self, expr: &Expr, of: &Expr, name: &Name) -> super::Operand {
        use super::{Mode, Operand};
        if let Some(package) = self.package_of(of) {
            let Some(object) = self.member_of_package(package, &name.text) else {
                let why = self.missing(package, of, name);
                return self.invalid(name.pos, why);
            };
            return self.object_value(expr, object);
        }
        if let Some(ty) = self.type_or_none(of) {
            return self.method_expression(expr, (of, ty), name);
        }
        let value = self.look(of);
        let value = self.single(of, value);
        if !value.is_valid() {
            return value;
        }
        let Some(member) = self.selected(value.ty, &name.text) else {
            self.no_member(of, value.ty, name);
            return Operand::invalid();
        };
        let through = member.steps.iter().any(|step| step.through);
        let mode = match &member.kind {
            MemberKind::Field if through || value.mode == Mode::Variable => Mode::Variable,
            MemberKind::Method { method, pointer } if method.by_pointer && !pointer && !through => {
                if value.mode != Mode::Variable {
                    let (method, ty) = (&method.name, self.name_of(value.ty));
                    let why = format!("cannot call pointer method {method} on {ty}");
                    return self.invalid(name.pos, why);
                }
                self.point_at(of);
                Mode::Value
            }
            _ => Mode::Value,
        };
        if let MemberKind::Method { method, .. } = &member.kind {
            self.needs.insert(method.object);
        }
        let found = Operand::new(mode, member.ty);
        self.note(expr, &found, Role::Member(member));
        found
    }

    /// `T.Method`: a function whose first parameter is the receiver.
    fn method_expression(
        &mut self,
        expr: &Expr,
        (of, ty): (&Expr, Id),
        name: &Name,
    ) -> super::Operand {
        use super::{Mode, Operand};
        self.note(of, &Operand::new(Mode::Type, ty), Role::Type);
        let member = self
            .selected(ty, &name.text)
            .filter(|found| found.kind != MemberKind::Field);
        let Some(member) = member else {
            self.no_member(of, ty, name);
            return Operand::invalid();
        };
        if let MemberKind::Method { method, .. } = &member.kind {
            self.needs.insert(method.object);
        }
        let mut signature = self.signature_of(member.ty).unwrap_or_default();
        signature.parameters.insert(0, ty);
        let function = self.types.id(Type::Func(signature));
        let found = Operand::new(Mode::Value, function);
        self.note(expr, &found, Role::Member(member));
        debug_assert_ne!(function, Basic::Invalid.id(), "a function has a type");
        found
    }
}
