//! Declarations with parameters for types: each set of arguments makes one of its own, read once
//! more with names for them.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use super::{Checker, FilePlace, Operand, What};
use crate::{
    parse,
    scan::Fault,
    syntax::{Declaration, Expr, ExprKind, Field, File, Function, Span},
    token::Pos,
    types::{Basic, Id, Type},
};

/// What was made for what was made for another one, and so on; and all together. Who needs more has
/// no end.
const LEVEL_MAX: usize = 50;
const INSTANCES_MAX: usize = 5_000;
/// Types within a type that is written out.
const PARTS_MAX: usize = 1_000;

/// What was made of declarations with parameters.
#[derive(Debug, Default)]
pub(super) struct Generics {
    /// By the declaration and its arguments.
    made: BTreeMap<(usize, Vec<Id>), usize>,
    of: BTreeMap<usize, (usize, Vec<Id>)>,
    /// Each one made with its own parameters, which are types that nobody else has.
    tried: BTreeMap<usize, (usize, Vec<Id>)>,
    /// Where a declaration that was read once more begins: where it ends, and where it was written.
    again: BTreeMap<Pos, (Pos, Pos)>,
    /// Those whose arguments may not be what they are.
    refused: BTreeSet<usize>,
    /// How many others each file was made for.
    levels: BTreeMap<(usize, usize), usize>,
}

/// The names that a receiver gives its type's arguments.
pub(super) fn names_in(receiver: &Expr) -> Vec<String> {
    match &receiver.kind {
        ExprKind::Star(to) | ExprKind::Paren(to) => names_in(to),
        ExprKind::Instance(_, arguments) => arguments.iter().map(crate::show::expression).collect(),
        _ => Vec::new(),
    }
}

impl Checker {
    pub(super) fn is_instance(&self, object: usize) -> bool {
        self.generics.of.contains_key(&object)
    }

    /// Whether an expression is a parameter for types.
    pub(super) fn is_parameter(&self, expr: &Expr) -> bool {
        let FilePlace { package, file } = self.place;
        let given = self.packages[package].given.get(&file);
        match (&super::expression::unwrapped(expr).kind, given) {
            (ExprKind::Name(name), Some(given)) => {
                given.contains_key(name)
                    && !self.scopes.iter().any(|scope| scope.contains_key(name))
            }
            _ => false,
        }
    }

    /// How many others what is looked at was made for.
    fn level(&self) -> usize {
        let FilePlace { package, file } = self.place;
        let level = self.generics.levels.get(&(package, file));
        level.copied().unwrap_or_default()
    }

    pub(super) fn made_of(&self, object: usize) -> Option<(usize, Vec<Id>)> {
        self.generics.of.get(&object).cloned()
    }

    /// Where the text was written that stands at a place.
    pub(crate) fn origin(&self, pos: Pos) -> Pos {
        match self.generics.again.range(..=pos).next_back() {
            Some((start, (end, origin))) if pos <= *end => self.origin(pos - start + origin),
            _ => pos,
        }
    }

    /// A fault with the places where its text was written.
    pub(crate) fn as_written(&self, (pos, why): Fault) -> Fault {
        let parts = why.split('\u{1}').enumerate();
        let parts = parts.map(|(nth, part)| match part.parse() {
            Ok(pos) if nth % 2 == 1 => super::at(self.origin(pos)),
            _ => part.to_owned(),
        });
        (self.origin(pos), parts.collect())
    }

    /// Whether a function has parameters for types, or is a method of what has some.
    pub(super) fn is_generic(&self, function: &Function) -> bool {
        let of = function.receiver.as_ref();
        let of = of.is_some_and(|receiver| !names_in(&receiver.ty).is_empty());
        of || !function.type_parameters.is_empty()
    }

    /// Looks at a declaration with parameters, whoever uses it.
    pub(super) fn tried(&mut self, name: &str) {
        let known = self.packages[self.place.package].names.get(name).copied();
        if let Some(object) = known {
            self.resolve(object);
            if matches!(self.objects[object].what, What::Generic { .. }) {
                self.own(object);
            }
        }
    }

    /// Looks at the bodies of all that a package's declarations with parameters became. What is
    /// wrong with one is said once, of the declaration itself.
    pub(super) fn bodies_of_instances(&mut self, package: usize) {
        let mut file = self.packages[package].written;
        while file < self.packages[package].files.len() {
            self.place = FilePlace { package, file };
            file += 1;
            let is_refused = |object: &usize| match self.objects[*object].what {
                What::Unread { file: own, .. } => {
                    own + 1 == file && self.objects[*object].package == package
                }
                _ => false,
            };
            if self.generics.refused.iter().any(is_refused) {
                continue;
            }
            let mut known = std::mem::take(&mut self.faults);
            self.body(file - 1, 0);
            for fault in std::mem::take(&mut self.faults) {
                let origin = self.origin(fault.0);
                if known.iter().all(|known| self.origin(known.0) != origin) {
                    known.push(fault);
                }
            }
            self.faults = known;
        }
    }

    /// Reads a declaration of this package once more, with names for types.
    pub(super) fn again(
        &mut self,
        file: usize,
        (start, end): Span,
        is_function: bool,
        given: Vec<(String, Id)>,
    ) -> usize {
        let (base, source) = self
            .sources
            .range(..=start)
            .next_back()
            .expect("it was read");
        let text = source[(start - base) as usize..(end - base) as usize].to_owned();
        let from = self.next_pos;
        self.next_pos += text.len() as Pos + 1;
        let read = parse::again((&text, from), &mut self.next_id, is_function);
        let declaration = read.expect("it was read before");
        self.generics.again.insert(from, (self.next_pos, start));
        self.make_room();
        let package = self.place.package;
        let mut names = super::Scope::new();
        for (name, ty) in given {
            let object = self.object((&name, from), ty, What::Type);
            names.insert(name, object);
        }
        let package = &mut self.packages[package];
        package.files.push(Rc::new(File {
            declarations: vec![declaration],
            ..File::default()
        }));
        package.imports.push(package.imports[file].clone());
        let place = package.files.len() - 1;
        package.given.insert(place, names);
        let level = self.level();
        let place = (self.place.package, place);
        self.generics.levels.insert(place, level);
        place.1
    }

    /// The parameters of a declaration, where it stands, and whether it is a function.
    pub(super) fn parameters_of(&self, generic: usize) -> (Vec<Field>, (usize, Span), bool) {
        let object = &self.objects[generic];
        let What::Generic { file, nth } = object.what else {
            return (Vec::new(), (0, (0, 0)), false);
        };
        match &self.packages[object.package].files[file].declarations[nth] {
            Declaration::Func(it) => (it.type_parameters.clone(), (file, it.span), true),
            Declaration::Type(it) => (it.type_parameters.clone(), (file, it.span), false),
            _ => (Vec::new(), (0, (0, 0)), false),
        }
    }

    /// A declaration with its own parameters as its arguments; their types come beside it.
    pub(super) fn own(&mut self, generic: usize) -> (usize, Vec<Id>) {
        if let Some(known) = self.generics.tried.get(&generic) {
            return known.clone();
        }
        let package = self.objects[generic].package;
        let parameters = self.parameters_of(generic).0;
        let names = parameters.iter().filter_map(|field| field.name.as_ref());
        let types: Vec<Id> = names
            .map(|name| self.types.name(&name.text, package))
            .collect();
        let object = self.new_instance(generic, &types);
        self.generics.tried.insert(generic, (object, types.clone()));
        for ((ty, bound), field) in types.iter().zip(self.bounds(object)).zip(&parameters) {
            let under = self.usual(bound);
            let Type::Named(place) = *self.types.get(*ty) else {
                continue;
            };
            let named = &mut self.types.named[place];
            named.bound = Some((bound, crate::show::expression(&field.ty)));
            named.under = under;
        }
        self.resolve(object);
        (object, types)
    }

    /// What the arguments of an instance may be, in its own words.
    fn bounds(&mut self, instance: usize) -> Vec<Id> {
        let (package, what) = (self.objects[instance].package, &self.objects[instance].what);
        let What::Unread { file, .. } = *what else {
            return Vec::new();
        };
        let tree = self.packages[package].files[file].clone();
        let fields = match &tree.declarations[0] {
            Declaration::Func(it) => &it.type_parameters,
            Declaration::Type(it) => &it.type_parameters,
            _ => return Vec::new(),
        };
        let place = FilePlace { package, file };
        let look = |checker: &mut Self| {
            fields
                .iter()
                .map(|field| checker.bound(&field.ty))
                .collect()
        };
        self.apart(place, look).0
    }

    fn new_instance(&mut self, generic: usize, arguments: &[Id]) -> usize {
        let (parameters, (file, span), is_function) = self.parameters_of(generic);
        let names = parameters.into_iter().filter_map(|field| field.name);
        let given = names
            .map(|name| name.text)
            .zip(arguments.iter().copied())
            .collect();
        let place = FilePlace {
            package: self.objects[generic].package,
            file,
        };
        let (level, name) = (self.level() + 1, self.objects[generic].name.clone());
        let object = self.apart(place, |checker| {
            let file = checker.again(file, span, is_function, given);
            checker.generics.levels.insert((place.package, file), level);
            let what = What::Unread {
                file,
                nth: 0,
                name: 0,
            };
            checker.object((&name, span.0), Basic::Invalid.id(), what)
        });
        let plain = arguments.iter().map(|ty| self.types.plain(*ty)).collect();
        self.generics.made.insert((generic, plain), object.0);
        self.generics
            .of
            .insert(object.0, (generic, arguments.to_vec()));
        object.0
    }

    /// What a declaration becomes with these types; `places` says where each was written, its last
    /// one where the rest comes from.
    pub(super) fn instance(
        &mut self,
        generic: usize,
        arguments: &[Id],
        places: &[Pos],
    ) -> Option<usize> {
        let place = |nth: usize| places[nth.min(places.len() - 1)];
        let plain: Vec<Id> = arguments.iter().map(|ty| self.types.plain(*ty)).collect();
        if plain.contains(&Basic::Invalid.id()) {
            return None;
        }
        let known = self.generics.made.get(&(generic, plain)).copied();
        if let Some(known) = known.filter(|known| !self.generics.refused.contains(known)) {
            return Some(known);
        }
        self.own(generic);
        let mut left = PARTS_MAX;
        let short = arguments
            .iter()
            .all(|ty| self.types.is_shorter(*ty, &mut left));
        let few = self.generics.made.len() < INSTANCES_MAX;
        if self.level() == LEVEL_MAX || !few || !short {
            self.fault(place(0), "instantiation cycle");
            return None;
        }
        let object = known.unwrap_or_else(|| self.new_instance(generic, arguments));
        let bounds = self.bounds(object);
        for (nth, (ty, bound)) in arguments.iter().zip(bounds).enumerate() {
            if let Err(why) = self.satisfies(*ty, bound) {
                self.fault(place(nth), why);
                self.generics.refused.insert(object);
                return None;
            }
        }
        self.resolve(object);
        Some(object)
    }

    /// The declaration that a name stands for, if that has parameters.
    fn generic_named(&mut self, expr: &Expr) -> Option<usize> {
        let object = match &expr.kind {
            ExprKind::Name(name) => self.find(name)?,
            ExprKind::Selector(of, name) => {
                let package = self.package_of(of)?;
                self.member_of_package(package, &name.text)?
            }
            ExprKind::Paren(inside) => return self.generic_named(inside),
            _ => return None,
        };
        let is = matches!(self.objects[object].what, What::Generic { .. });
        is.then_some(object)
    }

    /// A declaration with parameters and the arguments that are written behind it.
    pub(super) fn generic_of(&mut self, expr: &Expr) -> Option<(usize, Vec<Expr>)> {
        match &super::expression::unwrapped(expr).kind {
            ExprKind::Index(of, argument, _) => {
                let generic = self.generic_named(of)?;
                Some((generic, vec![(**argument).clone()]))
            }
            ExprKind::Instance(of, arguments) => Some((self.generic_named(of)?, arguments.clone())),
            _ => Some((self.generic_named(expr)?, Vec::new())),
        }
    }

    /// Whether an expression is a function whose parameters for types are not all written.
    pub(super) fn is_open_generic(&mut self, expr: &Expr) -> bool {
        let Some((generic, written)) = self.generic_of(expr) else {
            return false;
        };
        let (parameters, _, is_function) = self.parameters_of(generic);
        is_function && written.len() < parameters.len()
    }

    /// `T[A, B]`, if it is a type.
    pub(super) fn type_instance(&mut self, expr: &Expr) -> Option<Id> {
        let (generic, written) = self.generic_of(expr)?;
        let (parameters, _, is_function) = self.parameters_of(generic);
        if is_function {
            return None;
        }
        let name = self.objects[generic].name.clone();
        if written.len() != parameters.len() {
            let why = match written.len() {
                0 => {
                    let shown = crate::show::fields(&parameters);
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
            self.fault(expr.pos, why);
            return Some(Basic::Invalid.id());
        }
        let arguments: Vec<Id> = written.iter().map(|argument| self.ty(argument)).collect();
        let places: Vec<Pos> = written.iter().map(|argument| argument.pos).collect();
        let object = self.instance(generic, &arguments, &places);
        Some(object.map_or(Basic::Invalid.id(), |object| self.objects[object].ty))
    }

    /// `F[A]` as a value: all its arguments are written.
    pub(super) fn function_instance(&mut self, expr: &Expr) -> Option<Operand> {
        let (generic, written) = self.generic_of(expr)?;
        let (parameters, _, is_function) = self.parameters_of(generic);
        if !is_function {
            return None;
        }
        let arguments: Vec<Id> = written.iter().map(|argument| self.ty(argument)).collect();
        if let Some(extra) = written.get(parameters.len()) {
            let (have, want) = (written.len(), parameters.len());
            let why = format!("got {have} type arguments but want {want}");
            return Some(self.invalid(extra.pos, why));
        }
        if arguments.len() < parameters.len() {
            return Some(self.not_inferred(expr, generic, arguments.len()));
        }
        let places: Vec<Pos> = written.iter().map(|argument| argument.pos).collect();
        Some(match self.instance(generic, &arguments, &places) {
            Some(object) => self.object_value(super::expression::unwrapped(expr), object),
            None => Operand::invalid(),
        })
    }
}
