//! Instructions on composite values: fields, elements, slices, maps, string conversions and type
//! assertions.

#![expect(
    clippy::disallowed_types,
    reason = "these floats belong to the Go program: they are stored as bits and follow IEEE 754"
)]

use std::sync::Arc;

use super::{
    CAPACITY_WARNING, HostRequest, Machine, StopReason,
    capacity::{Certainty, Layout},
    code::{Opcode, TypeKind},
    memory::{MAX_LIVE_VALUES, size_error},
    native::to_interface_value,
    range_loop::decode_runes,
    run::NIL_DEREFERENCE_MESSAGE,
    value::{Pointer, Slice, Value},
};

fn runtime_error<T>(message: String) -> Result<T, StopReason> {
    Err(StopReason::RuntimeError(format!(
        "runtime error: {message}"
    )))
}

/// Checks that `index` is within `length`, and fails with Go's "index out of range" error
/// otherwise.
fn check_index(index: i64, length: usize) -> Result<usize, StopReason> {
    if index < 0 {
        return runtime_error(format!("index out of range [{index}]"));
    }
    match usize::try_from(index) {
        Ok(position) if position < length => Ok(position),
        _ => runtime_error(format!("index out of range [{index}] with length {length}")),
    }
}

impl Machine {
    pub(super) fn exec_field(&mut self, index: usize) -> Result<(), StopReason> {
        let Value::Group(fields) = self.pop() else {
            return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned()));
        };
        self.push(fields[index].clone());
        Ok(())
    }

    pub(super) fn exec_field_pointer(&mut self, index: u32) -> Result<(), StopReason> {
        let Value::Pointer(pointer) = self.pop() else {
            return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned()));
        };
        self.push(Value::Pointer(pointer.child(index)));
        Ok(())
    }

    pub(super) fn exec_element(&mut self) -> Result<(), StopReason> {
        let (index, collection) = (self.pop().as_int(), self.pop());
        let element = self.element_value(&collection, index)?;
        self.push(element);
        Ok(())
    }

    pub(super) fn exec_element_pointer(&mut self) -> Result<(), StopReason> {
        let (index, collection) = (self.pop().as_int(), self.pop());
        let pointer = Value::Pointer(self.element_pointer(&collection, index)?);
        self.push(pointer);
        Ok(())
    }

    pub(super) fn exec_slice_expression(&mut self, bounds_mask: u32) -> Result<(), StopReason> {
        let value = self.eval_slice_expression(bounds_mask)?;
        self.push(value);
        Ok(())
    }

    pub(super) fn exec_len(&mut self) {
        let value = self.pop();
        let length = Value::Int(self.length(&value) as i64);
        self.push(length);
    }

    pub(super) fn exec_cap(&mut self) {
        let value = self.pop();
        if matches!(&value, Value::Slice(slice) if slice.certainty != Certainty::Exact)
            && !std::mem::replace(&mut self.has_capacity_warning, true)
        {
            let line = self.current_user_line();
            let file = self.args.first().map_or("", String::as_str);
            let warning = format!("{file}:{line}: {CAPACITY_WARNING}\n");
            self.emit_request(HostRequest::Print(true, warning.into_bytes()));
        }
        let capacity = self.capacity(&value);
        self.push(Value::Int(capacity as i64));
    }

    pub(super) fn capacity(&mut self, value: &Value) -> usize {
        match value {
            Value::Slice(slice) => slice.capacity as usize,
            Value::Chan(chan) => self.memory.chan_mut(*chan).capacity,
            other => self.length(other),
        }
    }

    /// Returns the certainty of a capacity that the running function chooses. The library's
    /// functions are not written like Go's.
    pub(super) fn new_certainty(&self) -> Certainty {
        match self.is_in_user_code() {
            true => Certainty::Exact,
            false => Certainty::Unknown,
        }
    }

    pub(super) fn exec_to_string(&mut self, from_runes: bool) {
        let value = self.pop();
        let string = self.convert_to_string(&value, from_runes);
        self.push(string);
    }

    pub(super) fn exec_to_array(&mut self, length: usize) -> Result<(), StopReason> {
        let slice = self.pop();
        let array = self.slice_to_array(&slice, length)?;
        self.push(array);
        Ok(())
    }

    /// Pops a string and pushes it as a byte slice if `as_bytes` is set, or else as a rune slice.
    pub(super) fn exec_from_string(
        &mut self,
        as_bytes: bool,
        is_constant: bool,
    ) -> Result<(), StopReason> {
        let Value::Text(text) = self.pop() else {
            return Ok(());
        };
        let mut values: Vec<Value> = if as_bytes {
            text.iter().map(|byte| Value::Int((*byte).into())).collect()
        } else {
            decode_runes(&text)
                .map(|(at, _)| Value::Int(at.into()))
                .collect()
        };
        self.collect_garbage_if_needed()?;
        let length = values.len() as u32;
        if !is_constant {
            let bytes = if as_bytes { 1 } else { 4 };
            let layout = Layout {
                bytes,
                has_pointers: false,
                is_exact: true,
            };
            values.resize(layout.round_up(length) as usize, Value::Int(0));
        }
        // Go may use a buffer on the stack instead, or share the string's bytes.
        let slice = self
            .memory
            .alloc_partial_slice(values, length, Certainty::Unknown);
        self.push(Value::Slice(slice));
        Ok(())
    }

    pub(super) fn exec_to_interface(&mut self, dynamic_type: u32) -> Result<(), StopReason> {
        let value = to_interface_value(dynamic_type, self.pop());
        self.push_with_nesting_check(value)
    }

    pub(super) fn exec_map_lookup(
        &mut self,
        zero_constant: usize,
        comma_ok: bool,
    ) -> Result<(), StopReason> {
        let (key, map) = (self.pop(), self.pop());
        let key = self.normalize_map_key(key)?;
        let found = match map {
            Value::Map(map) => self.memory.map(map).get(&key).cloned(),
            _ => None,
        };
        let ok = found.is_some();
        self.push(found.unwrap_or_else(|| self.code.constants[zero_constant].clone()));
        if comma_ok {
            self.push(Value::Bool(ok));
        }
        Ok(())
    }

    pub(super) fn exec_delete(&mut self) -> Result<(), StopReason> {
        let (key, map) = (self.pop(), self.pop());
        let key = self.normalize_map_key(key)?;
        if let Value::Map(map) = map {
            self.memory.map_mut(map).remove(&key);
        }
        Ok(())
    }

    pub(super) fn exec_clear(&mut self, zero_constant: usize) {
        match self.pop() {
            Value::Map(map) => self.memory.map_mut(map).clear(),
            Value::Slice(slice) => {
                let zero = self.code.constants[zero_constant].clone();
                let (from, length) = (slice.offset as usize, slice.length as usize);
                self.memory.array_mut(&slice)[from..from + length].fill(zero);
            }
            _ => {}
        }
    }

    pub(super) fn exec_append(&mut self, count: usize, element: u32) -> Result<(), StopReason> {
        // Collect garbage before popping, because values that are off the stack are not GC roots.
        self.collect_garbage_if_needed()?;
        let elements = self.pop_many(count);
        let slice = self.pop();
        let slice = self.append(slice, elements, element);
        self.push(slice);
        Ok(())
    }

    /// Evaluates `append(x, y...)`.
    pub(super) fn exec_append_all(&mut self, element: u32) -> Result<(), StopReason> {
        // Collect garbage before popping, because values that are off the stack are not GC roots.
        self.collect_garbage_if_needed()?;
        let elements = match self.pop() {
            Value::Slice(slice) => self.memory.elements(&slice).to_vec(),
            Value::Text(text) => text.iter().map(|byte| Value::Int((*byte).into())).collect(),
            _ => Vec::new(),
        };
        let slice = self.pop();
        let slice = self.append(slice, elements, element);
        self.push(slice);
        Ok(())
    }

    pub(super) fn length(&mut self, value: &Value) -> usize {
        match value {
            Value::Text(text) => text.len(),
            Value::Slice(slice) => slice.length as usize,
            Value::Group(all) => all.len(),
            Value::Map(map) => self.memory.map(*map).len(),
            Value::Chan(chan) => self.memory.chan_mut(*chan).buffer.len(),
            Value::Pointer(pointer) => match self.memory.get(pointer) {
                Value::Group(all) => all.len(),
                _ => 0,
            },
            _ => 0,
        }
    }

    pub(super) fn element_value(
        &self,
        collection: &Value,
        index: i64,
    ) -> Result<Value, StopReason> {
        Ok(match collection {
            Value::Text(text) => Value::Int(text[check_index(index, text.len())?].into()),
            Value::Group(all) => all[check_index(index, all.len())?].clone(),
            Value::Slice(slice) => {
                let all = self.memory.elements(slice);
                all[check_index(index, all.len())?].clone()
            }
            Value::Pointer(pointer) => match self.memory.get(pointer) {
                Value::Group(all) => all[check_index(index, all.len())?].clone(),
                _ => Value::Nil,
            },
            _ => return check_index(index, 0).map(|_| Value::Nil),
        })
    }

    fn element_pointer(&self, collection: &Value, index: i64) -> Result<Pointer, StopReason> {
        match collection {
            Value::Slice(slice) => {
                let position = check_index(index, slice.length as usize)? as u32;
                Ok(slice.array.child(slice.offset + position))
            }
            Value::Pointer(pointer) => {
                let Value::Group(all) = self.memory.get(pointer) else {
                    return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned()));
                };
                Ok(pointer.child(check_index(index, all.len())? as u32))
            }
            _ => check_index(index, 0).map(|_| Pointer::to_slot(0)),
        }
    }

    /// Copies the first `count` elements of a slice into an array. Fails with a runtime error if
    /// the slice is too short.
    fn slice_to_array(&self, slice: &Value, count: usize) -> Result<Value, StopReason> {
        let all = match slice {
            Value::Slice(slice) => self.memory.elements(slice),
            _ => &[],
        };
        let Some(first) = all.get(..count) else {
            let (length, wanted) = (all.len(), "array or pointer to array with length");
            let message = format!("cannot convert slice with length {length} to {wanted} {count}");
            return runtime_error(message);
        };
        Ok(Value::Group(Arc::new(first.to_vec())))
    }

    /// Evaluates `x[low:high:max]`. Bits 0 to 2 of `bounds_mask` say which bounds are on the stack.
    fn eval_slice_expression(&mut self, bounds_mask: u32) -> Result<Value, StopReason> {
        let mut bounds = [None; 3];
        for index in (0..3).rev().filter(|index| bounds_mask >> index & 1 == 1) {
            bounds[index] = Some(self.pop().as_int());
        }
        let collection = self.pop();
        let (length, capacity) = match &collection {
            Value::Slice(slice) => (slice.length as usize, slice.capacity as usize),
            other => {
                let length = self.length(other);
                (length, length)
            }
        };
        let high = bounds[1].unwrap_or(length as i64);
        let max = bounds[2].unwrap_or(capacity as i64);
        let low = bounds[0].unwrap_or(0);
        let limit_name = if matches!(collection, Value::Slice(_)) {
            "capacity"
        } else {
            "length"
        };
        let message = if max < 0 || max > capacity as i64 {
            format!("[::{max}] with {limit_name} {capacity}")
        } else if high < 0 || high > max {
            if bounds[2].is_some() {
                format!("[:{high}:{max}]")
            } else {
                format!("[:{high}] with {limit_name} {capacity}")
            }
        } else if low < 0 || low > high {
            format!("[{low}:{high}]")
        } else {
            let (low, high, max) = (low as u32, high as u32, max as u32);
            return Ok(match collection {
                Value::Text(text) => Value::Text(text[low as usize..high as usize].into()),
                Value::Slice(slice) => Value::Slice(Box::new(Slice {
                    array: slice.array.clone(),
                    offset: slice.offset + low,
                    length: high - low,
                    capacity: max - low,
                    certainty: match slice.certainty {
                        _ if bounds[2].is_some() => Certainty::Exact,
                        Certainty::Small if low > 0 => Certainty::Unknown,
                        certainty => certainty.max(self.new_certainty()),
                    },
                })),
                Value::Pointer(array) => Value::Slice(Box::new(Slice {
                    array,
                    offset: low,
                    length: high - low,
                    capacity: max - low,
                    certainty: self.new_certainty(),
                })),
                _ => Value::Nil,
            });
        };
        runtime_error(format!("slice bounds out of range {message}"))
    }

    pub(super) fn make_slice(&mut self, zero: u32, with_capacity: bool) -> Result<(), StopReason> {
        let capacity = with_capacity.then(|| self.pop().as_int());
        let length = self.pop().as_int();
        let capacity = capacity.unwrap_or(length);
        if length < 0 || length as usize > MAX_LIVE_VALUES {
            return runtime_error(size_error("makeslice: len", length));
        }
        if capacity < length || capacity as usize > MAX_LIVE_VALUES {
            return runtime_error(size_error("makeslice: cap", capacity));
        }
        self.collect_garbage_if_needed()?;
        let zero = self.code.constants[zero as usize].clone();
        let values = vec![zero; capacity as usize];
        let slice = self
            .memory
            .alloc_partial_slice(values, length as u32, self.new_certainty());
        self.push(Value::Slice(slice));
        Ok(())
    }

    /// Appends elements to a slice. They are written in place if the capacity allows, and otherwise
    /// into a new array.
    fn append(&mut self, slice: Value, elements: Vec<Value>, element: u32) -> Value {
        let element = Layout::from_constant(&self.code.constants[element as usize]);
        let Some((layout, zero)) = element.filter(|_| !elements.is_empty()) else {
            return slice;
        };
        let added = elements.len() as u32;
        let (mut all, capacity, certainty) = match slice {
            Value::Slice(mut slice) if slice.length + added <= slice.capacity => {
                let end = (slice.offset + slice.length) as usize;
                for (place, value) in self.memory.array_mut(&slice)[end..]
                    .iter_mut()
                    .zip(elements)
                {
                    *place = value;
                }
                slice.length += added;
                slice.certainty = layout.certainty_after_append(&slice, false);
                return Value::Slice(slice);
            }
            Value::Slice(slice) => (
                self.memory.elements(&slice).to_vec(),
                slice.capacity,
                slice.certainty,
            ),
            _ => (Vec::new(), 0, Certainty::Exact),
        };
        all.extend(elements);
        let length = all.len() as u32;
        all.resize(layout.grown_capacity(capacity, length) as usize, zero);
        let mut slice =
            self.memory
                .alloc_partial_slice(all, length, certainty.max(self.new_certainty()));
        slice.certainty = layout.certainty_after_append(&slice, true);
        Value::Slice(slice)
    }

    pub(super) fn exec_copy(&mut self) {
        let (from, to) = (self.pop(), self.pop());
        let from = match from {
            Value::Slice(slice) => self.memory.elements(&slice).to_vec(),
            Value::Text(text) => text.iter().map(|byte| Value::Int((*byte).into())).collect(),
            _ => Vec::new(),
        };
        let mut count = 0;
        if let Value::Slice(to) = to {
            count = from.len().min(to.length as usize);
            let start = to.offset as usize;
            let array = self.memory.array_mut(&to);
            array[start..start + count].clone_from_slice(&from[..count]);
        }
        self.push(Value::Int(count as i64));
    }

    fn convert_to_string(&self, value: &Value, from_runes: bool) -> Value {
        let text = match value {
            Value::Int(code_point) => {
                let character = u32::try_from(*code_point).ok().and_then(char::from_u32);
                character.unwrap_or('\u{fffd}').to_string().into_bytes()
            }
            Value::Slice(slice) if from_runes => {
                let all = self.memory.elements(slice).iter();
                let to_char =
                    |value: &Value| u32::try_from(value.as_int()).ok().and_then(char::from_u32);
                let all: String = all
                    .map(|value| to_char(value).unwrap_or('\u{fffd}'))
                    .collect();
                all.into_bytes()
            }
            Value::Slice(slice) => self.slice_to_bytes(slice),
            _ => Vec::new(),
        };
        Value::Text(text.into())
    }

    /// Copies the contents of a Go `[]byte` into a vector.
    pub(super) fn slice_to_bytes(&self, slice: &Slice) -> Vec<u8> {
        let all = self.memory.elements(slice);
        all.iter().map(|value| value.as_int() as u8).collect()
    }

    /// Converts a value to the form used for map keys. Fails with a runtime error if its dynamic
    /// type is unhashable.
    pub(super) fn normalize_map_key(&self, key: Value) -> Result<Value, StopReason> {
        if let Value::Any(any) = &key
            && !self.is_comparable(any.0)
        {
            let name = &self.code.types[any.0 as usize].name;
            return runtime_error(format!("hash of unhashable type {name}"));
        }
        // Positive and negative zero are the same key.
        Ok(match key {
            Value::Float(bits) if f64::from_bits(bits) == 0.0 => Value::Float(0),
            key => key,
        })
    }

    fn is_comparable(&self, ty: u32) -> bool {
        let ty = &self.code.types[ty as usize];
        match ty.shape {
            TypeKind::Slice | TypeKind::Map | TypeKind::Func => false,
            TypeKind::Array => self.is_comparable(ty.element),
            TypeKind::Struct => ty.fields.iter().all(|field| self.is_comparable(field.ty)),
            _ => true,
        }
    }

    pub(super) fn values_equal(&self, left: &Value, right: &Value) -> Result<bool, StopReason> {
        Ok(match (left, right) {
            (Value::Float(_), Value::Float(_)) => left.as_float() == right.as_float(),
            (Value::Any(left), Value::Any(right)) => {
                if left.0 != right.0 {
                    return Ok(false);
                }
                if !self.is_comparable(left.0) {
                    let name = &self.code.types[left.0 as usize].name;
                    return runtime_error(format!("comparing uncomparable type {name}"));
                }
                self.values_equal(&left.1, &right.1)?
            }
            (Value::Group(left), Value::Group(right)) => {
                for (left, right) in left.iter().zip(right.iter()) {
                    if !self.values_equal(left, right)? {
                        return Ok(false);
                    }
                }
                true
            }
            _ => left == right,
        })
    }

    /// Evaluates the type assertion `x.(T)`. Bit 0 of `flags` selects the comma-ok form. The
    /// remaining bits hold the static type of `x`, which appears in the panic message.
    pub(super) fn exec_type_assertion(
        &mut self,
        what: Opcode,
        target_type: u32,
        flags: u32,
    ) -> Result<(), StopReason> {
        let value = self.pop();
        let types = &self.code.types;
        let target = &types[target_type as usize];
        let mut missing = None;
        let found = match &value {
            Value::Any(any) if what == Opcode::Unwrap => {
                (any.0 == target_type).then(|| any.1.clone())
            }
            Value::Any(any) => {
                let has_method = |name: &str| {
                    let methods = types[any.0 as usize].methods.iter();
                    methods
                        .clone()
                        .any(|method| self.code.names[method.0 as usize] == name)
                };
                missing = target.fields.iter().find(|field| !has_method(&field.name));
                missing.is_none().then(|| value.clone())
            }
            _ => None,
        };
        if flags & 1 == 1 {
            let ok = found.is_some();
            let zero = self.code.constants[target.zero as usize].clone();
            self.push(found.unwrap_or(zero));
            self.push(Value::Bool(ok));
            return Ok(());
        }
        if let Some(found) = found {
            self.push(found);
            return Ok(());
        }
        let static_type = &types[(flags >> 1) as usize].name;
        let message = match (&value, missing) {
            (Value::Any(any), Some(method)) => {
                let (name, target) = (&types[any.0 as usize].name, &target.name);
                let method = method.name.split('(').next().unwrap_or_default();
                format!("interface conversion: {name} is not {target}: missing method {method}")
            }
            (Value::Any(any), None) => {
                let (name, target) = (&types[any.0 as usize].name, &target.name);
                format!("interface conversion: {static_type} is {name}, not {target}")
            }
            _ if what == Opcode::Fits => {
                format!(
                    "interface conversion: interface is nil, not {}",
                    target.name
                )
            }
            _ => format!(
                "interface conversion: {static_type} is nil, not {}",
                target.name
            ),
        };
        Err(StopReason::RuntimeError(message))
    }
}
