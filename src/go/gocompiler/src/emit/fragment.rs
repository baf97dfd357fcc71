//! Code generation for what only fragments have: statements that declare package-level variables, and
//! methods that replace earlier ones.

use super::{Emitter, FunctionKey, types::method_name_from_key};
use crate::{
    check::{ExprRole, ObjectKind},
    syntax::{Declaration, File, Statement, StatementKind},
};
use gomachine::code::Opcode;

impl Emitter {
    /// Makes the next entry point initialize a variable that no code uses.
    pub(crate) fn initialize_variable(&mut self, package: usize, name: &str) {
        if let Some(object) = self.checker.find_package_object(package, name) {
            self.checker.resolve_declaration(object);
            self.global_index(object);
        }
    }

    /// Makes interfaces find the methods in `file`, instead of earlier ones with the same names.
    pub(crate) fn forget_methods(&mut self, file: &File) {
        for declaration in &file.declarations {
            if let Declaration::Func(function) = declaration
                && function.receiver.is_some()
            {
                let name = &function.name.text;
                self.functions.retain(
                    |key, _| !matches!(key, FunctionKey::Method(_, other) if other == name),
                );
                for ty in &mut self.code.types {
                    ty.methods.retain(|(key, _)| {
                        method_name_from_key(&self.code.names[*key as usize]) != name
                    });
                }
            }
        }
    }

    /// Pops the initial value of a variable that outlives its fragment. `slot` is unused.
    pub(super) fn initialize_fragment_variable(&mut self, object: usize, slot: u32) {
        let global = self.global_index(object);
        self.emit_op(Opcode::Set, slot, 0);
        self.emit_op(Opcode::Global, global, 0);
        self.emit_op(Opcode::Local, slot, 0);
        self.emit_op(Opcode::Store, 0, 0);
        self.show_in_debugger(object);
    }

    /// Lets the debugger show the variables that an assignment has declared for later fragments.
    pub(super) fn show_fragment_variables(&mut self, statement: &Statement) {
        let (StatementKind::Assign(targets, ..) | StatementKind::Define(targets, ..)) =
            &statement.kind
        else {
            return;
        };
        for target in targets {
            if let ExprRole::Object(object) = self.checker.info(target).role
                && self.checker.objects[object].kind == ObjectKind::Global
                && self.checker.objects[object].pos == target.pos
            {
                self.show_in_debugger(object);
            }
        }
    }

    fn show_in_debugger(&mut self, object: usize) {
        let (global, slot) = (self.global_index(object), self.new_slot());
        self.emit_op(Opcode::Global, global, 0);
        self.emit_op(Opcode::Set, slot, 0);
        self.bind_slot(object, slot);
    }
}
