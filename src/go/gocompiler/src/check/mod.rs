//! The type checker. It resolves names, computes types and constants, and reports errors in the
//! wording of Go's compiler.
//!
//! It takes parsed packages and produces an `ExprInfo` for each expression, indexed by expression
//! ID. The bodies of library functions are checked only when a program needs them.

mod assign;
mod builtins;
mod calls;
mod constraints;
mod declare;
mod expression;
mod fragment;
mod generic;
mod infer;
mod labels;
mod limits;
mod literal;
mod lookup;
mod operand;
mod operators;
mod scope;
mod statement;
mod switch;
mod terminating;
mod type_expr;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

pub(super) use fragment::{FRAGMENT_FUNCTION, FragmentFile};
pub(super) use lookup::{FieldStep, Member, MemberKind};
pub(super) use operand::{Operand, OperandMode};
pub(super) use scope::{Builtin, Object, ObjectKind};

use super::{
    constant::Constant,
    scan::CompileError,
    syntax::{ConstSpec, Declaration, Expr, File, Function, VarSpec},
    token::Pos,
    types::{Basic, Id, Types},
};
use fragment::FragmentContext;
use generic::Generics;
use labels::Labels;
use scope::Scope;

/// The result of type-checking an expression: its type, its value if it is constant, and the kind
/// of thing that it denotes.
#[derive(Clone, Debug)]
pub(super) struct ExprInfo {
    pub(super) ty: Id,
    pub(super) value: Option<Constant>,
    pub(super) role: ExprRole,
}

/// The kind of thing that an expression denotes, such as a value, a type or a named object.
#[derive(Clone, Debug, Default)]
pub(super) enum ExprRole {
    #[default]
    Value,
    /// A type, as used in conversions and composite literals.
    Type,
    /// An identifier that refers to the object with this index.
    Object(usize),
    /// A field or method selected from a value or a type.
    Member(Member),
    Builtin(Builtin),
    /// An expression used in the `v, ok` form, which also yields a bool.
    CommaOk,
}

/// A Go package and the names that it declares.
#[derive(Clone, Debug, Default)]
pub(super) struct Package {
    pub(super) path: String,
    pub(super) files: Vec<Arc<File>>,
    names: BTreeMap<String, usize>,
    /// For each file, the objects that its imports bring into scope, by name.
    imports: Vec<BTreeMap<String, usize>>,
    /// The number of files up to the last source file. The others are instantiations of generic
    /// declarations, parsed again with their type arguments bound.
    source_file_count: usize,
    type_arguments: BTreeMap<usize, BTreeMap<String, usize>>,
    /// The file that last declared each type, if the files are fragments.
    type_files: BTreeMap<String, usize>,
    /// The declaration of each package-level variable that has an initial value, as (file index,
    /// declaration index), by the variable's index in `Checker::objects`.
    pub(super) initializers: BTreeMap<usize, (usize, usize)>,
    /// The indices into `Checker::objects` of the package-level variables named `_`.
    blank_variables: Vec<usize>,
    inits: Vec<usize>,
}

/// Identifies the package and file whose scope is used to look up names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct FileRef {
    package: usize,
    file: usize,
}

/// The type checker's state for a program and the library packages that it imports.
#[derive(Clone)]
pub(super) struct Checker {
    pub(super) types: Types,
    pub(super) objects: Vec<Object>,
    pub(super) packages: Vec<Package>,
    pub(super) infos: Vec<ExprInfo>,
    pub(super) errors: Vec<CompileError>,
    universe: BTreeMap<String, usize>,
    current_file: FileRef,
    scopes: Vec<Scope>,
    /// The stack of objects whose declarations are being resolved. Each object depends on the next
    /// one. The stack is used to report initialization cycles.
    resolving: Vec<usize>,
    /// The number of expressions, types and statements that are being checked.
    depth: usize,
    /// The ID of the function being checked. Each function literal has its own ID.
    current_function: u32,
    function_count: u32,
    results: Vec<Id>,
    named_results: bool,
    /// The objects that the current package-level declaration depends on.
    current_dependencies: BTreeSet<usize>,
    pub(super) dependencies: BTreeMap<usize, BTreeSet<usize>>,
    break_targets: Vec<BreakTarget>,
    /// The label of the statement being checked, if it has one.
    label: Option<String>,
    labels: Labels,
    iota: Option<i128>,
    /// Maps the function ID of each function literal to that of its enclosing function.
    enclosing_functions: BTreeMap<u32, u32>,
    pub(super) captures: BTreeMap<u32, BTreeSet<usize>>,
    /// Maps the expression ID of each function literal to its function ID.
    pub(super) literal_functions: BTreeMap<u32, u32>,
    /// For each `range` loop over a function, the helper function from the `iter` package that
    /// fetches the loop's values. Maps the ID of the range expression to the helper's index in
    /// `objects`.
    pub(super) range_func_helpers: BTreeMap<u32, usize>,
    /// Each function parameter's index in `objects`, keyed by (ID of the parameter's type
    /// expression, position of the parameter's name).
    pub(super) parameters: BTreeMap<(u32, Pos), usize>,
    /// The objects of variables declared by `var` or by a type switch, keyed by the position
    /// of the name or the case.
    pub(super) variables: BTreeMap<Pos, usize>,
    /// Returns the source files of the library package with a given import path.
    pub(super) library: fn(&str) -> Option<Vec<String>>,
    pub(super) next_id: u32,
    /// The position at which the next loaded source file starts. All files share one position
    /// space.
    pub(super) next_pos: Pos,
    /// The text of each loaded source file, keyed by its start position.
    pub(super) sources: BTreeMap<Pos, Arc<str>>,
    generics: Generics,
    /// `None` for a complete program.
    pub(super) fragment: Option<FragmentContext>,
    /// What stands before the dot of [`COMPLETION_PLACEHOLDER`], once that has been checked.
    pub(super) completed: Option<Qualifier>,
}

/// The name that stands for whatever the user is about to type after a dot.
pub(super) const COMPLETION_PLACEHOLDER: &str = "EtcdscopeCompletion";

#[derive(Clone, Debug)]
pub(super) enum Qualifier {
    Package(usize),
    /// A value of this type, or the type itself.
    Type(Id),
    /// A name that is not declared.
    Undeclared(String),
}

/// Returns a placeholder for `pos` in an error message. It is replaced with the file, line and
/// column when the errors are formatted.
pub(super) fn position_marker(pos: Pos) -> String {
    format!("\u{1}{pos}\u{1}")
}

/// An enclosing statement that `break` can leave, or that `continue` can target if it is a loop.
#[derive(Clone, Debug)]
struct BreakTarget {
    label: Option<String>,
    is_loop: bool,
}

impl Checker {
    pub(super) fn new(library: fn(&str) -> Option<Vec<String>>) -> Self {
        let types = Types::new();
        let mut checker = Self {
            types,
            objects: Vec::new(),
            packages: vec![Package::default()],
            infos: Vec::new(),
            errors: Vec::new(),
            universe: BTreeMap::new(),
            current_file: FileRef::default(),
            scopes: Vec::new(),
            resolving: Vec::new(),
            depth: 0,
            current_function: 0,
            function_count: 0,
            results: Vec::new(),
            named_results: false,
            current_dependencies: BTreeSet::new(),
            dependencies: BTreeMap::new(),
            break_targets: Vec::new(),
            label: None,
            labels: Labels::default(),
            iota: None,
            enclosing_functions: BTreeMap::new(),
            captures: BTreeMap::new(),
            literal_functions: BTreeMap::new(),
            range_func_helpers: BTreeMap::new(),
            parameters: BTreeMap::new(),
            variables: BTreeMap::new(),
            library,
            next_id: 0,
            next_pos: 0,
            sources: BTreeMap::new(),
            generics: Generics::default(),
            fragment: None,
            completed: None,
        };
        checker.declare_predeclared_names();
        checker
    }

    fn report_error(&mut self, pos: Pos, message: impl Into<String>) {
        self.errors.push((pos, message.into()));
    }

    fn report_invalid_operand(&mut self, pos: Pos, message: impl Into<String>) -> Operand {
        self.report_error(pos, message);
        Operand::invalid()
    }

    /// Returns a type's name as it is written in the current package.
    fn display_type(&self, ty: Id) -> String {
        self.types.type_name(ty, self.current_file.package)
    }

    /// Returns the recorded type information for an expression that has been checked.
    pub(super) fn info(&self, expr: &Expr) -> &ExprInfo {
        &self.infos[expr.id as usize]
    }

    /// Extends `infos` with a placeholder for each newly parsed expression.
    fn grow_expr_infos(&mut self) {
        let unknown = ExprInfo {
            ty: Basic::Invalid.id(),
            value: None,
            role: ExprRole::Value,
        };
        self.infos.resize(self.next_id as usize, unknown);
    }

    fn record_expr_info(&mut self, expr: &Expr, operand: &Operand, role: ExprRole) {
        self.infos[expr.id as usize] = ExprInfo {
            ty: operand.ty,
            value: operand.value.clone(),
            role,
        };
    }

    /// Checks the user's package in the same order as Go's compiler: types, other declarations,
    /// function bodies and finally unused imports.
    pub(super) fn check_package(&mut self, package: usize) {
        self.check_files(package, 0);
        self.report_unused_imports(package);
    }

    fn check_files(&mut self, package: usize, first_file: usize) {
        let files = self.packages[package].files.clone();
        let mut all = Vec::new();
        for (file, tree) in files.iter().enumerate().skip(first_file) {
            let each = tree.declarations.iter().enumerate();
            all.extend(each.map(|(index, declaration)| (file, index, declaration)));
        }
        for (file, _, declaration) in &all {
            self.current_file = FileRef {
                package,
                file: *file,
            };
            if let Declaration::Type(declared) = declaration {
                self.resolve_package_level_declaration(&declared.name.text);
            }
        }
        for (file, _, declaration) in &all {
            self.current_file = FileRef {
                package,
                file: *file,
            };
            match declaration {
                Declaration::Const(ConstSpec { names, .. })
                | Declaration::Var(VarSpec { names, .. }) => {
                    names
                        .iter()
                        .for_each(|name| self.resolve_package_level_declaration(&name.text));
                }
                Declaration::Func(function) if function.receiver.is_none() => {
                    self.resolve_package_level_declaration(&function.name.text);
                }
                _ => {}
            }
        }
        for object in self.packages[package].blank_variables.clone() {
            self.resolve_declaration(object);
        }
        for (file, index, declaration) in all {
            self.current_file = FileRef { package, file };
            match declaration {
                Declaration::Func(function) if self.is_generic(function) => {
                    self.check_generic_declaration(&function.name.text);
                }
                Declaration::Func(function) => {
                    self.check_top_level_function(function, (file, index));
                }
                Declaration::Type(declared) => self.check_generic_declaration(&declared.name.text),
                _ => {}
            }
        }
        self.check_generic_instance_bodies(package);
    }

    fn check_top_level_function(&mut self, function: &Function, (file, index): (usize, usize)) {
        let (name, signature) = (function.name.text.as_str(), &function.signature);
        let parameter_and_result_count = signature.parameters.len() + signature.results.len();
        if matches!(name, "main" | "init")
            && function.receiver.is_none()
            && parameter_and_result_count > 0
        {
            let message = "must have no arguments and no return values";
            self.report_error(function.name.pos, format!("func {name} {message}"));
        }
        if function.body.is_none() {
            self.report_error(function.name.pos, "missing function body");
        }
        self.check_body(file, index);
    }

    /// Resolves and returns the object that the library package `path` declares as `name`. Panics
    /// if there is none.
    pub(super) fn library_object(&mut self, path: &str, name: &str) -> usize {
        let package = self
            .import_package(path)
            .expect("the library has this package");
        let object = self.packages[package].names[name];
        self.resolve_declaration(object);
        object
    }

    /// Returns the top-level names that the library package `path` declares.
    pub(super) fn library_package_names(&mut self, path: &str) -> Vec<String> {
        let package = self
            .import_package(path)
            .expect("the library has this package");
        self.packages[package].names.keys().cloned().collect()
    }

    pub(super) fn find_package_object(&self, package: usize, name: &str) -> Option<usize> {
        self.packages[package].names.get(name).copied()
    }

    /// Returns the objects of a package's `init` functions, in the order in which they run.
    pub(super) fn init_functions(&self, package: usize) -> Vec<usize> {
        self.packages[package].inits.clone()
    }

    fn resolve_package_level_declaration(&mut self, name: &str) {
        let known = self.packages[self.current_file.package]
            .names
            .get(name)
            .copied();
        if let Some(object) = known {
            self.resolve_declaration(object);
        }
    }

    fn report_unused_imports(&mut self, package: usize) {
        let imported = self.packages[package].imports.clone();
        for (name, object) in imported.iter().flatten() {
            let Object {
                pos,
                used,
                kind: what,
                ..
            } = &self.objects[*object];
            let (pos, ObjectKind::Package(imported_package)) = (*pos, what) else {
                continue;
            };
            if *used {
                continue;
            }
            let path = &self.packages[*imported_package].path;
            let last = path.rsplit('/').next().unwrap_or_default();
            let message = if last == name {
                format!("{path:?} imported and not used")
            } else {
                format!("{path:?} imported as {name} and not used")
            };
            self.report_error(pos, message);
        }
    }
}
