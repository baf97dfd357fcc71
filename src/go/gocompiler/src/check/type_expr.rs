//! Resolves type expressions to types.

use super::{Checker, ExprRole, ObjectKind, Operand, OperandMode};
use crate::{
    COMPLEX_NUMBERS_ARE, MISSING,
    syntax::{self, ArrayLength, Expr, ExprKind},
    token::Pos,
    types::{Basic, Constraint, Field, Id, Signature, Type},
};

/// The maximum number of scalar values in one array or struct type, which keeps a value within the
/// VM's memory.
const MAX_VALUES_PER_TYPE: u64 = 16_000_000;

impl Checker {
    /// Resolves a type expression. If the expression is not a type, reports an error and returns
    /// the invalid type.
    pub(super) fn check_type(&mut self, expr: &Expr) -> Id {
        let mut ty = self.try_resolve_type(expr);
        if let (Some(bound), ExprKind::Name(_) | ExprKind::Selector(..)) = (ty, &expr.kind)
            && let Type::Constraint(Constraint { terms, .. }) = self.types.underlying(bound)
        {
            let description = if terms.is_some() {
                "contains type constraints"
            } else {
                "is (or embeds) comparable"
            };
            let shown = crate::show::format_expr(expr);
            let message = format!(
                "cannot use type {shown} outside a type constraint: interface {description}"
            );
            self.report_error(expr.pos, message);
            ty = Some(Basic::Invalid.id());
        }
        let ty = ty.unwrap_or_else(|| {
            let description = match &expr.kind {
                ExprKind::Name(name) => self.describe_non_type(name),
                _ => None,
            };
            let shown = crate::show::format_expr(expr);
            if description == Some(COMPLEX_NUMBERS_ARE) {
                self.report_error(expr.pos, format!("{COMPLEX_NUMBERS_ARE} {MISSING}"));
            } else if let Some(description) = description {
                self.report_error(expr.pos, format!("{shown} ({description}) is not a type"));
            } else if self.check_names_defined(expr) {
                self.report_error(expr.pos, format!("{shown} is not a type"));
            }
            Basic::Invalid.id()
        });
        self.record_expr_info(expr, &Operand::new(OperandMode::Type, ty), ExprRole::Type);
        ty
    }

    /// Describes what a name refers to, such as "local variable", for an "is not a type" error.
    /// Returns `None` if the name is undefined.
    fn describe_non_type(&mut self, name: &str) -> Option<&'static str> {
        let object = self.lookup_name(name)?;
        self.objects[object].used = true;
        Some(match self.objects[object].kind {
            ObjectKind::Package(_) | ObjectKind::Import(_) => "package name",
            ObjectKind::Variable { .. } => "local variable",
            ObjectKind::Global => "package-level variable",
            ObjectKind::Constant(_) => "constant",
            ObjectKind::Function { .. } => "function",
            ObjectKind::Builtin(_) => "built-in",
            ObjectKind::Unsupported => COMPLEX_NUMBERS_ARE,
            _ => "value",
        })
    }

    /// Reports an error and returns `false` if the expression refers to an undefined name, or to a
    /// package member that is missing or not a type.
    fn check_names_defined(&mut self, expr: &Expr) -> bool {
        match &expr.kind {
            ExprKind::Name(name) if self.lookup_name(name).is_none() => {
                self.report_error(expr.pos, format!("undefined: {name}"));
                false
            }
            ExprKind::Selector(base, name) => {
                if let Some(package) = self.lookup_package(base) {
                    let text = self.missing_export_message(package, base, name);
                    self.report_error(name.pos, text);
                    return false;
                }
                self.check_names_defined(base)
            }
            ExprKind::Index(base, ..) | ExprKind::Instance(base, _) | ExprKind::Star(base) => {
                self.check_names_defined(base)
            }
            _ => true,
        }
    }

    /// Resolves an expression to the type that it denotes. Returns `None` if it is not a type.
    pub(super) fn try_resolve_type(&mut self, expr: &Expr) -> Option<Id> {
        match self.with_depth_limit(expr.pos, |checker| checker.resolve_type_kind(expr)) {
            Some(None) => None,
            Some(Some(ty)) if self.check_type_extent(expr.pos, ty) => Some(ty),
            _ => Some(Basic::Invalid.id()),
        }
    }

    fn resolve_type_kind(&mut self, expr: &Expr) -> Option<Id> {
        Some(match &expr.kind {
            ExprKind::Name(name) => {
                let object = self.lookup_name(name)?;
                let entry = &self.objects[object];
                if matches!(entry.kind, ObjectKind::Generic { .. }) {
                    return self.instantiate_type_expr(expr);
                }
                if entry.kind != ObjectKind::Type {
                    return None;
                }
                entry.ty
            }
            ExprKind::Selector(base, name) => {
                let package = self.lookup_package(base)?;
                let object = self.lookup_exported(package, &name.text)?;
                let entry = &self.objects[object];
                if entry.kind != ObjectKind::Type {
                    return None;
                }
                entry.ty
            }
            ExprKind::Index(..) | ExprKind::Instance(..) => self.instantiate_type_expr(expr)?,
            ExprKind::Union(terms) => self.check_constraint_union(terms),
            ExprKind::Paren(inner) => self.try_resolve_type(inner)?,
            ExprKind::Star(pointee) => {
                let pointee = self.try_resolve_type(pointee)?;
                self.types.intern(Type::Pointer(pointee))
            }
            ExprKind::ArrayType(length, base) => self.resolve_array_type(length, base),
            ExprKind::StructType(fields) => self.resolve_struct_type(fields),
            ExprKind::FuncType(signature) => {
                let signature = self.resolve_signature(signature);
                self.types.intern(Type::Func(signature))
            }
            ExprKind::InterfaceType(methods) => self.resolve_interface_type(methods),
            ExprKind::MapType(parts) => {
                let (key, base) = (self.check_type(&parts.0), self.check_type(&parts.1));
                if self.types.check_comparable(key).is_err() {
                    let name = self.display_type(key);
                    self.report_error(parts.0.pos, format!("invalid map key type {name}"));
                }
                self.types.intern(Type::Map(key, base))
            }
            ExprKind::ChanType(directions, base) => {
                let base = self.check_type(base);
                self.types.intern(Type::Chan(*directions, base))
            }
            _ => return None,
        })
    }

    fn resolve_array_type(&mut self, length: &ArrayLength, element: &Expr) -> Id {
        let element = self.check_type(element);
        let ArrayLength::Array(length) = length else {
            // The length of `[...]T` is determined when its composite literal is checked.
            return self.types.intern(Type::Slice(element));
        };
        let operand = self.check_value(length);
        let integer = operand.value.as_ref().and_then(super::Constant::to_integer);
        let Some(count) = integer.and_then(|integer| u64::try_from(integer).ok()) else {
            if operand.is_valid() {
                let message = match operand.value {
                    Some(super::Constant::Number(number)) if number.to_integer().is_none() => {
                        let shown = self.describe_operand(length, &operand);
                        format!("array length {shown} must be integer")
                    }
                    _ => format!("invalid array length {}", crate::show::format_expr(length)),
                };
                self.report_error(length.pos, message);
            }
            return Basic::Invalid.id();
        };
        let ty = self.types.intern(Type::Array(count, element));
        self.check_type_size(ty, length.pos)
    }

    /// Returns `ty` if a value of that type fits in the VM's memory. Otherwise, reports an error
    /// and returns the invalid type.
    pub(super) fn check_type_size(&mut self, ty: Id, pos: Pos) -> Id {
        if self.types.scalar_count(ty) <= MAX_VALUES_PER_TYPE {
            return ty;
        }
        let name = self.display_type(ty);
        self.report_error(pos, format!("type {name} larger than address space"));
        Basic::Invalid.id()
    }

    fn resolve_struct_type(&mut self, fields: &[syntax::Field]) -> Id {
        let mut resolved: Vec<Field> = Vec::new();
        for field in fields {
            let ty = self.check_type(&field.ty);
            let (name, pos) = match &field.name {
                Some(name) => (name.text.clone(), name.pos),
                None => (embedded_field_name(&field.ty), field.ty.pos),
            };
            if name != "_" && resolved.iter().any(|field| field.name == name) {
                self.report_error(pos, format!("{name} redeclared"));
            }
            resolved.push(Field {
                name,
                ty,
                embedded: field.name.is_none(),
                tag: field.tag.clone(),
            });
        }
        let ty = self.types.intern(Type::Struct(resolved));
        self.check_type_size(ty, fields.first().map_or(0, |field| field.ty.pos))
    }

    fn resolve_interface_type(&mut self, methods: &[syntax::Field]) -> Id {
        let mut constraint = Constraint::default();
        for method in methods {
            let ty = self.check_constraint_expr(&method.ty);
            match (&method.name, self.types.underlying(ty).clone()) {
                (Some(name), _) => constraint.methods.push((name.text.clone(), ty)),
                (None, Type::Interface(embedded)) => constraint.methods.extend(embedded),
                (None, Type::Constraint(embedded)) => {
                    constraint.methods.extend(embedded.methods);
                    constraint.comparable |= embedded.comparable;
                    constraint.terms = match (constraint.terms, embedded.terms) {
                        (Some(current), Some(added)) => Some(
                            current
                                .into_iter()
                                .filter(|term| added.contains(term))
                                .collect(),
                        ),
                        (current, added) => current.or(added),
                    };
                }
                _ => constraint.terms = Some(vec![(false, ty)]),
            }
        }
        constraint.methods.sort();
        constraint.methods.dedup();
        if constraint.terms.is_none() && !constraint.comparable {
            return self.types.intern(Type::Interface(constraint.methods));
        }
        self.types.intern(Type::Constraint(constraint))
    }

    pub(super) fn resolve_signature(&mut self, signature: &syntax::Signature) -> Signature {
        let mut parameters: Vec<Id> = signature
            .parameters
            .iter()
            .map(|parameter| self.check_type(&parameter.ty))
            .collect();
        if let Some(last) = parameters.last_mut().filter(|_| signature.variadic) {
            *last = self.types.intern(Type::Slice(*last));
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
                .map(|result| self.check_type(&result.ty))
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

/// Returns the implicit name of an embedded field, such as `T` for `*pkg.T`.
pub(super) fn embedded_field_name(ty: &Expr) -> String {
    match &ty.kind {
        ExprKind::Name(name) => name.clone(),
        ExprKind::Selector(_, name) => name.text.clone(),
        ExprKind::Star(to) | ExprKind::Instance(to, _) => embedded_field_name(to),
        _ => String::new(),
    }
}
