//! How a program starts and ends: its packages' variables, their `init`s, `main`.

use std::collections::BTreeSet;

use super::{Emitter, Wanted, finished};
use crate::{
    check::What,
    syntax::{Declaration, Variables},
    types::{Basic, Signature, Type},
};
use gomachine::code::{Code, Do, Function};

impl Emitter {
    /// A function of the library's own `runtime`.
    pub(super) fn of_runtime(&mut self, name: &str) -> u32 {
        let object = self.checker.library_object("runtime", name);
        self.wanted(Wanted::Declared(object))
    }

    /// Writes the whole program.
    pub(crate) fn program(mut self, package: usize) -> Result<Code, Vec<(u32, String)>> {
        self.code.crash = self.of_runtime("crash");
        let fault = self.checker.library_object("runtime", "fault");
        let fault = self.checker.objects[fault].ty;
        self.code.fault = self.ty(fault);
        let text = Signature {
            results: vec![Basic::Text.id()],
            ..Signature::default()
        };
        let text = self.checker.types.id(Type::Func(text));
        for name in ["Error", "String"] {
            self.name(name, text);
        }
        for basic in ["int64", "float64", "string", "bool"] {
            if let Some((_, ty)) = crate::types::Types::basics().find(|known| known.0 == basic) {
                self.ty(ty);
            }
        }
        let start = self.code.functions.len() as u32;
        self.code.functions.push(Function::default());
        self.code.start = start;
        let own: Vec<usize> = self.checker.packages[package]
            .variables
            .iter()
            .map(|variable| variable.2)
            .collect();
        for object in own {
            self.global(object);
        }
        // What begins variables may need functions, and these other variables.
        loop {
            let count = (self.code.functions.len(), self.code.names.len());
            self.code.functions[start as usize] = self.starting(package);
            self.drain();
            let filled = self.fill_methods();
            self.drain();
            if !filled && count == (self.code.functions.len(), self.code.names.len()) {
                break;
            }
        }
        self.name_types();
        debug_assert_eq!(self.checker.faults, [], "the library has no mistake");
        if self.faults.is_empty() {
            Ok(self.code)
        } else {
            Err(self.faults)
        }
    }

    /// Gives variables that can be looked at their types, which nobody calls anything of.
    fn name_types(&mut self) {
        for place in 0..self.code.functions.len() {
            let mut named = std::mem::take(&mut self.code.functions[place].named);
            for known in &mut named {
                known.ty = self.ty(known.ty);
            }
            self.code.functions[place].named = named;
        }
    }

    /// The function that comes before everything.
    fn starting(&mut self, package: usize) -> Function {
        self.body = super::Body::default();
        let mut done = BTreeSet::new();
        let mut next = 0;
        // Writing one may ask for more.
        loop {
            let globals: Vec<usize> = self
                .globals
                .keys()
                .copied()
                .filter(|global| !done.contains(global))
                .collect();
            let Some(object) = globals.first().copied() else {
                break;
            };
            next += 1;
            self.begin_global(object, &mut done, &mut BTreeSet::new());
            debug_assert!(next < 100_000, "each is done once");
        }
        for place in 0..self.checker.packages.len() {
            if place == package || self.checker.packages[place].path != "main" {
                self.inits(place);
            }
        }
        let main = self.checker.main_of(package);
        let main = self.wanted(Wanted::Declared(main));
        self.op(Do::CallKnown, main, 0);
        self.op(Do::Return, 0, 0);
        finished("runtime.main".to_owned(), 0, std::mem::take(&mut self.body))
    }

    fn inits(&mut self, package: usize) {
        for object in self.checker.inits_of(package) {
            let function = self.wanted(Wanted::Declared(object));
            self.op(Do::CallKnown, function, 0);
        }
    }

    /// Gives a package's variable its first value, after those that this needs.
    fn begin_global(
        &mut self,
        object: usize,
        done: &mut BTreeSet<usize>,
        seen: &mut BTreeSet<usize>,
    ) {
        if !seen.insert(object) {
            return;
        }
        let needed = self
            .checker
            .needed
            .get(&object)
            .cloned()
            .unwrap_or_default();
        for other in needed {
            self.begin_global(other, done, seen);
        }
        if self.checker.objects[object].what != What::Global || !done.insert(object) {
            return;
        }
        let known = &self.checker.objects[object];
        let (package, name) = (known.package, known.name.clone());
        let variables = self.checker.packages[package].variables.clone();
        for (file, nth, first) in variables {
            let tree = self.checker.packages[package].files[file].clone();
            let Declaration::Var(variables) = &tree.declarations[nth] else {
                continue;
            };
            let is_named = || name != "_" && variables.names.iter().any(|own| own.text == name);
            if first == object || is_named() {
                let names = variables.names.iter();
                done.insert(first);
                done.extend(names.filter_map(|name| self.checker.global_of(package, &name.text)));
                let function = self.wanted(Wanted::Values(package, file, nth));
                self.op(Do::CallKnown, function, 0);
                return;
            }
        }
    }

    /// A function that gives variables their first values.
    pub(super) fn values(&mut self, package: usize, file: usize, nth: usize) -> Function {
        let tree = self.checker.packages[package].files[file].clone();
        let Declaration::Var(variables) = &tree.declarations[nth] else {
            return Function::default();
        };
        let outer = std::mem::take(&mut self.body);
        self.global_values(package, variables);
        self.op(Do::Return, 0, 0);
        let body = std::mem::replace(&mut self.body, outer);
        finished("runtime.values".to_owned(), 0, body)
    }

    fn global_values(&mut self, package: usize, variables: &Variables) {
        let objects: Vec<Option<usize>> = variables
            .names
            .iter()
            .map(|name| self.checker.global_of(package, &name.text))
            .collect();
        let single = variables.values.len() == variables.names.len();
        if !single {
            self.value(&variables.values[0]);
            let types = match self
                .checker
                .types
                .get(self.checker.info(&variables.values[0]).ty)
                .clone()
            {
                Type::Tuple(all) => all,
                ty => vec![self.checker.types.id(ty), self.checker.types.any],
            };
            let slots: Vec<u32> = variables.names.iter().map(|_| self.variable()).collect();
            for slot in slots.iter().rev() {
                self.op(Do::Set, *slot, 0);
            }
            for ((object, slot), from) in objects.into_iter().zip(slots).zip(types) {
                let Some(object) = object else {
                    continue;
                };
                let global = self.global(object);
                self.op(Do::Global, global, 0);
                self.op(Do::Local, slot, 0);
                self.turn(from, self.checker.objects[object].ty);
                self.op(Do::Store, 0, 0);
            }
            return;
        }
        for (object, value) in objects.into_iter().zip(&variables.values) {
            match object {
                Some(object) => {
                    let global = self.global(object);
                    self.op(Do::Global, global, 0);
                    self.value_as(value, self.checker.objects[object].ty);
                    self.op(Do::Store, 0, 0);
                }
                None => {
                    self.value(value);
                    self.op(Do::Drop, 0, 0);
                }
            }
        }
    }
}
