//! Scopes, and the objects that names refer to.

use std::collections::BTreeMap;

use super::{Checker, FileRef, position_marker};
use crate::{
    constant::Constant,
    syntax::Name,
    token::Pos,
    types::{Basic, Id, Types},
};

/// A named entity in a Go program, such as a package, constant, type, variable or function.
#[derive(Clone, Debug)]
pub(crate) struct Object {
    pub(crate) name: String,
    pub(crate) pos: Pos,
    pub(crate) package: usize,
    pub(crate) ty: Id,
    pub(crate) kind: ObjectKind,
    pub(super) used: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ObjectKind {
    /// A declaration that has not been type-checked yet. `file` is the index of its file, `nth` is
    /// the declaration's index in that file, and `name` is the index of this name among those
    /// declared.
    Unresolved {
        file: usize,
        nth: usize,
        name: usize,
    },
    /// A declaration that is being checked. Referring to it in this state is an initialization
    /// cycle.
    Resolving,
    Package(usize),
    /// The import path of a package that a library package imports. The package is loaded on first
    /// use.
    Import(String),
    Constant(Constant),
    Type,
    /// A local variable. `escapes` is set if a closure captures it or its address is taken, so that
    /// it must be allocated on the heap.
    Variable {
        function: u32,
        escapes: bool,
    },
    /// A package-level variable.
    Global,
    /// A generic type or function. Each set of type arguments creates a separate instance.
    Generic {
        file: usize,
        nth: usize,
    },
    /// A function or method, identified by its file index and its declaration's index in that file.
    Function {
        file: usize,
        nth: usize,
    },
    Builtin(Builtin),
    Nil,
    /// A predeclared name that this compiler doesn't support: the complex number types and their
    /// built-in functions.
    Unsupported,
}

/// One of Go's built-in functions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Builtin {
    Append,
    Cap,
    Clear,
    Close,
    Copy,
    Delete,
    Len,
    Make,
    Max,
    Min,
    New,
    Panic,
    Print,
    Println,
    Recover,
}

const BUILTINS: [(&str, Builtin); 15] = [
    ("append", Builtin::Append),
    ("cap", Builtin::Cap),
    ("clear", Builtin::Clear),
    ("close", Builtin::Close),
    ("copy", Builtin::Copy),
    ("delete", Builtin::Delete),
    ("len", Builtin::Len),
    ("make", Builtin::Make),
    ("max", Builtin::Max),
    ("min", Builtin::Min),
    ("new", Builtin::New),
    ("panic", Builtin::Panic),
    ("print", Builtin::Print),
    ("println", Builtin::Println),
    ("recover", Builtin::Recover),
];

impl Builtin {
    pub(super) fn name(self) -> &'static str {
        let found = BUILTINS.iter().find(|builtin| builtin.1 == self);
        found.map_or("", |builtin| builtin.0)
    }
}

/// Maps the names declared in one block to their object indexes.
pub(super) type Scope = BTreeMap<String, usize>;

impl Checker {
    pub(super) fn declare_predeclared_names(&mut self) {
        let type_names = Types::predeclared_types().chain([
            ("error", self.types.error),
            ("any", self.types.any),
            ("byte", self.types.byte),
            ("rune", self.types.rune),
        ]);
        let mut predeclared: Vec<(&str, Id, ObjectKind)> = type_names
            .map(|(name, ty)| (name, ty, ObjectKind::Type))
            .collect();
        for value in [true, false] {
            let name = if value { "true" } else { "false" };
            let kind = ObjectKind::Constant(Constant::Bool(value));
            predeclared.push((name, Basic::UntypedBool.id(), kind));
        }
        predeclared.push(("nil", Basic::Nil.id(), ObjectKind::Nil));
        let builtin = |(name, builtin)| (name, Basic::Invalid.id(), ObjectKind::Builtin(builtin));
        predeclared.extend(BUILTINS.into_iter().map(builtin));
        for name in ["complex64", "complex128", "complex", "real", "imag"] {
            predeclared.push((name, Basic::Invalid.id(), ObjectKind::Unsupported));
        }
        let comparable = self.types.declare_comparable();
        predeclared.push(("comparable", comparable, ObjectKind::Type));
        for (name, ty, kind) in predeclared {
            let object = self.new_object((name, 0), ty, kind);
            self.universe.insert(name.to_owned(), object);
        }
    }

    pub(super) fn new_object(
        &mut self,
        (name, pos): (&str, Pos),
        ty: Id,
        kind: ObjectKind,
    ) -> usize {
        self.objects.push(Object {
            name: name.to_owned(),
            pos,
            package: self.current_file.package,
            ty,
            kind,
            used: false,
        });
        self.objects.len() - 1
    }

    /// Declares a name in the innermost scope, or reports an error if that scope already has it.
    /// Ignores `_`.
    pub(super) fn declare_in_innermost_scope(&mut self, name: &Name, object: usize) {
        if name.text == "_" {
            return;
        }
        if self.is_at_fragment_level() {
            return self.declare_for_later_fragments(object);
        }
        let scope = self
            .scopes
            .last_mut()
            .expect("local declarations are always inside a scope");
        if let Some(other) = scope.get(&name.text).copied() {
            self.objects[object].used = true;
            return self.report_redeclared(name, other);
        }
        scope.insert(name.text.clone(), object);
    }

    pub(super) fn report_redeclared(&mut self, name: &Name, other: usize) {
        let text = &name.text;
        let other = self.objects[other].pos;
        let other = position_marker(other);
        let message =
            format!("{text} redeclared in this block\n\t{other}: other declaration of {text}");
        self.report_error(name.pos, message);
    }

    /// Declares a variable of the current function in the innermost scope and returns its object
    /// index.
    pub(super) fn declare_local_variable(&mut self, name: &Name, ty: Id) -> usize {
        let function = self.current_function;
        let escapes = false;
        let object = self.new_object(
            (&name.text, name.pos),
            ty,
            ObjectKind::Variable { function, escapes },
        );
        self.declare_in_innermost_scope(name, object);
        object
    }

    /// Runs `check` in a new scope.
    pub(super) fn with_scope<T>(&mut self, check: impl FnOnce(&mut Self) -> T) -> T {
        self.with_block_scope(0, check)
    }

    /// Runs `check` in a new scope for the block that begins at `start`. The position is used in
    /// errors about `goto`.
    pub(super) fn with_block_scope<T>(
        &mut self,
        start: Pos,
        check: impl FnOnce(&mut Self) -> T,
    ) -> T {
        self.scopes.push(Scope::new());
        self.labels.begin_block(start);
        let result = check(self);
        self.labels.end_block();
        self.scopes.pop();
        result
    }

    /// Returns the object that a name refers to, resolving its declaration if necessary. Searches
    /// local scopes, type parameters, the package, the file's imports and the universe, in that
    /// order.
    pub(super) fn lookup_name(&mut self, name: &str) -> Option<usize> {
        let local = self.scopes.iter().rev().find_map(|scope| scope.get(name));
        if let Some(object) = local {
            return Some(*object);
        }
        let FileRef { package, file } = self.current_file;
        let package = &self.packages[package];
        let type_argument = package
            .type_arguments
            .get(&file)
            .and_then(|type_argument| type_argument.get(name));
        let found = type_argument
            .or_else(|| package.names.get(name))
            .or_else(|| {
                package
                    .imports
                    .get(file)
                    .and_then(|imports| imports.get(name))
            })
            .or_else(|| self.universe.get(name));
        let object = found.copied().or_else(|| self.find_implicit_object(name))?;
        self.resolve_declaration(object);
        Some(object)
    }

    /// Marks a local variable as heap-allocated, because its address is taken or a closure captures
    /// it.
    pub(super) fn mark_escaping(&mut self, object: usize) {
        if let ObjectKind::Variable { escapes, .. } = &mut self.objects[object].kind {
            *escapes = true;
        }
    }
}
