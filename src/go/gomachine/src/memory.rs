//! The heap of a Go program: variables that outlive their function, arrays, maps and channels. A
//! mark-and-sweep garbage collector frees unreachable objects.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::Arc,
};

use super::{
    capacity::Certainty,
    value::{Pointer, Slice, Value},
};

/// The contents of one heap slot.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum HeapObject {
    /// An unused slot, with the index of the next slot in the free list.
    Free(u32),
    Value(Value),
    Map(BTreeMap<Value, Value>),
    Chan(Chan),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Chan {
    pub(super) capacity: usize,
    pub(super) zero: Value,
    pub(super) closed: bool,
    pub(super) buffer: VecDeque<Value>,
    /// The goroutines that are blocked on a send, in arrival order.
    pub(super) senders: VecDeque<Waiter>,
    pub(super) receivers: VecDeque<Waiter>,
}

/// A goroutine that is blocked on a channel, with the index of the `select` case it is waiting in.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Waiter {
    pub(super) goroutine_id: u32,
    /// The value of the goroutine's `wait_generation` counter when it blocked. If the counter has
    /// changed since, this entry is stale.
    pub(super) wait_generation: u32,
    pub(super) case: u32,
    pub(super) value: Value,
}

/// The number of heap objects above which the first garbage collection runs. It is also the minimum
/// for later thresholds.
const INITIAL_GC_THRESHOLD: usize = 20_000;

/// The maximum number of values that a program may hold at once, which is about 400 MB.
pub(super) const MAX_LIVE_VALUES: usize = 16_000_000;

/// Returns the panic message for a size that `make` rejects. It states the simulator's limit, unless Go
/// would reject the size too.
pub(super) fn size_error(what: &str, size: i64) -> String {
    const MAX_GO_SIZE: i64 = 1 << 45;
    if (MAX_LIVE_VALUES as i64 + 1..=MAX_GO_SIZE).contains(&size) {
        let millions = MAX_LIVE_VALUES / 1_000_000;
        format!("{what} out of range: the limit is {millions} million values")
    } else {
        format!("{what} out of range")
    }
}

/// The number of heap slots in one copy-on-write chunk.
const SLOTS_PER_CHUNK: usize = 64;

/// The heap slots, stored in copy-on-write chunks. Saved earlier states of a program share the
/// chunks that haven't changed.
#[derive(Clone, Debug, Default, PartialEq)]
struct HeapSlots(Vec<Arc<Vec<HeapObject>>>);

impl HeapSlots {
    fn len(&self) -> usize {
        let last = self.0.last().map_or(SLOTS_PER_CHUNK, |things| things.len());
        self.0.len() * SLOTS_PER_CHUNK + last - SLOTS_PER_CHUNK
    }

    fn push(&mut self, object: HeapObject) {
        match self
            .0
            .last_mut()
            .filter(|objects| objects.len() < SLOTS_PER_CHUNK)
        {
            Some(chunk) => Arc::make_mut(chunk).push(object),
            None => self.0.push(Arc::new(vec![object])),
        }
    }

    fn get(&self, slot: u32) -> &HeapObject {
        &self.0[slot as usize / SLOTS_PER_CHUNK][slot as usize % SLOTS_PER_CHUNK]
    }

    fn get_mut(&mut self, slot: u32) -> &mut HeapObject {
        &mut Arc::make_mut(&mut self.0[slot as usize / SLOTS_PER_CHUNK])
            [slot as usize % SLOTS_PER_CHUNK]
    }
}

/// The slot index that marks the end of the free list.
const FREE_LIST_END: u32 = u32::MAX;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Memory {
    slots: HeapSlots,
    /// The first slot in the free list.
    first_free: u32,
    free_count: usize,
    /// The number of allocated objects above which the next garbage collection runs.
    gc_threshold: usize,
    /// The number of values allocated since the last garbage collection.
    allocated_since_gc: usize,
}

impl Default for Memory {
    fn default() -> Self {
        Self {
            slots: HeapSlots::default(),
            first_free: FREE_LIST_END,
            free_count: 0,
            gc_threshold: INITIAL_GC_THRESHOLD,
            allocated_since_gc: 0,
        }
    }
}

impl Memory {
    pub(super) fn alloc_object(&mut self, object: HeapObject) -> u32 {
        if self.first_free != FREE_LIST_END {
            let slot = self.first_free;
            let previous = std::mem::replace(self.slots.get_mut(slot), object);
            let HeapObject::Free(next) = previous else {
                unreachable!("it was free")
            };
            self.first_free = next;
            self.free_count -= 1;
            return slot;
        }
        self.slots.push(object);
        self.slots.len() as u32 - 1
    }

    /// Adds `values` to the count of allocated values that triggers the next garbage collection.
    pub(super) const fn record_allocation(&mut self, values: usize) {
        self.allocated_since_gc += values;
    }

    pub(super) fn alloc_value(&mut self, value: Value) -> Pointer {
        if let Value::Group(all) = &value {
            self.record_allocation(all.len());
        }
        Pointer::to_slot(self.alloc_object(HeapObject::Value(value)))
    }

    /// Allocates an array that holds `values`, and returns a slice of the whole array.
    pub(super) fn alloc_slice(&mut self, values: Vec<Value>) -> Value {
        let length = values.len() as u32;
        Value::Slice(self.alloc_partial_slice(values, length, Certainty::Unknown))
    }

    /// Allocates an array that holds `values`, and returns a slice of the first `length`.
    pub(super) fn alloc_partial_slice(
        &mut self,
        values: Vec<Value>,
        length: u32,
        certainty: Certainty,
    ) -> Box<Slice> {
        let capacity = values.len() as u32;
        let array = self.alloc_value(Value::Group(Arc::new(values)));
        Box::new(Slice {
            array,
            offset: 0,
            length,
            capacity,
            certainty,
        })
    }

    pub(super) fn get(&self, pointer: &Pointer) -> &Value {
        let HeapObject::Value(value) = self.slots.get(pointer.slot) else {
            unreachable!("a pointer names a value")
        };
        let mut value = value;
        for index in pointer.path.iter().flat_map(|numbers| numbers.iter()) {
            let Value::Group(all) = value else {
                unreachable!("a part is one of a struct or an array")
            };
            value = &all[*index as usize];
        }
        value
    }

    pub(super) fn get_mut(&mut self, pointer: &Pointer) -> &mut Value {
        let HeapObject::Value(value) = self.slots.get_mut(pointer.slot) else {
            unreachable!("a pointer names a value")
        };
        let mut value = value;
        for index in pointer.path.iter().flat_map(|numbers| numbers.iter()) {
            let Value::Group(all) = value else {
                unreachable!("a part is one of a struct or an array")
            };
            value = &mut Arc::make_mut(all)[*index as usize];
        }
        value
    }

    pub(super) fn elements(&self, slice: &Slice) -> &[Value] {
        let Value::Group(all) = self.get(&slice.array) else {
            unreachable!("a slice is of an array")
        };
        &all[slice.offset as usize..(slice.offset + slice.length) as usize]
    }

    pub(super) fn array_mut(&mut self, slice: &Slice) -> &mut Vec<Value> {
        let Value::Group(all) = self.get_mut(&slice.array) else {
            unreachable!("a slice is of an array")
        };
        Arc::make_mut(all)
    }

    pub(super) fn map(&self, slot: u32) -> &BTreeMap<Value, Value> {
        let HeapObject::Map(map) = self.slots.get(slot) else {
            unreachable!("it is a map")
        };
        map
    }

    pub(super) fn map_mut(&mut self, slot: u32) -> &mut BTreeMap<Value, Value> {
        let HeapObject::Map(map) = self.slots.get_mut(slot) else {
            unreachable!("it is a map")
        };
        map
    }

    pub(super) fn chan_mut(&mut self, slot: u32) -> &mut Chan {
        let HeapObject::Chan(chan) = self.slots.get_mut(slot) else {
            unreachable!("it is a channel")
        };
        chan
    }

    /// Returns whether enough has been allocated to run the garbage collector.
    pub(super) fn needs_gc(&self) -> bool {
        self.slots.len() - self.free_count > self.gc_threshold
            || self.allocated_since_gc > MAX_LIVE_VALUES / 2
    }

    /// Frees every object that is unreachable from `roots`. Returns `false` if the remaining values
    /// exceed `MAX_LIVE_VALUES`.
    pub(super) fn collect_garbage(&mut self, roots: impl FnOnce(&mut dyn FnMut(&Value))) -> bool {
        let mut reached = vec![false; self.slots.len()];
        let mut worklist: Vec<u32> = Vec::new();
        let (mut live_values, mut visited) = (0, BTreeSet::new());
        roots(&mut |value| {
            live_values += value.trace_references(&mut visited, &mut |slot| worklist.push(slot));
        });
        while let Some(slot) = worklist.pop() {
            if std::mem::replace(&mut reached[slot as usize], true) {
                continue;
            }
            let mut visit = |value: &Value| {
                live_values +=
                    value.trace_references(&mut visited, &mut |slot| worklist.push(slot));
            };
            match self.slots.get(slot) {
                HeapObject::Free(_) => {}
                HeapObject::Value(value) => visit(value),
                HeapObject::Map(map) => map.iter().for_each(|(key, value)| {
                    visit(key);
                    visit(value);
                }),
                HeapObject::Chan(chan) => {
                    chan.buffer.iter().for_each(&mut visit);
                    chan.senders.iter().for_each(|sender| visit(&sender.value));
                }
            }
        }
        (self.first_free, self.free_count) = (FREE_LIST_END, 0);
        for (slot, reached) in reached.iter().enumerate().rev() {
            if !reached {
                *self.slots.get_mut(slot as u32) = HeapObject::Free(self.first_free);
                (self.first_free, self.free_count) = (slot as u32, self.free_count + 1);
            }
        }
        let live_objects = self.slots.len() - self.free_count;
        self.gc_threshold = INITIAL_GC_THRESHOLD.max(live_objects * 2);
        self.allocated_since_gc = 0;
        live_values <= MAX_LIVE_VALUES
    }
}
