//! Values seen from outside: for printing, JSON and the wire.

use super::{
    Machine, Stop,
    code::Shape,
    memory::Thing,
    native::any_of,
    value::{Pointer, Value},
};

/// An interface's type and value.
fn inside(value: &Value) -> Option<(u32, &Value)> {
    match value {
        Value::Any(any) => Some((any.0, &any.1)),
        _ => None,
    }
}

/// What an interface holds; nil for an empty one.
fn within(value: &Value) -> Value {
    inside(value)
        .map(|(_, value)| value.clone())
        .unwrap_or_default()
}

impl Machine {
    fn type_at(&self, ty: &Value) -> Option<&super::code::Type> {
        let place = usize::try_from(ty.int()).ok()?;
        self.code.types.get(place)
    }

    /// `typeOf(x)`: the number of a type; -1 for nil.
    pub(super) fn type_of(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let ty = inside(&arguments[0]).map_or(-1, |(ty, _)| ty.into());
        self.push(Value::Int(ty));
        Ok(())
    }

    pub(super) fn type_name(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let name = self.type_at(&arguments[0]).map_or("<nil>", |ty| &ty.name);
        let name = Value::text(name);
        self.push(name);
        Ok(())
    }

    /// `shape(type)`: Go's `reflect.Kind`.
    pub(super) fn shape(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let shape = self.type_at(&arguments[0]).map_or(0, |ty| ty.shape as i64);
        self.push(Value::Int(shape));
        Ok(())
    }

    /// `part(type, n)`: the type of the nth field; of elements at -1, of keys at -2; at -3 how many
    /// fields it has, at -4 how long an array is, at -5 whether it has a name of its own.
    pub(super) fn type_part(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let place = arguments[1].int();
        let part = self.type_at(&arguments[0]).map_or(-1, |ty| match place {
            -1 => ty.element.into(),
            -2 => ty.key.into(),
            -3 => ty.fields.len() as i64,
            -4 => ty.length.into(),
            -5 => ty.named.into(),
            place => ty
                .fields
                .get(place as usize)
                .map_or(-1, |field| field.ty.into()),
        });
        self.push(Value::Int(part));
        Ok(())
    }

    /// `fieldName(type, n)`: its name, behind a dot if it is embedded.
    pub(super) fn field_name(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let field = self
            .type_at(&arguments[0])
            .and_then(|ty| ty.fields.get(arguments[1].int() as usize));
        let name =
            field.map(|field| format!("{}{}", if field.embedded { "." } else { "" }, field.name));
        self.push(Value::text(&name.unwrap_or_default()));
        Ok(())
    }

    pub(super) fn field_tag(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let field = self
            .type_at(&arguments[0])
            .and_then(|ty| ty.fields.get(arguments[1].int() as usize));
        let tag = Value::text(field.map_or("", |field| &field.tag));
        self.push(tag);
        Ok(())
    }

    /// `count(x)`: its length, or how many fields it has.
    pub(super) fn count(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let value = within(&arguments[0]);
        let count = self.length(&value);
        self.push(Value::Int(count as i64));
        Ok(())
    }

    /// `at(x, n)`: the nth field or element; of a map what stands at the nth key.
    pub(super) fn part_at(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let place = arguments[1].int();
        let Some((ty, value)) = inside(&arguments[0]) else {
            self.push(Value::Nil);
            return Ok(());
        };
        let own = &self.code.types[ty as usize];
        let part = match own.shape {
            Shape::Struct => own.fields[place as usize].ty,
            _ => own.element,
        };
        let found = match value {
            Value::Map(map) => {
                let entry = self.memory.map(*map).values().nth(place as usize);
                entry.cloned().unwrap_or_default()
            }
            value => self.element(value, place)?,
        };
        let found = self.as_any(part, found);
        self.push(found);
        Ok(())
    }

    /// A value of a type as an interface holds it: what is an interface already stays.
    fn as_any(&self, ty: u32, value: Value) -> Value {
        match self.code.types[ty as usize].shape {
            Shape::Interface => value,
            _ => any_of(ty, value),
        }
    }

    /// What an interface holds as a variable of a type holds it.
    fn as_plain(&self, ty: u32, value: &Value) -> Value {
        match self.code.types[ty as usize].shape {
            Shape::Interface => value.clone(),
            _ => within(value),
        }
    }

    /// `fits(x, type)`: whether a variable of the type can hold it.
    pub(super) fn fits(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let wanted = arguments[1].int() as u32;
        let target = &self.code.types[wanted as usize];
        let fits = inside(&arguments[0]).is_some_and(|(ty, _)| {
            let methods = &self.code.types[ty as usize].methods;
            let has = |name: &str| {
                methods
                    .iter()
                    .any(|method| self.code.names[method.0 as usize] == name)
            };
            match target.shape {
                Shape::Interface => target.fields.iter().all(|field| has(&field.name)),
                _ => ty == wanted,
            }
        });
        self.push(Value::Bool(fits));
        Ok(())
    }

    /// `set(pointer, n, x)`: writes a field or element of what is pointed at, or an element of a
    /// slice; all of it at -1.
    pub(super) fn set_part(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let place = arguments[1].int();
        if let Some((ty, Value::Slice(slice))) = inside(&arguments[0]) {
            let element = self.code.types[ty as usize].element;
            let value = self.as_plain(element, &arguments[2]);
            let place = slice.from as usize + place as usize;
            self.memory.array_mut(slice)[place] = value;
            return Ok(());
        }
        let Some((ty, Value::Pointer(pointer))) = inside(&arguments[0]) else {
            return Ok(());
        };
        let target = &self.code.types[self.code.types[ty as usize].element as usize];
        let (wanted, pointer) = match usize::try_from(place) {
            Ok(place) if target.shape == Shape::Struct => {
                (target.fields[place].ty, pointer.part(place as u32))
            }
            Ok(place) => (target.element, pointer.part(place as u32)),
            Err(_) => (self.code.types[ty as usize].element, pointer.clone()),
        };
        let value = self.as_plain(wanted, &arguments[2]);
        *self.memory.get_mut(&pointer) = value;
        Ok(())
    }

    /// `keys(map)`: its keys in their order.
    pub(super) fn all_keys(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let mut keys = Vec::new();
        if let Some((ty, Value::Map(map))) = inside(&arguments[0]) {
            let key = self.code.types[ty as usize].key;
            let all = self.memory.map(*map).keys();
            keys = all.map(|value| self.as_any(key, value.clone())).collect();
        }
        let keys = self.memory.slice(keys);
        self.push(keys);
        Ok(())
    }

    /// `pointed(x)`: what a pointer points to; nil for a nil pointer.
    pub(super) fn pointed(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let found = match inside(&arguments[0]) {
            Some((ty, Value::Pointer(pointer))) => {
                let element = self.code.types[ty as usize].element;
                self.as_any(element, self.memory.get(pointer).clone())
            }
            _ => Value::Nil,
        };
        self.push(found);
        Ok(())
    }

    /// `fresh(type, n)`: the zero of a type; of a slice or a map one with `n` elements.
    pub(super) fn fresh(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let ty = arguments[0].int() as u32;
        let own = &self.code.types[ty as usize];
        let zero =
            |place: u32| self.code.constants[self.code.types[place as usize].zero as usize].clone();
        let value = match own.shape {
            Shape::Slice => {
                let values = vec![zero(own.element); arguments[1].int() as usize];
                self.memory.slice(values)
            }
            Shape::Map => Value::Map(
                self.memory
                    .add(Thing::Map(std::collections::BTreeMap::new())),
            ),
            Shape::Pointer => {
                let value = zero(own.element);
                Value::Pointer(self.memory.place(value))
            }
            _ => zero(ty),
        };
        self.push(any_of(ty, value));
        Ok(())
    }

    /// `plain(x)`: a number, text or truth without its own type's name.
    pub(super) fn plain(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let value = within(&arguments[0]);
        let wanted = match &value {
            Value::Bool(_) => "bool",
            Value::Float(_) => "float64",
            Value::Text(_) => "string",
            Value::Int(_) => "int64",
            _ => "",
        };
        let ty = self.code.types.iter().position(|kind| kind.name == wanted);
        self.push(ty.map_or(Value::Nil, |ty| any_of(ty as u32, value)));
        Ok(())
    }

    /// `typed(type, x)`: the same value as one of another type of the same shape.
    pub(super) fn typed(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let value = within(&arguments[1]);
        self.push(any_of(arguments[0].int() as u32, value));
        Ok(())
    }

    /// `address(x)`: where something stands. Real ones differ from run to run.
    pub(super) fn address(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let place = match inside(&arguments[0]).map(|(_, value)| value) {
            Some(Value::Pointer(Pointer { place, way })) => {
                let way = way.iter().flat_map(|numbers| numbers.iter());
                u64::from(*place) * 64 + way.map(|way| u64::from(*way) * 8).sum::<u64>()
            }
            Some(Value::Slice(slice)) => {
                u64::from(slice.array.place) * 64 + u64::from(slice.from) * 8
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

    pub(super) fn is_nil(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let nil = inside(&arguments[0]).is_none_or(|(_, value)| *value == Value::Nil);
        self.push(Value::Bool(nil));
        Ok(())
    }

    /// `put(map, key, value)`.
    pub(super) fn put_key(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        if let Some((ty, Value::Map(map))) = inside(&arguments[0]) {
            let own = &self.code.types[ty as usize];
            let (key, value) = (
                self.as_plain(own.key, &arguments[1]),
                self.as_plain(own.element, &arguments[2]),
            );
            let key = self.key(key)?;
            self.memory.map_mut(*map).insert(key, value);
        }
        Ok(())
    }

    /// `pointerTo(x)`: a pointer to a copy of a value.
    pub(super) fn pointer_to(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let Some((ty, value)) = inside(&arguments[0]) else {
            self.push(Value::Nil);
            return Ok(());
        };
        let is_it =
            |known: &super::code::Type| known.shape == Shape::Pointer && known.element == ty;
        let pointer = self.code.types.iter().position(is_it);
        let place = self.memory.place(value.clone());
        // Without a name of its own it is still one: only its parts are asked for.
        self.push(any_of(
            pointer.unwrap_or_default() as u32,
            Value::Pointer(place),
        ));
        Ok(())
    }
}
