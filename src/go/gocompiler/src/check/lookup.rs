//! Looks up fields, methods and package members, including those promoted from embedded fields.

use super::{COMPLETION_PLACEHOLDER, Checker, ExprRole, ObjectKind, Qualifier};
use crate::{
    MISSING,
    library::exists_in_real_go,
    show,
    syntax::{Expr, ExprKind, Name},
    types::{Basic, Id, Method, Signature, Type},
};

/// One field access on the path from a value to one of its members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FieldStep {
    pub(crate) field: usize,
    /// Whether the struct that contains the field is reached through a pointer.
    pub(crate) via_pointer: bool,
}

/// A field or method found on a type.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Member {
    /// The path of embedded fields that leads to the member. If the member is itself a field, the
    /// path ends with that field.
    pub(crate) steps: Vec<FieldStep>,
    pub(crate) ty: Id,
    pub(crate) kind: MemberKind,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum MemberKind {
    Field,
    /// A method declared on a concrete type. `pointer` is true if the receiver value, reached
    /// through any embedded fields, is a pointer.
    Method {
        method: Method,
        pointer: bool,
    },
    /// A method of an interface or of a type parameter's constraint, identified by name.
    InterfaceMethod(String),
}

/// Flips the case of the first letter, which turns an exported name into an unexported one or vice
/// versa.
fn toggle_first_letter_case(name: &str) -> String {
    let mut chars = name.chars();
    let first = chars.next().unwrap_or_default();
    let rest = chars.as_str();
    if first.is_uppercase() {
        first.to_lowercase().chain(rest.chars()).collect()
    } else {
        first.to_uppercase().chain(rest.chars()).collect()
    }
}

impl Checker {
    /// Finds a field or method of `ty`, searching embedded fields breadth-first. Returns `None` if
    /// the name is missing or ambiguous.
    pub(crate) fn lookup_member(&mut self, ty: Id, name: &str) -> Option<Member> {
        let mut level = vec![(ty, Vec::new())];
        let mut seen: Vec<Id> = Vec::new();
        while !level.is_empty() {
            let mut found: Option<Member> = None;
            let mut next = Vec::new();
            for (ty, steps) in level {
                let (base, pointer) = match self.types.get(ty) {
                    Type::Pointer(to) => (*to, true),
                    _ => (ty, false),
                };
                if seen.contains(&base) {
                    continue;
                }
                seen.push(base);
                if let Some(member) = self.lookup_direct_member((base, pointer), name, &steps) {
                    if found.is_some() {
                        return None;
                    }
                    found = Some(member);
                }
                let (base, via_pointer) = if pointer {
                    (base, true)
                } else {
                    self.types.strip_pointer(base)
                };
                if let Type::Struct(fields) = self.types.underlying(base) {
                    let all = fields.iter().enumerate();
                    for (index, field) in all.filter(|(_, field)| field.embedded) {
                        let mut steps = steps.clone();
                        steps.push(FieldStep {
                            field: index,
                            via_pointer,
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

    /// Finds a field or method declared directly on `ty`, without searching embedded fields.
    fn lookup_direct_member(
        &mut self,
        (ty, pointer): (Id, bool),
        name: &str,
        steps: &[FieldStep],
    ) -> Option<Member> {
        let steps = steps.to_vec();
        if let Some(found) = self.constraint_method_type(ty, name) {
            let kind = MemberKind::InterfaceMethod(name.to_owned());
            return Some(Member {
                steps,
                ty: found,
                kind,
            });
        }
        if let Type::Named(index) = self.types.get(ty) {
            let methods = &self.types.named[*index].methods;
            if let Some(method) = methods.iter().find(|method| method.name == name).cloned() {
                self.resolve_declaration(method.object);
                let ty = self.objects[method.object].ty;
                let kind = MemberKind::Method { method, pointer };
                return Some(Member { steps, ty, kind });
            }
        }
        let (base, via_pointer) = if pointer {
            (ty, true)
        } else {
            self.types.strip_pointer(ty)
        };
        match self.types.underlying(base) {
            Type::Struct(fields) => {
                let field = fields.iter().position(|field| field.name == name)?;
                let ty = fields[field].ty;
                let mut steps = steps;
                steps.push(FieldStep { field, via_pointer });
                let kind = MemberKind::Field;
                Some(Member { steps, ty, kind })
            }
            Type::Interface(methods) if !via_pointer => {
                let (name, ty) = methods.iter().find(|method| method.0 == name)?.clone();
                let kind = MemberKind::InterfaceMethod(name);
                Some(Member { steps, ty, kind })
            }
            _ => None,
        }
    }

    /// Whether the current package may use the member `name` of `ty`. A member of another package's
    /// named type must be exported.
    fn is_accessible(&self, ty: Id, name: &str) -> bool {
        let is_same_package = match self.types.get(self.types.strip_pointer(ty).0) {
            Type::Named(index) => self.types.named[*index].package == self.current_file.package,
            _ => true,
        };
        is_same_package || name.chars().next().is_some_and(char::is_uppercase)
    }

    /// Finds a field or method of `ty` that the current package is allowed to use.
    pub(super) fn lookup_accessible_member(&mut self, ty: Id, name: &str) -> Option<Member> {
        self.lookup_member(ty, name)
            .filter(|_| self.is_accessible(ty, name))
    }

    /// Reports that `ty` has no such field or method. Suggests a member whose name differs only in
    /// the case of its first letter, if there is one.
    pub(super) fn report_missing_member(&mut self, base: &Expr, ty: Id, name: &Name) {
        let text = &name.text;
        if let Some(message) = self.unsupported_member_message(ty, text) {
            return self.report_error(name.pos, message);
        }
        let other_case = toggle_first_letter_case(text);
        let hint = self
            .lookup_accessible_member(ty, &other_case)
            .map(|found| match found.kind {
                MemberKind::Field => format!(", but does have field {other_case}"),
                _ => format!(", but does have method {other_case}"),
            });
        let (shown, ty) = (show::format_expr(base), self.display_type(ty));
        let hint = hint.unwrap_or_default();
        let message =
            format!("{shown}.{text} undefined (type {ty} has no field or method {text}{hint})");
        self.report_error(name.pos, message);
    }

    /// Checks that `ty` has all the methods of `interface`. The error explains which method is
    /// missing or wrong.
    pub(super) fn check_implements(&mut self, ty: Id, interface: Id) -> Result<(), String> {
        let Type::Interface(required) = self.types.underlying(interface).clone() else {
            return Ok(());
        };
        let error_for = |checker: &Self, message: String| {
            let names = [ty, interface].map(|ty| checker.display_type(ty));
            format!("{} does not implement {} {message}", names[0], names[1])
        };
        for (name, signature) in &required {
            let Some(member) = self.lookup_member(ty, name) else {
                let other_case = toggle_first_letter_case(name);
                let found = self.lookup_member(ty, &other_case);
                let found = found.filter(|member| member.kind != MemberKind::Field);
                let details = found.map_or_else(String::new, |member| {
                    self.format_method_mismatch_lines(
                        ty,
                        (&other_case, member.ty),
                        (name, *signature),
                    )
                });
                return Err(error_for(self, format!("(missing method {name}){details}")));
            };
            let in_method_set = match &member.kind {
                MemberKind::Field => {
                    return Err(error_for(self, format!("(missing method {name})")));
                }
                MemberKind::InterfaceMethod(_) => true,
                MemberKind::Method { method, pointer } => {
                    let via_pointer = member.steps.iter().any(|step| step.via_pointer);
                    !method.has_pointer_receiver || *pointer || via_pointer
                }
            };
            if !self.types.are_identical(member.ty, *signature) {
                let details =
                    self.format_method_mismatch_lines(ty, (name, member.ty), (name, *signature));
                return Err(error_for(
                    self,
                    format!("(wrong type for method {name}){details}"),
                ));
            }
            if !in_method_set {
                return Err(error_for(
                    self,
                    format!("(method {name} has pointer receiver)"),
                ));
            }
        }
        Ok(())
    }

    /// Formats the "have" and "want" lines of a method mismatch error. Each pair is a method name
    /// and its signature.
    fn format_method_mismatch_lines(
        &mut self,
        ty: Id,
        have: (&str, Id),
        want: (&str, Id),
    ) -> String {
        let types = [self.method_signature_for_error_message(ty, have.1), want.1]
            .map(|ty| self.display_type(ty));
        let [actual, expected] = types
            .each_ref()
            .map(|shown| shown.trim_start_matches("func"));
        format!(
            "\n\t\thave {}{actual}\n\t\twant {}{expected}",
            have.0, want.0
        )
    }

    /// Returns a method's signature as error messages show it: without parameter names if the
    /// receiver is an instance of a generic type.
    fn method_signature_for_error_message(&mut self, receiver: Id, method: Id) -> Id {
        let receiver = self.types.strip_pointer(receiver).0;
        match (self.types.get(receiver), self.types.get(method).clone()) {
            (Type::Named(index), Type::Func(signature))
                if self.types.named[*index].instance_of.is_some() =>
            {
                let names = Vec::new();
                self.types
                    .intern(Type::Func(Signature { names, ..signature }))
            }
            _ => method,
        }
    }

    /// Returns the package that the expression names, loading it if necessary and marking the
    /// import as used. Returns `None` if it is not a package name.
    pub(super) fn lookup_package(&mut self, expr: &Expr) -> Option<usize> {
        let ExprKind::Name(name) = &expr.kind else {
            return None;
        };
        let object = self.lookup_name(name)?;
        let package = match self.objects[object].kind.clone() {
            ObjectKind::Package(package) => package,
            ObjectKind::Import(path) => {
                let package = self.import_package(&path)?;
                self.objects[object].kind = ObjectKind::Package(package);
                package
            }
            _ => return None,
        };
        self.objects[object].used = true;
        Some(package)
    }

    /// Returns the resolved object that a package exports as `name`, if there is one.
    pub(super) fn lookup_exported(&mut self, package: usize, name: &str) -> Option<usize> {
        let is_exported = name.chars().next().is_some_and(char::is_uppercase);
        let object = *self.packages[package]
            .names
            .get(name)
            .filter(|_| is_exported)?;
        self.resolve_declaration(object);
        Some(object)
    }

    /// Builds the error for a name that a package doesn't export. The name is reported as
    /// unsupported if the real Go package has it, and as undefined otherwise.
    pub(super) fn missing_export_message(
        &mut self,
        package: usize,
        qualifier: &Expr,
        name: &Name,
    ) -> String {
        // A qualified type is no selector expression.
        self.note_completion(qualifier, name);
        let text = &name.text;
        let shown = show::format_expr(qualifier);
        let mut chars = text.chars();
        let first = chars.next().unwrap_or_default();
        let other_case: String = first.to_uppercase().chain(chars).collect();
        if first.is_lowercase() && self.packages[package].names.contains_key(&other_case) {
            return format!("undefined: {shown}.{text} (but have {other_case})");
        }
        if exists_in_real_go(&self.packages[package].path, None, text) {
            return format!("{shown}.{text} is {MISSING}");
        }
        format!("undefined: {shown}.{text}")
    }

    /// Returns a "not yet supported" error if the real Go type has this member but the bundled
    /// library's version doesn't.
    pub(super) fn unsupported_member_message(&self, ty: Id, name: &str) -> Option<String> {
        let ty = self.types.strip_pointer(ty).0;
        let Type::Named(index) = self.types.get(ty) else {
            return None;
        };
        let named = &self.types.named[*index];
        let type_name = named.name.split('[').next();
        let path = &self.packages.get(named.package)?.path;
        let exists_in_go = exists_in_real_go(path, type_name, name);
        exists_in_go.then(|| format!("{}.{name} is {MISSING}", self.display_type(ty)))
    }

    /// Returns the signature of a function type, or `None` for any other type.
    pub(super) fn signature_of(&self, ty: Id) -> Option<Signature> {
        match self.types.underlying(ty) {
            Type::Func(signature) => Some(signature.clone()),
            _ => None,
        }
    }

    /// Records what `base` is, if `name` is the placeholder for a completion.
    pub(super) fn note_completion(&mut self, base: &Expr, name: &Name) {
        if name.text != COMPLETION_PLACEHOLDER || self.completed.is_some() {
            return;
        }
        self.completed = Some(match (&base.kind, self.lookup_package(base)) {
            (_, Some(package)) => Qualifier::Package(package),
            (ExprKind::Name(name), None) if self.lookup_name(name).is_none() => {
                Qualifier::Undeclared(name.clone())
            }
            _ => Qualifier::Type(
                self.try_resolve_type(base)
                    .unwrap_or_else(|| self.check_expr(base).ty),
            ),
        });
    }

    /// Checks `x.name`, where `x` is a package, a type or a value.
    pub(super) fn check_selector(
        &mut self,
        expr: &Expr,
        base: &Expr,
        name: &Name,
    ) -> super::Operand {
        use super::{Operand, OperandMode};
        self.note_completion(base, name);
        if let Some(package) = self.lookup_package(base) {
            let Some(object) = self.lookup_exported(package, &name.text) else {
                let message = self.missing_export_message(package, base, name);
                return self.report_invalid_operand(name.pos, message);
            };
            return self.operand_for_object(expr, object);
        }
        if let Some(ty) = self.try_resolve_type(base) {
            return self.check_method_expression(expr, (base, ty), name);
        }
        let value = self.check_expr(base);
        let value = self.require_single_value(base, value);
        if !value.is_valid() {
            return value;
        }
        let Some(member) = self.lookup_accessible_member(value.ty, &name.text) else {
            self.report_missing_member(base, value.ty, name);
            return Operand::invalid();
        };
        let via_pointer = member.steps.iter().any(|step| step.via_pointer);
        let mode = match &member.kind {
            MemberKind::Field if via_pointer || value.mode == OperandMode::Variable => {
                OperandMode::Variable
            }
            MemberKind::Method { method, pointer }
                if method.has_pointer_receiver && !pointer && !via_pointer =>
            {
                if value.mode != OperandMode::Variable {
                    let (method, ty) = (&method.name, self.display_type(value.ty));
                    let message = format!("cannot call pointer method {method} on {ty}");
                    return self.report_invalid_operand(name.pos, message);
                }
                self.mark_address_taken(base);
                OperandMode::Value
            }
            _ => OperandMode::Value,
        };
        if let MemberKind::Method { method, .. } = &member.kind {
            self.current_dependencies.insert(method.object);
        }
        let operand = Operand::new(mode, member.ty);
        self.record_expr_info(expr, &operand, ExprRole::Member(member));
        operand
    }

    /// Checks the method expression `T.Method`, a function whose first parameter is the receiver.
    fn check_method_expression(
        &mut self,
        expr: &Expr,
        (base, ty): (&Expr, Id),
        name: &Name,
    ) -> super::Operand {
        use super::{Operand, OperandMode};
        self.record_expr_info(base, &Operand::new(OperandMode::Type, ty), ExprRole::Type);
        let member = self
            .lookup_accessible_member(ty, &name.text)
            .filter(|found| found.kind != MemberKind::Field);
        let Some(member) = member else {
            self.report_missing_member(base, ty, name);
            return Operand::invalid();
        };
        if let MemberKind::Method { method, .. } = &member.kind {
            self.current_dependencies.insert(method.object);
        }
        let mut signature = self.signature_of(member.ty).unwrap_or_default();
        signature.parameters.insert(0, ty);
        let function = self.types.intern(Type::Func(signature));
        let found = Operand::new(OperandMode::Value, function);
        self.record_expr_info(expr, &found, ExprRole::Member(member));
        debug_assert_ne!(function, Basic::Invalid.id(), "a function has a type");
        found
    }
}
