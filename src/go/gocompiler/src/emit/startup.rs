//! Compiles the whole program and its entry point, which initializes package-level variables, runs
//! the `init` functions and calls `main`.

use std::collections::BTreeSet;

use super::{Emitter, FunctionKey, finish_function};
use crate::{
    check::ObjectKind,
    syntax::{Declaration, VarSpec},
    types::{Basic, Signature, Type},
};
use gomachine::code::{Code, Function, Opcode};

impl Emitter {
    /// Returns the index of a function from the bundled `runtime` package, queuing it for
    /// compilation.
    pub(super) fn runtime_package_function_index(&mut self, name: &str) -> u32 {
        let object = self.checker.library_object("runtime", name);
        self.get_or_queue_function_index(FunctionKey::DeclaredFunction(object))
    }

    /// Compiles the function `main` and everything that it needs. A later call only adds to the code,
    /// and its entry point initializes only the new variables.
    pub(crate) fn compile_program(&mut self, main: usize) -> Result<Code, Vec<(u32, String)>> {
        let (package, first_function) = (
            self.checker.objects[main].package,
            self.code.functions.len(),
        );
        self.code.crash = self.runtime_package_function_index("crash");
        let runtime_error = self.checker.library_object("runtime", "fault");
        let runtime_error = self.checker.objects[runtime_error].ty;
        self.code.fault = self.runtime_type_index(runtime_error);
        let returns_string = Signature {
            results: vec![Basic::Text.id()],
            ..Signature::default()
        };
        let returns_string = self.checker.types.intern(Type::Func(returns_string));
        for name in ["Error", "String"] {
            self.intern_method_name(name, returns_string);
        }
        for basic in ["int64", "float64", "string", "bool"] {
            if let Some((_, ty)) =
                crate::types::Types::predeclared_types().find(|entry| entry.0 == basic)
            {
                self.runtime_type_index(ty);
            }
        }
        let start = self.code.functions.len() as u32;
        self.code.functions.push(Function::default());
        self.code.start = start;
        let initializers = self.checker.packages[package].initializers.keys();
        for object in initializers.copied().collect::<Vec<_>>() {
            self.global_index(object);
        }
        // Initializers can pull in more functions, and those can pull in more variables, so repeat
        // until nothing changes.
        loop {
            let count = self.count_items();
            let (entry_point, initialized) = self.compile_entry_point(package, main);
            self.code.functions[start as usize] = entry_point;
            self.compile_pending_functions();
            let added_methods = self.fill_method_tables();
            self.compile_pending_functions();
            if !added_methods && count == self.count_items() {
                self.initialized = initialized;
                break;
            }
        }
        self.register_debug_variable_types(first_function);
        debug_assert_eq!(self.checker.errors, [], "the library has no mistake");
        if self.errors.is_empty() {
            Ok(self.code.clone())
        } else {
            Err(std::mem::take(&mut self.errors))
        }
    }

    fn count_items(&self) -> [usize; 3] {
        [
            self.code.functions.len(),
            self.code.names.len(),
            self.globals.len(),
        ]
    }

    /// Converts the type of each debugger-visible variable from the checker's type ID to a run-time
    /// type index. This runs last, because types added only for the debugger need no method tables.
    fn register_debug_variable_types(&mut self, first_function: usize) {
        for index in first_function..self.code.functions.len() {
            let mut debug_variables = std::mem::take(&mut self.code.functions[index].named);
            for debug_variable in &mut debug_variables {
                debug_variable.ty = self.runtime_type_index(debug_variable.ty);
            }
            self.code.functions[index].named = debug_variables;
        }
    }

    /// Compiles `runtime.main`, which initializes package-level variables, runs the `init`
    /// functions and calls `main`. Also returns the variables that are initialized afterward.
    fn compile_entry_point(&mut self, package: usize, main: usize) -> (Function, BTreeSet<usize>) {
        self.body = super::FunctionBuilder::default();
        let (mut initialized, mut seen) = (self.initialized.clone(), BTreeSet::new());
        let mut globals: Vec<usize> = self.globals.keys().copied().collect();
        globals.sort_by_key(|object| self.checker.initialization_rank(*object));
        for object in globals {
            self.emit_global_initialization(object, &mut initialized, &mut seen);
        }
        for index in 0..self.checker.packages.len() {
            if index == package || self.checker.packages[index].path != "main" {
                self.emit_init_calls(index);
            }
        }
        let main = self.get_or_queue_function_index(FunctionKey::DeclaredFunction(main));
        self.emit_op(Opcode::CallKnown, main, 0);
        self.emit_op(Opcode::Return, 0, 0);
        let body = std::mem::take(&mut self.body);
        (
            finish_function("runtime.main".to_owned(), 0, body),
            initialized,
        )
    }

    fn emit_init_calls(&mut self, package: usize) {
        for object in self.checker.init_functions(package) {
            let function = self.get_or_queue_function_index(FunctionKey::DeclaredFunction(object));
            self.emit_op(Opcode::CallKnown, function, 0);
        }
    }

    /// Emits the call that initializes a package-level variable, after the calls for the variables
    /// that it depends on. `seen` has the objects whose dependencies were already followed.
    fn emit_global_initialization(
        &mut self,
        object: usize,
        initialized: &mut BTreeSet<usize>,
        seen: &mut BTreeSet<usize>,
    ) {
        // Functions can call each other in chains that are too long for recursion.
        let mut stack = vec![(object, false)];
        while let Some((object, are_dependencies_done)) = stack.pop() {
            if are_dependencies_done {
                self.emit_initializer_call(object, initialized);
            } else if seen.insert(object) {
                stack.push((object, true));
                let dependencies = self.checker.dependencies.get(&object).into_iter().flatten();
                stack.extend(dependencies.rev().map(|dependency| (*dependency, false)));
            }
        }
    }

    fn emit_initializer_call(&mut self, object: usize, initialized: &mut BTreeSet<usize>) {
        if self.checker.objects[object].kind != ObjectKind::Global || !initialized.insert(object) {
            return;
        }
        let package = self.checker.objects[object].package;
        let Some((file, nth)) = self.checker.packages[package]
            .initializers
            .get(&object)
            .copied()
        else {
            return;
        };
        if let Declaration::Var(variables) =
            &self.checker.packages[package].files[file].declarations[nth]
        {
            initialized.extend(
                variables
                    .names
                    .iter()
                    .map(|name| self.checker.variables[&name.pos]),
            );
        }
        let function =
            self.get_or_queue_function_index(FunctionKey::Initializer(package, file, nth));
        self.emit_op(Opcode::CallKnown, function, 0);
    }

    /// Compiles a function that assigns the initial values of one package-level `var` declaration.
    pub(super) fn compile_initializer(
        &mut self,
        package: usize,
        file: usize,
        nth: usize,
    ) -> Function {
        let tree = self.checker.packages[package].files[file].clone();
        let Declaration::Var(variables) = &tree.declarations[nth] else {
            return Function::default();
        };
        let outer = std::mem::take(&mut self.body);
        self.emit_global_assignments(variables);
        self.emit_op(Opcode::Return, 0, 0);
        let body = std::mem::replace(&mut self.body, outer);
        finish_function("runtime.values".to_owned(), 0, body)
    }

    fn emit_global_assignments(&mut self, variables: &VarSpec) {
        let objects: Vec<Option<usize>> = variables
            .names
            .iter()
            .map(|name| (name.text != "_").then(|| self.checker.variables[&name.pos]))
            .collect();
        let one_value_each = variables.values.len() == variables.names.len();
        if !one_value_each {
            self.emit_expr(&variables.values[0]);
            let types = match self
                .checker
                .types
                .get(self.checker.info(&variables.values[0]).ty)
                .clone()
            {
                Type::Tuple(result_types) => result_types,
                ty => vec![self.checker.types.intern(ty), self.checker.types.any],
            };
            let slots: Vec<u32> = variables.names.iter().map(|_| self.new_slot()).collect();
            for slot in slots.iter().rev() {
                self.emit_op(Opcode::Set, *slot, 0);
            }
            for ((object, slot), from) in objects.into_iter().zip(slots).zip(types) {
                let Some(object) = object else {
                    continue;
                };
                let global = self.global_index(object);
                self.emit_op(Opcode::Global, global, 0);
                self.emit_op(Opcode::Local, slot, 0);
                self.emit_implicit_conversion(from, self.checker.objects[object].ty);
                self.emit_op(Opcode::Store, 0, 0);
            }
            return;
        }
        for (object, value) in objects.into_iter().zip(&variables.values) {
            match object {
                Some(object) => {
                    let global = self.global_index(object);
                    self.emit_op(Opcode::Global, global, 0);
                    self.emit_expr_as(value, self.checker.objects[object].ty);
                    self.emit_op(Opcode::Store, 0, 0);
                }
                None => {
                    self.emit_expr(value);
                    self.emit_op(Opcode::Drop, 0, 0);
                }
            }
        }
    }
}
