//! Type-checks fragments. Each is one more file of the main package, and its names replace those of
//! earlier ones. The variables that its statements declare become package-level variables.

use std::sync::Arc;

use super::{
    Checker, ExprRole, FileRef, ObjectKind, Operand, OperandMode, Scope,
    declare::receiver_base_type,
};
use crate::{
    syntax::{Declaration, Expr, ExprKind, File},
    token::Pos,
    types::{Basic, Id, Method, Type},
};

/// The name of the function that holds a fragment's statements. No Go code can refer to it.
pub(crate) const FRAGMENT_FUNCTION: &str = "fragment·";

/// The start of the import paths of the packages whose names a fragment uses without a qualifier.
const IMPLICIT_PATH: &str = "main/";

/// The checker's state for the latest fragment.
#[derive(Clone, Debug, Default)]
pub(crate) struct FragmentContext {
    /// The position of the fragment's first byte.
    start: Pos,
    /// The ID of its [`FRAGMENT_FUNCTION`].
    pub(super) function: u32,
    /// The packages that provide the names which no fragment declares.
    implicit_packages: Vec<usize>,
    /// The variables that its statements declare.
    variables: Vec<usize>,
}

/// A fragment, and what it can use besides the earlier ones.
pub(crate) struct FragmentFile {
    pub(crate) start: Pos,
    pub(crate) file: File,
    /// The names and paths of packages that need no import.
    pub(crate) default_imports: Vec<(String, String)>,
    /// The qualifiers that stand for a package which is already loaded, such as `src` in `src.PutKey`.
    pub(crate) own_packages: Vec<(String, usize)>,
    pub(crate) implicit_packages: Vec<usize>,
}

impl Checker {
    /// Loads a package of names that need no qualifier, unless one with the same source is loaded.
    pub(crate) fn load_implicit_package(&mut self, source: &str) -> usize {
        let path = format!("{IMPLICIT_PATH}{source}");
        let known = self
            .packages
            .iter()
            .position(|package| package.path == path);
        known.unwrap_or_else(|| self.load_library_package(&path, &[source]))
    }

    /// Returns the order in which variables are initialized. A fragment can fail, and those after it
    /// still need the library.
    pub(crate) fn initialization_rank(&self, object: usize) -> u8 {
        match self.packages[self.objects[object].package].path.as_str() {
            _ if self.fragment.is_none() => 0,
            "main" => 2,
            path => u8::from(path.starts_with(IMPLICIT_PATH)),
        }
    }

    /// Adds a fragment to `package` and checks it. Returns the name and path of each of its imports.
    pub(crate) fn check_fragment(
        &mut self,
        package: usize,
        fragment: FragmentFile,
    ) -> Vec<(String, String)> {
        self.fragment = Some(FragmentContext {
            start: fragment.start,
            implicit_packages: fragment.implicit_packages,
            ..FragmentContext::default()
        });
        let (tree, main) = (Arc::new(fragment.file), &mut self.packages[package]);
        let file = main.files.len();
        main.files.push(tree.clone());
        main.source_file_count = file + 1;
        main.inits.clear();
        for declaration in &tree.declarations {
            for name in declaration.names() {
                main.names.remove(&name.text);
            }
            if let Declaration::Type(declared) = declaration {
                main.type_files.insert(declared.name.text.clone(), file);
            }
        }
        self.grow_expr_infos();
        self.current_file = FileRef { package, file };
        self.collect_declarations(&tree);

        let mut imported = Vec::new();
        let mut imports: Scope = std::mem::take(&mut self.packages[package].imports[file]);
        for (name, object) in &imports {
            if let ObjectKind::Package(index) = self.objects[*object].kind {
                self.packages[package].names.remove(name);
                imported.push((name.clone(), self.packages[index].path.clone()));
            }
        }
        let defaults = fragment
            .default_imports
            .into_iter()
            .map(|(name, path)| (name, ObjectKind::Import(path)));
        let own = fragment
            .own_packages
            .into_iter()
            .map(|(name, index)| (name, ObjectKind::Package(index)));
        for (name, kind) in defaults.chain(own) {
            let object = self.new_object((&name, fragment.start), Basic::Invalid.id(), kind);
            imports.entry(name).or_insert(object);
        }
        self.packages[package].imports[file] = imports;

        self.add_methods_to_earlier_types(&tree);
        self.check_files(package, file);
        imported
    }

    fn add_methods_to_earlier_types(&mut self, tree: &File) {
        let FileRef { package, file } = self.current_file;
        for (nth, declaration) in tree.declarations.iter().enumerate() {
            let Declaration::Func(function) = declaration else {
                continue;
            };
            let Some(receiver) = &function.receiver else {
                continue;
            };
            let (base, has_pointer_receiver) = receiver_base_type(&receiver.ty);
            // This fragment's own types are still unresolved, and collect their methods later.
            let Some(base) = base.and_then(|base| self.find_package_object(package, base)) else {
                continue;
            };
            let (ObjectKind::Type, &Type::Named(named)) = (
                &self.objects[base].kind,
                self.types.get(self.objects[base].ty),
            ) else {
                continue;
            };
            let name = &function.name;
            if self.types.named[named].package != package {
                self.report_error(
                    receiver.ty.pos,
                    format!(
                        "cannot define new methods on non-local type {}",
                        receiver.ty
                    ),
                );
                continue;
            }
            let kind = ObjectKind::Unresolved { file, nth, name: 0 };
            let object = self.new_object((&name.text, name.pos), Basic::Invalid.id(), kind);
            let methods = &mut self.types.named[named].methods;
            methods.retain(|method| method.name != name.text);
            methods.push(Method {
                name: name.text.clone(),
                object,
                has_pointer_receiver,
            });
        }
    }

    /// Returns what a name means in a fragment if no fragment declares it.
    pub(super) fn find_implicit_object(&self, name: &str) -> Option<usize> {
        let fragment = self.fragment.as_ref().filter(|_| self.is_in_user_code())?;
        let mut packages = fragment.implicit_packages.iter();
        packages.find_map(|package| self.find_package_object(*package, name))
    }

    fn is_in_fragment_statement(&self) -> bool {
        let fragment = self.fragment.as_ref();
        fragment.is_some_and(|fragment| fragment.function == self.current_function)
            && !self.scopes.is_empty()
    }

    /// Whether a declaration here is visible to later fragments.
    pub(super) fn is_at_fragment_level(&self) -> bool {
        self.is_in_fragment_statement() && self.scopes.len() == 1
    }

    /// Makes an object visible to the rest of this fragment and to later ones, instead of any other
    /// object of its name.
    pub(super) fn declare_for_later_fragments(&mut self, object: usize) {
        let entry = &mut self.objects[object];
        if let (ObjectKind::Variable { .. }, Some(fragment)) = (&entry.kind, &mut self.fragment) {
            entry.kind = ObjectKind::Global;
            fragment.variables.push(object);
        }
        let name = entry.name.clone();
        if self.is_in_fragment_statement() {
            self.scopes[0].insert(name.clone(), object);
        }
        self.packages[self.current_file.package]
            .names
            .insert(name, object);
    }

    /// Checks an assignment in a fragment. It declares the variables that the article has not shown.
    pub(super) fn check_fragment_assignment(&mut self, left: &[Expr], right: &[Expr]) {
        let mut expected: Vec<Option<Id>> = Vec::new();
        for target in left {
            let is_missing =
                matches!(&target.kind, ExprKind::Name(name) if !self.is_declared_by_user(name));
            expected.push(if is_missing {
                None
            } else {
                self.check_assignment_target(target)
            });
        }
        let error_count = self.errors.len();
        let mut types = self.check_assigned_values(&expected, right, "assignment", false);
        // Articles reuse a name such as `resp` for the results of different calls.
        if self.errors.len() > error_count
            && self.is_in_fragment_statement()
            && let [
                Expr {
                    kind: ExprKind::Call(_),
                    ..
                },
            ] = right
        {
            self.errors.truncate(error_count);
            let kept = left.iter().zip(&expected);
            let kept: Vec<_> = kept
                .map(|(target, ty)| ty.filter(|_| !self.is_fragment_variable(target)))
                .collect();
            types = self.check_assigned_values(&kept, right, "assignment", false);
            for (expected, ty) in expected.iter_mut().zip(&types) {
                *expected = expected.filter(|old| {
                    *ty == Basic::Invalid.id() || self.check_type_assignable(*ty, *old).is_ok()
                });
            }
        }
        for ((target, expected), ty) in left.iter().zip(expected).zip(types) {
            if let (ExprKind::Name(name), None) = (&target.kind, expected)
                && name != "_"
            {
                let kind = ObjectKind::Variable {
                    function: self.current_function,
                    escapes: false,
                };
                let object = self.new_object((name, target.pos), ty, kind);
                self.declare_for_later_fragments(object);
                let operand = Operand::new(OperandMode::Variable, ty);
                self.record_expr_info(target, &operand, ExprRole::Object(object));
            }
        }
    }

    fn is_declared_by_user(&self, name: &str) -> bool {
        let FileRef { package, file } = self.current_file;
        let package = &self.packages[package];
        let is_type_argument = package
            .type_arguments
            .get(&file)
            .is_some_and(|names| names.contains_key(name));
        is_type_argument
            || package.names.contains_key(name)
            || self.scopes.iter().any(|scope| scope.contains_key(name))
    }

    /// Whether a checked expression is the name of a variable that an earlier fragment or statement
    /// has declared.
    fn is_fragment_variable(&self, expr: &Expr) -> bool {
        let (ExprKind::Name(_), ExprRole::Object(object), Some(fragment)) =
            (&expr.kind, &self.info(expr).role, &self.fragment)
        else {
            return false;
        };
        let entry = &self.objects[*object];
        entry.kind == ObjectKind::Global
            && (entry.pos < fragment.start || fragment.variables.contains(object))
    }
}
