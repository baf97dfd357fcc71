//! What a program holds beside its goroutines' stacks: variables that outlive their functions,
//! arrays, maps, channels. What nobody points to any more is given back.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::Arc,
};

use super::value::{Pointer, Slice, Value};

/// One thing in memory.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Thing {
    /// Nothing, and the next place that is free.
    Free(u32),
    Value(Value),
    Map(BTreeMap<Value, Value>),
    Chan(Chan),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Chan {
    pub(super) size: usize,
    pub(super) zero: Value,
    pub(super) closed: bool,
    pub(super) held: VecDeque<Value>,
    /// Goroutines that wait to send or receive, the longest first.
    pub(super) senders: VecDeque<Waiter>,
    pub(super) receivers: VecDeque<Waiter>,
}

/// A goroutine that waits at a channel, and which case of its `select` this is.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Waiter {
    pub(super) routine: u32,
    /// The goroutine's count of waits: a later one makes this one void.
    pub(super) wait: u32,
    pub(super) case: u32,
    pub(super) value: Value,
}

/// Things before memory is looked through for the first time.
const FIRST: usize = 20_000;

/// Values at once: some 400 MB.
pub(super) const ROOM_MAX: usize = 16_000_000;

/// Things in one piece.
const PIECE: usize = 64;

/// Things by their places. Copies share the pieces that stay as they are: whoever keeps an earlier
/// moment of a program has one.
#[derive(Clone, Debug, Default, PartialEq)]
struct Things(Vec<Arc<Vec<Thing>>>);

impl Things {
    fn len(&self) -> usize {
        let last = self.0.last().map_or(PIECE, |things| things.len());
        self.0.len() * PIECE + last - PIECE
    }

    fn push(&mut self, thing: Thing) {
        match self.0.last_mut().filter(|things| things.len() < PIECE) {
            Some(piece) => Arc::make_mut(piece).push(thing),
            None => self.0.push(Arc::new(vec![thing])),
        }
    }

    fn get(&self, place: u32) -> &Thing {
        &self.0[place as usize / PIECE][place as usize % PIECE]
    }

    fn get_mut(&mut self, place: u32) -> &mut Thing {
        &mut Arc::make_mut(&mut self.0[place as usize / PIECE])[place as usize % PIECE]
    }
}

/// No place is free.
const NONE: u32 = u32::MAX;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Memory {
    things: Things,
    /// The first place that is free, and how many are.
    free: u32,
    unused: usize,
    /// How many things there may be before unused ones are looked for.
    limit: usize,
    /// Room for so many values was taken since then.
    taken: usize,
}

impl Default for Memory {
    fn default() -> Self {
        Self {
            things: Things::default(),
            free: NONE,
            unused: 0,
            limit: FIRST,
            taken: 0,
        }
    }
}

impl Memory {
    pub(super) fn add(&mut self, thing: Thing) -> u32 {
        if self.free != NONE {
            let place = self.free;
            let was = std::mem::replace(self.things.get_mut(place), thing);
            let Thing::Free(next) = was else {
                unreachable!("it was free")
            };
            self.free = next;
            self.unused -= 1;
            return place;
        }
        self.things.push(thing);
        self.things.len() as u32 - 1
    }

    /// Notes that room for so many values was taken.
    pub(super) const fn take(&mut self, values: usize) {
        self.taken += values;
    }

    pub(super) fn place(&mut self, value: Value) -> Pointer {
        if let Value::Group(all) = &value {
            self.take(all.len());
        }
        Pointer::to(self.add(Thing::Value(value)))
    }

    /// A slice of these values.
    pub(super) fn slice(&mut self, values: Vec<Value>) -> Value {
        let length = values.len() as u32;
        let array = self.place(Value::Group(Arc::new(values)));
        Value::Slice(Box::new(Slice {
            array,
            from: 0,
            length,
            capacity: length,
        }))
    }

    pub(super) fn get(&self, pointer: &Pointer) -> &Value {
        let Thing::Value(value) = self.things.get(pointer.place) else {
            unreachable!("a pointer names a value")
        };
        let mut value = value;
        for part in pointer.way.iter().flat_map(|numbers| numbers.iter()) {
            let Value::Group(all) = value else {
                unreachable!("a part is one of a struct or an array")
            };
            value = &all[*part as usize];
        }
        value
    }

    pub(super) fn get_mut(&mut self, pointer: &Pointer) -> &mut Value {
        let Thing::Value(value) = self.things.get_mut(pointer.place) else {
            unreachable!("a pointer names a value")
        };
        let mut value = value;
        for part in pointer.way.iter().flat_map(|numbers| numbers.iter()) {
            let Value::Group(all) = value else {
                unreachable!("a part is one of a struct or an array")
            };
            value = &mut Arc::make_mut(all)[*part as usize];
        }
        value
    }

    /// The elements of a slice.
    pub(super) fn elements(&self, slice: &Slice) -> &[Value] {
        let Value::Group(all) = self.get(&slice.array) else {
            unreachable!("a slice is of an array")
        };
        &all[slice.from as usize..(slice.from + slice.length) as usize]
    }

    pub(super) fn array_mut(&mut self, slice: &Slice) -> &mut Vec<Value> {
        let Value::Group(all) = self.get_mut(&slice.array) else {
            unreachable!("a slice is of an array")
        };
        Arc::make_mut(all)
    }

    pub(super) fn map(&self, place: u32) -> &BTreeMap<Value, Value> {
        let Thing::Map(map) = self.things.get(place) else {
            unreachable!("it is a map")
        };
        map
    }

    pub(super) fn map_mut(&mut self, place: u32) -> &mut BTreeMap<Value, Value> {
        let Thing::Map(map) = self.things.get_mut(place) else {
            unreachable!("it is a map")
        };
        map
    }

    pub(super) fn chan(&mut self, place: u32) -> &mut Chan {
        let Thing::Chan(chan) = self.things.get_mut(place) else {
            unreachable!("it is a channel")
        };
        chan
    }

    /// Whether unused things should be looked for.
    pub(super) fn is_full(&self) -> bool {
        self.things.len() - self.unused > self.limit || self.taken > ROOM_MAX / 2
    }

    /// Gives back what can't be reached from `roots`; says whether what is left has room.
    pub(super) fn tidy(&mut self, roots: impl FnOnce(&mut dyn FnMut(&Value))) -> bool {
        let mut reached = vec![false; self.things.len()];
        let mut open: Vec<u32> = Vec::new();
        let (mut weight, mut known) = (0, BTreeSet::new());
        roots(&mut |value| weight += value.walk(&mut known, &mut |place| open.push(place)));
        while let Some(place) = open.pop() {
            if std::mem::replace(&mut reached[place as usize], true) {
                continue;
            }
            let mut seen = |value: &Value| {
                weight += value.walk(&mut known, &mut |place| open.push(place));
            };
            match self.things.get(place) {
                Thing::Free(_) => {}
                Thing::Value(value) => seen(value),
                Thing::Map(map) => map.iter().for_each(|(key, value)| {
                    seen(key);
                    seen(value);
                }),
                Thing::Chan(chan) => {
                    chan.held.iter().for_each(&mut seen);
                    chan.senders.iter().for_each(|sender| seen(&sender.value));
                }
            }
        }
        (self.free, self.unused) = (NONE, 0);
        for (place, reached) in reached.iter().enumerate().rev() {
            if !reached {
                *self.things.get_mut(place as u32) = Thing::Free(self.free);
                (self.free, self.unused) = (place as u32, self.unused + 1);
            }
        }
        let left = self.things.len() - self.unused;
        self.limit = FIRST.max(left * 2);
        self.taken = 0;
        weight <= ROOM_MAX
    }
}
