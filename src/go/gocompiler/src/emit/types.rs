//! Types as a running program knows them, with the methods that interfaces call.

use super::{Emitter, Wanted};
use crate::{
    check::{Member, MemberKind},
    types::{Basic, Id, RUNTIME, Type},
};
use gomachine::code::{self, Do, Function, Shape};

/// What a type is made of.
pub(super) fn shape(ty: &Type) -> Shape {
    match ty {
        Type::Basic(basic) => match basic {
            Basic::Bool | Basic::UntypedBool => Shape::Bool,
            Basic::Int | Basic::UntypedInt => Shape::Int,
            Basic::Int8 => Shape::Int8,
            Basic::Int16 => Shape::Int16,
            Basic::Int32 | Basic::UntypedRune => Shape::Int32,
            Basic::Int64 => Shape::Int64,
            Basic::Uint => Shape::Uint,
            Basic::Uint8 => Shape::Uint8,
            Basic::Uint16 => Shape::Uint16,
            Basic::Uint32 => Shape::Uint32,
            Basic::Uint64 => Shape::Uint64,
            Basic::Uintptr => Shape::Uintptr,
            Basic::Float32 => Shape::Float32,
            Basic::Float64 | Basic::UntypedFloat => Shape::Float64,
            Basic::Text | Basic::UntypedText => Shape::Text,
            Basic::Invalid | Basic::Nil => Shape::Invalid,
        },
        Type::Pointer(_) => Shape::Pointer,
        Type::Slice(_) => Shape::Slice,
        Type::Array(..) => Shape::Array,
        Type::Map(..) => Shape::Map,
        Type::Chan(..) => Shape::Chan,
        Type::Struct(_) => Shape::Struct,
        Type::Func(_) => Shape::Func,
        Type::Interface(_) => Shape::Interface,
        Type::Constraint(_) | Type::Tuple(_) | Type::Named(_) | Type::Alias(..) => Shape::Invalid,
    }
}

/// A method's name without its signature.
fn plain_name(full: &str) -> &str {
    full.split('(').next().unwrap_or_default()
}

impl Emitter {
    /// A type's number in the program.
    pub(super) fn ty(&mut self, ty: Id) -> u32 {
        let ty = self.checker.types.plain(ty);
        if let Some(place) = self.types.get(&ty) {
            return *place;
        }
        let place = self.code.types.len() as u32;
        self.types.insert(ty, place);
        let under = self.checker.types.under(ty).clone();
        let name = self.checker.types.show(ty, RUNTIME);
        self.code.types.push(code::Type {
            name,
            named: matches!(self.checker.types.get(ty), Type::Named(_)),
            shape: shape(&under),
            element: 0,
            key: 0,
            length: 0,
            fields: Vec::new(),
            zero: 0,
            methods: Vec::new(),
        });
        let zero = self.zero(ty);
        let (mut element, mut key, mut length, mut fields) = (0, 0, 0, Vec::new());
        match under {
            Type::Pointer(of) | Type::Slice(of) | Type::Chan(_, of) => element = self.ty(of),
            Type::Array(count, of) => (element, length) = (self.ty(of), count as u32),
            Type::Map(of, value) => (key, element) = (self.ty(of), self.ty(value)),
            Type::Struct(all) => {
                fields = all
                    .into_iter()
                    .map(|field| code::Field {
                        ty: self.ty(field.ty),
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
                        name: self.full_name(&name, signature),
                        embedded: false,
                        tag: String::new(),
                    })
                    .collect();
            }
            _ => {}
        }
        let made = &mut self.code.types[place as usize];
        (made.zero, made.element, made.key, made.length, made.fields) =
            (zero, element, key, length, fields);
        place
    }

    /// Gives all types the methods that are called through interfaces; says whether any was new.
    pub(super) fn fill_methods(&mut self) -> bool {
        let mut new = self.points && self.point_at_all();
        let types: Vec<(Id, u32)> = self.types.iter().map(|ty| (*ty.0, *ty.1)).collect();
        let names: Vec<(String, u32)> = self
            .names
            .iter()
            .map(|name| (name.0.clone(), *name.1))
            .collect();
        for (ty, place) in types {
            if self.checker.types.is_interface(ty) {
                continue;
            }
            for (name, number) in &names {
                let known = &self.code.types[place as usize].methods;
                if known.iter().any(|method| method.0 == *number) || !self.has(ty, name) {
                    continue;
                }
                let name = plain_name(name).to_owned();
                let function = self.wanted(Wanted::Method(ty, name));
                self.code.types[place as usize]
                    .methods
                    .push((*number, function));
                new = true;
            }
        }
        new
    }

    /// Pointers to types that have methods: says whether the program knew any of them not.
    fn point_at_all(&mut self) -> bool {
        let count = self.code.types.len();
        for ty in self.types.keys().copied().collect::<Vec<Id>>() {
            let has_methods = match self.checker.types.get(ty) {
                Type::Named(place) => !self.checker.types.named[*place].methods.is_empty(),
                _ => false,
            };
            let embeds = match self.checker.types.under(ty) {
                Type::Struct(fields) => fields.iter().any(|field| field.embedded),
                _ => false,
            };
            if has_methods || embeds {
                let pointer = self.checker.types.id(Type::Pointer(ty));
                self.ty(pointer);
            }
        }
        self.code.types.len() > count
    }

    /// Whether a value of a type has a method, known by its full name.
    fn has(&mut self, ty: Id, full: &str) -> bool {
        let name = plain_name(full);
        let Some(member) = self.checker.member(ty, name) else {
            return false;
        };
        if matches!(member.kind, MemberKind::Field) || self.full_name(name, member.ty) != full {
            return false;
        }
        let Member { steps, kind, .. } = member;
        match kind {
            MemberKind::Field => false,
            MemberKind::Dynamic(_) => true,
            MemberKind::Method { method, pointer } => {
                !method.by_pointer || pointer || steps.iter().any(|step| step.through)
            }
        }
    }

    /// A method as interfaces call it: its receiver is the value as it stands.
    pub(super) fn wrapper(&mut self, ty: Id, name: &str) -> Function {
        let outer = std::mem::take(&mut self.body);
        let member = self
            .checker
            .member(ty, name)
            .expect("it was seen to have it");
        let signature = match self.checker.types.under(member.ty) {
            Type::Func(signature) => signature.clone(),
            _ => unreachable!("a method is a function"),
        };
        let receiver = self.variable();
        let parameters: Vec<u32> = signature
            .parameters
            .iter()
            .map(|_| self.variable())
            .collect();
        for ty in &signature.results {
            let slot = self.variable();
            self.body.results.push((slot, false));
            self.body.result_types.push(*ty);
        }
        self.op(Do::Local, receiver, 0);
        self.receiver(&member, false);
        for slot in &parameters {
            self.op(Do::Local, *slot, 0);
        }
        self.call_member(&member, parameters.len() as u32);
        let results = self.body.results.clone();
        for (slot, _) in results.iter().rev() {
            self.op(Do::Set, *slot, 0);
        }
        self.op(Do::Return, 0, 0);
        let body = std::mem::replace(&mut self.body, outer);
        let count = parameters.len() as u32 + 1;
        super::finished(format!("{name}-fm"), count, body)
    }
}
