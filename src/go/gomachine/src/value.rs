//! Values as the machine holds them: plain data, and numbers of places in its memory.

#![expect(
    clippy::disallowed_types,
    reason = "a Go program's own values: kept as bits, and changed as IEEE 754 defines"
)]

use std::{collections::BTreeSet, sync::Arc};

/// Where something stands in memory, and the way to a part of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Pointer {
    pub(super) place: u32,
    /// Fields and elements on the way, the outermost first.
    pub(super) way: Option<Arc<Vec<u32>>>,
}

impl Pointer {
    pub(super) const fn to(place: u32) -> Self {
        Self { place, way: None }
    }

    /// A pointer to a part of what this one points to.
    pub(super) fn part(&self, part: u32) -> Self {
        let way = self.way.iter().flat_map(|numbers| numbers.iter().copied());
        Self {
            place: self.place,
            way: Some(Arc::new(way.chain([part]).collect())),
        }
    }
}

/// A part of an array: from where, how long, how far it may grow.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slice {
    pub(super) array: Pointer,
    pub(super) from: u32,
    pub(super) length: u32,
    pub(super) capacity: u32,
}

/// A function with what it has of its surroundings.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Closure {
    pub(super) function: u32,
    /// What comes before its arguments: pointers to outer variables, a method's receiver.
    pub(super) given: Vec<Value>,
    depth: u32,
}

impl Closure {
    pub(super) fn new(function: u32, given: Vec<Value>) -> Self {
        let depth = 1 + given.iter().map(Value::depth).max().unwrap_or(0);
        Self {
            function,
            given,
            depth,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// No pointer, slice, map, channel, function, interface.
    #[default]
    Nil,
    Bool(bool),
    /// Any integer; unsigned ones by their bits.
    Int(i64),
    /// A float's bits.
    Float(u64),
    Text(Arc<[u8]>),
    /// A struct or an array.
    Group(Arc<Vec<Self>>),
    Pointer(Pointer),
    Slice(Box<Slice>),
    Map(u32),
    Chan(u32),
    Func(Arc<Closure>),
    /// What an interface holds: a type, a value of it, and how deep values stand in that.
    Any(Arc<(u32, Self, u32)>),
}

impl Value {
    pub fn text(text: &str) -> Self {
        Self::Text(text.as_bytes().into())
    }

    /// A float; what is no number has the same bits on every machine.
    pub(super) const fn of_float(value: f64) -> Self {
        Self::Float(if value.is_nan() {
            0x7ff8_0000_0000_0001
        } else {
            value.to_bits()
        })
    }

    pub(super) const fn truth(&self) -> bool {
        matches!(self, Self::Bool(true))
    }

    pub(super) const fn int(&self) -> i64 {
        match self {
            Self::Int(value) => *value,
            _ => 0,
        }
    }

    pub(super) const fn float(&self) -> f64 {
        match self {
            Self::Float(bits) => f64::from_bits(*bits),
            _ => 0.0,
        }
    }

    /// How deep values stand within each other; what walks through them has a stack, too.
    pub(super) fn depth(&self) -> u32 {
        match self {
            Self::Any(any) => any.2,
            Self::Func(closure) => closure.depth,
            Self::Group(all) => all.iter().map(Self::depth).max().unwrap_or(0),
            _ => 0,
        }
    }

    /// Calls `seen` with each place in memory that is named in it, and says how much room it takes,
    /// in values. What several share is walked through once.
    pub(super) fn walk(&self, known: &mut BTreeSet<usize>, seen: &mut impl FnMut(u32)) -> usize {
        let mut all = |values: &[Self], known: &mut BTreeSet<usize>| -> usize {
            values.iter().map(|value| value.walk(known, seen)).sum()
        };
        1 + match self {
            Self::Text(text) if is_new(text, known) => text.len() / 16,
            Self::Group(group) if is_new(group, known) => all(group, known),
            Self::Func(closure) if is_new(closure, known) => all(&closure.given, known),
            Self::Any(any) if is_new(any, known) => all(std::slice::from_ref(&any.1), known),
            Self::Pointer(pointer) => {
                seen(pointer.place);
                0
            }
            Self::Slice(slice) => {
                seen(slice.array.place);
                0
            }
            Self::Map(place) | Self::Chan(place) => {
                seen(*place);
                0
            }
            _ => 0,
        }
    }
}

fn is_new<T: ?Sized>(value: &Arc<T>, known: &mut BTreeSet<usize>) -> bool {
    Arc::strong_count(value) == 1 || known.insert(Arc::as_ptr(value).cast::<u8>().addr())
}
