//! What a tree means: names, types, constants, and what Go's compiler would say against it.
//!
//! In come packages, out comes what is known of each expression, by its number. Bodies of the
//! library's functions are looked at only when a program needs them.

mod assign;
mod bound;
mod builtins;
mod calls;
mod declare;
mod ends;
mod expression;
mod generic;
mod infer;
mod labels;
mod literal;
mod lookup;
mod operand;
mod operators;
mod scope;
mod statement;
mod switch;
mod typing;

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

pub(super) use lookup::{FieldStep, Member, MemberKind};
pub(super) use operand::{Mode, Operand};
pub(super) use scope::{Builtin, Object, What};

use super::{
    constant::Constant,
    scan::Fault,
    syntax::{Constants, Declaration, Expr, File, Function, Variables},
    token::Pos,
    types::{Basic, Id, Types},
};
use generic::Generics;
use labels::Labels;
use scope::Scope;

/// What is known of an expression.
#[derive(Clone, Debug)]
pub(super) struct Info {
    pub(super) ty: Id,
    pub(super) value: Option<Constant>,
    pub(super) role: Role,
}

/// What an expression is to the one who asks for its value.
#[derive(Clone, Debug, Default)]
pub(super) enum Role {
    #[default]
    Value,
    /// A type: it makes conversions and literals.
    Type,
    /// A name that stands for this object.
    Object(usize),
    /// A member of a value or a type.
    Member(Member),
    Builtin(Builtin),
    /// It gives a second value: whether there was a first.
    Both,
}

/// One package.
#[derive(Debug, Default)]
pub(super) struct Package {
    pub(super) path: String,
    pub(super) files: Vec<Rc<File>>,
    names: BTreeMap<String, usize>,
    /// What each file imports.
    imports: Vec<BTreeMap<String, usize>>,
    /// How many files it has; behind them stand declarations that were read once more, with the
    /// types that their parameters stand for.
    written: usize,
    given: BTreeMap<usize, BTreeMap<String, usize>>,
    /// Variables with a value, and which names each needs, in the order of their declaration.
    pub(super) variables: Vec<(usize, usize, usize)>,
    /// Those that nobody can name.
    blanks: Vec<usize>,
    inits: Vec<usize>,
}

/// Where a name is looked up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct FilePlace {
    package: usize,
    file: usize,
}

/// Looks at packages.
pub(super) struct Checker {
    pub(super) types: Types,
    pub(super) objects: Vec<Object>,
    pub(super) packages: Vec<Package>,
    pub(super) infos: Vec<Info>,
    pub(super) faults: Vec<Fault>,
    universe: BTreeMap<String, usize>,
    place: FilePlace,
    scopes: Vec<Scope>,
    /// The declarations that are being read, each for the one before it.
    reading: Vec<usize>,
    /// The function that is looked at: each literal has its own number.
    function: u32,
    functions: u32,
    results: Vec<Id>,
    named_results: bool,
    /// What the current package-level declaration needs.
    needs: BTreeSet<usize>,
    pub(super) needed: BTreeMap<usize, BTreeSet<usize>>,
    loops: Vec<Loop>,
    /// The label before the statement that is looked at.
    label: Option<String>,
    labels: Labels,
    iota: Option<i128>,
    /// In which function each literal stands, and what it uses of those around it.
    around: BTreeMap<u32, u32>,
    pub(super) captures: BTreeMap<u32, BTreeSet<usize>>,
    /// The functions' numbers, by those of their literals.
    pub(super) literals: BTreeMap<u32, u32>,
    /// What gives the values of loops over functions, by the numbers of these.
    pub(super) pulls: BTreeMap<u32, usize>,
    /// Parameters, by the number of their type's expression and where their names stand.
    pub(super) parameters: BTreeMap<(u32, Pos), usize>,
    /// Variables of functions that no expression declares, by where they stand.
    pub(super) locals: BTreeMap<Pos, usize>,
    /// Reads the library's packages.
    pub(super) library: fn(&str) -> Option<Vec<String>>,
    pub(super) next_id: u32,
    /// Where the next source begins.
    pub(super) next_pos: Pos,
    /// The sources by where they begin.
    pub(super) sources: BTreeMap<Pos, Rc<str>>,
    generics: Generics,
}

/// A place within a message: it is written out where the lines are known.
pub(super) fn at(pos: Pos) -> String {
    format!("\u{1}{pos}\u{1}")
}

/// What a `break` or `continue` can leave.
#[derive(Clone, Debug)]
struct Loop {
    label: Option<String>,
    loops: bool,
}

impl Checker {
    pub(super) fn new(library: fn(&str) -> Option<Vec<String>>) -> Self {
        let types = Types::new();
        let mut checker = Self {
            types,
            objects: Vec::new(),
            packages: vec![Package::default()],
            infos: Vec::new(),
            faults: Vec::new(),
            universe: BTreeMap::new(),
            place: FilePlace::default(),
            scopes: Vec::new(),
            reading: Vec::new(),
            function: 0,
            functions: 0,
            results: Vec::new(),
            named_results: false,
            needs: BTreeSet::new(),
            needed: BTreeMap::new(),
            loops: Vec::new(),
            label: None,
            labels: Labels::default(),
            iota: None,
            around: BTreeMap::new(),
            captures: BTreeMap::new(),
            literals: BTreeMap::new(),
            pulls: BTreeMap::new(),
            parameters: BTreeMap::new(),
            locals: BTreeMap::new(),
            library,
            next_id: 0,
            next_pos: 0,
            sources: BTreeMap::new(),
            generics: Generics::default(),
        };
        checker.fill_universe();
        checker
    }

    fn fault(&mut self, pos: Pos, why: impl Into<String>) {
        self.faults.push((pos, why.into()));
    }

    fn invalid(&mut self, pos: Pos, why: impl Into<String>) -> Operand {
        self.fault(pos, why);
        Operand::invalid()
    }

    /// A type's name as this package sees it.
    fn name_of(&self, ty: Id) -> String {
        self.types.show(ty, self.place.package)
    }

    /// What is known of an expression that was looked at.
    pub(super) fn info(&self, expr: &Expr) -> &Info {
        &self.infos[expr.id as usize]
    }

    /// Makes room for what will be known of the expressions read so far.
    fn make_room(&mut self) {
        let unknown = Info {
            ty: Basic::Invalid.id(),
            value: None,
            role: Role::Value,
        };
        self.infos.resize(self.next_id as usize, unknown);
    }

    fn note(&mut self, expr: &Expr, operand: &Operand, role: Role) {
        self.infos[expr.id as usize] = Info {
            ty: operand.ty,
            value: operand.value.clone(),
            role,
        };
    }

    /// Looks at a whole package of the visitor's, in the order of Go's compiler: types, the other
    /// names, what functions do; then at what it leaves unused.
    pub(super) fn whole(&mut self, package: usize) {
        let files = self.packages[package].files.clone();
        let mut all = Vec::new();
        for (file, tree) in files.iter().enumerate() {
            let each = tree.declarations.iter().enumerate();
            all.extend(each.map(|(nth, declaration)| (file, nth, declaration)));
        }
        for (file, _, declaration) in &all {
            self.place = FilePlace {
                package,
                file: *file,
            };
            if let Declaration::Type(declared) = declaration {
                self.named(&declared.name.text);
            }
        }
        for (file, _, declaration) in &all {
            self.place = FilePlace {
                package,
                file: *file,
            };
            match declaration {
                Declaration::Const(Constants { names, .. })
                | Declaration::Var(Variables { names, .. }) => {
                    names.iter().for_each(|name| self.named(&name.text));
                }
                Declaration::Func(function) if function.receiver.is_none() => {
                    self.named(&function.name.text);
                }
                _ => {}
            }
        }
        for object in self.packages[package].blanks.clone() {
            self.resolve(object);
        }
        for (file, nth, declaration) in all {
            self.place = FilePlace { package, file };
            match declaration {
                Declaration::Func(function) if self.is_generic(function) => {
                    self.tried(&function.name.text);
                }
                Declaration::Func(function) => self.own_function(function, (file, nth)),
                Declaration::Type(declared) => self.tried(&declared.name.text),
                _ => {}
            }
        }
        self.bodies_of_instances(package);
        self.unused_imports(package);
    }

    fn own_function(&mut self, function: &Function, (file, nth): (usize, usize)) {
        let (name, signature) = (function.name.text.as_str(), &function.signature);
        let given = signature.parameters.len() + signature.results.len();
        if matches!(name, "main" | "init") && function.receiver.is_none() && given > 0 {
            let why = "must have no arguments and no return values";
            self.fault(function.name.pos, format!("func {name} {why}"));
        }
        if function.body.is_none() {
            self.fault(function.name.pos, "missing function body");
        }
        self.body(file, nth);
    }

    /// What the library declares under a name.
    pub(super) fn library_object(&mut self, path: &str, name: &str) -> usize {
        let package = self.import(path).expect("the library has this package");
        let object = self.packages[package].names[name];
        self.resolve(object);
        object
    }

    /// What a package of the library declares.
    pub(super) fn names_of(&mut self, path: &str) -> Vec<String> {
        let package = self.import(path).expect("the library has this package");
        self.packages[package].names.keys().cloned().collect()
    }

    /// The `main` of a package.
    pub(super) fn main_of(&self, package: usize) -> usize {
        self.packages[package].names["main"]
    }

    pub(super) fn global_of(&self, package: usize, name: &str) -> Option<usize> {
        self.packages[package].names.get(name).copied()
    }

    /// The functions that a package runs before `main`, in their order.
    pub(super) fn inits_of(&self, package: usize) -> Vec<usize> {
        self.packages[package].inits.clone()
    }

    fn named(&mut self, name: &str) {
        let known = self.packages[self.place.package].names.get(name).copied();
        if let Some(object) = known {
            self.resolve(object);
        }
    }

    fn unused_imports(&mut self, package: usize) {
        let imported = self.packages[package].imports.clone();
        for (name, object) in imported.iter().flatten() {
            let Object {
                pos, used, what, ..
            } = &self.objects[*object];
            let (pos, What::Package(of)) = (*pos, what) else {
                continue;
            };
            if *used {
                continue;
            }
            let path = &self.packages[*of].path;
            let last = path.rsplit('/').next().unwrap_or_default();
            let why = if last == name {
                format!("{path:?} imported and not used")
            } else {
                format!("{path:?} imported as {name} and not used")
            };
            self.fault(pos, why);
        }
    }
}
