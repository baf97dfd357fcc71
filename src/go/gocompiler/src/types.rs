//! The table of Go types. Types are interned, so each one is referred to by a small integer ID.

use std::collections::BTreeMap;

/// A fake package index that makes type names format as a running Go program prints them (`%T`). It
/// matches no real package, so every declared type is qualified with its package name.
pub(super) const RUNTIME_PACKAGE: usize = usize::MAX - 1;

/// The index of a type in the `Types` table.
pub(super) type Id = u32;

/// Go's basic types. The untyped kinds come last.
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

/// The name of each basic type, indexed by its type ID.
pub(super) const BASIC_TYPE_NAMES: [(&str, Basic); 22] = [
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

    pub(super) const fn is_string(self) -> bool {
        matches!(self, Self::UntypedText | Self::Text)
    }

    pub(super) const fn is_bool(self) -> bool {
        matches!(self, Self::UntypedBool | Self::Bool)
    }

    /// Returns the width in bits and whether the type is signed, or `None` if it is not a typed
    /// integer.
    pub(super) const fn width_and_signedness(self) -> Option<(u32, bool)> {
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

    /// Returns the default type of an untyped constant, such as `int` for an untyped integer. Other
    /// types are returned unchanged.
    pub(super) const fn default_type(self) -> Self {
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
    /// The names of the parameters and results, used only in diagnostics. Identical types may have
    /// different names.
    pub(super) names: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Type {
    Basic(Basic),
    Pointer(Id),
    Slice(Id),
    Array(u64, Id),
    Map(Id, Id),
    /// A channel type, with `[can_receive, can_send]` and the element type.
    Chan([bool; 2], Id),
    Struct(Vec<Field>),
    Func(Signature),
    /// An interface type, with the name and signature of each method.
    Interface(Vec<(String, Id)>),
    /// An interface that can only be used to constrain a type parameter.
    Constraint(Constraint),
    /// The result types of a call that returns several values.
    Tuple(Vec<Id>),
    /// A named type, as an index into `Types::named`.
    Named(usize),
    /// A predeclared alias (`any`, `byte` or `rune`) and the type it stands for.
    Alias(&'static str, Id),
}

/// The requirements that a type argument must satisfy.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Constraint {
    pub(super) methods: Vec<(String, Id)>,
    /// The union of allowed types, or `None` if there is no union. The flag marks a `~T` term,
    /// which allows any type whose underlying type is `T`.
    pub(super) terms: Option<Vec<(bool, Id)>>,
    pub(super) comparable: bool,
}

/// A method declared on a named type.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Method {
    pub(super) name: String,
    /// The index of the method's function in the type checker's objects.
    pub(super) object: usize,
    pub(super) has_pointer_receiver: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Named {
    pub(super) name: String,
    pub(super) package: usize,
    /// The underlying type. It is the invalid type until the declaration has been checked.
    pub(super) underlying: Id,
    pub(super) methods: Vec<Method>,
    /// For an instance of a generic type, the object index of the generic declaration and the type
    /// arguments.
    pub(super) instance_of: Option<(usize, Vec<Id>)>,
    /// For a type parameter, its constraint and the source text of that constraint.
    pub(super) constraint: Option<(Id, String)>,
}

/// How large a type's definition is.
#[derive(Clone, Copy, Debug)]
pub(super) struct Extent {
    /// The levels of types within types, including the definitions of named ones.
    pub(super) depth: u32,
    /// The number of types that its name mentions.
    pub(super) parts: u32,
}

/// The table of all types in a program.
#[derive(Clone, Debug)]
pub(super) struct Types {
    by_id: Vec<Type>,
    /// The canonical (alias-free) ID of each type, indexed by type ID.
    canonical: Vec<Id>,
    interned: BTreeMap<Type, Id>,
    /// The number of scalar values in one value of each type, indexed by type ID.
    scalar_counts: Vec<u64>,
    /// Indexed by type ID.
    extents: Vec<Extent>,
    pub(super) named: Vec<Named>,
    /// The package names by package index, used to qualify type names.
    pub(super) packages: Vec<String>,
    pub(super) error: Id,
    pub(super) any: Id,
    pub(super) byte: Id,
    pub(super) rune: Id,
}

impl Types {
    pub(super) fn new() -> Self {
        let mut types = Self {
            by_id: Vec::new(),
            canonical: Vec::new(),
            interned: BTreeMap::new(),
            scalar_counts: Vec::new(),
            extents: Vec::new(),
            named: Vec::new(),
            packages: vec![String::new()],
            error: 0,
            any: 0,
            byte: 0,
            rune: 0,
        };
        for (index, (_, basic)) in BASIC_TYPE_NAMES.iter().enumerate() {
            let id = types.intern(Type::Basic(*basic));
            debug_assert_eq!(id as usize, index, "a basic type's number is its own");
        }
        let any = types.intern(Type::Interface(Vec::new()));
        types.any = types.intern(Type::Alias("any", any));
        types.byte = types.intern(Type::Alias("byte", B::Uint8.id()));
        types.rune = types.intern(Type::Alias("rune", B::Int32.id()));
        let error_method = types.intern(Type::Func(Signature {
            results: vec![B::Text.id()],
            ..Signature::default()
        }));
        let error = types.intern(Type::Interface(vec![("Error".to_owned(), error_method)]));
        types.error = types.declare_named("error", 0);
        types.named[0].underlying = error;
        types
    }

    /// Returns the name and ID of each typed basic type, from `bool` to `string`.
    pub(super) fn predeclared_types() -> impl Iterator<Item = (&'static str, Id)> {
        let typed = BASIC_TYPE_NAMES[1..=B::Text as usize].iter();
        typed.map(|(name, basic)| (*name, basic.id()))
    }

    pub(super) fn intern(&mut self, ty: Type) -> Id {
        if let Some(id) = self.interned.get(&ty) {
            return *id;
        }
        let id = self.by_id.len() as Id;
        self.scalar_counts.push(self.compute_scalar_count(&ty));
        self.extents.push(self.compute_extent(&ty));
        self.by_id.push(ty.clone());
        self.canonical.push(id);
        self.interned.insert(ty.clone(), id);
        let canonical = match ty {
            Type::Alias(_, target) => self.canonical[target as usize],
            Type::Basic(_) | Type::Named(_) => id,
            ty => self.without_aliases(ty),
        };
        self.canonical[id as usize] = canonical;
        id
    }

    fn compute_extent(&self, ty: &Type) -> Extent {
        let components = match ty {
            Type::Pointer(of) | Type::Slice(of) | Type::Array(_, of) | Type::Chan(_, of) => {
                vec![*of]
            }
            Type::Map(key, element) => vec![*key, *element],
            Type::Struct(fields) => fields.iter().map(|field| field.ty).collect(),
            Type::Func(function) => [&function.parameters[..], &function.results].concat(),
            Type::Interface(methods) | Type::Constraint(Constraint { methods, .. }) => {
                methods.iter().map(|method| method.1).collect()
            }
            Type::Tuple(ids) => ids.clone(),
            Type::Basic(_) | Type::Named(_) | Type::Alias(..) => Vec::new(),
        };
        let extents = components.into_iter().map(|id| self.extent(id));
        extents.fold(Extent { depth: 0, parts: 1 }, |all, one| Extent {
            depth: all.depth.max(one.depth + 1),
            parts: all.parts.saturating_add(one.parts),
        })
    }

    pub(super) fn extent(&self, id: Id) -> Extent {
        Extent {
            depth: self.extents[self.underlying_id(id) as usize].depth,
            parts: self.extents[id as usize].parts,
        }
    }

    fn compute_scalar_count(&self, ty: &Type) -> u64 {
        match ty {
            Type::Array(length, of) => length.saturating_mul(self.scalar_count(*of)),
            Type::Struct(fields) => {
                let sizes = fields.iter().map(|field| self.scalar_count(field.ty));
                sizes.fold(0, u64::saturating_add).max(1)
            }
            _ => 1,
        }
    }

    /// Returns the number of scalar values in one value of the type, with arrays and structs
    /// flattened.
    pub(super) fn scalar_count(&self, id: Id) -> u64 {
        self.scalar_counts[self.underlying_id(id) as usize]
    }

    fn without_aliases(&mut self, ty: Type) -> Id {
        let canonical = |id: Id| self.canonical[id as usize];
        let canonical_ids = |ids: Vec<Id>| ids.into_iter().map(canonical).collect();
        let ty = match ty {
            Type::Pointer(to) => Type::Pointer(canonical(to)),
            Type::Slice(element) => Type::Slice(canonical(element)),
            Type::Array(length, element) => Type::Array(length, canonical(element)),
            Type::Map(key, element) => Type::Map(canonical(key), canonical(element)),
            Type::Chan(directions, element) => Type::Chan(directions, canonical(element)),
            Type::Tuple(ids) => Type::Tuple(canonical_ids(ids)),
            Type::Func(function) => Type::Func(Signature {
                parameters: canonical_ids(function.parameters),
                results: canonical_ids(function.results),
                variadic: function.variadic,
                names: Vec::new(),
            }),
            Type::Struct(fields) => {
                let canonicalize = |field: Field| Field {
                    ty: canonical(field.ty),
                    ..field
                };
                Type::Struct(fields.into_iter().map(canonicalize).collect())
            }
            Type::Interface(methods) => {
                let canonicalize = |(name, ty)| (name, canonical(ty));
                Type::Interface(methods.into_iter().map(canonicalize).collect())
            }
            Type::Constraint(constraint) => Type::Constraint(Constraint {
                methods: constraint
                    .methods
                    .into_iter()
                    .map(|(name, ty)| (name, canonical(ty)))
                    .collect(),
                terms: constraint.terms.map(|terms| {
                    terms
                        .into_iter()
                        .map(|(has_tilde, ty)| (has_tilde, canonical(ty)))
                        .collect()
                }),
                comparable: constraint.comparable,
            }),
            ty => ty,
        };
        self.intern(ty)
    }

    /// Returns the ID of the type with all aliases resolved. Identical types have the same
    /// canonical ID.
    pub(super) fn canonical(&self, id: Id) -> Id {
        self.canonical[id as usize]
    }

    pub(super) fn are_identical(&self, left: Id, right: Id) -> bool {
        self.canonical(left) == self.canonical(right)
    }

    /// Returns the type with its struct tags removed, because conversions ignore tags.
    pub(super) fn without_tags(&mut self, id: Id) -> Id {
        let canonical = self.canonical(id);
        let ty = match self.get(canonical).clone() {
            Type::Pointer(to) => Type::Pointer(self.without_tags(to)),
            Type::Slice(element) => Type::Slice(self.without_tags(element)),
            Type::Array(length, element) => Type::Array(length, self.without_tags(element)),
            Type::Map(key, element) => {
                Type::Map(self.without_tags(key), self.without_tags(element))
            }
            Type::Struct(fields) => {
                let strip_tag = |field: Field| Field {
                    ty: self.without_tags(field.ty),
                    tag: String::new(),
                    ..field
                };
                Type::Struct(fields.into_iter().map(strip_tag).collect())
            }
            _ => return canonical,
        };
        self.intern(ty)
    }

    /// Declares the predeclared constraint `comparable` and returns its ID.
    pub(super) fn declare_comparable(&mut self) -> Id {
        let id = self.declare_named("comparable", 0);
        let under = self.intern(Type::Constraint(Constraint {
            comparable: true,
            ..Constraint::default()
        }));
        if let Some(named) = self.named.last_mut() {
            named.underlying = under;
        }
        id
    }

    /// Declares a new named type. The caller sets its underlying type later.
    pub(super) fn declare_named(&mut self, name: &str, package: usize) -> Id {
        self.named.push(Named {
            name: name.to_owned(),
            package,
            underlying: B::Invalid.id(),
            methods: Vec::new(),
            instance_of: None,
            constraint: None,
        });
        self.intern(Type::Named(self.named.len() - 1))
    }

    pub(super) fn get(&self, id: Id) -> &Type {
        &self.by_id[id as usize]
    }

    /// Returns the underlying type, as defined by the Go specification.
    pub(super) fn underlying(&self, id: Id) -> &Type {
        self.get(self.underlying_id(id))
    }

    pub(super) fn underlying_id(&self, id: Id) -> Id {
        match self.get(id) {
            Type::Named(index) => self.canonical(self.named[*index].underlying),
            Type::Alias(_, of) => *of,
            _ => id,
        }
    }

    pub(super) fn basic(&self, id: Id) -> Option<Basic> {
        match self.underlying(id) {
            Type::Basic(basic) => Some(*basic),
            _ => None,
        }
    }

    pub(super) fn is_basic_type_matching(&self, id: Id, test: impl FnOnce(Basic) -> bool) -> bool {
        self.basic(id).is_some_and(test)
    }

    pub(super) fn is_untyped(&self, id: Id) -> bool {
        matches!(self.get(id), Type::Basic(basic) if basic.is_untyped())
    }

    pub(super) fn is_interface(&self, id: Id) -> bool {
        matches!(self.underlying(id), Type::Interface(_))
    }

    pub(super) fn is_type_parameter(&self, id: Id) -> bool {
        matches!(self.get(id), Type::Named(index) if self.named[*index].constraint.is_some())
    }

    /// Returns the pointee type and `true` for a pointer type. Returns any other type unchanged,
    /// with `false`.
    pub(super) fn strip_pointer(&self, id: Id) -> (Id, bool) {
        match self.underlying(id) {
            Type::Pointer(to) => (*to, true),
            _ => (id, false),
        }
    }

    /// Returns whether `nil` is a valid value of the type.
    pub(super) fn is_nilable(&self, id: Id) -> bool {
        matches!(
            self.underlying(id),
            Type::Pointer(_)
                | Type::Slice(_)
                | Type::Map(..)
                | Type::Chan(..)
                | Type::Func(_)
                | Type::Interface(_)
                | Type::Basic(B::Nil)
        )
    }

    /// Checks that values of the type can be compared with `==`. The error names the kind that
    /// prevents it: slice, map or func.
    pub(super) fn check_comparable(&self, id: Id) -> Result<(), &'static str> {
        match self.underlying(id) {
            Type::Slice(_) => Err("slice"),
            Type::Map(..) => Err("map"),
            Type::Func(_) => Err("func"),
            Type::Array(_, of) => self.check_comparable(*of),
            Type::Struct(fields) => fields
                .iter()
                .try_for_each(|field| self.check_comparable(field.ty)),
            _ => Ok(()),
        }
    }
}
