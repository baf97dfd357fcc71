//! Parts of things: fields, elements, slices; and what interfaces hold.

#![expect(
    clippy::disallowed_types,
    reason = "a Go program's own values: kept as bits, and changed as IEEE 754 defines"
)]

use std::sync::Arc;

use super::{
    Machine, Stop,
    code::{Do, Op, Shape},
    each::letters,
    memory::ROOM_MAX,
    native::any_of,
    run::NIL,
    value::{Pointer, Slice, Value},
};

fn fault<T>(why: String) -> Result<T, Stop> {
    Err(Stop::Fault(format!("runtime error: {why}")))
}

/// An index within a length.
fn within(index: i64, length: usize) -> Result<usize, Stop> {
    if index < 0 {
        return fault(format!("index out of range [{index}]"));
    }
    match usize::try_from(index) {
        Ok(place) if place < length => Ok(place),
        _ => fault(format!("index out of range [{index}] with length {length}")),
    }
}

impl Machine {
    pub(super) fn part_step(&mut self, op: Op) -> Result<(), Stop> {
        let Op { what, a, .. } = op;
        let value = match what {
            Do::Field => match self.pop() {
                Value::Group(all) => all[a as usize].clone(),
                _ => return Err(Stop::Fault(NIL.to_owned())),
            },
            Do::FieldAt => match self.pop() {
                Value::Pointer(pointer) => Value::Pointer(pointer.part(a)),
                _ => return Err(Stop::Fault(NIL.to_owned())),
            },
            Do::Element => {
                let (index, of) = (self.pop().int(), self.pop());
                self.element(&of, index)?
            }
            Do::ElementAt => {
                let (index, of) = (self.pop().int(), self.pop());
                Value::Pointer(self.element_at(&of, index)?)
            }
            Do::Part => self.part(a)?,
            Do::Length => {
                let value = self.pop();
                Value::Int(self.length(&value) as i64)
            }
            Do::Capacity => {
                let capacity = match self.pop() {
                    Value::Slice(slice) => slice.capacity as usize,
                    Value::Chan(chan) => self.memory.chan(chan).size,
                    other => self.length(&other),
                };
                Value::Int(capacity as i64)
            }
            Do::ToText => {
                let value = self.pop();
                self.to_text(&value, a == 1)
            }
            Do::ToArray => {
                let slice = self.pop();
                self.first(&slice, a as usize)?
            }
            Do::FromText => {
                let Value::Text(text) = self.pop() else {
                    return Ok(());
                };
                let values = if a == 0 {
                    text.iter().map(|byte| Value::Int((*byte).into())).collect()
                } else {
                    letters(&text)
                        .map(|(at, _)| Value::Int(at.into()))
                        .collect()
                };
                self.make_room()?;
                self.memory.slice(values)
            }
            Do::Wrap => {
                let value = any_of(a, self.pop());
                return self.push_nested(value);
            }
            _ => return self.more_parts(op),
        };
        self.push(value);
        Ok(())
    }

    fn more_parts(&mut self, op: Op) -> Result<(), Stop> {
        let Op { what, a, b } = op;
        match what {
            Do::Lookup => {
                let (key, map) = (self.pop(), self.pop());
                let key = self.key(key)?;
                let found = match map {
                    Value::Map(map) => self.memory.map(map).get(&key).cloned(),
                    _ => None,
                };
                let there = found.is_some();
                self.push(found.unwrap_or_else(|| self.code.constants[a as usize].clone()));
                if b == 1 {
                    self.push(Value::Bool(there));
                }
            }
            Do::Delete => {
                let (key, map) = (self.pop(), self.pop());
                let key = self.key(key)?;
                if let Value::Map(map) = map {
                    self.memory.map_mut(map).remove(&key);
                }
            }
            Do::Clear => match self.pop() {
                Value::Map(map) => self.memory.map_mut(map).clear(),
                Value::Slice(slice) => {
                    let zero = self.code.constants[a as usize].clone();
                    let (from, length) = (slice.from as usize, slice.length as usize);
                    self.memory.array_mut(&slice)[from..from + length].fill(zero);
                }
                _ => {}
            },
            Do::MakeSlice => self.make_slice(a, b == 1)?,
            // Room first: what is taken off the stack could be given back.
            Do::Append => {
                self.make_room()?;
                let more = self.take(a as usize);
                let slice = self.pop();
                let slice = self.append(slice, more);
                self.push(slice);
            }
            Do::AppendAll => {
                self.make_room()?;
                let more = match self.pop() {
                    Value::Slice(slice) => self.memory.elements(&slice).to_vec(),
                    Value::Text(text) => {
                        text.iter().map(|byte| Value::Int((*byte).into())).collect()
                    }
                    _ => Vec::new(),
                };
                let slice = self.pop();
                let slice = self.append(slice, more);
                self.push(slice);
            }
            Do::CopyInto => self.copy_into(),
            Do::Unwrap | Do::Fits => self.unwrap(what, a, b)?,
            Do::Each | Do::Next => return self.loop_step(op),
            _ => return self.call_step(op),
        }
        Ok(())
    }

    pub(super) fn length(&mut self, value: &Value) -> usize {
        match value {
            Value::Text(text) => text.len(),
            Value::Slice(slice) => slice.length as usize,
            Value::Group(all) => all.len(),
            Value::Map(map) => self.memory.map(*map).len(),
            Value::Chan(chan) => self.memory.chan(*chan).held.len(),
            Value::Pointer(pointer) => match self.memory.get(pointer) {
                Value::Group(all) => all.len(),
                _ => 0,
            },
            _ => 0,
        }
    }

    pub(super) fn element(&self, of: &Value, index: i64) -> Result<Value, Stop> {
        Ok(match of {
            Value::Text(text) => Value::Int(text[within(index, text.len())?].into()),
            Value::Group(all) => all[within(index, all.len())?].clone(),
            Value::Slice(slice) => {
                let all = self.memory.elements(slice);
                all[within(index, all.len())?].clone()
            }
            Value::Pointer(pointer) => match self.memory.get(pointer) {
                Value::Group(all) => all[within(index, all.len())?].clone(),
                _ => Value::Nil,
            },
            _ => return within(index, 0).map(|_| Value::Nil),
        })
    }

    fn element_at(&self, of: &Value, index: i64) -> Result<Pointer, Stop> {
        match of {
            Value::Slice(slice) => {
                let place = within(index, slice.length as usize)? as u32;
                Ok(slice.array.part(slice.from + place))
            }
            Value::Pointer(pointer) => {
                let Value::Group(all) = self.memory.get(pointer) else {
                    return Err(Stop::Fault(NIL.to_owned()));
                };
                Ok(pointer.part(within(index, all.len())? as u32))
            }
            _ => within(index, 0).map(|_| Pointer::to(0)),
        }
    }

    /// An array of a slice's first elements.
    fn first(&self, slice: &Value, count: usize) -> Result<Value, Stop> {
        let all = match slice {
            Value::Slice(slice) => self.memory.elements(slice),
            _ => &[],
        };
        let Some(first) = all.get(..count) else {
            let (length, wanted) = (all.len(), "array or pointer to array with length");
            let why = format!("cannot convert slice with length {length} to {wanted} {count}");
            return fault(why);
        };
        Ok(Value::Group(Arc::new(first.to_vec())))
    }

    /// `x[low:high:max]`; the bits of `given` say which bounds are on the stack.
    fn part(&mut self, given: u32) -> Result<Value, Stop> {
        let mut bounds = [None; 3];
        for place in (0..3).rev().filter(|place| given >> place & 1 == 1) {
            bounds[place] = Some(self.pop().int());
        }
        let of = self.pop();
        let (length, capacity) = match &of {
            Value::Slice(slice) => (slice.length as usize, slice.capacity as usize),
            other => {
                let length = self.length(other);
                (length, length)
            }
        };
        let high = bounds[1].unwrap_or(length as i64);
        let most = bounds[2].unwrap_or(capacity as i64);
        let low = bounds[0].unwrap_or(0);
        let word = if matches!(of, Value::Slice(_)) {
            "capacity"
        } else {
            "length"
        };
        let why = if most < 0 || most > capacity as i64 {
            format!("[::{most}] with {word} {capacity}")
        } else if high < 0 || high > most {
            if bounds[2].is_some() {
                format!("[:{high}:{most}]")
            } else {
                format!("[:{high}] with {word} {capacity}")
            }
        } else if low < 0 || low > high {
            format!("[{low}:{high}]")
        } else {
            let (low, high, most) = (low as u32, high as u32, most as u32);
            return Ok(match of {
                Value::Text(text) => Value::Text(text[low as usize..high as usize].into()),
                Value::Slice(slice) => Value::Slice(Box::new(Slice {
                    array: slice.array.clone(),
                    from: slice.from + low,
                    length: high - low,
                    capacity: most - low,
                })),
                Value::Pointer(array) => Value::Slice(Box::new(Slice {
                    array,
                    from: low,
                    length: high - low,
                    capacity: most - low,
                })),
                _ => Value::Nil,
            });
        };
        fault(format!("slice bounds out of range {why}"))
    }

    fn make_slice(&mut self, zero: u32, with_capacity: bool) -> Result<(), Stop> {
        let capacity = with_capacity.then(|| self.pop().int());
        let length = self.pop().int();
        let capacity = capacity.unwrap_or(length);
        if length < 0 || length as usize > ROOM_MAX {
            return fault("makeslice: len out of range".to_owned());
        }
        if capacity < length || capacity as usize > ROOM_MAX {
            return fault("makeslice: cap out of range".to_owned());
        }
        self.make_room()?;
        let zero = self.code.constants[zero as usize].clone();
        let slice = self.memory.slice(vec![zero; capacity as usize]);
        let Value::Slice(mut slice) = slice else {
            return Ok(());
        };
        slice.length = length as u32;
        self.push(Value::Slice(slice));
        Ok(())
    }

    /// Adds elements: in place where there is room, else in a new array.
    fn append(&mut self, slice: Value, more: Vec<Value>) -> Value {
        if more.is_empty() {
            return slice;
        }
        let added = more.len() as u32;
        let Value::Slice(mut slice) = slice else {
            return self.memory.slice(more);
        };
        let end = (slice.from + slice.length) as usize;
        if slice.length + added <= slice.capacity {
            let array = self.memory.array_mut(&slice);
            for (place, value) in more.into_iter().enumerate() {
                array[end + place] = value;
            }
            slice.length += added;
            return Value::Slice(slice);
        }
        let capacity = grown(slice.capacity, slice.length + added);
        let mut all = self.memory.elements(&slice).to_vec();
        all.extend(more);
        let blank = all[0].clone();
        all.resize(capacity as usize, blank);
        let length = slice.length + added;
        let Value::Slice(mut slice) = self.memory.slice(all) else {
            return Value::Nil;
        };
        slice.length = length;
        Value::Slice(slice)
    }

    fn copy_into(&mut self) {
        let (from, to) = (self.pop(), self.pop());
        let from = match from {
            Value::Slice(slice) => self.memory.elements(&slice).to_vec(),
            Value::Text(text) => text.iter().map(|byte| Value::Int((*byte).into())).collect(),
            _ => Vec::new(),
        };
        let mut count = 0;
        if let Value::Slice(to) = to {
            count = from.len().min(to.length as usize);
            let start = to.from as usize;
            let array = self.memory.array_mut(&to);
            array[start..start + count].clone_from_slice(&from[..count]);
        }
        self.push(Value::Int(count as i64));
    }

    fn to_text(&self, value: &Value, letters: bool) -> Value {
        let text = match value {
            Value::Int(point) => {
                let character = u32::try_from(*point).ok().and_then(char::from_u32);
                character.unwrap_or('\u{fffd}').to_string().into_bytes()
            }
            Value::Slice(slice) if letters => {
                let all = self.memory.elements(slice).iter();
                let letter =
                    |value: &Value| u32::try_from(value.int()).ok().and_then(char::from_u32);
                let all: String = all
                    .map(|value| letter(value).unwrap_or('\u{fffd}'))
                    .collect();
                all.into_bytes()
            }
            Value::Slice(slice) => self.bytes(slice),
            _ => Vec::new(),
        };
        Value::Text(text.into())
    }

    /// A slice of bytes as text.
    pub(super) fn bytes(&self, slice: &Slice) -> Vec<u8> {
        let all = self.memory.elements(slice);
        all.iter().map(|value| value.int() as u8).collect()
    }

    /// A key as maps hold it; not everything can be one.
    pub(super) fn key(&self, key: Value) -> Result<Value, Stop> {
        if let Value::Any(any) = &key
            && !self.compares(any.0)
        {
            let name = &self.code.types[any.0 as usize].name;
            return fault(format!("hash of unhashable type {name}"));
        }
        // Both zeros of floats are one key.
        Ok(match key {
            Value::Float(bits) if f64::from_bits(bits) == 0.0 => Value::Float(0),
            key => key,
        })
    }

    fn compares(&self, ty: u32) -> bool {
        let ty = &self.code.types[ty as usize];
        match ty.shape {
            Shape::Slice | Shape::Map | Shape::Func => false,
            Shape::Array => self.compares(ty.element),
            Shape::Struct => ty.fields.iter().all(|field| self.compares(field.ty)),
            _ => true,
        }
    }

    pub(super) fn same(&self, one: &Value, two: &Value) -> Result<bool, Stop> {
        Ok(match (one, two) {
            (Value::Float(_), Value::Float(_)) => one.float() == two.float(),
            (Value::Any(one), Value::Any(two)) => {
                if one.0 != two.0 {
                    return Ok(false);
                }
                if !self.compares(one.0) {
                    let name = &self.code.types[one.0 as usize].name;
                    return fault(format!("comparing uncomparable type {name}"));
                }
                self.same(&one.1, &two.1)?
            }
            (Value::Group(one), Value::Group(two)) => {
                for (one, two) in one.iter().zip(two.iter()) {
                    if !self.same(one, two)? {
                        return Ok(false);
                    }
                }
                true
            }
            _ => one == two,
        })
    }

    /// `x.(T)`: `both` has whether it is asked if so, and the type of `x`.
    fn unwrap(&mut self, what: Do, wanted: u32, both: u32) -> Result<(), Stop> {
        let value = self.pop();
        let types = &self.code.types;
        let target = &types[wanted as usize];
        let mut missing = None;
        let found = match &value {
            Value::Any(any) if what == Do::Unwrap => (any.0 == wanted).then(|| any.1.clone()),
            Value::Any(any) => {
                let has = |name: &str| {
                    let methods = types[any.0 as usize].methods.iter();
                    methods
                        .clone()
                        .any(|method| self.code.names[method.0 as usize] == name)
                };
                missing = target.fields.iter().find(|field| !has(&field.name));
                missing.is_none().then(|| value.clone())
            }
            _ => None,
        };
        if both & 1 == 1 {
            let there = found.is_some();
            let zero = self.code.constants[target.zero as usize].clone();
            self.push(found.unwrap_or(zero));
            self.push(Value::Bool(there));
            return Ok(());
        }
        if let Some(found) = found {
            self.push(found);
            return Ok(());
        }
        let of = &types[(both >> 1) as usize].name;
        let why = match (&value, missing) {
            (Value::Any(any), Some(method)) => {
                let (name, target) = (&types[any.0 as usize].name, &target.name);
                let method = method.name.split('(').next().unwrap_or_default();
                format!("interface conversion: {name} is not {target}: missing method {method}")
            }
            (Value::Any(any), None) => {
                let (name, target) = (&types[any.0 as usize].name, &target.name);
                format!("interface conversion: {of} is {name}, not {target}")
            }
            _ if what == Do::Fits => {
                format!(
                    "interface conversion: interface is nil, not {}",
                    target.name
                )
            }
            _ => format!("interface conversion: {of} is nil, not {}", target.name),
        };
        Err(Stop::Fault(why))
    }
}

/// The capacity that Go gives an array that grows: twice as much at first, then a quarter more.
const fn grown(capacity: u32, needed: u32) -> u32 {
    if needed > capacity * 2 {
        return needed;
    }
    if capacity < 256 {
        return if capacity == 0 { needed } else { capacity * 2 };
    }
    let mut next = capacity;
    while next < needed {
        next += (next + 3 * 256) / 4;
    }
    next
}
