//! Packages and what they declare: read when somebody asks for it.

use std::{collections::BTreeSet, mem, rc::Rc};

use super::{Checker, FilePlace, Object, Package, What, at, typing::embedded_name};
use crate::{
    parse,
    syntax::{
        Block, Constants, Declaration, ExprKind, File, Function, Name, TypeDeclaration, Variables,
    },
    token::Pos,
    types::{Basic, Field, Id, Method, Type},
};

/// What belongs to the declaration that is looked at; another one may be needed in between.
#[derive(Default)]
struct Saved {
    place: FilePlace,
    scopes: Vec<super::Scope>,
    function: u32,
    results: Vec<Id>,
    named_results: bool,
    needs: BTreeSet<usize>,
    loops: Vec<super::Loop>,
    iota: Option<i128>,
}

impl Checker {
    fn swap(&mut self, saved: &mut Saved) {
        mem::swap(&mut self.place, &mut saved.place);
        mem::swap(&mut self.scopes, &mut saved.scopes);
        mem::swap(&mut self.function, &mut saved.function);
        mem::swap(&mut self.results, &mut saved.results);
        mem::swap(&mut self.named_results, &mut saved.named_results);
        mem::swap(&mut self.needs, &mut saved.needs);
        mem::swap(&mut self.loops, &mut saved.loops);
        mem::swap(&mut self.iota, &mut saved.iota);
    }

    /// Looks at something else in between.
    pub(super) fn apart<T>(
        &mut self,
        place: FilePlace,
        look: impl FnOnce(&mut Self) -> T,
    ) -> (T, BTreeSet<usize>) {
        let mut saved = Saved {
            place,
            ..Saved::default()
        };
        self.swap(&mut saved);
        let found = look(self);
        self.swap(&mut saved);
        (found, saved.needs)
    }

    /// Adds a package with its files.
    pub(crate) fn add(&mut self, path: &str, files: Vec<File>) -> usize {
        let package = self.packages.len();
        let name = files.first().and_then(|file| file.package.as_ref());
        let name = name.map(|name| name.text.clone()).unwrap_or_default();
        self.types.packages.push(name);
        self.packages.push(Package {
            path: path.to_owned(),
            written: files.len(),
            files: files.into_iter().map(Rc::new).collect(),
            ..Package::default()
        });
        self.make_room();
        let files = self.packages[package].files.clone();
        for (file, tree) in files.iter().enumerate() {
            let place = FilePlace { package, file };
            self.apart(place, |checker| checker.collect(tree));
        }
        package
    }

    pub(super) fn import(&mut self, path: &str) -> Option<usize> {
        if let Some(known) = self
            .packages
            .iter()
            .position(|package| package.path == path)
        {
            return Some(known);
        }
        let mut files = Vec::new();
        for text in (self.library)(path)? {
            let file = parse::brief(&text, self.next_pos, &mut self.next_id);
            self.sources.insert(self.next_pos, text.as_str().into());
            self.next_pos += text.len() as Pos + 1;
            let file = file.unwrap_or_else(|fault| panic!("the library's {path}: {fault:?}"));
            files.push(file);
        }
        Some(self.add(path, files))
    }

    /// Notes what a file imports and declares.
    fn collect(&mut self, tree: &File) {
        let FilePlace { package, file } = self.place;
        let mut imports = super::Scope::new();
        let is_library = self.packages[package].path != "main";
        for import in &tree.imports {
            if is_library {
                let last = import.path.rsplit('/').next().unwrap_or_default();
                let name = import.name.as_ref().map_or(last, |name| &name.text);
                let what = What::Import(import.path.clone());
                let object = self.object((name, import.pos), Basic::Invalid.id(), what);
                imports.insert(name.to_owned(), object);
                continue;
            }
            let Some(of) = self.import(&import.path) else {
                let why = format!("package {} is not in std", import.path);
                self.fault(import.pos, why);
                continue;
            };
            let own = self.types.packages[of].clone();
            let name = import.name.as_ref().map_or(own, |name| name.text.clone());
            if name == "." {
                let names = self.packages[of].names.iter();
                let open = names.filter(|name| name.0.starts_with(char::is_uppercase));
                imports.extend(open.map(|(name, object)| (name.clone(), *object)));
                continue;
            }
            let object = self.object((&name, import.pos), Basic::Invalid.id(), What::Package(of));
            if name != "_" {
                imports.insert(name, object);
            }
        }
        self.packages[package].imports.push(imports);
        for (nth, declaration) in tree.declarations.iter().enumerate() {
            let names: Vec<&Name> = match declaration {
                Declaration::Const(constants) => constants.names.iter().collect(),
                Declaration::Var(variables) => variables.names.iter().collect(),
                Declaration::Type(declared) => vec![&declared.name],
                Declaration::Func(function) if function.receiver.is_some() => vec![],
                Declaration::Func(function) if function.name.text == "init" => {
                    let what = What::Function { file, nth };
                    let init = self.object(("init", function.name.pos), Basic::Invalid.id(), what);
                    self.packages[package].inits.push(init);
                    vec![]
                }
                Declaration::Func(function) => vec![&function.name],
            };
            for (name, text) in names.into_iter().enumerate() {
                let what = What::Unread { file, nth, name };
                let object = self.object((&text.text, text.pos), Basic::Invalid.id(), what);
                if text.text == "_" {
                    if let Declaration::Var(_) = declaration {
                        self.packages[package].blanks.push(object);
                    }
                    continue;
                }
                let names = &mut self.packages[package].names;
                if let Some(other) = names.get(&text.text).copied() {
                    self.redeclared(text, other);
                } else {
                    names.insert(text.text.clone(), object);
                }
            }
        }
    }

    /// Reads the declaration of an object, if nobody has.
    pub(crate) fn resolve(&mut self, object: usize) {
        let Object { package, what, .. } = &self.objects[object];
        let What::Unread { file, nth, name } = *what else {
            if *what == What::Reading {
                let Object { name, pos, .. } = self.objects[object].clone();
                self.fault(pos, self.circle(object, &name));
                self.objects[object].what = What::Global;
            }
            return;
        };
        let package = *package;
        self.objects[object].what = What::Reading;
        self.reading.push(object);
        let tree = self.packages[package].files[file].clone();
        let place = FilePlace { package, file };
        let ((), needs) = self.apart(place, |checker| match &tree.declarations[nth] {
            Declaration::Const(constants) => checker.constant(object, constants, name),
            Declaration::Type(TypeDeclaration {
                type_parameters, ..
            })
            | Declaration::Func(Function {
                type_parameters, ..
            }) if !type_parameters.is_empty() && !checker.is_instance(object) => {
                checker.objects[object].what = What::Generic { file, nth };
            }
            Declaration::Type(declaration) => checker.type_declaration(object, declaration),
            Declaration::Var(variables) => checker.globals(object, variables, (file, nth)),
            Declaration::Func(function) => {
                let signature = checker.signature(&function.signature);
                checker.objects[object].ty = checker.types.id(Type::Func(signature));
                checker.objects[object].what = What::Function { file, nth };
            }
        });
        self.reading.pop();
        self.needed.entry(object).or_default().extend(needs);
    }

    /// How an object comes to need itself.
    fn circle(&self, object: usize, name: &str) -> String {
        let from = self.reading.iter().position(|read| *read == object);
        let round = &self.reading[from.unwrap_or_default()..];
        let mut why = format!("initialization cycle for {name}");
        for (place, object) in round.iter().enumerate() {
            let next = round.get(place + 1).unwrap_or(&round[0]);
            let [one, two] = [object, next].map(|object| &self.objects[*object]);
            why.push_str(&format!(
                "\n\t{}: {} refers to {}",
                at(one.pos),
                one.name,
                two.name
            ));
        }
        why
    }

    /// A constant, of a package or a function.
    pub(super) fn constant(&mut self, object: usize, constants: &Constants, name: usize) {
        self.iota = Some(constants.iota);
        let ty = constants.ty.as_ref().map(|ty| self.ty(ty));
        let pos = constants.names[name].pos;
        let value = if let Some(value) = constants.values.get(name) {
            let found = self.value(value);
            let found = match ty {
                Some(ty) => self.assignable(value, found, Some(ty), "constant declaration"),
                None => found,
            };
            if found.value.is_none() && found.is_valid() {
                let shown = self.describe(value, &found);
                self.fault(value.pos, format!("{shown} is not constant"));
            }
            found
        } else {
            self.invalid(pos, "missing init expr for const declaration")
        };
        self.iota = None;
        self.objects[object].ty = value.ty;
        let zero = super::Constant::Bool(false);
        self.objects[object].what = What::Constant(value.value.unwrap_or(zero));
    }

    /// A type with a name, of a package or a function.
    pub(super) fn type_declaration(&mut self, object: usize, declared: &TypeDeclaration) {
        if declared.alias {
            self.objects[object].ty = self.ty(&declared.ty);
            self.objects[object].what = What::Type;
            return;
        }
        if self.is_parameter(&declared.ty) {
            let why = "cannot use a type parameter as RHS in type declaration";
            self.fault(declared.ty.pos, why);
        }
        let FilePlace { package, .. } = self.place;
        let id = self.types.name(&declared.name.text, package);
        let place = self.types.named.len() - 1;
        self.types.named[place].made = self.made_of(object);
        // It may be needed for what it is made of.
        self.objects[object].ty = id;
        self.objects[object].what = What::Type;
        if self.scopes.is_empty() {
            self.types.named[place].methods = self.methods(&declared.name.text, place);
        }
        self.fields_and_methods(declared, place);
        let made_of = self.ty(&declared.ty);
        self.types.named[place].under = self.types.under_id(made_of);
        if self.holds(made_of, id, 0) {
            let name = &declared.name.text;
            let why = format!("invalid recursive type: {name} refers to itself");
            self.fault(declared.name.pos, why);
            self.types.named[place].under = Basic::Invalid.id();
        }
    }

    /// Says which methods are called as a field is.
    fn fields_and_methods(&mut self, declared: &TypeDeclaration, place: usize) {
        let ExprKind::StructType(fields) = &declared.ty.kind else {
            return;
        };
        for method in self.types.named[place].methods.clone() {
            let name = &method.name;
            let same = fields.iter().find_map(|field| match &field.name {
                Some(own) => (own.text == *name).then_some(own.pos),
                None => (embedded_name(&field.ty) == *name).then_some(match &field.ty.kind {
                    ExprKind::Star(to) => to.pos,
                    _ => field.ty.pos,
                }),
            });
            if let Some(other) = same {
                let other = at(other);
                let why = format!("field and method with the same name {name}");
                let why = format!("{why}\n\t{other}: other declaration of {name}");
                self.fault(self.objects[method.object].pos, why);
            }
        }
    }

    /// Whether a value of a type has one of another within.
    fn holds(&self, ty: Id, wanted: Id, depth: u32) -> bool {
        if ty == wanted || depth > 100 {
            return true;
        }
        match self.types.under(ty) {
            Type::Array(_, of) => self.holds(*of, wanted, depth + 1),
            Type::Struct(fields) => {
                let holds = |field: &Field| self.holds(field.ty, wanted, depth + 1);
                fields.iter().any(holds)
            }
            _ => false,
        }
    }

    /// The methods that a package declares for one of its types.
    fn methods(&mut self, ty: &str, place: usize) -> Vec<Method> {
        let package = self.place.package;
        let files = self.packages[package].files.clone();
        let written = self.packages[package].written;
        let arguments = self.types.named[place].made.clone().map(|made| made.1);
        let mut methods: Vec<Method> = Vec::new();
        for (file, tree) in files.iter().take(written).enumerate() {
            for (nth, declaration) in tree.declarations.iter().enumerate() {
                let Declaration::Func(Function {
                    receiver: Some(receiver),
                    name,
                    span,
                    ..
                }) = declaration
                else {
                    continue;
                };
                let (of, by_pointer) = receiver_of(&receiver.ty);
                if of != Some(ty) {
                    continue;
                }
                let (file, nth) = match &arguments {
                    Some(arguments) => {
                        let names = super::generic::names_in(&receiver.ty);
                        let given = names.into_iter().zip(arguments.iter().copied()).collect();
                        (self.again(file, *span, true, given), 0)
                    }
                    None => (file, nth),
                };
                let what = What::Unread { file, nth, name: 0 };
                let object = self.object((&name.text, name.pos), Basic::Invalid.id(), what);
                if let Some(other) = methods.iter().find(|method| method.name == name.text) {
                    let (text, other) = (&name.text, self.objects[other.object].pos);
                    let why = format!("method {ty}.{text} already declared at {}", at(other));
                    self.fault(name.pos, why);
                    continue;
                }
                methods.push(Method {
                    name: name.text.clone(),
                    object,
                    by_pointer,
                });
            }
        }
        methods
    }

    fn globals(&mut self, object: usize, variables: &Variables, (file, nth): (usize, usize)) {
        let package = self.place.package;
        let names = &self.packages[package].names;
        // Nobody can name a `_`, but it may be what is read.
        let own = |name: &Name| match name.text.as_str() {
            "_" => Some(object).filter(|object| self.objects[*object].pos == name.pos),
            text => Some(names.get(text).copied().unwrap_or(object)),
        };
        let objects: Vec<Option<usize>> = variables.names.iter().map(own).collect();
        for object in objects.iter().flatten() {
            self.objects[*object].what = What::Reading;
        }
        let types = self.initial(variables);
        for (object, ty) in objects.iter().zip(types) {
            if let Some(object) = *object {
                self.objects[object].ty = ty;
                self.objects[object].what = What::Global;
            }
        }
        if !variables.values.is_empty() {
            self.packages[package].variables.push((file, nth, object));
        }
    }

    /// Looks at the body of a function.
    pub(crate) fn body(&mut self, file: usize, nth: usize) {
        let package = self.place.package;
        self.body_of(package, file, nth);
    }

    /// Reads a function whose body was left out so far.
    fn read_body(&mut self, package: usize, file: usize, nth: usize) {
        let tree = &mut self.packages[package].files[file];
        let Declaration::Func(function) = &tree.declarations[nth] else {
            return;
        };
        // Of those that were read, each ends somewhere.
        let (start, end) = function.span;
        if function.body.as_ref().is_none_or(|body| body.end > 0) {
            return;
        }
        let sources = self.sources.range(..=start).next_back();
        let (base, text) = sources.expect("it was read");
        let text = &text[(start - base) as usize..(end - base) as usize];
        let read = parse::again((text, start), &mut self.next_id, true);
        let read = read.unwrap_or_else(|fault| panic!("the library's function: {fault:?}"));
        Rc::make_mut(tree).declarations[nth] = read;
        self.make_room();
    }

    /// Looks at the body of a function of any package, and notes what it needs.
    pub(crate) fn body_of(&mut self, package: usize, file: usize, nth: usize) {
        self.read_body(package, file, nth);
        let tree = self.packages[package].files[file].clone();
        let Declaration::Func(function) = &tree.declarations[nth] else {
            return;
        };
        let Some(body) = &function.body else {
            return;
        };
        let place = FilePlace { package, file };
        let ((), needs) = self.apart(place, |checker| checker.function_body(function, body));
        let is_own = |object: &Object| {
            object.package == package && object.what == What::Function { file, nth }
        };
        let object = self.objects.iter().position(is_own);
        if let Some(object) = object {
            self.needed.entry(object).or_default().extend(needs);
        }
    }

    fn function_body(&mut self, function: &Function, body: &Block) {
        self.functions += 1;
        self.function = self.functions;
        let receiver = function.receiver.as_deref();
        if let Some(receiver) = receiver {
            let (of, _) = receiver_of(&receiver.ty);
            if let Some(object) =
                of.and_then(|name| self.packages[self.place.package].names.get(name))
            {
                self.resolve(*object);
            }
        }
        let fields = receiver.into_iter().chain(&function.signature.parameters);
        let fields: Vec<_> = fields.cloned().collect();
        self.parameters_and_body(&fields, &function.signature, body);
    }
}

/// The type that a receiver is of, and whether it is a pointer to one.
pub(super) fn receiver_of(ty: &crate::syntax::Expr) -> (Option<&str>, bool) {
    match &ty.kind {
        ExprKind::Name(name) => (Some(name), false),
        ExprKind::Star(to) => (receiver_of(to).0, true),
        ExprKind::Paren(inside) => receiver_of(inside),
        ExprKind::Instance(of, _) => receiver_of(of),
        _ => (None, false),
    }
}
