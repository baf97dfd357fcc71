//! Go's types: one number for each, the same for identical ones.

use std::collections::BTreeMap;

/// Who asks for names as running programs write them: no package.
pub(super) const RUNTIME: usize = usize::MAX - 1;

/// A type's number.
pub(super) type Id = u32;

/// The kinds that need no other type. Those without a type yet come last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Basic {
    Invalid,
    Bool,
    Int,
    Int8,
    Int16,
    Int32,
    Int64,
    Uint,
    Uint8,
    Uint16,
    Uint32,
    Uint64,
    Uintptr,
    Float32,
    Float64,
    Text,
    UntypedBool,
    UntypedInt,
    UntypedRune,
    UntypedFloat,
    UntypedText,
    Nil,
}

use Basic as B;

/// Names of the basic kinds, each at its own number.
pub(super) const NAMES: [(&str, Basic); 22] = [
    ("invalid type", B::Invalid),
    ("bool", B::Bool),
    ("int", B::Int),
    ("int8", B::Int8),
    ("int16", B::Int16),
    ("int32", B::Int32),
    ("int64", B::Int64),
    ("uint", B::Uint),
    ("uint8", B::Uint8),
    ("uint16", B::Uint16),
    ("uint32", B::Uint32),
    ("uint64", B::Uint64),
    ("uintptr", B::Uintptr),
    ("float32", B::Float32),
    ("float64", B::Float64),
    ("string", B::Text),
    ("untyped bool", B::UntypedBool),
    ("untyped int", B::UntypedInt),
    ("untyped rune", B::UntypedRune),
    ("untyped float", B::UntypedFloat),
    ("untyped string", B::UntypedText),
    ("untyped nil", B::Nil),
];

impl Basic {
    pub(super) const BOOL: Id = Self::Bool.id();

    pub(super) const fn id(self) -> Id {
        self as Id
    }

    pub(super) const fn is_untyped(self) -> bool {
        self as u8 >= Self::UntypedBool as u8
    }

    pub(super) const fn is_integer(self) -> bool {
        matches!(self, Self::UntypedInt | Self::UntypedRune)
            || self as u8 >= Self::Int as u8 && self as u8 <= Self::Uintptr as u8
    }

    pub(super) const fn is_float(self) -> bool {
        matches!(self, Self::UntypedFloat | Self::Float32 | Self::Float64)
    }

    pub(super) const fn is_numeric(self) -> bool {
        self.is_integer() || self.is_float()
    }

    pub(super) const fn is_text(self) -> bool {
        matches!(self, Self::UntypedText | Self::Text)
    }

    pub(super) const fn is_bool(self) -> bool {
        matches!(self, Self::UntypedBool | Self::Bool)
    }

    /// Bits, and whether it has a sign; none if it is no integer with a type.
    pub(super) const fn integer(self) -> Option<(u32, bool)> {
        Some(match self {
            Self::Int | Self::Int64 => (64, true),
            Self::Int8 => (8, true),
            Self::Int16 => (16, true),
            Self::Int32 => (32, true),
            Self::Uint | Self::Uint64 | Self::Uintptr => (64, false),
            Self::Uint8 => (8, false),
            Self::Uint16 => (16, false),
            Self::Uint32 => (32, false),
            _ => return None,
        })
    }

    /// The type that it has where nothing says which.
    pub(super) const fn settled(self) -> Self {
        match self {
            Self::UntypedBool => Self::Bool,
            Self::UntypedInt => Self::Int,
            Self::UntypedRune => Self::Int32,
            Self::UntypedFloat => Self::Float64,
            Self::UntypedText => Self::Text,
            other => other,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) ty: Id,
    pub(super) embedded: bool,
    pub(super) tag: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Signature {
    pub(super) parameters: Vec<Id>,
    pub(super) results: Vec<Id>,
    pub(super) variadic: bool,
    /// What they are called, for messages: identical types may differ here.
    pub(super) names: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Type {
    Basic(Basic),
    Pointer(Id),
    Slice(Id),
    Array(u64, Id),
    Map(Id, Id),
    /// Whether it can be received from, and sent to.
    Chan([bool; 2], Id),
    Struct(Vec<Field>),
    Func(Signature),
    /// Its methods by name.
    Interface(Vec<(String, Id)>),
    /// An interface that only parameters for types can have.
    Constraint(Constraint),
    /// What a call with several results gives.
    Tuple(Vec<Id>),
    /// Its place among the named ones.
    Named(usize),
    /// Another name for the same: `any`, `byte`, `rune`.
    Alias(&'static str, Id),
}

/// What an argument for a type may be, beside its methods.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Constraint {
    pub(super) methods: Vec<(String, Id)>,
    /// One of these, or of what is made of them.
    pub(super) terms: Option<Vec<(bool, Id)>>,
    pub(super) comparable: bool,
}

/// A method as it was declared.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Method {
    pub(super) name: String,
    /// The object that is its function.
    pub(super) object: usize,
    /// Whether it wants a pointer.
    pub(super) by_pointer: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Named {
    pub(super) name: String,
    pub(super) package: usize,
    /// What it is made of; invalid until its declaration was read.
    pub(super) under: Id,
    pub(super) methods: Vec<Method>,
    /// What it was made of, with which types, if its declaration has parameters.
    pub(super) made: Option<(usize, Vec<Id>)>,
    /// What it may be and how that is written, if it is a parameter itself.
    pub(super) bound: Option<(Id, String)>,
}

/// All types of a program.
#[derive(Debug)]
pub(super) struct Types {
    all: Vec<Type>,
    /// Each one without other names in it.
    plain: Vec<Id>,
    known: BTreeMap<Type, Id>,
    /// How many values one of each has in it.
    sizes: Vec<u64>,
    pub(super) named: Vec<Named>,
    /// The names of packages, for the names of types.
    pub(super) packages: Vec<String>,
    pub(super) error: Id,
    pub(super) any: Id,
    pub(super) byte: Id,
    pub(super) rune: Id,
}

impl Types {
    pub(super) fn new() -> Self {
        let mut types = Self {
            all: Vec::new(),
            plain: Vec::new(),
            known: BTreeMap::new(),
            sizes: Vec::new(),
            named: Vec::new(),
            packages: vec![String::new()],
            error: 0,
            any: 0,
            byte: 0,
            rune: 0,
        };
        for (place, (_, basic)) in NAMES.iter().enumerate() {
            let id = types.id(Type::Basic(*basic));
            debug_assert_eq!(id as usize, place, "a basic type's number is its own");
        }
        let any = types.id(Type::Interface(Vec::new()));
        types.any = types.id(Type::Alias("any", any));
        types.byte = types.id(Type::Alias("byte", B::Uint8.id()));
        types.rune = types.id(Type::Alias("rune", B::Int32.id()));
        let says = types.id(Type::Func(Signature {
            results: vec![B::Text.id()],
            ..Signature::default()
        }));
        let error = types.id(Type::Interface(vec![("Error".to_owned(), says)]));
        types.error = types.name("error", 0);
        types.named[0].under = error;
        types
    }

    /// The basic types that have names.
    pub(super) fn basics() -> impl Iterator<Item = (&'static str, Id)> {
        let typed = NAMES[1..=B::Text as usize].iter();
        typed.map(|(name, basic)| (*name, basic.id()))
    }

    pub(super) fn id(&mut self, ty: Type) -> Id {
        if let Some(id) = self.known.get(&ty) {
            return *id;
        }
        let id = self.all.len() as Id;
        self.sizes.push(self.size_of(&ty));
        self.all.push(ty.clone());
        self.plain.push(id);
        self.known.insert(ty.clone(), id);
        let plain = match ty {
            Type::Alias(_, of) => self.plain[of as usize],
            Type::Basic(_) | Type::Named(_) => id,
            ty => self.without_aliases(ty),
        };
        self.plain[id as usize] = plain;
        id
    }

    fn size_of(&self, ty: &Type) -> u64 {
        match ty {
            Type::Array(length, of) => length.saturating_mul(self.size(*of)),
            Type::Struct(fields) => {
                let sizes = fields.iter().map(|field| self.size(field.ty));
                sizes.fold(0, u64::saturating_add)
            }
            _ => 1,
        }
    }

    /// How many values one of this type has in it.
    pub(super) fn size(&self, id: Id) -> u64 {
        self.sizes[self.under_id(id) as usize]
    }

    fn without_aliases(&mut self, ty: Type) -> Id {
        let plain = |id: Id| self.plain[id as usize];
        let all = |ids: Vec<Id>| ids.into_iter().map(plain).collect();
        let ty = match ty {
            Type::Pointer(to) => Type::Pointer(plain(to)),
            Type::Slice(of) => Type::Slice(plain(of)),
            Type::Array(length, of) => Type::Array(length, plain(of)),
            Type::Map(key, of) => Type::Map(plain(key), plain(of)),
            Type::Chan(ways, of) => Type::Chan(ways, plain(of)),
            Type::Tuple(ids) => Type::Tuple(all(ids)),
            Type::Func(function) => Type::Func(Signature {
                parameters: all(function.parameters),
                results: all(function.results),
                variadic: function.variadic,
                names: Vec::new(),
            }),
            Type::Struct(fields) => {
                let one = |field: Field| Field {
                    ty: plain(field.ty),
                    ..field
                };
                Type::Struct(fields.into_iter().map(one).collect())
            }
            Type::Interface(methods) => {
                let one = |(name, ty)| (name, plain(ty));
                Type::Interface(methods.into_iter().map(one).collect())
            }
            Type::Constraint(bound) => Type::Constraint(Constraint {
                methods: bound
                    .methods
                    .into_iter()
                    .map(|(name, ty)| (name, plain(ty)))
                    .collect(),
                terms: bound.terms.map(|terms| {
                    terms
                        .into_iter()
                        .map(|(made, ty)| (made, plain(ty)))
                        .collect()
                }),
                comparable: bound.comparable,
            }),
            ty => ty,
        };
        self.id(ty)
    }

    /// The type without other names in it: the same for identical ones.
    pub(super) fn plain(&self, id: Id) -> Id {
        self.plain[id as usize]
    }

    pub(super) fn identical(&self, one: Id, two: Id) -> bool {
        self.plain(one) == self.plain(two)
    }

    /// The type without its structs' tags: conversions don't mind them.
    pub(super) fn untagged(&mut self, id: Id) -> Id {
        let plain = self.plain(id);
        let ty = match self.get(plain).clone() {
            Type::Pointer(to) => Type::Pointer(self.untagged(to)),
            Type::Slice(of) => Type::Slice(self.untagged(of)),
            Type::Array(length, of) => Type::Array(length, self.untagged(of)),
            Type::Map(key, of) => Type::Map(self.untagged(key), self.untagged(of)),
            Type::Struct(fields) => {
                let one = |field: Field| Field {
                    ty: self.untagged(field.ty),
                    tag: String::new(),
                    ..field
                };
                Type::Struct(fields.into_iter().map(one).collect())
            }
            _ => return plain,
        };
        self.id(ty)
    }

    /// What all types are whose values can be compared.
    pub(super) fn comparable(&mut self) -> Id {
        let id = self.name("comparable", 0);
        let under = self.id(Type::Constraint(Constraint {
            comparable: true,
            ..Constraint::default()
        }));
        if let Some(named) = self.named.last_mut() {
            named.under = under;
        }
        id
    }

    /// A type of its own with a name; what it is made of comes later.
    pub(super) fn name(&mut self, name: &str, package: usize) -> Id {
        self.named.push(Named {
            name: name.to_owned(),
            package,
            under: B::Invalid.id(),
            methods: Vec::new(),
            made: None,
            bound: None,
        });
        self.id(Type::Named(self.named.len() - 1))
    }

    pub(super) fn get(&self, id: Id) -> &Type {
        &self.all[id as usize]
    }

    /// What a type is made of.
    pub(super) fn under(&self, id: Id) -> &Type {
        self.get(self.under_id(id))
    }

    pub(super) fn under_id(&self, id: Id) -> Id {
        match self.get(id) {
            Type::Named(place) => self.plain(self.named[*place].under),
            Type::Alias(_, of) => *of,
            _ => id,
        }
    }

    pub(super) fn basic(&self, id: Id) -> Option<Basic> {
        match self.under(id) {
            Type::Basic(basic) => Some(*basic),
            _ => None,
        }
    }

    pub(super) fn is(&self, id: Id, test: impl FnOnce(Basic) -> bool) -> bool {
        self.basic(id).is_some_and(test)
    }

    pub(super) fn is_untyped(&self, id: Id) -> bool {
        matches!(self.get(id), Type::Basic(basic) if basic.is_untyped())
    }

    pub(super) fn is_interface(&self, id: Id) -> bool {
        matches!(self.under(id), Type::Interface(_))
    }

    /// Whether it is a parameter for types itself.
    pub(super) fn is_parameter(&self, id: Id) -> bool {
        matches!(self.get(id), Type::Named(place) if self.named[*place].bound.is_some())
    }

    /// What a pointer points to; the type itself if it is none.
    pub(super) fn pointed(&self, id: Id) -> (Id, bool) {
        match self.under(id) {
            Type::Pointer(to) => (*to, true),
            _ => (id, false),
        }
    }

    /// Whether nil is one of its values.
    pub(super) fn has_nil(&self, id: Id) -> bool {
        matches!(
            self.under(id),
            Type::Pointer(_)
                | Type::Slice(_)
                | Type::Map(..)
                | Type::Chan(..)
                | Type::Func(_)
                | Type::Interface(_)
                | Type::Basic(B::Nil)
        )
    }

    /// Whether two of its values can be compared, and why not.
    pub(super) fn compares(&self, id: Id) -> Result<(), &'static str> {
        match self.under(id) {
            Type::Slice(_) => Err("slice"),
            Type::Map(..) => Err("map"),
            Type::Func(_) => Err("func"),
            Type::Array(_, of) => self.compares(*of),
            Type::Struct(fields) => fields.iter().try_for_each(|field| self.compares(field.ty)),
            _ => Ok(()),
        }
    }
}
