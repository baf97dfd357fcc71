//! Names and what they stand for.

use std::collections::BTreeMap;

use super::{Checker, FilePlace, at};
use crate::{
    constant::Constant,
    syntax::Name,
    token::Pos,
    types::{Basic, Id, Types},
};

/// What a name stands for.
#[derive(Clone, Debug)]
pub(crate) struct Object {
    pub(crate) name: String,
    pub(crate) pos: Pos,
    pub(crate) package: usize,
    pub(crate) ty: Id,
    pub(crate) what: What,
    pub(super) used: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum What {
    /// A declaration that wasn't read yet: its file, its place there, the name's place in it.
    Unread {
        file: usize,
        nth: usize,
        name: usize,
    },
    /// It is being read: whoever needs it now goes in a circle.
    Reading,
    Package(usize),
    /// A package that the library imports: it is read once something of it is asked for.
    Import(String),
    Constant(Constant),
    Type,
    /// A variable of a function; one that outlives its function, or is pointed at, lives apart.
    Variable {
        function: u32,
        apart: bool,
    },
    /// A variable of a package.
    Global,
    /// What has parameters for types: each use makes one of its own.
    Generic {
        file: usize,
        nth: usize,
    },
    /// Where its body stands.
    Function {
        file: usize,
        nth: usize,
    },
    Builtin(Builtin),
    Nil,
    /// Complex numbers, and what makes and takes them apart.
    Missing,
}

/// The functions that every program has.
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

/// The names of one block.
pub(super) type Scope = BTreeMap<String, usize>;

impl Checker {
    pub(super) fn fill_universe(&mut self) {
        let type_names = Types::basics().chain([
            ("error", self.types.error),
            ("any", self.types.any),
            ("byte", self.types.byte),
            ("rune", self.types.rune),
        ]);
        let mut all: Vec<(&str, Id, What)> = type_names
            .map(|(name, ty)| (name, ty, What::Type))
            .collect();
        for value in [true, false] {
            let name = if value { "true" } else { "false" };
            let what = What::Constant(Constant::Bool(value));
            all.push((name, Basic::UntypedBool.id(), what));
        }
        all.push(("nil", Basic::Nil.id(), What::Nil));
        let builtin = |(name, builtin)| (name, Basic::Invalid.id(), What::Builtin(builtin));
        all.extend(BUILTINS.into_iter().map(builtin));
        for name in ["complex64", "complex128", "complex", "real", "imag"] {
            all.push((name, Basic::Invalid.id(), What::Missing));
        }
        let comparable = self.types.comparable();
        all.push(("comparable", comparable, What::Type));
        for (name, ty, what) in all {
            let object = self.object((name, 0), ty, what);
            self.universe.insert(name.to_owned(), object);
        }
    }

    pub(super) fn object(&mut self, (name, pos): (&str, Pos), ty: Id, what: What) -> usize {
        self.objects.push(Object {
            name: name.to_owned(),
            pos,
            package: self.place.package,
            ty,
            what,
            used: false,
        });
        self.objects.len() - 1
    }

    /// Declares a name in the innermost block.
    pub(super) fn declare(&mut self, name: &Name, object: usize) {
        if name.text == "_" {
            return;
        }
        let scope = self
            .scopes
            .last_mut()
            .expect("a name is declared in a block");
        if let Some(other) = scope.get(&name.text).copied() {
            self.objects[object].used = true;
            return self.redeclared(name, other);
        }
        scope.insert(name.text.clone(), object);
    }

    pub(super) fn redeclared(&mut self, name: &Name, other: usize) {
        let text = &name.text;
        let other = self.objects[other].pos;
        let other = at(other);
        let why =
            format!("{text} redeclared in this block\n\t{other}: other declaration of {text}");
        self.fault(name.pos, why);
    }

    /// Declares a variable of the function that is looked at.
    pub(super) fn variable(&mut self, name: &Name, ty: Id) -> usize {
        let function = self.function;
        let apart = false;
        let object = self.object(
            (&name.text, name.pos),
            ty,
            What::Variable { function, apart },
        );
        self.declare(name, object);
        object
    }

    /// Runs `look` in a block of its own.
    pub(super) fn scoped<T>(&mut self, look: impl FnOnce(&mut Self) -> T) -> T {
        self.within_block(0, look)
    }

    /// The same, where its first letter is known.
    pub(super) fn within_block<T>(&mut self, start: Pos, look: impl FnOnce(&mut Self) -> T) -> T {
        self.scopes.push(Scope::new());
        self.labels.begin_block(start);
        let found = look(self);
        self.labels.end_block();
        self.scopes.pop();
        found
    }

    /// The object that a name stands for here.
    pub(super) fn find(&mut self, name: &str) -> Option<usize> {
        let local = self.scopes.iter().rev().find_map(|scope| scope.get(name));
        if let Some(object) = local {
            return Some(*object);
        }
        let FilePlace { package, file } = self.place;
        let package = &self.packages[package];
        let given = package.given.get(&file).and_then(|given| given.get(name));
        let found = given
            .or_else(|| package.names.get(name))
            .or_else(|| {
                package
                    .imports
                    .get(file)
                    .and_then(|imports| imports.get(name))
            })
            .or_else(|| self.universe.get(name));
        let object = *found?;
        self.resolve(object);
        Some(object)
    }

    /// Marks a variable that is pointed at, or used by a function within.
    pub(super) fn set_apart(&mut self, object: usize) {
        if let What::Variable { apart, .. } = &mut self.objects[object].what {
            *apart = true;
        }
    }
}
