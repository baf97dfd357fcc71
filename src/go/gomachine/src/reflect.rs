//! Native reflection functions, which the Go library uses for printing, JSON and protobuf encoding.

use super::{
    Machine, StopReason,
    code::TypeKind,
    memory::HeapObject,
    native::to_interface_value,
    value::{Pointer, Value},
};

/// Returns the dynamic type and the value inside an interface value, or `None` if it is nil.
fn unpack_interface(value: &Value) -> Option<(u32, &Value)> {
    match value {
        Value::Any(any) => Some((any.0, &any.1)),
        _ => None,
    }
}

/// Returns the value inside an interface value, or nil if the interface is nil.
fn interface_payload(value: &Value) -> Value {
    unpack_interface(value)
        .map(|(_, value)| value.clone())
        .unwrap_or_default()
}

impl Machine {
    fn lookup_type(&self, ty: &Value) -> Option<&super::code::Type> {
        let index = usize::try_from(ty.as_int()).ok()?;
        self.code.types.get(index)
    }

    /// Implements `func typeOf(x)`: returns the index of the dynamic type of `x`, or -1 for nil.
    pub(super) fn native_type_of(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let ty = unpack_interface(&arguments[0]).map_or(-1, |(ty, _)| ty.into());
        self.push(Value::Int(ty));
        Ok(())
    }

    pub(super) fn native_type_name(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let name = self
            .lookup_type(&arguments[0])
            .map_or("<nil>", |ty| &ty.name);
        let name = Value::text(name);
        self.push(name);
        Ok(())
    }

    /// Implements `func shape(type)`: returns the type's `reflect.Kind`.
    pub(super) fn native_type_kind(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let shape = self
            .lookup_type(&arguments[0])
            .map_or(0, |ty| ty.shape as i64);
        self.push(Value::Int(shape));
        Ok(())
    }

    /// Implements `func part(type, n)`: returns the type of the nth field. A negative `n` selects
    /// another property of the type:
    ///
    /// * -1: the element type
    /// * -2: the key type
    /// * -3: the number of fields
    /// * -4: the array length
    /// * -5: whether it is a named type
    pub(super) fn native_type_property(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let selector = arguments[1].as_int();
        let property = self
            .lookup_type(&arguments[0])
            .map_or(-1, |ty| match selector {
                -1 => ty.element.into(),
                -2 => ty.key.into(),
                -3 => ty.fields.len() as i64,
                -4 => ty.length.into(),
                -5 => ty.named.into(),
                selector => ty
                    .fields
                    .get(selector as usize)
                    .map_or(-1, |field| field.ty.into()),
            });
        self.push(Value::Int(property));
        Ok(())
    }

    /// Implements `func fieldName(type, n)`: returns the name of the nth field, prefixed with a dot
    /// if the field is embedded.
    pub(super) fn native_field_name(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let field = self
            .lookup_type(&arguments[0])
            .and_then(|ty| ty.fields.get(arguments[1].as_int() as usize));
        let name =
            field.map(|field| format!("{}{}", if field.embedded { "." } else { "" }, field.name));
        self.push(Value::text(&name.unwrap_or_default()));
        Ok(())
    }

    pub(super) fn native_field_tag(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let field = self
            .lookup_type(&arguments[0])
            .and_then(|ty| ty.fields.get(arguments[1].as_int() as usize));
        let tag = Value::text(field.map_or("", |field| &field.tag));
        self.push(tag);
        Ok(())
    }

    /// Implements `func count(x)`: returns the length of `x`, or the number of fields if it is a
    /// struct.
    pub(super) fn native_length(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let value = interface_payload(&arguments[0]);
        let count = self.length(&value);
        self.push(Value::Int(count as i64));
        Ok(())
    }

    /// Implements `func capacity(x)`: returns `cap` of the value inside `x`.
    pub(super) fn native_capacity(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let capacity = self.capacity(&interface_payload(&arguments[0]));
        self.push(Value::Int(capacity as i64));
        Ok(())
    }

    /// Implements `func at(x, n)`: returns the nth field or element of `x`. For a map, returns the
    /// value of the nth key in sorted order.
    pub(super) fn native_get_element(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let index = arguments[1].as_int();
        let Some((ty, value)) = unpack_interface(&arguments[0]) else {
            self.push(Value::Nil);
            return Ok(());
        };
        let container_type = &self.code.types[ty as usize];
        let element_type = match container_type.shape {
            TypeKind::Struct => container_type.fields[index as usize].ty,
            _ => container_type.element,
        };
        let found = match value {
            Value::Map(map) => {
                let entry = self.memory.map(*map).values().nth(index as usize);
                entry.cloned().unwrap_or_default()
            }
            value => self.element_value(value, index)?,
        };
        let found = self.wrap_in_interface(element_type, found);
        self.push(found);
        Ok(())
    }

    /// Wraps a value of type `ty` in an interface value, unless `ty` is already an interface type.
    fn wrap_in_interface(&self, ty: u32, value: Value) -> Value {
        match self.code.types[ty as usize].shape {
            TypeKind::Interface => value,
            _ => to_interface_value(ty, value),
        }
    }

    /// Converts an interface value for storage in a variable of type `ty`. The value is unwrapped
    /// unless `ty` is an interface type.
    fn unwrap_for_type(&self, ty: u32, value: &Value) -> Value {
        match self.code.types[ty as usize].shape {
            TypeKind::Interface => value.clone(),
            _ => interface_payload(value),
        }
    }

    /// Implements `func fits(x, type)`: for an interface type, returns whether `x` implements the
    /// interface. For any other type, returns whether `x` has exactly that type.
    pub(super) fn native_is_assignable(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let target_index = arguments[1].as_int() as u32;
        let target = &self.code.types[target_index as usize];
        let fits = unpack_interface(&arguments[0]).is_some_and(|(ty, _)| {
            let methods = &self.code.types[ty as usize].methods;
            let has_method = |name: &str| {
                methods
                    .iter()
                    .any(|method| self.code.names[method.0 as usize] == name)
            };
            match target.shape {
                TypeKind::Interface => target.fields.iter().all(|field| has_method(&field.name)),
                _ => ty == target_index,
            }
        });
        self.push(Value::Bool(fits));
        Ok(())
    }

    /// Implements `func set(target, n, x)`: sets the nth element of a slice, or the nth field or
    /// element behind a pointer. For a pointer, `n` = -1 replaces the whole value.
    pub(super) fn native_set_element(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let index = arguments[1].as_int();
        if let Some((ty, Value::Slice(slice))) = unpack_interface(&arguments[0]) {
            let element = self.code.types[ty as usize].element;
            let value = self.unwrap_for_type(element, &arguments[2]);
            let index = slice.offset as usize + index as usize;
            self.memory.array_mut(slice)[index] = value;
            return Ok(());
        }
        let Some((ty, Value::Pointer(pointer))) = unpack_interface(&arguments[0]) else {
            return Ok(());
        };
        let target = &self.code.types[self.code.types[ty as usize].element as usize];
        let (value_type, pointer) = match usize::try_from(index) {
            Ok(index) if target.shape == TypeKind::Struct => {
                (target.fields[index].ty, pointer.child(index as u32))
            }
            Ok(index) => (target.element, pointer.child(index as u32)),
            Err(_) => (self.code.types[ty as usize].element, pointer.clone()),
        };
        let value = self.unwrap_for_type(value_type, &arguments[2]);
        *self.memory.get_mut(&pointer) = value;
        Ok(())
    }

    /// Implements `func keys(map)`: returns the map's keys in sorted order.
    pub(super) fn native_map_keys(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let mut keys = Vec::new();
        if let Some((ty, Value::Map(map))) = unpack_interface(&arguments[0]) {
            let key = self.code.types[ty as usize].key;
            let all = self.memory.map(*map).keys();
            keys = all
                .map(|value| self.wrap_in_interface(key, value.clone()))
                .collect();
        }
        let keys = self.memory.alloc_slice(keys);
        self.push(keys);
        Ok(())
    }

    /// Implements `func pointed(x)`: returns the value that the pointer `x` points to, or nil for a
    /// nil pointer.
    pub(super) fn native_dereference(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let found = match unpack_interface(&arguments[0]) {
            Some((ty, Value::Pointer(pointer))) => {
                let element = self.code.types[ty as usize].element;
                self.wrap_in_interface(element, self.memory.get(pointer).clone())
            }
            _ => Value::Nil,
        };
        self.push(found);
        Ok(())
    }

    /// Implements `func fresh(type, n)`: creates a slice of `n` zero elements, an empty map, a
    /// pointer to a new zero value, or the zero value of any other type.
    pub(super) fn native_make_value(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let ty = arguments[0].as_int() as u32;
        let type_info = &self.code.types[ty as usize];
        let zero = |type_index: u32| {
            self.code.constants[self.code.types[type_index as usize].zero as usize].clone()
        };
        let value = match type_info.shape {
            TypeKind::Slice => {
                let values = vec![zero(type_info.element); arguments[1].as_int() as usize];
                self.memory.alloc_slice(values)
            }
            TypeKind::Map => Value::Map(
                self.memory
                    .alloc_object(HeapObject::Map(std::collections::BTreeMap::new())),
            ),
            TypeKind::Pointer => {
                let value = zero(type_info.element);
                Value::Pointer(self.memory.alloc_value(value))
            }
            _ => zero(ty),
        };
        self.push(to_interface_value(ty, value));
        Ok(())
    }

    /// Implements `func plain(x)`: returns a number, string or bool with its type replaced by
    /// `int64`, `float64`, `string` or `bool`.
    pub(super) fn native_to_basic_type(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let value = interface_payload(&arguments[0]);
        let basic_name = match &value {
            Value::Bool(_) => "bool",
            Value::Float(_) => "float64",
            Value::Text(_) => "string",
            Value::Int(_) => "int64",
            _ => "",
        };
        let ty = self
            .code
            .types
            .iter()
            .position(|kind| kind.name == basic_name);
        self.push(ty.map_or(Value::Nil, |ty| to_interface_value(ty as u32, value)));
        Ok(())
    }

    /// Implements `func typed(type, x)`: returns the value of `x` with another dynamic type, which
    /// must be of the same kind.
    pub(super) fn native_with_type(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let value = interface_payload(&arguments[1]);
        self.push(to_interface_value(arguments[0].as_int() as u32, value));
        Ok(())
    }

    /// Implements `func address(x)`: returns a plausible, deterministic memory address for
    /// printing. Real addresses differ from run to run.
    pub(super) fn native_address(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let place = match unpack_interface(&arguments[0]).map(|(_, value)| value) {
            Some(Value::Pointer(Pointer {
                slot: place,
                path: way,
            })) => {
                let way = way.iter().flat_map(|numbers| numbers.iter());
                u64::from(*place) * 64 + way.map(|way| u64::from(*way) * 8).sum::<u64>()
            }
            Some(Value::Slice(slice)) => {
                u64::from(slice.array.slot) * 64 + u64::from(slice.offset) * 8
            }
            Some(Value::Map(place) | Value::Chan(place)) => u64::from(*place) * 64,
            Some(Value::Func(closure)) => {
                let code = 0x4a_0000 + u64::from(closure.function) * 32;
                self.push(Value::Int(code.cast_signed()));
                return Ok(());
            }
            _ => {
                self.push(Value::Int(0));
                return Ok(());
            }
        };
        self.push(Value::Int((0xc0_0001_0000 + place).cast_signed()));
        Ok(())
    }

    pub(super) fn native_is_nil(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let nil = unpack_interface(&arguments[0]).is_none_or(|(_, value)| *value == Value::Nil);
        self.push(Value::Bool(nil));
        Ok(())
    }

    /// Implements `func put(map, key, value)`: sets an entry in a map.
    pub(super) fn native_map_insert(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        if let Some((ty, Value::Map(map))) = unpack_interface(&arguments[0]) {
            let type_info = &self.code.types[ty as usize];
            let (key, value) = (
                self.unwrap_for_type(type_info.key, &arguments[1]),
                self.unwrap_for_type(type_info.element, &arguments[2]),
            );
            let key = self.normalize_map_key(key)?;
            self.memory.map_mut(*map).insert(key, value);
        }
        Ok(())
    }

    /// Implements `func pointerTo(x)`: returns a pointer to a copy of `x`.
    pub(super) fn native_pointer_to_copy(
        &mut self,
        arguments: Vec<Value>,
    ) -> Result<(), StopReason> {
        let Some((ty, value)) = unpack_interface(&arguments[0]) else {
            self.push(Value::Nil);
            return Ok(());
        };
        let is_pointer_to_type =
            |known: &super::code::Type| known.shape == TypeKind::Pointer && known.element == ty;
        let pointer_type = self.code.types.iter().position(is_pointer_to_type);
        let copy = self.memory.alloc_value(value.clone());
        // If the program has no matching pointer type, the pointer is tagged with type 0.
        self.push(to_interface_value(
            pointer_type.unwrap_or_default() as u32,
            Value::Pointer(copy),
        ));
        Ok(())
    }
}
