//! The runtime representation of Go values. A value is either plain data or refers to a heap slot
//! by index.

#![expect(
    clippy::disallowed_types,
    reason = "these floats belong to the Go program: they are stored as bits and follow IEEE 754"
)]

use std::{collections::BTreeSet, sync::Arc};

use super::capacity::Certainty;

/// A Go pointer: a heap slot, and an optional path to a field or element inside it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Pointer {
    pub(super) slot: u32,
    /// The field and element indexes that lead to the target, outermost first.
    pub(super) path: Option<Arc<Vec<u32>>>,
}

impl Pointer {
    pub(super) const fn to_slot(slot: u32) -> Self {
        Self { slot, path: None }
    }

    /// Returns a pointer to the field or element at `index` within this pointer's target.
    pub(super) fn child(&self, index: u32) -> Self {
        let path = self.path.iter().flat_map(|indexes| indexes.iter().copied());
        Self {
            slot: self.slot,
            path: Some(Arc::new(path.chain([index]).collect())),
        }
    }
}

/// A Go slice: a backing array with an offset, a length and a capacity.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slice {
    pub(super) array: Pointer,
    pub(super) offset: u32,
    pub(super) length: u32,
    pub(super) capacity: u32,
    pub(super) certainty: Certainty,
}

/// A function together with the values it has captured.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Closure {
    pub(super) function: u32,
    /// The values that are passed before the arguments: pointers to captured variables, or a
    /// method's receiver.
    pub(super) captured: Vec<Value>,
    nesting_depth: u32,
}

impl Closure {
    pub(super) fn new(function: u32, captured: Vec<Value>) -> Self {
        let depth = 1 + captured.iter().map(Value::nesting_depth).max().unwrap_or(0);
        Self {
            function,
            captured,
            nesting_depth: depth,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// A nil pointer, slice, map, channel, function or interface.
    #[default]
    Nil,
    Bool(bool),
    /// An integer of any width. Unsigned integers are stored by their bit pattern.
    Int(i64),
    /// A float, stored as the bits of an `f64`.
    Float(u64),
    Text(Arc<[u8]>),
    /// A struct or an array.
    Group(Arc<Vec<Self>>),
    Pointer(Pointer),
    Slice(Box<Slice>),
    Map(u32),
    Chan(u32),
    Func(Arc<Closure>),
    /// A non-nil interface value: the index of its dynamic type, the value, and its nesting depth.
    Any(Arc<(u32, Self, u32)>),
}

impl Value {
    pub fn text(text: &str) -> Self {
        Self::Text(text.as_bytes().into())
    }

    /// Creates a float value. NaNs are normalized so that they have the same bits on every
    /// platform.
    pub(super) const fn from_float(value: f64) -> Self {
        Self::Float(if value.is_nan() {
            0x7ff8_0000_0000_0001
        } else {
            value.to_bits()
        })
    }

    pub(super) const fn is_true(&self) -> bool {
        matches!(self, Self::Bool(true))
    }

    pub(super) const fn as_int(&self) -> i64 {
        match self {
            Self::Int(value) => *value,
            _ => 0,
        }
    }

    pub(super) const fn as_float(&self) -> f64 {
        match self {
            Self::Float(bits) => f64::from_bits(*bits),
            _ => 0.0,
        }
    }

    /// Returns how deeply interface values and closures are nested in this value. The depth is
    /// limited because recursive traversals use the Rust stack.
    pub(super) fn nesting_depth(&self) -> u32 {
        match self {
            Self::Any(any) => any.2,
            Self::Func(closure) => closure.nesting_depth,
            Self::Group(all) => all.iter().map(Self::nesting_depth).max().unwrap_or(0),
            _ => 0,
        }
    }

    /// Calls `mark` with each heap slot that this value refers to, and returns the value's size,
    /// counted in values. Shared data is traversed and counted only once.
    pub(super) fn trace_references(
        &self,
        visited: &mut BTreeSet<usize>,
        mark: &mut impl FnMut(u32),
    ) -> usize {
        let mut trace_all = |values: &[Self], visited: &mut BTreeSet<usize>| -> usize {
            values
                .iter()
                .map(|value| value.trace_references(visited, mark))
                .sum()
        };
        1 + match self {
            Self::Text(text) if is_first_visit(text, visited) => text.len() / 16,
            Self::Group(group) if is_first_visit(group, visited) => trace_all(group, visited),
            Self::Func(closure) if is_first_visit(closure, visited) => {
                trace_all(&closure.captured, visited)
            }
            Self::Any(any) if is_first_visit(any, visited) => {
                trace_all(std::slice::from_ref(&any.1), visited)
            }
            Self::Pointer(pointer) => {
                mark(pointer.slot);
                0
            }
            Self::Slice(slice) => {
                mark(slice.array.slot);
                0
            }
            Self::Map(slot) | Self::Chan(slot) => {
                mark(*slot);
                0
            }
            _ => 0,
        }
    }
}

fn is_first_visit<T: ?Sized>(value: &Arc<T>, visited: &mut BTreeSet<usize>) -> bool {
    Arc::strong_count(value) == 1 || visited.insert(Arc::as_ptr(value).cast::<u8>().addr())
}
