//! Loops over collections.

use std::sync::Arc;

use super::{
    Machine, Stop,
    code::{Do, Op},
    value::Value,
};

impl Machine {
    /// Loops over collections: their state is the collection and the next place.
    pub(super) fn loop_step(&mut self, op: Op) -> Result<(), Stop> {
        let Op { what, a, b } = op;
        if what == Do::Each {
            let of = self.pop();
            let state = match &of {
                // In any order: each loop begins somewhere else.
                Value::Map(map) => {
                    let mut keys: Vec<Value> = self.memory.map(*map).keys().cloned().collect();
                    if !keys.is_empty() {
                        let first = self.random() % keys.len() as u64;
                        keys.rotate_left(first as usize);
                    }
                    vec![of, Value::Int(0), Value::Group(Arc::new(keys))]
                }
                Value::Int(count) => vec![Value::Nil, Value::Int(0), Value::Int(*count)],
                _ => {
                    let length = self.length(&of) as i64;
                    vec![of, Value::Int(0), Value::Int(length)]
                }
            };
            self.push(Value::Group(Arc::new(state)));
            return Ok(());
        }
        let place = self.now.frames.last().map_or(0, |frame| frame.base) + b as usize;
        let Value::Group(mut state) = std::mem::take(&mut self.now.stack[place]) else {
            return Ok(());
        };
        let next = state[1].int();
        let (found, after) = self.next_of(&state, next)?;
        Arc::make_mut(&mut state)[1] = Value::Int(after);
        self.now.stack[place] = Value::Group(state);
        match found {
            Some((key, value)) => {
                self.push(key);
                self.push(value);
            }
            None => {
                if let Some(frame) = self.now.frames.last_mut() {
                    frame.step = a;
                }
            }
        }
        Ok(())
    }

    fn next_of(&self, state: &[Value], next: i64) -> Result<(Option<(Value, Value)>, i64), Stop> {
        if let (Value::Map(map), Value::Group(keys)) = (&state[0], &state[2]) {
            let rest = keys.iter().enumerate().skip(next as usize);
            // What was deleted meanwhile isn't seen.
            for (place, key) in rest {
                if let Some(value) = self.memory.map(*map).get(key) {
                    return Ok((Some((key.clone(), value.clone())), place as i64 + 1));
                }
            }
            return Ok((None, keys.len() as i64));
        }
        if next >= state[2].int() {
            return Ok((None, next));
        }
        Ok(match &state[0] {
            Value::Text(text) => {
                let letter = letters(&text[next as usize..]).next();
                let (point, width) = letter.unwrap_or((0xfffd, 1));
                let found = (Value::Int(next), Value::Int(point.into()));
                (Some(found), next + width as i64)
            }
            Value::Nil => (Some((Value::Int(next), Value::Nil)), next + 1),
            of => {
                let element = self.element(of, next)?;
                (Some((Value::Int(next), element)), next + 1)
            }
        })
    }
}

/// The characters of a text with their widths; a byte that is none counts as U+FFFD.
pub(super) fn letters(text: &[u8]) -> impl Iterator<Item = (u32, usize)> + '_ {
    text.utf8_chunks().flat_map(|chunk| {
        let valid = chunk
            .valid()
            .chars()
            .map(|letter| (u32::from(letter), letter.len_utf8()));
        valid.chain(chunk.invalid().iter().map(|_| (0xfffd, 1)))
    })
}
