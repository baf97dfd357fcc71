//! The capacity that Go's 64-bit runtime gives to a slice that grows.
//!
//! Go's compiler keeps a small slice on the stack if it doesn't escape, and that changes its capacity.
//! This machine has no escape analysis. It always uses the heap's sizes, and tracks whether real Go
//! must agree, so that `cap` can warn if it might not.

use std::sync::LazyLock;

use super::value::{Slice, Value};

const PAGE_BYTES: u64 = 8_192;
/// Larger allocations take whole pages.
const MAX_CLASS_BYTES: u64 = 32_768;
/// A larger allocation that contains pointers starts with a header, unless it takes whole pages.
const MAX_BYTES_WITHOUT_HEADER: u64 = 512;
const HEADER_BYTES: u64 = 8;
/// The size of the buffer that Go's compiler may reserve on the stack for `append`.
const STACK_BUFFER_BYTES: u64 = 32;

/// The allocator's block sizes, in ascending order. There is one for each number of blocks that fit
/// into a run of pages which wastes at most an eighth of its bytes.
static SIZE_CLASSES: LazyLock<Vec<u64>> = LazyLock::new(|| {
    let alignment = |size: u64| match size {
        ..32 => 8,
        32..128 => 16,
        _ => ((1 << size.ilog2()) / 8).min(256),
    };
    let sizes = std::iter::successors(Some(8), |size| Some(size + alignment(*size)));
    let mut classes: Vec<(u64, u64)> = Vec::new();
    for size in sizes.take_while(|size| *size <= MAX_CLASS_BYTES) {
        let mut run = PAGE_BYTES;
        while run % size > run / 8 {
            run += PAGE_BYTES;
        }
        classes.pop_if(|last| last.1 == run && run / last.0 == run / size);
        classes.push((size, run));
    }
    let widen = |&(size, run): &(u64, u64)| size.max(run / (run / size) / 128 * 128);
    classes.iter().map(widen).collect()
});

/// Whether real Go gives a slice the same capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    Exact,
    /// It fits into the stack buffer, so it is exact again once it has filled that buffer.
    Small,
    /// It depends on escape analysis, or on how a library function is written.
    Unknown,
}

/// How real Go lays out a type in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    pub bytes: u64,
    pub has_pointers: bool,
    /// It is `false` if the type contains a library's struct, whose real fields may differ.
    pub is_exact: bool,
}

impl Layout {
    /// Returns the constant that describes the element type to an `Append` instruction.
    pub fn to_constant(self, zero: Value) -> Value {
        let flags = [self.has_pointers, self.is_exact].map(Value::Bool);
        let fields = [zero, Value::Int(self.bytes.cast_signed())]
            .into_iter()
            .chain(flags);
        Value::Group(Vec::from_iter(fields).into())
    }

    /// Returns the layout and the zero value from [`Self::to_constant`].
    pub(super) fn from_constant(constant: &Value) -> Option<(Self, Value)> {
        let Value::Group(fields) = constant else {
            return None;
        };
        let [zero, bytes, has_pointers, is_exact] = fields.as_array()?;
        let layout = Self {
            bytes: bytes.as_int().cast_unsigned(),
            has_pointers: has_pointers.is_true(),
            is_exact: is_exact.is_true(),
        };
        Some((layout, zero.clone()))
    }

    /// Returns how many elements fit into the block that is allocated for `count` of them.
    pub(super) fn round_up(self, count: u32) -> u32 {
        let bytes = u64::from(count).saturating_mul(self.bytes);
        if bytes == 0 || bytes > u64::from(u32::MAX) {
            return count;
        }
        let has_header = self.has_pointers && bytes > MAX_BYTES_WITHOUT_HEADER;
        let header = if has_header { HEADER_BYTES } else { 0 };
        let usable = match bytes + HEADER_BYTES > MAX_CLASS_BYTES {
            true => bytes.next_multiple_of(PAGE_BYTES),
            false => {
                SIZE_CLASSES[SIZE_CLASSES.partition_point(|size| *size < bytes + header)] - header
            }
        };
        (usable / self.bytes) as u32
    }

    /// Returns the capacity of a slice that outgrows `old`. Small slices double, and large ones grow
    /// by about a quarter.
    pub(super) fn grown_capacity(self, old: u32, needed: u32) -> u32 {
        if needed > old * 2 || self.bytes == 0 {
            return self.round_up(needed);
        }
        let mut capacity = if old < 256 { old * 2 } else { old };
        while capacity < needed {
            capacity += capacity / 4 + 192;
        }
        self.round_up(capacity)
    }

    /// Returns the certainty of `slice`, which an `append` returned with its argument's certainty.
    pub(super) fn certainty_after_append(self, slice: &Slice, has_grown: bool) -> Certainty {
        let on_stack = STACK_BUFFER_BYTES.checked_div(self.bytes).unwrap_or(0) as u32;
        match slice.certainty {
            Certainty::Unknown => Certainty::Unknown,
            _ if has_grown && !self.is_exact => Certainty::Unknown,
            Certainty::Exact if !has_grown || slice.length > on_stack => Certainty::Exact,
            _ if slice.capacity > on_stack => Certainty::Unknown,
            _ if slice.length == on_stack => Certainty::Exact,
            _ => Certainty::Small,
        }
    }
}
