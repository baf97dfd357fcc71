//! Types as they are written.

use super::{Checker, Mode, Operand, Role, What};
use crate::{
    COMPLEX, MISSING,
    syntax::{self, Expr, ExprKind, Length},
    token::Pos,
    types::{Basic, Constraint, Field, Id, Signature, Type},
};

/// Values within one: the machine has room for no more.
const SIZE_MAX: u64 = 16_000_000;

impl Checker {
    /// The type that an expression writes.
    pub(super) fn ty(&mut self, expr: &Expr) -> Id {
        let mut ty = self.type_or_none(expr);
        if let (Some(bound), ExprKind::Name(_) | ExprKind::Selector(..)) = (ty, &expr.kind)
            && let Type::Constraint(Constraint { terms, .. }) = self.types.under(bound)
        {
            let what = if terms.is_some() {
                "contains type constraints"
            } else {
                "is (or embeds) comparable"
            };
            let shown = crate::show::expression(expr);
            let why =
                format!("cannot use type {shown} outside a type constraint: interface {what}");
            self.fault(expr.pos, why);
            ty = Some(Basic::Invalid.id());
        }
        let ty = ty.unwrap_or_else(|| {
            let what = match &expr.kind {
                ExprKind::Name(name) => self.what_is(name),
                _ => None,
            };
            let shown = crate::show::expression(expr);
            if what == Some(COMPLEX) {
                self.fault(expr.pos, format!("{COMPLEX} {MISSING}"));
            } else if let Some(what) = what {
                self.fault(expr.pos, format!("{shown} ({what}) is not a type"));
            } else if self.known(expr) {
                self.fault(expr.pos, format!("{shown} is not a type"));
            }
            Basic::Invalid.id()
        });
        self.note(expr, &Operand::new(Mode::Type, ty), Role::Type);
        ty
    }

    /// What a name stands for that is no type.
    fn what_is(&mut self, name: &str) -> Option<&'static str> {
        let object = self.find(name)?;
        self.objects[object].used = true;
        Some(match self.objects[object].what {
            What::Package(_) | What::Import(_) => "package name",
            What::Variable { .. } => "local variable",
            What::Global => "package-level variable",
            What::Constant(_) => "constant",
            What::Function { .. } => "function",
            What::Builtin(_) => "built-in",
            What::Missing => COMPLEX,
            _ => "value",
        })
    }

    /// Whether the names in it are known; says so where they are not.
    fn known(&mut self, expr: &Expr) -> bool {
        match &expr.kind {
            ExprKind::Name(name) if self.find(name).is_none() => {
                self.fault(expr.pos, format!("undefined: {name}"));
                false
            }
            ExprKind::Selector(of, name) => {
                if let Some(package) = self.package_of(of) {
                    let text = self.missing(package, of, name);
                    self.fault(name.pos, text);
                    return false;
                }
                self.known(of)
            }
            ExprKind::Index(of, ..) | ExprKind::Instance(of, _) => self.known(of),
            _ => true,
        }
    }

    /// The type that an expression is; none if it is something else.
    pub(super) fn type_or_none(&mut self, expr: &Expr) -> Option<Id> {
        Some(match &expr.kind {
            ExprKind::Name(name) => {
                let object = self.find(name)?;
                let found = &self.objects[object];
                if matches!(found.what, What::Generic { .. }) {
                    return self.type_instance(expr);
                }
                if found.what != What::Type {
                    return None;
                }
                found.ty
            }
            ExprKind::Selector(of, name) => {
                let package = self.package_of(of)?;
                let object = self.member_of_package(package, &name.text)?;
                let found = &self.objects[object];
                if found.what != What::Type {
                    return None;
                }
                found.ty
            }
            ExprKind::Index(..) | ExprKind::Instance(..) => self.type_instance(expr)?,
            ExprKind::Union(terms) => self.union(terms),
            ExprKind::Paren(inside) => self.type_or_none(inside)?,
            ExprKind::Star(to) => {
                let to = self.type_or_none(to)?;
                self.types.id(Type::Pointer(to))
            }
            ExprKind::ArrayType(length, of) => self.array(length, of),
            ExprKind::StructType(fields) => self.struct_type(fields),
            ExprKind::FuncType(signature) => {
                let signature = self.signature(signature);
                self.types.id(Type::Func(signature))
            }
            ExprKind::InterfaceType(methods) => self.interface(methods),
            ExprKind::MapType(parts) => {
                let (key, of) = (self.ty(&parts.0), self.ty(&parts.1));
                if self.types.compares(key).is_err() {
                    let name = self.name_of(key);
                    self.fault(parts.0.pos, format!("invalid map key type {name}"));
                }
                self.types.id(Type::Map(key, of))
            }
            ExprKind::ChanType(ways, of) => {
                let of = self.ty(of);
                self.types.id(Type::Chan(*ways, of))
            }
            _ => return None,
        })
    }

    fn array(&mut self, length: &Length, of: &Expr) -> Id {
        let of = self.ty(of);
        let Length::Array(length) = length else {
            // A literal counts its elements itself.
            return self.types.id(Type::Slice(of));
        };
        let found = self.value(length);
        let whole = found.value.as_ref().and_then(super::Constant::whole);
        let Some(count) = whole.and_then(|whole| u64::try_from(whole).ok()) else {
            if found.is_valid() {
                let why = match found.value {
                    Some(super::Constant::Number(number)) if number.whole().is_none() => {
                        let shown = self.describe(length, &found);
                        format!("array length {shown} must be integer")
                    }
                    _ => format!("invalid array length {}", crate::show::expression(length)),
                };
                self.fault(length.pos, why);
            }
            return Basic::Invalid.id();
        };
        let ty = self.types.id(Type::Array(count, of));
        self.with_room(ty, length.pos)
    }

    /// The type, if memory has room for one of it.
    pub(super) fn with_room(&mut self, ty: Id, pos: Pos) -> Id {
        if self.types.size(ty) <= SIZE_MAX {
            return ty;
        }
        let name = self.name_of(ty);
        self.fault(pos, format!("type {name} larger than address space"));
        Basic::Invalid.id()
    }

    fn struct_type(&mut self, fields: &[syntax::Field]) -> Id {
        let mut all: Vec<Field> = Vec::new();
        for field in fields {
            let ty = self.ty(&field.ty);
            let (name, pos) = match &field.name {
                Some(name) => (name.text.clone(), name.pos),
                None => (embedded_name(&field.ty), field.ty.pos),
            };
            if name != "_" && all.iter().any(|field| field.name == name) {
                self.fault(pos, format!("{name} redeclared"));
            }
            all.push(Field {
                name,
                ty,
                embedded: field.name.is_none(),
                tag: field.tag.clone(),
            });
        }
        let ty = self.types.id(Type::Struct(all));
        self.with_room(ty, fields.first().map_or(0, |field| field.ty.pos))
    }

    fn interface(&mut self, methods: &[syntax::Field]) -> Id {
        let mut all = Constraint::default();
        for method in methods {
            let ty = self.bound(&method.ty);
            match (&method.name, self.types.under(ty).clone()) {
                (Some(name), _) => all.methods.push((name.text.clone(), ty)),
                (None, Type::Interface(more)) => all.methods.extend(more),
                (None, Type::Constraint(more)) => {
                    all.methods.extend(more.methods);
                    all.comparable |= more.comparable;
                    all.terms = match (all.terms, more.terms) {
                        (Some(one), Some(two)) => {
                            Some(one.into_iter().filter(|term| two.contains(term)).collect())
                        }
                        (one, two) => one.or(two),
                    };
                }
                _ => all.terms = Some(vec![(false, ty)]),
            }
        }
        all.methods.sort();
        all.methods.dedup();
        if all.terms.is_none() && !all.comparable {
            return self.types.id(Type::Interface(all.methods));
        }
        self.types.id(Type::Constraint(all))
    }

    pub(super) fn signature(&mut self, signature: &syntax::Signature) -> Signature {
        let mut parameters: Vec<Id> = signature
            .parameters
            .iter()
            .map(|parameter| self.ty(&parameter.ty))
            .collect();
        if let Some(last) = parameters.last_mut().filter(|_| signature.variadic) {
            *last = self.types.id(Type::Slice(*last));
        }
        let name = |field: &syntax::Field| {
            let name = field.name.as_ref();
            name.map_or_else(String::new, |name| name.text.clone())
        };
        Signature {
            parameters,
            results: signature
                .results
                .iter()
                .map(|result| self.ty(&result.ty))
                .collect(),
            variadic: signature.variadic,
            names: signature
                .parameters
                .iter()
                .chain(&signature.results)
                .map(name)
                .collect(),
        }
    }
}

/// The name of a field that has only a type.
pub(super) fn embedded_name(ty: &Expr) -> String {
    match &ty.kind {
        ExprKind::Name(name) => name.clone(),
        ExprKind::Selector(_, name) => name.text.clone(),
        ExprKind::Star(to) | ExprKind::Instance(to, _) => embedded_name(to),
        _ => String::new(),
    }
}
