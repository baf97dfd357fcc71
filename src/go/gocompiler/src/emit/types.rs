//! Builds run-time type descriptors and the method tables used for interface calls.

use super::{Emitter, FunctionKey};
use crate::{
    check::{Member, MemberKind},
    types::{Basic, Id, RUNTIME_PACKAGE, Type},
};
use gomachine::code::{self, Function, Opcode, TypeKind};

/// Returns the VM's kind for an underlying type, the equivalent of Go's `reflect.Kind`.
pub(super) fn runtime_type_kind(ty: &Type) -> TypeKind {
    match ty {
        Type::Basic(basic) => match basic {
            Basic::Bool | Basic::UntypedBool => TypeKind::Bool,
            Basic::Int | Basic::UntypedInt => TypeKind::Int,
            Basic::Int8 => TypeKind::Int8,
            Basic::Int16 => TypeKind::Int16,
            Basic::Int32 | Basic::UntypedRune => TypeKind::Int32,
            Basic::Int64 => TypeKind::Int64,
            Basic::Uint => TypeKind::Uint,
            Basic::Uint8 => TypeKind::Uint8,
            Basic::Uint16 => TypeKind::Uint16,
            Basic::Uint32 => TypeKind::Uint32,
            Basic::Uint64 => TypeKind::Uint64,
            Basic::Uintptr => TypeKind::Uintptr,
            Basic::Float32 => TypeKind::Float32,
            Basic::Float64 | Basic::UntypedFloat => TypeKind::Float64,
            Basic::Text | Basic::UntypedText => TypeKind::Text,
            Basic::Invalid | Basic::Nil => TypeKind::Invalid,
        },
        Type::Pointer(_) => TypeKind::Pointer,
        Type::Slice(_) => TypeKind::Slice,
        Type::Array(..) => TypeKind::Array,
        Type::Map(..) => TypeKind::Map,
        Type::Chan(..) => TypeKind::Chan,
        Type::Struct(_) => TypeKind::Struct,
        Type::Func(_) => TypeKind::Func,
        Type::Interface(_) => TypeKind::Interface,
        Type::Constraint(_) | Type::Tuple(_) | Type::Named(_) | Type::Alias(..) => {
            TypeKind::Invalid
        }
    }
}

/// Strips the signature from a method key, leaving the method's name.
pub(super) fn method_name_from_key(method_key_text: &str) -> &str {
    method_key_text.split('(').next().unwrap_or_default()
}

impl Emitter {
    /// Returns a type's index in the program's type table, adding it and its component types on
    /// first use.
    pub(super) fn runtime_type_index(&mut self, ty: Id) -> u32 {
        let ty = self.checker.types.canonical(ty);
        if let Some(index) = self.types.get(&ty) {
            return *index;
        }
        let index = self.code.types.len() as u32;
        self.types.insert(ty, index);
        let underlying = self.checker.types.underlying(ty).clone();
        let name = self.checker.types.type_name(ty, RUNTIME_PACKAGE);
        self.code.types.push(code::Type {
            name,
            named: matches!(self.checker.types.get(ty), Type::Named(_)),
            shape: runtime_type_kind(&underlying),
            element: 0,
            key: 0,
            length: 0,
            fields: Vec::new(),
            zero: 0,
            methods: Vec::new(),
        });
        let zero = self.intern_zero_value(ty);
        let (mut element, mut key, mut length, mut fields) = (0, 0, 0, Vec::new());
        match underlying {
            Type::Pointer(inner) | Type::Slice(inner) | Type::Chan(_, inner) => {
                element = self.runtime_type_index(inner);
            }
            Type::Array(count, inner) => {
                (element, length) = (self.runtime_type_index(inner), count as u32);
            }
            Type::Map(inner, value) => {
                (key, element) = (
                    self.runtime_type_index(inner),
                    self.runtime_type_index(value),
                );
            }
            Type::Struct(struct_fields) => {
                fields = struct_fields
                    .into_iter()
                    .map(|field| code::Field {
                        ty: self.runtime_type_index(field.ty),
                        name: field.name,
                        embedded: field.embedded,
                        tag: field.tag,
                    })
                    .collect();
            }
            Type::Interface(methods) => {
                fields = methods
                    .into_iter()
                    .map(|(name, signature)| code::Field {
                        ty: 0,
                        name: self.method_key(&name, signature),
                        embedded: false,
                        tag: String::new(),
                    })
                    .collect();
            }
            _ => {}
        }
        let entry = &mut self.code.types[index as usize];
        (
            entry.zero,
            entry.element,
            entry.key,
            entry.length,
            entry.fields,
        ) = (zero, element, key, length, fields);
        index
    }

    /// Fills each concrete type's method table with those of its methods that the program calls
    /// through an interface. Returns whether anything was added.
    pub(super) fn fill_method_tables(&mut self) -> bool {
        let mut changed = self.needs_pointer_types && self.register_pointer_types();
        let types: Vec<(Id, u32)> = self.types.iter().map(|ty| (*ty.0, *ty.1)).collect();
        let names: Vec<(String, u32)> = self
            .method_names
            .iter()
            .map(|name| (name.0.clone(), *name.1))
            .collect();
        for (ty, index) in types {
            if self.checker.types.is_interface(ty) {
                continue;
            }
            for (name, name_index) in &names {
                let table = &self.code.types[index as usize].methods;
                if table.iter().any(|method| method.0 == *name_index) || !self.has_method(ty, name)
                {
                    continue;
                }
                let name = method_name_from_key(name).to_owned();
                let function = self.get_or_queue_function_index(FunctionKey::Method(ty, name));
                self.code.types[index as usize]
                    .methods
                    .push((*name_index, function));
                changed = true;
            }
        }
        changed
    }

    /// Adds `*T` to the type table for each type `T` that has methods or embedded fields.
    /// Returns whether any type was new.
    fn register_pointer_types(&mut self) -> bool {
        let count = self.code.types.len();
        for ty in self.types.keys().copied().collect::<Vec<Id>>() {
            let has_methods = match self.checker.types.get(ty) {
                Type::Named(index) => !self.checker.types.named[*index].methods.is_empty(),
                _ => false,
            };
            let embeds = match self.checker.types.underlying(ty) {
                Type::Struct(fields) => fields.iter().any(|field| field.embedded),
                _ => false,
            };
            if has_methods || embeds {
                let pointer = self.checker.types.intern(Type::Pointer(ty));
                self.runtime_type_index(pointer);
            }
        }
        self.code.types.len() > count
    }

    /// Whether the method set of `ty` has a method with the given key, which combines name and
    /// signature.
    fn has_method(&mut self, ty: Id, method_key_text: &str) -> bool {
        let name = method_name_from_key(method_key_text);
        let Some(member) = self.checker.lookup_member(ty, name) else {
            return false;
        };
        if matches!(member.kind, MemberKind::Field)
            || self.method_key(name, member.ty) != method_key_text
        {
            return false;
        }
        let Member { steps, kind, .. } = member;
        match kind {
            MemberKind::Field => false,
            MemberKind::InterfaceMethod(_) => true,
            MemberKind::Method { method, pointer } => {
                !method.has_pointer_receiver || pointer || steps.iter().any(|step| step.via_pointer)
            }
        }
    }

    /// Compiles the wrapper through which interfaces call a method. It takes a value of type `ty`,
    /// adjusts it to the method's receiver and forwards the call.
    pub(super) fn compile_method_wrapper(&mut self, ty: Id, name: &str) -> Function {
        let outer = std::mem::take(&mut self.body);
        let member = self
            .checker
            .lookup_member(ty, name)
            .expect("wrappers are only requested for existing methods");
        let signature = match self.checker.types.underlying(member.ty) {
            Type::Func(signature) => signature.clone(),
            _ => unreachable!("a method is a function"),
        };
        let receiver = self.new_slot();
        let parameters: Vec<u32> = signature
            .parameters
            .iter()
            .map(|_| self.new_slot())
            .collect();
        for ty in &signature.results {
            let slot = self.new_slot();
            self.body.results.push((slot, false));
            self.body.result_types.push(*ty);
        }
        self.emit_op(Opcode::Local, receiver, 0);
        self.emit_receiver_adjustment(&member, false);
        for slot in &parameters {
            self.emit_op(Opcode::Local, *slot, 0);
        }
        self.emit_method_call(&member, parameters.len() as u32);
        let results = self.body.results.clone();
        for (slot, _) in results.iter().rev() {
            self.emit_op(Opcode::Set, *slot, 0);
        }
        self.emit_op(Opcode::Return, 0, 0);
        let body = std::mem::replace(&mut self.body, outer);
        let count = parameters.len() as u32 + 1;
        super::finish_function(format!("{name}-fm"), count, body)
    }
}
