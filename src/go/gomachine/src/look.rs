//! A look at a program between two of its lines: where its goroutines stand, and what their
//! variables hold. Whoever looks has a copy that goes no further.

use super::{
    Machine, Stop,
    code::{Do, Function, Shape, Type},
    routine::{Frame, Routine},
    value::Value,
};

/// Where a program is looked at: after so many lines of a stretch, or at the next one after them
/// that a goroutine comes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Until {
    pub lines: u32,
    /// The goroutine's number, and how deep its functions may have called each other.
    pub at: Option<(u32, u32)>,
}

/// What was seen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Look {
    /// How many lines the stretch has done.
    pub lines: u32,
    /// Whether the line was reached; else the stretch has ended before.
    pub reached: bool,
    pub routines: Vec<Stand>,
}

/// A goroutine that is in the visitor's own functions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stand {
    pub number: u32,
    /// What it waits for, in Go's words; empty if it runs.
    pub waits: String,
    /// How many functions have called each other.
    pub depth: u32,
    /// The visitor's functions and the lines where they stand, the last one first.
    pub places: Vec<(String, u32)>,
    /// Variables of the last one.
    pub values: Vec<Shown>,
}

/// A variable with its value, and the line that declares it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    pub line: u32,
    pub name: String,
    pub text: String,
}

/// Goroutines that are shown.
const ROUTINES_MAX: usize = 50;
/// Characters of a value.
const CHARS_MAX: usize = 100;
/// Values within each other.
const DEPTH_MAX: u32 = 4;

/// The line of a function at a step.
pub(super) fn line_at(function: &Function, step: u32) -> Option<u32> {
    let begun = function.lines.partition_point(|(begin, _)| *begin < step);
    let place = function.lines.get(begun.saturating_sub(1))?;
    Some(place.1)
}

impl Machine {
    /// Whether somebody looks at the program before the line that begins.
    pub(super) fn is_seen(&self) -> bool {
        let Some(until) = self.until.filter(|until| self.done.lines >= until.lines) else {
            return false;
        };
        until.at.is_none_or(|(routine, depth)| {
            let lives = self.now.number == routine || self.routines.contains_key(&routine);
            let here = self.now.number == routine && self.now.frames.len() <= depth as usize;
            here || !lives
        })
    }

    /// Goes on from the beginning of a stretch to a line, and looks.
    pub fn look(mut self, until: Until) -> Look {
        self.until = Some(until);
        let lines = self.go_on().lines;
        let stands = self
            .routines
            .values()
            .filter_map(|routine| self.stand(routine));
        Look {
            lines,
            reached: self.until.is_none(),
            routines: stands.take(ROUTINES_MAX).collect(),
        }
    }

    /// The visitor's line that is done, if only for the one that began this goroutine; 0 if there
    /// is none.
    pub(super) fn own_line(&self) -> u32 {
        let mut frames = self.now.frames.iter().rev();
        let line = frames.find_map(|frame| line_at(self.function(frame), frame.step));
        line.unwrap_or(self.now.line)
    }

    /// `caller(n) (function, line)`: the nth function of the visitor's that waits for this one, and
    /// its line; 0 if there is none.
    pub(super) fn caller(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let own = |frame: &Frame| {
            let function = self.function(frame);
            Some((function.name.clone(), line_at(function, frame.step)?))
        };
        let mut frames = self.now.frames.iter().rev().filter_map(own);
        let found = frames.nth(arguments[0].int() as usize).unwrap_or_default();
        self.push(Value::text(&found.0));
        self.push(Value::Int(found.1.into()));
        Ok(())
    }

    /// Where a goroutine stands; none if it is in no function of the visitor's.
    fn stand(&self, routine: &Routine) -> Option<Stand> {
        let own = |frame: &&Frame| !self.function(frame).lines.is_empty();
        let frames: Vec<&Frame> = routine.frames.iter().rev().filter(own).collect();
        let last = *frames.first()?;
        let place = |frame: &&Frame| {
            let function = self.function(frame);
            // The next line begins there; what called it stands on its own.
            let begins = function.steps.get(frame.step as usize);
            let begins = begins.is_some_and(|op| op.what == Do::Line);
            let top = std::ptr::eq(*frame, routine.frames.last().unwrap_or(frame));
            let ahead = u32::from(top && begins && routine.waiting.is_none());
            Some((
                function.name.clone(),
                line_at(function, frame.step + ahead)?,
            ))
        };
        Some(Stand {
            number: routine.number,
            waits: routine.waiting.unwrap_or_default().to_owned(),
            depth: routine.frames.len() as u32,
            places: frames.iter().filter_map(place).collect(),
            values: self.values(routine, last),
        })
    }

    fn function(&self, frame: &Frame) -> &Function {
        &self.code.functions[frame.function as usize]
    }

    /// The variables that a function has where it stands.
    fn values(&self, routine: &Routine, frame: &Frame) -> Vec<Shown> {
        let all = self.function(frame).named.iter();
        let there =
            all.filter(|variable| variable.steps.0 <= frame.step && frame.step < variable.steps.1);
        let shown = there.filter_map(|variable| {
            let mut value = routine.stack.get(frame.base + variable.slot as usize)?;
            if variable.apart {
                let Value::Pointer(pointer) = value else {
                    return None;
                };
                value = self.memory.get(pointer);
            }
            let mut text = String::new();
            self.show(variable.ty, value, DEPTH_MAX, &mut text);
            if text.chars().count() > CHARS_MAX {
                text = text.chars().take(CHARS_MAX - 1).chain(['…']).collect();
            }
            Some(Shown {
                line: variable.line,
                name: variable.name.clone(),
                text,
            })
        });
        shown.collect()
    }

    /// Writes a value much as `%+v` does, but shorter: what is not set is left out.
    fn show(&self, ty: u32, value: &Value, depth: u32, out: &mut String) {
        let ty = &self.code.types[ty as usize];
        if out.len() > CHARS_MAX * 4 || depth == 0 {
            return out.push('…');
        }
        match value {
            Value::Nil => out.push_str("nil"),
            Value::Any(any) => match self.told(&any.1, any.0) {
                Some(text) => out.push_str(&format!("{text:?}")),
                None => self.show(any.0, &any.1, depth, out),
            },
            Value::Int(value) if ty.name == "time.Duration" => out.push_str(&span(*value)),
            Value::Int(value) if ty.shape.bits() == (64, false) => {
                out.push_str(&value.cast_unsigned().to_string());
            }
            Value::Int(value) => out.push_str(&value.to_string()),
            Value::Bool(value) => out.push_str(&value.to_string()),
            Value::Float(_) => out.push_str(&value.float().to_string()),
            Value::Text(text) => out.push_str(&format!("{:?}", String::from_utf8_lossy(text))),
            Value::Func(_) => out.push_str("func"),
            Value::Chan(_) => out.push_str(&ty.name),
            Value::Pointer(pointer) => {
                out.push('&');
                self.show(ty.element, self.memory.get(pointer), depth, out);
            }
            Value::Slice(slice) if self.code.types[ty.element as usize].shape == Shape::Uint8 => {
                let text = self.bytes(slice);
                out.push_str(&format!("{:?}", String::from_utf8_lossy(&text)));
            }
            Value::Slice(slice) => {
                let all = self
                    .memory
                    .elements(slice)
                    .iter()
                    .map(|element| (None, element));
                self.show_all(ty.element, all, depth, out);
            }
            Value::Map(map) => {
                out.push_str("map");
                let all = self.memory.map(*map).iter();
                let all = all.map(|(key, value)| (Some((ty.key, key)), value));
                self.show_all(ty.element, all, depth, out);
            }
            Value::Group(all) if ty.shape == Shape::Struct => self.show_struct(ty, all, depth, out),
            Value::Group(all) => {
                self.show_all(
                    ty.element,
                    all.iter().map(|value| (None, value)),
                    depth,
                    out,
                );
            }
        }
    }

    fn show_all<'a>(
        &self,
        element: u32,
        all: impl Iterator<Item = (Option<(u32, &'a Value)>, &'a Value)>,
        depth: u32,
        out: &mut String,
    ) {
        out.push('[');
        for (place, (key, value)) in all.enumerate() {
            if place > 0 {
                out.push(' ');
            }
            if out.len() > CHARS_MAX * 4 {
                out.push('…');
                break;
            }
            if let Some((ty, key)) = key {
                self.show(ty, key, depth - 1, out);
                out.push(':');
            }
            self.show(element, value, depth - 1, out);
        }
        out.push(']');
    }

    fn show_struct(&self, ty: &Type, all: &[Value], depth: u32, out: &mut String) {
        let machinery = |field: &super::code::Field| {
            let shape = self.code.types[field.ty as usize].shape;
            matches!(shape, Shape::Func | Shape::Chan)
                || (field.embedded && shape == Shape::Interface)
        };
        // What a library's machinery has within it says nothing here.
        if !ty.name.starts_with("main.") && ty.fields.iter().any(machinery) {
            return out.push_str(&ty.name);
        }
        out.push('{');
        let mut first = true;
        for (field, value) in ty.fields.iter().zip(all) {
            let zero = self.code.types[field.ty as usize].zero;
            if *value == self.code.constants[zero as usize] || field.name.starts_with("XXX") {
                continue;
            }
            if !std::mem::take(&mut first) {
                out.push(' ');
            }
            out.push_str(&field.name);
            out.push(':');
            self.show(field.ty, value, depth - 1, out);
        }
        out.push('}');
    }

    /// What an error says: the first text within it.
    fn told(&self, value: &Value, ty: u32) -> Option<String> {
        let names = &self.code.names;
        let mut methods = self.code.types[ty as usize].methods.iter();
        if !methods.any(|method| names[method.0 as usize].starts_with("Error(")) {
            return None;
        }
        let value = match value {
            Value::Pointer(pointer) => self.memory.get(pointer),
            value => value,
        };
        let text = match value {
            Value::Text(text) => Some(text),
            Value::Group(all) => all.iter().find_map(|value| match value {
                Value::Text(text) => Some(text),
                _ => None,
            }),
            _ => None,
        };
        text.map(|bytes| String::from_utf8_lossy(bytes).into_owned())
    }
}

/// Nanoseconds in the largest unit that keeps them whole.
fn span(value: i64) -> String {
    let units = [(1_000_000_000, "s"), (1_000_000, "ms"), (1_000, "µs")];
    let unit = units.iter().find(|unit| value % unit.0 == 0 && value != 0);
    let (size, name) = unit
        .copied()
        .unwrap_or((1, if value == 0 { "s" } else { "ns" }));
    format!("{}{name}", value / size)
}
