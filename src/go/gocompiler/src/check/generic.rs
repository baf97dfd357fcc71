//! Instantiation of generic types and functions by monomorphization. For each set of type
//! arguments, the declaration is parsed again into a synthetic file in which the type parameters
//! are bound to those arguments.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use super::{Checker, FileRef, ObjectKind, Operand};
use crate::{
    parse,
    scan::CompileError,
    syntax::{Declaration, Expr, ExprKind, Field, File, Function, Span},
    token::Pos,
    types::{Basic, Id, Type},
};

/// The maximum depth of instantiations that trigger further instantiations. Exceeding this limit,
/// or the total in `MAX_INSTANCES`, is reported as an instantiation cycle.
const MAX_INSTANTIATION_DEPTH: usize = 50;
const MAX_INSTANCES: usize = 5_000;
/// The maximum size of a list of type arguments, counting every nested type. For example, `[]int`
/// counts as two types.
const MAX_TYPE_ARGUMENT_NODES: usize = 1_000;

/// The instances created from generic declarations.
#[derive(Clone, Debug, Default)]
pub(super) struct Generics {
    /// Each instantiation's index in `Checker::objects`, keyed by its generic declaration and type
    /// arguments.
    instances: BTreeMap<(usize, Vec<Id>), usize>,
    instance_origins: BTreeMap<usize, (usize, Vec<Id>)>,
    /// For each generic declaration, an instantiation that uses a unique placeholder type for each
    /// type parameter. The value is (object index of the instantiation, placeholder types).
    placeholder_instances: BTreeMap<usize, (usize, Vec<Id>)>,
    /// The source ranges of generic declarations that were parsed again for an instantiation. Maps
    /// the start position of each copy to (end position of the copy, start position of the
    /// original).
    reparsed_spans: BTreeMap<Pos, (Pos, Pos)>,
    /// The instances whose type arguments don't satisfy their constraints.
    rejected: BTreeSet<usize>,
    /// The number of nested instantiations that led to each file generated for a generic
    /// instantiation, keyed by (package index, file index).
    depths: BTreeMap<(usize, usize), usize>,
}

/// Returns the type parameter names in a method receiver, such as `K` and `V` in
/// `*Map[K, V]`.
pub(super) fn receiver_type_parameters(receiver: &Expr) -> Vec<String> {
    match &receiver.kind {
        ExprKind::Star(to) | ExprKind::Paren(to) => receiver_type_parameters(to),
        ExprKind::Instance(_, arguments) => {
            arguments.iter().map(crate::show::format_expr).collect()
        }
        _ => Vec::new(),
    }
}

impl Checker {
    pub(super) fn is_generic_instance(&self, object: usize) -> bool {
        self.generics.instance_origins.contains_key(&object)
    }

    /// Whether the expression names a type parameter that no local declaration shadows.
    pub(super) fn is_type_parameter_expr(&self, expr: &Expr) -> bool {
        let FileRef { package, file } = self.current_file;
        let bindings = self.packages[package].type_arguments.get(&file);
        match (&super::expression::strip_parens(expr).kind, bindings) {
            (ExprKind::Name(name), Some(bindings)) => {
                bindings.contains_key(name)
                    && !self.scopes.iter().any(|scope| scope.contains_key(name))
            }
            _ => false,
        }
    }

    /// Returns the number of nested instantiations that led to the current file, or 0 for a source
    /// file.
    fn instantiation_depth(&self) -> usize {
        let FileRef { package, file } = self.current_file;
        let depth = self.generics.depths.get(&(package, file));
        depth.copied().unwrap_or_default()
    }

    pub(super) fn generic_origin_of_instance(&self, object: usize) -> Option<(usize, Vec<Id>)> {
        self.generics.instance_origins.get(&object).cloned()
    }

    /// Maps a position in a reparsed declaration back to the original source. Other positions are
    /// returned unchanged.
    pub(crate) fn original_pos(&self, pos: Pos) -> Pos {
        match self.generics.reparsed_spans.range(..=pos).next_back() {
            Some((start, (end, origin))) if pos <= *end => self.original_pos(pos - start + origin),
            _ => pos,
        }
    }

    /// Maps an error's position, and the positions embedded in its message, back to the original
    /// source.
    pub(crate) fn with_original_positions(&self, (pos, message): CompileError) -> CompileError {
        let parts = message.split('\u{1}').enumerate();
        let parts = parts.map(|(nth, part)| match part.parse() {
            Ok(pos) if nth % 2 == 1 => super::position_marker(self.original_pos(pos)),
            _ => part.to_owned(),
        });
        (self.original_pos(pos), parts.collect())
    }

    /// Whether a function has type parameters or is a method of a generic type.
    pub(super) fn is_generic(&self, function: &Function) -> bool {
        let receiver_field = function.receiver.as_ref();
        let receiver_field = receiver_field
            .is_some_and(|receiver| !receiver_type_parameters(&receiver.ty).is_empty());
        receiver_field || !function.type_parameters.is_empty()
    }

    /// Checks the generic declaration with this name, even if the program never instantiates it.
    pub(super) fn check_generic_declaration(&mut self, name: &str) {
        let declared = self.packages[self.current_file.package]
            .names
            .get(name)
            .copied();
        if let Some(object) = declared {
            self.resolve_declaration(object);
            if matches!(self.objects[object].kind, ObjectKind::Generic { .. }) {
                self.instantiate_with_placeholder_types(object);
            }
        }
    }

    /// Checks the function bodies of all generic instantiations in a package. An error is reported
    /// only once per position in the generic declaration, even if several instantiations have that
    /// error.
    pub(super) fn check_generic_instance_bodies(&mut self, package: usize) {
        let mut file = self.packages[package].source_file_count;
        while file < self.packages[package].files.len() {
            self.current_file = FileRef { package, file };
            file += 1;
            let is_rejected = |object: &usize| match self.objects[*object].kind {
                ObjectKind::Unresolved {
                    file: object_file, ..
                } => object_file + 1 == file && self.objects[*object].package == package,
                _ => false,
            };
            if self.generics.rejected.iter().any(is_rejected) {
                continue;
            }
            let mut reported = std::mem::take(&mut self.errors);
            self.check_body(file - 1, 0);
            for error in std::mem::take(&mut self.errors) {
                let origin = self.original_pos(error.0);
                if reported
                    .iter()
                    .all(|reported| self.original_pos(reported.0) != origin)
                {
                    reported.push(error);
                }
            }
            self.errors = reported;
        }
    }

    /// Parses a declaration of the current package again, into a synthetic file in which `bindings`
    /// maps type parameter names to types. Returns the index of that file.
    pub(super) fn reparse_with_type_arguments(
        &mut self,
        file: usize,
        (start, end): Span,
        is_function: bool,
        bindings: Vec<(String, Id)>,
    ) -> usize {
        let (base, source) = self
            .sources
            .range(..=start)
            .next_back()
            .expect("the declaration's source is registered");
        let text = source[(start - base) as usize..(end - base) as usize].to_owned();
        let new_start = self.next_pos;
        self.next_pos += text.len() as Pos + 1;
        let parsed = parse::reparse_declaration((&text, new_start), &mut self.next_id, is_function);
        let declaration = parsed.expect("the declaration has already parsed once");
        self.generics
            .reparsed_spans
            .insert(new_start, (self.next_pos, start));
        self.grow_expr_infos();
        let package = self.current_file.package;
        let mut names = super::Scope::new();
        for (name, ty) in bindings {
            let object = self.new_object((&name, new_start), ty, ObjectKind::Type);
            names.insert(name, object);
        }
        let package = &mut self.packages[package];
        package.files.push(Arc::new(File {
            declarations: vec![declaration],
            ..File::default()
        }));
        package.imports.push(package.imports[file].clone());
        let place = package.files.len() - 1;
        package.type_arguments.insert(place, names);
        let depth = self.instantiation_depth();
        let place = (self.current_file.package, place);
        self.generics.depths.insert(place, depth);
        place.1
    }

    /// Returns a generic declaration's type parameters, its file index and span, and whether it is
    /// a function.
    pub(super) fn generic_declaration(&self, generic: usize) -> (Vec<Field>, (usize, Span), bool) {
        let object = &self.objects[generic];
        let ObjectKind::Generic { file, nth } = object.kind else {
            return (Vec::new(), (0, (0, 0)), false);
        };
        match &self.packages[object.package].files[file].declarations[nth] {
            Declaration::Func(declaration) => (
                declaration.type_parameters.clone(),
                (file, declaration.span),
                true,
            ),
            Declaration::Type(declaration) => (
                declaration.type_parameters.clone(),
                (file, declaration.span),
                false,
            ),
            _ => (Vec::new(), (0, (0, 0)), false),
        }
    }

    /// Instantiates a generic declaration with a unique placeholder type for each type parameter.
    /// Returns the instance's object and the placeholder types.
    pub(super) fn instantiate_with_placeholder_types(
        &mut self,
        generic: usize,
    ) -> (usize, Vec<Id>) {
        if let Some(cached) = self.generics.placeholder_instances.get(&generic) {
            return cached.clone();
        }
        let package = self.objects[generic].package;
        let parameters = self.generic_declaration(generic).0;
        let names = parameters.iter().filter_map(|field| field.name.as_ref());
        let types: Vec<Id> = names
            .map(|name| self.types.declare_named(&name.text, package))
            .collect();
        let object = self.create_generic_instance(generic, &types);
        self.generics
            .placeholder_instances
            .insert(generic, (object, types.clone()));
        for ((ty, bound), field) in types
            .iter()
            .zip(self.type_parameter_constraints(object))
            .zip(&parameters)
        {
            let underlying = self.representative_type(bound);
            let Type::Named(named_index) = *self.types.get(*ty) else {
                continue;
            };
            let named = &mut self.types.named[named_index];
            named.constraint = Some((bound, crate::show::format_expr(&field.ty)));
            named.underlying = underlying;
        }
        self.resolve_declaration(object);
        (object, types)
    }

    /// Returns the constraints of an unresolved instance's type parameters, with its type arguments
    /// substituted.
    fn type_parameter_constraints(&mut self, instance: usize) -> Vec<Id> {
        let (package, what) = (self.objects[instance].package, &self.objects[instance].kind);
        let ObjectKind::Unresolved { file, .. } = *what else {
            return Vec::new();
        };
        let tree = self.packages[package].files[file].clone();
        let fields = match &tree.declarations[0] {
            Declaration::Func(declaration) => &declaration.type_parameters,
            Declaration::Type(declaration) => &declaration.type_parameters,
            _ => return Vec::new(),
        };
        let place = FileRef { package, file };
        let check = |checker: &mut Self| {
            fields
                .iter()
                .map(|field| checker.check_constraint_expr(&field.ty))
                .collect()
        };
        self.with_fresh_context(place, check).0
    }

    fn create_generic_instance(&mut self, generic: usize, arguments: &[Id]) -> usize {
        let (parameters, (file, span), is_function) = self.generic_declaration(generic);
        let names = parameters.into_iter().filter_map(|field| field.name);
        let bindings = names
            .map(|name| name.text)
            .zip(arguments.iter().copied())
            .collect();
        let place = FileRef {
            package: self.objects[generic].package,
            file,
        };
        let (depth, name) = (
            self.instantiation_depth() + 1,
            self.objects[generic].name.clone(),
        );
        let object = self.with_fresh_context(place, |checker| {
            let file = checker.reparse_with_type_arguments(file, span, is_function, bindings);
            checker.generics.depths.insert((place.package, file), depth);
            let what = ObjectKind::Unresolved {
                file,
                nth: 0,
                name: 0,
            };
            checker.new_object((&name, span.0), Basic::Invalid.id(), what)
        });
        let canonical = arguments
            .iter()
            .map(|ty| self.types.canonical(*ty))
            .collect();
        self.generics
            .instances
            .insert((generic, canonical), object.0);
        self.generics
            .instance_origins
            .insert(object.0, (generic, arguments.to_vec()));
        object.0
    }

    /// Returns the object for a generic declaration instantiated with `arguments`, or `None` if
    /// they are invalid, violate a constraint or exceed a limit.
    ///
    /// `positions` has the source position of each argument, for errors. Its last entry also
    /// applies to any remaining arguments.
    pub(super) fn instantiate(
        &mut self,
        generic: usize,
        arguments: &[Id],
        positions: &[Pos],
    ) -> Option<usize> {
        let position_of = |nth: usize| positions[nth.min(positions.len() - 1)];
        let canonical: Vec<Id> = arguments
            .iter()
            .map(|ty| self.types.canonical(*ty))
            .collect();
        if canonical.contains(&Basic::Invalid.id()) {
            return None;
        }
        let cached = self.generics.instances.get(&(generic, canonical)).copied();
        if let Some(cached) = cached.filter(|cached| !self.generics.rejected.contains(cached)) {
            return Some(cached);
        }
        self.instantiate_with_placeholder_types(generic);
        let mut node_budget = MAX_TYPE_ARGUMENT_NODES;
        let is_small_enough = arguments
            .iter()
            .all(|ty| self.types.fits_size_budget(*ty, &mut node_budget));
        let is_below_limit = self.generics.instances.len() < MAX_INSTANCES;
        if self.instantiation_depth() == MAX_INSTANTIATION_DEPTH
            || !is_below_limit
            || !is_small_enough
        {
            self.report_error(position_of(0), "instantiation cycle");
            return None;
        }
        let object = cached.unwrap_or_else(|| self.create_generic_instance(generic, arguments));
        let bounds = self.type_parameter_constraints(object);
        for (nth, (ty, bound)) in arguments.iter().zip(bounds).enumerate() {
            if let Err(message) = self.check_satisfies_constraint(*ty, bound) {
                self.report_error(position_of(nth), message);
                self.generics.rejected.insert(object);
                return None;
            }
        }
        self.resolve_declaration(object);
        Some(object)
    }

    /// Returns the generic declaration that a plain or qualified name refers to, if there is one.
    fn lookup_generic(&mut self, expr: &Expr) -> Option<usize> {
        let object = match &expr.kind {
            ExprKind::Name(name) => self.lookup_name(name)?,
            ExprKind::Selector(qualifier, name) => {
                let package = self.lookup_package(qualifier)?;
                self.lookup_exported(package, &name.text)?
            }
            ExprKind::Paren(inside) => return self.lookup_generic(inside),
            _ => return None,
        };
        let is_generic_object = matches!(self.objects[object].kind, ObjectKind::Generic { .. });
        is_generic_object.then_some(object)
    }

    /// Splits an expression such as `F` or `F[A, B]` into the generic declaration and its explicit
    /// type arguments. Returns `None` if the expression doesn't refer to a generic declaration.
    pub(super) fn split_generic_and_type_arguments(
        &mut self,
        expr: &Expr,
    ) -> Option<(usize, Vec<Expr>)> {
        match &super::expression::strip_parens(expr).kind {
            ExprKind::Index(base, argument, _) => {
                let generic = self.lookup_generic(base)?;
                Some((generic, vec![(**argument).clone()]))
            }
            ExprKind::Instance(base, arguments) => {
                Some((self.lookup_generic(base)?, arguments.clone()))
            }
            _ => Some((self.lookup_generic(expr)?, Vec::new())),
        }
    }

    /// Whether the expression is a generic function with fewer explicit type arguments than type
    /// parameters.
    pub(super) fn needs_type_inference(&mut self, expr: &Expr) -> bool {
        let Some((generic, explicit)) = self.split_generic_and_type_arguments(expr) else {
            return false;
        };
        let (parameters, _, is_function) = self.generic_declaration(generic);
        is_function && explicit.len() < parameters.len()
    }

    /// Instantiates a generic type expression such as `T[A, B]`. Returns `None` if the expression
    /// doesn't refer to a generic type.
    pub(super) fn instantiate_type_expr(&mut self, expr: &Expr) -> Option<Id> {
        let (generic, explicit) = self.split_generic_and_type_arguments(expr)?;
        let (parameters, _, is_function) = self.generic_declaration(generic);
        if is_function {
            return None;
        }
        let name = self.objects[generic].name.clone();
        if explicit.len() != parameters.len() {
            let message = match explicit.len() {
                0 => {
                    let shown = crate::show::format_fields(&parameters);
                    format!("cannot use generic type {name}[{shown}] without instantiation")
                }
                few if few < parameters.len() => {
                    format!(
                        "not enough type arguments for type {name}: have {few}, want {}",
                        parameters.len()
                    )
                }
                many => format!(
                    "too many type arguments for type {name}: have {many}, want {}",
                    parameters.len()
                ),
            };
            self.report_error(expr.pos, message);
            return Some(Basic::Invalid.id());
        }
        let arguments: Vec<Id> = explicit
            .iter()
            .map(|argument| self.check_type(argument))
            .collect();
        let positions: Vec<Pos> = explicit.iter().map(|argument| argument.pos).collect();
        let object = self.instantiate(generic, &arguments, &positions);
        Some(object.map_or(Basic::Invalid.id(), |object| self.objects[object].ty))
    }

    /// Instantiates a generic function such as `F[A]`, whose type arguments must all be explicit.
    /// Returns `None` if the expression doesn't refer to a generic function.
    pub(super) fn instantiate_function_expr(&mut self, expr: &Expr) -> Option<Operand> {
        let (generic, explicit) = self.split_generic_and_type_arguments(expr)?;
        let (parameters, _, is_function) = self.generic_declaration(generic);
        if !is_function {
            return None;
        }
        let arguments: Vec<Id> = explicit
            .iter()
            .map(|argument| self.check_type(argument))
            .collect();
        if let Some(extra) = explicit.get(parameters.len()) {
            let (have, want) = (explicit.len(), parameters.len());
            let message = format!("got {have} type arguments but want {want}");
            return Some(self.report_invalid_operand(extra.pos, message));
        }
        if arguments.len() < parameters.len() {
            return Some(self.report_uninstantiated_generic_function(
                expr,
                generic,
                arguments.len(),
            ));
        }
        let positions: Vec<Pos> = explicit.iter().map(|argument| argument.pos).collect();
        Some(match self.instantiate(generic, &arguments, &positions) {
            Some(object) => self.operand_for_object(super::expression::strip_parens(expr), object),
            None => Operand::invalid(),
        })
    }
}
