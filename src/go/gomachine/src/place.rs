//! Places of values: where whoever reads JSON writes, field by field. The library's Go holds a
//! place as a pointer, and says of which type the value is that stands there.

use super::{
    Machine, Stop,
    code::{Shape, Type},
    memory::ROOM_MAX,
    native::any_of,
    value::{Pointer, Slice, Value},
};

/// A place that something gave.
const fn place(value: &Value) -> Option<&Pointer> {
    match value {
        Value::Pointer(pointer) => Some(pointer),
        _ => None,
    }
}

impl Machine {
    fn type_of_value(&self, ty: &Value) -> &Type {
        &self.code.types[ty.int() as usize]
    }

    fn zero_of(&self, ty: u32) -> Value {
        let zero = self.code.types[ty as usize].zero;
        self.code.constants[zero as usize].clone()
    }

    /// `placeOf(x)`: where a pointer leads.
    pub(super) fn place_of(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let found = match &arguments[0] {
            Value::Any(any) => place(&any.1).cloned(),
            _ => None,
        };
        self.push(found.map_or(Value::Nil, Value::Pointer));
        Ok(())
    }

    /// `newPlace(type)`: one with the type's zero.
    pub(super) fn new_place(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        self.make_room()?;
        let zero = self.zero_of(arguments[0].int() as u32);
        let fresh = self.memory.place(zero);
        self.push(Value::Pointer(fresh));
        Ok(())
    }

    /// `placeIn(place, type, n)`: that of a field or element of what stands there.
    pub(super) fn place_in(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let part = arguments[2].int() as u32;
        let found = place(&arguments[0]).map(|at| match self.memory.get(at) {
            Value::Slice(slice) => slice.array.part(slice.from + part),
            _ => at.part(part),
        });
        self.push(found.map_or(Value::Nil, Value::Pointer));
        Ok(())
    }

    /// `load(place, type)`: what stands there.
    pub(super) fn load_place(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let found = place(&arguments[0]).map(|at| self.memory.get(at).clone());
        let found = match found {
            Some(value) if self.type_of_value(&arguments[1]).shape != Shape::Interface => {
                any_of(arguments[1].int() as u32, value)
            }
            found => found.unwrap_or_default(),
        };
        self.push(found);
        Ok(())
    }

    /// `store(place, type, x)`.
    pub(super) fn store_place(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let value = match &arguments[2] {
            Value::Any(any) if self.type_of_value(&arguments[1]).shape != Shape::Interface => {
                any.1.clone()
            }
            value => value.clone(),
        };
        if let Some(at) = place(&arguments[0]) {
            *self.memory.get_mut(at) = value;
        }
        Ok(())
    }

    /// `pointerAt(place, type)`: a pointer to what stands there, as the program has it; nil where
    /// the program knows no pointers to that type.
    pub(super) fn pointer_at(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let element = arguments[1].int() as u32;
        let is_it = |ty: &Type| ty.shape == Shape::Pointer && ty.element == element && !ty.named;
        let pointer = self.code.types.iter().position(is_it);
        let found = pointer.zip(place(&arguments[0]));
        let found = found.map(|(ty, at)| any_of(ty as u32, Value::Pointer(at.clone())));
        self.push(found.unwrap_or_default());
        Ok(())
    }

    /// `resize(place, type, n)`: makes a slice that long; what is new behind its capacity is zero.
    pub(super) fn resize(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let (length, element) = (
            arguments[2].int() as usize,
            self.type_of_value(&arguments[1]).element,
        );
        let Some(at) = place(&arguments[0]) else {
            return Ok(());
        };
        if length > ROOM_MAX {
            return Err(Stop::Fatal("out of memory".to_owned()));
        }
        let mut old = Vec::new();
        if let Value::Slice(slice) = self.memory.get(at).clone() {
            if length <= slice.capacity as usize {
                let length = length as u32;
                *self.memory.get_mut(at) = Value::Slice(Box::new(Slice { length, ..*slice }));
                return Ok(());
            }
            old = self.memory.elements(&slice).to_vec();
        }
        self.make_room()?;
        // Room for as many again: elements come one by one.
        old.resize((length * 2).max(4), self.zero_of(element));
        if let Value::Slice(mut slice) = self.memory.slice(old) {
            slice.length = length as u32;
            *self.memory.get_mut(at) = Value::Slice(slice);
        }
        Ok(())
    }
}
