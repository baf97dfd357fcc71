//! Loads packages and resolves their declarations. Each declaration is resolved lazily, on first
//! use.

use std::{collections::BTreeSet, mem, sync::Arc};

use super::{
    Checker, FRAGMENT_FUNCTION, FileRef, Object, ObjectKind, Package, limits::MAX_TYPE_DEPTH,
    position_marker, type_expr::embedded_field_name,
};
use crate::{
    parse,
    syntax::{Block, ConstSpec, Declaration, ExprKind, File, Function, TypeDeclaration, VarSpec},
    token::Pos,
    types::{Basic, Field, Id, Method, Type},
};

/// The checker state that belongs to one declaration. While the checker resolves a dependency of
/// that declaration, this state is set aside.
#[derive(Default)]
struct DeclarationContext {
    current_file: FileRef,
    scopes: Vec<super::Scope>,
    function: u32,
    results: Vec<Id>,
    named_results: bool,
    dependencies: BTreeSet<usize>,
    loops: Vec<super::BreakTarget>,
    iota: Option<i128>,
}

impl Checker {
    fn swap_declaration_context(&mut self, saved: &mut DeclarationContext) {
        mem::swap(&mut self.current_file, &mut saved.current_file);
        mem::swap(&mut self.scopes, &mut saved.scopes);
        mem::swap(&mut self.current_function, &mut saved.function);
        mem::swap(&mut self.results, &mut saved.results);
        mem::swap(&mut self.named_results, &mut saved.named_results);
        mem::swap(&mut self.current_dependencies, &mut saved.dependencies);
        mem::swap(&mut self.break_targets, &mut saved.loops);
        mem::swap(&mut self.iota, &mut saved.iota);
    }

    /// Runs `check` in the file `place` with empty per-declaration state (no local scopes or
    /// enclosing function), then restores the previous state. Returns the result of `check` and the
    /// package-level objects that the checked code depends on.
    pub(super) fn with_fresh_context<T>(
        &mut self,
        place: FileRef,
        check: impl FnOnce(&mut Self) -> T,
    ) -> (T, BTreeSet<usize>) {
        let mut saved = DeclarationContext {
            current_file: place,
            ..DeclarationContext::default()
        };
        self.swap_declaration_context(&mut saved);
        let result = check(self);
        self.swap_declaration_context(&mut saved);
        (result, saved.dependencies)
    }

    /// Registers a package and collects the declarations of its files. Returns the package's index.
    pub(crate) fn add_package(&mut self, path: &str, files: Vec<File>) -> usize {
        let package = self.packages.len();
        let name = files.first().and_then(|file| file.package.as_ref());
        let name = name.map(|name| name.text.clone()).unwrap_or_default();
        self.types.packages.push(name);
        self.packages.push(Package {
            path: path.to_owned(),
            source_file_count: files.len(),
            files: files.into_iter().map(Arc::new).collect(),
            ..Package::default()
        });
        self.grow_expr_infos();
        let files = self.packages[package].files.clone();
        for (file, tree) in files.iter().enumerate() {
            let place = FileRef { package, file };
            self.with_fresh_context(place, |checker| checker.collect_declarations(tree));
        }
        package
    }

    pub(super) fn import_package(&mut self, path: &str) -> Option<usize> {
        if let Some(index) = self
            .packages
            .iter()
            .position(|package| package.path == path)
        {
            return Some(index);
        }
        Some(self.load_library_package(path, &(self.library)(path)?))
    }

    pub(super) fn load_library_package(
        &mut self,
        path: &str,
        sources: &[impl AsRef<str>],
    ) -> usize {
        let mut files = Vec::new();
        for text in sources.iter().map(AsRef::as_ref) {
            let file = parse::parse_without_bodies(text, self.next_pos, &mut self.next_id);
            self.sources.insert(self.next_pos, text.into());
            self.next_pos += text.len() as Pos + 1;
            let file = file.unwrap_or_else(|error| panic!("the library's {path}: {error:?}"));
            files.push(file);
        }
        self.add_package(path, files)
    }

    /// Records a file's imports and creates an unresolved object for each package-level name that
    /// it declares.
    pub(super) fn collect_declarations(&mut self, tree: &File) {
        let FileRef { package, file } = self.current_file;
        let mut imports = super::Scope::new();
        let is_library = self.packages[package].path != "main";
        for import in &tree.imports {
            if is_library {
                let last = import.path.rsplit('/').next().unwrap_or_default();
                let name = import.name.as_ref().map_or(last, |name| &name.text);
                let kind = ObjectKind::Import(import.path.clone());
                let object = self.new_object((name, import.pos), Basic::Invalid.id(), kind);
                imports.insert(name.to_owned(), object);
                continue;
            }
            let Some(imported) = self.import_package(&import.path) else {
                let message = format!("package {} is not in std", import.path);
                self.report_error(import.pos, message);
                continue;
            };
            let package_name = self.types.packages[imported].clone();
            let name = import
                .name
                .as_ref()
                .map_or(package_name, |name| name.text.clone());
            if name == "." {
                let names = self.packages[imported].names.iter();
                let exported = names.filter(|name| name.0.starts_with(char::is_uppercase));
                imports.extend(exported.map(|(name, object)| (name.clone(), *object)));
                continue;
            }
            let object = self.new_object(
                (&name, import.pos),
                Basic::Invalid.id(),
                ObjectKind::Package(imported),
            );
            if name != "_" {
                imports.insert(name, object);
            }
        }
        self.packages[package].imports.push(imports);
        for (nth, declaration) in tree.declarations.iter().enumerate() {
            if let Declaration::Func(Function {
                receiver: None,
                name,
                ..
            }) = declaration
                && name.text == "init"
            {
                let kind = ObjectKind::Function { file, nth };
                let init = self.new_object(("init", name.pos), Basic::Invalid.id(), kind);
                self.packages[package].inits.push(init);
            }
            for (name, text) in declaration.names().iter().enumerate() {
                let kind = ObjectKind::Unresolved { file, nth, name };
                let object = self.new_object((&text.text, text.pos), Basic::Invalid.id(), kind);
                if let Declaration::Var(_) = declaration {
                    self.variables.insert(text.pos, object);
                }
                if text.text == "_" {
                    if let Declaration::Var(_) = declaration {
                        self.packages[package].blank_variables.push(object);
                    }
                    continue;
                }
                let names = &mut self.packages[package].names;
                if let Some(other) = names.get(&text.text).copied() {
                    self.report_redeclared(text, other);
                } else {
                    names.insert(text.text.clone(), object);
                }
            }
        }
    }

    /// Type-checks an object's declaration unless it is already resolved. Reports an initialization
    /// cycle if the object is still being resolved.
    pub(crate) fn resolve_declaration(&mut self, object: usize) {
        let Object {
            package,
            kind: what,
            ..
        } = &self.objects[object];
        let ObjectKind::Unresolved { file, nth, name } = *what else {
            if *what == ObjectKind::Resolving {
                let Object { name, pos, .. } = self.objects[object].clone();
                self.report_error(pos, self.init_cycle_message(object, &name));
                self.objects[object].kind = ObjectKind::Global;
            }
            return;
        };
        let package = *package;
        self.objects[object].kind = ObjectKind::Resolving;
        self.resolving.push(object);
        let tree = self.packages[package].files[file].clone();
        let place = FileRef { package, file };
        let ((), dependencies) =
            self.with_fresh_context(place, |checker| match &tree.declarations[nth] {
                Declaration::Const(constants) => {
                    checker.check_const_declaration(object, constants, name);
                }
                Declaration::Type(TypeDeclaration {
                    type_parameters, ..
                })
                | Declaration::Func(Function {
                    type_parameters, ..
                }) if !type_parameters.is_empty() && !checker.is_generic_instance(object) => {
                    checker.objects[object].kind = ObjectKind::Generic { file, nth };
                }
                Declaration::Type(declaration) => {
                    checker.check_type_declaration(object, declaration);
                }
                Declaration::Var(variables) => {
                    checker.check_package_variables(variables, (file, nth));
                }
                Declaration::Func(function) => {
                    let signature = checker.resolve_signature(&function.signature);
                    checker.objects[object].ty = checker.types.intern(Type::Func(signature));
                    checker.objects[object].kind = ObjectKind::Function { file, nth };
                }
            });
        self.resolving.pop();
        self.dependencies
            .entry(object)
            .or_default()
            .extend(dependencies);
    }

    /// Builds the "initialization cycle" error, which lists the references that lead from `object`
    /// back to itself.
    fn init_cycle_message(&self, object: usize, name: &str) -> String {
        let from = self.resolving.iter().position(|read| *read == object);
        let cycle = &self.resolving[from.unwrap_or_default()..];
        let mut message = format!("initialization cycle for {name}");
        for (index, object) in cycle.iter().enumerate() {
            let next = cycle.get(index + 1).unwrap_or(&cycle[0]);
            let [referrer, referenced] = [object, next].map(|object| &self.objects[*object]);
            message.push_str(&format!(
                "\n\t{}: {} refers to {}",
                position_marker(referrer.pos),
                referrer.name,
                referenced.name
            ));
        }
        message
    }

    /// Evaluates one name of a `const` declaration, at package level or in a function, and stores
    /// its type and value in `object`.
    pub(super) fn check_const_declaration(
        &mut self,
        object: usize,
        constants: &ConstSpec,
        name_index: usize,
    ) {
        self.iota = Some(constants.iota);
        let ty = constants.ty.as_ref().map(|ty| self.check_type(ty));
        let pos = constants.names[name_index].pos;
        let value = if let Some(value) = constants.values.get(name_index) {
            let operand = self.check_value(value);
            let operand = match ty {
                Some(ty) => self.check_assignable(value, operand, Some(ty), "constant declaration"),
                None => operand,
            };
            if operand.value.is_none() && operand.is_valid() {
                let shown = self.describe_operand(value, &operand);
                self.report_error(value.pos, format!("{shown} is not constant"));
            }
            operand
        } else {
            self.report_invalid_operand(pos, "missing init expr for const declaration")
        };
        self.iota = None;
        self.objects[object].ty = value.ty;
        let zero = super::Constant::Bool(false);
        self.objects[object].kind = ObjectKind::Constant(value.value.unwrap_or(zero));
    }

    /// Checks a named type or alias declaration, at package level or in a function, and stores the
    /// type in `object`.
    pub(super) fn check_type_declaration(&mut self, object: usize, declared: &TypeDeclaration) {
        if declared.alias {
            self.objects[object].ty = self.check_type(&declared.ty);
            self.objects[object].kind = ObjectKind::Type;
            return;
        }
        if self.is_type_parameter_expr(&declared.ty) {
            let message = "cannot use a type parameter as RHS in type declaration";
            self.report_error(declared.ty.pos, message);
        }
        let FileRef { package, .. } = self.current_file;
        let id = self.types.declare_named(&declared.name.text, package);
        let named_index = self.types.named.len() - 1;
        self.types.named[named_index].instance_of = self.generic_origin_of_instance(object);
        // Register the type before checking its definition, which may refer to it.
        self.objects[object].ty = id;
        self.objects[object].kind = ObjectKind::Type;
        if self.scopes.is_empty() {
            self.types.named[named_index].methods =
                self.collect_methods(&declared.name.text, named_index);
        }
        self.check_field_method_conflicts(declared, named_index);
        let definition = self.check_type(&declared.ty);
        self.types.named[named_index].underlying = self.types.underlying_id(definition);
        if self.contains_by_value(definition, id, 0) {
            let name = &declared.name.text;
            let message = format!("invalid recursive type: {name} refers to itself");
            self.report_error(declared.name.pos, message);
            self.types.named[named_index].underlying = Basic::Invalid.id();
        }
    }

    /// Reports each method of a struct type that has the same name as one of its fields.
    fn check_field_method_conflicts(&mut self, declared: &TypeDeclaration, named_index: usize) {
        let ExprKind::StructType(fields) = &declared.ty.kind else {
            return;
        };
        for method in self.types.named[named_index].methods.clone() {
            let name = &method.name;
            let conflict = fields.iter().find_map(|field| match &field.name {
                Some(field_name) => (field_name.text == *name).then_some(field_name.pos),
                None => (embedded_field_name(&field.ty) == *name).then_some(match &field.ty.kind {
                    ExprKind::Star(to) => to.pos,
                    _ => field.ty.pos,
                }),
            });
            if let Some(other) = conflict {
                let other = position_marker(other);
                let message = format!("field and method with the same name {name}");
                let message = format!("{message}\n\t{other}: other declaration of {name}");
                self.report_error(self.objects[method.object].pos, message);
            }
        }
    }

    /// Whether `ty` is `target` or contains it without indirection, as an array element or struct
    /// field. Nesting deeper than 100 levels also counts as `true`.
    fn contains_by_value(&self, ty: Id, target: Id, depth: u32) -> bool {
        if ty == target || depth > 2 * MAX_TYPE_DEPTH {
            return true;
        }
        match self.types.underlying(ty) {
            Type::Array(_, element) => self.contains_by_value(*element, target, depth + 1),
            Type::Struct(fields) => {
                let holds = |field: &Field| self.contains_by_value(field.ty, target, depth + 1);
                fields.iter().any(holds)
            }
            _ => false,
        }
    }

    /// Returns the methods that the current package declares for the type named `ty`. For an
    /// instance of a generic type, each method is instantiated with the same type arguments.
    fn collect_methods(&mut self, ty: &str, named_index: usize) -> Vec<Method> {
        let package = self.current_file.package;
        let files = self.packages[package].files.clone();
        let owner = &self.packages[package];
        let first_file = owner.type_files.get(ty).copied().unwrap_or_default();
        let source_files = (first_file..owner.source_file_count)
            .filter(|file| !owner.type_arguments.contains_key(file));
        let source_files: Vec<usize> = source_files.collect();
        let arguments = self.types.named[named_index]
            .instance_of
            .clone()
            .map(|made| made.1);
        let mut methods: Vec<Method> = Vec::new();
        for file in source_files {
            for (nth, declaration) in files[file].declarations.iter().enumerate() {
                let Declaration::Func(Function {
                    receiver: Some(receiver),
                    name,
                    span,
                    ..
                }) = declaration
                else {
                    continue;
                };
                let (base_type, by_pointer) = receiver_base_type(&receiver.ty);
                if base_type != Some(ty) {
                    continue;
                }
                let (file, nth) = match &arguments {
                    Some(arguments) => {
                        let names = super::generic::receiver_type_parameters(&receiver.ty);
                        let bindings = names.into_iter().zip(arguments.iter().copied()).collect();
                        (
                            self.reparse_with_type_arguments(file, *span, true, bindings),
                            0,
                        )
                    }
                    None => (file, nth),
                };
                let kind = ObjectKind::Unresolved { file, nth, name: 0 };
                let object = self.new_object((&name.text, name.pos), Basic::Invalid.id(), kind);
                if let Some(other) = methods.iter().find(|method| method.name == name.text) {
                    let (text, other) = (&name.text, self.objects[other.object].pos);
                    let message = format!(
                        "method {ty}.{text} already declared at {}",
                        position_marker(other)
                    );
                    self.report_error(name.pos, message);
                    continue;
                }
                methods.push(Method {
                    name: name.text.clone(),
                    object,
                    has_pointer_receiver: by_pointer,
                });
            }
        }
        methods
    }

    fn check_package_variables(&mut self, variables: &VarSpec, declaration: (usize, usize)) {
        let names = variables.names.iter();
        let objects: Vec<usize> = names.map(|name| self.variables[&name.pos]).collect();
        for object in &objects {
            self.objects[*object].kind = ObjectKind::Resolving;
        }
        let types = self.check_var_initializers(variables);
        for (object, ty) in objects.into_iter().zip(types) {
            self.objects[object].ty = ty;
            self.objects[object].kind = ObjectKind::Global;
            if !variables.values.is_empty() {
                let package = &mut self.packages[self.current_file.package];
                package.initializers.insert(object, declaration);
            }
        }
    }

    /// Type-checks the body of a function in the current package.
    pub(crate) fn check_body(&mut self, file: usize, nth: usize) {
        let package = self.current_file.package;
        self.check_body_in_package(package, file, nth);
    }

    /// Parses a library function's body if the initial parse skipped it.
    fn parse_skipped_body(&mut self, package: usize, file: usize, nth: usize) {
        let tree = &mut self.packages[package].files[file];
        let Declaration::Func(function) = &tree.declarations[nth] else {
            return;
        };
        // A skipped body is an empty placeholder whose end position is 0.
        let (start, end) = function.span;
        if function.body.as_ref().is_none_or(|body| body.end > 0) {
            return;
        }
        let sources = self.sources.range(..=start).next_back();
        let (base, text) = sources.expect("the function's source is registered");
        let text = &text[(start - base) as usize..(end - base) as usize];
        let parsed = parse::reparse_declaration((text, start), &mut self.next_id, true);
        let parsed = parsed.unwrap_or_else(|error| panic!("the library's function: {error:?}"));
        Arc::make_mut(tree).declarations[nth] = parsed;
        self.grow_expr_infos();
    }

    /// Type-checks the body of a function in any package and records the objects that it depends
    /// on.
    pub(crate) fn check_body_in_package(&mut self, package: usize, file: usize, nth: usize) {
        self.parse_skipped_body(package, file, nth);
        let tree = self.packages[package].files[file].clone();
        let Declaration::Func(function) = &tree.declarations[nth] else {
            return;
        };
        let Some(body) = &function.body else {
            return;
        };
        let place = FileRef { package, file };
        let ((), dependencies) =
            self.with_fresh_context(place, |checker| checker.check_function_body(function, body));
        let is_this_function = |object: &Object| {
            object.package == package && object.kind == ObjectKind::Function { file, nth }
        };
        let object = self.objects.iter().position(is_this_function);
        if let Some(object) = object {
            self.dependencies
                .entry(object)
                .or_default()
                .extend(dependencies);
        }
    }

    fn check_function_body(&mut self, function: &Function, body: &Block) {
        self.function_count += 1;
        self.current_function = self.function_count;
        if let Some(fragment) = self
            .fragment
            .as_mut()
            .filter(|_| function.name.text == FRAGMENT_FUNCTION)
        {
            fragment.function = self.current_function;
        }
        let receiver = function.receiver.as_deref();
        if let Some(receiver) = receiver {
            let (base, _) = receiver_base_type(&receiver.ty);
            if let Some(object) =
                base.and_then(|name| self.packages[self.current_file.package].names.get(name))
            {
                self.resolve_declaration(*object);
            }
        }
        let fields = receiver.into_iter().chain(&function.signature.parameters);
        let fields: Vec<_> = fields.cloned().collect();
        self.check_parameters_and_body(&fields, &function.signature, body);
    }
}

/// Returns the name of a receiver's base type (`None` if it is not a named type) and whether the
/// receiver is a pointer.
pub(super) fn receiver_base_type(ty: &crate::syntax::Expr) -> (Option<&str>, bool) {
    match &ty.kind {
        ExprKind::Name(name) => (Some(name), false),
        ExprKind::Star(to) => (receiver_base_type(to).0, true),
        ExprKind::Paren(inside) => receiver_base_type(inside),
        ExprKind::Instance(base, _) => receiver_base_type(base),
        _ => (None, false),
    }
}
